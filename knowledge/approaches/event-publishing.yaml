topic: event-publishing
title: Event publishing
for: operation
let:
  events: operation.publishes.map(p, p.event)
  brokers: distinct(operation.publishes.map(p, p.to.name))
  broker: operation.publishes[0].to
  via: operation.publishes[0].via
  # If a file has a database record, its events are captured from that record.
  followed_stores: >-
    operation.written_originals.filter(s, s.role != 'blob' || !operation.written_stores.exists(t,
    t.role == 'source-of-truth'))
  logged_data: operation.writes.filter(d, known(d.type) && d.type == 'log')

  is_followed_for_others: >-
    system.operations.exists(o, o.name != operation.name && o.publishes.exists(p, p.via == 'cdc') &&
    o.written_originals.exists(s, operation.written_originals.exists(w, w.name == s.name)))
  has_connector: system.stores.exists(s, s.follows_log)
  is_legacy: operation.written_stores.exists(s, s.legacy) || operation.service.legacy
  commits_event_with_change: >-
    operation.written_stores.exists(s, s.role == 'source-of-truth' && (s.transactions ||
    s.one_request_transactions))
when:
  - size(operation.publishes) > 0
  # If the operation writes to the same log that it publishes to, the write is the event.
  - >-
    size(operation.written_stores) == 0 || operation.written_stores.exists(s,
    !operation.publishes.exists(p, p.to.name == s.name))
asks: >-
  What ensures that {names(events)} {pick(events, 'is', 'are')} published if and only if {operation.name} commits its
  change?
current: >-
  size(operation.written_stores) == 0 && known(via) && via in ['event-sourcing', 'dual-write'] ? 'publish-and-confirm'
  : via == 'outbox' ? (has_connector ? 'outbox-and-change-capture' : 'outbox-polling')
  : via == 'cdc' ? 'change-capture-on-tables'
  : via == 'transaction' ? 'broker-transaction'
  : via == 'event-sourcing' ? 'event-sourcing'
  : via == 'dual-write' && operation.written_stores.exists(s, s.role != 'broker') ? 'dual-write' : ''
today:
  - if: known(via) && via == 'transaction' && operation.written_stores.exists(s, s.role != 'broker')
    say: Publish inside the transaction
  - if: known(via) && via == 'outbox' && !has_connector
    say: Transactional outbox
