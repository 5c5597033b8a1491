import Consistency
import Expressions
import Foundation
import Knowledge
import Quantities
import SystemModel
import Testing
import TestScale

@testable import Analysis
@testable import SystemGraph

extension ProjectKnowledge {
  /// The product catalog without the rules, which take most of the loading time.
  static let productsOnly = KnowledgeBase.load(
    files.filter {
      $0.path.hasPrefix("products/") || ["citations.yaml", "defaults.yaml"].contains($0.path)
    }.map { KnowledgeSource(path: $0.path, file: $0.file) }, schema: FactTypes.schema
  ).0
}

/// All parts of a report must agree on which nodes an operation contacts.
@Suite struct AgreementTests {
  /// Two distant regions, with the service and clients in both.
  private static func system(store: String, read: String = "", write: String = "") -> String {
    """
    topology:
      regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}
      links: [{between: [us, eu], rtt: 110ms}]
    services: {app: {runs_in: [us/a, us/b, eu/a, eu/b]}}
    stores: {db: {\(store)}}
    data: {x: {store: db}}
    operations:
      get: {service: app, reads: [x], from: [us, eu]\(read)}
      put: {service: app, writes: [x], from: [us, eu]\(write)}
    """
  }

  /// Describes each contradiction between parts of the analysis.
  private func contradictions(_ text: String) throws -> [String] {
    let analysis = try analyze(text, with: ProjectKnowledge.productsOnly)
    return analysis.graph.operations.indices.flatMap { index in
      let name = analysis.graph.operations[index].name
      let found =
        partitionContradictions(analysis, index) + latencyContradictions(analysis, index)
        + stalenessContradictions(analysis, index)
      return found.map { "\(name): \($0)" }
    }
  }

  private func partitionContradictions(_ analysis: Analysis, _ index: Int) -> [String] {
    let operation = analysis.graph.operations[index]
    let store = operation.effectiveStore(operation.stores[0])
    let numbers = analysis.numbers.operations[index]
    var found: [String] = []
    let losses = numbers.losses
    if let cut = losses.first(where: { $0.loss.kind == .link })?.outcome.state, cut != .unknown {
      let isEverywhere = ["us", "eu"].allSatisfy {
        store.nodes.copies(in: $0, of: store.copies) > 0
      }
      // In a leaderless managed service, an isolated region is not a minority.
      let isService = store.product?.managed == .only && !store.scheme.hasLeader
      switch OperationAccess.outcome(of: operation) {
      case .staysAvailable? where cut == .refuses && isEverywhere && !store.scheme.hasLeader,
        .staysAvailable? where cut == .refuses && isEverywhere && operation.writes.isEmpty:
        found.append("stays available during a partition, but the failure table shows an outage")
      case .refuses? where cut != .refuses && !isService:
        found.append("is unavailable during a partition, but the failure table shows \(cut)")
      default: break
      }
    }
    for factor in numbers.factors {
      let loss = losses.first { "\($0.loss.kind.rawValue) \($0.loss.name)" == factor.name }
      if loss?.outcome.recovers == true {
        found.append(
          "\(factor.name) is a single point of failure, but the failure table shows no outage")
      }
    }
    return found
  }

  private func latencyContradictions(_ analysis: Analysis, _ index: Int) -> [String] {
    let numbers = analysis.numbers.operations[index]
    guard let worst = numbers.latency else { return [] }
    var found: [String] = []
    // Sums of estimates are approximate.
    func isBelow(_ time: Double, _ other: Double) -> Bool { time < other * 0.97 }
    let floor = analysis.operations[index].floor?.inMilliseconds ?? 0
    if isBelow(worst.milliseconds(atQuantile: 0.5), floor) {
      found.append(
        "the worst median is \(worst.milliseconds(atQuantile: 0.5)) ms, below the bound of \(floor)"
      )
    }
    let slowest = worst.milliseconds(atQuantile: 0.99)
    let details = analysis.numbers.details
    for option in details.routes[details.routeOfOperation[index]].options
    where option.isInUse
      && (isBelow(option.p99Milliseconds, slowest) || isBelow(slowest, option.p99Milliseconds))
    {
      found.append("p99 is \(slowest) ms, but \(option.p99Milliseconds) for the protocol in use")
    }
    return found
  }

  private func stalenessContradictions(_ analysis: Analysis, _ index: Int) -> [String] {
    let operation = analysis.graph.operations[index]
    guard let staleness = analysis.numbers.operations[index].staleness,
      let given = analysis.operations[index].provided
    else { return [] }
    let isCurrent = ModelSet(given.compactMap { ConsistencyModel($0) }).implies(.regular)
    var found: [String] = []
    if isCurrent, staleness.freshAtOnce < 1 {
      found.append("is guaranteed to see the last write, but is estimated to be stale")
    }
    let read = operation.access(to: operation.stores[0]).read
    if let quorum = staleness.quorum, quorum.read > 1, read.accessProtocol != .quorumRead {
      found.append("reads one replica, but the staleness estimate uses \(quorum.read)")
    }
    let ages = analysis.numbers.operations[index].losses.contains { $0.outcome.state == .ageing }
    if ages, read.accessProtocol != .followerRead {
      found.append("does not use follower reads, but serves stale data")
    }
    return found
  }

  private static let placements = [
    "us/a, us/b, eu/a", "us/a, us/b, us/c, eu/a, eu/b, eu/c", "us/a, us/b, us/c, eu/a, eu/b",
    "us/a, eu/a",
  ]

