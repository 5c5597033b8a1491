import Knowledge
import SystemModel

/// The findings that the team has accepted, by rule and subject.
struct AcceptedRisks {
  let entries: [SystemModel.AcceptedRisk]
  /// The current date as `YYYY-MM-DD`. Dates are compared as strings. If the value is `nil`, no
  /// entry expires.
  let today: String?

  init(_ spec: SystemDescription, today: String?) {
    (entries, self.today) = (spec.acceptedRisks.values, today)
  }

  func acceptance(_ rule: FindingRule, subject: String) -> AcceptedRisk? {
    entries.isEmpty ? nil : acceptance(of: [rule.id] + rule.formerly, subject: subject)
  }

  /// The `accepted_risks` entry for a requirement that could not be verified (`.notShown`). The
  /// entry can name the result's subject, or the operation or data item that declares the
  /// requirement.
  func acceptance(of result: RequirementResult) -> AcceptedRisk? {
    guard !entries.isEmpty, result.conclusion.status == .notShown else { return nil }
    return result.names.lazy.compactMap { acceptance(of: [result.kind.riskID], subject: $0) }.first
  }

  func acceptance(of ids: [String], subject: String) -> AcceptedRisk? {
    guard
      let entry = entries.first(where: {
        ids.contains($0.rule.value)
          && ($0.subject == nil || $0.subject?.value == subject)
      })
    else { return nil }
    let until = entry.until.map { "\($0.value)" }
    let isExpired = until.map { until in today.map { until < $0 } ?? false } ?? false
    return AcceptedRisk(
      because: entry.because?.value, until: until, isExpired: isExpired, owner: entry.owner?.value)
  }
}
