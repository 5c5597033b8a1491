import Knowledge
import SystemGraph
import SystemModel
import Testing

@testable import Analysis

/// The advice for a store that lacks redundancy is a listed layout that works, or a choice.
struct LayoutAdviceTests {
  private static let brokers = ["kafka", "msk", "sqs", "rabbitmq"]
  private static let products =
    brokers + [
      "postgresql", "mysql", "rds-postgresql", "rds-mysql", "aurora", "cloud-sql", "redis",
      "elasticache", "dynamodb", "mongodb",
      "cassandra", "etcd", "cockroachdb", "spanner", "patroni", "cometbft",
    ]

  private func analysis(
    _ product: String, requiring requirements: String, regions: Int = 4, replicas: String = "r1/a"
  ) throws -> Analysis {
    let topology = (1...regions).map { "r\($0): [a, b, c, d]" }.joined(separator: ", ")
    let use =
      Self.brokers.contains(where: product.hasPrefix)
      ? "operations: {send: {publishes: {Sent: {to: db}}}}"
      : "data: {notes: {store: db, class: other}}\noperations: {save: {writes: [notes], idempotent: true}}"
    return try analyze(
      """
      requirements: {\(requirements)}
      topology: {regions: {\(topology)}}
      stores: {db: {product: \(product), replicas: [\(replicas)]}}
      \(use)
      """, with: ProjectKnowledge.base)
  }

  private func results(of analysis: Analysis, after change: LayoutChange, and more: [SpecEdit] = [])
    throws
    -> [StatedRequirement]
  {
    let edited = try #require(SpecEditor(analysis.facts.file).applying(change.edits + more))
    let (spec, file) = try #require(edited.read(editing: analysis.description))
    return Analyzer(knowledge: analysis.knowledge).analyze(spec, in: file).requirements.stated
  }

  /// What the vendors document, independently of the catalog.
  private func isImpossible(_ product: String, surviving level: String, losing loss: String) -> Bool
  {
    let asynchronous = ["rds-postgresql", "rds-mysql", "aurora", "cloud-sql", "msk"]
    return loss == "none"
      && (["redis", "elasticache"].contains(product)
        || level == "region" && asynchronous.contains(product))
      || level == "region" && ["sqs", "rabbitmq"].contains(product)
  }

  @Test(arguments: products, ["node", "zone", "region"])
  func `the advised layout meets the requirements, unless the product has none`(
    product: String, level: String
  ) throws {
    for loss in ["none", "1h"] {
      let before = try analysis(product, requiring: "survive: \(level), data_loss: \(loss)")
      let choice = before.choices.first?.first?.choice
      #expect(
        (choice != nil) == isImpossible(product, surviving: level, losing: loss),
        "data_loss: \(loss)")
      if let choice {
        #expect(choice.options.count > 1)
        for option in choice.options {
          guard let change = option.advice.layout else { continue }
          let relaxed = option.gives.map {
            SpecEdit(["requirements", $0.rawValue], to: $0 == .survive ? "zone" : nil)
          }
          let missed = try results(of: before, after: change, and: relaxed).filter {
            !$0.conclusion.holds
          }
          #expect(
            missed.isEmpty, "\(option.summary.text) \(missed.map(\.reason))"
          )
        }
      } else if !before.requirements.stated.allSatisfy(\.conclusion.holds) {
        let change = try #require(
          before.findings.flatMap(\.advice).compactMap(\.layout).first, "data_loss: \(loss)")
        let missed = try results(of: before, after: change).filter { !$0.conclusion.holds }
        #expect(missed.map(\.reason) == [], "data_loss: \(loss) after \(change.edits.map(\.text))")
      }
    }
  }

  @Test(arguments: ["dynamodb", "etcd", "patroni"])
  func `a layout that needs a third region is a choice`(product: String) throws {
    let before = try analysis(product, requiring: "survive: region, data_loss: none", regions: 2)
    let option = try #require(before.choices.first?.first?.choice?.options.first)
    #expect(Set(option.advice.layout?.places.map(\.region) ?? []).count == 3)
  }

  @Test func `a service without a listed layout is told the property`() throws {
    let advice = try analysis("neon", requiring: "survive: region", replicas: "r1")
      .findings.flatMap(\.advice)
    #expect(advice.contains { $0.text.text.contains("a replica in another region") })
    #expect(advice.allSatisfy { $0.layout == nil })
  }

  @Test func `the layout of a lock store meets the requirements of the lock's holders`() throws {
    let before = try analyze(
      """
      topology: {regions: {r1: [a, b, c], r2: [a], r3: [a]}}
      stores: {db: {product: etcd, replicas: [r1/a, r1/b, r2/a]}}
      coordination: {turn: {purpose: mutual-exclusion, store: db, lease: 60s}}
      operations: {work: {holds: turn, requirements: {survive: region}}}
      """, with: ProjectKnowledge.base)
    let change = try #require(before.findings.flatMap(\.advice).compactMap(\.layout).first)
    #expect(Set(change.places.map(\.region)).count == 3)
  }

  @Test func `a layout keeps the nodes that the store has`() throws {
    let before = try analysis("aurora", requiring: "survive: region", replicas: "r1/a, r1/b, r1/c")
    let change = try #require(before.findings.flatMap(\.advice).compactMap(\.layout).first)
    #expect(change.places.map(\.description) == ["r1/a", "r1/b", "r1/c", "r2/a"])
  }

  @Test(arguments: [
    (
      "kafka, settings: {replication.factor: 3, min.insync.replicas: 2}", "tolerate_faults: 2",
      "r1/a, r1/b, r1/c", "replication.factor: 5"
    ),
    ("patroni, settings: {ttl: 120}", "survive: node, recovery_time: 1m", "r1/a", "ttl: 30"),
  ])
  func `a setting that would defeat the layout changes with it`(
    product: String, requirements: String, replicas: String, edit: String
  ) throws {
    let before = try analysis(product, requiring: requirements, replicas: replicas)
    let change = try #require(before.findings.flatMap(\.advice).compactMap(\.layout).first)
    #expect(change.edits.contains { $0.text.hasSuffix(edit) })
    #expect(try results(of: before, after: change).allSatisfy(\.conclusion.holds))
  }

  @Test func `a store that has the layout is told only about its unsafe setting`() throws {
    let settings =
      "replication.factor: 3, min.insync.replicas: 2, offsets.topic.replication.factor: 1"
    let before = try analysis(
      "kafka, settings: {\(settings)}", requiring: "survive: zone", replicas: "r1/a, r1/b, r1/c")
    #expect(before.findings.flatMap(\.advice).allSatisfy { $0.layout == nil })
  }
}
