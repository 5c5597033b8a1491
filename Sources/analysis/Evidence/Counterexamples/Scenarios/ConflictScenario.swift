import Analysis
import Benchmarks
import ReferenceAlgorithms
import Simulation
import SystemModel

/// A scenario in which two replicas accept concurrent writes to the same item.
struct ConflictScenario: FailureScenario {
  private let context: ScenarioContext
  private let item: String
  private let replicas: ReplicaSet
  let specified: Set<Protection>

  init?(_ context: ScenarioContext) {
    self.context = context
    if context.fault != .partition, let data = context.inputs.stated.data[context.subject]?.value {
      let store = data.allStores.first.flatMap { context.inputs.store($0.value.text) }
      item = context.subject.named
      replicas = ReplicaSet(store.map(context.unchanged), context)
      let isAgreed = store.map { $0.refusesWhenCutOff && !$0.isMultiWriter } == true
      let isMerged = [.merge, .application].contains(data.conflict?.value)
      specified =
        isMerged ? [.merge] : data.home != nil ? [.singleOwner] : isAgreed ? [.majorityCheck] : []
    } else if let store = context.store {
      item = "the same item"
      replicas = ReplicaSet(context.unchanged(store), context)
      specified = store.keepsSiblings ? [.merge] : store.acceptsWhenCutOff ? [] : [.quorum]
    } else {
      return nil
    }
  }

  func run(with protections: Set<Protection>) -> SimulatedTrace? {
    let isPartitioned = context.fault == .partition
    let needsMajority = protections.contains(.quorum)
    let places = ReplicaSet.filled(replicas.places, to: needsMajority ? 3 : 2, context)
    let other = replicas.farthest
    let lanes = [
      ReplicaSet.lane("replica 1", [places[0]]), ReplicaSet.lane("replica 2", [places[other]]),
    ]
    let when =
      isPartitioned ? "on both sides of a network partition" : "on two replicas concurrently"
    var trace = SimulatedTrace(
      model: ProtocolKind.leaderlessQuorum.rawValue, fault: "\(item) is changed \(when)",
      operations: 2, isTimed: isPartitioned)
    if !protections.isDisjoint(with: [.singleOwner, .majorityCheck]) {
      return decided(atHome: protections.contains(.singleOwner), lanes, trace)
    }
    let kept = [.replayedMoves, .bothKept, .merge].first(where: protections.contains)
    let conflict: Siblings.Conflict = kept == nil ? .lastWriterWins : .siblings
    let end = 10 * ScenarioContext.second
    guard
      var cluster = context.quorums(
        on: places,
        write: needsMajority ? places.count / 2 + 1 : isPartitioned ? 1 : replicas.minAcks,
        keepsSiblings: kept != nil,
        faults: isPartitioned ? [.cut([0], from: Array(places.indices.dropFirst()), for: end)] : [])
    else { return nil }
    cluster.write(1, to: 0, at: 0, key: 1)
    cluster.write(2, to: other, at: isPartitioned ? ScenarioContext.second : 200_000, key: 1)
    cluster.run(until: end)
    var met = Siblings()
    for node in cluster.nodes { met.merge(node.data[1] ?? Siblings(), conflict) }
    let lost = cluster.acknowledged.map(\.number).filter { !met.versions.map(\.value).contains($0) }
    if isPartitioned { trace.record(lanes[0], "is partitioned from the others", at: 0, .fault) }
    for (lane, write) in zip(lanes, cluster.writes) {
      let unseen = write.number == 2 ? ", which is concurrent with write 1" : ""
      if write.acknowledged == nil {
        trace.record(lane, "rejects write \(write.number): no majority", at: write.asked, .safe)
      } else {
        trace.record(lane, "acknowledges write \(write.number)\(unseen)", at: write.asked)
      }
    }
    let trip = nanoseconds(
      context.inputs.roundTrip(from: places[0], to: places[other]).medianMilliseconds)
    let meeting = isPartitioned ? end : trip + 200_000
    if let loser = lost.first {
      let text =
        "receives write \(3 - loser), which has a later timestamp, and discards write \(loser)"
      trace.record(lanes[loser - 1], text, at: meeting, .harm)
    } else {
      let does =
        switch kept {
        case .replayedMoves?: "replays both in timestamp order"
        case .bothKept?: "keeps both for the application to resolve"
        case .merge?: "merges it with write 1"
        default: "applies it"
        }
      trace.record(lanes[0], "receives write 2 and \(does)", at: meeting, .safe)
    }
    trace.violations = lost.count
    trace.outcome =
      lost.isEmpty
      ? (kept == nil ? "no acknowledged write is lost" : "both writes are kept")
      : "both writes are acknowledged, but one is lost"
    return trace
  }

  /// Returns the trace in which the two writes are serialized, and each write is conditional on the
  /// version that it read.
  private func decided(atHome: Bool, _ lanes: [String], _ begun: SimulatedTrace) -> SimulatedTrace {
    var (trace, stored) = (begun, VersionedItem())
    let read = stored
    stored.write(1, over: read, isConditional: true)
    let first =
      atHome
      ? "owns the item and acknowledges write 1" : "commits write 1 with a majority"
    let asks = atHome ? "forwards write 2 to the owner" : "proposes write 2 to a majority"
    trace.record(lanes[0], first, at: 0)
    trace.record(lanes[1], "\(asks); it is concurrent with write 1", at: 1)
    if !stored.write(2, over: read, isConditional: true) {
      trace.record(lanes[1], "write 2 is rejected because it read an old version", at: 2, .safe)
      stored.write(2, over: stored, isConditional: true)
      trace.record(
        lanes[1], "the client reads again and applies write 2 after write 1", at: 3, .safe)
    }
    (trace.violations, trace.outcome) = (2 - stored.changes.count, "both writes are kept")
    return trace
  }
}
