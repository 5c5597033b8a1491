import Knowledge
import SystemGraph
import SystemModel

extension LatencyFigures {
  /// Whether the estimate uses the default cross-region round-trip time because the distance
  /// between two regions is unknown.
  package var assumesDistance: Bool { part.keys.keys.contains(.crossRegion) }
}

extension AvailabilityEstimate {
  /// Whether an estimate misses an SLO by more than errors in the assumptions could explain.
  package static func isClearShortfall(_ estimate: Double, of target: Double) -> Bool {
    1 - estimate > 1.5 * (1 - target)
  }
}

extension SystemModel.Loss {
  /// The kinds of failure that this survival requirement covers. For example, surviving a region
  /// outage includes surviving the loss of a zone or node.
  package var failureKinds: [FailureCase.Kind] {
    switch self {
    case .region: [.node, .zone, .region]
    case .zone: [.node, .zone]
    case .node: [.node]
    case .powerLoss: [.power]
    }
  }
}

extension StoreNode {
  /// Whether the provider manages failover, and neither the catalog nor the spec gives its
  /// duration.
  var hasUndocumentedFailover: Bool {
    isService && failoverTimeout == nil && provided[.failoverTime] == nil
      && offers(.leader) == true && !scheme.isConsensus
      && nodes.nodes.count > 1
  }
}

extension FactBase {
  /// Returns the longest failover, in seconds, after any single failure that these operations must
  /// survive, or `nil` if no such failure interrupts them.
  package func longestPause(of operations: [OperationNode]) -> Double? {
    operations.compactMap { operation -> Double? in
      guard let index = graph.description.operations.position(of: operation.name),
        index < estimates.count
      else { return nil }
      return estimates[index].requiredPause(
        surviving: operation.plan.requirements.survive?.value ?? .node)
    }.filter { $0 > 0 }.max()
  }
}

extension OperationNumbers {
  /// The longest automatic failover after a failure that an operation must survive, in seconds.
  package func requiredPause(surviving loss: SystemModel.Loss?) -> Double {
    let kinds = loss?.failureKinds ?? []
    return numbers.survival.single.filter { kinds.contains($0.loss.kind) }.map(
      \.outcome.pauseSeconds
    ).max() ?? 0
  }
}
