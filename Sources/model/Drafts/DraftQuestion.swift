import Diagnostics
import YAMLDocument

/// A key of a draft, with its value.
struct DraftFact {
  /// The name of the operation, store or other entry that contains the fact.
  var owner: String?
  /// The path of keys from `owner`, or from the section, to the value.
  var keys: [String]
  var node: YAMLNode
  /// The source span of the first key in `keys`.
  let span: SourceSpan
  /// Whether it is written under `requirements`, so that it must not become a guarantee.
  var isRequirement = false

  var value: YAMLValue { YAMLValue(node) }

  /// The fact as the user wrote it, without its secrets.
  var text: String {
    let masked = Secrets.masking(value, under: keys)
    let value = masked.text ?? YAMLText.flow(masked)
    let line = value.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    let section = isRequirement && keys.first != "requirements" ? "requirements" : nil
    return ([owner, section].compactMap(\.self) + keys).joined(separator: ".") + ": " + line
  }

  /// One fact for each nested key, if the value is a map.
  var children: [DraftFact] {
    (node.pairs ?? []).map {
      var child = with($0.value)
      child.keys.append($0.key.scalarText ?? "")
      return child
    }
  }

  /// One fact for each item, if the value is a list, and otherwise this fact.
  var items: [DraftFact] { node.items?.map(with) ?? [self] }

  func with(_ node: YAMLNode) -> DraftFact {
    var copy = self
    copy.node = node
    return copy
  }
}

/// A value for a path that the spec does not have yet.
struct DraftEdit {
  let path: [String]
  let value: YAMLValue
  /// Whether the edit only declares a name, such as a region, that another edit refers to.
  var isDeclaration = false

  init(_ path: [String], _ value: YAMLValue, isDeclaration: Bool = false) {
    (self.path, self.value, self.isDeclaration) = (path, value, isDeclaration)
  }

  /// The edit as a line of YAML, with the path from `owner` if it is under that.
  func text(from owner: [String] = []) -> String {
    let keys = path.starts(with: owner) && path != owner ? path.dropFirst(owner.count) : path[...]
    return "\(keys.joined(separator: ".")): \(YAMLText.flow(value))"
  }
}

/// A question to the user about information that is missing or ambiguous in a draft.
package struct DraftQuestion {
  /// Builds a question from the spec, after the earlier answers have been applied. Returns `nil` if
  /// the question is no longer needed.
  typealias Pending = (YAMLValue) -> DraftQuestion?

  package let text: String
  package let suggestion: String
  /// The facts of the draft that the question is about.
  var facts: [DraftFact] = []
  /// Whether the suggestion is the only possible answer, so that no one needs to be asked.
  var isSettled = false
  /// The meanings to choose from, if the answer is one of their numbers.
  var options: [[DraftEdit]] = []
  /// What to tell a user whose answer is not valid.
  var form = "it is none of the possible answers"
  /// Converts an answer to spec edits. Returns `nil` for an invalid answer, and an empty array if
  /// the user chooses to omit `facts`.
  let edits: (String) -> [DraftEdit]?

  /// The answer that leaves a fact out of the spec.
  static let nothing = "none"
}

extension [DraftFact] {
  var quoted: String { map { "`\($0.text)`" }.joined(separator: ", ") }
}

extension Collection {
  /// The element, if there is exactly one.
  var only: Element? { count == 1 ? first : nil }
}

extension YAMLValue {
  func applying(_ edits: [DraftEdit]) -> YAMLValue {
    edits.reduce(into: self) { $0[at: $1.path] = $1.value }
  }

  /// The strings in a list, or the parts of a comma-separated string.
  var names: [String] { text?.listed ?? items.compactMap(\.text) }
}
