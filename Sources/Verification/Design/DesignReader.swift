import Analysis
import Consistency
import Expressions
import Knowledge
import Parallel
import SystemModel

/// Builds a `Design` from a spec and its facts, so that the compiler and the search need neither.
struct DesignReader: Sendable {
  private let spec: SystemDescription
  private let facts: FactBase
  private var design = Design()
  /// How each store behaves for an operation without settings of its own.
  private var storeFacts: [StoreFacts] = []

  static func read(_ spec: SystemDescription, facts: FactBase, knowledge: KnowledgeBase) -> Design {
    var reader = DesignReader(spec: spec, facts: facts)
    reader.readStores(knowledge)
    reader.readServices()
    reader.readItems()
    reader.readLocks()
    reader.readOperations()
    reader.design.link()
    return reader.design
  }

  /// Returns whether the edit can change a computed fact that this reader uses.
  static func changesFacts(_ edit: SpecEdit, of design: Design) -> Bool {
    let keys = edit.components
    if keys[0] == .key("data") || keys.contains(.key("settings")) || keys.last == .key("isolation")
    {
      return true
    }
    // These guards select a product's isolation level or its conditional writes.
    return keys.last == .key("guard")
      && design.operations.contains {
        keys[1] == .key($0.name)
          && [.serializable, .compareAndSet, .version].contains($0.guardKind)
      }
  }

  private init(spec: SystemDescription, facts: FactBase) {
    self.spec = spec
    self.facts = facts
    guard let stated = spec.practices?.value else { return }
    design.practices = Design.Practices(
      idempotency: stated.idempotency?.value, guardedWrites: stated.guardedWrites?.value,
      outbox: stated.outbox?.value, finishing: stated.finishing?.value,
      fencing: stated.fencing?.value, cacheClearing: stated.cacheClearing?.value,
      ownWrites: stated.ownWrites?.value)
  }

  /// Returns whether reads under these consistency models see a previously acknowledged write.
  static func seesLatestWrite(_ models: String) -> Bool {
    guard let models = ProvidedFact.models(models).map({ ModelSet($0) }) else { return true }
    return models.implies(.readYourWrites) || models.implies(.regular)
  }

  // MARK: Stores

  /// The facts of a store that an operation's settings can change.
  private struct StoreFacts: Sendable {
    let isolation: Design.Access.Isolation?
    let isolationLimit: Design.Access.Isolation?
    let hasLevels: Bool
    let isKnown: Bool
    let hasLaggingReplicas: Bool
    let readsLagByDefault: Bool
    let showsWritesLate: Bool
    let seesWritesInRegion: Bool
    let hasGlobalCompareAndSet: Bool

    init(_ record: Expressions.Record) {
      isolation = record.text("isolation").map(Self.isolation)
      isolationLimit = record.text("isolation_limit").map(Self.isolation)
      hasLevels = !record.list("isolation_levels").isEmpty
      isKnown = record.flag("known_product") == true

      let areFresh = record.flag("fresh_copies") == true
      let isCurrent = record.text("reads").map(DesignReader.seesLatestWrite) ?? true
      hasLaggingReplicas = !areFresh && record["nodes"] != .int(1)
      showsWritesLate = (record.duration("shows_after") ?? .zero) > .zero && !isCurrent
      seesWritesInRegion = record.text("region_reads").map(DesignReader.seesLatestWrite) ?? false
      readsLagByDefault =
        hasLaggingReplicas && !isCurrent && record.flag("leader_reads") != true
        && record.text("replication") != "none"
      hasGlobalCompareAndSet =
        record.flag("multi_writer") == true && record.flag("compare_and_set") != false
    }

    static func isolation(_ name: String) -> Design.Access.Isolation {
      let models = ModelSet(ProvidedFact.models(name) ?? [])
      if models.implies(.updateSerializable) { return .serializable }
      if models.implies(.updateAtomic) { return .snapshot }
      return models.implies(.repeatableRead) ? .lockedReads : .readCommitted
    }
  }

