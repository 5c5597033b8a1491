import Analysis
import Benchmarks
import Knowledge
import SystemModel

/// Hands the options of an existing system to the benchmarks' definitions.
extension ComparisonPlanner {
  func experiment(
    _ subject: String, _ preference: Preference, _ figures: [BenchmarkFigure: Double?] = [:]
  ) -> Experiment {
    Experiment([subject], figures: figures, preference: preference, depth: depth, seed: seed)
  }

  /// Plans a benchmark of protocols, and adds to its rows what the spec says about each option.
  ///
  /// - Parameter faults: The faults under which the JSON report also measures each option.
  func planned(
    _ subject: String, _ options: [ProtocolOption], _ preference: Preference,
    figures: [BenchmarkFigure: Double?] = [:], faults: [FaultKind] = [], events: Int? = nil,
    run: @escaping (Experiment) -> Comparison
  ) -> PlannedComparison {
    PlannedComparison(
      subject: subject, preference: preference, estimatedEvents: events ?? self.events(of: options)
    ) {
      let figures = figures.merging([.rate: options[0].built.statedRate]) { own, _ in own }
      var comparison = run(experiment(subject, preference, figures))
      for (index, option) in options.enumerated() {
        comparison.rows[index].isInUse = option.isSpecified && recommendations.marksCurrent
        comparison.rows[index].details += details(
          of: option, under: faults, beside: comparison.rows[index])
        if index > 0, options[0].isSpecified {
          comparison.rows[index].added = option.built.sites.dropFirst(options[0].built.sites.count)
            .map(\.zone)
        }
      }
      comparison.parameters = options.parameters
      if measuresDetails, faults.contains(.partition) {
        comparison.partition = options[1].built.partitionText
      }
      return comparison
    }
  }

  /// Estimates the simulator events needed to run the options with and without a fault.
  private func events(of options: [ProtocolOption]) -> Int {
    options.map {
      $0.built.run.estimatedEvents + $0.built.injecting([.leaderCrash], seed: 1).estimatedEvents
    }.reduce(0, +) * depth.seeds
  }
}
