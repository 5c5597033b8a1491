- id: all-or-nothing-over-several-stores
  title: No atomic commit across multiple participants
  category: atomicity-missing
  severity: high
  for: operation
  let:
    own_participants: size(operation.participants) - size(operation.external_calls)
    parts: >-
      size(operation.written_originals) > 1 ? operation.written_originals.map(s, s.name) : operation.participants
    # If coordination is not specified, half-done-operation-forgotten covers external calls.
    must_agree: >-
      known(operation.must_happen_as_one) && operation.must_happen_as_one && size(operation.external_calls) == 0
  when:
    - operation.needs.atomicity
    - known(operation.coordinated_by) || must_agree
    - own_participants > 1 || size(operation.participants) > 1 && !known(operation.progress)
  unless: operation.coordinated_by != 'none'
  message: >-
    If {operation.name} fails partway, {names(parts)} are left permanently inconsistent, even though the operation must
    be atomic.
  why: >-
    Each of {names(operation.participants)} commits independently. After a crash, rejected write or timeout, the first
    part is committed and the rest is not, and nothing records that.
  instead:
    - if: own_participants <= 1 || size(operation.effect_calls) > size(operation.external_calls)
      say: >-
        Run {operation.name} as a saga with durable progress and a compensation for each step before the point of no
        return.
    - if: size(operation.external_calls) > 0
      say: >-
        Make all changes outside {names(operation.external_calls)} in one store and one transaction. Run
        {operation.name} as a saga with durable progress and a compensation for each step before the point of no return.
    - say: >-
        Put the data that must stay consistent in one database, and write it in one transaction. If that is not
        possible, save the first part as pending, and record a task for the next part in the same transaction. Have a
        worker retry that task until it succeeds and then mark the first part complete. A unique key for each part makes
        the retries idempotent. Two-phase commit requires support from every participant, and holds their locks for the
        round trips between them.
      decision: whether the data moves to one database, or a worker completes the later parts
      record:
        - if: operation.requirements.atomicity == 'all-or-nothing'
          say: >-
            .coordinated_by: saga-orchestration; .progress: durable; .steps.{operation.steps_needing_undo}.undo: cancel;
            .requirements.atomicity: eventual
        - say: ".coordinated_by: saga-orchestration; .progress: durable; .steps.{operation.steps_needing_undo}.undo: cancel"
      pattern: saga
  decision: which step is the point of no return, and how each earlier step is compensated
  record: &saga
    - if: operation.requirements.atomicity == 'all-or-nothing'
      say: >-
        .coordinated_by: saga-orchestration; .progress: durable; .steps.{operation.steps_needing_undo}.undo: cancel;
        .requirements.atomicity: eventual
    - say: ".coordinated_by: saga-orchestration; .progress: durable; .steps.{operation.steps_needing_undo}.undo: cancel"
  pattern: saga
  except: >-
    This is acceptable if later reconciliation finds and repairs every partial failure and the business tolerates the
    delay.
  points: [operation.coordinated_by, operation.requirements.atomicity, operation.steps]
  sources: [{cite: helland07}, {cite: rich18, at: "ch. 4"}]
  counterexample: saga-crash
  examples:
    caught:
      - stores: {ledger: {product: custom}, orders: {product: custom}}
        data: {entry: {store: ledger}, order: {store: orders}}
        operations:
          book:
            writes: [entry, order]
            coordinated_by: none
            requirements: {atomicity: all-or-nothing}
      - services: {billing: {}, stock: {}}
        operations:
          sell:
            steps: [{do: take-stock, calls: stock}, {do: bill, calls: billing}]
            coordinated_by: none
            requirements: {atomicity: all-or-nothing}
      - services: {bank: {external: true}}
        stores: {orders: {product: custom}}
        data: {order: {store: orders}}
        operations: {pay: {steps: [{do: open, writes: [order]}, {do: charge, calls: bank}], coordinated_by: none, requirements: {atomicity: all-or-nothing}}}
    allowed:
      - services: {bank: {external: true}}
        stores: {orders: {product: custom}}
        data: {order: {store: orders}}
        operations: {pay: {steps: [{do: open, writes: [order]}, {do: charge, calls: bank}], coordinated_by: none, progress: durable, requirements: {atomicity: all-or-nothing}}}
      - stores: {ledger: {product: custom}}
        data: {entry: {store: ledger}, order: {store: ledger}}
        operations:
          book:
            writes: [entry, order]
            coordinated_by: none
            requirements: {atomicity: all-or-nothing}
      - stores: {orders: {product: custom}, pages: {product: custom, role: cache}}
        data: {order: {store: orders}, page: {store: pages}}
        operations:
          book:
            writes: [order, page]
            coordinated_by: none
            requirements: {atomicity: all-or-nothing}
      - stores: {ledger: {product: custom}, orders: {product: custom}}
        data: {entry: {store: ledger}, order: {store: orders}}
        operations:
          book:
            writes: [entry, order]
            coordinated_by: saga-orchestration
            requirements: {atomicity: all-or-nothing}

