/// A protection against an injected fault. A spec can declare a protection, or a finding can
/// recommend it. The raw values match the `remedy` field of rules and scenarios.
enum Protection: String, Sendable {
  // Protections for replication and failover.
  case waitsForCopies = "waits-for-copies"
  case copyBeyondFaults = "copy-beyond-faults"
  case cleanElection = "clean-election"
  case oldLeaderStops = "old-leader-stops"
  case manualFailover = "by-hand"
  case thirdVote = "third-vote"
  case longerWait = "longer-wait"
  case staysInRegion = "stays-in-region"
  case spread
  case quorum
  case byzantineQuorum = "byzantine-quorum"
  // Protections against conflicts between concurrent writes.
  case merge
  case replayedMoves = "replayed-moves"
  case bothKept = "both-kept"
  case singleOwner = "one-home"
  case majorityCheck = "majority-check"
  // Protections against stale reads.
  case readsAtLeader = "reads-at-leader"
  case orderedReads = "ordered-reads"
  case carriedPosition = "carried-position"
  case ownWritesOnTop = "own-writes-on-top"
  case stickyReplica = "one-copy"
  case rejectsWhenPartitioned = "refuses-when-cut-off"
  case reportsAge = "age-told"

  /// A description of the protection that can follow the word "with".
  var words: String {
    switch self {
    case .waitsForCopies: "each write waiting for a second replica"
    case .copyBeyondFaults: "each write waiting for one more replica than the faults to tolerate"
    case .cleanElection: "elections limited to up-to-date replicas"
    case .oldLeaderStops: "the old leader fenced, here by a lease"
    case .manualFailover: "automatic failover disabled"
    case .thirdVote: "a tiebreaker in a third location"
    case .longerWait: "a timeout longer than the partition"
    case .staysInRegion: "automatic failover only within the region"
    case .spread: "the nodes spread over enough locations"
    case .quorum: "writes that need a majority"
    case .byzantineQuorum: "Byzantine fault-tolerant consensus"
    case .merge: "each change stored separately and merged"
    case .replayedMoves: "each move logged and replayed by every replica"
    case .bothKept: "both versions kept"
    case .singleOwner: "a single owner for each item"
    case .majorityCheck: "a conditional write that a majority must accept"
    case .readsAtLeader: "reads from the leader"
    case .orderedReads: "quorum reads"
    case .carriedPosition: "reads that wait for the client's last write"
    case .ownWritesOnTop: "the client's own writes overlaid on what it reads"
    case .stickyReplica: "each client pinned to one replica"
    case .rejectsWhenPartitioned: "a partitioned side that rejects reads"
    case .reportsAge: "stale data labeled with its age"
    }
  }
}
