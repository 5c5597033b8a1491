import Analysis
import Benchmarks
import SystemGraph
import SystemModel

/// One row of a comparison of protocols, before it runs.
struct ProtocolOption {
  let builder: RunBuilder
  let target: RunTarget
  let built: BuiltRun
  var title = ""
  /// Whether the option is the spec as it is written.
  var isSpecified = false

  /// Returns `nil` if the protocol cannot run on the spec.
  init?(_ builder: RunBuilder, _ target: RunTarget, isSpecified: Bool = false) {
    var target = target
    // A p99 needs about a thousand requests.
    if target.subject.fits(.raft) || target.subject.fits(.saga) {
      target.changes.append(ParameterChange(.calls, 750))
    }
    guard let built = try? builder.run(target) else { return nil }
    (self.builder, self.target, self.built) = (builder, target, built)
    self.isSpecified = isSpecified
  }

  func titled(_ title: String) -> ProtocolOption {
    var option = self
    option.title = title
    return option
  }

  var work: Comparison.Work? {
    let nodes = built.run.deployment.nodes.count
    func work(_ benchmark: String, _ operation: String, _ size: Int) -> Comparison.Work {
      .init(benchmark: benchmark, operations: [operation], size: size)
    }
    let name = built.run.kind.rawValue
    return switch built.run.kind {
    case .raft, .multiPaxos: work(name, "leader", nodes)
    case .pbft: work(name, "primary", nodes)
    case .asynchronous: work("primary-backup", "asynchronous", nodes)
    case .synchronous, .semiSynchronous: work("primary-backup", "synchronous", nodes)
    case .leaderlessQuorum: work(name, "coordinator", nodes)
    case .twoPhaseCommit: work(name, "coordinator", nodes - 1)
    case .saga: work(name, "complete", built.run.settings.steps?.count ?? 1)
    case .heartbeat: work("missed-heartbeats", "heartbeat", 1)
    case .phiAccrual: work(name, "heartbeat", 1_000)
    default: nil
    }
  }
}

/// The texts around a comparison of latencies.
struct LatencyWording {
  var title: String
  var setup: String
  var heading: String
  /// The subject of the conclusion, such as `The fix`.
  var cause: String
  /// What is timed, such as `write`.
  var unit: String
}

extension ComparisonPlanner {
  func row(_ option: ProtocolOption, isChosen: Bool, _ figures: [Comparison.MeasuredValue])
    -> Comparison.Row
  {
    Comparison.Row(
      title: option.title, algorithm: option.built.run.kind.rawValue, isChosen: isChosen,
      isInUse: option.isSpecified && !recommendations.isProposal, figures: figures,
      work: option.work)
  }

