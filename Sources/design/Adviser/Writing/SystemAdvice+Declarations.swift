import Analysis
import Knowledge
import SystemGraph

extension SystemAdvice {
  /// The keys that declare a mechanism, among those that the traits read. The others state intent.
  private static let mechanismKeys: Set = [
    "steps", "guard", "retries", "idempotency_key", "idempotent", "coordinated_by", "holds", "via",
    "conflict", "escrow", "store", "stores", "fallback", "on_error", "instances",
    "transient",
  ]

  /// The paths of the stated keys that declare a mechanism, or that no trait reads.
  var declarations: [[String]] {
    StatedKeys.paths(in: subjects.graph.description).filter {
      $0.pattern.count > 2 && Self.mechanismKeys.contains($0.pattern.last!)
    }.map(\.path) + unaddressedKeys
  }

  /// The confirmed findings on the user's spec that concern a mechanism that it declares, and that the
  /// advice does not state.
  package func findingsOnDeclarations(in spec: Analysis) -> [Finding] {
    func entries(_ paths: [[String]]) -> Set<String> {
      Set(paths.map { $0.prefix(2).joined(separator: ".") })
    }
    let unaddressed = entries(unaddressedKeys)
    // The limits of a service, such as its `max_run_time`, are reported at its operations.
    let limited = spec.facts.graph.services.filter { unaddressed.contains("services.\($0.name)") }
      .flatMap(\.operations).map { "operations.\($0.name)" }
    let declaring = entries(declarations).union(limited)
    return unstatedFindings(in: spec).filter { finding in
      let operations = finding.violation?.operations.map { "operations.\($0)" } ?? []
      return !finding.isPresumed && finding.choice == nil
        && (![.system, .operation, .data, .service].contains(finding.subject.kind)
          || !declaring.isDisjoint(with: operations + [finding.subject.path]))
    }
  }
}
