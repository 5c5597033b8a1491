# Patterns for reads, heavy writes, queries, retention and several regions.

distant readers:
  spec:
    topology: &two-regions
      regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}, us: {zones: [a, b, c], provider: "aws:us-west-2"}}
    data: {profiles: {written_in: eu}}
    operations:
      edit: {writes: [profiles], from: [eu, us], rate: 5/s}
      view: {reads: [profiles], from: [eu, us], rate: 200/s, follows: [edit], requirements: {latency: {p95: 50ms}, staleness: 1m}}
  uses: [replica-read@view]
  stores: {profiles: [sql, remote-replicas]}
  target:
    services: {app: {runs_in: [eu/a, eu/b, eu/c, us/a, us/b, us/c]}}
    operations: {view: {reads_from: nearest, session_by: position}}
  broken:
    - {set: {operations.view.session_by: absent}}
    - {set: {operations.view.reads_from: leader}}

hot reads:
  spec:
    data: {pages: {class: content, size: 50GB, hottest_key: 50%}}
    operations:
      edit: {writes: [pages], rate: 1/s}
      view: {reads: [pages], rate: 200k/s, requirements: {staleness: 20s}}
  uses: [cache@view]
  target:
    stores: {cache: {role: cache, cache: {ttl: 10s, coalesces_misses: true, hit_ratio: 90%}}} # Half of the bound.
    operations: {view: {reads_from: cache}}
  broken:
    - {set: {stores.cache.cache.ttl: 5m}}
    - {set: {operations.view.reads_from: leader}}

immutable content:
  spec:
    topology:
      regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}, asia: {kind: clients, location: {lat: 35.7, lon: 139.7}}}
    data: {images: {class: blob, item_size: 100KB, size: 1TB}}
    operations:
      put: {writes: [images], from: [eu], rate: 1/s}
      get: {reads: [images], from: [asia], rate: 2k/s, requirements: {staleness: 2h, latency: {p50: 80ms}}}
  uses: [cdn@get]
  stores: {images: objects}
  target:
    stores: {cdn: {cache: {ttl: 1h}}}
    operations: {get: {reads_from: cache, service: absent}}
  figures: {cdn: [200 MB/s, 100/s]} # The bandwidth, and the misses at a hit ratio of 95%.
  broken: [{set: {operations.get.reads_from: leader}}]

a small data set in every server:
  spec:
    data: {flags: {class: configuration, size: 5MB}}
    operations:
      set: {writes: [flags], rate: 1/min}
      test: {reads: [flags], rate: 200k/s, requirements: {staleness: 10s}}
  uses: [local-copy@test]
  target: {stores: {cache: absent, local-copy: {product: in-process, cache: {ttl: 2s, invalidation: stream}}}}
  broken: [{set: {operations.test.reads_from: leader}}]

increments whose loss is tolerated:
  spec:
    data: {views: {class: counter, items: 1M, hottest_key: 20%, data_loss: 20s}}
    operations: {count: {writes: [views], update: increment, rate: 8k/s}}
  uses: [buffered-counter@count]
  stores: {views: sql}
  target:
    stores: {db: {shards: absent}}
    operations:
      # Half of the RPO, and 8,000/s × 10 s ÷ 12 instances.
      count: {batch: {wait: 10s, size: 6667}, retries: 0, idempotency_key: absent}
    services: {app: {instances: 12}}
  broken:
    - {set: {operations.count.batch: absent, operations.count.writes.views.rows: absent}, finds: hot-key-overloaded}
    - {set: {operations.count.batch: {wait: 2m, size: 100000}}}

increments that must not be lost:
  spec:
    constraints: {required: postgresql}
    data: {votes: {class: counter, hottest_key: 80%, data_loss: none}}
    operations: {vote: {writes: [votes], update: increment, rate: 5k/s}}
  uses: [slotted-counter@votes]
  avoids: [buffered-counter]
  target: {data: {votes: {hottest_key: 1.6%}}} # 4,000/s need 52 rows at half of 150/s.
  broken: [{set: {data.votes.hottest_key: 80%}, finds: hot-key-overloaded}]

