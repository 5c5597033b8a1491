# The number and placement of replicas and voters, and the failures that make them unavailable.

- id: quorum-lost-with-one-zone
  title: "Quorum loss: one zone outage blocks writes"
  category: quorum-shared-domain
  severity: high
  for: store
  let:
    may_lie: store.replication == 'bft'
    needs_extra_votes: "!may_lie && known(store.write_quorum) && store.write_quorum > store.majority"
    needed: "may_lie || needs_extra_votes ? store.write_quorum : store.majority"
    counted_in_a_region: >-
      store.voters - store.largest_zone_voters >= needed &&
      (store.region_count > 1 || store.data_copies == store.voters)
    has_spare_nodes: store.data_copies < store.voters
    # In this case, moving or adding nodes within the two zones does not help.
    has_two_zones: store.zone_count == 2 && store.is_consensus && !may_lie && !counted_in_a_region && !has_spare_nodes
    fullest_zone: >-
      store.zones.filter(z, store.replicas.exists(r, r.place == z &&
      sum(store.replicas.filter(x, x.place == z && !(known(x.role) && x.role == 'learner')).map(x,
      known(x.count) ? double(x.count) : 1.0)) == double(store.largest_zone_voters)))
    concerned: store.writers.filter(o, known(o.must_survive_zone) && o.must_survive_zone)
  when:
    - store.is_original && store.spans_zones
    - store.writers.exists(o, o.must_survive_zone)
    - store.is_consensus || store.replication == 'quorum'
    - store.zone_loss_stops
  message:
    - if: has_two_zones && size(fullest_zone) > 0
      say: >-
        {names(concerned)} cannot write if {fullest_zone[0]} fails. With only two zones, there is always one whose loss
        breaks the quorum, regardless of the number of voters.
    - if: needs_extra_votes && !counted_in_a_region
      say: >-
        A write to {store.name} needs {store.write_quorum} of its {store.voters} voters, and a zone outage leaves fewer.
        {names(concerned)} must survive a zone outage.
    - if: counted_in_a_region
      say: >-
        {store.name} needs a quorum within one region, and no region has a spare node. {names(concerned)} must survive a
        zone outage but cannot write in a region that has lost a zone.
    - if: has_spare_nodes
      say: >-
        One zone can hold so many of an item's {store.data_copies} replicas in {store.name} that the item cannot be
        written without that zone. {names(concerned)} must survive a zone outage.
    - say: >-
        {store.name} has {store.largest_zone_voters} of its {store.voters} voters in one zone. {names(concerned)} must
        survive a zone outage but cannot write without that zone.
  why:
    - if: counted_in_a_region
      say: A region-local quorum needs a spare node in that region. Nodes in other regions do not count.
    - if: has_spare_nodes
      say: >-
        {store.write_quorum} of {store.data_copies} replicas must respond, so the remaining zones must hold at least
        that many.
    - if: has_two_zones
      say: >-
        {needed} of {store.voters} voters must respond, and with two zones, one always holds at least half of them.
        Adding voters does not change that.
    - say: "{needed} of {store.voters} voters must respond, so the remaining zones must hold at least that many."
  instead:
    - if: needs_extra_votes && store.voters - store.largest_zone_voters >= store.majority && !counted_in_a_region
      say: Lower the write quorum of {store.name} to a majority, and raise the read quorum so that the two still overlap.
      edit:
        - if: known(store.guarantees.quorum.write)
          say: ".guarantees.quorum.write: {store.data_copies / 2 + 1}; .guarantees.quorum.read: {store.data_copies / 2 + 1}"
        - if: "'write_consistency' in store.settings"
          say: ".settings.write_consistency: QUORUM; .settings.read_consistency: QUORUM"
        - if: "'w' in store.settings"
          say: ".settings.w: majority"
      fact: which settings control the quorums of {store.name}
      record: .settings
    - if: has_two_zones && store.voters > 3
      say: >-
        Move one of the {store.voters} voters of {store.name} to a third zone. Adding members to the existing two zones
        does not help. If there is no third zone, run two clusters or accept the outage. If you accept it, keep
        snapshots elsewhere and test the restore.
    - if: has_two_zones
      say: >-
        Put one {store.name} voter in a third zone, so that each of the three zones has one. If there is no third zone,
        run two clusters, or accept the outage, keep snapshots elsewhere and test the restore.
    - if: counted_in_a_region
      say: >-
        Add a node in an additional zone to each region that accepts writes. Alternatively, use a quorum across all
        regions, which adds a cross-region round trip to every write.
    - if: has_spare_nodes
      say: >-
        Keep {store.data_copies + 1 - store.data_copies % 2} replicas of each item across at least three zones, with at
        most {store.data_copies / 2} per zone. Configure {store.name} with the zone of each node.
      decision: which zones hold the replicas of each item
      record: .replicas; .settings
    - if: may_lie
      say: Spread the voters across more zones, with at most {store.tolerated} per zone.
    - say: >-
        Spread an odd number of voters across at least three zones, with fewer than half in any one zone: 1 + 1 + 1 for
        three voters, or 2 + 2 + 1 for five.
    - if: store.is_consensus && !may_lie && !counted_in_a_region && !has_spare_nodes && !has_two_zones && !needs_extra_votes
      also: If {store.name} supports witnesses, which vote but store no data, a witness is enough for the third zone.
  decision: &which_zones which zones host {store.name}
  record: &three_zones
    - if: >-
        store.region_count == 1 && store.nodes <= 3 && store.witnesses == 0 && size(topology.regions.filter(r, r.name in
        store.regions)[0].zones) > 2
      say: >-
        .replicas: [{[0, 1, 2].map(i, store.regions[0] + '/' + topology.regions.filter(r, r.name in
        store.regions)[0].zones[i])}]
    - if: >-
        store.region_count == 1 && store.nodes <= 3 && store.witnesses == 0 && size(topology.regions.filter(r, r.name in
        store.regions)[0].zones) == 2
      say: >-
        topology.regions.{store.regions[0]}.zones: [{topology.regions.filter(r, r.name in store.regions)[0].zones},
        third]; .replicas: [{(topology.regions.filter(r, r.name in store.regions)[0].zones + ['third']).map(z,
        store.regions[0] + '/' + z)}]
    - say: .replicas
  points: [store.replicas]
  sources: [{cite: lamport01}, {cite: zk-admin}, {cite: paris86}]
  counterexample: zone-outage
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: QUORUM}, replicas: [r/a, r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/a, r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/a, r/b, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, {place: r/c, role: witness}]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}

