# Remedies by cause. They replace the advice of the rules that report the cause. `man dsdesign-rules` describes the keys.

causes:
  # Conflicts of requirements. The first way that applies is the default.

  # This one follows from the replication scheme. A product with layouts in archetypes.yaml gets those instead.
  - findings: [quorum-lost-with-one-region, acknowledged-inside-one-region, every-copy-must-answer]
    for: store
    let:
      users: store.quorum_users + store.default_writers
      is_lossless: users.exists(o, known(o.must_outlive_region) && o.must_outlive_region)
      may_wait: >-
        !users.exists(o, known(o.requirements.recovery_time) && o.requirements.recovery_time < duration('10m'))
      survivors: distinct(users.filter(o, known(o.must_survive_region) && o.must_survive_region).map(o, o.name))
    when:
      - "!store.is_service"
      - store.region_count == 2 && size(topology.regions.filter(r, !known(r.kind))) == 2
      - users.exists(o, known(o.must_survive_region) && o.must_survive_region)
    conflict:
      title: "{store.name} cannot survive a region outage with only two regions"
      because: >-
        No placement over two regions keeps a majority after the loss of either one, and a commit that waits for the other
        region stops while that region is down.
      between: [store.replicas, topology.regions]
      explains: [copies-fall-to-one-silently]
      relaxations:
        - to: Add a third region, so that a majority of {store.name} remains after the loss of any one.
          favours: availability
          how: >-
            Spread {store.name} over three regions so that each holds fewer than half of its {store.is_consensus ? 'voters'
            : 'replicas'}, and have each write wait for a majority of all.
          cost: You run a third region, and each commit waits for a round trip to another one.
          decision: which third region to use
          record: topology.regions; .replicas
        - if: may_wait
          to:
            - say: Keep two regions, and have an operator fence the lost one and promote the other.
            - if: is_lossless
              also: Commits must then wait for the other region, and stop until the operator acts.
          favours: cost
          cost: A region outage needs an operator.
          decision: whether a region outage may last until an operator acts
          record: .failover; accepted_risks
        - if: is_lossless && !store.is_consensus
          to: Replicate asynchronously, and accept that a region outage loses the last writes.
          favours: latency
          gives: [data_loss]
          decision: how much recent data a region outage may lose
          record: operations.{survivors}.requirements.data_loss; .settings
        - if: "!is_lossless || store.is_consensus"
          to: "Require only `survive: zone`, and keep a majority in one region."
          favours: simplicity
          gives: [survive]
          decision: which region holds the majority
          record: .replicas; operations.{survivors}.requirements.survive

  - findings: [stopped-by-a-loss-to-be-survived, unavailable-in-a-partition, refuses-where-it-must-go-on]
    for: operation
    let:
      may_be_local: >-
        !operation.needs_agreement && !(known(operation.must_outlive_region) && operation.must_outlive_region) &&
        !operation.writes.exists(d, known(d.class) && d.class == 'money')
      needs_all: operation.write_level.matches(' (EACH_QUORUM|ALL)$')
    when:
      - needs_all || operation.write_level.endsWith(' QUORUM')
      - size(operation.stopping_components) == 0 || operation.write_level.endsWith(' ALL')
    conflict:
      title: "{operation.name} must continue without another region, but waits for one"
      because: >-
        With {names([operation.write_level])}, {operation.name} fails while
        {needs_all ? 'any region' : 'a majority of all replicas'} is unreachable. More nodes do not change that.
      between: [operation.settings, operation.requirements.on_partition, operation.requirements.survive]
      explains:
        [stopped-by-a-loss-to-be-survived, unavailable-in-a-partition, refuses-where-it-must-go-on, availability-slo-missed,
         recovery-time-not-met]
      relaxations:
        - if: may_be_local
          to: Fall back to `LOCAL_QUORUM` while the other regions do not answer.
          favours: availability
          how: >-
            If the write of {operation.name} fails for lack of remote replicas, repeat it at `LOCAL_QUORUM` with the same
            timestamp. Record it, and repeat it at the original level when the other regions are back.
          cost: Until then, the other regions do not see that write.
          edit: ".fallback: repeat the write at LOCAL_QUORUM"
        - to: "Keep the level, and let {operation.name} fail (`on_partition: refuse`, `survive: zone`)."
          favours: correctness
          gives: [on_partition, survive]
          stance: cp
          edit:
            - if: "!operation.write_level.endsWith(' ALL') && operation.must_survive_region"
              say: ".requirements.on_partition: refuse; .requirements.survive: zone"
            - if: "!operation.write_level.endsWith(' ALL')"
              say: ".requirements.on_partition: refuse"
          decision: whether the loss of any one replica may stop {operation.name}
          record: .requirements.on_partition; accepted_risks

  # The writers of a copy and of its source get the same title, which makes their findings one choice.
  - findings: [invariant-while-cut-off]
    for: operation
    let:
      copies: >-
        system.data.filter(c, size(c.rival_owners) > 0 &&
        operation.writes.exists(d, size(d.invariants) > 0 && (d.name == c.name || d.name in c.derived_from)))
      copy: copies[0]
      sides: system.data.filter(d, d.name == copy.name || d.name in copy.derived_from)
      writers: system.operations.filter(o, o.writes.exists(d, d in sides))
      copiers: writers.filter(o, !o.awaited && o.overwritten.exists(d, d in sides))
      other_writers: writers.filter(o, copy in o.writes && !(o in copiers) && !copy.rival_owners.exists(r, r.name == o.name))
      companions: >-
        system.data.filter(d, !(d in sides) && d.stores.exists(s, s in copy.stores) && copy.rival_owners.exists(o, d in
        o.writes))
      continuing: writers.filter(o, known(o.must_go_on) && o.must_go_on)
    when: size(copies) > 0
    conflict:
      title: "{names(sides)} are one quantity with two owners"
      because: >-
        Each side checks a change only against its own store, so both can allocate the same thing, even without a partition.
        The next copy then erases the changes of one side. `on_partition: refuse` alone changes nothing, because each side
        still reaches its own leader.
      between: [operation.requirements.on_partition, operation.writes]
      explains: [copy-with-two-owners, invariant-not-mergeable, invariant, no-lost-update]
      relaxations:
        - to: Make {names(copy.derived_from)} the only owner, and reject requests that cannot reach it.
          favours: correctness
          stance: cp
          gives: [on_partition]
          how:
            - say: >-
                Have {names(copy.rival_owners)} change {names(copy.derived_from)} instead of {copy.name}, and reject requests
                that cannot reach that owner. Keep {copy.name} as a read-only copy, and never copy it back.
            - if: size(other_writers) > 0
              also: Remove the write to {copy.name} from {names(other_writers)} too.
            - if: size(companions) > 0
              also: >-
                {names(companions)} can then no longer commit with that change, so move that data to the owner's store, or
                reserve there under an idempotency key and release unused reservations.
          cost: Clients on the other side get errors until the partition heals.
          decision: whether {names(copy.derived_from)} or {copy.name} is the owner
          record: >-
            operations.{copy.rival_owners}.writes; operations.{other_writers.filter(o, o.is_short_form)}.writes;
            operations.{other_writers.filter(o, !o.is_short_form)}.steps;
            operations.{continuing}.requirements.on_partition: refuse;
            operations.{copiers.filter(o, o.writes.all(d, d.name in copy.derived_from))}: ~
        - if: sides.all(d, d.invariants.all(i, i in ['non-negative', 'upper-bound']))
          to: Give each side its own share, and transfer units between the shares instead of copying totals.
          favours: availability
          stance: ap
          cost: A side rejects requests when its share runs out, even if the other has some left.
          decision: how the sides divide the quantity
          record: "operations.{copiers}.writes; data.{sides}.escrow: true"
          pattern: crdt-counters

  - findings: [non-idempotent-retry]
    for: operation
    each: &third_parties
      service: operation.effect_calls.filter(s, s.external && !(known(s.idempotency_keys) && s.idempotency_keys))
    let: &call
      has_lookup: known(service.status_lookup) && service.status_lookup
      unit: >-
        known(operation.once_per) || known(operation.polls) ? 'row' : size(operation.consumes) > 0 ? 'message' :
        known(operation.every) ? 'item and period' : 'request'
    when:
      - service.takes_no_keys && !has_lookup
      - any:
          - known(operation.requirements.exactly_once) && operation.requirements.exactly_once
          - known(operation.once_per) || operation.steps.exists(s, known(s.once_per))
    conflict:
      title: "{operation.name} cannot call {service.name} exactly once without idempotency keys"
      because: After a timeout or a crash, {operation.name} cannot tell whether {service.name} has acted.
      between: [operation.requirements.exactly_once, service.idempotency_keys]
      explains: [non-idempotent-retry, exactly-once-assumed]
      relaxations:
        - to: Have {operation.name} call {service.name} at most once, and have a person check each call whose outcome is unknown.
          favours: correctness
          how: >-
            Before the call, claim the {unit} with a conditional write that only one attempt can win, such as a move to a
            state `sending`, and commit. Call {service.name} only if that write matched. Release the claim only after a
            definite rejection. If the outcome is unknown, never call again: alert, and reconcile it with {service.name}.
            A crash after the call leaves the claim open, so have a job finish or report it. Later runs must skip that row
            until then.
          cost: A call with an unknown outcome waits for a person.
          ask: &lookup
            - if: "!known(service.status_lookup)"
              say: Can {service.name} report the outcome of an earlier call (`status_lookup`)?
          decision: "which row holds the claim, and who resolves an unknown outcome (`on_timeout: escalate`)"
          record: .steps
          pattern: at-most-once-send
        - if: "!known(service.status_lookup)"
          to: Ask {service.name} for the outcome before calling again, if it has or can add a status lookup.
          favours: correctness
          cost: An unknown outcome waits for the lookup.
          fact: "whether {service.name} has a lookup for the calling step to use (`on_timeout: reconcile`)"
          record: services.{service.name}.status_lookup; .steps
        - to: Call again after an unknown outcome, if a duplicate is harmless.
          favours: availability
          gives: [exactly_once]
          decision: whether a second call to {service.name} is harmless
          record:
            - if: operation.steps.exists(s, known(s.once_per))
              say: .steps; .tolerates
            - if: known(operation.once_per)
              say: .once_per; .tolerates
            - say: ".requirements.exactly_once: false; .tolerates: [duplicate]"

  # A call that is repeated at a third party.

  - findings:
      - retried-without-idempotency
      - effect-retried-without-a-key
      - slow-answer-repeats-the-effect
      - redelivery-repeats-the-effect
      - done-again-after-a-break
      - retriable-step-not-idempotent
      - key-unknown-to-callee
      - repeat-does-steps-again
      - once-per-entity
      - at-most-once
    for: operation
    each: *third_parties
    let: *call
    when: service.takes_no_keys || operation.is_write || known(operation.idempotent) || size(operation.consumes) > 0
    options:
      - if: has_lookup
        do: >-
          Record each attempt under the ID of its {unit} before calling {service.name}, and send that ID. After a timeout
          or a crash, wait until that call cannot still be running, look it up, and send it again only if it had no effect.
        cost: An unknown outcome waits for the lookup.
        decision: "which row records the attempt that the calling step looks up (`on_timeout: reconcile`)"
        record: .steps
      - if: service.takes_no_keys
        do: >-
          Have {operation.name} commit a record of each {unit} before it calls {service.name}, and skip the call if that record
          exists. Retry only after a definite rejection, because {service.name} cannot recognize a repeated call. To accept duplicates, declare `tolerates: [duplicate]`.
        cost: A call that times out is not retried, so it may never take effect unless a person checks.
        ask: *lookup
        decision: whether a duplicate or an omitted call to {service.name} does more harm
        record: .steps
        pattern: at-most-once-send
      - do: >-
          If {service.name} takes idempotency keys, have {operation.name} send one that stays the same for each {unit}.
          If not, either accept duplicates, or claim each {unit} durably before the call and retry only after a definite
          rejection.
        ask: Does {service.name} deduplicate calls by a key (`idempotency_keys`)?
        fact: whether {service.name} deduplicates calls by a key
        record:
          - if: known(operation.idempotency_key)
            say: "services.{service.name}.idempotency_keys: true"
          - if: operation.is_short_form && !known(operation.idempotent) && unit in ['request', 'message']
            say: "services.{service.name}.idempotency_keys: true; .idempotency_key: {unit}-id"
          - say: services.{service.name}.idempotency_keys; .idempotency_key

  # A store that cannot reject a write.

  - findings: [redelivery-repeats-the-effect, retried-without-idempotency, once-per-entity, at-most-once, caller-sends-again]
    for: operation
    each: {store: "operation.written_originals.filter(s, s.accepts_every_write)"}
    options:
      - do: >-
          {store.name} cannot reject a duplicate. Give each row an ID that stays the same when {operation.name} is
          repeated, and deduplicate by that ID in every query. If you cannot, keep these records in a store with unique keys.
        decision: whether every query on {store.name} can deduplicate by ID
        record: ".idempotent: true"

  - findings: [event-beside-the-write]
    for: operation
    when: operation.written_originals.exists(s, s.accepts_every_write)
    options:
      - do: >-
          {names(operation.written_originals.filter(s, s.accepts_every_write))} cannot commit an event with a write.
          Start {operation.name} from a durable message, acknowledge that only after the event is published, and publish
          again on every retry, even if the write is already done.
        cost: Consumers must tolerate duplicate events.
        decision: which durable message starts {operation.name}
        record: .consumes
        pattern: log-first

  - findings: [invariant, no-lost-update]
    for: data
    when: data.stores.exists(s, s.accepts_every_write && s.role == 'source-of-truth')
    options:
      - do: Keep {data.name} in a store that has conditional writes or transactions. Its current store has neither.
        decision: which store holds {data.name}
        record: .store

  - findings: [handed-over-counts-as-handled, exactly-once-wanted-at-most-once-given]
    for: operation
    let: {channels: "operation.consumes.filter(c, known(c.from) && c.from.lacks_redelivery).map(c, c.from)"}
    when: size(channels) > 0
    options:
      - do: >-
          As it is used here, {names(channels)} never delivers a message again. If the work must not be lost, use a queue
          or a stream that keeps each message until {operation.name} acknowledges it, and make that operation safe to repeat.
        decision: which broker replaces {names(channels)}
        record: stores.{channels}.product

  # An error that is ignored. Reporting it helps only if a retry follows and is safe.

  - findings: [error-swallowed]
    for: operation
    let: {keyless: "operation.effect_calls.filter(s, s.external && !(known(s.idempotency_keys) && s.idempotency_keys))"}
    options:
      - if:
          - size(operation.consumes) > 0
          - operation.consumes.all(c, known(c.delivery) && c.delivery == 'at-most-once' || known(c.from) && c.from.lacks_redelivery)
        do: >-
          Have {operation.name} record failed work durably for a job that completes it, or at least alert on it. Reporting
          the error would cause no retry, because its messages are delivered at most once.
        decision: which job completes the failed work
        record: .steps
        pattern: work-queue
      - if: size(keyless) > 0
        do: >-
          Have {operation.name} retry only the step that failed, or record it for a job that completes it. Do not just fail
          the run, because its retry could repeat or skip the call to {names(keyless)}.
        decision: whether the failed step is retried at once or left to a job
        record: .steps
        pattern: work-queue
      - do: >-
          Have {operation.name} report the error so that it is retried, once it is safe to repeat. If the work is best
          effort, declare `tolerates: [loss]` instead.
        after: [non-idempotent-retry]
        decision: whether the work of {operation.name} is best effort
        record:
          - if: operation.on_error == 'ignore'
            say: ".on_error: fail"
          - say: .steps

  # A smaller pool runs out if its connections wait for remote calls.

  - findings: [connection-limit-exceeded]
    for: store
    each: {service: "system.services.filter(s, known(s.pools) && store.name in s.pools)"}
    let:
      holders: >-
        service.operations.filter(o, o.steps.exists(c, size(c.calls) > 0 && o.steps.exists(a, a.index < c.index &&
        (known(o.coordinated_by) && o.uses_a_transaction && size(a.writes) > 0 || known(a.transaction) &&
        o.steps.exists(b, b.index >= c.index && known(b.transaction) && b.transaction == a.transaction)))))
    when: size(holders) > 0
    options:
      - do: >-
          Move the remote call in {names(holders)} out of its transaction before you limit connections. Until then, each slow
          call holds a connection, and a smaller pool would run out. {store.overloads.filter(b, b.kind ==
          'connections')[0].fix}
        after: [scaling-limit, two-phase-commit-misuse]
        decision: whether to shrink the pools, add a pooler or raise the limit
        record: services.{service.name}.pools.{store.name}; .pooler; .settings

  # An outage, by the component that stops.

  - findings: [stopped-by-a-loss-to-be-survived]
    for: operation
    each:
      store: >-
        system.stores.filter(s, s.name in operation.stopping_components || size(operation.stopping_components) == 0 &&
        s.operations.exists(o, o.name == operation.name) && (known(s.zone_loss_stops) && s.zone_loss_stops ||
        operation.requirements.survive == 'region' && known(s.region_loss_stops) && s.region_loss_stops))
    let:
      domain: "operation.requirements.survive == 'node' ? 'machine' : operation.requirements.survive"
      tool: "store.failover_tool == '' ? 'a failover manager' : store.failover_tool"
      free_zones: >-
        topology.regions.filter(r, r.name in store.regions)[0].zones.map(z, store.regions[0] + '/' + z) .filter(z, !(z in
        store.zones))
      holds_lock: >-
        store.role == 'cache' && known(operation.holds) && system.coordination.exists(c, c.name == operation.holds &&
        known(c.store) && c.store.name == store.name && !(known(c.purpose) && c.purpose == 'efficiency'))
    options:
      - if: holds_lock
        do: >-
          {store.name} holds the lock {operation.holds}, so {operation.name} must not run without it. Move the lock to a
          replicated store that keeps its grants in a failover.
        decision: which store holds {operation.holds}
        record: coordination.{operation.holds}.store
      - if: store.role == 'cache' && !holds_lock
        do: While {store.name} is down, read from its source, and declare the cache `optional`.
        cost: The source must carry those reads.
        edit:
          - if: known(operation.optional)
            say: ".optional: [{operation.optional}, {store.name}]"
          - say: ".optional: [{store.name}]"
      - if: store.embedded || known(store.per)
        do: >-
          {store.name} exists only where it runs. Keep its data in a replicated store, or state `survive` only on the
          operations that do not use it, and not in the top-level `requirements`.
        decision: whether the data of {store.name} must outlive its {domain}
        record: data.{store.data}.store; .requirements.survive
      - if: store.is_service
        do: Have the provider run {store.name} with a replica in another {domain} and automatic failover.
        ask: Does the provider offer that for {store.name}?
        fact: which replicas and failover the provider offers
        record: stores.{store.name}.replicas; stores.{store.name}.failover
      - if: store.is_leaderless || store.is_consensus
        do: >-
          Place the replicas of {store.name} so that the quorum that its reads and writes wait for remains after the loss
          of any one {domain}. A majority quorum needs three of them.
        decision: which {domain}s hold the replicas
        record: stores.{store.name}.replicas
      - if: store.nodes == 1
        do: >-
          {store.name} has one node. Add a replica in another {domain}, and automate the failover with {tool}, deciding by a
          majority of three nodes in separate {domain}s.
        cost: You run more nodes. An asynchronous replica lacks the last writes when it is promoted.
        decision: which {domain}s hold the new nodes
        record: stores.{store.name}.replicas; stores.{store.name}.failover
        pattern: primary-backup
      - if: "!known(store.automatic_failover) || !store.automatic_failover"
        do:
          - if: known(store.failover.mode)
            say: "{store.name} has a replica, but an operator must promote it."
          - say: "{store.name} has a replica, but the spec declares no automatic `failover`."
          - also: Automate that with {tool}, deciding by a majority of three nodes, and fence the old primary.
        cost: The three nodes that decide need separate failure domains.
        after: [ack-write-loss]
        decision: where the three nodes that vote on a failover run
        record:
          - if: tool == 'Sentinel' && store.region_count == 1 && store.nodes == 2 && store.zone_count == 2 && size(free_zones) > 0
            say: >-
              stores.{store.name}.replicas: [{store.zones}, {free_zones[0]}]; stores.{store.name}.settings.sentinel: true;
              stores.{store.name}.failover: {{mode: automatic, fencing: stonith}}
          - say: stores.{store.name}.failover; stores.{store.name}.replicas
        pattern: primary-backup
      - do: "{store.name} must keep serving {operation.name} after the loss of any one {domain}, but does not as it is placed and configured."
        ask: Which {store.name} replica should take over, and what promotes it?
        decision: which replica takes over
        record: stores.{store.name}.replicas; stores.{store.name}.failover

  - findings: [stopped-by-a-loss-to-be-survived]
    for: operation
    each:
      service: >-
        system.services.filter(s, s.name in operation.stopping_components || size(operation.stopping_components) == 0 &&
        known(operation.service) && s.name == operation.service.name && (known(s.zone_loss_stops) && s.zone_loss_stops ||
        operation.requirements.survive == 'region' && known(s.region_loss_stops) && s.region_loss_stops))
    let:
      domain: "operation.requirements.survive == 'node' ? 'machine' : operation.requirements.survive"
      jobs: &jobs service.operations.filter(o, (known(o.every) || known(o.polls)) && o.has_effects && !known(o.holds))
      spare_zones: >-
        topology.regions.filter(r, r.name in service.regions)[0].zones.map(z, service.regions[0] + '/' + z)
        .filter(z, !(z in service.runs_in))
      is_single: known(service.instances) && service.instances == 1
      has_spare_zone: domain == 'zone' && service.region_count == 1 && service.zone_count == 1 && size(spare_zones) > 0
    options:
      - if: size(jobs) > 0
        do: >-
          Run {service.name} in a second {domain} too, but only once every run of {names(jobs)} claims each
          item with a conditional write before acting on it. Until then, two instances would both do the same work.
        cost: &instances You pay for spare instances.
        after: &claims [non-idempotent-retry, check-then-act-race]
        decision: how each run of {names(jobs)} claims an item
        record: operations.{jobs}.polls; services.{service.name}.instances; services.{service.name}.runs_in
        pattern: work-queue
      - do: Run {service.name} in at least two {domain}s, behind a health check, with enough capacity to lose one.
        cost: *instances
        edit:
          - if: has_spare_zone && is_single
            say: "services.{service.name}.runs_in: [{service.runs_in}, {spare_zones[0]}]; services.{service.name}.instances: 2"
          - if: has_spare_zone
            say: "services.{service.name}.runs_in: [{service.runs_in}, {spare_zones[0]}]"
          - if: domain == 'machine' && is_single
            say: "services.{service.name}.instances: 2"
        decision: which {domain}s run {service.name}
        record: services.{service.name}.runs_in; services.{service.name}.instances

  - findings: [one-instance-without-failover]
    for: service
    let: {jobs: *jobs}
    when: size(jobs) > 0
    options:
      - do: >-
          Run a second instance of {service.name} in another zone, but only once every run of {names(jobs)}
          claims each item with a conditional write before acting on it. Until then, two instances
          would both do the same work.
        cost: *instances
        after: *claims
        decision: how each run of {names(jobs)} claims an item
        record: operations.{jobs}.polls; .instances; .runs_in
        pattern: work-queue

  # A partition between a client and its data.

  - findings: [unavailable-in-a-partition]
    for: operation
    let:
      devices: topology.regions.filter(r, known(r.kind) && r.kind == 'device' && r.name in operation.client_regions)
    when: size(devices) > 0 && operation.is_write
    options:
      - do: >-
          Have {operation.name} commit each change on the device, with an ID and the version that it is based on, and send
          the changes in order when the link returns. If the devices already do that, declare their local store or a
          `fallback`.
        cost: A change made offline can conflict with one made elsewhere.
        decision: how a device resolves a conflict when it reconnects
        record: ".fallback: changes are queued on the device"
