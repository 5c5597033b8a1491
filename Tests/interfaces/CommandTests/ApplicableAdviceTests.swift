import Testing

/// Findings and fixes say only what applies to the components in the spec.
@Suite struct ApplicableAdviceTests {
  private func report(_ spec: String) throws -> String {
    let head = "dsdesign: 1\nsystem: {name: x}\ntopology: {regions: {r: {zones: [a, b, c]}}}\n"
    let outcome = try Tool.run("analyze", "-", "--detail", "full", input: head + spec)
    try #require(!outcome.output.isEmpty, "\(outcome.errors)")
    return outcome.output
  }

  @Test(arguments: [("", false), (", writes: [page]", true)])
  func `cached content breaks read-your-writes only if it is written`(_ edit: String, _ fails: Bool)
    throws
  {
    let text = try report(
      """
      stores:
        db: {product: postgresql, replicas: [r/a]}
        kv: {product: redis, role: [cache, source-of-truth], replicas: [r/a]}
      data: {page: {stores: [db, kv], class: content}, login: {store: kv, class: session}}
      operations:
        browse: {reads: [page, login], reads_from: cache}
        sign-in: {writes: [login]}
        edit: {rate: 1/s\(edit)}
      """)
    #expect(text.contains("**not met**: read-your-writes") == fails)
  }

  @Test func `a fix holds no row lock across an external call`() throws {
    let text = try report(
      """
      services: {model: {external: true}}
      stores: {db: {product: postgresql}}
      data: {thread: {store: db, class: messages}}
      operations: {chat: {reads: [thread], writes: [thread], calls: [model]}}
      """)
    #expect(text.contains("conditional on the value that was read"))
    #expect(!text.contains("Lock the rows that"))
  }

  @Test func `a consumer has no rotation, and its stream has no hot key`() throws {
    let text = try report(
      """
      services: {sink: {health_check: {depth: liveness, seen_from: itself}}}
      stores: {log: {product: kinesis, role: broker, shards: 2}}
      operations:
        send: {rate: 1500/s, publishes: {Event: {to: log}}}
        load: {service: sink, consumes: {Event: {from: log}}}
      """)
    #expect(text.contains("can stop processing messages") && !text.contains("from rotation"))
    #expect(text.contains("`log` write-throughput"))
  }

  @Test(arguments: [("kafka", true), ("sqs", false), ("redis", false)])
  func `a restore can replay only a retained log`(_ broker: String, _ replays: Bool) throws {
    let text = try report(
      """
      stores:
        log: {product: \(broker), role: broker}
        db: {product: clickhouse, replicas: [r/a, r/b], backups: {every: 1d}}
      data: {usage: {store: db, class: money}}
      operations:
        load: {consumes: {Used: {from: log}}, writes: [usage], requirements: {data_loss: 1h}}
      """)
    #expect(text.contains("replaying the retained messages") == replays)
  }

  @Test func `a call that may only read keeps its retries`() throws {
    let text = try report(
      """
      services: {quotes: {external: true, latency: {p99: 20s}}}
      operations: {look-up: {calls: [quotes], timeout: 5s, retries: 3}}
      """)
    #expect(text.contains("If `look-up` only reads") && !text.contains("retries: 0"))
  }

  @Test(arguments: [("sqlserver", true), ("rds-sqlserver", false)])
  func `only self-managed replicas need their own logins`(_ product: String, _ shown: Bool) throws {
    let page = try Tool.run("products", "show", product, "--nodes", "2").output
    #expect(page.contains("Agent") == shown)
  }
}
