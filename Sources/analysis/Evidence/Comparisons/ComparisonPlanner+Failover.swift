import Analysis
import Benchmarks
import Simulation
import SystemModel

extension ComparisonPlanner {
  /// Compares two commit policies by failing the node, zone or region whose loss they handle
  /// differently.
  ///
  /// - Parameter remoteCopy: Whether they differ by a copy in another region that no commit waits for.
  func failover(
    of store: String, _ options: [ProtocolOption], _ preference: Preference, assuming: String = "",
    remoteCopy: Bool = false
  ) -> PlannedComparison? {
    let (shapes, site) = (options.map { CommitShape($0.built) }, options[0].built.sites[0])
    let (domain, remedy) =
      remoteCopy
      ? (LostDomain(regionOf: site), "a remote copy")
      : Self.difference(shapes[0], shapes[1], at: site)
    // Skip the comparison if the first option already survives this failure: its writes reach a
    // node outside the failure domain, and a quorum remains.
    let inside = options[0].built.run.deployment.nodes(in: domain.target).count
    guard
      inside >= shapes[0].acknowledgments || shapes[0].nodes - inside < shapes[0].acknowledgments
    else { return nil }
    return failover(
      of: store, options, preference, losing: domain, remedy: remedy, assuming: assuming)
  }

  /// - Parameter remedy: The name of the second option in a sentence.
  func failover(
    of name: String, _ options: [ProtocolOption], _ preference: Preference,
    losing domain: LostDomain,
    remedy: String, assuming: String = ""
  ) -> PlannedComparison? {
    guard let region = options.clientRegions.first, let store = inputs.store(name) else {
      return nil
    }
    var lost = domain
    lost.lagMilliseconds = store.lag.milliseconds
    lost.needsOperator = store.regionFailover?.assumption != nil
    lost.totalLoss = { Self.totalLoss(of: store, withRegion: domain.isRegion, $0) }
    let manual =
      store.stated.failover?.value.mode?.value == .manual
      ? ". Every row has the manual failover of the spec" : ""
    let delay =
      store.isAutomatic == false && store.failover.assumption != nil && !domain.isRegion
      ? ". An operator is assumed to fail over after \(BuiltRun.text(store.failover.milliseconds))"
      : ""
    return planned(name, options, preference, faults: Self.faults(on: options.map(\.built))) {
      [lost] in
      $0.failover(
        options.contenders(remedy), of: marked(name), losing: lost, clients: region,
        remark: assuming + manual + delay)
    }
  }

  /// Which writes are lost if every simulated node fails, such as `all since the last backup`.
  private static func totalLoss(of store: StoreInputs, withRegion: Bool, _ built: BuiltRun)
    -> String
  {
    let region = built.sites[0].region
    let hasFollower =
      withRegion
      ? store.holders.contains { $0.region != region }
        && store.voters.allSatisfy { $0.region == region }
      : store.holders.contains { !store.nodes.contains($0) }
    if hasFollower { return "all that were not yet replicated" }
    let backups = store.stated.backups?.value
    if backups?.areTaken?.value == false || withRegion && store.losesBackupsWithRegion {
      return "all"
    }
    return backups?.pointInTime?.value == true
      ? "all in the unarchived log" : "all since the last backup"
  }

  /// The loss that tells two commit policies apart, and the name of the second one.
  private static func difference(
    _ before: CommitShape, _ after: CommitShape, at site: Simulation.Topology.SimulatedSite
  ) -> (LostDomain, remedy: String) {
    if after.leavesRegion, !before.leavesRegion || !after.kind.isByzantine {
      return (
        LostDomain(regionOf: site),
        before.leavesRegion ? "the new quorum" : "synchronous replication across regions"
      )
    }
    if before.acknowledgments > 1, after.neighbors < before.neighbors {
      return (
        LostDomain(target: .zone(site.zone), name: "the zone \(marked(site.zone))"),
        "the new placement"
      )
    }
    let node =
      before.nodes == 1
      ? "its node"
      : after.kind.isByzantine
        ? "a validator" : after.kind.isLeaderless ? "a replica" : "its leader"
    let remedy =
      before.acknowledgments > 1
      ? "the new quorum" : after.hasPrimary ? "synchronous replication" : "a quorum commit"
    return (LostDomain(target: .node(0), name: node), remedy)
  }
}

extension LostDomain {
  fileprivate init(regionOf site: Simulation.Topology.SimulatedSite) {
    self.init(target: .region(site.region), name: "the region \(marked(site.region))")
  }
}
