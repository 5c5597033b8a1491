import Consistency
import Knowledge
import SystemGraph
import SystemModel

/// Derives what a store guarantees from its replication, its quorums, its read path and the replicas
/// that accept writes.
///
/// A store outside the catalog gets the least that its mechanism provides. It keeps a declared guarantee,
/// unless the mechanism rules that out. A product keeps its profile, apart from the declared guarantees.
struct Mechanism {
  let store: StoreNode

  private var declared: Guarantees { store.value.guarantees?.value ?? Guarantees() }
  private var replication: String? { store.provided[.replication] }
  private var isReplicated: Bool { store.copies != 1 && replication != "none" }

  func apply() {
    guard store.value.guarantees != nil || store.kind != nil else { return }
    var stated = ProvidedFacts()
    for entry in declared.facts { stated[entry.fact] = entry.stated.value }
    let differs = [ProvidedFact.replication, .flush].contains { fact in
      stated[fact].map { $0 != store.provided[fact] } ?? false
    }
    // The write quorum of a profile belongs to its own kind of replication.
    if let declared = stated[.replication], declared != replication {
      store.provided[.writeQuorum] = nil
    }
    store.provided.merge(stated)
    inferTransactions()
    if store.product == nil {
      inferDefaults()
      deriveModels()
    }
    // A profile knows better when writes are lost, unless the spec changes how they are kept.
    if store.provided[.losesAcknowledged] == nil || differs, let loss {
      store.provided[.losesAcknowledged] = loss
    }
    inferWriters()
    if store.models(.writes)?.implies(.linearizable) == true { assume(.compareAndSet, "true") }
  }

  private func assume(_ fact: ProvidedFact, _ value: String) {
    if store.provided[fact] == nil { store.provided[fact] = value }
  }

  private func inferTransactions() {
    if store.kind == .sql { assume(.isolation, "read-committed") }
    if let models = store.models(.isolation) ?? store.models(.writes) {
      assume(.transactions, "\(models.models.contains { $0.family == .transactional })")
    }
    if store.kind != nil { assume(.transactions, "false") }
  }

  private func inferDefaults() {
    if let kind = store.kind {
      assume(.flush, kind == .cache ? "none" : "each-write")
      assume(.clockBound, "\(declared.boundedClock != nil)")
      if store.nodes.nodes.count == 1 { assume(.replication, "none") }
    }
    // A voter must have an entry on stable storage before it acknowledges it.
    if ["raft", "paxos", "bft"].contains(replication) { assume(.flush, "each-write") }
  }

  // MARK: Consistency

  private func deriveModels() {
    store.refuted = []
    switch replication {
    case nil: break
    case "none" where store.nodes.nodes.count > 1 && store.provided[.failsOver] == "any-replica":
      // Another node takes over the keys of a failed one, without their values.
      provide("eventual", for: .reads, .writes)
    case "quorum": deriveFromQuorums()
    case "async" where hasSeveralLeaders:
      refute(
        .reads, .writes, .isolation,
        because: "several replicas accept writes without waiting for each other"
      ) {
        $0.models.contains { $0.availability == .unavailable }
      }
      provide("eventual", for: .reads, .writes)
      assume(.multiWriter, "true")
      assume(.minorityWrites, "accept")
      assume(.compareAndSet, "false")
      if let size = regionalGroupSize { assume(.quorumCopies, "\(size)") }
    default: deriveFromLeader()
    }
  }

  /// A leader orders the writes. `RequirementCheck.histories` checks that a failover keeps that order.
  private func deriveFromLeader() {
    provide("linearizable", for: .writes)
    guard declared.localReads?.value == true, isReplicated else {
      return provide("linearizable", for: .reads)
    }
    // A replica can be current if it holds a lease, or if each write waits for it.
    let waitsForAll = replication != "async" && store.count(.writeQuorum) == store.copies
    if declared.boundedClock == nil, !waitsForAll {
      refute(.reads, because: "a replica serves reads alone, and can lag") { $0.implies(.regular) }
    }
    if store.provided[.reads] == nil { assume(.leaderReads, "false") }
    provide("eventual", for: .reads)
  }

  private func deriveFromQuorums() {
    guard let copies = store.copies, let write = store.count(.writeQuorum) else { return }
    if 2 * write <= copies {
      refute(.writes, because: "two writes to \(write) of \(copies) replicas need not overlap") {
        $0.implies(.sequential)
      }
    }
    guard let read = declared.localReads?.value == true ? 1 : store.count(.readQuorum) else {
      return
    }
    guard read + write > copies else {
      refute(.reads, because: "R + W = \(read + write) is not above N = \(copies)") {
        $0.implies(.regular)
      }
      return provide("eventual", for: .reads, .writes)
    }
    // With wall-clock versions, a read can prefer an earlier write from a clock that runs ahead.
    let usesWallClocks = store.data.contains { $0.value.timestamps?.value == .wallClock }
    provide(usesWallClocks ? "eventual" : "regular + read-your-writes", for: .reads, .writes)
  }

