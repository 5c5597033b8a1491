import Diagnostics
import Markup
import ReportModel

/// The texts of a finding in the formats that list findings individually.
///
/// The parts are in the same order as in the report: title, impact, mechanism, evidence, fix and cost.
extension ReportedFinding {
  /// The name of the problem and an explanation of its cause, as plain text.
  var message: String {
    let (name, text) = summary.value
    return MarkdownText.plain("\(name)\(isPresumed ? " (to verify)" : ""): \(text)")
  }

  /// The whole finding as Markdown blocks.
  var blocks: [String] { paragraphs + explanation.value.snippets }

  /// The whole finding as one paragraph of plain text, without code blocks.
  var fullText: String { paragraphs.map(MarkdownText.plain).joined(separator: " ") }

  private var paragraphs: [String] {
    let text = explanation.value
    let cost = text.cost.map { " **Cost:** \($0)" } ?? ""
    let edits = text.edits.map(MarkdownText.code).joined(separator: ", ")
    let fix =
      text.cause.map { "Fix its cause, \($0.name) at line \($0.line)." }
      ?? "\(text.fix)\(edits.isEmpty ? "" : " In the spec: \(edits).")\(cost)"
    let expiry = acceptance.flatMap { $0.isExpired ? $0.until : nil }.map {
      "This risk was accepted until \($0), and the acceptance has expired."
    }
    return ["**\(text.title).** \(text.problem)", text.evidence, "**Fix:** \(fix)"].compactMap(
      \.self)
      + text.notes + [expiry].compactMap(\.self)
  }
}
