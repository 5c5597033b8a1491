import ReferenceAlgorithms
import SystemModel

/// A model parameter that the command line can override.
package enum Parameter: String, Sendable, Hashable, CaseIterable {
  /// The interval between a leader's heartbeats.
  case heartbeat
  /// The minimum time without a leader before a follower starts an election.
  case electionTimeout = "election-timeout"
  /// How long a primary can be silent before it is replaced.
  case failover
  /// The median duration of a disk flush.
  case flush
  /// The number of standbys that a write waits for.
  case standbys
  /// The number of standbys that a write waits for indefinitely, without a timeout.
  case minimumStandbys = "least-standbys"
  /// The number of replicas of each item.
  case copies
  /// The minimum number of nodes. Missing nodes go to the unused zones of the store's regions.
  case nodes
  /// The number of replicas that must respond to a read.
  case readQuorum = "read-quorum"
  /// The number of replicas that must acknowledge a write.
  case writeQuorum = "write-quorum"
  /// The replication lag of asynchronous standbys.
  case lag
  /// The duration of a lock's lease.
  case term
  /// The duration of a process pause.
  case pause
  /// The interval between a failure detector's heartbeats.
  case interval
  /// The number of missed heartbeats before a member is suspected.
  case missed
  /// The number of operations per client region. Fewer operations shorten the run.
  case calls

  /// Whether the value is a count rather than a duration.
  var isCount: Bool {
    switch self {
    case .standbys, .minimumStandbys, .copies, .readQuorum, .writeQuorum, .missed, .calls, .nodes:
      true
    default: false
    }
  }
}

/// An override of one parameter.
package struct ParameterChange: Sendable, Hashable {
  package var parameter: Parameter
  /// A count, or a duration in milliseconds.
  package var value: Double
  /// The source text, such as `flush=2ms`.
  package var text: String

  /// Creates an override. `value` is a count, or a duration in milliseconds.
  package init(_ parameter: Parameter, _ value: Int) {
    self.parameter = parameter
    self.value = Double(value)
    text = "\(parameter.rawValue)=\(value)" + (parameter.isCount ? "" : "ms")
  }

  /// Parses text such as `flush=2ms` or `copies=3`.
  ///
  /// - Returns: `nil` if the name is unknown or the value is not positive.
  package init?(_ text: String) {
    let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
    guard parts.count == 2, let parameter = Parameter(rawValue: parts[0]) else { return nil }
    let value: Double?
    if parameter.isCount {
      value = Int(parts[1]).map(Double.init)
    } else {
      value = (try? Duration.parse(parts[1]))?.inMilliseconds
    }
    guard let value, value > 0 || parameter == .flush && value >= 0, value < 1e9 else { return nil }
    self.parameter = parameter
    self.value = value
    self.text = text
  }
}

/// The value of a parameter in a run, and its origin.
package struct ParameterInUse: Sendable, Hashable {
  /// A short display name.
  package var name: String
  /// The value with its unit.
  package var value: String
  /// The path of the spec field that sets the value, or that would set it if the value is currently
  /// assumed.
  package var field: String
  /// The `defaults.yaml` key of the assumed value, or `nil` if the spec sets the value.
  package var assumption: String?

  /// Whether the timings in a comparison depend on this parameter.
  package var affectsTimings: Bool {
    let times: [Parameter] = [.failover, .electionTimeout, .flush, .term, .pause, .lag]
    return
      ([Self.election, Self.regionFailover].contains(name) || times.contains { $0.words == name })
      && value != "0 s"
  }

  static let election = "consensus election time"
  static let regionFailover = "regional failover time"
}

/// Converts milliseconds to the simulator's time unit.
func nanoseconds(_ milliseconds: Double) -> Nanoseconds {
  Int64(exactly: (max(0, min(milliseconds, 1e10)) * 1e6).rounded()) ?? 0
}
