# Specs with stores. `ReportCaseTests` requires each phrase of `says` in the default report, and none of `omits`.

no timeout shortens a manual failover:
  spec: |
    requirements: {recovery_time: 20m}
    stores: {db: {product: mysql, replicas: [eu/a, eu/b], failover: {mode: manual, timeout: 30m}}}
    data: {permits: {store: db}}
    operations: {issue: {writes: [permits]}}
  says: [No setting shortens]
  omits: [Shorten the timeout]

a lock in the protected store issues its own token:
  spec: |
    stores: {db: {product: "mongodb:7", replicas: [eu/a, eu/b, eu/c], settings: {w: majority}}, locks: {product: redis, replicas: [eu/a]}}
    data: {claims: {store: db, class: money}}
    coordination: {run: {purpose: mutual-exclusion, store: locks, lease: 60s, fencing: none, protects: [db]}}
    services: {app: {instances: 3}, bank: {external: true, idempotency_keys: false}}
    operations:
      pay: {service: app, every: 1h, holds: run, duration: 15m, guard: none, steps: [{do: pick, reads: [claims]}, {do: send, calls: bank}, {do: mark, writes: [claims]}]}
  omits: [does not issue one, patch builds on]

a zone holds the only replica of some partitions:
  spec: |
    requirements: {survive: zone, data_loss: none}
    stores: {bus: {product: kafka, replicas: [eu/a, eu/b, eu/c], settings: {acks: 1}}}
    operations: {swipe: {publishes: {Opened: bus}}, record: {consumes: {Opened: bus}}}
  omits: [every replica of `bus`]

a repeated run names the amounts that it changes:
  spec: |
    stores: {db: {product: postgresql}, blobs: {product: s3}, jobs: {product: sqs, settings: {VisibilityTimeout: 300}}}
    data: {artifacts: {store: blobs, class: content}, minutes: {store: db, class: money}}
    operations:
      queue: {publishes: {Queued: jobs}}
      build:
        consumes: {Queued: {from: jobs, ack: after-processing}}
        duration: 20m
        idempotent: false
        steps: [{do: build, writes: [artifacts]}, {do: record, writes: {minutes: {update: increment}}}]
  says: ["`minutes`", keeps across its own retries]

an acknowledged message is not delivered again:
  spec: |
    requirements: {survive: zone}
    stores: {jobs: {product: sqs, replicas: [eu], settings: {VisibilityTimeout: 300}}}
    operations:
      finish: {publishes: {Finished: jobs}}
      report: {consumes: {Finished: {from: jobs, ack: before-processing}}, duration: 1s, requirements: {deadline: 2m}}
  omits: [300 s]

a unique index does not stop two updates:
  spec: |
    stores: {db: {product: postgresql}}
    data: {boxes: {store: db, class: inventory, invariants: [unique]}}
    operations: {reserve: {reads: [boxes], writes: [boxes], guard: none}}
  says: [If it updates an existing row instead]

an open claim blocks later runs:
  spec: |
    services: {cards: {external: true, idempotency_keys: false}}
    stores: {db: {product: postgresql}}
    data: {balances: {store: db, class: money}}
    operations:
      top-up:
        every: 5m
        idempotent: false
        steps: [{do: find, reads: [balances]}, {do: charge, calls: cards}, {do: credit, writes: {balances: {update: increment}}}]
        requirements: {exactly_once: true}
  says: [Later runs must skip that row]

a job's key names the record:
  spec: |
    stores: {db: {product: postgresql}}
    data: {savings: {store: db, class: money}}
    operations: {accrue: {every: 1d, retries: 1, idempotent: false, reads: [savings], writes: [savings], guard: row-lock}}
  says: [":record_and_period"]

a consumer misses no availability that it does not inherit:
  spec: |
    requirements: {availability: 99.9%, survive: zone}
    services: {web: {instances: 4, runs_in: [eu/a, eu/b]}, worker: {instances: 1, runs_in: [eu/a]}, printer: {external: true}}
    stores: {db: {product: dynamodb, replicas: [eu]}, jobs: {product: sqs, replicas: [eu]}}
    data: {books: {store: db}}
    operations:
      approve: {service: web, rate: 2/s, publishes: {Approved: jobs}}
      print: {service: worker, consumes: {Approved: jobs}, calls: [printer], writes: [books]}
  omits: [estimate-below-the-target, Availability SLO at risk]

a conflict over regions gives its layout:
  spec: |
    requirements: {survive: region}
    topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}}, links: [{between: [east, west], rtt: 65ms}]}
    stores: {ring: {product: cassandra, replicas: [east/a, east/b, east/c, west/a, west/b, west/c], settings: {write_consistency: LOCAL_QUORUM, read_consistency: ONE}}}
    data: {numbers: {store: ring, class: identity, invariants: [unique]}}
    operations:
      assign: {from: [east, west], reads: [numbers], writes: [numbers], guard: none, requirements: {on_partition: continue, data_loss: none}}
  says: ["**For the first option.** Run `ring`", cannot reach the leader or a majority]

