import Algorithms
import Analysis
import Benchmarks
import Knowledge
import Quantities
import ReferenceAlgorithms
import Simulation
import SystemGraph
import SystemModel

extension RunBuilder {
  /// Builds the run that simulates a store. `copies` overrides the spec's replication factor.
  /// `least` is the minimum number of nodes; if it is given, the store needs no location.
  func storeRun(
    _ name: String, _ operationName: String?, _ wanted: ProtocolKind?, copies: Int?,
    nodes least: Int?
  ) throws(RunError) -> BuiltRun {
    var store = try store(name, needsLocation: least == nil)
    var operation: OperationInputs?
    if let operationName { operation = try self.operation(operationName) }
    if let operation { store = operation.own(store) }
    let described = Self.protocolKind(of: store)
    let kind = wanted ?? described
    var plan = SiteBuilder(inputs)
    let members = placement ?? store.votersFirst(for: kind, copies: copies)
    let least = min(least ?? 0, ProtocolKind.maxNodes)
    let places =
      placement ?? nodes(extended(members, to: least), of: store, for: kind, isAsked: wanted != nil)
    for place in places { plan.addNode(place) }
    if let operation {
      let isOwn = store.isOneOfMany || operation.isHomed(in: store)
      plan.addClients(of: operation, near: places.first, isOwn: isOwn)
    } else {
      plan.addCallers(at: store.nodes.isEmpty ? places : store.nodes)
    }
    // Compare all options on the same disks, because flushing is not a cost of replication.
    plan.disk = DiskModel(sync: store.flush)
    let isWrite = operation.map { Self.writes($0, to: name) } ?? true
    plan.work = store.work(writing: isWrite)
    var settings = settings(of: store, for: kind)
    settings.readsAtReplicas = operation?.readsAtCopies ?? false
    settings.readsAtStandbys = operation?.readsAtFollowers ?? false
    if kind == .leaderlessQuorum || kind == .multiLeader {
      quorums(of: store, isDescribed: kind == described, nodes: places.count, &settings)
      if operation?.mergesWrites(in: store) == true { settings.keepsSiblings = true }
    }
    if placement == nil, kind == described { setVoters(of: store, on: places, kind, &settings) }
    var built = BuiltRun(
      run: ProtocolRun(kind, on: plan.site, settings: settings),
      pauseMilliseconds: inputs.pause.milliseconds)
    built.added = Array(places.dropFirst(members.count)).map(\.description)
    built.note(Self.work, store.workMedian(writing: isWrite))
    note(store, kind, &built)
    if Parameter.failover.applies(to: kind), Set(places.map(\.region)).count > 1 {
      if store.staysInRegion { built.regionFailover = .never }
      if let time = store.regionFailover {
        built.regionFailover = .forced(after: max(1_000_000, nanoseconds(time.milliseconds)))
        built.note(ParameterInUse.regionFailover, time)
      }
    }
    // Protocols differ so much in how they read that mixing reads and writes would blur the
    // results.
    built.run.load.judged = isWrite ? .writes : .reads
    setKeys(of: operationName, in: name, &built)
    if [.leaderlessQuorum, .multiLeader].contains(kind), store.isOnlyAppended, isWrite {
      (built.run.load.keys, built.run.load.hottestShare) = (1_000_000, 0)
    }
    // Use many keys. The workload never merges concurrent versions (siblings), so with few keys
    // each key would accumulate many versions.
    if settings.keepsSiblings { built.run.load.keys = max(built.run.load.keys, 200) }
    built.statedRate = writeRate(of: store) ?? operation?.ratePerSecond
    if let deadline = operation?.deadlineMilliseconds {
      built.run.load.deadline = nanoseconds(deadline)
    }
    return built
  }

  /// Configures which replicas a request waits for, according to the analysis.
  private func setVoters(
    of store: StoreInputs, on places: [Place], _ kind: ProtocolKind,
    _ settings: inout ProtocolSettings
  ) {
    if kind.hasPrimary, let region = store.votingRegion {
      settings.nonVoters = places.indices.dropFirst().filter { places[$0].region != region }
    }
    func minimum(_ quorum: Access.Quorum) -> Int? {
      let needed = max(1, quorum.least)
      return kind == .leaderlessQuorum && needed < quorum.answers ? needed : nil
    }
    settings.minimumReadQuorum = minimum(store.access.read.quorum)
    settings.minimumWriteQuorum = minimum(store.access.write.quorum)
  }

  /// Whether an operation writes to a store rather than only reading it. Publishing counts as a
  /// write.
  private static func writes(_ operation: OperationInputs, to store: String) -> Bool {
    if operation.publication?.store == store { return true }
    return operation.writes ? operation.stores.contains(store) : !operation.reads
  }

