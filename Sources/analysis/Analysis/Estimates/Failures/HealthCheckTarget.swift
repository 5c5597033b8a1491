import SystemGraph
import SystemModel

/// A dependency that a service's health check queries. If it fails, every instance of the service
/// fails the check, which also stops the operations that could work without the dependency.
struct HealthCheckTarget: Sendable {
  let node: ComponentNode
  /// Whether the dependency's automatic failover takes longer than the check takes to fail.
  let failsOverTooSlowly: Bool

  /// Returns the components that a deep health check queries: those under its `checks` key, or else
  /// all of the service's dependencies.
  static func queried(by service: ServiceNode, in graph: Graph) -> [ComponentNode] {
    let listed = service.run.healthCheck?.value.checks.values ?? []
    guard !listed.isEmpty else { return service.dependsOn }
    return unique(
      listed.compactMap { name -> ComponentNode? in
        graph.store(name.text) ?? graph.service(name.text)
      })
  }

  /// Returns the targets of a service's health check, if a failed check stops the instance.
  static func all(of service: ServiceNode, in graph: Graph) -> [HealthCheckTarget] {
    guard !service.isExternal, let check = service.run.healthCheck?.value,
      let depth = check.depth?.value
    else { return [] }
    let isAutomated = service.automatedBy.contains { $0.value.does?.value == .restart }
    let restarts = check.onFailure.map { $0.value == .restart } ?? isAutomated
    let instances = service.value.instances?.value ?? 0
    let removesAll = depth == .deep && instances > 1 && check.seenFrom?.value != .itself
    guard removesAll || restarts && (depth == .deep || depth == .endToEnd) else { return [] }
    var window = Double.infinity
    if let interval = check.interval?.value, let missed = check.missed?.value {
      window = interval.inSeconds * Double(missed)
    }
    return queried(by: service, in: graph).map { node in
      let failover = (node as? StoreNode)?.value.failover
      let seconds = failover?.timeout?.value.inSeconds ?? 0
      return HealthCheckTarget(
        node: node, failsOverTooSlowly: failover?.mode?.value == .automatic && window < seconds)
    }
  }
}
