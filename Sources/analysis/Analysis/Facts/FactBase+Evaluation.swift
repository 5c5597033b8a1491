import Knowledge
import Parallel
import SystemGraph

extension FactBase {
  /// Evaluates rules against every subject, kind by kind, and collects the open questions.
  ///
  /// - Parameters:
  ///   - rules: The rule indices for each kind, in the order of `SubjectKind.allCases`.
  ///   - work: Evaluates the rules for one kind against a chunk of its subjects.
  func evaluateAllSubjects<Found: Sendable>(
    asking rules: [[Int]],
    _ work: @Sendable ([Int], ArraySlice<Subject>) -> ([Found], OpenQuestions)
  ) -> ([Found], [OpenQuestions]) {
    let chunks = zip(SubjectKind.allCases, rules).flatMap { kind, rules in
      Chunks.split(all(kind)).filter { !$0.isEmpty }.map { (rules: rules, subjects: $0) }
    }
    let results = Chunks.map(chunks, count: chunks.count, smallest: 2) { chunks in
      chunks.map { work($0.rules, $0.subjects) }
    }.flatMap(\.self)
    return (results.flatMap(\.0), results.map(\.1))
  }
}
