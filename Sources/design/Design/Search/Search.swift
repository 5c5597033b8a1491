import Analysis
import Parallel
import SystemModel

/// A complete design and its score.
struct Candidate: Sendable {
  let sketch: Sketch
  let analysis: Analysis
  let score: Score

  init(_ sketch: Sketch, _ analysis: Analysis) {
    self.sketch = sketch
    self.analysis = analysis
    score = Score(analysis, breaking: sketch.broken)
  }
}

/// Finds the best design by changing one choice at a time in the best candidates so far.
struct Search {
  private let input: DesignInput
  private let builder: Builder
  /// Every candidate, in the order in which it was built.
  private(set) var candidates: [Candidate] = []
  /// Why no design is possible.
  private(set) var obstacles: [String] = []
  /// Whether the search reached its maximum number of analyses before it had tried every variation
  /// of the best candidate.
  private(set) var isExhausted = false
  private var tried: Set<Selection> = []
  private var trees: Set<SpecTree> = []
  private var budget: Int

  /// The limit on analyses. A large spec gets fewer.
  static let analysisLimit = 72
  /// The number of top candidates whose variations are tried until a sound design is found.
  private static let beamWidth = 3
  /// The maximum number of subsystems to search separately, and the maximum number of analyses to
  /// spend on combining subsystems or stores.
  private static let (subsystemLimit, combinationLimit) = (3, 16)

  /// Runs the search, starting from the candidate with the choices in `start`.
  init(_ input: DesignInput, from start: Selection = [:], limit: Int = analysisLimit) {
    self.input = input
    builder = Builder(input)
    budget = Self.budget(for: input, within: limit)
    evaluate([start])
    var expanded: Set<Int> = []
    while let index = next(besides: expanded) {
      expanded.insert(index)
      let selections = neighbors(of: candidates[index], by: candidates[index].sketch.moves)
      isExhausted = selections.count > budget && index == ranking[0]
      evaluate(Array(selections.prefix(budget)))
      if budget == 0 { break }
    }
  }

  private static func budget(for input: DesignInput, within limit: Int) -> Int {
    WorkBudget(.design(limit: limit), of: input.analysis, atLeast: 2).analyses
  }

  /// Searches separately in each subsystem that has a problem, and combines the results.
  ///
  /// In a search of the whole spec, subsystems share stores and the analysis budget, so one can
  /// prevent another from reaching its best design.
  mutating func searchSubsystems() {
    guard let best, !best.score.isSound,
      case let all = Subsystem.all(in: input), all.count > 1
    else { return }
    let stores = best.score.subjectsWithIssues.compactMap(best.analysis.facts.graph.store)
    let subjectsWithIssues = best.score.subjectsWithIssues.union(stores.flatMap(\.data).map(\.name))
    let searched = all.filter { !$0.names.isDisjoint(with: subjectsWithIssues) }.prefix(
      Self.subsystemLimit)
    func others(than subsystem: Subsystem) -> Set<String> {
      Set(all.flatMap(\.names)).subtracting(subsystem.names)
    }
    var selection = best.sketch.selection
    // Merge the largest subsystem last, so that its system-wide choices win.
    for subsystem in searched.reversed() {
      let others = others(than: subsystem)
      guard let own = input.without(others).map({ Search($0) }), let index = own.ranking.first
      else { continue }
      selection = selection.filter { $0.key.subject.map(others.contains) == true }
        .merging(own.candidates[index].sketch.selection) { $1 }
    }
    guard let largest = searched.first else { return }
    // Vary only the smaller subsystems, so that they adapt to the largest, for example by sharing
    // its stores.
    let movable = others(than: largest)
    let known = candidates.count
    budget = Self.budget(for: input, within: Self.combinationLimit)
    evaluate([selection])
    var expanded: Set<Int> = []
    while budget > 0, let index = ranking.first(where: { $0 >= known }),
      expanded.insert(index).inserted
    {
      let moves = candidates[index].sketch.moves.filter {
        $0.changes.keys.allSatisfy { $0.subject.map(movable.contains) == true }
      }
      evaluate(Array(neighbors(of: candidates[index], by: moves).prefix(budget)))
    }
  }

