import Diagnostics
import Knowledge
import Markup
import Parallel

/// What dsdesign has concluded about one system, as plain values. A renderer sees nothing else.
///
/// The parts refer to each other by identity: to a finding by its fingerprint, to a requirement by its path,
/// to a conflict by its letter, and to a step by its number. Each part is computed on first use, so a format
/// pays only for what it prints. Unless a comment says otherwise, a text is one line of Markdown.
package struct ReportResult: Sendable {
  package enum Detail: Sendable {
    /// The default report, which takes about ten minutes to read.
    case short
    /// The short report, plus reasoning and figures in collapsed sections.
    case folded
    /// The short report, plus the minor steps, the reasoning and the figures.
    case full
    /// Output for programs, with no limit on the number of steps and without the text of patches.
    case data

    /// Returns the maximum number of rows to show: `rowLimit` in a full report, and otherwise
    /// `count`.
    package func limit(_ count: Int) -> Int { self == .full ? rowLimit : count }

    /// Lists up to `count` names, or four times as many in a full report.
    package func names(_ names: [String], limit count: Int) -> String {
      Phrasing.subjects(names, limit: self == .full ? 4 * count : count, style: MarkdownText.code)
    }
  }

  /// The maximum number of rows in a table or list. The JSON report has no limit.
  package static let rowLimit = 40

  package var system: ReportedSystem
  package let detail: Detail
  package let knowledge: KnowledgeBase
  /// Whether the findings were compared with a baseline.
  package let isCompared: Bool
  package let counts: FindingCounts
  package var verdict: Once<ReportedVerdict>
  /// The requirements, worst result first.
  package var requirements: Once<[ReportedRequirement]>
  package var conflicts: Once<[ReportedConflict]>
  package var context: Once<ReportedContext>
  package var approach: Once<ReportedApproach>
  package var recommendation: Once<ReportedRecommendation>
  package var plan: Once<ReportedPlan>
  /// The target design; `nil` if there is no spec, or the spec is too large.
  package var target: Once<ReportedTarget?>

  package var failures: Once<ReportedFailures>
  package var figures: Once<ReportedFigures>
  package var charts: Once<ReportedCharts>
  package var evidence: ReportedEvidence
  package var followUp: Once<ReportedFollowUp>
  /// All findings, most important first and accepted risks last.
  package let findings: Once<[ReportedFinding]>
  /// One step per cause of open findings. Unlike `plan`, this always includes minor findings.
  package let problems: Once<[ReportedStep]>
  /// `problems` without explanations and alternatives.
  package let briefProblems: Once<[ReportedStep]>
  package let risks: Once<[ReportedRisk]>
  /// Everything that was checked, by kind and then in the order of the spec.
  package let subjects: Once<[ReportedSubject]>
  package var review: Once<ReviewContent>
  package var records: @Sendable () -> ReportedRecords
  /// The facts, estimates and derivations behind the result, by their keys in the JSON report.
  package var data: @Sendable (_ withFixes: Bool) -> [String: JSONSection]
  /// The advice, if the system has no architecture yet. `plan` then has only the findings on what
  /// the spec declares.
  package var advice: Once<ReportedAdvice>?
  /// The comparison with the alternatives to this design, if a review has any.
  package var options: ReportedOptions?

  package init(
    system: ReportedSystem, detail: Detail, knowledge: KnowledgeBase, isCompared: Bool,
    counts: FindingCounts, verdict: Once<ReportedVerdict>,
    requirements: Once<[ReportedRequirement]>, conflicts: Once<[ReportedConflict]>,
    context: Once<ReportedContext>, approach: Once<ReportedApproach>,
    recommendation: Once<ReportedRecommendation>, plan: Once<ReportedPlan>,
    target: Once<ReportedTarget?>,
    failures: Once<ReportedFailures>, figures: Once<ReportedFigures>, charts: Once<ReportedCharts>,
    evidence: ReportedEvidence, followUp: Once<ReportedFollowUp>, findings: Once<[ReportedFinding]>,
    problems: Once<[ReportedStep]>, briefProblems: Once<[ReportedStep]>,
    risks: Once<[ReportedRisk]>, subjects: Once<[ReportedSubject]>, review: Once<ReviewContent>,
    records: @escaping @Sendable () -> ReportedRecords,
    data: @escaping @Sendable (_ withFixes: Bool) -> [String: JSONSection]
  ) {
    (self.system, self.detail, self.knowledge) = (system, detail, knowledge)
    (self.isCompared, self.counts, self.verdict) = (isCompared, counts, verdict)
    (self.requirements, self.conflicts, self.context) = (requirements, conflicts, context)
    (self.approach, self.recommendation, self.plan) = (approach, recommendation, plan)
    (self.target, self.failures) = (target, failures)
    (self.figures, self.charts, self.evidence) = (figures, charts, evidence)
    (self.followUp, self.findings, self.problems) = (followUp, findings, problems)
    (self.briefProblems, self.risks, self.subjects) = (briefProblems, risks, subjects)
    (self.review, self.records, self.data) = (review, records, data)
  }

  package var isFull: Bool { detail == .full }

  /// The findings that are neither accepted nor in the baseline.
  package var openFindings: [ReportedFinding] { findings.value.filter(\.status.isOpen) }

  package var countsSentence: String {
    counts.sentence(with: isCompared ? findings.value.map(\.status) : nil)
  }
}

package struct ReportedSystem: Sendable {
  /// The system's name, as plain text.
  package let name: String

  package let file: SourceFile

  /// Whether the system was read from a spec rather than from deployment files.
  package let hasSpec: Bool
  /// Whether the result is the advice for a system that has no architecture.
  package var isProposal = false
  package var hasStores = true
  /// The date against which accepted risks were checked, as plain text.
  package let date: String?

  package init(
    name: String, file: SourceFile, hasSpec: Bool, date: String?
  ) {
    (self.name, self.file, self.hasSpec) = (name, file, hasSpec)
    self.date = date
  }
}
