import SystemGraph
import Diagnostics
import SystemModel
import TextFormatting
import YAMLDocument

/// A valid spec with the facts of a draft, and the questions that would complete it.
package struct RewrittenDraft {
  /// A question without an answer, and the edits that its suggestion would make.
  struct OpenQuestion {
    let question: DraftQuestion
    let edits: [DraftEdit]
  }

  private(set) var spec: YAMLValue
  private var pending: [DraftQuestion.Pending]
  private var skipped: [DraftQuestion.Pending] = []
  /// The text of the draft's facts that were not carried over to the spec.
  private(set) var omitted: [String]
  let remarks: [String]
  private let carried: [(fact: DraftFact, edit: DraftEdit)]
  private let uses: UseReading

  /// Whether a document has an `operations` section, under that name or a synonym.
  package static func hasOperations(_ root: YAMLNode, _ vocabulary: DraftVocabulary) -> Bool {
    DraftReader.sections(of: root, vocabulary).contains {
      $0.kind == "operations" && !$0.fact.node.isNull
    }
  }

  /// Converts a draft to a spec. `name` is the system's name if the draft gives none.
  package init(
    _ root: YAMLNode, name: String, vocabulary: DraftVocabulary, uses: UseReading,
    isProduct: @escaping (String) -> Bool
  ) {
    let reader = DraftReader(root, vocabulary: vocabulary, isProduct: isProduct)
    reader.spec.fill(["system": ["name": .text(name)]])
    (spec, carried, remarks, self.uses) = (
      reader.spec, reader.carried, unique(reader.remarks), uses
    )
    (pending, omitted) = (reader.questions, reader.descriptive.map(\.text))
    let corrections = removeInvalid()
    pending += corrections
    let unknown = reader.leftovers.groups(by: \.text).map { $0[0] }
    // If other facts have already set all the spec keys of an ambiguous fact, the user is not asked
    // about that fact, so list it as omitted.
    omitted += reader.ambiguities.filter {
      $0.paths.allSatisfy { reader.spec[at: $0] != nil }
    }.map(\.fact.text)
    guard !unknown.isEmpty else { return }
    pending.append { _ in
      DraftQuestion(
        text:
          "dsdesign found no place for \(unknown.quoted), and will not check that. Go on without it?",
        suggestion: "yes", facts: unknown
      ) { $0.lowercased().hasPrefix("y") ? [] : nil }
    }
  }

  private func errors(in spec: YAMLValue) -> (file: SourceFile, errors: [Diagnostic]) {
    let file = SourceFile(name: "", text: YAMLText.flow(spec))
    return (file, SystemDescription.read(file, uses: uses).1.filter { $0.severity == .error })
  }

  /// Removes the spec values that are invalid in their context, such as the name of an undeclared
  /// region. Returns questions that ask the user for replacements.
  private mutating func removeInvalid() -> [DraftQuestion.Pending] {
    var questions: [DraftQuestion.Pending] = []
    while case let (file, errors) = errors(in: spec), !errors.isEmpty,
      let root = YAMLComposer.compose(file).root
    {
      let before = spec
      for error in errors {
        var (path, node) = ([String](), root)
        while let start = error.location?.span.start,
          let pair = node.pairs?.last(where: { $0.key.span.start <= start })
        {
          (path, node) = (path + [pair.key.scalarText ?? ""], pair.value)
        }
        guard path.count > 1 || path.first != "dsdesign" && !path.isEmpty, spec[at: path] != nil
        else { continue }
        let fact = DraftFact(keys: path, node: node, span: SourceSpan(start: 0, end: 0))
        questions.append { _ in
          DraftQuestion(
            text: "The draft has \([fact].quoted), but \(error.message). What should it be?",
            suggestion: DraftQuestion.nothing, facts: [fact]
          ) { answer in
            let names = answer.listed
            return answer == DraftQuestion.nothing
              ? [] : [DraftEdit(fact.keys, names.count > 1 ? .texts(names) : .text(answer))]
          }
        }
        spec[at: path] = nil
      }
      if spec == before { break }
    }
    return questions
  }

  /// The errors that remain, such as the lack of any operation.
  package var errors: [Diagnostic] { errors(in: spec).errors }

  // MARK: Questions

  /// The question that is to be answered or skipped next.
  package mutating func nextQuestion() -> DraftQuestion? {
    while let first = pending.first {
      if let question = first(spec) { return question }
      // This question is not needed now, but the answer to an earlier, skipped question could make
      // it necessary, so keep it with the skipped questions.
      if !skipped.isEmpty { skipped.append(first) }
      pending.removeFirst()
    }
    return nil
  }

  /// Leaves the next question open.
  package mutating func skip() { skipped.append(pending.removeFirst()) }

  /// Answers the next question. Returns what is wrong with the answer, if anything.
  package mutating func answer(_ text: String) -> String? {
    guard let question = nextQuestion() else { return nil }
    guard let edits = question.edits(text) else { return "it is none of the possible answers" }
    if let error = errors(in: spec.applying(edits)).errors.first { return error.message }
    spec = spec.applying(edits)
    if edits.isEmpty || question.isPartial {
      omitted += question.facts.map { $0.text + (edits.isEmpty ? "" : " (beyond your answer)") }
    }
    pending.removeFirst()
    return nil
  }

  /// The open questions, each as it would be asked if the earlier suggestions were accepted.
  var openQuestions: [OpenQuestion] {
    var suggested = spec
    return (skipped + pending).compactMap { pending in
      guard let question = pending(suggested) else { return nil }
      let edits = question.edits(question.suggestion) ?? []
      suggested = suggested.applying(edits)
      return OpenQuestion(question: question, edits: edits)
    }
  }

  package var openQuestionTexts: [String] { openQuestions.map(\.question.text) }

  // MARK: Hints

  /// Help text that says what to write in place of each draft key, indexed by the key's source
  /// offset.
  package var hints: [UInt32: String] {
    func lines(_ edits: [DraftEdit]) -> String {
      English.list(
        unique(edits.map { "`\($0.path.joined(separator: ".")): \(YAMLText.flow($0.value))`" }))
    }
    var hints: [UInt32: String] = [:]
    for group in carried.groups(by: \.fact.span.start) {
      let kept = group.compactMap { _, edit in spec[at: edit.path].map { DraftEdit(edit.path, $0) }
      }
      let outer = kept.filter { edit in
        !kept.contains { $0.path != edit.path && edit.path.starts(with: $0.path) }
      }
      if !outer.isEmpty { hints[group[0].fact.span.start] = "replace it with \(lines(outer))" }
    }
    let questions = openQuestions
    let declarations = questions.flatMap(\.edits).filter(\.isDeclaration)
    for open in questions where !open.edits.isEmpty {
      let used = open.edits.flatMap { $0.value.names + $0.value.keys }
      let edits = open.edits + declarations.filter { used.contains($0.path[1]) }
      for fact in open.question.facts where hints[fact.span.start] == nil {
        hints[fact.span.start] =
          "say exactly what it means; for example, replace it with \(lines(edits))"
      }
    }
    return hints
  }
}
