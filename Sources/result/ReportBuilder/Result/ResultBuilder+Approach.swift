import Analysis
import Design
import ReportModel

/// Builds the approach, the recommendation and the summary of the target.
extension ResultBuilder {
  var approach: ReportedApproach {
    let text = report.approach
    var approach = ReportedApproach(decisions: text.approach.decisions.map(text.reported))
    guard let target = proposal?.target.presented else { return approach }
    approach.stores = target.stores.map(text.reported)
    (approach.hasProducts, approach.unneeded) = (target.noProductReason == nil, text.unneeded)
    return approach
  }

  var recommendation: ReportedRecommendation {
    let table = DecisionTable(report, steps: steps, isFull: isFull)
    let explains = isFull || report.isProposal || report.steps.major.isEmpty
    // The operations table describes the target design. Omit the table for an existing system if
    // the plan changes that system, because the table would not match the system as it is today.
    let described = report.target.flatMap {
      explains && (report.isProposal || !$0.isChanged) ? $0 : nil
    }
    return ReportedRecommendation(
      summary: report.isProposal ? nil : PlanText(report).recommendation(steps),
      changes: table.rows,
      kept: report.approach.explained.filter { !table.changes($0) }.map(report.approach.reported),
      explainsDecisions: explains,
      operations: described.flatMap {
        OperationDesign.table($0, limit: report.isProposal ? 100 : limit(8))
      }, dataFlow: .dataFlow(of: analysis, marking: report.isProposal ? [] : report.steps.major))
  }

  var target: ReportedTarget? {
    sections.map { sections in
      let design = sections.target
      var target = ReportedTarget(
        summary: sections.summary, isImpossible: design.isProposal && !design.obstacles.isEmpty)
      (target.blueprints, target.storeSteps) = (
        BlueprintSections(sections).approach, sections.storeSteps
      )
      (target.migration, target.migrationQuestion) = (design.migration, design.migrationQuestion)
      target.skillGaps = sections.skillGaps
      return target
    }
  }
}