a hot row that is no plain amount:
  spec:
    data: {stock: {class: inventory, invariants: [non-negative], hottest_key: 80%}}
    operations: {take: {reads: [stock], writes: [stock], rate: 6k/s}}
  uses: [group-commit@take]
  avoids: [slotted-counter, buffered-counter]
  target:
    data: {stock: {hottest_key: 80%}}
    operations: {take: {batch: {wait: 20ms, size: 120}, ack: absent}}
  broken: [{set: {operations.take.batch: absent}, finds: hot-key-overloaded}]

a high event rate:
  spec:
    data: {clicks: {class: analytics, type: log, key: site-id, item_size: 500B, size: 50TB}}
    operations: {track: {writes: [clicks], update: append, rate: 80k/s, requirements: {exactly_once: true}}}
  uses: [log-first@track]
  stores: {clicks: columns}
  target:
    operations:
      track: {writes: absent, publishes: {track-event: {key: site-id, to: bus}}}
      load-clicks:
        consumes: {track-event: {from: bus, ack: after-processing}}
        batch: {size: 10000, wait: 1s}
        idempotency_key: {name: event-id}
  broken:
    - {set: {stores.bus.shards: 2}}
    - {set: {operations.load-clicks.idempotency_key: absent, operations.load-clicks.idempotent: false}, finds: redelivery-repeats-the-effect}

an event that the spec has also feeds the loader:
  spec:
    data: {logs: {class: telemetry}}
    operations: {ingest: {writes: [logs], rate: 90k/s, publishes: [Logged]}}
  uses: [log-first@ingest]
  target:
    operations:
      ingest: {publishes: {Logged: {to: bus}, ingest-event: absent}}
      load-logs: {consumes: {Logged: {from: bus}}}

events for a required queue:
  spec:
    constraints: {required: [sqs]}
    data: {users: {class: identity}, badges: {class: other}}
    operations:
      join: {writes: {users: {update: insert}}, publishes: [Joined], rate: 5/s}
      award: {consumes: [Joined], writes: [badges]}
  target:
    stores: {queue: {product: sqs}}
    operations: {join: {publishes: {Joined: {to: queue, via: outbox}}}, award: {consumes: {Joined: {from: queue}}}}
  broken: [{set: {operations.join.publishes.Joined.via: dual-write}}]

aggregate queries:
  spec:
    data: {sales: {class: order, size: 100GB}}
    operations:
      sell: {writes: {sales: {update: insert}}, rate: 5/s}
      chart: {reads: {sales: {query: aggregate, by: [shop, day], rows: 2M}}, rate: 100/s, requirements: {staleness: 2m}}
  uses: [rollup@chart]
  target:
    data: {sales-rollup: {derived_from: sales}}
    operations:
      chart: {reads: {sales: absent, sales-rollup: {query: list, by: [shop, day]}}}
      refresh-sales-rollup: {every: 1m, writes: {sales-rollup: {update: overwrite}}} # Half of the bound.
  broken:
    - {set: {operations.refresh-sales-rollup.every: 1h}}
    - {set: {operations.chart.reads: {sales: {query: aggregate, by: [shop, day], rows: 2M}}}}

rank queries:
  spec:
    data: {scores: {items: 20M}}
    operations:
      play: {writes: [scores], rate: 50/s}
      position: {reads: {scores: {query: rank}}, rate: 2k/s, requirements: {staleness: 10s}}
  uses: [sorted-set@position, feed-copy@scores-ranking]
  stores: {scores-ranking: memory}
  target:
    data: {scores-ranking: {derived_from: scores, size: 2000MB}} # 100 bytes for each member.
    operations: {update-scores-ranking: {consumes: {scores-changed: {}}, guard: version}}

