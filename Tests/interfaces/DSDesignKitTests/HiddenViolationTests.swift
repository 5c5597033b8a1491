import Analysis
import DSDesignKit
import Testing

/// Pairs of specs on either side of a check. `<a|b>` is `a` in the sound spec, and `b` in the other.
struct HiddenViolationTests {
  private static let shop = """
    services: {bank: {external: true, idempotency_keys: true}}
    stores: {db: {product: postgresql}, jobs: {product: sqs}}

    """

  private func analyze(_ body: String, isSound: Bool) throws -> AnalysisResult {
    let text = body.replacing(/<([^<>|]*)\|([^<>|]*)>/) { isSound ? $0.1 : $0.2 }
    return try Session().analyze([
      SourceFile(name: "spec", text: "dsdesign: 1\nsystem: Test\n\(text)\n")
    ])
  }

  @Test(arguments: [
    (
      "event-beside-the-write@close",
      """
      data: {ticket: {store: db, class: order, states: [open, closed]}}
      operations:
        open: {writes: {ticket: {update: insert}}, publishes: {Moved: {to: jobs, via: outbox}}}
        close: {writes: {ticket: {from: open, to: closed}}, publishes: {Moved: {to: jobs, via: <outbox|dual-write>}}}
      """
    ),
    (
      "caller-sends-again@import",
      """
      data: {ticket: {store: db, class: order, states: [open, closed]}}
      operations:
        import: {called_by: bank, writes: {ticket: {update: insert}}, <idempotency_key: event-id|idempotent: false>}
      """
    ),
    (
      "once-per-entity@close",
      """
      data: {ticket: {store: db, class: order, states: [open, closed]}, note: {store: db}}
      operations:
        open: {steps: [{do: log, writes: {ticket: {update: insert}, note: {update: insert}}}]}
        close:
          steps: [{do: log, <|once_per: ticket, >writes: {ticket: {from: open, to: closed}, note: {update: insert}}}]
      """
    ),
    (
      "invariant@credit",
      """
      data: {credit: {store: db, class: money, invariants: [non-negative]}}
      operations:
        move: {steps: [{do: look, reads: credit}, {do: pay, calls: bank}, {do: book, writes: {credit: {update: <increment|decrement>}}}]}
      """
    ),
    (
      "missing-error-transition@pay",
      """
      data: {payout: {store: db, class: money, states: [new, half, done], transient: [new, half]}}
      operations:
        pay:
          progress: durable
          requirements: {atomicity: eventual}
          steps:
            - {do: open, writes: {payout: {update: insert}}, idempotency_key: {name: id, per: payout}}
            - {do: first, calls: bank, idempotency_key: {name: one, per: payout}}
            - {do: note, writes: {payout: {from: new, to: half}}}
            - {do: second, calls: bank, <retriable: true, |>idempotency_key: {name: two, per: payout}}
            - {do: close, writes: {payout: {from: half, to: done}}}
      """
    ),
  ])
  func `only the unsound spec has the finding`(finding: String, body: String) throws {
    for isSound in [true, false] {
      let found = try analyze(Self.shop + body, isSound: isSound).findings.map {
        "\($0.rule.id)@\($0.subject.name)"
      }
      #expect(found.contains(finding) != isSound, "\(found)")
    }
  }

  @Test(arguments: 0...6)
  func `a stale read is found after any number of events`(relays: Int) throws {
    let chain = (0..<relays).map {
      "  relay\($0): {consumes: {E\($0): jobs}, publishes: {E\($0 + 1): jobs}}\n"
    }
    let body = """
      topology: {regions: {eu: {zones: [a, b]}}}
      stores: {db: {product: postgresql, replicas: [eu/a, eu/b]}, jobs: {product: sqs}}
      data: {doc: {store: db}}
      operations:
        save: {writes: {doc: {update: insert}}, publishes: {E0: {to: jobs, via: outbox}}}
      \(chain.joined())  index: {consumes: {E\(relays): jobs}, reads: doc, reads_from: <leader|follower>}
      """
    for isSound in [true, false] {
      let rules = try analyze(body, isSound: isSound).findings.map(\.rule.id)
      #expect(rules.contains("read-your-writes") != isSound, "\(rules)")
    }
  }

