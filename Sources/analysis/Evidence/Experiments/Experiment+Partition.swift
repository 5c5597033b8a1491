import Benchmarks
import Knowledge
import Simulation

/// CP against AP, in a partition of one minute.
extension Experiment {
  private static let (seconds, rows) = (60.0, 100)
  private static let refused = "refused"

  /// - Parameter region: The clients whose latency is shown.
  func partition(
    _ contenders: [Contender<BuiltRun>], sides: [[Fault.Target]], isolating place: String,
    clients region: String, remark: String
  ) -> Comparison {
    func measure(_ built: BuiltRun, rate: Double, keys: Double, hottest: Double = 0)
      -> FaultTrial.Partition
    {
      var built = built
      (built.run.load.keys, built.run.load.hottestShare) = (Int(min(keys, 1e15)), hottest)
      return trial(built, rate: rate).partition(sides, lasting: Self.time(Self.seconds))
    }
    let runs = contenders.map(\.model)
    let results = runs.map {
      measure($0, rate: Self.thousand / Self.seconds, keys: Double(Self.rows))
    }
    let refusals = results.map { $0.refused.scaled(by: 1 / Self.thousand) }
    // The overwritten writes are not proportional to the rate, so the stated load needs a run of its own.
    let overwrites =
      keyRate == nil || results[0].overwritten.value == 0
      ? nil
      : self[.rate].map { rate in
        measure(runs[0], rate: rate, keys: self[.keys] ?? 1e6, hottest: self[.hottestShare] ?? 0)
          .overwritten.value / rate
      }
    let columns = [
      Column(
        Self.refused, "Writes refused", "refused writes", shares: refusals,
        frequency: frequency(Self.seconds * refusals[0].value, per: "minute", "minutes")),
      Column(
        "overwritten", "Writes overwritten", "overwritten writes",
        shares: results.map { $0.overwritten.scaled(by: 1 / Self.thousand) },
        frequency: overwrites.flatMap { frequency($0, per: "such partition", "such partitions") }),
      Column(
        "stale", "Stale reads", "stale reads", shares: runs.map { trial($0).staleReads(sides) }),
      latency(of: runs, from: region, "write"),
    ]
    return table(
      .partition, contenders, title: "A partition isolates \(place) for a minute",
      setup:
        "In this contended case, all sides send 1,000 writes\(naming("for")) to \(Self.rows) rows\(remark).",
      heading: "CP or AP", columns: columns,
      lesson:
        "One side must refuse writes or risk conflicts, unless each item is used only at its home.",
      timelines: results.map(\.timeline))
  }

  func partition(_ options: [BenchmarkOption]) -> Comparison {
    // A leaderless store in one region is split by zone, so each zone gets the role of a region.
    let byZone = preference != nil && options.contains(.leaderless)
    let count = byZone ? count(.replicas, else: 3, in: 3...5) : count(.regions, else: 3, in: 2...5)
    let (all, majority) = (Self.spread(count, regions: count), count / 2 + 1)
    func placed(_ kind: ProtocolKind, _ nodes: [Zone], clients: [Zone]? = nil) -> BuiltRun {
      run(kind, on: nodes, clients: clients ?? all, timeout: 10, trip: byZone ? Self.zoneTrip : nil)
    }
    let contenders = options.map { option -> Contender<BuiltRun> in
      switch option {
      case .leader:
        return .init(
          placed(.asynchronous, [all[0]]), "CP: one leader", "one leader",
          winsIf: "a rule needs one writer",
          weakness: Self.refused)
      case .raft:
        return .init(
          placed(.raft, all), "CP: Raft, \(majority) of \(count)", "Raft",
          winsIf: "that, and a leader can fail",
          weakness: Self.refused)
      case .home:
        return .init(
          placed(.asynchronous, all.suffix(1), clients: all.suffix(1)), "Each item's home",
          "a home for each item",
          winsIf: "each side uses its own items")
      case .leaderless:
        var built = placed(.leaderlessQuorum, all)
        (built.run.settings.minimumWriteQuorum, built.run.settings.minimumReadQuorum) = (1, 1)
        return .init(
          built, "AP: sloppy quorum", "a sloppy quorum", winsIf: "any node must accept writes")
      default:
        var built = placed(.multiLeader, all)
        built.run.settings.keepsSiblings = option == .merge
        return option == .merge
          ? .init(built, "AP: merge", "merging", winsIf: "changes can be merged")
          : .init(
            built, "AP: last write wins", "a leader on each side", winsIf: "a write may be lost",
            weakness: "overwritten")
      }
    }
    return partition(
      contenders, sides: Self.isolatingLast(of: count),
      isolating: "one of \(count) \(byZone ? "zones" : "locations")",
      clients: "\(count - 1)",
      remark: (byZone ? "" : ", with \(distance)")
        + (options.contains(.home) ? ". With homes, a client writes only its own side's rows" : ""))
  }

