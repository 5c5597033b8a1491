import SystemGraph
import SystemModel

/// The time and the load of each step in an operation's plan.
struct RequestPlan {
  /// A phase of a request: a whole step or, if the step is split, its reads, calls or writes.
  struct Part {
    var accesses: [Access] = []
    var calls: [Call] = []
    var time = Time()
    /// The range of parts that share a transaction with this part, including any parts between
    /// them.
    var transaction: ClosedRange<Int>?
  }

  struct Access {
    let item: DataNode
    let store: StoreNode
    let isWrite: Bool
    /// Whether this access marks the start of the period in which no other write to the row can
    /// commit.
    let locksRow: Bool
    /// Whether a read takes a shared lock, which blocks writers but not other readers.
    var sharesRow = false
    let rows: Resolved<Int>
    /// The fraction of requests that miss the cache and make this access, if a cache applies.
    let misses: Estimate?
  }

  struct Call {
    let service: ServiceNode
    let handlers: CallHandlers
    /// The number of calls per request.
    let count: Estimate
    /// The fraction of requests that miss the cache and make this call, if a cache applies.
    let misses: Estimate?
  }

  let operation: OperationNode
  private(set) var parts: [Part] = []
  /// The specified `duration`, or else the sum of the parts whose time is known.
  private(set) var duration = Time()

  init(_ operation: OperationNode, in model: LoadModel) {
    self.operation = operation
    var steps = operation.plan.steps
    steps[0].reads += operation.plan.cacheFills.reads
    steps[0].calls += operation.plan.cacheFills.calls
    var transactions: [String?] = []
    for step in steps {
      let (reads, calls, writes) = work(of: step, model)
      var own = [Part(accesses: reads + writes, calls: calls)]
      // Split the step into reads, calls and writes, because outside a transaction a request holds
      // no database connection while it calls other services.
      if !calls.isEmpty, step.listed?.runTime == nil, step.position == nil || steps.count == 1 {
        own = [Part(accesses: reads), Part(calls: calls), Part(accesses: writes)].filter {
          !$0.accesses.isEmpty || !$0.calls.isEmpty
        }
      }
      for var part in own where !step.isEmpty || step.position != nil {
        part.time = time(of: part, step.listed, model)
        parts.append(part)
        // If a transaction is only assumed, treat it as open only in parts that take a row lock.
        let isOpen =
          !step.transaction.isAssumed || step.guardKind.value == .rowLock && !part.accesses.isEmpty
        transactions.append(isOpen ? step.transaction.value : nil)
      }
    }
    setTransactions(transactions)
    let stated = TimeCurve(
      operation.value.duration?.value.percentiles, path: operation.path("duration"))
    duration = stated?.time() ?? parts.reduce(Time()) { $0 + $1.time }
    if stated == nil, !duration.isKnown || parts.contains(where: { !$0.time.isKnown }) {
      duration.mean += Estimate(missing: operation.path("duration"))
    }
  }

  var accesses: [Access] { parts.flatMap(\.accesses) }
  var calls: [Call] { parts.flatMap(\.calls) }

  /// Returns the mean time for which a request holds a connection to the store, counting only
  /// requests that access the store.
  func connectionTime(_ store: StoreNode) -> Estimate {
    var held: Set<Int> = []
    var counted: Set<ClosedRange<Int>> = []
    for (index, part) in parts.enumerated()
    where part.accesses.contains(where: { $0.store === store }) {
      let range = part.transaction ?? index...index
      if counted.insert(range).inserted { held.formUnion(range) }
    }
    return time(in: held, store, "the time that \(code(operation.name)) holds a connection")
  }

  /// The mean time from the first write or locking read of a row to the end of the commit.
  func lockTime(_ item: DataNode, in store: StoreNode) -> Estimate {
    var held: Set<Int> = []
    for (index, part) in parts.enumerated()
    where !held.contains(index)
      && part.accesses.contains(where: { $0.item === item && $0.locksRow })
    {
      held.formUnion(index...(part.transaction?.upperBound ?? index))
    }
    return time(in: held, store, "the time that \(code(operation.name)) locks the row")
  }

