import Design
import Testing

/// When one database is recommended in place of an existing system's stores.
struct SimplerDesignTests {
  private static let spec = """
    dsdesign: 1
    system: {name: Notes, stage: production, scale: {peak_rate: 2/s, data_size: 1GB}}
    topology: {regions: {eu: [a, b, c], us: [a, b, c]}}
    stores:
      db: {product: cassandra, replicas: [eu/a, eu/b, eu/c]}
      bus: {product: kafka, replicas: [eu/a, eu/b, eu/c]}
      tallies: {product: mongodb, replicas: [eu/a, eu/b, eu/c]}
    data: {notes: {store: db, class: content}, counts: {store: tallies, class: counter}}
    operations:
      save: {from: [eu], writes: [notes], publishes: {Saved: {to: bus, via: dual-write}}}
      count: {consumes: {Saved: bus}, writes: {counts: {update: increment}}}

    """

  @Test func `a small load needs one database, which ends the dual write`() throws {
    let simpler = try #require(try simplerDesign(Self.spec))
    #expect(simpler.replaced == ["db", "bus", "tallies"] && !simpler.limit.isEmpty)
    #expect(simpler.closed.contains("event-beside-the-write@operations.save"))
    // A consumer must handle duplicates with any store.
    #expect(!simpler.closed.contains { $0.hasSuffix("@operations.count") })
  }

  @Test(arguments: [
    ("peak_rate: 2/s", "peak_rate: 900/s"), ("peak_rate: 2/s, ", ""),
    ("product: cassandra", "product: cassandra, legacy: true"),
    ("product: mongodb", "product: homegrown"),
    ("from: [eu],", "from: [eu, us], requirements: {on_partition: continue},"),
    (
      "from: [eu],",
      "from: [eu, us], requirements: {on_partition: continue, consistency: linearizable},"
    ),
  ])
  func `a need, a migration or an unknown rules it out`(old: String, new: String) throws {
    try #require(Self.spec.contains(old))
    #expect(try simplerDesign(Self.spec.replacing(old, with: new)) == nil)
  }

  @Test(arguments: [
    ("team: {engineers: 2}", true), ("constraints: {budget: 100}", true),
    ("team: {engineers: 9}", false),
  ])
  func `a small team or budget calls for it at a higher load`(key: String, isSimpler: Bool) throws {
    let text = Self.spec.replacing("peak_rate: 2/s", with: "peak_rate: 200/s") + key
    #expect(try (simplerDesign(text) != nil) == isSimpler)
  }
}
