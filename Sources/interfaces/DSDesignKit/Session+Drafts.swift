import Diagnostics
import Drafts
import SystemModel
import TextFormatting
import YAMLDocument

/// Handles drafts: files that describe a system in the user's own words instead of the spec format.
extension Session {
  /// The maximum size of a draft, in bytes. A larger file is assumed to be generated.
  package static let draftLimit = 100_000
  /// The maximum number of problems, and of rewritten spec lines, to show so that a draft's summary
  /// fits on one screen.
  private static let (problemLimit, lineLimit) = (3, 12)

  /// Converts a draft to a spec; `nil` if the file is not a draft that describes operations.
  package func rewrite(_ file: SourceFile) -> RewrittenDraft? {
    guard file.bytes.count <= Self.draftLimit, file.parts.isEmpty,
      let root = YAMLComposer.compose(file).root, ForeignFormat(root) == nil,
      RewrittenDraft.hasOperations(root, BuiltIn.draftVocabulary),
      let knowledge = try? knowledge(products: [])
    else { return nil }
    let stem = file.name.split(separator: "/").last?.split(separator: ".").first
    return RewrittenDraft(
      root, name: String(stem ?? "system"), vocabulary: BuiltIn.draftVocabulary,
      uses: .expanding(blueprints)
    ) { knowledge.product(named: String($0.prefix { $0 != ":" })) != nil }
  }

  /// Replaces the errors with one summary if the file is a draft. Otherwise adds a hint about the
  /// likely meaning of each unknown key.
  func explainingDraft(_ problems: [Diagnostic], in file: SourceFile) -> [Diagnostic] {
    let errors = problems.filter { $0.severity == .error }
    let unknown = errors.filter { $0.strayKey != nil }
    // Treat the file as a draft only if it has many errors, and not for a few typos or wrong keys.
    let hasVersion = errors.isEmpty || YAMLComposer.compose(file).root?[anyCase: "dsdesign"] != nil
    let lines = file.bytes.count { $0 == UInt8(ascii: "\n") }
    let isDraft = hasVersion ? unknown.count >= max(8, lines / 5) : errors.count >= 3
    guard isDraft || unknown.contains(where: { $0.strayKey?.isPlaced == false }),
      let draft = rewrite(file), draft.errors.isEmpty
    else { return problems }
    if isDraft { return [summary(of: draft, errors: errors, in: file)] }
    let hints = draft.hints
    return problems.map { problem in
      var problem = problem
      if problem.strayKey?.isPlaced == false, let start = problem.location?.span.start {
        problem.help = hints[start] ?? problem.help
      }
      return problem
    }
  }

  private func summary(of draft: RewrittenDraft, errors: [Diagnostic], in file: SourceFile)
    -> Diagnostic
  {
    let keys = errors.compactMap(\.strayKey?.key).reduce(into: [String]()) {
      if !$0.contains($1) { $0.append($1) }
    }
    let names = English.list(keys.prefix(3).map { "`\($0.prefix(24))`" })
    let questions = draft.openQuestionTexts
    let problems =
      (keys.isEmpty ? [] : ["It has unknown or misplaced keys, such as \(names)."])
      + questions.prefix(Self.problemLimit - 1).map {
        "Open: " + ($0.count > 150 ? $0.prefix(147) + "..." : $0)
      }
    let outline = draft.outline(width: 78)
    let rest = outline.count - Self.lineLimit
    let target = file.name.hasSuffix("system.yaml") ? "spec.yaml" : "system.yaml"
    let source = file.name == "<stdin>" ? "-" : Shell.quoted(file.name)
    var summary = Diagnostic(
      "this is a draft, and not yet a spec", at: nil, fileName: file.name,
      help:
        "to save it\(questions.isEmpty ? "" : " and answer \(English.count(questions.count, "question"))"), run: "
        + "dsdesign init --from \(source) -o \(target)")
    summary.details =
      problems.map { "- \($0)" } + ["", "As far as it goes, it reads:", ""]
      + outline.prefix(rest > 1 ? Self.lineLimit : .max).map { "  " + $0 }
      + (rest > 1 ? ["  # and \(rest) more lines"] : []) + [""]
    return summary
  }
}
