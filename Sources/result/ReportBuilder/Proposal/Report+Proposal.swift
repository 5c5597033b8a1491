import Analysis
import Design
import Evidence
import Parallel
import ReportModel

extension Report {
  /// Whether the report proposes an architecture for a system that has none.
  package var isProposal: Bool { describesTarget && target?.isProposal == true }

  /// The ordinary report on the spec that a proposal writes; `nil` if the design is no proposal.
  func proposing(_ design: TargetDesign) -> Report? {
    guard design.isProposal else { return nil }
    var report = Report(design.analysis, evidence: evidence)
    (report.lazyTarget, report.lazyDeployment, report.sourceName) = (
      lazyTarget, lazyDeployment, sourceName
    )
    report.lazyApproach = Once { ApproachText(design.approach, of: design.analysis) }
    report.lazyVerdict = Once { design.verdict }
    if design.isChanged {
      report.sourceMap = SourceMap(from: design.analysis.facts.file, to: analysis.facts.file)
    }
    report.analysis = design.settlingClashes(of: design.analysis)
    return report
  }

  /// Turns the analysis, its plan and its target into the plain values that all renderers use.
  ///
  /// - Parameter triage: The comparison of the findings with a baseline, if there is one.
  package func result(_ detail: ReportResult.Detail = .data, triage: Triage? = nil) -> ReportResult
  {
    let builder = ResultBuilder(self, detail: detail, fixesFindings: !isProposal)
    let result = builder.result(triage: triage)
    return isProposal ? ProposalPresenter(builder)?.presenting(result) ?? result : result
  }

  /// The report on the spec as written, beside the report on its proposal; `nil` if it has none.
  package var besideProposal: Report? {
    guard let design = target, design.isProposal else { return nil }
    var report = self
    report.analysis = design.settlingClashes(of: analysis)
    return report
  }

  /// The recommendations to benchmark: the decisions of a proposal, or else the plan.
  package var recommendations: Recommendations {
    guard let target, target.isProposal else { return plannedRecommendations }
    return Recommendations(target.analysis, decisions: target.approach.leading)
  }

  /// The proposal that `simulate` runs: the vendor-free design, unless the spec names a product.
  package var simulatedProposal: Analysis? {
    guard let target, target.isProposal else { return nil }
    return (target.source.description.namesProduct ? nil : target.reference?.analysis)
      ?? target.analysis
  }
}

extension TargetDesign {
  /// The verdict on the target spec. A requirement that was relaxed to obtain it is not met.
  package var verdict: Verdict {
    Verdict(
      analysis, relaxing: relaxed.map { .init(name: $0.result.key, subject: $0.result.owner ?? "") }
    )
  }

  /// Marks the side of each conflict that this design gives up.
  fileprivate func settlingClashes(of analysis: Analysis) -> Analysis {
    guard isChanged else { return analysis }
    return analysis.settlingClashes { name in
      score.shortfalls.filter { $0.subject == name }.map(\.requirement)
        + relaxed.map(\.result).filter { [nil, name].contains($0.owner) }.map(\.key)
    }
  }
}
