# The edits that place the stores and the services of a written design.

- subject: system
  traits:
    voters:
      means: The replicas of a store that must tolerate every operation's faults.
      type: number
      is: 2.0 * max_of([1.0] + system.operations.map(o, o.faults)) + 1.0
    regional:
      means: Its operations must survive a region failure, and can.
      is: system.multi_region && system.operations.exists(o, o.survive == 'region') && system.groups.all(g, g.survive != 'region' || g.regional)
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
        system.is_small || system.byzantine || system.has_few_events ? system.groups.filter(g, g.scheme in ['leader', 'bft']).map(g, g.items[0]) : []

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
        cycle(group.regions.map(r, r.places[0]), size(group.regions) == 2 ? system.voters - 1.0 : system.voters)
    has_own_layout:
      means: An option places its replicas.
      is: "!(group.scheme in ['derived', 'file']) && !(group.scheme == 'leader' && size(group.operations) == 0)"
    has_witness:
      means: A vote in a third region decides its failover.
      is:
        - group.regional && size(group.regions) == 2
        - "!group.has_own_layout || group.automatic && group.across_regions"
    copy_regions:
      means: The regions that have no voter, and read it from an asynchronous copy.
      type: regions
      is: >-
        !(group.scheme in ['leader', 'derived', 'file']) ? [] : merged(group.operations.filter(o,
        o.partition in ['copy', 'merge', 'home'] && o.writes.all(i, i.group != group)).map(o, o.entries)).filter(r, r in group.standbys &&
        !(group.regional && (r == group.standbys[0] || group.across_regions && r == group.standbys[1] || !group.has_own_layout)))

- subject: system
  traits:
    broker_regions:
      means: The regions of a broker or a lock service.
      type: regions
      is: >-
        size(system.groups) == 0 ? (system.regional ? system.regions : [system.regions[0]]) :
        system.regional ? system.groups[0].regions : [system.groups[0].leader]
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
    - services: system.services
      if: "!each.external && size(each.regions) > 0 && !each.has_one_zone"
      set: {services: {"{each}": {instances: "{system.voters * double(size(each.regions))}"}}}

- note: placement
  subject: group
  edits:
    - items: group.items
      if: size(each.stores) == 0
      set: {data: {"{each}": {store: "+{group.items[0]}-db"}}}
    - if: "!group.has_own_layout"
      set: {stores: {"+{group.items[0]}-db": {product: sql, replicas: "{group.spread}", replication: raft}}}
    - regions: "group.scheme in ['home', 'generated', 'escrow'] && group.recovery == 'none' ? group.regions : []"
      add: {stores: {"+{group.items[0]}-db": {replicas: "{cycle(each.voting_places, group.voters)}"}}}
    - regions: "group.recovery == 'asynchronous' ? group.regions : []"
      add: {stores: {"+{group.items[0]}-db": {replicas: [{place: "{each}", role: leader}]}}}
    - if: group.recovery == 'asynchronous'
      replace: {stores: {"+{group.items[0]}-db": {per: "~", replication: async}}}
    - if: group.recovery == 'synchronous'
      replace: {stores: {"+{group.items[0]}-db": {per: "~", replicas: "{group.spread}"}}}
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

- note: edge-copy
  subject: item
  for: size(item.edge_copies) > 0
  edits:
    - replace: {data: {"{item}": {store: "~", stores: ["+{item.group.items[0]}-db"]}}}
    - regions: item.edge_copies
      set: {stores: {"+{each}-db": {product: sql, replicas: ["{each}"]}}}
    - regions: item.edge_copies
      add: {data: {"{item}": {stores: ["+{each}-db"]}}}
    - if: "!item.at_edge || item.authority == 'server-confirms'"
      set: {data: {"{item}": {written_in: ["{item.group.leader}"]}}}

- note: edge-service
  subject: operation
  for: operation.runs_at_edge && operation.services.exists(s, !operation.edges.all(r, r in s.regions))
  edits:
    - set: {services: {"+{operation.services[0]}-at-{operation.edges[0]}": {runs_in: "{operation.clients}"}}}
    - replace: {operations: {"{operation}": {service: "+{operation.services[0]}-at-{operation.edges[0]}"}}}
