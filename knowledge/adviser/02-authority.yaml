# Replication, first part: where the writes to each item are accepted.

- subject: operation
  traits:
    writes_strict:
      means: It writes an item with a rule that needs one writer.
      is: operation.writes.exists(i, i.strict)
    writes_homed:
      means: It writes an item that has a home.
      is: operation.writes.exists(i, i.has_home)

- subject: system
  traits:
    has_rows:
      means: Some written item is neither large nor derived, and so can refer to files.
      is: system.items.exists(i, !i.large && !i.has_source && size(i.writers) > 0)
    has_identities:
      means: Some data can grant access.
      is: system.items.exists(i, i.class == 'identity')
    liars:
      means: The members that may lie; at least as many as one member in each region can tolerate.
      type: number
      is: max_of([1.0, ceil(double(size(system.allowed_regions)) / 3.0) - 1.0] + system.operations.map(o, o.faults))
    replicas:
      means: The members of Byzantine consensus; one for each region, and at least 3f + 1.
      type: number
      is: max_of([3.0 * system.liars + 1.0, double(size(system.allowed_regions))])

- subject: item
  traits:
    written_offline:
      means: A writer must work offline.
      is: "!item.is_table && item.writers.exists(o, o.must_work_offline)"
    edges:
      means: The sites and devices that write it.
      type: regions
      is: merged(item.writers.map(o, o.edges))
    online_writers:
      means: The writers whose clients wait for a data center.
      type: operations
      is: item.writers.filter(o, !o.background && !o.must_work_offline && (item.strict || !o.writes_strict))
    must_continue:
      means: Writers in several regions must continue during a partition.
      is: size(merged(item.online_writers.filter(o, o.continues).map(o, o.entries))) > 1
    too_far:
      means: No single region is near enough for the latency targets of its writers.
      is: system.multi_region && !system.regions.exists(r, item.online_writers.all(o, r in o.near_regions))
    write_regions:
      means: The data centers among `written_in`.
      type: regions
      is: item.written_in.filter(r, r.kind == 'unknown')
    loses_nothing_with_region:
      means: It must survive a region failure with RPO 0.
      is: item.loss == 0.0 && item.survive_level == 3.0
    needs_current_value:
      means: An operation requires strong consistency, and `priorities` do not overrule it.
      is:
        - item.writers.exists(o, o.strong) || item.readers.exists(o, o.strong && 'consistency' in o.own_requirements)
        - "!(item.must_continue && system.prefers_availability || item.too_far && system.prefers_latency)"
    mergeable:
      means: Nothing forbids two concurrent writers.
      is:
        none:
          - item.is_table || item.strict || item.conflict == 'reject' || item.has_transitions || item.needs_current_value
          - item.writers.exists(o, o.ordering == 'total' || o.on_partition == 'refuse') || size(item.write_regions) == 1
          - system.multi_region && size(system.allowed_regions) == 1
    needs_local_writes:
      means: One leader cannot serve all its writers.
      is: item.must_continue || (item.too_far || size(item.write_regions) > 1) && !item.loses_nothing_with_region
    limited_only:
      means: Its only invariants are limits, which shares can keep.
      is: item.invariants.all(r, r in ['non-negative', 'upper-bound'])
    divisible:
      means: It is a limit that each region could hold a share of.
      is:
        - item.bounded && item.limited_only && item.counted && item.class != 'money' && !item.exclusive && !item.loses_nothing_with_region
        - item.writers.all(o, size(o.writes) == 1 && o.on_partition != 'refuse') && !item.needs_current_value
        - item.conflict != 'reject' && size(system.allowed_regions) > 1
        - (item.must_continue || item.too_far) && (system.priorities + ['availability'])[0] != 'correctness'
    generated:
      means: It is a stream of unique values that nothing looks up.
      is:
        - item.invariants == ['unique'] && item.appended && size(item.readers) == 0 && item.write_rate >= 1000.0
        - item.class in ['unknown', 'other', 'uniqueness'] && (item.must_continue || item.too_far) && !item.needs_current_value
    homed:
      means: Each item has a home region, or commits with one that has.
      is: size(system.allowed_regions) > 1 && !(item.has_escrow && item.bounded) && (item.has_home || !item.is_table && !item.strict && item.writers.exists(o, o.writes_homed))
    always_writable:
      means: It is a key-value workload in one region that must accept writes on each side of a partition.
      is:
        - "!system.multi_region && item.mergeable && item.writers.all(o, size(o.writes) == 1 && o.ordering != 'per-key')"
        - item.writers.exists(o, o.continues && size(o.edges) == 0) && item.updates.all(w, w.guard == 'unknown')
        - item.beyond_one_leader || item.write_rate >= 1000.0 || size(system.items) == 1
    copies:
      means: Its replicas, if no trusted leader orders its writes.
      type: number
      is: "system.byzantine ? system.replicas : 2.0 * max_of([1.0] + item.operations.map(o, o.faults)) + 1.0"
    quorum:
      means: The smallest quorum of those, of which any two share an honest replica.
      type: number
      is: "ceil((item.copies + (system.byzantine ? system.liars : 0.0) + 1.0) / 2.0)"

