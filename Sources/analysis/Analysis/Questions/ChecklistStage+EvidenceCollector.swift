import Diagnostics
import Expressions
import Knowledge

extension ChecklistStage {
  /// The evidence collected for the subjects of one checklist item.
  struct EvidenceCollector {
    /// The source of a piece of evidence. Evidence from the same source is reported once.
    enum Origin: Hashable {
      case evidence(look: Int, Int)
      case finding(String, isAccepted: Bool, isPresumed: Bool)
    }

    /// The evidence from one source, with all the subjects that it applies to.
    struct EvidenceGroup {
      let answer: ChecklistAnswer
      let finding: Finding?
      var of: [(subject: Subject, text: BoundText, location: SourceLocation)] = []
    }

    /// An unspecified field, with each subject that lacks it.
    struct UnspecifiedField {
      var facts: [FactReference] = []
      var names: [String] = []

      /// Records an unknown fact that was read while evaluating `subject`. The fact may belong to
      /// another subject.
      mutating func add(_ fact: FactReference, at path: String, readFor subject: Subject) {
        let isOwn = path.hasPrefix(subject.record.path + ".")
        let parts = path.split(separator: ".", maxSplits: 2)
        names.append(isOwn || parts.count < 3 ? subject.name : String(parts[1]))
        facts.append(fact)
      }
    }

    private struct Key: Hashable {
      let kind: SubjectKind
      let name: String

      init(_ subject: Subject) {
        kind = subject.kind
        name = subject.name
      }
    }

    private struct Field: Hashable {
      let type: ObjectIdentifier
      let field: Int
    }

    /// The subjects that the checklist item applies to, each with the index of the entry in
    /// `item.looksAt` that selected it.
    private(set) var order: [(subject: Subject, look: Int)] = []
    private(set) var open: [UnspecifiedField] = []
    /// The subjects for which the checklist item has no answer and no spec field could supply one.
    private(set) var unanswerable: [(look: Int, subject: Subject)] = []
    /// The unknown facts that decide whether the item applies to a subject.
    var undecided: [(fact: FactReference, subject: Subject)] = []
    private var openIndices: [Field: Int] = [:]
    private var openSeen: Set<FactReference> = []
    private var groups: [EvidenceGroup] = []
    private var groupIndices: [Origin: Int] = [:]
    private var answers: [Key: ChecklistAnswer] = [:]
    private var withFinding: Set<Key> = []
    private var premises: [Premise] = []
    private var premisesSeen: Set<FactReference> = []
    private var deciding: Set<FactReference> = []
    private var findings: [FactValue] = []
    var restsOnProvider = false

    mutating func add(_ subject: Subject, _ look: Int) { order.append((subject, look)) }

    mutating func note(_ new: [Premise], isDeciding: Bool = false) {
      if isDeciding { deciding.formUnion(new.map(\.fact)) }
      for premise in new where premisesSeen.insert(premise.fact).inserted {
        premises.append(premise)
      }
    }

    mutating func add(
      _ answer: ChecklistAnswer, from origin: Origin, of subject: Subject, _ text: BoundText,
      at location: SourceLocation, finding: Finding? = nil
    ) {
      let key = Key(subject)
      let worst = min(Self.rank(answers[key] ?? .yes), Self.rank(answer))
      answers[key] = Self.ranked[worst]
      if finding?.isPresumed == false { withFinding.insert(key) }
      let position = groupIndices[origin] ?? groups.count
      if position == groups.count {
        groupIndices[origin] = position
        groups.append(EvidenceGroup(answer: answer, finding: finding))
      }
      groups[position].of.append((subject, text, location))
    }

    /// Records a finding as one of the inputs that the answer depends on, because a finding can
    /// appear or disappear even if none of the facts read here change.
    mutating func noteFinding(_ finding: Finding) {
      findings.append(
        FactValue(
          path: "\(finding.subject.record.path).finding.\(finding.rule.id)",
          value: finding.isAccepted ? "accepted" : finding.rule.severity.rawValue))
    }

    mutating func leaveOpen(_ fact: FactReference, at path: String, of subject: Subject) {
      guard openSeen.insert(fact).inserted else { return }
      let field = Field(type: ObjectIdentifier(fact.record.type), field: fact.field)
      let position = openIndices[field] ?? open.count
      if position == open.count {
        openIndices[field] = position
        open.append(UnspecifiedField())
      }
      open[position].add(fact, at: path, readFor: subject)
    }

    mutating func addUnanswerable(_ look: Int, of subject: Subject) {
      unanswerable.append((look, subject))
    }

    private static let ranked: [ChecklistAnswer] = [.no, .partly, .yes]

    private static func rank(_ answer: ChecklistAnswer) -> Int {
      ranked.firstIndex(of: answer) ?? 2
    }

    /// Returns a subject's rank, where a lower rank means a worse answer. An unknown answer ranks
    /// between `partly` and `yes`.
    func rank(_ subject: Subject) -> Int {
      guard let answer = answers[Key(subject)] else { return 2 }
      return answer == .yes ? 3 : Self.rank(answer)
    }

    /// The worst answer, or `nil` if every known answer is `yes` but some are unknown.
    var answer: ChecklistAnswer? {
      let ranks =
        order.map { rank($0.subject) } + answers.values.map(Self.rank).filter { $0 < 2 }
      if let worst = ranks.min(), worst < 2 { return Self.ranked[worst] }
      return ranks.allSatisfy { $0 == 3 } ? .yes : nil
    }

    /// The evidence, worst first and otherwise in order of discovery. If a subject has a finding,
    /// its other negative evidence is dropped, because the finding already explains the problem.
    var evidence: [PreparedEvidence] {
      let all = groups.compactMap { group -> PreparedEvidence? in
        let keepsAll = group.finding != nil || group.answer == .yes
        let of = group.of.filter { keepsAll || !withFinding.contains(Key($0.subject)) }
        guard let first = of.first else { return nil }
        return PreparedEvidence(
          answer: group.answer, text: first.text, subjects: of.map(\.subject.name),
          location: first.location, rule: group.finding?.rule,
          isAccepted: group.finding?.isAccepted ?? false,
          findings: group.finding.map { finding in
            of.map { "\(finding.rule.id)@\($0.subject.path)" }
          } ?? [])
      }
      let ranks = all.map { Self.rank($0.answer) }
      return all.indices.sorted { ranks[$0] != ranks[$1] ? ranks[$0] < ranks[$1] : $0 < $1 }
        .map { all[$0] }
    }

    /// The findings, and the facts that decided a subject's answer. Lists and estimates are omitted,
    /// because any new operation changes them.
    func decidingFacts(_ facts: FactBase) -> [FactValue] {
      premises.filter { deciding.contains($0.fact) }.compactMap { premise in
        switch premise.value {
        case .record, .list, .double: nil
        default:
          FactValue(path: facts.path(of: premise.fact), value: ValueText.plain(premise.value))
        }
      } + findings
    }

    /// The facts and findings that were used, sorted by path.
    func basis(_ facts: FactBase) -> [FactValue] {
      let read = premises.compactMap { premise -> FactValue? in
        // Skip nested records: the answer depends on their fields, which are listed separately.
        if case .record = premise.value { return nil }
        return FactValue(
          path: facts.path(of: premise.fact), value: ValueText.plain(premise.value))
      }
      let values = Dictionary(
        (read + findings).map { ($0.path, $0.value) }, uniquingKeysWith: { first, _ in first })
      return values.keys.sorted().map { FactValue(path: $0, value: values[$0] ?? "") }
    }
  }
}
