import Knowledge
import SystemGraph
import SystemModel

/// The `connections`, `pooler-clients` and `pool` budgets.
extension Worksheet {
  /// The default pool size of HikariCP and of node-postgres.
  private static let commonPoolSize = 10.0
  /// PgBouncer's default `max_client_conn`.
  private static let fewestPoolerClients = 100.0

  /// The connections that one service opens to a store when it is fully scaled out.
  private struct Client {
    let service: ServiceNode
    let instances: Estimate
    let processes: Estimate
    let pool: Estimate

    var total: Double { instances.low * processes.low * pool.low }
  }

  /// Alternative fixes that reduce connections. `pool` is the new pool size, if the first fix
  /// shrinks a single pool.
  private typealias Reduction = (changes: [String], pool: Double?)

  func addConnections(of store: StoreNode) {
    let clients = clientServices(of: store)
    let pooler = pooler(of: store)
    let limit = connectionLimit(of: store)
    let isAsked =
      pooler != nil || limit?.value.inputs.isEmpty == false
      || clients.contains {
        $0.value.pools[store.name] != nil || $0.value.instanceRange?.isAutoscaled == true
      }
    guard isAsked else {
      if limit != nil, !clients.isEmpty, store.product?.family == .relational {
        skip(.connections, store, needs: "pools")
      }
      return
    }
    if let pooler {
      addPoolerBudgets(of: store, pooler)
    } else if let limit {
      let surging = connections(to: store, .deploy)
      add(.connections, store, degraded: [.deploy]) { scenario in
        let current = scenario == .deploy ? surging : connections(to: store, scenario)
        let (demand, text, _) = current
        // A fix must also hold while a deployment runs old and new instances.
        let worst = surging.demand.low > demand.low ? surging : current
        let smaller = worst.shrinking(limit.value.high)
        var fix = sentence(smaller.changes + [raising(limit, to: worst.demand.low)])
        if smaller.changes.isEmpty, scenario == .peak,
          let client = self.clients(of: store, .peak).max(by: { $0.total < $1.total })
        {
          fix = raisingBoth(client.service, store, pool: neededPool(of: client, store)) ?? fix
        }
        return [
          Budget(
            kind: .connections, subject: store, demand: demand, limit: limit.value, unit: .count,
            sum: "\(text); the limit is \(described(limit, .count))", fix: fix,
            fixKeys: smaller.pool == nil ? [] : ["pools"], fixCount: smaller.pool)
        ]
      }
    } else if !connections(to: store, .peak).demand.isZero {
      skip(.connections, store, needs: "limits")
    }
  }

  /// Returns the total connections of all clients, the calculation as text, and the changes that
  /// would reduce the total to a given number.
  private func connections(to store: StoreNode, _ scenario: Budget.Scenario)
    -> (demand: Estimate, text: String, shrinking: (Double) -> Reduction)
  {
    let clients = clients(of: store, scenario)
    var sum = Sum()
    for client in clients {
      let sizes = client.service.value.pools[store.name]?.value.sizes ?? []
      let each =
        sizes.count > 1
        ? "(\(sizes.map { Unit.number(Double($0)) }.joined(separator: " + "))) connections"
        : counted(client.pool.low, "connection")
      sum.add(
        client.instances * client.processes * client.pool,
        "\(fleet(client.instances.low, of: client.service)) × \(each) (\(code(client.service.name)))"
      )
    }
    let deployments = model.deployments(of: store)
    let (total, terms) = sum.result(.count)
    let demand = total * (1 / deployments)
    let text =
      (deployments > 1 ? "(\(terms)) / \(counted(deployments, "deployment"))" : terms)
      + " = \(Unit.number(demand.low))"
    return (
      demand, text,
      { self.shrinking(clients, of: store, by: (demand.low - $0) * deployments, scenario) }
    )
  }

