import Knowledge
import SystemGraph
import SystemModel

/// The `bandwidth` budget, of a store's busiest node and of the links between regions.
extension Worksheet {
  /// The whole items or messages that an operation sends to a store, or gets from it.
  private struct Transfer {
    let operation: OperationNode
    let store: StoreNode
    let item: DataNode
    let rate: Estimate
    let size: Estimate
    let isWrite: Bool
    /// Whether a queue can defer the transfer during a peak.
    var canWait = false

    var isFromAnyReplica: Bool { !isWrite && operation.access(to: store).read.isSentToReplica }

    func add(_ share: Estimate, to sum: inout Sum) {
      sum.add(
        rate * size * share,
        "\(Unit.perSecond.text(rate.low)) × \(Unit.bytes.text(size.low))\(times(share)) "
          + "(\(code(operation.name)))")
    }
  }

  func addBandwidth() {
    guard graph.data.contains(where: { $0.value.itemSize != nil }) else { return }
    let all = graph.operations.flatMap(transfers)
    let byStore = Dictionary(grouping: all, by: \.store.name)
    for store in graph.stores { addNode(of: store, byStore[store.name] ?? []) }
    addLinks(all)
  }

  private func transfers(of operation: OperationNode) -> [Transfer] {
    var all: [Transfer] = []
    func add(
      _ item: DataNode?, _ store: StoreNode?, isWrite: Bool, canWait: Bool = false,
      _ rate: @autoclosure () -> Estimate
    ) {
      guard let item, let size = Estimate(item.value.itemSize, "item_size"), let store,
        !store.isInProcess
      else { return }
      all.append(
        Transfer(
          operation: operation, store: store, item: item, rate: rate(),
          size: size / item.compression,
          isWrite: isWrite, canWait: canWait))
    }
    func rate(_ access: OperationPlan.ItemAccess) -> Estimate {
      model.runs(of: operation, .peak) * model.rows(access.rows, of: operation)
    }
    // Skip aggregates, state checks and partial updates, which transfer less than a whole item.
    for read in operation.plan.reads where read.query.value != .aggregate && read.states.isEmpty {
      let cache = read.cache.value
      add(read.item, cache, isWrite: false, rate(read))
      guard read.primary !== cache else { continue }
      add(
        read.item, read.primary, isWrite: false, rate(read) * (cache.map(model.missRatio) ?? .one))
    }
    for write in operation.plan.writes
    where write.update.value == .append
      || [nil, .overwrite, .upsert].contains(write.update.value) && write.fields.isEmpty
        && write.newState == nil
    {
      for store in write.stores { add(write.item, store, isWrite: true, rate(write)) }
    }
    for broker in operation.publishes.compactMap(\.store) where broker.role == .broker {
      guard !operation.writtenStores.contains(identical: broker) else { continue }
      add(
        payload(of: operation, in: broker), broker, isWrite: true,
        model.flow(.peak).rate(of: operation) * model.events(perRunOf: operation))
    }
    // Skip a consumer of several events, because the rate of each event is unknown.
    if operation.consumes.count == 1, let broker = operation.consumes[0].store,
      broker.role == .broker || [.log, .queue].contains(broker.family),
      let publisher = model.publishers[operation.consumes[0].event]?.first
    {
      add(
        payload(of: publisher, in: broker), broker, isWrite: false, canWait: true,
        model.flow(.peak).rate(of: operation))
    }
    return all
  }

  // MARK: Nodes

  private func addNode(of store: StoreNode, _ transfers: [Transfer]) {
    // Skip managed services that hide their nodes, because quotas limit them instead.
    guard !transfers.isEmpty, let product = store.product, product.family != .object,
      product.managed != .only || store.offers(.leader) != false
    else { return }
    let stated = store.run.limits.values.first { $0.of?.value == "bandwidth" }
    let assumed = graph.defaults.nodeBandwidth
    let limit =
      Estimate(stated?.at, "limits")
      ?? Estimate(assumed).assuming(
        "one node transfers at most \(Unit.bytesPerSecond.text(assumed))")
    add(.bandwidth, store) { _ in
      [true, false].compactMap { isWrite in
        var sum = Sum()
        for transfer in transfers where transfer.isWrite == isWrite {
          transfer.add(shareOfBusiestNode(transfer), to: &sum)
        }
        let (demand, terms) = sum.result(.bytesPerSecond)
        let needed = Estimate.quotient(demand.low, limit.high)
        guard stated != nil || needed >= Budget.tightFrom else { return nil }
        return Budget(
          kind: .bandwidth, subject: store, demand: demand, limit: limit, unit: .bytesPerSecond,
          sum:
            "\(terms) = \(Unit.bytesPerSecond.text(demand.low)) \(isWrite ? "to" : "from") one node; "
            + "the limit is \(Unit.bytesPerSecond.text(limit.high))",
          fix: sentence([
            "move fewer bytes per request",
            "spread them over at least \(Unit.number(roundedUp(needed))) times as many nodes",
          ]))
      }
    }
  }

