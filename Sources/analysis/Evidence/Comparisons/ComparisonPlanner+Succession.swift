import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

/// The comparisons of how soon a store replaces its leader.
extension ComparisonPlanner {
  /// The usual timeout of a primary's failover manager, in milliseconds.
  private static let standbyTimeout = 30_000

  /// Compares a store's election with a failover to a synchronous standby, on the same nodes.
  func succession(in name: String) -> PlannedComparison? {
    guard keeps(.replication, of: name), let writer = writers(of: name).first,
      let today = option(builder, name, writer.name, isSpecified: true),
      [.raft, .multiPaxos].contains(today.kind),
      today.built.places.count > 2, today.timeout < Double(Self.standbyTimeout),
      let primary = variant(of: today, .synchronous, .init(.failover, Self.standbyTimeout))
    else { return nil }
    let shape = CommitShape(today.built)
    let algorithm = simulated(shape, for: graph.store(name)?.protocolName)
    let options = [
      primary.titled("A primary with a synchronous standby, \(primary.timeoutText)"),
      today.titled(
        "\(algorithm), \(shape.acknowledgments) of \(shape.nodes), \(today.timeoutText)"),
    ]
    return crashes(
      of: name, writer.name, options, .kept(for: met([.recoveryTime], by: writer.name)),
      TradeOff(option: "consensus"), topic: .replication)
  }

  /// The name of a simulated consensus algorithm, and of the store's protocol if that differs.
  func simulated(_ shape: CommitShape, for protocolName: String?) -> String {
    let algorithm = shape.algorithm ?? ""
    guard let protocolName, !protocolName.contains(" "), !algorithm.hasSuffix(protocolName) else {
      return algorithm
    }
    return "\(protocolName) (simulated as \(algorithm))"
  }

  /// Compares a store's failover timeout before and after its fix.
  func changedTimeout(of name: String, in fixed: RunBuilder) -> PlannedComparison? {
    guard let writer = writers(of: name).first,
      let today = option(builder, name, writer.name, isSpecified: true),
      let chosen = option(fixed, name, writer.name), !today.kind.isLeaderless,
      today.timeout != chosen.timeout
    else { return nil }
    return crashes(
      of: name, writer.name, [today, chosen].map { $0.titled("With \($0.timeoutText)") },
      .fix, TradeOff(option: "the new timeout"), topic: .detection)
  }

  /// Measures the outage that the leader's longest pause causes. Only the JSON report shows it.
  private func outageInPause(_ option: ProtocolOption) -> Comparison.MeasuredValue {
    let outage = faultTrial(option.built).outage(
      .leaderPause, lasting: nanoseconds(inputs.pause.milliseconds),
      recovery: option.built.recovery, lost: SampleMean(0))
    return .init(id: "outage_in_pause", nanoseconds: outage.gap)
  }

  private func crashes(
    of store: String, _ writer: String, _ options: [ProtocolOption], _ preference: Preference,
    _ tradeOff: TradeOff, topic: ComparisonTopic
  ) -> PlannedComparison? {
    guard let region = options.clientRegions.first else { return nil }
    return PlannedComparison(
      subject: store, preference: preference, estimatedEvents: events(of: options)
    ) {
      var tradeOff = tradeOff
      let crashes = options.map { faultTrial($0.built).failovers(recovery: $0.built.recovery) }
      var columns = [
        Column("Writes resume after", crashes.map { .init(id: "failover", milliseconds: $0.gap) })
      ]
      tradeOff.weigh(columns[0].figures, "the outage after a crash")
      if topic == .detection {
        let pauses = options.map {
          Comparison.MeasuredValue(
            id: "harmful_pause",
            milliseconds: PauseTrial(seeded($0.built)).failover(within: $0.built.recovery))
        }
        columns.append(Column("Shortest pause that causes a failover", pauses))
        tradeOff.weigh(pauses, "the tolerated pause", moreIsBetter: true)

      }
      columns.append(latency(of: options, from: region, writer, unit: "write", &tradeOff))
      let faults = Self.faults(on: options.map(\.built))
      var rows = rows(
        options, preference, columns, timelines: crashes.map(\.timeline), faults: faults)
      for index in rows.indices where measuresDetails && topic == .detection {
        rows[index].details.append(outageInPause(options[index]))
      }
      return Comparison(
        topic: topic, subject: store, title: "The leader of \(marked(store)) crashes",
        setup: "Simulated under a light load.",
        heading: topic == .detection ? "Failover timeout" : "Failover",
        columns: columns.map(\.title),
        rows: rows,
        conclusion: tradeOff.conclusion(preference) + (topic == .detection ? statedPause : ""),
        parameters: options.parameters,
        partition: measuresDetails && faults.contains(.partition)
          ? options[1].built.partitionText : "")
    }
  }
}