  /// The protocol that most closely matches the store as configured.
  static func protocolKind(of store: StoreInputs) -> ProtocolKind {
    switch store.replication {
    // Simulate an elected leader that acknowledges writes without waiting for a majority as
    // primary-backup replication.
    case _ where store.answersEarly: (store.writeQuorum ?? 1) > 1 ? .synchronous : .asynchronous
    case "raft", "zab": .raft
    case "paxos": .multiPaxos
    case "bft": store.offersPBFT || store.blockInterval == nil ? .pbft : .tendermint
    case "quorum": .leaderlessQuorum
    case "sync": store.waitsForInSyncSet ? .semiSynchronous : .synchronous
    case "semi-sync": store.waitsForCopies ? .synchronous : .semiSynchronous
    default: store.isMultiWriter ? .multiLeader : .asynchronous
    }
  }

  /// The display name of the store's processing time.
  private static let work = "store processing time"

  /// The store's nodes, plus any extra nodes that the protocol needs, placed in unused zones.
  ///
  /// - Parameter isAsked: Whether the protocol was requested explicitly. If so, a store that
  ///   already uses that Byzantine protocol is padded to four validators. If not, the store gets no
  ///   extra nodes for its own protocol.
  private func nodes(
    _ members: [Place], of store: StoreInputs, for kind: ProtocolKind, isAsked: Bool
  ) -> [Place] {
    var places = members
    func isEnough() -> Bool {
      switch kind {
      case .pbft, .hotStuff, .tendermint: places.count >= 4
      case .raft, .multiPaxos, .flexiblePaxos, .singleDecreePaxos:
        places.count >= 3 && places.count % 2 == 1
      // Use two standbys, so that commits continue if one standby fails.
      case .synchronous: places.count >= 3
      case .asynchronous, .semiSynchronous, .leaderlessQuorum, .multiLeader:
        places.count >= 2
      default: true
      }
    }
    let described = Self.protocolKind(of: store)
    // Add no nodes when one majority-based protocol replaces another, so that both run on the same
    // voters.
    let voting: [ProtocolKind] = [.raft, .multiPaxos, .flexiblePaxos, .singleDecreePaxos]
    let isDescribed =
      kind == described && !(kind.isByzantine && isAsked)
      || voting.contains(kind) && voting.contains(described) && places.count > 2
    for place in inputs.zones(nearest: places.first)
    where !isEnough() && !isDescribed && !places.contains(place) {
      places.append(place)
    }
    return Array(places.prefix(ProtocolKind.maxNodes))
  }

  private func settings(of store: StoreInputs, for kind: ProtocolKind) -> ProtocolSettings {
    var settings = ProtocolSettings()
    let timeout = max(1_000_000, nanoseconds(store.electionTimeout.milliseconds))
    let beat = nanoseconds(store.heartbeat.milliseconds)
    settings.heartbeat = max(1_000_000, beat)
    let early = store.countsTicks ? min(beat, timeout / 2) : 0
    settings.electionTimeout = timeout - early...2 * timeout - early
    if let stated = statedElection(store, kind) {
      // Use the store's election time even when simulating a protocol other than its own.
      let span = max(1_000_000, nanoseconds(stated.milliseconds))
      settings.electionTimeout = span / 10 * 9...span / 10 * 11
      settings.heartbeat = max(settings.heartbeat, span / 30)
    }
    settings.preVote = store.preVote.isOn
    settings.blockInterval = nanoseconds(store.blockInterval?.milliseconds ?? 0)
    settings.successorRunsAlone = store.replacesStandby
    settings.promotesAnyReachable = store.failsOverAcrossRegions
    settings.failoverTimeout = max(1_000_000, nanoseconds(store.failover.milliseconds))
    switch store.fencing {
    case _ where store.answersEarly && kind == Self.protocolKind(of: store):
      settings.failover = .election
    case .unfenced? where kind == Self.protocolKind(of: store): settings.failover = .unfenced
    case .lease?: settings.failover = .leased
    case .stonith?, .token?: settings.failover = .stopped
    case nil where store.stopsOldPrimary: settings.failover = .stopped
    default: settings.failover = .fenced
    }
    settings.standbysAwaited = max(1, (store.writeQuorum ?? 2) - 1)
    if kind == .semiSynchronous, store.waitsForInSyncSet {
      settings.minStandbys = max(0, (store.writeQuorum ?? 1) - 1)
      settings.standbysAwaited = max(1, (store.copies ?? store.nodes.count) - 1)
      settings.managerControlsISR = true
    } else if !store.waitsForInSyncSet, store.replication == "semi-sync" {
      settings.semiSynchronousTimeout = nanoseconds(store.replicaTimeoutMilliseconds ?? 10_000)
    }
    if kind == .asynchronous { settings.lag = nanoseconds(store.lag.milliseconds) }
    if kind.hasPrimary {
      // Send a heartbeat every second, or more often if the failover timeout is short. If failover
      // is manual, heartbeats are infrequent.
      let silence = settings.failoverTimeout
      settings.heartbeat = max(1_000_000, max(min(1_000_000_000, silence / 3), silence / 30))
    }
    return settings
  }

