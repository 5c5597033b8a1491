import Analysis
import Benchmarks
import TextFormatting

/// The harm and the cost of a decision's options, measured on the spec's topology and load.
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
    /// The formatted value for a sentence, without its confidence interval.
    var amount: String
    /// The simulation that produced the value; `nil` unless it ran a protocol.
    var trial: Trial?
    /// The total that a count is out of.
    var total: Int?
    /// Half the width of the 95% confidence interval, if the value varies with the seed.
    var margin: Double?
    /// Whether the value is the worst case of an input that the spec omits.
    var isUpperBound = false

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
    package var timeline: RequestTimeline?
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
  /// The lead, such as `Losing the leader of db`.
  package var title: String
  /// What was run, as a sentence.
  package var setup: String
  /// The heading of the column that names the options.
  package var heading: String
  package var columns: [String]
  /// The baseline (the simpler option, or the option that a fix replaces), then its alternatives.
  package var rows: [Row]
  /// What the figures mean for the stated requirement, as a sentence.
  package var conclusion: String
  package var parameters: [ParameterInUse] = []
  /// The sides and the duration of the network partition, if a figure was measured in one.
  var partition = ""
  /// The run that shows the harm step by step.
  var replay: (id: CounterexampleID, changes: [ParameterChange])?

  /// The row of the report's table of decisions that the comparison justifies.
  package var decision: String { topic.decision }

  /// The conclusion as plain text.
  package var verdict: String { ValueText.unmarked(conclusion) }

  package func replayCommand(_ file: String) -> String? {
    replay.map {
      "dsdesign simulate \(Trial.input(file)) --replay \(Shell.quoted($0.id.text))"
        + $0.changes.map { " --set \($0.text)" }.joined()
    }
  }

  /// The comparison as a table for a terminal.
  package var table: BenchmarkTable {
    let assumed = parameters.filter { $0.assumption != nil && $0.affectsTimings }
      .map { "\($0.name) \($0.value)" }
    return BenchmarkTable(
      ValueText.unmarked(title), remark: ValueText.unmarked(setup),
      columns: ([heading] + columns).map { .init($0, isNumber: false) },
      rows: rows.map { row in
        [row.title + (row.isInUse ? " (today)" : "") + (row.isChosen ? " *" : "")] + row.cells
      },
      notes: [verdict]
        + (assumed.isEmpty ? [] : ["Assumed: \(ValueText.joined(assumed))."]))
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
      return MeasuredValue(id: "cpu", value: time.median / 1e6, unit: "ms", amount: text)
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
