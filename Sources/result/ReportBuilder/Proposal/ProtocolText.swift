import Analysis
import Design
import Markup
import SystemGraph
import SystemModel
import TextFormatting

/// An operation's transactions and calls in order, and what it does if a call fails.
struct ProtocolText {
  let operation: OperationNode
  let blueprints: [BlueprintDesign]

  private var plan: OperationPlan { operation.plan }

  /// A paragraph, or a numbered list if there are several steps.
  var markdown: String {
    let isBound = events.allSatisfy { [.outbox, .cdc].contains($0.via.value) }
    let lastWrite = isBound ? plan.steps.lastIndex { !$0.writes.isEmpty } : nil
    let steps = plan.steps.indices.flatMap {
      clauses(of: plan.steps[$0], adding: $0 == lastWrite ? events : [])
    }
    let failures = plan.errorSteps.map { step in
      "\(condition(of: step)), \(clauses(of: step).joined(separator: ", and then "))."
    }
    let isSeparate = lastWrite == nil && !events.isEmpty
    let all = steps + (isSeparate ? ["publish \(list(events.map(\.event)))"] : [])
    let lead = "**\(code(operation.name))**" + (trigger.map { " \($0)" } ?? "")
    guard all.count > 1 else {
      return (["\(lead): \(all.first ?? "respond")."] + failures).joined(separator: " ")
    }
    let list = all.enumerated().map { "\($0 + 1). \(Phrasing.capitalized($1))." }.joined(
      separator: "\n")
    return ["\(lead):", list, failures.joined(separator: " ")].filter { !$0.isEmpty }.joined(
      separator: "\n\n")
  }

  private func code(_ name: String) -> String { MarkdownText.code(name) }
  private func list(_ names: [String]) -> String { Phrasing.joined(unique(names).map(code)) }
  private func either(_ states: [String]) -> String { states.map(code).joined(separator: " or ") }

  private var trigger: String? {
    if !plan.consumes.isEmpty { return "handles \(list(plan.consumes.map(\.event)))" }
    let value = operation.value
    let period =
      value.firesOn?.value == .loop
      ? "runs in a loop" : value.every.map { "runs every \(timeText($0.value.inSeconds))" }
    guard let item = operation.polledItem, let polls = value.polls?.value else { return period }
    let rows =
      polls.olderThan.map {
        "have been \(either(polls.state.values)) for \(timeText($0.value.inSeconds))"
      }
      ?? "are \(either(polls.state.values))"
      + (polls.lease != nil || polls.dueWithin != nil ? " and due" : "")
    let lease = polls.lease.map { ", which it claims for \(timeText($0.value.inSeconds))" } ?? ""
    return "\(period ?? "runs") on the rows of \(code(item.name)) that \(rows)\(lease)"
  }

  /// The events that the operation publishes outside any declared step. Outbox events among them
  /// commit with the last write.
  private var events: [OperationPlan.Publication] {
    let listed = plan.steps.flatMap(\.publishes).map(\.event)
    return plan.publishes.filter { !listed.contains($0.event) }
  }

