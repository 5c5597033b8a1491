import Knowledge
import TextFormatting

/// The values of the `$name` placeholders in a text. A name without a value is unknown.
typealias Figures = [String: String?]

/// Substitutes figures for the `$name` placeholders in texts.
struct FigureTexts {
  private var figures: Figures

  init(_ figures: Figures, subject: String) {
    self.figures = figures
    self.figures["subject"] = code(subject)
  }

  /// The lines whose conditions hold, with their figures.
  func fill(_ lines: [ApproachOption.Line]) -> [String] {
    lines.filter { knows($0.conditions) }.map { fill($0.text) }
  }

  func knows(_ names: [String]) -> Bool { names.allSatisfy { figure($0) != nil } }

  private func figure(_ name: String) -> String? { figures[name] ?? nil }

  func fill(_ template: String) -> String {
    let pieces = template.split(separator: "$", omittingEmptySubsequences: false)
    return pieces.dropFirst().reduce(String(pieces[0])) { text, piece in
      let name = String(piece.prefix { $0.isLowercase })
      return text + (figure(name).map { $0 + piece.dropFirst(name.count) } ?? "$" + piece)
    }
  }
}
