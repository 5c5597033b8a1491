# A ledger that must survive a region outage, and so commits through Raft across regions.
dsdesign: 1
system: {name: Stock ledger}
requirements: {survive: region, data_loss: none}
topology:
  regions: {east: {zones: [a, b, c]}, mid: {zones: [a]}, west: {zones: [a]}}
  links:
    - {between: [east, mid], rtt: 20ms}
    - {between: [east, west], rtt: 60ms}
    - {between: [mid, west], rtt: 50ms}
stores:
  db: {product: etcd, replicas: [east/a, mid/a, west/a]}
data:
  stock: {store: db, class: inventory}
operations:
  take: {writes: [stock], from: [east], rate: 20/s, requirements: {latency: {p99: 200ms}}}
