import Algorithms
import Analysis
import Checklist
import Knowledge
import Markup
import Reporting

extension Review.Checklist {
  /// Builds the review's checklist from the team's answers, falling back on the evidence in the
  /// spec.
  package init(_ state: ChecklistState, of report: Report, plan: ChecklistPlan? = nil) {
    let isWalked = state.entries.contains { $0.given != nil }
    let ids = Self.ids(report)
    self.init(
      state: isWalked ? ChecklistLabels.summary(state) : Self.shown(state, plan),
      items: state.entries.map { Self.item($0, in: state, ids, plan) })
    unownedGaps = state.entries.count {
      ($0.answer == .no || $0.answer == .partly || $0.isContradicted) && $0.given?.owner == nil
    }
  }

  /// The summary of a checklist that has no answers yet.
  private static func shown(_ state: ChecklistState, _ plan: ChecklistPlan?) -> String {
    let shown = state.entries.map { ChecklistLabels.shown($0.prepared, plan) }
    let counts = [ChecklistAnswer.no, .partly, .yes, .notApplicable, nil].map { answer in
      let word = ChecklistLabels.answer(answer, plan)
      return (word, shown.count { $0 == word })
    }
    let parts = counts.filter { $0.1 > 0 }.map { "\($0.1) \($0.0)" }
    return
      "The checklist has not been filled in. Run `dsdesign checklist` to answer its questions for this system and save the answers. Based on the \(plan == nil ? "spec" : "proposal") alone: \(parts.joined(separator: ", "))."
  }

  /// The short IDs of open findings, keyed by rule.
  private static func ids(_ report: Report) -> [String: String] {
    let entries = FindingSummary(report: report, prose: Prose(report.analysis)).allEntries
    return Dictionary(
      entries.enumerated().flatMap { index, entry in
        entry.groups.map { ($0.rule.id, Numbering.findingID(index)) }
      },
      uniquingKeysWith: { first, _ in first })
  }

  private static func item(
    _ entry: ChecklistState.Entry, in state: ChecklistState, _ ids: [String: String],
    _ plan: ChecklistPlan?
  ) -> Item {
    let given = entry.given
    let marks = ChecklistLabels.marks(entry, in: state).filter { $0 != "no owner" }
    let answer = entry.answer.map { "**\($0.rawValue)**" } ?? "–"
    let found = entry.prepared.evidence.compactMap { $0.rule.flatMap { ids[$0.id] } }
      .uniqued(on: \.self)
    let shown =
      ChecklistLabels.shown(entry.prepared, plan)
      + (found.isEmpty ? "" : ": \(Phrasing.subjects(found, limit: 4) { $0 })")
    let owner = [
      given?.owner.map { MarkdownText.inline($0) }, given?.due.map { "due \($0)" },
    ].compactMap(\.self).joined(separator: ", ")
    let stale =
      entry.isStale
      ? ChecklistLabels.changes(entry.changes, name: MarkdownText.code, value: MarkdownText.code)
      : nil
    let note = [given?.note.map { MarkdownText.inline($0) }, stale].compactMap(\.self)
    return Item(
      question: MarkdownText.cell(MarkdownText.fragment(entry.prepared.item.title)),
      answer: ([answer] + marks).joined(separator: ", "), shown: shown,
      owner: owner.isEmpty ? "–" : MarkdownText.cell(owner),
      note: MarkdownText.cell(note.joined(separator: "; ")))
  }
}
