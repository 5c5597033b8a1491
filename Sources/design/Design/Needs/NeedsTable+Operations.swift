import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The requirements that the table can answer.
enum RequirementKey: String {
  case availability, latency, survive, consistency, staleness, session, ordering, atomicity,
    deadline,
    byzantine
  case dataLoss = "data_loss"
  case recoveryTime = "recovery_time"
  case tolerateFaults = "tolerate_faults"
  case onPartition = "on_partition"
  case exactlyOnce = "exactly_once"

  /// Whether the steps of an operation decide it, and not its stores.
  var dependsOnProtocol: Bool { [.exactlyOnce, .atomicity, .ordering, .deadline].contains(self) }
}

/// The needs of operations.
extension NeedsTable {
  func answer(_ need: StatedNeed, of operation: OperationNode) -> Answer? {
    switch need.key {
    case _ where need.path[2] == "requirements":
      requirement(need.key, of: operation, isInherited: false)
        ?? RequirementKey(rawValue: need.key).map { _ in
          .met("It does not apply to what this operation does.")
        }
    case "repeated_by_users", "once_per":
      requirement("exactly_once", of: operation, isInherited: false)
    case "follows": requirement("session", of: operation, isInherited: false)
    case "not_before": step(for: operation.name, topic: "waits")
    case "pushes":
      budget(.pushes, of: [operation.service ?? operation]).flatMap {
        $0.status == .missed ? $0 : nil
      } ?? step(for: operation.name, topic: "pushes")
    case "progress", "coordinated_by": atomicity(of: operation)
    case "burst": burst(of: operation)
    default: nil
    }
  }

  /// Returns `nil` if a requirement does not apply to the operation.
  func requirement(_ name: String, of operation: OperationNode, isInherited: Bool) -> Answer? {
    guard let key = RequirementKey(rawValue: name) else { return nil }
    if let design = target.blueprints.owning(operation.name), key.dependsOnProtocol {
      // A deadline of the system is about background work.
      if key == .deadline, isInherited, design.text.needs[name] == nil { return nil }
      return answer(to: name, by: design)
    }
    let kind = key == .session ? .consistency : RequirementKind(rawValue: name)
    let miss = target.score.misses.first {
      $0.subject == operation.name && $0.requirement == kind?.rawValue
    }
    if key == .latency, miss != nil, let callees = deferredCalls(of: operation.name) {
      return .yours(
        "The outline takes the call to \(callees) out of the request. The rest is not estimated.")
    }
    if let miss, miss.size > 0 { return answer(miss) }
    // An estimate of time has no term for the queue at a row that is over its budget.
    if [.latency, .deadline].contains(key),
      let row = budget(.hotKey, of: operation.reads + operation.writes), row.status == .missed
    {
      return .missed("Requests queue for one row. \(row.how)", figure: row.figure)
    }
    if [.latency, .deadline].contains(key),
      let spread = target.choices.first(where: {
        $0.subject == operation.name && $0.id == "lock-tested-row" && $0.problem != nil
      })
    {
      return .yours("\(spread.problem ?? "") The estimate holds only with the copies of that row.")
    }
    if key == .recoveryTime, operation.isRequest || !isInherited,
      let outage = target.score.misses.first(where: {
        $0.subject == operation.name && $0.requirement == "survive" && $0.size > 1
      })
    {
      return answer(outage)
    }
    if let miss, miss.risk > 0 { return .notDesigned(English.capitalized(miss.reason) + ".") }
    let index = graph.description.operations.position(of: operation.name)!
    let numbers = analysis.numbers.operations[index]
    let verdict = verdicts[index].first { $0.kind == kind }
    // The system's uptime targets are about requests. Background work catches up.
    if isInherited, !operation.isRequest, [.availability, .recoveryTime].contains(key) {
      return nil
    }
    switch key {
    case .exactlyOnce: return repeats(of: operation)
    case .atomicity: return atomicity(of: operation)
    case .ordering: return ordering(of: operation)
    case .tolerateFaults, .byzantine: return faults(of: operation)
    case .onPartition where verdict == nil: return refusal(of: operation)
    case .deadline where verdict?.isUndecided == true:
      let known = budget(.deadline, of: [operation]).map { "\($0.how) The rest" } ?? "The time"
      return .notDesigned(
        "\(known) cannot be computed without the operation's `duration` and its workers' `concurrency`."
      )
    case .session where verdict == nil && !operation.reads.isEmpty:
      let lags =
        operation.readsFromNonLeader || operation.laggingRead != nil
        || operation.plan.reads.contains { $0.cache.value != nil }
      return lags
        ? step(for: operation.name, topic: "read-source")
        : .met(
          "It reads the current data in \(codes(operation.readStores.map(\.name)) ?? "its store").")
    default: break
    }
    guard let verdict else { return nil }
    if let miss {
      // A condition must not hide a plain miss of the same requirement.
      let plain = met(key, operation, numbers)
      return plain?.status == .missed ? plain : .yours(English.capitalized(miss.reason) + ".")
    }
    guard !verdict.isUndecided, !verdict.hasGap else {
      return unknown(key, operation, numbers)
    }
    let plain = met(key, operation, numbers)
    guard plain?.status == .met, let doubt = verdict.doubt else { return plain }
    return answer(doubt, isCertain: false)
  }

