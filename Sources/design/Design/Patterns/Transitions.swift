import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Makes every state transition of an item conditional on its current state.
enum Transitions {
  static let rewrite: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name), let lifecycle = item.value.states?.value else {
      return nil
    }
    for writer in item.writers
    where !workload.input.builtOperations.contains(writer.name) && !writer.lacksProtocol {
      sketch.editParts(of: writer.name) { part in
        guard var write = part["writes", name], write["from"] == nil, write["update"] == nil,
          part["update"] == nil, writer.value.update == nil,
          // Skip a write of the initial state, because only the user knows whether it is an insert.
          let target = write["to"]?.text.flatMap(lifecycle.states.firstIndex), target > 0
        else { return }
        var sources = lifecycle.states.indices.filter { lifecycle.successors[$0].contains(target) }
          .map { lifecycle.states[$0] }
        if writer.polledItem === item {
          sources = sources.filter(writer.value.polls!.value.state.values.contains)
        }
        guard !sources.isEmpty else { return }
        write["from"] = sources.count == 1 ? .text(sources[0]) : .texts(sources)
        part["writes", name] = write
      }
    }
    return [:]
  }

  /// Finds the states to which no operation moves a row, if every write names its state.
  static let unreached: Rewrite = { name, _, workload in
    guard let item = workload.graph.item(name), let lifecycle = item.value.states?.value else {
      return nil
    }
    let writes = item.writers.flatMap { $0.plan.steps + $0.plan.errorSteps }.flatMap(\.writes)
      .filter { $0.item === item }
    guard
      writes.allSatisfy({ $0.newState != nil || [.append, .delete].contains($0.update.value) }),
      item.value.expiresAfter == nil
    else { return nil }
    let open = lifecycle.states.indices.dropFirst().filter { state in
      !writes.contains { $0.newState == lifecycle.states[state] }
    }
    let sources = lifecycle.states.indices.filter {
      !open.contains($0) && lifecycle.successors[$0].contains(where: open.contains)
    }
    return sources.isEmpty
      ? nil
      : [
        "states": codes(open.map { lifecycle.states[$0] }),
        "sources": codes(sources.map { lifecycle.states[$0] }),
      ]
  }

  /// Finds the jobs that return an old row to an earlier state, from which another worker takes it.
  static let reclaimed: Rewrite = { name, _, workload in
    guard let item = workload.graph.item(name), let states = item.value.states?.value.states else {
      return nil
    }
    let jobs = unique(item.writers).filter { job in
      job.value.polls?.value.olderThan != nil
        && job.plan.writes.contains { write in
          guard write.item === item, let target = write.newState.flatMap(states.firstIndex) else {
            return false
          }
          return write.states.compactMap(states.firstIndex).contains { $0 > target }
        }
    }
    return jobs.isEmpty ? nil : ["jobs": jobs.labels]
  }

  /// Limits an option to operations with an unguarded read-modify-write. It makes no edits itself.
  static let unguarded: Rewrite = { name, _, workload in
    guard let operation = workload.graph.operation(name) else { return nil }
    let isOpen = operation.reads.contains { item in
      let writes = operation.plan.writes.filter { $0.item === item }
      // Ignore a read followed only by inserts, which cannot lose an update.
      let onlyInserts = writes.allSatisfy { $0.update.value == .append } && item.invariants.isEmpty
      return !writes.isEmpty && !onlyInserts && item.value.conflict?.value != .merge
        && writes.allSatisfy { $0.states.isEmpty && $0.guardKind.value == nil }
    }
    let rejects = operation.writes.contains { $0.value.conflict?.value == .reject }
    return isOpen
      ? [operation.writesLedger ? "ledger" : "database": "", rejects ? "rejects" : "retries": ""]
      : nil
  }

  /// Like `unguarded`, but does not apply if a written store has no locks.
  static let lockable: Rewrite = { name, sketch, workload in
    let placements =
      workload.graph.operation(name)?.writtenStores.compactMap { sketch.placement(of: $0.name) }
      ?? []
    return placements.contains { $0.term("locks") == "none" }
      ? nil : unguarded(name, &sketch, workload)
  }

  /// Like `unguarded`, but applies only if a database constraint is enough. A constraint cannot
  /// prevent a lost update if the operation updates rows that another operation inserts, claims
  /// stock that already has a row, or replaces the only matching row.
  static let unguardedClaim: Rewrite = { name, sketch, workload in
    let stated = workload.input.analysis.facts.graph.operation(name)
    let isUpdate = stated?.writes.contains { item in
      stated?.reads.contains(identical: item) == true && stated?.appends(to: item) == false
        && (item.invariants.contains(.exactlyOne)
          || item.isOf(.inventory) && item.invariants.contains(.unique)
          || item.writers.contains {
            $0.appends(to: item) || $0.name != name && !$0.reads.contains(identical: item)
          })
    }
    return isUpdate == true ? nil : unguarded(name, &sketch, workload)
  }
}

extension OperationNode {
  /// Whether all of its writes go to replicated state machines that tolerate Byzantine faults.
  package var writesLedger: Bool {
    !writtenStores.isEmpty && writtenStores.allSatisfy(\.isLedger)
  }
}
