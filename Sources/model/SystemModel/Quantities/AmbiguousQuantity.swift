import YAMLDocument

/// A quantity that can be read in two ways, such as `2.500/s`, with help text that shows how to
/// write each interpretation.
struct AmbiguousQuantity {
  let help: String
  /// The assumed interpretation, if the text is not a valid quantity as written.
  private(set) var assumedText: String?

  /// Returns `nil` if the text is unambiguous or has no valid interpretation.
  ///
  /// - Parameter key: The field's key, which determines the plausible values. For example, 0.5% is
  ///   plausible for packet loss but not for availability.
  init?(of text: String, as kind: QuantityKind, under key: String) {
    guard let typed = InformalNumber(text) else { return nil }
    let (number, rest) = (typed.number, typed.rest)
    if let readings = Self.ofSeparator(in: text, kind) {
      help = readings
    } else if kind == .duration, rest == "M" {
      help = "write `\(number)m` for minutes, `\(number) months` for months"
    } else if kind == .duration, rest == "m",
      Double(number) ?? 0 >= Self.implausibleMinutes(under: key)
    {
      help = "write `\(number)ms` for milliseconds, or `\(number)min` for minutes"
    } else if key == "availability", rest == "%", let value = Double(number), value > 1, value < 50
    {
      help = "that allows an outage most of the time; a usual target is 99.9%"
    } else if kind == .duration, rest.isEmpty, number != "0" {
      help = "write `\(number)s` for seconds, `\(number)ms` for milliseconds"
    } else if kind == .size, InformalNumber.mayBeBits(rest) {
      help = "write `\(number)\(rest.uppercased())` for bytes, or divide it by 8 if you mean bits"
    } else if kind == .percentage, rest.isEmpty || rest == "%", let value = Double(number) {
      let share = InformalNumber.shifted(number, by: 2)
      if key == "availability", rest.isEmpty, value > 1, value <= 100 {
        help = "write `\(number)%`"
        assumedText = number + "%"
      } else if value > 0, value <= 1,
        rest.isEmpty ? key == "loss" || value == 1 : key == "availability"
      {
        help =
          "write `\(share)%` if \(number) is a fraction, or `\(number)%` if it is a percentage"
      } else {
        return nil
      }
    } else {
      return nil
    }
  }

  /// The smallest number at which the unit `m` (minutes) is probably a typo for `ms`.
  private static func implausibleMinutes(under key: String) -> Double {
    if ["latency", "rtt", "read", "write", "jitter", "max_offset"].contains(key) { return 20 }
    return ["timeout", "call_timeout"].contains(key) ? 100 : .infinity
  }

  /// A single period or comma between digits is a decimal separator in some locales and a thousands
  /// separator in others.
  ///
  /// - Parameter kind: The kind of quantity, or `nil` for a number without a unit.
  static func ofSeparator(in text: String, _ kind: QuantityKind? = nil) -> String? {
    let whole = text.prefix(while: InformalNumber.isDigit)
    guard let mark = text.dropFirst(whole.count).first, mark == "." || mark == "," else {
      return nil
    }
    let part = text.dropFirst(whole.count + 1).prefix(while: InformalNumber.isDigit)
    let unit = text.dropFirst(whole.count + 1 + part.count)
    guard !whole.isEmpty, !part.isEmpty, unit.first != ",", unit.first != "." else { return nil }
    let mayGroup = part.count == 3 && whole.count <= 3 && whole.first != "0" && kind != .percentage
    guard mayGroup else {
      return mark == "," ? "use a decimal point: `\(whole).\(part)\(unit)`" : nil
    }
    // Skip forms with an obvious reading, such as `2,000` and `2.125`. Three zeros after a decimal
    // comma are implausible. Trailing zeros after a decimal point are rare, so `2.000` is reported.
    guard
      mark == ","
        ? part != "000" && kind != .rate && kind != nil : part.hasSuffix("00") || unit.first == "/"
    else { return nil }
    var fraction = part
    while fraction.last == "0" { fraction = fraction.dropLast() }
    let decimal = fraction.isEmpty ? "\(whole)" : "\(whole).\(fraction)"
    let padding = fraction.count == 3 ? "0" : ""
    return "write `\(whole)\(part)\(unit)` if '\(mark)' is a thousands separator, or "
      + "`\(decimal)\(padding)\(unit)` if it is a decimal separator"
  }
}

extension DescriptionReader {
  /// Warns if a number without a unit has a separator that can be read in two ways.
  mutating func warnOfSeparator(in text: String, readAs value: Double, at node: YAMLNode) {
    guard let help = AmbiguousQuantity.ofSeparator(in: text) else { return }
    warn("`\(key)`: '\(clipped(text))' is interpreted as \(value)", at: node.span, help: help)
  }
}
