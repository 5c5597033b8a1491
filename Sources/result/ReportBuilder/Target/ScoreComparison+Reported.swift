import Design
import Markup
import ReportModel
import TextFormatting

extension ScoreComparison {
  package var reported: ReportedComparison {
    var options = OptionComparison([old, new], names: [titles.old, titles.new]).reported
    // If both designs come from one spec, use the designer's own ranking, so that the verdict
    // explains the designer's choice.
    if isSameSpec {
      options.preferred = ranking.map { $0.preferred == .old ? 0 : 1 }
      (options.verdict, options.caveats) = (verdict, [])
    }
    return ReportedComparison(
      old: reported(old, titles.old), new: reported(new, titles.new), options: options)
  }

  private func reported(_ design: ScoredDesign, _ title: String) -> ReportedComparison.Design {
    .init(
      title: title.trimmingPrefix("the ") + (design.isProposal && !isSameSpec ? " (proposed)" : ""),
      isProposal: design.isProposal, stores: design.stores,
      requirements: design.requirements.map { ($0.subject, $0.key, .init($0.status)) },
      problems: design.problems, latencies: design.latencies,
      score: design.score.json)
  }

  private var verdict: String {
    guard let (side, rejectionReason) = ranking else {
      return "**The score prefers neither design.**"
    }
    let (better, worse) = side == .old ? (titles.old, titles.new) : (titles.new, titles.old)
    let reason =
      rejectionReason.isEmpty
      ? "" : " \(English.capitalized(worse)) ranks lower. \(rejectionReason)"
    return "**The score prefers \(better).**" + reason
  }
}
