import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// How good an analyzed design is. It does not depend on how the design was made.
package struct Score: Sendable {
  /// A reason why a design is not acceptable.
  package struct Flaw: Sendable {
    package let kind: FindingCategory.Flaw
    /// Identifies the same problem across designs.
    package let key: String
    package let subject: String
    /// The flaw, as a sentence.
    package let text: String
    /// The flaw's weight: log2 of load over capacity, rounded up, for an overload, and otherwise 1.
    var size = 1
    /// Whether a finding reports the flaw. Its key is then the rule's ID.
    package var isFinding = false
  }

  package private(set) var flaws: [Flaw]
  package private(set) var shortfalls: [Shortfall]
  package let cost: CostEstimate
  /// The high-severity findings that are not flaws, including presumed findings.
  private(set) var concerns: [Finding]
  /// The protocols that the design describes only in prose. Each such operation is penalized as
  /// much as one finding in `concerns`.
  package let outlines: [TargetDesign.Choice]
  /// The uses of blueprints whose database does not run PostgreSQL.
  private let portedBlueprints: [(use: String, fit: BlueprintDesign.Fit)]
  let nonDefaultStores: [NonDefaultStore]
  let misplacements: [StoreFit.Misplacement]
  /// The operations that are penalized because their steps are only outlined, and so unchecked.
  private let unspecified: [String]
  private let priorities: PriorityOrder

  /// Scores an analyzed design. `broken` has a sentence for each constraint that it is known to
  /// break.
  package init(_ analysis: Analysis, breaking broken: [String] = []) {
    let outlines = Outline.all(in: analysis)
    let open = analysis.findings.filter {
      !$0.isAccepted && $0.rule.severity >= .medium && $0.rule.reports.isEmpty
    }
    var flaws = broken.map { Flaw(kind: .forbidden, key: $0, subject: "", text: $0) }
    let profiles = analysis.facts.graph.stores.map {
      StoreProfile($0, in: analysis.facts, knowledge: analysis.knowledge, tables: outlines.tables)
    }
    flaws += profiles.compactMap(Self.overload)
    let fit = StoreFit(analysis.facts, analysis.knowledge)
    misplacements = profiles.flatMap(fit.misplacements)
    unspecified = outlines.outlinedOperations.filter { !fit.splits($0) }
    nonDefaultStores = profiles.compactMap {
      NonDefaultStore($0, in: analysis.description, analysis.knowledge.archetypes, fit)
    }
    var concerns: [Finding] = []
    for finding in open {
      let kind = analysis.knowledge.category(of: finding.rule)?.flaw
      // An overload of medium severity is not a flaw, because the limit has not been reached.
      let over = analysis.budgets.budgets.first {
        $0.subject.record === finding.subject.record && $0.status == .over
      }
      // If a hot row is overloaded only because of replication latency, do not count it as a flaw,
      // or the score would favor less replication. The user should split the row instead.
      let local = over?.utilizationWithLocalCommit
      let isHotRow =
        finding.subject.kind == .data
        && (local.map { !isOverCapacity($0) } == true
          || analysis.facts.graph.item(finding.subject.name)?.home?.commitsAcrossRegions == true)
      let isWarning = kind == .overloaded && (finding.rule.severity < .high || isHotRow)
      if let kind, !finding.isPresumed, !isWarning {
        let text = finding.quotedTitle + " (\(code(finding.subject.name)))."
        flaws.append(
          Flaw(
            kind: kind, key: finding.rule.id, subject: finding.subject.name, text: text,
            isFinding: true))
        if kind == .overloaded, let over {
          flaws[flaws.count - 1].size = doublings(local ?? over.utilization)
        }
      } else if finding.rule.severity >= .high {
        concerns.append(finding)
      }
    }
    self.flaws = flaws
    self.concerns = concerns
    self.outlines = outlines
    portedBlueprints = analysis.description.instances.compactMap { instance in
      BlueprintDesign.database(of: instance, in: analysis.facts, analysis.knowledge).map {
        (instance.name, $0.fit)
      }
    }.filter { $0.fit != .tested }
    cost = CostEstimate(analysis.facts, analysis.knowledge, tables: outlines.tables)
    shortfalls = Shortfall.all(in: analysis, costing: cost)
    priorities = PriorityOrder(analysis.description)
  }

  /// A flaw if the store's load exceeds its planning capacity or tested load.
  private static func overload(_ profile: StoreProfile) -> Flaw? {
    let store = profile.store
    let measures = [store.loadFactor, profile.readLoad, profile.partitionLoad].compactMap(\.self)
    // Skip stores at sites, because the spec does not say how many sites share the load.
    guard !profile.isAtSites, let (factor, load) = measures.max(by: { $0.factor < $1.factor }),
      isOverCapacity(factor)
    else { return nil }
    return Flaw(
      kind: .overloaded, key: "capacity", subject: store.name,
      text: "\(code(store.name)) has \(load).", size: doublings(factor))
  }

  /// Adds the problems that model checking found in another design, so that this unchecked design
  /// does not look better. `quick` and `checked` are the other's scores before and after the check.
  func assuming(_ checked: Score, before quick: Score) -> Score {
    var score = self
    score.flaws += checked.flaws.filter { flaw in
      !(quick.flaws + flaws).contains { $0.key == flaw.key }
    }
    score.concerns += checked.concerns.filter { own in
      !(quick.concerns + concerns).contains { $0.rule.id == own.rule.id }
    }
    score.shortfalls += checked.shortfalls.filter { shortfall in
      !(quick.shortfalls + shortfalls).contains(where: shortfall.isSame)
    }
    return score
  }

  /// Whether the design has no known defect and meets its requirements.
  package var isSound: Bool {
    flaws.isEmpty && concerns.isEmpty && shortfalls.allSatisfy { $0.size + $0.risk == 0 }
  }

  /// Whether every operation meets a requirement unconditionally. A design that fails `survive`
  /// also fails `recovery_time` and `availability`.
  package func meets(_ requirement: String) -> Bool {
    let isUptime = [.recoveryTime, .availability].contains(RequirementKind(rawValue: requirement))
    return !shortfalls.contains {
      $0.requirement == requirement
        || isUptime && $0.requirement == RequirementKind.survive.rawValue && $0.size > 0
    }
  }

  /// The names of the subjects with a flaw, a missed requirement or a concern.
  var subjectsWithIssues: Set<String> {
    Set(
      flaws.map(\.subject) + shortfalls.filter { $0.size + $0.risk > 0 }.map(\.subject)
        + concerns.map(\.subject.name) + misplacements.map(\.item))
  }

  /// The penalties that are compared before cost, most important first. Lower is better.
  var levels: [Int] {
    let flawSizes = FindingCategory.Flaw.allCases.map { kind in
      Dictionary(flaws.filter { $0.kind == kind }.map { ($0.key, $0.size) }, uniquingKeysWith: max)
        .values.reduce(0, +)
    }
    func sizes(_ size: (Shortfall) -> Int) -> [Int] {
      priorities.goals.map { goal in shortfalls.filter { $0.goal == goal }.map(size).reduce(0, +) }
    }
    let open = Set(concerns.map(\.rule.id)).count + unspecified.count
    // Shortfalls within estimation error rank last, so that they never rule out the default store.
    return flawSizes + sizes { $0.isRough ? 0 : $0.size } + [open, misplacements.count, distance]
      + sizes { ($0.isRough ? $0.size : 0) + $0.risk }
  }

  /// A penalty for non-default stores, and for stores that the blueprints are not tested on. After
  /// the first non-default store, another counts only if its load does not require it.
  var distance: Int {
    let counted = nonDefaultStores.filter { !$0.isCalledFor }
    return min(counted.count, 1) + counted.count { $0.excess == nil }
      + portedBlueprints.reduce(0) { $0 + $1.fit.rawValue }
  }

  /// Whether the design has fewer defects or missed requirements than another, whatever they cost.
  func isBetter(than other: Score) -> Bool { levels.lexicographicallyPrecedes(other.levels) }

  package func differsOnlyInPrice(from other: Score) -> Bool {
    levels == other.levels && abs(cost.total - other.cost.total) >= 1
  }

  /// The indices of the scores, best first. Ties go to the earlier score.
  package static func ranking(_ scores: [Score]) -> [Int] {
    Dictionary(grouping: scores.indices) { scores[$0].levels }
      .sorted { $0.key.lexicographicallyPrecedes($1.key) }
      .flatMap { _, tied in
        var rest = tied
        return tied.map { _ in
          let cheapest = rest.map { scores[$0].cost }.min { $0.ownership < $1.ownership }!
          // A huge cost can lose so much precision that `isAbout` fails even against itself.
          let best =
            rest.filter { scores[$0].cost.isAbout(cheapest) }.min {
              (scores[$0].cost.burden, scores[$0].cost.ownership.rounded())
                < (scores[$1].cost.burden, scores[$1].cost.ownership.rounded())
            } ?? rest[0]
          rest.removeAll { $0 == best }
          return best
        }
      }
  }

  /// Why this design ranks below another, in a sentence or two; `nil` if it is no worse.
  package func rejectionReason(preferring other: Score) -> String? {
    let kinds = FindingCategory.Flaw.allCases
    guard let level = zip(levels, other.levels).enumerated().first(where: { $1.0 != $1.1 })?.offset
    else { return cost.rejectionReason(preferring: other.cost) }
    if level < kinds.count {
      let own = flaws.filter { $0.kind == kinds[level] }
      let new = own.first { flaw in
        !other.flaws.contains { $0.key == flaw.key && $0.size >= flaw.size }
      }
      return (new ?? own.first)?.text ?? ""
    }
    let (rank, goals) = (level - kinds.count, priorities.goals)
    if rank == goals.count {
      let new = concerns.first { own in !other.concerns.contains { $0.rule.id == own.rule.id } }
      let outlined = unspecified.filter { !other.unspecified.contains($0) }
      return new.map { "\($0.quotedTitle) (\(code($0.subject.name)))." }
        ?? codes(outlined).map { "It has no protocol for \($0)." } ?? ""
    }
    if rank == goals.count + 1 {
      return misplacements.first { own in !other.misplacements.contains { $0.item == own.item } }?
        .text ?? ""
    }
    if rank == goals.count + 2 {
      let new = nonDefaultStores.first { own in
        !own.isCalledFor && !other.nonDefaultStores.contains { $0.product == own.product }
      }
      return codes(portedBlueprints.map(\.use)).map { "The protocol of \($0) is not tested on it." }
        ?? new.map { "No limit or requirement calls for \($0.product)." } ?? ""
    }
    let worse = shortfalls.filter { shortfall in
      shortfall.goal == goals[rank % (goals.count + 3)] && shortfall.size > 0
        && !other.shortfalls.contains { $0.isSame(as: shortfall) && $0.size >= shortfall.size }
    }
    return worse.max { $0.size < $1.size }.map { English.capitalized($0.clause) + "." } ?? ""
  }
}

/// The base-2 logarithm of a ratio above 1, rounded up. Penalties are this coarse so that noise in
/// an estimate cannot outweigh cost.
func doublings(_ ratio: Double) -> Int {
  // Stands in for infinity: it exceeds the log2 of any plausible ratio, yet is safe to sum.
  let unbounded = 64
  return ratio.isFinite ? max(1, Int(ratio.exponent) + 1) : unbounded
}

/// Whether a load, as a multiple of a capacity, exceeds it by more than a rounding error.
func isOverCapacity(_ factor: Double) -> Bool { factor > 1 + 1e-9 }
