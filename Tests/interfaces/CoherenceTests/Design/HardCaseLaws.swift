import Analysis
import DSDesignKit
import Design
import ReportBuilder
import TestScale
import Testing

/// Specs over parties, regions and devices get a design that holds, if necessary after a named way out.
struct HardCaseLaws {
  /// Returns the design of the report, and the rules of the conflicts that it settles.
  private func proposal(_ body: String) throws -> (target: TargetDesign, conflicts: [String]) {
    let sample = try Sample("dsdesign: 1\nsystem: {name: Example, stage: greenfield}\n\(body)\n")
    let target = try #require(Report(sample.result.analysis).describingTarget().target)
    #expect(
      target.obstacles == [] && Designer.deployment(of: target).noProductReason == nil, "\(body)")
    #expect(!Verdict(target.analysis).fallsShort, "\(body)")
    #expect(
      target.openFindings.filter { $0.rule.severity >= .high }.map(\.shortName) == [], "\(body)")
    return (target, target.resolutions.map { $0.findings[0].rule.id })
  }

  @Test(arguments: runsFullTests ? Array(2...8) : [3, 5], [1, 2])
  func `each party runs one validator, and f faults take 3f + 1 parties`(parties: Int, faults: Int)
    throws
  {
    let names = (1...parties).map { "p\($0)" }
    let (target, conflicts) = try proposal(
      """
      requirements: {byzantine: true, tolerate_faults: \(faults), survive: region}
      topology: {trust: multi-organization, regions: {\(names.map { "\($0): {provider: own}" }.joined(separator: ", "))}}
      data: {deeds: {class: uniqueness, invariants: [unique]}}
      operations:
        record: {from: [\(names.joined(separator: ", "))], rate: 1/s, writes: {deeds: {update: insert}}, publishes: [Recorded]}
        audit: {consumes: [Recorded], reads: [deeds]}
      """)
    #expect(conflicts.contains("too-few-parties") == (parties < 3 * faults + 1))
    let regions = target.analysis.facts.graph.stores[0].places.map(\.region)
    #expect(regions.count == max(parties, 4) && Set(regions).count == regions.count)
    let steps = target.choices.flatMap(\.recipe).joined()
    #expect(steps.contains("its own validator") && !steps.contains(/outbox|unique index|primary/))
  }

  private static let stances = [
    "", "on_partition: continue", "latency: {p99: 30ms}",
    "on_partition: continue, latency: {p99: 30ms}",
  ]

  @Test(arguments: runsFullTests ? [2, 3] : [2], stances.suffix(scaled(4, quick: 1)))
  func `a balance that several regions spend keeps its bound`(regions: Int, stance: String) throws {
    let places = [("us", "us-west-2"), ("eu", "eu-west-1"), ("ap", "ap-south-1")].prefix(regions)
    for loss in ["none", "1m"].prefix(scaled(2, quick: 1)) {
      let (target, conflicts) = try proposal(
        """
        requirements: {survive: region, data_loss: \(loss), recovery_time: 5m}
        topology: {regions: {\(places.map { "\($0): {zones: [a, b, c], provider: 'aws:\($1)'}" }.joined(separator: ", "))}}
        data: {funds: {class: money, invariants: [non-negative]}}
        operations:
          spend: {from: [us, eu], rate: 9/s, writes: {funds: {update: decrement}}, requirements: {consistency: linearizable, \(stance)}}
        """)
      let relaxed = target.relaxed.map(\.result.key)
      #expect(
        Set(relaxed) == Set(["on_partition", "latency"].filter(stance.contains)), "\(conflicts)")
      #expect(
        loss != "none"
          || Set(target.analysis.facts.graph.stores.flatMap(\.places).map(\.region)).count >= 3)
    }
  }

  @Test(
    arguments: ["type: set, conflict: merge", "type: map, conflict: last-writer-wins", "type: map"]
      .prefix(scaled(3, quick: 2)), [3, 40].suffix(scaled(2, quick: 1)))
  func `a device synchronizes in both directions, and remembers deletes beyond an outage`(
    item: String, days: Int
  ) throws {
    let (target, _) = try proposal(
      """
      requirements: {on_partition: continue}
      topology:
        regions: {hq: [a, b, c], phone: {kind: device, count: 100}}
        links: [{between: [hq, phone], rtt: 90ms, outage: \(days)d}]
      data: {notes: {class: content, written_in: [phone, hq], \(item)}}
      operations:
        show: {from: [phone], rate: 9/s, reads: [notes]}
        save: {from: [phone], rate: 2/s, writes: {notes: {update: upsert}}}
        drop: {from: [phone], rate: 1/s, writes: {notes: {update: delete}}}
      """)
    let spec = target.analysis.description
    #expect(Set(spec.operations.names).isSuperset(of: ["sync-save", "sync-drop", "pull-notes"]))
    let kept = target.choices.flatMap(\.recipe).joined().firstMatch(of: /the log for (\d+) d/)
      .flatMap { Int($0.1) }
    #expect(kept ?? 0 > days)
  }

  @Test func `the report follows a way out, but the target spec keeps the stated requirements`()
    throws
  {
    let sample = try Sample(
      """
      dsdesign: 1
      system: {name: Example, stage: greenfield}
      services: {printer: {external: true, idempotency_keys: true, latency: {p99: 9s}}}
      data: {jobs: {class: order}}
      operations: {order: {rate: 1/s, calls: [printer], writes: [jobs], requirements: {latency: {p99: 1s}}}}
      """)
    let report = try sample.result.report()
    #expect(
      report.contains("**Recommended:** Respond with `pending`")
        && !report.contains("**not met**"))
    let target = try Sample(sample.result.design().files[0]).spec[at: "operations"][at: "order"]
    #expect(target[at: "outline"].words.contains("respond-pending"))
    #expect(
      target[at: "requirements"] == sample.spec[at: "operations"][at: "order"][at: "requirements"])
  }
}