- subject: system
  traits:
    tolerable_liars:
      means: The members that may lie if each region runs one, and at least 1.
      type: number
      is: max_of([1.0, ceil(double(size(system.regions)) / 3.0) - 1.0])
    parties:
      means: The members for that many.
      type: number
      is: max_of([4.0, double(size(system.regions))])

- note: crash-faults-only
  question: replication
  subject: system
  benchmark: {fault: lying-leader, rival: raft, option: pbft, with: {replicas: system.parties}}
  for: "!system.byzantine && system.fault_model == 'unknown' && (system.trust in ['multi-organization', 'public'] || 'bft' in system.asked)"
  rank: 96
  lead: If a member may lie, use Byzantine consensus among {system.parties} replicas. The rest of this report assumes that members only crash.
  step: "**Decide whether a member may lie.**"
  gap: One member that lies can break this design.
  fork:
    ask: Do the members only crash, and never lie?
    if_yes: [{set: {topology: {fault_model: crash-recovery}}}]
    if_no: [{set: {topology: {fault_model: byzantine}}}]
    if: system.fault_model == 'unknown'
    key: fault_model
    text: >-
      If members only crash, the steps below hold. If one may lie, replace their replication with an existing BFT engine. Then
      {system.parties} replicas tolerate {system.tolerable_liars} faulty, and commit on
      {ceil((system.parties + system.tolerable_liars + 1.0) / 2.0)}. Sign each request, accept a result only from
      {system.tolerable_liars + 1.0} matching replicas, and replace a stalling leader by a view change.
    assumption: This assumes that members only crash.
  admits: [distrusting-parties-share-a-crash-protocol]
  sources: [{cite: pbft99}]

