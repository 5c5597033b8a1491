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
      // Only a full report or a proposal gives the number of omitted questions. A proposal needs
      // the count because its questions are assumptions that the user must confirm.
      isProposal || isFull ? omission(next.questions.count - questions.count, "question") : nil,
      // Each step of a proposal has its own test.
      next.drills.isEmpty || isTerse
        ? nil : "**Test in staging:** \(next.drills.joined(separator: ". Also ")).",
    ]
    lines += (result.target.value?.skillGaps ?? []).map(Optional.some) + [next.command, reading]
    let all = lines.compactMap(\.self)
    view["next"] = TemplateParts.list(
      all.isEmpty ? ["Go through `dsdesign checklist` before the next topology change."] : all)
  }

  private var decisionsToMake: String? {
    let (conflicts, outlined) = (result.conflicts.value, result.followUp.value.outlined)
    let steps = Set(conflicts.compactMap(\.step)).sorted().map { $0 - 1 }
    let sentences = [
      conflicts.isEmpty || isTerse
        ? nil
        : "Choose an option \(steps.isEmpty ? "under *Context Assessment*" : "in \(Phrasing.steps(steps))").",
      outlined.isEmpty || !isFull
        ? nil : "Make the decisions that the steps list for \(names(outlined, limit: 8)).",
    ].compactMap(\.self)
    return sentences.isEmpty ? nil : sentences.joined(separator: " ")
  }

  /// A sentence that suggests `dsdesign explain` commands for the report's first decisions.
  private var reading: String? {
    let recommendation = result.recommendation.value
    let commands = recommendation.kept.compactMap(\.page).uniqued().prefix(2).map {
      "`dsdesign explain \($0)`"
    }
    return !recommendation.explainsDecisions || isTerse || commands.isEmpty
      ? nil : "To learn more, run \(Phrasing.joined(Array(commands)))."
  }
}
