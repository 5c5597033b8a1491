import Budgets
import Quantities
import SystemGraph
import SystemModel
import Testing

@testable import Analysis

/// A queue bounds the load behind it. The oracle moves the messages through a pipeline second by second.
struct QueueLaws {
  /// A queue with its consumer.
  private struct Stage {
    let workers: Int
    let milliseconds: Int
    let dispatchRate: Int?
    let concurrentDispatches: Int

    init(using random: inout SeededGenerator) {
      workers = Int.random(in: 5...200, using: &random)
      milliseconds = [100, 250, 500].randomElement(using: &random)!
      dispatchRate = Bool.random(using: &random) ? Int.random(in: 20...500, using: &random) : nil
      concurrentDispatches = Int.random(in: 5...200, using: &random)
    }

    var store: String {
      dispatchRate.map {
        "{product: cloud-tasks, settings: {max_dispatches_per_second: \($0), max_concurrent_dispatches: \(concurrentDispatches)}}"
      } ?? "{product: sqs}"
    }

    /// The waiting messages that it processes in one second.
    func take(from waiting: Int) -> Int {
      guard let dispatchRate else { return min(waiting, workers * 1000 / milliseconds) }
      return min(waiting, dispatchRate, min(workers, concurrentDispatches) * 1000 / milliseconds)
    }
  }

  /// Returns the most calls in one second, and the seconds from the last arrival to the last call.
  private func simulate(_ stages: [Stage], arrivals: [Int]) -> (calls: Int, delay: Int) {
    var waiting = stages.map { _ in 0 }
    var (second, most) = (0, 0)
    while second < arrivals.count || waiting.contains(where: { $0 > 0 }) {
      var passed = second < arrivals.count ? arrivals[second] : 0
      for (index, stage) in stages.enumerated() {
        waiting[index] += passed
        passed = stage.take(from: waiting[index])
        waiting[index] -= passed
      }
      most = max(most, passed)
      second += 1
    }
    return (most, second - arrivals.count)
  }

  private func analysis(_ stages: [Stage], source: String, quota: Int, deadline: Int) throws
    -> Analysis
  {
    func lines(_ line: (Int, Stage) -> String) -> String {
      stages.enumerated().map(line).joined(separator: "\n  ")
    }
    let consumers = lines { index, stage in
      let work =
        index + 1 < stages.count
        ? "publishes: {E\(index + 1): q\(index + 1)}"
        : "calls: api, requirements: {deadline: \(deadline)s}"
      return
        "c\(index): {service: s\(index), consumes: {E\(index): q\(index)}, duration: \(stage.milliseconds)ms, \(work)}"
    }
    return try analyze(
      """
      system: {name: Pipeline, scale: {peak_duration: 100s}}
      services:
        api: {external: true, read_only: true, rate_limit: \(quota)/s}
        \(lines { "s\($0): {instances: 1, concurrency: \($1.workers)}" })
      stores:
        \(lines { "q\($0): \($1.store)" })
      operations:
        put: {\(source), publishes: {E0: q0}}
        \(consumers)
      """, with: ProjectKnowledge.base)
  }

  @Test(arguments: 1...12, [true, false])
  func `the slowest stage sets the calls and the delay`(seed: UInt64, isBurst: Bool) throws {
    var random = SeededGenerator(seed: seed)
    let stages = (0...seed % 3).map { _ in Stage(using: &random) }
    let source = isBurst ? "every: 1d, burst: 300000" : "rate: 4000/s"
    let (calls, delay) = simulate(
      stages, arrivals: isBurst ? [300_000] : Array(repeating: 4000, count: 100))

    let sound = try analysis(stages, source: source, quota: calls + 1, deadline: delay + 10)
    let demand = try #require(sound.budgets.budgets.first { $0.kind == .rateLimit }).demand
    #expect(abs(demand.low - Double(calls)) < 0.01)
    #expect(sound.budgets.budgets.filter { $0.status == .over }.map(\.kind) == [])
    #expect(sound.requirements.stated.map(\.conclusion.holds) == [true])

    let late = try analysis(stages, source: source, quota: calls + 1, deadline: delay - 10)
    #expect(late.requirements.stated.map(\.status) == [.notMet])

    let throttled = try analysis(stages, source: source, quota: calls - 1, deadline: 10 * delay)
    #expect(throttled.findings.contains { $0.rule.id == "rate-limit-exceeded" })
  }

  @Test(arguments: [400, 900]) func `messages count against a tested load`(rate: Int) throws {
    let found = try RequirementSpecs.analysis(
      """
      requirements: {consistency: eventual}
      stores: {bus: {product: etcd, replicas: *zones, tested_load: {writes: 500/s}}}
      data: {}
      operations: {put: {rate: \(rate)/s, publishes: {E: bus}}, op: {consumes: {E: bus}}}
      """)
    #expect(found.graph.stores[0].loadFactor?.factor == Double(rate) / 500)
    #expect(found.requirements.stated.map(\.status) == [.met])
  }

  @Test(arguments: [1, 2, 5]) func `consumers and their retries share a dispatch limit`(count: Int)
    throws
  {
    let consumers = (1...count).map {
      "c\($0): {rate: \($0)00/s, consumes: {E\($0): jobs}, calls: api, retries: 3}"
    }
    let found = try RequirementSpecs.analysis(
      """
      services: {api: {external: true, read_only: true, rate_limit: 100/s}}
      stores: {db: *durable, jobs: {product: cloud-tasks, settings: {max_dispatches_per_second: 40}}}
      operations: {\(consumers.joined(separator: ", "))}
      """)
    #expect(
      found.budgets.budgets.filter { $0.kind == .rateLimit }.map { $0.demand.low.rounded() } == [40]
    )
  }

  @Test(arguments: [("", Budget.Status.question), ("rate: 50/s, ", .ok)])
  func `a burst without known workers is only a question`(rate: String, status: Budget.Status)
    throws
  {
    let found = try RequirementSpecs.analysis(
      """
      services: {api: {external: true, read_only: true, rate_limit: 100/s}}
      operations:
        put: {every: 1d, burst: 90000, publishes: {E: jobs}}
        op: {\(rate)consumes: {E: jobs}, calls: api}
      """)
    #expect(found.budgets.budgets.first { $0.kind == .rateLimit }?.status == status)
  }
}
