/// Covers the states that an operation waits for and that only code outside the spec sets. Without
/// that code, the operation would never run and all of its checks would hold vacuously.
extension Planner {
  /// Returns the group and, if its operations need states that none of them sets, a second group in
  /// which code outside the spec sets them.
  func withUnlistedTransitions(_ group: Group) -> [Group] {
    var extended = group
    for cell in group.cells.prefix(group.entities) {
      extended.roles += unlistedTransitions(of: cell, in: group)
    }
    return extended.roles == group.roles ? [group] : [group, extended]
  }

  /// Returns the declared transitions that no operation makes, but that are needed to reach a state
  /// that some operation requires.
  private func unlistedTransitions(of cell: Int, in group: Group) -> [Group.Role] {
    let item = design.item(of: cell)
    var roles: [Group.Role] = []
    var reached = StateSet(states: [0, 1])
    var previous = StateSet()
    while reached != previous {
      previous = reached
      var awaited = StateSet()
      for operation in group.operations {
        for step in design.operations[operation].steps {
          if let test = step.tests(of: cell).first(where: { $0.states.isDisjoint(with: reached) }) {
            awaited.formUnion(test.states)
            if test.otherwise != .skip { break }
          } else {
            reached.formUnion(StateSet(states: [step.details(of: cell).to]))
          }
        }
      }
      guard reached == previous, !awaited.isEmpty else { continue }
      for state in item.states.indices.map({ UInt8($0 + 1) }) where !reached.has(state) {
        let from = item.predecessors(of: state).intersection(previous)
        guard !from.isEmpty, !item.reachable(from: state).isDisjoint(with: awaited) else {
          continue
        }
        roles.append(.transition(cell: cell, from: from, to: state))
        reached.formUnion(StateSet(states: [state]))
      }
    }
    return roles
  }
}
