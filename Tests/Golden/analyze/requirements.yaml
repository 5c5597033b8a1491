# A new system, described only by what it must do. `dsdesign analyze` gives advice for it, and
# `dsdesign design` writes that advice as a complete spec.
dsdesign: 1
system:
  name: Ticket sales
  summary: Sells seats for events, and must never sell a seat twice.
  stage: greenfield
  scale: {peak_rate: 5k/s, data_size: 200GB}

# If requirements conflict, the advice keeps correctness, unless availability or latency comes before it.
priorities: [correctness, availability, simplicity, latency]
team: {engineers: 8, skills: {postgresql: working, raft: none}}
requirements: {availability: 99.9%, data_loss: none, survive: zone}

topology:
  regions:
    eu: {zones: [a, b, c], provider: "aws:eu-west-1"}

services:
  cards: {external: true, idempotency_keys: true, reversible: true, availability: 99.95%, latency: {p99: 2s}}
stores:
  # A leader with a synchronous standby.
  seats-db:
    product: aurora
    replicas: [eu/a, eu/b]
    settings: {engine: postgresql}
    backups: {every: 1d, point_in_time: true, isolated: true, monitored: true}

# The class and the invariants of an item determine most of what it needs from a store.
data:
  seats: {class: booking, invariants: [unique], key: event-id, store: seats-db}
  orders: {class: order, store: seats-db}

operations:
  # One local transaction. A guard in the write.
  hold-seat:
    reads: [seats]
    writes: {seats: {guard: unique-index}}
    from: [eu]
    rate: 300/s
    requirements: {latency: {p99: 200ms}}
    reads_from: leader
  # Record the intent, call cards, record the outcome. A guard in the write. An idempotency key.
  pay:
    writes: {seats: {guard: unique-index}, orders: {}}
    calls: [cards]
    from: [eu]
    rate: 50/s
    repeated_by_users: true
    requirements: {availability: 99.5%}
    idempotency_key: {name: request-id}
    steps:
      - {do: reserve, writes: [seats], undo: release}
      - {do: call-cards, calls: [cards], idempotency_key: {name: request-id}, on_timeout: retry}
      - {do: confirm, writes: [orders], retriable: true}
    progress: durable
    coordinated_by: saga-orchestration
  browse:
    reads: [seats]
    from: [eu]
    rate: 4k/s
    requirements: {staleness: 10s, latency: {p99: 100ms}}
    reads_from: nearest
