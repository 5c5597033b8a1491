a linearizable register in three zones has a synchronous standby:
  spec:
    requirements: {consistency: linearizable, survive: zone, data_loss: none}
    data: {values: {type: register}}
    operations: &register {load: {reads: [values]}, save: {writes: [values]}}
  approach: [sync-standbys@db, linearizable@load, a primary in `eu/a` and 2 standbys]
  stances: {load: CP, save: CP}

many stale reads take no consensus:
  spec:
    requirements: {survive: zone, data_loss: none}
    data: {values: {type: register}}
    operations:
      load: {rate: 45k/s, reads: [values], requirements: {staleness: 10s}}
      save: {rate: 50/s, writes: [values]}
  approach: [sync-standbys@db]

recovery in seconds takes an election:
  spec:
    requirements: {consistency: linearizable, survive: zone, recovery_time: 20s}
    data: {values: {type: register}}
    operations: *register
  approach: [consensus@db, needs 2 of 3]

two faults take five voters:
  spec:
    requirements: {consistency: linearizable, tolerate_faults: 2}
    topology: {regions: {site: {zones: [a, b, c, d, e]}}}
    data: {values: {class: configuration}}
    operations: *register
  approach: [consensus@db, needs 3 of 5]

a region outage without loss takes voters in three regions:
  spec:
    requirements: {consistency: linearizable, survive: region, data_loss: none}
    topology: &world
      regions: [west, middle, east]
      links:
        - {between: [west, middle], rtt: 70ms}
        - {between: [middle, east], rtt: 110ms}
        - {between: [west, east], rtt: 170ms}
    data: {values: {type: register}}
    operations: *register
  approach: [consensus@db, needs 2 of 3, waits at least 70 ms for another region]

hours of downtime allow one node:
  spec:
    requirements: {availability: 99%, data_loss: 24h}
    data: {values: {}}
    operations: *register
  approach: [backup-only@db]

comments in causal order merge by union:
  spec:
    requirements: {consistency: causal, on_partition: continue}
    topology: *world
    data: {remarks: {class: comments}}
    operations:
      remark: {from: &everywhere [west, middle, east], writes: [remarks]}
      thread: {from: *everywhere, reads: [remarks]}
  approach: [multi-leader@db, union@remarks, version-vector@remark, version-vector@thread, accepted in 3 regions]
  stances: {remark: AP, thread: AP}

a count that every region changes is a PN-counter:
  spec:
    requirements: &available {consistency: eventual, on_partition: continue}
    topology: *world
    data: {votes: {type: counter}}
    operations:
      up: {from: *everywhere, writes: {votes: {update: increment}}}
      down: {from: *everywhere, writes: {votes: {update: decrement}}}
  approach: [multi-leader@db, pn-counter@votes]
  stances: {up: AP}

a set that every region changes is an OR-Set:
  spec:
    requirements: *available
    topology: *world
    data: {tags: {type: set}}
    operations:
      tag: {from: *everywhere, writes: {tags: {update: upsert}}}
      untag: {from: *everywhere, writes: {tags: {update: delete}}}
  approach: [multi-leader@db, or-set@tags]

a bound that every region spends is held in escrow:
  spec:
    requirements: {on_partition: continue}
    topology: *world
    data: {tickets: {type: counter, invariants: [non-negative]}}
    operations: {sell: {from: *everywhere, writes: {tickets: {update: decrement}}}}
  approach: [sync-standbys@db, bounded-counter@tickets]
  stances: {sell: AP}

only the reads continue in a partition:
  spec:
    topology: *world
    data: {rates: {type: register}}
    operations:
      publish: {from: *everywhere, writes: [rates], requirements: {consistency: linearizable}}
      quote: {from: *everywhere, reads: [rates], requirements: *available}
  approach: [sync-standbys@db, follow asynchronously]
  stances: {publish: CP, quote: AP}

an election gets a lease that outlasts a pause, and a fencing token:
  spec:
    topology: {regions: {site: {zones: [a, b, c]}}, pauses: {max: 8s}}
    data: {tasks: {}}
    coordination: {chief: {purpose: leader-election, holders: 2}}
    operations: {assign: {every: 5s, holds: chief, reads: [tasks], writes: [tasks]}}
  approach: [database-row@chief, a lease of 24 s, outlasts a pause of 8 s]
  target: {coordination: {chief: {fencing: token, protects: db}}}

hundreds of members gossip:
  spec:
    services: {agents: {instances: 600}}
    data: {peers: {type: set}}
    failure_detection: {alive: {watches: agents, on_suspect: evict}}
    operations: {enter: {service: agents, writes: [peers]}}
  approach: [swim@alive]

