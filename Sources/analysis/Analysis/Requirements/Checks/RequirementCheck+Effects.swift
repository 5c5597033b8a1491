import Verification
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Checks the `atomicity` and `exactly_once` requirements.
extension RequirementCheck {
  func atomicity(of node: OperationNode) -> Conclusion? {
    guard node.plan.requirements.atomicity?.value == .allOrNothing else {
      guard node.states(.atomicity) else { return completion(of: node) }
      let paths = effects(of: node, .atomicity)
      return worst(
        ([node] + paths.operations.filter { !$0.isRequest }).map(completion), paths.edges.map(loss),
        paths.operations.map(\.abandonment), [paths.truncation])
    }
    if let step = node.plan.steps.first(where: {
      $0.listed?.onError?.value == .ignore && !$0.writes.isEmpty && !$0.tolerates.contains(.loss)
    }), node.plan.writes.count > step.writes.count {
      return .notMet(
        "\(node.label) commits its other writes after a failed write to \(step.writes.map(\.item).labels)",
        at: node, fix: "Roll back after any error, and remove `on_error: ignore`.")
    }
    let commits = Commits(of: node, practices: practices)
    guard commits.parts.count > 1 else {
      let coordinators = path(of: node).filter { $0.value.coordinatedBy?.value == .twoPhaseCommit }
      return coordinators.reduce(lateCall(by: node) ?? single(commits, of: node)) {
        preparation(by: $1, giving: $0)
      }
    }
    var conclusion = Conclusion.notMet(
      commits.parts[0] == commits.parts[1]
        ? "\(commits.parts[0]) takes several commits"
        : "\(commits.parts[0]) and \(commits.parts[1]) commit separately",
      fix:
        "Make them one transaction on one shard of one store. If that is impossible, resume or compensate the steps, and require `atomicity: eventual`."
    )
    conclusion.causes = commits.causes
    return conclusion
  }

  /// Downgrades `conclusion` unless every participant in a two-phase commit can prepare a
  /// transaction and keep it through a failover.
  private func preparation(by node: OperationNode, giving conclusion: Conclusion?) -> Conclusion? {
    let items = path(of: node).flatMap(\.writes)
    let stores = unique(items.compactMap(\.home).filter(\.isSourceOfTruth))
    guard stores.count > 1 else { return conclusion }
    let unprepared = stores.map { store -> Conclusion in
      guard let family = store.family else {
        return store.value.guarantees == nil ? .omitted("guarantees", of: store) : .satisfied
      }
      if [.relational, .queue].contains(family) {
        let isOneServer =
          family == .relational && !store.provided.has(.splitsItself) && !store.isLocal
        return isOneServer
          ? .satisfied
          : .notExamined(
            .notModeled,
            "dsdesign does not know whether \(store.label) can prepare a transaction", at: store)
      }
      return .notMet(
        "\(store.label) cannot prepare a transaction for another coordinator", at: store, node,
        fix:
          "Keep the data in one store. If that is impossible, resume or compensate the steps, and require `atomicity: eventual`."
      )
    }
    return conditioning(
      worst([conclusion], unprepared), on: histories(of: items, acceptsLoss: false))
  }

  private func single(_ commits: Commits, of node: OperationNode) -> Conclusion? {
    let events = node.publishes.isEmpty || node.writes.isEmpty ? "" : ", which includes its events"
    return worst(
      [commits.parts.first.map { .met("it has one commit, \($0)\(events)") }], commits.caveats)
  }

