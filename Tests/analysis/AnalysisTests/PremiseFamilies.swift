import SystemGraph
import SystemModel
import Testing

@testable import Analysis

/// Families of specs in which one premise decides a result.
struct PremiseFamilies {
  private func result(_ kind: RequirementKind, _ spec: String) throws -> Conclusion {
    try #require(RequirementSpecs.analysis(spec).requirements.stated.first { $0.kind == kind })
      .conclusion
  }

  @Test func `satisfied premises alone meet nothing`() {
    #expect(worst([.satisfied, nil, .satisfied]) == nil)
    #expect(worst([.satisfied, .met("a lock").with(ratio: -1)])?.ratio == -1)
    #expect(worst([.met("a lock"), .notExamined(.notModeled, "")])?.status == .notShown)
  }

  @Test func `a failover with unknown replication is not examined`() throws {
    let found = try result(
      .consistency,
      """
      stores:
        db: {replicas: *zones, failover: {mode: automatic, fencing: stonith}, guarantees: {reads: linearizable, writes: linearizable}}
      operations: {put: {writes: x}, op: {reads: x, requirements: {consistency: linearizable}}}
      """)
    #expect(found.unexamined == .omittedKey("guarantees.replication"))
  }

  @Test(arguments: [0, 7, 9, 40]) func `proxies hide no slow call`(count: Int) throws {
    let proxies = (0..<count).map { "  p\($0): {service: s\($0), calls: s\($0 + 1)}\n" }
    let found = try result(
      .deadline,
      """
      services: {\((0..<count).map { "s\($0): {}, " }.joined())s\(count): {external: true, latency: {p50: 2h}}}
      operations:
      \(proxies.joined())  op: {consumes: {E: jobs}, calls: s0, requirements: {deadline: 1h}}
      """)
    #expect(found.status == .notMet)
  }

  @Test(arguments: [5, 300]) func `a failover counts against uptime, and not against a deadline`(
    seconds: Int
  ) throws {
    let spec = """
      stores: {db: {product: postgresql, replicas: *zones, failover: {mode: automatic, timeout: \(seconds)s, fencing: stonith}}}
      operations:
        op: {service: web, every: 1h, writes: x, duration: 1s, requirements: {survive: zone, deadline: 1m, recovery_time: 1m}}
      """
    #expect(try result(.deadline, spec).holds)
    #expect(try result(.recoveryTime, spec).holds == (seconds < 60))
  }

  @Test(arguments: ["cdc", "outbox", "dual-write"], [true, false])
  func `a view has a position only if it keeps the source's version or order`(
    via: String, isVersioned: Bool
  ) throws {
    let found = try result(
      .session,
      """
      stores: {db: *durable, log: {product: kafka, replicas: *zones}}
      data: {x: {store: db}, y: {store: db, derived_from: x}}
      operations:
        put: {writes: x, publishes: {E: {to: log, via: \(via), key: id}}}
        copy: {consumes: {E: {from: log, ordering: per-key}}, writes: y\(isVersioned ? ", guard: version" : "")}
        op: {reads: y, follows: put, session_by: position, requirements: {session: read-your-writes}}
      """)
    #expect(
      found.status
        == (via == "dual-write" ? .notMet : isVersioned || via == "cdc" ? .met : .notShown))
  }

  @Test(arguments: ["eu", "eu, us"], ["key: user", "key: id", "home: per-item"])
  func `a retry in another region appends a second row`(regions: String, item: String) throws {
    let found = try RequirementSpecs.analysis(
      """
      stores: {db: {product: dynamodb, replicas: [eu, us], settings: {global_tables: MREC}}}
      data: {x: {store: db, written_in: [\(regions)], \(item)}}
      operations:
        op: {from: [\(regions)], writes: {x: {update: append}}, idempotency_key: id, requirements: {exactly_once: true}}
      """)
    #expect(
      found.requirements.stated.first?.worst?.checked.holds
        == (regions == "eu" || item != "key: user"))
  }

  /// The round trip alone is within both targets.
  @Test(arguments: ["leader", "overlay"], [101, 400])
  func `a read after a write is estimated at the leader`(session: String, target: Int) throws {
    let found = try result(
      .latency,
      """
      topology: {regions: {eu: {zones: [a, b, c]}, us: {}}, links: [{between: [eu, us], rtt: 100ms}]}
      stores: {db: {product: postgresql, replicas: [eu/a, us]}}
      operations:
        put: {from: us, writes: x}
        op: {from: us, reads: x, reads_from: nearest, follows: put, session_by: \(session), requirements: {latency: {p99: \(target)ms}}}
      """)
    #expect(found.holds == (session == "overlay" || target == 400))
  }

  /// The rest of item `z`, and the operations that fill it.
  private static let copies = [
    (", derived_from: x", ""),
    ("", "job: {every: 1d, reads: x, writes: z}"),
    ("", "job: {every: 1d, polls: x, writes: {z: {update: append}, x: {update: delete}}}"),
    ("", "stage: {every: 1h, reads: x, writes: y}, job: {every: 1d, reads: y, writes: z}"),
  ]

  private static let placements = [
    ("per: region, replicas: [eu, us]", true), ("replicas: [eu]", false),
    ("replicas: [eu, us]", false),
    ("per: region, replicas: [eu, us], backups: {at: [us]}", false),
  ]

  @Test(arguments: copies, placements)
  func `every copy of a resident row stays in its home region`(
    copy: (item: String, jobs: String), placement: (keys: String, staysHome: Bool)
  ) throws {
    let found = try result(
      .residency,
      """
      stores: {db: {product: postgresql, per: region, replicas: [eu, us]}, cold: {product: postgresql, \(placement.keys)}}
      data:
        x: {store: db, written_in: [eu, us], home: per-item, resident: true}
        y: {store: db}
        z: {store: cold\(copy.item)}
      operations: {put: {from: [eu, us], writes: x}, \(copy.jobs)}
      """)
    #expect(found.status == (placement.staysHome ? .met : .notMet))
  }

  @Test(arguments: [("", Conclusion.Status.notShown), (", resident: false", .met)])
  func `a total over all regions must be declared free to leave`(
    key: String, status: Conclusion.Status
  ) throws {
    let found = try result(
      .residency,
      """
      stores: {db: {product: postgresql, per: region, replicas: [eu, us]}, totals: *durable}
      data: {x: {store: db, written_in: [eu, us], home: per-item, resident: true}, y: {store: totals\(key)}}
      operations: {put: {from: [eu, us], writes: x}, job: {every: 1d, reads: x, writes: {y: {update: increment}}}}
      """)
    #expect(found.status == status)
  }
}
