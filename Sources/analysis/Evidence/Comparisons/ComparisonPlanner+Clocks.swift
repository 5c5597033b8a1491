import Knowledge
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
      // If the clock skew is unbounded, simulate a skew of one minute.
      let (numbers, gap) = (analysis.numbers, gap(of: name, isData: isData))
      let skew = numbers.clockMilliseconds ?? 60_000
      let experiment = experiment(
        name, preference,
        [.replicas: Double(nodes), .clockOffset: skew / 1_000, .roundTrip: gap / 1_000])
      let option: BenchmarkOption = [.lamport: .lamport, .vector: .vector][logical] ?? .hybrid
      var contenders = [.wall, option].map(Contender.clock)
      if !isData, inputs.operation(name)?.orderingSource == .timeOrderedID {
        contenders[0].title = "Time-ordered IDs"
      }
      var comparison = experiment.clockSkew(
        contenders, isAssumed: !numbers.isClockStated || numbers.clockMilliseconds == nil)
      for index in contenders.indices {
        comparison.rows[index].isInUse = contenders[index].model.kind == inUse
      }
      return comparison
    }
  }
}
