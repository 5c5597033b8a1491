import Diagnostics
import YAMLDocument

/// A key of a spec that the format does not have at its place, or whose value is not valid.
package struct StrayPair {
  /// The kind of record that has the key, and the path to it.
  package let record: String
  package let owner: [SpecEdit.Component]
  package let pair: YAMLPair
  /// The format's name for the key, if only the value is wrong.
  package let field: String?

  package var key: String { pair.key.scalarText ?? "" }

  /// The innermost stray pairs of a spec, in file order.
  package static func all(in file: SourceFile) -> [StrayPair] {
    var search = Search(reader: DescriptionReader(of: file))
    if let root = file.specRoot { search.visit(root, as: SystemDescription.self, at: []) }
    return search.found
  }

  private struct Search {
    let reader: DescriptionReader
    var found: [StrayPair] = []

    mutating func visit(_ node: YAMLNode, as record: any Record.Type, at path: [SpecEdit.Component])
    {
      // A blueprint checks its own keys.
      for pair in node.pairs ?? [] where record != BlueprintUse.self {
        guard let key = pair.key.scalarText, !isExtensionKey(key, isTopLevel: path.isEmpty) else {
          continue
        }
        guard let index = record.index(sameAs: key) else {
          if Aliases.isCommentKey(key.lowercased()), pair.value.scalarText != nil { continue }
          found.append(StrayPair(record: record.recordName, owner: path, pair: pair, field: nil))
          continue
        }
        var trial = reader
        record.check(pair, as: index, by: &trial)
        let field = record.fields[index]
        guard trial.diagnostics.contains(where: { $0.severity == .error }),
          !field.syntax.choices.contains(where: {
            descend(pair.value, $0, at: path + [.key(field.key)])
          })
        else { continue }
        found.append(
          StrayPair(record: record.recordName, owner: path, pair: pair, field: field.key))
      }
    }

    /// Visits the records in a value. Returns `false` if the value has none.
    private mutating func descend(_ node: YAMLNode, _ syntax: Syntax, at path: [SpecEdit.Component])
      -> Bool
    {
      guard let record = syntax.records.first else { return false }
      let parts: [(YAMLNode, [SpecEdit.Component])]? =
        switch syntax {
        case .map: node.named?.map { ($0.value, [.key($0.key.scalarText ?? "")]) }
        case .list(let element, _):
          node.entries(of: element)?.enumerated().map { ($1, [.entry($0, name: "\($0 + 1)")]) }
        default: node.pairs.map { _ in [(node, [])] }
        }
      for (part, components) in parts ?? [] { visit(part, as: record, at: path + components) }
      return parts != nil
    }
  }
}