- id: witness-beside-a-copy
  title: "Quorum loss: the witness shares a site with a replica"
  category: quorum-shared-domain
  severity: high
  for: store
  let:
    witnesses: store.replicas.filter(w, known(w.role) && w.role == 'witness')
    with_copy: >-
      witnesses.filter(w, store.replicas.exists(r, r.place == w.place && !(known(r.role) && r.role in ['witness',
      'learner'])))
    other_sites: store.zones.filter(z, !with_copy.exists(w, w.place == z))
    # Covered by `quorum-lost-with-one-zone` or `quorum-lost-with-one-region`.
    is_told_already: >-
      (store.is_consensus || store.replication == 'quorum') &&
      store.writers.exists(o, known(o.must_survive_zone) && o.must_survive_zone)
  when:
    - store.is_original && store.zone_count == 2
    - size(with_copy) > 0 && size(other_sites) == 1
    - store.fails_over == 'majority'
    - none: is_told_already
  harm: An outage of {with_copy[0].place} can take down {store.name}.
  message: >-
    If {with_copy[0].place} fails, the {store.name} witness fails with it. {other_sites[0]} then has no majority and
    cannot take over.
  why: A witness gives the surviving site a majority, but only if the witness survives too.
  instead: >-
    Move the witness to a third site that both sites can reach independently. It stores no data, so a small machine is
    enough.
  decision: which third site hosts the witness
  record: .replicas
  points: [store.replicas]
  sources: [{cite: paris86}, {cite: lamport01}]
  counterexample: zone-outage
  examples:
    caught:
      - {topology: {regions: {north: {}, south: {}}}, stores: {calls: {product: custom, guarantees: {replication: sync, flush: each-write, fails_over: majority}, replicas: [north, south, {place: north, role: witness}], failover: {mode: automatic}}}, data: {call: {store: calls}}, operations: {open-call: {writes: [call]}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {calls: {product: custom, guarantees: {replication: sync, flush: each-write, fails_over: majority}, replicas: [{place: r/a, role: leader}, {place: r/b, role: standby}, {place: r/b, role: witness}], failover: {mode: automatic}}}, data: {call: {store: calls}}, operations: {open-call: {writes: [call]}}}
    allowed:
      - {topology: {regions: {north: {}, south: {}, hill: {}}}, stores: {calls: {product: custom, guarantees: {replication: sync, flush: each-write, fails_over: majority}, replicas: [north, south, {place: hill, role: witness}], failover: {mode: automatic}}}, data: {call: {store: calls}}, operations: {open-call: {writes: [call]}}}
      - {topology: {regions: {r: {zones: [a]}}}, stores: {calls: {product: custom, guarantees: {replication: sync, flush: each-write, fails_over: majority}, replicas: [r/a, r/a, {place: r/a, role: witness}], failover: {mode: automatic}}}, data: {call: {store: calls}}, operations: {open-call: {writes: [call]}}}

- id: needed-quorum-lost-with-one-zone
  title: "Quorum loss: one zone outage stops the operations that depend on a store"
  category: quorum-shared-domain
  severity: high
  for: store
  let:
    stopped: store.quorum_users.filter(o, known(o.must_survive_zone) && o.must_survive_zone)
  when:
    - store.spans_zones && store.is_consensus && store.zone_loss_stops
    - store.users_must_survive_zone
    - "!store.writes_must_survive_zone"
  message:
    - if: size(store.needed_by) > 0
      say: >-
        {names(store.needed_by)} {pick(store.needed_by, 'depends', 'depend')} on {store.name}, which has
        {store.largest_zone_voters} of its {store.voters} voters in one zone and no quorum without that zone.
    - say: >-
        {store.name} has {store.largest_zone_voters} of its {store.voters} voters in one zone, and no quorum without that
        zone.
    - also: "{names(stopped)} must survive a zone outage, but {pick(stopped, 'needs', 'need')} that quorum."
  why: >-
    {store.majority} of {store.voters} voters must respond. Even a store with well-distributed replicas stops if it
    depends on a quorum that is lost. A failover manager that cannot renew its leader key there demotes the leader.
  instead: Run three {store.name} voters in separate zones, or five voters with at most two per zone.
  decision: *which_zones
  record: *three_zones
  points: [store.replicas]
  sources: [{cite: lamport01}, {cite: zk-admin}, {cite: patroni-fs}]
  counterexample: zone-outage
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: etcd, role: coordination, replicas: [r/a, r/a, r/b, r/b, r/b]}, orders: {product: postgresql, failover: {mode: automatic, fencing: lease}, replicas: [r/a, r/b, r/c], depends_on: [names]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: zookeeper, role: coordination, replicas: [r/a, r/a, r/b]}, orders: {product: postgresql, failover: {mode: automatic, fencing: lease}, replicas: [r/a, r/b, r/c], depends_on: [names]}}, data: {order: {store: orders}}, operations: {show-order: {reads: [order], reads_from: leader, requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, orders: {product: postgresql, replicas: [r/a, r/b, r/c], depends_on: [names]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: etcd, role: coordination, replicas: [r/a, r/a, r/b, r/b, r/b]}, orders: {product: postgresql, replicas: [r/a, r/b, r/c], depends_on: [names]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: etcd, role: coordination, replicas: [r/a, r/a, r/b, r/b, r/b]}, orders: {product: postgresql, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: etcd, role: coordination, replicas: [r/a, r/a, r/b, r/b, r/b]}, orders: {product: postgresql, replicas: [r/a, r/b, r/c], depends_on: [names]}}, data: {order: {store: orders}}, operations: {show-order: {reads: [order], reads_from: follower, requirements: {survive: zone}}}}

