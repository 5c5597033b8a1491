import SystemModel
import Analysis
import Knowledge
import Markup
import SystemGraph
import TextFormatting

/// The decisions on CAP, consistency, consensus, transactions, clocks and failure detection.
///
/// It decides nothing. What a system does comes from `TopicFacts`, and what must change comes from the
/// steps and the choices.
package struct DecisionTable {
  private typealias Change = (step: Int, finding: Finding, direction: Direction)

  private let report: Report
  private let steps: [PresentedFinding]
  private let facts: TopicFacts
  private let prose: Prose
  private let isFull: Bool

  private var analysis: Analysis { report.analysis }

  package init(
    _ report: Report, steps: [PresentedFinding], isFull: Bool = false
  ) {
    (self.report, self.isFull) = (report, isFull)
    self.steps = report.isProposal ? [] : steps.filter { $0.severity >= .medium }
    facts = TopicFacts(report, limit: isFull ? 12 : 3)
    prose = Prose(report.analysis)
  }

  /// The table, and a sentence on the topics that do not apply.
  package var markdown: String? {
    let changes = changes
    var (rows, omitted): ([[String]], [DesignTopic]) = ([], [])
    for topic in DesignTopic.allCases {
      if let row = row(topic, changes.filter { $0.direction.topic == topic }) {
        rows.append(row)
      } else {
        omitted.append(topic)
      }
    }
    let titles = ["decision", "today", "recommended", "why"]
    let lines = ([titles] + rows + ownTopics).map { cells in
      cells.enumerated().filter { !report.isProposal || $0.offset != 1 }.map {
        MarkdownText.cell($0.element)
      }
    }
    let blocks = [
      MarkdownText.table(lines[0], Array(lines.dropFirst())), facts.clauses(for: omitted),
    ]
    .compactMap(\.self)
    return blocks.isEmpty ? nil : blocks.joined(separator: "\n\n")
  }

  var hasPartitions: Bool { facts.applies(.partitions) }

  private var changes: [Change] {
    steps.indices.flatMap { index in
      let all: [Change] = (steps[index].blamed + sharingFix(steps[index])).filter {
        $0 === steps[index].first || $0.rule.severity >= .medium
      }.prefix(MarkdownReport.rowLimit).compactMap { finding in
        analysis.direction(of: finding, patch: steps[index].edits).map { (index, finding, $0) }
      }
      // A step makes one decision about a topic.
      return all.groups(by: \.direction.topic).flatMap { alike in
        let leading = alike.first { $0.finding.choice != nil } ?? alike[0]
        return alike.filter { $0.finding.rule.id == leading.finding.rule.id }
      }
    }
  }

  /// The consequences whose own fix is the step's patch, which therefore decides their topic too.
  private func sharingFix(_ step: PresentedFinding) -> [Finding] {
    let edits = Set(step.edits)
    return step.findings.prefix(MarkdownReport.rowLimit).filter { finding in
      report.cause(of: finding) != nil && finding.rule.severity >= .medium
        && report.checkedFix(for: finding).map { !edits.isDisjoint(with: $0.fix.edits) } == true
    }
  }

  private func row(_ topic: DesignTopic, _ changes: [Change]) -> [String]? {
    guard !changes.isEmpty || facts.applies(topic) else { return nil }
    let description = facts.description(
      of: topic, stressing: Set(changes.flatMap(\.finding.culprits)))
    let asked = facts.requirements(of: topic)
    let today = Phrasing.capitalized(description ?? "–")
    let purpose = asked.isEmpty ? nil : "For \(facts.names(unique(asked.entries.map(\.text))))"
    let kept =
      [report.isProposal ? purpose : asked.summary].compactMap(\.self) + facts.reasons(for: topic)
    let why = kept.isEmpty ? "No stated requirement needs more" : kept.joined(separator: ". ")
    if report.isProposal {
      let decision = [description, facts.shortfall(of: topic)].compactMap(\.self)
      return decision.isEmpty
        ? nil : [topic.title, "", Phrasing.capitalized(decision.joined(separator: ". ")), why]
    }
    guard changes.isEmpty else {
      // What a stated requirement needs decides the topic.
      let isRequired = { (change: Change) in
        steps[change.step].findings.contains(where: asked.findings.contains(identical:))
      }
      let ranked = changes.filter(isRequired) + changes.filter { !isRequired($0) }
      let reasons = unique(ranked.map(\.direction.why)).prefix(isFull ? 12 : 1)
      return [
        topic.title, today, recommended(ranked),
        ([asked.shortfall].compactMap(\.self) + reasons).joined(separator: ". "),
      ]
    }
    let others = steps.indices.filter { index in
      steps[index].findings.contains {
        asked.findings.contains(identical: $0) || affects(topic, $0)
      }
    }
    guard others.isEmpty else {
      return [
        topic.title, today, "See \(Phrasing.steps(others))",
        asked.shortfall ?? steps[others[0]].name,
      ]
    }
    guard let gap = asked.shortfall else {
      return description == nil ? nil : [topic.title, today, "Keep", why]
    }
    let isAccepted = asked.entries.allSatisfy { $0.conclusion.holds || $0.isAccepted }
    return [
      topic.title, today, isAccepted ? "Accepted as it is" : "Open: see the requirements above",
      gap,
    ]
  }

  /// Whether a finding about another topic rules out keeping this one as it is.
  private func affects(_ topic: DesignTopic, _ finding: Finding) -> Bool {
    if finding.choice?.way.gives.contains(where: topic.kinds.contains) == true { return true }
    if finding.rule.severity >= .medium, analysis.direction(of: finding)?.topic == topic {
      return true
    }
    return switch topic {
    case .partitions:
      analysis.knowledge.category(of: finding.rule)?.harm == .twoLeaders
        || finding.rule.category == "invariant-not-mergeable"
    case .clocks, .conflicts:
      [.clocks, .conflicts].contains(analysis.direction(of: finding)?.topic)
        && facts.describes(finding.culprits, in: topic)
    default: false
    }
  }

  private func recommended(_ changes: [Change]) -> String {
    func decision(_ change: Change) -> String {
      let root = analysis.conflict(explaining: change.finding) ?? change.finding
      guard let way = root.choice?.way else { return change.direction.decision }
      return English.lowercasingFirst(
        String(Sentences.first(prose.full(way.summary)).trimmingSuffix(".")))
    }
    let groups = changes.groups(by: decision)
    let cells = groups.map { alike in
      let subjects = unique(
        alike.filter { $0.finding.subject.kind != .system }.flatMap(\.finding.culprits))
      let condition = alike.allSatisfy(\.finding.isPresumed) ? ", to verify" : ""
      return (subjects.isEmpty ? "" : "\(facts.names(subjects)): ")
        + "\(decision(alike[0])) (\(Phrasing.steps(unique(alike.map(\.step))))\(condition))"
    }
    let limit = isFull ? cells.count : 3
    let shown = groups.prefix(limit).joined().map(\.step)
    let rest = Set(groups.dropFirst(limit).joined().map(\.step)).subtracting(shown).sorted()
    return Phrasing.capitalized(
      (cells.prefix(limit) + (rest.isEmpty ? [] : ["also \(Phrasing.steps(rest))"])).joined(
        separator: "; "))
  }

  /// The topics of the user's own decision files.
  private var ownTopics: [[String]] {
    let sections = DecisionSections(report: report, prose: prose, notes: Footnotes([:]))
    return report.decisionGroups.filter(\.topic.isGuidance).prefix(MarkdownReport.rowLimit).map {
      group in
      let option = "\(group.subjectNames): \(MarkdownText.fragment(group.option.title))"
      return [
        MarkdownText.fragment(group.topic.title),
        group.current.map { MarkdownText.fragment(group.topic.options[$0].title) } ?? "–",
        option,
        "\(sections.mainReason(group) ?? "") Your own guidance (`\(group.topic.id)`), which is not checked"
          .trimmingPrefix(" ").description,
      ]
    }
  }
}