  private mutating func readStores(_ knowledge: KnowledgeBase) {
    for (entry, subject) in zip(spec.stores.entries, facts.all(.store)) {
      let (stated, record) = (entry.value, subject.record)
      let product = record.text("product").flatMap(knowledge.product(id:))
      let own = StoreFacts(record)
      var store = Design.Store(name: entry.name, product: product?.id, isDeclared: true)
      store.role = record.text("role").flatMap(StoreRole.init) ?? .sourceOfTruth
      if stated.role == nil, stated.cache != nil { store.role = .cache }
      store.isRelational = product?.family == .relational
      if record.flag("transactions") == false {
        store.transactions = .unsupported
      } else if record.flag("one_request_transactions") == true {
        store.transactions = .singleRequest
      } else if store.isRelational || record.flag("always_transactional") == true
        || product == nil && own.isolation != nil
      {
        store.transactions = .always
      } else if record.flag("transactions") == true {
        store.transactions = .onRequest
      }
      store.offersSerializable = record.list("isolation_levels").contains(.string("serializable"))
      store.offersTokens = record.flag("tokens") != false
      store.offersPositions = record.flag("positions") == true
      store.poolsTransactions = stated.pooler?.value.mode?.value == .transaction
      store.invalidation = stated.cache?.value.invalidation?.value
      store.timeToLive = stated.cache?.value.timeToLive?.value
      if record.flag("one_consumer_per_key") == true {
        store.ordering = .perKey
      } else if record.text("conflicts") == "log-order" {
        let isSinglePartition = stated.shards?.value == 1
        store.ordering =
          record.flag("redelivers_each") == true || product?.family == .queue
          ? .queue : isSinglePartition ? .perKey : .partitioned
      } else if product?.family == .queue {
        store.ordering = .unordered
      }
      store.acknowledgesOnDelivery = record.flag("acknowledges_on_delivery") == true
      store.redeliversAfter = record.duration("redelivers_after")
      store.holdsDelayedFor = record.duration("holds_delayed_for").flatMap { $0 > .zero ? $0 : nil }
      store.hasSeparateCopies = record.flag("has_separate_copies") == true
      store.isInProcess = record.flag("in_process") == true
      store.isMisconfigured = !record.list("refused").isEmpty
      design.stores.append(store)
      storeFacts.append(own)
    }
  }

  private func access(
    to index: Int, of operation: SystemModel.Operation, record: Expressions.Record
  ) -> Design.Access {
    let store = design.stores[index]
    guard index < storeFacts.count else { return Design.Access(store: index) }
    var own = storeFacts[index]
    for case .record(let seen) in record.list("stores")
    where seen !== facts.all(.store)[index].record && seen.text("name") == store.name {
      own = StoreFacts(seen)
    }
    var access = Design.Access(store: index, isolation: own.isolation)
    access.hasGlobalCompareAndSet = own.hasGlobalCompareAndSet
    // If the product has isolation levels, the facts already reflect the level that the operation
    // requests.
    let asked =
      operation.isolation.map { StoreFacts.isolation($0.value.rawValue) }
      ?? (operation.guardKind?.value == .serializable ? .serializable : nil)
    if !own.hasLevels, store.transactions != .unsupported {
      if store.transactions == .onRequest, let limit = own.isolationLimit {
        access.isolation = asked == .readCommitted ? asked : limit
      } else if let asked, !own.isKnown || store.transactions == .singleRequest {
        access.isolation = own.isolation == .snapshot && asked == .serializable ? .snapshot : asked
      }
    }
    switch operation.readsFrom?.value {
    case .follower?, .nearest?: access.readsLag = own.hasLaggingReplicas
    case .leader?, .quorum?: access.readsLag = operation.settings != nil && own.readsLagByDefault
    case .cache?, nil: access.readsLag = own.readsLagByDefault && store.role != .cache
    }
    access.lagIsDefault =
      access.readsLag && operation.readsFrom == nil && operation.settings == nil
      && spec.stores.entries[index].value.settings == nil && own.isKnown && !own.showsWritesLate
    if own.showsWritesLate { access.readsLag = true }
    let target = operation.readsFrom?.value
    access.seesWritesInRegion = own.seesWritesInRegion && (target == nil || target == .leader)
    return access
  }

