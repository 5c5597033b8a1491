import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

extension ComparisonPlanner {

  /// Compares all-to-all heartbeats with the gossip that a detector uses, at equal detection time.
  func membership(_ name: String) -> PlannedComparison? {
    guard let detector = inputs.detection(name), [.swim, .gossip].contains(detector.method),
      !detector.places.isEmpty
    else { return nil }
    let members = max(
      detector.places.count, detector.watched.flatMap(graph.service)?.value.instances?.value ?? 0)
    var builder = builder
    builder.placement = (0..<min(members, Experiment.simulatedMembers)).map {
      detector.places[$0 % detector.places.count]
    }
    guard let gossip = ProtocolOption(builder, RunTarget(.detection(name)), isSpecified: true),
      let all = ProtocolOption(builder, RunTarget(.detection(name), .heartbeat))
    else { return nil }
    return planned(name, [all, gossip], .kept(for: nil)) {
      $0.memberCrash(gossip: gossip.built, members: max(3, members))
    }
  }
}
