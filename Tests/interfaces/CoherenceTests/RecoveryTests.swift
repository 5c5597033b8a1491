import DSDesignKit
import Testing

/// Each design that teams run is approved, and one change that makes it unsound is refused.
@Suite struct RecoveryTests {
  struct Twins: CustomTestStringConvertible {
    let testDescription: String
    let sound: String
    /// A part of the sound spec, and what replaces it in each unsound twin.
    let faults: [(from: String, to: String)]
    /// Whether the faults are serious. The others only get a finding of medium severity.
    let isRefused: Bool

    init(
      _ name: String, _ sound: String, isRefused: Bool = true, faults: [(from: String, to: String)]
    ) {
      (testDescription, self.sound, self.faults) = (name, sound, faults)
      self.isRefused = isRefused
    }
  }

  private static let regions = """
    topology:
      regions:
        eu: {provider: "aws:eu-west-1", zones: [a, b, c]}
        dr: {provider: "aws:eu-central-1", zones: [a, b, c]}

    """
  private static let sweeper =
    "sweep: {service: app, every: 1m, polls: {data: job, state: due, older_than: 2m}, repairs: [run], publishes: {Run: jobs}}"
  private static let standby =
    regions + """
      requirements: {survive: region, data_loss: {zone: none, region: 1m}, recovery_time: {zone: 5m, region: 1h}}
      services:
        app: {runs_in: [eu/a, eu/b], instances: 2}
        spare: {runs_in: [dr/a, dr/b], instances: 2, stands_in_for: app, failover: {mode: manual, timeout: 20m}}
      stores:
        db:
          {product: aurora, replicas: [eu/a, eu/b, dr/a], monitored_lag: 10s, backups: {point_in_time: true},
           failover: {mode: automatic, cross_region: true, region_mode: manual, region_timeout: 30m}}
        jobs: {product: sqs, per: region, replicas: [eu, dr]}
      data: {job: {store: db, states: [due, done], transient: [due]}}
      operations:
        add: {service: app, writes: {job: {update: insert}}, publishes: {Run: {to: jobs, via: outbox}}}
        run: {service: app, consumes: {Run: {from: jobs, dead_letter: true}}, writes: {job: {from: due, to: done}}}
        \(sweeper)
      """
  private static let cockroach = """
    topology: {regions: {va: {zones: [a, b, c]}, oh: {zones: [a]}, or: {zones: [a]}}}
    stores:
      db: {product: cockroachdb, replicas: [va/a, va/b, va/c, oh/a, or/a], backups: {every: 1h, point_in_time: true}, settings: {num_replicas: 3}}
    data: {scans: {store: db, class: audit-log}}
    operations: {scan: {writes: [scans], requirements: {survive: zone}}}
    """

  private static let journal = """
    stores: {db: {product: postgresql, backups: {point_in_time: true}}}
    data: {balance: {store: db, class: money}, entry: {store: db, class: money, type: log, invariants: [unique]}}
    operations:
      credit:
        idempotency_key: id
        steps:
          - &note {do: note, transaction: t, writes: {entry: {update: insert, guard: unique-index}}}
          - {do: add, transaction: t, writes: {balance: {update: increment}}}
      debit: &debit
        idempotency_key: id
        steps: [{do: take, transaction: t, reads: [balance], writes: [balance], guard: row-lock}, *note]
      fine: *debit
    """