- id: acknowledging-copies-in-one-zone
  title: Zone outage leaves too few synchronous replicas
  category: quorum-shared-domain
  severity: high
  for: store
  let:
    all_must_answer: >-
      store.write_quorum == store.data_copies && known(store.refuses_when_short) && store.refuses_when_short
    left_without_a_zone: store.data_copies - store.copies_in_one_zone
    concerned: store.writers.filter(o, known(o.must_survive_zone) && o.must_survive_zone)
  when:
    - store.is_original && store.nodes > 2 && store.spans_zones
    - store.writers.exists(o, o.must_survive_zone)
    - store.replication == 'sync' && !store.falls_back && !all_must_answer
    # A witness lets either node of a pair continue without the other.
    - store.known_product || store.data_copies > 2 || !known(store.fails_over) || store.fails_over != 'majority'
    - store.data_copies > 1 && store.write_quorum > 1 && left_without_a_zone < store.write_quorum
  message:
    - if: store.data_copies < store.voters
      say: >-
        A write to {store.name} needs at least {store.write_quorum} replicas, and for some items, one zone holds
        {store.copies_in_one_zone} of the {store.data_copies}. {names(concerned)} must survive a zone outage but cannot
        write those items without that zone.
    - say: >-
        A write to {store.name} needs at least {store.write_quorum} replicas, and one zone holds
        {store.copies_in_one_zone}
        of the {store.data_copies}. {names(concerned)} must survive a zone outage but cannot write without that zone.
  why: >-
    A synchronous write needs the configured number of replicas, not just a leader. If too few replicas remain, writes
    are rejected or block until the zone recovers or an operator lowers that number.
  instead: >-
    Put {store.write_quorum + 1} replicas in {store.write_quorum + 1} different zones, so that {store.write_quorum}
    remain if any one zone fails.
  decision: *which_zones
  record: *three_zones
  except: This is acceptable if {store.name} needs to accept writes only while every zone is up.
  points: [store.replicas]
  sources: [{cite: kafka-topic}, {cite: pg-conf}]
  counterexample: zone-outage
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, role: broker, settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}, replicas: [r/a, r/a, r/b]}}, operations: {take: {publishes: {Taken: {to: log, via: event-sourcing}}, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, role: broker, settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}, replicas: [r/a, r/a, r/a, r/b, r/b, r/b]}}, operations: {take: {publishes: {Taken: {to: log, via: event-sourcing}}, requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, role: broker, settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}, replicas: [r/a, r/b, r/c]}}, operations: {take: {publishes: {Taken: {to: log, via: event-sourcing}}, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, role: broker, settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}, replicas: [r/a, r/a, r/b]}}, operations: {take: {publishes: {Taken: {to: log, via: event-sourcing}}, requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, role: broker, settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}, replicas: [r/a, r/a, r/b, r/b, r/c, r/c]}}, operations: {take: {publishes: {Taken: {to: log, via: event-sourcing}}, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {log: {product: kafka, role: broker, settings: {acks: all, min.insync.replicas: 3, replication.factor: 3}, replicas: [r/a, r/b, r/c]}}, operations: {take: {publishes: {Taken: {to: log, via: event-sourcing}}, requirements: {survive: zone}}}}

- id: quorum-lost-with-one-region
  title: "Quorum loss: one region outage blocks writes"
  category: quorum-shared-domain
  severity: high
  failure: region
  for: store
  let:
    users: store.quorum_users.filter(o, known(o.must_survive_region) && o.must_survive_region)
    concerned: store.writers.filter(o, known(o.must_survive_region) && o.must_survive_region)
  when:
    - store.is_original && store.region_count > 1
    - store.quorum_users.exists(o, o.must_survive_region)
    - store.is_consensus || store.replication == 'quorum'
    - store.region_loss_stops
    # An operator promotes the replicas that do not vote.
    - none: known(store.failover.region_mode) && store.failover.region_mode == 'manual' && store.voters < store.nodes
  harm: A single region outage can block all writes to {store.name}.
  message:
    - if: store.splits_itself && store.region_count > 2
      say: "{store.name} runs in {store.region_count} regions but keeps each item's voting replicas in one of them."
    - if: store.splits_itself
      say: "{store.name} runs in only two regions, so one of them always holds at least half of an item's voting replicas."
    - say: "{store.name} has {store.largest_region_voters} of its {store.voters} voting nodes in one region."
    - if: size(concerned) > 0
      also: "{names(concerned)} must survive a region outage but cannot write without that region."
    - if: size(concerned) == 0
      also: "{names(users)} must survive a region outage but {pick(users, 'depends', 'depend')} on its quorum."
    - if: size(concerned) == 0 && size(store.needed_by) > 0
      also: "{names(store.needed_by)} {pick(store.needed_by, 'has', 'have')} it as a direct dependency."
  why:
    - if: store.region_count == 2
      say: >-
        With two regions, one always holds at least half of the voters, so losing that region always breaks the quorum.
    - say: The voters that remain after a region outage must still be a majority of all voters.
  instead:
    - if: store.splits_itself && store.region_count > 2
      say: >-
        Configure {store.name} to survive a region failure, with enough nodes for five replicas of each item (2 + 2 +
        1).
    - if: store.splits_itself
      say: Spread {store.name} across three regions, with five replicas of each item (2 + 2 + 1).
    - if: store.region_count == 2 && system.region_count == 2
      say: >-
        Put one {store.name} voter in a third region. Adding voters to the existing two regions does not help. Keep
        fewer than half of the voters in any one region.
    - say: Spread the {store.name} voters across three regions, with fewer than half in any one region.
    - also: Alternatively, specify that operators handle a region outage manually, and how long that takes.
  decision: which three regions hold the voters of {store.name}
  record:
    - if: store.splits_itself
      say: .replicas; .settings
    - say: topology.regions; .replicas
  points: [store.replicas]
  sources: [{cite: lamport01}, {cite: crdb-surv}]
  counterexample: region-outage
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: etcd, replicas: [east/a, east/b, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, north: {zones: [a]}}}, stores: {orders: {product: zookeeper, replicas: [east/a, east/b, east/b, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: region}}}}
      # A failover manager whose key store has lost quorum cannot promote a standby.
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a]}}}, stores: {keys: {product: etcd, role: coordination, replicas: [east/a, east/b, west/a]}, orders: {product: patroni, replicas: [east/a, east/b, west/a], depends_on: [keys]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: region}}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, north: {zones: [a]}}}, stores: {orders: {product: etcd, replicas: [east/a, east/b, west/a, west/b, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: etcd, replicas: [east/a, east/b, west/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a]}, north: {zones: [a]}}}, stores: {keys: {product: etcd, role: coordination, replicas: [east/a, west/a, north/a]}, orders: {product: patroni, replicas: [east/a, east/b, west/a], depends_on: [keys]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: region}}}}

- id: all-copies-in-one-zone
  title: "Single failure domain: all replicas are in one zone"
  category: quorum-shared-domain
  severity: high
  for: store
  let: {concerned: "store.operations.filter(o, known(o.must_survive_zone) && o.must_survive_zone)"}
  when:
    - store.role in ['source-of-truth', 'broker', 'blob'] && store.nodes > 1
    - store.stands_in_one_zone
    - store.operations.exists(o, o.must_survive_zone)
  harm: A disaster at one site can destroy all data in {store.name}.
  message: >-
    All {store.nodes} {store.name} nodes are in {store.zones[0]}. If that zone fails, every replica is lost, but
    {names(concerned)} must survive a zone outage.
  why: Replicas at one site share its power, cooling, network and building, so they fail together.
  instead: >-
    Spread the replicas across at least three zones, or across two with a witness in a third. Commits then wait for a
    cross-zone round trip.
  decision: *which_zones
  record: *three_zones
  points: [store.replicas]
  sources: [{cite: fdb-conf}, {cite: awsstatic}]
  counterexample: zone-outage
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/a, r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/a]}}, data: {order: {store: orders}}, operations: {read-order: {reads: [order], requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/a]}}, data: {order: {store: orders}}, operations: {read-order: {reads: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {hot: {product: redis, role: cache, replicas: [r/a, r/a]}}, data: {page: {store: hot}}, operations: {read-page: {reads: [page], requirements: {survive: zone}}}}

- id: copies-and-backups-in-one-place
  title: "No off-site backup: replicas and backups share one zone"
  category: quorum-shared-domain
  severity: high
  for: store
  let:
    places: store.backups.at
    concerned: store.operations.filter(o, known(o.requirements.survive) && o.requirements.survive == 'zone')
    other_regions: >-
      topology.regions.filter(r, !known(r.kind) && !(r.name in store.all_regions) && !topology.shared_fate.exists(g,
      g.places.exists(p, (p + '/').startsWith(r.name + '/'))))
    may_use_another: >-
      size(other_regions) > 0 && size(system.constraints.residency) == 0 && !store.data.exists(d, known(d.resident) &&
      d.resident)
  when:
    - store.role in ['source-of-truth', 'blob'] && store.stands_in_one_zone
    - size(places) > 0 && places.all(p, p in store.zones)
    - store.operations.exists(o, o.requirements.survive == 'zone')
  harm: A disaster at one site can destroy all data in {store.name}, including its backups.
  message: >-
    {store.name} and all its backups are in {store.zones[0]}. A disaster there destroys the data permanently, but
    {names(concerned)} must survive the loss of a zone.
  why: >-
    A backup protects only against events that do not affect its own location. Fire, flooding and power failures can
    take out a whole building.
  instead:
    - if: size(system.constraints.residency) > 0
      say: >-
        Keep one backup at another site or with another provider within {names(system.constraints.residency)},
        inaccessible to the accounts that run {store.name}. Test a restore from it every quarter.
    - say: >-
        Keep one backup in another region or with another provider, inaccessible to the accounts that run {store.name}.
        Test a restore from it every quarter.
  edit:
    - if: may_use_another
      say: ".backups.at: [{store.backups.at + [other_regions[0].name]}]; .backups.isolated: true"
  decision: which other site keeps the backups of {store.name}
  record:
    - if: size(system.constraints.residency) > 0
      say: .backups.at
    - say: "topology.regions.offsite.zones: [a]; .backups.at: [{store.backups.at + ['offsite']}]; .backups.isolated: true"
  points: [store.backups.at, store.backups]
  sources: [{cite: sre16, at: ch. 26}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a], backups: {every: 24h, at: [r/a]}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: custom, replicas: [east/b], guarantees: {replication: none}, backups: {every: 1h, at: [east/b]}}}, data: {order: {store: orders}}, operations: {read-order: {reads: [order], requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a], backups: {every: 24h, at: [r/b]}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a], backups: {every: 24h, at: [r/a]}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}

