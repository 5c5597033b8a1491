import Knowledge

/// The findings that the team has accepted, by rule and subject.
struct AcceptedRisks {
  struct Entry {
    let rule: String
    /// The name of the subject, or `nil` to match every subject.
    let subject: String?
    let because: String?
    /// The last day on which the risk is accepted, as `YYYY-MM-DD`.
    let until: String?
  }

  let entries: [Entry]
  /// The current date as `YYYY-MM-DD`. Dates are compared as strings. If the value is `nil`, no
  /// entry expires.
  let today: String?

  func acceptance(_ rule: FindingRule, subject: String) -> AcceptedRisk? {
    entries.isEmpty ? nil : acceptance(of: [rule.id] + rule.formerly, subject: subject)
  }

  /// The entry that accepts that a result is not shown, for its operation or for the item that states it.
  func acceptance(of result: RequirementResult) -> AcceptedRisk? {
    guard !entries.isEmpty, result.conclusion.status == .notShown else { return nil }
    return result.names.lazy.compactMap { acceptance(of: [result.kind.riskID], subject: $0) }.first
  }

  private func acceptance(of ids: [String], subject: String) -> AcceptedRisk? {
    guard
      let entry = entries.first(where: {
        ids.contains($0.rule)
          && ($0.subject == nil || $0.subject == subject)
      })
    else { return nil }
    let isExpired = entry.until.map { until in today.map { until < $0 } ?? false } ?? false
    return AcceptedRisk(because: entry.because, until: entry.until, isExpired: isExpired)
  }
}
