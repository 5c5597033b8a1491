import Knowledge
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
  /// The text of the facts that no analysis would use.
  let notes: [String]
  let remarks: [String]
  private let uses: UseReading

  /// The most values in a draft, and the most entries in one of its lists or maps.
  package static let limits = (values: 5000, entries: 200)

  /// Whether a document has an `operations` section, under that name or a synonym.
  package static func hasOperations(_ root: YAMLNode) -> Bool {
    DraftReader.sections(of: root).contains { $0.kind == "operations" && !$0.fact.node.isNull }
  }

  /// Whether a document is within the `limits`, counting what its aliases repeat.
  package static func isWithinLimits(_ root: YAMLNode) -> Bool {
    var (open, count) = ([root], 0)
    while let node = open.popLast() {
      let inner = node.items ?? node.pairs?.map(\.value) ?? []
      let listed =
        node.scalarText?.utf8.count { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: ";") } ?? 0
      count += 1 + listed
      guard count <= limits.values, max(inner.count, listed) <= limits.entries else { return false }
      open += inner
    }
    return true
  }

  /// Converts a draft to a spec. `name` is the system's name if the draft gives none.
  package init(_ root: YAMLNode, name: String, knowledge: KnowledgeBase, uses: UseReading) {
    let reader = DraftReader(root, knowledge: knowledge)
    reader.spec.fill(["system": ["name": .text(name)]])
    (spec, remarks, self.uses) = (reader.spec, unique(reader.remarks), uses)
    (pending, notes) = (reader.questions, unique(reader.descriptive.map(\.text)))
    // If other facts have set all the keys of an ambiguous fact, no question asks about it.
    let unasked = reader.ambiguities.filter { $0.paths.allSatisfy { reader.spec[at: $0] != nil } }
    spec = spec.leavingOut(reader.leftovers + unasked.map(\.fact))
    let corrections = removeInvalid()
    pending += corrections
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
      if let question = first(spec) {
        guard question.isSettled, skipped.isEmpty, let edits = question.edits(question.suggestion)
        else { return question }
        spec = spec.applying(edits)
      }
      // This question is not needed now, but the answer to an earlier, skipped question could make
      // it necessary, so keep it with the skipped questions.
      if !skipped.isEmpty { skipped.append(first) }
      pending.removeFirst()
    }
    return nil
  }

  /// Adds a question after the others.
  mutating func ask(_ question: @escaping DraftQuestion.Pending) { pending.append(question) }

  /// Leaves the next question open.
  package mutating func skip() { skipped.append(pending.removeFirst()) }

  /// Answers the next question. Returns what is wrong with the answer, if anything.
  package mutating func answer(_ text: String) -> String? {
    guard let question = nextQuestion() else { return nil }
    guard let edits = question.edits(text) else { return question.form }
    if let error = errors(in: spec.applying(edits)).errors.first { return error.message }
    spec = spec.applying(edits).leavingOut(edits.isEmpty ? question.facts : [])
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
}

extension YAMLValue {
  /// The spec with these facts under `left_out`, where every report lists them.
  fileprivate func leavingOut(_ facts: [DraftFact]) -> YAMLValue {
    guard !facts.isEmpty else { return self }
    var spec = self
    let known = spec["left_out"]?.items.compactMap(\.text) ?? []
    spec["left_out"] = .texts(unique(known + facts.map { $0.text.shortened }))
    return spec
  }
}

extension String {
  /// The start of a quote from a draft, which can exceed the length of a spec's texts.
  var shortened: String {
    let start = String(String.UnicodeScalarView(unicodeScalars.prefix(4000)))
    return start == self ? self : start + "... (see the draft for the rest)"
  }
}
