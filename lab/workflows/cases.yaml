# The workflows that the lab runs. `detects` lists the safeguards whose removal must cause a violation.
# If a lock and a condition each suffice, only removing both does. On PostgreSQL, `dsdesign test` runs a case's `protocol`.
events in a table:
  detects: [row-count, unique-key, lease-expiry]
  short: true
  protocol:
    procedures:
      buy: |
        SELECT 'o' || :run AS orders_id, 'user' AS event_key, '{}' AS payload, 'done' AS response;
        BEGIN;
        {buy.run.insert_idempotency_keys}
        \if NOT :found
          \return
        \endif
        {buy.run.insert_orders}
        {buy.run.insert_outbox}
        COMMIT;
      reward: |
        BEGIN;
        {reward.poll.select_outbox}
        \if NOT :found
          \return
        \endif
        {reward.poll.update_outbox}
        COMMIT;
        BEGIN;
        {reward.run.delete_outbox}
        \if :found
          {reward.run.upsert_points}
        \endif
        COMMIT;
    requests: [buy: {request_id: a}, buy: {request_id: a}, buy: {request_id: b}]
    retried: [buy]
    jobs: [reward: {points_id: user, points_amount: 1}]
    waits: [61s]
    max_pause: 2m
    settle: [2m, 2m, 2m]
    finally:
      one order for each request: SELECT count(*) FROM orders HAVING count(*) <> 2
      one point for each order: SELECT sum(amount) FROM points HAVING sum(amount) IS DISTINCT FROM 2
  spec:
    data:
      orders: {class: order}
      points: {class: money}
    operations:
      buy: {rate: 5/s, repeated_by_users: true, writes: {orders: {update: insert}}, publishes: [Bought]}
      reward:
        consumes: [Bought]
        writes: {points: {update: increment}}
        idempotency_key: {name: event-id}
        requirements: {exactly_once: true}

read, check and write:
  detects: [lock, condition, unique-key]
  spec:
    data:
      stock: {class: inventory, invariants: [non-negative]}
      seats: {class: inventory, invariants: [upper-bound]}
      users: {class: identity, invariants: [unique]}
      balances: {class: money, invariants: [non-negative, sum-preserved]}
    operations:
      sell: {rate: 5/s, reads: [stock], writes: [stock], guard: row-lock}
      seat: {rate: 5/s, reads: [seats], writes: [seats], guard: compare-and-set}
      join: {rate: 5/s, writes: {users: {update: insert}}}
      transfer: {rate: 5/s, reads: [balances], writes: [balances], guard: row-lock}

work queue:
  detects: [condition, lease-expiry, index]
  short: true
  protocol:
    services: {partner: {idempotency_keys: true, idempotency_window: 12h}}
    procedures:
      add: "{add.run.insert_tasks}"
      send: |
        BEGIN;
        {send.poll.select_tasks}
        \if NOT :found
          \return
        \endif
        {send.poll.update_tasks}
        COMMIT;
        \if :exhausted
          {send.give-up.update_tasks}
          \return
        \endif
        \call partner send key=:tasks_id ref=:tasks_id
        \if :outcome = 'ok'
          {send.record.update_tasks}
        \else
          {send.back-off.update_tasks}
        \endif
    requests: [add: {tasks_id: a}, add: {tasks_id: b}]
    jobs: [send: {backoff_seconds: 5}]
    waits: [91s, 13h]
    max_outage: 13h
    max_pause: 2m
    settle: [2m, 2m, 2m]
    always:
      sent at most once: SELECT ref FROM calls GROUP BY ref HAVING count(*) > 1
      the status is true: SELECT id FROM tasks WHERE status = 'sent' AND id NOT IN (SELECT ref FROM calls)
    finally:
      nothing is stuck: SELECT id FROM tasks WHERE status = 'due'
  spec:
    services:
      partner: {external: true, idempotency_keys: true, idempotency_window: 12h, latency: {p99: 10s}}
    data:
      tasks: {states: {due: [sent, failed]}, transient: [due], size: 140GB}
    operations:
      add: {writes: {tasks: {update: insert}}, rate: 30/s}
      send:
        every: 5s
        polls: {data: tasks, state: due, lease: 90s}
        steps:
          - {do: call-partner, calls: [partner], idempotency_key: {name: tasks-id, per: tasks}}
          - {do: record, writes: {tasks: {to: sent, from: due}}}
          - {do: give-up, when: exhausted, writes: {tasks: {from: due, to: failed}}}
        fires_on: loop
        retries: {attempts: 14, backoff: exponential, jitter: true, max_elapsed: 6h}
        call_timeout: 15s

