import Consistency
import Expressions
import SystemGraph

/// Compares the guarantees that are provided to an operation with the guarantees that it requires.
struct GuaranteeGap {
  let needs: Needs
  /// The required models. Read guarantees are dropped for an operation that reads nothing.
  private let needed: ModelSet
  /// The provided consistency models, or `nil` if a store's guarantees are unknown.
  let provided: ModelSet?
  let providedIDs: [String]?
  /// The IDs of the required models that are not provided.
  let missingIDs: [String]
  /// The IDs of strong models that are provided but not required. Each of these models requires
  /// coordination.
  private let excess: [String]
  /// The anomaly that best illustrates the missing guarantees.
  private let anomaly: Anomaly?
  private let needsNone: Bool
  /// Whether the staleness bound is enforced, or `nil` if that is unknown.
  let isAgeBounded: Bool?

  init(of operation: OperationNode, needing needs: Needs) {
    let provided = PathGuarantee.provided(operation, forWritesOnly: needs.appliesOnlyToWrites)
    let ofReads: Set<ConsistencyModel> = [.readYourWrites, .monotonicReads]
    let session = needs.session.filter { !operation.reads.isEmpty || !ofReads.contains($0) }
    let needed = ModelSet(needs.consistency + session)
    self.needed = needed
    isAgeBounded = operation.enforcesStalenessBound
    self.needs = needs
    self.provided = provided
    needsNone = needed.isEmpty
    let models = provided?.models ?? []
    providedIDs = provided == nil ? nil : models.map(\.id)
    missingIDs = provided?.missing(from: needed).map(\.id) ?? []
    // If the operation needs coordination anyway, a stronger model adds no latency.
    let mustWait = needed.models.contains { $0.availability == .unavailable }
    excess =
      mustWait
      ? [] : models.filter { $0.availability == .unavailable && !needed.implies($0) }.map(\.id)
    // If the provided models imply the required ones, no forbidden anomaly is possible.
    anomaly =
      provided?.implies(needed) ?? true
      ? nil : provided.flatMap { Self.visible(to: operation, under: $0, needing: needed) }
  }

  /// Returns the anomaly that best illustrates the missing guarantees, with an example history for
  /// this operation.
  func violation(of operation: OperationNode) -> Violation? {
    guard let anomaly else { return nil }
    let counting = PathGuarantee.stores(of: operation, forWritesOnly: needs.appliesOnlyToWrites)
    let example = AnomalyHistory(operation: operation) { store in
      counting.contains { $0 === store }
        && PathGuarantee.models(of: store, for: operation)?
          .anomaliesAllowed(notBy: needed).contains(anomaly) ?? false
    }
    if isTorn(operation, by: anomaly), let history = example.betweenStores {
      return Violation(
        anomaly: Anomaly.readSkew.id, code: Anomaly.readSkew.code, history: history)
    }
    return Violation(anomaly: anomaly.id, code: anomaly.code, history: example.lines(anomaly))
  }

  /// Whether the stores together can expose a partial or uncommitted change although no single
  /// store does.
  private func isTorn(_ operation: OperationNode, by anomaly: Anomaly) -> Bool {
    func isHalf(_ shown: Anomaly) -> Bool {
      shown == .readSkew
        || shown == anomaly && [.abortedRead, .intermediateRead].contains(shown)
    }
    func showsHalf(_ models: ModelSet) -> Bool {
      models.anomaliesAllowed(notBy: needed).contains(where: isHalf)
    }
    guard let provided, operation.stores.count > 1, showsHalf(provided) else { return false }
    return operation.stores.allSatisfy { store in
      PathGuarantee.models(of: store, for: operation).map { !showsHalf($0) } ?? false
    }
  }

  /// Whether the operation's accesses can produce the anomaly. For example, a lost update requires
  /// a read.
  private static func canExhibit(_ anomaly: Anomaly, _ operation: OperationNode) -> Bool {
    switch anomaly {
    case .lostUpdate, .cursorLostUpdate:
      ![.compareAndSet, .rowLock, .singleWriter].contains(operation.plan.writeGuard)
        && operation.reads.contains { read in operation.writes.contains { $0 === read } }
    case .writeSkew, .phantom: !operation.reads.isEmpty && !operation.writes.isEmpty
    case .dirtyWrite, .circularInformationFlow:
      !operation.writes.isEmpty && operation.stores.contains(where: exposesUncommitted)
    case .abortedRead, .intermediateRead: operation.stores.contains(where: exposesUncommitted)
    default: true
    }
  }

  /// Returns whether readers can see uncommitted data. Products in the catalog rarely allow this,
  /// even if they have no multi-item guarantees.
  private static func exposesUncommitted(_ store: StoreNode) -> Bool {
    store.product == nil || store.provided.has(.showsAborted)
      || store.models(.isolation) == ModelSet([.readUncommitted])
  }

  /// Returns the anomaly that best illustrates the missing guarantees, among the anomalies that the
  /// operation can produce.
  private static func visible(
    to operation: OperationNode, under provided: ModelSet, needing needed: ModelSet
  ) -> Anomaly? {
    let allowed = provided.anomaliesAllowed(notBy: needed)
    guard var first = provided.firstAnomalyAllowed(notBy: needed) else { return nil }
    // Prefer the aborted read, because it does not require a second write to the same item.
    if first == .intermediateRead, allowed.contains(.abortedRead) { first = .abortedRead }
    return canExhibit(first, operation) ? first : allowed.first { canExhibit($0, operation) }
  }

  func excessCosts(of operation: OperationNode, _ floor: LatencyFloor) -> [ExcessGuarantee] {
    guard !excess.isEmpty else { return [] }
    let waits = operation.stores.filter { Self.contactsOtherNodes($0, operation) }
      .compactMap { floor.order($0, operation) }.max()
    // Report an unnecessarily strong consistency model only if it adds latency. It adds none if
    // durability already requires waiting for other nodes.
    guard let waits, waits > .zero, !needs.durability else { return [] }
    return excess.map { ExcessGuarantee(model: $0, waits: waits) }
  }

  /// Returns whether the access contacts other nodes. A local read from a leader, leaseholder or
  /// replica contacts no other node.
  private static func contactsOtherNodes(_ store: StoreNode, _ operation: OperationNode) -> Bool {
    operation.writtenStores.contains { $0 === store }
      || [.quorumRead, .confirmedRead].contains(operation.access(to: store).read.accessProtocol)
  }

  /// The facts about an operation that `fill` sets.
  static let fields = ["provided", "missing", "met", "anomaly", "excess", "age_bounded"]

  func fill(_ record: Record) {
    func set(_ field: String, _ value: Value) {
      record.values[record.type.index(of: field)!] = value
    }
    if let isAgeBounded { set("age_bounded", .bool(isAgeBounded)) }
    guard let providedIDs else {
      if needsNone {
        set("missing", .list([]))
        set("met", .bool(true))
        set("anomaly", .string(""))
      }
      return
    }
    set("provided", .texts(providedIDs))
    set("missing", .texts(missingIDs))
    set("met", .bool(missingIDs.isEmpty))
    set("anomaly", .string(anomaly?.id ?? ""))
    set("excess", .texts(excess))
  }
}