- table: authority
  title: Where writes are accepted
  question: replication
  subject: item
  figures: [copies, quorum]
  options:
    - id: derived
      title: Derived from its source
      only_if: item.has_source && !item.is_table && !item.strict && item.writers.all(o, o.background || o.trigger == 'webhook')
      provides: [transactions]
      implements:
        - data_loss: item.sources.all(s, s.loss <= item.loss)
          survive: item.sources.all(s, s.survive_level >= item.survive_level && s.loss <= item.loss)
      answer: Follows its source
      because: "`derived_from`"
      rank: 5
      lead: Derive {subject} from the source's committed changes.
      cost: Derived data lags its source, and a rebuild of {subject} needs the source's full state.
      step:
        - if: size(item.writers) == 0 || item.sources.exists(s, s.writers.exists(o, size(o.events) == 0)) && item.writers.all(o, o.trigger == 'message')
          say: >-
            **Feed {subject} from every committed change to the source,** never by a second write from the application. Store the source
            position with each update, so that a replay changes nothing.
        - if: item.large || item.sources.exists(s, s.retention > 0.0 && s.retention < item.retention)
          also: "**Replicate {subject} like primary data,** because a rebuild would be too slow or incomplete."
        - if: >-
            item.survive_level > 0.0 && size(item.readers) > 0 &&
            !(item.large || item.sources.exists(s, s.retention > 0.0 && s.retention < item.retention))
          also: "**Keep a live copy of {subject} in a second {item.survive_level == 3.0 ? 'region' : 'failure domain'},** and rebuild only for repair."
      edits:
        - set: {stores: {"+{item.group.items[0]}-db": {product: sql, role: derived}}}
      sources: [{cite: klep17}]

    - id: file
      title: Files in an object store
      only_if:
        - item.large && !item.is_table && system.has_rows && !item.written_offline && !system.byzantine
        - "!item.modified && !item.strict && !item.counted && !item.has_transitions && item.updates.all(w, w.guard == 'unknown')"
        - item.operations.all(o, !o.isolated || o.items.exists(i, !i.large))
      implements: [survive, data_loss, tolerate_faults]
      gap:
        - if: &with_row item.writers.exists(o, o.writes.exists(i, !i.large || i.strict))
          say: A file of {subject} and its row do not commit together, so a failure can leave an unreferenced file.
      answer: Immutable files in a replicated object store
      because:
        - {if: "item.class == 'blob' || item.type == 'blob'", say: blobs}
        - say: "assumed large, from the stated sizes"
      step:
        - if: size(item.writers) > 0
          say: >-
            **Store {subject} first,** under a name that a retry reuses, and then commit the row that refers to it. Delete unreferenced
            files only after a grace period that is longer than any upload.
        - if: item.updates.exists(w, w.kind == 'delete')
          also: To delete, remove the row first, and the file afterward.
        - if: size(item.writers) > 0 && item.loses_nothing_with_region && system.multi_region
          also: Commit the row only once the file is in a second region.
        - if: size(item.writers) > 0 && !item.loses_nothing_with_region && system.multi_region && item.survive_level == 3.0
          also: Replicate the files to a second region too, and alert on their lag, or a failover leaves rows without content.
      edits:
        - set: {stores: {"+{item.group.items[0]}-db": {product: object-store, role: blob}}}
      admits:
        - half-done-operation-forgotten: *with_row
          atomicity: *with_row
          atomicity-not-met: *with_row
          all-or-nothing-over-several-stores: *with_row
          convergence: *with_row
          exactly-once-not-met: *with_row
      sources: [{cite: s3-uploads}]

    - id: disposable
      title: In memory, without replication
      only_if:
        - size(item.writers) > 0 && !item.is_table && !item.strict && !item.large && !item.written_offline && !system.byzantine
        - item.retention == 0.0 && !item.has_transitions && item.writers.all(o, o.trigger != 'poll')
        - item.writers.all(o, !o.strong && size(o.writes) == 1 && size(o.events) == 0 && !o.exactly_once)
        - "!item.precious && item.updates.all(w, w.guard == 'unknown') && (item.has_source || item.writers.all(o, o.calls.all(c, c.has_effect == 'no')))"
        - any:
            - item.has_loss_limit && !finite(item.loss) && !item.appended
            - >-
              !item.has_loss_limit && item.class in ['session', 'telemetry'] && item.write_rate >= 1000.0 &&
              item.updates.all(w, w.kind == 'overwrite' && !('survive' in w.operation.own_requirements))
      implements: [data_loss]
      gap:
        - if: "!item.has_loss_limit"
          say: A node failure loses {subject} until the next write. If that is unacceptable, state its `data_loss`.
      rank: 5
      lead: Keep {subject} in memory, without replication.
      step:
        - if: system.multi_region
          say: "**Keep each key of {subject} in its writer's region,** and read it there. Treat an unreachable key as unknown."
        - say: "**Treat an unreachable key of {subject} as unknown.**"
      cost: After a restart, {subject} stays empty until the next writes arrive.
      answer: Not replicated; kept in memory with an expiry
      because:
        - {if: item.has_loss_limit, say: "`data_loss: any`"}
        - say: assumed to be replaced by the next write
      edits:
        - set:
            stores:
              "+{item.group.items[0]}-db":
                product: cache
                per: "{size(item.group.regions) > 1 ? 'region' : ''}"
                replicas: "{item.group.regions.map(r, r.places[0])}"
        - if: size(item.group.regions) > 1
          set: {data: {"{item}": {home: per-item, written_in: "{item.group.regions}"}}}
        - operations: "item == item.group.items[0] ? item.group.operations : []"
          add: {operations: {"{each}": {optional: ["+{item.group.items[0]}-db"]}}}
      sources: [{cite: klep17}]

    - id: leader
      title: One leader
      unless:
        - {if: system.byzantine, fact: members may lie}
        - {if: item.written_offline, fact: written offline}
        - {if: size(system.allowed_regions) > 1 && item.has_escrow && item.bounded, fact: "`escrow`"}
        - {if: item.homed, fact: "`home: per-item`"}
        - if: (item.mergeable || item.divisible || item.generated) && item.must_continue
          fact: "`on_partition: continue` in several regions"
        - if: (item.mergeable && item.needs_local_writes || item.divisible || item.generated) && item.too_far
          fact: the latency target rules out a remote leader
        - {if: item.mergeable && item.needs_local_writes, fact: "`written_in` has several regions"}
        - {if: item.always_writable, fact: "`on_partition: continue`, and no invariant"}
      provides: [transactions, conditional-writes]

    - id: bft
      title: Byzantine consensus
      benchmark:
        - if: "'paxos' in system.asked"
          fault: lying-leader
          rival: raft
          option: pbft
          also: [paxos]
          with: {replicas: system.replicas, timeout: item.group.suspect_after}
        - {fault: lying-leader, rival: raft, option: pbft, with: {replicas: system.replicas, timeout: item.group.suspect_after}}
      only_if: system.byzantine
      provides: [ordered-log]
      implements:
        - byzantine
        - tolerate_faults
        - data_loss
        - invariants
        - survive: item.survive_level < 2.0 || double(size(system.allowed_regions)) >= item.copies
      answer: "Byzantine consensus: {system.replicas} replicas, commit on {item.quorum}"
      rank: 90
      lead: >-
        Use Byzantine consensus for {subject}: {system.replicas} independently run replicas, of which {item.quorum} commit.
      why: Raft and Paxos tolerate only crashes, so one member that lies can break them.
      step: >-
        **Replicate {subject} with an existing BFT engine,** one replica for each party. With f = {system.liars}, any two quorums of
        {item.quorum} in {system.replicas} share an honest replica. Order reads through consensus too, and accept
        {system.liars + 1.0} matching signed responses.
      cost: >-
        Progress needs {item.quorum} of {system.replicas} replicas, so a silent liar and a lost site count against the same
        allowance of {system.replicas - item.quorum}.
      gap: Consensus proves who recorded what, not that it is true. A claim about another party needs that party's signature.
      failures:
        partition: Only a side with {item.quorum} replicas commits.
        leader: A view change replaces it, after a timeout that doubles each time.
        lost-message: The client resends to all replicas.
        clock-drift: Only progress depends on timers. The replicated logic must never read a local clock.
        new-node: A committed change admits it, and it verifies a certified snapshot.
        restart: Replicas must have stored their votes, or they can contradict themselves.
      test: Make one replica send conflicting votes and old responses, and check that the honest ones agree.
      edits:
        - set:
            stores:
              "+{item.group.items[0]}-db":
                product: sql
                replicas: "{cycle(size(system.allowed_regions) > 1 ? system.allowed_regions.map(r, r.places[0]) : item.group.leader.voting_places, item.copies)}"
                replication: bft
                failover: {mode: automatic, timeout: "{notation(item.group.suspect_after)}"}
      sources: [{cite: pbft99}]

    - id: local-share
      title: Escrow for each offline location
      benchmark: {fault: limit-in-partition, rival: merge, option: escrow, also: [leader]}
      only_if:
        - item.written_offline
        - any:
            - item.has_escrow && item.bounded
            - >-
              item.bounded && item.limited_only && !item.exclusive && !item.appended && !item.has_home && item.class != 'money' &&
              item.conflict != 'merge' && sum(item.edges.map(r, r.count)) <= 10.0 && item.edges.all(r, r.kind == 'site' || r.count > 1.0)
      provides: [transactions, conditional-writes]
      implements: [{invariants: item.limited_only}]
      answer: "Escrow: a share for each location"
      because: a limit, with offline writes
      rank: 83
      lead: Give each location its own share of {subject} to spend offline.
      why: Independent or merged counters could together pass the limit. A share has only one spender.
      step: >-
        **Give each location a share of {subject}.** It spends only that share. Move shares while connected: the
        giver debits first, and the receiver credits once for each transfer ID. Never reassign the share of an unreachable location.
      fork:
        ask: Do several locations draw on the same quantity of {subject}?
        if_yes: [{set: {data: {"{item}": {escrow: "true"}}}}]
        if_no: [{set: {data: {"{item}": {home: per-item, written_in: "{item.edges}"}}}}]
        if: "!item.has_escrow"
        key: escrow
        text: >-
          If several locations draw on the same quantity, keep this. If each item belongs to one location, make that location its only
          writer.
        assumption: This assumes that several locations draw on the same quantity.
      cost: A location can reject a request while another has some of {subject} left.
      edits:
        - set: {data: {"{item}": {escrow: "true"}}}
      sources: [{cite: escrow86}, {cite: balegas15}]

    - id: local-owner
      title: One owning location for each item
      benchmark: {fault: partition, rival: leader, option: home, also: [last-writer-wins]}
      only_if:
        - item.written_offline
        - any:
            - item.has_home
            - >-
              item.strict && !item.appended && !(item.class in ['money', 'booking', 'uniqueness', 'identity']) &&
              item.conflict != 'merge' && !system.prefers_availability && !item.writers.exists(o, o.strong) &&
              (!item.bounded || item.edges.all(r, r.kind == 'site' || r.count > 1.0))
      provides: [transactions, conditional-writes]
      implements: [{invariants: "!('sequential-id' in item.invariants)"}]
      answer: One owning location for each item
      because:
        - {if: item.has_home, say: "`home: per-item`, written offline"}
        - say: an invariant cannot be merged
      rank: 83
      lead: Give each item of {subject} one owning location, which decides offline.
      step:
        - say: "**Change each item of {subject} only at its owning location.**"
        - if: item.writers.exists(o, size(o.edges) == 0)
          also: The server may take only items that the owner has set aside for it.
      gap:
        - if: &contested item.writers.exists(o, !o.must_work_offline)
          say: A change to {subject} at the server can conflict with the owner's offline one, so keep it pending until the owner confirms it.
        - if: "'sequential-id' in item.invariants"
          also: Numbers of {subject} are gapless only within one location's series. For a single series, assign them at the server.
        - if: "'unique' in item.invariants"
          also: Values of {subject} are unique only within one location, so give each location its own range.
      cost: The server's view of {subject} lags while the owner is offline, and nobody else may change it meanwhile.
      fork:
        ask: Does each item of {subject} belong to one location?
        if_yes: [{set: {data: {"{item}": {home: per-item, written_in: "{item.edges}"}}}}]
        if_no: [{operations: item.writers, set: {operations: {"{each}": {requirements: {consistency: linearizable}}}}}]
        if: "!item.has_home"
        key: home
        text: >-
          If an item belongs to one location, its offline answer is final. If several locations can take the same item, that answer is
          provisional until the server confirms it.
        assumption: This assumes that each item belongs to one location.
      edits:
        - set: {data: {"{item}": {home: per-item}}}
      admits:
        - inferred-model-not-provided
        - invariant-while-cut-off: intersects(item.invariants, ['unique', 'sequential-id'])
          invariant-not-met: *contested
      sources: [{cite: bailis15}]

    - id: local-merge
      title: Local copies that merge
      benchmark: &merging
        - {if: "item.merge == 'last-writer-wins'", fault: partition, rival: leader, option: last-writer-wins}
        - {fault: partition, rival: leader, option: merge}
      only_if:
        - item.written_offline
        - "!item.strict || item.appended && size(item.invariants) == 0 && !item.exclusive || item.bounded && item.conflict == 'merge'"
      provides: [transactions]

    - id: local-accept
      title: Accepted offline, and reconciled
      benchmark: {fault: limit-in-partition, rival: leader, option: merge}
      only_if: item.written_offline && system.prefers_availability && !('sequential-id' in item.invariants)
      provides: [transactions]
      gives_up: [invariants]
      answer: Accepted offline, and reconciled afterward
      because: offline copies cannot check each other
      rank: 93
      lead: "The rule on {subject} cannot hold while locations are offline: accept locally, and limit the exposure."
      step:
        - say: >-
            **Record each offline change to {subject} as an entry with a unique ID.** The server keeps every entry, flags those that
            break the rule, and sends the results back to each location. While connected, ask the server first.
        - if: item.bounded
          also: A balance is the sum of its entries. Cap what one location may take from it while offline.
      conflict:
        - if: item.bounded
          say: >-
            **The limit on {subject} against working offline.** Each cut-off location can spend the same amount, so the worst overdraft
            is the offline cap times the number of locations. To keep the limit exact, give each location a share (`escrow`), or keep
            the balance on a token that the spender carries.
        - say: >-
            **The rule on {subject} against working offline.** Two cut-off locations can accept the same thing. To prevent that, assign
            each value to one location in advance (`home: per-item`).
      edits:
        - set: {data: {"{item}": {conflict: application}}}
      admits: [invariant-while-cut-off, inferred-model-not-provided, required-model-not-provided]
      sources: [{cite: brewer12}, {cite: bailis15}]

    - id: server-confirms
      title: Pending until the server confirms
      benchmark: {fault: limit-in-partition, rival: merge, option: leader}
      only_if: item.written_offline
      provides: [transactions, conditional-writes]
      implements: [invariants]
      gives_up: [on_partition]
      affected: item.writers.filter(o, o.must_work_offline)
      answer: Pending offline; the server decides
      because: an invariant spans locations
      rank: 93
      lead: "The rule on {subject} cannot be guaranteed offline: record the request, and confirm it at the server."
      step: >-
        **Show an offline change to {subject} as pending.** At synchronization, the server assigns any number, and applies the change with
        a conditional write or rejects it.
      fork:
        ask: Can an offline location wait for the server to confirm a change to {subject}?
        if_yes: [{set: {priorities: [correctness]}}]
        if_no: [{set: {priorities: [availability]}}]
        if: size(system.priorities) == 0 && !('sequential-id' in item.invariants)
        key: priorities
        text: >-
          If a location can wait for that, keep this. If it must give a final answer at once, check locally, cap the exposure, and flag
          violations at synchronization.
        assumption: This assumes that a location can wait for that.
      conflict: >-
        **The rule on {subject} against working offline.** Two cut-off locations could take the same thing, so neither can confirm a
        request. This keeps the rule. To confirm offline, give each item one location (`home: per-item`) or each location a share
        (`escrow`).
      admits: [invariant-while-cut-off]
      sources: [{cite: bailis15}]

    - id: home
      title: A home region for each item
      benchmark: {fault: partition, rival: leader, option: home, also: [last-writer-wins]}
      only_if: item.homed || item.mergeable && item.writers.exists(o, o.ordering == 'per-key')
      provides: [transactions, conditional-writes]
      implements:
        - residency: item.resident || !system.has_residency
        - availability
        - survive: item.survive_level < 3.0
        - data_loss: item.survive_level < 3.0
        - recovery_time: item.survive_level < 3.0
      answer: A home region for each item
      because: [{if: "!item.homed", say: "local writes, in order for each key"}]
      rank: 65
      lead: Give each item of {subject} one home region, which alone writes it.
      why: One leader for everything would make remote users wait, and several writers for one item would conflict.
      step:
        - if: item.operations.exists(o, o.recovery_time <= 30.0 || o.faults > 1.0)
          say: "**Route each item of {subject} to its home region,** where a Raft group of {item.copies} voters commits it."
        - if: item.relaxed
          say: "**Route each item of {subject} to its home region,** where a leader commits it alone, with an asynchronous standby."
        - say: "**Route each item of {subject} to its home region,** where a leader commits it with a synchronous standby in another zone."
        - also: To move a home, stop writes at the old one first, and raise an epoch.
      cost: An item cannot be written while its home is unreachable, and nothing is atomic across two homes.
      gap:
        - if: "'unique' in item.invariants"
          say: >-
            A unique constraint on {subject} holds only within one home. Derive the home from the unique value, or claim the value
            first at one global leader.
        - if: "'sequential-id' in item.invariants"
          also: Numbers of {subject} are gapless only within one home.
      failures:
        partition: Only an item's home writes it. A cut-off home stops if it needs another region's acknowledgment or lease.
        leader: A replica in the same region takes over. Other homes are unaffected.
      test: Isolate one region, and check that no item is written in two regions.
      edits:
        - set: {data: {"{item}": {home: per-item, written_in: "{item.group.regions}"}}}
      admits: [latest-while-cut-off, {invariant-while-cut-off: "intersects(item.invariants, ['unique', 'sequential-id'])"}]
      sources: [{cite: klep17}]

    - id: generated
      title: Generated locally
      benchmark:
        none: Generating a value sends no message, so there is no protocol to run.
      only_if: item.generated
      implements: [invariants, availability]
      answer: Generated locally, with a unique prefix
      rank: 75
      lead: Generate {subject} locally, from a generator number that consensus grants only once.
      step: >-
        **Make {subject} unique by construction:** join a generator number and a local counter. Take a new number on each restart. A
        time prefix sorts only roughly, and must never go backward.
      fork:
        ask: Does the system, and not a user, pick the values of {subject}?
        if_yes: [{operations: item.writers, set: {operations: {"{each}": {requirements: {consistency: eventual}}}}}]
        if_no: [{operations: item.writers, set: {operations: {"{each}": {requirements: {consistency: linearizable}}}}}]
        if: item.writers.exists(o, o.model == 'unknown')
        key: consistency
        text: >-
          If the system picks the values, that is enough. If users pick them, every claim must wait for one leader with a unique
          constraint.
        assumption: This assumes that the system picks the values.
      gap:
        - say: No store checks {subject} for duplicates, so two generators must never share a number.
        - if: item.survive_level == 3.0
          also: A lost region's stored values are unavailable until it returns.
      failures:
        partition: Running generators continue. A new one cannot start without its number.
      test: Restart generators, step their clocks back, and check for duplicates.
      edits:
        - set: {data: {"{item}": {home: per-item, written_in: "{item.group.regions}"}}}
      admits:
        - invariant-while-cut-off
        - &region_lost
          failure-not-survived: item.survive_level == 3.0
          recovery-time-not-met: item.survive_level == 3.0
          stopped-by-a-loss-to-be-survived: item.survive_level == 3.0
          all-copies-in-one-zone: item.survive_level == 3.0
      sources: [{cite: bailis15}]

    - id: escrow
      title: Escrow for each region
      benchmark: {fault: limit-in-partition, rival: leader, option: escrow, also: [merge]}
      only_if: item.has_escrow && item.bounded || item.divisible
      provides: [transactions, conditional-writes]
      implements: [{invariants: item.limited_only}, availability]
      answer: "Escrow: a share for each region"
      rank: 75
      lead: Split {subject} into a share for each region (escrow), so that each spends locally and the limit holds.
      why: Independent or merged counters could together pass the limit. A share has only one spender.
      step: >-
        **Hold {subject} in escrow.** Each region spends only its own share, on a leader with a synchronous
        standby. To move a share, the giver debits first, and the receiver credits once for each transfer ID. Never reassign the share
        of an unreachable region.
      cost: A region can reject a request while another has some left, and the total is known only with a delay.
      gap:
        - if: item.survive_level == 3.0
          say: A lost region's share of {subject} is unavailable until that region returns.
      failures:
        partition: Each region spends its share, and then rejects requests.
        leader: The region's standby takes over its share.
      test: Spend in all regions during a partition, and check the total against the limit.
      edits:
        - set: {data: {"{item}": {escrow: "true", written_in: "{item.group.regions}"}}}
      admits: [inferred-model-not-provided, staleness-bound-not-met, *region_lost]
      sources: [{cite: escrow86}, {cite: balegas15}]

    - id: leaderless
      title: Leaderless quorums
      benchmark: {fault: partition, rival: raft, option: leaderless}
      only_if: item.always_writable
      implements:
        - availability
        - tolerate_faults
        - survive: item.survive_level < 3.0
      answer: "Leaderless: N = {item.copies}, W = R = {item.quorum}, sloppy quorum"
      rank: 58
      lead: Replicate {subject} without a leader, and repair differences afterward.
      why: A leader would reject writes during each failover, and on the minority side of a partition.
      step: >-
        **Keep {item.copies} replicas of each key of {subject},** in different failure domains. Write to {item.quorum} and
        read from {item.quorum}. In a partition, any reachable nodes accept the write and hand it over later. Converge by
        read repair and anti-entropy, and find failed nodes by gossip.
      gap: With a sloppy quorum, a read of {subject} can miss the latest write, and there is no compare-and-set.
      failures:
        partition: Each side with {item.quorum} nodes keeps accepting writes.
        lost-message: Hinted handoff or anti-entropy delivers it later.
        slow-node: Other replicas form the quorum.
        new-node: It streams its key ranges before it serves reads.
      test: Write the same key on both sides of a partition, heal it, and compare the replicas.
      edits:
        - set:
            stores:
              "+{item.group.items[0]}-db":
                product: key-value
                replicas: "{cycle(item.group.leader.voting_places, item.group.voters)}"
                replication: quorum
                guarantees: {writes: eventual, quorum: {read: "{item.group.quorum}", write: "{item.group.quorum}"}}
      sources: [{cite: dynamo07}]

    - id: multi-leader
      title: A leader in each region
      benchmark: *merging
      provides: [transactions]
      implements: [availability, survive, data_loss, recovery_time]
      answer: A leader in each region, replicating asynchronously
      rank: 58
      lead: Accept writes to {subject} in every region, and merge them afterward.
      why: One leader would make remote writers wait, and reject them during a partition.
      step:
        - say: >-
            **Commit {subject} in the client's region,** on a leader with a synchronous standby. Ship each region's log to the others,
            resuming from the last acknowledged position. If a region fails, route its clients to another.
      gap:
        - if: finite(item.loss) && item.loss > 0.0
          say: >-
            Losing a region loses its unshipped writes to {subject}. The {time(item.loss)} RPO holds only while the lag is shorter, so
            not during a longer partition: alert at half of it.
        - say: Losing a region loses its unshipped writes to {subject}.
      cost: Regions disagree about {subject} until they have exchanged writes, so no limit or uniqueness can be enforced there.
      failures:
        partition: Each region keeps writing {subject}, and they converge afterward.
        leader: The region's standby of {subject} takes over. Other regions keep writing.
        lost-message: The receiving region resumes from its last position, and ignores what it already has.
        new-node: It copies a snapshot, and replays each region's log before it serves.
      test: Write the same item on both sides of a partition, heal it, and compare the replicas.
      edits:
        - set:
            stores:
              "+{item.group.items[0]}-db":
                product: sql
                replication: async
                guarantees: {local_reads: "true"}
        - regions: "item == item.group.items[0] ? item.group.regions : []"
          if: item.group.loss > 0.0 || !item.group.has_loss_limit
          add: {stores: {"+{item.group.items[0]}-db": {replicas: [{place: "{each}", role: leader}]}}}
        # Only `data_loss: none` depends on the standbys.
        - regions: "item == item.group.items[0] ? item.group.regions : []"
          if: item.group.loss == 0.0 && item.group.has_loss_limit
          add:
            stores:
              "+{item.group.items[0]}-db":
                replicas:
                  - {place: "{each.voting_places[0]}", role: leader}
                  - "{cycle(each.voting_places, 3.0)[1]}"
                  - "{cycle(each.voting_places, 3.0)[2]}"
        - if: item.group.loss == 0.0 && item.group.has_loss_limit
          set: {stores: {"+{item.group.items[0]}-db": {guarantees: {quorum: {write: "2"}}}}}
        - set: {data: {"{item}": {written_in: "{item.group.regions}"}}}
      admits: [multi-leader-loses-unsent-writes, no-loss-while-cut-off, {data-loss-not-met: item.loss > 0.0 && item.loss < system.outage}]
      sources: [{cite: klep17}, {cite: shapiro11}]

