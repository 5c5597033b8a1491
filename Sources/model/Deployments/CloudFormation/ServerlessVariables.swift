import Diagnostics
import YAMLDocument

/// Resolves the variables in a `serverless.yml`, such as `${self:custom.timeout, 30}`.
///
/// Options, environment variables and parameters come from `--var`. The stage is unknown unless it
/// is given, because its default is a development stage.
final class ServerlessVariables {
  private(set) var includedPaths: Set<String> = []
  private let root: Attribute
  private let folder: String
  private let tree: FileTree
  private let options: [String: String]
  private let budget = EvaluationBudget()
  private let memo = ValueCache()

  init(_ root: Attribute, folder: String, tree: FileTree, options: [String: String]) {
    self.root = root
    self.folder = folder
    self.tree = tree
    self.options = options
  }

  func resolve(_ value: Attribute) -> Attribute {
    budget.descend {
      guard let text = value.text, text.contains("${") else { return value.mapChildren(resolve) }
      var rest = text[...]
      let result = budget.bounded(interpolate(&rest, until: []))
      return Attribute(
        result.content, at: result.size == nil ? value.span : result.span ?? value.span)
    } ?? .unknown
  }

  /// Reads text and variables up to one of the terminators.
  private func interpolate(_ rest: inout Substring, until terminators: [Character]) -> Attribute {
    var pieces: [Attribute] = []
    var literal = ""
    var quote: Character?
    while let next = rest.first, quote != nil || !terminators.contains(next) {
      guard rest.hasPrefix("${") else {
        if !terminators.isEmpty, next == "'" || next == "\"" {
          quote = quote == next ? nil : quote ?? next
        }
        literal.append(rest.removeFirst())
        continue
      }
      if !literal.allSatisfy(\.isWhitespace) || terminators.isEmpty && !literal.isEmpty {
        pieces.append(Attribute.of(literal))
      }
      literal = ""
      rest = rest.dropFirst(2)
      guard let value = budget.descend({ variable(&rest) }) else {
        rest = ""
        return .unknown
      }
      pieces.append(value)
    }
    if !literal.isEmpty { pieces.append(Attribute.of(literal)) }
    if pieces.count == 1 { return pieces[0] }
    let texts = budget.bounded(Attribute.of(pieces)).items?.compactMap(\.text)
    return texts?.count == pieces.count ? Attribute.of(texts?.joined() ?? "") : .unknown
  }

  /// Consumes a variable's comma-separated alternatives and its closing brace, and returns the
  /// first alternative that is set.
  private func variable(_ rest: inout Substring) -> Attribute {
    var result = Attribute.null
    var isFirst = true
    repeat {
      let isNested = rest.drop(while: \.isWhitespace).hasPrefix("${")
      let term = interpolate(&rest, until: [",", "}"])
      if result.isNull {
        result = isNested ? term : term.text.map { value(of: $0, isFirst: isFirst) } ?? .unknown
      }
      isFirst = false
    } while rest.popFirst() == ","
    return result.isNull ? .unknown : result
  }

  /// Returns the value of one alternative, or null if its source is known not to define the value.
  private func value(of term: String, isFirst: Bool) -> Attribute {
    let term = term.trimmed
    let parts = term.split(separator: ":", maxSplits: 1).map(String.init)
    let (source, address) = (parts.first ?? "", parts.count == 2 ? parts[1] : "")
    if source.hasPrefix("file("), source.hasSuffix(")") {
      return memo.value(term) { select(address, in: file(String(source.dropFirst(5).dropLast()))) }
    }
    switch source {
    case "self": return memo.value(term) { select(address, in: root) }
    case "sls" where address == "stage":
      return options["stage"].map { Attribute.of($0) } ?? .unknown
    case "opt", "env":
      return options[address].map { Attribute.of($0) }
        ?? (address.lowercased() == "stage" ? .unknown : .null)
    case "param": return options[address].map { Attribute.of($0) } ?? .unknown
    default: break
    }
    // A variable without a source is left for CloudFormation's `Fn::Sub` to resolve.
    if isFirst {
      return parts.count == 1 || source == "AWS" ? Attribute.of("${\(term)}") : .unknown
    }
    let isLiteral = term.first == "'" || term.first == "\"" || parts.count == 1
    return isLiteral ? Attribute.decoding(term) : .unknown
  }

  private func select(_ path: String, in start: Attribute) -> Attribute {
    var value = start
    for key in path.split(separator: ".") {
      if value.isText { value = resolve(value) }
      if let items = value.items {
        value = UInt16(key).flatMap { items.dropFirst(Int($0)).first } ?? .null
      } else {
        value = value[String(key)]
      }
    }
    return resolve(value)
  }

  /// Returns the contents of an included YAML or JSON file. Other files, such as JavaScript
  /// programs, are not read and evaluate to unknown.
  private func file(_ name: String) -> Attribute {
    memo.value("contents of " + name) {
      guard [".yml", ".yaml", ".json"].contains(where: name.hasSuffix),
        let file = tree.open(FileTree.resolve(name, in: folder)),
        let document = Document.parse(file).documents.first
      else { return .unknown }
      includedPaths.insert(file.path)
      return Template.longForm(document.root)
    }
  }
}
