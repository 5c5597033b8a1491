import SystemGraph
import SystemModel

private enum Trigger: String, CaseIterable {
  case request, webhook, message, schedule, poll

  init(_ trigger: OperationPlan.Trigger) {
    self =
      switch trigger {
      case .request: .request
      case .webhook: .webhook
      case .message: .message
      case .schedule: .schedule
      case .poll: .poll
      }
  }
}

extension Lowering {
  static let operation = structure + load + safeguards + requirements

  private static let structure: [Trait<OperationNode>] = [
    .list(.operation, "operations", "The operation itself.") { $1.operations([$0]) },
    .list(.item, "items", "What it writes and reads.") { $1.items($0.writes + $0.reads) },
    .word(
      "trigger", "What starts it.", from: "operations.*.polls.data", "operations.*.consumes.*.",
      "operations.*.fires_on", "operations.*.called_by"
    ) { Trigger($0.plan.trigger) },
    .list(.item, "reads", "The items that it reads.", from: "operations.*.reads.*.") {
      $1.items($0.reads)
    },
    .list(
      .item, "state_reads", "The items whose status it tests in a read.",
      from: "operations.*.reads.*.state", "operations.*.polls.state"
    ) { $1.items($0.plan.reads.filter { !$0.states.isEmpty }.map(\.item)) },
    .list(.item, "polled", "The item whose rows it selects by their status, if any.") {
      guard case .poll(let item, _) = $0.plan.trigger,
        $0.value.polls?.value.state.isEmpty == false
      else { return [] }
      return $1.items([item])
    },
    .flag("searches", "It searches by text or by vector.", from: "operations.*.reads.*.query") {
      $0.plan.reads.contains { [.text, .vector].contains($0.query.value) }
    },
    .list(.item, "writes", "The items that it writes.", from: "operations.*.writes.*.") {
      $1.items($0.writes)
    },
    .list(.item, "local_writes", "Those that no other service owns.", from: "operations.*.service")
    {
      operation, subjects in
      subjects.items(
        operation.writes.filter { subjects.ownership.remoteOwner(of: $0, for: operation) == nil })
    },
    .list(.write, "updates", "Its writes.") { $1.parts(.write, of: $0) },
    .list(.call, "calls", "Its calls.", from: "operations.*.calls") { $1.parts(.call, of: $0) },
    .list(.operation, "callers", "The operations that call it.", from: "operations.*.invokes") {
      $1.operations($1.callers[$0.name] ?? [])
    },
    .list(.service, "senders", "The services that call it.") {
      $1.named(.service, $0.value.calledBy.values.map(\.text))
    },
    .names("events", "The events that it publishes.", from: "operations.*.publishes.*.") {
      $0.publishes.map(\.event)
    },
    .names("consumed", "The events that it consumes.") { $0.consumes.map(\.event) },
    .list(.operation, "producers", "The operations whose events it consumes.") {
      operation, subjects in
      subjects.operations(operation.consumes.flatMap { subjects.publishers[$0.event] ?? [] })
    },
    .list(.service, "services", "The service that runs it, if it names one.") {
      $1.named(.service, [$0.service?.name].compactMap(\.self))
    },
    .flag("follows", "A user runs it just after a write.", from: "operations.*.follows") {
      !$0.value.follows.isEmpty
    },
    .flag("holds_lock", "It runs under a declared lock.", from: "operations.*.holds") {
      $0.plan.lock.value != nil
    },
    .list(.name, "blueprints", "The use of a blueprint that defines it, if any.", from: "uses") {
      operation, subjects in
      let use = subjects.graph.description.blueprints.owner(of: operation.name, in: "operations")
      return use.map { [subjects.name($0.name)] } ?? []
    },
    .list(.region, "clients", "Where its clients are.", from: "operations.*.from") {
      $1.named(.region, $1.geography.clients(of: $0, in: $1.graph))
    },
    .list(.region, "entries", "The data centers at which its requests arrive.") {
      $1.named(.region, $1.geography.entries(of: $0, in: $1.graph))
    },
    .list(
      .region, "near_regions",
      "The data centers that all its clients reach within nine tenths of its latency target."
    ) { operation, subjects in
      let geography = subjects.geography
      let target = operation.plan.requirements.latency?.value.tail?.inSeconds ?? .infinity
      let entries = geography.entries(of: operation, in: subjects.graph)
      return subjects.named(
        .region,
        geography.dataCenters.filter { region in
          entries.allSatisfy {
            $0 == region || geography.roundTrip($0, region) ?? Geography.shortTrip < 0.9 * target
          }
        })
    },
    .list(.region, "assumed_clients", "Its clients' regions, if they are assumed.") {
      operation, subjects in
      let isAssumed =
        operation.clientRegions.isEmpty
        || subjects.graph.description.assumedClients.contains(operation.name)
      let regions = subjects.geography.clients(of: operation, in: subjects.graph)
      return isAssumed ? subjects.named(.region, regions) : []
    },
  ]

  private static let load: [Trait<OperationNode>] = [
    .number(
      "rate", "Its items per second at the peak, stated or passed on.", from: "operations.*.rate",
      "system.scale.peak_rate"
    ) { $1.facts.budgets.rates[$0.name]?.items },
    .number("run_rate", "Its runs per second, a batch being one.", from: "operations.*.batch") {
      $1.facts.budgets.rates[$0.name]?.runs
    },
    .number(
      "average_share", "Its average rate as a share of the peak, if a daily volume gives it.",
      from: "operations.*.per_day"
    ) { $1.facts.budgets.rates[$0.name]?.averageShare },
    .count("burst", "The items that fall due at once.", from: "operations.*.burst") {
      $0.value.burst?.value
    },
    .count("fan_out", "Its calls or messages for each run.", from: "operations.*.fan_out") {
      $0.value.fanOut?.value
    },
    .count("pushes", "The clients that each run is pushed to.", from: "operations.*.pushes") {
      $0.value.pushes?.value
    },
    .count("rows_read", "The stated rows that one run reads.", from: "operations.*.reads.*.rows") {
      $0.plan.reads.compactMap(\.rows.value).max()
    },
    .time("period", "The time between its runs.", from: "operations.*.every") { $0.period?.value },
    .time("duration", "The time of one run.", from: "operations.*.duration") { $0.duration },
  ]

