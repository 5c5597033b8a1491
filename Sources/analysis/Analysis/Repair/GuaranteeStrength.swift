import Consistency
import Knowledge
import SystemGraph

/// The guarantees of a store that a settings change must not weaken.
struct GuaranteeStrength {
  /// When the store can lose acknowledged writes, and its flush policy (`ProvidedFact.durability`).
  private let durability: [String?]
  private let loss: Int
  private let isUnconfirmed: Bool
  /// The number of ways in which the store automatically deletes data that may still be needed.
  private let deletions: Int
  private let keepsFor: Duration?
  private let copies: Int
  private let hasTransactions: Bool
  /// The risk of the flush policy: 0 for `each-write`, 1 for `interval` and 2 for `none`.
  private let flushRank: Int
  private var zoneLossStops = false
  private var regionLossStops = false
  private let reads: ModelSet
  /// The guarantees of a read in the region that made the write.
  fileprivate let regionReads: ModelSet
  private let writes: ModelSet
  private let isolation: ModelSet

  init(_ store: StoreNode) {
    self.init(store.provided, copies: store.copies ?? 0)
    zoneLossStops = store.record["zone_loss_stops"] == .bool(true)
    regionLossStops = store.record["region_loss_stops"] == .bool(true)
  }

  /// Creates the strength from a product's facts, assuming that zone and region outages are
  /// tolerated.
  init(_ provided: ProvidedFacts, copies: Int) {
    durability = ProvidedFact.durability.map { provided[$0] }
    loss = ProvidedFact.gravity(ofLoss: provided[.losesAcknowledged])
    isUnconfirmed = provided[.unconfirmed] == "true"
    keepsFor = provided[.keepsFor].flatMap { SettingType.duration($0) }
    deletions =
      [ProvidedFact.deletesHandled, .dropsWhenFull, .acknowledgesOnDelivery].count {
        provided[$0] == "true"
      }
      + (keepsFor == nil ? 0 : 1)
    self.copies = copies
    hasTransactions = provided[.transactions] == "true"
    flushRank = Self.riskRank(ofFlush: provided[.flush])
    reads = provided.models(.reads) ?? .none
    regionReads = reads.join(provided.models(.regionReads) ?? .none)
    writes = provided.models(.writes) ?? .none
    isolation = provided.models(.isolation) ?? .none
  }

  /// Ranks a flush policy by when writes reach stable storage, from 0 (before the acknowledgment)
  /// to 2 (never).
  static func riskRank(ofFlush value: String?) -> Int {
    ["interval": 1, "none": 2][value ?? ""] ?? 0
  }

  /// The total number of implied consistency models. Among otherwise equal fixes, the one with the
  /// fewest models is preferred, because guarantees beyond the requirements only add cost.
  var size: Int {
    reads.impliedModels.count + writes.impliedModels.count + isolation.impliedModels.count
  }

  /// Whether any guarantee is weaker than in `other`. Losing support for transactions counts only
  /// if `transactions` is true.
  func isWeaker(than other: GuaranteeStrength, transactions: Bool) -> Bool {
    losesMore(than: other) || copies < other.copies
      || transactions && !hasTransactions && other.hasTransactions
      || !reads.implies(other.reads) || !writes.implies(other.writes)
      || !regionReads.implies(other.regionReads) || !isolation.implies(other.isolation)
  }

  /// Whether this configuration is unavailable in a zone or region outage that `other` tolerates.
  func stopsSooner(than other: GuaranteeStrength) -> Bool {
    zoneLossStops && !other.zoneLossStops || regionLossStops && !other.regionLossStops
  }

  /// Returns whether this configuration is more durable than `other`.
  ///
  /// With a single replica, flushing every write removes the risk from power loss but not from disk
  /// failure. A store that loses no data in a node failure may still lose data in a region outage.
  /// Safer replication does not help a writer that receives no acknowledgment.
  func losesLess(than other: GuaranteeStrength) -> Bool {
    let isSafer =
      loss < other.loss || flushRank < other.flushRank
      || other.loss == 0 && !regionLossStops && other.regionLossStops
    return !losesMore(than: other) && (isSafer && !isUnconfirmed || keepsLonger(than: other))
  }

  private func keepsLonger(than other: GuaranteeStrength) -> Bool {
    guard deletions == other.deletions, let keepsFor, let before = other.keepsFor else {
      return deletions < other.deletions
    }
    return keepsFor > before
  }

  fileprivate func losesMore(than other: GuaranteeStrength) -> Bool {
    deletions > other.deletions
      || ProvidedFact.durability.indices.contains {
        GuaranteeOrder(
          ProvidedFact.durability[$0], from: other.durability[$0], to: durability[$0],
          copies: copies) == .weaker
      }
  }
}

extension Analysis {
  /// The operations that have weaker consistency than in `original`, and the stores that keep their
  /// product but have weaker reads or durability.
  package func weakened(since original: Analysis) -> [(subject: Subject, guarantee: String)] {
    func models(_ ids: [String]?) -> ModelSet {
      ModelSet((ids ?? []).compactMap { ConsistencyModel($0) })
    }
    // A store that had one copy of each item gave consistency only by having no replica.
    let replicated = Set(
      graph.stores.filter { store in
        store.copies ?? 0 > 1 && store.nodes.nodes.count > 1
          && original.graph.store(store.name).map { $0.copies == 1 && $0.nodes.nodes.count > 1 }
            == true
      }.map(\.name))
    let weaker = zip(operations, graph.operations).compactMap {
      operation, node -> (Subject, String)? in
      guard let position = original.description.operations.position(of: operation.subject.name),
        !node.stores.contains(where: { replicated.contains($0.name) })
      else { return nil }
      let (old, new) = (models(original.operations[position].provided), models(operation.provided))
      guard GuaranteeOrder(from: old, to: new)?.losesSomething == true else { return nil }
      let lost = old.models.first { !new.implies($0) }
      return (operation.subject, lost.map { "\($0.id) consistency" } ?? "consistency")
    }
    let stores = zip(facts.all(.store), graph.stores).compactMap {
      subject, store -> (Subject, String)? in
      guard let before = original.graph.store(store.name), before.product?.id == store.product?.id,
        // Adding a first replica never weakens durability, even if the replica lags.
        before.nodes.nodes.count != 1 || store.nodes.nodes.count <= 1,
        !replicated.contains(store.name)
      else { return nil }
      let (old, new) = (GuaranteeStrength(before), GuaranteeStrength(store))
      if new.losesMore(than: old) { return (subject, "durability") }
      return GuaranteeOrder(from: old.regionReads, to: new.regionReads)?.losesSomething == true
        ? (subject, "read consistency") : nil
    }
    return weaker + stores
  }
}
