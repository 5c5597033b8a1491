# The edits that place the stores and the services of a written design.

- subject: system
  traits:
    voters:
      means: The replicas of a store that must tolerate every operation's faults.
      type: number
      is: 2.0 * max_of([1.0] + system.operations.map(o, o.faults)) + 1.0
    regional:
      means: Its operations must survive a region failure, and can.
      is: size(system.allowed_regions) > 1 && system.operations.exists(o, o.survive == 'region')
    has_few_events:
      means: One service sends and receives all events, at under 100 a second each.
      is:
        - system.operations.all(o, size(o.events) == 0 || o.rate > 0.0 && o.rate < 100.0)
        - size(merged(system.operations.filter(o, size(o.events) + size(o.consumed) > 0).map(o, o.services))) == 1
        - system.operations.exists(o, size(o.events) > 0)
    queue_tables:
      means: The first item of the database whose tables carry the events, if there is no need for a broker.
      type: items
      is: >-
        size(system.brokers) == 0 && (system.is_small || system.byzantine || system.has_few_events) &&
        system.operations.all(o, size(o.events) == 0 || size(o.writes) == 0 || o.writes.exists(i, i.authority != 'file')) ?
        system.groups.filter(g, g.scheme == 'bft' || g.scheme == 'leader' && size(g.operations) > 0 && (g.across_regions || !system.regional) &&
        (g.replication != 'one-node' || system.operations.all(o, size(o.consumed) + size(o.events) == 0 || o in g.operations || !o.states_data_loss && !o.must_stay_up))).map(g, g.items[0]) : []

- subject: group
  traits:
    regions:
      means: The regions that may hold it, starting with the leader's.
      type: regions
      is: "[group.leader] + group.standbys"
    spread:
      means: The places of a store that has no decision of its own, in several regions if it must survive one.
      type: names
      is: >-
        !group.regional ? cycle(group.leader.voting_places, system.voters) :
        cycle(group.regions.map(r, r.places[0]), size(group.regions) == 2 ? system.voters - 1.0 :
        group.scheme == 'home' ? max_of([system.voters, 2.0 * ceil(double(size(group.regions)) / 2.0 - 0.5) + 1.0]) : system.voters)
    per_region:
      means: Each region has its own instance of its store.
      is: group.scheme in ['home', 'generated', 'escrow'] && group.recovery == 'none' || group.scheme == 'file' && group.items[0].homed && !group.regional
    has_own_layout:
      means: An option places its replicas.
      is: "(group.per_region || !(group.scheme in ['derived', 'file'])) && !(group.scheme == 'leader' && size(group.operations) == 0)"
    has_witness:
      means: A vote in a third region decides its failover.
      is:
        - group.regional && size(group.regions) == 2 && group.scheme != 'bft'
        - "!group.has_own_layout || group.automatic && group.across_regions"
    copy_regions:
      means: The regions that have no voter, and read it from an asynchronous copy.
      type: regions
      is: >-
        group.per_region || !(group.scheme in ['leader', 'derived', 'file']) ? [] : merged(group.operations.filter(o,
        o.partition in ['copy', 'merge', 'home'] && o.writes.all(i, i.group != group)).map(o, o.entries)).filter(r, r in group.standbys &&
        !(group.regional && group.replication != 'one-node' && (r == group.standbys[0] || group.across_regions && r == group.standbys[1] || !group.has_own_layout)))

- subject: system
  traits:
    broker_regions:
      means: The regions of a broker or a lock service.
      type: regions
      is: >-
        merged([system.groups.map(g, g.leader), system.allowed_regions]).filter(r, system.regional ||
        r == (size(system.groups) > 0 ? system.groups[0].leader : system.allowed_regions[0]))
    broker_places:
      means: The places of its voters, apart from a witness.
      type: names
      is: >-
        size(system.broker_regions) == 1 ? cycle(system.broker_regions[0].voting_places, system.voters) :
        cycle(system.broker_regions.map(r, r.places[0]), size(system.broker_regions) == 2 ? system.voters - 1.0 : system.voters)

- note: assumed-topology
  subject: system
  edits:
    - set: {system: {stage: greenfield}}
    - if: "!system.has_topology"
      set: {topology: {regions: {"{system.regions[0]}": {zones: [a, b, c]}}}}
    - regions: system.regions
      if: each.zones == 2.0
      replace: {topology: {regions: {"{each}": {zones: "{each.voting_zones}"}}}}
    - if: size(system.broker_regions) == 2 || system.groups.exists(g, g.has_witness || g.replication == 'recovery-region' && g.automatic)
      set: {topology: {regions: {+witness: {zones: [a]}}}}
    - operations: system.operations
      if: size(each.assumed_clients) > 1
      set: {operations: {"{each}": {from: "{each.assumed_clients}"}}}

