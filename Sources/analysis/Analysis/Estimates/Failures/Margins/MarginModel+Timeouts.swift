import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Timing checks for operations, services, stores and data items.
extension MarginModel {
  func margins(of operation: OperationNode) -> [Margin] {
    [
      deadline(of: operation), workers(of: operation), clockStep(of: operation),
      sweep(by: operation), claim(of: operation),
    ].compactMap(\.self)
  }

  func margins(of service: ServiceNode) -> [Margin] {
    [leeway(of: service), startup(of: service), idle(of: service), shutdown(of: service)]
      .compactMap(\.self) + probes(of: service)
  }

  // MARK: Operations

  private func deadline(of operation: OperationNode) -> Margin? {
    guard let timeout = operation.callTimeout, timeout != .endless,
      let deadline = operation.deadline
    else { return nil }
    let limit =
      deadline == operation.value.timeout?.value
      ? "its caller gives up" : "the platform stops it"
    return Margin(
      .deadline, holds: operation.callsEndInTime,
      "\(code(operation.name)) waits up to \(time(timeout)) for a dependency, and \(limit) after "
        + "\(time(deadline)).", value: callTimeout(of: operation))
  }

  private func workers(of operation: OperationNode) -> Margin? {
    guard let timeout = operation.callTimeout, let service = operation.service,
      let limit = matrix.exhaustingDependency(of: operation)
    else { return nil }
    func number(_ value: Double) -> String { ValueText.decimal((value * 100).rounded() / 100) }
    return Margin(
      .workers, holds: false,
      "If \(code(limit.dependency.name)) hangs, \(code(operation.name)) holds one of the "
        + "\(code(service.name)) workers for \(time(timeout)) per request. They are all taken "
        + "after (\(number(limit.workers)) − \(number(limit.busy)) busy) ÷ "
        + "\(number(limit.arrivals))/s = \(number(limit.safeSeconds)) s, which also stops "
        + "\(names(limit.bystanders.names, of: limit.bystanders.count)).",
      value: callTimeout(of: operation),
      other: limit.dependency.name)
  }

  /// Recommends a call timeout halfway between the slowest dependency's p99 latency and an upper
  /// limit: the deadline or, if shorter, the wait that would exhaust the worker pool. Returns `nil`
  /// if no timeout fits between the two.
  private func callTimeout(of operation: OperationNode) -> Duration? {
    let slowest = operation.dependencies.compactMap(\.node.declaredTailLatency).max() ?? .zero
    let workers = matrix.workerLimit(of: operation).map { Duration.exactly($0.safeSeconds) }
    let limits = [operation.deadline, workers].compactMap(\.self).filter { $0 > slowest }
    guard let limit = limits.min(), limit <= operation.deadline ?? limit else { return nil }
    let middle = (slowest + limit) / 2
    return middle.roundedDown > slowest ? middle.roundedDown : .exactly(middle.inSeconds)
  }

  private func clockStep(of operation: OperationNode) -> Margin? {
    guard let clock = operation.value.timers?.value else { return nil }
    let name = code(operation.name)
    guard clock == .wallClock else {
      return Margin(.clockStep, holds: true, "\(name) measures time with a monotonic clock.")
    }
    let canStep = clocks?.leap?.value == .step ? true : clocks?.steps?.value
    // If `clocks.steps` is omitted, a clock step matters only if it can break a lock or evict a
    // node.
    let isExposed =
      operation.plan.lock.stated != nil || operation.value.every != nil && hasActingDetector
    guard canStep != nil || isExposed else { return nil }
    let presumption = Presumption(
      id: "clock-steps", does: "prevents clock steps", settledBy: "clocks: {steps: false}",
      question: "Are the clocks only ever slewed?")
    return Margin(
      .clockStep, holds: canStep == false,
      "\(name) measures its timeouts with the wall clock, which "
        + (canStep == false ? "is never stepped." : "can jump."),
      presuming: canStep == nil ? presumption : nil)
  }

  // MARK: Services

  private func leeway(of service: ServiceNode) -> Margin? {
    guard let leeway = service.value.maxClockOffset?.value else { return nil }
    let declared = clocks?.maxOffset?.value
    let offset = declared ?? assumed.duration(clocks?.assumedOffset ?? .offsetNTP)
    let timed = service.operations.filter { $0.value.timers?.value == .wallClock }
    let operations = (timed.isEmpty ? service.operations : timed).map(\.name)
    let place = operations.isEmpty ? "" : " in \(names(operations))"
    return Margin(
      .leeway, holds: leeway >= offset,
      "\(code(service.name)) allows \(time(leeway)) of clock skew when it checks another host's "
        + "timestamps\(place). Clocks can differ by \(declared == nil ? "an assumed " : "")"
        + "\(time(offset)).", value: max(offset * 2, .seconds(1)).roundedUp,
      presuming: declared == nil ? offsetPresumption(tolerating: leeway) : nil)
  }

