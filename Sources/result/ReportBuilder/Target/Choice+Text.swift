import Design
import Markup

extension TargetDesign.Choice {
  /// What to build, as lines of Markdown.
  package var steps: [String] { fix.map { [MarkdownText.inline($0.text.text)] } ?? recipe }

  package var instruction: String {
    ((outline?.premise ?? []) + steps + (outline?.rules ?? [])).joined(separator: " ")
  }
}

extension SettledSpec.ResolvedConflict {
  package var editsText: String { ResolutionText.list(edits) }
}
