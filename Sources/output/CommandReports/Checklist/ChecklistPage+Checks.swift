import Analysis
import Knowledge
import Markup
import ReportBuilder
import Verification

/// The model checker's results and the capacity budgets that are relevant to a checklist item.
extension ChecklistPage {
  private static let traceLimit = 3

  /// Whether a model checker check bears on this checklist item, which is so if the item's `rules`
  /// name the checked property.
  private func isRelevant(_ check: Check.ID) -> Bool {
    prepared.item.rules.contains(check.property.rawValue)
  }

  /// One line per model-checked property, naming the subjects for which it fails, is undecided or
  /// holds.
  var checkResults: [Paragraph] {
    let checks = verification.checks.filter { isRelevant($0.id) }
    return Property.allCases.compactMap { property in
      func part(_ words: String, _ condition: (Check) -> Bool) -> String? {
        let names = checks.filter { $0.property == property && condition($0) }.map(\.subject)
        return names.isEmpty ? nil : "\(words) \(Phrasing.subjects(names, limit: 2) { $0 })"
      }
      let parts = [
        part("is violated for") { $0.violation?.basis == .stated },
        part("may be violated for") { $0.violation?.basis == .presumed },
        part("is undecided for") { $0.result == .undecided },
        part("holds for") { $0.result == .holds },
      ].compactMap(\.self)
      guard !parts.isEmpty else { return nil }
      let results = parts.joined(separator: "; it ")
      return Paragraph(kind: .item, text: "Model checker: \(property.rawValue) \(results).")
    }
  }

  /// Findings that are too minor to change the answer, such as a budget with little headroom.
  var minorFindings: [Paragraph] {
    let item = prepared.item
    let minor = analysis.findings.lazy.filter {
      item.isContradicted(by: $0.rule) && $0.rule.severity < .medium && !$0.isPresumed
    }
    return minor.prefix(Self.evidenceLimit).map { finding in
      let rule = "\(finding.rule.severity.rawValue) \(finding.rule.id)"
      return Paragraph(kind: .item, text: "\(finding.message.sentence) (\(rule))")
    }
  }

  /// The steps that lead to each violation.
  func traces(of findings: [String]?) -> [Paragraph] {
    let keys = analysis.findings.filter { findings?.contains($0.fingerprint) == true }.compactMap(
      \.violation?.key)
    let violated = verification.violations.filter {
      findings == nil ? isRelevant($0.check) : keys.contains($0.key)
    }
    return violated.prefix(Self.traceLimit).flatMap { violation -> [Paragraph] in
      let trace = verification.explain(violation).trace
      let caveat = violation.basis == .presumed ? " (if an unspecified safeguard is missing)" : ""
      let steps = trace.events.map(\.text) + [trace.outcome]
      return [
        Paragraph(kind: .heading, text: "\(violation.title) in \(violation.check.subject)\(caveat)")
      ]
        + steps.map { Paragraph(kind: .item, text: $0) }
    }
  }
}