- id: transaction-wider-than-its-store
  title: "No atomicity: a local transaction cannot span two stores"
  category: atomicity-missing
  severity: high
  for: operation
  when:
    - operation.uses_a_transaction
    - size(operation.written_originals) > 1
  message: >-
    A crash between the commits to {names(operation.written_originals)} leaves {operation.name} partially complete,
    because one transaction cannot span those stores.
  why: >-
    A transaction covers only its own store, and a commit in one store guarantees nothing about the other. Nothing in
    the design detects partially completed operations.
  instead:
    - say: >-
        Move the {operation.name} data into one store. Alternatively, write to the second store from an outbox row in
        the first, or run the operation as a saga with durable progress.
  decision: whether the data moves to one store, or the second write may follow later
  record: *saga
  pattern: saga
  points: [operation.coordinated_by, operation.writes, operation.steps]
  sources: [{cite: helland07}, {cite: rich18, at: "ch. 4"}]
  counterexample: second-write-missing
  examples:
    caught:
      - stores: {ledger: {product: custom}, orders: {product: custom}}
        data: {entry: {store: ledger}, order: {store: orders}}
        operations: {book: {writes: [entry, order], coordinated_by: local-transaction}}
      - stores: {orders: {product: custom}, files: {product: custom, role: blob}}
        data: {order: {store: orders}, scan: {store: files}}
        operations: {file-order: {writes: [order, scan], coordinated_by: database-transaction}}
    allowed:
      - stores: {orders: {product: custom, shards: 8}}
        data: {entry: {store: orders}, order: {store: orders}}
        operations: {book: {writes: [entry, order], coordinated_by: database-transaction}}
      - stores: {orders: {product: custom}, search: {product: custom, role: search-index}}
        data: {order: {store: orders}, hit: {store: search}}
        operations: {book: {writes: [order, hit], coordinated_by: local-transaction}}

- id: items-written-without-transaction
  title: "Partial write: the store has no multi-item transactions"
  category: atomicity-missing
  severity: medium
  for: operation
  let: {plain_stores: "operation.stores_with_several_writes.filter(s, known(s.transactions) && !s.transactions)"}
  when:
    - operation.needs.atomicity
    - operation.stores_with_several_writes.exists(s, s.role == 'source-of-truth' && !s.transactions)
  unless: operation.coordinated_by != 'none'
  message: >-
    {names(plain_stores)} {pick(plain_stores, 'has', 'have')} no multi-item transactions. If {operation.name} fails
    between two writes, {names(operation.writes)} {pick(operation.writes, 'is', 'are')} left partially updated.
  why: >-
    After a failure, only the first write is applied. Even without a failure, readers see that partial state until the
    other writes complete.
  instead: >-
    Keep data that must change together in a single item, which the store writes atomically. Alternatively, move
    {names(operation.writes)} to a store with multi-item transactions, or run {operation.name} as a saga.
  decision: whether to merge the items, move them, or complete the writes with a saga
  record: *saga
  pattern: saga
  except: >-
    This is safe if the store eventually applies a whole batch and it is acceptable for readers to see part of it until
    then.
  points: [operation.coordinated_by, operation.requirements.atomicity, operation.writes]
  sources: [{cite: helland07}, {cite: klep17, at: "ch. 7"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: riak, replicas: [r/a, r/b, r/c]}}
        data: {entry: {store: rows}, order: {store: rows}}
        operations: {book: {writes: [entry, order], coordinated_by: none, requirements: {atomicity: all-or-nothing}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: cassandra, replicas: [r/a, r/b, r/c]}}
        data: {seat: {store: rows}, ticket: {store: rows}}
        operations: {sell: {writes: [seat, ticket], coordinated_by: none, requirements: {atomicity: all-or-nothing}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: riak, replicas: [r/a, r/b, r/c]}}
        data: {order: {store: rows}}
        operations: {book: {writes: [order], coordinated_by: none, requirements: {atomicity: all-or-nothing}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: postgresql, replicas: [r/a, r/b, r/c]}}
        data: {entry: {store: rows}, order: {store: rows}}
        operations: {book: {writes: [entry, order], coordinated_by: database-transaction, requirements: {atomicity: all-or-nothing}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: riak, replicas: [r/a, r/b, r/c]}}
        data: {entry: {store: rows}, order: {store: rows}}
        operations: {book: {writes: [entry, order], coordinated_by: saga-orchestration, progress: durable, requirements: {atomicity: all-or-nothing}}}

