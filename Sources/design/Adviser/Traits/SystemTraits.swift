import SystemGraph
import SystemModel

extension Lowering {
  static let system: [Trait<SystemDescription>] = [
    .list(.operation, "operations", "All operations.") { $1.all(.operation) },
    .list(.item, "items", "All data items.") { $1.all(.item) },
    .list(.service, "services", "All services.") { $1.all(.service) },
    .list(.lock, "locks", "All locks and scheduled jobs.") { $1.all(.lock) },
    .list(.cluster, "clusters", "All sets of members to watch.") { $1.all(.cluster) },
    .list(.region, "regions", "The data centers.") { $1.named(.region, $1.geography.dataCenters) },
    .list(.region, "edges", "The sites and devices.") { _, subjects in
      let edges = subjects.geography.regions.filter { [.site, .device].contains($0.kind) }
      return subjects.named(.region, edges.map(\.name))
    },
    .flag("has_topology", "The spec names a data center.") {
      $0.topology?.value.regions.contains { $0.value.kind == nil } ?? false
    },
    .flag("has_residency", "Data must stay in some regions.", from: "constraints.residency") {
      $0.constraints?.value.residency.isEmpty == false
    },
    .time("outage", "The longest partition to expect.", from: "topology.links.*.outage") {
      $0.topology?.value.links.compactMap(\.value.outage?.value).max()
    },
    .number("longest_trip", "A bound on the known round trips between regions.") { _, subjects in
      subjects.geography.longestTrip
    },
    .flag("shares_fate", "Some places can fail together.", from: "topology.shared_fate.*.places") {
      $0.topology?.value.sharedFate.isEmpty == false
    },
    .list(.name, "brokers", "The declared brokers that are not due to be replaced.") {
      _, subjects in
      subjects.graph.keptStores(as: .broker).map { subjects.name($0.name) }
    },
    .time("pause", "The longest pause of a process.", from: "topology.pauses") {
      $0.topology?.value.pauses?.value.max?.value
    },
    .time(
      "clock_offset", "The largest offset between two clocks.", from: "topology.clocks.max_offset"
    ) { $0.topology?.value.clocks?.value.maxOffset?.value },
    .word("fault_model", "How a faulty node behaves.", from: "topology.fault_model") {
      $0.topology?.value.faultModel?.value
    },
    .word("trust", "Who operates the nodes.", from: "topology.trust") {
      $0.topology?.value.trust?.value
    },
    .words("priorities", "The priorities, most important first.", from: "priorities") {
      $0.priorities.values
    },
    .word("stage", "The stage of the system's life.", from: "system.stage") {
      $0.system.value.stage?.value
    },
    .number("stated_bytes", "The size of all data.", from: "system.scale.data_size") { spec, _ in
      spec.system.value.scale?.value.dataSize.map { Double($0.value.bytes) }
    },
    .count("engineers", "The size of the team.", from: "team.engineers") {
      $0.team?.value.engineers?.value
    },
    .names("weak_skills", "What the team has little experience of.", from: "team.skills") {
      $0.team?.value.skills.filter { [.unskilled, .basic].contains($0.value) }.map(\.name) ?? []
    },
    .names("strong_skills", "What the team knows.", from: "team.skills") {
      $0.team?.value.skills.filter { [.working, .expert].contains($0.value) }.map(\.name) ?? []
    },
  ]

  static let service: [Trait<ServiceNode>] = [
    .list(.operation, "operations", "The operations that call it.") { $1.operations($0.callers) },
    .list(.item, "items", "The items that are derived from it.") { service, subjects in
      guard service.isExternal || service.value.legacy?.value == true else { return [] }
      return subjects.items(
        subjects.graph.data.filter { $0.value.derivedFrom.values.contains(service.name) })
    },
    .flag("external", "It is outside the team's control.", from: "services.*.external") {
      $0.isExternal
    },
    .flag("legacy", "It is due to be replaced.", from: "services.*.legacy") {
      $0.value.legacy?.value == true
    },
    .list(.region, "regions", "Where it runs.", from: "services.*.runs_in") {
      $1.named(.region, $0.places.map(\.region))
    },
    .flag("states_instances", "It has a number of instances.") { $0.value.instances != nil },
    .flag("has_one_zone", "It is declared to run in a single zone, or as one instance.") {
      $0.value.instances?.value == 1 || $0.places.count == 1 && $0.places[0].zone != nil
    },
    .answer(
      "idempotency_keys", "It drops a repeated request by its key.",
      from: "services.*.idempotency_keys"
    ) { $0.deduplicates.value },
    .limit("key_window", "How long it keeps a key.", from: "services.*.idempotency_window") {
      $0.value.idempotencyWindow?.value
    },
    .flag("status_lookup", "It says whether a call took effect.", from: "services.*.status_lookup")
    { $0.value.statusLookup?.value == true },
    .answer("reversible", "A call to it can be undone.", from: "services.*.reversible") {
      $0.value.reversible?.value
    },
    .time("latency", "Its response time at the tail.", from: "services.*.latency") {
      $0.value.latency?.value.tail
    },
    .number("availability", "The share of calls that it answers.", from: "services.*.availability")
    { service, _ in service.value.availability?.value.fraction },
    .number("quota", "The calls per second that it allows.", from: "services.*.rate_limit") {
      service, _ in service.value.rateLimit?.value.magnitude
    },
    .flag("has_daily_quota", "Its tightest quota covers more than an hour.") {
      $0.value.rateLimit?.value.quotas.min { $0.value < $1.value }?.value.window ?? 0 > 3600
    },
    .count(
      "destinations", "The endpoints that it stands for.", from: "services.*.destinations.count"
    ) {
      $0.value.destinations?.value.count.value
    },
  ]
}

extension Percentiles {
  /// The 99th percentile, or else the longest stated one.
  var tail: Duration? { self[atLeast: 99]?.value ?? entries.map(\.duration.value).max() }
}
