import DSDesignKit
import Testing

/// The load, the sizes and the outages of a spec decide its proposal.
struct LoadAndOutageTests {
  private static let twoRegions =
    "eu: [a, b, c], us: [a, b, c]}, links: [{between: [eu, us], rtt: 70ms"

  private func report(_ body: String, regions: String = "eu: [a, b, c]}") throws -> String {
    try proposal(on: "dsdesign: 1\nsystem: Example\ntopology: {regions: {\(regions)}\n\(body)")
  }

  private func expect(_ report: String, has present: String..., lacks absent: String? = nil) {
    #expect(present.filter { !report.contains($0) } == [], "\(report)")
    if let absent { #expect(!report.contains(absent), "\(report)") }
  }

  @Test func `a transaction under two keys crosses shards, and one under one key does not`() throws
  {
    func spec(_ key: String) -> String {
      """
      data: {carts: {key: user-id, items: 9000000}, offers: {key: \(key), items: 9000000}}
      operations:
        apply: {rate: 40k/s, writes: [carts, offers]}
        audit: {rate: 1/s, reads: {carts: {query: list, by: [day]}}}
      """
    }
    expect(
      try report(spec("offer-id")), has: "16 shards: 80,000 writes/s ÷ 5,000/s", "wo-phase commit",
      "`audit` reads without the shard key", lacks: "Not needed: distributed transactions")
    expect(
      try report(spec("user-id")), has: "8 shards: 40,000 writes/s ÷ 5,000/s",
      lacks: "wo-phase commit")
  }

  @Test func `the limit of a row follows from the round trip of its commit`() throws {
    let spec = """
      data: {score: {type: counter, items: 1}}
      operations: {add: {from: [eu], rate: 600/s, writes: {score: {update: increment}}, requirements: {data_loss: none, survive: LEVEL}}}
      """
    expect(try report(spec.replacing("LEVEL", with: "zone")), has: "allows 150/s", "`score` 8 rows")
    expect(
      try report(spec.replacing("LEVEL", with: "region"), regions: Self.twoRegions + "}]"),
      has: "allows 13/s", "`score` 90 rows")
  }

  @Test(arguments: [
    (
      "key: car-id", "rate: 60k/s, writes: [item], requirements: {data_loss: 1m}",
      "How many rows has `item`", "items: 90000"
    ),
    (
      "type: counter", "rate: 9k/s, writes: {item: {update: increment}}",
      "How busy is the busiest row", "items: 900000"
    ),
    (
      "class: messages", "rate: 6k/s, writes: [item]", "How many rows will `item` hold",
      "items: 900000"
    ),
    ("size: 400TB", "rate: 5/s, writes: [item]", "How large is one value", "item_size: 2MB"),
    (
      "class: other",
      "rate: 9/s, reads: [item], requirements: {staleness: 1m, latency: {p99: 2ms}}",
      "How large is `item`", "size: 3MB"
    ),
  ])
  func `a figure is asked for until it is stated`(
    item: String, operation: String, question: String, answer: String
  ) throws {
    let rest = "}}\noperations: {use: {\(operation)}}"
    expect(try report("data: {item: {\(item)\(rest)"), has: question)
    expect(try report("data: {item: {\(item), \(answer)\(rest)"), lacks: "?**")
  }

  @Test func `a small system gets one database, no size and no question`() throws {
    let text = try report(
      "data: {notes: {class: messages}, likes: {type: counter}}\noperations: {post: {rate: 200/s, writes: [notes, likes]}}"
    )
    expect(text, has: "Set up the store\n", lacks: "?**")
    #expect(!text.contains("shard") && !text.contains("of data"))
  }

  @Test(arguments: [
    ("items: 90000, data_loss: 1m", "rate: 60k/s, writes: [item]", "an in-memory store"),
    ("item_size: 2MB, size: 400TB", "rate: 5/s, writes: [item]", "an object store"),
    ("size: 1TB", "rate: 30k/s, writes: {item: {update: append}}", "a partitioned log"),
    (
      "size: 3MB", "rate: 9/s, reads: [item], requirements: {staleness: 1m, latency: {p99: 2ms}}",
      "Local copies"
    ),
  ])
  func `the figures choose the kind of store`(item: String, operation: String, kind: String) throws
  {
    expect(try report("data: {item: {\(item)}}\noperations: {use: {\(operation)}}"), has: kind)
  }

  @Test func `an estimate shows each factor, and keeps the daily volume beside a job`() throws {
    let text = try report(
      """
      data: {tasks: {class: order}, history: {class: audit-log, expires_after: 365d}}
      operations:
        add: {rate: 900/s, per_day: 8640000, writes: [tasks], publishes: [Added]}
        remind: {every: 1h, writes: [tasks], publishes: [Added]}
        keep: {consumes: [Added], writes: [history]}
      """)
    expect(text, has: "100/s on average (11% of the peak) × an assumed 500 B × 365 d = 1.6 TB")
  }

  @Test(arguments: [
    ("", "and no network partition lasts longer"), (", outage: 20m", "lags by up to 20 min"),
  ])
  func `a copy that is cut off keeps aging`(outage: String, result: String) throws {
    let text = try report(
      """
      data: {rules: {size: 1MB, written_in: [eu]}}
      operations:
        edit: {from: [eu], rate: 1/m, writes: [rules]}
        apply: {from: [eu, us], rate: 20k/s, reads: [rules], requirements: {staleness: 1m, on_partition: continue}}
      """, regions: Self.twoRegions + outage + "}]")
    expect(text, has: result, "| `on_partition: continue` for `apply` | met |")
  }

  @Test func `an outage of a site delays everything behind its uploads`() throws {
    let text = try report(
      """
      data: {scans: {written_in: [depot], home: per-item}, alerts: {written_in: [eu]}}
      operations:
        scan: {from: [depot], rate: 10/s, writes: [scans], publishes: [Scanned], requirements: {on_partition: continue}}
        alert: {consumes: [Scanned], writes: [alerts], requirements: {deadline: 10m}}
        track: {from: [eu], rate: 5/s, reads: [scans], requirements: {staleness: 1m}}
      """,
      regions:
        "eu: [a, b, c], depot: {kind: site, count: 9}}, links: [{between: [depot, eu], rtt: 30ms, outage: 5h}]"
    )
    expect(
      text, has: "for `alert` | **not met**", "for `track` | **not met**",
      "backlog of up to 180,000",
      "`track`: stale reads", "`alert`: no new messages")
  }

  @Test func `a caller waits longer than its callee, and within its target`() throws {
    let text = try report(
      """
      services: {front: {}, back: {}, bank: {external: true, idempotency_keys: true, latency: {p99: 4s}}}
      data: {asks: {class: order}, debits: {class: money}}
      operations:
        ask: {service: front, calls: [back], invokes: {debit: 1}, writes: [asks], requirements: {latency: {p99: 6s}}}
        debit: {service: back, calls: [bank], writes: [debits]}
      """)
    expect(text, has: "calls to `back` after 5.4 s", "calls to `bank` after 4.7 s")
  }

  @Test func `long runs take one lease for each key`() throws {
    let text = try report(
      """
      data: {videos: {key: video-id}}
      coordination: {lock: {purpose: mutual-exclusion}}
      operations: {encode: {rate: 2/s, duration: 30s, holds: lock, writes: [videos]}}
      """)
    expect(text, has: "2/s × 30 s = 60", "one row for each `video-id`")
  }

  @Test func `each region has a whole log of its own`() throws {
    let text = try report(
      """
      data: {spans: {class: telemetry, size: 1TB}}
      operations: {emit: {from: [eu, us], rate: 15k/s, writes: [spans], requirements: {on_partition: continue, data_loss: 1m}}}
      """, regions: Self.twoRegions + "}]")
    expect(text, has: "| `on_partition: continue` for `emit` | met |")
  }

  @Test(arguments: [
    ("10ms", "even at a fifth of the round trip"), ("100ms", "With the assumed one"),
  ])
  func `a target is missed only if a fifth of an assumed distance misses it`(
    target: String, reason: String
  ) throws {
    let text = try report(
      """
      data: {item: {class: money}}
      operations:
        put: {rate: 1/s, writes: [item]}
        get: {from: [one, two], rate: 1/s, reads: [item], requirements: {latency: {p99: \(target)}}}
      """, regions: "one: {}, two: {}}")
    expect(text, has: reason)
  }
}
