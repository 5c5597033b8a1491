# What each finding's fix decides, for the report's table of decisions. The first entry that names the rule applies, or
# else the first that names its category. Other findings are only steps. `man dsdesign-rules` describes the keys.

directions:
  # The first entry also applies to any choice between CP and AP.
  - topic: partitions
    rules:
      [latest-while-cut-off, invariant-while-cut-off, fresh-while-cut-off, no-loss-while-cut-off,
       total-order-while-cut-off]
    do: give up availability or consistency
    why: No system is both consistent and available in a partition
    drill: cut the link between the regions, and send % requests on both sides
  - topic: partitions
    rules:
      [served-from-behind-the-cut, no-copy-behind-the-cut, refuses-where-it-must-go-on, unavailable-in-a-partition,
       refusing-through-the-longest-cut]
    do: continue with a local replica
    answers: [partition.home, partition.local-first, partition.copy, partition.buffer, partition.merge]
    why: During a partition, clients can reach only their own side
    drill: cut the link that % depends on, and send requests from both sides
  - topic: partitions
    rules: [partition-behavior-not-met]
    do: behave as `on_partition` requires
    why: Each side of a partition either rejects requests or diverges
    drill: cut the link between the regions, and send % requests on both sides

  - topic: consistency
    rules:
      [reads-older-than-required, current-read-from-unconfirmed-copy, decides-from-a-replica,
       isolated-leader-serves-stale-reads, old-view-of-the-lock]
    do: read current data
    answers: [consistency.linearizable]
    why: A replica can lag
    drill: pause replication, and check what % reads
  - topic: consistency
    rules: [state-not-shared]
    do: have all requests for a key use the same copy
    why: A process cannot see the memory of another
    drill: change % through one instance, and read it through another
  - topic: consistency
    rules: [convergence]
    do: keep the copy in step with its source
    why: A lost or reordered change leaves the copy wrong
    drill: drop and reorder the updates that reach %, and compare it with its source
  - topic: consistency
    categories: [stale-read]
    do: limit how stale a read can be
    answers: [consistency.bounded-staleness]
    why: A copy is only as fresh as its last update
    drill: stop the updates that reach %, and measure how old a read can get
  - topic: consistency
    rules: [causal-order-missed]
    do: keep cause and effect in one ordered log
    rollback: >-
      Keep the old channels. To go back, stop the producers, drain the log, and only then switch, because the two share
      no order.
    why: Separate copies lag by different amounts
  - topic: consistency
    categories: [session-guarantee-missed]
    do: serve each client from a copy that has its writes
    answers: [consistency.session]
    why: Another copy can lack a client's own write
    drill: delay replication, make a write, and run % immediately afterward
  - topic: consistency
    categories: [consistency-not-met]
    do: use a stronger consistency or isolation level
    answers: [consistency.linearizable, consistency.sequential, consistency.causal]
    why: The current level allows stale reads or conflicting writes

  - topic: replication
    rules:
      [async-failover-loses-writes, failover-loses-last-writes, async-promotion-loses-writes, confirmed-with-one-copy,
       copies-fall-to-one-silently, acknowledged-before-majority, one-replica-acknowledges, fewer-acks-than-faults,
       in-sync-set-may-shrink-to-one, semi-sync-falls-back, acknowledged-inside-one-region,
       multi-leader-loses-unsent-writes, request-gives-up-durability, data-loss-not-met, asynchronous-failover,
       single-replica-acknowledgment]
    do: acknowledge a write only once it is safely replicated
    why: A failover loses unreplicated writes
    drill: delay the replication behind %, kill the leader under load, and check that no acknowledged write is lost
  - topic: replication
    rules: [election-ignores-acknowledged, unclean-leader-election]
    do: promote only a replica that has every acknowledged write
    why: A stale leader discards the later writes
  - topic: replication
    rules:
      [empty-restart-wipes-replicas, full-memory-drops-data, full-memory-ends-holds-early, full-memory-ends-sessions,
       full-memory-resets-counts, state-lost-on-restart, in-memory-queue-loses-messages,
       evicting-data-store]
    do: keep the data on durable storage
    sets: [stores.product, data.store]
    rollback: &old_store >-
      If the data moves, keep the old store up to date for a week. To go back, stop the writes, wait for that copy, and
      switch.
    why: A restart or an eviction loses what is only in memory
  - topic: replication
    rules: [index-as-system-of-record]
    do: keep the records in a transactional store, and derive this copy from it
    rollback: *old_store
    why: A search or analytics store enforces no constraints
  - topic: replication
    categories: [no-durable-flush]
    do: make a write durable before acknowledging it
    why: A crash loses what is only in memory
    drill: power off the nodes of % under load, and check that no acknowledged write is lost
  - topic: replication
    rules: [one-named-standby-must-answer, every-copy-must-answer, no-spare-replica]
    do: add a replica that can acknowledge in place of another
    why: A write that needs one particular replica fails when that replica is down
    drill: stop a standby of %, and check that writes continue
  - topic: replication
    rules: [stale-connections-after-failover]
    do: reconnect after a failover
    why: A client that keeps its old connection never reaches the new leader
  - topic: replication
    categories: [spof, hidden-site-dependency]
    do: remove the single point of failure
    why: One failure stops every operation that depends on the component
    drill: stop a node of % under load, and time the recovery
  - topic: replication
    categories: [quorum-shared-domain, even-voters]
    do: spread the replicas over more failure domains
    rollback: >-
      Add each new node before you remove an old one, and keep the old disks for a week. To go back, rejoin the old node
      and wait until it has caught up.
    why: Enough replicas must remain after any one outage
    drill: shut down the location with the most nodes of %, and check that writes continue
  - topic: replication
    rules: [one-party-settles-for-all, one-party-signs-alone, peers-believe-damaged-state]
    do: verify each claim before acting on it
    why: Replicas can agree on an input that is false
  - topic: replication
    rules: [too-few-validators]
    categories: [byzantine-outside-model]
    do: use Byzantine fault tolerance, with 3f + 1 validators for f faulty ones
    rollback: >-
      A change of validators or protocol needs the agreement of the parties, and so does its reversal. Agree on both in
      advance, and keep a snapshot from before the change.
    why: Raft and Paxos assume that no node lies
  - topic: replication
    categories: [too-few-replicas]
    do: keep more replicas
    why: The store has too few replicas to survive a failure

  - topic: transactions
    rules: [all-or-nothing-over-several-stores]
    for: operation
    when: size(operation.effect_calls) > 0
    do: use a saga with compensations
    answers: [transaction.saga]
    rollback: &two_flows >-
      Select the flow for each request, and store that choice. To go back, send new requests to the old flow, and keep
      the new one running until its requests have ended.
    why: No transaction can roll back the work of separate services
    drill: make the last step of % fail, and check that the earlier ones are undone
  - topic: transactions
    rules:
      [refusal-without-way-back, saga-write-without-undo, saga-call-without-undo, two-phase-commit-with-outsider]
    do: use a saga with compensations
    answers: [transaction.saga]
    rollback: *two_flows
    why: No transaction can roll back the work of separate services
    drill: make the last step of % fail, and check that the earlier ones are undone
  - topic: transactions
    rules: [half-done-operation-forgotten]
    do: resume or undo the work after a crash
    answers: [transaction.intent, transaction.saga]
    rollback: *two_flows
    why: A crash between two steps leaves the work half done
    drill: kill % between two steps, and check that the work is finished or undone
  - topic: transactions
    rules: [half-done-operation-forgotten]
    do: use a durable workflow
    sets: [operations.progress]
    rollback: *two_flows
    why: A crash between two steps leaves the work half done
    drill: kill % between two steps, and check that the rest follows
  - topic: transactions
    categories: [saga-no-compensation]
    do: change the steps so that the saga can always finish or be undone
    rollback: *two_flows
    why: A step can fail after an earlier one that cannot be undone
  - topic: transactions
    rules: [event-beside-the-write, one-fact-written-to-two-stores, index-written-beside-its-source, outbox-not-offered]
    do: commit to one store, and derive the other writes and events from that commit
    answers: [publication.outbox]
    sets: ["operations.via: outbox", "operations.via: cdc", data.derived_from]
    rollback: >-
      Keep the direct write behind a flag. To go back, drain the relay first, so that no change is lost or overtaken.
    why: No transaction spans two stores, or a store and a broker
    drill: kill % between its commit and its next write or event
  - topic: transactions
    categories: [dual-write]
    do: record the intent before the call
    answers: [transaction.intent]
    rollback: *two_flows
    why: A remote call and a local write cannot share a transaction
    drill: kill % between its call and its commit
  - topic: transactions
    rules: [unique-insert-unguarded, series-number-taken-twice, unique-index-not-offered]
    do: reject the second write with a unique key
    why: Two requests can both pass a check
    drill: send % the same value twice at once
  - topic: transactions
    categories: [check-then-act-race]
    do: make the check and the write atomic
    why: Another request can write between the check and the write
    drill: run two conflicting requests against % at once
  - topic: transactions
    rules: [legal-transition]
    do: change the state only from the state that is expected
    why: A late request can overwrite a newer state
    drill: deliver a request to % late, after the row has moved on
  - topic: transactions
    categories: [non-idempotent-retry, exactly-once-assumed]
    do: prevent duplicate writes and calls
    why: After a timeout or a crash, the sender cannot tell whether the effect happened
    drill: kill % after its write or call but before it responds, and check that the retry does not repeat that work
  - topic: transactions
    categories: [non-idempotent-retry, exactly-once-assumed]
    do: reserve the row, make the call, and then confirm
    answers: [transaction.intent, transaction.saga]
    sets: [data.transient]
    rollback: *two_flows
    why: Two requests can both pass a check, and both make the call
    drill: send % two requests for the same row at once, and kill it after its call
  - topic: transactions
    categories: [non-idempotent-retry, exactly-once-assumed]
    do: recognize a repeated request by its idempotency key
    answers: [duplicates.stored-key]
    sets: [operations.idempotency_key]
    why: After a timeout or a crash, the sender cannot tell whether the effect happened
    drill: kill % after its write or call but before it responds, and check that the retry does not repeat that work
  - topic: transactions
    rules: [no-lost-message]
    for: operation
    when: size(operation.called_by) > 0 && !known(operation.ack) && known(operation.retries) && size(operation.states_tested) > 0
    do: ask the sender for each outcome that is overdue
    why: A webhook that is sent once can be lost
    drill: drop one webhook to %, and check that its row still advances
  - topic: transactions
    rules: [no-lost-message]
    for: operation
    when: known(operation.polls.cursor) && operation.polls.cursor != 'commit-order'
    do: read changes in commit order
    why: A row can commit after the cursor has passed its number
    drill: hold one transaction open while a later one commits, and check that % processes both rows
  - topic: transactions
    rules:
      [handed-over-counts-as-handled, no-lost-message, exactly-once-wanted-at-most-once-given, error-swallowed,
       redelivery-not-offered]
    do: acknowledge work only after it is finished or stored
    why: A crash loses work that is only in memory
    drill: kill % in the middle of a message, and check that the message returns
  - topic: transactions
    rules: [no-stuck-state, missing-error-transition, reconciliation, no-orphan]
    do: finish or undo work that stops halfway
    why: Nothing resumes the work after a failure
    drill: make the last step of the work on % fail, and check that the row does not stay pending
  - topic: transactions
    categories: [atomicity-missing]
    do: commit the changes together, or complete them after a failure
    why: A failure between two commits leaves only the first
    drill: kill % between two of its writes
  - topic: transactions
    categories: [two-phase-commit-misuse]
    do: keep each transaction local and short
    why: A distributed or open transaction holds its locks while a participant is slow
  - topic: transactions
    categories: [deadlock]
    do: acquire locks and connections without a cycle
    why: Two requests can wait for each other

  - topic: election
    categories: [lock-without-fencing]
    do: fence the previous holder
    sets: ["coordination.fencing: token"]
    rollback: >-
      Once the resource checks tokens, a holder without one is rejected. To go back, turn the check off first, and never
      reset the counter.
    why: A paused or partitioned holder does not know that it has been replaced
    drill: pause the holder of % beyond its lease, and check that its next write is rejected
  - topic: election
    categories: [lock-without-fencing]
    do: hold the lock on the connection that writes
    sets: [coordination.scope]
    why: A holder that loses such a lock can no longer write
    drill: end the database session of the holder of %, and check that its next write fails
  - topic: election
    categories: [lock-without-fencing]
    do: make the writes safe even if two holders overlap
    sets: [operations.guard, operations.isolation, operations.idempotency_key]
    why: A paused or partitioned holder does not know that it has been replaced
    drill: pause the holder of % beyond its lease, and check that no change is lost or repeated
  - topic: election
    rules: [lock-store-forgets-grants, lock-in-a-queue-or-cache, lock-not-shared]
    categories: [home-made-coordination]
    do: keep the lock in a durable store that all holders share
    sets: [coordination.store]
    rollback: >-
      Acquire both locks until every holder has switched. Go back the same way, because holders of different locks do
      not exclude each other.
    why: A store that forgets a lock grants it twice
  - topic: election
    rules: [lock-never-expires]
    do: release the lock when its holder dies
    why: A crashed holder never releases its lock
    drill: kill the holder of %, and time the takeover
  - topic: election
    rules: [idle-after-lost-lock]
    do: rejoin the election after losing the lock
    why: An idle process cannot take over
  - topic: election
    rules: [two-leaders-drop-writes]
    categories: [split-brain]
    do: let only one leader accept writes
    why: A partitioned leader looks dead, but can still accept writes
    drill: cut the leader of % off from its peers, and write to both sides
  - topic: election
    categories: [lease-timing]
    do: keep the lease valid for as long as the work runs
    why: Work that outlasts its lease runs twice

  - topic: clocks
    rules: [timers-on-a-stepping-clock]
    do: measure durations with a monotonic clock
    why: A wall clock can step in either direction
  - topic: clocks
    categories: [wall-clock-ordering]
    do: do not rely on wall clocks for order or duration
    sets: [data.timestamps, operations.ordering_by]
    rollback: >-
      Store the new version next to the old timestamp, and keep writing both. To go back, order by the timestamp again.
    why: Clocks disagree, and can step backward
    drill: set the clock of one writer back, and check the order in %
  - topic: clocks
    categories: [clock-skew-bound]
    do: keep the clock skew within the assumed bound
    why: Beyond that bound, the store's guarantees do not hold
  - topic: clocks
    categories: [ordering-not-guaranteed]
    do: apply changes in their original order
    why: Retries and parallel paths reorder messages
    drill: deliver two messages to % in reverse order

  - topic: conflicts
    categories: [lww-lost-update]
    do: keep or reject a concurrent write, instead of overwriting it
    answers: [merge.reject, merge.union, merge.counter, merge.set, merge.sequence, merge.fields, merge.siblings]
    sets: [data.conflict]
    rollback: >-
      Store the new form next to the old value, and keep writing both until every reader has switched. To go back, write
      the merged result to the old value first.
    why: Last write wins silently discards one of two concurrent writes
    drill: change the same item of % in two places at once, and look for both changes
  - topic: conflicts
    rules: [no-resurrection]
    do: keep a deleted row deleted
    why: A late write can recreate a deleted row
  - topic: conflicts
    rules: [concurrent-edits-rejected]
    categories: [conflict-unresolved]
    do: set a rule for concurrent writes
    why: Several replicas accept writes to one item
  - topic: conflicts
    categories: [invariant-not-mergeable]
    do: have one leader or a majority check each write
    answers: [authority.home, authority.escrow]
    sets: [data.home, data.escrow]
    rollback: >-
      To go back, stop the writes, wait until replication has caught up, and remove the routing. Add up any shares
      before you drop them.
    why: No merge preserves this invariant
    drill: cut the link between the regions, and make conflicting writes to % on both sides

  - topic: detection
    rules: [one-observer-promotes, observers-fall-with-a-copy, two-observers-cannot-agree]
    do: have a majority of independent observers decide
    why: One observer cannot tell a broken link from a failed node
    drill: cut only the link between % and its failure detector
  - topic: detection
    rules: [automatic-failover-across-regions]
    for: store
    when: >-
      store.dependents.exists(o, known(o.must_survive_region) && o.must_survive_region &&
      known(o.requirements.recovery_time) && o.requirements.recovery_time < duration('15m'))
    do: fail over across regions only when a majority in three regions agrees
    drill: cut one link between the regions of %, and check that no replica is promoted
    why: A short partition between regions looks like the loss of one
  - topic: detection
    rules: [automatic-failover-across-regions]
    do: leave a failover across regions to an operator
    drill: cut the link between the regions for longer than the failover timeout of %, and check that no replica is promoted
    why: A short partition between regions looks like the loss of one
  - topic: detection
    rules: [detection-below-round-trips, election-timeout-below-round-trips]
    categories: [failover-too-aggressive]
    do: wait longer before declaring a failure
    why: A pause or a short partition looks like a failure
    drill: pause a node of % briefly, and check that nothing fails over
  - topic: detection
    categories: [gray-failure-blind]
    do: check health from the side of the clients
    why: A stalled node can still answer a shallow check
  - topic: detection
    categories: [recovery-time-infeasible]
    for: failure_detection
    do: detect a failure and recover sooner
    why: Detection and takeover both count toward the recovery time
    drill: stop an instance of % without warning, and time the recovery
  - topic: detection
    categories: [recovery-time-infeasible]
    do: shorten the recovery from a failure
    why: Detection and takeover both count toward the recovery time
    drill: stop % without warning, and time the recovery
  - topic: detection
    rules: [work-outlasts-redelivery, slower-than-redelivery, batch-outlasts-processing-deadline]
    do: finish each message within the broker's deadline
    why: When the deadline passes, the broker gives the message to a second worker
    drill: give % its slowest message, and check that it is not delivered again