  /// Whether a run eventually has all of its effects or none.
  func completion(of node: OperationNode) -> Conclusion? {
    if let late = lateCall(by: node) { return late }
    let commits = Commits(of: node, practices: practices)
    if commits.parts.count < 2, commits.caveats.isEmpty { return single(commits, of: node) }
    if let step = node.value.steps.values.dropLast().first(where: {
      $0.undoReliable?.value == false
    }),
      node.plan.repairers.timely.isEmpty
    {
      return .notMet(
        "the compensation of \(code(step.name.value)) can fail", at: node,
        fix: "Retry the compensation until it succeeds, or add a job that `repairs` \(node.label).")
    }
    // The model checker takes a transaction for one commit.
    if let store = commits.shardedStore, commits.parts.count > 1, !node.isResumed {
      return .notMet(
        "one shard of \(store.label) can commit \(node.label) while another fails", at: node, store,
        fix:
          "Give its items the same shard `key`, or commit across the shards with two-phase commit.")
    }
    // Atomicity is unproven for a periodic job that increments or decrements values. After a crash,
    // the next run rewrites absolute values, but does not apply the missed increments.
    if commits.parts.count > 1, node.value.every != nil, !node.isResumed,
      node.value.progress != nil,
      node.plan.writes.contains(where: { [.increment, .decrement].contains($0.update.value) })
    {
      return worst([
        checks.negativeConclusion(for: .atomicity, of: node),
        .notShown(
          "nothing says that the next run of \(node.label) finishes a crashed one; set `progress: durable`",
          at: node),
      ])
    }
    let callees = node.awaitedOperations.map { checks.negativeConclusion(for: .atomicity, of: $0) }
    if let checked = checks.conclusion(.atomicity, of: node) { return worst([checked], callees) }
    guard commits.parts.count > 1 else { return single(commits, of: node) }
    if node.isResumed || practices["finishing"] == true {
      return worst([.met("\(node.label) is resumed after a crash")], callees)
    }
    if Commits.isDelegated(by: node), let callee = node.awaitedOperations.first,
      !Commits.isDelegated(by: callee)
    {
      return completion(of: callee)
    }
    return node.value.progress == nil
      ? .omitted("progress", of: node)
      : .notMet(
        "nothing resumes \(node.label) after a crash between \(commits.parts[0]) and \(commits.parts[1])",
        at: node,
        fix: "Record each completed step (`progress: durable`), and resume after a crash.")
  }

  /// Checks for a call that takes effect after its compensation, which even a single call can do.
  private func lateCall(by node: OperationNode) -> Conclusion? {
    let steps = node.plan.steps.filter { $0.listed?.onTimeout?.value == .undo }
    guard !steps.isEmpty else { return nil }
    let lacking = steps.first {
      $0.listed?.undo == nil && !$0.effectCalls.isEmpty && node.plan.repairers.timely.isEmpty
    }
    return checks.negativeConclusion(for: .atomicity, of: node)
      ?? lacking?.position.map { .omitted("steps[\($0)].undo", of: node) }
  }

  /// The calls and events through which a request has its effects.
  private func effects(of node: OperationNode, _ kind: RequirementKind) -> DataFlow.Paths {
    flow.downstream(from: .operation(node)) { edge in
      guard edge.passesWork, let next = edge.to.operation else { return edge.passesWork }
      if case .call(let caller, let call, _) = edge,
        caller.optionalComponents.contains(identical: call.service)
      {
        return false
      }
      return (next.states(kind) || !next.overrides(kind))
        && !next.value.tolerates.values.contains(.loss) && !isFromBlueprint(next)
    }
  }

  func exactlyOnce(of node: OperationNode) -> Conclusion? {
    guard
      !node.writes.isEmpty || !node.publishes.isEmpty || !node.inputs.isEmpty
        || node.plan.calls.contains(where: \.mayHaveSideEffect)
    else { return nil }
    let before = flow.upstream(from: .operation(node)) { _ in true }
    // Look downstream only for the operation's own requirement. A system-wide one is checked
    // separately for each downstream operation.
    let after = node.states(.exactlyOnce) ? effects(of: node, .exactlyOnce) : nil
    let actors = [node] + (after?.operations ?? [])
    let edges = before.edges + (after?.edges ?? flow.edges(outOf: .operation(node)))
    let checked = worst(
      actors.map(deduplication), actors.map(unknownOutcome), actors.map(secondWriter),
      actors.map(keyLifetime), actors.map(lostDrain), edges.map(loss),
      (actors + before.operations).map(\.abandonment),
      actors.map { checks.negativeConclusion(for: .noLostMessage, of: $0) },
      // An effect that is permanently lost in a crash also violates exactly-once.
      actors.map { checks.negativeConclusion(for: .atomicity, of: $0) }.filter {
        $0?.status == .notMet
      },
      [before.truncation, after?.truncation])
    return conditioning(checked, on: histories(of: actors.flatMap(\.writes)))
  }

