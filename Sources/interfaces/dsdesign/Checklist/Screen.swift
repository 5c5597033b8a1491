import CommandReports
import DesignReview
import Diagnostics
import Markup
import ReportBuilder
import SystemIO

/// Writes lines to standard output without moving the cursor, so that dumb terminals, screen
/// readers and files all get the same text.
struct Screen {
  /// Whether to use bold text. No information is conveyed by style alone.
  let usesStyle: Bool
  /// Whether the terminal has been disconnected, after which all output is discarded.
  private(set) var isDisconnected = false

  init() { usesStyle = Terminal.usesColor(1) }

  /// The terminal width, clamped to 20...100 columns.
  var width: Int {
    let columns =
      Terminal.size(of: 1)?.columns ?? Terminal.environment("COLUMNS").flatMap { Int($0) }
    return min(max(columns ?? 80, 20), 100)
  }

  /// The terminal height in rows.
  var height: Int { Terminal.size(of: 1)?.rows ?? 24 }

  func lines(_ paragraphs: [ChecklistParagraph]) -> [String] {
    paragraphs.flatMap { paragraph -> [String] in
      let text = TerminalText.highlighted(paragraph.text, isColoured: false)
      return switch paragraph.kind {
      case .title:
        [""] + Text.wrapped(text, width: width, first: "== ", rest: "   ").map(bold)
      case .heading: [""] + wrapped(text).map(bold)
      case .text: wrapped(text)
      case .item: Text.wrapped(text, width: width, first: "- ", rest: "  ")
      }
    }
  }

  func wrapped(_ text: String) -> [String] { Text.wrapped(text, width: width) }

  private func bold(_ text: String) -> String { usesStyle ? "\u{1B}[1m\(text)\u{1B}[0m" : text }

  mutating func show(_ paragraphs: [ChecklistParagraph]) { show(lines: lines(paragraphs)) }

  /// Prints a status message.
  mutating func showMessage(_ text: String) { show(lines: wrapped(text)) }

  mutating func show(lines: [String]) { write(lines.map { $0 + "\n" }.joined()) }

  mutating func line(_ text: String) { write(text + "\n") }

  /// Writes `text` verbatim. The caller must have sanitized it.
  mutating func write(_ text: String) {
    if !isDisconnected, !Files.writeAll(Array(text.utf8), to: 1) { isDisconnected = true }
  }
}
