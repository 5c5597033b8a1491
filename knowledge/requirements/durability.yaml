# Durability, exactly-once and atomicity requirements.

- id: money-is-never-lost
  for: operation
  let: {payments: "operation.writes.filter(d, known(d.class) && d.class == 'money')"}
  when: operation.writes.exists(d, d.class == 'money')
  requires: {durability: true}
  why: If an acknowledged change to {names(payments)} is lost, someone loses money.
  sources: [{cite: bailis15, at: "§4"}, {cite: klep17, at: "ch. 7"}]
  examples:
    caught:
      - data: {payment: {class: money}}
        operations: {pay: {writes: [payment]}}
      - data: {ledger: {class: money, type: log}}
        operations: {post: {steps: [{do: book, writes: [ledger]}]}}
    allowed:
      - data: {payment: {class: money}}
        operations: {show-payment: {reads: [payment]}}
      - data: {draft: {class: content}}
        operations: {save: {writes: [draft]}}

- id: orders-are-never-lost
  for: operation
  let: {promises: "operation.writes.filter(d, known(d.class) && d.class in ['order', 'booking'])"}
  when: operation.writes.exists(d, d.class in ['order', 'booking'])
  requires: {durability: true}
  why: >-
    The customer was told that {names(promises)} {pick(promises, 'was', 'were')} accepted. If that write is later lost,
    no one notices until the customer is let down.
  sources: [{cite: klep17, at: "ch. 7"}]
  examples:
    caught:
      - data: {order: {class: order}}
        operations: {place-order: {writes: [order]}}
      - data: {seat: {class: booking}}
        operations: {book-seat: {reads: [seat], writes: [seat]}}
    allowed:
      - data: {cart: {class: cart}}
        operations: {add-to-cart: {writes: [cart]}}
      - data: {order: {class: order}}
        operations: {list-orders: {reads: [order]}}

- id: audit-trail-is-never-lost
  for: operation
  let: {trails: "operation.writes.filter(d, known(d.class) && d.class == 'audit-log')"}
  when: operation.writes.exists(d, d.class == 'audit-log')
  requires: {durability: true}
  why: >-
    Auditors must be able to trust {names(trails)} later. They cannot distinguish a lost entry from a concealed one.
  sources: [{cite: klep17, at: "ch. 12"}]
  examples:
    caught:
      - data: {trail: {class: audit-log, type: log}}
        operations: {record: {writes: [trail]}}
      - data: {ledger-file: {class: audit-log}}
        operations: {append: {reads: [ledger-file], writes: [ledger-file]}}
    allowed:
      - data: {access-log: {class: telemetry, type: log}}
        operations: {record: {writes: [access-log]}}
      - data: {trail: {class: audit-log}}
        operations: {search-trail: {reads: [trail]}}

- id: claims-are-never-lost
  for: operation
  let: {claims: "operation.writes.filter(d, known(d.class) && d.class in ['coordination', 'uniqueness'])"}
  when: operation.writes.exists(d, d.class in ['coordination', 'uniqueness'])
  requires: {durability: true}
  why: If a claim on {names(claims)} is granted and then lost, another client can be granted the same claim.
  sources: [{cite: klep16}, {cite: chubby06}]
  examples:
    caught:
      - data: {lock: {class: coordination}}
        operations: {acquire: {writes: [lock]}}
      - data: {handle: {class: uniqueness}}
        operations: {claim: {writes: [handle]}}
    allowed:
      - data: {lock: {class: coordination}}
        operations: {inspect: {reads: [lock]}}
      - data: {presence: {class: session}}
        operations: {update: {writes: [presence]}}

- id: value-changes-happen-once
  for: operation
  let:
    valuables: >-
      operation.writes.filter(d, known(d.class) && d.class in ['money', 'order', 'inventory', 'booking'])
  when:
    - operation.writes.exists(d, d.class in ['money', 'order', 'inventory', 'booking'])
    - operation.may_repeat
  requires: {exactly_once: true}
  why: >-
    {operation.name} can run twice for one logical request, and changing {names(valuables)} twice has a real cost.
    Exactly-once delivery is impossible. To apply the effect exactly once, deliver at least once and check an
    idempotency key in the same transaction as the effect.
  sources: [{cite: helland07, at: "§5"}, {cite: rich18, at: "§3.3"}]
  examples:
    caught:
      - data: {balance: {class: money}}
        operations: {charge: {writes: [balance], retries: {attempts: 3}}}
      - stores: {bus: {product: custom, role: broker}}
        data: {order: {class: order}}
        operations: {ship: {consumes: {Placed: {from: bus, delivery: at-least-once}}, writes: [order]}}
    allowed:
      - data: {balance: {class: money}}
        operations: {charge: {writes: [balance], retries: {attempts: 1}}}
      - data: {page: {class: content}}
        operations: {save: {writes: [page], retries: {attempts: 3}}}

