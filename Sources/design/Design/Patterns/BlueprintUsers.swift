import TextFormatting
import Blueprints
import SystemGraph
import SystemModel

/// Finds races between a user's operation and a blueprint, which neither one's checks cover.
enum BlueprintUsers {
  static let rewrite: Rewrite = { name, _, workload in
    guard let operation = workload.graph.operation(name) else { return nil }
    let spec = workload.input.spec
    let read = unique(operation.reads.compactMap { $0.tableOwner(in: spec) })
    return read.isEmpty ? nil : ["read": codes(read)]
  }
}

extension TargetDesign {
  /// The user's data items that one blueprint instance works on and that another instance or a
  /// user's operation can change. An instance works on the items that it writes or that trigger it.
  package var sharedSubjects: [(item: String, uses: [String], operations: [String])] {
    let built = blueprints.filter { $0.fit != .outline }
    return analysis.facts.graph.data.compactMap { item in
      guard source.description.data[item.name] != nil,
        item.tableOwner(in: source.description) == nil
      else { return nil }
      let writers = unique(item.writers.map(\.name))
      let uses = built.filter { use in
        writers.contains {
          blueprints.owning($0)?.name == use.name
            || use.instance.trigger.operations.contains($0) && blueprints.owning($0) == nil
        }
      }
      let operations = unique(item.writers).filter { writer in
        blueprints.owning(writer.name) == nil && !writer.appends(to: item)
          && !uses.contains { $0.instance.trigger.operations.contains(writer.name) }
      }
      return uses.isEmpty || uses.count == 1 && operations.isEmpty
        ? nil : (item.name, uses.map(\.name), operations.map(\.name))
    }
  }
}
