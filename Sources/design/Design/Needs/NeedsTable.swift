import Analysis
import Budgets
import SystemGraph
import SystemModel
import TextFormatting

/// Determines whether and how the target meets each `StatedNeed` of a spec.
struct NeedsTable {
  let target: TargetDesign
  /// The findings that a proposal shows.
  let findings: [Finding]
  let results: RequirementResults

  init(target: TargetDesign, findings: [Finding]) {
    (self.target, self.findings) = (target, findings)
    results = target.analysis.requirements.counting(findings)
  }

  var analysis: Analysis { target.analysis }
  var graph: Graph { analysis.facts.graph }

  /// A row for each stated need, and for each implied requirement that is not met.
  var rows: [ProposalVerdict.Row] {
    let stated =
      SpecTree(target.source.facts.file).map { tree in
        target.blueprints.flatMap { StatedNeed.all(of: $0.instance, in: tree) }
          + StatedNeed.all(in: tree)
      } ?? []
    let relaxed = (target.settled?.relaxed ?? []).map {
      ProposalVerdict.Row(
        need: $0,
        answer: .missed("It conflicts with another requirement, so this design relaxes it."),
        isRelaxed: true)
    }
    let overridden = analysis.requirements.overridden
    let rows = stated.filter { !overridden.contains($0.path) }.map {
      ProposalVerdict.Row(need: $0, answer: answer($0))
    }
    let implied = target.score.shortfalls.filter { shortfall in
      (shortfall.isNotMet || shortfall.requirement == "growth")
        && !rows.contains { $0.answer.status == .missed && covers($0.need, shortfall) }
        && (graph.operation(shortfall.subject) == nil || isUsers(shortfall.subject))
        && !(["latency", "availability"].contains(shortfall.requirement)
          && deferredCalls(of: shortfall.subject) != nil)
    }
    return relaxed + rows
      + implied.map { shortfall in
        let section = graph.operation(shortfall.subject) == nil ? "stores" : "operations"
        let path =
          shortfall.subject.isEmpty
          ? [shortfall.requirement] : [section, shortfall.subject, shortfall.requirement]
        let need = StatedNeed(
          path: path, value: shortfall.stated.isEmpty ? [:] : .text(shortfall.stated))
        return .init(need: need, answer: answer(shortfall), isImplied: true)
      }
  }

  private func covers(_ need: StatedNeed, _ shortfall: Shortfall) -> Bool {
    let key = [
      "session": "consistency", "follows": "consistency", "repeated_by_users": "exactly_once",
    ][need.key]
    let use = need.path[0] == "uses" ? target.blueprints.owning(shortfall.subject)?.name : nil
    return (key ?? need.key) == shortfall.requirement
      && [nil, shortfall.subject, use].contains(need.subject)
  }

  func isUsers(_ operation: String) -> Bool {
    target.source.description.operations[operation] != nil
  }

  private func answer(_ need: StatedNeed) -> Answer {
    let name = need.subject ?? ""
    let answer: Answer? =
      switch need.path[0] {
      case "requirements": shared(need)
      case "constraints": constraint(need)
      case "uses": target.blueprints.first { $0.name == name }.flatMap { self.answer(need, of: $0) }
      case "operations": graph.operation(name).map { self.answer(need, of: $0) } ?? declined(name)
      case "data": graph.item(name).map { self.answer(need, of: $0) } ?? declined(name)
      default:
        graph.service(name).flatMap { blueprintAnswer(need, of: $0) ?? self.answer(need, of: $0) }
      }
    return answer ?? .notDesigned("The designer does not use this key.")
  }

  private func declined(_ name: String) -> Answer? {
    let match = target.declined.first { $0.operation == name || $0.items.contains(name) }
    return match.map { .notDesigned("The design leaves out \(code($0.operation)).") }
  }