- note: placement
  subject: group
  edits:
    - items: group.items
      if: size(each.stores) == 0
      set: {data: {"{each}": {store: "+{group.items[0]}-db"}}}
    - items: group.items
      if: size(each.stores) > 0 && !each.has_database && group.scheme != 'disposable'
      replace: {data: {"{each}": {store: "~", stores: ["+{group.items[0]}-db", "{each.stores}"]}}}
    # One region accepts the writes. A resident item may also have copies in the others that it named.
    - items: "group.per_region || !(group.scheme in ['leader', 'derived', 'file']) ? [] : group.items.filter(i, !i.at_edge && !i.homed && i.write_regions.exists(r, r != group.leader))"
      replace: {data: {"{each}": {written_in: "{each.resident && (group.regional || size(group.copy_regions) > 0) ? dyn('~') : dyn(group.leader)}"}}}
    - if: "!group.has_own_layout"
      set: {stores: {"+{group.items[0]}-db": {product: sql, replicas: "{group.spread}", replication: raft}}}
    - if: group.per_region || group.scheme == 'home'
      set: {stores: {"+{group.items[0]}-db": {product: sql}}}
    - if: group.per_region
      set:
        stores:
          "+{group.items[0]}-db":
            per: region
            replication: "{group.by_consensus || !group.fails_over ? 'raft' : group.items.all(i, i.relaxed) ? 'async' : 'sync'}"
            failover: {mode: automatic, timeout: "{notation(group.suspect_after)}", fencing: "{group.by_consensus || !group.fails_over ? '' : 'lease'}"}
    - regions: "group.per_region ? group.regions : []"
      add: {stores: {"+{group.items[0]}-db": {replicas: "{cycle(each.voting_places, group.voters)}"}}}
    - regions: "group.recovery == 'asynchronous' ? group.regions : []"
      add: {stores: {"+{group.items[0]}-db": {replicas: [{place: "{each}", role: leader}]}}}
    - if: group.recovery == 'asynchronous'
      replace: {stores: {"+{group.items[0]}-db": {replication: async}}}
    - if: group.recovery == 'synchronous'
      replace: {stores: {"+{group.items[0]}-db": {replicas: "{group.spread}", replication: raft, failover: {mode: automatic, timeout: "{notation(group.suspect_after)}"}}}}
    - if: group.has_witness
      replace: {stores: {"+{group.items[0]}-db": {replication: raft}}}
    - if: group.has_witness
      add: {stores: {"+{group.items[0]}-db": {replicas: [{place: +witness, role: witness}]}}}
    - if: group.replication == 'recovery-region' && group.automatic
      replace:
        stores:
          "+{group.items[0]}-db":
            replicas: ["{cycle(group.leader.places, 2.0)}", "{cycle(group.standbys[0].places, 2.0)}", {place: +witness, role: witness}]
    - regions: group.copy_regions
      add: {stores: {"+{group.items[0]}-db": {replicas: [{place: "{each.places[0]}", role: learner}]}}}
    - if: "!(group.scheme in ['derived', 'disposable'])"
      set: {stores: {"+{group.items[0]}-db": {backups: {every: 1d, point_in_time: "true", isolated: "true", monitored: "true"}}}}

- subject: operation
  traits:
    runs_at_edge:
      means: It completes on a local copy.
      is: operation.offline && operation.writes.all(i, i.authority != 'server-confirms')

- subject: item
  traits:
    edge_copies:
      means: The sites and devices that use their own copy of it.
      type: regions
      is: merged(item.operations.filter(o, o.runs_at_edge).map(o, o.edges))
    edge_writers:
      means: Those that write their copy.
      type: regions
      is: merged(item.writers.filter(o, o.runs_at_edge).map(o, o.edges))

- note: edge-copy
  subject: item
  for: size(item.edge_copies) > 0
  edits:
    - if: size(item.stores) == 0 || size(item.stores) == 1 && item.has_database
      replace: {data: {"{item}": {store: "~", stores: ["+{item.group.items[0]}-db"]}}}
    - regions: item.edge_copies
      set: {stores: {"+{each}-db": {product: sql, replicas: ["{each}"]}}}
    - regions: item.edge_copies
      add: {data: {"{item}": {stores: ["+{each}-db"]}}}
    - if: size(item.edge_writers) == 0
      set: {data: {"{item}": {written_in: ["{item.group.leader}"]}}}
    - if: item.has_escrow && !item.bounded
      replace: {data: {"{item}": {escrow: "~"}}}
    - if: item.authority == 'derived'
      replace: {stores: {"+{item.group.items[0]}-db": {role: source-of-truth}}}
    - regions: "item.authority == 'derived' ? item.edge_copies : []"
      set: {stores: {"+{each}-db": {role: source-of-truth}}}
    # A location changes its copy without asking the owner.
    - if: size(item.edge_writers) > 0
      replace: {data: {"{item}": {owner: "~"}}}

- note: edge-writes
  subject: item
  for: item.at_edge || item.written_in.exists(r, r in system.edges) && item.scheme == 'leader'
  edits:
    - if: size(item.edge_writers) == 0
      replace: {data: {"{item}": {home: "~", written_in: ["{item.group.leader}"]}}}
    - if: size(item.edge_writers) > 0 && (item.authority in ['local-owner', 'local-share'] || size(item.written_in) > 0)
      replace: {data: {"{item}": {written_in: "{item.edge_writers + (item.writers.all(o, o.runs_at_edge && size(o.edges) == size(o.clients)) && !item.resident ? [] : [item.group.leader])}"}}}

- note: server-service
  subject: operation
  for: "!operation.runs_at_edge && size(operation.edges) > 0 && operation.items.exists(i, size(i.edge_copies) > 0)"
  edits:
    - if: size(operation.services) == 0
      set:
        services: {+server: &in_data_centers {runs_in: "{system.allowed_regions}", instances: "{system.voters * double(size(system.allowed_regions))}"}}
        operations: {"{operation}": {service: +server}}
    - services: operation.services.filter(s, size(s.regions) == 0)
      set: {services: {"{each}": *in_data_centers}}
