import Knowledge
import Parallel
import SystemGraph
import SystemModel

extension Analysis {
  /// The requirements of each operation once every data item has a store. Some requirements are
  /// inferred only for data that has one.
  package var needsOncePlaced: [Needs] {
    var spec = description
    let span = spec.system.span
    let name = String(repeating: "_", count: (spec.stores.names.map(\.count).max() ?? 0) + 1)
    spec.stores = NamedMap(
      spec.stores.entries + [Named(name, at: span, Store(), at: span)], at: span)
    spec.data = NamedMap(
      spec.data.entries.map { entry in
        var item = entry.value
        if item.allStores.isEmpty { item.store = Stated(StoreName(name), at: span) }
        return Named(entry.name, at: entry.nameSpan, item, at: entry.span)
      }, at: span)
    let (placed, _) = FactBuilder(spec, file: facts.file, knowledge: knowledge).build()
    return Analyzer(knowledge: knowledge).fillNeeds(placed).0.map(\.needs)
  }

  /// Returns the analysis with each decision replaced by the option that a target design uses.
  ///
  /// If that option is unknown or ruled out, or if the target still has a finding about the subject,
  /// a decision to change something is optional, and the plan has no steps for it. It is dropped if
  /// the target makes another change, because the report would then advise both.
  package func deciding(as target: Analysis) -> Analysis {
    func key(_ decision: Decision) -> String { "\(decision.topic.id) \(decision.subject.path)" }
    let built = Dictionary(target.decisions.map { (key($0), $0) }) { first, _ in first }
    let open = Set(
      target.findings.filter { $0.rule.severity >= .medium && !$0.isAccepted }.map(\.subject.path))
    let followUp = FollowUpStage(facts: facts, knowledge: knowledge)
    let aligned = decisions.compactMap { decision -> Decision? in
      let other = built[key(decision)]
      var choice = decision.choice
      // A fix can permit a better option, as an idempotency key permits retries.
      if let other, !decision.verdicts[other.choice].excluded.isEmpty { choice = other.choice }
      if let other, let option = other.current, other.verdicts[option].excluded.isEmpty,
        !decision.topic.options[option].isFlaw,
        option != decision.current || !open.contains(decision.subject.path)
      {
        choice = option
      }
      let isOptional = choice != decision.current && choice != other?.current
      if isOptional, let option = other?.current, option != decision.current { return nil }
      if choice == decision.choice, !isOptional { return decision }
      return followUp.complete(
        Decision(
          topic: decision.topic, subject: decision.subject, choice: choice,
          current: decision.current,
          confidence: choice == decision.choice ? decision.confidence : .medium,
          verdicts: decision.verdicts, isOptional: isOptional))
    }
    if aligned.elementsEqual(decisions, by: ===) { return self }
    return Analysis(
      description: description, facts: facts, knowledge: knowledge, options: options,
      operations: operations, dataNeeds: dataNeeds, decisions: aligned, findings: findings,
      suppressed: suppressed, commentWarnings: commentWarnings, numbers: numbers, clashes: clashes,
      verification: verification, lazyConflicts: lazyConflicts, lazyQuestions: lazyQuestions,
      lazyAssumptions: lazyAssumptions,
      lazySteps: Once { [facts, knowledge, findings] in
        PlanStage(facts: facts, knowledge: knowledge).steps(
          findings: findings, decisions: aligned.filter { !$0.isOptional })
      })
  }
}
