import Analysis
import Benchmarks
import Parallel
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

/// A column of a comparison table, with one measured value per option.
struct Column {
  var title: String
  var figures: [Comparison.MeasuredValue]

  init(_ title: String, _ figures: [Comparison.MeasuredValue]) {
    (self.title, self.figures) = (title, figures)
  }
}

/// Builds the rows and columns that several protocol comparisons have in common.
extension ComparisonPlanner {
  func seeded(_ built: BuiltRun) -> ProtocolRun {
    var run = built.run
    run.seed = seed
    return run
  }

  func faultTrial(_ built: BuiltRun) -> FaultTrial {
    FaultTrial(seeded(built), rate: built.rate, faults: depth.faults)
  }

  /// Estimates the total number of simulator events needed to run the options with and without a
  /// fault.
  func events(of options: [ProtocolOption]) -> Int {
    options.map {
      $0.built.run.estimatedEvents + $0.built.injecting([.leaderCrash], seed: 1).estimatedEvents
    }.reduce(0, +) * depth.seeds
  }

  /// Builds one table row per option. Results under `faults` are added only for the JSON report.
  func rows(
    _ options: [ProtocolOption], _ preference: Preference, _ columns: [Column],
    timelines: @autoclosure @escaping @Sendable () -> [RequestTimeline] = [], faults: [FaultKind]
  ) -> [Comparison.Row] {
    let timelines = Once(timelines)
    return options.enumerated().map { index, option in
      var row = Comparison.Row(
        title: option.title, algorithm: option.kind.rawValue, isChosen: index == preference.chosen,
        isInUse: option.isSpecified && recommendations.marksCurrent,
        figures: columns.map { $0.figures[index] }, work: option.work,
        timeline: Once { timelines.value.dropFirst(index).first })
      row.details = details(of: option, under: faults, beside: row)
      if index > 0, options[0].isSpecified {
        row.added = option.built.sites.dropFirst(options[0].built.sites.count).map(\.zone)
      }
      return row
    }
  }

  /// Measures each metric for every option in a fault-free run, with the same load and seeds.
  func steady(_ metrics: [Metric], of options: [ProtocolOption]) -> [[Comparison.MeasuredValue]] {
    let runs = options.map { option in
      let trial = Trial(option.target, seed: seed, seeds: depth.seeds)
      return (
        trial: trial,
        results: TrialRunner(option.builder).run(
          metrics == [.messages] ? [] : [trial],
          costs: metrics.contains(.messages) ? [option.target] : [])
      )
    }
    return metrics.map { metric in
      runs.map {
        Comparison.MeasuredValue(metric, $0.trial, $0.results)
          ?? .init(id: metric.id, nanoseconds: nil, otherwise: "no response")
      }
    }
  }

  /// Measures the median latency and adds it to `tradeOff`. The result never claims that an SLO is
  /// met, because the benchmark runs only part of the operation.
  func latency(
    of options: [ProtocolOption], from region: String, _ operation: String, unit: String,
    _ tradeOff: inout TradeOff
  ) -> Column {
    let figures = steady([50, 99].map { .latency(from: region, percent: $0) }, of: options)
    let remark = latencyTarget(of: operation).map { target in
      let (own, limit) = (figures[target.column][1], BuiltRun.text(target.milliseconds))
      return own.value <= target.milliseconds
        ? " (target: \(limit))"
        : " (\(target.column == 1 ? "p99 \(own.amount), " : "")above the target of \(limit))"
    }
    let origin = options[0].built.clientRegions.count > 1 ? " in \(marked(region))" : ""
    tradeOff.weigh(figures[0], "the median \(unit) latency\(origin)", remark: remark ?? "")
    return Column("Median \(unit)", figures[0])
  }

  /// Returns an operation's tightest latency target, and the percentile to compare with it:
  /// `column` is 0 for the median and 1 for the p99.
  func latencyTarget(of operation: String) -> (milliseconds: Double, column: Int)? {
    let entries = graph.operation(operation)?.plan.requirements.latency?.value.entries ?? []
    let targets = entries.filter { $0.percent.fraction >= 0.5 }.map {
      (milliseconds: $0.duration.value.inMilliseconds, column: $0.percent.fraction >= 0.99 ? 1 : 0)
    }
    return targets.filter { $0.milliseconds > 0 }.min { $0.milliseconds < $1.milliseconds }
  }
}

extension [ProtocolOption] {
  var parameters: [ParameterInUse] {
    flatMap(\.built.parameters).filter { $0.field != "--set" }.uniqued(on: \.name)
  }

  /// The client regions that the first two options share, sorted by distance from the first node.
  var clientRegions: [String] {
    self[1].built.clientRegionsByDistance.filter(self[0].built.clientRegions.contains)
  }
}
