import Consistency
import Analysis
import Knowledge
import SystemGraph
import SystemModel

/// Data items that must share a store, because one transaction writes them or the spec says so.
struct DataGroup {
  /// The highest availability SLO for which a single region is considered enough.
  private static let regionalAvailability = 0.9999
  /// The shortest RTO, in seconds, and the highest availability SLO that leave time to restore a backup.
  private static let restoring = (recovery: 3600.0, availability: 0.995)

  let items: [DataNode]
  /// The declared store that holds the items.
  let store: StoreNode?

  var name: String { items[0].name }
  var users: [OperationNode] { unique(items.flatMap { $0.readers + $0.writers }) }
  var writers: [OperationNode] { unique(items.flatMap(\.writers)) }

  /// The report's wording for each store capability that `needs` can return.
  static let phrases = [
    "transactions": "transactions over several items", "invariants": "conditional writes",
    "total-order": "a total order", "indexes": "secondary indexes",
    "aggregates": "aggregate queries",
    "search": "text search", "vector": "vector search", "location": "geographic search",
    "rank": "sorted sets",
  ]

  static func all(in workload: Workload) -> [DataGroup] {
    let open = workload.graph.data.filter(workload.isOpen)
    var parents = Dictionary(uniqueKeysWithValues: open.map { ($0.name, $0.name) })
    func root(_ name: String) -> String {
      var name = name
      while let parent = parents[name], parent != name {
        parents[name] = parents[parent]
        name = parent
      }
      return name
    }
    func join(_ items: [DataNode]) {
      let roots = items.filter(workload.isOpen).map { root($0.name) }
      for other in roots.dropFirst() { parents[root(other)] = root(roots[0]) }
    }
    func declared(_ item: DataNode) -> StoreNode? {
      item.home.flatMap { $0.name == Workload.placeholder ? nil : $0 }
    }
    for store in workload.graph.stores where store.name != Workload.placeholder {
      join(store.data.filter { $0.home === store })
    }
    for operation in workload.graph.operations {
      for items in operation.isLoader ? [operation.writes] : operation.transactions(workload) {
        // Items that the spec puts into different stores, or gives different owners, stay apart.
        let owner = operation.service?.name ?? items.lazy.compactMap(\.owningService).first
        for others in items.filter({ $0.owningService ?? owner != owner }).groups(
          by: \.owningService)
        { join(others) }
        let items = items.filter { $0.owningService ?? owner == owner }
        let first = items.lazy.compactMap(declared).first
        let joinable = items.filter { declared($0) == nil || declared($0) === first }
        // Rows that have a home region cannot share a store with rows that all regions share.
        let isHomed = { (item: DataNode) in
          item.source(in: workload.graph) { $0.value.home != nil } != nil
        }
        let added = joinable.filter { workload.input.spec.data[$0.name] == nil }
        let homed = joinable.filter(isHomed)
        join(homed + (homed.isEmpty ? [] : added))
        join(joinable.filter { !isHomed($0) && (homed.isEmpty || !added.contains(identical: $0)) })
      }
    }
    let members = Dictionary(grouping: open) { root($0.name) }
    return unique(open.map { root($0.name) }).map { name in
      DataGroup(items: members[name]!, store: members[name]!.lazy.compactMap(declared).first)
    }
  }

  /// The service that has the items in a store of its own: their `owner`, the only user if other
  /// services call it, or the only writer in a system that splits a legacy service.
  func owner(_ workload: Workload) -> String? {
    guard store == nil else { return nil }
    if let named = items.lazy.compactMap(\.owningService).first { return named }
    guard workload.input.isNew, let service = (writers.first ?? users.first)?.service,
      writers.allSatisfy({ $0.service === service })
    else { return nil }
    let isCalled =
      users.allSatisfy { $0.service === service }
      && service.callers.contains { $0.service !== service }
    let running = workload.graph.services.filter { !$0.isExternal && !$0.operations.isEmpty }
    let isSplit = running.count > 1 && running.contains { $0.value.legacy?.value == true }
    return isCalled || isSplit ? service.name : nil
  }

  /// Whether the group has tables of a blueprint.
  func holdsTables(_ workload: Workload) -> Bool {
    items.contains { $0.tableOwner(in: workload.graph.description) != nil }
  }

