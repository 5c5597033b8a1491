# Conflicts between the requirements and the topology of a system that has no stores yet. Once it has them, the rules about
# their replicas apply.

- id: too-few-parties
  title: "Too few parties: Byzantine faults need 3f + 1"
  category: requirements-conflict
  severity: high
  threatens: [byzantine, tolerate_faults]
  for: system
  let:
    is_open: &is_open size(system.data) > 0 && system.data.all(d, size(d.stores) == 0)
    parties: &hosts topology.regions.filter(r, !known(r.kind))
    has_parties: &has_parties
      - known(topology.trust) && topology.trust == 'multi-organization'
      - any:
          - known(topology.fault_model) && topology.fault_model == 'byzantine'
          - system.operations.exists(o, known(o.requirements.byzantine) && o.requirements.byzantine)
    counted: system.operations.filter(o, known(o.requirements.tolerate_faults))
    faults: int(max_of(counted.map(o, double(o.requirements.tolerate_faults)) + [1.0]))
    tolerated: (size(parties) - 1) / 3
    recruits: "[['party-2', 'party-3', 'party-4'], ['party-3', 'party-4'], ['party-4']][size(parties) - 1]"
  when: [is_open, has_parties, size(parties) > 0, tolerated < faults]
  message: >-
    Tolerating {faults} dishonest {faults == 1 ? 'party' : 'parties'} takes {3 * faults + 1}. With one party in each region there are
    {size(parties)}, which tolerate {tolerated}. More validators at the same parties do not help.
  why: A party controls all of its validators, and consensus is safe only while the faulty ones hold under a third of the votes.
  instead: Add independent parties, or tolerate fewer faults.
  points: [topology.trust]
  sources: [{cite: pbft99}]
  conflict:
    title: There are too few parties to tolerate that many faults
    between: [topology.regions]
    relaxations:
      - if: tolerated > 0
        to: Tolerate {tolerated}, with one validator for each party.
        favours: correctness
        gives: [tolerate_faults]
        edit: "operations.{counted.filter(o, o.requirements.tolerate_faults > tolerated)}.requirements.tolerate_faults: {tolerated}"
      - if: tolerated == 0 && faults > 1
        to: Recruit {4 - size(parties)} more, and tolerate 1.
        favours: correctness
        gives: [tolerate_faults]
        decision: who runs the other validators
        record: "topology.regions.{recruits}.provider: own; operations.{counted}.requirements.tolerate_faults: 1"
      - to: Recruit {3 * faults + 1 - size(parties)} more, such as auditors or a regulator.
        favours: correctness
        cost: Each new party must run a validator.
        decision: who runs the other validators
        record:
          - if: faults == 1
            say: "topology.regions.{recruits}.provider: own"
          - say: topology.regions
      - to: If all parties would trust one operator, run one database with Raft and a signed audit log.
        favours: correctness
        gives: [byzantine]
        decision: which operator all parties trust
        record: topology.trust; topology.fault_model; requirements.byzantine
  examples:
    caught:
      - topology: {trust: multi-organization, fault_model: byzantine, regions: [a, b, c]}
        data: &deeds {deeds: {}}
        operations: &record {record: {writes: [deeds]}}
      - topology: &four_parties {trust: multi-organization, fault_model: byzantine, regions: [a, b, c, d]}
        requirements: {tolerate_faults: 2}
        data: *deeds
        operations: *record
    allowed:
      - {topology: *four_parties, data: *deeds, operations: *record}
      - {topology: {trust: multi-organization, regions: [a, b]}, data: *deeds, operations: *record}

