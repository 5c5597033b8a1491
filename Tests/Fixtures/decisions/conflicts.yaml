# A cart that two regions change, under last-writer-wins.
dsdesign: 1
system: {name: Carts}
topology:
  regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}}
  links: [{between: [east, west], rtt: 60ms}]
stores:
  db: {product: cassandra, replicas: [east/a, east/b, east/c, west/a, west/b, west/c]}
data:
  cart: {store: db, class: cart, type: set, conflict: last-writer-wins, written_in: [east, west]}
operations:
  add-to-cart:
    writes: [cart]
    from: [east, west]
    rate: 20/s
    requirements: {on_partition: continue, latency: {p99: 50ms}}
