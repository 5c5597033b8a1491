/// How an operation polls a data item for new or changed rows.
package struct Polling: Record {
  package var data: Stated<DataName> = .missing(DataName(""))
  package var cursor: Stated<PollingCursor>?
  package var state: StatedList<String> = .init()
  package var olderThan: Stated<Duration>?
  package var heartbeat: Stated<Duration>?
  package var dueWithin: Stated<Duration>?
  package var lease: Stated<Duration>?
  package var blocksKey: Stated<Bool>?

  package init() {}

  package static let schema = RecordSchema<Polling>("a poll", main: "data") {
    Field("data", \.data, "Data item that is polled.", affects: [])
    Field(
      "cursor", \.cursor,
      "How a poll resumes after the previous one; without a cursor, rows are selected by their state.",
      affects: [.staleness, .ordering, .atomicity, .survive, .exactlyOnce, .tolerateFaults])
    Field(
      "state", \.state, bounds: .atLeast(1), "States of the rows that the poll selects.",
      affects: [.atomicity, .exactlyOnce, .dataLoss])
    Field(
      "older_than", \.olderThan, bounds: .positive,
      "Time that a row must have been in its state before the poll selects it.",
      affects: [.consistency, .atomicity])
    Field(
      "heartbeat", \.heartbeat, bounds: .positive,
      "Interval at which a worker refreshes its row; `older_than` then counts from the last refresh.",
      affects: [])
    Field(
      "due_within", \.dueWithin, bounds: .positive,
      "Longest wait for a row's due time, before which the poll does not select it.", affects: [])
    Field(
      "lease", \.lease, bounds: .positive,
      "Time for which selecting a row claims it; an unfinished row is selected again afterward.",
      affects: [.deadline, .recoveryTime])
    Field(
      "blocks_key", \.blocksKey,
      "Whether the later rows of a key wait until a row that has failed succeeds.",
      affects: [.ordering])
  }
}

/// How a poll resumes after the previous one.
package enum PollingCursor: String, Vocabulary {
  case timestamp, sequence
  case commitOrder = "commit-order"
}

/// What starts the runs of a scheduled job: one instance, every instance, several schedulers or a
/// continuous loop.
package enum ScheduleScope: String, Vocabulary {
  case oneInstance = "one-instance"
  case everyInstance = "every-instance"
  case severalSchedulers = "several-schedulers"
  case loop
}
