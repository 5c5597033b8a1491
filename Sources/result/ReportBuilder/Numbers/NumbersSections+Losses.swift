import Analysis
import Markup

extension NumbersSections {
  /// Notes that the failure table omits locks and elections that no operation is declared to hold.
  package var unusedLocks: [String] {
    details.unusedLocks.prefix(4).map { lock in
      "The table omits failures of \(MarkdownText.code(lock.store)), because the spec does not say which operations need \(MarkdownText.code(lock.name)). Add `holds` to those operations."
    }
  }
}

extension FailureOutcome {
  /// The suffix for "down" that attributes an outage to a needed restart or a health check.
  var causeSuffix: String {
    needsRestart ? " until restarted" : isCausedByHealthCheck ? " (health check)" : ""
  }
}
