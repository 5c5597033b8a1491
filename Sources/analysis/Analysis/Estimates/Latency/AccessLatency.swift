import Quantities
import Synchronization
import SystemModel
import SystemGraph

/// Computes and caches the latency of a single store access, service call or network hop.
final class AccessLatency: Sendable {
  let distances: Distances
  let assumed: AssumedValues
  /// The maximum offset between two clocks, or `nil` if applications cannot rely on any bound.
  let clockMilliseconds: Double?

  private struct AccessKey: Hashable {
    let shape: Int
    let place: Place
    let accessProtocol: AccessProtocol
    let isStatement: Bool
  }

  private struct CommitKey: Hashable {
    let shape: StoreShape
    let nodes: [StoreShape.Node]
    let leader: StoreShape.Node
  }

  private struct HopKey: Hashable {
    let from: Place
    let to: Place
  }

  let table = LatencyTermCache()
  private let accesses = Mutex<[AccessKey: LatencyTerm?]>([:])
  private let commits = Mutex<[CommitKey: LatencyTerm?]>([:])
  private let hops = Mutex<[HopKey: LatencyTerm]>([:])

  init(distances: Distances, assumed: AssumedValues, clockMilliseconds: Double?) {
    self.distances = distances
    self.assumed = assumed
    self.clockMilliseconds = clockMilliseconds
  }

  // MARK: Building blocks

  /// Returns the latency of a round trip between nodes in two locations.
  func hop(_ from: Place, _ to: Place) -> LatencyTerm {
    let key = HopKey(from: from, to: to)
    if let known = hops.withLock({ $0[key] }) { return known }
    let trip = distances.expected(from, to)
    let part = table.part(trip.model, keys: keys(of: trip, from, to))
    hops.withLock { $0[key] = part }
    return part
  }

  private func keys(of trip: Distances.RoundTrip, _ a: Place, _ b: Place) -> AssumedKeySet {
    let isNear = a.region == b.region
    switch trip.origin {
    case .stated, .published:
      return trip.isSpreadAssumed
        ? AssumedKeySet([isNear ? .crossZoneJitter : .crossRegionJitter]) : AssumedKeySet()
    case .greatCircle: return AssumedKeySet([.pathFactor, .crossRegionJitter])
    case .assumed:
      if !isNear { return AssumedKeySet([.crossRegion, .crossRegionJitter]) }
      return distances.areColocated(a, b)
        ? AssumedKeySet([.sameZone, .sameZoneJitter])
        : AssumedKeySet([.crossZone, .crossZoneJitter])
    }
  }

  /// Returns a latency distribution with the assumed median for `key` and the assumed tail latency.
  private func typical(_ key: AssumedValues.Key, isInMemory: Bool = false) -> LatencyTerm {
    let median = assumed.median(key, isInMemory: isInMemory)
    let tail = max(1, assumed[.tailFactor])
    return table.part(
      .percentiles([
        .init(quantile: 0.5, milliseconds: median),
        .init(quantile: 0.99, milliseconds: median * tail),
      ]), keys: AssumedKeySet([isInMemory ? .storeTime : key, .tailFactor]))
  }

  private func stated(_ model: DelayModel?, else key: AssumedValues.Key, isInMemory: Bool = false)
    -> LatencyTerm
  {
    model.map(specified) ?? typical(key, isInMemory: isInMemory)
  }

  /// Returns the latency for a duration in the spec. If the spec gives only one percentile, the
  /// tail of the distribution is assumed.
  func specified(_ model: DelayModel) -> LatencyTerm {
    part(model, tail: assumed[.tailFactor], keys: AssumedKeySet([.tailFactor]))
  }

  /// Returns the specified latency distribution. If only a high percentile is given, the median is
  /// derived from the assumed p99-to-median ratio.
  private func part(_ model: DelayModel, tail: Double, keys: AssumedKeySet) -> LatencyTerm {
    model.addingMedian(tail: tail).map { table.part($0, keys: keys) } ?? table.part(model)
  }

