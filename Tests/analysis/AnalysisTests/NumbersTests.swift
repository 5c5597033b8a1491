import Quantities
import Testing

@testable import Analysis

/// Cases with manually calculated results. Each shows its arithmetic.
@Suite struct NumbersTests {
  /// Constant processing times, so that sums are exact: 1 ms to read or write and 2 ms to flush.
  static let exact =
    "latency: {read: {p50: 1ms}, write: {p50: 1ms}, flush: {p50: 2ms}}"

  /// Clients 10 ms away from three zones that are 1, 2 and 2 ms apart.
  static let threeZones = """
    topology:
      regions: {home: {}, r: {zones: [a, b, c]}}
      links:
        - {between: [home, r], rtt: 10ms, jitter: 0ms}
        - {between: [r/a, r/b], rtt: 1ms, jitter: 0ms}
        - {between: [r/a, r/c], rtt: 2ms, jitter: 0ms}
        - {between: [r/b, r/c], rtt: 2ms, jitter: 0ms}
    stores:
      db:
        product: custom
        replicas: [r/a, r/b, r/c]
        guarantees: {reads: linearizable, writes: linearizable, replication: raft, flush: each-write}
        \(exact)
    data: {x: {store: db}}
    operations:
      put: {writes: [x], from: [home]}
      get: {reads: [x], from: [home]}
    """

