/// The largest contributor to an operation's estimated downtime.
struct DowntimeCause: Sendable {
  enum Kind: String, Sendable {
    case service, node, zone, region, link, failover
    case sharedFate = "shared-fate"
    /// Simultaneous failures of redundant components. This case applies if they cause more downtime
    /// than every single point of failure.
    case combination
  }

  var kind: Kind
  var name: String
  /// The stores and services that the failure makes unavailable.
  var components: [String] = []
  /// The availability that was assumed for this contributor, or `nil` if the spec sets it.
  var assumedAvailability: Double?
}
