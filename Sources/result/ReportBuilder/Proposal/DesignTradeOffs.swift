import Analysis
import Design
import Markup
import SystemGraph
import TextFormatting
import Verification

/// What a proposed design gives up, what it costs, and how it compares with the designs that lost.
package struct DesignTradeOffs {
  private let report: Report
  private let sections: TargetSections
  private var target: TargetDesign { sections.target }

  /// The maximum number of alternative designs in the table.
  package static let alternativeLimit = 3

  /// Creates the texts from a report that analyzes the target spec.
  package init(_ report: Report, _ sections: TargetSections) {
    (self.report, self.sections) = (report, sections)
  }

  /// The unmet requirements and remaining serious problems, excluding requirement conflicts.
  package var shortfalls: [String] {
    sections.relaxations + problems
  }

  /// The design's open problems, other than the unmet requirements in the requirements table.
  var problems: [String] {
    target.limitations + findings
  }

  /// What the design cannot guarantee.
  package var risks: [String] {
    let limits = [
      target.searched.isExhausted
        ? "dsdesign compared only \(Phrasing.count(target.searched.count, "design")), so it may have skipped a product. To compare one, run `dsdesign design --with PRODUCT`."
        : nil
    ]
    let caveats = unique(target.choices.flatMap(\.caveats))
    let growth = target.score.shortfalls.filter { $0.requirement == "growth" }.map {
      "For \(MarkdownText.code($0.subject)), \($0.reason)."
    }
    return caveats + growth + ([failoverRisk, vectorRisk] + limits).compactMap(\.self)
  }

  private var vectorRisk: String? {
    let reads = target.analysis.facts.graph.operations.flatMap(\.plan.reads)
    let items = unique(reads.filter { $0.query.value == .vector }.map(\.item.name))
    return items.isEmpty
      ? nil
      : "The sizes and the price omit the memory for the vector index of \(Phrasing.subjects(items, limit: 3, style: MarkdownText.code)). Plan for 4 B for each dimension of each vector, or quantize them."
  }

  private var failoverRisk: String? {
    let lagging = target.stores.filter { $0.layout == "remote-replicas" }.map(\.name)
    let callers = target.analysis.facts.graph.operations.filter {
      !$0.effects.isEmpty && $0.stores.contains { lagging.contains($0.name) }
    }
    let names = Phrasing.subjects(callers.map(\.name), limit: 6, style: MarkdownText.code)
    return callers.isEmpty
      ? nil
      : "A regional failover can lose a write after \(names) has acted on it. Before the work resumes, fence the old region and reconcile with the callees."
  }

  /// Describes the proposal's remaining findings. A fix that changes the business flow is suggested
  /// here, because the designer does not apply it.
  private var findings: [String] {
    let prose = Prose(report.analysis)
    let shown = target.shownFindings.filter { !restatesConflict($0) }
    let fixes = report.fixChecker.checkFixes(of: shown.groups(by: \.rule.id).map { $0[0] })
    return shown.groups(by: \.rule.id).map { group in
      let (first, others) = (group[0], group.dropFirst().map(\.subject.name))
      let also =
        others.isEmpty
        ? ""
        : " The same holds for \(Phrasing.subjects(others, limit: 6, style: MarkdownText.code))."
      let fix = fixes[first.fingerprint].flatMap { $0.failure == nil ? $0.fix : nil }
      let advice =
        fix.map {
          "Possible fix, not applied: \(English.lowercasingFirst(prose.full($0.text)))"
        }
        ?? Sentences.first(prose.full(first.instead))
      return
        "**\(MarkdownText.fragment(Phrasing.capitalized(String(first.rule.title.prefix { $0 != ":" }))))\(first.isPresumed ? " (to verify)" : "").** "
        + "\(Sentences.first(prose.full(first.message.withoutPreface)))\(also) \(advice) (`\(first.rule.id)`)"
    }
  }

  /// Names the serious findings for which a conflict or a requirement's result stands.
  var restatedRules: String? {
    let shown = Set(target.shownFindings.filter { !restatesConflict($0) }.map(\.rule.id))
    let ids = target.openFindings.filter { $0.rule.severity >= .high }.map(\.rule.id)
    let hidden = unique(ids).filter { !shown.contains($0) }.map(MarkdownText.code)
    return hidden.isEmpty
      ? nil : "On the target spec, `dsdesign analyze` reports \(Phrasing.joined(hidden))."
  }

  /// Whether a finding only says that an operation's requirements conflict.
  private func restatesConflict(_ finding: Finding) -> Bool {
    if finding.choice != nil || report.analysis.conflict(explaining: finding) != nil { return true }
    let threatened =
      report.analysis.knowledge.threatened(by: finding.rule).map(\.rawValue)
    return report.analysis.clashes.contains { clash in
      clash.subject == finding.subject.name
        && (finding.rule.category == "requirements-conflict"
          || threatened.contains(where: clash.requirements.contains))
    }
  }

  /// The table rows for the chosen design and its main alternatives; empty if there are no
  /// alternatives.
  var candidates: [[String]] {
    // The chosen design's score can omit missed requirements, so also take them from its results.
    let needs = ProposalSummary(target).keys(.notMet)
    func row(_ title: String, _ score: Score, _ verdict: String, also: [String] = []) -> [String] {
      let missed = unique(score.shortfalls.filter(\.isNotMet).map(\.requirement) + also).map(
        MarkdownText.code)
      let status =
        !missed.isEmpty
        ? "Misses \(Phrasing.joined(missed))"
        : !score.flaws.isEmpty ? "Has a defect" : needs.isEmpty ? "None missed" : "No other miss"
      return [title, status, dollarText(score.cost.total), "\(score.cost.parts)", verdict]
    }
    let others = target.alternatives.prefix(Self.alternativeLimit).map {
      row($0.summary, $0.score, $0.reason)
    }
    guard !others.isEmpty else { return [] }
    let chosen = row(
      "**\(Phrasing.capitalized(sections.title))**", target.score,
      "Chosen from \(Phrasing.count(target.searched.count, "design")).", also: needs)
    return [chosen] + others
  }

  /// The sizes and prices, and how they were estimated.
  var costs: (rows: [[String]], method: String) {
    let cost = target.score.cost
    let rows = cost.lines.map { line in
      [
        line.name.isEmpty ? "Application" : MarkdownText.tableCode(line.name),
        line.sizing.isEmpty ? "–" : line.sizing,
        CostEstimate.rangeText(line.dollars) + (line.isProxy ? " (proxy)" : ""),
      ]
    }
    let method = [
      "The amounts are US dollars at list prices\(cost.date.map { " from \($0) or later" } ?? ""), without staff, support or the application's own traffic.",
      target.costAtFullRetention.map {
        "They are for the end of the first year. At full retention, the total is \(CostEstimate.rangeText($0, after: "about ")) a month."
      },
      cost.lines.contains(where: \.isProxy)
        ? "A proxy is the price of comparable cloud machines." : nil,
    ]
    return (rows, method.compactMap(\.self).joined(separator: " "))
  }
}