  /// The capabilities that a store must have for the group.
  func needs(_ workload: Workload) -> [String] {
    let accesses = users.flatMap { $0.plan.reads + $0.plan.writes }.filter {
      items.contains(identical: $0.item)
    }
    let queries = Set(accesses.compactMap(\.query.value))
    let isJoint = writers.contains { writer in
      writer.transactions(workload).contains { $0.count(where: items.contains(identical:)) > 1 }
        || [.rowLock, .serializable].contains(writer.value.guardKind?.value)
    }
    let tests = [
      "transactions": isJoint
        || items.contains {
          !$0.invariants.isDisjoint(with: [.sumPreserved, .balanced, .referential])
        },
      // Append-only analytics and telemetry need no constraints, since loading deduplicates them.
      "invariants": !items[0].isBlob
        && (items.contains { $0.isContended && !($0.isLog && $0.isOf(.analytics, .telemetry)) }
          || accesses.contains { $0.newState != nil }),
      "total-order": writers.contains { $0.plan.requirements.ordering?.value == .total },
      "indexes": !items[0].isBlob
        && users.contains { $0.polledItem.map(items.contains(identical:)) == true },
      "aggregates": queries.contains(.aggregate),
      "search": queries.contains(.text)
        || items.contains { $0.isOf(.search) } && !queries.contains(.vector)
          && !queries.contains(.location),
      "vector": queries.contains(.vector), "location": queries.contains(.location),
      "rank": queries.contains(.rank)
        && items.allSatisfy { $0.value.type?.value == .set && !$0.value.derivedFrom.isEmpty },
    ]
    return tests.filter(\.value).keys.sorted()
  }

  /// The layouts that the requirements could call for, simplest first.
  func layouts(_ workload: Workload) -> [StoreLayout] {
    let input = workload.input
    let required = users.map(\.plan.requirements)
    let isHomed = items.contains { $0.value.home != nil || $0.isEscrowed }
    // Derived data stays in the home region of its source.
    if homes(workload).count > 1, staysHome(workload) {
      return [input.catalog.layout(isHomed ? "home-regions" : "independent")].compactMap(\.self)
    }
    let isGlobal =
      required.contains {
        $0.survive?.value == .region
          || $0.availability?.value.fraction ?? 0 > Self.regionalAvailability
      }
      || Set(users.flatMap(input.entries) + pinned(input)).count > 1 || isHomed
    let isIndivisible =
      writers.contains {
        $0.plan.requirements.statement(of: .consistency).flatMap { ConsistencyModel($0.value) }?
          .availability == .unavailable
      }
      || items.contains {
        $0.isContended && !$0.invariants.isSubset(of: [.nonNegative, .upperBound])
      }
    let mustWriteLocally = writers.contains { writer in
      let entries = input.entries(of: writer)
      // Whether the round trip from some client exceeds the latency target, wherever the leader is.
      let isLatencyBound = input.regions.allSatisfy { leader in
        entries.contains { input.roundTrip($0, leader) > writer.latencyTarget ?? .infinity }
      }
      return writer.plan.requirements.onPartition?.value == .continue || isLatencyBound
    }
    return input.catalog.layouts.filter { layout in
      // A managed service can supply the third region of a quorum, as a witness.
      let permitted = permittedRegions(workload)
      guard permitted.isEmpty || permitted.count >= layout.fewestRegions else { return false }
      guard input.regions.count >= layout.fewestRegions - (layout.id == "quorum" ? 1 : 0),
        layout.fewestRegions == 1 || isGlobal
      else { return false }
      if layout.isSingleNode {
        return !users.isEmpty && users.allSatisfy { toleratesNodeLoss($0, workload) }
      }
      if layout.has(.merges) {
        let hasOneWritingRegion = Set(writers.flatMap(input.entries)).count < 2
        let risksRecordsForNothing =
          hasOneWritingRegion && items.contains(where: \.isBusinessRecord)
        return !items.contains(where: \.isContended) && !risksRecordsForNothing
          && pinned(input).count != 1
      }
      // Assigning rows a home region changes behavior, so do it only if the spec calls for it.
      if layout.has(.homed) {
        return isHomed || mustWriteLocally && !isIndivisible && items.contains(where: \.isBounded)
      }
      if layout.has(.separate) {
        return items.allSatisfy { $0.isSummable || !$0.value.derivedFrom.isEmpty }
      }
      return true
    }
  }

