import DSDesignKit
import Testing

/// A report leads with what decides, claims only what it designed, and recommends only for a reason.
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
    try proposal(on: "dsdesign: 1\nsystem: Example\ntopology: {\(topology)}\n\(body)")
  }

  private func expect(_ report: String, has present: String..., lacks absent: String? = nil) {
    #expect(present.filter { !report.contains($0) } == [], "\(report)")
    if let absent { #expect(!report.contains(absent), "\(report)") }
  }

  @Test(arguments: [
    (
      "survive: region, data_loss: 5m, recovery_time: 1h",
      "keep an asynchronous copy of `db` in `us`", "a single region"
    ),
    (
      "survive: zone, data_loss: none", "commit each write to `db` on a synchronous standby",
      "asynchronous replication"
    ),
    ("survive: zone, recovery_time: 10s", "replicate `db` by consensus", "a primary with standbys"),
  ])
  func `the headline has the decision that a requirement forces`(
    needs: String, advice: String, simpler: String
  ) throws {
    let text = try report(
      "data: {x: {}}\noperations: {put: {from: [eu], rate: 5/s, writes: [x], requirements: {\(needs)}}}",
      topology: "regions: {eu: [a, b, c], us: [a]}, links: [{between: [eu, us], rtt: 25ms}]")
    expect(text, has: "**Example: \(advice)", "In return, ", "That rules out \(simpler).")
  }

  @Test func `a price needs a budget`() throws {
    let (body, cloud) = (
      "data: {x: {}}\noperations: {put: {rate: 5/s, writes: [x]}}",
      "regions: {eu: {zones: [a, b, c], provider: aws}}"
    )
    expect(try report(body, topology: cloud), has: "Amazon RDS", lacks: "$")
    expect(
      try report(body + "\nconstraints: {budget: 900}", topology: cloud),
      has: "its stores and servers cost about $")
  }

  @Test func `a part without a design gets a reason, and no migration`() throws {
    let text = try report(
      """
      requirements: {recovery_time: 1s, survive: region}
      data: {files: {class: blob}}
      operations: {put: {from: [eu], rate: 2/s, writes: {files: {update: insert}}}}
      """,
      topology:
        "regions: {eu: {zones: [a, b, c], provider: 'aws:eu-west-1'}, us: {zones: [a, b, c], provider: 'aws:us-east-1'}}"
    )
    expect(text, has: "found no design that meets", "**No design for", lacks: "migrate")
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

  @Test(arguments: [
    (
      "data: {log: {class: audit-log, keep_for: 900d}}\noperations: {put: {writes: [log]}}",
      "Allow only inserts"
    ),
    (
      "data: {x: {states: {open: [done, failed]}}}\noperations: {add: {writes: {x: {update: insert}}}, end: {writes: {x: {from: open, to: done}}}}",
      "no operation moves `x` to `failed`"
    ),
    (
      "services: {old: {external: true}}\ndata: {x: {derived_from: [old]}}\noperations: {get: {reads: [x]}}",
      "the feed that fills `x`"
    ),
    (
      "data: {x: {class: session}}\noperations: {put: {rate: 9000/s, writes: [x]}, get: {rate: 2/s, reads: [x]}}",
      "delivery of `x` to other clients"
    ),
    (
      "data: {x: {class: blob}, n: {class: counter}}\noperations: {get: {rate: 900/s, reads: [x], writes: [n]}}",
      "a CDN for `get`"
    ),
  ])
  func `a proposal names a duty or a gap that its spec implies`(body: String, sentence: String)
    throws
  {
    expect(try report(body), has: sentence)
  }
}
