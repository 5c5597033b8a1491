# Specs without stores. `ReportCaseTests` requires each phrase of `says` in the default report, and none of `omits`.

bulk content of unknown value size goes to an object store:
  spec: |
    data: {pages: {class: content, size: 500TB}}
    operations: {save: {rate: 100/s, writes: [pages]}}
  says: [object store, set `item_size`]
  omits: [shards]

large values are served from a CDN at a low rate too:
  spec: |
    data: {images: {class: content, items: 600, size: 40GB}}
    operations: {put: {rate: 1/min, writes: [images]}, get: {rate: 40/s, reads: [images]}}
  says: [CDN, 2.7 GB/s]

uncached bulk reads state their bandwidth:
  spec: |
    data: {maps: {class: content, items: 1M, size: 50GB}}
    operations: {put: {rate: 1/s, writes: [maps]}, get: {rate: 4k/s, reads: [maps], requirements: {consistency: linearizable}}}
  says: [transfer about 200 MB/s]

long lists that may lag are cached:
  spec: |
    data: {scores: {type: counter, items: 25M}}
    operations:
      add: {rate: 100/s, writes: {scores: {update: increment}}}
      top: {rate: 20k/s, reads: {scores: {query: list, by: [season, points], rows: 100}}, requirements: {staleness: 5s}}
  says: [Cache for `top`]

rows that change every second are locked:
  spec: |
    data: {book: {class: inventory, items: 200}}
    operations: {order: {rate: 2k/s, reads: [book], writes: [book]}}
  says: [Lock the rows, set `hottest_key`]
  omits: [retry on a conflict]

a failed event keeps its place if order is required:
  spec: |
    data: {book: {class: other}}
    operations:
      change: {rate: 5k/s, writes: [book], publishes: [Changed]}
      feed: {consumes: [Changed], requirements: {ordering: per-key}}
  says: [with all later events of its key, A relay locks a key]
  omits: [to a dead-letter queue]

a log has no visibility timeout:
  spec: |
    services: {sites: {external: true, latency: {p50: 400ms, p99: 8s}}}
    data: {seen: {class: other}}
    operations:
      add: {rate: 4k/s, writes: [seen], publishes: [Found]}
      count: {consumes: [Found]}
      crawl: {consumes: [Found], idempotent: true, calls: [sites]}
  says: [A log has offsets, doubled so that a backlog drains]
  omits: [visibility timeout, can detect a repeat]

a device follows each shard with its own cursor:
  spec: |
    topology: {regions: {eu: {zones: [a, b, c]}, laptop: {kind: device}}}
    data: {notes: {class: other, size: 40TB, item_size: 1kB}}
    operations: {edit: {from: [laptop], rate: 200/s, reads: [notes], writes: [notes], requirements: {on_partition: continue}}}
  says: [a cursor for each shard]

work that must finish repeats its call:
  spec: |
    services: {sandbox: {external: true}}
    data: {runs: {class: other}}
    operations:
      submit: {rate: 10/s, writes: [runs], publishes: [Submitted]}
      judge: {consumes: [Submitted], calls: [sandbox], requirements: {deadline: 5m}}
  says: ["call, then acknowledge", may receive a call twice]

a call for an order is repeated only if it had no effect:
  spec: |
    services: {cards: {external: true}}
    data: {orders: {class: order}, receipts: {class: blob}}
    operations:
      buy: {rate: 10/s, writes: [orders], publishes: [Bought]}
      charge: {consumes: [Bought], calls: [cards], writes: [receipts], publishes: [Charged], requirements: {deadline: 5m}}
  says: [at-most-once send, only a call that certainly had no effect, Store any object of `receipts`]
  omits: [writes to `receipts` in the same transaction, Add `Charged` to the outbox]

a key names the change and not the entity:
  spec: |
    services: {court: {external: true, idempotency_keys: true}}
    data: {exhibits: {class: other}}
    operations: {move: {rate: 5/s, writes: [exhibits], publishes: [Moved]}, inform: {consumes: [Moved], calls: [court]}}
  says: [ID of the change]