  private func startup(of service: ServiceNode) -> Margin? {
    guard let check = service.run.healthCheck?.value, check.onFailure?.value == .restart,
      let start = service.run.capacity?.value.coldStart?.value,
      let interval = check.interval?.value, let missed = check.missed?.value
    else { return nil }
    let grace = check.startupGrace?.value
    // The first probe can run as soon as the grace period ends.
    let allowed = (grace ?? .zero) + interval * max(0, missed - 1)
    let value = (start * 2).roundedUp
    let presumption = Presumption(
      id: "startup-grace", does: "delays the check during startup",
      settledBy: "startup_grace: \(written(value))")
    return Margin(
      .startup, holds: allowed >= start,
      "\(code(service.name)) takes \(time(start)) to start, and can be restarted after "
        + "\(time(allowed)) without a successful check.", value: value,
      presuming: grace == nil ? presumption : nil)
  }

  private func idle(of service: ServiceNode) -> Margin? {
    guard let own = service.value.idleTimeout?.value else { return nil }
    let callees =
      service.operations.flatMap(\.calls) + service.dependsOn.compactMap { $0 as? ServiceNode }
    let timeouts = callees.filter { $0 !== service }.compactMap { callee in
      callee.value.idleTimeout.map { (name: callee.name, timeout: $0.value) }
    }
    guard let shortest = timeouts.min(by: { $0.timeout < $1.timeout }) else { return nil }
    return Margin(
      .idle, holds: own < shortest.timeout,
      "\(code(service.name)) reuses a connection that has been idle for up to \(time(own)), and "
        + "\(code(shortest.name)) closes it after \(time(shortest.timeout)).",
      value: (shortest.timeout * 0.8).roundedDown, other: shortest.name)
  }

  private func shutdown(of service: ServiceNode) -> Margin? {
    guard let delay = service.value.shutdownDelay?.value, delay > .zero,
      let grace = service.value.shutdownGrace?.value
    else { return nil }
    // Skip durable workflows: they resume after a restart, so shutdown need not wait for them.
    let work = service.operations.filter { $0.value.progress?.value != .durable }.compactMap {
      $0.value.duration?.value.longest
    }.max()
    let needed = delay + (work ?? .zero)
    let draining = work.map { " and then needs \(time($0)) to finish its work" } ?? ""
    return Margin(
      .shutdown, holds: delay < grace && needed <= grace,
      "A stopping \(code(service.name)) instance waits \(time(delay)) before it drains\(draining). "
        + "It is killed after \(time(grace)).",
      value: (delay + max(grace, (work ?? .zero) * 2)).roundedUp)
  }

  /// Returns a failed margin for each component that the health check queries but no operation
  /// needs. Skips liveness checks (which restart the instance), because they should not query any
  /// dependency, needed or not.
  private func probes(of service: ServiceNode) -> [Margin] {
    guard service.run.healthCheck?.value.onFailure?.value != .restart else { return [] }
    return matrix.unneededChecks(of: service).map { node, isUsed in
      let presumption = Presumption(
        id: "checked-dependency", does: "makes the service depend on everything that it checks",
        settledBy: "depends_on: [\(node.name)]", question: "Does every request need it?")
      return Margin(
        .probe, holds: false,
        "The \(code(service.name)) health check queries \(code(node.name)), which none of its "
          + "operations needs. If \(code(node.name)) is down or slow, every instance is removed "
          + "from rotation.", other: node.name, presuming: isUsed ? nil : presumption)
    }
  }

  // MARK: Stores and data

  func margins(of store: StoreNode) -> [Margin] {
    store.dependsOn.compactMap { other in
      guard (other as? StoreNode)?.role == .coordination, store.stops(without: other),
        let tenants = other.run.tenants?.value, tenants > 1
      else { return nil }
      let presumption = Presumption(
        id: "shared-coordination", does: "isolates the tenants of the coordination store",
        settledBy: "tenants: 1", question: "Does the store have its own deployment?")
      return Margin(
        .coordination, holds: false,
        "\(code(store.name)) stops accepting writes while \(code(other.name)) is unavailable, and "
          + "\(ValueText.grouped(Int64(tenants))) tenants share \(code(other.name)).",
        other: other.name, presuming: store.declares(setting: "failsafe_mode") ? nil : presumption)
    }
  }

  func margins(of item: DataNode) -> [Margin] {
    guard let expiry = item.value.expiresAfter?.value, !item.isOnlyCached else { return [] }
    return item.stores.compactMap { store in
      guard store.role == .cache, let ttl = store.value.cache?.value.timeToLive?.value else {
        return nil
      }
      return Margin(
        .expiry, holds: ttl <= expiry,
        "\(code(item.name)) expires after \(time(expiry)), and \(code(store.name)) keeps a copy "
          + "for \(time(ttl)).", value: expiry.roundedDown, other: store.name)
    }
  }
}

extension Clocks {
  /// The `defaults.yaml` key of the clock offset to assume for the synchronization method, if any.
  var assumedOffset: AssumedValues.Key? {
    switch sync?.value {
    case .ntp?: .offsetNTP
    case .chrony?: .offsetChrony
    case .ptp?: .offsetPTP
    case .clockbound?: .offsetClockBound
    case .truetime?: .offsetTrueTime
    case .unsynchronized?, nil: nil
    }
  }
}

extension ComponentNode {
  /// The declared p99 latency of a service, or the higher of a store's read and write p99
  /// latencies.
  var declaredTailLatency: Duration? {
    if let service = self as? ServiceNode {
      return service.value.latency?.value[atLeast: 99]?.value
    }
    let latency = (self as? StoreNode)?.value.latency?.value
    return [latency?.read, latency?.write].compactMap { $0?.value[atLeast: 99]?.value }.max()
  }
}
