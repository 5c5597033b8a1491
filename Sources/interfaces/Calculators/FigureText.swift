import TextFormatting

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Formats numbers with four significant digits and thousands separators.
package enum FigureText {
  package static func number(
    _ value: Double, _ rounding: FloatingPointRoundingRule = .toNearestOrAwayFromZero
  ) -> String {
    decimal(value, significant: 4, rounding)
  }

  /// Formats a duration in the most compact unit.
  package static func time(
    _ milliseconds: Double, _ rounding: FloatingPointRoundingRule = .toNearestOrAwayFromZero
  ) -> String {
    guard milliseconds.isFinite else { return milliseconds.isNaN ? "undefined" : "unbounded" }
    if milliseconds == 0 { return "0 ms" }
    let units: [(size: Double, name: String)] = [
      (2 * 86_400_000, "d"), (2 * 3_600_000, "h"), (120_000, "min"), (1000, "s"), (1, "ms"),
      (1e-3, "µs"), (0, "ns"),
    ]
    let scale = [
      "d": 86_400_000.0, "h": 3_600_000, "min": 60_000, "s": 1000, "µs": 1e-3, "ns": 1e-6,
    ]
    // A value that rounds up to the next unit is shown in that unit.
    let magnitude = abs(milliseconds) * (rounding == .down ? 1 : 1.00005)
    let unit = units.first { magnitude >= $0.size } ?? (0, "ns")
    return number(milliseconds / (scale[unit.name] ?? 1), rounding) + " " + unit.name
  }

  /// Formats a fraction as a percentage. Near 100%, the result shows three digits of the difference
  /// from 100%.
  static func percent(_ fraction: Double) -> String {
    let rest = 1 - fraction
    guard rest > 0, rest < 0.1 else { return number(fraction * 100) + "%" }
    let places = min(13, Int(-log10(rest * 100)) + 3)
    return NumberText.fixed(fraction * 100, places: max(2, places)) + "%"
  }

  private static func decimal(
    _ value: Double, significant: Int, _ rounding: FloatingPointRoundingRule
  ) -> String {
    guard value.isFinite else { return value.isNaN ? "undefined" : "unbounded" }
    if value == 0 { return "0" }
    let exponent = Int(log10(abs(value)).rounded(.down))
    if exponent < -4 || exponent >= 12 {
      let mantissa = value / pow(10, Double(exponent))
      return NumberText.fixed(mantissa, places: significant - 1, rounding) + "e\(exponent)"
    }
    return NumberText.fixed(value, places: max(0, significant - 1 - exponent), rounding)
  }
}
