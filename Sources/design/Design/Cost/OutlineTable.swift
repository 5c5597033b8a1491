import Analysis
import Knowledge
import SystemGraph

/// The table in which an outlined protocol records each request, which adds to its store's load.
struct OutlineTable {
  /// The bytes of a row, and the seconds for which it is kept to detect repeats.
  static let (rowSize, retention) = (300.0, 30 * 86400.0)

  let store: String
  /// The rows per second at the peak, and on average.
  let rate: Double
  let averageRate: Double

  var bytes: Double { averageRate * Self.rowSize * Self.retention }

  static func all(in facts: FactBase, _ knowledge: KnowledgeBase) -> [OutlineTable] {
    Outlines(facts, knowledge).all.filter(\.option.texts.hasTable).compactMap { outline in
      guard let operation = facts.graph.operation(outline.subject.name) else { return nil }
      let items = operation.writes + operation.reads + facts.graph.data
      let store = items.lazy.filter { !$0.isBlob && !$0.canFollow }.compactMap(\.home).first {
        $0.isSourceOfTruth && $0.provided.has(.transactions) && !$0.isLocal && !$0.isLedger
      }
      return store.map {
        OutlineTable(
          store: $0.name, rate: facts.budgets.rate(of: operation),
          averageRate: facts.averageRate(of: operation))
      }
    }
  }
}
