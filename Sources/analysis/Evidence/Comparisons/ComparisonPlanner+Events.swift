import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

extension ComparisonPlanner {
  /// Compares a dual write with an outbox, for an operation that uses or needs one of them.
  func publication(of name: String, isFix: Bool = false) -> PlannedComparison? {
    guard let operation = inputs.operation(name), operation.writes,
      !operation.writtenStores.contains(operation.publication?.store ?? ""),
      isFix || keeps(.publication, of: name),
      graph.description.blueprints.owner(of: name, in: "operations") == nil
    else { return nil }
    let pattern = operation.publication?.pattern
    let target = { RunTarget(.event(operation: name), $0) }
    guard isFix || pattern == .outbox || pattern == .dualWrite,
      let direct = ProtocolOption(builder, target(.dualWrite), isSpecified: pattern == .dualWrite),
      let outbox = ProtocolOption(builder, target(.outbox), isSpecified: pattern == .outbox)
    else { return nil }
    let options = [direct.titled("Dual write"), outbox.titled("Outbox")]
    let preference: Preference =
      isFix
      ? .fix
      : pattern == .outbox
        ? .kept(for: met([.atomicity, .exactlyOnce, .dataLoss], by: name))
        : .sufficient(for: met([.atomicity], by: name))
    return PlannedComparison(
      subject: name, preference: preference, estimatedEvents: events(of: options)
    ) {
      // Simulate one service instance's share of the load, because a crash interrupts only its
      // requests.
      let instances = max(1, operation.instances)
      let rate = direct.built.rate / Double(instances)
      let trials = options.map { FaultTrial(seeded($0.built), rate: rate, faults: depth.faults) }
      let timings = options.map { PublicationTrial(seeded($0.built)) }
      let crashes = trials.map { $0.interruptedWork(downtime: Self.downtime) }
      let outages = trials.map {
        $0.interruptedWork(downtime: Self.downtime, isolation: nanoseconds(1_000))
      }
      let columns = [
        Column("Events lost", crashes.map { .init(id: "lost_per_fault", $0.abandoned) }),
        Column(
          "Lost after a 1 s broker outage",
          outages.map { .init(id: "lost_after_outage", $0.abandoned) }),
        Column(
          "Duplicates",
          timings.map {
            .init(id: "duplicates_per_fault", $0.duplicateWindow.scaled(by: rate / 1_000))
          }),
        Column(
          "Publication delay",
          timings.map { .init(id: "publication_delay", milliseconds: $0.delay) }),
      ]
      var tradeOff = TradeOff(option: "an outbox")
      tradeOff.weigh(harm: columns[0].figures, "lost events", per: "crashes")
      tradeOff.weigh(harm: columns[2].figures, "duplicates", per: "crashes")
      tradeOff.weigh(columns[3].figures, "the delay")
      let polling = MetricValue.time(Double(outbox.built.run.settings.pollingInterval) / 1e6)
      return Comparison(
        topic: .publication, subject: name, title: "An instance that runs \(marked(name)) crashes",
        setup:
          "Simulated at \(direct.rate(of: "events")) on \(instances == 1 ? "one instance" : "\(instances) instances together"), with a relay assumed to poll every \(polling)."
          + direct.placementNote,
        heading: "Publishing", columns: columns.map(\.title),
        rows: rows(
          options, preference, columns, timelines: zip(trials, crashes).map(Self.timeline),
          faults: []
        ), conclusion: tradeOff.conclusion(preference), parameters: options.parameters)
    }
  }
}
