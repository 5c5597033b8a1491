# A leader whose lease a pause can outlast, and whose writes nothing fences.
dsdesign: 1
system: {name: Billing}
topology:
  regions: {east: {zones: [a, b, c]}}
  pauses: {max: 20s}
stores:
  db: {product: postgresql, replicas: [east/a]}
  locks: {product: etcd, replicas: [east/a, east/b, east/c]}
data:
  invoice: {store: db, class: money}
coordination:
  leader: {purpose: leader-election, store: locks, lease: 10s, fencing: none, protects: [db]}
operations:
  bill: {every: 1m, holds: leader, reads: [invoice], writes: [invoice]}
