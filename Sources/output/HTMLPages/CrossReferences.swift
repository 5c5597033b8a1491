import Markup

/// Turns a document's references to its own parts into links.
///
/// A reference is a short ID (`F3`, `D1`), `section 4`, `finding 2`, `step 2`, a rule ID in a code span, or the title of a
/// section or finding in italics or bold. A reference without a target stays text.
struct CrossReferences {
  /// The prefix of a `PageMarker` whose name becomes an element ID.
  static let targetPrefix = "target "

  /// Maps the noun in a reference such as "step 2" to the kind of heading that it links to.
  private static let nouns = ["section": "section", "finding": "finding", "step": "finding"]

  /// The element ID for each short ID and for each numbered heading.
  private var labels: [String: String] = [:]
  /// The element IDs of the finding cards for each rule ID.
  private var rules: [String: [String]] = [:]
  /// The element IDs for each lowercased title.
  private var titles: [String: [String]] = [:]
  private let parts: PageParts

  private init(parts: PageParts) { self.parts = parts }

  /// The part of the document in which a reference occurs.
  private struct Context {
    /// The IDs of the elements that contain the reference. A reference does not link to an element
    /// that contains it.
    var own: [String]
    /// The finding card to link to if a title or rule ID in this context matches several cards.
    var card: String?
  }

  static func linking(_ document: BlockDocument, parts: PageParts) -> BlockDocument {
    var references = CrossReferences(parts: parts)
    var document = document
    // Register the headings as link targets first, so that a decision ID such as `D1` links to the
    // decision's own section and not to its row in a table.
    var places: [Int: String] = [:]
    for (index, block) in document.blocks.enumerated() {
      guard case .heading(let level, let text) = block, level > 1 else { continue }
      let id = references.define(heading: text, parts.finding(in: text), index: index)
      places[index] = id
      document.blocks[index] = .heading(level: level, text + [target(id)])
    }
    document.blocks = document.blocks.map { references.defining($0) }
    var place = ""
    for (index, block) in document.blocks.enumerated() {
      place = places[index] ?? place
      document.blocks[index] = references.linking(block, in: Context(own: [place]))
    }
    return document
  }

  private static func target(_ id: String) -> Inline { .mark(targetPrefix + id) }

  private static func isShortID(_ word: some StringProtocol) -> Bool {
    word.count > 1 && "FDQRM".contains(word.first!)
      && word.dropFirst().allSatisfy { $0.isASCII && $0.isNumber }
  }

  // MARK: Targets

  /// Registers a heading as a link target, and returns its element ID.
  private mutating func define(heading: [Inline], _ finding: PageParts.FindingTag?, index: Int)
    -> String
  {
    let text = heading.plain
    let word = String(text.prefix { $0 != "." && $0 != " " })
    let noun = finding == nil ? "section" : "finding"
    let label = Self.isShortID(word) ? word : Int(word).map { "\(noun) \($0)" }
    var id = finding?.id ?? "part-\(index)"
    if let label, labels[label] == nil {
      if finding == nil { id = label.replacing(" ", with: "-") }
      labels[label] = id
    }
    for rule in finding?.rules ?? [] { rules[rule, default: []].append(id) }
    for title in finding?.titles ?? [text] { titles[Self.key(title), default: []].append(id) }
    return id
  }

  private static func key(_ title: String) -> String {
    (title.hasSuffix(".") ? String(title.dropLast()) : title).lowercased()
  }

  /// Adds a link target to each table row, list item or paragraph that starts with a new short ID,
  /// such as `D1`.
  private mutating func defining(_ block: Block) -> Block {
    switch block {
    case .paragraph(let text):
      guard case .strong(let lead)? = text.first else { return block }
      return .paragraph(define(lead.plain.prefix { $0 != "." }) + text)
    case .list(let start, let items):
      return .list(start: start, items: items.map { item in item.map { defining($0) } })
    case .table(let header, var rows):
      for index in rows.indices where !rows[index].isEmpty {
        rows[index][0] = define(rows[index][0].plain[...]) + rows[index][0]
      }
      return .table(header: header, rows: rows)
    default: return block
    }
  }

  private mutating func define(_ word: Substring) -> [Inline] {
    let id = String(word)
    guard Self.isShortID(id), labels[id] == nil else { return [] }
    labels[id] = id
    return [Self.target(id)]
  }

  // MARK: Links

  private func linking(_ block: Block, in context: Context) -> Block {
    switch block {
    case .heading(let level, let text):
      // Add no links to a finding's heading, because it can be rendered as a button.
      guard parts.finding(in: text) == nil else { return block }
      return .heading(level: level, linking(text, in: context))
    case .paragraph(let text): return .paragraph(linking(text, in: context))
    case .list(let start, let items):
      // A summary lists the top findings in order, so each list item refers to the finding card
      // with the same index.
      let linked = items.enumerated().map { index, item in
        let inner = Context(own: context.own, card: PageParts.FindingTag.id(index))
        return item.map { linking($0, in: inner) }
      }
      return .list(start: start, items: linked)
    case .table(let header, let rows):
      let linked = rows.map { row in
        let inner = Context(own: context.own, card: row.first.flatMap(parts.finding)?.id)
        return row.map { linking($0, in: inner) }
      }
      return .table(header: header, rows: linked)
    case .quote(let blocks): return .quote(blocks.map { linking($0, in: context) })
    case .code, .rule, .figure: return block
    }
  }

  private func linking(_ text: [Inline], in context: Context) -> [Inline] {
    let own = context.own + text.marks.map { String($0.trimmingPrefix(Self.targetPrefix)) }
    let inner = Context(own: own, card: context.card)
    func link(_ inline: Inline, to ids: [String]?) -> [Inline]? {
      guard let ids, !ids.contains(where: own.contains) else { return nil }
      let id = ids.first { $0 == context.card } ?? ids[0]
      return [.link([inline], target: "#\(id)")]
    }
    return text.flatMap { inline -> [Inline] in
      switch inline {
      case .text(let text): linking(words: text, except: own)
      case .code(let text): link(inline, to: rules[text]) ?? [inline]
      case .emphasis(let inside):
        link(inline, to: titles[Self.key(inside.plain)]) ?? [.emphasis(linking(inside, in: inner))]
      case .strong(let inside):
        link(inline, to: titles[Self.key(inside.plain)]) ?? [.strong(linking(inside, in: inner))]
      case .link, .note, .mark: [inline]
      }
    }
  }

  private func linking(words text: String, except own: [String]) -> [Inline] {
    var pieces: [Inline] = []
    var (done, next) = (text.startIndex, text.startIndex)
    func isInWord(_ letter: Character) -> Bool { letter.isLetter || letter.isNumber }
    func word(from start: String.Index) -> Substring { text[start...].prefix(while: isInWord) }
    while let start = text[next...].firstIndex(where: isInWord) {
      var label = String(word(from: start))
      next = word(from: start).endIndex
      if let noun = Self.nouns[label.lowercased()], text[next...].first == " " {
        let number = word(from: text.index(after: next))
        (label, next) = ("\(noun) \(number)", number.endIndex)
      }
      guard let id = labels[label], !own.contains(id) else { continue }
      if done < start { pieces.append(.text(String(text[done..<start]))) }
      pieces.append(.link([.text(String(text[start..<next]))], target: "#\(id)"))
      done = next
    }
    return done < text.endIndex ? pieces + [.text(String(text[done...]))] : pieces
  }
}