- id: one-region-while-a-region-must-be-survived
  title: Single-region store cannot survive a region outage
  category: quorum-shared-domain
  severity: high
  failure: region
  for: store
  let:
    # `service-rests-on-one-region` covers a store in the `depends_on` of a service.
    users: >-
      store.operations + store.quorum_users.filter(o, !store.operations.exists(x, x.name == o.name) &&
      !(known(o.service) && store.name in o.service.single_site_dependencies))
    concerned: >-
      users.filter(o, known(o.must_survive_region) && o.must_survive_region &&
      !o.publishes.exists(p, p.to.name == store.name && known(p.is_sent_again) && p.is_sent_again))
  when:
    - store.is_original && store.nodes > 0 && store.region_loss_loses_all
    - none: topology.regions.exists(r, known(r.kind) && r.kind == 'device' && r.name in store.all_regions)
    # A store with `per: region` is in each of its regions, and the others continue.
    - size(store.all_regions) == 1 && !(store.role == 'broker' && known(store.per) && store.per == 'region')
    - >-
      users.exists(o, o.must_survive_region &&
      !o.publishes.exists(p, p.to.name == store.name && p.is_sent_again))
  harm: An outage of {store.regions[0]} takes down {store.name} and everything that depends on it.
  message: All {store.name} replicas are in {store.regions[0]}, but {names(concerned)} must survive a region outage.
  why: >-
    No protocol that runs within one region can survive the loss of that region. The data must already be replicated
    elsewhere.
  instead: >-
    Keep a replica of {store.name} in another region, and test running without {store.regions[0]}. An asynchronous
    replica loses seconds of writes and must be promoted. With voters in three regions, no data is lost, but each commit
    waits for a cross-region round trip.
  decision: which other region hosts {store.name}
  record: .replicas; .failover
  points: [store.replicas]
  sources: [{cite: crdb-surv}, {cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: postgresql, replicas: [east/a, east/b]}}, data: {order: {store: orders}}, operations: {read-order: {reads: [order], requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a]}}}, stores: {calls: {product: rabbitmq, role: broker, replicas: [east/a, east/b, east/c]}}, services: {worker: {runs_in: [east, west]}}, operations: {take: {service: worker, consumes: {Called: {from: calls, delivery: at-least-once}}, requirements: {survive: region}}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a]}}}, stores: {calls: {product: rabbitmq, role: broker, replicas: [east/a, east/b, east/c]}}, services: {shop: {runs_in: [east, west]}}, operations: {call: {service: shop, publishes: {Called: {to: calls, via: outbox}}, requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: postgresql, replicas: [east/a, west/a]}}, data: {order: {store: orders}}, operations: {read-order: {reads: [order], requirements: {survive: region}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}

- id: loss-to-survive-without-places
  title: Replica placement not specified for a zone or region outage
  category: quorum-shared-domain
  severity: medium
  for: operation
  let:
    loss: operation.requirements.survive
    must_agree: operation.needs.durability || operation.needs.coordination
  when:
    - system.region_count == 0 && size(operation.touches) > 0
    - loss in ['zone', 'region']
  harm: A single {loss} outage can take down {operation.name}.
  message: >-
    {operation.name} must survive a {loss} outage, but the spec omits where {names(operation.touches)}
    {pick(operation.touches, 'is', 'are')} stored.
  why: >-
    Data stored in one location is lost with that location, whatever the product. Decide on replica placement first.
  instead:
    - if: must_agree
      say: >-
        Keep voting replicas in three {loss}s. If one fails, the other two have every acknowledged write and stay
        available. Each write then waits for a round trip to the nearest other {loss}.
    - say: Keep a replica in a second {loss}, and specify how clients are redirected to it.
    - if: must_agree && known(operation.requirements.latency['p99'])
      also: That round trip must fit within {operation.requirements.latency['p99']}.
  fact: which regions and zones the stores run in
  record:
    - if: size(operation.stores) > 0
      say: topology.regions; stores.{operation.stores}.replicas
    - say: topology.regions
  points: [operation.requirements.survive]
  sources: [{cite: crdb-surv}, {cite: awsstatic}]
  examples:
    caught:
      - {data: {seat: {class: booking}}, operations: {buy: {writes: [seat], requirements: {survive: region, latency: {p99: 200ms}}}}}
      - {stores: {db: {product: postgresql}}, data: {page: {store: db}}, operations: {view: {reads: [page], requirements: {survive: zone}}}}
    allowed:
      - {data: {seat: {class: booking}}, operations: {buy: {writes: [seat], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {db: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {seat: {store: db, class: booking}}, operations: {buy: {writes: [seat], requirements: {survive: zone}}}}

- id: zones-share-a-fate
  title: "Correlated failure: some zones share a failure domain"
  category: quorum-shared-domain
  severity: high
  for: store
  let:
    stopped: >-
      store.operations.filter(o, known(o.must_survive_zone) && o.must_survive_zone &&
      known(o.single_points) && intersects(o.single_points, store.shared_fate_stops))
  when:
    - store.is_original && store.shares_a_fate_in_part
    - store.operations.exists(o, o.must_survive_zone && intersects(o.single_points, store.shared_fate_stops))
  harm: A single fault can take down several zones and block writes to {store.name}.
  message: >-
    {store.name} runs in {store.zone_count} zones, but enough of them can fail together to block its writes
    ({store.shared_fate_stops[0]}). {names(stopped)} {pick(stopped, 'assumes', 'assume')} that zones fail one at a time.
  why: Zones that share a building, power feed or switch are one failure domain, whatever they are called.
  instead: >-
    Move replicas so that a quorum remains when these zones fail together. Ask the provider which zones are fully
    independent.
  fact: which locations are independent of {store.shared_fate_stops[0]}
  record: .replicas
  points: [store.replicas]
  sources: [{cite: awsstatic}, {cite: sre16}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: one building, places: [r/a, r/b]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power yard, places: [r/b, r/c]}]}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: quorum, quorum: {read: 2, write: 2, replicas: 3}, fails_over: majority}}}, data: {order: {store: orders}}, operations: {read-order: {reads: [order], requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power yard, places: [r/b, r/c]}]}, stores: {files: {product: custom, role: blob, replicas: [r/a, r/b, r/c], guarantees: {reads: linearizable, writes: linearizable, replication: sync, quorum: {read: 1, write: 3, replicas: 3}, fails_over: any-replica}}}, data: {file: {store: files}}, operations: {read-file: {reads: [file], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c, d]}}, shared_fate: [{of: one building, places: [r/a, r/b]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/c, r/d]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: one building, places: [r/a]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: the region's control plane, places: [r]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c, d]}}, shared_fate: [{of: power, places: [r/a, r/b]}]}, stores: {orders: {product: postgresql, replicas: [r/a, r/c, r/d], failover: {mode: manual}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}

- id: all-zones-share-a-fate
  title: "Correlated failure: one cause takes down every zone"
  category: quorum-shared-domain
  severity: medium
  for: store
  let:
    named_zones_fail_together: >-
      topology.shared_fate.exists(g, g.of in store.shared_fate_stops && g.places.all(p, p.contains('/')))
    expects_more: >-
      store.operations.exists(o, o.requirements.availability >= 0.9999 || o.must_survive_region ||
      o.must_survive_zone && named_zones_fail_together)
  when:
    - store.is_original && store.zone_count > 1
    - size(store.shared_fate_stops) > 0 && size(store.partial_fates) == 0
    - expects_more
  harm: A single fault can take down {store.name} in every zone.
  message: >-
    {store.name} runs in {store.zone_count} zones, but one cause can take them all down: {store.shared_fate_stops[0]}.
    The zones therefore do not provide the availability required by {names(store.operations)}.
  why: An availability estimate that assumes independent zones is invalid if all the zones share a cause of failure.
  instead: >-
    Place a majority of the replicas outside the shared failure domain. Alternatively, account for the shared cause in
    the availability target, and specify how long such an outage may last.
  fact: which locations are independent of {store.shared_fate_stops[0]}
  record: .replicas
  points: [store.replicas]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: pair of switches, places: [r/a, r/b, r/c]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {availability: 99.99%}}}}
      - {topology: {regions: {r: {zones: [a, b]}}, shared_fate: [{of: heat of the outside air, places: [r/a, r/b]}]}, stores: {records: {product: custom, replicas: [r/a, r/b]}}, data: {record: {store: records}}, operations: {look-up: {reads: [record], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: control plane, places: [r]}]}, stores: {orders: {product: zookeeper, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {read-order: {reads: [order], requirements: {availability: 99.995%}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: pair of switches, places: [r/a, r/b, r/c]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {availability: 99.95%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: pair of switches, places: [r/c]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {availability: 99.99%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: the region's control plane, places: [r]}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}

- id: two-voters-without-a-tie-breaker
  title: "Split brain: two nodes with no tiebreaker"
  category: even-voters
  severity: high
  for: store
  when:
    - store.is_original && store.voters == 2
    - store.automatic_failover && store.fails_over == 'any-replica'
    - store.watched_by.exists(d, d.on_suspect == 'failover' && !d.quorum_of_observers)
  harm: A network fault can leave {store.name} with two leaders.
  message: >-
    The two {store.name} nodes monitor each other, and each takes over when it loses contact with the other. If only the
    network between them fails, both can become leader.
  why: >-
    With two voters, neither side of a network partition has a majority, and neither can know that it should step down.
    Powering off the other node is a race that both can win, and it requires a path that still works when the network
    between them is down.
  instead: >-
    Add a third voter in a third failure domain. A witness is enough. Require two of three votes for a takeover. Send
    fencing commands over a dedicated network.
  decision: which third failure domain hosts the witness
  record: >-
    failure_detection.{store.watched_by.filter(d, known(d.on_suspect) && d.on_suspect == 'failover')}.observers: 3;
    failure_detection.{store.watched_by.filter(d, known(d.on_suspect) && d.on_suspect == 'failover')}.quorum_of_observers:
    true
  points: [store.replicas]
  sources: [{cite: paris86}, {cite: lamport01}]
  counterexample: both-take-over
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {files: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: any-replica}, failover: {mode: automatic, timeout: 20s, fencing: stonith}}}, data: {file: {store: files}}, operations: {write-file: {writes: [file]}}, failure_detection: {pair: {watches: files, method: heartbeat, interval: 2s, missed: 10, on_suspect: failover, observers: 1, quorum_of_observers: false}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], settings: {synchronous_standby_names: b}, failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {pair: {watches: orders, method: heartbeat, interval: 1s, missed: 5, on_suspect: failover, quorum_of_observers: false}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], settings: {synchronous_standby_names: b}, failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {three: {watches: orders, method: heartbeat, interval: 1s, missed: 5, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {files: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: manual}, failover: {mode: manual}}}, data: {file: {store: files}}, operations: {write-file: {writes: [file]}}, failure_detection: {pair: {watches: files, method: heartbeat, interval: 2s, missed: 10, on_suspect: alert, observers: 1, quorum_of_observers: false}}}

- id: two-voters-need-both
  title: "Quorum loss: with two voters, any failure blocks writes"
  category: even-voters
  severity: medium
  for: store
  when:
    - store.replication in ['raft', 'paxos'] && store.is_placed_by_zone
    - store.voters == 2 && store.data_copies == 2
  harm: The failure of either voter makes {store.name} unavailable for writes.
  message: "{store.name} has two voters and needs both for a majority, so losing either one blocks writes."
  why: Two voters are less available than one, because a failure of either stops both.
  instead: >-
    Add a third voter in another failure domain. If {store.name} supports witnesses, which vote but store no data, a
    witness is enough.
  decision: where the third voter of {store.name} runs
  record: *three_zones
  points: [store.replicas]
  sources: [{cite: lamport01}, {cite: zk-admin}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, {place: r/c, role: witness}]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, {place: r/b, role: learner}]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}

- id: even-number-of-voters
  title: Even number of voters
  category: even-voters
  severity: low
  for: store
  when:
    - store.is_placed_by_zone && store.decides_by_plain_majority
    - store.voters >= 4 && store.voters % 2 == 0
    - none:
        - store.may_meet_liars
        - store.zone_loss_stops && store.users_must_survive_zone
  message: >-
    {store.name} tolerates no more failures with {store.voters} voters than with {store.voters - 1}, and each write
    waits for one more voter.
  why: The extra voter increases the quorum size but not the number of failures tolerated.
  instead: >-
    Remove one voter from the zone that has the most. Alternatively, add one in another failure domain: {store.voters +
    1} voters tolerate {store.voters / 2} failures.
  decision: which voter to remove, or where to add one
  record: .replicas
  points: [store.replicas]
  sources: [{cite: lamport01}, {cite: zk-admin}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c, r/d]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: zookeeper, replicas: [{place: r/a, count: 2}, {place: r/b, count: 2}, {place: r/c, count: 2}]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c, {place: r/d, role: learner}]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {orders: {product: cockroachdb, replicas: [r/a, r/b, r/c, r/d]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c, d]}}, fault_model: byzantine}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c, r/d]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [{place: r/a, count: 2}, {place: r/b, count: 2}, {place: r/c, count: 2}], guarantees: {replication: quorum, quorum: {read: 3, write: 4, replicas: 6}}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}

