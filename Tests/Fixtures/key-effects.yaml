# Specs for the keys that no rule's example depends on. `SpecKeyLaw` edits one key at a time and expects a different
# result. As in the examples of rules, the required top-level keys can be omitted.

- stores: {db: {product: sql, replicas: 3, replication: raft}}
  data: {entry: {store: db}}
  operations: {save: {writes: [entry], requirements: {data_loss: none}}}

- stores: {db: {product: postgresql}}
  data: {entry: {store: db}}
  operations: {save: {writes: [entry], requirements: {consistency: eventual}}}
  left_out: ["nodes: 5"]

- services: {worker: {queue: {bound: 99, overflow: drop}}}
  stores: {db: {product: postgresql}, jobs: {product: sqs}}
  data: {entry: {store: db}}
  operations:
    save: {writes: [entry], publishes: {Saved: {to: jobs, via: outbox}}}
    apply: {service: worker, consumes: {Saved: jobs}, writes: [entry], idempotent: true, requirements: {exactly_once: true}}

# Sound and complete specs, in which one key can decide a requirement
- topology: &one-region {regions: {eu: {zones: [a, b, c], availability: 99.999%}}, fault_model: crash, pauses: {max: 1s}}
  services:
    web:
      runs_in: &zones [eu/a, eu/b, eu/c]
      instances: {min: 3, max: 6}
      availability: 99.99%
      reconnects: true
      concurrency: 8
      processes: 2
      capacity: {headroom: 50%, survives_loss_of: zone}
      health_check: {interval: 5s, missed: 3}
      limits: [{of: threads, at: 500, now: 50, monitored: true}]
      deployment: {platform: cluster, spread: required}
  stores:
    db: &durable
      product: postgresql
      replicas: *zones
      failover: {mode: automatic, timeout: 10s, fencing: stonith}
      settings: {synchronous_standby_names: ANY 1 (*)}
      deployment: {platform: managed, storage: persistent, voters: 3, metadata_replicas: 3, replicates: true, stops_in_minority: true}
  data:
    x: {store: db, invariants: [non-negative], keep_for: 1d, expires_after: 9d, resident: true, written_in: [eu], size: 9GB}
    y: {store: db}
  operations:
    put:
      service: web
      rate: 9/s
      duration: 20ms
      reads: x
      writes: [x, y]
      guard: row-lock
      coordinated_by: local-transaction
      ack: after-processing
      idempotency_key: {name: id, window: 7d}
      retries: {attempts: 3, max_elapsed: 1m, backoff: exponential, jitter: true}
    get: {service: web, reads: x, reads_from: leader, follows: put}
- topology: *one-region
  services:
    web: &fleet {runs_in: *zones, instances: 3}
    worker: {runs_in: *zones, instances: 3, concurrency: 4, on_bad_input: quarantine, queue: {bound: 99, overflow: block}}
  stores:
    db: *durable
    log: {product: kafka, replicas: *zones, settings: {min.insync.replicas: 2, num.partitions: 6}}
  data: {x: {store: db}, y: {store: db, derived_from: x}}
  operations:
    put: {service: web, rate: 9/s, burst: 9, writes: x, idempotency_key: id, publishes: {E: {to: log, via: outbox, key: id, delay: 1s}}}
    copy:
      service: worker
      consumes: {E: {from: log, delivery: at-least-once, ack: after-processing, ordering: per-key, visibility_timeout: 1m}}
      batch: {size: 9, wait: 1s}
      duration: 1s
      writes: y
      idempotency_key: {name: id, window: 20d}
      requirements: {recovery_time: 5m}
    get: {service: web, reads: y, session_by: position}
