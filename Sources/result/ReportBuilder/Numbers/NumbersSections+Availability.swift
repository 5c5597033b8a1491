import Analysis
import Markup
import TextFormatting

extension NumbersSections {
  /// The calculation behind each missed availability SLO.
  package var availability: [String] {
    var seen: Set<String> = []
    return analysis.operations.enumerated().compactMap { index, analysed -> String? in
      guard numbers.operations.indices.contains(index),
        let target = analysed.availabilityTarget,
        let estimate = numbers.operations[index].availability, analysed.violates(.availability)
      else { return nil }
      let factors = numbers.operations[index].factors.filter { $0.minutesPerMonth >= 0.05 }
      guard let worst = factors.first else { return nil }
      let shown = factors.prefix(5)
      // Combine the unlisted availabilities into one factor, so that the printed factors multiply
      // to the estimate.
      let rest = estimate.availability / shown.reduce(1) { $0 * $1.availability }
      let product =
        shown.map {
          "\(NumberText.percent($0.availability)) \(MarkdownText.code($0.name))\($0.isStated ? " (specified)" : "")"
        } + (rest < 0.999_999_5 ? ["\(NumberText.percent(rest)) for everything else"] : [])
      let text =
        "has an availability SLO of \(NumberText.percent(target)). The estimate multiplies the availability of every required component: \(product.joined(separator: " × ")) = \(NumberText.percent(estimate.availability)). That is \(Self.minutes(estimate.minutesPerMonth)) of downtime per month, against an error budget of \(Self.minutes((1 - target) * 43_830)). \(MarkdownText.code(worst.name)) causes the most downtime (\(Self.minutes(worst.minutesPerMonth)))."
      let name = MarkdownText.code(analysed.subject.name)
      return seen.insert(text).inserted ? "\(name) \(text)" : nil
    }.prefix(6).map(\.self)
  }
}
