import Expressions
import Knowledge
import YAMLDocument

/// A change that an option makes to the spec.
struct Edit: Sendable {
  enum Kind: String, CaseIterable, Sendable {
    /// Sets each key that the spec leaves open.
    case set
    /// Appends to each list.
    case add
    /// Sets each key, even if the spec states it.
    case replace
    /// Moves the value at the path `from`, if there is one, to the path `to`.
    case move
    /// Does the same, but also keeps the value at `from`.
    case copy
  }

  /// A part of a spec, with slots in its keys and its values.
  indirect enum Fragment: Sendable {
    case text(TextTemplate)
    case list([Fragment])
    case map([(key: TextTemplate, value: Fragment)])
  }

  let kind: Kind
  /// The subjects for each of which the edit is made, as the variable `each`; `nil` to make it once.
  let range: Program?
  let condition: Program?
  let fragment: Fragment

  /// The bindings with which the edit is made: one for each subject in its range that meets its condition.
  func instances(_ bindings: [Value]) -> [[Value]] {
    let all = range?.evaluate(bindings).subjects.map { bindings + [.record($0)] } ?? [bindings]
    return all.filter { condition?.evaluate($0).isTrue ?? true }
  }
}

extension TableReader {
  func edit(_ node: YAMLNode, in scope: Environment) -> Edit? {
    let ranges = SubjectType.allCases.map { (key: "\($0.rawValue)s", type: $0.valueType) }
    let fields = reader.fields(
      node, of: "an edit", known: ["if"] + Edit.Kind.allCases.map(\.rawValue) + ranges.map(\.key))
    let kinds = Edit.Kind.allCases.filter { fields[$0.rawValue]?.pairs != nil }
    guard kinds.count == 1 else {
      reader.fail("an edit needs one map under 'set', 'add', 'replace', 'move' or 'copy'", at: node)
      return nil
    }
    let range = ranges.first { fields[$0.key] != nil }
    let inner = range.map { scope.adding(variables: [("each", $0.type)]) } ?? scope
    return fragment(fields[kinds[0].rawValue]!, in: inner).map {
      Edit(
        kind: kinds[0],
        range: range.flatMap { expression(fields[$0.key], .list($0.type), in: scope) },
        condition: reader.condition(fields["if"], in: inner), fragment: $0)
    }
  }

  private func fragment(_ node: YAMLNode, in scope: Environment) -> Edit.Fragment? {
    switch node.content {
    case .scalar: reader.template(node, in: scope).map(Edit.Fragment.text)
    case .sequence(let items): .list(items.compactMap { fragment($0, in: scope) })
    case .mapping(let pairs):
      .map(
        pairs.compactMap { pair in
          reader.template(pair.key, in: scope).flatMap { key in
            fragment(pair.value, in: scope).map { (key, $0) }
          }
        })
    }
  }
}
