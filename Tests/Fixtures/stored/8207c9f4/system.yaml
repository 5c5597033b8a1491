dsdesign: 1
system: {name: Shop}
stores:
  db: {product: postgres:16, backups: {every: 1d, point_in_time: true, restore_tested: true}}
data:
  stock: {store: db, class: inventory, invariants: [non-negative]}
operations:
  buy: {reads: [stock], writes: [stock], guard: none}
