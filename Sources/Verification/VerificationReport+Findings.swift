import Analysis
import Diagnostics
import Knowledge

/// Merges violations with the findings of the rules.
extension VerificationReport {
  private struct FindingKey: Hashable {
    let rule: String
    let subject: String
  }

  /// Returns the violations that a rule already describes, and one finding for each other cause
  /// that passes the reporting threshold. The fix search skips all remaining violations.
  package func findings(given found: [Finding]) -> [SearchFinding] {
    let violations = violations
    guard !violations.isEmpty else { return [] }
    let describing = Set(checker.rules.values.flatMap { $0.searchKinds.flatMap(\.describedBy) })
    var unclaimed: [FindingKey: Int] = [:]
    for (index, finding) in found.enumerated() where describing.contains(finding.rule.id) {
      unclaimed[FindingKey(rule: finding.rule.id, subject: finding.subject.name)] = index
    }
    var matches: [Check.ID: [Int]] = [:]
    let selected = violations.filter { check in
      guard let violation = check.violation else { return false }
      let kind = checker.rules[check.property]?.searchKinds.first {
        $0.id == violation.kind.rawValue
      }
      let names = unclaimed.isEmpty ? [] : involvedNames(in: check)
      let own = (kind?.describedBy ?? []).flatMap { rule in
        names.compactMap { unclaimed.removeValue(forKey: FindingKey(rule: rule, subject: $0)) }
      }
      if !own.isEmpty { matches[check.id] = own }
      return violation.isReported || !own.isEmpty
    }
    return causes(of: selected).enumerated().flatMap { number, cause in
      cause.checks.compactMap { check -> SearchFinding? in
        guard let violation = check.violation,
          let model = modelViolation(check, cause: number, fix: cause.fix)
        else { return nil }
        var report = matches[check.id].map(SearchFinding.Report.describedBy)
        if report == nil, check.id == cause.checks[0].id { report = separateReport(of: check) }
        return report.map {
          SearchFinding(
            violation: model, report: $0,
            isStated: violation.basis == .stated, isPressing: violation.isEveryday)
        }
      }
    }
  }

  /// Returns the names of the subjects for which a rule might report the same problem.
  private func involvedNames(in check: Check) -> [String] {
    guard let violation = check.violation else { return [check.subject] }
    let (design, group) = (checker.design, violation.witness.group)
    switch check.property {
    case .atMostOnce, .atomicity, .noLostMessage, .mutualExclusion, .noDeadlock:
      return [check.subject]
    case .noLostUpdate, .invariant: return [check.subject] + violation.operations
    case .readYourWrites, .convergence:
      let caches = group.cells.filter(design.isCache).map { design.store(of: $0).name }
      let split = group.cells.map(design.item).filter(\.isSplit).map(\.name)
      return [check.subject] + (check.property == .convergence ? violation.operations : []) + caches
        + split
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

  /// Returns the violation of a check, or `nil` if the check is not violated.
  package func modelViolation(_ check: Check, cause: Int, fix: VerifiedFix?) -> ModelViolation? {
    guard let violation = check.violation else { return nil }
    let (witness, design) = (violation.witness, checker.design)
    var verified: ModelViolation.VerifiedFix?
    if let fix, fix.resolves.contains(check.id) {
      let edits = fix.replacements.map {
        TextEdit(replacing: SourceLocation(file: facts.file, span: $0.span), with: $0.text)
      }
      verified = .init(
        fix: Fix(summary: fix.summary, edits: edits), lines: fix.edits.map(\.text),
        states: fix.states)
    }
    return ModelViolation(
      property: check.property.rawValue, subject: check.subject, faults: violation.faults,
      cause: cause, assumptions: witness.inferences.map { $0.text(in: design) }, fix: verified
    ) { Narrator.trace(of: witness, in: design) }
  }

  private func separateReport(of check: Check) -> SearchFinding.Report? {
    guard let violation = check.violation, violation.isReported,
      let rule = checker.rules[check.property]
    else { return nil }
    return .separate(
      rule.variant(
        title: violation.title, category: violation.category, severity: violation.severity),
      message: Narrator.message(of: violation.witness, in: checker.design),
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
  /// The protection's ID in `presumptions.yaml`, or its own ID if it has no entry there, and a
  /// description of what it does.
  fileprivate var practice: (id: String, does: String) {
    switch self {
    case .idempotency: ("idempotency", "makes the operation idempotent")
    case .guardedWrite, .serializable, .holding: ("guarded_writes", "controls concurrent writes")
    case .outbox: ("outbox", "commits the event with the write")
    case .durableProgress, .sharedTransaction: ("finishing", "completes partial work")
    case .fencing: ("fencing", "stops a former holder")
    case .invalidation: ("cache_clearing", "updates the copy")
    case .session: ("own_writes", "shows users their own writes")
    case .deduplication: ("callee_idempotency", "makes the callee deduplicate calls")
    case .versionCheck, .orderedDelivery:
      ("ordering", "keeps an older update from being applied last")
    case .singleFiring: ("single_firing", "limits the schedule to one instance")
    case .transactionScope: ("lock_scope", "keeps the lock on one connection")
    case .expiry: ("cache_expiry", "expires the cache entry")
    case .retriable: ("retriable_steps", "guarantees that the step eventually succeeds")
    case .noUserRetry: ("no_user_retries", "keeps users from retrying")
    case .readOnly: ("read_only_callee", "shows that the call has no side effect")
    }
  }
}

extension Inference {
  /// The spec key that confirms or corrects this guess.
  fileprivate var key: String {
    switch self {
    case .source: "derived_from: SOURCE"
    case .holder: "holds: LOCK"
    case .follower: "follows: OPERATION"
    case .invariant: "invariants: [INVARIANT]"
    case .unlistedRead: "update: increment"
    case .keyLocation: "transaction: NAME"
    case .defaultStaleness: "requirements: {staleness: DURATION}"
    case .defaultReads: "reads_from: leader"
    case .unpublishedChange: "publishes: {EVENT: {to: BROKER, via: outbox}}"
    }
  }
}
