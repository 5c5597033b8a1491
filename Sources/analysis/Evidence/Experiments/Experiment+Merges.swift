import Benchmarks
import Knowledge

/// Last write wins against each CRDT.
extension Experiment {
  func concurrentUpdates(_ contenders: [Contender<MergeModel>]) -> Comparison {
    let trial = MergeTrial(replicas: count(.replicas, else: 2, in: 2...8))
    let delay = Self.lag + roundTrip / 2
    func lostShare(_ kind: MergeKind, rate: Double) -> SampleMean {
      // A CRDT merges more slowly, and needs no average to show that it loses nothing.
      trial.lostShare(
        kind, overlap: rate * delay, runs: kind == .register ? depth.faults : 2, seed: seed)
    }
    let rate = max(1, keyRate ?? 1)
    let results = contenders.map { trial.run($0.model.kind) }
    let frequency = keyRate.flatMap {
      dailyFrequency(lostShare(contenders[0].model.kind, rate: $0).value)
    }
    let sized = contenders.map { contender in
      var contender = contender
      contender.model.size =
        [.union, .set, .map, .sequence].contains(contender.model.kind)
        ? trial.updates : trial.replicas
      return contender
    }
    return table(
      .conflicts, sized, title: "\(trial.replicas) replicas update one item\(naming("of"))",
      setup:
        "\(rate == keyRate ? "The busiest key" : "A contended key") gets \(Comparison.MeasuredValue.rounded(rate)) \(rate == 1 ? "update" : "updates")/s, and replication takes an assumed \(Self.text(delay)).",
      heading: "Conflict resolution",
      columns: [
        Column(
          "lost", "Updates lost while connected", "lost updates",
          shares: contenders.map { lostShare($0.model.kind, rate: rate) },
          frequency: frequency ?? "possible whenever two replicas change one item"),
        Column(
          "lost_in_partition", "Lost in a partition", "their loss in a partition",
          shares: results.map { SampleMean(Double($0.lost) / Double(trial.updates)) }),
        Column(
          "Metadata after \(trial.updates) updates", "the metadata",
          results.map { .init(metadataBytes: $0.metadataBytes) }),
      ], lesson: "Each CRDT keeps every concurrent update of its type, at the price of metadata.")
  }
}

struct MergeModel: BenchmarkModel {
  let kind: MergeKind
  var size = 0

  var algorithm: String { kind.rawValue }
  var work: Comparison.Work? {
    .init(benchmark: algorithm, operations: ["merge", "merge state", "merge delta"], size: size)
  }
}

extension Contender where Model == MergeModel {
  static func merge(_ option: BenchmarkOption) -> Contender {
    let kinds: [BenchmarkOption: MergeKind] = [
      .union: .union, .counter: .counter, .set: .set, .fields: .map, .sequence: .sequence,
      .siblings: .siblings,
    ]
    return Contender(merging: kinds[option] ?? .register)
  }

  init(merging kind: MergeKind) {
    let (title, phrase, winsIf) =
      switch kind {
      case .register: ("Last write wins", "last write wins", "values are replaced whole")
      case .union: ("Union of records", "a union", "records are only added")
      case .growOnlyCounter: ("G-counter", "a counter CRDT", "a count only grows")
      case .counter: ("PN-counter", "a counter CRDT", "increments must add up")
      case .boundedCounter: ("Escrow counter", "escrow", "a count has a limit")
      case .set: ("Add-wins set", "a set CRDT", "members come and go")
      case .map: ("Merge by field", "merging by field", "edits touch different fields")
      case .sequence: ("Sequence CRDT", "a sequence CRDT", "the order matters")
      case .siblings: ("Keep both versions", "keeping both versions", "the application can merge")
      }
    self.init(MergeModel(kind: kind), title, phrase, winsIf: winsIf, weakness: "lost")
  }
}
