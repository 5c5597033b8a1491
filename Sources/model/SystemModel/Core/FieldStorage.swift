import Parallel
import YAMLDocument

/// A property type that can store a field: a single value, a list, or a map of named entries.
protocol FieldStorage: Sendable {
  static var syntax: Syntax { get }
  static var type: FieldType { get }
  static var isRequired: Bool { get }
  /// The value if the field is omitted; `nil` if it is then unknown.
  static var whenAbsent: FieldValue? { get }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> Self?
  func reflect() -> Stated<FieldValue>?
  /// The number that is checked against the field's bounds.
  var magnitude: Double? { get }
}

extension FieldStorage {
  static var isRequired: Bool { false }
  static var whenAbsent: FieldValue? { nil }
}

extension Stated: FieldStorage where Value: Statable {
  static var syntax: Syntax { Value.syntax }
  static var type: FieldType { Value.type }
  static var isRequired: Bool { true }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> Stated? {
    Value.read(pair.value, by: &reader).map { Stated($0, at: pair.value.span, key: pair.key.span) }
  }

  func reflect() -> Stated<FieldValue>? {
    Stated<FieldValue>(value.reflected, at: span, key: keySpan)
  }
  var magnitude: Double? { value.magnitude }
}

extension Optional: FieldStorage where Wrapped: FieldStorage {
  static var syntax: Syntax { Wrapped.syntax }
  static var type: FieldType { Wrapped.type }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> Wrapped?? {
    Wrapped.read(pair, by: &reader).map { .some($0) }
  }

  func reflect() -> Stated<FieldValue>? { self?.reflect() }
  var magnitude: Double? { self?.magnitude }
}

extension StatedList: FieldStorage where Element: Statable {
  static var syntax: Syntax { .list(Element.syntax, count: nil) }
  static var type: FieldType { .list(Element.type) }
  static var whenAbsent: FieldValue? { .list([]) }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> StatedList? {
    guard let nodes = pair.value.entries(of: Element.syntax) else {
      let help = reader.listHelp(pair.value) ?? "write `\(reader.key): \(syntax.sample)`"
      reader.reportMismatch(pair.value, wanted: "a list", help: help)
      return nil
    }
    guard reader.hasRoom(for: nodes.count, at: pair.key.span) else { return nil }
    return StatedList(reader.readItems(nodes), at: pair.value.span, key: pair.key.span)
  }

  func reflect() -> Stated<FieldValue>? {
    span.map { span in
      Stated<FieldValue>(
        .list(items.map { Stated<FieldValue>($0.value.reflected, at: $0.span) }), at: span,
        key: keySpan)
    }
  }

  var magnitude: Double? { Double(items.count) }
}

extension NamedMap: FieldStorage where Value: Statable {
  static var syntax: Syntax { .map(Value.syntax) }
  static var type: FieldType { .map(Value.type) }
  static var whenAbsent: FieldValue? { .map([]) }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> NamedMap? {
    let fields = (Value.self as? any Record.Type)?.fields ?? []
    guard let pairs = fields.isEmpty && !pair.value.isNull ? pair.value.pairs : pair.value.named
    else {
      reader.reportMismatch(
        pair.value, wanted: "a map keyed by name", help: "write `\(reader.key): \(syntax.sample)`")
      return nil
    }
    guard reader.hasRoom(for: pairs.count, at: pair.key.span) else { return nil }
    return NamedMap(reader.readEntries(pairs), at: pair.value.span)
  }

  func reflect() -> Stated<FieldValue>? {
    span.map { span in
      let values = entries.map { entry in
        (
          name: entry.name,
          value: Stated<FieldValue>(entry.value.reflected, at: entry.span, key: entry.nameSpan)
        )
      }
      return Stated<FieldValue>(.map(values), at: span)
    }
  }

  var magnitude: Double? { Double(entries.count) }
}

extension DescriptionReader {
  /// Reads the items of a list. Invalid items are reported and skipped.
  mutating func readItems<Element: Statable>(_ nodes: [YAMLNode]) -> [Stated<Element>] {
    let key = self.key
    var items: [Stated<Element>] = []
    items.reserveCapacity(nodes.count)
    for node in nodes {
      enter(key, at: nil)
      if let value = Element.read(node, by: &self) { items.append(Stated(value, at: node.span)) }
    }
    return items
  }

  /// Reads the entries of a map keyed by name. Invalid entries are reported and skipped.
  ///
  /// Entries are independent of each other, so large maps are read in parallel.
  mutating func readEntries<Value: Statable>(_ pairs: [YAMLPair]) -> [Named<Value>] {
    guard pairs.count >= 512 else { return readEntries(pairs[...]) }
    let start = self.fresh()
    let parts = Chunks.map(pairs) { pairs in
      var reader = start
      let entries: [Named<Value>] = reader.readEntries(pairs)
      return (entries, reader)
    }
    var entries: [Named<Value>] = []
    entries.reserveCapacity(pairs.count)
    for (part, reader) in parts {
      entries += part
      add(reader)
    }
    return entries
  }

  private mutating func readEntries<Value: Statable>(_ pairs: ArraySlice<YAMLPair>)
    -> [Named<Value>]
  {
    var entries: [Named<Value>] = []
    entries.reserveCapacity(pairs.count)
    for pair in pairs {
      guard let name = key(of: pair) else { continue }
      enter(name, at: pair.key.span)
      guard let value = Value.read(pair.value, by: &self) else { continue }
      entries.append(Named(name, at: pair.key.span, value, at: pair.value.span))
    }
    return entries
  }
}
