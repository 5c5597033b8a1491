import Quantities
import SystemGraph
import SystemModel

/// The properties of a service that affect estimates.
struct ServiceShape: Hashable, Sendable {
  var places: [Place]
  /// The location of each instance. If no count is specified, there is one instance per location.
  var instances: [Place]
  /// The largest failure, according to the spec, after which the remaining instances can still
  /// handle the peak load.
  var survivesLossOf: CapacityLoss?
  /// The fraction of the service's capacity that is unused at peak load, if specified.
  var headroom: Double?
  /// The time until another instance takes over from a failed one, if specified.
  var failoverSeconds: Double?
  /// The time until clients are routed away from a lost region, if specified.
  var reroutingSeconds: Double?
  var isFailedOverByHand: Bool
  /// The number of endpoints that fail independently.
  var destinations: Int
  var isExternal: Bool
  var latency: DelayModel?
  var availability: Double?

  init(_ service: ServiceNode) {
    let places = service.places
    self.places = places
    // An autoscaled service without a maximum has several instances in each location.
    let unlimited = service.value.instanceRange == nil ? 0 : 3 * places.count
    let count = max(places.count, min(service.value.instances?.value ?? unlimited, 64))
    instances = places.isEmpty ? [] : (0..<count).map { places[$0 % places.count] }
    survivesLossOf = service.value.run.capacity?.survivesLossOf?.value
    headroom = service.value.run.capacity?.headroom?.value.fraction
    failoverSeconds = service.takeover.isEmpty ? nil : service.takeover.seconds
    isFailedOverByHand = service.value.failover?.mode?.value == .manual
    destinations = service.value.destinations?.value.count.value ?? 1
    let check = service.value.run.healthCheck?.value
    let detection = check?.interval.map { $0.value.inSeconds * Double(check?.missed?.value ?? 1) }
    reroutingSeconds = failoverSeconds ?? (check?.seenFrom?.value == .clients ? detection : nil)
    isExternal = service.isExternal
    latency = service.value.latency.flatMap { $0.value.delayModel }
    availability = service.value.availability?.value.fraction
  }
}

/// The properties of a store or service that affect estimates.
enum ComponentShape: Hashable, Sendable {
  case store(StoreShape)
  case service(ServiceShape)
}
