import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Replaces an operation's use of another service's data with a call to that service.
enum OwnedData {
  /// The keys of an operation that also hold for the part that moves.
  private static let sharedKeys = ["guard", "update", "isolation", "reads_from"]

  static let rewrite: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name) else { return nil }
    let owned = unique(operation.writes + operation.reads).filter {
      $0.owningService != nil && workload.isOpen($0)
    }
    guard let own = operation.service?.name ?? owned.first?.owningService else { return nil }
    let foreign = owned.filter { $0.owningService != own }.groups(by: \.owningService)
    guard !foreign.isEmpty, operation.value.steps.isEmpty else { return nil }
    sketch.operations[name].fill(["service": .text(own)])
    var parts: [String] = []
    for items in foreign {
      guard let owner = items[0].owningService else { continue }
      var part: YAMLValue = ["service": .text(owner)]
      for item in items {
        for key in ["reads", "writes"] {
          part[key, item.name] = sketch.remove(key, item.name, from: name)
        }
      }
      for key in sharedKeys { part[key] = sketch.operations[name][key] }
      let callee = unusedName("\(name)-\(owner)", sketch.operations.contains)
      sketch.operations[callee] = part
      let calls = (sketch.operations[name]["calls"]?.items ?? []).compactMap(\.text)
      sketch.operations[name]["calls"] = .texts(unique(calls + [owner]))
      sketch.operations[name]["invokes", callee] = "1"
      parts.append("\(code(owner)) runs \(code(callee)) on \(items.labels)")
    }
    return [
      "items": foreign.joined().labels, "parts": English.list(parts),
      "owners": codes(foreign.compactMap { $0[0].owningService }),
    ]
  }
}

extension DataNode {
  /// The service that the spec names as the item's `owner`.
  var owningService: String? { value.service?.value.text }
}
