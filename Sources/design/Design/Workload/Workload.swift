import Analysis
import Budgets
import Consistency
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// The operation plans, inferred requirements and loads of a design in progress. Options read these
/// instead of the spec's keys.
final class Workload: Sendable {
  let input: DesignInput
  let facts: FactBase
  let outlineTables: Once<[Outline.Table]>
  private let allNeeds: [Needs]

  /// The name of a dummy store for unplaced items, since some needs are inferred only for stored
  /// data.
  static let placeholder = "_"

  var graph: Graph { facts.graph }
  var growth: Double { input.spec.growth }

  /// Returns `nil` if the tree is not a valid spec.
  init?(_ tree: SpecTree, _ input: DesignInput) {
    var tree = tree
    for name in tree["data"].names
    where tree["data"][name]["store"] == nil && tree["data"][name]["stores"] == nil {
      tree["data"][name]["store"] = .text(Self.placeholder)
      tree["stores"][Self.placeholder] = ["role": "source-of-truth"]
    }
    guard let (spec, file) = tree.read(for: input) else { return nil }
    self.input = input
    // Compute estimates only for user-defined topics, because built-in design topics read none.
    let hasOwnTopics = input.knowledge.topics.contains { $0.isCustom && $0.use != nil }
    (facts, allNeeds) = input.analysis.evaluatingFacts(
      of: spec, in: file, withEstimates: hasOwnTopics)
    outlineTables = Once { [facts] in
      Outline.tables(of: Outline.needed(in: facts, knowledge: input.knowledge), in: facts)
    }
  }

  func needs(of operation: OperationNode) -> Needs {
    allNeeds[graph.description.operations.position(of: operation.name)!]
  }

  func needsLatest(_ operation: OperationNode) -> Bool {
    needs(of: operation).consistency.contains { $0.implies(.regular) }
  }

  func load(of item: DataNode) -> ItemLoad { facts.budgets.items[item.name]! }

  func rate(of operation: OperationNode) -> Double { facts.budgets.rate(of: operation) }

  /// Whether the stated load is at most one operation a minute. An omitted rate may be high.
  var isHardlyUsed: Bool {
    let requests = graph.operations.filter(\.isRequest)
    return !requests.isEmpty && requests.allSatisfy { $0.value.rate != nil }
      && graph.operations.reduce(0) { $0 + ($1.value.rate?.value.perSecond ?? 0) } * growth <= 1.0
        / 60
  }

  /// Whether the design chooses the item's store.
  func isOpen(_ item: DataNode) -> Bool {
    input.openItems.contains(item.name)
      || input.spec.data[item.name] == nil
        && item.home?.allRegions.contains(where: input.offline.contains) != true
  }
}

extension FactBase {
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

  /// The outage, in seconds, that these operations' leases and recovery jobs must allow for.
  func outage(of operations: [OperationNode]) -> Double {
    max(graph.defaults.outage, roundTime(longestPause(of: operations) ?? 1))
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
}

extension BudgetSheet {
  /// The items processed per second at peak. A poller's default is its table's insert rate.
  func rate(of operation: OperationNode) -> Double {
    if operation.value.rate == nil, let item = operation.polledItem {
      return items[item.name]?.rowsInserted ?? 0
    }
    return rates[operation.name]?.items ?? 0
  }

  /// Whether an operation makes so few of an item's writes that it should not decide the item's
  /// store. Writes to business records or items with invariants are never incidental.
  func isIncidental(_ operation: OperationNode, to item: DataNode) -> Bool {
    let rate = rate(of: operation)
    return rate > 0 && rate < 1 && 100 * rate <= items[item.name]?.rowsWritten ?? 0
      && item.invariants.isEmpty && item.value.states == nil && !item.isBusinessRecord
      && !item.isOf(.auditLog)
      && operation.value.steps.isEmpty
      && operation.plan.requirements.atomicity?.value != .allOrNothing
  }

  /// The calls per second that an operation makes to a service at peak.
  func callRate(of operation: OperationNode, to service: ServiceNode) -> Double {
    // Ignore a recovery job, which makes calls only for the few rows that are stuck.
    guard operation.value.polls?.value.olderThan == nil else { return 0 }
    let calls = operation.plan.calls.filter { $0.service === service }
    return rate(of: operation) * Double(calls.reduce(0) { $0 + ($1.fanOut.value ?? 1) })
  }
}

extension OperationNode {
  /// The items per second needed to process a burst within its deadline; `nil` unless the spec
  /// declares both the burst and the deadline.
  var burstRate: Double? {
    guard let burst = value.burst?.value,
      let deadline = plan.requirements.deadline?.value.inSeconds, deadline > 0
    else { return nil }
    return Double(burst) / deadline
  }

  /// The item whose rows the operation selects by their state.
  package var polledItem: DataNode? {
    guard case .poll(let item, _) = plan.trigger, value.polls?.value.state.isEmpty == false else {
      return nil
    }
    return item
  }