- id: repeated-effects-happen-once
  for: operation
  when:
    - operation.is_write || size(operation.external_calls) > 0
    - operation.idempotent == false && operation.may_repeat
  requires: {exactly_once: true}
  why: >-
    {operation.name} can run more than once for one logical request, and it is declared non-idempotent. It needs a
    mechanism that applies its effect only once.
  sources: [{cite: helland07, at: "§5"}]
  examples:
    caught:
      - data: {counter: {class: counter, type: counter}}
        operations: {count: {writes: [counter], idempotent: false, retries: {attempts: 3}}}
      - services: {mail: {external: true}}
        operations: {send: {calls: [mail], idempotent: false, repeated_by_users: true}}
    allowed:
      - data: {counter: {class: counter, type: counter}}
        operations: {count: {writes: [counter], idempotent: true, retries: {attempts: 3}}}
      - data: {page: {class: content}}
        operations: {view: {reads: [page], idempotent: false, retries: {attempts: 3}}}

- id: accepted-work-has-the-class-of-its-data
  for: operation
  when:
    - operation.can_be_called && size(operation.writes) == 0 && !known(operation.requirements.data_loss)
    - >-
      operation.publishes.exists(p, known(p.to) && p.to.operations.exists(o, o.consumes.exists(c, c.event == p.event) &&
      size(o.reads) == 0 && o.writes.exists(d, known(d.class) && d.class in ['money', 'order', 'booking'])))
  requires: {durability: true}
  why: >-
    {operation.name} acknowledges a request once its event is published. Until a consumer has written it, that event is
    the only record of the payment, order or booking.
  sources: [{cite: klep17}]
  examples:
    caught:
      - stores: {inbox: {product: kafka}}
        data: {orders: {class: order}}
        operations: {accept: {publishes: {Accepted: inbox}}, save: {consumes: {Accepted: inbox}, writes: [orders]}}
      - stores: {inbox: {product: sqs}}
        data: {payments: {class: money}}
        operations: {accept: {publishes: {Paid: inbox}}, save: {consumes: {Paid: inbox}, writes: [payments]}}
    allowed:
      - stores: {inbox: {product: kafka}}
        data: {views: {class: analytics}}
        operations: {accept: {publishes: {Viewed: inbox}}, save: {consumes: {Viewed: inbox}, writes: [views]}}
      - stores: {inbox: {product: kafka}}
        data: {orders: {class: order}}
        operations: {accept: {publishes: {Accepted: inbox}}, count: {consumes: {Accepted: inbox}, reads: [orders]}}

- id: value-moves-whole-or-not-at-all
  for: operation
  when:
    - size(operation.participants) > 1
    - operation.writes.exists(d, d.class in ['money', 'order', 'inventory', 'booking'])
  requires: {atomicity: true}
  why: >-
    {operation.name} changes {names(operation.writes)} as one unit of work across several participants
    ({names(operation.participants)}). If it fails partway, something can be paid for but not delivered, or delivered
    but not paid for. If a partial result may be visible temporarily and can be compensated, eventual atomicity is
    enough.
  sources: [{cite: gms87}, {cite: rich18, at: "ch. 4"}]
  examples:
    caught:
      - stores: {db: {product: custom}}
        services: {card: {external: true, idempotency_keys: true}}
        data: {order: {store: db, class: order}}
        operations: {buy: {writes: [order], calls: [card]}}
      - stores: {db: {product: custom}, stock-db: {product: custom}}
        data: {order: {store: db, class: order}, stock: {store: stock-db, class: inventory}}
        operations: {buy: {writes: [order, stock]}}
    allowed:
      - stores: {db: {product: custom}}
        data: {order: {store: db, class: order}, stock: {store: db, class: inventory}}
        operations: {buy: {writes: [order, stock]}}
      - stores: {db: {product: custom}}
        services: {price-list: {external: true}}
        data: {price: {store: db, class: money}}
        operations: {import-prices: {writes: [price], calls: [price-list]}}
      - stores: {db: {product: custom}, media: {product: custom}}
        data: {post: {store: db, class: content}, picture: {store: media, class: blob}}
        operations: {publish: {writes: [post, picture]}}

- id: what-must-last
  for: data
  when: data.class in ['money', 'order', 'booking', 'audit-log', 'coordination', 'uniqueness']
  requires: {durability: true}
  why: >-
    Others have already acted on {data.name}. If a change is lost, those actions rest on data that no longer exists.
  sources: [{cite: helland07}]
  examples:
    caught:
      - data: {account: {class: money}}
      - data: {seat: {class: booking}}
    allowed:
      - data: {draft: {class: content}}
      - data: {views: {class: telemetry}}
