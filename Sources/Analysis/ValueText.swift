import Budgets
import Expressions

/// Formats fact values for reports.
public enum ValueText {
  /// Formats a value without quotes: `none`, `76 ms`, `a, b and c`.
  public static func plain(_ value: Value) -> String {
    switch value {
    case .null: "nothing"
    case .bool(let flag): flag ? "true" : "false"
    case .int(let number): number == .max ? "unbounded" : grouped(number)
    case .uint(let number): String(number)
    case .double(let number): decimal(number)
    case .string(let text): unmarked(text)
    case .duration(let duration): duration == .zero ? "0 s" : time(duration)
    case .list(let items): joined(items.map(plain))
    case .record(let record):
      record.path.utf8.firstIndex(of: UInt8(ascii: ".")).map {
        String(record.path[record.path.utf8.index(after: $0)...])
      } ?? record.path
    case .unknown: "not stated"
    case .error: "an error"
    default: value.debugDescription
    }
  }

  /// The delimiters that enclose a name in text produced by an expression, so that renderers can
  /// format the name.
  ///
  /// They are Unicode private-use characters, which no spec needs. `plain` removes them.
  public static let nameMarks: (start: Unicode.Scalar, end: Unicode.Scalar) = Budgets.nameMarks

  /// Wraps a name in `nameMarks`.
  static func marked(_ name: String) -> String {
    "\u{E000}" + unmarked(name) + "\u{E001}"
  }

  /// Returns whether the text may contain `nameMarks`. The check is fast and has rare false
  /// positives.
  public static func mayHoldMarks(_ text: String) -> Bool {
    // Both delimiters start with this byte, and few other characters do.
    text.utf8.withContiguousStorageIfAvailable { $0.contains(0xEE) } ?? text.utf8.contains(0xEE)
  }

  /// Removes `nameMarks` from the text.
  public static func unmarked(_ text: String) -> String {
    guard mayHoldMarks(text) else { return text }
    var text = text
    return text.withUTF8 { bytes in
      String(unsafeUninitializedCapacity: bytes.count) { kept in
        var count = 0
        for byte in bytes {
          kept[count] = byte
          count += 1
          // The delimiters are EE 80 80 and EE 80 81 in UTF-8.
          if byte | 1 == 0x81, count >= 3, kept[count - 2] == 0x80, kept[count - 3] == 0xEE {
            count -= 3
          }
        }
        return count
      }
    }
  }

  /// Joins words into an English list, such as `a`, `a and b` or `a, b and c`.
  public static func joined(_ words: [String]) -> String {
    guard words.count > 1 else { return words.first ?? "nothing" }
    return words.dropLast().joined(separator: ", ") + " and " + words[words.count - 1]
  }

  /// Formats an integer, with commas as thousands separators if its magnitude is at least 10,000.
  public static func grouped(_ number: Int64) -> String {
    guard number.magnitude >= 10_000 else { return String(number) }
    let digits = Array(String(number.magnitude))
    var text = ""
    for (index, digit) in digits.enumerated() {
      if index > 0, (digits.count - index) % 3 == 0 { text += "," }
      text.append(digit)
    }
    return number < 0 ? "-" + text : text
  }

  /// Formats a number with three significant digits and no exponent below 10⁶.
  public static func decimal(_ number: Double) -> String {
    guard number.isFinite else { return number.isNaN ? "undefined" : "unbounded" }
    if number == number.rounded(), abs(number) < 1e15 { return grouped(Int64(number)) }
    let magnitude = abs(number)
    // Keep more digits for values just below 1, where the number of nines in an availability figure
    // matters.
    let fraction = magnitude > 0.99 ? 7 : 3
    let digits = magnitude >= 100 ? 0 : magnitude >= 10 ? 1 : magnitude >= 1 ? 2 : fraction
    var scale = 1.0
    for _ in 0..<digits { scale *= 10 }
    if (0.001..<Double(Int64.max)).contains(magnitude) {
      let rounded = (number * scale).rounded() / scale
      return rounded == rounded.rounded() ? grouped(Int64(rounded)) : "\(rounded)"
    }
    return "\(number)"
  }

  /// Formats an estimated fraction with enough digits to distinguish it from 100%.
  public static func percent(_ share: Double) -> String {
    if share < 1, share > 0.999_999_5 { return "over 99.9999%" }
    // Show two significant digits of the difference from 100%, if there is one.
    var digits = 10.0
    while digits < 1e5, (1 - share) * digits < 0.1, share < 1 { digits *= 10 }
    let rounded = (share * 100 * digits).rounded() / digits
    return "\(rounded == rounded.rounded() ? "\(Int(rounded))" : "\(rounded)")%"
  }

  /// Formats a duration in the largest unit that keeps it short: `1.5 s`, `76 ms`, `10 min`.
  public static func time(_ duration: Duration) -> String {
    let seconds = duration / .seconds(1)
    let magnitude = abs(seconds)
    let units: [(size: Double, name: String)] = [
      (86_400, "d"), (3_600, "h"), (60, "min"), (1, "s"), (1e-3, "ms"), (1e-6, "µs"), (1e-9, "ns"),
    ]
    for unit in units where magnitude >= unit.size * 0.999_999 {
      let count = seconds / unit.size
      let isExact = (count * 1000).rounded() / 1000 == count.rounded()
      if unit.size >= 60, !isExact, magnitude < unit.size * 2 { continue }
      return "\(decimal((count * 1000).rounded() / 1000)) \(unit.name)"
    }
    return "0 s"
  }
}
