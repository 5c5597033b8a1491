chapter: Transactions
pages:
  - id: isolation-levels
    title: Isolation levels
    words: [isolation, transaction isolation, acid, read uncommitted, dirty read, non-repeatable read, phantom read]
    linked: [isolation level, read committed, repeatable read]
    is: >-
      An isolation level defines how concurrent transactions can affect each other. Most databases do not default to
      serializable, so a transaction alone does not prevent race conditions.
    how:
      - >-
        Read uncommitted: the writes of two transactions do not interleave, but you may read data that is later rolled
        back.
      - >-
        Read committed: you read only committed data. Two reads of the same row may differ, and a read-modify-write can
        lose an update.
      - >-
        Repeatable read: rows that you have read do not change during the transaction. New rows can still match your
        query (phantoms).
      - >-
        Snapshot isolation: you read from one point in time, and only one concurrent writer of a row commits. Write skew
        is still possible.
      - "Serializable: the result is the same as if the transactions had run one at a time, in some order."
    take:
      - >-
        Use read committed if each change is a single-row update that checks its own condition, or is protected by a
        lock, a version or a constraint.
      - Use serializable if a transaction checks some rows and modifies others.
    avoid:
      - You know a level only by its name. The same name means different things in different products.
    traps:
      - PostgreSQL's repeatable read and Oracle's serializable are both snapshot isolation.
      - MySQL's repeatable read allows lost updates.
      - The isolation level does not cover reads from a cache or an asynchronous replica.
    costs: Stronger levels wait for locks or abort on conflicts, so the application must retry whole transactions.
    used_by: PostgreSQL, Oracle and SQL Server default to read committed, MySQL to repeatable read, CockroachDB to serializable.
    run:
      Read committed loses an update: dsdesign simulate playground.yaml --replay race:pay:1
      What PostgreSQL guarantees: dsdesign products show postgresql
    see: [snapshot-isolation, serializability, concurrency-control]
    sources: [{cite: berenson95}, {cite: hermitage}, {cite: jep-mysql}, {cite: pgdoc}]

  - id: snapshot-isolation
    title: Snapshot isolation
    words: [si, mvcc, multi-version concurrency control]
    linked: [snapshot isolation, write skew]
    is: >-
      A transaction reads the database as of one point in time, and commits only if no concurrent transaction has
      committed a write to the same rows. This prevents lost updates, but not write skew.
    how:
      - The store keeps several versions of each row.
      - A transaction sees the versions committed before its snapshot, plus its own writes.
      - If two concurrent transactions write the same row, one is aborted.
      - Rows that were only read are not checked for conflicts.
    drawing: |2
      invariant: at least one doctor is on call
      T1: reads Ann on, Bob on -> sets Ann off -> commits
      T2: reads Ann on, Bob on -> sets Bob off -> commits    no doctor is on call
    take:
      - Reports and backups need a consistent view, and each invariant involves only rows that the transaction writes.
    avoid:
      - A transaction checks rows that it does not write, or checks that no row exists.
    traps:
      - >-
        To prevent write skew, update the rows that you check, add a constraint, or use `serializability`. In
        PostgreSQL, locking a common parent row is not enough, because you still read the old snapshot.
      - A long-running transaction prevents old versions from being cleaned up.
    costs: Readers and writers do not block each other. Old versions use storage, and conflicts require a retry.
    used_by: PostgreSQL's repeatable read, Oracle's serializable, SQL Server's snapshot level.
    run:
      What Oracle guarantees: dsdesign products show oracle
    see: [isolation-levels, serializability]
    sources: [{cite: berenson95}, {cite: pgdoc}, {cite: hermitage}]

  - id: serializability
    title: Serializability
    words: [strict serializability, strict serializable, ssi, serializable snapshot isolation, two-phase locking, 2pl, serializable isolation, one-copy serializability, 2 phase locking, serializable transactions, deadlock]
    linked: [serializable, serializability]
    is: >-
      Transactions produce the same result as if they had run one at a time, so any invariant that each preserves
      individually also holds under concurrency. Strict serializability also requires this order to match real time.
    how:
      - >-
        Two-phase locking: lock everything that you read and write, including ranges, and release the locks at the end.
        A deadlock aborts a transaction.
      - >-
        Optimistic execution: read from a snapshot, track the reads, and abort any transaction whose conflicts could
        form a cycle.
      - "Deterministic execution: decide the order first, then run the transactions deterministically in that order."
    take:
      - An invariant spans rows, as with transfers, bookings that must not overlap, or a limit on a sum.
    avoid:
      - >-
        A single-row conditional update or a unique constraint enforces the invariant, or a few rows are so contended
        that most attempts abort.
    traps:
      - The application must retry aborted transactions from the start. Do not call external services inside them.
      - In PostgreSQL, a serializable transaction is protected only against other serializable transactions.
      - Unless serializability is *strict*, a transaction may read a state that predates an acknowledged commit.
      - Checking in one transaction and writing in the next, or in another store, is still a race condition.
    costs: >-
      Waits or aborts increase with contention. Across nodes, each commit needs agreement, and some clients are rejected
      during a partition.
    used_by: >-
      It is optional in PostgreSQL and the default in CockroachDB. Spanner and FoundationDB are strictly serializable.
    run:
      What CockroachDB guarantees: dsdesign products show cockroachdb
    see: [isolation-levels, linearizability, concurrency-control]
    sources: [{cite: bhg87}, {cite: pgdoc}, {cite: spanner}, {cite: fdb21}]

  - id: concurrency-control
    title: Lost updates, locks and compare-and-set
    words: [optimistic locking, pessimistic locking, optimistic concurrency, optimistic concurrency control, occ, cas, compare and swap, select for update, race condition, check then act, read modify write, row lock, pessimistic concurrency control, conditional update, etag, unique constraint, unique constraint enforcement, concurrency guard]
    linked: [lost update, compare-and-set, conditional write]
    is: >-
      In a lost update, two requests read the same value, each acts on it, and the second write overwrites the first.
      The fix is to make the check and the write a single atomic step in the store.
    how:
      - >-
        Preferably, compute the new value in the store: run `UPDATE stock SET n = n - 1 WHERE id = ? AND n > 0` and
        check the number of affected rows.
      - To enforce "only one may exist", use a unique constraint.
      - "Optimistic locking: read a version, write only if it is unchanged, and otherwise start over."
      - >-
        Pessimistic locking: lock the row when you read it (`SELECT … FOR UPDATE`) and hold the lock until the
        transaction ends.
    take:
      - Use optimistic locking if conflicts are rare, or if there is user think time between the read and the write.
      - Use pessimistic locking if conflicts are common and the transaction is short.
      - Use serializable isolation if the invariant spans several rows, or rows that do not exist yet.
    avoid:
      - The store applies the changes itself and they commute, like additions to a set.
    traps:
      - >-
        A transaction at read committed, or at MySQL's repeatable read, does not prevent lost updates. Neither does an
        in-process lock when there are several processes.
      - Compare a version, not the value, which may have changed and then changed back.
      - After a timeout, you do not know whether the write was applied. See `idempotency`.
      - If several replicas accept writes, each checks only its own constraints, versions and locks.
      - Lock rows in one order to avoid deadlocks, and hold no lock during a call to an external service.
    costs: >-
      Optimistic attempts are wasted on a hot row. A lock that is held for 10 ms limits its row to 100 updates per
      second.
    measured: [race]
    used_by: DynamoDB's condition expressions, etcd's transactions, HTTP's `If-Match`, version columns in SQL.
    run:
      A lost update, and the conditional write that prevents it: dsdesign simulate playground.yaml --replay race:pay:1
    see: [isolation-levels, serializability]
    sources: [{cite: berenson95}, {cite: klep17, at: "ch. 7"}, {cite: pgdoc}, {cite: bailis15}, {cite: helland07}]

  - id: distributed-transactions
    title: Distributed transactions
    words: [transactions, 2pc vs saga, saga vs 2pc, tcc, try confirm cancel, atomicity]
    linked: [distributed transaction]
    is: >-
      A distributed transaction changes several stores or services and must apply either all of its changes or none.
      Every approach has trade-offs, so first try to avoid needing one.
    how:
      - If the data can live in one database, use one local transaction.
      - >-
        If it spans shards of one distributed database, use that database's transactions. Check that they are atomic and
        isolated across shards.
      - If the other services only need to be notified, use an `outbox`.
      - >-
        If you control all participants, and they support prepare and respond quickly, `two-phase-commit` prevents
        partial commits.
      - If a participant is external or slow, use a `saga`.
      - >-
        If each participant supports expiring reservations, reserve with all of them, then confirm or cancel all (TCC).
    take:
      - The data has different owners, and a partially completed operation would cause problems.
    avoid:
      - An invariant spans two services only because of how they were split. Put the data in one service.
    traps:
      - >-
        Calling services in sequence and rolling back in a `catch` block leaves the operation incomplete if the caller
        crashes between two calls.
      - "A timeout does not mean failure: the step may have completed."
    costs: Two-phase commit holds locks and reduces availability. A saga exposes intermediate states.
    measured: [coordinator-crash]
    used_by: Spanner and CockroachDB internally, XA between databases, workflow engines between services.
    run:
      Sequential calls with no record of progress: dsdesign simulate playground.yaml --operation near-order --protocol step-after-step --fault outage-and-restart
    see: [transaction-pattern]
    sources: [{cite: helland07}, {cite: rich18, at: "ch. 4"}, {cite: gray06}]

  - id: two-phase-commit
    title: Two-phase commit
    words: [xa, xa transactions, 2 phase commit, two-phase-commit-term, atomic commit, three-phase commit, 3pc, in-doubt transaction, prepared transaction, paxos commit, 3 phase commit]
    linked: [two-phase commit, 2PC]
    is: >-
      A coordinator asks every participant to promise that it can commit, and then decides for all of them. The protocol
      is safe under crashes and partitions, but it blocks: a prepared participant must hold its locks until it learns
      the decision.
    how:
      - The coordinator sends *prepare*.
      - Each participant either flushes its changes and its prepare record to disk and votes yes, or votes no.
      - >-
        If all vote yes, the coordinator flushes *commit* to its log, which is the commit point. A no vote or a timeout
        aborts the transaction.
      - >-
        The coordinator resends the decision until every participant has acknowledged it. Participants apply it and
        release their locks.
      - A prepared participant that has not received the decision asks for it. It must not decide unilaterally.
    drawing: |2
      coordinator  --prepare-->         [log: commit]  --commit-->
      participant    [log: prepared]  --yes-->           [apply]  --ack-->
                     |------- in doubt, locks held -------|
    take:
      - You control a few stores that support prepare, transactions are short, and the coordinator is replicated.
    avoid:
      - A third party or a human is involved, or the rows are hot.
    traps:
      - >-
        If the coordinator fails after the vote, the locks remain held. Resolving the transaction manually (a heuristic
        decision) can violate atomicity.
      - A transaction can commit only if every participant is available to vote.
      - On its own, two-phase commit provides no isolation across stores.
      - >-
        Three-phase commit avoids blocking only if delays are bounded, and is unsafe during a partition. Replicate the
        coordinator instead.
    costs: >-
      Two round trips and four messages per participant, in addition to the work itself. The client can get its response
      after the first round and two sequential log flushes.
    measured: [coordinator-crash]
    used_by: >-
      XA, PostgreSQL's `PREPARE TRANSACTION` (disabled by default), and Spanner, where each participant is a Paxos
      group.
    run:
      No transaction finishes while the coordinator is down: dsdesign simulate playground.yaml --operation near-order --protocol 2pc --fault leader-crash
    see: [saga, transaction-pattern/two-phase-commit]
    sources: [{cite: mlo86}, {cite: gray06}, {cite: skeen81}, {cite: spanner}]

  - id: saga
    title: Sagas
    words: [compensating transaction, compensating action, compensation, pivot, long-running transaction]
    linked: [saga]
    is: >-
      A saga is a sequence of local transactions in which a failure triggers compensating transactions for the earlier
      steps. It ends either completed or compensated, and it is not isolated: other operations can see every step.
    how:
      - >-
        Put the compensatable steps first, then the step that decides the outcome (the pivot), then the steps that can
        be retried until they succeed.
      - Persist progress before each step.
      - Make each step one local transaction with an idempotency key.
      - If the pivot or an earlier step is rejected, compensate the completed steps in reverse order.
      - After the pivot, retry each step until it succeeds (forward recovery), and never compensate.
    drawing: |2
      open order -> reserve stock -> charge card -> ship
          |              |            (pivot)     (retry until done)
       cancel   <-    release   <-   declined
    take:
      - The steps belong to different services, involve a third party, or are long-running.
    avoid:
      - A single transaction is enough, or intermediate states must never be visible.
    traps:
      - >-
        Other operations can read or overwrite intermediate state. Mark it as pending, or use another of the
        `saga-countermeasures`.
      - >-
        A step that timed out may have run, or may still run. Query its status, or compensate with the same key and
        reject the late step.
      - Compensations can fail too. Retry them, and eventually alert an operator.
      - You cannot undo a sent email or a shipped parcel, so put such steps after the pivot.
    costs: >-
      One round trip and one progress record per step, with no locks held between steps. Every compensation is more code
      to write and test.
    measured: [coordinator-crash]
    used_by: Orders, bookings and payments, running on Temporal, AWS Step Functions or Camunda.
    run:
      A participant is down while the orchestrator restarts, and no saga is left incomplete: dsdesign simulate playground.yaml --operation near-order --protocol saga-orchestration --fault outage-and-restart
    see: [saga-countermeasures, orchestration-and-choreography, idempotency, outbox]
    sources: [{cite: gms87}, {cite: rich18, at: "ch. 4"}]

  - id: saga-countermeasures
    title: Saga countermeasures
    words: [semantic lock, commutative updates, reread value, version file, pessimistic view, by value, unanswered call]
    is: >-
      A saga is not isolated, so other operations can read or overwrite data that it may still roll back. Each
      countermeasure prevents one of the resulting anomalies.
    how:
      - >-
        Semantic lock: each compensatable step marks its items as pending, in its own transaction. An operation that
        finds the mark waits or rejects the request. The last step or the compensation clears the mark.
      - >-
        Commutative updates: write deltas, and never a value that was read earlier. The compensation then preserves
        concurrent changes.
      - >-
        Reread value: write only if the version has not changed since the read. Otherwise, reread or roll back.
      - >-
        Version file: a participant records the keys of compensated steps, and rejects a step whose compensation has
        already arrived.
      - >-
        Pessimistic view: put a debit or a reservation first, and a credit or a release after the pivot.
      - >-
        By value: above an amount that would be costly to lose, place a hold on the funds, and settle it after all
        other steps.
    traps:
      - A semantic lock stays set if its saga stalls. Alert on marks older than the longest execution.
      - >-
        After a timeout, a compensation can reach an external service before the call that it compensates. Retry the
        call with its idempotency key until you get a response, and compensate only then. Without idempotency keys,
        look up the outcome by your own reference.
    costs: >-
      A semantic lock makes other operations wait or fail while the saga runs. A version file stores one key for each
      compensated step.
    used_by: Sagas whose data other operations also read or write.
    run:
      A saga runs while a participant is down: dsdesign simulate playground.yaml --operation near-order --protocol saga-orchestration --fault outage-and-restart
    see: [saga, idempotency]
    sources: [{cite: frank98}, {cite: rich18, at: "§4.3.2"}, {cite: helland07}]

  - id: orchestration-and-choreography
    title: Orchestration and choreography
    words: [saga orchestration, saga choreography, orchestration vs choreography, choreography vs orchestration, saga orchestrator, orchestrated saga, choreographed saga, workflow engine, durable execution, sagas by orchestration, sagas by choreography, event-driven choreography, choreography (event-driven), process manager]
    linked: [orchestration, choreography]
    is: >-
      There are two ways to drive a saga. In orchestration, an orchestrator sends commands to each service and tracks
      progress; in choreography, each service reacts to the previous service's event.
    how:
      - "Orchestration: persist the saga state, send a command, persist the reply, and choose the next command."
      - After a crash, the orchestrator reloads the state and resends the last command.
      - "Choreography: each service commits its change together with an event, through an `outbox`."
      - >-
        The next service consumes that event. A failure is also an event, which triggers compensation in the earlier
        services.
    drawing: |2
      orchestration:  orchestrator <-> order, stock, payment
      choreography:   order --created--> stock --reserved--> payment
                        ^----released-----'  ^----declined------'
    take:
      - >-
        Use orchestration for all but the simplest sagas, such as those with branches, deadlines or a status that users
        query.
      - Use choreography for a few linear steps owned by different teams.
    avoid:
      - Avoid choreography once it is too hard to follow which service reacts to which event.
    traps:
      - An orchestrator that keeps its state in memory abandons the sagas in progress whenever it restarts.
      - In choreography, a stalled saga goes unnoticed unless you build detection for it.
      - Both approaches use at-least-once delivery, so every handler must be idempotent.
    costs: >-
      Orchestration needs a command and a reply per step, and one more component to operate. Choreography needs one hop
      through the broker per step.
    measured: [coordinator-crash]
    used_by: Temporal and AWS Step Functions are orchestrators. Choreography runs over Kafka or RabbitMQ.
    run:
      An orchestrator across three regions: dsdesign simulate playground.yaml --operation far-order --protocol saga-orchestration --fault leader-crash
      The same steps, choreographed: dsdesign simulate playground.yaml --operation far-order --protocol saga-choreography
    see: [saga, transaction-pattern/saga-orchestration]
    sources: [{cite: rich18, at: "§4.2"}, {cite: temporal-docs}]
