# The edits that write each operation's protocol: its events, its steps and its lock.

- subject: call
  traits:
    needs_step:
      means: Only a step can say how it is made, or that it only reads although other calls to the service do not.
      is: >-
        call.outcome in ['look-up', 'reconcile'] || call.purpose == 'command' ||
        call.purpose == 'read' && call.has_effect != 'no' && (call.has_effect == 'yes' || call.shares_callee)

- subject: operation
  traits:
    sent_later:
      means: The deliveries and the commands that a worker makes from a record that it commits.
      type: calls
      is: >-
        operation.lists_steps ? [] : operation.calls.filter(c,
        (c.purpose == 'delivery' && !c.precedes_writes || c.purpose == 'command' && !c.pushes_state) &&
        (operation.writes.exists(i, i.primary) || !operation.background && (c.purpose == 'delivery' || size(operation.steps) + size(operation.writes) > 0)))
    delegated_writes:
      means: The items that their owners write for it.
      type: items
      is: "operation.runs_at_edge ? [] : operation.writes.filter(i, !(i in operation.local_writes))"
    queued_steps:
      means: The steps that a worker runs after it has responded.
      type: calls
      is: "operation.responds_early && !operation.lists_steps && operation.transaction in ['intent', 'saga'] ? operation.steps : []"
    direct_calls:
      means: The calls that it makes itself.
      type: calls
      is: operation.calls.filter(c, !(c in operation.sent_later) && !(c in operation.queued_steps) && !(operation.runs_at_edge && c.items.exists(i, i in operation.writes)))
    missed_events:
      means: The events from which data is derived that depends on its writes.
      type: names
      is: >-
        merged(merged(system.items.filter(i, i.authority == 'derived' && i.sources.exists(s, s in operation.writes)).map(i, i.writers)).map(o, o.consumed))
    awaited:
      means: The steps of a saga or a recorded intent that it calls itself.
      type: calls
      is: "operation.transaction in ['intent', 'saga'] ? operation.steps.filter(c, c in operation.direct_calls) : []"
    files:
      means: The files that it writes.
      type: items
      is: operation.local_writes.filter(i, i.authority == 'file')
    deleted_files:
      means: Those that it deletes.
      type: items
      is: operation.updates.filter(w, w.kind == 'delete' && w.item in operation.files).map(w, w.item)
    held:
      means: The items that it writes before those steps.
      type: items
      is: "size(operation.awaited) > 0 ? operation.pending.filter(i, !(i in operation.other_writes)) : []"
    confirmed:
      means: The items that its last commit writes.
      type: items
      is: operation.writes.filter(i, !(i in operation.delegated_writes + operation.files + operation.other_writes + operation.held))
    keyed_rows:
      means: The items with a status that it polls or changes, whose row identifies its work. Customers compete for a row of inventory.
      type: items
      is: >-
        merged([operation.advanced, operation.polled, operation.held.filter(i, i.has_states), operation.state_reads]).filter(i,
        operation.background || i.class != 'inventory' || !(i in operation.held))
    is_recorded:
      means: It records its progress, so that a worker can resume it.
      is: >-
        size(operation.waits_for) > 0 && (operation.transaction in ['intent', 'saga'] || size(operation.files) > 0) ||
        size(operation.awaited) > 0 || operation.direct_calls.exists(c, c.outcome in ['look-up', 'reconcile'])
    has_steps:
      means: Its protocol has several commits or calls, whose order the spec leaves open.
      is:
        - operation.designed && !operation.lists_steps
        - size(operation.waits_for) > 0 || size(operation.files) > 0 && size(operation.own_writes) > 0 || operation.direct_calls.exists(c, c.needs_step)

