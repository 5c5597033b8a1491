product: nats-jetstream
name: NATS JetStream
also: [jetstream, nats-js]
kind: replicated message streams
family: log
managed: offered
oldest: "2.9"
voters: {least: "3", advised: "3 or 5"}
failover_takes: seconds
capabilities:
  leader: {has: true, called: stream leader, sources: [{cite: nats-raft}, {cite: nats-js}]}
  row_locks: {has: false, sources: [{cite: nats-js}]}
  unique_constraints: {has: false, sources: [{cite: nats-js}]}
  conditional_writes: {called: the `Nats-Expected-Last-Subject-Sequence` header, sources: [{cite: nats-js}]}
  transactions:
    called: "an atomic batch publish to one stream (`allow_atomic`, 2.12 or later)"
    sources: [{cite: nats-batch}]
  outbox: {has: false, sources: [{cite: nats-js}]}
  redelivery: {has: true, called: '`AckExplicit` and `AckWait`', sources: [{cite: nats-js}]}
  region_survival:
    has: true
    called: "a mirror of the stream at a second site"
    sources: [{cite: nats-recovery}, {cite: nats-js}]
pitfalls:
  - say: >-
      A duplicate publish is dropped only if it has the same Nats-Msg-Id and arrives within duplicate_window (2 minutes
      by default). A core NATS publish to the stream's subject does not wait for any acknowledgment.
    sources: [{cite: nats-js}]
  - when: store.settings['ack_policy'] != 'none'
    say: >-
      If processing takes longer than ack_wait (30 s by default), the message is redelivered while it is still being
      processed, unless the consumer marks it as in progress.
    sources: [{cite: nats-js}]
  - when: store.settings['replicas'] in ['1', '2']
    say: >-
      A stream has one replica by default, regardless of the number of servers. With two replicas, losing one server
      still makes the stream unavailable; three are required.
    sources: [{cite: nats-js}]
settings:
  replicas:
    also: [num_replicas, stream.replicas, R]
    meaning: Number of replicas of a stream.
    default: "1"
    values: ["1", "2", "3", "4", "5"]
    cost: each message is written to a majority of the replicas
    sources: [{cite: nats-js}]
  sync_interval:
    meaning: How often a stream is fsynced; always means before each acknowledgment. Configurable since 2.10.
    default: 2m
    examples: [always, 2m]
    cost: one fsync per message
    sources: [{cite: nats-conf}, {cite: jep-nats}]
  storage:
    meaning: Where a stream is stored.
    default: file
    fixed: "true"
    values: [file, memory]
    sources: [{cite: nats-js}]
  duplicate_window:
    meaning: How long message IDs are kept for deduplication.
    default: 2m
    sources: [{cite: nats-js}]
  allow_direct:
    meaning: >-
      Whether any replica can serve a get. It is always enabled for key-value buckets, so a reader can miss an
      acknowledged write.
    default: "false"
    default_where: [{when: store.role == 'coordination', value: "true"}]
    values: ["true", "false"]
    sources: [{cite: nats-js}, {cite: nats-kv}]
  retention:
    meaning: >-
      When messages are deleted: at the stream's limits, once no consumer needs them (interest), or once one consumer
      has processed them (workqueue).
    default: limits
    values: [limits, interest, workqueue]
    spellings: {LimitsPolicy: limits, InterestPolicy: interest, WorkQueuePolicy: workqueue, work: workqueue}
    fixed: "true"
    sources: [{cite: nats-js}]
  discard:
    meaning: >-
      What happens when a limit is reached; old deletes the oldest messages, whether or not they were consumed, and new
      rejects the publish.
    default: old
    values: [old, new]
    spellings: {DiscardOld: old, DiscardNew: new}
    cost: publishes are rejected while the stream is full
    sources: [{cite: nats-js}]
  max_bytes:
    meaning: The maximum stream size; -1 for no limit.
    default: "-1"
    sources: [{cite: nats-js}]
  max_msgs:
    meaning: Maximum number of messages in a stream; -1 for no limit.
    default: "-1"
    sources: [{cite: nats-js}]
  max_msgs_per_subject:
    meaning: Maximum number of messages per subject in a stream; -1 for no limit.
    default: "-1"
    no_effect: >-
      A stream uses it to keep the latest values for each key, as a bucket does, which does not count as data loss.
    sources: [{cite: nats-js}]
  max_age:
    meaning: The maximum message age; 0 for no limit.
    default: "0"
    sources: [{cite: nats-js}]
  ack_policy:
    meaning: Whether each message must be acknowledged; with none, a message is considered processed on delivery.
    default: explicit
    values: [explicit, all, none, flow_control]
    spellings: {AckExplicit: explicit, AckAll: all, AckNone: none, AckFlowControl: flow_control}
    examples: [explicit, all, none]
    cost: consumers must acknowledge each message, and unfinished messages are redelivered
    sources: [{cite: nats-js}]
  ack_wait:
    meaning: How long a consumer has to acknowledge a message before it is redelivered.
    default: 30s
    type: time
    sources: [{cite: nats-js}]
  max_deliver:
    meaning: >-
      Maximum number of delivery attempts for a message; -1 for no limit. After the last attempt, the message stays in
      the stream and an advisory is published.
    default: "-1"
    examples: ["5"]
    sources: [{cite: nats-js}]
  max_ack_pending:
    meaning: Maximum number of unacknowledged deliveries.
    default: "1000"
    examples: ["1"]
    cost: a consumer processes one message at a time
    sources: [{cite: nats-js}]
  backoff:
    meaning: The delays before the second, third and later deliveries; the first value overrides ack_wait.
    default: ""
    no_effect: Specify its first value as ack_wait; the analysis uses `retries` for the delays between attempts.
    sources: [{cite: nats-js}]
  allow_atomic:
    also: [AllowAtomicPublish, allow_atomic_publish]
    meaning: Whether a batch of messages can be stored atomically; available since 2.12.
    default: "false"
    values: ["true", "false"]
    cost: publishers must mark each batch with headers
    sources: [{cite: nats-js}]
  persist_mode:
    meaning: Whether a single-replica stream acknowledges a message before writing it (async); available since 2.12.
    default: default
    values: [default, async]
    fixed: "true"
    sources: [{cite: nats-js}]
  no_ack:
    meaning: Whether acknowledgments to publishers are disabled for the stream.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: nats-js}]
  max_payload:
    meaning: The size of the largest message, in bytes.
    default: ""
    sources: [{cite: nats-conf}]
