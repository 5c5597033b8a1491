import Adviser
import Analysis
import SystemGraph
import SystemModel
import YAMLDocument

extension Analysis {
  /// The keys that describe today's deployment, and not what the system must do.
  private static let deploymentKeys = [
    "data": ["store", "stores", "written_in", "conflict", "timestamps", "home", "owner"],
    "operations": [
      "settings", "reads_from", "session_by", "isolation", "coordinated_by",
    ],
  ]

  /// What the adviser decides for the requirements of an existing system, as if it had no stores yet.
  package func advice(by tables: () -> Tables?) -> SystemAdvice? {
    guard TargetDesign.canBeWritten(for: self), !facts.graph.isUnbuilt,
      let file = Self.requirements(of: self)?.file(named: facts.file.name),
      let spec = description.readEdit(file), let tables = tables()
    else { return nil }
    return try? Adviser.advise(
      evaluatingFacts(of: spec, in: file, withEstimates: true).facts, by: tables)
  }

  /// The spec without its deployment.
  private static func requirements(of analysis: Analysis) -> SpecTree? {
    guard var tree = SpecTree(analysis.facts.file) else { return nil }
    let stores = Set(tree["stores"].names)
    tree.rest["system", "stage"] = "greenfield"
    for key in ["coordination", "failure_detection", "automation", "accepted_risks"] {
      tree.rest[key] = nil
    }
    for section in ["stores", "changes"] { tree[section] = tree[section].filter { _ in false } }
    for service in analysis.facts.graph.services where !service.isExternal {
      tree["services"][service.name] = .map([])
    }
    for (section, keys) in deploymentKeys {
      for name in tree[section].names {
        for key in keys { tree[section][name][key] = nil }
      }
    }
    for name in tree["operations"].names {
      tree["operations"][name] = removing(stores, from: tree["operations"][name])
    }
    guard let load = analysis.description.peakLoad else { return tree }
    // The adviser calls no system small unless every request has a rate. At worst, the peak is all writes.
    let unrated = analysis.facts.graph.operations.filter {
      $0.isRequest && $0.value.rate == nil && tree["operations"].contains($0.name)
    }
    let writers = Double(unrated.count { !$0.writes.isEmpty })
    for operation in unrated {
      let share = operation.writes.isEmpty ? load : load / writers
      tree["operations"][operation.name]["rate"] = .text("\(share)/s")
    }
    return tree
  }

  /// Removes the brokers, caches and locks that an operation names.
  private static func removing(_ stores: Set<String>, from value: YAMLValue) -> YAMLValue {
    switch value {
    case .text: return value
    case .list(let items): return .list(items.map { removing(stores, from: $0) })
    case .map(let entries):
      let kept = entries.filter { entry in
        let names = ([entry.value] + entry.value.items).compactMap(\.text)
        return !["via", "holds"].contains(entry.key)
          && (["service", "calls", "data", "do"].contains(entry.key)
            || stores.isDisjoint(with: names))
      }
      return .map(kept.map { .init($0.key, removing(stores, from: $0.value)) })
    }
  }
}

extension SystemDescription {
  /// The highest stated rate, in requests per second.
  var peakLoad: Double? {
    system.value.scale?.value.peakRate?.value.perSecond
      ?? operations.compactMap { $0.value.rate?.value.perSecond }.max()
  }
}