- id: parties-share-a-fate
  title: "Correlated failure: a third of the parties fail together"
  category: requirements-conflict
  severity: high
  threatens: [survive, tolerate_faults]
  for: system
  let:
    is_open: *is_open
    parties: *hosts
    has_parties: *has_parties
    groups: topology.shared_fate.map(g, parties.filter(r, r.name in g.places)).filter(g, size(g) > 1 && 3 * size(g) >= size(parties))
  when: [is_open, has_parties, size(groups) > 0]
  message: >-
    {names(groups[0])} fail together (`shared_fate`). That leaves {size(parties) - size(groups[0])} validators, and a block needs
    {2 * size(parties) / 3 + 1}.
  why: A ledger stops if a third or more of its votes are unreachable, whatever the cause.
  instead: Move each validator to a site and a provider of its own.
  points: [topology.shared_fate]
  sources: [{cite: pbft99}]
  conflict:
    title: One failure can stop the ledger
    between: [topology.shared_fate]
    relaxations:
      - to: Move each validator to a site and a provider of its own.
        favours: availability
        cost: Each party pays for separate infrastructure.
        decision: where those validators move
        record: "topology.shared_fate: ~"
      - to: Recruit parties until there are {3 * size(groups[0]) + 1}.
        favours: availability
        cost: Each new party must run a validator.
        decision: who runs the other validators
        record: topology.regions
  examples:
    caught:
      - topology: {trust: multi-organization, fault_model: byzantine, regions: [a, b, c, d], shared_fate: &pair [{of: host, places: [a, b]}]}
        data: *deeds
      - topology: {trust: multi-organization, fault_model: byzantine, regions: [a, b, c, d, e, f], shared_fate: *pair}
        data: *deeds
    allowed:
      - {topology: *four_parties, data: *deeds}
      - topology: {trust: multi-organization, fault_model: byzantine, regions: [a, b, c, d, e, f, g], shared_fate: *pair}
        data: *deeds

- id: resident-data-must-survive-its-region
  title: "Residency conflict: data must outlive the only region that may hold it"
  category: requirements-conflict
  severity: high
  threatens: [survive, recovery_time]
  failure: region
  for: system
  let:
    is_open: *is_open
    confined: &confined >-
      system.data.filter(d, size(system.constraints.residency) == 1 ||
      known(d.resident) && d.resident && (d.has_homes || size(d.written_in) == 1))
    users: system.operations.filter(o, known(o.must_survive_region) && o.must_survive_region && o.touches.exists(d, d in confined))
  when: [is_open, size(users) > 0]
  message: >-
    No copy of {names(confined)} may leave its region, so nothing can serve or restore it after that region is lost.
  why: Surviving a region takes a replica in another one.
  instead: Survive only a zone, or permit a second region in each jurisdiction.
  sources: [{cite: klep17, at: "ch. 5"}]
  conflict:
    title: Data that must stay in one region cannot survive its outage
    between: [topology.regions]
    relaxations:
      - to: Survive only the loss of a zone.
        favours: cost
        gives: [survive]
        edit: "operations.{users}.requirements.survive: zone"
      - to: Add a second region in each jurisdiction, and describe each jurisdiction as a spec with `constraints.residency`.
        favours: cost
        cost: You run twice as many regions.
        decision: which other region each jurisdiction permits
        record: topology.regions; constraints.residency
  examples:
    caught:
      - topology: &two_regions {regions: {a: [x, y, z], b: [x, y, z]}}
        requirements: {survive: region}
        data: &resident {deeds: {resident: true, home: per-item, written_in: [a, b]}}
        operations: *record
      - {topology: *two_regions, requirements: {survive: region}, constraints: {residency: [a]}, data: *deeds, operations: *record}
    allowed:
      - {topology: *two_regions, requirements: {survive: zone}, data: *resident, operations: *record}
      - {topology: *two_regions, requirements: {survive: region}, constraints: {residency: [a, b]}, data: *deeds, operations: *record}

