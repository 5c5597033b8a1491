import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A stated requirement that is not met or is threatened, with the size of the miss. A fix must not
/// make one larger.
struct Shortfall: Sendable {
  /// The operation or store, or an empty string for the whole system.
  let subject: String
  /// The requirement's key in the spec.
  let requirement: String
  /// Why it is missed, as a clause.
  let reason: String
  /// How badly the requirement is missed. It is 0 for a condition that the team must watch.
  var size: Int
  /// Whether the spec states the requirement, which is otherwise inferred from the data.
  var isStated = true

  /// The sizes for an unmet requirement and for a requirement at risk. One unmet requirement
  /// outweighs up to three at risk.
  private static let (notMet, atRisk) = (4, 1)
  /// The lowest availability SLO that manual recovery cannot meet. Four nines allow 13 minutes of
  /// downtime per quarter, and an operator takes longer than that.
  private static let availabilityWithoutOperator = 0.9999

  static func all(in analysis: Analysis) -> [Shortfall] {
    let (spec, graph) = (analysis.description, analysis.facts.graph)
    let ofOperations = graph.operations.flatMap { node in
      analysis.requirements[node].compactMap { Shortfall($0, of: node, analysis.knowledge) }
        .groups(by: \.requirement).compactMap { $0.max { $0.size < $1.size } }
    }
    let ofGrowth = graph.stores.compactMap { store -> Shortfall? in
      guard let (factor, load) = store.loadFactor, factor <= 1, factor * spec.growth > 1 + 1e-9
      else { return nil }
      return Shortfall(
        subject: store.name, requirement: "growth",
        reason: "it has \(load), and a year of growth exceeds that",
        size: atRisk * doublings(factor * spec.growth))
    }
    // The budget and the team's work depend on products.
    let lacksProducts =
      spec.isNew
      && spec.stores.contains { $0.value.product?.value == "custom" || $0.value.kind != nil }
    return ofOperations + ofGrowth + (lacksProducts ? [] : ofBudgetAndTeam(in: analysis))
  }

  private static func ofBudgetAndTeam(in analysis: Analysis) -> [Shortfall] {
    let (spec, team) = (analysis.description, analysis.description.team?.value)
    guard
      spec.constraints?.value.budget != nil || team?.operators?.value == 0 || team?.engineers != nil
    else { return [] }
    let cost = CostEstimate(analysis.facts, analysis.knowledge)
    var shortfalls: [Shortfall] = []
    func add(_ requirement: String, _ reason: String, size: Int = notMet) {
      shortfalls.append(
        Shortfall(subject: "", requirement: requirement, reason: reason, size: size))
    }
    if let price = cost.conclusion(in: analysis.facts), price.ratio > 1 {
      add(
        "budget", price.reason,
        size: price.caveat == .rough ? atRisk : notMet * doublings(price.ratio))
    }
    if team?.operators?.value == 0, let line = cost.lines.first(where: \.needsOperator) {
      add("team", "\(code(line.name)) is self-hosted, and the team has no operators")
    }
    if let engineers = team?.engineers?.value, engineers < cost.engineers {
      add("team", "it needs about \(cost.engineers) engineers, and the team has \(engineers)")
    }
    return shortfalls
  }
}

/// The base-2 logarithm of a ratio above 1, rounded up. It is this coarse so that noise in an estimate
/// does not count as a larger miss.
private func doublings(_ ratio: Double) -> Int {
  ratio.isFinite ? max(1, Int(ratio.exponent) + 1) : 64
}

extension Shortfall {
  /// Returns `nil` if the result is no shortfall.
  fileprivate init?(_ result: RequirementResult, of node: OperationNode, _ knowledge: KnowledgeBase)
  {
    let (kind, checked, required) = (result.kind, result.checked, node.plan.requirements)
    guard result.isStated || ![.availability, .recoveryTime, .onPartition].contains(kind) else {
      return nil
    }
    // No design keeps a copy fresh while it is cut off, so that miss must not count against serving it.
    if checked.caveat == .outage, kind == .staleness, required.onPartition?.value == .continue {
      return nil
    }
    // Ignore requirements conflicts and near-universal findings, which do not tell designs apart.
    let category = result.finding.flatMap { $0.isPresumed ? nil : knowledge.category(of: $0.rule) }
    let isThreatened = category.map { !$0.isUsual && $0.id != "requirements-conflict" } == true
    let isConditional =
      result.hasGap || checked.caveat == .assumedShortfall
      || kind == .survive && checked.caveat == .needsOperator
      || [.deadline, .tolerateFaults].contains(kind) && checked.status == .notShown
    // Skip an overload, which has its own finding.
    guard isThreatened || isConditional, checked.caveat != .overloaded else { return nil }
    self.init(
      subject: node.name, requirement: (kind == .session ? .consistency : kind).rawValue,
      reason: isThreatened ? result.conclusion.clause : checked.clause,
      size: isThreatened ? Self.atRisk : 0,
      isStated: required.statement(of: kind)?.value.isEmpty == false)
    let full =
      (kind == .availability ? Self.atRisk : Self.notMet)
      * (kind == .recoveryTime || checked.ratio <= 1 ? 1 : doublings(checked.ratio))
    if checked.status == .notMet {
      size = full
    } else if kind == .tolerateFaults, checked.status == .notShown {
      size = Self.atRisk
    } else if checked.caveat == .assumedShortfall {
      size = 0
    } else if checked.caveat == .needsOperator, required.recoveryTime == nil,
      required.availability?.value.fraction ?? 0 >= Self.availabilityWithoutOperator
    {
      size = Self.atRisk
    }
  }
}