- subject: call
  traits:
    is_last:
      means: No step that can be rejected follows it.
      is: size(call.operation.steps) > 0 && call == call.operation.steps[size(call.operation.steps) - 1]
    undo:
      means: The name of its compensation, if it needs one and can have one.
      type: word
      is: "call in call.operation.steps && call.operation.transaction == 'saga' && !call.is_last && call.service.reversible != 'no' ? 'undo' : ''"
    on_timeout:
      means: What follows an unknown outcome.
      type: word
      is: "call.outcome == 'look-up' ? 'reconcile' : call.outcome == 'reconcile' ? 'escalate' : call.purpose in ['read', 'command'] ? '' : 'retry'"
    key:
      means: The ID under which it is recorded, if the callee can recognize one.
      type: word
      is: "call.purpose == 'participant' || call.outcome in ['same-key', 'look-up'] ? 'request-id' : ''"
    shares_key:
      means: It passes on the key that its operation declares for each row of an item.
      is: call.key != '' && size(call.operation.key_scope) > 0 && call in call.operation.direct_calls

- note: broker
  subject: system
  for: >-
    size(system.queue_tables) == 0 && system.operations.exists(o, size(o.events) + size(o.consumed) + size(o.sent_later) + size(o.queued_steps) + size(o.other_writes) > 0)
  step:
    - if: system.regional
      say: "**Replicate the event broker across regions too,** or an event that it has acknowledged is lost with a region."
    - if: size(system.broker_regions) == 2
      also: Its majority needs a witness in a third place.
  edits:
    - set: {stores: {+events: {product: queue, role: broker, replicas: "{system.broker_places}", replication: raft}}}
    - if: size(system.broker_regions) == 2
      add: {stores: {+events: {replicas: [{place: +witness, role: witness}]}}}

- note: events
  subject: operation
  for: size(operation.events) + size(operation.consumed) > 0
  step:
    - if: operation.designed && size(operation.consumed) > 0 && operation.order != 'leader-sequence'
      say: "**Give {subject} a dead-letter queue.**"
  edits:
    - names: operation.events
      set: {operations: {"{operation}": {publishes: {"{each}": {to: &broker "+{size(system.queue_tables) == 0 ? dyn('events') : dyn(system.queue_tables[0])}{size(system.queue_tables) == 0 ? '' : '-db'}", key: entity-id}}}}}
    - names: operation.consumed
      set: {operations: {"{operation}": {consumes: {"{each}": {from: *broker, ordering: "{operation.ordering == 'total' ? 'total' : 'per-key'}", ack: after-processing}}}}}
    - names: operation.consumed
      set: {operations: {"{operation}": {consumes: {"{each}": {dead_letter: "{operation.order == 'leader-sequence' ? 'false' : 'true'}"}}}}}

- note: change-feed
  subject: operation
  for: operation.designed && size(operation.events) == 0 && size(operation.missed_events) > 0
  edits:
    - names: operation.missed_events
      set: {operations: {"{operation}": {publishes: {"{each}": {to: *broker, via: cdc, key: entity-id}}}}}

- note: sender-operation
  subject: operation
  for: size(operation.sent_later) + size(operation.queued_steps) > 0
  edits:
    - replace: {operations: {"{operation}": {calls: "~"}}}
    - set: {operations: {"{operation}": {calls: "{operation.direct_calls}"}}}
    - calls: operation.sent_later
      set:
        operations:
          "{operation}": {publishes: {"+{operation}-to-{each}": {to: *broker, via: &by_outbox "{operation.writes.exists(i, i.primary) ? 'outbox' : size(operation.files) > 0 ? 'cdc' : ''}", key: entity-id}}}
          "+send-{operation}-to-{each}":
            consumes: {"+{operation}-to-{each}": {from: *broker, ack: after-processing, dead_letter: "true"}}
            calls: ["{each}"]
            idempotency_key: "{each.outcome in ['same-key', 'look-up', 'reconcile'] ? 'message-id' : ''}"
            progress: "{each.outcome in ['look-up', 'reconcile'] ? 'durable' : ''}"
            tolerates: &tolerated "{'duplicate' in operation.tolerates ? ['duplicate'] : []}"
    - calls: operation.sent_later.filter(c, c.needs_step)
      set:
        operations:
          "+send-{operation}-to-{each}":
            steps:
              - &call_step
                do: call-{each}
                calls: ["{each}"]
                undo: "{each.undo}"
                retriable: "{each.purpose == 'read' || each in operation.steps && each.position != 5.0 ? '' : 'true'}"
                idempotent: "{each.purpose == 'command' ? 'true' : ''}"
                lookup: "{each.purpose == 'read' && each.needs_step ? 'true' : ''}"
                idempotency_key:
                  name: "{each.shares_key ? dyn(operation.idempotency_keys[0]) : dyn(each.key)}"
                  per: "{each.shares_key ? dyn(operation.key_scope[0]) : each.key != '' && size(operation.keyed_rows) > 0 && each in operation.direct_calls ? dyn(operation.keyed_rows[0]) : dyn('')}"
                on_timeout: "{each.on_timeout}"
    - if: size(operation.queued_steps) > 0
      set:
        operations:
          "{operation}": {publishes: {"+{operation}-accepted": {to: *broker, via: *by_outbox, key: entity-id}}}
          "+run-{operation}":
            consumes: {"+{operation}-accepted": {from: *broker, ack: after-processing, dead_letter: "true"}}
            idempotency_key: message-id
            tolerates: *tolerated
            progress: durable
            coordinated_by: saga-orchestration
    - calls: operation.queued_steps
      add: {operations: {"+run-{operation}": {steps: [*call_step]}}}

