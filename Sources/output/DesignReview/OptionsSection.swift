import MarkdownReports
import Markup
import ReportModel

extension Review {
  /// The comparison of the author's choice, which is the first option, with its alternatives.
  package struct Options: Sendable {
    package struct Item: Sendable {
      package let name: String
      package let isChosen: Bool
      /// The author's description of this option; `nil` if there is none, or if all options have
      /// the same description.
      package let description: String?
      /// A line that names the option with which the points compare; `nil` if there are only two.
      package let reference: String?
      /// The advantages, the disadvantages and the author's reasons, each with its label.
      package let points: [Line]
    }

    /// The problem statement from the spec, or else a generated question that names the options.
    package let question: String
    package let drivers: [Line]
    /// The table of differences and its caveats, as Markdown blocks.
    package let table: String
    package let items: [Item]
    /// The benchmark results for a design decision that the options make differently, as Markdown
    /// blocks.
    package let benchmark: String?
    /// The author's choice, and whether the comparison supports it, as Markdown blocks.
    package let outcome: String
    package let consequences: [Line]
    /// A sentence on the problems that all options have.
    package let shared: String?

    /// The maximum number of advantages or disadvantages per option in the short review.
    private static let pointLimit = 10

    init(_ compared: ReportedOptions, of result: ReportResult) {
      let options = compared.options
      func limited(_ texts: [String]) -> [String] {
        let limit = result.isFull ? .max : Self.pointLimit
        guard texts.count - 1 > limit else { return texts }
        return texts.prefix(limit) + ["`--detail full` has \(texts.count - limit) further points."]
      }
      let isDescribed = options.contains { $0.summary != options[0].summary }
      let question =
        "Which of \(Phrasing.joined(options.map(\.name))) should \(MarkdownText.inline(result.system.name)) use?"
      self.question =
        result.review.value.author.problem.map {
          "**From the author:**\($0.contains("\n") ? "\n\n" : " ")\($0)"
        }
        ?? [isDescribed ? nil : options[0].summary, question].compactMap(\.self)
        .joined(separator: " ")
      drivers = compared.drivers.map(Line.init)
      table = compared.table(
        titles: options.map(\.name), limit: result.isFull ? .max : ReportResult.rowLimit / 2)
      items = options.enumerated().map { index, option in
        let points =
          limited(option.advantages.map { "**Good:** \($0)" })
          + limited(option.disadvantages.map { "**Bad:** \($0)" })
          + option.rationale.map { "**The author adds:** \($0)" }
        return Item(
          name: option.name, isChosen: index == 0, description: isDescribed ? option.summary : nil,
          reference: options.count > 2 ? "Compared with \(option.reference):" : nil,
          points: (points.isEmpty
            ? ["It is neither better nor worse than \(option.reference)."] : points)
            .map(Line.init))
      }
      benchmark = compared.evidence?.markdown()
      let hasReasons = options.contains { !$0.rationale.isEmpty }
      outcome =
        "The author chooses \(options[0].name). "
        + (hasReasons ? "dsdesign neither checks nor weighs the author's own reasons. " : "")
        + compared.verdict
      consequences = limited(compared.consequences).map(Line.init)
      let problems = compared.sharedProblems.map(\.name)
      shared =
        problems.isEmpty
        ? nil
        : "All options share \(problems.count == 1 ? "one problem, which does" : "these problems, which do") not bear on the choice: \(problems.joined(separator: "; "))."
    }
  }
}

extension ReportedOptions {
  /// Whether every option has the problem that a step solves.
  func isShared(_ step: ReportedStep) -> Bool {
    sharedProblems.contains { $0.findings.contains(step.findings.first?.fingerprint ?? "") }
  }
}
