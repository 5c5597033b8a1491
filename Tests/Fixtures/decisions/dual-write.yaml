# A service that commits an order, and then publishes its event.
dsdesign: 1
system: {name: Orders}
topology:
  regions: {east: {zones: [a, b, c]}}
stores:
  db: {product: rds, settings: {engine: postgres, multi_az: true}, replicas: [east/a, east/b]}
  events:
    product: kafka
    replicas: [east/a, east/b, east/c]
    settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}
data:
  order: {store: db, class: order}
operations:
  buy:
    writes: [order]
    publishes: {Bought: {to: events, via: dual-write}}
    rate: 200/s
    requirements: {atomicity: eventual}
