import TextFormatting
import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// Makes an operation work on a local copy at a device or site, and sync its changes later.
enum OfflineWork {
  /// The rate, in runs per second, at or above which a site uploads its log entries in batches.
  private static let bulkRate = 1000.0

  static let rewrite: Rewrite = { name, sketch, workload in
    let input = workload.input
    guard let operation = workload.graph.operation(name), operation.value.steps.isEmpty,
      operation.effects.isEmpty,
      case let regions = unique(operation.value.from.values.map(\.region)).filter(
        input.offline.contains),
      !regions.isEmpty, case let items = unique(operation.reads + operation.writes), !items.isEmpty,
      // Uniqueness cannot be checked offline, unless each location owns its rows.
      !operation.writes.contains(where: {
        $0.isContended && !$0.isBounded && $0.value.home == nil
          && operation.reads.contains(identical: $0)
      }),
      let site = site(in: regions, for: operation, &sketch, workload)
    else { return nil }
    var copies: [String: String] = [:]
    for item in operation.writes { prepareToMerge(item, &sketch, workload) }
    for item in items { copies[item.name] = copy(of: item, at: site, &sketch, workload) }
    var value = sketch.operations[name]
    // The server stores a delete as a tombstone, so that the other locations download it.
    var writes = value["writes"]
    for write in operation.plan.writes where write.update.value == .delete {
      writes?[write.item.name, "update"] = "upsert"
    }
    // Give clients in server regions an online variant of the operation, which needs no device.
    let connected = unique(operation.value.from.values.map(\.region)).filter {
      !regions.contains($0)
    }
    if !connected.isEmpty {
      var online = value
      (online["from"], online["writes"]) = (.texts(connected), writes)
      // With one server region, no link can separate those clients from their store.
      if workload.input.regions.count < 2 { online["requirements", "on_partition"] = nil }
      if online["requirements"]?.entries.isEmpty == true { online["requirements"] = nil }
      sketch.addWorker("\(name)-online", beside: nil, online)
      value["from"] = .texts(regions)
    }
    // Limit session guarantees (`follows`) to the writers at the offline location, because the
    // local copy can lack the writes of online clients.
    let own = unique(operation.reads.flatMap(\.writers)).filter {
      $0.value.from.values.contains { regions.contains($0.region) }
    }
    if operation.hasSession, operation.writes.isEmpty,
      own.count < unique(operation.reads.flatMap(\.writers)).count && !own.isEmpty
        || own.flatMap(\.value.from.values).contains(where: { !regions.contains($0.region) })
    {
      value.fill(["follows": .texts(own.map(\.name))])
    }
    for key in ["reads", "writes"] {
      value[key] = value[key].map {
        .map($0.entries.map { .init(copies[$0.key] ?? $0.key, $0.value) })
      }
    }
    value.fill(["service": .text(site.service)])
    let outage = input.topology.links.values.compactMap { $0.outage?.value.inSeconds }.max()
    var figures: Figures = [
      "objects": codes(items.filter(\.isBlob).map(\.name)),
      "store": code(site.store), "connected": codes(connected),
      "tombstones": timeText(Convergence.tombstoneLifetime(in: workload.graph)),
      "pulls": items.contains { sketch.operations.contains("pull-\($0.name)") } ? "" : nil,
      "outage": outage.map(timeText),
      items.contains {
        $0.value.home == nil && Set($0.writingRegions).subtracting(regions).count > 1
      } ? "logs" : "log": "",
      "shares": codes(operation.writes.filter { $0.isEscrowed }.map(\.name)),
      "assumed": codes(regions.filter { input.topology.regions[$0]?.value.kind == nil }),
    ]
    if writes != nil {
      let isOwner = operation.writes.allSatisfy {
        $0.value.home != nil || Set($0.writingRegions) == Set(regions) && $0.value.conflict == nil
      }
      let clock: YAMLValue =
        operation.writes.allSatisfy { $0.value.conflict?.value == .lastWriterWins }
        ? "hlc" : "vector"
      let event = "\(name)-change"
      let publishes = value.take("publishes")
      value.fill([
        "guard": "single-writer",
        // Use a clock only if changes can conflict. Otherwise the order of the local log is enough.
        "ordering_by": isOwner
          || operation.writes.allSatisfy {
            $0.onlyAccumulates && ($0.isLog || $0.isBlob) || $0.changesByAmounts
          }
          ? "sequence" : clock,
        "publishes": [event: ["to": .text(site.store), "via": "outbox", "key": "entity-id"]],
      ])
      let updated = operation.writes.filter(operation.reads.contains(identical:)).map(\.name)
      // Retry a state transition that fails during sync, since it can arrive before its
      // predecessor.
      for write in operation.plan.writes where !write.states.isEmpty {
        writes?[write.item.name, "otherwise"] = "retry"
      }
      let isBulk = workload.rate(of: operation) >= bulkRate && operation.writes.allSatisfy(\.isLog)
      sketch.addWorker(
        "sync-\(name)", beside: nil,
        [
          "consumes": [
            event: ["from": .text(site.store), "ordering": "per-key", "ack": "after-processing"]
          ],
          "reads": updated.isEmpty ? nil : .map(updated.map { .init($0, [:]) }), "writes": writes,
          "publishes": publishes, "batch": isBulk ? ["size": "1000", "wait": "1s"] : nil,
          "retries": retries,
        ])
      figures["syncs"] = ""
      figures.merge(backlog(at: workload.rate(of: operation), after: outage, input)) { $1 }
      figures[isOwner ? "owner" : "guest"] = ""
    }
    sketch.operations[name] = value
    return figures
  }

