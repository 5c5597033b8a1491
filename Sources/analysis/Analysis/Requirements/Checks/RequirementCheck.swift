import Diagnostics
import Budgets
import Parallel
import Verification
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Decides whether the design meets each requirement, without looking at any finding.
///
/// Each kind of requirement has one function in an extension. It returns `nil` if the requirement
/// does not apply, and otherwise the worst conclusion over all paths. A helper that checks one
/// precondition returns `.satisfied`, `.notExamined` or a failure instead of `nil`.
final class RequirementCheck: Sendable {
  let facts: FactBase
  let knowledge: KnowledgeBase
  let assumed: AssumedValues
  let practices: [String: Bool]
  let failures: FailureEffects
  let singleMachines: Set<String>
  let operationsWithSettings: [OperationNode]
  /// For each lock, the operations that hold it for a known time.
  let holds: [String: [LockHold]]
  let checks: ModelChecks
  let unlinkedEvents: Once<[Graph.UnlinkedEvent]>
  let configuration: ConfigurationCaveats
  private let hasRequests: Bool
  private let budgets: [ObjectIdentifier: [Budget]]
  private let systemWide: [RequirementKind: (span: SourceSpan, path: [String])]

  var graph: Graph { facts.graph }
  var flow: DataFlow { graph.flow }
  var coordinators: [OperationNode] { failures.coordinators }

  /// The requirements that are checked before the model checker runs, so that rules can read their
  /// results.
  private static let early: [RequirementKind] = [
    .consistency, .session, .staleness, .onPartition, .survive, .dataLoss, .recoveryTime, .latency,
    .availability, .deadline, .tolerateFaults, .byzantine,
  ]

  init(_ facts: FactBase, _ knowledge: KnowledgeBase, verification: VerificationReport? = nil) {
    (self.facts, self.knowledge) = (facts, knowledge)
    assumed = AssumedValues(knowledge)
    practices = facts.graph.description.practices?.value.stated ?? [:]
    (failures, singleMachines) = (FailureEffects(facts), facts.graph.singleMachines)
    operationsWithSettings = facts.graph.operations.filter { $0.value.settings != nil }
    holds = Dictionary(
      grouping: facts.graph.operations.compactMap { LockHold($0, facts) }, by: \.lock)
    hasRequests = facts.graph.operations.contains(where: \.isRequest)
    checks = ModelChecks(verification)
    unlinkedEvents = Once { facts.graph.unlinkedEvents }
    configuration = ConfigurationCaveats(facts)
    systemWide = RequirementKind.allCases.reduce(into: [:]) { all, kind in
      all[kind] = facts.graph.description.requirements?.value.statement(of: kind).map {
        ($0.span, ["requirements", kind.rawValue])
      }
    }
    budgets = Dictionary(grouping: facts.budgets.budgets) { ObjectIdentifier($0.subject) }
  }

  /// Checks the operation's requirements that do not need the model checker, because they depend
  /// only on stores, failure outcomes and estimates.
  func results(of node: OperationNode, _ subject: Subject, gap: GuaranteeGap) -> [RequirementResult]
  {
    let needs = gap.needs
    return tierResults(of: node, subject)
      + Self.early.flatMap { kind -> [RequirementResult] in
        if kind == .dataLoss {
          return dataLossResults(of: node, subject, isInferred: needs.durability)
        }
        if kind == .recoveryTime, node.isTier(node.plan.requirements.recoveryTime?.span) {
          return []
        }
        let inferred: Conclusion? =
          switch kind {
          case .consistency: inferredConsistency(of: node, gap)
          case .onPartition where needs.partition == .continue && !needs.isPartitionStated:
            continuation(of: node)
          default: nil
          }
        return [
          result(kind, of: node, subject), inferred.map { .init(kind, of: subject, .inferred, $0) },
        ]
        .compactMap(\.self)
      }
  }

  /// All results, once the model checker has run.
  func results(of operations: [OperationAnalysis], budget: BudgetCheck?) -> [RequirementResult] {
    let own = Chunks.map(Array(operations.indices)) { indices in
      indices.flatMap {
        operations[$0].results + self.protocolResults(of: self.graph.operations[$0], operations[$0])
      }
    }
    return own.joined() + zip(graph.data, facts.all(.data)).flatMap { results(of: $0, $1) }
      + constraintResults(budget: budget)
  }