  /// The processing time of the service that runs an operation.
  func work(of service: ServiceShape, on route: Route) -> LatencyTerm {
    stated(service.latency, else: .serviceTime, isInMemory: route.isInMemory)
  }

  /// Returns the latency of a service call, which is the round trip plus the response time.
  func call(_ service: ServiceShape, from place: Place) -> LatencyTerm {
    if service.isExternal {
      // The specified latency is measured by callers, so it already includes the network.
      let tail = assumed[.externalTail] / max(assumed[.externalTime], 1e-9)
      if let model = service.latency {
        return part(model, tail: tail, keys: AssumedKeySet([.externalTime, .externalTail]))
      }
      let median = assumed.milliseconds(.externalTime)
      let own = table.part(
        .percentiles([
          .init(quantile: 0.5, milliseconds: median),
          .init(quantile: 0.99, milliseconds: max(median, assumed.milliseconds(.externalTail))),
        ]), keys: AssumedKeySet([.externalTime, .externalTail]))
      guard let near = nearest(service.places, to: place) else { return own }
      return table.sum(hop(place, near), own)
    }
    let own = stated(service.latency, else: .serviceTime)
    guard let near = nearest(service.places, to: place) else { return own }
    return table.sum(hop(place, near), own)
  }

  /// The time to flush a write to stable storage.
  func flush(_ shape: StoreShape?) -> LatencyTerm {
    if let shape, !shape.isFlushedEachWrite { return .zero }
    return stated(shape?.flushTime, else: .flush)
  }

  func nearest(_ places: [Place], to place: Place) -> Place? {
    var best: (place: Place, time: Double)?
    for other in places {
      let time = distances.expected(place, other).milliseconds
      if best.map({ time < $0.time }) ?? true { best = (other, time) }
    }
    return best?.place
  }

  // MARK: Accesses

  /// Returns the latency of one read or write that is sent to a store from a given location.
  ///
  /// - Parameters:
  ///   - isStatement: Whether the write is only sent to the leader and is committed later.
  /// - Returns: The latency, or `nil` if the protocol needs a leader that the store lacks or more
  ///   nodes than the store has.
  func access(
    _ index: Int, _ shape: StoreShape, from place: Place, _ accessProtocol: AccessProtocol,
    isStatement: Bool = false
  ) -> LatencyTerm? {
    let key = AccessKey(
      shape: index, place: place, accessProtocol: accessProtocol, isStatement: isStatement)
    if let known = accesses.withLock({ $0[key] }) { return known }
    let part = compute(shape, from: place, accessProtocol, isStatement)
    accesses.withLock { $0[key] = part }
    return part
  }