  /// Compares the latency and the messages of two options without faults, under the same load and
  /// seeds.
  ///
  /// - Parameter region: The clients to time. By default they are those nearest to the first node,
  ///   where the network hides the least of the difference.
  /// - Parameter peers: Other algorithms with the guarantee of the chosen one.
  func latencies(
    _ topic: ComparisonTopic, _ subject: String, of operation: String, from region: String? = nil,
    rival: ProtocolOption, chosen: ProtocolOption, peers: [ProtocolOption] = [],
    _ wording: LatencyWording
  ) -> PlannedComparison? {
    let shared = chosen.built.clientRegionsByDistance.filter(rival.built.clientRegions.contains)
    guard let region = region ?? shared.first else { return nil }
    let metrics: [Metric] = [
      .latency(from: region, percent: 50), .latency(from: region, percent: 99), .messages,
    ]
    let options = [rival, chosen] + peers
    let events = options.map(\.built.run.estimatedEvents).reduce(0, +) * depth.seeds
    return PlannedComparison(topic: topic, subject: subject, estimatedEvents: events) {
      let figures = options.map { option in
        let trial = Trial(option.target, seed: seed, seeds: depth.seeds)
        let results = TrialRunner(option.builder).run([trial])
        return metrics.compactMap { Comparison.MeasuredValue($0, trial, results) }
      }
      guard figures.allSatisfy({ $0.count == metrics.count }) else { return nil }
      let target = latencyTarget(of: operation)
      // The bookkeeping of a transaction decides nothing if no requirement limits its time.
      guard target != nil || topic != .transaction else { return nil }
      // The report must not call a target met beside a row of the same spec that misses it.
      if let target, isMet(.latency, by: operation),
        figures[chosen.isSpecified ? 1 : 0][target.column].value > target.milliseconds
      {
        return nil
      }
      // The tail matters only if a requirement asks about it.
      let shown = target?.column == 1 ? [0, 1, 2] : [0, 2]
      var rows = options.indices.map { index in
        row(options[index], isChosen: index == 1, shown.map { figures[index][$0] })
      }
      let faults = Self.faults(for: topic, on: options.map(\.built))
      for index in rows.indices {
        rows[index].details = details(of: options[index], under: faults, beside: rows[index])
      }
      let isCut = rows[1].details.contains { $0.trial?.faults == [.partition] }
      if !chosen.isSpecified {
        rows[1].added = chosen.built.sites.dropFirst(rival.built.sites.count).map(\.zone)
      }
      let clients = shared.count > 1 ? ", for clients in \(marked(region))" : ""
      return Comparison(
        topic: topic, subject: subject, title: wording.title, setup: wording.setup + clients + ".",
        heading: wording.heading, columns: shown.map { ["Median", "p99", "Messages"][$0] },
        rows: rows,
        conclusion: Self.conclusion(figures[0], figures[1], target, of: operation, wording),
        parameters: chosen.built.parameters.filter { $0.field != "--set" },
        partition: isCut ? chosen.built.partitionText : "")
    }
  }

  /// The latency target to judge by, with the column that measures its percentile.
  typealias LatencyTarget = (milliseconds: Double, column: Int)

  func latencyTarget(of operation: String) -> LatencyTarget? {
    let entries = graph.operation(operation)?.plan.requirements.latency?.value.entries ?? []
    let targets = entries.filter { $0.percent.fraction >= 0.5 }.map {
      LatencyTarget($0.duration.value.inMilliseconds, $0.percent.fraction >= 0.99 ? 1 : 0)
    }
    return targets.filter { $0.milliseconds > 0 }.min { $0.milliseconds < $1.milliseconds }
  }

  /// Says how much of the latency target the difference uses. It never says that the target is met,
  /// because an operation does more than the benchmark runs.
  private static func conclusion(
    _ rival: [Comparison.MeasuredValue], _ chosen: [Comparison.MeasuredValue],
    _ target: LatencyTarget?,
    of operation: String, _ wording: LatencyWording
  ) -> String {
    let change = chosen[0].value - rival[0].value
    let isNoise = abs(change) < max(0.1, 0.03 * rival[0].value)
    let (time, median) = (MetricValue.time(abs(change)), "the median \(wording.unit)")
    let effect =
      isNoise
      ? "barely changes \(median)"
      : change > 0 ? "adds \(time) to \(median)" : "takes \(time) off \(median)"
    let start = "\(wording.cause) \(effect)"
    guard let target else { return "\(start), and \(marked(operation)) has no latency target." }
    let goal = "the \(BuiltRun.text(target.milliseconds)) latency target of \(marked(operation))"
    if chosen[target.column].value > target.milliseconds {
      return "\(start), and this alone exceeds \(goal)."
    }
    if rival[target.column].value > target.milliseconds {
      return "\(start), and the alternative would exceed \(goal)."
    }
    if isNoise { return "\(start), so it does not affect \(goal)." }
    let percent = Int(min(1e6, 100 * abs(change) / target.milliseconds).rounded())
    return "\(start), which is \(percent < 1 ? "under 1" : "\(percent)")% of \(goal)."
  }
}
