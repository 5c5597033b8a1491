import Knowledge
import SystemGraph

/// All capacity budgets of one spec.
package struct BudgetSheet: Sendable {
  /// The budgets in descending order of utilization, with at most one for each kind, subject and
  /// scenario. A degraded scenario is listed only if it has less headroom than the peak scenario.
  package private(set) var budgets: [Budget] = []
  package private(set) var unchecked: [UncheckedBudget] = []
  /// The databases with a replication slot that may retain any amount of log.
  package private(set) var unboundedSlots: [StoreNode] = []
  /// The services whose workers can be held by calls that wait for their timeout.
  package private(set) var workerPools: [WorkerPool] = []
  /// The load on each store, by name.
  package private(set) var loads: [String: StoreLoad] = [:]
  /// The peak rate of each operation, by name, with the most favorable plausible inputs.
  package private(set) var rates: [String: OperationRate] = [:]
  /// The load on each data item, by name.
  package private(set) var items: [String: ItemLoad] = [:]
  /// The seconds that each consumer needs to drain the backlog of a burst or a peak of known
  /// length.
  package private(set) var drainTimes: [String: Double] = [:]
  /// For each item whose declared `size` is far too small, the calculation that contradicts it.
  package private(set) var understatedSizes: [String: String] = [:]

  /// For each busy item of a new system without `hottest_key` or `items`, its budget if one key got
  /// every update.
  package private(set) var unknownShares: [String: Budget] = [:]

  /// Creates an empty budget sheet.
  package init() {}

  /// Computes every budget of the spec.
  ///
  /// - Complexity: O(size of the spec). Latencies are computed only if a budget needs them.
  package init(_ graph: Graph, knowledge: KnowledgeBase) {
    let model = LoadModel(graph)
    let sheet = Worksheet(model: model, knowledge: knowledge)
    drainTimes = sheet.drainTimes
    for operation in graph.operations { sheet.addBudgets(of: operation) }
    for service in graph.services { sheet.addBudgets(of: service) }
    for store in graph.stores { sheet.addBudgets(of: store) }
    for item in graph.data {
      sheet.addHotKey(of: item)
      understatedSizes[item.name] = sheet.understatedSize(of: item)
    }
    sheet.addBandwidth()
    loads = sheet.storeLoads()
    (rates, items) = sheet.workload()
    budgets = sheet.budgets.sorted { $0.utilization > $1.utilization }
    (unchecked, unknownShares) = (sheet.unchecked, sheet.unknownShares)
    unboundedSlots = sheet.unboundedSlots
    workerPools = graph.services.compactMap { WorkerPool($0, in: model) }
  }

  /// The budget that is furthest over its limit at peak. If no budget is over its limit, this is
  /// the budget that rising load would exceed first.
  package var firstBottleneck: Budget? {
    let atPeak = budgets.lazy.filter { $0.scenario == .peak && $0.utilization > 0 }
    let limitsLoad: (Budget) -> Bool = {
      $0.kind.growsWithLoad || $0.kind == .connections || $0.kind == .poolerClients
    }
    return atPeak.first { $0.status == .over && limitsLoad($0) }
      ?? atPeak.first { $0.kind.growsWithLoad }
  }
}

/// Collects budgets. The formulas are in the extensions of this class.
final class Worksheet {
  let model: LoadModel
  let knowledge: KnowledgeBase
  private(set) var budgets: [Budget] = []
  private(set) var unchecked: [UncheckedBudget] = []
  var unboundedSlots: [StoreNode] = []
  var unknownShares: [String: Budget] = [:]
  /// For each broker, the largest backlog that any of its consumers accumulates during the peak.
  var backlogs: [String: Budget] = [:]
  /// For each service, the scenarios in which one of its consumers cannot keep up.
  var laggingServices: [String: Set<Budget.Scenario>] = [:]
  /// For each store without a pooler, the connections that its clients open at peak.
  var openConnections: [String: Double] = [:]
  /// For each consumer, the scenarios in which its queue absorbs the excess until the peak ends.
  var absorbed: [String: Set<Budget.Scenario>] = [:]
  private(set) lazy var drainTimes: [String: Double] = graph.operations.reduce(into: [:]) {
    $0[$1.name] = drainTime(of: $1)
  }
  private(set) lazy var bursts = findBursts()
  private(set) lazy var hasDailyVolumes = graph.operations.contains { $0.value.perDay != nil }