- topology: *one-region
  services:
    web: *fleet
    api: {runs_in: *zones, instances: 1, failover: {mode: automatic, timeout: 9s}, capacity: {cold_start: 9s}}
    maps: {external: true, read_only: true, availability: 99.99%, latency: {p99: 90ms}, rate_limit: 99/s}
  stores: {db: *durable, locks: {product: etcd, replicas: *zones}}
  data: {x: {store: db}, y: {store: db, derived_from: x}}
  coordination: {lead: {purpose: leader-election, store: locks, lease: {ttl: 15s, renew_every: 3s}, fencing: token}}
  operations:
    show: {service: web, steps: [{do: ask, calls: api, hit_ratio: 50%}], invokes: {get: 2}}
    find: {service: web, calls: maps, rate: 9/s, fan_out: 2, call_timeout: 1s, timeout: 2s}
    get: {service: api, reads: x}
    copy: {service: web, every: 9s, holds: lead, reads: x, calls: maps, writes: y, requirements: {recovery_time: 5m}}
    list: {service: web, reads: y}
- constraints: {residency: [eu], required: [postgresql], forbidden: [mysql], budget: 9000}
  topology: {regions: {eu: {zones: [a, b]}, us: {}}, links: [{between: [eu, us], rtt: 80ms, outage: 9s}]}
  stores:
    db: {product: postgresql, replicas: [eu/a], backups: {every: 9m, point_in_time: false, restore_takes: 9m, at: [us]}}
    far: {product: postgresql, replicas: [eu/a, us], failover: manual}
  data: {x: {store: db}, y: {store: far}}
  operations:
    put: {from: eu, writes: x, requirements: {survive: region}}
    set: {from: eu, writes: y, requirements: {survive: region}}
    get: {from: us, reads: y, reads_from: nearest}
- requirements: {byzantine: true, tolerate_faults: 1, survive: node}
  topology: {regions: {p: {}, q: {}, r: {}}, trust: single-organization}
  stores: {db: {product: custom, replicas: [p, q, {place: r, count: 2}], guarantees: {replication: bft}}}
  data: {x: {store: db}}
  operations: {put: {writes: x}}
- topology: *one-region
  services:
    web: {runs_in: *zones, instances: 3, capacity: {headroom: 50%}, depends_on: [auth]}
    api: {runs_in: *zones, instances: 3, capacity: {headroom: 50%, cold_start: 4m}, recovers_with: [auth]}
    auth: {runs_in: [eu/a], instances: 1, deployment: {restarts: true}, capacity: {cold_start: 2m}}
  stores: {db: *durable, locks: {product: etcd, replicas: *zones}}
  data: {x: {store: db, keep_for: 9d, belongs_to: y}, y: {store: db, expires_after: 1d}}
  coordination: {lock: {purpose: mutual-exclusion, store: locks, expires: true}}
  operations:
    show: {service: web}
    boot: {service: api, requirements: {survive: power-loss}}
    edit: {service: api, holds: lock}
    send: {service: api, every: 1m, polls: {data: x, lease: 1m}, requirements: {recovery_time: 5m}}
- topology: {regions: {eu: {zones: [a, b, c]}, us: {}}, links: [{between: [eu, us], rtt: 80ms, loss: 0.1%}]}
  stores:
    db: {product: postgresql, replicas: *zones, failover: automatic, tested_load: {reads: 90/s, writes: 90/s, size: 9GB}}
    split: {product: postgresql, shards: 2}
  data: {x: {store: db, size: 1GB}, y: {store: split, key: id, invariants: [unique]}, z: {store: split, key: id}}
  operations:
    get: {from: [eu, us], rate: 9/s, reads: x}
    put: {from: eu, rate: 9/s, writes: x}
    add: {writes: [y, z], guard: unique-index}
- system: {name: Sized, scale: {average_load: 30%, data_size: 9GB, peak_rate: 900/s}}
  constraints: {budget: 90000}
  stores: {db: {product: dynamodb}}
  data: {x: {store: db}}
  operations: {put: {writes: x, rate: 900/s}}
