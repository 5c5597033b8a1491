# Messages that must arrive in order, and what can reorder them.

- id: consumers-without-order
  title: "Out-of-order processing: consumers ignore the required order"
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let:
    has_competing_workers:
      - known(operation.service.instances) && operation.service.instances > 1
      - "!known(operation.ordering_by) && !(known(operation.commutative) && operation.commutative)"
    # `order-that-the-broker-lacks` covers a broker that keeps no order itself.
    shared: >-
      operation.consumes.filter(c, !known(c.ordering) && has_competing_workers && known(c.from.conflicts) &&
      c.from.conflicts == 'log-order' && known(c.from.redelivers_each) && c.from.redelivers_each &&
      !c.from.one_consumer_per_key)
    events: (operation.consumes.filter(c, known(c.ordering) && c.ordering == 'none') + shared).map(c, c.event)
    unkeyed: operation.consumes.filter(c, known(c.ordering) && c.ordering == 'none' && !c.declares_ordering).map(c, c.event)
    senders: system.operations.filter(o, o.publishes.exists(p, p.event == unkeyed[0]))
  when:
    - operation.must_keep_order
    - "!operation.tolerates_any_order"
    - size(shared) > 0 || operation.consumes.exists(c, c.ordering == 'none')
  message: >-
    {operation.name} requires {operation.requirements.ordering} order but consumes {names(events)} in any order.
  why: >-
    With parallel consumers, redelivery after a timeout or a second channel, a later message can be processed before an
    earlier one with the same key. Older state then overwrites newer state.
  instead:
    - if: size(unkeyed) > 0 && size(senders) > 0 && operation.requirements.ordering != 'total'
      say: >-
        Publish {names(unkeyed)} with a partition key, because `key: none` spreads the events of one item over all
        partitions. If a retry or a dead-letter replay can reorder them, also reject any write that is not newer.
      edit:
        - if:
            - size(unkeyed) == 1 && senders.all(o, o.steps.all(s, size(s.publishes) == 0))
            - size(operation.writes) > 0 && operation.writes.all(d, known(d.key) && d.key == operation.writes[0].key)
          say: "operations.{senders}.publishes.{unkeyed}.key: {operation.writes[0].key}"
      decision: which field identifies the events that must stay in order
      record:
        - if:
            - size(unkeyed) == 1 && senders.all(o, o.steps.all(s, size(s.publishes) == 0))
            - senders.all(o, size(o.writes) > 0 && o.writes.all(d, known(d.key) && d.key == senders[0].writes[0].key))
          say: "operations.{senders}.publishes.{unkeyed}.key: {senders[0].writes[0].key}"
        - if: size(unkeyed) == 1 && senders.all(o, o.steps.all(s, size(s.publishes) == 0))
          say: "operations.{senders}.publishes.{unkeyed}.key: id"
        - say: operations.{senders}
    - say: >-
        Have the source number the changes of each key, and reject any write that is not newer. Partitioning by key, with
        one consumer per partition at a time, is enough only if no retry or dead-letter replay can reorder the messages.
      decision: which key and sequence number put the events in order
      record: ".consumes.{events}.ordering: {operation.requirements.ordering == 'total' ? 'total' : 'per-key'}"
  except: Handlers that produce the same result in any order need no ordering. In that case, remove the requirement.
  points: [operation.consumes, operation.requirements.ordering]
  sources: [{cite: klep17, at: "ch. 11"}, {cite: lamport78}]
  examples:
    caught:
      - stores: {q: {product: sqs}, db: {product: dynamodb}}
        data: {status: {store: db}}
        operations: {apply: {consumes: {Changed: {from: q, ordering: none}}, writes: [status], guard: version, requirements: {ordering: total}}}
      - stores: {q: {product: sqs}, db: {product: dynamodb}}
        data: {status: {store: db}}
        operations: {apply: {consumes: {Changed: {from: q, ordering: none}}, writes: [status], reads: [status], guard: version, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        operations: {apply: {consumes: {Changed: {from: bus, delivery: at-least-once, ordering: none}}, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        data: {view: {class: content}}
        operations: {project: {consumes: {Changed: {from: bus, ordering: none}}, writes: [view], requirements: {ordering: total}}}
      - stores: &partitioned {bus: {product: kafka, shards: 32}}
        operations:
          accept: {publishes: {Seen: {to: bus, key: none}}}
          process: &in_key_order {consumes: {Seen: bus}, requirements: {ordering: per-key}}
    allowed:
      - stores: {q: {product: sqs}, db: {product: dynamodb}}
        data: {status: {store: db}}
        operations: {apply: {consumes: {Changed: {from: q, ordering: none}}, writes: [status], guard: version, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        operations: {apply: {consumes: {Changed: {from: bus, delivery: at-least-once, ordering: per-key}}, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        operations: {mail: {consumes: {SignedUp: {from: bus, delivery: at-least-once, ordering: none}}}}
      - {stores: *partitioned, operations: {accept: {publishes: {Seen: {to: bus, key: sender}}}, process: *in_key_order}}
      - stores: {bus: {product: kafka, shards: 1}}
        operations: {accept: {publishes: {Seen: {to: bus, key: none}}}, process: *in_key_order}

- id: per-key-where-total-is-required
  title: "No total order: events are ordered only per key"
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let: {events: "operation.consumes.filter(c, known(c.ordering) && c.ordering == 'per-key').map(c, c.event)"}
  when:
    - operation.needs.ordering == 'total' && operation.requirements.ordering == 'total'
    - operation.consumes.exists(c, c.ordering == 'per-key')
  message: >-
    {operation.name} requires a total order, but {names(events)} {pick(events, 'is', 'are')} ordered only per key.
  why: >-
    Partitions advance independently, so events with different keys reach {operation.name} in an order that varies
    between runs and between consumers.
  instead: >-
    If you need ordering across keys, use a single partition, or a sequencer that numbers events before they are
    partitioned. Otherwise, require `per-key`.
  decision: whether order across keys is worth the throughput limit of one partition
  record: ".consumes.{events}.ordering: total"
  points: [operation.consumes, operation.requirements.ordering]
  sources: [{cite: klep17, at: "ch. 11"}]
  examples:
    caught:
      - stores: {bus: {product: custom, role: broker}}
        operations: {replay: {consumes: {Booked: {from: bus, ordering: per-key}}, requirements: {ordering: total}}}
      - stores: {bus: {product: custom, role: broker}}
        data: {journal: {class: audit-log, type: log}}
        operations: {copy: {consumes: {Booked: {from: bus, delivery: at-least-once, ordering: per-key}}, writes: [journal], requirements: {ordering: total}}}
    allowed:
      - stores: {bus: {product: custom, role: broker}}
        operations: {replay: {consumes: {Booked: {from: bus, ordering: total}}, requirements: {ordering: total}}}
      - stores: {bus: {product: custom, role: broker}}
        operations: {replay: {consumes: {Booked: {from: bus, ordering: per-key}}, requirements: {ordering: causal}}}

- id: retried-steps-ordered-by-arrival
  title: "Out-of-order steps: retries can be applied late"
  category: ordering-not-guaranteed
  severity: medium
  for: operation
  let: {retried: "operation.steps.filter(s, s.retriable)"}
  when:
    - operation.must_keep_order && operation.retries.attempts > 1
    - size(operation.steps) > 1 && size(retried) > 1
    - operation.ordering_by in ['log-offset', 'wall-clock']
  harm: A delayed step of {operation.name} can be applied after a later one and undo it.
  message: >-
    {operation.name} sends {size(retried)} retriable steps that must be applied in order. The receivers apply them in
    arrival order, which retries can change.
  why: >-
    After a timeout, the sender cannot know whether the original request was lost or delayed. It continues, and the
    delayed request arrives after the next step or during the next run. A log offset is assigned on arrival, so it just
    records the wrong order.
  instead: >-
    Number the steps at the sender, with an epoch that increases on every run and a sequence number in every request.
    Have each receiver reject requests older than the newest it has seen.
  edit: ".ordering_by: sequence"
  except: >-
    A single ordered connection is enough, provided that the sender never opens a second one while a request is in
    flight.
  points: [operation.ordering_by, operation.retries]
  sources: [{cite: lamport78}, {cite: klep16}]
  examples:
    caught:
      - data: {record: {class: messages, type: log}}
        operations:
          transform:
            steps: [{do: write, writes: [record], retriable: true}, {do: commit, retriable: true}]
            retries: {attempts: unbounded, backoff: exponential}
            ordering_by: log-offset
            requirements: {ordering: per-key}
      - data: {a: {class: order}, b: {class: order}}
        operations:
          open-and-close:
            steps: [{do: open, writes: [a], retriable: true}, {do: close, writes: [b], retriable: true}]
            retries: {attempts: 3}
            ordering_by: wall-clock
            requirements: {ordering: causal}
    allowed:
      - data: {record: {class: messages, type: log}}
        operations:
          transform:
            steps: [{do: write, writes: [record], retriable: true}, {do: commit, retriable: true}]
            retries: {attempts: unbounded, backoff: exponential}
            ordering_by: sequence
            requirements: {ordering: per-key}
      - data: {record: {class: messages, type: log}}
        operations:
          append:
            writes: [record]
            retries: {attempts: 5, backoff: exponential}
            ordering_by: log-offset
            requirements: {ordering: per-key}
      - data: {record: {class: messages, type: log}}
        operations:
          transform:
            steps: [{do: write, writes: [record], retriable: true}, {do: commit, retriable: true}]
            retries: {attempts: 1}
            ordering_by: log-offset
            requirements: {ordering: per-key}

- id: order-across-two-channels
  title: No ordering across channels, although it is required
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let:
    channels: distinct(operation.consumes.map(c, c.from.name))
    senders: system.operations.filter(o, o.publishes.exists(p, p.event in operation.messages))
  when:
    - operation.needs.ordering in ['causal', 'total'] && operation.requirements.ordering in ['causal', 'total']
    - size(channels) > 1
  message: >-
    {operation.name} requires {operation.requirements.ordering} order across events from {names(channels)}, which are
    independent channels.
  why: >-
    Each channel preserves only its own order. The order of events from different channels depends on lag and restarts,
    so an effect can arrive before its cause.
  instead: >-
    Publish events that must be ordered to one channel with the same key. Alternatively, include the version that each
    event depends on, and buffer the event until that version has been applied.
  decision: which channel the publishers and {operation.name} use for all of these events
  record: .consumes.{operation.messages}.from; operations.{senders}.publishes
  points: [operation.consumes, operation.requirements.ordering]
  sources: [{cite: lamport78}, {cite: klep17, at: "ch. 11"}]
  examples:
    caught:
      - stores: {bus-a: {product: custom, role: broker}, bus-b: {product: custom, role: broker}}
        operations: {join: {consumes: {Ordered: {from: bus-a}, Paid: {from: bus-b}}, requirements: {ordering: causal}}}
      - stores: {bus-a: {product: custom, role: broker}, bus-b: {product: custom, role: broker}}
        operations: {merge: {consumes: {A: {from: bus-a, ordering: total}, B: {from: bus-b, ordering: total}}, requirements: {ordering: total}}}
    allowed:
      - stores: {bus: {product: custom, role: broker}}
        operations: {join: {consumes: {Ordered: {from: bus}, Paid: {from: bus}}, requirements: {ordering: causal}}}
      - stores: {bus-a: {product: custom, role: broker}, bus-b: {product: custom, role: broker}}
        operations: {join: {consumes: {Ordered: {from: bus-a}, Paid: {from: bus-b}}, requirements: {ordering: per-key}}}

- id: channels-overtake-each-other
  title: "Out-of-order events: one item's events use two channels"
  category: ordering-not-guaranteed
  severity: medium
  for: operation
  let:
    channels: distinct(operation.consumes.map(c, c.from.name))
    senders: >-
      system.operations.filter(o, o.publishes.exists(p, operation.consumes.exists(c, c.event == p.event)))
    # One service publishes events about the same data on both channels.
    has_one_source: >-
      senders.exists(a, senders.exists(b, a.name != b.name && a.service.name == b.service.name && a.publishes.exists(p,
      b.publishes.exists(q, p.to.name != q.to.name)) && (size(a.writes) + size(b.writes) == 0 || a.writes.exists(x,
      b.writes.exists(y, y.name == x.name)))))
    # Order does not matter if each event writes its own data or only appends to a list.
    changed: operation.writes.filter(d, (d.is_business_record || known(d.class) && d.class == 'identity') && !d.is_log)
    keeps_the_newest:
      any:
        - known(operation.ordering_by) || known(operation.commutative) && operation.commutative
        - known(operation.guard) && operation.guard == 'compare-and-set'
  when:
    - size(channels) > 1
    - size(operation.writes) == 1 && size(changed) == 1 || known(operation.must_keep_order) && operation.must_keep_order
    - has_one_source
    # Order is declared irrelevant, or order-across-two-channels covers it.
    - none:
        - keeps_the_newest
        - known(operation.requirements.ordering) && operation.requirements.ordering in ['none', 'causal', 'total']
  message:
    - say: "{names(operation.messages)} arrive through {names(channels)} and can be reordered."
    - if: size(changed) > 0
      also: "{operation.name} then leaves {names(changed)} in the older state, or looks up a record that does not exist yet."
  why: >-
    Each channel preserves only its own order. If one lags because of a restart or a busy partition, later events on the
    other channel arrive first.
  instead: >-
    Send all events for an item through the same channel, keyed by the item. Alternatively, buffer an early event until
    its predecessor arrives.
  decision: which channel the publishers and {operation.name} use for all of these events
  record: .consumes.{operation.messages}.from; operations.{senders}.publishes
  except: This is safe if the events never refer to the same item.
  points: [operation.consumes]
  sources: [{cite: lamport78}, {cite: klep17, at: "ch. 11"}]
  examples:
    caught:
      - services: {desk: {}, kitchen: {}}
        stores: {orders: {product: custom, role: broker}, cancellations: {product: custom, role: broker}, db: {product: postgresql}}
        data: {meal: {store: db, class: order}}
        operations:
          order: {service: desk, publishes: {Ordered: {to: orders}}}
          cancel: {service: desk, publishes: {Cancelled: {to: cancellations}}}
          cook: {service: kitchen, consumes: {Ordered: {from: orders}, Cancelled: {from: cancellations}}, writes: [meal], idempotent: true}
      - services: {hr: {}, doors: {}}
        stores: {hired: {product: custom, role: broker}, left: {product: custom, role: broker}, staff: {product: mysql}, db: {product: postgresql}}
        data: {person: {store: staff, class: identity}, badge: {store: db, class: identity}}
        operations:
          hire: {service: hr, writes: [person], publishes: {Hired: {to: hired, via: outbox}}}
          dismiss: {service: hr, writes: [person], publishes: {Left: {to: left, via: outbox}}}
          set-badge: {service: doors, consumes: {Hired: {from: hired}, Left: {from: left}}, writes: [badge], idempotent: true}
    allowed:
      # Both events use one channel.
      - services: {desk: {}, kitchen: {}}
        stores: {orders: {product: custom, role: broker}, db: {product: postgresql}}
        data: {meal: {store: db, class: order}}
        operations:
          order: {service: desk, publishes: {Ordered: {to: orders}}}
          cancel: {service: desk, publishes: {Cancelled: {to: orders}}}
          cook: {service: kitchen, consumes: {Ordered: {from: orders}, Cancelled: {from: orders}}, writes: [meal], idempotent: true}
      # Entries are append-only.
      - services: {desk: {}, books: {}}
        stores: {orders: {product: custom, role: broker}, cancellations: {product: custom, role: broker}, db: {product: postgresql}}
        data: {entry: {store: db, class: money, type: log}}
        operations:
          order: {service: desk, publishes: {Ordered: {to: orders}}}
          cancel: {service: desk, publishes: {Cancelled: {to: cancellations}}}
          book: {service: books, consumes: {Ordered: {from: orders}, Cancelled: {from: cancellations}}, writes: [entry], idempotent: true}

- id: publish-order-left-to-chance
  title: "Out-of-order events: publish order can differ from commit order"
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let:
    sent_apart: operation.publishes.filter(p, known(p.via) && p.via == 'dual-write')
    events: sent_apart.map(p, p.event)
    via: "operation.written_originals.exists(s, s.lacks_outbox) ? 'cdc' : 'outbox'"
  when:
    - operation.must_keep_order && size(operation.publishes) > 0
    # If the publishing method is not specified, event-beside-the-write recommends the same fix.
    - size(sent_apart) > 0
  unless: operation.publishes.all(p, p.via in ['outbox', 'cdc', 'transaction', 'event-sourcing'])
  message: >-
    {operation.name} requires {operation.requirements.ordering} order but publishes {names(events)} outside its
    transaction.
  why: >-
    Two requests can commit in one order and reach {names(sent_apart.map(p, p.to))} in the opposite order. Consumers
    then end up with the older state.
  instead: >-
    Publish from the commit log (an outbox read in commit order, or change data capture), keyed by the entity whose
    events must stay in order.
  edit:
    - if: operation.steps.all(s, size(s.publishes) == 0)
      say: ".publishes.{events}.via: {via}; .publishes.{events}.when: ~"
  decision: which commit each event belongs to (`via`), and which `key` orders it
  record:
    - if: operation.is_short_form
      say: .publishes
    - say: .steps
  pattern: outbox
  points: [operation.publishes, operation.requirements.ordering]
  sources: [{cite: klep17, at: "ch. 11"}, {cite: rich18, at: "§3.3"}]
  examples:
    caught:
      - stores: {bus: {product: custom, role: broker}}
        data: {order: {class: order}}
        operations: {change: {writes: [order], publishes: {Changed: {to: bus, via: dual-write}}, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        data: {price: {class: content}}
        operations: {set-price: {writes: [price], publishes: {PriceSet: {to: bus, via: dual-write}}, requirements: {ordering: causal}}}
    allowed:
      - stores: {bus: {product: custom, role: broker}}
        data: {order: {class: order}}
        operations: {change: {writes: [order], publishes: {Changed: {to: bus, via: outbox}}, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        data: {order: {class: order}}
        operations: {change: {writes: [order], publishes: {Changed: {to: bus, via: dual-write}}, requirements: {ordering: none}}}

- id: dead-letter-breaks-order
  title: Dead-letter queue breaks per-key ordering
  category: ordering-not-guaranteed
  severity: low
  for: operation
  when:
    - operation.must_keep_order
    - operation.consumes.exists(c, c.dead_letter && c.ordering in ['per-key', 'total'])
    - "!operation.restores_order"
  harm: "{operation.name} can apply messages for the same key out of order."
  message: >-
    {operation.name} moves messages that keep failing to a dead-letter queue and continues. Later messages with the same
    key are then applied without them.
  why: >-
    Preserving order means blocking the key, while making progress means skipping the message. A message that is
    redriven later is applied after its successors.
  instead: >-
    Park the whole key along with the failed message, so that later messages for that key wait too. Alternatively,
    reject writes that are older than the stored state.
  decision: how later messages wait for a parked one
  record: accepted_risks
  points: [operation.consumes]
  sources: [{cite: klep17, at: "ch. 11"}]
  examples:
    caught:
      - stores: {bus: {product: custom, role: broker}}
        operations: {apply: {consumes: {Changed: {from: bus, delivery: at-least-once, ordering: per-key, dead_letter: true}}, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        operations: {apply: {consumes: {Changed: {from: bus, ordering: total, dead_letter: true}}, requirements: {ordering: total}}}
    allowed:
      - stores: {bus: {product: custom, role: broker}}
        operations: {apply: {consumes: {Changed: {from: bus, delivery: at-least-once, ordering: per-key, dead_letter: false}}, requirements: {ordering: per-key}}}
      - stores: {bus: {product: custom, role: broker}}
        operations: {mail: {consumes: {SignedUp: {from: bus, delivery: at-least-once, dead_letter: true, ordering: per-key}}, requirements: {ordering: none}}}

- id: late-repeat-undoes-a-newer-state
  title: "Out-of-order retry: an old message overwrites newer state"
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let:
    senders: >-
      system.operations.filter(o, o.publishes.exists(p, operation.consumes.exists(c, c.event == p.event)))
    # State that a later event replaces: a single value, or the only data that a publisher reads and then writes.
    replaced: >-
      system.data.filter(d, size(d.invariants) == 0 && senders.exists(o, o.writes.exists(x, x.name == d.name) &&
      (known(d.type) ? d.type == 'register' : size(o.writes) == 1 && size(o.read_then_write) == 1)))
    keeps_order: >-
      operation.consumes.all(c, known(c.ordering) && c.ordering != 'none') || known(operation.ordering_by) &&
      operation.ordering_by in ['sequence', 'lamport', 'vector', 'hlc', 'truetime', 'log-offset']
    sends_what_holds_now: operation.reads.exists(r, replaced.exists(d, d.name == r.name))
  when:
    # Tested first, because the search for senders visits every operation.
    - >-
      operation.consumes.exists(c, known(c.from) ? size(c.from.writers) > 0 : !known(operation.service.deployment.platform))
    - size(replaced) > 0
    - known(operation.retries.attempts) && operation.retries.attempts > 1
    # Subscribers expect webhooks in any order, unless the spec promises one.
    - >-
      operation.external_calls.exists(s, !known(s.destinations) || known(operation.requirements.ordering)) ||
      operation.overwritten.exists(d, d.is_mutable)
    # A message that claims its own row has no effect once that row has moved on.
    - size(operation.claims) == 0
    - none: [keeps_order, sends_what_holds_now, known(operation.commutative) && operation.commutative]
  unless: operation.guard in ['compare-and-set', 'single-writer', 'serializable']
  # Two operations publish conflicting events, and a message can be delayed for a long time.
  pressing: size(senders) > 1 && operation.retries.attempts >= 10
  message: >-
    If an older {names(operation.messages)} message fails and is retried, it can arrive after a newer one and restore
    the old state.
  why: >-
    While one message waits to be retried, the next message for the same item succeeds. The receiver treats the last
    message to arrive as the newest.
  instead: >-
    Add a version number to each {names(operation.messages)}, and drop any message that is no longer the latest for its
    item, both before each retry and where it is stored.
  edit:
    - if: size(operation.writes) > 0 && size(operation.external_calls) == 0
      say: ".guard: version"
  decision: whether the receiver compares versions, or later messages wait for a failed one
  record: ".consumes.{operation.messages}.ordering: per-key"
  except: "This is safe if later messages for an item wait for the failed one. In that case, set `ordering: per-key`."
  points: [operation.retries, operation.consumes]
  sources: [{cite: lamport78}, {cite: klep17, at: "ch. 11"}]
  examples:
    caught:
      - services: {sign: {external: true}}
        stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {speed-limit: {store: db, class: other, type: register}}
        operations:
          set-limit: {writes: [speed-limit], publishes: {LimitSet: {to: bus, via: outbox}}}
          show-limit: {consumes: {LimitSet: {from: bus, delivery: at-least-once, ordering: none, dead_letter: true}}, calls: [sign], retries: {attempts: 8, backoff: exponential}, idempotent: true, guard: none}
      - stores: {db: {product: postgresql}, copy: {product: mysql}, bus: {product: custom, role: broker}}
        data: {address: {store: db, class: identity, type: register}, label: {store: copy, class: other}}
        operations:
          move: {writes: [address], publishes: {Moved: {to: bus, via: outbox}}}
          relabel: {consumes: {Moved: {from: bus, delivery: at-least-once, dead_letter: true}}, writes: [label], retries: {attempts: 5}, idempotent: true, guard: none}
    presumed:
      - services: {sign: {external: true}}
        stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {speed-limit: {store: db, class: other}}
        operations:
          set-limit: {reads: [speed-limit], writes: [speed-limit], publishes: {LimitSet: {to: bus, via: outbox}}}
          show-limit: {consumes: {LimitSet: {from: bus, delivery: at-least-once, dead_letter: true}}, calls: [sign], retries: {attempts: 8, backoff: exponential}, idempotent: true}
    allowed:
      - services: {hooks: {external: true, destinations: {count: 100}}}
        stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {ticket: {store: db, type: register}}
        operations:
          edit: {writes: [ticket], publishes: {Edited: {to: bus, via: outbox}}}
          deliver: {consumes: {Edited: bus}, calls: [hooks], retries: {attempts: 8}, guard: none}
      - services: {sign: {external: true}}
        stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {speed-limit: {store: db, class: other, type: register}}
        operations:
          set-limit: {writes: [speed-limit], publishes: {LimitSet: {to: bus, via: outbox}}}
          show-limit: {consumes: {LimitSet: {from: bus, delivery: at-least-once, ordering: per-key, dead_letter: true}}, calls: [sign], retries: {attempts: 8}, idempotent: true, guard: none}
      # It sends the current state, regardless of which message triggered it.
      - services: {sign: {external: true}}
        stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {speed-limit: {store: db, class: other, type: register}}
        operations:
          set-limit: {writes: [speed-limit], publishes: {LimitSet: {to: bus, via: outbox}}}
          show-limit: {consumes: {LimitSet: {from: bus, delivery: at-least-once, dead_letter: true}}, reads: [speed-limit], calls: [sign], retries: {attempts: 8}, idempotent: true, guard: none}
      # Each withdrawal is an independent fact, regardless of the balance.
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {balance: {store: db, class: money, type: counter}}
        operations:
          withdraw: {reads: [balance], writes: [balance], publishes: {Withdrawn: {to: bus, via: outbox}}}
          pay: {consumes: {Withdrawn: {from: bus, delivery: at-least-once, dead_letter: true}}, calls: [bank], retries: {attempts: 8}, idempotent: true, guard: none}
      # Each payment is an independent fact.
      - services: {bank: {external: true}}
        stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {payment: {store: db, class: money, type: log}}
        operations:
          order: {writes: [payment], publishes: {Ordered: {to: bus, via: outbox}}}
          pay: {consumes: {Ordered: {from: bus, delivery: at-least-once, dead_letter: true}}, calls: [bank], retries: {attempts: 8}, idempotent: true, guard: none}

- id: late-command-carried-out
  title: "Stale command: executed long after it was issued"
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let:
    # A user presses a button, and only the message is stored.
    commands: >-
      operation.consumes.filter(c, c.from.writers.exists(o, size(o.writes) == 0 && known(o.repeated_by_users) &&
      o.repeated_by_users && o.publishes.exists(p, p.event == c.event)))
    switched: operation.writes.filter(d, known(d.conflict) && d.conflict == 'last-writer-wins' && !d.is_log)
    is_wanted_at_once: operation.requirements.latency.exists(p, operation.requirements.latency[p] <= duration('1m'))
  when:
    - size(commands) > 0 && size(switched) > 0
    - known(operation.requirements.latency) && is_wanted_at_once
    - commands.exists(c, c.comes_again)
  unless: operation.guard == 'compare-and-set'
  harm: >-
    An old {names([commands[0].event])} command can be executed again or hours late, undoing a user's more recent
    action.
  message: >-
    {commands[0].from.name} retains {names([commands[0].event])} until it is processed and can deliver it twice, and
    {operation.name} sets {names(switched)} from whichever command arrives last.
  why: A command is meant to run when it is issued, but a queue is designed to deliver it whenever it can.
  instead: >-
    Give each {names([commands[0].event])} a sequence number and an expiry, such as one minute, and have the receiver
    ignore stale and duplicate commands.
  edit: ".guard: version"
  points: [operation.consumes]
  sources: [{cite: azure-iot-commands}, {cite: awsbacklog}]
  examples:
    caught:
      - stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {valve: {store: db, class: other, conflict: last-writer-wins}}
        operations:
          press: {publishes: {Turn: {to: bus}}, repeated_by_users: true}
          turn: {consumes: {Turn: {from: bus, delivery: at-least-once}}, writes: [valve], guard: none, requirements: {latency: {p99: 2s}}}
      - stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {gate: {store: db, class: other, conflict: last-writer-wins}}
        operations:
          press: {publishes: {Open: {to: bus}}, repeated_by_users: true}
          open: {consumes: {Open: {from: bus, delivery: at-least-once}}, writes: [gate], guard: row-lock, requirements: {latency: {p50: 5s}}}
    allowed:
      - stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {valve: {store: db, class: other, conflict: last-writer-wins}}
        operations:
          press: {publishes: {Turn: {to: bus}}, repeated_by_users: true}
          turn: {consumes: {Turn: {from: bus, delivery: at-least-once}}, writes: [valve], guard: compare-and-set, requirements: {latency: {p99: 2s}}}
      # The command is still valid whenever it arrives.
      - stores: {db: {product: postgresql}, bus: {product: custom, role: broker}}
        data: {theme: {store: db, class: preferences, conflict: last-writer-wins}}
        operations:
          choose: {publishes: {Chosen: {to: bus}}, repeated_by_users: true}
          save: {consumes: {Chosen: {from: bus, delivery: at-least-once}}, writes: [theme], guard: none}

- id: workers-overtake-each-other
  title: Out-of-order updates from competing consumers
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let:
    # Queues that deliver each message to any available worker.
    unordered: >-
      operation.consumes.filter(c, known(c.ordering) ? c.ordering == 'none' : known(c.from.redelivers_each) &&
      c.from.redelivers_each && !c.from.one_consumer_per_key)
    # Values that the last message overwrites unconditionally.
    replaced: >-
      operation.overwritten.filter(d, known(d.type) && d.type == 'register' && size(d.invariants) == 0 &&
      !operation.reads.exists(r, r.name == d.name))
    senders: >-
      system.operations.filter(o, o.publishes.exists(p, unordered.exists(c, c.event == p.event)))
    # The same, in an external service that is sent the new value each time.
    replaced_elsewhere: >-
      system.data.filter(d, size(operation.external_calls) > 0 && known(operation.idempotent) && operation.idempotent &&
      size(operation.writes) == 0 && size(d.invariants) == 0 && senders.exists(o, o.writes.exists(x, x.name == d.name)
      && (known(d.type) ? d.type == 'register' : known(d.class) && d.class in ['identity', 'configuration', 'content']
      && size(o.writes) == 1 && size(o.read_then_write) == 1)))
    sends_many: senders.exists(o, o.writes.exists(d, d.is_mutable && !d.is_log))
    # The publishers only forward external events, such as webhooks.
    passes_on: size(senders) > 0 && senders.all(o, size(o.writes) == 0) && replaced.exists(d, d.is_original)
    fetches_the_latest: >-
      operation.reads.exists(r, senders.exists(o, o.writes.exists(d, d.name == r.name)))
    keeps_the_newest:
      any:
        - known(operation.guard) && operation.guard in ['compare-and-set', 'single-writer', 'serializable']
        - known(operation.ordering_by)
        - known(operation.commutative) && operation.commutative
  when:
    # Tested first, because the search for senders visits every operation.
    - >-
      operation.consumes.exists(c, known(c.from) ? size(c.from.writers) > 0 : !known(operation.service.deployment.platform))
    - size(unordered) > 0 && size(replaced) + size(replaced_elsewhere) > 0 && (sends_many || passes_on)
    - known(operation.service.instances) && operation.service.instances > 1
    # Order is declared irrelevant, or consumers-without-order covers it.
    - none:
        - fetches_the_latest
        - keeps_the_newest
        - >-
          known(operation.requirements.ordering) && (operation.requirements.ordering == 'none' ||
          unordered.exists(c, known(c.ordering)))
    # Otherwise late-repeat-undoes-a-newer-state covers it.
    - passes_on || !(known(operation.retries.attempts) && operation.retries.attempts > 1)
  message: >-
    Two updates to the same {names(size(replaced) > 0 ? replaced : replaced_elsewhere)} can be applied out of order,
    leaving a stale value until the next update. {operation.service.name} has {operation.service.instances} instances,
    and {names(distinct(unordered.map(c, c.from.name)))} does not preserve order across them.
  why: >-
    The queue delivers each message to any available worker. One slow instance or one redelivery is enough for the older
    of two updates to be written last.
  instead: >-
    Send a version number with each update, and write only if it is higher than the stored version. Alternatively, route
    all updates for an item through one ordered partition or message group.
  edit:
    - if: size(operation.writes) > 0 && size(operation.external_calls) == 0
      say: ".guard: version"
  decision: whether the receiver compares versions, or the updates of an item share a partition
  record: ".consumes.{unordered.map(c, c.event)}.ordering: per-key"
  except: "This is safe if each item changes only once. If you already compare versions, set `guard: compare-and-set`."
  points: [operation.consumes, operation.writes]
  sources: [{cite: klep17, at: "ch. 11"}, {cite: sqs}]
  examples:
    caught:
      - services: {workers: {instances: 4}}
        stores: {q: {product: sqs}, db: {product: postgresql}}
        data: {parcel-state: {store: db, class: other, type: register}}
        operations:
          take-report: {publishes: {Moved: {to: q}}}
          copy: {service: workers, consumes: {Moved: {from: q}}, writes: [parcel-state], retries: {attempts: 3}}
      # The value is stored in an external service.
      - services: {sync: {instances: 8}, address-book: {external: true}}
        stores: {db: {product: postgresql}, q: {product: pubsub, role: broker}}
        data: {address: {store: db, class: identity, type: register}}
        operations:
          move: {writes: [address], publishes: {Moved: {to: q, via: outbox}}}
          tell: {service: sync, consumes: {Moved: {from: q, delivery: at-least-once, dead_letter: true}}, calls: [address-book], idempotent: true}
      - services: {importer: {instances: 6}}
        stores: {rates: {product: postgresql}, shop: {product: mysql}, q: {product: sqs}}
        data: {rate: {store: rates, class: money}, shop-rate: {store: shop, class: money, type: register}}
        operations:
          set-rate: {writes: [rate], publishes: {RateSet: {to: q, via: outbox}}}
          take-over: {service: importer, consumes: {RateSet: {from: q, delivery: at-least-once, dead_letter: true}}, writes: [shop-rate], idempotent: true}
      - services: {sync: {instances: 3}}
        stores: {staff: {product: postgresql}, doors: {product: mysql}, bus: {product: custom, role: broker}}
        data: {permission: {store: staff, class: identity, type: register}, door-permission: {store: doors, class: identity, type: register}}
        operations:
          permit: {writes: [permission], publishes: {Permitted: {to: bus, via: outbox}}}
          tell-doors: {service: sync, consumes: {Permitted: {from: bus, delivery: at-least-once, ordering: none, dead_letter: true}}, writes: [door-permission], idempotent: true}
    allowed:
      # Each email reports a one-time event.
      - services: {mailer: {instances: 8}, mail: {external: true}}
        stores: {db: {product: postgresql}, q: {product: pubsub, role: broker}}
        data: {order: {store: db, class: order}}
        operations:
          buy: {writes: [order], publishes: {Bought: {to: q, via: outbox}}}
          confirm: {service: mailer, consumes: {Bought: {from: q, delivery: at-least-once, dead_letter: true}}, calls: [mail], idempotent: true}
      # Only a newer version is written.
      - services: {importer: {instances: 6}}
        stores: {rates: {product: postgresql}, shop: {product: mysql}, q: {product: sqs}}
        data: {rate: {store: rates, class: money}, shop-rate: {store: shop, class: money, type: register}}
        operations:
          set-rate: {writes: [rate], publishes: {RateSet: {to: q, via: outbox}}}
          take-over: {service: importer, consumes: {RateSet: {from: q, delivery: at-least-once, dead_letter: true}}, writes: [shop-rate], idempotent: true, guard: compare-and-set}
      - services: {importer: {instances: 6}}
        stores: {rates: {product: postgresql}, shop: {product: mysql}, q: {product: sqs, settings: {FifoQueue: "true", MessageGroupId: item}}}
        data: {rate: {store: rates, class: money}, shop-rate: {store: shop, class: money, type: register}}
        operations:
          set-rate: {writes: [rate], publishes: {RateSet: {to: q, via: outbox}}}
          take-over: {service: importer, consumes: {RateSet: {from: q, delivery: at-least-once, dead_letter: true}}, writes: [shop-rate], idempotent: true}
      # It fetches the current state.
      - services: {importer: {instances: 6}}
        stores: {rates: {product: postgresql}, shop: {product: mysql}, q: {product: sqs}}
        data: {rate: {store: rates, class: money}, shop-rate: {store: shop, class: money, type: register}}
        operations:
          set-rate: {writes: [rate], publishes: {RateSet: {to: q, via: outbox}}}
          take-over: {service: importer, consumes: {RateSet: {from: q, delivery: at-least-once, dead_letter: true}}, reads: [rate], writes: [shop-rate], idempotent: true}
      # Entries are appended, not replaced.
      - services: {importer: {instances: 6}}
        stores: {tills: {product: postgresql}, books: {product: mysql}, q: {product: sqs}}
        data: {sale: {store: tills, class: money}, entry: {store: books, class: money, type: log}}
        operations:
          sell: {writes: [sale], publishes: {Sold: {to: q, via: outbox}}}
          book: {service: importer, consumes: {Sold: {from: q, delivery: at-least-once, dead_letter: true}}, writes: [entry], idempotent: true}

- id: position-skips-late-commits
  title: "Sequence gap: polling by sequence number skips late commits"
  category: ordering-not-guaranteed
  severity: high
  for: operation
  let:
    # Database rows that are inserted by concurrent transactions.
    numbered: >-
      operation.reads.filter(d, d.is_log && !d.writers.exists(w, w.name == operation.name) && d.stores.all(s, s.role ==
      'source-of-truth' && known(s.transactions) && s.transactions) && size(d.writers.filter(w, !(known(w.guard) &&
      w.guard in ['single-writer', 'serializable']))) > 0)
  when:
    - known(operation.ordering_by) && operation.ordering_by in ['sequence', 'time-ordered-id']
    - size(numbered) > 0
    - size(operation.publishes) > 0 || size(operation.writes) > 0 || size(operation.calls) > 0
  harm: "{operation.name} can permanently miss committed changes."
  message: >-
    {operation.name} can permanently skip an entry in {names(numbered)}. A transaction with a lower sequence number can
    commit after the reader has already passed that number.
  why: >-
    A sequence number is assigned when a row is written, but the row becomes visible only when its transaction commits.
    With two concurrent transactions, the higher number often appears first.
  instead: >-
    Mark or delete each entry once it is processed, instead of tracking the highest number. Alternatively, read the
    database's own log, which is in commit order, or read only entries older than the oldest open transaction.
  decision: whether to mark processed entries, or to read the database's log
  record: ".ordering_by: log-offset"
  pattern: change-data-capture
  except: This is safe if only one transaction at a time adds entries.
  points: [operation.ordering_by]
  sources: [{cite: klep17, at: "ch. 11"}, {cite: rich18, at: "§3.3"}]
  examples:
    caught:
      - stores: {db: {product: postgresql}, bus: {product: kafka, role: broker}}
        data: {order: {store: db, class: order}, outbox: {store: db, class: messages, type: log}}
        operations:
          buy: {writes: [order, outbox], coordinated_by: local-transaction}
          relay: {reads: [outbox], publishes: {Bought: {to: bus}}, ordering_by: sequence}
      - stores: {db: {product: mysql}, totals: {product: clickhouse, role: derived}}
        data: {visit: {store: db, class: other, type: log}, visits-a-day: {store: totals, class: analytics}}
        operations:
          enter: {writes: [visit]}
          add-up: {reads: [visit], writes: [visits-a-day], ordering_by: time-ordered-id}
    allowed:
      - stores: {db: {product: postgresql}, bus: {product: kafka, role: broker}}
        data: {order: {store: db, class: order}, outbox: {store: db, class: messages, type: log}}
        operations:
          buy: {writes: [order, outbox], coordinated_by: local-transaction}
          relay: {reads: [outbox], publishes: {Bought: {to: bus}}, ordering_by: log-offset}
      - stores: {db: {product: postgresql}, bus: {product: kafka, role: broker}}
        data: {order: {store: db, class: order}, outbox: {store: db, class: messages, type: log}}
        operations:
          buy: {writes: [order, outbox], coordinated_by: local-transaction, guard: single-writer}
          relay: {reads: [outbox], publishes: {Bought: {to: bus}}, ordering_by: sequence}
      # Display only: a late entry appears on the next read.
      - stores: {db: {product: postgresql}}
        data: {entry: {store: db, class: messages, type: log}}
        operations:
          write: {writes: [entry]}
          list: {reads: [entry], ordering_by: sequence}
