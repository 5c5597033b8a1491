import Foundation

/// Finds the faults that a reader notices in a document without knowing its spec.
enum OutputFaults {
  static func inText(_ text: String) -> [String] {
    let raw = #"Optional\(|\b[A-Z]\w+\(\w+: |\b(?:nil|nan|NaN)\b|[ (]-?inf\b|[\uE000-\uF8FF]"#
    let placeholder =
      #"\{\{[#^/>]? ?[\w.]+\}\}|\{(?:[a-z_]+\.[a-z_.]+|[a-z_]+\([^{}]*\))\}|(?<![\w$"])\$[a-z_]{3,}|[a-z] % [a-z]|(?<![`\\])``(?!`)"#
    return matches(raw, in: text).map { "raw value: \($0)" }
      + matches(placeholder, in: text).map { "placeholder: \($0)" }
  }

  static func inMarkdown(_ text: String) -> [String] {
    let prose = replacing(#"(?ms)^ *```.*?^ *```"#, in: text, with: "CODE")
    let lines = prose.components(separatedBy: "\n").filter { !$0.allSatisfy(\.isWhitespace) }
    return inText(text) + emptySections(lines) + lines.flatMap(repeatedSentences)
      + missingSteps(in: prose)
  }

  /// Reads the headings and the blocks of a page as Markdown.
  static func inHTML(_ page: String) -> [String] {
    var text = replacing(#"(?s)<(script|style|nav)\b.*?</\1>"#, in: page, with: "")
    let whole = inText(text)
    text = replacing(#"(?s)<(svg|pre)\b.*?</\1>"#, in: text, with: "\nFIGURE\n")
    for level in 1...4 {
      text = replacing(
        "<h\(level)\\b[^>]*>", in: text, with: "\n\(String(repeating: "#", count: level)) ")
    }
    text = replacing(#"</(?:h\d|p|li|td|th|dd|summary)>"#, in: text, with: "\n")
    let lines = replacing("<[^>]*>", in: text, with: "").components(separatedBy: "\n")
      .filter { !$0.allSatisfy(\.isWhitespace) }
    let anchors = Set(matches(#"(?<= id=")[^"]+"#, in: page))
    return whole + emptySections(lines) + lines.flatMap(repeatedSentences)
      + matches(##"(?<=href="#)[^"]+"##, in: page).filter { !anchors.contains($0) }.map {
        "missing anchor: \($0)"
      }
  }

  private static func emptySections(_ lines: [String]) -> [String] {
    let levels = lines.map { $0.prefix { $0 == "#" }.count } + [1]
    return lines.indices.filter { levels[$0 + 1] > 0 && levels[$0 + 1] <= levels[$0] }
      .map { "empty section: \(lines[$0])" }
  }

  private static func repeatedSentences(_ line: String) -> [String] {
    line.components(separatedBy: " | ").flatMap { paragraph in
      var seen: Set<String> = []
      let plain = paragraph.replacingOccurrences(of: "*", with: "").trimmingPrefix("- ")
      return (plain + " ").components(separatedBy: ". ")
        .filter { $0.utf8.count { $0 == 32 } >= 3 && !seen.insert($0).inserted }
        .map { "repeated sentence: \($0)" }
    }
  }

  /// The steps are the numbered subsections, and the items of the plan.
  private static func missingSteps(in text: String) -> [String] {
    let plan = matches(#"(?s)\n## (?:\d\. Plan|Implementation Steps)\n.*?\n## "#, in: text).joined()
    let steps =
      matches(#"(?m)(?<=^### )\d+(?=\. )"#, in: text) + matches(#"(?m)^\d+(?=\. )"#, in: plan)
    return matches(#"\b[Ss]teps? \d+(?:(?:, | and | to )\d+)*"#, in: text)
      .filter { !matches(#"\d+"#, in: $0).allSatisfy(steps.contains) }.map { "missing step: \($0)" }
  }

  private static func matches(_ pattern: String, in text: String) -> [String] {
    guard let expression = try? NSRegularExpression(pattern: pattern) else {
      preconditionFailure("invalid pattern \(pattern)")
    }
    let units = Array(text.utf16)
    return expression.matches(in: text, range: NSRange(0..<units.count)).map {
      String(decoding: units[$0.range.lowerBound..<$0.range.upperBound], as: UTF16.self)
    }
  }

  private static func replacing(_ pattern: String, in text: String, with other: String) -> String {
    text.replacingOccurrences(of: pattern, with: other, options: .regularExpression)
  }
}
