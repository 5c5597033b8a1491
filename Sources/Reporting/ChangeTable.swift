import Analysis
import Knowledge
import Markup

/// The decisions in the default report: a table row for each change, and one line for a trade-off
/// that remains open.
struct ChangeTable {
  let report: Report
  let prose: Prose

  private static let limit = 8

  private var analysis: Analysis { report.analysis }
  private var decisions: DecisionSections {
    DecisionSections(report: report, prose: prose, notes: Footnotes([:]))
  }

  /// Decisions that fix findings, in the order of the findings, followed by decisions that give an
  /// operation a missing guarantee.
  var changes: [DecisionGroup] {
    let found = analysis.findings.filter { !$0.isAccepted && $0.rule.severity >= .medium }
    let lacking = analysis.operations.filter { !$0.missing.isEmpty }.map(\.subject)
    let ranked = decisions.ranked.compactMap { group -> (rank: Int, group: DecisionGroup)? in
      let subjects = Set(group.decisions.map { ObjectIdentifier($0.subject.record) })
      func isAbout(_ subject: Subject) -> Bool {
        subjects.contains(ObjectIdentifier(subject.record))
      }
      // If the store's product has to be replaced, omit other changes to the store, because they
      // cannot be made as described.
      let isReplaced = found.contains {
        $0.subject.kind == .store && isAbout($0.subject) && $0.remedy?.products.isEmpty == false
      }
      guard !isReplaced else { return nil }
      let covered = Set(group.option.steps.flatMap(\.covers))
      let changes = group.changes(in: analysis)
      let stages = Set(changes ? group.option.steps.map(\.milestone) : [])
      let fixed = found.firstIndex {
        isAbout($0.subject)
          && (covered.contains($0.rule.id) || $0.rule.milestone.map(stages.contains) == true)
      }
      let gives = changes && lacking.contains(where: isAbout)
      return (fixed ?? (gives ? found.count : nil)).map { ($0, group) }
    }
    return Array(mergedRows(ranked).prefix(Self.limit))
  }

  /// Returns the simulated effect of a change, and the commands that reproduce the two simulation
  /// runs.
  func measurement(_ group: DecisionGroup) -> TemplateParts? {
    let comparisons = group.decisions.compactMap {
      report.evidence.comparison(topic: group.topic.id, subject: $0.subject.name)
    }
    guard let comparison = comparisons.first else { return nil }
    // The finding already states the cost of the change, so the cost is repeated here only if it
    // was measured.
    let verdict = comparison.verdict
    let isMeasured = verdict.contains("instead of") || verdict.contains("downtime")
    let result = isMeasured ? verdict : String(verdict.split(separator: " Cost: ")[0])
    let commands = comparison.commands(analysis.facts.file.name).map { MarkdownText.clean($0) }
    return [
      "subject": MarkdownText.code(comparison.subject),
      "result": MarkdownText.inline(result),
      "commands": PresentedFinding.Snippet(language: "sh", text: commands.joined(separator: "\n"))
        .markdown,
    ]
  }

  /// Produces one row per change. If one decision implies another, the implied one is dropped and
  /// the remaining row takes the higher rank.
  private func mergedRows(_ ranked: [(rank: Int, group: DecisionGroup)]) -> [DecisionGroup] {
    var rows = ranked.sorted { $0.rank < $1.rank }.prefix(8 * Self.limit).map(\.group)
    var place = 0
    while place < rows.count {
      guard
        let host = rows.indices.first(where: { $0 != place && rows[place].isPart(of: rows[$0]) })
      else {
        place += 1
        continue
      }
      if host > place { rows.swapAt(host, place) }
      rows.remove(at: max(host, place))
    }
    return rows.reduce(into: []) { joined, row in
      guard let same = joined.firstIndex(where: { isSameChange($0, row) }) else {
        return joined.append(row)
      }
      joined[same] = DecisionGroup(
        topic: row.topic, choice: row.choice, current: joined[same].current,
        decisions: joined[same].decisions + row.decisions)
    }
  }

  private func isSameChange(_ one: DecisionGroup, _ other: DecisionGroup) -> Bool {
    guard one.option === other.option, let now = one.described(in: analysis, prose: prose) else {
      return false
    }
    return now == other.described(in: analysis, prose: prose)
  }

  func row(_ group: DecisionGroup) -> TemplateParts {
    let bindings = analysis.facts.bindings(group.decisions[0].subject)
    let now =
      group.described(in: analysis, prose: prose)
      ?? group.current.map { MarkdownText.fragment(group.topic.options[$0].title) }
    let cost = group.option.costs.first.map { StepLine.firstSentence(prose.full($0, bindings)) }
    return [
      "what":
        "\(MarkdownText.fragment(group.topic.title)): \(Phrasing.subjects(group.decisions.map(\.subject.name), limit: 2, style: MarkdownText.tableCode))",
      "now": now.map(MarkdownText.cell) ?? "not specified",
      "instead": "**\(MarkdownText.cell(MarkdownText.fragment(group.option.title)))**",
      "why": MarkdownText.cell(
        decisions.mainReason(group) ?? "This is the simplest option that works."),
      "price": MarkdownText.cell(cost ?? "–"),
    ]
  }

  /// A trade-off that no option resolves. If there is an argument against the consistency model
  /// that an operation needs, then two of the operation's requirements conflict.
  var openTradeOff: String? {
    let clashing = Set(analysis.clashes.map(\.subject))
    let open = report.decisionGroups.flatMap(\.decisions).first {
      $0.isOpposed && $0.topic.decides == .consistency && !clashing.contains($0.subject.name)
    }
    return open.flatMap(objection).map { "Open trade-off: \(MarkdownText.lowercasingFirst($0))" }
  }

  private func objection(_ decision: Decision) -> String? {
    decision.verdicts[decision.choice].opposed.first { _ in true }.map {
      prose.full(decision.option.opposed[$0].why, analysis.facts.bindings(decision.subject))
    }
  }
}

extension Decision {
  /// Whether there is an argument against the chosen option.
  fileprivate var isOpposed: Bool { !verdicts[choice].opposed.isEmpty }
}

extension DecisionGroup {
  /// Whether, for every subject, the change that `other` recommends already includes this
  /// decision's change.
  fileprivate func isPart(of other: DecisionGroup) -> Bool {
    let names = [other.topic.id, "\(other.topic.id)/\(other.option.id)"]
    guard option.partOf.contains(where: names.contains) else { return false }
    return decisions.allSatisfy { own in
      other.decisions.contains {
        own.subject.isSame(as: $0.subject) || own.subject.uses($0.subject)
          || $0.subject.uses(own.subject)
      }
    }
  }
}

extension Subject {
  /// Whether this is an operation that writes the given data item or uses the given store.
  fileprivate func uses(_ other: Subject) -> Bool {
    kind == .operation
      && (other.kind == .data && names(of: "writes").contains(other.name)
        || other.kind == .store && names(of: "stores").contains(other.name))
  }
}
