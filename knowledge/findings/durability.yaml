- id: async-failover-loses-writes
  title: "Data loss on failover: replication is asynchronous"
  category: ack-write-loss
  cause: confirmed-before-copied
  severity: critical
  for: store
  let:
    write_rate: sum(store.durable_writers.filter(o, known(o.rate)).map(o, o.rate))
    # Each message announces a row that waits in a transient state.
    can_be_swept: >-
      store.role == 'broker' && store.operations.exists(o, size(o.consumes) > 0) &&
      store.operations.all(o, o.writes.exists(d, size(d.transient) > 0))
    outlives_region: &outlives_region store.default_writers.exists(o, known(o.must_outlive_region) && o.must_outlive_region)
  when:
    - store.failover_loses_needed_writes
    # Without an explicit RPO of 0, `failover-loses-last-writes` covers it.
    - size(store.zero_loss_writers) > 0
  message: >-
    If the {store.name} leader fails, the latest acknowledged writes from {names(store.zero_loss_writers)} can be
    lost. None of these writes may be lost.
  why:
    - say: >-
        An acknowledgment means only that {store.leader} has the write. Writes that never reached the new leader are
        lost, although the client was told they succeeded.
    - if: write_rate >= 10.0
      also: >-
        At {int(write_rate)} writes per second, every 100 ms of replication lag means {int(write_rate / 10.0)} lost
        writes.
  instead:
    - if: store.lacks_synchronous_standby && store.role == 'broker'
      say: >-
        Keep these messages in a table in your database, or in a broker that replicates each message before
        acknowledging it. Alternatively, set `data_loss` to the number of seconds of writes that you can afford to lose.
      decision: &which_store which durable store takes over from {store.name}
      record: .product; .settings
    - if: store.lacks_synchronous_standby
      say: >-
        Move this data to a database that replicates each commit before acknowledging it, and keep only a copy in
        {store.name}. Alternatively, set `data_loss` to the number of seconds of writes that you can afford to lose.
      decision: *which_store
      record: .product; .settings
    - if: store.role == 'broker'
      say: >-
        Require at least two replicas to acknowledge each write to {store.name}, and allow only a replica that has the
        write to become leader.
    - if: >-
        store.data_nodes == 2 && store.region_count == 2 &&
        store.operations.exists(o, known(o.requirements.survive) && o.requirements.survive == 'region')
      say: Add a standby of {store.name} in a third region, and make each commit wait for either standby.
    - if: outlives_region
      say: >-
        Make each commit of {store.name} wait for a replica in another region. A standby in the same region is lost
        together with the primary, so its acknowledgment does not meet `survive: region`.
    - if: store.data_nodes == 2
      say: Add a second standby of {store.name}, and make each commit wait for either one.
    - say: Make each commit wait for either of two standbys in other failure domains.
    - if: store.role != 'broker' && !store.lacks_synchronous_standby
      also: >-
        Promote only a standby that has every acknowledged write. This costs one round trip between nodes per commit. If
        {store.name} cannot do both, move the writes to a store that can, or set `data_loss` to the loss that you can
        accept.
    - if: &standby_is_far >-
        store.role == 'source-of-truth' && store.region_count > 1 && store.largest_region_voters == 2 &&
        !store.lacks_synchronous_standby && !outlives_region
      also: &add_standby >-
        First add a second standby in {store.leader_region}, so that commits can wait for either local standby.
        Otherwise, commits cross regions whenever the local standby is down.
    - &sweeper
      if: can_be_swept
      also: >-
        To keep {store.name} as it is, add a sweeper instead: a job that `polls` the unfinished rows, publishes their
        messages again, and lists the consumer under `repairs`.
  decision: &which_replicas which replicas of {store.name} each write waits for
  record: &synchronous
    - if: "!store.known_product"
      say: ".replicas; .guarantees.replication: sync"
    - if: "'synchronous_mode' in store.settings"
      say: ".replicas; .settings.synchronous_mode: on"
    - if: "'synchronous_standby_names' in store.settings"
      say: .replicas; .settings.synchronous_standby_names
    - say: .replicas; .settings
  caution:
    - *sweeper
    - {if: *standby_is_far, also: *add_standby, remedy: add-standby}
    - &second_standby
      if: store.would_wait_for_its_only_standby
      also: Synchronous commits need a second standby, or they block whenever the only one is down.
    - if: outlives_region
      also: Only an acknowledgment from another region protects a write against the loss of its region.
  except: >-
    Not a problem if losing the last few seconds of writes is acceptable. In that case, set `data_loss` to the loss that
    you can accept.
  points: [store.settings, store.guarantees.replication, store.failover.mode]
  sources: [{cite: patroni-rep}, {cite: mysql-semi}, {cite: klep17, at: ch. 5}]
  counterexample: async-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: redis, settings: {appendonly: "yes"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b], guarantees: {replication: async, flush: each-write, fails_over: any-replica}, failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: aurora}, jobs: {product: sidekiq, replicas: [r/a, r/b], failover: automatic}}
        data: {bill: {store: db, class: money, states: [queued, sent]}}
        operations:
          add: {writes: {bill: {update: insert}}, publishes: {Due: jobs}}
          send: {consumes: {Due: jobs}, writes: {bill: {from: queued, to: sent}}, requirements: {data_loss: none}}
          requeue: {every: 5m, polls: {data: bill, state: sent}, publishes: {Due: jobs}, repairs: send}
      - topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}
        stores: {db: {product: mysql, replicas: [east/a, east/b, west/a, west/b], failover: automatic}}
        data: {title: {store: db}}
        operations: {record: {writes: [title], requirements: {data_loss: none, survive: region}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: 10s}}}}
      - {topology: {regions: {east: {}, west: {}}}, stores: {files: {product: s3, role: blob, settings: {replication: CRR}, replicas: [east, west]}}, data: {scan: {store: files}}, operations: {keep-scan: {writes: [scan], requirements: {data_loss: none, survive: region}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: redis, role: cache, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {warm: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, settings: {rpl_semi_sync_source_enabled: "ON", rpl_semi_sync_source_timeout: 4294967295}, replicas: [r/a, r/b, r/c], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: aurora}, jobs: {product: sidekiq, replicas: [r/a, r/b], failover: automatic}}
        data: {bill: {store: db, class: money, states: [queued, sent]}}
        operations:
          add: {writes: {bill: {update: insert}}, publishes: {Due: jobs}}
          send: {consumes: {Due: jobs}, writes: {bill: {from: queued, to: sent}}, requirements: {data_loss: none}}
          requeue: {every: 5m, polls: {data: bill, state: queued}, publishes: {Due: jobs}, repairs: send}

- id: failover-loses-last-writes
  title: "Data loss on failover: the last few seconds of writes are lost"
  formerly: async-failover-loses-writes
  category: ack-write-loss
  severity: medium
  for: store
  let:
    keeps_in_memory: known(store.flush) && store.flush != 'each-write' && known(store.named_isolation) && store.named_isolation == ''
    exposed: "size(store.durable_writers) > 0 ? store.durable_writers : store.default_writers.filter(o, o.needs_one_history)"
  when:
    - store.acknowledges_before_copying
    - store.automatic_failover
    - store.must_keep_writes || store.is_original && store.default_writers.exists(o, o.needs_one_history)
    - size(store.zero_loss_writers) == 0
  caution: [*second_standby]
  message: >-
    If the {store.name} leader fails, the most recent writes from {names(exposed)} can be lost even though
    they were acknowledged.
  why: >-
    The leader acknowledges a write before any other node has it. Writes that never reached the new leader are silently
    lost.
  instead:
    - if: store.lacks_synchronous_standby && store.role == 'broker'
      say: >-
        Keep these messages in a table in your database, or in a broker that replicates each message before
        acknowledging it.
      decision: *which_store
      record: .product; .settings
    - if: store.role == 'source-of-truth' && keeps_in_memory || store.lacks_synchronous_standby
      say: >-
        Before responding, commit the data to a database that flushes it to disk and replicates it to a standby. Keep
        only a copy in {store.name}.
      decision: *which_store
      record: .product; .settings
    - say: Make each write wait for a standby, or move the data to a store that supports synchronous replication.
    - also: >-
        This costs one round trip between nodes. If you can afford to lose the last few seconds of writes, set
        `data_loss` accordingly instead.
  decision: *which_replicas
  record: *synchronous
  points: [store.settings, store.guarantees.replication, store.failover.mode]
  sources: [{cite: patroni-rep}, {cite: mysql-semi}, {cite: klep17, at: ch. 5}]
  counterexample: async-failover
  examples:
    caught:
      - topology: {regions: {r: [a, b, c]}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic, fencing: stonith}}}
        data: {name: {store: db, invariants: [unique]}}
        operations: {claim: {writes: [name], guard: constraint}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {shop: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {order: {store: shop, class: order}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {seats: {product: redis, settings: {appendonly: "yes"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {hold: {store: seats, class: booking}}, operations: {hold-seat: {writes: [hold]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, settings: {acks: "1", replication.factor: 3}, replicas: [r/a, r/b, r/c]}, db: {product: custom}}, data: {usage: {store: db, class: money}}, operations: {report: {publishes: {Used: {to: log}}}, add-up: {consumes: {Used: {from: log}}, writes: [usage]}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, settings: {acks: "1", replication.factor: 3}, replicas: [r/a, r/b, r/c]}, db: {product: custom}}, data: {usage: {store: db, class: analytics}}, operations: {report: {publishes: {Used: {to: log}}}, add-up: {consumes: {Used: {from: log}}, writes: [usage]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {shop: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {order: {store: shop, class: order}}, operations: {place-order: {writes: [order], requirements: {data_loss: 10s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {shop: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {view: {store: shop, class: telemetry}}, operations: {count-view: {writes: [view]}}}

- id: async-promotion-loses-writes
  title: "Data loss on promotion: the standby lacks recent writes"
  category: ack-write-loss
  severity: medium
  for: store
  let:
    exposed_writers: >-
      store.durable_writers.filter(o, o.may_lose_nothing || !known(o.requirements.data_loss) && o.writes.exists(d,
      known(d.class) && d.class == 'money'))
  when:
    - store.acknowledges_before_copying
    - store.fails_over == 'manual'
    - "!store.automatic_failover"
    - store.must_keep_writes
    # Operators usually wait for the leader to recover. A rare loss of a few seconds matters only with an RPO of 0
    # or for money.
    - size(exposed_writers) > 0
    # A store that commits in several zones needs a promotion only after the loss of its region.
    - >-
      !store.commits_across_zones ||
      exposed_writers.exists(o, !known(o.requirements.survive) || o.requirements.survive == 'region')
  caution: [*second_standby]
  message: >-
    If the {store.name} primary is permanently lost, the most recent writes from {names(exposed_writers)} are lost with
    it. They were acknowledged but had not yet reached the standby.
  why: >-
    Replication is asynchronous. You can wait for the primary to recover, but if its disk is lost, only the data on the
    standbys remains.
  instead:
    - if: store.lacks_synchronous_standby && store.role == 'broker'
      say: >-
        Keep these messages in a table in your database, or in a broker that replicates each message before
        acknowledging it.
      decision: *which_store
      record: .product; .settings
    - if: store.lacks_synchronous_standby
      say: >-
        Move this data to a database that replicates each commit before acknowledging it, and keep only a copy in
        {store.name}.
      decision: *which_store
      record: .product; .settings
    - if: *outlives_region
      say: >-
        Make each commit of {store.name} wait for a replica in another region. A standby in the same region is lost
        together with the primary, so its acknowledgment does not meet `survive: region`.
    - if: store.is_service
      say: >-
        Enable synchronous replication to a second zone for {store.name} (often called Multi-AZ or high availability).
        If the service has no such mode, move these writes to one that does.
    - say: >-
        Make each commit wait for a standby. If either of two standbys can acknowledge, losing one does not block
        writes. Log archiving is not a substitute, because writes not yet archived are lost with the primary.
    - also: Alternatively, set `data_loss` to the number of seconds of writes that you can afford to lose.
  decision: *which_replicas
  record: *synchronous
  points: [store.settings, store.guarantees.replication]
  sources: [{cite: pg-conf}, {cite: klep17, at: ch. 5}]
  counterexample: async-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: manual}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c], failover: {mode: manual}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: 1m}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders, class: order}}, operations: {place-order: {writes: [order]}}}

- id: confirmed-with-one-copy
  title: "Data loss: writes are acknowledged before replication"
  category: ack-write-loss
  cause: confirmed-before-copied
  severity: high
  for: store
  let:
    exposed_writers: store.default_writers.filter(o, o.may_lose_nothing)
    # With a single leader, or independent writes in each region, other rules report the data loss.
    loss_is_told_already:
      any:
        - known(store.fails_over) && store.fails_over in ['manual', 'any-replica']
        - known(store.multi_writer) && store.multi_writer && store.region_count > 1
  when:
    - store.is_original && !store.is_service
    - store.nodes > 1 && store.replication == 'async'
    - size(exposed_writers) > 0
    - none: loss_is_told_already
  message: >-
    {store.name} acknowledges a write as soon as one node has it. If that node fails before replicating, writes from
    {names(exposed_writers)} are lost. These writes must not be lost.
  why: >-
    Asynchronous replication protects only writes that are old enough to have been replicated. The most recent writes
    exist on a single disk.
  instead:
    - if: store.zone_count == 2
      say: Acknowledge a write only when it is on disk in both {names(store.zones)}.
    - say: Acknowledge a write only when two nodes in different locations have it.
    - also: Alternatively, have the sender keep its own copy until the write is replicated.
  fact: how {store.name} can wait for a second node
  record:
    - if: "!store.known_product"
      say: ".guarantees.replication: sync"
    - say: .settings
  points: [store.guarantees.replication]
  sources: [{cite: gifford79}, {cite: klep17, at: ch. 5}]
  counterexample: async-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {disks: {product: custom, role: blob, guarantees: {replication: async}, replicas: [{place: r/a, count: 4}, {place: r/b, count: 4}]}}, data: {scan: {store: disks, class: blob}}, operations: {upload: {writes: [scan], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {files: {product: custom, guarantees: {replication: async, flush: each-write}, replicas: [r/a, r/b, r/c]}}, data: {report: {store: files, class: content}}, operations: {file-report: {writes: [report], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {disks: {product: custom, role: blob, guarantees: {replication: sync}, replicas: [{place: r/a, count: 4}, {place: r/b, count: 4}]}}, data: {scan: {store: disks, class: blob}}, operations: {upload: {writes: [scan], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {disks: {product: custom, role: blob, guarantees: {replication: async}, replicas: [{place: r/a, count: 4}, {place: r/b, count: 4}]}}, data: {scan: {store: disks, class: blob}}, operations: {upload: {writes: [scan], requirements: {data_loss: 1h}}}}

- id: numbers-given-twice-after-a-failover
  title: "ID reuse: a failover reissues sequence numbers"
  category: ack-write-loss
  severity: high
  for: store
  let:
    numbered_data: store.data.filter(d, 'sequential-id' in d.invariants)
    other_stores: system.stores.filter(s, s.name != store.name && size(s.data) > 0)
  when:
    - store.role == 'source-of-truth'
    - store.acknowledges_before_copying
    - store.automatic_failover
    - size(numbered_data) > 0
    - size(other_stores) > 0
    - size(store.durable_writers) == 0
  harm: An existing ID from {names(numbered_data)} can point to another user's record.
  message: >-
    A failover of {store.name} can lose the newest rows of {names(numbered_data)} and reassign their IDs to new rows.
    Data that other stores keep under a reused ID then points to another user's row.
  why: The row no longer exists in {store.name}, but clients and other stores still hold its ID.
  instead: >-
    Skip far ahead in the sequence on every {store.name} promotion, or use IDs that are never reused (random or
    time-ordered). Alternatively, make writes to {names(numbered_data)} wait for a standby, and promote only a standby
    that has all of them.
  decision: whether {names(numbered_data)} can do without sequential IDs
  record:
    - if: size(numbered_data) == 1
      say: >-
        data.{numbered_data}.invariants: [{distinct(numbered_data[0].invariants.map(i, i == 'sequential-id' ? 'unique' :
        i))}]
    - say: data.{numbered_data}.invariants
  points: [store.failover.mode, store.settings]
  sources: [{cite: klep17, at: ch. 5}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: mysql, replicas: [r/a, r/b], failover: {mode: automatic}}, feeds: {product: redis, replicas: [r/a]}}
        data: {project: {store: db, class: content, invariants: [sequential-id]}, feed: {store: feeds, class: feed}}
        operations: {create: {writes: [project, feed]}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}, files: {product: s3, role: blob}}
        data: {page: {store: db, class: content, invariants: [sequential-id]}, picture: {store: files, class: blob}}
        operations: {upload: {writes: [page, picture], requirements: {data_loss: 10s}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: mysql, replicas: [r/a, r/b], failover: {mode: manual}}, feeds: {product: redis, replicas: [r/a]}}
        data: {project: {store: db, class: content, invariants: [sequential-id]}, feed: {store: feeds, class: feed}}
        operations: {create: {writes: [project, feed]}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: mysql, replicas: [r/a, r/b], failover: {mode: automatic}}, feeds: {product: redis, replicas: [r/a]}}
        data: {project: {store: db, class: content, invariants: [unique]}, feed: {store: feeds, class: feed}}
        operations: {create: {writes: [project, feed]}}

- id: election-ignores-acknowledged
  title: "Unclean leader election: the new leader can lack acknowledged writes"
  category: ack-write-loss
  severity: high
  for: store
  when:
    - store.has_followers
    - "!(store.replication in ['async', 'none', 'semi-sync'])"
    - store.fails_over == 'any-replica'
    - store.loses_acknowledged == 'failover'
    - store.must_keep_writes
  message: >-
    {store.name} replicates writes before acknowledging them, but a replica that lacks some of them can become leader.
    Acknowledged writes from {names(store.durable_writers)} are then lost.
  why: >-
    Replication helps only if leader election considers which replicas have the writes. As configured, {store.name} can
    elect a replica that is lagging or was partitioned.
  instead: >-
    Allow only a replica that has every acknowledged write to become leader. Require a majority, or at least two in-sync
    replicas, for each acknowledgment. {store.name} then rejects writes while too few replicas are available. If it has
    no such settings, move this data to a store that uses consensus.
  edit:
    - if: "'unclean.leader.election.enable' in store.settings"
      say: ".settings.unclean.leader.election.enable: false"
  decision: whether to reconfigure, upgrade or replace {store.name}
  record:
    - if: "!store.known_product"
      say: ".guarantees.fails_over: majority"
    - say: .settings; .version; .product
  points: [store.settings, store.version, store.guarantees.fails_over]
  sources: [{cite: kafka-topic}, {cite: jep-es}, {cite: jep-rmq}]
  counterexample: unclean-election
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2, unclean.leader.election.enable: true}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: elasticsearch, version: "1.5", settings: {index.number_of_replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2, unclean.leader.election.enable: false}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: elasticsearch, version: "8.1", settings: {index.number_of_replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: any-replica}, failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}

- id: two-leaders-drop-writes
  title: "Split brain: writes acknowledged by the old leader are discarded"
  category: ack-write-loss
  threatens: [data_loss, consistency, invariants]
  severity: high
  for: store
  let:
    promotes_any_replica: store.automatic_failover && store.fails_over == 'any-replica'
  when:
    - store.nodes > 2
    - "!store.multi_writer"
    - store.waits_for_some_copies
    - promotes_any_replica
    # Otherwise every failover loses writes, which other rules report.
    - store.loses_acknowledged != 'failover'
    - store.must_keep_writes
    # Within one region, database cluster managers usually fence automatically, and few specs say so.
    - known(store.failover.fencing) || store.region_count > 1
  unless:
    - store.failover.fencing != 'none'
  message: >-
    {store.name} can promote a replica while the old leader is partitioned together with other replicas. Writes from
    {names(store.durable_writers)} that the old leader then acknowledges are discarded when the partition heals.
  why: >-
    Replicating before acknowledging protects against a leader crash. It does not protect against a leader that is
    partitioned together with a replica, because nothing fences that leader and a replica without its writes can take
    over.
  instead: >-
    Fence the old leader before every promotion, and promote only a replica that has every acknowledged write.
    Alternatively, use a store in which the same majority both elects the leader and acknowledges writes.
  edit: ".failover.fencing: stonith"
  points: [store.failover.fencing, store.guarantees.fails_over]
  sources: [{cite: jep-es}, {cite: klep17, at: ch. 5}]
  counterexample: split-brain
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic, fencing: none}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 1 (b, c, d)"}, replicas: [r/a, r/b, r/c, r/c], failover: {mode: automatic, fencing: none}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 2 (b, c)"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic, fencing: none}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: raft, flush: each-write}, failover: {mode: automatic, fencing: none}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: any-replica}, failover: {mode: automatic, fencing: none}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}

