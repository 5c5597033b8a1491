import Analysis
import Benchmarks

/// The costs of a recommended option and of the one that it beats, measured on the spec's topology.
///
/// Names in its sentences are delimited by `ValueText.nameMarks`.
package struct Comparison: Sendable {
  /// One measured value.
  package struct MeasuredValue: Sendable {
    /// The metric's ID in JSON.
    package var id: String
    /// Infinite if the run has no value, as for an outage that lasts as long as its fault.
    package var value: Double
    package var unit: String
    package var text: String
    /// The simulation that produced the value; `nil` unless it ran a protocol.
    var trial: Trial?
    /// The total that a count is out of.
    var total: Int?

    var finiteValue: Double? { value.isFinite ? value : nil }
  }

  package struct Row: Sendable {
    package var title: String
    /// The algorithm's name in `bench` and `simulate`.
    package var algorithm: String
    /// Whether the report recommends this option.
    package var isChosen = false
    /// Whether the spec of an existing system uses this option.
    package var isInUse = false
    /// The locations of nodes that the option needs in addition to those in the spec.
    package var added: [String] = []
    /// One figure for each column, or `nil` where the option has none.
    package var figures: [MeasuredValue?]
    /// The operation benchmark that times the algorithm.
    package var work: Work?
    /// The figures that only JSON has, such as those under faults.
    var details: [MeasuredValue] = []
  }

  package struct Work: Sendable {
    package var benchmark: String
    /// The names of the operations to look for, in order of preference.
    var operations: [String]
    var size: Int
  }

  package var topic: ComparisonTopic
  /// The name of the store, operation or other element that the decision is about.
  package var subject: String
  /// The lead, such as `What a commit in a second region costs`.
  package var title: String
  /// What was run, as a sentence.
  package var setup: String
  /// The heading of the column that names the options.
  package var heading: String
  package var columns: [String]
  /// The option that loses, and then the recommended one.
  package var rows: [Row]
  /// What the figures mean for the stated requirement, as a sentence.
  package var conclusion: String
  package var parameters: [ParameterInUse] = []
  /// The sides and the duration of the network partition, if a figure was measured in one.
  var partition = ""

  /// The row of the report's table of decisions that the comparison justifies.
  package var decision: String { topic.decision }

  /// The conclusion as plain text.
  package var verdict: String { ValueText.unmarked(conclusion) }

  /// The comparison as a table for a terminal.
  package var table: BenchmarkTable {
    let assumed = parameters.filter { $0.assumption != nil && $0.affectsTimings }
      .map { "\($0.name) \($0.value)" }
    return BenchmarkTable(
      ValueText.unmarked(title), remark: ValueText.unmarked(setup),
      columns: ([heading] + columns).map { .init($0, isNumber: false) },
      rows: rows.map { row in
        [row.title + (row.isInUse ? " (today)" : "") + (row.isChosen ? " *" : "")] + row.cells
      }, notes: [verdict] + (assumed.isEmpty ? [] : ["Assumed: \(ValueText.joined(assumed))."]))
  }

  /// Adds a column with each row's CPU time, at the smallest recorded size that is at least the row's
  /// size. Nothing is added if no row has a time.
  func adding(_ timings: OperationReport) -> Comparison {
    let times = rows.map { row -> MeasuredValue? in
      guard let work = row.work,
        let result = timings.results.first(where: { $0.id == work.benchmark }),
        let measured = result.sizes.first(where: { $0.size >= work.size }) ?? result.sizes.last,
        let time = work.operations.compactMap({ measured[$0] }).first
      else { return nil }
      var text = "\(BenchmarkNumber.decimal(time.median)) ns"
      if result.sizes.count > 1 { text += " (\(time.name), \(measured.size) \(result.parameter))" }
      return MeasuredValue(id: "cpu", value: time.median / 1e6, unit: "ms", text: text)
    }
    guard times.contains(where: { $0 != nil }) else { return self }
    var comparison = self
    comparison.columns.append("CPU")
    for index in rows.indices { comparison.rows[index].figures.append(times[index]) }
    return comparison
  }
}

