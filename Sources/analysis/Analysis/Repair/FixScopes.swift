import SystemGraph
import SystemModel

/// The parts of a system that a fix can affect, as paths such as `data.stock`. Fixes with disjoint
/// scopes are independent, so one analysis can check all of them.
package struct FixScopes: Sendable {
  private var scopes: [String: Set<String>] = [:]

  package init(_ analysis: Analysis) {
    var scopes: [String: Set<String>] = [:]
    for data in analysis.graph.data {
      for store in data.stores {
        scopes["stores.\(store.name)", default: []].insert("data.\(data.name)")
      }
    }
    for entry in analysis.description.operations.entries {
      let (path, operation) = ("operations.\(entry.name)", entry.value)
      let related = operation.follows.values + operation.repairs.values + operation.invokes.names
      var scope = Set(related.map { "operations.\($0)" })
      scope.formUnion((operation.allReads + operation.allWrites).map { "data.\($0.value.text)" })
      scope.formUnion((operation.publishes.names + operation.consumes.names).map { "events.\($0)" })
      if let lock = operation.holds { scope.insert("coordination.\(lock.value)") }
      scopes[path] = scope
      for service in operation.allCalls + [operation.service].compactMap(\.self) {
        scopes["services.\(service.value.text)", default: []].insert(path)
      }
      for broker in operation.publishes.compactMap(\.value.to)
        + operation.consumes.compactMap(\.value.from)
      {
        scopes["stores.\(broker.value.text)", default: []].insert(path)
      }
    }
    for lock in analysis.description.coordination.entries {
      let names =
        lock.value.protects.values.map(\.text) + [lock.value.store?.value.text].compactMap(\.self)
      let parts = names.flatMap { ["stores.\($0)", "services.\($0)"] }
      scopes["coordination.\(lock.name)"] = Set(parts.flatMap { scopes[$0] ?? [] } + parts)
    }
    // A fix for a rollout or for a store's dependency can close findings about that store.
    let direct = scopes
    for store in analysis.graph.stores {
      let path = "stores.\(store.name)"
      let causes: [Node] = store.changedBy as [Node] + store.dependsOn as [Node]
      for cause in causes {
        scopes[cause.record.path, default: []].formUnion(direct[path, default: []].union([path]))
      }
    }
    self.scopes = scopes
  }

  package func of(_ subject: Subject) -> Set<String> { of([subject.path]) }

  package func of(_ fix: SpecFix) -> Set<String> {
    let destinations = fix.edits.filter { $0.key == "store" }.map { "stores.\($0.value ?? "")" }
    let edited = fix.edits.map { $0.keys.prefix(2).joined(separator: ".") }
    return of([fix.finding.subject.path] + edited + destinations)
  }

  package func of(_ paths: [String]) -> Set<String> {
    Set(paths + paths.flatMap { scopes[$0] ?? [] })
  }

  /// Puts each fix in the first batch whose other fixes are independent of it or have the same edits.
  package func batches(_ fixes: [SpecFix]) -> [[SpecFix]] {
    var batches: [(fixes: [SpecFix], owners: [String: [SpecEdit]])] = []
    for fix in fixes {
      let scope = of(fix)
      let index =
        batches.firstIndex { batch in
          scope.allSatisfy { batch.owners[$0] ?? fix.edits == fix.edits }
        } ?? batches.count
      if index == batches.count { batches.append(([], [:])) }
      batches[index].fixes.append(fix)
      for part in scope { batches[index].owners[part] = fix.edits }
    }
    return batches.map(\.fixes)
  }
}
