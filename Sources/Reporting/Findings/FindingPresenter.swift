import Analysis
import Knowledge
import Markup
import Parallel

/// Builds the presented form of a report's findings.
package struct FindingPresenter: Sendable {
  private let report: Report
  private let prose: Prose
  /// Whether to leave out explanations and alternatives.
  private let isBrief: Bool

  /// The maximum number of changes per rule in one presented finding.
  private static let changeLimit = 3

  /// - Complexity: O(subjects), so create one presenter for many findings.
  package init(_ report: Report, isBrief: Bool = false) {
    self.report = report
    self.isBrief = isBrief
    prose = Prose(report.analysis)
  }

  /// Returns the open findings, with the serious ones first. Findings that have the same cause are
  /// combined into one.
  ///
  /// - Parameter limit: The maximum number of findings to present. Generating each finding's patch
  /// parses the spec again.
  package func all(atLeast severity: Severity = .note, limit: Int = MarkdownReport.rowLimit)
    -> [PresentedFinding]
  {
    let entries = FindingSummary(report: report, prose: prose).allEntries
    let shown = entries.filter { $0.group.rule.severity >= severity }.prefix(limit).map(\.groups)
    return Chunks.map(shown, smallest: 4) { $0.map { present($0, withPatch: true) } }
      .flatMap(\.self)
  }

  /// Presents a single finding without related findings or a patch, for formats that list every
  /// finding.
  package func present(_ finding: Finding) -> PresentedFinding {
    present([FindingGroup(rule: finding.rule, findings: [finding])], withPatch: false)
  }

  private func present(_ groups: [FindingGroup], withPatch: Bool) -> PresentedFinding {
    let first = groups[0].findings[0]
    var seen: Set<String> = []
    let places = groups.flatMap(\.findings).filter { seen.insert($0.subject.path).inserted }.map {
      PresentedFinding.Place(subject: $0.subject.name, location: $0.location)
    }
    let changes = changes(groups, withPatch: withPatch)
    return PresentedFinding(
      groups: groups, title: MarkdownText.fragment(Phrasing.capitalized(first.rule.title)),
      places: places, impact: first.harm.map(prose.full),
      headline: Sentences.first(prose.full(first.message.withoutPreface)),
      mechanism: mechanism(first),
      evidence: evidence(first), changes: changes,
      toVerify: toVerify(first, hasEdits: !changes[0].edits.isEmpty))
  }

  private func mechanism(_ finding: Finding) -> String {
    let whole = prose.full(finding.message.withoutPreface)
    let message = isBrief ? Sentences.first(whole) : whole
    // Do not mention the default role of a store or the default priorities, because readers expect
    // those defaults.
    let defaults = report.analysis.assumedDefaults(of: finding).filter {
      report.hasSpec && !$0.hasSuffix(".role") && $0 != "priorities"
    }
    let list = Phrasing.subjects(defaults, limit: 3, style: MarkdownText.code)
    let assumed = defaults.isEmpty ? "" : " The spec omits \(list); this assumes the default."
    guard let presumption = finding.presumption else { return message + assumed }
    let consequence = MarkdownText.lowercasingFirst(message) + assumed
    guard presumption.ignoredSettings.isEmpty else {
      let ignored = Phrasing.subjects(
        presumption.ignoredSettings, limit: 3, style: MarkdownText.code)
      return
        "The analysis does not recognize \(ignored), which could overturn this finding. Otherwise, \(consequence)"
    }
    let source = report.hasSpec ? "The spec mentions" : "The files show"
    return
      "\(source) nothing that \(MarkdownText.fragment(presumption.does)). Without that safeguard, \(consequence)"
  }

  private func toVerify(_ finding: Finding, hasEdits: Bool) -> String? {
    guard report.hasSpec, let presumption = finding.presumption else { return nil }
    let action =
      hasEdits
      ? "Then only the spec needs to change."
      : "Declare it in the spec, for example \(MarkdownText.code(presumption.settledBy))."
    return "\(MarkdownText.fragment(presumption.question)) \(action)"
  }

  private func evidence(_ finding: Finding) -> PresentedFinding.Demonstration? {
    guard let violation = finding.violation else {
      return EvidenceSections(report: report).demonstration(of: finding)
    }
    let sentences = [violation.trace.summary] + violation.assumptions
    return .init(
      summary: ViolationSections.markdown(sentences.joined(separator: " ")),
      trace: violation.trace, command: nil)
  }

  /// One change for each distinct fix.
  private func changes(_ groups: [FindingGroup], withPatch: Bool) -> [PresentedFinding.Change] {
    var fixes: [[Finding]] = []
    for group in groups {
      let limit = fixes.count + Self.changeLimit
      for finding in group.findings {
        if let same = fixes.firstIndex(where: { finding.isFixed(like: $0[0]) }) {
          fixes[same].append(finding)
        } else if fixes.count < limit {
          fixes.append([finding])
        }
      }
    }
    let writer = ChangeWriter(
      report: report, prose: prose, isBrief: isBrief, makesPatches: withPatch)
    if writer.editsSpec { fixes = withoutRedundant(fixes) }
    let subjects = Set(fixes.map { $0[0].subject.path })
    return fixes.map { writer.change(for: $0, namesSubject: subjects.count > 1) }
  }

  /// Removes the fixes of the findings that the model checker's fix also resolves.
  private func withoutRedundant(_ fixes: [[Finding]]) -> [[Finding]] {
    guard let verified = fixes.joined().lazy.compactMap({ $0.violation?.fix }).first,
      fixes.contains(where: { $0.allSatisfy { $0.violation == nil } })
    else { return fixes }
    let isResolved = report.analysis.resolves(with: verified.fix)
    return fixes.filter { !$0.allSatisfy(isResolved) }
  }
}

extension Finding {
  /// Whether the fix for `other` also serves for this finding, on the same or another subject.
  fileprivate func isFixed(like other: Finding) -> Bool {
    let (needed, made) = (RemedyText.settings(self), RemedyText.settings(other))
    guard needed.isEmpty else { return needed.allSatisfy(made.contains) }
    guard made.isEmpty else { return false }
    if hasCause(of: other) || other.hasCause(of: self) { return true }
    // Findings that presume the same missing safeguard on the same subject share one fix, even if
    // they come from different rules.
    if isPresumed, presumption?.id == other.presumption?.id, subject.isSame(as: other.subject) {
      return true
    }
    return violation?.fix == nil && other.violation?.fix == nil
      && instead.isWritten(as: other.instead)
  }
}

extension Report {
  /// Findings as numbered Markdown sections. The first few also draw their traces.
  ///
  /// - Parameter isBrief: Whether to show evidence only for the first few findings, and to omit a
  /// simulation if the report has a comparison for the same subject.
  package func markdown(of findings: [PresentedFinding], isBrief: Bool = false) -> String {
    findings.enumerated().map { index, finding in
      var finding = finding
      let isFirst = index < FindingSummary.limit
      let isCompared = evidence.comparisons.contains { $0.subject == finding.places[0].subject }
      if isBrief, !isFirst || isCompared && finding.evidence?.trace == nil {
        finding.evidence = nil
      }
      let trace = isFirst ? finding.evidence?.trace : nil
      let diagram = trace.map { SequenceDiagram($0).markdown(diagramStyle) }
      return "### \(index + 1). \(finding.title)\n\n" + finding.markdown(diagram: diagram)
    }.joined(separator: "\n\n")
  }
}