  init(model: LoadModel, knowledge: KnowledgeBase) {
    self.model = model
    self.knowledge = knowledge
  }

  var graph: Graph { model.graph }

  func addBudgets(of operation: OperationNode) {
    addConsumerBudgets(of: operation)
    addBurstWait(of: operation)
    addFanOutLatency(of: operation)
    addRunTime(of: operation)
    addIdempotencyWindow(of: operation)
    addDeadline(of: operation)
    addStaleness(of: operation)
    addDataLoss(of: operation)
    if operation.value.pushes != nil, operation.service == nil {
      skip(.pushes, operation, needs: "service")
    }
  }

  func addBudgets(of service: ServiceNode) {
    addWorkers(of: service)
    addPools(of: service)
    addRateLimit(of: service)
    addPushes(of: service)
  }

  func addBudgets(of store: StoreNode) {
    addConnections(of: store)
    addStreamThroughput(of: store)
    addStorage(of: store)
    addLogRetention(of: store)
    addTimerCap(of: store)
    if let backlog = backlogs[store.name] { add(.backlog, store) { _ in [backlog] } }
  }

  func skip(_ kind: Budget.Kind, _ subject: Node, needs key: String) {
    unchecked.append(UncheckedBudget(kind: kind, subject: subject, needs: key))
  }

  /// Evaluates a budget at peak and in the given degraded scenarios.
  ///
  /// - Parameters:
  ///   - isCovered: Whether another budget already reports an excess in the scenario.
  ///   - candidates: A function that returns one budget for each applicable limit. The most urgent
  ///     budget is kept.
  /// - Returns: The budgets that were kept.
  @discardableResult
  func add(
    _ kind: Budget.Kind, _ subject: Node, degraded: [Budget.Scenario] = [],
    isCovered: (Budget.Scenario) -> Bool = { _ in false },
    _ candidates: (Budget.Scenario) -> [Budget]
  ) -> ArraySlice<Budget> {
    let start = budgets.count
    var peak: Budget?
    var isOver = false
    var missing: String?
    for scenario in [.peak] + degraded.filter(model.applies) {
      guard var budget = candidates(scenario).min(by: { $0.isTighter(than: $1) }) else { continue }
      budget.scenario = scenario
      missing = missing ?? budget.basis.missing.first ?? budget.basis.guesses.first?.path
      if scenario == .peak { peak = budget }
      // Ask the user about unspecified inputs only in scenarios where exceeding the limit would be
      // a serious finding.
      budget.isAsked =
        budget.status == .question && !isOver
        && (scenario == .peak || scenario == .zoneLoss && peak?.status != .question)
      let baseline = scenario == .peak ? 0 : peak?.utilization ?? 0
      guard budget.isAsked || budget.utilization > baseline * (1 + 1e-9) else { continue }
      if budget.status == .over {
        budget.isReported = !isOver && !isCovered(scenario)
        isOver = true
      }
      budgets.append(budget)
    }
    if budgets.count == start, let key = missing?.split(separator: ".").last {
      skip(kind, subject, needs: String(key))
    }
    return budgets[start...]
  }
}

/// A sum that keeps its terms, so that the largest terms can be shown in the report.
struct Sum {
  private var terms: [(value: Estimate, text: () -> String)] = []
  private var skipped = Estimate.zero
  private static let shown = 3

  mutating func add(_ value: Estimate, _ text: @autoclosure @escaping () -> String) {
    if value.isZero {
      skipped += value.missing.first.map { Estimate(missing: $0) } ?? .zero
    } else {
      terms.append((value, text))
    }
  }

  /// Returns the total, and a string that joins the terms with `+`. The total lists the inputs of
  /// the largest terms first.
  func result(_ unit: Unit) -> (total: Estimate, text: String) {
    let order = terms.indices.sorted { (terms[$1].value.low, $0) < (terms[$0].value.low, $1) }
    let total = order.reduce(Estimate.zero) { $0 + terms[$1].value } + skipped
    let counted = order.filter { terms[$0].value.low > 0 }
    var parts = counted.prefix(Self.shown).map { terms[$0].text() }
    let rest = counted.dropFirst(Self.shown)
    if !rest.isEmpty {
      let amount = rest.reduce(0) { $0 + terms[$1].value.low }
      parts.append("\(unit.text(amount)) (\(Unit.number(Double(rest.count))) more)")
    }
    return (total, parts.isEmpty ? "0" : parts.joined(separator: " + "))
  }
}
