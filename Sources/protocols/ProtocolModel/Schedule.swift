import Diagnostics

/// One run of a procedure, such as `pay#2` for the second run of `pay`.
package struct RunName: Hashable, Sendable, CustomStringConvertible {
  package let procedure: String
  package let number: Int

  package init(_ procedure: String, _ number: Int) {
    self.procedure = procedure
    self.number = number
  }

  package var description: String { "\(procedure)#\(number)" }
}

/// Something that goes wrong for a run.
package enum Fault: String, CaseIterable, Sendable {
  case crash
  /// The run ends, but its client or sender does not learn that.
  case lostResponse = "lost-response"
  /// A call times out before it takes effect, or after it, or it takes effect later.
  case timeoutBefore = "timeout-before"
  case timeoutAfter = "timeout-after"
  case timeoutLate = "timeout-late"
  case refused
  case rejected
  case lostWebhook = "lost-webhook"
  case staleLookup = "stale-lookup"
}

/// One decision in a schedule. A move that is impossible has no effect.
package enum Move: Sendable {
  package enum Extent: Sendable {
    case toEnd
    case steps(Int)
    /// Up to the first step that contains the text.
    case until(String)
  }

  /// Starts a job, or the first waiting request or message with these arguments. Later moves refer to the
  /// run by this name.
  case start(RunName, arguments: [(name: String, text: String)])
  /// First commits the run's statement, if `overlap` has delayed that.
  case run(RunName, Extent)
  /// Runs an autocommitted statement, and delays its commit so that other runs can act first.
  case overlap(RunName)
  /// A crash happens at once. Any other fault happens at the run's next opportunity.
  case fault(RunName, Fault)
  /// The run's late call takes effect.
  case arrive(RunName)
  case wait(milliseconds: Int)
  case expect(Fragment)
}

/// A named case that runs before the search.
package struct ScriptedSchedule: Sendable {
  package struct Line: Sendable {
    package let moves: [Move]
    package let span: SourceSpan
  }

  package let name: String
  package let span: SourceSpan
  package let lines: [Line]
}
