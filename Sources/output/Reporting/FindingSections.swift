import Analysis
import Diagnostics
import Knowledge
import Markup

/// The detailed sections for requirement conflicts and findings.
package struct FindingSections {
  package let report: Report
  package let prose: Prose
  package let notes: Footnotes
  /// Whether to add anchors for the HTML page.
  let isForPage: Bool

  package init(report: Report, prose: Prose, notes: Footnotes, isForPage: Bool = false) {
    self.isForPage = isForPage
    self.report = report
    self.prose = prose
    self.notes = notes
  }

  private var analysis: Analysis { report.analysis }
  private var premiseText: PremiseText {
    PremiseText(analysis: analysis, sourceMap: report.sourceMap)
  }

  package var conflicts: [ConflictSection] {
    ChoiceSection.all(in: analysis, prose: prose).map(\.conflict)
  }

  /// Returns a section for each finding. A section has the usual layout, plus the reasoning and the
  /// related rules.
  func sections(_ findings: [PresentedFinding]) -> [TemplateParts] {
    // A trace that demonstrates several findings is shown under the first one.
    var shown: [String: String] = [:]
    return findings.enumerated().map { index, finding in
      let texts = finding.groups.enumerated().map { place, group in
        var text = section(group)
        // The HTML page draws one trace for each section.
        let trace =
          isForPage && place > 0
          ? nil
          : ViolationSections(report: report).counterexample(
            group, &shown, anchor: isForPage ? .trace(index) : nil)
        text.counterexample =
          trace
          ?? EvidenceSections(report: report).counterexample(group, &shown, isForPage: isForPage)
        return text
      }
      var parts = texts[0].parts
      parts["number"] = "\(index + 1)"
      parts["title"] = finding.title
      parts["place"] = finding.placeLine
      let others = distinct(finding.groups[0].findings.prefix(3).map { prose.full($0.message) })
      parts["problem"] = ([finding.problem] + others.dropFirst()).joined(separator: " ")
      parts["fix"] = finding.fixBlocks.joined(separator: "\n\n")
      parts["advice"] = furtherAdvice(finding.groups[0], beside: finding)
      parts["related"] = zip(texts, finding.groups).dropFirst().map {
        text, group -> TemplateParts in
        var related = text.parts
        // Set each missing value to an empty list, so that the template does not fall back on the
        // value in the enclosing section.
        for name in ["counterexample", "except"] where related[name] == nil {
          related[name] = [String]()
        }
        let advice: [String] = [furtherAdvice(group, beside: finding)].compactMap(\.self)
        related["advice"] = advice
        return related
      }
      if isForPage { parts["mark"] = PageAnchor.finding(index).mark }
      return parts
    }
  }

  /// Returns the parts of the rule's advice that the presented fix does not already include.
  /// Returns `nil` if the model checker verified a fix, because the advice could contradict that
  /// fix.
  private func furtherAdvice(_ group: FindingGroup, beside finding: PresentedFinding) -> String? {
    guard finding.changes.allSatisfy({ $0.verifiedStates == nil }) else { return nil }
    let advice = distinct(group.findings.prefix(8).map { prose.full($0.instead) })
      .flatMap(Sentences.split).filter { !finding.fix.contains($0.dropFirst()) }
    let texts = advice + distinct(group.findings.prefix(3).compactMap(RemedyText.notes))
    return texts.isEmpty ? nil : texts.joined(separator: " ")
  }

  package var accepted: [String] { accepted(limit: MarkdownReport.rowLimit) }

  func accepted(limit: Int) -> [String] {
    let findings = report.findingGroups.filter(\.isAccepted).flatMap(\.findings)
    let lines = findings.prefix(limit).map { finding in
      let until = finding.accepted?.until.map { " until \(MarkdownText.inline($0))" } ?? ""
      let because = finding.accepted?.because.map { ": \(MarkdownText.inline($0))" } ?? ""
      return
        "\(finding.rule.severity.rawValue) · `\(finding.rule.id)` for \(MarkdownText.code(finding.subject.name)) at \(LocationText.text(report.location(of: finding))), accepted\(until)\(because)"
    }
    let more = findings.count - lines.count
    return more > 0 ? lines + ["\(ValueText.grouped(Int64(more))) more in the JSON report"] : lines
  }

  package func section(_ group: FindingGroup) -> FindingText {
    let first = group.findings[0]
    let shown = group.findings.prefix(5)
    var places = shown.map {
      "\(MarkdownText.code($0.subject.name)) at \(LocationText.text(report.location(of: $0)))"
    }
    if group.findings.count > 5 {
      places.append("\(ValueText.grouped(Int64(group.findings.count - 5))) more")
    }
    let messages = distinct(group.findings.prefix(3).map { prose.full($0.message) })
    let remedies = distinct(group.findings.prefix(8).map { prose.full($0.instead) })
    let except = group.rule.except.map {
      prose.full($0, analysis.facts.bindings(first.subject))
    }
    return FindingText(
      severity: group.rule.severity.rawValue,
      title: group.isPresumed
        ? "Verify: \(MarkdownText.lowercasingFirst(MarkdownText.fragment(group.rule.title)))"
        : MarkdownText.fragment(Phrasing.capitalized(group.rule.title)), rule: group.rule.id,
      subjects: Phrasing.joined(places) + ".", message: messages.joined(separator: " "),
      why: prose.full(first.why) + notes.marks(group.rule.sources),
      instead: remedies.joined(separator: " "), remedy: RemedyText.text(group.findings),
      except: except, premises: premises(first), counterexample: nil)
  }

  /// The facts that triggered the rule, with their line numbers.
  private func premises(_ finding: Finding) -> String {
    let texts = premiseText.keyPremises(finding).map { premise in
      "\(MarkdownText.code(premise.path)) \(premiseText.predicate(premise, MarkdownText.code))"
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

/// A requirement conflict, as Markdown.
package struct ConflictSection {
  package let title: String
  package var text: String

  package init(title: String, text: String) {
    self.title = title
    self.text = text
  }

  package var parts: TemplateParts { ["title": title, "text": text] }
}

/// The details of a finding. Each part is one line of Markdown.
package struct FindingText {
  package let severity: String
  package let title: String
  package let rule: String
  /// Each subject with its source location.
  package let subjects: String
  package let message: String
  package let why: String
  package let instead: String
  /// The setting changes that would fix the finding.
  package let remedy: String?
  package let except: String?
  /// The facts that triggered the rule.
  let premises: String
  package var counterexample: TemplateParts?

  package var parts: TemplateParts {
    var parts: TemplateParts = [
      "severity": severity, "title": title, "rule": rule, "subjects": subjects, "message": message,
      "why": why, "instead": instead, "premises": premises,
    ]
    parts["remedy"] = remedy
    parts["except"] = except
    parts["counterexample"] = counterexample
    return parts
  }
}
