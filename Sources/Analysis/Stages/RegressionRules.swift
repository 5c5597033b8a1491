import Expressions
import Knowledge
import Parallel
import Synchronization

/// The finding rules of medium or higher severity, which are evaluated again for each candidate
/// change.
final class RegressionRules: Sendable {
  /// For each field, the indices of the rules whose result for one subject depends on the field.
  /// The key is the field name without its record, such as `flush` for `store.flush`.
  private typealias Readers = [String: [Int]]

  private let facts: FactBase
  private let rules: [SubjectKind: [FindingRule]]
  /// The IDs of the rules that trigger in the unchanged design, keyed by subject path.
  private let baseline: [String: [String]]
  private let readers = Mutex<[ObjectIdentifier: Once<Readers>]>([:])

  /// - Parameter findings: The findings of the rules for the unchanged design.
  init(_ rules: [FindingRule], facts: FactBase, findings: [Finding]) {
    self.facts = facts
    self.rules = Dictionary(grouping: rules.filter { $0.severity >= .medium }) { $0.subject }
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
  func triggered(of subjects: [Subject], supposing supposition: Supposition) -> Set<String> {
    Set(subjects.flatMap { triggered(among: rules[$0.kind] ?? [], for: $0, supposition) })
  }

  /// Returns the IDs of the rules that trigger after a change.
  ///
  /// - Parameter changed: The changed facts, such as `store.flush`. A rule is evaluated again only
  ///   if its result depends on one of these facts or on an operation's guarantees.
  func triggered(
    of subjects: [Subject], supposing supposition: Supposition, changed: Set<String>
  ) -> Set<String> {
    let fields =
      changed.map { String(Substring($0.utf8.drop { $0 != UInt8(ascii: ".") }.dropFirst())) }
      + GuaranteeGap.fields
    var found: Set<String> = []
    for subject in subjects {
      let (all, readers) = (rules[subject.kind] ?? [], readers(for: subject))
      let touched = Set(fields.flatMap { readers[$0] ?? [] }).sorted().map { all[$0] }
      for id in baseline[subject.record.path] ?? [] where !touched.contains(where: { $0.id == id })
      {
        found.insert(id)
      }
      found.formUnion(triggered(among: touched, for: subject, supposition))
    }
    return found
  }

  private func triggered(
    among rules: [FindingRule], for subject: Subject, _ supposition: Supposition
  ) -> [String] {
    var found: [String] = []
    ConditionList(rules.map { $0.when })
      .forEachHolding(facts.bindings(subject), supposing: supposition) { position, outcome in
        if case .holds = outcome { found.append(rules[position].id) }
      }
    return found
  }

  private func readers(for subject: Subject) -> Readers {
    let entry = readers.withLock { readers in
      let key = ObjectIdentifier(subject.record)
      if let known = readers[key] { return known }
      let (rules, bindings) = (rules[subject.kind] ?? [], facts.bindings(subject))
      let entry = Once { Self.index(rules, bindings) }
      readers[key] = entry
      return entry
    }
    return entry.value
  }

  private static func index(_ rules: [FindingRule], _ bindings: [Value]) -> Readers {
    var readers = Readers(minimumCapacity: rules.count)
    let deciding = ConditionList(rules.map { $0.when }).decidingFields(bindings)
    for (position, fields) in deciding.enumerated() {
      for (_, field) in fields { readers[field, default: []].append(position) }
    }
    return readers
  }
}
