# The system behind the summary of `dsdesign bench`. It faces each decision that has a comparison.
dsdesign: 1
system: {name: Sample}
topology:
  regions: {east: {zones: [a, b, c]}, west: {zones: [a, b]}}
  links: [{between: [east, west], rtt: 60ms}]
  clocks: {sync: ntp, max_offset: 20ms}
  pauses: {max: 2s}
services:
  app: {runs_in: [east/a, east/b, east/c], instances: 3}
stores:
  orders:
    product: postgresql
    replicas: [east/a, east/b, east/c]
    failover: {mode: automatic, timeout: 30s, fencing: lease}
  left: {product: postgresql, replicas: [east/a], settings: {max_prepared_transactions: 100}}
  right: {product: postgresql, replicas: [east/b], settings: {max_prepared_transactions: 100}}
  keys: {product: etcd, replicas: [east/a, east/b, east/c]}
  events: {product: kafka, replicas: [east/a, east/b, east/c], settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}}
  ring:
    product: cassandra
    replicas: [east/a, east/b, west/a]
    settings: {replication_factor: 3, write_consistency: ONE, read_consistency: ONE}
data:
  order: {store: orders, class: order}
  debit: {store: left, hottest_key: 10%}
  credit: {store: right}
  setting: {store: keys, class: configuration}
  cart: {store: ring, type: set, conflict: merge, items: 10000, written_in: [east, west]}
  status: {store: ring, class: preferences, timestamps: hybrid, items: 10000}
operations:
  order:
    service: app
    writes: [order]
    publishes: {Ordered: {to: events, via: outbox}}
    from: [east]
    rate: 100/s
    requirements: {data_loss: none}
  transfer: {service: app, writes: [debit, credit], coordinated_by: two-phase-commit, progress: durable, from: [east], rate: 100/s}
  configure: {service: app, writes: [setting], from: [east], rate: 100/s}
  set-status: {writes: [status], from: [east, west], rate: 100/s}
  add-to-cart: {writes: [cart], from: [east, west], rate: 100/s}
coordination:
  leader: {purpose: leader-election, store: keys, lease: {ttl: 15s, renew_every: 5s}, fencing: token, protects: [orders]}
failure_detection:
  watchdog: {watches: app, method: heartbeat, interval: 1s, missed: 5, on_suspect: reroute}