options:
  dual-write:
    title: Dual write
    flaw: true
    summary: >-
      {operation.name} writes to {names(operation.written_stores)} and then publishes. No transaction covers both.
    excluded:
      - if: size(operation.publishes) > 0
        why: >-
          A crash between the commit and the publish can leave a change with no event, or an event with no change.
          Nothing reports the inconsistency.
        sources: [{cite: rich18, at: "§3.3"}, {cite: klep17, at: "ch. 11"}]
    learn: [event-publishing]
  publish-and-confirm:
    title: Direct publish with broker acknowledgment
    summary: "{operation.name} only publishes the event, so an acknowledgment from the broker is sufficient."
    excluded:
      - if: >-
          operation.written_originals.exists(s, !operation.publishes.exists(p, p.to.name == s.name))
        why: >-
          {operation.name} also writes to {names(operation.written_stores)}. After a crash between the two steps, either
          the change or the event is missing.
        sources: [{cite: rich18, at: "§3.3"}]
    costs:
      - If an acknowledgment is lost, the event is sent again, so consumers must deduplicate.
    revisit:
      - "{operation.name} starts writing to a source of truth."
    learn: [event-publishing]
  hint-after-commit:
    title: Best-effort notification after commit
    summary: >-
      The change is committed, and then a notification is published. A consumer that misses the notification finds the
      change in the store.
    excluded:
      - if: >-
          !operation.publishes.all(p, known(p.to.loses_acknowledged) && p.to.loses_acknowledged ==
          'process-crash')
        why: >-
          {names(brokers)} {pick(brokers, 'retains', 'retain')} events for later consumers, so every event must be
          published.
        sources: [{cite: klep17, at: "ch. 11"}]
      - if: operation.needs.durability
        why: "{operation.name} must not lose acknowledged writes, and that includes {names(events)}."
        sources: [{cite: klep17, at: "ch. 11"}]
      - if: size(operation.written_originals) == 0
        why: "{operation.name} stores nothing that consumers could read in place of a lost event."
      - if: >-
          operation.publishes.exists(p, p.to.operations.exists(o, o.consumes.exists(c, c.event ==
          p.event) && (o.is_write || size(o.calls) > 0)))
        why: Each {names(events)} event triggers work in a consumer. If an event is missed, that work is never done.
        sources: [{cite: klep17, at: "ch. 11"}]
      - if: logged_data.exists(d, d.stores.exists(s, s.role in ['source-of-truth', 'coordination']))
        why: >-
          {names(logged_data)} {pick(logged_data, 'is already a log', 'are already logs')}. Publishing events from the
          log misses none.
        sources: [{cite: klep17, at: "ch. 11"}]
    learn: [event-publishing]
  outbox-polling:
    title: Transactional outbox with polling
    avoids: &outbox
      - {harm: lost-writes}
    phrase: a transactional outbox
    alternative: &dual-write ["Publishing after the commit is simpler, but a crash between the two loses the event."]
    summary: >-
      The event is written as a row in the same transaction as the change. A relay reads the rows and publishes them.
    excluded:
      - if: size(operation.written_originals) == 0
        why: "{operation.name} does not write to a store that could hold an outbox."
        sources: [{cite: rich18, at: "§3.3"}]
      - if: "size(operation.written_originals) > 0 && !commits_event_with_change"
        why: "{names(operation.written_originals)} cannot commit the change and the outbox row atomically."
        sources: [{cite: rich18, at: "§3.3"}]
    costs:
      - Events are delayed by up to the polling interval, and are sometimes delivered twice.
      - The outbox table grows for as long as its relay or the broker is down.
    covers: [event-beside-the-write]
    revisit:
      - The rate exceeds 1,000 to 5,000 events per second for one relay, or you need a delay shorter than the polling interval.
    learn: [event-publishing]
  outbox-and-change-capture:
    title: Transactional outbox with CDC
    avoids: *outbox
    phrase: a transactional outbox
    alternative: *dual-write
    summary: >-
      The event is written as a row in the same transaction as the change. A connector tails the store's log and
      publishes the rows.
    excluded:
      - if: size(operation.written_originals) == 0
        why: "{operation.name} does not write to a store that could hold an outbox."
        sources: [{cite: rich18, at: "§3.3"}]
      - if: "size(operation.written_originals) > 0 && !commits_event_with_change"
        why: "{names(operation.written_originals)} cannot commit the change and the outbox row atomically."
        sources: [{cite: rich18, at: "§3.3"}]
    costs:
      - The store must retain its log back to the connector's last position. The log's age and size need alerts.
    covers: [event-beside-the-write, feed-position-lost-at-failover]
    revisit:
      - Maintaining the connector costs more than polling would.
    simpler: outbox-polling
    learn: [event-publishing, debezium]
  change-capture-on-tables:
    title: Change data capture (CDC) on the tables
    phrase: change data capture
    alternative: *dual-write
    summary: A connector tails the log of {names(followed_stores)} and publishes each changed row.
    excluded:
      - if: size(operation.written_originals) == 0
        why: "{operation.name} does not write to a store whose log could be tailed."
        sources: [{cite: klep17, at: "ch. 11"}]
    costs:
      - Every schema change becomes an interface change for consumers.
    covers: [event-beside-the-write, feed-position-lost-at-failover]
    revisit:
      - Consumers need to know what a change meant, or a schema change breaks one of them.
    simpler: outbox-polling
    learn: [event-publishing, debezium]
  broker-transaction:
    title: Broker transaction
    summary: Input offsets, results and events are committed atomically within the broker.
    excluded:
      - if: >-
          operation.written_stores.exists(s, s.role != 'cache' && !operation.publishes.exists(p,
          p.to.name == s.name))
        why:
          - if: known(operation.coordinated_by) && operation.coordinated_by == '2pc'
            say: >-
              A transaction across {names(operation.written_stores)} and the broker requires two-phase commit. If its
              coordinator is lost, locks remain held. An outbox needs no coordinator.
          - say: >-
              {operation.name} writes to {names(operation.written_stores)}, and a broker transaction does not extend
              beyond the broker.
        sources: [{cite: klep17, at: "ch. 11"}]
      - if: >-
          operation.publishes.exists(p, !p.to.transactions && !('transactional.id' in
          p.to.settings))
        why: "{broker.name} does not support transactions."
        sources: [{cite: klep17, at: "ch. 11"}]
    costs:
      - Consumers must read only committed results, and must wait for open transactions.
    revisit:
      - "{operation.name} gains a side effect outside the broker."
    simpler: publish-and-confirm
    learn: [event-publishing, kafka]
  event-sourcing:
    title: Event sourcing
    summary: The events are the source of truth, and state is derived from them.
    excluded:
      - if: operation.written_stores.exists(s, s.compare_and_set == false)
        why: >-
          {names(operation.written_stores.filter(s, known(s.compare_and_set) && !s.compare_and_set))} cannot make an
          append conditional on the expected version.
        sources: [{cite: klep17, at: "ch. 11"}]
      - if: size(operation.written_stores) == 0
        why: "{operation.name} has no state that could be derived from its events."
        sources: [{cite: klep17, at: "ch. 11"}]
    costs:
      - Reads are served from projections, which lag and must be rebuilt when their definition changes.
    revisit:
      - Projections can no longer be rebuilt overnight.
    simpler: outbox-polling
    learn: [event-publishing]
  listen-to-yourself:
    title: Listen to yourself (publish first, then consume)
    summary: >-
      The event is published to the broker first. {operation.name} writes to its store when it consumes its own event.
    excluded:
      - if: size(operation.written_originals) == 0
        why: "{operation.name} has no state of its own to update from the event."
        sources: [{cite: klep17, at: "ch. 11"}]
      - if: "'read-your-writes' in operation.needs.session"
        why: Clients must read their own writes, but the store is updated only after the event is consumed.
        sources: [{cite: terry94}]
      - if: >-
          operation.needs.consistency.exists(m, implies(m, 'linearizable') || implies(m,
          'serializable'))
        why: >-
          {operation.name} must check the current state before responding. With this pattern, it would respond first.
        sources: [{cite: klep17, at: "ch. 11"}]
    learn: [event-publishing]