a search index that fits the main database:
  spec:
    data: {articles: {class: content, size: 10GB}}
    operations:
      save: &save {writes: [articles], rate: 1/s}
      find: {reads: {articles: {query: text}}, rate: 20/s}
  uses: [main-index@find]
  stores: {articles: sql}
  target: {data: {articles-index: absent}}
  figures: {main-index: [5 GB]}
  broken: [{set: {operations.find.rate: 5k/s}}]

a search index that outgrows the main database:
  spec:
    data: {articles: {class: content, size: 600GB}}
    operations:
      save: *save
      find: {reads: {articles: {query: text}}, rate: 2k/s, requirements: {staleness: 1m}}
  uses: [search-store@find, feed-copy@articles-index]
  stores: {articles-index: search}
  target:
    data: {articles-index: {derived_from: articles, size: 300GB}}
    operations: {update-articles-index: {guard: version}}

a copy in another store:
  spec:
    data: {orders: {class: order}, facts: {class: analytics, size: 30TB}}
    operations: {sell: {writes: {orders: {update: insert}, facts: {update: append}}, rate: 50/s}}
  uses: [projection@sell]
  target:
    operations:
      sell: {writes: {facts: absent}, publishes: {orders-changed: {via: outbox}}}
      update-facts: {consumes: {orders-changed: {}}, writes: {facts: {update: append}}}

a total order at a high rate:
  spec:
    data: {book: {class: order, key: instrument, size: 1GB, hottest_key: 50%}}
    operations: {place: {reads: [book], writes: [book], rate: 50k/s, requirements: {ordering: total, latency: {p99: 10ms}}}}
  uses: [single-writer@engine]
  stores: {book: engine}
  target:
    stores: {engine: {replicas: [eu/a, eu/b, eu/c], shards: absent}}
    operations: {place: {guard: single-writer, idempotency_key: {name: request-id}}}
  figures: {single-writer: [20 min]} # A minute of replay at a million commands a second.
  broken: [{set: {stores.engine: {product: rds, replicas: [eu/a, eu/b]}}}]

fan-out on write:
  spec:
    data: {posts: {class: content}, timelines: {class: feed, derived_from: [posts]}}
    operations:
      post: {writes: {posts: {update: insert}}, publishes: [Posted], rate: 10/s}
      spread: {consumes: [Posted], writes: [timelines], fan_out: 200}
  uses: [fan-out-on-write@spread]
  target: {operations: {spread: {writes: {timelines: {rows: 200}}}}}
  figures: {fan-out-on-write: ["2,000/s"]}

fan-out on read:
  spec:
    data: {posts: {class: content}}
    operations:
      post: {writes: {posts: {update: insert}}, rate: 10/s}
      home: {reads: {posts: {query: list, by: [author, time]}}, fan_out: 50, rate: 20/s}
  uses: [fan-out-on-read@home]
  figures: {fan-out-on-read: ["1,000/s"]}

pushes to clients:
  spec:
    data: {scores: {class: content}}
    operations:
      score: {writes: [scores], publishes: [Scored], rate: 2/s}
      notify: {consumes: [Scored], pushes: 400000}
  uses: [push-gateway@notify]
  target:
    services: {gateway: {instances: 12}} # 1.5 × 400,000 ÷ 50,000 connections
    operations: {notify: {service: gateway}, score: {service: app}}

long retention:
  spec:
    data: {audit: {class: audit-log, type: log, size: 73TB, expires_after: 730d}}
    operations: {record: {writes: [audit], update: append, rate: 500/s}}
  uses: [cold-tier@audit, time-partitions@audit]
  stores: {audit: sql, audit-archive: objects}
  target:
    data: {audit: {expires_after: 7d, size: 700GB, pruned: true}, audit-archive: {expires_after: 730d}}
    operations: {archive-audit: {every: 1d, reads: {audit: {}}, writes: {audit-archive: {update: overwrite}}}}
  broken: [{set: {data.audit.size: 73TB}}]

