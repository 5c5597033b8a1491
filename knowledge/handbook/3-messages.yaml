chapter: Messages
pages:
  - id: outbox
    title: The transactional outbox
    words: [outbox table, outbox poller, polling publisher, message relay, transactional messaging]
    linked: [outbox, transactional outbox, dual write]
    is: >-
      To update a database and publish an event without losing either, write the event to a table in the same
      transaction. A relay then publishes it from that table at least once.
    how:
      - In one transaction, update the data and insert the event with a unique ID.
      - The relay reads unpublished events, either by polling or from the database log.
      - It sends them and waits for the broker's acknowledgment.
      - It then marks them as published or deletes them. If it crashes before that, it sends them again.
      - Consumers deduplicate by event ID.
    drawing: |2
      service --one transaction--> [ orders | outbox ] --relay--> broker --> consumer
    take:
      - >-
        Other services must be notified of a change. Writing to the database and the broker separately (a dual write)
        can lose an event, or publish a change that was rolled back.
    avoid:
      - The store cannot write both in one transaction (use `change-data-capture`), or losing an event is harmless.
    traps:
      - >-
        Polling for "ID greater than the last one" can skip rows, because transactions do not always commit in ID order.
        Use a published flag, or read the log.
      - Two concurrent relays can reorder events. Send all events for an entity through one relay and one partition.
      - Purge the outbox, and alert on the age of the oldest unpublished event.
    costs: One extra insert per transaction, a relay to operate, and a delay of up to one polling interval.
    measured: [publisher-crash]
    used_by: Debezium's outbox event router is a relay that reads the database log.
    run:
      The broker is down while the service restarts, and no event is lost: dsdesign simulate playground.yaml --operation publish --protocol outbox --fault outage-and-restart
      The same failure with a dual write: dsdesign simulate playground.yaml --operation publish --protocol dual-write --fault outage-and-restart
    see: [change-data-capture, exactly-once, event-publishing]
    sources: [{cite: rich18, at: "§3.3"}, {cite: dbz-outbox}]

  - id: change-data-capture
    title: Change data capture
    words: [change capture, log tailing, transaction log tailing, logical decoding, change stream, replication slot]
    linked: [change data capture, CDC]
    is: >-
      A connector reads the database's transaction log and turns each committed change into a message. Rolled-back
      changes are never published, and messages are in commit order.
    how:
      - The connector records a log position and copies the existing rows.
      - It reads the log from that position and publishes each change.
      - It periodically checkpoints its position.
      - After a crash it resumes from the checkpoint, so some changes can be delivered twice.
    take:
      - >-
        Search indexes, caches and warehouses must stay in sync with a database, or an outbox needs lower latency than
        polling provides.
    avoid:
      - Other teams would end up depending on your tables. Capture an `outbox` instead, whose events express intent.
    traps:
      - >-
        If the log is retained until it is read, as with a PostgreSQL replication slot, a stopped connector fills the
        disk. If the log expires, changes are lost and you must take a new snapshot.
      - A failover can lose the log position, and therefore changes. In PostgreSQL, use failover slots.
      - >-
        Once changes are spread across partitions, order holds only per key, and consumers no longer see a transaction
        atomically.
    costs: >-
      No extra write in the transaction. The connector is one more service to operate, and every schema change affects
      it.
    used_by: >-
      Debezium on PostgreSQL and MySQL, MongoDB's change streams, and DynamoDB Streams, which preserves order only per
      item.
    run:
      A relay that tails the log loses no event: dsdesign simulate playground.yaml --operation publish --protocol change-data-capture --fault outage-and-restart
      What Debezium guarantees: dsdesign products show debezium
    see: [outbox, event-sourcing, event-publishing]
    sources: [{cite: klep17, at: "ch. 11"}, {cite: pg-slots}, {cite: dbz-eos}]

  - id: idempotency
    title: Idempotency
    words: [idempotence, idempotent consumer, idempotency token, deduplication, dedup, duplicate messages, inbox, idempotent operations, idempotent receiver, idempotent producer, transactional inbox, message duplication]
    linked: [idempotent, idempotency, idempotency key]
    is: >-
      An operation is idempotent if running it twice has the same effect as running it once. This makes retries safe,
      because a caller that gets no response cannot know whether the work was done.
    how:
      - The client generates one key per logical request and sends the same key with every attempt.
      - >-
        The server inserts the key under a unique constraint, in the same transaction as the effect, and stores the
        response with it.
      - >-
        A duplicate request finds the key and gets the original response. If the original is still running, the
        duplicate waits or is rejected.
      - Calls to third parties use a key derived from the original key.
      - A message consumer does the same with message IDs, in a table called the inbox.
    take:
      - A request with side effects can be duplicated by a client, a proxy, a broker or a user's second click.
    avoid:
      - >-
        The operation is naturally idempotent, like adding to a set, and no other write can occur between its
        duplicates.
    traps:
      - Generating a new key for each attempt provides no protection.
      - >-
        Checking for the key and then inserting it is a race condition. Keeping the key and the effect in different
        stores is a dual write.
      - Keys must be retained beyond the last possible duplicate, including replays from a dead-letter queue.
      - Reject a request that reuses a key with different parameters.
    costs: One row per operation, a unique index, and a way to purge old keys.
    measured: [lost-response]
    used_by: >-
      The `Idempotency-Key` header in payment APIs, and MongoDB's retryable writes. Kafka's idempotent producer covers
      only its own retries, not a second send from your code.
    run:
      A lost response, with and without an idempotency key: dsdesign simulate playground.yaml --replay answer-lost:top-up:1
    see: [exactly-once, retries]
    sources: [{cite: helland07}, {cite: rich18, at: "§3.3"}, {cite: mongo-retry}]

  - id: exactly-once
    title: Exactly once, at least once, at most once
    words: [exactly-once delivery, exactly-once semantics, exactly-once processing, exactly-once-effect, eos, effectively once, at least once, at most once, at-most-once delivery, delivery guarantees, delivery semantics, message delivery, delivery, two generals, at-least-once semantics, at-least-once processing, kafka transactions, message loss, lost message, visibility timeout]
    linked: [exactly once, at-least-once delivery]
    is: >-
      A sender that gets no acknowledgment can either resend and risk a duplicate, or not resend and risk a loss. Only
      the effect can be exactly-once: deliver at least once and make processing idempotent.
    how:
      - "At most once: acknowledge, then process. A crash in between loses the message."
      - "At least once: process, then acknowledge. A crash in between causes a redelivery."
      - >-
        Exactly-once effect: process the message and record its ID or offset in the same transaction. Duplicates are
        detected and dropped.
    take:
      - Use at-least-once delivery with `idempotency` for nearly everything.
      - Use at-most-once delivery for samples and heartbeats that the next message supersedes.
    avoid:
      - Do not rely on a broker's "exactly once" for effects outside that broker.
    traps:
      - >-
        Kafka's transactions cover reading from and writing to Kafka, for consumers set to `read_committed`. A database
        write or an email in between can happen twice.
      - >-
        SQS FIFO queues deduplicate sends for five minutes. A message is still redelivered if processing takes longer
        than the visibility timeout.
      - Committing offsets on a timer while other threads are still processing can both lose and duplicate messages.
      - A redelivered message can arrive after later ones, so a write that replaces a value must compare versions.
      - >-
        Only the callee can deduplicate an external call, and only while it keeps the idempotency key. Keep your own
        record for later replays.
    costs: One record per processed message, or one offset per partition.
    measured: [lost-response]
    used_by: Kafka, SQS, RabbitMQ and Pub/Sub are usually run with at-least-once delivery.
    run:
      A consumer crashes before it acknowledges: dsdesign simulate playground.yaml --replay redelivery:ship:1
    see: [idempotency, outbox, dead-letter-queue]
    sources: [{cite: klep17, at: "ch. 11"}, {cite: kafka-design}, {cite: sqs}, {cite: helland07}]

  - id: dead-letter-queue
    title: Dead-letter queues and poison messages
    words: [dlq, poison pill, head-of-line blocking, dead letters, retry queue]
    linked: [dead-letter queue, poison message]
    is: >-
      A poison message fails on every delivery, so it is redelivered repeatedly and blocks everything behind it in an
      ordered queue. After a few attempts, it is moved to a dead-letter queue.
    how:
      - Count each message's deliveries at the broker, because a consumer that crashes cannot keep count.
      - Retry transient failures with backoff. Do not retry messages that cannot be parsed.
      - At the limit, move the message and its error to the dead-letter queue, and raise an alert.
      - Fix the cause and replay the message.
    take:
      - Messages are independent of each other, and one must not block the rest.
    avoid:
      - >-
        Later messages with the same key depend on the failed one. Park all messages for that key, or stop and page an
        operator.
      - The next message soon replaces this one, as with a sample. Log it, count it and skip it.
    traps:
      - >-
        Without an alert and a way to replay, a dead-letter queue only delays message loss. Dead-lettered messages
        expire too.
      - A dependency outage also sends valid messages to the dead-letter queue. Pause the consumer instead.
      - Check every message against the parked keys, and replay a key's messages in order before you release it.
    costs: One more queue, which needs an owner. Replayed messages arrive out of order.
    used_by: >-
      SQS, Pub/Sub and RabbitMQ support dead-lettering as a setting. Without it, RabbitMQ 4's quorum queues drop a
      message that exceeds the delivery limit (20 by default). With a plain Kafka consumer, you build it yourself.
    run:
      What SQS guarantees: dsdesign products show sqs
    see: [exactly-once, retries]
    sources: [{cite: ps-dead}, {cite: sqs-attr}, {cite: rmq-qq}, {cite: klep17, at: "ch. 11"}]

  - id: message-ordering
    title: Message ordering
    words: [ordering, event ordering, message order, fifo, out of order, ordering key, consumer group, message queue, message broker]
    is: >-
      Brokers preserve order only within a partition, queue or message group, and only if producers and consumers
      preserve it too. Per-key ordering is usually all that you need.
    how:
      - Give all messages about an entity the same key, so that they go to the same partition.
      - Send them from a single producer, configured so that retries cannot reorder messages.
      - Assign each partition to one consumer, and process one message per key at a time.
      - Include the entity's version in each message, so that consumers can detect stale messages and gaps.
    take:
      - "Later messages depend on earlier ones: created, paid, canceled."
    avoid:
      - Each message carries the full state and a version. In that case, keep the newest, regardless of arrival order.
    traps:
      - A thread pool behind the consumer, a retry queue and a `dead-letter-queue` can each reorder messages.
      - Adding partitions remaps keys, so new messages can be processed before those that are still queued.
      - There is no ordering across partitions or topics.
    costs: Parallelism is limited to the number of partitions or keys, and one slow message blocks those behind it.
    used_by: >-
      Kafka partitions, SQS FIFO message groups, and Pub/Sub ordering keys (if the subscription enables them and each
      key is published in one region).
    run:
      What Kafka guarantees: dsdesign products show kafka
    see: [exactly-once, ordering-not-guaranteed]
    sources: [{cite: kafka-design}, {cite: kafka-prod}, {cite: sqs}, {cite: ps-order}]

  - id: event-sourcing
    title: Event sourcing and CQRS
    words: [event store, command query responsibility segregation, read model, projection, materialized view]
    linked: [event sourcing, CQRS]
    is: >-
      Event sourcing stores events as the source of truth and derives state from them. CQRS serves queries from separate
      views that are updated from the writes; you can use either pattern without the other.
    how:
      - Load an entity's events, starting from a snapshot, and fold them into its state.
      - Validate the command against that state.
      - Append the new events only if the entity's version has not changed since it was read.
      - Consumers read the events and update their views, and each tracks its own position.
    take:
      - The history itself is the business record, as in a ledger, or you must build new views from past events.
    avoid:
      - You only need to publish changes. An `outbox` is far simpler.
    traps:
      - Views lag. Users may not see their own changes, and validating against a view is a race condition.
      - Old events are kept forever, and so is the code that reads them. You need a plan for erasing personal data.
      - A replay must not resend emails.
      - A log without conditional append cannot reject the second of two conflicting commands.
    costs: Ever-growing storage, one store per view, and the time it takes to rebuild a view.
    used_by: Ledgers, and workflow engines such as Temporal, which replay a history to recover.
    run:
      What Temporal guarantees: dsdesign products show temporal
    see: [change-data-capture, session-guarantees, event-publishing/event-sourcing]
    sources: [{cite: rich18, at: "ch. 6, 7"}, {cite: klep17, at: "ch. 11"}]
