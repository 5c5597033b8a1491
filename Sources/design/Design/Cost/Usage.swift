import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel

/// The servers that run the application.
enum Servers {
  /// The peak load on an operation's servers, in requests or messages per second. Buffered requests
  /// count individually, and a long job counts as the requests that its vCPUs could have served.
  static func requests(of operation: OperationNode, _ budgets: BudgetSheet) -> Double {
    let rate = budgets.rates[operation.name]
    let requests = (operation.isRequest ? rate?.items : rate?.runs) ?? 0
    let weight = operation.isLookup ? lookupCost : 1
    return max(weight * requests, busyCores(of: operation, budgets) / instanceCores * instanceRate)
  }

  /// The requests per second that one instance handles.
  static let instanceRate = 1000.0

  /// The instances that serve a rate of requests.
  static func instances(for rate: Double) -> Int {
    max(2, whole(min(spare * rate / instanceRate, mostInstances)))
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

  /// The work of a lookup in process memory, as a share of that of a request over the network.
  private static let lookupCost = 0.01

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

  private static let instanceCores = 2.0

  /// The overprovisioning factor that covers the peak load if one of three zones fails.
  private static let spare = 1.5

  private static let mostInstances = 900.0

  /// The time for which instances run before and after a peak, in seconds.
  private static let warmUp = 3600.0
}

extension SystemDescription {
  /// The factor by which the load grows in a year.
  var growth: Double { max(1, system.value.scale?.value.growth?.value.perYear ?? 1) }

  /// The cloud of a region, such as `aws`.
  func provider(of region: String) -> String? {
    isOwnHardware(region)
      ? nil
      : topology?.value.regions[region]?.value.provider.map {
        String($0.value.prefix { $0 != ":" })
      }
  }

  func isOwnHardware(_ region: String) -> Bool {
    topology?.value.regions[region]?.value.provider?.value == "own"
  }
}

extension BudgetSheet {
  /// The items processed per second at peak. A poller's default is its table's insert rate.
  func rate(of operation: OperationNode) -> Double {
    if operation.value.rate == nil, let item = operation.polledItem {
      return items[item.name]?.rowsInserted ?? 0
    }
    return rates[operation.name]?.items ?? 0
  }
}

extension FactBase {
  /// The size of a new system's item after a year; `nil` unless its full size takes longer to accumulate.
  func firstYearBytes(of item: DataNode) -> Double? {
    let (spec, year) = (graph.description, 365 * 86400.0)
    guard spec.isNew, let each = item.value.itemSize?.value.bytes,
      let bytes = budgets.items[item.name]?.bytes
    else { return nil }
    let inflow = growthRate(of: item) * Double(each)
    // If the inserts cannot account for the stated size, assume that the data already exists.
    let accumulates =
      spec.blueprints.owner(of: item.name, in: "data") != nil
      || item.lifetime.map { $0 < Duration.endless.inSeconds && 2 * inflow * $0 >= bytes } == true
    return accumulates && inflow > 0 && 1.5 * inflow * year < bytes ? inflow * year : nil
  }

  /// An operation's average rate as a share of its peak. It defaults to 1 for a scheduled job or a
  /// daily rate, because such a rate is already an average.
  func averageShare(of operation: OperationNode) -> Double {
    let isAverage =
      operation.value.rate.map { $0.value.window > 3600 }
      ?? (operation.period != nil && operation.value.polls == nil)
    return budgets.rates[operation.name]?.averageShare
      ?? (isAverage ? 1 : graph.description.averageShare)
  }

  func averageRate(of operation: OperationNode) -> Double {
    budgets.rate(of: operation) * averageShare(of: operation)
  }

  /// The rows per second that an item gains on average. Besides its inserts, this counts each write of an
  /// object as a new one, and the `burst` of a scheduled job as the rows of each run.
  func growthRate(of item: DataNode) -> Double {
    unique(item.writers).reduce(0) { sum, writer in
      let write = writer.plan.writes.first { $0.item === item }
      guard let rates = budgets.rates[writer.name] else { return sum }
      let rows =
        (write?.rows.value.map { Double($0) * rates.runs } ?? rates.items)
        * averageShare(of: writer)
      // Rows with a retention period but no count accumulate, even if they are upserted.
      let isRetained =
        item.value.keepFor != nil && item.value.items == nil && write?.newState == nil
        && [nil, .upsert].contains(write?.update.value) && !writer.reads.contains(identical: item)
      guard writer.appends(to: item) || isRetained else {
        let isNewObject =
          item.isBlob && item.value.itemSize != nil && !writer.reads.contains(identical: item)
          && write?.update.value == nil
        return sum + (isNewObject ? rows : 0)
      }
      guard writer.value.polls == nil, writer.value.rate == nil,
        let burst = writer.value.burst?.value,
        let period = writer.period?.value.inSeconds
      else { return sum + rows }
      return sum + Double(burst) / period
    }
  }
}

extension Archetype {
  /// Whether the kind of store holds ordinary records.
  var isGeneral: Bool {
    ["sql", "unsharded", "sharded-sql", "distributed-sql", "documents", "key-value"].contains(id)
  }
}
