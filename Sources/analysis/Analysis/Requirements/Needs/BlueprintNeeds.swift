import Blueprints
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Checks the needs under `uses`, and the system's requirements on the protocols of blueprints.
struct BlueprintNeeds {
  let analysis: Analysis

  /// The value of each key that means "no requirement".
  private static let indifferent: [String: YAMLValue] = [
    "ordering": "none", "atomicity": "none", "staleness": "any", "tolerate_faults": "0",
  ]

  var results: [KeyResult] {
    guard !analysis.description.uses.isEmpty, let tree = SpecTree(analysis.facts.file) else {
      return []
    }
    return analysis.blueprints.flatMap { results(of: $0, in: tree) } + systemWide(in: tree)
      + analysis.graph.operations.flatMap { results(of: $0, in: tree) }
  }

  /// The requirements that the spec adds to an operation of a blueprint.
  private func results(of node: OperationNode, in tree: SpecTree) -> [KeyResult] {
    let owner = analysis.description.blueprints.owner(of: node.name, in: "operations")
    guard let design = analysis.blueprints.first(where: { $0.name == owner?.name }) else {
      return []
    }
    return demands(tree["operations"][node.name]["requirements"]?.entries ?? []).compactMap {
      entry in
      let path = ["operations", node.name, "requirements", entry.key]
      guard let own = analysis.requirements[node].first(where: { $0.kind.rawValue == entry.key }),
        !analysis.requirements.stated.contains(where: { $0.path == path && !$0.conclusion.holds })
      else { return nil }
      return KeyResult(
        path, entry.value,
        own.kind.dependsOnProtocol ? promise(of: design, on: entry.key) : own.conclusion)
    }
  }

  /// The entries that ask for something.
  private func demands(_ entries: [YAMLValue.Entry]) -> [YAMLValue.Entry] {
    entries.filter { entry in
      let text = entry.value.text?.lowercased() ?? ""
      return !["false", "no", "off"].contains(text) && entry.value != []
        && Self.indifferent[entry.key] != .text(text)
    }
  }

  private func results(of design: BlueprintDesign, in tree: SpecTree) -> [KeyResult] {
    let (path, use) = (["uses", design.name], tree.rest["uses", design.name] ?? [:])
    let needs = design.instance.blueprint.parameters.filter(\.isNeed).map(\.name)
    let parameters = use.entries.map {
      YAMLValue.Entry(Blueprint.Parameter.name(written: $0.key), $0.value)
    }.filter { needs.contains($0.key) }
    return demands(parameters).map {
      KeyResult(path + [$0.key], $0.value, promise(of: design, on: $0.key))
    }
      + demands(use["requirements"]?.entries ?? []).map {
        KeyResult(path + ["requirements", $0.key], $0.value, requirement($0.key, of: design))
      }
  }

  private func systemWide(in tree: SpecTree) -> [KeyResult] {
    demands(tree.rest["requirements"]?.entries ?? []).compactMap { entry in
      guard RequirementKind(rawValue: entry.key)?.dependsOnProtocol == true else { return nil }
      // A system-wide deadline applies only to background work.
      let designs = analysis.blueprints.filter {
        entry.key != "deadline" || $0.text.needs["deadline"] != nil
      }
      return worst(designs.map { promise(of: $0, on: entry.key) }).map {
        KeyResult(["requirements", entry.key], entry.value, $0)
      }
    }
  }

  private func requirement(_ key: String, of design: BlueprintDesign) -> Conclusion {
    guard let kind = RequirementKind(rawValue: key), !kind.dependsOnProtocol else {
      return promise(of: design, on: key)
    }
    let results = design.instance.requests.compactMap(analysis.graph.operation).flatMap {
      analysis.requirements[$0]
    }
    return worst(results.filter { $0.kind == kind && $0.isStated }.map(\.conclusion))
      ?? .notShown("it applies to none of the requests of \(code(design.name))")
  }

  /// Reads the blueprint's own statement about a need, which is a line such as `Met: …`.
  private func promise(of design: BlueprintDesign, on key: String) -> Conclusion {
    let parts = design.text.needs[key]?.split(separator: ": ", maxSplits: 1) ?? []
    let unknown = Conclusion.notShown(
      "the blueprint \(code(design.instance.blueprint.name)) does not provide it")
    guard parts.count == 2 else { return unknown }
    let reason = English.lowercasingFirst(
      String(parts[1].dropLast(parts[1].hasSuffix(".") ? 1 : 0)))
    let promised: Conclusion =
      switch parts[0].lowercased() {
      case "met": .met(reason)
      case "met if": .metIf(reason)
      case "yours to build": .metIf("you handle this yourself: \(reason)")
      case "not designed": .notShown(reason)
      case "missed": .notMet(reason, fix: nil)
      default: unknown
      }
    return switch design.fit {
    case .outline where promised.holds:
      .notShown("the protocol of \(code(design.name)) does not run on \(code(design.store))")
    case .portable where promised.status == .met, .sharded where promised.status == .met:
      .metIf("the protocol works on \(code(design.store)), which its tests do not cover: \(reason)")
    default: promised
    }
  }
}
