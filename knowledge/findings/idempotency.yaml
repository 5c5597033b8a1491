- id: retried-without-idempotency
  title: "Non-idempotent retry: the operation is applied twice"
  category: non-idempotent-retry
  severity: high
  for: operation
  let:
    some_steps_are_safe:
      - size(operation.unsafe_steps) > 0
      - operation.steps.exists(s, s.changes_state && s.idempotent)
    repeats_a_call: size(operation.calls) > 0 && !operation.only_counts
    only_calls: size(operation.writes) == 0 && size(operation.calls) > 0
    may_only_read: only_calls && !known(operation.safe_to_repeat) && size(operation.acts_at) == 0
    is_a_job:
      any:
        - known(operation.every)
        - system.coordination.exists(c, operation.written_stores.exists(s, s.name in c.protects))
    counts_without_transaction:
      - size(operation.writes) > 0
      - operation.writes.all(d, known(d.type) && d.type == 'counter' && size(d.invariants) == 0)
      - operation.written_stores.all(s, s.known_product && known(s.transactions) && !s.transactions)
      - operation.written_stores.all(s, known(s.multi_writer) && s.multi_writer)
  search:
    retried-request: {}
    non-idempotent-callee:
      title: "Non-idempotent callee: a retry runs the called operation twice"
      why: >-
        A caller that gets no response cannot know whether the call succeeded. Its own idempotency key stops a repeated
        request, but not a repeated call.
      instead: >-
        Send an idempotency key with the call, and have the called operation store it together with its effect. If that
        effect is an external call, pass the key on, or look up the outcome before calling again.
      decision: which ID the called operation deduplicates by
      record:
        - if: operation.calls.exists(c, c.operations.exists(o, o.has_effects))
          say: operations.{operation.calls.map(c, c.operations.filter(o, o.has_effects))}.idempotency_key
        - say: .idempotency_key
      pattern: idempotency
  pressing: operation.retries_without_end && operation.meets_outages
  message: If a response is lost, the retry of {operation.name} does the work a second time.
  why: >-
    A caller that gets no response cannot know whether the request succeeded. If it did, the retry causes a duplicate
    charge, entry or message.
  instead:
    - if: some_steps_are_safe
      say: >-
        Make the non-idempotent steps idempotent with a key derived from the operation ID and step name, and store the key
        with the step's effect. Until then, retry only the idempotent steps.
    - if: repeats_a_call && operation.calls_know_no_repeat
      say: >-
        Record each attempt durably before calling {names(operation.calls)}, which cannot recognize a repeated call. Insert that
        record under the request's ID, in the first transaction of the request. Answer a retry from it, without writing or calling again.
    - if: repeats_a_call && size(operation.external_calls) == 0
      say: >-
        Send the same idempotency key to {names(operation.calls)} with every attempt. Without a key, retry only reads and
        requests that never reached {names(operation.calls)}.
    - if: repeats_a_call
      say: >-
        Send the same idempotency key to {names(operation.calls)} with every attempt.
    - if: size(operation.writes) == 0 && size(operation.publishes) > 0
      say: >-
        Keep the retries, and have the caller of {operation.name} send an ID that stays the same for each attempt. Put
        that ID in {names(operation.publishes.map(p, p.event))}, and have every consumer deduplicate on it.
    - if: counts_without_transaction
      say: >-
        Store one permanent entry per request ID, and derive {names(operation.writes)} from those entries. The client must
        generate the ID before its first attempt. An increment and a key check cannot share a transaction in
        {names(operation.written_stores)}.
    - say: >-
        Store the request ID under a unique key together with {names(operation.writes)}, and reject duplicate IDs. Have
        the client generate the ID before its first attempt.
    - if: may_only_read
      also: "If {operation.name} only reads, keep the retries and set `idempotent: true` instead."
    - if: size(operation.external_calls) > 0 && !operation.calls_know_no_repeat && is_a_job
      also: >-
        Derive the key from the work itself, such as the record ID and period, so that a later run sends the same key.
    - if:
        - none: some_steps_are_safe
        - operation.writes.exists(d, d.type == 'counter' && d.class != 'money' && size(d.invariants) == 0)
      also: If each user counts only once, store the set of users and count its members.
  edit: &request_key
    - if: operation.effect_calls.all(c, known(c.idempotency_keys) && c.idempotency_keys)
      say: ".idempotent: ~; .idempotency_key: request-id"
  decision: how each effect of {operation.name} recognizes a retry
  record: &key_paths
    - if: operation.calls_know_no_repeat
      say: .steps
    - if: operation.effect_calls.exists(c, !known(c.idempotency_keys))
      say: .idempotency_key; services.{operation.effect_calls.filter(c, !known(c.idempotency_keys))}.idempotency_keys
    - if: size(operation.unsafe_steps) > 0 && !operation.is_short_form
      say: .steps.{operation.unsafe_steps}.idempotency_key
    - if: known(operation.once_per) || known(operation.idempotency_key)
      say: .idempotency_key.per
    - say: .idempotency_key
  pattern: &key_pattern
    - if: operation.calls_know_no_repeat
      say: at-most-once-send
    - say: idempotency
  except: >-
    This is safe if running the operation twice has the same effect as running it once. In that case, set `idempotent:
    true`.
  points: [operation.retries, operation.idempotent]
  sources: [{cite: helland07}, {cite: awsjit}]
  counterexample: answer-lost
  examples:
    caught:
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db}}
        operations: {add: {writes: [balance], idempotent: false, retries: {attempts: 3, backoff: exponential}}}
      - services: {front: {}, stock: {}}
        stores: {db: {product: postgresql}}
        data: {item: {store: db}}
        operations:
          ask: {service: front, calls: [stock], idempotent: false, retries: 3}
          look-up: {service: stock, reads: [item], retries: 3}
    allowed:
      # The layer below retries too, and any duplicate is reported there.
      - services: {front: {}, shop: {}, bank: {external: true, idempotency_keys: true}}
        operations:
          ask: {service: front, calls: [shop], retries: 3}
          pass-on: {service: shop, calls: [bank], retries: 3}
      # Progress is durable, and the called service deduplicates.
      - services: {office: {idempotency_keys: true}}
        stores: {db: {product: postgresql}}
        data: {claim: {store: db, class: order}}
        operations: {hand-over: {reads: [claim], calls: [office], writes: [claim], progress: durable, retries: {attempts: 9, backoff: exponential}}}
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db}}
        operations: {add: {writes: [balance], idempotency_key: request id, retries: {attempts: 3, backoff: exponential}}}
      - services: {provider: {external: true, idempotency_keys: true}}
        operations: {book: {steps: [{do: charge, calls: provider, idempotent: true}], retries: {attempts: 4, backoff: exponential}}}
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db}}
        operations: {add: {writes: [balance], idempotent: false, retries: {attempts: 1}}}
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db}}
        operations: {show: {reads: [balance], retries: {attempts: 5, backoff: exponential}}}
      # Setting the same value again is idempotent.
      - stores: {db: {product: postgresql}}
        data: {address: {store: db, class: identity}}
        operations: {move-house: {writes: [address], retries: {attempts: 5, backoff: exponential}}}
      - stores: {db: {product: postgresql}}
        data: {views: {store: db, class: analytics, type: counter}}
        operations: {count-view: {writes: [views], retries: {attempts: 5, backoff: exponential}}}
    presumed:
      - services: {mill: {}}
        operations: {grind: {calls: [mill], retries: {attempts: 3, backoff: exponential}}}
      - stores: {db: {product: postgresql}}
        data: {sale: {store: db, class: order}, state: {store: db, class: other}}
        operations: {sell: {writes: [sale, state], retries: {attempts: 3, backoff: exponential}}}

