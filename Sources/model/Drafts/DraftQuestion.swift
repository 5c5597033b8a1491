import Diagnostics
import YAMLDocument

/// A key of a draft, with its value.
struct DraftFact {
  /// The operation, store or other named entry that it is written under.
  var owner: String?
  /// The keys from that entry, or from the section, to the value.
  var keys: [String]
  var node: YAMLNode
  /// The first of the keys.
  let span: SourceSpan

  var value: YAMLValue { YAMLValue(node) }

  /// The fact as the user wrote it.
  var text: String {
    let value = node.scalarText ?? YAMLText.flow(value)
    let line = value.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return ([owner].compactMap(\.self) + keys).joined(separator: ".") + ": " + line
  }

  /// The facts under it, if its value is a map.
  var children: [DraftFact] {
    (node.pairs ?? []).map {
      DraftFact(owner: owner, keys: keys + [$0.key.scalarText ?? ""], node: $0.value, span: span)
    }
  }
}

/// A value for a path that the spec does not have yet.
struct DraftEdit {
  let path: [String]
  let value: YAMLValue
  /// Whether it only declares a name that another edit uses.
  var isDeclaration = false

  init(_ path: [String], _ value: YAMLValue, isDeclaration: Bool = false) {
    (self.path, self.value, self.isDeclaration) = (path, value, isDeclaration)
  }
}

/// Something that a draft leaves open, or says in a way that has several meanings.
package struct DraftQuestion {
  /// Builds a question from the spec with the earlier answers. Returns `nil` if those have settled it.
  typealias Pending = (YAMLValue) -> DraftQuestion?

  package let text: String
  package let suggestion: String
  /// The keys of the draft that it is about.
  var facts: [DraftFact] = []
  /// Whether an answer can leave a part of those facts out.
  var isPartial = false
  /// Returns `nil` if an answer makes no sense, and no edits if it leaves the facts out.
  let edits: (String) -> [DraftEdit]?

  /// The answer that leaves a fact out of the spec.
  static let nothing = "none"
}

extension [DraftFact] {
  var quoted: String { map { "`\($0.text)`" }.joined(separator: ", ") }
}

extension YAMLValue {
  func applying(_ edits: [DraftEdit]) -> YAMLValue {
    edits.reduce(into: self) { $0[at: $1.path] = $1.value }
  }

  /// The texts of a list, or of one text with commas.
  var names: [String] { text?.listed ?? items.compactMap(\.text) }
}
