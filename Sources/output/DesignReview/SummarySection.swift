import MarkdownReports
import Markup
import Parallel
import ReportModel
import SystemModel

/// The half-page summary for decision makers.
struct SummarySection {
  let result: ReportResult
  let checklist: Review.Checklist?
  let checklistWork: ChecklistWork

  private static let riskLimit = 3

  private var gaps: [Review.Checklist.Gap] { checklistWork.added }
  private var unanswered: Int { checklist?.unanswered ?? 0 }
  private var content: ReviewContent { result.review.value }
  private var stepCount: Int {
    result.plan.value.steps.count + (result.advice?.value.steps.count ?? 0)
  }

  var summary: Review.Summary {
    let (verdict, conditions) = (verdict, conditions)
    let details = content.details
    return .init(
      recommendation: Once {
        ([verdict] + conditions + [details.value.caveats].compactMap(\.self)).joined(separator: " ")
      }, verdict: verdict, conditions: conditions.map { .init($0) },
      caveats: Once { details.value.caveats }, purpose: Once { details.value.purpose },
      requirements: Once { MarkdownReport(result).requirements },
      risks: Once { risks }, missed: Once { details.value.missed }, work: work)
  }

  /// The recommendation on approval, such as "Do not approve yet", followed by its reason.
  private var verdict: String {
    let work =
      gaps.first.map {
        " The checklist adds \(Phrasing.count(gaps.count, "step")), starting with: \($0.answer)"
      } ?? ""
    let count = checklist?.withoutEvidence ?? 0
    let unsupported =
      count == 0
      ? ""
      : " \(Phrasing.count(count, "checklist answer")) \(count == 1 ? "has" : "have") no evidence."
    return "**\(decision).** \(reason)\(work)\(unsupported)"
  }

  /// The reason for the verdict, which is normally the report's headline. If all compared options
  /// share the top problem, it describes a problem specific to the chosen option instead.
  private var reason: String {
    let steps = result.plan.value.steps.filter { $0.severity >= .medium }
    guard let options = result.options, let first = steps.first, options.isShared(first) else {
      return result.verdict.value.headline.value.markdown(emphasis: "")
    }
    return steps.first { !options.isShared($0) }.map {
      "The chosen option has a problem of its own, besides the shared ones. \($0.impact ?? $0.headline)"
    } ?? "The remaining problems are those that all options share."
  }

  private var decision: String {
    switch result.verdict.value.status {
    case .notReady: return "Do not approve as specified"
    case .incomplete: return "Do not approve yet"
    case .recommended: return "Adopt this approach, and have its design checked"
    case .toVerify: return "Approve only after verification"
    case .atRisk: return "Approve only if a named owner accepts what is at risk"
    case .nothingSerious, .nothingFound: break
    }
    let risks = result.risks.value
    if risks.contains(where: \.lacksOwner) {
      return "Approve only if a named owner accepts each risk"
    }
    let terms =
      (conditions.isEmpty ? [] : ["conditions"])
      + (risks.contains { $0.acceptance?.isExpired == false } ? ["accepted risks"] : [])
    return terms.isEmpty ? "Approve" : "Approve with \(Phrasing.joined(terms))"
  }

  private var conditions: [String] {
    let risks = result.risks.value
    let unowned = risks.indices.filter { risks[$0].lacksOwner }
    let owners = unowned.first.map {
      "Name an owner for \(ShortID.list("R", unowned)) under `accepted_risks`, as in \(MarkdownText.code("{rule: \(risks[$0].id), subject: \(risks[$0].subject), owner: NAME}"))."
    }
    let (all, unscheduled) = (checklistWork.steps(), checklistWork.steps { !$0.isScheduled })
    let work =
      "Close the checklist's gaps (\(ShortID.steps(all)))."
      + (unscheduled.isEmpty
        ? ""
        : " Set an owner and a future date for \(unscheduled == all ? "each" : ShortID.steps(unscheduled)).")
    let dismissed = checklist?.dismissedWithoutReason ?? 0
    let reasons =
      "Give a reason for the \(Phrasing.count(dismissed, "answer")) of \"not applicable\" in the checklist, as a `note`."
    let questions =
      "Answer the \(Phrasing.count(unanswered, "open question")) of the failure checklist, with `dsdesign checklist`."
    return content.conditions
      + [
        owners, all.isEmpty ? nil : work, dismissed == 0 ? nil : reasons,
        unanswered == 0 ? nil : questions,
      ].compactMap(\.self)
  }

  private var risks: [Review.Line] {
    let top = result.problems.value.filter {
      $0.severity >= .medium && !$0.findings[0].rule.isAnalysisGap
    }
    return top.prefix(Self.riskLimit).map {
      .init("**\(ShortID.finding($0.number - 1)).** \($0.summaryLine)")
    }
  }

  private var work: String {
    let count = stepCount + gaps.count
    guard count == 0 else { return "Agree on a plan of \(Phrasing.count(count, "step"))." }
    return result.verdict.value.isApproved && conditions.count == min(unanswered, 1)
      ? "The design needs no changes." : "Decide on what the verdict names."
  }
}
