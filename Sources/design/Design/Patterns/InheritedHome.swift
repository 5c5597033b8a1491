import SystemGraph
import SystemModel
import TextFormatting

/// Keeps disposable rows in the home region of the rows that they are written for.
enum InheritedHome {
  static let rewrite: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name) else { return nil }
    let users = unique(item.writers + item.readers).filter {
      !workload.facts.budgets.isIncidental($0, to: item)
    }
    let owners = users.map { ($0.reads + $0.writes).filter { $0.value.home != nil } }
    let homes = DataGroup(items: Array(owners.joined()), store: nil).homes(workload)
    // An operation that accesses no item with a `home` could not determine the region.
    guard homes.count > 1, !owners.contains(where: \.isEmpty) else { return nil }
    sketch.data[name].fill(["written_in": .texts(homes), "home": "per-item"])
    return ["owner": owners.joined().labels]
  }
}