  private static let twins = [
    Twins(
      "a warm standby", standby,
      faults: [
        (sweeper, ""), ("monitored_lag: 10s", "monitored_lag: 5m"),
        ("region_timeout: 30m", "region_timeout: 2h"), ("timeout: 20m", "timeout: 2h"),
        ("zone: 5m", "zone: 10s"), ("{zone: 5m,", "{node: 10s, zone: 5m,"),
        ("region: 1m", "region: none"), ("replicas: [eu, dr]", "replicas: [eu]"),
        ("runs_in: [dr/a, dr/b]", "runs_in: [eu/c]"), ("eu/b, dr/a]", "dr/a]"),
      ]),
    Twins(
      "an asynchronous mirror",
      regions + """
        requirements: {survive: region, data_loss: 1m}
        services: {api: {runs_in: [eu, dr], instances: 6}}
        stores:
          log:
            product: kafka
            replicas: [eu/a, eu/b, eu/c, {place: dr/a, role: standby}, {place: dr/b, role: standby}, {place: dr/c, role: standby}]
            failover: {mode: automatic, cross_region: true, region_mode: manual}
            monitored_lag: 20s
            settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}
        operations: {ingest: {service: api, from: [eu], publishes: {Scan: log}}}
        """,
      faults: [("monitored_lag: 20s", "monitored_lag: 5m"), ("data_loss: 1m", "data_loss: none")]),
    Twins(
      "a sweeper restores one of two events",
      """
      requirements: {survive: region, data_loss: none}
      topology:
        regions:
          nl: {provider: "gcp:europe-west4", zones: [a, b]}
          de: {provider: "gcp:europe-west3", zones: [a, b]}
          be: {provider: "gcp:europe-west6", zones: [a]}
      services: {app: {runs_in: [nl, de], instances: 4}, push: {external: true}}
      stores:
        db: {product: spanner, replicas: [nl/a, nl/b, de/a, de/b, {place: be/a, role: witness}], backups: {every: 24h}}
        jobs: {product: pubsub, per: region, replicas: [nl, de]}
      data: {log: {store: db}, job: {store: db, states: [due, done], transient: [due]}}
      operations:
        add: {service: app, writes: {job: {update: insert}}, publishes: {Run: {to: jobs, via: outbox}}}
        run:
          {service: app, consumes: {Run: {from: jobs, dead_letter: true}}, writes: {job: {from: due, to: done}},
           requirements: {exactly_once: true, deadline: 10m}}
        \(sweeper)
        touch: {service: app, writes: {log: {update: append}}, publishes: {Moved: {to: jobs, via: outbox}}}
        notify: {service: app, consumes: {Moved: {from: jobs, dead_letter: true}}, calls: push, tolerates: [duplicate, loss]}
      """,
      faults: [
        (sweeper, ""), ("[duplicate, loss]", "[duplicate]"), ("deadline: 10m", "deadline: 20s"),
      ]),
    Twins(
      "a limiter queues a short peak",
      """
        scale: {peak_duration: 30m}
      services:
        texter: {instances: 3, concurrency: 400}
        sms: {external: true, latency: {p99: 1s}, rate_limit: 400/s}
      stores: {jobs: {product: sqs}}
      operations:
        enqueue: {rate: 600/s, publishes: {Text: jobs}}
        send:
          {service: texter, rate_limit: 380/s, consumes: {Text: {from: jobs, dead_letter: true}}, calls: sms,
           tolerates: [loss, duplicate], requirements: {deadline: 30m}}
      """,
      faults: [
        ("peak_duration: 30m", "peak_duration: 3h"), ("rate_limit: 380/s", "rate_limit: 100/s"),
        ("rate_limit: 380/s", "rate_limit: 590/s"),
      ]),
    Twins(
      "a sweep waits for a heartbeat to expire",
      """
      stores: {db: {product: postgresql}}
      data: {jobs: {store: db, states: {queued: [started], started: [done, failed]}, transient: [queued, started]}}
      operations:
        submit: {writes: {jobs: {update: insert}}}
        work:
          {fires_on: loop, every: 1s, duration: 20m, polls: {data: jobs, state: queued},
           steps: [{do: start, writes: {jobs: {from: queued, to: started}}}, {do: finish, writes: {jobs: {from: started, to: done}}}]}
        watch: {every: 30s, polls: {data: jobs, state: started, older_than: 90s, heartbeat: 20s}, writes: {jobs: {from: started, to: failed}}}
      """, isRefused: false,
      faults: [(", heartbeat: 20s", ""), ("heartbeat: 20s", "heartbeat: 2m")]),
    Twins(
      "a takeover within the RTO",
      """
      requirements: {survive: zone}
      topology: {regions: {eu: {zones: [a, b, c]}}}
      services: {control: {instances: 3, runs_in: [eu]}}
      stores: {db: {product: cockroachdb, replicas: 3}}
      data: {target: {store: db}}
      coordination:
        lead: {purpose: leader-election, store: db, lease: {ttl: 10s, renew_every: 3s, clock: server}, fencing: token, protects: [db]}
      operations:
        dispatch: {service: control, every: 500ms, duration: 50ms, holds: lead, writes: [target], requirements: {deadline: 2s, recovery_time: 30s}}
      """, faults: [(", recovery_time: 30s", ""), ("recovery_time: 30s", "recovery_time: 5s")]),
    Twins(
      "a workflow passes the key that its callee requires",
      """
      services: {trips: {}, cars: {}, hotels: {}}
      stores: {car-db: {product: postgresql}, hotel-db: {product: postgresql}}
      data: {rentals: {store: car-db, class: booking}, stays: {store: hotel-db, class: booking}}
      operations:
        book: {service: trips, progress: durable, steps: [{do: car, calls: cars, undo: cancel}, {do: hotel, calls: hotels}]}
        rent: {service: cars, writes: [rentals], idempotency_key: rental-id}
        reserve: {service: hotels, writes: [stays], idempotency_key: stay-id}
      """,
      faults: [
        (", idempotency_key: rental-id", ""),
        ("progress: durable", "progress: durable, retries: 3"),
      ]),
    Twins(
      "a log restores what a backup lacks",
      """
      requirements: {data_loss: none}
      topology: {regions: {eu: {zones: [a, b, c]}}}
      stores:
        log: {product: kafka, replicas: 3, settings: {acks: all, min.insync.replicas: 2, replication.factor: 3, retention.ms: 2592000000}}
        series:
          {product: cassandra, replicas: 3, backups: {every: 1d, restore_tested: true, isolated: true},
           settings: {replication_factor: 3, write_consistency: QUORUM, read_consistency: QUORUM, commitlog_sync: batch}}
      data: {readings: {store: series, class: telemetry}}
      operations:
        upload: {publishes: {Reading: log}}
        load: {consumes: {Reading: {from: log, ack: after-processing, dead_letter: true}}, writes: {readings: {update: upsert}}, idempotent: true}
      """,
      isRefused: false,
      faults: [("2592000000", "3600000"), ("{publishes: {Reading: log}}", "{writes: [readings]}")]),
    Twins(
      "voters in one region outlast a zone", cockroach,
      faults: [("survive: zone", "survive: region"), ("va/b, va/c", "va/a, va/a")]),
    Twins(
      "five voters outlast a node",
      cockroach.replacing("num_replicas: 3", with: "num_replicas: 5").replacing(
        "survive: zone", with: "survive: node"), faults: [("num_replicas: 5", "num_replicas: 1")]),
    Twins(
      "two transactions append to one journal", journal,
      faults: [
        ("type: log", "type: register"),
        (
          "writes: {entry: {update: insert, guard: unique-index}}",
          "reads: [entry], writes: {entry: {update: overwrite}}, guard: row-lock"
        ),
      ]),
    Twins(
      "overlapping polls claim different rows",
      """
      services: {sms: {external: true, latency: {p99: 8s}}}
      stores: {db: {product: postgresql}}
      data: {job: {store: db, states: [queued, claimed]}}
      operations:
        work:
          {every: 5s, polls: {data: job, state: queued}, call_timeout: 30s, tolerates: [loss],
           steps: [{do: claim, writes: {job: {from: queued, to: claimed}}}, {do: send, calls: sms}]}
      """, faults: [("from: queued, ", "")]),
    Twins(
      "a lease that only saves work",
      """
      stores: {locks: {product: dynamodb}, files: {product: s3}}
      data: {report: {store: files}}
      coordination: {once: {purpose: efficiency, store: locks, lease: {ttl: 30s, renew_every: 15s}}}
      operations: {build: {every: 1h, holds: once, writes: [report], idempotent: true}}
      """, faults: [("purpose: efficiency", "purpose: mutual-exclusion")]),
  ]