extension DesignTopic {
  var title: String {
    switch self {
    case .partitions: "Network partitions"
    case .consistency: "Consistency"
    case .replication: "Replication and consensus"
    case .transactions: "Transactions"
    case .election: "Leader election and locks"
    case .clocks: "Clocks and ordering"
    case .conflicts: "Conflicts"
    case .detection: "Failure detection"
    }
  }
}

extension Analysis {
  /// What the fix of a finding decides; `nil` if it concerns no topic of the table.
  package func direction(of finding: Finding, patch: [SpecEdit] = []) -> Direction? {
    // Whatever rule reports it, a choice between CP and AP is about partitions.
    if finding.choice?.ways.contains(where: { $0.stance != nil }) == true {
      return knowledge.allDirections.first { $0.topic == .partitions }
    }
    let all = knowledge.directions(for: finding.rule).filter { direction in
      [nil, finding.subject.kind].contains(direction.subject)
        && direction.when?.value.evaluate(facts.bindings(finding.subject)).isTrue != false
    }
    return all.first { $0.isTaken(by: patch) == true } ?? all.first
  }
}

extension Finding {
  /// The components that its remedies change, or else its subject.
  var culprits: [String] {
    let isAboutFailure = choice == nil && rule.category == "spof"
    let components = isAboutFailure ? advice.compactMap(\.component) : []
    return components.isEmpty ? [subject.name] : components
  }
}
