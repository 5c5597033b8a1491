- id: cache-loss-exceeds-tested-load
  title: "Cold cache: a zone outage sends the store more reads than it was tested for"
  category: cold-cache-overload
  severity: high
  threatens: [survive]
  for: operation
  let:
    caches: >-
      operation.read_stores.filter(s, s.role == 'cache' && !s.in_process && s.zone_count > 0 &&
      s.zone_count == s.region_count && s.zones.all(z, z.contains('/')))
    sources: >-
      system.stores.filter(s, s.role != 'cache' && known(s.tested_load.reads) && !known(s.capacity.without_cache) &&
      operation.reads.exists(d, s in d.stores && caches[0] in d.stores) &&
      operation.rate / double(caches[0].zone_count) > s.tested_load.reads)
  when:
    - known(operation.rate) && known(operation.must_survive_zone) && operation.must_survive_zone
    - size(caches) > 0 && size(sources) > 0
  message: >-
    {caches[0].name} has one zone in each of its regions. After the loss of that zone, the reads of {operation.name} there
    exceed the `tested_load` of {sources[0].name}.
  why: Slow responses time out before they refill a cache, so the overload can outlast the outage.
  instead: Spread {caches[0].name} over all zones of each region, or size and test {sources[0].name} for the uncached load.
  decision: whether to pay for more cache nodes or for a larger store
  record: stores.{caches[0].name}.replicas; stores.{sources[0].name}.tested_load.reads
  points: [operation.rate]
  sources: [{cite: bronson21}]
  examples:
    caught:
      - topology: &three_zones {regions: {r: [a, b, c]}}
        stores:
          db: &tested_db {product: postgresql, tested_load: {reads: 1000/s}}
          memo: {product: memcached, role: cache, replicas: [r/a]}
        data: &cached_page {page: {stores: [db, memo]}}
        operations: &view_page {view: {reads: [page], rate: 2000/s, optional: [memo], requirements: {survive: zone}}}
      - topology: *three_zones
        stores: &one_cache_zone {db: *tested_db, memo: {product: memcached, role: cache, replicas: [r/a, r/a]}}
        data: *cached_page
        operations: *view_page
    allowed:
      - topology: *three_zones
        stores: *one_cache_zone
        data: *cached_page
        operations: {view: {reads: [page], rate: 500/s, optional: [memo], requirements: {survive: zone}}}
      - topology: *three_zones
        stores: {db: *tested_db, memo: {product: memcached, role: cache, replicas: [r/a, r/b, r/c]}}
        data: *cached_page
        operations: *view_page

- id: store-cannot-carry-cold-caches
  title: "Metastable failure: cold caches overload the store"
  category: cold-cache-overload
  severity: high
  for: store
  when:
    - store.capacity.without_cache < 0.5
    - "!(store.role in ['cache', 'broker', 'coordination'])"
    # Ask about this only if there is a cache.
    - known(store.capacity.without_cache) || store.stands_behind_a_cache
  message: >-
    {store.name} can serve only {percent(store.capacity.without_cache)} of peak load without its caches. If they are
    lost, it can stay too overloaded to refill them.
  why: >-
    Cache misses slow {store.name} down, slow responses time out before they populate the cache, and clients retry. The
    overload sustains itself after the trigger has passed, until load is removed.
  instead:
    - if: system.stores.exists(s, s.role == 'cache')
      say: >-
        Admit only as many cache misses as {store.name} can serve, shed the rest, and coalesce misses for the same key.
        Warm a cache from another instance before it takes traffic, and replace cache nodes a few at a time. Load-test a
        cold start.
    - say: >-
        Keep the failover target warm: send it a share of the reads, and reload its memory contents after a restart.
        Shed the load that it cannot handle, and never move traffic to a cold replica just because the active one is
        slow.
  test: how much of the peak load {store.name} then serves with cold caches
  record: ".capacity.without_cache: 100%"
  except: This is safe if misses are admitted at a rate that the store can serve and the rest are rejected.
  points: [store.capacity]
  sources: [{cite: bronson21}, {cite: huang22}]
  examples:
    caught:
      - stores: {db: {product: postgresql, capacity: {without_cache: 2%}}, pages: {product: memcached, role: cache}}
      - stores: {db: {product: custom, capacity: {headroom: 40%, without_cache: 30%}}}
    allowed:
      - stores: {db: {product: postgresql, capacity: {without_cache: 100%}}}
      - stores: {db: {product: postgresql, capacity: {headroom: 2%}}, pages: {product: memcached, role: cache}}

- id: store-short-without-caches
  title: "Cold cache: store capacity falls short of peak load"
  category: cold-cache-overload
  severity: medium
  for: store
  let:
    # Below 50%, store-cannot-carry-cold-caches applies.
    over: >-
      store.overloads.filter(b, b.scenario == 'cold-cache' && !(known(store.capacity.without_cache) &&
      store.capacity.without_cache < 0.5))
  when:
    - size(over) > 0 || store.capacity.without_cache >= 0.5 && store.capacity.without_cache < 1.0
    - "!(store.role in ['cache', 'broker', 'coordination'])"
  message:
    - if: size(over) > 0
      say: >-
        {over[0].condition}, {store.name} exceeds its {over[0].kind} budget: {over[0].sum}. {over[0].basis}
    - say: >-
        {store.name} can serve only {percent(store.capacity.without_cache)} of peak load without its caches. If they are
        lost at peak, it is overloaded until they refill or the load drops.
  why: >-
    Requests that cannot be served immediately queue up and then time out. Retries then turn a small capacity shortfall
    into a large one.
  instead: >-
    Make sure that only part of the cache can be lost at a time, and limit misses to what {store.name} can serve.
    Provide a way to shed the remaining load.
  test: how much of the peak load {store.name} then serves with cold caches
  record:
    - if: size(over) == 0
      say: ".capacity.without_cache: 100%"
    - if: over[0].kind == 'pool'
      say: .pooler.size; accepted_risks
    - say: .tested_load; accepted_risks
  points: [store.capacity]
  sources: [{cite: bronson21}, {cite: huang22}]
  examples:
    caught:
      - stores: {db: {product: postgresql, pooler: {mode: transaction, size: 20}}, pages: {product: memcached, role: cache}}
        data: {article: {stores: [db, pages]}}
        operations: {read: {reads: [article], rate: 1500/s, duration: 20ms}}
      - stores: {db: {product: postgresql, capacity: {without_cache: 60%}}}
      - stores: {db: {product: custom, capacity: {headroom: 40%, without_cache: 95%}}}
    allowed:
      - stores: {db: {product: postgresql, capacity: {without_cache: 100%}}}
      - stores: {pages: {product: memcached, role: cache, capacity: {without_cache: 60%}}}

