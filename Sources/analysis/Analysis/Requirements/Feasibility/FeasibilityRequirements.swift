import Consistency
import SystemModel

/// The requirements of an operation whose feasibility depends on the topology.
struct FeasibilityRequirements: Sendable {
  /// A requirement that can conflict with others.
  enum Kind: String, CaseIterable, Sendable {
    case latency, consistency
    case partition = "on_partition"
    case staleness
    case dataLoss = "data_loss"
    case survive, availability
    case clients = "from"

    var bit: UInt8 { 1 << UInt8(Self.allCases.firstIndex(of: self) ?? 7) }

    var priority: String {
      switch self {
      // Applying the latency target to only some clients sacrifices latency for the other clients.
      case .latency, .clients: "latency"
      case .consistency, .staleness: "correctness"
      case .partition, .survive, .availability: "availability"
      case .dataLoss: "durability"
      }
    }
  }

  var clients: [String]
  var isRead: Bool
  /// The latency target.
  var latencyMilliseconds: Double?
  /// The highest ratio of a client's expected round-trip time to its lower bound.
  var routeFactor = 1.0
  /// The latency that the design has today, at the percentile of the target.
  var estimatedMilliseconds = 0.0
  /// Whether a read must see every write that was acknowledged before it started.
  var needsLatest = false
  /// Whether the operation needs a single order of events, which requires coordination between
  /// replicas.
  var needsOrder = false
  /// The names of the consistency models from which `needsLatest` and `needsOrder` follow, with a
  /// note if the models are inferred.
  var model = ""
  /// The required behavior during a network partition: `true` if the operation must stay available
  /// on both sides, and `false` if it must reject requests so that replicas do not diverge.
  var staysAvailable: Bool?
  var stalenessMilliseconds: Double?
  /// Whether a specified partition lasts longer than the staleness bound.
  var partitionExceedsStaleness = false
  var lossMilliseconds: Double?
  var survivesRegion = false
  var survivesZone = false
  var availability: Double?
  /// The external services that the operation calls, each formatted with its specified
  /// availability.
  var ceilingParts: [String] = []
  /// The external services that the operation waits for and that have no specified availability.
  var unratedCalls: [String] = []
  /// The availability that is assumed for each of `unratedCalls`.
  var assumedAvailability = 1.0

  /// The bounded quantities that it writes, if those are its only invariants.
  var divisibleItems: [String] = []

  var kinds: [Kind] {
    var kinds: [Kind] = []
    if latencyMilliseconds != nil { kinds.append(.latency) }
    if needsLatest || needsOrder { kinds.append(.consistency) }
    if staysAvailable != nil { kinds.append(.partition) }
    if stalenessMilliseconds != nil { kinds.append(.staleness) }
    if lossMilliseconds != nil { kinds.append(.dataLoss) }
    if survivesRegion || survivesZone { kinds.append(.survive) }
    if availability != nil { kinds.append(.availability) }
    return kinds
  }

  var mask: UInt8 { kinds.reduce(0) { $0 | $1.bit } }

  /// Returns a copy that has only the given kinds of requirement. Some requirements interact. The
  /// RPO applies only if a region outage must be tolerated, and the staleness bound depends on
  /// whether the operation must stay available during a partition.
  func only(_ kinds: [Kind]) -> FeasibilityRequirements {
    var copy = FeasibilityRequirements(clients: clients, isRead: isRead)
    for kind in kinds {
      switch kind {
      case .latency: copy.latencyMilliseconds = latencyMilliseconds
      case .consistency:
        copy.needsLatest = needsLatest
        copy.needsOrder = needsOrder
        copy.model = model
      case .partition: copy.staysAvailable = staysAvailable
      case .staleness:
        copy.stalenessMilliseconds = stalenessMilliseconds
        copy.partitionExceedsStaleness = partitionExceedsStaleness
      case .dataLoss: copy.lossMilliseconds = lossMilliseconds
      case .survive:
        copy.survivesRegion = survivesRegion
        copy.survivesZone = survivesZone
      case .availability:
        copy.availability = availability
        copy.ceilingParts = ceilingParts
        copy.unratedCalls = unratedCalls
        copy.assumedAvailability = assumedAvailability
      case .clients: break
      }
    }
    return copy
  }
}
