import SystemGraph
import SystemModel
import TextFormatting

/// Checks whether and when work resumes that a failure has left in a row.
extension RequirementCheck {
  /// Checks the time until a sweeper notices a row that a crashed worker had claimed. It counts against
  /// the worker's own `recovery_time`, or else against its `deadline`.
  func crashedWorker(of node: OperationNode, _ kind: RequirementKind) -> Conclusion? {
    let requirements = node.plan.requirements
    let recovery = requirements.recoveryTime(after: .node)
    guard kind == (recovery == nil ? .deadline : .recoveryTime), node.states(kind),
      let limit = (recovery ?? requirements.deadline)?.value.inSeconds,
      let poll = node.value.polls?.value, poll.lease == nil,
      let item = graph.item(poll.data.value.text),
      let claimed = node.plan.writes.first(where: { $0.item === item })?.newState,
      !poll.state.values.contains(claimed),
      node.plan.writes.contains(where: { $0.states.contains(claimed) })
    else { return nil }
    let sweeps = item.writers.filter { $0.polls(item, in: [claimed]) }.map(\.sweepWaits)
    guard let fastest = sweeps.min(by: { $0.seconds < $1.seconds }) else {
      return node.value.progress?.value == .durable || !node.plan.repairers.timely.isEmpty
        ? nil
        : .notShown(
          "no job selects a row that a crash of \(node.label) leaves \(code(claimed)); add one that `polls` that state",
          at: node)
    }
    guard fastest.seconds > limit else { return nil }
    return .notMet(
      "a crash of \(node.label) leaves a row \(code(claimed)) for \(fastest.text)", at: node,
      fix: "Have \(node.label) renew a short lease while it works (`polls.lease`), or sweep sooner."
    ).with(ratio: fastest.seconds / limit)
  }

  /// Checks the time until a sweeper sends a lost message again. It must fit into the `deadline` or the
  /// `recovery_time` of each operation that waits for the message.
  func lostMessage(of node: OperationNode, _ kind: RequirementKind) -> Conclusion? {
    let requirements = node.plan.requirements
    guard !node.consumes.isEmpty,
      kind == (requirements.deadline == nil ? .recoveryTime : .deadline),
      kind == .deadline || node.states(kind)
    else { return nil }
    let level = requirements.survive?.value
    return worst(
      flow.upstream(from: .operation(node), over: \.passesWork).edges.map { edge -> Conclusion? in
        guard case .deliver(let consumer, let taken) = edge, let broker = taken.store,
          let sweep = broker.sweepers(of: taken.event)?.map(\.sweepWaits).max(by: {
            $0.seconds < $1.seconds
          })
        else { return nil }
        let isDualWrite = broker.messaging.contains { sender in
          !sender.writes.isEmpty
            && sender.publishes.contains {
              $0.event == taken.event && ![.outbox, .cdc, .transaction].contains($0.via.value)
            }
        }
        let isLost =
          isDualWrite
          || durability(in: broker, for: consumer, within: 0, surviving: .node).status == .notMet
        guard isLost || level == .region && broker.tolerance?.regionLossLosesWrites == true else {
          return nil
        }
        let allowed = [
          requirements.deadline, requirements.recoveryTime(after: isLost ? .node : .region),
        ]
        guard let limit = allowed.compactMap({ $0?.value.inSeconds }).max(), sweep.seconds > limit
        else { return nil }
        return .notMet(
          "after \(isLost ? "a crash" : "the loss of a region"), a lost \(code(taken.event)) is sent again only after \(sweep.text)",
          at: node,
          fix:
            "Sweep within \(durationText(limit)), or set a `recovery_time` that allows this delay after a failure."
        ).with(ratio: sweep.seconds / limit)
      })
  }

  /// Checks for rows that outlast a region, while the message that would advance them does not.
  func strandedRows(of node: OperationNode, awaiting taken: OperationPlan.Consumption)
    -> Conclusion?
  {
    guard let broker = taken.store, broker.isDeployedPerSite,
      !node.value.tolerates.values.contains(.loss)
    else { return nil }
    let waiting = node.plan.writes.first { write in
      !write.states.isEmpty && write.newState != nil && write.item.home?.isDeployedPerSite == false
        && write.item.writers.contains { $0.publishes.contains { $0.event == taken.event } }
        && !graph.operations.contains {
          $0.polls(write.item, in: write.states) && !($0.writes.isEmpty && $0.publishes.isEmpty)
        }
    }
    return waiting.map { write in
      let state = code(write.states[0])
      return .notMet(
        "the messages in \(broker.label) are lost with their region, so rows of \(write.item.label) stay \(state) forever",
        at: node,
        fix:
          "Add a job that polls the \(state) rows of \(write.item.label), publishes \(code(taken.event)) again, and `repairs` \(node.label)."
      )
    }
  }
}

extension OperationNode {
  fileprivate func polls(_ item: DataNode, in states: [String]) -> Bool {
    value.polls.map {
      $0.value.data.value.text == item.name
        && $0.value.state.values.contains(where: states.contains)
    } == true
  }
}
