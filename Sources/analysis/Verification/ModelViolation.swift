import Knowledge
import ModelChecking
import Parallel
import SystemModel

/// A violation that the model checker found, attached to the finding that reports it.
///
/// In the violation's texts, names from the spec are enclosed in backticks (see
/// `ValueText.markingNames`).
package final class ModelViolation: Sendable {
  /// A set of edits to the spec that removes the violation without making any check worse.
  package struct VerifiedFix: Sendable {
    package let summary: String
    package let edits: [SpecEdit]
    /// The edits that fix other causes of the same violation.
    package let prerequisites: [SpecEdit]
    /// The number of states explored to confirm that the check passes.
    package let states: Int

    /// One line of text for each edit, such as `operations.pay.guard: row-lock`.
    package var lines: [String] { (prerequisites + edits).map(\.text) }
  }

  package let key: FindingKey
  /// The checks that fail because of this violation. The trace is the first check's counterexample.
  package let checks: [Check.ID]
  /// The checks that fail for the same cause, some of which may have no finding of their own.
  package let related: [Check.ID]
  package var property: String { checks[0].property.rawValue }
  package var subject: String { checks[0].subject }
  package let faults: Int
  /// A number that identifies the root cause. Violations with the same cause have the same number.
  package let cause: Int
  /// Whether this violation results from another one, whose fix also removes it.
  package let isConsequence: Bool
  /// The amount deducted from the finding's ranking weight because the trace needs extra faults,
  /// concurrent runs or unlikely timing.
  package let discount: Int
  /// The assumptions that the violation depends on, as sentences.
  package let assumptions: [String]
  package let fix: VerifiedFix?
  /// What a fix has to achieve, as a sentence.
  package let goal: String
  /// Whether the operation already has the safeguard that the rule advises.
  package let hasSafeguard: Bool
  /// The names of the operations in the trace.
  package let operations: [String]
  /// Whether the spec's requirements or invariants ask for the property.
  package let isRequired: Bool
  /// The names of the lock, service or store where the violation occurs, and of the affected item.
  package let component: String?
  package let item: String?
  private let lazyTrace: Once<Trace>

  package var trace: Trace { lazyTrace.value }

  init(
    _ violations: [PropertyViolation], cause: Int, related: [Check.ID], isConsequence: Bool,
    assumptions: [String],
    fix: VerifiedFix?, goal: String, trace: @escaping @Sendable () -> Trace
  ) {
    let first = violations[0]
    (key, checks, faults) = (first.key, violations.map(\.check), first.faults)
    (discount, hasSafeguard, operations) = (first.discount, first.hasSafeguard, first.operations)
    (isRequired, component, item) = (first.isRequired, first.component, first.item)
    (self.cause, self.related) = (cause, related)
    self.isConsequence = isConsequence
    self.assumptions = assumptions
    self.fix = fix
    self.goal = goal
    lazyTrace = Once(trace)
  }
}

/// A model checker violation and how to report it among the findings.
package struct SearchFinding: Sendable {
  package enum Report: Sendable {
    /// The violation is described by the rule findings at the given indices. Its trace is attached
    /// to each of them.
    case describedBy([Int])
    /// The violation is reported as a separate finding, under the rule for its kind.
    case separate(FindingRule, message: String, advice: String?, presumption: Presumption?)
  }

  package let violation: ModelViolation
  package let report: Report
  /// Whether the violation follows from what the spec states, so that no undeclared safeguard could
  /// prevent it.
  package let isStated: Bool
  /// Whether the violation occurs without any fault.
  package let isPressing: Bool
}
