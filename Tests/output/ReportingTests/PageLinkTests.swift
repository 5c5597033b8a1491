import Diagnostics
import Foundation
import Knowledge
import Testing

@testable import HTMLPages
@testable import MarkdownReports
@testable import Markup
@testable import ReportBuilder

/// The links and the quoted source lines of the HTML report and review.
@Suite struct PageLinkTests {
  /// The text that is not in a link, a heading, a figure or the label of a link target.
  private static func unlinkedText(_ page: String) -> String {
    var text = page
    for name in ["style", "script", "figure", "pre", "a", "h2", "h3"] {
      text = text.replacingOccurrences(
        of: "(?s)<\(name)[ >].*?</\(name)>", with: "", options: .regularExpression)
    }
    return text.replacingOccurrences(
      of: #"<span id="([A-Z][0-9]+)"></span>(<strong>)?\1|<[^>]*>"#, with: " ",
      options: .regularExpression)
  }

  @Test(arguments: [("order-platform", true), ("order-platform", false), ("social-feed", false)])
  func `every cross-reference in a review is a link`(_ starter: String, _ isFull: Bool) throws {
    let page = try HTMLReportTests.review(Sample.starter(starter), isFull: isFull)
    let text = Self.unlinkedText(page)
    let reference = text.range(of: #"\b([FDQRM]|section )[0-9]+\b.*"#, options: .regularExpression)
    #expect(reference.map { text[$0] } == nil)
    #expect(page.contains("<a href=\"#finding-1\">"))
  }

  @Test func `a report links each rule, and each step of its decisions, to its card`() throws {
    let report = try Sample.starter("order-platform")
    let page = try HTMLReportTests.page(report)
    #expect(page.contains(/<td[^>]*>[^\n]*<a href="#finding-1">/))
    let outside = page.replacingOccurrences(
      of: #"(?s)<details class="finding.*</details>\n</section>"#, with: "",
      options: .regularExpression)
    let text = Self.unlinkedText(outside)
    for group in report.findingGroups where !group.isAccepted {
      #expect(!text.contains(group.rule.id))
    }
  }

  @Test func `only whole IDs that have a target become links`() {
    let document = BlockReader.read("## D1. One\n\n## Two\n\nD1, D12, xD1, `D1` and D1.")
    let page = PageWriter.write(
      CrossReferences.linking(document, parts: PageParts()), parts: PageParts())
    let link = "<a href=\"#D1\">D1</a>"
    #expect(page.sections.contains("<p>\(link), D12, xD1, <code>D1</code> and \(link).</p>"))
  }

  @Test func `findings with one name are told apart by their place in a list`() {
    var parts = PageParts()
    var markdown = "1. **Lost update**\n2. **Lost update**\n\n## Findings\n"
    for index in 0..<2 {
      parts.findings[PageAnchor.finding(index).text] = .init(
        index: index, rules: ["r"], titles: ["Lost update"], severity: .high, operations: nil)
      markdown += "\n### Lost update\(PageAnchor.finding(index).mark)\n\n`r`\n"
    }
    let document = CrossReferences.linking(BlockReader.read(markdown), parts: parts)
    let page = PageWriter.write(document, parts: parts)
    #expect(page.header.matches(of: /href="#([^"]+)"/).map(\.1) == ["finding-1", "finding-2"])
    #expect(!page.sections.contains("href"), "a card does not link its own rule")
  }

  @Test func `a card quotes the spec, but never a deployment file`() throws {
    let report = try Sample.starter("order-platform")
    let line = "retries: {attempts: 5, backoff: none}"
    func text(_ page: String) -> String {
      page.replacingOccurrences(of: "</?mark>", with: "", options: .regularExpression)
    }
    #expect(try text(HTMLReportTests.page(report)).contains(line))
    let scanned = try HTMLReportTests.page(Report(report.analysis, hasSpec: false))
    #expect(!scanned.contains("class=\"source\"") && !text(scanned).contains(line))
  }

  @Test func `an excerpt has the enclosing keys and marks the value`() throws {
    let text = "a:\r\n  b: 1\r\n# note\r\n  c:\r\n    d: <é>\r\n    e: 2\r\n"
    let html = Self.excerpt(of: "<é>", in: text)
    #expect(html.matches(of: /data-line="([0-9]+)"/).map(\.1) == ["1", "4", "5"])
    #expect(html.contains("    d: <mark>&lt;é&gt;</mark></span>"))
  }

  @Test func `an excerpt of a very long line is cut between characters`() throws {
    let padding = String(repeating: "日", count: 5000)
    let html = Self.excerpt(of: "value", in: "\(padding)a value \(padding)")
    #expect(html.utf8.count < 600 && !html.contains("\u{FFFD}"))
    #expect(html.contains(">…日") && html.contains("<mark>value</mark>") && html.contains("日…<"))
  }

  private static func excerpt(of value: String, in text: String) -> String {
    let start = text.components(separatedBy: value)[0].utf8.count
    let span = SourceSpan(start: start, end: start + value.utf8.count)
    return SourceExcerpt.html([.init(file: SourceFile(name: "s.yaml", text: text), span: span)])
  }
}