- id: failover-needs-three-regions
  title: "Too few regions: a safe automatic failover needs three"
  category: requirements-conflict
  severity: medium
  threatens: [survive, recovery_time]
  failure: region
  for: system
  let:
    is_open: *is_open
    has_parties: *has_parties
    confined: *confined
    hosts: topology.regions.filter(r, !known(r.kind) && (size(system.constraints.residency) == 0 || r.name in system.constraints.residency))
    # An operator needs about 15 min, and an invariant rules out writing in both regions.
    urgent: >-
      system.operations.filter(o, known(o.requirements.survive) && o.requirements.survive == 'region' &&
      known(o.requirements.recovery_time) && o.requirements.recovery_time < duration('15m') &&
      o.writes.exists(d, !(d in confined) && known(d.breaks_if_decided_apart) && d.breaks_if_decided_apart))
    users: >-
      system.operations.filter(o, o in urgent || o.writes.exists(d, !(d in confined) && !d.is_blob) && known(o.must_outlive_region) &&
      o.must_outlive_region && known(o.requirements.recovery_time) && o.requirements.recovery_time < duration('30m'))
  when: [is_open, "!has_parties", size(hosts) == 2, size(users) > 0]
  message: >-
    {names(users)} must fail over to another region, safely and without an operator. With two regions, neither can tell whether the
    other has failed or is cut off, so writes stop until an operator decides.
  why: A majority remains after the loss of any one region only if three regions vote.
  instead: Add a third region or a witness.
  points: [topology.regions]
  sources: [{cite: klep17, at: "ch. 9"}]
  conflict:
    title: Two regions cannot keep a majority
    between: [topology.regions]
    relaxations:
      - if: size(system.constraints.residency) == 0
        to: Add a third region or a witness, and commit to a majority.
        gives: []
        favours: availability
        cost: You run a third site, and each commit waits for another region.
        decision: which third region to use
        record: "topology.regions.third.zones: [a, b, c]"
      - to: Keep two regions, and let writes stop until an operator has fenced one.
        favours: availability
        gives: [recovery_time]
        decision: how long an operator may take
        record: "operations.{users}.requirements.recovery_time: 1h"
      - if: size(urgent) == 0
        to: Replicate asynchronously, and accept that a region outage loses the last writes.
        favours: availability
        gives: [data_loss]
        decision: how much recent data a region outage may lose
        record: "operations.{users}.requirements.data_loss: 1m"
  examples:
    caught:
      - {topology: *two_regions, requirements: &lossless {survive: region, data_loss: none, recovery_time: 20m}, data: *deeds, operations: *record}
      - {topology: {regions: [a, b, c]}, constraints: {residency: [a, b]}, requirements: *lossless, data: *deeds, operations: *record}
      - topology: *two_regions
        requirements: {survive: region, data_loss: 1m, recovery_time: 5m}
        data: {deeds: {invariants: [unique]}}
        operations: *record
    allowed:
      - {topology: {regions: [a, b, c]}, requirements: *lossless, data: *deeds, operations: *record}
      - {topology: *two_regions, requirements: {survive: region, data_loss: 1m}, data: *deeds, operations: *record}
      - {topology: *two_regions, requirements: {survive: region, data_loss: none}, data: *deeds, operations: *record}

- id: offline-write-must-not-be-lost
  title: "RPO and availability conflict: an offline write has one copy"
  category: requirements-conflict
  severity: medium
  threatens: [data_loss]
  for: operation
  let:
    is_open: *is_open
    devices: topology.regions.filter(r, known(r.kind) && r.kind == 'device' && r.name in operation.client_regions)
    unsent: "known(topology.longest_outage) ? topology.longest_outage : duration('24h')"
  when:
    - size(devices) > 0 && operation.is_write && is_open && known(operation.must_go_on) && operation.must_go_on
    - known(operation.requirements.data_loss) && operation.requirements.data_loss == duration('0s')
  message: Until it is synchronized, a change of {operation.name} exists only on one {devices[0].name}, and is lost with it.
  why: A disconnected device cannot reach a second replica.
  instead: Promise durability only from the synchronization on.
  points: [operation.requirements.data_loss]
  sources: [{cite: klep17, at: "ch. 5"}]
  conflict:
    title: An offline change cannot survive the loss of its device
    between: [operation.requirements.data_loss, operation.requirements.on_partition]
    relaxations:
      - to: Accept that a lost device takes its unsent changes with it, and show users which ones are unsent.
        favours: availability
        gives: [data_loss]
        edit: ".requirements.data_loss: {unsent}"
      - to: Require a connection.
        favours: availability
        gives: [on_partition]
        edit: ".requirements.on_partition: refuse"
  examples:
    caught:
      - topology: &phones {regions: {cloud: {}, phone: {kind: device}}}
        requirements: &always {on_partition: continue, data_loss: none}
        data: *deeds
        operations: &on_phone {record: {from: [phone], writes: [deeds]}}
      - {topology: *phones, data: *deeds, operations: {record: {from: [phone], writes: [deeds], requirements: *always}}}
    allowed:
      - {topology: *phones, requirements: {on_partition: continue}, data: *deeds, operations: *on_phone}
      - {topology: *phones, requirements: {data_loss: none}, data: *deeds, operations: *on_phone}

