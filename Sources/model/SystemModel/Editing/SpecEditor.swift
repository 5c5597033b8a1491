import Diagnostics
import YAMLDocument

/// Applies edits to the files of a spec, and keeps their comments and style.
package struct SpecEditor: Sendable {
  /// The files as the user saved them, and in their standard spelling.
  private let saved: [SourceFile]
  private let originals: [SourceFile]
  /// The edited text of each file, or `nil` for a file that does not contain a map.
  private var documents: [YAMLEdit?]

  package init(_ spec: SourceFile) {
    (saved, originals) = (spec.files, spec.standardFiles)
    documents = originals.map(Self.document(of:))
  }

  private static func document(of file: SourceFile) -> YAMLEdit? {
    var document = try? YAMLEdit(file)
    document?.writesFlowStyle = true
    document?.changesAliases = true
    return document
  }

  /// Creates an editor for a generated file, all of whose lines may be wrapped.
  init(new file: SourceFile) {
    self.init(file)
    documents[0]?.wrapLines(changedSince: SourceFile(name: file.name, text: ""))
  }

  package var files: [SourceFile] { zip(documents, originals).map { $0?.file ?? $1 } }

  package var changedFiles: [(old: SourceFile, new: SourceFile)] {
    zip(originals, files).filter { $0 !== $1 }.map { (old: $0, new: $1) }
  }

  /// The edits to the saved files, which include the standard spelling if anything else changes.
  package var textEdits: [TextEdit] {
    changedFiles.isEmpty
      ? [] : zip(saved, files).filter { $0.bytes != $1.bytes }.map { TextEdit(from: $0, to: $1) }
  }

  /// Decodes the edited spec. Returns `nil` if it has errors.
  ///
  /// - Parameter original: The spec before the edits.
  package func read(editing original: SystemDescription) -> (
    spec: SystemDescription, file: SourceFile
  )? {
    if documents.count == 1, let document = documents[0] {
      return SystemDescription.decode(
        document.root, in: document.file, uses: original.blueprints.reading
      ).0.map {
        ($0, document.file)
      }
    }
    let file = SourceFile(joining: files)
    return original.readEdit(file).map { ($0, file) }
  }

  /// Returns the spec with the edits applied, or `nil` if an edit cannot be made in place.
  package func applying(_ edits: [SpecEdit]) -> SpecEditor? {
    var result = self
    for edit in edits {
      guard let index = result.document(for: edit.keys), let document = result.documents[index]
      else { return nil }
      if (try? result.documents[index]?.apply(edit)) != nil { continue }
      result.documents[index] = document.expandingAliases(along: edit.keys).flatMap(
        Self.document(of:))
      guard (try? result.documents[index]?.apply(edit)) != nil else { return nil }
    }
    return result
  }

  /// Returns the spec with other keys in place of one key, or `nil` if that cannot be done in place.
  /// The first of them in the same record takes its position and comments.
  ///
  /// - Parameter heirs: The new paths of keys that were inside the old one, for their comments.
  package func replacing(
    _ old: [SpecEdit.Component], by edits: [SpecEdit], heirs: [String: [String]]
  )
    -> SpecEditor?
  {
    let removal = SpecEdit(components: old, change: .remove)
    let sibling = edits.first {
      $0.components.count >= old.count && $0.components.starts(with: old.dropLast())
        && $0.change != .remove
    }
    guard let index = document(for: removal.keys), var document = documents[index],
      let path = try? document.locate(removal)
    else { return nil }
    let successor = sibling.flatMap {
      try? document.locate(
        SpecEdit(components: Array($0.components[..<old.count]), change: .remove))
    }
    let renamed = successor.flatMap { new in
      new.dropLast() == path.dropLast() && document.node(at: new) == nil
        ? try? document.replaceEntry(at: path, byEmpty: new[new.count - 1]) : nil
    }
    guard let comments = renamed ?? (try? document.takeEntry(at: path)) else {
      return applying([removal] + edits)
    }
    var result = self
    result.documents[index] = document
    // The key of an inner comment needs a line of its own.
    result.setFlowStyle(comments.allSatisfy { $0.innerKey == nil })
    guard var result = result.applying(edits) else { return nil }
    result.setFlowStyle(true)
    for comment in comments {
      guard
        let heir = comment.innerKey.flatMap({ heirs[$0] }).map({ SpecEdit($0, to: nil) })
          ?? sibling ?? edits.last,
        let index = result.document(for: heir.keys), var document = result.documents[index],
        let path = try? document.locate(SpecEdit(components: heir.components, change: .remove)),
        (try? document.put([comment], above: path)) != nil
      else { return nil }
      result.documents[index] = document
    }
    return result
  }

  private mutating func setFlowStyle(_ isFlow: Bool) {
    for index in documents.indices { documents[index]?.writesFlowStyle = isFlow }
  }

  /// Inserts the empty section `key` above the section `other`, so that entries added to the new
  /// section later do not end up at the end of the file.
  package mutating func addSection(_ key: String, above other: String) {
    guard documents.allSatisfy({ $0?.root[anyCase: key] == nil }),
      let index = document(for: [other])
    else { return }
    documents[index]?.addEmptyMap(key, above: other)
  }

  /// Wraps the long lines that the edits produced, and writes comments above entries.
  package mutating func finish(comments: [(path: [String], text: String)]) {
    let owners = comments.map { document(for: $0.path) }
    for index in documents.indices {
      documents[index]?.wrapLines(changedSince: originals[index])
      documents[index]?.add(comments: zip(comments, owners).filter { $1 == index }.map(\.0))
    }
  }

  /// Returns the index of the file that declares the entry at `keys`. If no file does, prefers a
  /// file that contains the entry's section.
  private func document(for keys: [String]) -> Int? {
    let ranks = documents.map { document -> Int in
      guard let section = document?.root[anyCase: keys[0]] else { return document == nil ? 0 : 1 }
      let name = keys.dropFirst().first
      return section.named?.contains { $0.key.scalarText == name } == true ? 3 : 2
    }
    return ranks.firstIndex(of: ranks.max() ?? 0)
  }
}

