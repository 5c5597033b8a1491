import TextFormatting
import Analysis
import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// Completes the stores once their load is known.
enum StoreSizing {
  static let mostShards = 10_000
  /// The partitions that one node of a broker carries.
  private static let partitionsPerNode = 32

  /// Adds shards, or nodes in each zone, until each is within its planning capacity.
  static let shards: Rewrite = { name, sketch, workload in
    guard let store = workload.graph.store(name), let placement = sketch.placement(of: name) else {
      return nil
    }
    let offering = placement.offering
    guard !offering.isVendorFree else {
      return Sharding(store, sketch, workload)?.apply(to: &sketch)
    }
    let isElastic = offering.has(.serverless) && offering.shard.isEmpty && !placement.isSharded
    // Never shard a state machine engine, because its commands would lose their total order.
    guard !isElastic,
      ![.engine, .device].contains(placement.archetype.kind),
      placement.isSharded || !placement.hasSinglePrimary
    else { return nil }
    let profile = StoreProfile(
      store, in: workload.facts, knowledge: workload.input.knowledge,
      tables: workload.outlineTables.value)
    let count = min(
      max(whole(profile.demand), offering.leastShards, placement.isSharded ? 2 : 1), mostShards)
    guard count > 1 else { return nil }
    let isBroker = store.role == .broker
    let perZone =
      offering.has(.ring)
      ? count
      : isBroker && !offering.has(.serverless)
        ? whole(Double(count) / Double(partitionsPerNode)) : 1
    if perZone > 1, let places = sketch.stores[name]["replicas"]?.items {
      let each = YAMLValue.number(min(perZone, max(900 / places.count, 1)))
      sketch.stores[name]["replicas"] = .list(
        places.map { ($0.text == nil ? $0 : ["place": $0]).filled(["count": each]) })
    }
    if !offering.has(.ring) { sketch.stores[name].fill(["shards": .number(count)]) }
    // List the items that lack a shard key. A blob needs none, because its name is its key.
    let unkeyed = store.data.filter { $0.value.key == nil && !$0.isBlob && !store.isCache }
    let arithmetic = offering.has(.ring) ? [:] : Sharding.figures(count, profile.fullest, of: store)
    return arithmetic.merging(["unkeyed": codes(unkeyed.map(\.name))]) { $1 }
  }

  /// Adds backups, in another region if there is one.
  static let backups: Rewrite = { name, sketch, workload in
    guard let placement = sketch.placement(of: name), placement.archetype.kind != .device,
      placement.archetype.kind != .memory, sketch.stores[name]["backups"] == nil
    else { return nil }
    let permitted = sketch.permittedRegions[name] ?? []
    let remote = (placement.regions + workload.input.regions).first {
      $0 != placement.regions[0] && (permitted.isEmpty || permitted.contains($0))
    }
    let backups = YAMLValue.map(placement.offering.backups).filled([
      "every": "1d", "point_in_time": "true", "restore_tested": "true", "isolated": "true",
      "monitored": "true",
      "at": placement.layout.has(.separate) ? nil : remote.map { .texts([$0]) },
    ])
    sketch.stores[name]["backups"] = backups
    let isBlob = placement.archetype.role == "blob"
    // A validator needs no point-in-time recovery: it catches up from peers and never rolls back.
    let isContinuous = backups["point_in_time"] == "true" && !placement.layout.hasValidators
    return [
      "continuous": isContinuous && !isBlob ? "" : nil,
      "snapshots": isContinuous || isBlob ? nil : "",
      "objects": isBlob ? "" : nil,
      // Each organization that shares a ledger keeps its own backups.
      "site": workload.graph.store(name)?.isLedger == true
        ? nil : backups["at"]?.items.first?.text.map(code),
      "local": backups["at"] == nil && !permitted.isEmpty ? "" : nil,
    ]
  }

  /// Makes regional failover manual, because cross-region replication can lag.
  static let regionalFailover: Rewrite = { name, sketch, workload in
    guard let placement = sketch.placement(of: name), placement.manualFailover != nil else {
      return nil
    }
    let isPlaced = !placement.offering.has(.serverless)
    sketch.stores[name].fill([
      "failover": [
        "mode": isPlaced ? "automatic" : nil, "region_mode": "manual",
        "fencing": isPlaced ? "stonith" : nil, "cross_region": "true",
      ], "failover_tested": "90d",
    ])
    return [
      "region": code(placement.regions[1]),
      "blocking": placement.layout.has(.remoteCommit) && placement.offering.isVendorFree ? "" : nil,

    ]
  }
}