- id: effect-retried-without-a-key
  title: "Duplicate side effect: an external call is retried without a key"
  category: non-idempotent-retry
  severity: high
  for: operation
  search:
    retried-call: {}
  message: "{operation.name} retries an external call that may already have succeeded."
  why: >-
    A delayed or lost response looks like a failure. Unless every attempt uses the same idempotency key, a retry is
    treated as a new request.
  instead:
    - say: >-
        Send the same idempotency key to {names(operation.external_calls)} with every attempt.
  edit:
    - if: operation.external_calls.all(c, known(c.idempotency_keys) && c.idempotency_keys)
      say: ".steps.{operation.unsafe_steps.filter(s, s.is_external)}.idempotent: ~; .idempotent: ~; .idempotency_key: request-id"
  decision: how a repeated call to {names(operation.external_calls)} is recognized or prevented
  record: *key_paths
  pattern: *key_pattern
  points: [operation.retries, operation.calls, operation.steps]
  sources: [{cite: helland07}, {cite: awsjit}]
  counterexample: call-repeated
  examples:
    caught:
      - services: {bank: {external: true}}
        operations: {charge: {calls: [bank], idempotent: false, retries: {attempts: unbounded}}}
      - services: {provider: {external: true, idempotency_keys: true}}
        operations: {book: {steps: [{do: charge, calls: provider, idempotent: false}], retries: {attempts: 4, backoff: exponential}}}
    allowed:
      # Progress is durable, and the bank deduplicates.
      - services: {bank: {external: true, idempotency_keys: true}}
        stores: {db: {product: postgresql}}
        data: {order: {store: db}}
        operations: {buy: {steps: [{do: create, writes: [order], undo: cancel}, {do: charge, calls: bank, undo: refund}], progress: durable, retries: {attempts: 5, backoff: exponential}}}
      - services: {bank: {external: true, idempotency_keys: true}}
        operations: {pay: {calls: [bank], idempotency_key: payment id, retries: {attempts: 5, backoff: exponential}}}
      - services: {bank: {external: true, idempotency_keys: true}}
        stores: {db: {product: postgresql}}
        data: {order: {store: db}}
        operations: {buy: {steps: [{do: create, writes: [order], undo: cancel}, {do: charge, calls: bank, idempotent: true}], retries: {attempts: 5, backoff: none}}}
      - services: {maps: {external: true}}
        operations: {find: {calls: [maps], retries: {attempts: 5, backoff: exponential}}}
      - services: {maps: {external: true, idempotency_keys: false}}
        operations: {find: {calls: [maps], retries: {attempts: 5, backoff: exponential}}}
    presumed:
      - services: {wallet: {external: true, idempotency_keys: false}}
        stores: {trips: {product: custom}}
        data: {fare: {store: trips}}
        operations: {settle: {steps: [{do: reckon, writes: [fare]}, {do: charge, calls: wallet}], coordinated_by: saga-orchestration, retries: {attempts: 10, backoff: exponential}}}
      - services: {bank: {external: true, idempotency_keys: true}}
        stores: {db: {product: postgresql}}
        data: {order: {store: db}}
        operations: {buy: {steps: [{do: create, writes: [order], undo: cancel}, {do: charge, calls: bank}], retries: {attempts: 5, backoff: none}}}
      - services: {hotel: {external: true}}
        operations: {book: {steps: [{do: reserve, calls: hotel, undo: release}], retries: {attempts: unbounded, backoff: exponential}}}
      - services: {signing: {external: true, idempotency_keys: false}}
        operations: {send: {calls: [signing], retries: {attempts: 5, backoff: exponential}, requirements: {exactly_once: true}}}

