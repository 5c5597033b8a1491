import Benchmarks

extension ComparisonPlanner {
  /// Compares one busy row with the rows that the design spreads its updates over.
  func hotKey(_ name: String, _ split: Recommendations.Split) -> PlannedComparison {
    let preference = Preference.kept(for: nil)
    return PlannedComparison(subject: name, preference: preference) {
      let trial = HotKeyTrial(perSecond: split.perSecond, hold: split.hold)
      let rows = [1, split.rows].enumerated().map { index, count in
        let result = trial.run(rows: count, runs: 2 * depth.seeds, seed: seed)
        let number = BenchmarkNumber.grouped(count)
        return Comparison.Row(
          title: count == 1 ? "One row" : "\(number) rows",
          algorithm: count == 1 ? "row-lock" : "split-key",
          isChosen: index == preference.chosen,
          figures: [
            .init(id: "timed_out", share: result.timedOut),
            .init(id: "p50", milliseconds: result.median),
            .init(id: "rows_read", value: Double(count), unit: "count", amount: number),
          ])
      }
      var tradeOff = TradeOff(option: "splitting the row")
      for (column, noun) in [
        "the share of updates that time out", "the median update", "the rows to read for a total",
      ].enumerated() {
        tradeOff.weigh(rows.compactMap { $0.figures[column] }, noun)
      }
      return Comparison(
        topic: .hotKey, subject: name, title: "Updates queue for one key of \(marked(name))",
        setup:
          "Simulated at \(Comparison.MeasuredValue.rounded(split.perSecond)) updates/s. Each holds its row for \(MetricValue.time(1_000 * split.hold)), and gives up after \(BuiltRun.text(1_000 * HotKeyTrial.timeout)).",
        heading: "Key",
        columns: ["Updates timed out", "Median update", "Rows to read for a total"], rows: rows,
        conclusion: tradeOff.conclusion(preference))
    }
  }
}
