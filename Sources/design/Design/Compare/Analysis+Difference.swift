import Analysis
import Knowledge
import SystemGraph
import TextFormatting

extension Finding: ComparedFinding {
  package var severity: Severity { rule.severity }
}

extension Analysis {
  /// The findings and results that a `Difference` compares. Suppressed findings count, so that a change
  /// cannot introduce one unnoticed.
  package var compared: Difference<Finding>.Side {
    func result(_ path: [String], _ text: String, _ conclusion: Conclusion, _ finding: Finding?)
      -> ComparedResult
    {
      ComparedResult(
        path: path.joined(separator: "."), statement: text, status: conclusion.status,
        reason: conclusion.reason,
        finding: finding?.fingerprint, isEstimate: conclusion.basis == .estimate)
    }
    return (
      findings + suppressed,
      requirements.stated.map { result($0.path, $0.text, $0.conclusion, $0.finding) }
        + keyResults.map { result($0.path, $0.text, $0.conclusion, $0.finding) }
    )
  }
}

extension ComparedResult {
  /// Why an edit that worsens a result to this one is no fix.
  var failure: CheckedFix.Failure {
    let name = code(statement)
    return .harms(
      status == .notMet
        ? "break \(name): \(reason)"
        : status == .metIf
          ? "make \(name) hold only if \(reason)" : "leave \(name) not verified: \(reason)")
  }
}