extension Comparison.Row {
  package var cells: [String] { figures.map { $0?.text ?? "–" } }

  var allFigures: [Comparison.MeasuredValue] { figures.compactMap(\.self) + details }
}

extension Comparison.MeasuredValue {
  /// Returns `nil` if the trial has no value for the metric.
  init?(_ metric: Metric, _ trial: Trial, _ results: TrialResults) {
    let measured = MetricValue(metric, trial, results)
    guard let value = measured.value else { return nil }
    self.init(id: metric.id, value: value, unit: metric.unit, text: measured.text, trial: trial)
  }

  init(id: String, count: Int) {
    self.init(id: id, value: Double(count), unit: "count", text: BenchmarkNumber.grouped(count))
  }

  init(metadataBytes bytes: Int) {
    self.init(
      id: Metric.metadata.id, value: Double(bytes), unit: "B",
      text: "\(BenchmarkNumber.grouped(bytes)) B")
  }
}

/// The decisions that are compared. The raw value is the ID of the decision topic.
package enum ComparisonTopic: String, Sendable, CaseIterable {
  case replication
  case transaction = "transaction-pattern"
  case conflicts = "conflict-handling"
  case clock = "clocks-and-ordering"
  case detection = "failure-detection"

  var decision: String {
    switch self {
    case .replication, .detection: rawValue
    case .transaction: "transactions"
    case .conflicts: "conflicts"
    case .clock: "clocks"
    }
  }

  /// The categories of the findings that advise against the option in use.
  var categories: [String] {
    switch self {
    case .replication:
      ["ack-write-loss", "quorum-shared-domain", "too-few-replicas", "even-voters", "spof"]
    case .transaction: ["two-phase-commit-misuse", "saga-no-compensation", "atomicity-missing"]
    case .conflicts: ["lww-lost-update", "conflict-unresolved", "invariant-not-mergeable"]
    case .clock: ["wall-clock-ordering", "clock-skew-bound", "ordering-not-guaranteed"]
    case .detection: ["failover-too-aggressive"]
    }
  }

  /// The IDs of the decision topics that a comparison is evidence for.
  package var decisions: [String] { self == .replication ? [rawValue, "consensus"] : [rawValue] }
}

/// All simulation results for an analysis.
package struct EvidenceReport: Sendable {
  /// At most two comparisons, with the more important one first.
  package var comparisons: [Comparison] = []
  /// Runs that demonstrate findings.
  package var counterexamples: [Counterexample] = []
  /// The comparisons that were skipped to limit the work, as `topic/subject`.
  package var leftOut: [String] = []
  package var depth = EvidenceDepth.quick
  package var seed: UInt64 = 1
  /// The machine on which the CPU times were measured, if there are any.
  package private(set) var machine: String?

  package init() {}

  /// The comparison that is evidence for a decision.
  package func comparison(topic: String, subject: String) -> Comparison? {
    comparisons.first { $0.topic.decisions.contains(topic) && $0.subject == subject }
  }

  package func counterexample(rule: String, subject: String) -> Counterexample? {
    counterexamples.first { $0.rules.contains(.init(rule: rule, subject: subject)) }
  }

  /// Returns the report with the CPU times of the compared algorithms.
  package func adding(_ timings: OperationReport?) -> EvidenceReport {
    guard let timings else { return self }
    var report = self
    report.comparisons = comparisons.map { $0.adding(timings) }
    if report.comparisons.map(\.columns) != comparisons.map(\.columns) {
      report.machine = timings.machine.description
    }
    return report
  }

  /// The command that reproduces the comparisons.
  package func command(_ file: String) -> String {
    "dsdesign bench --system \(Trial.input(file))" + (depth == .full ? " --evidence full" : "")
      + (seed == 1 ? "" : " --seed \(seed)")
  }
}

/// How much simulation to run.
package enum EvidenceDepth: String, Sendable, Hashable, CaseIterable {
  case quick
  /// The same comparisons with more seeds, and more counterexamples.
  case full

  var seeds: Int { self == .quick ? 2 : 25 }
}
