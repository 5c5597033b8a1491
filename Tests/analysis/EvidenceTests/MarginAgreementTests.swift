import ReferenceAlgorithms
import Simulation
import SimulationHarness
import Testing

@testable import Analysis

/// A pause or outage just inside a timer's margin is harmless, and one just outside can do harm.
@Suite struct MarginAgreementTests {
  private static let second: Nanoseconds = 1_000_000_000
  /// How far inside or outside the margin a fault is. It covers round trips and clock drift.
  private static let slack = second / 4

  private static func nanoseconds(_ duration: Duration?) -> Nanoseconds {
    Nanoseconds((duration ?? .zero) / .nanoseconds(1))
  }

  /// Returns whether the fault causes harm if it starts just before or just after a renewal.
  private func canHarm<P: Process>(
    _ fault: Simulation.Fault, lasting length: Nanoseconds, interval: Nanoseconds, disk: P.Disk,
    nodes: Int, process: @escaping @Sendable (NodeID, P.Disk) -> P,
    isHarmed: ([P], Nanoseconds) -> Bool
  ) -> Bool {
    let step = Self.second / 10
    // If the limit is a multiple of the interval, jitter decides whether a renewal is late.
    let link = Link(jitter: .exponential(meanMilliseconds: 10))
    for seed in UInt64(1)...6 {
      for phase in [-step, step] {
        let start = 3 * interval + phase
        var run = Simulator<P>(
          topology: .cluster(nodes: nodes, roundTrip: 1_000_000, link: link),
          environment: Environment(
            disk: DiskModel(sync: .constant(milliseconds: 1)),
            faults: FaultSchedule([.init(at: start, lasting: length, fault)])),
          seed: seed, disk: disk
        ) { node, disk, _ in process(node, disk) }
        run.reportsSteps = true
        while run.next(until: start + length + 2 * interval) != nil {
          if run.now > interval, isHarmed(run.processes, run.now) { return true }
        }
      }
    }
    return false
  }

  private func check(
    _ timer: RenewalTimer, node: NodeID, canHarm: (Simulation.Fault, Nanoseconds) -> Bool
  ) {
    let faults: [(Simulation.Fault, Duration?)] = [
      (.pause([.node(node)]), timer.pause),
      (.oneWayCut(from: [.node(node)], to: [.node(0)]), timer.outage),
    ]
    for (fault, margin) in faults {
      #expect(!canHarm(fault, Self.nanoseconds(margin) - Self.slack), "\(fault)")
      #expect(canHarm(fault, Self.nanoseconds(margin) + Self.slack), "\(fault)")
    }
  }

  @Test(arguments: [(15, 2), (30, 10), (20, 6)])
  func `a lease is lost only beyond its margins`(ttl: Int, renewal: Int) throws {
    let analysis = try Sample.analysis(
      """
      dsdesign: 1
      system: {name: Jobs}
      operations: {run: {}}
      coordination: {leader: {lease: {ttl: \(ttl)s, renew_every: \(renewal)s}}}
      """)
    let timer = try #require(analysis.timers.first).timer
    var draft = LeasedLock.Settings(nodes: 3)
    (draft.term, draft.renewal) = (Self.nanoseconds(timer.limit), Self.nanoseconds(timer.interval))
    (draft.drift, draft.idleTimeout) = (0, nil)
    let settings = draft
    check(timer, node: 2) { fault, length in
      canHarm(
        fault, lasting: length, interval: settings.renewal, disk: LeasedLock.Disk(), nodes: 3,
        process: { LeasedLock($0, settings: settings, disk: $1) },
        // A lease that expired is granted again with a new token.
        isHarmed: { processes, now in
          processes[2].lease?.token != 1 || !processes[2].holds(at: LocalTime(nanoseconds: now))
        })
    }
  }

  @Test(arguments: [(1, 3), (1, 5)])
  func `a node is suspected only beyond the detector's margins`(interval: Int, missed: Int) throws {
    let analysis = try Sample.analysis(
      """
      dsdesign: 1
      system: {name: Hosts}
      operations: {run: {}}
      failure_detection: {watch: {method: heartbeat, interval: \(interval)s, missed: \(missed)}}
      """)
    let timer = try #require(analysis.timers.first).timer
    let period = Self.nanoseconds(timer.interval)
    check(timer, node: 1) { fault, length in
      canHarm(
        fault, lasting: length, interval: period, disk: (), nodes: 2,
        process: { node, _ in
          HeartbeatNode(
            id: node, members: 2, settings: .init(interval: period, checkInterval: 5_000_000),
            monitor: MissedHeartbeats(interval: period, missed: missed))
        }, isHarmed: { processes, _ in !processes[0].suspected.isEmpty })
    }
  }
}
