import Consistency

/// An anomaly that a list-append history can show.
///
/// - Source: Adya 1999; Berenson et al. 1995; Kingsbury & Alvaro, VLDB 2020; Cerone & Gotsman,
///   Analysing snapshot isolation, JACM 2018 (cycles without two adjacent rw edges).
package enum ListAppendAnomaly: String, Sendable, Hashable, CaseIterable {
  /// A read returned an element that no transaction appended.
  case unwrittenElement = "unwritten-element"
  /// A read returned an element twice.
  case duplicateElements = "duplicate-elements"
  /// A transaction read an element before appending it.
  case futureRead = "future-read"
  /// A read contains a transaction's append, but an earlier append by that transaction to the same
  /// list is missing or comes later.
  case reorderedAppends = "reordered-appends"
  /// Two reads of a list disagree: neither is a prefix of the other.
  case incompatibleOrder = "incompatible-order"
  /// A read is inconsistent with its transaction's earlier reads and appends.
  case `internal`
  case g1a = "G1a"
  case g1b = "G1b"
  case lostUpdate = "lost-update"
  case g0 = "G0"
  case g1c = "G1c"
  /// A transaction saw some but not all of another transaction's appends.
  case fracturedRead = "fractured-read"
  /// A cycle of wr edges and one rw edge.
  case causalReadSkew = "G-single-wr"
  /// A transaction did not see the effects of another transaction that appended to the same list
  /// before it.
  case missedConflict = "G-single-ww"
  case gSingle = "G-single"
  /// A cycle with several rw edges, no two of them adjacent.
  case gNonadjacent = "G-nonadjacent"
  case g2Item = "G2-item"
}

/// The orderings between transactions that count as edges, in addition to data dependencies.
package enum TransactionOrder: Int, Sendable, Comparable, CaseIterable {
  case data, process, realtime

  /// `realtime` includes `process`, which includes `data`.
  package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }

  /// The suffix for an anomaly's name.
  var suffix: String {
    switch self {
    case .data: ""
    case .process: "-process"
    case .realtime: "-realtime"
    }
  }
}

/// The anomalies that a model forbids in list-append histories. If one anomaly is a special case of
/// another, only the general anomaly is listed.
struct ForbiddenAnomalies: Sendable {
  var anomalies: Set<ListAppendAnomaly>
  var order: TransactionOrder

  /// - Returns: `nil` if list-append histories cannot be checked against the model.
  init?(_ model: ConsistencyModel) {
    let uncommitted: Set<ListAppendAnomaly> = [
      .unwrittenElement, .duplicateElements, .futureRead, .reorderedAppends, .g0,
    ]
    let committed = uncommitted.union([.incompatibleOrder, .g1a, .g1b, .g1c])
    let atomic = committed.union([.internal, .fracturedRead])
    let causal = committed.union([.internal, .causalReadSkew])
    let consistentView = committed.union([.internal, .gSingle, .lostUpdate])
    let snapshot = consistentView.union([.gNonadjacent])
    let serializable = snapshot.union([.g2Item])
    let (anomalies, order): (Set<ListAppendAnomaly>, TransactionOrder)
    switch model {
    case .readUncommitted: (anomalies, order) = (uncommitted, .data)
    case .strongSessionReadUncommitted: (anomalies, order) = (uncommitted, .process)
    case .strongReadUncommitted: (anomalies, order) = (uncommitted, .realtime)
    case .readCommitted: (anomalies, order) = (committed, .data)
    case .strongSessionReadCommitted: (anomalies, order) = (committed, .process)
    case .strongReadCommitted: (anomalies, order) = (committed, .realtime)
    case .cursorStability: (anomalies, order) = (committed.union([.lostUpdate]), .data)
    case .readAtomic: (anomalies, order) = (atomic, .data)
    case .updateAtomic: (anomalies, order) = (atomic.union([.lostUpdate, .missedConflict]), .data)
    case .transactionalCausal: (anomalies, order) = (causal, .data)
    case .consistentView, .parallelSnapshotIsolation: (anomalies, order) = (consistentView, .data)
    case .snapshotIsolation: (anomalies, order) = (snapshot, .data)
    case .strongSessionSnapshotIsolation: (anomalies, order) = (snapshot, .process)
    case .strongSnapshotIsolation: (anomalies, order) = (snapshot, .realtime)
    case .repeatableRead, .serializable: (anomalies, order) = (serializable, .data)
    case .strongSessionSerializable: (anomalies, order) = (serializable, .process)
    case .strictSerializable: (anomalies, order) = (serializable, .realtime)
    default: return nil
    }
    self.anomalies = anomalies
    self.order = order
  }

  /// The inferences about the version order that this model allows from reads.
  var inference: ListAppendVersions.Inference {
    if anomalies.contains(.lostUpdate) { return .exclusiveUpdates }
    return anomalies.contains(.g1a) ? .committedReads : .dirtyReads
  }

  /// The models that list-append histories can be checked against, strongest first.
  static var models: [ConsistencyModel] {
    ConsistencyModel.all.filter { ForbiddenAnomalies($0) != nil }
  }
}

/// An anomaly found in a history.
package struct ListAppendFinding: Sendable {
  package var anomaly: ListAppendAnomaly
  /// The order whose edges are needed to form the anomaly's cycle.
  package var order: TransactionOrder
  /// The common name of the anomaly's pattern, such as `write skew`, or an empty string if there is
  /// none.
  package var shape: String
  /// The explanation, with one sentence per line. The placeholders `{0}`, `{1}`, … refer to
  /// `transactions` by index.
  package var explanation: [String]
  /// The transactions that demonstrate the anomaly, as indices into the history. For a cycle, they
  /// are in cycle order.
  package var transactions: [Int]

  /// The name, such as `G-single-realtime`.
  package var name: String { anomaly.rawValue + order.suffix }
}
