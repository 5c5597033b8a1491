/// A service in a choreographed saga. It runs its step when the previous step is done, and
/// compensates it when a later step has failed.
///
/// A service commits the incoming event, its effect and the next event in one local transaction, and
/// resends that event until it is acknowledged. Events go directly to the next service, without a
/// broker.
///
/// - Source: Richardson, Microservices Patterns, 2018, sections 3.3 and 4.2.1.
package struct ChoreographyNode: Process {
  package struct Policy: Sendable {
    package var resendInterval: Nanoseconds = 100_000_000
    /// Whether a service ignores an event that it has already handled.
    package var deduplicates = true

    package init() {}
  }

  package enum Event: Hashable, Sendable {
    /// All earlier steps are done.
    case advance(saga: RequestID, step: Int)
    /// All later steps are compensated or never ran.
    case retreat(saga: RequestID, step: Int)
    case finished(saga: RequestID, SagaOutcome)
  }

  package struct Envelope: Hashable, Sendable {
    package var event: Event
    package var plan: SagaPlan
    /// The node that responds to the client.
    package var initiator: NodeID

    var receiver: NodeID {
      switch event {
      case .advance(_, let step), .retreat(_, let step): plan.steps[step].service
      case .finished: initiator
      }
    }
  }

  package enum Message: Sendable {
    case event(Envelope)
    case acknowledge(Event)
  }

  package enum Timer: Hashable, Sendable {
    case resend
  }

  package typealias Request = SagaPlan
  package typealias Response = SagaOutcome

  package enum Record: Sendable {
    /// One local transaction. The first transaction of a saga has no incoming event.
    case handled(Event?, effect: SagaEffect?, next: Envelope?)
    case delivered(Event)
  }

  package struct Disk: Sendable {
    var handled: Set<Event> = []
    /// The events that are not acknowledged yet.
    package internal(set) var outbox: [Envelope] = []
    package internal(set) var effects: [SagaEffect] = []

    package init() {}
  }

  private var log: Disk
  private let id: NodeID
  private let policy: Policy
  /// The events first sent since the resend timer last fired. It is too early to resend them.
  private var recent: Set<Event> = []
  private var failures: [Event: Int] = [:]

  package init(id: NodeID, policy: Policy = Policy(), disk: Disk = Disk()) {
    self.id = id
    self.policy = policy
    log = disk
  }

  package mutating func step(
    _ input: Input<ChoreographyNode>, at now: LocalTime, effects: inout Effects<ChoreographyNode>
  ) {
    switch input {
    case .start, .timer:
      effects.sync()  // the outbox may not be durable yet
      for envelope in log.outbox where !recent.contains(envelope.event) {
        effects.send(.event(envelope), to: envelope.receiver)
      }
      recent = []
      if !log.outbox.isEmpty { effects.setTimer(.resend, after: policy.resendInterval) }
    case .request(let plan, let saga):
      let event =
        plan.steps.isEmpty
        ? Event.finished(saga: saga, .completed) : .advance(saga: saga, step: 0)
      handle(nil, effect: nil, next: Envelope(event: event, plan: plan, initiator: id), &effects)
    case .message(.event(let envelope), let from):
      receive(envelope, at: now, &effects)
      if log.handled.contains(envelope.event) {
        effects.sync()
        effects.send(.acknowledge(envelope.event), to: from)
      }
    case .message(.acknowledge(let event), _):
      guard log.outbox.contains(where: { $0.event == event }) else { return }
      record(.delivered(event), &effects)
      if log.outbox.isEmpty { effects.cancelTimer(.resend) }
    }
  }

  /// The size in a plain binary encoding. The plan is not counted, because services know it.
  package static func bytes(of message: Message) -> Int {
    if case .event = message { 40 } else { 24 }
  }

  package static func write(_ record: Record, to disk: inout Disk) {
    switch record {
    case .handled(let event, let effect, let next):
      if let event { disk.handled.insert(event) }
      if let effect { disk.effects.append(effect) }
      if let next { disk.outbox.append(next) }
    case .delivered(let event): disk.outbox.removeAll { $0.event == event }
    }
  }

  private mutating func record(_ record: Record, _ effects: inout Effects<ChoreographyNode>) {
    Self.write(record, to: &log)
    effects.persist(record)
  }

  /// Handles an event. If the service is unavailable, the sender resends the event later.
  private mutating func receive(
    _ envelope: Envelope, at now: LocalTime, _ effects: inout Effects<ChoreographyNode>
  ) {
    let event = envelope.event
    guard !log.handled.contains(event) || !policy.deduplicates else { return }
    switch event {
    case .finished(let saga, let outcome):
      handle(event, effect: nil, next: nil, &effects)
      effects.respond(outcome, to: saga)
    case .advance(let saga, let index):
      let step = envelope.plan.steps[index]
      guard isAvailable(event, failures: step.failures) else { return }
      if step.isRefused && step.kind != .retriable {
        handle(event, effect: nil, next: before(envelope, saga, index), &effects)
      } else {
        let key = SagaKey(saga: saga, step: index, isCompensation: false)
        handle(
          event, effect: SagaEffect(key: key, at: now), next: after(envelope, saga, index), &effects
        )
      }
    case .retreat(let saga, let index):
      guard isAvailable(event, failures: envelope.plan.steps[index].compensationFailures) else {
        return
      }
      let key = SagaKey(saga: saga, step: index, isCompensation: true)
      handle(
        event, effect: SagaEffect(key: key, at: now), next: before(envelope, saga, index), &effects)
    }
  }

  private mutating func isAvailable(_ event: Event, failures limit: Int) -> Bool {
    failures[event, default: 0] += 1
    return failures[event, default: 0] > limit
  }

  private func after(_ envelope: Envelope, _ saga: RequestID, _ step: Int) -> Envelope {
    var next = envelope
    next.event =
      step + 1 < envelope.plan.steps.count
      ? .advance(saga: saga, step: step + 1) : .finished(saga: saga, .completed)
    return next
  }

  private func before(_ envelope: Envelope, _ saga: RequestID, _ step: Int) -> Envelope {
    var next = envelope
    next.event =
      step > 0 ? .retreat(saga: saga, step: step - 1) : .finished(saga: saga, .compensated)
    return next
  }

  private mutating func handle(
    _ event: Event?, effect: SagaEffect?, next: Envelope?,
    _ effects: inout Effects<ChoreographyNode>
  ) {
    record(.handled(event, effect: effect, next: next), &effects)
    effects.sync()
    guard let next else { return }
    effects.send(.event(next), to: next.receiver)
    recent.insert(next.event)
    if log.outbox.count == 1 { effects.setTimer(.resend, after: policy.resendInterval) }
  }
}
