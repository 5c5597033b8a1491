/// The unrelated endpoints that one service stands for, such as the receivers of webhooks.
package struct Destinations: Record {
  package var count: Stated<Int> = .missing(1)
  package var concurrency: Stated<Bound>?

  package init() {}

  package static let schema = RecordSchema<Destinations>("a set of destinations", main: "count") {
    Field(
      "count", \.count, bounds: .atLeast(1),
      "Number of endpoints that fail and slow down independently.", affects: [.deadline])
    Field(
      "concurrency", \.concurrency, bounds: .atLeast(1),
      "Most calls in progress to one endpoint, across all callers, or `unbounded`.",
      affects: [.deadline])
  }
}
