import Benchmarks

/// A column of a benchmark, with one figure for each contender.
struct Column {
  let title: String
  /// What it measures, within a sentence.
  let noun: String
  var figures: [Comparison.MeasuredValue]
  var moreIsBetter = false
  /// What an option does to a count that the other one keeps at zero.
  var verb = "cause"
  /// How often the first contender would cause this harm, as a clause.
  var frequency: String?

  var id: String { figures[0].id }

  init(
    _ title: String, _ noun: String, _ figures: [Comparison.MeasuredValue], frequency: String? = nil
  ) {
    (self.title, self.noun, self.figures, self.frequency) = (title, noun, figures, frequency)
  }

  /// A column of shares, as counts of 1,000.
  init(
    _ id: String, _ title: String, _ noun: String, shares: [SampleMean], frequency: String? = nil
  ) {
    let figures = shares.map { share -> Comparison.MeasuredValue in
      var count = share.scaled(by: Experiment.thousand)
      count.value = min(count.value, Experiment.thousand)
      return .init(id: id, count)
    }
    self.init("\(title) (of 1,000)", noun, figures, frequency: frequency)
  }

  /// A column of times in milliseconds.
  init(
    _ id: String, _ title: String, _ noun: String, times: [SampleMean?], otherwise: String = "none"
  ) {
    self.init(title, noun, times.map { .init(id: id, milliseconds: $0, otherwise: otherwise) })
  }

  /// A column that only the JSON report has.
  init(detail id: String, _ counts: [SampleMean]) {
    self.init(id, id, counts.map { .init(id: id, $0) })
  }
}
