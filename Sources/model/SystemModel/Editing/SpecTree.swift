import Diagnostics
import YAMLDocument

/// The content of a spec without its layout: one document, with aliases expanded, keys under their
/// canonical names, and short forms replaced by maps.
///
/// Changing a tree is cheap, because nothing is parsed. `text(editing:)` writes the changes back.
package struct SpecTree: Hashable, Sendable {
  /// A map of named entries, such as `operations`.
  package struct Section: Hashable, Sendable {
    package private(set) var names: [String] = []
    private var values: [String: YAMLValue] = [:]

    /// An entry, which is an empty map if it does not exist yet.
    package subscript(name: String) -> YAMLValue {
      get { values[name] ?? .map([]) }
      set { if values.updateValue(newValue, forKey: name) == nil { names.append(name) } }
    }

    package func contains(_ name: String) -> Bool { values[name] != nil }

    package func filter(_ isKept: (String) -> Bool) -> Section {
      names.filter(isKept).reduce(into: Section()) { $0[$1] = self[$1] }
    }

    fileprivate var value: YAMLValue { .map(names.map { .init($0, self[$0]) }) }
  }

  /// The spec sections to which a generated design adds entries, in output order.
  private static let sectionKeys = ["services", "stores", "data", "operations", "changes"]
  /// The limit on spec bytes × number of edits for editing in place, because each edit reparses the
  /// spec.
  private static let editLimit = 6_000_000

  /// The top-level keys that are not in `sectionKeys`.
  package var rest = YAMLValue.map([])
  private var sections: [String: Section] = [:]

  /// Parses a spec into its canonical form. Returns `nil` if the file has a syntax error.
  package init?(_ file: SourceFile) {
    guard let root = (file.standard ?? file).specRoot else { return nil }
    for entry in Self.canonical(root, SystemDescription.syntax).entries {
      if Self.sectionKeys.contains(entry.key) {
        for named in entry.value.entries { self[entry.key][named.key] = named.value }
      } else {
        rest[entry.key] = entry.value
      }
    }
  }

  package subscript(section: String) -> Section {
    get { sections[section] ?? Section() }
    _modify { yield &sections[section, default: Section()] }
  }

  private var entries: [YAMLValue.Entry] {
    rest.entries
      + Self.sectionKeys.filter { !self[$0].names.isEmpty }.map { .init($0, self[$0].value) }
  }

  package var value: YAMLValue { .map(entries) }

  /// The tree as a file in flow style.
  package func file(named name: String) -> SourceFile {
    SourceFile(name: name, text: YAMLText.flow(value))
  }

  /// Writes the tree into the text of the spec that it came from.
  ///
  /// - Returns: The edited files. If the text cannot be edited in place, as with aliases, the result
  ///   is one new file without the original comments.
  package func text(editing spec: SourceFile) -> (editor: SpecEditor, keepsLayout: Bool) {
    let wanted = YAMLValue.map((SpecTree(file(named: "")) ?? self).entries)
    func edits(from file: SourceFile) -> [SpecEdit]? {
      SpecTree(file).map { Self.edits(from: .map($0.entries), to: wanted, at: []) }
    }
    let changes = edits(from: spec)
    var editor = SpecEditor(spec)
    for section in ["topology", "services", "stores"]
    where changes?.contains(where: { $0.keys[0] == section }) == true {
      let first = rest["uses"] != nil ? "uses" : self["data"].names.isEmpty ? "operations" : "data"
      editor.addSection(section, above: first)
    }
    if let changes, changes.count * spec.bytes.count <= Self.editLimit,
      let edited = editor.applying(changes),
      // Verify the result, because editing a value under a YAML anchor also changes its aliases.
      edits(from: SourceFile(joining: edited.files))?.isEmpty == true
    {
      return (edited, true)
    }
    let lines = Self.short(wanted, key: "").entries.map { entry -> String in
      guard Self.sectionKeys.contains(entry.key) else {
        return "\(entry.key): \(YAMLText.flow(entry.value))\n"
      }
      return "\(entry.key):\n"
        + entry.value.entries.map { "  \(YAMLText.scalar($0.key)): \(YAMLText.flow($0.value))\n" }
        .joined()
    }
    return (SpecEditor(new: SourceFile(name: spec.files[0].name, text: lines.joined())), false)
  }

  /// The edits that turn `old` into `new`. Values below `SECTION.ENTRY.KEY` are replaced as a
  /// whole.
  private static func edits(from old: YAMLValue, to new: YAMLValue, at path: [String]) -> [SpecEdit]
  {
    let before = Dictionary(old.entries.map { ($0.key, $0.value) }) { first, _ in first }
    let kept = Set(new.entries.map(\.key))
    let removed = old.entries.filter { !kept.contains($0.key) }.map {
      SpecEdit(path + [$0.key], to: nil)
    }
    return new.entries.flatMap { entry -> [SpecEdit] in
      let (path, earlier) = (path + [entry.key], before[entry.key])
      if earlier == entry.value { return [] }
      guard case .map = entry.value, path.count < (earlier == nil ? 2 : 3) else {
        return [SpecEdit(path, to: short(entry.value, key: entry.key))]
      }
      return edits(from: earlier ?? .map([]), to: entry.value, at: path)
    } + removed
  }

  /// Rewrites a value in shorthand where possible, such as `reads: [a]` for `reads: {a: {}}`.
  private static func short(_ value: YAMLValue, key: String) -> YAMLValue {
    switch value {
    case .map(let entries)
    where ["reads", "writes"].contains(key) && !entries.isEmpty
      && entries.allSatisfy { $0.value == [:] }:
      .texts(value.keys)
    case .map(let entries): .map(entries.map { .init($0.key, short($0.value, key: $0.key)) })
    case .list(let items)
    where items.count == 1 && items[0].text != nil && ["state", "of"].contains(key):
      items[0]
    case .list(let items): .list(items.map { short($0, key: "") })
    case .text: value
    }
  }

  private static func canonical(
    _ node: YAMLNode, _ syntax: Syntax
  ) -> YAMLValue {
    switch syntax {
    case .map(let element):
      guard let entries = node.named else {
        return node.scalarText.map { .map([.init($0, .map([]))]) } ?? YAMLValue(node)
      }
      return .map(
        entries.map { .init($0.key.scalarText ?? "", canonical($0.value, element)) })
    case .list(let element, _):
      let items = node.entries(of: element)?.map { canonical($0, element) }
      return items.map(YAMLValue.list) ?? YAMLValue(node)
    case .record(let record):
      guard !node.isNull else { return .map([]) }
      guard let pairs = node.pairs else {
        return record.mainField.map { .map([.init($0.key, canonical(node, $0.syntax))]) }
          ?? YAMLValue(node)
      }
      return .map(
        pairs.compactMap { pair in
          if record == BlueprintUse.self, !BlueprintUse.isCommon(pair) {
            return pair.value.isNull ? nil : .init(pair.key.scalarText ?? "", YAMLValue(pair.value))
          }
          guard !pair.value.isNull, let index = record.index(sameAs: pair.key.scalarText ?? "")
          else { return nil }
          let field = record.fields[index]
          return .init(field.key, canonical(pair.value, field.syntax))
        })
    case .either(let choices):
      if let list = syntax.countedList { return canonical(node, list) }
      // `reads` and `writes` become maps, and `calls` a list.
      if let details = choices.last, case .map = details, !details.records.isEmpty {
        return node.items?.isEmpty == true ? .map([]) : canonical(node, details)
      }
      if case .list(.name, _)? = choices.first { return canonical(node, choices[0]) }
      if node.pairs != nil, let record = choices.first(where: { !$0.records.isEmpty }) {
        return canonical(node, record)
      }
      fallthrough
    default:
      return withoutNulls(node)
    }
  }

  /// Converts a node, replacing nulls with empty lists, which is their meaning in an item's
  /// `states`.
  private static func withoutNulls(_ node: YAMLNode) -> YAMLValue {
    guard let pairs = node.pairs else { return node.isNull ? .list([]) : YAMLValue(node) }
    return .map(pairs.map { .init($0.key.scalarText ?? "", withoutNulls($0.value)) })
  }
}
