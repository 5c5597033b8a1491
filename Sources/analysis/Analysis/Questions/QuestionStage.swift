import Expressions
import Knowledge
import Parallel
import SystemGraph

/// Turns unknown facts into questions, most important first.
///
/// Every rule that depends on a fact is evaluated again with each possible answer. A question is
/// asked only if an answer triggers a finding above low severity or changes a decision, or if the
/// answers cannot be enumerated.
struct QuestionStage {
  let facts: FactBase
  let knowledge: KnowledgeBase

  func questions(_ open: [OpenQuestions]) -> [Question] {
    let all = open.reduce(into: OpenQuestions()) { $0.add($1) }

    let questions = Chunks.map(all.open, smallest: 8) { open in
      open.compactMap(question)
    }.flatMap(\.self)
    let ranks = questions.map(rank)
    return questions.indices.sorted { (ranks[$1], $0) < (ranks[$0], $1) }.map { questions[$0] }
  }

  /// Ranks a question by the weight of the findings that it could reveal, with generic questions
  /// last, and then by the number of rules that depend on it.
  private func rank(_ question: Question) -> Int {
    let isGeneric = knowledge.isAskedOfAll(question)
    let weight =
      question.couldReveal.map { rule in
        isGeneric
          ? 1
          : knowledge.category(of: rule)?.isUsual == true
            ? 2 : max(3, knowledge.weights.weight(of: rule))
      }.max() ?? 0
    return weight * 1000 + min(question.couldReveal.count, 9)
  }

  private func question(_ open: OpenQuestions.UnknownField) -> Question? {
    var effects = AnswerEffects(open, open.cases, self)
    // The most severe finding that the question could reveal motivates it.
    let worst = effects.reveals.min { Self.worse(knowledge.findings[$0], knowledge.findings[$1]) }
    guard let primary = worst else { return nil }
    let unknowns = open.facts(for: primary).filter { !isServerKeyOfProcessMemory($0) }
    guard let first = unknowns.first else { return nil }
    // The question covers this field on only some subjects. Recompute its effects for those
    // subjects alone, because the answer does not affect the same field of other subjects.
    let cases = open.cases(for: primary)
    if cases.count < open.cases.count { effects = AnswerEffects(open, cases, self) }
    let text = text(for: first)
    // A computed fact cannot be set in the spec, so the user can answer only if the knowledge base
    // has a question text for the fact.
    guard text != nil || facts.origin(of: first) == .unknown else { return nil }
    return Question(
      words: text.map { facts.bind($1.asks, $0) }, meaning: first.declaration.meaning,
      facts: unknowns.map { specPath(of: $0, text?.1) },
      couldReveal: effects.reveals.sorted().map { knowledge.findings[$0] }.sorted(by: Self.worse),

      answers: effects.answers, asksForValue: text?.1.asksForValue == true)
  }

  /// Whether the fact belongs to an in-process store but describes a server feature, such as
  /// backups or tenants. Only the `cache` keys of an in-process store are worth asking about.
  private func isServerKeyOfProcessMemory(_ fact: FactReference) -> Bool {
    let keys = facts.path(of: fact).split(separator: ".")
    return keys.count > 2 && keys[0] == "stores" && keys[2] != "cache"
      && facts.graph.store(String(keys[1]))?.isInProcess == true
  }

  fileprivate static func worse(_ left: FindingRule, _ right: FindingRule) -> Bool {
    left.severity != right.severity
      ? left.severity > right.severity : left.id.utf8.lexicographicallyPrecedes(right.id.utf8)
  }

  // MARK: Question text

  /// The spec path at which the user answers a question. A computed fact is set through another
  /// field, such as `failover.mode` for `automatic_failover`.
  private func specPath(of fact: FactReference, _ question: QuestionText?) -> String {
    question?.stated.map { fact.record.path + $0.drop { $0 != "." } } ?? facts.path(of: fact)
  }

  private func text(for fact: FactReference) -> (Subject, QuestionText)? {
    guard let (subject, key) = subjectAndKey(of: fact),
      let question = knowledge.questions.first(where: { $0.fact == key })
    else { return nil }
    return (subject, question)
  }

  /// The subject that owns the fact, and the fact's key, such as `operation.requirements.survive`.
  private func subjectAndKey(of fact: FactReference) -> (Subject, String)? {
    let path = facts.path(of: fact)
    for (name, type) in [("topology", FactTypes.topology.type), ("team", FactTypes.team.type)]
    where path.hasPrefix(name + ".") {
      guard let system = facts.all(.system).first else { return nil }
      return (system, key(name, type, path.dropFirst(name.count + 1)))
    }
    let section = path.prefix { $0 != "." }
    for kind in SubjectKind.allCases where kind != .system {
      guard facts.all(kind).first?.record.path.hasPrefix(section) == true else { continue }
      for subject in facts.all(kind) where path.utf8.starts(with: subject.record.path.utf8) {
        let end = path.utf8.index(path.startIndex, offsetBy: subject.record.path.utf8.count)
        guard end < path.endIndex, path[end] == "." else { continue }
        return (subject, key(kind.rawValue, subject.record.type, path[end...].dropFirst()))
      }
    }
    return nil
  }

