import Algorithms
import Knowledge

/// Merges violations with the findings of the rules.
extension VerificationReport {
  /// Returns the violations that a rule already describes, and one finding for each other violation
  /// that passes the reporting threshold. The fix search skips all remaining violations.
  ///
  /// `found` holds the findings from rule evaluation. A violation below the threshold is still
  /// reported if it blocks approval of the design.
  package func findings(
    given found: [FindingKey], searchesFixes: Bool
  )
    -> [SearchFinding]
  {
    let violations = violations.map(\.reportedIfRisk)
    guard !violations.isEmpty else { return [] }
    var unclaimed = Dictionary(zip(found, found.indices)) { $1 }
    var matches: [FindingKey: [Int]] = [:]
    let reported = Set(found)
    let selected = violations.filter { violation in
      let names = involvedNames(in: violation)
      let describing = describingRules(of: violation).flatMap { rule in
        names.map { FindingKey(rule: rule, subject: $0) }
      }
      let own = describing.compactMap { unclaimed.removeValue(forKey: $0) }
      if !own.isEmpty { matches[violation.key, default: []] += own }
      // One finding covers all consumers of an in-memory queue, and shows the first consumer's
      // trace. Skip the violations of the other consumers.
      if violation.kind == .lostInMemory, own.isEmpty, describing.contains(where: reported.contains)
      {
        return false
      }
      return violation.isReported || violation.needsNoFailure || !own.isEmpty
    }
    let keys = Set(selected.map(\.key))
    return causes(of: selected, searchesFixes: searchesFixes).enumerated().flatMap {
      number, cause in
      cause.violations.map(\.key).uniqued(on: \.self).flatMap { key -> [SearchFinding] in
        let own = cause.violations.filter { $0.key == key }
        var reports = matches[key].map { [SearchFinding.Report.describedBy($0)] } ?? []
        // Omit a generic finding if another finding already reports the same cause.
        let isGeneric =
          Property(rawValue: key.rule) != nil && !own[0].witness.group.isWorkflow
          || [.staleLockHolder, .lostInMemory].contains(own[0].kind)
          || [.dualWrite, .acknowledgedEarly].contains(own[0].kind) && !reports.isEmpty
            && own[0].witness.group.operations.contains {
              checker.design.operations[$0].lacksDeliverySafeguard
            }
        // Use the fix search's description as advice only if it found no patch. A patch must not be
        // shown until a full analysis has checked it.
        let usesAdvice =
          key == cause.violations[0].key && cause.fix == nil && own[0].kind != .dualWrite

        // Cap the severity of a violation that presumes a missing safeguard if a certain violation
        // needs the same fix anyway.
        let isMoot = own[0].basis == .presumed && cause.violations[0].basis == .stated
        if !isGeneric || reports.isEmpty && key == cause.violations[0].key,
          let report = separateReport(
            of: own, advice: usesAdvice ? cause.advice : nil, among: keys,
            severity: isMoot ? min(own[0].severity, .medium) : own[0].severity)
        {
          reports.append(report)
        }
        let model = modelViolation(own, of: cause, number: number)
        return reports.map {
          SearchFinding(
            violation: model, report: $0, isStated: own[0].basis == .stated,
            isPressing: own[0].occursWithoutFault)
        }
      }
    }
  }

  /// The violations that block approval of the design, but have no finding above the reporting
  /// threshold.
  package var unlikelyViolations: [PropertyViolation] {
    let all = checks.flatMap(\.violations)
    let reported = Set(all.filter(\.isReported).map(\.key))
    return all.filter { $0.isUnreportedRisk && !reported.contains($0.key) }
  }

  private func describingRules(of violation: PropertyViolation) -> [String] {
    // A trace can match several kinds of violation. For the kinds below, use only the rules of the
    // primary kind: a dual write, for example, needs its own fix, whatever else can go wrong.
    let isDistinct =
      [.dualWrite, .swallowedError, .staleLockHolder, .lostInMemory].contains(violation.kind)
      || violation.rootCauseWrite != nil
    return (isDistinct ? [violation.kind] : violation.witness.kinds).flatMap { kind in
      checker.labels[kind]?.searchKinds.first { $0.id == kind.rawValue }?.describedBy ?? []
    }
  }

