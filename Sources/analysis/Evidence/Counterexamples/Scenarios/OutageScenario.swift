import Algorithms
import Analysis
import Benchmarks
import ReferenceAlgorithms
import Simulation
import SystemModel

/// A scenario in which the zone or region that has the most nodes of a store fails, so that a write
/// needs a quorum among the remaining nodes.
struct OutageScenario: FailureScenario {
  private let context: ScenarioContext
  private let places: [Place]
  private let needed: Int
  /// Whether the quorum grows with the number of nodes.
  private let isMajority: Bool
  private let lost: String
  private let store: String
  /// The name of another store that depends on the simulated store. It is set only if no operation
  /// uses the simulated store directly.
  private let dependent: String?
  let specified: Set<Protection> = []

  init?(_ context: ScenarioContext) {
    guard let store = context.store else { return nil }
    let isRegion = context.fault == .regionLoss
    func unit(_ place: Place) -> String { isRegion ? place.region : place.description }
    let voters = store.voters
    guard let lost = ReplicaSet.mostCommon(voters, by: unit) else { return nil }
    let hasWitness = voters.count > store.nodes.count
    // If the store has more nodes than its replication factor, simulate the worst case: the item
    // with the most replicas in the failed location.
    let count = hasWitness ? voters.count : max(1, store.votingCopies ?? voters.count)
    let inside = voters.filter { unit($0) == lost }
    places = Array(
      (inside + voters.filter { unit($0) != lost }).prefix(min(count, ProtocolKind.maxNodes)))
    isMajority =
      store.replication != "bft" && (store.isElected || hasWitness && store.electsByMajority)
    needed = isMajority ? places.count / 2 + 1 : min(max(1, store.writeQuorum ?? 1), places.count)
    let needing = context.inputs.stores.first {
      $0.stated.run.dependsOn.values.map(\.text).contains(store.name)
    }
    dependent = store.users.isEmpty ? needing?.name : nil
    (self.context, self.lost, self.store) = (context, lost, store.name)
  }

  private func unit(_ place: Place) -> String {
    context.fault == .regionLoss ? place.region : place.description
  }

  func words(for protection: Protection) -> String {
    let places = spread.0
    let units = Set(places.map(unit)).count
    return "\(places.count) nodes in \(units) \(context.fault == .regionLoss ? "regions" : "zones")"
  }

  func run(with protections: Set<Protection>) -> SimulatedTrace? {
    let (places, needed) = protections.contains(.spread) ? spread : (places, needed)
    let failed = places.indices.filter { unit(places[$0]) == lost }
    let left = places.indices.filter { !failed.contains($0) }
    guard
      var cluster = context.quorums(
        on: places, write: needed, faults: [.crash(failed, at: ScenarioContext.second)])
    else { return nil }
    cluster.write(1, to: 0, at: 0)
    cluster.write(2, to: left.first ?? 0, at: 2 * ScenarioContext.second)
    cluster.run(until: 5 * ScenarioContext.second)
    let isRegion = context.fault == .regionLoss
    let others = Array(left.map { unit(places[$0]) }.uniqued())
    let rest = others.count > 2 ? "\(others.count) other \(isRegion ? "regions" : "zones")" : nil
    let there = left.isEmpty ? "elsewhere" : rest ?? others.joined(separator: ", ")
    var trace = SimulatedTrace(
      model: ProtocolKind.leaderlessQuorum.rawValue, fault: "\(lost.named) is lost", operations: 2,
      isTimed: false)
    let client = dependent ?? "client"
    let to = dependent == nil ? "" : " to \(store.named)"
    trace.record(
      client, "write 1\(to) is acknowledged; it needs \(needed) of \(places.count) nodes", at: 0)
    trace.record(
      lost, "fails, with \(failed.count) of the \(places.count) nodes", at: ScenarioContext.second,
      .fault)
    trace.record(
      there, "\(left.count) of \(places.count) nodes left", at: ScenarioContext.second)
    let stopped = (dependent ?? store).named
    if let time = cluster.writes[1].acknowledged {
      trace.record(client, "write 2\(to) is acknowledged", at: time, .safe)
      trace.outcome = "\(stopped) keeps accepting writes"
    } else {
      let then = dependent == nil ? "" : ", so it stops accepting writes too"
      trace.record(
        client, "write 2\(to) fails because it needs \(needed) nodes\(then)",
        at: 2 * ScenarioContext.second, .harm)
      let why = dependent == nil ? "" : "\(store.named) has no quorum, and "
      (trace.violations, trace.outcome) = (
        1, "\(why)\(stopped) accepts no writes until that location recovers"
      )
    }
    return trace
  }

  /// A placement of the nodes over the fewest locations that retain a quorum if one location fails.
  /// Nodes are added if necessary.
  private var spread: ([Place], Int) {
    // An even number of voters tolerates no more failures than the next lower odd number.
    let odd = places.count - 1 + places.count % 2
    let count = isMajority ? max(3, odd) : max(places.count, needed + 1)
    let needed = isMajority ? count / 2 + 1 : needed
    let width = (2...count).first { count - (count + $0 - 1) / $0 >= needed } ?? count
    let known = context.inputs.zones(nearest: places[0]).filter {
      context.fault == .regionLoss || $0.region == places[0].region
    }
    var sites: [Place] = []
    for place in places + known where !sites.contains(where: { unit($0) == unit(place) }) {
      sites.append(place)
    }
    while sites.count < width {
      let name = "new-\(sites.count + 1)"
      sites.append(
        context.fault == .regionLoss || sites[0].zone == nil
          ? Place(region: name) : Place(region: sites[0].region, zone: name))
    }
    return ((0..<count).map { sites[$0 % width] }, needed)
  }
}