a rebuild is versioned and its load is named:
  spec: |
    data: {log: {class: telemetry, type: log}, hints: {class: other, items: 100M, derived_from: log}}
    operations:
      add: {rate: 10/s, writes: [log]}
      rebuild: {every: 1h, duration: 25m, reads: [log], writes: [hints]}
  says: [write a new version, "67,000/s"]

the closing row is locked first:
  spec: |
    data: {auctions: {class: other, states: [open, closed]}, bids: {class: order}}
    operations:
      bid: {rate: 10/s, reads: {auctions: {state: open}}, writes: {bids: {update: append}}}
      close: {every: 1s, reads: [bids], writes: {auctions: {from: open, to: closed}}, publishes: [Won]}
  says: [lock the row of `auctions`]
  omits: [lock and read `bids`]

rows are sharded by the field that lists them:
  spec: |
    data: {mail: {class: messages, items: 20000M, size: 30TB}}
    operations:
      put: {rate: 1k/s, writes: [mail]}
      inbox: {rate: 1k/s, reads: {mail: {query: list, by: [user-id, received-at], rows: 50}}}
  says: [Shard `mail` by `user-id`]
  omits: [each read goes to every shard]

rows without an invariant share the key of their transaction:
  spec: |
    data: {swipes: {class: other}, matches: {class: other, invariants: [unique]}}
    operations: {swipe: {rate: 25k/s, reads: [swipes], writes: [swipes, matches]}}
  says: [can share a shard key]
  omits: [Use two-phase commit]

a write in two shards is counted as such:
  spec: |
    data: {stock: {class: inventory, key: sku}, wallets: {class: money, key: user}}
    operations: {buy: {rate: 25k/s, writes: [stock, wallets]}}
  says: [counting each shard that `buy` writes]

appended webhooks need no two-way merge:
  spec: |
    services: {smtp: {external: true}}
    data: {mail: {class: messages}}
    operations:
      receive: {rate: 10/s, called_by: [smtp], writes: [mail]}
      send: {rate: 10/s, writes: [mail], publishes: [Queued]}
      relay: {consumes: [Queued], calls: [smtp]}
  omits: [only echoes]

overwritten readings are not loaded from a log:
  spec: |
    data: {position: {class: telemetry, items: 10M, size: 2GB}}
    operations: {report: {rate: 300k/s, writes: {position: {update: overwrite}}, requirements: {data_loss: 1m}}}
  says: [memory]
  omits: [load them in batches]

reads behind a loader lag:
  spec: |
    data: {clicks: {class: telemetry}}
    operations:
      click: {rate: 50k/s, writes: [clicks]}
      show: {rate: 1/s, reads: [clicks], requirements: {staleness: 30s}}
  says: ["`load-clicks` lags"]
  omits: [leader read | linearizable]

a retried reading carries a version:
  spec: |
    data: {status: {class: telemetry, items: 3M}}
    operations: {report: {rate: 500/s, retries: 3, writes: {status: {update: overwrite}}}}
  says: [only with a higher number]
  omits: [request ID]

a job without a duration takes until its deadline:
  spec: |
    data: {strings: {class: content}, bundles: {class: content, derived_from: strings}}
    operations:
      edit: {rate: 1/s, writes: [strings]}
      build: {every: 5m, reads: [strings], writes: [bundles], requirements: {deadline: 4m}}
      fetch: {rate: 10/s, reads: [bundles], requirements: {staleness: 15m}}
  says: [9 min]

objects are stored in both regions:
  spec: |
    requirements: {data_loss: none, survive: region, recovery_time: 1h}
    topology: {regions: {north: {zones: [a, b, c]}, south: {zones: [a, b, c]}}, links: [{between: [north, south], rtt: 25ms}]}
    data: {exhibits: {class: other}, photos: {class: blob, size: 60TB}}
    operations: {book: {rate: 2/s, writes: [photos, exhibits]}}
  says: [in two regions yourself]
  omits: [only two regions, does not meet]