- id: voters-in-two-domains
  title: "Quorum loss: voters span only two zones"
  category: quorum-shared-domain
  severity: medium
  for: store
  let:
    waits_for_a_majority:
      - store.role == 'broker' && store.replication == 'sync' && store.voters == 3
      - known(store.write_quorum) && store.write_quorum == 2 && store.data_copies == 3
  when:
    - any: ["store.replication in ['raft', 'paxos']", waits_for_a_majority]
    - store.voters >= 3
    - store.zone_count == 2 && (store.is_placed_by_zone || waits_for_a_majority)
    - "!store.writes_must_survive_zone && !store.users_must_survive_zone"
    # Covered by `voters-outnumber-failure-domains`.
    - none: >-
        store.is_consensus && store.quorum_users.exists(o, known(o.requirements.survive)) &&
        topology.regions.exists(r, known(r.kind) && r.kind == 'site' && store.all_regions == [r.name])
  message: >-
    {store.name} has {store.largest_zone_voters} of its {store.voters} nodes in one of its two zones, so all writes stop
    if that zone fails.
  why: With two zones, one always holds at least half of the voters.
  instead: >-
    Move one node to a third zone. As long as every zone has fewer than half of the nodes, a majority survives any
    single zone outage.
  edit:
    - if: >-
        store.region_count == 1 && store.nodes == 3 && store.witnesses == 0 && size(topology.regions.filter(r, r.name in
        store.regions)[0].zones) > 2
      say: >-
        .replicas: [{distinct(store.replicas.map(r, r.place))}, {topology.regions.filter(r, r.name in
        store.regions)[0].zones.map(z, store.regions[0] + '/' + z).filter(z, !(z in store.zones))[0]}]
  decision: which third zone hosts {store.name}
  record: *three_zones
  points: [store.replicas]
  sources: [{cite: zk-admin}]
  examples:
    caught:
      - topology: {regions: {east: {}, west: {}}}
        stores: {log: {product: kafka, settings: {acks: all, min.insync.replicas: 2, replication.factor: 3}, replicas: [east, east, west]}}
        operations: {send: {publishes: {Sent: {to: log}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: zookeeper, replicas: [r/a, r/a, r/b, r/b, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}

- id: fewer-replicas-than-faults-need
  title: Too few replicas for the required fault tolerance
  category: too-few-replicas
  severity: high
  for: store
  threatens: [tolerate_faults]
  let:
    demanding: >-
      store.quorum_users.filter(o, known(o.requirements.tolerate_faults) &&
      o.requirements.tolerate_faults > store.tolerated)
  when:
    - store.is_original && store.nodes > 1 && store.is_placed_by_zone
    - "!(store.replication in ['none', 'bft'])"
    - store.fails_over in ['majority', 'any-replica']
    - size(demanding) > 0
  message: >-
    {names(demanding)} must tolerate more failures than {store.name} can. With {store.data_copies} replicas of each
    item, the number of failures that it tolerates is {store.tolerated}.
  why:
    - if: store.replication == 'async'
      say: In this configuration, any surviving node can take over, so tolerating f crashes requires f + 1 nodes.
    - say: >-
        To stay available after f crashes, a majority protocol needs 2f + 1 voters. A quorum system needs f spare
        replicas in addition to its larger quorum.
  instead:
    - if: store.replication == 'async'
      say: Keep {store.tolerated + 2} replicas to tolerate {store.tolerated + 1} failures.
    - if: store.replication == 'sync'
      say: >-
        Keep {store.write_quorum + store.tolerated + 1} replicas of each item to tolerate {store.tolerated + 1}
        failures.
    - say: Keep {2 * store.tolerated + 3} replicas of each item to tolerate {store.tolerated + 1} failures.
    - also: >-
        Put each replica in a separate failure domain. Alternatively, lower the number of faults to tolerate in the
        spec.
  decision: where the additional replicas of {store.name} run
  record: .replicas; .settings
  points: [store.replicas, store.settings]
  sources: [{cite: lamport01}, {cite: gifford79}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {tolerate_faults: 2}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: cassandra, settings: {replication_factor: 3, write_consistency: QUORUM, read_consistency: QUORUM}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {tolerate_faults: 2}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c, r/d, r/e]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {tolerate_faults: 2}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {tolerate_faults: 1}}}}