  private func clauses(of step: OperationPlan.Step, adding events: [OperationPlan.Publication] = [])
    -> [String]
  {
    let all = step.reads.filter { $0.item !== operation.polledItem }
    // List reads from other stores separately, because the transaction and its locks do not cover
    // them.
    let elsewhere = all.filter { read in
      !step.writes.isEmpty && !read.stores.contains(where: step.writtenStores.contains(identical:))
    }.map(\.item.name)
    let before = elsewhere.isEmpty ? [] : ["read \(list(elsewhere)) from another store"]
    let reads = all.map(\.item.name).filter { !elsewhere.contains($0) }
    let isLocked = (step.guardKind.value ?? plan.guardKind.value) == .rowLock
    let tests = all.filter { !$0.states.isEmpty }.map {
      "stop unless the row of \(code($0.item.name)) is \(either($0.states))"
    }
    let locksPolled = isLocked && step.writes.contains { $0.item === operation.polledItem }
    // A row whose state changes is locked first, if the step reads only other items.
    let changed = step.writes.filter { $0.newState != nil && !$0.states.isEmpty }.map(\.item.name)
    let locksChanged =
      isLocked && !locksPolled && !changed.isEmpty && !reads.isEmpty
      && !step.writes.contains { reads.contains($0.item.name) }
    let first =
      locksPolled ? ["lock that row"] : locksChanged ? ["lock the row of \(list(changed))"] : []
    let reading =
      first
      + (reads.isEmpty
        ? [] : ["\(isLocked && first.isEmpty ? "lock and read" : "read") \(list(reads))"]) + tests
    let calls = step.calls.map { call($0, in: step) }
    var writes = step.writes.map(write)
    let sent = step.publishes + events
    let isOutbox = !sent.isEmpty && sent.allSatisfy { $0.via.value == .outbox }
    if !sent.isEmpty {
      let names = list(sent.map(\.event))
      let isCaptured = sent.allSatisfy { $0.via.value == .cdc }
      writes.append(
        isOutbox
          ? "add \(names) to the outbox"
          : isCaptured ? "leave \(names) to the change stream" : "publish \(names)")
    }
    guard !writes.isEmpty else { return reading + calls }
    let isBatched =
      operation.value.progress?.value == .durable
      && operation.value.coordinatedBy?.value != .twoPhaseCommit && plan.steps.count == 1
      && plan.calls.isEmpty
    let isAtomic =
      step.writes.count + (isOutbox ? 1 : 0) > 1 && step.writtenStores.count == 1
      && step.writtenStores[0].provided.has(.transactions)
    var commit =
      (isBatched ? "for each batch, " : "") + (isAtomic ? "in one transaction, " : "")
      + Phrasing.joined((calls.isEmpty ? reading : []) + writes)
    if step.writes.contains(where: { isClaim($0) }) {
      commit +=
        ". Stop if \(step.writes.contains { $0.update.value == .append && isClaim($0) } ? "the row exists" : "no row matches")"
    }
    if calls.isEmpty, let undo = step.listed?.undo {
      commit += ". If a later step is rejected, undo this with \(code(undo.value))"
    }
    if step.listed?.onError?.value == .ignore { commit += ", and go on if that fails" }
    return before + (calls.isEmpty ? [] : reading + calls) + [commit]
  }

  /// Whether later steps run only if the write takes effect.
  private func isClaim(_ write: OperationPlan.ItemAccess) -> Bool {
    guard
      plan.steps.dropLast().contains(where: {
        $0.writes.contains {
          $0.item === write.item && $0.newState == write.newState && $0.states == write.states
        }
      })
    else { return false }
    return write.otherwise == .stop && write.item.value.states != nil
      && (!write.states.isEmpty || write.update.value == .append && write.guardKind.value != nil)
  }

  private func call(_ call: OperationPlan.Call, in step: OperationPlan.Step) -> String {
    let callee = code(call.service.name)
    guard step.listed?.lookup?.value != true else { return "ask \(callee) for the outcome" }
    let key =
      step.listed?.key.map { " with \(code($0.value.name.value)) as the idempotency key" } ?? ""
    let action =
      step.listed?.onTimeout?.value == .escalate
      ? "record the attempt, then call \(callee) once\(key) (a person resolves an unknown outcome)"
      : "call \(callee)\(key)"
    return action
      + (step.listed?.undo == nil ? "" : ", and undo that if a later step fails")
  }

  private func write(_ write: OperationPlan.ItemAccess) -> String {
    if let design = blueprints.owning(write.item.name, in: "data"), design.fit != .outline,
      let procedure = design.instance.procedure(for: operation.name, writing: write.item.name)
    {
      return "run \(code(procedure))"
    }
    let item = code(write.item.name)
    if let state = write.newState, write.update.value != .append {
      return write.states.isEmpty
        ? "set the row of \(item) to \(code(state))"
        : "move the row of \(item) from \(either(write.states)) to \(code(state))"
    }
    let bound =
      write.item.isBounded && write.guardKind.value == .constraint ? " within its bound" : ""
    switch write.update.value {
    case .append where !write.item.isBlob:
      let state = write.newState ?? write.item.value.states?.value.states.first
      return "insert a row into \(item)" + (state.map { " as \(code($0))" } ?? "")
    case .increment: return "add to \(item)\(bound)"
    case .decrement: return "subtract from \(item)\(bound)"
    case .delete: return "delete from \(item)"
    default: return write.item.isBlob ? "store the object in \(item)" : "write \(item)"
    }
  }

  private func condition(of step: OperationPlan.Step) -> String {
    let isLookup = plan.steps.contains { $0.listed?.lookup?.value == true }
    return switch step.listed?.when?.value {
    case .rejected: isLookup ? "If the call did not take effect" : "If the call is rejected"
    case .timeout: "If the call times out"
    case .exhausted: "Once the retries are exhausted"
    case .afterUndo: "After the compensations"
    case .error, nil: "If the call fails or times out"
    }
  }
}
