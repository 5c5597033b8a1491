import Diagnostics
import SystemModel
import Testing

/// Shorthand forms are either accepted, or rejected with help that shows the correct form.
struct ShorthandTests {
  /// The contents of a spec, without source spans.
  private func content(_ value: FieldValue) -> String {
    switch value {
    case .record(let view):
      "{\(view.statedFields.map { "\(view.fields[$0.index].key): \(content($0.value.value))" })}"
    case .list(let items): "\(items.map { content($0.value) })"
    case .map(let entries): "\(entries.map { "\($0.name): \(content($0.value.value))" })"
    default: "\(value)"
    }
  }

  private func text(_ sections: String, operation: String = "") -> String {
    description(with: sections, operation: "{\(operation)}")
  }

  @Test(arguments: [
    ("retries: 3", "retries: {attempts: 4}"), ("retries: none", "retries: {attempts: 1}"),
    ("reads: a", "reads: [a]"), ("steps: [pay]", "steps: [{do: pay}]"),
    ("steps: {do: pay}", "steps: [{do: pay}]"), ("publishes: {E: q}", "publishes: {E: {to: q}}"),
    ("consumes: [E]", "consumes: {E: {}}"), ("idempotent: yes", "idempotent: true"),
    ("isolation: READ COMMITTED", "isolation: read-committed"),
    ("requirements: {data_loss: 0}", "requirements: {data_loss: 0s}"),
    ("requirements: {staleness: PT5S}", "requirements: {staleness: 5s}"),
    (
      "requirements: {rpo: 1m, recoveryTime: 1h}",
      "requirements: {data_loss: 1m, recovery_time: 1h}"
    ),
    ("retry: {max-attempts: unlimited}", "retries: {attempts: unbounded}"),
    ("retries: forever", "retries: {attempts: unbounded}"), ("guard: false", "guard: none"),
    ("coordinated_by: two-phase-commit", "coordinated_by: 2pc"),
    ("reads_from: replicas", "reads_from: follower"), ("description: Buys, rate: 1/s", "rate: 1/s"),
    ("schedule: '*/5 * * * *'", "every: 5m"), ("every: '15 */6 * * *'", "every: 6h"),
    ("cron: '0 2 * * *'", "every: 1d"), ("every: '0 2 * * SUN'", "every: 7d"),
    ("every: '0 0 1 * *'", "every: 30d"), ("every: '@hourly'", "every: 1h"),
  ])
  func `shorthand in an operation equals its long form`(short: String, long: String) throws {
    let sections = "stores: {q: {}}\ndata: {a: {}}"
    let (first, problems) = read(text(sections, operation: short))
    #expect(problems.map(summary) == [])
    let second = try #require(read(text(sections, operation: long)).0)
    #expect(first.map { content($0.reflected) } == content(second.reflected))
  }

