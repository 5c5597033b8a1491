import Analysis
import Knowledge
import SystemGraph

extension SystemAdvice {
  /// The keys that declare a mechanism, among those that the traits read. The others state intent.
  private static let mechanismKeys: Set = [
    "steps", "guard", "retries", "idempotency_key", "idempotent", "coordinated_by", "holds", "via",
    "conflict", "escrow", "store", "stores", "fallback", "on_error", "instances",
  ]

  /// The confirmed findings on the user's spec that concern a mechanism that it declares, and that the
  /// advice does not state.
  package func findingsOnDeclarations(in spec: Analysis) -> [Finding] {
    let stated = StatedKeys.paths(in: spec.description).filter {
      !Self.mechanismKeys.isDisjoint(with: $0.dropFirst(2))
    }
    let declaring = Set((stated + unaddressedKeys).map { $0.prefix(2).joined(separator: ".") })
    return unstatedFindings(in: spec).filter { finding in
      let operations = finding.violation?.operations.map { "operations.\($0)" } ?? []
      return !finding.isPresumed && finding.choice == nil
        && (![.system, .operation, .data, .service].contains(finding.subject.kind)
          || !declaring.isDisjoint(with: operations + [finding.subject.path]))
    }
  }
}