- id: acknowledged-before-majority
  title: "Data loss on failover: writes do not wait for a majority"
  category: ack-write-loss
  severity: critical
  for: store
  let:
    # An outbox keeps an event until the broker acknowledges it, which the broker does once a majority has it.
    # An event published in a dual write with a database is covered by `event-beside-the-write`.
    unconfirmed: >-
      store.durable_writers.filter(o, o.writes.exists(d, d.stores.exists(s, s.name == store.name)) ||
      !o.publishes.exists(p, p.to.name == store.name && known(p.is_sent_again) && p.is_sent_again) &&
      !o.written_originals.exists(s, s.name != store.name))
  when:
    - store.nodes > 1
    - store.replication in ['raft', 'paxos']
    - store.loses_acknowledged == 'failover'
    - store.must_keep_writes
    - size(unconfirmed) > 0
  message: >-
    {store.name} elects its leader by majority, but writes from {names(unconfirmed)} do not wait for a majority, so the
    next election can roll them back.
  why: >-
    A new leader is guaranteed to have only the writes that a majority acknowledged. Writes that only the old leader had
    are rolled back when it rejoins.
  instead: >-
    Make these writes wait for a majority (write concern `majority`, `acks=all`, publisher confirms). This costs one
    round trip to the nearest majority.
  edit:
    - if: "'w' in store.settings"
      say: ".settings.w: majority"
    - if: "'publisher_confirms' in store.settings"
      say: ".settings.publisher_confirms: true"
    - if: "'acks' in store.settings"
      say: ".settings.acks: all"
  fact: which setting makes {store.name} wait for a majority
  record: .settings
  points: [store.settings]
  sources: [{cite: mongo-def}, {cite: jep-mongo}, {cite: raft14, at: §5.4}]
  counterexample: async-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: 1}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {orders: {product: mongodb, settings: {w: 2}, replicas: [r/a, r/b, r/c, r/d, r/e]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: rabbitmq, role: broker, settings: {queue_type: quorum}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {jobs: {product: rabbitmq, role: broker, settings: {queue_type: quorum}, replicas: [r/a, r/b, r/c]}}, operations: {place-order: {publishes: {Placed: {to: jobs}}, requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: majority}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: rabbitmq, role: broker, settings: {queue_type: quorum, publisher_confirms: true}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: 1}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: 1m}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {db: {product: postgresql}, jobs: {product: rabbitmq, role: broker, settings: {queue_type: quorum}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: db}}, operations: {place-order: {writes: [order], publishes: {Placed: {to: jobs, via: outbox}}, requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {db: {product: postgresql}, jobs: {product: rabbitmq, role: broker, settings: {queue_type: quorum}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: db}}, operations: {place-order: {writes: [order], publishes: {Placed: {to: jobs, via: dual-write}}, requirements: {data_loss: none}}}}

- id: away-longer-than-the-log-keeps
  title: "Missed changes: consumer downtime can exceed log retention"
  category: ack-write-loss
  severity: medium
  for: operation
  let:
    # How many hours each log retains an unread message.
    hours: operation.consumes.map(c, seconds(c.from.keeps_for) / 3600.0)
    outage: "known(topology.longest_outage) ? seconds(topology.longest_outage) / 3600.0 : 0.0"
    logs: operation.consumes.map(c, c.from)
    # Stores located in regions where the log does not run.
    copies: >-
      operation.written_stores.filter(s, size(s.regions) > 0 && s.regions.all(r, !logs.exists(l, r in l.regions)))
    is_loaded_anew: >-
      system.operations.exists(o, o.name != operation.name && size(o.consumes) == 0 && o.writes.exists(d, d in
      operation.writes) && (known(o.every) || o.reads.exists(d, !(d in operation.writes))))
    days: "outage > 168.0 ? int(outage / 12.0) + 1 : 14"
    short_logs: logs.filter(l, seconds(l.keeps_for) < double(days) * 86400.0)
  when:
    - size(hours) > 0 && (min_of(hours) < 96.0 || min_of(hours) < outage)
    - logs.all(l, size(l.regions) > 0)
    - size(copies) > 0
    - none: is_loaded_anew
    # Covered by stall-outlasts-retention.
    - none: operation.consumes.all(c, known(c.from) && c.from.overloads.exists(b, b.bound == 'retention'))
  harm: "{copies[0].name} can permanently miss changes."
  message: >-
    If {copies[0].name} is down or disconnected for more than {duration(string(int(min_of(hours))) + 'h')}, it
    permanently misses the changes that {logs[0].name} has deleted in the meantime. Users keep working with stale data,
    and no alert fires.
  why: >-
    An outage over a long weekend, or a broken link, can last longer than that. The consumer then resumes with the
    remaining changes, and nothing reveals the gap.
  instead: >-
    Retain changes for at least {days == 14 ? 'two weeks' : string(days) + ' days'}, or retain the latest change for each
    item indefinitely. Also run a full resync whenever {operation.name} starts after an interruption.
  edit:
    - if: short_logs.all(l, 'retention.ms' in l.settings)
      say: "stores.{short_logs}.settings.retention.ms: {days * 86400000}"
    - if: short_logs.all(l, 'RetentionPeriodHours' in l.settings)
      say: "stores.{short_logs}.settings.RetentionPeriodHours: {days * 24}"
    - if: short_logs.all(l, 'max_age' in l.settings)
      say: "stores.{short_logs}.settings.max_age: {days * 24}h"
  fact: how long {names(short_logs)} can retain messages
  record: stores.{short_logs}.settings
  except: Not a problem if a full resync follows every long interruption.
  points: [operation.consumes]
  sources: [{cite: kafka-topic}, {cite: kinesis}]
  examples:
    caught:
      - topology: {regions: {centre: {zones: [a, b, c]}, ships: {}}}
        stores: {prices-feed: {product: kafka, role: broker, settings: {retention.ms: 172800000}, replicas: [centre/a, centre/b, centre/c]}, ship-copy: {product: sqlite, role: derived, replicas: [ships]}}
        data: {price-on-board: {store: ship-copy}}
        operations: {follow-prices: {consumes: {PriceChanged: {from: prices-feed, delivery: at-least-once}}, writes: [price-on-board], idempotent: true}}
      - topology: {regions: {cloud: {zones: [a]}, clinics: {}}}
        stores: {allergies-feed: {product: kinesis, replicas: [cloud]}, clinic-copy: {product: custom, replicas: [clinics]}}
        data: {allergy: {store: clinic-copy}}
        operations: {follow: {consumes: {AllergyFound: {from: allergies-feed, delivery: at-least-once}}, writes: [allergy], idempotent: true}}
    allowed:
      - topology: {regions: {centre: {zones: [a, b, c]}, ships: {}}}
        stores: {prices-feed: {product: kafka, role: broker, settings: {retention.ms: 172800000, cleanup.policy: compact}, replicas: [centre/a, centre/b, centre/c]}, ship-copy: {product: sqlite, role: derived, replicas: [ships]}}
        data: {price-on-board: {store: ship-copy}}
        operations: {follow-prices: {consumes: {PriceChanged: {from: prices-feed, delivery: at-least-once}}, writes: [price-on-board], idempotent: true}}
      - topology: {regions: {centre: {zones: [a, b, c]}, ships: {}}}
        stores: {prices-feed: {product: kafka, role: broker, replicas: [centre/a, centre/b, centre/c]}, ship-copy: {product: sqlite, role: derived, replicas: [ships]}}
        data: {price-on-board: {store: ship-copy}}
        operations: {follow-prices: {consumes: {PriceChanged: {from: prices-feed, delivery: at-least-once}}, writes: [price-on-board], idempotent: true}}
      - topology: {regions: {centre: {zones: [a, b, c]}, ships: {}}}
        stores: {prices: {product: postgresql, replicas: [centre/a]}, prices-feed: {product: kafka, role: broker, settings: {retention.ms: 172800000}, replicas: [centre/a, centre/b, centre/c]}, ship-copy: {product: sqlite, role: derived, replicas: [ships]}}
        data: {price: {store: prices}, price-on-board: {store: ship-copy}}
        operations:
          follow-prices: {consumes: {PriceChanged: {from: prices-feed, delivery: at-least-once}}, writes: [price-on-board], idempotent: true}
          load-all-prices: {reads: [price], writes: [price-on-board], idempotent: true}
      - topology: {regions: {centre: {zones: [a, b, c]}}}
        stores: {prices-feed: {product: kafka, role: broker, settings: {retention.ms: 172800000}, replicas: [centre/a, centre/b, centre/c]}, search: {product: elasticsearch, role: search-index, replicas: [centre/a, centre/b]}}
        data: {price-entry: {store: search}}
        operations: {follow-prices: {consumes: {PriceChanged: {from: prices-feed, delivery: at-least-once}}, writes: [price-entry], idempotent: true}}

- id: one-replica-acknowledges
  title: "Data loss: writes are acknowledged by a single replica"
  category: ack-write-loss
  severity: high
  for: store
  when:
    - store.nodes > 1
    - store.data_copies > 1
    - store.replication == 'quorum' || store.replication == 'sync' && store.waits_for == 'write-set'
    - store.write_quorum == 1
    - store.must_keep_writes
  caution:
    - if: store.region_count > 1 && size(store.two_zone_regions) > 0
      also: >-
        First add a third zone with a {store.name} node to {names(store.two_zone_regions)}, so that a local majority
        survives a zone outage.
      remedy: add-zone
  message: >-
    {store.name} acknowledges writes from {names(store.durable_writers)} as soon as a single replica
    has them. If that node fails permanently before a write reaches the others, the write is lost.
  why: >-
    Each write is sent to all replicas, but the store does not wait for the others. Until replication or repair reaches
    another replica, the write exists on a single disk.
  instead:
    - if: store.region_count > 1
      say: >-
        Require a majority of at least three local {store.name} replicas to acknowledge each write. A region outage can
        still lose writes. Alternatively, have each write also wait for a second region.
    - say: >-
        Require a majority of replicas ({store.data_copies / 2 + 1} of {store.data_copies}) to acknowledge each write,
        so that writes survive the loss of a node.
  edit:
    - if: known(store.guarantees.quorum.write)
      say: ".guarantees.quorum.write: {store.data_copies / 2 + 1}"
    - if: "'write_consistency' in store.settings && store.region_count > 1"
      say: ".settings.write_consistency: LOCAL_QUORUM"
    - if: "'write_consistency' in store.settings"
      say: ".settings.write_consistency: QUORUM"
  fact: which setting controls the write quorum of {store.name}
  record: .settings
  points: [store.settings, store.guarantees.quorum]
  sources: [{cite: cass-dyn}, {cite: gifford79}]
  counterexample: async-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: ONE}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: quorum, quorum: {read: 3, write: 1, replicas: 3}, flush: each-write, fails_over: any-replica}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: QUORUM}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: ONE}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {count-view: {writes: [order], requirements: {data_loss: 1h}}}}

