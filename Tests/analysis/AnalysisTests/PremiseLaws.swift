import SystemGraph
import SystemModel
import Testing

@testable import Analysis

/// A result depends on the premises of its mechanism, and on nothing else.
struct PremiseLaws {
  private func status(_ spec: String) throws -> Conclusion.Status? {
    try RequirementSpecs.analysis(spec).requirements.stated.first?.status
  }

  // MARK: Neutral hops

  /// The first operation, and the rest of the last one, which is flawed or sound.
  private static let pipelines = [
    (
      "every: 1d, burst: <10|100000>, publishes: {E0: jobs}",
      "duration: 1s, idempotent: true, requirements: {deadline: 10m}"
    ),
    (
      "writes: x, idempotency_key: id, publishes: {E0: {to: jobs, via: <outbox|dual-write>}}",
      "writes: z, idempotency_key: id, requirements: {exactly_once: true}"
    ),
    (
      "writes: x, publishes: {E0: {to: jobs, via: <outbox|dual-write>, key: id}}",
      "writes: y, guard: version}\n  view: {reads: y, requirements: {staleness: 1h}"
    ),
    (
      "writes: x, burst: <10|100000>, publishes: {E0: {to: jobs, via: outbox, key: id}}",
      "writes: y, guard: version, duration: 1s}\n  view: {reads: y, requirements: {staleness: 1h}"
    ),
  ]

  @Test(arguments: pipelines, [0, 1, 4, 5, 17, 40])
  func `relays hide no flaw`(pipeline: (first: String, last: String), count: Int) throws {
    let relays = (0..<count).map {
      "  r\($0): {service: web, consumes: {E\($0): jobs}, publishes: {E\($0 + 1): jobs}, idempotent: true}\n"
    }
    let specs = RequirementSpecs.variants(
      of: """
        services: {web: {}, api: {instances: 1, concurrency: 1}}
        data: {x: {store: db}, y: {store: db, derived_from: x}, z: {store: db}}
        operations:
          first: {\(pipeline.first)}
        \(relays.joined())  last: {service: api, consumes: {E\(count): jobs}, \(pipeline.last)}
        """)
    #expect(try status(specs[1]) == .notMet)
    #expect(try status(specs[0]) != .notMet)
  }

  @Test(arguments: [0, 1, 3, 4, 17, 40])
  func `proxies hide no rate limit`(count: Int) throws {
    let proxies = (0..<count).map {
      "  p\($0): {service: s\($0), calls: \($0 + 1 == count ? "mail" : "s\($0 + 1)")}\n"
    }
    let result = try status(
      """
      services: {\((0..<count).map { "s\($0): {}, " }.joined())mail: {external: true, rate_limit: 10/s}}
      operations:
        first: {every: 1d, burst: 100000, publishes: {E: jobs}}
      \(proxies.joined())  last: {consumes: {E: jobs}, calls: \(count == 0 ? "mail" : "s0"), duration: 1s, requirements: {deadline: 10m}}
      """)
    #expect(result == (count > 32 ? .notShown : .notMet))
  }

  // MARK: Classes

