import Analysis
import Checklist
import Knowledge
import Markup
import ReportBuilder
import SystemGraph
import Verification

/// One checklist item as unwrapped plain-text paragraphs for a terminal.
package struct ChecklistPage {
  package struct Paragraph: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
      case title
      case heading
      case text
      /// An item in a list.
      case item
    }

    package let kind: Kind
    /// The text of the paragraph, which contains no line breaks.
    package let text: String
  }

  let entry: ChecklistState.Entry
  private let state: ChecklistState
  let analysis: Analysis
  var verification: VerificationReport { analysis.verification }
  private let position: Int
  private let plan: ChecklistPlan?
  static let evidenceLimit = 12

  package init(
    at position: Int, in state: ChecklistState, of analysis: Analysis, plan: ChecklistPlan? = nil
  ) {
    self.plan = plan
    entry = state.entries[position]
    self.position = position
    self.state = state
    self.analysis = analysis
  }

  /// All paragraphs of the checklist item, in display order.
  package var paragraphs: [Paragraph] { question + findings + traces + exercises + answer }

  /// The title and the question.
  package var question: [Paragraph] {
    let item = entry.prepared.item
    return [
      Paragraph(kind: .title, text: "\(position + 1)/\(state.entries.count) \(item.title)"),
      Paragraph(kind: .text, text: item.asks),
    ]
  }

  /// A heading that gives the answer according to the spec, followed by the evidence in order of
  /// importance.
  package var findings: [Paragraph] {
    let prepared = entry.prepared
    let heading = Paragraph(
      kind: .heading, text: ChecklistLabels.heading(prepared, plan))
    if prepared.isNotApplicable {
      return [heading, Paragraph(kind: .item, text: prepared.item.otherwise)]
    }
    let evidence = prepared.evidence.prefix(Self.evidenceLimit).map { evidence in
      Paragraph(kind: .item, text: text(evidence))
    }
    let more = prepared.evidence.count - evidence.count
    let unsaid = prepared.unsaid.prefix(Self.evidenceLimit).map { fact in
      Paragraph(kind: .item, text: text(fact))
    }
    var paragraphs = [heading] + evidence
    paragraphs.insert(contentsOf: checkResults, at: min(2, paragraphs.count))
    let planned = (plan?.entries(for: prepared) ?? []).map {
      Paragraph(kind: .item, text: MarkdownText.plain($0))
    }
    paragraphs.insert(contentsOf: planned, at: 1)
    if more > 0 {
      paragraphs.append(Paragraph(kind: .item, text: "… and \(more) more (--format json)"))
    }
    return paragraphs + minorFindings + unsaid
  }

  private func text(_ evidence: PreparedEvidence) -> String {
    var text = "\(ChecklistLabels.answer(evidence.answer, plan)): \(evidence.text.sentence)"
    let others = evidence.subjects.dropFirst()
    if !others.isEmpty {
      text += " Also applies to \(Phrasing.subjects(Array(others), limit: 4) { $0 })."
    }
    var notes = ChecklistLabels.location(of: evidence, plan).map { ["line \($0.start.line)"] } ?? []
    if let rule = evidence.rule {
      notes.append("\(rule.severity.rawValue) \(rule.id)\(evidence.isAccepted ? ", accepted" : "")")
    }
    return text + (notes.isEmpty ? "" : " (\(notes.joined(separator: ", ")))")
  }

  private func text(_ fact: UnspecifiedFact) -> String {
    let others = unique(fact.subjects).dropFirst()
    let also =
      others.isEmpty ? "" : " Also applies to \(Phrasing.subjects(Array(others), limit: 4) { $0 })."
    let path = plan == nil ? fact.paths.first.map { " (\($0))" } : nil
    return "\(ChecklistLabels.answer(nil, plan)): \(fact.asks)\(also)\(path ?? "")"
  }

  private var exercises: [Paragraph] {
    let all = entry.prepared.exercises
    guard !all.isEmpty else { return [] }
    func paragraphs(_ heading: String, _ text: (PreparedExercise) -> String) -> [Paragraph] {
      [Paragraph(kind: .heading, text: heading)]
        + all.map { Paragraph(kind: .item, text: text($0)) }
    }
    return paragraphs("Expected behavior") { $0.expects.sentence }
      + paragraphs("Game day") { exercise in
        let others = exercise.others
        return exercise.verify.sentence
          + (others.isEmpty ? "" : " Repeat for: \(Phrasing.subjects(others, limit: 4) { $0 }).")
      }
  }

  /// The team's answer, note, owner and due date; empty if there is none.
  package var answer: [Paragraph] {
    guard let given = entry.given else { return [] }
    var parts: [String] = []
    if let answer = given.answer {
      parts.append(answer.rawValue + (given.answered.map { " (\($0))" } ?? ""))
    }
    if let owner = given.owner { parts.append("owner \(owner)") }
    if let due = given.due {
      parts.append("due \(due)" + (state.isOverdue(entry) ? ", overdue" : ""))
    }
    var paragraphs = [
      Paragraph(
        kind: .heading,
        text: "Your answer: " + (parts.isEmpty ? "none yet" : parts.joined(separator: " · ")))
    ]
    if let note = given.note { paragraphs.append(Paragraph(kind: .item, text: "Note: \(note)")) }
    if entry.isStale {
      let changes = ChecklistLabels.changes(entry.changes, name: { $0 }, value: { $0 })
      paragraphs.append(Paragraph(kind: .item, text: "Stale: \(changes)."))
    }
    if entry.isContradicted {
      paragraphs.append(
        Paragraph(
          kind: .item,
          text: "The spec shows no. Correct the answer or the spec."))
    }
    return paragraphs
  }

  /// The objection to an answer that the analysis contradicts; `nil` if there is none.
  package func challenge(to answer: ChecklistAnswer) -> String? {
    guard entry.contradicts(answer), let evidence = entry.prepared.evidence.first else {
      return nil
    }
    return "The spec contradicts this answer. \(evidence.text.sentence)"
  }

  /// Returns the closing paragraph, which summarizes the status of the whole checklist.
  package static func closing(_ state: ChecklistState) -> String {
    let unassigned = state.entries.filter {
      $0.isNegative && ($0.given?.owner == nil || $0.given?.due == nil)
    }.map(\.id)
    let gaps =
      " Gaps without an owner or a date: \(Phrasing.subjects(unassigned, limit: 4) { $0 })."
    return ChecklistLabels.summary(state) + (unassigned.isEmpty ? "" : gaps)
  }
}
