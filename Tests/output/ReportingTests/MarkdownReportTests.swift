import Testing

@testable import ReportBuilder

@Suite struct MarkdownReportTests {
  @Test(arguments: Sample.starters)
  func `the report has five sections, well-formed tables and all its footnotes`(
    _ starter: String
  ) throws {
    let text = try Rendered.markdown(starter)
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(
      lines.filter { $0.hasPrefix("## ") } == [
        "## Context Assessment", "## Recommended Approach", "## Implementation Steps",
        "## Trade-offs and Considerations", "## Next Steps",
      ])
    expectWholeTables(lines)
    let marks = Set(text.matches(of: #/\[\^([a-z0-9-]+)\](?!:)/#).map { String($0.output.1) })
    let notes = Set(lines.compactMap { $0.prefixMatch(of: #/\[\^([a-z0-9-]+)\]: /#)?.output.1 })
    #expect(marks == Set(notes.map(String.init)))
    #expect(!text.unicodeScalars.contains { (0xE000...0xE001).contains($0.value) })
  }

  @Test func `names are code spans, even at the start of a sentence`() throws {
    let text = try Rendered.markdown("order-platform")
    #expect(text.contains("`place-order` must respond"))
    #expect(!text.contains("Place-order"))
    #expect(!text.contains("Orders-db"))
  }

  @Test func `stated premises are quoted as written`() throws {
    let text = try Rendered.markdown("order-platform")
    #expect(text.contains("`data_loss: none`, line"))
    #expect(!text.contains("data_loss: 0 s"))
  }

  @Test func `text from the spec cannot inject markup`() throws {
    let attack = #"x | y `z` <script>alert(1)</script> [x](http://y) **b** \u202E \n\n# H\n\n- l"#
    let yaml = """
      dsdesign: 1
      system: {name: "\(attack)", summary: "\(attack)"}
      topology: {regions: {r: {zones: [a, b]}}}
      stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
      data: {stock: {store: db, class: inventory, invariants: [non-negative]}}
      operations: {buy: {reads: [stock], writes: [stock], requirements: {data_loss: none}}}
      accepted_risks: [{rule: stale-answers-decide, subject: buy, because: "\(attack)"}]
      """
    let report = try Sample.report(yaml, name: "a|b`c.yaml")
    let text = try Sample.markdown(report)
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    expectWholeTables(lines)
    #expect(lines.count { $0.hasPrefix("# ") } == 1)
    #expect(!text.contains("\u{202E}"))
    #expect(text.replacing(#"\<"#, with: "").contains("<script") == false)
    #expect(!text.contains("[x](http"))
    #expect(!text.contains("**b**"))
  }

  @Test func `the report stays short with many subjects`() throws {
    let names = (0..<300).map { "op-\($0)" }
    let operations = names.map { "  \($0): {writes: [stock], calls: []}" }.joined(separator: "\n")
    let yaml = """
      dsdesign: 1
      system: {name: Many}
      stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
      data: {stock: {store: db, class: inventory, invariants: [non-negative]}}
      topology: {regions: {r: {zones: [a, b]}}}
      operations:
      \(operations)
      """
    let report = try Sample.report(yaml)
    let text = try Sample.markdown(report)
    #expect(text.split(separator: "\n", omittingEmptySubsequences: false).count < 700)
    #expect(text.contains("260 more operations"))
  }

  @Test func `similar decisions and findings are grouped`() throws {
    let report = try Sample.starter("order-platform")
    let keys = report.decisionGroups.map {
      "\($0.topic.id) \($0.option.id) \($0.current?.id ?? "")"
    }
    #expect(Set(keys).count == keys.count)
    let covered = report.decisionGroups.flatMap(\.choices).map {
      "\($0.topic.id) \($0.subject.path)"
    }
    #expect(Set(covered).count == covered.count && covered.count > keys.count)
    #expect(
      report.findingGroups.reduce(0) { $0 + $1.findings.count } == report.analysis.findings.count)
  }

  private func expectWholeTables(_ lines: [Substring]) {
    var width: Int?
    for line in lines {
      guard line.hasPrefix("| ") || line.hasPrefix("|-") else {
        width = nil
        continue
      }
      if let width { #expect(cells(line) == width, "\(line)") }
      width = width ?? cells(line)
    }
  }
}
