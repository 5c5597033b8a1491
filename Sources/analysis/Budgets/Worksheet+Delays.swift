import SystemGraph
import SystemModel

/// Delays to background work other than its own queue: upstream hops, failures and retries.
extension Worksheet {
  /// One of the delays that are added up and compared with a deadline.
  struct Delay {
    let time: Estimate
    /// The cause of the delay, as a noun phrase.
    let cause: String
    /// How to reduce the delay, as an imperative phrase.
    let change: String
    /// The spec key that `change` is about.
    var key: String?
  }

  /// The upstream paths whose time counts against a consumer's deadline. A path ends at a schedule,
  /// a `delay` or an operation with its own deadline. If there are too many paths, the list is
  /// empty, and the check of the `deadline` requirement reports that it is incomplete.
  private func timedRoutes(to operation: OperationNode) -> [[FlowEdge]] {
    graph.flow.routes(to: operation) { edge in
      switch edge {
      case .deliver: true
      case .publish(let sender, let sent):
        sender.value.requirements?.value.deadline == nil && sent.entry.value.delay == nil
          && !operation.plan.repairers.timely.contains(identical: sender)
          && sender.value.polls?.value.olderThan == nil
      case .commit, .read, .poll, .call, .copy: false
      }
    } ?? []
  }

  /// The longest time for which a consumer's work waits in the queue of an earlier consumer.
  func upstreamBacklog(of operation: OperationNode) -> Delay? {
    guard !drainTimes.isEmpty else { return nil }
    return timedRoutes(to: operation).compactMap(\.last?.from.operation).compactMap { relay in
      drainTimes[relay.name].map {
        Delay(
          time: Estimate($0), cause: "the backlog of \(code(relay.name))",
          change: "raise the throughput of \(code(relay.name))")
      }
    }.max { $0.time.low < $1.time.low }
  }

  /// The waits from the first trigger until a consumer's message is published, on the slowest path.
  func upstreamWaits(of operation: OperationNode) -> [Wait] {
    timedRoutes(to: operation).map { route in
      let poller = route.last?.from.operation.flatMap { $0.value.polls == nil ? nil : $0 }
      return (poller?.cycle ?? []) + route.dropFirst().reversed().flatMap(\.delay.waits)
    }.max { $0.seconds < $1.seconds } ?? []
  }

  /// The item with the shortest `expires_after` that a consumer uses and its publishers write.
  func expiring(for operation: OperationNode) -> (item: DataNode, time: Estimate)? {
    guard !operation.consumes.isEmpty else { return nil }
    let used = operation.plan.reads + operation.plan.writes.filter { !$0.states.isEmpty }
    return used.compactMap { access -> (item: DataNode, time: Estimate)? in
      guard let time = Estimate(access.item.value.expiresAfter, "expires_after"),
        access.item.value.derivedFrom.isEmpty,
        access.item.writers.contains(where: { writer in
          writer.publishes.contains { own in operation.consumes.contains { $0.event == own.event } }
        })
      else { return nil }
      return (access.item, time)
    }.min { $0.time.low < $1.time.low }
  }

  /// Returns the longest delay that retries, a link outage or a failed worker's lease adds in a
  /// scenario. A store's failover is excluded, because it counts against availability.
  func delay(of operation: OperationNode, in scenario: Budget.Scenario) -> Delay? {
    guard scenario == .failure else {
      guard scenario == .retries, let retries = operation.value.retries?.value,
        case let span = retrySpan(of: operation, retries).0, span.low > 0, span.low.isFinite
      else { return nil }
      return Delay(time: span, cause: "retries", change: "stop retrying earlier")
    }
    let relays = timedRoutes(to: operation).joined().compactMap(\.from.operation).filter {
      !$0.consumes.isEmpty
    }
    var all =
      outages(of: operation)
      + unique(relays).flatMap(outages).map {
        Delay(
          time: $0.time, cause: $0.cause,
          change: "exempt the work that starts behind that link from the deadline")
      }
    if operation.plan.requirements.survive != nil {
      all += leases(of: operation)
    }
    return all.max { $0.time.low < $1.time.low }
  }

  /// Returns the delays from declared outages of the links that the operation's work must cross. A
  /// message waits about as long as the link is down.
  private func outages(of operation: OperationNode) -> [Delay] {
    func regions(_ node: ComponentNode?) -> Set<String> { Set(node?.places.map(\.region) ?? []) }
    let links = (graph.description.topology?.value.links.values ?? []).filter { $0.outage != nil }
    guard !links.isEmpty else { return [] }
    let own = regions(operation.service)
    var hops = operation.dependencies.filter { !$0.isOptional }.map { (own, regions($0.node)) }
    for link in operation.consumes {
      for publisher in model.publishers[link.event] ?? [] {
        // A request that cannot reach the broker fails, so it queues no work.
        let isKept = publisher.publishes.contains {
          $0.event == link.event && [.outbox, .cdc].contains($0.via.value)
        }
        if isKept || !publisher.isRequest {
          hops.append((regions(publisher.service), regions(link.store)))
        }
      }
    }
    return links.compactMap { link in
      let (first, second) = (link.between.first.value.region, link.between.second.value.region)
      guard let time = Estimate(link.outage, "outage"),
        hops.contains(where: { from, to in
          from.isDisjoint(with: to)
            && (from.contains(first) && to.contains(second)
              || from.contains(second) && to.contains(first))
        })
      else { return nil }
      return Delay(
        time: time, cause: "an outage between \(code(first)) and \(code(second))",
        change: "run \(code(operation.name)) on the same side of the link as its data")
    }
  }

  /// The delays until a failed worker's leases expire and another worker can take over. A takeover
  /// within the `recovery_time` is left out, as a store's failover is.
  private func leases(of operation: OperationNode) -> [Delay] {
    let allowed = operation.plan.requirements.recoveryTime(after: .node)?.value ?? .zero
    return operation.claims.filter { $0.time.value >= allowed }.compactMap { claim in
      let key = code("\(claim.owner).\(claim.key)")
      return Estimate(claim.time, claim.key).map {
        Delay(
          time: $0, cause: key, change: "reduce the time in \(key)",
          key: "\(claim.owner).\(claim.key)")
      }
    }
  }
}

extension OperationNode {
  /// Whether the operation takes its work from a queue or a polled table.
  package var isQueued: Bool { value.polls != nil || !consumes.isEmpty }
}