- id: slow-answer-repeats-the-effect
  title: "Duplicate side effect: a slow call times out and is retried"
  category: non-idempotent-retry
  cause: outcome-unknown
  severity: critical
  for: operation
  let:
    late_callees: operation.late_at.filter(c, c.takes_no_keys)
    is_durable: known(operation.progress) && operation.progress == 'durable'
    keyless_steps: operation.steps.filter(s, !s.escalates && s.effect_calls.exists(c, c.takes_no_keys))
  search:
    slow-call-retried: {}
  caution:
    - if:
        any:
          - late_callees.exists(c, known(c.instances) && c.instances >= 100)
          - known(topology.longest_outage) && topology.longest_outage >= duration('1h')
      also: >-
        Give each call a deadline, and never send a call whose deadline has passed. Discard any call that has been
        superseded by a newer one.
  message: "{operation.name} times out and retries while the callee is still processing the first call."
  why: >-
    A timeout does not reveal the outcome, and a slow dependency is usually still processing the request. A slow
    response is enough to trigger this. No crash or network partition is needed.
  instead:
    - if: "!is_durable"
      say: >-
        Disable automatic retries of {operation.name}. A call that times out may have taken effect, so record it as
        unknown, and reconcile it before you send it again.
    - say: >-
        Disable automatic retries of the call from {operation.name} to {names(late_callees)}. Then, before each call,
        persist a `pending` record with your own reference ID. Also use that ID to look up the call's outcome after a
        timeout or crash, or alert an operator if no lookup exists (`on_timeout: escalate`). Resend the call only if you
        know it was not applied. A timeout well above the tail latency makes such lookups rare.
  edit:
    - if: "!is_durable"
      say: ".retries.attempts: 1"
  decision: whether a lookup or a person resolves a call whose outcome is unknown
  record:
    - if: size(keyless_steps) > 0 && !known(operation.idempotency_key)
      say: ".steps.{keyless_steps}.on_timeout: escalate; .progress: durable; .idempotent: ~; .idempotency_key: request-id"
    - if: size(keyless_steps) > 0
      say: ".steps.{keyless_steps}.on_timeout: escalate; .progress: durable"
    - say: .steps
  pattern: at-most-once-send
  points: [operation.timeout, operation.retries]
  sources: [{cite: helland07}, {cite: awsjit}]
  counterexample: slow-answer
  examples:
    caught:
      - services: {bank: {external: true, idempotency_keys: false, latency: {p50: 1s, p99: 6s}}}
        stores: {db: {product: postgresql}}
        data: {payout: {store: db}}
        operations:
          pay-out:
            steps: [{do: send, calls: bank, idempotent: false}, {do: note, writes: [payout], idempotent: true}]
            progress: durable
            timeout: 2s
            retries: {attempts: 3, backoff: exponential}
      - topology: {regions: {hall: {zones: [a]}, field: {zones: [a]}}, links: [{between: [hall, field], rtt: {p50: 100ms, p99: 3s}}]}
        services: {control: {runs_in: [hall/a]}, valve: {runs_in: [field/a], external: true, idempotency_keys: false}}
        operations: {turn: {service: control, calls: [valve], idempotent: false, timeout: 1s, retries: {attempts: 3, backoff: exponential}}}
      - services: {carrier: {external: true, idempotency_keys: false, latency: {p99: 4s}}}
        operations: {book: {steps: [{do: reserve, calls: carrier, idempotent: false}], timeout: 1s, retries: {attempts: 2, backoff: exponential}}}
    allowed:
      # After a timeout, the step looks up the outcome instead of calling again.
      - services: {bank: {external: true, idempotency_keys: false, latency: {p99: 6s}}}
        operations:
          pay:
            steps: [{do: send, calls: bank, idempotent: false, on_timeout: reconcile}]
            idempotency_key: request-id
            timeout: 2s
            retries: {attempts: 3, by: operation}
      - services: {bank: {external: true, idempotency_keys: true, latency: {p50: 1s, p99: 6s}}}
        operations: {pay-out: {steps: [{do: send, calls: bank, idempotent: false}], timeout: 2s, retries: {attempts: 3, backoff: exponential}}}
      - services: {bank: {external: true, idempotency_keys: false, latency: {p50: 1s, p99: 6s}}}
        operations: {pay-out: {steps: [{do: send, calls: bank, idempotent: false}], timeout: 20s, retries: {attempts: 3, backoff: exponential}}}
      - services: {bank: {external: true, idempotency_keys: false, latency: {p50: 1s, p99: 6s}}}
        operations: {pay-out: {steps: [{do: send, calls: bank, idempotent: false}], timeout: 2s, retries: {attempts: 1}}}

- id: people-repeat-the-effect
  title: Double submit without an idempotency key
  category: non-idempotent-retry
  severity: high
  for: operation
  search:
    resubmitted: {}
  message: If {operation.name} does not respond, users submit the request again, and each submission is processed.
  why: >-
    To a user, a slow response looks like no response. Two clicks arrive as two requests, often concurrently on
    different servers, and the duplicate looks the same as a new request.
  instead:
    - if: size(operation.publishes) > 0 && size(operation.writes) == 0
      say: >-
        Before processing each {names(operation.publishes.map(p, p.event))}, record it with a conditional write under a
        key derived from the entity that it refers to, and skip it if the key exists. Publish it from the newly written record until
        the broker acknowledges, so that a crash in between loses nothing.
    - if: size(operation.effect_calls) > 0
      say: >-
        Assign each form an ID when it is opened. Commit that ID under a unique key before any call to
        {names(operation.effect_calls)}. If the ID exists, return the first request's status instead of starting again.
    - say: >-
        Assign each form an ID when it is opened, and reject IDs that were already used. A unique key written in the
        same transaction as the effect enforces this, even for concurrent submissions.
  edit: *request_key
  decision: where {operation.name} records the IDs that it has seen
  record: *key_paths
  pattern: *key_pattern
  points: [operation.repeated_by_users, operation.idempotent]
  sources: [{cite: helland07}, {cite: helland09}]
  counterexample: answer-lost
  examples:
    caught:
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db}}
        operations: {send: {writes: [balance], idempotent: false, repeated_by_users: true}}
      - services: {bank: {external: true}}
        operations: {pay: {calls: [bank], idempotent: false, repeated_by_users: true}}
      - stores: {commands: {product: custom, role: broker}}
        operations: {unlock: {publishes: {Unlock: {to: commands}}, idempotent: false, repeated_by_users: true}}
    presumed:
      # Order numbers are unique, so the duplicate order gets a new one.
      - stores: {db: {product: postgresql}}
        data: {order: {store: db, class: order, invariants: [unique]}}
        operations: {buy: {writes: [order], repeated_by_users: true}}
    allowed:
      - stores: {db: {product: postgresql}}
        data: {vote-count: {store: db, class: other, invariants: [unique]}}
        operations: {report: {writes: [vote-count], repeated_by_users: true}}
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db}}
        operations: {send: {writes: [balance], idempotency_key: form token, repeated_by_users: true}}
      - stores: {db: {product: postgresql}}
        data: {address: {store: db}}
        operations: {rename: {writes: [address], idempotent: true, repeated_by_users: true}}

