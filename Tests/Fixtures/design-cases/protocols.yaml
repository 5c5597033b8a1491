# A protocol is the user's, or an outline. An outline changes neither the flow nor the states.

a call and a write:
  spec:
    services: &bank {bank: {external: true, idempotency_keys: true, idempotency_window: 24h, latency: {p99: 2s}}}
    data: &orders {orders: {class: order}}
    operations: {buy: {writes: {orders: {update: insert}}, calls: [bank], rate: 5/s, repeated_by_users: true}}
  uses: [intent-then-call@buy]
  target:
    data: {orders: {states: absent}}
    operations: {buy: {calls: bank, steps: absent, idempotency_key: absent, call_timeout: 3s}} # 1.5 × p99
  # Twice the timeout and the store's failover of 2 min, rounded up, and half of the key's lifetime.
  figures: {intent-then-call: [3 min, 12 h, "`buy-attempts`"]}
  needs: {operations.buy.repeated_by_users: toImplement}

two calls to one service never share a key:
  spec:
    services: *bank
    data: *orders
    operations:
      charge: {writes: [orders], calls: [bank], rate: 5/s}
      refund: {writes: [orders], calls: [bank], rate: 1/s}
  uses: [intent-then-call@charge, intent-then-call@refund]
  figures: {intent-then-call: ["`charge:`", "`refund:`"]}

a polled row may recur:
  spec:
    services: {runner: {external: true, idempotency_keys: true, rate_limit: 100/s, latency: {p99: 1s}}}
    data: {schedules: {states: {active: [paused]}}}
    operations:
      add: {writes: {schedules: {update: insert}}, rate: 5/s}
      pause: {writes: {schedules: {to: paused}}, rate: 1/s}
      fire: {every: 1s, polls: {data: schedules, state: active}, burst: 3000, calls: [runner], writes: [schedules]}
  uses: [intent-then-call@fire, limited-calls@runner]
  target:
    data: {schedules: {states: {active: paused, done: absent}}}
    operations: {fire: {polls: {data: schedules, state: active}, writes: {schedules: {to: absent}}}}
  figures: {intent-then-call: [stands for one call or recurs], limited-calls: [30 s]} # 3,000 ÷ 100/s

a callee without keys:
  spec:
    services: &sms {sms: {external: true, idempotency_keys: false, latency: {p99: 2s}}}
    data: *orders
    operations: {notify: {writes: [orders], calls: [sms], rate: 5/s}}
  uses: [at-most-once-send@notify]
  target: {operations: {notify: {retries: absent, steps: absent}}}

exactly once is out of reach without keys or a lookup:
  spec:
    services: *sms
    data: *orders
    operations: {notify: {writes: [orders], calls: [sms], rate: 5/s, requirements: {exactly_once: true}}}
  misses: [exactly_once]
  needs: {operations.notify.requirements.exactly_once: notMet}

a call whose duplicates are tolerated:
  spec:
    services: *sms
    data: *orders
    operations: {notify: {writes: [orders], calls: [sms], rate: 5/s, tolerates: [duplicate]}}
  uses: [intent-then-call@notify]
  avoids: [at-most-once-send]

an optional call:
  spec:
    services: *sms
    data: *orders
    operations: {buy: {writes: [orders], calls: [sms], optional: [sms], rate: 5/s}}
  uses: [send-after-commit@buy]
  target: {operations: {buy: {calls: sms}}}

a call without a write:
  spec:
    services: *bank
    data: *orders
    operations: {forward: {reads: [orders], calls: [bank], rate: 5/s}}
  uses: [direct-call@forward]

a call that only reads needs no protocol:
  spec:
    services: {rates: {external: true, read_only: true}}
    data: *orders
    operations: {quote: {calls: [rates], writes: [orders], rate: 5/s}}
  avoids: [intent-then-call, at-most-once-send, direct-call]

a consumer calls with the event's ID:
  spec:
    services: {crm: {external: true, idempotency_keys: true, idempotency_window: 1h}}
    data: {users: {class: identity}}
    operations:
      join: {writes: {users: {update: insert}}, publishes: [Joined], rate: 5/s}
      announce: {consumes: [Joined], calls: [crm]}
  uses: [keyed-call@announce, events-in-table@system]
  target: {operations: {join: {publishes: {Joined: {to: db, via: outbox}}}, announce: {steps: absent}}}
  figures: {keyed-call: [30 min]}

two calls:
  spec:
    services:
      airline: {external: true, idempotency_keys: true, reversible: false}
      hotel: {external: true, idempotency_keys: true, reversible: true}
    data: {trips: {class: booking}}
    operations:
      book: {writes: {trips: {update: insert}}, calls: [airline, hotel], rate: 5/s, requirements: {atomicity: eventual}}
  uses: [saga@book]
  target: {operations: {book: {calls: [airline, hotel], progress: absent, steps: absent}}}
  figures: {saga: ["`airline` cannot be undone"]}

