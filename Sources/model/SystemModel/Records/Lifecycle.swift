import YAMLDocument

/// The states of a data item and the legal transitions between them.
package struct Lifecycle: Statable {
  /// Reserved state names that test whether a row exists. A spec cannot declare a state with either
  /// name.
  package static let absent = "absent"
  package static let present = "present"
  /// The most states of one item. The model checker uses a 64-bit set, with one bit reserved for
  /// `absent`.
  package static let maximumStates = 63

  /// The states in file order. The first is the initial state.
  package let states: [String]
  /// For each state, the indices of the states that may follow it.
  package let successors: [[Int]]

  package static var syntax: Syntax {
    .either([StatedList<String>.syntax, .map(StatedList<String>.syntax)])
  }
  package static var type: FieldType { .list(.text) }
  package let reflected: FieldValue

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Lifecycle? {
    var names: [Stated<String>] = []
    var targets: [String: [String]] = [:]
    if let pairs = node.pairs {
      for pair in pairs {
        guard let state = reader.key(of: pair) else { continue }
        reader.enter(state, at: pair.key.span)
        let next = pair.value.isNull ? [] : StatedList<String>.read(pair, by: &reader)?.items ?? []
        names += [Stated(state, at: pair.key.span)] + next
        targets[state] = next.map(\.value)
      }
    } else {
      names = reader.readItems(node.items ?? [node])
    }
    let declared = unique(names)
    guard (1...maximumStates).contains(declared.count) else {
      reader.report(
        "`states` must name 1 to \(maximumStates) states, not \(declared.count)", at: node.span,
        help: "write `states: [new, done]` or `states: {new: [done, failed]}`")
      return nil
    }
    for name in declared where name.value == absent || name.value == present {
      reader.report(
        "'\(name.value)' cannot be the name of a state", at: name.span, label: "reserved",
        help: "every item has it already; use `update: insert` and `update: delete` to change it")
    }
    if node.pairs == nil, declared.count < names.count {
      reader.report(
        "a state is listed twice", at: node.span,
        help: "use a map for a cycle: `states: {open: [closed], closed: [open]}`")
    }
    let states = declared.map(\.value)
    return Lifecycle(
      states: states,
      successors: states.indices.map { from in
        states.indices.filter { to in
          node.pairs == nil ? to > from : targets[states[from]]?.contains(states[to]) == true
        }
      }, reflected: .list(declared.map { Stated(.text($0.value), at: $0.span) }))
  }
}
