# An order platform: carts, stock and card payments in one home region, with customers in two.
# Orders and stock are stored in PostgreSQL, carts in Cassandra and events in Kafka. The shipping
# scheduler elects its leader with a lock. Every field is documented in dsdesign-system(5).

dsdesign: 1

system:
  name: Order platform
  summary: Takes orders, charges cards, ships goods.
  stage: production                  # greenfield | production | legacy
  scale: {peak_rate: 2500/s, data_size: 800GiB, growth: 2x/year}

team:
  engineers: 8
  skills: {postgresql: expert, kafka: working, raft: none}

priorities: [correctness, availability, latency, simplicity, cost]

requirements:                        # defaults for every operation
  availability: 99.95%
  latency: {p99: 500ms}
  data_loss: none

topology:
  regions:
    us-east: {zones: [a, b, c]}
    eu-west: {zones: [a, b]}
  links:
    - {between: [us-east, eu-west], rtt: 76ms, jitter: 2ms, loss: 0.01%}
  clocks: {sync: ntp, max_offset: 20ms}
  pauses: {max: 1500ms}              # longest observed GC or VM migration pause

services:
  checkout:
    runs_in: [us-east/a, us-east/b, us-east/c]
    instances: 6
    health_check: {depth: deep, seen_from: peers, interval: 5s, missed: 3}
    capacity: {headroom: 40%, survives_loss_of: zone}
  storefront: {runs_in: [us-east/a, us-east/b, eu-west/a, eu-west/b], instances: 8}
  shipping: {runs_in: [us-east/a, us-east/b], instances: 2}
  card-processor: {external: true, idempotency_keys: true, latency: {p50: 180ms, p99: 900ms}}

stores:
  orders-db:
    product: postgresql
    version: "16"
    settings: {synchronous_commit: "on", synchronous_standby_names: ""}
    replicas: [us-east/a, us-east/b, eu-west/a]      # the first is the primary
    failover: {mode: automatic, timeout: 30s, fencing: none}
    backups:
      every: 6h
      point_in_time: true
      restore_tested: true
      restore_takes: 40m
      isolated: true
      monitored: true
  carts-db:
    product: cassandra
    settings: {replication_factor: 3, write_consistency: ONE, read_consistency: ONE}
    replicas: [us-east/a, us-east/b, us-east/c, eu-west/a, eu-west/b]
  events:
    product: kafka
    role: broker
    settings: {acks: "1", min.insync.replicas: 1, replication.factor: 3}
    replicas: [us-east/a, us-east/b, us-east/c]
  locks: {product: redis, role: coordination, replicas: [us-east/a, us-east/b]}

data:
  order: {store: orders-db, class: order}
  stock: {store: orders-db, class: inventory, type: counter, invariants: [non-negative]}
  cart: {store: carts-db, class: cart, type: set, conflict: last-writer-wins}

operations:
  add-to-cart:
    service: checkout
    writes: [cart]
    rate: 1200/s
    from: [us-east, eu-west]
    requirements: {on_partition: continue, latency: {p99: 50ms}}
  place-order:
    service: checkout
    rate: 90/s
    from: [us-east]
    requirements: {atomicity: all-or-nothing, consistency: linearizable}
    steps:                           # in order; undo names the compensation
      - {do: create-order, writes: [order], undo: cancel-order}
      - {do: reserve-stock, writes: [stock], undo: release-stock}
      - {do: charge-card, calls: card-processor}
    publishes: {OrderPlaced: {to: events, via: dual-write}}
    retries: {attempts: 5, backoff: none}
  ship-order:
    service: shipping
    consumes: {OrderPlaced: {from: events, delivery: at-least-once}}
    writes: [order]
    rate: 90/s
    idempotent: false
  return-goods:
    service: checkout
    rate: 4/s
    from: [us-east]
    coordinated_by: saga-orchestration
    progress: durable
    idempotency_key: return-id
    timeout: 5s
    retries: {attempts: 6, backoff: exponential, jitter: true, budget: 10%}
    steps:
      - {do: accept-return, writes: [order], undo: reopen-order, idempotent: true}
      - {do: refund-card, calls: card-processor, idempotent: true, retriable: true}
      - {do: restock, writes: [stock], idempotent: true, retriable: true}
    publishes: {GoodsReturned: {to: events, via: outbox}}
    requirements: {atomicity: eventual, latency: {p99: 3s}}
  view-orders:
    service: storefront
    reads: [order]
    reads_from: follower
    rate: 400/s
    from: [us-east, eu-west]
    requirements: {staleness: 30s, on_partition: continue}

coordination:
  shipping-scheduler:
    purpose: leader-election
    store: locks
    lease: {ttl: 1s, renew_every: 400ms}
    fencing: none
    protects: [orders-db]

failure_detection:
  orders-failover: {watches: orders-db, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover}

changes:
  releases: {of: code, affects: [checkout, storefront, shipping], scope: canary, validated: true, rollback: true}