- id: writes-left-outside-a-transaction
  title: "Partial write: related writes are not in one transaction"
  category: atomicity-missing
  severity: high
  for: operation
  search:
    separate-commits: {}
  message: If {operation.name} fails between two writes, its data is left partially updated.
  why: >-
    A crash, rejected write or timeout between two writes leaves the first applied and the rest not, and nothing records
    that. In the meantime, other readers see the partial state.
  instead: Perform all {operation.name} writes in one transaction. Keep remote calls out of it.
  edit:
    - if: "!operation.uses_a_transaction"
      say: ".coordinated_by: local-transaction"
  decision: which steps share a `transaction`, and which calls follow its commit
  record: .steps
  pattern: send-after-commit
  points: [operation.coordinated_by, operation.requirements.atomicity, operation.writes]
  sources: [{cite: klep17, at: "ch. 7"}]
  counterexample: no-transaction
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
        data: {entry: {store: db}, order: {store: db}}
        operations: {book: {writes: [entry, order], coordinated_by: none, requirements: {atomicity: all-or-nothing}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "7.0", replicas: [r/a, r/b, r/c]}}
        data: {debit: {store: db}, credit: {store: db}}
        operations: {transfer: {steps: [{do: take, writes: [debit]}, {do: give, writes: [credit]}], coordinated_by: none, requirements: {atomicity: all-or-nothing}}}
    presumed:
      # Atomicity is not declared, but a partial update is worse than none.
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "7.0", replicas: [r/a, r/b, r/c]}}
        data: {room: {store: db, class: booking}, bill: {store: db, class: money}}
        operations: {change-room: {steps: [{do: free-old, writes: [room]}, {do: charge-new, writes: [bill]}]}}
    allowed:
      - stores: {db: {product: postgresql}}
        data: {order: {store: db, class: order}, payment: {store: db, class: money}}
        operations:
          buy:
            coordinated_by: none
            steps: [{do: place, writes: [order], transaction: main}, {do: pay, writes: [payment], transaction: main}]
      # A single record that moves from one state to the next.
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "7.0", replicas: [r/a, r/b, r/c]}}
        data: {order: {store: db, class: order}}
        operations: {pack: {steps: [{do: begin, writes: [order]}, {do: finish, writes: [order]}]}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
        data: {entry: {store: db}, order: {store: db}}
        operations: {book: {writes: [entry, order], coordinated_by: database-transaction, requirements: {atomicity: all-or-nothing}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
        data: {order: {store: db}}
        operations: {book: {writes: [order], coordinated_by: none, requirements: {atomicity: all-or-nothing}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
        data: {click: {store: db, class: telemetry}, visit: {store: db, class: telemetry}}
        operations: {track: {writes: [click, visit], coordinated_by: none, requirements: {atomicity: none}}}

- id: transaction-where-the-store-has-none
  title: "Unsupported transaction: the store does not provide one"
  category: atomicity-missing
  severity: high
  for: operation
  let: {plain_stores: "operation.stores_with_several_writes.filter(s, known(s.transactions) && !s.transactions)"}
  when:
    - operation.uses_a_transaction
    - operation.stores_with_several_writes.exists(s, s.role == 'source-of-truth' && !s.transactions)
  message: >-
    {operation.name} relies on a single transaction for {names(operation.writes)}, but as configured,
    {names(plain_stores)} {pick(plain_stores, 'does', 'do')} not support multi-item transactions.
  why: >-
    The request is either rejected or applied one write at a time. In the second case, a failure after the first write
    leaves only that write applied, and readers see the partial state in the meantime.
  instead: >-
    Keep data that must change together in a single item, which the store writes atomically. Alternatively, move
    {names(operation.writes)} to a store with multi-item transactions, or run {operation.name} as a saga.
  decision: whether to merge the items, move them, or complete the writes with a saga
  record: *saga
  pattern: saga
  points: [operation.coordinated_by, operation.writes]
  sources: [{cite: helland07}, {cite: klep17, at: "ch. 7"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: riak, replicas: [r/a, r/b, r/c]}}
        data: {seat: {store: rows}, ticket: {store: rows}}
        operations: {sell: {writes: [seat, ticket], coordinated_by: database-transaction, requirements: {atomicity: all-or-nothing}}}
      - topology: {regions: {r: {zones: [a]}, s: {zones: [a]}, t: {zones: [a]}}}
        stores: {rows: {product: dynamodb, settings: {global_tables: MRSC}, replicas: [r, s, t]}}
        data: {seat: {store: rows}, ticket: {store: rows}}
        operations: {sell: {writes: [seat, ticket], coordinated_by: database-transaction}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: postgresql, replicas: [r/a, r/b, r/c]}}
        data: {seat: {store: rows}, ticket: {store: rows}}
        operations: {sell: {writes: [seat, ticket], coordinated_by: database-transaction}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {rows: {product: dynamodb, replicas: [r]}}
        data: {seat: {store: rows}, ticket: {store: rows}}
        operations: {sell: {writes: [seat, ticket], coordinated_by: database-transaction}}

- id: transaction-may-commit-in-part
  title: Partial commit of a cross-shard transaction
  category: atomicity-missing
  severity: medium
  for: operation
  let:
    sharded_stores: operation.stores_with_several_writes.filter(s, s.role == 'source-of-truth' && s.commits_in_part)
  when:
    - operation.uses_a_transaction
    - size(sharded_stores) > 0
    - size(operation.writes) < 2 || !operation.writes.all(d, known(d.key) && d.key == operation.writes[0].key)
  message: >-
    If writes to {names(operation.writes)} span several shards, {operation.name} can be partially committed, because
    {names(sharded_stores)} commits one shard at a time.
  why: >-
    Each shard supports full transactions, but their commits are not coordinated. A failure between two commits leaves
    the first one permanently committed.
  instead: >-
    Use the same shard key for everything that {operation.name} writes, so that one shard commits it all. If that is not
    possible, use two-phase commit, which provides atomicity but not isolation, or use a saga.
  decision: which shard key the written items share
  record:
    - if: size(operation.writes) > 1
      say: "data.{operation.writes}.key: tenant-id"
    - say: .coordinated_by
  except: This is safe if all its writes use the same shard key.
  points: [operation.coordinated_by, operation.writes]
  sources: [{cite: vt-2pc}, {cite: helland07}]
  examples:
    caught:
      - stores: {db: {product: vitess, shards: 4}}
        data: {debit: {store: db, class: money}, credit: {store: db, class: money}}
        operations: {move: {writes: [debit, credit], coordinated_by: database-transaction}}
      - stores: {db: {product: vitess, shards: 32, settings: {transaction_mode: MULTI}}}
        data: {contact: {store: db, class: other}, deal: {store: db, class: order}}
        operations: {merge: {writes: [contact, deal], coordinated_by: local-transaction, requirements: {atomicity: all-or-nothing}}}
    allowed:
      - stores: {db: {product: vitess, shards: 4, settings: {transaction_mode: twopc}}}
        data: {debit: {store: db, class: money}, credit: {store: db, class: money}}
        operations: {move: {writes: [debit, credit], coordinated_by: database-transaction}}
      - stores: {db: {product: vitess, shards: 1}}
        data: {debit: {store: db, class: money}, credit: {store: db, class: money}}
        operations: {move: {writes: [debit, credit], coordinated_by: database-transaction}}
      - stores: {db: {product: vitess, shards: 4}}
        data: {debit: {store: db, class: money}}
        operations: {move: {writes: [debit], coordinated_by: database-transaction}}

- id: two-phase-commit-with-outsider
  title: Two-phase commit includes an external service
  category: two-phase-commit-misuse
  severity: high
  for: operation
  when:
    - size(operation.external_calls) > 0
    - known(operation.coordinated_by) || size(operation.participants) > 1
    - operation.coordinated_by == '2pc'
  harm: "{operation.name} can take effect in some systems but not in others."
  message: >-
    {operation.name} uses two-phase commit with services that you do not control ({names(operation.external_calls)}),
    and they are not bound by the commit decision.
  why: >-
    A participant must promise that it can commit, and hold its locks until it learns the decision. An external service
    makes no such promise. As a result, {operation.name} is either not atomic at this step or holds its own locks for as
    long as the external service takes.
  instead:
    - if: size(operation.steps_needing_undo) > 0
      say: >-
        Replace two-phase commit in {operation.name} with a durable saga, and add a compensation for
        {names(operation.steps_needing_undo.map(s, s.name))}. Each step then commits on its own, so a rejection no longer
        rolls back the earlier steps.
    - say: >-
        Replace two-phase commit in {operation.name} with a durable saga, in which every step before the irreversible
        one has a compensation.
    - also: >-
        Once an irreversible step has succeeded, retry the remaining steps until they succeed. Send an idempotency key
        with each call. If {names(operation.external_calls)} {pick(operation.external_calls, 'offers', 'offer')} a
        reserve-and-confirm API, use it.
  decision: which step is irreversible, and how each earlier step is compensated
  record: *saga
  pattern: saga
  points: [operation.coordinated_by, operation.calls, operation.steps]
  sources: [{cite: gray06}, {cite: bhg87, at: "ch. 7"}, {cite: rich18, at: "§4.1"}]
  counterexample: vote-broken
  examples:
    caught:
      - services: {bank: {external: true}}
        stores: {orders: {product: custom}}
        data: {order: {store: orders}}
        operations: {pay: {writes: [order], calls: [bank], coordinated_by: 2pc}}
      - services: {carrier: {external: true}}
        stores: {orders: {product: custom}}
        data: {order: {store: orders}}
        operations:
          ship:
            steps: [{do: mark, writes: [order]}, {do: book-carrier, calls: carrier}]
            coordinated_by: 2pc
      - services: {bank: {external: true}, registry: {external: true}}
        stores: {accounts: {product: postgresql}}
        data: {balance: {store: accounts, class: money}}
        operations:
          pay-out:
            steps: [{do: debit, writes: [balance]}, {do: send, calls: bank}, {do: register, calls: registry}]
            coordinated_by: 2pc
    allowed:
      - services: {bank: {external: true}}
        stores: {orders: {product: custom}}
        data: {order: {store: orders}}
        operations: {pay: {writes: [order], calls: [bank], coordinated_by: saga-orchestration}}
      - services: {ledger-service: {}}
        stores: {orders: {product: postgresql}, ledger: {product: postgresql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {pay: {writes: [order, entry], calls: [ledger-service], coordinated_by: 2pc}}

- id: two-phase-commit-participant-cannot-prepare
  title: Two-phase commit participant cannot prepare
  category: two-phase-commit-misuse
  severity: high
  for: operation
  let:
    plain_stores: operation.written_stores.filter(s, s.role != 'cache' && known(s.transactions) && !s.transactions)
  when:
    - operation.coordinated_by == '2pc' && size(operation.participants) > 1
    - operation.written_stores.exists(s, s.role != 'cache' && !s.transactions)
  harm: "{operation.name} can take effect in some systems but not in others."
  message: >-
    Aborting {operation.name} cannot roll back its writes to {names(plain_stores)}, because there is no transaction
    there for two-phase commit to prepare.
  why: >-
    Before voting yes, a participant must flush its changes to disk and remain able to roll them back. A store without
    transactions applies each write immediately.
  instead: >-
    Commit in the store that supports transactions, and propagate the change to the other store through an outbox row
    that is retried until it succeeds.
  decision: which store commits first, and which consumer writes to {names(plain_stores)}
  record: .coordinated_by; .writes; .publishes
  pattern: outbox
  points: [operation.coordinated_by, operation.writes, operation.steps]
  sources: [{cite: mlo86}, {cite: xa91}]
  examples:
    caught:
      - stores: {orders: {product: postgresql}, profiles: {product: riak}}
        data: {order: {store: orders}, profile: {store: profiles}}
        operations: {buy: {writes: [order, profile], coordinated_by: 2pc}}
      - stores: {orders: {product: postgresql}, files: {product: s3, role: blob}}
        data: {order: {store: orders}, scan: {store: files}}
        operations: {attach: {writes: [order, scan], coordinated_by: 2pc}}
    allowed:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc}}
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}, pages: {product: memcached, role: cache}}
        data: {order: {store: orders}, entry: {store: ledger}, page: {store: pages}}
        operations: {buy: {writes: [order, entry, page], coordinated_by: 2pc}}

- id: two-phase-commit-decision-not-durable
  title: "In-doubt transactions: the commit decision is not durable"
  category: two-phase-commit-misuse
  severity: high
  for: operation
  when:
    - operation.coordinated_by == '2pc'
    - size(operation.participants) > 1 && size(operation.external_calls) == 0
  unless: operation.progress == 'durable'
  message: >-
    If the {operation.name} coordinator crashes during a commit, {names(operation.participants)} remain in doubt and
    keep holding their locks, because the decision is not stored durably.
  why: >-
    A participant that has voted yes must not commit or abort unilaterally. It needs the coordinator's durable record of
    the decision, or another participant that knows it. Without either, an operator must guess, and a wrong guess breaks
    atomicity.
  instead: >-
    Flush the decision to replicated, durable storage before sending it to any participant. Have a second coordinator
    complete the commit from that record.
  edit: ".progress: durable"
  points: [operation.progress, operation.coordinated_by]
  sources: [{cite: mlo86}, {cite: bhg87, at: "§7.4"}, {cite: gray06}]
  examples:
    caught:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc, progress: memory}}
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc, progress: none}}
    presumed:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc}}
    allowed:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc, progress: durable}}
      - services: {bank: {external: true}}
        stores: {orders: {product: postgresql}}
        data: {order: {store: orders}}
        operations: {buy: {writes: [order], calls: [bank], coordinated_by: 2pc, progress: memory}}
      - stores: {orders: {product: postgresql}}
        data: {order: {store: orders}, entry: {store: orders}}
        operations: {buy: {writes: [order, entry], coordinated_by: local-transaction, progress: memory}}

