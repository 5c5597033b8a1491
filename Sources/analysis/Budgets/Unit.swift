import TextFormatting

/// The unit of a budget's demand and limit.
package enum Unit: String, Sendable {
  case count, seconds, bytes, fraction
  case perSecond = "per-second"
  case bytesPerSecond = "bytes-per-second"

  /// Formats a value in this unit, such as `4,500`, `60.8`, `20 ms`, `400 GB` or `150/s`.
  package func text(_ value: Double) -> String {
    guard value.isFinite else { return "unbounded" }
    switch self {
    case .count: return Self.number(value)
    case .fraction: return Self.number(value * 100) + "%"
    case .perSecond:
      guard value > 0, value < 0.1 else { return Self.number(value) + "/s" }
      return value * 60 >= 1 ? Self.number(value * 60) + "/min" : Self.number(value * 3600) + "/h"
    case .bytesPerSecond: return Unit.bytes.text(value) + "/s"
    case .seconds:
      let units: [(from: Double, size: Double, name: String)] = [
        (4 * 86_400, 86_400, "d"), (2 * 3600, 3600, "h"), (1200, 60, "min"), (1, 1, "s"),
      ]
      guard let unit = units.first(where: { value >= $0.from }) else {
        return Self.number(value * 1000) + " ms"
      }
      return "\(Self.number(value / unit.size)) \(unit.name)"
    case .bytes:
      // Show a size in binary units if it was written in binary units, such as 64 TiB.
      let isBinary =
        value.remainder(dividingBy: 1024) == 0 && value.remainder(dividingBy: 1000) != 0
      let base: Double = isBinary ? 1024 : 1000
      var (count, power) = (value, 0)
      while count >= base, power < 5 { (count, power) = (count / base, power + 1) }
      let prefix = ["", "K", "M", "G", "T", "P"][power] + (isBinary && power > 0 ? "i" : "")
      return "\(Self.number(count)) \(prefix)B"
    }
  }

  /// Formats a number with three significant digits, or as a whole number with thousands
  /// separators.
  static func number(_ value: Double) -> String {
    guard value.isFinite else { return "unbounded" }
    guard value < 1e15 else { return "over 10¹⁵" }
    var decimals = 0
    var scaled = value
    while scaled > 0, scaled < 99.95, decimals < 9 {
      (scaled, decimals) = (scaled * 10, decimals + 1)
    }
    return NumberText.fixed(value, places: decimals, groupedFrom: 1000)
  }
}

/// Private-use characters around a name in generated text, so that renderers can format it as code.
package let nameMarks: (start: Unicode.Scalar, end: Unicode.Scalar) = ("\u{E000}", "\u{E001}")

/// Wraps a name or a key in `nameMarks`.
func code(_ name: String) -> String {
  var text = String.UnicodeScalarView()
  text.append(nameMarks.start)
  text += name.unicodeScalars.filter { $0 != nameMarks.start && $0 != nameMarks.end }
  text.append(nameMarks.end)
  return String(text)
}

/// Formats a count with its noun, such as `1 instance` or `900 instances`.
func counted(_ count: Double, _ noun: String) -> String {
  "\(Unit.number(count)) \(noun)\(count == 1 ? "" : "s")"
}

/// Joins alternatives, as in `a`, `a, or b` and `a, b, or c`.
func alternatives(_ options: [String]) -> String {
  English.list(options, lastSeparator: ", or ")
}

/// The smallest whole number that is at least `value`, ignoring rounding errors.
func roundedUp(_ value: Double) -> Double { (value * (1 - 1e-9)).rounded(.up) }

/// The largest whole number that is at most `value`, ignoring rounding errors.
func roundedDown(_ value: Double) -> Double { (value * (1 + 1e-9)).rounded(.down) }
