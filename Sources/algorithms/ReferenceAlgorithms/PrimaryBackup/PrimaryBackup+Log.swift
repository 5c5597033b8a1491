extension PrimaryBackup {
  /// Appends to the in-memory log.
  mutating func add(_ entry: Entry) {
    log.append(entry)
    if let key = entry.key { keyIndices[key, default: []].append(log.count) }
  }

  /// Truncates the log to `count` entries.
  mutating func truncate(to count: Int) {
    while log.count > count {
      let entry = log.removeLast()
      if let key = entry.key { keyIndices[key]?.removeLast() }
      if log.count < acknowledged { rolledBack.append(entry) }
    }
    acknowledged = min(acknowledged, count)
  }

  /// The value of a key after the first `count` entries.
  package func value(of key: Int, after count: Int? = nil) -> Int? {
    let count = count ?? log.count
    guard let position = keyIndices[key]?.last(where: { $0 <= count }) else { return nil }
    return log[position - 1].value
  }

  mutating func receive(
    _ request: Request, _ id: RequestID, at now: LocalTime, _ effects: inout Effects<Self>
  ) {
    let serves = serves(at: now)
    switch request {
    case .read(let key):
      let isReadable = settings.readsUnacknowledged || acknowledged >= epochStart
      guard serves && isReadable || (settings.readsAtStandbys && role == .standby) else {
        return effects.respond(.notPrimary(primary), to: id)
      }
      let visible = settings.readsUnacknowledged ? log.count : acknowledged
      effects.respond(.value(value(of: key, after: visible)), to: id)
    case .write(let key, let value):
      guard serves else { return effects.respond(.notPrimary(primary), to: id) }
      let entry = Entry(epoch: epoch, key: key, value: value)
      add(entry)
      waiting.append((log.count, id))
      if waiting.count == 1 { expectAcknowledgement(&effects) }
      effects.persist(.append(entry))
      effects.sync()
      effects.send(.synced(epoch: epoch, through: log.count), to: own)
    }
  }

  /// Whether the node accepts writes: it is the primary, and it holds a lease if one is required.
  package func serves(at now: LocalTime) -> Bool {
    guard role == .primary, settings.failover == .coordinator(.lease) else {
      return role == .primary
    }
    return leaseEnd.map { now < $0 } ?? false
  }

  private func expectAcknowledgement(_ effects: inout Effects<Self>) {
    if case .semiSynchronous(_, _, let timeout) = settings.acknowledgement, !isDegraded {
      effects.setTimer(.acknowledgement, after: timeout)
    }
  }

  /// Handles the notification that the local log is durable up to `through`. Entries are replicated
  /// only once they are durable, so that no standby is ever ahead of a restarted primary.
  mutating func synced(_ epoch: Int, _ through: Int, _ effects: inout Effects<Self>) {
    guard role == .primary, epoch == self.epoch, through <= log.count else { return }
    matched[own] = max(matched[own], through)
    for replica in others {
      if settings.lag > 0 {
        scheduleBatch(for: replica, &effects)
      } else {
        replicate(to: replica, &effects)
      }
    }
    acknowledge(&effects)
  }

  /// Batches entries for a replica until its next send.
  ///
  /// The send interval is uniform between zero and three times the lag, so the mean delay of a
  /// write equals the lag.
  private mutating func scheduleBatch(for replica: NodeID, _ effects: inout Effects<Self>) {
    guard !isBatching[replica] else { return }
    isBatching[replica] = true
    let span = Nanoseconds(random.next() % UInt64(3 * settings.lag))
    effects.setTimer(.dispatch(to: replica), after: span)
  }

  /// Sends the pending batch of entries to `replica`.
  mutating func dispatch(to replica: NodeID, _ effects: inout Effects<Self>) {
    isBatching[replica] = false
    guard role == .primary else { return }
    dispatched[replica] = matched[own]
    replicate(to: replica, &effects)
  }

  /// Sends a replica the entries that it lacks.
  func replicate(to replica: NodeID, _ effects: inout Effects<Self>) {
    let previous = min(next[replica] - 1, matched[own])
    let epoch = previous > 0 ? log[previous - 1].epoch : 0
    let end =
      settings.lag > 0 ? max(previous, min(dispatched[replica], matched[own])) : matched[own]
    effects.send(
      .append(
        epoch: self.epoch, previous: Position(epoch: epoch, index: previous),
        entries: Array(log[previous..<end]), acknowledged: acknowledged), to: replica)
  }

  /// On a standby, appends entries if the preceding entry matches, and truncates conflicting ones.
  mutating func receive(
    _ entries: [Entry], after previous: Position, _ acknowledged: Int, _ epoch: Int,
    from sender: NodeID, _ effects: inout Effects<Self>
  ) {
    guard epoch >= self.epoch, !(epoch == self.epoch && role == .primary) else {
      return effects.send(.superseded(epoch: self.epoch), to: sender)
    }
    becomeStandby(sender, in: epoch, &effects)
    let matches =
      previous.index == 0
      || (previous.index <= log.count && log[previous.index - 1].epoch == previous.epoch)
    guard matches else {
      let mayMatch = min(log.count, previous.index - 1)
      return effects.send(.mismatched(epoch: epoch, mayMatch: mayMatch), to: sender)
    }
    var index = previous.index
    for entry in entries {
      index += 1
      if index <= log.count {
        if log[index - 1].epoch == entry.epoch { continue }
        truncate(to: index - 1)
        effects.persist(.truncate(index - 1))
      }
      add(entry)
      effects.persist(.append(entry))
    }
    self.acknowledged = max(self.acknowledged, min(acknowledged, index))
    if settings.standbys == .onDisk { effects.sync() }
    effects.send(.appended(epoch: epoch, through: index), to: sender)
    effects.sync()
  }

  /// Handles a standby's acknowledgment of all entries up to `through`.
  mutating func appended(
    _ epoch: Int, _ through: Int, from sender: NodeID, at now: LocalTime,
    _ effects: inout Effects<Self>
  ) {
    guard role == .primary, epoch == self.epoch, through <= log.count else { return }
    lastResponse[sender] = now
    matched[sender] = max(matched[sender], through)
    next[sender] = max(next[sender], matched[sender] + 1)
    acknowledge(&effects)
  }

  /// Handles a log mismatch on a standby by retrying from an earlier entry.
  mutating func mismatched(
    _ epoch: Int, _ mayMatch: Int, from sender: NodeID, at now: LocalTime,
    _ effects: inout Effects<Self>
  ) {
    guard role == .primary, epoch == self.epoch else { return }
    lastResponse[sender] = now
    matched[sender] = min(matched[sender], mayMatch)
    next[sender] = max(1, min(next[sender], mayMatch + 1))
    replicate(to: sender, &effects)
  }

  /// Acknowledges the writes that have reached the required number of standbys.
  mutating func acknowledge(_ effects: inout Effects<Self>) {
    let copied = others.filter { !settings.nonVoters.contains($0) }.map { matched[$0] }.sorted(
      by: >)
    func held(by count: Int) -> Int {
      let count = min(count, copied.count)
      return count == 0 ? matched[own] : min(copied[count - 1], matched[own])
    }
    let everywhere = held(by: settings.acknowledgement.copies)
    if everywhere == log.count { isDegraded = false }
    let reached = isDegraded ? held(by: settings.acknowledgement.least) : everywhere
    guard reached > acknowledged, reached >= epochStart else { return }
    acknowledged = reached
    let answered = waiting.prefix { $0.index <= reached }
    guard !answered.isEmpty else { return }
    for write in answered { effects.respond(.written, to: write.request) }
    waiting.removeFirst(answered.count)
    if waiting.isEmpty {
      effects.cancelTimer(.acknowledgement)
    } else {
      expectAcknowledgement(&effects)
    }
  }
}