  // MARK: Services, data and locks

  private mutating func readServices() {
    design.services = spec.services.entries.map { entry in
      let stated = entry.value
      return Design.Service(
        name: entry.name, isExternal: stated.external?.value == true,
        hasSeveralProcesses: stated.hasSeveralProcesses,
        concurrency: stated.concurrency?.value, isReadOnly: stated.readOnly?.value,
        deduplicates: stated.idempotencyKeys?.value,
        slowestResponse: stated.latency?.value[99]?.value)
    }
  }

  private mutating func readItems() {
    var unknownStore: Int?
    design.items.reserveCapacity(spec.data.count)
    for (entry, subject) in zip(spec.data.entries, facts.all(.data)) {
      let stated = entry.value
      var stores = stated.allStores.compactMap { spec.stores.position(of: $0.value.text) }
      if stores.isEmpty {
        stores = [unknownStore ?? design.stores.count]
        if unknownStore == nil { design.stores.append(Design.Store(name: "database")) }
        unknownStore = stores[0]
      }
      if let primary = stores.firstIndex(where: { design.stores[$0].isSourceOfTruth }) {
        stores.swapAt(0, primary)
      }
      var item = Design.Item(
        name: entry.name, dataClass: stated.dataClass?.value, type: stated.type?.value,
        invariants: stated.invariants.values)
      let conflicts =
        stores[0] < storeFacts.count ? facts.all(.store)[stores[0]].record.text("conflicts") : nil
      item.rejectsConflicts = stated.conflict?.value == .reject || conflicts == "reject"
      item.isCertified = conflicts == "reject" && subject.record.flag("concurrent_writes") == true
      item.merges =
        [.merge, .application].contains(stated.conflict?.value)
        || stated.conflict == nil && (conflicts == "merge" || conflicts == "siblings")
      item.hasConcurrentWriters =
        subject.record.flag("concurrent_writes") == true && conflicts != "reject"
      item.isWrittenInSeveralRegions =
        item.hasConcurrentWriters && subject.record.list("writing_regions").count > 1
      item.hasHomeRegion = stated.home != nil
      item.isSplit =
        stated.home == nil && stated.derivedFrom.isEmpty
        && (design.stores[stores[0]].hasSeparateCopies
          || isCheckedPerSite(item, stated, in: stores[0]))
      item.keepsLastWrite = stated.conflict?.value == .lastWriterWins
      if item.isSplit { item.hasConcurrentWriters = true }
      item.expiresAfter = stated.expiresAfter?.value
      design.add(item, in: stores)
    }
    for (index, entry) in spec.data.entries.enumerated() {
      for source in entry.value.derivedFrom.values {
        let cell =
          spec.data.position(of: source).map { design.items[$0].cell }
          ?? spec.services.position(of: source).map { design.cell(forService: $0) }
        if let cell { design.derive(design.items[index].cell, from: cell) }
      }
    }
  }

  /// Whether several sites each check the item's invariant against their own store. Other data in such
  /// a store is usually partitioned by site.
  private func isCheckedPerSite(_ item: Design.Item, _ stated: DataItem, in store: Int) -> Bool {
    guard store < spec.stores.count, let per = spec.stores.entries[store].value.per?.value,
      item.isBounded || item.isUnique, Set(stated.writtenIn.values.map(\.region)).count != 1
    else { return false }
    let places = spec.stores.entries[store].value.replicas.values.map(\.place.value)
    return (per == .zone ? Set(places).count : Set(places.map(\.region)).count) > 1
  }