at-most-once send:
  detects: [lock-and-condition, sweeper]
  short: true
  spec:
    services:
      sms: {external: true, idempotency_keys: false, latency: {p99: 2s}}
    data:
      texts: {states: {due: [sent, sending], sending: [sent, failed, unknown]}, transient: [due, sending]}
    operations:
      add: {writes: {texts: {update: insert}}, rate: 5/s}
      send:
        every: 5s
        polls: {data: texts, state: due}
        steps:
          - {do: claim, writes: {texts: {from: due, to: sending}}}
          - {do: call-sms, calls: [sms]}
          - {do: record, writes: {texts: {from: sending, to: sent}}}
          - {do: record-failure, when: rejected, of: call-sms, writes: {texts: {from: sending, to: failed}}}
          - {do: record-timeout, when: timeout, of: call-sms, writes: {texts: {from: sending, to: unknown}}}
        once_per: texts
        fires_on: loop
        call_timeout: 3s
      sweep-texts:
        every: 1m
        polls: {data: texts, state: sending, older_than: 90s}
        writes: {texts: {from: sending, to: unknown}}

reserve and settle:
  detects: [condition, bound, unique-key, sweeper]
  short: true
  spec:
    services:
      model: {external: true, idempotency_keys: false, latency: {p50: 5s, p99: 60s}}
    data:
      credit: {class: money, invariants: [non-negative]}
      run-calls: {class: other, expires_after: 90d, states: {open: [done, failed]}, transient: [open], pruned: true}
    operations:
      run:
        rate: 10/s
        requirements: {atomicity: eventual}
        steps:
          - {do: claim, writes: {credit: {update: decrement, guard: constraint}, run-calls: {update: insert-if-absent,
             otherwise: stop}}}
          - {do: call-model, calls: [model]}
          - {do: record, writes: {run-calls: {from: open, to: done}}}
          - {do: release, when: error, of: call-model, writes: {run-calls: {from: open, to: failed},
             credit: {update: increment}}}
        call_timeout: 90s
      expire-run-calls:
        every: 1m
        polls: {data: run-calls, state: open, older_than: 5m}
        repairs: [run]
        writes: {run-calls: {from: open, to: failed}, credit: {update: increment}}

intent, then call:
  detects: [condition, unique-key, sweeper]
  spec:
    services:
      bank: {external: true, idempotency_keys: true, idempotency_window: 24h, latency: {p99: 2s}}
    data:
      orders: {class: order, states: {pending: [confirmed, failed, unknown]}, transient: [pending]}
    operations:
      buy:
        rate: 5/s
        steps:
          - {do: claim, writes: {orders: {update: insert-if-absent, otherwise: stop}}}
          - {do: call-bank, calls: [bank], idempotency_key: {name: orders-id, per: orders}}
          - {do: record, writes: {orders: {from: pending, to: confirmed}}}
          - {do: record-failure, when: rejected, of: call-bank, writes: {orders: {from: pending, to: failed}}}
        call_timeout: 3s
      resume-buy:
        every: 1m
        polls: {data: orders, state: pending, older_than: 90s}
        repairs: [buy]
        retries: {attempts: 20, backoff: exponential, jitter: true, max_elapsed: 12h}
        steps:
          - {do: call-bank, calls: [bank], idempotency_key: {name: orders-id, per: orders}}
          - {do: record, writes: {orders: {from: pending, to: confirmed}}}
          - {do: record-failure, when: rejected, of: call-bank, writes: {orders: {from: pending, to: failed}}}
          - {do: give-up, when: exhausted, writes: {orders: {from: pending, to: unknown}}}
        call_timeout: 3s

