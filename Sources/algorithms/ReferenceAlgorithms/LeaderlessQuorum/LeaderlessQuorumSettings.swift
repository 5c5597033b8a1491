extension LeaderlessQuorum {
  package struct Settings: Sendable {
    /// The total number of nodes. Each one can coordinate requests.
    package var nodes: Int
    /// The number of nodes, starting from node 0, that store data. The rest only coordinate.
    package var stores: Int
    /// N, the replication factor. Key k is stored on node k modulo `stores` and its successors.
    package var replicas: Int
    /// R, the read quorum.
    package var read: Int
    /// W, the write quorum.
    package var write: Int
    /// Whether sloppy quorums are enabled. If so, fallback nodes replace unresponsive replicas,
    /// count toward R and W, and hand off their hints later.
    package var isSloppy = false
    /// PR and PW: the responses that a sloppy quorum needs if no fallback node is left. The
    /// coordinator then substitutes for the other replicas. With `nil`, R and W apply.
    package var minimumRead: Int?
    package var minimumWrite: Int?
    /// When a read repairs stale replicas.
    package var repair = Repair.afterAnswer
    /// How concurrent versions are resolved.
    package var conflict: Siblings.Conflict
    /// How long to wait for a replica before contacting a fallback node.
    package var fallbackTimeout: Nanoseconds = 100_000_000
    package var timeout: Nanoseconds = 500_000_000
    /// The interval between hinted handoff attempts.
    package var handOff: Nanoseconds = 200_000_000
    /// The interval between a node's anti-entropy exchanges; `nil` disables them.
    package var antiEntropy: Nanoseconds?
    /// How a replica applies a read repair.
    package var repairMode = RepairMode.merges

    /// Creates the settings. `nodes` defaults to `replicas`, and `stores` defaults to `nodes`.
    package init(
      replicas: Int, read: Int, write: Int, conflict: Siblings.Conflict, nodes: Int? = nil,
      stores: Int? = nil
    ) {
      self.replicas = replicas
      self.read = read
      self.write = write
      self.conflict = conflict
      self.nodes = nodes ?? replicas
      self.stores = stores ?? nodes ?? replicas
    }

    /// The preference list of a key: its replicas first, then the fallback nodes.
    func preferenceList(of key: Int) -> [NodeID] {
      let first = ((key % stores) + stores) % stores
      return (0..<stores).map { (first + $0) % stores }
    }
  }

  /// When read repair runs.
  package enum Repair: Sendable, Hashable {
    case never
    /// Read repair runs after the response is sent to the client.
    case afterAnswer
    /// Blocking read repair: the client gets its response once R replicas have the returned
    /// versions. If R + W > N, no later read returns older data.
    case beforeAnswer
  }

  /// How a replica applies a read repair.
  package enum RepairMode: Sendable, Hashable {
    /// The replica merges the repair with its own versions.
    case merges
    /// The replica overwrites its own versions. This is incorrect if it has received a newer write
    /// since it responded to the read.
    case overwrites
  }
}
