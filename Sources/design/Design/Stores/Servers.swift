import Analysis
import Budgets
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Gives each operation a service, and runs that service next to the operation's data.
enum Servers {
  /// The requests per second that one instance handles.
  static let instanceRate = 1000.0
  private static let instanceCores = 2.0
  /// The work of a lookup in process memory, as a share of that of a request over the network.
  private static let lookupCost = 0.01
  /// The overprovisioning factor that covers the peak load if one of three zones fails.
  private static let spare = 1.5
  private static let mostInstances = 900.0
  /// The time for which instances run before and after a peak, in seconds.
  private static let warmUp = 3600.0

  static let rewrite: Rewrite = { _, sketch, workload in
    let input = workload.input
    var added: [Set<String>: String] = [:]
    var placed: [String: (regions: [String], rate: Double)] = [:]
    var order: [String] = []
    // For each service that must survive a region outage, its shortest recovery time.
    var rerouted: [String: Double] = [:]
    for operation in workload.graph.operations
    where !input.builtOperations.contains(operation.name) && !isServedDirectly(operation, sketch) {
      let regions = regions(running: operation, sketch, workload)
      var name = sketch.operations[operation.name]["service"]?.text ?? added[Set(regions)]
      if name == nil {
        let scope = regions.count == 1 ? regions[0] : "multi-region"
        name = sketch.addComponent(added.isEmpty ? "app" : "app-\(scope)", to: "services", [:])
        added[Set(regions)] = name
      }
      guard let name else { continue }
      sketch.operations[operation.name].fill(["service": .text(name)])
      let requests = requests(of: operation, workload.facts.budgets)
      let known = placed[name] ?? ([], 0)
      placed[name] = (unique(known.regions + regions), known.rate + requests)
      order.append(name)
      if operation.isRequest, operation.plan.requirements.survive?.value == .region {
        let limit = operation.plan.requirements.recoveryTime?.value.inSeconds ?? .infinity
        rerouted[name] = min(rerouted[name] ?? .infinity, limit)
      }
    }
    let everywhere = unique(order.flatMap { placed[$0]?.regions ?? [] })
    let callees = workload.graph.services.filter { !$0.callers.isEmpty && !everywhere.isEmpty }
    // If every store has a single node, one server may be enough too. The search tries that if the
    // design is over budget.
    let isSingle =
      !sketch.placements.isEmpty && sketch.placements.allSatisfy(\.placement.layout.isSingleNode)
      && sketch.affirms(.singleServer, remedying: "")
    let faults = workload.graph.operations.compactMap { $0.plan.requirements.tolerateFaults?.value }
      .max()
    for name in unique(order + callees.map(\.name)) {
      let service = workload.graph.service(name)?.value
      guard service?.external?.value != true, service?.legacy?.value != true else { continue }
      let (regions, rate) = placed[name] ?? (everywhere, 0)
      let stated = service?.runsIn.values ?? []
      let zones =
        stated.isEmpty
        ? regions.flatMap(input.zones)
        : stated.flatMap {
          $0.description == $0.region ? input.zones(of: $0.region) : [$0.description]
        }
      // If clients fail over between regions, add the capacity to absorb a failed region's load.
      let count = Set(zones.map { $0.prefix { $0 != "/" } }).count
      let isRerouted = count > 1 && rerouted[name] != nil
      let spare = isRerouted ? max(spare, Double(count) / Double(count - 1)) : spare
      // Three missed checks must fit into half of the recovery time, and more than one a second is too noisy.
      let interval = min(10, max(1, (rerouted[name, default: .infinity] / 6).rounded(.down)))
      let check: YAMLValue = ["seen_from": "clients", "interval": .time(interval), "missed": "3"]
      sketch.services[name].fill(["health_check": isRerouted ? check : nil])
      let each = whole(min(spare * rate / instanceRate, mostInstances) / Double(zones.count))
      let isAlone = isSingle && stated.isEmpty && count == 1 && spare * rate <= instanceRate
      sketch.services[name].fill([
        "runs_in": .texts(isAlone ? [zones[0]] : zones),
        "instances": .number(isAlone ? 1 : max(2, (faults ?? 0) + 1, each * zones.count)),
      ])
      if service?.instanceRange == nil, each > 1 {
        sketch.markAsGuess("instances", of: name, in: "services")
      }
    }
    let long = workload.graph.operations.filter {
      !input.builtOperations.contains($0.name)
        && busyCores(of: $0, workload.facts.budgets) > instanceCores
    }
    let cores = long.reduce(0) { $0 + busyCores(of: $1, workload.facts.budgets) }
    let scaled = placed.values.contains { $0.rate > 2 * instanceRate }
    return [
      "long": codes(long.map(\.name)), "cores": countText(rounded(cores, .up).rounded(.up)),
      "peaks": scaled && peakShare(of: workload.graph.operations, workload.facts) < 1 ? "" : nil,
    ]
  }