an older result cannot replace a newer one:
  spec: |
    data: {crossings: {class: other, type: log}, splits: {class: other, derived_from: crossings}}
    operations:
      record: {rate: 10/s, writes: [crossings], publishes: [Crossed]}
      compute: {consumes: [Crossed], reads: [crossings], writes: [splits]}
  says: [the older result can commit last]

one writing region keeps a leader:
  spec: |
    topology: {regions: {cloud: {zones: [a, b, c]}, plant: {zones: [a, b]}}, links: [{between: [cloud, plant], rtt: 45ms}]}
    data: {scans: {class: other, type: log}}
    operations:
      pack: {from: [plant], rate: 30/s, writes: [scans], requirements: {on_partition: continue}}
      trace: {from: [cloud], rate: 1/s, reads: [scans], requirements: {staleness: 1h}}
  says: [a primary in `plant/a`]
  omits: [leaderless]

a standby that may be skipped does not have every write:
  spec: |
    topology: {regions: {uk: {zones: [a, b]}}}
    requirements: {availability: 99.5%, data_loss: 5m, recovery_time: 2h}
    data: {plots: {class: other}}
    operations: {assign: {rate: 1/s, writes: [plots], publishes: [Assigned]}, tell: {consumes: [Assigned]}}
  says: [continues alone]
  omits: [a standby has each of them]

an invariant outlasts a regional failover:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}, links: [{between: [us, eu], rtt: 85ms}]}
    data: {codes: {class: other, invariants: [unique]}}
    operations: {issue: {rate: 10/s, writes: {codes: {update: insert}}, requirements: {survive: region}}}
  says: [for another region]
  omits: [a promotion can break]

the headline names the store that is synchronous:
  spec: |
    data: {notes: {class: other}}
    operations: {put: {rate: 10/s, writes: [notes], requirements: {data_loss: none, survive: zone}}}
  says: [commit each write to `db` on]

an outbox row is in the shard of its sender:
  spec: |
    data: {games: {class: other}, ratings: {class: other}}
    operations:
      move: {rate: 12k/s, reads: [games], writes: [games]}
      finish: {rate: 100/s, writes: [games], publishes: [Ended]}
      rate: {consumes: [Ended], reads: [ratings], writes: [ratings], requirements: {exactly_once: true}}
  says: [in the shard of that write]
  omits: [a repeat cannot happen]

few rows of unknown size are copied into each process:
  spec: |
    data: {endpoints: {class: other, items: 20k}}
    operations:
      register: {rate: 20/s, writes: [endpoints]}
      resolve: {rate: 50k/s, reads: [endpoints], requirements: {staleness: 30s, latency: {p99: 5ms}}}
  says: [in each process, at most 250 MB]
  omits: [found no design]

a collector spares new objects:
  spec: |
    data: {index: {class: other}, chunks: {class: blob}}
    operations:
      put: {rate: 10/s, writes: [chunks, index]}
      collect: {every: 1d, reads: [index], writes: {chunks: {update: delete}}}
  says: [Mark an unreferenced object first, doubles their cost]

the shards hold the tables of the outlines too:
  spec: |
    data: {index: {class: other, size: 11TB, item_size: 1kB}, chunks: {class: blob}}
    operations: {put: {rate: 8k/s, writes: [chunks, index]}}
  says: [13 TB of data ÷]

a large history that nothing reads is archived:
  spec: |
    data: {articles: {class: content, items: 60M, size: 600GB}, revisions: {class: content, type: log, size: 20TB}}
    operations: {edit: {rate: 30/s, reads: [articles], writes: [articles, revisions]}}
  says: [Cold tier]
  omits: [shards]

distant readers survive the loss of a zone:
  spec: |
    requirements: {survive: zone}
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}, links: [{between: [us, eu], rtt: 90ms}]}
    data: {places: {class: content, items: 200M, size: 400GB}}
    operations:
      put: {from: [us], rate: 15/s, writes: [places]}
      get: {from: [us, eu], rate: 600/s, reads: [places], requirements: {staleness: 1h, latency: {p99: 80ms}}}
  says: ["In `eu`, 2 replicas"]

