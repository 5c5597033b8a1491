import Quantities

/// A node of a Dynamo-style leaderless store. Any node coordinates a request by sending it to all
/// replicas of the key, and responds once R or W of them have replied.
///
/// Differences from the paper: keys map to nodes by number, without virtual nodes. Fallback nodes
/// are contacted after a timeout, not on the advice of a failure detector. Anti-entropy sends whole
/// keys instead of Merkle trees. Any node can coordinate a write, and in sibling mode it stores
/// what it wrote, whereas Dynamo's coordinators are replicas of the key.
///
/// - Source: DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007.
package struct LeaderlessQuorum: Process {
  let settings: Settings
  let own: NodeID
  package private(set) var data: [Int: Siblings]
  /// Versions stored on behalf of other nodes.
  package private(set) var hints: [Hint: Siblings]
  /// The number of writes that this node has coordinated. The count is persisted before a version
  /// uses it.
  private var count: UInt64
  /// The timestamp of this node's latest version. Timestamps increase monotonically until a
  /// restart.
  private var lastTime: Int64 = .min
  private var tasks: [Int: Task] = [:]
  private var nextTask = 0
  private var random: SeededGenerator

  package init(_ own: NodeID, settings: Settings, disk: Disk, seed: UInt64 = 0) {
    self.own = own
    self.settings = settings
    data = disk.data
    hints = disk.hints
    count = disk.count
    random = SeededGenerator(seed: seed &* 1024 &+ UInt64(own))
  }

  package mutating func step(
    _ input: Input<Self>, at now: LocalTime, effects: inout Effects<Self>
  ) {
    switch input {
    case .start:
      // Start task numbers at the current time, so that responses to requests from before a crash
      // do not match new requests.
      nextTask = Int(truncatingIfNeeded: now.nanoseconds)
      if settings.isSloppy { effects.setTimer(.handOff, after: settings.handOff) }
      if let period = settings.antiEntropy { effects.setTimer(.antiEntropy, after: period) }
    case .request(.read(let key), let id): beginRead(key, id, &effects)
    case .request(.write(let key, let value, let context), let id):
      beginWrite(key, value, context, id, at: now, &effects)
    case .timer(let timer): handleTimer(timer, &effects)
    case .message(let message, let sender): receive(message, from: sender, &effects)
    }
  }

  private mutating func handleTimer(_ timer: Timer, _ effects: inout Effects<Self>) {
    switch timer {
    case .fallbackTimeout(let number): contactFallbacks(number, &effects)
    case .timeout(let number):
      guard let task = tasks[number] else { return }
      if !task.isAnswered { effects.respond(.failed, to: task.request) }
      if !task.isWrite, settings.repair == .afterAnswer { repairReplicas(number, &effects) }
      end(number, &effects)
    case .handOff:
      effects.sync()
      for (hint, versions) in hints.sorted(by: { $0.key < $1.key }) {
        effects.send(.handOff(key: hint.key, versions), to: hint.node)
      }
      effects.setTimer(.handOff, after: settings.handOff)
    case .antiEntropy:
      if let period = settings.antiEntropy { effects.setTimer(.antiEntropy, after: period) }
      guard settings.stores > 1, own < settings.stores else { return }
      let step = 1 + Int(random.next() % UInt64(settings.stores - 1))
      let peer = (own + step) % settings.stores
      effects.sync()
      effects.send(.compare(shared(with: peer), isReply: false), to: peer)
    }
  }

  private func shared(with peer: NodeID) -> [Held] {
    data.keys.sorted().compactMap { key in
      guard settings.preferenceList(of: key).prefix(settings.replicas).contains(peer) else {
        return nil
      }
      return data[key].map { Held(key: key, versions: $0) }
    }
  }

  private mutating func receive(
    _ message: Message, from sender: NodeID, _ effects: inout Effects<Self>
  ) {
    switch message {
    case .counted(let number): sendVersion(number, &effects)
    case .store(let number, let key, let versions, let target, let isRepair):
      if let target {
        storeVersions(versions, of: key, for: target, &effects)
      } else {
        let replaces = isRepair && settings.repairMode == .overwrites
        storeVersions(versions, of: key, replacing: replaces, &effects)
      }
      effects.sync()
      effects.send(.stored(task: number), to: sender)
    case .stored(let number): stored(number, by: sender, &effects)
    case .fetch(let number, let key):
      // Sync first, to avoid exposing a version whose dot could be reused after a crash.
      effects.sync()
      effects.send(.found(task: number, known(key)), to: sender)
    case .found(let number, let versions): found(number, versions, by: sender, &effects)
    case .handOff(let key, let versions):
      storeVersions(versions, of: key, replacing: false, &effects)
      effects.sync()
      effects.send(.handedOff(key: key, versions), to: sender)
    case .handedOff(let key, let versions):
      // If the hint has changed since it was sent, keep it for the next handoff attempt.
      let hint = Hint(node: sender, key: key)
      guard hints[hint] == versions else { return }
      hints[hint] = nil
      effects.persist(.hint(for: sender, key: key, Siblings()))
    case .compare(let theirs, let isReply):
      for held in theirs { storeVersions(held.versions, of: held.key, replacing: false, &effects) }
      effects.sync()
      if !isReply { effects.send(.compare(shared(with: sender), isReply: true), to: sender) }
    }
  }

  /// This node's versions of a key, including hints.
  private func known(_ key: Int) -> Siblings {
    var known = data[key] ?? Siblings()
    for (hint, versions) in hints where hint.key == key {
      known.merge(versions, settings.conflict)
    }
    return known
  }

  private mutating func storeVersions(
    _ versions: Siblings, of key: Int, replacing: Bool, _ effects: inout Effects<Self>
  ) {
    var merged = replacing ? Siblings() : data[key] ?? Siblings()
    merged.merge(versions, settings.conflict)
    guard merged != data[key] else { return }
    data[key] = merged
    effects.persist(.versions(key: key, merged))
  }

  private mutating func storeVersions(
    _ versions: Siblings, of key: Int, for node: NodeID, _ effects: inout Effects<Self>
  ) {
    let hint = Hint(node: node, key: key)
    var merged = hints[hint] ?? Siblings()
    merged.merge(versions, settings.conflict)
    guard merged != hints[hint] else { return }
    hints[hint] = merged
    effects.persist(.hint(for: node, key: key, merged))
  }
}