a size from the rate and the retention period:
  spec:
    data: {readings: {class: telemetry, item_size: 1KB, expires_after: 10d, size: 1GB}}
    operations: {put: {writes: [readings], update: append, rate: 500/s}}
  uses: [computed-size@readings, time-partitions@readings]
  target: {data: {readings: {size: 130GB}}} # 30% of 500/s × 1 KB × 10 d

many tenants:
  spec:
    services: {app: {tenants: 300}}
    data: {records: {key: tenant-id, size: 500GB, largest_tenant: 10%}}
    operations: {save: {service: app, writes: [records], rate: 100/s}}
  uses: [tenant-keyed-tables@records]
  stores: {records: sql}
  target: {stores: {db: {shards: absent}}}
  figures: {tenant-keyed-tables: [50 GB]}

a bounded amount in several regions:
  spec:
    topology: *two-regions
    data: {stock: {class: inventory, invariants: [non-negative]}}
    operations: {take: {writes: [stock], update: decrement, from: [eu, us], rate: 20/s, requirements: {on_partition: continue}}}
  target: {data: {stock: {home: per-item, escrow: true, written_in: [eu, us]}}}
  broken: [{set: {data.stock.escrow: absent, data.stock.home: absent}}]

a set that merges across regions:
  spec:
    topology: *two-regions
    data: {carts: {class: cart, type: set}}
    operations: {add: {writes: [carts], from: [eu, us], rate: 20/s, requirements: {on_partition: continue}}}
  uses: [or-set@carts]
  stores: {carts: [key-value, every-region]}
  target: {data: {carts: {conflict: merge, written_in: [eu, us]}}}
  broken: [{set: {data.carts.conflict: last-writer-wins}}]

a quorum across regions:
  spec:
    requirements: {survive: region, data_loss: none, recovery_time: 1m}
    topology: {regions: {a: &own {zones: [a, b, c], provider: own}, b: *own, c: *own}}
    stores: {db: {}}
    data: {names: {store: db, class: uniqueness, invariants: [unique]}}
    operations: {claim: {writes: {names: {update: insert}}, rate: 20/s}}
  stores: {names: [any, quorum]}
  avoids: [manual-promotion]
  broken: [{set: {stores.db.replicas: [a/a, a/b, a/c, b/a, b/b]}}]

a regional failover for rows and objects:
  spec:
    requirements: {survive: region, recovery_time: 1h, data_loss: 1m}
    topology: *two-regions
    data: {posts: {class: content}, photos: {class: blob}}
    operations: {post: {writes: [posts]}, upload: {writes: [photos]}}
  uses: [manual-promotion@db]
  stores: {posts: [sql, remote-replicas], photos: objects}

a site that keeps replicas while it is offline:
  spec:
    requirements: {survive: node}
    topology: {regions: {eu: {zones: [a, b, c]}, shop: {kind: site}}}
    data: {sales: {class: order}}
    operations: &sell {sell: {writes: [sales], from: [shop], requirements: {on_partition: continue}}}
  uses: [offline@sell]
  stores: {sales: sql}
  target:
    stores: {local-db: {product: patroni}}
    operations: {sell: {writes: {sales: absent, local-sales: {}}}, sync-sell: {writes: {sales: {}}}}

a device that works offline, and need not survive its own loss:
  spec:
    requirements: {survive: zone, availability: 99.9%, recovery_time: 5m}
    topology: {regions: {eu: {zones: [a, b, c]}, shop: {kind: device}}}
    data: {sales: {class: content}}
    operations: *sell
  uses: [offline@sell, offline-conflicts@sales]
  stores: {sales: sql}
  target: {stores: {local-db: {product: sqlite}}}
  broken: [{set: {stores.db.replicas: [eu/a], stores.db.settings: absent}}]

a schedule keeps data within its staleness bound:
  spec:
    requirements: {staleness: 5s}
    data: {orders: {class: order}, totals: {derived_from: [orders]}, leaders: {derived_from: [totals]}}
    operations:
      buy: {writes: {orders: {update: insert}}, rate: 5/s}
      sum: {every: 1h, reads: [orders], writes: [totals]}
      show: {reads: [leaders], rate: 1/s, requirements: {staleness: 90m}}
  uses: [scheduled-refresh@leaders]
  target: {operations: {refresh-leaders: {every: 15m}}} # (90 min − 1 h) ÷ 2