a webhook with reconciliation:
  detects: [condition, sweeper]
  spec:
    services:
      bank: {external: true, idempotency_keys: true, status_lookup: true, latency: {p99: 2s}}
    data:
      orders: {class: order, states: {pending: [paid, declined]}, transient: [pending]}
    operations:
      buy:
        rate: 5/s
        steps:
          - {do: claim, writes: {orders: {update: insert-if-absent, otherwise: stop}}}
          - {do: call-bank, calls: [bank], idempotency_key: {name: orders-id, per: orders}}
          - {do: record-failure, when: rejected, of: call-bank, writes: {orders: {from: pending, to: declined}}}
        call_timeout: 3s
      paid:
        called_by: [bank]
        not_after: {buy: 20m}
        writes: {orders: {to: paid, from: pending}}
        idempotency_key: {name: event-id}
      reconcile-orders:
        every: 10m
        polls: {data: orders, state: pending, older_than: 30m}
        steps:
          - {do: ask, calls: [bank], lookup: true}
          - {do: record, writes: {orders: {to: paid, from: pending}}}
          - {do: record-failure, when: rejected, of: ask, writes: {orders: {from: pending, to: declined}}}
        call_timeout: 3s

an inbox for early webhooks:
  detects: [condition, unique-key]
  spec:
    services:
      carrier: {external: true}
    data:
      parcels: {states: {created: [shipped], shipped: [delivered]}}
      delivered-inbox:
        class: other
        expires_after: 30d
        states: {received: [applied, parked]}
        transient: [received]
        pruned: true
    operations:
      create: {writes: {parcels: {update: insert}}, rate: 5/s}
      shipped:
        called_by: [carrier]
        writes: {parcels: {to: shipped, from: created}}
        idempotency_key: {name: event-id}
      delivered:
        called_by: [carrier]
        writes: {delivered-inbox: {update: insert-if-absent}}
        idempotency_key: {name: event-id}
      apply-delivered:
        fires_on: loop
        every: 1s
        polls: {data: delivered-inbox, state: received}
        retries: {attempts: 80, backoff: exponential, jitter: true, max_elapsed: 3d}
        steps:
          - {do: apply, writes: {delivered-inbox: {from: received, to: applied}, parcels: {to: delivered,
             from: shipped, otherwise: retry}}}
          - {do: park, when: exhausted, writes: {delivered-inbox: {from: received, to: parked}}}

staged upload and delete:
  detects: [condition, sweeper]
  spec:
    data:
      files: {class: blob, item_size: 1GB, size: 1TB, belongs_to: {data: entries, state: ready}}
      entries:
        class: content
        states: {uploading: [ready, deleting], deleting: [abandoned], ready: [removing], removing: [deleted]}
        transient: [uploading, deleting, removing]
    operations:
      upload: {writes: {entries: {update: insert}}, rate: 1/min, idempotency_key: {name: request-id}}
      erase: {writes: {entries: {from: ready, to: removing}}, rate: 1/min}
      put-files: {rate: 1/min, not_after: {upload: 15m}, writes: [files], idempotent: true}
      complete-upload:
        rate: 1/min
        follows: [upload]
        steps:
          - {do: verify, reads: {files: {state: present}}}
          - {do: record, writes: {entries: {from: uploading, to: ready}}}
      sweep-files:
        every: 1h
        polls: {data: entries, state: [uploading, deleting], older_than: 1d}
        steps:
          - {do: claim, writes: {entries: {from: [uploading, deleting], to: deleting}}}
          - {do: remove, writes: {files: {update: delete}}}
          - {do: finish, writes: {entries: {from: deleting, to: abandoned}}}
      delete-files:
        every: 1m
        polls: {data: entries, state: removing, older_than: 1h}
        steps:
          - {do: remove, writes: {files: {update: delete}}}
          - {do: finish, writes: {entries: {from: removing, to: deleted}}}

