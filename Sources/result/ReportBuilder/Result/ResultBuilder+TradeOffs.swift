import Design
import ReportModel
import SystemGraph

/// What the target design cannot guarantee, what it costs, and which designs lost.
extension ResultBuilder {
  var tradeOffs: ReportedTradeOffs {
    var tradeOffs = ReportedTradeOffs()
    (tradeOffs.limits, tradeOffs.hasStores) = (limits, !analysis.description.stores.isEmpty)
    guard let proposal else { return tradeOffs }
    tradeOffs.blueprints = BlueprintSections(proposal).tradeOffs
    // Show the cost breakdown only in a full report, or if the spec sets a budget.
    let hasBudget = proposal.target.source.description.constraints?.value.budget != nil
    guard isFull || hasBudget, let priced = proposal.priced else { return tradeOffs }
    let design = DesignTradeOffs(report, priced)
    (tradeOffs.costs, tradeOffs.costMethod) = design.costs
    tradeOffs.exampleDeployment = proposal.target.isVendorFree ? priced.deployment : nil
    if isFull { tradeOffs.candidates = design.candidates }
    return tradeOffs
  }

  private var limits: [String] {
    guard let sections else { return [] }
    guard report.isProposal else { return rejected(sections) + sections.revisit }
    let isNear = sections.target.growth?.breaksAt ?? .infinity <= Self.nearGrowth
    return DesignTradeOffs(report, sections).risks + (isFull || isNear ? sections.revisit : [])
  }

  /// The rejected designs. Those rejected for their price are listed only if the report shows
  /// prices.
  private func rejected(_ sections: TargetSections) -> [String] {
    let target = sections.target
    let showsPrice = isFull || target.source.description.asksForPrice
    return zip(target.alternatives, sections.rejected).filter { other, _ in
      showsPrice || !other.score.differsOnlyInPrice(from: target.score)
    }.map(\.1)
  }
}