- id: service-cannot-carry-cold-caches
  title: "Metastable failure: cold caches overload the service"
  category: cold-cache-overload
  severity: high
  for: service
  let:
    requests: service.operations.filter(o, size(o.consumes) == 0 && !known(o.every) && !known(o.polls))
  when:
    - service.capacity.without_cache < 0.5 && !service.external
    # Ask about this only if there is a cache.
    - known(service.capacity.without_cache) || service.reads_a_cache
  unless: service.sheds_load
  message: >-
    {service.name} can serve only {percent(service.capacity.without_cache)} of peak load without its caches. If they are
    lost, it can stay too overloaded to warm them again.
  why: >-
    A miss costs more than a hit, slow responses time out before they populate the cache, and clients retry. The
    overload sustains itself after the trigger has passed.
  instead: >-
    Shed load in {service.name} as soon as the hit rate drops. Coalesce misses for the same key, warm new instances before
    they take traffic, and make sure that only part of the cache can be lost at a time.
  edit: "operations.{requests}.load_shedding: true"
  test: how much of the peak load {service.name} then serves with cold caches
  record: ".capacity.without_cache: 100%"
  except: This is safe if misses are admitted at a sustainable rate and the rest are rejected.
  points: [service.capacity]
  sources: [{cite: bronson21}, {cite: huang22}]
  examples:
    caught:
      - services: {api: {capacity: {without_cache: 25%}}}
      - services: {api: {instances: 40, capacity: {headroom: 35%, without_cache: 10%, survives_loss_of: zone}}}
      - services: {api: {capacity: {without_cache: 25%}}}
        operations: {show: {service: api}}
    allowed:
      - services: {api: {capacity: {without_cache: 100%}}}
      - services: {maps: {external: true, capacity: {without_cache: 25%}}}
      - services: {api: {capacity: {without_cache: 25%}}}
        operations: {show: {service: api, load_shedding: true}}

- id: service-sheds-load-with-cold-caches
  title: "Cold cache: most requests are shed during warm-up"
  category: cold-cache-overload
  severity: medium
  for: service
  when:
    - service.capacity.without_cache < 0.5 && !service.external
    - service.sheds_load
  harm: After a restart or cache failure, {service.name} can reject much of its traffic.
  message: >-
    While its caches are cold, {service.name} serves only {percent(service.capacity.without_cache)} of peak load and
    rejects the rest. How long that lasts depends on how fast the caches fill.
  why: >-
    Load shedding keeps {service.name} running, but the caches warm up only if the admitted requests are for different
    keys. Only the first request for each key helps to warm the cache.
  instead: >-
    Warm each new cache from another instance before it takes traffic. Coalesce cache misses for the same key. Replicate
    the cache or add capacity behind it, and load-test a cold start.
  test: whether {service.name} then serves at least half of the peak load after a cold start
  record: ".capacity.without_cache: 60%"
  points: [service.capacity]
  sources: [{cite: bronson21}, {cite: huang22}]
  examples:
    caught:
      - services: {api: {capacity: {without_cache: 25%}}}
        operations: {show: {service: api, load_shedding: true}}
      - services: {api: {capacity: {without_cache: 10%}}}
        operations: {show: {service: api, load_shedding: true}, save: {service: api}}
    allowed:
      - services: {api: {capacity: {without_cache: 25%}}}
        operations: {show: {service: api}}
      - services: {api: {capacity: {without_cache: 100%}}}
        operations: {show: {service: api, load_shedding: true}}

