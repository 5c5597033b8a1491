import TextFormatting
import Blueprints
import SystemGraph
import SystemModel
import YAMLDocument

/// A key of a spec that asks for something: a requirement, invariant, limit, deadline or retention.
///
/// Every key is a need unless `inputs` lists it, so a key that the designer does not handle is
/// reported as not designed.
package struct StatedNeed: Sendable {
  /// The section, the entry's name if the section has entries, and the keys below it.
  package let path: [String]
  package let value: YAMLValue

  /// The keys that describe the workload, the user's own mechanisms or a third party, by section.
  /// In an unlisted section, every key is an input.
  static let inputs: [String: Set<String>] = [
    "requirements": [], "constraints": [],
    "data": [
      "store", "stores", "class", "type", "timestamps", "size", "items", "item_size", "pruned",
      "states",
      "key", "compression", "tombstones",
    ],
    "operations": [
      "service", "reads", "writes", "calls", "publishes", "consumes", "steps", "session_by",
      "isolation",
      "guard", "from", "called_by", "every", "reads_from", "rate", "idempotent", "idempotency_key",
      "commutative", "timers", "timeout", "retries", "circuit_breaker", "fallback", "verified_by",
      "load_shedding",
      "ordering_by", "settings", "update", "duration", "duration_per", "repairs", "holds", "polls",
      "fires_on", "fan_out", "batch", "invokes", "call_timeout", "connections", "ack", "on_error",
      "tolerates", "optional", "per_day", "caused_by",
    ],
    "services": [
      "runs_in", "instances", "external", "availability", "latency", "idempotency_keys", "legacy",
      "failover", "concurrency", "processes", "read_only", "pools", "surge", "shutdown_grace",
      "reconnects", "session_state", "idempotency_window", "idle_timeout", "shutdown_delay",
      "max_clock_offset", "reversible", "status_lookup", "depends_on", "recovers_with",
      "health_check",
      "capacity", "on_bad_input", "queue", "cells", "tenants", "integrity", "diverse",
      "failover_tested",
      "full_restart_tested", "deployment", "existing",
    ],
  ]
  /// The value of each key that means "no requirement".
  private static let indifferent: [String: YAMLValue] = [
    "ordering": "none", "atomicity": "none", "staleness": "any", "progress": "none",
    "coordinated_by": "none", "tolerate_faults": "0",
  ]

  static func all(in tree: SpecTree) -> [StatedNeed] {
    let shared = ["requirements", "constraints"].flatMap { section -> [StatedNeed] in
      let value = tree.rest[section] ?? [:]
      // `constraints` can also be free text.
      guard case .map = value else { return [StatedNeed(path: [section], value: value)] }
      return needs(in: value, at: [section], inputs: [])
    }
    return shared
      + ["operations", "data", "services"].flatMap { section in
        tree[section].names.flatMap {
          needs(in: tree[section][$0], at: [section, $0], inputs: inputs[section] ?? [])
        }
      }
  }

  /// The requirements of a blueprint use, and its parameters that are marked as needs.
  static func all(of instance: BlueprintInstance, in tree: SpecTree) -> [StatedNeed] {
    let use = tree.rest["uses", instance.name] ?? [:]
    let named = use.entries.map {
      YAMLValue.Entry(Blueprint.Parameter.name(written: $0.key), $0.value)
    }
    let asking = ["requirements"] + instance.blueprint.parameters.filter(\.isNeed).map(\.name)
    return needs(
      in: .map(named.filter { asking.contains($0.key) }), at: ["uses", instance.name], inputs: [])
  }

  private static func needs(in entry: YAMLValue, at path: [String], inputs: Set<String>)
    -> [StatedNeed]
  {
    entry.entries.flatMap { field -> [StatedNeed] in
      let path = path + [field.key]
      let text = field.value.text?.lowercased() ?? ""
      if inputs.contains(field.key) || ["false", "no", "off"].contains(text) || field.value == []
        || indifferent[field.key] == .text(text)
      {
        return []
      }
      return switch field.key {
      case "requirements": needs(in: field.value, at: path, inputs: [])
      case "invariants":
        unique(field.value.items).map { .init(path: path + [$0.text ?? ""], value: $0) }
      default: [StatedNeed(path: path, value: field.value)]
      }
    }
  }

  /// The operation, item or service that has the key; `nil` for a key of the whole system.
  package var subject: String? { path.count > 2 ? path[1] : nil }
  package var key: String { path[path.count - 1] }

  /// The key with its value.
  package var text: String {
    let stated =
      path.dropLast().last == "invariants" && path.count > 3 || value == "true" || value == [:]
      || value.items.contains { !$0.entries.isEmpty } && path[0] == "uses"
    return code(stated ? key : "\(key): \(YAMLText.flow(value))")
  }
}
