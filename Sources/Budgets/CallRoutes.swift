import SystemGraph
import SystemModel

/// Resolves a call to a service to the operation that handles it.
package struct CallRoutes: Sendable {
  private let graph: Graph
  /// For each service, the operations that handle requests.
  private var served: [String: [OperationNode]] = [:]
  /// For each service and calling service, the operations that list the caller in `called_by`.
  private var reserved: [[String]: [OperationNode]] = [:]

  package init(_ graph: Graph) {
    self.graph = graph
    for operation in graph.operations where operation.isRequest {
      guard let service = operation.service?.name else { continue }
      served[service, default: []].append(operation)
      for caller in unique(operation.value.calledBy.values) {
        reserved[[service, caller.text], default: []].append(operation)
      }
    }
  }

  /// Returns the operations of a service that the caller lists in `invokes`, each with its number
  /// of calls per request.
  func invoked(by caller: OperationNode, in service: ServiceNode)
    -> [(operation: OperationNode, count: Figure)]?
  {
    let invoked = caller.value.invokes.compactMap { entry -> (OperationNode, Figure)? in
      guard let index = graph.description.operations.position(of: entry.name),
        graph.operations[index].service === service
      else { return nil }
      return (graph.operations[index], Figure(Double(entry.value), "invokes", at: entry.span))
    }
    return invoked.isEmpty ? nil : invoked
  }

  /// Returns the operation that handles the call, or `nil` if there is no such operation or there
  /// are several.
  func callee(of caller: OperationNode, in service: ServiceNode) -> OperationNode? {
    let candidates =
      invoked(by: caller, in: service)?.map(\.operation) ?? candidates(for: caller, in: service)
    return candidates.count == 1 && candidates[0] !== caller ? candidates[0] : nil
  }

  /// Returns the service's operations that run for every request of the caller. `isComplete` is
  /// true if the call is known to run each of these operations once and do nothing else.
  package func handlers(of caller: OperationNode, in service: ServiceNode)
    -> (operations: [OperationNode], isComplete: Bool)
  {
    if let invoked = invoked(by: caller, in: service) {
      return (invoked.map(\.operation), invoked.allSatisfy { $0.count.high <= 1 })
    }
    let all = service.isExternal ? [] : candidates(for: caller, in: service)
    guard all.count <= Self.candidateLimit else { return ([], false) }
    // An operation whose rate is lower than the caller's cannot be handling all of the caller's
    // requests.
    let rate = caller.value.rate?.value.perSecond ?? 0
    let able = all.filter { $0 !== caller && ($0.value.rate?.value.perSecond ?? rate) >= rate }
    return able.count == 1 ? (able, true) : ([], all.isEmpty)
  }

  /// The maximum number of candidate operations for which the callee is identified by comparing
  /// rates.
  private static let candidateLimit = 16

  private func candidates(for caller: OperationNode, in service: ServiceNode) -> [OperationNode] {
    caller.service.flatMap { reserved[[service.name, $0.name]] } ?? served[service.name] ?? []
  }
}

extension OperationNode {
  /// Whether requests trigger the operation, as opposed to events or a schedule.
  var isRequest: Bool { consumes.isEmpty && value.every == nil }
}
