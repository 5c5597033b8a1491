import Foundation
import SystemGraph
import Testing

@testable import Analysis

struct RequirementResultTests {
  private static let pairs: [String] = {
    let path = URL(fileURLWithPath: #filePath + "/../../../Fixtures/requirement-pairs.txt")
      .standardized.path
    let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? "\n\nThe file is missing."
    return Array(text.components(separatedBy: "\n\n").dropFirst())
  }()

  private func analysis(_ spec: String) throws -> Analysis {
    let sections = [
      "x-zones: &zones [eu/a, eu/b, eu/c]", "x-fleet: &fleet {runs_in: *zones, instances: 3}",
      """
      x-durable: &durable {product: postgresql, replicas: *zones, failover: {mode: automatic, fencing: stonith},
        settings: {synchronous_standby_names: ANY 1 (*)}}
      """,
      "topology: {regions: {eu: {zones: [a, b, c]}, us: {}}}",
      "services: {web: *fleet, api: *fleet}",
      "stores: {db: *durable, jobs: {product: sqs, replicas: [eu]}}",
      "data: {x: {store: db}, y: {store: db}}",
    ]
    let omitted = sections.filter { !("\n" + spec).contains("\n\($0.prefix { $0 != " " })") }
    return try analyze((omitted + [spec]).joined(separator: "\n"), with: ProjectKnowledge.base)
  }

  @Test(arguments: pairs) func `one value decides a result`(pair: String) throws {
    let (_, name, status, reason) = try #require(pair.firstMatch(of: /# (\S+), (\w+), (.*)/)).output
    let choice = /<([^|\n]*)\|([^>\n]*)>/
    let (sound, flawed) = try (
      analysis(pair.replacing(choice) { $0.1 }), analysis(pair.replacing(choice) { $0.2 })
    )
    let good = try #require(sound.requirements.stated.first { $0.name == name })
    let bad = try #require(flawed.requirements.stated.first { $0.name == name })
    #expect(good.conclusion.holds, "\(good.reason)")
    #expect(
      "\(bad.status)" == status && bad.reason.contains(reason), "\(bad.status): \(bad.reason)")
    #expect(!Verdict(flawed).isClear)
    if bad.status == .notMet {
      let severity = try #require(bad.finding).rule.severity
      #expect(severity >= (bad.conclusion.basis == .estimate ? .medium : .high))
    }
  }

  @Test(arguments: [("1h", Conclusion.Status.metIf), ("2s", .notShown), ("0s", .notMet)])
  func `an unenforced lag must fit ten times over`(bound: String, expected: Conclusion.Status)
    throws
  {
    let found = try analysis(
      "operations: {op: {reads: x, reads_from: follower, requirements: {staleness: \(bound)}}}")
    #expect(found.requirements.stated.map(\.status) == [expected])
    #expect(Verdict(found).isClear == (expected == .metIf))
  }

  @Test(arguments: [
    ("{}", "tolerate-faults-not-shown", Conclusion.Status.notShown),
    ("{instances: 2}", "too-few-spare-nodes", .notMet),
  ])
  func `an accepted risk changes the approval, but not the result`(
    service: String, id: String, expected: Conclusion.Status
  ) throws {
    let spec =
      "services: {web: \(service)}\noperations: {op: {service: web, requirements: {tolerate_faults: 2}}}"
    let (open, accepted) = try (
      analysis(spec), analysis(spec + "\naccepted_risks: [{rule: \(id), because: A trial}]")
    )
    #expect(
      (open.requirements.stated + accepted.requirements.stated).map(\.status) == [
        expected, expected,
      ])
    #expect(!Verdict(open).isClear && Verdict(accepted).isClear)
    #expect(open.findings.contains { $0.rule.severity >= .high } == (expected == .notMet))
  }
}
