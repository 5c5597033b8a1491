extension YAMLValue {
  /// The entries of a map. Other values have none.
  package var entries: [Entry] { if case .map(let entries) = self { entries } else { [] } }
  /// The items of a list. Other values have none.
  package var items: [YAMLValue] { if case .list(let items) = self { items } else { [] } }
  package var text: String? { if case .text(let text) = self { text } else { nil } }
  package var keys: [String] { entries.map(\.key) }

  package static func texts(_ texts: [String]) -> YAMLValue { .list(texts.map(YAMLValue.text)) }

  /// The value at a path of keys. Setting it creates the maps on the way, and `nil` removes it.
  package subscript(path: String...) -> YAMLValue? {
    get { self[at: path] }
    set { self[at: path] = newValue }
  }

  package subscript(at path: [String]) -> YAMLValue? {
    get {
      path.reduce(Optional(self)) { value, key in value?.entries.first { $0.key == key }?.value }
    }
    set { set(path[...], to: newValue) }
  }

  private mutating func set(_ path: ArraySlice<String>, to value: YAMLValue?) {
    guard let key = path.first else { return }
    var entries = entries
    let index = entries.firstIndex { $0.key == key }
    var value = value
    if path.count > 1, value != nil || index != nil {
      var inner = index.map { entries[$0].value } ?? .map([])
      inner.set(path.dropFirst(), to: value)
      value = inner
    }
    let range = index.map { $0..<$0 + 1 } ?? entries.count..<entries.count
    entries.replaceSubrange(range, with: value.map { [Entry(key, $0)] } ?? [])
    self = .map(entries)
  }

  /// Removes a key, and returns its value.
  package mutating func take(_ key: String) -> YAMLValue? {
    defer { self[key] = nil }
    return self[key]
  }

  /// Adds the entries of another map at every depth, and keeps the values that are set already.
  package mutating func fill(_ other: YAMLValue) {
    guard case .map = self else { return }
    for entry in other.entries {
      var value = self[entry.key]
      value?.fill(entry.value)
      self[entry.key] = value ?? entry.value
    }
  }

  package func filled(_ other: YAMLValue) -> YAMLValue {
    var result = self
    result.fill(other)
    return result
  }
}

extension YAMLValue: ExpressibleByStringInterpolation, ExpressibleByArrayLiteral,
  ExpressibleByDictionaryLiteral
{
  package init(stringLiteral text: String) { self = .text(text) }
  package init(arrayLiteral items: YAMLValue...) { self = .list(items) }

  /// Creates a map without the entries that are `nil`.
  package init(dictionaryLiteral entries: (String, YAMLValue?)...) {
    self = .map(entries.compactMap { key, value in value.map { Entry(key, $0) } })
  }
}
