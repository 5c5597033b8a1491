import DSDesignKit
import Testing

/// The report on a built system recommends a way out of a conflict only for a reason.
struct LeadTests {
  private static let twoRegions =
    "regions: {eu: [a, b, c], us: [a, b, c]}, links: [{between: [eu, us], rtt: 70ms, outage: 6h}]"
  private static let ring = """
    stores:
      ring: {product: cassandra, replicas: [eu/a, eu/b, eu/c, us/a, us/b, us/c], settings: {read_consistency: LOCAL_QUORUM, write_consistency: LOCAL_QUORUM}}
    """

  private func report(_ body: String, topology: String = "regions: {eu: [a, b, c]}") throws
    -> String
  {
    try markdown(on: "dsdesign: 1\nsystem: Example\ntopology: {\(topology)}\n\(body)")
  }

  private func expect(_ report: String, has present: String..., lacks absent: String? = nil) {
    #expect(present.filter { !report.contains($0) } == [], "\(report)")
    if let absent { #expect(!report.contains(absent), "\(report)") }
  }

  @Test(arguments: [("identity", "**Recommended:** Reject"), ("content", "**Assumed:** Serve")])
  func `only the class of the data makes an option recommended`(dataClass: String, option: String)
    throws
  {
    let text = try report(
      """
      \(Self.ring)
      data: {x: {store: ring, class: \(dataClass)}}
      operations:
        put: {from: [eu, us], writes: [x]}
        get: {from: [eu, us], reads: [x], requirements: {staleness: 5s, on_partition: continue}}
      """, topology: Self.twoRegions)
    expect(text, has: option)
    #expect(text.contains("access was revoked") == (dataClass == "identity"))
  }

  @Test func `a requirement in a conflict gets no second step`() throws {
    let text = try report(
      """
      \(Self.ring)
      data: {x: {store: ring, class: telemetry}}
      operations:
        put: {from: [eu, us], idempotent: true, writes: {x: {update: upsert}}, requirements: {survive: region, on_partition: continue, data_loss: 5m}}
      """, topology: Self.twoRegions)
    expect(text, has: "**Choose which requirement to relax** (step 1)", lacks: "### 2.")
  }

  @Test func `an option that keeps every requirement comes first`() throws {
    let text = try report(
      """
      services: {tips: {availability: 99%}}
      stores: {db: {product: postgresql}}
      data: {x: {store: db}}
      operations: {get: {reads: [x], calls: [tips], requirements: {availability: 99.9%}}}
      """)
    expect(text, has: "**Recommended:** Continue without `tips`", "changes no requirement")
  }
}