an ordered log keeps its key, and may need no database:
  spec: |
    data: {topic: {class: messages, type: log, size: 120TB}}
    operations:
      produce: {rate: 200k/s, writes: [topic], requirements: {ordering: per-key}}
      fetch: {rate: 40k/s, reads: [topic], requirements: {ordering: per-key}}
  says: [by the key whose order is required, the partitioned log itself is its store]
  omits: [applies to none, "**Sequence numbers** for `fetch`"]

the link to a device calls for no leaderless store:
  spec: |
    topology: {regions: {nz: {zones: [a, b, c]}, tablet: {kind: device}}}
    data: {notes: {class: content, items: 3k, conflict: merge}}
    operations: {edit: {from: [tablet, nz], rate: 1/s, reads: [notes], writes: [notes], requirements: {on_partition: continue}}}
  omits: [Leaderless replication]

a repeated call can arrive out of order:
  spec: |
    services: {labels: {external: true, idempotency_keys: false}}
    data: {prices: {class: content}}
    operations:
      set: {rate: 10/s, writes: [prices], publishes: [Changed]}
      push: {consumes: [Changed], calls: [labels], idempotent: true, requirements: {ordering: per-key}}
      confirm: {called_by: [labels], rate: 10/s, writes: [prices]}
  says: [rejects an older version]
  omits: [fetch the current state]

content of unknown value size is asked about:
  spec: |
    data: {pdfs: {class: content, size: 400GB}}
    operations: {submit: {rate: 30/s, writes: [pdfs]}}
  says: [How large is one value of `pdfs`]

a saga reserves only its own data, and repeats calls to its own services:
  spec: |
    services: {sales: {}, network: {}, seller: {external: true, idempotency_keys: true}}
    data: {orders: {class: order, owner: sales}, ports: {class: inventory, owner: network, invariants: [non-negative]}}
    operations: {order: {service: sales, rate: 1/s, writes: [orders, ports], calls: [seller]}}
  omits: ["In that transaction, reserve", until a lookup or a person]

a projection follows its source, and a busy row gets its sum:
  spec: |
    services: {cards: {external: true, idempotency_keys: true}}
    data:
      fund: {class: money, items: 1, invariants: [non-negative]}
      gifts: {class: order}
      total: {class: content, derived_from: gifts, items: 1}
    operations:
      give: {rate: 250/s, reads: [fund], calls: [cards], writes: [fund, gifts]}
      show: {rate: 10/s, reads: [total], requirements: {staleness: 15s}}
  says: [gifts-changed, One row of `fund` gets 250/s]

minutes of loss and hours of recovery need one node:
  spec: |
    topology: {regions: {eu: {zones: [a]}}}
    requirements: {availability: 99.5%, data_loss: 15m, recovery_time: 8h}
    data: {reports: {class: other}}
    operations: {report: {rate: 0.05/s, writes: [reports]}}
  says: [one node]
  omits: [standbys in]

an expired row can be written again:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, asia: {zones: [a, b, c]}}, links: [{between: [us, asia], rtt: 160ms}]}
    requirements: {on_partition: continue}
    data: {presence: {class: session, items: 6M, conflict: last-writer-wins}}
    operations:
      beat: {from: [us, asia], rate: 200k/s, writes: [presence], requirements: {data_loss: 1m}}
      expire: {every: 30s, writes: {presence: {update: delete}}}
  says: [Must `presence` be on disk]
  omits: [remove wins]

eventual reads beyond any replicas are cached:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b]}}, links: [{between: [us, eu], rtt: 80ms}]}
    data: {records: {class: other, items: 40M, size: 15GB}}
    operations:
      resolve: {from: [us, eu], rate: 600k/s, reads: [records], requirements: {consistency: eventual, latency: {p99: 10ms}}}
      change: {from: [us], rate: 40/s, writes: [records]}
  says: [Cache for `resolve`]

