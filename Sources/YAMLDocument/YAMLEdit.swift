import Diagnostics

/// A value to write into a YAML text.
package indirect enum YAMLValue: Hashable, Sendable {
  /// A string, quoted if necessary so that it parses back unchanged.
  case text(String)
  /// A map whose entries are written in the given order.
  case map([Entry])

  package struct Entry: Hashable, Sendable {
    package let key: String
    package let value: YAMLValue

    package init(_ key: String, _ value: YAMLValue) {
      self.key = key
      self.value = value
    }
  }
}

/// Edits individual values in a YAML text, preserving all other bytes: comments, order and style.
///
/// Supports values in block and flow maps. After each edit, the text is parsed again and compared
/// with the expected content. If a value cannot be edited in place, for example because it comes
/// from an alias or a merge key, the text is left unchanged.
package struct YAMLEdit {
  /// The current text.
  package private(set) var file: SourceFile
  private var root: YAMLNode

  /// The reason why an edit failed.
  package enum EditFailure: Error, Hashable, Sendable {
    /// The text is not a YAML map.
    case notAMap
    /// The value at this path cannot be changed without changing something else.
    case entangled(path: [String])
  }

  /// Creates an editor for a file, which must contain a map.
  package init(_ file: SourceFile) throws(EditFailure) {
    let (root, problems) = YAMLComposer.compose(file)
    guard let root, problems.isEmpty else { throw .notAMap }
    try self.init(file, root: root)
  }

  /// Creates an editor for a file that has already been parsed without errors.
  package init(_ file: SourceFile, root: YAMLNode) throws(EditFailure) {
    guard root.pairs != nil else { throw .notAMap }
    self.file = file
    self.root = root
  }

  /// Sets the value at a key path, creating intermediate maps as needed. `nil` removes the value.
  package mutating func set(_ path: [String], to value: YAMLValue?) throws(EditFailure) {
    precondition(!path.isEmpty, "the path must not be empty")
    let current = PlainContent(root)
    var wanted = current
    wanted.set(path[...], to: value)
    guard current != wanted else { return }
    guard let change = Locator(bytes: file.bytes).change(root, path[...], value) else {
      throw .entangled(path: path)
    }
    var bytes = file.bytes
    bytes.replaceSubrange(change.range, with: Array(change.text.utf8))
    let changed = SourceFile(name: file.name, bytes: bytes)
    let (now, problems) = YAMLComposer.compose(changed)
    guard let now, problems.isEmpty, PlainContent(now) == wanted else {
      throw .entangled(path: path)
    }
    file = changed
    root = now
  }

  /// The node at a key path, if there is one.
  package func node(at path: [String]) -> YAMLNode? {
    path.reduce(Optional(root)) { node, key in node?[key] }
  }

  /// The text of the scalar at a key path, if there is one.
  package func scalar(at path: [String]) -> String? {
    guard let node = node(at: path), !node.isNull, case .scalar(let text, _) = node.content else {
      return nil
    }
    return text
  }

  /// The file's spelling of a top-level key, which may be capitalized. Pass the key in lowercase.
  package func spelling(ofKey key: String) -> String {
    root.pair(anyCase: key)?.key.scalarText ?? key
  }

  /// The text of a new file: a comment followed by a map.
  package static func document(_ comment: [String], _ entries: [YAMLValue.Entry]) -> String {
    comment.map { "# \($0)\n" }.joined() + YAMLText.block(entries, indent: 0, newline: "\n") + "\n"
  }
}

/// The content of a document, without its formatting.
private indirect enum PlainContent: Equatable {
  case text(String)
  case list([PlainContent])
  case map([(key: String, value: PlainContent)])

  init(_ node: YAMLNode) {
    switch node.content {
    case .scalar(let text, _): self = .text(node.isNull ? "" : text)
    case .sequence(let items): self = .list(items.map { PlainContent($0) })
    case .mapping(let pairs):
      self = .map(pairs.map { ($0.key.scalarText ?? "", PlainContent($0.value)) })
    }
  }

  init(_ value: YAMLValue) {
    switch value {
    case .text(let text): self = .text(text)
    case .map(let entries): self = .map(entries.map { ($0.key, PlainContent($0.value)) })
    }
  }

  /// An empty map equals null, because removing a map's last key leaves a null value.
  private var isEmpty: Bool {
    switch self {
    case .text(let text): text.isEmpty
    case .list: false
    case .map(let entries): entries.isEmpty
    }
  }

  static func == (left: PlainContent, right: PlainContent) -> Bool {
    switch (left, right) {
    case (.text(let a), .text(let b)): a == b
    case (.list(let a), .list(let b)): a == b
    case (.map(let a), .map(let b)):
      a.count == b.count && zip(a, b).allSatisfy { $0.key == $1.key && $0.value == $1.value }
    default: left.isEmpty && right.isEmpty
    }
  }

  mutating func set(_ path: ArraySlice<String>, to value: YAMLValue?) {
    guard let key = path.first else { return }
    var entries: [(key: String, value: PlainContent)] = []
    if case .map(let own) = self { entries = own }
    let position = entries.firstIndex { $0.key == key }
    if path.count > 1 {
      var inner = position.map { entries[$0].value } ?? .map([])
      if position == nil, value == nil { return }
      inner.set(path.dropFirst(), to: value)
      if let position { entries[position].value = inner } else { entries.append((key, inner)) }
    } else if let value {
      if let position {
        entries[position].value = PlainContent(value)
      } else {
        entries.append((key, PlainContent(value)))
      }
    } else if let position {
      entries.remove(at: position)
    }
    self = .map(entries)
  }
}