- id: redelivery-repeats-the-effect
  title: "Non-idempotent consumer: a redelivered message is applied twice"
  category: non-idempotent-retry
  severity: high
  for: operation
  let:
    commits_in_a_transaction: >-
      operation.written_stores.exists(s, s.role in ['source-of-truth', 'coordination'] && !(known(s.transactions) &&
      !s.transactions) || s.role == 'derived' && s.transactions)
    # Data that is duplicated or double-counted when it is written again.
    added: >-
      operation.writes.filter(d, !operation.only_replaces_values &&
      (size(d.derived_from) == 0 || known(d.type) && d.type in ['counter', 'log'])).filter(d,
      !known(d.class) && !known(d.type) ||
      d.class in ['money', 'inventory', 'booking', 'order', 'messages', 'counter'] &&
      !(known(d.type) && d.type == 'register' && !operation.read_then_write.exists(r, r.name == d.name)) ||
      known(d.type) && d.type in ['counter', 'log', 'sequence'] &&
      !(d.class in ['analytics', 'telemetry', 'feed', 'search', 'configuration', 'blob']))
    added_at: operation.written_stores.filter(s, s.role != 'cache' && added.exists(d, d.stores.exists(t, t.name == s.name)))
  search:
    redelivered: {}
  pressing: operation.retries_without_end && operation.meets_outages
  message: If a message is delivered again, {operation.name} repeats its effect.
  why: >-
    If a consumer stops after processing a message but before acknowledging it, the message is redelivered. Deployments,
    rebalances and slow responses cause this every day.
  instead:
    - if: size(operation.effect_calls) > 0 && !operation.calls_know_no_repeat
      say: >-
        Send the work item's ID to {names(operation.calls)} as the idempotency key with every attempt.
    - if: size(added) > 0 && added.all(d, known(d.class) && d.class == 'counter')
      say: >-
        Store the message IDs in a set and count its members instead of incrementing {names(added)}. Alternatively,
        store each ID in the same atomic write as the increment, and skip IDs that already exist.
    - if: operation.effect_calls.exists(s, known(s.idempotency_keys) && !s.idempotency_keys)
      say: >-
        A redelivery also repeats the call to {names(operation.effect_calls)}, which no transaction covers. Commit a claim with the
        message's ID before the call, call only if the claim is new, and leave an unknown outcome to a person. Store that ID with
        each write too.
    - if: size(added_at) > 1
      say: >-
        Store the message ID in each of {names(added_at)}, in the same atomic write as that store's update, because no
        transaction spans them. Keep the IDs for longer than the redelivery window. Alternatively, update only one store
        and copy the result to the others.
    - if: commits_in_a_transaction && size(added) > 0
      say: >-
        Store the message ID under a unique key in the transaction that updates {names(added)}. Keep the IDs for longer
        than the redelivery window. Alternatively, make the write itself idempotent.
    - if: commits_in_a_transaction
      say: >-
        Store the message ID under a unique key in the transaction that applies the message. Keep the IDs for longer
        than the redelivery window. Alternatively, make the write itself idempotent.
    - say: Key the result by the message's ID or version, so that a redelivery overwrites it with the same value.
    - if: commits_in_a_transaction && operation.counts_repeats && size(operation.external_calls) == 0
      also: >-
        For a sum that is computed in order from a log, you can instead store the offset of the last message included.
  edit:
    - if: operation.effect_calls.all(c, known(c.idempotency_keys) && c.idempotency_keys)
      say: ".idempotent: ~; .idempotency_key: message-id"
  decision: how each effect of {operation.name} recognizes a redelivered message
  record: *key_paths
  pattern: *key_pattern
  points: [operation.idempotent, operation.consumes]
  sources: [{cite: rich18, at: "§3.3"}, {cite: klep17, at: "ch. 11"}]
  counterexample: redelivery
  examples:
    caught:
      - stores: {events: {product: kafka, role: broker}, db: {product: postgresql}}
        data: {shipment: {store: db}}
        operations: {ship: {consumes: {Ordered: {from: events, delivery: at-least-once}}, writes: [shipment], idempotent: false}}
      - services: {mail: {external: true}}
        stores: {events: {product: kafka, role: broker}}
        operations: {tell: {consumes: {Ordered: {from: events, delivery: at-least-once}}, calls: [mail], idempotent: false}}
      - stores: {events: {product: kafka, role: broker}, reports: {product: clickhouse, role: derived}}
        data: {clicks: {store: reports, class: analytics, type: log}}
        operations: {load: {consumes: {Click: {from: events, delivery: at-least-once}}, writes: [clicks], idempotent: false}}
    allowed:
      # It replaces the value without reading it.
      - stores: {db: {product: postgresql}, bus: {product: kafka}}
        data: {status: {store: db, class: order}}
        operations: {track: {consumes: {Scanned: {from: bus, delivery: at-least-once}}, writes: [status], update: overwrite}}
      - stores: {events: {product: kafka, role: broker}, index: {product: elasticsearch, role: search-index}}
        data: {pages: {store: index, class: search}}
        operations: {index-page: {consumes: {Saved: {from: events, delivery: at-least-once, dead_letter: true}}, writes: [pages]}}
      - stores: {events: {product: kafka, role: broker}, db: {product: postgresql}}
        data: {shipment: {store: db}}
        operations: {ship: {consumes: {Ordered: {from: events, delivery: at-least-once}}, writes: [shipment], idempotent: true}}
      - stores: {events: {product: kafka, role: broker}, db: {product: postgresql}}
        data: {shipment: {store: db}}
        operations: {ship: {consumes: {Ordered: {from: events, delivery: at-most-once}}, writes: [shipment], idempotent: false}}

- id: done-again-after-a-break
  title: "Duplicate side effect: a rerun repeats finished work"
  category: non-idempotent-retry
  formerly: done-again-until-marked
  severity: high
  for: operation
  search:
    rerun: {}
  message: If {operation.name} is interrupted before it marks its work as done, the next run repeats that work.
  why: >-
    A crash, timeout or restart can occur between an effect and its record. A later run then finds the work still
    pending.
  instead: Derive an idempotency key from the item, so that a rerun reuses it.
  decision: which ID of the item stays the same in every run
  record: *key_paths
  pattern: *key_pattern
  points: [operation.calls, operation.steps]
  sources: [{cite: helland07}, {cite: awsjit}]
  examples:
    caught:
      - services: {mail: {external: true, idempotency_keys: false}}
        stores: {db: {product: postgresql}}
        data: {reminder: {store: db, class: messages}}
        operations: {remind: {every: 1h, reads: [reminder], calls: [mail], writes: [reminder], idempotent: false}}
    allowed:
      - services: {post-office: {external: true}}
        stores: {letters: {product: mysql}}
        data: {letter: {store: letters, class: messages}}
        operations:
          send-letter:
            steps: [{do: look, reads: [letter]}, {do: mark-sent, writes: [letter]}, {do: hand-over, calls: post-office}]
            idempotent: false
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}}
        data: {fee: {store: db, class: money}}
        operations: {collect: {reads: [fee], calls: [bank], writes: [fee], guard: row-lock, idempotency_key: member and year}}
      - services: {authority: {external: true}}
        stores: {db: {product: postgresql}}
        data: {certificate: {store: db, class: identity}}
        operations: {renew: {reads: [certificate], calls: [authority], writes: [certificate]}}
      - services: {rates: {external: true}}
        stores: {db: {product: postgresql}}
        data: {price: {store: db, class: money}, offer: {store: db, class: order}}
        operations: {offer: {reads: [price], calls: [rates], writes: [offer]}}
    presumed:
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}}
        data: {fee: {store: db, class: money}}
        operations: {collect: {reads: [fee], calls: [bank], writes: [fee], guard: row-lock}}

