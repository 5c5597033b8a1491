# Session guarantees. They are a separate dimension: read-your-writes is a safety property and eventual
# consistency is a liveness property, so neither implies the other. A class is only a hint, so an operation that
# declares a model without these guarantees overrides it.

- id: own-preferences-are-seen
  for: operation
  let: {preferences: "operation.reads.filter(d, known(d.class) && d.class == 'preferences')"}
  when:
    - operation.can_be_called && operation.reads.exists(d, d.class == 'preferences' && size(d.writers) > 0)
    - "!operation.waives_session"
  requires: {session: [read-your-writes, monotonic-reads]}
  why: >-
    The user who reads {names(preferences)} is usually the one who made the last change. With eventual consistency
    alone, an edit can disappear on reload, or appear only intermittently.
  sources: [{cite: terry94}, {cite: terry13}]
  examples:
    caught:
      - data: {profile: {class: preferences}}
        operations: {show-profile: {reads: [profile]}, edit-profile: {writes: [profile]}}
      - data: {settings: {class: preferences, type: map}}
        operations: {load-settings: {reads: [settings]}, save-settings: {writes: [settings]}}
    allowed:
      - data: {profile: {class: preferences}}
        operations: {show-profile: {reads: [profile]}}
      - data: {profile: {class: preferences}}
        operations: {edit-profile: {writes: [profile]}}
      - data: {article: {class: content}}
        operations: {show-article: {reads: [article]}}

- id: own-posts-are-seen
  for: operation
  let: {feeds: "operation.reads.filter(d, known(d.class) && d.class == 'feed')"}
  when: >-
    operation.reads.exists(d, d.class == 'feed' && d.stores.all(s, s.role == 'source-of-truth')
    && d.writers.exists(w, size(w.from) > 0)) && !operation.waives_session
  requires: {session: [read-your-writes, monotonic-reads]}
  why: >-
    Readers of {names(feeds)} also write to it. Other users' posts may arrive late, but a user's own posts must be
    visible after a reload, and no post may disappear once seen.
  sources: [{cite: terry94}, {cite: terry13}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a]}}}
        data: {timeline: {class: feed}}
        operations:
          post: {writes: [timeline], from: [r]}
          read-timeline: {reads: [timeline]}
      - topology: {regions: {r: {zones: [a]}}}
        data: {wall: {class: feed, type: set}}
        operations:
          write-on-wall: {writes: [wall], from: [r]}
          show-wall: {reads: [wall]}
    allowed:
      - data: {timeline: {class: feed}}
        operations: {read-timeline: {reads: [timeline]}}
      - topology: {regions: {r: {zones: [a]}}}
        stores: {cache: {product: custom, role: cache}}
        data: {timeline: {class: feed, store: cache}}
        operations:
          post: {writes: [timeline], from: [r]}
          read-timeline: {reads: [timeline]}

- id: own-session-is-seen
  for: operation
  let: {sessions: "operation.reads.filter(d, known(d.class) && d.class == 'session')"}
  when:
    - operation.reads.exists(d, d.class == 'session')
    - "!operation.waives_session"
  requires: {session: [read-your-writes]}
  why: >-
    The same client both writes and reads {names(sessions)}. If a replica lacks the client's last write, the client is
    logged out or loses progress.
  sources: [{cite: terry94}]
  examples:
    caught:
      - data: {web-session: {class: session}}
        operations: {load-page: {reads: [web-session]}}
      - data: {login: {class: session, type: map}}
        operations: {check-login: {reads: [login]}}
    allowed:
      - data: {web-session: {class: session}}
        operations: {start-session: {writes: [web-session]}}
      - data: {page: {class: content}}
        operations: {load-page: {reads: [page]}}

- id: own-money-is-seen
  for: operation
  let: {payments: "operation.reads.filter(d, known(d.class) && d.class == 'money')"}
  when:
    - operation.reads.exists(d, d.class == 'money' && size(d.writers) > 0)
    - size(operation.from) > 0 && !known(operation.requirements.staleness)
    - "!operation.waives_session"
  requires: {session: [read-your-writes, monotonic-reads]}
  why: >-
    Clients of {operation.name} check {names(payments)} after paying. If a stale replica does not show the payment, they
    pay again or call support.
  sources: [{cite: terry94}, {cite: terry13}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a]}}}
        data: {balance: {class: money}}
        operations: {show-balance: {reads: [balance], from: [r]}, pay: {writes: [balance]}}
      - topology: {regions: {r: {zones: [a]}}}
        data: {payment: {class: money, type: log}}
        operations: {list-payments: {reads: [payment], from: [r]}, pay: {writes: [payment]}}
    allowed:
      - data: {balance: {class: money}}
        operations: {reconcile: {reads: [balance]}}
      - topology: {regions: {r: {zones: [a]}}}
        data: {balance: {class: money}}
        operations: {glance-at-balance: {reads: [balance], from: [r], requirements: {staleness: 30s}}}
      - topology: {regions: {r: {zones: [a]}}}
        data: {balance: {class: money}}
        operations: {pay: {writes: [balance], from: [r]}}
      - topology: {regions: {r: {zones: [a]}}}
        data: {balance: {class: money}}
        operations: {audit: {reads: balance, from: [r], requirements: {consistency: consistent-prefix}}, pay: {writes: balance}}
