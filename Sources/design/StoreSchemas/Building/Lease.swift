import Design
import SystemGraph
import SystemModel

/// A time-limited claim on a row. The attempt number fences a worker whose lease has expired.
struct Lease {
  let seconds: Double
  /// The number of attempts, and the time in seconds, after which workers give up on a row.
  var attempts: Int?
  var span: Double?
  /// Whether the retry time limit (`span`) counts from the row's last state change. This is the
  /// case if another operation made the first attempt.
  var spanStartsWithState = false

  /// The seconds added to a lease, so that it outlasts the failover of a dependency.
  private static let margin = 60.0
  private static let attempt = "attempt"
  static let fence = Condition(.attempts, .equal, .computed(attempt))

  var timesFirstAttempt: Bool { span != nil && !spanStartsWithState }

  /// A lease that outlasts one run of an operation.
  init(for operation: OperationNode?, stated: Duration? = nil) {
    let timeout = operation?.value.callTimeout?.value.duration.inSeconds ?? 0
    let calls = timeout < 86400 ? timeout * Double(operation?.plan.calls.count ?? 0) : 0
    seconds =
      stated?.inSeconds
      ?? (max(calls, operation?.duration?.inSeconds ?? 0) + Self.margin).rounded(.up)
  }

  init?(polling operation: OperationNode) {
    guard operation.leasesRows, let polls = operation.value.polls?.value else { return nil }
    self.init(for: operation, stated: polls.lease?.value)
    spanStartsWithState = polls.olderThan != nil
    if operation.plan.errorSteps.contains(where: { $0.listed?.when?.value == .exhausted }) {
      limit(by: operation)
    }
  }

  /// Copies the attempt and time limits from the operation's retry policy.
  mutating func limit(by operation: OperationNode) {
    let retries = operation.value.retries?.value
    if case .atMost(let count)? = retries?.attempts?.value { attempts = count }
    span = retries?.maxElapsed?.value.inSeconds
  }

  /// Returns the statements that lease the next row: `query`, extended to return the attempt
  /// number, and the update that claims the row.
  func claim(_ query: Statement, key: [Binding]) -> [Procedure.Action] {
    var query = query
    let next = Value.sum(.column(Column.attempts.name), .number(1))
    query.outputs.append(Binding(Self.attempt, next))
    let limits = [
      attempts.map { Condition(.attempts, .atLeast, .number($0)) },
      span.map {
        Condition(spanStartsWithState ? .statusAt : .firstAttemptAt, .atMost, .time(-$0))
      },
    ].compactMap(\.self)
    if !limits.isEmpty { query.outputs.append(Binding("exhausted", .any(limits))) }
    var claim = Statement(.update, query.table, key: key)
    claim.assignments = [Binding(.dueAt, .time(seconds)), Binding(.attempts, next)]
    if timesFirstAttempt {
      claim.assignments.append(
        Binding(.firstAttemptAt, .coalesce(.column(Column.firstAttemptAt.name), .now)))
    }
    claim.lockSubstitute =
      query.conditions.filter { $0.column != Column.consumer.name }
      + [Condition(.attempts, .equal, .computed("old_attempts"))]
    return [.run(query), .run(claim)]
  }

  /// The step that schedules the next attempt after a failure.
  static func backOff(_ name: String, in table: String, key: [Binding], states: [String])
    -> Procedure.Step
  {
    let statement = Statement(.update, table, key: key).with {
      $0.assignments = [Binding(.dueAt, .timeAfter("backoff_seconds"))]
      $0.conditions = Condition.status(states) + [fence]
    }
    return .init(name: name, actions: [.run(statement)], outcomes: [.rejected, .timeout, .retry])
  }
}

extension Statement {
  /// Selects and locks the first row that no other worker has locked.
  static func next(
    in table: String, where conditions: [Condition], by order: Column, outputs: [Binding]
  )
    -> Statement
  {
    Statement(.select, table, onNoRow: .end).with {
      $0.conditions = conditions
      $0.order = [order.name]
      $0.limit = 1
      $0.lock = .skipLocked
      $0.outputs = outputs
    }
  }
}
