import Diagnostics
import Postgres
import SystemModel
import YAMLDocument

/// Reads the plain values of a protocol file, and reports those of the wrong kind.
struct NodeReader {
  typealias Entry = (name: String, key: YAMLNode, value: YAMLNode)

  let problems: Problems

  func entries(_ node: YAMLNode?, of noun: String) -> [Entry] {
    guard let node, !node.isNull else { return [] }
    if node.pairs == nil {
      problems.report("\(noun) must be a map, not \(node.kindName)", at: node.span)
    }
    return (node.pairs ?? []).map { ($0.key.scalarText ?? "", $0.key, $0.value) }
  }

  /// The values of a map with fixed keys. A key that starts with `x-` is ignored.
  func fields(_ node: YAMLNode?, of noun: String, known: [String]) -> [String: YAMLNode] {
    let valid = entries(node, of: noun).filter {
      !$0.name.hasPrefix("x-") && $0.name != "$schema"
        && problems.check($0.name, is: "key", among: known, at: $0.key.span)
    }
    return Dictionary(valid.map { ($0.name, $0.value) }) { $1 }
  }

  /// A single value stands for a list of one.
  func items(_ node: YAMLNode?) -> [YAMLNode] {
    guard let node, !node.isNull else { return [] }
    return node.items ?? [node]
  }

  func text(_ node: YAMLNode, _ noun: String) -> String {
    if node.scalarText == nil {
      problems.report("\(noun) must be a string, not \(node.kindName)", at: node.span)
    }
    return node.scalarText ?? ""
  }

  func embedded(_ node: YAMLNode, _ noun: String) -> EmbeddedText {
    if node.scalarText == nil {
      problems.report(
        "\(noun) must be a string, not \(node.kindName)", at: node.span,
        help: "write `|` after the key, and the text on the next lines")
    }
    return EmbeddedText(node, in: problems.file)
  }

  /// SQL that has no variables and no commands.
  func sql(_ node: YAMLNode, _ noun: String, isQuery: Bool = false) -> Fragment {
    let source = embedded(node, noun)
    var lexer = SQLLexer(source, reportingTo: problems)
    var tokens = lexer.rest()
    if isQuery {
      while tokens.last?.key == ";" { tokens.removeLast() }
      if let end = tokens.first(where: { $0.key == ";" })?.span
        ?? (tokens.isEmpty ? node.span : nil)
      {
        problems.report("\(noun) must be one query", at: end)
      }
    }
    return Fragment(tokens, of: source, bindsVariables: false)
  }

  func flag(_ node: YAMLNode?) -> Bool {
    guard let node else { return false }
    let word = node.scalarText?.lowercased() ?? ""
    if !["true", "yes", "on", "false", "no", "off"].contains(word) {
      problems.report("expected true or false", at: node.span)
    }
    return ["true", "yes", "on"].contains(word)
  }

  func time(_ node: YAMLNode?) -> Int? {
    node.flatMap { milliseconds(text($0, "a duration"), at: $0.span, problems) }
  }

  func arguments(_ node: YAMLNode?) -> ProtocolFile.Arguments {
    entries(node, of: "the arguments").map { name, _, value in
      if value.isNull { return (name, .null) }
      if let flag = value.plainBool { return (name, SQLValue(flag)) }
      if let number = value.plainInteger { return (name, SQLValue(Int(number))) }
      return (
        name,
        SQLValue(
          text(value, "an argument"),
          type: value.plainDouble == nil ? SQLValue.textType : SQLValue.numericType)
      )
    }
  }
}

/// Parses a duration of up to 100 years.
func milliseconds(_ text: String, at span: SourceSpan, _ problems: Problems) -> Int? {
  guard let time = Duration(written: text)?.inMilliseconds, (0...3.2e12).contains(time) else {
    problems.report("expected a duration such as 30s, 11m or 25h, not '\(text)'", at: span)
    return nil
  }
  return Int(time.rounded())
}
