import Analysis
import SystemGraph
import SystemModel
import TextFormatting

/// Computes the timers of an operation's outline, and the values for its text placeholders.
struct OutlineParameters {
  private let operation: OperationNode
  private let facts: FactBase
  private let callees: [ServiceNode]

  /// The time for which a callee is assumed to remember an idempotency key, in seconds.
  private static let usualWindow = 86400.0
  /// The time after which an unfinished upload counts as abandoned, and the validity of a signed URL.
  private static let upload = (abandoned: 86400.0, signed: 900.0)

  init(_ operation: OperationNode, _ facts: FactBase) {
    self.operation = operation
    self.facts = facts
    callees = operation.effects
  }

  private var graph: Graph { facts.graph }
  private var isKeyed: Bool { callees.allSatisfy(\.takesKeys) }
  private var pause: Double? {
    graph.description.topology?.value.pauses?.value.max?.value.inSeconds
  }
  private var window: Double {
    callees.filter(\.takesKeys).map {
      $0.value.idempotencyWindow?.value.inSeconds ?? Self.usualWindow
    }.min()
      ?? .infinity
  }

  /// The store for the outline's table: one in which it can commit with the operation's rows.
  var store: StoreNode? {
    (operation.writes + operation.reads + graph.data).lazy.filter { !$0.isBlob && !$0.canFollow }
      .compactMap(\.home).first {
        $0.isSourceOfTruth && $0.provided.has(.transactions) && !$0.isLocal && !$0.isLedger
      }
  }

  var recovery: Outline.Recovery {
    let isRepeatable = isKeyed || operation.mayRepeatCalls(in: graph)
    let run = max(
      operation.callTimeout * Double(callees.count), operation.duration?.inSeconds ?? 0)
    var age = roundTime(2 * min(run, 86400) + max(facts.outage(of: [operation]), pause ?? 0))
    // Recover repeatable work sooner to meet a deadline, since an early retry only wastes a call.
    let deadline = operation.plan.requirements.deadline?.value.inSeconds
    if isRepeatable, let deadline { age = min(age, roundTime(max(1.5 * run, deadline / 4))) }
    // A prepared transaction holds its locks until the job decides it.
    if operation.plan.requirements.atomicity?.value == .allOrNothing,
      let limit = operation.plan.requirements.recoveryTime?.value.inSeconds
    {
      age = min(age, max(1, (limit / 2).rounded(.down)))
    }
    let stated = operation.value.retries?.value.maxElapsed?.value.inSeconds
    let keySpan =
      callees.contains(where: \.takesKeys) && !operation.tolerates(.duplicate) ? window / 2 : nil
    let span = [stated, keySpan].compactMap(\.self).min()
    // The first retry must start well before the retry window ends.
    if isRepeatable || keySpan != nil, let span, age >= span { age = roundTime(span / 2) }
    return Outline.Recovery(
      age: age, interval: roundTime(max(1, age / 9)),
      span: span, isRepeatable: isRepeatable,
      isKeyed: isKeyed, canLookUp: callees.allSatisfy { $0.value.statusLookup?.value == true })
  }

  /// A consumer holds its row for as long as its event. Any other lease outlasts a pause and a call.
  private var lease: Double {
    operation.consumes.lazy.compactMap { $0.entry.value.visibilityTimeout?.value.inSeconds }.first
      ?? roundTime(max(30, 3 * (pause ?? 0), 2 * operation.callTimeout))
  }

  private var signed: Double {
    roundTime(max(Self.upload.signed, 2 * (operation.duration?.inSeconds ?? 0)))
  }
  /// The age at which no upload can still be running.
  var uploadAge: Double { roundTime(max(Self.upload.abandoned, 4 * signed)) }

  var figures: Figures {
    [timers, calls, writes, trigger].reduce([:]) { $0.merging($1) { $1 } }
  }

