import Analysis
import Knowledge
import Markup

/// Summarizes the recommended approach in a few sentences: where to start, what to decide and what
/// to keep.
///
/// Decisions are ordered by the most severe finding on their subjects.
struct ApproachSummary {
  let report: Report
  private let worstSeverities: [String: Severity]

  init(_ report: Report) {
    self.report = report
    worstSeverities = Dictionary(
      report.analysis.findings.filter { !$0.isAccepted }
        .map { (Self.key($0.subject), $0.rule.severity) }, uniquingKeysWith: max)
  }

  var text: String {
    let groups = ranked(report.decisionGroups)
    var changed = groups.filter(changes)
    if let first, let place = changed.firstIndex(where: { isAbout(first, $0) }) {
      changed.insert(changed.remove(at: place), at: 0)
    }
    let kept = groups.filter { $0.current == $0.choice }
    // Two topics can have options with the same title. An option that is already in use for one
    // topic is not listed as undecided for the other.
    let used = Set(kept.map(choice))
    let open = groups.filter {
      $0.current == nil && !used.contains(choice($0)) && !changes($0)
    }
    let moves =
      first == nil
      ? [optionalImprovements(changed)]
      : [startSentence(changed.first), remainingChanges(Array(changed.dropFirst()))]
    let sentences = (moves + [openDecisions(open, changed.isEmpty), keptDecisions(kept)])
      .compactMap(\.self)
    return sentences.isEmpty
      ? "No design decisions apply to this spec." : sentences.joined(separator: " ")
  }

  private func changes(_ group: DecisionGroup) -> Bool { group.changes(in: report.analysis) }

  /// The finding to start with, and the decision that changes its subject, if there is one.
  private func startSentence(_ group: DecisionGroup?) -> String? {
    var sentences: [String] = []
    if let first {
      let title = MarkdownText.lowercasingFirst(MarkdownText.fragment(first.rule.title))
      sentences.append(
        "Start with \(MarkdownText.code(first.findings[0].subject.name)), which has the most severe finding, *\(title)* (\(first.rule.severity.rawValue), `\(first.rule.id)`)."
      )
    }
    if let group {
      let isAbout = first.map { self.isAbout($0, group) } ?? false
      let opening = isAbout ? "To address it, move" : "As the first design change, move"
      sentences.append("\(opening) \(transition(group)).")
    }
    return sentences.isEmpty ? nil : sentences.joined(separator: " ")
  }

  /// The first finding in the summary.
  private var first: FindingGroup? {
    report.openFindingGroups.filter { $0.rule.severity >= .medium }
      .max { $0.rule.severity < $1.rule.severity }
  }

  /// Whether the decision concerns the finding's subject and either covers its rule or has a step
  /// in the same milestone.
  private func isAbout(_ findings: FindingGroup, _ group: DecisionGroup) -> Bool {
    let subject = Self.key(findings.findings[0].subject)
    return group.option.steps.contains {
      $0.milestone == findings.rule.milestone || $0.covers.contains(findings.rule.id)
    } && group.decisions.contains { Self.key($0.subject) == subject }
  }

  /// Describes the improvements that are not required by any finding.
  private func optionalImprovements(_ groups: [DecisionGroup]) -> String? {
    groups.isEmpty
      ? nil
      : "\(report.analysis.operations.contains { !$0.missing.isEmpty } ? "No" : "Nothing has to change: no") finding is above low severity. As an improvement, you could move \(list(groups, limit: 3, transition))."
  }

  private func remainingChanges(_ groups: [DecisionGroup]) -> String? {
    groups.isEmpty ? nil : "Then move \(list(groups, limit: 3, transition))."
  }

  private func openDecisions(_ groups: [DecisionGroup], _ isFirst: Bool) -> String? {
    guard !groups.isEmpty else { return nil }
    return
      "\(isFirst ? "Decide" : "Then decide") what the spec leaves open. Use \(list(groups, limit: 2, choice))."
  }

  private func keptDecisions(_ groups: [DecisionGroup]) -> String? {
    groups.isEmpty ? nil : "Keep \(list(groups, limit: 2, choice))."
  }

  private func transition(_ group: DecisionGroup) -> String {
    let origin = group.current.map { " from \(title(group.topic.options[$0]))" } ?? ""
    return "\(group.subjectNames)\(origin) to \(title(group.option))"
  }

  private func choice(_ group: DecisionGroup) -> String {
    "\(title(group.option)) for \(group.subjectNames)"
  }

  private func title(_ option: DecisionOption) -> String {
    "*\(MarkdownText.lowercasingFirst(MarkdownText.fragment(option.title)))*"
  }

  private func list(
    _ groups: [DecisionGroup], limit: Int, _ words: (DecisionGroup) -> String
  ) -> String {
    var seen: Set<String> = []
    let phrases = groups.map(words).filter { seen.insert($0).inserted }
    let shown = Array(phrases.prefix(phrases.count == limit + 1 ? limit + 1 : limit))
    let more = phrases.count - shown.count
    let parts = more > 0 ? shown + ["\(more) more listed below"] : shown
    guard parts.count > 1 else { return parts[0] }
    return parts.dropLast().joined(separator: "; ") + "; and " + parts[parts.count - 1]
  }

  /// Sorts by severity. The sort is stable: groups of equal rank keep their order in the spec.
  func ranked(_ groups: [DecisionGroup]) -> [DecisionGroup] {
    let ranks = groups.map(rank)
    return groups.indices.sorted { (ranks[$1], $0) < (ranks[$0], $1) }.map { groups[$0] }
  }

  private func rank(_ group: DecisionGroup) -> Int {
    group.decisions.lazy.map { decision in
      guard let severity = worstSeverities[Self.key(decision.subject)] else { return 0 }
      return (Severity.allCases.firstIndex(of: severity) ?? 0) + 1
    }.max() ?? 0
  }

  private static func key(_ subject: Subject) -> String {
    "\(subject.kind.rawValue) \(subject.name)"
  }
}