  func readsInPartition(_ options: [BenchmarkOption]) -> Comparison {
    let count = count(.regions, else: 3, in: 2...5)
    let (all, sides) = (Self.spread(count, regions: count), Self.isolatingLast(of: count))
    let contenders = options.map { option -> Contender<BuiltRun> in
      var built = run(.asynchronous, on: all, clients: all, timeout: 10)
      (built.run.settings.failover, built.run.settings.readsAtReplicas) = (.none, option == .copy)
      return option == .copy
        ? .init(
          built, "A local copy", "a local copy", winsIf: "an old value will do", weakness: "stale")
        : .init(
          built, "The leader", "reading at the leader", winsIf: "a read must be current",
          weakness: Self.refused)
    }
    let runs = contenders.map(\.model)
    let results = runs.map {
      trial($0, rate: 1 / Self.seconds).reading.partition(sides, lasting: Self.time(Self.seconds))
    }
    let columns = [
      Column(
        Self.refused, "Reads refused", "refused reads", shares: results.map(\.refused),
        frequency: frequency(Self.seconds * results[0].refused.value, per: "minute", "minutes")),
      Column(
        "stale", "Stale reads", "stale reads", shares: runs.map { trial($0).staleReads(sides) }),
      latency(of: runs, from: "\(count - 1)", "read"),
    ]
    return table(
      .partition, contenders,
      title: "A partition isolates one of \(count) locations from the leader",
      setup:
        "All locations send reads\(naming("for")) of rows that keep changing, with \(distance).",
      heading: "Reads go to", columns: columns,
      lesson: "A cut-off read either fails or returns an old value.",
      timelines: results.map(\.timeline))
  }

  private static func isolatingLast(of regions: Int) -> [[Fault.Target]] {
    [(0..<regions - 1).map { .region("\($0)") }, [.region("\(regions - 1)")]]
  }

  func limitInPartition(_ options: [BenchmarkOption]) -> Comparison {
    let contenders = options.map { option -> Contender<Labeled<LimitTrial.Policy>> in
      let bounded = MergeKind.boundedCounter.rawValue
      return switch option {
      case .leader:
        .init(
          .init(algorithm: bounded, value: .oneOwner), "One leader", "one leader",
          winsIf: "the cut-off side can wait", weakness: Self.refused)
      case .escrow:
        .init(
          .init(algorithm: bounded, value: .escrow), "Escrow: half for each side", "escrow",
          winsIf: "the quantity can be split")
      default:
        .init(
          .init(algorithm: MergeKind.counter.rawValue, value: .independent), "Each side's own copy",
          "checking on each side", winsIf: "an overdraft is acceptable", weakness: "beyond_limit")
      }
    }
    let results = contenders.map { LimitTrial($0.model.value) }
    func shares(_ count: (LimitTrial) -> Int) -> [SampleMean] {
      results.map { SampleMean(Double(count($0)) / Self.thousand) }
    }
    return table(
      .partition, contenders,
      title: "Both sides of a partition spend the same quantity\(naming("of"))",
      setup:
        "In this contended case, 1,000 requests compete for \(LimitTrial.stock) units, and \(LimitTrial.requests[1]) of them come from the cut-off side.",
      heading: "The limit is checked by",
      columns: [
        Column(
          "beyond_limit", "Granted beyond the limit", "grants beyond the limit",
          shares: shares(\.excess)),
        Column(
          Self.refused, "Refused with units left", "needless refusals", shares: shares(\.refused)),
      ], lesson: "Escrow keeps the limit, and refuses only what exceeds a side's share.")
  }
}
