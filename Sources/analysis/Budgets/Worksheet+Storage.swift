import Knowledge
import SystemGraph
import SystemModel

/// The `storage` and `log-retention` budgets.
extension Worksheet {
  private static let year = 365.25 * 86_400
  /// The plausible range of the time until someone notices a stuck consumer, in seconds. The range
  /// is one hour to one day.
  private static let consumerStall = (best: 3600.0, worst: 86_400.0)
  /// The plausible range of the time until someone notices a stalled connector, in seconds. The
  /// stall affects no users, so it can last anywhere from one night to a long weekend.
  private static let slotStall = (best: 8 * 3600.0, worst: 72 * 3600.0)
  /// The plausible size, in bytes, of the log record for one write.
  private static let recordSize = (best: 100.0, worst: 1000.0)

  func addStorage(of store: StoreNode) {
    guard !store.data.isEmpty else { return }
    let disk = diskSpace(of: store)
    let hasSizes = model.scale?.dataSize != nil || store.data.contains { $0.hasSize }
    let maximum = hasSizes ? model.limit(.storage, of: store) : nil
    guard disk != nil || maximum?.value.low.isFinite == true else {
      if store.data.contains(where: \.hasSize), store.product?.managed != .only {
        skip(.storage, store, needs: "disk")
      }
      return
    }
    let today = storedBytes(in: store)
    let growth = model.scale?.growth.map {
      Estimate(max(1, $0.value.perYear), "growth", at: $0.span)
    }
    var sum = Sum()
    sum.add(
      today * (growth ?? .one),
      Unit.bytes.text(today.low) + (growth.map { " × \(Unit.number($0.low)) in a year" } ?? ""))
    // If an append-only item has no specified size, estimate its growth from its write rate.
    for item in store.data where item.value.size == nil && item.value.items == nil {
      let kept = Estimate(Self.year).capped(at: lifetime(of: item, in: store))
      addAppends(to: item, for: kept, compressed: true, &sum)
    }
    let (demand, terms) = sum.result(.bytes)
    let shown = Unit.bytes.text(demand.low)
    let shards = Estimate(store.value.shards, "shards") ?? .one
    var limit = disk ?? (maximum?.value ?? .unlimited) * shards * model.deployments(of: store)
    var note = disk == nil ? maximum?.note ?? "" : code("disk")
    let usable = usableShards(of: store)
    if usable.low < shards.low {
      limit = limit * usable / shards
      note = "at which the largest tenant fills its shard"
    }
    let excess = Unit.bytes.text(max(0, demand.low - limit.high))
    add(.storage, store) { _ in
      [
        Budget(
          kind: .storage, subject: store, demand: demand, limit: limit, unit: .bytes,
          sum: "\(terms == shown ? "the data takes" : "\(terms) =") \(shown); the limit is "
            + described(LoadModel.Limit(value: limit, note: note, setting: nil), .bytes),
          fix: sentence([
            usable.low < shards.low
              ? "split the largest tenant over several shards"
              : disk == nil
                ? "split \(code(store.name)) into at least "
                  + counted(
                    roundedUp(shards.low * Estimate.quotient(demand.low, limit.high)), "shard")
                : "add \(excess) of disk space", "archive \(excess) of data",
          ]))
      ]
    }
  }

  /// Returns the disk space that is available for one copy of the data.
  private func diskSpace(of store: StoreNode) -> Estimate? {
    guard let disk = Estimate(store.value.disk, "disk") else { return nil }
    let shards = Estimate(store.value.shards, "shards") ?? .one
    guard store.provided.has(.splitsItself) || store.provided.has(.partLeaders) else {
      return disk * shards * model.deployments(of: store)
    }
    // The product spreads its replicas across its nodes, so divide by the replication factor.
    let nodes = Double(store.value.replicas.count)
    guard nodes > 0 else { return nil }
    let copies = store.provided[.copies].flatMap { Double($0) } ?? min(3, nodes)
    return disk * max(1, nodes / max(1, copies))
  }

  private func storedBytes(in store: StoreNode) -> Estimate {
    var total = Estimate.zero
    for item in store.data where !store.isCache || item.isOnlyCached {
      total += (item.declaredBytes ?? .zero) / item.compression
    }
    // If the system has a single store for its data, that store holds all the data, including items
    // that have no specified size.
    if model.homeStores == 1, !store.isCache, store.data.contains(where: { !$0.hasSize }),
      let whole = Estimate(model.scale?.dataSize, "data_size"), whole.low > total.high
    {
      // `data_size` is uncompressed, so subtract the bytes that compression is known to save.
      let saved = store.data.reduce(0) { $0 + ($1.declaredBytes?.low ?? 0) } - total.low
      return whole.map { max($0 - saved, total.low) }
    }
    guard total.isZero, let first = store.data.first else { return total }
    guard let whole = Estimate(model.scale?.dataSize, "data_size"), !store.isCache else {
      return Estimate(missing: first.path("size"))
    }
    guard model.homeStores > 1 else { return whole }
    let subject = "the size of the data in \(code(store.name))"
    return Estimate(best: 0, worst: whole.high, .bytes, subject, path: first.path("size"))
  }

  // MARK: Logs

