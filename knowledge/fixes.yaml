# The preconditions and the costs of edits. The edits are beside the advice, in findings/ and remedies.yaml.
#
# needs   By kind of the edited element and by `key: value`: the precondition of that edit, whatever proposes it.
# costs   By rule, by `key: value` or by `key`, in that order of precedence. For a pattern, by the ID of its option.
#         The parts of a computed fix, such as `standby`, have their own entries.

needs:
  operation:
    "guard: single-writer":
      any:
        - known(operation.service) && !operation.service.has_several_processes
        - size(operation.consumes) > 0 && operation.consumes.all(c, c.ordering in ['per-key', 'total'])
    "session_by: leader": &has_leader "!operation.read_stores.exists(s, s.is_leaderless && s.role != 'cache')"
    "reads_from: leader":
      any: [*has_leader, "operation.read_stores.exists(s, s.role == 'cache')"]
    "delivery: at-least-once": &redelivers "!operation.consumes.exists(c, known(c.from) && c.from.lacks_redelivery)"
    "ack: after-processing": *redelivers
    "dead_letter: true": *redelivers
    "idempotency_key: request-id":
      - size(operation.consumes) == 0 && !known(operation.every) && !known(operation.polls)
      - &key_fits >-
        !known(operation.once_per) && !operation.steps.exists(s, known(s.once_per)) &&
        !operation.written_originals.exists(s, s.accepts_every_write)
    "idempotency_key: message-id": *key_fits
    "idempotency_key: event-id": *key_fits
    "via: outbox": "!operation.written_originals.exists(s, s.lacks_outbox && s.role != 'blob')"
    "via: cdc": "!operation.written_originals.exists(s, s.accepts_every_write)"
    # A restart repeats the last step.
    "progress: durable": >-
      !operation.steps.exists(s, !(known(s.idempotent) && s.idempotent) && !('duplicate' in s.tolerates) && !s.escalates &&
      s.effect_calls.exists(c, c.external && c.takes_no_keys && !(known(c.status_lookup) && c.status_lookup)))
  coordination:
    # A third party checks no token.
    "fencing: token": "!coordination.protected_services.exists(s, s.external)"
  data:
    "home: per-item": "!data.must_accept_writes_apart"

