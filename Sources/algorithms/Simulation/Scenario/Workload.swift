import Quantities
import ReferenceAlgorithms

/// Generates the client operations for a protocol and interprets its responses.
package protocol Workload: Sendable {
  associatedtype P: Process
  /// An operation, as it is recorded in the history.
  associatedtype Call: Sendable
  /// An operation's result, as it is recorded in the history.
  associatedtype Answer: Sendable

  /// A client's next operation; `nil` if it has no more.
  mutating func next(client: Int, _ random: inout SeededGenerator) -> Call?

  /// Builds the request for an operation.
  ///
  /// - Parameters:
  ///   - client: The client's ID, which identifies its session.
  ///   - number: The client's operation count, starting at 1. A retry uses the same number.
  func request(_ call: Call, client: Int, number: Int) -> P.Request

  func reply(_ response: P.Response, to call: Call) -> Reply<Answer>

  func isRead(_ call: Call) -> Bool
}

extension Workload {
  package func isRead(_ call: Call) -> Bool { false }
}

/// The client's interpretation of a response.
package enum Reply<Answer: Sendable>: Sendable {
  case done(Answer)
  /// The operation had no effect and never will.
  case failed
  /// The operation may have taken effect, and the client gives up.
  case unknown
  /// The client should retry on the given node, or on any other node if `nil`.
  case elsewhere(NodeID?)
}

/// The locations and behavior of the clients in a run.
package struct Clients: Sendable {
  /// The arrival process.
  package enum ArrivalProcess: Sendable, Hashable {
    /// Closed loop: each client sends its next request this long after a response.
    case closed(thinking: Nanoseconds)
    /// Open loop: operations arrive randomly at each site at this mean rate, regardless of latency.
    /// A new client is created whenever all clients at the site are busy.
    case open(perSecond: Double)
  }

  /// The site of each client.
  package var places: [Topology.SiteID]
  package var pace: ArrivalProcess
  /// How long a client waits for a response before it tries another node or gives up.
  package var timeout: Nanoseconds
  /// Whether a client retries after a timeout. This is safe only if the protocol deduplicates by
  /// operation number. Without retries, the outcome is unknown and the client moves on.
  package var retries: Bool
  /// The delay before a retry if the client was not redirected to a specific node.
  package var retryDelay: Nanoseconds
  /// The node that a client contacts first; `nil` for the nearest.
  package var firstNode: NodeID?
  /// The nodes that clients contact; `nil` for all.
  package var nodes: [NodeID]?
  /// Clients send reads to the nearest of these nodes; `nil` sends reads to the same node as
  /// writes.
  package var readers: [NodeID]?
  /// Maps each site whose clients run on a node to that node. Those clients contact no other node.
  package var ownNodes: [Topology.SiteID: NodeID] = [:]
  /// If positive, a request waits for the next multiple of this interval, as for a ledger's block.
  package var batchInterval: Nanoseconds = 0
  /// A period in which open-loop operations arrive at a different rate.
  package var burst: LoadBurst?
  /// How long after invocation a client abandons an operation, regardless of retries; if `nil`,
  /// there is no deadline.
  package var deadline: Nanoseconds?

  package struct LoadBurst: Sendable, Hashable {
    package var from: VirtualTime
    package var to: VirtualTime
    /// Operations per second at each site.
    package var perSecond: Double

    package init(from: VirtualTime, to: VirtualTime, perSecond: Double) {
      self.from = from
      self.to = to
      self.perSecond = perSecond
    }
  }

  package init(
    places: [Topology.SiteID], pace: ArrivalProcess = .closed(thinking: 0),
    timeout: Nanoseconds = 1_000_000_000, retries: Bool = true,
    retryDelay: Nanoseconds = 10_000_000, firstNode: NodeID? = nil, nodes: [NodeID]? = nil,
    deadline: Nanoseconds? = nil
  ) {
    self.places = places
    self.pace = pace
    self.timeout = timeout
    self.retries = retries
    self.retryDelay = retryDelay
    self.firstNode = firstNode
    self.nodes = nodes
    self.deadline = deadline
  }
}
