/// The mean of independent runs, with its 95% confidence interval.
package struct SampleMean: Sendable, Hashable {
  package var value: Double
  /// Half the width of the interval.
  package var margin: Double

  package init(_ value: Double, margin: Double = 0) { (self.value, self.margin) = (value, margin) }

  init(of samples: [Double]) {
    let count = Double(max(1, samples.count))
    let mean = samples.reduce(0, +) / count
    let variance = samples.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / max(1, count - 1)
    // `1.96 + 3 / count` is within 3% of Student's t critical value for eight or more samples.
    self.init(mean, margin: (1.96 + 3 / count) * (variance / count).squareRoot())
  }

  init(of counts: [Int]) { self.init(of: counts.map(Double.init)) }

  package func scaled(by factor: Double) -> SampleMean {
    SampleMean(value * factor, margin: margin * factor)
  }
}
