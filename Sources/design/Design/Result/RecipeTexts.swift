import TextFormatting
import Knowledge

/// Substitutes values, called figures, for the `$name` placeholders in an option's texts.
struct RecipeTexts {
  let subject: String
  private var figures: Figures
  /// The placeholders that had no value.
  private(set) var missing: [String] = []
  /// For each filled line that has a detail, the rest of the line, which can be empty.
  private(set) var abridged: [String: String] = [:]

  init(_ figures: Figures, subject: String) {
    (self.figures, self.subject) = (figures, subject)
    self.figures["subject"] = code(subject)
  }

  /// Returns the lines whose conditions hold, with each `$name` replaced by its figure.
  mutating func fill(_ lines: [Recipe.Line]) -> [String] {
    lines.filter { knows($0.conditions) }.map { line in
      let text = fill(line.text)
      if let detail = line.detail {
        abridged[text] = fill(String(line.text.dropLast(detail.count + 1)))
      }
      return text
    }
  }

  func knows(_ names: [String]) -> Bool { names.allSatisfy { figure($0) != nil } }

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
