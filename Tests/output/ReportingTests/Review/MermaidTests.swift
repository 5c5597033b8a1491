import Markup
import Testing

@testable import DesignReview
@testable import ReportBuilder

/// Diagrams stay valid for any names in a spec. `scripts/check/check-mermaid.sh` renders them.
@Suite struct MermaidTests {
  @Test(arguments: [
    ("orders-db", "orders-db"), ("us-east/a", "us-east/a"), ("checkout ×3", "checkout ×3"),
    ("Zahlung über 日本", "Zahlung über 日本"),
    ("a\"]", "a#34;#93;"), ("#35;", "#35;35#59;"), ("%%{x}%%", "#37;#37;#123;x#125;#37;#37;"),
    ("<b>", "#60;b#62;"), ("`x`", "#96;x#96;"), ("a_b*c", "a_b#42;c"), ("_a_", "#95;a#95;"),
    ("style:#a;", "style#58;#35;a#59;"), ("a\nb\u{202E}c", "a bc"), ("", " "),
    // A leading number or dash would start a list.
    ("1. a", "1#46; a"), ("- b", "#45; b"), ("80-90/s", "80#45;90/s"),
  ])
  func `labels escape Mermaid syntax`(_ text: String, _ label: String) {
    #expect(MermaidText.label(text) == label)
  }

  @Test func `the topology shows zones, leaders and round-trip times`() throws {
    let review = try Rendered.review("order-platform")
    let lines = review.topology.mermaid.split(separator: "\n").map(String.init)
    #expect(lines.first == "flowchart LR")
    #expect(
      lines.contains { $0.contains("r0z0[\"a<br/>") && $0.contains("orders-db #183; leader") })
    #expect(lines.contains("  r0 <-->|\"76 ms, stated\"| r1"))
    #expect(
      lines.count { $0.contains("subgraph") }
        == lines.count { $0.hasSuffix(" end") || $0 == "  end" })
  }

  @Test func `the topology marks what the target changes`() throws {
    let review = Review(try Sample.starter("iot-telemetry").result(.short))
    #expect(review.topology.mermaid.contains("readings-log #183; to add"))
    #expect(review.topologyChanges?.contains("| `readings-log` |") == true)
  }

  @Test func `a spec without locations gets a placeholder diagram`() throws {
    let review = Review(
      try Sample.report("dsdesign: 1\nsystem: {name: S}\noperations: {o: {}}").result(.short))
    #expect(review.topology.mermaid == "flowchart LR\n  none[\"no locations are specified\"]")
    #expect(
      review.dataFlow.value.mermaid
        == "flowchart TD\n  n0([\"clients\"])\n  n1[\"request handlers<br/>o\"]\n  n0 --> n1")
  }

  @Test func `a crowded diagram counts what it omits`() throws {
    let stores = (0..<40).map { "  s\($0): {product: custom, replicas: [r/a, r/b]}" }
    let review = Review(
      try Sample.report(
        """
        dsdesign: 1
        system: {name: S}
        topology: {regions: {r: {zones: [a, b]}}}
        stores:
        \(stores.joined(separator: "\n"))
        operations: {o: {}}
        """
      ).result(.short))
    #expect(review.topology.mermaid.contains("and 32 more"))

  }
}