  @Test(arguments: [
    ("stores: {cache: redis}", "stores: {cache: {product: redis}}"),
    ("stores: [{name: db, shards: 2k}]", "stores: {db: {shards: 2000}}"),
    ("stores: [{db: {failover: manual}}]", "stores: {db: {failover: {mode: manual}}}"),
    ("stores: {db: {backups: daily}}", "stores: {db: {backups: {every: 1d}}}"),
    ("data: {a: {class: orders, ttl: 1d}}", "data: {a: {class: order, expires_after: 1d}}"),
    (
      "data: {a: {class: ledger, conflict: LWW}}",
      "data: {a: {class: money, conflict: last-writer-wins}}"
    ),
    ("services: [a, b]", "services: {a: {}, b: {}}"),
    (
      "topology: {regions: {r: [a]}}\nservices: {s: {runs_in: r/a}}",
      "topology: {regions: {r: {zones: [a]}}}\nservices: {s: {runs_in: [r/a]}}"
    ),
    (
      "topology: {regions: [r]}\nstores: {db: {replicas: r}}",
      "topology: {regions: {r: {}}}\nstores: {db: {replicas: [r]}}"
    ),
  ])
  func `shorthand for a section equals its long form`(short: String, long: String) throws {
    let (first, problems) = read(text(short))
    #expect(problems.map(summary) == [])
    #expect(
      first.map { content($0.reflected) } == content(try #require(read(text(long)).0).reflected))
  }

  @Test(arguments: [
    ("calls: [stripe]", "{stripe: {external: true}}"), ("from: eu/a", "{eu: {zones: [a]}}"),
    ("requirements: {latency: 200 ms}", "`latency: {p99: 200ms}`"),
    ("publishes: {to: q}", "`NAME: {to: STORE}`"), ("publishes: [q]", "{EVENT: {to: q}}"),
    ("reads: 'a, b'", "[a, b]"), ("qps: 5/s", "`rate`?"),
    ("requirements: {consistency: strong}", "`linearizable`?"),
    ("every: '0 9 * * 1-5'", "`every: 1d`"), ("every: '*/7 * * * *'", "`every: 15m`"),
    ("writes: [q]", "`data: {NAME: {store: q}}`"), ("lock: q", "`holds: NAME`"),
    ("offline: true", "`requirements: {on_partition: continue}`"),
    ("steps: [{do: a, retries: 3}]", "move it to `operations.NAME.retries`"),
    ("retries: {sleep: 1s}", "accepts attempts, "),
    ("repairs: {a: 1}", "`repairs: [TEXT]`"), ("rate: 1/s, qps: 2/s", "calls this `rate`"),
    ("rto: 1h", "`requirements: {recovery_time: 1h}`"),
  ])
  func `the help shows the correct form`(field: String, line: String) {
    let helps = read(text("stores: {q: {}}", operation: field)).1.compactMap(\.help)
    #expect(helps.count == 1 && helps[0].contains(line), "\(helps)")
  }

  @Test func `the help names the right keys for callers and replica counts`() {
    let sections = "services: [bank]\nstores: {db: {replicas: {eu: 3}}}"
    let helps = read(text(sections, operation: "from: [bank]")).1.compactMap(\.help).joined()
    #expect(helps.contains("`called_by: [bank]`") && helps.contains("{place: REGION, count: 3}"))
  }

  @Test(arguments: [
    ("failure_detection: {f: {interval: 250d, missed: 1000000000000000}}", "at most 1000000,"),
    ("services: {s: {latency: {p99: 20000d}}}", "at most 1000d"),
    ("topology: {regions: [a, b], links: [{between: [a, b], rtt: 300000d}]}", "at most 1000d"),
    (
      "topology: {regions: [a]}\nstores: {s: {replicas: {place: a, count: 100000000}}}",
      "100000 nodes"
    ),
    ("topology: {regions: \((0...1000).map { "r\($0)" })}", "at most 1000 zones"),
    ("requirements: {tolerate_faults: 9223372036854775807}", "at most 1000000000000000"),
  ])
  func `a value above a limit reports the limit`(sections: String, bound: String) {
    let found = problems(text(sections))
    #expect(found.count == 1 && found[0].contains(bound), "\(found)")
  }

  @Test(arguments: [
    ("services:\n  web: {image: nginx}\n", "this is a Compose file"),
    ("apiVersion: v1\nkind: Pod\n---\napiVersion: v1\nkind: Service\n", "Kubernetes manifest"),
    (
      "dsdesign: 1\nsystem:\n  name:\u{A0}Shop\n  stage: legacy\noperations: [a]\n",
      "no-break space"
    ),
    ("dsdesign: 1\nsystem:\n  name:\u{A0}Shop\noperations: [a]\n", "no-break space"),
    ("dsdesign: 1\nsystem:\n  name:Shop\noperations: [a]\n", "missing space after 'name:'"),
    ("dsdesign: \"cut short in an escape \\u", "unknown escape"),
    ("dsdesign:\u{A0}1\nsystem: Shop\noperations: [a]\n", "no-break space"),
    ("dsdesign: 1\nsystem: {name:\u{A0}Shop}\noperations: [a]\n", "no-break space"),
    ("dsdesign: 1\nsystem: Shop\noperations:\n\u{A0}\u{A0}a: {}\n", "no-break space"),
    ("dsdesign: 1\nsystem\u{FF1A}Shop\noperations: [a]\n", "full-width colon"),
  ])
  func `one message names the cause`(text: String, cause: String) {
    let found = problems(text)
    #expect(found.count == 1 && found[0].contains(cause), "\(found)")
  }

  @Test(arguments: ["\u{85}", "\u{2028}", "\u{2029}"])
  func `an invisible line break causes a warning`(character: String) {
    let (description, problems) = read(text("# pasted\(character)stores: {db: {}}"))
    #expect(description?.stores.names == ["db"])
    #expect(problems.map(\.severity) == [.warning])
    #expect(problems.map(pointedAt) == [character])
  }
}
