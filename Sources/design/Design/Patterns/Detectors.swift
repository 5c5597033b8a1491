import YAMLDocument
import Analysis
import Knowledge
import SystemGraph
import SystemModel

/// Completes a failure detector for which a new system states no method.
enum Detectors {
  /// The seconds between probes, and the fewest missed probes that mark a node as failed.
  private static let (interval, missed) = (1.0, 3.0)

  static let healthCheck = declaring(["method": "health-check", "quorum_of_observers": "false"])
  static let heartbeat = declaring(["method": "heartbeat", "quorum_of_observers": "false"])
  static let observers = declaring([
    "method": "health-check", "observers": "3", "quorum_of_observers": "true",
  ])
  static let phiAccrual = declaring(["method": "phi-accrual", "phi": "8"])
  static let swim = declaring(["method": "swim", "observers": "3"])

  private static func declaring(_ keys: YAMLValue) -> Rewrite {
    { name, sketch, workload in
      guard workload.input.isNew,
        let detector = workload.graph.detections.first(where: { $0.name == name })?.value,
        detector.method == nil
      else { return nil }
      let period = detector.interval?.value.inSeconds ?? interval
      let pause = workload.input.topology.pauses?.value.max?.value.inSeconds ?? 0
      // SWIM's timeout grows with log n, the number of gossip periods that a suspicion takes to
      // reach the suspect and that the refutation takes to return.
      let members =
        workload.graph.service(detector.watches?.value.text ?? "")?.value.instances?.value ?? 1
      let rounds = keys["method"] == "swim" ? 4 * Double(String(members - 1).count) : missed
      let timeout = (max(rounds, missed) * period + 2 * pause).rounded(.up)
      let timers: YAMLValue = [
        "interval": .time(period),
        "timeout": detector.missed == nil && keys["phi"] == nil ? .time(timeout) : nil,
      ]
      sketch.tree.rest.fill(["failure_detection": [name: keys.filled(timers)]])
      return [:]
    }
  }
}
