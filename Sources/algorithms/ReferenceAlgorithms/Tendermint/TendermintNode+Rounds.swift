/// The rules of algorithm 1 in the paper.
extension TendermintNode {
  /// This validator's lock: its last precommit for a block. It is durable, so it survives a
  /// restart.
  private var lock: Statement? { log.signed.last { $0.step == .precommit && $0.block != nil } }

  /// Returns the votes of the given step that a quorum has signed at the current height.
  private func agreed(_ step: Step) -> [Statement] {
    received.filter {
      $0.statement.step == step && $0.statement.height == height
        && $0.signers.count >= configuration.quorum
    }.map(\.statement)
  }

  private func senders(where matches: (Statement) -> Bool) -> Int {
    received.reduce(NodeGroup()) {
      $1.statement.height == height && matches($1.statement) ? $0.union($1.signers) : $0
    }.count
  }

  mutating func start(_ next: Int, _ effects: inout Effects<Self>) {
    cancelStepTimers(&effects)
    (round, roundStep) = (next, .propose)
    startTimer(.propose, &effects)
    guard configuration.proposer(height: height, round: next) == id else { return }
    let valid = agreed(.prevote).filter { $0.block != nil && $0.round < next }
      .max { $0.round < $1.round }
    let block = valid?.block ?? Array(pool.prefix(configuration.blockSize))
    sign(.propose, block, validRound: valid?.round ?? -1, &effects)
  }

  /// Applies the first rule whose condition holds, and returns whether there was one.
  mutating func applyRule(_ effects: inout Effects<Self>) -> Bool {
    if let block = agreed(.precommit).compactMap(\.block).first {
      decide(block, &effects)
      return true
    }
    guard let round else { return false }
    let later = received.map(\.statement.round).filter { $0 > round }.sorted(by: >)
    if let next = later.first(where: { r in senders { $0.round == r } > configuration.faults }) {
      start(next, &effects)
      return true
    }
    if roundStep == .propose, let proposal = proposal(in: round) {
      let isFree = lock.map { $0.round <= proposal.validRound || $0.block == proposal.block }
      sign(.prevote, isFree != false || !configuration.keepsLock ? proposal.block : nil, &effects)
      return true
    }
    if roundStep == .prevote, let vote = agreed(.prevote).first(where: { $0.round == round }) {
      sign(.precommit, vote.block, &effects)
      return true
    }
    for step in [Step.prevote, .precommit] where step == .precommit || roundStep == .prevote {
      let count = senders { $0.round == round && $0.step == step }
      if count >= configuration.quorum { startTimer(step, &effects) }
    }
    return false
  }

  /// Returns the round's proposal. A block that is proposed again from an earlier round is valid
  /// only if a quorum prevoted for it in that round.
  private func proposal(in round: Int) -> Statement? {
    received.map(\.statement).first { proposal in
      guard proposal.step == .propose, proposal.height == height, proposal.round == round else {
        return false
      }
      return proposal.validRound < 0
        || proposal.validRound < round
          && agreed(.prevote).contains {
            $0.round == proposal.validRound && $0.block == proposal.block
          }
    }
  }

  mutating func timeOut(_ step: Step, _ effects: inout Effects<Self>) {
    guard let round else { return }
    switch step {
    case .propose: if roundStep == .propose { sign(.prevote, nil, &effects) }
    case .prevote: if roundStep == .prevote { sign(.precommit, nil, &effects) }
    case .precommit: start(round + 1, &effects)
    }
  }

  private mutating func sign(
    _ step: Step, _ block: Block?, validRound: Int = -1, _ effects: inout Effects<Self>
  ) {
    let statement = Statement(
      height: height, round: round ?? 0, step: step, block: block, validRound: validRound)
    roundStep = step
    record(.received(received), &effects)
    record(.signed(statement), &effects)
    effects.sync()
    broadcast(.statement(statement), &effects)
  }

  /// Starts a step's timer, at most once per round.
  mutating func startTimer(_ step: Step, _ effects: inout Effects<Self>) {
    guard runningTimers.insert(step).inserted else { return }
    let first = configuration.proposeTimeout / (step == .propose ? 1 : 3)
    effects.setTimer(.step(step), after: first + first / 2 * Nanoseconds(round ?? 0))
  }

  mutating func cancelStepTimers(_ effects: inout Effects<Self>) {
    for step in [Step.propose, .prevote, .precommit] { effects.cancelTimer(.step(step)) }
    runningTimers = []
  }
}
