extension [Question] {
  /// Returns the questions without the fields that a finding's model-checked fix already sets,
  /// because the report already says that their current values are wrong. Findings that still need
  /// verification are ignored.
  func unsettled(by findings: [Finding]) -> [Question] {
    let edits = findings.filter { !$0.isPresumed }.flatMap { $0.violation?.fix?.edits ?? [] }
    let settled = Set(edits.filter { $0.value != nil }.map(\.path))
    return compactMap { question in
      // Drop the whole question if a fix sets its first field. The question's text names that
      // field's subject, so the text would not fit the remaining fields.
      guard !settled.contains(question.facts[0]) else { return nil }
      return Question(
        words: question.words, meaning: question.meaning,
        facts: question.facts.filter { !settled.contains($0) }, couldReveal: question.couldReveal,
        answers: question.answers,
        asksForValue: question.asksForValue)
    }
  }
}
