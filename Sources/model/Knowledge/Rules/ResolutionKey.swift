import Expressions
import YAMLDocument

/// A key that accompanies advice in a knowledge file and says how the finding is resolved.
package enum ResolutionKey: String, Sendable, CaseIterable {
  /// The change to the spec that carries the advice out.
  case edit
  /// The finding needs a decision, a fact or a test result that only the user can supply.
  case decision, fact, test
  /// The spec keys in which to record the decision, fact or test result, optionally with example
  /// values.
  case record
  /// The handbook page with a tested example spec of the recommended pattern.
  case pattern

  package static let needs: [ResolutionKey] = [.decision, .fact, .test]
  static let names = allCases.map(\.rawValue)
}

extension EntryReader {
  /// Reads advice together with the resolution keys beside it.
  func advice(_ node: YAMLNode?, beside fields: EntryFields, in environment: Environment)
    -> TextTemplate?
  {
    var annotations: [String: TextTemplate] = [:]
    for name in ResolutionKey.names {
      annotations[name] = template(fields[name], in: environment, mayBeEmpty: true)
    }
    if let node = fields["pattern"], let page = node.scalarText, !isTrusted {
      pagesUsed.append((page, node))
    }
    let needs = ResolutionKey.needs.compactMap { fields[$0.rawValue] }
    if let node = needs.first ?? fields["record"] ?? fields["pattern"],
      needs.count != 1 || fields["record"] == nil
    {
      fail(
        "'record' and exactly one of 'decision', 'fact' and 'test' must be given together", at: node
      )
    }
    return template(node, in: environment)?.annotated(annotations)
  }
}
