import SystemModel
import Expressions
import Parallel
import YAMLDocument

/// The rows of a report's table of decisions, in order.
package enum DesignTopic: String, Sendable, CaseIterable {
  case partitions, consistency, replication, transactions, election, clocks, conflicts, detection
}

/// A short summary of the design decision behind a group of fixes, for a report's table of
/// decisions.
package struct Direction: Sendable {
  package let topic: DesignTopic
  /// The IDs of the rules and categories whose fixes this entry summarizes.
  fileprivate let findings: [String]
  /// `subject` and `when` restrict the entry to subjects of one kind that satisfy a condition.
  package let subject: SubjectKind?
  package let when: Once<Program>?
  /// The decision and its reason, without final periods.
  package let decision: String
  package let why: String
  /// A failure drill that reproduces the problem. `%` is a placeholder for the subjects' names.
  package let drill: String?
  /// Rollback instructions, if reverting the code or the setting is not enough.
  package let rollback: String?
  /// The spec edits that implement the decision, each as `SECTION.KEY` or `SECTION.KEY: VALUE`.
  fileprivate let sets: [String]

  /// The adviser's options that make the decision, each as `TABLE.OPTION`.
  package let answers: [String]

  /// Whether a patch makes one of the edits in `sets`; `nil` if the patch or `sets` is empty.
  package func isTaken(by edits: [SpecEdit]) -> Bool? {
    guard !sets.isEmpty, !edits.isEmpty else { return nil }
    return edits.contains { edit in
      let key = "\(edit.keys[0]).\(edit.key)"
      return edit.value.map { sets.contains(key) || sets.contains("\(key): \($0)") } == true
    }
  }
}

extension KnowledgeBase {
  /// The decision summaries for the rule's fixes, followed by those for its category.
  package func directions(for rule: FindingRule) -> [Direction] {
    let all = allDirections
    return [rule.id, rule.category].flatMap { id in all.filter { $0.findings.contains(id) } }
  }
}

extension EntryReader {
  func direction(_ node: YAMLNode) -> Direction? {
    let fields = fields(
      node, of: "a direction",
      known: [
        "topic", "rules", "categories", "for", "when", "do", "why", "drill", "rollback", "sets",
        "answers",
      ],
      required: ["topic", "do", "why"])
    func names(_ key: String) -> [(String, YAMLNode)] {
      texts(fields[key], key).compactMap { node in text(node, key).map { ($0, node) } }
    }
    let (rules, categories) = (names("rules"), names("categories"))
    for rule in rules { rulesUsed.append(rule) }
    for category in categories { categoriesUsed.append(category) }
    guard let topic = word(fields["topic"], "topic", as: DesignTopic.self),
      let decision = text(fields["do"], "do"), let why = text(fields["why"], "why")
    else { return nil }
    let kind = word(fields["for"], "subject", as: SubjectKind.self)
    let when = fields["when"].flatMap { condition in
      parseLazily { $0.condition(condition, in: $0.scope(.findings, kind ?? .system)) }
    }
    return Direction(
      topic: topic, findings: (rules + categories).map(\.0), subject: kind, when: when,
      decision: decision, why: why, drill: text(fields["drill"], "drill"),
      rollback: text(fields["rollback"], "rollback"), sets: names("sets").map(\.0),
      answers: names("answers").map(\.0))
  }
}