  /// Checks for a job that deletes what it has read in one commit, and applies it in a later one.
  private func lostDrain(by node: OperationNode) -> Conclusion? {
    let steps = node.plan.steps
    guard node.value.every != nil, !node.isResumed,
      let index = steps.firstIndex(where: { step in
        step.writes.contains {
          $0.update.value == .delete && node.reads.contains(identical: $0.item)
        }
      }),
      case let later = steps[(index + 1)...].flatMap(\.writes).filter({ $0.update.value != .delete }
      ), !later.isEmpty
    else { return .satisfied }
    let moved = (steps[index].writes + later).map(\.item)
    let commits = Commits(of: node, practices: practices) { moved.contains(identical: $0) }
    // The model checker tests whether a transaction that is only assumed matters.
    guard commits.parts.count > 1 else {
      return checks.negativeConclusion(for: .atomicity, of: node)
    }
    guard node.value.progress != nil else { return .omitted("progress", of: node) }
    return .notMet(
      "a crash after \(node.label) has deleted from \(steps[index].writes.map(\.item).labels) loses what it has not yet written to \(later.map(\.item).labels)",
      at: node,
      fix:
        "Move the rows into a named batch, apply the batch with its name as the idempotency key, and delete it last."
    )
  }

  /// Checks that a call or message cannot be lost on this edge, including inside its broker.
  private func loss(on edge: FlowEdge) -> Conclusion {
    if let loss = edge.loss ?? worst([expiry(on: edge)]) { return loss }
    guard case .publish(let sender, let sent) = edge, let broker = sent.store,
      !broker.isSwept(sent.event)
    else { return .satisfied }
    if sent.via.value == nil, !sender.writes.isEmpty, !sender.isResumed, practices["outbox"] != true
    {
      return .omitted("publishes.\(sent.event).via", of: sender)
    }
    // An event in the sender's own database (an outbox) cannot be lost separately from the write.
    guard !sender.writtenStores.contains(identical: broker) else { return .satisfied }
    let kept = durability(
      in: broker, for: sender, within: 0, surviving: sender.plan.requirements.survive?.value)
    if kept.lacksReplicationMode, broker.product == nil { return kept }
    return kept.status == .notMet ? kept.with(caveat: .lostWrite) : .satisfied
  }

  /// Checks for an external call whose outcome is unknown after a timeout. Unless the callee
  /// deduplicates, retrying risks a duplicate and giving up risks a loss.
  private func unknownOutcome(of node: OperationNode) -> Conclusion {
    let steps = node.plan.steps.filter { step in
      step.tolerates.isEmpty && step.listed?.idempotent?.value != true
        && ![.reconcile, .escalate].contains(step.listed?.onTimeout?.value)
    }
    guard node.plan.isSafeToRepeat != true, node.plan.repairers.timely.isEmpty,
      let callee = steps.flatMap(\.effectCalls).first(where: {
        $0.isExternal && $0.value.idempotencyKeys?.value == false
          && $0.value.statusLookup?.value != true
      })
    else { return .satisfied }
    return .notMet(
      "\(callee.label) has no idempotency keys or status lookup, so a call that times out must be either repeated or given up",
      at: node, callee,
      fix: "Have a person resolve a timeout (`on_timeout: escalate`), or set `tolerates`.")
  }

  /// Checks whether a retry in another region can miss the first attempt's idempotency key.
  private func secondWriter(for node: OperationNode) -> Conclusion {
    worst(node.plan.writes.map { secondWriter(of: $0, by: node) }) ?? .satisfied
  }

  private func secondWriter(of write: OperationPlan.ItemAccess, by node: OperationNode)
    -> Conclusion
  {
    let item = write.item
    // Ignore devices, because a retry on a device never moves to another region.
    let regions = Set(node.origins.map(\.region)).filter { !graph.devices.contains($0) }
    let isSpread =
      item.writingRegions.isEmpty
      && regions.count { write.primary?.allRegions.contains($0) == true } > 1
    guard item.isWrittenInSeveralRegions || isSpread else { return .satisfied }
    if [.increment, .decrement].contains(write.update.value) {
      return divergenceWithinStore(of: write, by: node)
    }
    guard write.update.value == .append, regions.count > 1, let key = node.plan.idempotencyKey.value
    else { return .satisfied }
    // Replication merges rows that have the same key, so no duplicate remains.
    let isOneRow =
      item.value.key?.value == key || item.value.type?.value == .set
      || node.value.idempotent?.value == true
    guard !isOneRow else { return .satisfied }
    let split = divergenceWithinStore(of: write, by: node)
    guard split.status == .notMet, split.caveat == nil else { return split }
    return .notMet(
      "a retry of \(node.label) in another region does not find its \(code(key)), and appends a second row to \(item.label)",
      at: node, item,
      fix:
        "Make \(code(key)) the `key` of \(item.label), or give each row a home region (`home: per-item`)."
    )
  }

