import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

extension ComparisonPlanner {
  /// The maximum group size to simulate. All-to-all heartbeats make larger groups too slow.
  private static let simulatedMembers = 12

  /// Compares all-to-all heartbeats with the gossip that a detector uses, at equal detection time.
  func membership(_ name: String) -> PlannedComparison? {
    guard let detector = inputs.detection(name), [.swim, .gossip].contains(detector.method),
      !detector.places.isEmpty
    else { return nil }
    let members = max(
      detector.places.count, detector.watched.flatMap(graph.service)?.value.instances?.value ?? 0)
    var builder = builder
    builder.placement = (0..<min(members, Self.simulatedMembers)).map {
      detector.places[$0 % detector.places.count]
    }
    guard let gossip = ProtocolOption(builder, RunTarget(.detection(name)), isSpecified: true),
      let all = ProtocolOption(builder, RunTarget(.detection(name), .heartbeat))
    else { return nil }
    let options = [
      all.titled("All-to-all heartbeats"), gossip.titled(gossip.kind == .swim ? "SWIM" : "Gossip"),
    ]
    let simulated = gossip.built.sites.count
    let preference = Preference.kept(for: nil)
    return PlannedComparison(
      subject: name, preference: preference, estimatedEvents: events(of: options)
    ) {
      var options = options
      let messages = steady([.messages], of: options)[0]
      // Heartbeat traffic per member grows with the group. Gossip probes only one member at a time.
      let growth = [Double(members - 1) / Double(simulated - 1), 1]
      let (delay, limit) = (gossip.built.run.settings.interval / 2, gossip.built.recovery)
      let gossiped = MembershipTrial(seeded(gossip.built), delay: delay, within: limit)
      // Choose the missed-heartbeat limit that matches gossip's detection time. Add 0.5 because, on
      // average, a crash occurs half an interval after a heartbeat.
      let missed = Int(
        (gossiped.detection.value / max(1, detector.interval.milliseconds) + 0.5).rounded())
      let tuned = RunTarget(.detection(name), .heartbeat, changes: [.init(.missed, missed)])
      options[0] = ProtocolOption(all.builder, tuned)?.titled(options[0].title) ?? options[0]
      // Four members are enough for all-to-all heartbeats, because each detects failures
      // independently.
      var few = seeded(options[0].built)
      few.deployment.nodes = Array(few.deployment.nodes.prefix(4))
      let trials = [MembershipTrial(few, delay: delay, within: limit), gossiped]
      var columns = [
        Column(
          "Crash detected after", trials.map { .init(id: "reaction", milliseconds: $0.detection) }),
        Column(
          "Messages per member per second",
          zip(messages, growth).map { .init(id: "messages_at_scale", SampleMean($0.value * $1)) }),
      ]
      var tradeOff = TradeOff(option: "gossip")
      tradeOff.weigh(columns[columns.count - 1].figures, "the messages of each member")
      let mistakes = trials.map {
        Comparison.MeasuredValue(id: "falsely_suspected", share: $0.falseSuspicions)
      }
      columns.append(
        Column("Healthy peers taken for dead", mistakes)
      )
      tradeOff.weigh(mistakes, "the share of healthy peers taken for dead")
      return Comparison(
        topic: .detection, subject: name, title: "A member that \(marked(name)) watches crashes",
        setup:
          "Simulated for \(MetricValue.time(Double(limit) / 1e6)) with \(simulated) members\(members > simulated ? " (messages are scaled to \(BenchmarkNumber.grouped(members)))" : ""), a period of \(BuiltRun.text(detector.interval.milliseconds)) and about equal detection times. Gossip takes longer in a larger group. "
          + Self.congestion(delay: delay),
        heading: "Detector", columns: columns.map(\.title),
        rows: rows(options, preference, columns, faults: [.leaderPause, .leaderCrash]),
        conclusion: tradeOff.conclusion(preference), parameters: options.parameters)
    }
  }
}
