import Analysis
import SystemModel

/// An aspect in which designs can differ, such as the result of a requirement or the price.
struct Criterion {
  /// One design's result for this criterion.
  struct Value {
    let cell: String
    /// The result as a sentence; `nil` if it is not worth listing as an advantage or a
    /// disadvantage.
    var sentence: String?
    /// Quantities for which lower is better. Each key is compared separately, and a missing key
    /// counts as zero. The value is `nil` if the spec says too little to rank the design.
    var harm: [String: Double]?
    /// Whether `harm` is serious and confirmed. If not, `harm` can prevent this design from winning
    /// a comparison, but it does not count as a reason to prefer the other design.
    var isDecisive = true
  }

  /// The row heading in the comparison table.
  let title: String
  /// The better design's advantage, such as "a lower price"; `nil` to report only disadvantages.
  let gain: String?
  /// The value of the spec's `priorities` that this criterion measures.
  var goal: Priority?
  /// One value for each design.
  let values: [Value]
  /// The factor by which two estimates may differ and still count as equal.
  var tolerance = 1.0
  /// The findings that explain the designs' results for this criterion.
  var findings: [Finding] = []

  var differs: Bool { values.contains { $0.cell != values[0].cell } }
  /// Whether some design is worse than another.
  var separates: Bool { values.indices.contains(where: isDisadvantage) }

  /// Whether `one` is worse than `other` in any quantity of `harm`. Each can be worse than the
  /// other.
  func isWorse(_ one: Int, than other: Int) -> Bool {
    guard let own = values[one].harm, let others = values[other].harm else { return false }
    return own.contains { $0.value > others[$0.key, default: 0] * tolerance }
  }

  /// Whether this criterion is a reason to prefer one design to another.
  func favors(_ one: Int, over other: Int) -> Bool {
    values[other].isDecisive && isWorse(other, than: one) && !isWorse(one, than: other)
  }

  func isDisadvantage(of design: Int) -> Bool {
    values.indices.contains { isWorse(design, than: $0) }
  }

  /// Whether one design is better than another in some quantity, and worse in none.
  func isBetter(_ one: Int, than other: Int) -> Bool {
    isWorse(other, than: one) && !isWorse(one, than: other)
  }
}

extension [Criterion] {
  /// Pareto dominance: whether one design is better than another in something, and worse in nothing.
  func dominates(_ one: Int, _ other: Int) -> Bool {
    contains { $0.favors(one, over: other) } && !contains { $0.isWorse(one, than: other) }
  }
}
