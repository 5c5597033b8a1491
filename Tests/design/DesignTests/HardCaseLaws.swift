import Adviser
import Analysis
import Design
import GeneratedSpecs
import Knowledge
import SystemGraph
import SystemModel
import TestScale
import Testing

/// Specs over parties, regions and devices get a design that holds, apart from the named conflicts.
struct HardCaseLaws {
  private func advised(_ body: String) throws -> (proposal: Proposal, target: TargetDesign) {
    let proposal = try proposal("dsdesign: 1\nsystem: Example\n\(body)\n")
    let target = try #require(proposal.target)
    #expect(target.products.compactMap(\.obstacle) == [], "\(body)")
    let serious = proposal.advice.unstatedFindings(in: target.analysis).filter {
      $0.rule.severity >= .high
    }
    #expect(serious.map(\.shortName) == [], "\(body)")
    return (proposal, target)
  }

  /// A stride that has no factor in common with the count visits every combination in the end. Most
  /// have no design, so the two outcomes are sampled separately.
  private static var problems: [TextbookProblem] {
    let all = (0..<TextbookProblem.count).map { TextbookProblem($0 * 7919 % TextbookProblem.count) }
    let each = scaled(600, quick: 20)
    return Array(all.filter { $0.hasDesign == true }.prefix(each))
      + all.filter { $0.hasDesign == false }.prefix(each)
  }

  @Test(arguments: problems)
  func `the advice has a conflict only if theory allows no design, and then promises less`(
    _ problem: TextbookProblem
  ) throws {
    let proposal = try proposal(problem.spec)
    if problem.hasDesign == true {
      #expect(proposal.conflicts.map(\.shortName) == [], "\(problem.spec)")
    } else {
      #expect(
        proposal.advice.requirements.contains { $0.status != .toImplement }, "\(problem.spec)")
    }
  }

  @Test(arguments: runsFullTests ? Array(2...8) : [3, 5], [1, 2])
  func `each party runs one validator, and f faults take 3f + 1 parties`(parties: Int, faults: Int)
    throws
  {
    let names = (1...parties).map { "p\($0)" }
    let (proposal, target) = try advised(
      """
      requirements: {byzantine: true, tolerate_faults: \(faults)}
      topology: {trust: multi-organization, regions: {\(names.map { "\($0): {provider: own}" }.joined(separator: ", "))}}
      data: {deeds: {class: uniqueness, invariants: [unique]}}
      operations:
        record: {from: [\(names.joined(separator: ", "))], rate: 1/s, writes: {deeds: {update: insert}}, publishes: [Recorded]}
        audit: {consumes: [Recorded], reads: [deeds]}
      """)
    let replication = try #require(proposal.advice.decisions.first { $0.option == "bft" })
    #expect(replication.figures["copies"] == Double(max(parties, 3 * faults + 1)))
    let regions = target.analysis.facts.graph.stores[0].places.map(\.region)
    #expect(regions.count == max(parties, 3 * faults + 1) && Set(regions) == Set(names))
    let isTolerated = target.analysis.needs["requirements.byzantine"]?.holds
    #expect(isTolerated == (parties >= 3 * faults + 1))
  }

  private static let stances = [
    "", "on_partition: continue", "latency: {p99: 30ms}",
    "on_partition: continue, latency: {p99: 30ms}",
  ]

  @Test(arguments: runsFullTests ? [2, 3] : [2], stances.suffix(scaled(4, quick: 1)))
  func `a balance that several regions spend keeps its bound`(regions: Int, stance: String) throws {
    let places = [("us", "us-west-2"), ("eu", "eu-west-1"), ("ap", "ap-south-1")].prefix(regions)
    for loss in ["none", "1m"] {
      let (proposal, target) = try advised(
        """
        requirements: {survive: region, data_loss: \(loss), recovery_time: 5m}
        topology: {regions: {\(places.map { "\($0): {zones: [a, b, c], provider: 'aws:\($1)'}" }.joined(separator: ", "))}}
        data: {funds: {class: money, invariants: [non-negative]}}
        operations:
          spend: {from: [us, eu], rate: 9/s, writes: {funds: {update: decrement}}, requirements: {consistency: linearizable, \(stance)}}
        """)
      let relaxed = proposal.advice.requirements.filter { $0.status == .notMet }.map(
        \.kind.rawValue)
      #expect(Set(relaxed) == Set(["on_partition", "latency"].filter(stance.contains)))
      #expect(
        loss != "none"
          || Set(target.analysis.facts.graph.stores.flatMap(\.places).map(\.region)).count >= 3)
    }
  }

  @Test(
    arguments: ["type: set, conflict: merge", "type: map"], [3, 40].suffix(scaled(2, quick: 1)))
  func `a device has a replica of its own, and deletes are remembered beyond an outage`(
    item: String, days: Int
  ) throws {
    let (_, target) = try advised(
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
    let notes = try #require(target.analysis.facts.graph.item("notes"))
    #expect(Set(notes.stores.map { Set($0.places.map(\.region)) }) == [["hq"], ["phone"]])
    #expect(target.analysis.needs["requirements.on_partition"]?.holds == true)
    let kept = target.text.firstMatch(of: /tombstones: (\d+)d/).flatMap { Int($0.1) }
    #expect(kept ?? 0 > days)
  }
}