- id: cache-emptied-under-load
  title: "Cache stampede: a busy cache is flushed"
  category: cold-cache-overload
  severity: high
  for: operation
  let:
    # Data with many entries that is stored only in a cache. Excludes single values, such as a banner.
    cached: >-
      operation.writes.filter(d, size(d.stores) > 0 && d.stores.all(s, s.role == 'cache') && !(known(d.type) &&
      d.type == 'register' || known(d.items) && d.items < 100 || known(d.class) && d.class == 'configuration'))
    # A step that writes to a cache without reading or calling anything can only be clearing it.
    clearing_steps: >-
      operation.steps.filter(s, size(s.writes) > 0 && size(s.reads) + size(s.calls) == 0 && s.writes.all(w,
      cached.exists(d, d.name == w.name)))
    only_clears: >-
      operation.is_short_form && size(operation.reads) + size(operation.calls) == 0 && size(operation.writes) ==
      size(cached)
    emptied: cached.filter(d, only_clears || clearing_steps.exists(s, s.writes.exists(w, w.name == d.name)))
    # A single-entry invalidation would be frequent or triggered by a message.
    is_for_all: >-
      size(operation.consumes) == 0 && (known(operation.every) || known(operation.rate) && operation.rate < 0.001)
    crowds: >-
      system.operations.filter(o, o.name != operation.name && known(o.rate) && o.rate >= 1000.0 && o.reads.exists(d,
      emptied.exists(x, x.name == d.name)) && !(known(o.load_shedding) && o.load_shedding))
    caches: operation.written_stores.filter(s, s.role == 'cache')
    sources: >-
      system.stores.filter(s, s.role != 'cache' && s.role != 'broker' && s.readers.exists(o, crowds.exists(x, x.name ==
      o.name)))
    can_carry_all: >-
      size(sources) > 0 && sources.all(s, known(s.capacity.without_cache) && s.capacity.without_cache >= 1.0) ||
      size(crowds) > 0 && crowds.all(o, known(o.service.capacity.without_cache) && o.service.capacity.without_cache >=
      1.0)
    lets_one_fetch: caches.all(s, known(s.cache.coalesces_misses) && s.cache.coalesces_misses)
  when:
    - size(emptied) > 0 && is_for_all
    - size(crowds) > 0
    # Something else has to refill the cache.
    - >-
      size(sources) > 0 || crowds.exists(o, size(o.calls) > 0) || emptied.all(d, d.writers.all(o, o.name ==
      operation.name))
    - none: can_carry_all || lets_one_fetch
  message:
    - if: size(sources) > 0
      say: >-
        Each run of {operation.name} sends all readers of {names(emptied)} to {names(sources)} simultaneously, at up to
        {words(int(max_of(crowds.map(o, o.rate))))} requests per second. The overload lasts until users give up.
    - say: >-
        Each run of {operation.name} sends all readers of {names(emptied)} to the backing store simultaneously, at up to
        {words(int(max_of(crowds.map(o, o.rate))))} requests per second. The overload lasts until users give up.
  why: >-
    A cache hides the load that its backing store would otherwise have to serve. When the cache is empty, slow responses
    time out before they refill it, and clients retry.
  instead: >-
    Have one request fetch each entry while the others wait or get the stale value. Instead of flushing the cache, version
    its keys so that new entries replace old ones gradually. Prewarm the hottest entries before switching.
  edit: "stores.{caches}.cache.coalesces_misses: true"
  except: >-
    This is safe if only a few entries are removed, or if the backing store can serve peak load on its own. In that
    case, set `capacity: {{without_cache: 100%}}` on the backing store.
  points: [operation.writes, operation.steps]
  sources: [{cite: bronson21}, {cite: huang22}]
  examples:
    caught:
      - stores: {db: {product: postgresql}, pages: {product: memcached, role: cache}}
        data: {article: {store: db, class: content}, page: {store: pages, class: content}}
        operations:
          read: {reads: [page, article], rate: 12k/s}
          purge-all: {writes: [page], rate: 3/d}
      - stores: {db: {product: mysql}, offers: {product: redis, role: cache}}
        data: {price: {store: db, class: money}, offer: {store: offers, class: content}}
        operations:
          search: {reads: [offer, price], rate: 4000/s}
          load-price-list: {every: 1d, steps: [{do: load, writes: [price]}, {do: clear, writes: [offer]}]}
      - stores: {edge: {product: custom, role: cache}}
        data: {film-list: {store: edge, class: content}}
        operations:
          browse: {reads: [film-list], rate: 30k/s}
          purge-all: {writes: [film-list], rate: 2/d}
    allowed:
      # Each change invalidates one entry.
      - stores: {db: {product: postgresql}, pages: {product: memcached, role: cache}}
        data: {article: {store: db, class: content}, page: {store: pages, class: content}}
        operations:
          read: {reads: [page, article], rate: 12k/s}
          edit: {steps: [{do: save, writes: [article]}, {do: drop, writes: [page]}], rate: 5/m}
      # It sets one value.
      - stores: {db: {product: postgresql}, pages: {product: redis, role: cache}}
        data: {article: {store: db, class: content}, banner: {store: pages, class: content, items: 1}}
        operations:
          read: {reads: [banner, article], rate: 12k/s}
          set-banner: {writes: [banner], rate: 3/d}
      # It fills the cache.
      - stores: {db: {product: postgresql}, pages: {product: memcached, role: cache}}
        data: {article: {store: db, class: content}, page: {store: pages, class: content}}
        operations:
          read: {reads: [page, article], rate: 12k/s}
          warm: {reads: [article], writes: [page], every: 1d}
      - stores: {db: {product: postgresql, capacity: {without_cache: 100%}}, pages: {product: memcached, role: cache}}
        data: {article: {store: db, class: content}, page: {store: pages, class: content}}
        operations:
          read: {reads: [page, article], rate: 12k/s}
          purge-all: {writes: [page], rate: 3/d}
      - stores: {db: {product: postgresql}, pages: {product: memcached, role: cache}}
        data: {article: {store: db, class: content}, page: {store: pages, class: content}}
        operations:
          read: {reads: [page, article], rate: 40/s}
          purge-all: {writes: [page], rate: 3/d}

- id: lone-cache-carries-the-reads
  title: "Cache stampede: one cache server handles most reads"
  category: cold-cache-overload
  severity: medium
  for: store
  let:
    crowds: >-
      store.readers.filter(o, known(o.rate) && o.rate >= 5000.0 && !(known(o.load_shedding) && o.load_shedding) &&
      !(known(o.service.capacity.without_cache)))
    sources: >-
      system.stores.filter(s, s.role != 'cache' && s.role != 'broker' && s.readers.exists(o, crowds.exists(x, x.name ==
      o.name)))
    can_carry_all: sources.exists(s, known(s.capacity.without_cache))
    zones: topology.regions.filter(r, r.name in store.regions)[0].zones.map(z, store.regions[0] + '/' + z)
  when:
    - store.role == 'cache' && size(store.replicas) > 0 && store.nodes == 1 && !known(store.per)
    - size(crowds) > 0 && size(sources) > 0
    - none: can_carry_all
  harm: A restart of {store.name} can overload {names(sources)}.
  message: >-
    When the only {store.name} server restarts, up to {words(int(max_of(crowds.map(o, o.rate))))} requests per second
    hit {names(sources)} simultaneously. Responses then slow down, and the cache stays empty.
  why: >-
    A cache with a very high hit rate hides the load that its backing store would otherwise have to serve. Slow
    responses time out before they populate the cache, and clients retry.
  instead: >-
    Spread entries across several cache servers, so that losing one empties only part of the cache. Admit only as many
    misses as {names(sources)} can serve.
  decision: how many cache servers to pay for
  record:
    - if: size(zones) > 1
      say: ".replicas: [{zones}]"
    - say: ".replicas: [{{place: {store.replicas[0].place}, count: 3}}]"
  except: >-
    This is safe if the backing store can serve peak load on its own. In that case, set `capacity: {{without_cache:
    100%}}` on it.
  points: [store.replicas]
  sources: [{cite: bronson21}, {cite: huang22}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: mysql}, profiles: {product: redis, role: cache, replicas: [r/a]}}
        data: {profile: {stores: [db, profiles], class: content}}
        operations: {load: {reads: [profile], rate: 40k/s}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql}, pages: {product: memcached, role: cache, replicas: [r/a]}}
        data: {article: {store: db, class: content}, page: {store: pages, class: content}}
        operations: {read: {reads: [page, article], rate: 9k/s}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: mysql}, profiles: {product: redis, role: cache, replicas: [r/a, r/b]}}
        data: {profile: {stores: [db, profiles], class: content}}
        operations: {load: {reads: [profile], rate: 40k/s}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: mysql}, profiles: {product: redis, role: cache, replicas: [r/a]}}
        data: {profile: {stores: [db, profiles], class: content}}
        operations: {load: {reads: [profile], rate: 90/s}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: mysql, capacity: {without_cache: 100%}}, profiles: {product: redis, role: cache, replicas: [r/a]}}
        data: {profile: {stores: [db, profiles], class: content}}
        operations: {load: {reads: [profile], rate: 40k/s}}

