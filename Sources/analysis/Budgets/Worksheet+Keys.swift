import Knowledge
import SystemGraph
import SystemModel

/// The row or key that gets the most traffic of a data item.
struct HotKey {
  let item: DataNode
  let store: StoreNode
  /// The fraction of the data item's traffic that goes to this key.
  let share: Estimate
  let operations: [OperationNode]

  func of(_ operations: [OperationNode]) -> HotKey {
    HotKey(item: item, store: store, share: share, operations: operations)
  }

  func spreading(_ utilization: Double) -> String {
    // Use enough keys that each runs at half of the limit.
    "spread the hottest \(code(item.name)) key over at least \(counted(roundedUp(2 * utilization), "key"))"
      + (item.value.invariants.values.contains(.nonNegative)
        ? " (trying each before a refusal)" : "")
  }
}

extension DataNode {
  /// The busiest key's share of the traffic. If the spec omits it, it is at least an even share.
  package var hottestShare: Estimate? {
    if let stated = Estimate(value.hottestKey, "hottest_key") { return stated }
    guard let count = Estimate(value.items, "items"), count.low > 0 else { return nil }
    return count.low == 1
      ? count : (.one / count).assuming("requests are spread evenly over the \(code(name)) items")
  }
}

/// The `hot-key` budget, for data items and for streams and queues.
extension Worksheet {
  func addHotKey(of item: DataNode) {
    guard let store = item.home else { return }
    let isNew = graph.description.isNew
    guard let share = item.hottestShare ?? (isNew ? .one : nil) else { return }
    let operations = unique(item.writers + item.readers + model.readersOfCopies(of: item))
    // If the load is spread evenly over many keys, report the budget only near its limit.
    let isEven = item.value.hottestKey == nil && share.low < 1
    let flow = model.flow(.peak)
    if isEven, operations.reduce(0, { $0 + flow.rate(of: $1).low }) * share.low < 0.1 { return }
    let key = HotKey(item: item, store: store, share: share, operations: operations)
    guard item.hottestShare != nil else { return noteUnknownShare(of: key) }
    guard let limits = limits(of: key) else {
      return isEven ? () : skip(.hotKey, item, needs: "product")
    }
    add(.hotKey, item, degraded: [.coldCache, .retries]) { scenario in
      // A new system has no record of keeping up, so its slowest plausible commit counts.
      limits(scenario).filter {
        !isEven || (isNew ? $0.worstUtilization : $0.utilization) >= Budget.tightFrom
      }
    }
  }

  /// The budgets of a key in each scenario; `nil` if nothing is known about its store.
  private func limits(of key: HotKey) -> ((Budget.Scenario) -> [Budget])? {
    let names = [LimitName.keyWrites, .keyReads, .keyWriteBytes, .shardWrites]
    if names.contains(where: { model.limit($0, of: key.store) != nil }) {
      return { self.productLimits(key, $0) }
    }
    if [.relational, .document, .coordination].contains(key.store.family) {
      return { self.lockedRow(key, $0) }
    }
    guard let figure = key.store.archetype(in: knowledge.archetypes)?.keyWrites, !key.store.isLocal
    else { return nil }
    // As for a whole store, only three times the planning figure is certainly too much.
    let planned = LoadModel.Limit(
      value: Estimate(low: figure, high: 3 * figure),
      note: "three times the planning figure", setting: nil)
    return { self.productLimits(key, $0, planned: planned) + self.lockedRow(key, $0) }
  }

  /// Keeps the budget of an item whose updates are so many that an ordinary skew would overload a key.
  private func noteUnknownShare(of key: HotKey) {
    let updates = key.item.writers.filter { !$0.appends(to: key.item) && !$0.plan.needsLock }
    guard updates.reduce(0, { $0 + model.flow(.peak).rate(of: $1).low }) >= 10,
      let budget = limits(of: key.of(updates))?(.peak).max(by: {
        $0.worstUtilization < $1.worstUtilization
      }),
      budget.utilization > 10
    else { return }
    unknownShares[key.item.name] = budget
  }

