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

  private func sentence(_ style: (String) -> String) -> String {
    func number(_ count: Int) -> String { ValueText.grouped(Int64(count)) }
    var others: [String] = []
    if toVerify > 0 {
      others.append(
        "\(stated > 0 ? number(toVerify) : Phrasing.count(toVerify, "finding")) to verify")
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
    return "\(Phrasing.count(stated, "finding")) (\(severities.joined(separator: ", ")))"
      + (others.isEmpty ? "." : ", plus \(rest).")
  }
}