- id: source-sized-for-a-warm-cache
  title: "Cold cache: the backing store is sized only for cache misses"
  category: cold-cache-overload
  severity: medium
  for: store
  let:
    # At a hit ratio of 90%, a cold cache multiplies the reads by ten, whatever their rate.
    crowds: >-
      store.readers.filter(o, known(o.rate) && known(o.reads_from) && o.reads_from == 'cache' &&
      o.read_stores.exists(s, s.role == 'cache' && (o.rate >= 2000.0 || known(s.cache.hit_ratio) &&
      s.cache.hit_ratio >= 0.9)) && !(known(o.load_shedding) && o.load_shedding))
    peak: max_of(crowds.map(o, o.rate))
    is_tight:
      any:
        - known(store.capacity.headroom) && store.capacity.headroom <= 0.5
        - store.limits.exists(l, known(l.at) && known(l.now) && l.at < peak && l.at < 5.0 * l.now)
  when:
    - store.role == 'source-of-truth' && !known(store.capacity.without_cache)
    - size(crowds) > 0 && is_tight
    # Covered by store-short-without-caches.
    - none: store.overloads.exists(b, b.scenario == 'cold-cache')
  harm: Whenever its cache is flushed, {store.name} is overloaded and users get errors from {names(crowds)}.
  message: >-
    After a cache flush, restart or key change, up to {int(peak)} requests per second reach {store.name}, which has
    little headroom even with a warm cache.
  why: >-
    A cache with a very high hit rate hides the load that its backing store would otherwise have to serve. Slow
    responses time out before they refill the cache, and clients retry.
  instead: >-
    Never flush the whole cache: replace only the entries that change, and keep keys stable across releases. Admit only
    as many misses as {store.name} can serve.
  test: how much of the peak load {store.name} then serves with cold caches
  record: ".capacity.without_cache: 100%"
  except: >-
    This is safe if the backing store can serve peak load on its own. In that case, set `capacity: {{without_cache:
    100%}}` on it.
  points: [store.capacity, store.limits]
  sources: [{cite: awscache}, {cite: bronson21}]
  examples:
    caught:
      - stores: {db: {product: postgresql, capacity: {headroom: 30%}}, hot: {product: memcached, role: cache}}
        data: {page: {stores: [db, hot], class: content}}
        operations: {show: {reads: [page], reads_from: cache, rate: 9k/s}}
      - stores: {db: {product: postgresql, capacity: {headroom: 30%}}, hot: {product: memcached, role: cache, cache: {hit_ratio: 97%}}}
        data: {page: {stores: [db, hot], class: content}}
        operations: {show: {reads: [page], reads_from: cache, rate: 800/s}}
      - stores: {db: {product: mysql, limits: [{of: queries, at: 500/s, now: 200/s}]}, hot: {product: redis, role: cache}}
        data: {page: {stores: [db, hot], class: content}}
        operations: {show: {reads: [page], reads_from: cache, rate: 5k/s}}
    allowed:
      - stores: {db: {product: postgresql, capacity: {headroom: 30%, without_cache: 100%}}, hot: {product: memcached, role: cache}}
        data: {page: {stores: [db, hot], class: content}}
        operations: {show: {reads: [page], reads_from: cache, rate: 9k/s}}
      - stores: {db: {product: postgresql, capacity: {headroom: 30%}}, hot: {product: memcached, role: cache}}
        data: {page: {stores: [db, hot], class: content}}
        operations: {show: {reads: [page], reads_from: cache, rate: 90/s}}

- id: cache-misses-not-coalesced
  title: "Cache stampede: misses on a hot key are not coalesced"
  category: cold-cache-overload
  severity: medium
  for: store
  let:
    is_busy: store.readers.exists(o, known(o.rate) && o.rate >= 5000.0)
  when:
    - store.role == 'cache'
    - known(store.cache.coalesces_misses) || is_busy
  unless: store.cache.coalesces_misses
  harm: A single expired key in {store.name} can overload the store behind it.
  message: >-
    When a hot key in {store.name} expires or a node fails, all readers query the backing store simultaneously and
    overwhelm it.
  why: The backing store gets one read per waiting client instead of one per key, just when the cache cannot help.
  instead: >-
    Have one reader fetch each {store.name} key while the others wait or use the stale value. Shorten each TTL by a random 10
    to 25%.
  edit: ".cache.coalesces_misses: true"
  points: [store.cache]
  sources: [{cite: huang22}, {cite: bronson21}]
  examples:
    caught:
      - stores: {pages: {product: memcached, role: cache, cache: {coalesces_misses: false}}}
      - stores: {pages: {product: redis, role: cache, cache: {ttl: 6h, coalesces_misses: false}}}
    allowed:
      - stores: {pages: {product: memcached, role: cache, cache: {coalesces_misses: true}}}
      - stores: {db: {product: redis, role: source-of-truth, cache: {coalesces_misses: false}}}

- id: cold-start-longer-than-recovery
  title: "Cold start: warm-up time exceeds the RTO"
  category: cold-cache-overload
  severity: medium
  for: store
  let:
    late_operations: >-
      store.operations.filter(o, known(o.requirements.recovery_time) && o.requirements.recovery_time <
      store.capacity.cold_start)
  when: >-
    store.operations.exists(o, known(o.requirements.recovery_time) && store.capacity.cold_start >
    o.requirements.recovery_time)
  harm: After a restart, {store.name} can be degraded for longer than the RTO.
  message: >-
    After a restart, {names(late_operations.map(o, o.name))} {pick(late_operations, 'misses its', 'miss their')} RTO,
    because {store.name} needs {store.capacity.cold_start} to reach full service from a cold start.
  why: The process is running, but nothing is cached in its memory yet.
  instead: >-
    Keep a warm replica elsewhere, warm a new node from another one before it takes traffic, or ramp traffic up in
    steps.
  test: how long {store.name} then takes to reach full service
  record: >-
    .capacity.cold_start: {times(duration('1s'), min_of(late_operations.map(o, seconds(o.requirements.recovery_time))) /
    2.0)}
  points: [store.capacity]
  sources: [{cite: huang22}, {cite: sre16}]
  examples:
    caught:
      - stores: {pages: {product: memcached, role: cache, capacity: {cold_start: 90m}}}
        data: {page: {store: pages}}
        operations: {view: {reads: [page], requirements: {recovery_time: 15m}}}
      - requirements: {recovery_time: 5m}
        stores: {db: {product: postgresql, capacity: {cold_start: 1h}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order]}}
    allowed:
      - stores: {pages: {product: memcached, role: cache, capacity: {cold_start: 10m}}}
        data: {page: {store: pages}}
        operations: {view: {reads: [page], requirements: {recovery_time: 15m}}}
      - requirements: {recovery_time: 5m}
        stores: {db: {product: postgresql, capacity: {cold_start: 1h}}, log: {product: custom, capacity: {cold_start: 1m}}}
        data: {entry: {store: log}}
        operations: {note: {writes: [entry]}}

