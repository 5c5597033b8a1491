/// A spec that sets every field of the format.
let fullDescription = """
  dsdesign: 1
  system: {name: Order platform, summary: Takes orders, problem: Orders are lost, non_goals: [Returns], rationale: [No lock-in], stage: production, scale: {peak_rate: 2500/s, data_size: 800GiB, growth: 2x/year, users: 5, peak_duration: 2h, average_load: 30%}}
  team: {engineers: 8, operators: 2, skills: {postgresql: expert, raft: none}}
  priorities: [correctness, availability]
  constraints: {managed_only: true, residency: [us-east], forbidden: [redis], required: [etcd], budget: 2000}
  requirements: {deadline: 5m, consistency: linearizable, staleness: any, session: [read-your-writes], ordering: per-key, atomicity: none, on_partition: refuse, availability: 99.95%, latency: {p99: 500ms, p99.9: 2s}, data_loss: 5m, recovery_time: 1h, survive: power-loss, tolerate_faults: 1, byzantine: false, exactly_once: true}
  topology:
    regions:
      us-east: {zones: [a, b, c], provider: "aws:us-east-1", availability: 99.9%, location: {lat: 38.9, lon: -77.0}}
      eu-west: {zones: [a, b], kind: site, count: 40}
    links:
      - {between: [us-east, eu-west], rtt: {p50: 76ms, p99: 90ms}, jitter: 2ms, loss: 0.01%, bandwidth: 10GB/s, outage: 5m, partial: true}
    clocks: {sync: ntp, max_offset: 20ms, enforced: true, drift: 200ppm, leap: smear, steps: false}
    shared_fate: [{of: power, places: [us-east/a, us-east/b]}]
    pauses: {max: 1500ms}
    fault_model: crash
    trust: public
  services:
    checkout:
      runs_in: [us-east/a, us-east/b]
      instances: 6
      external: false
      availability: 99.9%
      latency: {p50: 5ms}
      idempotency_keys: true
      stands_in_for: checkout
      outline: [bounded-misses]
      concurrency: 8
      pools: {orders-db: 5, events: [2, 3]}
      processes: 4
      surge: 25%
      shutdown_grace: 30s
      shutdown_delay: 5s
      idle_timeout: 60s
      max_clock_offset: 1m
      reversible: true
      status_lookup: true
      reconnects: true
      session_state: false
      rate_limit: 50/s
      destinations: {count: 800, concurrency: 4}
      idempotency_window: 24h
      max_run_time: 15m
      read_only: false
      legacy: false
      existing: true
      failover: {mode: automatic, timeout: 30s, fencing: none, cross_region: false, region_mode: manual, region_timeout: 30m}
      depends_on: [orders-db]
      recovers_with: [card-processor]
      health_check: {depth: deep, seen_from: peers, interval: 5s, missed: 3, on_failure: remove, checks: [orders-db], startup_grace: 1m}
      capacity: {headroom: 30%, without_cache: 40%, cold_start: 10m, survives_loss_of: zone}
      on_bad_input: skip
      queue: {bound: none, overflow: shed}
      limits: [{of: threads, at: 10000, now: 90%, grows: linear, monitored: false}]
      cells: 3
      tenants: 10
      integrity: {checksums: end-to-end, compares_replicas: true, validates_input: false}
      diverse: false
      failover_tested: 90d
      full_restart_tested: never
      deployment: {platform: cluster, storage: persistent, memory_limit: 2GiB, memory: 1GiB, bounds_memory: true, spread: required, disruption_budget: true, max_unavailable: 1, voters: 3, metadata_replicas: 3, replicates: true, stops_in_minority: true, overlaps: false, singleton: false, stable_identity: true, restarts: true, runs_every: 5m, has_deadline: true, base_backups: true, deletion_protection: true, final_snapshot: true, backup_retention: 7d, holds_dead_letters: false, source_retention: 4d, dead_letter_cycle: false, max_receives: 5, fixed_capacity: false}
    card-processor: {external: true, instances: {min: 2, max: 900}}
  stores:
    orders-db:
      product: postgresql
      version: 16
      settings: {synchronous_commit: "on", writeConcern: {w: 1}, l: [a, b]}
      replicas: [us-east/a, {place: us-east/b, role: follower, count: 2}]
      shards: 4
      failover: {mode: manual}
      monitored_lag: 5s
      guarantees: {reads: linearizable, writes: linearizable, isolation: serializable, replication: quorum, quorum: {read: 2, write: 2, replicas: 3}, flush: each-write, fails_over: majority, local_reads: false, bounded_clock: 500ms}
      replication: quorum
      per: region
      backups: {every: 1h, restore_tested: true, restore_takes: 4h, point_in_time: true, isolated: true, at: [eu-west/a], monitored: true}
      latency: {read: {p50: 1ms}, write: {p50: 2ms}, flush: {p99: 10ms}}
      role: cache
      cache: {invalidation: ttl, ttl: 60s, coalesces_misses: true, hit_ratio: 95%}
      verifies_before_leading: true
      legacy: false
      max_clock_offset: 500ms
      pooler: {mode: transaction, size: 100, max_clients: 5000, product: pgbouncer}
      disk: 500GB
      tested_load: {writes: 5k/s, reads: 50k/s, size: 2TB}
      replication_slots: {search: active}
      depends_on: [events]
      recovers_with: [card-processor]
      health_check: {depth: deep, seen_from: peers, interval: 5s, missed: 3}
      capacity: {headroom: 30%, without_cache: 40%, cold_start: 10m, survives_loss_of: zone}
      on_bad_input: skip
      queue: {bound: none, overflow: shed}
      limits: [{of: threads, at: 10000, now: 90%, grows: linear, monitored: false}]
      cells: 3
      tenants: 10
      integrity: {checksums: end-to-end, compares_replicas: true, validates_input: false}
      diverse: false
      failover_tested: 90d
      full_restart_tested: never
      deployment: {platform: cluster, storage: persistent, memory_limit: 2GiB, memory: 1GiB, bounds_memory: true, spread: required, disruption_budget: true, max_unavailable: 1, voters: 3, metadata_replicas: 3, replicates: true, stops_in_minority: true, overlaps: false, singleton: false, stable_identity: true, restarts: true, runs_every: 5m, has_deadline: true, base_backups: true, deletion_protection: true, final_snapshot: true, backup_retention: 7d, holds_dead_letters: false, source_retention: 4d, dead_letter_cycle: false, max_receives: 5, fixed_capacity: false}
    events: {product: kafka, backups: none}
  data:
    order: {store: orders-db, class: order, type: register, invariants: [unique], conflict: reject, timestamps: hybrid, written_in: [us-east], home: per-item, resident: false, size: 10GB, items: 1000, expires_after: 10m, hottest_key: 10%, pruned: true, states: [open, paid], transient: [open], belongs_to: {data: ledger, state: kept}, reserves: ledger, item_size: 2KB, key: order-id, escrow: false, data_loss: any, keep_for: forever, tombstones: 30d, compression: 2.5, largest_tenant: 20%, owner: checkout, outline: [expiry-sweep]}
    ledger: {states: [kept], invariants: [upper-bound]}
    feed: {stores: [orders-db, events], derived_from: [order]}
  operations:
    place-order:
      service: checkout
      reads: [order]
      writes: {order: {from: open, to: paid, otherwise: stop, update: overwrite, guard: version, fields: [total], rows: 2}}
      calls: [card-processor, checkout]
      steps: [{do: a, reads: {order: {state: open, otherwise: retry, query: list, by: [user-id], rows: 20}}, writes: [feed], tolerates: [loss], once_per: order, when: error, of: [b], on_error: fail, lookup: false, confirms: [], hit_ratio: 90%, reverses: true, publishes: {E: events}, calls: card-processor, undo: c, undo_reliable: true, undo_marker: true, idempotent: true, retriable: true, duration: 5ms, transaction: t1, update: overwrite, guard: version, idempotency_key: {name: order-id, per: order, window: 1d}, on_timeout: reconcile, fan_out: 2}, {do: b}]
      coordinated_by: 2pc
      progress: durable
      session_by: leader
      verified_by: signature
      isolation: serializable
      guard: row-lock
      publishes: {E: {to: events, via: dual-write, when: after-commit, key: order-id, delay: 1h}}
      consumes: {F: {from: events, delivery: at-least-once, dead_letter: true, ordering: per-key, ack: after-processing, batch: 500, extends_deadline: true, visibility_timeout: 5m, unique: until-done}}
      from: [us-east]
      called_by: [checkout]
      every: 1d
      reads_from: quorum
      rate: 40k/s
      rate_limit: 30k/s
      idempotent: true
      idempotency_key: order-id
      commutative: false
      repeated_by_users: true
      timers: monotonic
      timeout: 2s
      retries: {attempts: unbounded, backoff: exponential, jitter: true, budget: 10%, max_elapsed: 1h, by: caller}
      circuit_breaker: true
      fallback: cached
      load_shedding: false
      ordering_by: hlc
      requirements: {availability: 99%, data_loss: {node: none, zone: 1s, region: 1m}, recovery_time: {node: 1m, zone: 5m, region: 1h}}
      settings: {readConcern: majority}
      update: increment
      duration: {p50: 2s, p99: 45m}
      follows: [place-order]
      repairs: [place-order]
      not_before: {browse: 1m}
      not_after: {browse: 1h}
      holds: c
      polls: {data: order, cursor: timestamp, state: open, older_than: 1h, heartbeat: 1m, due_within: 1h, lease: 1m, blocks_key: true}
      fires_on: one-instance
      fan_out: 4
      batch: {size: 100, wait: 1s}
      burst: 20k
      per_day: 2M
      pushes: 2000
      duration_per: message
      invokes: {place-order: 1}
      call_timeout: none
      connections: 2
      ack: after-processing
      on_error: fail
      tolerates: [duplicate]
      once_per: order
      caused_by: []
      outline: [saga]
      optional: [events]
    browse: {}
  coordination:
    c: {purpose: leader-election, store: orders-db, mechanism: redlock, lease: {ttl: 1s, renew_every: 400ms, clock: local}, fencing: none, protects: [orders-db], holders: 3, scope: session, expires: true, release: if-owner, on_loss: exit}
  failure_detection:
    f: {watches: orders-db, runs_in: [us-east], method: phi-accrual, interval: 1s, missed: 3, phi: 8.5, timeout: 5s, on_suspect: failover, observers: 3, quorum_of_observers: true}
  changes:
    d: {of: code, affects: [checkout], scope: canary, mixed_versions: untested, validated: true, rollback: true, blocks_writes: 10s}
  automation:
    a: {acts_on: [checkout], does: scale, concurrency: 5, backoff: none, floor: true, checks_current_state: once, kill_switch: true, instances: 2, fencing: token}
  practices: {idempotency: true, guarded_writes: true, outbox: true, finishing: false, fencing: true, dead_letters: true, run_limits: true, state_checks: true, cache_clearing: true, own_writes: true, backups: true, restore_tests: false, load_tests: true, tombstones: true, committed_reads: true, retry_deadlines: true}
  questions: {"1": {ask: How large is the team, keys: [team.engineers]}}
  left_out: ["monitoring: on"]
  accepted_risks:
    - {rule: even-voter-count, subject: orders-db, because: cheap, owner: platform, until: 2026-12-31}
  """