- id: two-phase-commit-across-regions
  title: Two-phase commit across regions
  category: two-phase-commit-misuse
  severity: medium
  for: operation
  let:
    leading_regions: distinct(operation.written_stores.filter(s, s.leader_region != '').map(s, s.leader_region))
    copies: operation.writes.filter(d, known(d.derived_from) && operation.writes.exists(s, s.name in d.derived_from))
  when:
    - operation.coordinated_by == '2pc'
    - size(leading_regions) > 1
  message: >-
    {operation.name} runs two-phase commit across {names(leading_regions)}, so a network partition or a coordinator crash
    after the prepare phase keeps its rows locked until that failure ends. Without a failure, each row stays locked for
    one to two round trips of up to {system.largest_rtt}.
  why: >-
    After doing its own work, a participant holds its locks while it waits for the vote and then the decision. If a link
    fails, the participant stays in doubt until the link recovers.
  instead:
    - if: size(copies) > 0
      say: >-
        Have {operation.name} write only the source of {names(copies)}, and update the copy from its changes. A copy needs
        no two-phase commit.
      decision: how far {names(copies)} may lag behind the source
      record: ".{operation.is_short_form ? 'writes' : 'steps'}; .coordinated_by"
    - say: >-
        Put the leaders for all data that {operation.name} updates in one region, or split {operation.name} into a saga.
        Alternatively, use a database that commits through a majority in each shard.
  decision: whether the leaders move to one region, or each region commits separately
  record: *saga
  pattern: saga
  except: >-
    This is acceptable if the rows have little contention, the coordinator is replicated, and the latency is within
    budget.
  points: [operation.coordinated_by, operation.writes, operation.steps]
  sources: [{cite: mlo86}, {cite: spanner, at: "§4"}]
  examples:
    caught:
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 70ms}]}
        stores: {orders: {product: postgresql, replicas: [east/a]}, ledger: {product: mysql, replicas: [west/a]}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc}}
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 70ms}]}
        stores:
          orders: {product: postgresql, replicas: [east/a, west/a]}
          ledger: {product: postgresql, replicas: [west/a, east/a]}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc}}
    allowed:
      - topology: {regions: {east: {zones: [a, b]}}}
        stores: {orders: {product: postgresql, replicas: [east/a]}, ledger: {product: mysql, replicas: [east/b]}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc}}
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 70ms}]}
        stores: {orders: {product: postgresql, replicas: [east/a]}, ledger: {product: mysql, replicas: [west/a]}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: saga-orchestration}}

