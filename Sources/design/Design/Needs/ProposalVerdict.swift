import Analysis
import Knowledge

/// What a proposal meets and what it leaves open. The headline, the table of needs, the review, the
/// checklist and the JSON all read this value.
package struct ProposalVerdict: Sendable {
  package struct Row: Sendable {
    package let need: StatedNeed
    package let answer: Answer
    /// Whether the need follows from the data or the team, instead of being stated.
    package var isImplied = false
    /// Whether the need was relaxed to resolve a conflict.
    package var isRelaxed = false
  }

  /// The overall result, from best to worst.
  package enum Status: String, Sendable {
    /// Every need is met, or the proposal says what to build to meet it.
    case complete
    /// A protocol is described only in prose, or the design does not address a requirement.
    case open
    /// The model checker left a check undecided.
    case incomplete
    /// A need is missed, or the design has a serious defect.
    case fallsShort = "falls-short"
  }

  package let rows: [Row]
  /// The operations and items that have an outline.
  package let outlined: [String]
  private let isUnfinished: Bool
  /// The outlined subjects that still need a decision from the user.
  package let undecided: [String]
  package let declined: [Declined]
  /// The findings to show as problems: those of high severity, and those on the user's own entries.
  package let findings: [Finding]
  /// The less severe findings on entries that the designer added, shown as implementation advice.
  package let advice: [Finding]
  /// The defects that no finding reports, as sentences.
  package let flaws: [String]
  package let undecidedChecks: Int
  /// Whether the analysis of the proposed design allows a report to approve it.
  private let isClear: Bool
  private let hasProducts: Bool
  private let dependsOnChoice: Bool

  init(_ target: TargetDesign) {
    let open = target.unexplainedFindings
    let isShown = { (finding: Finding) in
      finding.rule.severity >= .high || target.isUsers(finding.subject)
    }
    hasProducts = target.noProductReason == nil
    dependsOnChoice = target.settled != nil
    findings = open.filter(isShown)
    advice = open.filter { !isShown($0) }
    rows = NeedsTable(target: target, findings: findings).rows
    var seen: Set<String> = []
    outlined =
      target.score.outlines.filter { !$0.recipe.isEmpty }.map(\.subject).filter {
        seen.insert($0).inserted
      }
      + target.blueprints.filter { $0.fit == .outline }.map(\.name)
    let outlines = target.score.outlines
    undecided = outlined.filter { name in
      let own = outlines.filter { $0.subject == name }
      return own.isEmpty || own.contains { $0.outline?.decisions.isEmpty == false }
    }
    declined = target.declined
    flaws = target.score.flaws.filter { !$0.isFinding }.map(\.text)
    let verdict = Verdict(target.analysis)
    isUnfinished = target.source.description.isUnfinished
    (undecidedChecks, isClear) = (verdict.undecidedChecks, verdict.isClear)
  }

  package func count(_ status: Answer.Status) -> Int { rows.count { $0.answer.status == status } }

  package var status: Status {
    if isUnfinished { return .incomplete }
    if count(.missed) > 0 || !flaws.isEmpty
      || findings.contains(where: { $0.rule.severity >= .high && !$0.isPresumed })
    {
      return .fallsShort
    }
    if undecidedChecks > 0 { return .incomplete }
    let isDesigned =
      hasProducts && !dependsOnChoice && outlined.isEmpty && declined.isEmpty
      && count(.notDesigned) == 0
    return isDesigned && isClear && findings.isEmpty ? .complete : .open
  }
}
