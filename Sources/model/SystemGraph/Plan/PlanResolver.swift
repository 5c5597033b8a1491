import Diagnostics
import Parallel
import SystemModel

/// Builds the plan of every operation in a graph whose other references are resolved.
package struct PlanResolver: Sendable {
  private let graph: Graph
  private let routes: CallRoutes
  private let copies: CopySelection
  private let eventKeys: [String: Resolved<Bool>]

  package static func resolve(_ graph: Graph) {
    // Resolve all triggers and events first, because each plan depends on those of other
    // operations.
    _ = Chunks.map(graph.operations) { part in
      for operation in part { resolveTrigger(of: operation, in: graph) }
    }
    for service in graph.services { resolveEffects(of: service) }
    for store in graph.stores { store.defaultRole = store.evidentRole(in: graph) }
    EdgeReplication.resolve(graph)
    let resolver = PlanResolver(
      graph: graph, routes: CallRoutes(graph), copies: CopySelection(graph),
      eventKeys: eventKeys(in: graph))
    let plans = Chunks.map(graph.operations) { $0.map(resolver.plan) }.joined()
    for (operation, plan) in zip(graph.operations, plans) { operation.adopt(plan) }
    inferLockHolders(in: graph)
    linkRepairs(in: graph)
    RequirementFlow.resolve(graph)
    RepeatFlow.resolve(graph)
    graph.flow = DataFlow(graph)
  }

  // MARK: Triggers and events

  private static func resolveTrigger(of operation: OperationNode, in graph: Graph) {
    let value = operation.value
    let callers = value.calledBy.values.compactMap { graph.service($0.text) }
    if let polls = value.polls?.value, let item = graph.item(polls.data.value.text) {
      operation.plan.trigger = .poll(item, cursor: polls.cursor?.value)
    } else if !value.consumes.isEmpty {
      operation.plan.trigger = .message
    } else if let sender = callers.first(where: \.isExternal) {
      operation.plan.trigger = .webhook(sender: sender)
    } else if value.every != nil || [.everyInstance, .loop].contains(value.firesOn?.value) {
      operation.plan.trigger = .schedule
    }
    operation.plan.publishes = value.publishes.map { publication($0, in: graph) }
    operation.plan.consumes = value.consumes.map { entry in
      var ack = Resolved(entry.value.ack ?? value.ack)
      if ack.value == nil, entry.value.delivery?.value == .atMostOnce {
        ack = .assumed(.beforeProcessing)
      } else if ack.value == nil, entry.value.visibilityTimeout != nil {
        ack = .assumed(.afterProcessing)
      }
      return .init(
        entry: entry, store: entry.value.from.flatMap { graph.store($0.value.text) }, ack: ack)
    }
  }

  private static func publication(_ entry: Named<Publication>, in graph: Graph)
    -> OperationPlan.Publication
  {
    var via = Resolved(entry.value.via)
    if via.value == nil, let when = entry.value.when, when.value == .afterCommit {
      via = .declared(.dualWrite, at: when.span)
    }
    return .init(
      entry: entry, store: entry.value.to.flatMap { graph.store($0.value.text) }, via: via)
  }

  /// Returns for each event whether all of its publishers give it a key.
  private static func eventKeys(in graph: Graph) -> [String: Resolved<Bool>] {
    var keys: [String: Resolved<Bool>] = [:]
    for publication in graph.operations.lazy.flatMap(\.publishes) {
      let own = Resolved(publication.entry.value.key).map { !["none", "no", "false"].contains($0) }
      if own.value == false || keys[publication.event].map({ $0.value == true }) ?? true {
        keys[publication.event] = own
      }
    }
    return keys
  }

  // MARK: Steps

  private func plan(of operation: OperationNode) -> OperationPlan {
    let value = operation.value
    var plan = operation.plan
    var shared = graph.description.requirements?.value ?? Requirements()
    // The system's latency target applies only if a client waits.
    if !operation.isRequest, value.from.isEmpty { shared.latency = nil }
    if operation.isRequest { shared.deadline = nil }
    // Exempt a job from the system's staleness bound if its period alone exceeds the bound.
    if let period = operation.period?.value, period > shared.staleness?.value.duration ?? .zero {
      shared.staleness = nil
    }
    var own = value.requirements?.value
    let survived = (own?.survive ?? shared.survive)?.value
    own?.selectTiers(surviving: survived)
    shared.selectTiers(surviving: survived)
    shared.dataLoss = operation.dataLossOfItems(orElse: shared.dataLoss)
    plan.requirements = own?.completed(with: shared) ?? shared
    for (index, link) in plan.consumes.enumerated() {
      plan.consumes[index].isKeyed = eventKeys[link.event] ?? .unknown
    }
    (plan.steps, plan.errorSteps) = steps(of: operation)
    if let poll = value.polls?.value, !poll.state.isEmpty,
      let read = plan.steps[0].reads.firstIndex(where: {
        $0.item.name == poll.data.value.text && $0.states.isEmpty
      })
    {
      plan.steps[0].reads[read].states = poll.state.values
    }
    let isPractice = graph.description.practices?.value.ownWrites?.value == true
    plan.overlaysOwnWrites =
      value.sessionKind.map { $0.value == .overlay } ?? (isPractice && !operation.reads.isEmpty)
    if operation.calls.isEmpty { plan.readFanOut = Resolved(value.fanOut) }
    copies.addCacheFills(to: &plan, of: operation, routes: routes)
    assignTransactions(&plan.steps, value)
    assignTransactions(&plan.errorSteps, value)
    plan.connections = connections(of: operation, plan.steps)
    resolveSafeguards(&plan, of: operation)
    if let holds = value.holds, let lock = graph.lock(holds.value) {
      plan.lock = .declared(lock, at: holds.span)
      plan.needsLock = lock.value.purpose?.value != .efficiency
    }
    return plan
  }

  private func steps(of operation: OperationNode) -> (
    body: [OperationPlan.Step], onError: [OperationPlan.Step]
  ) {
    let value = operation.value
    func step(_ position: Int?, _ reads: [DataNode], _ calls: [ServiceNode], _ writes: [DataNode])
      -> OperationPlan.Step
    {
      var step = OperationPlan.Step(position: position, all: value.steps)
      let listed = step.listed
      step.guardKind = Resolved(listed?.guardKind ?? value.guardKind)
      step.update = Resolved(listed?.update ?? value.update)
      step.idempotencyKey = Resolved(listed?.idempotencyKey)
      step.key = (listed?.key ?? value.key)?.value
      step.tolerates =
        listed.flatMap { $0.tolerates.isStated ? $0.tolerates.values : nil }
        ?? value.tolerates.values
      step.oncePer = (listed?.oncePer ?? (listed?.when == nil ? value.oncePer : nil)).flatMap {
        graph.item($0.value.text)
      }
      step.publishes = listed?.publishes.map { Self.publication($0, in: graph) } ?? []
      step.reads = reads.map { item in
        let details =
          listed?.readAccesses.details[item.name] ?? value.readAccesses.details[item.name]
        return copies.read(of: item, by: operation).reading(details?.value)
      }
      step.writes = writes.map { item in
        let details =
          listed?.writeAccesses.details[item.name] ?? value.writeAccesses.details[item.name]
        return copies.write(of: item, by: operation).writing(details?.value, in: step)
      }
      step.calls = calls.map { call(to: $0, in: step, of: operation) }
      return step
    }
    guard !value.steps.isEmpty else {
      return ([step(nil, operation.reads, operation.calls, operation.writes)], [])
    }
    let all = value.steps.values.enumerated().map { position, entry in
      step(
        position, graph.items(entry.reads.items), graph.services(entry.calls?.services ?? []),
        graph.items(entry.writes.items))
    }
    func rest<Part: Node>(_ all: [Part], _ named: [Part]) -> [Part] {
      let named = Set(named.map(\.name))
      return all.filter { !named.contains($0.name) }
    }
    let listed = all.filter { $0.listed?.when == nil }
    // A job that polls for rows in a given state reads the row first, even if a later step rereads
    // it.
    let polled = graph.items(value.polls.map { [$0.value.data] } ?? [])
    let selecting = value.polls?.value.state.isEmpty == false ? Array(listed.prefix(1)) : listed
    let reads = rest(graph.items(value.reads.items), listed.flatMap(\.reads).map(\.item))
    let before = step(
      nil, unique(reads + rest(polled, selecting.flatMap(\.reads).map(\.item))), [], [])
    let after = step(
      nil, [],
      rest(graph.services(value.calls?.services ?? []), listed.flatMap(\.calls).map(\.service)),
      rest(graph.items(value.writes.items), listed.flatMap(\.writes).map(\.item)))
    return (
      (before.isEmpty ? [] : [before]) + listed + (after.isEmpty && !listed.isEmpty ? [] : [after]),
      all.filter { ![nil, .afterUndo].contains($0.listed?.when?.value) }
        + all.filter { $0.listed?.when?.value == .afterUndo }
    )
  }

  private func assignTransactions(_ steps: inout [OperationPlan.Step], _ value: Operation) {
    var shared = Resolved<String>.unknown
    if let style = value.coordinatedBy {
      if style.value.isOneTransaction { shared = .declared("", at: style.span) }
    } else if steps.count == 1
      || value.progress?.value != .durable && value.steps.allSatisfy({ $0.value.undo == nil })
    {
      // Row locks and isolation levels exist only inside a transaction.
      let guardKind = steps.count == 1 ? steps[0].guardKind.value : value.guardKind?.value
      if value.isolation != nil || guardKind == .rowLock || guardKind == .serializable {
        shared = .assumed("")
      }
    }
    let isLabeled = value.steps.contains { $0.value.transaction != nil }
    for index in steps.indices {
      let listed = steps[index].listed
      steps[index].transaction =
        isLabeled || listed?.isOutsideTransactions == true ? Resolved(listed?.transaction) : shared
    }
    // A poll that locks its row selects it in the transaction of its first step.
    if value.polls != nil, steps.count > 1, steps[0].position == nil,
      steps[0].guardKind.value == .rowLock
    {
      steps[0].transaction = steps[1].transaction
    }
  }

  /// Counts the transactions that are open on one store at a time, unless the spec gives the number.
  private func connections(of operation: OperationNode, _ steps: [OperationPlan.Step])
    -> Resolved<Int>
  {
    var most = Resolved(operation.value.connections)
    guard most.value == nil, steps.count > 2 else { return most }
    // Skip stores with several connection pools, because nested transactions may use separate ones.
    let uses = steps.map { step in
      unique((step.reads + step.writes).compactMap(\.primary)).filter {
        !$0.isInProcess && operation.service?.value.pools[$0.name]?.value.sizes.count ?? 1 == 1
      }.compactMap { store in step.transaction.value.map { [store.name, $0] } }
    }
    var ends: [[String]: Int] = [:]
    for (index, used) in uses.enumerated() { for use in used { ends[use] = index } }
    var open: [String: Set<String>] = [:]
    for (index, used) in uses.enumerated() {
      for use in used {
        open[use[0], default: []].insert(use[1])
        if let count = open[use[0]]?.count, count > most.value ?? 1 {
          most = steps[index].transaction.map { _ in count }
        }
        if ends[use] == index { open[use[0]]?.remove(use[1]) }
      }
    }
    return most
  }

  /// Derives the safeguards of the whole operation from those of its steps.
  private func resolveSafeguards(_ plan: inout OperationPlan, of operation: OperationNode) {
    let (value, steps) = (operation.value, plan.steps)
    let writing = steps.filter { !$0.writes.isEmpty }
    // Derive the operation's guard from its read-modify-write steps, if it has any.
    let deciding = writing.filter { step in
      step.writes.contains { operation.reads.contains(identical: $0.item) }
    }
    let locking = steps.filter { $0.guardKind.value == .rowLock && $0.transaction.value != nil }
    let guards = (deciding.isEmpty ? writing : deciding).map { step in
      let guards = step.writes.filter {
        deciding.isEmpty || operation.reads.contains(identical: $0.item)
      }.map(\.effectiveGuard)
      let own = guards.first { [nil, .unguarded].contains($0.value) } ?? guards[0]
      guard own.value == nil else { return own }
      return locking.first { $0.transaction.value == step.transaction.value }?.guardKind ?? .unknown
    }
    let weakest = guards.first { $0.value == .unguarded } ?? guards.first { $0.value == nil }
    let own = guards.first { $0.value == value.guardKind?.value }
    plan.guardKind = weakest ?? own ?? guards.first ?? steps[0].guardKind
    let update = plan.writes.first?.update ?? steps[0].update
    if plan.writes.allSatisfy({ $0.update.value == update.value }) { plan.update = update }
    plan.idempotencyKey = Resolved(value.idempotencyKey)
    if value.idempotencyKey == nil, steps.count == 1 {
      plan.idempotencyKey = steps[0].idempotencyKey
    }
    let repeatable: [Bool?] = steps.filter(\.changesState).map {
      $0.idempotencyKey.value != nil || $0.tolerates.contains(.duplicate)
        ? true : $0.listed?.idempotent?.value
    }
    if repeatable.isEmpty && plan.publishes.isEmpty || plan.idempotencyKey.value != nil {
      plan.isSafeToRepeat = true
    } else if let stated = value.idempotent {
      plan.isSafeToRepeat = stated.value
    } else if repeatable.contains(false) {
      plan.isSafeToRepeat = false
    } else if !repeatable.isEmpty, !repeatable.contains(nil) {
      plan.isSafeToRepeat = true
    }
  }

  // MARK: Calls

  /// Infers from a service's request handlers whether calls have side effects and are deduplicated.
  private static func resolveEffects(of service: ServiceNode) {
    let served = service.operations.filter {
      if case .request = $0.plan.trigger { true } else { false }
    }
    let changing = served.filter {
      !($0.writes.isEmpty && $0.calls.isEmpty && $0.publishes.isEmpty)
    }
    service.isReadOnly = Resolved(service.value.readOnly)
    service.deduplicates = Resolved(service.value.idempotencyKeys)
    if changing.isEmpty {
      if !served.isEmpty, service.isReadOnly.value == nil { service.isReadOnly = .assumed(true) }
    } else if service.deduplicates.value == nil,
      changing.allSatisfy({ $0.value.idempotencyKey != nil || $0.value.idempotent?.value == true })
    {
      service.deduplicates = .assumed(true)
    }
  }

  private func call(to service: ServiceNode, in step: OperationPlan.Step, of caller: OperationNode)
    -> OperationPlan.Call
  {
    var call = OperationPlan.Call(
      service: service, handlers: routes.handlers(of: caller, in: service))
    call.hitRatio = step.listed?.hitRatio
    call.fanOut = Resolved(step.listed?.fanOut ?? caller.value.fanOut)
    if let count = call.fanOut.value, caller.calls.count > 1,
      step.listed?.fanOut == nil
    {
      call.fanOut = .assumed(count)
    }
    if let lookup = step.listed?.lookup, lookup.value {
      call.hasSideEffect = .declared(false, at: lookup.span)
      return call
    }
    if let first = call.handlers.invoked.first,
      call.handlers.invoked.allSatisfy(\.operation.onlyReads)
    {
      call.hasSideEffect = .declared(false, at: first.count.span)
      return call
    }
    call.hasSideEffect = service.isReadOnly.map(!)
    guard service.isReadOnly.stated == nil else { return call }
    if let span = service.deduplicates.stated?.span ?? service.value.statusLookup?.span
      ?? evidenceOfEffect(in: step, of: caller)
    {
      call.hasSideEffect = .declared(true, at: span)
    } else if service.deduplicates.isAssumed {
      call.hasSideEffect = .assumed(true)
    }
    return call
  }

  /// Returns the source location of a spec key, such as `undo`, that implies that the step's calls
  /// have side effects.
  private func evidenceOfEffect(in step: OperationPlan.Step, of caller: OperationNode)
    -> SourceSpan?
  {
    func denial(_ flag: Stated<Bool>?) -> SourceSpan? { flag?.value == false ? flag?.span : nil }
    let value = caller.value
    var spans = [step.idempotencyKey.stated?.span]
    if let listed = step.listed {
      spans += [
        listed.undo?.span, listed.retriable?.span, listed.onTimeout?.span,
        denial(listed.idempotent), listed.oncePer?.span, listed.tolerates.span,
        value.progress?.span, listed.reverses?.span,
      ]
    }
    if step.position != nil || value.steps.isEmpty, let style = value.coordinatedBy,
      style.value.isSaga || style.value == .twoPhaseCommit
    {
      spans.append(style.span)
    }
    if step.position != nil { spans += value.steps.map { $0.value.undo?.span } }
    if caller.writes.isEmpty, caller.publishes.isEmpty {
      spans += [value.idempotencyKey?.span, value.oncePer?.span, denial(value.idempotent)]
    }
    return spans.lazy.compactMap(\.self).first
  }

  // MARK: Repairs

  private static func linkRepairs(in graph: Graph) {
    for job in graph.operations where !job.value.repairs.isEmpty {
      let waits = [job.period, job.value.polls?.value.olderThan].compactMap { $0?.value.inSeconds }
      for repaired in job.value.repairs.values.compactMap(graph.operation) {
        // A lost event delays its consumers until the repair, so the repair must also meet their
        // deadlines. Outbox events are not counted: they commit with their write, and so do not
        // exist before the repair.
        let events = repaired.publishes.filter { $0.entry.value.via?.value != .outbox }.map(\.event)
        let waiting = unique(repaired.publishes.compactMap(\.store).flatMap(\.messaging)).filter {
          $0.consumes.contains { events.contains($0.event) }
        }
        let deadline = ([repaired] + waiting).compactMap(\.plan.requirements.deadline?.value).min()
        if waits.reduce(0, +) > deadline?.inSeconds ?? .infinity {
          repaired.plan.repairers.late.append(job)
        } else {
          repaired.plan.repairers.timely.append(job)
        }
      }
    }
  }

  // MARK: Locks

  /// Infers the holders of each lock that no operation declares. Jobs are the most likely holders,
  /// followed by consumers and then requests.
  private static func inferLockHolders(in graph: Graph) {
    let held = Set(graph.operations.compactMap { $0.plan.lock.value?.name })
    for lock in graph.coordination where lock.isForCorrectness && !held.contains(lock.name) {
      let writers = lock.protectedStores.map { store in
        store.writers.filter { $0.writtenStores.contains(identical: store) }
      }
      let candidates = unique(writers.joined() + lock.protectedServices.flatMap(\.callers))
        .filter { $0.plan.lock.value == nil }
      let background = candidates.filter { !$0.isRequest }
      let jobs = background.filter { if case .message = $0.plan.trigger { false } else { true } }
      for holder in [jobs, background].first(where: { !$0.isEmpty }) ?? candidates {
        holder.plan.lock = .assumed(lock)
        // Assume that the operation needs the lock only if it is the sole writer of a store that
        // the lock protects. If there are several writers, any of them might run without the lock.
        holder.plan.needsLock =
          lock.value.purpose?.value == .mutualExclusion
          && writers.contains { $0.count == 1 && $0[0] === holder }
      }
    }
  }
}