- id: two-phase-commit-holds-locks-long
  title: "Lock contention: a slow step inside two-phase commit"
  category: two-phase-commit-misuse
  severity: medium
  for: operation
  let: {slow_steps: "operation.steps.filter(s, known(s.duration) && s.duration > duration('1s'))"}
  when:
    - operation.coordinated_by == '2pc' && size(operation.participants) > 1
    - operation.steps.exists(s, s.duration > duration('1s'))
  message: >-
    Because {operation.name} uses two-phase commit, the data it has accessed stays locked for more than a second while
    {names(slow_steps.map(s, s.name))} {pick(slow_steps, 'runs', 'run')}.
  why: >-
    Locks are held until the last participant has voted and the decision has arrived. Other work on the same rows waits
    for the slowest step, and one stalled step blocks all of it.
  instead: >-
    Move the slow step out of the transaction. Make a reservation in a short transaction, do the slow work, then confirm
    or release it in a second transaction.
  decision: what is reserved during the slow step, and what releases it
  record: *saga
  pattern: reserve-and-settle
  points: [operation.coordinated_by, operation.steps]
  sources: [{cite: helland07}, {cite: bhg87, at: "ch. 7"}]
  examples:
    caught:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations:
          buy:
            steps: [{do: take, writes: [order], duration: 5s}, {do: book, writes: [entry], duration: 10ms}]
            coordinated_by: 2pc
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations:
          approve:
            steps: [{do: take, writes: [order]}, {do: ask-a-person, duration: 2h}, {do: book, writes: [entry]}]
            coordinated_by: 2pc
    allowed:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations:
          buy:
            steps: [{do: take, writes: [order], duration: 20ms}, {do: book, writes: [entry], duration: 10ms}]
            coordinated_by: 2pc
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations:
          buy:
            steps: [{do: take, writes: [order], duration: 5s}, {do: book, writes: [entry], duration: 10ms}]
            coordinated_by: saga-orchestration

