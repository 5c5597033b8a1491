import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A requirement that a design does not meet, or meets only under a condition.
package struct Miss: Sendable {
  /// The operation or store, or an empty string for the whole system.
  package let subject: String
  /// The requirement's key in the spec.
  package let requirement: String
  /// The required value; empty if the requirement is inferred from the data.
  package let stated: String
  /// The value that the design attains; empty if there is no such figure.
  package var attained = ""
  /// Why it is missed, as a clause.
  package var reason: String
  let goal: Priority
  /// How badly the requirement is missed. It is 0 for a condition that the team must watch.
  package var size: Int
  /// The size that the miss would have if an assumption held. It ranks designs, but is not reported as a miss.
  var risk = 0
  /// Whether the miss is within the error of an estimate.
  var isRough = false

  /// The size of a requirement that is plainly not met, and of one that is only at risk. One
  /// certain miss outweighs up to three risks.
  private static let (notMet, atRisk) = (4, 1)
  /// The availability from which a manual recovery misses the SLO. An operator takes more than the
  /// 13 minutes that four nines allow in a quarter.
  private static let availabilityWithoutOperator = 0.9999
  /// The factor by which an estimate of downtime can be wrong, because failure rates are assumed.
  private static let downtimeError = 4.0
  /// The quantile that stands in for higher ones, because an estimated latency has no maximum.
  private static let highestQuantile = 0.9999

  /// The p99 of a request that does nothing, with the default times, in seconds.
  private static let assumedOverhead = 0.006

  func isSame(as other: Miss) -> Bool {
    (subject, requirement) == (other.subject, other.requirement)
  }

  package var clause: String {
    "it misses `\(requirement)`\(subject.isEmpty ? "" : " for \(code(subject))"): \(reason)"
  }

  static func all(in analysis: Analysis, findings: [Finding], costing cost: CostEstimate) -> [Miss]
  {
    let verdicts = RequirementVerdicts(analysis, findings: findings)
    let spec = analysis.description
    var misses = analysis.operations.indices.flatMap { index in
      verdicts[index].compactMap { Miss($0, at: index, in: analysis) }
    }
    for store in analysis.facts.graph.stores {
      guard let (factor, load) = store.loadFactor, factor <= 1, isOverCapacity(factor * spec.growth)
      else { continue }
      misses.append(
        Miss(
          subject: store.name, requirement: "growth", stated: "\(countText(spec.growth))x/year",
          reason: "it has \(load), and a year of growth exceeds that", goal: .availability,
          size: atRisk * doublings(factor * spec.growth)))
    }
    if let budget = spec.constraints?.value.budget?.value.dollars, cost.total > budget {
      let isClose = CostEstimate.range(cost.total).low <= budget
      misses.append(
        Miss(
          subject: "", requirement: "budget", stated: dollarText(budget),
          attained: dollarText(cost.total),
          reason:
            "it costs about \(dollarText(cost.total)) a month\(cost.proviso(in: spec)), against \(dollarText(budget))",
          goal: .cost, size: isClose ? atRisk : notMet * doublings(cost.total / budget),
          isRough: isClose))
    }
    if spec.team?.value.operators?.value == 0, let line = cost.lines.first(where: \.needsOperator) {
      misses.append(
        Miss(
          subject: "", requirement: "team", stated: "no operators",
          reason: "\(code(line.name)) is self-hosted, and the team has no operators",
          goal: .simplicity, size: notMet))
    }
    if let engineers = spec.team?.value.engineers?.value, engineers < cost.engineers {
      misses.append(
        Miss(
          subject: "", requirement: "team", stated: "\(engineers) engineers",
          attained: "\(cost.engineers) engineers",
          reason: "it needs about \(cost.engineers) engineers, and the team has \(engineers)",
          goal: .simplicity, size: notMet))
    }
    return misses
  }
}