- id: service-queue-without-bound
  title: Unbounded queue in a service
  category: unbounded-queue
  severity: medium
  for: service
  let:
    takes_only_messages: size(service.operations) > 0 && service.operations.all(o, size(o.consumes) > 0)
    bound: "known(service.concurrency) ? service.concurrency : 100"
  when: "!service.external && service.queue.is_unbounded"
  harm:
    - if: takes_only_messages
      say: Under heavy load, {service.name} can crash with a backlog of unprocessed messages.
    - say: Under heavy load, requests to {service.name} can queue until they time out.
  message: When work arrives faster than {service.name} can process it, its queue grows until memory runs out.
  why:
    - if: takes_only_messages
      say: >-
        Messages that {service.name} has fetched but not processed sit in its memory, so after a crash they are all
        redelivered or lost. Consumer lag at the broker stays low, which hides the problem.
    - say: >-
        A long queue delays every response, especially for the oldest requests. Clients time out and retry while
        {service.name} works on abandoned requests, so it does no useful work even after the peak has passed.
  instead:
    - if: takes_only_messages
      say: >-
        Limit prefetch so that {service.name} holds only the messages it is currently processing, and leave the rest in
        the broker. Start with a limit of {bound}. Use the age of the broker's oldest message to trigger scaling or an
        alert.
      edit: ".queue.bound: {bound}; .queue.overflow: block"
    - say: >-
        Limit the {service.name} queue to the work that can finish before clients time out, and reject new requests
        immediately when it is full. Start with a limit of {bound}. Serve the most important requests first, and apply
        backpressure to senders.
      edit: ".queue.bound: {bound}; .queue.overflow: shed"
  points: [service.queue]
  sources: [{cite: sre16, at: "ch. 22"}, {cite: dagor18}]
  examples:
    caught:
      - services: {hooks: {queue: {bound: none, overflow: grow}}}
      - services: {gateway: {instances: 300, queue: {bound: none, overflow: drop}}}
    allowed:
      - services: {hooks: {queue: {bound: 2000, overflow: shed}}}
      - services: {partner: {external: true, queue: {bound: none, overflow: grow}}}

- id: store-queue-without-bound
  title: Unbounded backlog in a store
  category: unbounded-queue
  severity: medium
  for: store
  when: store.queue.is_unbounded
  message: >-
    When work arrives faster than {store.name} can process it, the backlog grows unchecked until memory or disk runs out
    or latency becomes unacceptable.
  why: >-
    A backlog can slow down all work in {store.name}, including the work that would drain it. After a traffic peak or a
    producer outage, the store can then lag for hours.
  instead: >-
    Bound the backlog, apply backpressure to writers (quotas, rate limits or rejection), and alert on backlog age.
  decision: how large the backlog may grow before writers must wait
  record: ".queue.bound: 100000; .queue.overflow: block"
  points: [store.queue]
  sources: [{cite: sre16, at: "ch. 22"}, {cite: dagor18}]
  examples:
    caught:
      - stores: {db: {product: mongodb, queue: {bound: none, overflow: grow}}}
      - stores: {jobs: {product: custom, role: broker, queue: {bound: none, overflow: block}}}
    allowed:
      - stores: {db: {product: mongodb, queue: {bound: 10000, overflow: grow}}}
      - stores: {jobs: {product: custom, role: broker, queue: {overflow: block}}}

- id: service-limit-near
  title: "Resource exhaustion: a service is near a hard limit"
  category: scaling-limit
  severity: high
  for: service
  let: {near_limits: "service.limits.filter(l, known(l.is_near) && l.is_near)"}
  when: service.limits.exists(l, l.is_near)
  harm: "{service.name} is approaching a hard limit and can reject new work once it reaches that limit."
  message:
    - say: >-
        {service.name} is at {near_limits[0].now} {near_limits[0].of}, and the limit is {near_limits[0].at}. Once the
        limit is reached, anything that needs more of them fails.
    - if: near_limits.exists(l, !l.monitored)
      also: No alert fires before that happens.
  why: >-
    A hard limit gives no warning: everything works until it is reached, and then requests, threads or connections fail.
    This often happens just as capacity is being added.
  instead: >-
    Before the system grows further, raise the limit on {names(near_limits.map(l, l.of))} or reduce usage to below 70%
    of the limit. Set an alert at 70%. Split {service.name} into cells, so that its use of the limited resource no
    longer
    grows with the size of the whole system.
  fact: the new limit (`at`) or the reduced usage (`now`)
  record: .limits
  points: [service.limits]
  sources: [{cite: sre16}, {cite: awscell}]
  examples:
    caught:
      - services: {front: {limits: [{of: threads, at: 10000, now: 9600, monitored: true}]}}
      - services: {gateway: {limits: [{of: connections, at: 480000, now: 400000}]}}
    allowed:
      - services: {front: {limits: [{of: threads, at: 10000, now: 5000, monitored: true}]}}
      - services: {front: {limits: [{of: threads, at: 10000, monitored: true}]}}

- id: service-limit-not-watched
  title: "Unmonitored limit: a service is growing toward it"
  category: scaling-limit
  severity: medium
  for: service
  let:
    unwatched_limits: >-
      service.limits.filter(l, known(l.comes_nearer) && l.comes_nearer && known(l.monitored) && !l.monitored)
  when: service.limits.exists(l, l.comes_nearer)
  unless: service.limits.all(l, l.monitored || !l.comes_nearer)
  message: "{service.name} is growing toward an unmonitored limit: {names(unwatched_limits.map(l, l.of))}."
  why: >-
    Usage grows with the system, and no alert fires before it reaches the limit. The first symptom is a failure at peak
    load.
  instead:
    - say: Monitor usage against the limit, alert at 70%, and write a runbook for that alert.
    - if: service.limits.exists(l, l.grows == 'quadratic')
      also: Split {service.name} into cells, because usage grows quadratically with its size.
  fact: "whether each limit has an alert (`monitored: true`)"
  record: .limits
  points: [service.limits]
  sources: [{cite: sre16}, {cite: awscell}]
  examples:
    caught:
      - services: {front: {limits: [{of: open files, at: 1024, now: 300, grows: linear, monitored: false}]}}
      - services: {mesh: {limits: [{of: links, grows: quadratic, monitored: false}]}}
    allowed:
      - services: {front: {limits: [{of: open files, at: 1024, now: 300, grows: linear, monitored: true}]}}
      - services: {front: {limits: [{of: open files, at: 1024, now: 300, monitored: false}]}}
      - services: {front: {limits: [{of: open files, at: 1024, now: 1000, grows: linear, monitored: false}]}}