  func addPools(of service: ServiceNode) {
    guard !service.value.pools.isEmpty else { return }
    guard service.value.instanceRange?.max != nil else {
      return skip(.pool, service, needs: "instances")
    }
    var users: [String: [OperationNode]] = [:]
    for operation in service.operations {
      for store in storesUsed(by: operation) { users[store.name, default: []].append(operation) }
    }
    add(.pool, service, degraded: [.zoneLoss, .coldCache, .retries]) { scenario in
      service.value.pools.compactMap { entry in
        guard let store = graph.store(entry.name),
          let instances = model.instances(of: service, scenario)
        else { return nil }
        let size = Estimate(entry.value.total, "pools", at: entry.span)
        let (busy, terms) = busyConnections(to: store, of: users[store.name] ?? [], scenario)
        let processes = instances * model.processes(of: service)
        let limit = processes * size
        let both = raisingBoth(service, store, pool: roundedUp(busy.low / processes.high))
        return Budget(
          kind: .pool, subject: service, demand: busy, limit: limit, unit: .count,
          sum:
            "\(terms) = \(Unit.number(busy.low)) busy connections to \(code(store.name)); the limit is "
            + "\(fleet(instances.high, of: service)) × \(Unit.number(size.low)) = \(Unit.number(limit.high))",
          fix: both
            ?? "Raise the \(code(store.name)) pool of \(code(service.name)) to "
            + "\(withHeadroom(busy.low / processes.high)).",
          fixKeys: both == nil ? ["pools"] : ["settings", "pools"],
          loss: scenario == .zoneLoss ? model.loss(of: service)?.domain : nil)
      }
    }
  }

  /// Returns a fix that raises both the store's connection limit and the pool size, or `nil` if a
  /// pool of size `pool` fits the current limit.
  private func raisingBoth(_ service: ServiceNode, _ store: StoreNode, pool: Double) -> String? {
    guard let size = service.value.pools[store.name]?.value.total, pool > size,
      pooler(of: store) == nil, let limit = connectionLimit(of: store),
      let instances = model.instances(of: service, .peak)
    else { return nil }
    let open = openConnections[store.name] ?? connections(to: store, .peak).demand.low
    openConnections[store.name] = open
    let added = (pool - size) * instances.low * model.processes(of: service).low
    let demand = open + added / model.deployments(of: store)
    guard demand > limit.value.high else { return nil }
    return "No pool size for \(code(service.name)) meets both its load and the \(code(store.name)) "
      + "connection limit, so \(raising(limit, to: demand)) and then the pool to \(Unit.number(pool))."
  }

  /// Returns the smallest pool that serves a client's peak load.
  private func neededPool(of client: Client, _ store: StoreNode) -> Double {
    let instances = model.instances(of: client.service, .peak) ?? .unlimited
    return roundedUp(peakConnections(of: client, store) / instances.high / client.processes.high)
  }

  /// Returns the number of connections that a client keeps busy at peak.
  private func peakConnections(of client: Client, _ store: StoreNode) -> Double {
    let users = client.service.operations.filter { storesUsed(by: $0).contains { $0 === store } }
    return busyConnections(to: store, of: users, .peak).total.low
  }

  /// Returns the mean number of connections in use, according to Little's law.
  private func busyConnections(
    to store: StoreNode, of operations: [OperationNode], _ scenario: Budget.Scenario
  ) -> (total: Estimate, text: String) {
    var sum = Sum()
    for operation in operations {
      let plan = model.plan(of: operation)
      var rate = model.executions(of: operation, scenario)
      let time: Estimate
      if let lock = model.lock(of: operation), lock.store === store, lock.value.scope != nil {
        // An operation that holds a database lock keeps its connection for the whole run.
        time = plan.duration.mean
      } else {
        // Convert the connection time to a time per item of a batch. A declared `duration` is
        // already per item, unless `duration_per` says otherwise.
        let isPerRun = operation.value.duration == nil && !operation.countsRuns
        time =
          plan.connectionTime(store)
          / (isPerRun && plan.calls.isEmpty
            ? model.batchSize(of: operation) : model.batchPerDuration(of: operation))
        let shares = plan.accesses.filter { $0.store === store }
          .map { model.share($0.misses, scenario) }
        rate = rate * shares.reduce(.zero) { $0.raised(to: $1) }
      }
      sum.add(rate * time, littlesLaw(rate, time, operation))
    }
    return sum.result(.count)
  }