limits:
  flush_interval:
    - when: store.settings['storage'] == 'file' && store.settings['sync_interval'] != 'always'
      value: "{store.settings['sync_interval']}"
      note: "`sync_interval`"
      sources: [{cite: nats-conf}]
  item_size:
    - when: store.settings['max_payload'].matches('^[0-9]+$')
      value: "{store.settings['max_payload']}B"
      note: "`max_payload`"
      sources: [{cite: nats-conf}]
    - when: store.settings['max_payload'] == ''
      value: 1MiB
      up_to: 64MiB
      note: "`max_payload`"
      sources: [{cite: nats-conf}]
profiles:
  - set:
      redelivers_each: "true"
      redelivers_after: "{store.settings['ack_wait']}"
      history: itself
      leader_reads: "true"
      dedup_window: "{store.settings['duplicate_window']}"
      reads: sequential
      writes: linearizable
      isolation: none
      replication: raft
      flush: interval
      fails_over: majority
      loses_acknowledged: power-loss
      minority_writes: refuse
      minority_reads: refuse
      multi_writer: "false"
      transactions: "false"
      tokens: "true"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: log-order
      write_quorum: majority
      copies: "{store.settings['replicas']}"
    why: >-
      A message is in memory on a majority of the stream's replicas when it is acknowledged. The stream is fsynced every
      {store.settings['sync_interval']}.
    sources: [{cite: nats-js}, {cite: jep-nats}]
  - when:
      - store.settings['sync_interval'] == 'always'
      - "!known(store.version) || version_at_least(store.version, '2.10')"
    set: {flush: each-write, loses_acknowledged: "no"}
    why: Each replica fsyncs a message before acknowledging it.
    sources: [{cite: nats-conf}, {cite: jep-nats}]
  - when: store.settings['storage'] == 'memory'
    set: {flush: none, loses_acknowledged: power-loss}
    why: An in-memory stream is lost if all of its replicas stop.
    sources: [{cite: nats-js}]
  - when: store.settings['replicas'] == '1'
    set:
      replication: none
      fails_over: none
      loses_acknowledged:
        - if: store.settings['storage'] == 'memory'
          say: process-crash
        - say: node-loss
    why: The stream has a single replica.
    sources: [{cite: nats-js}]
  - when: store.settings['allow_direct'] == 'true'
    set: {reads: eventual, minority_reads: stale, leader_reads: "false"}
    why: Any replica serves reads from its local state. A publisher may not see its own message.
    sources: [{cite: nats-js}]
  - when: store.settings['ack_policy'] == 'none'
    set: {acknowledges_on_delivery: "true", redelivers_each: "false", redelivers_after: 876000h}
    why: A message is considered processed on delivery. If a consumer crashes, its unfinished messages are lost.
    sources: [{cite: nats-js}]
  - when: store.settings['max_deliver'] != '-1' && store.settings['ack_policy'] != 'none'
    set: {drops_failing: "true"}
    why: >-
      After {store.settings['max_deliver']} delivery attempts, a message is no longer redelivered to the consumer. It
      stays in the stream, and only an advisory reports it.
    sources: [{cite: nats-js}]
  - when: store.settings['retention'] != 'limits'
    set: {deletes_handled: "true"}
    why: >-
      A message is deleted once its consumers have acknowledged it. Under interest retention, it is deleted immediately
      if there are no consumers.
    sources: [{cite: nats-js}]
  - when: store.settings['max_age'].matches('^[1-9]')
    set: {keeps_for: "{with_unit(store.settings['max_age'], 'ns')}"}
    why: Messages are deleted by age, whether or not they were consumed.
    sources: [{cite: nats-js}]
  - when:
      - store.settings['discard'] == 'old'
      - store.settings['max_msgs'].matches('^[1-9]') || store.settings['max_bytes'].matches('^[1-9]')
    set: {drops_when_full: "true"}
    why: When the stream reaches its limit, the oldest messages are deleted, even if no consumer has received them.
    sources: [{cite: nats-js}]
  - when: store.settings['max_ack_pending'] == '1'
    set: {one_consumer_per_key: "true"}
    why: The next message is delivered only after the current one is acknowledged.
    sources: [{cite: nats-js}]
  - when:
      - store.settings['allow_atomic'] == 'true'
      - "!known(store.version) || version_at_least(store.version, '2.12')"
    set: {transactions: "true", one_request_transactions: "true", isolation: read-committed}
    why: A batch for a single stream is stored atomically.
    sources: [{cite: nats-js}]
  - when: store.settings['persist_mode'] == 'async' && store.settings['replicas'] == '1'
    set: {flush: interval, loses_acknowledged: process-crash}
    why: A message is acknowledged before it is written, regardless of sync_interval.
    sources: [{cite: nats-js}]
  - when: store.settings['no_ack'] == 'true'
    set: {unconfirmed: "true", loses_acknowledged: process-crash}
    why: A publisher cannot tell whether a message arrived.
    sources: [{cite: nats-js}]
