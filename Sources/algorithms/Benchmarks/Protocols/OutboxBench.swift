import Quantities
import ReferenceAlgorithms
import Simulation

/// A benchmark that commits a row and publishes its event, through either an outbox or a dual
/// write.
struct OutboxBench: InterruptibleBench {
  struct Rows: Workload {
    typealias P = OutboxNode
    /// The duration of the row's transaction.
    let work: Nanoseconds
    private var count = 0

    init(work: Nanoseconds) { self.work = work }

    mutating func next(client: Int, _ random: inout SeededGenerator) -> Int? {
      count += 1
      return count
    }
    func request(_ call: Int, client: Int, number: Int) -> Nanoseconds { work }
    func reply(_ response: OutboxNode.Response, to call: Int) -> Reply<Bool> { .done(true) }
  }

  let run: ProtocolRun

  var roles: [String] { ["service", "broker", "consumer"] }

  var scenario: Scenario<Rows> {
    var policy = OutboxNode.Policy()
    policy.publishing =
      run.kind == .dualWrite ? .dualWrite : run.kind == .changeCapture ? .logTailing : .polling
    policy.interval = max(1_000_000, run.settings.pollingInterval)
    policy.batch = 10_000
    policy.pollsOnSchedule = run.kind == .outbox
    let fixed = policy
    return scenario(
      Rows(work: run.settings.work), clients(of: 0..<1, retries: false), disk: OutboxNode.Disk()
    ) { id, disk, _ in OutboxNode(id: id, policy: fixed, disk: disk) }
  }

  func leader(in simulator: borrowing Simulator<OutboxNode>) -> NodeID? { 0 }

  /// Counts the committed rows whose event has not reached the broker.
  func unfinished(in simulator: borrowing Simulator<OutboxNode>) -> Int {
    Set(simulator.disk(of: 0).rows.map(\.event)).subtracting(simulator.disk(of: 1).events).count
  }

  private func duplicates(in simulator: borrowing Simulator<OutboxNode>) -> Int {
    let stored = simulator.disk(of: 1).events
    return stored.count - Set(stored).count
  }

  func violations(of result: RunResult<Rows>) -> [ProtocolMetrics.ViolationCount] {
    let rows = Set(result.simulator.disk(of: 0).rows.map(\.event))
    let effects = result.simulator.disk(of: 2).effects
    let lost = rows.filter { effects[$0] == nil }.sorted()
    let ghosts = effects.keys.filter { !rows.contains($0) }.sorted()

    return [
      .init(
        .lostEvents, lost.count, of: rows.count,
        first: lost.first.map { "the event of row \($0)" } ?? "", item: lost.first),
      .init(
        .ghostEvents, ghosts.count, of: effects.count,
        first: ghosts.first.map { "event \($0)" } ?? ""),
      .init(.repeatedEvents, duplicates(in: result.simulator), of: rows.count),
    ]
  }
}
