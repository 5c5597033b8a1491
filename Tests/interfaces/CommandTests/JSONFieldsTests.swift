import Foundation
import Testing

/// Fields of the JSON report that must have a value even if the analysis has no specific one.
@Suite struct JSONFieldsTests {
  private func entries(_ section: String, of spec: String) throws -> [[String: Any]] {
    let outcome = try Tool.run(["analyze", "-", "--format", "json"], input: Data(spec.utf8))
    let report = try? JSONSerialization.jsonObject(with: Data(outcome.output.utf8))
    return try #require(
      (report as? [String: Any])?[section] as? [[String: Any]], "\(outcome.errors)")
  }

  @Test(arguments: [
    ("class: inventory, invariants: [non-negative]", "", "CP"),
    ("class: telemetry", "", "AP"),
    ("class: telemetry", "requirements: {on_partition: refuse}", "CP"),
    ("class: cart", "requirements: {on_partition: continue}", "AP"),
  ])
  func `an operation on a store with unknown guarantees has a recommended stance`(
    item: String, requirements: String, stance: String
  ) throws {
    let operations = try entries(
      "operations",
      of: """
        dsdesign: 1
        system: {name: Shop}
        topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b, r/c]}}
        data: {row: {store: db, \(item)}}
        operations:
          save: {writes: [row], from: [r], \(requirements)}
          ping: {from: [r]}
        """)
    let recommended = try #require(operations[0]["recommended"] as? [String: String])
    #expect(recommended["cap"] == stance)
    #expect((recommended["consistency"] == "eventual") == (stance == "AP"), "\(recommended)")
    #expect(recommended["because"]?.isEmpty == false)
    #expect(operations[1]["recommended"] == nil)
  }

  @Test(arguments: [("QUORUM", "CP"), ("ONE", "AP")])
  func `the quorums of a leaderless store determine the stance`(level: String, stance: String)
    throws
  {
    let operations = try entries(
      "operations",
      of: """
        dsdesign: 1
        system: {name: Shop}
        topology: {regions: {r: {zones: [a, b, c]}}}
        stores:
          db:
            product: cassandra
            replicas: [r/a, r/b, r/c]
            settings: {replication_factor: 3, read_consistency: \(level), write_consistency: \(level)}
        data: {row: {store: db}}
        operations:
          look: {reads: [row]}
          save: {writes: [row]}
        """)
    #expect(
      operations.map { ($0["recommended"] as? [String: String])?["cap"] } == [stance, stance])
  }

  @Test func `a model checker finding about an operation with several effects has a harm`() throws {
    let findings = try entries(
      "findings",
      of: """
        dsdesign: 1
        system: {name: Shop}
        stores: {db: {product: postgresql}, bus: {product: kafka}}
        data: {order: {store: db, class: order}}
        operations:
          save: {writes: [order], publishes: {Saved: {to: bus, via: dual-write}}}
        """)
    let found = try #require(findings.first { $0["rule"] as? String == "event-beside-the-write" })
    #expect(found["violation"] != nil)
    #expect((found["harm"] as? String)?.contains("Saved") == true)
    #expect(findings.allSatisfy { ($0["harm"] as? String)?.isEmpty == false })
  }

  @Test func `a decision that follows from the target design has a reason`() throws {
    let starter = Tool.root.appending(path: "templates/systems/collaborative-editor.yaml")
    let decisions = try entries("decisions", of: String(contentsOf: starter, encoding: .utf8))
    #expect(!decisions.isEmpty)
    for decision in decisions {
      let reason = (decision["because"] as? [[String: Any]])?.first?["text"] as? String
      #expect(reason?.isEmpty == false, "\(decision["topic"] ?? "")")
    }
  }
}
