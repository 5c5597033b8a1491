import Analysis
import Design
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph

extension ResultBuilder {
  /// - Parameter triage: The comparison of the findings with a baseline, if there is one.
  func result(triage: Triage?) -> ReportResult {
    let builder = self
    var system = ReportedSystem(
      name: analysis.description.system.value.name.value, file: analysis.facts.file,
      hasSpec: report.hasSpec, date: analysis.options.today
    )
    system.hasStores = !analysis.description.stores.isEmpty
    return ReportResult(
      system: system, detail: detail, knowledge: analysis.knowledge,
      isCompared: triage?.isCompared == true, counts: report.counts,
      verdict: Once { builder.verdict },
      requirements: Once { RequirementTable(builder.analysis).reported },
      conflicts: Once { builder.conflicts }, context: Once { builder.context },
      approach: Once { builder.approach }, recommendation: Once { builder.recommendation },
      plan: Once { builder.plan }, target: Once { builder.target },

      failures: Once { FailureRows(builder.analysis, isFull: builder.isFull).reported },
      figures: Once { builder.figures },
      charts: Once { builder.charts(marking: builder.report.steps.major) },
      evidence: ReportedEvidence(report.evidence, file: report.sourceName),
      followUp: Once { builder.followUp },
      findings: Once { builder.findings(triage) },
      problems: Once { builder.problems.value.map(\.step) },
      briefProblems: Once { builder.briefProblems.value.map(\.step) },
      risks: Once { builder.risks }, subjects: Once { builder.subjects },
      review: Once { ReviewBuilder(builder).content },
      records: { ReviewBuilder(builder).records },
      data: { AnalysisJSON(builder.report, withFixes: $0).members })
  }
}

/// The state that the parts of one result share.
final class ResultBuilder: Sendable {
  let report: Report
  let detail: ReportResult.Detail
  /// One step for each cause of open findings. `briefProblems` omits the explanations.
  let problems: Once<[PresentedFinding]>
  let briefProblems: Once<[PresentedFinding]>
  private let lazySteps: Once<[PresentedFinding]>
  private let lazyProse: Once<Prose>
  private let lazySections: Once<TargetSections?>

  /// With more steps than this, the default report shortens every step.
  private static let explainedSteps = 5

  init(_ report: Report, detail: ReportResult.Detail) {
    (self.report, self.detail) = (report, detail)
    let limit = ReportResult.rowLimit
    // Do not limit the number of problems for a scan of deployment files, because a scan's report
    // lists its findings nowhere else.
    let problems = Once { FindingPresenter(report).all(limit: report.hasSpec ? limit : .max) }
    self.problems = problems
    briefProblems = Once { FindingPresenter(report, isBrief: true).all() }
    lazyProse = Once { Prose(report.analysis) }
    lazySections = Once { TargetSections(report) }
    lazySteps = Once {
      let count = report.steps.major.count
      return switch detail {
      case .full: problems.value
      case .short, .folded:
        FindingPresenter(report, isBrief: count > Self.explainedSteps).all(
          atLeast: report.leastSeverity, limit: count > 0 ? limit : Self.explainedSteps)
      case .data:
        FindingPresenter(report).all(atLeast: report.leastSeverity, limit: .max, withPatches: false)
      }
    }
  }

  var analysis: Analysis { report.analysis }
  var prose: Prose { lazyProse.value }
  var isFull: Bool { detail == .full }
  var isBrief: Bool {
    [.short, .folded].contains(detail) && report.steps.major.count > Self.explainedSteps
  }
  /// The steps that fix findings, in order.
  var steps: [PresentedFinding] { lazySteps.value }
  /// The texts about the target design; `nil` if the spec is too large for one.
  var sections: TargetSections? { lazySections.value }

  func limit(_ count: Int) -> Int { detail.limit(count) }

  func names(_ names: [String], limit count: Int = 3) -> String {
    detail.names(names, limit: count)
  }

  var verdict: ReportedVerdict {
    let headline = Once { FindingSummary.headline(of: self.report) }
    var verdict = ReportedVerdict(status: .init(report.verdict.status), headline: headline)
    verdict.unmet = unique(report.verdict.accepted.map(\.name))
    return verdict
  }

  var risks: [ReportedRisk] {
    analysis.carriedRisks.map { risk in
      ReportedRisk(
        id: risk.id, title: risk.title, subject: risk.subject, severity: risk.severity,
        acceptance: risk.acceptance.map { .init($0, at: nil) }, lacksOwner: risk.lacksOwner,
        isReopened: risk.acceptance?.isExpired == true && risk.id != CarriedRisk.moneyID)
    }
  }
}
