/// A Tendermint validator. Each round has a proposal and two all-to-all votes, and the proposer
/// changes with every block and round.
///
/// Differences from the paper:
/// - The paper gossips every message. Here, messages go directly to every validator, and only a
///   stalled validator gossips: it resends its own proposals and votes, and forwards those that it
///   received. Validators that are ahead respond with the decided blocks.
/// - As in CometBFT, a validator persists its own and the received messages before it sends one,
///   and waits for ``Configuration/blockInterval`` after each block. It creates no empty blocks.
/// - Signatures are simulated, and only the node that received a request responds to it.
///
/// - Source: Buchman, Kwon & Milosevic, The latest gossip on BFT consensus, 2018, algorithm 1.
package struct TendermintNode: Process {
  package struct Configuration: Sendable {
    package var validators: Int
    /// How many validators may be Byzantine, f.
    package var faults: Int
    package var quorum: Int
    /// How long a validator waits for the proposal of round 0. It waits a third as long for votes
    /// that disagree. Both timeouts grow with each round.
    package var proposeTimeout: Nanoseconds = 200_000_000
    package var blockInterval: Nanoseconds = 0
    /// The maximum number of commands in one block.
    package var blockSize = Int.max
    /// Whether a locked validator rejects other blocks. Without locks, two rounds can decide
    /// different blocks.
    package var keepsLock = true
    /// Whether a stalled validator forwards the statements of others. Without gossip, a vote that
    /// reached only one validator before its signer failed can lock that validator forever.
    package var gossips = true

    package init(validators: Int, faults: Int) {
      self.validators = validators
      self.faults = faults
      quorum = (validators + faults + 2) / 2
    }

    package func proposer(height: Int, round: Int) -> NodeID { (height + round) % validators }
  }

  package typealias Block = [LedgerCommand]

  package enum Step: Int, Hashable, Sendable { case propose, prevote, precommit }

  /// A proposal or a vote.
  package struct Statement: Hashable, Sendable {
    package var height: Int
    package var round: Int
    package var step: Step
    /// The block, which a vote identifies by its digest; `nil` in a vote for no block.
    package var block: Block?
    /// For a proposal, the round in which a quorum prevoted for the block, or -1.
    package var validRound: Int

    package init(height: Int, round: Int, step: Step, block: Block?, validRound: Int = -1) {
      (self.height, self.round, self.step) = (height, round, step)
      (self.block, self.validRound) = (block, validRound)
    }
  }

  /// A statement with the signatures that a validator has for it.
  package struct SignedStatement: Sendable {
    var statement: Statement
    var signers: NodeGroup
  }

  package enum Message: Sendable {
    case command(LedgerCommand)
    case statement(Statement)
    /// The statements that the sender has received at its height.
    case gossip([SignedStatement])
    /// The sender is stalled at this height.
    case status(height: Int)
    /// Decided blocks from a height on, each with a quorum of precommits as proof.
    case decided([Block], from: Int)
  }

  package enum Timer: Hashable, Sendable {
    case step(Step)
    case blockInterval, resend
  }

  package typealias Request = Int
  /// The operation's position in the log, from 1.
  package typealias Response = Int

  package enum Record: Sendable {
    case signed(Statement)
    case received([SignedStatement])
    case decided(Block)
  }

  package struct Disk: Sendable {
    var blocks: [Block] = []
    /// The validator's own statements at the current height, in order.
    var signed: [Statement] = []
    /// The proposals and votes that justify the validator's round and lock. They are persisted
    /// because no other validator may have them.
    var received: [SignedStatement] = []

    package init() {}
  }

  let id: NodeID
  let configuration: Configuration
  var log: Disk
  package private(set) var executed: [LedgerCommand] = []
  private var executedSet: Set<LedgerCommand> = []
  /// The commands that are not executed yet, in order of arrival.
  private(set) var pool: [LedgerCommand] = []
  /// The statements for this and later heights, in order of arrival.
  var received: [SignedStatement]
  /// The current round, or `nil` until the validator starts on this height.
  var round: Int?
  var roundStep = Step.propose
  var runningTimers: Set<Step> = []
  private var isBetweenBlocks = false
  private var isResending = false

  package init(id: NodeID, configuration: Configuration, disk: Disk = Disk()) {
    self.id = id
    self.configuration = configuration
    log = disk
    received = disk.received
    executed = disk.blocks.joined().filter { executedSet.insert($0).inserted }
    if let last = disk.signed.last { (round, roundStep) = (last.round, last.step) }
  }

  var height: Int { log.blocks.count }
  package var hasWaitingCommands: Bool { !pool.isEmpty }

  package mutating func step(
    _ input: Input<Self>, at now: LocalTime, effects: inout Effects<Self>
  ) {
    switch input {
    case .start, .timer(.resend): resend(&effects)
    case .request(let operation, let request):
      let command = LedgerCommand(origin: id, id: request, operation: operation)
      broadcast(.command(command), &effects)
    case .message(.command(let command), _):
      if !executedSet.contains(command), !pool.contains(command) { pool.append(command) }
    case .message(.statement(let statement), let sender): receive(statement, from: [sender])
    case .message(.gossip(let statements), _):
      for signed in statements { receive(signed.statement, from: signed.signers) }
    case .message(.status(let behind), let sender):
      guard behind < height else { break }
      effects.send(.decided(Array(log.blocks[behind...]), from: behind), to: sender)
    case .message(.decided(let blocks, let first), _):
      guard first <= height else { break }
      for block in blocks.dropFirst(height - first) { decide(block, &effects) }
    case .timer(.blockInterval): isBetweenBlocks = false
    case .timer(.step(let step)): timeOut(step, &effects)
    }
    if round == nil, !isBetweenBlocks, !pool.isEmpty || !received.isEmpty { start(0, &effects) }
    while applyRule(&effects) {}
    if round != nil, !isResending {
      isResending = true
      effects.setTimer(.resend, after: configuration.proposeTimeout)
    }
  }

  private mutating func receive(_ statement: Statement, from signers: NodeGroup) {
    let proposer = configuration.proposer(height: statement.height, round: statement.round)
    guard statement.height >= height, statement.step != .propose || signers == [proposer] else {
      return
    }
    if let index = received.firstIndex(where: { $0.statement == statement }) {
      received[index].signers = received[index].signers.union(signers)
    } else {
      received.append(SignedStatement(statement: statement, signers: signers))
    }
  }

  private mutating func resend(_ effects: inout Effects<Self>) {
    isResending = false
    guard round != nil else { return }
    effects.sync()  // the last statement may not be durable yet
    broadcast(.status(height: height), &effects)
    for command in pool { broadcast(.command(command), &effects) }
    for statement in log.signed { broadcast(.statement(statement), &effects) }
    let current = received.filter { $0.statement.height == height }
    if configuration.gossips, !current.isEmpty { broadcast(.gossip(current), &effects) }
    if roundStep == .propose { startTimer(.propose, &effects) }
  }

  mutating func decide(_ block: Block, _ effects: inout Effects<Self>) {
    record(.decided(block), &effects)
    for command in block where executedSet.insert(command).inserted {
      executed.append(command)
      if command.origin == id { effects.respond(executed.count, to: command.id) }
    }
    pool = pool.filter { !executedSet.contains($0) }
    received = received.filter { $0.statement.height >= height }
    cancelStepTimers(&effects)
    effects.cancelTimer(.resend)
    (round, isResending, isBetweenBlocks) = (nil, false, true)
    effects.setTimer(.blockInterval, after: configuration.blockInterval)
  }

  mutating func record(_ record: Record, _ effects: inout Effects<Self>) {
    Self.write(record, to: &log)
    effects.persist(record)
  }

  /// Sends a message to every validator, including this one.
  func broadcast(_ message: Message, _ effects: inout Effects<Self>) {
    for validator in 0..<configuration.validators { effects.send(message, to: validator) }
  }

  package static func write(_ record: Record, to disk: inout Disk) {
    switch record {
    case .signed(let statement): disk.signed.append(statement)
    case .received(let statements): disk.received = statements
    case .decided(let block):
      disk.blocks.append(block)
      (disk.signed, disk.received) = ([], [])
    }
  }

  package static let messageKinds = ["command", "proposal", "prevote", "precommit", "repair"]

  package static func kind(of message: Message) -> Int {
    switch message {
    case .command: 0
    case .statement(let statement): 1 + statement.step.rawValue
    case .gossip, .status, .decided: 4
    }
  }

  /// The size in a plain binary encoding: 8 bytes per number, 64 per signature and 32 per digest.
  package static func bytes(of message: Message) -> Int {
    switch message {
    case .command: 88
    case .statement(let statement):
      statement.step == .propose ? 88 + 24 * (statement.block?.count ?? 0) : 112
    case .gossip(let statements):
      statements.reduce(0) {
        $0 + bytes(of: .statement($1.statement)) + 64 * ($1.signers.count - 1)
      }
    case .status: 72
    case .decided(let blocks, _): blocks.reduce(8) { $0 + 112 + 24 * $1.count }
    }
  }
}
