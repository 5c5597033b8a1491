# The default stores and sizes, the reasons to leave them, and what is not designed.

managed services without a provider:
  spec:
    topology: {regions: {main: {zones: [a, b, c]}}}
    constraints: {forbidden: [etcd]}
    requirements: {survive: zone}
    data: {orders: {class: order}, photos: {class: blob, size: 10TB}}
    operations: &both {put: {writes: [orders], rate: 50/s}, upload: {writes: [photos], rate: 1/s}}
  target: {stores: {db: {product: rds}, files: {product: s3}}}
  departures: {orders: none, photos: none}
  approach: [sync-standbys@db]

a relational database on the team's own hardware:
  spec:
    topology: {regions: {main: {zones: [a, b, c], provider: own}}}
    constraints: {forbidden: [etcd]}
    data: &orders {orders: {class: order}}
    operations: &put {put: {writes: [orders], rate: 50/s}}
  stores: {orders: sql}
  departures: {orders: none}

a cheaper store is no reason:
  spec:
    data: {settings: {class: preferences, key: id, item_size: 1KB, size: 3TB}}
    operations: {put: {writes: [settings], rate: 1/s}}
  stores: {settings: sql}

a guessed size is no reason:
  spec:
    data: {events: {type: log}}
    operations: {put: {writes: {events: {update: append}}, rate: 3k/s}}
  stores: {events: sql}

a computed limit is a reason:
  spec:
    data: {settings: {class: preferences, key: id, item_size: 1KB, size: 40TB}}
    operations: {put: {writes: [settings], rate: 1/s}}
  departures: {settings: 40 TB}

a requirement is a reason:
  spec:
    requirements: {survive: region, data_loss: none, recovery_time: 1m}
    topology: {regions: {a: &zones {zones: [a, b, c]}, b: *zones, c: *zones}}
    data: *orders
    operations: *put
  departures: {orders: The approach needs Raft consensus}

a constraint is a reason:
  spec: {constraints: {required: [dynamodb]}, data: *orders, operations: *put}
  departures: {orders: constraints.required}

rows that a site owns get an outline, and a store at the site:
  spec:
    topology: {regions: {eu: {zones: [a, b, c]}, ship: {kind: site, count: 3}}}
    data: {tabs: {class: money, written_in: [ship], home: per-item}, prices: {written_in: [eu]}}
    operations:
      charge: {reads: [prices], writes: [tabs], from: [ship], rate: 5/s, requirements: {on_partition: continue}}
      reprice: {writes: [prices], from: [eu], rate: 1/min, requirements: {availability: 99%}}
  misses: [data_loss]
  uses: [owned-rows@tabs]
  avoids: [offline-conflicts]
  needs: {data.tabs.home: met}

a few rows share a high rate:
  spec:
    data: {votes: {class: counter, items: 2, data_loss: none}}
    operations: {vote: {writes: [votes], update: increment, rate: 3k/s}}
  uses: [slotted-counter@votes]
  stores: {votes: sql}

a busy copy is updated in batches:
  spec:
    data:
      votes: {class: audit-log, type: log}
      tally: {class: counter, type: counter, items: 10, hottest_key: 40%, derived_from: [votes]}
    operations:
      vote: {writes: {votes: {update: append}}, rate: 3k/s}
      watch: {reads: [tally], rate: 5/s, requirements: {staleness: 3s}}
  stores: {tally: sql}
  target: {operations: {update-tally: {batch: {wait: 1s}, writes: {tally: {rows: 10}}}}}

a tested row is copied, and stays with the write:
  spec:
    data: {rounds: {class: configuration, items: 4, states: [open, closed]}, votes: {type: log}}
    operations:
      vote: {reads: {rounds: {state: open}}, writes: {votes: {update: append}}, rate: 4k/s}
      close: {every: 7d, writes: {rounds: {from: open, to: closed}}}
  target: {data: {rounds: {store: db}, votes: {store: db}}}
  figures: {lock-tested-row: [16 copies]}

a constraint does not guard an overwrite:
  spec:
    data: {assignments: {class: booking, invariants: [exactly-one]}}
    operations: {assign: {reads: [assignments], writes: [assignments], rate: 2/s}}
  target: {operations: {assign: {guard: compare-and-set}}}

the smallest machines meet a small budget:
  spec:
    constraints: {budget: 30}
    requirements: {availability: 99%, data_loss: 1d, recovery_time: 12h}
    data: {notes: {class: content, size: 1GB}}
    operations: {put: {writes: [notes], rate: 2/s}}
  stores: {notes: [sql, single-node]}
  target: {services: {app: {instances: 1}}}

the bill covers the first year:
  spec:
    data: {photos: {class: blob, item_size: 2MB, keep_for: 7y}}
    operations: {upload: {writes: {photos: {update: insert}}, rate: 20/s, per_day: 30000}}
  costs_under: 1000 # 22 TB, and not 150 TB
  needs: {data.photos.keep_for: met}

a short peak is billed as one:
  spec:
    system: {name: Test, stage: greenfield, scale: {peak_duration: 20m}}
    data: {votes: {type: log, key: viewer-id, size: 100GB}}
    operations: {vote: {writes: {votes: {update: append}}, rate: 60k/s, per_day: 4M, requirements: {consistency: linearizable}}}
  costs_under: 3000 # The servers of the peak alone cost $6,000 for a month.

positions that may be lost stay in memory:
  spec:
    data: {positions: {class: telemetry, type: register, key: car-id, items: 60k, item_size: 120B, data_loss: any}}
    operations:
      report: {writes: {positions: {update: overwrite}}, rate: 12k/s, tolerates: [loss]}
      find: {reads: {positions: {query: location}}, rate: 1500/s, requirements: {staleness: 15s}}
  avoids: [log-first, search-store]
  stores: {positions: memory}

upserted rows with a retention period accumulate:
  spec:
    data: {readings: {class: telemetry, key: meter-id, item_size: 800B, keep_for: 6y}}
    operations: {report: {writes: {readings: {update: upsert}}, rate: 900/s, per_day: 70M}}
  uses: [cold-tier@readings]

a site that can lose its log is no reason to leave the default store:
  spec:
    topology: {regions: {eu: {zones: [a, b, c]}, gate: {kind: site, count: 40}}}
    data: {entries: {class: audit-log, type: log, key: gate-id}}
    operations: {enter: {writes: [entries], from: [gate], rate: 10/s, requirements: {on_partition: continue}}}
  stores: {entries: sql}
  target: {operations: {enter: {ordering_by: sequence}}}
  misses: [data_loss]

a missed budget is no reason to change the engine:
  spec:
    constraints: {budget: 150}
    requirements: {survive: zone}
    data: {stock: {class: inventory, invariants: [non-negative]}, orders: {class: order, size: 50GB}}
    operations:
      buy: {reads: [stock], writes: [stock, orders], rate: 50/s, repeated_by_users: true}
      browse: {reads: [stock], rate: 2k/s, requirements: {staleness: 10s}}
  target: {stores: {db: {settings: {engine: postgres}}}}
  misses: [budget]
