import Analysis
import Expressions
import Knowledge
import Markup
import ReportModel
import TextFormatting

/// Renders knowledge base texts about one spec as Markdown.
///
/// Text from the knowledge base is trusted markup. Text from the spec is not: names become code
/// spans, and everything else is escaped.
package struct Prose: Sendable {
  private let names: Set<String>

  /// Collects the names in the spec, in O(subjects) time.
  package init(_ analysis: Analysis) {
    var names: Set<String> = []
    for kind in SubjectKind.allCases where kind != .system {
      names.formUnion(analysis.facts.all(kind).map(\.name))
    }
    for region in analysis.description.topology?.regions.entries ?? [] {
      names.insert(region.name)
      names.formUnion(region.value.zoneNames.map { "\(region.name)/\($0)" })
    }
    self.names = names
  }

  /// Formats a value for use in a sentence.
  package func value(_ value: Value) -> String {
    switch value {
    case .string(let text): string(text)
    case .record: MarkdownText.code(ValueText.plain(value))
    case .list(let items): ValueText.joined(items.map(self.value))
    default: MarkdownText.inline(ValueText.plain(value))
    }
  }

  /// Renders one or more complete sentences.
  package func full(_ text: BoundText) -> String { MarkdownText.sentence(text.text(format: value)) }

  /// Renders one or more complete sentences.
  package func full(_ template: TextTemplate, _ bindings: [Value]) -> String {
    MarkdownText.sentence(template.render(bindings, format: value))
  }

  /// Renders a piece of advice as complete sentences.
  func action(_ text: BoundText) -> ReportedStep.Action {
    func joined(_ texts: [String]) -> String {
      texts.filter { !$0.allSatisfy(\.isWhitespace) }.map(MarkdownText.sentence).joined(
        separator: " ")
    }
    let (main, alternatives) = text.divided(format: value)
    var action = ReportedStep.Action(instruction: joined(main))
    let others = joined(alternatives)
    action.alternatives = others.isEmpty ? nil : others
    return action
  }

  /// The first sentence of a finding's message.
  func statement(of finding: Finding) -> String {
    Sentences.first(full(finding.message.withoutPreface))
  }

  /// What a finding leads to, in one sentence.
  package func consequence(of finding: Finding) -> String {
    finding.harm.map(full) ?? statement(of: finding)
  }

  /// Renders a sentence fragment.
  package func part(_ text: BoundText) -> String {
    MarkdownText.fragment(text.text(format: value))
  }

  /// Renders a sentence fragment.
  package func part(_ template: TextTemplate, _ bindings: [Value]) -> String {
    MarkdownText.fragment(template.render(bindings, format: value))
  }

  /// Escapes plain text that may contain names.
  ///
  /// Only hyphenated names become code spans, because a word like "order" usually has its ordinary
  /// meaning.
  package func plain(_ text: String) -> String {
    let letters = text.unicodeScalars
    func piece(_ range: Range<String.Index>) -> String {
      MarkdownText.inline(String(letters[range]), trimmed: false)
    }
    var result = ""
    var (consumed, place) = (text.startIndex, text.startIndex)
    while let hyphen = letters[place...].firstIndex(of: "-") {
      let before = letters[consumed..<hyphen].lastIndex { !Self.isInWord($0) }
      let start = before.map(letters.index(after:)) ?? consumed
      place = letters[hyphen...].firstIndex { !Self.isInWord($0) } ?? letters.endIndex
      let word = String(letters[start..<place])
      guard names.contains(word) else { continue }
      result += piece(consumed..<start) + MarkdownText.code(word)
      consumed = place
    }
    return result + piece(consumed..<letters.endIndex)
  }

  private static func isInWord(_ letter: Unicode.Scalar) -> Bool {
    switch letter {
    case "a"..."z", "A"..."Z", "0"..."9", "-", "_", "/": true
    case "\0"..."\u{7F}": false
    default: letter.properties.isAlphabetic || letter.properties.numericType != nil
    }
  }

  private func string(_ text: String) -> String {
    if names.contains(text) { return MarkdownText.code(text) }
    guard ValueText.mayHoldMarks(text) else { return plain(text) }
    // Names between `ValueText.nameMarks` become code spans, and the rest is plain text.
    let letters = text.unicodeScalars
    let (start, end) = ValueText.nameMarks
    return letters.split(omittingEmptySubsequences: false) { $0 == start || $0 == end }.map {
      piece in
      let isName = piece.endIndex < letters.endIndex && letters[piece.endIndex] == end
      return isName ? MarkdownText.code(String(piece)) : plain(String(piece))
    }.joined()
  }
}

/// Deduplicates texts that differ only in the names they contain.
struct DistinctTexts {
  private var seen: Set<String> = []

  /// Records a text and returns whether it differs from every earlier text by more than the names
  /// that it contains.
  mutating func isNew(_ text: String) -> Bool { seen.insert(Self.shape(of: text)).inserted }

  /// Merges texts that differ only in their leading name, appending "The same holds for …".
  static func merged(_ texts: [String]) -> [String] {
    let parts = texts.map { text -> (name: String, rest: String) in
      guard let first = MarkdownText.pieces(text).first(where: { !$0.text.isEmpty }), first.isCode
      else {
        return ("", text)
      }
      return (String(first.text), String(text.dropFirst(first.text.count)))
    }
    return parts.groups(by: \.rest).map { alike in
      let others = alike.dropFirst().map(\.name)
      return alike[0].name + alike[0].rest
        + (others.isEmpty
          ? "" : " The same holds for \(Phrasing.subjects(others, limit: 6) { $0 }).")
    }
  }

  /// The text with each code span, or list of code spans, replaced by one placeholder.
  static func shape(of text: String) -> String {
    var shape = ""
    for piece in MarkdownText.pieces(text) {
      guard piece.isCode else {
        let isSeparator = piece.text == ", " || piece.text == " and "
        // To collapse a list of names, replace each separator after a name with U+E000, and remove
        // that character if another name follows.
        shape += isSeparator && shape.hasSuffix("`") ? "\u{E000}" : piece.text
        continue
      }
      if shape.hasSuffix("\u{E000}") { shape.removeLast() } else { shape += "`" }
    }
    return shape
  }
}

extension BoundText {
  /// The text without markup, as one or more full sentences.
  package var sentence: String {
    let text = self.text
    return ".!?:".contains(text.last ?? ".") ? text : text + "."
  }
}
