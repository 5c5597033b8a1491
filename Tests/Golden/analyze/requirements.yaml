# A new system, described only by what it must do. `dsdesign analyze` proposes an architecture for it, and
# `dsdesign design` prints the complete spec.
dsdesign: 1
system:
  name: Ticket sales
  summary: Sells seats for events, and must never sell a seat twice.
  stage: greenfield
  scale: {peak_rate: 5k/s, data_size: 200GB, growth: 1.5x/year}

# If requirements conflict, the design gives up the last of these first.
priorities: [correctness, availability, simplicity, latency]
team: {engineers: 8, operators: 1, skills: {postgresql: working, saga: none}}
requirements: {availability: 99.9%, data_loss: none, survive: zone}

topology:
  regions:
    eu: {zones: [a, b, c], provider: "aws:eu-west-1"}

services:
  # Call limits: see `dsdesign explain lanes`.
  cards: {external: true, idempotency_keys: true, reversible: true, availability: 99.95%, latency: {p99: 2s}}
  app: {runs_in: [eu/a, eu/b, eu/c], instances: 9}
stores:
  # Amazon RDS for PostgreSQL in `eu` (2 nodes), for `seats` and `orders`.
  db:
    product: rds
    settings: {multi_az: true, engine: postgres}
    replicas: [eu/a, eu/b]
    backups: {every: 1d, point_in_time: true, restore_tested: true, isolated: true, monitored: true}

# The class and the invariants of an item determine most of what it needs from a store.
data:
  # Constraints: see `dsdesign explain concurrency-control`.
  seats: {class: booking, invariants: [unique], key: event-id, size: 100GB, store: db}
  orders: {class: order, size: 100GB, store: db}

operations:
  hold-seat:
    reads: [seats]
    writes: [seats]
    from: [eu]
    rate: 300/s
    requirements: {latency: {p99: 200ms}}
    service: app
    guard: compare-and-set
  # Record the intent, then call: only outlined, so it is not checked.
  pay:
    writes: [seats, orders]
    calls: [cards]
    from: [eu]
    rate: 50/s
    repeated_by_users: true
    requirements: {availability: 99.5%}
    call_timeout: 3s
    service: app
    circuit_breaker: true
    outline: [intent-then-call]
  browse:
    reads: [seats]
    from: [eu]
    rate: 4k/s
    requirements: {staleness: 10s, latency: {p99: 100ms}}
    reads_from: leader
    service: app