  /// The called services that may have side effects.
  package var effects: [ServiceNode] {
    unique(plan.calls.filter(\.mayHaveSideEffect).map(\.service))
  }

  /// The latency target with the highest percentile, in seconds.
  var latencyTarget: Double? {
    plan.requirements.latency?.value.entries.last?.duration.value.inSeconds
  }

  /// The staleness bound in seconds.
  var stalenessBound: Double? { plan.requirements.staleness?.value.duration.inSeconds }

  /// The session guarantees that it requires, under `session` or as its `consistency`.
  private var sessionModels: [ConsistencyModel] {
    let required = plan.requirements
    return (required.session.values.map(\.rawValue) + [required.consistency?.value.rawValue ?? ""])
      .compactMap { ConsistencyModel($0) }.filter { $0.family == .session }
  }

  var hasSession: Bool { !value.follows.isEmpty || !sessionModels.isEmpty }

  var needsOnlyMonotonicReads: Bool {
    value.follows.isEmpty && Set(sessionModels) == [.monotonicReads]
  }

  func changesAmount(of item: DataNode) -> Bool {
    plan.writes.allSatisfy {
      $0.item !== item || [.increment, .decrement].contains($0.update.value)
    }
  }

  func tolerates(_ tolerance: Tolerance) -> Bool {
    value.tolerates.values.contains(tolerance)
      || plan.steps.contains { !$0.effectCalls.isEmpty && $0.tolerates.contains(tolerance) }
  }
}

extension ServiceNode {

  var slowest: Double? { value.slowest }
  var timeout: Double { value.timeout }
  var meanTime: Double { value.meanTime }
}

extension DataNode {
  var invariants: Set<Invariant> { Set(value.invariants.values) }
  package var isBounded: Bool { !invariants.isDisjoint(with: [.nonNegative, .upperBound]) }
  /// Whether two requests can compete for one row or amount.
  var isContended: Bool {
    isBounded || !invariants.isDisjoint(with: [.unique, .exactlyOne, .sequentialID, .sumPreserved])
  }

  /// The bytes of one value: as stated, or else its share of the stated size.
  var valueSize: Double? {
    if let stated = value.itemSize { return Double(stated.value.bytes) }
    guard let total = value.size?.value.bytes, let count = value.items?.value, count > 0 else {
      return nil
    }
    return Double(total) / Double(count)
  }

  var isEscrowed: Bool { value.escrow?.value == true }
  var isLog: Bool { value.type?.value == .log }
  var isCounter: Bool { value.type.map { $0.value == .counter } ?? isOf(.counter) }
  var isBusinessRecord: Bool { isOf(.money, .inventory, .order, .booking) }
  /// Whether the spec says that the item may lag behind the other writes of an operation: it is a
  /// copy, or every reader has a staleness bound.
  var canFollow: Bool {
    let mayLag =
      !value.derivedFrom.isEmpty
      || isOf(.analytics, .telemetry, .search, .feed, .counter)
        && readers.allSatisfy { $0.stalenessBound ?? 0 >= 1 }
    return mayLag && !isContended && !readers.contains(where: \.hasSession)
  }
  /// Whether every write adds a row or an object, so that no two writes conflict.
  var onlyAccumulates: Bool {
    isLog
      || !isContended
        && writers.allSatisfy { writer in
          writer.appends(to: self)
            || isBlob && value.conflict == nil && !writer.reads.contains(identical: self)
              && writer.plan.writes.allSatisfy { $0.item !== self || $0.update.value == nil }
        }
  }

  /// Whether every write adds to or subtracts from an amount.
  var changesByAmounts: Bool {
    !writers.isEmpty && writers.allSatisfy { $0.changesAmount(of: self) }
  }

  /// How long a row is kept, in seconds; `nil` if the spec does not say.
  package var lifetime: Double? {
    [value.deletedAfter?.value, value.keepFor?.value.duration].compactMap(\.self).max()?.inSeconds
  }

  /// The item itself if it matches, or else the first matching item that it is derived from.
  func source(in graph: Graph, where isMatch: (DataNode) -> Bool) -> DataNode? {
    isMatch(self)
      ? self
      : value.derivedFrom.values.compactMap { graph.item($0)?.source(in: graph, where: isMatch) }
        .first
  }

  /// Whether the changes of several regions can be added up: it is a count without an invariant, and
  /// nothing needs its current total.
  var isSummable: Bool {
    isCounter && invariants.isEmpty && value.home == nil
      && readers.allSatisfy { $0.stalenessBound ?? 0 >= 1 }
      && writers.flatMap(\.plan.writes).allSatisfy {
        $0.item !== self || [nil, .increment].contains($0.update.value)
      }
  }

  func isOf(_ classes: DataClass...) -> Bool {
    value.dataClass.map { classes.contains($0.value) } ?? false
  }
}
