import Analysis
import Benchmarks
import Quantities
import ReferenceAlgorithms
import Simulation
import SystemModel

extension RunBuilder {
  func stepsRun(_ name: String, _ wanted: ProtocolKind?) throws(RunError) -> BuiltRun {
    let operation = try operation(name)
    var participants = operation.participants
    guard participants.count > 1 else {
      throw RunError("'\(name)' has only one participant, so there is nothing to coordinate")
    }
    let described = Self.protocolKind(of: operation)
    let kind = wanted ?? described
    if kind == .twoPhaseCommit, let outsider = Self.externalParticipants(operation).first {
      throw RunError(
        "two-phase commit needs a vote from every participant, but the spec does not indicate that "
          + "'\(outsider)' can vote")
    }
    if kind == .choreography, let outsider = Self.externalParticipants(operation).first {
      throw RunError(
        "choreography needs every participant to publish events, but '\(outsider)' is external")
    }
    var plan = SiteBuilder(inputs)
    let first = participants.compactMap(\.place).first
    let home = operation.clientRegions.first.flatMap { operation.entry(from: $0) } ?? first
    guard let home = home ?? assumedPlace else {
      throw RunError("'\(name)' has no service or store with a location")
    }
    let isUnplaced = first == nil && operation.servicePlaces.isEmpty
    for index in participants.indices where isUnplaced && participants[index].latency == nil {
      participants[index].place = home
    }
    plan.addNode(home)
    plan.disk = DiskModel(sync: inputs.typicalFlush)
    var places: [String: NodeID] = [:]
    for participant in participants.prefix(12) {
      let node = plan.nodes.count
      if let place = participant.place {
        plan.addNode(place)
        if let store = inputs.store(participant.name) {
          plan.disks[node] = commit(of: store)
        }
      } else {
        let latency = omitsExternalTime ? nil : participant.latency
        plan.nodes.append(
          plan.place(.outside(participant.name, latency ?? .constant(milliseconds: 0))))
        plan.disks[node] = .instant
      }
      places[participant.name] = node
    }
    plan.addClients(of: operation, near: home, isServedThere: true)
    var settings = ProtocolSettings()
    settings.steps = operation.commands.compactMap { command in
      places[command.participant].map { .init(node: $0, canBeUndone: command.canBeUndone) }
    }
    if kind == .twoPhaseCommit {
      settings.persistsDecision =
        !forgetsDecisions && (described != kind || !operation.losesProgress)
    }
    var built = BuiltRun(
      run: ProtocolRun(kind, on: plan.site, settings: settings),
      pauseMilliseconds: inputs.pause.milliseconds)
    built.note("coordinator disk flush", inputs.flush)
    built.statedRate = rate(of: name)
    built.assumesPlace = isUnplaced
    built.run.load.keys = .max
    setKeys(of: name, &built)
    built.run.load.deadline = nanoseconds(operation.deadlineMilliseconds ?? 5_000)
    return built
  }

  /// Returns the names of the external participants, which only respond to calls and cannot vote in
  /// a two-phase commit.
  static func externalParticipants(_ operation: OperationInputs) -> [String] {
    operation.participants.filter { $0.place == nil && $0.latency != nil }.map(\.name)
  }

  /// The protocol that the spec uses to coordinate the steps.
  static func protocolKind(of operation: OperationInputs) -> ProtocolKind {
    switch operation.coordination {
    case .twoPhaseCommit? where externalParticipants(operation).isEmpty: .twoPhaseCommit
    case .sagaChoreography?
    where externalParticipants(operation).isEmpty && !operation.losesProgress:
      .choreography
    case .sagaOrchestration?, .sagaChoreography?, .tryConfirmCancel?:
      operation.losesProgress ? .stepAfterStep : .saga
    // If some participants cannot vote, two-phase commit degrades to sequential steps.
    default: operation.progress == .durable ? .saga : .stepAfterStep
    }
  }

  func eventRun(_ name: String, _ wanted: ProtocolKind?) throws(RunError) -> BuiltRun {
    let operation = try operation(name)
    guard let publication = operation.publication else {
      throw RunError("'\(name)' does not publish an event to a store")
    }
    let broker = try store(publication.store, needsLocation: assumedPlace == nil)
    let described: [PublishingPattern?: ProtocolKind] = [
      .dualWrite: .dualWrite, .cdc: .changeCapture,
    ]
    let kind = wanted ?? described[publication.pattern] ?? .outbox
    let rows = operation.stores.compactMap { inputs.store($0) }.first { !$0.nodes.isEmpty }
    guard let home = rows?.nodes.first ?? operation.servicePlaces.first ?? assumedPlace
    else { throw RunError("'\(name)' does not write to a store with a location") }
    var plan = SiteBuilder(inputs)
    plan.addNode(home)
    plan.addNode(broker.nodes.first ?? home)
    plan.addNode(home)
    plan.disk = DiskModel(sync: inputs.typicalFlush)

    // The service's disk stands in for its database, so add the round trip to the database to each
    // flush.
    let trip = inputs.roundTrip(from: operation.entry(from: home.region) ?? home, to: home)
      .medianMilliseconds
    plan.disks[0] = DiskModel(
      sync: .shifted(byMilliseconds: trip, rows.map(commit)?.sync ?? plan.disk.sync), overlaps: true
    )
    plan.disks[1] = commit(of: broker)
    plan.addClients(of: operation, near: home, isOwn: broker.isOneOfMany)
    var built = BuiltRun(
      run: ProtocolRun(kind, on: plan.site), pauseMilliseconds: inputs.pause.milliseconds)
    built.note("disk flush", rows?.flushMedian ?? inputs.flush)
    built.assumesPlace = broker.nodes.isEmpty || rows == nil && operation.servicePlaces.isEmpty
    built.run.settings.work = 5_000_000
    built.statedRate = rate(of: name)
    return built
  }

