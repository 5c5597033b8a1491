import Foundation
import SystemModel
import TestScale
import Testing

@testable import Analysis
@testable import Evidence
@testable import Knowledge

/// A counterexample demonstrates its finding, and the same run passes with the fix.
@Suite struct CounterexampleLawTests {
  private static let rules = Sample.knowledge.findings.filter { $0.counterexample != nil }

  /// Settings that no model reads. For these, the run applies the fix that the rule describes.
  private static let unread = [
    "survival_goal", "serial_consistency", "appendonly", "readPreference",
  ]

  private static func scenario(_ rule: FindingRule) -> Scenario? {
    Sample.knowledge.scenarios.first { $0.id == rule.counterexample }
  }

  @Test(
    arguments: rules.filter { scenario($0)?.counterexample?.checkedProperties.isEmpty == true }.map(
      \.id))
  func `the specified design has the violation, and the fixed design does not`(id: String) throws {
    let rule = try #require(Self.rules.first { $0.id == id })
    let file = try #require(rule.examples.file)
    let examples = rule.examples.caught + rule.examples.presumed
    #expect(!examples.isEmpty)
    // Other rules do not affect a run.
    var knowledge = Sample.knowledge
    knowledge.findings = [rule]
    for (place, node) in examples.enumerated() {
      let description = try #require(
        SystemDescription.decode(ExampleRunner.addingRequiredKeys(node), in: file).0)
      let analysis = Analyzer(knowledge: knowledge).analyze(description, in: file)
      let finding = try #require(analysis.findings.first { $0.rule.id == id })
      let name = CounterexampleID(scenario: id, subject: finding.subject.name, seed: 1)
      guard let shown = try? CounterexampleSearch(analysis).replay(name) else {
        Issue.record("example \(place + 1) has no run")
        continue
      }
      let told = Comment(rawValue: "example \(place + 1): \(shown.text)")
      let (harm, left) = (shown.specified.violations, shown.fixed.violations)
      #expect(harm > 0 && left == 0, told)
      let tones = (shown.specified.events.map(\.tone), shown.fixed.events.map(\.tone))
      #expect(tones.0.contains(.harm) && !tones.1.contains(.harm), told)
      let faults = (shown.specified.fault, shown.fixed.fault)
      #expect(faults.0 == faults.1, told)
      #expect((3...5).contains(tones.0.count) && (2...5).contains(tones.1.count), told)
      // If the fix is a setting, the run must use that setting.
      let settings = finding.subject.kind == .coordination ? [] : finding.remedy?.changes ?? []
      for change in settings where !Self.unread.contains(change.setting) {
        #expect(shown.remedy.contains(change.setting), told)
      }
    }
  }

  @Test(arguments: rules.filter { $0.instead.cases.contains { $0.label != nil } }.map(\.id))
  func `every fix that a rule names removes the violation from its run`(id: String) throws {
    let rule = try #require(Self.rules.first { $0.id == id })
    let file = try #require(rule.examples.file)
    let run = try #require(Self.scenario(rule)?.counterexample)
    var knowledge = Sample.knowledge
    knowledge.findings = [rule]
    let description = try #require(
      SystemDescription.decode(ExampleRunner.addingRequiredKeys(rule.examples.caught[0]), in: file)
        .0)
    let analysis = Analyzer(knowledge: knowledge).analyze(description, in: file)
    let context = try ScenarioContext(
      analysis, subject: #require(analysis.findings.first).subject.name,
      fault: #require(InjectedFault(rawValue: run.fault)),
      kind: #require(SimulatedViolation(rawValue: run.harm)),
      seed: 1, changes: [])
    let scenario = try #require(context.scenario(run.part))
    for name in rule.instead.cases.compactMap(\.label) {
      let remedy = try #require(Protection(rawValue: name), "\(name)")
      #expect(scenario.run(with: scenario.specified.union([remedy]))?.violations == 0, "\(name)")
    }
  }

  @Test func `few rules lack a counterexample, and each gives a reason`() {
    let without = Self.rules.filter { Self.scenario($0)?.counterexample == nil }
    #expect(without.count <= 3, "\(without.map(\.id))")
    for rule in without { #expect(Self.scenario(rule)?.cannotShow != nil, "\(rule.id)") }
  }

  private static let shop = """
    dsdesign: 1
    system: {name: Shop}
    topology:
      regions: {east: {zones: [a, b, c]}, west: {zones: [a]}}
      pauses: {max: 2s}
    services:
      bank: {external: true, latency: {p50: 1s, p99: 6s}}
    stores:
      db:
        product: postgresql
        settings: {synchronous_standby_names: ""}
        replicas: [east/a, east/b, west/a]
        failover: {mode: automatic, timeout: 10s, fencing: none, cross_region: true}
      keys: {product: etcd, role: coordination, replicas: [east/a, east/a, east/b]}
      bus: {product: kafka, role: broker, replicas: [east/a, east/b, east/c]}
    data:
      order: {store: db, class: order}
      tags: {store: db, type: set, conflict: last-writer-wins}
    operations:
      buy:
        steps: [{do: book, writes: [order]}, {do: charge, calls: bank}]
        publishes: {Bought: {to: bus, via: dual-write}}
        progress: memory
        timeout: 2s
        rate: 50/s
      edit: {reads: [order], writes: [order], guard: none, idempotent: false, retries: 1}
      look: {reads: [order], reads_from: follower}
    coordination:
      boss: {purpose: leader-election, store: keys, lease: {ttl: 1s}, fencing: none, protects: [db]}
    """

  private func replay(_ id: String, _ yaml: String = shop, set: String? = nil) throws
    -> Counterexample
  {
    let changes = set.flatMap { ParameterChange($0) }.map { [$0] } ?? []
    let analysis = yaml == Self.shop ? try Self.unfixed.get() : try Sample.analysis(yaml)
    return try CounterexampleSearch(analysis).replay(
      #require(CounterexampleID(id)), changes: changes)
  }

  private static let unfixed = SharedFixture { try Sample.analysis(shop) }

  @Test func `a replay on the fixed spec has no violation`() throws {
    let edits = [
      ("names: \"\"", "names: \"ANY 1 (s1, s2)\""),
      ("fencing: none, cross", "fencing: lease, cross"),
      ("region: true", "region: false"), ("east/a, east/a, east/b", "east/a, east/b, east/c"),
      ("last-writer-wins", "merge"), ("dual-write", "outbox"), ("memory", "durable"),
      ("guard: none", "guard: compare-and-set"),
      ("idempotent: false", "idempotent: true"), ("follower", "leader"),
      ("store: keys, lease: {ttl: 1s}, fencing: none", "store: db, scope: session"),
    ]
    let yaml = edits.reduce(Self.shop) { $0.replacingOccurrences(of: $1.0, with: $1.1) }
    let fixed = CounterexampleSearch(try Sample.analysis(yaml))
    for id in [
      "async-failover:db", "split-brain:db", "far-promotion:db", "zone-outage:keys",
      "last-writer:tags", "dual-write-crash:buy", "saga-crash:buy", "race:edit", "answer-lost:edit",
      "stale-read:look", "lease-pause:boss",
    ] {
      let before = try replay("\(id):1").specified.violations
      let after = try fixed.replay(#require(CounterexampleID("\(id):1"))).specified.violations
      #expect(before > 0 && after == 0, "\(id)")
    }
  }

  @Test func `split-brain writes occur after the second leader takes over`() throws {
    let trace = try replay("split-brain:db:1").specified
    let takeover = try #require(trace.events.first { $0.text.hasSuffix("becomes leader") })
    let accepted = try #require(trace.events.first { $0.text.hasPrefix("still acts as leader") })
    #expect(takeover.time < accepted.time && takeover.lane != accepted.lane)
  }

  @Test(arguments: ["far-promotion:db:1", "needless-failover:db:1"])
  func `a spurious failover loses the preceding writes`(id: String) throws {
    let lines = try replay(id).trace
    #expect(lines[1].hasSuffix("acknowledges writes 1–3"), "\(lines)")
    #expect(lines[2].hasSuffix("becomes leader, without writes 1–3"), "\(lines)")
    #expect(lines[2].contains("(west/a)") == id.hasPrefix("far") && lines.count == 5, "\(lines)")
  }

  @Test func `the second run uses the recommended setting, or else the described fix`() throws {
    let strict = Self.shop.replacingOccurrences(
      of: "rate: 50/s", with: "rate: 50/s\n    requirements: {data_loss: none}")
    let set = try replay("async-failover:db:1", strict)
    #expect(set.remedy.contains("synchronous_standby_names: ANY 1") && set.fixed.violations == 0)
    #expect(set.fixed.model != set.specified.model)
  }

  @Test func `a scenario that the model checker covers replays its trace`() throws {
    let found = try replay("race:edit:1")
    #expect(found.isModelChecked && found.kind == .lostUpdates)
    #expect(found.trace.count { $0.contains("edit (B) reads order") } == 1)
    #expect(found.remedy == "operations.edit.guard: row-lock" && found.fixed.violations == 0)
    #expect(throws: RunError.self) { try replay("late-fill:look:1") }
  }

  @Test func `runs use the specified observers and caches`() throws {
    let yaml = """
      dsdesign: 1
      system: {name: Stated}
      topology: {regions: {east: {zones: [a, b, c]}}}
      stores:
        db: {product: mysql, replicas: [east/a, east/b, east/c], failover: {mode: automatic}}
        fast: {product: redis, role: cache, replicas: [east/a, east/b]}
      data: {order: {store: db}, page: {store: fast}}
      operations:
        show: {reads: [page], requirements: {session: [read-your-writes]}}
      failure_detection:
        watch: {watches: db, interval: 1s, missed: 3, observers: 3, quorum_of_observers: true}
      """
    #expect(try replay("needless-failover:watch:1", yaml).trace[0].contains("most observers"))

    #expect(try replay("own-write:show:1", yaml).specified.lanes.last == "fast")
  }

  @Test(arguments: [
    ("stale-holder:boss:1", "pause=500ms", 0), ("stale-holder:boss:1", "pause=5s", 1),
    ("stale-holder:boss:1", "term=1h", 1), ("lease-pause:boss:1", "term=1h", 0),
    ("lock-expires:boss:1", "term=5s", 1),
  ])
  func `a lease expires only if the pause lasts as long as its term`(
    id: String, set: String, violations: Int
  ) throws {
    #expect(try replay(id, set: set).specified.violations == violations)
  }

  @Test(arguments: [("none", 1), ("token", 0)])
  func `a holder that no operation describes is replayed too`(fencing: String, violations: Int)
    throws
  {
    let yaml = """
      dsdesign: 1
      system: {name: Planner}
      operations: {idle: {}}
      automation: {planner: {instances: 2, fencing: \(fencing)}}
      """
    let example = try replay("stale-holder:planner:1", yaml, set: "pause=5s")
    #expect(example.specified.violations == violations && example.fixed.violations == 0)
  }

  @Test func `a parameter is either applied or rejected`() throws {

    #expect(try replay("async-failover:db:1", set: "lag=5s").specified.fault.contains("for 5 s"))
    #expect(throws: RunError.self) { try replay("race:edit:1", set: "flush=1ms") }
  }
}