- topology: {regions: {eu: {zones: [a, b, c]}, us: {}}, pauses: {max: 1s}, clocks: {sync: ntp, max_offset: 9ms}}
  services:
    web: *fleet
    solo: {runs_in: [eu/a], instances: 1, deployment: {restarts: true}, capacity: {cold_start: 9s}}
    maps: {external: true, read_only: true, latency: {p99: 9m}}
  stores:
    db: *durable
    far: {product: postgresql, replicas: [eu/a, us], failover: manual}
    wide: {product: cockroachdb, replicas: *zones}
    locks: {product: etcd, replicas: *zones}
  data:
    x: {store: db}
    y: {store: db, derived_from: x}
    z: {store: db, derived_from: x}
    u: {store: far}
    v: {store: wide}
    held: &bounded {store: db, invariants: [non-negative]}
    first: *bounded
    second: *bounded
  coordination: {lock: {purpose: mutual-exclusion, store: locks, lease: {ttl: 9m, renew_every: 1m}, fencing: token}}
  failure_detection: {watch: {watches: db, on_suspect: failover, timeout: 9s, observers: 3}}
  operations:
    boot: {service: solo, requirements: {survive: node}}
    put: {service: web, writes: [x, y]}
    set: {service: web, writes: x}
    copy: {service: web, every: 9s, reads: x, calls: maps, writes: [y, z], guard: version}
    get: {service: web, reads: y, follows: put}
    list: {service: web, reads: z}
    save: {from: eu, writes: u, requirements: {survive: region}}
    look: {service: web, reads: v}
    edit: {service: web, writes: v}
    take: {service: web, holds: lock, reads: held, writes: held, guard: none}
    draw: {writes: {first: {update: decrement, guard: constraint}}}
    pull: {steps: [{do: pull, writes: {second: {update: decrement}}, guard: constraint}]}
    both:
      isolation: serializable
      steps: [{do: one, reads: x, transaction: a}, {do: two, reads: x, transaction: b}]
      requirements: {consistency: serializable}
- requirements: {tolerate_faults: 2}
  topology: *one-region
  stores: {db: {product: postgresql, replicas: [eu/a, eu/a, eu/b, eu/b, eu/c], failover: automatic}}
  data: {x: {store: db}}
  failure_detection: {watch: {watches: db, on_suspect: failover, timeout: 9s, observers: 5}}
  operations: {put: {writes: x}}
- system: {name: Busy, scale: {average_load: 30%}}
  services: {api: {}}
  stores: {db: {product: dynamodb}, sure: {product: etcd}}
  data: {x: {store: db}, y: {store: sure}}
  operations:
    show: {reads: x, calls: api, rate: 900/s}
    get: {service: api, steps: [{do: load, reads: y}]}

# Practices
- practices:
    idempotency: true
    guarded_writes: true
    outbox: true
    finishing: true
    dead_letters: true
  services: {bank: {external: true}}
  stores: {db: {product: postgresql}, other: {product: mysql}, bus: {product: kafka, role: broker}}
  data: {funds: {store: db, class: money}, stock: {store: other, class: inventory}}
  operations:
    pay: {reads: [funds], writes: [funds], retries: 3, publishes: {Paid: {to: bus}}}
    ship: {consumes: {Paid: {from: bus}}, writes: [stock], retries: {attempts: unbounded}}
    sell:
      requirements: {atomicity: eventual}
      steps: [{do: take, writes: [stock]}, {do: charge, calls: bank}, {do: book, writes: [funds]}]
- practices: {fencing: true, run_limits: true, state_checks: true, backups: true, restore_tests: true}
  system: {name: Practices, stage: production}
  topology: {regions: {eu: {}}}
  stores:
    db: {product: postgresql}
    saved: {product: mysql, replicas: [eu], backups: {every: 1d}}
    locks: {product: etcd}
  data: {funds: {store: db, class: money}, orders: {store: saved, class: order}}
  operations: {pay: {writes: [funds], holds: mutex}, order: {writes: [orders]}}
  coordination: {mutex: {purpose: mutual-exclusion, store: locks, lease: 10s, protects: [db]}}
  automation:
    reaper: {acts_on: [db], does: remove}
    updater: {acts_on: [db], does: update, instances: 2, fencing: none}
  changes: {corrections: {of: data, affects: [db, saved]}}
