import Analysis
import Budgets
import SystemGraph
import SystemModel
import TextFormatting

/// How a design answers a need.
package struct Answer: Sendable {
  /// The cases are in order of increasing concern.
  package enum Status: String, Sendable, CaseIterable {
    case met
    case yoursToBuild = "yours-to-build"
    case notDesigned = "not-designed"
    case missed

    var rank: Int { Self.allCases.firstIndex(of: self)! }
  }

  package let status: Status
  /// The mechanism, the figure or the reason, as sentences.
  package var how: String
  /// Of two answers with the same status, the one with the larger figure is worse.
  var figure = 0.0

  static func met(_ how: String, figure: Double = 0) -> Answer {
    .init(status: .met, how: how, figure: figure)
  }
  static func yours(_ how: String) -> Answer { .init(status: .yoursToBuild, how: how) }
  static func missed(_ how: String, figure: Double = 0) -> Answer {
    .init(status: .missed, how: how, figure: figure)
  }
  static func notDesigned(_ how: String) -> Answer { .init(status: .notDesigned, how: how) }
}

/// Answers each need of a spec from the analysis of its target.
struct NeedsTable {
  let target: TargetDesign
  /// The findings that a proposal shows.
  let findings: [Finding]
  let verdicts: RequirementVerdicts

  init(target: TargetDesign, findings: [Finding]) {
    (self.target, self.findings) = (target, findings)
    verdicts = RequirementVerdicts(target.analysis, findings: findings)
  }

  var analysis: Analysis { target.analysis }
  var graph: Graph { analysis.facts.graph }

  /// A row for each stated need, and for each miss of a requirement that the spec only implies.
  var rows: [ProposalVerdict.Row] {
    let stated =
      SpecTree(target.source.facts.file).map { tree in
        target.blueprints.flatMap { StatedNeed.all(of: $0.instance, in: tree) }
          + StatedNeed.all(in: tree)
      } ?? []
    let rows = stated.map { ProposalVerdict.Row(need: $0, answer: answer($0)) }
    let implied = target.score.misses.filter { miss in
      target.undeployedReason == nil && miss.size > 0
        && !rows.contains { $0.answer.status == .missed && covers($0.need, miss) }
        && (graph.operation(miss.subject) == nil || isUsers(miss.subject))
        && !(miss.requirement == "latency" && deferredCalls(of: miss.subject) != nil)
    }
    return rows
      + implied.map { miss in
        let section = graph.operation(miss.subject) == nil ? "stores" : "operations"
        let path =
          miss.subject.isEmpty ? [miss.requirement] : [section, miss.subject, miss.requirement]
        let need = StatedNeed(path: path, value: miss.stated.isEmpty ? [:] : .text(miss.stated))
        return .init(need: need, answer: answer(miss), isImplied: true)
      }
  }

  private func covers(_ need: StatedNeed, _ miss: Miss) -> Bool {
    let key = [
      "session": "consistency", "follows": "consistency", "repeated_by_users": "exactly_once",
    ][need.key]
    let use = need.path[0] == "uses" ? target.blueprints.owning(miss.subject)?.name : nil
    return (key ?? need.key) == miss.requirement && [nil, miss.subject, use].contains(need.subject)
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
    // Neither a success nor a failure of a defective deployment says anything about the system.
    if target.undeployedReason != nil, need.path[0] != "uses" || need.path[2] == "requirements",
      [.met, .missed].contains(answer?.status)
    {
      return .notDesigned("It depends on the deployment, which is not designed.")
    }
    return answer ?? .notDesigned("The designer does not use this key.")
  }

  private func declined(_ name: String) -> Answer? {
    let match = target.declined.first { $0.operation == name || $0.items.contains(name) }
    return match.map { .notDesigned("The design leaves out \(code($0.operation)).") }
  }

  /// A requirement of the whole system is as good as its worst operation.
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
    return worst(of: answers)
      ?? (RequirementKey(rawValue: need.key) == nil ? nil : .met("It applies to no operation."))
  }

  /// The worst answer, with the operations that it is about.
  func worst(of answers: [(name: String, answer: Answer)]) -> Answer? {
    guard
      var worst = answers.map(\.answer).max(by: {
        ($0.status.rank, $0.figure) < ($1.status.rank, $1.figure)
      })
    else { return nil }
    let same = answers.filter { $0.answer.how == worst.how }.map(\.name)
    guard same.count < answers.count, let names = codes(same) else { return worst }
    let alike = answers.filter { $0.answer.status == worst.status && !same.contains($0.name) }
    if worst.status == .met {
      worst.how =
        "\(worst.figure == 0 ? "For" : "At worst, for") \(names): \(English.lowercasingFirst(worst.how))"
      return worst
    }
    if !worst.how.contains(names) {
      worst.how = "For \(names): \(English.lowercasingFirst(worst.how))"
    }
    if let others = codes(alike.map(\.name)) {
      worst.how += " The same status applies to \(others)."
    }
    return worst
  }

  // MARK: Shared evidence

  /// Says by how much and why a requirement is missed, and what would meet it.
  func answer(_ miss: Miss) -> Answer {
    let way = target.alternatives.first { other in
      other.score.flaws.allSatisfy { $0.kind == .forbidden } && other.score.meets(miss.requirement)
    }
    let remedy = way.map { " \($0.summary) would meet it. \($0.reason)" } ?? ""
    return .missed(English.capitalized(miss.reason) + "." + remedy, figure: Double(miss.size))
  }

  /// A miss for the first shown finding about a subject that has one of some categories or rules.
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

  /// Refers to the step that a choice has in the proposal.
  func step(for subject: String, topic: String) -> Answer? {
    choice(for: subject, topic: topic).map {
      .yours(
        "See \"\(VisibleText.line($0.title))\"\($0.outline == nil ? "" : ", which is an outline")."
      )
    }
  }

  /// The outline that stands in for the steps of an operation.
  func outline(of operation: OperationNode) -> Answer? {
    target.choices.first { $0.subject == operation.name && $0.outline?.isWhole == true }
      .map { _ in .yours("See the outline for \(code(operation.name)).") }
  }

  /// A miss if a budget of some kinds is exceeded, and otherwise its sum.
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
    return worst.status == .over
      ? .missed("It needs \(sum)", figure: worst.utilization)
      : .met(
        "It needs \(worst.demand.missing.isEmpty ? "an estimated" : "at least") \(sum)",
        figure: worst.utilization)
  }
}