a consumer calls with the event's ID:
  detects: [lease-expiry, index]
  spec:
    services:
      crm: {external: true, idempotency_keys: true, idempotency_window: 1h}
    data:
      users: {class: identity}
    operations:
      join: {writes: {users: {update: insert}}, publishes: {Joined: {}}, rate: 5/s}
      announce:
        consumes: {Joined: {}}
        steps:
          - {do: call-crm, calls: [crm], idempotency_key: {name: event-id}}
        retries: {attempts: 8, backoff: exponential, jitter: true, max_elapsed: 30m}
        call_timeout: 10s
        idempotency_key: {name: event-id}

work at a time:
  detects: [condition]
  spec:
    services:
      mail: {external: true, idempotency_keys: true, rate_limit: 100/s, latency: {p99: 1s}}
    data:
      reminders: {states: {scheduled: [sent, failed]}}
    operations:
      schedule: {writes: {reminders: {update: insert}}, rate: 5/s}
      remind:
        polls: {data: reminders, state: scheduled, due_within: 30d, lease: 90s}
        burst: 3000
        requirements: {deadline: 1m}
        steps:
          - {do: call-mail, calls: [mail], idempotency_key: {name: reminders-id, per: reminders}}
          - {do: record, writes: {reminders: {to: sent, from: scheduled}}}
          - {do: give-up, when: exhausted, writes: {reminders: {from: scheduled, to: failed}}}
        fires_on: loop
        every: 1s
        retries: {attempts: 20, backoff: exponential, jitter: true, max_elapsed: 12h}
        call_timeout: 2s

work on expiry:
  detects: [condition, bound, sweeper]
  spec:
    data:
      stock: {class: inventory, invariants: [non-negative]}
      holds: {expires_after: 5m, states: {held: [bought, expired]}, transient: [held]}
    operations:
      hold:
        writes: {stock: {update: decrement, guard: constraint}, holds: {update: insert}}
        rate: 5/s
        idempotency_key: {name: request-id}
      buy: {writes: {holds: {to: bought, from: held}}, rate: 5/s}
      expire-holds:
        every: 30s
        polls: {data: holds, state: held, older_than: 5m}
        writes: {holds: {from: held, to: expired}, stock: {update: increment}}

a substitute provider:
  detects: [lock-and-condition, sweeper]
  spec:
    services:
      sms: {external: true, idempotency_keys: false, availability: 99%}
      backup: {external: true, idempotency_keys: false, availability: 99%, stands_in_for: sms}
    data:
      texts:
        states: {due: [sent, sending], sending: [sent, failed, unknown, rerouted], rerouted: [sending]}
        transient: [due, sending, rerouted]
    operations:
      add: {writes: {texts: {update: insert}}, rate: 5/s}
      send:
        every: 5s
        polls: {data: texts, state: due}
        steps:
          - {do: claim, writes: {texts: {from: due, to: sending}}}
          - {do: call-sms, calls: [sms]}
          - {do: record, writes: {texts: {from: sending, to: sent}}}
          - {do: record-failure, when: rejected, of: call-sms, writes: {texts: {from: sending, to: rerouted}}}
          - {do: record-timeout, when: timeout, of: call-sms, writes: {texts: {from: sending, to: unknown}}}
        once_per: texts
        fires_on: loop
        call_timeout: 10s
      sweep-texts:
        every: 1m
        polls: {data: texts, state: sending, older_than: 90s}
        writes: {texts: {from: sending, to: unknown}}
      send-at-backup:
        fires_on: loop
        every: 10s
        polls: {data: texts, state: rerouted}
        steps:
          - {do: claim, writes: {texts: {from: rerouted, to: sending}}}
          - {do: call-backup, calls: [backup]}
          - {do: record, writes: {texts: {from: sending, to: sent}}}
          - {do: record-failure, when: rejected, of: call-backup, writes: {texts: {from: sending, to: failed}}}
          - {do: record-timeout, when: timeout, of: call-backup, writes: {texts: {from: sending, to: unknown}}}
        call_timeout: 10s

