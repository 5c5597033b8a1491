import Diagnostics
import Expressions
import Knowledge

/// Prefills each checklist item with the answer that follows from the spec.
///
/// For each subject of an item, the first matching piece of evidence is used. Findings in the
/// item's rules and categories also count as evidence: a high-severity finding means `no`, and a
/// medium-severity, unverified or accepted finding means `partly`. The item's answer is that of its
/// worst evidence. An unknown fact never leads to `yes` or `not applicable`.
struct ChecklistStage {
  let analysis: Analysis
  private let profiles: SubjectProfiles

  init(analysis: Analysis) { (self.analysis, profiles) = (analysis, SubjectProfiles(analysis)) }

  private var facts: FactBase { analysis.facts }

  func prepare(_ item: ChecklistItem) -> PreparedItem {
    var collected = EvidenceCollector()
    for (index, check) in item.looksAt.enumerated() { collect(check, index, into: &collected) }
    addFindings(of: item, to: &collected)
    let evidence = collected.evidence
    var answer = collected.answer
    if collected.order.isEmpty, evidence.isEmpty {
      answer = collected.undecided.isEmpty ? .notApplicable : nil
      for (fact, subject) in collected.undecided {
        collected.leaveOpen(fact, at: facts.path(of: fact), of: subject)
      }
    }
    return PreparedItem(
      item: item, answer: answer, evidence: evidence,
      unsaid: unspecifiedFacts(item, collected), exercises: exercises(item, collected),
      basis: collected.basis(facts), dependencies: dependencies(item, collected),
      restsOnProvider: collected.restsOnProvider, facts: facts)
  }

  private func dependencies(_ item: ChecklistItem, _ collected: EvidenceCollector) -> [FactValue] {
    let parts = collected.order.map(\.subject).filter { !SubjectProfiles.isPlainRead($0) }
    let all = parts.flatMap { profiles.dependencies(of: $0, withLoad: item.dependsOnLoad) }
    return (all + collected.decidingFacts(facts)).groups(by: \.path).map { $0[0] }.sorted {
      $0.path < $1.path
    }
  }

  // MARK: Subjects

  private func collect(
    _ check: ChecklistCheck, _ position: Int, into collected: inout EvidenceCollector
  ) {
    for subject in facts.all(check.subject) {
      let bindings = facts.bindings(subject)
      if let when = check.when {
        let (value, premises) = when.trace(bindings)
        // A saved answer becomes outdated when its recorded facts change. Do not record the facts
        // of a system-level check that applies only while there are no services: adding a service
        // already outdates the answer through that service's own facts.
        let isFallback =
          check.subject == .system && check.answers.isEmpty
          && premises.contains { $0.fact.declaration.name == "services" }
        if !isFallback { collected.note(premises) }
        collected.undecided += (value.unknownFacts?.facts ?? []).map { ($0, subject) }
        guard value.isTrue else { continue }
      }
      collected.add(subject, position)
      evaluateEvidence(subject, by: check, position, bindings, &collected)
    }
  }

  private func evaluateEvidence(
    _ subject: Subject, by check: ChecklistCheck, _ position: Int, _ bindings: [Value],
    _ collected: inout EvidenceCollector
  ) {
    var unknown = UnknownFacts()
    var mayBeNo = false
    for (index, evidence) in check.answers.enumerated() {
      let (value, premises) = evidence.when.trace(bindings)
      collected.note(premises, isDeciding: !SubjectProfiles.isPlainRead(subject))
      if let facts = value.unknownFacts {
        unknown = unknown.merging(facts)
        if evidence.answer == .no { mayBeNo = true }
      }
      guard value.isTrue, evidence.answer != .yes || !mayBeNo else { continue }
      let provided = check.byProvider.flatMap { $0.when.evaluate(bindings).isTrue ? $0 : nil }
      let evidence = provided ?? evidence
      if provided != nil { collected.restsOnProvider = true }
      let span = evidence.points.lazy.compactMap { facts.statedSpan(of: $0, subject) }.first
      collected.add(
        evidence.answer, from: .evidence(look: position, provided == nil ? index : -1), of: subject,
        facts.bind(evidence.says, subject),
        at: SourceLocation(file: facts.file, span: span ?? subject.span))
      return
    }
    for fact in unknown.facts { collected.leaveOpen(fact, at: facts.path(of: fact), of: subject) }
    if check.open != nil { collected.addUnanswerable(position, of: subject) }
  }

  // MARK: Findings

  private func addFindings(of item: ChecklistItem, to collected: inout EvidenceCollector) {
    for finding in analysis.findings where item.isContradicted(by: finding.rule) {
      let isAccepted = finding.isAccepted
      // Record the finding only if the checklist item lists its rule. Saved answers omit findings
      // that match only by category, so recording one would make a saved answer look outdated.
      if item.rules.contains(finding.rule.id), !finding.isPresumed {
        collected.noteFinding(finding)
      }
      guard finding.rule.severity >= .medium else { continue }
      collected.add(
        finding.rule.severity >= .high && !isAccepted && !finding.isPresumed ? .no : .partly,
        from: .finding(finding.rule.id, isAccepted: isAccepted, isPresumed: finding.isPresumed),
        of: finding.subject,
        finding.message, at: finding.location, finding: finding)
    }
  }

  // MARK: Output

  private func unspecifiedFacts(_ item: ChecklistItem, _ collected: EvidenceCollector)
    -> [UnspecifiedFact]
  {
    let questions = QuestionStage(facts: facts, knowledge: analysis.knowledge, decisions: [])
    let fields = collected.open.map { open in
      // A computed fact has no spec field, so the question names the facts that it is derived from.
      let fact = open.facts[0]
      return UnspecifiedFact(
        paths: facts.origin(of: fact) == .unknown ? questions.specPaths(of: open.facts) : [],
        words: questions.words(for: fact),
        meaning: "What is \(facts.path(of: fact))? \(fact.declaration.meaning)",
        subjects: open.names)
    }
    let unanswerable = item.looksAt.enumerated().compactMap { position, check -> UnspecifiedFact? in
      let subjects = collected.unanswerable.filter { $0.look == position }.map(\.subject)
      guard let text = check.open, let first = subjects.first else { return nil }
      return UnspecifiedFact(
        paths: [], words: facts.bind(text, first), meaning: "", subjects: subjects.map(\.name))
    }
    return fields + unanswerable
  }

  private func exercises(_ item: ChecklistItem, _ collected: EvidenceCollector)
    -> [PreparedExercise]
  {
    item.looksAt.enumerated().compactMap { position, check in
      let concerned = collected.order.filter { $0.look == position }.map(\.subject)
      guard
        let worst = concerned.enumerated().min(by: { left, right in
          let ranks = (collected.rank(left.element), collected.rank(right.element))
          return ranks.0 != ranks.1 ? ranks.0 < ranks.1 : left.offset < right.offset
        })
      else { return nil }
      var others = concerned.map(\.name)
      others.remove(at: worst.offset)
      return PreparedExercise(
        subject: worst.element, others: others, expects: facts.bind(check.expects, worst.element),
        verify: facts.bind(check.verify, worst.element))
    }
  }
}

extension Analysis {
  /// Returns the checklist items in order, each prefilled from the spec.
  ///
  /// - Complexity: O(items × subjects).
  public func preparedChecklist() -> [PreparedItem] {
    let stage = ChecklistStage(analysis: self)
    return knowledge.checklist.map(stage.prepare)
  }
}
