import Budgets
import Knowledge
import SystemGraph
import SystemModel

/// Compares each requirement of an operation with its guarantees, failure outcomes and estimates.
///
/// A gap that rests on an estimate, or that an operator could close, is only a risk at this stage.
/// `RequirementVerdicts` confirms it if a rule reports it.
struct RequirementCheck {
  let node: OperationNode
  let needs: Needs
  let gap: GuaranteeGap
  let numbers: OperationNumbers
  /// The operation's own budgets.
  let budgets: [Budget]
  /// The regions that are devices.
  let devices: Set<String>

  /// The seconds in which a person can be paged, decide and fail over.
  private static let fastestOperator = 600.0

  private typealias Verdict = RequirementVerdict
  private var required: Requirements { node.plan.requirements }
  private var changesSomething: Bool {
    !node.writes.isEmpty || !node.calls.isEmpty || !node.publishes.isEmpty
  }
  private var survival: Survival { numbers.numbers.survival }

  var verdicts: [RequirementVerdict] {
    [
      consistency, staleness, partition, survive, dataLoss, recoveryTime, latency, availability,
      deadline,
      needs.exactlyOnce ? Verdict(kind: .exactlyOnce, status: .noFinding) : nil,
      needs.atomicity || isStated(.atomicity) ? Verdict(kind: .atomicity, status: .noFinding) : nil,
      needs.ordering != "none" ? Verdict(kind: .ordering, status: .noFinding) : nil,
    ].compactMap(\.self).map { verdict in
      var verdict = verdict
      verdict.isStated = isStated(verdict.kind)
      if verdict.isStated, !verdict.hasGap, !node.plan.ambiguousCallees.isEmpty,
        ![.onPartition, .deadline, .exactlyOnce].contains(verdict.kind)
      {
        verdict.status = .unknown
      }
      verdict.isUndecided = verdict.status == .unknown
      return verdict
    }
  }

  /// Whether the spec asks this of the operation. The system's uptime targets are about requests,
  /// because background work catches up.
  private func isStated(_ kind: RequirementKind) -> Bool {
    let uptime = node.isRequest ? required : node.value.requirements?.value
    return switch kind {
    case .consistency:
      (required.consistency != nil || !required.session.isEmpty) && !missesOnlyInferredModels
    case .staleness: required.staleness != nil
    case .ordering: ![nil, .unordered].contains(required.ordering?.value)
    case .atomicity: changesSomething && ![nil, .notRequired].contains(required.atomicity?.value)
    case .survive: required.survive != nil
    case .latency: required.latency != nil
    case .availability: uptime?.availability != nil
    case .deadline: required.deadline != nil
    case .exactlyOnce: required.exactlyOnce?.value == true
    case .onPartition: required.onPartition != nil
    case .dataLoss: required.dataLoss != nil
    case .recoveryTime: uptime?.recoveryTime != nil
    }
  }

  /// - Parameter isMet: `nil` if the result is unknown.
  private func verdict(
    _ kind: RequirementKind, isMet: Bool?, isCertain: Bool = false, causes: [String] = []
  ) -> Verdict {
    guard isMet == false else { return Verdict(kind: kind, status: isMet == nil ? .unknown : .met) }
    return Verdict(kind: kind, status: isCertain ? .notMet : .atRisk, hasGap: true, causes: causes)
  }

  // MARK: Guarantees

  private var missesOnlyInferredModels: Bool {
    guard let provided = gap.provided, !gap.missingIDs.isEmpty else { return false }
    return needs.because.filter { $0.rule == nil }.allSatisfy {
      switch $0.need {
      case .consistency(let model, _), .session(let model): provided.implies(model)
      default: true
      }
    }
  }

