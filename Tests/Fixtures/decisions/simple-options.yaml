# A system whose requirements the simpler option of each decision meets.
dsdesign: 1
system: {name: Notes}
topology:
  regions: {east: {zones: [a, b, c]}, west: {zones: [a]}}
  links: [{between: [east, west], rtt: 60ms}]
  clocks: {sync: ptp, max_offset: 100us}
  pauses: {max: 1s}
services:
  app: {runs_in: [east/a, east/b, east/c], instances: 3}
stores:
  db:
    product: postgresql
    replicas: [east/a, east/b, east/c]
    failover: {mode: automatic, timeout: 30s, fencing: lease}
  left: {product: postgresql, replicas: [east/a], settings: {max_prepared_transactions: 100}}
  right: {product: postgresql, replicas: [east/b], settings: {max_prepared_transactions: 100}}
  keys: {product: etcd, replicas: [east/a, east/b, east/c]}
  events: {product: kafka, replicas: [east/a, east/b, east/c]}
  ring:
    product: cassandra
    replicas: [east/a, east/b, west/a]
    settings: {replication_factor: 3, write_consistency: QUORUM, read_consistency: QUORUM}
data:
  visit: {store: db, class: analytics}
  debit: {store: left, items: 1000000}
  credit: {store: right}
  setting: {store: keys, class: configuration}
  status: {store: ring, class: session, type: register, conflict: last-writer-wins, timestamps: wall-clock, items: 1000000}
operations:
  visit:
    service: app
    writes: [visit]
    publishes: {Visited: {to: events, via: dual-write}}
    rate: 40/s
    requirements: {data_loss: 1m, atomicity: none}
  transfer: {service: app, writes: [debit, credit], coordinated_by: two-phase-commit, progress: durable, rate: 25/s}
  configure: {service: app, writes: [setting], rate: 1/s}
  set-status: {service: app, writes: [status], from: [east, west], rate: 10/s, requirements: {on_partition: refuse}}
coordination:
  warmer: {purpose: efficiency, store: keys, lease: {ttl: 30s, renew_every: 10s}, fencing: none}
failure_detection:
  watchdog: {watches: app, method: heartbeat, interval: 1s, missed: 5, on_suspect: reroute}