extension Miss {
  fileprivate init?(_ verdict: RequirementVerdict, at index: Int, in analysis: Analysis) {
    // Findings that apply to almost any system, or only to the requirements, do not tell designs apart.
    let category = verdict.threat.flatMap { analysis.knowledge.category(of: $0.rule) }
    let threat =
      category?.isUsual == true || category?.id == "requirements-conflict" ? nil : verdict.threat
    let isUnchecked = verdict.kind == .deadline && verdict.isUndecided
    let estimate = analysis.numbers.operations[index].latency
    let isAssumed =
      verdict.kind == .latency && verdict.isUndecided && estimate?.assumesDistance == true
    guard verdict.hasGap || threat != nil || isUnchecked || isAssumed else { return nil }
    let node = analysis.facts.graph.operations[index]
    let numbers = analysis.numbers.operations[index]
    let required = node.plan.requirements
    let isCertain = verdict.status == .notMet
    if [.availability, .recoveryTime, .onPartition].contains(verdict.kind), !verdict.isStated {
      return nil
    }
    self.init(
      subject: node.name, requirement: verdict.kind.rawValue,
      stated: required.text(of: verdict.kind),
      reason: threat.map {
        English.lowercasingFirst($0.quotedTopic) + " (`\($0.rule.id)`)"
      } ?? "", goal: verdict.kind.goal,
      size: isCertain ? Self.notMet : Self.atRisk)
    if isUnchecked { (reason, size) = ("the analysis cannot compute it from the spec", 0) }
    guard verdict.hasGap || isAssumed else { return }
    let key = verdict.kind.rawValue.replacing("_", with: "-")
    if let over = analysis.budgets.budgets.first(where: {
      $0.subject === node && $0.kind.rawValue == key && $0.status == .over
        && $0.scenario != .retries
    }) {
      attained = over.unit.text(over.demand.low)
      reason =
        "the waits add up to \(attained)\(over.scenario == .failure ? " after a failure" : "")"
      size = Self.notMet * doublings(over.utilization)
      return
    }
    switch verdict.kind {
    case .consistency:
      attained = "eventual"
      reason =
        "with these settings, it is not \(codes(analysis.operations[index].missing) ?? "consistent")"
    case .staleness where !isCertain:
      reason = "nothing enforces the bound, so alert on the lag"
      size = threat == nil ? 0 : size
    case .staleness: reason = "its data can be older"
    case .survive where !isCertain:
      reason = "recovery from the worst failure needs an operator"
      let availability = required.availability?.value.fraction ?? 0
      let isTight = required.recoveryTime == nil && availability >= Self.availabilityWithoutOperator
      size = isTight ? Self.atRisk : 0
    case .survive: reason = "it stops if \(verdict.causes.first.map(code) ?? "a node") fails"
    case .recoveryTime:
      size = Self.notMet
      reason =
        verdict.causes.isEmpty
        ? "a failover takes longer" : "a regional failover waits for an operator"
    case .onPartition: (attained, reason) = ("refuse", "it stops in an isolated region")
    case .dataLoss where verdict.event == "power-loss":
      reason = "a power loss on all replicas at once can lose the latest writes"
      if required.survive?.value != .powerLoss { size = 0 }
    case .dataLoss:
      let events = ["node-loss": "the loss of a node", "process-crash": "a crash"]
      let outage = "the loss of a \(required.survive?.value.rawValue ?? "node")"
      reason =
        verdict.event.map { "\(events[$0] ?? "a failover") can lose the latest writes" }
        ?? "\(outage) can lose data"
      size = Self.notMet
    case .latency:
      guard let estimate = numbers.latency, let targets = required.latency?.value.entries else {
        return
      }
      let times = targets.map {
        (
          key: $0.key, target: $0.duration.value.inSeconds,
          time: estimate.milliseconds(atQuantile: min($0.percent.fraction, Self.highestQuantile))
            / 1000
        )
      }
      guard let worst = times.max(by: { $0.time / $0.target < $1.time / $1.target }) else { return }
      attained = "\(worst.key) \(latencyText(worst.time))"
      reason = "the estimate is \(attained), against \(Unit.seconds.text(worst.target))"
      size = Self.notMet * doublings(worst.time / worst.target)
      // The median follows from the round trips, and the tail from assumed distributions.
      isRough = estimate.milliseconds(atQuantile: 0.5) / 1000 <= worst.target
      if isAssumed {
        risk = worst.time > worst.target ? size : 0
        size = 0
        reason =
          "it depends on a round trip that the spec does not give. With the assumed one, \(reason)"
      } else if worst.time < Self.assumedOverhead * 3, node.service?.value.latency == nil {
        reason +=
          ", including up to \(latencyText(Self.assumedOverhead)) that are assumed for the service and its network"
      }
    case .deadline where verdict.event == "failover":
      let pause = numbers.requiredPause(surviving: required.survive?.value)
      reason =
        "a failover that it must survive holds up its work for about \(timeText(roundTime(pause)))"
      size = Self.atRisk
    case .availability:
      let target = required.availability?.value.fraction ?? 0
      let estimate = numbers.availability?.availability ?? 0
      attained = NumberText.percent(estimate)
      // A narrow miss must not round to its target.
      if attained == stated { attained = NumberText.percent(1 - rounded(1 - estimate, .up)) }
      reason = "the estimate is \(attained), against \(stated)"
      size = Self.atRisk * doublings((1 - estimate) / (1 - target))
      isRough = 1 - estimate <= Self.downtimeError * (1 - target)
    default: break
    }
  }
}

extension Requirements {
  fileprivate func text(of kind: RequirementKind) -> String {
    func time(_ duration: Duration?) -> String? {
      duration.map { $0 == .zero ? "none" : timeText($0.inSeconds) }
    }
    let text: String? =
      switch kind {
      case .latency:
        latency?.value.entries.map { "\($0.key) \(time($0.duration.value) ?? "")" }
          .joined(separator: ", ")
      case .availability: availability.map { NumberText.percent($0.value.fraction) }
      case .onPartition: onPartition?.value.rawValue
      case .survive: survive?.value.rawValue
      case .dataLoss: time(dataLoss?.value.duration)
      case .recoveryTime: time(recoveryTime?.value)
      case .staleness: time(staleness?.value.duration)
      case .deadline: time(deadline?.value)
      case .consistency: consistency?.value.rawValue
      case .ordering: ordering?.value.rawValue
      case .atomicity: atomicity?.value.rawValue
      case .exactlyOnce: exactlyOnce.map { "\($0.value)" }
      }
    return text ?? ""
  }
}

extension StoreNode {
  /// The load as a multiple of the planning figure or tested load, with a phrase for both.
  var loadFactor: (factor: Double, text: String)? {
    guard case .double(let factor)? = record["load_factor"],
      case .string(let text)? = record["load_text"]
    else { return nil }
    return (factor, text)
  }
}