no transaction covers a call:
  spec:
    services: *bank
    data: *orders
    operations: {buy: {writes: [orders], calls: [bank], rate: 5/s, requirements: {atomicity: all-or-nothing}}}
  misses: [atomicity]
  needs: {operations.buy.requirements.atomicity: notMet}

a webhook:
  spec:
    services: {carrier: {external: true}}
    data: {parcels: {states: {created: [shipped]}}}
    operations:
      create: {writes: {parcels: {update: insert}}, rate: 5/s}
      shipped: {called_by: [carrier], writes: {parcels: {to: shipped}}}
  uses: [reconcile@shipped, event-key@shipped]
  target: {operations: {shipped: {writes: {parcels: {from: created, to: shipped}}}}}

an object and its row:
  spec:
    data: {files: {class: blob, item_size: 1GB, size: 1TB}, entries: {class: content}}
    operations:
      upload: {writes: {files: {update: insert}, entries: {update: insert}}, rate: 1/min}
      erase: {writes: {files: {update: delete}, entries: {update: delete}}, rate: 1/min}
  uses: [tracked-object@upload, tracked-object@erase]
  stores: {files: objects}
  target: {data: {entries: {states: absent}}}
  figures: {tracked-object: [15 min, 1 d, remove every reference]}

two declared stores:
  spec:
    stores: {one: {product: postgresql}, two: {product: mysql}}
    data: {orders: {class: order, store: one}, stock: {class: inventory, store: two}}
    operations: {buy: {writes: [orders, stock], rate: 5/s}}
  uses: [commit-then-apply@buy]

an expiry:
  spec:
    data:
      stock: {class: inventory, invariants: [non-negative]}
      holds: {expires_after: 5m, states: {held: [bought]}, transient: [held]}
    operations:
      hold: {writes: {stock: {update: decrement}, holds: {update: insert}}, rate: 5/s}
      buy: {writes: {holds: {to: bought}}, rate: 5/s}
  uses: [expiry-sweep@holds, store-invariants@stock]
  target:
    data: {holds: {states: {held: bought}, pruned: absent}}
    operations: {buy: {writes: {holds: {from: held, to: bought}}}, expire-holds: absent}
  figures: {expiry-sweep: [30 s]} # A tenth of the lifetime.
  needs: {data.holds.expires_after: toImplement}

a wait after a start:
  spec:
    data: {attempts: {states: {open: [closed]}}, answers: {class: content}}
    operations:
      start: {writes: {attempts: {update: insert}}, rate: 10/s}
      save: {reads: {attempts: {state: open}}, writes: {answers: {update: upsert}}, rate: 50/s, requirements: {ordering: per-key}}
      close: {not_before: {start: 2h}, writes: {attempts: {from: open, to: closed}}}
  uses: [due-time-index@close, lock-tested-row@save, versioned-write@save]
  target: {operations: {close: {polls: absent}, save: {guard: row-lock, writes: {answers: {guard: version}}}}}

a tested row that is too hot to lock:
  spec:
    constraints: {required: postgresql}
    data: {rounds: {items: 1, states: [open, closed]}, votes: {type: log, size: 20GB}}
    operations:
      vote: {reads: {rounds: {state: open}}, writes: {votes: {update: insert}}, rate: 900/s}
      close: {writes: {rounds: {from: open, to: closed}}, rate: 1/h}
  uses: [lock-tested-row@vote]
  target: {operations: {vote: {guard: serializable}, close: {isolation: serializable}}}
  broken: [{set: {operations.vote.guard: row-lock}, finds: hot-key-overloaded}]

a cap for each destination:
  spec:
    services: {endpoint: {external: true, idempotency_keys: true, latency: {p99: 3s}, destinations: 50}}
    data: {hooks: {states: {due: [sent]}, transient: [due]}}
    operations:
      add: {writes: {hooks: {update: insert}}, rate: 100/s}
      send: {every: 5s, polls: {data: hooks, state: due}, calls: [endpoint], writes: {hooks: {to: sent}}}
  uses: [limited-calls@endpoint]
  target: {services: {endpoint: {destinations: {concurrency: 20}}}} # 10 × 100/s × 1 s ÷ 50

gapless numbers:
  spec:
    data: {invoices: {class: money, invariants: [unique, sequential-id], key: firm-id}}
    operations:
      issue: {writes: {invoices: {update: insert}}, rate: 5/s}
  uses: [counter-row@issue]
  target:
    operations: {issue: {guard: row-lock, writes: {invoices: {guard: constraint}}}}
  broken:
    - {set: {operations.issue.guard: none}}

the user's steps stay, and their fault is a finding:
  spec:
    services: {signer: {external: true, idempotency_keys: false, latency: {p99: 2s}}}
    data: {orders: {states: {open: [signing], signing: [signed, failed]}, transient: [signing]}}
    operations:
      place: {writes: {orders: {update: insert}}, rate: 5/s}
      sign:
        rate: 5/s
        steps: &steps
          - {do: begin, writes: {orders: {from: open, to: signing}}}
          - {do: call, calls: signer}
          - {do: complete, writes: {orders: {from: signing, to: signed}}}
          - {do: fail, when: error, writes: {orders: {from: signing, to: failed}}}
  avoids: [at-most-once-send]
  target: {operations: {sign: {steps: *steps}, sweep-orders: absent}}
  findings: [effect-and-record-not-bound, half-done-operation-forgotten]
  needs: {data.orders.transient: notMet}