- id: fewer-acks-than-faults
  title: "Data loss: the write quorum is too small for the fault tolerance"
  category: ack-write-loss
  severity: high
  for: store
  let:
    exposed_writers: >-
      store.durable_writers.filter(o, known(o.requirements.tolerate_faults) && o.requirements.tolerate_faults >=
      store.write_quorum)
    needed: int(max_of(exposed_writers.map(o, double(o.requirements.tolerate_faults)))) + 1
  when:
    - store.is_original
    - store.nodes > 1
    - store.waits_for_some_copies
    - size(exposed_writers) > 0
    # Other rules cover these two cases.
    - "!(store.write_quorum == 1 && store.replication in ['quorum', 'semi-sync'])"
  message: >-
    {store.name} can acknowledge a write that has reached only {store.write_quorum} of {store.data_copies} replicas.
    {names(exposed_writers)} must tolerate at least that many node failures, which could destroy every replica that has
    the write.
  why: A write is guaranteed to survive the loss of f nodes only if f + 1 replicas had it when it was acknowledged.
  instead: >-
    Make each write wait for at least one more replica than the number of faults to tolerate. Keep enough spare replicas
    that writes continue while some are down.
  edit:
    - if: "'min.insync.replicas' in store.settings && store.data_copies >= 2 * needed - 1"
      say: ".settings.min.insync.replicas: {needed}"
    - if: known(store.guarantees.quorum.write) && store.data_copies >= 2 * needed - 1
      say: ".guarantees.quorum.write: {needed}"
  decision: which replicas of {store.name} provide {needed} acknowledgments
  record:
    - if: "!store.known_product"
      say: .replicas; .guarantees.quorum
    - say: .replicas; .settings
  points: [store.settings, store.guarantees.quorum]
  sources: [{cite: kafka-topic}, {cite: gifford79}]
  counterexample: copies-lost
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 5, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c, r/d, r/e]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 2}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: quorum, quorum: {read: 2, write: 2, replicas: 3}, flush: each-write}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 2}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 5, min.insync.replicas: 3}, replicas: [r/a, r/b, r/c, r/d, r/e]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 2}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: quorum, quorum: {read: 2, write: 2, replicas: 3}, flush: each-write}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 1}}}}

