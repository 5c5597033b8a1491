import Analysis
import Design

/// The fixes that a report prints for its steps. They have been applied together, in that order.
struct RepairPlan: Sendable {
  /// Findings that one instruction serves, and the fixes that carry it out.
  struct Part: Sendable {
    var findings: [Finding]
    var fixes: [CheckedFix]
  }

  /// The maximum number of changes per rule in one step.
  private static let changeLimit = 3
  /// The maximum number of subjects that one change patches.
  private static let fixLimit = 6
  /// The most findings whose fixes are compared with each other.
  private static let selectionLimit = 100

  /// The parts of each step.
  private(set) var steps: [[Part]] = []
  /// Why fixes that pass alone are left out, by the fingerprint of their finding.
  private(set) var failures: [String: CheckedFix.Failure] = [:]

  /// The fixes of the steps before an index.
  func fixes(before index: Int) -> [CheckedFix] { steps[..<index].joined().flatMap(\.fixes) }

  /// Returns the plan with further steps.
  ///
  /// - Parameter checkedFix: The result of checking a finding's fix alone.
  func adding(
    _ entries: some Collection<FindingSummary.Entry>, checker: FixChecker,
    checkedFix: (Finding) -> CheckedFix?
  ) -> RepairPlan {
    var plan = self
    plan.steps += entries.map { Self.parts(of: $0.blamed, checkedFix: checkedFix) }
    let added = plan.steps[steps.count...].joined().flatMap(\.fixes)
    plan.failures.merge(checker.failures(of: added, after: fixes(before: steps.count))) { $1 }
    plan.removeFailures()
    let made = Set(plan.fixes(before: plan.steps.count).flatMap(\.fix.edits))
    for fix in added.map(\.fix) where !made.isSuperset(of: fix.prerequisites) {
      plan.failures[fix.finding.fingerprint] = .harms("rely on a change that has no patch")
    }
    plan.removeFailures()
    return plan
  }

  private mutating func removeFailures() {
    steps = steps.map { parts in
      parts.map { part in
        Part(
          findings: part.findings,
          fixes: part.fixes.filter { failures[$0.fix.finding.fingerprint] == nil })
      }
    }
  }

  /// The selected fixes and advice. Those that read alike share a part.
  static func parts(of findings: [Finding], checkedFix: (Finding) -> CheckedFix?) -> [Part] {
    var parts: [Part] = []
    // A selection compares each finding with all others, so a long list is divided.
    let selections = stride(from: 0, to: findings.count, by: selectionLimit).map {
      FixSelection(Array(findings[$0...].prefix(selectionLimit)), checkedFix: checkedFix)
    }
    for part in selections.flatMap(\.parts) {
      let (first, fixes) = (part.findings[0], part.fix.map { [$0] } ?? [])
      // A missed estimate follows from the step's other findings.
      if fixes.isEmpty, !parts.isEmpty, first.rule.severity < .medium,
        first.rule.category == "availability-infeasible"
      {
        continue
      }
      // The remedies for several components are listed together, each once.
      let isByComponent = fixes.isEmpty && !first.advice.isEmpty
      if let index = parts.firstIndex(where: {
        isByComponent && $0.fixes.isEmpty && !$0.findings[0].advice.isEmpty
          || ($0.fixes.first?.fix.text ?? $0.findings[0].instead).isWritten(
            as: part.fix?.fix.text ?? first.instead)
      }) {
        parts[index].findings += part.findings
        if parts[index].fixes.count < fixLimit { parts[index].fixes += fixes }
      } else if parts.count(where: { $0.findings[0].rule.id == first.rule.id }) < changeLimit {
        parts.append(Part(findings: part.findings, fixes: fixes))
      }
    }
    return parts
  }
}

extension [RepairPlan.Part] {
  /// The stores that the fixes change.
  var patchedStores: Set<String> {
    let paths = flatMap(\.fixes).flatMap(\.fix.edits).map(\.keys)
    return Set(paths.filter { $0.count > 1 && $0[0] == "stores" }.map { $0[1] })
  }
}