- subject: item
  traits:
    at_edge:
      means: Sites or devices accept its writes.
      is: item.authority in ['local-share', 'local-owner', 'local-merge', 'local-accept', 'server-confirms']
    merges:
      means: Concurrent writes to it must be merged.
      is: item.authority in ['multi-leader', 'leaderless', 'local-merge'] && size(item.writers) > 0
    has_current_value:
      means: One place always has its latest value.
      is: item.authority in ['leader', 'home', 'bft', 'file', 'server-confirms']
    primary:
      means: It is kept in a database as the source of truth.
      is: "!(item.authority in ['derived', 'file', 'disposable'])"
    scheme:
      means: How its copy in the data centers is replicated.
      type: word
      is: "item.at_edge ? 'leader' : item.authority"

- subject: operation
  traits:
    offline:
      means: It runs at a site or on a device, without the server.
      is:
        - size(operation.edges) > 0 && operation.on_partition != 'refuse' && !system.byzantine
        - >-
          operation.must_work_offline ||
          size(operation.writes) > 0 && operation.writes.all(i, i.authority in ['local-share', 'local-owner', 'local-merge'])

- note: offline-queue
  question: replication
  subject: operation
  benchmark:
    - {if: "operation.writes.exists(i, i.merge == 'last-writer-wins')", fault: partition, rival: leader, option: last-writer-wins}
    - {if: "operation.writes.exists(i, i.merges)", fault: partition, rival: leader, option: merge}
  for: operation.offline && size(operation.writes) > 0
  rank: 72
  lead: Run {subject} on a local copy, and synchronize through a durable queue.
  step:
    - say: >-
        **Commit {subject} locally,** together with a queue entry that is numbered by origin and sequence. Resend it until the server
        acknowledges it; the server drops numbers that it has applied. Pull other locations' changes from a saved position.
    - if: system.outage > 0.0
      also: Size the queue for {time(system.outage)} offline.
    - if: system.has_identities && operation.writes.all(i, i.authority == 'local-merge')
      also: The server checks permissions again when a change arrives, and may reject it.
  gap: Unsynchronized writes of {subject} exist only where they were made, so an RPO applies only after synchronization.
  failures:
    partition: Each cut-off location runs {subject} on its own copy.
    lost-message: The local queue resends it.
    restart: Each location reloads its copy and its queue from disk.
  test: Work offline on the same item in two places, reconnect in either order, and upload twice.
  admits: [data-loss-not-met, no-loss-while-cut-off]
  sources: [{cite: klep17}]