- id: in-sync-set-may-shrink-to-one
  title: "Data loss: the in-sync replica set can shrink to just the leader"
  category: ack-write-loss
  severity: high
  for: store
  when:
    - store.nodes > 1
    - store.copies > 1
    - store.replication == 'sync'
    - store.write_quorum == 1
    - store.fails_over == 'majority'
    - store.waits_for != 'write-set'
    - store.loses_acknowledged == 'node-loss'
    - store.must_keep_writes
  message: >-
    {store.name} waits only for in-sync replicas, and the leader can be the only one. If the followers have fallen
    behind, a leader failure loses acknowledged writes from {names(store.durable_writers)}.
  why: Waiting for all in-sync replicas protects a write only while more than one replica is in sync.
  instead: >-
    Require at least two of three replicas to be in sync (`min.insync.replicas=2`). Writes are rejected while fewer are
    in sync.
  edit:
    - if: "'min.insync.replicas' in store.settings && store.copies > 2"
      say: ".settings.min.insync.replicas: 2"
    - if: "'min.insync.replicas' in store.settings && store.nodes > 2"
      say: ".settings.replication.factor: 3; .settings.min.insync.replicas: 2"
  decision: which three nodes of {store.name} hold each write
  record: .replicas; .settings
  points: [store.settings]
  sources: [{cite: kafka-topic}, {cite: kafka-elr}]
  counterexample: async-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: "-1", replication.factor: 3, min.insync.replicas: 1, unclean.leader.election.enable: false}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {log: {product: kafka, settings: {acks: all, replication.factor: 3}, replicas: [r/a, r/b, r/c]}}
        operations:
          measure: {publishes: {Used: {to: log}}}
          bill: {consumes: {Used: {from: log}}, requirements: {data_loss: none}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {log: {product: kafka, settings: {acks: all, replication.factor: 3}, replicas: [r/a, r/b, r/c]}}
        operations:
          measure: {publishes: {Used: {to: log}}}
          bill: {consumes: {Ordered: {from: log}}, requirements: {data_loss: none}}
          draw: {consumes: {Used: {from: log}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {log-click: {writes: [order], requirements: {data_loss: 1h}}}}

- id: semi-sync-falls-back
  title: "Data loss on failover: semi-sync silently falls back to async"
  category: ack-write-loss
  severity: medium
  for: store
  when:
    - store.nodes > 1
    - store.replication == 'semi-sync'
    - store.loses_acknowledged == 'failover'
    - store.must_keep_writes
  message: >-
    {store.name} waits for a replica only until a timeout, then continues without one. A later failover loses
    acknowledged writes from {names(store.durable_writers)}.
  why: >-
    The faults that slow replicas down are often the same ones that precede a failover. The acknowledgment looks the
    same whether or not a replica has the write.
  instead: >-
    Raise the timeout high enough that commits wait instead of falling back, and keep two replicas that can acknowledge.
    Writes then block while no replica responds. Alert when the mode changes, and promote the most up-to-date replica.
  edit:
    - if: "'rpl_semi_sync_source_timeout' in store.settings && store.data_nodes > 2"
      say: ".settings.rpl_semi_sync_source_timeout: 4294967295"
    - if: "'rpl_semi_sync_master_timeout' in store.settings && store.data_nodes > 2"
      say: ".settings.rpl_semi_sync_master_timeout: 4294967295"
  decision: *which_replicas
  record: *synchronous
  points: [store.settings]
  sources: [{cite: mysql-semi}]
  counterexample: async-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, settings: {rpl_semi_sync_source_enabled: "ON"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mariadb, settings: {rpl_semi_sync_master_enabled: "ON", sync_binlog: 1}, replicas: [r/a, r/b, r/c], failover: {mode: manual}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, settings: {rpl_semi_sync_source_enabled: "ON", rpl_semi_sync_source_timeout: 4294967295}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, settings: {rpl_semi_sync_source_enabled: "ON"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: 10s}}}}