  private func numbers(_ analysis: Analysis, _ name: String) throws -> OperationNumbers {
    let index = try #require(
      analysis.operations.firstIndex { $0.subject.name == name }, "no \(name)")
    return analysis.numbers.operations[index]
  }

  private func percentiles(_ numbers: OperationNumbers) throws -> [Double] {
    let latency = try #require(numbers.latency)
    return [0.5, 0.99, 0.999].map { latency.milliseconds(atQuantile: $0) }
  }

  @Test func `a quorum write over three zones waits for the nearer follower`() throws {
    let put = try numbers(analyze(Self.threeZones, with: minimalKnowledge([:])), "put")
    // 10 to the leader in a, 1 to write, then the second fastest of: its own flush (2), b (1 + 2)
    // and c (2 + 2).
    #expect(try percentiles(put) == [14, 14, 14])
    #expect(put.latency?.floorMilliseconds == 11)
  }

  @Test func `a linearizable read confirms leadership with one follower`() throws {
    let get = try numbers(analyze(Self.threeZones, with: minimalKnowledge([:])), "get")
    #expect(try percentiles(get) == [12, 12, 12])  // 10 + 1 for the confirmation + 1 to read
    #expect(get.latency?.floorMilliseconds == 11)
  }

  @Test func `alternative protocols are estimated for the same placement`() throws {
    let analysis = try analyze(Self.threeZones, with: minimalKnowledge([:]))
    let routes = analysis.numbers.details.routes
    func median(_ route: Int, _ id: String) -> Double? {
      routes[route].options.first { $0.id == id }?.p50Milliseconds
    }
    // Only the leader's write and flush count: 10 + 1 + 2.
    #expect(median(0, "leader-write") == 13)
    #expect(median(0, "leader-quorum-write") == 14)
    #expect(routes[0].options.first { $0.id == "leader-quorum-write" }?.isInUse == true)
    #expect(median(0, "commit-wait-write") == nil, "the clock error is unknown")
    #expect(median(1, "lease-read") == 11)
    #expect(median(1, "follower-read") == 11)
    #expect(median(1, "leader-quorum-read") == 12)
  }

  @Test func `a transaction waits for the next block`() throws {
    let analysis = try analyze(
      """
      topology: {regions: {r: {zones: [a, b, c, d]}}}
      stores:
        ledger:
          product: cometbft
          settings: {timeout_commit: 1s}
          replicas: [r/a, r/b, r/c, r/d]
          \(Self.exact)
      data: {x: {store: ledger}}
      operations: {put: {writes: [x], from: [r]}}
      """, with: ProjectKnowledge.base)
    let times = try percentiles(numbers(analysis, "put"))
    // Half a second on average, and some milliseconds for the votes.
    #expect((480...560).contains(times[0]))
    #expect((950...1100).contains(times[1]))
  }

  @Test func `an external service cannot fail, but the link to it can`() throws {
    let analysis = try analyze(
      """
      topology:
        regions: {hall: {zones: [a, b]}, field: {zones: [x]}}
        links: [{between: [field, hall], rtt: 100ms, jitter: 0ms}]
      services:
        control: {runs_in: [hall/a, hall/b]}
        valve: {runs_in: [field/x], external: true}
      stores: {db: {product: custom, replicas: [hall/a]}}
      data: {x: {store: db}}
      operations:
        close: {service: control, calls: [valve], from: [hall]}
        report: {service: valve, writes: [x], from: [field]}
      """, with: minimalKnowledge([:]))
    let close = try numbers(analysis, "close")
    #expect(close.losses.first { $0.loss.kind == .link }?.outcome.state == .refuses)
    #expect(try percentiles(close)[0] > 190)  // 100 for the network and about 100 in the service
    // An operation that the external service runs is evaluated without that service's nodes.
    #expect(try numbers(analysis, "report").losses.contains { $0.loss.kind == .link })
  }

  @Test func `a three-zone group survives any one zone outage but not two`() throws {
    let put = try numbers(analyze(Self.threeZones, with: minimalKnowledge([:])), "put")
    let outcomes = Dictionary(
      uniqueKeysWithValues: put.losses.map { ($0.loss.name, $0.outcome.state) })
    #expect(outcomes["r/a"] == .pauses)
    #expect(outcomes["r/b"] == .goesOn)
    #expect(outcomes["r/c"] == .goesOn)
    #expect(outcomes["r"] == .refuses)
    #expect(outcomes["home–r"] == .refuses)
    #expect(outcomes["db at r/a (leader)"] == .pauses)
    #expect(put.singlePoints.map(\.name) == ["r", "home–r"])
    #expect(put.survives == [.node, .zone, .power])
    #expect(put.smallestCut == ["region r"])
  }

  static let twoRegions = """
    topology:
      regions: {us: {zones: [a]}, eu: {zones: [a]}}
      links: [{between: [us, eu], rtt: 76ms, jitter: 0ms}]
    stores:
      db:
        product: custom
        replicas: [us/a, eu/a]
        failover: {mode: automatic, timeout: 20s}
        guarantees: {reads: linearizable, writes: linearizable, replication: async, flush: each-write}
        \(exact)
    data: {x: {store: db}}
    operations:
      put: {writes: [x], from: [eu]}
      get: {reads: [x], from: [eu], reads_from: leader}
      view: {reads: [x], from: [eu], reads_from: nearest, requirements: {staleness: 5s}}
    """

  @Test func `a remote client pays one round trip, and a local replica read pays none`() throws {
    let analysis = try analyze(Self.twoRegions, with: minimalKnowledge([:]))
    #expect(try percentiles(numbers(analysis, "put")) == [79, 79, 79])  // 76 + 1 + 2
    #expect(try percentiles(numbers(analysis, "get")) == [77, 77, 77])
    let view = try #require(try numbers(analysis, "view").latency)
    #expect(view.floorMilliseconds == 0)
    #expect(abs(view.milliseconds(atQuantile: 0.5) - 1.5) < 0.02)  // 0.5 inside the zone, 1 to read
  }

  @Test(arguments: [
    ("", 1.1...1.35), ("settings: {heartbeat-interval: 50, election-timeout: 500}", 0.55...0.7),
    ("settings: {heartbeat-interval: 300, election-timeout: 3000}", 3.4...3.7),
    ("settings: {election-timeout: 500}\n    failover: {timeout: 9s}", 9...9),
  ])
  func `the pause after a leader failure follows from the timeouts`(
    settings: String, seconds: ClosedRange<Double>
  ) throws {
    let analysis = try analyze(
      """
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores:
        db:
          product: etcd
          replicas: [r/a, r/b, r/c]
          \(settings)
      data: {item: {store: db}}
      operations: {put: {writes: [item], from: [r]}}
      """, with: ProjectKnowledge.base)
    let losses = try numbers(analysis, "put").losses
    let pause = try #require(losses.first { $0.outcome.state == .pauses }).outcome.pauseSeconds
    #expect(seconds.contains(pause), "\(pause)")
  }

  @Test func `a cross-region failover pauses and loses unreplicated writes`() throws {
    let analysis = try analyze(Self.twoRegions, with: minimalKnowledge([:]))
    let put = try numbers(analysis, "put").losses
    let lost = try #require(put.first { $0.loss.name == "us" }?.outcome)
    #expect(lost.state == .pauses)
    // 20 s to detect the failure, plus the assumed 2 s until the new leader serves requests.
    #expect(lost.pauseSeconds == 22)
    #expect(lost.loses == .unreplicated)
    let cut = try #require(put.first { $0.loss.kind == .link }?.outcome)
    #expect(cut.state == .refuses)
    let view = try numbers(analysis, "view")
    #expect(view.losses.first { $0.loss.kind == .link }?.outcome.state == .ageing)
    #expect(view.losses.first { $0.loss.name == "eu" }?.outcome.state == .goesOn)
    // The follower lags by at least 38 ms, plus the assumed 100 ms (1 s at p99).
    let staleness = try #require(view.staleness)
    #expect(staleness.cause == .replicationLag)
    #expect(staleness.probabilityFresh(afterMilliseconds: 37) == 0)
    #expect(abs(staleness.probabilityFresh(afterMilliseconds: 138) - 0.5) < 0.005)
    #expect(abs(staleness.probabilityFresh(afterMilliseconds: 1038) - 0.99) < 0.001)
  }

  @Test(arguments: ["", ", from: [us]", ", from: [eu]"])
  func `a follower read is stale from every client region`(from: String) throws {
    let analysis = try analyze(
      """
      topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
      stores:
        db: {product: custom, replicas: [us/a, eu/a], guarantees: {replication: async}}
      data: {x: {store: db}}
      operations: {view: {reads: [x], reads_from: follower\(from)}}
      """, with: minimalKnowledge([:]))
    let staleness = try #require(try numbers(analysis, "view").staleness)
    #expect(staleness.cause == .replicationLag)
    #expect(staleness.freshAtOnce == 0)
  }

  @Test func `an edit reuses only the simulations of the quorums that it leaves unchanged`() throws
  {
    func analysis(reading level: String) throws -> Analysis {
      try analyze(
        """
        topology: {regions: {us: {zones: [a, b, c, d, e]}}}
        stores:
          db:
            product: cassandra
            replicas: [us/a, us/b, us/c, us/d, us/e]
            settings: {replication_factor: 5, write_consistency: ONE, read_consistency: \(level)}
        data: {x: {store: db}}
        operations: {put: {writes: [x]}, view: {reads: [x]}}
        """, with: ProjectKnowledge.base)
    }
    let original = try analysis(reading: "ONE")
    let alone = try analysis(reading: "QUORUM")
    let edited = original.evaluating(alone.description, in: alone.facts.file)
    #expect(edited.facts.simulations === original.facts.simulations)
    #expect(alone.facts.simulations !== original.facts.simulations)
    #expect(try numbers(original, "view").staleness?.quorum?.read == 1)
    let staleness = try #require(try numbers(edited, "view").staleness)
    #expect(staleness.quorum?.read == 3)
    #expect(try staleness.freshAtOnce == numbers(alone, "view").staleness?.freshAtOnce)
  }

  static let fiveRegions = """
    topology:
      regions:
        va: {provider: "aws:us-east-1"}
        or: {provider: "aws:us-west-2"}
        ie: {provider: "aws:eu-west-1"}
        jp: {provider: "aws:ap-northeast-1"}
        au: {provider: "aws:ap-southeast-2"}
    stores:
      db:
        product: custom
        replicas: [ie, va, or, jp, au]
        guarantees: {reads: sequential, writes: linearizable, replication: raft, flush: each-write}
        \(exact)
    data: {x: {store: db}}
    operations: {put: {writes: [x], from: [va, or, ie, jp, au], rate: 10/s}}
    """

  @Test
  func `published round trips for five regions determine the lower bounds and the best leader`()
    throws
  {
    let analysis = try analyze(Self.fiveRegions, with: ProjectKnowledge.base)
    let put = try numbers(analysis, "put")
    // Dublin's quorum of three is completed by Oregon, 122 ms away. Each client adds its own round
    // trip: 72 + 122, 122 + 122, 0 + 122, 206 + 122 and 258 + 122.
    let floors: [Double] = put.latencies.map { $0.floorMilliseconds ?? -1 }
    let expected: [Double] = [194, 244, 122, 328, 380]
    #expect(floors == expected)
    let distances = analysis.numbers.distances
    #expect(distances.allSatisfy { $0.origin == "published" })
    let atlantic = distances.first { $0.between.0 == "va" && $0.between.1 == "ie" }
    #expect(atlantic?.milliseconds == 72)
    let placement = try #require(analysis.numbers.details.placements.first)
    // Virginia: (68 + 72 + 152 + 202) / 5 to reach it, plus 72 for its quorum. Dublin: 131.6 + 122.
    #expect(placement.bestLeader.leader == "va")
    #expect(abs(placement.bestLeader.meanMilliseconds - 170.8) < 1e-9)
    #expect(abs(placement.current.meanMilliseconds - 253.6) < 1e-9)
  }

  static let twoSites = """
    topology:
      regions: {site-1: {zones: [a]}, site-2: {zones: [a]}}
      links: [{between: [site-1, site-2], rtt: 5ms, jitter: 0ms}]
    stores:
      etcd:
        product: custom
        replicas: [{place: site-1/a, count: 2}, site-2/a]
        guarantees: {reads: linearizable, writes: linearizable, replication: raft, flush: each-write}
        \(exact)
    data: {x: {store: etcd}}
    operations: {put: {writes: [x], from: [site-1, site-2]}}
    """

  @Test func `a two-site consensus group fails with the site that has two of its three voters`()
    throws
  {
    let put = try numbers(analyze(Self.twoSites, with: minimalKnowledge([:])), "put")
    let states = Dictionary(
      put.losses.map { ($0.loss.name, $0.outcome) }, uniquingKeysWith: { first, _ in first })
    #expect(states["site-1"]?.state == .refuses)
    #expect(states["site-2"]?.state == .goesOn)
    #expect(states["site-1–site-2"]?.state == .refuses)
    #expect(states["site-1–site-2"]?.refusedIn == ["site-2"])
    #expect(states["etcd at site-1/a (leader)"]?.state == .pauses)
    #expect(put.singlePoints.map(\.name).contains("site-1/a"))
    #expect(put.smallestCut.count == 1)
  }

  @Test func `equivalent nodes are reported once, and their pair is still found`() throws {
    let text = Self.threeZones.replacing(
      "[r/a, r/b, r/c]", with: "[r/a, {place: r/b, count: 2}]")
    let analysis = try analyze(text, with: minimalKnowledge([:]))
    let put = try numbers(analysis, "put")
    let alike = try #require(put.losses.first { $0.loss.name == "db at r/b" })
    #expect(alike.loss.alike == 1)
    #expect(alike.outcome.state == .goesOn)
    let pairs = analysis.numbers.details.routes[0].pairs
    #expect(pairs.contains { $0.first.name == "db at r/b" && $0.second.name == "db at r/b" })
  }

  static let grid = """
    topology: {regions: {r: {zones: [a, b, c]}}}
    stores:
      db:
        product: custom
        replicas: [{place: r/a, count: 3}, {place: r/b, count: 3}, {place: r/c, count: 3}]
        guarantees: {reads: linearizable, writes: linearizable, replication: raft}
    data: {x: {store: db}}
    operations:
      put: {writes: [x], from: [r], rate: 1/s}
      get: {reads: [x], from: [r], rate: 1/s}
    """

  @Test func `a grid of nine has a load of one third but tolerates fewer failures`() throws {
    let analysis = try analyze(Self.grid, with: minimalKnowledge([:]))
    let found = try #require(analysis.numbers.details.quorums.first)
    #expect(found.readFraction == 0.5)
    #expect(abs(found.majority.load - 5.0 / 9) < 1e-9)
    #expect(found.majority.resilience == 4)
    let grid = try #require(found.others.first { $0.name == "grid 3×3, one row per read" })
    #expect(abs(grid.load - 1.0 / 3) < 1e-9)
    #expect(grid.resilience == 2)
    #expect(found.neededResilience == 1)
    #expect(found.better != nil)
    let strict = Self.grid.replacing(
      "operations:", with: "requirements: {tolerate_faults: 4}\noperations:")
    let kept = try analyze(strict, with: minimalKnowledge([:])).numbers.details.quorums.first
    #expect(kept?.better == nil, "only a majority tolerates four failures out of nine")
  }

  @Test func `availability is the product of the single points of failure and the rest`() throws {
    let text = """
      topology: {regions: {r: {zones: [a, b, c], availability: 99.95%}}}
      services: {card: {external: true, availability: 99.9%}}
      stores: {db: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
      data: {x: {store: db}}
      operations: {pay: {writes: [x], calls: card, from: [r]}}
      """
    let pay = try numbers(analyze(text, with: minimalKnowledge([:])), "pay")
    let estimate = try #require(pay.availability)
    #expect(pay.factors.map(\.name) == ["card", "region r", "failover of db"])
    #expect(pay.factors.prefix(2).map(\.isStated) == [true, true])
    #expect(abs(estimate.statedCeiling - 0.9995 * 0.999) < 1e-12)
    let product = pay.factors.reduce(estimate.rest) { $0 * $1.availability }
    #expect(abs(product - estimate.availability) < 1e-12)
    // A node and its zone are each up 99.9% of the time (0.998001 together), and two of three are
    // needed.
    let up = 0.999 * 0.999
    let quorum = up * up * up + 3 * up * up * (1 - up)
    #expect(abs(estimate.rest - quorum) < 1e-12)
    // 365.25 / 90 crashes a year, 3 s each.
    let failover = 365.25 / 90 * 3 / (365.25 * 86_400)
    #expect(abs(1 - pay.factors[2].availability - failover) < 1e-12)
  }

  @Test func `locations in a shared-fate group fail together`() throws {
    let text = Self.threeZones.replacing(
      "  links:", with: "  shared_fate: [{of: power, places: [r/a, r/b]}]\n  links:")
    let put = try numbers(analyze(text, with: minimalKnowledge([:])), "put")
    #expect(put.losses.first { $0.loss.kind == .sharedFate }?.outcome.state == .refuses)
    #expect(!put.survives.contains(.sharedFate))
    #expect(put.smallestCut.count == 1)
  }

  @Test
  func
    `a median is derived from a lone p99, and responses after the timeout are counted`()
    throws
  {
    let analysis = try analyze(
      """
      topology: {regions: {r: {}}}
      services: {bank: {external: true, latency: {p99: 3s}}}
      operations: {pay: {calls: bank, from: [r], timeout: 1s}}
      """, with: minimalKnowledge([:]))
    let times = try percentiles(numbers(analysis, "pay"))
    // The assumed ratio for external services: 100 ms at the median and 1 s at p99.
    #expect(abs(times[0] - 300) < 5)
    #expect(abs(times[1] - 3000) < 50)
    let late = try #require(analysis.numbers.details.timeouts.first)
    // Lognormal: ln(1 s / 300 ms) / (ln 10 / 2.326) = 1.22 deviations.
    #expect(abs(late.lateShare - 0.112) < 0.01)
  }

  @Test func `an event published to the written store is part of the same write`() throws {
    func median(_ more: String) throws -> Double {
      let text = Self.threeZones.replacing("put: {writes: [x]", with: "put: {writes: [x]\(more)")
      return try percentiles(numbers(analyze(text, with: minimalKnowledge([:])), "put"))[0]
    }
    #expect(try median("") == median(", publishes: {Put: {to: db, via: event-sourcing}}"))
  }

  @Test func `a link's downtime follows from its specified outages`() throws {
    func link(_ outage: String) throws -> Double {
      let text = Self.twoRegions.replacing("jitter: 0ms}", with: "jitter: 0ms\(outage)}")
      let factors = try numbers(analyze(text, with: minimalKnowledge([:])), "put").factors
      return try #require(factors.first { $0.name.hasPrefix("link ") }).availability
    }
    #expect(try abs(link("") - 0.9999) < 1e-12)
    #expect(try abs(link(", outage: 2m") - 0.9999) < 1e-12)
    // One six-hour outage per year.
    #expect(try abs(link(", outage: 6h") - (1 - 6.0 / 8760)) < 1e-12)
  }

  @Test func `the last-writer-wins loss window grows with replication lag`() throws {
    func window(_ store: String) throws -> DroppedWrites {
      try #require(
        analyze(
          """
          topology:
            regions: {us: {}, eu: {}}
            links: [{between: [us, eu], rtt: 80ms}]
          stores: {db: {\(store), replicas: [us, eu]}}
          data: {x: {store: db, conflict: last-writer-wins, timestamps: hybrid}}
          operations: {put: {writes: [x], from: [us, eu]}}
          """, with: ProjectKnowledge.base
        ).numbers.details.droppedWrites.first)
    }
    // Half a round trip if writes go to all replicas directly; otherwise 100 ms more, or 1 s at
    // p99.
    let direct = try window("product: cassandra")
    #expect(direct.windowMilliseconds == 40)
    #expect(direct.slowWindowMilliseconds == nil)
    let later = try window("product: dynamodb, settings: {global_tables: MREC}")
    #expect(later.windowMilliseconds == 140)
    #expect(later.slowWindowMilliseconds == 1040)
  }

  @Test func `the fallback values match the built-in defaults`() {
    let own = AssumedValues(ProjectKnowledge.base)
    for key in AssumedValues.Key.allCases {
      #expect(ProjectKnowledge.base.defaults[key.rawValue] != nil, "\(key.rawValue)")
      #expect(abs(own[key] - key.fallback) < 1e-9, "\(key.rawValue)")
    }
  }

  @Test func `operations with the same route are estimated once`() throws {
    let analysis = try ScaleTests.whole.get()
    #expect(analysis.numbers.details.routes.count < 20)
    #expect(analysis.numbers.operations.count == ScaleTests.size)
    #expect(
      analysis.numbers.operations[8].singlePoints.map(\.name).contains { $0.contains("s8 at") })
  }
}