- practices: {cache_clearing: true, own_writes: true}
  topology: {regions: {eu: {zones: [a, b]}}}
  stores: {db: {product: postgresql, replicas: [eu/a, eu/b]}, memo: {product: redis, role: cache, cache: {ttl: 1h}}}
  data: {roles: {stores: [db, memo], class: identity}, theme: {store: db, class: preferences}}
  operations:
    grant: {writes: [roles]}
    check: {reads: [roles], reads_from: cache, requirements: {staleness: 1s}}
    save: {writes: [theme]}
    show: {reads: [theme], reads_from: follower, follows: [save], requirements: {session: [read-your-writes]}}

# Accepted risks
- stores: {db: {product: postgresql, backups: none}}
  data: {funds: {store: db, class: money}, stock: {store: db, class: inventory}}
  operations:
    pay: {reads: [funds], writes: [funds], guard: none}
    take: {reads: [stock], writes: [stock], guard: none}
  accepted_risks:
    - {rule: check-then-act-unguarded, subject: pay}
    - {rule: check-then-act-unguarded, subject: take, until: 2025-01-01}

# Networks, clocks and disks
- topology:
    regions: {eu: {provider: "aws:eu-west-1"}, us: {provider: "aws:us-east-1"}, asia: {}}
    links: [{between: [eu, asia], rtt: 150ms, jitter: 30ms, loss: 5%}]
    clocks: {drift: 5000ppm}
  stores: {db: {product: postgresql, replicas: [eu, asia], latency: {write: {p50: 9ms}, flush: {p50: 20ms}}}}
  data: {notes: {store: db}}
  operations: {save: {writes: [notes], from: [us, asia]}}
  coordination: {mutex: {purpose: mutual-exclusion, store: db, lease: 10s, holders: 5}}
  failure_detection:
    pulse: {watches: db, method: heartbeat, interval: 1s, missed: 2}
    accrual: {watches: db, method: phi-accrual, interval: 1s, phi: 16}

# Declared guarantees
- topology: {regions: {eu: {zones: [a, b, c]}, us: {zones: [a, b]}}, links: [{between: [eu, us], rtt: 80ms}]}
  stores:
    ring:
      product: custom
      replicas: [eu/a, eu/b, eu/c, us/a, us/b]
      guarantees: {replication: quorum, quorum: {replicas: 3, read: 2, write: 2}}
    log: {product: zookeeper, replicas: [eu/a, eu/b, us/a], guarantees: {local_reads: true}}
    strict: {product: zookeeper, replicas: [eu/a, eu/b, us/a], guarantees: {local_reads: false}}
  data: {notes: {store: ring}, flags: {store: log}, owners: {store: strict}}
  operations: {save: {writes: [notes]}, look: {reads: [flags], from: [us]}, ask: {reads: [owners], from: [us]}}

# Load
- system: {name: Load, scale: {average_load: 90%}}
  services:
    api: {instances: {min: 40}, concurrency: 4, pools: {db: 20}}
    tiles: {instances: 2, concurrency: 2}
    maps: {external: true, rate_limit: 100k/d, latency: {p50: 10ms, p99: 100ms}}
  stores: {db: {product: postgresql, pooler: {product: pgbouncer}}}
  data: {places: {store: db}}
  operations:
    search: {service: api, rate: 50/s, reads: [places], steps: [{do: locate, calls: maps, fan_out: 20}]}
    view: {service: api, rate: 50/s, calls: tiles, invokes: {draw: 9}}
    draw: {service: tiles, duration: 20ms}

