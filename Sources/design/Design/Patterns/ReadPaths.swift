import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Patterns that choose where an operation reads from, such as the primary, a replica or a cache.
enum ReadPaths {
  /// The hit ratio of a CDN that fetches on demand, and of one that is loaded in advance.
  private static let edgeHitRatios = (pulled: 0.95, pushed: 0.999)
  /// The longest TTL, in seconds. A longer one adds few hits.
  private static let longestTTL = 300.0
  /// The staleness bound, in seconds, below which a cache needs invalidation and not just a TTL.
  private static let tightBound = 20.0
  /// The planned capacity of one replica, in reads and in scanned rows per second.
  private static let replicaLimits = (reads: 20_000.0, rows: 10e6)
  /// The rate from which the rows that are read with objects get a cache too.
  private static let busyRows = 5000.0
  /// The largest data set that each process can keep in memory, in bytes.
  private static let localLimit = 250e6
  /// The size from which a response is worth a conditional request, in bytes.
  private static let largeResponse = 100e3
  /// The maximum number of entries of unknown size assumed to fit in `localLimit`.
  private static let localEntries = 100_000
  /// The consistency requirements that REPEATABLE READ satisfies for a read-only transaction.
  private static let snapshotModels: Set = [
    "snapshot-isolation", "strong-snapshot-isolation", "repeatable-read",
  ]

  private static func sources(_ name: String, _ sketch: Sketch, _ workload: Workload)
    -> (
      operation: OperationNode, items: [DataNode],
      placements: [(name: String, placement: Placement)]
    )?
  {
    guard let operation = workload.graph.operation(name) else { return nil }
    let items = operation.reads.filter {
      !operation.writes.contains(identical: $0) && sketch.placement(of: $0.home?.name) != nil
    }
    let stores = items.compactMap(\.home?.name)
    return items.isEmpty
      ? nil : (operation, items, sketch.placements.filter { stores.contains($0.name) })
  }

  static let primary: Rewrite = { name, sketch, workload in
    guard let (operation, _, stores) = sources(name, sketch, workload) else { return nil }
    let placements = stores.map(\.placement)
    if placements.contains(where: \.merges) {
      guard operation.writes.isEmpty else { return nil }
      let isSticky = operation.hasSession || operation.reads.contains { $0.isOf(.session) }
      sketch.operations[name].fill([
        "reads_from": "nearest", "session_by": isSticky ? "sticky" : nil,
      ])
      return ["sticky": isSticky ? "" : nil]
    }
    if placements.contains(where: {
      $0.archetype.role == nil && $0.term("writes") != "everywhere"
        && ![.memory, .columns, .device].contains($0.archetype.kind)
    }) {
      sketch.operations[name].fill([
        "reads_from": placements.contains { $0.offering.has(.ring) } ? "quorum" : "leader"
      ])
    }
    if operation.writes.isEmpty, workload.needsLatest(operation) {
      for setting in placements.compactMap({ $0.term("current_reads") }) {
        sketch.operations[name].fill(["settings": [setting: "true"]])
      }
    }
    // Use REPEATABLE READ, because the default level gives each statement a separate snapshot.
    if operation.writes.isEmpty, placements.allSatisfy(\.hasRowLocks),
      snapshotModels.contains(operation.plan.requirements.consistency?.value.rawValue ?? "")
    {
      sketch.operations[name].fill(["isolation": "repeatable-read"])
    }
    return ["copies": stores.allSatisfy { isUniform($0, workload) } ? nil : ""]
  }

  /// Whether every region of a store accepts writes and serves current data, so that reads need not
  /// choose between a primary and a replica.
  private static func isUniform(_ store: (name: String, placement: Placement), _ workload: Workload)
    -> Bool
  {
    store.placement.writesEverywhere
      && workload.graph.store(store.name)?.provided.has(.freshCopies) == true
  }

