import SystemGraph

/// The failure of a whole store or service.
package struct ComponentFault: Sendable {
  package enum Kind: Sendable, CaseIterable {
    /// Every request fails immediately.
    case down
    /// No request gets a response.
    case hangs
    /// The leader of a replicated store cannot reach the other nodes.
    case leaderIsolated
  }

  package let component: ComponentNode
  package let kind: Kind

  package init(_ component: ComponentNode, _ kind: Kind) {
    (self.component, self.kind) = (component, kind)
  }
}

/// What a fault does to an operation or a component.
package struct FaultEffect: Sendable, Hashable {
  /// The cases are ordered from best to worst.
  package enum State: Sendable, Comparable, CaseIterable {
    /// The spec does not say whether the fault gets this far.
    case uncertain
    /// The operation continues without an optional dependency.
    case degraded
    case stale
    /// The operation resumes after a failover, or its work waits in a queue.
    case paused
    case down
    /// The operation waits for a hung dependency, and the spec does not say for how long.
    case waits
    /// The operation waits for a hung dependency without a timeout.
    case blocked
  }

  /// A mechanism that spreads a fault beyond the operations that use the failed component.
  package enum Amplifier: Sendable { case workers, healthCheck, lease }

  package var state: State
  /// The duration of a pause, or the time until a call times out.
  package var wait: Duration?
  /// The names along which the fault spread, starting with the failed component.
  package var path: [String]
  package var amplifier: Amplifier?

  /// A longer path keeps only its ends, so that a deep call chain needs linear memory.
  private static let pathLimit = 8

  func reaching(_ name: String) -> FaultEffect {
    var effect = self
    if path.count >= Self.pathLimit { effect.path.replaceSubrange(1...2, with: ["…"]) }
    effect.path.append(name)
    return effect
  }
}