extension YAMLEdit {
  /// Replaces YAML aliases of the values along a path with copies, so that an edit there changes
  /// nothing else. Returns `nil` if there are no such aliases.
  fileprivate func expandingAliases(along keys: [String]) -> SourceFile? {
    let shared = keys.indices.compactMap { node(at: Array(keys[...$0])).map(YAMLValue.init) }
    func aliases(in node: YAMLNode) -> [YAMLNode] {
      if file.bytes.dropFirst(Int(node.span.start)).first == UInt8(ascii: "*") {
        return shared.contains(YAMLValue(node)) ? [node] : []
      }
      return (node.items ?? node.pairs?.map(\.value) ?? []).flatMap(aliases)
    }
    let nodes = Dictionary(aliases(in: root).map { ($0.span, $0) }) { first, _ in first }
    var bytes = Array(file.bytes)
    for (span, node) in nodes.sorted(by: { $0.key > $1.key }) {
      bytes.replaceSubrange(
        Int(span.start)..<Int(span.end), with: YAMLText.flow(YAMLValue(node)).utf8)
    }
    return nodes.isEmpty ? nil : SourceFile(name: file.name, bytes: bytes)
  }

  fileprivate mutating func apply(_ edit: SpecEdit) throws(EditFailure) {
    let path = try locate(edit)
    switch edit.change {
    case .set(let value): try set(path, to: value)
    case .remove: try set(path, to: nil)
    case .swap(let first, let second): try swap(first, second, at: path)
    }
  }

