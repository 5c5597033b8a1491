import Knowledge
import SystemModel

/// Classifies and ranks a violation, and decides whether it passes the reporting threshold.
struct Assessment {
  let design: Design
  let check: PlannedCheck
  let witness: Witness
  let weights: FindingWeights
  /// The rule that reports this property, if the knowledge base has one.
  let rule: FindingRule?

  /// The lowest weight in `weights.yaml` at which incorrect data of a class is a serious problem.
  private static let seriousStake = 4

  private var trace: Counterexample { witness.counterexample }
  private var property: Property { check.id.property }

  /// The check's subject if it is an operation, and otherwise all operations in the trace.
  private var actors: [Design.Operation] {
    property.subjectKind == .operation
      ? [design.operations[check.subject]] : participants.map { design.operations[$0] }
  }

  private var participants: [Int] {
    trace.occurrences.map(\.program).uniqued().compactMap { witness.group.roles[$0].operation }
      .uniqued()
  }

  var violation: PropertyViolation {
    let kind = ViolationKind(witness, in: design)
    let entry = rule?.searchKinds.first { $0.id == kind.rawValue }
    let category = entry?.category ?? ""
    let stake = stake
    let stakeWeight = stake.flatMap { weights.stake[$0.rawValue] } ?? 0
    let matters = stakeWeight >= Self.seriousStake || isRequired
    let isNegligible = [.counter, .analytics, .telemetry].contains(stake) && !matters
    let isTolerated =
      property == .noLostMessage && (isNegligible || stake == nil && !matters)
      && actors[0].consumes.contains { $0.delivery == .atMostOnce }
    let isReported =
      witness.isStated && !isTolerated
      || (matters || isSpecific && !isNegligible) && trace.faultCount <= 1
        && (!namesProtection || stake == .money) && !isTrueOfAnySystem
    let isConcrete = witness.isStated || isSpecific
    let isEveryday = isConcrete && trace.faultCount == 0
    var severity = Severity.medium
    if !isReported || isNegligible && !isEveryday && property != .noLostMessage {
      severity = .low
    } else if !isNegligible, property != .noDeadlock, trace.faultCount <= 1,
      isEveryday || matters && (isConcrete || isRequired)
    {
      severity = .high
    }
    var weight = (weights.harm[category] ?? 0) + (weights.severity[severity.rawValue] ?? 0)
    weight += stakeWeight + (isEveryday ? weights.pressing : 0) - trace.cost
    if !witness.isStated { weight -= weights.less["often_missing"] ?? 0 }
    return PropertyViolation(
      basis: witness.isStated ? .stated : .presumed, faults: trace.faultCount, kind: kind,
      title: entry?.title ?? kind.rawValue,
      category: category, severity: severity, isReported: isReported, isEveryday: isEveryday,
      weight: weight, operations: participants.map { design.operations[$0].name },
      witness: witness)
  }

  // MARK: Impact

  /// The most valuable class of data that the violation corrupts or hides.
  private var stake: DataClass? {
    var cells: [Int]
    switch property {
    case .noLostUpdate, .invariant: cells = [witness.group.cells[0]]
    case .convergence, .readYourWrites, .noDeadlock: cells = witness.group.cells
    case .atMostOnce, .atomicity, .noLostMessage, .mutualExclusion:
      cells = actors.flatMap { $0.steps.flatMap(\.writes) }
      if property == .atMostOnce,
        let last = trace.occurrences.last(where: { $0.kind == .committed }),
        trace.occurrences.last?.kind == .committed
      {
        cells = witness.action(last).writes.filter { !$0.isIdempotent }.map(\.cell)
      }
      if cells.isEmpty { cells = actors.flatMap { $0.steps.flatMap(\.reads) } }
      if cells.isEmpty, property != .mutualExclusion {
        cells = design.upstream(of: check.subject).prefix(Planner.maximumGroups).flatMap {
          design.operations[$0].steps.flatMap(\.writes)
        }
      }
    }
    return cells.compactMap { design.item(of: $0).dataClass }.max {
      weight(of: $0) < weight(of: $1)
    }
  }

  /// Returns the rank of a data class. Money ranks above other classes with the same weight.
  private func weight(of dataClass: DataClass) -> Int {
    2 * (weights.stake[dataClass.rawValue] ?? 0) + (dataClass == .money ? 1 : 0)
  }