a freed value can be taken again:
  spec: |
    stores: {db: {product: postgresql}}
    data: {holds: {store: db, class: booking, invariants: [unique]}}
    operations:
      start: {idempotency_key: request-id, writes: [holds], guard: unique-index}
      end: {writes: {holds: {update: delete}}}
  omits: [can recreate a row]

an operator cannot wait for a lost zone:
  spec: |
    requirements: {survive: zone}
    topology: {regions: {campus: {zones: [north, south]}}}
    stores: {db: {product: postgresql, replicas: [campus/north, campus/south], failover: {mode: manual}}}
    data: {units: {store: db, class: inventory, invariants: [unique]}}
    operations: {allocate: {writes: {units: {update: insert}}, guard: unique-index}}
  omits: [only once it has every acknowledged write]

a lost region cannot be powered off, and keeps its events:
  spec: |
    requirements: {survive: region}
    topology: {regions: {dub: {zones: [a, b, c]}, fra: {zones: [a, b, c]}}, links: [{between: [dub, fra], rtt: 25ms}]}
    stores:
      db: {product: postgresql, replicas: [dub/a, dub/b, fra/a], failover: {mode: automatic, fencing: none}}
      bus: {product: kafka, replicas: [dub/a, dub/b, dub/c], settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}}
    data: {bets: {store: db}}
    operations: {place: {writes: [bets], publishes: {Placed: {to: bus, via: outbox}}}, settle: {consumes: {Placed: bus}, idempotent: true}}
  says: [publish it again]
  omits: [power it off once]

a cache without a stated invalidation is not said to have none:
  spec: |
    stores: {db: {product: postgresql}, memo: {product: redis, role: cache, cache: {ttl: 30s}}}
    data: {odds: {stores: [db, memo]}}
    operations: {set: {writes: [odds]}, get: {reads: [odds], requirements: {staleness: 1s}}}
  omits: [declares no invalidation]

a local replica cannot bound its staleness in a partition:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, au: {zones: [a]}}, links: [{between: [us, au], rtt: 190ms}]}
    services: {api: {instances: 4, runs_in: [us/a, us/b, au/a]}}
    stores: {db: {product: mysql, replicas: [us/a, us/b]}, memo: {product: redis, role: cache, replicas: [us/a], cache: {ttl: 30s}}}
    data: {papers: {stores: [db, memo]}}
    operations: {verify: {service: api, from: [us, au], reads: [papers], requirements: {staleness: 1m, on_partition: continue}}}
  says: [No replica can meet `staleness`]
  omits: [not stated]

an ignored call loses no data:
  spec: |
    requirements: {data_loss: none}
    services: {mail: {external: true}}
    stores: {db: {product: dynamodb, replicas: [eu]}, jobs: {product: sqs, replicas: [eu]}}
    data: {deposits: {store: db, class: money}}
    operations:
      file: {writes: [deposits], publishes: {Filed: jobs}}
      charge:
        consumes: {Filed: {from: jobs, ack: after-processing}}
        idempotent: false
        requirements: {exactly_once: true}
        steps: [{do: record, writes: [deposits]}, {do: notify, calls: mail, on_error: ignore}]
  omits: ["break it: swallowed error", "breaks it: swallowed error"]

stated quorums are raised:
  spec: |
    topology: {regions: {a: {zones: [a, b, c]}, b: {zones: [a, b, c]}}, links: [{between: [a, b], rtt: 8ms}]}
    stores: {yard: {product: cassandra, replicas: [a/a, a/b, a/c, b/a, b/b, b/c], guarantees: {quorum: {read: 1, write: 1}}}}
    data: {holds: {store: yard}}
    operations:
      hold: {from: [a, b], writes: [holds], requirements: {data_loss: none}}
      gate: {from: [a], reads: [holds], requirements: {consistency: linearizable}}
  omits: [could not verify any of the fixes, Change the isolation level]

a job that deletes before it credits loses amounts:
  spec: |
    stores: {db: {product: postgresql}, buffer: {product: dynamodb}, bucket: {product: s3}}
    data: {pending: {store: buffer, class: money, type: counter}, earned: {store: db, class: money}, audio: {store: bucket}}
    operations:
      download: {reads: [audio], writes: {pending: {update: increment}}}
      credit:
        every: 1m
        progress: none
        requirements: {exactly_once: true}
        steps: [{do: drain, reads: [pending], writes: {pending: {update: delete}}}, {do: add, writes: {earned: {update: increment}}}]
  says: [into a named batch]
  omits: [Duplicate import]

a redelivery repeats a call that takes no key:
  spec: |
    services: {printers: {external: true, idempotency_keys: false}}
    stores: {db: {product: postgresql}, jobs: {product: sqs}}
    data: {resin: {store: db, class: inventory}, prints: {store: db, class: order}}
    operations:
      approve: {publishes: {Approved: jobs}}
      print:
        consumes: {Approved: {from: jobs, ack: after-processing}}
        idempotent: false
        steps: [{do: take, writes: {resin: {update: decrement}}}, {do: start, calls: printers}, {do: record, writes: [prints]}]
  omits: [in the transaction that updates]