saga:
  detects: [unique-key, sweeper]
  short: true
  spec:
    services:
      airline: {external: true, idempotency_keys: true, reversible: false}
      hotel: {external: true, idempotency_keys: true, reversible: true}
    data:
      trips: {class: booking, states: {pending: [confirmed, failed]}, transient: [pending]}
    operations:
      book:
        rate: 5/s
        requirements: {atomicity: eventual}
        steps:
          - {do: claim, writes: {trips: {update: insert-if-absent, otherwise: stop}}, undo: release-budget,
             undo_reliable: true}
          - {do: call-hotel, calls: [hotel], idempotency_key: {name: trips-id, per: trips}, on_timeout: retry,
             undo: cancel-hotel, undo_reliable: true}
          - {do: call-airline, calls: [airline], idempotency_key: {name: trips-id, per: trips}, on_timeout: retry}
          - {do: record, writes: {trips: {from: pending, to: confirmed}}, retriable: true}
          - {do: fail, when: after-undo, writes: {trips: {from: pending, to: failed}}}
        coordinated_by: saga-orchestration
        progress: durable
        call_timeout: 10s
        idempotency_key: {name: request-id}

a saga with a reservation and a callee without keys:
  detects: [condition, bound, sweeper]
  spec:
    services:
      hotel: {external: true, idempotency_keys: true, reversible: true}
      car: {external: true, idempotency_keys: false, reversible: true, status_lookup: true}
      airline: {external: true, idempotency_keys: true, reversible: false}
    data:
      trips: {class: booking, states: {pending: [confirmed, failed]}, transient: [pending]}
      budget: {class: money, invariants: [non-negative]}
    operations:
      book:
        rate: 5/s
        requirements: {atomicity: eventual}
        steps:
          - {do: claim, writes: {budget: {update: decrement, guard: constraint}, trips: {update: insert-if-absent,
             otherwise: stop}}}
          - {do: call-hotel, calls: [hotel], idempotency_key: {name: trips-id, per: trips}, on_timeout: retry,
             undo: cancel-hotel, undo_reliable: true}
          - {do: call-car, calls: [car], on_timeout: reconcile, undo: cancel-car, undo_reliable: true}
          - {do: call-airline, calls: [airline], idempotency_key: {name: trips-id, per: trips}, on_timeout: retry}
          - {do: record, writes: {trips: {from: pending, to: confirmed}}, retriable: true}
          - {do: fail, when: after-undo, writes: {trips: {from: pending, to: failed}, budget: {update: increment}}}
        coordinated_by: saga-orchestration
        progress: durable
        call_timeout: 10s
        idempotency_key: {name: request-id}

names that SQL reserves:
  detects: [condition]
  spec:
    services:
      group: {external: true, idempotency_keys: true}
    data:
      order: {key: user, states: {select: [where, failed]}, transient: [select]}
      outbox: {class: content}
    operations:
      insert: {rate: 5/s, writes: {order: {update: insert}, outbox: {update: insert}}}
      table: {rate: 5/s, reads: {order: {query: list, by: [user, from, created-at]}}}
      update:
        every: 5s
        polls: {data: order, state: select, lease: 90s}
        steps:
          - {do: call-group, calls: [group], idempotency_key: {name: order-id, per: order}}
          - {do: record, writes: {order: {to: where, from: select}}}
          - {do: give-up, when: exhausted, writes: {order: {from: select, to: failed}}}
        fires_on: loop
        retries: {attempts: 20, backoff: exponential, jitter: true, max_elapsed: 12h}
        call_timeout: 10s