  /// Returns the path of an edit in this text, after expanding the short forms on the way.
  fileprivate mutating func locate(_ edit: SpecEdit) throws(EditFailure) -> [String] {
    var path: [String] = []
    var syntax = SystemDescription.syntax
    var reader = DescriptionReader(of: file)
    var components = edit.components
    if edit.keys.dropFirst(2) == ["guarantees", "replication"],
      node(at: edit.keys.prefix(2) + ["replication"]) != nil
    {
      components.remove(at: 2)
    }
    for component in components {
      let (name, node) = (component.name, node(at: path))
      syntax = syntax.countedList ?? syntax
      // Treat `reads` and `writes` as maps, because only that form can hold per-item details.
      if case .either(let choices) = syntax, case .map(let details)? = choices.last,
        !details.records.isEmpty
      {
        if let item = node?.scalarText { try set(path, to: .map([.init(item, .map([]))])) }
        syntax = .map(details)
      }
      switch syntax {
      case .settings:
        let settings = node.flatMap { Settings.read($0, by: &reader) }
        let stated = ([name] + edit.settingAliases).compactMap { settings?[$0] }.first
        path += stated.flatMap { node?.path(toKeyAt: $0.nameSpan) } ?? [name]
      case .map(let element):
        path += try locateEntry(name, at: path)
        syntax = element
      case .list(let element, _):
        let (items, main) = (
          node?.entries(of: element) ?? [], element.records.first?.mainField?.key
        )
        var index = items.firstIndex { ($0[anyCase: main ?? ""] ?? $0).scalarText == name }
        if case .entry(let position, _) = component { index = position }
        guard let index, index <= node?.items?.count ?? items.count - 1 else {
          throw .entangled(path: path)
        }
        if node?.items != nil { path.append("\(index)") }
        syntax = element
      default:
        let record = syntax.records.first
        if let node, node.pairs == nil, !node.isNull, edit.change != .remove {
          guard let fields = record?.longForm(of: node, by: &reader) else {
            throw .entangled(path: path)
          }
          try set(path, to: .map(fields))
        }
        let field = record?.index(sameAs: name)
        let written = node?.pairs?.compactMap(\.key.scalarText)
        path.append(written?.first { field != nil && record?.index(sameAs: $0) == field } ?? name)
        syntax = field.flatMap { record?.fields[$0].syntax } ?? .text
      }
    }
    return path
  }

  /// Returns the path from a map to one of its entries. The map may be written as a list.
  private mutating func locateEntry(_ name: String, at path: [String]) throws(EditFailure)
    -> [String]
  {
    guard let node = node(at: path), let items = node.items, let entries = node.named else {
      return [name]
    }
    let names = items.compactMap(\.scalarText)
    if names.count == items.count, !file.text(of: node.span).contains("#") {
      try set(path, to: .map(names.map { .init($0, .map([])) }))
      return [name]
    }
    guard let index = entries.firstIndex(where: { $0.isNamed(name) }) else {
      throw .entangled(path: path)
    }
    if items[index].pairs == nil { try set(path + ["\(index)"], to: .map([.init(name, .map([]))])) }
    return ["\(index)"] + (items[index][anyCase: "name"]?.scalarText == nil ? [name] : [])
  }
}

extension Record {
  /// The fields that a short form stands for: `retries: 3` is `retries: {attempts: 4}`.
  fileprivate static func longForm(of node: YAMLNode, by reader: inout DescriptionReader)
    -> [YAMLValue.Entry]?
  {
    if case .record = syntax, let main = mainField { return [.init(main.key, YAMLValue(node))] }
    return read(node, by: &reader)?.statedFields.filter { !fields[$0.index].isDerived }.map {
      var value = YAMLValue(node)
      if case .integer(let count) = $0.value.value, count != Bound.unbounded.count {
        value = .text("\(count)")
      }
      return .init(fields[$0.index].key, value)
    }
  }
}

extension YAMLNode {
  fileprivate func path(toKeyAt span: SourceSpan) -> [String]? {
    for pair in pairs ?? [] {
      if let rest = pair.key.span == span ? [] : pair.value.path(toKeyAt: span) {
        return [pair.key.scalarText ?? ""] + rest
      }
    }
    return nil
  }
}