  /// Returns the number of times that one run accesses the key.
  func hits(_ access: RequestPlan.Access, of operation: OperationNode, _ key: HotKey)
    -> Estimate
  {
    let batch = model.batchSize(of: operation)
    guard access.isWrite, let rows = Estimate(access.rows.stated, "rows") else {
      return batch * key.share
    }
    // One run updates each row at most once, so cap its locks on the hot key at one.
    return access.locksRow
      ? (rows.raised(to: batch) * key.share).capped(at: .one) : rows * key.share
  }

  private func productLimits(
    _ key: HotKey, _ scenario: Budget.Scenario, planned: LoadModel.Limit? = nil
  ) -> [Budget] {
    func limit(_ names: LimitName...) -> LoadModel.Limit? {
      names.lazy.compactMap { self.model.limit($0, of: key.store) }.first
    }
    let size = Estimate(key.item.value.itemSize, "item_size")
    var budgets: [Budget] = []
    func add(
      _ limit: LoadModel.Limit?, isWrite: Bool, _ unit: Unit, cost: (_ rows: Estimate) -> Estimate,
      _ noun: String
    ) {
      guard let limit else { return }
      let (demand, terms) = requests(key, isWrite, cost, unit, limit, scenario).result(unit)
      budgets.append(
        Budget(
          kind: .hotKey, subject: key.item, demand: demand, limit: limit.value, unit: unit,
          sum: "\(terms) = \(unit.text(demand.low)) of \(noun) to one key; the limit is "
            + described(limit, unit),
          fix: sentence([key.spreading(Estimate.quotient(demand.low, limit.value.high))])))
    }
    func units(_ name: LimitName) -> (Estimate) -> Estimate {
      guard let size, let unit = limit(name)?.value.low else { return { _ in .one } }
      return { rows in (size * rows).map { max(1, roundedUp($0 / unit)) } }
    }
    add(
      limit(.keyWrites, .shardWrites) ?? planned, isWrite: true, .perSecond,
      cost: units(.writeUnit), "writes")
    add(limit(.keyReads), isWrite: false, .perSecond, cost: units(.readUnit), "reads")
    if let size {
      add(
        limit(.keyWriteBytes, .shardWriteBytes), isWrite: true, .bytesPerSecond,
        cost: { size * $0 },
        "writes")
    }
    return budgets
  }

  /// Returns the rate of reads or writes to the key, in the units that the product uses for its
  /// limits.
  private func requests(
    _ key: HotKey, _ isWrite: Bool, _ cost: (_ rows: Estimate) -> Estimate, _ unit: Unit,
    _ limit: LoadModel.Limit,
    _ scenario: Budget.Scenario
  ) -> Sum {
    var sum = Sum()
    let deployments = model.deployments(of: key.store)
    func add(_ operation: OperationNode, _ rate: Estimate, _ share: Estimate, _ cost: Estimate) {
      let each =
        unit == .bytesPerSecond
        ? " × \(Unit.bytes.text(cost.low))" : cost.low == 1 ? "" : " × \(counted(cost.low, "unit"))"
      sum.add(
        rate * share * cost * (1 / deployments),
        "\(Unit.perSecond.text(rate.low))\(times(share))\(each) (\(code(operation.name)))")
    }
    // If the cache coalesces requests, concurrent misses for one key cause only a single read.
    let coalesces = key.item.stores.contains {
      $0.value.cache?.value.coalescesMisses?.value == true
    }
    let surcharge = unit == .perSecond ? model.limit(.transactionCost, of: key.store)?.value : nil
    for operation in key.operations {
      // An operation's own settings, such as strongly consistent reads, can lower the limit.
      let own = isWrite ? nil : model.limit(.keyReads, of: key.store, for: operation)
      let weight = own.map { limit.value.high / $0.value.high } ?? 1
      for part in model.plan(of: operation).parts {
        for access in part.accesses
        where access.item === key.item && access.isWrite == isWrite
          && !(coalesces && access.misses != nil)
        {
          let rate = model.runs(of: operation, scenario) * model.share(access.misses, scenario)
          let rows = isWrite ? nil : Estimate(access.rows.stated, "rows")
          let each = cost((rows ?? .one) / (rows == nil ? .one : model.batchSize(of: operation)))
          let factor = part.transaction == nil ? .one : surcharge ?? .one
          add(
            operation, rate, hits(access, of: operation, key),
            each * factor * (weight.isFinite ? weight : 1))
        }
      }
    }
    // If the item is stored in a stream and no operation writes it, count the events that are
    // published to that stream as the item's writes.
    if isWrite, key.item.writers.isEmpty {
      for (operation, rate) in publications(to: key.store, scenario) {
        add(operation, rate, key.share, cost(.one))
      }
    }
    return sum
  }

