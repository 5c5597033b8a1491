import Knowledge
import SystemModel
import SystemGraph

extension Assumption {
  /// The assumptions about request routes that the estimates and the failure analysis make.
  static func ofRoutes(_ graph: Graph, known: KnownRegions) -> [Assumption] {
    let events = graph.operations.flatMap { operation in
      operation.assumedDualWrites.map { "\(operation.record.path).publishes.\($0.event).via" }
    }
    let homed = graph.data.filter { item in
      item.value.home != nil && item.writers.contains { $0.clientRegions.count > 1 }
    }
    let calling = graph.operations.filter { $0.plan.steps.contains { $0.calls.count > 1 } }
    let usedBy = ["operation.survives"]
    let regions = graph.description.topology?.value.regions.entries.map(\.name) ?? []
    let named = regions.count < 2 ? [:] : Distances.namedLocations(graph.description, known: known)
    return [
      Assumption(
        facts: regions.filter { named[$0] != nil }.map { "topology.regions.\($0).location" },
        value: "the city or cloud region of that name", meaning: "Where a region is.",
        usedBy: ["operation.latency_p99"]),
      Assumption(
        facts: events, value: "dual-write",
        meaning:
          "How the event is published (the estimates and the failure analysis assume that the operation waits for the broker).",
        usedBy: usedBy),
      Assumption(
        facts: homed.map { "\($0.record.path).home" },
        value:
          "the caller's region; any other item needs a round trip to its home region and a working link",
        meaning: "The home region of a requested item.", usedBy: usedBy),
      Assumption(
        facts: calling.map { "\($0.record.path).calls" }, value: "one after another",
        meaning: "The order of several calls in one list.", usedBy: ["operation.latency_p99"]),
    ].filter { !$0.facts.isEmpty }
  }
}
