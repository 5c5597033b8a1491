import Analysis
import Diagnostics
import Knowledge
import Markup
import ReportModel
import TextFormatting

/// The reasoning behind the findings of a rule.
package struct FindingSections {
  package let report: Report
  package let prose: Prose
  package let notes: Footnotes

  package init(report: Report, prose: Prose, notes: Footnotes) {
    self.report = report
    self.prose = prose
    self.notes = notes
  }

  private var analysis: Analysis { report.analysis }
  private var premiseText: PremiseText {
    PremiseText(analysis: analysis)
  }

  package func section(_ group: FindingGroup) -> RuleText {
    let first = group.findings[0]
    let shown = group.findings.prefix(group.findings.count > 7 ? 5 : 7)
    var places = shown.map {
      "\(MarkdownText.code($0.subject.name)) at \(LocationText.text($0.location))"
    }
    if group.findings.count > shown.count {
      places.append("\(ValueText.grouped(Int64(group.findings.count - 5))) more")
    }
    let messages = distinct(group.findings.prefix(3).map { prose.full($0.message) })
    let remedies = distinct(group.findings.prefix(8).map { prose.full($0.instead) })
    let except = group.rule.except.map {
      prose.full($0, analysis.facts.bindings(first.subject))
    }
    return RuleText(
      severity: group.rule.severity.rawValue,
      title: group.isPresumed
        ? "Verify: \(English.lowercasingFirst(MarkdownText.fragment(group.rule.title)))"
        : MarkdownText.fragment(Phrasing.capitalized(group.rule.title)), rule: group.rule.id,
      subjects: Phrasing.joined(places) + ".", message: messages.joined(separator: " "),
      why: prose.full(first.why) + notes.marks(group.rule.sources),
      instead: remedies.joined(separator: " "), remedy: RemedyText.text(group.findings),
      except: except, premises: premises(first))
  }

  /// The facts that triggered the rule, with their line numbers.
  private func premises(_ finding: Finding) -> String {
    let texts = premiseText.keyPremises(finding).map { premise in
      "\(MarkdownText.code(premise.path)) \(premiseText.predicate(premise, MarkdownText.code))"
    }
    if !finding.rule.reports.isEmpty, finding.message.isLiteral {
      return "the result of the requirement."
    }
    if finding.rule.isSearched { return "a search of the model derived from the spec." }
    return texts.isEmpty ? "the structure of the spec." : texts.joined(separator: " · ") + "."
  }

  /// Returns up to three texts, skipping any that differs from an earlier one only in the names
  /// that it contains.
  private func distinct(_ texts: [String]) -> [String] {
    var seen = DistinctTexts()
    return Array(texts.filter { seen.isNew($0) }.prefix(3))
  }
}
