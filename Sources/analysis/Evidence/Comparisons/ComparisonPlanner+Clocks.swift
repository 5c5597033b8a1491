import Analysis
import Benchmarks
import SystemModel

extension ComparisonPlanner {
  /// The clock that an operation or a data item declares, and the number of nodes that timestamp.
  private func clock(of name: String, isData: Bool, in inputs: SimulationInputs) -> (
    kind: ClockKind, nodes: Int
  )? {
    if isData {
      let kinds: [TimestampSource?: ClockKind] = [
        .wallClock: .wall, .logical: .lamport, .hybrid: .hybrid,
      ]
      guard let item = inputs.data.first(where: { $0.name == name }) else { return nil }
      return kinds[item.timestamps].map { ($0, max(item.writingReplicas, item.storeNodes)) }
    }
    let kinds: [OrderingSource?: ClockKind] = [
      .wallClock: .wall, .timeOrderedID: .wall, .lamport: .lamport, .vector: .vector, .hlc: .hybrid,
    ]
    guard let operation = inputs.operation(name) else { return nil }
    return kinds[operation.orderingSource].map { ($0, operation.instances) }
  }

  func changedClock(of name: String, isData: Bool, in fixed: RunBuilder) -> PlannedComparison? {
    guard let chosen = clock(of: name, isData: isData, in: fixed.inputs) else { return nil }
    let today = clock(of: name, isData: isData, in: inputs)?.kind
    guard today ?? .wall == .wall else { return nil }
    return clocks(name, chosen.kind, nodes: chosen.nodes, inUse: today)
  }

  /// Compares the clock that gives an operation its required order with the wall clock.
  func keptClock(_ operation: OperationInputs) -> PlannedComparison? {
    let name = operation.name
    guard isMet(.ordering, by: name), keeps(.clock, of: name),
      let today = clock(of: name, isData: false, in: inputs)
    else { return nil }
    return clocks(
      name, today.kind, nodes: today.nodes, inUse: recommendations.isProposal ? nil : today.kind)
  }

  private func clocks(_ name: String, _ chosen: ClockKind, nodes: Int, inUse: ClockKind?)
    -> PlannedComparison?
  {
    guard chosen != .wall else { return nil }
    let (offset, nodes) = (analysis.numbers.clockMilliseconds, min(max(2, nodes), 5_000))
    let trial = ClockTrial(
      nodes: nodes, uncertainty: nanoseconds((offset ?? 0) / 2), gap: 1_000_000, seed: seed)
    let usesIDs = inputs.operation(name)?.orderingSource == .timeOrderedID
    return PlannedComparison(topic: .clock, subject: name) {
      func row(_ kind: ClockKind, _ title: String, wait: Comparison.MeasuredValue?)
        -> Comparison.Row
      {
        let result = trial.run(kind)
        let counts = [
          ("harm:reversed-dependent", result.reversedDependent),
          ("reversed_independent", result.reversedIndependent), ("concurrent", result.concurrent),
        ]
        // The share of misordered pairs depends on the skew.
        let shares = (offset == nil ? [] : counts).map { id, count in
          let share = Double(count) / Double(ClockTrial.pairs)
          return Comparison.MeasuredValue(
            id: id, value: share, unit: "share", text: MetricValue.percent(share))
        }
        return Comparison.Row(
          title: title.prefix(1).uppercased() + title.dropFirst(), algorithm: kind.rawValue,
          isChosen: kind == chosen, isInUse: kind == inUse,
          figures: [.init(metadataBytes: result.metadataBytes), wait],
          work: .init(benchmark: kind.rawValue, operations: ["receive", "merge"], size: nodes),
          details: shares)
      }
      func wait(_ kind: ClockKind) -> Comparison.MeasuredValue {
        let time = Double(trial.run(kind).wait / 1_000) / 1_000
        let origin = analysis.numbers.isClockStated ? "" : " (assumed skew)"
        return .init(
          id: "commit_wait", value: time, unit: "ms",
          text: time == 0 ? "none" : MetricValue.time(time) + origin)
      }
      // Wall clocks order dependent writes only if each commit waits out the skew, as in TrueTime.
      let rows = [
        row(
          .wall, usesIDs ? "time-ordered IDs" : "wall clock",
          wait: offset.map { _ in wait(.interval) }),
        row(chosen, chosen.noun, wait: wait(chosen)),
      ]
      let bytes = trial.run(chosen).metadataBytes - trial.run(.wall).metadataBytes
      let price =
        bytes > 0 ? "For \(BenchmarkNumber.grouped(bytes)) B more" : "With no more metadata"
      return Comparison(
        topic: .clock, subject: name, title: "What a \(chosen.noun) costs",
        setup: "The timestamps of \(marked(name)), on \(nodes) nodes.", heading: "Clock",
        columns: ["Metadata per write", "Wait needed for causal order"], rows: rows,
        conclusion: "\(price), each write is ordered after those that it has read, "
          + (offset == nil
            ? "which no wait achieves while the clock skew is unbounded."
            : "without waiting out the clock skew."))
    }
  }
}

extension ClockKind {
  fileprivate var noun: String {
    switch self {
    case .wall: "wall clock"
    case .lamport: "Lamport clock"
    case .hybrid: "hybrid logical clock"
    case .vector: "vector clock"
    case .interval: "interval clock"
    }
  }
}
