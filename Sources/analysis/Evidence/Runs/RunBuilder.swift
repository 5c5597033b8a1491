import Algorithms
import Analysis
import Benchmarks
import Budgets
import Quantities
import ReferenceAlgorithms
import Simulation
import SystemGraph
import SystemModel

/// Builds protocol simulations for the components of a spec.
///
/// A store with more nodes than replicas is reduced to the replicas of one item. A log with in-sync
/// replicas is a primary that waits for its standbys. A multi-step operation contacts each store or
/// service once per step. Primary-backup and leaderless stores do not deduplicate requests, so
/// their clients retry only after the timeout.
package struct RunBuilder: Sendable {
  let inputs: SimulationInputs
  let graph: Graph
  let rates: [String: OperationRate]
  /// Overrides the spec's locations for a store's replicas or a failure detector's members.
  var placement: [Place]?
  /// The location to assume for stores that have none, when simulating a transaction or an event.
  var assumedPlace: Place?
  /// Whether external services respond at once. Their variance would hide the cost of coordination.
  var omitsExternalTime = false
  /// Whether the coordinator of a two-phase commit keeps no log, whatever the spec says.
  var forgetsDecisions = false
  /// Whether a Byzantine protocol may run on the spec's validators even if they are too few to
  /// tolerate a fault.
  var allowsTooFewValidators = false

  package init(_ analysis: Analysis) {
    (inputs, graph) = (analysis.simulationInputs, analysis.facts.graph)
    rates = analysis.budgets.rates
  }

  /// Builds the fault-free run for a target.
  ///
  /// - Throws: ``RunError`` if the spec lacks information that the run needs.
  package func run(_ target: RunTarget) throws(RunError) -> BuiltRun {
    var built: BuiltRun
    switch target.subject {
    case .store(let store, let operation):
      let copies = target.changes.last { $0.parameter == .copies }.map { Int($0.value) }
      let nodes = target.changes.last { $0.parameter == .nodes }.map { Int($0.value) }
      built = try storeRun(store, operation, target.kind, copies: copies, nodes: nodes)
    case .steps(let operation): built = try stepsRun(operation, target.kind)
    case .event(let operation): built = try eventRun(operation, target.kind)
    case .coordination(let name): built = try lockRun(name, target.kind)
    case .detection(let name): built = try detectionRun(name, target.kind)
    }
    for change in target.changes {
      built.apply(change)
    }
    let set = target.changes.map(\.parameter)
    if set.contains(.minimumStandbys), !set.contains(.standbys) {
      // With an in-sync replica set, a write waits for every in-sync replica.
      built.run.settings.standbysAwaited = max(1, built.run.deployment.nodes.count - 1)
    }
    if let problem = built.problem(with: target.changes) { throw RunError(problem) }
    built.load()
    built.run.allowsTooFewValidators = allowsTooFewValidators
    if let refusal = built.run.validationError { throw RunError(refusal) }
    return built
  }

  func operation(_ name: String) throws(RunError) -> OperationInputs {
    guard let operation = inputs.operation(name) else {
      throw RunError("the spec has no operation '\(name)'")
    }
    return operation
  }

  func store(_ name: String, needsLocation: Bool = true) throws(RunError) -> StoreInputs {
    guard let store = inputs.store(name) else { throw RunError("the spec has no store '\(name)'") }
    guard !store.nodes.isEmpty || !needsLocation else {
      throw RunError("'\(name)' lists no replicas, so its location is unknown")
    }
    return store
  }
}

/// The reason that a run cannot be built.
package struct RunError: Error, Sendable, Hashable {
  /// The error message, as a sentence without a final period.
  package let message: String

  init(_ message: String) { self.message = message }
}

