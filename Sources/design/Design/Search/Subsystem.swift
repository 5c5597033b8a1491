import SystemGraph
import SystemModel

/// Operations and data that share no item, event, store or callee with the rest of a spec.
struct Subsystem {
  /// The names of its operations, items, events, declared stores and callees.
  let names: Set<String>

  /// The subsystems of a spec, largest first.
  static func all(in input: DesignInput) -> [Subsystem] {
    let graph = input.analysis.facts.graph
    var links: [[String]] = graph.data.map { item in
      [item.name] + item.stores.map(\.name) + item.value.derivedFrom.values
        + [item.value.owner?.value.data.value.text].compactMap(\.self)
    }
    for operation in graph.operations {
      var names = [operation.name] + (operation.reads + operation.writes).map(\.name)
      names += operation.publishes.map(\.event) + operation.consumes.map(\.event)
      names += operation.calls.flatMap { [$0.name] + $0.operations.map(\.name) }
      names += operation.value.calledBy.values.map(\.text) + operation.value.follows.values
      links.append(names + operation.value.notBefore.entries.map(\.name))
    }
    var groups: [Set<String>] = []
    for link in links {
      let linked = groups.filter { !$0.isDisjoint(with: link) }
      groups.removeAll { !$0.isDisjoint(with: link) }
      groups.append(linked.reduce(Set(link)) { $0.union($1) })
    }
    return groups.sorted { $0.count > $1.count }.map(Subsystem.init)
  }
}

extension DesignInput {
  /// The input without the named stores, items and operations. System-wide totals are unchanged.
  ///
  /// - Returns: `nil` if the remaining spec refers to a removed entry, or leaves nothing to choose.
  func without(_ names: Set<String>) -> DesignInput? {
    guard var tree = SpecTree(analysis.facts.file) else { return nil }
    let whole = tree
    for key in ["stores", "data", "operations"] {
      tree[key] = whole[key].filter { !names.contains($0) }
    }
    return quickAnalysis(of: tree).flatMap(rebased)
  }
}