  /// Reads from a replica, either to be near the client or to offload the primary.
  static let replica: Rewrite = { name, sketch, workload in
    // A ledger needs no read replica or further advice, as each organization reads its own node.
    if let operation = workload.graph.operation(name),
      let ledger = operation.readStores.first(where: \.isLedger)
    {
      let settings =
        operation.writes.isEmpty
        ? sketch.placement(of: ledger.name)?.offering.staleSettings ?? [] : []
      sketch.operations[name].fill([
        "reads_from": "nearest", "settings": settings.isEmpty ? nil : .map(settings),
      ])
      return [:]
    }
    guard let (operation, _, all) = sources(name, sketch, workload),
      case let stores = all.filter({
        !$0.placement.layout.has(.localWrites) && !$0.placement.merges && !isUniform($0, workload)
      }), !stores.isEmpty,
      !operation.writtenStores.contains(where: { stores.map(\.name).contains($0.name) }),
      stores.allSatisfy({
        operation.stalenessBound ?? .infinity >= $0.placement.archetype.staleSeconds
      })
    else { return nil }
    let clients = workload.input.entries(of: operation)
    let remote = stores.flatMap { $0.placement.regions.dropFirst() }.filter {
      clients.contains($0) || operation.plan.requirements.survive?.value == .region
    }
    let rate = workload.rate(of: operation) * workload.growth
    let rows = rate * Double(operation.plan.reads.compactMap(\.rows.value).max() ?? 1)
    let count = whole(
      max(rate / replicaLimits.reads, rows / replicaLimits.rows) / Double(Set(remote).count + 1))
    let readable = stores.filter {
      $0.placement.hasSinglePrimary && $0.placement.offering.mostReaders != 0
        && !$0.placement.layout.isSingleNode
    }
    guard !remote.isEmpty || !readable.isEmpty else { return nil }
    for (store, placement) in readable where !placement.offering.has(.serverless) {
      // Add one fewer read replica if an existing replica can serve reads. The standby of a managed
      // service cannot serve them.
      let added = count - (!remote.isEmpty || placement.offering.copies == nil ? 1 : 0)
      let known = workload.graph.store(store)?.value.replicas.values.count ?? 0
      var replicas = sketch.stores[store]["replicas"]?.items ?? []
      let regions = remote.isEmpty ? [placement.regions[0]] : placement.regions
      var zones = regions.map(workload.input.zones)
      // Avoid the primary's zone: a replica there could acknowledge a commit, and then be lost with
      // the primary. The read replicas of a managed service never acknowledge one.
      if zones[0].count > 1, placement.offering.isVendorFree || !workload.input.isRented(placement)
      {
        zones[0].removeFirst()
      }
      let wanted = min(
        added * (remote.isEmpty ? 1 : placement.regions.count), placement.offering.mostReaders ?? 8)
      while replicas.count < known + wanted {
        // Fill the regions in turn, and in each the zone that has the fewest replicas.
        let used = replicas.compactMap { $0.text ?? $0["place"]?.text }
        let choices = zones[(replicas.count - known) % zones.count]
        let zone =
          choices.min { one, other in used.count { $0 == one } < used.count { $0 == other } }
          ?? choices[0]
        replicas.append(["place": .text(zone), "role": "learner"])
      }
      // Readers that cannot fall back to the primary's region need a replica that outlasts a zone.
      for region in unique(remote)
      where operation.needsLocalReplicas(in: region, awayFrom: placement.regions[0], workload.input)
      {
        let used = replicas.compactMap { $0.text ?? $0["place"]?.text }
        let free = workload.input.zones(of: region).filter { !used.contains($0) }
        guard workload.input.zones(of: region).count - free.count < 2, let zone = free.first else {
          continue
        }
        replicas.append(["place": .text(zone), "role": "learner"])
      }
      sketch.stores[store]["replicas"] = .list(replicas)
    }
    let settings = stores.flatMap(\.placement.offering.staleSettings)
    sketch.operations[name].fill([
      "reads_from": remote.isEmpty ? "follower" : "nearest",
      "session_by": operation.needsOnlyMonotonicReads
        ? "sticky" : operation.hasSession ? "position" : nil,
      "settings": settings.isEmpty ? nil : .map(settings),
    ])
    let first = stores[0].placement
    let distant = remote.filter(clients.contains)
    let trip = distant.map { workload.input.roundTrip($0, first.regions[0]) }.max()
    // Omit the advice on replication lag if every region has current data.
    let lags = workload.graph.store(stores[0].name)?.provided.has(.freshCopies) != true
    return [
      "regions": codes(unique(remote)), "distant": codes(unique(distant)),
      "primary": code(first.regions[0]),
      "continuing": operation.plan.requirements.onPartition?.value == .continue ? "" : nil,
      "hurried": operation.plan.requirements.latency?.value.entries.contains {
        $0.duration.value.inSeconds < 2 * (trip ?? 0)
      } == true ? "" : nil,
      "bound": operation.stalenessBound.flatMap {
        lags && $0 < Duration.endless.inSeconds
          && operation.plan.requirements.onPartition?.value != .continue ? timeText($0) : nil
      },
      "trip": first.writesEverywhere ? nil : trip.map { timeText(rounded($0)) },
      // A request that writes, or that may touch residency-restricted data, cannot change regions.
      sketch.hasResidentData || !operation.writes.isEmpty ? "resident" : "movable": "",
      "monotonic": operation.needsOnlyMonotonicReads ? "" : nil,
      "inputs": operation.writes.isEmpty
        ? nil : operation.reads.filter { stores.map(\.name).contains($0.home?.name) }.labels,
      "readers": remote.isEmpty ? (count == 1 ? "a replica" : "\(count) replicas") : nil,
      "session": operation.hasSession && !operation.needsOnlyMonotonicReads && lags
        ? first.term("session")
          ?? "After a client has written, send its reads to \(code(first.regions[0])) until the replicas have caught up."
        : nil,
    ]
  }

