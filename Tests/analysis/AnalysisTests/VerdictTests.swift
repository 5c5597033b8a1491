import Analysis
import Knowledge
import SystemModel
import Testing
import Verification

struct VerdictTests {
  private func analysis(_ spec: String) throws -> Analysis {
    try analyze(
      "topology: {regions: {e: [a, b, c]}}\n" + spec, with: ProjectKnowledge.base)
  }

  private func reader(settings: String, requirements: String) -> String {
    """
    stores: {db: {product: etcd, replicas: [e/a, e/b, e/c], settings: {\(settings)}}}
    data: {item: {store: db}}
    operations: {get: {reads: [item], requirements: {\(requirements)}}}
    """
  }

  @Test func `a broken requirement is high, and its cause is data`() throws {
    let analysis = try analysis(
      reader(settings: "serializable: true", requirements: "consistency: linearizable"))
    let finding = try #require(analysis.findings.first)
    let cause = analysis.diagnosis(of: finding)
    #expect(finding.rule.severity == .high && Verdict(analysis).status == .notReady)
    #expect(cause.component == "db" && cause.requirement == .consistency)
    #expect(cause.setting?.hasPrefix("stores.db.settings.") == true)
  }

  @Test func `a requirement that holds is clear`() throws {
    let spec = reader(settings: "serializable: false", requirements: "consistency: linearizable")
    #expect(Verdict(try analysis(spec)).isClear)
  }

  @Test func `an undecided requirement is named`() throws {
    let verdict = Verdict(
      try analysis(
        """
        stores: {db: {product: etcd}}
        data: {item: {store: db}}
        operations: {get: {reads: [item], requirements: {survive: zone}}}
        """))
    #expect(verdict.status == .incomplete)
    #expect(verdict.undecided.map(\.name) == ["survive"])
  }

  @Test(arguments: [
    ("", true), (", replicas: [e/a]", false), (", settings: {replication.factor: 1}", false),
  ])
  func `a single copy is to verify only if the spec omits the replicas`(
    keys: String, isPresumed: Bool
  )
    throws
  {
    let findings = try analysis(
      """
      stores: {bus: {product: kafka\(keys)}}
      operations: {send: {publishes: {Paid: bus}, requirements: {data_loss: none}}}
      """
    ).findings.filter { $0.rule.id == "one-copy-not-flushed" }
    #expect(findings.map(\.isPresumed) == [isPresumed])
  }

  @Test(arguments: ["3", "'3'", "\"3\""])
  func `a count of retries may be quoted`(count: String) throws {
    let operations = try analysis("operations: {get: {retries: \(count)}}").facts.graph.operations
    #expect(operations[0].value.retries?.value.attempts?.value == .atMost(4))
  }

  @Test(arguments: ["sqs", "sqs-fifo", "pubsub", "kafka, shards: 8"], ["none", "customer"])
  func `a publisher's ordering has the findings that its consumer's would have`(
    broker: String, key: String
  ) throws {
    func rules(publisher: String, consumer: String) throws -> [String] {
      try analysis(
        """
        stores: {bus: {product: \(broker)}}
        operations:
          send: {publishes: {Changed: {to: bus, key: \(key)}}, requirements: {\(publisher)}}
          apply: {consumes: {Changed: bus}, requirements: {\(consumer)}}
        """
      ).findings.filter { $0.rule.category == "ordering-not-guaranteed" }.map(\.rule.id)
    }
    let order = "ordering: per-key"
    let expected = try rules(publisher: "", consumer: order)
    #expect(try rules(publisher: order, consumer: "") == expected)
    #expect(try rules(publisher: order, consumer: "ordering: none").isEmpty)
    if broker == "sqs" { #expect(!expected.isEmpty) }
  }

  @Test func `a rare backup threatens the RPO, and not the RTO`() throws {
    let analysis = try analysis(
      """
      stores: {db: {product: rds-postgres, replicas: [e/a], backups: {every: 1d, point_in_time: false, restore_takes: 9m}}}
      data: {item: {store: db}}
      operations: {put: {writes: [item], requirements: {data_loss: 5m, recovery_time: 30m}}}
      """)
    #expect(Verdict(analysis).failing.map(\.name) == ["data_loss"])
  }

  @Test func `an undecided requirement names the location that it needs`() throws {
    func verdict(service: String) throws -> Verdict {
      try Verdict(
        analysis(
          """
          services: {api: {instances: 3\(service)}}
          stores: {db: {product: etcd, replicas: [e/a, e/b, e/c]}}
          data: {item: {store: db}}
          operations: {get: {service: api, reads: [item], requirements: {survive: zone}}}
          """))
    }
    #expect(try verdict(service: "").undecided.map(\.name) == ["survive"])
    #expect(try verdict(service: ", runs_in: [e/a, e/b]").undecided.isEmpty)
  }

  private func findings(_ store: String, at replicas: String) throws -> [Finding] {
    try analysis(
      """
      stores: {main: {product: \(store), replicas: [\(replicas)]}}
      data: {item: {store: main}}
      operations: {put: {writes: [item], requirements: {survive: zone}}}
      """
    ).findings
  }

  @Test func `the zones of a regional service count as its region`() throws {
    // These depend on a setting for their zone redundancy.
    let settings = [
      "azure-blob": "redundancy: ZRS", "cosmosdb": "isZoneRedundant: true",
      "pinecone": "multi_zone: true",
    ]
    var regional: Set<String> = []
    for product in ProjectKnowledge.base.products.filter(\.hidesNodes).map(\.id) {
      let store = "\(product), settings: {\(settings[product] ?? "")}"
      let expected = try findings(store, at: "e")
      if expected.contains(where: { $0.rule.id == "kept-in-one-zone" }) { continue }
      regional.insert(product)
      for zones in ["e/a", "e/a, e/b", "e/a, e/b, e/c"] {
        let found = try findings(store, at: zones)
        #expect(found.map(\.fingerprint) == expected.map(\.fingerprint), "\(product) in \(zones)")
      }
    }
    #expect(regional.isSuperset(of: ["sqs", "s3"] + settings.keys))
  }

  @Test(arguments: [
    "s3, settings: {storage-class: ONEZONE_IA}", "azure-blob", "cosmosdb", "pinecone", "rds",
    "cosmosdb, settings: {zone_redundant: false}",
  ])
  func `one zone does not survive its loss without known zone redundancy`(store: String) throws {
    #expect(try findings(store, at: "e/a").contains { $0.rule.id == "single-node-must-survive" })
  }

  @Test func `one location of a regional service can serve a stale read`() throws {
    let analysis = try analysis(
      """
      stores: {db: {product: dynamodb, replicas: [e]}, bus: {product: sqs}}
      data: {refund: {store: db, class: money}}
      operations:
        ask: {writes: [refund], publishes: {Asked: bus}}
        pay: {consumes: {Asked: bus}, reads: [refund], writes: [refund]}
      """)
    #expect(analysis.findings.contains { $0.rule.id == "read-your-writes" })
  }

  @Test func `no check holds for an effect whose duplicates are only tolerated`() throws {
    let analysis = try analysis(
      """
      services: {sms: {external: true, idempotency_keys: false}}
      operations: {notify: {calls: sms, retries: 3, tolerates: [duplicate]}}
      """)
    #expect(!analysis.verification.checks.contains { $0.property == .atMostOnce })
  }
}