# Messages
- services: {worker: {instances: 2, concurrency: 1}}
  stores: {tasks: {product: celery, role: broker, settings: {broker: redis}}, db: {product: postgresql}}
  data: {orders: {store: db, class: order}}
  operations:
    plan: {rate: 10/s, publishes: {Due: {to: tasks, delay: 6h}}}
    run:
      service: worker
      consumes: {Due: {from: tasks, batch: 50, visibility_timeout: 5s}}
      writes: [orders]
      duration: 10s
      duration_per: batch
    hook: {service: worker, writes: [orders], ack: before-processing}

# Steps and calls
- services:
    api: {instances: 3, health_check: {on_failure: restart, checks: [db]}}
    bank: {external: true, idempotency_keys: true}
    rates: {external: true, read_only: true}
  stores: {db: {product: postgresql}}
  data: {funds: {store: db, class: money}, stock: {store: db, class: inventory}, quotes: {store: db, class: order}}
  operations:
    pay: {service: api, steps: [{do: debit, reads: [funds], writes: [funds], guard: row-lock}]}
    restock: {retries: 3, steps: [{do: set, writes: [stock], update: overwrite}]}
    charge: {retries: 3, steps: [{do: send, calls: bank, idempotency_key: charge-id}]}
    quote: {retries: 3, calls: rates, writes: [quotes]}

# A small legacy system
- system: {name: Intranet, stage: legacy, scale: {users: 20}}
  services: {app: {legacy: true}}
  operations: {edit: {service: app}}

# Lifecycles and the details of reads and writes
- services: {mail: {external: true, idempotency_keys: true}}
  stores: {db: {product: postgresql}, bus: {product: sqs}}
  data: {ticket: {store: db, states: [open, busy, done], transient: [busy]}}
  operations:
    open: {steps: [{do: add, writes: {ticket: {update: insert}}, publishes: {Opened: bus}}]}
    work:
      consumes: {Opened: {from: bus, unique: until-done}}
      once_per: ticket
      steps:
        - {do: check, reads: {ticket: {state: open, otherwise: retry}}}
        - {do: claim, writes: {ticket: {from: open, to: busy, otherwise: continue}}}
        - {do: tell, calls: mail, idempotency_key: {name: key, per: attempt}}
        - {do: close, writes: {ticket: {to: done}}}
    sweep: {every: 1h, polls: {data: ticket, state: busy, older_than: 1h}, writes: {ticket: {to: done}}}
- services: {mail: {external: true}}
  stores: {db: {product: postgresql}, bus: {product: sqs}}
  data: {user: {store: db}, funds: {store: db, class: money}}
  operations:
    greet: {consumes: {Joined: bus}, calls: mail, tolerates: duplicate}
    remind: {consumes: {Idle: bus}, steps: [{do: send, calls: mail, tolerates: duplicate}]}
    reward: {steps: [{do: send, calls: mail, once_per: user}]}
    pay: {reads: funds, writes: {funds: {guard: version}}}
    rename: {reads: user, writes: {user: {fields: name, update: overwrite}}, guard: none, idempotent: true}
    move: {reads: user, writes: {user: {fields: address, update: overwrite}}, guard: none, idempotent: true}

# Failover between regions
- topology: {regions: {eu: {zones: [a]}, us: {zones: [a]}}}
  stores: {db: {product: postgresql, replicas: [eu/a, us/a], failover: {mode: automatic, region_mode: never}}}
  data: {orders: {store: db}}
  operations: {order: {writes: [orders]}}
- topology: {regions: {eu: {zones: [a, b]}, us: {zones: [a]}}}
  stores:
    db: {product: postgresql, replicas: [eu/a, eu/b, us/a], failover: {mode: automatic, region_mode: manual, cross_region: true}}
  data: {orders: {store: db}}
  operations: {order: {writes: [orders]}}
