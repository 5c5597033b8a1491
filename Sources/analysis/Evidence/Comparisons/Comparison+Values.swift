import Benchmarks
import Simulation
import TextFormatting

extension Comparison.MeasuredValue {
  /// Reads a metric from a trial's results. Returns `nil` if the trial did not measure it.
  init?(_ metric: Metric, _ trial: Trial, _ results: TrialResults) {
    let measured = MetricValue(metric, trial, results)
    guard let value = measured.value else { return nil }
    self.init(id: metric.id, value: value, unit: metric.unit, amount: measured.text, trial: trial)
    if case .latency(let place, 50) = metric {
      margin =
        results.result(trial).flatMap { Metric.latencies(of: $0.regions, in: place).median }?.margin
    }
  }

  /// Creates an average count, such as the number of writes lost per fault.
  init(id: String, _ mean: SampleMean) {
    self.init(
      id: id, value: mean.value, unit: "count", amount: Self.rounded(mean.value),
      margin: mean.margin)
  }

  /// Creates a duration. If `time` is `nil`, the value is infinite and is shown as `otherwise`.
  init(id: String, milliseconds time: SampleMean?, otherwise: String = "none") {
    self.init(
      id: id, value: time?.value ?? .infinity, unit: "ms",
      amount: time.map { MetricValue.time($0.value) } ?? otherwise, margin: time?.margin)
  }

  init(id: String, nanoseconds time: Int64?, otherwise: String = "none") {
    self.init(
      id: id, milliseconds: time.map { SampleMean(Double($0 / 1_000) / 1_000) },
      otherwise: otherwise)
    margin = nil
  }

  /// The value for a table, with its confidence interval unless the margin is below 5%.
  package var text: String {
    guard let margin, margin > 0, margin >= 0.05 * value else { return amount }
    switch unit {
    case "ms":
      let (size, name) = MetricValue.timeUnit(value)
      return "\(amount.dropLast(name.count))± \(Self.rounded(margin / size, digits: 1)) \(name)"
    case _ where margin < 0.001: return amount
    case _ where margin > value: return "0 to \(Self.rounded(value + margin))"
    default: return "\(amount) ± \(Self.rounded(margin, digits: 1))"
    }
  }

  /// Rounds to significant digits.
  static func rounded(_ value: Double, digits: Int = 2) -> String {
    guard value >= 0.001 else { return value > 0 ? "under 0.001" : "0" }
    var step = 1e-4
    while min(value, 1e14) / step >= (digits == 1 ? 10 : 100) { step *= 10 }
    return NumberText.fixed(
      (min(value, 1e14) / step).rounded() * step, places: 4, keepsZeros: false, groupedFrom: 1000)
  }

  init(metadataBytes bytes: Int) {
    self.init(
      id: Metric.metadata.id, value: Double(bytes), unit: "B",
      amount: "\(BenchmarkNumber.grouped(bytes)) B")
  }
}

extension LatencyHistogram {
  /// The median in milliseconds, with a distribution-free 95% confidence interval.
  var median: SampleMean? {
    let spread = 0.98 / Double(count).squareRoot()
    guard let middle = quantile(0.5), let low = quantile(0.5 - spread),
      let high = quantile(0.5 + spread)
    else { return nil }
    return SampleMean(Double(middle / 1_000) / 1_000, margin: Double(high - low) / 2e6)
  }
}
