import Analysis
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import TextFormatting

/// Chooses the products and their layouts, and explains why the other candidates lost.
enum DeploymentSearch {
  private typealias Finalist = (design: TargetDesign, candidate: Candidate)

  /// The maximum number of candidates to model check. A further candidate is checked only if the
  /// earlier ones have problems.
  private static let finalistLimit = 3

  /// Completes the design, and retries without any option that adds a defective operation or item.
  static func design(_ input: DesignInput) -> TargetDesign {
    var input = input
    var design = complete(input)
    while let choice = design.defectiveChoice, input.withheld.count < finalistLimit {
      input.withheld.insert([choice.id, choice.subject])
      let next = complete(input)
      guard next.obstacles.isEmpty else { break }
      design = next
    }
    // The search knows only the catalog's layouts, and a checked fix can go beyond them.
    if design.obstacles.isEmpty, design.openFindings.contains(where: { $0.rule.severity >= .high })
    {
      design.apply(design.ownPlan(changesLayouts: true))
    }
    return design
  }

  private static func complete(_ input: DesignInput) -> TargetDesign {
    var search = Search(input, from: input.start)
    search.searchSubsystems()
    search.mergeStores()
    search.repairSimplest()
    let finalists = finalists(of: search, input)
    guard let best = Score.ranking(finalists.map(\.design.score)).first else {
      var failed = TargetDesign(analysis: input.analysis)
      failed.obstacles =
        search.obstacles.isEmpty
        ? ["None of its options completes this spec, so declare the stores yourself."]
        : search.obstacles
      return failed
    }
    return explained(finalists[best], among: finalists, search, input)
  }

  private static func finalists(of search: Search, _ input: DesignInput) -> [Finalist] {
    var finalists: [Finalist] = []
    let simplest = search.simplest
    for index in unique(search.ranking.prefix(finalistLimit) + [simplest].compactMap(\.self)) {
      let candidate = search.candidates[index]
      // Model checking can only worsen a score, so skip candidates that already cannot win. Still
      // check the candidate whose stores are closest to the defaults, because fixing one of its
      // settings can make it win.
      let isRepairable =
        index == simplest && !candidate.score.flaws.contains { $0.kind == .overloaded }
      guard
        isRepairable || finalists.allSatisfy({ candidate.score.isBetter(than: $0.design.score) }),
        let design = TargetDesign(candidate, input)
      else { continue }
      finalists.append((design.repaired(), candidate))
    }
    return finalists
  }

  /// Adds the alternatives, the reason for each store and the growth limit.
  private static func explained(
    _ best: Finalist, among finalists: [Finalist], _ search: Search, _ input: DesignInput
  ) -> TargetDesign {
    var (design, winner) = best
    let checked = finalists.map { ($0.candidate.sketch.tree, $0.design.score) }
    let others = search.candidates.filter { $0.sketch.tree != winner.sketch.tree }.map { other in
      (other, checked.first { $0.0 == other.sketch.tree }?.1)
    }
    design.alternatives = Alternative.all(others, losingTo: winner, checked: design.score, input)
    let rivals = others.map { ($0, $1 ?? $0.score) }
    let ranked = Score.ranking(rivals.map(\.1)).map { rivals[$0] }
    for index in design.stores.indices {
      let nonDefault = design.score.nonDefaultStores.first { $0.store == design.stores[index].name }
      design.stores[index].justification = nonDefault?.reason(in: design, ranked, input)
      if nonDefault?.dependsOnSize == true,
        input.tree["stores"][design.stores[index].name]["product"] == nil,
        let items = codes(
          design.stores[index].items.filter { input.guessesSize(of: $0, in: winner.sketch) })
      {
        design.stores[index].notes.append(
          "**This product was chosen for the assumed size of \(items).** State the `size`, because a relational database may be enough."
        )
      }
    }
    // Estimate no growth limit if the spec uses blueprints, because the capacity model does not
    // know their limits.
    if input.spec.uses.isEmpty {
      let known = Memo<Double, GrowthLimit?>()
      design.growthUpTo = { [winner] most in
        known.value(for: most) { GrowthLimit(of: winner, input, upTo: most) }
      }
    }
    design.searched = (search.candidates.count, search.isExhausted)
    return design
  }
}

extension TargetDesign {
  /// The first choice that adds a defective operation or item: one that has a high-severity
  /// finding, or that misses a requirement which none of the user's operations misses.
  fileprivate var defectiveChoice: Choice? {
    let shortfalls = score.shortfalls.filter { $0.size > 0 }
    let theirs = shortfalls.filter { source.description.operations[$0.subject] != nil }.map(
      \.requirement)
    let faulty = Set(
      openFindings.filter {
        $0.rule.severity >= .high && $0.rule.reports.isEmpty && !isUsers($0.subject)
      }
      .map(\.subject.name) + shortfalls.filter { !theirs.contains($0.requirement) }.map(\.subject)
    )
    return choices.first { !faulty.isDisjoint(with: $0.added) }
  }
}