  private var consistency: Verdict? {
    guard !needs.consistency.isEmpty || !needs.session.isEmpty || needs.convergence else {
      return nil
    }
    guard !node.reads.isEmpty || !node.writes.isEmpty else {
      // The operations that it calls have the guarantees, and the findings.
      let isDelegated = node.calls.contains { !$0.operations.isEmpty }
      return isDelegated && (needs.needsCoordination || !needs.session.isEmpty)
        ? Verdict(kind: .consistency, status: .noFinding) : nil
    }
    return verdict(
      .consistency, isMet: gap.provided.map { _ in gap.missingIDs.isEmpty }, isCertain: true)
  }

  private var staleness: Verdict? {
    guard let bound = needs.age else { return nil }
    if isOver(.staleness) { return verdict(.staleness, isMet: false, isCertain: true) }
    // Background work can fall behind, so its declared intervals prove nothing.
    if node.laggingRead != nil, gap.isAgeBounded == true, !node.readStores.isEmpty {
      return Verdict(kind: .staleness, status: .noFinding)
    }
    // The lag is an estimate, so it must exceed the bound by a wide margin.
    let lag = numbers.staleness?.freshAfterMilliseconds ?? 0
    return verdict(
      .staleness, isMet: node.readStores.isEmpty ? nil : gap.isAgeBounded,
      isCertain: bound == .zero || lag > 10 * bound.inMilliseconds)
  }

  // MARK: Failures

  /// The outcomes of the failures that the operation must survive, or else of node failures.
  private var requiredOutcomes: [FailureOutcome] {
    let kinds = required.survive?.value.failureKinds ?? [.node]
    return survival.single.filter { kinds.contains($0.loss.kind) }.map(\.outcome)
  }

  private var needsRestart: Bool { requiredOutcomes.contains(where: \.needsRestart) }

  /// Whether a health check could restart the service without an operator.
  private var mayRestartItself: Bool {
    node.service?.value.run.healthCheck?.value.onFailure?.value == .restart
  }

  /// Returns `true`, or `nil` if the failure analysis lacks information about these outcomes.
  private func trueIfKnown(_ outcomes: [FailureOutcome]) -> Bool? {
    let isKnown =
      !survival.single.isEmpty && node.missingLocations.isEmpty
      && (node.reads + node.writes).allSatisfy { !$0.stores.isEmpty }
      && outcomes.allSatisfy { $0.state != .unknown && !$0.isIncomplete }
    return isKnown ? true : nil
  }

  private var partition: Verdict? {
    guard needs.partition == .continue else { return nil }
    let links = survival.single.filter { $0.loss.kind == .link }.map(\.outcome)
    guard !links.contains(where: { $0.state == .refuses }), numbers.stoppingIsolations.isEmpty
    else {
      return verdict(.onPartition, isMet: false)
    }
    // Partitions inside a region are analyzed only if the spec declares them.
    guard !links.isEmpty else { return Verdict(kind: .onPartition, status: .noFinding) }
    return verdict(.onPartition, isMet: trueIfKnown(links))
  }

  private var survive: Verdict? {
    guard let level = required.survive?.value else { return nil }
    guard level != .powerLoss else { return Verdict(kind: .survive, status: .noFinding) }
    let stopping = numbers.singlePoints.filter { level.failureKinds.contains($0.kind) }
    if stopping.isEmpty, needsRestart {
      return verdict(.survive, isMet: false, isCertain: !mayRestartItself)
    }
    return verdict(
      .survive, isMet: stopping.isEmpty ? trueIfKnown(requiredOutcomes) : false,
      causes: stopping.map(\.name))
  }