  /// A spec for one product with random settings on the store or on one request.
  private static func generated(_ seed: Int) -> String {
    var random = SeededGenerator(seed: UInt64(seed))
    func pick<Item>(_ items: [Item]) -> Item { items[Int(random.next() % UInt64(items.count))] }
    let products = ProjectKnowledge.productsOnly.catalogue
    let product = products[seed % products.count]
    func settings(oneIn odds: Int) -> String {
      product.settings.filter { !$0.candidates.isEmpty && pick(Array(0..<odds)) == 0 }.map {
        "\"\($0.names[0])\": \"\(pick($0.values.isEmpty ? $0.candidates : $0.values))\""
      }.joined(separator: ", ")
    }
    let target = pick(["", "", "leader", "nearest", "follower", "quorum"])
    return system(
      store:
        "product: \(product.id), replicas: [\(pick(placements))], settings: {\(settings(oneIn: 3))}",
      read: target.isEmpty ? "" : ", reads_from: \(target)",
      write: pick(["", ", guard: compare-and-set", ", settings: {\(settings(oneIn: 4))}"]))
  }

  /// One spec per product, or two in a full run. Set `AGREEMENT_SEEDS` for more.
  private static let seeds =
    ProcessInfo.processInfo.environment["AGREEMENT_SEEDS"].flatMap { Int($0) }
    ?? scaled(2, quick: 1) * ProjectKnowledge.productsOnly.catalogue.count

  @Test(arguments: 0..<seeds)
  func `generated specs produce no contradictions`(seed: Int) throws {
    let text = Self.generated(seed)
    let found = try contradictions(text)
    #expect(found.isEmpty, "\(text.split(separator: "\n").dropFirst(4))")
  }

  private static let quorums = """
    product: custom, replicas: [us/a, us/b, eu/a], guarantees: {reads: eventual, writes: eventual, \
    replication: quorum, quorum: {read: 2, write: 2}}
    """

  @Test(arguments: [
    system(store: quorums, read: ", reads_from: nearest"),
    system(store: quorums, read: ", reads_from: follower"),
    system(store: "product: etcd, replicas: [us/a, us/b, eu/a]"),
    system(store: "product: pulsar, replicas: [us/a, us/b, eu/a]"),
    system(store: "product: galera, replicas: [us/a, us/b, eu/a], settings: {pc.ignore_sb: true}"),
    system(store: "product: firestore, replicas: [us, eu], settings: {persistence_enabled: true}"),
    system(store: "product: zookeeper, replicas: [us/a, us/b, eu/a]"),
    system(store: "product: mongodb, replicas: [us/a, eu/a, eu/b]", write: ", settings: {w: 1}"),
    system(store: quorums, write: ", steps: [{do: save, writes: [x], duration: 5ms}]"),
    system(
      store: "product: cassandra, replicas: [us, eu], settings: {write_consistency: LOCAL_QUORUM}"),
    system(
      store: "product: cassandra, replicas: [us/a, us/b, us/c]", write: ", guard: compare-and-set"),
  ])
  func `specs that once produced contradictions no longer do`(_ text: String) throws {
    #expect(try contradictions(text) == [])
  }

  @Test func `a quorum read through the nearest node is a quorum read throughout the report`()
    throws
  {
    let analysis = try analyze(
      Self.system(store: Self.quorums, read: ", reads_from: nearest"),
      with: ProjectKnowledge.productsOnly)
    let (get, numbers) = (analysis.operations[0], analysis.numbers.operations[0])
    #expect(get.subject.record["answered_by"] == .string("quorum"))
    #expect(get.subject.record["cut_off"] == .string("refuses"))
    #expect(get.subject.record["refused_when_cut"] == .texts(["eu–us"]))
    #expect(get.floor == .milliseconds(110))
    #expect(numbers.staleness?.cause == StalenessEstimate.Cause.none)
    #expect(analysis.simulationInputs.operation("get")?.readsAtCopies == false)
  }

  @Test func `simulations use the operation's own write quorum`() throws {
    let ground = try analyze(
      Self.system(
        store: "product: cassandra, replicas: [us/a, us/b, us/c]",
        write: ", settings: {write_consistency: ALL}"), with: ProjectKnowledge.productsOnly
    ).simulationInputs
    let store = try #require(ground.store("db"))
    #expect(store.writeQuorum == 1)
    #expect(ground.operation("put")?.own(store).writeQuorum == 3)
  }

  @Test(arguments: [", service: app", ""])
  func `an AP operation that the failure table shows as unavailable gets a finding`(
    _ service: String
  ) throws {
    let analysis = try analyze(
      """
      topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}}}
      services: {app: {runs_in: [us/a, eu/a]}}
      stores: {db: {product: etcd, replicas: [us/a, us/b, eu/a]}}
      data: {x: {store: db}}
      operations: {get: {reads: [x], from: [us, eu], requirements: {on_partition: continue}\(service)}}
      """, with: ProjectKnowledge.base)
    #expect(analysis.operations[0].subject.record["refused_when_cut"] == .texts(["eu–us"]))
    #expect(analysis.findings.contains { $0.rule.id == "refuses-where-it-must-go-on" })
  }

  @Test(arguments: [("checking", "savings"), ("savings", "checking")])
  func `a violation of two items is reported on the same one in either order`(
    one: String, other: String
  ) throws {
    let analysis = try analyze(
      """
      stores: {db: {product: postgresql, settings: {default_transaction_isolation: repeatable read}}}
      data:
        \(one): {store: db, class: money, invariants: [non-negative]}
        \(other): {store: db, class: money, invariants: [non-negative]}
      operations:
        from-\(one): {reads: [checking, savings], writes: \(one), guard: none}
        from-\(other): {reads: [checking, savings], writes: \(other), guard: none}
      """, with: ProjectKnowledge.base)
    #expect(
      analysis.findings.filter { $0.rule.id == "invariant" }.map(\.subject.name) == ["checking"])
  }
}
