import Expressions
import Knowledge
import SystemModel

/// Chooses each finding's advice by its cause. For conflicting requirements, the advice is one way
/// to resolve the conflict. Otherwise it is a replica layout or the first remedy whose precondition
/// holds. If none of these applies, the finding keeps its rule's advice.
struct AdviceStage {
  private let facts: FactBase
  private let knowledge: KnowledgeBase
  private let priorities: PriorityOrder
  private var layouts: LayoutAdvisor
  /// The conflicts from the feasibility analysis that no finding reports yet, by operation.
  private var feasibilityConflicts: [String: FeasibilityConflict]
  /// For each subject, the partition behavior (CP or AP) that an earlier recommendation chose.
  private var stances: [String: CAPChoice] = [:]

  init(
    facts: FactBase, knowledge: KnowledgeBase, operations: [OperationAnalysis],
    feasibilityConflicts: [FeasibilityConflict]
  ) {
    layouts = LayoutAdvisor(facts: facts, knowledge: knowledge, operations: operations)
    (self.facts, self.knowledge) = (facts, knowledge)
    priorities = PriorityOrder(facts.graph.description)
    self.feasibilityConflicts = Dictionary(
      feasibilityConflicts.map { ("operations.\($0.subject)", $0) }
    ) { $1 }
  }

  /// Attaches advice to each finding. The findings must be sorted with the most important first.
  mutating func advised(_ findings: [Finding]) -> [Finding] {
    let causes = findings.isEmpty ? [] : knowledge.causes
    let advised = findings.map { advise($0, causes: causes) }
    for finding in advised where finding.choice != nil {
      feasibilityConflicts[finding.subject.path] = nil
    }
    return advised.map { finding in
      guard finding.rule.severity >= .medium, !finding.isPresumed,
        let clash = feasibilityConflicts[finding.subject.path],
        knowledge.category(of: finding.rule)?.harm == .noFailure,
        finding.rule.id == "requirements-contradict"
          || knowledge.threatened(by: finding.rule).contains(where: {
            clash.requirements.contains($0.rawValue)
          })
      else { return finding }
      feasibilityConflicts[finding.subject.path] = nil
      return settled(choice(of: clash, for: finding), for: finding)
    }
  }

  private mutating func advise(_ finding: Finding, causes: [CauseRemedies]) -> Finding {
    let layout = layouts.advice(for: finding)
    var advice = layout.advice
    if let choice = layout.choice { return settled(choice, for: finding.with(nil)) }
    // If the advice is a new replica layout, drop the finding's suggested settings or replacement
    // products, because the layout keeps the current product and has its own settings.
    let isReplaced = advice.contains {
      $0.layout != nil && ($0.layout?.added != [] || finding.remedy?.changes.isEmpty == true)
    }
    let finding = isReplaced ? finding.with(nil) : finding
    // If a requirement check or a layout change already supplies the fix, do not search for a
    // cause.
    guard finding.rule.reports.isEmpty || !finding.instead.isLiteral,
      finding.subject.kind != .store || advice.isEmpty
    else { return finding.with(advice) }
    for cause in causes
    where cause.subject == finding.subject.kind
      && cause.findings.contains(where: { $0 == finding.rule.id || $0 == finding.rule.category })
    {
      for site in sites(of: cause, for: finding) where site.meets(cause.when) {
        if let conflict = cause.conflict {
          return settled(site.choice(conflict, of: finding), for: finding)
        }
        guard !advice.contains(where: { $0.component == site.name }),
          !layout.deferred.contains(site.name ?? "")
        else { continue }
        advice += cause.options.filter { site.meets($0.when) }.prefix(1).map(site.advice)
      }
    }
    guard let conflict = finding.rule.conflict else { return finding.with(advice) }
    let site = Site(subject: finding.subject, component: nil, facts: facts)
    guard var choice = site.choice(conflict, of: finding) else { return finding }
    // Use the text of the feasibility analysis, which gives the attainable availability.
    for relaxation in feasibilityConflicts[finding.subject.path]?.relaxations ?? []
    where relaxation.gives == ["availability"] {
      for index in choice.options.indices where choice.options[index].gives == [.availability] {
        choice.options[index].summary = sentence(relaxation.text, of: finding)
        choice.options[index].advice = Advice(text: choice.options[index].summary)
      }
    }
    return settled(choice, for: finding)
  }

  /// The components at which the cause can arise, or only the one that a counterexample names.
  private func sites(of cause: CauseRemedies, for finding: Finding) -> [Site] {
    guard let (_, list) = cause.components else {
      return [Site(subject: finding.subject, component: nil, facts: facts)]
    }
    guard case .list(let items) = list.evaluate(facts.bindings(finding.subject)) else { return [] }
    return items.compactMap { item in
      guard case .record(let record) = item else { return nil }
      let site = Site(subject: finding.subject, component: record, facts: facts)
      return [nil, site.name].contains(finding.violation?.component) ? site : nil
    }
  }

  private func choice(of clash: FeasibilityConflict, for finding: Finding) -> RequirementChoice? {
    var options = clash.relaxations.map { relaxation in
      let summary = sentence(relaxation.text, of: finding)
      return RequirementChoice.Option(
        summary: summary, advice: Advice(text: summary), favours: relaxation.favours,
        stance: relaxation.gives == ["on_partition"] ? .refuses : nil,
        gives: relaxation.gives.compactMap(RequirementKind.init),
        latencyTarget: relaxation.latencyTarget, keepsRequirements: relaxation.gives.isEmpty)
    }
    if let first = clash.settled { options.insert(options.remove(at: first), at: 0) }
    guard !options.isEmpty else { return nil }
    var choice = RequirementChoice(
      because: sentence(clash.because, of: finding),
      keys: clash.requirements.map { "\(finding.subject.path).requirements.\($0)" },
      options: options)
    choice.reason = clash.settledBy
    return choice
  }

