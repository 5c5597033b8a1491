/// A field's metadata, independent of the record type that owns it.
package struct FieldDescriptor: Sendable {
  /// The key in the file.
  package let key: String
  /// The type of the field's values in expressions.
  package let type: FieldType
  /// The field's syntax in the file.
  package let syntax: Syntax
  /// The user-facing documentation, as a sentence.
  package let doc: String
  /// Whether omitting the field is an error.
  package let isRequired: Bool
  /// The value if the field is omitted; `nil` if it is then unknown.
  package let `default`: FieldValue?
  package let bounds: Bounds
  /// Whether the field is derived from the record and has no key in the file.
  package let isDerived: Bool
  /// The requirements for which this field's value can change the outcome of the analysis. Empty
  /// for a key that only groups other keys.
  package let affects: [RequirementKind]
  /// Whether the field declares a safeguard, so that `none`, `false`, `no` and `off` state its absence.
  package let isSafeguard: Bool
}

/// The allowed range of a field.
package enum Bounds: Sendable, Equatable {
  /// Any value of the type. Quantities and counts are never negative.
  case any
  case positive
  /// A minimum value, or a minimum number of entries for a list or map. For a string, only 1 is
  /// supported, meaning non-empty.
  case atLeast(Int)
  /// An integer from 1 to the given maximum.
  case count(upTo: Int)
  /// A closed range.
  case between(Double, Double)

  /// The violated bound, worded to follow "must be"; `nil` if the value is within bounds.
  func violatedBound(on magnitude: Double) -> String? {
    switch self {
    case .any: nil
    case .positive: magnitude > 0 ? nil : "more than zero"
    case .atLeast(let least): magnitude >= Double(least) ? nil : "at least \(least)"
    case .count: magnitude >= 1 ? nil : "at least 1"
    case .between(let low, let high):
      (low...high).contains(magnitude) ? nil : "between \(brief(low)) and \(brief(high))"
    }
  }
}

/// Formats a number without a trailing `.0`.
func brief(_ number: Double) -> String {
  Int(exactly: number).map(String.init) ?? "\(number)"
}