  /// The checks that hold, by property and subject. A property that is violated only after a fault
  /// is listed as "PROPERTY without faults". A lock is listed only if its holders are declared, and
  /// a cache only if the check holds for all its items.
  package var proven: Set<FindingKey> {
    let design = checker.design
    let held = Set(design.locks.filter { !$0.holders.isEmpty }.map(\.name))
    let items = Dictionary(grouping: design.items, by: \.name)
    var results: [FindingKey: Bool] = [:]
    for check in checks where check.property != .mutualExclusion || held.contains(check.subject) {
      let cells = check.property == .convergence ? items[check.subject]?[0].cells : nil
      let caches = (cells ?? 0..<0).filter(design.isCache).map { design.store(of: $0).name }
      let outcomes = [
        check.property.rawValue: check.result == .holds,
        "\(check.property.rawValue) without faults": check.isComplete
          && check.violations.allSatisfy { $0.faults > 0 },
      ]
      for subject in [check.subject] + caches {
        for (name, holds) in outcomes {
          let key = FindingKey(rule: name, subject: subject)
          results[key] = holds && results[key] != false
        }
      }
    }
    return Set(results.filter(\.value).keys).subtracting(checks.flatMap(\.violations).map(\.key))
  }

  /// Questions for the user about undeclared state transitions that might be legal. Each comes with
  /// the rule that would otherwise report the transition as a finding.
  package var questions: [(item: String, text: String, rule: FindingRule)] {
    violations.filter(\.isQuestion).compactMap { violation in
      checker.labels[violation.kind].map { rule in
        let text = Narrator(design: checker.design, witness: violation.witness).question
        return (violation.check.subject, text, rule)
      }
    }
  }

  /// Returns the names of the subjects for which a rule might report the same problem.
  private func involvedNames(in violation: PropertyViolation) -> [String] {
    let check = violation.check
    let design = checker.design
    let group = violation.witness.group
    switch check.property {
    case .noLostUpdate, .invariant:
      return [check.subject, violation.key.subject] + violation.operations
    case .readYourWrites, .convergence:
      let caches = group.cells.filter(design.isCache).map { design.store(of: $0).name }
      let split = group.cells.map(design.item).filter(\.isSplit).map(\.name)
      return [check.subject] + (check.property == .convergence ? violation.operations : []) + caches
        + split
    default:
      let queue = violation.witness.queueInMemory(of: violation.witness.culpritRole, in: design)
      return [violation.key.subject] + (queue.map { [$0.name] } ?? [])
    }
  }

  /// Returns the checks of the given properties that involve the named operation, item, cache or
  /// lock.
  package func checks(of properties: [Property], involving name: String) -> [Check] {
    let design = checker.design
    return checks.filter { check in
      guard properties.contains(check.property) else { return false }
      return check.subject == name
        || check.property.subjectKind == .data
          && checker.planner.check(check.id)?.groups.contains { group in
            group.operations.contains { design.operations[$0].name == name }
              || group.cells.contains { design.isCache($0) && design.store(of: $0).name == name }
          } == true
    }
  }

  /// Combines violations with the same rule and subject into one, with the trace of the first.
  package func modelViolation(_ violations: [PropertyViolation], of cause: Cause?, number: Int = 0)
    -> ModelViolation
  {
    let violation = violations[0]
    let witness = violation.witness
    let design = checker.design
    let shared = cause?.shared[violation.key]
    let verified = cause?.fix.map { fix in
      ModelViolation.VerifiedFix(
        summary: fix.summary, edits: fix.edits,
        prerequisites: shared?.edits.filter { !fix.edits.contains($0) } ?? fix.prerequisites,
        states: shared?.states ?? fix.states)
    }
    return ModelViolation(
      violations, cause: number, related: cause?.violations.map(\.check) ?? [],
      isConsequence: violation.key != (cause?.violations[0] ?? violation).key,
      assumptions: witness.assumptions(in: design), fix: verified,
      goal: Narrator.goal(of: violation, in: design)
    ) { Narrator.trace(of: witness, in: design) }
  }