  @Test(arguments: [
    """
    stores: {db: {product: postgresql}, memo: {product: redis, role: cache, cache: {invalidation: before-ack, ttl: 1m}}}
    data: {page: {stores: [db, memo]}}
    operations: {edit: {writes: page}, op: {reads: page, <guard: version, |>requirements: {session: read-your-writes}}}
    """,
    """
    topology: {regions: {eu: {}}, clocks: {steps: false}}
    services: {api: {instances: <1|2>}}
    stores: {db: {product: postgresql}}
    data: {line: {store: db}}
    operations: {op: {service: api, writes: line, ordering_by: wall-clock, requirements: {ordering: per-key}}}
    """,
    """
    stores: {db: {product: postgresql}}
    data: {line: {store: db, type: log}}
    operations: {op: {writes: line, ordering_by: <sequence|vector>, requirements: {ordering: total}}}
    """,
    """
    stores: {db: {product: postgresql}}
    data: {line: {store: db, timestamps: <server|wall-clock>}}
    operations: {op: {writes: line, requirements: {ordering: per-key}}, list: {reads: {line: {query: list, by: [topic, time]}}}}
    """,
    """
    topology: {regions: {eu: {zones: [a, b, c]}}}
    stores: {db: {product: cassandra, replicas: [eu/a, eu/b, eu/c], settings: {replication_factor: 3, write_consistency: QUORUM, read_consistency: QUORUM}}}
    data: {pick: {store: db, conflict: last-writer-wins, timestamps: <hybrid|wall-clock>}}
    operations: {edit: {writes: pick}, op: {reads: pick, requirements: {session: read-your-writes}}}
    """,
    """
    topology: {regions: {eu: {zones: [a, b]}}}
    stores: {db: {product: mysql, shards: 4, replicas: [eu/a, eu/b]}}
    data: {ask: {store: db, key: topic}, answer: {store: db, key: <topic|author>}}
    operations: {edit: {writes: [ask]}, op: {reads: [ask, answer], reads_from: follower, requirements: {consistency: consistent-prefix}}}
    """,
    """
    topology: {regions: {eu: {zones: [a, b]}}}
    stores: {db: {product: postgresql, replicas: [eu/a, eu/b], failover: {fencing: <stonith|none>}}}
    data: {row: {store: db}}
    failure_detection: {watch: {watches: db, on_suspect: failover}}
    operations: {op: {writes: row, requirements: {on_partition: refuse}}}
    """,
    """
    topology: {regions: {eu: {}, us: {}}}
    services: {api: {runs_in: <eu|us>}}
    stores: {db: {product: postgresql, replicas: [eu]}, memo: {product: in-process, role: cache}}
    data: {op: {stores: [db, memo], resident: true, written_in: eu}}
    operations: {show: {service: api, reads: op}}
    """,
    """
    services:
      names: {external: true, availability: 99%}
      main: {external: true, availability: 99.99%, depends_on: names}
      spare: {external: true, availability: 99.99%, <|depends_on: names, >stands_in_for: main}
    operations: {op: {calls: main, requirements: {availability: 99.9%}}}
    """,
    """
    services: {sink: {}}
    operations:
      op: {every: 1h, duration: 1s, calls: sink, requirements: {deadline: 1m}}
      put: {service: sink, batch: {size: 500, wait: <1s|5m>}}
    """,
  ])
  func `only the sound spec meets its requirement`(body: String) throws {
    for isSound in [true, false] {
      let results = try analyze(body, isSound: isSound).analysis.requirements.all.filter {
        $0.subject.name == "op"
      }
      #expect(
        !results.isEmpty && results.allSatisfy(\.conclusion.holds) == isSound,
        "\(results.map(\.conclusion))")
    }
  }

  @Test func `a conditional write after a commit comes with one transaction`() throws {
    let report = try analyze(
      """
      stores: {db: {product: mongodb}}
      data: {bag: {store: db, class: inventory}, chest: {store: db, class: inventory}}
      operations:
        take:
          guard: none
          steps: [{do: look, reads: chest}, {do: add, writes: {bag: {update: increment}}}, {do: cut, writes: {chest: {update: overwrite}}}]
        fill: {reads: chest, writes: {chest: {update: overwrite}}, guard: none}
      """, isSound: false
    ).report()
    #expect(report.contains("Commit it in one transaction with the write to `bag`"))
    #expect(report.contains("`fill` must raise it too"))
  }

  @Test func `the report names an operation that no search ran`() throws {
    let report = try analyze(
      Self.shop + """
        data: {ticket: {store: db, states: {open: [closed], lost: [closed]}}}
        operations:
          open: {writes: {ticket: {update: insert}}}
          find: {writes: {ticket: {from: lost, to: closed}}}
        """, isSound: false
    ).report()
    #expect(report.contains("the work of `find`"), "\(report)")
  }
}
