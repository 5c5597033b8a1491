# A balance that must be both current and available in each of two regions.
dsdesign: 1
system: {name: Balances}
topology:
  regions: {north: {zones: [a, b]}, south: {zones: [a]}}
  links: [{between: [north, south], rtt: 40ms}]
stores:
  db: {product: etcd, replicas: [north/a, north/b, south/a]}
data:
  balance: {store: db, class: money}
operations:
  show-balance:
    reads: [balance]
    from: [north, south]
    requirements: {consistency: linearizable, on_partition: continue}
