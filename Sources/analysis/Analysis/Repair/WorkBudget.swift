import SystemGraph

/// How many more edited specs a search may analyze. A larger spec gets fewer.
///
/// Each search has its own budget. With a shared one, the plan would depend on the order in which
/// reports are rendered.
package struct WorkBudget: Sendable {
  package enum Search: Sendable {
    case fixes, plan
    /// `limit` is the maximum number of analyses, however small the spec is.
    case design(limit: Int)
  }

  /// Above this many stores or callees, an operation costs more than its share of the text.
  private static let manyParts = 16
  /// The cost of a pair of stores or of a callee, in bytes of a spec that take as long to analyze.
  private static let partCost = 12

  package var analyses: Int
  /// The number of states that the model checker may still explore in the remaining analyses.
  package var states: Int

  /// Creates the budget of a search, with at least `minimum` analyses even for a large spec.
  package init(_ search: Search, of analysis: Analysis, atLeast minimum: Int) {
    // Allow fewer planning rounds for a spec with many operations. Each round checks the fixes of
    // all open findings, and more operations mean more findings.
    let rounds = 400 / max(analysis.facts.graph.operations.count, 40)
    let (bytes, most, states) =
      switch search {
      case .fixes: (750_000, Int.max, 2_000_000)
      case .plan: (120_000, max(minimum, rounds), 600_000)
      case .design(let limit): (300_000, limit, 0)
      }
    let parts = analysis.facts.graph.operations.map(Self.costlyParts).reduce(0, +)
    let size = analysis.facts.file.bytes.count + Self.partCost * parts
    analyses = min(most, max(minimum, bytes / max(size, 1)))
    self.states = states
  }

  /// An analysis visits each pair of an operation's stores, and each of its indirect callees.
  private static func costlyParts(of operation: OperationNode) -> Int {
    let stores = operation.stores.count
    let callees = reach(from: operation, limit: 8 * manyParts) {
      $0.plan.calls.flatMap(\.handlers.identified)
    }.count
    return (stores > manyParts ? stores * stores : 0) + (callees > manyParts ? callees : 0)
  }
}
