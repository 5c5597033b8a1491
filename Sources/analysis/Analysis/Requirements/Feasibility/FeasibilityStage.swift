import Consistency
import FactDefinitions
import Knowledge
import Parallel
import Quantities
import SystemGraph
import SystemModel

/// Checks each operation's specified and inferred requirements against what the topology allows.
struct FeasibilityStage {
  let graph: Graph
  let assumed: AssumedValues

  /// Returns the operations' requirement conflicts. `stance` resolves those about availability
  /// during a network partition.
  func feasibilityConflicts(_ operations: [OperationAnalysis], stance: (Subject) -> CAPChoice?)
    -> [FeasibilityConflict]
  {
    feasibilityConflicts(operations).map { clash in
      // If the spec requires the operation to reject requests during a partition, do not let a
      // decision resolve the conflict. A CP decision would relax that requirement, which means
      // staying available, the opposite of what was decided.
      let own = graph.operations[clash.operation].plan.requirements.onPartition
      guard own?.value != .refuse else { return clash }
      return stance(operations[clash.operation].subject).flatMap { decided(clash, $0) } ?? clash
    }
  }

  private func decided(_ clash: FeasibilityConflict, _ stance: CAPChoice) -> FeasibilityConflict? {
    let given: [FeasibilityRequirements.Kind] =
      stance == .refuses ? [.partition] : [.consistency, .staleness]
    let relaxationIndex = given.lazy.compactMap { kind in
      clash.relaxations.firstIndex { $0.gives == [kind.rawValue] }
    }.first
    guard let relaxationIndex else { return nil }
    return FeasibilityConflict(
      operation: clash.operation, subject: clash.subject, requirements: clash.requirements,
      because: clash.because, relaxations: clash.relaxations, settled: relaxationIndex,
      settledBy: "cap-stance", isDecided: true)
  }

  private func feasibilityConflicts(_ operations: [OperationAnalysis]) -> [FeasibilityConflict] {
    let entries = graph.description.topology?.regions.entries ?? []
    guard !entries.isEmpty else { return [] }
    var floors: [String: Double] = [:]
    for a in entries {
      for b in entries {
        floors["\(a.name) \(b.name)"] =
          graph.distances.floor(Place(region: a.name), Place(region: b.name))?.inMilliseconds
      }
    }
    let known = floors
    let factors = Dictionary(entries.map { ($0.name, routeFactor(of: $0.name, known)) }) { $1 }
    let model = FeasibilityModel(
      regions: entries.map { ($0.name, $0.value.zoneNames.count) },
      floor: { known["\($0) \($1)"] },
      shares: Dictionary(
        entries.compactMap { entry in
          entry.value.availability.map { (entry.name, $0.value.fraction) }
        }, uniquingKeysWith: { first, _ in first }),
      lagMilliseconds: assumed.milliseconds(.lagTail),
      priorities: PriorityOrder(graph.description))
    struct Key: Hashable {
      let clients: [String]
      let isRead: Bool
    }
    let all = Chunks.map(graph.operations) { part in
      part.indices.map { index in
        var demands = demands(of: part[index], operations[index].needs)
        guard let limit = demands.latencyMilliseconds else { return demands }
        let latency = operations[index].results.first { $0.kind == .latency }?.checked
        demands.estimatedMilliseconds =
          latency?.basis == .estimate ? limit * (latency?.ratio ?? 0) : 0
        demands.routeFactor = demands.clients.compactMap { factors[$0] }.max() ?? 1
        return demands
      }
    }.flatMap(\.self)
    var options: [Key: [DesignOption]] = [:]
    for demands in all {
      let key = Key(clients: demands.clients, isRead: demands.isRead)
      if options[key] == nil {
        options[key] = model.options(for: demands.clients, isRead: demands.isRead)
      }
    }
    let designs = options
    return Chunks.map(all) { part in
      part.indices.compactMap { index -> FeasibilityConflict? in
        let (node, demands) = (graph.operations[index], part[index])
        let key = Key(clients: demands.clients, isRead: demands.isRead)
        guard
          let found = model.clash(demands, ceiling: ceiling(node), options: designs[key])
        else { return nil }
        return FeasibilityConflict(
          operation: index, subject: node.name, requirements: found.requirements.map(\.rawValue),
          because: found.because, relaxations: found.relaxations, settled: found.settled,
          settledBy: found.settledBy)
      }
    }.flatMap(\.self)
  }

  private func routeFactor(of region: String, _ floors: [String: Double]) -> Double {
    (graph.description.topology?.regions.names ?? []).compactMap { other -> Double? in
      guard other != region, let floor = floors["\(region) \(other)"], floor > 1 else { return nil }
      return graph.distances.expected(Place(region: region), Place(region: other)).milliseconds
        / floor
    }.max() ?? 1
  }

