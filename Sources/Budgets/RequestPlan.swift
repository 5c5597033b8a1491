import SystemGraph
import SystemModel

/// The ordered steps of one request to an operation, and the time that each step takes.
struct RequestPlan {
  /// One step of the operation, or a group of reads, calls or writes that do not belong to any
  /// step.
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
    /// The fraction of requests that miss the cache and make this access, if a cache applies.
    let misses: Figure?
  }

  struct Call {
    let service: ServiceNode
    /// The number of calls per request.
    let count: Figure
    /// The fraction of requests that miss the cache and make this call, if a cache applies.
    let misses: Figure?
  }

  let operation: OperationNode
  private(set) var parts: [Part] = []
  /// The specified `duration`, or else the sum of the parts whose time is known.
  private(set) var duration = Time()

  init(_ operation: OperationNode, in model: LoadModel) {
    self.operation = operation
    let cache = CachedReads(operation, in: model)
    let rest = operation.outsideSteps
    let calls = rest.calls + cache.services.filter { !operation.calls.contains(identical: $0) }
    func add(_ step: Step?, _ reads: [DataNode], _ calls: [ServiceNode], _ writes: [DataNode]) {
      guard step != nil || !(reads.isEmpty && calls.isEmpty && writes.isEmpty) else { return }
      var part = Part()
      part.accesses =
        reads.flatMap { cache.accesses(reading: $0, locks: locksOnRead($0, step)) }
        + writes.compactMap { item in
          item.home(for: operation).map {
            Access(
              item: item, store: $0, isWrite: true, locksRow: !operation.appends(to: item, step),
              misses: nil)
          }
        }
      part.calls = calls.map {
        Call(service: $0, count: fanOut(step, model), misses: cache.misses[$0.name])
      }
      part.time = time(of: part, step, model)
      parts.append(part)
      names.append(step?.transaction?.value)
    }
    var names: [String?] = []
    if operation.steps.isEmpty, calls.isEmpty {
      add(nil, rest.reads, [], rest.writes)
    } else {
      add(nil, rest.reads, [], [])
      for step in operation.steps { add(step.value, step.reads, step.calls, step.writes) }
      add(nil, [], calls, [])
      add(nil, [], [], rest.writes)
    }
    setTransactions(names)
    let stated = TimeCurve(
      operation.value.duration?.value.percentiles, path: operation.path("duration"))
    duration = stated?.time() ?? parts.reduce(Time()) { $0 + $1.time }
    if stated == nil, !duration.isKnown || parts.contains(where: { !$0.time.isKnown }) {
      duration.mean += Figure(missing: operation.path("duration"))
    }
  }

  var accesses: [Access] { parts.flatMap(\.accesses) }
  var calls: [Call] { parts.flatMap(\.calls) }

  /// Returns the mean time for which a request holds a connection to the store, counting only
  /// requests that access the store.
  func connectionTime(_ store: StoreNode) -> Figure {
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
  func lockTime(_ item: DataNode, in store: StoreNode) -> Figure {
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
  private func time(in held: Set<Int>, _ store: StoreNode, _ subject: String) -> Figure {
    guard !held.isEmpty else { return .zero }
    let timed = held.sorted().reduce(Figure.zero) { $0 + parts[$1].time.mean }
    let untimed = Set(parts.indices.filter { !parts[$0].time.isKnown })
    guard operation.value.duration != nil else {
      return untimed.isDisjoint(with: held)
        ? timed : timed + Figure(missing: operation.path("duration"))
    }
    let inTransaction = held.contains { parts[$0].transaction != nil }
    if inTransaction, held.count == parts.count { return whole }
    let others = parts.indices.filter { !held.contains($0) }
      .reduce(Figure.zero) { $0 + parts[$1].time.mean }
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
    return Figure(
      best: timed.low, worst: most.high, .seconds, subject, path: operation.path("steps")
    )
    .citing(timed).citing(most)
  }

  private var whole: Figure {
    guard operation.steps.isEmpty else { return duration.mean }
    return duration.mean.assuming(
      "\(code(operation.name)) spends its whole \(code("duration")) in the database")
  }

  private mutating func setTransactions(_ names: [String?]) {
    var names = names
    if names.allSatisfy({ $0 == nil }) {
      let style = operation.value.coordinatedBy?.value
      if [.localTransaction, .databaseTransaction, .twoPhaseCommit].contains(style) {
        names = names.map { _ in "" }
      } else if style == nil, operation.value.guardKind?.value == .rowLock {
        names = parts.map { $0.accesses.isEmpty ? nil : "" }
      }
    }
    var ranges: [String: ClosedRange<Int>] = [:]
    for case (let index, let name?) in names.enumerated() {
      ranges[name] = (ranges[name]?.lowerBound ?? index)...index
    }
    for case (let index, let name?) in names.enumerated() {
      parts[index].transaction = ranges[name]
    }
  }

  /// Returns whether a read of the item effectively locks its row.
  ///
  /// Optimistic concurrency control takes no lock, but it limits throughput in the same way. If
  /// several requests overlap between the read and the commit, only one of them succeeds.
  private func locksOnRead(_ item: DataNode, _ step: Step?) -> Bool {
    let guardKind = (step?.guardKind ?? operation.value.guardKind)?.value
    return guardKind == .rowLock
      || [.compareAndSet, .serializable].contains(guardKind)
        && operation.writes.contains(identical: item)
  }

  private func fanOut(_ step: Step?, _ model: LoadModel) -> Figure {
    if let own = Figure(step?.fanOut, "fan_out") { return own }
    guard let shared = Figure(operation.value.fanOut, "fan_out") else { return .one }
    guard operation.calls.count > 1 else { return shared }
    let subject = "the service that \(code(operation.name)) fans out to"
    return Figure(best: 1, worst: shared.high, nil, subject, path: operation.path("steps"))
      .citing(shared)
  }

  private func time(of part: Part, _ step: Step?, _ model: LoadModel) -> Time {
    if let stated = step?.runTime {
      let exact = Figure(stated.value.longest.inSeconds, "duration", at: stated.span)
      return TimeCurve(stated.value.percentiles, path: operation.path("steps.duration"))?.time()
        ?? Time(mean: exact, tail: exact)
    }
    var time = Time()
    for call in part.calls {
      var one = model.responseTime(of: call.service, to: operation, slowestOf: call.count.low)
      if let misses = call.misses { one.mean = one.mean * misses }
      time = time + one
    }
    for access in part.accesses { time = time + model.accessTime(access.store, access.isWrite) }
    return time
  }
}

/// The reads of an operation that a cache serves, and the sources that are accessed on a cache
/// miss.
private struct CachedReads {
  private let operation: OperationNode
  /// The share of requests that reach each data item or service behind a cache.
  private(set) var misses: [String: Figure] = [:]
  private(set) var services: [ServiceNode] = []
  /// For each item that is stored only in a cache, the items that are read on a cache miss.
  private var sources: [String: [DataNode]] = [:]

  init(_ operation: OperationNode, in model: LoadModel) {
    self.operation = operation
    guard ![.leader, .follower, .quorum].contains(operation.value.readsFrom?.value) else { return }
    for item in operation.reads
    where !operation.writes.contains(identical: item) || item.isOnlyCached {
      guard let cache = item.stores.first(where: { $0.isCache }) else { continue }
      let share = model.missRatio(of: cache)
      guard item.isOnlyCached else {
        misses[item.name] = share
        continue
      }
      for name in item.value.derivedFrom.values {
        if let source = model.item(named: name) {
          guard !operation.writes.contains(identical: source) else { continue }
          misses[name] = share
          if !operation.reads.contains(identical: source) {
            sources[item.name, default: []].append(source)
          }
        } else if let service = model.service(named: name), misses[name] == nil {
          misses[name] = share
          services.append(service)
        }
      }
    }
  }

  func accesses(reading item: DataNode, locks: Bool) -> [RequestPlan.Access] {
    ([item] + (sources[item.name] ?? [])).compactMap { read in
      read.home(for: operation).map {
        RequestPlan.Access(
          item: read, store: $0, isWrite: false, locksRow: locks && read === item,
          misses: misses[read.name])
      }
    }
  }
}

extension StoreNode {
  var isCache: Bool { role == .cache || value.roles?.value.all.contains(.cache) == true }
}

extension DataNode {
  var isOnlyCached: Bool { stores.allSatisfy { $0.isCache } }

  /// The first store of the item that is not a cache, or its first cache if there is no such store.
  var home: StoreNode? { stores.first { !$0.isCache } ?? stores.first }

  func home(for operation: OperationNode) -> StoreNode? {
    operation.stores(of: self).first { !$0.isCache } ?? home
  }
}

extension OperationNode {
  /// Whether a write adds a row instead of updating an existing row.
  func appends(to item: DataNode, _ step: Step? = nil) -> Bool {
    if let update = step?.update ?? value.update { return update.value == .append }
    if let type = item.value.type { return type.value == .log }
    guard item.value.items?.value != 1, !reads.contains(identical: item) else { return false }
    return [.order, .booking, .messages, .auditLog, .telemetry, .comments, .analytics, .feed]
      .contains(item.value.dataClass?.value)
  }
}

extension Node {
  /// The path of one of the node's keys, such as `services.api.concurrency`.
  func path(_ key: String) -> String { "\(record.path).\(key)" }
}

extension Array where Element: AnyObject {
  func contains(identical element: Element) -> Bool { contains { $0 === element } }
}
