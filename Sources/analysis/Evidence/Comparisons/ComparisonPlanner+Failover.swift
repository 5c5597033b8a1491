import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

extension ComparisonPlanner {
  /// Compares two commit policies by failing the node, zone or region whose loss they handle
  /// differently.
  func failover(
    of store: String, _ writer: String, _ options: [ProtocolOption], _ preference: Preference,
    assuming: String, losing lost: LostDomain? = nil
  ) -> PlannedComparison? {
    guard let region = options.clientRegions.first, let specified = inputs.store(store) else {
      return nil
    }
    let lag = specified.lag
    let shapes = options.map { CommitShape($0.built) }
    let domain = lost ?? LostDomain(shapes[0], shapes[1], at: options[0].built.sites[0])
    // Skip the comparison if the first option already survives this failure: its writes reach a
    // node outside the failure domain, and a quorum remains.
    let inside = options[0].built.run.deployment.nodes(in: domain.target).count
    guard
      inside >= shapes[0].acknowledgments || shapes[0].nodes - inside < shapes[0].acknowledgments
    else { return nil }
    return PlannedComparison(
      subject: store, preference: preference, estimatedEvents: events(of: options)
    ) {
      let results = options.map {
        lose(domain, of: $0.built, in: specified, clients: region)
      }
      let lost = results.map(\.lost)
      var gaps = results.map(\.gap)
      var tradeOff = TradeOff(option: domain.remedy)
      if lost.allSatisfy(\.value.isFinite) {
        tradeOff.weigh(harm: lost, "lost writes", per: "failures")
      }
      if results[0].losesAllNodes, lost[1].value.isFinite {
        tradeOff.benefits.append(
          lost[1].value == 0 ? "keep every write" : "keep all but the latest writes")
      }
      if gaps.contains(where: \.value.isInfinite) {
        // The single run above shows only whether writes resume. Repeat the failover to get a
        // confidence interval for its duration.
        for index in gaps.indices
        where gaps[index].value.isFinite && !shapes[index].kind.isLeaderless
          && !results[index].needsOperator
        {
          let built = domain.configuring(options[index].built)
          let failovers = faultTrial(built).failovers(
            .nodeLoss([domain.target]), recovery: built.recovery)
          gaps[index] = .init(id: "outage", milliseconds: failovers.gap)
        }
        if gaps[1].value.isFinite {
          tradeOff.benefits.append("limit the outage to \(gaps[1].amount)")
        }
        if gaps[0].value.isFinite {
          tradeOff.costs.append("block writes until the lost node is replaced")
        }
      }
      let median = latency(of: options, from: region, writer, unit: "write", &tradeOff)
      let columns = [
        Column("Acknowledged writes lost", lost), Column("Writes resume after", gaps), median,
      ]

      // Omit the latency after failover for a region outage, because the clients would move too.
      let later = results[1].later
      if !domain.isRegion, later.value.isFinite, later.value > 2 * median.figures[1].value + 5 {

        tradeOff.costs.append(
          "raise the median write latency to \(later.amount) once it has failed over")
      }
      var remarks = ""
      let depends = lost.contains { $0.value.isFinite && $0.value > 0 }
      if lost[0].value.isFinite, lost[0].value > 0 {
        let more = Comparison.MeasuredValue.rounded(10 * lost[0].value)
        remarks =
          " With a lag of \(BuiltRun.text(10 * lag.milliseconds)), \(more.hasPrefix("under") ? "" : "about ")\(more) writes would be lost."
      }
      if domain.isRegion, gaps[0].value.isFinite != gaps[1].value.isFinite {
        remarks += " The outage excludes the time to reroute the lost region's clients."
      }
      if gaps[0].value.isFinite, gaps[1].value.isFinite,
        analysis.facts.graph.store(store)?.value.failover?.value.mode?.value == .manual
      {
        remarks += " Every row has the manual failover of the spec."
      }
      let faults = Self.faults(on: options.map(\.built))
      return Comparison(
        topic: .replication, subject: store, title: "\(marked(store)) loses \(domain.name)",
        setup: "Simulated at \(options[0].rate(of: "writes"))"
          + (depends ? " and an assumed lag of \(BuiltRun.text(lag.milliseconds))" : "")
          + "\(assuming).",
        heading: options.count > 2 ? "Replication" : "Commit waits for",
        columns: columns.map(\.title),
        rows: rows(
          options, preference, columns, timelines: results.map(\.timeline), faults: faults),
        conclusion: tradeOff.conclusion(preference) + remarks, parameters: options.parameters,
        partition: measuresDetails && faults.contains(.partition)
          ? options[1].built.partitionText : "")
    }
  }

