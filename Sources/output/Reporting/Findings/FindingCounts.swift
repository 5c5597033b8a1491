import Analysis
import Knowledge

/// The number of findings, as every output format states it.
///
/// A finding is one rule applied to one subject, and corresponds to one item in JSON, SARIF and the
/// other CI formats. Each finding is counted in exactly one group: stated, to verify, or accepted.
package struct FindingCounts: Sendable, Equatable {
  private var bySeverity: [Severity: Int] = [:]
  /// Open findings that depend on a safeguard that is not specified.
  package private(set) var toVerify = 0
  package private(set) var accepted = 0
  /// Findings that were removed from the analysis because their rule is disabled or suppressed.
  package let suppressed: Int

  package init(_ findings: [Finding], suppressed: Int = 0) {
    self.suppressed = suppressed
    for finding in findings {
      if finding.isAccepted {
        accepted += 1
      } else if finding.isPresumed {
        toVerify += 1
      } else {
        bySeverity[finding.rule.severity, default: 0] += 1
      }
    }
  }

  /// Open findings that depend only on specified facts.
  package var stated: Int { bySeverity.values.reduce(0, +) }

  /// The number of stated findings of one severity.
  package subscript(severity: Severity) -> Int { bySeverity[severity] ?? 0 }

  /// The counts as a sentence, such as `11 findings (1 critical, 9 high, 1 medium), plus 2 to
  /// verify and 1 accepted risk.`
  package var sentence: String { sentence { $0 } }

  /// The same sentence with each severity in bold, which a terminal shows in color.
  package var markdown: String { sentence { "**\($0)**" } }

  /// The same sentence for the entries of a report, such as `2 causes (1 high, 1 medium). They
  /// account for 7 findings.`
  func sentence(entries: [FindingSummary.Entry]) -> String {
    guard entries.count < stated + toVerify else { return sentence }
    var counts = self
    counts.toVerify = entries.count(where: \.first.isPresumed)
    counts.bySeverity = Dictionary(
      grouping: entries.filter { !$0.first.isPresumed }, by: \.severity
    )
    .mapValues(\.count)
    return counts.sentence(noun: "cause") { $0 }
      + " \(entries.count == 1 ? "It accounts" : "They account") for \(Phrasing.count(stated + toVerify, "finding"))."
  }

  private func sentence(noun: String = "finding", _ style: (String) -> String) -> String {
    func number(_ count: Int) -> String { ValueText.grouped(Int64(count)) }
    var others: [String] = []
    if toVerify > 0 {
      others.append(
        "\(stated > 0 ? number(toVerify) : Phrasing.count(toVerify, noun)) to verify")
    }
    if accepted > 0 { others.append(Phrasing.count(accepted, "accepted risk")) }
    if suppressed > 0 { others.append(Phrasing.count(suppressed, "suppressed finding")) }
    let rest = Phrasing.joined(others)
    guard stated > 0 else {
      return others.isEmpty
        ? "No findings." : toVerify > 0 ? "\(rest)." : "No open findings; \(rest)."
    }
    let severities = Severity.allCases.reversed().filter { self[$0] > 0 }.map {
      style("\(number(self[$0])) \($0.rawValue)")
    }
    return "\(Phrasing.count(stated, noun)) (\(severities.joined(separator: ", ")))"
      + (others.isEmpty ? "." : ", plus \(rest).")
  }
}
