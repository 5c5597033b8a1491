import TextFormatting
import Benchmarks

/// The component of the spec that a run simulates, identified by name.
package enum RunSubject: Sendable, Hashable {
  /// A store that an operation's clients use. If no operation is given, the clients are in the
  /// store's regions.
  case store(String, operation: String?)
  /// The steps of an operation.
  case steps(operation: String)
  /// A row that an operation writes, and the event that announces it.
  case event(operation: String)
  /// A lock, lease or election.
  case coordination(String)
  /// A failure detector.
  case detection(String)

  /// The `dsdesign simulate` arguments that select this subject.
  package var arguments: String {
    switch self {
    case .store(let store, let operation):
      (operation.map { "--operation \(Shell.quoted($0)) " } ?? "")
        + "--store \(Shell.quoted(store))"
    case .steps(let operation), .event(let operation): "--operation \(Shell.quoted(operation))"
    case .coordination(let name): "--coordination \(Shell.quoted(name))"
    case .detection(let name): "--failure-detection \(Shell.quoted(name))"
    }
  }

  /// The component's name, for titles.
  package var name: String {
    switch self {
    case .store(let name, _), .steps(let name), .event(let name), .coordination(let name),
      .detection(let name):
      name
    }
  }

  /// Whether the protocol applies to this kind of subject.
  package func fits(_ kind: ProtocolKind) -> Bool {
    switch (self, kind.family) {
    case (.store, .replication), (.steps, .transaction), (.event, .publication),
      (.coordination, .lock), (.detection, .detection):
      true
    default: false
    }
  }
}

/// A simulation to run: a component of the spec, a protocol and any parameter overrides.
package struct RunTarget: Sendable, Hashable {
  package var subject: RunSubject
  /// The protocol to simulate, or `nil` to use the protocol in the spec.
  package var kind: ProtocolKind?
  package var changes: [ParameterChange]

  package init(_ subject: RunSubject, _ kind: ProtocolKind? = nil, changes: [ParameterChange] = [])
  {
    self.subject = subject
    self.kind = kind
    self.changes = changes
  }

  /// The `dsdesign simulate` arguments that select this target.
  package var arguments: String {
    ([subject.arguments] + (kind.map { ["--protocol \($0.rawValue)"] } ?? [])
      + changes.map { "--set \($0.text)" }).joined(separator: " ")
  }
}
