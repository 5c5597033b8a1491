import ReferenceAlgorithms
import Benchmarks
import Knowledge

import Simulation
import TextFormatting

/// The node, zone or region whose loss tells some ways of replication apart.
struct LostDomain: Sendable {
  let target: Fault.Target
  /// Its name after "loses", such as `its leader`.
  let name: String
  var lagMilliseconds = 1_000 * Experiment.lag
  /// Whether a regional failover waits for an operator, whose time no simulation can measure.
  var needsOperator = false
  /// Which writes are lost if every simulated node fails.
  var totalLoss: @Sendable (BuiltRun) -> String = { _ in "all since the last backup" }

  var isRegion: Bool { if case .region = target { true } else { false } }

  /// Returns `built`, configured with the failover policy for this loss.
  fileprivate func configuring(_ built: BuiltRun) -> BuiltRun {
    guard isRegion else { return built }
    var built = built
    built.run.settings = built.settingsAcrossRegions
    // A regional failover cannot wait for the standbys of the lost region.
    built.run.settings.promotesAnyReachable = true
    return built
  }
}

/// Asynchronous and synchronous replication against Raft, when a leader or its region is lost.
extension Experiment {
  private static let (lost, outage) = ("lost_per_1000", "outage")

  /// - Parameter store: The store's name at the start of a sentence.
  func failover(
    _ contenders: [Contender<BuiltRun>], of store: String, losing domain: LostDomain,
    clients region: String, remark: String = ""
  ) -> Comparison {
    let runs = contenders.map { domain.configuring($0.model) }
    let losses = runs.map { lostWrites(of: $0, domain) }
    // The timelines share one axis, which fits the slowest recovery.
    let axis = runs.map(\.recovery).max()!
    let outages = zip(runs, losses).map { built, lost in
      trial(built).outage(
        .nodeLoss([domain.target]), recovery: axis, lost: SampleMean(lost.finiteValue ?? 0))
    }
    let gaps = zip(runs, outages).map { gap(of: $0, domain, once: $1.gap) }
    let columns = [
      Column(
        "Acknowledged writes lost (at 1,000 writes/s)", "lost writes", losses,
        frequency: frequency(losses[0].value / Self.thousand, per: "failover", "failovers")),
      Column("Writes resume after", "the outage", gaps),
      latency(of: contenders.map(\.model), from: region, "write"),
    ]
    let expected = zip(runs, losses).map { SampleMean($1.value * $0.rate / Self.thousand) }
    return table(
      .replication, contenders, title: "\(store) loses \(domain.name)",
      setup: "Replicas lag by an assumed \(BuiltRun.text(domain.lagMilliseconds))\(remark).",
      heading: "Replication", columns: columns,
      lesson: domain.isRegion
        ? "Only a commit that waits for a second region loses nothing, and every write pays that round trip."
        : "Waiting for a second replica prevents the loss, and the outage follows the timeout.",
      details: [Column(detail: "lost_per_fault", expected)], timelines: outages.map(\.timeline))
  }

  private func lostWrites(of built: BuiltRun, _ domain: LostDomain) -> Comparison.MeasuredValue {
    let shape = CommitShape(built)
    let failed = built.run.deployment.nodes(in: domain.target).count
    let survivors = built.sites.count - failed
    // Lost writes can be counted only if enough nodes survive to decide which log entries to keep.
    if survivors >= (shape.hasPrimary ? 1 : shape.acknowledgments) {
      let lag = nanoseconds(domain.lagMilliseconds)
      return .init(
        id: Self.lost,
        trial(built).lostWrites(with: domain.target, lag: lag, recovery: built.recovery))
    }
    // A write that waited for more nodes than were lost is on a survivor.
    guard failed >= shape.acknowledgments else { return .init(id: Self.lost, SampleMean(0)) }
    return .init(
      id: Self.lost, value: .infinity, unit: "count",
      amount: survivors == 0 ? domain.totalLoss(built) : "no quorum")
  }

  /// - Parameter once: The outage in a single run, which shows whether writes resume at all.
  private func gap(of built: BuiltRun, _ domain: LostDomain, once: Nanoseconds?)
    -> Comparison.MeasuredValue
  {
    guard once != nil, !built.run.kind.isLeaderless else {
      return .init(id: Self.outage, nanoseconds: once, otherwise: "manual recovery")
    }
    if domain.isRegion, domain.needsOperator, case .forced(let delay) = built.regionFailover {
      return .init(
        id: Self.outage, value: Double(delay) / 1e6, unit: "ms", amount: "an operator's failover")
    }
    return .init(
      id: Self.outage,
      milliseconds: trial(built).failovers(.nodeLoss([domain.target]), recovery: built.recovery))
  }

