import Knowledge
import SystemModel

/// The delays that a request can experience after an instance of a service fails.
extension ServiceNode {
  /// The number of instances at the lowest load; `nil` if the spec does not say.
  package var minimumInstances: Int? { value.instanceRange?.min }

  /// The startup time of a replacement, if the service can be down to a single instance.
  package var coldStart: Wait? {
    minimumInstances ?? .max > 1
      ? nil : Wait(run.capacity?.value.coldStart, "capacity.cold_start", of: self)
  }

  /// The delays before a standby takes over: the failover timeout and any cold start. The list is
  /// empty unless failover is automatic and has a timeout.
  package var takeover: [Wait] {
    guard value.failover?.value.mode?.value == .automatic, let timeout = failoverTimeout else {
      return []
    }
    return [Wait(Stated(timeout, at: span), "failover.timeout", of: self), coldStart].compactMap(
      \.self)
  }

  /// The time for which requests still go to a failed instance.
  package var detection: Wait? {
    let check = run.healthCheck?.value
    let checked = check?.interval.flatMap { interval in
      let seconds = min(
        interval.value.inSeconds * Double(check?.missed?.value ?? 1), Duration.endless.inSeconds)
      return Wait(Stated(.seconds(seconds), at: interval.span), "health_check", of: self)
    }
    let watched = watchedBy.filter { $0.value.onSuspect?.value != .alert }.map { detector in
      Wait(
        detector.value.detectionTime.map { Stated($0, at: detector.span) }, "timeout", of: detector)
    }
    return ([checked] + watched).compactMap(\.self).min { $0.time.value < $1.time.value }
  }
}

extension OperationNode {
  /// The lease that must expire before the successor of a failed holder can run.
  package var leaseWait: Wait? {
    guard plan.needsLock, let lock = plan.lock.stated?.value else { return nil }
    return Wait(lock.value.lease?.value.timeToLive, "lease.ttl", of: lock)
  }

  /// The timeouts that must expire before a failed worker's lock, row, message or partition is
  /// released.
  package var claims: [Wait] {
    // A message that is acknowledged on delivery is never delivered again.
    let messages = consumes.filter { $0.ack.value != .beforeProcessing }.flatMap {
      taken -> [Wait?] in
      let stated = Wait(
        taken.entry.value.visibilityTimeout, "consumes.\(taken.event).visibility_timeout", of: self)
      guard stated == nil, let broker = taken.store else { return [stated] }
      guard broker.isPartitionedLog else { return [wait(.redeliversAfter, of: broker)] }
      return [wait(for: .consumerSession, of: broker)]
    }
    return ([leaseWait, Wait(value.polls?.value.lease, "polls.lease", of: self)] + messages)
      .compactMap(\.self)
  }
}

extension Graph {
  /// The operations that run two-phase commit. A row that one of them has prepared stays locked until
  /// its store hears from the coordinator.
  package var coordinators: [OperationNode] {
    operations.filter { $0.value.coordinatedBy?.value == .twoPhaseCommit }
  }

  /// The longest declared network partition between any two of `regions`.
  package func outage(among regions: [String]) -> (between: [String], seconds: Double)? {
    guard regions.count > 1 else { return nil }
    return (description.topology?.value.links.values ?? []).compactMap { link in
      let ends = [link.between.first.value.region, link.between.second.value.region]
      guard let outage = link.outage, ends[0] != ends[1], ends.allSatisfy(regions.contains) else {
        return nil
      }
      return (ends, outage.value.inSeconds)
    }.max { $0.seconds < $1.seconds }
  }
}

extension OperationNode {
  /// The regions of the operation's service and of the leaders that it writes to.
  package var committingRegions: [String] {
    unique(origins.map(\.region) + writtenStores.compactMap(\.nodes.leader?.region))
  }

  /// The other operations that wait for this operation's row locks.
  package var blockedWriters: [OperationNode] {
    unique(plan.writes.filter { $0.update.value != .append }.flatMap(\.item.writers)).filter {
      $0 !== self
    }
  }
}