  private func unknown(
    _ key: RequirementKey, _ operation: OperationNode, _ numbers: OperationNumbers
  ) -> Answer {
    let untimed = operation.calls.filter { $0.value.latency == nil }
    let unrated = operation.calls.filter { $0.value.availability == nil }
    if key == .latency, let names = codes(untimed.map(\.name)) {
      return .notDesigned("It depends on \(names), whose `latency` the spec omits.")
    }
    if key == .availability, let names = codes(unrated.map(\.name)) {
      let own =
        numbers.availability.map {
          " At an assumed 99.9%, the estimate is \(NumberText.percent($0.availability))."
        } ?? ""
      return .notDesigned("It depends on \(names), whose `availability` the spec omits.\(own)")
    }
    if key == .availability, let estimate = numbers.availability {
      return .notDesigned(
        "The estimate of \(NumberText.percent(estimate.availability)) is too rough to decide it.")
    }
    return .notDesigned("The analysis cannot compute it from the spec.")
  }

  private func met(_ key: RequirementKey, _ operation: OperationNode, _ numbers: OperationNumbers)
    -> Answer?
  {
    let required = operation.plan.requirements
    let kinds = required.survive?.value.failureKinds ?? [.node]
    let outcomes = numbers.losses.filter { kinds.contains($0.loss.kind) }.map(\.outcome)
    let failure = "the loss of a \(kinds.last?.rawValue ?? "node")"
    let pause = outcomes.map(\.pauseSeconds).max() ?? 0
    let used = target.stores.filter { store in operation.stores.contains { $0.name == store.name } }
    let isStopped = !operation.writes.isEmpty || outcomes.contains { !$0.recovers }
    let manual =
      kinds.contains(.region) && isStopped ? used.compactMap(\.manualFailover).max() : nil
    let stores = codes(operation.stores.map(\.name)) ?? "its service"
    let isRedundant = used.allSatisfy { $0.layout != "single-node" }
    switch key {
    case .availability:
      return numbers.availability.map {
        .met(
          "Estimated at \(NumberText.percent($0.availability)), \(isRedundant ? "with the replicas of" : "if a failed node is restored for") \(stores).",
          figure: 1 - $0.availability)
      }
    case .latency:
      guard let estimate = numbers.latency, let last = required.latency?.value.entries.last else {
        return nil
      }
      let seconds = estimate.milliseconds(atQuantile: min(last.percent.fraction, 0.9999)) / 1000
      let time = "\(last.key) of \(latencyText(seconds))"
      let isQuery = operation.plan.reads.contains { ![nil, .key].contains($0.query.value) }
      return operation.value.pushes == nil
        ? .met(
          "Estimated \(time) with \(stores)\(isQuery ? ", if an index finds its rows without a scan or count" : "").",
          figure: seconds)
        : .notDesigned(
          "The response has an estimated \(time). The delivery to other clients is not estimated.")
    case .survive where required.survive?.value == .powerLoss:
      return .met("Each write is on stable storage before it is acknowledged.")
    case .survive where manual != nil, .recoveryTime where manual != nil:
      let time = timeText(manual ?? 0)
      return key == .recoveryTime
        && manual ?? 0 > required.recoveryTime?.value.inSeconds ?? .infinity
        ? .missed("After \(failure), an operator needs about \(time) for the failover.")
        : .yours("After \(failure), an operator fails over, in about \(time).")
    case .recoveryTime where !isRedundant && pause == 0:
      return .yours("A failed node of \(stores) must be restored in that time, so rehearse it.")
    case .survive, .recoveryTime:
      return pause > 0
        ? .met(
          "After \(failure), a failover of \(stores) takes an estimated \(timeText(roundTime(pause))) at most.",
          figure: pause)
        : .met("Other replicas of \(stores) stay available after \(failure).")
    case .dataLoss
    where required.dataLoss?.value.duration == .zero && outcomes.contains { $0.loses != nil }
      && operation.writes.allSatisfy { $0.value.dataLoss == nil }:
      return .missed("\(English.capitalized(failure)) can lose the latest writes.")
    case .dataLoss where choice(for: operation.name, topic: "disconnected-clients") != nil:
      return .yours(
        "It holds only once a change has been sent. Until then, the change is lost with its location."
      )
    case .dataLoss where outcomes.contains { $0.loses != nil || $0.isLossUnknown }:
      return .yours(
        "After \(failure), the latest writes can be lost. Alert if the replication or the backups lag by half of the bound."
      )
    case .dataLoss:
      return codes(operation.writtenStores.map(\.name)).map {
        .met("The commit in \($0) waits for enough durable copies to survive \(failure).")
      } ?? .met("\(English.capitalized(failure)) loses no acknowledged write.")
    case .staleness where operation.laggingRead != nil:
      return .yours("A copy is updated in the background, so alert on its lag.")
    case .staleness
    where operation.readsFromNonLeader && operation.plan.reads.allSatisfy { $0.cache.value == nil }:
      return .yours(
        "A replica can fall further behind, above all in a partition. Track its lag, and stop reading from it at the bound."
      )
    case .staleness:
      let ttl = operation.plan.reads.compactMap {
        $0.cache.value?.value.cache?.value.timeToLive?.value.inSeconds
      }.max()
      return .met(
        ttl.map { "Cached entries expire after \(timeText($0))." } ?? "It reads current data.",
        figure: ttl ?? 0)
    case .session where operation.value.sessionKind != nil:
      return step(for: operation.name, topic: "read-source") ?? .yours("It relies on `session_by`.")
    case .consistency, .session:
      let source = operation.value.readsFrom.map { "`reads_from: \($0.value.rawValue)`" }
      let guarded = operation.value.guardKind.map { "`guard: \($0.value.rawValue)`" }
      let means = [source, guarded, "the settings of \(stores)"].compactMap(\.self)
      return outline(of: operation)
        ?? (operation.stores.isEmpty ? nil : .met("By \(English.list(means))."))
    case .onPartition:
      return step(for: operation.name, topic: "disconnected-clients")
        ?? .met("It uses only replicas in its own region.")
    case .deadline: return budget(.deadline, of: [operation])
    default: return nil
    }
  }