- note: owner-operation
  subject: call
  # Without an operation of its own, a call would be taken to invoke those that are added for other calls.
  for:
    - call.purpose == 'participant' && !system.operations.exists(o, call.service in o.services) || call.items.exists(i, i in call.operation.delegated_writes)
    - system.operations.exists(o, o.delegated_writes.exists(i, call.service in i.owners))
    - call in call.operation.direct_calls + call.operation.queued_steps
  edits:
    - set:
        operations:
          "+{call.operation}-at-{call.service}":
            service: "{call.service}"
            idempotency_key: request-id
            isolation: "{call.operation.serializable ? call.operation.model : call.items.exists(i, i.serialized) ? 'serializable' : ''}"
            ordering_by: "{call.items.exists(i, i.readers.exists(o, o.consistency == 'causal')) ? 'vector' : ''}"
    - if: call in call.operation.direct_calls
      replace: {operations: {"{call.operation}": {calls: "{call.operation.direct_calls}", invokes: {"+{call.operation}-at-{call.service}": "1"}}}}
    - if: call in call.operation.queued_steps
      set: {operations: {"+run-{call.operation}": {invokes: {"+{call.operation}-at-{call.service}": "1"}}}}
    - items: &owned call.items.filter(i, i in call.operation.delegated_writes)
      move:
        from: [operations, "{call.operation}", writes, "{each}"]
        to: [operations, "+{call.operation}-at-{call.service}", writes, "{each}"]
    - items: *owned
      move:
        from: [operations, "{call.operation}", reads, "{each}"]
        to: [operations, "+{call.operation}-at-{call.service}", reads, "{each}"]
    - names: "size(call.operation.own_writes) == 0 && call.is_last && size(call.items) > 0 ? merged([call.operation.events, call.operation.missed_events]) : []"
      move: {from: [operations, "{call.operation}", publishes, "{each}"], to: [operations, "+{call.operation}-at-{call.service}", publishes, "{each}"]}
    - calls: "size(call.operation.own_writes) == 0 && call.is_last && size(call.items) > 0 ? call.operation.sent_later : []"
      move:
        from: [operations, "{call.operation}", publishes, "+{call.operation}-to-{each}"]
        to: [operations, "+{call.operation}-at-{call.service}", publishes, "+{call.operation}-to-{each}"]

- note: owner-progress
  subject: call
  for: size(merged([call.items.filter(i, i in call.operation.delegated_writes).map(i, i.group)])) > 1
  step: "**In {subject}, have {call.service} record its progress,** because it commits to several stores."
  edits:
    - set: {operations: {"+{call.operation}-at-{call.service}": {progress: durable}}}

- note: remote-queue
  subject: operation
  for:
    - operation.offline || operation.continues && operation.partition != 'refuse' && system.multi_region
    - size(operation.sent_later + operation.steps) + size(operation.events) > 0 && !operation.writes.exists(i, i.primary)
  gap: In a partition, {subject} cannot store its messages or pending calls remotely. Queue them locally.
  admits: [unavailable-in-a-partition, requirements-contradict]

