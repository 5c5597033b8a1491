import Analysis
import Design
import ReportModel

/// Builds the approach, the recommendation and the summary of the target.
extension ResultBuilder {
  var approach: ReportedApproach {
    ReportedApproach(decisions: report.approach.approach.decisions.map(report.approach.reported))
  }

  var recommendation: ReportedRecommendation {
    let table = DecisionTable(report, steps: steps, isFull: isFull)
    let explains = isFull || report.steps.major.isEmpty
    // The operations table describes the target design. Omit the table for an existing system if
    // the plan changes that system, because the table would not match the system as it is today.
    let described = report.target.flatMap {
      explains && !$0.isChanged ? $0 : nil
    }
    return ReportedRecommendation(
      summary: PlanText(report).recommendation(steps),
      changes: table.rows,
      kept: report.approach.explained.filter { !table.changes($0) }.map(report.approach.reported),
      explainsDecisions: explains,
      operations: described.flatMap {
        OperationDesign.table($0.analysis, limit: limit(8))
      }, dataFlow: .dataFlow(of: analysis, marking: report.steps.major))
  }

  var target: ReportedTarget? {
    sections.map { sections in
      var target = ReportedTarget(summary: sections.summary)
      let migration = sections.target.migration
      target.blueprints = BlueprintSections(sections.target, file: report.fileArguments).approach
      (target.migration, target.migrationQuestion) = (migration.phases, migration.question)
      return target
    }
  }
}
