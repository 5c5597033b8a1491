import Verification
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The model checker's results, as conclusions.
struct ModelChecks: Sendable {
  private let report: VerificationReport?
  private let neverRun: Set<String>
  private let byID: [Check.ID: Check]

  init(_ report: VerificationReport?) {
    self.report = report
    neverRun = Set(report?.neverRun ?? [])
    byID = Dictionary((report?.checks ?? []).map { ($0.id, $0) }) { first, _ in first }
  }

  /// The result of checking a property; `nil` if there is no such check, or if it passes vacuously.
  func conclusion(_ property: Property, of node: Node) -> Conclusion? {
    if let negative = negativeConclusion(for: property, of: node) { return negative }
    if node is OperationNode, neverRun.contains(node.name),
      byID[Check.ID(property: property, subject: node.name)] != nil
    {
      return .notShown("no search ran \(node.label) to its end", at: node)
    }
    guard let check = byID[Check.ID(property: property, subject: node.name)],
      report?.operations(passing: check).isEmpty == false
    else { return nil }
    return .met("in a bounded search, \(property.claim(about: node.label))").with(
      basis: .boundedSearch)
  }

  /// A negative conclusion if the check has a counterexample or is incomplete, and otherwise `nil`.
  func negativeConclusion(for property: Property, of node: Node) -> Conclusion? {
    guard let report, let check = byID[Check.ID(property: property, subject: node.name)] else {
      return nil
    }
    guard let violation = check.violations.first(where: { $0.basis == .stated }) ?? check.violation
    else {
      return check.isComplete
        ? nil
        : .notShown(
          "the search of \(node.label) reached a limit, which `dsdesign verify` names", at: node)
    }
    var conclusion: Conclusion
    if violation.basis == .stated {
      conclusion = .notMet(
        report.clause(for: violation), fix: "Run `dsdesign verify` for the trace and its fix.")
    } else if let line = report.settlingEdits(of: violation).first?.text {
      conclusion = .notShown(
        "it holds only with a safeguard that the spec does not mention, such as \(code(line))")
    } else {
      conclusion = .notShown(
        "`dsdesign verify` has a counterexample for \(node.label) that depends on an assumption")
    }
    conclusion.causes = [violation.key.subject, node.name]
    return conclusion.with(basis: .boundedSearch)
  }
}
