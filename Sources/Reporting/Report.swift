import Analysis
import Evidence
import Knowledge
import Markup
import Parallel
import Verification

/// An analysis together with everything that is needed to render it.
///
/// All renderers read the same value, so the Markdown and JSON reports cannot disagree. Texts are
/// rendered on demand.
package struct Report: Sendable {
  package let analysis: Analysis
  /// The simulation results that support the analysis.
  package let evidence: EvidenceReport
  /// Decisions grouped by topic, recommendation and current option.
  package let decisionGroups: [DecisionGroup]
  /// Findings grouped by rule, in the order of `analysis.findings`.
  package let findingGroups: [FindingGroup]

  /// The model checker's results; `nil` if it was not run.
  let verification: VerificationReport?
  package let diagramStyle: SequenceDiagram.Style
  /// Whether there is a spec to edit. The value is `false` if the system was read from deployment
  /// files.
  package let hasSpec: Bool
  /// The files of the spec, which are parsed when the first patch is generated.
  let documents: Once<[SpecChange.Document]>

  package init(
    _ analysis: Analysis, evidence: EvidenceReport = EvidenceReport(),
    verification: VerificationReport? = nil, diagramStyle: SequenceDiagram.Style = .mermaid,
    hasSpec: Bool = true
  ) {
    self.hasSpec = hasSpec
    self.verification = verification
    self.diagramStyle = diagramStyle
    self.analysis = analysis
    self.evidence = evidence
    documents = Once { [file = analysis.facts.file] in
      file.files.compactMap { SpecChange.Document($0) }
    }
    decisionGroups = DecisionGroup.groups(analysis.decisions)
    findingGroups = FindingGroup.groups(analysis.findings)
  }

  package var counts: FindingCounts {
    FindingCounts(analysis.findings, suppressed: analysis.suppressed.count)
  }
  package var verdict: Verdict { Verdict(analysis.findings, suppressed: analysis.suppressed.count) }

  /// The findings that are not accepted risks.
  package var openFindingGroups: [FindingGroup] { findingGroups.filter { !$0.isAccepted } }
}

/// Decisions with the same topic, recommendation and current option.
package struct DecisionGroup: Sendable {
  package let topic: DecisionTopic
  /// Index of the chosen option.
  package let choice: Int
  /// Index of the option in use, or `nil` if it is not specified.
  package let current: Int?
  /// The decisions in the group, one for each subject. The array is never empty.
  package let decisions: [Decision]

  package init(topic: DecisionTopic, choice: Int, current: Int?, decisions: [Decision]) {
    self.topic = topic
    self.choice = choice
    self.current = current
    self.decisions = decisions
  }

  /// The chosen option.
  package var option: DecisionOption { topic.options[choice] }

  static func groups(_ decisions: [Decision]) -> [DecisionGroup] {
    struct Key: Hashable {
      let topic: String
      let choice: Int
      let current: Int?
    }
    var order: [Key] = []
    var members: [Key: [Decision]] = [:]
    for decision in decisions {
      let key = Key(topic: decision.topic.id, choice: decision.choice, current: decision.current)
      if members[key] == nil { order.append(key) }
      members[key, default: []].append(decision)
    }
    return order.map { key in
      let decisions = members[key]!
      return DecisionGroup(
        topic: decisions[0].topic, choice: key.choice, current: key.current, decisions: decisions)
    }
  }
}

/// A group of findings from the same rule. They are either all accepted or all open, and either all
/// stated or all presumed.
package struct FindingGroup: Sendable {
  package let rule: FindingRule
  /// The findings in the group, one for each subject. The array is never empty.
  package let findings: [Finding]

  /// The trace of the first finding that has one.
  package var violation: ModelViolation? { findings.lazy.compactMap(\.violation).first }

  /// The subjects as code spans, truncated if there are many.
  package var subjectNames: String {
    Phrasing.subjects(findings.map(\.subject.name), limit: 4, style: MarkdownText.code)
  }
  /// Whether the findings assume that an unspecified safeguard is missing.
  package var isPresumed: Bool { findings[0].isPresumed }
  /// Whether every finding is an accepted risk that has not expired.
  package var isAccepted: Bool { findings.allSatisfy(\.isAccepted) }

  static func groups(_ findings: [Finding]) -> [FindingGroup] {
    var order: [String] = []
    var members: [String: [Finding]] = [:]
    for finding in findings {
      let isAccepted = finding.isAccepted
      let key =
        finding.rule.id + (isAccepted ? " accepted" : "") + (finding.isPresumed ? " presumed" : "")
        + (finding.rule.isSearched ? " \(finding.rule.title) \(finding.rule.severity)" : "")
      if members[key] == nil { order.append(key) }
      members[key, default: []].append(finding)
    }
    return order.map { FindingGroup(rule: members[$0]![0].rule, findings: members[$0]!) }
  }
}
