import Analysis
import Benchmarks
import Parallel
import TextFormatting

/// A table that compares a decision's options on the spec's topology and load. It shows each
/// option's harm under a fault, such as lost writes, and its cost, such as latency.
///
/// In its text, names from the spec are delimited by `ValueText.nameMarks`.
package struct Comparison: Sendable {
  /// One measured value.
  package struct MeasuredValue: Sendable {
    /// The metric's ID in JSON.
    package var id: String
    /// The number, or infinity if none could be measured, as for an outage that never ends by
    /// itself.
    package var value: Double
    package var unit: String
    /// The formatted value for a sentence, without its confidence interval.
    var amount: String
    /// The protocol simulation that produced the value, or `nil` if it was measured by other means.
    var trial: Trial?
    /// The denominator of a count, such as 100 in "3 of 100 writes lost".
    var total: Int?
    /// Half the width of the 95% confidence interval, if the value varies with the seed.
    var margin: Double?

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
    /// When the option is the one to use. Only the rows of the sample system have this.
    var winsIf: String?
    /// The microbenchmark that measures the algorithm's CPU time.
    package var work: Work?
    /// Extra measurements that appear only in the JSON report, such as results under other faults.
    var details: [MeasuredValue] = []
    /// The requests around the fault. They can need a further run, so only a chart asks for them.
    package var timeline = Once<RequestTimeline?> { nil }
  }

  package struct Work: Sendable {
    package var benchmark: String
    /// The benchmark operations, such as `merge`, whose time can be shown. The first one that was
    /// measured is used.
    var operations: [String]
    var size: Int
  }

  package var topic: ComparisonTopic
  /// The name of the store, operation or other element that the decision is about.
  package var subject: String
  /// The simulated situation, such as `The leader of db crashes`.
  package var title: String
  /// What was run, as a sentence.
  package var setup: String
  /// The heading of the column that names the options.
  package var heading: String
  package var columns: [String]
  /// The baseline (the simpler option, or the option that a fix replaces), then its alternatives.
  package var rows: [Row]
  /// What the table shows, as one sentence.
  package var conclusion: String
  package var parameters: [ParameterInUse] = []
  /// The ID of the adviser's decision, if the comparison is for one.
  package var decisionID: String?
  /// The simulated network partition, such as `us-east and eu-west for 60 s`; empty if there is
  /// none.
  var partition = ""
  /// The arguments with which `dsdesign simulate --replay` shows the failure step by step.
  var replay: (id: CounterexampleID, changes: [ParameterChange])?

  /// The name under which the report's decision table lists the compared decision.
  package var decision: String { topic.decision }

  /// The headings of `Row.cells`.
  package var headings: [String] { columns + (rows[0].winsIf == nil ? [] : ["Wins if"]) }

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
      columns: ([heading] + headings).map { .init($0, isNumber: false) },
      rows: rows.map { row in
        [row.title + (row.isInUse ? " (today)" : "") + (row.isChosen ? " *" : "")] + row.cells
      },
      notes: [verdict]
        + (assumed.isEmpty ? [] : ["Assumed: \(ValueText.joined(assumed))."]))
  }

  /// Adds a column with each option's CPU time, if `timings` has any. Each time is taken at the
  /// smallest benchmarked size (such as a node count) that is at least the size the option uses.
  package func adding(_ timings: OperationReport) -> Comparison {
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
    comparison.columns.append("CPU time")
    for index in rows.indices { comparison.rows[index].figures.append(times[index]) }
    return comparison
  }
}

extension Comparison.Row {
  package var cells: [String] { figures.map { $0?.text ?? "–" } + [winsIf].compactMap(\.self) }

  var allFigures: [Comparison.MeasuredValue] { figures.compactMap(\.self) + details }
}
