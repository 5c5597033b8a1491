import Analysis
import Benchmarks
import Knowledge
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

extension ComparisonPlanner {
  /// Compares Raft, Multi-Paxos and the Byzantine protocols on the sites of a store that uses one of them.
  func consensus(in name: String, isFix: Bool = false) -> PlannedComparison? {
    guard isFix || keeps(.consensus, of: name), let writer = writers(of: name).first,
      let today = option(builder, name, writer.name, isSpecified: true),
      CommitShape(today.built).algorithm != nil, today.built.places.count > 2,
      !isFix || !today.kind.isByzantine
    else { return nil }
    let first: [ProtocolKind] = today.kind.isByzantine ? [.raft, today.kind] : [today.kind, .pbft]
    let kinds = Array((first + (runsAll ? [.pbft, .raft, .multiPaxos] : [])).uniqued())
    let options = kinds.compactMap { kind -> ProtocolOption? in
      let places = builder.extended(today.built.places, to: kind.minNodes)
      guard
        let option = kind == today.kind && places == today.built.places
          ? today : variant(of: today, on: places, kind)
      else { return nil }
      let shape = CommitShape(option.built)
      let own = kind == today.kind ? graph.store(name)?.protocolName : nil
      return option.titled(
        "\(simulated(shape, for: own)), \(shape.acknowledgments) of \(shape.nodes)")
    }
    guard options.count == kinds.count, let region = options.clientRegions.first else { return nil }
    let preference: Preference =
      isFix
      ? .fix
      : today.kind.isByzantine
        ? .kept(for: met([.byzantine], by: writer.name)) : .sufficient(for: nil)
    return PlannedComparison(
      subject: name, preference: preference, estimatedEvents: events(of: options)
    ) {
      var tradeOff = TradeOff(option: "Byzantine fault tolerance")
      let diverges = options.map { EquivocationTrial($0.built.run).diverges }
      if diverges[0], !diverges[1] {
        tradeOff.benefits.append("keep the replicas in agreement if the leader lies")
      }
      let crashes = options.map { faultTrial($0.built).failovers(recovery: $0.built.recovery) }
      let columns = [
        Column(
          "Replicas diverge",
          diverges.map {
            .init(id: "diverges", value: $0 ? 1 : 0, unit: "count", amount: $0 ? "yes" : "no")
          }),
        Column("Failover", crashes.map { .init(id: "failover", milliseconds: $0.gap) }),
        latency(of: options, from: region, writer.name, unit: "write", &tradeOff),
        Column("Messages", steady([.messages], of: options)[0]),
      ]
      tradeOff.weigh(columns[3].figures, "the messages per write")
      let blocks =
        inputs.store(name)?.blockInterval.map {
          " and a block every \(BuiltRun.text($0.milliseconds))"
        } ?? ""
      let leader = graph.store(name)?.capability(.leader).flatMap {
        $0.isOffered == true ? $0.name : nil
      }
      let faults = Self.faults(on: options.map(\.built))
      return Comparison(
        topic: .consensus, subject: name,
        title: "The \(leader ?? "leader") of \(marked(name)) crashes or lies",
        setup:
          "Each protocol runs with \(today.timeoutText)\(blocks). Signatures cost no CPU time.",
        heading: "Protocol and quorum",
        columns: columns.map(\.title),
        rows: rows(
          options, preference, columns, timelines: crashes.map(\.timeline), faults: faults),
        conclusion: tradeOff.conclusion(preference), parameters: options.parameters,
        partition: measuresDetails && faults.contains(.partition)
          ? options[1].built.partitionText : "",
        replay: (CounterexampleID(scenario: EquivocationScenario.id, subject: name, seed: seed), [])
      )
    }
  }
}
