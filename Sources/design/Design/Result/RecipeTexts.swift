import TextFormatting
import Knowledge

/// Substitutes values, called figures, for the `$name` placeholders in an option's texts.
struct RecipeTexts {
  private var figures: Figures
  /// The placeholders that had no value.
  private(set) var missing: [String] = []

  init(_ figures: Figures, subject: String) {
    self.figures = figures
    self.figures["subject"] = code(subject)
  }

  /// Returns the lines whose conditions hold, with each `$name` replaced by its figure.
  mutating func fill(_ lines: [Recipe.Line]) -> [String] {
    let applying = lines.filter { line in line.conditions.allSatisfy { figure($0) != nil } }
    return applying.map { fill($0.text) }
  }

  private func figure(_ name: String) -> String? { figures[name] ?? nil }

  mutating func fill(_ template: String) -> String {
    let pieces = template.split(separator: "$", omittingEmptySubsequences: false)
    var text = String(pieces[0])
    for piece in pieces.dropFirst() {
      let name = String(piece.prefix { $0.isLowercase })
      if let value = figure(name) {
        text += value + piece.dropFirst(name.count)
      } else {
        text += "$" + piece
        if !name.isEmpty { missing.append(name) }
      }
    }
    return text
  }
}
