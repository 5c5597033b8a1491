import Analysis
import JSONDocument
import Markup

/// The members of a finding in the JSON report that describe its fix.
final class FixJSON: Sendable {
  private let report: Report
  private let presenter: FindingPresenter

  init(_ report: Report) {
    self.report = report
    presenter = FindingPresenter(report)
    // Check all fixes now. Checking uses every core, so it must not start during rendering.
    for finding in report.analysis.findings { _ = report.stepFix(for: finding) }
  }

  func add(to object: inout JSONObject, for finding: Finding) {
    guard let checked = report.stepFix(for: finding) else { return }
    guard checked.failure != .notChecked else { return object["fix_not_checked"] = true }
    if case .object(var violation)? = object["violation"], !report.hasModelCheckedFix(finding) {
      violation["fix"] = nil
      object["violation"] = .object(violation)
    }
    guard checked.failure == nil, let edited = report.fixChecker.applying([checked.fix]) else {
      return
    }
    if checked.fix.isFromModelChecker, finding.rule.isSearched {
      object["instead"] = .string(checked.fix.text.text)
    }
    let change = presenter.change(checked)
    let origin: JSONValue =
      switch checked.fix.origin {
      case .modelChecker: "model-checker"
      case .settings: "settings"
      case .product: "product"
      case .catalog: "catalog"
      }
    object["fix"] = [
      "origin": origin, "text": .string(MarkdownText.plain(change.advice)),
      "cost": change.cost.map { .string(MarkdownText.plain($0)) } ?? .null,
      "edits": .array(change.edits.map(JSONValue.string)),
      "patch": .string(edited.diffs.map(\.unified).joined()),
      "uncovers": .array(checked.uncovered.map { .string($0.name) }),
    ]
  }
}