  private func compute(
    _ shape: StoreShape, from place: Place, _ accessProtocol: AccessProtocol, _ isStatement: Bool
  ) -> LatencyTerm? {
    if accessProtocol == shape.access.write.accessProtocol, !shape.access.write.isAwaited {
      return .zero
    }
    guard var nodes = instance(shape, near: place) else { return nil }
    if let leader = leader(shape, nodes, near: place),
      accessProtocol.isWrite || accessProtocol == .confirmedRead
    {
      nodes = quorumMembers(shape, nodes, with: leader)
    }
    var time = stated(
      accessProtocol.isWrite ? shape.write : shape.read,
      else: shape.isObjectStore ? .objectTime : .storeTime, isInMemory: shape.isInMemory)
    if isStatement, accessProtocol != .localWrite, accessProtocol != .quorumWrite {
      guard let leader = leader(shape, nodes, near: place) else { return nil }
      return table.sum(hop(place, leader.place), time)
    }
    if accessProtocol.isWrite, let delay = shape.access.write.batchingDelay {
      time = table.sum(time, table.part(.constant(milliseconds: delay.inMilliseconds)))
    }
    switch accessProtocol {
    case .followerRead:
      guard let near = nearest(nodes.filter(\.holdsData).map(\.place), to: place) else {
        return nil
      }
      return table.sum(hop(place, near), time)
    case .leaderRead, .leaseRead:
      guard let leader = leader(shape, nodes, near: place) else { return nil }
      return table.sum(hop(place, leader.place), time)
    case .confirmedRead:
      // If a ledger orders its reads in blocks, a read waits for its block, as a write does.
      if shape.blockMilliseconds != nil { return ordered(shape, nodes, from: place, time) }
      guard let leader = leader(shape, nodes, near: place),
        let confirmed = round(
          shape, nodes, from: leader,
          needed: quorum(shape, nodes, stated: shape.access.read.quorum.answers) - 1, .zero)
      else { return nil }
      return table.sum(hop(place, leader.place), confirmed, time)
    case .leaderOnly:
      guard let leader = leader(shape, nodes, near: place) else { return nil }
      return table.sum(hop(place, leader.place), time, flush(shape))
    case .leaderCommit:
      return ordered(shape, nodes, from: place, time, held: shape.access.write.minimumDelay)
    case .commitWait:
      guard let leader = leader(shape, nodes, near: place),
        let commit = commit(shape, nodes, leader), let clockMilliseconds
      else { return nil }
      let waited = TransactionLatency.commitWait(
        clientToLeader: .zero, replication: commit.latency,
        uncertainty: .init(constantMilliseconds: clockMilliseconds / 2))
      return table.sum(
        hop(place, leader.place), time, LatencyTerm(latency: waited.coarsened(), keys: commit.keys))
    case .localWrite:
      guard let near = nearest(nodes.filter(\.holdsData).map(\.place), to: place) else {
        return nil
      }
      // In a leader-based or quorum store, assume that only the nearest replica has to acknowledge
      // a local write.
      let isAlone = shape.scheme.tolerance == .quorum || shape.scheme.hasLeader
      let write = shape.access.write
      let copies = min(
        shape.scheme.copies ?? .max, nodes.count { shape.isConsensus ? $0.votes : $0.holdsData })
      let others = isAlone ? 0 : (write.waitsForAll ? copies : write.quorum.answers(of: copies)) - 1
      guard others > 0, let origin = nodes.first(where: { $0.place == near }) else {
        return table.sum(hop(place, near), time, flush(shape))
      }
      guard let rest = round(shape, nodes, from: origin, needed: others, flush(shape)) else {
        return nil
      }
      return table.sum(hop(place, near), time, flush(shape), rest)
    case .quorumRead:
      let own = shape.access.read
      return quorum(
        shape, nodes, from: place, own.accessProtocol == accessProtocol ? own.quorum : nil, time)
    case .quorumWrite:
      let own = shape.access.write
      return quorum(
        shape, nodes, from: place, own.accessProtocol == accessProtocol ? own.quorum : nil,
        table.sum(time, flush(shape)))
    }
  }

  /// Returns the nodes of the nearest instance if the store has one instance per region or zone.
  private func instance(_ shape: StoreShape, near place: Place) -> [StoreShape.Node]? {
    let all = shape.instances
    guard all.count > 1, let near = nearest(shape.nodes.map(\.place), to: place) else {
      return all.first
    }
    return all.first { $0.contains { $0.place == near } }
  }

  /// Returns the leader node. If items have home regions, returns the leader for the items that are
  /// local to `place`.
  private func leader(_ shape: StoreShape, _ nodes: [StoreShape.Node], near place: Place)
    -> StoreShape.Node?
  {
    let able = nodes.filter { $0.votes && $0.holdsData }
    if shape.isHomed, let near = nearest(able.map(\.place), to: place) {
      return able.first { $0.place == near }
    }
    return nodes.first(where: \.leads) ?? able.first
  }