  private func storesUsed(by operation: OperationNode) -> [StoreNode] {
    let lock = model.lock(of: operation)?.store
    return unique(model.plan(of: operation).accesses.map(\.store) + (lock.map { [$0] } ?? []))
  }

  // MARK: Clients

  private func clients(of store: StoreNode, _ scenario: Budget.Scenario) -> [Client] {
    let pooled = model.pooledServices[store.name] ?? []
    return clientServices(of: store).map { service in
      let name = code(service.name)
      let range = service.value.instanceRange
      let instances =
        model.instances(of: service, scenario)
        ?? (range == nil
          ? Estimate(1) + Estimate(missing: service.path("instances"))
          : Estimate(
            best: Double(range?.min ?? 1), worst: .infinity, nil,
            "the maximum number of \(name) instances", path: service.path("instances.max")))
      // If no service declares a pool for the store, the best case is no persistent connections.
      let pool =
        service.value.pools[store.name].map { Estimate($0.value.total, "pools", at: $0.span) }
        ?? Estimate(
          best: pooled.isEmpty ? 0 : 1, worst: Self.commonPoolSize, .count,
          "the size of the \(code(store.name)) pool in \(name)", path: service.path("pools"))
      return Client(
        service: service, instances: instances, processes: model.processes(of: service), pool: pool)
    }
  }

  private func clientServices(of store: StoreNode) -> [ServiceNode] {
    let users = (store.readers + store.writers).compactMap(\.service).filter { !$0.isExternal }
    return unique((model.pooledServices[store.name] ?? []) + users)
  }

  /// Returns the changes that would remove `excess` connections from the client that opens the
  /// most, unless they would exhaust its pool.
  private func shrinking(
    _ clients: [Client], of store: StoreNode, by excess: Double, _ scenario: Budget.Scenario
  ) -> Reduction {
    guard excess > 0, let client = clients.max(by: { $0.total < $1.total }) else {
      return ([], nil)
    }
    let allowed = client.total - excess
    let pool = roundedDown(allowed / client.instances.low / client.processes.low)
    let instances = roundedDown(allowed / client.pool.low / client.processes.low)
    let name = code(client.service.name)
    let isSeveral = (client.service.value.pools[store.name]?.value.sizes.count ?? 1) > 1
    let smaller =
      "reduce the \(code(store.name)) \(isSeveral ? "pools" : "pool") of \(name) to "
      + Unit.number(pool) + (isSeveral ? " in total" : "")
    let fewer =
      "cap \(name) at \(counted(instances, "instance"))"
      + (scenario == .deploy ? " including its \(code("surge"))" : "")
    let busy = peakConnections(of: client, store)
    let fits = pool >= max(1, neededPool(of: client, store))
    let changes =
      (fits ? [smaller] : [])
      + (instances >= max(1, busy / client.pool.low / client.processes.low) ? [fewer] : [])
    return (changes, fits && !isSeveral ? pool : nil)
  }

  /// Returns the store's connection limit. A specified setting takes precedence over an entry in
  /// `limits`, which takes precedence over the product's default.
  private func connectionLimit(of store: StoreNode) -> LoadModel.Limit? {
    let product = model.limit(.connections, of: store)
    if product?.value.inputs.isEmpty == false { return product }
    for entry in store.run.limits.values {
      guard ["connections", "max_connections"].contains(entry.of?.value.lowercased()),
        case .count? = entry.at?.value, let value = Estimate(entry.at, "limits")
      else { continue }
      return LoadModel.Limit(value: value, note: "from \(code("limits"))", setting: nil)
    }
    return product
  }

  private func raising(_ limit: LoadModel.Limit, to demand: Double) -> String {
    let name = limit.setting == "max_connections" ? code("max_connections") : "the limit"
    return "raise \(name) by \(Unit.number(roundedUp(max(0, demand - limit.value.high))))"
  }

  // MARK: Poolers

  private struct PoolerLimits {
    let isSessionMode: Bool
    /// The number of connections that the pooler opens to the server.
    let size: Estimate?
    let clients: Estimate
  }

