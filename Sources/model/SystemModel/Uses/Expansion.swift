import YAMLDocument

/// What one use of a blueprint adds to a spec.
package protocol Expansion: Sendable {
  /// The name of the entry under `uses`.
  var name: String { get }
  /// The data items, operations and stores that the blueprint declares, by section and name.
  var entries: YAMLValue { get }
  /// The keys that the blueprint adds to entries declared elsewhere, by section and name.
  var additions: YAMLValue { get }
}

/// Expands the blueprints in a spec's `uses` section into ordinary entries.
package protocol BlueprintExpander: Sendable {
  /// Returns the expansion of each valid `uses` entry. `spec` is unexpanded and may have errors.
  func expand(_ spec: SystemDescription, reportingTo reader: inout DescriptionReader)
    -> [any Expansion]
}

/// How to expand the `uses` section when reading a spec.
package enum UseReading: Sendable {
  /// No blueprints are loaded, so any `uses` entry is an error.
  case none
  case expanding(any BlueprintExpander)
  /// Reuses another spec's expansions, and allows any key of the generated entries to be
  /// overridden.
  case keeping(SystemDescription.Blueprints)
}

extension SystemDescription {
  /// The expansions of a spec's `uses` entries, and the expander that produced them.
  package struct Blueprints: Sendable {
    package var expansions: [any Expansion] = []
    package internal(set) var expander: (any BlueprintExpander)?

    /// The mode for reading an edited version of the spec with the same expander.
    package var reading: UseReading { expander.map(UseReading.expanding) ?? .none }

    /// The expansion that generated an entry, or `nil` if the user declared the entry.
    package func owner(of name: String, in section: String) -> (any Expansion)? {
      expansions.first { $0.entries[section, name] != nil }
    }

    /// The expansion that generated the entry at a path such as `data.orders`.
    package func owner(ofPath path: String) -> (any Expansion)? {
      guard !expansions.isEmpty, let dot = path.firstIndex(of: ".") else { return nil }
      return owner(of: String(path[dot...].dropFirst()), in: String(path[..<dot]))
    }
  }
}