- id: caller-sends-again
  title: "Duplicate request: caller retries are not deduplicated"
  category: non-idempotent-retry
  severity: high
  for: operation
  search:
    resent-by-caller: {}
  message: The caller of {operation.name} retries after a timeout, and the work is done twice.
  why: >-
    A webhook sender retries until it gets a response, for hours or days. It cannot distinguish a slow response from a
    lost one, so duplicates occur in normal operation and sometimes arrive concurrently.
  instead:
    - if: size(operation.writes) > 0
      say: >-
        Store the ID that {names(operation.called_by)} {pick(operation.called_by, 'sends', 'send')} under a unique key,
        in the transaction that updates {names(operation.writes)}. For a duplicate, return success and do nothing.
    - say: >-
        Store the ID that {names(operation.called_by)} {pick(operation.called_by, 'sends', 'send')} under a unique key,
        and forward it as the idempotency key. For a duplicate, return success and do nothing.
  edit: ".idempotent: ~; .idempotency_key: event-id"
  decision: which ID of the caller identifies a repeated request
  record: *key_paths
  pattern: *key_pattern
  points: [operation.called_by]
  sources: [{cite: helland07}, {cite: awsjit}]
  counterexample: answer-lost
  examples:
    caught:
      - services: {card-processor: {external: true}, mail: {external: true}}
        operations: {thank: {called_by: [card-processor], calls: [mail], idempotent: false}}
    allowed:
      - services: {card-processor: {external: true}}
        stores: {db: {product: postgresql}}
        data: {credit: {store: db, class: money}}
        operations: {take-webhook: {called_by: [card-processor], writes: [credit], idempotency_key: event id}}
      - services: {card-processor: {external: true}}
        stores: {db: {product: postgresql}}
        data: {credit: {store: db, class: money}}
        operations: {take-webhook: {called_by: [card-processor], writes: [credit], guard: unique-index}}
      - services: {code-host: {external: true}}
        stores: {db: {product: postgresql}}
        data: {branch: {store: db, class: other}}
        operations: {take-webhook: {called_by: [code-host], writes: [branch]}}
    presumed:
      - services: {card-processor: {external: true}}
        stores: {db: {product: postgresql}}
        data: {credit: {store: db, class: money}}
        operations: {take-webhook: {called_by: [card-processor], writes: [credit]}}

- id: every-instance-runs-it
  title: "Duplicate scheduled job: every instance runs it"
  category: non-idempotent-retry
  severity: high
  for: operation
  search:
    started-by-every-instance: {}
  message: Every instance starts {operation.name}, so the same work is done once per instance.
  why: >-
    An in-process timer fires in every instance. The problem stays hidden with one instance and appears later, when a
    second is added.
  instead: >-
    Have each instance try to claim the run by inserting a row with a unique key on the scheduled time, and skip the run
    if the insert fails. Alternatively, start the job from a single scheduler outside {operation.service.name}.
  edit: ".fires_on: one-instance"
  except: "This is safe if a scheduler already starts the job only once. In that case, set `fires_on: one-instance`."
  points: [operation.every]
  sources: [{cite: sre16, at: "ch. 24"}]
  examples:
    caught:
      - services: {billing: {instances: 2}}
        stores: {db: {product: postgresql}}
        data: {invoice: {store: db, class: money}}
        operations: {bill: {service: billing, writes: [invoice], every: 1d, fires_on: every-instance, idempotent: false}}
    allowed:
      - services: {shop: {instances: 1}, mail: {external: true}}
        operations: {remind: {service: shop, calls: [mail], every: 1d}}
      - services: {billing: {instances: 2}}
        stores: {db: {product: postgresql}}
        data: {invoice: {store: db, class: money}}
        operations: {bill: {service: billing, writes: [invoice], every: 1d, guard: unique-index}}
      - services: {pages: {instances: 4}}
        stores: {db: {product: postgresql}}
        data: {totals: {store: db, class: analytics}}
        operations: {count: {service: pages, writes: [totals], every: 1h}}
    presumed:
      - services: {shop: {instances: 3}, mail: {external: true}}
        operations: {remind: {service: shop, calls: [mail], every: 1d}}

