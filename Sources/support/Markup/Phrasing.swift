import Diagnostics
import TextFormatting

/// Helpers for English lists, counts and capitalization.
package enum Phrasing {
  package static func joined(_ words: [String]) -> String {
    words.isEmpty ? "nothing" : English.list(words)
  }

  /// Returns a count with its noun, such as `1 store`, `4 stores` or `no store`.
  package static func count(_ count: Int, _ noun: String) -> String {
    count == 0
      ? "no \(noun)" : "\(NumberText.grouped(Int64(count))) \(noun)\(count == 1 ? "" : "s")"
  }

  package static func capitalized(_ text: String) -> String { English.capitalized(text) }

  /// Formats zero-based indices as step numbers, such as `step 1` or `steps 2 and 4`.
  package static func steps(_ indices: [Int]) -> String {
    (indices.count == 1 ? "step " : "steps ") + joined(indices.map { "\($0 + 1)" })
  }

  /// A truncated list, such as "`a`, `b` and 7 more". A list that is only one or two names over the
  /// limit is printed in full.
  package static func subjects(_ names: [String], limit: Int, style: (String) -> String) -> String {
    guard names.count > limit + min(limit, 2) else { return joined(names.map(style)) }
    return names.prefix(limit).map(style).joined(separator: ", ")
      + " and \(NumberText.grouped(Int64(names.count - limit))) more"
  }
}

/// Formats spec locations so that editors and terminals can link them.
package enum LocationText {
  /// `file.yaml:12:5` as a code span.
  package static func text(_ location: SourceLocation) -> String {
    let start = location.start
    return MarkdownText.tableCode("\(location.file.name):\(start.line):\(start.column)")
  }
}