- id: zone-loss-overloads-the-rest
  title: "Cascading overload: too little headroom to lose a zone"
  category: scaling-limit
  severity: high
  for: service
  threatens: [survive]
  let:
    over: service.overloads.filter(b, b.loss == 'zone')
    must_survive_a_zone: service.operations.exists(o, o.requirements.survive in ['zone', 'region'])
    lacks_headroom:
      - must_survive_a_zone
      - service.region_count == 1 && service.zone_count > 1 && !service.external
      - service.capacity.headroom < 1.0 / double(service.zone_count)
      - none: known(service.capacity.survives_loss_of) && service.capacity.survives_loss_of in ['zone', 'region']
  when: size(over) > 0 || lacks_headroom
  harm: If a zone fails, the remaining {service.name} instances can fail under the load.
  message:
    - if: size(over) > 0
      say: >-
        {over[0].condition}, {service.name} exceeds its {over[0].kind} budget: {over[0].sum}. {over[0].basis}
    - say: >-
        {service.name} must survive losing one of its {service.zone_count} zones, but the remaining instances would need
        to run at {int(100.0 * (1.0 - service.capacity.headroom) * double(service.zone_count) /
        double(service.zone_count - 1) + 0.5)}% of capacity. Peak headroom is only
        {percent(service.capacity.headroom)}.
  why: >-
    New instances start too late, and after a zone outage everyone requests capacity at once. The overload then cascades
    to the healthy zones as clients time out and retry.
  instead:
    - if: size(over) > 0
      say: >-
        {over[0].fix} Alternatively, shed deferrable work until instances have been added.
      decision: whether to pay for more instances, or whether each process can handle more requests
      record:
        - if: over[0].kind == 'workers'
          say: ".concurrency: {int(double(service.concurrency) * over[0].utilization / 0.8) + 1}"
        - say: .instances; .pools
    - say: >-
        Keep at least {int(100.0 / double(service.zone_count) + 0.99)}% headroom at peak with all zones up, or shed
        deferrable work until instances have been added.
      edit: ".capacity.headroom: {int(100.0 / double(service.zone_count) + 0.99)}%"
  except: >-
    This is safe if instances are unevenly distributed and the largest zone's share is smaller than the headroom.
  points: [service.capacity.headroom, service.instances]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {front: {runs_in: [r/a, r/b, r/c], instances: 6, concurrency: 10}}
        operations: {take: {service: front, rate: 500/s, duration: 100ms, requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {front: {runs_in: [r/a, r/b, r/c], instances: 24, capacity: {headroom: 15%}}}
        operations: {take: {service: front, requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        services: {front: {runs_in: [r/a, r/b], capacity: {headroom: 40%}}}
        operations: {take: {service: front, requirements: {survive: zone}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {front: {runs_in: [r/a, r/b, r/c], capacity: {headroom: 35%}}}
        operations: {take: {service: front, requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {front: {runs_in: [r/a, r/b, r/c], capacity: {headroom: 30%, survives_loss_of: zone}}}
        operations: {take: {service: front, requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {front: {runs_in: [r/a, r/b, r/c], capacity: {headroom: 15%}}}
        operations: {take: {service: front, requirements: {survive: node}}}

- id: store-limit-near
  title: "Resource exhaustion: a store is near a hard limit"
  category: scaling-limit
  severity: high
  for: store
  let:
    # A limit that is half used and, at the system's growth rate, is reached within a year.
    soon: >-
      store.limits.filter(l, known(l.now) && known(l.at) && known(system.scale.growth) && l.now >= 0.5 * l.at &&
      l.now * system.scale.growth >= l.at)
  when: store.limits.exists(l, l.is_near) || size(soon) > 0
  harm: "{store.name} is approaching a hard limit and, if it reaches that limit, will fail for all users at once."
  message:
    - if: store.limits.exists(l, known(l.is_near) && l.is_near)
      say: >-
        {store.name} has used 80% or more of a hard limit ({names(store.limits.filter(l, known(l.is_near) &&
        l.is_near).map(l, l.of))}), and starts rejecting requests as soon as the limit is reached.
    - say: >-
        At the specified growth rate, {store.name} reaches a hard limit ({names(soon.map(l, l.of))}) within a year, and
        then immediately starts rejecting requests.
  why: >-
    A store at a hard limit rejects new connections, or all writes once its disk is full. Freeing capacity at that point
    takes a long time.
  instead: >-
    Raise the limit or move data out before the system grows further. Alert at 70% of the limit, and test the procedure.
  fact: the new limit (`at`) or the reduced usage (`now`)
  record: .limits
  points: [store.limits]
  sources: [{cite: sre16}, {cite: awscell}]
  examples:
    caught:
      - stores: {db: {product: postgresql, limits: [{of: connections, at: 500, now: 480, monitored: true}]}}
      - stores: {db: {product: custom, limits: [{of: disk, at: 2TB, now: 1.9TB}]}}
      - system: {name: Chat, scale: {growth: 2x/year}}
        stores: {db: {product: postgresql, limits: [{of: ids, at: 2000000000, now: 1300000000}]}}
    allowed:
      - stores: {db: {product: postgresql, limits: [{of: connections, at: 500, now: 200, monitored: true}]}}
      - stores: {db: {product: custom, limits: [{of: disk, at: 2TB, now: 500GB}]}}

- id: store-limit-not-watched
  title: "Unmonitored limit: a store is growing toward it"
  category: scaling-limit
  severity: medium
  for: store
  let:
    unwatched_limits: >-
      store.limits.filter(l, known(l.comes_nearer) && l.comes_nearer && known(l.monitored) && !l.monitored)
  when: store.limits.exists(l, l.comes_nearer)
  unless: store.limits.all(l, l.monitored || !l.comes_nearer)
  message: "{store.name} is growing toward an unmonitored limit: {names(unwatched_limits.map(l, l.of))}."
  why: >-
    Usage grows with the system, and no alert fires before it reaches the limit. The first symptom is a failure at peak
    load.
  instead:
    - say: Monitor usage against the limit, alert at 70%, and write a runbook for that alert.
    - if: store.limits.exists(l, l.grows == 'quadratic')
      also: Split {store.name} into cells, because usage grows quadratically with its size.
  fact: "whether each limit has an alert (`monitored: true`)"
  record: .limits
  points: [store.limits]
  sources: [{cite: sre16}, {cite: awscell}]
  examples:
    caught:
      - stores: {db: {product: custom, limits: [{of: disk, at: 2TB, now: 1TB, grows: linear, monitored: false}]}}
      - stores: {db: {product: custom, limits: [{of: sessions, grows: quadratic, monitored: false}]}}
    allowed:
      - stores: {db: {product: custom, limits: [{of: disk, at: 2TB, now: 1TB, grows: linear, monitored: true}]}}
      - stores: {db: {product: custom, limits: [{of: disk, at: 2TB, now: 1TB, monitored: false}]}}
      - stores: {db: {product: custom, limits: [{of: disk, at: 2TB, now: 1.9TB, grows: linear, monitored: false}]}}

- id: no-headroom-at-peak
  title: "Saturation: almost no headroom at peak"
  category: scaling-limit
  severity: medium
  for: store
  when: store.capacity.headroom < 0.1
  message: >-
    {store.name} has only {percent(store.capacity.headroom)} headroom, so a small increase in peak load overloads it.
    Queueing delay rises steeply at this utilization.
  why: >-
    In a simple queue, the wait is ρ/(1−ρ) times the service time: 9 times at 90% utilization and 49 times at 98%. Small
    changes make the difference between a slowdown and an outage.
  instead: >-
    Keep 20 to 30% headroom at peak, and enough to handle the load if a zone fails. Move background and batch work off
    {store.name}.
  decision: whether to enlarge {store.name} or move work off it
  record: ".capacity.headroom: 30%"
  points: [store.capacity]
  sources: [{cite: sre16}, {cite: dagor18}]
  examples:
    caught:
      - stores: {db: {product: mongodb, capacity: {headroom: 2%}}}
      - stores: {db: {product: custom, capacity: {headroom: 9%, survives_loss_of: node}}}
    allowed:
      - stores: {db: {product: mongodb, capacity: {headroom: 30%}}}
      - stores: {db: {product: mongodb, capacity: {headroom: 15%}}}

- id: takes-more-than-it-can-carry
  title: No load shedding under overload
  category: unbounded-queue
  severity: medium
  for: operation
  let:
    is_busy: known(operation.rate) && operation.rate >= 100.0
    must_be_up: known(operation.requirements.availability) && operation.requirements.availability >= 0.999
  when:
    - known(operation.load_shedding)
    - is_busy || must_be_up
    - size(operation.consumes) == 0
  unless: operation.load_shedding
  message: >-
    When traffic exceeds the capacity of {operation.name}, all requests slow down, clients time out and retry, and
    eventually no request succeeds.
  why: >-
    An overloaded server spends its time on requests that clients have already abandoned. Retries then keep the load
    high after the peak has passed.
  instead: >-
    Immediately reject requests beyond the tested capacity of {operation.name} with a "retry later" response. Shed
    deferrable requests first, and have clients back off longer before each retry.
  edit: ".load_shedding: true"
  points: [operation.load_shedding]
  sources: [{cite: sre16, at: "ch. 21 and 22"}, {cite: dagor18}, {cite: bronson21}]
  examples:
    caught:
      - services: {gateway: {instances: 300}}
        operations: {call: {service: gateway, rate: 500k/s, load_shedding: false}}
      - services: {web: {instances: 4}}
        operations: {order: {service: web, load_shedding: false, requirements: {availability: 99.95%}}}
    allowed:
      - services: {gateway: {instances: 300}}
        operations: {call: {service: gateway, rate: 500k/s, load_shedding: true}}
      - services: {gateway: {instances: 300}}
        operations: {call: {service: gateway, rate: 500k/s}}
      - services: {web: {instances: 1}}
        operations: {order: {service: web, rate: 2/s, load_shedding: false}}

- id: region-loss-overloads-the-rest
  title: "Cascading overload: too little headroom to lose a region"
  category: scaling-limit
  severity: high
  failure: region
  for: service
  threatens: [survive]
  let:
    must_survive_a_region: >-
      (service.operations + service.callers).exists(o, known(o.requirements.survive) && o.requirements.survive ==
      'region')
    carries_a_region: known(service.capacity.survives_loss_of) && service.capacity.survives_loss_of == 'region'
    over: service.overloads.filter(b, b.loss == 'region')
    lacks_headroom:
      - must_survive_a_region
      - service.region_count > 1 && !service.external
      - known(service.capacity.headroom)
      - service.capacity.headroom < 1.0 / double(service.region_count)
      - "!carries_a_region"
  when: size(over) > 0 || lacks_headroom
  harm: If a region fails, {service.name} can be overloaded in the remaining regions.
  message:
    - if: size(over) > 0
      say: >-
        {over[0].condition}, {service.name} exceeds its {over[0].kind} budget: {over[0].sum}. {over[0].basis}
    - say: >-
        {service.name} runs in {service.region_count} regions. If one fails, {int(100.0 / double(service.region_count) +
        0.5)}% of the traffic shifts to the others, which have only {percent(service.capacity.headroom)} headroom at
        peak and cannot handle it.
  why: >-
    The failed region's traffic arrives within seconds, but new machines arrive later, when everyone else wants them
    too. The overload then cascades to the healthy regions.
  instead:
    - if: size(over) > 0
      say: >-
        {over[0].fix} Alternatively, decide in advance what to disable during a region outage, and test that plan.
      decision: whether to pay for more instances, or whether each process can handle more requests
      record:
        - if: over[0].kind == 'workers'
          say: ".concurrency: {int(double(service.concurrency) * over[0].utilization / 0.8) + 1}"
        - say: .instances; .pools
    - say: >-
        Keep {int(100.0 / double(service.region_count) + 0.99)}% headroom at peak with all regions up. Alternatively,
        decide in advance what to disable during a region outage, and test that plan.
      edit: ".capacity.headroom: {int(100.0 / double(service.region_count) + 0.99)}%"
  except: This is safe if the regions differ in size and the largest region's share is smaller than the headroom.
  points: [service.capacity.headroom, service.instances]
  sources: [{cite: awsstatic}, {cite: sre16, at: "ch. 22"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a]}, s: {zones: [a]}}}
        services: {front: {runs_in: [r/a, s/a], instances: 6, concurrency: 10}}
        operations: {take: {service: front, rate: 500/s, duration: 100ms, requirements: {survive: region}}}
      - topology: {regions: {r: {zones: [a]}, s: {zones: [a]}}}
        services: {front: {runs_in: [r/a, s/a], instances: 24, capacity: {headroom: 30%}}}
        operations: {take: {service: front, requirements: {survive: region}}}
      - topology: {regions: {r: {zones: [a]}, s: {zones: [a]}, t: {zones: [a]}}}
        services: {front: {runs_in: [r/a, s/a, t/a], capacity: {headroom: 20%, survives_loss_of: zone}}}
        operations: {take: {service: front, requirements: {survive: region}}}
    allowed:
      - topology: {regions: {r: {zones: [a]}, s: {zones: [a]}, t: {zones: [a]}}}
        services: {front: {runs_in: [r/a, s/a, t/a], capacity: {headroom: 40%}}}
        operations: {take: {service: front, requirements: {survive: region}}}
      - topology: {regions: {r: {zones: [a]}, s: {zones: [a]}}}
        services: {front: {runs_in: [r/a, s/a], capacity: {headroom: 30%}}}
        operations: {take: {service: front, requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a]}, s: {zones: [a]}}}
        services: {front: {runs_in: [r/a, s/a], capacity: {headroom: 30%, survives_loss_of: region}}}
        operations: {take: {service: front, requirements: {survive: region}}}

- id: growing-data-on-one-server
  title: "Single-node scaling limit: data will outgrow one server"
  category: scaling-limit
  severity: medium
  for: store
  let:
    sizes: store.data.filter(d, known(d.size)).map(d, d.stored_size)
    holds: sum(sizes)
    is_split: known(store.shards) && store.shards > 1 || known(store.cells) && store.cells > 1
    largest: store.data.filter(d, known(d.size) && d.stored_size == max_of(sizes))
  when:
    - store.role == 'source-of-truth' || store.role == 'derived' && store.family == 'relational'
    - store.known_product && !store.splits_itself && !store.is_service && !store.keeps_remote_copy
    - "!is_split"
    - holds >= 1000000000000.0
    - known(system.scale.growth) && system.scale.growth >= 1.3
    - none: size(store.limits) > 0 && store.limits.all(l, known(l.monitored) && l.monitored)
    # Covered by storage-exhausted.
    - none: store.overloads.exists(b, b.kind == 'storage')
  harm: "{store.name} can outgrow its server."
  message: >-
    One server holds all of {names(largest)}, which grows by {int(100.0 * (system.scale.growth - 1.0) + 0.5)}% a year.
    Eventually it will run out of disk space, and restores and schema changes will take too long.
  why: >-
    Every {store.name} replica holds the full data set, so standbys do not help. Restores and index builds become
    unacceptably slow long before the disk is full.
  instead: >-
    Measure how long a restore takes today, and document the size at which it becomes too slow. Archive old entries
    before that point, and partition {names(largest)} by customer or by time only if that is not enough.
  test: the size at which a restore becomes too slow
  record: ".limits: [{{of: size, at: {int(holds * 3.0 / 1000000000000.0)}TB, monitored: true}}]"
  points: [store.limits, store.data]
  sources: [{cite: openaipg}, {cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - system: {name: marks, scale: {growth: 1.4x/year}}
        stores: {db: {product: mysql}}
        data: {bookmark: {store: db, class: content, type: log, size: 1950GB}}
      - system: {name: mail, scale: {growth: 2x/year}}
        stores: {db: {product: postgresql}}
        data: {letter: {store: db, class: messages, size: 700GB}, attachment: {store: db, class: blob, size: 3TB}}
    allowed:
      - system: {name: marks, scale: {growth: 1.4x/year}}
        stores: {db: {product: mysql, shards: 8}}
        data: {bookmark: {store: db, class: content, type: log, size: 1950GB}}
      - system: {name: marks, scale: {growth: 1.4x/year}}
        stores: {db: {product: mysql}}
        data: {bookmark: {store: db, class: content, type: log, size: 200GB}}
      - system: {name: marks, scale: {growth: 1.05x/year}}
        stores: {db: {product: mysql}}
        data: {bookmark: {store: db, class: content, type: log, size: 1950GB}}
      - system: {name: marks, scale: {growth: 1.4x/year}}
        stores: {db: {product: mysql, limits: [{of: disk, at: 8TB, now: 2TB, grows: linear, monitored: true}]}}
        data: {bookmark: {store: db, class: content, type: log, size: 1950GB}}

- id: rows-near-two-billion
  title: "Integer overflow: a table is near the 32-bit key limit"
  category: scaling-limit
  severity: medium
  for: data
  when:
    - known(data.items) && data.items >= 1200000000 && data.items < 2147483647
    - data.is_mutable || size(data.writers) > 0
    - data.stores.exists(s, known(s.named_isolation) && s.named_isolation != '' && !(known(s.shards) && s.shards > 1))
  harm: If {data.name} has a 32-bit key, {names(data.writers)} will soon fail for all users.
  message: "{data.name} has {data.items} rows, and the maximum value of a signed 32-bit key is 2,147,483,647."
  why: >-
    Deleted rows and failed inserts also consume key values. Widening the key in place can lock the table for hours.
  instead: >-
    Check the type of the key and of everything that references it, and migrate to 64 bits now by adding a new column
    and backfilling it in the background.
  fact: whether the {data.name} key and its references have 64 bits
  record: accepted_risks
  except: This does not apply if the key is 64-bit or not numeric.
  points: [data.items]
  sources: [{cite: cleo-bigint}]
  examples:
    caught:
      - {stores: {db: {product: postgresql}}, data: {event: {store: db, items: 1700000000}}, operations: {add: {writes: [event]}}}
      - {stores: {db: {product: mysql}}, data: {line: {store: db, items: 2000000000}}, operations: {add: {writes: [line]}}}
    allowed:
      - {stores: {db: {product: postgresql}}, data: {event: {store: db, items: 9000000000}}, operations: {add: {writes: [event]}}}
      - {stores: {db: {product: cassandra}}, data: {event: {store: db, items: 1700000000}}, operations: {add: {writes: [event]}}}