/// A run and the inputs that it was built from.
package struct BuiltRun: Sendable {
  /// The run, without any faults.
  package var run: ProtocolRun
  /// The parameters, each with its origin.
  package var parameters: [ParameterInUse] = []
  /// The longest process pause.
  var pauseMilliseconds: Double
  /// The nodes that the protocol needs in addition to those in the spec.
  package var added: [String] = []
  /// The number of operations per client region, if the run is shortened.
  var calls: Double?
  /// The operations per second that the spec gives.
  var statedRate: Double?
  /// Whether the workload's key distribution comes from the spec instead of a default.
  var hasStatedKeys = false
  /// Whether a store's location was assumed because the spec gives none.
  var assumesPlace = false
  /// How a standby in another region replaces the primary.
  var regionFailover = RegionFailover.ordinary

  enum RegionFailover: Sendable {
    case ordinary, never
    /// The standby is promoted after a delay, even if it lacks acknowledged writes.
    case forced(after: Nanoseconds)
  }

  mutating func note(_ name: String, _ value: InputDuration) {
    parameters.append(
      ParameterInUse(
        name: name, value: Self.text(value.milliseconds), field: value.field,
        assumption: value.assumption))
  }

  static func text(_ milliseconds: Double) -> String {
    ValueText.time(.nanoseconds(nanoseconds(milliseconds)))
  }

  /// Overrides a parameter from the spec.
  mutating func apply(_ change: ParameterChange) {
    let count = Int(min(change.value, 1_000))
    let span = nanoseconds(change.value)
    switch change.parameter {
    case .heartbeat: run.settings.heartbeat = span
    case .electionTimeout: run.settings.electionTimeout = span...2 * span
    case .failover:
      run.settings.failoverTimeout = span
      if case .forced = regionFailover { regionFailover = .forced(after: span) }
      parameters.removeAll { $0.name == ParameterInUse.regionFailover }
    case .flush:
      run.deployment.disk = DiskModel(sync: .constant(milliseconds: change.value))
      run.deployment.disks = [:]
    case .standbys: run.settings.standbysAwaited = count
    case .minimumStandbys: run.settings.minStandbys = count
    case .copies: run.settings.copies = count
    case .nodes: break  // applied when the nodes are placed
    case .readQuorum: run.settings.readQuorum = count
    case .writeQuorum: run.settings.writeQuorum = count
    case .lag: (run.settings.lag, run.settings.replicationInterval) = (span, max(1_000_000, span))
    case .term: (run.settings.term, run.settings.renewal) = (span, span / 3)
    case .pause: pauseMilliseconds = change.value
    case .interval: run.settings.interval = max(1_000_000, span)
    case .missed: run.settings.missed = count
    case .calls: calls = Double(count)
    }
    let value = change.text.split(separator: "=").last.map(String.init) ?? ""
    parameters.removeAll { $0.name == change.parameter.words }
    parameters.append(
      ParameterInUse(name: change.parameter.words, value: value, field: "--set", assumption: nil))
  }

  /// Returns the reason that a parameter override is invalid, or `nil` if all overrides are valid.
  func problem(with changes: [ParameterChange]) -> String? {
    let (settings, nodes) = (run.settings, run.deployment.nodes.count)
    let copies = min(settings.copies ?? nodes, nodes)
    for change in changes {
      let name = "'--set \(change.text)'"
      guard change.parameter.applies(to: run.kind) else {
        return "\(name) has no effect on \(run.kind.rawValue)"
      }
      let count = Int(min(change.value, 1_000))
      switch change.parameter {
      case .copies where count > nodes: return "\(name) is too high: there are \(nodes) nodes"
      case .readQuorum where count > copies, .writeQuorum where count > copies:
        return "\(name) is too high: there are \(copies) replicas of each item"
      case .standbys where count > nodes - 1, .minimumStandbys where count > nodes - 1:
        return "\(name) is too high: the number of standbys is \(nodes - 1)"
      default: break
      }
    }
    return nil
  }

  /// The longest time that the protocol may need to recover from a fault.
  var recovery: Nanoseconds {
    let settings = run.settings
    let trip = 4 * run.longestRoundTrip
    switch run.kind {
    case .raft, .multiPaxos, .flexiblePaxos:
      return 2 * (settings.electionTimeout.upperBound + settings.blockInterval) + trip
        + 1_000_000_000
    case .asynchronous, .semiSynchronous, .synchronous:
      return settings.failoverTimeout + settings.failoverTimeout / 3 + trip + 2_000_000_000
    case .pbft, .hotStuff, .tendermint:
      return 2 * (settings.electionTimeout.upperBound + settings.blockInterval) + 8 * trip
        + 3_000_000_000
    case .gossip: return run.gossipSilence / 2 * 3 + 5 * settings.interval + trip
    case .fencedLease, .lease: return 2 * settings.term + trip + 1_000_000_000
    case .phiAccrual: return settings.phiSilence / 2 * 3 + 5 * settings.interval + trip
    case .heartbeat:
      return Nanoseconds(settings.missed + 8) * settings.interval + trip + 1_000_000_000
    case .swim: return 30 * settings.interval + (settings.gossipTimeout ?? 0) + trip
    default: return trip + 3_000_000_000
    }
  }

  /// The fraction of a region's load that comes from each client location.
  var clientShare: Double {
    Double(max(1, clientRegions.count)) / Double(max(1, run.deployment.clients.count))
  }

  /// The client regions, in order and without duplicates.
  var clientRegions: [String] {
    Array(run.deployment.clients.map(name).uniqued())
  }

  /// The client regions, with the one nearest to the first node first.
  var clientRegionsByDistance: [String] {
    let site = run.deployment
    guard let leader = site.nodes.first else { return clientRegions }
    let clients = site.clients.sorted {
      site.paths[$0][leader].roundTrip < site.paths[$1][leader].roundTrip
    }
    return Array(clients.map(name).uniqued())
  }

  /// The sites of the nodes.
  var sites: [Simulation.Topology.SimulatedSite] {
    run.deployment.nodes.map { run.deployment.places[$0] }
  }

  /// The locations of a store's nodes.
  var places: [Place] { sites.map { Place($0.zone) } }

  private func name(of client: Int) -> String {
    run.deployment.places[client].origin ?? run.deployment.places[client].region
  }

  private mutating func shorten(to calls: Double) {
    run.load.duration = max(1_000_000_000, nanoseconds(calls / 30 * 1000))
    guard run.kind.family == .replication else { return }
    // The first node is elected at once, so the warm-up need not outlast an election timeout.
    run.load.warmUp = min(run.load.warmUp, 500_000_000 + 8 * run.longestRoundTrip)
    parameters.removeAll { $0.name == RunBuilder.load }
    if run.load.judged == .writes { run.load.reads = 0 }
    // Ensure that writes are in flight when a fault occurs, whatever rate the spec gives.
    run.load.perSecondBeforeFault = max(80, calls) / Double(max(1, run.deployment.clients.count))
  }

  /// Sets the load and durations for a fault-free run.
  mutating func load() {
    // Warm up for two election timeouts, so that a leader exists before the measurement starts.
    run.load.warmUp = min(
      max(2_000_000_000, 2 * run.settings.electionTimeout.upperBound), 90_000_000_000)
    if run.kind.family == .replication, run.kind != .raft, run.kind != .multiPaxos,
      run.kind != .flexiblePaxos
    {
      run.load.warmUp = 2_000_000_000
    }
    run.load.duration = 20_000_000_000
    run.load.perSecond = 30 * clientShare
    run.load.deadline = max(
      run.load.deadline,
      (run.kind.isByzantine ? 12 : 6) * run.longestRoundTrip
        + 2 * run.settings.blockInterval)
    run.load.settling = run.load.deadline + 1_000_000_000
    // Give the event relay time to publish its backlog, so that a late event does not count as
    // lost.
    if run.kind.family == .publication { run.load.settling += 60_000_000_000 }
    if ![.lock, .detection].contains(run.kind.family) { setLoadBeforeFault() }
    if let calls { shorten(to: calls) }
    if run.kind.family == .lock {
      run.load.perSecond = run.load.perSecondBeforeFault
    }
    if run.kind.family == .detection {
      run.load.duration = max(20_000_000_000, 20 * run.settings.interval)
      run.load.warmUp = max(2_000_000_000, 5 * run.settings.interval)
    }
  }
}