  private func sample(_ body: String) throws -> Sample {
    try Sample("dsdesign: 1\nsystem:\n  name: Recovery\n" + body)
  }

  private func outcome(_ body: String) throws -> (isApproved: Bool, isWarned: Bool) {
    let sample = try sample(body)
    return (
      sample.report[at: "verdict"][at: "approved"] == .bool(true),
      sample.claims.contains { $0.severity >= .medium }
    )
  }

  @Test(arguments: twins)
  func `only the sound twin is approved`(twins: Twins) throws {
    #expect(try outcome(twins.sound) == (true, false))
    for (from, to) in twins.faults {
      let unsound = try outcome(twins.sound.replacing(from, with: to))
      #expect(twins.isRefused ? !unsound.isApproved : unsound.isWarned, "\(from) → \(to)")
    }
  }

  @Test(arguments: [
    ("region: 1m", "region: none", "data_loss.region"),
    ("region_timeout: 30m", "region_timeout: 2h", "recovery_time.region"),
    ("zone: 5m", "zone: 10s", "recovery_time.zone"),
  ])
  func `a missed tier fails no other`(from: String, to: String, tier: String) throws {
    let results = try sample(Self.standby.replacing(from, with: to)).result.analysis.requirements
    let missed = results.stated.filter { $0.kind != .survive && !$0.conclusion.holds }
    #expect(missed.map { $0.path.dropFirst().joined(separator: ".") } == [tier])
  }

  @Test func `an accepted finding covers every check with its cause`() throws {
    let text = Self.journal.replacing("type: log", with: "type: register")
    #expect(
      try outcome(text + "\naccepted_risks: [{rule: no-deadlock, because: It retries}]").isApproved)
  }
}
