import Analysis
import Checklist
import Design
import Knowledge
import Markup
import ReportBuilder
import SystemGraph
import Verification

/// Renders the checklist as Markdown: a table of all items, the gaps, and optionally each item in
/// full.
package struct ChecklistMarkdown {
  private let state: ChecklistState
  private let analysis: Analysis
  private let plan: ChecklistPlan?
  private let prose: Prose
  private let notes: Footnotes
  private static let evidenceLimit = 12

  package init(_ state: ChecklistState, of analysis: Analysis, plan: ChecklistPlan? = nil) {
    (self.state, self.analysis, self.plan) = (state, analysis, plan)
    prose = Prose(analysis)
    notes = Footnotes(analysis.knowledge.citations)
  }

  /// A standalone document.
  ///
  /// - Parameter inFull: Whether to append each item's evidence, expected behavior and game day.
  package func document(inFull: Bool) -> String {
    let name = MarkdownText.inline(analysis.description.system.value.name.value)
    let preface = (plan?.preface ?? verdict).map { "\($0)\n\n" } ?? ""
    var text = "# Failure-resilience checklist: \(name)\n\n\(preface)\(summary)\n\n\(table)\n"
    text +=
      questions.map { "\n## Questions\n\n\(ChecklistLabels.questionSummary(state))\n\n\($0)\n" }
      ?? ""
    if !gaps.isEmpty { text += "\n## Action items\n\n\(gaps.map { "- \($0)\n" }.joined())" }
    if inFull { text += "\n" + items(level: 2) }
    if !notes.lines.isEmpty { text += "\n" + notes.lines.joined(separator: "\n") + "\n" }
    return text
  }

  /// The verdict of the analysis; `nil` if it found nothing serious. Answers cannot override it.
  private var verdict: String? {
    let verdict = Report(analysis).verdict
    guard !verdict.isClear else { return nil }
    return (["The verdict of `dsdesign analyze` is **\(verdict.headline)**."] + verdict.reasons)
      .joined(separator: " ")
  }

  /// A sentence that summarizes the status of the checklist.
  package var summary: String { ChecklistLabels.summary(state) }

  /// One row per item.
  package var table: String {
    let head =
      "| item | \(plan == nil ? "spec shows" : "proposal") | answer | owner | due | |\n| --- | --- | --- | --- | --- | --- |"
    let rows = state.entries.map { entry in
      let cells = [
        "\(MarkdownText.fragment(entry.prepared.item.title)) (`\(entry.id)`)",
        ChecklistLabels.shown(entry.prepared, plan),
        entry.answer?.rawValue ?? (entry.isOpen ? "**unanswered**" : ""),
        entry.given?.owner.map(MarkdownText.inline) ?? "",
        entry.given?.due?.description ?? "",
        ChecklistLabels.marks(entry, in: state).map { "**\($0)**" }.joined(separator: ", "),
      ]
      return "| " + cells.map(MarkdownText.cell).joined(separator: " | ") + " |"
    }
    return ([head] + rows).joined(separator: "\n")
  }

  /// One row for each question that a walk on a terminal asks.
  private var questions: String? {
    let rows = state.questions.filter(\.isRequired).map { entry in
      let marks = ChecklistLabels.marks(entry, in: state).map { "**\($0)**" }
      return [
        entry.question.text, entry.question.otherwise,
        ([entry.answer?.rawValue ?? "**unanswered**"] + marks).joined(separator: ", "),
        entry.given?.owner.map(MarkdownText.inline) ?? "", entry.given?.due?.description ?? "",
      ].map(MarkdownText.cell)
    }
    return MarkdownText.table(["question", "risk", "answer", "owner", "due"], rows)
  }

  /// The items that need action. These are stale answers (with the facts that changed), gaps, and
  /// answers that the spec contradicts.
  package var gaps: [String] {
    state.entries.compactMap { entry in
      let item = entry.prepared.item
      var parts: [String] = []
      if entry.isStale {
        parts.append("stale: " + changes(entry))
      }
      if entry.isNegative {
        let owner = entry.given?.owner.map { "owner \(MarkdownText.inline($0))" } ?? "no owner"
        let due = entry.given?.due.map { "due \($0)" } ?? "no due date"
        parts.append("\(entry.answer?.rawValue ?? ""): \(owner), \(due)")
      }
      if entry.isContradicted {
        parts.append(
          "answered yes, but the spec disagrees: "
            + entry.prepared.evidence.prefix(1).map(statement).joined())
      }
      guard !parts.isEmpty else { return nil }
      let note = entry.given?.note.map { " *\(MarkdownText.inline($0))*" } ?? ""
      return "**\(MarkdownText.fragment(item.title))**: \(parts.joined(separator: "; ")).\(note)"
    }
  }

  /// Every item in full, under headings of the given level.
  package func items(level: Int) -> String {
    let hashes = String(repeating: "#", count: level)
    return state.entries.enumerated().map { index, entry in
      "\(hashes) \(index + 1). \(MarkdownText.fragment(entry.prepared.item.title))\n\n"
        + body(entry)
    }.joined(separator: "\n")
  }

  private func body(_ entry: ChecklistState.Entry) -> String {
    let prepared = entry.prepared
    var text =
      "\(MarkdownText.sentence(prepared.item.asks))\(notes.marks(prepared.item.sources))\n\n"
    text += "**\(ChecklistLabels.heading(prepared, plan)).**"
    if prepared.isNotApplicable {
      text += " \(MarkdownText.sentence(prepared.item.otherwise))"
    }
    text += "\n"
    let evidence = prepared.isNotApplicable ? [] : prepared.evidence
    let items =
      (plan?.entries(for: prepared) ?? [])
      + evidence.prefix(Self.evidenceLimit).map {
        "\(ChecklistLabels.answer($0.answer, plan)): \(statement($0))"
      }
      + prepared.unsaid.prefix(Self.evidenceLimit).map(unsaid)
    if !items.isEmpty { text += "\n" + items.map { "- \($0)\n" }.joined() }
    if evidence.count > Self.evidenceLimit {
      text += "- \(evidence.count - Self.evidenceLimit) more in the JSON output\n"
    }
    for exercise in prepared.exercises {
      text += "\n**Expected behavior of \(subject(exercise)).** \(prose.full(exercise.expects))\n"
      let others =
        exercise.others.isEmpty
        ? ""
        : " Repeat for: \(Phrasing.subjects(exercise.others, limit: 4, style: MarkdownText.code))."
      text += "\n**Game day.** \(prose.full(exercise.verify))\(others)\n"
    }
    return text + given(entry)
  }

  private func subject(_ exercise: PreparedExercise) -> String {
    exercise.subject.kind == .system ? "this system" : MarkdownText.code(exercise.subject.name)
  }

  private func statement(_ evidence: PreparedEvidence) -> String {
    let others = evidence.subjects.dropFirst()
    let also =
      others.isEmpty
      ? ""
      : " Also applies to \(Phrasing.subjects(Array(others), limit: 4, style: MarkdownText.code))."
    let rule = evidence.rule.map {
      " `\($0.id)`, \($0.severity.rawValue)\(evidence.isAccepted ? ", accepted" : "")"
    }
    let place = ChecklistLabels.location(of: evidence, plan).map { " " + LocationText.text($0) }
    let notes = [place, rule].compactMap(\.self).map { $0.dropFirst() }.joined(separator: ", ")
    return "\(prose.full(evidence.text))\(also)\(notes.isEmpty ? "" : " (\(notes))")"
  }

  private func unsaid(_ fact: UnspecifiedFact) -> String {
    let others = unique(fact.subjects).dropFirst()
    let also =
      others.isEmpty
      ? ""
      : " Also applies to \(Phrasing.subjects(Array(others), limit: 4, style: MarkdownText.code))."
    let path = fact.paths.first.map { " (\(MarkdownText.code($0)))" } ?? ""
    let asks = fact.words.map(prose.full) ?? prose.plain(fact.asks)
    return plan == nil ? "not specified: \(asks)\(also)\(path)" : "to decide: \(asks)\(also)"
  }

  private func given(_ entry: ChecklistState.Entry) -> String {
    guard let given = entry.given else { return "" }
    var parts = [given.answer.map { "**Answer: \($0.rawValue)**" } ?? "**No answer yet**"]
    if let day = given.answered { parts.append("\(day)") }
    if let owner = given.owner { parts.append("owner \(MarkdownText.inline(owner))") }
    if let due = given.due {
      parts.append("due \(due)\(state.isOverdue(entry) ? " (**overdue**)" : "")")
    }
    if entry.isStale { parts.append("**stale**: " + changes(entry)) }
    let note = given.note.map { " \(MarkdownText.inline($0))" } ?? ""
    return "\n\(parts.joined(separator: " · ")).\(note)\n"
  }

  private func changes(_ entry: ChecklistState.Entry) -> String {
    ChecklistLabels.changes(entry.changes, name: MarkdownText.code, value: MarkdownText.code)
  }
}
