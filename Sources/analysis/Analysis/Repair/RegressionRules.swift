import Expressions
import Knowledge
import Parallel
import Synchronization

/// The finding rules of medium or higher severity, which are evaluated again for each candidate
/// change. Results identify a rule by its index in the knowledge base.
final class RegressionRules: Sendable {
  /// The indices of the rule conditions to reevaluate for one subject after a settings change.
  private struct Readers {
    /// The conditions that depend on an operation's guarantees.
    var ofGuarantees: [Int] = []
    /// The conditions that depend on each fact about a store or its data. The key is the field name
    /// without its record, such as `flush` for `store.flush`.
    var byField: [String: [Int]] = [:]
  }

  private let facts: FactBase
  /// The conditions for each kind of subject, and the index of each one's rule.
  private let rules: [SubjectKind: (indices: [Int], conditions: ConditionList)]
  /// The rules that trigger in the unchanged design, keyed by subject path.
  private let baseline: [String: [Int]]
  private let readers = Mutex<[ObjectIdentifier: Once<Readers>]>([:])

  /// Prepares the rules, using `found`, their findings for the unchanged design, as the baseline.
  init(_ rules: [FindingRule], facts: FactBase, found: FindingFilter.Found) {
    self.facts = facts
    let serious = rules.indices.filter { rules[$0].severity >= .medium }
    self.rules = Dictionary(grouping: serious) { rules[$0].subject }
      .mapValues { ($0, ConditionList($0.map { rules[$0].when })) }
    baseline = found.reduce(into: [:]) { baseline, match in
      guard match.finding.rule.severity >= .medium, !match.finding.isPresumed else { return }
      baseline[match.finding.subject.record.path, default: []].append(match.rule)
    }
  }

  /// The rules that trigger for the subjects in the unchanged design.
  func baseline(of subjects: [Subject]) -> Set<Int> {
    Set(subjects.flatMap { baseline[$0.record.path] ?? [] })
  }

  /// Returns the rules that trigger for the subjects when the hypothetical values in `supposition`
  /// are applied.
  func triggered(of subjects: [Subject], supposing supposition: Supposition) -> Set<Int> {
    var found: Set<Int> = []
    for subject in subjects {
      guard let (indices, conditions) = rules[subject.kind] else { continue }
      conditions.forEachHolding(facts.bindings(subject), supposing: supposition) {
        if case .holds = $1 { found.insert(indices[$0]) }
      }
    }
    return found
  }

  /// Returns the rules that trigger after a change of settings.
  ///
  /// - Parameter changed: The names of the changed fields of the store and its data. A rule is
  ///   evaluated again only if its result depends on one of them or on an operation's guarantees.
  func triggered(
    of subjects: [Subject], supposing supposition: Supposition, changed: [String]
  ) -> Set<Int> {
    var found: Set<Int> = []
    for subject in subjects {
      guard let (indices, conditions) = rules[subject.kind] else { continue }
      let readers = readers(for: subject, conditions)
      var isAffected = [Bool](repeating: false, count: indices.count)
      for position in readers.ofGuarantees { isAffected[position] = true }
      for field in changed {
        for position in readers.byField[field] ?? [] { isAffected[position] = true }
      }
      let affected = indices.indices.filter { isAffected[$0] }
      for rule in baseline[subject.record.path] ?? []
      where !affected.contains(where: { indices[$0] == rule }) {
        found.insert(rule)
      }
      conditions.forEachHolding(at: affected, facts.bindings(subject), supposing: supposition) {
        if case .holds = $1 { found.insert(indices[$0]) }
      }
    }
    return found
  }

  private func readers(for subject: Subject, _ conditions: ConditionList) -> Readers {
    let entry = readers.withLock { readers in
      let key = ObjectIdentifier(subject.record)
      if let known = readers[key] { return known }
      let bindings = facts.bindings(subject)
      let entry = Once { Self.index(conditions, bindings) }
      readers[key] = entry
      return entry
    }
    return entry.value
  }

  private static func index(_ conditions: ConditionList, _ bindings: [Value]) -> Readers {
    var readers = Readers()
    for (position, fields) in conditions.decidingFields(bindings).enumerated() {
      for (record, field) in fields {
        if record == "store" || record == "data" {
          readers.byField[field, default: []].append(position)
        } else if record == "operation", GuaranteeGap.fields.contains(field) {
          readers.ofGuarantees.append(position)
        }
      }
    }
    return readers
  }
}
