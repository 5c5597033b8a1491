import Algorithms
import Analysis
import Markup

/// A conflict of requirements as the reader sees it: the keys, the reason and the ways out.
package struct ChoiceSection: Sendable {
  package let letter: String
  package let title: String
  package let reason: String
  /// The recommended way, followed by the others.
  package let ways: [String]

  /// The most ways that are listed.
  private static let wayLimit = 3

  package static func all(in analysis: Analysis, prose: Prose) -> [ChoiceSection] {
    zip("ABCDEFGHIJKLMNOPQRSTUVWXYZ", analysis.choices).compactMap { letter, findings in
      findings[0].choice.map { ChoiceSection(String(letter), $0, findings, prose: prose) }
    }
  }

  private init(_ letter: String, _ choice: RequirementChoice, _ findings: [Finding], prose: Prose) {
    self.letter = letter
    let keys = choice.keys.map { MarkdownText.code(String($0.split(separator: ".").last ?? "")) }
    let name = MarkdownText.code(findings[0].subject.name)
    title = choice.title.map(prose.part) ?? "\(Phrasing.joined(keys)) of \(name) cannot be met"
    let subjects = Array(findings.map(\.subject.name).uniqued())
    reason =
      prose.full(choice.because.withoutPreface)
      + (subjects.count > 1
        ? " This affects \(Phrasing.subjects(subjects, limit: 4, style: MarkdownText.code))." : "")
    let isByPriority = choice.ways.contains { $0.favours == choice.reason }
    let label = isByPriority ? "Recommended for \(choice.way.favours)" : "Recommended"
    func clause(_ way: RequirementChoice.Way) -> String {
      MarkdownText.lowercasingFirst(prose.full(way.summary))
    }
    let others = choice.ways.indices.filter { $0 != choice.recommended }.prefix(Self.wayLimit - 1)
    ways = ["*\(label):* \(clause(choice.way))"] + others.map { "Or \(clause(choice.ways[$0]))" }
  }

  package var markdown: String {
    "**\(letter). \(title).** \(reason)\n\n" + ways.map { "- \($0)" }.joined(separator: "\n")
  }

  var conflict: ConflictSection {
    ConflictSection(title: title, text: ([reason] + ways).joined(separator: " "))
  }
}
