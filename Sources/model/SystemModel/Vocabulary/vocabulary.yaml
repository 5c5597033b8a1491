# The words that people write in place of those of the spec format. The validator, its hints and `dsdesign init --from`
# all read this file. Every list is a text of words in kebab case.

# Part 1: aliases, which belong to the format and get no warning. Add a new word to part 3 instead.
aliases:
  keys:
    summary: description
    data_loss: rpo
    recovery_time: rto
    availability: uptime
    staleness: max-staleness
    depends_on: dependencies
    shards: partitions
    settings: config configuration
    backups: backup
    invariants: invariant
    conflict: conflicts conflict-resolution
    expires_after: ttl expires expiry
    every: schedule cron frequency interval
    publishes: emits produces
    consumes: subscribes
    dead_letter: dlq dead-letter-queue
    retries: retry
    attempts: max-attempts
    undo: compensation compensate
    because: reason
    derived_from: copy-of projection-of
    key: partition-key ordering-key
    until: expires
    point_in_time: pitr
    residency: data-residency
    surge: max-surge
    delay: eta countdown
  values:
    none: false no off never
    unbounded: unlimited infinite forever
    automatic: auto
    async: asynchronous
    sync: synchronous
    semi-sync: semi-synchronous
    leader: primary master
    follower: replica secondary read-replica
    witness: arbiter
    source-of-truth: primary system-of-record
    broker: queue
    search-index: search
    snapshot-isolation: snapshot
    eventual: eventually-consistent
    last-writer-wins: lww last-write-wins
    merge: crdt
    2pc: two-phase-commit xa
    compare-and-set: cas compare-and-swap optimistic optimistic-lock optimistic-locking
    row-lock: select-for-update
    unique-index: unique-constraint
    constant: fixed
    mutual-exclusion: lock mutex
    zone: az
    money: payment financial ledger balance
    inventory: stock
    booking: reservation
    telemetry: metric
    blob: media
    audit-log: audit
    configuration: config
    messages: chat
    instance: pod

# Part 2: hints, which are never applied. `near` gives "did you mean", so list no word that has another meaning.
near:
  stores: database datastore storage
  data: entities
  operations: flow endpoint job
  product: type kind engine technology image
  class: kind
  settings: option
  depends_on: uses calls
  calls: depends-on
  reads: uses consistency
  place: region zone
  runs_in: region zone
  replicas: node region zone
  from: region
  instances: replicas autoscale autoscaling
  zones: azs
  requirements: slo sla
  availability: slo sla
  rate: rps qps throughput load
  peak_rate: rps qps throughput load
  do: name
  duration: takes
  engineers: size
  staleness: freshness
  users: devices clients customers
  linearizable: strong
  before-ack: on-write write-through
  consumes: trigger triggered-by listens-to
  every: trigger
  derived_from: source
  by: field index order-by filter
  rows: limit
  text: search full-text
  location: geo
  list: range
  stream: cdc event
