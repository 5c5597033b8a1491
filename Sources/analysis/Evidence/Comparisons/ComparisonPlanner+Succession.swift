import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

/// The comparisons of how soon a store replaces its leader.
extension ComparisonPlanner {
  /// Compares a failover to a synchronous standby with an election, on the same nodes and with the
  /// same timeout.
  func succession(in name: String) -> PlannedComparison? {
    guard keeps(.replication, of: name), let writer = writers(of: name).first,
      let today = option(builder, name, writer.name, isSpecified: true),
      today.built.places.count > 2, graph.store(name)?.scheme.isAutomatic != false
    else { return nil }
    let elects = [.raft, .multiPaxos].contains(today.kind)
    let places = today.built.places
    let local = places.filter { $0.region == places[0].region }
    // Unless commits cross regions, leave out the remote replicas, which only follow
    // asynchronously.
    let group = CommitShape(today.built).leavesRegion ? places : local
    var consensus = builder
    (consensus.placement, consensus.electionTime) = (group, inputs.store(name)?.failover)
    let other =
      elects
      ? variant(of: today, on: group, .synchronous, .init(.failover, max(1, Int(today.timeout))))
      : ProtocolOption(consensus, RunTarget(today.target.subject, .raft))
    guard elects || today.kind == .synchronous, group.count > 2, let other else { return nil }
    let (primary, voters) = elects ? (other, today) : (today, other)
    let shape = CommitShape(voters.built)
    let own = elects ? graph.store(name)?.protocolName : nil
    let algorithm = simulated(shape, for: own)
    let options = [
      primary.titled("A primary with a synchronous standby, \(primary.timeoutText)"),
      voters.titled(
        "\(algorithm), \(shape.acknowledgments) of \(shape.nodes), \(voters.timeoutText)"
      ),
    ]
    let result = met([.recoveryTime, .tolerateFaults, .survive], by: writer.name)
    return crashes(
      of: name, writer.name, options, elects ? .kept(for: result) : .sufficient(for: result),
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
      var remark = preference.chosen == 0 ? " However, more databases support standbys." : ""
      if topic == .detection {
        let pauses = options.map {
          Comparison.MeasuredValue(
            id: "harmful_pause",
            milliseconds: PauseTrial(seeded($0.built)).failover(within: $0.built.recovery))
        }
        columns.append(Column("Shortest pause that causes a failover", pauses))
        tradeOff.weigh(pauses, "the tolerated pause", moreIsBetter: true)
        tradeOff.weigh(columns[0].figures, "the outage after a crash")
        remark = statedPause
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
        setup: "Simulated under a light load."
          + (topic == .detection
            ? ""
            : " Both rows have the same timeout, although consensus typically uses a few seconds and a primary 30 s."),
        heading: "Failover",
        columns: columns.map(\.title),
        rows: rows,
        conclusion: tradeOff.conclusion(preference) + remark,
        parameters: options.parameters,
        partition: measuresDetails && faults.contains(.partition)
          ? options[1].built.partitionText : "")
    }
  }
}
