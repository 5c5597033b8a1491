/// How an operation combines items, such as events or rows, into one run.
package struct Batch: Record {
  package var size: Stated<Int>?
  package var wait: Stated<Duration>?

  package init() {}

  package static let schema = RecordSchema<Batch>("a batch", main: "size") {
    Field(
      "size", \.size, bounds: .atLeast(1), "Number of items in a full batch.", affects: [.deadline])
    Field(
      "wait", \.wait, bounds: .positive, "Longest time that an item waits for its batch.",
      affects: [.consistency, .staleness, .deadline, .dataLoss, .session, .budget])
  }
}
