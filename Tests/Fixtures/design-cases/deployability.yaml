# A design uses a product only in ways that its vendor offers.

small items fit a key-value store:
  spec:
    data: {settings: {class: preferences, key: id, item_size: 1KB, size: 40TB}}
    operations: &put {put: {writes: [settings], rate: 100/s}}
  target: {stores: {table: {product: dynamodb}}}
  broken: [{set: {data.settings.item_size: 1MB}, finds: item-exceeds-size-limit}]

large items do not:
  spec:
    data: {settings: {class: preferences, key: id, item_size: 1MB, size: 40TB}}
    operations: *put
  target: {stores: {table: absent}, data: {settings: {item_size: 1MB}}}

a stream has shards for its bytes:
  spec:
    constraints: {required: [kinesis]}
    data: {frames: {class: telemetry, key: id, item_size: 10KB, expires_after: 2d}}
    operations: {put: {writes: [frames], rate: 15k/s}}
  # 150 MB/s at 75% of a shard's 1 MB/s. The number of records alone would need 20 shards.
  target: {stores: {bus: {product: kinesis, shards: 200}}}
  broken: [{set: {stores.bus.shards: 20}}]

Patroni gets its coordination store:
  spec:
    topology: {regions: {dc: {zones: [a, b, c], provider: own}}}
    requirements: {survive: zone}
    constraints: {required: [patroni]}
    data: &orders {orders: {class: order}}
    operations: &order {put: {writes: [orders], rate: 10/s}}
  target:
    stores:
      db: {product: patroni, depends_on: db-etcd}
      db-etcd: {product: etcd, role: coordination, replicas: [dc/a, dc/b, dc/c]}
  broken:
    - {set: {stores.db-etcd: absent, stores.db.depends_on: absent}, finds: missing-required-part}
    - {set: {stores.db-etcd.replicas: [dc/a]}}

no point-in-time recovery for a product without it:
  spec:
    topology: {regions: {eu: {zones: [b, c, d], provider: "gcp:europe-west1"}}}
    constraints: {required: [bigtable]}
    data: {settings: {class: preferences, key: id}}
    operations: *put
  target: {stores: {table: {product: bigtable, backups: {every: 1d, point_in_time: false}}}}
  broken: [{set: {stores.table.backups.point_in_time: true}, finds: unsupported-point-in-time-recovery}]

every home region has voters:
  spec:
    topology: {regions: {a: &own {zones: [a, b, c], provider: own}, b: *own, c: *own, d: *own}}
    requirements: {survive: region, data_loss: none, recovery_time: 1m}
    data: {accounts: {class: money, home: per-item}}
    operations: {put: {writes: [accounts], from: [a, b, c, d], rate: 10/s}}
  stores: {accounts: [distributed-sql, homed-quorum]}
  target: {data: {accounts: {written_in: [a, b, c, d]}}}
  broken: [{set: {stores.db.replicas: [a/a, a/b, b/a, b/b, c/a, c/b, d/a]}, finds: home-region-without-voters}]

a column store is not updated in place:
  spec:
    data: {usage: {class: analytics, size: 40TB}}
    operations: {count: {writes: [usage], update: increment, rate: 500/s}}
  target: {stores: {warehouse: absent}}

regions of two clouds:
  spec:
    constraints: {managed_only: true}
    topology:
      regions:
        ireland: {zones: [a, b, c], provider: "aws:eu-west-1"}
        holland: {zones: [a, b, c], provider: "azure:westeurope"}
    data: {files: {class: blob, size: 1TB}}
    operations: {put: {writes: [files], from: [ireland], rate: 1/s}}
  target:
    stores: {files: {product: s3, replicas: [ireland]}}

a Byzantine fault model:
  spec:
    topology: {fault_model: byzantine, regions: {a: {}, b: {}, c: {}, d: {}}}
    data: {positions: {class: money}}
    operations: {settle: {writes: [positions], rate: 10/s}}
  stores: {positions: ledger}

a service supplies the witness of two regions:
  spec:
    requirements: {survive: region, data_loss: none, recovery_time: 1m}
    topology:
      regions:
        central: {zones: [a, b, c], provider: "gcp:us-central1"}
        east: {zones: [b, c, d], provider: "gcp:us-east1"}
    data: *orders
    operations: *order
  stores: {orders: [distributed-sql, quorum]}
  target:
    topology: {regions: {witness: {provider: "gcp:us-central2"}}}
    stores: {db: {product: spanner, replicas: [central, east, {place: witness, role: witness}]}}