  private var dataLoss: Verdict? {
    guard !node.writes.isEmpty || !node.publishes.isEmpty || !node.consumes.isEmpty else {
      return nil
    }
    if isOver(.dataLoss) { return verdict(.dataLoss, isMet: false, isCertain: true) }
    guard needs.durability else {
      return required.dataLoss.map { _ in Verdict(kind: .dataLoss, status: .noFinding) }
    }
    let used =
      node.plan.writes.filter { $0.item.value.dataLoss?.value.limit.duration ?? .zero == .zero }
      .flatMap(\.authoritativeStores)
      + node.consumes.compactMap(\.store).filter { !$0.isRefilledByOutbox }
      + (node.writes.isEmpty ? node.publishes.compactMap(\.store) : [])
    let stores = used.filter { !$0.isRefilledBySweeper }
    // An outbox or a sweeper sends again what the broker loses, and the operation stores nothing itself.
    if stores.isEmpty, node.writes.isEmpty, node.publishes.allSatisfy({ $0.store != nil }),
      node.consumes.allSatisfy({ $0.store != nil })
    {
      return Verdict(kind: .dataLoss, status: .noFinding)
    }
    // A write that exists only on a device counts against the request that made it.
    let events = stores.filter {
      node.isRequest || !$0.nodes.regions.contains(where: devices.contains)
    }.map { (store: $0.name, event: node.provided(.losesAcknowledged, of: $0)) }
    let losing = events.filter { $0.event != nil && $0.event != "no" }
    // A power loss is the rarest event, and must not hide what another store loses.
    if let worst = losing.first(where: { $0.event != "power-loss" }) ?? losing.first {
      var found = verdict(.dataLoss, isMet: false, causes: [worst.store])
      found.event = worst.event
      return found
    }
    let isKnown = !stores.isEmpty && events.allSatisfy { $0.event != nil }
    let outcomes = requiredOutcomes
    if outcomes.contains(where: { $0.loses != nil }) { return verdict(.dataLoss, isMet: false) }
    return verdict(
      .dataLoss, isMet: isKnown && !outcomes.contains(where: \.isLossUnknown) ? true : nil)
  }

  /// The longest failover that a provider in the catalog documents, in seconds.
  private static let slowestManagedFailover = 600.0

  private var recoveryTime: Verdict? {
    guard let limit = required.recoveryTime?.value.inSeconds else { return nil }
    if needsRestart {
      return verdict(
        .recoveryTime, isMet: false, isCertain: limit < Self.fastestOperator && !mayRestartItself)
    }
    let manual = node.stores.filter { $0.value.failover?.value.regionMode?.value == .manual }
    if required.survive?.value == .region, limit < Self.fastestOperator, !manual.isEmpty,
      requiredOutcomes.contains(where: { $0.state == .refuses })
    {
      return verdict(.recoveryTime, isMet: false, causes: manual.map(\.name))
    }
    if requiredOutcomes.contains(where: { $0.pauseSeconds > limit }) {
      return verdict(.recoveryTime, isMet: false)
    }
    let isUnknown =
      limit < Self.slowestManagedFailover
      && node.dependencies.contains {
        !$0.isOptional && ($0.node as? StoreNode)?.hasUndocumentedFailover == true
      }
    return Verdict(kind: .recoveryTime, status: isUnknown ? .unknown : .noFinding)
  }

  // MARK: Estimates

  private func isOver(_ kind: Budget.Kind) -> Bool {
    budgets.contains {
      $0.kind == kind && $0.status == .over && $0.scenario != .retries && $0.bound != .expiry
    }
  }

  private var deadline: Verdict? {
    guard let limit = required.deadline?.value.inSeconds else { return nil }
    if isOver(.deadline) { return verdict(.deadline, isMet: false, isCertain: true) }
    let budget = budgets.first {
      $0.kind == .deadline && $0.scenario == .peak && $0.status != .question
    }
    // The budget counts only a declared failover time, which is certain.
    let pause = numbers.requiredPause(surviving: required.survive?.value)
    if pause > 0, pause + (budget?.demand.low ?? 0) > limit {
      var late = verdict(.deadline, isMet: false)
      late.event = "failover"
      return late
    }
    // One item's time says nothing about a scheduled run that handles an unknown number of them.
    let isSized = node.value.every == nil || node.value.duration != nil || node.value.burst != nil
    return verdict(.deadline, isMet: isSized && budget?.demand.missing.isEmpty == true ? true : nil)
  }

