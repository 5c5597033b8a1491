import Checkers
import Quantities
import ReferenceAlgorithms

/// Drives the clients in one run of a scenario.
struct ScenarioRun<W: Workload> {
  private struct Client {
    var place: Topology.SiteID
    var node: NodeID
    /// The node for reads, if it differs from `node`.
    var reader: NodeID?
    /// The process number in the history. It changes after an operation with an unknown outcome.
    var process: Int
    var number = 0
    var open: PendingOperation?
  }

  private struct PendingOperation {
    var call: W.Call
    var called: VirtualTime
    /// An attempt number that is unique within the run, used to recognize stale timeouts and
    /// responses.
    var attempt: Int
    var request: RequestID
  }

  /// The purpose of a wakeup. The wakeup's tag also encodes the client (24 bits) and, in the higher
  /// bits, the attempt number.
  private enum WakeupPurpose: Int { case begin, again, timeout, arrival }

  private let scenario: Scenario<W>
  private var workload: W
  private var random: SeededGenerator
  private var observers: [any StepObserver<W.P>]
  private var simulator: Simulator<W.P>
  private var clients: [Client] = []
  private var idle: [Topology.SiteID: [Int]] = [:]
  private var clientOfRequest: [RequestID: Int] = [:]
  private var attempts = 0
  private var processes = 0
  private var operations: [History<W.Call, W.Answer>.Operation] = []
  private var outcomes: [ClientOutcome] = []
  private var latencies: [LatencyHistogram]
  private var timeline: Timeline
  private var answered = 0
  private var violation: String?

  init(_ scenario: Scenario<W>, seed: UInt64, observers: [any StepObserver<W.P>]) {
    self.scenario = scenario
    self.observers = observers
    workload = scenario.workload
    random = SeededGenerator(seed: seed ^ 0x5EED_0F_C11E_4715)
    simulator = Simulator(
      topology: scenario.topology, environment: scenario.environment, seed: seed,
      disk: scenario.disk, make: scenario.make)
    simulator.reportsSteps = !observers.isEmpty
    simulator.isTracing = scenario.isTracing
    latencies = scenario.topology.places.map { _ in LatencyHistogram() }
    timeline = Timeline(bucket: scenario.bucket)
  }

  @_semantics("optimize.sil.specialize.generic.never")
  mutating func complete() -> RunResult<W> {
    begin()
    var before = MessageCounts(kinds: W.P.messageKinds.count)
    if scenario.warmUp > 0 {
      advance(to: scenario.warmUp)
      before = simulator.counts
    }
    advance(to: later(scenario.duration, scenario.settling))
    for client in clients.indices { giveUp(client) }
    operations.sort { ($0.called, $0.process) < ($1.called, $1.process) }
    return RunResult(
      history: History(operations), outcomes: outcomes, latencies: latencies, timeline: timeline,
      counts: simulator.counts.since(before), answered: answered, violation: violation,
      simulator: simulator)
  }

  private mutating func begin() {
    switch scenario.clients.pace {
    case .closed:
      for place in scenario.clients.places {
        let client = addClient(at: place)
        simulator.setAlarm(tag(.begin, client, 0), at: 0)
      }
    case .open:
      for place in Set(scenario.clients.places).sorted() { scheduleArrival(at: place) }
    }
  }

  private mutating func addClient(at place: Topology.SiteID) -> Int {
    let byDistance = simulator.nodesByDistance(from: place)
    let nearest = byDistance.first(where: isAsked) ?? 0
    clients.append(
      Client(
        place: place, node: scenario.clients.firstNode ?? nearest,
        reader: scenario.clients.readers.flatMap { byDistance.first(where: $0.contains) },
        process: processes))
    processes += 1
    return clients.count - 1
  }

  /// Returns whether the client's pending operation is a read that is sent to its `reader` node.
  private func isReading(_ client: Int) -> Bool {
    guard clients[client].reader != nil, let open = clients[client].open else { return false }
    return workload.isRead(open.call)
  }

  /// The node that receives the client's pending operation.
  private func asked(_ client: Int) -> NodeID {
    let node = scenario.clients.ownNodes[clients[client].place] ?? clients[client].node
    return isReading(client) ? clients[client].reader ?? node : node
  }