- note: overwritten-share
  question: replication
  subject: item
  for: item.authority in ['escrow', 'local-share'] && (item.replaced || item.writers.exists(o, item in o.reads || item.authority == 'local-share' && !o.must_work_offline))
  gap: An overwrite of {subject} can erase another location's change, so change a share only by increments and decrements.
  admits: [no-lost-update]
  sources: [{cite: escrow86}]

- note: offline-data-loss
  question: replication
  subject: operation
  for: operation.offline && size(operation.writes) > 0 && 'data_loss' in operation.own_requirements && operation.data_loss <= system.outage
  gives_up: [data_loss]
  rank: 81
  conflict: >-
    **`data_loss` against working offline for {subject}.** Until synchronization, the only copy is where it was written. Show a write as
    saved only once the server has it, or accept that loss.
  sources: [{cite: abadi12}]

- note: location-failure
  question: replication
  subject: operation
  for: operation.offline && (operation.survive != 'unknown' || operation.faults > 0.0 || finite(operation.recovery_time))
  gap: The targets for failures cover the server. While a location's own machine is down, {subject} cannot run there.
  admits:
    [stopped-by-a-loss-to-be-survived, too-few-spare-nodes, recovery-time-not-met, failure-not-survived,
     one-region-while-a-region-must-be-survived, service-in-the-region-to-be-survived]