  private func flag(_ isSet: Bool) -> String? { isSet ? "" : nil }
  private func names(_ services: [ServiceNode]) -> String? { codes(services.map(\.name)) }

  private var timers: Figures {
    let recovery = recovery
    let stated = operation.value.retries?.value.maxElapsed?.value.inSeconds
    let isWindowBound = recovery.span != nil && recovery.span != stated
    let waits = operation.value.notBefore.entries
    return [
      "timeout": timeText(operation.callTimeout), "age": timeText(recovery.age),
      "interval": timeText(recovery.interval), "span": recovery.span.map(timeText),
      "window": isWindowBound ? timeText(window) : nil,
      "limited": flag(!isWindowBound && stated != nil),
      "unlimited": flag(recovery.span == nil), "pause": pause.map(timeText),
      "forgetful": names(
        callees.filter {
          $0.takesKeys && $0.value.idempotencyWindow?.value.inSeconds ?? Self.usualWindow == window
        }),
      "lease": timeText(lease),
      "deadline": operation.plan.requirements.deadline.map { timeText($0.value.inSeconds) },
      "lock": operation.value.holds.map { code("\($0.value)") },
      "signed": timeText(signed), "abandoned": timeText(uploadAge),
      "wait": waits.map(\.value.inSeconds).max().map(timeText), "earlier": codes(waits.map(\.name)),
      "assumed": isWindowBound
        ? names(
          callees.filter { $0.isExternal && $0.takesKeys && $0.value.idempotencyWindow == nil })
        : nil,
    ]
  }

  private var calls: Figures {
    let optional = Set(operation.value.optionalDependencies.values.map(\.text))
    let target = operation.isRequest ? operation.latencyTarget : nil
    let slow = callees.filter { $0.slowest ?? 0 > target ?? .infinity }
    let webhooks = graph.operations.filter { other in
      other.value.calledBy.values.contains { callees.map(\.name).contains($0.text) }
    }
    let unsure = operation.plan.calls.filter { $0.hasSideEffect.value == nil }.map(\.service)
    let canLookUp = recovery.canLookUp
    return [
      Set(callees.flatMap(\.places).map(\.region)).count > 1 ? "distant" : "local": "",
      "callee": names(callees), "prefix": code("\(operation.name):"),
      "unsure": names(unique(unsure)),
      "keyed": flag(isKeyed), "repeats": flag(!isKeyed && recovery.isRepeatable),
      "once": flag(!recovery.isRepeatable), "repeatable": flag(recovery.isRepeatable),
      "lookup": flag(canLookUp), "manual": flag(!canLookUp),
      "order": order, "unordered": flag(order == nil),
      "inferred": flag(!isKeyed && !operation.acceptsRepeats && recovery.isRepeatable),
      "keyless": operation.mayRepeatCalls(in: graph)
        ? nil : names(callees.filter { !$0.takesKeys }),
      "own": names(callees.filter { !$0.isExternal && $0.value.idempotencyKeys == nil }),
      "external": names(callees.filter(\.isExternal)),
      "reversible": names(callees.filter { $0.value.reversible?.value == true }),
      "final": names(callees.filter { $0.value.reversible?.value == false }),
      "unsorted": names(
        callees.filter { $0.value.reversible == nil && !optional.contains($0.name) }),
      "optional": names(callees.filter { optional.contains($0.name) }),
      "slow": names(slow), "target": target.map(timeText), "webhooks": codes(webhooks.map(\.name)),
    ]
  }

  /// The order of the calls as text: reversible, irreversible, then optional. It is `nil` unless
  /// every required callee declares `reversible`, and exactly one is irreversible.
  private var order: String? {
    let optional = operation.value.optionalDependencies.values.map(\.text)
    let required = callees.filter { !optional.contains($0.name) }
    let final = required.filter { $0.value.reversible?.value == false }
    guard final.count == 1, required.allSatisfy({ $0.value.reversible != nil }) else { return nil }
    return [
      required.filter { $0 !== final[0] }, final, callees.filter { optional.contains($0.name) },
    ].compactMap(names).joined(separator: ", then ")
  }

