import Design
import ReportModel

/// Which designs lost against the target design, and how far it scales.
extension ResultBuilder {
  var tradeOffs: ReportedTradeOffs {
    var tradeOffs = ReportedTradeOffs()
    tradeOffs.limits = sections.map { rejected($0) + $0.revisit } ?? []
    tradeOffs.hasStores = !analysis.description.stores.isEmpty
    return tradeOffs
  }

  /// The rejected designs. Those rejected for their price are listed only if the report shows
  /// prices.
  private func rejected(_ sections: TargetSections) -> [String] {
    let target = sections.target
    let showsPrice = isFull || target.source.description.constraints?.value.budget != nil
    return zip(target.alternatives, sections.rejected).filter { other, _ in
      showsPrice || !other.score.differsOnlyInPrice(from: target.score)
    }.map(\.1)
  }
}
