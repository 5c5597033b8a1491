import Diagnostics
import Knowledge
import Parallel

/// A violation that the model checker found, attached to the finding that reports it.
///
/// In the violation's texts, names from the spec are enclosed in backticks (see
/// `ValueText.markingNames`).
package final class ModelViolation: Sendable {
  /// A set of edits to the spec that makes the check pass without making any other check worse.
  package struct VerifiedFix: Sendable {
    package let fix: Fix
    /// One line of text for each edit, such as `operations.pay.guard: row-lock`.
    package let lines: [String]
    /// The number of states explored to confirm that the check passes.
    package let states: Int

    package init(fix: Fix, lines: [String], states: Int) {
      self.fix = fix
      self.lines = lines
      self.states = states
    }
  }

  package let property: String
  package let subject: String
  package let faults: Int
  /// A number that identifies the root cause. Violations with the same cause have the same number.
  package let cause: Int
  /// The assumptions that the violation depends on, as sentences.
  package let assumptions: [String]
  package let fix: VerifiedFix?
  private let lazyTrace: Once<Trace>

  package var trace: Trace { lazyTrace.value }

  package init(
    property: String, subject: String, faults: Int, cause: Int, assumptions: [String],
    fix: VerifiedFix?, trace: @escaping @Sendable () -> Trace
  ) {
    self.property = property
    self.subject = subject
    self.faults = faults
    self.cause = cause
    self.assumptions = assumptions
    self.fix = fix
    lazyTrace = Once(trace)
  }
}

/// A model checker violation and how to report it among the findings.
package struct SearchFinding: Sendable {
  package enum Report: Sendable {
    /// The violation is described by the rule findings at the given indices. Its trace is attached
    /// to each of them.
    case describedBy([Int])
    /// The violation is reported as a separate finding, under the rule for the violated property.
    case separate(FindingRule, message: String, presumption: Presumption?)
  }

  package let violation: ModelViolation
  package let report: Report
  /// Whether the violation occurs regardless of any safeguards that the spec does not mention.
  package let isStated: Bool
  /// Whether the violation occurs without any fault.
  package let isPressing: Bool

  package init(violation: ModelViolation, report: Report, isStated: Bool, isPressing: Bool) {
    self.violation = violation
    self.report = report
    self.isStated = isStated
    self.isPressing = isPressing
  }
}

/// Runs the model checker on the facts of a spec, given the findings of the rules.
package typealias ModelSearch = @Sendable (FactBase, [Finding]) -> [SearchFinding]

extension ValueText {
  /// Replaces the backticks around names with `nameMarks`, so that each output format can highlight
  /// them.
  package static func markingNames(in text: String) -> String {
    unmarked(text).split(separator: "`", omittingEmptySubsequences: false).enumerated()
      .map { $0.isMultiple(of: 2) ? String($1) : marked(String($1)) }.joined()
  }
}
