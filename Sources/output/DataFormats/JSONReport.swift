import Diagnostics
import JSONDocument
import ReportModel

/// Renders a result in the JSON format (`dsdesign schema --report`).
package struct JSONReport: Sendable {
  private let result: ReportResult

  private let baseline: JSONValue?
  private let withFixes: Bool

  /// The members that a report can have, in order.
  private static let keys = [
    "dsdesign", "scan", "system", "verdict", "requirements", "counts", "assumptions",
    "operations",
    "stores", "labels", "products", "target", "approach", "baseline", "findings",
    "questions", "conflicts", "plan", "numbers", "budgets",
    "budgets_not_checked", "first_bottleneck", "evidence", "evidence_left_out", "verification",
  ]

  /// Creates a JSON report.
  ///
  /// - Parameters:
  ///   - result: The result to write.
  ///   - baseline: The comparison with a baseline report, if any.
  ///   - withFixes: Whether to include the fixes and the plan.
  package init(
    _ result: ReportResult, baseline: JSONValue? = nil,
    withFixes: Bool = true
  ) {
    (self.result, self.baseline, self.withFixes) = (result, baseline, withFixes)
  }

  /// The document, with one list item per line and a trailing newline.
  package func text() -> String { pieces().joined() }

  /// The document as a sequence of chunks to write in order. The chunks are rendered in batches on
  /// demand, so that a large report is never held in memory all at once.
  ///
  /// - Parameter scan: The `scan` member, for a report on deployment files.
  package func pieces(scan: JSONValue? = nil) -> AnySequence<String> {
    let batches = document(scan: scan).batches() + [{ ["\n"] }]
    return AnySequence(AnySequence(batches).lazy.flatMap { $0() })
  }

  /// The document as a tree, equal to the result of parsing `text()`.
  package var value: JSONValue { document(scan: nil).value }

  private func document(scan: JSONValue?) -> JSONSection {
    var members = result.data(withFixes)
    (members["dsdesign"], members["counts"]) = (
      .value(.int(RecordedReport.currentVersion)), .value(result.counts.json)
    )
    (members["scan"], members["baseline"]) = (scan.map { .value($0) }, baseline.map { .value($0) })
    if result.system.hasSpec {
      members["verdict"] = .value(result.verdict.value.json)
      members["requirements"] = JSONSection(result.requirements.value) { $0.json }
    }
    if members["target"] != nil || result.system.isProposal {
      members["approach"] = .value(result.approach.value.json)
    }
    if withFixes { members["plan"] = JSONSection(result.plan.value.steps) { $0.json } }
    return .object(Self.keys.compactMap { key in members[key].map { (key, $0) } })
  }
}
