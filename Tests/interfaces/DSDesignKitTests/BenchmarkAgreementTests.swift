import Analysis
import Benchmarks
import Quantities
import Simulation
import TestScale
import Testing

@testable import DSDesignKit
@testable import Evidence

/// A benchmark runs the system that the report describes.
@Suite struct BenchmarkAgreementTests {
  private func source(_ body: String) throws -> EvidenceSource {
    let spec = """
      dsdesign: 1
      system: Test
      topology:
        regions: {e: [a, b, c], w: [a, b, c]}
        links: [{between: [e, w], rtt: 60ms}]
      \(body)
      """
    let file = SourceFile(name: "system.yaml", text: spec)
    return EvidenceSource(
      try Session().analyze([file], options: .init(), withChecklist: false).analysis)
  }

  private static func store(_ store: String, needs: String = "", from: String = "e") -> String {
    """
    stores: {db: {product: \(store)}}
    data: {x: {store: db}}
    operations: {op: {writes: [x], rate: 40/s, from: [\(from)], requirements: {\(needs)}}}
    """
  }

  private static func transaction(_ pattern: String, progress: String) -> String {
    """
    stores:
      one: &db
        product: postgresql
        replicas: [e/a, e/b, e/c]
        settings: {synchronous_standby_names: ANY 1 (*), max_prepared_transactions: 50}
      two: *db
    data: {x: {store: one}, y: {store: two}}
    operations:
      op:
        coordinated_by: \(pattern)
        progress: \(progress)
        rate: 400/s
        from: [e]
        steps: [{do: take, writes: [x]}, {do: give, writes: [y]}]
        requirements: {atomicity: all-or-nothing, data_loss: none}
    """
  }

  private static func publication(_ pattern: String, instances: Int = 1) -> String {
    """
    services: {app: {runs_in: [e/a], instances: \(instances)}}
    stores:
      db: {product: postgresql, replicas: [e/a]}
      log: {product: kafka, replicas: [e/a, e/b, e/c], settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}}
    data: {x: {store: db}}
    operations:
      op: {service: app, writes: [x], publishes: {E: {to: log, via: \(pattern)}}, rate: 80/s, from: [e], requirements: {atomicity: eventual}}
    """
  }

  /// The result of the operation's requirement, and the figures of the spec's own option.
  ///
  /// - Returns: `nil` if the result is not shown, or if the topic has no comparison.
  private func today(_ body: String, _ topic: ComparisonTopic, _ kind: RequirementKind) throws -> (
    isMet: Bool, figures: [String: Double]
  )? {
    let planner = try source(body).planner(depth: .quick)
    let result = try #require(planner.results([kind], of: "op").first).conclusion
    guard result.status != .notShown,
      let row = planner.comparison(of: topic)?.rows.first(where: \.isInUse)
    else { return nil }
    return (
      result.holds, Dictionary(row.allFigures.map { ($0.id, $0.value) }) { first, _ in first }
    )
  }

  @Test func `today's row loses writes exactly if data_loss is not met`() throws {
    let products = [
      "patroni", "patroni, settings: {synchronous_mode: true, synchronous_mode_strict: true}",
      "mongodb, settings: {w: 1}", "postgresql, settings: {synchronous_standby_names: ANY 1 (*)}",
      "cassandra, settings: {replication_factor: 3, write_consistency: ONE}", "postgresql",
    ]
    let layouts = ["e/a, e/b, e/c", "e/a, e/b, e/c, w/a, w/b", "e/a, e/b, w/a"]
    let stores = layouts.flatMap { layout in products.map { "\($0), replicas: [\(layout)]" } }
    var seen: Set<Bool> = []
    for store in stores.prefix(scaled(stores.count, quick: products.count)) {
      guard
        let row = try today(Self.store(store, needs: "data_loss: none"), .replication, .dataLoss),
        let lost = row.figures["lost_per_fault"]
      else { continue }
      #expect((lost == 0) == row.isMet, "\(store)")
      seen.insert(row.isMet)
    }
    #expect(seen == [false, true])
  }

  @Test(arguments: ["durable", "memory"])
  func `today's row and the simulation finish every transaction exactly if atomicity is met`(
    progress: String
  ) throws {
    let spec = Self.transaction("2pc", progress: progress)
    let row = try #require(try today(spec, .transaction, .atomicity))
    #expect(row.isMet == (progress == "durable") && row.figures["stuck_for"]?.isFinite == row.isMet)
    let result = try simulate(spec, .steps(operation: "op"), .leaderCrash)
    #expect((result.harm(.halfDone)?.count == 0) == row.isMet)
  }

  @Test(arguments: ["outbox", "dual-write"])
  func `today's row loses events exactly if atomicity is not met`(pattern: String) throws {
    let row = try #require(try today(Self.publication(pattern), .publication, .atomicity))
    #expect(row.isMet == (pattern == "outbox") && (row.figures["lost_per_fault"] == 0) == row.isMet)
    #expect((row.figures["duplicates_per_fault"] == 0) != row.isMet)
  }