- services: {shop: {external: true, idempotency_keys: false}, depot: {external: true, status_lookup: true}}
  stores: {db: {product: postgresql}}
  data:
    gift: {store: db, states: [new, buying, bought, failed]}
    sold: {store: db, invariants: [upper-bound]}
    claim: {store: db, states: [open, paid], reserves: sold}
  operations:
    buy:
      retries: {attempts: 3, by: operation}
      steps:
        - {do: claim, writes: {gift: {from: new, to: buying}}}
        - {do: order, calls: shop}
        - {do: tell, calls: depot, on_error: ignore}
        - {do: record, writes: {gift: {to: bought}}}
        - {do: cancel, when: error, of: record, calls: shop, reverses: false}
    ask: {not_before: {buy: 1h}, steps: [{do: ask, calls: depot, lookup: true, writes: {gift: {to: bought}}}]}
    pay: {guard: none, writes: {claim: {from: open, to: paid}, sold: {update: increment}}}

# The call that a webhook or a lookup refers to
- services: {bank: {external: true}}
  stores: {db: {product: postgresql}}
  data: {wage: {store: db, class: money, states: [new, sending, paid]}}
  operations:
    pay:
      steps:
        - {do: save, writes: {wage: {update: insert}}}
        - {do: quote, calls: bank, tolerates: [duplicate]}
        - {do: mark, guard: none, writes: {wage: {to: sending}}}
        - {do: fund, calls: bank, idempotent: false}
    sent: {called_by: [bank], caused_by: pay.fund, guard: none, writes: {wage: {to: paid}}}
    poll:
      every: 1h
      polls: {data: wage, state: [new, sending]}
      steps: [{do: ask, calls: bank, lookup: true, confirms: pay.fund}, {do: mark, writes: {wage: {to: paid}}}]

# Cost
- constraints: {budget: 1}
  stores: {db: {product: postgresql}}
  data: {orders: {store: db}}
  operations: {order: {writes: [orders]}}

# Sites that share a load, a daily volume, and a service that already runs
- system: {name: Shops, stage: greenfield}
  topology: {regions: {eu: {zones: [a, b], provider: "aws:eu-west-1"}, shops: {kind: site, count: 2}}}
  services: {app: {runs_in: [eu/a, eu/b], existing: true}}
  stores: {local: {product: postgresql, per: region, replicas: [shops]}, table: {product: dynamodb, replicas: [eu]}}
  data: {sales: {store: local}, events: {store: table, item_size: 1KB, keep_for: 1y}}
  operations:
    sell: {writes: [sales], from: [shops], rate: 900k/s}
    log: {service: app, writes: {events: {update: insert}}, rate: 1k/s, per_day: 1M}

# A blueprint
- system: {name: Jobs, stage: greenfield}
  topology: {regions: {eu: {zones: [a, b]}, us: {}}, links: [{between: [eu, us], rtt: 80ms}]}
  services: {app: {runs_in: [eu/a, eu/b]}}
  stores: {db: {product: postgresql, replicas: [eu/a]}}
  uses:
    jobs: {blueprint: handover, duration: 1s, rate: 5/s, store: db, service: app, from: [us], requirements: {latency: {p99: 10ms}}}
- topology: {regions: {eu: {zones: [a, b]}}}
  services: {app: {runs_in: [eu/a, eu/b], availability: 99%}}
  stores: {db: {product: postgresql, replicas: [eu/a]}}
  uses:
    jobs: {blueprint: handover, duration: 1s, rate: 5/s, store: db, service: app}

# The routing of a read after a write
- topology: {regions: {eu: {}, us: {}}, links: [{between: [eu, us], rtt: 100ms}]}
  stores: {db: {product: postgresql, replicas: [eu, us]}}
  data: {x: {store: db}}
  operations:
    put: {from: us, writes: x}
    get: {from: us, reads: x, reads_from: nearest, follows: put, session_by: leader, requirements: {latency: {p99: 50ms}}}
    list: {from: us, reads: x, reads_from: nearest, session_by: position, requirements: {on_partition: continue}}

