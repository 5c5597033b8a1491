import Adviser
import Analysis
import Design
import Diagnostics
import Evidence
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph
import TextFormatting
import Verification

/// An analysis with its checked fixes, its plan and its target design, each computed on first use.
///
/// `result` turns it into the plain values that the renderers see.
package struct Report: Sendable {
  package let analysis: Analysis
  /// The simulation results that support the analysis.
  package var evidence: EvidenceReport
  /// Findings grouped by rule, in the order of `analysis.findings`.
  package let findingGroups: [FindingGroup]

  /// The model checker's results.
  var verification: VerificationReport { analysis.verification }
  /// Whether there is a spec to edit. The value is `false` if the system was read from deployment
  /// files.
  package let hasSpec: Bool
  package let fixChecker: FixChecker
  /// The checked fixes by fingerprint. Minor findings are checked separately, because most reports
  /// omit them.
  private let fixes: (minor: Once<[String: CheckedFix]>, major: Once<[String: CheckedFix]>)
  private let lazyCauses: Once<(all: [Cause], roots: [String: Finding])>
  private let lazySteps: Once<(major: [FindingSummary.Entry], minor: [FindingSummary.Entry])>
  /// The plan limited to medium or higher severity, and the complete plan.
  private let plans: (major: Once<RepairPlan>, all: Once<RepairPlan>)
  private let lazyProjection: Once<RepairPlan>
  private let lazyStepFixes: Once<[String: CheckedFix]>
  private let lazyAdvice: Once<SystemAdvice?>
  private let lazyVerdict: Once<Verdict>
  private let lazySimpler: Once<SimplerDesign?>
  private let lazyTarget: Once<TargetDesign?>
  private let lazyApproach: Once<ApproachText>
  /// The advice, if the system has no architecture yet. `analysis` is then its `spec`.
  package let proposal: Proposal?
  /// What the user's own tables decide about a system with stores.
  let guidance: SystemAdvice?

  /// - Parameters:
  ///   - tables: The adviser's tables, without which the report has no `advice`.
  package init(
    _ analysis: Analysis, evidence: EvidenceReport = EvidenceReport(), hasSpec: Bool = true,
    proposal: Proposal? = nil, guidance: SystemAdvice? = nil,
    tables: @escaping @Sendable () -> Tables? = { nil }
  ) {
    (self.proposal, self.guidance) = (proposal, guidance)
    // The advice states its conflicts, so they get no step.
    let planned = (proposal?.declaredFindings ?? analysis.findings).filter { !$0.isAccepted }
    self.hasSpec = hasSpec
    self.analysis = analysis
    self.evidence = evidence
    let checker = FixChecker(analysis)
    func checking(major: Bool) -> Once<[String: CheckedFix]> {
      Once {
        checker.checkFixes(of: planned.filter { hasSpec && $0.isMajor == major })
      }
    }
    fixChecker = checker
    let major = checking(major: true)
    let minor = checking(major: false)
    fixes = (minor, major)
    let decisions = Once { hasSpec ? checker.checkDecisions(besides: major.value) : [:] }
    let lazyCauses = Once<(all: [Cause], roots: [String: Finding])> {
      let causes = Cause.all(of: planned, conflict: analysis.conflict(explaining:)) { finding in
        // If this finding needs a design decision, treat it as the cause of the other findings that
        // the decision would remove. Do so even if the decision's edits have side effects.
        decisions.value[finding.fingerprint]
          ?? major.value[finding.fingerprint].flatMap { $0.failure == nil ? $0 : nil }
      }
      let links = causes.flatMap { cause in cause.consequences.map { ($0.fingerprint, cause.root) }
      }
      return (causes, Dictionary(links) { first, _ in first })
    }
    self.lazyCauses = lazyCauses
    let steps = Once { FindingSummary.entries(of: lazyCauses.value.all) }
    lazySteps = steps
    let first = Once {
      PlanSearch.plan(
        steps.value.major.map(\.step), checker: checker, fixes: major.value,
        conflictFixes: decisions.value.filter { $0.value.fix.finding.choice != nil })
    }
    plans = (
      first,
      Once { PlanSearch.plan(steps.value.minor.map(\.step), after: first.value, patches: hasSpec) }
    )
    lazyProjection = Once { hasSpec ? PlanSearch.projection(of: first.value) : first.value }
    lazyStepFixes = Once { checker.checkProtocols(of: first.value, besides: major.value) }
    let advice = Once { hasSpec ? analysis.advice(by: tables) : nil }
    lazyAdvice = advice
    lazyVerdict = Once { Verdict(analysis) }
    lazyTarget = Once {
      if let proposal { return proposal.target }
      return hasSpec && TargetDesign.canBeWritten(for: analysis)
        ? TargetDesign(applying: first.value, to: analysis) : nil
    }
    lazyApproach = Once { ApproachText(Approach(analysis), of: analysis) }
    lazySimpler = Once { SimplerDesign(analysis) { advice.value } }
    findingGroups = FindingGroup.groups(analysis.findings)
  }

  /// The design that the spec should become, or `nil` if there is no spec or it is too large.
  ///
  /// - Complexity: The first call runs several analyses.
  package var target: TargetDesign? { lazyTarget.value }

  /// A much smaller design that meets an existing system's requirements.
  var simplerDesign: SimplerDesign? { lazySimpler.value }

  /// What the adviser decides for an existing system's requirements.
  var advice: SystemAdvice? { lazyAdvice.value }

  /// The plan with its suggested values too.
  package var projection: RepairPlan { lazyProjection.value }

  /// The fix to give for one finding: the whole protocol of its step, or else its own.
  package func stepFix(for finding: Finding) -> CheckedFix? {
    (finding.isMajor ? lazyStepFixes.value[finding.fingerprint] : nil) ?? checkedFix(for: finding)
  }

  /// The decisions that the existing system has made.
  var approach: ApproachText { lazyApproach.value }

  /// Returns a finding's fix, checked in isolation from the other fixes. Callers must not show the
  /// fix if its `failure` is set.
  ///
  /// - Complexity: The first call checks the fixes of all findings.
  package func checkedFix(for finding: Finding) -> CheckedFix? {
    (finding.isMajor ? fixes.major : fixes.minor).value[finding.fingerprint]
  }

  /// The steps of medium or higher severity, and the others.
  var steps: (major: [FindingSummary.Entry], minor: [FindingSummary.Entry]) { lazySteps.value }

  /// The lowest severity that gets a step. Minor findings get steps if there are no major findings.
  var leastSeverity: Severity { steps.major.isEmpty ? .low : .medium }

  /// Returns the plan, which includes steps below medium severity only if `isForAll` is true.
  package func plan(isForAll: Bool = false) -> RepairPlan {
    (isForAll ? plans.all : plans.major).value
  }

  /// The causes of the open findings.
  ///
  /// - Complexity: The first call checks the fixes.
  package var causes: [Cause] { lazyCauses.value.all }

  /// The other finding whose fix removes this one, if there is one.
  package func cause(of finding: Finding) -> Finding? {
    lazyCauses.value.roots[finding.fingerprint]
  }

  /// Whether the fix of a finding comes from the model checker and passed the full analysis.
  func hasModelCheckedFix(_ finding: Finding) -> Bool {
    checkedFix(for: finding).map { $0.fix.isFromModelChecker && $0.failure == nil } ?? false
  }

  package var sourceName: String { analysis.facts.file.name }

  /// The spec's file paths, for use in suggested commands.
  var fileArguments: String {
    sourceName.hasPrefix("<")
      ? "SPEC" : analysis.facts.file.files.map { Shell.quoted($0.name) }.joined(separator: " ")
  }

  /// Turns the analysis, its plan and its target into the plain values that all renderers use.
  ///
  /// - Parameter triage: The comparison of the findings with a baseline, if there is one.
  package func result(_ detail: ReportResult.Detail = .data, triage: Triage? = nil) -> ReportResult
  {
    let builder = ResultBuilder(self, detail: detail)
    let result = builder.result(triage: triage)
    return proposal.map { AdviceResult($0, builder).replacing(result) } ?? result
  }

  package var counts: FindingCounts {
    FindingCounts(
      analysis.findings, suppressed: analysis.suppressed.count)
  }

  package var verdict: Verdict { lazyVerdict.value }

  /// The needs under `uses` that are not met.
  var missedBlueprintNeeds: [KeyResult] {
    guard !analysis.description.uses.isEmpty else { return [] }
    return (proposal?.target?.analysis ?? analysis).keyResults.filter {
      $0.conclusion.status == .notMet && $0.path[0] == "uses"
    }
  }

  /// A sentence for each of them.
  package var blueprintShortfalls: [String] {
    missedBlueprintNeeds.map {
      "**It does not meet** \(MarkdownText.code($0.key)) for \(MarkdownText.code($0.path[1])). \($0.conclusion.sentence)"
    }
  }
}

