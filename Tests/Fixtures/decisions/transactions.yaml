# A saga that keeps its progress in memory, and so forgets an order if it crashes.
dsdesign: 1
system: {name: Checkout}
topology:
  regions: {east: {zones: [a, b, c]}}
services:
  shop: {runs_in: [east/a, east/b]}
stores:
  orders: {product: rds, settings: {engine: postgres, multi_az: true}, replicas: [east/a, east/b]}
  warehouse: {product: rds, settings: {engine: postgres, multi_az: true}, replicas: [east/b, east/c]}
data:
  order: {store: orders, class: order}
  shipment: {store: warehouse, class: order}
operations:
  buy:
    service: shop
    from: [east]
    rate: 20/s
    coordinated_by: saga-orchestration
    progress: memory
    requirements: {latency: {p99: 300ms}}
    steps:
      - {do: open, writes: [order], undo: cancel}
      - {do: ship, writes: [shipment]}