  func lockRun(_ name: String, _ wanted: ProtocolKind?) throws(RunError) -> BuiltRun {
    guard let lock = inputs.coordination(name) else {
      throw RunError("the spec has no coordination entry '\(name)'")
    }
    guard let keeper = lock.store else {
      throw RunError("'\(name)' does not specify its store")
    }
    let store = try store(keeper)
    guard let service = store.nodes.first else { throw RunError("'\(keeper)' has no location") }
    var plan = SiteBuilder(inputs)
    plan.addNode(service)
    plan.addNode(lock.resource?.place ?? service)
    var holders = store.nodes
    for place in inputs.zones(nearest: service) where !holders.contains(place) {
      holders.append(place)
    }
    while holders.count < lock.holders { holders.append(service) }
    for place in holders.prefix(lock.holders) { plan.addNode(place) }
    plan.clients = Array(plan.nodes.dropFirst(2))
    plan.disk = DiskModel(sync: store.flush)
    var settings = ProtocolSettings()
    settings.term = max(1_000_000, nanoseconds(lock.term.milliseconds))
    settings.renewal = max(500_000, nanoseconds(lock.renewal.milliseconds))
    settings.work = 20_000_000
    var built = BuiltRun(
      run: ProtocolRun(
        wanted ?? (lock.isFenced ? .fencedLease : .lease), on: plan.site, settings: settings),
      pauseMilliseconds: inputs.pause.milliseconds)
    // Simulate short jobs, but keep the lock holder busy for the same fraction of time as in the
    // spec. That fraction matters because a pause causes a stale write only during a job.
    let busy = busyShare(of: name)
    built.run.load.perSecondBeforeFault =
      (busy ?? 0.4) * 1e9 / Double(settings.work) / Double(lock.holders)
    built.parameters.append(
      ParameterInUse(
        name: "share of time that the holder works", value: MetricValue.percent(busy ?? 0.4),
        field: "operations[].duration", assumption: busy == nil ? "default workload" : nil))
    built.note("lease duration", lock.term)
    built.note("renewal interval", lock.renewal)
    built.note("longest pause", inputs.pause)
    built.note("disk flush", store.flushMedian)
    return built
  }

  func detectionRun(_ name: String, _ wanted: ProtocolKind?) throws(RunError) -> BuiltRun {
    guard let detection = inputs.detection(name) else {
      throw RunError("the spec has no failure detector '\(name)'")
    }
    guard let first = detection.places.first else {
      throw RunError("'\(name)' does not monitor a component with a location")
    }
    var plan = SiteBuilder(inputs)
    var members = placement ?? detection.places
    for place in inputs.zones(nearest: first) where members.count < 3 && !members.contains(place) {
      members.append(place)
    }
    while members.count < 3 { members.append(first) }
    for place in members.prefix(ProtocolKind.maxNodes) { plan.addNode(place) }
    var settings = ProtocolSettings()
    settings.interval = max(1_000_000, nanoseconds(detection.interval.milliseconds))
    settings.missed = detection.missed
    settings.phi = detection.phi.value
    settings.phiFit = detection.isGossiped ? .gossip : .akka
    let described: ProtocolKind =
      switch detection.method {
      case .phiAccrual?: .phiAccrual
      case .swim?: .swim
      case .gossip?: .gossip
      default: .heartbeat
      }
    if [.gossip, .swim].contains(described) {
      settings.gossipTimeout = detection.timeoutMilliseconds.map(nanoseconds)
    }
    var built = BuiltRun(
      run: ProtocolRun(wanted ?? described, on: plan.site, settings: settings),
      pauseMilliseconds: inputs.pause.milliseconds)
    built.note("heartbeat interval", detection.interval)
    note(detection, &built)
    built.note("longest pause", inputs.pause)
    if members.count > plan.nodes.count {
      built.parameters.append(
        ParameterInUse(
          name: "simulated members", value: "\(plan.nodes.count) of \(members.count)",
          field: "failure_detection.\(name).watches", assumption: nil))
    }
    return built
  }

  /// Records the parameter that determines when the failure detector suspects a member.
  private func note(_ detection: DetectionInputs, _ built: inout BuiltRun) {
    let settings = built.run.settings
    let field = "failure_detection.\(detection.name)"
    if built.run.kind == .phiAccrual {
      let fit =
        settings.phiFit == .gossip
        ? "assuming exponential intervals"
        : "assuming normally distributed intervals and tolerating a 3 s pause"
      built.parameters.append(
        ParameterInUse(
          name: "φ threshold", value: "\(settings.phi), \(fit)",
          field: detection.phi.field, assumption: detection.phi.isStated ? nil : "phi-threshold"))
    } else if built.run.kind == .heartbeat, let timeout = detection.timeoutMilliseconds {
      built.parameters.append(
        ParameterInUse(
          name: "suspicion timeout", value: BuiltRun.text(timeout),
          field: "\(field).timeout", assumption: nil))
    } else if built.run.kind == .heartbeat, detection.missed != 3 {
      // List the number of missed heartbeats only if it differs from the default of three.
      built.parameters.append(
        ParameterInUse(
          name: Parameter.missed.words, value: "\(detection.missed)", field: "\(field).missed",
          assumption: nil))
    }
  }
}

extension OperationInputs {
  /// Whether an operation's progress is lost on restart.
  fileprivate var losesProgress: Bool { progress == .memory || progress == .nowhere }
}
