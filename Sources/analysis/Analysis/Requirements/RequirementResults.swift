import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The one list that says whether each requirement is met. Reports and scores only read it.
package struct RequirementResults: Sendable {
  package private(set) var all: [RequirementResult]
  /// Every requirement, invariant and constraint in the spec.
  package private(set) var stated: [StatedRequirement] = []
  /// The paths of the system's requirements that apply to nothing, because operations state their own.
  package let overridden: Set<[String]>
  private var bySubject: [String: [Int]] = [:]

  /// Combines the checked results with the findings. `index` must hold all findings, before any is
  /// ignored or has its severity changed.
  init(
    _ checked: [RequirementResult], _ index: ThreatIndex, reported: [Finding] = [],
    suppressed: [Finding] = [],
    risks: AcceptedRisks? = nil
  ) {

    all = index.applied(to: checked)
    let requirements = StatedRequirement.all(in: index.graph)
    let origins = Set(all.lazy.filter(\.isStated).map(\.origin))
    let own = Set(requirements.filter { $0.path[0] == "operations" }.map(\.kind))
    overridden = Set(
      requirements.filter { $0.path[0] == "requirements" && own.contains($0.kind) }.map(\.path)
        .filter { !origins.contains(.stated($0)) })
    lazy var shown = Dictionary(reported.map { ($0.fingerprint, $0) }) { first, _ in first }
    let ignored = Set(suppressed.map(\.fingerprint))
    let leftOut = index.graph.description.leftOutFacts
    for position in all.indices {
      let result = all[position]
      let isExcused =
        result.finding.map { $0.isAccepted || ignored.contains($0.fingerprint) } == true
      if let finding = result.finding.flatMap({ shown[$0.fingerprint] }) {
        all[position].attribute(to: finding)
      }
      if result.conclusion.holds,
        let fact = leftOut.first(where: { $0.canAffect(result, in: index.graph) })
      {
        all[position].doubt(
          .notExamined(
            .notModeled, "the analysis leaves out \(code(fact.keys.joined(separator: ".")))"))
      }
      all[position].accept(by: risks?.acceptance(of: result), isExcused: isExcused)
      bySubject[all[position].subject.path, default: []].append(position)
    }
    let byOrigin = Dictionary(grouping: all.lazy.filter(\.isStated), by: \.origin)
    stated = requirements.filter { !overridden.contains($0.path) }.compactMap { requirement in
      // If results tie, the one with a critical finding supplies the reason.
      let results = byOrigin[.stated(requirement.path)] ?? []
      func isCritical(_ result: RequirementResult) -> Bool {
        result.finding?.rule.severity == .critical
      }
      // If the spec uses blueprints, omit a protocol requirement (such as atomicity or ordering)
      // that has no results here, because blueprints report on such requirements separately.
      if results.isEmpty, requirement.kind.dependsOnProtocol, !index.graph.description.uses.isEmpty
      {
        return nil
      }
      // The use of a blueprint answers for what the analysis leaves open in its operations.
      let use = requirement.owner.flatMap {
        index.graph.description.blueprints.owner(of: $0, in: "operations")
      }
      if use != nil, requirement.path[0] == "operations",
        results.allSatisfy({ $0.conclusion.status == .notShown && $0.finding == nil })
      {
        return nil
      }
      var requirement = requirement
      requirement.results = results.filter(isCritical) + results.filter { !isCritical($0) }
      requirement.isWaived =
        results.isEmpty
        && risks?.acceptance(of: [requirement.kind.riskID], subject: requirement.owner ?? "")?
          .isExpired == false
      return requirement
    }
  }

  package subscript(node: Node) -> [RequirementResult] { self[path: node.record.path] }

  package subscript(path path: String) -> [RequirementResult] {
    bySubject[path, default: []].map { all[$0] }
  }
}

extension LeftOutFact {
  /// A fact about one store affects only its users, and one about an operation only the users of its data.
  fileprivate func canAffect(_ result: RequirementResult, in graph: Graph) -> Bool {
    guard canAffect(result.kind) else { return false }
    guard result.subject.kind == .operation, let operation = graph.operation(result.subject.name),
      operation.calls.isEmpty, let name = keys.first, keys.count > 1
    else { return true }
    if let store = graph.store(name) { return operation.stores.contains(identical: store) }
    guard let other = graph.operation(name), other !== operation else { return true }
    return !other.publishes.isEmpty
      || other.writes.contains { (operation.reads + operation.writes).contains(identical: $0) }
  }
}
