import Analysis
import Evidence
import Markup

/// Simulation results: comparison tables for decisions and counterexample traces for findings.
struct EvidenceSections {
  let report: Report

  /// The maximum number of tables for a decision that has several subjects.
  private static let tablesAtMost = 3

  private var file: String { report.analysis.facts.file.name }

  /// Returns the comparison tables for a decision. The result is empty if the decision has no
  /// simulation results.
  ///
  /// - Parameter reason: Given an option's index, returns the argument against it, or its cost if
  ///   there is none.
  func tables(_ group: DecisionGroup, reason: (Int) -> String?) -> [TemplateParts] {
    let comparisons = group.decisions.compactMap {
      report.evidence.comparison(topic: group.topic.id, subject: $0.subject.name)
    }
    return comparisons.prefix(Self.tablesAtMost).map { comparison in
      let alternative = comparison.rows.first { $0.ahead != nil }
      let option = group.topic.options.firstIndex { $0.id == alternative?.option }
      // If the recommendation has a specific advantage over this option, omit the option's generic
      // cost, because the recommendation may have the same cost.
      let isOpposed = option.map { !group.decisions[0].verdicts[$0].opposed.isEmpty } ?? false
      let against =
        isOpposed || comparison.advantage == nil
        ? option.flatMap(reason).map(StepLine.firstSentence) : nil
      let why = [comparison.advantage.map { MarkdownText.inline($0) }, against].compactMap(\.self)
      let ahead = alternative?.ahead.map {
        "**Where the alternative is better:** \(MarkdownText.inline($0)). **Why it is not recommended:** "
          + MarkdownText.lowercasingFirst(
            why.isEmpty
              ? "the case for the recommendation is stronger." : why.joined(separator: " "))
      }
      return table(comparison, ahead: ahead)
    }
  }

  private func table(_ comparison: Comparison, ahead: String?) -> TemplateParts {
    let titles = ["option"] + comparison.columns.map { MarkdownText.inline($0.title) }
    let index = report.evidence.comparisons.firstIndex {
      $0.topic == comparison.topic && $0.subject == comparison.subject
    }
    let remarks = comparison.remarks.map { MarkdownText.inline($0) }.joined(separator: " ")
    let below = [ahead ?? "", remarks, conditions(comparison)].filter { !$0.isEmpty }
    return [
      "title":
        "**Evidence for \(MarkdownText.code(comparison.subject)).** \(MarkdownText.inline(comparison.verdict))",
      "header": Self.line(titles), "rule": Self.rule(titles.count),
      "rows": comparison.rows.map { row($0, of: comparison) },
      "repeat": below.joined(separator: "\n\n"),
      // Templates use this value only for HTML output.
      "chart": PageAnchor.evidence(index ?? 0).mark,
    ]
  }

  private static func line(_ cells: [String]) -> String {
    "| " + cells.map(MarkdownText.cell).joined(separator: " | ") + " |"
  }

  private static func rule(_ count: Int) -> String { "|" + String(repeating: "---|", count: count) }

  private func row(_ row: Comparison.Row, of comparison: Comparison) -> String {
    var title = MarkdownText.fragment(row.title)
    if row.isChosen { title = "**\(title)**" }
    let isNamed = row.option != nil
    let marks = [
      row.isChosen ? "recommended" : nil, row.isInUse && isNamed ? "in use" : nil,
      isNamed && !row.isChosen && !row.isInUse ? "alternative" : nil,
      row.added.isEmpty
        ? nil : "adds \(Phrasing.joined(row.added.map { MarkdownText.inline($0) }))",
    ].compactMap(\.self)
    if !marks.isEmpty { title += " (\(marks.joined(separator: ", ")))" }
    let cells = row.figures.enumerated().map { place, figures -> String in
      guard let first = figures.first, case .latency = first.measure else {
        return figures.map(\.phrase).joined(separator: "; ")
      }
      let longest = comparison.rows.compactMap { $0.figures[place].first?.value }.max()
      guard let value = first.value, let longest, longest > 0 else { return first.text }
      let length = max(1, Int((value / longest * 10).rounded()))
      return "\(String(repeating: "█", count: length)) \(first.text)"
    }
    return Self.line([title] + cells)
  }

  /// The assumptions behind the timings, and the commands that reproduce the first column.
  private func conditions(_ comparison: Comparison) -> String {
    let assumed = comparison.parameters.filter { $0.assumption != nil && $0.affectsTimings }
      .map { "\($0.name) \($0.value)" }
    let rest = assumed.isEmpty ? "" : " Assumed: \(MarkdownText.inline(Phrasing.joined(assumed)))."
    let command = comparison.rows.first?.all.first.map { MarkdownText.code($0.trial.command(file)) }
    let others = comparison.rows.dropFirst().map { row in
      let changes = row.target.changes.filter { $0.parameter != .calls }
      return MarkdownText.code(row.kind.rawValue + changes.map { " --set \($0.text)" }.joined())
    }
    let pauses = comparison.columns.contains { $0.measures.contains(.unavailable) }
    let pause =
      pauses ? " Downtime is the longest time during which no client gets a response." : ""
    return "*These results come from a model, not from the real product.*\(pause)\(rest)"
      + (command.map {
        " To reproduce them, run \($0), then repeat with \(Phrasing.joined(others))."
      } ?? "")
  }