- id: file-taken-in-twice
  title: "Duplicate import: the same file can be processed twice"
  category: non-idempotent-retry
  severity: high
  for: operation
  let:
    added: >-
      operation.writes.filter(d, !known(d.class) && !known(d.type) ||
      d.class in ['money', 'inventory', 'booking', 'order', 'messages', 'counter'] &&
      !(known(d.type) && d.type == 'register' && !operation.read_then_write.exists(r, r.name == d.name)) ||
      known(d.type) && d.type in ['counter', 'log', 'sequence'] &&
      !(d.class in ['analytics', 'telemetry', 'feed', 'search', 'configuration', 'blob']))
    # Excludes files generated here from the same data, which only restore an earlier state.
    files: >-
      operation.reads.filter(d, (known(d.class) && d.class == 'blob' || d.stores.exists(s, s.role == 'blob')) &&
      !d.writers.exists(o, o.reads.exists(r, operation.writes.exists(w, w.name == r.name))))
  when:
    - size(files) > 0 && operation.writes.exists(d, d.class in ['money', 'order', 'inventory', 'booking'])
    - size(operation.consumes) == 0 && size(operation.called_by) == 0
    # A request that only counts its reads of a file imports nothing.
    - none: operation.can_be_called && operation.writes.all(d, known(d.type) && d.type == 'counter')
    - none: known(operation.retries.attempts) && operation.retries.attempts > 1
  unless:
    - operation.safe_to_repeat
    - known(operation.guard) && operation.guard == 'unique-index' && size(operation.calls) == 0
  message: If the same {names(files)} is sent or read a second time, {operation.name} updates {names(added)} again.
  why: >-
    Senders resend a file when they are unsure it arrived, users upload it again, and an interrupted import restarts
    from the beginning. The duplicate often has a different file name.
  instead: >-
    Store each entry's ID under a unique key, and skip entries that already exist. If entries have no ID, reject any
    file whose checksum you have seen before.
  edit:
    - if: size(operation.effect_calls) == 0 && !operation.written_originals.exists(s, s.accepts_every_write)
      say: ".idempotent: ~; .idempotency_key: entry-id"
  decision: which ID or checksum identifies an imported entry
  record: ".idempotent: ~; .idempotency_key: entry-id"
  pattern: idempotency
  points: [operation.reads]
  sources: [{cite: helland07}]
  examples:
    caught:
      - stores: {inbox: {product: s3}, db: {product: postgresql}}
        data: {delivery-list: {store: inbox, class: blob}, stock: {store: db, class: inventory}}
        operations: {book-in: {reads: [delivery-list], writes: [stock], idempotent: false}}
    allowed:
      - stores: {inbox: {product: s3}, db: {product: postgresql}}
        data: {statement: {store: inbox, class: blob}, posting: {store: db, class: money, type: log}}
        operations: {import: {reads: [statement], writes: [posting], guard: unique-index}}
      - stores: {inbox: {product: s3}, db: {product: postgresql}}
        data: {picture: {store: inbox, class: blob}, caption: {store: db, class: content}}
        operations: {describe: {reads: [picture], writes: [caption]}}
      - stores: {dumps: {product: s3}, db: {product: postgresql}}
        data: {dump: {store: dumps, class: blob}, posting: {store: db, class: money}}
        operations: {keep: {reads: [posting], writes: [dump]}, bring-back: {reads: [dump], writes: [posting]}}
    presumed:
      - stores: {inbox: {product: s3}, db: {product: postgresql}}
        data: {statement: {store: inbox, class: blob}, posting: {store: db, class: money, type: log}}
        operations: {import: {reads: [statement], writes: [posting]}}

- id: retriable-step-not-idempotent
  title: Non-idempotent step is retried until it succeeds
  category: non-idempotent-retry
  severity: high
  for: operation
  let:
    repeated_steps: operation.unsafe_steps.filter(s, known(s.retriable) && s.retriable)
  search:
    retried-step: {}
  message: "{operation.name} retries a step until it succeeds, and each attempt can repeat the side effect."
  why: >-
    A step is retried because its outcome is unknown, which often means that it succeeded and the response was lost. Any
    step that is retried until it succeeds must be idempotent.
  instead:
    - say: >-
        Pass an idempotency key derived from the operation ID and step name. Have the receiver return its stored result
        for a duplicate key.
  edit:
    - if:
        - size(repeated_steps) > 0
        - operation.effect_calls.all(c, known(c.idempotency_keys) && c.idempotency_keys)
      say: ".steps.{repeated_steps}.idempotent: ~; .steps.{repeated_steps}.idempotency_key: step-id"
  decision: how the receiver recognizes a repeated step
  record: *key_paths
  pattern: *key_pattern
  points: [operation.steps]
  sources: [{cite: rich18, at: "§4.3"}, {cite: helland07}]
  examples:
    caught:
      - services: {mail: {}}
        stores: {db: {product: postgresql}}
        data: {state: {store: db}}
        operations:
          invite:
            steps:
              - {do: send, calls: mail, retriable: true, idempotent: false}
              - {do: mark, writes: [state], idempotent: true}
      - stores: {db: {product: postgresql}}
        data: {points: {store: db}}
        operations: {reward: {steps: [{do: add-points, writes: [points], retriable: true, idempotent: false}]}}
    allowed:
      - services: {bank: {external: true, idempotency_keys: true}}
        operations: {pay: {steps: [{do: charge, calls: bank, retriable: true}], progress: durable}}
      - services: {mail: {}}
        operations: {invite: {steps: [{do: send, calls: mail, retriable: true, idempotent: true}]}}
      - services: {bank: {external: true}}
        operations: {pay: {steps: [{do: charge, calls: bank, retriable: false, idempotent: false}]}}

- id: key-unknown-to-callee
  title: Idempotency key is not supported downstream
  category: non-idempotent-retry
  cause: outcome-unknown
  severity: high
  for: operation
  let:
    keyless_steps: operation.steps.filter(s, !s.escalates && s.effect_calls.exists(c, c.takes_no_keys))
    undeclared: operation.effect_calls.filter(c, !known(c.idempotency_keys))
  search:
    key-not-honored: {}
  message: "{operation.name} has an idempotency key that its callee does not accept, so a retry repeats the call."
  why: >-
    The key only stops duplicates of requests that {operation.name} has recorded. A crash between the call and that
    write leaves no record, and the called service treats the retry as a new request.
  instead:
    - if: size(undeclared) > 0 && !operation.calls_know_no_repeat
      say: &look_up_first >-
        Before retrying the call, query the called service for its status by your own reference ID. If the service cannot
        be queried, record the outcome as unknown and have a person resolve it (`on_timeout: escalate`).
      fact: whether {names(undeclared)} {pick(undeclared, 'deduplicates', 'deduplicate')} calls by key
      record: "services.{undeclared}.idempotency_keys: true"
    - say: *look_up_first
      decision: whether a lookup or a person resolves a call whose outcome is unknown
      record:
        - if: size(keyless_steps) > 0
          say: ".steps.{keyless_steps}.on_timeout: escalate; .progress: durable"
        - say: .steps
      pattern: at-most-once-send
  except: This is safe if the downstream call is idempotent.
  points: [operation.idempotency_key, operation.calls, operation.steps]
  sources: [{cite: helland07}, {cite: helland09}]
  examples:
    caught:
      - services: {bank: {external: true, idempotency_keys: false}}
        operations: {pay: {calls: [bank], idempotency_key: payment id, retries: {attempts: 3, backoff: exponential}}}
      - services: {carrier: {external: true, idempotency_keys: false}}
        stores: {events: {product: custom, role: broker}}
        operations:
          ship:
            consumes: {Packed: {from: events, delivery: at-least-once}}
            steps: [{do: book, calls: carrier, idempotent: false}]
            idempotency_key: parcel id
    presumed:
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}}
        data: {funds: {store: db, class: money}}
        operations: {pay: {calls: [bank], writes: [funds], idempotency_key: payment id, repeated_by_users: true}}
    allowed:
      # After a timeout, the step looks up the outcome instead of calling again.
      - services: {bank: {external: true, idempotency_keys: false, latency: {p99: 6s}}}
        operations:
          pay:
            steps: [{do: send, calls: bank, idempotent: false, on_timeout: reconcile}]
            idempotency_key: request-id
            progress: durable
            timeout: 2s
            retries: {attempts: 3}
      - services: {bank: {external: true, idempotency_keys: true}}
        operations: {pay: {calls: [bank], idempotency_key: payment id, retries: {attempts: 3, backoff: exponential}}}
      - services: {bank: {external: true, idempotency_keys: false}}
        operations: {pay: {calls: [bank], idempotency_key: payment id, retries: {attempts: 1}}}
      - services: {geo: {external: true, idempotency_keys: false}}
        operations:
          look-up:
            steps: [{do: ask, calls: geo, idempotent: true}]
            idempotency_key: request id
            retries: {attempts: 3, backoff: exponential}