  private func sentence(_ clause: String, of finding: Finding) -> BoundText {
    BoundText(
      finding.rule.instead, of: finding.subject, in: facts,
      literal: clause.prefix(1).uppercased() + clause.dropFirst() + ".")
  }

  /// Selects one option to resolve a requirement conflict. The data and the subject's CP or AP decision
  /// narrow the options. Among the rest, the spec's priorities choose, and then an option that keeps every
  /// requirement. Otherwise the first one is assumed, without a reason.
  private mutating func settled(_ choice: RequirementChoice?, for finding: Finding) -> Finding {
    guard var choice else { return finding }
    let (options, subject) = (choice.options, finding.subject)
    let topic = knowledge.topic(deciding: .partition)?.id
    let stance = stances[subject.path] ?? facts.stance(of: subject, knowledge)
    let safe = options.indices.filter { !endangersData(options[$0], in: subject) }
    let fitting = safe.filter { stance == nil || [nil, stance].contains(options[$0].stance) }
    let open = [fitting, safe].first { !$0.isEmpty } ?? [0]
    choice.isNarrowed = open.count < safe.count
    if choice.reason.flatMap(Priority.init) == nil || open[0] != 0 {
      let favored = priorities.choose(
        keeping: open.map { [Priority(rawValue: options[$0].favours)].compactMap(\.self) })
      choice.recommended =
        favored.map { open[$0.index] } ?? open.first { options[$0].keepsRequirements } ?? open[0]
      let option = choice.recommendedOption
      // An operation that must continue is AP only because of that requirement, which is in the conflict.
      let isDecided =
        choice.isNarrowed
        && (subject.record.record("requirements")?.string("on_partition") != "continue"
          || stance == .refuses
            && items(of: subject).contains {
              $0.string("class") != nil || !$0.list("invariants").isEmpty
            })
      let reasons = [
        facts.graph.description.priorities.values.contains { $0.rawValue == option.favours }
          && choice.isNarrowed ? option.favours : nil,
        option.keepsRequirements ? RequirementChoice.Reason.keepsRequirements.rawValue : nil,
        safe.count == 1 && options.count > 1 ? RequirementChoice.Reason.dataClass.rawValue : nil,
        isDecided ? topic : nil,
        options.count == 1 ? RequirementChoice.Reason.onlyOption.rawValue : nil,
      ]
      choice.reason = favored?.by.rawValue ?? reasons.compactMap(\.self).first
    }
    if let stance = choice.recommendedOption.stance { stances[subject.path] = stance }
    return finding.with([choice.recommendedOption.advice], choice: choice)
  }

  /// Whether an option could duplicate a payment, lose an acknowledged write of money, or honor a revoked
  /// identity. Giving up exactly-once always counts, because any call could be a payment.
  private func endangersData(_ option: RequirementChoice.Option, in subject: Subject) -> Bool {
    func gives(_ kinds: [RequirementKind], on items: [Expressions.Record], of name: String) -> Bool
    {
      option.gives.contains(where: kinds.contains) && items.contains { $0.string("class") == name }
    }
    return option.gives.contains(.exactlyOnce)
      || gives([.dataLoss, .consistency], on: items(of: subject), of: "money")
      || subject.kind == .operation
        && gives([.staleness], on: subject.record.records("reads"), of: "identity")
  }

  private func items(of subject: Subject) -> [Expressions.Record] {
    subject.record.records(subject.kind == .store ? "data" : "writes")
  }
}

/// A finding's subject, and the component at which its cause arises.
private struct Site {
  let subject: Subject
  let component: Expressions.Record?
  let facts: FactBase

  var name: String? { component?.string("name") }

  func meets(_ condition: Program?) -> Bool {
    condition?.evaluate(facts.bindings(subject) + (component.map { [.record($0)] } ?? [])).isTrue
      ?? true
  }

  func bind(_ template: TextTemplate) -> BoundText {
    var text = BoundText(template, of: subject, in: facts)
    text.component = component
    return text
  }

  func advice(_ option: RemedyOption) -> Advice {
    Advice(
      text: bind(option.how ?? option.text), cost: option.cost.map(bind),
      question: option.question.map(bind).flatMap { $0.text.isEmpty ? nil : $0 },
      after: option.after, component: name)
  }

  /// Builds the choice among a conflict's options that apply here, or returns `nil` if none does.
  func choice(_ conflict: ConflictText, of finding: Finding) -> RequirementChoice? {
    let options = conflict.options.filter { meets($0.when) }.map {
      RequirementChoice.Option(
        summary: bind($0.text), advice: advice($0), favours: $0.favours, stance: $0.stance,
        gives: $0.gives, keepsRequirements: $0.keepsRequirements)
    }
    guard !options.isEmpty else { return nil }
    return RequirementChoice(
      title: conflict.title.map(bind), because: conflict.because.map(bind) ?? finding.message,
      keys: conflict.between.map(path), options: options, explains: conflict.explains)
  }

  /// Turns `operation.requirements.staleness` into `operations.view.requirements.staleness`.
  private func path(of fact: String) -> String {
    let variable = fact.prefix { $0 != "." }
    let record = [subject.record, component].compactMap(\.self).first { $0.type.name == variable }
    guard let record, subject.kind != .system else { return fact }
    return record.path + fact.dropFirst(variable.count)
  }
}