objects get a CDN, and their rows a cache:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}, links: [{between: [us, eu], rtt: 80ms}]}
    data: {versions: {class: other, items: 30M}, archives: {class: blob, size: 60TB}}
    operations:
      publish: {from: [us], rate: 5/s, writes: [archives, versions]}
      install: {from: [us, eu], rate: 50k/s, reads: [versions, archives], requirements: {staleness: 30s, survive: region}}
      expire: {every: 1h, writes: {archives: {update: delete}}}
  says: [Serve `archives` from the CDN, Read `versions` through a cache, before its object does]
  omits: [up to a day]

two-phase commit detects a repeat, and recovers in time:
  spec: |
    services: {checking: {}, savings: {}}
    data: {here: {class: money, owner: checking}, there: {class: money, owner: savings}}
    operations:
      transfer: {service: checking, rate: 70/s, writes: [here, there], requirements: {atomicity: all-or-nothing, recovery_time: 30s}}
  says: [first looks up its ID, prepared for 15 s]

the recent rows of an archive follow from the inserts:
  spec: |
    data: {plays: {class: other, type: log, size: 30TB}}
    operations: {play: {rate: 20k/s, writes: [plays]}}
  omits: [is 120 GB]

a call that is not repeated can miss its deadline:
  spec: |
    services: {push: {external: true}}
    data: {entries: {class: booking}}
    operations:
      cancel: {rate: 5/s, writes: [entries], publishes: [Freed]}
      promote: {consumes: [Freed], writes: [entries], calls: [push], requirements: {deadline: 1m}}
  says: [misses the deadline of 1 min, under `optional`]

a job's key is stored with each row:
  spec: |
    data: {vested: {class: money, items: 300k}}
    operations: {vest: {every: 1d, duration: 20m, reads: [vested], writes: [vested], requirements: {exactly_once: true}}}
  says: [with each row that it changes]

a webhook that takes from an amount has no version:
  spec: |
    services: {grid: {external: true}}
    data: {capacity: {class: inventory, invariants: [non-negative]}}
    operations: {activate: {called_by: [grid], rate: 2/s, reads: [capacity], writes: [capacity]}}
  omits: [A retry can arrive after a newer webhook]

the headline says that a call may only read:
  spec: |
    services: {shop: {external: true}}
    data: {prices: {class: telemetry}}
    operations: {check: {rate: 60/s, calls: [shop], writes: [prices], publishes: [Dropped]}, alert: {consumes: [Dropped]}}
  says: [each call to `shop` that has an effect]
  omits: [applies none twice]

a busy consumer writes in batches, and its sender is AP:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}, links: [{between: [us, eu], rtt: 90ms}]}
    data: {probes: {class: telemetry, size: 10TB}, speeds: {class: telemetry, items: 80M, derived_from: probes}}
    operations:
      report: {from: [us, eu], rate: 100k/s, writes: {probes: {update: append}}, publishes: [Probe], requirements: {on_partition: continue}}
      sum: {consumes: [Probe], writes: [speeds]}
      route: {from: [us, eu], rate: 12k/s, reads: [speeds], requirements: {staleness: 2m, on_partition: continue}}
  says: [combine them by key]
  omits: [20 shards, CP writes]

a read that decides a write is protected from write skew:
  spec: |
    data: {friends: {class: other, invariants: [unique]}, blocks: {class: identity}}
    operations: {accept: {rate: 30/s, reads: [blocks], writes: [friends]}, block: {rate: 8/s, writes: [blocks, friends]}}
  says: [(write skew)]

every region's read replicas are named, with the cost of their bound:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, asia: {zones: [a, b, c]}}, links: [{between: [us, asia], rtt: 160ms}]}
    data: {friends: {class: other, size: 3TB}}
    operations:
      add: {from: [us], rate: 30/s, writes: [friends]}
      list: {from: [us, asia], rate: 120k/s, reads: [friends], requirements: {staleness: 1s, latency: {p99: 50ms}}}
  says: ["`us` also has 2 read replicas", which the availability estimate omits]

steps commit separately, and a compensation is recorded:
  spec: |
    services: {model: {external: true, idempotency_keys: false}}
    data: {turns: {class: messages, size: 12TB}, credits: {class: money, invariants: [non-negative]}}
    operations:
      ask:
        rate: 700/s
        repeated_by_users: true
        steps: [{do: take, writes: {credits: {update: decrement}}, undo: give}, {do: make, calls: model}, {do: save, writes: [turns]}]
  says: [recorded steps (outline)]
  omits: [one shard commits both, Each call has an idempotency key]

