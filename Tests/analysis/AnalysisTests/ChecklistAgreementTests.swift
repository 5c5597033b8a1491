import Foundation
import Knowledge
import Testing

@testable import Analysis
@testable import SystemModel

/// The checklist never reassures against a finding, a margin or an unknown fact.
@Suite struct ChecklistAgreementTests {
  private func answer(_ id: String, _ spec: String) throws -> ChecklistAnswer? {
    let items = try analyze(spec, with: ProjectKnowledge.base).preparedChecklist()
    return try #require(items.first { $0.item.id == id }).answer
  }

  @Test(arguments: [
    (
      "node-slow",
      "services: {geo: {external: true}}\n"
        + "operations: {find: {calls: geo, timeout: 3s, fallback: true, call_timeout: none}}",
      ChecklistAnswer.no
    ),
    (
      "clocks-drift",
      "topology: {clocks: {sync: ntp, steps: true}}\noperations: {run: {timers: wall-clock}}",
      .partly
    ),
    (
      "clocks-drift",
      "coordination: {job: {purpose: leader-election, fencing: token, lease: {ttl: 10s, renew_every: 6s}}}",
      .partly
    ),
    (
      "clocks-drift",
      "services: {hosts: {}}\n"
        + "failure_detection: {watch: {watches: hosts, interval: 2s, timeout: 6s, on_suspect: evict}}",
      .partly
    ),
    (
      "control-plane-down",
      "stores: {dcs: {product: etcd, role: coordination}}\n"
        + "services: {api: {depends_on: [dcs], recovers_with: [console]}, console: {external: true}}\n"
        + "operations: {serve: {service: api}}", .partly
    ),
  ])
  func `a failing margin or fault decides the answer`(
    id: String, spec: String, expected: ChecklistAnswer
  ) throws {
    #expect(try answer(id, spec) == expected)
  }

  @Test(arguments: ["leader-fails", "node-joins", "correlated-failure", "gray-failure"])
  func `an item is not dismissed because the spec omits the replicas`(id: String) throws {
    #expect(try answer(id, "stores: {db: {product: postgresql}}") == nil)
  }

  @Test func `no item with a finding is answered with yes or not applicable`() throws {
    let folder = ProjectKnowledge.folder.deletingLastPathComponent()
      .appending(path: "templates/systems")
    for name in ["order-platform", "iot-telemetry"] {
      let text = try String(contentsOf: folder.appending(path: "\(name).yaml"), encoding: .utf8)
      let analysis = try analyze(
        text.replacing("dsdesign: 1\n", with: ""), with: ProjectKnowledge.base)
      for item in analysis.preparedChecklist() where [.yes, .notApplicable].contains(item.answer) {
        let against = analysis.findings.filter {
          $0.rule.severity >= .medium && item.item.isContradicted(by: $0.rule)
        }
        #expect(against.map(\.rule.id) == [], "\(name): \(item.item.id)")
      }
    }
  }

  @Test(arguments: ["rds-postgresql", "aurora", "dynamodb", "spanner"])
  func `a drill on a managed store needs no access to its machines`(product: String) throws {
    let analysis = try analyze(
      """
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {db: {product: \(product), replicas: [r/a, r/b, r/c]}}
      data: {order: {store: db}}
      operations: {buy: {writes: [order]}}
      """, with: ProjectKnowledge.base)
    let drills = analysis.preparedChecklist().flatMap(\.exercises).map(\.verify.text)
    #expect(drills.contains { $0.contains("through the provider") })
    for word in ["SIGSTOP", "fsfreeze", "cut power", "overwrite one block", "their disks"] {
      #expect(drills.filter { $0.contains(word) } == [])
    }
  }

  @Test func `a question points only at keys that a spec can have`() throws {
    let keys = Set(Schema.records.flatMap { $0.fields.filter { !$0.isDerived }.map(\.key) })
    let analysis = try analyze(
      """
      services: {api: {}, sms: {external: true}}
      stores: {db: {product: postgresql}, cache: {product: redis, role: cache}, bus: {product: kafka}}
      data: {order: {stores: [db, cache], class: order}}
      operations:
        buy: {service: api, reads: [order], writes: [order], publishes: {Bought: bus}}
        notify: {consumes: {Bought: bus}, calls: sms}
      """, with: ProjectKnowledge.base)
    let paths = analysis.preparedChecklist().flatMap(\.unsaid).flatMap(\.paths)
    #expect(paths.contains("operations.buy.idempotent"))
    #expect(paths.filter { !keys.contains(String($0.split(separator: ".").last!)) } == [])
  }
}
