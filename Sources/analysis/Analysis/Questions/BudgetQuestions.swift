import Budgets
import Expressions
import Knowledge
import SystemGraph

/// Generates questions about capacity budgets that are exceeded only if an input has its worst
/// plausible value.
struct BudgetQuestions {
  let facts: FactBase
  let knowledge: KnowledgeBase

  /// The maximum number of questions. The report's budget table lists the remaining budgets.
  private static let limit = 5

  /// The questions, starting with the budget that could be furthest over its limit.
  var questions: [Question] {
    let open = facts.budgets.budgets.enumerated().filter { $0.element.question != nil }
      .sorted {
        ($1.element.worstUtilization, $0.offset) < ($0.element.worstUtilization, $1.offset)
      }
    var seenPaths: Set<String> = []
    return open.map(\.element).filter { budget in
      budget.basis.guesses.first.map { seenPaths.insert($0.path).inserted } ?? false
    }.prefix(Self.limit).compactMap(question)
  }

  private func question(_ budget: Budget) -> Question? {
    let kinds: [SubjectKind] = [.service, .store, .data, .operation]
    guard
      let actual = kinds.lazy.flatMap(facts.all).first(where: {
        $0.record === budget.subject.record
      }),
      let text = knowledge.questions.first(where: { $0.fact == "\(actual.kind.rawValue).overloads" }
      ),
      let index = actual.record.type.index(of: "overloads"), let guess = budget.basis.guesses.first
    else { return nil }
    // Copy the subject and mark the budget as exceeded, to see which rules would trigger.
    let record = Expressions.Record(copying: actual.record)
    record.values[index] = .records([BudgetFacts(base: facts).record(budget)])
    let supposed = Subject(
      kind: actual.kind, name: actual.name, record: record, span: actual.span, graph: actual.graph)
    let revealed = knowledge.findings.filter { rule in
      rule.subject == actual.kind && rule.when.referencedFields.contains { $0.field == "overloads" }
        && rule.when.evaluate(facts.bindings(supposed)).isTrue
    }
    guard !revealed.isEmpty else { return nil }
    return Question(
      words: facts.bind(text.asks, supposed), meaning: record.type.fields[index].meaning,
      facts: [guess.path], couldReveal: revealed.sorted { $0.severity > $1.severity },
      answers: [])
  }
}
