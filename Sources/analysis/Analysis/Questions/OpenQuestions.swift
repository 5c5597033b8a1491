import Expressions
import Knowledge

/// The unspecified facts that caused conditions to evaluate to unknown, and the rules that depend on
/// them. A rule is given by its index among the finding rules.
struct OpenQuestions {
  /// One field of a record type, with every record in which it is unknown.
  struct UnknownField {
    private(set) var facts: [FactReference] = []
    private(set) var rules: [Int] = []
    private(set) var cases: [Case] = []
    /// For each fact, a bit set of the rules in `rules` that depend on it. If there are
    /// more than 64, the rest share the last bit.
    private var ruleBits: [UInt64] = []
    private var seen: [ObjectIdentifier: Int] = [:]
    private var caseCounts: [Int: Int] = [:]

    /// The number of subjects that are sampled for each rule. A large system has
    /// thousands of subjects.
    private static let sampleLimit = 3

    mutating func add(_ new: Case) {
      guard caseCounts[new.rule, default: 0] < Self.sampleLimit else { return }
      caseCounts[new.rule, default: 0] += 1
      cases.append(new)
    }

    /// Records that a rule depends on `fact`. The rule must already have been
    /// added.
    mutating func add(_ fact: FactReference, for rule: Int) {
      let bit = rules.firstIndex(of: rule).map(Self.bit) ?? 0
      // Subjects arrive in order, so this is usually the previous fact or a new one.
      if let last = facts.last, last.record === fact.record {
        ruleBits[facts.count - 1] |= bit
        return
      }
      let index = seen[ObjectIdentifier(fact.record)] ?? facts.count
      if index == facts.count {
        seen[ObjectIdentifier(fact.record)] = index
        facts.append(fact)
        ruleBits.append(0)
      }
      ruleBits[index] |= bit
    }

    mutating func add(_ rule: Int) {
      if !rules.contains(rule) { rules.append(rule) }
    }

    /// Merges the results for the same field from another part of the analysis.
    mutating func add(_ other: UnknownField) {
      for rule in other.rules { add(rule) }
      for (fact, bits) in zip(other.facts, other.ruleBits) {
        for (index, rule) in other.rules.enumerated() where bits & Self.bit(index) != 0 {
          add(fact, for: rule)
        }
      }
      for item in other.cases { add(item) }
    }

    /// The facts that a rule depends on.
    func facts(for rule: Int) -> [FactReference] {
      let bit = bit(of: rule)
      return zip(facts, ruleBits).filter { $0.1 & bit != 0 }.map(\.0)
    }

    /// The sampled cases whose fact a rule depends on.
    func cases(for rule: Int) -> [Case] {
      let bit = bit(of: rule)
      return cases.filter { item in
        guard let index = seen[ObjectIdentifier(item.fact.record)] else { return false }
        return ruleBits[index] & bit != 0
      }
    }

    private func bit(of rule: Int) -> UInt64 { rules.firstIndex(of: rule).map(Self.bit) ?? 0 }

    private static func bit(_ fieldIndex: Int) -> UInt64 { 1 << UInt64(min(fieldIndex, 63)) }
  }

  /// A dependency of one rule on one fact, for one subject.
  struct Case {
    let rule: Int
    let subject: Subject
    let fact: FactReference
  }

  struct Key: Hashable {
    let type: ObjectIdentifier
    let field: Int

    init(_ fact: FactReference) {
      type = ObjectIdentifier(fact.record.type)
      field = fact.field
    }

    init(_ reference: FieldReference) {
      type = ObjectIdentifier(reference.type)
      field = reference.place
    }
  }

  /// The unknown fields, in order of first occurrence.
  private(set) var order: [Key] = []
  private(set) var open: [UnknownField] = []
  private var fieldIndices: [Key: Int] = [:]
  /// The index of the field that each rule most recently depended on. The next subject
  /// usually needs the same field.
  private var last: [Int: Int] = [:]

  /// Records that a rule depends on the first unknown fact. Only the first fact is
  /// recorded because questions are asked one at a time.
  mutating func note(_ unknown: UnknownFacts, rule: Int, of subject: Subject) {
    guard let fact = unknown.first, !fact.asksAboutAbsentLeader else { return }
    let key = Key(fact)
    let index: Int
    if let known = last[rule], order[known] == key {
      index = known
    } else {
      index = self.fieldIndex(of: key)
      last[rule] = index
      open[index].add(rule)
    }
    open[index].add(fact, for: rule)
    open[index].add(Case(rule: rule, subject: subject, fact: fact))
  }

  /// Merges the open questions from another part of the analysis.
  mutating func add(_ other: OpenQuestions) {
    for (key, new) in zip(other.order, other.open) {
      open[fieldIndex(of: key)].add(new)
    }
  }

  private mutating func fieldIndex(of key: Key) -> Int {
    if let index = fieldIndices[key] { return index }
    fieldIndices[key] = order.count
    order.append(key)
    open.append(UnknownField())
    return order.count - 1
  }
}

extension FactBase {
  /// Returns the explanation of a rule's result for `subject`: the rule and the facts that its
  /// condition read.
  func derivation(
    _ rule: String, _ program: Program, _ subject: Subject,
    supposing supposition: Supposition? = nil
  ) -> Derivation {
    Derivation(
      rule: rule, condition: program, subject: subject, facts: self, supposing: supposition)
  }

  /// Describes a fact that a rule read, with its spec path and the origin of its value.
  package func premise(_ premise: Premise) -> FactPremise {
    let origin = origin(of: premise.fact)
    return FactPremise(
      path: path(of: premise.fact), value: premise.value,
      origin: origin == .unknown && premise.value.isKnown ? .presumed : origin)
  }

  func bind(
    _ template: TextTemplate, _ subject: Subject, supposing supposition: Supposition? = nil,
    after preface: String = ""
  ) -> BoundText {
    BoundText(template, of: subject, in: self, supposing: supposition, after: preface)
  }
}

extension FactReference {
  private static let leaderFields: Set = [
    "failover", "fails_over", "automatic_failover", "failover_tested", "verifies_before_leading",
  ]

  /// Whether the fact is about the leader or the failover of a store that has neither.
  fileprivate var asksAboutAbsentLeader: Bool {
    guard record.type.name == "store", case .bool(true)? = record["is_leaderless"] else {
      return false
    }
    return Self.leaderFields.contains(record.type.fields[field].name)
  }
}