a few members do not gossip:
  spec:
    services: {agents: {instances: 6}}
    data: {peers: {type: set}}
    failure_detection: {alive: {watches: agents, on_suspect: reroute}}
    operations: {enter: {service: agents, writes: [peers]}}
  approach: [platform-timeouts@alive]

two services that change all or nothing use two-phase commit:
  spec:
    services: &owners {stockroom: {}, accounts: {}}
    data: &owned {parcels: {}, dues: {}}
    operations:
      pack: &pack {service: stockroom, writes: [parcels]}
      bill: &bill {service: accounts, writes: [dues]}
      dispatch: {calls: [stockroom, accounts], invokes: {pack: 1, bill: 1}, requirements: {atomicity: all-or-nothing}}
  approach: [two-phase-commit@dispatch, sync-standbys@stockroom-db, sync-standbys@accounts-db, in doubt]
  needs: {operations.dispatch.requirements.atomicity: toImplement}

two services that agree eventually use a saga:
  spec:
    services: *owners
    data: *owned
    operations:
      pack: *pack
      bill: *bill
      dispatch: {calls: [stockroom, accounts], invokes: {pack: 1, bill: 1}, requirements: {atomicity: eventual}}
  approach: [saga-orchestration@dispatch]

the data of each owner gets its own store, and a change across them is a saga:
  spec:
    services: &three-services {shop: {}, depot: {}, till: {}}
    data: &three-owners {orders: {class: order, owner: shop}, stock: {class: inventory, owner: depot}, cash: {class: money, owner: till}}
    operations: {buy: {service: shop, writes: [orders, stock, cash]}}
  uses: [call-the-owner@buy]
  approach: [saga-orchestration@buy]
  target: {data: {orders: {store: shop-db}, stock: {store: depot-db}}}

an all-or-nothing change across owners uses two-phase commit:
  spec:
    services: *three-services
    data: *three-owners
    operations: {buy: {service: shop, writes: [orders, stock, cash], requirements: {atomicity: all-or-nothing}}}
  approach: [two-phase-commit@buy]

stated steps that must be atomic get a coordinator:
  spec:
    services: *owners
    data: *owned
    operations:
      pack: *pack
      bill: *bill
      dispatch:
        invokes: {pack: 1, bill: 1}
        steps: [{do: wrap, calls: stockroom}, {do: invoice, calls: accounts}]
        requirements: {atomicity: all-or-nothing}
  uses: [prepared-steps@dispatch]
  approach: [two-phase-commit@dispatch]
  needs: {operations.dispatch.requirements.atomicity: toImplement}

stated steps with compensations get durable progress:
  spec:
    services: *owners
    data: *owned
    operations:
      pack: *pack
      bill: *bill
      dispatch:
        invokes: {pack: 1, bill: 1}
        steps: [{do: wrap, calls: stockroom, undo: unwrap}, {do: invoice, calls: accounts, retriable: true}]
        requirements: {atomicity: eventual}
  approach: [saga-orchestration@dispatch]

members that watch each other gossip:
  spec:
    services: {peer: {instances: 900}}
    failure_detection: {absent: {watches: peer, observers: 900, on_suspect: reroute}}
    data: {values: {}}
    operations: *register
  approach: [swim@absent]

a site and its hub both delete from a set:
  spec:
    requirements: {consistency: eventual, on_partition: continue}
    topology:
      regions: {hub: {zones: [a, b]}, rig: {kind: site}, camp: {kind: site}}
      links: [{between: [hub, rig], rtt: 600ms, outage: 2d}, {between: [hub, camp], rtt: 600ms, outage: 2d}]
    data: {tools: {type: set, conflict: merge, written_in: [hub, rig, camp]}}
    operations:
      list: {from: [hub, rig, camp], writes: {tools: {update: upsert}}}
      unlist: {from: [hub, rig, camp], writes: {tools: {update: delete}}}
  approach: [or-set@tools]
  stances: {list: AP, unlist: AP}

a third party gets a recorded intent:
  spec:
    services: {courier: {external: true, idempotency_keys: true}}
    data: {parcels: {}}
    operations: {dispatch: {writes: [parcels], calls: [courier], requirements: {atomicity: eventual}}}
  approach: [record-around-the-call@dispatch, that is still open after 90 s]

nodes that may lie need 3f + 1:
  spec:
    requirements: {byzantine: true}
    topology: {regions: {site: {zones: [a, b, c, d]}}}
    data: {values: {}}
    operations: *register
  approach: [byzantine@ledger, needs 3 of 4]