refuses:
  - when: store.settings['sync_interval'] != '2m' && !version_at_least(store.version, '2.10')
    what: sync_interval requires 2.10 or later
    instead: Upgrade {store.name} to 2.10.23 or later.
    sources: [{cite: nats-210}]
  - when: store.nodes > 1 && int(store.settings['replicas']) > store.nodes
    what: a stream with {store.settings['replicas']} replicas cannot be created on {store.nodes} servers
    instead: Run at least {store.settings['replicas']} servers for {store.name}, or lower the replicas setting.
    sources: [{cite: nats-js}]
  - when:
      - store.settings['persist_mode'] == 'async'
      - store.settings['replicas'] != '1' || store.settings['storage'] != 'file' || store.settings['allow_atomic'] == 'true'
    what: persist_mode async is supported only for single-replica streams with file storage and no atomic batches
    instead: Remove persist_mode from {store.name}.
    sources: [{cite: nats-js}]
  - when:
      - store.settings['allow_atomic'] == 'true' || store.settings['persist_mode'] == 'async'
      - "!version_at_least(store.version, '2.12')"
    what: allow_atomic and persist_mode require 2.12 or later
    instead: Upgrade {store.name} to 2.12 or later.
    sources: [{cite: nats-js}]
  - when: store.settings['ack_policy'] == 'flow_control' && !version_at_least(store.version, '2.14')
    what: the flow_control acknowledgment policy requires 2.14 or later
    instead: Upgrade {store.name} to 2.14 or later, or set ack_policy to explicit.
    sources: [{cite: nats-js}]
reports:
  - when: version_at_least(store.version, '2.10.20') && !version_at_least(store.version, '2.10.23')
    what: 2.10.20 to 2.10.22 can lose an entire stream when a process is killed
    instead: Upgrade {store.name} to 2.10.23 or later.
    sources: [{cite: jep-nats}]
hazards:
  - when: store.settings['max_ack_pending'] != '1' && store.settings['max_deliver'] != '1' && store.redelivers_each
    operations: >-
      store.operations.filter(o, !o.restores_order &&
      o.consumes.exists(c, known(c.from) && c.from.name == store.name && store.operations.exists(x,
      known(x.requirements.ordering) && x.requirements.ordering != 'none' &&
      (x.name == o.name || x.publishes.exists(p, p.event == c.event)))))
    what: max_ack_pending is not 1, so an unacknowledged message is redelivered after later messages, even to one worker
    instead: "Set `max_ack_pending=1` on the consumers of {store.name}, or reject older versions (`guard: version`)."
    breaks: [ordering]
    sources: [{cite: nats-js}]