  /// Adds the throughput budget of a stream or queue whose product has a throughput limit. Keys are
  /// assumed to be evenly distributed.
  func addStreamThroughput(of store: StoreNode) {
    guard !store.writers.isEmpty else { return }
    let shards = model.partitions(of: store)
    func total(_ name: LimitName) -> Estimate? {
      shards.flatMap { shards in model.limit(name, of: store).map { $0.value * shards } }
    }
    let fixed = store.provided[.rateLimit].flatMap { Double($0) }.flatMap {
      $0 > 0 ? Estimate($0) : nil
    }
    let (messages, bytes) = (total(.shardWrites) ?? fixed, total(.shardWriteBytes))
    guard let messages else { return }
    add(.hotKey, store, degraded: [.retries]) { scenario in
      var (count, volume) = (Sum(), Sum())
      let written = store.data.flatMap { item in
        item.writers.filter { !$0.publishes.contains { $0.store === store } }
          .map {
            ($0, model.executions(of: $0, scenario), Estimate(item.value.itemSize, "item_size"))
          }
      }
      let published = publications(to: store, scenario).map {
        ($0, $1, Estimate(payload(of: $0, in: store)?.value.itemSize, "item_size"))
      }
      for (operation, rate, size) in written + published {
        let (shown, name) = (Unit.perSecond.text(rate.low), code(operation.name))
        count.add(rate, "\(shown) (\(name))")
        if let size { volume.add(rate * size, "\(shown) × \(Unit.bytes.text(size.low)) (\(name))") }
      }
      return [(count, messages, Unit.perSecond), (volume, bytes, .bytesPerSecond)].compactMap {
        sum, limit, unit in
        guard let limit = limit.map({ $0 * model.deployments(of: store) }) else { return nil }
        let (demand, terms) = sum.result(unit)
        let perShard = total(.shardWrites) == nil ? nil : shards?.low
        let needed = perShard.map { withHeadroom($0 * Estimate.quotient(demand.low, limit.high)) }
        return Budget(
          kind: .hotKey, subject: store, demand: demand, limit: limit, unit: unit,
          sum: "\(terms) = \(unit.text(demand.low)); the limit is \(unit.text(limit.high))"
            + (perShard.map { " for \(counted($0, "shard"))" } ?? ""),
          fix: needed.map { "Raise the \(code(store.name)) shard count to \($0)." }
            ?? "Raise the capacity of \(code(store.name)) to \(unit.text(demand.low)).",
          fixKeys: needed == nil ? [] : ["shards"])
      }
    }
  }

  /// The messages per second that each operation publishes to a broker.
  private func publications(to store: StoreNode, _ scenario: Budget.Scenario)
    -> [(OperationNode, Estimate)]
  {
    // Retries do not publish additional events.
    let flow = model.flow(scenario == .retries ? .peak : scenario)
    return store.messaging.compactMap { operation in
      let events = Double(operation.publishes.count { $0.store === store })
      return events == 0
        ? nil : (operation, flow.rate(of: operation) * model.events(perRunOf: operation) * events)
    }
  }
}