  /// Formats the number of replicas in each region, such as ` (3 in us-east, 2 in eu-west)`.
  /// Returns an empty string unless there are several regions.
  private static func spread(_ site: ProtocolDeployment) -> String {
    let regions = site.nodes.map { site.places[$0].region }
    let names = Array(regions.uniqued())
    guard names.count > 1 else { return "" }
    let parts = names.map { name in "\(regions.count { $0 == name }) in \(name)" }
    return " (\(parts.joined(separator: ", ")))"
  }

  /// Returns how long the store is without a leader, if that time is known but the election timeout
  /// is not.
  private func statedElection(_ store: StoreInputs, _ kind: ProtocolKind) -> InputDuration? {
    guard Parameter.electionTimeout.applies(to: kind) else { return nil }

    guard store.electionTimeout.assumption != nil else { return nil }
    // For a store without elections, use the typical failover time of a consensus database. Exclude
    // coordination stores, which are small and elect a leader faster.
    guard store.isElected || Self.protocolKind(of: store).isByzantine else {
      return store.role == .coordination ? nil : store.consensusFailover
    }
    return store.usualFailover
  }

  /// Sets the quorum sizes. A quorum store keeps its configured sizes, and any other store uses
  /// majorities of up to three replicas.
  private func quorums(
    of store: StoreInputs, isDescribed: Bool, nodes: Int, _ settings: inout ProtocolSettings
  ) {
    settings.replicationInterval = max(1_000_000, nanoseconds(store.lag.milliseconds))
    let copies = isDescribed ? store.copies ?? min(3, nodes) : min(3, nodes)
    settings.copies = copies
    settings.writeQuorum = isDescribed ? store.writeQuorum ?? 1 : copies / 2 + 1
    settings.readQuorum = isDescribed ? store.readQuorum ?? 1 : copies / 2 + 1
    settings.keepsSiblings = store.keepsSiblings
  }

  private func note(_ store: StoreInputs, _ kind: ProtocolKind, _ built: inout BuiltRun) {
    let isDescribed = kind == Self.protocolKind(of: store)
    built.note("disk flush", store.flushMedian)
    switch kind {
    case .raft, .multiPaxos, .flexiblePaxos:
      if let stated = statedElection(store, kind) {
        built.note(store.isElected ? Parameter.failover.words : ParameterInUse.election, stated)
      } else {
        built.note("heartbeat", store.heartbeat)
        built.note("election timeout", store.electionTimeout)
      }
      if kind == .raft, !store.preVote.isOn {
        let origin = InputDuration(milliseconds: 0, origin: store.preVote.origin)
        built.parameters.append(
          ParameterInUse(
            name: "pre-vote", value: "off", field: origin.field, assumption: origin.assumption))
      }
    case .asynchronous, .semiSynchronous, .synchronous:
      built.note(Parameter.failover.words, store.failover)
      if kind == .asynchronous { built.note("asynchronous replication lag", store.lag) }
    case .pbft, .hotStuff, .tendermint:
      built.note("election timeout", statedElection(store, kind) ?? store.electionTimeout)
    case .multiLeader: built.note("replication interval between leaders", store.lag)
    case .leaderlessQuorum:
      let settings = built.run.settings
      let counts: [(Parameter, Int?, ProvidedFact)] = [
        (.copies, settings.copies, .copies), (.readQuorum, settings.readQuorum, .readQuorum),
        (.writeQuorum, settings.writeQuorum, .writeQuorum),
      ]
      for (parameter, count, fact) in counts {
        guard let count else { continue }
        let isStated = isDescribed && store.isStated(fact)
        var value = "\(count)"
        if parameter == .copies { value += Self.spread(built.run.deployment) }
        built.parameters.append(
          ParameterInUse(
            name: parameter.words, value: value,
            field: isStated ? "stores.\(store.name).settings" : "--set \(parameter.rawValue)",
            assumption: isStated
              ? nil : isDescribed ? "product default" : "a majority of three"))
      }
    default: break
    }
  }
}