- id: two-phase-commit-must-not-block
  title: Two-phase commit blocks during a network partition
  category: two-phase-commit-misuse
  severity: high
  for: operation
  when:
    - known(operation.coordinated_by) && operation.coordinated_by == '2pc' && size(operation.participants) > 1
    - operation.requirements.on_partition == 'continue'
  harm: "{operation.name} is unavailable during a network partition."
  message: >-
    An unreachable participant stops {operation.name}, which must stay available during a network partition. A
    participant that has voted yes blocks.
  why: >-
    Two-phase commit stays safe during a network partition by blocking. Each of {names(operation.participants)} must be
    reachable for every commit.
  instead: >-
    Commit the part that must stay available in one reachable store, and propagate the rest through an outbox and saga
    when the other participants recover.
  points: [operation.requirements.on_partition, operation.coordinated_by]
  sources: [{cite: bhg87, at: "§7.4"}, {cite: skeen81}]
  conflict:
    title: Two-phase commit blocks {operation.name} in a partition
    between: [operation.requirements.on_partition, operation.coordinated_by]
    relaxations:
      - to: Reject {operation.name} while a participant is unreachable.
        edit: ".requirements.on_partition: refuse"
        favours: correctness
        stance: cp
        gives: [on_partition]
      - to: Commit the part that must stay available in one reachable store, and complete the rest with an outbox and a saga.
        decision: which part commits first, and how it is compensated if the rest is rejected
        record: *saga
        pattern: saga
        favours: availability
        cost: Other operations can see intermediate states.
      - to: Keep all data that {operation.name} updates in one quorum-replicated store.
        decision: which store holds all of the data
        record: data.{operation.writes}.store; .coordinated_by
        pattern: consensus
        favours: simplicity
        cost: You must migrate data, and only the majority side stays available.
  examples:
    caught:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc, requirements: {on_partition: continue}}}
      - services: {stock: {}}
        stores: {orders: {product: postgresql}}
        data: {order: {store: orders}}
        operations:
          buy:
            steps: [{do: take, writes: [order]}, {do: pick, calls: stock}]
            coordinated_by: 2pc
            requirements: {on_partition: continue}
    allowed:
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: 2pc, requirements: {on_partition: refuse}}}
      - stores: {orders: {product: postgresql}, ledger: {product: mysql}}
        data: {order: {store: orders}, entry: {store: ledger}}
        operations: {buy: {writes: [order, entry], coordinated_by: saga-orchestration, requirements: {on_partition: continue}}}