  private struct Outcome {
    var lost: Comparison.MeasuredValue
    var losesAllNodes: Bool
    /// Whether writes resume only when an operator acts, whose time no simulation can measure.
    var needsOperator: Bool
    var gap: Comparison.MeasuredValue
    /// The median latency after the failover.
    var later: Comparison.MeasuredValue
    var timeline: RequestTimeline
  }

  /// Describes which writes are lost if every simulated node fails, such as `all since the last
  /// backup`.
  private static func totalLoss(of store: StoreInputs, _ domain: LostDomain, _ built: BuiltRun)
    -> String
  {
    let region = built.sites[0].region
    let hasFollower =
      domain.isRegion
      ? store.holders.contains { $0.region != region }
        && store.voters.allSatisfy { $0.region == region }
      : store.holders.contains { !store.nodes.contains($0) }
    if hasFollower { return "all that were not yet replicated" }
    let backups = store.stated.backups?.value
    if backups?.areTaken?.value == false || domain.isRegion && store.losesBackupsWithRegion {
      return "all"
    }
    return backups?.pointInTime?.value == true
      ? "all in the unarchived log" : "all since the last backup"
  }

  private func lose(
    _ domain: LostDomain, of built: BuiltRun, in store: StoreInputs, clients region: String
  ) -> Outcome {
    let built = domain.configuring(built)
    let (trial, shape) = (faultTrial(built), CommitShape(built))
    let survivors = built.sites.count - built.run.deployment.nodes(in: domain.target).count
    // Lost writes can be counted only if enough nodes survive to decide which log entries to keep.
    let isCountable = survivors >= (shape.hasPrimary ? 1 : shape.acknowledgments)
    let mean =
      isCountable
      ? trial.lostWrites(
        with: domain.target, lag: nanoseconds(store.lag.milliseconds), recovery: built.recovery)
      : SampleMean(0)
    var lost = Comparison.MeasuredValue(id: "lost_per_fault", mean)
    // A write that waited for more nodes than were lost is on a survivor.
    if !isCountable, built.sites.count - survivors >= shape.acknowledgments {
      lost.value = .infinity
      lost.amount = survivors == 0 ? Self.totalLoss(of: store, domain, built) : "no quorum"
    }
    let outage = trial.outage(.nodeLoss([domain.target]), recovery: built.recovery, lost: mean)
    let later = Metric.latencies(of: outage.sites, in: region, \.during.latency)
    var gap = Comparison.MeasuredValue(
      id: "outage", nanoseconds: outage.gap, otherwise: "manual recovery")
    var needsOperator = false
    if domain.isRegion, case .forced(let delay) = built.regionFailover,
      store.regionFailover?.assumption != nil, gap.value.isFinite
    {
      (needsOperator, gap.value, gap.amount) = (true, Double(delay) / 1e6, "an operator's failover")
    }
    return Outcome(
      lost: lost, losesAllNodes: survivors == 0, needsOperator: needsOperator, gap: gap,
      later: .init(id: "p50_after_failover", milliseconds: later.median, otherwise: "no response"),
      timeline: outage.timeline)
  }
}

/// The node, zone or region to fail in order to show the difference between two commit policies.
struct LostDomain {
  let target: Fault.Target
  let name: String
  /// The name of the second policy in the conclusion, such as `synchronous replication`.
  let remedy: String

  var isRegion: Bool { if case .region = target { true } else { false } }

  /// Returns `built`, configured with the failover policy for the loss of this node, zone or
  /// region.
  func configuring(_ built: BuiltRun) -> BuiltRun {
    guard isRegion else { return built }
    var built = built
    built.run.settings = built.settingsAcrossRegions
    // A regional failover cannot wait for the standbys of the lost region.
    built.run.settings.promotesAnyReachable = true
    return built
  }

  init(regionOf site: Simulation.Topology.SimulatedSite, remedy: String) {
    (target, name, self.remedy) = (
      .region(site.region), "the region \(marked(site.region))", remedy
    )
  }

  init(_ before: CommitShape, _ after: CommitShape, at site: Simulation.Topology.SimulatedSite) {
    if after.leavesRegion, !before.leavesRegion || !after.kind.isByzantine {
      (target, name) = (.region(site.region), "the region \(marked(site.region))")
      remedy = before.leavesRegion ? "the new quorum" : "synchronous replication across regions"
    } else if before.acknowledgments > 1, after.neighbors < before.neighbors {
      (target, name, remedy) = (
        .zone(site.zone), "the zone \(marked(site.zone))", "the new placement"
      )
    } else {
      target = .node(0)
      name =
        before.nodes == 1
        ? "its node"
        : after.kind.isByzantine
          ? "a validator" : after.kind.isLeaderless ? "a replica" : "its leader"
      remedy =
        before.acknowledgments > 1
        ? "the new quorum" : after.hasPrimary ? "synchronous replication" : "a quorum commit"
    }
  }
}
