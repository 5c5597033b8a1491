import Algorithms
import Analysis
import Knowledge
import Markup
import Reporting

/// The half-page summary for decision makers.
struct SummarySection {
  let builder: ReviewBuilder
  /// The number of gaps that the team has found in the checklist, and that nobody owns.
  let checklistGaps: Int

  private static let riskLimit = 3
  private static let askLimit = 3
  private static let missLimit = 3

  private var analysis: Analysis { builder.analysis }

  private var proposal: TargetSections? {
    builder.report.isProposal ? builder.design?.sections : nil
  }

  var summary: Review.Summary {
    let (verdict, conditions, caveats) = (verdict, conditions, caveats)
    let more = builder.proposalCount - Self.askLimit
    return .init(
      recommendation: ([verdict] + conditions + [caveats].compactMap(\.self))
        .joined(separator: " "), verdict: verdict, conditions: conditions.map { .init($0) },
      caveats: caveats, purpose: ContextParagraph(analysis: analysis).purpose,
      requirements: builder.report.isProposal
        ? nil : RequirementTable(builder.report).markdown(isFull: builder.isFull), risks: risks,
      missed: missed,
      asks: DecisionRecords(builder: builder).proposals(limit: Self.askLimit),
      furtherAsks: more > 0 ? "\(Phrasing.count(more, "more decision"))." : nil, work: work)
  }

  private var verdict: String {
    if let proposal { return proposal.verdict(withPrice: builder.isFull || proposal.isPriceWanted) }
    let advice =
      switch builder.report.verdict.status {
      case .notReady: "**Do not approve as specified.**"
      case .incomplete: "**Incomplete.** A requirement or a part of the system is undecided."
      case .toVerify: "**Approve only after verification.**"
      case .atRisk: "**Approve only if a named owner accepts what is at risk.**"
      case .nothingSerious, .nothingFound:
        conditions.isEmpty ? "**Approve.**" : "**Approve with conditions.**"
      }
    return ([advice, builder.report.headlineCounts] + builder.report.verdict.reasons)
      .joined(separator: " ")
  }

  private func conditions(of proposal: TargetSections) -> [String] {
    guard proposal.target.obstacles.isEmpty else { return [] }
    let shortfalls = DesignTradeOffs(builder.report, proposal).shortfalls.count
    let assumptions = proposal.assumptions.count
    let verdict = proposal.target.verdict
    let (outlined, undesigned) = (verdict?.outlined ?? [], verdict?.count(.notDesigned) ?? 0)
    return [
      verdict?.undecidedChecks ?? 0 == 0
        ? nil : "Complete the analysis: `dsdesign verify` on the target spec names each limit.",
      outlined.isEmpty
        ? nil
        : "Make the decisions for \(builder.names(outlined, limit: 6)), and review the result.",
      undesigned == 0
        ? nil
        : "Design the \(undesigned == 1 ? "need that is" : "\(undesigned) needs that are") not shown to be met, or drop \(undesigned == 1 ? "it" : "them").",
      shortfalls == 0
        ? nil
        : "Have a named owner accept \(shortfalls == 1 ? "the" : "each") shortfall, or change the requirement behind it.",
      assumptions == 0
        ? nil
        : "Confirm the \(assumptions == 1 ? "assumption" : "\(assumptions) assumptions") under *Next Steps*.",
    ].compactMap(\.self)
  }

  private var conditions: [String] {
    let gaps =
      "Close the \(Phrasing.count(checklistGaps, "gap")) in the failure checklist, or name an owner for each."
    return (proposal.map(conditions(of:)) ?? findingConditions) + (checklistGaps > 0 ? [gaps] : [])
  }