- id: transaction-open-across-remote-call
  title: "Long-running transaction: locks are held across a remote call"
  category: two-phase-commit-misuse
  cause: call-in-transaction
  severity: medium
  for: operation
  let:
    calls_after_writes: >-
      operation.steps.filter(c, size(c.calls) > 0 && operation.steps.exists(w, w.index < c.index && size(w.writes) > 0))
  when:
    - operation.uses_a_transaction
    - size(calls_after_writes) > 0
  message: >-
    {operation.name} calls {names(operation.calls)} before it commits, so the rows of {names(operation.writes)} stay
    locked until the response arrives.
  why: >-
    The store holds locks and a connection while it waits. If {names(operation.calls)} {pick(operation.calls, 'slows',
    'slow')} down, connections run out and other operations stall too. A later rollback does not undo the call.
  instead: >-
    Commit first, then call: record the intent in the transaction, make the call afterward with an idempotency key, and
    record the outcome in a second transaction.
  decision: which state records the intent, and what finishes it after a crash
  record: .coordinated_by; .steps
  pattern: intent-then-call
  points: [operation.coordinated_by, operation.steps]
  sources: [{cite: rich18, at: "§3.3"}, {cite: helland07}]
  examples:
    caught:
      - services: {bank: {external: true}}
        stores: {orders: {product: postgresql}}
        data: {order: {store: orders}}
        operations:
          pay:
            steps: [{do: open, writes: [order]}, {do: charge, calls: bank}, {do: close, writes: [order]}]
            coordinated_by: local-transaction
      - services: {stock: {}}
        stores: {orders: {product: postgresql}}
        data: {order: {store: orders}}
        operations:
          pick:
            steps: [{do: open, writes: [order]}, {do: take, calls: stock}]
            coordinated_by: database-transaction
    allowed:
      - services: {rates: {}}
        stores: {orders: {product: postgresql}}
        data: {order: {store: orders}}
        operations:
          pay:
            steps: [{do: ask-rate, calls: rates}, {do: open, writes: [order]}, {do: close, writes: [order]}]
            coordinated_by: local-transaction
      - services: {bank: {external: true}}
        stores: {orders: {product: postgresql}}
        data: {order: {store: orders}}
        operations:
          pay:
            steps: [{do: open, writes: [order]}, {do: charge, calls: bank}, {do: close, writes: [order]}]
            coordinated_by: saga-orchestration