  private func deduplication(by node: OperationNode) -> Conclusion? {
    if let negative = worst(
      [Property.atMostOnce, .oncePerEntity].map { checks.negativeConclusion(for: $0, of: node) })
    {
      return negative
    }
    let steps = node.plan.steps.filter { step in
      !step.tolerates.contains(.duplicate)
        && (!step.writes.isEmpty
          || step.calls.contains { $0.mayHaveSideEffect && $0.handlers.identified.isEmpty })
    }
    if steps.contains(where: { $0.key?.per?.value == "message" }),
      let sender = flow.upstream(from: .operation(node), over: \.passesWork).operations.first(
        where: \.sendsAgain)
    {
      return .notMet(
        "a duplicate of \(sender.label) is a new message, which the key of \(node.label) does not recognize",
        at: node,
        fix: "Derive the `idempotency_key` of \(node.label) from the original request.")
    }
    if steps.contains(where: {
      $0.key?.isPerAttempt == true && $0.listed?.onTimeout?.value == .reconcile
    }) {
      return .notShown(
        "the key of \(node.label) changes with each attempt, so a lookup after a crash may not find the call",
        at: node)
    }
    // The model checker takes a declared `idempotent` on trust, so its search is no evidence.
    if node.value.idempotent?.value == true, node.plan.idempotencyKey.value == nil {
      return repeatedInsert(by: node) ?? .met("the spec declares that \(node.label) is idempotent")
    }
    if let checked = checks.conclusion(.atMostOnce, of: node) { return checked }
    if let key = node.plan.idempotencyKey.value {
      return .met("\(node.label) detects a duplicate by \(code(key))")
    }
    if node.plan.isSafeToRepeat == true || node.service?.value.idempotencyKeys?.value == true {
      return .met("\(node.label) is safe to repeat")
    }
    if steps.isEmpty {
      let isHandedOn = !node.publishes.contains { flow.edges(outOf: .event($0.event)).isEmpty }
      return isHandedOn
        ? .met("\(node.label) only passes its work on").with(ratio: -1)
        : .omitted("idempotency_key", of: node)
    }
    if node.plan.isSafeToRepeat == false || steps.contains(where: { $0.key?.isPerAttempt == true })
    {
      return .notMet(
        "a retry after a timeout repeats the effect of \(node.label)", at: node,
        fix: "Give \(node.label) an `idempotency_key` that stays the same in every attempt.")
    }
    return steps.allSatisfy { node.withstands(.duplicate, in: $0) }
      || practices["idempotency"] == true
      ? .met("a duplicate of \(node.label) changes nothing") : .omitted("idempotency_key", of: node)
  }

  /// Checks for an unguarded insert beside state tests that a second run passes too.
  private func repeatedInsert(by node: OperationNode) -> Conclusion? {
    let tests = node.plan.writes.filter { !$0.states.isEmpty }
    guard let test = tests.first, tests.allSatisfy({ $0.newState.map($0.states.contains) == true }),
      node.plan.steps.allSatisfy({ $0.oncePer == nil && $0.idempotencyKey.value == nil }),
      let insert = node.plan.writes.first(where: {
        [.insert, .append].contains($0.update.value)
          && ![.uniqueIndex, .constraint].contains($0.guardKind.value)
      })
    else { return nil }
    return .notMet(
      "\(node.label) is declared idempotent, but a second run passes its test of \(test.item.label) and adds to \(insert.item.label) again",
      at: node,
      fix:
        "Remove \(code(test.newState ?? "")) from the `from` states of \(test.item.label), or give \(node.label) an `idempotency_key`."
    )
  }

