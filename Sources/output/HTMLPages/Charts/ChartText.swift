import Markup
import TextFormatting

#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// Formats numbers and names for charts.
enum ChartText {
  /// Rounds a coordinate to two decimals, which is precise enough and identical on every machine.
  static func number(_ number: Double) -> String { NumberText.rounded(number, scale: 100) }

  /// Formats a fraction of the width, `0...1`, as a percentage.
  static func percent(_ share: Double) -> String { number(share * 100) + "%" }

  /// The approximate width of the longest label, in pixels. Diagrams grow to fit their labels.
  static func width(of labels: some Sequence<String>, characterWidth: Double = 7) -> Double {
    Double(labels.map(\.count).max() ?? 0) * characterWidth
  }

  /// The width of a line in pixels, estimated for the widest of the page's fonts.
  static func width(of line: String, size: Double, isBold: Bool = false) -> Double {
    let ems = line.reduce(0.0) { sum, character in
      switch character {
      case "i", "j", "l", " ", ",", ".", "'": sum + 0.33
      case "f", "r", "t", "-", "(", ")", "/", ":": sum + 0.42
      case "a"..."z" where character != "m" && character != "w", "0"..."9": sum + 0.64
      case "A"..."Z" where character != "M" && character != "W": sum + 0.78
      default: sum + (character.isASCII ? 1 : 1.25)
      }
    }
    return ems * size * (isBold ? 1.13 : 1)
  }

  /// Wraps text at spaces. A word longer than a line breaks after a hyphen, or else at the line's
  /// end.
  static func lines(of text: String, columns: Int) -> [String] {
    var lines: [String] = []
    var rest = VisibleText.line(text)[...]
    while rest.count > columns {
      let line = rest.prefix(columns)
      let hyphen = line.dropFirst().lastIndex(of: "-").map(line.index(after:))
      let end = rest.prefix(columns + 1).dropFirst().lastIndex(of: " ") ?? hyphen ?? line.endIndex
      lines.append(String(rest[..<end]))
      rest = rest[end...].drop { $0 == " " }
    }
    return rest.isEmpty ? lines : lines + [String(rest)]
  }

  /// Truncates a name with an ellipsis. The caller should put the full name in a `title` element.
  static func truncated(_ name: String, to length: Int) -> String {
    name.count > length ? name.prefix(length - 1) + "…" : name
  }
}

/// A logarithmic axis, for values that differ by orders of magnitude.
///
/// Only positions on the axis are meaningful, so it must not be used to compare lengths.
struct LogAxis {
  /// The exponents of the powers of ten at each end.
  let low: Int
  let high: Int

  /// The axis that covers all values; `nil` if none is positive and finite.
  ///
  /// - Parameter decades: The maximum number of decades. Smaller values are clamped to the low end.
  init?(_ values: [Double], decades: Int = 7) {
    let shown = values.filter { $0 > 0 && $0.isFinite }
    guard let least = shown.min(), let most = shown.max() else { return nil }
    // A value just above a power of ten does not need another decade.
    high = Int(max(-6, min(12, (log10(most) - 0.0005).rounded(.up))))
    let floor = max(Double(high - decades), (log10(least) + 0.0005).rounded(.down))
    low = Int(min(Double(high - 1), floor))
  }

  /// The position of a value, clamped to `0...1`.
  func share(_ value: Double) -> Double {
    guard value > 0 else { return 0 }
    return min(1, max(0, (log10(value) - Double(low)) / Double(high - low)))
  }

  /// The value at a position in `0...1`.
  func value(at share: Double) -> Double { pow(10, Double(low) + share * Double(high - low)) }

  /// The powers of ten on the axis.
  var ticks: [Double] { (low...high).map { pow(10, Double($0)) } }
}

extension HTMLBuilder {
  /// Writes an SVG element with an accessible name and description.
  ///
  /// - Parameters:
  ///   - id: The prefix of the IDs inside the element. It must be unique on the page.
  ///   - size: The sizing attributes.
  package mutating func drawing(
    id: String, title: String, summary: String, size: KeyValuePairs<String, String?>,
    _ content: (inout HTMLBuilder) -> Void
  ) {
    addMarkup("<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"")
    addMarkup(" aria-labelledby=\"\(id)-title\" aria-describedby=\"\(id)-desc\"")
    for (key, value) in size { if let value { addMarkup(" \(key)=\"\(value)\"") } }
    addMarkup(">\n")
    element("title", ["id": "\(id)-title"], title)
    addMarkup("\n")
    element("desc", ["id": "\(id)-desc"], summary)
    addMarkup("\n")
    content(&self)
    close("svg", isLast: true)
  }

  /// Writes a label. If it is truncated, the full text is added as a tooltip.
  mutating func label(
    _ name: String, x: String, y: Double, class style: String, length: Int = .max
  ) {
    open("text", ["class": style, "x": x, "y": ChartText.number(y)])
    if name.count > length { element("title", [:], name) }
    add(ChartText.truncated(name, to: length))
    close("text", isLast: true)
  }
}
