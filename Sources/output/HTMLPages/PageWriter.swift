import DesignReview
import Knowledge
import MarkdownReports
import Markup
import ReportModel

/// Writes a document as the parts of a page: header, table of contents, sections and footnotes.
///
/// Sections nest by heading level. Each `PageMarker` is replaced with its entry in `parts`, or
/// dropped if it has no entry.
package struct PageWriter {
  /// The parts of a page, as HTML.
  package struct Page {
    var header = ""
    package var contents = ""
    package var sections = ""
    package var notes = ""
    /// The document's first heading, as plain text.
    package var title = ""
  }

  private static let references = "References"
  /// The nesting level of a collapsible block, which is deeper than every heading level.
  private static let foldLevel = 7
  private let parts: PageParts
  private let document: BlockDocument
  private let inlines: InlineWriter
  /// Whether the findings and the references are collapsible.
  private let isFolded: Bool
  private var markup = HTMLBuilder()
  private var anchors = Anchors()
  /// The heading level and element name of each open section.
  private var open: [(level: Int, name: String)] = []
  private var entries: [(level: Int, id: String, title: String)] = []
  /// The ID of the heading that labels the current table or code block.
  private var heading = "page-title"

  private init(_ document: BlockDocument, parts: PageParts, isFolded: Bool) {
    self.isFolded = isFolded
    self.document = document
    self.parts = parts
    inlines = InlineWriter(notes: document.notes)
  }

  package static func write(_ document: BlockDocument, parts: PageParts, isFolded: Bool = false)
    -> Page
  {
    var writer = PageWriter(document, parts: parts, isFolded: isFolded)
    return writer.write()
  }

  private mutating func write() -> Page {
    var page = Page()
    let body = document.blocks.firstIndex { if case .heading(2, _) = $0 { true } else { false } }
    let start = body ?? document.blocks.count
    for block in document.blocks[..<start] {
      if case .heading(1, let text) = block, page.title.isEmpty {
        page.title = text.plain
        markup.addMarkup("<h1 id=\"page-title\">\(inlines.html(text))</h1>\n")
      } else {
        write(block)
      }
    }
    page.header = take()
    // Drop a trailing references heading, because the footnotes section writes its own.
    var blocks = document.blocks[start...]
    if case .heading(2, let text)? = blocks.last, text.plain == Self.references,
      !document.notes.isEmpty
    {
      blocks.removeLast()
    }
    for block in blocks { write(block) }
    closeSections(downTo: 0)
    page.sections = take()
    if !document.notes.isEmpty {
      entries.append((2, "page-notes", Self.references))
      writeNotes()
    }
    page.notes = take()
    writeContents()
    page.contents = take()
    return page
  }

  private mutating func take() -> String {
    defer { markup = HTMLBuilder() }
    return markup.text
  }

  // MARK: Blocks

  private mutating func write(_ block: Block) {
    switch block {
    case .heading(let level, let text): writeHeading(level, text)
    case .paragraph(let text) where text.marks.contains(PageAnchor.foldStart.text):
      markup.open("details", ["class": "more"])
      markup.element("summary", [:], text.plain)
      open.append((Self.foldLevel, "details"))
    case .figure(PageAnchor.foldEnd.text): closeSections(downTo: Self.foldLevel - 1)
    case .paragraph(let text):
      let isVerdict = text.marks.contains(Review.banner)
      markup.open("p", ["class": isVerdict ? "verdict \(parts.verdictStyle)" : nil])
      markup.addMarkup(inlines.html(text))
      markup.close("p", isLast: true)
    case .list(let start, let items): writeList(start, items)
    case .table(let header, let rows): writeTable(header, rows)
    case .code(let language, let text): writeCode(language, text)
    case .quote(let blocks):
      markup.open("blockquote")
      for block in blocks { write(block) }
      markup.close("blockquote", isLast: true)
    case .rule: markup.addMarkup("<hr>\n")
    case .figure(let name): if let figure = parts.figures[name] { markup.addMarkup(figure) }
    }
  }

  private mutating func writeHeading(_ level: Int, _ text: [Inline]) {
    // Treat any later level-1 heading as an ordinary section.
    let level = max(2, level)
    // A subheading does not end the collapsible block that contains it.
    if level > 2, open.last?.level == Self.foldLevel {
      markup.addMarkup("<h\(level)>\(inlines.html(text))</h\(level)>\n")
      return
    }
    closeSections(downTo: level - 1)
    let id = anchors.anchor(for: text.plain)
    heading = id
    let finding = parts.finding(in: text)
    let title = "<h\(level) id=\"\(id)\">\(inlines.html(text))</h\(level)>"
    let isFolded = isFolded && finding != nil
    let name = isFolded ? "details" : "section"
    markup.open(
      name,
      [
        "class": finding.map { "finding \($0.severity.rawValue)" }, "aria-labelledby": id,
        "data-severity": finding?.severity.rawValue, "data-operations": finding?.list,
        "open": isFolded ? "" : nil,
      ])
    markup.addMarkup(isFolded ? "\n<summary>\(title)</summary>\n" : "\n\(title)\n")
    open.append((level, name))
    entries.append((level, id, text.plain))
  }

  private mutating func closeSections(downTo level: Int) {
    while let last = open.last, last.level > level {
      markup.close(last.name, isLast: true)
      open.removeLast()
    }
  }

  private mutating func writeList(_ start: Int?, _ items: [[Block]]) {
    if let start {
      markup.open("ol", ["start": start == 1 ? nil : "\(start)"])
    } else {
      markup.open("ul")
    }
    markup.addMarkup("\n")
    for item in items {
      markup.open("li")
      for (index, block) in item.enumerated() {
        if index == 0, case .paragraph(let text) = block {
          markup.addMarkup(inlines.html(text))
          if item.count > 1 { markup.addMarkup("\n") }
        } else {
          write(block)
        }
      }
      markup.close("li", isLast: true)
    }
    markup.close(start == nil ? "ul" : "ol", isLast: true)
  }

  private mutating func writeCode(_ language: String, _ text: String) {
    // The page draws its own diagrams, so collapse the Mermaid source, which is included only for
    // use in other tools.
    let isDiagram = language == "mermaid"
    if isDiagram {
      markup.open("details", ["class": "diagram-source"])
      markup.element("summary", [:], "Mermaid source for this diagram")
    }
    defer { if isDiagram { markup.close("details", isLast: true) } }
    markup.open(
      "pre", ["tabindex": "0", "aria-label": language.isEmpty ? "Code" : "Code: \(language)"])
    if language == "diff" { writeDiff(text) } else { markup.element("code", [:], text) }
    markup.close("pre", isLast: true)
  }

  private mutating func writeDiff(_ text: String) {
    let styles: [Character?: String] = ["+": " added", "-": " removed", "@": " hunk"]
    markup.element("code", ["class": "diff"]) { markup in
      for line in text.split(separator: "\n") {
        markup.element("span", ["class": "line" + (styles[line.first] ?? "")], String(line))
        markup.add("\n")
      }
    }
  }

  // MARK: Tables

  private mutating func writeTable(_ header: [[Inline]], _ rows: [[[Inline]]]) {
    markup.open(
      "div", ["class": "scroll", "role": "group", "tabindex": "0", "aria-labelledby": heading])
    markup.open("table")
    markup.element("thead") { markup in
      markup.element("tr") { markup in
        for cell in header {
          // Write an empty column heading as a plain cell, because it labels nothing.
          let name = cell.isEmpty ? "td" : "th"
          markup.open(name, ["scope": cell.isEmpty ? nil : "col"])
          markup.addMarkup(inlines.html(cell))
          markup.close(name)
        }
      }
    }
    markup.addMarkup("\n")
    markup.open("tbody")
    // The first column is the row header, unless it contains a severity or a number.
    let subject = header.first.map { $0.isEmpty || $0.plain == "severity" } == true ? 1 : 0
    // A continuation row repeats the row header, which screen readers and the card layout need.
    var rowHeader: [Inline] = []
    for var row in rows {
      if row.indices.contains(subject) {
        if row[subject].isEmpty { row[subject] = rowHeader } else { rowHeader = row[subject] }
      }
      writeRow(row, header.map(\.plain), subject: subject)
    }
    markup.close("tbody")
    markup.close("table")
    markup.close("div", isLast: true)
  }

  /// Writes a table row. Each cell repeats its column name, for the card layout on narrow screens.
  private mutating func writeRow(_ row: [[Inline]], _ columns: [String], subject: Int) {
    let finding = row.first.flatMap(parts.finding)
    markup.open(
      "tr",
      ["data-severity": finding?.severity.rawValue, "data-operations": finding?.list])
    for (column, cell) in row.enumerated() {
      let isSubject = column == subject
      let name = isSubject ? "th" : "td"
      let style = cell.marks.lazy.compactMap { HeatCell(mark: $0) }.first
      markup.open(
        name,
        [
          "data-column": columns[column], "scope": isSubject ? "row" : nil,
          "class": style.map { "heat \($0)" },
        ])
      let badge = column == 0 && finding != nil ? InlineWriter.badge(cell.plain) : nil
      markup.addMarkup(badge ?? inlines.html(cell))
      markup.close(name)
    }
    markup.close("tr", isLast: true)
  }

  // MARK: Contents and notes

  private mutating func writeContents() {
    markup.open("ol")
    var isInside = false
    var isFirst = true
    for entry in entries where entry.level < 4 {
      if entry.level == 2 {
        if isInside { markup.addMarkup("</li></ol>") }
        if !isFirst { markup.addMarkup("</li>\n") }
        isInside = false
      } else {
        markup.addMarkup(isInside ? "</li>\n" : "\n<ol>\n")
        isInside = true
      }
      isFirst = false
      markup.open("li")
      markup.element("a", ["href": "#\(entry.id)"], entry.title)
    }
    if isInside { markup.addMarkup("</li></ol>") }
    if !isFirst { markup.addMarkup("</li>") }
    markup.close("ol", isLast: true)
  }

  private mutating func writeNotes() {
    let name = isFolded ? "details" : "section"
    let title = "<h2 id=\"page-notes\">\(Self.references)</h2>"
    markup.open(name, ["class": "notes", "aria-labelledby": "page-notes"])
    markup.addMarkup("\n\(isFolded ? "<summary>\(title)</summary>" : title)\n<ol>\n")
    for (index, note) in document.notes.enumerated() {
      markup.open("li", ["id": "note-\(index + 1)"])
      markup.addMarkup(inlines.html(note.text))
      markup.close("li", isLast: true)
    }
    markup.addMarkup("</ol>\n")
    markup.close(name, isLast: true)
  }
}

extension PageParts.FindingTag {
  /// The value of `data-operations` for the page's script; `nil` if all operations are affected.
  package var list: String? { operations.map { $0.map(String.init).joined(separator: " ") } }
}

/// Derives unique element IDs from heading text.
package struct Anchors {
  private var used: [String: Int] = [:]

  package init() {}

  package mutating func anchor(for title: String) -> String {
    var words = "s"
    var isGap = true
    for scalar in title.unicodeScalars {
      switch scalar {
      case "a"..."z", "0"..."9", "A"..."Z":
        if isGap { words += "-" }
        isGap = false
        words.unicodeScalars.append(contentsOf: String(scalar).lowercased().unicodeScalars)
      default: isGap = true
      }
    }
    used[words, default: 0] += 1
    let count = used[words]!
    // The underscore keeps a duplicate's suffix from colliding with a heading that ends in a
    // number.
    return count == 1 ? words : "\(words)_\(count)"
  }
}
