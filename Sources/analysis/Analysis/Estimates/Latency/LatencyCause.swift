/// The largest contributor to an operation's estimated p99 latency.
struct LatencyCause: Sendable {
  enum Kind: String, Sendable {
    case store, call, network, processing
  }

  var kind: Kind
  /// The index in the route of the store or the called service.
  var component: Int?
  /// Whether this contributor's latency is assumed because the spec omits it.
  var isAssumed = false
}
