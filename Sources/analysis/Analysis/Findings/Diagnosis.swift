import SystemModel
import Knowledge
import SystemGraph

/// The cause of a finding in structured form. A property is `nil` if the analysis cannot identify a
/// single value for it.
package struct Diagnosis: Sendable {
  /// The store, service, lock or detector at which the problem arises.
  package let component: String?
  /// The path of the spec key or product setting that is responsible.
  package let setting: String?
  /// The data item that is harmed.
  package let item: String?
  /// The requirement that is broken or threatened.
  package let requirement: RequirementKind?
}

extension Analysis {
  package func diagnosis(of finding: Finding) -> Diagnosis {
    let subject = finding.subject
    let change = finding.remedy?.changes.first
    let point = finding.rule.points.first { facts.statedSpan(of: $0, subject) != nil }
    func only(_ field: String) -> String? {
      let names = subject.names(of: field)
      return names.count == 1 ? names[0] : nil
    }
    let own: String? =
      switch subject.kind {
      case .operation, .data: only("stores")
      case .system: nil
      default: subject.name
      }
    return Diagnosis(
      component: change?.store ?? finding.violation?.component ?? finding.advice.first?.component
        ?? own,
      setting: change.map { "stores.\($0.store).settings.\($0.setting)" }
        ?? finding.violation?.fix?.edits.first?.path
        ?? point.map { subject.record.path + $0.drop { $0 != "." } },
      item: finding.violation?.item
        ?? (subject.kind == .data ? subject.name : only("writes") ?? only("data")),
      requirement: finding.broken ?? finding.presumption?.inferred?.kind
        ?? knowledge.threatened(by: finding.rule).first)
  }
}