  /// Checks exactly-once, atomicity and ordering, which depend on the operation's steps.
  private func protocolResults(of node: OperationNode, _ operation: OperationAnalysis)
    -> [RequirementResult]
  {
    let needs = operation.needs
    let kinds: [(RequirementKind, isNeeded: Bool)] = [
      (.exactlyOnce, needs.exactlyOnce), (.atomicity, needs.atomicity),
      (.ordering, needs.ordering != "none"),
    ]
    return kinds.compactMap { kind, isNeeded in
      result(kind, of: node, operation.subject)
        ?? (isNeeded
          ? .init(
            kind, of: operation.subject, .inferred,
            .notShown("the spec does not state it").with(caveat: .unchecked))
          : nil)
    }
  }

  private func result(_ kind: RequirementKind, of node: OperationNode, _ subject: Subject)
    -> RequirementResult?
  {
    guard var origin = origin(of: kind, for: node) else { return nil }
    if kind.dependsOnProtocol, isFromBlueprint(node) {
      guard kind == .deadline else { return nil }
      origin = .passedOn
    }
    let conclusion: Conclusion? =
      switch kind {
      case .consistency: consistency(of: node)
      case .session: session(of: node)
      case .staleness: staleness(of: node)
      case .ordering: ordering(of: node)
      case .atomicity: atomicity(of: node)
      case .exactlyOnce: exactlyOnce(of: node)
      case .onPartition:
        node.plan.requirements.onPartition?.value == .refuse
          ? rejection(by: node) : continuation(of: node)
      case .survive: survival(of: node)
      case .recoveryTime:
        node.plan.requirements.recoveryTime.flatMap {
          recovery(
            of: node, within: $0.value.inSeconds, after: node.plan.requirements.survive?.value,
            withWorkers: true)
        }
      case .tolerateFaults: faultTolerance(of: node)
      case .byzantine: byzantineTolerance(of: node)
      case .latency: latency(of: node)
      case .availability: availability(of: node).flatMap { worst([$0, siteOutage(of: node)]) }
      case .deadline:
        worst(
          [deadline(of: node), crashedWorker(of: node, kind), lostMessage(of: node, kind)],
          path(of: node).map(abandonedLock))
      case .dataLoss, .invariants, .residency, .budget, .keepFor, .constraints: nil
      }
    return completed(conclusion, kind, of: node).map { .init(kind, of: subject, origin, $0) }
  }

  /// A result for each failure that has its own RPO or RTO.
  private func tierResults(of node: OperationNode, _ subject: Subject) -> [RequirementResult] {
    [RequirementKind.dataLoss, .recoveryTime].flatMap { kind in
      node.plan.requirements.tiers(of: kind).enumerated().compactMap {
        index, tier -> RequirementResult? in
        let limit = tier.limit.value.inSeconds
        let conclusion =
          kind == .dataLoss
          ? dataLoss(of: node, within: limit, after: tier.failure)
          : recovery(of: node, within: limit, after: tier.failure, withWorkers: index == 0)
        let owner = node.states(kind) ? ["operations", node.name] : []
        let isExempt = kind == .recoveryTime && owner.isEmpty && !node.isRequest && hasRequests
        let origin: RequirementResult.Origin =
          isExempt ? .inferred : .stated(owner + ["requirements", tier.key(of: kind)])
        return completed(conclusion, kind, of: node).map {
          .init(kind, of: subject, origin, $0, tier: tier.failure)
        }
      }
    }
  }

  /// - Parameter withWorkers: Whether the time until a sweeper restores lost work counts.
  private func recovery(
    of node: OperationNode, within limit: Double, after level: SystemModel.Loss?, withWorkers: Bool
  ) -> Conclusion? {
    worst(
      [
        recoveryTime(of: node, within: limit, after: level).map {
          excludingBackgroundWork($0, of: node)
        }
      ],
      withWorkers
        ? [crashedWorker(of: node, .recoveryTime), lostMessage(of: node, .recoveryTime)] : [])
  }

  /// Downgrades a conclusion if the operation's callees are ambiguous or undescribed, or if it
  /// depends on problematic settings or on keys that are not modeled.
  func completed(_ conclusion: Conclusion?, _ kind: RequirementKind, of node: OperationNode)
    -> Conclusion?
  {
    let conclusion = conclusion.flatMap {
      worst(
        [CallChain.truncation(from: node), $0], unmodeledKeys(for: kind, of: node),
        configuration.conclusions(for: kind, on: self.path(of: node)))
    }
    guard !node.calls.isEmpty, ![.onPartition, .deadline, .latency, .availability].contains(kind)
    else {
      return conclusion
    }
    let path = path(of: node)
    if let conclusion, conclusion.status == .notMet {
      return exemptingCallees(conclusion, kind, of: node)
    }
    let ambiguous = path.first { !$0.plan.ambiguousCallees.isEmpty }
    if conclusion == nil, ambiguous == nil, node.states(kind) {
      return .notShown(
        "the spec does not describe what \(node.calls.labels) does for it; add an operation with that `service`"
      )
    }
    return worst([conclusion, ambiguous.map { .omitted("invokes", of: $0) }])
  }