extension StepCoordination {
  package var isOneTransaction: Bool {
    [.localTransaction, .databaseTransaction, .twoPhaseCommit].contains(self)
  }

  package var isSaga: Bool {
    [.sagaOrchestration, .sagaChoreography, .tryConfirmCancel].contains(self)
  }
}

extension OperationNode {
  /// Whether the spec describes the operation's work, and none of it has a side effect.
  fileprivate var onlyReads: Bool {
    !reads.isEmpty && writes.isEmpty && publishes.isEmpty && value.idempotent?.value != false
      && calls.allSatisfy { $0.isReadOnly.value == true }
  }

  /// Returns the strictest RPO among the items that the operation writes. The system-wide RPO
  /// (`shared`) applies to items without their own RPO, and to published events.
  fileprivate func dataLossOfItems(orElse shared: Stated<DataLoss>?) -> Stated<DataLoss>? {
    let own = writes.compactMap(\.value.dataLoss).map {
      Stated($0.value.limit, at: $0.span, key: $0.keySpan)
    }
    guard let least = own.min(by: { $0.value.duration < $1.value.duration }) else { return shared }
    let coversAll = own.count == writes.count && publishes.isEmpty
    return coversAll || least.value.duration <= shared?.value.duration ?? .zero ? least : shared
  }
}

extension Requirements {
  fileprivate func completed(with shared: Requirements) -> Requirements {
    var all = self
    func inherit<Value>(_ field: WritableKeyPath<Requirements, Stated<Value>?>) {
      if all[keyPath: field] == nil { all[keyPath: field] = shared[keyPath: field] }
    }
    inherit(\.consistency)
    inherit(\.staleness)
    inherit(\.ordering)
    inherit(\.atomicity)
    inherit(\.onPartition)
    inherit(\.availability)
    inherit(\.latency)
    all.inheritObjectives(from: shared)
    inherit(\.survive)
    inherit(\.tolerateFaults)
    inherit(\.byzantine)
    inherit(\.exactlyOnce)
    inherit(\.deadline)
    if !session.isStated { all.session = shared.session }
    return all
  }
}
