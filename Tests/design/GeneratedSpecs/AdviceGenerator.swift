import Quantities

/// Generates a spec without stores from a seed, with every key that the adviser reads.
package struct AdviceGenerator {
  /// Every name that a spec can declare, except the external service's. None is a keyword, or part
  /// of one.
  package static let names = [
    "alfa", "bravo", "charlie", "delta", "echo", "foxtrot", "golf", "hotel", "india", "juliett",
    "kilo", "lima", "mike", "november", "oscar", "papa", "quebec", "romeo",
  ]

  private var random: SeededGenerator
  private var (regions, hasEdge, partner) = (["alfa"], false, "")

  package static func spec(seed: Int) -> String {
    var generator = Self(random: SeededGenerator(seed: UInt64(seed)))
    return generator.spec()
  }

  private init(random: SeededGenerator) { self.random = random }

  private mutating func pick(_ choices: [String]) -> String {
    choices[Int(random.next() % UInt64(choices.count))]
  }

  private mutating func chance(_ percent: UInt64) -> Bool { random.next() % 100 < percent }

  /// With the given chance, the key with one of the values.
  private mutating func key(_ name: String, _ percent: UInt64, _ values: String...) -> String {
    let (isStated, value) = (chance(percent), pick(values))
    return isStated ? "\(name): \(value)" : ""
  }

  private func map(_ entries: String...) -> String { map(entries) }

  private func map(_ entries: [String]) -> String {
    "{\(entries.filter { !$0.isEmpty }.joined(separator: ", "))}"
  }

  private mutating func spec() -> String {
    regions = Array(["alfa", "bravo", "charlie"].prefix(Int(pick(["1", "1", "2", "3"]))!))
    hasEdge = chance(20)
    partner = pick(["vendor", "vendor", "payments", "mailer", "geocoder", "actuators"])
    let problem = key(
      "problem", 15, "Raft or Paxos or BFT", "Quorums and leaderless or multi-leader replication",
      "A saga with choreography or two-phase commit", "An outbox for exactly once",
      "Split brain with a distributed lock", "Wall clocks or Lamport or vector or hybrid clocks",
      "TrueTime", "A CRDT or last writer wins or OT", "Heartbeats or phi accrual or gossip",
      "CAP and escrow in each region", "Write skew")
    let scale = map(key("data_size", 10, "50TB"), key("average_load", 40, "100%"))
    let skills = key("skills", 15, "{raft: none}", "{postgresql: expert}")
    let lease = "{ttl: \(pick(["5s", "2m"]))}"
    let purpose = key("purpose", 90, "leader-election", "mutual-exclusion", "efficiency")
    let lock = map(purpose, key("lease", 30, lease))
    let members = key("romeo", 8, map("purpose: membership", key("holders", 70, "5", "3000")))
    let detector = map(
      key("watches", 100, "india"), key("method", 70, "heartbeat", "phi-accrual", "swim"),
      key("interval", 40, "2s"), key("timeout", 30, "45s", "1s"))
    let holds = chance(20)
    let lines = [
      "dsdesign: 1",
      "system: \(map("name: Generated", problem, key("stage", 5, "legacy"), "scale: \(scale)"))",
      key("priorities", 35, "[availability]", "[latency]", "[correctness, availability]"),
      "team: \(map(key("engineers", 15, "3"), skills))",
      "constraints: \(map(key("residency", 8, "[alfa]"), key("budget", 5, "1000")))",
      "requirements: \(systemRequirements())", "topology: \(topology())", "services: \(services())",
      "data:", "  echo: \(item())", "  foxtrot: \(item())",
      "  golf: \(map(key("derived_from", 60, "[echo]", "[echo]", "[\(partner)]")))",
      "coordination: \(map(holds ? "quebec: \(lock)" : "", members))",
      key("failure_detection", 8, "{watch: \(detector)}"),
      "operations:", "  lima: \(writer())", "  mike: \(reader())",
      "  november: \(follower(holds: holds))",
      chance(30) ? "  oscar: \(secondWriter())" : "",
      chance(25) ? "  papa: {service: juliett, writes: [foxtrot]}" : "",
    ]
    return lines.filter { !$0.isEmpty }.joined(separator: "\n") + "\n"
  }

  private mutating func systemRequirements() -> String {
    map(
      key("survive", 50, "node", "zone", "region", "region", "power-loss"),
      key("data_loss", 40, "none", "none", "10s", "1h"),
      key("recovery_time", 35, "300ms", "10s", "5m", "8h"),
      key("availability", 30, "99%", "99.99%"), key("tolerate_faults", 10, "1", "2"),
      key("byzantine", 3, "true"))
  }

  private mutating func topology() -> String {
    let zones = key("zones", 90, "[a, b, c]", "[a, b, c]", "[a, b]", "[a]")
    let edge =
      hasEdge ? "delta: \(map(key("kind", 100, "device", "site"), key("count", 50, "400")))" : ""
    let trip = key("rtt", 100, "20ms", "90ms", "250ms")
    let outage = key("outage", 30, "2h")
    let links = zip(regions, regions.dropFirst()).map {
      map("between: [\($0), \($1)]", trip, outage)
    }
    return map(
      "regions: \(map(regions.map { "\($0): \(map(zones))" } + [edge]))",
      key("links", 70, "[\(links.joined(separator: ", "))]"), key("pauses", 15, "2s", "20s"),
      "clocks: \(map(key("max_offset", 20, "250ms"), key("drift", 5, "100ppm")))",
      key("fault_model", 2, "byzantine"), key("trust", 3, "multi-organization"))
  }

  private mutating func services() -> String {
    let external = map(
      key("external", 100, "true"), key("idempotency_keys", 50, "true", "false"),
      key("idempotency_window", 15, "1d"), key("status_lookup", 12, "true"),
      key("reversible", 15, "false"), key("read_only", 8, "true"), key("latency", 25, "{p99: 3s}"),
      key("availability", 25, "98%"), key("rate_limit", 20, "10/s", "5000/d"),
      key("destinations", 5, "40"), key("legacy", 5, "true"))
    let own = map(key("instances", 50, "3", "2000"), key("runs_in", 10, "[\(regions.last!)]"))
    let other = map(key("concurrency", 5, "8"))
    return map("india: \(own)", "juliett: \(other)", "\(partner): \(external)")
  }

  private mutating func item() -> String {
    let dataClass = key(
      "class", 75, "money", "inventory", "booking", "order", "counter", "messages", "telemetry",
      "session", "cart", "identity", "content", "blob", "coordination", "collaborative-document")
    return map(
      dataClass, key("type", 20, "counter", "set", "map", "sequence", "log", "register"),
      key(
        "invariants", 35, "[non-negative]", "[non-negative]", "[unique]", "[unique]", "[balanced]",
        "[upper-bound]", "[exactly-one, referential]", "[sequential-id, monotonic]"),
      key("conflict", 15, "merge", "merge", "last-writer-wins", "application", "reject"),
      key("home", 10, "per-item"), key("escrow", 6, "true"), key("resident", 4, "true"),
      key("written_in", 8, "[\(regions.joined(separator: ", "))]", hasEdge ? "[delta]" : "[alfa]"),
      key("owner", 12, "juliett"), key("data_loss", 10, "any", "1m"), key("size", 8, "80TB"),
      key("items", 12, "1", "5000"), key("item_size", 30, "4kB", "4kB", "2MB"),
      key("keep_for", 30, "900d"),
      key("expires_after", 8, "10m"), key("hottest_key", 10, "30%"),
      key("key", 40, "tenant", "topic"),
      "states: [open, closed]")
  }

  private mutating func clients() -> String {
    let all = "[\(regions.joined(separator: ", "))]"
    return key("from", hasEdge ? 90 : 40, hasEdge ? "[delta]" : "[alfa]", hasEdge ? "[delta]" : all)
  }

  private mutating func write(_ name: String) -> String {
    let update = key("update", 45, "increment", "decrement", "append", "overwrite", "delete")
    let guarded = key("guard", 8, "row-lock", "serializable")
    let transition = map("to: closed", key("update", 20, "decrement"))
    return "\(name): \(chance(12) ? transition : map(update, guarded))"
  }

  private mutating func writer() -> String {
    let requirements = map(
      key("on_partition", 45, "continue", "continue", "continue", "refuse"),
      key("latency", 35, "{p99: 30ms}", "{p99: 200ms}", "{p99: 2s}"),
      key("consistency", 20, "linearizable", "strict-serializable", "causal", "eventual"),
      key("exactly_once", 20, "true"), key("ordering", 15, "per-key", "per-key", "total"),
      key("atomicity", 15, "all-or-nothing"))
    let (first, second) = (write("echo"), write("foxtrot"))
    let event = "{Changed: \(map(key("via", 10, "cdc")))}"
    return map(
      "service: india", clients(), key("rate", 90, "1/s", "200/s", "4k/s", "40k/s"),
      key("reads", 30, "[echo]", "[echo]", "{foxtrot: {state: open}}"),
      "writes: \(map(first, chance(35) ? second : ""))",
      key("calls", 25, "[\(partner)]", "[\(partner)]", "[juliett]", "[juliett, \(partner)]"),
      key("publishes", 45, event), key("retries", 30, "3"), key("repeated_by_users", 10, "true"),
      key("idempotent", 5, "true"), key("idempotency_key", 5, "request-id"),
      key("coordinated_by", 8, "2pc", "saga-choreography"), key("per_day", 5, "1000"),
      key("tolerates", 8, "[duplicate, loss]"), key("batch", 5, "100"), key("timeout", 5, "1s"),
      "requirements: \(requirements)")
  }

  private mutating func secondWriter() -> String {
    let trigger = pick(["called_by: [\(partner)]", "calls: [juliett]", "rate: 1/s"])
    let writes = key("writes", 70, "[echo]", "[foxtrot]")
    return map(trigger, writes, "requirements: \(map(key("ordering", 30, "per-key")))")
  }

  private mutating func reader() -> String {
    let requirements = map(
      key("on_partition", 30, "continue", "continue", "refuse"),
      key("latency", 35, "{p99: 20ms}", "{p99: 1s}"),
      key("staleness", 30, "5s", "10m", "5s", "10m", "0s"),
      key("consistency", 25, "linearizable", "sequential", "causal", "eventual"),
      key("session", 15, "[read-your-writes]"))
    let details = map(key("by", 30, "[owner]"), key("rows", 20, "500"))
    return map(
      clients(), key("rate", 90, "1/s", "2k/s", "50k/s"),
      "reads: {\(pick(["echo", "echo", "foxtrot", "golf"])): \(details)}",
      key("calls", 10, "[\(partner)]"), key("fallback", 10, "true"), key("follows", 8, "[lima]"),
      "requirements: \(requirements)")
  }

  private mutating func follower(holds: Bool) -> String {
    let period = "every: \(pick(["5s", "1h"]))"
    let trigger = pick([
      "consumes: [Changed]", "consumes: [Changed]", period, period, "polls: echo",
    ])
    let requirements = map(
      key("deadline", 35, "20s", "1h"), key("exactly_once", 15, "true"),
      key("ordering", 10, "per-key", "total"))
    let target = pick(["foxtrot", "foxtrot", "golf", "golf", ""])
    let written = target == "golf" ? "golf: {}" : write(target)
    return map(
      "service: india", trigger, target.isEmpty ? "" : "writes: {\(written)}",
      key("reads", 25, "[foxtrot]", "{echo: {rows: 200}}"), key("calls", 35, "[\(partner)]"),
      key("holds", holds ? 100 : 0, "quebec"), key("duration", 25, "100ms", "2m"),
      key("burst", 12, "50000"), key("fan_out", 8, "2000"), key("pushes", 8, "5000"),
      "requirements: \(requirements)")
  }
}
