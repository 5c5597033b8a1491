import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A check that a timer, timeout or probe leaves enough slack, such as whether a lease outlasts the
/// longest process pause.
package struct Margin: Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    case heartbeats, pause, eviction, skew, leeway, startup, deadline, expiry, idle, shutdown
    case workers, probe, coordination, sweep, claim
    case storeFailover = "store-failover"
    case clockStep = "clock-step"
  }

  package enum Status: String, Sendable, CaseIterable {
    case holds
    /// The check fails, but only against an assumed value that the spec could override.
    case unverified
    case violated
  }

  package let kind: Kind
  package let status: Status
  /// A sentence that shows the arithmetic, with names enclosed in `ValueText.nameMarks`.
  package let sum: String
  /// The duration that a fix should set, such as a longer lease, for the check to pass.
  var value: Duration?
  /// The name of the other store, service or operation involved, such as a dependency that hangs.
  var other: String?
  /// If the margin is `unverified`, the assumption behind it and the spec line that would settle
  /// it.
  let presumption: Presumption?

  /// Creates a margin. Pass `presumption` if the check uses an assumed value, so that a failure is
  /// `unverified` instead of `violated`.
  init(
    _ kind: Kind, holds: Bool, _ sum: String, value: Duration? = nil, other: String? = nil,
    presuming presumption: Presumption? = nil
  ) {
    (self.kind, self.sum, self.value, self.other) = (kind, sum, value, other)
    status = holds ? .holds : presumption == nil ? .violated : .unverified
    self.presumption = holds ? nil : presumption
  }
}

/// Checks that a spec's timers, timeouts and probes leave enough slack. The formula for each
/// `Margin` is in an extension of this type.
struct MarginModel {
  let graph: Graph
  let knowledge: KnowledgeBase
  let matrix: FaultMatrix
  /// Whether any detector evicts a node or starts a failover.
  let hasActingDetector: Bool
  /// For each operation name, the operations that declare a maximum delay after that operation,
  /// each with the delay.
  let followers: [String: [(operation: OperationNode, window: Duration)]]

  init(matrix: FaultMatrix, knowledge: KnowledgeBase) {
    (graph, self.knowledge, self.matrix) = (matrix.graph, knowledge, matrix)
    hasActingDetector = graph.detections.contains(where: \.replaces)
    followers = graph.operations.reduce(into: [:]) { followers, operation in
      for entry in operation.value.notAfter {
        followers[entry.name, default: []].append((operation, entry.value))
      }
    }
  }

  var assumed: AssumedValues { matrix.assumed }
  var topology: Topology? { graph.description.topology?.value }
  var clocks: Clocks? { topology?.clocks?.value }

  /// Returns an assumed duration from `knowledge/defaults.yaml`, or `nil` if there is no such
  /// entry.
  func reference(_ id: String) -> Duration? {
    knowledge.defaults[id].flatMap { try? Duration.parse($0.text) }
  }

  func code(_ name: String) -> String { ValueText.marked(name) }
  func time(_ duration: Duration) -> String { ValueText.time(duration) }

  /// Lists up to three names, and counts the rest.
  func names(_ names: [String], of count: Int? = nil) -> String {
    let (shown, count) = (names.prefix(3).map(code), count ?? names.count)
    return ValueText.joined(shown + (count > 3 ? ["\(count - 3) more"] : []))
  }

  /// Formats a duration as it is written in a spec.
  func written(_ duration: Duration) -> String {
    let milliseconds = Int64(duration.inMilliseconds.rounded(.down))
    return milliseconds % 1000 == 0 ? "\(milliseconds / 1000)s" : "\(milliseconds)ms"
  }
}

extension MechanismNode where Spec == FailureDetection {
  /// Whether a suspected node is evicted, or another node takes over.
  var replaces: Bool { value.onSuspect?.value == .failover || value.onSuspect?.value == .evict }
}

extension Duration {
  /// The unit to which a recommended value of this size is rounded, so that it prints exactly.
  private var grain: Double {
    let seconds = inSeconds
    return seconds > 172_800
      ? 86_400 : seconds > 7200 ? 3600 : seconds > 120 ? 60 : seconds >= 1 ? 1 : 0.001
  }

  var roundedUp: Duration { Self.exactly((inSeconds / grain - 1e-9).rounded(.up) * grain) }

  var roundedDown: Duration {
    Self.exactly(Swift.max(1, (inSeconds / grain + 1e-9).rounded(.down)) * grain)
  }

  /// Converts seconds to a duration of whole milliseconds.
  static func exactly(_ seconds: Double) -> Duration {
    .milliseconds(Int64((Swift.min(seconds, 9e9) * 1000).rounded()))
  }
}