  /// The nodes that can form a quorum for the leader's writes.
  private func quorumMembers(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], with leader: StoreShape.Node
  ) -> [StoreShape.Node] {
    shape.hasHomeRegionQuorum ? nodes.filter { $0.place.region == leader.place.region } : nodes
  }

  /// Returns the size of a majority: more than half of an item's replicas, or more than two thirds
  /// if the store tolerates Byzantine faults.
  private func majority(_ shape: StoreShape, _ nodes: [StoreShape.Node]) -> Int {
    let copies = min(shape.scheme.copies ?? .max, nodes.filter(\.votes).count)
    return shape.scheme.tolerance == .byzantine ? copies - (copies - 1) / 3 : copies / 2 + 1
  }

  /// Returns the quorum size for latency estimates. A majority is used instead of `stated` if the
  /// store tolerates Byzantine faults, or if `stated` is `nil` or 1 (which guarantees nothing).
  private func quorum(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], stated: Int?
  ) -> Int {
    let majority = majority(shape, nodes)
    guard shape.scheme.tolerance != .byzantine, let stated, stated > 1 else { return majority }
    // A quorum can be smaller than a majority if the election quorum is correspondingly larger.
    return min(
      shape.isConsensus ? stated : max(stated, majority),
      min(shape.scheme.copies ?? .max, nodes.filter(\.votes).count))
  }

  /// Returns the latency of a request that the leader orders. If leadership rotates, each block
  /// proposer orders requests in turn.
  private func ordered(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], from place: Place, _ time: LatencyTerm,
    held: Duration? = nil
  ) -> LatencyTerm? {
    let least = held.map { [table.part(.constant(milliseconds: $0.inMilliseconds))] } ?? []
    func led(by leader: StoreShape.Node) -> LatencyTerm? {
      commit(shape, nodes, leader).map {
        table.sum(hop(place, leader.place), time, table.slowest([$0] + least))
      }
    }
    guard shape.isRotating else { return leader(shape, nodes, near: place).flatMap(led) }
    // To save time in a large cluster, evaluate one leader per region and reuse its latency.
    let leaders = nodes.filter(\.leadsShard)
    let groups = leaders.count > 12 ? leaders.groups(by: \.place.region) : leaders.map { [$0] }
    return table.mixture(
      groups.flatMap { Array(repeating: led(by: $0[0]), count: $0.count) }.compactMap(\.self))
  }

  /// Returns the time until a write is stored on the leader and enough other replicas. It is the
  /// same for every client.
  private func commit(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], _ leader: StoreShape.Node
  ) -> LatencyTerm? {
    let key = CommitKey(shape: shape, nodes: nodes, leader: leader)
    if let known = commits.withLock({ $0[key] }) { return known }
    let part = computeCommit(shape, nodes, leader)
    commits.withLock { $0[key] = part }
    return part
  }

  private func computeCommit(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], _ leader: StoreShape.Node
  ) -> LatencyTerm? {
    let quorum =
      shape.isConsensus
      ? self.quorum(shape, nodes, stated: shape.scheme.writeQuorum)
      : shape.access.write.waitsForAll
        ? shape.scheme.copies ?? nodes.count
        : max(2, shape.scheme.writeQuorum ?? majority(shape, nodes))
    let flush = flush(shape)
    guard shape.isConsensus else {
      // A primary writes its own log first and then waits for its standbys. Cap the quorum at the
      // listed nodes, because the spec may omit a managed store's replicas.
      let others = min(quorum, nodes.filter(\.holdsData).count) - 1
      guard let rest = round(shape, nodes, from: leader, needed: others, flush) else { return nil }
      return table.sum(flush, rest)
    }
    let commits = replicaSets(shape, nodes, with: leader).compactMap { copies -> LatencyTerm? in
      var others = copies
      if let own = others.firstIndex(of: leader) { others.remove(at: own) }
      // Wait until a quorum of replicas has flushed, counting the leader (Ongaro 2014, §10.2.1).
      let flushed = [flush] + others.map { table.sum(hop(leader.place, $0.place), flush) }
      return table.waiting(for: quorum, of: flushed).map {
        table.sum($0, byzantineOverhead(shape, copies.map(\.place), leader.place, quorum))
      }
    }
    guard let agreed = table.mixture(commits) else { return nil }
    guard let block = shape.blockMilliseconds else { return agreed }
    // The request arrives at a uniformly random time between two blocks.
    return table.sum(
      table.part(.uniform(lowMilliseconds: 0, highMilliseconds: block)), agreed)
  }

  /// The extra time that Byzantine agreement needs beyond one round trip to a quorum.
  private func byzantineOverhead(
    _ shape: StoreShape, _ places: [Place], _ leader: Place, _ quorum: Int
  ) -> LatencyTerm {
    guard shape.scheme.tolerance == .byzantine else { return .zero }
    func trip(_ a: Place, _ b: Place) -> Double { distances.expected(a, b).milliseconds }
    let back = places.map { $0 == leader ? 0 : trip(leader, $0) }.sorted()
    guard quorum > 0, quorum <= back.count,
      let all = ByzantineCommit(among: places, leader: leader, quorum: quorum, trip: trip)?
        .milliseconds
    else { return .zero }
    return table.part(.constant(milliseconds: max(0, all - back[quorum - 1])))
  }

  /// The time until `needed` other nodes have responded to `origin`.
  private func round(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], from origin: StoreShape.Node, needed: Int,
    _ each: LatencyTerm
  ) -> LatencyTerm? {
    guard needed > 0 else { return .zero }
    let rounds = replicaSets(shape, nodes, with: origin).compactMap { copies -> LatencyTerm? in
      var others = copies.filter { shape.isConsensus ? $0.votes : $0.holdsData }
      if let own = others.firstIndex(of: origin) { others.remove(at: own) }
      return table.waiting(
        for: needed, of: others.map { table.sum(hop(origin.place, $0.place), each) })
    }
    return table.mixture(rounds)
  }

  /// Returns the latency of a request to the nearest node, which coordinates one or more quorum
  /// rounds.
  ///
  /// - Parameter own: The configured quorum. If it is `nil`, a majority is used.
  private func quorum(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], from place: Place, _ own: Access.Quorum?,
    _ each: LatencyTerm
  ) -> LatencyTerm? {
    guard let near = nearest(nodes.map(\.place), to: place) else { return nil }
    let most = majority(shape, nodes)
    let quorum = own ?? Access.Quorum(answers: most, least: most)
    let rounds = replicaSets(shape, nodes, with: nil).compactMap { copies -> LatencyTerm? in
      let local = copies.filter { $0.place.region == near.region }
      let counted = quorum.inRegion == nil || local.isEmpty ? copies : local
      var isAsked = false
      let answers = counted.filter(\.holdsData).map { copy -> LatencyTerm in
        // The coordinator reads its own replica without a round trip.
        if copy.place == near, !isAsked {
          isAsked = true
          return each
        }
        return table.sum(hop(near, copy.place), each)
      }
      return table.waiting(for: quorum.answers(of: answers.count), of: answers)
    }
    return table.mixture(rounds).map {
      table.sum([hop(place, near)] + Array(repeating: $0, count: quorum.rounds))
    }
  }

  /// Returns the sets of nodes that can replicate one item. If `member` is given, returns only the
  /// sets that include it.
  private func replicaSets(
    _ shape: StoreShape, _ nodes: [StoreShape.Node], with member: StoreShape.Node?
  ) -> [[StoreShape.Node]] {
    let able = nodes.filter { shape.isConsensus ? $0.votes : $0.holdsData }
    return shape.replicaSets(on: able, at: \.place) { set in member.map { set.contains($0) } ?? true
    }
  }
}

extension DelayModel {
  /// Adds a median to a distribution that has only one high percentile, using `tail` as the ratio
  /// of p99 to median. Returns `nil` for any other distribution.
  func addingMedian(tail: Double) -> DelayModel? {
    guard case .percentiles(let points) = self, points.count == 1, let point = points.first,
      point.quantile > 0.5
    else { return nil }
    // The logarithm of a lognormal quantile is a linear function of the standard normal quantile.
    let share = StandardNormal.quantile(point.quantile) / StandardNormal.quantile(0.99)
    let median = point.milliseconds / Elementary.pow(max(1, tail), share)
    return .percentiles([.init(quantile: 0.5, milliseconds: median), point])
  }
}