  @Test(arguments: RequirementSpecs.pairs.filter { !$0.contains("class:") })
  func `a class without defaults changes no result`(pair: String) throws {
    for spec in RequirementSpecs.variants(of: pair) {
      let data = spec.contains(/(?m)^data:/) ? "" : "\ndata: {x: {store: db}, y: {store: db}}"
      let classed = (spec + data).replacing(/\b([xyz]): \{store:/) {
        "\($0.1): {class: other, store:"
      }
      let (plain, other) = try (RequirementSpecs.analysis(spec), RequirementSpecs.analysis(classed))
      #expect(plain.requirements.stated.map(\.status) == other.requirements.stated.map(\.status))
    }
  }

  /// The spec states everything that a class could imply.
  @Test(arguments: DataClass.allCases, ["merge", "last-writer-wins"])
  func `no class changes the result of a complete spec`(name: DataClass, conflict: String) throws {
    let result = try status(
      """
      stores: {db: {product: riak, replicas: [eu/a, eu/b, eu/c, us], settings: {allow_mult: \(conflict == "merge")}}}
      data: {x: {store: db, class: \(name.rawValue), type: set, conflict: \(conflict), written_in: [eu, us]}}
      operations: {op: {from: [eu, us], writes: {x: {update: upsert}}, requirements: {data_loss: 5m}}}
      """)
    #expect(result == (conflict == "merge" ? .metIf : .notMet))
  }

  // MARK: One durable history

  struct Failover: Sendable {
    let isSynchronous: Bool
    let isAutomatic: Bool
    let isFenced: Bool
    let acceptsLoss: Bool

    static let all = (0..<16).map {
      Failover(
        isSynchronous: $0 & 1 != 0, isAutomatic: $0 & 2 != 0, isFenced: $0 & 4 != 0,
        acceptsLoss: $0 & 8 != 0)
    }

    var keepsOneHistory: Bool { !isAutomatic || isFenced && (isSynchronous || acceptsLoss) }
  }

  /// The name of a result, the rest of its item, and its operations.
  private static let safety = [
    (
      "consistency", "",
      "put: {writes: x}, op: {reads: x, requirements: {consistency: linearizable}}"
    ),
    ("session", "", "put: {writes: x}, op: {reads: x, requirements: {session: read-your-writes}}"),
    ("session", "", "put: {writes: x}, op: {reads: x, requirements: {session: monotonic-reads}}"),
    ("unique", ", invariants: [unique]", "op: {writes: {x: {update: insert}}, guard: constraint}"),
    (
      "exactly_once", "",
      "op: {writes: {x: {update: increment}}, idempotency_key: id, requirements: {exactly_once: true}}"
    ),
  ]

  @Test(arguments: safety, Failover.all)
  func `safety holds exactly if a failover keeps one history`(
    claim: (name: String, item: String, operations: String), failover: Failover
  ) throws {
    let found = try RequirementSpecs.analysis(
      """
      \(failover.acceptsLoss ? "requirements: {data_loss: 1m}" : "")
      stores:
        db:
          product: postgresql
          replicas: *zones
          failover: {mode: \(failover.isAutomatic ? "automatic" : "manual"), fencing: \(failover.isFenced ? "stonith" : "none")}
          settings: {synchronous_standby_names: "\(failover.isSynchronous ? "ANY 1 (*)" : "")"}
      data: {x: {store: db\(claim.item)}}
      operations: {\(claim.operations)}
      """)
    let result = try #require(found.requirements.stated.first { $0.name == claim.name })
    #expect(result.conclusion.holds == failover.keepsOneHistory, "\(result.reason)")
    let contradictions = found.findings.filter {
      $0.isSeriousProblem && ["ack-write-loss", "split-brain"].contains($0.rule.category)
    }
    #expect(!result.conclusion.holds || contradictions.map(\.rule.id) == [])
    #expect(
      (result.conclusion.caveat == .acceptedLoss)
        == (failover.keepsOneHistory && failover.acceptsLoss && !failover.isSynchronous))
    if !failover.isAutomatic, !failover.isSynchronous, !failover.acceptsLoss {
      #expect(result.conclusion.status == .metIf)
    }
  }

  // MARK: Quorums

  private static let levels = ["ANY", "ONE", "TWO", "THREE", "QUORUM", "ALL"]

  @Test(arguments: ["cassandra", "scylladb"], [3, 4, 5])
  func `a read sees a write exactly if their quorums overlap`(product: String, copies: Int) throws {
    let counts = [0, 1, 2, 3, copies / 2 + 1, copies]
    let nodes = (0..<copies).map { "eu/" + ["a", "b", "c"][$0 % 3] }
    for (write, written) in zip(Self.levels, counts) {
      for (read, asked) in zip(Self.levels, counts).dropFirst() {
        let result = try status(
          """
          stores:
            db:
              product: \(product)
              replicas: \(nodes)
              settings: {replication_factor: \(copies), write_consistency: \(write), read_consistency: \(read)}
          operations: {put: {writes: {x: {update: insert}}}, op: {reads: x, requirements: {session: [read-your-writes]}}}
          """)
        #expect((result == .met) == (written + asked > copies), "\(write) and \(read)")
      }
    }
  }
}