  @Test(arguments: [
    "riak, replicas: [e/a, e/b, e/c, w/a, w/b, w/c]", "couchdb, replicas: [e/a, e/b, w/a]",
    "cassandra, replicas: [e/a, e/b, w/a], settings: {replication_factor: 3, write_consistency: ONE}",
  ])
  func `today's row refuses no write if on_partition is met`(store: String) throws {
    let spec = Self.store(store, needs: "on_partition: continue", from: "e, w")
      .replacing("{store: db}", with: "{store: db, type: set, conflict: merge}")
    let row = try #require(try today(spec, .partition, .onPartition))
    #expect(row.isMet && row.figures["refused"] == 0)
  }

  private func simulate(_ body: String, _ subject: RunSubject, _ fault: FaultKind) throws
    -> TrialResult
  {
    let trial = Trial(RunTarget(subject), [fault], seed: 1, seeds: 2)
    let runner = TrialRunner(RunBuilder(try source(body).analysis))
    return try #require(runner.run([trial], countsCosts: false).result(trial))
  }

  @Test(arguments: [(0, 1.0), (2, 0)])
  func `an isolated replica accepts writes only with a sloppy quorum`(primaries: Int, share: Double)
    throws
  {
    let spec = Self.store("riak, replicas: [e/a, e/b, e/c], settings: {w: 2, pw: \(primaries)}")
    let result = try simulate(spec, .store("db", operation: "op"), .partition)
    #expect(Metric.answered(from: "e/a").value(result, nil) == share)
  }

  @Test(arguments: ["e/a, e/b, w/a", "e/a, w/a, e/b"])
  func `no commit waits for a remote read replica after a failover`(replicas: String) throws {
    let spec = Self.store("rds, settings: {multi_az: true}, replicas: [\(replicas)]")
    let result = try simulate(spec, .store("db", operation: "op"), .leaderLoss)
    let later = Metric.latencies(of: result.regions, in: "e", \.during.latency)
    #expect(try #require(later.median).value < 10 && result.harm(.lostWrites)?.count == 0)
  }

  @Test(arguments: [
    "cockroachdb", "etcd", "cometbft", "fabric", "fabric, settings: {orderer: BFT}",
  ])
  func `all consensus protocols on a store have the same timers`(product: String) throws {
    let spec = Self.store("\(product), replicas: [e/a, e/b, e/c, e/a]")
    let builder = RunBuilder(try source(spec).analysis)
    let timers = try [nil, ProtocolKind.raft, .multiPaxos, .pbft].map { kind in
      let settings = try builder.run(RunTarget(.store("db", operation: "op"), kind)).run.settings
      return [settings.electionTimeout.lowerBound, settings.heartbeat, settings.blockInterval]
    }
    #expect(Set(timers).count == 1)
  }

  @Test func `a report with a step benchmarks only that step's decision`() throws {
    let all = try source(Self.transaction("2pc", progress: "memory")).comparisons(depth: .quick)
      .comparisons
    #expect(all.map { $0.rows.map(\.algorithm) } == [["2pc", "2pc", "saga-orchestration"]])
  }

  @Test func `a crash interrupts the requests of one instance`() throws {
    let lost = try [1, 8].map {
      try #require(
        try today(Self.publication("dual-write", instances: $0), .publication, .atomicity)
      ).figures["lost_per_fault"] ?? 0
    }
    #expect(lost[1] > 0 && abs(lost[0] / lost[1] - 8) < 0.01)
  }

  @Test func `a consumer writes at the rate of its events`() throws {
    let spec = """
      stores: {db: {product: postgresql, replicas: [e/a]}, log: {product: kafka, replicas: [e/a]}}
      data: {x: {store: db}}
      operations:
        send: {publishes: {E: log}, rate: 700/s}
        op: {consumes: {E: log}, writes: [x]}
      """
    let built = try RunBuilder(try source(spec).analysis).run(
      RunTarget(.store("db", operation: "op")))
    #expect(built.rate == 700)
  }

  @Test func `stores without a location are compared on request, but not in a report`() throws {
    let source = try source(
      Self.publication("dual-write").replacing(/, replicas: \[.*?\]/, with: ""))
    let comparison = try #require(source.planner(depth: .quick).comparison(of: .publication))
    #expect(comparison.rows.map { $0.figures[0]?.value == 0 } == [false, true])
    #expect(comparison.setup.hasSuffix("assumed to be in one zone."))
    #expect(source.comparisons(depth: .quick).comparisons.isEmpty)
  }

  @Test func `a table gives every interval above 5%, and a sentence none`() {
    let values: [Comparison.MeasuredValue] = [
      .init(id: "", milliseconds: SampleMean(1_400, margin: 210)),
      .init(id: "", milliseconds: SampleMean(52, margin: 1)),

      .init(id: "", SampleMean(140, margin: 21)),
    ]
    #expect(values.map(\.text) == ["1.4 ± 0.2 s", "52 ms", "140 ± 20"])
    #expect(values.map(\.amount) == ["1.4 s", "52 ms", "140"])
  }
}
