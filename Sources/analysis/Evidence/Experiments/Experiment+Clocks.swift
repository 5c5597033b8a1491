import Benchmarks
import Knowledge

/// Wall, Lamport, hybrid and vector clocks.
extension Experiment {
  private var nodes: Int { count(.replicas, else: 3, in: 2...5_000) }

  func clockSkew(_ contenders: [Contender<ClockModel>], isAssumed: Bool) -> Comparison {
    let skew = value(.clockOffset, else: 0.1, in: 1e-6...3_600)
    // Writes that are further apart than the skew are never reversed, so show closer ones.
    let gap = min(self[.roundTrip] ?? Self.zoneTrip, skew / 4)
    let trial = ClockTrial(
      nodes: nodes, uncertainty: Self.time(skew / 2), gap: Self.time(gap), seed: seed)
    let results = contenders.map { trial.run($0.model.kind) }
    let undetected = results.map {
      SampleMean(1 - Double($0.concurrent) / Double(ClockTrial.pairs))
    }
    return table(
      .clock, sized(contenders),
      title:
        "The clocks\(naming("behind")) differ by up to \(isAssumed ? "an assumed " : "")\(Self.text(skew))",
      setup:
        "Two of \(nodes) nodes write \(Self.text(gap)) apart, in 1,000 causally related pairs and 1,000 independent ones.",
      heading: "Clock",
      columns: [
        Column(
          "reversed", "Effects sorted before their cause", "reversed pairs",
          shares: results.map(\.reversedShare),
          frequency: "possible for writes less than \(Self.text(skew)) apart"),
        Column(
          "undetected", "Concurrent writes not detected", "undetected conflicts", shares: undetected
        ),
        metadata(results),
      ],
      lesson:
        "Every logical clock puts causes first, but only a vector clock detects concurrent writes.")
  }

  func reorderedReplication(_ contenders: [Contender<ClockModel>]) -> Comparison {
    let trial = ClockTrial(nodes: nodes, uncertainty: 0, gap: Self.time(Self.zoneTrip), seed: seed)
    let missed = contenders.map {
      trial.missedDependencies($0.model.kind, lag: Self.time(Self.lag))
    }
    return table(
      .clock, sized(contenders),
      title: "A write\(naming("for")) reaches a replica before its cause",
      setup:
        "In this contended case, each write follows its cause by \(Self.text(Self.zoneTrip)), and replication takes an assumed \(Self.text(Self.lag)) on average.",
      heading: "Clock",
      columns: [
        Column(
          "missed_dependency", "Effects shown without their cause", "effects without their cause",
          shares: missed),
        metadata(contenders.map { trial.run($0.model.kind) }),
      ], lesson: "Only a vector clock tells a replica that a cause is still missing.")
  }

  private func metadata(_ results: [ClockTrial.Result]) -> Column {
    Column(
      "Metadata per write", "the metadata", results.map { .init(metadataBytes: $0.metadataBytes) })
  }

  private func sized(_ contenders: [Contender<ClockModel>]) -> [Contender<ClockModel>] {
    contenders.map { contender in
      var contender = contender
      contender.model.nodes = nodes
      return contender
    }
  }
}

struct ClockModel: BenchmarkModel {
  let kind: ClockKind
  var nodes = 0

  var algorithm: String { kind.rawValue }
  var work: Comparison.Work? {
    .init(benchmark: algorithm, operations: ["receive", "merge"], size: nodes)
  }
}

extension Contender where Model == ClockModel {
  static func clock(_ option: BenchmarkOption) -> Contender {
    switch option {
    case .wall:
      .init(
        .init(kind: .wall), "Wall clock", "a wall clock", winsIf: "writes are far apart",
        weakness: "reversed")
    case .lamport:
      .init(
        .init(kind: .lamport), "Lamport clock", "a Lamport clock", winsIf: "only the order matters",
        weakness: "undetected")
    case .hybrid:
      .init(
        .init(kind: .hybrid), "Hybrid logical clock", "a hybrid logical clock",
        winsIf: "the time matters too", weakness: "undetected")
    default:
      .init(
        .init(kind: .vector), "Vector clock", "a vector clock",
        winsIf: "a conflict or a gap must be seen")
    }
  }
}