a long job is not a loop over rows:
  spec:
    services: {worker: {instances: 2, shutdown_grace: 30s}}
    data: {files: {states: {new: [scanned]}, transient: [new]}}
    operations:
      add: {writes: {files: {update: insert}}, publishes: [Added], rate: 10/h}
      scan: {service: worker, consumes: [Added], duration: {p50: 30s, p99: 45m}, writes: {files: {from: new, to: scanned}}}
  uses: [restartable-job@scan]
  findings: [run-outlasts-its-time-limit]
  target: {operations: {scan: {progress: absent, batch: absent}}}

a required isolation level:
  spec:
    team: {skills: {postgresql: working}}
    data: {auctions: {class: order}, bids: {type: log}}
    operations:
      bid: {reads: [auctions], writes: [bids, auctions], rate: 10/s, requirements: {consistency: serializable}}
  stores: {auctions: sql}
  target:
    operations: {bid: {isolation: serializable}}

a leader replays no decision:
  spec:
    services: {pump: {external: true, idempotency_keys: true}}
    coordination: {chief: {purpose: leader-election, holders: 2, protects: [pump]}}
    data: {levels: {class: other}}
    operations:
      measure: {rate: 2/s, writes: [levels]}
      steer: {every: 30s, holds: chief, reads: [levels], calls: [pump]}
  uses: [leader-acts@steer]
  avoids: [intent-then-call]

a long job is claimed, and its lease fits its deadline:
  spec:
    data: {plots: {class: other, states: {new: [drawing], drawing: [drawn, failed]}, transient: [new, drawing]}}
    operations:
      ask: {rate: 1/s, writes: {plots: {update: insert}}, publishes: [Asked]}
      draw: {consumes: [Asked], duration: 20s, reads: [plots], writes: [plots], requirements: {deadline: 2m}}
  uses: [claimed-job@draw]
  figures: {events-in-table: [40 s]} # A third of the deadline

a period closes after its totals:
  spec:
    data:
      calls: {class: audit-log, type: log}
      usage: {class: counter, derived_from: [calls]}
      bills: {class: money}
    operations:
      log: {rate: 9/s, writes: [calls], publishes: [Logged]}
      sum: {consumes: [Logged], writes: {usage: {update: increment}}}
      bill: {every: 30d, reads: [usage], writes: {bills: {update: insert}}}
  uses: [period-cutoff@bill]

a stated saga records its calls:
  spec:
    services:
      hall: &undoable {external: true, idempotency_keys: true, reversible: true}
      band: *undoable
    data: *orders
    operations:
      plan:
        rate: 1/s
        steps: [{do: rent, calls: hall, undo: free}, {do: hire, calls: band, undo: cancel}, {do: save, writes: [orders]}]
        requirements: {atomicity: eventual}
  uses: [recorded-steps@plan]

a ledger verifies what its submitter was told:
  spec:
    topology: {fault_model: byzantine, regions: {a: {}, b: {}, c: {}, d: {}}}
    services: {rates: {external: true, read_only: true}}
    data: {positions: {class: money}}
    operations: {settle: {calls: [rates], writes: [positions], rate: 10/s}}
  uses: [shared-ledger@ledger]
  figures: {shared-ledger: [3 votes, "response of `rates`"]}
  findings: [one-party-settles-for-all] # Only the user knows whether the service signs.

a call that is harmless to repeat is delivered at least once:
  spec:
    services: &keyless-feed {feed: {external: true, idempotency_keys: false}}
    data: {prices: {}}
    operations:
      edit: {writes: [prices], publishes: [Edited]}
      send: {consumes: [Edited], reads: [prices], calls: [feed], idempotent: true}
  avoids: [at-most-once-send]

stated retries of a consumer are kept:
  spec:
    services: *keyless-feed
    data: {prices: {}}
    operations:
      edit: {writes: [prices], publishes: [Edited]}
      send: {consumes: [Edited], calls: [feed], retries: 5}
  avoids: [at-most-once-send]

stated retries do not repeat a payment:
  spec:
    services: *keyless-feed
    data: {dues: {class: money}}
    operations:
      edit: {writes: [dues], publishes: [Edited]}
      send: {consumes: [Edited], reads: [dues], calls: [feed], retries: 5}
  uses: [at-most-once-send@send]

objects that must outlast a region:
  spec:
    topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}, us: {zones: [a, b, c], provider: "aws:us-east-1"}}}
    requirements: {data_loss: none, survive: region}
    data: {files: {class: blob}}
    operations: {put: {from: [eu], rate: 2/s, writes: {files: {update: insert}}}}
  uses: [two-region-upload@put]