  /// Checks that idempotency keys are retained until the last possible duplicate arrives.
  private func keyLifetime(of node: OperationNode) -> Conclusion {
    if node.needsNoKeyWindow { return .satisfied }
    let steps = node.plan.steps.filter { $0.listed?.onTimeout?.value != .escalate }
    // A job whose key belongs to a row sends that key again in its next run, unless each run inserts
    // its own rows.
    let inserted = node.plan.writes.filter { [.insert, .append].contains($0.update.value) }.map(
      \.item.name)
    let rerun =
      steps.contains { step in
        !step.effectCalls.isEmpty && step.key?.entity.map { !inserted.contains($0.value) } == true
      } ? node.interval : nil
    let repeats =
      flow.upstream(from: .operation(node)) { _ in true }.edges.flatMap(\.duplicates)
      + [node.retrySpan, rerun].compactMap(\.self)
    let latest = repeats.max { $0.time.value < $1.time.value }
    let windows = steps.flatMap { step in
      [Wait(step.key?.window, "idempotency_key.window", of: node)]
        + step.effectCalls.map { Wait($0.value.idempotencyWindow, "idempotency_window", of: $0) }
    }
    let unknown = steps.filter { $0.key != nil }.flatMap(\.effectCalls).filter {
      $0.isExternal && $0.value.idempotencyKeys?.value == true && $0.value.idempotencyWindow == nil
    }
    // A key that belongs to a row is stored in that row, and lasts as long.
    let omitsWindow = steps.contains {
      !$0.writes.isEmpty && $0.key.map { $0.window == nil && $0.per == nil } == true
    }
    let own =
      omitsWindow
      ? assumedLifetime(at: node, key: "idempotency_key.window", outlasting: latest) : nil
    let shortest = windows.compactMap(\.self).min { $0.time.value < $1.time.value }
    return worst(
      [shortest.map { lifetime(of: $0, outlasting: latest, of: node) }],
      unknown.map {
        assumedLifetime(at: $0, key: "idempotency_window", outlasting: latest)
      }, [own?.holds == false ? own : nil]) ?? .satisfied
  }

  /// The condition on a service or an operation whose key window the spec omits.
  private func assumedLifetime(at owner: Node, key: String, outlasting latest: Wait?) -> Conclusion?
  {
    guard let latest, latest.time.value < .endless else { return nil }
    return .assuming(
      "\(owner.label) keeps a key for longer than \([latest].text)",
      usual: latest.time.value.inSeconds,
      breakEven: Self.usualKeyWindow, remedy: "set its \(code(key))", at: owner)
  }

  /// The seconds for which payment providers commonly keep an idempotency key.
  private static let usualKeyWindow = 86400.0

  private func lifetime(of window: Wait, outlasting latest: Wait?, of node: OperationNode)
    -> Conclusion
  {
    if let latest,
      latest.time.value > window.time.value
        || latest.key == "every" && latest.time.value == window.time.value,
      practices["retry_deadlines"] != true
    {
      let time =
        latest.time.value == .endless
        ? "at any time (\(code("\(latest.owner).retries")))" : "after \([latest].text)"
      return .notMet(
        "a duplicate can come \(time), but its key is kept for \([window].text)", at: node,
        fix:
          "Keep the key for longer than the latest duplicate, or reduce \(code("\(latest.owner).\(latest.key)"))."
      )
    }
    guard node.retrySpan == nil || !node.inputs.isEmpty else { return .satisfied }
    return .assuming(
      "every duplicate of \(node.label) comes within \([window].text)",
      usual: graph.defaults.outage,
      breakEven: window.time.value.inSeconds,
      remedy: "keep the key longer, or set `retries.max_elapsed`")
  }
}

extension Commits {
  /// Whether the operation's only side effect is a single call to another operation.
  fileprivate static func isDelegated(by node: OperationNode) -> Bool {
    let calls = node.plan.calls
    return node.writes.isEmpty && node.publishes.isEmpty && calls.count == 1
      && calls[0].handlers.callee.map { FlowEdge.call(node, calls[0], handler: $0).multiplicity }
        == 1
  }
}

extension OperationNode {
  /// Whether the spec shows that the operation can publish duplicate messages for the same work.
  fileprivate var sendsAgain: Bool {
    !publishes.isEmpty && plan.isSafeToRepeat != true
      && (value.retries.map { $0.value.attempts?.value.count != 1 } == true
        || value.repeatedByUsers?.value == true || !inputs.isEmpty)
  }
}