  private mutating func redirect(_ client: Int, to node: NodeID) {
    if isReading(client) { clients[client].reader = node } else { clients[client].node = node }
  }

  private func isAsked(_ node: NodeID) -> Bool { scenario.clients.nodes?.contains(node) ?? true }

  private func next(after node: NodeID) -> NodeID {
    guard let nodes = scenario.clients.nodes else {
      return (node + 1) % max(1, simulator.processes.count)
    }
    return nodes.first { $0 > node } ?? nodes.first ?? node
  }

  private mutating func advance(to end: VirtualTime) {
    while violation == nil, let occurrence = simulator.next(until: end) {
      switch occurrence {
      case .stepped(let node):
        for index in observers.indices where violation == nil {
          violation = observers[index].observe(node: node, of: simulator)
        }
      case .answered(let id, let response): take(response, to: id)
      case .alarm(let tag): handleWakeup(tag)
      }
    }
  }

  private func tag(_ purpose: WakeupPurpose, _ client: Int, _ attempt: Int) -> Int {
    attempt << 26 | client << 2 | purpose.rawValue
  }

  private mutating func handleWakeup(_ tag: Int) {
    let client = tag >> 2 & 0xFF_FFFF
    let attempt = tag >> 26
    switch WakeupPurpose(rawValue: tag & 3) {
    case .begin: beginOperation(client)
    case .again where clients[client].open?.attempt == attempt: ask(client)
    case .timeout where clients[client].open?.attempt == attempt: handleTimeout(client)
    case .arrival: arrive(at: client)
    default: break
    }
  }

  /// Handles an open-loop arrival at a site.
  private mutating func arrive(at place: Topology.SiteID) {
    guard simulator.now < scenario.duration else { return }
    let client = idle[place]?.popLast() ?? addClient(at: place)
    beginOperation(client)
    scheduleArrival(at: place)
  }

  private mutating func scheduleArrival(at place: Topology.SiteID) {
    guard case .open(var rate) = scenario.clients.pace, rate > 0, rate.isFinite else { return }
    if let burst = scenario.clients.burst, (burst.from..<burst.to).contains(simulator.now) {
      rate = max(rate, burst.perSecond)
    }
    var span = DelaySampler.exponential(&random) / rate * 1e9
    // Arrivals are memoryless, so if the wait would extend into the burst, sample a new wait from
    // the start of the burst.
    if let burst = scenario.clients.burst, burst.perSecond > rate, simulator.now < burst.from,
      span > Double(burst.from - simulator.now)
    {
      let first = DelaySampler.exponential(&random) / burst.perSecond * 1e9
      span = Double(burst.from - simulator.now) + first
    }
    simulator.setAlarm(tag(.arrival, place, 0), at: later(simulator.now, nanoseconds(span)))
  }

  private mutating func beginOperation(_ client: Int) {
    guard simulator.now < scenario.duration,
      let call = workload.next(client: client, &random)
    else { return }
    clients[client].number += 1
    clients[client].open = PendingOperation(
      call: call, called: simulator.now, attempt: 0, request: -1)
    if simulator.now >= scenario.warmUp { timeline.call(at: simulator.now) }
    let interval = scenario.clients.batchInterval
    guard interval > 0 else { return ask(client) }
    ask(client, after: interval - simulator.now % interval)
  }

  private mutating func ask(_ client: Int) {
    guard let open = clients[client].open else { return }
    attempts += 1
    let request = workload.request(
      open.call, client: clients[client].process, number: clients[client].number)
    let id = simulator.submit(request, to: asked(client), from: clients[client].place)
    clientOfRequest[open.request] = nil
    clientOfRequest[id] = client
    clients[client].open?.attempt = attempts
    clients[client].open?.request = id
    simulator.setAlarm(
      tag(.timeout, client, attempts), at: later(simulator.now, scenario.clients.timeout))
  }

  private mutating func take(_ response: W.P.Response, to id: RequestID) {
    guard let client = clientOfRequest[id], let open = clients[client].open, open.request == id
    else {
      return
    }
    switch workload.reply(response, to: open.call) {
    case .done(let answer): finish(client, open, answer)
    case .failed:
      note(open, of: client, answered: nil)
      close(client)
      scheduleNext(client, after: scenario.clients.retryDelay)
    case .unknown: giveUp(client)
    case .elsewhere(let node?) where node != asked(client):
      redirect(client, to: node)
      ask(client)
    case .elsewhere: retryLater(client)
    }
  }

