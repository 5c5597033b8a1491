import Algorithms
import Markup
import ReportModel

/// Next Steps: what to decide, what was not checked, the questions and a drill.
extension MarkdownReport {
  func addNextSteps(to view: inout TemplateParts) {
    let next = result.followUp.value
    if let instruction = next.instruction {
      view["next"] = TemplateParts.list([instruction])
      return
    }
    let questions = next.questions.prefix(limit(ReportedFollowUp.questionLimit))
    var lines: [String?] = [
      decisionsToMake,
      next.unsettled.map {
        let action =
          "Complete the spec, or accept the risk as `dsdesign explain \($0.riskID)` describes."
        return (["**Not verified:** \(names($0.names, limit: 5))."] + $0.reasons + [action]).joined(
          separator: " ")
      },
    ]
    lines += next.unchecked.map { "**Not checked:** \($0)." } + [next.coverage]
    lines += questions.map(Optional.some)
    lines += [
      isFull ? omission(next.questions.count - questions.count, "question") : nil,
      next.drills.isEmpty
        ? nil : "**Test in staging:** \(next.drills.joined(separator: ". Also ")).",
    ]
    lines += [next.command, reading]
    let all = lines.compactMap(\.self)
    view["next"] = TemplateParts.list(
      all.isEmpty ? ["Go through `dsdesign checklist` before the next topology change."] : all)
  }

  private var decisionsToMake: String? {
    let conflicts = result.conflicts.value
    let steps = Set(conflicts.compactMap(\.step)).sorted().map { $0 - 1 }
    return conflicts.isEmpty
      ? nil
      : "Choose an option \(steps.isEmpty ? "under *Context Assessment*" : "in \(Phrasing.steps(steps))")."
  }

  /// A sentence that suggests `dsdesign explain` commands for the report's first decisions.
  private var reading: String? {
    let recommendation = result.recommendation.value
    let commands = recommendation.kept.compactMap(\.page).uniqued().prefix(2).map {
      "`dsdesign explain \($0)`"
    }
    return !recommendation.explainsDecisions || commands.isEmpty
      ? nil : "To learn more, run \(Phrasing.joined(Array(commands)))."
  }
}