  /// Returns the time of the given parts, plus their share of the operation's duration that is not
  /// attributed to any part.
  private func time(in held: Set<Int>, _ store: StoreNode, _ subject: String) -> Estimate {
    guard !held.isEmpty else { return .zero }
    let timed = held.sorted().reduce(Estimate.zero) { $0 + parts[$1].time.mean }
    let untimed = Set(parts.indices.filter { !parts[$0].time.isKnown })
    guard operation.value.duration != nil else {
      return untimed.isDisjoint(with: held)
        ? timed : timed + Estimate(missing: operation.path("duration"))
    }
    let inTransaction = held.contains { parts[$0].transaction != nil }
    if inTransaction, held.count == parts.count { return whole }
    let others = parts.indices.filter { !held.contains($0) }
      .reduce(Estimate.zero) { $0 + parts[$1].time.mean }
    let most = duration.mean.citing(others)
      .with(
        low: max(0, duration.mean.low - others.high), high: max(0, duration.mean.high - others.low)
      )
      .raised(to: timed)
    let usesOnlyStore =
      operation.consumes.isEmpty
      && parts.allSatisfy { $0.calls.isEmpty && $0.accesses.allSatisfy { $0.store === store } }
    if !untimed.isEmpty, untimed.isSubset(of: held), inTransaction || usesOnlyStore {
      return held.count == parts.count ? whole : most
    }
    guard !untimed.isDisjoint(with: held) else { return timed }
    return Estimate(
      best: timed.low, worst: most.high, .seconds, subject, path: operation.path("steps")
    )
    .citing(timed).citing(most)
  }

  private var whole: Estimate {
    guard operation.plan.listedSteps.isEmpty else { return duration.mean }
    return duration.mean.assuming(
      "\(code(operation.name)) spends its whole \(code("duration")) in the database")
  }

  private mutating func setTransactions(_ names: [String?]) {
    var ranges: [String: ClosedRange<Int>] = [:]
    for case (let index, let name?) in names.enumerated() {
      ranges[name] = (ranges[name]?.lowerBound ?? index)...index
    }
    for case (let index, let name?) in names.enumerated() {
      parts[index].transaction = ranges[name]
    }
  }

  private func work(of step: OperationPlan.Step, _ model: LoadModel) -> (
    reads: [Access], calls: [Call], writes: [Access]
  ) {
    func access(_ access: OperationPlan.ItemAccess, isWrite: Bool, locksRow: Bool) -> Access? {
      access.primary.map {
        Access(
          item: access.item, store: $0, isWrite: isWrite, locksRow: locksRow, rows: access.rows,
          misses: access.cache.value.map(model.missRatio))
      }
    }
    // Optimistic concurrency control takes no lock, but it limits throughput in the same way. If
    // several requests overlap between the read and the commit, only one of them succeeds.
    let isOptimistic = [.compareAndSet, .serializable].contains(step.guardKind.value)
    let isSerializable =
      step.guardKind.value == .serializable
      || operation.value.isolation?.value.rawValue == "serializable"
    let reads = step.reads.compactMap { read in
      let isWritten = operation.writes.contains(identical: read.item)
      let locks =
        step.guardKind.value == .rowLock
        ? isWritten || isLockTarget(read, in: step) : isOptimistic && isWritten
      var found = access(read, isWrite: false, locksRow: locks)
      found?.sharesRow = isSerializable && !locks && !isWritten && !operation.writes.isEmpty
      return found
    }
    let calls = step.calls.map {
      Call(
        service: $0.service, handlers: $0.handlers, count: count($0.fanOut),
        misses: model.misses(of: $0))
    }
    let writes = step.writes.compactMap {
      access($0, isWrite: true, locksRow: !operation.appends(to: $0.item, $0.update))
    }
    return (reads, calls, writes)
  }

  /// Returns whether the row lock applies to an item that the operation only reads. The lock
  /// applies if the operation checks this item's state. It also applies if the operation neither
  /// checks nor writes any of the items that it reads.
  private func isLockTarget(_ read: OperationPlan.ItemAccess, in step: OperationPlan.Step) -> Bool {
    let reads = step.listed?.guardKind == nil ? operation.plan.reads : step.reads
    return !read.states.isEmpty
      || reads.allSatisfy { $0.states.isEmpty && !operation.writes.contains(identical: $0.item) }
  }

  private func count(_ fanOut: Resolved<Int>) -> Estimate {
    guard fanOut.isAssumed, let shared = Estimate(operation.value.fanOut, "fan_out") else {
      return Estimate(fanOut.stated, "fan_out") ?? .one
    }
    let subject = "the service that \(code(operation.name)) fans out to"
    return Estimate(best: 1, worst: shared.high, nil, subject, path: operation.path("steps"))
      .citing(shared)
  }

  private func time(of part: Part, _ step: Step?, _ model: LoadModel) -> Time {
    if let stated = step?.runTime {
      let exact = Estimate(stated.value.longest.inSeconds, "duration", at: stated.span)
      return TimeCurve(stated.value.percentiles, path: operation.path("steps.duration"))?.time()
        ?? Time(mean: exact, tail: exact)
    }
    var time = Time()
    for call in part.calls {
      var one = model.responseTime(of: call)
      if let misses = call.misses { one.mean = one.mean * misses }
      time = time + one
    }
    for access in part.accesses { time = time + model.accessTime(access.store, access.isWrite) }
    return time
  }
}

extension Node {
  /// The path of one of the node's keys, such as `services.api.concurrency`.
  func path(_ key: String) -> String { "\(record.path).\(key)" }
}
