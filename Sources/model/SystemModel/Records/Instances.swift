import Diagnostics
import YAMLDocument

/// The number of instances of a service, which is either a fixed count or an autoscaling range.
package struct Instances: Sendable {
  package let min: Int?
  /// The maximum number of instances, or `nil` if the service scales without a known bound.
  package let max: Int?
  package let span: SourceSpan
  let keySpan: SourceSpan

  package var isAutoscaled: Bool { max == nil || min != max }

  /// The number of instances at peak load. It is `max` if that is set, and otherwise `min` if that
  /// exceeds one. A minimum of one gives no information about the peak.
  var atPeak: Stated<Int>? {
    (max ?? min.flatMap { $0 > 1 ? $0 : nil }).map { Stated($0, at: span, key: keySpan) }
  }
}

extension Instances: FieldStorage {
  static var syntax: Syntax { .either([.integer, .words(["auto"]), InstanceRange.syntax]) }
  static var type: FieldType { .integer }
  func reflect() -> Stated<FieldValue>? { atPeak?.reflect() }
  var magnitude: Double? { max.map(Double.init) }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> Instances? {
    func instances(_ min: Int?, _ max: Int?) -> Instances {
      Instances(min: min, max: max, span: pair.value.span, keySpan: pair.key.span)
    }
    if pair.value.scalarText == "auto" { return instances(nil, nil) }
    guard pair.value.pairs != nil else {
      return Int.read(pair.value, by: &reader).map { instances($0, $0) }
    }
    guard let range = InstanceRange.read(pair.value, by: &reader) else { return nil }
    guard case .atMost(let max)? = range.max?.value else { return instances(range.min?.value, nil) }
    if let min = range.min, min.value > max {
      reader.report(
        "`min` is greater than `max`", at: min.span, label: "more than \(max)",
        help: "write the range as `{min: \(max), max: \(min.value)}`")
    }
    // A `max` below 1 has already been reported by the bounds check.
    return max < 1 ? nil : instances(range.min?.value, max)
  }
}

/// The bounds of an autoscaler, as written in the spec.
struct InstanceRange: Record {
  var min: Stated<Int>?
  var max: Stated<Bound>?

  static let schema = RecordSchema<InstanceRange>("an instance range") {
    Field(
      "min", \.min, "Lowest number of instances of an autoscaled or serverless service.",
      affects: [.tolerateFaults, .budget])
    Field(
      "max", \.max, bounds: .atLeast(1), "Highest number of instances, or `unbounded`.",
      affects: [.latency, .availability, .budget])
  }
}

/// The additional instances that run during a rolling deployment.
package enum Surge: Statable {
  case count(Int)
  case share(Percentage)

  /// The number of extra instances. A percentage is rounded up, as in Kubernetes.
  package func extra(over instances: Double) -> Double {
    switch self {
    case .count(let count): Double(count)
    case .share(let share): (instances * share.fraction * (1 - 1e-9)).rounded(.up)
    }
  }

  package static var syntax: Syntax { .either([.integer, Percentage.syntax]) }
  package static var type: FieldType { .text }
  package var reflected: FieldValue {
    switch self {
    case .count(let count): .text("\(count)")
    case .share(let share): .text(share.notation)
    }
  }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Surge? {
    node.wholeNumber != nil
      ? Int.read(node, by: &reader).map(Surge.count)
      : Percentage.read(node, by: &reader).map(Surge.share)
  }
}
