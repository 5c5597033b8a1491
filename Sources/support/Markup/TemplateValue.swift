import Mustache

/// A value in a template: text, a list, or named parts.
///
/// For performance, this single type implements all the protocols that Mustache checks for.
/// Mustache inspects other types by reflection (strings one character at a time) and runs its
/// conformance checks once per type. Both steps took longer than generating the report itself.
package enum TemplateValue: Sendable {
  case text(String)
  case parts(TemplateParts)
  case list([TemplateValue])
}

extension TemplateValue: MustacheParent {
  /// Returns the named child of a `.parts` value. Other values have no children.
  package func child(named name: String) -> Any? {
    if case .parts(let parts) = self { parts.child(named: name) } else { nil }
  }
}

extension TemplateValue: MustacheSequence {
  /// Iterates over the items of a list. Any other value is rendered once.
  package func makeIterator() -> IndexingIterator<[TemplateValue]> {
    if case .list(let items) = self { items.makeIterator() } else { [self].makeIterator() }
  }
}

extension TemplateValue: MustacheCustomRenderable {
  /// The string to interpolate. Values other than `.text` render as an empty string.
  package var renderText: String { if case .text(let text) = self { text } else { "" } }
  /// Always `false`, because a missing value is an `EmptyField`.
  package var isNull: Bool { false }
}

/// The values that a template refers to by name, such as `{{title}}`. A name set to `nil` renders
/// as empty, and a name that is not set is looked up in the enclosing scopes.
package struct TemplateParts: ExpressibleByDictionaryLiteral, Sendable {
  private var values: [String: TemplateValue?] = [:]

  package init(dictionaryLiteral parts: (String, any TemplateRepresentable)...) {
    for (name, part) in parts { values[name] = part.templateValue }
  }

  package init(_ texts: [String: String]) { values = texts.mapValues { .text($0) } }

  /// Creates a numbered list, so that the items are also readable as plain text. Returns `nil` if
  /// there are no items.
  package init?(numbering items: [String]) {
    guard !items.isEmpty else { return nil }
    self = [
      "items": items.enumerated().map { index, text -> TemplateParts in
        ["number": "\(index + 1)", "text": text]
      }
    ]
  }

  package subscript(name: String) -> (any TemplateRepresentable)? {
    get { values[name] ?? nil }
    set { values[name] = .some(newValue?.templateValue) }
  }

  /// Removes a part, so that its name is looked up in the enclosing scopes.
  package mutating func inherit(_ name: String) { values.removeValue(forKey: name) }

  fileprivate func child(named name: String) -> Any? {
    guard let declared = values[name] else { return nil }
    if let declared { return declared }
    return EmptyField()
  }
}

/// A value that can be passed to a template.
package protocol TemplateRepresentable {
  var templateValue: TemplateValue { get }
}

extension TemplateValue: TemplateRepresentable {
  package var templateValue: TemplateValue { self }
}

extension TemplateParts: TemplateRepresentable {
  package var templateValue: TemplateValue { .parts(self) }
}

extension String: TemplateRepresentable {
  package var templateValue: TemplateValue { .text(self) }
}

extension Array: TemplateRepresentable where Element: TemplateRepresentable {
  package var templateValue: TemplateValue { .list(map(\.templateValue)) }
}