  /// The changes that an outage of every location leaves behind, and the time to drain them beside new ones.
  private static func backlog(at rate: Double, after outage: Double?, _ input: DesignInput)
    -> Figures
  {
    guard let outage, rate > 0 else { return [:] }
    let intake = max(2 * rate, input.catalog.archetype(.shardedSQL)?.shard[.writes] ?? 0)
    return [
      "backlog": countText(rounded(rate * outage).rounded(.up)), "intake": rateText(intake),
      "drain": timeText(roundTime(max(1, rate * outage / (intake - rate)))),
    ]
  }

  private static let retries: YAMLValue = [
    "attempts": "8", "backoff": "exponential", "jitter": "true", "budget": "10%",
  ]

  /// Adds tombstones, so that a late change cannot resurrect a deleted row, and makes
  /// last-writer-wins use hybrid clocks instead of a device's wall clock.
  private static func prepareToMerge(_ item: DataNode, _ sketch: inout Sketch, _ workload: Workload)
  {
    sketch.data[item.name].fill(["tombstones": tombstones(of: item, workload)])
    if item.value.conflict?.value == .lastWriterWins,
      [nil, .wallClock].contains(item.value.timestamps?.value)
    {
      sketch.data[item.name]["timestamps"] = "hybrid"
    }
  }

  private static func tombstones(of item: DataNode, _ workload: Workload) -> YAMLValue? {
    item.writers.flatMap(\.plan.writes).contains { $0.item === item && $0.update.value == .delete }
      ? .time(Convergence.tombstoneLifetime(in: workload.graph)) : nil
  }

  /// The store and the service at a set of locations. Unlike a device, a site can have several machines.
  private static func site(
    in regions: [String], for operation: OperationNode, _ sketch: inout Sketch, _ workload: Workload
  )
    -> (store: String, service: String)?
  {
    let input = workload.input
    if let known = sketch.placements.first(where: { $0.placement.regions == regions }) {
      return (known.name, "\(known.name)-app")
    }
    // A site without zones cannot lose one, so only `survive: node` gives it more than one machine.
    let level = operation.plan.requirements.survive?.value
    let isReplicated = regions.allSatisfy { name in
      guard let level, let region = input.topology.regions[name]?.value, region.kind?.value == .site
      else { return false }
      return level == .node || level != .powerLoss && !region.zoneNames.isEmpty
    }
    guard let archetype = input.catalog.archetype(.device),
      let layout = input.catalog.layout("independent"),
      var placement = input.placements(of: archetype, in: layout).first(where: {
        ($0.offering.copies ?? 1 > 1) == isReplicated
      })
    else { return nil }
    placement.regions = regions
    let store = sketch.addStore(placement, workload)
    sketch.services["\(store)-app"].fill([
      "runs_in": .texts(regions.map { input.zones(of: $0)[0] }),
      "instances": placement.offering.copies.map { .number($0 * regions.count) },
    ])
    return (store, "\(store)-app")
  }

  private static func copy(
    of item: DataNode, at site: (store: String, service: String), _ sketch: inout Sketch,
    _ workload: Workload
  ) -> String {
    let wanted = "local-\(item.name)"
    let source = sketch.data[item.name]
    if sketch.data[wanted]["store"] == .text(site.store) { return wanted }
    let name = sketch.addItem(
      wanted,
      [
        "store": .text(site.store), "class": source["class"], "type": source["type"],
        "conflict": source["conflict"], "states": source["states"], "key": source["key"],
        "derived_from": .texts([item.name]), "tombstones": tombstones(of: item, workload),
      ])
    // Download changes only if the item has a conflict policy or is read offline.
    guard
      item.value.conflict != nil
        || item.readers.contains(where: {
          $0.value.from.values.contains { workload.input.offline.contains($0.region) }
        }),
      // Data that only the offline locations write needs no download.
      item.writers.isEmpty || item.value.home == nil && !item.isLog
        || item.writers.contains(where: {
          !$0.value.from.values.contains { workload.input.offline.contains($0.region) }
        })
    else { return name }
    sketch.addWorker(
      "pull-\(item.name)", beside: nil,
      [
        "service": .text(site.service),
        "polls": ["data": .text(item.name), "cursor": "commit-order"],
        "writes": [name: [:]], "guard": "version", "idempotent": "true", "retries": retries,
      ])
    return name
  }
}