  private static let safeguards: [Trait<OperationNode>] = [
    .flag(
      "is_repeated", "A client or a user repeats it.", from: "operations.*.retries.attempts",
      "operations.*.repeated_by_users"
    ) {
      $0.value.repeatedByUsers?.value == true
        || $0.value.retries.map { $0.value.attempts?.value != .atMost(1) } ?? false
    },
    .names("idempotency_keys", "Its declared key, if any.", from: "operations.*.idempotency_key") {
      [$0.plan.idempotencyKey.value].compactMap(\.self)
    },
    .list(.item, "key_scope", "The item for whose rows its declared key stays the same, if any.") {
      $1.items([$0.value.key?.value.entity?.value].compactMap(\.self).compactMap($1.graph.item))
    },
    .flag("idempotent", "It is declared safe to repeat.", from: "operations.*.idempotent") {
      $0.value.idempotent?.value == true
    },
    .words("tolerates", "What is harmless to it.", from: "operations.*.tolerates") {
      $0.value.tolerates.values
    },
    .word(
      "coordinated_by", "The declared protocol of its steps.", from: "operations.*.coordinated_by"
    ) { $0.value.coordinatedBy?.value },
    .flag("lists_steps", "The spec gives the order of its steps.", from: "operations.*.do") {
      !$0.value.steps.isEmpty
    },
    .names("early_commits", "The declared steps that write before a call with an effect.") {
      operation in
      let steps = operation.plan.steps
      return steps.prefix(steps.lastIndex { !$0.effectCalls.isEmpty } ?? 0)
        .filter { !$0.writes.isEmpty && $0.calls.isEmpty }.compactMap(\.listed?.name.value)
    },
    .word(
      "published_by", "How it is declared to publish.", from: "operations.*.publishes.*.via"
    ) { $0.publishes.lazy.compactMap(\.via.value).first },
    .limit("timeout", "When its caller stops waiting.", from: "operations.*.timeout") {
      $0.value.timeout?.value
    },
    .flag("has_fallback", "It has a declared fallback.", from: "operations.*.fallback") {
      $0.value.fallback?.value.isPresent == true
    },
  ]

  /// `RequirementCoverage` reports the stated requirements, so these traits name no keys.
  private static let requirements: [Trait<OperationNode>] = [
    .words("own_requirements", "The requirements that it states itself.") {
      $0.value.requirements?.value.statedKinds ?? []
    },
    .word("model", "The required consistency model.") { $0.plan.requirements.consistency?.value },
    .limit("staleness", "The greatest age of what it reads.") {
      $0.plan.requirements.staleness?.value.duration
    },
    .flag("accepts_stale", "It states that it may read old values.") {
      $0.plan.requirements.staleness?.value.duration ?? .zero > .zero
    },
    .flag("states_session", "It requires a session guarantee.") {
      !$0.plan.requirements.session.isEmpty
    },
    .word("ordering", "The required order, or its producer's.", from: "operations.*.commutative") {
      $0.plan.requirements.ordering?.value
    },
    .word("atomicity", "The required atomicity.") { $0.plan.requirements.atomicity?.value },
    .word("on_partition", "What it must do in a partition.") {
      $0.plan.requirements.onPartition?.value
    },
    .number("availability", "Its availability target.") { operation, _ in
      operation.plan.requirements.availability?.value.fraction
    },
    .limit("latency", "Its latency target at the tail.") {
      $0.plan.requirements.latency?.value.tail
    },
    .flag("states_data_loss", "It has an RPO.") { $0.plan.requirements.dataLoss != nil },
    .limit("data_loss", "Its RPO.") { $0.plan.requirements.dataLoss?.value.duration },
    .limit("recovery_time", "Its RTO.") { $0.plan.requirements.recoveryTime?.value },
    .word("survive", "The failure that it must survive.") { $0.plan.requirements.survive?.value },
    .count("faults", "The node failures that it must tolerate.") {
      $0.plan.requirements.tolerateFaults?.value
    },
    .flag("byzantine", "Those nodes may lie.") { $0.plan.requirements.byzantine?.value == true },
    .flag("states_exactly_once", "It says whether it must take effect once.") {
      $0.plan.requirements.exactlyOnce != nil
    },
    .flag("exactly_once", "It must take effect once.") {
      $0.plan.requirements.exactlyOnce?.value == true
    },
    .limit("deadline", "When its work must be done.") { $0.plan.requirements.deadline?.value },
  ]
}

extension Requirements {
  /// The requirements that are stated and ask for something.
  var statedKinds: [RequirementKind] {
    let waived: [RequirementKind: Bool] = [
      .byzantine: byzantine?.value == false, .exactlyOnce: exactlyOnce?.value == false,
      .ordering: ordering?.value == .unordered, .atomicity: atomicity?.value == .notRequired,
      .staleness: staleness?.value.duration == .endless, .session: session.isEmpty,
      .dataLoss: dataLoss?.value.duration == .endless, .tolerateFaults: tolerateFaults?.value == 0,
    ]
    return statedFields.compactMap { RequirementKind(rawValue: Self.fields[$0.index].key) }
      .filter { waived[$0] != true }
  }
}
