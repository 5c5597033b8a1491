# The words of drafts, which `dsdesign init --from` rewrites into specs. Every list is a text of words in kebab case.
# List a word only if it has one meaning. The rewriter asks about the others.

# The questions of `dsdesign init -o FILE`, by the key of a draft that takes the answer.
opening:
  name: {ask: "What is the system called?", suggest: My system}
  operations: {ask: "What are its main operations? Separate them with commas.", suggest: "place-order, view-order"}
  regions: {ask: "In which regions does it run?", suggest: main}
  zones_per_region: {ask: "How many zones does each region have?", suggest: "3"}
  consistency: {ask: "Which consistency does it need: linearizable, strict-serializable, causal or eventual?", suggest: linearizable}
  on_partition: {ask: "In a network partition, may requests fail (refuse), or must they go on (continue)?", suggest: refuse}
  survive: {ask: "Which failure must it survive: node, zone or region?", suggest: zone}
  latency_p99: {ask: "How long may a request take, at p99?", suggest: 500ms}

# Top-level keys whose contents are top-level too.
wrappers: system spec metadata service app application project design architecture meta info
# Top-level keys that stand for a section.
sections:
  operations: operations ops endpoints api apis actions commands use-cases workloads flows methods
  topology: topology infrastructure deployment
  stores: stores store databases database db datastores datastore data-stores data-store storage
  caches: caches cache
  brokers: queues queue brokers broker message-queue message-broker messaging streams
  services: services components microservices
  data: data entities data-model tables collections models
homes:
  requirements: non-functional-requirements nfr nfrs slos slas goals guarantees needs

# Keys that only group others, and words that add nothing to a key.
groups: >-
  requirements disaster-recovery dr recovery performance reliability resilience scale scalability load traffic workload
  cloud capacity slo slos sla non-functional functional targets guarantees
filler: >-
  max maximum min minimum target targets slo sla required requirement default level model expected peak desired bound
  limit objective acceptable allowed num number of count total requests request guarantee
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
  read: read reads query queries read-only readonly scan lookup stream subscribe watch
  write: write writes command commands mutation insert create update upsert
  append: append
  increment: increment counter
  read-write: read-write readwrite rw read-modify-write rmw cas compare-and-swap compare-and-set
  delete: delete
methods: {read: get head, write: put patch, delete: delete}
verbs:
  read: get read list view show fetch find search query browse check lookup load download open status report login validate look watch
  write: put set write create add post send submit place upload save insert record register publish append ingest
  read-write: update edit change reserve book claim transfer increment acquire assign cancel confirm
  delete: delete remove
transactions: transaction transactional txn
clouds: {aws: aws amazon, gcp: gcp google google-cloud, azure: azure microsoft-azure}

# Words that make a description a requirement, and words that suggest an invariant.
demands: must never always cannot unique
invariants:
  unique: unique sold-twice booked-twice double-booking double-booked double-book duplicate-names spent-twice
  non-negative: negative overdraft overdrawn oversell oversold overselling below-zero

