import Diagnostics
import Knowledge
import SystemModel

/// The system that a set of deployment files describes.
package struct DeploymentModel: Sendable {
  package let description: SystemDescription
  /// Redacted copies of the files, to which the spans of `description` refer.
  package let file: SourceFile
  package let summary: ScanSummary
  let spec: Attribute
  private let unknownFacts: [String: Set<String>]
  private let fixes: [String: [Attribute.Entry]]

  /// - Parameter skipped: The paths that were skipped while listing the tree.
  package init(
    named name: String, tree: FileTree, skipped: [Inventory.Skipped] = [], variables: Variables,
    mappings: [Mapping], knowledge: KnowledgeBase
  ) throws(DiagnosticError) {
    let (documents, unparsed) = Document.all(in: tree)
    var inventory = Inventory()
    for read in [
      KubernetesReader.read, ComposeReader.read, TerraformReader.read, CloudFormationReader.read,
    ] {
      inventory.append(read(tree, documents, variables))
    }
    let (fragments, uncertain) = try Mapper.fragments(
      of: inventory.resources, in: tree, mappings: mappings)
    let assembler = SpecAssembler(fragments, knowledge: knowledge)
    var redaction = Redaction(tree)
    (spec, description) = try SpecDecoder.decode(assembler.spec(named: name), redacting: &redaction)
    for span in assembler.fixes.values.joined().compactMap(\.value.span) {
      _ = redaction.reveal("", at: span)
    }
    file = redaction.joined(named: inventory.read.map { $0.path }.min())
    unknownFacts = assembler.unknownFacts
    fixes = assembler.fixes
    summary = ScanSummary(
      read: inventory.read,
      skipped: skipped + tree.skipped + unparsed + inventory.skipped + uncertain,
      unresolved: assembler.unresolved)
  }

  /// Whether a fact, such as `stores.db.replication`, depends on an unresolved value.
  package func isUnknown(fact path: String) -> Bool {
    path.utf8.indices.contains { dot in
      guard path.utf8[dot] == UInt8(ascii: "."), let facts = unknownFacts[String(path[..<dot])]
      else {
        return false
      }
      return facts.contains(String(path[dot...].dropFirst().prefix { $0 != "." }))
    }
  }

  /// A rule's fix in the deployment file's own syntax, and the line to change if there is one.
  ///
  /// - Parameter subject: A path such as `stores.db`.
  package func fix(for rule: String, on subject: String) -> (text: String, span: SourceSpan?)? {
    guard let fix = fixes[subject]?.last(where: { $0.key == rule })?.value, let text = fix.text
    else {
      return nil
    }
    return (text, fix.span.map { SourceSpan(start: Int($0.start), end: Int($0.start)) })
  }
}

/// What a scan read, what it skipped and why.
package struct ScanSummary: Sendable {
  /// The sorted paths of the files that were read, grouped by format.
  package let read: [(format: String, paths: [String])]
  /// The sorted paths that were skipped, grouped by reason.
  package let skipped: [(reason: String, paths: [String])]
  /// The keys and settings of each store whose values could not be resolved.
  package let unresolved: [(name: String, keys: [String])]

  init(
    read: [(path: String, format: String)], skipped: [Inventory.Skipped],
    unresolved: [(name: String, keys: [String])]
  ) {
    func grouped(_ pairs: [(String, String)]) -> [(String, [String])] {
      Dictionary(grouping: pairs, by: \.0).map { ($0.key, Set($0.value.map(\.1)).sorted()) }
        .sorted { $0.0 < $1.0 }
    }
    self.read = grouped(read.map { ($0.format, $0.path) }).map { (format: $0.0, paths: $0.1) }
    self.skipped = grouped(skipped.map { ($0.reason, $0.path) }).map { (reason: $0.0, paths: $0.1) }
    self.unresolved = unresolved
  }
}