unique events at a high rate:
  spec:
    constraints: {managed_only: true}
    data: {events: {class: analytics, type: log, invariants: [unique], key: customer-id, size: 50TB}}
    operations: {ingest: {writes: [events], rate: 50k/s, requirements: {exactly_once: true}}}
  uses: [log-first@ingest]
  stores: {events: columns}
  target: {stores: {warehouse: {settings: {select_sequential_consistency: 1}}}}

sizes follow from bursts, object sizes and durations:
  spec:
    data: {jobs: {}, pages: {class: blob, item_size: 1MB}, rows: {item_size: 2KB}}
    operations:
      render: {consumes: [Submitted], rate: 1/s, duration: 40s, writes: [pages], idempotent: true}
      submit: {publishes: [Submitted], writes: {jobs: {update: insert}}, rate: 1/s}
      import: {every: 1d, burst: 1000000, writes: {rows: {update: insert}}}
  target:
    data: {pages: {size: 9500GB}, rows: {size: 730GB}} # 1/s × 30% × 1 MB × 365 d; 1,000,000 × 2 KB × 365
    services: {app: {instances: 33}} # 1.5 × 40 vCPUs ÷ 2, and the requests, in three zones

shared editing:
  spec:
    data: {drafts: {class: collaborative-document}}
    operations: {edit: {writes: [drafts], rate: 50/s}}
  uses: [merged-edits@drafts]
  target: {data: {drafts: {conflict: merge}}}

a large item beside a small one:
  spec:
    data: {grants: {size: 2TB}, rules: {class: configuration, size: 2MB}}
    operations:
      grant: {writes: [grants, rules], rate: 1/s}
      check: {reads: [grants, rules], rate: 400k/s, requirements: {staleness: 3s}}
  uses: [cache@check]
  avoids: [local-copy]
  target:
    stores: {cache: {cache: {invalidation: stream}}}

increments from events:
  spec:
    data: {laps: {class: content}, totals: {class: counter, hottest_key: 50%, data_loss: 1m}}
    operations:
      record: {writes: {laps: {update: insert}}, publishes: [Recorded], rate: 3k/s}
      count: {consumes: [Recorded], writes: {totals: {update: increment}}, rate: 3k/s, tolerates: [duplicate]}
  uses: [batched-counter@count]
  avoids: [buffered-counter]
  target:
    operations: {count: {batch: {wait: 1s}, ack: absent}}

a copy that may be hours old:
  spec:
    data: {readings: {class: telemetry, type: log}, history: {derived_from: [readings]}}
    operations:
      report: {writes: [readings], rate: 100/s}
      graph: {reads: [history], rate: 1/s, requirements: {staleness: 1h}}
  uses: [scheduled-refresh@history]
  target:
    operations: {refresh-history: {every: 30m}, report: {publishes: absent}}
  broken:
    - {set: {operations.refresh-history.every: 2h}}

facets of a search:
  spec:
    data: {listings: {class: content, size: 600GB}}
    operations:
      save: {writes: [listings], rate: 10/s}
      find: {reads: {listings: {query: text}}, rate: 2k/s, requirements: {staleness: 1m}}
      count: {reads: {listings: {query: aggregate, by: [brand], rows: 50000}}, rate: 1k/s, requirements: {staleness: 1m}}
  uses: [search-store@find, index-facets@count]
  stores: {listings-index: search}

a count that every region adds to:
  spec:
    constraints: {managed_only: true}
    topology:
      regions:
        us: {zones: [a, b, c], provider: "aws:us-east-1"}
        eu: {zones: [a, b, c], provider: "aws:eu-west-1"}
    data: {usage: {class: counter, type: counter, written_in: [us, eu], size: 20MB, data_loss: any}}
    operations:
      count:
        {writes: {usage: {update: increment}}, from: [us, eu], rate: 20k/s,
         requirements: {on_partition: continue, latency: {p99: 30ms}}}
  uses: [exchanged-counts@usage]
  stores: {usage: [memory, independent]}
  broken:
    - {set: {operations.exchange-usage: absent}, finds: copies-never-meet}

