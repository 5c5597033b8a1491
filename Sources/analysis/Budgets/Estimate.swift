import Diagnostics
import SystemModel

/// A non-negative quantity, represented as a range of plausible values together with the inputs
/// from which it was computed.
///
/// The range is a single value if the spec gives every input. Quantities are in base units:
/// seconds, bytes, or a count per second.
package struct Estimate: Sendable {
  package private(set) var low: Double
  package private(set) var high: Double
  /// The values from the spec that the figure was computed from.
  package private(set) var inputs: [Input] = []
  /// The unspecified inputs that make the figure a range instead of a single value.
  package private(set) var guesses: [Guess] = []
  /// The paths of unspecified inputs that have no plausible range. They count as zero.
  package private(set) var missing: [String] = []
  /// Defaults and modeling assumptions that apply to both ends of the range.
  package private(set) var assumptions: [String] = []

  /// A value from the spec.
  package struct Input: Sendable, Equatable {
    package let key: String
    package let span: SourceSpan
  }

  /// An unspecified input with a best and a worst plausible value.
  package struct Guess: Sendable, Equatable {
    /// The spec key that would specify the input, such as `services.api.pools.db`.
    package let path: String
    /// A noun phrase, such as "the pool size of `api`".
    let subject: String
    let best: Double
    let worst: Double
    /// The unit of the input, or `nil` if no threshold can be computed because utilization is not a
    /// simple function of the input.
    let unit: Unit?
  }

  /// The maximum length of each list of inputs, guesses or assumptions. With this limit, summing
  /// over thousands of operations takes linear time.
  private static let listLimit = 12

  static let zero = Estimate(0)
  static let one = Estimate(1)
  static let unlimited = Estimate(.infinity)

  init(_ value: Double) { (low, high) = (value, value) }

  init(low: Double, high: Double) { (self.low, self.high) = (low, max(low, high)) }

  init(_ value: Double, _ key: String, at span: SourceSpan) {
    self.init(value)
    inputs = [Input(key: key, span: span)]
  }

  init?<Value: Statable>(_ stated: Stated<Value>?, _ key: String) {
    guard let stated, let value = stated.value.magnitude else { return nil }
    self.init(value, key, at: stated.span)
  }

  init(best: Double, worst: Double, _ unit: Unit?, _ subject: String, path: String) {
    self.init(low: min(best, worst), high: max(best, worst))
    guard best != worst else { return }
    guesses = [Guess(path: path, subject: subject, best: best, worst: worst, unit: unit)]
  }

  init(missing path: String) {
    self.init(0)
    missing = [path]
  }

  package var isExact: Bool { low == high }
  var isZero: Bool { high == 0 }

  func assuming(_ assumption: String) -> Estimate {
    var figure = self
    Self.merge([assumption], into: &figure.assumptions)
    return figure
  }

  /// Returns a figure with the same range that also records the inputs of `other`.
  func citing(_ other: Estimate) -> Estimate {
    var figure = self
    Self.merge(other.inputs, into: &figure.inputs)
    Self.merge(other.guesses, into: &figure.guesses)
    Self.merge(other.missing, into: &figure.missing)
    Self.merge(other.assumptions, into: &figure.assumptions)
    return figure
  }

  /// Applies a non-decreasing function to both ends of the range.
  func map(_ transform: (Double) -> Double) -> Estimate {
    with(low: transform(low), high: transform(high))
  }

  func with(low: Double, high: Double) -> Estimate {
    var figure = self
    (figure.low, figure.high) = (low, max(low, high))
    if figure.isExact { figure.guesses = [] }
    return figure
  }

  static func + (left: Estimate, right: Estimate) -> Estimate {
    left.citing(right).with(low: left.low + right.low, high: left.high + right.high)
  }

  static func += (left: inout Estimate, right: Estimate) { left = left + right }

  static func * (left: Estimate, right: Estimate) -> Estimate {
    left.citing(right).with(low: product(left.low, right.low), high: product(left.high, right.high))
  }

  static func * (left: Estimate, right: Double) -> Estimate { left.map { product($0, right) } }

  static func / (left: Estimate, right: Estimate) -> Estimate {
    left.citing(right)
      .with(low: quotient(left.low, right.high), high: quotient(left.high, right.low))
  }

  /// Returns the minimum of two figures. If one figure can never be smaller than the other, its
  /// inputs are omitted from the result.
  func capped(at other: Estimate) -> Estimate {
    if high <= other.low { return self }
    if other.high <= low { return other }
    return citing(other).with(low: min(low, other.low), high: min(high, other.high))
  }

  /// Returns the maximum of two figures. If one figure can never be larger than the other, its
  /// inputs are omitted from the result.
  func raised(to other: Estimate) -> Estimate {
    if low >= other.high { return self }
    if other.low >= high { return other }
    return citing(other).with(low: max(low, other.low), high: max(high, other.high))
  }

  /// Multiplies two values, treating zero times infinity as zero, because zero requests use no
  /// resources.
  private static func product(_ left: Double, _ right: Double) -> Double {
    left == 0 || right == 0 ? 0 : left * right
  }

  /// Divides a demand by a limit. The result is zero if the demand is zero or the limit is
  /// infinite.
  static func quotient(_ left: Double, _ right: Double) -> Double {
    left == 0 || right == .infinity ? 0 : left / right
  }

  private static func merge<Item: Equatable>(_ items: [Item], into list: inout [Item]) {
    guard !list.isEmpty else { return list = items }
    for item in items where list.count < listLimit && !list.contains(item) { list.append(item) }
  }
}
