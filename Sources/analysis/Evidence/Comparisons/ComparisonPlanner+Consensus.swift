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
    let blocks = inputs.store(name)?.blockInterval.map {
      " and a block every \(BuiltRun.text($0.milliseconds))"
    }
    return planned(name, options, preference, faults: Self.faults(on: options.map(\.built))) {
      var comparison = $0.lyingLeader(
        options.contenders("Byzantine fault tolerance"), clients: region,
        remark: "Each protocol runs with \(today.timeoutText)\(blocks ?? "").")
      comparison.replay = (
        CounterexampleID(scenario: EquivocationScenario.id, subject: name, seed: seed), []
      )
      return comparison
    }
  }
}
