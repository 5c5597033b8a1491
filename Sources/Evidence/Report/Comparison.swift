import Benchmarks

/// Simulation results for the options of a decision on the spec's topology.
package struct Comparison: Sendable {
  /// A table column, which shows one or two metrics from one trial.
  package struct Column: Sendable, Hashable {
    package var title: String
    package var measures: [Metric]
    /// The faults to inject.
    package var faults: [FaultKind]
    /// The number of seeds.
    package var seeds: Int
  }

  /// One option and its results.
  package struct Row: Sendable {
    /// The option's title, or `As specified`.
    package var title: String
    /// The option's ID, or `nil` if the row is for the current design and that design matches no
    /// option.
    package var option: String?
    /// The simulated protocol.
    package var kind: ProtocolKind
    package var target: RunTarget
    /// Whether this is the recommended option.
    package var isChosen = false
    /// Whether this is the current design.
    package var isInUse = false
    /// The locations of nodes that the option needs in addition to those in the spec.
    package var added: [String]
    /// The results of the option, indexed by column.
    package var figures: [[MetricValue]] = []
    /// A clause that describes how this option is better than the recommended option. It is set
    /// only for an alternative.
    package var ahead: String?

    package var all: [MetricValue] { figures.flatMap(\.self) }
  }

  /// The decision's topic.
  package var topic: String
  /// The decision's subject.
  package var subject: String
  /// The ID of the knowledge base scenario.
  package var scenario: String
  /// The simulated component.
  package var about: RunSubject
  /// The columns of the table. There are at most three.
  package var columns: [Column]
  /// The rows of the table, which are the current design, the recommended option and its strongest
  /// alternative, in that order.
  package var rows: [Row]
  /// A description of the network partition, for columns that simulate a partition.
  package var partitionText: String
  /// The benefit and the cost of the recommended option.
  package var verdict: String
  /// A sentence that describes an advantage of the recommended option over the alternative, if the
  /// simulations do not show that advantage.
  package var advantage: String?
  /// Caveats about the results, one sentence each.
  package var remarks: [String]
  /// The model parameters.
  package var parameters: [ParameterInUse]
  /// The first seed.
  package var seed: UInt64

  /// Returns the commands that reproduce the runs on which `verdict` is based. The baseline comes
  /// first, followed by the recommended option.
  package func commands(_ file: String) -> [String] {
    let gain = OptionTradeOff(advised: rows[1], other: rows[0]).gain
    let figures = gain.map { [$0.theirs, $0.ours] } ?? rows.prefix(2).compactMap(\.all.first)
    return figures.map { $0.trial.command(file) }
  }
}

/// All simulation results for an analysis.
package struct EvidenceReport: Sendable {
  /// One comparison for each decision to which simulation results are relevant, in the order of the
  /// decisions.
  package var comparisons: [Comparison] = []
  /// Runs that demonstrate findings.
  package var counterexamples: [Counterexample] = []
  /// The decisions that were skipped because the budget ran out, as `topic/subject`.
  package var leftOut: [String] = []

  package init() {}

  package func comparison(topic: String, subject: String) -> Comparison? {
    comparisons.first { $0.topic == topic && $0.subject == subject }
  }

  package func counterexample(rule: String, subject: String) -> Counterexample? {
    counterexamples.first { $0.rules.contains(.init(rule: rule, subject: subject)) }
  }
}