  /// The usual timeout of a primary's failover manager, in seconds.
  static let standbyTimeout = 30.0

  func leaderLoss(_ options: [BenchmarkOption]) -> Comparison {
    let voters = count(.replicas, else: 3, in: 3...9)
    let wait = options.contains(.raft) ? Self.standbyTimeout : timeout(else: 10)
    let contenders = options.map { option -> Contender<BuiltRun> in
      switch option {
      case .oneNode:
        return .init(
          run(.asynchronous, on: Self.spread(1), timeout: wait), "One node", "one node",
          winsIf: "a restore is soon enough", weakness: Self.outage)
      case .asynchronous:
        return .init(
          run(.asynchronous, on: Self.spread(2), timeout: wait), "Asynchronous standby",
          "an asynchronous standby", winsIf: "the RPO exceeds the lag", weakness: Self.lost)
      case .synchronous:
        return .init(
          run(.synchronous, on: Self.spread(3), timeout: wait), "Synchronous standby",
          "a synchronous standby",
          winsIf: "no write may be lost", weakness: Self.outage)
      default:
        return .init(
          run(.raft, on: Self.spread(voters), timeout: timeout(else: 1)),
          "Raft, \(voters / 2 + 1) of \(voters)",
          "Raft", winsIf: "the RTO is seconds")
      }
    }
    let election =
      options.contains(.raft)
      ? " (the usual default), and Raft's \(Self.text(timeout(else: 1)))" : ""
    return failover(
      contenders, of: "The store\(naming("of"))",
      losing: LostDomain(target: .node(0), name: "its leader"),
      clients: "0", remark: ". A standby's timeout is \(Self.text(wait))\(election)")
  }

  func regionLoss(_ options: [BenchmarkOption]) -> Comparison {
    let (wait, voters) = (timeout(else: 10, regions: 2), count(.replicas, else: 3, in: 3...9))
    func acrossRegions(_ nodes: [Zone]) -> BuiltRun {
      var built = run(.synchronous, on: nodes + [Zone(region: 1)], timeout: wait)
      built.run.settings.nonVoters = nodes.count > 1 ? [nodes.count] : []
      built.regionFailover = .forced(after: Self.time(wait))
      return built
    }
    let contenders = options.map { option -> Contender<BuiltRun> in
      switch option {
      case .oneRegion:
        .init(
          run(.synchronous, on: Self.spread(2), timeout: wait), "One region", "one region",
          winsIf: "a restore is soon enough", weakness: Self.lost)
      case .asynchronous:
        .init(
          acrossRegions(Self.spread(2)), "Asynchronous remote standby",
          "an asynchronous remote standby",
          winsIf: "the RPO exceeds the lag", weakness: Self.lost)
      case .synchronous:
        .init(
          acrossRegions(Self.spread(1)), "Synchronous remote standby",
          "a synchronous remote standby",
          winsIf: "RPO 0, with two regions", weakness: Metric.latency(from: "0", percent: 50).id)
      default:
        .init(
          run(.raft, on: Self.spread(voters, regions: 3), timeout: wait), "Raft in three regions",
          "Raft in three regions", winsIf: "RPO 0, with three regions")
      }
    }
    var domain = LostDomain(target: .region("0"), name: "its leader's region")
    domain.needsOperator = self[.manual] != nil
    return failover(
      contenders, of: "The store\(naming("of"))", losing: domain, clients: "0",
      remark: ", with \(distance) and a timeout of \(Self.text(wait))")
  }

  /// Compares two failover timeouts of one store.
  func timeouts(_ contenders: [Contender<BuiltRun>]) -> Comparison {
    let runs = contenders.map(\.model)
    let axis = runs.map(\.recovery).max()!
    var pauses = Column(
      "harmful_pause", "Shortest pause that causes a failover", "the tolerated pause",
      times: runs.map { PauseTrial(seeded($0)).failover(within: $0.recovery) })
    pauses.moreIsBetter = true
    let gaps = runs.map { trial($0).failovers(recovery: $0.recovery) }
    return table(
      .detection, contenders, title: "The leader\(naming("of")) crashes",
      setup: "The load is light.",
      heading: "Failover timeout",
      columns: [Column("failover", "Writes resume after", "the outage", times: gaps), pauses],
      lesson: "",
      timelines: runs.map {
        trial($0).outage(.leaderCrash, recovery: axis, lost: SampleMean(0)).timeline
      })
  }
}