  /// The home regions of the items or of their sources; empty if they have none.
  func homes(_ workload: Workload) -> [String] {
    let homed = items.compactMap { $0.source(in: workload.graph) { $0.value.home != nil } }
    let named = homed.flatMap(\.writingRegions).filter(workload.input.regions.contains)
    return unique(named.isEmpty ? homed.flatMap(\.writers).flatMap(workload.input.entries) : named)
  }

  /// Whether all replicas of a row stay in its home region. They leave it only to survive a region
  /// failure, and only if residency allows.
  func staysHome(_ workload: Workload) -> Bool {
    !homes(workload).isEmpty
      && (!permittedRegions(workload).isEmpty
        || !users.contains { $0.plan.requirements.survive?.value == .region })
  }

  /// The regions to which data residency confines the items; empty if it does not apply.
  func permittedRegions(_ workload: Workload) -> [String] {
    let sources = items.compactMap {
      $0.source(in: workload.graph) { $0.value.resident?.value == true }
    }
    let lists = sources.map { $0.writingRegions.isEmpty ? homes(workload) : $0.writingRegions }
      .filter { !$0.isEmpty }
    return lists.first?.filter { region in lists.allSatisfy { $0.contains(region) } } ?? []
  }

  /// Whether the requirements say that restoring a backup is good enough.
  private func toleratesNodeLoss(_ operation: OperationNode, _ workload: Workload) -> Bool {
    let required = operation.plan.requirements
    let recovery = required.recoveryTime?.value.inSeconds
    let availability = required.availability?.value.fraction
    // A system that is hardly used needs a second node only if a stated requirement calls for one.
    let isTolerant =
      workload.isHardlyUsed && required.dataLoss == nil && required.onPartition == nil
      || !workload.needs(of: operation).durability && (availability != nil || recovery != nil)
    guard required.survive == nil, required.tolerateFaults?.value ?? 0 == 0, isTolerant else {
      return false
    }
    return recovery ?? .infinity >= Self.restoring.recovery
      && availability ?? 0 <= Self.restoring.availability
  }

  /// Whether the spec says that several regions write the items.
  func isWrittenEverywhere(_ input: DesignInput) -> Bool {
    pinned(input).count > 1
      || items.contains { $0.value.home != nil } && Set(writers.flatMap(input.entries)).count > 1
  }

  /// The server regions that the items list under `written_in`.
  func pinned(_ input: DesignInput) -> [String] {
    unique(items.flatMap { $0.value.writtenIn.values.map(\.region) }).filter(input.regions.contains)
  }

  /// Assigns regions to a placement, and a witness region if it needs one.
  func locating(_ placement: Placement, _ workload: Workload) -> Placement {
    var placement = placement
    let input = workload.input
    let ranked = regions(for: placement, workload)
    placement.regions = ranked
    let own = ranked.filter { !input.addedRegions.contains($0) }
    if placement.offering.isVendorFree, placement.layout.id == "quorum", own.count == 2 {
      placement.regions = own
      placement.witness =
        ranked.first(where: input.addedRegions.contains).map { WitnessRegion(region: $0) }
        ?? input.offeredWitness(for: own)
    }
    guard placement.layout.id == "quorum", placement.offering.has(.witness) else {
      return placement
    }
    // The second copy of the data goes where clients are, and the witness where none are.
    let clients = users.flatMap(input.entries)
    let order = unique(
      ranked.prefix(1) + ranked.filter(clients.contains) + ranked + input.regions(for: placement))
    let pairs = order.indices.flatMap { first in order[(first + 1)...].map { [order[first], $0] } }
    guard let pair = pairs.first(where: { input.witness(of: placement, for: $0) != nil }) else {
      return placement
    }
    placement.witness = input.witness(of: placement, for: pair)
    placement.regions = pair
    return placement
  }