  private func separateReport(
    of violations: [PropertyViolation], advice: String?, among keys: Set<FindingKey>,
    severity: Severity
  ) -> SearchFinding.Report? {
    let violation = violations[0]
    guard violation.isReported || violation.needsNoFailure,
      let rule = checker.labels[violation.kind]
    else { return nil }
    // Every other matching rule becomes an alias of the finding, unless it has its own finding.
    let aliases: [String] = violations.flatMap { violation in
      (violation.witness.kinds.compactMap { checker.labels[$0]?.id } + [
        violation.check.property.rawValue
      ]).filter { id in
        ![violation.key.subject, violation.check.subject].contains {
          keys.contains(FindingKey(rule: id, subject: $0))
        }
      }
    }
    return .separate(
      rule.variant(severity: severity, aliases: aliases.uniqued(on: \.self)),
      message: Narrator.message(of: violation, in: checker.design), advice: advice,
      presumption: violation.basis == .stated ? nil : presumption(of: violation.witness))
  }

  /// The unspecified safeguard or the guess that a presumed violation depends on.
  private func presumption(of witness: Witness) -> Presumption {
    let design = checker.design
    guard let protection = checker.settlingProtections(witness).first else {
      return Presumption(
        id: "inferred", does: "rules out this sequence of events",
        settledBy: witness.inferences.first?.key ?? "")
    }
    let line = design.declaration(of: protection).text
    let (id, does) = protection.practice
    return knowledge.presumptions.first { $0.id == id }?.settled(by: line)
      ?? Presumption(id: id, does: does, settledBy: line)
  }
}

extension Protection {
  /// The protection's ID and a description of what the protection does. The ID is that of its entry
  /// in `presumptions.yaml`, if it has one.
  fileprivate var practice: (id: String, does: String) {
    switch self {
    case .idempotency: ("idempotency", "makes the operation idempotent")
    case .guardedWrite, .serializable, .holding: ("guarded_writes", "controls concurrent writes")
    case .entityKey: ("entity_key", "gives all requests for one entity the same idempotency key")
    case .deadLetter: ("dead_letters", "keeps a message whose retries are exhausted")
    case .recovery: ("finishing", "completes partial work")
    case .sharedRow: ("shared_row", "makes both requests lock the same row")
    case .republishing: ("republishing", "publishes the event if a retry finds its work done")
    case .outbox: ("outbox", "commits the event with the write")
    case .durableProgress, .sharedTransaction: ("finishing", "completes partial work")
    case .fencing: ("fencing", "stops a former holder")
    case .invalidation: ("cache_clearing", "updates the copy")
    case .session: ("own_writes", "shows users their own writes")
    case .deduplication: ("callee_idempotency", "makes the callee deduplicate calls")
    case .versionCheck, .orderedDelivery:
      ("ordering", "keeps an older update from being applied last")
    case .commutativity: ("commutativity", "makes the order of the calls irrelevant")
    case .cancellationMarker:
      ("cancellation_marker", "rejects a call that follows its compensation")
    case .keyBlocking: ("key_blocking", "holds back the later rows of a key")
    case .singleFiring: ("single_firing", "limits the schedule to one instance")
    case .transactionScope: ("lock_scope", "keeps the lock on one connection")
    case .expiry: ("cache_expiry", "expires the cache entry")
    case .retriable: ("retriable_steps", "guarantees that the step eventually succeeds")
    case .noUserRetry: ("no_user_retries", "keeps users from retrying")
    case .callerRetries: ("caller_retries", "leaves the retries to the caller")
    case .endlessRedelivery: ("webhook_redelivery", "sends the webhook until it is accepted")
    case .readOnly: ("read_only_callee", "shows that the call has no side effect")
    }
  }
}