# The lines that express a key or a value. A prefix such as `store.` limits a word to that kind of record.
advice:
  - for: offline offline-first works-offline topology.clients topology.devices
    say: >-
      declare the devices, as in `regions: {phone: {kind: device}}`, and give each operation that works offline
      `from: [phone]` and `requirements: {on_partition: continue}`
  - for: key partition-key partition-by partitioned-by shard-key shard-by sharded-by ordering-key
    say: "set it on the data item, as in `key: NAME`, or on the event: `publishes: {EVENT: {to: BROKER, key: NAME}}`"
  - {for: group consumer-group, say: "each operation with `consumes` is its own consumer group, so describe each group as one operation"}
  - for: lock locks leader-election
    say: >-
      declare the lock, as in `coordination: {NAME: {purpose: mutual-exclusion, store: STORE, lease: 15s}}`, and give its
      holder `holds: NAME`; a lock on a database row is `guard: row-lock`
  - for: cached cached-in data-item.cache operation.cache
    say: "declare the cache, as in `stores: {cache: {product: redis, role: cache}}`, and give the item `stores: [STORE, cache]`"
  - {for: no-overlap non-overlapping, say: "no overlap is the rule of `class: booking`, so give the item that class and remove this word"}
  - {for: residency data-residency, say: "set it for the whole system: `constraints: {residency: [REGION]}`"}
  - for: retention
    say: "for a broker, set it under `settings`, such as `retention.ms`; an item has `keep_for: 30d` if it must be kept, or `expires_after: 30d` if it is deleted"
  - {for: store.primary store.leader store.master store.writer, say: "the first entry of `replicas` is the leader, so list this location first there"}
  - for: store.replication-factor store.standby store.standbys store.read-replicas
    say: "count all replicas with the leader, as in `replicas: 3`, or list them: `replicas: [REGION/a, REGION/b, REGION/c]`"
  - for: topology.nodes topology.replicas topology.replication-factor
    say: "omit it to have the replicas proposed; a store that you already run has its own count: `stores: {db: {product: sql, replicas: 3}}`"
  - {for: description.version, say: "the version of the format is `dsdesign: 1`, so remove this key"}
  - {for: operation.external, say: "a third party is a service, and not an operation: `services: {NAME: {external: true}}`"}
  - for: retry-policy.times retry-policy.max retry-policy.count retry-policy.max-retries retry-policy.limit
    say: "write `attempts: N` if the number includes the first attempt, or else just `retries: N`"
  - for: operation.min-rate
    say: "`rate` is the load at peak; a limit that is enforced is `load_shedding: true`, or `rate_limit` on a service that is called"
  - {for: service.type service.kind, say: "a third party has `external: true`, and an old system `legacy: true`; to keep it as a note, write `x-type`"}
  - {for: coordination.timeout, say: "the time after which the lock expires is `lease: {ttl: 30s}`; the wait for it is not analyzed"}
  - for: step.timeout
    say: to limit the wait for its call, set `call_timeout` on the operation; `timeout` there is how long its own callers wait
  - for: service.timeout
    say: to limit the wait for this service, set `call_timeout` on the operations that call it; for its failover, set `failover.timeout`

# Part 3: spellings. `analyze` reads one that has one meaning, with a warning, and `init --from` also asks about the others.

# Top-level keys whose contents are top-level too.
wrappers: system spec metadata service app application project design architecture meta info
# Top-level keys that stand for a section.
sections:
  operations: operations ops endpoints api apis actions commands use-cases workloads flows methods jobs features
  topology: topology topo infrastructure infra deployment
  stores: stores store databases database db datastores datastore data-stores data-store storage
  caches: caches cache
  brokers: queues queue brokers broker message-queue message-broker messaging streams stream event-bus
  services: services service components microservices resources
  data: data entities data-model tables collections models
homes:
  requirements: non-functional-requirements nfr nfrs slos slas goals guarantees needs reqs
# Kinds of store, and the words by which an operation names one of its nodes.
store-kinds:
  sql: sql relational rdbms sql-database relational-database relational-db
  key-value: key-value kv nosql kv-store key-value-store
  column-store: column-store columnar olap data-warehouse
  object-store: object-store object-storage blob-store blob-storage
nodes:
  leader: primary leader master primary-db
  follower: replica replicas read-replica read-replicas follower followers secondary secondaries standby slave slaves

# Keys that only group others.
groups: >-
  requirements disaster-recovery dr recovery performance reliability resilience scale scalability load traffic workload
  cloud capacity slo slos sla non-functional functional targets guarantees cluster config settings model
# Longer spellings of a key, with `*` for the key. An entry of `keys` lists the sets that keep its meaning.
forms:
  goal: >-
    target-* *-target *-targets required-* *-required requires-* must-* *-requirement desired-* expected-* *-objective *-slo slo-* *-sla
    sla-* *-guarantee default-* *-default
  kind: "*-level *-model default-*-level required-*-level operation-*"
  at-most: >-
    max-* maximum-* *-max *-limit *-bound acceptable-* allowed-* *-allowed *-acceptable max-acceptable-* maximum-acceptable-*
    max-allowed-* max-*-allowed
  at-least: min-* minimum-*
  request: request-* max-request-* operation-*
  count: num-* number-of-* *-count total-*
  peak: >-
    peak-* *-peak max-* maximum-* expected-peak-* peak-expected-* target-peak-* total-* request-* requests-* *-requests
    peak-request-* peak-requests-* expected-requests-*
# The words that can precede a value, if its key has that set of forms.
bounds:
  at-most: ["<", "<=", ≤, under, below, within, max, at most, less than, up to, "~", about]
  at-least: [">", ">=", ≥, at least, "~", about]
  peak: ["<", "<=", ≤, ">", ">=", ≥, under, max, at most, at least, up to, "~", about]
# The units that a key can end in, by the `quantity` of its entry.
quantities: {time: ms s min h d y, rate: /s /min, size: GB TB, share: "%"}
units:
  ms: ms millis milliseconds
  s: s sec secs second seconds
  min: min mins minute minutes
  h: h hr hrs hour hours
  d: d day days
  y: year years
  /s: rps qps tps
  "%": percent pct percentage
  GB: gb
  TB: tb