  private var latency: Verdict? {
    guard let targets = required.latency?.value else { return nil }
    guard let estimate = numbers.latency else { return verdict(.latency, isMet: nil) }
    let missed = targets.entries.filter {
      estimate.misses($0.duration.value, atQuantile: min($0.percent.fraction, 0.9999))
    }
    guard missed.isEmpty else {
      return verdict(.latency, isMet: estimate.assumesDistance ? nil : false)
    }
    return verdict(.latency, isMet: numbers.isLatencyBound ? nil : true)
  }

  private var availability: Verdict? {
    guard let target = required.availability?.value.fraction else { return nil }
    guard let estimate = numbers.availability else { return verdict(.availability, isMet: nil) }
    if estimate.misses(target) { return verdict(.availability, isMet: false) }
    let isMet = estimate.availability >= target && !numbers.isAvailabilityBound
    return verdict(.availability, isMet: isMet ? true : nil)
  }
}

extension LatencyFigures {
  /// Whether the estimate uses the default for a round trip between regions whose distance is unknown.
  package var assumesDistance: Bool { part.keys.keys.contains(.crossRegion) }

  package func misses(_ target: Duration, atQuantile quantile: Double = 0.99) -> Bool {
    share(withinMilliseconds: target.inMilliseconds) < quantile
  }
}

extension AvailabilityEstimate {
  /// Whether the SLO is missed: either the specified availabilities alone rule it out, or the
  /// estimate misses it by more than errors in the assumptions could explain.
  package func misses(_ target: Double) -> Bool {
    statedCeiling < target || Self.isClearMiss(availability, of: target)
  }

  package static func isClearMiss(_ estimate: Double, of target: Double) -> Bool {
    1 - estimate > 1.5 * (1 - target)
  }
}

extension SystemModel.Loss {
  /// Surviving a region outage implies surviving the loss of its zones and nodes.
  package var failureKinds: [FailureCase.Kind] {
    switch self {
    case .region: [.node, .zone, .region]
    case .zone: [.node, .zone]
    case .node: [.node]
    case .powerLoss: [.power]
    }
  }
}

extension OperationNode {
  /// The omitted keys that would say where its service and its stores run.
  var missingLocations: [String] {
    let unplaced = stores.filter { !$0.isPlaced && !$0.isLocal && $0.product?.managed != .only }
    return (service.map { $0.places.isEmpty ? ["\($0.record.path).runs_in"] : [] } ?? [])
      + unplaced.map { "\($0.record.path).replicas" }
  }
}

extension StoreNode {
  /// Whether a provider replaces its leader, and neither it nor the spec says how long that takes.
  fileprivate var hasUndocumentedFailover: Bool {
    product?.managed == .only && failoverTimeout == nil && provided[.failoverTime] == nil
      && offers(.leader) == true
      && nodes.nodes.count > 1
  }
}

extension FactBase {
  /// The longest pause that the failure table shows for these operations, in seconds, among the
  /// failures that they must survive. It is `nil` if there is none.
  package func longestPause(of operations: [OperationNode]) -> Double? {
    operations.compactMap { operation -> Double? in
      guard let index = graph.description.operations.position(of: operation.name),
        index < estimates.count
      else { return nil }
      return estimates[index].requiredPause(
        surviving: operation.plan.requirements.survive?.value ?? .node)
    }.filter { $0 > 0 }.max()
  }
}

extension OperationNumbers {
  /// The longest automatic failover after a failure that an operation must survive, in seconds.
  package func requiredPause(surviving loss: SystemModel.Loss?) -> Double {
    let kinds = loss?.failureKinds ?? []
    return numbers.survival.single.filter { kinds.contains($0.loss.kind) }.map(
      \.outcome.pauseSeconds
    ).max() ?? 0
  }
}
