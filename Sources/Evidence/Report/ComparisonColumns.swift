import Benchmarks

/// Chooses the faults to inject for a protocol family, and the three columns that best distinguish
/// the options.
struct ComparisonColumns {
  private let built: BuiltRun
  private let depth: EvidenceDepth

  init(_ built: BuiltRun, depth: EvidenceDepth) { (self.built, self.depth) = (built, depth) }

  /// One column for each candidate fault. Of these, the table shows at most one: the fault that
  /// best distinguishes the options.
  private var candidateFaults: [Comparison.Column] {
    guard built.run.kind.family == .replication else { return [] }
    // If two faults distinguish the options equally well, the earlier fault is chosen. Without a
    // leader, a partition causes conflicts rather than data loss.
    let first: [FaultKind] =
      built.run.kind == .leaderlessQuorum
      ? [.lagAndLoss, .leaderPartition] : [.leaderPartition, .lagAndLoss]
    let faults: [FaultKind] =
      first + (built.canBePartitioned ? [.partition, .zoneLoss] : []) + [
        .slowReplica, .leaderPause,
      ]
    return faults.map { fault in
      let answers: Metric =
        fault == .partition ? .answered(from: Metric.everywhere) : .unavailable
      return column(
        "\(fault.words(for: built.run.kind)) (worst of \(faults.count) faults)",
        [.harm(.lostWrites), answers], fault,
        seeds: depth.partitionSeeds)
    }
  }

  /// The columns that appear in every table for this protocol family.
  private var standard: [Comparison.Column] {
    switch built.run.kind.family {
    case .replication:
      [
        column(
          FaultKind.leaderLoss.words(for: built.run.kind), [.harm(.lostWrites), .unavailable],
          .leaderLoss)
      ]
    case .transaction:
      [column("crash while a step is pending", [.harm(.halfDone)], .outageAndRestart)]
    case .publication:
      [column("crash while the broker is unreachable", [.harm(.lostEvents)], .outageAndRestart)]
    case .lock:
      [
        column("the lock holder pauses", [.harm(.staleEffects)], .leaderPause),
        column("the lock holder crashes", [.unavailable], .leaderCrash),
      ]
    case .detection:
      [
        column("a member pauses", [.harm(.falseSuspicions)], .leaderPause),
        column("time to detect a crash", [.noticedByMajority], .leaderCrash),
        column("messages per member per second", [.messages], .leaderCrash),
      ]
    }
  }

  private var latencies: [Comparison.Column] {
    guard ![.lock, .detection].contains(built.run.kind.family) else { return [] }
    let what =
      switch built.run.kind.family {
      case .replication: built.run.load.judged == .reads ? "read" : "write"
      case .publication: "commit"
      default: "operation"
      }
    return built.representativeRegions.map { region in
      Comparison.Column(
        title: "median \(what) latency from \(region)",
        measures: [.latency(from: region, percent: 50), .latency(from: region, percent: 99)],
        faults: [], seeds: depth.steadySeeds)
    }
  }

  private func column(
    _ title: String, _ measures: [Metric], _ fault: FaultKind, seeds: Int? = nil
  ) -> Comparison.Column {
    Comparison.Column(
      title: title, measures: measures, faults: [fault], seeds: seeds ?? depth.faultSeeds)
  }

  /// Every column that is simulated for the first two rows.
  var tried: [Comparison.Column] { candidateFaults + standard + latencies }

  /// Returns the columns to show. These are the fault that best distinguishes the rows (if any
  /// fault does), the standard columns, and the latency from one region.
  ///
  /// - Returns: Each column with its index in `tried`.
  func discriminating(_ one: Comparison.Row, _ other: Comparison.Row)
    -> [(place: Int, column: Comparison.Column)]
  {
    let all = tried
    func distance(_ place: Int) -> Double {
      zip(one.figures[place], other.figures[place]).map { $0.distance(to: $1) }.max() ?? 0
    }
    func farthest(_ places: Range<Int>) -> Int? {
      places.max { (distance($0), $1) < (distance($1), $0) }
    }
    let fixed = candidateFaults.count..<candidateFaults.count + standard.count
    let worst = farthest(0..<fixed.lowerBound).flatMap { distance($0) > 0 ? $0 : nil }
    let places = [worst].compactMap(\.self) + Array(fixed)
    return (places + [farthest(fixed.upperBound..<all.count)].compactMap(\.self)).map {
      ($0, all[$0])
    }
  }
}

/// How much simulation to run.
package enum EvidenceDepth: String, Sendable, Hashable, CaseIterable {
  /// Performs short runs with one or two seeds, and only for decisions that change the design.
  case quick
  /// Uses enough seeds to produce stable medians, and also covers decisions that keep the current
  /// design.
  case full

  var steadySeeds: Int { self == .quick ? 1 : 5 }
  var faultSeeds: Int { self == .quick ? 2 : 25 }
  var partitionSeeds: Int { self == .quick ? 1 : 5 }

  /// Parameter overrides that shorten the runs of a protocol family.
  func load(_ family: ProtocolKind.Family) -> [ParameterChange] {
    switch family {
    case _ where self == .full: []
    case .replication: [ParameterChange(.calls, 80)]
    case .transaction, .publication: [ParameterChange(.calls, 150)]
    case .lock, .detection: []
    }
  }
}
