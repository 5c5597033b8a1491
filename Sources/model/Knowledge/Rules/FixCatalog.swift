import Expressions
import Parallel
import YAMLDocument

/// The contents of a fixes file, such as the preconditions and costs of spec edits. A team's own
/// file can also define a rule's edits here instead of in the rule.
package struct FixCatalog: Sendable {
  /// The edit templates, keyed by rule ID. Each renders as semicolon-separated edits of the form
  /// `path: value`.
  fileprivate var edits: [String: Once<TextTemplate>] = [:]
  /// Fix descriptions to show instead of a rule's advice, keyed by rule ID and then by the spec
  /// edit (`key: value`) that they describe.
  fileprivate var texts: [String: [String: Once<TextTemplate>]] = [:]
  /// The cost of each fix, keyed by rule ID, `key: value` or `key`.
  fileprivate var costs: [String: String] = [:]
  /// The precondition of an edit, keyed by the edited element's kind and then by `key: value`.
  fileprivate var needs: [SubjectKind: [String: Once<Program>]] = [:]
  fileprivate var causes: [CauseRemedies] = []
  fileprivate var directions: [Direction] = []
}

extension KnowledgeBase {
  /// The spec edits that apply a rule's recommended fix.
  package func edits(for rule: FindingRule) -> TextTemplate? {
    lazyFixes.reversed().lazy.compactMap { $0.value.edits[rule.id] }.first?.value
  }

  /// Returns the text of a rule's fix for the first of the given keys that has one.
  package func textOfFix(for rule: FindingRule, _ keys: [String]) -> TextTemplate? {
    let texts = lazyFixes.reversed().compactMap { $0.value.texts[rule.id] }
    return keys.flatMap { key in texts.compactMap { $0[key] } }.first?.value
  }

  /// Returns the precondition for applying an edit, such as `guard: version`, to a spec element of
  /// the given kind.
  package func precondition(of edit: String, on kind: SubjectKind) -> Program? {
    lazyFixes.reversed().lazy.compactMap { $0.value.needs[kind]?[edit] }.first?.value
  }

  /// The remedies for each root cause of findings. Those from the user's fixes files come first.
  package var causes: [CauseRemedies] { lazyFixes.reversed().flatMap(\.value.causes) }

  /// The decision summaries from all fixes files, with the user's own first.
  package var allDirections: [Direction] { lazyFixes.reversed().flatMap(\.value.directions) }

  /// Returns the cost for the first of the given keys that has one.
  package func costOfFix(_ keys: [String]) -> String? {
    let catalogs = lazyFixes.reversed().map(\.value)
    return keys.flatMap { key in catalogs.compactMap { $0.costs[key] } }.first
  }
}

extension EntryReader {
  func fixCatalog(_ node: YAMLNode) -> FixCatalog {
    let fields = fields(
      node, of: "the fixes file",
      known: ["edits", "needs", "texts", "costs", "causes", "directions"])
    var catalog = FixCatalog()
    for (_, key, rules) in entries(fields["edits"], "edits") {
      guard let kind = word(key, "subject", as: SubjectKind.self) else { continue }
      for (rule, key, text) in named(rules, "a subject's edits") {
        rulesUsed.append((rule, key))
        catalog.edits[rule] = parseLazily {
          $0.template(text, in: $0.scope(.findings, kind), mayBeEmpty: true)
        }
      }
    }
    for (_, key, rules) in entries(fields["texts"], "texts") {
      guard let kind = word(key, "subject", as: SubjectKind.self) else { continue }
      for (rule, key, texts) in named(rules, "a subject's texts") {
        rulesUsed.append((rule, key))
        for (edit, _, text) in named(texts, "a rule's texts") {
          catalog.texts[rule, default: [:]][edit] = parseLazily {
            $0.template(text, in: $0.scope(.findings, kind), mayBeEmpty: true)
          }
        }
      }
    }
    for (_, key, edits) in entries(fields["needs"], "needs") {
      guard let kind = word(key, "subject", as: SubjectKind.self) else { continue }
      for (edit, _, condition) in named(edits, "a subject's needs") {
        catalog.needs[kind, default: [:]][edit] = parseLazily {
          $0.condition(condition, in: $0.scope(.findings, kind))
        }
      }
    }
    catalog.causes = list(fields["causes"], "causes").compactMap(causeRemedies)
    catalog.directions = list(fields["directions"], "directions").compactMap(direction)
    catalog.costs = Dictionary(pairs(fields["costs"], "costs")) { _, later in later }
    return catalog
  }
}
