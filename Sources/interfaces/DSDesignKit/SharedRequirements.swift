import Analysis
import Diagnostics
import SystemGraph
import SystemModel
import YAMLDocument

/// Puts the options of a review on equal terms. A requirement that any option states applies to all,
/// with the value of the first option that states it.
struct SharedRequirements {
  /// The requirements that one spec states for the system, and for each of its operations.
  private struct Stated {
    let system: [YAMLValue.Entry]
    let operations: [(name: String, requirements: [YAMLValue.Entry])]

    init(_ analysis: Analysis) {
      let (spec, tree) = (analysis.description, SpecTree(analysis.facts.file))
      system = tree?.rest["requirements"]?.entries ?? []
      // The requirements of a blueprint's operations are its own, and not in the user's files.
      operations = spec.operations.entries.map(\.name)
        .filter { spec.blueprints.owner(of: $0, in: "operations") == nil }
        .map { ($0, tree?["operations"][$0]["requirements"]?.entries ?? []) }
    }

    func own(_ operation: String) -> [YAMLValue.Entry]? {
      operations.first { $0.name == operation }?.requirements
    }
  }

  private let specs: [Stated]

  init(_ analyses: [Analysis]) { specs = analyses.map(Stated.init) }

  /// The edits that give one option the shared requirements.
  func edits(for index: Int) -> [SpecEdit] {
    let (spec, system) = (specs[index], specs.flatMap(\.system).groups(by: \.key).map { $0[0] })
    let general = system.filter { !spec.system.contains($0) }.map {
      SpecEdit(["requirements", $0.key], to: $0.value)
    }
    return general
      + spec.operations.flatMap { name, own -> [SpecEdit] in
        let peers = specs.filter { $0.own(name) != nil }
        return unique(peers.flatMap { $0.own(name) ?? [] }.map(\.key)).compactMap { key in
          func value(in entries: [YAMLValue.Entry]) -> YAMLValue? {
            entries.first { $0.key == key }?.value
          }
          let shared = peers.lazy.compactMap {
            value(in: $0.own(name) ?? []) ?? value(in: $0.system)
          }.first
          // A row of the comparison needs the requirement at the same place in every spec.
          return shared == value(in: own)
            ? nil : SpecEdit(["operations", name, "requirements", key], to: shared)
        }
      }
  }
}
