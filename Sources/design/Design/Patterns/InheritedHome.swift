import SystemGraph
import SystemModel
import TextFormatting

/// Gives a disposable item the same home regions as the other items that its operations access.
enum InheritedHome {
  static let rewrite: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name) else { return nil }
    let users = unique(item.writers + item.readers).filter {
      !workload.facts.budgets.isIncidental($0, to: item)
    }
    let owners = users.map { ($0.reads + $0.writes).filter { $0.value.home != nil } }
    let homes = DataGroup(items: Array(owners.joined()), store: nil).homes(workload)
    // Every operation must also access an item with a `home`, or it could not determine the region.
    guard homes.count > 1, !owners.contains(where: \.isEmpty) else { return nil }
    sketch.data[name].fill(["written_in": .texts(homes), "home": "per-item"])
    return ["owner": owners.joined().labels]
  }
}
