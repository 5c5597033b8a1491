/// A replica of chained HotStuff. Each view has one proposal and one round of votes, which go to the
/// leader of the next view: 2(n − 1) messages. A block commits once it starts a chain of three
/// certified blocks with consecutive views.
///
/// Differences from the paper:
/// - Blocks carry view numbers instead of being separated by dummy blocks.
/// - A leader serves four views. With one view each, a commit needs four correct leaders in a row,
///   which a group of four cannot provide after a crash.
/// - The paper leaves the pacemaker open. Here, a replica that times out broadcasts the view that it
///   wants, f + 1 such messages pull other replicas along, and the timeout doubles.
/// - An idle replica proposes nothing and runs no timer.
/// - Votes and blocks are durable before a vote is sent, so a restart is not a Byzantine fault.
/// - Only the node that received a request responds to it.
///
/// - Source: Yin, Malkhi, Reiter, Golan Gueta & Abraham, HotStuff, PODC 2019, sections 5 and 6.
package struct HotStuffNode: Process {
  package struct Configuration: Sendable {
    package var replicas: Int
    /// How many replicas may be Byzantine, f.
    package var faults: Int
    package var quorum: Int
    /// The number of consecutive certified blocks needed to commit the first. Fewer than three is
    /// unsafe.
    package var commitChain = 3
    /// The maximum number of commands in one block.
    package var blockSize = Int.max
    /// A rule that a test disables.
    package var omission: HotStuffRule?
    package var viewTimeout: Nanoseconds = 200_000_000

    package init(replicas: Int, faults: Int) {
      self.replicas = replicas
      self.faults = faults
      quorum = (replicas + faults + 2) / 2
    }

    package func leader(of view: Int) -> NodeID { view / Self.viewsPerLeader % replicas }

    static let viewsPerLeader = 4
  }

  package enum Message: Sendable {
    case command(LedgerCommand)
    case proposal(HotStuffBlock)
    case vote(view: Int, block: UInt64)
    /// The view that the sender wants, its highest certificate and its last committed view.
    case newView(Int, HotStuffCertificate, committed: Int)
    case fetch(block: UInt64, above: Int)
    case chain([HotStuffBlock], HotStuffCertificate)
  }

  package enum Timer: Hashable, Sendable {
    case view
  }

  package typealias Request = Int
  /// The operation's position in the log, from 1.
  package typealias Response = Int

  package enum Record: Sendable {
    case block(HotStuffBlock)
    case voted(Int, locked: HotStuffCertificate, high: HotStuffCertificate)
  }

  package struct Disk: Sendable {
    var blocks: [HotStuffBlock] = []
    var votedView = 0
    var locked = HotStuffCertificate.genesis
    var high = HotStuffCertificate.genesis

    package init() {}
  }

  let id: NodeID
  let configuration: Configuration
  package internal(set) var view: Int
  var votedView: Int
  var locked: HotStuffCertificate
  var high: HotStuffCertificate
  var blocks: [UInt64: HotStuffBlock]
  var committedBlock = HotStuffBlock.genesis
  /// The certificate that committed `committedBlock`.
  var commitProof = HotStuffCertificate.genesis
  package internal(set) var executed: [LedgerCommand] = []
  var executedSet: Set<LedgerCommand> = []
  /// The commands that are not executed yet, in order of arrival.
  var pool: [LedgerCommand] = []
  var votes: [HotStuffCertificate: Set<NodeID>] = [:]
  var newViews: [Int: Set<NodeID>] = [:]
  /// Proposals whose parent is missing.
  var orphans: [HotStuffBlock] = []
  private var proposedView = 0
  /// Whether this replica must propose even without pending commands, because only it has a
  /// certificate that other replicas may need to commit a block.
  var owesProposal = false
  var attempts = 0
  private var requestedView = 0
  private var isTiming = false

  package init(id: NodeID, configuration: Configuration, disk: Disk = Disk()) {
    self.id = id
    self.configuration = configuration
    votedView = disk.votedView
    locked = disk.locked
    high = disk.high
    view = max(disk.votedView, disk.high.view) + 1
    blocks = [HotStuffBlock.genesis.digest: .genesis]
    var discarded = Effects<HotStuffNode>()
    for block in disk.blocks {
      blocks[block.digest] = block
      apply(block.justify, &discarded)
    }
    apply(high, &discarded)
  }

  package var hasWaitingCommands: Bool { !pool.isEmpty }

  package mutating func step(
    _ input: Input<HotStuffNode>, at now: LocalTime, effects: inout Effects<HotStuffNode>
  ) {
    switch input {
    case .start: break
    case .request(let operation, let id):
      let command = LedgerCommand(origin: self.id, id: id, operation: operation)
      broadcast(.command(command), toSelf: false, &effects)
      add(command)
    case .timer:
      isTiming = false
      attempts += 1
      for command in pool { broadcast(.command(command), toSelf: false, &effects) }
      requestView(to: viewAfterTimeout, &effects)
    case .message(.command(let command), _): add(command)
    case .message(.proposal(let block), let from):
      if from == configuration.leader(of: block.view) { receive(block, &effects) }
    case .message(.vote(let view, let block), let from):
      receiveVote(HotStuffCertificate(view: view, block: block), from, &effects)
    case .message(.newView(let view, let certificate, let committed), let from):
      if from != id { sendMissingBlocks(from, certificate, committed: committed, &effects) }
      receiveNewView(view, certificate, from, &effects)
    case .message(.fetch(let block, let view), let from):
      let chain = chain(to: block, above: view)
      if !chain.isEmpty { effects.send(.chain(chain, high), to: from) }
    case .message(.chain(let chain, let certificate), _): receive(chain, certificate, &effects)
    }
    propose(&effects)
    updateTimer(&effects)
  }

  package static let messageKinds = ["command", "proposal", "vote", "new-view", "repair"]

  package static func kind(of message: Message) -> Int {
    switch message {
    case .command: 0
    case .proposal: 1
    case .vote: 2
    case .newView: 3
    case .fetch, .chain: 4
    }
  }

  /// The size in a plain binary encoding: 8 bytes per number, 64 per signature and 32 per digest.
  package static func bytes(of message: Message) -> Int {
    let (signature, certificate) = (64, 104)
    func size(_ block: HotStuffBlock) -> Int { 8 + certificate + 24 * block.commands.count }
    return switch message {
    case .command: signature + 24
    case .proposal(let block): signature + size(block)
    case .vote, .fetch: signature + 40
    case .newView: signature + 16 + certificate
    case .chain(let blocks, _): blocks.reduce(certificate) { $0 + size($1) }
    }
  }

  package static func write(_ record: Record, to disk: inout Disk) {
    switch record {
    case .block(let block): disk.blocks.append(block)
    case .voted(let view, let locked, let high):
      disk.votedView = view
      disk.locked = locked
      disk.high = high
    }
  }

  private mutating func add(_ command: LedgerCommand) {
    if !executedSet.contains(command) && !pool.contains(command) { pool.append(command) }
  }

  var hasOpenWork: Bool {
    !pool.isEmpty
      || chain(to: high.block, above: committedBlock.view).contains { !$0.commands.isEmpty }
  }

  private mutating func updateTimer(_ effects: inout Effects<HotStuffNode>) {
    if !hasOpenWork {
      isTiming = false
      effects.cancelTimer(.view)
    } else if !isTiming {
      isTiming = true
      effects.setTimer(.view, after: configuration.viewTimeout << min(attempts, 6))
    }
  }

  /// The view to request after a timeout, normally the next leader's first. A replica repeats its
  /// current request until a quorum has caught up, or it could stay ahead of the others forever.
  private var viewAfterTimeout: Int {
    let arrived = Set(newViews.values.joined()).count
    if requestedView == view, arrived < configuration.quorum { return view }
    return (view / Configuration.viewsPerLeader + 1) * Configuration.viewsPerLeader
  }

  private mutating func requestView(to next: Int, _ effects: inout Effects<HotStuffNode>) {
    enter(next)
    requestedView = next
    broadcast(.newView(next, high, committed: committedBlock.view), &effects)
    fetchMissing(&effects)
  }

  mutating func enter(_ next: Int) {
    guard next > view else { return }
    view = next
    isTiming = false
    newViews = newViews.filter { $0.key >= next }
    votes = votes.filter { $0.key.view >= next - 1 }
  }

  private func sendMissingBlocks(
    _ node: NodeID, _ certificate: HotStuffCertificate, committed: Int,
    _ effects: inout Effects<HotStuffNode>
  ) {
    if committed < committedBlock.view {
      let chain = chain(to: commitProof.block, above: committed)
      effects.send(.chain(chain, commitProof), to: node)
    }
    if certificate.view < high.view {
      effects.send(.chain(chain(to: high.block, above: certificate.view), high), to: node)
    }
  }

  private mutating func receiveNewView(
    _ next: Int, _ certificate: HotStuffCertificate, _ from: NodeID,
    _ effects: inout Effects<HotStuffNode>
  ) {
    raise(certificate, &effects)
    guard next >= view else { return }
    newViews[next, default: []].insert(from)
    let later = newViews.filter { $0.key > view }
    if Set(later.values.flatMap { $0 }).count > configuration.faults, let first = later.keys.min() {
      requestView(to: first, &effects)
    }
  }

  /// Proposes once per view, after the previous view's certificate or a quorum of view changes.
  private mutating func propose(_ effects: inout Effects<HotStuffNode>) {
    guard configuration.leader(of: view) == id, proposedView < view,
      high.view == view - 1 || newViews[view, default: []].count >= configuration.quorum,
      hasOpenWork || owesProposal
    else { return }
    proposedView = view
    owesProposal = false
    let underway = Set(
      chain(to: high.block, above: committedBlock.view).flatMap(\.commands))
    broadcast(
      .proposal(
        HotStuffBlock(
          view: view, justify: high,
          commands: Array(pool.filter { !underway.contains($0) }.prefix(configuration.blockSize)))),
      &effects)
  }

  func broadcast(
    _ message: Message, toSelf: Bool = true, _ effects: inout Effects<HotStuffNode>
  ) {
    for replica in 0..<configuration.replicas where toSelf || replica != id {
      effects.send(message, to: replica)
    }
  }
}