- id: isolated-replica-has-the-only-copy
  title: "RPO and availability conflict: an isolated replica has one copy"
  category: requirements-conflict
  severity: medium
  threatens: [data_loss]
  for: operation
  let:
    is_open: *is_open
  when:
    # With several regions, a partition separates regions, and each can have several replicas.
    - system.region_count <= 1 && topology.regions.all(r, !known(r.kind))
    - operation.is_write && is_open && known(operation.must_go_on) && operation.must_go_on
    - known(operation.requirements.data_loss) && operation.requirements.data_loss == duration('0s')
    # Such an operation already conflicts with `on_partition`.
    - "!operation.needs_agreement"
  message: >-
    {operation.name} must stay available on an isolated replica, and lose no write if that replica is lost. No system can
    do both.
  why: An isolated replica cannot reach a second one before it acknowledges a write.
  instead: Reject writes on the side without a majority, or allow the loss of the writes that an isolated replica accepts.
  points: [operation.requirements.on_partition, operation.requirements.data_loss]
  sources: [{cite: klep17, at: "ch. 5"}]
  conflict:
    title: "{operation.name} cannot continue on an isolated replica without risking its writes"
    between: [operation.requirements.data_loss, operation.requirements.on_partition]
    relaxations:
      - to: Reject {operation.name} requests on the side without a majority.
        favours: durability
        stance: cp
        gives: [on_partition]
        edit: ".requirements.on_partition: refuse"
      - to: Accept that an isolated replica's writes are lost if it fails before the partition heals.
        favours: availability
        stance: ap
        gives: [data_loss]
        decision: how much recent data the loss of an isolated replica may lose
        record: ".requirements.data_loss: 1h"
  examples:
    caught:
      - {topology: &one_region {regions: {eu: [a, b, c]}}, requirements: *always, data: *deeds, operations: &in_cloud {record: {writes: [deeds]}}}
      - {topology: *one_region, data: *deeds, operations: {record: {writes: [deeds], requirements: *always}}}
    allowed:
      - {topology: *one_region, requirements: {on_partition: continue, data_loss: 1m}, data: *deeds, operations: *in_cloud}
      - {topology: {regions: [eu, us]}, requirements: *always, data: *deeds, operations: *in_cloud}

- id: atomic-with-third-parties
  title: "Atomicity conflict: no transaction includes a third party"
  category: requirements-conflict
  severity: medium
  threatens: [atomicity]
  for: operation
  let:
    is_open: *is_open
    outsiders: operation.effect_calls.filter(c, c.external && !(c.name in operation.optional))
  when:
    - known(operation.requirements.atomicity) && operation.requirements.atomicity == 'all-or-nothing'
    - "operation.is_short_form && size(outsiders) > (operation.is_write ? 0 : 1) && is_open"
  message: No transaction of {operation.name} can include {names(outsiders)}, so others can see a part of its effects.
  why: A third party commits each call by itself, and takes no part in a two-phase commit.
  instead: Complete or compensate the effects eventually.
  points: [operation.requirements.atomicity]
  sources: [{cite: helland07}]
  conflict:
    title: An all-or-nothing transaction cannot include a third party
    between: [operation.requirements.atomicity]
    relaxations:
      - to: Complete or compensate every effect eventually.
        favours: correctness
        gives: [atomicity]
        edit: ".requirements.atomicity: eventual"
      - to: Make the call after the commit, if the operation can do without it.
        favours: correctness
        cost: The call can fail after the commit has succeeded.
        decision: whether {operation.name} may succeed without {names(outsiders)}
        record: ".optional: [{outsiders}]"
  examples:
    caught:
      - services: &notaries {notary: {external: true}, bank: {external: true}}
        requirements: &atomic {atomicity: all-or-nothing}
        data: *deeds
        operations: &notarize {record: {calls: [notary], writes: [deeds]}}
      - {services: *notaries, requirements: *atomic, data: *deeds, operations: {record: {calls: [notary, bank]}}}
    allowed:
      - {services: *notaries, requirements: {atomicity: eventual}, data: *deeds, operations: *notarize}
      - {requirements: *atomic, data: *deeds, operations: *record}

