import SystemGraph
import SystemModel

/// The key, the indexes and the partitions that the operations need on a data item.
package struct TableLayout {
  package struct Index: Hashable {
    package var fields: [String]
    /// The states of the rows that the index covers; empty if it covers all rows.
    package var states: [String] = []
    /// The kind of search, if it is not an ordered index.
    package var search: QueryKind?
  }

  /// What a write does to its row.
  package enum Change {
    case insert, insertIfAbsent, upsert, update, increment, decrement, delete
    /// Moves an amount from one row to another.
    case transfer
    /// The spec does not say whether the write inserts a row or changes one.
    case unknown
  }

  /// The fields that the design adds to an item.
  package static let id = "id"
  package static let dueTime = "due-at"
  package static let statusTime = "status-at"
  package static let creationTime = "created-at"
  package static let changeTime = "updated-at"

  package let key: [String]
  package let indexes: [Index]
  /// Whether each row holds a quantity that writes add to and subtract from.
  package let hasAmount: Bool
  /// Whether a field outside the key must be unique.
  package let hasUniqueField: Bool

  package init(_ item: DataNode) {
    let reads = unique(item.readers).flatMap(\.plan.reads).filter { $0.item === item }
    // Key a column store by the queried fields, because only its sort order lets a scan skip rows.
    let scanned =
      item.home?.product?.family == .analytics
      ? reads.first { !$0.queryFields.isEmpty }?.queryFields : nil
    // A row's own ID is already in its key.
    let isUnkeyed =
      item.home?.kind != nil && item.home?.partitions != nil
      && item.value.key?.value == "\(item.name)-id" && !item.isUnique
    let partition = scanned ?? (isUnkeyed ? nil : item.value.key.map { [$0.value] }) ?? []
    // If an item's values must be unique, use its partition key as the whole primary key, unless
    // a query lists several rows.
    let isListed = reads.contains { $0.query.value != .key && !$0.queryFields.isEmpty }
    let isOwnKey =
      !partition.isEmpty && item.isUnique && item.value.states == nil && !isListed && !item.isLog
      && !item.isBusinessRecord
    let stated =
      reads.first { $0.query.value == .key && !$0.queryFields.isEmpty }?.queryFields
      ?? (isOwnKey ? partition : nil)
    hasAmount = item.holdsAmount
    hasUniqueField = item.isUnique && stated == nil
    let key = unique(partition + (stated ?? [Self.id]))
    let queried = reads.compactMap { read -> Index? in
      guard let kind = read.query.value, case let fields = Self.fields(of: read) else { return nil }
      if kind.isSearch { return Index(fields: fields, search: kind) }
      return key.starts(with: fields) ? nil : Index(fields: fields)
    }
    let polled = unique(item.readers + item.writers).compactMap { operation -> Index? in
      guard case .poll(let polled, let cursor) = operation.plan.trigger, polled === item,
        let polls = operation.value.polls?.value, cursor != .commitOrder
      else { return nil }
      if polls.state.isEmpty { return Index(fields: [Self.changeTime]) }
      let isDue = operation.leasesRows || polls.dueWithin != nil
      return Index(fields: [isDue ? Self.dueTime : Self.statusTime], states: polls.state.values)
    }
    let all = unique(queried + polled)
    self.key = key
    // An index also serves the queries on a prefix of its fields.
    indexes = all.filter { index in
      !all.contains {
        $0 != index && ($0.states, $0.search) == (index.states, index.search)
          && $0.fields.starts(with: index.fields)
      }
    }
  }

  /// The fields that select and then order the rows of a read.
  package static func fields(of read: OperationPlan.ItemAccess) -> [String] {
    guard read.queryFields.isEmpty else { return read.queryFields }
    return switch read.query.value {
    case .rank: ["score"]
    case .list: (read.item.value.key.map { [$0.value] } ?? []) + [creationTime]
    case .text: ["search-text"]
    default: []
    }
  }

  package static func change(_ write: OperationPlan.ItemAccess, by operation: OperationNode)
    -> Change
  {
    let item = write.item
    let mayExist =
      item.isUnique || write.guardKind.value == .uniqueIndex
      || operation.value.idempotent?.value == true
    let insert: Change = mayExist ? .insertIfAbsent : .insert
    if write.states == [Lifecycle.absent] { return .insertIfAbsent }
    switch write.update.value {
    case .append, .insert, .insertIfAbsent: return insert
    case .increment: return .increment
    case .decrement: return .decrement
    case .delete: return .delete
    case .upsert: return .upsert
    case .overwrite, nil: break
    }
    if write.states.contains(Lifecycle.absent) { return .upsert }
    let isInitial = write.newState != nil && write.newState == item.value.states?.value.states.first
    if !write.states.isEmpty || operation.polledItem === item || write.newState != nil && !isInitial
    {
      return .update
    }
    let isRead = operation.reads.contains(identical: item)
    let isInserted = item.writers.contains { $0 !== operation && $0.appends(to: item) }
    guard write.update.value == nil else { return isRead || isInserted ? .update : .upsert }
    if item.isLog || write.guardKind.value == .uniqueIndex { return insert }
    if item.invariants.contains(.sumPreserved) { return .transfer }
    if !item.value.derivedFrom.isEmpty { return .upsert }
    // Reading a unique item first does not imply an update, as it may check that the value is free.
    return isRead && !item.isUnique || item.isBounded || !write.fields.isEmpty && isInserted
      ? .update : .unknown
  }
}

extension DataNode {
  fileprivate var isUnique: Bool {
    !invariants.isDisjoint(with: [.unique, .exactlyOne]) || isOf(.uniqueness)
  }

  /// Whether the rows need an amount column. A bound on an insert-only item does not imply one,
  /// because it limits the number of rows.
  fileprivate var holdsAmount: Bool {
    let updates = writers.flatMap(\.allWrites).filter { $0.item === self }.map(\.update.value)
    return updates.contains(.increment) || updates.contains(.decrement)
      || invariants.contains(.balanced)
      || !isLog && (isBounded || isCounter || invariants.contains(.sumPreserved))
        && (updates.isEmpty || updates.contains { $0 != .append && $0 != .delete })
  }
}

extension OperationNode {
  /// The writes of all steps, including those that run only after an error.
  package var allWrites: [OperationPlan.ItemAccess] {
    (plan.steps + plan.errorSteps).flatMap(\.writes)
  }

  /// Whether a poll leases each row. Otherwise the transaction that selects a row also deletes or
  /// changes it, so that the poll no longer matches it.
  package var leasesRows: Bool {
    guard let item = polledItem, let polls = value.polls?.value else { return false }
    guard polls.lease == nil,
      !plan.errorSteps.contains(where: { $0.listed?.when?.value == .exhausted }),
      let first = plan.steps.first(where: { !$0.calls.isEmpty || !$0.writes.isEmpty }),
      first.calls.isEmpty, !first.writes.contains(where: { $0.otherwise == .retry }),
      let write = first.writes.first(where: { $0.item === item })
    else { return true }
    guard let state = write.newState else { return write.update.value != .delete }
    return polls.state.values.contains(state) && polls.olderThan == nil
  }
}
