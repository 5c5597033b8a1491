import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The requirements that can rule out a simpler scheme of replication or merging.
extension ApproachFigures {
  /// The least time, in seconds, that a `recovery_time` must leave for a failover to a standby.
  private static let standbyFailover = 35.0
  /// The availability that a restore of a single node can use up.
  private static let restorableAvailability = 0.999

  private func needs(of operation: OperationNode) -> Needs? {
    analysis.description.operations.position(of: operation.name).map {
      analysis.operations[$0].needs
    }
  }

  func requirements(of store: StoreNode) -> Figures {
    let (writers, users) = (unique(store.writers), unique(store.writers + store.readers))
    let required = users.map(\.plan.requirements)
    let lossless = writers.filter { needs(of: $0)?.durability == true }
    let stated = lossless.filter { $0.plan.requirements.dataLoss != nil }
    let levels = required.compactMap { $0.survive?.value.rawValue }
    let isRegional =
      writers.contains { $0.plan.requirements.survive?.value == .region }
      && store.nodes.regions.count > 1
    let home = store.nodes.leader?.region
    let waitsForOtherRegion =
      store.value.per == nil && home != nil
      && Access(store).write.quorum.answers > store.nodes.voters.count { $0.place.region == home }
    let crosses = isRegional && (store.commitsAcrossRegions || waitsForOtherRegion)
    let recovery = required.compactMap { $0.recoveryTime?.value.inSeconds }.min()
    let faults = required.compactMap { $0.tolerateFaults?.value }.max() ?? 0
    let isHurried = recovery ?? .infinity < Self.standbyFailover
    let availability = required.compactMap { $0.availability?.value }.max {
      $0.fraction < $1.fraction
    }
    let isPerRegion = store.isDeployedPerSite && store.allRegions.count > 1
    let isLocal = !isRegional && lossless.isEmpty
    let continuing = writers.filter { $0.plan.requirements.onPartition?.value == .continue }
    let hurried = writers.filter { writer in
      writer.clientRegions.count > 1
        && writer.plan.requirements.latency?.value.entries.contains {
          $0.duration.value.inMilliseconds < farthest(in: store.allRegions) ?? 0
        } == true
    }
    return [
      "farthest": farthest(in: store.nodes.regions).map { latencyText($0 / 1000) },
      "home": home.map(code),
      "trip": crosses
        ? LatencyFloor(graph: graph).commit(store).map { latencyText($0.inSeconds) } : nil,
      "remote": isRegional && !crosses ? codes(store.nodes.regions.filter { $0 != home }) : nil,
      "durable": codes(lossless.map(\.name)),
      "stated": crosses ? nil : codes(stated.map(\.name)),
      "lossless": crosses ? nil : codes(lossless.map(\.name)),
      "level": isLocal ? ["zone", "node"].first(where: levels.contains) : nil,
      "uptime": isLocal
        ? availability.flatMap { $0.fraction >= Self.restorableAvailability ? "\($0)" : nil } : nil,
      "recovery": isHurried ? recovery.map(timeText) : nil,
      "faults": faults > 1 ? "\(faults)" : nil, "patient": isHurried || faults > 1 ? nil : "",
      "resident": isPerRegion
        ? codes(store.data.filter { $0.value.resident?.value == true }.map(\.name)) : nil,
      "continuing": codes(continuing.map(\.name)), "hurried": codes(hurried.map(\.name)),
      "separate": isPerRegion ? "" : nil,
    ]
  }

  /// The longest round trip between two of the regions, in milliseconds; `nil` for one region.
  func farthest(in regions: [String]) -> Double? {
    let trips = regions.flatMap { one in
      regions.map { graph.distances.expected(Place(region: one), Place(region: $0)).milliseconds }
    }
    return regions.count > 1 ? trips.max() : nil
  }
}
