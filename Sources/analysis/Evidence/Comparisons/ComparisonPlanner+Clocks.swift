import Analysis
import Benchmarks
import SystemGraph
import SystemModel

extension ComparisonPlanner {
  /// Returns the clock that an operation or a data item declares, and how many nodes issue
  /// timestamps.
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
    guard today ?? .wall == .wall, chosen.kind != .wall else { return nil }
    return clocks(name, isData: isData, chosen.kind, nodes: chosen.nodes, inUse: today, .fix)
  }

  func keptClock(of name: String, isData: Bool) -> PlannedComparison? {
    guard keeps(.clock, of: name), !violates([.ordering], name),
      let today = clock(of: name, isData: isData, in: inputs)
    else { return nil }
    let result = isData ? nil : met([.ordering], by: name)
    return clocks(
      name, isData: isData, today.kind == .wall ? .hybrid : today.kind, nodes: today.nodes,
      inUse: recommendations.marksCurrent ? today.kind : nil,
      today.kind == .wall ? .sufficient(for: result) : .kept(for: result))
  }

  /// The shortest round trip between two nodes that timestamp writes. This approximates the minimum
  /// time between two causally dependent writes.
  private func gap(of name: String, isData: Bool) -> Double {
    let writers = (isData ? graph.item(name)?.writers.map(\.name) ?? [] : [name]).compactMap(
      inputs.operation)
    let all = writers.flatMap {
      $0.servicePlaces.isEmpty
        ? $0.stores.compactMap(inputs.store).flatMap(\.nodes) : $0.servicePlaces
    }
    let places = Array(all.uniqued().prefix(20))
    let sharesPlaces =
      places.count == 1
      || writers.contains { !$0.servicePlaces.isEmpty && $0.instances > places.count }
    let pairs = places.flatMap { from in
      places.filter { $0 != from || sharesPlaces }.map {
        inputs.roundTrip(from: from, to: $0).medianMilliseconds
      }
    }
    return pairs.min() ?? 1
  }

  private func clocks(
    _ name: String, isData: Bool, _ logical: ClockKind, nodes: Int, inUse: ClockKind?,
    _ preference: Preference
  ) -> PlannedComparison {
    PlannedComparison(subject: name, preference: preference) {
      let (skew, nodes) = (analysis.numbers.clockMilliseconds, min(max(2, nodes), 5_000))
      let gap = gap(of: name, isData: isData)
      // If the clock skew is unbounded, simulate a skew of one minute.
      let trial = ClockTrial(
        nodes: nodes, uncertainty: nanoseconds(min(skew ?? 60_000, 3.6e6) / 2),
        gap: nanoseconds(gap), seed: seed)
      let usesIDs = !isData && inputs.operation(name)?.orderingSource == .timeOrderedID
      // Compare a vector clock with a hybrid clock too, to show what its much larger metadata
      // gains.
      let isVector = logical == .vector
      let kinds: [ClockKind] = [.wall, logical] + (isVector ? [.hybrid] : [])
      let lag = inputs.lag.milliseconds
      let missed = (isVector ? kinds : []).map {
        Comparison.MeasuredValue(
          id: "harm:missed-dependency", share: trial.missedDependencies($0, lag: nanoseconds(lag)))
      }
      let rows = kinds.enumerated().map { index, kind in
        let (result, title) = (
          trial.run(kind), usesIDs && kind == .wall ? "time-ordered IDs" : kind.noun
        )
        // For wall clocks, show the commit wait that would order the writes correctly, as in
        // TrueTime.
        let wait = kind == .wall ? skew.map { _ in trial.run(.interval).wait } : result.wait
        let others = [
          ("reversed_independent", result.reversedIndependent), ("concurrent", result.concurrent),
        ]
        return Comparison.Row(
          title: title.prefix(1).uppercased() + title.dropFirst(), algorithm: kind.rawValue,
          isChosen: index == preference.chosen, isInUse: kind == inUse,
          figures: [
            .init(id: "harm:reversed-dependent", share: result.reversedShare),
            .init(metadataBytes: result.metadataBytes),
            .init(id: "commit_wait", nanoseconds: wait, otherwise: "unbounded"),
          ] + (isVector ? [missed[index]] : []),
          work: .init(benchmark: kind.rawValue, operations: ["receive", "merge"], size: nodes),
          details: others.map {
            .init(id: $0, share: SampleMean(Double($1) / Double(ClockTrial.pairs)))
          })
      }
      var tradeOff = TradeOff(option: "a \(logical.noun)")
      var remark = skew.map {
        " Wall clocks suffice for writes more than \(MetricValue.time($0)) apart."
      }
      if isVector {
        tradeOff.weigh(missed, "the share of reads that miss the first write")
        remark =
          " A hybrid clock also orders the writes, but does not tell a replica that one is missing."
      } else {
        tradeOff.weigh(rows.compactMap { $0.figures[0] }, "the share of reversed pairs")
      }
      tradeOff.weigh(rows.compactMap { $0.figures[1] }, "the metadata")
      let bound =
        skew.map {
          "by up to \(analysis.numbers.isClockStated ? "" : "an assumed ")\(MetricValue.time($0))"
        } ?? "by any amount"
      return Comparison(
        topic: .clock, subject: name, title: "The clocks of \(marked(name)) differ \(bound)",
        setup:
          "In the simulation, a client reads a write, and then makes a second write \(MetricValue.time(gap)) later."
          + (isVector
            ? " A replica with an assumed lag of \(BuiltRun.text(lag)) is read as soon as it shows the second write."
            : ""),
        heading: isVector ? "Causal clock" : "Clock",
        columns: ["Pairs reversed", "Metadata per write", "Wait needed to order them"]
          + (isVector ? ["Reads that miss the first write"] : []),
        rows: rows,
        conclusion: tradeOff.conclusion(preference)
          + (remark ?? ""))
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
