# Specs with stores. `ReportCaseTests` requires each phrase of `says` in the default report, and none of `omits`.

no timeout shortens a manual failover:
  spec: |
    requirements: {recovery_time: 5m}
    stores: {db: {product: mysql, replicas: [eu/a, eu/b], failover: {mode: manual, timeout: 30m}}}
    data: {permits: {store: db}}
    operations: {issue: {writes: [permits]}}
  omits: [Shorten the timeout, "timeout: 2.5min"]

a lock in the protected store issues its own token:
  spec: |
    stores: {db: {product: "mongodb:7", replicas: [eu/a, eu/b, eu/c]}, locks: {product: redis, replicas: [eu/a]}}
    data: {claims: {store: db, class: money}}
    coordination: {run: {purpose: mutual-exclusion, store: locks, lease: 60s, fencing: none, protects: [db]}}
    operations: {pay: {every: 1h, holds: run, duration: 15m, reads: [claims], writes: [claims], guard: none}}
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
  says: [let no later run act on that row]
