import Analysis
import Benchmarks
import Foundation
import JSONDocument
import TestScale
import Testing

@testable import Evidence

/// A comparison appears only if it informs a decision, and shows the deciding fault.
@Suite struct TableTests {
  private static let orders = """
    dsdesign: 1
    system: {name: Orders}
    topology:
      regions: {here: {zones: [a, b, c]}}
    services: {shop: {runs_in: [here/a, here/b]}}
    stores:
      db:
        product: postgresql
        replicas: [here/a, here/b, here/c]
        failover: {mode: automatic, timeout: 10s, fencing: none}
    data: {order: {store: db, class: order}}
    operations:
      buy: {service: shop, writes: [order], rate: 3/s, from: [here], requirements: {data_loss: none}}
    """

  private static let made = SharedFixture {
    let analysis = try Sample.analysis(orders)
    return (analysis: analysis, report: EvidencePlanner(analysis, depth: .quick).report())
  }

  private func table() throws -> Comparison {
    try #require(try Self.made.get().report.comparison(topic: "replication", subject: "db"))
  }

  @Test func `the table shows both the partition that loses writes and leader loss`() throws {
    let table = try table()
    #expect(table.columns.map(\.faults) == [[.leaderPartition], [.leaderLoss], []])
    #expect(table.columns[0].title.hasSuffix("(worst of 6 faults)"))
    #expect(table.rows[0].isInUse && table.rows[1].isChosen && table.rows.count <= 3)
    #expect(table.rows[0].figures[0][0].value ?? 0 > 0)
    #expect(table.rows[1].figures[0][0].value == 0)
    #expect(table.verdict.contains("Cost:"))
    #expect(table.verdict.split(separator: " ").count <= 32, "\(table.verdict)")
  }

  @Test func `counts that depend on the assumed lag are not shown`() throws {
    #expect(try table().rows[0].figures[1][0].phrase == "recent writes lost")
    #expect(try table().remarks.contains { $0.hasSuffix("up to 3 per second of replication lag.") })
  }

  @Test func `verification recomputes a report's results and detects changes`() throws {
    let json = EvidenceJSON(file: "system.yaml").comparison(try table())
    let report: JSONValue = ["evidence": .array([json])]
    let verification = Verification(report, analysis: try Self.made.get().analysis)
    #expect(verification.entries.count > 5)
    #expect(verification.holds, "\(verification.text)")
    let slower = try Sample.analysis(Self.orders.replacingOccurrences(of: "10s", with: "20s"))
    #expect(!Verification(report, analysis: slower).holds)
  }

  @Test func `an unchanged decision has no table at quick depth`() throws {
    let sound = Self.orders.replacingOccurrences(
      of: "product: postgresql",
      with: "product: postgresql\n    settings: {synchronous_standby_names: 'ANY 1 (s1, s2)'}")
    #expect(EvidencePlanner(try Sample.analysis(sound), depth: .quick).report().comparisons.isEmpty)
  }

  @Test func `a small budget skips and lists tables but keeps counterexamples`() throws {
    let some = EvidencePlanner(try Self.made.get().analysis, depth: .quick, seconds: 0.001).report()
    #expect(some.leftOut.contains("replication/db") && some.comparisons.isEmpty)
    #expect(some.counterexample(rule: "async-failover-loses-writes", subject: "db") != nil)
  }

  @Test func `an alternative that does better is shown with its drawbacks`() throws {
    let table = try table()
    #expect(table.rows.last?.ahead?.contains(" of downtime") == true)
    #expect(table.advantage?.contains("another kind of store") == true)
    #expect(table.remarks[0].contains("failover timeout, 10 s"))
  }

  @Test func `a kept option waits for one more replica than the faults to tolerate`()
    throws
  {
    let yaml = """
      dsdesign: 1
      system: {name: Log}
      topology: {regions: {here: {zones: [a, b, c, d, e]}}}
      stores:
        log:
          product: kafka
          replicas: [here/a, here/b, here/c, here/d, here/e]
          settings: {acks: all, replication.factor: 5, min.insync.replicas: 1}
      data: {event: {store: log, class: messages, type: log}}
      operations:
        add: {writes: [event], from: [here], requirements: {data_loss: none, tolerate_faults: 2}}
      """
    let report = EvidencePlanner(try Sample.analysis(yaml), depth: .quick).report()
    let advised = try #require(report.comparison(topic: "replication", subject: "log")).rows[1]
    #expect(advised.title.hasSuffix("3 of 5 replicas in sync"))
    #expect(advised.target.changes.map(\.text).contains("least-standbys=2"))
  }

  private func lost(_ store: String, _ fault: FaultKind) throws -> Int? {
    let yaml = """
      dsdesign: 1
      system: {name: One}
      topology:
        regions: {here: {zones: [a, b, c]}, there: {zones: [a]}}
      stores: {db: \(store)}
      data: {cart: {store: db, class: cart}}
      operations: {fill: {writes: [cart], from: [here, there]}}
      """
    let target = RunTarget(.store("db", operation: "fill"), changes: [ParameterChange(.calls, 60)])
    let trial = Trial(target, [fault], seed: 1)
    let results = TrialRunner(RunBuilder(try Sample.analysis(yaml))).run(
      [trial], countsCosts: false)
    return results.result(trial)?.harm(.lostWrites)?.count
  }

  @Test func `a partition loses writes under multi-region last write wins`() throws {
    let wide =
      "{product: cassandra, replicas: [here/a, here/b, there/a], settings: {replication_factor: 3, "
    #expect(try lost(wide + "write_consistency: ONE}}", .partition) ?? 0 > 0)
    #expect(try lost(wide + "write_consistency: QUORUM}}", .partition) == 0)
  }

  @Test func `an in-sync set shrinks only while the leader reaches its controller`() throws {
    let log = """
      {product: kafka, replicas: [here/a, here/b, here/c],
        settings: {acks: all, replication.factor: 3, min.insync.replicas: 1}}
      """
    #expect(try lost(log, .leaderPartition) == 0)
    #expect(try lost(log, .lagAndLoss) ?? 0 > 0)
    let two = log.replacingOccurrences(of: "replicas: 1", with: "replicas: 2")
    #expect(try lost(two, .lagAndLoss) == 0)
  }
}