  /// Retries on the next node after a delay.
  private mutating func retryLater(_ client: Int) {
    guard !isPastDeadline(client) else { return giveUp(client) }
    redirect(client, to: next(after: asked(client)))
    ask(client, after: scenario.clients.retryDelay)
  }

  private mutating func ask(_ client: Int, after delay: Nanoseconds) {
    attempts += 1
    clients[client].open?.attempt = attempts
    simulator.setAlarm(tag(.again, client, attempts), at: later(simulator.now, delay))
  }

  private mutating func handleTimeout(_ client: Int) {
    redirect(client, to: next(after: asked(client)))
    if scenario.clients.retries, !isPastDeadline(client) {
      ask(client)
    } else {
      giveUp(client)
    }
  }

  private func isPastDeadline(_ client: Int) -> Bool {
    guard let deadline = scenario.clients.deadline, let open = clients[client].open else {
      return false
    }
    return simulator.now - open.called >= deadline
  }

  private mutating func note(_ open: PendingOperation, of client: Int, answered: VirtualTime?) {
    guard scenario.recordsHistory, open.called >= scenario.warmUp else { return }
    outcomes.append(
      ClientOutcome(
        place: clients[client].place, called: open.called, answered: answered,
        isRead: workload.isRead(open.call)))
  }

  private mutating func finish(_ client: Int, _ open: PendingOperation, _ answer: W.Answer) {
    if scenario.recordsHistory {
      operations.append(
        .init(
          process: clients[client].process, call: open.call, answer: answer, called: open.called,
          answered: simulator.now))
    }
    note(open, of: client, answered: simulator.now)
    if open.called >= scenario.warmUp {
      latencies[clients[client].place].add(simulator.now - open.called)
      timeline.answer(at: simulator.now)
      answered += 1
    }
    close(client)
    if case .closed(let thinking) = scenario.clients.pace { scheduleNext(client, after: thinking) }
  }

  private mutating func close(_ client: Int) {
    if let open = clients[client].open { clientOfRequest[open.request] = nil }
    clients[client].open = nil
    if case .open = scenario.clients.pace {
      idle[clients[client].place, default: []].append(client)
    }
  }

  private mutating func scheduleNext(_ client: Int, after span: Nanoseconds) {
    guard case .closed = scenario.clients.pace else { return }
    simulator.setAlarm(tag(.begin, client, 0), at: later(simulator.now, span))
  }

  /// Ends an operation with an unknown outcome. The client continues under a new process number.
  private mutating func giveUp(_ client: Int) {
    guard let open = clients[client].open else { return }
    note(open, of: client, answered: nil)
    if scenario.recordsHistory {
      operations.append(
        .init(
          process: clients[client].process, call: open.call, answer: nil, called: open.called,
          answered: .max))
    }
    clients[client].process = processes
    clients[client].number = 0
    processes += 1
    close(client)
    scheduleNext(client, after: scenario.clients.retryDelay)
  }
}

extension Simulator {
  /// Returns all nodes in ascending order of distance from `place`.
  package func nodesByDistance(from place: Topology.SiteID) -> [NodeID] {
    topology.nodes.indices.sorted {
      (topology.oneWay(place, topology.nodes[$0]), $0)
        < (topology.oneWay(place, topology.nodes[$1]), $1)
    }
  }
}

extension MessageCounts {
  /// The counts accumulated since `earlier`.
  func since(_ earlier: MessageCounts) -> MessageCounts {
    var result = self
    for kind in result.sent.indices where earlier.sent.indices.contains(kind) {
      result.sent[kind] -= earlier.sent[kind]
      result.bytes[kind] -= earlier.bytes[kind]
    }
    result.delivered -= earlier.delivered
    result.lost -= earlier.lost
    result.requests -= earlier.requests
    result.answers -= earlier.answers
    result.syncs -= earlier.syncs
    result.events -= earlier.events
    return result
  }
}

extension DelaySampler {
  private static let unit = DelaySampler(.exponential(meanMilliseconds: 1))

  /// Samples an exponential distribution with mean 1.
  package static func exponential(_ random: inout SeededGenerator) -> Double { unit.next(&random) }
}
