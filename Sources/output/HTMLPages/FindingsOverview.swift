import Markup
import ReportModel

/// The second page of a printed report: one row per finding. The appendix starts after it.
struct FindingsOverview {
  let findings: [ReportedStep]
  /// Whether the document refers to its findings as F1, F2 and so on.
  let hasIDs: Bool

  /// The number of lines that fit on the page, and the approximate number of characters that fit on
  /// one line of a cell.
  private static let capacity = (lines: 56, characters: 44)

  var html: String {
    var markup = HTMLBuilder()
    let rows = rows
    if !rows.isEmpty {
      markup.element("div", ["class": "overview"]) { markup in
        markup.element("table") { write(rows, into: &$0) }
        let more = findings.count - rows.count
        if more > 0 { markup.element("p", [:], "The appendix has \(more) more.") }
      }
    }
    markup.element("p", ["class": "appendix"], "Appendix")
    return markup.text + "\n"
  }

  /// The table rows for as many findings as fit on the page.
  private var rows: [[[Inline]]] {
    var lines = 0
    return findings.indices.map(row).prefix { cells in
      // Estimate the row's height as the full lines of its longest cell, plus one partial line and
      // one line of padding.
      lines += (cells.map(\.plain.count).max() ?? 0) / Self.capacity.characters + 2
      return lines <= Self.capacity.lines
    }
  }

  private func row(_ index: Int) -> [[Inline]] {
    let finding = findings[index]
    let subjects = Phrasing.subjects(
      finding.places.map(\.subject), limit: 2, style: MarkdownText.code)
    let title = [.text("\(hasIDs ? "F" : "")\(index + 1). ")] + InlineReader.read(finding.title)
    return [
      [.strong([.text(finding.severityLabel)])],
      [.link(title, target: "#" + PageParts.FindingTag.id(index)), .text(" · ")]
        + InlineReader.read(subjects),
      InlineReader.read(finding.fix),
    ]
  }

  private func write(_ rows: [[[Inline]]], into markup: inout HTMLBuilder) {
    let inlines = InlineWriter(notes: [])
    markup.element("caption", [:], "Findings at a glance")
    markup.element("thead") { markup in
      markup.element("tr") { markup in
        for name in ["severity", "finding", "fix (details in the appendix)"] {
          markup.element("th", ["scope": "col"], name)
        }
      }
    }
    markup.element("tbody") { markup in
      for cells in rows {
        markup.element("tr") { markup in
          for cell in cells { markup.element("td") { $0.addMarkup(inlines.html(cell)) } }
        }
      }
    }
  }
}