# A delayed or lost update of a view, and an ignored error in a transaction
- stores: {db: {product: postgresql}, jobs: {product: sqs}}
  data: {x: {store: db}, y: {store: db, derived_from: x}, a: {store: db}, b: {store: db}}
  operations:
    put: {writes: x, publishes: {E: {to: jobs, via: outbox, delay: 1s}}}
    copy: {consumes: {E: {from: jobs, ack: after-processing}}, writes: y, guard: version}
    get: {reads: y, requirements: {staleness: 1h}}
    both:
      steps: [{do: one, writes: a, transaction: t}, {do: two, writes: b, transaction: t, on_error: ignore}]
      requirements: {atomicity: all-or-nothing}

# Keys that decide a premise of a result
- topology: {regions: {eu: {}, us: {}}, links: [{between: [eu, us], rtt: 100ms, bandwidth: 1Mbps}]}
  stores: {db: {product: postgresql, replicas: [eu, us]}}
  data: {x: {store: db, item_size: 100kB}}
  operations:
    put: {from: eu, writes: x, rate: 100/s}
    get: {from: us, reads: x, reads_from: nearest, requirements: {staleness: 5m}}
- services: {web: {max_run_time: 5m}}
  stores: {db: {product: postgresql}}
  data: {x: {store: db}, y: {store: db, derived_from: x}}
  operations:
    put: {writes: x}
    sync: {service: web, every: 20m, duration: 8m, reads: x, writes: y, requirements: {deadline: 1h}}
    get: {reads: y, requirements: {staleness: 2h}}
- services: {web: {instances: 1, concurrency: 1, deployment: {overlaps: true}}}
  stores: {db: {product: postgresql}}
  data: {x: {store: db, invariants: [unique]}, y: {store: db, invariants: [upper-bound]}}
  coordination: {lock: {purpose: mutual-exclusion, store: db, scope: transaction, protects: [db]}}
  operations:
    claim: {holds: lock, isolation: repeatable-read, guard: none, reads: {x: {state: absent}}, writes: {x: {update: insert}}}
    add: {service: web, reads: y, writes: {y: {update: insert}}, guard: single-writer}
- services: {web: {instances: 1, concurrency: 1}}
  stores: {db: {product: postgresql}, jobs: {product: sqs, settings: {MessageRetentionPeriod: 3600}}}
  data: {x: {store: db}, y: {store: db, derived_from: x}}
  operations:
    put: {writes: x, burst: 100000, publishes: {E: {to: jobs, via: outbox}}}
    copy: {service: web, consumes: {E: jobs}, duration: 1s, writes: y, guard: version, idempotent: true}
    get: {reads: y, requirements: {staleness: 1h}}
- stores: {db: {product: postgresql}, jobs: {product: sqs}}
  data: {x: {store: db}, y: {store: db, derived_from: x}}
  operations:
    put: {writes: x, on_error: ignore, publishes: {E: {to: jobs, via: outbox}}}
    copy: {consumes: {E: jobs}, writes: y, guard: version, on_error: ignore}
    get: {reads: x, follows: put}
    list: {reads: y, requirements: {staleness: 1h}}
- services: {bank: {external: true, idempotency_keys: false, status_lookup: true}}
  operations: {pay: {calls: bank}}
- services: {shop: {external: true, idempotency_keys: false, status_lookup: true}}
  stores: {db: {product: postgresql}}
  data: {gift: {store: db, states: [new, done]}}
  operations:
    buy:
      retries: {attempts: 3, by: operation}
      steps: [{do: claim, writes: {gift: {from: new, to: done}}, tolerates: loss}, {do: order, calls: shop, tolerates: loss}]

