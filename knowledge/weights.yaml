# Weights that rank findings, highest first, for a reader with ten minutes. A finding's score is the sum of its
# weights. Incorrect or lost money or data ranks first, then outages, then latency, then housekeeping.
# Problems that occur in normal operation rank above those that require a failure.

harm:
  invariant-not-mergeable: 28
  lww-lost-update: 26
  non-idempotent-retry: 28
  atomicity-missing: 24
  lock-without-fencing: 24
  ack-write-loss: 24
  unsafe-automation: 24
  global-blast-radius: 24
  failover-too-aggressive: 24
  dual-write: 22
  stale-read: 22
  ordering-not-guaranteed: 22
  check-then-act-race: 25
  byzantine-outside-model: 20
  replication-not-backup: 18
  wall-clock-ordering: 18
  no-integrity-check: 18
  quorum-shared-domain: 18
  circular-dependency: 18
  deadlock: 18
  retry-storm: 16
  timeout-mismatch: 16
  deadline-missed: 16
  exactly-once-assumed: 16
  no-durable-flush: 16
  lease-timing: 16
  clock-skew-bound: 16
  session-guarantee-missed: 16
  hidden-site-dependency: 16
  spof: 16
  cold-cache-overload: 16
  latency-below-rtt-floor: 16
  availability-infeasible: 14
  recovery-time-infeasible: 14
  saga-no-compensation: 14
  consistency-not-met: 12
  even-voters: 12
  too-few-replicas: 12
  split-brain: 20
  backup-unverified: 10
  constraint-violated: 16
  two-phase-commit-misuse: 12
  poison-message: 8
  unbounded-queue: 18
  scaling-limit: 14
  gray-failure-blind: 10
  failover-untested: 6
  shared-cluster-no-isolation: 6
  mixed-version-rollout: 14
  big-bang-migration: 14
  common-mode-standby: 20
  configuration-not-honoured: 8
  home-made-coordination: 4
  conflict-unresolved: 12
  requirements-conflict: 12
  stronger-than-needed: 0
  over-engineered: 0
  skill-gap: 0

# Adjustments for rules whose trigger is rarer or more common than is typical for their category.
rule:
  async-promotion-loses-writes: -10    # needs permanent leader loss; loses seconds
  failover-loses-last-writes: -10      # needs a failover, and RPO 0 is not required
  crash-loses-acknowledged-writes: -4  # needs a crash; loses a second
  withdrawn-still-shown: 20            # every deletion or revocation
  failing-message-never-set-aside: 26  # one poison message blocks the queue
  unbounded-replication-slot: 12       # any stalled connector
  slower-than-redelivery: 8            # every long execution
  work-outlasts-redelivery: 20         # every long execution
  state-not-shared: 8                  # most requests
  cache-not-shared: 4                  # every write
  in-memory-queue-loses-messages: 4    # every deployment
  error-swallowed: 12                  # every transient error
  liveness-check-includes-dependencies: 14  # every outage of any dependency
  retries-without-end: 6               # every permanent failure
  incompatible-versions-run-together: 16  # every rollout
  state-lost-on-restart: 10            # every deployment
  connection-held-across-remote-call: 10  # every slowdown of the callee
  autoscaling-without-connection-cap: 20  # every burst
  missing-call-timeout: 16             # every hung dependency
  stale-connections-after-failover: 28 # every failover
  lock-never-expires: 14               # every crash of a holder
  unbounded-data-growth: 16            # time alone
  retries-multiply-along-calls: 12     # every slowdown
  too-few-validators: 14               # any single fault
  series-number-taken-twice: 6         # any two concurrent requests
  writes-left-outside-a-transaction: 6 # every partial failure
  effect-and-record-not-bound: 4       # every rejection by the other side
  callee-slower-than-the-target: 4     # one call in a hundred
  handed-over-counts-as-handled: 4     # every worker restart
  change-reaches-everything-at-once: -2  # needs a bad change, which is rolled back
  lock-store-forgets-grants: -10       # needs a failover or restart while the lock is held
  lock-released-by-former-holder: -6   # needs an expired lease, and then a third run
  full-memory-drops-data: 8            # a busy day
  protection-expires-during-the-work: 12  # a dead battery
  late-command-carried-out: 8          # every unreachable receiver
  outside-service-shuts-you-out: 6     # every request that cannot succeed
  detection-shorter-than-a-pause: 4    # every pause
  cached-parts-end-up-in-originals: 4  # one bad entry persists
  change-reaches-devices-elsewhere: 4  # one bad change, with no rollback
  quorum-lost-with-one-region: 4       # the very failure it must survive
  service-limit-near: 10               # growth alone
  acknowledging-copies-in-one-zone: 6  # the very failure it must survive
  source-sized-for-a-warm-cache: 8     # every cache flush
  old-value-comes-back: -6             # needs a read and a write within milliseconds
  urgent-shares-with-bulk: 12          # every large job
  rows-near-two-billion: 6             # growth alone
  service-check-misses-half-failures: 8  # every hung process
  retention-shorter-than-a-long-weekend: -14  # needs a consumer stuck for days
  full-memory-resets-counts: -4        # a busy day; affects one counter at a time
  restore-forgets-money: -4            # a restore
  restore-gives-numbers-again: -4      # a restore
  required-model-not-provided: -6      # names no specific cause
  hold-ends-before-the-sale: 2         # every slow payment

# Bonus when the spec shows that no rare event is needed (the rule's `pressing` condition).
pressing: 16
# Bonus when the spec itself says that a safeguard is absent (`none`, `false`, `unbounded`).
conceded: 4

severity: {critical: 14, high: 8, medium: 0, low: -30, note: -40}

# Bonus by the class of data at stake.
stake:
  money: 6
  inventory: 6
  booking: 6
  order: 6
  uniqueness: 4
  identity: 4
  messages: 4
  coordination: 4
  audit-log: 4
  collaborative-document: 4
  configuration: 4
  content: 2
  cart: 2
  counter: -3

# Penalty for each similar finding ranked higher (same rule, same impact, or same impact on the same subject),
# and for findings to verify, by how often the protection turns out to be missing.
less:
  rule: 12
  harm: 6
  same_harm: 14
  usually_missing: 8
  often_missing: 10
  seldom_missing: 14
  # What a model checker trace needs, beyond the first fault, which already costs the `pressing` bonus.
  further_fault: 6
  further_actor: 3  # a second run on the same row at the same time
  narrow_window: 3  # no call between the check and the write
  coincidence: 8    # that run starts at an unrelated time, as a manual action does
  indirect: 10      # no effect is repeated or lost, or only after another operation commits in between

# Fields that nearly every spec omits. Questions about them come last.
asked_of_all: [every, repeated_by_users, timers, ordering_by, retriable, retries, survive, from, replicas, reads_from,
               backups, latency, backoff, capacity]