  /// The availability limit set by the external services that the operation must wait for.
  private func ceiling(_ node: OperationNode) -> Double {
    externalServices(node).compactMap { $0.value.availability?.value.fraction }.reduce(1, *)
  }

  /// Returns the external services that the operation calls or that its service depends on, unless
  /// the operation can work without them.
  private func externalServices(_ node: OperationNode) -> [ServiceNode] {
    if node.value.fallback?.value.isPresent == true || node.canWait { return [] }
    var services: [ServiceNode] = node.calls
    if let own = node.service {
      for case let service as ServiceNode in own.transitiveDependencies
      where !services.contains(identical: service) {
        services.append(service)
      }
    }
    let dispensable = node.dispensableComponents
    return services.filter { service in
      service.isExternal && !dispensable.contains { $0 === service }
    }
  }

  func demands(of node: OperationNode, _ needs: Needs) -> FeasibilityRequirements {
    func stated<Value>(_ field: (Requirements) -> Stated<Value>?) -> Value? {
      field(node.plan.requirements)?.value
    }
    var demands = FeasibilityRequirements(
      clients: node.clientRegions,
      isRead: node.writes.isEmpty && node.calls.isEmpty && node.publishes.isEmpty)
    // No client waits for an event-driven operation.
    if node.consumes.isEmpty || !node.value.from.values.isEmpty {
      demands.latencyMilliseconds = stated(\.latency)?[atLeast: 99]?.value.inMilliseconds
    }
    // An item with a home region is near its clients, so it needs no cross-region coordination.
    let items = node.reads + node.writes
    let touches = !items.isEmpty
    let isHomed = touches && items.allSatisfy { $0.value.home != nil || $0.isStoredPerSite }
    if touches, !isHomed {
      let strong = needs.consistency.filter { $0.availability == .unavailable }
      demands.needsLatest = strong.contains { Self.isLatest($0) }
      demands.needsOrder = !strong.isEmpty
      demands.model = ValueText.joined(strong.map(\.id)) + " consistency" + origin(needs)
      let guarded = node.writes.filter { !$0.value.invariants.isEmpty }
      if guarded.flatMap(\.value.invariants.values).allSatisfy({
        $0 == .nonNegative || $0 == .upperBound
      }) {
        demands.divisibleItems = guarded.map(\.name)
      }
    }
    if touches { demands.staysAvailable = stated(\.onPartition).map { $0 == .continue } }
    // An item that only one region writes cannot diverge.
    if isHomed, demands.staysAvailable == false { demands.staysAvailable = nil }
    // A topology with a single region cannot have a partition between regions.
    let hasParts = (graph.description.topology?.regions.entries.count ?? 0) > 1
    let isBySite = touches && items.allSatisfy(\.isStoredPerSite)
    // A partition between regions also does not affect an operation whose clients, service and
    // stores are all in one region.
    let isTogether =
      demands.clients.count == 1 && node.stores.allSatisfy { $0.nodes.regions == demands.clients }
      && (node.service?.places ?? []).allSatisfy { [$0.region] == demands.clients }
    if !hasParts || isBySite || isTogether, demands.staysAvailable == true {
      demands.staysAvailable = nil
    }
    if case .atMost(let bound)? = stated(\.staleness), demands.isRead {
      demands.stalenessMilliseconds = bound.inMilliseconds
      demands.partitionExceedsStaleness =
        !isBySite
        && (graph.description.topology?.links.values ?? []).contains {
          ($0.outage?.value).map { $0 > bound } ?? false
        }
    }
    if !demands.isRead {
      demands.lossMilliseconds = stated(\.dataLoss)?.duration.inMilliseconds
    }
    switch stated(\.survive) {
    case .region?: demands.survivesRegion = true
    case .zone?: demands.survivesZone = true
    default: break
    }
    demands.availability = stated(\.availability)?.fraction
    let external = externalServices(node)
    if !external.isEmpty {
      demands.ceilingParts = external.compactMap { service in
        service.value.availability.map { "\(service.name) (\($0.value.percent.plainText)%)" }
      }
      let unrated = external.filter { $0.value.availability == nil }
      demands.unratedCalls = unrated.map(\.name)
      demands.assumedAvailability = assumed[.externalAvailability]
    }
    return demands
  }

  /// Returns a note to append if the strong consistency models are inferred rather than specified.
  private func origin(_ needs: Needs) -> String {
    let isStated = needs.because.contains { requirement in
      if case .consistency(let model, _) = requirement.need {
        return requirement.rule == nil && model.availability == .unavailable
      }
      return false
    }
    return isStated ? "" : " (not specified, but required by its data)"
  }

  /// Returns whether the model guarantees that a read sees every write that was acknowledged before
  /// the read started.
  private static func isLatest(_ model: ConsistencyModel) -> Bool {
    switch model {
    case .strictSerializable, .strongSnapshotIsolation, .linearizable, .regular, .safe,
      .strongReadCommitted, .strongReadUncommitted:
      true
    default: false
    }
  }
}
