import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

/// The comparisons of how soon a store replaces its leader.
extension ComparisonPlanner {

  /// Compares a store's election with a failover to a synchronous standby, on the same nodes.
  func succession(in name: String) -> PlannedComparison? {
    guard keeps(.replication, of: name), let writer = writers(of: name).first,
      let today = option(builder, name, writer.name, isSpecified: true),
      [.raft, .multiPaxos].contains(today.kind),
      today.built.places.count > 2, today.timeout < 1_000 * Experiment.standbyTimeout,
      let primary = variant(
        of: today, .synchronous, .init(.failover, Int(1_000 * Experiment.standbyTimeout)))
    else { return nil }
    let shape = CommitShape(today.built)
    let algorithm = simulated(shape, for: graph.store(name)?.protocolName)
    let options = [
      primary.titled("A primary with a synchronous standby, \(primary.timeoutText)"),
      today.titled(
        "\(algorithm), \(shape.acknowledgments) of \(shape.nodes), \(today.timeoutText)"),
    ]
    return failover(
      of: name, options, .kept(for: met([.recoveryTime], by: writer.name)),
      losing: LostDomain(target: .node(0), name: "its leader"), remedy: "consensus")
  }

  /// The name of a simulated consensus algorithm, and of the store's protocol if that differs.
  func simulated(_ shape: CommitShape, for protocolName: String?) -> String {
    let algorithm = shape.algorithm ?? ""
    guard let protocolName, !protocolName.contains(" "), !algorithm.hasSuffix(protocolName) else {
      return algorithm
    }
    return "\(protocolName) (simulated as \(algorithm))"
  }

  /// Compares a store's failover timeout before and after its fix.
  func changedTimeout(of name: String, in fixed: RunBuilder) -> PlannedComparison? {
    guard let writer = writers(of: name).first,
      let today = option(builder, name, writer.name, isSpecified: true),
      let chosen = option(fixed, name, writer.name), !today.kind.isLeaderless,
      today.timeout != chosen.timeout
    else { return nil }
    let options = [today, chosen].map { $0.titled("With \($0.timeoutText)") }
    return planned(name, options, .fix, faults: Self.faults(on: options.map(\.built))) {
      var comparison = $0.timeouts(options.contenders("the new timeout"))
      comparison.setup += statedPause
      return comparison
    }
  }
}
