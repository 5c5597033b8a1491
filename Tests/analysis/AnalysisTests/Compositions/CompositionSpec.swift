/// Writes a composition as a spec. Everything but the flaws of its hops is sound.
struct CompositionSpec {
  private typealias Flaws = Set<Composition.Flaw>

  private struct Operation {
    var keys: [String] = []
    var writes: [(item: Int, transaction: Int)] = []
    var flaws: Flaws = []
    /// Whether a broker or a scheduler repeats the operation after a crash.
    var isRepeated = false
  }

  private static let zones = "eu/a, eu/b, eu/c"

  private let family: Composition.Family
  private var operations = [Operation(writes: [(0, 0)])]
  private var databases: [Flaws] = [[]]
  private var otherStores: [String] = []
  private var storesByItem = [["db0"]]
  private var readsFrom = "leader"
  private var lastBackgroundOperation = 0

  /// The paths of the keys that state the requirement.
  private(set) var paths: [[String]] = []

  private var item: Int { storesByItem.count - 1 }
  private var last: Int { operations.count - 1 }

  init(_ composition: Composition) {
    family = composition.family
    for hop in composition.hops { add(hop) }
    if family.hasReader { addReaders(of: composition.hops) }
    let subjects: [Int] =
      switch family {
      case .staleness, .consistency, .session: [last]
      case .ordering, .deadline: [lastBackgroundOperation]
      case .atomicity, .dataLoss: [0]
      case .exactlyOnce: Array(operations.indices)  // This requirement is never passed on.
      case .resident: []
      }
    for index in subjects {
      operations[index].keys.append("requirements: {\(family.rawValue): \(composition.value)}")
      paths.append(["operations", "op\(index)", "requirements", family.rawValue])
    }
    if family == .resident { paths = [["data", "item0", "resident"]] }
  }

  private mutating func add(_ hop: Composition.Hop) {
    let (flaws, next) = (hop.flaws, last + 1)
    let ack = "ack: \(flaws.contains(.earlyAck) ? "before" : "after")-processing"
    let schedule = "every: \(hop.waitSeconds)s, fires_on: one-instance"
    switch hop.edge {
    case .commit:
      storesByItem.append(storesByItem[item])
      let open = operations[last].writes.last!.transaction
      operations[last].writes.append((item, flaws.contains(.separateCommit) ? open + 1 : open))
    case .call:
      operations[last].keys.append("calls: [app\(next)], invokes: {op\(next): \(hop.invocations)}")
      delegateWrites(to: ack, flaws)
    case .event, .derivedCopy:
      otherStores.append("bus\(next): {\(Self.broker(flaws))}")
      let via =
        hop.edge == .derivedCopy ? "cdc" : flaws.contains(.dualWrite) ? "dual-write" : "outbox"
      var event = "to: bus\(next), key: \(flaws.contains(.noOrderingKey) ? "none" : "id")"
      if family != .dataLoss { event += ", via: \(via)" }
      operations[last].keys.append("publishes: {Event\(next): {\(event)}}")
      // Later events would overtake a dead letter.
      let trigger =
        "consumes: {Event\(next): {from: bus\(next), \(ack), dead_letter: \(family != .ordering)}}"
      if family == .dataLoss {
        // The publisher keeps no copy, so nothing can repair a loss downstream.
        delegateWrites(to: trigger, flaws)
        operations[last].isRepeated = true
      } else {
        addCopy(by: trigger, flaws)
      }
    case .poll:
      addCopy(by: "\(schedule), polls: {data: item\(item), cursor: commit-order}", flaws)
    case .scheduledCopy:
      addCopy(by: "\(schedule), reads: [item\(item)], reads_from: \(readsFrom)", flaws)
    case .cache:
      otherStores.append(
        """
        cache\(item): {product: redis, replicas: [\(flaws.contains(.foreignStore) ? "us" : "eu")/a], \
        role: cache, cache: {invalidation: ttl, ttl: \(hop.waitSeconds)s}}
        """)
      storesByItem[item].append("cache\(item)")
      readsFrom = "cache"
    case .replicaRead: readsFrom = "follower"
    case .readCall: break
    }
    if hop.edge != .cache { databases[databases.count - 1].formUnion(flaws) }
  }

  /// Moves the writes to a new operation. Their flaws move too, so that a call repairs none.
  private mutating func delegateWrites(to trigger: String, _ flaws: Flaws) {
    var delegate = operations[last]
    delegate.keys = [trigger]
    delegate.flaws.formUnion(flaws)
    operations[last].writes = []
    operations.append(delegate)
  }

  private mutating func addCopy(by trigger: String, _ flaws: Flaws) {
    storesByItem.append(["db\(databases.count)"])
    databases.append([])
    operations.append(
      Operation(keys: [trigger], writes: [(item, 0)], flaws: flaws, isRepeated: true))
    lastBackgroundOperation = last
    readsFrom = "leader"
  }