  private var writes: Figures {
    let rows = operation.writes.filter { !$0.isBlob }
    let objects = operation.plan.writes.filter(\.item.isBlob)
    let tested = rows.filter {
      operation.reads.contains(identical: $0) && operation.polledItem !== $0
    }
    // The other writers that can race with the operation. Inserts into an uncontended item cannot.
    func rivals(for item: DataNode) -> [OperationNode] {
      item.writers.filter { $0 !== operation && (item.isContended || !$0.appends(to: item)) }
    }
    let shared = rows.filter { !rivals(for: $0).isEmpty }
    let limited = rows.filter(\.isContended)
    let isDeleting = objects.allSatisfy { $0.update.value == .delete }
    return [
      "writes": codes(operation.writes.map(\.name)), "writeless": flag(operation.writes.isEmpty),
      "rows": codes(rows.map(\.name)), "objects": codes(unique(objects.map(\.item.name))),
      "stores": codes(unique(rows.compactMap(\.home?.name))),
      "copied": flag(objects.contains { $0.item.home?.allRegions.count ?? 0 > 1 }),
      "deletes": flag(isDeleting), "adds": flag(!isDeleting),
      "unstated": flag(objects.contains { $0.update.value == nil }),
      "tested": codes(tested.map(\.name)), "shared": codes(shared.map(\.name)),
      "rivals": codes(unique(shared.flatMap(rivals)).map(\.name)),
      "events": codes(operation.publishes.filter { $0.via.value != .cdc }.map(\.event)),
      "tracked": codes(rows.filter { $0.value.states != nil }.map(\.name)),
      "totals": codes(operation.reads.filter { !$0.value.derivedFrom.isEmpty }.map(\.name)),
      "origins": codes(unique(operation.reads.flatMap { $0.value.derivedFrom.values })),
      "replaces": flag(
        rows.contains {
          !operation.appends(to: $0) && !operation.changesAmount(of: $0) && !$0.isBounded
        }),
      "reserved": codes(limited.map(\.name)), "unreserved": flag(limited.isEmpty),
      operation.plan.writes.allSatisfy { $0.update.value == .delete } ? "erases" : "changes": "",
      "transition": flag(
        operation.plan.writes.contains { !$0.states.isEmpty && $0.newState != nil }),
    ]
  }

  private var trigger: Figures {
    let scope = (operation.value.key?.value.per?.value).flatMap(graph.item)
    let usual =
      switch operation.plan.trigger {
      case .request where operation.value.repeatedByUsers?.value == true:
        "a key that stays the same when a user repeats the action, such as the ID of what it concerns"
      case .request: "the client's request ID"
      case .webhook: "the sender's event ID"
      case .message:
        "an ID of the change that survives a republication of its event, such as its row's ID and version"
      case .poll: "the polled row's ID and, if one row can cause several calls, the occurrence"
      case .schedule:
        "the record that the call is for and its occurrence, such as a due date or the number of rejections so far"
      }
    let identity = scope.map { "the ID of the row of \(code($0.name))" } ?? usual
    let senders = operation.value.calledBy.values.compactMap { graph.service($0.text) }
    let canAsk = senders.allSatisfy { $0.value.statusLookup?.value == true }
    let isRequest = operation.isRequest && senders.isEmpty
    return [
      "identity": identity, "request": flag(isRequest), "sender": names(senders),
      "asks": flag(canAsk), "silent": flag(!canAsk),
      "polled": operation.polledItem.map { code($0.name) },
      "job": flag(!operation.isRequest && operation.consumes.isEmpty),
      "background": flag(!operation.isRequest),
      operation.plan.writes.contains { !$0.states.isEmpty || $0.newState != nil }
        ? "transitions" : "stateless": "",
    ]
  }
}