sides: {reads: read reads, writes: write writes}

# What an operation does, by its `type`, its HTTP method, and a word of its name. A name only yields a suggestion.
kinds:
  read: r read reads query queries read-only readonly scan lookup stream subscribe watch
  write: w write writes command commands mutation insert create update upsert
  append: append
  increment: increment counter
  read-write: read-write readwrite rw read-modify-write rmw cas compare-and-swap compare-and-set
  delete: delete
methods: {read: get head, write: put patch, delete: delete}
verbs:
  read: get read list view show fetch find search query browse check lookup load download open status report login validate look watch
  write: put set write create add post send submit place upload save insert record register publish append ingest mark
  read-write: update edit change reserve book claim transfer increment incr acquire assign cancel confirm
  delete: delete remove
# The verbs of an answer about an operation, and of a step in prose, such as "orders publishes to the queue".
actions:
  reads: read reads query queries load loads
  writes: write writes insert inserts save saves persist persists create creates
  updates: update updates
  deletes: delete deletes
  appends: append appends
  increments: increment increments
  publishes: publish publishes enqueue enqueues emit emits produce produces
  consumes: consume consumes dequeue dequeues
  calls: call calls invoke invokes
articles: a an the its their to from into
transactions: transaction transactional txn
clouds: {aws: aws amazon, gcp: gcp google google-cloud, azure: azure microsoft-azure}

# Words that make a description a requirement, and words that suggest an invariant.
demands: must never always cannot unique
invariants:
  unique: unique sold-twice booked-twice double-booking double-booked double-book duplicate-names spent-twice
  non-negative: negative overdraft overdrawn oversell oversold overselling below-zero

# Requirements in prose, for which a question suggests a line. A clause matches in lower case, with spaces between its
# words. `<time>` is anything that starts like a duration. Nothing is suggested if the rest of the clause has a `hedge`.
hedges: no not never cannot t without neither nor optional nice may acceptable ok okay fine except unless unnecessary
phrases:
  - {match: '([\d.]+ ?%) (?:uptime|availability|available)', write: {requirements.availability: $1}, example: 99.95% uptime}
  - {match: '(?:uptime|availability)\D{0,20}([\d.]+ ?%)', write: {requirements.availability: $1}, example: availability of at least 99.9%}
  - {match: '\b(p\d\d(?:\.\d+)?)\b\D{0,40}(<time>)', write: {requirements.latency: {$1: $2}}, example: p99 latency under 100ms}
  - {match: '(<time>) (?:at )?(p\d\d(?:\.\d+)?)\b', write: {requirements.latency: {$2: $1}}, example: 200 ms at p95}
  - match: '(?:surviv|tolera|withstand|keep\w* working|stay\w* up|remain\w* available).*\b(?:region|regional|datacenter|data center)s?\b'
    write: {requirements.survive: region}
    example: must keep working if one region goes down
  - match: '(?:surviv|tolera|withstand|keep\w* working|stay\w* up|remain\w* available).*\b(?:zone|az)s?\b'
    write: {requirements.survive: zone}
    example: survive the loss of a zone
  - match: '(?:surviv|tolera|withstand|keep\w* working|stay\w* up|remain\w* available).*\b(?:a|any|one|1|single) (?:node|server|machine)\b'
    write: {requirements.survive: node}
    example: tolerate a single node failure
  - match: '\b(?:no|zero) (?:\w+ )?(?:loss|lost)\b|\b(?:never|not|cannot) (?:be )?(?:lose|lost)\b|\bno (?:\w+ ){1,2}(?:is |are |be |ever |may |must |can )+lost\b'
    write: {requirements.data_loss: none}
    example: no event may be lost
  - match: '\bexactly once\b|\b(?:never|not|no) (?:(?!never|not|no )\w+ ){0,4}(?:charged|charge|processed|paid|billed|executed|run|sent) twice\b|\bno (?:double|duplicate) (?:charg|pay|bill|process)'
    write: {requirements.exactly_once: "true"}
    example: never charged twice
  - {match: '\bread your (?:own )?writes\b|\bsee their own\b', write: {requirements.session: [read-your-writes]}, example: read your writes}
  - {match: '\bstrong(?:ly)? consisten\w+|\blinearizable\b', write: {requirements.consistency: linearizable}, example: strong consistency}
  - {match: '\beventual(?:ly)? consisten\w+', write: {requirements.consistency: eventual}, example: eventually consistent}
  - {match: '\brpo\D{0,15}(<time>)', write: {requirements.data_loss: $1}, example: RPO of 5 minutes}
  - {match: '\brto\D{0,15}(<time>)', write: {requirements.recovery_time: $1}, example: RTO under 1 h 30 min}
  - {match: '\b(?:only|exactly|at most) one (?:active )?(?:leader|scheduler|instance|worker)\b|\bno split brain\b|\bsplit brain never\b', as: leader, example: only one leader at a time}

