import SystemModel

/// The operations that handle a call to a service.
package struct CallHandlers: Sendable {
  /// The operations that the caller lists in `invokes`, each with its number of calls per request.
  package var invoked: [(operation: OperationNode, count: Stated<Int>)] = []
  /// The only operation that can handle the call, or `nil` if there is none or there are several.
  package var callee: OperationNode?
  /// The operations that run for every request of the caller.
  package var always: [OperationNode] = []
  /// The operations that can handle the call. The list is empty if there are too many to compare.
  package var possible: [OperationNode] = []
  /// Whether the call is known to run each operation in `always` and do nothing else.
  package var isComplete = false

  /// Whether the spec leaves open which of the service's operations handles the call.
  package var isAmbiguous: Bool { always.isEmpty && !isComplete }

  /// The possible sets of handlers for the call. A property holds for the call if it holds for
  /// every set.
  var alternatives: [[OperationNode]] {
    isAmbiguous && !possible.isEmpty ? possible.map { [$0] } : [always]
  }

  /// The operations that are known to handle some or all of the calls.
  package var identified: [OperationNode] { always.isEmpty ? callee.map { [$0] } ?? [] : always }

  /// The entries of `always` that do their work before they respond.
  package var awaited: [OperationNode] {
    always.filter(\.worksBeforeResponding)
  }
}

/// Resolves a call to a service to the operations that handle it.
struct CallRoutes: Sendable {
  private let graph: Graph
  /// For each service, the operations that handle requests.
  private var served: [String: [OperationNode]] = [:]
  /// For each service and calling service, the operations that list the caller in `called_by`.
  private var reserved: [[String]: [OperationNode]] = [:]
  /// The maximum number of candidate operations for which the callee is identified by comparing
  /// rates.
  private static let candidateLimit = 16

  init(_ graph: Graph) {
    self.graph = graph
    for operation in graph.operations where operation.isRequest {
      guard let service = operation.service?.name else { continue }
      served[service, default: []].append(operation)
      for caller in unique(operation.value.calledBy.values) {
        reserved[[service, caller.text], default: []].append(operation)
      }
    }
  }

  func handlers(of caller: OperationNode, in service: ServiceNode) -> CallHandlers {
    var found = CallHandlers()
    for entry in caller.value.invokes {
      guard let operation = graph.operation(entry.name), operation.service === service else {
        continue
      }
      found.invoked.append((operation, Stated(entry.value, at: entry.span)))
    }
    var candidates = found.invoked.map(\.operation)
    if candidates.isEmpty {
      candidates =
        caller.service.flatMap { reserved[[service.name, $0.name]] } ?? served[service.name] ?? []
      found.isComplete = service.isExternal || candidates.isEmpty
      if !found.isComplete, candidates.count <= Self.candidateLimit {
        // An operation with a lower rate than the caller cannot handle all of its requests.
        let rate = caller.value.rate?.value.perSecond ?? 0
        let able = candidates.filter {
          $0 !== caller && ($0.value.rate?.value.perSecond ?? rate) >= rate
        }
        if able.count == 1 { (candidates, found.always, found.isComplete) = (able, able, true) }
        found.possible = able.isEmpty ? candidates.filter { $0 !== caller } : able
      }
    } else {
      (found.always, found.possible) = (candidates, candidates)
      found.isComplete = true
    }
    if candidates.count == 1, candidates[0] !== caller { found.callee = candidates[0] }
    return found
  }
}
