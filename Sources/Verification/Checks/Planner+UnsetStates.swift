/// Covers the states that an operation waits for and that only code outside the spec sets. Without
/// that code, the operation would never run and all of its checks would hold vacuously.
extension Planner {
  /// Returns the group and, if it waits for such states, a second group in which they are set.
  func withUnlistedTransitions(_ group: Group) -> [Group] {
    var extended = group
    for cell in group.cells.prefix(group.entities) {
      extended.roles += unsetStates(of: cell, in: group).map { .transition(cell: cell, to: $0) }
    }
    return extended.roles == group.roles ? [group] : [group, extended]
  }

  /// Returns the states of the tests that could never pass, and the unset states that lead to them.
  private func unsetStates(of cell: Int, in group: Group) -> [UInt8] {
    let item = design.item(of: cell)
    let steps = group.operations.flatMap { design.operations[$0].steps }
    let set = StateSet(states: [0, 1] + steps.compactMap { $0.writeDetails[cell]?.to })
    var needed = steps.flatMap { $0.tests(of: cell) }.map(\.states).filter(set.isDisjoint)
      .reduce(StateSet()) { $0.union($1) }
    var previous = StateSet()
    while needed != previous {
      previous = needed
      needed.formUnion(item.predecessors(of: needed).subtracting(set))
    }
    return item.states.indices.map { UInt8($0 + 1) }.filter(needed.has)
  }
}