- id: acknowledged-inside-one-region
  title: "Data loss on region failure: writes are acknowledged in one region"
  category: ack-write-loss
  cause: regional-quorum
  severity: high
  failure: region
  for: store
  let:
    exposed_writers: store.default_writers.filter(o, known(o.must_outlive_region) && o.must_outlive_region)
    one_region_is_enough:
      - store.region_loss_loses_writes
      # With one node per region, the store acknowledges without a replica only after the other region is lost.
      - "!(known(store.falls_back) && store.falls_back && store.largest_region_voters < 2)"
  when:
    - store.is_original
    - store.region_count > 1
    - "!(store.replication in ['async', 'none'])"
    - one_region_is_enough
    - store.default_writers.exists(o, o.must_outlive_region)
  message: >-
    {names(exposed_writers)} must not lose data even if a whole region is lost, but {store.name} can acknowledge a write
    that exists in only one region.
  why:
    - if: >-
        store.waits_for == 'in-sync-set' && store.write_quorum > 1 && store.write_quorum < store.data_copies
      say: >-
        {store.name} waits only for in-sync replicas, and {store.largest_region_voters} of them are in one region. While
        the others are lagging or partitioned, writes stay in that region.
    - if: store.write_quorum > 1
      say: >-
        {store.name} acknowledges a write once {store.write_quorum} nodes have it, and {store.largest_region_voters}
        nodes are in one region.
    - say: "{store.name} does not wait for another region before acknowledging a write."
  instead:
    - if: store.role == 'blob'
      say: Write to two regions before responding, or keep the writer's copy until the other region has the object.
    - if: store.replication == 'quorum'
      say: >-
        Make writes wait for a majority of all replicas rather than a majority within one region, and keep the same
        number of replicas in each of three regions.
    - if: store.splits_itself
      say: Configure {store.name} to keep five replicas of each item across three regions (two, two and one).
    - if: store.is_consensus
      say: Spread the replicas across three regions, so that no single region holds a write quorum.
    - if: store.waits_for == 'in-sync-set'
      say: >-
        Require more in-sync replicas than any one region holds, or count acknowledgments only from replicas in another
        region. Block writes while no such replica acknowledges.
    - if: store.waits_for == 'standby' && store.write_quorum > 1 && 'synchronous_mode' in store.settings
      say: >-
        Count acknowledgments only from standbys in another region (tag the standbys in the primary's region `nosync`),
        and block writes while none acknowledges.
    - if: store.waits_for == 'standby' && store.write_quorum > 1
      say: Count acknowledgments only from standbys in another region, and block writes while none acknowledges.
    - if: store.role == 'broker' && store.is_service
      say: Publish each message in two regions, and deduplicate in the consumers.
    - say: Make each write wait for a replica in another region, or move the data to a store that can do so.
    - also: >-
        Each write then takes a round trip to the nearest other region. Alternatively, set `data_loss` to the number of
        seconds of writes that you can afford to lose in a region outage.
  decision: which other region each write to {store.name} waits for
  record:
    - if: "!store.known_product"
      say: .replicas; .guarantees
    - say: .replicas; .settings
  points: [store.replicas, store.settings]
  sources: [{cite: crdb-surv}, {cite: klep17, at: ch. 5}]
  counterexample: region-lost
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: etcd, replicas: [east/a, east/a, east/b, west/a, west/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 2, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}, replicas: [east/a, east/b, west/a, west/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}
      - {topology: {regions: {east: {}, west: {}}}, stores: {files: {product: s3, role: blob, settings: {replication: CRR}, replicas: [east, west]}}, data: {scan: {store: files}}, operations: {keep-scan: {writes: [scan], requirements: {data_loss: none, survive: region}}}}
      # The standby that a commit waits for can be the one in the primary's region.
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a]}}}, stores: {orders: {product: patroni, settings: {synchronous_mode: "on"}, replicas: [east/a, east/b, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}, north: {zones: [a, b, c]}}}, stores: {orders: {product: cockroachdb, settings: {survival_goal: zone}, replicas: [east/a, east/b, east/c, west/a, west/b, west/c, north/a, north/b, north/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, north: {zones: [a]}}}, stores: {orders: {product: etcd, replicas: [east/a, east/b, west/a, west/b, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: etcd, replicas: [east/a, east/a, east/b, west/a, west/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: zone}}}}
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}}, stores: {orders: {product: patroni, settings: {synchronous_mode: "on"}, replicas: [east/a, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}}, stores: {orders: {product: oracle, settings: {protection_mode: MaxAvailability}, replicas: [east/a, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}
      # Nine nodes keep five replicas of each item (two, two and one), so no region ever has three.
      - {topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}, north: {zones: [a, b, c]}}}, stores: {orders: {product: cockroachdb, settings: {survival_goal: region}, replicas: [east/a, east/b, east/c, west/a, west/b, west/c, north/a, north/b, north/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: region}}}}