  /// The path without list indices and map keys.
  private func key(_ start: String, _ type: RecordType, _ rest: Substring) -> String {
    var key = start
    var type: RecordType? = type
    for part in rest.split(separator: ".") {
      let name = String(part.prefix { $0 != "[" })
      guard let current = type, let index = current.index(of: name) else { continue }
      key += "." + name
      type = Self.record(in: current.fields[index].type)
    }
    return key
  }

  private static let types = Dictionary(
    FactTypes.recordTypes(.findings).map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })

  private static func record(in type: ValueType) -> RecordType? {
    switch type {
    case .record(let name): types[name]
    case .list(let element), .map(_, let element): record(in: element)
    default: nil
    }
  }
}

extension KnowledgeBase {
  /// Whether the question is about a field that nearly every spec omits.
  package func isAskedOfAll(_ question: Question) -> Bool {
    weights.askedOfAll.contains { question.facts[0].hasSuffix(".\($0)") }
  }
}

/// The effects of the possible answers to one question.
private struct AnswerEffects {
  /// Finding rules above low severity that an answer triggers, or that could not be tested.
  var reveals: Set<Int> = []
  var answers: [Question.Answer] = []

  /// The effect of one answer.
  private struct Effect: Hashable {
    var reveals: Set<Int> = []
    /// The finding rules that still depend on another unknown fact after this answer.
    var leavesOpen: Set<Int> = []
    var isEmpty: Bool { reveals.isEmpty && leavesOpen.isEmpty }
  }

  /// Computes the effects by reevaluating the rules in `cases` with each possible
  /// value of the unknown field.
  init(
    _ open: OpenQuestions.UnknownField, _ cases: [OpenQuestions.Case], _ stage: QuestionStage
  ) {
    let field = open.facts[0].declaration
    guard let candidates = Candidates(field) else {
      reveals = Set(open.rules.filter { stage.knowledge.findings[$0].severity > .low })
      return
    }
    var grouped: [(key: Effect, members: [Value])] = []
    let trials = cases.map { (item: $0, bindings: stage.facts.bindings($0.subject)) }
    for value in candidates.values {
      var effect = Effect()
      // For a numeric fact, the report says only that some value affects a rule, not which
      // value. A rule that an earlier value affected need not be evaluated again.
      for (item, bindings) in trials where candidates.isComplete || !reveals.contains(item.rule) {
        let rule = stage.knowledge.findings[item.rule]
        guard rule.severity > .low else { continue }
        switch rule.when.evaluate(bindings, supposing: Supposition(item.fact, is: value)) {
        case .bool(true): effect.reveals.insert(item.rule)
        case .unknown: effect.leavesOpen.insert(item.rule)
        default: continue
        }
        reveals.insert(item.rule)
      }
      grouped.add([value], to: effect)
    }
    // Numeric answers are only sampled, so their effects are known but the thresholds are not.
    guard candidates.isComplete else { return }
    let ordered = grouped.filter { !$0.key.isEmpty } + grouped.filter(\.key.isEmpty)
    guard ordered.count > 1 else { return }
    answers = ordered.map { effect, values in
      func rules(_ indices: Set<Int>) -> [FindingRule] {
        indices.sorted().map { stage.knowledge.findings[$0] }.sorted(by: QuestionStage.worse)
      }
      return Question.Answer(
        values: values.map(Candidates.text), reveals: rules(effect.reveals),
        leavesOpen: rules(effect.leavesOpen.subtracting(effect.reveals)))
    }
  }
}

/// The possible answers for a fact.
private struct Candidates {
  let values: [Value]
  /// Whether `values` is exhaustive.
  let isComplete: Bool

  init?(_ field: RecordField) {
    switch field.type {
    case .bool: (values, isComplete) = ([.bool(true), .bool(false)], true)
    case .string where !field.words.isEmpty:
      // Choosing a consistency model changes the requirements, which are not recomputed for each
      // answer, so the list of consistency models is not treated as exhaustive.
      (values, isComplete) = (field.words.map { .string($0) }, field.name != "consistency")
    case .list(.string) where !field.words.isEmpty:
      values = [.list([])] + field.words.map { .list([.string($0)]) }
      isComplete = false
    case .duration:
      let seconds: [Double] = [0, 0.01, 0.2, 1, 5, 30, 120, 600, 3600, 86_400, 100 * 86_400]
      (values, isComplete) = (seconds.map { .duration(.seconds($0)) }, false)
    case .int:
      (values, isComplete) = ([0, 1, 2, 3, 4, 5, 10, 100, 10_000, .max].map { .int($0) }, false)
    case .double:
      let numbers: [Double] = [
        0, 0.01, 0.1, 0.3, 0.5, 0.8, 0.99, 0.999, 0.99999, 1, 10, 1000, 1e5, 1e9, 1e13,
      ]
      (values, isComplete) = (numbers.map { .double($0) }, false)
    default: return nil
    }
  }

  static func text(_ value: Value) -> String {
    switch value {
    case .bool(let flag): flag ? "yes" : "no"
    default: ValueText.plain(value)
    }
  }
}
