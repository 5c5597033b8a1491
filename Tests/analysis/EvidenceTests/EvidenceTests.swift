import Analysis
import Benchmarks
import Diagnostics
import Foundation
import JSONDocument
import Knowledge
import SystemModel
import Testing

@testable import Evidence

/// Analyzes small specs with the built-in knowledge base.
enum Sample {
  static let root = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent()

  static let knowledge: KnowledgeBase = {
    let folder = root.appending(path: "knowledge")
    let paths = (FileManager.default.enumerator(atPath: folder.path)?.compactMap { $0 as? String })
    let sources = (paths ?? []).filter { $0.hasSuffix(".yaml") }.sorted().compactMap { path in
      (try? String(contentsOf: folder.appending(path: path), encoding: .utf8)).map {
        KnowledgeSource(path: "knowledge/\(path)", file: SourceFile(name: path, text: $0))
      }
    }
    return KnowledgeBase.load(sources, schema: FactTypes.schema).0
  }()

  static func analysis(_ yaml: String) throws -> Analysis {
    let file = SourceFile(name: "system.yaml", text: yaml)
    let (description, problems) = SystemDescription.read(file)
    return Analyzer(knowledge: knowledge).analyze(
      try #require(description, "\(problems.map(\.message))"), in: file)
  }

  /// etcd in three regions, holding one lock.
  static let etcd = """
    dsdesign: 1
    system: {name: Keys}
    topology:
      regions: {a: {}, b: {}, c: {}}
      links:
        - {between: [a, b], rtt: 20ms, jitter: 0.1ms}
        - {between: [a, c], rtt: 40ms, jitter: 0.1ms}
        - {between: [b, c], rtt: 30ms, jitter: 0.1ms}
    services: {app: {runs_in: [a]}}
    stores:
      keys:
        product: etcd
        replicas: [a, b, c]
        latency: {flush: {p50: 1ms}}
    data: {value: {store: keys, class: configuration}}
    operations:
      put: {service: app, writes: [value], rate: 20/s, from: [a]}
    coordination:
      boss: {purpose: leader-election, store: keys, lease: {ttl: 1s}, fencing: none, protects: [keys]}
    """
}

@Suite struct EvidenceTests {
  @Test func `every scenario names protocols and parameters that exist`() {
    #expect(Sample.knowledge.scenarios.count > 5)
    for run in Sample.knowledge.scenarios.flatMap(\.runs) {
      #expect(ProtocolKind(rawValue: run.protocolName) != nil, "\(run)")
      for change in run.changes { #expect(ParameterChange(change) != nil, "\(change)") }
      let topic = Sample.knowledge.approaches.first { $0.id == run.topic }
      #expect(topic?.options.contains { $0.id == run.option } == true, "\(run)")
    }
  }

  @Test func `a tiny failover timeout is raised to a minimum`() throws {
    let text = Sample.etcd.replacing(
      "product: etcd", with: "product: etcd\n    failover: {timeout: 1ns}")
    let target = RunTarget(.store("keys", operation: "put"))
    let run = try RunBuilder(try Sample.analysis(text)).run(target).run
    #expect(run.settings.electionTimeout.lowerBound > 500_000)
    #expect(run.estimatedEvents > 100_000)
  }

  @Test func `a one-day failover timeout does not lengthen the warm-up`() throws {
    let text = Sample.etcd.replacing(
      "product: etcd", with: "guarantees: {replication: paxos}\n    failover: {timeout: 1d}")
    let target = RunTarget(.store("keys", operation: "put"))
    let run = try RunBuilder(try Sample.analysis(text)).run(target).run
    #expect(run.settings.electionTimeout.lowerBound > 3_600_000_000_000)
    #expect(run.load.warmUp <= 90_000_000_000)
  }

  @Test func `an etcd commit takes the nearest follower's round trip and its flush`() throws {
    let builder = RunBuilder(try Sample.analysis(Sample.etcd))
    let target = RunTarget(.store("keys", operation: "put"))
    let trial = Trial(target, seed: 1)
    let results = TrialRunner(builder).run([trial])
    let median = try #require(
      Metric.latency(from: "a", percent: 50).value(results.result(trial), nil))
    // 20 ms to b, 1 ms for its disk, and about 1 ms from the client through the service to the
    // leader.
    #expect((21.5...24).contains(median), "\(median)")
  }

