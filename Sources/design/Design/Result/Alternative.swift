import Analysis
import SystemGraph
import TextFormatting

/// A complete design that the search weighed and did not choose.
package struct Alternative: Sendable {
  /// How it differs from the winner, as a noun phrase.
  package let summary: String
  /// The winner's store that it changes; empty if it changes only a pattern.
  package let store: String
  /// The IDs of the topics and options in which it differs, with their subjects.
  package let options: [(topic: String, option: String, subject: String)]
  package let score: Score
  /// Why it lost.
  package let reason: String
  /// Its analysis, which may lack the model checker's results.
  package let analysis: Analysis

  /// The most alternatives that a design keeps.
  private static let limit = 8

  /// For each kind of difference from the winning design, the best of the candidates that differ
  /// least. Those that meet a requirement which the winner misses come first. The rest are ordered
  /// by how little they differ, with those cheaper than the winner first in a tie.
  ///
  /// - Parameter others: The other candidates, each with its score after model checking, if any.
  static func all(
    _ others: [(Candidate, Score?)], losingTo winner: Candidate, checked: Score,
    _ input: DesignInput
  ) -> [Alternative] {
    var best: [String: (alternative: Alternative, distance: Int)] = [:]
    var kinds: [String] = []
    for index in Score.ranking(others.map(\.0.score)) {
      let (other, ownCheck) = others[index]
      let difference = Difference(other, from: winner, input)
      // Compare like with like: either both scores include model checking, or neither does.
      let (score, against) = ownCheck.map { ($0, checked) } ?? (other.score, winner.score)
      guard difference.size > 0, difference.size < best[difference.kind]?.distance ?? .max,
        !score.isBetter(than: against)
      else { continue }
      let shown = ownCheck ?? score.assuming(checked, before: winner.score)
      // Detect whether a fix changed the winner's price, since the reason must match the prices
      // shown.
      let isRepriced = checked.cost.total != against.cost.total
      let alternative = Alternative(
        summary: English.capitalized(difference.text), store: difference.replaced ?? "",
        options: difference.choices.map { ($0.topic, $0.id, $0.subject) },
        score: shown,
        reason: (isRepriced
          ? shown.rejectionReason(preferring: checked) : score.rejectionReason(preferring: against))
          ?? "",
        analysis: other.analysis)
      // Keep a design that moves items to a separate store, or that breaks a constraint, only if it
      // meets a requirement that the winner misses.
      let isPlain = other.sketch.broken.isEmpty && !difference.isSplit
      // A product can belong to two archetypes, which would list the same alternative twice.
      let isRepeat = best.contains {
        $0.key != difference.kind && $0.value.alternative.reason == alternative.reason
          && $0.value.alternative.products == alternative.products
      }
      guard isPlain || alternative.meets(missedBy: winner.score) != nil, !isRepeat,
        !alternative.reason.isEmpty
      else { continue }
      if best.updateValue((alternative, difference.size), forKey: difference.kind) == nil {
        kinds.append(difference.kind)
      }
    }
    func interest(_ entry: (alternative: Alternative, distance: Int)) -> Int {
      let score = entry.alternative.score
      if entry.alternative.meets(missedBy: winner.score) != nil { return 0 }
      let isSimpler = score.cost.ownership < winner.score.cost.ownership
      return 2 * entry.distance - (isSimpler ? 1 : 0)
    }
    return kinds.map { best[$0]! }.sorted { interest($0) < interest($1) }.prefix(limit).map(
      \.alternative)
  }

  private var products: [String?] { analysis.facts.graph.stores.map(\.product?.id) }

  /// A requirement that this design meets and another one misses.
  package func meets(missedBy other: Score) -> Shortfall? {
    other.shortfalls.first { $0.size > 0 && score.meets($0.requirement) }
  }
}

extension Alternative {
  /// The best products, if the design keeps its vendor-free stores because of their defect.
  init(_ design: TargetDesign, rejectedFor defect: String) {
    self.init(
      summary: English.list(unique(design.stores.map(\.product))), store: "", options: [],
      score: design.score, reason: defect, analysis: design.analysis)
  }
}