- id: agreement-while-cut-off
  title: "Availability conflict: a commit needs votes from across the partition"
  category: requirements-conflict
  severity: high
  threatens: [on_partition]
  for: operation
  let:
    is_open: *is_open
    spans_services: &spans_services >-
      known(operation.requirements.atomicity) && operation.requirements.atomicity == 'all-or-nothing' && operation.is_short_form &&
      size(operation.effect_calls.filter(c, !(c.name in operation.optional))) > (operation.is_write ? 0 : 1) &&
      !operation.effect_calls.exists(c, known(c.external) && c.external)
    needs_votes: &needs_votes >-
      spans_services || operation.has_effects && (known(operation.requirements.byzantine) && operation.requirements.byzantine ||
      known(topology.fault_model) && topology.fault_model == 'byzantine')
  when:
    - known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue'
    - is_open && needs_votes && (!operation.is_write || !operation.needs.coordination)
  message:
    - if: spans_services
      say: "{operation.name} must stay available in a partition, but commits only if {names(operation.effect_calls)} all agree."
    - say: "{operation.name} must stay available in a partition, but commits only if more than two thirds of the validators agree."
  why: At most one side of a partition can collect those votes.
  instead: Reject the requests that cannot reach enough voters.
  points: [operation.requirements.on_partition]
  sources: [{cite: gl02}]
  conflict:
    title: "{operation.name} cannot commit on both sides of a partition"
    between: [operation.requirements.on_partition]
    relaxations:
      - to: Reject the requests that cannot reach enough voters.
        favours: correctness
        stance: cp
        gives: [on_partition]
        edit: ".requirements.on_partition: refuse"
      - to: Queue each request as `pending`, and commit it when the partition heals.
        favours: availability
        cost: A pending request can be rejected later.
        decision: whether clients can handle a pending response
        record: ".requirements.on_partition: refuse"
  examples:
    caught:
      - services: &owners {left: {}, right: {}}
        data: *deeds
        operations: {record: {calls: [left, right], requirements: {atomicity: all-or-nothing, on_partition: continue}}}
      - {requirements: {byzantine: true, on_partition: continue}, data: {notes: {}}, operations: &note {note: {writes: [notes]}}}
    allowed:
      - services: *owners
        data: *deeds
        operations: {record: {calls: [left, right], requirements: {atomicity: eventual, on_partition: continue}}}
      - {requirements: {byzantine: true, on_partition: refuse}, data: {notes: {}}, operations: *note}

- id: agreement-too-slow
  title: "Latency conflict: a commit needs votes from another region"
  category: requirements-conflict
  severity: high
  threatens: [latency]
  for: operation
  let:
    is_new: &is_new system.data.all(d, size(d.stores) == 0) || known(system.stage) && system.stage == 'greenfield'
    spans_services: *spans_services
    needs_votes: *needs_votes
    target: operation.requirements.latency[operation.latency_percentile]
    trips: topology.links.filter(l, known(l.rtt) && size(distinct(l.regions)) > 1 && l.regions.all(r, r in operation.client_regions))
  when:
    - known(operation.requirements.latency) && is_new && needs_votes && (!operation.is_write || !operation.needs.coordination)
    - trips.exists(l, l.rtt > target)
  message: >-
    {operation.name} must respond within {target} in {names(operation.client_regions)}, which are up to {system.largest_rtt}
    apart, and needs the votes of the same nodes from each of them.
  why: Those nodes cannot be near every client, so some requests wait for a round trip between regions.
  instead: Relax the latency SLO, or serve the operation in one region.
  points: [operation.requirements.latency]
  sources: [{cite: abadi12}]
  conflict:
    title: "{operation.name} cannot collect its votes within its latency SLO"
    between: [operation.requirements.latency]
    relaxations:
      - to: Relax the SLO to allow for the round trips.
        favours: correctness
        gives: [latency]
        edit: ".requirements.latency.{operation.latency_percentile}: {target + times(system.largest_rtt, 6.0)}"
      - to: Serve {operation.name} in one region.
        favours: latency
        cost: Remote clients are slower, and depend on that region.
        decision: which region that is
        record: .from
  examples:
    caught:
      - topology: &apart {regions: [a, b], links: [{between: [a, b], rtt: 100ms}]}
        requirements: {byzantine: true, latency: {p99: 50ms}}
        data: {notes: {}}
        operations: &note-anywhere {note: {from: [a, b], writes: [notes]}}
      - topology: *apart
        services: *owners
        data: *deeds
        operations: {record: {from: [a, b], calls: [left, right], requirements: {atomicity: all-or-nothing, latency: {p99: 50ms}}}}
    allowed:
      - {topology: *apart, requirements: {byzantine: true, latency: {p99: 1s}}, data: {notes: {}}, operations: *note-anywhere}
      - {topology: *apart, requirements: {latency: {p99: 50ms}}, data: {notes: {}}, operations: *note-anywhere}

