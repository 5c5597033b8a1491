import Knowledge
import Parallel

/// A counterexample, together with the context needed to describe its steps in the spec's terms.
struct Witness: Sendable {
  let group: Group
  /// The plan of each role in the group, as compiled for this counterexample.
  let plans: [Plan]
  let counterexample: Counterexample
  /// The protections of the group that the spec leaves unspecified.
  let unknowns: [Protection]
  let inferences: [Inference]
  let isStated: Bool

  func action(_ occurrence: Occurrence) -> PlannedAction {
    plans[occurrence.program].actions[occurrence.position]
  }
}

/// Runs the checks of one design.
struct Checker: Sendable {
  let planner: Planner
  let cache: SearchCache
  let weights: FindingWeights
  /// The rule that reports each property.
  let rules: [Property: FindingRule]

  var design: Design { planner.design }

  /// Runs all checks, and returns them ordered by property and then by their order in the spec.
  func checks() -> [Check] {
    Chunks.map(planner.candidates, smallest: 256) { candidates in
      candidates.compactMap { planner.check($0.property, of: $0.subject).map(run) }
    }.flatMap(\.self)
  }

  func run(_ check: PlannedCheck) -> Check {
    var (states, isDecided, bound) = (0, !check.isTruncated, SearchBound())
    var best: PropertyViolation?
    // Only large searches count against this budget, so that a check with many small groups is
    // still decided.
    var budget = 2.0
    for group in check.groups {
      guard budget > 0 else {
        isDecided = false
        break
      }
      let search = search(group, assuming: .allAbsent)
      states += search.outcome.states
      isDecided = isDecided && search.outcome.isDecided
      if search.outcome.shareOfLimit > 0.1 { budget -= search.outcome.shareOfLimit }
      bound.requests = max(bound.requests, group.roots.count)
      bound.faults = max(bound.faults, group.faultBudget)
      guard let witness = witness(group, search) else { continue }
      let violation = Assessment(
        design: design, check: check, witness: witness, weights: weights,
        rule: rules[check.id.property]
      )
      .violation
      if best.map(violation.outranks) ?? true { best = violation }
      // Stop at a stated violation that needs no fault, because no later group can show a violation
      // that is more certain or needs fewer faults.
      if witness.isStated, witness.counterexample.cost == 0 { break }
    }
    return Check(
      id: check.id, result: best != nil ? .violated : isDecided ? .holds : .undecided,
      states: states, bound: bound, violation: best)
  }

  struct Search {
    let plans: [Plan]
    let unknowns: [Protection]
    let outcome: SearchCache.Outcome
  }

  func search(_ group: Group, assuming assumption: Assumption) -> Search {
    var assumption = assumption
    var given: [Protection] = []
    for case .holder(let operation, let lock) in group.inferences {
      given.append(.holding(operation: operation, lock: lock))
    }
    if !given.isEmpty { assumption = assumption.adding(given) }
    let plans = group.roles.map { plan(for: $0, assuming: assumption) }
    var unknowns = plans.flatMap(\.unknowns).filter { !given.contains($0) }
    var linker = Linker(design: design, group: group, plans: plans)
    if group.property == .convergence {
      let (source, copy) = (group.cells[0], group.cells[1])
      linker.copyIsRefreshed = design.isRebuilt(copy, from: source)
      if let timeToLive = design.timeToLive(of: copy) {
        let limit = design.staleness(of: copy) ?? Design.defaultStaleness
        if design.isCache(copy), timeToLive <= limit { linker.copyIsRefreshed = true }
      } else if design.isCache(copy), !linker.copyIsRefreshed {
        let expiry = Protection.expiry(store: design.cells[copy].store)
        unknowns.append(expiry)
        linker.copyIsRefreshed = assumption.contains(expiry)
      }
    }
    return Search(plans: plans, unknowns: unknowns, outcome: cache.outcome(of: linker.link()))
  }

  private func plan(for role: Group.Role, assuming assumption: Assumption) -> Plan {
    switch role {
    case .operation(let index, let consumption):
      if consumption == 0, !planner.plans[index].unknowns.contains(where: assumption.contains) {
        return planner.plans[index]
      }
      return Compiler.compile(index, consumption: consumption, in: design, assuming: assumption)
    case .stream(let copy):
      return Plan(
        writing: Write(cell: copy, kind: design.isCache(copy) ? .evict : .copy), isOrdered: true)
    case .owner(let source):
      return Plan(writing: Write(cell: source, kind: .update), isOrdered: false)
    }
  }

  /// Searches again with all unspecified protections present, to determine whether the violation is
  /// stated or presumed.
  private func witness(_ group: Group, _ absent: Search) -> Witness? {
    guard let ordinary = absent.outcome.counterexample else { return nil }
    let inferences =
      group.inferences
      + absent.plans.flatMap(\.inferences).uniqued().filter { inference in
        switch inference {
        case .unlistedRead(let reader, let item) where group.property == .readYourWrites:
          group.roles[group.subject].operation == reader
            && design.cells[group.cells[0]].item == item
        case .unlistedRead(_, let item):
          [.noLostUpdate, .invariant].contains(group.property)
            && design.cells[group.cells[0]].item == item
        case .defaultReads: ordinary.contains(.readStale)
        case .keyLocation: [.atMostOnce, .atomicity].contains(group.property)
        default: false
        }
      }
    let present = absent.unknowns.isEmpty ? absent : search(group, assuming: .allPresent)
    // A stated violation needs a trace that no unspecified protection prevents. If both traces
    // have the same cause, the one without assumed protections is easier to read.
    let certain = present.outcome.counterexample
    let isOther = certain.map { $0.causes != ordinary.causes } ?? false
    return Witness(
      group: group, plans: isOther ? present.plans : absent.plans,
      counterexample: isOther ? certain ?? ordinary : ordinary,
      unknowns: certain == nil ? (absent.unknowns + present.unknowns).uniqued() : [],
      inferences: inferences, isStated: certain != nil && inferences.isEmpty)
  }

  /// Returns a minimal set of unspecified protections that would prevent the violation.
  func settlingProtections(_ witness: Witness) -> [Protection] {
    func settles(_ protections: [Protection]) -> Bool {
      search(witness.group, assuming: .present(protections)).outcome.counterexample == nil
    }
    // Try disclaimers last. Declaring that a call has no effect rules out many violations, but it
    // is the least likely explanation.
    let unknowns =
      witness.unknowns.filter { !$0.isDisclaimer } + witness.unknowns.filter(\.isDisclaimer)
    if let single = unknowns.first(where: { !$0.isDisclaimer && settles([$0]) }) { return [single] }
    var needed = unknowns
    for protection in unknowns.reversed() where settles(needed.filter { $0 != protection }) {
      needed.removeAll { $0 == protection }
    }
    return needed
  }
}

extension PropertyViolation {
  func outranks(_ other: PropertyViolation) -> Bool {
    func key(_ violation: PropertyViolation) -> (Int, Int, Int) {
      (
        violation.basis == .stated ? 0 : violation.isReported ? 1 : 2,
        violation.witness.counterexample.cost, violation.witness.counterexample.occurrences.count
      )
    }
    return key(self) < key(other)
  }
}

extension Counterexample {
  /// The faults and anomalies in the trace.
  var causes: Set<Occurrence.Kind> {
    Set(occurrences.map(\.kind)).intersection([
      .overlapped, .readStale, .readCache, .acquiredShared, .conflicted, .timedOut, .rejected,
      .skippedByCursor, .lostResponse, .leaseExpired, .crashed, .gaveUp,
    ])
  }
}