  /// Returns a finding's counterexample, both before and after the fix. If the trace was already
  /// shown, the result refers to it instead of repeating it.
  ///
  /// - Parameters:
  ///   - shown: The rule under which each trace was shown, keyed by both trace id and scenario.
  ///   - isForPage: Whether the trace is drawn as a diagram instead of a table.
  func counterexample(_ group: FindingGroup, _ shown: inout [String: String], isForPage: Bool)
    -> TemplateParts?
  {
    let examples = report.evidence.counterexamples
    let index = group.findings.lazy.compactMap { finding in
      let place = Counterexample.Place(rule: group.rule.id, subject: finding.subject.name)
      return examples.firstIndex { !$0.isModelChecked && $0.rules.contains(place) }
    }.first
    guard let index else {
      let scenario = report.analysis.knowledge.scenarios.first {
        $0.id == group.rule.counterexample
      }
      return scenario?.cannotShow.map { ["title": "none. \(MarkdownText.sentence($0))"] }
    }
    let example = examples[index]
    if let rule = shown[example.id.text] {
      return ["title": "see the trace under `\(rule)` above."]
    }
    let (trace, fixed) = (example.specified, example.fixed)
    let finding = group.findings.first { $0.subject.name == example.id.subject }
    let remedy = Self.remedy(example, of: finding ?? group.findings[0])
    let same = examples.filter(example.isRun).compactMap { shown[$0.id.text] }.first
    let isKnown = shown[example.scenario] != nil
    (shown[example.id.text], shown[example.scenario]) = (group.rule.id, group.rule.id)
    let model =
      "*This is a model of \(MarkdownText.code(example.id.subject)), not the real product.*"
    let replay = "\(model) \(MarkdownText.code(example.command(file)))"
    if let same {
      let parts = [Self.table(fixed, fixed.lanes), replay]
      return [
        "title": "the failure is the same as in the first trace under `\(same)` above. \(remedy)",
        "story": parts.joined(separator: "\n\n"),
      ]
    }
    let opening = group.isPresumed ? "Assuming no safeguard, when" : "When"
    let title = Self.markdown("\(opening) \(trace.fault), \(trace.outcome).")
    // Do not draw a second diagram if the same sequence of events was already drawn for another
    // component.
    if isKnown { return ["title": "\(title) \(remedy)", "story": replay] }
    let lanes = trace.lanes + fixed.lanes.filter { !trace.lanes.contains($0) }
    let parts =
      isForPage
      ? [PageAnchor.counterexample(index).mark]
      : [Self.table(trace, lanes), remedy, Self.table(fixed, lanes)]
    return ["title": title, "story": (parts + [replay]).joined(separator: "\n\n")]
  }

  /// The outcome of the same scenario with the fix applied.
  private static func remedy(_ example: Counterexample, of finding: Finding) -> String {
    let lacks = finding.remedy?.products.isEmpty == false && finding.subject.kind == .store
    let product = lacks ? ", on a product that supports it" : ""
    return markdown("With the fix (\(example.remedy)\(product)), \(example.fixed.outcome).")
  }

  /// Converts trace text to Markdown, with names as code spans.
  private static func markdown(_ text: String) -> String {
    let (start, end) = ValueText.nameMarks
    return text.unicodeScalars.split(omittingEmptySubsequences: false) { $0 == start || $0 == end }
      .enumerated().map { place, piece in
        place % 2 == 1
          ? MarkdownText.code(String(piece)) : MarkdownText.inline(String(piece), trimmed: false)
      }.joined()
  }

  /// A trace as a table, with one column per active lane and the failure in bold.
  private static func table(_ trace: SimulatedTrace, _ all: [String]) -> String {
    let lanes = all.filter(trace.lanes.contains)
    let rows = zip(trace.marks, trace.events).map { mark, event in
      let text = markdown(event.text)
      let cell = event.tone == .harm ? "**\(text)**" : text
      return line([mark] + lanes.map { $0 == event.lane ? cell : "" })
    }
    let header = line([trace.scale] + lanes.map { MarkdownText.inline($0) })
    return ([header, rule(lanes.count + 1)] + rows).joined(separator: "\n")
  }

  /// The simulation that demonstrates a finding.
  func demonstration(of finding: Finding) -> PresentedFinding.Demonstration? {
    guard
      let example = report.evidence.counterexample(
        rule: finding.rule.id, subject: finding.subject.name), !example.isModelChecked
    else { return nil }
    let trace = example.specified
    let harm = Self.markdown("When \(trace.fault), \(trace.outcome).")
    return .init(
      summary: "\(harm) \(Self.remedy(example, of: finding))", trace: nil,
      command: report.hasSpec ? example.command(file) : nil)
  }

  /// A note on the decisions that were not simulated because the simulation budget ran out.
  var leftOut: String? {
    let all = report.evidence.leftOut
    guard !all.isEmpty else { return nil }
    return
      "To stay within the budget, no simulation was run for \(Phrasing.count(all.count, "other decision")): \(Phrasing.subjects(all, limit: 6, style: MarkdownText.code)). Use `--evidence full` to include \(all.count == 1 ? "it" : "them")."
  }
}