a reassigned row numbers its attempts, and open problems get a step:
  spec: |
    data: {tasks: {class: other, states: {idle: [running], running: [done, idle]}, transient: [idle, running]}}
    operations:
      submit: {rate: 10/s, writes: {tasks: {update: insert}}}
      assign: {rate: 10/s, writes: {tasks: {from: idle, to: running}}}
      finish: {rate: 10/s, writes: {tasks: {from: running, to: done}}}
      reassign: {every: 30s, polls: {data: tasks, state: running, older_than: 10m}, writes: {tasks: {from: running, to: idle}}}
  says: [Increment an attempt number, Fix the open problems]

a partition loses the earlier of two writes:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}, links: [{between: [us, eu], rtt: 80ms}]}
    data: {roster: {class: session, items: 2M}}
    operations: {beat: {from: [us, eu], rate: 600/s, writes: [roster], requirements: {on_partition: continue}}}
  says: [earlier of two concurrent writes]

stock that has a row is claimed by a condition:
  spec: |
    data: {kits: {class: inventory, items: 120k, invariants: [unique]}}
    operations: {assign: {rate: 1/s, reads: [kits], writes: [kits]}}
  says: [Write only if the row is unchanged]

a webhook is ordered by its sender:
  spec: |
    services: {crm: {external: true}}
    data: {deals: {class: order}}
    operations: {changed: {called_by: [crm], rate: 3/s, writes: {deals: {update: upsert}}, requirements: {ordering: per-key}}}
  omits: [already go through one node]

a local copy is no server, and outlasts a failover:
  spec: |
    data: {puzzles: {class: content, size: 200MB}}
    operations: {put: {rate: 1/min, writes: [puzzles]}, get: {rate: 9k/s, reads: [puzzles], requirements: {staleness: 1m}}}
  says: [at least every 15 s]
  omits: ["`local-copy` is down"]

a home region gives up the writes of a lost one:
  spec: |
    topology: {regions: {north: {zones: [a, b, c]}, south: {zones: [a, b]}}, links: [{between: [north, south], rtt: 25ms}]}
    data: {duties: {class: booking}}
    operations:
      assign:
        from: [north, south]
        rate: 2/s
        reads: [duties]
        writes: {duties: {update: insert}}
        requirements: {on_partition: continue, data_loss: none, survive: region, recovery_time: 30m}
  says: [gives up `data_loss` too, commits block until the operator]

objects stay in two regions for a reader of its own writes:
  spec: |
    requirements: {data_loss: none, survive: region, recovery_time: 4h}
    topology: {regions: {de: {zones: [a, b, c]}, fr: {zones: [a, b, c]}}, links: [{between: [de, fr], rtt: 12ms}]}
    data: {cases: {class: order}, files: {class: blob, size: 2TB}}
    operations:
      open: {from: [de], rate: 1/s, writes: [files, cases]}
      read: {from: [de], rate: 3/s, reads: [cases, files], requirements: {consistency: read-your-writes}}
  omits: [found no design]

a loader has no requirement of its own, and leaves time for a lag:
  spec: |
    requirements: {on_partition: continue, survive: region}
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}, links: [{between: [us, eu], rtt: 80ms}]}
    data: {comments: {class: messages, size: 8TB}}
    operations:
      comment: {from: [us, eu], rate: 12k/s, writes: {comments: {update: append}}, requirements: {data_loss: 10s}}
      follow: {from: [us, eu], rate: 250k/s, reads: [comments], requirements: {staleness: 2s}}
  says: [alert on their sum]
  omits: [found no design, less than 1 ms]

a merge without a type has siblings, and a delete a tombstone:
  spec: |
    requirements: {on_partition: continue}
    data: {entries: {class: other, conflict: merge}}
    operations: {put: {rate: 600/s, writes: [entries]}, remove: {rate: 20/s, writes: {entries: {update: delete}}}}
  says: [keep concurrent values side by side, Write each delete as a tombstone]