  @Test func `etcd recovers about 1.2 seconds after its leader is killed`() throws {
    let builder = RunBuilder(try Sample.analysis(Sample.etcd))
    let trial = Trial(
      RunTarget(.store("keys", operation: "put")), [.leaderCrash], seed: 1, seeds: 15)
    let results = TrialRunner(builder).run([trial])
    let median = try #require(Metric.unavailable.value(results.result(trial), nil))
    #expect((1000...1550).contains(median), "\(median)")
  }

  @Test func `settings from the spec and the command line reach the model`() throws {
    let yaml = Sample.etcd.replacingOccurrences(
      of: "product: etcd",
      with: "product: etcd\n    settings: {heartbeat-interval: 50, election-timeout: 500}")
    let builder = RunBuilder(try Sample.analysis(yaml))
    let stated = try builder.run(RunTarget(.store("keys", operation: "put")))
    #expect(stated.run.settings.heartbeat == 50_000_000)
    #expect(stated.run.settings.electionTimeout == 450_000_000...950_000_000)
    let change = try #require(ParameterChange("election-timeout=300ms"))
    let set = try builder.run(
      RunTarget(.store("keys", operation: "put"), .raft, changes: [change]))
    #expect(set.run.settings.electionTimeout == 300_000_000...600_000_000)
  }

  @Test func `product defaults are reported as assumptions`() throws {
    func parameters(_ product: String) throws -> [ParameterInUse] {
      let yaml = Sample.etcd.replacingOccurrences(of: "product: etcd", with: product)
      return try RunBuilder(try Sample.analysis(yaml)).run(
        RunTarget(.store("keys", operation: "put"))
      ).parameters
    }
    let silent = try parameters("product: etcd")
    let stated = try parameters(
      "product: etcd\n    settings: {heartbeat-interval: 50, election-timeout: 500}")
    for name in ["heartbeat", "election timeout"] {
      #expect(silent.first { $0.name == name }?.assumption == "default of etcd", "\(name)")
      #expect(stated.first { $0.name == name }.map { $0.assumption == nil } == true, "\(name)")
    }
  }

  @Test(arguments: [("3.4.23", false), ("3.5.9", true)])
  func `the pre-vote default depends on the etcd version`(
    version: String, isAsking: Bool
  ) throws {
    let yaml = Sample.etcd.replacingOccurrences(
      of: "product: etcd", with: "product: etcd\n    version: \"\(version)\"")
    let target = RunTarget(.store("keys", operation: "put"))
    #expect(try RunBuilder(Sample.analysis(yaml)).run(target).run.settings.preVote == isAsking)
    let set = yaml.replacingOccurrences(
      of: "product: etcd", with: "product: etcd\n    settings: {pre-vote: \(!isAsking)}")
    #expect(try RunBuilder(Sample.analysis(set)).run(target).run.settings.preVote == !isAsking)
  }

  private func median(_ yaml: String) throws -> Double {
    let trial = Trial(RunTarget(.store("keys", operation: "put")), seed: 1, seeds: 2)
    let results = TrialRunner(RunBuilder(try Sample.analysis(yaml))).run([trial])
    return try #require(Metric.latency(from: "a", percent: 50).value(results.result(trial), nil))
  }

  @Test func `latency includes the store's processing time`() throws {
    let slower = Sample.etcd.replacingOccurrences(
      of: "latency: {flush: {p50: 1ms}}", with: "latency: {flush: {p50: 1ms}, write: {p50: 6ms}}")
    let more = try median(slower) - median(Sample.etcd)
    // The spec gives 6 ms instead of the default 0.5 ms.
    #expect((5...6).contains(more), "\(more)")
  }

  @Test func `the latency of a write-only operation excludes reads`() throws {
    let slow = Sample.etcd.replacingOccurrences(of: "flush: {p50: 1ms}", with: "flush: {p50: 40ms}")
    // A write takes 20 ms to the nearest member plus 40 ms for its disk. Reads need no flush.
    #expect(try median(slow) > 60)
    let reading = slow.replacingOccurrences(of: "writes: [value]", with: "reads: [value]")
    #expect(try median(reading) < 30)
  }

