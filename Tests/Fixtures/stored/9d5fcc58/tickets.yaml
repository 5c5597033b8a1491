dsdesign: 1
system: {name: Tickets}
topology:
  regions: {us: {zones: [a, b, c]}, eu: {}}
  links: [{between: [us, eu], rtt: 80ms}]
stores:
  db:
    product: postgresql:16
    replicas: [us/a, us/b, us/c]
    failover: {mode: automatic, timeout: 30s, fencing: stonith}
data:
  seats: {store: db, class: inventory, invariants: [unique]}
operations:
  book:
    from: [us, eu]
    writes: [seats]
    guard: constraint
    requirements: {on_partition: continue, data_loss: none, latency: {p99: 500ms}}
