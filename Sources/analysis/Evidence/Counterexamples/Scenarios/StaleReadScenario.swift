import Analysis
import Benchmarks
import ReferenceAlgorithms
import Simulation
import SystemModel

/// A scenario in which an acknowledged write is followed by a read from a lagging or partitioned
/// replica.
struct StaleReadScenario: FailureScenario {
  private let context: ScenarioContext
  /// The replicas of the item. The last replica serves reads.
  private var replicas: ReplicaSet
  /// The trace column labels for the node that accepts the write and the node that serves the read.
  private let lanes: (source: String, reader: String)
  /// The cache, index or other derived store that serves the read, if any.
  private let derived: String?
  private let isByzantine: Bool
  private let isLed: Bool
  /// Whether the client requires only monotonic reads.
  private let needsOnlyMonotonicReads: Bool
  private let behind: Nanoseconds
  let specified: Set<Protection>

  init?(_ context: ScenarioContext) {
    guard let operation = context.inputs.operation(context.subject) else { return nil }
    let stores = (operation.readStores + operation.stores).compactMap(context.inputs.store)
    let copy = stores.first(where: \.isCopy)
    let store = copy ?? stores.first { $0.nodes.count > 1 } ?? stores.first
    var replicas = ReplicaSet(store.map(context.unchanged), context)
    let leader = replicas.places[0]
    let near = store?.holders.first { $0 != leader && operation.clientRegions == [$0.region] }
    if let near {
      if let index = replicas.places.lastIndex(of: near) { replicas.places.remove(at: index) }
      replicas.places.append(near)
    }
    (replicas.minAcks, replicas.ackTimeout) = (
      min(replicas.minAcks, replicas.places.count - 1), nil
    )
    (self.context, self.replicas, derived) = (context, replicas, copy?.name)
    isByzantine = store?.replication == "bft"
    isLed = replicas.hasLeader && store?.isMultiWriter != true && !isByzantine
    let source =
      isByzantine ? "the validators" : ReplicaSet.lane(isLed ? "leader" : "replica 1", [leader])
    let reader = isByzantine ? "the queried node" : isLed ? "replica" : "replica 2"
    lanes =
      copy.map { ("the source of \($0.name)", $0.name) }
      ?? (source, ReplicaSet.lane(reader, replicas.places.suffix(1)))
    behind = context.set(.lag) ?? ScenarioContext.second
    let requirements = operation.requirements
    let session = requirements.session.values
    needsOnlyMonotonicReads =
      context.kind == .ownWriteMissed && session.contains(.monotonicReads)
      && !session.contains(.readYourWrites)
    let isCurrent =
      context.provided.contains("linearizable") || context.provided.contains("strict-serializable")
      || operation.stated.readsFrom?.value == .leader && store?.isElected == false
    if context.fault == .partition {
      specified = requirements.onPartition?.value == .refuse ? [.rejectsWhenPartitioned] : []
    } else {
      specified = isCurrent && copy == nil ? [isByzantine ? .orderedReads : .readsAtLeader] : []
    }
  }

  var parameters: [Parameter] { [.lag] }

  func words(for protection: Protection) -> String {
    switch protection {
    case .orderedReads where isByzantine: "each read sent as a transaction"
    case .readsAtLeader where !isLed: "reads of the latest state"
    default: protection.words
    }
  }

  func run(with protections: Set<Protection>) -> SimulatedTrace? {
    let late = replicas.places.count - 1
    guard
      var cluster = replicas.primaryBackup(
        failover: .none, context, faults: [.cut(Array(0..<late), from: [late], for: behind)])
    else { return nil }
    cluster.write(1, to: 0, at: 0)
    cluster.run(until: behind / 10 * 9)
    guard cluster.writes[0].acknowledged != nil else { return nil }
    let isPartitioned = context.fault == .partition
    let isOwn = context.kind == .ownWriteMissed && !needsOnlyMonotonicReads
    var builder = TraceBuilder(model: replicas.model)
    builder.trace.operations = 2
    builder.trace.fault =
      derived.map { "a write has not reached \($0.named) yet" }
      ?? (isPartitioned
        ? "a replica is partitioned" : "a replica lags by \(SimulatedTrace.span(behind))")
    builder.trace.firstLanes = ["client", lanes.source]
    if isOwn { builder.record("client", "sends write 1") }
    let confirms = isByzantine ? "commit" : "acknowledges"
    builder.record(
      lanes.source,
      "\(confirms) write 1" + (needsOnlyMonotonicReads ? " and shows it to the client" : ""))
    builder.record(
      lanes.reader,
      isPartitioned ? "is partitioned and lacks write 1" : "does not have write 1 yet", .fault)
    let carries =
      protections.contains(.carriedPosition) ? " with the position of its last write" : ""
    builder.record("client", "calls \(context.subject.named)\(carries)")
    if let (lane, text, outcome) = toleratedLag(protections) {
      builder.record(lane, text, .safe)
      return builder.ended(violations: 0, "", else: outcome)
    }
    let waits = !protections.isDisjoint(with: [.carriedPosition, .orderedReads])
    if waits { cluster.run(until: behind + replicas.failover) }
    let reader = protections.isDisjoint(with: [.readsAtLeader, .stickyReplica]) ? late : 0
    let sees = cluster.nodes[reader].has(1)
    let first =
      !waits
      ? ""
      : protections.contains(.carriedPosition)
        ? "waits for that position and "
        : isByzantine ? "waits until the read is in a block and " : "contacts a majority and "
    builder.record(
      reader == 0 ? lanes.source : lanes.reader,
      "\(first)responds \(sees ? "with" : "without") write 1", sees ? .safe : .harm)
    let missed =
      needsOnlyMonotonicReads
      ? "a write that the client has seen before"
      : isOwn ? "the client's own write" : "a write that was acknowledged before it began"
    return builder.ended(
      violations: sees ? 0 : 1, "\(context.subject.named) misses \(missed)",
      else: "the client sees the write")
  }

  /// Returns the trace column, the event text and the outcome for protections that tolerate a
  /// lagging replica.
  private func toleratedLag(_ protections: Set<Protection>) -> (String, String, String)? {
    if protections.contains(.rejectsWhenPartitioned) {
      return (
        lanes.reader, "rejects the read",
        "no stale data is served, but reads are unavailable on that side"
      )
    }
    if protections.contains(.reportsAge) {
      return (
        lanes.reader, "responds without write 1 and reports its age",
        "the client knows that the data is stale"
      )
    }
    guard protections.contains(.ownWritesOnTop) else { return nil }
    return (
      "client", "gets a response without write 1 and adds that write from its local state",
      "the client sees the write"
    )
  }
}