- id: repeat-does-steps-again
  title: "No checkpointing: a retry repeats completed steps"
  category: non-idempotent-retry
  cause: outcome-unknown
  severity: high
  for: operation
  search:
    repeated-steps: {}
  message: "{operation.name} does not record its progress durably, so a retry repeats completed steps."
  why: >-
    A retry cannot know what an earlier attempt completed, so it starts at {names([operation.steps[0].name])}. An
    idempotency key that is recorded only at the end does not help.
  instead:
    - if: size(operation.calls) > 0
      say: >-
        Record each completed step, and resume from there on retry. Also record each call to {names(operation.calls)}
        before making it. Repeat a call whose outcome is unknown only with the same idempotency key.
    - say: Record each completed step together with its effect, and resume from there on retry.
  # A resumed run would act on what it read before the crash.
  edit:
    - if: size(operation.reads) == 0
      say: ".progress: durable"
  decision: where completed steps are recorded, and what follows a call whose outcome is unknown (`on_timeout`)
  record: .progress; .steps
  pattern:
    - if: operation.calls_know_no_repeat
      say: at-most-once-send
    - say: saga
  points: [operation.steps, operation.progress]
  sources: [{cite: helland07}, {cite: rich18, at: "§4.3"}]
  examples:
    caught:
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}}
        data: {order: {store: db}}
        operations:
          pay:
            steps: [{do: charge, calls: bank, idempotent: false}, {do: note, writes: [order], idempotent: true}]
            idempotency_key: order id
            progress: none
            retries: {attempts: 3, backoff: exponential}
      - services: {mail: {}, bank: {external: true}}
        operations:
          pay:
            steps: [{do: charge, calls: bank, idempotent: true}, {do: tell, calls: mail, idempotent: false}]
            progress: memory
            repeated_by_users: true
            idempotent: true
    allowed:
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}}
        data: {order: {store: db}}
        operations:
          pay:
            steps: [{do: charge, calls: bank, idempotent: false}, {do: note, writes: [order], idempotent: true}]
            idempotency_key: order id
            progress: durable
            retries: {attempts: 3, backoff: exponential}
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}}
        data: {order: {store: db}}
        operations:
          pay:
            steps: [{do: charge, calls: bank, idempotent: true}, {do: note, writes: [order], idempotent: true}]
            idempotency_key: order id
            progress: none
            retries: {attempts: 3, backoff: exponential}

- id: long-run-starts-over
  title: "No checkpointing: an interrupted batch job starts over"
  category: non-idempotent-retry
  severity: high
  for: operation
  let:
    takes_long_or_is_rare:
      any:
        - known(operation.requirements.latency['p99']) && operation.requirements.latency['p99'] >= duration('1m')
        - known(operation.rate) && operation.rate * 3600.0 <= 1.0
  when:
    - operation.is_write && size(operation.steps) < 2
    - operation.needs.exactly_once
    - takes_long_or_is_rare
  unless:
    - operation.progress == 'durable'
    - operation.safe_to_repeat
    - >-
      known(operation.coordinated_by) && operation.coordinated_by in ['database-transaction', 'local-transaction',
      '2pc']
  message: >-
    If {operation.name} crashes partway through, the next run writes {names(operation.writes)} again for every item that
    was already processed.
  why: >-
    A job this long will eventually be interrupted by a restart. Rerunning it processes the first part twice, and not
    rerunning it leaves the rest unprocessed.
  instead:
    - say: >-
        Add a unique index on the item ID and period of each entry, so that a rerun cannot write the same entry twice.
    - if: operation.holds_lock_per_transaction
      also: A transaction-scoped lock ends at each commit, so a job that commits in batches must acquire it for each batch.
    - if: "!operation.holds_lock_per_transaction"
      also: Commit in batches, each together with a checkpoint, and have a new run skip checkpointed batches.
  edit: ".idempotent: ~; .idempotency_key: item-and-period"
  except: "This is safe if the whole run is one transaction. In that case, set `coordinated_by: local-transaction`."
  points: [operation.progress, operation.idempotent]
  sources: [{cite: helland07}, {cite: klep17, at: "ch. 10"}]
  examples:
    caught:
      - stores: {db: {product: postgresql}}
        data: {posting: {store: db, class: money, type: log}}
        operations: {add-interest: {writes: [posting], idempotent: false, progress: memory, rate: 1/d, requirements: {exactly_once: true}}}
      - stores: {db: {product: postgresql}}
        data: {bill: {store: db, class: order}}
        operations: {bill-all: {writes: [bill], idempotent: false, progress: none, requirements: {exactly_once: true, latency: {p99: 2h}}}}
    allowed:
      - stores: {db: {product: postgresql}}
        data: {posting: {store: db, class: money, type: log}}
        operations: {add-interest: {writes: [posting], idempotent: false, progress: durable, rate: 1/d, requirements: {exactly_once: true}}}
      - stores: {db: {product: postgresql}}
        data: {posting: {store: db, class: money, type: log}}
        operations: {add-interest: {writes: [posting], idempotency_key: day and account, progress: memory, rate: 1/d, requirements: {exactly_once: true}}}
      - stores: {db: {product: postgresql}}
        data: {posting: {store: db, class: money, type: log}}
        operations: {add-interest: {writes: [posting], coordinated_by: database-transaction, idempotent: false, progress: memory, rate: 1/d, requirements: {exactly_once: true}}}
      - stores: {db: {product: postgresql}}
        data: {posting: {store: db, class: money, type: log}}
        operations: {book: {writes: [posting], idempotent: false, progress: memory, rate: 100/s, requirements: {exactly_once: true, latency: {p99: 1s}}}}