# in       The parts of a draft in which the keys have this meaning. `general` is outside any named entry.
# from     The keys, without filler, unit, percentile and side. Nested keys are joined.
# to       The key of the spec, from the same entry. `*.KEY` is a key of data items, for which the rewriter asks.
# as       The code that reads the value, if no single key takes it.
# values   Written values, and what they stand for: a value, a map of requirements, or `note` for nothing.
# ask      The question if the value is not valid, with its `suggest`ion, or with the `unit` to suggest for a number.
# confirm  Whether to ask even if it is valid.
# always   Whether the meaning also holds if the format has the key.
keys:
  - {in: general operation store service data region, from: description desc summary purpose overview, as: description, always: true}
  - in: general operation topology store service data region
    from: owner owners author version api-version tags labels notes note comment id
    as: note
  - {in: general, from: kind type domain read-write-ratio, as: note}
  - {in: operation, from: path url route endpoint input inputs output outputs params parameters args returns, as: note}
  - {in: service, from: type kind language port image framework, as: note}
  - {in: store, from: name, as: note}
  - {in: data, from: fields schema attributes columns, as: note}
  - {in: general, from: name system system-name service-name app-name title service app application project, to: system.name, always: true}

  # Requirements
  - in: general operation
    from: consistency
    to: requirements.consistency
    ask: "Which model is that: linearizable (for each item), strict-serializable (for transactions), causal or eventual?"
    suggest: linearizable
  - in: general operation
    from: latency response-time latency-budget
    to: requirements.latency
    ask: How long may a request take, and at which percentile?
    suggest: p99 200ms
  - in: general operation
    from: availability high-availability uptime sla slo
    to: requirements.availability
    values: {three-nines 3-nines: 99.9%, four-nines 4-nines: 99.99%, five-nines 5-nines: 99.999%}
    ask: Which share of the requests must succeed?
    suggest: 99.9%
  - {in: general operation, from: staleness freshness stale stale-ok, to: requirements.staleness, ask: "How old may a value be?", unit: s}
  - in: general operation
    from: rpo recovery-point data-loss
    to: requirements.data_loss
    always: true
    values: {zero 0 0s: none}
    ask: &loss How much acknowledged data may a disaster lose, as a time such as 5m, or none?
    unit: s
  - in: general operation
    from: durability durable
    to: requirements.data_loss
    values: {false no none off: note}
    ask: *loss
    suggest: none
    confirm: true
  - {in: general operation, from: rto recovery-time, to: requirements.recovery_time, ask: "How long may a recovery take?", unit: s}
  - in: general operation
    from: failover-time failover
    to: requirements.recovery_time
    ask: How long may a recovery from a failure take, if that is what it means?
    confirm: true
  - in: general operation
    from: on-partition partition-behavior partition-behaviour during-partition cap cap-preference cap-choice
    to: requirements.on_partition
    values: &stances
      ap available availability stay-available fail-open: continue
      cp consistent consistency reject reject-writes fail fail-closed: refuse
    ask: &partition In a network partition, may requests fail (refuse), or must they go on (continue)?
    suggest: refuse
  - in: general operation
    from: partition-tolerance partition-tolerant prefer preference
    to: requirements.on_partition
    values: *stances
    ask: *partition
    suggest: refuse
    confirm: true
  - in: general operation
    from: available-during-partition
    to: requirements.on_partition
    values: {true yes required: continue, false no: note}
  - in: general
    from: >-
      fault-tolerance tolerate-failures tolerated-failures failures-tolerated failure-tolerance node-failures faulty-nodes
      fault-tolerance-node-failures fault-tolerance-nodes tolerate-node-failures tolerate survive
    to: requirements.tolerate_faults
    values:
      region region-failure region-outage regional-outage region-loss single-region-failure: {survive: region}
      zone az zone-failure az-failure zone-outage az-outage single-az-failure single-zone-failure: {survive: zone}
      node node-failure single-node single-node-failure: {survive: node}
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
  - {in: general, from: byzantine fault-tolerance-byzantine byzantine-fault-tolerance byzantine-faults, to: requirements.byzantine}
  - {in: general, from: fault-model failure-model, to: requirements.byzantine, values: {byzantine: "true", crash crash-stop crash-recovery: "false"}}
  - {in: general operation, from: guarantees session-guarantees, to: requirements.session}
  - in: general operation
    from: transactional atomic acid atomicity
    to: requirements.atomicity
    values: {true yes required: all-or-nothing, false no: note}
  - in: general operation
    from: delivery delivery-semantics semantics processing
    to: requirements.exactly_once
    values: {exactly-once effectively-once: "true"}
  - in: general operation
    from: ordering order
    to: requirements.ordering
    values: {global total-order: total}
    ask: "Which order is that: per-key, causal or total?"
    suggest: per-key
  - {in: general operation, from: read-your-writes, to: requirements.session, values: {true yes: {session: [read-your-writes]}, false no: note}}
  - {in: general operation data, from: invariants invariant rules constraint, as: statement}
  - {in: general, from: retention data-retention, to: "*.keep_for"}
  - {in: general operation, from: conflict-resolution conflicts on-conflict, to: "*.conflict"}
  - {in: data, from: retention, to: keep_for}

  # Load, team and constraints
  - {in: operation, from: &rate rate qps rps tps throughput frequency volume, to: rate, ask: &peak "What is the peak rate, such as 100/s?", unit: /s}
  - {in: general, from: *rate, to: system.scale.peak_rate, ask: *peak, unit: /s}
  - {in: general, from: users, to: system.scale.users}
  - {in: general, from: data-size data-volume dataset-size, to: system.scale.data_size}
  - {in: general, from: team-size engineers team-engineers, to: team.engineers}
  - {in: general, from: budget monthly-budget, to: constraints.budget, ask: "How many US dollars a month may it cost?"}
  - {in: general, from: data-residency residency, to: constraints.residency, ask: "Which regions must the data not leave?"}

  # Operations
  - {in: operation, from: type kind access mode, as: kind}
  - {in: operation, from: method http-method, as: method}
  - {in: operation, from: entity entities data table tables resource resources touches collection, as: items}
  - {in: operation, from: database db store datastore storage, as: stores}
  - {in: operation, from: reads read-only readonly, as: reads, always: true}
  - {in: operation, from: writes, as: writes, always: true}
  - {in: operation, from: idempotent, as: idempotent, always: true}
  - {in: operation, from: offline offline-support works-offline, as: offline}
  - {in: general operation topology, from: clients client-regions, as: clients}
  - {in: store, from: type kind engine technology, as: product}

  # Places
  - in: topology general
    from: regions region datacenters datacenter data-centers dcs dc sites locations replica-regions secondary-regions secondary-region secondary
      backup-region dr-region
    as: regions
    always: true
  - {in: topology general, from: primary-region primary leader-region home-region, as: primary}
  - {in: region, from: primary role leader, as: primary, values: {true primary leader: primary, false secondary standby replica backup dr follower: note}}
  - in: topology general region
    from: zones availability-zones azs zones-per-region azs-per-region availability-zones-per-region
    as: zones
    always: true
  - {in: topology general, from: provider cloud cloud-provider, as: cloud}
  - {in: topology, from: clock-sync clocks clock time-sync, to: clocks}
  - in: topology
    from: >-
      latency links latencies inter-region-latency cross-region-latency network-latency network-inter-region-latency
      network-cross-region-latency network-links latency-between-regions
    as: links
  - {in: topology, from: rtt round-trip inter-region-rtt cross-region-rtt network-rtt network-inter-region-rtt network-cross-region-rtt, as: round-trip}
  - in: topology general region store
    from: >-
      nodes nodes-per-region servers replicas replicas-per-region replication replication-factor replication-mode
      servers-per-region replicas-per-shard read-replicas cluster-size deployment type mode
    as: layout
    values: {active-active multi-leader multi-master multi-primary: every-region}

  # Components
  - {in: service, from: replicas nodes count, to: instances}
  - {in: service, from: region regions, to: runs_in}
