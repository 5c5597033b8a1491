import Diagnostics

/// A value to write into a YAML text.
package indirect enum YAMLValue: Hashable, Sendable {
  /// A string, quoted if necessary so that it parses back unchanged.
  case text(String)
  /// A map whose entries are written in the given order.
  case map([Entry])
  case list([YAMLValue])

  package init(_ node: YAMLNode) {
    switch node.content {
    case .scalar(let text, _): self = .text(text)
    case .sequence(let items): self = .list(items.map(YAMLValue.init))
    case .mapping(let pairs):
      self = .map(pairs.map { Entry($0.key.scalarText ?? "", YAMLValue($0.value)) })
    }
  }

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
/// A path consists of map keys and zero-based list positions. After each edit, the text is parsed
/// again and compared with the expected content. If a value cannot be edited in place, for example
/// because it comes from an alias, the text is left unchanged.
package struct YAMLEdit: Sendable {
  /// The current text.
  package private(set) var file: SourceFile
  package private(set) var root: YAMLNode
  /// Whether new maps are written in flow style, even inside a block.
  package var writesFlowStyle = false
  /// Whether a scalar under an anchor may be replaced, which also changes its aliases.
  package var changesAliases = false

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
    guard let root, problems.isEmpty, root.pairs != nil else { throw .notAMap }
    self.file = file
    self.root = root
  }

  /// Sets the value at a key path, creating intermediate maps as needed. `nil` removes the value.
  package mutating func set(_ path: [String], to value: YAMLValue?) throws(EditFailure) {
    precondition(!path.isEmpty, "the path must not be empty")
    let current = PlainContent(root)
    var wanted = current
    wanted.set(path[...], to: value.map { PlainContent($0) })
    guard current != wanted else { return }
    let locator = locator
    let change = locator.change(root, path[...], value)
    let comments = change.map { locator.comments(in: $0.range, of: root) } ?? []
    if !comments.isEmpty, let value, let old = node(at: path),
      try setParts(of: old, at: path, to: value)
    {
      return
    }
    // The comments in a replaced value move above its key.
    let kept =
      comments.isEmpty
      ? nil
      : change.map {
        locator.lines(comments.map(locator.text), above: keyStart(at: path) ?? $0.range.lowerBound)
      }
    let isShareable = changesAliases && value != nil && scalar(at: path) != nil
    try apply(change.map { [$0] + (kept.map { [$0] } ?? []) }, at: path) {
      PlainContent($0) == wanted || isShareable && $0.node(at: path).map(YAMLValue.init) == value
    }
  }

  /// Changes a collection entry by entry, so that its comments stay with their entries. Returns
  /// `false` if the new value is of another kind, or is a list that does not extend the old one.
  private mutating func setParts(of old: YAMLNode, at path: [String], to value: YAMLValue)
    throws(EditFailure) -> Bool
  {
    if let keys = old.pairs?.compactMap(\.key.scalarText), !value.entries.isEmpty {
      for key in value.keys + keys.filter({ value[$0] == nil }) {
        try set(path + [key], to: value[key])
      }
    } else if let items = old.items, !items.isEmpty,
      value.items.starts(with: items.map(YAMLValue.init))
    {
      for index in value.items.indices { try set(path + ["\(index)"], to: value.items[index]) }
    } else {
      return false
    }
    return true
  }

  private func keyStart(at path: [String]) -> Int? { pair(at: path).map { Int($0.key.span.start) } }

  /// Swaps two entries of the list at a path, with their comments.
  package mutating func swap(_ first: Int, _ second: Int, at path: [String]) throws(EditFailure) {
    guard let one = node(at: path + ["\(first)"]), let other = node(at: path + ["\(second)"])
    else { throw .entangled(path: path) }
    var wanted = PlainContent(root)
    wanted.set((path + ["\(first)"])[...], to: PlainContent(other))
    wanted.set((path + ["\(second)"])[...], to: PlainContent(one))
    try apply(locator.swap(one, other), at: path) { PlainContent($0) == wanted }
  }

  var locator: Locator { Locator(bytes: file.bytes, writesFlowStyle: writesFlowStyle) }

  mutating func apply(
    _ changes: [Change]?, at path: [String], if isExpected: (YAMLNode) -> Bool
  ) throws(EditFailure) {
    var bytes = file.bytes
    for change in (changes ?? []).sorted(by: {
      ($0.range.lowerBound, $0.range.count) > ($1.range.lowerBound, $1.range.count)
    }) {
      bytes.replaceSubrange(change.range, with: Array(change.text.utf8))
    }
    let changed = try? YAMLEdit(SourceFile(name: file.name, bytes: bytes))
    guard let changed, isExpected(changed.root) else { throw .entangled(path: path) }
    (file, root) = (changed.file, changed.root)
  }

  /// The node at a key path, if there is one.
  package func node(at path: [String]) -> YAMLNode? { root.node(at: path) }

  /// The text of the scalar at a key path, if there is one.
  package func scalar(at path: [String]) -> String? {
    guard let node = node(at: path), !node.isNull, case .scalar(let text, _) = node.content else {
      return nil
    }
    return text
  }

  /// The text of a new file: a comment followed by a map.
  package static func document(_ comment: [String], _ entries: [YAMLValue.Entry]) -> String {
    comment.map { "# \($0)\n" }.joined() + YAMLText.block(entries, indent: 0, newline: "\n") + "\n"
  }
}

extension YAMLNode {
  func node(at path: [String]) -> YAMLNode? {
    path.reduce(Optional(self)) { node, key in
      guard let items = node?.items else { return node?[key] }
      return Int(key).flatMap { items.indices.contains($0) ? items[$0] : nil }
    }
  }
}

/// The content of a document, without its formatting. Null is an empty map, because removing a
/// map's last key leaves a null value.
enum PlainContent: Equatable {
  case text(String)
  case list([PlainContent])
  case map([String: PlainContent])

  init(_ node: YAMLNode) {
    switch node.content {
    case .scalar(let text, _): self = node.isNull ? .map([:]) : .text(text)
    case .sequence(let items): self = .list(items.map { PlainContent($0) })
    case .mapping(let pairs):
      self = .map(pairs.reduce(into: [:]) { $0[$1.key.scalarText ?? ""] = PlainContent($1.value) })
    }
  }

  init(_ value: YAMLValue) {
    switch value {
    case .text(let text): self = .text(text)
    case .list(let items): self = .list(items.map { PlainContent($0) })
    case .map(let entries):
      self = .map(entries.reduce(into: [:]) { $0[$1.key] = PlainContent($1.value) })
    }
  }

  mutating func set(_ path: ArraySlice<String>, to value: PlainContent?) {
    guard let key = path.first else { return self = value ?? .map([:]) }
    if case .list(var items) = self, let index = Int(key), (0...items.count).contains(index) {
      if index == items.count { items.append(.map([:])) }
      items[index].set(path.dropFirst(), to: value)
      return self = .list(items)
    }
    var entries: [String: PlainContent] = if case .map(let own) = self { own } else { [:] }
    if value == nil, entries[key] == nil { return }
    entries[key, default: .map([:])].set(path.dropFirst(), to: value)
    if value == nil, path.count == 1 { entries[key] = nil }
    self = .map(entries)
  }
}