# The requirements that a fact under `left_out` can affect, by a word of its keys. Any other fact can affect them all.
affects:
  none: >-
    security auth authentication authorization encryption tls monitoring logging observability alerting tracing compliance
    language framework protocol transport style priority
  availability recovery_time survive tolerate_faults: health healthcheck heartbeat detector detection gossip balancer lb
  budget: cloud provider
  latency availability deadline budget: eviction bandwidth cpu memory autoscaling ratio payload compression

# in       The parts of a spec in which the keys have this meaning: `general` outside any named entry, or a kind of record.
# from     The keys. Nested keys are joined.
# forms    The sets of longer spellings of those keys.
# quantity The kind of unit that the keys can end in. A latency can also have a percentile, and a requirement or a rate a side.
# nouns    The words that can follow a value, besides the name of the key.
# to       The key of the spec, from the same entry. `*.KEY` is a key of data items, for which the rewriter asks. A list
#          gives several meanings.
# as       The code that reads the value, if no single key takes it. `part` tells it which figure this is.
# setting  The names that products have for it.
# values   Written values, and what they stand for: a value, a map of paths and values, a list of several meanings, or
#          `note` for nothing.
# ask      The question if the value is not valid, with its `suggest`ion, or with the `unit` to suggest for a number.
# confirm  Whether to ask even if it is valid.
# always   Whether the meaning also holds if the format has the key.
# example  A value for the tests, if `values` and the format give none.
keys:
  - {in: general operation store service data region, from: description desc summary purpose overview, as: description, always: true}
  - in: general operation topology store service data region
    from: owner owners author version api-version tags labels notes note comment id
    as: note
  - {in: general, from: kind type domain read-write-ratio, as: note}
  - {in: operation, from: path url route endpoint input inputs output outputs params parameters args returns, as: note}
  - {in: service, from: language port ports image framework, as: note}
  - in: service
    from: type kind
    to: external
    values:
      external third-party 3rd-party external-api external-service third-party-api saas vendor: "true"
      legacy: {legacy: "true"}
      ? >-
        internal service microservice api http grpc rest rest-api web web-server app app-server application backend frontend
        stateless worker consumer producer job cron gateway api-gateway load-balancer proxy
      : note
  - {in: store, from: name port ports host address, as: note}
  - {in: data, from: fields schema attributes columns, as: note}
  - {in: general, from: name system system-name service-name app-name title service app application project, to: system.name, always: true}

  # Requirements
  - in: general operation
    from: consistency safety
    forms: goal kind
    to: requirements.consistency
    values:
      strong strongly-consistent strong-consistency linearizability immediate: linearizable
      total-order: {requirements.ordering: total}
      read-after-write: read-your-writes
      strict: [linearizable, strict-serializable]
      session: {requirements.session: [read-your-writes, monotonic-reads]}
    ask: "Which model is that: linearizable (for each item), strict-serializable (for transactions), causal or eventual?"
    suggest: linearizable
  - in: general operation
    from: latency response-time latency-budget
    forms: goal at-most request
    quantity: time
    to: requirements.latency
    ask: How long may a request take, and at which percentile?
    suggest: p99 200ms
  - in: general operation
    from: availability avail high-availability uptime sla slo
    forms: goal at-least
    quantity: share
    to: requirements.availability
    values:
      three-nines 3-nines: 99.9%
      four-nines 4-nines: 99.99%
      five-nines 5-nines: 99.999%
      always always-on always-available: [{requirements.on_partition: continue}, 99.999%]
    ask: Which share of the requests must succeed?
    suggest: 99.9%
  - {in: general operation, from: allow-stale stale-reads stale-ok, to: requirements.consistency, values: {true yes ok: eventual, false no: linearizable}, forms: goal}
  - {in: operation, from: must-read-latest read-latest, to: requirements.consistency, values: {true yes: linearizable, false no: note}}
  - {in: general operation, from: staleness freshness stale stale-ok staleness-ok, to: requirements.staleness, ask: "How old may a value be?", unit: s, forms: goal at-most, quantity: time}
  - {in: operation, from: rpo recovery-point data-loss durability, as: any-loss, always: true, values: &any-loss {acceptable tolerable tolerated allowed ok any best-effort: any}, forms: goal}
  - in: general operation
    from: rpo recovery-point data-loss
    forms: goal at-most
    quantity: time
    to: requirements.data_loss
    always: true
    values: {zero 0 0s no-loss no-data-loss zero-data-loss: none}
    ask: &loss How much acknowledged data may a disaster lose, as a time such as 5m, or none?
    unit: s
  - in: general operation
    from: durability durable
    forms: goal kind
    to: requirements.data_loss
    values: {false no none off: note, true yes required durable no-loss no-data-loss zero-loss: {requirements.data_loss: none}}
    ask: *loss
    suggest: none
    confirm: true
  - {in: general operation, from: rto recovery-time, to: requirements.recovery_time, ask: "How long may a recovery take?", unit: s, forms: goal at-most, quantity: time}
  - in: general operation
    from: failover-time failover
    forms: goal at-most
    quantity: time
    to: requirements.recovery_time
    ask: How long may a recovery from a failure take, if that is what it means?
    confirm: true
  - in: general operation
    from: on-partition partition-behavior partition-behaviour during-partition cap cap-preference cap-choice
    forms: goal
    to: requirements.on_partition
    values: &stances
      ap available availability stay-available fail-open accept accept-writes: continue
      cp consistent consistency reject reject-writes refuse-writes fail fail-closed stop halt block wait pause unavailable: refuse
    ask: &partition In a network partition, may requests fail (refuse), or must they go on (continue)?
    suggest: refuse
  - in: general operation
    from: partition-tolerance partition-tolerant partitions prefer preference
    forms: goal
    to: requirements.on_partition
    values: *stances
    ask: *partition
    suggest: refuse
    confirm: true
  - in: general operation
    from: available-during-partition always-accept
    to: requirements.on_partition
    values: {true yes required: continue, false no: note}
  - in: general operation
    from: >-
      fault-tolerance tolerate-failures tolerated-failures failures-tolerated failure-tolerance node-failures faulty-nodes
      fault-tolerance-node-failures fault-tolerance-nodes tolerate-node-failures tolerate survive survives f
    forms: goal kind at-most at-least count
    nouns: node nodes failure failures node-failure node-failures
    to: requirements.tolerate_faults
    values:
      region regional region-failure region-outage regional-outage region-loss single-region-failure: {requirements.survive: region}
      zone az zone-failure az-failure zone-outage az-outage zone-loss single-az-failure single-zone-failure: {requirements.survive: zone}
      loss-of-a-zone loss-of-one-zone loss-of-an-az loss-of-one-az: {requirements.survive: zone}
      loss-of-a-region loss-of-one-region: {requirements.survive: region}
      node server machine node-failure node-crash single-node single-node-failure: {requirements.survive: node}
    ask: How many nodes may fail at the same time?
    suggest: "1"
  - in: general
    from: survive-region-failure survive-region-outage survive-region-loss fault-tolerance-region-failure fault-tolerance-region-failures
    to: requirements.survive
    values: {true yes 1: region, false no 0: note}
  - in: general
    from: survive-zone-failure survive-az-failure survive-zone-outage fault-tolerance-zone-failure fault-tolerance-zone-failures
    to: requirements.survive
    values: {true yes 1: zone, false no 0: note}
  - {in: general, from: byzantine fault-tolerance-byzantine byzantine-fault-tolerance byzantine-faults, to: requirements.byzantine, forms: goal}
  - {in: general, from: fault-model failure-model faults, to: requirements.byzantine, values: {byzantine: "true", crash crash-stop crash-recovery: "false"}}
  - {in: general operation, from: isolation, to: requirements.consistency, forms: goal kind}
  - {in: general operation, from: guarantees session-guarantees, to: requirements.session}
  - in: general operation
    from: transactional transaction atomic acid atomicity
    forms: goal
    to: requirements.atomicity
    values: {true yes required atomic: all-or-nothing, false no: note}
  - in: general operation
    from: delivery delivery-semantics semantics processing
    forms: goal
    to: requirements.exactly_once
    values: {exactly-once effectively-once: "true", at-least-once: {requirements.data_loss: none}}
  - in: general operation
    from: ordering order ordered
    forms: goal
    to: requirements.ordering
    values:
      global total-order global-order: total
      ? >-
        per-customer per-user per-account per-order per-entity per-partition per-conversation per-channel per-room per-device
        per-document per-tenant per-sender per-item by-key key
      : per-key
      fifo strict true: [per-key, total]
    ask: "Which order is that: per-key, causal or total?"
    suggest: per-key
  - {in: general operation, from: no-data-loss zero-data-loss, to: requirements.data_loss, values: {true yes required: none, false no: note}}
  - in: general operation
    from: strong-consistency strongly-consistent linearizable
    forms: goal
    to: requirements.consistency
    values: {true yes required: linearizable, false no: note}
  - {in: general operation, from: eventual-consistency eventually-consistent, to: requirements.consistency, values: {true yes ok: eventual}}
  - in: general operation
    from: exactly-once-delivery exactly-once-processing exactly-once-semantics
    to: requirements.exactly_once
    values: {required: "true"}
  - {in: general operation, from: read-your-writes read-your-own-writes, to: requirements.session, values: {true yes: read-your-writes, false no: note}, forms: goal}
  - {in: general operation, from: monotonic-reads, to: requirements.session, values: {true yes: monotonic-reads, false no: note}, forms: goal}
  - {in: general operation, from: invariants invariant rules constraint, as: statement}
  - {in: general, from: retention data-retention, to: "*.keep_for", forms: goal at-least, quantity: time}
  - in: general operation topology store
    from: conflict-resolution conflicts on-conflict
    to: "*.conflict"
    values: &conflicts {newest-timestamp-wins latest-wins newest-wins latest-timestamp-wins timestamp: last-writer-wins, crdts: merge}

  # Load, team and constraints
  - {in: operation, from: &rate rate qps rps tps throughput min-throughput frequency, to: rate, ask: &peak "What is the peak rate, such as 100/s?", unit: /s, forms: goal peak, quantity: rate}
  - {in: general, from: *rate, to: system.scale.peak_rate, ask: *peak, unit: /s, forms: goal peak, quantity: rate}
  - {in: operation, from: requests-per-day daily-requests, to: per_day}
  - {in: general, from: users, to: system.scale.users, forms: goal count peak}
  - {in: general, from: data-size data-volume dataset-size, to: system.scale.data_size, forms: goal peak, quantity: size}
  - {in: general, from: team-size engineers team-engineers, to: team.engineers, forms: count}
  - {in: team, from: size, to: engineers}
  - {in: general, from: budget monthly-budget, to: constraints.budget, ask: "How many US dollars a month may it cost?", forms: goal at-most}
  - {in: general, from: data-residency residency, to: constraints.residency, ask: "Which regions must the data not leave?", forms: goal}

  # Data
  - in: data
    from: class
    to: class
    values:
      catalog catalogue post posts article articles page pages listing listings: content
      user users profile profiles user-profile credential credentials: identity
      sensor sensor-data timeseries time-series: telemetry
      image images video videos attachment attachments: blob
      billing invoice invoices wallet funds: money
      preference: preferences
      feature-flag feature-flags: configuration
      search-index: search
      event-log: {type: log}
      general generic: other
      account accounts: [identity, money]
      credits position positions: [money, telemetry, other]
      document documents doc file files: [collaborative-document, content, blob]
      flag flags setting settings: [configuration, preferences]
      location locations reading readings: [telemetry, other]
      log event events timeline: [audit-log, telemetry, feed]
      product products: [content, inventory]
      seat seats ticket tickets: [inventory, booking, other]
  - in: data
    from: type
    to: type
    values:
      crdt: {conflict: merge}
      g-counter pn-counter: {type: counter, conflict: merge}
      or-set g-set: {type: set, conflict: merge}
      list array: sequence
      text: [register, sequence]
      append-only stream: log
  - in: data
    from: invariants rules constraint constraints
    to: invariants
    values:
      uniqueness no-duplicates no-double-booking no-double-sell: unique
      no-overdraft no-oversell never-negative not-negative: non-negative
      capacity bounded max-capacity: upper-bound
      conserved conservation sum-conserved zero-sum: sum-preserved
      gapless no-gaps sequential: sequential-id
      increasing monotonically-increasing: monotonic
      foreign-key referential-integrity: referential
      double-entry: balanced
      no-overlap non-overlapping: {class: booking}
      append-only: {type: log}
  - {in: data, from: unique, to: invariants, values: {true yes: unique, false no: note}}
  - {in: data, from: merge conflict resolution on-conflict, to: conflict, values: *conflicts}
  - {in: data, from: crdt, to: conflict, values: {true yes: merge, false no: note}}
  - {in: data, from: retention, to: [keep_for, expires_after], ask: "Must it be kept that long, or is it deleted after that?", quantity: time}
  - {in: data, from: rpo data-loss loss, to: data_loss, values: *any-loss, forms: goal at-most, quantity: time}
  - {in: data, from: shard-key shard-by sharded-by partition-by partitioned-by, to: key}
  - {in: data, from: source derives-from fed-by fed-from, to: derived_from, example: notes}
  - {in: data, from: owned-by service, to: owner, example: api}
  - {in: data, from: database db stored-in storage, to: store, example: db}
  - {in: data operation, from: cache cached-in cached-by caches, as: cache, example: memo}

  # Operations
  - {in: operation, from: type kind access mode action rw, as: kind, forms: kind}
  - {in: operation, from: rw ro read-write, as: flag, values: {rw read-write: read-write, ro: read}}
  - {in: operation, from: method http-method, as: method}
  - {in: operation, from: entity entities data table tables resource resources touches collection, as: items}
  - {in: operation, from: database databases db store stores datastore datastores data-store data-stores storage, as: stores}
  - {in: operation, from: involves uses depends-on components services participants calls, as: parts, always: true}
  - {in: operation, from: entrypoint entry-point handled-by component, as: service, example: api}
  - {in: operation, from: read-from, to: reads_from, always: true, example: follower}
  - {in: topology general, from: reads-from read-from, as: read-source, example: nearest}
  - {in: operation, from: reads read-only readonly reads-from read-from, as: reads, always: true}
  - {in: operation, from: writes writes-to write-to updates, as: writes, always: true}
  - {in: operation, from: steps then flow, as: steps, always: true, example: [writes tags]}
  - {in: operation, from: publishes publish publishes-to enqueues, as: events, part: publishes, always: true, example: Saved}
  - {in: operation, from: consumes consume consumes-from listens-to subscribes-to, as: events, part: consumes, always: true, example: Saved}
  - {in: operation, from: idempotent, as: idempotent, always: true, forms: goal}
  - {in: operation, from: offline offline-support works-offline, as: offline, forms: goal}
  - {in: operation, from: instances, as: instances, example: "2", forms: count}
  - {in: operation topology general, from: lock locks distributed-lock locking lease, as: lock, example: {store: memo, ttl: 30s}}
  - {in: topology general, from: leader-election election, as: lock, part: leader-election, example: {store: memo, ttl: 30s}}
  - {in: operation, from: guard, as: lock-guard, values: {lock distributed-lock mutex lease redis-lock: lock}}
  - in: operation step
    from: guard
    to: guard
    values:
      pessimistic pessimistic-lock pessimistic-locking for-update: row-lock
      conditional-write conditional-update lwt lightweight-transaction: compare-and-set
      unique: unique-index
      check-constraint: constraint
      check: [constraint, none]
      etag versioning version-check: version
      transaction: [serializable, row-lock, none]
      atomic: [compare-and-set, {update: increment}]
      idempotency-key: {idempotency_key: request-id}
  - in: operation
    from: coordinated-by coordination pattern protocol
    to: coordinated_by
    values: {saga: [saga-orchestration, saga-choreography], orchestration orchestrated-saga: saga-orchestration, choreography: saga-choreography}
  - {in: general operation topology, from: clients client-regions, as: clients}
  - {in: step, from: name action, to: do, example: pack}
  - {in: step, from: call, to: calls, example: api}
  - {in: retry-policy, from: tries max-tries, to: attempts}
  - {in: failover, from: mode, to: mode, values: {sentinel patroni election: automatic, human: manual, operator: [manual, automatic]}}
  - {in: failover, from: fencing, to: fencing, values: {fencing-token epoch: token, true: [stonith, token, lease]}}
  - {in: coordination, from: ttl lease-ttl lease-time lease-duration expiry, to: lease.ttl, quantity: time}
  - {in: coordination, from: renew renew-every renew-interval heartbeat, to: lease.renew_every, quantity: time}
  - {in: coordination, from: fencing fencing-token fencing-tokens, to: fencing, values: {true yes fencing-token: token}}
  - {in: coordination, from: store backend type engine provider via using, as: lock-store, always: true, example: memo}

  # Places
  - in: topology general
    from: regions region datacenters datacenter data-centers dcs dc sites locations replica-regions secondary-regions secondary-region secondary
      backup-region dr-region
    forms: count
    as: regions
    always: true
  - {in: topology general, from: primary-region primary leader-region home-region, as: primary}
  - {in: region, from: primary role leader, as: primary, values: {true primary leader: primary, false secondary standby replica backup dr follower: note}}
  - in: topology general region
    from: zones availability-zones azs zones-per-region azs-per-region availability-zones-per-region
    forms: count
    as: zones
    always: true
  - {in: topology general, from: provider cloud cloud-provider, as: cloud, example: aws}
  - {in: topology, from: clock-sync clocks clock time-sync, to: clocks}
  - {in: topology, from: clock-skew clock-offset, to: clocks.max_offset, forms: at-most, quantity: time}
  - in: topology
    from: >-
      latency links latencies inter-dc-latency inter-region-latency cross-region-latency network-latency network-inter-region-latency
      network-cross-region-latency network-links latency-between-regions
    forms: at-most
    quantity: time
    as: links
  - {in: topology, from: rtt round-trip inter-region-rtt cross-region-rtt network-rtt network-inter-region-rtt network-cross-region-rtt, as: round-trip, forms: at-most, quantity: time}
  - {in: topology general, from: connections edges, as: connections}

  # Stores
  - {in: store, from: type kind engine technology image backend product, as: product, always: true}
  - {in: store, from: ttl expiry expires-after, as: ttl, example: 5m}
  - {in: store, from: role, to: role, values: {index: search-index, lock locks: coordination}}
  - {in: store, from: invalidation, to: cache.invalidation}
  - {in: store, from: hit-ratio hit-rate, to: cache.hit_ratio, forms: goal, quantity: share}
  - {in: store, from: retention, setting: retention.ms MessageRetentionPeriod message_retention_duration, example: 7d}
  - {in: store, from: shards shard partitions partition, to: shards, forms: count}
  - {in: store, from: automatic-failover auto-failover, to: failover.mode, values: {true yes: automatic, false no: manual}}
  - {in: &layout topology general region store, from: nodes node servers brokers members cluster-size, as: layout, part: nodes, forms: count}
  - {in: store, from: instances, as: layout, part: nodes, forms: count}
  - {in: *layout, from: nodes-per-region servers-per-region replicas-per-region, as: layout, part: per-region}
  - {in: *layout, from: replicas replication-factor factor rf copies replicas-per-shard replication-replicas replication-n n quorum-n, as: layout, part: copies, always: true, forms: count}
  - {in: *layout, from: read-replicas followers standbys standby secondaries replication-followers, as: layout, part: followers, forms: count}
  - {in: store, from: primary primaries leader leaders master writer, as: layout, part: leader}
  - {in: store, from: regions region zones zone datacenters, as: layout, part: places}
  - {in: *layout, from: read-quorum quorum-read quorum-r r replication-read-quorum replication-r replication-quorum-read, as: layout, part: read}
  - {in: *layout, from: write-quorum quorum-write quorum-w w replication-write-quorum replication-w replication-quorum-write, as: layout, part: write}
  - {in: operation, from: quorum read-quorum write-quorum, as: quorum}
  - in: *layout
    from: replication repl replication-mode replication-strategy replication-type replication-protocol deployment type mode consensus strategy
    as: layout
    part: mode
    always: true
    values:
      active-active multi-leader multi-master multi-primary: multi-leader
      ? leader-follower primary-replica primary-secondary primary-backup primary-standby master-slave master-replica single-leader replica-set
      : leader
      leaderless dynamo dynamo-style: quorum
      async-replication asynchronous-replication: async
      sync-replication synchronous-replication: sync
      raft-consensus: raft
      multi-paxos: paxos
      pbft: bft
      multi-region single-region cluster clustered: note
  - {in: *layout, from: synchronous replication-sync replication-synchronous, as: layout, part: mode, values: {true yes: sync, false no: async}}
  - {in: store, from: global-tables global-table, as: layout, part: mode, values: {true yes: multi-leader}}

  # Services
  - {in: service, from: replicas instances nodes count, to: instances, forms: count}
  - {in: service, from: min-replicas min-instances minimum-replicas minimum-instances, to: instances.min}
  - {in: service, from: max-replicas max-instances maximum-replicas maximum-instances, to: instances.max}
  - {in: service, from: region regions, to: runs_in, example: eu}
  - {in: service, from: third-party, to: external}
  - {in: service, from: calls uses database db store datastore storage cache queue, as: dependencies}