  /// The regions for a placement, leader first. The leader's region is the one that misses the
  /// fewest latency targets, with ties broken by write latency.
  private func regions(for placement: Placement, _ workload: Workload) -> [String] {
    let input = workload.input
    let users = users
    let writers = writers
    let layout = placement.layout
    let permitted = permittedRegions(workload)
    if layout.has(.separate), case let homes = homes(workload), homes.count > 1 { return homes }
    let offered = input.regions(for: placement)
    let available =
      offered.contains(where: permitted.contains) ? offered.filter(permitted.contains) : offered
    guard available.count > 1 else { return available }
    let entries = Dictionary(
      uniqueKeysWithValues: workload.graph.operations.map { ($0.name, input.entries(of: $0)) })
    func distance(_ region: String, _ operations: [OperationNode]) -> Double {
      operations.reduce(0) { sum, operation in
        let trips = entries[operation.name, default: []].map { input.roundTrip($0, region) }
        return sum + (workload.rate(of: operation) + 1) * trips.reduce(0, +)
          / Double(max(trips.count, 1))
      }
    }
    func cost(_ region: String) -> [Double] {
      let shortfalls = (layout.has(.localReads) ? writers : users).flatMap { operation in
        entries[operation.name, default: []].filter {
          input.roundTrip($0, region) > operation.latencyTarget ?? .infinity
        }
      }
      return [
        input.addedRegions.contains(region) ? 1 : 0,
        // A leader needs a second zone, unless its commits wait for another region anyway.
        input.zones(of: region).count < 2 && !layout.has(.remoteCommit) ? 1 : 0,
        Double(shortfalls.count),
        distance(region, writers),
        distance(region, users), distance(region, workload.graph.operations),
      ]
    }
    let pinned = pinned(input).filter(available.contains)
    // Equivalent regions have the same cost, so evaluate only the first of each class.
    let candidates = (pinned.isEmpty ? available : pinned).groups { region in
      [input.regionClass(region), input.addedRegions.contains(region) ? 1 : 0]
        + workload.graph.operations.map { entries[$0.name, default: []].contains(region) ? 1 : 0 }
    }.map { $0[0] }
    let home = candidates.map { ($0, cost($0)) }
      .min { $0.1.lexicographicallyPrecedes($1.1) }!.0
    let nearest = available.sorted { input.roundTrip(home, $0) < input.roundTrip(home, $1) }
    if layout.hasValidators { return nearest }
    guard layout.fewestRegions > 1 else { return [home] }
    let clients = users.flatMap(input.entries)
    let served = unique([home] + nearest.filter { pinned.contains($0) || clients.contains($0) })
    if layout.id == "remote-standby" { return Array(nearest.prefix(2)) }
    return layout.has(.remoteCommit)
      ? unique(nearest.prefix(3) + served)
      : Array(unique(served + nearest).prefix(max(layout.fewestRegions, served.count)))
  }
}

extension OperationNode {
  /// The sets of items that should commit together.
  fileprivate func transactions(_ workload: Workload) -> [[DataNode]] {
    let isAtomic = plan.requirements.atomicity?.value == .allOrNothing
    let sets = isAtomic ? [plan.writes] : (plan.steps + plan.errorSteps).map(\.writes)
    // Include the items whose state the operation checks, as the check must commit with the write.
    let tested = value.steps.isEmpty ? plan.reads.filter { !$0.states.isEmpty } : []
    return sets.filter { !$0.isEmpty }.map { writes in
      unique((writes + tested).map(\.item)).filter {
        !$0.isBlob && (isAtomic || !$0.canFollow && !isLoader)
          && !workload.facts.budgets.isIncidental(self, to: $0)
      }
    }
  }

  /// Whether the operation consumes events in batches, and writes only analytics or telemetry data,
  /// such as the events and the totals that the store derives from them.
  fileprivate var isLoader: Bool {
    value.batch != nil && !consumes.isEmpty && writes.allSatisfy { $0.isOf(.analytics, .telemetry) }
  }
}

extension DataNode {
  /// Whether the item can be lost with little harm, because it expires within a day.
  var isShortLived: Bool {
    value.deletedAfter != nil && lifetime ?? .infinity <= 86400 || isOf(.session)
  }
}
