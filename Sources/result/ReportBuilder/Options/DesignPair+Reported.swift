import Design
import Markup
import ReportModel
import TextFormatting

extension DesignPair {
  package var reported: ReportedComparison {
    var options = OptionComparison([old, new], names: [titles.old, titles.new]).reported
    if isSameSpec { options.caveats = [] }
    return ReportedComparison(
      old: reported(old, titles.old), new: reported(new, titles.new), options: options)
  }

  private func reported(_ design: ComparedDesign, _ title: String) -> ReportedComparison.Design {
    .init(
      title: title.trimmingPrefix("the ") + (design.isProposal && !isSameSpec ? " (proposed)" : ""),
      isProposal: design.isProposal, stores: design.stores,
      requirements: design.requirements.map { ($0.subject, $0.key, $0.status) },
      problems: design.problems, latencies: design.latencies,
      cost: design.isPriced ? design.cost.json : .null)
  }
}
