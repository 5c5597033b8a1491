import Analysis
import Checklist
import Knowledge
import Markup
import ReportBuilder
import SystemGraph
import Verification

/// The evidence and the details of one checklist item, for a terminal.
struct ChecklistPage {
  typealias Paragraph = ChecklistParagraph

  let prepared: PreparedItem
  let analysis: Analysis
  var verification: VerificationReport { analysis.verification }
  private let plan: ChecklistPlan?
  static let evidenceLimit = 12

  init(_ prepared: PreparedItem, of analysis: Analysis, plan: ChecklistPlan?) {
    (self.prepared, self.analysis, self.plan) = (prepared, analysis, plan)
  }

  /// The traces and the game day; for a question, only those of its findings and its part.
  func details(for question: ChecklistQuestion?) -> [Paragraph] {
    let own = question?.exercises ?? []
    return traces(of: question?.findings) + exercises(own.isEmpty ? prepared.exercises : own)
  }

  /// A heading that gives the answer according to the spec, followed by the evidence in order of
  /// importance.
  var findings: [Paragraph] {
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

  private func exercises(_ all: [PreparedExercise]) -> [Paragraph] {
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
}
