import Analysis
import Consistency
import SystemGraph
import SystemModel

extension OperationNode {
  /// The called services that may have side effects.
  package var effects: [ServiceNode] {
    unique(plan.calls.filter(\.mayHaveSideEffect).map(\.service))
  }

  /// The staleness bound in seconds.
  package var stalenessBound: Double? { plan.requirements.staleness?.value.duration.inSeconds }

  /// The items per second needed to process a burst within its deadline; `nil` unless the spec
  /// declares both the burst and the deadline.
  package var burstRate: Double? {
    guard let burst = value.burst?.value,
      let deadline = plan.requirements.deadline?.value.inSeconds, deadline > 0
    else { return nil }
    return Double(burst) / deadline
  }

  /// Whether the operation only reads the memory of its own process.
  package var isLookup: Bool { isInProcess && writes.isEmpty }

  /// The item whose rows the operation selects by their state.
  package var polledItem: DataNode? {
    guard case .poll(let item, _) = plan.trigger, value.polls?.value.state.isEmpty == false else {
      return nil
    }
    return item
  }

  /// Whether the operation spans stores or services, and the spec does not give its steps.
  package var lacksProtocol: Bool {
    guard value.steps.isEmpty else { return false }
    let originals = writes.filter { !$0.canFollow }
    let objects = originals.filter(\.isBlob)
    let rows = originals.filter { !$0.isBlob }
    return !effects.isEmpty || !objects.isEmpty && !rows.isEmpty
      || unique(rows.compactMap(\.home).filter { !$0.isCache }).count > 1
  }

  package var hasSession: Bool { !value.follows.isEmpty || !sessionModels.isEmpty }

  /// The session guarantees that it requires, under `session` or as its `consistency`.
  private var sessionModels: [ConsistencyModel] {
    let required = plan.requirements
    return (required.session.values.map(\.rawValue) + [required.consistency?.value.rawValue ?? ""])
      .compactMap { ConsistencyModel($0) }.filter { $0.family == .session }
  }

  /// Whether all of its writes go to replicated state machines that tolerate Byzantine faults.
  package var writesLedger: Bool {
    !writtenStores.isEmpty && writtenStores.allSatisfy(\.isLedger)
  }
}

extension DataNode {
  package var isEscrowed: Bool { value.escrow?.value == true }

  /// The service that the spec names as the item's `owner`.
  package var owningService: String? { value.service?.value.text }

  /// The item itself if it matches, or else the first matching item that it is derived from.
  package func source(in graph: Graph, where isMatch: (DataNode) -> Bool) -> DataNode? {
    isMatch(self)
      ? self
      : value.derivedFrom.values.compactMap { graph.item($0)?.source(in: graph, where: isMatch) }
        .first
  }

  /// How long a row is kept, in seconds; `nil` if the spec does not say.
  package var lifetime: Double? {
    [value.deletedAfter?.value, value.keepFor?.value.duration].compactMap(\.self).max()?.inSeconds
  }

  package var isBusinessRecord: Bool { isOf(.money, .inventory, .order, .booking) }

  package var isLog: Bool { value.type?.value == .log }

  package func isOf(_ classes: DataClass...) -> Bool {
    value.dataClass.map { classes.contains($0.value) } ?? false
  }

  package var invariants: Set<Invariant> { Set(value.invariants.values) }

  package var isBounded: Bool { !invariants.isDisjoint(with: [.nonNegative, .upperBound]) }

  package var isCounter: Bool { value.type.map { $0.value == .counter } ?? isOf(.counter) }

  /// Whether the spec says that the item may lag behind the other writes of an operation: it is a
  /// copy, or every reader has a staleness bound.
  package var canFollow: Bool {
    let mayLag =
      !value.derivedFrom.isEmpty
      || isOf(.analytics, .telemetry, .search, .feed, .counter)
        && readers.allSatisfy { $0.stalenessBound ?? 0 >= 1 }
    return mayLag && !isContended && !readers.contains(where: \.hasSession)
  }

  /// Whether two requests can compete for one row or amount.
  package var isContended: Bool {
    isBounded || !invariants.isDisjoint(with: [.unique, .exactlyOne, .sequentialID, .sumPreserved])
  }
}

extension StoreNode {
  /// Whether it is a replicated state machine that tolerates Byzantine faults.
  package var isLedger: Bool { scheme.tolerance == .byzantine }
}
