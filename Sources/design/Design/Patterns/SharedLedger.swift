import TextFormatting
import Analysis
import SystemGraph
import SystemModel

/// Patterns for an application on a ledger that mutually distrusting organizations share.
enum SharedLedger {
  static let rewrite: Rewrite = { name, _, workload in
    guard let store = workload.graph.store(name), store.isLedger else { return nil }
    let count = store.nodes.voters.count
    let hasParties = workload.input.topology.trust?.value == .multiOrganization
    let current = unique(store.readers).filter { $0.writes.isEmpty && workload.needsLatest($0) }
    return [
      "current": codes(current.map(\.name)),
      "validators": "\(count)", "quorum": "\(2 * count / 3 + 1)",
      hasParties && Set(store.nodes.voters.map(\.place.region)).count == count
        ? "parties" : "nodes": "",
      "sources": codes(unique(store.data.flatMap(\.writers).flatMap(\.calls).map(\.name))),
      "states": codes(store.data.filter { $0.value.states != nil }.map(\.name)),
    ]
  }

  /// Declares that readers verify the objects whose hashes are on a ledger.
  static let hashedObjects: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name), let store = item.home,
      sketch.placement(of: store.name) != nil,
      let ledger = item.writers.flatMap(\.writtenStores).first(where: \.isLedger),
      item.writers.allSatisfy({ $0.writtenStores.contains(where: \.isLedger) })
    else { return nil }
    sketch.stores[store.name].fill(["integrity": ["checksums": "end-to-end"]])
    return ["store": store.label, "ledger": ledger.label]
  }
}

extension StoreNode {
  /// Whether it is a replicated state machine that tolerates Byzantine faults.
  package var isLedger: Bool { scheme.tolerance == .byzantine }
}
