import Analysis
import Diagnostics
import SystemModel
import TextFormatting

extension TargetDesign {
  /// Builds a repair plan for a spec that has no report to supply one, such as a generated spec.
  ///
  /// - Parameter changesLayouts: Whether a serious finding may change the layout of a chosen store.
  func ownPlan(changesLayouts: Bool = false) -> RepairPlan {
    let checker = FixChecker(analysis)
    var search = PlanSearch(RepairPlan([.init(openFindings)], checker: checker)) {
      checker, findings in
      Self.checkPermittedFixes(of: findings, by: checker)
        .filter { _, checked in
          !changesChosenStore(checked.fix) || changesLayouts && checked.fix.repairsLayout
        }
    }
    return search.run(checker)
  }

  /// Applies the patches of a plan, except for those that depend on the user's choice.
  mutating func apply(_ plan: RepairPlan) {
    let fixes = plan.patches.filter { !$0.isChoice }.map(\.fix)
    let added = fixes.map { Choice($0) }
    let comments = zip(fixes, added).map { fix, choice in
      let condition = choice.isConditional ? " Verify that it exists, or build it." : ""
      return (
        path: choice.path, text: VisibleText.line("\(choice.title): \(fix.text.text)\(condition)")
      )
    }
    guard !fixes.isEmpty, let editor = plan.editors(withChoices: false)?.last else { return }
    // The added YAML comments shift line numbers, so analyze the spec again to update its source
    // locations. The plan's model checking results are reused.
    var next = self
    next.analysis = plan.unconditional
    next.choices += added
    if next.replaceSpec(editor, comments: comments) { self = next }
  }

  /// Whether a fix changes the product or layout of a store that the search chose. Such a fix is
  /// skipped, because the search has already compared those alternatives.
  private func changesChosenStore(_ fix: SpecFix) -> Bool {
    let isMove =
      if case .product = fix.origin { true } else { fix.edits == fix.finding.layoutEdits }
    return isMove && stores.contains { store in fix.edits.contains { $0.keys[1] == store.name } }
  }

  /// Checks the fixes that may be applied automatically. For a new system, fixes that change its
  /// business logic (`Flow`) are excluded, and only offered in the report.
  private static func checkPermittedFixes(of findings: [Finding], by checker: FixChecker)
    -> [String: CheckedFix]
  {
    let analysis = checker.analysis
    guard analysis.description.isNew, !findings.isEmpty, let tree = SpecTree(analysis.facts.file)
    else {
      return checker.checkFixes(of: findings)
    }
    func keepsFlow(_ fix: SpecFix) -> Bool {
      guard let files = checker.applying([fix])?.files,
        let edited = SpecTree(files.count == 1 ? files[0] : SourceFile(joining: files))
      else { return false }
      return Flow.isKept(in: analysis.facts.graph, from: tree, to: edited)
    }
    return checker.check(findings.map { analysis.proposedFixes(for: $0).filter(keepsFlow) })
  }
}

extension SpecFix {
  /// Whether it closes a serious finding by changing a store's layout, and keeps the product.
  fileprivate var repairsLayout: Bool {
    finding.rule.severity >= .high && edits == finding.layoutEdits
      && !edits.contains { $0.key == "product" }
  }
}
