# The constraints and the declared stores decide what the designer may choose.

without constraints:
  spec:
    data: &orders {orders: {class: order}}
    operations: &put {put: {writes: [orders], rate: 10/s}}
  target: {stores: {db: {product: rds, settings: {engine: postgres}}}}

a required product:
  spec: {constraints: {required: [dynamodb]}, data: *orders, operations: *put}
  target: {stores: {db: absent, table: {product: dynamodb}}, data: {orders: {store: table}}}

a required engine:
  spec: {constraints: {required: [mysql]}, data: *orders, operations: *put}
  target: {stores: {db: {settings: {engine: mysql}}}}

a required product on the team's own machines:
  spec: {topology: &own {regions: {dc: {zones: [a, b, c], provider: own}}}, constraints: {required: [sql server]}, data: *orders, operations: *put}
  target: {stores: {db: {product: sqlserver, settings: {AVAILABILITY_MODE: SYNCHRONOUS_COMMIT}}}}

a forbidden engine, in any service that runs it:
  spec: {constraints: {forbidden: [postgresql]}, data: *orders, operations: *put}
  target: {stores: {db: {settings: {engine: mysql}}}}

a store that names only SQL Server:
  spec:
    requirements: {survive: zone, data_loss: none}
    stores: {main: {product: sql server}}
    data: &stored {orders: {class: order, store: main}}
    operations: *put
  stores: {orders: [sql, one-region]}
  target:
    stores: {db: absent, main: {product: sql server, settings: {FAILOVER_MODE: AUTOMATIC}, backups: {point_in_time: true}}}
  broken: [{set: {stores.main.replicas: [eu/a]}}]

a store that names only Firestore:
  spec:
    topology: {regions: {eu: {zones: [b, c, d], provider: "gcp:europe-west1"}}}
    stores: {main: {product: firestore}}
    data: *stored
    operations: *put
  stores: {orders: documents}
  target: {stores: {db: absent, main: {product: firestore, replicas: eu, backups: {}}}}

a declared store keeps its keys, and takes the new data:
  spec:
    stores:
      main: &main
        product: mysql
        replicas: [eu/a, eu/b, eu/c]
        settings: {group_replication_start_on_boot: "ON"}
    data: {orders: {class: order, store: main}, notes: {class: content}}
    operations: {put: {writes: [orders], rate: 10/s}, note: {writes: [notes], rate: 1/s}}
  target: {stores: {main: *main, db: absent}, data: {notes: {store: main}}}

a declared mechanism is kept:
  spec:
    data: *orders
    operations: {put: {reads: [orders], writes: [orders], guard: row-lock, idempotency_key: basket-id, rate: 10/s}}
  avoids: [conditional-write, request-key]
  target: {operations: {put: {guard: row-lock, idempotency_key: {name: basket-id}}}}

a service that the spec places in a region survives a zone:
  spec:
    requirements: {survive: zone}
    services: {api: {runs_in: [eu]}, jobs: {runs_in: [eu], instances: auto}}
    data: *orders
    operations: {put: {service: api, writes: [orders]}, fix: {service: jobs, writes: [orders]}}
  target: {services: {app: absent, api: {runs_in: eu}, jobs: {instances: auto}}}

a queue that holds the records of a running system is replaced:
  spec:
    system: {name: Test, stage: production}
    stores: {main: {product: celery}}
    data: {stock: {store: main, invariants: [non-negative]}}
    operations: {take: {reads: [stock], writes: [stock]}}
  stores: {stock: sql}

a budget that no design meets:
  spec: {constraints: {budget: $5/month}, data: *orders, operations: *put}
  misses: [budget]

the priorities settle a conflict:
  spec:
    priorities: [correctness, availability, latency]
    topology:
      regions: {us: {zones: [a, b, c], provider: "aws:us-east-1"}, eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}
    data: {names: {class: uniqueness, invariants: [unique]}}
    operations: {claim: {reads: [names], writes: [names], from: [us, eu], requirements: {latency: {p99: 20ms}}}}
  misses: [latency]
  target: {data: {names: {conflict: absent}}, operations: {claim: {requirements: {latency: {p99: 20ms}}}}}

a declared store without data:
  spec:
    stores:
      db:
        product: rds
        settings: {engine: postgres, multi_az: true}
        backups: {every: 1d, point_in_time: true, restore_tested: true, isolated: true, monitored: true}
    team: {skills: {mysql: expert}}
    data: {trips: {class: booking}}
    operations: {book: {writes: {trips: {update: insert}}, rate: 5/s}}
  target:
    data: {trips: {store: db}}
    stores: {db-2: absent}