costs:
  all-or-nothing-over-several-stores: >-
    Without one transaction, atomicity is only eventual: others can see a step before it is completed or undone.
  lease-ends-before-renewal: &timer-cost A longer limit delays each takeover, and a shorter interval adds traffic.
  renewal-survives-no-loss: *timer-cost
  lease-shorter-than-store-failover: *timer-cost
  detection-shorter-than-a-pause: *timer-cost
  one-missed-heartbeat-fails-over: *timer-cost
  timeout-shorter-than-heartbeat-interval: *timer-cost
  eviction-faster-than-replacement: *timer-cost
  lease-judged-by-another-clock: The store must be able to expire the lease itself.
  call-timeout-exceeds-deadline: &call-cost Unusually slow calls fail.
  hung-dependency-exhausts-workers: *call-cost
  startup-outlasts-liveness-check: An instance that hangs during startup is restarted later.
  no-leeway-for-clock-skew: Expired tokens are accepted for that much longer.
  idle-timeout-race: Connections are reopened more often.
  shutdown-outlasts-grace-period: Deployments can take longer.
  health-check-includes-optional-dependency: An instance that cannot reach the dependency stays in rotation.
  sweep-takes-active-work: Abandoned work is noticed later.
  claim-shorter-than-its-work: The row of a crashed worker waits longer for its next attempt.
  idle-after-lost-lock: Every lost lease restarts the process.
  work-continues-after-lost-lock: Every lost lease restarts the process.
  cached-copy-outlives-expiration: More reads reach the source.
  served-from-behind-the-cut: You operate in one more region.
  latency-below-round-trips: You either move data closer to its clients or accept a looser SLO.
  one-replica-acknowledges: Each write waits for a second replica.
  long-run-starts-over: Each write also updates the unique index.
  uniqueness-does-not-merge: Claiming a value requires coordination, across regions if the replicas span regions, and can fail during a partition.
  too-few-validators: Each additional voter increases the number of messages per block.
  cache-not-shared: You must run a broadcast channel, and each copy is stale until its invalidation arrives.
  stale-connections-after-failover: Connections are reopened more often.
  standby: You must run and pay for each added replica.
  remote-commit: Each commit waits for a round trip to another region.
  failover-manager: You must run a failover manager that survives the loss of any one zone.
  job-table: Workers poll the database, which adds load and a short delay.
  "timestamps: server": An edit that is uploaded late replaces newer edits that were uploaded earlier.
  "timestamps: hybrid": Every writer must keep a clock and advance it on each read.
  "timestamps: logical": Every writer must keep a clock and advance it on each read.
  "coalesces_misses: true": A slow fetch delays every reader of its key.
  replicas: Replication traffic crosses zones or regions.
  "guard: row-lock": Concurrent writers of a row wait for each other.
  "guard: compare-and-set": A conflicting write is rejected and must be retried.
  "guard: version": An older change is dropped. Do not retry it, because the retry would be rejected too.
  "guard: unique-index": The application must handle the constraint violation.
  "guard: constraint": The application must handle the constraint violation.
  "guard: single-writer": An item cannot be written while its owner is unreachable.
  "isolation: serializable": Aborted transactions must be retried.
  "escrow: true": A site rejects requests when its share runs out, even if other sites have some left.
  "home: per-item": Each write goes to the region or instance that owns the item, and fails if it is unreachable.
  "conflict: merge": Each element needs merge metadata.
  "reads_from: leader": The leader serves more reads, and they fail while it is unreachable.
  "session_by: leader": For a few seconds after each write, a client's reads go to the leader, however far away it is.
  session_by: Clients must carry their last write position, or use the leader.
  "on_timeout: reconcile": The outcome is unknown until the lookup succeeds.
  "on_timeout: escalate": A person must resolve each unknown outcome.
  "session_by: overlay": Clients must keep their recent writes until a read includes them.
  tombstones: Deleted rows take up space until their tombstones are purged.
  idempotency_key: You must keep each key for as long as a duplicate can arrive.
  "via: outbox": You must run a relay, and events can be late or duplicated.
  "via: cdc": You must run a connector, and events can be late or duplicated.
  send-after-commit: &worker-cost The work happens after the response, and you must run a worker.
  inbox: *worker-cost
  staged-delete: *worker-cost
  work-queue: Each attempt needs an extra write.
  saga: &recovery-cost Readers must handle rows in an intermediate state, and you must run a recovery job.
  reserve-and-settle: *recovery-cost
  intent-then-call: *recovery-cost
  at-most-once-send: *recovery-cost
  row-first: *recovery-cost
  reconcile: &job-cost You must run another job, and index the rows by state and age.
  abandoned-row-sweep: *job-cost
  "progress: durable": You need a recovery worker and one write per step.
  "fencing: token": Every protected write must check the token.
  "fencing: stonith": Failover waits until fencing succeeds.
  "mode: manual": Writes stop until an operator promotes a replica.
  "cross_region: false": A region outage needs an operator.
  "purpose: efficiency": Two holders occasionally do the same work.
  "dead_letter: true": Someone must review the dead-letter queue.
  "on_bad_input: quarantine": Someone must review the quarantined input.
  "ordering_by: sequence": The sequencer limits throughput.
  "ordering_by: log-offset": The single log limits throughput.
  "ordering_by: vector": Every write must include dependency metadata.
  ttl: The hit ratio falls, so check that the source can serve more reads.
  max_elapsed: Work that still fails at the deadline must be reconciled.
  "attempts: 1": A failed call needs a status check before it is sent again.
  "scope: transaction": A job that commits in batches must acquire the lock for each batch.
  "scope: session": The holder must keep a connection open.
  product: You must migrate the data and change every client.
  "scope: canary": Rollouts take longer.
  "scope: instance": Rollouts take longer.
  "floor: true": Large intentional changes need a manual override.
  "backoff: exponential": Retried requests take longer.
  "fires_on: one-instance": A run is missed if that instance fails.
  headroom: You pay for idle capacity.
  backups: Backups take up storage and need regular restore tests.
  "point_in_time: true": The archived log takes up storage.
  "invalidation: stream": A change stream and its consumer must be operated, and the copy lags its source.
  invalidation: Every write must also reach the cache.
  "verified_by: replicas": Every replica repeats the computation, which must be deterministic.
  "endorsement_policy: majority": Each transaction waits for a majority of the organizations.
  "checksums: end-to-end": Every sender and receiver must compute the checksum.
  "tombstones: forever": Every deleted row leaves a marker that is never purged.
  gc_grace_seconds: Tombstones take up space and slow down reads for longer.
  "serial_consistency: SERIAL": Each conditional write takes several cross-region round trips.
  "reads_from: nearest": Reads can be stale.
  timeout_commit: More blocks are stored, and late votes are left out.
  runs_in: You must run the service in one more location.
  "delivery: at-least-once": A message can be delivered more than once.
  "coordinated_by: local-transaction": Rows stay locked until the last write commits.
  "budget: 10%": Requests that fail after the budget is spent are not retried.
  retries-multiply-along-calls: A failure between the two layers reaches the caller.
  retries-into-load-shedding: Requests beyond the budget fail without a retry.
  endless-retries-starve-dead-letter: A long outage of a dependency also dead-letters valid messages.
  retried-steps-ordered-by-arrival: Each receiver must store the newest sequence number.
  repair-without-pause: Recovery from many simultaneous faults takes longer.
  "region_mode: manual": A region outage needs an operator.
  "expires: false": An operator must release the lock of a crashed holder.
  "isolated: true": You must manage a second account and its credentials.
  at: You pay to transfer and store another copy of each backup.
  away-longer-than-the-log-keeps: The longer log takes up storage.
  failover-slower-than-recovery-time: A shorter pause can trigger a failover.
  lease-too-short-for-the-distance: A longer lease delays each takeover.
  lease-takeover-slower-than-recovery-time: A shorter pause can cost the holder its lease.
  refresh-slower-than-staleness: Frequent refreshes add load.
  "overflow: shed": Requests are rejected while the queue is full.
  "load_shedding: true": Requests beyond capacity are rejected.
  "circuit_breaker: true": Calls fail immediately while the breaker is open.
  "depth: end-to-end": The probes add load, and you must maintain them.
  health-check-outruns-failover: An instance that cannot reach the store stays in rotation.
  "quorum_of_observers: true": No failover starts without a majority of the observers.
  "extends_deadline: true": A hung worker keeps its message for as long as it extends the deadline.
  "local_reads: false": Each read waits for a quorum.
  "reads_from: quorum": Each read waits for a quorum.
  "session_by: sticky": A client loses the guarantee when its replica fails.
  instances: You pay for each added instance.
  detection-below-round-trips: A dead leader takes longer to detect.
  election-timeout-below-round-trips: A dead leader takes longer to detect.
  failover-timeout-too-short: A dead leader takes longer to detect.
  detection-slower-than-recovery-time: A shorter pause is enough to cause a false positive.
  connection-limit-exceeded: With smaller pools, requests start to queue for connections at a lower load.
  connection-pool-exhausted: Each added connection uses database memory.
  pooler-pool-exhausted: Each added connection uses database memory.
  "mode: transaction": Clients cannot rely on session state.
  callee-works-on-after-caller-left: Unusually slow calls fail.
  "storage: persistent": The existing data must be copied to the volume.
  "voters: 3": You must run the additional voters.
  "observers: 3": You must run one more observer.
  "instances: 2": You must run and pay for a second instance.
  "spread: required": A replica stays unscheduled if no other machine has room.
  "stops_in_minority: true": Clients on the minority side lose service.
  overlapping-store-rollout: The store is unavailable during each update.
  overlapping-runs: A run is skipped while the previous one is active.
  backup_retention: Older backups take up storage.
  "maxmemory-policy: noeviction": Writes fail when memory is full.
  "appendonly: yes": Every write also goes to disk.
  "min.insync.replicas: 2": Writes fail while only one replica is in sync.
  "unclean.leader.election.enable: false": A partition is unavailable until an in-sync replica returns.
  "synchronous_mode_strict: true": Writes stop while no standby is up.
  "synchronous.dataDurability: required": Writes stop while no standby is up.
  replication.factor: Each replica takes up storage, and existing topics need a reassignment.
  "overflow: reject-publish": Publishes fail while the queue is full.
  "ack: after-processing": A message can be delivered more than once.
  "queue_type: fifo": You must create a new queue, which has a lower throughput limit.
  "messaging: streams": Clients must use the stream commands, and the stream must be trimmed.
  log-forgets-the-only-record: Storage grows without limit.
  retention-shorter-than-a-long-weekend: Retained messages take up storage.
  slower-than-redelivery: The message of a crashed consumer waits longer for redelivery.
  shards: You pay for each added shard.
  automation-without-limit-per-step: Large runs take longer.
  repair-takes-the-copies-away: Full redundancy returns later.
  failover-repeats-without-pause: A second failure during the cooldown needs an operator.
  lock-never-expires: The holder must renew the lease, and every protected write must check the token.
  legacy-replaced-at-once: You must run both systems, and keep the old one up to date, until the migration ends.
  legacy-move-without-return: You must run reverse replication until the old system is retired.
  lock-per-region: Other regions need a cross-region round trip for the lock, and cannot take it during a partition.
  "checks_current_state: each-action": Each action needs an extra read.
  "validates_input: true": Unusual but valid input needs a manual override.
  "session_state: false": Settings must be repeated in each transaction.
  "pruned: true": Old items can no longer be queried in the store.