- id: multi-leader-loses-unsent-writes
  title: "Data loss on region failure: multi-leader replication is asynchronous"
  category: ack-write-loss
  severity: high
  for: store
  let:
    waits_for_a_standby: known(store.write_quorum) && store.write_quorum > 1
    in_two_zones: >-
      known(store.commits_across_zones) && store.commits_across_zones ||
      waits_for_a_standby && known(store.largest_zone_voters) && store.write_quorum > store.largest_zone_voters
    # A copy in the same region is enough for a writer that must survive only a zone or a node.
    exposed_writers: >-
      store.durable_writers.filter(o, o.must_survive_disaster ||
      !(in_two_zones || waits_for_a_standby && o.requirements.survive == 'node'))
  when:
    - store.role in ['source-of-truth', 'broker', 'blob']
    - store.region_count > 1
    - store.multi_writer && store.replication == 'async'
    - store.keeps_what_must_last
    - size(exposed_writers) > 0
  failure: region
  message: >-
    Each region of {store.name} acknowledges writes without waiting for another region. If a region is lost, so are its
    most recent writes, but {names(exposed_writers)} must not lose data.
  why: Cross-region replication is asynchronous. Until a write reaches another region, it exists in only one.
  instead:
    - if:
        - store.default_writers.exists(o, known(o.requirements.on_partition) && o.requirements.on_partition == 'continue')
        - "!store.data.exists(d, known(d.class) && d.class == 'money')"
      say: >-
        Relax `data_loss`. A write cannot both wait for a
        second region and succeed during a partition.
      decision: how many seconds of writes a region outage may lose
      record: "operations.{exposed_writers}.requirements.data_loss: 5s"
    - say: >-
        For this data, use a mode or store that acknowledges writes only once two regions have them. This costs a
        cross-region round trip, and a partitioned region rejects writes. Alternatively, set `data_loss` to the number
        of seconds of writes that you can afford to lose.
  decision: which other region each write to {store.name} waits for
  record:
    - if: "!store.known_product"
      say: .replicas; .guarantees
    - say: .replicas; .settings
  points: [store.settings, store.guarantees.replication]
  sources: [{cite: ddb-gt}, {cite: ddb-mrsc}, {cite: cass-dyn}]
  counterexample: region-lost
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: dynamodb, replicas: [east/a, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: dynamodb, settings: {global_tables: MREC, ConsistentRead: true}, replicas: [east/a, east/b, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: sql, replication: async, replicas: [{place: east/a, role: leader}, east/b, {place: west/a, role: leader}, west/b]}}, data: {order: {class: order, store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: sql, replication: async, guarantees: {quorum: {write: 2}}, replicas: [{place: east/a, role: leader}, east/a, {place: west/a, role: leader}, west/a]}}, data: {order: {class: order, store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: sql, replication: async, guarantees: {quorum: {write: 2}}, replicas: [{place: east/a, role: leader}, east/b, {place: west/a, role: leader}, west/b]}}, data: {order: {class: order, store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: region}}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {write_consistency: LOCAL_QUORUM}, replicas: [east/a, east/b, east/c, west/a, west/b, west/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: sql, replication: async, guarantees: {quorum: {write: 2}}, replicas: [{place: east/a, role: leader}, east/b, {place: west/a, role: leader}, west/b]}}, data: {order: {class: order, store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone, data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: sql, replication: async, guarantees: {quorum: {write: 2}}, replicas: [{place: east/a, role: leader}, east/a, {place: west/a, role: leader}, west/a]}}, data: {order: {class: order, store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node, data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: dynamodb, replicas: [east, west]}}, data: {order: {class: order, store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone, data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {write_consistency: QUORUM}, replicas: [east/a, east/b, east/c, west/a, west/b, west/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, north: {zones: [a]}}}, stores: {orders: {product: dynamodb, settings: {global_tables: MRSC}, replicas: [east/a, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: dynamodb, replicas: [east/a, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: 5s}}}}

- id: crash-loses-acknowledged-writes
  title: "Data loss on crash: acknowledged writes are only in memory"
  category: no-durable-flush
  cause: volatile-queue
  severity: high
  for: store
  when:
    - store.loses_acknowledged == 'process-crash'
    - store.must_keep_writes
  caution:
    - if: store.role == 'broker' && known(store.nodes) && store.nodes == 1
      also: Because {store.name} has a single node, this protects against a crash but not against disk loss.
  message:
    - if: store.unconfirmed
      say: >-
        {store.name} does not acknowledge the messages that {names(store.durable_writers)} {pick(store.durable_writers,
        'sends', 'send')}, so the sender cannot tell when one is lost. A dropped connection or a single crash can lose
        them.
    - say: >-
        {store.name} acknowledges writes from {names(store.durable_writers)} before they are written to disk, so a
        single crash can lose them.
  why:
    - if: store.unconfirmed
      say: The sender never learns which messages failed to arrive, so it cannot resend them.
    - say: The write exists only in memory when the client receives the acknowledgment.
  instead:
    - if: store.in_process && store.role == 'broker'
      say: >-
        Replace {store.name} with a durable queue, such as a table in the database that the publisher writes to. Insert
        each message in the transaction that causes it, and delete it when its work is done.
      decision: which database holds the queued work
      record: .product
      pattern: work-queue
    - if: store.unconfirmed
      say: Wait for {store.name} to acknowledge that it has stored each message, and resend unacknowledged messages.
      edit:
        - if: "'publisher_confirms' in store.settings && 'delivery_mode' in store.settings"
          say: ".settings.publisher_confirms: true; .settings.delivery_mode: persistent"
        - if: "'acks' in store.settings"
          say: ".settings.acks: all"
      fact: which setting makes {store.name} acknowledge messages
      record: .settings
    - if: store.is_service && store.flush == 'none'
      say: Keep this data in a store that logs each write before acknowledging it, and only a copy in {store.name}.
      decision: *which_store
      record: .product; .settings
    - say: >-
        Flush the log to disk before acknowledging. Group commit makes this cheap. If data must also survive the loss of
        a node, replicate before acknowledging as well.
  edit: &flush
    - if: "'appendfsync' in store.settings && !store.is_service"
      say: ".settings.appendonly: yes; .settings.appendfsync: always"
    - if: >-
        'fsync' in store.settings && store.settings['fsync'] == 'off' && 'synchronous_commit' in store.settings &&
        store.settings['synchronous_commit'] == 'off'
      say: ".settings.fsync: on; .settings.synchronous_commit: on"
    - if: "'fsync' in store.settings && store.settings['fsync'] == 'off'"
      say: ".settings.fsync: on"
    - if: "'synchronous_commit' in store.settings && store.settings['synchronous_commit'] == 'off'"
      say: ".settings.synchronous_commit: on"
    - if: "'innodb_flush_log_at_trx_commit' in store.settings && 'sync_binlog' in store.settings"
      say: ".settings.innodb_flush_log_at_trx_commit: 1; .settings.sync_binlog: 1"
    - if: "'commitlog_sync' in store.settings"
      say: ".settings.commitlog_sync: batch"
    - if: "'flush.messages' in store.settings"
      say: ".settings.flush.messages: 1"
    - if: "'sync_interval' in store.settings"
      say: ".settings.sync_interval: always"
    - if: "'unsafe-no-fsync' in store.settings"
      say: ".settings.unsafe-no-fsync: false"
    - if: "'forceSync' in store.settings"
      say: ".settings.forceSync: yes"
    - if: "'journalSyncData' in store.settings"
      say: ".settings.journalSyncData: true"
    - if: "'index.translog.durability' in store.settings"
      say: ".settings.index.translog.durability: request"
  fact: &can_flush whether {store.name} can flush each write before acknowledging it
  record: &flushes
    - if: "!store.known_product || known(store.guarantees.flush)"
      say: ".guarantees.flush: each-write"
    - say: .settings
  points: [store.settings, store.guarantees.flush]
  sources: [{cite: pg-conf}, {cite: redis-pers}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: redis, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_commit: "off"}, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: redis, settings: {appendonly: "yes", appendfsync: always}, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_commit: "off"}, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {count-view: {writes: [order], requirements: {data_loss: 1m}}}}

