import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

extension RewrittenDraft {
  private static let width = 100
  /// The prefix that comments out a suggested answer to an open question.
  private static let mark = "#? "

  /// The spec as YAML, with its open questions. A header repeats the draft's `comments` and lists
  /// how its facts were read.
  package func text(comments: [String] = []) -> String {
    let open = openQuestions
    let header = [
      comments.isEmpty
        ? [] : ["The draft had these comments:"] + comments.map { "- " + Secrets.masking($0) },
      remarks,
      notes.isEmpty ? [] : ["These keys change no result:"] + notes.map { "- " + $0 },
    ]
    let head = header.flatMap { $0.flatMap(Self.comment) }
    let body = Self.lines(of: spec, suggesting: open, width: Self.width)
    return (head + body.prefix(1) + Self.questions(open) + body.dropFirst()).joined(separator: "\n")
      + "\n"
  }

  /// The spec as lines of compact YAML, without questions or comments.
  package func outline(width: Int) -> [String] {
    Self.lines(of: spec, suggesting: [], width: width)
  }

  private static func comment(_ text: String) -> [String] {
    VisibleText.line(text).wrapped(to: width - 2).map { "# " + $0 }
  }

  private static func questions(_ open: [OpenQuestion]) -> [String] {
    guard !open.isEmpty else { return [] }
    let help =
      "To answer a question, correct the lines that have its number, and remove the '\(mark)' before them. "
      + "A question without `keys` has no such line: delete it once you have dealt with it."
    return [""] + comment(help) + ["questions:"]
      + open.enumerated().flatMap { index, open -> [String] in
        let keys = open.edits.filter { !$0.isDeclaration }.map { $0.path.joined(separator: ".") }

        return ["  \(index + 1):", "    ask: \(YAMLText.scalar(open.question.text.shortened))"]
          + (keys.isEmpty ? [] : ["    keys: \(YAMLText.flow(.texts(keys)))"])
      } + [""]
  }

  private static func lines(of spec: YAMLValue, suggesting open: [OpenQuestion], width: Int)
    -> [String]
  {
    let suggested = spec.applying(open.flatMap(\.edits))
    let edited = open.enumerated().flatMap { index, open in
      open.edits.map { (path: $0.path, number: index + 1) }
    }
    func lines(_ entry: YAMLValue.Entry, under parent: [String]) -> [String] {
      let (path, margin) = (parent + [entry.key], String(repeating: "  ", count: parent.count))
      let (head, actual) = ("\(YAMLText.scalar(entry.key)):", spec[at: path])
      let below = edited.filter { $0.path.starts(with: path) }
      if below.contains(where: { $0.path == path }), actual != entry.value {
        let numbers = unique(below.map { "\($0.number)" }).joined(separator: ", ")
        let kept = actual.map { ["\(margin)\(head) \(YAMLText.flow($0))"] } ?? []
        return kept + ["\(margin)\(mark)\(head) \(YAMLText.flow(entry.value))  # \(numbers)"]
      }
      let line = "\(margin)\(head) \(YAMLText.flow(entry.value))"
      let isNamed = parent.isEmpty && entry.key == "operations"
      if below.isEmpty, line.count <= width && !isNamed || entry.value.text != nil { return [line] }
      guard entry.value.entries.isEmpty else {
        return [margin + head] + entry.value.entries.flatMap { lines($0, under: path) }
      }
      return entry.value.items.isEmpty
        ? [line] : [margin + head] + entry.value.items.map { "\(margin)  - \(YAMLText.flow($0))" }
    }
    let order = SpecFormat.keys(under: [])
    return suggested.entries.sorted {
      order.firstIndex(of: $0.key) ?? 1 < order.firstIndex(of: $1.key) ?? 1
    }
    .flatMap { lines($0, under: []) }
  }
}
