# Traits that several questions share. docs/contributing/adviser.md describes the form of these files.

- subject: system
  traits:
    asked:
      means: The standard terms in `problem` and `summary`. They choose what leads, and decide nothing.
      terms:
        cap: '(?-i:CP|AP|CAP)|linearizab\w+|eventual\w* consisten\w+|consistency|network partitions?'
        raft: raft|consensus
        paxos: paxos
        bft: p?bft|byzantine|(may|might|can|could|that|who) lies?|lying|liars?|cheat\w*|malicious|dishonest|equivocat\w+
        quorum: 'quorums?|(?-i:R ?(\+|and|,) ?W|W ?(\+|and|,) ?R)'
        leaderless: leaderless
        multi-leader: multi.(leader|master)|active.active
        escrow: escrow(?=.*(region|counter))
        isolation: write.skew|lost.updates?|snapshot.isolation|isolation.levels?|read.committed|serializab\w+
        saga: sagas?
        two-phase-commit: 2pc|two.phase|xa
        choreography: choreograph\w+
        outbox: outbox|dual.writes?
        exactly-once: exactly.once|idempoten\w+
        election: split.brain|fencing|leader election|two leaders|leases?(?=.*\b(lock|leader))|elect(s|ed|ing)?(?=.*\b(leader|primary|master|coordinator))
        lock: redlock|redis lock|distributed locks?
        wall-clock: wall.clocks?|timestamps?|ntp
        lamport: lamport
        vector-clock: vectors?(?=.*clock)|version vectors?
        hybrid-clock: hybrid(?=.*clock)|hlc
        truetime: truetime
        crdt: crdts?
        last-writer-wins: lww|last.writ\w+.wins
        operational-transformation: '(?-i:OT)|operational transform\w*'
        heartbeat: heartbeats?
        phi-accrual: phi.accrual
        gossip: 'gossip|(?-i:SWIM)'
    byzantine:
      means: A member may lie.
      is: system.fault_model == 'byzantine' || system.operations.exists(o, o.byzantine)
    multi_region:
      means: There are several data centers.
      is: size(system.regions) > 1
    allowed_regions:
      means: The data centers in which data may be stored.
      type: regions
      is: system.regions.filter(r, r.allowed)
    has_owners:
      means: Several services own data.
      is: size(merged(system.items.map(i, i.owners))) > 1
    prefers_availability:
      means: Availability comes before correctness and durability.
      is: (system.priorities.filter(p, p in ['availability', 'correctness', 'durability']) + ['correctness'])[0] == 'availability'
    prefers_latency:
      means: Latency comes before correctness and durability.
      is: (system.priorities.filter(p, p in ['latency', 'correctness', 'durability']) + ['correctness'])[0] == 'latency'
    leader_rate:
      means: The planning figure for the rows that one leader writes per second.
      type: number
      is: '10000.0'
    leader_bytes:
      means: The planning figure for the data of one leader.
      type: number
      is: '1e13'
    row_rate:
      means: The planning figure for the updates of one row per second.
      type: number
      is: '1000.0'

- subject: service
  traits:
    hints:
      means: What its name suggests. For an external service, this chooses the leading branch of a fork.
      terms:
        payment: pay(ments?|pal|outs?|roll)?|cards?|banks?|stripe|psp|adyen|acquirer|billing|sepa|ach|braintree|debit
        notification: e?mail(er|gun)?|sms|push|notif\w*|slack|smtp|twilio|sendgrid|ses|apns|fcm|pager\w*|whatsapp
        lookup: geocod\w*|maps?|rates|fx|weather|fraud|lookup|scor\w+|forecasts?|quotes?|geoip
        command: devices?|plcs?|batter(y|ies)|valves?|actuators?|chargers?|robots?|inverters?|pumps?|iot|scada|thermostats?

- subject: item
  traits:
    is_table:
      means: It is a table of a blueprint, whose protocol needs one relational leader.
      is: size(item.blueprints) > 0
    written_in_session:
      means: A writer that reads nothing requires a session guarantee, which only the item's readers can give.
      is: item.writers.exists(o, size(o.reads) == 0 && 'session' in o.own_requirements)

- subject: operation
  traits:
    background:
      means: No client waits for it.
      is: operation.trigger in ['message', 'schedule', 'poll']
    designed:
      means: No blueprint defines its protocol.
      is: size(operation.blueprints) == 0
    strong:
      means: It requires a model that a lagging copy cannot give.
      is:
        none:
          - >-
            operation.model in ['unknown', 'eventual', 'strong-eventual', 'causal', 'pram', 'read-your-writes', 'monotonic-reads',
            'monotonic-writes', 'writes-follow-reads', 'bounded-staleness', 'consistent-prefix', 'read-committed', 'read-uncommitted']
          - operation.model == 'sequential' && size(operation.writes) == 0
    session:
      means: It requires a session guarantee.
      is: >-
        operation.states_session || operation.follows || !operation.background && operation.reads.exists(i, i.written_in_session) ||
        operation.model in ['pram', 'read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads']
    causal:
      means: It requires causal order.
      is: operation.model == 'causal' || operation.ordering == 'causal'
    serializable:
      means: It requires transactions without write skew.
      is: operation.model in ['serializable', 'strict-serializable', 'strong-session-serializable', 'update-serializable']
    isolated:
      means: It requires its reads and writes to be one transaction.
      is: operation.strong && !(operation.model in ['linearizable', 'sequential'])
    continues:
      means: It must respond during a partition.
      is: operation.on_partition == 'continue' && !operation.background
    edges:
      means: The sites and devices among its clients.
      type: regions
      is: operation.clients.filter(r, r.kind in ['site', 'device'])
    must_work_offline:
      means: It must run at a site or on a device that is cut off.
      is:
        - size(operation.edges) > 0 && operation.on_partition != 'refuse'
        - operation.on_partition == 'continue' || operation.writes.exists(i, i.written_in.exists(r, r in operation.edges))
    must_stay_up:
      means: It has a target for failures.
      is: operation.survive != 'unknown' || operation.faults > 0.0 || finite(operation.recovery_time) || operation.availability > 0.0
    repeats:
      means: A request can arrive twice, or must be safe to send twice.
      is: operation.is_repeated || size(operation.idempotency_keys) > 0 || operation.exactly_once || finite(operation.timeout) && size(operation.writes) > 0
    harmless:
      means: A second run is declared harmless.
      is: operation.idempotent || 'duplicate' in operation.tolerates

