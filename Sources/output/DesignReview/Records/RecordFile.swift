import Diagnostics
import JSONDocument
import Markup
import TextFormatting

/// A decision record on disk: the decision that it covers, its status, and any notes that users
/// added below the marker.
struct RecordFile {
  /// The line that separates a record's generated text from the user's notes below it. Existing
  /// records are recognized by this exact text or by `formerMarker`.
  static let marker =
    "<!-- dsdesign regenerates the text above this line, and keeps the text below it -->"
  private static let formerMarker =
    "<!-- dsdesign writes down to here; what stands below is kept as it is -->"

  let name: String
  let number: Int
  /// The topic's ID.
  let topic: String
  /// The option's ID.
  let choice: String
  /// The subjects that the record still applies to.
  var subjects: [String]
  /// The record's status: `proposed`, `accepted`, `rejected`, `deprecated` or `superseded by …`.
  var status: String
  /// The lines of the front matter, verbatim.
  private var header: [Substring]
  /// The status and subjects as they were read from the front matter, which are kept so that only
  /// the lines whose values have changed are rewritten.
  private var written: (status: String, subjects: [String])?
  /// The text between the front matter and the marker.
  var body: String
  /// The marker and everything below it.
  let userText: String

  /// The number at the start of a record's file name; `nil` if the name is not that of a record.
  static func number(of name: String) -> Int? {
    let digits = name.prefix { $0.isASCII && $0.isNumber }
    guard name.hasSuffix(".md"), digits.count >= 3, name.dropFirst(digits.count).hasPrefix("-")
    else { return nil }
    return Int(digits)
  }

  /// Parses a record. Fails if dsdesign did not write the file, or its format has been altered.
  init?(name: String, text: String) {
    guard let number = Self.number(of: name), text.hasPrefix("---\n"),
      let end = text.range(of: "\n---\n"),
      let cut = text.range(of: Self.marker) ?? text.range(of: Self.formerMarker),
      end.upperBound <= cut.lowerBound
    else { return nil }
    header = text[text.index(text.startIndex, offsetBy: 4)..<end.lowerBound]
      .split(separator: "\n", omittingEmptySubsequences: false)
    guard let own = Self.value("dsdesign", header),
      let json = JSONReader.read(SourceFile(name: name, text: own)).0,
      case .string(let topic)? = json["topic"], case .string(let choice)? = json["choice"],
      case .array(let subjects)? = json["subjects"], let status = Self.value("status", header)
    else { return nil }
    self.name = name
    self.number = number
    self.topic = topic
    self.choice = choice
    self.subjects = subjects.compactMap { if case .string(let name) = $0 { name } else { nil } }
    self.status = status.trimmingQuotes
    written = (self.status, self.subjects)
    body = String(text[end.upperBound..<cut.lowerBound])
    self.userText = String(text[cut.lowerBound...])
  }

  /// Creates a record that is not on disk yet.
  init(
    number: Int, topic: String, choice: String, subjects: [String], status: String, date: String?,
    body: String
  ) {
    let digits = String(number)
    let padded = digits.leftPadded(to: 4, with: "0")
    name = "\(padded)-\(Self.slug(topic))-\(Self.slug(choice)).md"
    self.number = number
    self.topic = topic
    self.choice = choice
    self.subjects = subjects
    self.status = status
    self.body = body
    header =
      [
        "status:", "date: \(date ?? "")", "decision-makers:", "consulted:", "informed:",
        "dsdesign:",
      ]
    userText = Self.marker + "\n"
  }

  /// The complete contents of the file.
  var text: String {
    var lines = header.map(String.init)
    if written?.status != status { Self.set("status", "\"\(status)\"", &lines) }
    if written?.subjects != subjects {
      let identity: JSONValue = [
        "topic": .string(topic), "choice": .string(choice),
        "subjects": .array(subjects.map { .string($0) }),
      ]
      Self.set("dsdesign", JSONWriter.text(identity), &lines)
    }
    return "---\n" + lines.joined(separator: "\n") + "\n---\n" + body + userText
  }

  /// Whether the record is neither superseded nor deprecated. A rejected record is still active.
  var isActive: Bool { !status.hasPrefix("superseded") && !status.hasPrefix("deprecated") }

  /// Whether the record is still undecided, so that its text may be regenerated.
  var isProposed: Bool { status.hasPrefix("proposed") }

  /// Notes in the front matter that another record supersedes this one for some subjects.
  mutating func markSuperseded(_ names: [String], for successor: String) {
    var lines = header.map(String.init)
    let before = Self.value("superseded-in-part", header).map { $0.trimmingQuotes + "; " } ?? ""
    let listed = names.map { VisibleText.line($0).filter { $0 != "\"" && $0 != "\\" } }
    Self.set(
      "superseded-in-part", "\"\(before)\(listed.joined(separator: ", ")) by \(successor)\"", &lines
    )
    header = lines.map { Substring($0) }
  }

  // MARK: Header

  private static func value(_ key: String, _ header: [Substring]) -> String? {
    guard let line = header.first(where: { $0.hasPrefix("\(key):") }) else { return nil }
    let value = line.dropFirst(key.count + 1).drop { $0 == " " }
    return value.isEmpty ? nil : String(value)
  }

  private static func set(_ key: String, _ value: String, _ lines: inout [String]) {
    let line = "\(key): \(value)"
    if let index = lines.firstIndex(where: { $0.hasPrefix("\(key):") }) {
      lines[index] = line
    } else {
      lines.append(line)
    }
  }

  /// IDs should be kebab-case. Other characters are replaced so that the path stays inside the
  /// folder.
  private static func slug(_ id: String) -> String {
    String(
      id.map { character in
        character.isASCII && (character.isLetter || character.isNumber) ? character : "-"
      })
  }
}

extension String {
  /// The string with one pair of enclosing quotes removed, if it is enclosed in quotes.
  fileprivate var trimmingQuotes: String {
    for quote in ["\"", "'"] where count >= 2 && hasPrefix(quote) && hasSuffix(quote) {
      return String(dropFirst().dropLast())
    }
    return self
  }
}