- id: current-read-too-far
  title: "Latency conflict: a current read must reach a distant leader"
  category: requirements-conflict
  severity: high
  threatens: [latency]
  for: operation
  let:
    is_new: *is_new
    target_of_read: operation.requirements.latency[operation.latency_percentile]
  when:
    - is_new && !operation.is_write && size(operation.calls) == 0 && !known(operation.requirements.staleness)
    - operation.needs_latest || known(operation.reads_from) && operation.reads_from == 'leader'
    - "'latency' in operation.gaps && size(operation.client_regions) > 1 && operation.latency_cause_kind in ['store', 'network']"
    - operation.reads.exists(d, !d.has_homes && d.stores.exists(s, !known(s.per) && !s.multi_writer))
    - "!known(operation.floor) || operation.floor == duration('0s') || operation.floor > target_of_read"
  message: >-
    {operation.name} must return the latest write within {target_of_read}, but one leader cannot be that close to its
    clients in {names(operation.client_regions)}.
  why: A replica can answer alone only if every write waits for it.
  instead: Let each region hold a read lease, allow stale reads, or give each row a home region.
  points: [operation.requirements.latency]
  sources: [{cite: abadi12}]
  conflict:
    title: "{operation.name} cannot read one leader within its latency SLO"
    between: [operation.requirements.latency]
    explains: [slower-than-the-target]
    relaxations:
      - to: Give a replica in each region a read lease, so that it answers {operation.name} alone.
        favours: correctness
        cost: Every write waits for all regions, and for a lease to expire if one is cut off.
        decision: which store offers read leases
        record: .reads_from
      - to: Read the nearest replica, within a staleness bound.
        favours: latency
        gives: [consistency]
        cost: A read can miss the latest writes.
        decision: how old a value may be
        record: .requirements.staleness
      - to: Give each row a home region, near the clients that use it.
        favours: latency
        cost: A request for another region's row is as slow as before.
        decision: how a row's home is chosen
        record: "data.{operation.reads}.home: per-item"
  examples:
    caught:
      - system: &greenfield_bank {name: bank, stage: greenfield}
        topology: &continents {regions: {us: {}, eu: {}, asia: {}}}
        stores: &global_group {db: {product: sql, replicas: [us, eu, asia], replication: raft}}
        data: &balances {accounts: {store: db, class: money}}
        operations:
          balance: {from: [us, eu], reads: accounts, requirements: {consistency: linearizable, latency: {p99: 20ms}}}
      - system: *greenfield_bank
        topology: {regions: {us: {}, eu: {}, asia: {}}, links: [{between: [us, eu], rtt: 80ms}, {between: [us, asia], rtt: 150ms}, {between: [eu, asia], rtt: 200ms}]}
        stores: *global_group
        data: *balances
        operations:
          balance: {from: [us, asia], reads: accounts, requirements: {consistency: linearizable, latency: {p99: 100ms}}}
    allowed:
      - system: *greenfield_bank
        topology: *continents
        stores: *global_group
        data: *balances
        operations:
          balance: {from: [us, eu], reads: accounts, requirements: {consistency: linearizable, latency: {p99: 1s}}}
      - system: *greenfield_bank
        topology: *continents
        stores: *global_group
        data: *balances
        operations:
          balance: {from: [us, eu], reads: accounts, reads_from: nearest, requirements: {staleness: 1m, latency: {p99: 20ms}}}

