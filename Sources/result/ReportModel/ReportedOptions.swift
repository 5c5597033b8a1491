import Markup

/// Several designs for one problem, compared in each respect in which they differ.
package struct ReportedOptions: Sendable {
  package struct Option: Sendable {
    /// The option's name, for use within a sentence.
    package let name: String
    /// The file name of the option's spec, as plain text.
    package let file: String
    /// The author's description of the option, and reasons for or against it. Neither is checked.
    package var summary: String?
    package var rationale: [String] = []
    /// The advantages and disadvantages as sentences, most important first.
    package var advantages: [String] = []
    package var disadvantages: [String] = []
    /// The name of the option with which both are compared.
    package var reference = ""

    package init(name: String, file: String) { (self.name, self.file) = (name, file) }
  }

  package let options: [Option]
  /// The differences, with one cell for each option. The most important come first.
  package var rows: [(title: String, cells: [String])] = []
  /// The index of the best option; `nil` if the choice is a trade-off.
  package var preferred: Int?
  /// Markdown that names the best option and why, or else describes the trade-off. It can end in a
  /// list.
  package var verdict = ""
  /// Sentences on the requirements and priorities that decide between the options.
  package var drivers: [String] = []
  /// Sentences on what follows from choosing the first option.
  package var consequences: [String] = []
  /// The problems that all options share, with their findings' fingerprints in the first option.
  package var sharedProblems: [(name: String, findings: [String])] = []
  /// What makes the comparison unequal or incomplete.
  package var caveats: [String] = []
  /// The benchmark of a decision in which the options differ.
  package var evidence: ReportedEvidence?

  package init(options: [Option]) { self.options = options }

  /// The table of differences, followed by the caveats. The last row, the price, is always shown.
  package func table(titles: [String], limit: Int) -> String {
    let omitted = rows.count - 1 > limit ? rows.count - limit : 0
    let shown = rows.dropLast(omitted + 1) + rows.suffix(1)
    let table = MarkdownText.table(
      ["criterion"] + titles.map(MarkdownText.cell),
      shown.map { ([$0.title] + $0.cells).map(MarkdownText.cell) })
    let notes = (omitted > 0 ? ["The table omits \(omitted) further rows."] : []) + caveats
    return (table ?? "") + (notes.isEmpty ? "" : "\n\n" + notes.joined(separator: " "))
  }
}

/// The author's free-text statements about a design, as Markdown blocks. The entries of the lists are
/// indented to follow a bullet. The analysis ignores them.
package struct AuthorStatement: Sendable {
  package let problem: String?
  package let nonGoals: [String]
  package let rationale: [String]

  package init(problem: String?, nonGoals: [String], rationale: [String]) {
    (self.problem, self.nonGoals, self.rationale) = (problem, nonGoals, rationale)
  }
}