  static let cache: Rewrite = { name, sketch, workload in
    guard let (operation, all, stores) = sources(name, sketch, workload) else { return nil }
    let items = all.filter {
      sketch.placement(of: $0.home?.name)?.archetype.kind != .memory && !$0.isBlob
    }
    let permitted = items.compactMap { sketch.permittedRegions[$0.home?.name ?? ""] }.first {
      !$0.isEmpty
    }
    let clients = permitted ?? workload.input.entries(of: operation)
    guard !items.isEmpty,
      let cache = sketch.supportingStore(
        ["memory"], role: "cache", in: clients.isEmpty ? stores[0].placement.regions : clients,
        workload)
    else { return nil }
    if !workload.input.isVendorFree {
      sketch.stores[cache].fill(["settings": ["maxmemory-policy": "allkeys-lru"]])
    }
    let rate = workload.rate(of: operation)
    // Few keys are read twice within a TTL of seconds, so a tight bound needs invalidation.
    let bound = items.flatMap(\.readers).compactMap(\.stalenessBound).filter { $0 >= 2 }.min()
    let isTight = bound ?? .infinity < tightBound
    let ttl = readThrough(cache, items, in: operation, invalidation: "ttl", &sketch, workload)
    if isTight { sketch.stores[cache]["cache", "invalidation"] = "stream" }
    let updaters = unique(
      items.flatMap { item in item.writers.filter { $0.reads.contains(identical: item) } })
    for updater in updaters { sketch.operations[updater.name].fill(["reads_from": "leader"]) }
    let near = stores.flatMap { $0.placement.regions.dropFirst() }.filter(clients.contains)
    let sparse = items.filter { Double($0.value.items?.value ?? 0) > 10 * rate * ttl }
    return [
      "updaters": codes(updaters.map(\.name)), "near": codes(unique(near)),
      isTight ? "invalidated" : "expiring": "",
      "bound": bound.map(timeText),
      "items": codes(items.map(\.name)), "cache": code(cache), "ttl": timeText(ttl),
      "rate": rateText(rate), "sparse": codes(sparse.map(\.name)),
      "ratio": countText(100 * workload.graph.defaults.hitRatio) + "%",
      "misses": rateText(rate * (1 - workload.graph.defaults.hitRatio)),
    ]
  }

