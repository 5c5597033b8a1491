import Knowledge
import SystemGraph
import SystemModel
import Testing

@testable import Analysis

@Suite struct FaultMatrixTests {
  private func analysis(_ text: String) throws -> Analysis {
    try analyze(
      "topology: {regions: {r: {zones: [a, b, c]}}}\n\(text)", with: ProjectKnowledge.base)
  }

  private func effects(_ analysis: Analysis, _ name: String, _ kind: ComponentFault.Kind) throws
    -> [String: FaultEffect]
  {
    let graph = analysis.graph
    let node: ComponentNode? = graph.store(name) ?? graph.service(name)
    let row = analysis.faultMatrix.effects(of: ComponentFault(try #require(node), kind))
    return Dictionary(uniqueKeysWithValues: row.map { ($0.operation.name, $0.effect) })
  }

  private func chain(inner: String, outer: String) throws -> Analysis {
    try analysis(
      """
      services: {web: {}, prices: {}, rates: {external: true}}
      operations:
        show: {service: web, calls: prices, timeout: 5s\(outer)}
        home: {service: web}
        quote: {service: prices, calls: rates\(inner)}
      """)
  }

  @Test func `an outage stops at an optional dependency`() throws {
    let required = try effects(chain(inner: "", outer: ""), "rates", .down)
    #expect(required.mapValues(\.state) == ["quote": .down, "show": .down])
    #expect(required["show"]?.path == ["rates", "quote", "show"])
    let optional = try effects(chain(inner: "", outer: ", optional: [prices]"), "rates", .down)
    #expect(optional.mapValues(\.state) == ["quote": .down, "show": .degraded])
  }

  @Test(arguments: [
    ("none", "none", FaultEffect.State.blocked), ("none", "1s", .degraded), ("none", "5s", .down),
    ("1s", "none", .degraded), ("10s", "none", .down),
  ])
  func `a fallback helps with a hang only if a timeout fires in time`(
    inner: String, outer: String, state: FaultEffect.State
  ) throws {
    let found = try chain(
      inner: ", call_timeout: \(inner)", outer: ", fallback: true, call_timeout: \(outer)")
    #expect(try effects(found, "rates", .hangs)["show"]?.state == state)
    let isReported = found.findings.contains { $0.rule.id == "missing-call-timeout" }
    #expect(isReported == [inner, outer].contains("none"))
  }

  @Test func `an omitted call timeout leaves the wait unknown`() throws {
    let found = try effects(chain(inner: "", outer: ", fallback: true"), "rates", .hangs)
    #expect(found.mapValues(\.state) == ["quote": .waits, "show": .waits])
  }

  @Test(arguments: [("1s", false), ("10s", true), ("none", true)])
  func `waiting requests can take the workers of other operations`(timeout: String, stops: Bool)
    throws
  {
    let found = try analysis(
      """
      services: {api: {instances: 2, concurrency: 10}, geo: {external: true}}
      operations:
        locate: {service: api, rate: 10/s, calls: geo, call_timeout: \(timeout)}
        list: {service: api, rate: 20/s, duration: 20ms}
      """)
    #expect(try effects(found, "geo", .hangs)["list"]?.amplifier == (stops ? .workers : nil))
    #expect(try effects(found, "geo", .down)["list"] == nil)
  }

  @Test func `a health check makes an optional store required, also in the failure table`() throws {
    func spec(checks: String) throws -> Analysis {
      try analysis(
        """
        services: {web: {runs_in: [r/a, r/b], instances: 4, health_check: {checks: [\(checks)]}}}
        stores:
          db: {product: etcd, replicas: [r/a, r/b, r/c]}
          kv: {product: redis, replicas: [r/a]}
        data: {page: {store: db}, flag: {store: kv}}
        operations: {show: {service: web, reads: [page, flag], optional: [kv]}}
        """)
    }
    func stopsWithNode(_ analysis: Analysis) -> Bool {
      analysis.numbers.operations[0].singlePoints.contains { $0.component == "kv" }
    }
    let (checked, unchecked) = (try spec(checks: "db, kv"), try spec(checks: "db"))
    #expect(try effects(checked, "kv", .down)["show"]?.amplifier == .healthCheck)
    #expect(try effects(unchecked, "kv", .down)["show"]?.state == .degraded)
    #expect(stopsWithNode(checked) && !stopsWithNode(unchecked))
  }

  @Test(arguments: [("15s", true), ("60s", false)])
  func `a holder stops if the failover of the lock store outlasts its margin`(
    ttl: String, stops: Bool
  ) throws {
    let found = try analysis(
      """
      stores:
        locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c], failover: {timeout: 20s}}
      coordination: {leader: {purpose: leader-election, store: locks, lease: {ttl: \(ttl), renew_every: 5s}}}
      operations: {run: {holds: leader}}
      """)
    #expect(
      try effects(found, "locks", .leaderIsolated)["run"]?.amplifier == (stops ? .lease : nil))
    #expect(try effects(found, "locks", .down)["run"]?.state == .down)
    #expect(found.findings.contains { $0.rule.id == "lease-shorter-than-store-failover" } == stops)
  }

  @Test(arguments: [("true", FaultEffect.State.stale), ("false", .paused)])
  func `an isolated leader serves stale reads only if it reads locally`(
    local: String, state: FaultEffect.State
  ) throws {
    let found = try analysis(
      """
      stores:
        kv: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: raft, fails_over: majority, local_reads: \(local)}}
      data: {entry: {store: kv}}
      operations: {get: {reads: [entry], reads_from: leader}}
      """)
    #expect(try effects(found, "kv", .leaderIsolated)["get"]?.state == state)
  }

  @Test func `a fault spreads around a call cycle, and a long path is shortened`() throws {
    let count = 30
    let services = (0..<count).map { "s\($0): {}" }.joined(separator: ", ")
    let operations = (0..<count).map { "o\($0): {service: s\($0), calls: s\(($0 + 1) % count)}" }
    let found = try effects(
      analysis("services: {\(services)}\noperations: {\(operations.joined(separator: ", "))}"),
      "s0", .down)
    #expect(found.count == count && found.values.allSatisfy { $0.state == .down })
    #expect(found.values.allSatisfy { $0.path.count <= 8 && $0.path.first == "s0" })
  }

  @Test func `an urgent job waits for the batch divided among the workers`() throws {
    let found = try analysis(
      """
      services: {worker: {instances: 2, concurrency: 5}}
      stores: {jobs: {product: sidekiq, role: broker}}
      operations:
        plan: {every: 1d, fan_out: 1000, publishes: {Due: {to: jobs}}}
        rebuild: {service: worker, consumes: {Due: {from: jobs}}, duration: 2s}
        notify: {service: worker, consumes: {Asked: {from: jobs}}, requirements: {latency: {p99: 30s}}}
      """)
    let waits = found.budgets.budgets.filter { $0.kind.rawValue == "burst-wait" }
    #expect(waits.map(\.demand.low) == [200] && waits.map(\.subject.name) == ["notify"])
  }
}