  /// The callees that the outline of an operation calls after the response.
  func deferredCalls(of operation: String) -> String? {
    guard choice(for: operation, topic: "remote-calls")?.id == "send-after-commit" else {
      return nil
    }
    return codes(graph.operation(operation)?.effects.map(\.name) ?? [])
  }

  // MARK: Effects

  private func repeats(of operation: OperationNode) -> Answer? {
    guard !operation.writes.isEmpty || !operation.effects.isEmpty || !operation.publishes.isEmpty
    else { return nil }
    if let names = codes(
      operation.effects.filter { !$0.takesKeys && $0.value.statusLookup?.value != true }.map(\.name)
    ),
      operation.plan.requirements.exactlyOnce?.value == true
    {
      return .missed(
        "\(names) has no idempotency keys or status lookup, so a call that times out must be either repeated or given up."
      )
    }
    if let answer = outline(of: operation)
      ?? missed(by: ["non-idempotent-retry"], for: [operation.name])
    {
      return answer
    }
    let hasKey =
      operation.plan.idempotencyKey.value != nil || operation.plan.steps.contains { $0.key != nil }
    return hasKey
      ? .yours("An idempotency key detects a repeat.")
      : operation.plan.isSafeToRepeat == true
        || operation.plan.writes.contains { !$0.states.isEmpty }
        ? .yours("Its writes must change nothing when they are repeated.")
        : .notDesigned("Nothing detects a repeat.")
  }