- id: too-few-validators
  title: Too few voters for Byzantine fault tolerance
  category: too-few-replicas
  severity: high
  for: store
  threatens: [byzantine, consistency, tolerate_faults, survive]
  let:
    faults: (store.voters - 1) / 3
    more_than_one: >-
      store.quorum_users.exists(o, known(o.requirements.tolerate_faults) && o.requirements.tolerate_faults > 1)
    demanding: >-
      store.quorum_users.filter(o, known(o.requirements.tolerate_faults) &&
      o.requirements.tolerate_faults > faults)
  when:
    - store.replication == 'bft' && store.voters > 0 && !store.keeps_elsewhere
    - store.voters < 4 || size(demanding) > 0
  harm:
    - if: store.voters < 4
      say: One faulty or malicious voter can halt {store.name} for all users.
    - say: "{store.name} can go down in a failure that it should tolerate."
  message:
    - if: store.voters < 4
      say: >-
        {store.name} runs a Byzantine fault-tolerant protocol with {store.voters} voters, too few to tolerate even one
        faulty voter. Every voter is needed for a quorum, so any one of them can halt the store.
    - say: >-
        {store.name} has {store.voters} voters, of which at most {faults} may be faulty. {names(demanding)} must
        tolerate more faulty voters than that.
  why: >-
    A quorum must be reachable with f voters unresponsive, and any two quorums must still overlap in an honest voter.
    Under partial synchrony, that requires 3f + 1 voters and quorums of 2f + 1. With fewer, f faulty voters can block
    every decision.
  instead:
    - if: store.voters < 4 && store.nodes >= 4 && !more_than_one
      say: >-
        Give all {store.nodes} nodes of {store.name} a vote, including the current non-voting nodes. Four voters
        tolerate one faulty node, and seven tolerate two. Give each voter less than a third of the voting power.
      edit:
        - if: size(store.replicas) == store.nodes
          say: ".replicas: [{store.replicas.map(r, r.place)}]"
      decision: which independent parties run the voters
      record: .replicas
    - say: Run at least four voters to tolerate one faulty voter, or seven to tolerate two.
    - also: Have an independent party run each voter, so that voters do not fail or misbehave together.
  decision: which independent parties run the voters
  record: .replicas
  points: [store.replicas]
  sources: [{cite: pbft99}, {cite: comet}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {ledger: {product: cometbft, replicas: [r/a, r/b, r/c]}}, data: {entry: {store: ledger}}, operations: {settle: {writes: [entry]}}}
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {ledger: {product: cometbft, replicas: [r/a, r/b, r/c, r/d, r/e]}}, data: {entry: {store: ledger}}, operations: {settle: {writes: [entry], requirements: {tolerate_faults: 2}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c, d, e]}}}, stores: {ledger: {product: cometbft, replicas: [r/a, r/b, r/c, r/d]}}, data: {entry: {store: ledger}}, operations: {settle: {writes: [entry], requirements: {tolerate_faults: 1}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {ledger: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {entry: {store: ledger}}, operations: {settle: {writes: [entry]}}}

- id: one-named-standby-must-answer
  title: "Single point of failure: only one synchronous standby is listed"
  category: spof
  severity: high
  for: store
  when:
    - store.is_original && store.replication == 'sync' && store.waits_for == 'only-standby'
    - store.writers.exists(o, o.must_survive_node)
  unless: store.automatic_failover
  message: >-
    Every {store.name} commit waits for the one standby named in its settings. If that standby fails,
    {names(store.writers)} {pick(store.writers, 'blocks', 'block')} until an operator changes the setting.
  why: With only one name in the list, no other standby can acknowledge commits.
  instead: List two or more standbys, and accept an acknowledgment from any one of them (`ANY 1 (…)`).
  edit:
    - if: "'synchronous_standby_names' in store.settings && store.data_nodes > 2 && store.region_count == 1"
      say: ".settings.synchronous_standby_names: ANY 1 (*)"
  decision: which standbys may acknowledge a commit
  record: .replicas; .settings
  points: [store.settings]
  sources: [{cite: pg-conf}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "b"}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "FIRST 1 (node_b)"}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "*"}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}

