/// A node of two-phase commit with presumed abort. It coordinates the transactions of its own
/// clients and participates in any transaction in which it has a branch.
///
/// A commit costs 4N messages, 1 forced write at the coordinator and 2 at each participant. An
/// abort needs no forced write at the coordinator and no acknowledgments. A coordinator with no
/// record of a transaction reports it as aborted. An in-doubt participant keeps its locks and
/// queries its coordinator, then the other participants. Any participant that knows the outcome or
/// has not voted resolves the doubt. If all participants have voted yes, they all block.
///
/// Differences from the paper:
/// - There is no tree of subordinates, and no one-phase commit for a single participant.
/// - Participants keep outcomes forever so that they can respond to each other. Garbage collection
///   is not modeled.
/// - Locks are exclusive and acquired at prepare time. A conflict causes a no vote, so no
///   transaction waits for a lock. Executing branches before the prepare phase
///   (`Transaction.worksFirst`) costs time and 2 messages per branch, but changes no data.
///
/// - Source: Mohan, Lindsay & Obermarck, Transaction Management in the R* Distributed Database
///   Management System, ACM TODS 11(4), 1986, section 3; cooperative termination: Bernstein,
///   Hadzilacos & Goodman, Concurrency Control and Recovery in Database Systems, 1987, section 7.4.
package struct TwoPhaseCommitNode: Process {
  /// Configuration options. The defaults give the correct behavior.
  package struct Policy: Sendable {
    /// Whether a participant forces its prepare record to disk before voting yes.
    package var forcesVote = true
    /// Whether the coordinator forces the commit record to disk before announcing it.
    package var forcesDecision = true
    /// Whether the coordinator has a log. Without one, it cannot presume that a transaction from
    /// before its restart has aborted, so the participants stay in doubt.
    package var logsDecision = true
    /// What an in-doubt participant does after its timeout.
    package var inDoubt = InDoubt.cooperativeTermination
    /// How long a coordinator waits for votes.
    package var voteTimeout: Nanoseconds = 300_000_000
    /// The interval at which an unacknowledged commit is resent.
    package var resendInterval: Nanoseconds = 100_000_000
    /// How long an in-doubt participant waits before each inquiry.
    package var doubtTimeout: Nanoseconds = 150_000_000

    package init() {}
  }

  /// What a participant does if it has voted yes and the coordinator is silent.
  package enum InDoubt: Sendable {
    /// Keeps querying the coordinator.
    case askCoordinator
    /// Also queries the other participants (cooperative termination).
    case cooperativeTermination
    /// Aborts unilaterally. This is XA's heuristic decision, which sacrifices atomicity.
    case abortAlone
  }

  package enum Message: Sendable {
    /// Asks a participant to execute its branch and vote. `peers` are the other participants that
    /// write.
    case prepare(TransactionID, Transaction.Branch, peers: [NodeID])
    case vote(TransactionID, Vote)
    case decide(TransactionID, TransactionOutcome)
    /// The commit is on the participant's disk.
    case acknowledge(TransactionID)
    /// Asks the coordinator for the outcome.
    case inquire(TransactionID)
    /// Asks another participant for the outcome.
    case askPeer(TransactionID)
    /// Executes a branch before the prepare phase.
    case work(TransactionID, branch: Int)
    /// Acknowledges `work`.
    case worked(TransactionID, branch: Int)
  }

  package enum Vote: Sendable {
    /// The participant is prepared and can commit or abort, even after a crash.
    case yes
    /// The participant has aborted and discarded the transaction.
    case no
    /// The participant wrote nothing and does not need the outcome.
    case readOnly
  }

  package enum Timer: Hashable, Sendable {
    case votes(TransactionID)
    case acknowledgements(TransactionID)
    case outcome(TransactionID)
  }

  package typealias Request = Transaction
  package typealias Response = TransactionOutcome

  package enum Record: Sendable {
    /// The participant has voted yes.
    case prepared(TransactionID, Prepared)
    /// The participant has applied the outcome.
    case resolved(TransactionID, TransactionOutcome)
    /// The coordinator's commit record. Writing this record is the commit point.
    case committing(TransactionID, [NodeID])
    /// All participants have acknowledged.
    case ended(TransactionID)
  }

  /// A prepared branch, which can still be committed or rolled back.
  package struct Prepared: Sendable {
    package var branch: Transaction.Branch
    /// The other participants that write.
    package var peers: [NodeID]
  }

  /// The durable state that a node recovers at startup.
  package struct Disk: Sendable {
    /// The in-doubt branches.
    package internal(set) var prepared: [TransactionID: Prepared] = [:]
    /// The outcomes applied on this node.
    package internal(set) var outcomes: [TransactionID: TransactionOutcome] = [:]
    package internal(set) var data: [Int: Int] = [:]
    /// Every value that was committed, including those that have been overwritten.
    package internal(set) var committedValues: Set<Int> = []
    /// The commits that are not fully acknowledged, with their participants.
    package internal(set) var committing: [TransactionID: [NodeID]] = [:]

    package init() {}
  }

  let id: NodeID
  let policy: Policy
  /// The durable state, including records that are not yet synced.
  package internal(set) var log: Disk
  /// Transactions that are executing their branches before the prepare phase.
  var working: [TransactionID: Working] = [:]
  /// Transactions that are collecting votes.
  var collecting: [TransactionID: Collecting] = [:]
  /// The participants that have not acknowledged each commit.
  var unacknowledged: [TransactionID: [NodeID]] = [:]
  /// The transactions that a coordinator without a log has prepared since its last start.
  var remembered: Set<TransactionID> = []
  package internal(set) var locks: [Int: Lock] = [:]

  /// A transaction before its prepare phase.
  struct Working: Sendable {
    var transaction: Transaction
    /// The number of finished branches.
    var done = 0
  }

  /// A transaction in its prepare phase.
  struct Collecting: Sendable {
    var participants: [NodeID]
    var votes: [NodeID: Vote] = [:]
  }

  package struct Lock: Sendable {
    package var holder: TransactionID
    /// When the lock was acquired, on the node's clock.
    package var since: LocalTime
  }

  package init(id: NodeID, policy: Policy = Policy(), disk: Disk = Disk()) {
    self.id = id
    self.policy = policy
    log = disk
    unacknowledged = disk.committing
  }

  /// The transactions for which this node voted yes and does not know the outcome.
  package var inDoubt: [TransactionID] { log.prepared.keys.sorted() }

  package mutating func step(
    _ input: Input<TwoPhaseCommitNode>, at now: LocalTime,
    effects: inout Effects<TwoPhaseCommitNode>
  ) {
    switch input {
    case .start: recover(at: now, &effects)
    case .request(let transaction, let id): begin(transaction, id, &effects)
    case .timer(.votes(let id)): abortOnTimeout(id, &effects)
    case .timer(.acknowledgements(let id)): sendCommit(id, &effects)
    case .timer(.outcome(let id)): handleInDoubtTimeout(id, &effects)
    case .message(.prepare(let id, let branch, let peers), let from):
      prepare(id, branch, peers, from, at: now, &effects)
    case .message(.vote(let id, let vote), let from): receive(vote, id, from, &effects)
    case .message(.decide(let id, let outcome), let from):
      resolve(id, outcome, &effects)
      if outcome == .committed && from == id.coordinator {
        effects.send(.acknowledge(id), to: from)
      }
    case .message(.acknowledge(let id), let from): acknowledge(id, from, &effects)
    case .message(.inquire(let id), let from): answer(id, from, &effects)
    case .message(.askPeer(let id), let from): answerPeer(id, from, &effects)
    case .message(.work(let id, let branch), let from):
      effects.send(.worked(id, branch: branch), to: from)
    case .message(.worked(let id, let branch), _): worked(id, branch, &effects)
    }
  }

  package static let messageKinds = [
    "prepare", "vote", "decide", "acknowledge", "inquire", "ask-peer", "work", "worked",
  ]

  package static func kind(of message: Message) -> Int {
    switch message {
    case .prepare: 0
    case .vote: 1
    case .decide: 2
    case .acknowledge: 3
    case .inquire: 4
    case .askPeer: 5
    case .work: 6
    case .worked: 7
    }
  }

  package static func write(_ record: Record, to disk: inout Disk) {
    switch record {
    case .prepared(let id, let prepared): disk.prepared[id] = prepared
    case .resolved(let id, let outcome):
      if outcome == .committed, let branch = disk.prepared[id]?.branch {
        disk.data[branch.key] = branch.value
        if let value = branch.value { disk.committedValues.insert(value) }
      }
      disk.prepared[id] = nil
      disk.outcomes[id] = outcome
    case .committing(let id, let participants): disk.committing[id] = participants
    case .ended(let id): disk.committing[id] = nil
    }
  }

  /// Applies a record in memory and queues it for the disk.
  mutating func record(_ record: Record, _ effects: inout Effects<TwoPhaseCommitNode>) {
    Self.write(record, to: &log)
    effects.persist(record)
  }

  /// Reacquires the locks of prepared branches, asks for their outcomes, and resends commits.
  private mutating func recover(
    at now: LocalTime, _ effects: inout Effects<TwoPhaseCommitNode>
  ) {
    for (id, prepared) in log.prepared.sorted(by: { $0.key < $1.key }) {
      locks[prepared.branch.key] = Lock(holder: id, since: now)
      handleInDoubtTimeout(id, &effects)
    }
    for id in unacknowledged.keys.sorted() { sendCommit(id, &effects) }
  }
}
