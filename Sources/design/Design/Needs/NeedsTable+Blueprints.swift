import TextFormatting
import SystemGraph
import SystemModel

/// Determines whether and how blueprints meet the spec's requirements.
extension NeedsTable {
  func answer(_ need: StatedNeed, of design: BlueprintDesign) -> Answer? {
    guard need.path[2] == "requirements" else { return answer(to: need.key, by: design) }
    if RequirementKind(rawValue: need.key)?.dependsOnProtocol == true {
      return answer(to: need.key, by: design)
    }
    let answers = design.instance.requests.compactMap { name in
      graph.operation(name).flatMap { requirement(need.key, of: $0, isInherited: true) }.map {
        (name, $0)
      }
    }
    return Answer.worst(of: answers)
  }

  /// Whether the blueprints meet a need stated on a service; `nil` if an operation outside the
  /// blueprints calls the service.
  func blueprintAnswer(_ need: StatedNeed, of service: ServiceNode) -> Answer? {
    let designs = target.blueprints.filter { $0.instance.services.contains(service.name) }
    guard service.callers.allSatisfy({ target.blueprints.owning($0.name) != nil }) else {
      return nil
    }
    return Answer.worst(of: designs.map { ($0.name, answer(to: need.key, by: $0)) })
  }

  /// Parses the blueprint's own statement about a need, which is a line such as `Met: …`.
  func answer(to key: String, by design: BlueprintDesign) -> Answer {
    let parts = design.text.needs[key]?.split(separator: ": ", maxSplits: 1) ?? []
    guard parts.count == 2,
      let status = Answer.Status(rawValue: parts[0].lowercased().replacing(" ", with: "-"))
    else {
      return .notDesigned(
        "The blueprint \(code(design.instance.blueprint.name)) does not provide it.")
    }
    guard design.fit != .outline || status == .missed || status == .notDesigned else {
      return .yours("See the outline for \(code(design.name)).")
    }
    guard design.fit == .tested || status != .met else {
      return .yours(
        "\(parts[1]) Test that on \(code(design.store)), which the blueprint's tests do not cover.")
    }
    return Answer(status: status, how: String(parts[1]))
  }
}

extension TargetDesign {
  /// The results that only blueprints can supply: those for the needs stated under `uses`, and for
  /// the system-wide requirements that depend on a protocol.
  package var blueprintNeeds: [ProposalVerdict.Row] {
    guard !blueprints.isEmpty else { return [] }
    let table = NeedsTable(target: self, findings: [])
    return table.rows.compactMap { row in
      guard row.need.path[0] == "requirements" else {
        return row.need.path[0] == "uses" ? row : nil
      }
      guard RequirementKind(rawValue: row.need.key)?.dependsOnProtocol == true else { return nil }
      let answers = blueprints.filter {
        row.need.key != "deadline" || $0.text.needs["deadline"] != nil
      }.map {
        ($0.name, table.answer(to: row.need.key, by: $0))
      }
      return Answer.worst(of: answers).map { .init(need: row.need, answer: $0) }
    }
  }

  package var missedUseNeeds: [ProposalVerdict.Row] {
    blueprintNeeds.filter { $0.answer.status == .missed && $0.need.path[0] == "uses" }
  }
}