  /// Changes `.notMet` to `.notShown` (unproven) if the cause is a callee that states its own value
  /// for the requirement. The user has exempted that callee deliberately.
  func exemptingCallees(_ conclusion: Conclusion, _ kind: RequirementKind, of node: OperationNode)
    -> Conclusion
  {
    guard conclusion.status == .notMet,
      let callee = path(of: node).dropFirst().first(where: { callee in
        callee.overrides(kind)
          && callee.plan.requirements.statement(of: kind)?.value
            != node.plan.requirements.statement(of: kind)?.value
          && callee.neededParts.contains { conclusion.causes.contains($0.name) }
      })
    else { return conclusion }
    return .notShown(
      "\(callee.label) states its own `\(kind.rawValue)`, and \(conclusion.reason)", at: callee)
  }

  func origin(of kind: RequirementKind, for node: OperationNode) -> RequirementResult.Origin? {
    guard let statement = node.plan.requirements.statement(of: kind) else { return nil }
    if node.states(kind) {
      return .stated(["operations", node.name, "requirements", kind.rawValue])
    }
    guard let shared = systemWide[kind], shared.span == statement.span else {
      return .passedOn
    }
    // System-wide uptime targets do not apply to background work, which catches up after an outage,
    // unless the system has no request operations. Work with a short deadline cannot catch up, so
    // `availability` still applies to it.
    let isUptime = kind == .recoveryTime || kind == .availability && !node.hasShortDeadline
    return isUptime && !node.isRequest && hasRequests ? .inferred : .stated(shared.path)
  }

  /// Says so if a system-wide RTO that holds leaves out the background work.
  private func excludingBackgroundWork(_ conclusion: Conclusion, of node: OperationNode)
    -> Conclusion
  {
    guard conclusion.status == .met, node.isRequest,
      !node.states(.recoveryTime), hasBackgroundWork
    else { return conclusion }
    var conclusion = conclusion
    conclusion.reason += " (background work is not counted)"
    return conclusion
  }

  private var hasBackgroundWork: Bool {
    !graph.description.isNew && graph.operations.contains { !$0.isRequest }
  }

  // MARK: Shared evidence

  /// The operation, and those that it waits for.
  func path(of node: OperationNode) -> [OperationNode] { [node] + node.awaitedOperations }

  func numbers(of node: OperationNode) -> OperationNumbers { failures.numbers(of: node) }

  func budgets(of node: Node) -> [Budget] { budgets[ObjectIdentifier(node)] ?? [] }

  func isFromBlueprint(_ node: Node) -> Bool {
    !graph.description.uses.isEmpty
      && graph.description.blueprints.owner(ofPath: node.record.path) != nil
  }

  func components(of node: OperationNode) -> [ComponentNode] { failures.components(of: node) }
}

extension OperationNode {
  /// Whether the operation itself states a requirement.
  func states(_ kind: RequirementKind) -> Bool {
    value.requirements.map {
      $0.value.statement(of: kind) != nil || !$0.value.tiers(of: kind).isEmpty
    } == true
  }

  /// Whether the objective at this position is one of several tiers, each of which has its own result.
  func isTier(_ span: SourceSpan?) -> Bool {
    [RequirementKind.dataLoss, .recoveryTime].flatMap(plan.requirements.tiers).contains {
      $0.limit.span == span
    }
  }

  /// Whether the operation sets the requirement itself, even to a value that demands nothing.
  func overrides(_ kind: RequirementKind) -> Bool {
    guard let own = value.requirements?.value,
      let position = Requirements.fields.firstIndex(where: { $0.key == kind.rawValue })
    else { return false }
    return own.field(position) != nil
  }
}

extension Conclusion {
  /// Creates a `.notMet` conclusion from an exceeded capacity budget.
  init(exceeding budget: Budget) {
    func text(_ marked: String) -> String {
      marked.unicodeScalars.split(omittingEmptySubsequences: false) {
        $0 == nameMarks.start || $0 == nameMarks.end
      }
      .enumerated().map { $0.isMultiple(of: 2) ? String($1) : code(String($1)) }.joined()
    }
    let prefix = budget.kind.growsWithLoad ? "\(budget.subject.label) is overloaded: " : ""
    self = .notMet(prefix + text(budget.sum), at: budget.subject, fix: text(budget.fix))
      .with(
        ratio: budget.utilization,
        attained: budget.kind.growsWithLoad ? "" : budget.unit.text(budget.demand.low))
  }
}