a webhook's amounts are applied in any order:
  spec: |
    requirements: {availability: 99.99%, recovery_time: 10s}
    services: {exchange: {external: true, idempotency_keys: true}}
    data: {orders: {class: order}, cash: {class: money}}
    operations:
      place: {rate: 15/s, writes: [orders], calls: [exchange]}
      fill: {called_by: [exchange], rate: 25/s, reads: [orders, cash], writes: [orders, cash]}
  says: ["apply each once, in any order", an assumed availability of `exchange`]

a scheduled call may only read, and has an occurrence:
  spec: |
    services: {feeds: {external: true}}
    data: {articles: {class: content}}
    operations: {fetch: {every: 5m, calls: [feeds], writes: {articles: {update: upsert}}}}
  says: [a timeout and retries are then enough, the number of rejections so far]

a primary near its limit says so, and hot reads are cached:
  spec: |
    data: {votes: {class: other}, scores: {class: other, size: 5GB}}
    operations:
      vote: {rate: 9k/s, writes: {votes: {update: insert}}}
      hot: {rate: 70k/s, reads: [scores], requirements: {staleness: 1m}}
  says: [choose a shard key now, Cache for `hot`]

old rows are dropped by partition:
  spec: |
    data: {lines: {class: telemetry, type: log, size: 25TB}}
    operations: {ship: {rate: 800/s, writes: [lines]}, expire: {every: 1d, writes: {lines: {update: delete}}}}
  says: [drop whole partitions]
  omits: [with each row that it changes]

reads of uploaded data lag:
  spec: |
    topology: {regions: {eu: {zones: [a, b, c]}, cave: {kind: site}}}
    data: {readings: {class: telemetry, type: log}}
    operations:
      measure: {from: [cave], rate: 30/s, writes: [readings], requirements: {on_partition: continue}}
      chart: {from: [eu], rate: 2/s, reads: [readings], requirements: {staleness: 5m}}
  omits: [It reads current data]

a repeated action has one key:
  spec: |
    services: {cards: {external: true, idempotency_keys: true}}
    data: {moves: {class: order}}
    operations: {accept: {rate: 1/s, repeated_by_users: true, writes: [moves], calls: [cards]}}
  says: [when a user repeats the action]

a device reads its own writes, and holds only some rows:
  spec: |
    topology: {regions: {eu: {zones: [a, b, c]}, tablet: {kind: device}}}
    data: {parts: {class: content, size: 300GB}, marks: {class: content, type: set, conflict: merge}}
    operations:
      publish: {from: [eu], rate: 20/h, writes: [parts]}
      mark: {from: [tablet], rate: 15/s, writes: [marks], requirements: {on_partition: continue}}
      turn: {from: [tablet], rate: 100/s, reads: [parts, marks], requirements: {on_partition: continue, consistency: read-your-writes}}
  says: [does not fit on a device, Keep an epoch]
  omits: [found no design]

a deadline depends on the outages of its callee:
  spec: |
    services: {menus: {external: true, idempotency_keys: true, availability: 99%, latency: {p99: 3s}}}
    data: {dishes: {class: content}}
    operations:
      edit: {rate: 2/s, writes: [dishes], publishes: [Changed]}
      push: {consumes: [Changed], calls: [menus], requirements: {deadline: 10m}}
  says: [no outage of `menus` lasts longer]

a generated callee is not asked about repeats:
  spec: |
    services: {lessons: {}, accounts: {}}
    data: {slots: {class: booking, owner: lessons}, credits: {class: money, owner: accounts}}
    operations: {book: {service: lessons, rate: 1/s, writes: {slots: {}, credits: {update: decrement}}}}
  omits: [a repeat of `book-accounts`]

a complete local copy has no misses, and a bound in a partition:
  spec: |
    topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}, links: [{between: [us, eu], rtt: 90ms}]}
    data: {jobs: {class: content, size: 100MB}}
    operations:
      post: {from: [us], rate: 1/s, writes: [jobs], publishes: [Posted]}
      tell: {consumes: [Posted]}
      browse: {from: [us, eu], rate: 9k/s, reads: [jobs], requirements: {staleness: 5m}}
  omits: [on a miss, "AP: uses only process memory"]