  private var findingConditions: [String] {
    let groups = builder.numbering.entries
    func condition(_ matches: (FindingSummary.Entry) -> Bool, _ text: (String, Bool) -> String)
      -> String?
    {
      let all = groups.indices.filter { matches(groups[$0]) }
      guard !all.isEmpty else { return nil }
      let shown = all.filter { $0 < ReviewBuilder.rowLimit }
      let more = all.count > shown.count ? ["the others of that kind in the JSON report"] : []
      let ids = (shown.isEmpty ? [] : [Numbering.list("F", shown)]) + more
      return text(ids.joined(separator: ", plus "), all.count == 1)
    }
    func isSerious(_ entry: FindingSummary.Entry) -> Bool {
      entry.severity >= .high && !entry.first.rule.isAnalysisGap
    }
    let fix = condition({ isSerious($0) && !$0.first.isPresumed }) { ids, isOne in
      "Fix \(ids), or have a named owner accept \(isOne ? "the" : "each") risk."
    }
    let verify = condition({ isSerious($0) && $0.first.isPresumed }) { ids, isOne in
      isOne
        ? "Check \(ids) against the code. If the safeguard exists, declare it in the spec; if not, implement it."
        : "Check \(ids) against the code. If a safeguard exists, declare it in the spec; if not, implement it."
    }
    let complete = condition({ $0.first.rule.isAnalysisGap && $0.severity >= .medium }) { ids, _ in
      "Resolve \(ids), so that the whole system can be analyzed, and repeat this review."
    }
    let schedule = condition({ $0.severity == .medium && !$0.first.rule.isAnalysisGap }) {
      ids, isOne in
      "Schedule the \(isOne ? "fix" : "fixes") for \(ids)."
    }
    return [fix, verify, complete, schedule].compactMap(\.self)
      + builder.report.blueprintMisses.map {
        "\($0) Have a named owner accept that, or change the requirement."
      }
  }

  private var caveats: String? {
    if let proposal {
      return proposal.target.obstacles.isEmpty
        ? "The spec has no architecture yet, so everything in this review is still to be built."
        : "There is no design to approve."
    }
    let count = QuestionsSection(builder: builder).seriousCount
    let isBlocked = !builder.report.verdict.needsScope
    let hasSerious = analysis.findings.contains { !$0.isAccepted && $0.rule.severity >= .high }
    let questions =
      "At least \(Phrasing.count(count, "open question")) could reveal \(hasSerious ? "another" : "a") high-severity or critical finding, depending on the answer."
    let parts = [
      count == 0 ? nil : questions, isBlocked ? nil : AnalysisScope(builder.report).text,
    ]
    .compactMap(\.self)
    return parts.isEmpty ? nil : parts.joined(separator: " ")
  }

  private var risks: [Review.Line] {
    let top = builder.presented.enumerated().filter {
      $0.element.severity >= .medium && !$0.element.first.rule.isAnalysisGap
    }
    return top.prefix(Self.riskLimit).map {
      .init("**\(Numbering.findingID($0.offset)).** \($0.element.summaryLine)")
    }
  }

  /// Lists the SLOs that are not met.
  private var missed: String? {
    let results = analysis.requirements.all.filter {
      $0.isStated && $0.checked.status == .notMet && [.latency, .availability].contains($0.kind)
    }
    let groups = results.groups(by: \.checked.reason)
    let texts = groups.prefix(Self.missLimit).map {
      "For the \($0[0].kind.rawValue) of \(builder.names($0.map(\.subject.name), limit: 3)), \($0[0].checked.reason)."
    }
    let more = groups.dropFirst(Self.missLimit).joined().map(\.subject.name).uniqued(on: \.self)
    let rest = "The estimates also show missed SLOs for \(builder.names(more, limit: 3))."
    return groups.isEmpty ? nil : (texts + (more.isEmpty ? [] : [rest])).joined(separator: " ")
  }

  private var work: String {
    let decisions = builder.proposalCount
    if let proposal {
      guard proposal.target.obstacles.isEmpty else { return "Decide what to relax." }
      return decisions == 0
        ? "Decide on the proposal."
        : "Decide on \(Numbering.list("D", Array(0..<decisions))), under *Decisions*."
    }
    let phases = PlanPhases(builder: builder).phases
    guard !phases.isEmpty else {
      guard builder.report.blueprintMisses.isEmpty else { return "Decide on the missed needs." }
      if builder.report.verdict.isClear { return "The design needs no changes." }
      return builder.report.verdict.status == .incomplete
        ? "Complete the analysis, and repeat this review." : "Decide on what the verdict names."
    }
    let steps = Phrasing.count(phases.reduce(0) { $0 + $1.steps.count }, "step")
    let plan = "a plan of \(steps)" + (phases.count > 1 ? " in \(phases.count) phases" : "")
    return decisions == 0
      ? "Agree on \(plan)."
      : "Decide on \(Phrasing.count(decisions, "proposal")), and agree on \(plan)."
  }
}