  @Test func `benchmarks use the store settings in the spec`() throws {
    let yaml = Sample.etcd.replacingOccurrences(
      of: "product: etcd",
      with: "product: etcd\n    settings: {heartbeat-interval: 50, election-timeout: 500}")
    let described = RunBuilder(try Sample.analysis(yaml)).described
    for kind in [ProtocolKind.raft, .multiPaxos, .flexiblePaxos] {
      let found = try #require(described[kind])
      #expect(found.store == "keys")
      #expect(found.settings.electionTimeout == 450_000_000...950_000_000)
      #expect(found.words.contains("disk flush 1 ms"), "\(found.words)")
    }
    #expect(described[.synchronous]?.deployment.nodes.count == 3)
  }

  @Test(arguments: ["flush", "flush=fast", "flush=-1ms", "copies=0", "copies=2ms", "colour=3", ""])
  func `an invalid parameter override is rejected`(text: String) {
    #expect(ParameterChange(text) == nil)
  }

  @Test(arguments: [
    "p50@eu/a", "p99@us", "messages", "bytes", "round_trips", "flushes", "metadata_bytes",
    "unavailable_median", "unavailable_longest", "answered@us", "harm:lost-writes",
    "noticed_first", "noticed_by_majority", "noticed_by_all",
  ])
  func `a metric round-trips through its ID`(id: String) {
    #expect(Metric(id: id)?.id == id)
  }

  @Test(arguments: [(999.4, "999 ms"), (999.6, "1 s"), (1_260, "1.3 s"), (0.42, "0.42 ms")])
  func `times are rounded before their unit is chosen`(milliseconds: Double, text: String) {
    #expect(MetricValue.time(milliseconds) == text)
  }

  @Test func `merged shards equal a single run of all seeds`() throws {
    let built = try RunBuilder(try Sample.analysis(Sample.etcd)).run(
      RunTarget(.coordination("boss")))
    func report(_ seeds: [UInt64]) -> SimulationReport {
      SimulationReport(
        title: "boss", nodes: built.run.nodeNames, faults: "", parameters: built.parameters,
        required: [.staleEffects], command: "dsdesign simulate", kind: built.run.kind,
        costs: built.run.costs(),
        figures: SeedRuns.run(seeds) { built.injecting([.leaderPause], seed: $0) })
    }
    let whole = report([1, 2, 3, 4])
    let parts = try [report([1, 3]), report([2, 4])].map { part in
      let text = JSONWriter.text(part.json, pretty: true)
      let (value, _) = JSONReader.read(SourceFile(name: "part.json", text: text))
      let json = try #require(value)
      return try #require(SimulationReport(json: json))
    }
    let merged = SimulationReport(
      title: whole.title, nodes: whole.nodes, faults: whole.faults, parameters: whole.parameters,
      required: whole.required, command: whole.command, kind: whole.kind,
      costs: parts[1].costs, figures: parts[0].figures + parts[1].figures)
    #expect(merged.text == whole.text)
    #expect(whole.text.contains("an operation takes"))
    #expect(JSONWriter.text(merged.json) == JSONWriter.text(whole.json))
  }

  @Test(arguments: [
    ("- {at: 5s, for: 2s, crash: leader}", ""),
    ("- {at: 5s, for: 2s, partition: [[a], [b, c]]}", ""),
    ("- {at: 5s, crash: d}", "this simulation has no nodes or clients in 'd'"),
    ("- {at: 5, crash: leader}", "a duration needs a number and a unit, such as 5s or 200ms"),
    ("- {at: 5s, crahs: leader}", "unknown key 'crahs' in a fault"),
    ("- {at: 5s}", "this fault has no type"),
    ("{at: 5s, crash: leader}", "a fault schedule must be a list of faults"),
  ])
  func `a fault schedule is parsed or rejected with a diagnostic`(text: String, message: String)
    throws
  {
    let built = try RunBuilder(try Sample.analysis(Sample.etcd)).run(
      RunTarget(.store("keys", operation: "put")))
    let file = FaultScheduleFile(
      SourceFile(name: "faults.yaml", text: text), for: built.run.deployment)
    if message.isEmpty {
      #expect(file.diagnostics.isEmpty && file.faults.count == 1, "\(file.diagnostics)")
    } else {
      #expect(file.diagnostics.first?.message == message)
    }
  }

  @Test(arguments: ["x", "a:b", "lease-pause:boss:one"])
  func `a malformed counterexample ID is rejected`(text: String) {
    #expect(CounterexampleID(text) == nil)
  }
}
