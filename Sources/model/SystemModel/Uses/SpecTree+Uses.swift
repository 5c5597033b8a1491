import YAMLDocument

/// Temporarily adds blueprint-generated entries to the spec tree, so that the design search can
/// assign stores and services to them. Afterward, only the search's changes remain in the spec.
extension SpecTree {
  /// The keys of generated entries that a written design reads or extends.
  private static let placementKeys = ["store", "stores", "service", "reads_from", "publishes"]
  /// For each section, the key that a `uses` entry can set once for all the entries that it
  /// generates.
  private static let commonKeys = ["data": "store", "operations": "service"]

  /// Adds the generated entries to the tree. Data items and operations get only their
  /// `placementKeys`.
  package mutating func listEntries(of blueprints: SystemDescription.Blueprints) {
    Self.forEachEntry(of: blueprints) { section, name, listed in
      var listed = listed
      if self[section][name]["stores"] != nil { listed["store"] = nil }
      self[section][name].fill(listed)
    }
  }

  /// Removes what `listEntries` added. If a blueprint's generated entries share a store or service,
  /// that name is written once, in the blueprint's `uses` entry.
  package mutating func removeEntries(of blueprints: SystemDescription.Blueprints) {
    for expansion in blueprints.expansions {
      for (section, key) in Self.commonKeys.sorted(by: { $0.key < $1.key }) {
        let open = (expansion.entries[section]?.entries ?? []).filter {
          $0.value[key] == nil && $0.value["class"] != "blob"
            && self[section][$0.key]["stores"] == nil
        }.map(\.key)
        guard let shared = open.first.flatMap({ self[section][$0][key] }),
          open.allSatisfy({ self[section][$0][key] != nil })
        else { continue }
        rest["uses", expansion.name, key] = shared
        for name in open where self[section][name][key] == shared { self[section][name][key] = nil }
      }
    }
    Self.forEachEntry(of: blueprints) { section, name, listed in
      for entry in listed.entries where self[section][name][entry.key] == entry.value {
        self[section][name][entry.key] = nil
      }
      if self[section][name] == [:] { self[section] = self[section].filter { $0 != name } }
    }
  }

  private static func forEachEntry(
    of blueprints: SystemDescription.Blueprints,
    _ body: (_ section: String, _ name: String, _ listed: YAMLValue) -> Void
  ) {
    for expansion in blueprints.expansions {
      for section in ["services", "stores", "data", "operations"] {
        for entry in expansion.entries[section]?.entries ?? [] {
          let listed = entry.value.entries.filter {
            commonKeys[section] == nil || placementKeys.contains($0.key)
          }
          body(section, entry.key, .map(listed))
        }
      }
    }
  }
}
