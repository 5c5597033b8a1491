import SystemModel

/// A store in which some nodes are down or unreachable. This type is the only code that decides
/// whether such a store serves a request and whether it loses data.
package struct StoreUnderFailure {
  /// The extent of a failure. `zone` includes single nodes.
  package enum Extent { case zone, region, power, other }

  let instances: StoreInstances
  /// Returns whether the node at a given index is up.
  let isUp: (Int) -> Bool
  let reaches: (Place, Place) -> Bool
  /// Returns whether the given location is an endpoint of a failed link. A location that is not an
  /// endpoint can reach every location.
  let isPartitionEndpoint: (Place) -> Bool

  package var shape: StoreShape { instances.shape }

  package init(
    _ instances: StoreInstances, isUp: @escaping (Int) -> Bool,
    reaches: @escaping (Place, Place) -> Bool = { _, _ in true },
    isPartitionEndpoint: @escaping (Place) -> Bool = { _ in false }
  ) {
    self.instances = instances
    self.isUp = isUp
    self.reaches = reaches
    self.isPartitionEndpoint = isPartitionEndpoint
  }

  private func sees(_ region: String?, _ node: Int) -> Bool {
    sees(region.map { Place(region: $0) }, node)
  }

  private func sees(_ place: Place?, _ node: Int) -> Bool {
    isUp(node) && (place.map { passes($0, shape.nodes[node].place) } ?? true)
  }

  /// Returns whether messages can pass between two locations. Byzantine protocols relay messages,
  /// so a failed link does not separate two nodes that are connected through other nodes.
  private func passes(_ from: Place, _ to: Place) -> Bool {
    if reaches(from, to) { return true }
    guard shape.scheme.tolerance == .byzantine else { return false }
    var known = [from]
    var left = shape.nodes.indices.filter { isUp($0) }.map { shape.nodes[$0].place }
    while let next = left.firstIndex(where: { place in known.contains { reaches($0, place) } }) {
      let place = left.remove(at: next)
      if reaches(place, to) { return true }
      known.append(place)
    }
    return false
  }

  // MARK: Availability

  /// Returns the outcome of a write that is sent from `region` on behalf of users in the `client`
  /// region.
  package func write(from region: String?, for client: String?) -> StoreOutcome {
    // Clients queue the writes that they cannot send yet.
    if shape.access.hasClientReplicas { return .unaffected }
    return asking(region, for: client, isOwn: shape.ownership == .items) {
      write($0, region, client)
    }
  }

  /// Returns the outcome of a read that is sent from `region` on behalf of users in the `client`
  /// region.
  ///
  /// - Parameter isOwn: Whether the data exists only in the instance where it was written.
  package func read(from region: String?, for client: String?, isOwn: Bool) -> StoreOutcome {
    let answer = asking(region, for: client, isOwn: isOwn) { read($0, region, client) }
    // Clients can read their local data without the store.
    return shape.access.hasClientReplicas && answer.state > .stale
      ? StoreOutcome(state: .stale) : answer
  }

  /// Returns the outcome of a health check, which fails if `region` reaches no working leader. A
  /// store without leaders only has to serve a read.
  package func healthCheck(from region: String?) -> StoreOutcome {
    if shape.access.hasClientReplicas { return .unaffected }
    return asking(region, for: nil, isOwn: false) { instance in
      guard shape.scheme.hasLeader else { return read(instance, region, region) }
      return shape.isConsensus
        ? consensus(instance, region, region) : primary(instance, region, region, isWrite: false)
    }
  }

  /// Returns the outcome of a request. For a store that is deployed per region or zone, the result
  /// combines the outcomes of the instances that own the items. If items have no owner, any
  /// instance can serve the request.
  private func asking(
    _ region: String?, for client: String?, isOwn: Bool,
    _ outcome: (StoreInstances.Instance) -> StoreOutcome
  ) -> StoreOutcome {
    let all = instances.serving(isOwn ? client ?? region : region).map {
      (site: $0.site, outcome: outcome($0.instance))
    }
    guard all.count > 1 else { return all.first?.outcome ?? StoreOutcome(state: .unavailable) }
    guard isOwn else { return all.map(\.outcome).min { $0.state < $1.state } ?? .unaffected }
    var whole = all.map(\.outcome).max { $0.state < $1.state } ?? .unaffected
    let refusing = all.filter { $0.outcome.state == .unavailable }
    if refusing.count < all.count { whole.refusedIn = refusing.map(\.site) }
    return whole
  }

  func write(_ instance: StoreInstances.Instance, _ region: String?, _ client: String?)
    -> StoreOutcome
  {
    if shape.access.write.needsLargerSide, let region {
      let nodes = instance.holders.nodes
      let near = nodes.count { reaches(Place(region: region), shape.nodes[$0].place) }
      if near * 2 <= nodes.count { return StoreOutcome(state: .unavailable) }
    }
    return switch shape.scheme.tolerance {
    case .quorum: quorum(shape.access.write.quorum, instance, region)
    case .majority
    where !shape.scheme.hasLeader && shape.access.write.partitionBehavior == .staysAvailable:
      quorum(shape.access.write.quorum, instance, region)
    case .majority, .byzantine: consensus(instance, region, client)
    case .leaderBased: primary(instance, region, client, isWrite: true)
    }
  }

  private func read(_ instance: StoreInstances.Instance, _ region: String?, _ client: String?)
    -> StoreOutcome
  {
    func led() -> StoreOutcome {
      shape.isConsensus
        ? consensus(instance, region, client) : primary(instance, region, client, isWrite: false)
    }
    let read = shape.access.read
    guard read.method == .followerRead || read.method == .quorumRead else { return led() }
    let found = quorum(read.quorum, instance, region)
    guard read.method == .followerRead, found.recovers == true else { return found }
    if read.partitionBehavior == .refuses { return write(instance, region, client) }
    guard shape.scheme.hasLeader else { return .unaffected }
    // A replica that cannot reach the leader receives no updates.
    guard led().recovers == true else { return StoreOutcome(state: .stale) }
    var outcome = StoreOutcome.unaffected
    if read.avoidsLeader, shape.per == nil {
      let followers = instance.holders.nodes.filter { !shape.nodes[$0].leads }
      outcome.lacksFollower = !followers.isEmpty && !followers.contains(where: isUp)
    }
    return outcome
  }

  /// The number of replicas among `nodes` that a region can reach, for the worst-affected item.
  private func reachableReplicas(
    _ nodes: StoreInstances.Nodes, of copies: Int? = nil, from region: String?
  ) -> Int {
    reachableReplicas(nodes, of: copies, at: region.map { Place(region: $0) })
  }

  private func reachableReplicas(
    _ nodes: StoreInstances.Nodes, of copies: Int? = nil, at place: Place?
  ) -> Int {
    let copies = min(copies ?? shape.scheme.copies ?? nodes.nodes.count, nodes.nodes.count)
    return nodes.survivingReplicas(of: copies) { !sees(place, $0) }
  }

  /// Returns a predicate that tests whether a leader can reach at least `needed` replicas,
  /// including itself.
  private func isBacked(_ nodes: StoreInstances.Nodes, by needed: Int) -> (_ leader: Int) -> Bool {
    ofLeaders { reachableReplicas(nodes, at: $0) >= needed }
  }

  /// Returns a predicate that tests whether a node is up and can reach enough nodes. The predicate
  /// caches its results for nodes with the same connectivity.
  private func ofLeaders(_ hasEnough: @escaping (Place?) -> Bool) -> (_ leader: Int) -> Bool {
    var known: [Place?: Bool] = [:]
    return { leader in
      guard isUp(leader) else { return false }
      let place = shape.nodes[leader].place
      let view = isPartitionEndpoint(place) ? place : nil
      if let known = known[view] { return known }
      let isEnough = hasEnough(view)
      known[view] = isEnough
      return isEnough
    }
  }

  /// Returns a predicate that tests whether a leader can reach enough nodes for a striped write: at
  /// least `needed`, counting the leader itself.
  private func isSpread(_ nodes: StoreInstances.Nodes, over needed: Int)
    -> (_ leader: Int) -> Bool
  {
    ofLeaders { place in nodes.nodes.count { sees(place, $0) } >= needed }
  }

  /// Checks that a quorum is reachable, either overall or within one region if quorums are local.
  private func quorum(
    _ quorum: Access.Quorum, _ instance: StoreInstances.Instance, _ region: String?
  ) -> StoreOutcome {
    func isMet(_ group: StoreInstances.Nodes) -> Bool {
      let copies = min(quorum.inRegion ?? shape.scheme.copies ?? .max, group.capacity)
      return group.nodes.contains { sees(region, $0) }
        && reachableReplicas(group, of: copies, from: region) >= quorum.least(of: copies)
    }
    let own = instance.regions.first { $0.name == region && $0.holders.capacity > 0 }?.holders
    let isServed =
      if quorum.inRegion == nil {
        isMet(instance.holders)
      } else {
        own.map(isMet) ?? instance.regions.contains { isMet($0.holders) }
      }
    return isServed ? .unaffected : StoreOutcome(state: .unavailable)
  }

  /// Returns the leaders of the requested data: the leader of the whole store, the leaders of its
  /// shards, or the leader of one region's items.
  private func leaders(_ instance: StoreInstances.Instance, _ client: String?) -> [Int] {
    guard shape.isHomed, let home = client.flatMap(instances.home) else { return instance.leaders }
    return instance.leaders.filter { shape.nodes[$0].place.region == home }
  }

  /// The voters for the requested data.
  private func voters(_ instance: StoreInstances.Instance, _ client: String?)
    -> StoreInstances.Nodes
  {
    guard shape.hasHomeRegionQuorum, let home = client.flatMap(instances.home) else {
      return instance.voters
    }
    return instance.regions.first { $0.name == home }?.voters ?? instance.voters
  }

  /// Checks whether a leader is reachable and has a quorum. If shards have different leaders, the
  /// worst-affected shard determines the outcome.
  private func consensus(
    _ instance: StoreInstances.Instance, _ region: String?, _ client: String?
  ) -> StoreOutcome {
    let layout = voters(instance, client)
    let voters = layout.nodes
    let copies = min(shape.scheme.copies ?? voters.count, voters.count)
    let (kept, elected) = shape.quorums(of: copies)
    let isBacked = isBacked(layout, by: kept)
    let isElected = elected == kept ? isBacked : self.isBacked(layout, by: elected)
    let leading = leaders(instance, client)
    let leaders = leading.isEmpty ? Array(voters.prefix(1)) : leading
    func canLead(_ node: Int) -> Bool { shape.nodes[node].holdsData && isBacked(node) }
    // A leader that still has its quorum is not replaced, even if the caller cannot reach it.
    if leaders.contains(where: { canLead($0) && !sees(region, $0) }) {
      return StoreOutcome(state: .unavailable)
    }
    if !leaders.isEmpty, leaders.allSatisfy(canLead) { return .unaffected }
    guard
      voters.contains(where: {
        sees(region, $0) && shape.nodes[$0].holdsData && isElected($0)
      })
    else { return StoreOutcome(state: .unavailable) }
    return StoreOutcome(
      state: .pauses(.election))
  }

  private func primary(
    _ instance: StoreInstances.Instance, _ region: String?, _ client: String?, isWrite: Bool
  ) -> StoreOutcome {
    let holders = instance.holders.nodes
    // For a managed store, the spec may list one location without listing the replicas there.
    let copies = min(shape.scheme.copies ?? holders.count, holders.count)
    let quorum = isWrite ? shape.access.write.quorum.least(of: copies) : 1
    let isBacked =
      if isWrite, let needed = shape.scheme.placedOver {
        isSpread(instance.holders, over: min(needed, holders.count))
      } else {
        self.isBacked(instance.holders, by: quorum)
      }
    let leaders = leaders(instance, client)
    guard shape.scheme.hasLeader, !leaders.isEmpty else {
      // Without a leader, any reachable replica can serve the request. If some are unreachable and
      // the replication mode is unknown, so is the outcome.
      let left = holders.filter { sees(region, $0) }
      guard left.contains(where: isBacked) else { return StoreOutcome(state: .unavailable) }
      let isKnown = shape.replication != nil || left.count == holders.count
      return isKnown ? .unaffected : StoreOutcome(state: .unknown)
    }
    guard leaders.allSatisfy({ !isUp($0) || sees(region, $0) && isBacked($0) }) else {
      return StoreOutcome(state: .unavailable)
    }
    let lost = leaders.filter { !isUp($0) }
    if lost.isEmpty { return isWrite ? withoutStandby(instance, leaders) : .unaffected }
    let successors = holders.filter {
      shape.nodes[$0].isPromotable && sees(region, $0) && isBacked($0)
    }
    let haveSuccessors = lost.allSatisfy { leader in
      shape.crossesRegions != false && !successors.isEmpty
        || successors.contains { shape.nodes[$0].place.region == shape.nodes[leader].place.region }
    }
    guard haveSuccessors else { return StoreOutcome(state: .unavailable) }
    let isRemote = !successors.contains { shape.nodes[$0].votes }
    guard let isAutomatic = isRemote ? shape.regionMode == .automatic : shape.promotesVoters else {
      return StoreOutcome(state: .unknown)
    }
    let leavesRegion = lost.contains { leader in
      !successors.contains { shape.nodes[$0].place.region == shape.nodes[leader].place.region }
    }
    guard isAutomatic, !leavesRegion || shape.regionMode != .manual || shape.mode == .manual else {
      return StoreOutcome(state: .unavailable)
    }
    let voters = instance.voters.nodes
    if shape.needsWitnessMajority, voters.count(where: isUp) * 2 <= voters.count {
      return StoreOutcome(state: .unavailable)
    }
    // Failover observers without a location are assumed to run on the voters, so failover is
    // uncertain if fewer than half survive. Half is enough, because a pair is assumed to have a
    // tiebreaker elsewhere.
    if shape.hasUnplacedObservers, voters.count(where: isUp) * 2 < voters.count {
      return StoreOutcome(state: .unknown, lacksMajority: true)
    }
    let isRegional = isRemote || leavesRegion && shape.regionFailoverSeconds != nil
    return StoreOutcome(state: .pauses(isRegional ? .remotePromotion : .promotion))
  }

  /// Returns the outcome of a write that waits for one designated standby, and so blocks while that
  /// standby is down. The spec does not say which standby is designated, so any replica that the
  /// leader cannot reach is assumed to be that standby.
  private func withoutStandby(_ instance: StoreInstances.Instance, _ leaders: [Int])
    -> StoreOutcome
  {
    guard let seconds = shape.standbySeconds, seconds > 0, let leader = leaders.first,
      instance.holders.nodes.contains(where: { !sees(shape.nodes[leader].place, $0) })
    else { return .unaffected }
    // A wait of a year or more means that an operator has to designate another standby.
    return seconds < 365 * 86_400
      ? StoreOutcome(state: .pauses(.standbyReplacement)) : StoreOutcome(state: .unknown)
  }

  // MARK: Data loss

  /// The acknowledged writes that are lost if the failed nodes never recover.
  ///
  /// - Parameters:
  ///   - kind: The kind of failure. In a power loss, all nodes stop simultaneously and restart with
  ///     their disks intact.
  ///   - regions: The regions that send the writes; empty if unknown.
  package func loses(by kind: Extent, writtenFrom regions: [String] = []) -> StoreOutcome
    .DataLoss?
  {
    let holders = instances.whole.holders.nodes
    guard holders.contains(where: { !isUp($0) }) else { return nil }
    if kind == .power {
      let isVolatile = shape.flush == "interval" || shape.flush == "none"
      return isVolatile || shape.loses == "power-loss" || shape.loses == "process-crash"
        ? .unflushed : nil
    }
    if shape.keepsRemoteCopy, kind == .zone { return nil }
    let all = instances.all
    let canHoldQuorum = kind == .region || kind == .zone && shape.scheme.writeQuorum ?? 1 > 1
    return all.compactMap { instance in
      loses(instance, isOneOfMany: all.count > 1, writtenFrom: regions)
        ?? (canHoldQuorum && hasLostWriteQuorum(instance) ? .unreplicated : nil)
    }.max()
  }

  /// Whether a node that holds data has failed, and the store's durability is not known.
  package var isLossUnknown: Bool {
    shape.loses == nil && shape.replication == nil
      && !instances.whole.holders.nodes.allSatisfy(isUp)
  }

  /// Whether the failed replicas form a write quorum, and so may hold the only copies of a write.
  /// This test does not apply to a fixed primary with standbys, because every write includes the
  /// primary.
  private func hasLostWriteQuorum(_ instance: StoreInstances.Instance) -> Bool {
    let write = shape.access.write
    let hasPrimary =
      shape.scheme.hasLeader && !shape.isConsensus && shape.hasOneLeader && !write.waitsForAll
    guard !hasPrimary, write.quorum.inRegion == nil, shape.replication != "async",
      let quorum = shape.scheme.writeQuorum
    else { return false }
    // A mirror in another region acknowledges no write.
    let hasVoters = shape.isConsensus || shape.scheme.home != nil
    return lostReplicas(hasVoters ? instance.voters : instance.holders) >= quorum
  }

  private func loses(
    _ instance: StoreInstances.Instance, isOneOfMany: Bool, writtenFrom regions: [String]
  ) -> StoreOutcome.DataLoss? {
    let holders = instance.holders.nodes
    let lost = holders.filter { !isUp($0) }
    guard !lost.isEmpty else { return nil }
    if lost.count == holders.count || reachableReplicas(instance.holders, from: nil) == 0 {
      // The other instances have only the writes that were already replicated to them.
      return isOneOfMany && shape.ownership != .items ? .unreplicated : .everyCopy
    }
    // If each region acknowledges its own writes, replicas in other regions are only followers.
    let isByRegion = shape.access.write.quorum.inRegion != nil
    if isByRegion, !regions.isEmpty,
      regions.allSatisfy({ region in instance.regions.contains { $0.name == region } }),
      lost.allSatisfy({ !regions.contains(shape.nodes[$0].place.region) })
    {
      return nil
    }
    // If each region acknowledges independently, a region outage loses its unreplicated writes.
    let isRegional =
      isByRegion || shape.isHomed && shape.hasHomeRegionQuorum
      || shape.loses == "failover" && shape.replication == "async" && !shape.scheme.hasLeader
    if isRegional, instance.regions.contains(where: { !$0.holders.nodes.contains(where: isUp) }) {
      return .unreplicated
    }
    // Replicas outside the voting region are updated asynchronously.
    if let home = shape.scheme.home, !shape.isHomed,
      !holders.contains(where: { isUp($0) && shape.nodes[$0].place.region == home })
    {
      return .unreplicated
    }
    // If the store has leaders, only a leader can have writes that no other replica has.
    let isLeaderLost = lost.contains { shape.nodes[$0].leadsShard }
    let hasLeader = holders.contains { shape.nodes[$0].leadsShard }
    if !shape.access.write.isAwaited, shape.loses != "process-crash" {
      return !hasLeader || isLeaderLost ? .unreplicated : nil
    }
    switch shape.loses {
    case "process-crash": return !hasLeader || isLeaderLost ? .unflushed : nil
    case "node-loss":
      // Synchronous replicas have every acknowledged write, so a write is lost only if another
      // failure has already occurred.
      guard shape.replication != "sync" else { return nil }
      return !hasLeader || isLeaderLost ? .unreplicated : nil
    case "failover":
      // As long as one in-sync replica remains, it takes over and has every acknowledged write.
      if shape.access.write.waitsForAll, let quorum = shape.scheme.writeQuorum, quorum > 1 {
        return isLeaderLost && lostReplicas(instance.holders) >= quorum ? .unreplicated : nil
      }
      // If any node can acknowledge writes before replicating them, a node failure loses that
      // node's unreplicated writes.
      let isAlone = !hasLeader && shape.replication == "async" && !shape.isManagedService
      return isLeaderLost || isAlone ? .unreplicated : nil
    default:
      return isLeaderLost && mayHaveLostAllAcknowledgers(instance.holders) ? .unreplicated : nil
    }
  }

  /// Whether the failed replicas may include the leader and every standby that acknowledged a
  /// write.
  private func mayHaveLostAllAcknowledgers(_ holders: StoreInstances.Nodes) -> Bool {
    guard shape.scheme.tolerance == .leaderBased, shape.scheme.placedOver == nil,
      !shape.access.write.waitsForAll, let quorum = shape.scheme.writeQuorum, quorum > 1
    else { return false }
    return lostReplicas(holders) >= quorum
  }

  /// The number of failed replicas of the worst-affected item.
  private func lostReplicas(_ holders: StoreInstances.Nodes) -> Int {
    let copies = min(shape.scheme.copies ?? holders.nodes.count, holders.nodes.count)
    return copies - reachableReplicas(holders, from: nil)
  }
}
