import Diagnostics
import Expressions
import Knowledge

/// Stage 4: checks the specified design against its requirements and decisions.
struct FindingStage {
  let facts: FactBase
  let rules: [FindingRule]
  let acceptedRisks: AcceptedRisks
  let presumptions: [Presumption]
  /// The safeguard fields that are presumed absent if omitted, each with its index in
  /// `presumptions`.
  private let presumable: [(field: OpenQuestions.Key, presumption: Int)]
  /// The safeguards that the spec declares present or absent for the whole system.
  let practices: [String: Bool]
  /// Returns the text that describes a rule's impact on users.
  let harm: @Sendable (FindingRule) -> TextTemplate?
  let category: @Sendable (FindingRule) -> FindingCategory?
  var questions = OpenQuestions()

  init(facts: FactBase, knowledge: KnowledgeBase, acceptedRisks: AcceptedRisks) {
    self.facts = facts
    self.acceptedRisks = acceptedRisks
    (rules, presumptions, harm) = (knowledge.findings, knowledge.presumptions, knowledge.harm)
    category = knowledge.category
    presumable = presumptions.enumerated().flatMap { index, presumption in
      presumption.fields.map { (OpenQuestions.Key($0), index) }
    }
    practices = facts.graph.description.practices?.value.stated ?? [:]
  }

  /// The indices and conditions of the rules for one kind of subject.
  struct Selection {
    let ruleIndices: ArraySlice<Int>
    let conditions: ConditionList
  }

  /// The indices of the rules for each kind of subject, in the order of `SubjectKind.allCases`.
  var rulesByKind: [[Int]] {
    var indices: [SubjectKind: [Int]] = [:]
    for (index, rule) in rules.enumerated() where !rule.isSearched {
      indices[rule.subject, default: []].append(index)
    }
    return SubjectKind.allCases.map { indices[$0] ?? [] }
  }

  func selection(_ ruleIndices: ArraySlice<Int>) -> Selection {
    Selection(
      ruleIndices: ruleIndices, conditions: ConditionList(ruleIndices.map { rules[$0].when }))
  }

  mutating func run(_ selection: Selection, on subject: Subject) -> [(rule: Int, finding: Finding)]
  {
    var found: [(rule: Int, finding: Finding)] = []
    let bindings = facts.bindings(subject)
    selection.conditions.forEachHolding(bindings) { index, outcome in
      let rule = selection.ruleIndices[selection.ruleIndices.startIndex + index]
      switch outcome {
      case .holds: found.append((rule, finding(rules[rule], subject)))
      case .unknown(let unknown):
        let failing = facts.marginPresumption(among: unknown) {
          rules[rule].when.evaluate(bindings, supposing: $0).isTrue
        }
        if let failing {
          let capped = rules[rule].variant(severity: min(rules[rule].severity, .medium))
          return found.append((rule, finding(capped, subject, failing)))
        }
        // If the rule triggers only when several safeguards are missing, ask a question instead of
        // reporting a finding.
        let fields = unknown.facts.map { OpenQuestions.Key($0) }
        let presumption = presumable.first { field, index in
          fields.contains(field)
            && rules[rule].when.evaluate(bindings, supposing: presumptions[index].supposition)
              .isTrue
        }.map { presumptions[$0.presumption] }
        guard let presumption else {
          questions.note(unknown, rule: rule, of: subject)
          return
        }
        if practices[presumption.id] != true {
          found.append((rule, finding(rules[rule], subject, presumption)))
        }
      }
    } onMatchLimit: { [facts, rules] index, error in
      let rule = rules[selection.ruleIndices[selection.ruleIndices.startIndex + index]]
      facts.skippedRules.add(rule.id, for: subject, error)
    }
    return found
  }

  /// Creates the finding for a rule that matches a subject. `presumption` is the unspecified
  /// safeguard whose absence triggers the rule, if any.
  func finding(_ rule: FindingRule, _ subject: Subject, _ presumption: Presumption? = nil)
    -> Finding
  {
    let supposition = presumption?.supposition
    func bind(_ text: TextTemplate, after preface: String = "") -> BoundText {
      facts.bind(text, subject, supposing: supposition, after: preface)
    }
    let derivation = facts.derivation(rule.id, rule.when, subject, supposing: supposition)
    // If the spec declares the safeguard absent system-wide, the finding needs no verification.
    let presumption =
      presumption.flatMap { practices[$0.id] == false ? nil : $0 }
      ?? unlistedReplicas(of: subject, behind: derivation)

    return Finding(
      rule: rule, subject: subject, harm: harm(rule).map { bind($0) },
      message: bind(rule.message, after: Self.preface(presumption)), why: bind(rule.why),
      instead: bind(rule.instead),
      location: SourceLocation(file: facts.file, span: findingSpan(rule, subject, derivation)),
      derivation: derivation,
      accepted: acceptedRisks.acceptance(rule, subject: subject.name),
      presumption: presumption,
      isPressing: rule.pressing?.evaluate(facts.bindings(subject)).isTrue ?? false)
  }

  /// If the finding relies on a default replication factor and the spec lists no replicas, returns
  /// an assumption for the user to verify, because the real store might be replicated.
  private func unlistedReplicas(of subject: Subject, behind derivation: Derivation) -> Presumption?
  {
    let path = subject.record.path + ".data_copies"
    guard let premise = derivation.premises.first(where: { $0.path == path }),
      facts.graph.store(subject.name)?.nodes.voters.isEmpty == true,
      let setting = facts.graph.defaultSettings(behind: premise).first
    else { return nil }
    return Presumption(
      id: "replication", does: "replicates the store", settledBy: "settings: {\(setting): 3}",
      question: "Already replicated?")
  }

  static func preface(_ presumption: Presumption?) -> String {
    guard let presumption else { return "" }
    return presumption.inferred.map {
      "The spec omits \($0.text), but the data suggests it. On that assumption: "
    }
      ?? "The spec mentions nothing that \(presumption.does). Without that safeguard: "
  }

  /// Returns the finding's source location, which is the first of these that the spec contains: a
  /// fact listed in the rule's `points`, a fact about the subject that the rule's condition read,
  /// or the subject's name.
  func findingSpan(_ rule: FindingRule, _ subject: Subject, _ derivation: Derivation)
    -> SourceSpan
  {
    for point in rule.points {
      if let span = facts.statedSpan(of: point, subject) { return span }
    }
    let prefix = subject.record.path + "."
    for premise in derivation.premises where premise.path.hasPrefix(prefix) {
      if case .stated(let span) = premise.origin { return span }
    }
    return subject.span
  }
}

extension FactBase {
  /// The location at which a subject's fact, such as `store.failover.fencing`, is specified.
  func statedSpan(of path: String, _ subject: Subject) -> SourceSpan? {
    var record = subject.record
    let fields = path.utf8.split(separator: UInt8(ascii: ".")).dropFirst().map {
      String(Substring($0))
    }
    for (depth, name) in fields.enumerated() {
      guard let field = record.type.index(of: name) else { return nil }
      if depth == fields.count - 1 {
        guard case .stated(let span) = origin(of: FactReference(record: record, field: field))
        else {
          return nil
        }
        return span
      }
      guard case .record(let next) = record.values[field] else { return nil }
      record = next
    }
    return nil
  }
}
