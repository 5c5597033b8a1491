/// The independent endpoints that a spec models as a single service, such as webhook receivers.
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