a lease as long as the RTO misses it, and a row that another operation creates is updated by a condition:
  spec: |
    requirements: {survive: zone, recovery_time: 10s}
    data: {runs: {class: other, invariants: [unique]}}
    coordination: {owner: {purpose: leader-election, lease: 10s}}
    operations:
      start: {rate: 10/s, writes: [runs]}
      advance: {rate: 80/s, holds: owner, reads: [runs], writes: [runs]}
  says: ["`recovery_time: 10s` | **not met**"]
  omits: ["`advance` | database constraint"]

a device's loss is bounded by its upload:
  spec: |
    topology: {regions: {eu: {zones: [a, b, c]}, reader: {kind: device}}}
    data: {position: {class: other, conflict: last-writer-wins}}
    operations: {turn: {from: [reader], rate: 30/s, writes: [position], requirements: {on_partition: continue, data_loss: 1m}}}
  says: [including any time offline]

an update bypasses the cache, and a rebuild replays it:
  spec: |
    data: {events: {class: other, type: log}, features: {class: other, items: 50M, derived_from: events}}
    operations:
      act: {rate: 100/s, writes: [events], publishes: [Acted]}
      refresh: {consumes: [Acted], reads: [features], writes: [features]}
      recompute: {every: 1d, duration: 3h, reads: [events], writes: [features]}
      lookup: {rate: 200k/s, reads: [features], requirements: {staleness: 2m}}
  says: [must read from the store, replay its changes before the switch]

a job's new rows have a unique key:
  spec: |
    data: {tips: {class: money}, shares: {class: money}}
    operations: {split: {every: 7d, reads: [tips], writes: {shares: {update: insert}}}}
  says: [under a unique key of the record and that time]

events do not come from a column store:
  spec: |
    data: {samples: {class: telemetry, size: 4TB}}
    operations:
      sample: {rate: 500/s, writes: [samples], publishes: [Sampled]}
      evaluate: {consumes: [Sampled]}
  omits: [by CDC, change stream]

a witness stores the log:
  spec: |
    requirements: {survive: region, data_loss: none, recovery_time: 1m}
    topology: {regions: {dub: {zones: [a, b, c]}, sin: {zones: [a, b, c]}}, links: [{between: [dub, sin], rtt: 170ms}]}
    data: {holds: {class: booking}}
    operations: {hold: {rate: 1/s, writes: [holds]}}
  omits: [without data]

a zone can take the holder of a long lease:
  spec: |
    requirements: {survive: zone}
    data: {chunks: {class: other}}
    coordination: {primary: {purpose: mutual-exclusion, lease: 60s}}
    operations:
      create: {rate: 80/s, writes: [chunks], requirements: {recovery_time: 10s}}
      mutate: {rate: 80/s, holds: primary, writes: [chunks]}
  says: [if its lease holder was there]

a key has the scope that the spec gives it:
  spec: |
    services: {cards: {external: true, idempotency_keys: true}}
    data: {rentals: {class: booking}, invoices: {class: order}}
    operations:
      rent: {writes: [rentals], publishes: [Rented]}
      bill: {consumes: [Rented], calls: [cards], writes: [invoices], idempotency_key: {name: rental-id, per: rentals}}
  says: [followed by the ID of the row of `rentals`]
  omits: [ID and version]

an isolated replica has the only copy:
  spec: |
    requirements: {consistency: eventual, on_partition: continue, data_loss: none}
    data: {notes: {type: register}}
    operations: {edit: {writes: [notes]}, view: {reads: [notes]}}
  says: [cannot continue on an isolated replica]
  omits: [found no design]

a read that must continue uses a replica in one region:
  spec: |
    data: {notes: {class: content}}
    operations:
      edit: {writes: [notes], requirements: {data_loss: none}}
      view: {reads: [notes], requirements: {on_partition: continue}}
  says: [Replica reads for `view`]
  omits: [found no design]
