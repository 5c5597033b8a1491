import SystemGraph
import SystemModel
import Testing
import YAMLDocument
import Diagnostics

@testable import Analysis

/// A requirement is checked through every call.
struct CallerLaws {
  /// The flawed specs in which the request `op` states a requirement that it does not meet.
  private static let flawed = RequirementSpecs.pairs.filter { $0.contains(", notMet,") }.map {
    RequirementSpecs.variants(of: $0)[1]
  }

  @Test(arguments: flawed) func `a caller does not meet what its callee cannot`(spec: String) throws
  {
    let direct = try RequirementSpecs.analysis(spec)
    guard let callee = direct.graph.operation("op"), callee.isRequest, let service = callee.service,
      var tree = SpecTree(direct.facts.file),
      let requirements = tree["operations"]["op"].take("requirements")
    else { return }
    let unmet = direct.requirements.stated.filter { $0.owner == "op" && $0.status == .notMet }.map(
      \.kind)
    tree["services"]["edge"] = [
      "runs_in": .texts(direct.description.topology?.value.regions.names ?? []), "instances": "12",
    ]
    tree["operations"]["front"] = [
      "service": "edge", "calls": .texts([service.name]), "invokes": ["op": "1"],
      "from": tree["operations"]["op"]["from"], "rate": tree["operations"]["op"].take("rate"),
      "requirements": requirements,
    ]
    let text = String(decoding: tree.file(named: "").bytes, as: UTF8.self)
    let file = SourceFile(name: "system.yaml", text: text)
    let indirect = try #require(direct.evaluating(file), "\(text)")
    let met = indirect.requirements.stated.filter {
      $0.owner == "front" && unmet.contains($0.kind) && $0.conclusion.holds
    }
    #expect(met.map(\.text) == [], "\(text)")
  }
}
