extension TwoPhaseCommitNode {
  mutating func begin(
    _ transaction: Transaction, _ request: RequestID,
    _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    let id = TransactionID(coordinator: self.id, request: request)
    guard working[id] == nil, collecting[id] == nil, unacknowledged[id] == nil else {
      return  // duplicate request
    }
    if transaction.worksFirst, !transaction.branches.isEmpty {
      working[id] = Working(transaction: transaction)
      work(id, &effects)
    } else {
      sendPrepares(transaction, id, &effects)
    }
  }

  /// Executes the next branch. The transaction aborts if the participant times out.
  private mutating func work(_ id: TransactionID, _ effects: inout Effects<TwoPhaseCommitNode>) {
    guard let work = working[id] else { return }
    let participant = work.transaction.branches[work.done].participant
    effects.send(.work(id, branch: work.done), to: participant)
    effects.setTimer(.votes(id), after: policy.voteTimeout)
  }

  /// Handles a finished branch, and starts the prepare phase after the last one.
  mutating func worked(
    _ id: TransactionID, _ branch: Int, _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    guard let work = working[id], work.done == branch else { return }
    working[id]?.done += 1
    if branch + 1 < work.transaction.branches.count {
      self.work(id, &effects)
    } else {
      working[id] = nil
      sendPrepares(work.transaction, id, &effects)
    }
  }

  /// Aborts after a timeout, either before or during the prepare phase.
  mutating func abortOnTimeout(_ id: TransactionID, _ effects: inout Effects<TwoPhaseCommitNode>) {
    if working.removeValue(forKey: id) != nil {
      effects.respond(.aborted, to: id.request)
    } else {
      decide(id, .aborted, &effects)
    }
  }

  private mutating func sendPrepares(
    _ transaction: Transaction, _ id: TransactionID,
    _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    let participants = transaction.branches.map(\.participant)
    let writers = transaction.branches.filter { $0.value != nil }.map(\.participant)
    collecting[id] = Collecting(participants: participants)
    if !policy.logsDecision { remembered.insert(id) }
    for branch in transaction.branches {
      let peers = writers.filter { $0 != branch.participant }
      effects.send(.prepare(id, branch, peers: peers), to: branch.participant)
    }
    effects.setTimer(.votes(id), after: policy.voteTimeout)
  }

  mutating func receive(
    _ vote: Vote, _ id: TransactionID, _ from: NodeID,
    _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    guard collecting[id] != nil else { return }  // already decided; in-doubt nodes will inquire
    collecting[id]?.votes[from] = vote
    if vote == .no {
      decide(id, .aborted, &effects)
    } else if let votes = collecting[id], votes.votes.count == votes.participants.count {
      decide(id, .committed, &effects)
    }
  }

  /// Ends the prepare phase. The forced commit record is the commit point. An abort writes no
  /// record, because a transaction without a record is presumed aborted.
  mutating func decide(
    _ id: TransactionID, _ outcome: TransactionOutcome,
    _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    guard let votes = collecting.removeValue(forKey: id) else { return }
    effects.cancelTimer(.votes(id))
    let interested = votes.participants.filter {
      votes.votes[$0] != .no && votes.votes[$0] != .readOnly
    }
    guard outcome == .committed else {
      for participant in interested { effects.send(.decide(id, .aborted), to: participant) }
      effects.respond(.aborted, to: id.request)
      return
    }
    if interested.isEmpty {
      effects.respond(.committed, to: id.request)
      return
    }
    if policy.logsDecision { record(.committing(id, interested), &effects) }
    if policy.forcesDecision { effects.sync() }  // the commit point
    effects.respond(.committed, to: id.request)
    unacknowledged[id] = interested
    sendCommit(id, &effects)
  }

  mutating func sendCommit(_ id: TransactionID, _ effects: inout Effects<TwoPhaseCommitNode>) {
    guard let participants = unacknowledged[id] else { return }
    if policy.forcesDecision { effects.sync() }  // the commit record may not be durable yet
    for participant in participants { effects.send(.decide(id, .committed), to: participant) }
    effects.setTimer(.acknowledgements(id), after: policy.resendInterval)
  }

  mutating func acknowledge(
    _ id: TransactionID, _ from: NodeID, _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    unacknowledged[id]?.removeAll { $0 == from }
    guard unacknowledged[id]?.isEmpty == true else { return }
    unacknowledged[id] = nil
    effects.cancelTimer(.acknowledgements(id))
    if policy.logsDecision { record(.ended(id), &effects) }
  }

  /// Whether this coordinator can ever tell a participant the outcome of a transaction.
  package func canResolve(_ id: TransactionID) -> Bool {
    policy.logsDecision || remembered.contains(id)
  }

  /// Responds to a participant's inquiry about the outcome. Under presumed abort, a transaction
  /// that is neither collecting votes nor committed was aborted or never existed.
  func answer(
    _ id: TransactionID, _ from: NodeID, _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    guard collecting[id] == nil, canResolve(id) else { return }
    let outcome = unacknowledged[id] == nil ? TransactionOutcome.aborted : .committed
    if outcome == .committed && policy.forcesDecision { effects.sync() }
    effects.send(.decide(id, outcome), to: from)
  }
}
