import Diagnostics
import Expressions
import Parallel

/// The resources of a scan, with the lookups and caches that mappings share. Threads can look
/// up resources at the same time, but not while `names` or the resources change.
final class ResourceIndex: @unchecked Sendable {
  private(set) var all: [Resource]
  /// The unique name in the spec of each resource that has become a store or service.
  var names: [Int: String] = [:]
  let tree: FileTree
  private var byName: [String: [Int]] = [:]
  private var byKind: [String: [Int]] = [:]
  private var byValue = Memo<String, [String: [Int]]>()
  private var neighborhoods = Neighborhoods([])
  private let syntaxes = Memo<String, Result<Syntax, SyntaxError>>()
  private let patterns = Memo<String, Pattern?>()

  init(_ resources: [Resource], tree: FileTree) {
    all = resources
    self.tree = tree
    replace(with: resources)
  }

  func replace(with resources: [Resource]) {
    (all, byName, byKind, byValue) = (resources, [:], [:], Memo())
    neighborhoods = Neighborhoods(resources)
    for (index, resource) in resources.enumerated() {
      byName[Self.key(resource, resource.name), default: []].append(index)
      byKind[Self.key(resource, resource.kind), default: []].append(index)
    }
  }

  /// Returns a lookup key qualified by the resource's scope. All Kubernetes objects share a single
  /// scope for lookups.
  private static func key(_ resource: Resource, _ text: String) -> String {
    resource.namespace == nil ? "\(resource.scope)\n\(text)" : text
  }

  func value(of index: Int) -> Attribute {
    var value = Attribute(.reference(all[index].name), at: all[index].span)
    value.target = index
    return value
  }

  /// The resource that a value refers to.
  func target(of value: Attribute, from origin: Int) -> Int? {
    guard case .reference(let name) = value.content else { return nil }
    return value.target ?? byName[Self.key(all[origin], name)]?.first
  }

  func resources(ofKind kind: String, from origin: Int) -> [Int] {
    byKind[Self.key(all[origin], kind)] ?? []
  }

  /// Returns the resources whose attribute at `path` equals or refers to `value`. The list ends
  /// with an unknown value if other resources might also match.
  func find(_ kind: String, path: String, value: Attribute, from origin: Int) -> Attribute {
    let resource = all[origin]
    let key = Self.key(resource, "\(kind)\n\(path)")
    let table = byValue.value(for: key) {
      var table: [String: [Int]] = [:]
      let steps = Self.steps(path)
      for index in resources(ofKind: kind, from: origin) {
        for value in Self.values(at: steps[...], in: all[index].attributes) {
          guard let text = Self.lookupKey(value), table[text]?.last != index else { continue }
          table[text, default: []].append(index)
        }
      }
      return table
    }
    func lookUp(_ values: [Attribute]) -> [Int] {
      let found = values.compactMap(Self.lookupKey).flatMap { text -> [Int] in
        let candidates = table[text] ?? []
        return resource.namespace == nil
          ? candidates : neighborhoods.related(candidates, key: "\(key)\n\(text)", to: resource)
      }
      return Set(found).sorted()
    }
    let found = lookUp(value.elements.filter { !$0.isUnknown })
    let isOpen = value.elements.contains(where: \.isUnknown) || !lookUp([.unknown]).isEmpty
    return .of(found.map(self.value) + (isOpen ? [.unknown] : []))
  }

  /// Splits a path at dots, except in a final key that contains a slash, as label names do.
  private static func steps(_ path: String) -> [String] {
    guard let range = path.firstRange(of: "labels.") else {
      return path.split(separator: ".").map(String.init)
    }
    return path[..<range.upperBound].split(separator: ".").map(String.init) + [
      String(path[range.upperBound...])
    ]
  }

  private static func values(at path: ArraySlice<String>, in value: Attribute) -> [Attribute] {
    if let items = value.items { return items.flatMap { values(at: path, in: $0) } }
    return path.first.map { values(at: path.dropFirst(), in: value[$0]) } ?? [value]
  }

  private static func lookupKey(_ value: Attribute) -> String? {
    switch value.content {
    case .reference(let name): "&" + name
    case .unknown: "?"
    default: value.text.map { "=" + $0 }
    }
  }

  func syntax(of text: String) throws(SyntaxError) -> Syntax {
    try syntaxes.value(for: text) {
      Result { () throws(SyntaxError) in try Parser.parse(text) }
    }.get()
  }

  func pattern(_ text: String) -> Pattern? {
    patterns.value(for: text) { try? Pattern(text) }
  }

  /// Returns a function that finds consecutive lines of text within a span.
  func locator(within span: SourceSpan?) -> (String) -> SourceSpan? {
    guard let span, let file = tree.file(containing: span) else { return { _ in span } }
    let bytes = file.source.bytes
    let end = min(Int(span.end) - file.offset, bytes.count)
    var next = min(Int(span.start) - file.offset, end)
    var isLost = false
    return { line in
      guard !isLost, let range = bytes[next..<end].firstRange(of: line.utf8) else {
        isLost = true
        return span
      }
      next = range.upperBound
      return file.span(range.lowerBound, range.upperBound)
    }
  }
}
