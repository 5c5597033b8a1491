/// A protocol that can be simulated. The raw value is its name in commands and reports.
///
/// Each case documents the roles of the nodes in a ``ProtocolDeployment``.
package enum ProtocolKind: String, Sendable, Hashable, CaseIterable {
  /// Raft. Every node is a voter.
  case raft
  /// Multi-Paxos. Every node is an acceptor.
  case multiPaxos = "multi-paxos"
  /// Multi-Paxos with a write quorum of two nodes and an election quorum of all but one node.
  case flexiblePaxos = "flexible-paxos"
  /// A separate Paxos decree for each write, proposed by the node nearest to the client.
  case singleDecreePaxos = "single-decree-paxos"
  /// Every node is a replica, and clients run on additional nodes.
  case pbft
  /// Chained HotStuff. Every node is a replica.
  case hotStuff = "hotstuff"
  /// Every node is a validator.
  case tendermint
  /// The first node is the primary. It acknowledges writes before its standbys have them.
  case asynchronous = "primary-backup-async"
  /// The primary waits for its standbys to acknowledge each write, but only up to a timeout.
  case semiSynchronous = "primary-backup-semi-sync"
  /// A primary that waits for its standbys indefinitely.
  case synchronous = "primary-backup-sync"
  /// Every node stores data and coordinates requests.
  case leaderlessQuorum = "leaderless-quorum"
  /// Every node accepts writes and replicates them asynchronously.
  case multiLeader = "multi-leader"
  /// The first node is the coordinator, and the rest are participants.
  case twoPhaseCommit = "2pc"
  /// The first node is the orchestrator, and the rest run steps.
  case saga = "saga-orchestration"
  /// The first node starts each saga, and the rest pass it on from step to step.
  case choreography = "saga-choreography"
  /// Sequential steps, run by an orchestrator that persists no progress.
  case stepAfterStep = "step-after-step"
  /// A transactional outbox. The nodes are the service, the broker and the consumer.
  case outbox
  /// An outbox whose relay tails the store's log instead of polling.
  case changeCapture = "change-data-capture"
  /// The row and its event are written separately. The nodes are the same as for `outbox`.
  case dualWrite = "dual-write"
  /// A lock with fencing tokens. The nodes are the lock service, the resource and the holders.
  case fencedLease = "lease-with-token"
  /// A lock without fencing tokens. The nodes are the same as for `fencedLease`.
  case lease
  /// All-to-all heartbeats with a fixed timeout. Every node is a member, and the first one fails.
  case heartbeat
  /// The φ accrual failure detector, which compares the time since the last heartbeat with the
  /// usual interval.
  case phiAccrual = "phi-accrual"
  /// Heartbeat counters that spread by gossip, with a fixed timeout.
  case gossip = "gossip-heartbeat"
  /// The SWIM failure detector, which uses direct probes, indirect probes and suspicion.
  case swim

  /// The kind of service that a protocol provides, which determines its metrics.
  package enum Family: Sendable, Hashable {
    /// Clients read and write registers.
    case replication
    /// Clients run multi-step operations.
    case transaction
    /// Clients commit rows whose events must be published.
    case publication
    /// Clients write under a lock.
    case lock
    /// There are no clients. Members monitor each other.
    case detection
  }

  package var family: Family {
    switch self {
    case .raft, .multiPaxos, .flexiblePaxos, .pbft, .asynchronous, .semiSynchronous, .synchronous,
      .leaderlessQuorum, .multiLeader, .singleDecreePaxos, .hotStuff, .tendermint:
      .replication
    case .twoPhaseCommit, .saga, .choreography, .stepAfterStep: .transaction
    case .outbox, .changeCapture, .dualWrite: .publication
    case .fencedLease, .lease: .lock
    case .heartbeat, .phiAccrual, .gossip, .swim: .detection
    }
  }

  /// Whether the protocol is leaderless or has the first node as leader until a fault occurs. In
  /// both cases, no simulation is needed to find the node that a leader fault should hit.
  var beginsWithFirstNode: Bool {
    family != .lock && ![.raft, .multiPaxos, .flexiblePaxos, .pbft, .hotStuff].contains(self)
  }

  package var isByzantine: Bool { [.pbft, .hotStuff, .tendermint].contains(self) }

  /// Whether every node accepts writes, so that a node's failure affects only that node's clients.
  package var isLeaderless: Bool {
    [.leaderlessQuorum, .multiLeader, .singleDecreePaxos].contains(self)
  }

  /// The minimum number of nodes.
  package var minNodes: Int {
    switch self {
    case .pbft, .hotStuff, .tendermint: 4
    case .outbox, .changeCapture, .dualWrite, .fencedLease, .lease, .swim: 3
    case .twoPhaseCommit, .saga, .stepAfterStep, .heartbeat, .phiAccrual, .flexiblePaxos,
      .choreography, .gossip:
      2
    default: 1
    }
  }

  /// The maximum number of nodes, which is limited because sets of voters are stored in 64-bit
  /// words.
  package static let maxNodes = 60
}

extension ProtocolKind {
  /// Whether the protocol is a form of primary-backup replication.
  package var hasPrimary: Bool { [.asynchronous, .semiSynchronous, .synchronous].contains(self) }
}
