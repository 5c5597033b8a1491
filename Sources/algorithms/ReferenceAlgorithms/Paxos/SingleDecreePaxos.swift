import Quantities

/// A proposer and acceptor that agrees with its peers on one value, in two round trips.
///
/// There is no leader: the node that receives a request proposes. Competing proposers retry after a
/// random delay. A proposer reports the decision only to its own clients.
///
/// - Source: Lamport, Paxos Made Simple, 2001.
package struct SingleDecreePaxos: Process {
  package enum Message: Sendable, Hashable {
    /// Phase 1a.
    case prepare(Ballot)
    /// Phase 1b, with the last accepted proposal.
    case promise(Ballot, accepted: Proposal?)
    /// Phase 2a.
    case accept(Proposal)
    /// Phase 2b.
    case accepted(Ballot)
    case refused(Ballot, promised: Ballot)
  }

  package struct Proposal: Sendable, Hashable {
    package var ballot: Ballot
    package var value: Int
  }

  package enum Timer: Hashable, Sendable {
    case retry
  }

  /// An acceptor's durable state.
  package struct State: Sendable, Hashable {
    package var promised = Ballot.none
    package var accepted: Proposal?

    package init() {}
  }

  /// The proposed value.
  package typealias Request = Int
  /// The decided value.
  package typealias Response = Int
  package typealias Record = State
  package typealias Disk = State

  private enum Phase: Sendable { case idle, preparing, accepting }

  let id: NodeID
  let nodes: Int
  let quorums: PaxosQuorums
  let omissions: PaxosOmissions
  /// The minimum time before a retry.
  let timeout: Nanoseconds
  private var random: SeededGenerator

  package private(set) var acceptor: State
  package private(set) var decided: Int?

  private var phase = Phase.idle
  private var ballot = Ballot.none
  private var wanted = 0
  private var proposed = 0
  private var clients: [RequestID] = []
  private var answers = NodeGroup()
  private var answerCount = 0
  private var best: Proposal?

  package init(
    id: NodeID, nodes: Int, quorums: PaxosQuorums? = nil, timeout: Nanoseconds = 50_000_000,
    omissions: PaxosOmissions = [], disk: State, seed: UInt64
  ) {
    self.id = id
    self.nodes = nodes
    self.quorums = quorums ?? .majority(of: nodes)
    self.timeout = max(1, timeout)
    self.omissions = omissions
    acceptor = disk
    random = SeededGenerator(seed: seed)
  }

  package mutating func step(
    _ input: Input<SingleDecreePaxos>, at now: LocalTime,
    effects: inout Effects<SingleDecreePaxos>
  ) {
    switch input {
    case .start: break
    case .timer(.retry): if phase != .idle { prepare(&effects) }
    case .request(let value, let client):
      if let decided {
        effects.respond(decided, to: client)
        return
      }
      clients.append(client)
      guard phase == .idle else { return }
      wanted = value
      prepare(&effects)
    case .message(let message, let from): receive(message, from: from, &effects)
    }
  }

  private func follows(_ rule: PaxosRule) -> Bool { !omissions.contains(rule) }

  /// Whether a prepare is this node's own. It is accepted even though its ballot is already
  /// promised, because a proposer promises each ballot before sending it.
  private func isOwn(_ ballot: Ballot, _ from: NodeID) -> Bool {
    from == id || !follows(.ownBallots)
  }

  private mutating func prepare(_ effects: inout Effects<Self>) {
    let round = max(ballot.round, acceptor.promised.round) + 1
    ballot = Ballot(round: round, node: follows(.ownBallots) ? id : 0)
    phase = .preparing
    best = nil
    // Persist the ballot first, so that it is not reused after a restart.
    acceptor.promised = ballot
    effects.persist(acceptor)
    effects.sync()
    begin(&effects, .prepare(ballot))
    effects.setTimer(.retry, after: timeout + Nanoseconds(random.next() % UInt64(timeout)))
  }

  private mutating func begin(_ effects: inout Effects<Self>, _ message: Message) {
    answers = []
    answerCount = 0
    for node in 0..<nodes { effects.send(message, to: node) }
  }

  private mutating func receive(
    _ message: Message, from: NodeID, _ effects: inout Effects<Self>
  ) {
    switch message {
    case .prepare(let ballot):
      guard ballot > acceptor.promised || ballot == acceptor.promised && isOwn(ballot, from) else {
        effects.send(.refused(ballot, promised: acceptor.promised), to: from)
        return
      }
      acceptor.promised = ballot
      answer(.promise(ballot, accepted: acceptor.accepted), to: from, &effects)
    case .accept(let proposal):
      guard proposal.ballot >= acceptor.promised || !follows(.keepPromise) else {
        effects.send(.refused(proposal.ballot, promised: acceptor.promised), to: from)
        return
      }
      acceptor.promised = max(acceptor.promised, proposal.ballot)
      acceptor.accepted = proposal
      answer(.accepted(proposal.ballot), to: from, &effects)
    case .promise(let ballot, let accepted):
      guard phase == .preparing, counts(ballot, from: from) else { return }
      take(accepted)
      if answerCount >= quorums.prepare { propose(&effects) }
    case .accepted(let ballot):
      guard phase == .accepting, counts(ballot, from: from) else { return }
      if answerCount >= quorums.accept { decide(&effects) }
    case .refused(let refused, let promised):
      guard refused == ballot, phase != .idle else { return }
      ballot.round = max(ballot.round, promised.round)
    }
  }

  private mutating func answer(_ message: Message, to node: NodeID, _ effects: inout Effects<Self>)
  {
    effects.persist(acceptor)
    if follows(.syncBeforeAnswer) { effects.sync() }
    effects.send(message, to: node)
  }

  /// Counts a response if it belongs to the current ballot.
  private mutating func counts(_ answered: Ballot, from: NodeID) -> Bool {
    guard answered == ballot || !follows(.answersOfThisBallot) else { return false }
    answers.insert(from)
    answerCount = follows(.distinctAcceptors) ? answers.count : answerCount + 1
    return true
  }

  private mutating func take(_ accepted: Proposal?) {
    guard let accepted, follows(.adoptAccepted) else { return }
    guard let best, follows(.highestBallotWins) else {
      self.best = accepted
      return
    }
    if accepted.ballot > best.ballot { self.best = accepted }
  }

  private mutating func propose(_ effects: inout Effects<Self>) {
    phase = .accepting
    proposed = best?.value ?? wanted
    begin(&effects, .accept(Proposal(ballot: ballot, value: proposed)))
  }

  private mutating func decide(_ effects: inout Effects<Self>) {
    phase = .idle
    decided = proposed
    effects.cancelTimer(.retry)
    for client in clients { effects.respond(proposed, to: client) }
    clients = []
  }

  /// The size in a plain binary encoding, with 8 bytes per number.
  package static func bytes(of message: Message) -> Int {
    switch message {
    case .prepare, .accepted: 16
    case .promise(_, let accepted): accepted == nil ? 16 : 40
    case .accept: 24
    case .refused: 32
    }
  }

  package static func write(_ record: State, to disk: inout State) { disk = record }
}
