extension PrimaryBackup {
  struct CoordinatorState: Sendable {
    /// For each replica, the time of its last heartbeat and its log position at that time.
    var seen: [(at: LocalTime, last: Position)?]
    /// When the appointed primary last reported that it was the primary.
    var lastPrimaryReport = LocalTime.zero
    /// While the coordinator is fencing the old primary, the log positions of the replicas that
    /// have acknowledged `seal`.
    var sealed: [(replica: NodeID, last: Position)]?

    init(replicas: Int) { seen = Array(repeating: nil, count: replicas) }
  }

  var fencing: Fencing {
    if case .coordinator(let fencing) = settings.failover { fencing } else { .none }
  }

  /// Starts monitoring the primary. The coordinator assumes that the primary has just sent a
  /// heartbeat and renewed its lease.
  mutating func startCoordinator(at now: LocalTime, _ effects: inout Effects<Self>) {
    monitor.lastPrimaryReport = now
    effects.setTimer(.heartbeat, after: settings.heartbeat)
  }

  /// Starts a failover if the primary has timed out.
  mutating func checkPrimary(at now: LocalTime, _ effects: inout Effects<Self>) {
    effects.setTimer(.heartbeat, after: settings.heartbeat)
    if monitor.sealed != nil { return requestSeals(&effects) }
    guard now - monitor.lastPrimaryReport > settings.timeout else { return }
    if fencing == .lease, now - monitor.lastPrimaryReport <= longestLease { return }
    if fencing == .none {
      let near = monitor.seen.indices.filter { replica in
        monitor.seen[replica].map { now - $0.at <= settings.timeout } ?? false
      }
      let ends = near.map {
        (replica: $0, last: monitor.seen[$0]?.last ?? Position(epoch: 0, index: 0))
      }
      guard let successor = choose(ends) else { return }
      beginEpoch(&effects)
      promote(successor, at: now, &effects)
    } else {
      beginEpoch(&effects)
      monitor.sealed = []
      requestSeals(&effects)
    }
  }

  /// The longest time, measured on the coordinator's clock, for which a primary may consider its
  /// lease valid.
  private var longestLease: Nanoseconds {
    settings.leaseTerm + Self.share(2 * settings.drift, of: settings.leaseTerm)
  }

  private mutating func beginEpoch(_ effects: inout Effects<Self>) {
    epoch += 1
    effects.persist(.epoch(epoch, vote: nil, leads: false))
    effects.sync()
  }

  private func requestSeals(_ effects: inout Effects<Self>) {
    for replica in 0..<settings.replicas { effects.send(.seal(epoch: epoch), to: replica) }
  }

  /// The lowest-numbered replica whose log is at least as current as all the others.
  private func choose(_ ends: [(replica: NodeID, last: Position)]) -> NodeID? {
    ends.first { one in ends.allSatisfy { settings.mayReplace(one.last, $0.last) } }?.replica
  }

  private mutating func promote(
    _ replica: NodeID, at now: LocalTime, _ effects: inout Effects<Self>
  ) {
    monitor.sealed = nil
    monitor.lastPrimaryReport = now
    effects.send(.promote(epoch: epoch), to: replica)
  }

  /// Handles heartbeats and seal acknowledgments.
  mutating func coordinate(
    _ message: Message, from sender: NodeID, at now: LocalTime, _ effects: inout Effects<Self>
  ) {
    switch message {
    case .status(let epoch, let leads, let last, let sent):
      monitor.seen[sender] = (now, last)
      guard leads, epoch >= self.epoch, monitor.sealed == nil else { return }
      self.epoch = epoch
      monitor.lastPrimaryReport = now
      if fencing == .lease || settings.shrinkNeedsCoordinator {
        effects.send(.lease(epoch: epoch, sent: sent), to: sender)
      }
    case .sealed(let epoch, let last):
      guard epoch == self.epoch, var sealed = monitor.sealed else { return }
      sealed.removeAll { $0.replica == sender }
      sealed.append((sender, last))
      sealed.sort { $0.replica < $1.replica }
      monitor.sealed = sealed
      let reachable = monitor.seen.count { $0.map { now - $0.at <= settings.timeout / 2 } ?? false }
      let needed = min(settings.sealsNeeded, settings.promotesAnyReachable ? reachable : .max)
      guard sealed.count >= needed, let successor = choose(sealed) else { return }
      promote(successor, at: now, &effects)
    default: break
    }
  }
}