no outbox row joins a conditional write that the operation needs:
  spec: |
    topology: {regions: {eu: {zones: [a, b, c]}, us: {zones: [a, b, c]}}, links: [{between: [eu, us], rtt: 70ms}]}
    stores: {ring: {product: cassandra, replicas: [eu/a, eu/b, eu/c, us/a, us/b, us/c]}, bus: {product: sqs}}
    data: {credit: {store: ring, class: money, invariants: [non-negative]}}
    operations:
      add: {from: [eu, us], requirements: {on_partition: continue}, reads: [credit], writes: [credit], guard: none, publishes: {Added: {to: bus, via: dual-write}}}
      fee: {consumes: {Added: bus}, idempotent: true}
  omits: ["via: outbox}"]

a TTL leaves time for a lag:
  spec: |
    stores: {db: {product: postgresql}, memo: {product: redis, role: cache, cache: {ttl: 1h, invalidation: none}}}
    data: {passes: {stores: [db, memo], class: identity}}
    operations: {revoke: {writes: [passes]}, check: {reads: [passes], requirements: {staleness: 10s}}}
  omits: ["ttl: 10s"]

an eventual read of a managed table waits for no failover:
  spec: |
    stores: {table: {product: dynamodb, replicas: [eu]}}
    data: {guides: {store: table, class: content}}
    operations: {edit: {writes: [guides]}, read: {reads: [guides], requirements: {consistency: eventual}}}
  omits: [eventually consistent | waits for failover]

an RTO of the system says that it omits background work:
  spec: |
    requirements: {recovery_time: 5m}
    services: {worker: {instances: 1, runs_in: [eu/a]}}
    stores: {db: {product: rds, replicas: [eu/a, eu/b], settings: {multi_az: true}}, jobs: {product: sqs, replicas: [eu]}}
    data: {cars: {store: db}}
    operations: {book: {writes: [cars], publishes: {Booked: jobs}}, send: {service: worker, consumes: {Booked: jobs}}}
  says: [background work is not counted]

an event after a call is not moved into the commit before it:
  spec: |
    services: {machines: {external: true, idempotency_keys: true}}
    stores: {db: {product: postgresql}, jobs: {product: sqs}}
    data: {credit: {store: db, class: money}}
    operations:
      wash:
        steps: [{do: debit, writes: {credit: {update: decrement}}}, {do: start, calls: machines}]
        publishes: {Washed: {to: jobs, via: dual-write}}
      accrue: {consumes: {Washed: jobs}, idempotent: true}
  says: [The event follows a call]

a latency after a new layout is read from that layout:
  spec: |
    requirements: {survive: region, data_loss: none}
    topology: {regions: {eu: {zones: [a, b, c]}, ap: {zones: [a, b, c]}}, links: [{between: [eu, ap], rtt: 170ms}]}
    stores: {ring: {product: cassandra, replicas: [eu/a, eu/b, eu/c, ap/a, ap/b, ap/c], settings: {write_consistency: LOCAL_QUORUM}}}
    data: {visits: {store: ring}}
    operations: {admit: {from: [eu, ap], writes: [visits], requirements: {latency: {p99: 100ms}}}}
  says: [relaxed (step 2)]
  omits: [keeps every requirement]

a broker's settings are fixed before its product is replaced:
  spec: |
    requirements: {data_loss: none}
    stores: {bus: {product: kafka, replicas: [eu/a, eu/b, eu/c], settings: {acks: 1, min.insync.replicas: 1, unclean.leader.election.enable: true}}}
    operations: {sign: {publishes: {Signed: bus}}, page: {consumes: {Signed: bus}, idempotent: true}}
  says: [would still lose writes in a failover, "unclean.leader.election.enable: false"]
  omits: [Pulsar]

a zone is survived in one region:
  spec: |
    requirements: {survive: zone}
    topology: {regions: {main: {zones: [a, b, c]}, dr: {zones: [a]}}}
    stores:
      db: {product: postgresql, replicas: [main/a, main/b, main/c], failover: {mode: automatic, fencing: stonith}, settings: {synchronous_standby_names: "ANY 1 (*)"}}
    data: {drafts: {store: db}}
    services: {app: {instances: 3, runs_in: [main/a, main/b, main/c]}}
    operations:
      edit: {service: app, writes: [drafts]}
      sign: {service: app, writes: [drafts], requirements: {survive: region, data_loss: none, recovery_time: 1h}}
  omits: ["For `edit`, `db` has a finding", "`survive: zone` | **not met**"]

a job's row locks are short:
  spec: |
    stores: {db: {product: postgresql}}
    data: {kegs: {store: db, class: inventory}}
    operations:
      tap: {rate: 3/s, writes: {kegs: {update: decrement}}}
      rebalance: {every: 1m, duration: 90s, reads: [kegs], writes: [kegs], guard: none}
  says: [Commit a few rows at a time]
