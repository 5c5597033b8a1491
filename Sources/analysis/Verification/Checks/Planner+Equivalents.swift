/// Finds the operations that behave alike, so that a check searches only some of them.
extension Planner {
  /// An operation's effect on a cell, and all the ways in which it can interact with other
  /// operations. Operations with equal signatures are equivalent.
  private struct Signature: Hashable {
    let program: Program?
    let cells: [Int]
    let events: [String]
    let lock: Int?
    let mutex: Plan.Mutex?
    let fields: [[String]]
    /// The operation's index, which makes the signature unique. It is set only if the operation
    /// tests a row's state or consumes events with different delivery guarantees.
    let identity: Int?
    let unknowns: Int
  }

  /// Returns at most two operations from each set of equivalent operations, so that the number of
  /// pairs does not grow quadratically.
  func representatives(_ operations: [Int], cell: Int?, byReads: Bool = false) -> [Int] {
    guard operations.count > 2 else { return operations }
    return equivalents(operations, cell: cell, byReads: byReads).flatMap { $0.prefix(2) }.sorted()
  }

  /// Returns groups that repeat each search that found a violation. In each group, the operation at
  /// fault is replaced by an equivalent operation that was skipped earlier.
  func groupsOfEquivalents(to witnesses: [Witness]) -> [Group] {
    guard let first = witnesses.first?.group, [.noLostUpdate, .invariant].contains(first.property),
      design.cells[first.cells[0]].writers.count > 2
    else { return [] }
    let sets = equivalents(
      design.cells[first.cells[0]].writers, cell: first.cells[0],
      byReads: first.property == .invariant)
    return witnesses.filter { !$0.group.isWorkflow && !$0.group.isApproval }.flatMap { witness in
      (sets.first { $0[0] == witness.culprit } ?? []).dropFirst(2).map { operation in
        var group = witness.group
        group.roles[witness.culpritRole] = .init(operation)
        return group
      }
    }
  }

  private func equivalents(_ operations: [Int], cell: Int?, byReads: Bool) -> [[Int]] {
    let sets = Dictionary(grouping: operations) { index in
      let plan = plans[index]
      let group = Group(property: .atomicity, roles: [.init(index)], cells: cell.map { [$0] } ?? [])
      var shared: [Int] = []
      for action in plan.actions {
        shared += action.validated + action.streams
        shared += action.writes.map(\.cell).filter { !design.cells[$0].sources.isEmpty }
        if action.instruction.opcode == .lockRows { shared += action.rows }
        if let cache = action.cache { shared.append(cache) }
        if byReads, let read = action.cell { shared.append(read) }
      }
      return Signature(
        program: ModelBuilder(design: design, group: group, plans: [plan]).link()?.programs.first,
        cells: shared, events: plan.actions.flatMap(\.events), lock: plan.lock,
        mutex: plan.mutex == .operation(index) ? .operation(0) : plan.mutex,
        fields: plan.actions.flatMap(\.writes).filter { $0.cell == cell }.map {
          $0.details.fields + [
            $0.details.guardKind?.rawValue ?? "", $0.details.update?.rawValue ?? "",
          ]
        },
        identity: design.operations[index].testsState || !variants[index].isEmpty ? index : nil,
        unknowns: plan.unknowns.count)
    }
    return sets.values.sorted { $0[0] < $1[0] }
  }
}
