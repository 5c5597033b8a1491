import Analysis
import Diagnostics
import Expressions
import Knowledge
import SystemModel
import YAMLDocument

/// A new value for one key of a spec.
struct SpecChange {
  let path: [String]
  /// The new value in YAML flow style, or `nil` to remove the key.
  let value: String?

  /// A placeholder for a period that is part of a name and therefore does not separate keys.
  private static let period = "\u{E002}"
  private static let unknown = "\u{E003}"

  init(path: [String], value: String?) {
    self.path = path
    self.value = value
  }

  /// Parses `path: value`. The value `~` removes the key.
  init?(line: String) {
    let halves = line.drop { $0 == " " }.split(separator: ": ", maxSplits: 1)
    guard halves.count == 2 else { return nil }
    var keys = halves[0].split(separator: ".").map(String.init)
    // The name of a setting can contain periods.
    if keys.count > 4, keys[2] == "settings" {
      keys = keys[..<3] + [keys[3...].joined(separator: ".")]
    }
    path = keys.map { $0.replacing(Self.period, with: ".") }
    value = halves[1] == "~" ? nil : String(halves[1]).replacing(Self.period, with: ".")
  }

  /// Returns the spec changes that correspond to a rule's advice. The result is empty if the
  /// changes depend on information that the spec lacks.
  static func advised(for finding: Finding, in analysis: Analysis) -> [SpecChange] {
    func format(_ value: Value) -> String {
      switch value {
      case .string(let text): text.replacing(".", with: period)
      case .list(let items): items.map(format).joined(separator: ", ")
      case .record(let record): record["name"].map(format) ?? unknown
      case .int(let number): "\(number)"
      case .duration: ValueText.plain(value).replacing(" ", with: "").replacing(",", with: "")
      default: unknown
      }
    }
    let subject = finding.subject
    let text = analysis.knowledge.edits(for: finding.rule)?
      .render(analysis.facts.bindings(subject), format: format)
    guard let text, !text.contains(unknown) else { return [] }
    let own = subject.path.prefix { $0 != "." } + "." + subject.name.replacing(".", with: period)
    return text.split(separator: "; ").compactMap {
      SpecChange(line: $0.hasPrefix(".") ? String(own) + $0 : String($0))
    }
  }

  /// The changes that move a store to another product.
  static func replacing(_ name: String, with product: ProductRecommendation, in analysis: Analysis)
    -> [SpecChange]
  {
    guard let store = analysis.description.stores.entries.first(where: { $0.name == name })?.value
    else { return [] }
    let settings = product.settings.map { "\($0.name): \(YAMLText.scalar($0.value))" }
    var values: [(key: String, value: String?)] = [("product", product.id)]
    if store.version != nil { values.append(("version", nil)) }
    if store.failover != nil { values.append(("failover", nil)) }
    if store.settings != nil || !settings.isEmpty {
      values.append(("settings", settings.isEmpty ? nil : "{\(settings.joined(separator: ", "))}"))
    }
    return values.map { SpecChange(path: ["stores", name, $0.key], value: $0.value) }
  }

  var key: String { path.last ?? "" }
  var isSetting: Bool { path.count == 4 && path[2] == "settings" }

  /// The change as one line, such as `operations.pay.guard: row-lock`.
  var line: String {
    let keys = path.joined(separator: ".")
    return value.map { "\(keys): \($0)" } ?? "remove \(keys)"
  }

  /// A file and its parsed content.
  struct Document: Sendable {
    let file: SourceFile
    let root: YAMLNode

    /// Returns `nil` if the file is not valid YAML.
    init?(_ file: SourceFile) {
      let (root, problems) = YAMLComposer.compose(file)
      guard let root, problems.isEmpty else { return nil }
      (self.file, self.root) = (file, root)
    }
  }

  /// The changes as text edits; `nil` if one of them cannot be made in place.
  ///
  /// - Parameter spec: The files of the spec.
  static func fix(_ changes: [SpecChange], in spec: [Document]) -> Fix? {
    var documents = spec
    for change in changes {
      let depths = documents.map { change.existingNodes(in: $0).count }
      guard let index = depths.firstIndex(of: depths.max() ?? 0),
        let changed = change.applied(to: documents[index])
      else { return nil }
      documents[index] = changed
    }
    let edits = zip(spec, documents).filter { $0.file !== $1.file }
      .map { TextEdit(from: $0.file, to: $1.file) }
    return Fix(summary: "", edits: edits)
  }

  /// Returns the YAML nodes along the path to the key, stopping at the first node that the file
  /// lacks.
  private func existingNodes(in document: Document) -> [YAMLNode] {
    var nodes = [document.root]
    for key in path.dropLast() {
      guard let next = nodes.last?[key] else { break }
      nodes.append(next)
    }
    return nodes
  }

  private func applied(to document: Document) -> Document? {
    let placeholder = "dsdesign-placeholder"
    let (file, nodes) = (document.file, existingNodes(in: document))
    if let steps = nodes.last?.items {
      // A step in flow style can be edited as a document of its own.
      guard nodes.count == path.count - 1,
        let step = steps.first(where: { $0["do"]?.scalarText == path[nodes.count - 1] }),
        file.text(of: step.span).hasPrefix("{"),
        let own = Document(SourceFile(name: file.name, text: file.text(of: step.span))),
        let changed = SpecChange(path: [key], value: value).applied(to: own)?.file
      else { return nil }
      let location = SourceLocation(file: file, span: step.span)
      let edit = TextEdit(replacing: location, with: String(decoding: changed.bytes, as: UTF8.self))
      return Document(Fix(summary: "", edits: [edit]).applied(to: file))
    }
    // Setting a key under a short form, such as `failover: automatic`, would discard that value.
    guard nodes.allSatisfy({ $0.pairs != nil }), var edit = try? YAMLEdit(file, root: document.root)
    else { return nil }
    do { try edit.set(path, to: value.map { _ in .text(placeholder) }) } catch { return nil }
    var bytes = edit.file.bytes
    if let value, let span = edit.node(at: path)?.span {
      bytes.replaceSubrange(Int(span.start)..<Int(span.end), with: value.utf8)
    }
    return Document(SourceFile(name: file.name, bytes: bytes))
  }
}