extension Parameter {
  /// Whether the parameter affects the protocol.
  func applies(to kind: ProtocolKind) -> Bool {
    let hasPrimary = kind.hasPrimary
    let votes = [.raft, .multiPaxos, .flexiblePaxos].contains(kind)
    return switch self {
    case .heartbeat: votes || hasPrimary
    case .electionTimeout: votes || kind.isByzantine
    case .failover: hasPrimary
    case .flush: kind.family != .detection
    case .standbys: hasPrimary && kind != .asynchronous
    case .minimumStandbys: kind == .semiSynchronous
    case .copies, .nodes: kind.family == .replication
    case .readQuorum, .writeQuorum: kind == .leaderlessQuorum
    case .lag: kind == .asynchronous || kind == .multiLeader
    case .term: kind.family == .lock
    case .pause: true
    case .interval: kind.family == .detection
    case .missed: kind == .heartbeat || kind == .gossip
    case .calls: kind.family != .lock && kind.family != .detection
    }
  }

  /// The display name.
  var words: String {
    switch self {
    case .heartbeat: "heartbeat"
    case .electionTimeout: "election timeout"
    case .failover: "failover timeout"
    case .flush: "disk flush"
    case .standbys: "standbys that a write waits for"
    case .minimumStandbys: "minimum standbys per write"
    case .copies: "replicas per item"
    case .nodes: "minimum number of nodes"
    case .readQuorum: "read quorum"
    case .writeQuorum: "write quorum"
    case .lag: "asynchronous replication lag"
    case .term: "lease duration"
    case .pause: "longest pause"
    case .interval: "heartbeat interval"
    case .missed: "missed heartbeats"
    case .calls: "operations per region"
    }
  }
}