  func addLogRetention(of store: StoreNode) {
    if hasSlot(store), let cap = model.limit(.slotLog, of: store) {
      return addSlot(of: store, cap)
    }
    let consumers = store.messaging.filter { operation in
      operation.consumes.contains {
        $0.store === store && $0.entry.value.delivery?.value != .atMostOnce
      }
    }
    guard !consumers.isEmpty, let retention = model.limit(.retention, of: store),
      retention.value.low.isFinite
    else { return }
    let (stated, reason) = specifiedStall(of: consumers, from: store)
    let stall = stated.raised(to: assumedStall(Self.consumerStall, of: store))
    var budget = Budget(
      kind: .logRetention, subject: store, demand: stall, limit: retention.value, unit: .seconds,
      bound: .retention,
      sum: "\(stated.low < stall.low ? "a consumer can stall for" : reason) "
        + "\(Unit.seconds.text(stall.low)); the retention is \(described(retention, .seconds))",
      fix: "Raise the \(code(store.name)) retention above \(Unit.seconds.text(stall.low)).")
    if !Budget.exceeds(stated.low / retention.value.high) { budget.statusIfOver = .question }
    add(.logRetention, store) { _ in [budget] }
  }

  /// Whether a change feed reads the database's log.
  private func hasSlot(_ store: StoreNode) -> Bool {
    !store.value.replicationSlots.isEmpty
      || store.value.settings?.value["wal_level"]?.text == "logical"
      || store.neededBy.contains { ($0 as? StoreNode)?.provided[.followsLog] == "true" }
      || store.writers.contains { writer in
        writer.publishes.contains { $0.via.value == .cdc }
          && writer.writtenStores.contains(identical: store)
      }
  }

  private func addSlot(of store: StoreNode, _ cap: LoadModel.Limit) {
    if cap.value.low == .infinity { unboundedSlots.append(store) }
    let stored = storedBytes(in: store)
    let free = diskSpace(of: store).map {
      $0.citing(stored).with(low: max(0, $0.low - stored.high), high: max(0, $0.high - stored.low))
    }
    guard let free else { return skip(.logRetention, store, needs: "disk") }
    // Skip a disk that is already full, because the storage budget reports it.
    guard !free.isZero else { return }
    var written = Estimate.zero
    for item in store.data {
      let size =
        Estimate(item.value.itemSize, "item_size")
        ?? Estimate(
          best: Self.recordSize.best, worst: Self.recordSize.worst, .bytes,
          "the size of one \(code(item.name)) item", path: item.path("item_size"))
      for writer in item.writers { written += model.executions(of: writer, .peak) * size }
    }
    let stall = specifiedStall(of: [], from: store).0
      .raised(to: assumedStall(Self.slotStall, of: store))
    let log = written * stall
    let demand = log.capped(at: cap.value)
    let kept =
      demand.low < log.low ? ", of which the slot keeps \(Unit.bytes.text(demand.low))" : ""
    add(.logRetention, store) { _ in
      [
        Budget(
          kind: .logRetention, subject: store, demand: demand, limit: free, unit: .bytes,
          bound: .slot,
          sum:
            "\(Unit.bytesPerSecond.text(written.low)) of log × a stall of \(Unit.seconds.text(stall.low)) = "
            + "\(Unit.bytes.text(log.low))\(kept); \(Unit.bytes.text(free.high)) of the disk is free",
          fix:
            "Set \(cap.setting.map(code) ?? "the slot's limit") on \(code(store.name)) to at most "
            + "\(Unit.bytes.text(free.high * 0.75)).")
      ]
    }
  }

  private func assumedStall(_ range: (best: Double, worst: Double), of store: StoreNode) -> Estimate
  {
    Estimate(
      best: range.best, worst: range.worst, nil,
      "the longest time that a consumer of \(code(store.name)) can be down",
      path: "requirements.recovery_time")
  }

  /// Returns the longest time for which consumers can be stopped according to the spec, and the
  /// reason for that stall.
  private func specifiedStall(of consumers: [OperationNode], from store: StoreNode)
    -> (Estimate, String)
  {
    var longest = (Estimate.zero, "")
    func consider(_ time: Estimate?, _ reason: @autoclosure () -> String) {
      if let time, time.low > longest.0.low { longest = (time, reason()) }
    }
    let shared = graph.description.requirements?.value.recoveryTime
    if consumers.isEmpty { consider(Estimate(shared, "recovery_time"), "recovery may take") }
    var regions: Set<String> = []
    for consumer in consumers {
      consider(Estimate(consumer.value.every, "every"), "\(code(consumer.name)) runs every")
      let own = consumer.plan.requirements.recoveryTime
      consider(Estimate(own, "recovery_time"), "\(code(consumer.name)) may be down for")
      regions.formUnion(consumer.service?.places.map(\.region) ?? [])
    }
    // A network link matters only if its failure can separate a consumer from the log.
    let homes = Set(store.places.map(\.region))
    let remote = regions.subtracting(homes)
    for link in graph.description.topology?.value.links.values ?? [] {
      let ends = [link.between.first.value.region, link.between.second.value.region]
      guard ends.contains(where: remote.contains),
        homes.isEmpty || ends.contains(where: homes.contains)
      else { continue }
      consider(Estimate(link.outage, "outage"), "the link to a consumer can be down for")
    }
    return longest
  }
}

extension DataNode {
  package var hasSize: Bool { value.size != nil || value.itemSize != nil }
}
