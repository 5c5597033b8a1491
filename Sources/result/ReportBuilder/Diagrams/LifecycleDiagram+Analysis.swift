import Analysis
import ReportModel
import SystemGraph
import SystemModel
import Verification

extension LifecycleDiagram {
  static func all(in analysis: Analysis) -> [LifecycleDiagram] {
    analysis.facts.graph.data.compactMap(LifecycleDiagram.init).enumerated().map { index, found in
      var diagram = found
      diagram.index = index
      return diagram
    }
  }

  private init?(_ node: DataNode) {
    guard let lifecycle = node.value.states?.value else { return nil }
    let names = lifecycle.states
    // Infer each write's source states from the operation's most recent check or write of the
    // state.
    var writes: [(operation: String, from: [String], to: String)] = []
    for operation in node.writers {
      for steps in [operation.plan.steps, operation.plan.errorSteps] {
        var known = names
        for access in steps.flatMap({ $0.reads + $0.writes }) where access.item === node {
          if !access.states.isEmpty, !access.states.contains(Lifecycle.present) {
            known = access.states
          }
          guard let to = access.newState else { continue }
          if access.update.value != .append { writes.append((operation.name, known, to)) }
          known = [to]
        }
      }
    }
    let transitions = names.indices.flatMap { from in
      lifecycle.successors[from].map { to in
        let matching = writes.filter { $0.to == names[to] && $0.from.contains(names[from]) }
        return Transition(from: from, to: to, operations: Set(matching.map(\.operation)).sorted())
      }
    }
    self.init(
      item: node.name, states: names.map { ($0, node.value.transient.values.contains($0)) },
      transitions: transitions)
  }
}
