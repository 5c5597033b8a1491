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
      RewrittenDraft.isWithinLimits(root), RewrittenDraft.hasOperations(root),
      let knowledge = try? knowledge(products: [])
    else { return nil }
    let stem = file.name.split(separator: "/").last?.split(separator: ".").first
    return RewrittenDraft(
      root, name: String(stem ?? "system"), knowledge: knowledge, uses: .expanding(blueprints))
  }

  /// The first questions for a user who has no draft.
  package func opening(name: String) throws(DiagnosticError) -> OpeningQuestions {
    OpeningQuestions(
      name: name, knowledge: try knowledge(products: []), uses: .expanding(blueprints))
  }

  /// Reads a spec with errors again, with its other spellings as the standard ones. If it is a draft,
  /// one summary replaces the errors.
  func readAsWritten(_ file: SourceFile, with problems: [Diagnostic]) -> SpecReading? {
    let errors = problems.filter { $0.severity == .error }
    guard !errors.isEmpty, let knowledge = try? knowledge(products: []) else { return nil }
    let hasVersion =
      !file.parts.isEmpty || YAMLComposer.compose(file).root?[anyCase: "dsdesign"] != nil
    let spelling: StandardSpelling?
    do {
      spelling =
        hasVersion || errors.count < 3 ? try StandardSpelling(file, knowledge: knowledge) : nil
    } catch { return (nil, file, error.diagnostics) }
    let reading = spelling.map(read)
    // Treat the file as a draft only if it has many errors, and not for a few typos or wrong keys.
    let unknown = (reading?.problems ?? problems).count { $0.strayKey != nil }
    let lines = file.bytes.count { $0 == UInt8(ascii: "\n") }
    guard hasVersion ? unknown >= max(8, lines / 5) : errors.count >= 3, let draft = rewrite(file),
      draft.errors.isEmpty
    else { return reading }
    return (nil, file, [summary(of: draft, errors: errors, in: file)])
  }

  private func read(_ spelling: StandardSpelling) -> SpecReading {
    var (spec, problems) = SystemDescription.readDraft(spelling.file, uses: .expanding(blueprints))
    spec?.spellings = spelling.readings.map { ($0.written, $0.standard) }
    for index in problems.indices where problems[index].severity == .error {
      guard let help = spelling.help(for: problems[index]) else { continue }
      (problems[index].help, problems[index].choices) = (help, nil)
    }
    let warnings = spelling.readings.map {
      Diagnostic(
        .warning, "`\($0.written)` is read as \(English.list($0.standard.map { "`\($0)`" }))",
        at: $0.location,
        help: "`dsdesign fix` writes it that way")
    }
    return (spec, spelling.file, warnings + problems)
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
