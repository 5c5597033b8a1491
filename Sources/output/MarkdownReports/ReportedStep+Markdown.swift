import Algorithms
import Diagnostics
import Knowledge
import Markup
import ModelChecking
import ReportModel
import TextFormatting

/// The Markdown layout of a step. The caller writes the heading.
extension ReportedStep {
  /// The severity for display, such as `high` or `high (to verify)`.
  package var severityLabel: String { severity.rawValue + (isPresumed ? " (to verify)" : "") }

  /// One line for a summary: the name, the severity and the impact.
  package var summaryLine: String {
    "**\(name)** · **\(severityLabel)** · \(impact ?? headline)\(worstConsequence)"
  }

  private var worstConsequence: String {
    guard let worst = consequences?.worst, consequences?.outweighsCause == true else { return "" }
    // Say "As a result" only if a counterexample shows that one finding causes the other.
    let link = evidence == nil ? "In addition" : "As a result"
    return " \(link), \(English.lowercasingFirst(worst))"
  }

  /// The findings that the fix also removes, as a paragraph.
  package var consequencesParagraph: String? {
    guard let consequences else { return nil }
    let others = consequences.others.map {
      check != .none
        ? "The fix also removes \($0)." : "It also causes \($0)."
    }
    return "**Consequences.** "
      + [consequences.worst, others].compactMap(\.self).joined(separator: " ")
  }

  /// The step's other serious findings.
  func furtherProblemsBlock(limit: Int) -> String? {
    guard furtherProblems.count > 1 else {
      return furtherProblems.first.map { "In addition, \(English.lowercasingFirst($0))" }
    }
    let shown = furtherProblems.prefix(limit + 1 == furtherProblems.count ? limit + 1 : limit)
    let rest = furtherProblems.count - shown.count
    let lines = shown + (rest == 0 ? [] : ["The JSON report has \(rest) more."])
    let heading =
      closesAll ? "This step also covers these problems:" : "These problems are related:"
    return "\(heading)\n\n" + MarkdownText.bullets(Array(lines))
  }

  /// The severity, the subjects with their positions, and the rules.
  package var placeLine: String {
    let shown = places.prefix(places.count > 4 ? 3 : 4).map {
      "\(MarkdownText.code($0.subject)) (\(MarkdownText.code($0.position)))"
    }
    let more = places.count > shown.count ? " and \(places.count - shown.count) more" : ""
    let unverified = isPresumed ? 0 : findings.count(where: \.isPresumed)
    let lower = findings.filter { $0.rule.severity < severity && (isPresumed || !$0.isPresumed) }
    var parts = Severity.allCases.reversed().compactMap { level in
      let count = lower.count { $0.rule.severity == level }
      return count > 0 ? "\(count) \(level.rawValue)" : nil
    }
    if unverified > 0 { parts.append("\(unverified) to verify") }
    let count =
      Phrasing.count(findings.count, "finding")
      + (parts.isEmpty ? "" : " (\(parts.joined(separator: ", ")))")
    let ids = rules.prefix(3).map(MarkdownText.code) + (rules.count > 3 ? ["…"] : [])
    return "**\(severityLabel)**\(findings.count > 1 ? " · \(count)" : "") · "
      + shown.joined(separator: ", ") + more + " · "
      + ids.joined(separator: ", ")
  }

  /// The whole finding in one line, without its evidence.
  var compactLine: String {
    let edits = edits.map(MarkdownText.code).joined(separator: ", ")
    return
      "**\(title)** · \(placeLine). \(impact ?? mechanism)\(worstConsequence) **\(needs.isEmpty || check != .none ? "Fix" : "Advice").** \(briefFix)"
      + (edits.isEmpty ? "" : " In the spec: \(edits).") + (checkNote.map { " \($0)" } ?? "")
      + needs.map { " \($0)" }.joined()
  }

  package var evidenceParagraph: String? { evidence.map { "**Trace.** \($0.summary)" } }

  /// The step's code blocks: the patch to the spec, followed by product-specific commands.
  var code: [Snippet] { (patch.map { [Snippet(language: "diff", text: $0)] } ?? []) + snippets }

  private func fixParagraph(_ text: String) -> String {
    let kind =
      switch check {
      case .modelChecked: "Fix (model checked)"
      case .partlyModelChecked: "Fix (partly model checked)"
      case .analyzed: "Fix"
      case .none: needs.isEmpty ? "Fix" : "Advice"
      }
    let unpatched = patch == nil && checkNote == nil ? edits.map(MarkdownText.code) : []
    return
      "**\(choice == nil || edits.isEmpty && needs.isEmpty ? kind : "For the first option").** \(text)"
      + (unpatched.isEmpty ? "" : " In the spec: \(unpatched.joined(separator: ", ")).")
  }

  /// Renders the fix as part of a numbered plan. Omits the general description of its cost and the
  /// open questions, which appear in other sections.
  ///
  /// - Parameter option: The text of the recommended option, if the step resolves a requirement
  ///   conflict. The fix does not repeat this text.
  func fixBlocks(inPlanWith code: [String], option: String?) -> [String] {
    let paragraphs = actions.chunked { $1.remainingProblem == nil }.map {
      $0.map(\.text).joined(separator: " ")
    }
    let order = after.isEmpty ? "" : " **Do \(Phrasing.steps(after.map { $0 - 1 })) first.**"
    let isRepeated = paragraphs.first == option && order.isEmpty && edits.isEmpty
    let main = isRepeated ? [] : [fixParagraph(paragraphs.first ?? "") + order]
    let notes = [measuredCost.map { "**Cost.** \($0)" }, checkNote].compactMap(\.self)
    return main + paragraphs.dropFirst() + code + notes + needs + [toVerify].compactMap(\.self)
  }

  /// The fix with its cost and its questions.
  package func fixBlocks(withCode: Bool = true) -> [String] {
    let notes = [wholeCost.map { "**Cost.** \($0)" }, checkNote, toVerify].compactMap(\.self)
    return [fixParagraph(fix)] + (withCode ? code.map(\.markdown) : []) + needs + notes + questions
  }

  /// Renders the whole step except its heading.
  ///
  /// - Parameter diagram: A Markdown block with a diagram of the trace, or `nil` for no diagram.
  package func markdown(diagram: String? = nil) -> String {
    ([placeLine, problem, evidenceParagraph, diagram, consequencesParagraph].compactMap(\.self)
      + fixBlocks())
      .joined(separator: "\n\n")
  }
}