  private mutating func readLocks() {
    design.locks = spec.coordination.entries.map { entry in
      let stated = entry.value
      return Design.Lock(
        name: entry.name, store: stated.store.flatMap { spec.stores.position(of: $0.value.text) },
        scope: stated.scope?.value,
        isForCorrectness: [nil, .mutualExclusion, .leaderElection].contains(stated.purpose?.value),
        hasMechanism: stated.mechanism != nil,
        hasLease: stated.lease != nil, expires: stated.expires?.value != false,
        timeToLive: stated.lease?.value.timeToLive?.value,
        isRenewed: stated.lease?.value.renewEvery != nil,
        isFenced: stated.fencing.map { $0.value == .token },
        protects: stated.protects.values.map(\.text))
    }
  }

  // MARK: Operations

  private mutating func readOperations() {
    let reader = self
    design.operations = Chunks.map(Array(spec.operations.indices)) { $0.map(reader.operation) }
      .flatMap(\.self)
    for index in spec.operations.indices {
      for name in spec.operations.entries[index].value.repairs.items {
        guard let repaired = spec.operations.position(of: name.value) else { continue }
        design.operations[repaired].isRepaired = true
      }
    }
  }

  private func operation(at index: Int) -> Design.Operation {
    let stated = spec.operations.entries[index].value
    var operation = Design.Operation(name: spec.operations.entries[index].name)
    operation.service = stated.service.flatMap { spec.services.position(of: $0.value.text) }
    operation.trigger = trigger(of: stated)
    operation.steps = steps(of: stated)
    operation.hasSteps = !stated.steps.isEmpty
    let record = facts.all(.operation)[index].record
    for step in operation.steps {
      for cell in step.reads + step.writes {
        for store in design.item(of: cell).cells.map({ design.cells[$0].store })
        where !operation.accesses.contains(where: { $0.store == store }) {
          operation.accesses.append(access(to: store, of: stated, record: record))
        }
      }
    }
    operation.publishes = stated.publishes.entries.map { entry in
      Design.Publication(
        event: entry.name,
        broker: entry.value.to.flatMap { spec.stores.position(of: $0.value.text) },
        via: entry.value.via?.value, when: entry.value.when?.value,
        hasKey: entry.value.key.map { !Self.isNegative($0.value) }, delay: entry.value.delay?.value)
    }
    operation.consumes = stated.consumes.entries.map { entry in
      Design.Consumption(
        event: entry.name,
        broker: entry.value.from.flatMap { spec.stores.position(of: $0.value.text) },
        delivery: entry.value.delivery?.value, ordering: entry.value.ordering?.value,
        ack: (entry.value.ack ?? stated.ack)?.value, batch: entry.value.batch?.value ?? 1,
        visibilityTimeout: entry.value.visibilityTimeout?.value,
        extendsDeadline: entry.value.extendsDeadline?.value == true)
    }
    operation.follows = stated.follows.values.compactMap(spec.operations.position)
    operation.coordination = stated.coordinatedBy?.value
    operation.progress = stated.progress?.value
    operation.guardKind = stated.guardKind?.value
    operation.statesIsolation = stated.isolation != nil || operation.guardKind == .serializable
    operation.readsFrom = stated.readsFrom?.value
    operation.sessionBy = stated.sessionBy?.value
    operation.lock = stated.holds.flatMap { spec.coordination.position(of: $0.value) }
    operation.isIdempotent = stated.idempotent?.value
    operation.hasKey = stated.idempotencyKey != nil
    operation.attempts = stated.retries.map { $0.value.attempts?.value.count ?? 2 }
    operation.hasCallers = !stated.calledBy.isEmpty
    operation.isRepeatedByUsers = stated.repeatedByUsers?.value
    operation.timeout = stated.timeout?.value
    let stepDurations = stated.steps.items.compactMap { $0.value.duration?.value }
    operation.duration =
      stated.duration?.value.longest
      ?? (stepDurations.isEmpty ? nil : stepDurations.reduce(.zero, +))
    operation.period = stated.every?.value
    operation.firesOn = stated.firesOn?.value
    operation.acknowledgesFirst = stated.ack?.value == .beforeProcessing
    operation.ignoresErrors = stated.onError?.value == .ignore
    readRequirements(stated.requirements?.value, into: &operation)
    return operation
  }