# Protocols that a new system only names
- system: {name: Outlined, stage: greenfield}
  services: {cards: {external: true, idempotency_keys: true}}
  stores: {db: {product: postgresql}}
  data: {orders: {store: db, class: order}}
  operations:
    buy: {writes: [orders], calls: [cards], outline: intent-then-call, requirements: {atomicity: eventual}}
- system: {name: Outlined, stage: greenfield}
  stores: {db: {product: cassandra, replicas: [eu, us]}}
  topology: {regions: [eu, us]}
  data: {notes: {store: db, conflict: merge, written_in: [eu, us], outline: separate-rows}}
  operations: {edit: {from: [eu, us], reads: [notes], writes: [notes]}}
- system: {name: Outlined, stage: greenfield}
  services: {maps: {external: true, rate_limit: 100/s, outline: bounded-misses}}
  stores: {cache: {product: redis, role: cache, cache: {hit_ratio: 99%}}}
  data: {routes: {store: cache, derived_from: maps}}
  operations: {route: {rate: 500/s, reads: [routes]}}

- practices: {tombstones: true}
  topology: {regions: {eu: {zones: [a]}, us: {zones: [a]}}}
  stores:
    lists:
      product: custom
      replicas: [{place: eu, role: leader}, {place: us, role: leader}]
      guarantees: {reads: eventual, writes: eventual, replication: async, local_reads: true}
  data: {items: {store: lists, class: preferences, type: set, conflict: merge, written_in: [eu, us]}}
  operations: {remove: {from: [eu, us], writes: {items: {update: delete}}}}

- practices: {committed_reads: true}
  topology: *one-region
  stores: {bus: {product: "kafka:4.1", replicas: *zones, settings: {replication.factor: 3, transactional.id: t}}}
  operations:
    buy: {publishes: {Bought: {to: bus}}}
    ship: {consumes: {Bought: {from: bus}}, idempotent: true}

# The priorities settle a conflict.
- priorities: [availability]
  topology: {regions: {north: [a, b], south: [a]}}
  stores: {db: {product: etcd, replicas: [north/a, north/b, south/a]}}
  data: {page: {store: db, class: content}}
  operations:
    use: {reads: [page], from: [north, south], requirements: {consistency: linearizable, on_partition: continue}}

# Disaster recovery
- topology: {regions: {eu: {zones: [a, b]}, us: {zones: [a]}}}
  stores:
    db:
      product: aurora
      replicas: [eu/a, eu/b, us/a]
      monitored_lag: 5m
      failover: {mode: automatic, cross_region: true, region_mode: manual, region_timeout: 2h}
  data: {entry: {store: db}}
  operations:
    show: {reads: [entry], reads_from: follower, requirements: {staleness: 1m}}
    save:
      writes: [entry]
      requirements: {survive: region, data_loss: {node: none, zone: 1s, region: 1m}, recovery_time: {node: 5s, zone: 5m, region: 1h}}

- stores: {db: {product: postgresql}}
  data: {job: {store: db, states: {queued: [started], started: [done, failed]}, transient: [queued, started]}}
  operations:
    submit: {writes: {job: {update: insert}}}
    work:
      fires_on: loop
      every: 1s
      duration: 20m
      polls: {data: job, state: queued}
      steps: [{do: start, writes: {job: {from: queued, to: started}}}, {do: finish, writes: {job: {from: started, to: done}}}]
    watch: {every: 30s, polls: {data: job, state: started, older_than: 90s, heartbeat: 20s}, writes: {job: {from: started, to: failed}}}

- services: {worker: {instances: 3, concurrency: 400}}
  stores: {jobs: {product: sqs}}
  operations:
    enqueue: {rate: 600/s, publishes: {Text: jobs}}
    send: {service: worker, duration: 10ms, rate_limit: 100/s, consumes: {Text: jobs}, requirements: {deadline: 30m, staleness: 1m}}
