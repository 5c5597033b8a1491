extension [Question] {
  /// Returns the questions, omitting any field that is set by the verified fix of a finding that
  /// needs no verification. The report already asserts that the current value of such a field is
  /// wrong.
  func unsettled(by findings: [Finding]) -> [Question] {
    let edits = findings.filter { !$0.isPresumed }.flatMap { $0.violation?.fix?.edits ?? [] }
    let settled = Set(edits.filter { $0.value != nil }.map(\.path))
    return compactMap { question in
      // The question's text names the subject of the first field, so the question cannot be asked
      // about only the remaining fields.
      guard !settled.contains(question.facts[0]) else { return nil }
      return Question(
        words: question.words, meaning: question.meaning,
        facts: question.facts.filter { !settled.contains($0) }, couldReveal: question.couldReveal,
        couldChange: question.couldChange, answers: question.answers,
        asksForValue: question.asksForValue)
    }
  }
}
