/// The families about capacity, time and what a product can do. A demand is three times its limit, or a
/// third of it.
extension TextbookFamily {
  static let sums = [
    hotRows, nodeBytes, linkBytes, quotas, deadlines, timerCaps, failovers, capabilities,
  ]

  private typealias Route = TextbookCase.Route
  private static let loaded: [Route] = [.direct, .call, .twoCalls, .invokedCall, .consumer]
  private static let zones = TextbookCase.zones

  /// Pairs a safe and an unsafe demand.
  private static func demands(against limit: Int) -> [(isSafe: Bool, demand: Int)] {
    [(true, limit / 3), (false, 3 * limit)]
  }

  /// A row admits one holder of its exclusive lock at a time.
  private static let hotRows = TextbookFamily("hot rows", ["scaling-limit"]) { cases in
    let child = "writes: [child], update: insert, transaction: t"
    let uses = [
      ["writes: [item], update: increment"],
      ["reads: [item], guard: row-lock, transaction: t", child],
    ]
    for product in ["postgresql", "mysql", "aurora"] {
      for (rows, keys) in [(1, "items: 1"), (4, "items: 4"), (2, "hottest_key: 50%")] {
        for (isSafe, rate) in demands(against: 100 * rows) {
          let sample = TextbookCase(
            isSafe: isSafe, routes: loaded,
            store: "product: \(product), latency: {write: {p50: 10ms}}",
            item: keys, outer: ["rate: \(rate)/s"],
            entries: ["data": ["child: {store: db, type: log}"]])
          for steps in uses {
            cases.append(sample)
            cases[cases.count - 1].steps = steps
          }
          // Readers share a lock.
          cases.append(sample)
          cases[cases.count - 1].steps = [
            uses[1][0].replacing("row-lock", with: "serializable"), child,
          ]
          cases[cases.count - 1].isSafe = true
        }
      }
    }
  }

  /// All bytes of a primary pass through its one network interface.
  private static let nodeBytes = TextbookFamily("node bytes", ["scaling-limit"]) { cases in
    for product in ["postgresql", "mysql", "aurora"] {
      for step in ["reads: [item]", "writes: [item], update: overwrite"] {
        for (isSafe, rate) in demands(against: 300) {
          cases.append(
            TextbookCase(
              isSafe: isSafe, routes: loaded, store: "product: \(product)", item: "item_size: 10MB",
              steps: [step], work: ["reads_from: leader"], outer: ["rate: \(rate)/s"]))
        }
      }
    }
  }

  /// Requests to another region, and replication to it, use the link.
  private static let linkBytes = TextbookFamily("link bytes", ["scaling-limit"]) { cases in
    let write = "writes: [item], update: overwrite"
    let ways = [
      ("w/a", "reads: [item]", true), ("w/a", write, true), ("e/a, w/a", write, true),
      ("e/a, w/a", "reads: [item]", false), ("e/a", write, false),
    ]
    for (replicas, step, crosses) in ways {
      for (fits, rate) in demands(against: 120) {
        cases.append(
          TextbookCase(
            isSafe: fits || !crosses, routes: loaded,
            store: "product: postgresql, replicas: [\(replicas)]",
            item: "item_size: 100KB", steps: [step], work: ["reads_from: leader"],
            outer: ["rate: \(rate)/s"], places: "e/a, e/b", link: ", bandwidth: 12MB/s"))
      }
    }
  }

  /// Every item of a fan-out or a batch uses the quota, and one tenant has only its own.
  private static let quotas = TextbookFamily("quotas", ["scaling-limit", "deadline-missed"]) {
    cases in
    func add(
      _ isSafe: Bool, _ routes: [Route], outer: [String], vendor: String = "", source: String? = nil
    ) {
      cases.append(
        TextbookCase(
          isSafe: isSafe, routes: routes, item: "largest_tenant: 50%",
          steps: ["reads: [item], calls: [vendor]"], outer: outer,
          entries: [
            "services": ["vendor: {external: true, read_only: true, rate_limit: 90/s\(vendor)}"],
            "stores": ["jobs: {product: sqs}"],
            "operations": source.map { ["source: {\($0), publishes: {Due: jobs}}"] } ?? [],
          ]))
    }
    let calls: [Route] = [.direct, .call, .twoCalls, .invokedCall]
    for (isSafe, rate) in demands(against: 90) {
      let consumer = ["consumes: {Due: jobs}"]
      add(isSafe, calls, outer: consumer, source: "every: 10s, fan_out: \(10 * rate)")
      add(isSafe, calls, outer: consumer, source: "rate: 1/s, fan_out: \(rate)")
      add(
        isSafe, calls, outer: consumer,
        source: "every: 1m, batch: \(60 * rate), per_day: \(86400 * rate)")
      add(isSafe, loaded, outer: ["rate: \(2 * rate)/s"], vendor: ", destinations: 1000")
      let (items, deadline) = (600 * rate, "requirements: {deadline: 10m}")
      add(isSafe, calls, outer: ["every: 1d, batch: \(items), per_day: \(items)", deadline])
      add(isSafe, calls, outer: consumer + [deadline], source: "rate: 1/h, burst: \(items)")
    }
  }

