import DSDesignKit
import JSONDocument
import Testing

/// The results and the sentences about a declared store follow from its mechanism.
struct StoreMechanismTests {
  private static let topology = """
    topology:
      regions: {eu: [a, b, c], us: [a, b, c], phone: {kind: device}}
      links: [{between: [eu, us], rtt: 70ms}]
    """
  private static let three = "replicas: [eu/a, eu/b, eu/c]"
  private static let six = "replicas: [eu/a, eu/b, eu/c, us/a, us/b, us/c]"
  private static let localQuorums =
    "product: cassandra, \(six), settings: {replication_factor: 3, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM"

  private func spec(_ store: String, item: String = "", put: String = "", get: String = "")
    -> String
  {
    """
    dsdesign: 1
    system: Example
    \(Self.topology)
    stores: {db: {\(store)}}
    data: {item: {store: db, \(item)}}
    operations:
      put: {\(put.contains("writes:") ? "" : "writes: item, ")\(put)}
      get: {reads: item, \(get)}
    """
  }

  /// The distinct results of the stated requirements.
  private func results(_ text: String) throws -> Set<String> {
    Set(try Sample(text).report[at: "requirements"].list.map { $0[at: "result"].word })
  }

  @Test func `a read sees a write only if the quorums overlap`() throws {
    func store(read: Int, _ declared: String = "") -> String {
      "product: custom, \(Self.three), replication: quorum, guarantees: {\(declared)quorum: {read: \(read), write: 2}}"
    }
    let own = "requirements: {session: [read-your-writes]}"
    #expect(try results(spec(store(read: 2), get: own)) == ["met"])
    #expect(try results(spec(store(read: 1), get: own)) == ["not-met"])
    #expect(try results(spec(store(read: 1), get: "session_by: leader, \(own)")) == ["not-met"])
    let report = try markdown(on: spec(store(read: 1), get: own))
    #expect(report.contains("R + W = 3 is not above N = 3"))
    #expect(report.contains("wait for 2 replicas") && !report.contains("primary"))
    let declared = store(read: 1, "reads: linearizable, writes: linearizable, ")
    #expect(
      try results(spec(declared, get: "requirements: {consistency: linearizable}")) == ["not-met"])
  }

  @Test func `consensus over two sites keeps its writes, and needs both sites`() throws {
    let text = spec(
      "product: custom, replicas: 4, replication: raft", put: "requirements: {data_loss: none}")
    #expect(try results(text) == ["met"])
    #expect(try markdown(on: text).contains("Neither region has a majority"))
  }

  @Test(arguments: [["eu", "us"], ["eu", "phone"]])
  func `each place that writes a merged item continues in a partition`(places: [String]) throws {
    let list = "[\(places.joined(separator: ", "))]"
    let text = spec(
      "product: custom, replicas: \(list), replication: async, guarantees: {local_reads: true}",
      item: "type: set, conflict: merge, written_in: \(list)",
      put: "from: \(list), requirements: {on_partition: continue}")
    #expect(try results(text) == ["met"])
  }

  @Test func `local quorums suffice within one region`() throws {
    let store = Self.localQuorums + ", serial_consistency: LOCAL_SERIAL}"
    let session = spec(
      store, item: "written_in: [eu], timestamps: hybrid",
      put: "from: eu, writes: {item: {update: overwrite}}",
      get: "from: eu, follows: put, requirements: {session: [read-your-writes]}")
    #expect(try results(session) == ["met"])
    func claim(in regions: String) -> String {
      spec(
        store, item: "invariants: [unique], written_in: \(regions)",
        put: "from: \(regions), writes: {item: {update: insert-if-absent, guard: compare-and-set}}")
    }
    #expect(try results(claim(in: "[eu]")) == ["met"])
    #expect(try results(claim(in: "[eu, us]")).contains("not-met"))
  }

  @Test func `durability is judged against a node, unless more must be survived`() throws {
    func text(_ more: String) -> String {
      spec(
        Self.localQuorums + "}", item: "type: log, written_in: [eu, us]",
        put: "from: [eu, us], requirements: {data_loss: none\(more)}")
    }
    #expect(try results(text("")) == ["met"])
    #expect(try results(text(", survive: region")).contains("not-met"))
  }

  @Test func `a quorum of two equal regions is slow from everywhere, and has no standby`() throws {
    let text = spec(
      Self.localQuorums.replacing("LOCAL_", with: "") + "}",
      put: "requirements: {survive: region, latency: {p99: 50ms}}"
    ).replacing(", phone: {kind: device}", with: "")
    #expect(try results(text) == ["not-met"])
    #expect(try !markdown(on: text).contains("operator fails over"))
  }

  @Test func `an omitted replication factor verifies nothing`() throws {
    let text = spec(
      "product: cassandra, \(Self.three), settings: {write_consistency: QUORUM}",
      put: "requirements: {survive: node}")
    #expect(try results(text) == ["not-shown"])
  }

  @Test func `consensus over three regions needs no operator`() throws {
    let text = spec(
      "product: cockroachdb, replicas: 5, settings: {num_replicas: 5}",
      put: "requirements: {survive: node, recovery_time: 2m}")
    #expect(try results(text.replacing("phone: {kind: device}", with: "ap: [a]")) == ["met"])
  }

  @Test(arguments: ["node", "region"])
  func `a manual failover survives if it is within the recovery time`(failure: String) throws {
    func text(within time: String) -> String {
      spec(
        "product: postgresql, replicas: [eu/a, eu/b, us/a], failover: {mode: manual, timeout: 20m, fencing: stonith, cross_region: true}",
        put: "requirements: {survive: \(failure), recovery_time: \(time)}")
    }
    #expect(try results(text(within: "2h")) == ["met"])
    #expect(try results(text(within: "5m")) == ["not-met"])
  }

  @Test(arguments: [("eu/b", "not-met"), ("us/a", "met")])
  func `a standby takes over only with the witness`(witness: String, result: String) throws {
    let text = spec(
      "product: sql, replication: sync, guarantees: {fails_over: majority}, replicas: [eu/b, eu/c, {place: \(witness), role: witness}], failover: {mode: automatic, timeout: 10s, fencing: lease}",
      put: "requirements: {survive: zone, recovery_time: 1m}")
    #expect(try results(text) == [result])
  }

  @Test(arguments: [(3, "not-met"), (4, "met")])
  func `two Byzantine quorums must share an honest validator`(quorum: Int, result: String) throws {
    let text = spec(
      "product: custom, replicas: 5, replication: bft, guarantees: {quorum: {write: \(quorum)}}",
      put: "requirements: {byzantine: true}")
    #expect(try results(text) == [result])
  }

  @Test func `a stale read from a deposed leader is named as such`() throws {
    let text = spec(
      "product: mongodb, \(Self.three)",
      get: "reads_from: leader, requirements: {session: [read-your-writes]}")
    #expect(try markdown(on: text).contains("A deposed leader"))
  }

  @Test func `a setting is preferred to a migration`() throws {
    func text(_ more: String) -> String {
      spec(
        "product: 'valkey:9.0', \(Self.three), settings: {service: elasticache, cluster-enabled: 'yes', MultiAZEnabled: true, maxmemory-policy: noeviction\(more)}",
        put: "requirements: {data_loss: none, survive: zone}")
    }
    let report = try markdown(on: text(""))
    #expect(report.contains("set `Durability` to `sync`") && !report.contains("No configuration"))
    #expect(try results(text(", Durability: sync")) == ["met"])
  }

  @Test(arguments: [
    ("product: zookeeper, \(three)", "runs ZAB with 3 voters", "runs Raft"),
    ("product: mongodb, \(three), settings: {w: 1}", "Only the leader acknowledges", "loses none"),
    ("product: redis, replicas: [eu/a], backups: none", "It has no backups", "with backups"),
    ("product: sql, replicas: 3, replication: sync", "A commit waits for one standby", "Paxos"),
  ])
  func `the report describes the store as it is configured`(
    store: String, said: String, unsaid: String
  ) throws {
    let report = try markdown(on: spec(store, item: "class: session"))
    #expect(report.contains(said) && !report.contains(unsaid), "\(report)")
  }

  @Test func `a store without data is said to be unused`() throws {
    let text = spec("product: postgresql, \(Self.three)}, spare: {product: redis, replicas: [eu/a]")
    let report = try markdown(on: text)
    #expect(report.contains(/No data item[^.]*`spare`/) && !report.contains("for `spare`"))
  }

  @Test func `an unconfirmed publish can be lost, even if that is tolerated`() throws {
    let report = try markdown(
      on: """
        dsdesign: 1
        system: Example
        \(Self.topology)
        stores:
          bus: {product: 'rabbitmq:3.8', \(Self.three), settings: {queue_type: classic, ha-mode: all, cluster_partition_handling: pause_minority, publisher_confirms: false}}
        operations:
          ring: {publishes: {Ring: bus}, tolerates: [loss]}
          answer: {consumes: {Ring: bus}, idempotent: true, tolerates: [loss]}
        """)
    #expect(report.contains("A write waits for no acknowledgment"))
    #expect(report.contains("which the spec tolerates"))
  }
}
