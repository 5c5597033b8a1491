import Mustache

/// Wraps any value for use in a template, bypassing Mustache's own reflection. That reflection
/// would print a struct's Swift description, and would look up a `nil` field in the enclosing
/// scopes.
func reflected(_ value: Any) -> Any {
  let mirror = Mirror(reflecting: value)
  switch mirror.displayStyle {
  case .optional: return mirror.children.first.map { reflected($0.value) } ?? EmptyField()
  case .collection: return ReflectedList(items: mirror.children.map { reflected($0.value) })
  case .struct, .class, .tuple, .dictionary: return ReflectedRecord(value: value)
  default: return value
  }
}

/// A `nil` field. It keeps Mustache from looking the name up in the enclosing scopes.
struct EmptyField: MustacheCustomRepresentation {
  var representation: Any? { nil }
}

private struct ReflectedRecord: MustacheParent, MustacheCustomRenderable, MustacheTransformable {
  let value: Any
  var renderText: String { "" }
  var isNull: Bool { false }

  func child(named name: String) -> Any? {
    if let parent = value as? any MustacheParent { return parent.child(named: name).map(reflected) }
    return Mirror(reflecting: value).descendant(name).map(reflected)
  }

  func transform(_ name: String) -> Any? {
    (value as? any MustacheTransformable)?.transform(name).map(reflected)
  }
}

private struct ReflectedList: MustacheSequence, MustacheCustomRenderable, MustacheTransformable {
  let items: [Any]
  var renderText: String { "" }
  var isNull: Bool { false }

  func makeIterator() -> IndexingIterator<[Any]> { items.makeIterator() }

  func transform(_ name: String) -> Any? {
    switch name {
    case "reversed": ReflectedList(items: items.reversed())
    case "sorted": (items as? [String]).map { ReflectedList(items: $0.sorted()) }
    default: items.transform(name)
    }
  }
}