  /// Keeps a small data set in the memory of every process.
  static let localCopy: Rewrite = { name, sketch, workload in
    guard let (operation, all, _) = sources(name, sketch, workload) else { return nil }
    let items = all.filter { item in
      let bytes = workload.load(of: item).bytes
      return bytes > 0
        ? bytes <= localLimit
        : item.value.items.map { $0.value <= localEntries } ?? item.isOf(.configuration)
    }
    // Do not cache data that is stored on a device, because it is already local.
    guard items.count == all.count,
      !items.contains(where: { sketch.placement(of: $0.home?.name)?.archetype.kind == .device })
    else { return nil }
    let cache =
      sketch.stores.names.first {
        sketch.stores[$0]["product"] == "in-process" && sketch.stores[$0]["role"] == "cache"
      }
      ?? sketch.addComponent(
        "local-copy", to: "stores", ["product": "in-process", "role": "cache"])
    let ttl = readThrough(cache, items, in: operation, invalidation: "stream", &sketch, workload)
    sketch.stores[cache]["cache", "hit_ratio"] = "100%"
    let bytes = operation.plan.reads.reduce(0) {
      $0 + Double($1.rows.value ?? 0) * Double($1.item.value.itemSize?.value.bytes ?? 0)
    }
    return [
      "unsized": codes(
        items.filter { workload.load(of: $0).bytes == 0 && !$0.isOf(.configuration) }.map(\.name)),
      "response": bytes >= largeResponse ? sizeText(rounded(bytes)) : nil,
      "bandwidth": sizeText(rounded(bytes * workload.rate(of: operation))) + "/s",
      "items": codes(items.map(\.name)), "ttl": timeText(ttl),
      "rate": rateText(workload.rate(of: operation)),
    ]
  }

  static let cdn: Rewrite = { name, sketch, workload in
    guard let (operation, all, _) = sources(name, sketch, workload),
      case let items = needsEdge(operation, workload) ? all : all.filter(\.isBlob), !items.isEmpty,
      // Use no CDN under data residency limits, because it keeps copies wherever its clients are.
      workload.input.constraints.residency.isEmpty,
      items.allSatisfy({ sketch.permittedRegions[$0.home?.name ?? ""] ?? [] == [] })
    else { return nil }
    let origins = unique(
      workload.graph.operations.filter {
        $0.isRequest && ($0.reads.contains(where: \.isBlob) || needsEdge($0, workload))
      }
      .flatMap { $0.value.from.values.map(\.region) })
    guard
      let cdn = sketch.supportingStore(
        ["cdn"], role: "cache", in: origins.isEmpty ? [workload.input.regions[0]] : origins,
        workload)
    else { return nil }
    _ = readThrough(cdn, items, in: operation, invalidation: "ttl", &sketch, workload)
    let bounds = workload.graph.operations.filter { reader in
      sketch.operations[reader.name]["reads_from"] == "cache"
        && reader.reads.contains {
          sketch.data[$0.name]["stores"]?.items.contains(.text(cdn)) == true
        }
    }.compactMap(\.stalenessBound)
    let ttl = min(86400, (bounds.min() ?? .infinity) / 2)
    sketch.stores[cdn]["cache", "ttl"] = .time(ttl)
    // The rows that the operation reads with its objects are as busy, and as far from its clients.
    let mayLag =
      operation.stalenessBound.map { $0 >= 2 }
      ?? (operation.plan.requirements.consistency?.value == .eventual)
    let cached =
      mayLag && !operation.hasSession && items.count < all.count
        && workload.rate(of: operation) > busyRows ? cache(name, &sketch, workload) : nil
    let isPushed =
      operation.latencyTarget != nil
      && sketch.affirms(.pushesToEdges(operation: name), remedying: name)
    let edgeHitRatio = isPushed ? edgeHitRatios.pushed : edgeHitRatios.pulled
    sketch.stores[cdn]["cache", "hit_ratio"] = "\(countText(100 * edgeHitRatio))%"
    let bytes = items.compactMap(\.valueSize).max()
    let rate = workload.rate(of: operation)
    let isDeleted = items.flatMap(\.writers).flatMap(\.plan.writes).contains {
      $0.item.isBlob && $0.update.value == .delete
    }
    return [
      items.allSatisfy(\.isBlob) ? "objects" : "responses": "", "ttl": timeText(ttl),
      "rows": cached?["items"] ?? nil, "expiry": cached?["ttl"] ?? nil,
      "deleted": isDeleted ? "" : nil, "pushed": isPushed ? "" : nil,
      "items": codes(items.map(\.name)), "ratio": countText(100 * edgeHitRatio) + "%",
      "misses": rateText(rate * (1 - edgeHitRatio)),
      "bandwidth": bytes.map {
        "\(rateText(rate)) × \(sizeText(rounded($0))) = \(sizeText(rounded(rate * $0)))/s"
      },
    ]
  }

