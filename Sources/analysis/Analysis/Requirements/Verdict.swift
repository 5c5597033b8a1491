import SystemModel
import Knowledge
import SystemGraph
import Verification

/// The overall result of an analysis. The headline, the review, the checklist and a proposal all read
/// this value. A finding is serious if its severity is high or critical.
package struct Verdict: Sendable {
  package enum Status: Sendable {
    /// The spec shows at least one serious problem.
    case notReady
    /// The spec shows no serious problem, but part of the system or a stated requirement is undecided.
    case incomplete
    /// There is a serious problem only if an unspecified safeguard is really missing.
    case toVerify
    /// No serious finding is open, but a stated requirement fails or the model checker found a
    /// significant violation.
    case atRisk
    /// No serious finding is reported, but there are less severe, accepted or suppressed ones.
    case nothingSerious
    case nothingFound
  }

  /// A requirement or a model-checked property of one subject.
  package struct Claim: Sendable {
    package let name: String
    package let subject: String
    /// Whether it is known to fail, with or without a finding.
    package var isRefuted = false

    package init(name: String, subject: String) { (self.name, self.subject) = (name, subject) }
  }

  package private(set) var status = Status.nothingFound
  /// The stated requirements and the checks that fail, or that a non-presumed finding threatens.
  package private(set) var failing: [Claim] = []
  /// The claims that fail only if an unmentioned safeguard is missing. The array is empty if there
  /// is a serious finding.
  package private(set) var unverified: [Claim] = []
  /// The stated requirements that could be neither proven nor refuted.
  package private(set) var undecided: [Claim] = []
  /// The stated requirements that fall short, which the team accepts or ignores.
  package private(set) var accepted: [Claim] = []
  /// The subjects with a protocol that is still to be implemented, and so is not checked.
  package let outlined: [String]
  private var isAnyUnmet: Bool
  package let undecidedChecks: Int
  /// Whether the spec has open questions, or no operation that does anything.
  package let isUnfinished: Bool
  /// The number of facts under `left_out`.
  package let leftOut: Int
  /// The operations whose stores have unknown guarantees.
  package let unknownGuarantees: [String]
  /// The calls whose handler must meet the caller's requirements, but is not identified.
  package let ambiguousCalls: [(caller: String, service: String)]

  /// Computes the verdict. `relaxed` lists the requirements that were given up to obtain the spec.
  package init(_ analysis: Analysis, relaxing relaxed: [Claim] = []) {
    // A scan is never unfinished, because deployment files cannot describe operations.
    isUnfinished = analysis.options.scanFilter == nil && analysis.description.isUnfinished
    outlined =
      unique(analysis.outlines.all.map(\.subject.name))
      + analysis.blueprints.filter { $0.fit == .outline }.map(\.name)
    isAnyUnmet = !relaxed.isEmpty
    leftOut = analysis.description.leftOut.items.count
    let checks = analysis.verification.checks
    undecidedChecks = checks.count { $0.result == .undecided }
    unknownGuarantees = zip(analysis.operations, analysis.graph.operations).filter {
      operation, node in
      // Skip an operation that uses data only in error steps, which guarantees do not cover.
      operation.provided == nil && !operation.subject.names(of: "touches").isEmpty
        && (node.plan.errorSteps.isEmpty
          || node.plan.steps.contains { !$0.reads.isEmpty || !$0.writes.isEmpty })
    }.map(\.1.name)
    ambiguousCalls = analysis.graph.operations.flatMap { caller in
      caller.plan.ambiguousCallees.map { (caller.name, $0.name) }
    }
    for requirement in analysis.requirements.stated { add(requirement) }
    for result in analysis.keyResults { add(result) }
    addChecks(of: analysis)

    let open = analysis.findings.filter { !$0.isAccepted && $0.rule.severity >= .medium }
    let serious = open.filter(\.isSeriousProblem)
    // Omit the unverified claims if there is a serious finding, which already tells the user what
    // to do next.
    if !serious.isEmpty { unverified = [] }
    let isDecided =
      undecidedChecks == 0 && unknownGuarantees.isEmpty && undecided.isEmpty
      && ambiguousCalls.isEmpty && outlined.isEmpty && leftOut == 0
    let fails = !failing.isEmpty || !relaxed.isEmpty
    if isUnfinished {
      status = .incomplete
    } else if serious.contains(where: { !$0.isPresumed }) {
      status = .notReady
    } else if !isDecided || open.contains(where: \.rule.isAnalysisGap) {
      status = .incomplete
    } else if !serious.isEmpty || !unverified.isEmpty && !fails {
      status = .toVerify
    } else if fails {
      status = .atRisk
    } else if !analysis.findings.isEmpty || !analysis.suppressed.isEmpty || !accepted.isEmpty
      || checks.contains(where: { $0.result == .violated })
    {
      status = .nothingSerious
    }
  }

  /// Whether the spec shows a serious problem, or a requirement that is not met.
  package var fallsShort: Bool { status == .notReady || isAnyUnmet }

  /// Whether a report may approve the design, or say that nothing needs to change.
  package var isClear: Bool { status == .nothingSerious || status == .nothingFound }

  private mutating func add(_ requirement: StatedRequirement) {
    if requirement.status == .notMet, !requirement.isAccepted { isAnyUnmet = true }
    if requirement.results.isEmpty {
      let claim = Claim(name: requirement.name, subject: requirement.owner ?? "")
      if requirement.isAccepted { accepted.append(claim) } else { undecided.append(claim) }
    }
    for result in requirement.results where !result.conclusion.holds {
      let claim = Claim(
        name: requirement.name, subject: result.subject.kind == .system ? "" : result.subject.name)
      if result.isAccepted {
        accepted.append(claim)
      } else if result.conclusion.status == .notShown, result.conclusion.caveat == .setting {
        undecided.append(claim)
      } else if result.conclusion.status == .notMet || result.finding?.isPresumed == false {
        failing.append(claim)
      } else if result.finding != nil {
        unverified.append(claim)
      } else {
        undecided.append(claim)
      }
    }
  }

  private mutating func add(_ result: KeyResult) {
    guard !result.conclusion.holds else { return }
    var claim = Claim(name: result.key, subject: result.owner ?? "")
    if result.isAccepted {
      accepted.append(claim)
    } else if result.conclusion.status == .notMet {
      (isAnyUnmet, claim.isRefuted) = (true, true)
      failing.append(claim)
    } else if result.finding?.isPresumed == true {
      unverified.append(claim)
    } else {
      undecided.append(claim)
    }
  }

  private mutating func addChecks(of analysis: Analysis) {
    let closed =
      analysis.findings.filter(\.isAccepted) + analysis.suppressed
      + analysis.storage.results.outlined
    let dismissed = Set(
      closed.compactMap(\.violation).filter { !$0.isConsequence }.flatMap(\.related)
    )
    .subtracting(analysis.findings.violatedChecks).union(closed.violatedChecks)
    for check in analysis.verification.checks where !dismissed.contains(check.id) {
      let violations = check.violations.filter(\.matters)
      guard !violations.isEmpty else { continue }
      let claim = Claim(name: check.property.rawValue, subject: check.subject)
      if violations.contains(where: { $0.basis == .stated }) {
        failing.append(claim)
      } else {
        unverified.append(claim)
      }
    }
  }
}

extension SystemDescription {
  /// Whether no operation uses data, a service or an event.
  package var describesNothing: Bool {
    let areEmpty = operations.entries.map(\.value).allSatisfy {
      $0.allReads.isEmpty && $0.allWrites.isEmpty && $0.allCalls.isEmpty && $0.publishes.isEmpty
        && $0.consumes.isEmpty && $0.steps.isEmpty && $0.holds == nil && $0.polls == nil
        && $0.service == nil
    }
    return areEmpty && coordination.isEmpty && failureDetection.isEmpty
  }

  package var isUnfinished: Bool { describesNothing || !openQuestions.isEmpty }
}

extension Finding {
  var isSeriousProblem: Bool { !isAccepted && rule.severity >= .high && !rule.isAnalysisGap }
}