// MARK: - Coordination

extension LeaderlessQuorum {
  /// One request that this node coordinates.
  private struct Task: Sendable {
    var request: RequestID
    var key: Int
    /// The versions being written, or those read so far.
    var versions: Siblings
    var isWrite: Bool
    /// The nodes that have responded, with their versions.
    var answers: [(node: NodeID, versions: Siblings)] = []
    /// Whether the client has received a response.
    var isAnswered = false
    /// During blocking read repair, the replicas that have the versions to be returned.
    var repaired: [NodeID]?
  }

  private mutating func begin(_ task: Task, _ effects: inout Effects<Self>) -> Int {
    nextTask += 1
    tasks[nextTask] = task
    effects.setTimer(.timeout(task: nextTask), after: settings.timeout)
    if settings.isSloppy {
      effects.setTimer(.fallbackTimeout(task: nextTask), after: settings.fallbackTimeout)
    }
    return nextTask
  }

  private mutating func beginRead(
    _ key: Int, _ id: RequestID, _ effects: inout Effects<Self>
  ) {
    let task = Task(request: id, key: key, versions: Siblings(), isWrite: false)
    let number = begin(task, &effects)
    for replica in settings.preferenceList(of: key).prefix(settings.replicas) {
      effects.send(.fetch(task: number, key: key), to: replica)
    }
  }

  private mutating func beginWrite(
    _ key: Int, _ value: Int, _ context: VersionVector, _ id: RequestID, at now: LocalTime,
    _ effects: inout Effects<Self>
  ) {
    count += 1
    lastTime = max(lastTime &+ 1, now.nanoseconds)
    let version = Siblings.Version(
      value: value, time: lastTime,
      dotted: DottedVersion(dot: Dot(replica: own, counter: count), past: context))
    let task = Task(request: id, key: key, versions: Siblings(version), isWrite: true)
    let number = begin(task, &effects)
    guard settings.conflict == .siblings else { return sendVersion(number, &effects) }
    // Persist the counter first, because two versions with the same dot would be treated as one.
    // Store the version locally too: a reader that sees this node's second version must also see
    // its first, so each write is sent with all of the node's versions of the key.
    effects.persist(.counted(count))
    storeVersions(task.versions, of: key, replacing: false, &effects)
    effects.sync()
    effects.send(.counted(task: number), to: own)
  }

