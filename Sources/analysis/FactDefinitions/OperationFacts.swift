import Expressions
import Knowledge
import SystemModel
import SystemGraph

/// An element of the spec, together with the graph that contains it.
package struct Located<Part> {
  package let node: Part
  package let graph: Graph

  package init(node: Part, graph: Graph) {
    self.node = node
    self.graph = graph
  }
}

/// Facts about an operation that are derived from the rest of the spec.
package enum OperationFacts {
  package static let all: [ComputedFact<Located<OperationNode>>] =
    basics + paths + settings + repetition

  private static let basics: [ComputedFact<Located<OperationNode>>] = [
    .init("name", .string, "The name of the operation.") { .string($0.node.name) },
    .init("service", .record("service"), "The service that runs the operation.") {
      $0.node.service.map { .record($0.record) } ?? .unstated
    },
    .init(
      "reads", .list(.record("data")), "The data that the operation reads, including in its steps."
    ) {
      .records($0.node.reads.map(\.record))
    },
    .init(
      "writes", .list(.record("data")),
      "The data that the operation writes, including in its steps."
    ) {
      .records($0.node.writes.map(\.record))
    },
    .init(
      "forwards_records", .bool,
      "It only hands on records that must not be lost, and retries until they are accepted."
    ) { .bool($0.node.forwardsRecords) },
    .init(
      "needs_no_key_window", .bool,
      "A duplicate changes nothing, even after its idempotency key has expired."
    ) { .bool($0.node.needsNoKeyWindow) },
    .init(
      "covered_hazards", .list(.string),
      "The hazards from which a safeguard protects each of its writes and calls, as `dsdesign explain safeguards` lists them."
    ) { located in
      .list(Hazard.allCases.filter(located.node.isCovered).map { .string($0.rawValue) })
    },
    .init(
      "ignores_only_calls", .bool,
      "Whether the steps whose errors it ignores store and publish nothing."
    ) { .bool($0.node.ignoresOnlyCalls) },
    .init("touches", .list(.record("data")), "The data that the operation reads or writes.") {
      .records(unique($0.node.reads + $0.node.writes).map(\.record))
    },
    .init(
      "calls", .list(.record("service")),
      "The services that the operation calls, including in its steps."
    ) {
      .records($0.node.calls.map(\.record))
    },
    .init(
      "external_calls", .list(.record("service")),
      "The external services that the operation calls."
    ) {
      .records($0.node.calls.filter(\.isExternal).map(\.record))
    },
    .init(
      "effect_calls", .list(.record("service")),
      "The called services that may have side effects, because they are not known to be read-only."
    ) {
      .records(unique($0.node.plan.steps.flatMap(\.effectCalls)).map(\.record))
    },
    .init(
      "copied", .list(.record("data")),
      "The data that the operation only copies from its source of truth to derived stores."
    ) {
      .records(unique($0.node.plan.writes.filter(\.isCopy).map(\.item)).map(\.record))
    },
    .init(
      "acts_at", .list(.record("service")),
      "The called services that have side effects according to the spec: the service declares `idempotency_keys`, or the call has a compensation, must eventually succeed, is not idempotent or is coordinated with other steps."
    ) {
      .records(sideEffectingCalls($0.node).map(\.record))
    },
    .init(
      "late_at", .list(.record("service")),
      "The called services for which more than 1% of responses arrive after the operation's timeout, based on the specified latency of the service or of the link to it."
    ) {
      .records(slowCalls($0).map(\.record))
    },
    .init(
      "awaited", .bool,
      "Clients wait for the operation's response: it is not triggered by a message, and the spec gives its client regions, a timeout, or a latency target of at most 15 minutes."
    ) {
      let operation = $0.node.value
      let latency = $0.node.plan.requirements.latency?.value
      let bound = latency?[atLeast: 99]?.value
      let isSoon = bound.map { $0 <= .seconds(900) } ?? (latency != nil)
      let isCalled = !operation.from.values.isEmpty || operation.timeout != nil || isSoon
      return .bool(isCalled && $0.node.consumes.isEmpty)
    },
    .init(
      "is_short_form", .bool,
      "The operation lists no steps, or one step that its own keys could replace."
    ) { .bool($0.node.plan.listedSteps.isEmpty) },
    .init("is_write", .bool, "The operation writes data.") { .bool(!$0.node.writes.isEmpty) },
    .init(
      "can_spend_shares", .bool,
      "The operation must stay available during a network partition, and every invariant on the data it writes is a bound on a counter, so each side can spend a share allocated in advance (escrow)."
    ) { .bool(canUseEscrow($0)) },
    .init(
      "read_then_write", .list(.record("data")),
      "The data that the operation reads, and writes in the same or a later step."
    ) { located in
      let (node, steps) = (located.node, located.node.plan.steps + located.node.plan.errorSteps)
      let changed = node.reads.filter { item in
        let read = steps.firstIndex { $0.reads.contains { $0.item.name == item.name } }
        let write = steps.lastIndex { $0.writes.contains { $0.item.name == item.name } }
        return node.writes.contains(identical: item) && read ?? 0 <= write ?? .max
      }
      return .records(changed.map(\.record))
    },
    .init("deleted", .list(.record("data")), "The data from which it deletes rows.") {
      .records(written(by: $0.node) { $0 == .delete })
    },
    .init(
      "overwritten", .list(.record("data")),
      "The data in which it may replace a value, as opposed to only inserting, incrementing or deleting."
    ) { .records(written(by: $0.node) { [nil, .overwrite, .upsert].contains($0) }) },
    .init("incremented", .list(.string), "The names of the data that it only increments.") {
      .texts(changed(by: $0.node, onlyWith: .increment))
    },
    .init("decremented", .list(.string), "The names of the data that it only decrements.") {
      .texts(changed(by: $0.node, onlyWith: .decrement))
    },
    .init(
      "write_level", .string,
      "The setting, as `name: value`, that says how many replicas of a leaderless store in several regions its writes wait for; empty if there is none.",
      from: .requirements
    ) { located in
      let stores = located.node.writtenStores.map(located.node.effectiveStore).filter {
        $0.offers(.leader) == false && $0.nodes.regions.count > 1
      }
      let levels = stores.flatMap { store in
        store.settings.filter { store.product?.setting(named: $0.name)?.governs == .writes }
      }
      return .string(levels.first.map { "\($0.name): \($0.value)" } ?? "")
    },
    .init(
      "unsupported_guard", .string,
      "A declared `guard` that its stores do not offer; empty if there is none."
    ) { .string($0.node.unsupportedGuard?.kind.rawValue ?? "") },
    .init(
      "declares_unique_index", .bool,
      "One of its writes has `guard: unique-index`, as opposed to only inserting if absent."
    ) { .bool($0.node.plan.writes.contains { $0.guardKind.value == .uniqueIndex }) },
    .init(
      "restores_order", .bool, "Its writes do not depend on the order in which its messages arrive."
    ) {
      let (level, writes) = ($0.node.plan.requirements.ordering?.value, $0.node.plan.writes)
      // Inserts never overwrite each other, so their order matters only if the spec requires one.
      let onlyInserts = !writes.isEmpty && writes.allSatisfy { $0.states == [Lifecycle.absent] }
      return .bool($0.node.restoredOrder(level ?? .perKey) != nil || level == nil && onlyInserts)
    },
    .init(
      "gives_up_unsent", .list(.string),
      "The services that it looks up, and does not call if the lookup fails, although it then changes the polled row."
    ) {
      let (plan, polled) = ($0.node.plan, $0.node.value.polls?.value.data.value.text)
      let fallback = plan.errorSteps.filter { $0.listed?.when?.value == .rejected }
      guard fallback.flatMap(\.writes).contains(where: { $0.item.name == polled }) else {
        return .texts([])
      }
      let called = Set(fallback.flatMap(\.effectCalls).map(\.name))
      let asked = plan.steps.filter { $0.listed?.lookup?.value == true }.flatMap(\.calls)
      return .texts(unique(asked.map(\.service.name)).filter { !called.contains($0) })
    },
    .init("lacks_guard_in", .list(.string), "The stores that do not offer that guard.") {
      .texts($0.node.unsupportedGuard?.stores.map(\.name) ?? [])
    },
    .init(
      "events_without_outbox", .list(.string),
      "The events that it publishes through an outbox that its stores cannot provide."
    ) { located in
      let node = located.node
      return .texts(
        node.publishes.filter { $0.via.value == .outbox && node.lacksOutbox(for: $0) }.map(\.event))
    },
    .init(
      "events_without_redelivery", .list(.string),
      "The events for which it expects a redelivery that the broker never makes."
    ) { .texts($0.node.consumes.filter($0.node.lacksRedelivery).map(\.event)) },
    .init(
      "repaired_by", .list(.record("operation")),
      "The operations that list it under `repairs`, and that run within its `deadline`."
    ) { .records($0.node.plan.repairers.timely.map(\.record)) },
    .init(
      "may_repeat_calls", .bool,
      "It tolerates duplicates, is idempotent, or is background work without money that is retried or must finish."
    ) { .bool($0.node.mayRepeatCalls(in: $0.graph)) },
    .init("has_one_clock", .bool, "One process stamps every write to its data.") {
      .bool($0.node.hasOneClock)
    },
    .init(
      "claims", .list(.record("data")),
      "The data that it moves to a new state only from other states, so that one of two concurrent runs stops."
    ) { located in
      let claims = located.node.plan.writes.filter { write in
        guard let state = write.newState, write.otherwise != .skip else { return false }
        return !write.states.isEmpty && !write.states.contains(state)
      }
      return .records(
        located.node.writes.filter { item in claims.contains { $0.item === item } }.map(\.record))
    },
    .init(
      "states_set", .list(.string),
      "The states to which its normal steps move rows, as `ITEM.STATE`."
    ) {
      .texts(
        unique(
          $0.node.plan.writes.compactMap { write in
            write.newState.map { "\(write.item.name).\($0)" }
          }))
    },
    .init(
      "states_tested", .list(.string),
      "The states that its reads and writes require, as `ITEM.STATE`."
    ) {
      let accesses = $0.node.plan.reads + $0.node.plan.writes
      return .texts(
        unique(accesses.flatMap { access in access.states.map { "\(access.item.name).\($0)" } }))
    },
    .init(
      "blind_writes", .list(.record("data")),
      "The data in which it only overwrites named fields, with values that depend on no read."
    ) { located in
      let plan = located.node.plan
      return .records(
        located.node.writes.filter { item in
          plan.reads.allSatisfy { $0.item !== item || $0.states.isEmpty }
            && plan.writes.allSatisfy {
              $0.item !== item
                || $0.update.value == .overwrite && !$0.fields.isEmpty && !$0.fields.contains("all")
            }
        }.map(\.record))
    },
    .init("stores", .list(.record("store")), "The stores that the operation reads or writes.") {
      .records($0.node.stores.map($0.node.effectiveStore).map(\.record))
    },
    .init("read_stores", .list(.record("store")), "The stores that the operation reads.") {
      .records($0.node.readStores.map($0.node.effectiveStore).map(\.record))
    },
    .init("written_stores", .list(.record("store")), "The stores that the operation writes.") {
      .records($0.node.writtenStores.map($0.node.effectiveStore).map(\.record))
    },
    .init(
      "participants", .list(.string),
      "The participants that must agree for the operation to be atomic: the sources of truth that it writes, the services that its steps call, and external services where it has side effects."
    ) {
      .texts(participants($0.node))
    },
  ]

  private static let paths: [ComputedFact<Located<OperationNode>>] = [
    .init(
      "client_regions", .list(.string),
      "The regions of the operation's clients; if none is specified, the regions of its service."
    ) {
      .texts($0.node.clientRegions)
    },
    .init(
      "home_region", .string,
      "The region of the leader that the operation's writes must reach; empty if there is none."
    ) {
      .string($0.node.homeRegion ?? "")
    },
    .init(
      "next_region", .duration,
      "The shortest round-trip time to another region from where the operation's writes are decided: its home region, or otherwise the regions of its service or clients, or otherwise any region."
    ) { .time(nextRegion($0)) },
    .init(
      "crosses_regions", .bool,
      "The operation needs a cross-region request, from some client or from its service, to complete."
    ) {
      crossesRegions($0.node)
    },
    .init(
      "floor", .duration,
      "The minimum latency of the operation's round trips, from the worst-placed client region."
    ) {
      .time($0.node.floor)
    },
  ]

  private static let settings: [ComputedFact<Located<OperationNode>>] = [
    .init(
      "answered_by", .string,
      "Which replicas serve the operation's reads under its own settings: leader, quorum or near.",
      from: .requirements
    ) {
      .text(OperationAccess.servingReplicas(answering: $0.node)?.rawValue)
    },
    .init(
      "far_from_leader", .list(.string),
      "The client regions that have a replica of the data that the operation reads, but not the leader.",
      from: .requirements
    ) {
      .texts(OperationAccess.farFromLeader($0.node))
    },
    .init(
      "cut_off", .string,
      "What the operation does, under its own settings, when it can reach neither a leader nor a majority: refuses (rejects requests), goes-on (stays available), diverges (acknowledges writes that are later discarded) or site-by-site (a minority within a site rejects requests, but sites are independent).",
      from: .requirements
    ) {
      .text(OperationAccess.outcome(of: $0.node)?.rawValue)
    },
    .init(
      "careless_stores", .list(.record("store")),
      "The stores where the operation's own settings allow its writes to be lost in a node failure, failover or process crash.",
      from: .requirements
    ) { operation in
      let written = operation.node.writtenStores + operation.node.publishes.compactMap(\.store)
      let grave = ProvidedFact.gravity(ofLoss: "power-loss")
      return .records(
        unique(written).filter { store in
          operation.node.overridesDurability(in: store)
            && ProvidedFact.gravity(ofLoss: operation.node.provided(.losesAcknowledged, of: store))
              > grave
        }.map(\.record))
    },
  ]

  private static let repetition: [ComputedFact<Located<OperationNode>>] = [
    .init(
      "may_repeat", .bool,
      "The operation can run more than once for one request, because of retries, redelivery or users who resubmit."
    ) {
      .flag(mayRepeat($0.node))
    },
    .init(
      "safe_to_repeat", .bool,
      "Repeating the operation has no additional effect: it is read-only, is idempotent, or has an idempotency key."
    ) {
      .flag($0.node.plan.isSafeToRepeat)
    },
  ]

  package static func participants(_ operation: OperationNode) -> [String] {
    var stores = operation.writtenStores.filter { $0.isSourceOfTruth }.map(\.name)
    if operation.value.coordinatedBy?.value == .twoPhaseCommit {
      // A broker that takes part in the two-phase commit is a participant too.
      stores += operation.publishes.compactMap {
        $0.via.value == .transaction ? $0.store?.name : nil
      }
    }
    let stepCalls = operation.plan.listedSteps.flatMap(\.effectCalls)
    // A call outside the declared steps may be read-only, so count it only if it is external and
    // declares a side effect.
    let called = unique(stepCalls + sideEffectingCalls(operation).filter(\.isExternal)).map(\.name)
    return unique(stores + called)
  }

  private static func written(by operation: OperationNode, where matches: (UpdateKind?) -> Bool)
    -> [Expressions.Record]
  {
    unique(operation.plan.writes.filter { matches($0.update.value) }.map(\.item)).map(\.record)
  }

  /// Returns the items that the operation changes only with updates of `kind`. An item written by a
  /// step with an `undo` is excluded, because the compensation makes the opposite change.
  private static func changed(by operation: OperationNode, onlyWith kind: UpdateKind) -> [String] {
    let steps = operation.plan.steps + operation.plan.errorSteps
    let others = Set(
      steps.flatMap { step in
        step.writes.filter { $0.update.value != kind || step.listed?.undo != nil }.map(\.item.name)
      })
    return operation.writes.map(\.name).filter { !others.contains($0) }
  }

  private static func sideEffectingCalls(_ operation: OperationNode) -> [ServiceNode] {
    unique(operation.plan.calls.filter { $0.hasSideEffect.stated?.value == true }.map(\.service))
  }

  private static func slowCalls(_ operation: Located<OperationNode>) -> [ServiceNode] {
    guard let timeout = operation.node.value.timeout?.value else { return [] }
    let slowLinks = (operation.graph.description.topology?.links.values ?? []).filter { link in
      guard case .percentiles(let times)? = link.roundTrip?.value else { return false }
      return times[99].map { $0.value > timeout } ?? false
    }.map { [$0.between.value.first.value.region, $0.between.value.second.value.region] }
    let here = operation.node.service?.places.map(\.region) ?? []
    return operation.node.calls.filter { service in
      if let time = service.value.latency?.value[99], time.value > timeout { return true }
      let there = service.places.map(\.region)
      return slowLinks.contains { ends in
        here.contains(where: ends.contains) && there.contains(where: ends.contains)
          && !here.contains(where: there.contains)
      }
    }
  }

  private static func nextRegion(_ operation: Located<OperationNode>) -> Duration? {
    let graph = operation.graph
    let regions =
      operation.node.homeRegion.map { [$0] } ?? operation.node.service?.places.map(\.region) ?? []
    let deciding = regions.isEmpty ? operation.node.clientRegions : regions
    return
      (deciding.isEmpty
      ? (graph.description.topology?.regions.entries ?? []).map(\.name) : deciding)
      .compactMap(graph.distances.nearestOther).min()
  }

  private static func crossesRegions(_ operation: OperationNode) -> Value {
    let clients = operation.clientRegions
    guard !clients.isEmpty else { return .unstated }
    let service = unique(operation.service?.places.map(\.region) ?? [])
    if !service.isEmpty, clients.contains(where: { !service.contains($0) }) { return .bool(true) }
    guard let home = operation.homeRegion else { return .bool(false) }
    return .bool((service.isEmpty ? clients : service).contains { $0 != home })
  }

  private static func canUseEscrow(_ operation: Located<OperationNode>) -> Bool {
    let ruled = operation.node.writes.filter { !$0.value.invariants.values.isEmpty }
    return operation.node.plan.requirements.onPartition?.value == .continue && !ruled.isEmpty
      && ruled.allSatisfy { item in
        item.value.type?.value == .counter
          && Set(item.value.invariants.values).isSubset(of: [.nonNegative, .upperBound])
      }
  }

  private static func mayRepeat(_ operation: OperationNode) -> Bool? {
    let value = operation.value
    if let attempts = value.retries?.attempts?.value, attempts.count > 1 { return true }
    if value.repeatedByUsers?.value == true || !value.calledBy.values.isEmpty { return true }
    if value.consumes.entries.contains(where: {
      ($0.value.delivery?.value).map { $0 != .atMostOnce } ?? false
    }) {
      return true
    }
    if value.retries?.attempts != nil, value.consumes.entries.isEmpty { return false }
    return nil
  }

}
