import Analysis
import Markup

extension NumbersSections {
  /// A note for each lock or election whose failures the table omits, because no operation names it
  /// in `holds`.
  package var unusedLocks: [String] {
    details.unusedLocks.prefix(4).map { lock in
      "The table omits failures of \(MarkdownText.code(lock.store)), because the spec does not say which operations need \(MarkdownText.code(lock.name)). Add `holds` to those operations."
    }
  }
}

extension FailureOutcome {
  /// The text that follows "down" in the failure table, such as " until restarted"; usually empty.
  var causeSuffix: String {
    needsRestart ? " until restarted" : isCausedByHealthCheck ? " (health check)" : ""
  }
}