  /// Whether the spec's requirements ask for this property.
  private var isRequired: Bool {
    switch property {
    case .atMostOnce, .noLostMessage: actors[0].requiresExactlyOnce
    case .atomicity: actors[0].atomicity != nil
    case .invariant: witness.inferences.isEmpty && stake != .counter
    case .convergence:
      design.isCache(witness.group.cells[1]) && design.staleness(of: witness.group.cells[1]) != nil
        && trace.faultCount == 0
    default: false
    }
  }

  /// Whether the violation follows from a statement that is specific to this system's spec.
  private var isSpecific: Bool {
    guard witness.inferences.isEmpty else { return false }
    switch property {
    case .readYourWrites, .mutualExclusion: return true
    case .convergence: return trace.faultCount == 0 && !design.isCache(witness.group.cells[1])
    default:
      // Look for an overlap or a timeout that needs no fault, because it follows from the
      // durations, instances or pooler in the spec.
      let hazards: [Occurrence.Kind] = [.acquiredShared, .leaseExpired, .timedOut, .overlapped]
      return trace.occurrences.contains { hazards.contains($0.kind) && !$0.isFault }
        && witness.group.operations.allSatisfy { !mayFireOnce(design.operations[$0]) }
    }
  }

  /// Returns whether a periodic operation may start only once per period. Even if it has several
  /// instances, a single scheduler often starts it.
  private func mayFireOnce(_ operation: Design.Operation) -> Bool {
    operation.isPeriodic && operation.firesOn == nil && operation.lock == nil
      && (operation.duration ?? .zero) <= (operation.period ?? .endless)
  }

  /// Whether the violation could be reported for almost any system.
  ///
  /// Any operation with two effects can crash between them. Such a crash is worth asking the user
  /// about only if the spec shows that the effects belong together, or if one of the effects is an
  /// event that others rely on.
  private var isTrueOfAnySystem: Bool {
    property == .atomicity && !witness.isDualWrite && !isRequired && !actors[0].isSaga
  }

  /// Whether the operations declare a protection of the right kind, which may also cover this case.
  private var namesProtection: Bool {
    func isGuarded(_ operation: Design.Operation) -> Bool {
      operation.steps.contains { ![nil, .unguarded].contains($0.guardKind) }
    }
    func expectsRepeats(_ operation: Design.Operation) -> Bool {
      operation.hasKey || operation.isIdempotent == true
        || operation.steps.contains { $0.hasKey || $0.isIdempotent == true }
    }
    switch property {
    case .noLostUpdate, .invariant:
      return actors.allSatisfy {
        isGuarded($0) || $0.statesIsolation || $0.likelyLock != nil || $0.progress == .durable
      }
    case .atMostOnce:
      return expectsRepeats(actors[0]) || actors[0].likelyLock != nil
        || [.compareAndSet, .uniqueIndex, .version].contains(actors[0].guardKind)
    case .atomicity:
      return !witness.isDualWrite && (expectsRepeats(actors[0]) || actors[0].progress == .durable)
    case .convergence:
      return actors.contains { $0.writes(witness.group.cells[1]) && isGuarded($0) }
    case .mutualExclusion: return design.locks[check.subject].isFenced == true
    case .noLostMessage, .readYourWrites, .noDeadlock: return false
    }
  }
}

extension Witness {
  /// The subject's required actions that have, and have not, taken effect at the end of the trace.
  var effects: (applied: [PlannedAction], missing: [PlannedAction]) {
    let actions = plans[group.subject].actions
    var applied: Set<Int> = []
    for occurrence in counterexample.occurrences where occurrence.program == group.subject {
      if [.committed, .called, .published].contains(occurrence.kind) {
        applied.insert(occurrence.position)
      } else if occurrence.kind == .compensated, let undone = action(occurrence).compensates {
        applied.remove(undone)
      }
    }
    let required = actions.indices.filter { actions[$0].instruction.isRequired }
    return (
      required.filter(applied.contains).map { actions[$0] },
      required.filter { !applied.contains($0) }.map { actions[$0] }
    )
  }

  /// Whether the violation is a dual write: an event was published although other effects are
  /// missing, or only publications are missing.
  var isDualWrite: Bool {
    let (applied, missing) = effects
    return missing.allSatisfy { $0.publication != nil }
      || applied.contains { $0.publication != nil }
  }

  /// Whether a consumer read the source between an event's publication and its commit.
  var readsBeforeCommit: Bool {
    counterexample.occurrences.contains { occurrence in
      occurrence.kind == .read && action(occurrence).cell == group.cells.first
        && !group.roots.contains(occurrence.program)
        && !History.contains(occurrence.current, occurrence.intent)
    }
  }
}