  /// Whether an operation only serves content that may be cached, to clients for whom no region is near enough.
  private static func needsEdge(_ operation: OperationNode, _ workload: Workload) -> Bool {
    guard let target = operation.latencyTarget, operation.stalenessBound ?? 0 >= 2,
      !operation.hasSession,
      operation.writes.isEmpty, operation.calls.isEmpty,
      operation.reads.allSatisfy({ $0.isOf(.content) }),
      !operation.plan.reads.contains(where: { $0.query.value?.isSearch == true })
    else { return false }
    return operation.value.from.values.contains { origin in
      workload.input.regions.allSatisfy { workload.input.roundTrip(origin.region, $0) > target }
    }
  }

  /// Puts a cache in front of items, and returns its TTL: at most half of the tightest staleness bound.
  private static func readThrough(
    _ cache: String, _ items: [DataNode], in operation: OperationNode, invalidation: YAMLValue,
    _ sketch: inout Sketch, _ workload: Workload
  ) -> Double {
    let bounds = items.flatMap(\.readers).compactMap(\.stalenessBound).filter { $0 >= 2 }
    // The lag of a derived item uses up a part of the bound, and so does a failover that delays a poll.
    let age = DataAge.oldest(items.map(\.age))
    let spare = (bounds.min() ?? 60) - age.waits.seconds
    let share = min(longestTTL, spare / (age.isDeferred || invalidation == "stream" ? 4 : 2))
    let ttl = share < 1 ? max(0.1, rounded(share, .down)) : share.rounded(.down)
    sketch.stores[cache].fill([
      "cache": [
        "ttl": .time(ttl), "invalidation": invalidation, "coalesces_misses": "true",
        "hit_ratio": "\(countText(100 * workload.graph.defaults.hitRatio))%",
      ]
    ])
    for item in items {
      let known =
        sketch.data[item.name]["stores"]?.items ?? sketch.data[item.name].take("store").map { [$0] }
        ?? []
      sketch.data[item.name]["stores"] = .list(unique(known + [.text(cache)]))
    }
    sketch.operations[operation.name].fill(["reads_from": "cache", "load_shedding": "true"])
    return ttl
  }
}

extension OperationNode {
  /// Whether the operation must survive the loss of a zone of `region` without reading from `home`.
  fileprivate func needsLocalReplicas(
    in region: String, awayFrom home: String, _ input: DesignInput
  ) -> Bool {
    plan.requirements.survive != nil && input.entries(of: self).contains(region)
      && input.roundTrip(region, home) > latencyTarget ?? .infinity
  }
}
