/// Finds the small parts of a workflow that is too large to search, so that its size hides no simple bug.
extension Planner {
  /// Returns a group for each operation that can violate the property, with only what it needs to run.
  /// A violation in such a group counts, but a pass shows nothing.
  func smallGroups(of check: PlannedCheck) -> [Group] {
    let property = check.id.property
    let isAboutData = property.subjectKind == .data
    // A row would be stuck merely because the operations that move it are left out.
    guard !isAboutData || !property.isEventual else { return [] }
    let workflows = check.groups.filter { $0.isWorkflow && !$0.isAlone && $0.concern == nil }
    return [1, 2].compactMap { runs in workflows.first { $0.concurrentRuns == runs } }.flatMap {
      whole in
      let culprits =
        isAboutData
        ? whole.operations.uniqued().filter { design.operations[$0].writes(whole.cells[0]) }
        : [check.subject]
      return culprits.compactMap { smallGroup(of: whole, around: $0) }
    }
  }

  private func smallGroup(of whole: Group, around culprit: Int) -> Group? {
    let isEventual = whole.property.isEventual
    let active = withPrerequisites(
      [culprit] + (isEventual ? design.operations[culprit].repairers : []))
    let omitted = whole.operations.uniqued().filter { !active.contains($0) }
    guard !omitted.isEmpty else { return nil }
    var group = whole
    var repairers = omitted.filter { isEventual && mayRepair($0, culprit) }
    if whole.roles.count > Model.maximumPrograms || whole.cells.count > Model.maximumCells {
      // The full workflow has no model, so the trace is not known to be possible there.
      let cell = whole.property.subjectKind == .data ? whole.cells[0] : nil
      let groups = workflowGroups(whole.property, seeds: [culprit], cell: cell, among: active)
      (group, repairers) = (groups[whole.concurrentRuns == 1 ? 0 : 1], omitted)
    }
    group.active = active
    if !repairers.isEmpty {
      group.inferences.append(.notRepaired(operation: culprit, by: repairers))
    }
    return group
  }

  /// Whether an operation that needs no request touches the data or the events of another.
  private func mayRepair(_ index: Int, _ failed: Int) -> Bool {
    let (operation, failed) = (design.operations[index], design.operations[failed])
    let events = failed.publishes.map(\.event) + failed.consumes.map(\.event)
    return operation.trigger != .request
      && (failed.steps.flatMap { $0.writes + $0.testedCells }.contains(where: operation.writes)
        || operation.publishes.contains { events.contains($0.event) })
  }

  /// Adds one operation for each trigger, row and state that the given ones wait for, transitively.
  private func withPrerequisites(_ seeds: [Int]) -> [Int] {
    var members = seeds.uniqued()
    var next = 0
    while next < min(members.count, Model.maximumPrograms) {
      for providers in prerequisites(of: members[next]) {
        if let first = providers.first, !members.contains(first) { members.append(first) }
      }
      next += 1
    }
    return members
  }

  /// For each thing that an operation waits for, the operations that provide it, in spec order.
  private func prerequisites(of index: Int) -> [[Int]] {
    let operation = design.operations[index]
    var all = operation.consumes.map { design.publishers[$0.event] ?? [] }
    all += [
      operation.follows, operation.notBefore.map(\.operation), operation.notAfter.map(\.operation),
    ]
    all.append(operation.namedCallers)
    if case .webhook(let sender) = operation.trigger, operation.causes.isEmpty {
      all.append(
        plans.indices.filter {
          plans[$0].actions.contains { $0.service == sender && $0.instruction.isEffect }
        })
    }
    let cells = operation.steps.flatMap { $0.testedCells + $0.writes }.uniqued()
    for cell in cells where design.item(of: cell).isEntity {
      let accepted = operation.steps.lazy.flatMap { $0.tests(of: cell) }.first?.states ?? .present
      guard !accepted.has(0) else { continue }
      all.append(writers(of: cell, where: \.creates))
      if !accepted.has(1) {
        all.append(writers(of: cell) { accepted.has($0.to) }.filter { $0 != index })
      }
    }
    return all
  }
}