- id: one-copy-not-flushed
  title: "No fsync: writes are acknowledged before the only copy is on disk"
  category: no-durable-flush
  cause: only-copy
  severity: high
  for: store
  when:
    - store.data_copies == 1
    - store.flush != 'each-write'
    - store.loses_acknowledged != 'process-crash'
    - store.must_keep_writes
  message:
    - say: >-
        {store.name} keeps a single copy and does not flush each write to disk immediately, so a power failure or
        operating system crash can lose writes from {names(store.durable_writers)}.
    - if: "'acks' in store.settings && store.settings['acks'] in ['0', '1']"
      also: With more replicas, `acks={store.settings['acks']}` would still lose writes in a failover.
  why:
    - say: With a single copy, only data on disk survives a crash, and the acknowledgment does not wait for the disk.
    - if: store.flush == 'none'
      also: Writes are not flushed in order either, so the data left on disk can be corrupt.
  instead:
    - if: known(store.copies) && store.copies == 1 && !(known(store.nodes) && store.nodes == 1)
      say: >-
        Keep three replicas of each item in {store.name}, and require two of them to acknowledge each write.
      edit:
        - if:
            - "'replication.factor' in store.settings && 'unclean.leader.election.enable' in store.settings && store.nodes > 2"
            - store.settings['unclean.leader.election.enable'] == 'true'
          say: >-
            .settings.replication.factor: 3; .settings.min.insync.replicas: 2; .settings.acks: all;
            .settings.unclean.leader.election.enable: false
        - if: "'replication.factor' in store.settings && 'min.insync.replicas' in store.settings && store.nodes > 2"
          say: ".settings.replication.factor: 3; .settings.min.insync.replicas: 2; .settings.acks: all"
      decision: which three nodes of {store.name} hold each item
      record: .replicas; .settings
    - say: Flush the {store.name} log to disk on every commit. Group commit keeps throughput high.
    - if: store.copies == 1 && 'replication.factor' in store.settings && !(known(store.nodes) && store.nodes == 1)
      also: >-
        Use `replication.factor=3` and `min.insync.replicas=2`, with `acks=all` and without unclean leader election.
        Existing topics need a partition reassignment.
  edit: *flush
  fact: *can_flush
  record: *flushes
  points: [store.settings, store.guarantees.flush]
  sources: [{cite: mysql-vars}, {cite: redis-pers}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, settings: {innodb_flush_log_at_trx_commit: 2}, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: redis, settings: {appendonly: "yes"}, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, settings: {innodb_flush_log_at_trx_commit: 1, sync_binlog: 1}, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: redis, settings: {appendonly: "yes"}, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {count-view: {writes: [order], requirements: {data_loss: 5s}}}}

- id: power-loss-loses-acknowledged-writes
  title: "No fsync: a cluster-wide power loss loses acknowledged writes"
  category: no-durable-flush
  severity: high
  for: store
  let:
    exposed_writers: >-
      store.default_writers.filter(o, known(o.requirements.survive) && o.requirements.survive == 'power-loss')
  when:
    - store.is_original
    - store.data_copies > 1
    - store.flush != 'each-write'
    - >-
      store.default_writers.exists(o, o.requirements.survive == 'power-loss' &&
      !(store.flush == 'interval' && known(o.requirements.data_loss) && o.requirements.data_loss > duration('0s')))
  message: >-
    {names(exposed_writers)} must survive a power loss on all nodes, but {store.name} acknowledges writes before its
    replicas flush them to disk.
  why: >-
    In-memory replicas protect against nodes failing one at a time, but not against all nodes losing power together.
  instead: >-
    Have each replica flush to disk before it acknowledges. Alternatively, place the replicas where they cannot lose
    power together, and declare which failures the system must then survive.
  edit: *flush
  fact: *can_flush
  record: *flushes
  points: [store.settings, store.guarantees.flush]
  sources: [{cite: kafka-topic}, {cite: jep-nats}, {cite: protaware18}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: power-loss}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: QUORUM}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: power-loss}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: QUORUM, commitlog_sync: batch}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: power-loss}}}}

- id: copies-in-memory-in-one-zone
  title: "No fsync: all replicas hold writes in memory in one zone"
  category: no-durable-flush
  severity: medium
  for: store
  when:
    - store.copies_in_memory
    - store.zone_loss_loses_all
    - store.replication != 'async'
    - store.must_keep_writes
  message: >-
    {store.name} acknowledges writes before its {store.data_copies} replicas flush them to disk, and all replicas are in
    {store.zones[0]}. One power outage there loses acknowledged writes from {names(store.durable_writers)}.
  why: Writes held only in memory are lost on every replica if the replicas lose power together.
  instead: Flush writes to disk before acknowledging them, or spread the replicas across zones with independent power.
  edit: *flush
  fact: *can_flush
  record: *flushes
  points: [store.replicas, store.settings, store.guarantees.flush]
  sources: [{cite: kafka-topic}, {cite: jep-nats}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/a, r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: QUORUM}, replicas: [{place: r/a, count: 3}]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/a, r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}

- id: nodes-forget-after-a-crash
  title: "No fsync: a restarted node loses writes that it acknowledged"
  category: no-durable-flush
  severity: medium
  for: store
  let:
    exposed_writers: >-
      store.durable_writers.filter(o, known(o.requirements.tolerate_faults) && o.requirements.tolerate_faults >=
      (store.replication == 'quorum' ? 1 : 2))
  when:
    - store.is_original
    - topology.fault_model == 'crash-recovery'
    - store.replication in ['sync', 'quorum']
    - store.copies_in_memory
    - "!store.zone_loss_loses_all"
    - size(exposed_writers) > 0
  message: >-
    {store.name} nodes acknowledge writes that are only in memory. If machines crash one after another, writes from
    {names(exposed_writers)} can be lost, even if no more than one machine is ever down at a time.
  why: >-
    Counting replicas assumes that a restarted node still has the writes it acknowledged. Without a flush, the node
    restarts without them but is still counted.
  instead: >-
    Have each replica flush to disk before it acknowledges. Alternatively, keep a restarted node from participating
    until it has fully resynchronized from the others.
  edit: *flush
  fact: *can_flush
  record: *flushes
  points: [store.settings, store.guarantees.flush]
  sources: [{cite: protaware18}, {cite: aero-sc}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, fault_model: crash-recovery}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 2}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, fault_model: crash-recovery}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: quorum, quorum: {read: 2, write: 2, replicas: 3}, flush: none, fails_over: majority}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 1}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, fault_model: crash-recovery}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: quorum, quorum: {read: 2, write: 2, replicas: 3}, flush: each-write, fails_over: majority}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 1}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, fault_model: crash-recovery}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, tolerate_faults: 1}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}

