import Analysis
import Consistency
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// How one operation of a design works: its mechanisms and the scope of its guarantees.
struct OperationDesign {
  private let node: OperationNode
  private let operation: OperationAnalysis
  private let behavior: OperationBehavior

  init(_ analysis: Analysis, at index: Int) {
    node = analysis.facts.graph.operations[index]
    operation = analysis.operations[index]
    behavior = OperationBehavior(analysis, at: index)
  }

  var name: String { node.name }
  private var model: String? { behavior.model }

  var mechanisms: [String] {
    let (plan, value) = (node.plan, node.value)
    var words: [String] = []
    if !plan.consumes.isEmpty { words.append("consumer") }
    words += [node.coordinationStyle].compactMap(\.self)
    if node.writesLedger { return ["signed transaction"] }
    let guards: [WriteGuard: String] = [
      .constraint: "database constraint", .uniqueIndex: "unique index",
      .compareAndSet: "conditional write",
      .rowLock: "row lock", .serializable: "serializable", .singleWriter: "single writer",
    ]
    words += plan.writes.compactMap { $0.guardKind.value.flatMap { guards[$0.writeGuard] } }
    if plan.update.value == .increment {
      let isColumnar = node.writtenStores.contains { $0.product?.family == .analytics }
      words.append(isColumnar ? "append and aggregate" : "atomic increment")
    }
    if node.writes.contains(where: { $0.value.conflict?.value == .merge }) { words.append("CRDT") }
    if node.writes.contains(where: { $0.value.escrow?.value == true }) { words.append("escrow") }
    if plan.lock.stated != nil {
      words.append(plan.lock.value?.value.fencing?.value == .token ? "fenced lease" : "lock")
    }
    if plan.idempotencyKey.value != nil {
      words.append("idempotency key")
    } else if value.idempotent?.value == true {
      words.append("idempotent")
    }
    if value.steps.contains(where: { $0.value.onTimeout?.value == .reconcile }) {
      words.append("outcome lookup")
    }
    if value.steps.contains(where: { $0.value.onTimeout?.value == .escalate }) {
      words.append("manual resolution")
    }
    let routes: [PublishingPattern: String] = [.outbox: "outbox", .cdc: "change data capture"]
    words += plan.publishes.map { $0.via.value.flatMap { routes[$0] } ?? "direct publish" }
    if plan.reads.contains(where: { $0.cache.value != nil }) {
      words.append("cached read")
    } else if let target = value.readsFrom?.value, node.writes.isEmpty {
      words.append(
        node.readsGlobalIndex
          ? "index read" : target == .nearest ? "nearest replica" : "\(target.rawValue) read")
    }
    if words.isEmpty, plan.writes.contains(where: { !$0.states.isEmpty }) {
      words = ["conditional write"]
    }
    if words.isEmpty {
      words = [node.writes.isEmpty ? (node.reads.isEmpty ? "call" : "plain read") : "plain write"]
    }
    return unique(words)
  }

  /// A suffix that qualifies the consistency model, such as ", per step" for separate commits, or a
  /// note that derived data lags its source.
  var scope: String {
    guard !behavior.isToImplement else { return " (to implement)" }
    let pattern = node.value.coordinatedBy?.value
    let isSaga = pattern == .sagaOrchestration || pattern == .sagaChoreography
    let isStrong = model.flatMap { ConsistencyModel($0) }?.availability == .unavailable
    let lagging = isStrong ? node.laggingCopy : nil
    let commits = node.plan.steps.filter { !$0.writes.isEmpty }.map(\.transaction.value)
    let isStepwise =
      isStrong && (pattern ?? .uncoordinated) == .uncoordinated && commits.count > 1
      && commits.contains { $0 == nil || $0 != commits[0] }
    let breaksOnFailover =
      model == "linearizable" && operation.subject.canLoseWritesOnFailover
    return (isSaga || isStepwise ? ", per step" : "")
      + (breaksOnFailover ? " (not across failovers)" : "")
      + (lagging.map { "; \(MarkdownText.tableCode($0.name)) lags" } ?? "")
  }

  /// The table of operations. Operations that work alike share a row.
  static func table(_ analysis: Analysis, limit: Int) -> OperationTable? {
    var patterns: [String: [String]] = [:]
    // Outlined operations are atomic only per step, because their calls are outside their
    // transactions.
    var outlined = analysis.outlines.wholeOperations
    for operation in analysis.facts.graph.operations {
      guard let design = analysis.blueprints.owning(operation.name) else { continue }
      patterns[operation.name] =
        design.fit == .outline
        ? ["outline"] : design.entry(in: design.text.operations, for: operation.name).map { [$0] }
      if !operation.effects.isEmpty { outlined.append(operation.name) }
    }
    for outline in analysis.outlines.all where outline.isWhole {
      patterns[outline.subject.name, default: []].append(
        English.lowercasingFirst(outline.option.title) + " (outline)")
    }
    let rows = analysis.operations.indices.prefix(10 * limit).map { index -> OperationTable.Row in
      let design = OperationDesign(analysis, at: index)
      let model: String? =
        if outlined.contains(design.name), !design.behavior.isToImplement {
          design.node.writes.isEmpty ? nil : "each step is atomic"
        } else {
          design.model.map { OperationRows.words(forModel: $0) + design.scope }
        }
      let partition = design.behavior.inPartition.map { behavior in
        (design.behavior.stance.map { "\($0.rawValue): " } ?? "") + behavior
      }
      return .init(
        operations: [design.name],
        mechanisms: unique(patterns[design.name] ?? design.mechanisms).map(MarkdownText.fragment),
        consistency: model, inPartition: partition)
    }
    let merged = rows.groups { [$0.consistency, $0.inPartition] + $0.mechanisms }.prefix(limit).map
    {
      OperationTable.Row(
        operations: $0.flatMap(\.operations), mechanisms: $0[0].mechanisms,
        consistency: $0[0].consistency, inPartition: $0[0].inPartition)
    }
    return merged.isEmpty
      ? nil
      : OperationTable(
        rows: merged, limit: limit,
        omitted: analysis.operations.count - merged.flatMap(\.operations).count)
  }
}

extension OperationNode {
  /// The pattern that makes the operation's steps atomic, if the spec names it.
  var coordinationStyle: String? {
    switch value.coordinatedBy?.value {
    case .sagaOrchestration: "orchestrated saga"
    case .sagaChoreography: "choreographed saga"
    case .tryConfirmCancel: "try-confirm-cancel"
    case .twoPhaseCommit: "two-phase commit"
    case .localTransaction, .databaseTransaction: "one transaction"
    case .uncoordinated, nil: nil
    }
  }

  /// The first derived item that the operation reads and that is updated asynchronously.
  var laggingCopy: DataNode? {
    reads.first { item in
      !item.value.derivedFrom.isEmpty && !writes.contains { $0 === item }
        && item.writers.contains { !$0.isRequest }
    }
  }
}

extension Subject {
  /// Whether the operation writes to a store that can lose acknowledged writes on failover.
  var canLoseWritesOnFailover: Bool {
    record.records("written_stores").contains {
      $0.string("loses_acknowledged") == "failover"
        && $0.records("default_writers").contains(identical: record)
    }
  }
}