- note: shared-steps
  subject: operation
  for: size(operation.awaited) > 1 && size(operation.advanced) == 0 && size(operation.keyed_rows) > 0 && !operation.goes_forward
  gap: >-
    Two runs of {subject} for one row of {operation.keyed_rows[0]} share their calls, so the undo of one can remove what the other relies
    on. Allow one run for each row at a time.
  admits: [atomicity]

- note: participant-key
  subject: call
  for: call.purpose == 'participant'
  edits:
    - set: {services: {"{call.service}": {idempotency_keys: "true"}}}

- note: second-commit
  subject: operation
  for: operation.designed && !operation.lists_steps && size(operation.other_writes) > 0
  edits:
    - set:
        operations:
          "{operation}": {publishes: {"+{operation}-committed": {to: *broker, via: outbox, key: entity-id}}}
          "+finish-{operation}":
            consumes: {"+{operation}-committed": {from: *broker, ordering: per-key, ack: after-processing, dead_letter: "true"}}
            idempotency_key: record-id
            isolation: "{operation.other_writes.exists(i, i.serialized) ? 'serializable' : ''}"
            ordering_by: "{operation.other_writes.exists(i, i.readers.exists(o, o.consistency == 'causal')) ? 'vector' : ''}"
    - items: operation.other_writes
      move: {from: [operations, "{operation}", writes, "{each}"], to: [operations, "+finish-{operation}", writes, "{each}"]}
    - items: operation.other_writes
      move: {from: [operations, "{operation}", reads, "{each}"], to: [operations, "+finish-{operation}", reads, "{each}"]}

- note: protocol-steps
  subject: operation
  for: operation.has_steps
  edits:
    - calls: operation.direct_calls.filter(c, c.purpose == 'read') + operation.waits_for.filter(c, c.purpose == 'delivery')
      add: {operations: {"{operation}": {steps: [*call_step]}}}
    - if: size(operation.files) > size(operation.deleted_files)
      add:
        operations:
          "{operation}":
            steps:
              - do: store-files
                writes: "{operation.files.filter(i, !(i in operation.deleted_files))}"
                idempotent: "true"
                undo: "{size(operation.awaited) > 0 ? 'delete-files' : ''}"
    - if: size(operation.held) > 0
      add: {operations: {"{operation}": {steps: [{do: reserve, reads: "{operation.held.filter(i, i in operation.reads)}", writes: "{operation.held}", undo: release}]}}}
    - calls: operation.steps.filter(c, c in operation.direct_calls)
      add: {operations: {"{operation}": {steps: [*call_step]}}}
    - if: size(operation.confirmed) > 0
      add:
        operations:
          "{operation}":
            steps:
              - do: "{size(operation.waits_for) > 0 ? 'confirm' : 'commit'}"
                reads: "{operation.confirmed.filter(i, i in operation.reads)}"
                writes: "{operation.confirmed}"
                retriable: "{size(operation.waits_for) > 0 ? 'true' : ''}"
    - if: size(operation.deleted_files) > 0
      add: {operations: {"{operation}": {steps: [{do: delete-files, writes: "{operation.deleted_files}", idempotent: "true"}]}}}
    - calls: operation.direct_calls.filter(c, c.purpose in ['delivery', 'command'] && !(c in operation.waits_for))
      add: {operations: {"{operation}": {steps: [*call_step]}}}

- note: declared-step
  subject: call
  for: call.operation.designed && size(call.steps) > 0 && (call.needs_step || call in call.operation.steps)
  edits:
    - names: call.steps
      set:
        operations:
          "{call.operation}":
            steps:
              - do: "{each}"
                undo: "{call.undo}"
                idempotent: "{call.purpose == 'command' ? 'true' : ''}"
                lookup: "{call.purpose == 'read' ? 'true' : ''}"
                on_timeout: "{call.on_timeout}"

- note: declared-delivery
  subject: call
  for: call.operation.designed && size(call.steps) > 0 && call.purpose == 'delivery' && call.is_optional
  edits:
    - names: call.steps
      replace: {operations: {"{call.operation}": {steps: [{do: "{each}", on_error: "~", retriable: "true"}]}}}
    - set: {operations: {"{call.operation}": {progress: durable}}}