- id: every-copy-must-answer
  title: "Single point of failure: writes wait for every replica"
  category: spof
  severity: high
  for: store
  let:
    is_spread_over_all: store.waits_for == 'write-set'
    has_witness: store.replicas.exists(r, known(r.role) && r.role == 'witness')
  when:
    - store.is_original && store.data_copies > 1
    - store.replication in ['sync', 'quorum']
    - store.has_no_spare_copy && store.refuses_when_short
    - store.writers.exists(o, o.must_survive_node)
  message:
    - if: is_spread_over_all
      say: >-
        Each write to {store.name} is spread across all its nodes, leaving no spare to replace a failed one. Losing any
        node blocks {names(store.writers)}.
    - if: store.data_copies < store.voters && !has_witness
      say: >-
        A write to {store.name} waits for all {store.data_copies} replicas of its item. While a node is down,
        {names(store.writers)} cannot write the items on that node.
    - say: >-
        A write to {store.name} waits for all {store.data_copies} replicas. Losing any one of them blocks
        {names(store.writers)}.
  why: >-
    A write that needs every replica blocks when any one of them fails, so it is less available than with a single
    replica.
  instead:
    - if: is_spread_over_all
      say: >-
        Add a node, or spread each write across one fewer node. After a failure, new writes then go to the remaining
        nodes.
    - if: has_witness
      say: Turn the witness into a data-bearing replica.
    - if: "'synchronous_standby_names' in store.settings"
      say: >-
        Add a standby of {store.name} in another failure domain, and list all nodes in `synchronous_standby_names` under
        `ANY 1`, so that either standby can acknowledge.
    - say: Add a replica without increasing the number of required acknowledgments.
  decision: where the spare replica of {store.name} runs
  record:
    - if: "!store.known_product"
      say: .replicas; .guarantees.quorum
    - say: .replicas; .settings
  points: [store.settings, store.guarantees.quorum]
  sources: [{cite: kafka-topic}, {cite: patroni-rep}, {cite: cass-dyn}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "b"}, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: patroni, settings: {synchronous_mode: "on", synchronous_mode_strict: "true"}, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: majority}, replicas: [r/a, r/b, {place: r/c, role: witness}]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: pulsar, role: broker, settings: {ensembleSize: 3, writeQuorum: 3, ackQuorum: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: pulsar, role: broker, settings: {ensembleSize: 2, writeQuorum: 2, ackQuorum: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mongodb, settings: {w: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, settings: {synchronous_standby_names: "ANY 1 (b, c)"}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: kafka, role: broker, settings: {acks: all, replication.factor: 3, min.insync.replicas: 3}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {files: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: any-replica}, failover: {mode: automatic, fencing: stonith}}}, data: {file: {store: files}}, operations: {write-file: {writes: [file], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {texts: {product: elasticsearch, version: "8.1", replicas: [r/a, r/b]}}, data: {text: {store: texts}}, operations: {index: {writes: [text], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: patroni, settings: {synchronous_mode: "on", synchronous_mode_strict: "true", synchronous_node_count: 2}, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: patroni, settings: {synchronous_mode: "on"}, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}

- id: stopped-by-a-loss-to-be-survived
  title: "Single point of failure: the operation does not survive what it must"
  category: spof
  severity: high
  for: operation
  let: &stopped
    loss: operation.requirements.survive
    regional: >-
      (operation.stores + operation.consumes.filter(c, known(c.from)).map(c, c.from)).filter(s,
      !known(s.per) && !(known(s.region_loss_stops) && !s.region_loss_stops))
    people_switch_region: >-
      operation.switches_region_by_hand || size(regional) > 0 &&
      regional.all(s, known(s.is_moved_by_practised_people) && s.is_moved_by_practised_people)
    # Synchronous pairs in which one node continues alone, unless the spec forbids it. Either a majority elects the
    # leader, which implies a third voter, or failover was tested within the last year.
    pairs: >-
      operation.stores.filter(s, s.nodes == 2 && s.replication == 'sync' && known(s.failover.mode) && s.failover.mode ==
      'automatic' && !known(s.refuses_when_short) && (s.fails_over == 'majority' || known(s.failover_tested) &&
      s.failover_tested <= duration('8784h')))
    fragile: distinct(operation.stopping_components)
    certain: >-
      operation.stopping_components.filter(c, !pairs.exists(s, s.name == c)) +
      operation.stopping_domains.filter(z, !pairs.exists(s, z in s.zones))
    # A service in another region that is declared as the standby, or has a tested failover and no callers.
    has_a_standby: >-
      loss == 'region' && known(operation.service) && system.services.exists(s, s.name != operation.service.name &&
      size(s.regions) > 0 && s.regions.all(r, !(r in operation.service.regions)) && (known(s.stands_in_for) ?
      s.stands_in_for == operation.service.name : size(s.operations) == 0 && size(s.callers) == 0 &&
      known(s.failover_tested)))
  when:
    - size(operation.stopped_by) > 0
    - size(certain) > 0
    - none: has_a_standby
    - loss in ['node', 'zone'] || known(loss) && known(operation.requirements.recovery_time)
  unless: >-
    known(operation.requirements.recovery_time) && !operation.gaps.exists(g, g in ['survive', 'recovery_time']) ||
    loss == 'region' && operation.requirements.recovery_time >= duration('15m') && people_switch_region
  unless_found: [spof, quorum-shared-domain, too-few-replicas, even-voters, hidden-site-dependency, recovery-time-infeasible, failover-untested]
  harm:
    - if: size(operation.stopping_components) > 0
      say: One failed node in {pick(fragile, '', 'any of ')}{names(fragile)} can take down {operation.name}.
    - say: The loss of one {loss} can take down {operation.name}.
  message:
    - if: size(operation.stopping_components) == 0
      say: >-
        {operation.name} must survive the loss of any one {loss}, but it depends on {names(operation.stopped_by)}. If
        {pick(operation.stopped_by, 'that', 'any of these')} fails, the operation is unavailable until it recovers or an
        operator intervenes.
    - say: >-
        {operation.name} must survive the loss of any one {loss}, but one failed node in {pick(fragile, '', 'any of ')}{names(fragile)}
        can stop it until the node recovers or an operator intervenes.
    - if: size(operation.stopping_components) > 0 && size(operation.stopping_domains) > 0
      also: An outage of {pick(operation.stopping_domains, '', 'any one of ')}{names(operation.stopping_domains)} also stops it.
  why: >-
    This follows from where each component runs, how many responses it waits for, and what fails over automatically.
  instead: >-
    {operation.name} must complete without {names(operation.stopped_by)}. Find out which of its stores or services runs
    only there, or waits for an answer from there.
  decision: which replica or instance takes over after such a failure
  record:
    - if: known(operation.service)
      say: services.{operation.service.name}.runs_in; stores.{operation.stores}.replicas; stores.{operation.stores}.failover
    - if: size(operation.stores) > 0
      say: stores.{operation.stores}.replicas; stores.{operation.stores}.failover
    - say: services
  points: [operation.requirements.survive]
  sources: [{cite: klep17, at: "ch. 5"}, {cite: awsstatic}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: none}}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {app: {runs_in: [r/a], instances: 1}}
        operations: {show: {service: app, requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: manual}, failover: {mode: manual}}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: any-replica}, failover: {mode: automatic, fencing: stonith}}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        services: {app: {runs_in: [r/a, r/b], instances: 2}, meter: {runs_in: [r/a], instances: 2}}
        operations:
          show: {service: app, call_timeout: 1s, steps: [{do: tick, calls: meter, on_error: fail}], requirements: {survive: zone}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {app: {runs_in: [r/a, r/b], instances: 2}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: majority}, failover: {mode: automatic, fencing: lease}}}
        data: {order: {store: db, class: order}}
        operations: {place: {service: app, writes: [order], requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, flush: each-write, fails_over: any-replica}, failover: {mode: automatic, fencing: stonith}, failover_tested: 60d}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, fencing: stonith}}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {survive: zone}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {app: {runs_in: [r/a, r/b], instances: 2}}
        operations: {show: {service: app, requirements: {survive: zone}}}
      - topology: {regions: {x: {zones: [a, b]}, y: {zones: [a]}}}
        services: {api: {runs_in: [x, y], instances: 4}}
        stores: {db: {product: mysql, replicas: [x/a, x/b, {place: y/a, role: learner}], failover: {mode: manual, cross_region: true, fencing: stonith}, failover_tested: 30d}}
        data: {entry: {store: db, class: content}}
        operations: {show: {service: api, reads: [entry], reads_from: leader, requirements: {survive: region, recovery_time: 30m}}}
      - topology: {regions: {x: {zones: [a, b]}, y: {zones: [a]}}}
        stores: {db: {product: aurora, replicas: [x/a, x/b, y/a], failover: {mode: automatic, region_mode: manual, cross_region: true, fencing: stonith}, failover_tested: 30d}}
        data: {entry: {store: db, class: content}}
        operations: {save: {writes: [entry], requirements: {survive: region, recovery_time: 30m}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        services: {app: {runs_in: [r/a, r/b], instances: 2}, meter: {runs_in: [r/a], instances: 2}}
        operations:
          show: {service: app, call_timeout: 1s, steps: [{do: tick, calls: meter, on_error: ignore}], requirements: {survive: zone}}

# Low severity, because without an RTO the spec may mean that only the data must survive.
- id: outage-without-recovery-objective
  title: "No RTO: a failure that must be survived causes an outage"
  category: recovery-time-infeasible
  severity: low
  for: operation
  let: *stopped
  when:
    - size(operation.stopped_by) > 0
    - known(loss) && loss == 'region' && !known(operation.requirements.recovery_time)
    - size(certain) > 0
    - none: has_a_standby
  unless: people_switch_region
  unless_found: [spof, quorum-shared-domain, too-few-replicas, even-voters, hidden-site-dependency, failover-untested]
  harm: "{operation.name} can be down until an operator intervenes."
  message: >-
    {operation.name} must survive the loss of a region, but it is unavailable without {names(operation.stopped_by)}, and
    the spec does not say for how long that is acceptable.
  why: >-
    This follows from where each component runs, how many responses it waits for, and what fails over automatically.
  instead: Set `recovery_time` for {operation.name}, and rehearse a failover that meets it.
  decision: how long a region outage may stop {operation.name}
  record: ".requirements.recovery_time: 1h"
  points: [operation.requirements.survive]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - topology: &two-regions {regions: {x: {zones: [a, b]}, y: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [x/a, y/a, y/b], failover: manual}}
        data: &entry {entry: {store: db, class: content}}
        operations: &save {save: {writes: [entry], requirements: {survive: region}}}
      - topology: *two-regions
        stores: {db: {product: mysql, replicas: [x/a, x/b, y/a], failover: manual}}
        data: *entry
        operations: *save
    allowed:
      - topology: *two-regions
        stores: {db: {product: mysql, replicas: [x/a, x/b, y/a], failover: {mode: manual, cross_region: true}, failover_tested: 30d}}
        data: *entry
        operations: *save
      - topology: *two-regions
        stores: {db: {product: mysql, replicas: [x/a, x/b, y/a], failover: manual}}
        data: *entry
        operations: {save: {writes: [entry]}}

- id: voters-outnumber-failure-domains
  title: "Quorum loss: a site has fewer failure domains than a quorum needs"
  category: quorum-shared-domain
  severity: high
  for: store
  let:
    concerned: store.quorum_users.filter(o, known(o.requirements.survive))
  when:
    - store.is_consensus && store.voters >= 3 && store.zone_count == 2 && store.is_placed_by_zone
    - topology.regions.exists(r, known(r.kind) && r.kind == 'site' && store.all_regions == [r.name])
    - size(concerned) > 0 && !store.writes_must_survive_zone && !store.users_must_survive_zone
  harm: One failure at the site can stop {names(concerned)}.
  message: >-
    {store.name} has {store.voters} voters on {names(store.zones)}, so one of the two holds at least half of them.
    {names(concerned)} must survive the loss of a node.
  why: Voters that share a machine fail together, so two machines cannot keep a majority after the loss of either.
  instead: >-
    Add a third machine, even a small one that only votes. Alternatively, run a primary and a standby, and let an
    operator decide on a failover.
  decision: which machine hosts the third voter
  record: *three_zones
  except: Not a problem if each of these locations has several machines. In that case, list the machines as zones.
  points: [store.replicas]
  sources: [{cite: zk-admin}]
  examples:
    caught:
      - topology: &two_servers {regions: {shop: {kind: site, zones: [one, two]}}}
        stores: &crowded {db: {product: etcd, replicas: [shop/one, shop/two, shop/one]}}
        data: &sales {sale: {store: db}}
        operations: &selling {sell: {writes: sale, requirements: {survive: node}}}
      - topology: *two_servers
        stores: {db: {product: etcd, replicas: [shop/one, shop/two, shop/one, shop/two, shop/one]}}
        data: *sales
        operations: *selling
    allowed:
      - {topology: {regions: {shop: {zones: [one, two]}}}, stores: *crowded, data: *sales, operations: *selling}
      - {topology: *two_servers, stores: *crowded, data: *sales, operations: {sell: {writes: sale}}}
