import Algorithms
import Analysis
import Markup
import ReportModel

/// Assigns the short IDs (F1, D1) that a review uses to refer to its findings and decisions.
struct Numbering {
  /// The open findings that each ID refers to, in report order. Findings with the same cause share
  /// an ID.
  let entries: [FindingSummary.Entry]
  /// The finding groups of all entries, as one list.
  let findings: [FindingGroup]
  /// Decisions shown in full: changes first, then questions that the spec leaves open.
  let records: [DecisionGroup]
  /// Decisions shown in one line: straightforward open questions, then unchanged choices, then optional ones.
  let settled: [DecisionGroup]
  private let decisionIDs: [String: String]

  /// Assigns the IDs, reserving the first `taken` decision IDs for a proposal's stores and
  /// patterns.
  init(_ report: Report, _ sections: DecisionSections, after taken: Int = 0) {
    entries = FindingSummary(report: report, prose: sections.prose).allEntries
    findings = entries.flatMap(\.groups)
    // For a proposal, number only user-defined topics. Its stores and patterns cover the built-in
    // ones.
    records = report.isProposal ? [] : sections.ranked
    settled = (sections.straightforward + sections.unchanged + sections.optional).filter {
      !report.isProposal || $0.topic.isGuidance
    }
    var ids: [String: String] = [:]
    for (index, group) in (records + settled).enumerated() {
      for decision in group.decisions {
        ids[Self.key(decision.topic.id, decision.subject.name)] = "D\(taken + index + 1)"
      }
    }
    decisionIDs = ids
  }

  /// The decisions that are not yet implemented. They are numbered consecutively from D1.
  var proposals: [DecisionGroup] { records + settled.filter(\.isProposed) }

  // MARK: Findings

  /// The indices of the entries that have a matching group.
  func indices(where matches: (FindingGroup) -> Bool) -> [Int] {
    entries.indices.filter { entries[$0].groups.contains(where: matches) }
  }

  /// Returns the IDs of the groups in order, without duplicates.
  func ids(_ groups: [FindingGroup]) -> [String] {
    indices { own in groups.contains { $0.findings[0] === own.findings[0] } }.map(ShortID.finding)
  }

  /// Returns the findings that one of the decision's steps fixes.
  func findings(fixedWith group: DecisionGroup) -> [FindingGroup] {
    let covered = Set(group.option.steps.flatMap(\.covers))
    let names = Set(
      group.decisions.flatMap { decision in
        [decision.subject.name] + ["writes", "writers"].flatMap(decision.subject.names(of:))
      })
    return findings.filter { found in
      covered.contains(found.rule.id) && found.findings.contains { names.contains($0.subject.name) }
    }
  }

  // MARK: Decisions

  /// Returns the short ID of a decision, such as `D3`, or `nil` if the topic does not apply to the
  /// subject.
  func decision(_ topic: String, about subject: String) -> String? {
    decisionIDs[Self.key(topic, subject)]
  }

  func id(_ group: DecisionGroup) -> String {
    decision(group.topic.id, about: group.decisions[0].subject.name) ?? ""
  }

  /// Topic IDs are kebab-case, so a space is an unambiguous separator.
  private static func key(_ topic: String, _ subject: String) -> String { "\(topic) \(subject)" }
}
