import Analysis
import Benchmarks
import Foundation
import ReferenceAlgorithms
import Simulation
import Testing

@testable import Evidence

/// The options in a comparison run under the same conditions, and as the spec configures them.
@Suite struct ComparableRunsTests {
  /// A primary with a standby, etcd with four voters, an operation that spans two stores, and one
  /// that spans a store and an external service.
  private static let orders = """
    dsdesign: 1
    system: {name: Orders}
    topology:
      regions: {here: {zones: [a, b, c, d]}}
    services:
      shop: {runs_in: [here/a]}
      bank: {external: true, latency: {p50: 200ms, p99: 1s}}
    stores:
      orders-db: {product: postgresql, replicas: [here/a, here/b]}
      stock-db: {product: postgresql, replicas: [here/b]}
      keys: {product: etcd, replicas: [here/a, here/b, here/c, here/d]}
    data:
      order: {store: orders-db, class: order}
      stock: {store: stock-db, class: order}
      value: {store: keys, class: configuration}
    operations:
      buy:
        service: shop
        coordinated_by: 2pc
        progress: memory
        steps: [{do: take, writes: [stock]}, {do: book, writes: [order]}]
        from: [here]
      pay:
        service: shop
        coordinated_by: 2pc
        progress: memory
        steps: [{do: book, writes: [order]}, {do: charge, calls: bank}]
        from: [here]
      decide:
        service: shop
        reads: [order]
        writes: [order]
        reads_from: follower
        from: [here]
    """

  private func builder(_ yaml: String = orders) throws -> RunBuilder {
    RunBuilder(try Sample.analysis(yaml))
  }

  @Test func `a partition has the same duration for every protocol on a store`() throws {
    let builder = try builder()
    func length(_ kind: ProtocolKind) throws -> Nanoseconds? {
      let built = try builder.run(RunTarget(.store("orders-db", operation: "buy"), kind))
      return built.injecting([.partition], seed: 1).faults.first?.lasting
    }
    for kind in [ProtocolKind.asynchronous, .synchronous, .raft, .leaderlessQuorum, .multiLeader] {
      #expect(try length(kind) == 60_000_000_000, "\(kind)")
    }
  }

  @Test func `a partition's text names its sides`() throws {
    let builder = try builder()
    let orders = try builder.run(RunTarget(.store("orders-db", operation: "buy")))
    #expect(orders.partitionSidesText == "here/a and here/b")
    let stock = try builder.run(RunTarget(.store("stock-db", operation: nil)))
    #expect(!stock.canBePartitioned)
    let regions = try self.builder(Sample.etcd).run(RunTarget(.store("keys", operation: "put")))
    #expect(regions.partitionSidesText == "a and b, c")
  }

  @Test func `majority protocols use the same voters, and a pair gets a third`() throws {
    let builder = try builder()
    for kind in [ProtocolKind.raft, .multiPaxos, .flexiblePaxos] {
      let keys = try builder.run(RunTarget(.store("keys", operation: nil), kind))
      #expect(keys.added.isEmpty && keys.run.deployment.nodes.count == 4, "\(kind)")
    }
    let pair = try builder.run(RunTarget(.store("orders-db", operation: nil), .raft))
    #expect(pair.added == ["here/c"])
  }

  @Test func `a sharded store is simulated with one item's replicas in each region`() throws {
    let wide = """
      dsdesign: 1
      system: {name: Feeds}
      topology:
        regions: {here: {zones: [a, b]}, there: {zones: [a, b]}}
        links: [{between: [here, there], rtt: 80ms, jitter: 1ms}]
      services: {app: {runs_in: [here, there]}}
      stores:
        feeds:
          product: cassandra
          settings: {replication_factor: 3, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}
          replicas:
            - {place: here/a, count: 4}
            - {place: here/b, count: 4}
            - {place: there/a, count: 4}
            - {place: there/b, count: 4}
      data: {feed: {store: feeds, class: feed}}
      operations: {post: {service: app, writes: [feed], from: [here, there]}}
      """
    let builder = try builder(wide)
    let target = RunTarget(.store("feeds", operation: "post"))
    let site = try builder.run(target).run.deployment
    let regions = site.nodes.map { site.places[$0].region }
    #expect(regions == ["here", "there", "here", "there", "here", "there"])
    // The quorum uses local replicas, not those in the other region.
    let trial = Trial(target, seed: 1)
    let results = TrialRunner(builder).run([trial])
    for region in ["here", "there"] {
      let median = Metric.latency(from: region, percent: 50).value(results.result(trial), nil)
      #expect(try #require(median) < 20, "\(region)")
    }
    let leaders = try builder.run(RunTarget(.store("feeds", operation: "post"), .multiLeader))
    #expect(leaders.run.deployment.nodes.count == 2)
  }

  @Test func `two-phase commit runs as specified, with its decision in memory`() throws {
    let builder = try builder()
    let used = try builder.run(RunTarget(.steps(operation: "buy")))
    #expect(used.run.kind == .twoPhaseCommit)
    #expect(!used.run.settings.persistsDecision)
    let durable = try self.builder(
      Self.orders.replacingOccurrences(of: "progress: memory", with: "progress: durable"))
    #expect(try durable.run(RunTarget(.steps(operation: "buy"))).run.settings.persistsDecision)
  }

  @Test func `an external service cannot vote, so the steps run sequentially`() throws {
    let builder = try builder()
    #expect(throws: RunError.self) {
      try builder.run(RunTarget(.steps(operation: "pay"), .twoPhaseCommit))
    }
    #expect(try builder.run(RunTarget(.steps(operation: "pay"))).run.kind == .stepAfterStep)
  }

  @Test func `a synchronous pair is unavailable until the failed node recovers`()
    throws
  {
    let waiting = Self.orders.replacingOccurrences(
      of: "orders-db: {product: postgresql,",
      with: "orders-db: {product: postgresql, settings: {synchronous_standby_names: s1},")
    let runner = TrialRunner(try builder(waiting))
    func figure(_ kind: ProtocolKind) -> MetricValue {
      let change = ParameterChange("failover=5s")
      let trial = Trial(
        RunTarget(.store("orders-db", operation: "buy"), kind, changes: change.map { [$0] } ?? []),
        [.leaderLoss], seed: 1)
      return MetricValue(.unavailable, trial, runner.run([trial]))
    }
    let synchronous = figure(.synchronous)
    #expect(synchronous.lastsWholeFault && synchronous.value == nil)
    #expect(synchronous.text == "until recovery")
    let asynchronous = figure(.asynchronous)
    #expect(!asynchronous.lastsWholeFault && asynchronous.value != nil)
    // When it replaces asynchronous replication, it gets the second standby that it needs.
    let advised = try builder().run(RunTarget(.store("orders-db", operation: "buy"), .synchronous))
    #expect(advised.added == ["here/c"])
  }
}