extension Finding {
  /// Whether the finding is of medium or higher severity, and not a consequence of another
  /// violation.
  fileprivate var isMajor: Bool {
    rule.severity >= .medium && !(rule.isSearched && violation?.isConsequence == true)
  }
}

/// A group of findings from the same rule. They are either all accepted or all open, and either all
/// stated or all presumed.
package struct FindingGroup: Sendable {
  package let rule: FindingRule
  /// The findings in the group, one for each subject. The array is never empty.
  package let findings: [Finding]

  /// The subjects as code spans, truncated if there are many.
  package var subjectNames: String {
    Phrasing.subjects(findings.map(\.subject.name), limit: 4, style: MarkdownText.code)
  }
  /// Whether the findings assume that an unspecified safeguard is missing.
  package var isPresumed: Bool { findings[0].isPresumed }
  /// Whether every finding is an accepted risk that has not expired.
  package var isAccepted: Bool { findings.allSatisfy(\.isAccepted) }

  static func groups(_ findings: [Finding]) -> [FindingGroup] {
    findings.groups { finding in
      finding.rule.id + (finding.isAccepted ? " accepted" : "")
        + (finding.isPresumed ? " presumed" : "")
        + (finding.rule.isSearched ? " \(finding.rule.title) \(finding.rule.severity)" : "")
    }.map { FindingGroup(rule: $0[0].rule, findings: $0) }
  }
}
