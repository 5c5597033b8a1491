/// The states of a data item, and the operations that make each declared transition.
package struct LifecycleDiagram: Sendable {
  package struct Transition: Sendable {
    package let from: Int
    package let to: Int
    package let operations: [String]

    package init(from: Int, to: Int, operations: [String]) {
      (self.from, self.to, self.operations) = (from, to, operations)
    }

    package var label: String {
      operations.isEmpty
        ? "no operation"
        : operations.prefix(3).joined(separator: ", ") + (operations.count > 3 ? ", …" : "")
    }
  }

  /// The index of this lifecycle among those in the spec.
  package var index = 0
  package let item: String
  package let states: [(name: String, isTransient: Bool)]
  package let transitions: [Transition]

  package init(item: String, states: [(name: String, isTransient: Bool)], transitions: [Transition])
  {
    (self.item, self.states, self.transitions) = (item, states, transitions)
  }

  /// The diagram with only the transitions that an operation makes.
  package var withoutUnusedTransitions: LifecycleDiagram {
    var diagram = LifecycleDiagram(
      item: item, states: states, transitions: transitions.filter { !$0.operations.isEmpty })
    diagram.index = index
    return diagram
  }
}