- id: validators-share-a-domain
  title: "Too few failure domains: one of them holds a third of the validators"
  category: requirements-conflict
  severity: high
  threatens: [survive]
  for: operation
  let:
    is_new: *is_new
    level: operation.requirements.survive
    zoned: topology.regions.filter(r, size(r.zones) > 1)
    domains: >-
      level == 'region' || size(zoned) == 0 ? size(topology.regions) :
      size(zoned) == 1 ? size(topology.regions) - 1 + size(zoned[0].zones) : 4
  when:
    - known(operation.requirements.byzantine) && operation.requirements.byzantine && operation.is_write
    - known(operation.requirements.survive) && level in ['zone', 'region'] && is_new && domains in [2, 3]
    - "!known(topology.trust) || topology.trust == 'single-organization'"
  message: >-
    {operation.name} must tolerate a lying node and survive the loss of a zone or region. There are fewer than four of those,
    so one holds at least a third of the validators.
  why: A Byzantine quorum is more than two thirds, so it takes four failure domains to survive the loss of one.
  instead: Add failure domains until there are four.
  points: [operation.requirements.survive, operation.requirements.byzantine]
  sources: [{cite: pbft99}]
  conflict:
    title: "{operation.name} needs four failure domains"
    between: [operation.requirements.survive, operation.requirements.byzantine]
    relaxations:
      - to: Add failure domains until there are four.
        favours: availability
        cost: You run more sites.
        decision: where the other validators run
        record: topology.regions
      - to: Survive only the loss of a node.
        favours: cost
        gives: [survive]
        edit: ".requirements.survive: node"
  examples:
    caught:
      - topology: {regions: {a: {zones: [x, y, z]}}}
        requirements: &sturdy {byzantine: true, survive: zone}
        data: {notes: {}}
        operations: *note
      - {topology: {regions: [a, b, c]}, requirements: {byzantine: true, survive: region}, data: {notes: {}}, operations: *note}
    allowed:
      - {topology: {regions: {a: {zones: [w, x, y, z]}}}, requirements: *sturdy, data: {notes: {}}, operations: *note}
      - {topology: {regions: {a: {zones: [x, y, z]}}}, requirements: {survive: zone}, data: {notes: {}}, operations: *note}

- id: no-loss-without-a-scope
  title: "RPO conflict: a local commit is lost with its region"
  category: requirements-conflict
  severity: medium
  threatens: [data_loss]
  for: operation
  let:
    is_open: *is_open
    is_local: >-
      known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue' ||
      known(operation.requirements.latency) && operation.requirements.latency[operation.latency_percentile] < system.largest_rtt
  when:
    - known(operation.requirements.data_loss) && operation.requirements.data_loss == duration('0s')
    - is_open && operation.is_write && !known(operation.requirements.survive) && !operation.needs.coordination
    - size(operation.client_regions.filter(r, topology.regions.exists(t, t.name == r && !known(t.kind)))) > 1 && is_local
  message: >-
    {operation.name} must commit without waiting for another region, and lose no data. The spec does not say in which
    failures, and the loss of a region would lose its latest writes.
  why: A write that has not left its region cannot outlast that region.
  instead: State the largest failure in which no data may be lost.
  points: [operation.requirements.data_loss]
  sources: [{cite: abadi12}]
  conflict:
    title: "{operation.name} can keep its writes through the loss of a zone, but not of a region"
    between: [operation.requirements.data_loss]
    relaxations:
      - to: Lose no data in a zone outage, and accept losing the latest writes in a region outage.
        favours: availability
        cost: A region outage loses acknowledged writes.
        edit: ".requirements.survive: zone"
      - to: Make each write wait for a second region, which rules out local commits.
        favours: durability
        cost: Each write takes a cross-region round trip.
        decision: which of its other requirements to give up
        record: ".requirements.survive: region"
  examples:
    caught:
      - {topology: *apart, requirements: {data_loss: none, on_partition: continue}, data: {notes: {}}, operations: *note-anywhere}
      - {topology: *apart, requirements: {data_loss: none, latency: {p99: 50ms}}, data: {notes: {}}, operations: *note-anywhere}
    allowed:
      - {topology: *apart, requirements: {data_loss: none}, data: {notes: {}}, operations: *note-anywhere}
      - topology: *apart
        requirements: {data_loss: none, on_partition: continue, survive: zone}
        data: {notes: {}}
        operations: *note-anywhere