- note: offline-reference-data
  question: consistency
  subject: item
  for: "!item.at_edge && item.readers.exists(o, o.offline)"
  step: >-
    **Copy {subject} in advance to each offline location.** A cut-off copy learns of neither new entries nor revocations, so promise an
    entry to a user only once that location has acknowledged it.
  sources: [{cite: terry13}]

- note: too-few-parties
  question: replication
  subject: system
  for: system.items.exists(i, i.authority == 'bft') && double(size(system.allowed_regions)) < system.replicas
  gap: >-
    With f = {system.liars}, consensus needs {system.replicas} independent replicas, and the spec allows fewer regions. A party, a region
    or a zone that runs two replicas counts as two faults.
  admits:
    [byzantine-faults-not-tolerated, validators-share-a-domain, too-few-spare-nodes, quorum-lost-with-one-zone,
     quorum-lost-with-one-region, failure-not-survived, recovery-time-not-met, required-model-not-provided, acknowledged-inside-one-region]
  sources: [{cite: pbft99}]

- note: residency-against-consensus
  question: replication
  subject: item
  for:
    - item.authority == 'bft' && item.resident && system.multi_region
    - item.has_home || size(item.write_regions) > 0 && system.regions.exists(r, !(r in item.write_regions))
  gives_up: [residency]
  rank: 85
  conflict: "**Residency against consensus.** Every party stores {subject}. To keep it in its region, replicate only its hash."
  sources: [{cite: pbft99}]
