import Knowledge
import SystemModel
import Testing

@testable import Analysis

@Suite struct MarginTests {
  private func analysis(_ text: String, topology: String = "") throws -> Analysis {
    try analyze(
      "topology: {regions: {r: {zones: [a, b, c]}}\(topology)}\n\(text)",
      with: ProjectKnowledge.base)
  }

  private func timing(_ analysis: Analysis) -> [Finding] {
    analysis.findings.filter {
      ["lease-timing", "failover-too-aggressive"].contains($0.rule.category)
    }
  }

  @Test(arguments: [
    (30, 10, 20, 1, 10), (30, 15, 15, 0, 0), (15, 2, 13, 6, 12), (30, 60, 0, -1, 0),
    (107, 26, 81, 3, 78),
  ])
  func `the margins follow from the limit and the interval`(
    limit: Int, interval: Int, pause: Int, toleratedLosses: Int, outage: Int
  ) {
    let timer = RenewalTimer(limit: .seconds(limit), interval: .seconds(interval))
    #expect(timer.pause == .seconds(pause))
    #expect(timer.toleratedLosses == toleratedLosses)
    #expect(timer.outage == .seconds(outage))
  }

  @Test func `adjusted values satisfy all demands, and exist unless the RTO forbids them`() {
    for limit in [1, 6, 15, 45, 600] {
      for interval in [1, 7, 30] {
        for silence in [0, 10, 95, 400] {
          for hasDeadline in [false, true] {
            var timer = RenewalTimer(limit: .seconds(limit), interval: .seconds(interval))
            if hasDeadline { timer.deadline = timer.limit * RenewalTimer.deadlineShare }
            var demands = RenewalTimer.Demands(
              pause: .seconds(silence), outage: .seconds(silence / 2))
            let safe = timer.adjusted(to: demands, isCounted: false)
            #expect(safe?.satisfies(demands) == true, "\(timer), \(demands)")
            demands.longestLimit = .seconds(silence)
            #expect(timer.adjusted(to: demands, isCounted: false) == nil)
          }
        }
      }
    }
  }

  @Test func `the default timers of common products get no stated finding`() throws {
    let found = try analysis(
      """
      services: {operator: {instances: 2}, consumers: {instances: 6, capacity: {cold_start: 2m}}}
      stores:
        api: {product: kubernetes-lease, role: coordination, replicas: [r/a, r/b, r/c]}
        dcs: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}
        db: {product: patroni, replicas: [r/a, r/b, r/c], depends_on: [dcs]}
      coordination:
        controller: {purpose: leader-election, store: api, lease: {ttl: 15s, renew_every: 2s, clock: local}}
        primary: {purpose: leader-election, store: dcs, protects: [db], lease: {ttl: 30s, renew_every: 10s}}
      failure_detection:
        election: {watches: dcs, method: heartbeat, interval: 100ms, timeout: 1s, on_suspect: failover}
        group: {watches: consumers, method: heartbeat, interval: 3s, timeout: 45s, on_suspect: evict}
      """)
    #expect(found.timers.count == 4)
    #expect(timing(found).filter { !$0.isPresumed }.map(\.rule.id) == [])
  }

  private let session = """
    services: {hosts: {instances: 9}}
    failure_detection:
      session: {watches: hosts, method: heartbeat, interval: 2s, timeout: 6s, on_suspect: evict}
    """

  @Test func `a declared pause overrides the reference value`() throws {
    #expect(try timing(analysis(session)).map(\.isPresumed) == [true])
    #expect(try timing(analysis(session, topology: ", pauses: {max: 4s}")).isEmpty)
    let longer = try analysis(session, topology: ", pauses: {max: 5s}")
    #expect(timing(longer).map(\.isPresumed) == [false])
  }

  @Test func `a finding about a reference value is at most medium`() throws {
    let found = try analysis(
      """
      services:
        api: {capacity: {cold_start: 45s}, health_check: {on_failure: restart, interval: 10s, missed: 3}}
      """
    ).findings.filter { $0.rule.id == "startup-outlasts-liveness-check" }
    #expect(found.map(\.rule.severity) == [.medium] && found.allSatisfy(\.isPresumed))
  }

  @Test func `a fix respects the RTO, or says that no values can`() throws {
    func timer(recovery: String) throws -> TimerMargins {
      let spec =
        session
        + "\noperations: {run: {service: hosts, requirements: {recovery_time: \(recovery)}}}"
      return try #require(analysis(spec, topology: ", pauses: {max: 10s}").timers.first)
    }
    let safe = try #require(timer(recovery: "14s").adjusted)
    #expect(safe.pause >= .seconds(10) && safe.limit <= .seconds(12))
    let impossible = try timer(recovery: "10s")
    #expect(impossible.adjusted == nil && impossible.advice.contains("RTO of 10 s"))
  }

  @Test func `a health check tolerates one failed probe less than it counts`() throws {
    let found = try analysis(
      """
      services: {hosts: {instances: 9}}
      failure_detection:
        probe: {watches: hosts, method: health-check, interval: 20s, timeout: 2s, missed: 2, on_suspect: evict}
      """)
    #expect(found.timers.map(\.timer.toleratedLosses) == [1] && timing(found).isEmpty)
  }
}