- id: restored-device-reuses-ids
  title: "Reused IDs: a restored device numbers its changes again"
  category: non-idempotent-retry
  severity: note
  for: data
  threatens: []
  let:
    numbering: data.writers.filter(o, known(o.ordering_by) && o.ordering_by in ['sequence', 'lamport', 'vector'])
  when:
    - data.is_written_offline
    - size(numbering) > 0 || known(data.timestamps) && data.timestamps == 'logical'
  message: >-
    If a change to {data.name} is identified by its device and a counter, a device that is restored from a backup gives
    new changes IDs that it has used before. The other replicas take them for duplicates, and drop them.
  why: A restore resets the counter, but the other replicas remember its later values.
  instead: Give a reinstalled or restored device a new ID. Keep the IDs of the changes that were already queued.
  except: Not a problem if each installation or session has its own ID, which no backup contains.
  points: [data.written_in]
  sources: [{cite: yjs, at: FAQ}]
  examples:
    caught:
      - topology: &tablets {regions: {cloud: {}, tablet: {kind: device}}}
        stores: &synchronized {db: {product: postgresql, replicas: [cloud]}, local: {product: sqlite, replicas: [tablet]}}
        data: &notes {notes: {stores: [db, local], type: log, conflict: merge, written_in: [tablet, cloud]}}
        operations: {record: {from: [tablet], ordering_by: sequence, writes: {notes: {update: append}}}}
      - {topology: *tablets, stores: *synchronized, data: *notes, operations: {record: {from: [tablet], ordering_by: lamport, writes: {notes: {update: append}}}}}
    allowed:
      - {topology: *tablets, stores: *synchronized, data: *notes, operations: {record: {from: [tablet], writes: {notes: {update: append}}}}}
      - {topology: *tablets, stores: *synchronized, data: {notes: {store: db, type: log}}, operations: {record: {from: [cloud], ordering_by: sequence, writes: {notes: {update: append}}}}}

- id: lookup-misses-a-late-call
  title: "Late call: a sweeper gives up a row whose call is still to come"
  category: check-then-act-race
  severity: high
  for: operation
  let:
    asked: operation.gives_up_unsent
    # Consumers that test a polled state, and call the service before they have written anything.
    late: >-
      system.operations.filter(o, size(o.consumes) > 0 && size(o.not_after) == 0 &&
      operation.polls.state.exists(s, operation.polls.data + '.' + s in o.states_tested) &&
      o.steps.exists(s, s.effect_calls.exists(c, c.name in asked) && !o.steps.exists(e, e.index <= s.index && size(e.writes) > 0)))
  when:
    - known(operation.polls.older_than) && size(asked) > 0
    - size(late) > 0
  harm: A call to {names(asked)} can take effect after its row of {operation.polls.data} was given up.
  message: >-
    If a message waits for about {operation.polls.older_than}, {late[0].name} can read its row just before
    {operation.name} does. {operation.name} then finds no call at {names(asked)} and gives the row up, and the call follows.
  why: A lookup shows only that a call has not arrived yet. The age of the row says nothing about the age of the call.
  instead: >-
    Have {late[0].name} move the row to a state of its own with a conditional write, and commit that before the call.
    Alternatively, have {operation.name} repeat the call with the same key, and not give the row up.
  decision: whether the caller claims the row, or the sweeper repeats the call
  record: operations.{late[0].name}.steps
  points: [operation.polls]
  sources: [{cite: klep17, at: "ch. 8"}]
  examples:
    caught:
      - services: &payer {bank: {external: true, idempotency_keys: true, status_lookup: true}}
        stores: &payout-stores {db: {product: postgresql}, jobs: {product: sqs}}
        data: &payouts {payout: {store: db, states: {due: [sending, paid, failed], sending: [paid, failed]}}}
        operations:
          order: &order-payout {writes: {payout: {update: insert}}, publishes: {Due: {to: jobs, via: outbox}}}
          send: &unclaimed
            consumes: {Due: jobs}
            steps:
              - {do: load, reads: {payout: {state: due}}}
              - &pay-out {do: pay, calls: bank, idempotency_key: {name: id, per: payout}}
              - {do: mark, writes: {payout: {from: due, to: paid}}}
          check: &gives-up
            every: 10m
            polls: {data: payout, state: [due, sending], older_than: 2h}
            steps: &lookup-steps
              - &ask-bank {do: ask, calls: bank, lookup: true}
              - &settle {do: settle, writes: {payout: {from: [due, sending], to: paid}}}
              - {do: fail, when: rejected, writes: {payout: {from: [due, sending], to: failed}}}
      - services: *payer
        stores: *payout-stores
        data: *payouts
        operations: {order: *order-payout, send: *unclaimed, check: {every: 1h, polls: {data: payout, state: due, older_than: 1d}, steps: *lookup-steps}}
    allowed:
      - services: *payer
        stores: *payout-stores
        data: *payouts
        operations:
          order: *order-payout
          send:
            consumes: {Due: jobs}
            steps: [{do: claim, writes: {payout: {from: due, to: sending}}}, *pay-out, {do: mark, writes: {payout: {from: sending, to: paid}}}]
          check: *gives-up
      - services: *payer
        stores: *payout-stores
        data: *payouts
        operations:
          order: *order-payout
          send: *unclaimed
          check:
            every: 10m
            polls: {data: payout, state: due, older_than: 2h}
            steps: [*ask-bank, *settle, {do: again, when: rejected, calls: bank, idempotency_key: {name: id, per: payout}}]
