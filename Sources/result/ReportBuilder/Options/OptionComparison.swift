import Analysis
import Design
import Evidence
import Knowledge
import SystemModel

/// Compares designs for one problem, and says which is better. `review` and `diff` both print it.
package struct OptionComparison {
  /// Why one design is better than another. The strongest reason comes first.
  enum Reason: Equatable {
    /// The design is better on at least one criterion and worse on none.
    case dominance
    /// The design meets every stated requirement that the other design meets, and at least one
    /// more.
    case requirements
    case priority(Priority)
  }

  let source: Criteria
  /// The name of each design within a sentence.
  let names: [String]
  let decisions: [DifferingDecision]
  /// One criterion for each requirement that all specs state, even if its results are equal.
  let requirements: [Criterion]
  /// The criteria in which the designs differ, with the most important first, and then the price.
  let criteria: [Criterion]
  /// The criteria for problems that only some designs have. `sharedProblems` has the findings for
  /// the problems that all designs have.
  let problems: [Criterion]
  let sharedProblems: [[Finding]]
  private let coverage: Criterion

  package init(_ designs: [ComparedDesign], names: [String]) {
    let source = Criteria(designs)
    requirements = source.requirements
    let problems = source.problems(besides: requirements.filter(\.separates).flatMap(\.findings))
    (self.source, self.names, sharedProblems) = (source, names, problems.shared)
    self.problems = problems.differing
    (decisions, coverage) = (DifferingDecision.all(in: source), source.coverage)
    let all: [[Criterion]] = [
      [coverage], decisions.map(\.criterion), problems.differing, source.interruptedPublications,
      source.isolation,
      source.failures, source.freshness, source.latencies, source.loads, [source.operatingWork],
    ]
    // List a requirement that no design meets, because readers would otherwise assume that it is
    // met. Put it after the differences, so that a truncated table still shows the differences.
    let unmet = requirements.filter {
      !$0.differs && $0.values[0].isDecisive && $0.values[0].harm?.isEmpty == false
    }
    let differences =
      requirements.filter(\.differs) + all.joined().filter { $0.differs || $0.separates }
    criteria = differences + unmet + [source.price].compactMap(\.self)
  }

  /// The design that beats every other one, and the weakest reason among those pairwise wins.
  var winner: (index: Int, reason: Reason)? {
    for index in names.indices {
      let reasons = names.indices.filter { $0 != index }.compactMap { reason(for: index, over: $0) }
      guard reasons.count == names.count - 1 else { continue }
      let priority = reasons.first { ![.dominance, .requirements].contains($0) }
      return (index, priority ?? (reasons.contains(.requirements) ? .requirements : .dominance))
    }
    return nil
  }

  private func reason(for one: Int, over other: Int) -> Reason? {
    guard !coverage.isWorse(one, than: other) else { return nil }
    if criteria.dominates(one, other) { return .dominance }
    if meetsMore(one, than: other) { return .requirements }
    // The spec's `priorities` cannot make a design the winner if that design does worse on
    // requirements or has a serious defect that the other design avoids.
    guard !meetsMore(other, than: one),
      !problems.contains(where: { $0.favors(other, over: one) })
    else { return nil }
    for goal in PriorityOrder(source.analyses[0].description).goals {
      let own = criteria.filter { $0.goal == goal }
      if priorities.contains(goal), own.dominates(one, other) { return .priority(goal) }
      // Ignore lower priorities if this one cannot be measured or favors the other design.
      if Self.unmeasured.contains(goal) || own.contains(where: { $0.isWorse(one, than: other) }) {
        break
      }
    }
    return nil
  }

  func meetsMore(_ one: Int, than other: Int) -> Bool {
    Difference(from: source.analyses[other].compared, to: source.analyses[one].compared).meetsMore
  }

  /// The priorities that no criterion measures.
  static let unmeasured: [Priority] = [.maintainability, .timeToMarket]

  /// The priorities of the first spec. The array is empty if another spec states different ones.
  var priorities: [Priority] {
    hasConflictingPriorities ? [] : source.analyses[0].description.priorities.values
  }

  var hasConflictingPriorities: Bool {
    Set(source.analyses.map(\.description.priorities.values).filter { !$0.isEmpty }).count > 1
  }

  /// The first available benchmark of a differing decision, and the design on which it ran.
  package func benchmark(depth: EvidenceDepth) -> (evidence: EvidenceReport, design: Int)? {
    for decision in decisions {
      for (index, analysis) in source.analyses.enumerated() {
        guard let request = decision.benchmark(of: index, in: analysis) else { continue }
        let planner = ComparisonPlanner(request, depth: depth)
        for topic in ComparisonTopic.allCases where topic.decisions.contains(decision.topic.id) {
          guard var comparison = planner.comparison(of: topic, subject: decision.subjects[0]) else {
            continue
          }
          // Mark no option as in use, because this design may not be the one in production.
          for row in comparison.rows.indices { comparison.rows[row].isInUse = false }
          var evidence = EvidenceReport()
          (evidence.comparisons, evidence.depth, evidence.seed) = (
            [comparison], depth, planner.seed
          )
          return (evidence, index)
        }
      }
    }
    return nil
  }
}