a cache enforces the staleness bound:
  spec:
    data: {files: {class: blob, size: 200TB, item_size: 2MB}}
    operations:
      download: {reads: [files], rate: 250/s, requirements: {staleness: 1h}}
  uses: [cdn@download]
  needs: {operations.download.requirements.staleness: met}

a copy of a service saves calls:
  spec:
    services: {atlas: {external: true, read_only: true, rate_limit: 20/s, latency: {p99: 300ms}}}
    data: {routes: {class: content, derived_from: [atlas], expires_after: 1h, data_loss: any}}
    operations: {find: {rate: 80/s, reads: [routes], calls: [atlas], writes: [routes], requirements: {staleness: 1h}}}
  uses: [read-through@find, bounded-misses@atlas]
  figures: {read-through: [75%]} # 1 − 20 ÷ 80

logs of two regions merge as a set:
  spec:
    topology: {regions: {us: [a, b, c], eu: [a, b, c]}}
    data: {remarks: {class: content, type: log, written_in: [us, eu]}}
    operations:
      remark: {from: [us, eu], rate: 9/s, writes: [remarks], requirements: {consistency: eventual, on_partition: continue}}
  uses: [union@remarks]
  figures: {union: [globally unique ID]}

clients beside the server need no device:
  spec:
    topology:
      regions: {hq: [a, b, c], phone: {kind: device, count: 50}}
      links: [{between: [hq, phone], rtt: 90ms, outage: 2d}]
    data: {labels: &merged {class: content, type: set, conflict: merge, written_in: [phone, hq]}, stars: *merged}
    operations:
      label: {from: [phone, hq], rate: 2/s, writes: [labels], requirements: {on_partition: continue}}
      star: {from: [phone], rate: 2/s, writes: [stars], requirements: {on_partition: continue}}
      show: {from: [phone], rate: 5/s, reads: [labels, stars], requirements: {on_partition: continue, session: [read-your-writes]}}
  target:
    operations: {label: {from: [phone]}, label-online: {from: [hq]}}

a peak above a quota ends with the day's volume:
  spec:
    services: {registry: {external: true, idempotency_keys: true, rate_limit: 1/s, latency: {p99: 1s}}}
    data: {forms: {class: other}}
    operations:
      submit: {rate: 2/s, per_day: 7200, writes: [forms], publishes: [Submitted]}
      forward: {consumes: [Submitted], calls: [registry], requirements: {deadline: 2h}}
  needs: {operations.forward.requirements.deadline: met} # An hour at peak queues 3,600 calls.
  findings: [rate-limit-exceeded]

a nightly job with many rows:
  spec:
    data: {prices: {class: content}}
    operations: {reprice: {every: 1d, burst: 3600000, writes: [prices], requirements: {deadline: 1h}}}
  uses: [chunked-batch@reprice, chunk-key@reprice]
  avoids: [period-key]
  figures: {chunked-batch: ["3,600,000 ÷ 1 h = 1,000/s"]}

a stream that needs several partitions:
  spec:
    data: {hits: {type: log, key: page-id, size: 1TB}}
    operations: {hit: {writes: [hits], rate: 80k/s}}
  uses: [log-first@hit, planned-shards@bus]

a hot bounded amount:
  spec:
    constraints: {required: postgresql}
    data: {seats: {class: inventory, invariants: [non-negative], items: 1}, sales: {class: order}}
    operations: {sell: {writes: {seats: {update: decrement}, sales: {update: insert}}, rate: 900/s}}
  uses: [divided-quantity@seats]
  broken: [{set: {data.seats.hottest_key: 100%}, finds: hot-key-overloaded}]