  private func pooler(of store: StoreNode) -> PoolerLimits? {
    let stated = store.value.pooler?.value
    let defaults =
      stated?.product.flatMap { knowledge.product(named: $0.value)?.pooler }
      ?? store.product?.pooler
    guard stated != nil || defaults != nil else { return nil }
    let name = "the \(code(store.name)) pooler"
    // The default pool size applies to each combination of user and database, so it is only a lower
    // bound on the total.
    let size =
      Estimate(stated?.size, "size")
      ?? defaults?.size.map {
        Estimate(
          best: .infinity, worst: Double($0), .count, "the size of \(name)",
          path: store.path("pooler.size"))
      }
      ?? defaults?.shareOfConnections.flatMap { share in
        connectionLimit(of: store).map { $0.value * share }
      }
      ?? model.limit(.poolerSize, of: store)?.value
    let clients =
      Estimate(stated?.maxClients, "max_clients")
      ?? defaults?.maxClients.map {
        Estimate(Double($0)).assuming("\(name) uses its default client limit")
      }
      ?? model.limit(.poolerClients, of: store)?.value
      ?? (defaults != nil
        ? .unlimited
        : Estimate(
          best: .infinity, worst: Self.fewestPoolerClients, .count, "the client limit of \(name)",
          path: store.path("pooler.max_clients")))
    let mode = stated?.mode?.value.rawValue ?? defaults?.mode
    return PoolerLimits(isSessionMode: mode == "session", size: size, clients: clients)
  }

  private func addPoolerBudgets(of store: StoreNode, _ pooler: PoolerLimits) {
    // In session mode, each client keeps a server connection for as long as it is connected.
    let limit = pooler.clients.capped(
      at: pooler.isSessionMode ? pooler.size ?? .unlimited : .unlimited)
    let isBySize = limit.high < pooler.clients.high
    add(.poolerClients, store, degraded: [.deploy]) { scenario in
      let (clients, text, shrinking) = connections(to: store, scenario)
      let enlarging =
        isBySize
        ? "switch the pooler to transaction mode"
        : "raise \(code("max_clients")) to \(Unit.number(roundedUp(clients.low)))"
      let source =
        isBySize ? "the pooler's \(code("size")), in session mode" : code("max_clients")
      return [
        Budget(
          kind: .poolerClients, subject: store, demand: clients, limit: limit, unit: .count,
          sum: "\(text); the limit is \(Unit.number(limit.high)) (\(source))",
          fix: sentence([enlarging] + shrinking(limit.high).changes),
          fixKeys: [isBySize ? "mode" : "max_clients"])
      ]
    }
    guard let size = pooler.size else { return skip(.connections, store, needs: "pooler.size") }
    if let stated = Estimate(store.value.pooler?.value.size, "size"),
      let limit = connectionLimit(of: store)
    {
      // The pooler opens no more server connections than it has clients.
      let clients = connections(to: store, .deploy).demand
      let isKnown = clients.isExact && clients.missing.isEmpty && !clients.isZero
      let demand = isKnown ? stated.capped(at: clients) : stated
      let fitting =
        "reduce the pooler's \(code("size")) to \(Unit.number(roundedDown(limit.value.high)))"
      add(.connections, store) { _ in
        [
          Budget(
            kind: .connections, subject: store, demand: demand, limit: limit.value, unit: .count,
            sum: "the pooler opens \(counted(demand.low, "server connection")); the limit is "
              + described(limit, .count), fix: sentence([fitting, raising(limit, to: demand.low)]))
        ]
      }
    }
    guard !pooler.isSessionMode else { return }
    let sources = store.data.flatMap(model.readersOfCopies)
    let lockHolders = model.lockHolders[store.name] ?? []
    let operations = unique(store.readers + store.writers + sources + lockHolders)
    let deployments = model.deployments(of: store)
    add(.pool, store, degraded: [.coldCache, .retries]) { scenario in
      let (busy, terms) = busyConnections(to: store, of: operations, scenario)
      let limit = size * deployments
      return [
        Budget(
          kind: .pool, subject: store, demand: busy, limit: limit, unit: .count,
          sum:
            "\(terms) = \(Unit.number(busy.low)) busy connections; the pooler has \(Unit.number(limit.high))",
          fix: "Raise the pooler's \(code("size")) to \(withHeadroom(busy.low / deployments)).")
      ]
    }
  }
}
