import SystemModel

/// A design that is possible on the topology, with the best guarantees that it can give one
/// operation.
struct DesignOption: Sendable {
  enum Shape: Sendable {
    /// The leader and its quorum are in one region, and another region replicates asynchronously.
    case regional(leader: String)
    /// The leader's quorum includes another region.
    case spread(leader: String)
    /// The nearest region coordinates a majority of the listed regions without a leader (Moraru et
    /// al. 2013). An empty list represents the most favorably located regions.
    case leaderless(among: [String])
    /// Each region accepts writes and waits for one other region. Conflicts are merged later.
    case copied
    /// Every write waits for all regions, so each region can read the latest value locally.
    case everywhere
    /// Reads go to the nearest follower.
    case follower(leader: String)
    /// Each region accepts writes independently. Conflicts are merged later.
    case local
  }

  let shape: Shape
  /// The minimum round-trip time for each client region, in milliseconds.
  let floors: [String: Double]
  let isLatest: Bool
  let isOrdered: Bool
  /// Whether the design stays available on both sides of a network partition.
  let staysAvailable: Bool
  /// Whether the design prevents replicas from diverging.
  let preventsDivergence: Bool
  /// The minimum staleness of reads in normal operation.
  let staleMilliseconds: Double
  /// Whether staleness stays bounded during a network partition.
  let boundsStaleness: Bool
  /// The time span of acknowledged writes that are lost in a region outage.
  let regionLossMilliseconds: Double
  let survivesZone: Bool
  let survivesRegion: Bool
  /// The upper bound on availability for this kind of design, based on the specified values.
  var ceiling: Double

  var isLeaderlessQuorum: Bool { if case .leaderless = shape { true } else { false } }

  func meets(_ demands: FeasibilityRequirements) -> Bool { met(demands).allows(demands.mask) }

  /// Returns the requirements that this design meets, checking each requirement separately.
  func met(_ demands: FeasibilityRequirements) -> MetRequirements {
    func fits(_ bound: Double?, _ value: Double) -> Bool { bound.map { value <= $0 } ?? true }
    var mask: UInt8 = 0
    func note(_ kind: FeasibilityRequirements.Kind, _ isMet: Bool) { if isMet { mask |= kind.bit } }
    note(
      .latency,
      demands.latencyMilliseconds.map { bound in
        demands.clients.allSatisfy { (floors[$0] ?? 0) <= bound }
      } ?? true)
    note(
      .consistency, (!demands.needsLatest || isLatest) && (!demands.needsOrder || isOrdered))
    note(
      .partition, demands.staysAvailable.map { $0 ? staysAvailable : preventsDivergence } ?? true)
    let isFresh = fits(demands.stalenessMilliseconds, staleMilliseconds)
    // An isolated region that stays available receives no updates until the partition ends.
    note(
      .staleness,
      isFresh
        && (demands.staysAvailable != true || !demands.partitionExceedsStaleness || boundsStaleness)
    )
    note(
      .dataLoss, !demands.survivesRegion || fits(demands.lossMilliseconds, regionLossMilliseconds))
    note(
      .survive,
      (!demands.survivesRegion || survivesRegion) && (!demands.survivesZone || survivesZone))
    note(.availability, demands.availability.map { $0 <= ceiling } ?? true)
    return MetRequirements(mask: mask, isFreshWithoutPartition: isFresh)
  }

  /// The requirements that a design meets. Two requirements depend on others. The RPO applies only
  /// if a region outage must be tolerated, and the staleness bound depends on whether the operation
  /// must stay available during a partition.
  struct MetRequirements {
    let mask: UInt8
    let isFreshWithoutPartition: Bool

    /// Returns whether the design meets all the requirements in the bit set `wanted` at the same
    /// time.
    func allows(_ wanted: UInt8) -> Bool {
      var missing = wanted & ~mask
      if wanted & FeasibilityRequirements.Kind.survive.bit == 0 {
        missing &= ~FeasibilityRequirements.Kind.dataLoss.bit
      }
      if wanted & FeasibilityRequirements.Kind.partition.bit == 0, isFreshWithoutPartition {
        missing &= ~FeasibilityRequirements.Kind.staleness.bit
      }
      return missing == 0
    }
  }
}
