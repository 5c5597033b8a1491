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
    /// The spec has too little detail to show whether the fault reaches the operation.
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
  /// The components and operations that the fault spread through, starting with the one that
  /// failed.
  package var path: [String]
  package var amplifier: Amplifier?

  /// The length above which `path` loses its middle entries, to keep memory linear in call depth.
  private static let pathLimit = 8

  func reaching(_ name: String) -> FaultEffect {
    var effect = self
    if path.count >= Self.pathLimit { effect.path.replaceSubrange(1...2, with: ["…"]) }
    effect.path.append(name)
    return effect
  }
}
