import Adviser
import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// The table of the decisions that the plan changes, plus those from user-defined topics.
///
/// The table only presents decisions that the approach and the plan have already made.
package struct DecisionTable {
  private typealias Change = (step: Int, finding: Finding, direction: Direction)

  private let report: Report
  private let steps: [PresentedFinding]
  private let prose: Prose
  private let isFull: Bool
  private var analysis: Analysis { report.analysis }

  package init(_ report: Report, steps: [PresentedFinding], isFull: Bool = false) {
    (self.report, self.isFull) = (report, isFull)
    self.steps = steps.filter { $0.severity >= .medium }
    prose = Prose(report.analysis)
  }

  /// The rows, in the order of the plan's steps.
  var rows: [ReportedRecommendation.Change] {
    changes.groups { [$0.direction.topic.rawValue, decision($0)] }.map(row) + ownTopics
  }

  /// Whether a step may change the decision, because it concerns the same topic or subject.
  func changes(_ decision: Approach.Decision) -> Bool {
    steps.flatMap(\.findings).prefix(10 * ReportResult.rowLimit).contains { finding in
      finding.rule.severity >= .medium
        && (analysis.direction(of: finding)?.topic == decision.aspect
          || finding.broken.map(decision.aspect.kinds.contains) == true
          || finding.subjectsAtFault.contains(where: decision.subjects.contains)
            && (finding.choice != nil || finding.subject.kind != .operation))
    }
  }

  private func names(_ names: [String]) -> String {
    Phrasing.subjects(names, limit: isFull ? 12 : 3, style: MarkdownText.code)
  }

  private var changes: [Change] {
    steps.indices.flatMap { index in
      let all: [Change] = (steps[index].rootCauses + sharingFix(steps[index])).filter {
        $0 === steps[index].first
          || $0.rule.severity >= .medium && (!$0.isPresumed || steps[index].isPresumed)
      }.prefix(ReportResult.rowLimit).compactMap { finding in
        analysis.direction(of: finding, patch: steps[index].edits).map { (index, finding, $0) }
      }
      // Show one decision per step and topic, preferring one that resolves a requirement conflict.
      return all.groups(by: \.direction.topic).flatMap { alike in
        let leading = alike.first { $0.finding.choice != nil } ?? alike[0]
        // An operation that the patch leaves alone only benefits from the decision.
        let edited = Set(steps[index].edits.map { $0.keys.prefix(2).joined(separator: ".") })
        return alike.filter {
          $0.finding.rule.id == leading.finding.rule.id
            && ($0.finding === leading.finding || $0.finding.subject.kind != .operation
              || !edited.contains(leading.finding.subject.path)
              || edited.contains($0.finding.subject.path))
        }
      }
    }
  }

  /// Returns the step's secondary findings whose own fix has an edit in common with the step's
  /// patch. The table shows the decisions for these findings as well as for the main finding.
  private func sharingFix(_ step: PresentedFinding) -> [Finding] {
    let edits = Set(step.edits)
    return step.findings.prefix(ReportResult.rowLimit).filter { finding in
      report.cause(of: finding) != nil && finding.rule.severity >= .medium
        && report.checkedFix(for: finding).map { !edits.isDisjoint(with: $0.fix.edits) } == true
    }
  }

  /// Builds one row from changes that recommend the same decision.
  private func row(_ changes: [Change]) -> ReportedRecommendation.Change {
    let (topic, findings) = (changes[0].direction.topic, changes.map(\.finding))
    let subjects = unique(findings.filter { $0.subject.kind != .system }.flatMap(\.subjectsAtFault))
    let condition = findings.allSatisfy(\.isPresumed) ? ", to verify" : ""
    let steps = Phrasing.steps(unique(changes.map(\.step)))
    return .init(
      topic: topic, title: topic.title + (subjects.isEmpty ? "" : ": \(names(subjects))"),
      today: Phrasing.capitalized(
        today(topic, for: findings, about: subjects)
          ?? MarkdownText.fragment(findings[0].label.problem)),
      recommended: Phrasing.capitalized("\(decision(changes[0])) (\(steps)\(condition))"),
      why: changes[0].direction.why)
  }

  /// Describes the option that the findings' subjects use now, even if that option is unsound.
  private func today(_ topic: DesignTopic, for findings: [Finding], about named: [String])
    -> String?
  {
    // Show no current option for the transactions topic, which is so broad (locking, idempotency,
    // sagas, events) that its option may be unrelated to the finding. Show a consistency model only
    // for an operation, because no other subject has one.
    guard topic != .transactions, topic != .consistency || findings[0].subject.kind == .operation
    else { return nil }
    let subjects = Set(findings.flatMap { $0.subjectsAtFault + [$0.subject.name] })
    let related = subjects.union(
      findings.flatMap { finding in
        ["stores", "writes", "writers"].flatMap(finding.subject.names(of:))
      })
    let decisions = analysis.approachChoices.filter { Approach.aspect(of: $0.topic) == topic }
    // For a finding about a component, ignore related subjects, because another store may be
    // replicated differently.
    let isAboutComponent =
      findings[0].subject.kind == .store
      || findings[0].subjectsAtFault != [findings[0].subject.name]
    let uses = (isAboutComponent ? [subjects] : [subjects, related]).lazy.map {
      names in
      decisions.filter { names.contains($0.subject.name) }.prefix(ReportResult.rowLimit)
        .compactMap { decision in
          practice(decision, in: analysis).map { (name: decision.subject.name, text: $0) }
        }
    }.first { !$0.isEmpty }
    guard let alike = uses?.groups(by: \.text).first else { return nil }
    let users = unique(alike.map(\.name))
    return alike[0].text + (Set(users) == Set(named) ? "" : " (\(names(users)))")
  }

  private func practice(_ choice: ApproachChoice, in analysis: Analysis) -> String? {
    if choice.topic.decides == .partition {
      return report.approach.approach.operations.first { $0.name == choice.subject.name }?
        .inPartition
    }
    return choice.practice(in: analysis).map {
      prose.part($0.text, analysis.facts.bindings(choice.subject))
    } ?? choice.current.map { MarkdownText.fragment($0.title) }
  }

  private func decision(_ change: Change) -> String {
    let root = analysis.conflict(explaining: change.finding) ?? change.finding
    guard let option = root.choice?.recommendedOption else {
      return advised(change) ?? replication(after: change) ?? change.direction.decision
    }
    return (root.choice?.reason == nil ? "your choice; assumed: " : "")
      + English.lowercasingFirst(
        String(Sentences.first(prose.full(option.summary)).trimmingSuffix(".")))
  }

  /// The adviser's answer for the finding's subject, if it is one that the step leads to.
  private func advised(_ change: Change) -> String? {
    guard !change.direction.answers.isEmpty, let advice = report.advice else { return nil }
    let decisions = advice.decisions.filter {
      change.direction.answers.contains("\($0.topic).\($0.option)")
        && $0.subjects.contains(change.finding.subject.name)
    }
    return advice.passages(.answer, of: decisions).first?.text
  }

  /// The new replication scheme of the store at fault. It is read from the patched spec, because the
  /// adviser knows no product.
  private func replication(after change: Change) -> String? {
    guard change.direction.topic == .replication else { return nil }
    let schemes = [analysis, report.projection.result].map { analysis in
      analysis.approachChoices.first {
        Approach.aspect(of: $0.topic) == .replication
          && change.finding.subjectsAtFault.contains($0.subject.name)
      }.flatMap { practice($0, in: analysis) }
    }
    return schemes[0] == schemes[1] ? nil : schemes[1]
  }

  /// The rows for the user's own tables.
  private var ownTopics: [ReportedRecommendation.Change] {
    guard let advice = report.guidance else { return [] }
    let answers = advice.passages(.answer, of: advice.decisions.filter(\.table.isCustom))
    return answers.prefix(ReportResult.rowLimit).map { answer in
      let note = "Your own guidance (`\(answer.first.topic)`), which is not checked"
      return .init(
        topic: nil, title: MarkdownText.fragment(answer.first.table.title), today: "–",
        recommended: "\(advice.names(of: answer.decisions)): \(answer.text)",
        why: [advice.fact(of: answer.first).map { "\(English.capitalized($0))." }, note]
          .compactMap(\.self).joined(separator: " "))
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
  /// Returns the design decision that a finding's fix implies; `nil` if no `DesignTopic` applies.
  package func direction(of finding: Finding, patch: [SpecEdit] = []) -> Direction? {
    // Assign a choice between CP and AP to the `partitions` topic, whichever rule reports it.
    if finding.choice?.options.contains(where: { $0.stance != nil }) == true {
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
  /// The components that the finding's remedies change, or else its subject.
  var subjectsAtFault: [String] {
    let isAboutFailure =
      choice == nil && (rule.category == "spof" || !rule.reports.isEmpty && layoutEdits != nil)
    let components = isAboutFailure ? advice.compactMap(\.component) : []
    return components.isEmpty ? [subject.name] : components
  }
}