  private mutating func addReaders(of hops: [Composition.Hop]) {
    var session: [String] = []
    if family == .session, let read = hops.last(where: \.edge.lags) {
      let hasToken = read.edge == .replicaRead && !read.flaws.contains(.noSessionToken)
      session = ["session_by: \(hasToken ? "position" : "none")"]
    }
    operations.append(Operation(keys: ["reads: [item\(item)], reads_from: \(readsFrom)"] + session))
    if hops.last?.edge == .readCall {
      operations.append(Operation(keys: ["calls: [app\(last)], invokes: {op\(last): 1}"] + session))
    }
    if family == .session { operations[last].keys.append("follows: [op0]") }
  }

  var text: String {
    func entries(_ name: String, _ values: [String]) -> String {
      values.enumerated().map { "  \(name)\($0): {\($1)}" }.joined(separator: "\n")
    }
    let service =
      "runs_in: [\(Self.zones)], instances: 3\(family == .ordering ? ", concurrency: 1" : "")"
    return """
      topology: {regions: {eu: {zones: [a, b, c]}, us: {zones: [a, b, c]}}}
      services:
      \(entries("app", operations.map { _ in service }))
      stores:
      \(entries("db", databases.map(Self.database)))\(otherStores.map { "\n  " + $0 }.joined())
      data:
      \(entries("item", storesByItem.indices.map(keys(ofItem:))))
      operations:
      \(entries("op", operations.indices.map(keys(ofOperation:))))
      """
  }

  private func keys(ofItem index: Int) -> String {
    var keys = "stores: [\(storesByItem[index].joined(separator: ", "))], key: id"
    if family.hasReader, index > 0 { keys += ", derived_from: [item\(index - 1)]" }
    if family == .resident, index == 0 { keys += ", written_in: [eu], resident: true" }
    return keys
  }

  private func keys(ofOperation index: Int) -> String {
    let operation = operations[index]
    let flaws = operation.flaws
    let countsEffects = family == .exactlyOnce || family == .atomicity
    var keys = ["service: app\(index)"] + operation.keys
    if !operation.writes.isEmpty {
      let steps = operation.writes.map {
        "{do: write\($0.item), writes: [item\($0.item)], transaction: t\($0.transaction)}"
      }
      keys.append("steps: [\(steps.joined(separator: ", "))]")
      keys.append("update: \(countsEffects ? "insert" : "overwrite")")
      keys.append("duration: \(flaws.contains(.slowWork) ? "\(Composition.slowSeconds)s" : "20ms")")
    }
    if family == .atomicity, !operation.isRepeated {
      keys.append("retries: none, progress: none")
    } else if flaws.contains(.noIdempotencyKey) {
      keys.append("idempotent: false")
    } else if countsEffects {
      let window = flaws.contains(.shortKeyWindow) ? "1s" : "90d"
      keys.append("idempotency_key: {name: id, per: item0, window: \(window)}")
    } else if operation.isRepeated {
      keys.append("idempotent: true")
    }
    if family == .exactlyOnce, index == 0 {
      keys.append("retries: {attempts: 10, by: caller, backoff: exponential, max_elapsed: 10m}")
    }
    return keys.joined(separator: ", ")
  }

  private static func database(_ flaws: Flaws) -> String {
    if flaws.contains(.singleNodeStore) {
      return "product: 'postgres:17', replicas: [eu/a], backups: {every: 1d, point_in_time: false}"
    }
    let backupRegion = flaws.contains(.foreignBackup) ? "us" : "eu"
    let standbys = flaws.contains(.asyncStore) ? "" : ", synchronous_standby_names: 'ANY 1 (*)'"
    return """
      product: 'postgres:17', backups: {every: 1d, point_in_time: true, at: [\(backupRegion)]}, \
      replicas: [\(zones)\(flaws.contains(.foreignStore) ? ", us/a" : "")], \
      failover: {mode: automatic, fencing: stonith}, \
      settings: {wal_level: logical, max_slot_wal_keep_size: 50000, failover_slots: true\(standbys)}
      """
  }

  private static func broker(_ flaws: Flaws) -> String {
    if flaws.contains(.singleNodeBroker) { return "product: kafka, replicas: [eu/a], shards: 1" }
    return """
      product: kafka, replicas: [\(flaws.contains(.foreignBroker) ? "us/a, us/b, us/c" : zones)], \
      shards: \(flaws.isDisjoint(with: [.partitioned, .noOrderingKey]) ? 1 : 6), \
      settings: {acks: all, replication.factor: 3, min.insync.replicas: 2, max.poll.records: 1}
      """
  }
}
