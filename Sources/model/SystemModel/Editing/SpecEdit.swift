import YAMLDocument

/// A change to one key of a spec, independent of the spec's layout, short forms and aliases.
package struct SpecEdit: Hashable, Sendable {
  package enum Change: Hashable, Sendable {
    case set(YAMLValue)
    case remove
    /// Swaps two entries of the list that the path refers to.
    case swap(Int, Int)
  }

  package enum Component: Hashable, Sendable {
    /// A field, a setting, or the name of an entry in a map or list.
    case key(String)
    /// The list entry at a position. Setting the position after the last entry appends one.
    case entry(Int, name: String)

    var name: String {
      switch self {
      case .key(let name), .entry(_, let name): name
      }
    }
  }

  package let components: [Component]
  package let change: Change
  /// Other names that the spec may use for the edited setting.
  package var settingAliases: [String] = []

  package init(components: [Component], change: Change) {
    (self.components, self.change) = (components, change)
  }

  /// Sets the value at a path. `nil` removes the key.
  package init(_ keys: [String], to value: YAMLValue?) {
    self.init(components: keys.map(Component.key), change: value.map(Change.set) ?? .remove)
  }

  package var keys: [String] { components.map(\.name) }
  package var key: String { components.last?.name ?? "" }
  /// The path of the edited key, such as `operations.pay.steps.charge.on_timeout`.
  package var path: String { keys.joined(separator: ".") }
  package var isSetting: Bool { components.count == 4 && components[2] == .key("settings") }

  /// The new value: a scalar without quotes, or a collection in flow style.
  package var value: String? {
    guard case .set(let value) = change else { return nil }
    return if case .text(let text) = value { text } else { YAMLText.flow(value) }
  }

  /// The edit as one line, such as `operations.pay.guard: row-lock`.
  package var text: String {
    if case .swap(let first, let second) = change {
      return "swap entries \(first + 1) and \(second + 1) of \(path)"
    }
    return value.map { "\(path): \($0)" } ?? "remove \(path)"
  }

  /// Whether the result of applying this edit and `other` depends on which is applied first.
  package func conflicts(with other: SpecEdit) -> Bool {
    change != other.change && zip(keys, other.keys).allSatisfy(==)
  }

  package var isRequirement: Bool {
    keys.first == "requirements" || keys.dropFirst(2).first == "requirements"
  }

  private var recordsEvidence: Bool {
    func names(in value: YAMLValue) -> [String] {
      value.entries.flatMap { [$0.key] + names(in: $0.value) }
    }
    guard case .set(let value) = change, !isSetting else { return false }
    return !Self.evidenceKeys.isDisjoint(with: keys.dropFirst(2) + names(in: value))
  }

  private static let evidenceKeys: Set = [
    "restore_tested", "restore_takes", "failover_tested", "full_restart_tested", "tested_load",
    "mixed_versions", "hit_ratio", "without_cache", "rollback",
  ]

  /// Whether the format has a key at this path.
  package var hasKnownPath: Bool {
    func has(_ keys: ArraySlice<String>, _ syntax: Syntax) -> Bool {
      guard let key = keys.first else { return true }
      return switch syntax {
      case .settings: true
      case .map(let element), .list(let element, _), .percentiles(let element):
        has(keys.dropFirst(), element)
      case .record(let record):
        record.index(sameAs: key).map { has(keys.dropFirst(), record.fields[$0].syntax) } ?? false
      case .either(let choices): choices.contains { has(keys, $0) }
      default: false
      }
    }
    return has(keys[...], SystemDescription.syntax)
  }

  /// Whether the edit changes what only the user can state: a requirement, a measurement, the result
  /// of a test, or a fact about a third party.
  package func isReserved(in spec: SystemDescription) -> Bool {
    let keys = keys
    if isRequirement || recordsEvidence { return true }
    return keys.count > 1 && keys[0] == "services"
      && spec.services[keys[1]]?.value.external?.value == true
  }
}