- subject: write
  traits:
    kind:
      means: How it changes the item. `modify` is a read-modify-write, and `adjust` adds or subtracts.
      type: word
      words: [transition, append, modify, increment, decrement, adjust, delete, overwrite]
      is: >-
        write.update == 'append' ? 'append' :
        write.update in ['increment', 'decrement', 'delete'] ? write.update :
        write.changes_state ? 'transition' :
        write.appends && !(write.item.class == 'telemetry' && write.item.count > 0.0 && write.item.retention == 0.0) ? 'append' :
        write.item in write.operation.reads ? 'modify' :
        write.update != 'unknown' ? 'overwrite' :
        intersects(write.item.invariants, ['unique', 'sequential-id']) && write.item.class != 'collaborative-document' ? 'append' :
        write.item.type == 'counter' || write.item.class in ['counter', 'money', 'inventory'] ||
        intersects(write.item.invariants, ['non-negative', 'upper-bound']) ? 'adjust' : 'overwrite'

- subject: item
  traits:
    appended:
      means: Its writers only add rows.
      is: size(item.updates) > 0 && item.updates.all(w, w.kind == 'append')
    counted:
      means: Its writers only add to it and subtract from it.
      is: size(item.updates) > 0 && item.updates.all(w, w.kind in ['increment', 'decrement', 'adjust'])
    modified:
      means: A writer reads it and writes it back.
      is: item.updates.exists(w, w.kind == 'modify')
    replaced:
      means: A writer overwrites or deletes it.
      is: item.updates.exists(w, w.kind in ['overwrite', 'delete'])
    has_transitions:
      means: A writer tests or sets its status.
      is: item.updates.exists(w, w.changes_state && w.kind != 'append')
    bounded:
      means: It has a lower or an upper limit.
      is:
        any:
          - intersects(item.invariants, ['non-negative', 'upper-bound'])
          - item.class == 'inventory' && size(item.invariants) == 0 && item.updates.exists(w, w.kind in ['modify', 'decrement', 'adjust'])
    exclusive:
      means: Only one claim on a value may win.
      is: "'unique' in item.invariants || item.class in ['booking', 'uniqueness'] && size(item.invariants) == 0 && !item.has_states"
    strict:
      means: It has a rule that two independent writers could break together.
      is:
        any:
          - item.bounded || item.invariants.exists(r, !(r in ['monotonic', 'referential']))
          - item.class in ['booking', 'uniqueness', 'coordination'] || item.class == 'money' && item.modified
    precious:
      means: A lost or repeated write is costly.
      is: item.strict || item.class in ['money', 'order', 'inventory', 'identity', 'audit-log']
    keepers:
      means: The operations whose RPO applies to it; its writers, or its readers if the spec names no writer.
      type: operations
      is: "size(item.writers) > 0 ? item.writers : item.readers"
    has_loss_limit:
      means: It or one of those has an RPO.
      is: item.states_data_loss || item.keepers.exists(o, o.states_data_loss)
    loss:
      means: Its RPO. Its own replaces the system's, but not a writer's own.
      type: number
      is: >-
        least([item.data_loss] +
        item.keepers.filter(o, !item.states_data_loss || 'data_loss' in o.own_requirements).map(o, o.data_loss))
    survive_level:
      means: The largest failure that its operations must survive, from 0 for none to 3 for a region.
      type: number
      is: "max_of(item.operations.map(o, o.survive == 'region' ? 3.0 : o.survive == 'zone' ? 2.0 : o.survive == 'unknown' ? 0.0 : 1.0))"
    large:
      means: Its items are too large for a database log.
      is:
        any:
          - item.class == 'blob' || item.type == 'blob' || !item.strict && item.item_bytes >= 5e5
          - >-
            item.class == 'content' && !item.strict && item.type == 'unknown' && item.item_bytes == 0.0 && item.count == 0.0 &&
            item.write_rate > 0.0 && item.bytes >= max_of([system.leader_bytes, item.write_rate * 3e13])
    relaxed:
      means: It takes many writes, which are made alone and may be lost in a failover.
      is:
        - "!item.precious && item.write_rate >= 100.0 && !item.has_transitions"
        - "item.has_loss_limit ? item.loss > 0.0 : item.class in ['telemetry', 'analytics']"
        - item.writers.all(o, size(o.writes) == 1 && size(o.events) == 0 && size(o.calls) == 0 && !o.exactly_once && o.faults <= 1.0)
        - item.operations.all(o, !o.strong && !o.session && !o.causal && o.recovery_time > 30.0)
    beyond_one_leader:
      means: Its writes or its size exceed the planning figures.
      is:
        - item.count != 1.0 || item.appended
        - item.write_rate >= system.leader_rate || item.bytes > system.leader_bytes || item.bytes == 0.0 && item.count >= 1e10
