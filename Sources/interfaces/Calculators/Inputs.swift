import Diagnostics
import Knowledge
import SystemModel

/// Parses options that have units and applies defaults. Both the parsed values and the defaults are
/// recorded for the output.
struct Inputs {
  /// The value to use for an omitted option.
  enum Default {
    /// The id of an entry in `knowledge/defaults.yaml`.
    case known(String)
    case value(String, because: String)
  }

  /// A default that was applied.
  struct Assumption {
    let option: String
    let value: String
    /// A short reason, or the id of an entry in `knowledge/defaults.yaml`.
    let because: String
    /// The entry in `knowledge/defaults.yaml`, if `because` is the ID of such an entry.
    let known: AssumedNumber?
  }

  let knowledge: KnowledgeBase
  /// The inputs, in the order in which they were read.
  private(set) var rows: [Calculation.Row] = []
  private(set) var assumed: [Assumption] = []

  init(knowledge: KnowledgeBase) { self.knowledge = knowledge }

  mutating func milliseconds(
    _ option: String, _ text: String?, _ label: String, default fallback: Default? = nil
  ) throws(DiagnosticError) -> Double {
    try read(option, text, label, fallback, Self.milliseconds) { .milliseconds($0) }
  }

  /// Parses a duration in milliseconds. Returns `nil`, meaning unbounded, if the option is omitted.
  mutating func milliseconds(
    _ option: String, _ text: String?, _ label: String, orNone remark: String
  ) throws(DiagnosticError) -> Double? {
    guard let text else {
      note(option, label, .milliseconds(nil), remark)
      return nil
    }
    return try read(option, text, label, nil, Self.milliseconds) { .milliseconds($0) }
  }

  /// Parses a percentage into a fraction.
  mutating func fraction(
    _ option: String, _ text: String?, _ label: String, default fallback: Default? = nil
  ) throws(DiagnosticError) -> Double {
    try read(option, text, label, fallback, Self.fraction) { .fraction($0) }
  }

  mutating func partsPerMillion(
    _ option: String, _ text: String?, _ label: String, default fallback: Default? = nil
  ) throws(DiagnosticError) -> Double {
    try read(option, text, label, fallback, Self.partsPerMillion) { .partsPerMillion($0) }
  }

  mutating func perSecond(
    _ option: String, _ text: String, _ label: String
  ) throws(DiagnosticError) -> Double {
    try read(option, text, label, nil, Self.perSecond) { .perSecond($0) }
  }

  /// Reads an integer option, which must be within `range`.
  mutating func count(
    _ option: String, _ number: Int?, _ label: String, in range: ClosedRange<Int>,
    default fallback: Default? = nil
  ) throws(DiagnosticError) -> Int {
    try read(option, number.map(String.init), label, fallback) {
      text, option throws(DiagnosticError) in
      guard let number = Int(text), range.contains(number) else {
        throw DiagnosticError(
          "\(text) is out of range", file: option,
          help: "use an integer from \(range.lowerBound) to \(range.upperBound)")
      }
      return number
    } show: {
      .count($0)
    }
  }

  /// Reads an option that is a positive number without a unit.
  mutating func number(
    _ option: String, _ number: Double?, _ label: String, default fallback: Default? = nil
  ) throws(DiagnosticError) -> Double {
    try read(option, number.map { "\($0)" }, label, fallback) {
      text, option throws(DiagnosticError) in
      guard let number = Double(text), number > 0, number.isFinite else {
        throw DiagnosticError(
          "\(text) is out of range", file: option, help: "use a number greater than 0")
      }
      return number
    } show: {
      .number($0)
    }
  }

  /// Records an input that was parsed elsewhere.
  mutating func note(
    _ option: String, _ label: String, _ figure: CalculatedValue, _ remark: String? = nil
  ) {
    rows.append(.init(label, Self.key(option), figure, remark))
  }

  private mutating func read<Value>(
    _ option: String, _ text: String?, _ label: String, _ fallback: Default?,
    _ parse: (String, String) throws(DiagnosticError) -> Value, show: (Value) -> CalculatedValue
  ) throws(DiagnosticError) -> Value {
    guard let text else {
      guard let fallback else {
        throw DiagnosticError(
          "the \(label) is missing", file: option, help: "set it with \(option)")
      }
      let (assumed, because) = assumption(fallback)
      let value = try parse(assumed, option)
      assume(option, assumed, because)
      note(option, label, show(value), "(default: \(because))")
      return value
    }
    let value = try parse(text, option)
    note(option, label, show(value))
    return value
  }

  private mutating func assume(_ option: String, _ value: String, _ because: String) {
    assumed.append(
      Assumption(
        option: option, value: value, because: because, known: knowledge.defaults[because]))
  }

  private func assumption(_ fallback: Default) -> (value: String, because: String) {
    switch fallback {
    case .value(let value, let because): (value, because)
    case .known(let id): (knowledge.defaults[id]?.text ?? "", id)
    }
  }

  /// Converts `--renew-every` to `renew_every`.
  private static func key(_ option: String) -> String {
    option.drop { $0 == "-" }.split(separator: "-").joined(separator: "_")
  }
}

extension Inputs {
  /// Parses an option as a quantity, with the same error messages as in a spec.
  static func quantity<Q: Quantity>(_ text: String, _ option: String) throws(DiagnosticError) -> Q {
    do {
      return try Q.parse(text)
    } catch {
      throw DiagnosticError(error.message, file: option, help: error.help)
    }
  }

  static func milliseconds(_ text: String, _ option: String) throws(DiagnosticError) -> Double {
    let duration: Duration = try quantity(text, option)
    return duration.inMilliseconds
  }

  static func fraction(_ text: String, _ option: String) throws(DiagnosticError) -> Double {
    let percentage: Percentage = try quantity(text, option)
    return percentage.fraction
  }

  static func perSecond(_ text: String, _ option: String) throws(DiagnosticError) -> Double {
    let rate: Rate = try quantity(text, option)
    return rate.perSecond
  }

  private static func partsPerMillion(_ text: String, _ option: String) throws(DiagnosticError)
    -> Double
  {
    let drift: Drift = try quantity(text, option)
    return drift.partsPerMillion.double
  }
}