  private func readRequirements(_ own: Requirements?, into operation: inout Design.Operation) {
    let shared = spec.requirements?.value
    operation.requiresExactlyOnce = (own?.exactlyOnce ?? shared?.exactlyOnce)?.value == true
    operation.atomicity = (own?.atomicity ?? shared?.atomicity)?.value
    operation.requiresAvailability = (own?.onPartition ?? shared?.onPartition)?.value == .continue
    operation.staleness = (own?.staleness ?? shared?.staleness)?.value.duration
    let session = own?.session.isStated == true ? own?.session : shared?.session
    operation.requiresReadYourWrites = session?.values.contains(.readYourWrites) == true
  }

  private static func isNegative(_ key: String) -> Bool { ["none", "no", "false"].contains(key) }

  private func trigger(of stated: SystemModel.Operation) -> Design.Trigger {
    if let polls = stated.polls?.value, let item = spec.data.position(of: polls.data.value.text) {
      return .poll(item: item, cursor: polls.cursor?.value)
    }
    if !stated.consumes.isEmpty { return .message }
    let callers = stated.calledBy.items.compactMap { spec.services.position(of: $0.value.text) }
    if let sender = callers.first(where: { design.services[$0].isExternal }) {
      return .webhook(sender: sender)
    }
    return stated.every == nil && stated.firesOn?.value != .everyInstance ? .request : .schedule
  }

  /// Returns the operation's steps. Reads that no step lists come first, and calls and writes that
  /// no step lists come last.
  private func steps(of stated: SystemModel.Operation) -> [Design.Step] {
    func cells(_ names: [Stated<DataName>]) -> [Int] {
      names.compactMap { spec.data.position(of: $0.value.text) }.uniqued()
        .map { design.items[$0].cell }
    }
    func services(_ calls: Stated<Calls>?) -> [Int] {
      (calls?.value.services ?? []).compactMap { spec.services.position(of: $0.value.text) }
        .uniqued()
    }
    let inherited = Design.Step(update: stated.update?.value, guardKind: stated.guardKind?.value)
    let listed = stated.steps.values.enumerated().map { position, step in
      Design.Step(
        position: position, name: step.name.value, reads: cells(step.reads.items),
        calls: services(step.calls), writes: cells(step.writes.items),
        transaction: step.transaction?.value, update: step.update?.value ?? inherited.update,
        guardKind: step.guardKind?.value ?? inherited.guardKind, hasOwnGuard: step.guardKind != nil,
        isIdempotent: step.idempotent?.value,
        hasKey: step.idempotencyKey.map { !Self.isNegative($0.value) } ?? false,
        undo: step.undo?.value, isUndoReliable: step.undoReliable?.value != false,
        isRetriable: step.retriable?.value, onTimeout: step.onTimeout?.value)
    }
    var (before, after) = (inherited, inherited)
    before.reads = cells(stated.allReads).filter { cell in
      !listed.contains { $0.reads.contains(cell) }
    }
    after.calls = services(stated.calls).filter { service in
      !listed.contains { $0.calls.contains(service) }
    }
    after.writes = cells(stated.writes.items).filter { cell in
      !listed.contains { $0.writes.contains(cell) }
    }
    if listed.isEmpty {
      after.reads = before.reads
      return [after]
    }
    return ([before] + listed + [after]).filter {
      !($0.reads.isEmpty && $0.calls.isEmpty && $0.writes.isEmpty)
    }
  }
}

extension Expressions.Record {
  fileprivate func text(_ name: String) -> String? {
    if case .string(let text)? = self[name], !text.isEmpty { text } else { nil }
  }

  fileprivate func flag(_ name: String) -> Bool? {
    if case .bool(let flag)? = self[name] { flag } else { nil }
  }

  fileprivate func duration(_ name: String) -> Duration? {
    if case .duration(let duration)? = self[name] { duration } else { nil }
  }

  fileprivate func list(_ name: String) -> [Value] {
    if case .list(let values)? = self[name] { values } else { [] }
  }
}
