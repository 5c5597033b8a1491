import TextFormatting

/// A run that demonstrates a finding, paired with the same run after the fix is applied.
package struct Counterexample: Sendable {
  /// Identifies a finding that the counterexample demonstrates.
  package struct Place: Sendable, Hashable {
    package var rule: String
    package var subject: String

    package init(rule: String, subject: String) {
      self.rule = rule
      self.subject = subject
    }
  }

  package var id: CounterexampleID
  /// The scenario's ID in the knowledge base.
  package var scenario: String
  package var rules: [Place]
  package var kind: SimulatedViolation
  /// The run of the design as specified.
  package var specified: SimulatedTrace
  /// The fix, as a phrase that can follow the word "with". Names from the spec are delimited in the
  /// same way as in a `SimulatedTrace`.
  package var remedy: String
  /// The run of the fixed design, with the same faults and seed.
  package var fixed: SimulatedTrace
  /// Whether the model checker found the counterexample. If so, reports show the finding's sequence
  /// diagram instead of this trace.
  package var isModelChecked = false

  /// Returns the command that replays the counterexample.
  package func command(_ file: String) -> String {
    "dsdesign simulate \(Trial.input(file)) --replay \(Shell.quoted(id.text))"
  }
}

/// Identifies a counterexample by its scenario, subject and seed.
///
/// These values and the spec determine the run, so a replay on a corrected spec shows whether the
/// fix works.
package struct CounterexampleID: Sendable, Hashable {
  /// The ID of the scenario, or the ID of a rule if findings that share one scenario recommend
  /// different fixes.
  package var scenario: String
  /// The name of the store, operation or lock that the counterexample applies to.
  package var subject: String
  package var seed: UInt64

  init(scenario: String, subject: String, seed: UInt64) {
    self.scenario = scenario
    self.subject = subject
    self.seed = seed
  }

  /// Parses an ID such as `async-failover:orders-db:1`.
  package init?(_ text: String) {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    guard parts.count >= 3, let seed = UInt64(parts[parts.count - 1]) else { return nil }
    scenario = parts[0]
    subject = parts[1..<parts.count - 1].joined(separator: ":")
    self.seed = seed
  }

  /// The ID in the form in which reports print it.
  package var text: String { "\(scenario):\(subject):\(seed)" }
}
