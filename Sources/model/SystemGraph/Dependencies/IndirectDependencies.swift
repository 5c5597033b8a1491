/// The components that operations need through `depends_on`.
package struct IndirectDependencies: Sendable {
  private var reached: [ObjectIdentifier: [ComponentNode]] = [:]

  package init(_ graph: Graph) {
    for node in graph.stores as [ComponentNode] + graph.services where !node.dependsOn.isEmpty {
      reached[ObjectIdentifier(node)] = node.transitiveDependencies
    }
    // A stand-in that is at least as available covers the dependencies that it does not share.
    for spare in graph.services where spare.isExternal {
      guard let main = spare.value.standsInFor.flatMap({ graph.service($0.value.text) }),
        main.isExternal, let stated = main.value.availability?.value.fraction,
        spare.value.availability?.value.fraction ?? 0 >= stated,
        spare.transitiveDependencies.allSatisfy(main.transitiveDependencies.contains(identical:))
      else { continue }
      reached[ObjectIdentifier(main)] = spare.transitiveDependencies
    }
  }

  /// Returns what the operation's service and its required dependencies depend on.
  ///
  /// - Parameter probed: The components that the service's health check queries.
  package func of(_ operation: OperationNode, probing probed: [ComponentNode] = [])
    -> [ComponentNode]
  {
    guard !reached.isEmpty else { return [] }
    let dispensable = operation.dispensableComponents
    let direct = operation.dependencies.map(\.node).filter { !dispensable.contains(identical: $0) }
    // A read that any replica can serve does not depend on a coordination service that only elects
    // the store's leader, unless a health check queries the store.
    let managers = operation.readStores.filter { store in
      !store.dependsOn.isEmpty && !operation.writtenStores.contains(identical: store)
        && !probed.contains(identical: store) && operation.access(to: store).read.isSentToReplica
    }.flatMap(\.dependsOn).filter { ($0 as? StoreNode)?.role == .coordination }
    let roots = (operation.service.map { [$0] } ?? []) + direct
    return unique(roots.flatMap { reached[ObjectIdentifier($0)] ?? [] }).filter {
      !managers.contains(identical: $0)
    }
  }
}