  /// Returns a lower bound on the fraction of a transfer's bytes that the store's busiest node
  /// handles. It can be zero if the node count is unknown.
  private func shareOfBusiestNode(_ transfer: Transfer) -> Estimate {
    let store = transfer.store
    let isDistributed =
      !store.hasOneWriter || store.isCache || store.provided.has(.partLeaders)
      || store.provided.has(.splitsItself)
    // The locations listed for a distributed managed service do not give its node count.
    let isListed = store.isPlaced && !(isDistributed && store.product?.managed == .only)
    let nodes = isListed ? Double(max(1, store.nodes.holders.count)) : .infinity
    let shards = store.role == .broker ? 1 : Double(store.value.shards?.value ?? 1)
    let even = 1 / (isDistributed || transfer.isFromAnyReplica ? nodes * shards : shards)
    let hottest =
      (transfer.item.hottestShare ?? .zero) * (transfer.isFromAnyReplica ? 1 / nodes : 1)
    return Estimate(even).raised(to: hottest) * (1 / model.deployments(of: store))
  }

  // MARK: Links

  private func addLinks(_ transfers: [Transfer]) {
    let links = (graph.description.topology?.value.links.values ?? []).filter {
      $0.bandwidth != nil
    }
    guard !links.isEmpty else { return }
    var loads: [[String]: [(transfer: Transfer, share: Estimate)]] = [:]
    for transfer in transfers {
      for (ends, share) in crossings(of: transfer) {
        loads[ends, default: []].append((transfer, share))
      }
    }
    var budgets: [String: [Budget]] = [:]
    for link in links {
      let ends = [link.between.first.value.region, link.between.second.value.region]
      for ends in [ends, ends.reversed()] {
        guard let limit = Estimate(link.bandwidth, "bandwidth"), let own = loads[ends] else {
          continue
        }
        // If a region represents several identical sites, each site has its own link.
        let sites = ends.map {
          graph.description.topology?.value.regions[$0]?.value.count?.value ?? 1
        }
        var sum = Sum()
        for (transfer, share) in own {
          transfer.add(share * (1 / Double(sites.max() ?? 1)), to: &sum)
        }
        let (demand, terms) = sum.result(.bytesPerSecond)
        let bytes = own.map { ($0.transfer.rate * $0.transfer.size * $0.share).low }
        let subject = own[bytes.firstIndex(of: bytes.max() ?? 0) ?? 0].transfer.operation
        let shown = Unit.bytesPerSecond.text(demand.low)
        budgets[subject.name, default: []].append(
          Budget(
            kind: .bandwidth, subject: subject, demand: demand, limit: limit, unit: .bytesPerSecond,
            sum: "\(terms) = \(shown) from \(code(ends[0])) to \(code(ends[1])); the link carries "
              + Unit.bytesPerSecond.text(limit.high),
            fix: sentence(["send fewer bytes across the link", "raise its bandwidth to \(shown)"])))
      }
    }
    for operation in graph.operations {
      if let own = budgets[operation.name] { add(.bandwidth, operation) { _ in own } }
    }
  }

  /// The (sender, receiver) pairs of regions that a transfer crosses, each with its share of the
  /// traffic. Requests are assumed to originate evenly across the operation's regions.
  private func crossings(of transfer: Transfer) -> [(ends: [String], share: Estimate)] {
    let store = transfer.store
    let copies = unique(store.nodes.holders.map(\.place.region))
    let origins = transfer.operation.regions
    guard let home = store.nodes.leader?.region ?? copies.first else { return [] }
    // Transfers that can be deferred until after the peak need only the average bandwidth.
    let deferred =
      dailyShare(of: transfer.operation).map { Estimate($0) }
      ?? (model.scale?.peakDuration == nil ? .one : averageShare)
    let isLocal =
      !store.hasOneWriter || store.value.per != nil || transfer.isFromAnyReplica
      || transfer.item.value.home != nil
    return (origins.isEmpty ? [home] : origins).flatMap {
      origin -> [(ends: [String], share: Estimate)] in
      let share = Estimate(1 / Double(max(1, origins.count)))
      let server = isLocal && copies.contains(origin) ? origin : home
      let request = (
        ends: transfer.isWrite ? [origin, server] : [server, origin],
        share: transfer.canWait ? share * deferred : share
      )
      let replicas = transfer.isWrite && store.value.per == nil ? copies : []
      return ([request] + replicas.map { ([server, $0], share * deferred) }).filter {
        $0.ends[0] != $0.ends[1]
      }
    }
  }
}

extension OperationNode {
  /// The regions in which the operation runs: those of its service, or else of its clients.
  fileprivate var regions: [String] {
    let own = unique(service?.places.map(\.region) ?? [])
    return own.isEmpty ? clientRegions : own
  }
}

extension StoreNode {
  /// Whether one leader takes all writes. The catalog is checked too, because `scheme` has no
  /// leader if the spec lists no replicas.
  fileprivate var hasOneWriter: Bool { offers(.leader) == true || scheme.hasLeader }
}