  /// The fraction of time for which operations need their peak instance count. It is 1 unless the
  /// spec gives a peak duration, and the average load implies that peaks are rare.
  static func peakShare(of operations: [OperationNode], _ facts: FactBase) -> Double {
    let peak = operations.reduce(0) { $0 + facts.budgets.rate(of: $1) }
    guard peak > 0,
      let length = facts.graph.description.system.value.scale?.value.peakDuration?.value.inSeconds
    else { return 1 }
    let average = operations.reduce(0) { $0 + facts.averageRate(of: $1) }
    let share = average / peak * (length + warmUp) / length
    return share < 0.5 ? share : 1
  }

  /// The peak load on an operation's servers, in requests or messages per second. Buffered requests
  /// count individually, and a long job counts as the requests that its vCPUs could have served.
  static func requests(of operation: OperationNode, _ budgets: BudgetSheet) -> Double {
    let rate = budgets.rates[operation.name]
    let requests = (operation.isRequest ? rate?.items : rate?.runs) ?? 0
    let weight = operation.isLookup ? lookupCost : 1
    return max(weight * requests, busyCores(of: operation, budgets) / instanceCores * instanceRate)
  }

  /// The number of concurrent long background runs at peak, by Little's law. A run that calls no
  /// service is assumed to be CPU-bound.
  private static func busyCores(of operation: OperationNode, _ budgets: BudgetSheet) -> Double {
    guard !operation.isRequest, operation.period == nil, operation.calls.isEmpty,
      operation.value.batch == nil, operation.value.durationPer?.value != .batch,
      let median = operation.value.duration?.value.percentiles.entries.first?.duration.value,
      median.inSeconds >= 1
    else { return 0 }
    return max(budgets.rate(of: operation), operation.burstRate ?? 0) * median.inSeconds
  }

  /// The instances that serve a rate of requests.
  static func instances(for rate: Double) -> Int {
    max(2, whole(min(spare * rate / instanceRate, mostInstances)))
  }

  /// Whether clients use an object store, a CDN or an engine without a server in between.
  private static func isServedDirectly(_ operation: OperationNode, _ sketch: Sketch) -> Bool {
    if operation.service == nil,
      operation.writtenStores.contains(where: {
        sketch.placement(of: $0.name)?.archetype.kind == .engine
      })
    {
      return true
    }
    let items = operation.reads + operation.writes
    return operation.isRequest && operation.service == nil && !items.isEmpty
      && items.allSatisfy { item in
        item.isBlob
          || operation.value.readsFrom?.value == .cache && operation.writes.isEmpty
            && item.stores.contains { sketch.placement(of: $0.name)?.archetype.kind == .cdn }
      }
      && operation.calls.isEmpty && operation.publishes.isEmpty
  }

  private static func regions(
    running operation: OperationNode, _ sketch: Sketch, _ workload: Workload
  ) -> [String] {
    // Data residency also limits where a server runs, because it sees the data that it handles.
    let items = (operation.reads + operation.writes).filter { $0.home?.isLocal != true }
    let permitted = DataGroup(items: items, store: nil).permittedRegions(workload).filter(
      workload.input.regions.contains)
    let homes = permitted.filter { region in
      items.contains { $0.home?.allRegions.contains(region) == true }
    }
    if !homes.isEmpty { return homes }
    var stores = operation.writtenStores.isEmpty ? operation.stores : operation.writtenStores
    if stores.isEmpty {
      stores = operation.publishes.compactMap(\.store) + operation.consumes.compactMap(\.store)
    }
    let isNearClients = stores.isEmpty || operation.value.readsFrom?.value == .cache
    let hosts = stores.flatMap { sketch.placement(of: $0.name)?.regions ?? $0.allRegions }
    let regions = unique(hosts + (isNearClients ? workload.input.entries(of: operation) : []))
      .filter(workload.input.regions.contains)
    return regions.isEmpty ? [workload.input.regions[0]] : regions
  }
}

extension OperationNode {
  /// Whether the operation only reads the memory of its own process.
  var isLookup: Bool { isInProcess && writes.isEmpty }
}
