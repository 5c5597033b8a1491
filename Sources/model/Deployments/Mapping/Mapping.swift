import Diagnostics
import Knowledge
import YAMLDocument

/// A rule that converts resources of certain kinds into spec fragments. See docs/reference/scan.md
/// for the format.
package struct Mapping: Sendable {
  package let id: String
  package let node: YAMLNode
  let file: SourceFile
  let kinds: [String]
  /// The named expressions in scope, including those defined by the mapping, those defined by its
  /// file, and those shared by all files.
  var names: [String: String]

  /// A list in a knowledge file.
  package enum Section: String {
    case mappings
    /// The files and resources that may hold a store but have no mapping.
    case unchecked

    fileprivate var keys: Set<String> {
      self == .unchecked
        ? ["id", "kind", "when", "let", "files", "contains", "reason", "incomplete"]
        : [
          "id", "kind", "when", "let", "becomes", "store", "service", "spec", "fixes", "sources",
          "examples",
        ]
    }
  }

  /// Whether a knowledge file contains mappings.
  package static func isMappingFile(_ path: String) -> Bool {
    FileTree.name(of: FileTree.folder(of: path)) == "deployments"
      && !["citations.yaml", "facts.yaml"].contains(FileTree.name(of: path))
  }

  /// Reads the mappings in knowledge files. A mapping replaces an earlier one with the same id.
  package static func load(_ sources: [KnowledgeSource], section: Section = .mappings)
    throws(DiagnosticError) -> [Mapping]
  {
    let keys = section.keys
    var mappings: [Mapping] = []
    var shared: [String: String] = [:]
    for source in sources where isMappingFile(source.path) {
      let parsed = source.compact.flatMap(YAMLNode.init(compact:)).map { ($0, [Diagnostic]()) }
      let (root, problems) = parsed ?? YAMLComposer.compose(source.file)
      guard let root, problems.isEmpty else { throw DiagnosticError(problems) }
      shared.merge(names(root["shared"])) { $1 }
      let common = names(root["let"])
      for node in root[section.rawValue]?.items ?? [] {
        let unknown = node.pairs?.first { !keys.contains($0.key.scalarText ?? "") }
        guard let id = node["id"]?.scalarText, node["kind"] ?? node["files"] != nil, unknown == nil
        else {
          let location = SourceLocation(file: source.file, span: unknown?.key.span ?? node.span)
          throw DiagnosticError([
            Diagnostic(
              "a mapping needs 'id' and 'kind', and allows only these keys: "
                + keys.sorted().joined(separator: ", "), at: location)
          ])
        }
        mappings.removeAll { $0.id == id }
        mappings.append(
          Mapping(
            id: id, node: node, file: source.file,
            kinds: (node["kind"].map { $0.items ?? [$0] } ?? []).compactMap(\.scalarText),
            names: common.merging(names(node["let"])) { $1 }))
      }
    }
    for index in mappings.indices { mappings[index].names.merge(shared) { own, _ in own } }
    return mappings
  }

  private static func names(_ node: YAMLNode?) -> [String: String] {
    let pairs = (node?.pairs ?? []).map { ($0.key.scalarText ?? "", $0.value.scalarText ?? "") }
    return Dictionary(pairs) { $1 }
  }
}
