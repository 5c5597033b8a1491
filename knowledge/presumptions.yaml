# Protections that must be built or enabled explicitly. If the spec describes a risk and does not mention the
# protection, the finding is presumed, and the report lists it as one to verify.
#
# does        What the protection does; completes "Unless something ...".
# without     The values that unknown fields take if the protection is missing.
# settled_by  The line to add to the spec if the protection exists.
# ask         The question shown before that line, if the default question is not enough.
# missing     How often the protection is actually missing when it is not mentioned: seldom, often, usually.

idempotency:
  does: makes the operation idempotent
  without:
    operation.safe_to_repeat: false
    operation.idempotent: false
    operation.steps.idempotent: false
    operation.consumes.delivery: at-least-once
  settled_by: "idempotency_key: request-id"
  ask: Does your code already detect duplicates, even concurrent ones?
  missing: often

guarded_writes:
  does: prevents races between requests
  without: {operation.guard: none}
  settled_by: "guard: compare-and-set"
  missing: often

outbox:
  does: makes the write and its event atomic
  without: {operation.publishes.via: dual-write}
  settled_by: "via: outbox"
  missing: usually

finishing:
  does: completes or compensates partial work
  without:
    operation.coordinated_by: none
    operation.progress: none
    operation.safe_to_repeat: false
  settled_by: "progress: durable"
  missing: often

fencing:
  does: fences a stale lock holder or leader
  without:
    coordination.fencing: none
    store.failover.fencing: none
    service.failover.fencing: none
    automation.fencing: none
  settled_by: "fencing: token"
  missing: usually

dead_letters:
  does: moves poison messages to a dead-letter queue
  without:
    operation.consumes.dead_letter: false
    operation.consumes.delivery: at-least-once
  settled_by: "dead_letter: true"
  missing: often

run_limits:
  does: limits how much one run can change
  without: {automation.floor: false}
  settled_by: "floor: true"
  missing: often

state_checks:
  does: checks the current state before each action
  without: {automation.checks_current_state: once}
  settled_by: "checks_current_state: each-action"
  missing: often

cache_clearing:
  does: invalidates changed cache entries
  without: {store.cache.invalidation: ttl}
  settled_by: "invalidation: stream"
  missing: often

own_writes:
  does: provides read-your-writes consistency
  without: {operation.session_by: none}
  settled_by: "session_by: position"
  missing: often

backups:
  does: keeps a backup that is isolated from operator error
  without: {store.has_backup: false}
  settled_by: "backups: {every: 1d, restore_tested: true}"
  missing: seldom

restore_tests:
  does: verifies that a backup can be restored
  without: {store.backups.restore_tested: false}
  settled_by: "restore_tested: true"
  missing: often

load_tests:
  does: shows that the store sustains this load
  without: {store.sustains_load: false}
  settled_by: "tested_load: {writes: 20k/s}"
  ask: Has a load test, or production, shown that the store sustains this load?
  missing: often

retry_deadlines:
  does: stops retries before the idempotency key expires
  without:
    # Providers commonly keep a key for 24 hours.
    service.idempotency_window: 24h
    operation.retries.max_elapsed: 876000h
  settled_by: "retries: {max_elapsed: 12h}"
  missing: often

tombstones:
  does: remembers each delete
  without: {data.tombstones: 0s}
  settled_by: "tombstones: forever"
  ask: Does the merge remember deletes, as an observed-remove set does?
  missing: often

committed_reads:
  does: hides aborted records
  without: {store.client_hides_aborted: false}
  settled_by: "settings: {isolation.level: read_committed}"
  ask: Does the client library default to `read_committed`, as librdkafka does?
  missing: often