  /// Tries a single store in place of several, if the best candidate has a flaw or misses a requirement.
  ///
  /// An operation reads all its stores in the same way. A product can therefore suit two groups of data
  /// together, although moving either group alone makes the design worse.
  mutating func mergeStores() {
    guard let best,
      !best.score.flaws.isEmpty || best.score.shortfalls.contains(where: { $0.size > 0 })
    else { return }
    budget = Self.budget(for: input, within: Self.combinationLimit)
    evaluate(Array(neighbors(of: best, by: best.sketch.merges).prefix(budget)))
  }

  /// Tries to repair the candidate whose stores are closest to the defaults, by varying its other
  /// choices, before that candidate is ruled out.
  mutating func repairSimplest() {
    budget = Self.budget(for: input, within: Self.combinationLimit)
    var expanded: Set<Int> = []
    while budget > 0, let index = simplest, expanded.insert(index).inserted {
      let moves = candidates[index].sketch.moves.filter {
        !$0.changes.keys.contains(where: \.isAboutStore)
      }
      evaluate(Array(neighbors(of: candidates[index], by: moves).prefix(budget)))
    }
  }

  /// The best of the candidates that are closest to the default stores; `nil` if that is the winner.
  var simplest: Int? {
    let ranking = ranking
    let index = ranking.min {
      let (one, other) = (candidates[$0].score, candidates[$1].score)
      return (one.misplacements.count, one.distance) < (other.misplacements.count, other.distance)
    }
    return index == ranking.first ? nil : index
  }

  /// The indices of the candidates, best first. Vendor-free stores have no price to break a tie, so
  /// the candidate that was built first wins.
  var ranking: [Int] {
    input.isVendorFree
      ? candidates.indices.sorted { candidates[$0].score.isBetter(than: candidates[$1].score) }
      : Score.ranking(candidates.map(\.score))
  }

  var best: Candidate? { ranking.first.map { candidates[$0] } }

  private func next(besides expanded: Set<Int>) -> Int? {
    let (ranking, isSound) = (ranking, best?.score.isSound == true)
    // Without products, try no variations of the top-ranked options unless the design has a
    // problem.
    let width = input.isVendorFree ? (isSound ? 0 : 1) : isSound ? 1 : Self.beamWidth
    return ranking.prefix(width).first { !expanded.contains($0) }
  }

  /// The untried selections one move from a candidate. Moves that may fix its problems come first.
  private func neighbors(of candidate: Candidate, by moves: [Variation]) -> [Selection] {
    let subjectsWithIssues = candidate.score.subjectsWithIssues
    let ordered =
      moves.filter { $0.remedies?.contains(where: subjectsWithIssues.contains) == true }
      + moves.filter { $0.remedies == nil }
    var seen = tried
    return ordered.map { candidate.sketch.selection.merging($0.changes) { $1 } }
      .filter { seen.insert($0).inserted }
  }

  private mutating func evaluate(_ selections: [Selection]) {
    tried.formUnion(selections)
    budget -= selections.count
    let builder = builder
    let input = input
    let built = Chunks.map(selections, smallest: 2) { $0.compactMap(builder.build) }.joined()
    if candidates.isEmpty { obstacles = built.flatMap(\.obstacles) }
    let sketches = built.filter { $0.obstacles.isEmpty && trees.insert($0.tree).inserted }
    candidates += Chunks.map(Array(sketches), smallest: 2) { sketches in
      sketches.compactMap { sketch in
        input.quickAnalysis(of: sketch.tree).map {
          Candidate(sketch, $0)
        }
      }
    }.joined()
  }
}

extension DesignInput {
  /// Analyzes a spec without model checking or fixes. Returns `nil` if it is not valid.
  func quickAnalysis(of tree: SpecTree) -> Analysis? {
    tree.read(for: self).map { analysis.evaluating($0, in: $1, depth: .estimates) }
  }
}