- id: consensus-without-stable-storage
  title: "No fsync: consensus members respond before their log is on disk"
  category: no-durable-flush
  severity: medium
  for: store
  when:
    - store.power_loss_erases_votes
    - "!store.shared_fate_stops.exists(f, f.matches('(?i)power'))"
  message: >-
    {store.name} members respond before flushing their log to disk. If a machine crashes and restarts without its latest
    entries while other members are slow or partitioned, acknowledged writes can be rolled back.
  why: >-
    Raft and Paxos assume that a member persists its terms, votes and log entries before responding. A member that has
    lost some of them can help elect a leader that lacks writes acknowledged by a majority.
  instead:
    - if: "'sync_interval' in store.settings && known(store.version) && !version_at_least(store.version, '2.10')"
      say: >-
        Upgrade {store.name} to 2.10.23 or later and set `sync_interval: always`, which {store.version} does not
        support. Measure the cost.
      edit: ".version: 2.10.23; .settings.sync_interval: always"
    - say: >-
        Flush the log to disk before every response (for example, use `sync_interval: always` or journaled majority
        writes, and avoid `unsafe-no-fsync`). Measure the cost. Group commit hides most of it.
  edit: *flush
  fact: *can_flush
  record: *flushes
  points: [store.settings, store.guarantees.flush]
  sources: [{cite: raft14, at: fig. 2}, {cite: jep-nats}, {cite: protaware18}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: nats-jetstream, role: broker, settings: {replicas: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, settings: {unsafe-no-fsync: true}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: node}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: nats-jetstream, role: broker, settings: {replicas: 3, sync_interval: always}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power, places: [r/a, r/b]}]}, stores: {orders: {product: nats-jetstream, role: broker, settings: {replicas: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: node}}}}

- id: majority-forgets-with-one-power-cut
  title: "No fsync: one power outage can erase recent writes on a majority of nodes"
  category: no-durable-flush
  severity: high
  for: store
  let:
    shared_power: store.shared_fate_stops.filter(f, f.matches('(?i)power'))
  when:
    - store.power_loss_erases_votes
    - size(shared_power) > 0
  message: >-
    {store.name} members respond before flushing their log to disk, and too many of them share {names(shared_power)}.
    One power outage there loses acknowledged writes from {names(store.durable_writers)}.
  why: >-
    A write is committed once a majority has it. If members restart without their latest entries, they can elect a
    leader that lacks the write, and any member that still has it must discard it.
  instead: >-
    Flush the log to disk before every response. Group commit hides most of the cost. Alternatively, place members so
    that no power supply feeds a majority, and require a member that lost entries to fetch them from the others before
    it votes again.
  edit: *flush
  fact: *can_flush
  record: *flushes
  points: [store.settings, store.guarantees.flush, store.replicas]
  sources: [{cite: raft14, at: fig. 2}, {cite: jep-nats}, {cite: protaware18}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power, places: [r/a, r/b]}]}, stores: {orders: {product: nats-jetstream, role: broker, settings: {replicas: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none, survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power, places: [r/b, r/c]}]}, stores: {log: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: raft, flush: interval}}}, data: {order: {store: log}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power, places: [r/b, r/c]}]}, stores: {log: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: raft, flush: each-write}}}, data: {order: {store: log}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: raft, flush: interval}}}, data: {order: {store: log}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power, places: [r/b, r/c]}]}, stores: {log: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: raft, flush: interval}}}, data: {click: {store: log, class: telemetry}}, operations: {count: {writes: [click], requirements: {data_loss: 10s}}}}

- id: primary-log-never-forced
  title: "No fsync: the log is never flushed to disk"
  category: no-durable-flush
  severity: high
  for: store
  when:
    - store.role != 'broker'
    - store.copies_in_memory
    - store.flush == 'none'
    - store.waits_for in ['standby', 'only-standby']
    - store.must_keep_writes
  message: >-
    {store.name} never flushes writes from {names(store.durable_writers)} to disk on any of its {store.data_copies}
    nodes. A power outage loses acknowledged writes and can corrupt every replica.
  why: >-
    A database recovers from its log and relies on flushed data being on disk. Without flushing, a crashed machine
    restarts with only parts of its latest writes, and does not detect this.
  instead: >-
    Flush the log to disk on every commit, on every node. Group commit keeps throughput high. If a node crashes with an
    unflushed log, rebuild it from another replica before it serves again.
  edit: *flush
  fact: *can_flush
  record: *flushes
  points: [store.settings, store.guarantees.flush]
  sources: [{cite: pg-conf}, {cite: klep17, at: ch. 3}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {fsync: "off", synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {fsync: "off", synchronous_standby_names: b}, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {fsync: "on", synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {fsync: "off"}, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {count-view: {writes: [order], requirements: {data_loss: 1h}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {data_loss: none}}}}

- id: last-writes-in-memory-unpriced
  title: "Unspecified RPO: a crash loses the most recent writes"
  category: no-durable-flush
  severity: low
  for: store
  let:
    loss_is_unstated:
      - size(store.default_writers) > 0
      - store.default_writers.all(o, !o.needs.durability && !known(o.requirements.data_loss))
  when:
    - store.role == 'source-of-truth'
    - store.holds_originals
    - "!store.derived_only"
    - store.loses_acknowledged == 'process-crash'
    - loss_is_unstated
  message: >-
    {store.name} acknowledges writes from {names(store.default_writers)} before they are on disk. A crash loses
    everything written since the last flush. The spec does not say whether that is acceptable.
  why: >-
    Losing a few minutes of writes is acceptable for some data but not for other data, and only its owner can decide.
    Otherwise, the question first comes up after a crash.
  instead: >-
    Set `data_loss` to the loss that you can accept. Alternatively, configure {store.name} to append each write to its
    log, and to flush the log every second or on every write.
  decision: how many of the latest writes a crash may lose
  record: "operations.{store.writers}.requirements.data_loss: 1h"
  points: [store.settings, store.guarantees.flush]
  sources: [{cite: redis-pers}, {cite: klep17, at: ch. 3}]
  examples:
    caught:
      - {stores: {counts: {product: redis}}, data: {views: {store: counts, class: counter, type: counter}}, operations: {count-view: {writes: [views]}}}
      - {stores: {notes: {product: custom, guarantees: {replication: none, flush: none}}}, data: {note: {store: notes, class: content}}, operations: {write-note: {writes: [note]}}}
    allowed:
      - {stores: {counts: {product: redis, settings: {appendonly: "yes"}}}, data: {views: {store: counts, class: counter, type: counter}}, operations: {count-view: {writes: [views]}}}
      - {stores: {counts: {product: redis}}, data: {views: {store: counts, class: counter, type: counter}}, operations: {count-view: {writes: [views], requirements: {data_loss: 1h}}}}
      - {stores: {sessions: {product: redis}}, data: {session: {store: sessions, class: session}}, operations: {sign-in: {writes: [session]}}}

- id: request-gives-up-durability
  title: "Data loss: per-request settings weaken durability"
  category: ack-write-loss
  severity: high
  for: operation
  let:
    overrides: >-
      ['w', 'j', 'acks', 'write_consistency', 'synchronous_commit', 'publisher_confirms', 'delivery_mode', 'WAIT',
      'WAITAOF'].filter(k, k in operation.settings)
  when:
    - operation.needs.durability
    - size(operation.careless_stores) > 0
  message: >-
    {operation.name} must not lose data, but it overrides the settings of {names(operation.careless_stores)} with weaker
    ones. Its writes are acknowledged before they are durable.
  why: >-
    Per-request settings take precedence over the store's defaults. A node failure or a leader change can then lose
    writes that were acknowledged to the client.
  instead: >-
    Remove the durability overrides from {operation.name}, so that the settings of {names(operation.careless_stores)}
    apply. Alternatively, require a majority of replicas to have the write on disk.
  edit:
    - if: size(overrides) == size(operation.settings)
      say: ".settings: ~"
    - if: size(overrides) > 0
      say: ".settings.{overrides}: ~"
  decision: which of its overrides {operation.name} still needs
  record: .settings
  points: [operation.settings]
  sources: [{cite: gifford79}, {cite: klep17, at: "ch. 5"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "7.0", replicas: [r/a, r/b, r/c]}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], settings: {w: 1}, requirements: {data_loss: none}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: cassandra, settings: {write_consistency: QUORUM}, replicas: [r/a, r/b, r/c]}}
        data: {entry: {store: db, class: audit-log}}
        operations: {record: {writes: [entry], settings: {write_consistency: ONE}, requirements: {data_loss: none}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "7.0", settings: {w: 1}, replicas: [r/a, r/b, r/c]}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], settings: {w: majority}, requirements: {data_loss: none}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "7.0", replicas: [r/a, r/b, r/c]}}
        data: {view: {store: db, class: telemetry}}
        operations: {count: {writes: [view], settings: {w: 1}, requirements: {data_loss: 5m}}}
