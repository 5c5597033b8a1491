import Analysis
import Benchmarks
import TextFormatting

/// A scenario in which the leader proposes different writes to different replicas.
struct EquivocationScenario: FailureScenario {
  static let id = "lying-leader"

  private let nodes: Int
  private let seed: UInt64
  let specified: Set<Protection>

  init?(_ context: ScenarioContext) {
    guard let store = context.store else { return nil }
    (nodes, seed) = (min(store.nodes.count, 10), context.seed)
    specified = RunBuilder.protocolKind(of: store).isByzantine ? [.byzantineQuorum] : []
  }

  func run(with protections: Set<Protection>) -> SimulatedTrace? {
    let kind: ProtocolKind = protections.contains(.byzantineQuorum) ? .pbft : .raft
    let count = max(nodes, 3, kind.minNodes)
    let trial = EquivocationTrial(ProtocolRun(kind, on: .zones(3, nodes: count), seed: seed))
    var builder = TraceBuilder(model: kind.rawValue)
    builder.trace.fault = "the leader of \(count) nodes equivocates"
    builder.trace.operations = 2
    builder.record("leader", "proposes different writes to the two halves of the group", .fault)
    for (index, log) in trial.logs.enumerated() {
      let writes = log.isEmpty ? "nothing" : log.map { "write \($0)" }.joined(separator: ", then ")
      builder.record(
        "other replicas", "replica \(index + 2) applies \(writes)", trial.diverges ? .harm : .safe)
    }
    return builder.ended(
      violations: trial.diverges ? 1 : 0,
      "honest replicas have different states, and none reports an error",
      else: "the honest replicas agree")
  }
}
