import Analysis
import Diagnostics
import SystemGraph
import Testing

@testable import DSDesignKit

/// A row lock protects no row that is yet to be inserted.
struct GuardedInsertTests {
  private func spec(_ operation: String, product: String = "postgresql") -> SourceFile {
    SourceFile(
      name: "system.yaml",
      text: """
        dsdesign: 1
        system: {name: Gym}
        stores: {db: {product: \(product)}}
        data:
          wallet: {store: db, class: money, invariants: [non-negative]}
          bookings: {store: db, class: booking, invariants: [unique]}
        operations:
          book: {\(operation)}

        """)
  }

  private func uniqueness(_ file: SourceFile) throws -> Conclusion {
    let results = try Session().analyze([file]).analysis.requirements[path: "data.bookings"]
    return try #require(results.first).conclusion
  }

  @Test func `the report says that an insert relies on the lock of another row`() throws {
    let file = spec(
      "reads: [wallet, bookings], writes: {wallet: {}, bookings: {update: append}}, guard: row-lock"
    )
    #expect(
      try Session().analyze([file]).report(options: .init(evidence: .none)).contains(
        "which row `book` locks"))
  }

  @Test(
    arguments: ["postgresql", "mysql"],
    [
      "reads: [wallet, bookings], writes: [wallet, bookings], guard: none",
      "reads: [bookings, wallet], writes: [bookings, wallet], guard: none",
      "reads: [wallet, bookings], writes: {wallet: {}, bookings: {update: append}}, guard: none",
      "guard: none, steps: [{do: check, reads: [wallet, bookings]}, {do: save, writes: [wallet, bookings]}]",
    ])
  func `the fixes give a checked insert a unique index`(product: String, operation: String) throws {
    let fixed = try Session().fix([spec(operation, product: product)], .all).files[0]
    #expect(try uniqueness(fixed).reason == "a unique key in `db` enforces it")
  }

  @Test(arguments: [
    ("", Conclusion.Status.notShown), ("guard: unique-index", .met), ("update: overwrite", .met),
  ])
  func `a lock shows uniqueness only for a row that exists`(
    write: String, status: Conclusion.Status
  ) throws {
    let file = spec(
      "reads: [wallet, bookings], writes: {wallet: {}, bookings: {\(write)}}, guard: row-lock")
    #expect(try uniqueness(file).status == status)
  }
}