  private mutating func sendVersion(_ number: Int, _ effects: inout Effects<Self>) {
    guard var task = tasks[number] else { return }
    if settings.conflict == .siblings { task.versions = data[task.key] ?? task.versions }
    tasks[number] = task
    effects.sync()
    for replica in settings.preferenceList(of: task.key).prefix(settings.replicas) {
      send(task, number, to: replica, hintFor: nil, &effects)
    }
  }

  private func send(
    _ task: Task, _ number: Int, to node: NodeID, hintFor target: NodeID?,
    _ effects: inout Effects<Self>
  ) {
    effects.send(
      .store(
        task: number, key: task.key, task.versions, hintFor: target, isRepair: !task.isWrite),
      to: node)
  }

  /// Contacts one fallback node for each replica that has not responded.
  private mutating func contactFallbacks(_ number: Int, _ effects: inout Effects<Self>) {
    guard let task = tasks[number], !task.isAnswered else { return }
    let order = settings.preferenceList(of: task.key)
    let silent = order.prefix(settings.replicas).filter { replica in
      !task.answers.contains { $0.node == replica }
    }
    for (replica, standIn) in zip(silent, order.dropFirst(settings.replicas)) {
      if task.isWrite {
        send(task, number, to: standIn, hintFor: replica, &effects)
      } else {
        effects.send(.fetch(task: number, key: task.key), to: standIn)
      }
    }
    guard order.count == settings.replicas,
      let minimum = task.isWrite ? settings.minimumWrite : settings.minimumRead,
      task.answers.count >= minimum
    else { return }
    guard task.isWrite else { return answer(number, &effects) }
    for replica in silent { storeVersions(task.versions, of: task.key, for: replica, &effects) }
    effects.sync()
    effects.respond(.written, to: task.request)
    end(number, &effects)
  }

  private mutating func stored(
    _ number: Int, by node: NodeID, _ effects: inout Effects<Self>
  ) {
    guard var task = tasks[number] else { return }
    if task.isWrite {
      guard !task.answers.contains(where: { $0.node == node }) else { return }
      task.answers.append((node, Siblings()))
      if task.answers.count >= settings.write, !task.isAnswered {
        task.isAnswered = true
        effects.respond(.written, to: task.request)
      }
      tasks[number] = task
      if task.answers.count >= settings.replicas { end(number, &effects) }
    } else if var repaired = task.repaired, !repaired.contains(node) {
      repaired.append(node)
      task.repaired = repaired
      tasks[number] = task
      if repaired.count >= settings.read { answer(number, &effects) }
    }
  }

  private mutating func found(
    _ number: Int, _ versions: Siblings, by node: NodeID, _ effects: inout Effects<Self>
  ) {
    guard var task = tasks[number], !task.isWrite,
      !task.answers.contains(where: { $0.node == node })
    else { return }
    task.answers.append((node, versions))
    // A read that is waiting for repair returns the first R responses and ignores later ones.
    let isLate = task.repaired != nil
    if !isLate { task.versions.merge(versions, settings.conflict) }
    tasks[number] = task
    if isLate { return send(task, number, to: node, hintFor: nil, &effects) }
    if task.answers.count == settings.read {
      if settings.repair == .beforeAnswer {
        let current = task.answers.filter { $0.versions == task.versions }.map(\.node)
        tasks[number]?.repaired = current
        repairReplicas(number, &effects)
        if current.count >= settings.read { answer(number, &effects) }
      } else {
        answer(number, &effects)
      }
    }
    if task.answers.count == settings.replicas, settings.repair == .afterAnswer {
      repairReplicas(number, &effects)
      end(number, &effects)
    }
  }

  private mutating func answer(_ number: Int, _ effects: inout Effects<Self>) {
    guard let task = tasks[number], !task.isAnswered else { return }
    tasks[number]?.isAnswered = true
    effects.respond(
      .values(task.versions.versions.map(\.value), context: task.versions.context),
      to: task.request)
    if settings.repair != .afterAnswer { end(number, &effects) }
  }

  private func repairReplicas(_ number: Int, _ effects: inout Effects<Self>) {
    guard let task = tasks[number] else { return }
    let replicas = settings.preferenceList(of: task.key).prefix(settings.replicas)
    for answer in task.answers where answer.versions != task.versions {
      guard replicas.contains(answer.node) else { continue }
      send(task, number, to: answer.node, hintFor: nil, &effects)
    }
  }

  private mutating func end(_ number: Int, _ effects: inout Effects<Self>) {
    tasks[number] = nil
    effects.cancelTimer(.timeout(task: number))
    effects.cancelTimer(.fallbackTimeout(task: number))
  }
}