  private func atomicity(of operation: OperationNode) -> Answer? {
    let hazards = [
      "atomicity-missing", "dual-write", "saga-no-compensation", "two-phase-commit-misuse",
    ]
    if operation.plan.requirements.atomicity?.value == .allOrNothing, operation.lacksProtocol {
      return .missed(
        "No transaction covers all of its effects, so others can see a part of them. The outline gives `atomicity: eventual`."
      )
    }
    if let answer = outline(of: operation) ?? missed(by: hazards, for: [operation.name]) {
      return answer
    }
    guard operation.value.steps.count < 2, operation.effects.isEmpty else {
      return .yours("By its own `steps`.")
    }
    guard let store = operation.writtenStores.first else { return nil }
    guard operation.writtenStores.count == 1, store.provided.has(.transactions) else {
      return operation.writes.count > 1
        ? .notDesigned("No transaction covers its writes.") : .yours("Make it a single write.")
    }
    return .yours("Make its writes in one transaction in \(code(store.name)).")
  }

  private func ordering(of operation: OperationNode) -> Answer {
    if !operation.consumes.isEmpty {
      let orders = operation.consumes.map(\.ordering.value)
      return orders.allSatisfy { $0 == .perKey || $0 == .total }
        && operation.plan.requirements.ordering?.value != .causal
        ? .yours("Handle the events of one key, or of the one partition, one at a time.")
        : .notDesigned("Its events arrive in no such order.")
    }
    let topics = ["ordered-overwrites", "clocks-and-ordering", "gapless-numbers"]
    let engine = operation.writtenStores.lazy.compactMap {
      step(for: $0.name, topic: "in-memory-state")
    }.first
    let own = topics.lazy.compactMap { choice(for: operation.name, topic: $0) }.first {
      !$0.recipe.isEmpty
    }
    return engine ?? own.map { .yours($0.recipe[0]) }
      ?? .notDesigned("No step of the design orders its effects.")
  }

  private func burst(of operation: OperationNode) -> Answer? {
    let limited = operation.calls.first {
      $0.value.rateLimit != nil && $0.value.destinations == nil
    }
    return limited.flatMap { step(for: $0.name, topic: "call-limits") }
      ?? (operation.burstRate == nil
        ? .notDesigned("The sizes follow `rate`. With a `deadline`, they cover the burst too.")
        : outline(of: operation)
          ?? .yours(
            "The stores are sized for its own writes within the deadline. Test the whole path."))
  }

  // MARK: Failures

  private func faults(of operation: OperationNode) -> Answer? {
    let stores = operation.stores.filter { $0.isSourceOfTruth && !$0.isLocal }
    let hazards = ["too-few-replicas", "byzantine-outside-model", "quorum-shared-domain"]
    if let answer = missed(by: hazards, for: stores.map(\.name) + [operation.name]) {
      return answer
    }
    let faults = operation.plan.requirements.tolerateFaults?.value ?? 1
    guard let smallest = stores.min(by: { $0.nodes.nodes.count < $1.nodes.nodes.count }) else {
      return nil
    }
    return smallest.nodes.nodes.count > faults
      ? .met("\(code(smallest.name)) has \(smallest.nodes.nodes.count) replicas.")
      : .notDesigned("The provider chooses the replicas of \(code(smallest.name)).")
  }

  private func refusal(of operation: OperationNode) -> Answer? {
    guard !operation.stores.isEmpty else { return nil }
    guard let store = operation.writtenStores.first(where: { $0.provided.has(.minorityWrites) })
    else {
      return operation.writes.isEmpty && operation.readsFromNonLeader
        && !operation.readStores.allSatisfy { $0.provided.has(.freshCopies) }
        ? .yours(
          "It reads a replica, so reject the request if that replica has lost contact with the others."
        )
        : .met("A request that cannot reach the leader or a quorum fails.")
    }
    return .missed("\(code(store.name)) accepts writes on both sides of a partition.")
  }
}
