import Parallel
import Quantities

/// A simulation of reads and writes whose quorums need not intersect.
struct QuorumSimulation: Hashable, Sendable {
  /// A cache of simulation results, shared by the analyses of a spec and of its edited versions.
  /// The check of fixes analyzes many edits, and few of them change a quorum.
  typealias Cache = Memo<QuorumSimulation, StalenessEstimate>

  /// The number of simulated trials, which is enough for two significant digits of the 99.9th
  /// percentile.
  private static let trials = 10_000

  let model: StalenessModel
  let read: Int
  let write: Int
  let copiesInRegion: Int?

  func run() -> StalenessEstimate {
    let copies = model.replicas
    let every = (1...copies).flatMap { read in
      (1...copies).map { StalenessModel.Choice(read: read, write: $0) }
    }
    let wanted = copies <= 5 ? every : [StalenessModel.Choice(read: read, write: write)]
    guard let results = try? model.simulate(wanted, trials: Self.trials, seed: 1),
      let own = results.first(where: { $0.choice.read == read && $0.choice.write == write })
    else { return .none }
    let choices = results.map {
      StalenessEstimate.Choice(
        read: $0.choice.read, write: $0.choice.write,
        freshAtOnce: $0.probabilityFresh(afterMilliseconds: 0),
        freshAfterMilliseconds: $0.millisecondsUntilFresh(probability: 0.999),
        readMilliseconds: $0.readLatency.milliseconds(atQuantile: 0.999),
        writeMilliseconds: $0.writeLatency.milliseconds(atQuantile: 0.999))
    }
    return StalenessEstimate(
      cause: .partialQuorum, freshAtOnce: own.probabilityFresh(afterMilliseconds: 0),
      freshAfterMilliseconds: own.millisecondsUntilFresh(probability: 0.999),
      quorum: .init(read: read, write: write, copies: copies, copiesInRegion: copiesInRegion),
      choices: choices, keys: AssumedKeySet()
    ) { own.probabilityFresh(afterMilliseconds: $0) }
  }
}
