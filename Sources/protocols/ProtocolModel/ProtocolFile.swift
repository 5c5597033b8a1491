import Diagnostics
import Postgres

/// A protocol to test: its tables, its procedures, the world around them and its invariants.
///
/// All times are in milliseconds.
package struct ProtocolFile: Sendable {
  package typealias Arguments = [(name: String, value: SQLValue)]

  package struct Database: Sendable {
    /// Its PostgreSQL schema.
    package let name: String
    package let definition: Fragment

    /// Its name in a trace.
    package var title: String { name == "public" ? "db" : name }
  }

  package struct Service: Sendable {
    package var takesKeys = false
    package var keyWindow: Int?
    /// The actions that it can reject.
    package var rejects: [String] = []
    package var refuses = false
    /// How late a call that timed out can take effect.
    package var inFlight = 30_000
    package var lookupLag = 0
    /// For an action, the procedure that the service runs, and the one that gets its webhook.
    package var handlers: [String: String] = [:]
    package var webhooks: [String: String] = [:]
    package var losesWebhooks = false

    package init() {}
  }

  package struct Invocation: Sendable {
    package let procedure: String
    package let arguments: Arguments
    package let span: SourceSpan

    package init(procedure: String, arguments: Arguments, span: SourceSpan) {
      self.procedure = procedure
      self.arguments = arguments
      self.span = span
    }
  }

  package struct Job: Sendable {
    package let invocation: Invocation
    package let period: Int?
  }

  /// A named query. It must return no row or, under `sometimes`, a row in at least one schedule.
  package struct Assertion: Sendable {
    package let name: String
    package let span: SourceSpan
    package let query: Fragment
  }

  package let source: SourceFile
  package internal(set) var databases: [Database] = []
  /// The first rows of each database, or with `nil`, of all of them.
  package internal(set) var seeds: [(database: Int?, sql: Fragment)] = []
  package internal(set) var procedures: [String: [Step]] = [:]
  /// The steps of all procedures, by ID.
  package internal(set) var steps: [Step] = []
  /// The IDs of the steps that only stand in for the outside world.
  package internal(set) var standInSteps: Set<Int> = []
  /// Each client makes its requests one after another.
  package internal(set) var clients: [[Invocation]] = []
  package internal(set) var retried: Set<String> = []
  package internal(set) var jobs: [Job] = []
  package internal(set) var services: [String: Service] = [:]
  package internal(set) var waits: [Int] = []
  package internal(set) var maxPause = 0
  package internal(set) var maxOutage = 3_600_000
  package internal(set) var settle: [Int] = [10, 60, 60, 120, 600, 600, 3600, 3600, 21600, 86400]
    .map { $0 * 1000 }
  /// The most runs that the search has in progress at once.
  package internal(set) var concurrency = 3
  package internal(set) var allowsDeadlocks = false
  package internal(set) var always: [Assertion] = []
  package internal(set) var finally: [Assertion] = []
  package internal(set) var sometimes: [Assertion] = []
  package internal(set) var schedules: [ScriptedSchedule] = []

  /// The most periods of a job that one wait, or all of `settle`, can span.
  package static let mostPeriods = 1000

  /// The steps that are under test.
  package var ownSteps: [Step] { steps.filter { !standInSteps.contains($0.id) } }

  /// All of its SQL.
  package var fragments: [Fragment] {
    let expected = schedules.flatMap(\.lines).flatMap(\.moves).compactMap { move -> Fragment? in
      if case .expect(let query) = move { query } else { nil }
    }
    let assertions = (always + finally + sometimes).map(\.query)
    return databases.map(\.definition) + seeds.map(\.sql) + steps.flatMap(\.fragments)
      + assertions + expected
  }

  package func location(_ span: SourceSpan) -> SourceLocation {
    SourceLocation(file: source, span: span)
  }
}