  /// The waits from the trigger to completion add up, including those after a tolerated failure.
  private static let deadlines = TextbookFamily("deadlines", ["deadline-missed"]) { cases in
    for (isSafe, wait) in demands(against: 600) {
      let plain = TextbookCase(
        isSafe: isSafe, routes: [.direct], work: ["consumes: {Due: jobs}", "duration: 1s"],
        requirement: "deadline: 10m, survive: node", entries: ["stores": ["jobs: {product: sqs}"]],
        places: "e/a, e/b")
      func add(_ change: (inout TextbookCase) -> Void) {
        var sample = plain
        change(&sample)
        cases.append(sample)
      }
      let batch = "batch: {size: 9, wait: \(wait / 3)s}"
      add {
        $0.work.append(batch)
        $0.entries["operations"] = [
          "first: {consumes: {New: jobs}, \(batch), publishes: {Next: jobs}}",
          "second: {consumes: {Next: jobs}, \(batch), publishes: {Due: jobs}}",
        ]
      }
      add { $0.work[0] = "consumes: {Due: {from: jobs, visibility_timeout: \(wait)s}}" }
      add { $0.work.append("retries: {max_elapsed: \(wait)s}") }
      add {
        $0.entries["stores"] = ["jobs: {product: sqs, replicas: [w]}"]
        $0.link = ", outage: \(wait)s"
      }
      add {
        ($0.requirement, $0.item) = ("", "expires_after: 10m")
        $0.steps = ["reads: [item]"]
        $0.work.append("batch: {size: 9, wait: \(wait)s}")
        $0.entries["operations"] = ["hold: {writes: [item], publishes: {Due: jobs}}"]
      }
    }
  }

  /// A product holds a message for at most its documented time.
  private static let timerCaps = TextbookFamily("timer caps", ["lease-timing"]) { cases in
    for (product, cap) in [("sqs", 43200), ("azure-service-bus", 300), ("pubsub", 600)] {
      for (isSafe, time) in demands(against: cap) {
        cases.append(
          TextbookCase(
            isSafe: isSafe, routes: [.direct],
            work: ["consumes: {Due: {from: jobs, visibility_timeout: \(time)s}}"],
            entries: ["stores": ["jobs: {product: \(product)}"]]))
      }
    }
  }

  /// These services take up to two minutes to fail over.
  private static let failovers = TextbookFamily("managed failovers", ["recovery-time-infeasible"]) {
    cases in
    for product in ["rds", "rds-sqlserver", "azure-mysql", "azure-postgresql"] {
      for (fails, objective) in demands(against: 120) {
        cases.append(
          TextbookCase(
            isSafe: !fails, routes: Route.calls + Route.indirect,
            store: "product: \(product), replicas: [e/a, e/b], failover: automatic",
            requirement: "survive: zone, recovery_time: \(objective)s", places: "e/a, e/b"))
      }
    }
  }

  /// A safeguard exists only if the product has its mechanism.
  private static let capabilities = TextbookFamily(
    "capabilities", ["check-then-act-race", "dual-write"]
  ) {
    cases in
    let safeguards = [
      (
        "reads: [item], writes: [item], guard: row-lock", ["postgresql", "mysql"],
        ["redis", "dynamodb", "s3"]
      ),
      ("reads: [item], writes: [item], guard: compare-and-set", ["etcd", "s3"], ["kafka"]),
      (
        "writes: [item], update: insert, guard: unique-index", ["mongodb", "mysql"],
        ["clickhouse", "cassandra"]
      ),
      (
        "writes: [item], publishes: {Saved: {to: bus, via: outbox}}", ["dynamodb"],
        ["s3", "opensearch"]
      ),
    ]
    for (step, able, unable) in safeguards {
      for product in able + unable {
        cases.append(
          TextbookCase(
            isSafe: able.contains(product), routes: Route.calls,
            store: "product: \(product), role: source-of-truth", steps: [step],
            entries: ["stores": [TextbookCase.bus]]))
      }
    }
  }
}
