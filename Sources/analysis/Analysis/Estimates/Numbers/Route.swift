import Quantities
import SystemGraph
import SystemModel

/// An operation's path through the system. Operations with equal routes have equal estimates.
///
/// Components are numbered from 0 within the route, so that two identically configured stores stay
/// distinct.
struct Route: Hashable, Sendable {
  struct Stage: Hashable, Sendable {
    var reads: [Int] = []
    var calls: [Int] = []
    var writes: [Int] = []
    var milliseconds: Double?
    /// The number of parallel requests to each component that gets more than one.
    var fanOut: [Int: Int] = [:]
    /// The number of sequential requests to each service, for services that are called more than
    /// once.
    var repeats: [Int: Int] = [:]
    /// The fraction of requests that reach each component behind a cache.
    var misses: [Int: Double] = [:]
  }

  /// A component that a health check on the route queries. See `HealthCheckTarget`.
  struct Probe: Hashable, Sendable {
    var component: Int
    var failsOverTooSlowly: Bool
    /// Whether the check belongs to a called service instead of the operation's own service.
    var isDelegated = false
  }

  /// The index in `ShapeTable` of each component on the route.
  var components: [Int] = []
  var clients: [String]
  var service: Int?
  var stages: [Stage] = []
  /// The brokers that the operation waits for when it publishes.
  var publishes: [Int] = []
  /// The brokers whose lost messages do not count, because an outbox or a sweeper can resend them.
  var refilled: [Int] = []
  /// Whether the operation is only an in-memory lookup inside its caller's process.
  var isInProcess = false
  /// Whether the operation calls nothing, and every store that it uses is in memory.
  var isInMemory = false
  /// The stores in which the operation acquires a lock.
  var locks: [Int] = []
  /// The stores in `locks` where the operation waits to acquire a lock on every run. `commitsLock`
  /// is whether acquiring the lock requires a commit.
  var acquired: [Int] = []
  var commitsLock = false
  /// How long a new leader waits for a failed leader's lease to expire.
  var leaseSeconds: Double?
  /// The number of times that the caller runs the operation in sequence.
  var repeats = 1
  /// For each called service that has independently failing endpoints, the maximum number of
  /// endpoints that one request fans out to.
  var endpoints: [Int: Int] = [:]
  /// The fraction of requests that call each service, if the call's cache `hit_ratio` reduces it.
  var callShares: [Int: Double] = [:]
  /// The brokers whose messages trigger the operation.
  var consumes: [Int] = []
  /// The stores and services that the operation can work without.
  var optional: [Int] = []
  /// The transitive dependencies of the route's other components, including the stores that the
  /// called operations read and the services that they call.
  var dependencies: [Int] = []
  /// The components that a required service's health check queries. If one of them is down, every
  /// instance of that service fails the check.
  var probes: [Probe] = []
  /// The stores that a service does not reconnect to after a failover.
  var staleConnections: [Int] = []
  /// The shared stores that have no specified location.
  var unplacedStores: [Int] = []
  /// The managed stores that have no specified location and can only be in the topology's single
  /// region.
  var regionalStores: [Int] = []
  /// For each called service, the routes of the operations that handle the call.
  var handlers: [Int: [Route]] = [:]
  /// The stores that the called operations must write to before they can respond.
  var delegatedWrites: [Int] = []
  /// The specified processing time for one request or message.
  var duration: DelayModel?
  /// Whether the operation waits for work of unknown duration. `omitsComponents` records whether it
  /// depends on unknown components.
  var omitsTime = false
  var omitsComponents = false
  /// The stores from which the operation reads a derived copy of data that originates elsewhere.
  var filled: [Int] = []
  /// The stores whose reads are guaranteed to reflect the last acknowledged write.
  var current: [Int] = []
  /// The locations from which the operation accesses its stores.
  var origins: [Place] = []
  /// The locations at which the data that the operation reads is written, for stores in which any
  /// replica accepts writes. The array is empty if the locations are unknown.
  var writtenAt: [Place] = []
  var target: ReadTarget?
  /// The read protocol for each store that is read at its leader to give read-your-writes.
  var leaderReads: [Int: AccessProtocol] = [:]
  var coordination: StepCoordination?
  /// The time that the operation waits for a call before it uses the fallback.
  var fallbackAfterMilliseconds: Double?

  var stores: [Int] { unique(stages.flatMap { $0.reads + $0.writes }) }
  var readStores: [Int] { unique(stages.flatMap(\.reads)) }
  var writtenStores: [Int] { unique(stages.flatMap(\.writes)) }
  var neededReads: [Int] { readStores.filter { !optional.contains($0) } }
  var neededWrites: [Int] { writtenStores.filter { !optional.contains($0) } }
  var needsUnplacedStore: Bool {
    (neededReads + neededWrites).contains(where: unplacedStores.contains)
  }
  var calls: [Int] { unique(stages.flatMap(\.calls)) }
  var neededCalls: [Int] { calls.filter { !optional.contains($0) } }

  /// Adds the components that a called operation needs in order to respond.
  ///
  /// - Parameters:
  ///   - others: The components of `handler`, in the order of that route.
  ///   - nodes: The components of this route, in route order.
  mutating func depend(
    on handler: Route, of others: [ComponentNode], adding nodes: inout [ComponentNode]
  ) {
    func local(_ index: Int) -> Int {
      if let known = nodes.firstIndex(where: { $0 === others[index] }) { return known }
      nodes.append(others[index])
      components.append(handler.components[index])
      return nodes.count - 1
    }
    let written = handler.neededWrites + handler.publishes + handler.locks + handler.delegatedWrites
    let asked =
      handler.neededReads + handler.neededCalls + handler.dependencies
    let (writes, needs) = (written.map(local), asked.filter { !written.contains($0) }.map(local))
    delegatedWrites = unique(delegatedWrites + writes)
    dependencies = unique(dependencies + needs.filter { $0 != service })
    let stale = handler.staleConnections.filter((written + asked).contains)
    staleConnections = unique(staleConnections + stale.map(local))
    for var probe in handler.probes {
      probe.component = local(probe.component)
      probe.isDelegated = true
      if !probes.contains(probe) { probes.append(probe) }
    }
    for index in asked {
      guard let count = handler.endpoints[index], case let own = local(index) else { continue }
      endpoints[own] = max(endpoints[own] ?? 1, count)
    }
    if handler.omitsComponents { omitsComponents = true }
  }
}
