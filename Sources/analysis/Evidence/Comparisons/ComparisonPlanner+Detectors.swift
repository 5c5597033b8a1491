import Analysis
import Benchmarks
import SystemGraph
import SystemModel

extension ComparisonPlanner {
  /// Compares how long a detector takes to notice a crash, before and after its fix.
  func changedDetector(_ name: String, in fixed: RunBuilder) -> PlannedComparison? {
    func option(_ builder: RunBuilder, isSpecified: Bool) -> ProtocolOption? {
      // Another detector's timing depends on product internals that the spec does not state.
      guard let detector = builder.inputs.detection(name),
        [.heartbeat, .healthCheck].contains(detector.method), detector.interval.assumption == nil
      else { return nil }
      let limit =
        detector.timeoutMilliseconds.map { "timeout \(BuiltRun.text($0))" }
        ?? "\(detector.missed) missed"
      return ProtocolOption(builder, RunTarget(.detection(name)), isSpecified: isSpecified)?
        .titled("Every \(BuiltRun.text(detector.interval.milliseconds)), \(limit)")
    }
    guard let today = option(builder, isSpecified: true),
      let chosen = option(fixed, isSpecified: false), today.title != chosen.title
    else { return nil }
    let events = [today, chosen].map { $0.built.injecting([.leaderCrash], seed: 1).estimatedEvents }
    return PlannedComparison(
      topic: .detection, subject: name, estimatedEvents: 2 * depth.seeds * events.reduce(0, +)
    ) {
      let results = [today, chosen].compactMap(detection)
      guard results.count == 2 else { return nil }
      let change = results[1].figures[0].value - results[0].figures[0].value
      var conclusion = "The fix detects a crash"
      if inputs.pause.assumption == nil, results[0].suspectsPause, !results[1].suspectsPause {
        let pause = BuiltRun.text(inputs.pause.milliseconds)
        conclusion = "The fix no longer mistakes a \(pause) pause for a crash, and detects a crash"
      }
      conclusion += " \(MetricValue.time(abs(change))) \(change > 0 ? "later" : "sooner")"
      if let limit = recoveryMilliseconds(watchedBy: name) {
        let left = limit - results[1].figures[0].value
        conclusion +=
          left > 0
          ? ", which leaves \(MetricValue.time(left)) of the \(BuiltRun.text(limit)) recovery time"
          : ", which exceeds the \(BuiltRun.text(limit)) recovery time"
      }
      let rows = [today, chosen].enumerated().map { index, option in
        var row = row(option, isChosen: index == 1, results[index].figures)
        row.details = details(of: option, under: [.leaderPause], beside: row)
        return row
      }
      return Comparison(
        topic: .detection, subject: name,
        title: change > 0 ? "What a longer timeout costs" : "What faster detection costs",
        setup: "The heartbeats of \(marked(name)), simulated with one crash.",
        heading: "Heartbeats",
        columns: ["Crash detected after", "Messages/s per member"],
        rows: rows, conclusion: conclusion + ".", parameters: chosen.built.parameters)
    }
  }

  private func detection(_ option: ProtocolOption) -> (
    figures: [Comparison.MeasuredValue], suspectsPause: Bool
  )? {
    let crash = Trial(option.target, [.leaderCrash], seed: seed, seeds: depth.seeds)
    let pause = Trial(option.target, [.leaderPause], seed: seed)
    let results = TrialRunner(option.builder).run([crash, pause])
    guard let time = Comparison.MeasuredValue(.noticedByMajority, crash, results),
      let messages = Comparison.MeasuredValue(.messages, crash, results)
    else { return nil }
    return ([time, messages], results.result(pause)?.harm(.falseSuspicions)?.count ?? 0 > 0)
  }

  /// The shortest recovery time of the operations that need the watched component.
  private func recoveryMilliseconds(watchedBy name: String) -> Double? {
    guard let watched = inputs.detection(name)?.watched else { return nil }
    return inputs.operations.filter {
      $0.stores.contains(watched) || graph.operation($0.name)?.service?.name == watched
    }.compactMap(\.recoveryMilliseconds).min()
  }
}
