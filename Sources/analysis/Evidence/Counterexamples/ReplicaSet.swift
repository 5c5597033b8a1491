import Simulation
import Algorithms
import Analysis
import Benchmarks
import ReferenceAlgorithms
import SystemModel

/// The replicas of one item, and the acknowledgments that a write waits for.
struct ReplicaSet {
  /// The locations of the replicas, starting with the leader's. There are at least two.
  var places: [Place]
  /// The minimum number of replicas that have an acknowledged write, including the leader.
  var minAcks: Int
  /// How long a write waits for acknowledgments beyond `minAcks`, or `nil` if it does not wait for
  /// any additional acknowledgments.
  var ackTimeout: Nanoseconds?
  /// The failover timeout.
  var failover: Nanoseconds
  let hasLeader: Bool

  init(_ store: StoreInputs?, _ context: ScenarioContext) {
    let kind = store.map(RunBuilder.protocolKind) ?? .asynchronous
    places = store?.members(for: kind) ?? []
    // Reduce a large asynchronous cluster to one replica per location, which does not change the
    // result.
    if places.count > 9, kind == .asynchronous, Set(places).count > 1 {
      places = places.map(\.description).uniqued().map { Place($0) }
    }
    if places.count < 2 { places = Self.filled(places, to: places.isEmpty ? 3 : 2, context) }
    places = Array(places.prefix(ProtocolKind.maxNodes))
    hasLeader = kind != .leaderlessQuorum && kind != .multiLeader
    let quorum = store?.writeQuorum
    switch kind {
    case .asynchronous, .multiLeader: minAcks = 1
    case .raft where store?.losesAtFailover == true,
      .multiPaxos where store?.losesAtFailover == true:
      minAcks = 1
    case .semiSynchronous:
      minAcks = store?.waitsForInSyncSet == true ? quorum ?? 1 : 1
      ackTimeout = max(1_000_000, nanoseconds(store?.replicaTimeoutMilliseconds ?? 10_000))
    case .synchronous: minAcks = quorum ?? 2
    case .leaderlessQuorum: minAcks = quorum ?? 1
    default:
      minAcks = max(quorum ?? 0, places.count / 2 + 1)
      // If the store has non-voting replicas, simulate the voters plus one of those replicas.
      let voters = store?.voters ?? []
      let voting = Set(voters)
      if !voters.isEmpty, let far = store?.nodes.first(where: { !voting.contains($0) }) {
        places = voters.prefix(places.count) + [far]
      }
    }
    minAcks = max(1, min(minAcks, places.count))
    failover = max(
      100_000_000, context.set(.failover) ?? nanoseconds(store?.failover.milliseconds ?? 30_000))
  }

  /// The prefix of the placeholder name for a zone that is not named in the spec.
  private static let unnamed = "?"

  /// Pads the locations to `count`, first with other zones from the spec and then with unnamed
  /// zones.
  static func filled(_ places: [Place], to count: Int, _ context: ScenarioContext) -> [Place] {
    var all = places
    for zone in context.inputs.zones(nearest: places.first) where all.count < count {
      if zone.region == (places.first ?? zone).region, !all.contains(zone) { all.append(zone) }
    }
    while all.count < count {
      all.append(Place(region: all.first?.region ?? "site", zone: "\(unnamed)\(all.count)"))
    }
    return all
  }

  var all: [NodeID] { Array(places.indices) }

  /// The run of a primary and its standbys, whose failover manager is one further node.
  func primaryBackup(
    failover policy: ProtocolSettings.Failover = .unfenced, _ context: ScenarioContext,
    faults: [FaultSchedule.Entry]
  ) -> ScriptedRun<PrimaryBackup>? {
    var settings = ProtocolSettings()
    settings.standbysAwaited = ackTimeout == nil ? minAcks - 1 : places.count - 1
    (settings.minStandbys, settings.semiSynchronousTimeout) = (minAcks - 1, ackTimeout ?? 0)
    (settings.failover, settings.failoverTimeout, settings.heartbeat) = (
      policy, failover, failover / 25
    )
    settings.lag = 0
    return ScriptedRun(context.run(leaderProtocol, on: places, settings), faults: faults)
  }