- note: progress
  subject: operation
  for: operation.designed && operation.is_recorded
  edits:
    - set: {operations: {"{operation}": {progress: durable, idempotency_key: request-id}}}
    - if: size(operation.awaited) > 0
      set: {operations: {"{operation}": {coordinated_by: saga-orchestration}}}
    - if: size(operation.idempotency_keys) == 0 && size(operation.advanced + operation.polled) > 0
      replace: {operations: {"{operation}": {idempotency_key: {name: row-id, per: "{operation.keyed_rows[0]}"}}}}
    - names: operation.early_commits
      set: {operations: {"{operation}": {steps: [{do: "{each}", undo: release}]}}}

- note: two-phase-steps
  subject: operation
  for: operation.transaction == 'two-phase-commit'
  step:
    - if: operation.own_writes.exists(i, i.has_states)
      say: "**If {subject} may commit only once for each row of {operation.own_writes.filter(i, i.has_states)[0]}, key the transaction by that row.**"
  edits:
    - set: {operations: {"{operation}": {coordinated_by: 2pc, progress: durable}}}
    - if: size(operation.idempotency_keys) == 0 && operation.own_writes.exists(i, i.has_states)
      replace: {operations: {"{operation}": {idempotency_key: {name: row-id, per: "{operation.own_writes.filter(i, i.has_states)[0]}"}}}}

- subject: lock
  traits:
    is_granted:
      means: A lease or a claim chooses its holder.
      is: lock.is_leased || lock.election in ['claim', 'lease']
    databases:
      means: The first item of each group that its holders write.
      type: items
      is: merged([lock.items.filter(i, i.primary).map(i, i.group.items[0])])
    in_database:
      means: Its row is in the database that it protects.
      is: lock.election != 'consensus-lease' && size(lock.databases) == 1 && lock.databases[0].scheme != 'multi-leader'

- note: lock-entry
  subject: lock
  for: lock.is_granted
  edits:
    - if: lock.in_database
      set: {coordination: {"+{lock}-lease": {mechanism: database-row, store: "+{lock.databases[0]}-db"}}}
    - if: "!lock.in_database"
      set:
        stores: {+locks: {product: key-value, role: coordination, replicas: "{system.broker_places}", replication: raft}}
        coordination: {"+{lock}-lease": {store: +locks}}
    - if: "!lock.in_database && size(system.broker_regions) == 2 && lock == system.locks.filter(l, l.is_granted && !l.in_database)[0]"
      add: {stores: {+locks: {replicas: [{place: +witness, role: witness}]}}}
    - set:
        coordination:
          "+{lock}-lease":
            purpose: "{lock.purpose == 'unknown' ? 'leader-election' : lock.purpose}"
            lease: {ttl: "{notation(lock.ttl)}", renew_every: "{notation(lock.renewal)}", clock: server}
            fencing: "{lock.election == 'lease' ? '' : 'token'}"
            on_loss: exit
    - items: lock.databases
      add: {coordination: {"+{lock}-lease": {protects: ["+{each}-db"]}}}
    - if: lock.is_declared
      move: {from: [coordination, "+{lock}-lease"], to: [coordination, "{lock}"]}
    - operations: lock.operations
      set: {operations: {"{each}": {holds: "+{lock}-lease"}}}

# This comes last, so that the copy has the whole protocol.
- note: edge-service
  subject: operation
  for: operation.runs_at_edge
  edits:
    - if: &also_online size(operation.edges) < size(operation.clients)
      copy: {from: [operations, "{operation}"], to: [operations, "+{operation}-online"]}
    - if: *also_online
      replace:
        operations:
          "{operation}": {from: "{operation.edges}"}
          "+{operation}-online": {from: "{operation.clients.filter(r, !(r in operation.edges))}"}
    - services: &elsewhere operation.services.filter(s, size(s.regions) == 0 || s.regions.exists(r, !(r in operation.edges)) || !operation.edges.all(r, r in s.regions))
      set: {services: {"+{each}-at-{operation.edges[0]}": {runs_in: "{operation.edges}"}}}
    - services: *elsewhere
      replace: {operations: {"{operation}": {service: "+{each}-at-{operation.edges[0]}"}}}