  /// Answers a system-wide requirement with the worst answer of the operations that inherit it.
  private func shared(_ need: StatedNeed) -> Answer? {
    let tree = SpecTree(target.source.facts.file)
    let inheriting = target.source.description.operations.names.filter {
      tree?["operations"][$0]["requirements", need.key] == nil
        && target.blueprints.owning($0)?.instance.entries[
          "operations", $0, "requirements", need.key] == nil
    }
    let answers = inheriting.compactMap { name -> (name: String, answer: Answer)? in
      guard let operation = graph.operation(name) else { return declined(name).map { (name, $0) } }
      return requirement(need.key, of: operation, isInherited: true).map { (name, $0) }
    }
    return Answer.worst(of: answers)
      ?? (RequirementKind(rawValue: need.key) == nil
        ? nil : .notDesigned("It applies to no operation."))
  }

  // MARK: Shared evidence

  /// The analyzer's result for a need stated on a data item or on the whole system.
  func result(of need: StatedNeed) -> Answer? {
    results.stated.first { $0.path == need.path }.map { Answer($0.conclusion) }
  }

  /// Says by how much and why a requirement is missed, and what would meet it.
  func answer(_ shortfall: Shortfall) -> Answer {
    Answer(
      status: shortfall.isNotMet ? .missed : .notDesigned,
      how: English.capitalized(shortfall.reason) + "." + target.remedy(for: shortfall.requirement),
      figure: Double(shortfall.size))
  }

  /// An answer that cites the first shown finding with a subject in `names` and a category or rule
  /// ID in `kinds`.
  func missed(by kinds: [String], for names: [String]) -> Answer? {
    findings.first {
      (kinds.contains($0.rule.category) || kinds.contains($0.rule.id))
        && names.contains($0.subject.name)
    }.map { answer($0, isCertain: !$0.isPresumed) }
  }

  func answer(_ finding: Finding, isCertain: Bool) -> Answer {
    let name = "the finding \"\(finding.quotedTopic)\" in \(code(finding.subject.name))"
    return isCertain ? .missed("See \(name).") : .yours("It depends on \(name).")
  }

  func choice(for subject: String, topic: String) -> TargetDesign.Choice? {
    target.choices.first { $0.subject == subject && $0.topic == topic }
  }

  /// An answer that refers the user to the implementation step that the proposal gives for a
  /// subject and decision topic.
  func step(for subject: String, topic: String) -> Answer? {
    choice(for: subject, topic: topic).map(Answer.init)
  }

  /// An answer that refers the user to the operation's protocol outline (a prose description);
  /// `nil` unless the outline covers all of the operation's steps.
  func outline(of operation: OperationNode) -> Answer? {
    target.choices.first { $0.subject == operation.name && $0.outline?.isWhole == true }
      .map(Answer.init)
  }

  /// An answer that compares demand with capacity, for the subject that is closest to its limit.
  func budget(_ kind: Budget.Kind, of subjects: [Node]) -> Answer? {
    let all = analysis.budgets.budgets.filter { budget in
      budget.kind == kind && budget.status != .question && budget.bound != .expiry
        && subjects.contains { $0 === budget.subject }
    }
    // A worse scenario than the ordinary peak matters only if it exceeds the limit.
    let relevant = all.filter { $0.scenario == .peak || $0.status == .over }
    guard
      let worst = (relevant.isEmpty ? all : relevant).max(by: { $0.utilization < $1.utilization })
    else { return nil }
    let sum =
      "\(worst.unit.text(worst.demand.low)), against a limit of \(worst.unit.text(worst.limit.high))."
    if worst.scenario == .coldCache, choice(for: worst.subject.name, topic: "cold-misses") != nil {
      return .yours(
        "It holds at the planned hit ratio. With a cold copy, the outline rejects the excess.")
    }
    return worst.status == .over
      ? .missed("It needs \(sum)", figure: worst.utilization)
      : .met(
        "It needs \(worst.demand.missing.isEmpty ? "an estimated" : "at least") \(sum)",
        figure: worst.utilization)
  }
}

extension Answer {
  /// Names the mechanism that the team must build, and the step that describes it.
  init(_ choice: TargetDesign.Choice) {
    self = .yours(
      choice.outline?.isWhole == true
        ? "See the outline for \(code(choice.subject))."
        : "Follow the step \"\(VisibleText.line(choice.title))\"."
          + (choice.summary.map { " With it, " + English.lowercasingFirst($0) } ?? "")
    )
  }
}