  /// The duration of the leader's lease, if the leader uses one.
  var lease: Nanoseconds { failover / 5 * 4 }

  /// The name of the simulated protocol that has the same acknowledgment policy as these replicas.
  var model: String {
    (hasLeader ? leaderProtocol : .leaderlessQuorum).rawValue
  }

  private var leaderProtocol: ProtocolKind {
    ackTimeout != nil ? .semiSynchronous : minAcks > 1 ? .synchronous : .asynchronous
  }

  /// The number of replicas that form a majority, and a description of them. A leaderless store
  /// needs only a majority of the replicas in the first region.
  var majority: (count: Int, words: String) {
    let near = places.count { $0.region == places[0].region }
    guard !hasLeader, near > 2, near < places.count else {
      return (places.count / 2 + 1, "\(places.count / 2 + 1) of \(places.count) replicas")
    }
    return (near / 2 + 1, "\(near / 2 + 1) of the \(near) replicas in \(places[0].region)")
  }

  /// Adopts the acknowledgment policy of another configuration of the store.
  mutating func wait(as other: ReplicaSet) {
    (minAcks, ackTimeout) = (min(other.minAcks, places.count), other.ackTimeout)
  }

  /// Moves the nodes in a region to the front of the list, so that one of them is the leader.
  ///
  /// - Returns: The number of nodes in that region.
  mutating func lead(from region: String) -> Int {
    places = places.filter { $0.region == region } + places.filter { $0.region != region }
    return places.count { $0.region == region }
  }

  /// Returns the label of the trace column that shows the given nodes, such as `leader (east/a)`.
  func lane(_ nodes: [NodeID]) -> String {
    let part =
      switch (hasLeader && nodes.contains(0), nodes.count) {
      case (true, 1): "leader"
      case (true, 2): "leader and a replica"
      case (true, _): "leader and \(nodes.count - 1) replicas"
      case (false, 1): nodes == [0] ? "one replica" : "other replica"
      case (false, _):
        nodes.contains(0) ? "\(nodes.count) replicas" : "\(nodes.count) other replicas"
      }
    return Self.lane(part, nodes.map { places[$0] })
  }

  static func lane(_ part: String, _ places: [Place]) -> String {
    let known = places.filter { $0.zone?.hasPrefix(unnamed) != true }
    return known.isEmpty ? part : "\(part) (\(names(known)))"
  }

  /// Returns the text that describes a failover, for the trace column that shows these nodes.
  static func takeover(among nodes: [NodeID]) -> String {
    nodes.count == 1 ? "becomes leader" : "one of them becomes leader"
  }

  /// A replica in a different region from the first replica or, if there is none, in a different
  /// zone.
  var farthest: NodeID {
    places.firstIndex { $0.region != places[0].region } ?? places.firstIndex { $0 != places[0] }
      ?? 1
  }

  /// Formats locations, such as `east/a, east/b`. A long list of zones is summarized by region.
  static func names(_ places: [Place]) -> String {
    let zones = Array(places.map(\.description).uniqued())
    guard zones.count > 2 else { return zones.joined(separator: ", ") }
    let regions = Array(places.map(\.region).uniqued())
    return regions.count <= 3 ? regions.joined(separator: ", ") : "\(regions.count) regions"
  }

  /// Returns the most common key among the locations. If there is a tie, returns the key that
  /// appears first.
  static func mostCommon(_ places: [Place], by key: (Place) -> String) -> String? {
    let keys = places.map(key)
    let counts = Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
    let most = counts.values.max()
    return keys.first { counts[$0] == most }
  }
}