  /// Whether several replicas accept writes to the same item.
  private var hasSeveralLeaders: Bool {
    let leaders = store.nodes.nodes.count { $0.role == .leader }
    guard leaders > 1 else {
      return leaders == 0
        && store.data.contains { item in
          item.value.conflict != nil && item.value.home == nil
            && item.writingRegions.count(where: store.nodes.regions.contains) > 1
        }
    }
    // Writes can be linearizable if each leader has its own shard or its own rows.
    let isDivided =
      store.value.shards?.value ?? 1 > 1 || store.data.allSatisfy { $0.value.home != nil }
    return !isDivided || store.models(.writes)?.implies(.linearizable) != true
  }

  /// The number of replicas in each region, if each has one leader whose commits wait for a standby in
  /// another of its zones.
  private var regionalGroupSize: Int? {
    guard store.product == nil, let write = store.count(.writeQuorum), write > 1 else { return nil }
    let groups = Dictionary(grouping: store.nodes.holders, by: \.place.region).values
    let fits = groups.allSatisfy { group in
      let zones = Dictionary(grouping: group.compactMap(\.place.zone)) { $0 }.values
      return group.count >= write && group.count { $0.role == .leader } == 1
        && zones.allSatisfy { $0.count < write }
    }
    return fits && Set(groups.map(\.count)).count == 1 ? groups.first?.count : nil
  }

  private func provide(_ models: String, for facts: ProvidedFact...) {
    for fact in facts { assume(fact, models) }
  }

  /// Drops the declared guarantees that are too strong for the mechanism.
  private func refute(
    _ facts: ProvidedFact..., because reason: String, if isTooStrong: (ModelSet) -> Bool
  ) {
    for fact in facts where store.models(fact).map(isTooStrong) == true {
      store.refuted.append((fact, reason))
      store.provided[fact] = fact == .isolation ? "read-committed" : nil
    }
  }

  // MARK: Durability and partitions

  /// The least severe failure that can lose an acknowledged write; `nil` if that is unknown.
  private var loss: String? {
    let (flush, write) = (store.provided[.flush], store.count(.writeQuorum))
    let promotesAny = store.nodes.nodes.count > 1 && declared.failsOver?.value == .anyReplica
    switch replication {
    case nil: return nil
    case "async" where hasSeveralLeaders && regionalGroupSize != nil && !promotesAny:
      return [nil, "each-write"].contains(flush) ? "no" : "power-loss"
    case "async", "semi-sync": return "failover"
    case "none":
      if store.nodes.nodes.count > 1, store.provided[.failsOver] == "any-replica" {
        return "failover"
      }
      return flush == "none" ? "process-crash" : flush == "interval" ? "power-loss" : "node-loss"
    case _ where write == 1 && store.nodes.nodes.count > 1:
      return replication == "quorum" ? "node-loss" : "failover"
    case "sync" where promotesAny && write ?? 2 < store.copies ?? 0: return "failover"
    // A power loss is judged by `flush` itself, so its omission leaves only that result open.
    default: return [nil, "each-write"].contains(flush) ? "no" : "power-loss"
    }
  }

  /// Infers which replicas accept writes, and what they do in a network partition.
  private func inferWriters() {
    guard let replication else { return }
    switch replication {
    case "raft", "paxos", "bft":
      assume(.multiWriter, "false")
      assume(.failsOver, "majority")
      assume(.minorityWrites, "refuse")
      assume(.writeQuorum, "majority")
    case "quorum":
      if let writes = store.models(.writes) {
        assume(.multiWriter, "\(!writes.implies(.linearizable))")
      }
      // A side of a partition accepts writes if it has a quorum of its own.
      if store.product == nil, store.provided.has(.multiWriter) {
        assume(.minorityWrites, "accept")
      }
    default: assume(.multiWriter, "false")
    }
    if replication != "quorum", !store.provided.has(.multiWriter) { assume(.conflicts, "none") }
    // A majority of a pair includes a witness, which lets either node continue without the other.
    if store.product == nil, replication == "sync", store.nodes.holders.count == 2,
      declared.failsOver?.value == .majority, declared.quorum?.value.write == nil
    {
      assume(.writeNeeds, "1")
      assume(
        .standbyWait, "\(Int(min(store.failoverTimeout?.inSeconds ?? 30, 86400).rounded(.up)))s")
    }
    assume(.byzantine, "\(replication == "bft")")
  }
}

extension StoreNode {
  /// The name of the consensus protocol; `nil` if the store has none.
  package var protocolName: String? {
    let usual = ["raft": "Raft", "paxos": "Paxos", "bft": "a protocol of the PBFT family"]
    return scheme.replication.flatMap { product?.protocols[$0] ?? usual[$0] }
  }
}
