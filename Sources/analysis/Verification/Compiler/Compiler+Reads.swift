import SystemModel

/// Compiles the reads of a step.
extension Compiler {
  /// Returns whether a write implies a read that the spec does not list. Such a read either checks
  /// an invariant, or fetches the regional value that last-writer-wins replication will overwrite.
  func hasUnlistedRead(of cell: Int, step: AbstractDesign.Step) -> Bool {
    guard !operation.reads(cell), design.cells[cell].sources.isEmpty, !isReserved(cell) else {
      return false
    }
    let item = design.item(of: cell)
    let details = step.details(of: cell)
    let cannotViolate =
      details.update == .increment && item.invariants == [.nonNegative]
      || details.update == .decrement && item.invariants == [.upperBound]
    // For a bounded or unique item, the implied read matters only for an upsert or if the runs are
    // mutually exclusive. Any other unguarded write can violate the invariant even without it.
    let dependsOnRead =
      !item.isBounded && !item.isUnique || plan.lock != nil || plan.mutex != nil
      || details.update == .upsert
    if item.hasCheckedInvariant, !cannotViolate, !details.writesOnlyState,
      details.guardKind == .unguarded && dependsOnRead || item.isWrittenInSeveralRegions
        || item.isSplit
        || item.hasConcurrentWriters && details.guardKind == .rowLock
    {
      return true
    }
    return losesConcurrentWrites(cell, step: step)
  }

  /// Whether the amount that the operation consumes from `cell` is already reserved, because the
  /// operation requires a reservation row to exist.
  func isReserved(_ cell: Int) -> Bool {
    design.item(of: cell).reservations.contains { reservation in
      operation.steps.contains { step in
        step.tests(of: design.items[reservation].cell).contains { !$0.states.has(0) }
      }
    }
  }

  /// Whether the step overwrites an item that the operation has read only from a copy, such as a
  /// cache.
  func isWrittenBack(_ cell: Int, step: AbstractDesign.Step) -> Bool {
    let details = step.details(of: cell)
    return details.update == .overwrite && (details.fields.isEmpty || details.writesAllFields)
      && !details.writesOnlyState && !operation.reads(cell)
      && design.cells[cell].copies.contains { copy in
        // Ignore a copy that the operation also writes, because the step might be persisting that
        // new value rather than writing back a stale one.
        operation.reads(copy) && !operation.writes(copy)
          && design.item(of: copy).dataClass == design.item(of: cell).dataClass
      }
  }

  /// Adds the earlier read that filled the cache whose value this run writes back to the source. No
  /// lock or transaction of this run covers that read.
  mutating func compileCachedRead(of cell: Int, step: Int) {
    plan.inferences.append(.writtenBack(operation: index, item: design.cells[cell].item))
    var action = PlannedAction(.read, step: step)
    action.cell = cell
    openReads.append(OpenRead(cell: cell, position: plan.actions.count, transaction: nil))
    plan.actions.append(action)
  }

  mutating func compileRead(of listed: Int, step: Int) {
    // Omit a read of the transaction's own uncommitted write, which shows nothing about other runs.
    if units.contains(where: {
      $0.writes.contains {
        $0.cell == listed && ($0.kind == .modify || design.item(of: listed).isEntity)
      }
    }) {
      return
    }
    var action = PlannedAction(.read, step: step)
    var cell = listed
    if design.isCache(listed), design.cells[listed].writers.isEmpty {
      cell = design.cells[listed].sources[0]
      action.cache = listed
    } else if operation.steps[step].cachedReads.contains(listed),
      operation.readsFrom == .cache || isReadOnlyRequest
    {
      // Exclude the cell itself: a cache that operations write is read directly, not read through.
      action.cache = design.item(of: cell).cells.first { $0 != cell && design.isCache($0) }
    }
    let store = design.cells[cell].store
    let isLocked = heldRows.contains(cell)
    var lags = operation.access(to: store).readsLag && !isLocked
    if isReadInHomeRegion(cell) { lags = false }
    if design.item(of: cell).isWrittenInSeveralRegions, operation.writes(cell) { lags = true }
    // A poller is triggered by a row on the replica that it reads, so that read cannot miss the
    // row.
    if case .poll(let item, _) = operation.trigger, item == design.cells[cell].item { lags = false }
    let isCopy = !design.cells[cell].sources.isEmpty && !operation.writes(cell)
    if lags || action.cache != nil || isCopy, !operation.writes(listed), waitsForOwnWrites() {
      lags = false
      action.cache = nil
      // To give read-your-writes, read the source instead of the copy. The exception is a read from
      // the leader of a derived store, which still lags behind the source.
      if isCopy,
        operation.sessionBy != .leader || design.isCache(cell)
          || design.cells[cell].sources.contains(where: operation.reads)
      {
        cell = design.cells[cell].sources[0]
      }
    }
    // A session guarantee covers only the client's own writes, so the read can still lag behind
    // other users' writes.
    action.seesOwnWrites =
      !design.item(of: cell).isSplit && operation.sessionBy != nil && waitsForOwnWrites()
    // If each process has its own copy, a read can be stale unless sessions are sticky, because one
    // process cannot see the memory of another.
    if design.item(of: cell).isSplit, operation.sessionBy != .sticky { lags = true }
    action.cell = cell
    if let test = operation.steps[step].readTests[listed] {
      action.tests = [(cell, test)]
    }
    action.instruction.mayLag = lags
    action.isLocking = isLocked
    if lags, !design.item(of: cell).isSplit, operation.access(to: store).lagIsDefault,
      !design.item(of: cell).isWrittenInSeveralRegions
    {
      action.lagsByDefault = true
      plan.inferences.append(.defaultReads(operation: index, store: store))
    }
    action.instruction.fencing = fencing(at: design.stores[store].name)
    openReads.removeAll { $0.cell == cell }
    openReads.append(
      OpenRead(
        cell: cell, position: plan.actions.count,
        transaction: action.cache != nil || lags && operation.readsFrom != nil
          ? nil : transactions[step]))
    plan.actions.append(action)
    guard let cache = action.cache else { return }
    var fill = PlannedAction(.commit, step: step)
    let isVersioned =
      operation.guardKind == .version
      || design.cells[cell].writers.contains { design.operations[$0].guardKind == .version }
    fill.writes = [Write(cell: cache, kind: .copy, isIdempotent: true, isVersioned: isVersioned)]
    fill.isImplicit = true
    plan.actions.append(fill)
  }

  /// Whether the operation reads the cell in the only region that writes it, and sees that region's
  /// writes. A unique item is excluded, because two home regions can claim the same value.
  private func isReadInHomeRegion(_ cell: Int) -> Bool {
    let item = design.item(of: cell)
    return item.hasHomeRegion && !item.isUnique && operation.writes(cell)
      && operation.access(to: design.cells[cell].store).seesWritesInRegion
  }

  /// Whether the operation is a request that writes nothing. Only such requests are assumed to read
  /// through a cache if the spec does not say so.
  private var isReadOnlyRequest: Bool {
    operation.trigger == .request && operation.steps.allSatisfy(\.writes.isEmpty)
  }

  /// Whether reads see the client's earlier writes, by going to the primary or waiting for a
  /// replica.
  private mutating func waitsForOwnWrites() -> Bool {
    if let session = operation.sessionBy {
      return session == .leader || session == .position
        || session == .sticky && operation.readsFrom == .nearest
    }
    guard operation.trigger == .request, !operation.choosesReadLevel,
      !operation.follows.isEmpty || operation.requiresReadYourWrites
    else { return false }
    return has(.session(operation: index), stated: design.practices.ownWrites)
  }
}
