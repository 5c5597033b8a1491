import Expressions
import Knowledge

/// The finding rules of medium or higher severity, which are evaluated again for each candidate
/// change.
struct RegressionRules: Sendable {
  /// An index of the rules by the fields that they read. The index does not depend on the spec.
  struct Index: Sendable {
    fileprivate let rules: [FindingRule]
    /// The indices of the rules that read each field, keyed by the field name without its record,
    /// such as `flush` for `store.flush`.
    fileprivate var readers: [String: [Int]] = [:]

    /// Compiles the rules' conditions.
    init(_ rules: [FindingRule]) {
      self.rules = rules.filter {
        $0.severity >= .medium && RemedyTargets.kinds.contains($0.subject)
      }
      for (position, rule) in self.rules.enumerated() {
        for (_, field) in rule.when.referencedFields where readers[field]?.last != position {
          readers[field, default: []].append(position)
        }
      }
    }
  }

  private let rules: [FindingRule]
  private let readers: [String: [Int]]
  /// The IDs of the rules that trigger in the unchanged design, keyed by subject path.
  private let baseline: [String: [String]]

  /// - Parameter findings: The findings of the rules for the unchanged design.
  init(_ index: Index, findings: [Finding]) {
    (rules, readers) = (index.rules, index.readers)
    baseline = findings.reduce(into: [:]) { baseline, finding in
      guard finding.rule.severity >= .medium, !finding.isPresumed else { return }
      baseline[finding.subject.record.path, default: []].append(finding.rule.id)
    }
  }

  /// The IDs of the rules that trigger for the subjects in the unchanged design.
  func baseline(of subjects: [Subject]) -> Set<String> {
    Set(subjects.flatMap { baseline[$0.record.path] ?? [] })
  }

  /// Returns the IDs of the rules that trigger for the subjects when the hypothetical values in
  /// `supposition` are applied.
  func triggered(of subjects: [Subject], in facts: FactBase, supposing supposition: Supposition)
    -> Set<String>
  {
    triggered(of: subjects, in: facts, supposition, rules)
  }

  /// Returns the IDs of the rules that trigger after a change, computed incrementally from
  /// `before`, the rules that triggered before the change.
  ///
  /// - Parameter changed: The changed facts, such as `store.flush`. Rules that read neither these
  ///   facts nor an operation's guarantees are not evaluated again.
  func triggered(
    of subjects: [Subject], in facts: FactBase, supposing supposition: Supposition,
    before: Set<String>, changed: Set<String>
  ) -> Set<String> {
    let fields =
      changed.map { String(Substring($0.utf8.drop { $0 != UInt8(ascii: ".") }.dropFirst())) }
      + GuaranteeGap.fields
    let touched = Set(fields.flatMap { readers[$0] ?? [] }).sorted().map { rules[$0] }
    return before.subtracting(touched.map(\.id)).union(
      triggered(of: subjects, in: facts, supposition, touched))
  }

  private func triggered(
    of subjects: [Subject], in facts: FactBase, _ supposition: Supposition, _ rules: [FindingRule]
  ) -> Set<String> {
    let selection = Dictionary(grouping: rules, by: \.subject).mapValues { rules in
      (rules: rules, conditions: ConditionList(rules.map(\.when)))
    }
    var found: Set<String> = []
    for subject in subjects {
      guard let selection = selection[subject.kind] else { continue }
      selection.conditions.forEachHolding(facts.bindings(subject), supposing: supposition) {
        position, outcome in
        if case .holds = outcome { found.insert(selection.rules[position].id) }
      }
    }
    return found
  }
}
