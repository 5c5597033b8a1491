import Analysis
import Benchmarks
import SystemGraph
import SystemModel

/// One row of a comparison of protocols, before it runs.
struct ProtocolOption {
  let builder: RunBuilder
  let target: RunTarget
  var built: BuiltRun
  var title = ""
  /// Whether this option simulates the spec unchanged, rather than an alternative.
  var isSpecified = false

  /// Builds the option's run. Returns `nil` if the protocol cannot be simulated for this spec.
  init?(_ builder: RunBuilder, _ target: RunTarget, isSpecified: Bool = false) {
    var target = target
    var builder = builder
    builder.allowsTooFewValidators = true
    // Raise the request count for stores and transactions, because a p99 needs several hundred
    // samples. The count is per region, so lower it if there are many.
    if target.subject.fits(.raft) || target.subject.fits(.saga) {
      let regions = (try? builder.run(target))?.clientRegions.count ?? 1
      target.changes.append(ParameterChange(.calls, regions > 3 ? 400 : 750))
    }
    guard let built = try? builder.run(target) else { return nil }
    (self.builder, self.target, self.built) = (builder, target, built)
    self.isSpecified = isSpecified
  }

  func titled(_ title: String) -> ProtocolOption {
    var option = self
    option.title = title
    return option
  }

  var kind: ProtocolKind { built.run.kind }

  /// How long the leader can be unresponsive before it is replaced, in milliseconds.
  var timeout: Double {
    let settings = built.run.settings
    // The election timeout is a range. A narrow range models a specified time ± 10%, so report its
    // midpoint. For a wide range, report the minimum.
    let (low, high) = (settings.electionTimeout.lowerBound, settings.electionTimeout.upperBound)
    let election = 2 * high < 3 * low ? (low + high) / 2 : low
    return Double(kind.hasPrimary ? settings.failoverTimeout : election) / 1e6
  }

  var timeoutText: String { "a timeout of \(BuiltRun.text(timeout))" }

  /// A sentence to append to `Comparison.setup` if a store's location is assumed; otherwise empty.
  var placementNote: String {
    built.assumesPlace ? " Stores without a location are assumed to be in one zone." : ""
  }

  /// The load, such as `184 writes/s`.
  func rate(of noun: String) -> String {
    let number =
      built.rate < 10
      ? Comparison.MeasuredValue.rounded(built.rate) : BenchmarkNumber.fixed(built.rate, places: 0)
    return (built.statedRate == nil ? "an assumed " : "") + "\(number) \(noun)/s"
  }

  var work: Comparison.Work? {
    let nodes = built.run.deployment.nodes.count
    func work(_ benchmark: String, _ operation: String, _ size: Int) -> Comparison.Work {
      .init(benchmark: benchmark, operations: [operation], size: size)
    }
    let name = built.run.kind.rawValue
    return switch built.run.kind {
    case .raft, .multiPaxos: work(name, "leader", nodes)
    case .pbft: work(name, "primary", nodes)
    case .asynchronous: work("primary-backup", "asynchronous", nodes)
    case .synchronous, .semiSynchronous: work("primary-backup", "synchronous", nodes)
    case .leaderlessQuorum: work(name, "coordinator", nodes)
    case .twoPhaseCommit: work(name, "coordinator", nodes - 1)
    case .saga: work(name, "complete", built.run.settings.steps?.count ?? 1)
    case .heartbeat: work("missed-heartbeats", "heartbeat", 1)
    case .phiAccrual: work(name, "heartbeat", 1_000)
    default: nil
    }
  }
}
