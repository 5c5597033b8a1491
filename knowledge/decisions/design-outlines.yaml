# Outlines: patterns in words that are true for any purpose. A spec names them under `outline`. `OutlineParameters` has
# the figures, and `man dsdesign-rules` describes the keys.

- topic: remote-calls
  for: operation
  stage: outlines
  let:
    keyed: >-
      operation.effect_calls.all(c, known(c.idempotency_keys) ? c.idempotency_keys : !(known(c.external) && c.external))
    is_repeatable: keyed || operation.may_repeat_calls
    # Calls that only inform someone, after an event, have nothing to undo.
    only_informs: >-
      size(operation.consumes) > 0 && !known(operation.requirements.atomicity) &&
      operation.effect_calls.all(c, known(c.external) && c.external && !known(c.reversible)) &&
      (operation.reads + operation.writes).all(d, known(d.class) && d.class in ['audit-log', 'messages'])
    is_single: size(operation.effect_calls) == 1
    is_atomic: &is-atomic >-
      known(operation.requirements.atomicity) && operation.requirements.atomicity == 'all-or-nothing' &&
      !operation.effect_calls.exists(c, known(c.external) && c.external || c.name in operation.optional) &&
      !(known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue') &&
      !operation.is_long_run
    has_commit: operation.is_write || size(operation.publishes) > 0
  when: size(operation.effect_calls) > 0
  asks: What makes the calls of {operation.name} take effect once?
  options:
    send-after-commit:
      title: Send after the commit
      decisive:
        - harm: lost-writes
          rules_out: a call within the request
          do: call $callee after the commit, from a table
          price: that call is delayed
      test: [a crash right after the commit loses no call]
      summary: The operation commits a row for each call with its writes, and a job makes the calls.
      excluded:
        - if: "!has_commit || !operation.effect_calls.all(c, c.name in operation.optional)"
          why: The operation depends on the outcome of a call.
      supported: [{if: "true", strength: strong, why: The operation can do without its callees.}]
      page: send-after-commit
      table: calls
      covers: &partial-work
        - dual-write
        - atomicity-missing
        - saga-no-compensation
        - non-idempotent-retry
        - exactly-once-assumed
        - check-then-act-race
        - retry-storm
        - handed-over-counts-as-handled
        - no-lost-message
      provides: [latency, availability]
      problem: ["$subject must not lose its call to $callee, or fail because of it."]
      premise:
        - $callee is `optional`, so $subject does not wait for it.
        - &if-it-changes
          if: unsure
          say: >-
            This assumes that a call to $unsure changes something. If it only reads, set `read_only: true` on that service: a
            timeout and retries are then enough.
      build:
        - >-
          In the transaction of its writes, insert a row into $table for each call, with its parameters. Derive the row's
          ID from $identity, and from the callee.
        - checklist: [message-duplicated, node-slow]
          if: keyed
          say: >-
            A job claims each row for $age, and calls outside any transaction, with a timeout of $timeout. The idempotency
            key is $prefix followed by the row's ID.
        - checklist: node-slow
          if: repeats
          say: A job claims each row for $age, and calls outside any transaction, with a timeout of $timeout.
        - checklist: [message-lost, retry-storm, thundering-herd]
          if: repeatable
          say: It records the outcome. After a timeout or an outage, it tries again, with exponential backoff and jitter.
        - checklist: node-slow
          if: once
          say: A job marks each row as taken, commits, and then calls once, with a timeout of $timeout.
        - checklist: message-duplicated
          if: once
          say: >-
            It records the outcome. A row that is still taken after $age has an unknown outcome, and is not repeated,
            because $keyless cannot detect a duplicate.
      rules:
        - &key-window
          if: window
          say: >-
            Retry for at most $span, because the keys of $forgetful are expected to last $window. Then look up the
            outcome, or leave it to a person.
        - &stated-limit {if: limited, say: "Give up after $span, as `retries` says, and alert."}
        - &duplicates {checklist: message-duplicated, if: repeats, say: "$callee can receive duplicate or out-of-order requests."}
        - &own-keys {checklist: message-duplicated, if: [keyed, own], say: "$own must store each key with its effect, and return the first result for a repeat."}
        - &events {checklist: message-lost, if: events, say: Add $events to the outbox in the transaction of the change that it announces.}
      decide:
        - Whether a call is still wanted if its data changes before the job gets to it.
        - &duplicate-or-loss
          if: once
          say: "Whether $callee may receive the same call twice (`tolerates: duplicate`)."
          detail: That is never acceptable for a payment. If it may, retry after a timeout.
      confirm:
        - &assumed-window {if: assumed, say: $assumed remembers an idempotency key for $window. Set its `idempotency_window`.}
    leader-acts:
      title: Act under a lease
      decisive:
        - harm: violation
          rules_out: a lease without fencing
          do: send a fencing token with each call of $subject
          price: $callee must check that token
      test: [a leader that you pause for longer than the lease cannot override its successor]
      summary: One holder at a time sends a decision that it has just computed, and nothing replays an older one.
      excluded: [{if: "!known(operation.holds) || !known(operation.every) || has_commit || !is_single", why: It needs a periodic leader that keeps no state.}]
      supported: [{if: "true", strength: strong, why: The next run decides again from current data.}]
      page: fencing-token
      covers: [dual-write, non-idempotent-retry, retry-storm, lock-without-fencing]
      problem: ["A former leader of $subject can still call $callee after a new one has."]
      premise: ["This assumes that each run supersedes the earlier ones. If every call must arrive, give $subject an item to `write`."]
      build:
        - checklist: clocks-drift
          say: >-
            Keep $lock in a database row, with its holder, its expiry by the database's clock, and a token that each
            takeover increments. Grant it for $lease, and renew it after a third of that.
        - checklist: [node-slow, clocks-drift]
          say: >-
            In each run, read the current data, check that the lease outlasts the timeout of $timeout, and call $callee
            with an absolute value, the token and the number of the run.
        - checklist: message-lost
          say: After a timeout or a takeover, do not send an earlier decision again. The next run computes a new one.
      decide:
        - >-
          Whether $callee can reject a lower token or run number. If not, a paused leader can apply one old decision until the
          next run corrects it.
    two-phase-commit:
      title: Two-phase commit
      decisive:
        - harm: violation
          rules_out: separate commits
          do: run $subject as a two-phase commit with a durable coordinator
          price: participants hold their locks while the coordinator is down
      test: &decided ["you can kill the coordinator after the prepares, and its restart commits or aborts all participants alike"]
      summary: Every participant prepares, the coordinator logs its decision, and then all commit.
      excluded: [{if: "!is_atomic || is_single && !has_commit", why: It suits only short work of your own services that must be atomic.}]
      supported: &can-prepare [{if: "true", strength: strong, why: "All changes must appear at once, and every participant is yours, so each can prepare."}]
      page: two-phase-commit
      table: decisions
      covers: *partial-work
      provides: [atomicity, consistency]
      problem: ["$subject must change $callee all or nothing, but they share no transaction."]
      parameters: &in-doubt
        - {if: local, say: "If the coordinator fails, prepared participants are in doubt and block until it has read its log again."}
        - if: distant
          say: >-
            Replicate the coordinator's log across the regions by consensus, or the loss of its region leaves prepared
            participants in doubt and blocked.
      premise:
        - *if-it-changes
        - &held-locks >-
          Two-phase commit gives atomicity, and not isolation. The transaction is serializable only if each participant also
          locks what it reads, and holds all locks until the decision.
      build: &two-phases
        - >-
          Give $callee three calls: prepare, commit and abort. Prepare makes the change under locks, and stores it durably
          without committing. Derive the transaction's ID from $identity. PostgreSQL rejects a prepare until you raise
          `max_prepared_transactions`.
        - checklist: node-slow
          say: >-
            Ask all participants to prepare, with a timeout of $timeout. If all agree, commit the decision to $table
            before you tell any of them. Otherwise abort.
        - >-
          Every $interval, a job repeats each logged decision until all have acknowledged it. It aborts a transaction that
          has been prepared for $age without a decision, by logging the abort first.
      rules:
        - A prepared participant never decides by itself.
        - &decided-once
          checklist: message-duplicated
          say: >-
            A repeated request first looks up its ID in $table, and returns the recorded outcome. Each participant also stores
            that ID with its change, under a unique key.
        - *events
      decide: ["Whether $callee could share one database. A local transaction then replaces all of this."]
    saga:
      title: Saga
      decisive:
        - harm: violation
          rules_out: progress that is only in memory
          do: run $subject as a saga with compensations, and record each step
          price: others can see a partially completed request
      test: [a crash or a rejection at any step ends with every step done or compensated]
      summary: The operation records its progress, calls each service in turn, and compensates after a rejection.
      parameters: &resumed
        - A job claims and resumes a saga that has not moved for $age.
        - {if: keyed, say: Each call has an idempotency key.}
      excluded:
        - {if: is_single, why: One call needs no coordination.}
        - {if: only_informs, why: The spec names nothing that a compensation could undo.}
      supported: [{if: "true", strength: moderate, why: No transaction spans several services.}]
      page: saga
      table: progress
      covers: *partial-work
      problem: ["$subject calls $callee, which share no transaction. A crash or a rejection can leave a part of it done."]
      premise:
        - if: unsure
          say: This assumes that a call to $unsure changes something.
          detail: "If it only reads, set `read_only: true` on that service."
      build:
        - >-
          In one transaction, insert a row into $table with the parameters and the first step. Derive its ID from
          $identity.
        - {if: reserved, say: "In that transaction, reserve what the request takes from $reserved."}
        - &pending
          if: pending
          say: Respond with `pending` and the row's ID, by which the client asks for the outcome. A worker claims the row, and does the rest.
        - checklist: node-slow
          say: >-
            Make the calls outside any transaction, with a timeout of $timeout. Give each call and each compensation a
            key of its own: $prefix, the step's name and the row's ID.
          detail: Record each result, and let a call wait only for those that it depends on.
        - if: unordered
          say: >-
            Make the calls that can be undone first. If one is rejected, undo the earlier ones in reverse order. After the
            first call that cannot be undone, only go forward.
        - if: [order, final]
          say: >-
            Call $order. If a call is rejected, undo the earlier ones in reverse order. $final cannot be undone, so once it
            has succeeded, only go forward.
        - checklist: [message-lost, retry-storm]
          say: >-
            A timeout is not a rejection, so never compensate a call whose outcome is unknown. Every $interval, a job
            resumes the rows that have not moved for $age, with backoff. It retries failed compensations too.
      rules:
        - {if: [reversible, unordered], say: The spec says that $reversible can be undone.}
        - {if: [final, unordered], say: $final cannot be undone.}
        - {if: optional, say: "$optional is `optional`, so call it last, and undo nothing if it fails."}
        - checklist: message-lost
          if: keyless
          say: >-
            $keyless takes no key, so record that the call is about to be made, and do not repeat it after a timeout. Send
            it again only if that call can no longer arrive and a current lookup finds nothing. Otherwise a person decides.
        - *key-window
        - *stated-limit
        - *own-keys
        - &tested
          if: tested
          say: If the call depends on $tested, change that first, with a lock or a conditional update.
          detail: Otherwise two runs can read the same value, and both make the call.
        - &rivals
          if: rivals
          say: $rivals can change $shared during a call, so check that data again in each later transaction.
        - *events
        - &no-two-phase
          if: external
          detail: Two-phase commit is not possible with a third party such as $external.
      decide:
        - {if: unordered, say: "The order of the calls, and what undoes each of them."}
        - {if: [order, reversible], say: What undoes a call to $reversible.}
        - {if: unsorted, say: Whether a call to $unsorted can be undone. Set `reversible` on the service.}
        - {if: writes, say: "Which writes to $writes come before the calls, which after them, and what a rejection undoes."}
      confirm: [*assumed-window]
    direct-call:
      title: Direct call
      test: [a timeout is reported as an unknown outcome]
      summary: The request makes its call, and keeps no record of it.
      excluded:
        - if: has_commit || !operation.can_be_called || !keyed && (operation.needs.exactly_once || known(operation.repeated_by_users) && operation.repeated_by_users)
          why: Something must remember the call.
      supported: [{if: "true", strength: moderate, why: The operation has no state that could disagree with the call.}]
      page: idempotency
      covers: *partial-work
      premise:
        - if: unsure
          say: This assumes that a call to $unsure changes something.
          detail: "If it only reads, set `read_only: true` on that service."
      build:
        - {checklist: [message-duplicated, node-slow], if: keyed, say: "Call $callee with a timeout of $timeout. The idempotency key is $prefix followed by $identity."}
        - {checklist: node-slow, if: repeats, say: Call $callee with a timeout of $timeout.}
        - {checklist: [message-duplicated, node-slow], if: once, say: "Call $callee once, with a timeout of $timeout, because it cannot detect a duplicate."}
        - checklist: message-lost
          say: After a timeout, respond that the outcome is unknown, and not that the request failed.
      rules: [*duplicates, *own-keys]
      decide: ["What the client does about an unknown outcome, since nothing else finishes the request."]
    keyed-call:
      title: Call, then acknowledge
      test: ["a crash before the acknowledgment loses no call, and repeats no write"]
      summary: The broker repeats the event until the consumer has made its call and acknowledged it.
      excluded: [{if: "size(operation.consumes) == 0 || !is_repeatable", why: It needs a consumer whose call is safe to repeat.}]
      supported: [{if: "true", strength: moderate, why: The event already records the intent.}]
      page: idempotency
      covers: *partial-work
      premise:
        - if: unsure
          say: This assumes that a call to $unsure changes something.
          detail: "If it only reads, set `read_only: true` on that service."
      build:
        - if: writes
          say: Before the call, commit any preparatory writes with the event's ID, so that a redelivered event does not repeat them.
        - checklist: [message-duplicated, node-slow]
          if: keyed
          say: >-
            Call $callee outside any transaction, with a timeout of $timeout. The idempotency key is $prefix followed by
            $identity.
        - checklist: node-slow
          if: repeats
          say: Call $callee outside any transaction, with a timeout of $timeout.
        - {if: writes, say: "Commit the other writes in the same way, and then acknowledge the event."}
        - {if: writeless, say: Acknowledge the event only after the call has succeeded or been definitely rejected.}
        - checklist: [message-lost, retry-storm, thundering-herd]
          say: After a timeout or an outage, leave the event for a later attempt, with exponential backoff and jitter.
      rules:
        - if: window
          say: >-
            Retry for at most $span, because the keys of $forgetful are expected to last $window. Then look up the
            outcome, or leave it to a person.
        - if: limited
          say: Give up after $span, as `retries` says, and alert.
        - checklist: message-duplicated
          if: repeats
          say: $callee can receive duplicate or out-of-order requests. If their order matters, send a version that it can compare.
        - checklist: message-duplicated
          if: [keyed, own]
          say: $own must store each key with its effect, and return the first result for a repeat.
        - if: tested
          say: If the call depends on $tested, change that first, with a lock or a conditional update.
          detail: Otherwise two runs can read the same value, and both make the call.
        - checklist: message-lost
          if: events
          say: Add $events to the outbox in the transaction of the change that it announces.
      decide:
        - if: inferred
          say: >-
            Whether $callee may receive a call twice. This assumes so, because the work must finish. If not, set
            `exactly_once: true`.
        - Whether the call is still wanted if the event is old, and what happens if $callee rejects it.
        - {if: writes, say: "Which writes to $writes come before the call, and which after it."}
      confirm: [*assumed-window]
    intent-then-call:
      title: Record the intent, then call
      decisive:
        - harm: violation
          rules_out: a call without a record
          do: record each call to $callee before making it
          price: a crash leaves a request pending until a job resolves it
      test: ["a crash before or after the call leaves exactly one effect, and a recorded outcome"]
      summary: The operation commits a row, makes a call that is safe to repeat, and records the outcome.
      parameters: [{if: keyed, say: "A job repeats a call to $callee that is still open after $age, with the same idempotency key."}]
      excluded: [{if: "!is_repeatable", why: The callee could not recognize a repeat.}]
      supported: [{if: "true", strength: weak, why: The pending row lets the job finish the request after any crash.}]
      page: intent-then-call
      table: attempts
      covers: *partial-work
      problem: &call-and-write
        - if: writes
          say: >-
            $subject changes $writes and calls $callee. They share no transaction, so a crash or a timeout can leave one done
            without the other.
        - A crash or a timeout can leave $subject without knowing whether its call to $callee took effect.
      premise:
        - if: unsure
          say: This assumes that a call to $unsure changes something.
          detail: "If it only reads, set `read_only: true` on that service."
      build:
        - &record-intent
          checklist: message-duplicated
          say: >-
            Before the call, insert a row into $table, and derive its ID from $identity. A duplicate finds that row, and
            makes no call.
          detail: Save the parameters of the call in it.
        - &reserve {if: reserved, say: "If the operation takes anything from $reserved, take it in the same transaction. Give it back if the call is rejected."}
        - *pending
        - checklist: [message-duplicated, node-slow]
          if: keyed
          say: >-
            Call $callee outside any transaction, with a timeout of $timeout. The idempotency key is $prefix followed by the
            row's ID.
        - {checklist: node-slow, if: repeats, say: "Call $callee outside any transaction, with a timeout of $timeout."}
        - &store-objects {if: objects, say: "Store any object of $objects under a key that contains the row's ID, before the next step."}
        - &record-outcome
          say: Record the outcome, unless the row already has one.
        - &remaining {if: rows, say: "If the call succeeded, make the remaining writes to $rows in the same transaction."}
        - checklist: [retry-storm, thundering-herd]
          say: A timeout is not a rejection. Every $interval, a job retries each attempt that has been open for $age.
          detail: Nor is throttling or an outage. The job records the outcome, and uses exponential backoff with jitter.
      rules:
        - if: [window, lookup]
          say: Retry for at most $span, given that $callee is expected to keep its keys for $window. Then ask it for the outcome.
        - if: [window, manual]
          say: Retry for at most $span, given that $callee is expected to keep its keys for $window. Then leave it to a person.
        - *stated-limit
        - *duplicates
        - *own-keys
        - if: [job, keyed]
          detail: This needs no leader. Every instance derives the same row ID, so only one insert succeeds.
        - if: [pause, keyed]
          detail: A process that resumes after a pause of $pause only repeats the same call.
        - &webhooks
          if: webhooks
          say: If the outcome arrives through $webhooks, an accepted call is not yet a success, and the webhook can come before the response.
        - &too-slow
          if: [slow, request, waits]
          say: >-
            Waiting for $slow misses the latency target of $target. To meet it, respond with "pending" after the first commit, and
            leave the call to the job.
        - *tested
        - *rivals
        - &claim-first
          if: [transition, rivals]
          say: Commit a conditional change of state before the call, and call only if it matched. A later check cannot undo the call.
        - *events
        - *no-two-phase
      decide:
        - &phases {if: writes, say: "Which writes to $writes come before the call, which after it, and what a rejection undoes."}
        - &late-success
          if: rivals
          say: What happens if the call succeeds after $shared changed, such as by a cancellation or an expiry.
        - &same-thing
          if: request
          detail: >-
            Whether two requests with different IDs can be the same business action. If so, derive the row's ID from a
            business key.
        - &polled-rows
          if: polled
          detail: >-
            Whether a row of $polled stands for one call or recurs. If it stands for one, its own columns can replace
            $table. If it recurs, set its next due time before the call.
        - if: unlimited
          detail: When to give up. Set `retries.max_elapsed`.
      confirm: [*assumed-window]
    at-most-once-send:
      title: At-most-once send
      decisive:
        - if: unsure
          harm: violation
          because: $subject can lose the outcome of its call, which is assumed to change something, and $callee takes no idempotency key.
          rules_out: a blind retry
          do: record each call to $callee that has an effect, instead of retrying it blindly
          price: an unknown outcome needs a lookup or an operator
        - harm: violation
          because: $subject can lose the outcome of its call in a crash or a timeout, and $callee takes no idempotency key.
          rules_out: a blind retry
          do: record each call to $callee instead of retrying it blindly
          price: an unknown outcome needs a lookup or an operator
      test: ["a timeout causes no second call, and the attempt is resolved or reported"]
      summary: The operation records the attempt before the call, and never repeats a call whose outcome is unknown.
      supported: [{if: "!is_repeatable", strength: weak, why: "The callee takes no idempotency key, so a call is not retried after a timeout."}]
      page: at-most-once-send
      table: attempts
      covers: *partial-work
      problem: *call-and-write
      premise:
        - detail: The spec gives $callee no `idempotency_keys`, so a call is never repeated blindly.
        - *if-it-changes
        - if: [rows, background]
          say: >-
            It also assumes that the writes depend on the call. If the call only informs someone, list $callee under `optional`,
            and the writes commit first.
      build:
        - *record-intent
        - *reserve
        - *pending
        - checklist: [node-slow, retry-storm]
          say: >-
            Call $callee outside any transaction, with a timeout of $timeout. Retry, with backoff, only a call that certainly
            had no effect, as after a refused connection or a rate limit.
          detail: Only the process that owns the new row calls. Send the row's ID as your reference.
        - *store-objects
        - *record-outcome
        - *remaining
        - checklist: message-lost
          if: lookup
          say: >-
            A timeout is not a rejection. Every $interval, a job asks $callee about the attempts that have been open for
            $age. If it finds nothing, it claims the row and sends the call again, but only if the call is still wanted, the
            earlier one can no longer arrive, and the lookup is current. Otherwise it alerts, and a person decides.
        - checklist: message-lost
          if: manual
          say: >-
            A timeout is not a rejection. Every $interval, a job marks the attempts that have been open for $age as
            unknown, and alerts.
      rules:
        - {if: deadline, say: "An attempt with an unknown outcome misses the deadline of $deadline."}
        - {if: background, say: "Pause $subject while $callee is down, or each attempt ends with an unknown outcome."}
        - *webhooks
        - *too-slow
        - *tested
        - *rivals
        - *claim-first
        - *events
      decide:
        - *phases
        - *duplicate-or-loss
        - if: lookup
          detail: How late a call can still reach $callee, and how far its lookup can lag. Wait for longer than both.
        - if: [manual, writes]
          detail: Whether an attempt with an unknown outcome keeps or releases what it reserved.
        - *same-thing
        - *polled-rows

# The designer names this outline only to resolve a conflict between a slow or unreliable callee and an SLO.
- topic: deferred-calls
  for: operation
  stage: outlines
  when: "'respond-pending' in operation.outline && size(operation.effect_calls) > 0"
  asks: When does {operation.name} make its calls?
  options:
    respond-pending:
      title: Respond before the calls
      summary: The operation responds with `pending`, and a worker makes its calls.
      provides: [latency, availability]
      covers:
        - callee-slower-than-the-target
        - more-available-than-its-callee
        - slower-than-the-target
        - estimate-below-the-target
        - latency-slo-missed
        - availability-slo-missed

# The user gave the steps, but not what coordinates them. The steps stay as they are, and are still checked.
- topic: stated-sagas
  for: operation
  stage: outlines
  let:
    is_atomic: *is-atomic
  when:
    - "!operation.is_short_form && !known(operation.coordinated_by) && !known(operation.progress)"
    - "!(known(operation.requirements.atomicity) && operation.requirements.atomicity == 'none')"
    - >-
      size(operation.effect_calls) > 1 ||
      size(operation.effect_calls) == 1 && operation.is_write && (is_atomic || operation.steps.exists(s, s.has_undo))
  asks: What makes the steps of {operation.name} survive a crash or a timeout?
  options:
    prepared-steps:
      title: Two-phase commit
      decisive:
        - harm: violation
          because: The steps of $subject must commit all or nothing, but share no transaction.
          rules_out: separate commits
          do: run $subject as a two-phase commit with a durable coordinator
          price: participants hold their locks while the coordinator is down
      test: *decided
      summary: Every step prepares, the coordinator logs its decision, and then all commit.
      excluded:
        - if: "!is_atomic || operation.steps.exists(s, s.has_undo || known(s.duration) && s.duration > duration('1s'))"
          why: It suits only short steps that must be atomic and cannot be compensated.
      supported: *can-prepare
      page: two-phase-commit
      table: decisions
      covers: [half-done-operation-forgotten, all-or-nothing-over-several-stores]
      provides: [atomicity, consistency]
      parameters: *in-doubt
      premise: [*held-locks]
      build: *two-phases
      rules: [A prepared participant never decides by itself., *decided-once]
    recorded-steps:
      title: Recorded steps
      decisive:
        - harm: violation
          because: The steps of $subject share no transaction, so a crash can leave some of them done.
          rules_out: progress that is only in memory
          do: run $subject as a saga with compensations, and record each step
          price: others can see a partially completed request
      test: ["a crash after any step is resumed, and no call takes effect twice"]
      summary: Each call is recorded before it is made, and keeps its key across attempts.
      supported: [{if: "true", strength: moderate, why: No transaction spans several services.}]
      page: saga
      table: progress
      covers: [half-done-operation-forgotten, people-repeat-the-effect]
      parameters: *resumed
      build:
        - checklist: message-duplicated
          say: >-
            Insert a row into $table before the first call, and derive its ID from $identity, so that a repeated request
            finds it. Record each step there, in the transaction of the step's writes.
        - say: >-
            Give each call a key from the row's ID and the step's name. If the callee takes no key, or its
            `idempotency_window` has passed, look up the outcome or ask a person instead of repeating the call.
        - checklist: message-lost
          say: Every $interval, a job resumes the rows that have not moved for $age.
        - checklist: message-lost
          say: >-
            Compensate only after a definite rejection, never after a timeout. Once a call that cannot be undone has
            succeeded, only go forward.

- topic: objects
  for: operation
  stage: outlines
  when: operation.writes.exists(d, d.is_blob) && operation.writes.exists(d, !d.is_blob)
  asks: How does {operation.name} keep an object and its row in step?
  options:
    tracked-object:
      title: Track each object in a row
      decisive:
        - harm: violation
          rules_out: two independent writes
          do: track each object of $objects in a row
          price: a job must remove abandoned objects
      test: ["a crash at any step leaves no reference to a missing object, and the job removes the orphan"]
      summary: A row records each object that is being stored or deleted, so that a job can finish or remove it.
      page: staged-upload
      table: objects
      covers: *partial-work
      problem:
        - >-
          $subject writes $objects and $rows, which share no transaction. A crash can leave an object that nothing refers
          to, or a row without its object.
      premise:
        - if: unstated
          say: "These steps assume that the operation creates an object. If it deletes one, set `update: delete` on that write."
      build:
        - checklist: message-duplicated
          if: adds
          say: >-
            Insert a row into $table under the client's request ID, so that a repeated request finds it and adds nothing.
            Give the object a new key that contains the row's ID, so that nothing overwrites it.
        - if: adds
          say: >-
            Store the object. If a client supplies the bytes, let it upload them with a signed URL that is valid for
            $signed, and then check their size and checksum.
        - if: adds
          say: In one transaction, mark the row complete if it is still open, and write $rows. Only from then on may other rows refer to the object.
        - if: adds
          say: >-
            A job takes the rows that have been open for $abandoned, long after any upload has ended. It marks each as
            abandoned, and then deletes its object.
        - if: deletes
          say: In one transaction, remove every reference to the object, and insert its key into $table.
        - if: deletes
          say: >-
            A job deletes the object, and then closes the row. It waits until no signed URL could store the object again,
            and repeats a failed delete.
      rules:
        - if: [adds, copied]
          say: >-
            A row can reach another region before its object does, and outlast it if the first region is lost. Read a missing
            object from the region that stored it, or store it in both before you complete the row.
        - *events
      decide:
        - {if: adds, say: "Whether to delete an object that is replaced."}
        - {if: deletes, say: "Whether anything else can still refer to the object, and how soon it must be gone."}

- topic: objects-in-two-regions
  for: operation
  stage: outlines
  when:
    - known(operation.must_outlive_region) && operation.must_outlive_region && operation.written_stores.exists(s, s.role == 'blob')
    - "operation.written_stores.all(s, s.role == 'blob' ? s.region_count > 1 && !s.commits_across_regions : s.commits_across_regions)"
  asks: What keeps the newest objects of {operation.name} from being lost with a region?
  options:
    two-region-upload:
      title: Store each object in two regions
      test: [every object that a row refers to is readable after the loss of either region]
      summary: The operation stores an object in two regions before it acknowledges it.
      page: staged-upload
      provides: [data_loss]
      covers: [ack-write-loss, quorum-lost-with-one-region, acknowledged-inside-one-region]
      build:
        - >-
          An object store copies to another region only later. Store each object of $objects in two regions yourself, before
          you respond or commit a row that refers to it.
      decide: ["Whether $subject fails or continues with one copy while a region is down."]
- topic: several-stores
  for: operation
  stage: outlines
  let:
    stores: operation.written_stores.filter(s, s.role == 'source-of-truth')
  when: size(stores) > 1 && size(operation.effect_calls) == 0
  asks: How does {operation.name} keep its stores in step?
  options:
    commit-then-apply:
      title: Commit in one store, then apply
      decisive:
        - harm: violation
          rules_out: a dual write
          do: commit $subject in one store, and then apply it to the others
          price: the stores disagree for a moment
      test: ["a crash after the first commit ends with all stores changed, or none"]
      summary: One store commits first, with a row from which a job completes the writes to the others.
      page: outbox
      table: progress
      covers: *partial-work
      problem: ["$subject writes to $stores, which share no transaction. A crash can leave one changed without the other."]
      build:
        - >-
          In one transaction in the first store, make its writes and insert a row into $table. Derive the row's ID from
          $identity.
        - checklist: message-duplicated
          say: Make the writes in each other store together with that ID, so that a repeat changes nothing.
        - >-
          Close the row. Every $interval, a job repeats the other stores' writes for the rows that have been open for $age.
        - {if: changes, say: "If another store rejects its writes, the job undoes those in the first store."}
        - {if: erases, say: "Never undo a delete. The job retries until every store has applied it."}
      rules: [Others can see the first store's change before the rest., *events]
      decide:
        - {if: changes, say: "Which of $stores commits first, and what undoes its writes. It should be the one that can reject the request."}
        - {if: erases, say: "The order of the deletes. Delete first what grants access, and last what frees a unique value."}

- topic: causal-delivery
  for: operation
  stage: outlines
  when:
    - known(operation.ordering_by) && operation.ordering_by == 'vector' && !operation.met
    - operation.needs.consistency.exists(m, m in ['causal', 'causal-plus'])
  asks: What shows the writes to {operation.name} in causal order, if the store does not?
  options:
    held-back-writes:
      title: Causal delivery in the application
      summary: The application hides a remote write until it has the writes that it depends on.
      provides: [consistency]
      covers: [consistency-not-met]
      premise: ["The store does not order remote writes, so the application holds each back until its causes have arrived."]

- topic: merges-in-the-application
  for: data
  stage: outlines
  when:
    - known(data.conflict) && data.conflict == 'merge' && size(data.invariants) == 0 && !data.only_appended
    - data.stores.exists(s, s.known_product && s.multi_writer && s.conflicts == 'last-writer-wins')
  asks: How is {data.name} merged in a store that keeps only the last write?
  options:
    separate-rows:
      title: Separate rows for each replica
      summary: No two replicas write the same row, and a read merges the rows.
      covers: [lww-lost-update, conflict-unresolved]
      build: ["The store keeps only the last write to a row, so give each region rows of its own. Merge the rows when you read."]

- topic: lost-callbacks
  for: operation
  stage: outlines
  when:
    - operation.is_write && system.services.exists(s, s.name in operation.called_by && known(s.external) && s.external)
    - "!system.operations.exists(o, known(o.polls.older_than) && o.calls.exists(c, c.name in operation.called_by))"
  asks: What happens if the webhook of {operation.name} is early, late or lost?
  options:
    reconcile:
      title: Reconcile the webhooks
      test: ["a webhook that is repeated, early or dropped leads to the same final state"]
      summary: A webhook can arrive twice, early, late or never.
      page: webhooks
      covers: [reconciliation, no-lost-message]
      build:
        - if: replaces
          say: >-
            A retry can arrive after a newer webhook. If one carries a row's new state, store the version or time that $sender
            gives it, and apply only a higher one, in every writer. If it carries an amount, apply each once, in any order.
        - {if: [replaces, asks], say: "If it gives none, fetch the current state from $sender, one fetch at a time for each row."}
        - if: transitions
          say: >-
            If the row is missing or not yet in the expected state, do not discard the webhook. Store it and
            apply it later, or have $sender send it again.
        - if: asks
          say: A webhook can be lost. Have a job ask $sender about whatever has waited too long, and apply the answer in the same way.
        - if: silent
          say: A webhook can be lost. Compare your records with those of $sender regularly, and alert on whatever has waited too long.
      decide:
        - if: transitions
          say: How long to wait, and what a webhook does if its row has moved on, such as after an expiry.
          detail: >-
            Add an operation for that case. Add another that asks $sender about old rows, with `polls.older_than` and a
            `lookup` step.
        - if: stateless
          say: How soon a lost webhook must be noticed.
          detail: Describe the comparison as an operation with `every`.

- topic: long-work
  for: operation
  stage: outlines
  when:
    - size(operation.consumes) > 0 && operation.is_short_form && size(operation.effect_calls) == 0
    - known(operation.duration) && operation.duration.exists(p, operation.duration[p] >= duration('10s'))
    - operation.writes.exists(d, size(d.transient) > 0)
  asks: What happens if a worker of {operation.name} crashes, stalls or keeps failing?
  options:
    claimed-job:
      title: Claim, work and finish
      test: [a worker that stalls beyond its lease cannot finish the job]
      summary: A worker claims the row with a lease and a token, and only that token can finish it.
      page: work-queue
      covers: [no-stuck-state, legal-transition]
      problem: ["$subject runs for long enough to be interrupted, repeated or canceled."]
      build:
        - checklist: clocks-drift
          say: >-
            Claim the row of $tracked with one conditional write, if it is waiting or its lease has expired. Set its
            working state, a lease of $lease and a new token, and count the attempt.
        - Work outside any transaction, and renew the lease. Store each output under a name that contains the token.
        - >-
          Finish with one write that requires the working state and the token, and then acknowledge the event. If no row matches,
          the job was canceled or taken over, so delete the output.
        - >-
          After the last attempt, move the row to a final state of failure. Have a job do the same for an expired lease whose event
          is gone.
      decide: ["Which states of $tracked mean working, done and failed, and how many attempts to make. Write that as `steps` of $subject."]

- topic: cold-misses
  for: service
  stage: outlines
  when: known(service.rate_limit) && service.overloads.exists(b, b.scenario == 'cold-cache')
  asks: What happens if the misses exceed the quota of {service.name}?
  options:
    bounded-misses:
      title: Bound the misses
      test: [an empty copy at peak load stays within the quota]
      summary: A miss that finds no quota is answered without a call.
      page: caching
      covers: [cold-cache-overloads-service]
      build: [{checklist: overload, say: "While the copy is cold, the misses exceed the quota of $subject. Answer the excess at once instead of queueing it."}]
      decide: ["Whether such a request gets an older copy or an error."]

- topic: periods
  for: operation
  stage: outlines
  when:
    - known(operation.every) && operation.is_short_form
    - any:
        - operation.writes.exists(d, size(d.derived_from) == 0 && known(d.class) && d.is_business_record)
        - size(operation.acts_at) > 0 && system.data.exists(m, known(m.class) && m.class == 'money' && operation.reads.exists(d, m.name in d.derived_from))
    - operation.reads.exists(d, size(d.derived_from) > 0 && d.writers.exists(o, size(o.consumes) > 0))
  asks: When is a period of {operation.name} complete?
  options:
    period-cutoff:
      title: Close each period at a cutoff
      decisive:
        - harm: violation
          rules_out: a plain read of the running total
          do: close each period of $subject at a cutoff
          price: late events count toward the next period
      test: [a late event changes no closed period]
      summary: The job waits until the totals have reached a cutoff, and later events count toward the next period.
      page: rollups
      problem: ["$subject reads $totals, which lags, and an event can arrive after its period has ended."]
      build:
        - Give each event the period that is open when it commits, and keep $totals for each period.
        - say: >-
            To close a period, open the next one, and wait until every transaction and event of the old one has been
            applied. Only then record its result, under a unique key of the entity and the period.
        - An event that arrives later keeps its own time, but counts toward the open period. Never change a closed one.
        - if: origins
          say: >-
            Compute each amount from the durable rows of $origins. $totals can lag or be set back by a failover, so it
            serves only estimates.
      decide: [How long to wait for late events before a period closes.]

- topic: waits
  for: operation
  stage: outlines
  when: size(operation.not_before) > 0 && !known(operation.polls)
  asks: What keeps {operation.name} from running too early?
  options:
    due-time-index:
      title: Store the due time
      test: [a run before the due time is rejected]
      summary: The earlier operation stores the time from which this one may run.
      page: due-time-index
      build:
        - In the transaction of $earlier, store a due time that is $wait ahead.
        - checklist: clocks-drift
          say: Test that time with the database's clock in the transaction of $subject, and mark it as used there.
        - >-
          If time alone starts $subject, index the unused due times, and have a job take the due ones with
          `FOR UPDATE SKIP LOCKED`.
      decide: ["Whether a client or the clock starts $subject. For the clock, give it `polls` with `state` and `due_within`."]

- topic: expiration
  for: data
  stage: outlines
  when:
    - known(data.expires_after) && !known(data.pruned) && !data.stores.all(s, s.role != 'source-of-truth')
    - "!data.writers.exists(o, known(o.polls.older_than) && o.polls.data == data.name)"
  asks: What ends an expired row of {data.name}?
  options:
    expiry-sweep:
      title: End the expired rows
      test: [an expired row is refused even while the job is stopped]
      summary: Every write tests the expiry time, and a job ends the rows that nobody uses.
      page: due-time-index
      covers: [no-stuck-state]
      premise:
        - if: states
          say: "This assumes that the expiry after $lifetime ends the rows in $states. If it deletes every row, set `pruned: true`."
      build:
        - Store the time at which a row expires, and index it for the rows that can still expire. No retry may move it.
        - Test that time in each write that relies on the row, because the job can be late.
        - Every $interval, a job ends the rows that are due, each only if it has not changed in the meantime.
      decide:
        - if: ambiguous
          say: >-
            Whether the expiry after $lifetime deletes every row, or ends a state such as a reservation. Set `pruned: true`,
            or name that state under `transient`.
        - >-
          What an expired row becomes, what it gives back, and whether it may expire while a call for it is open. Describe
          the job as an operation with `polls.older_than`.

- topic: disconnected-writes
  for: data
  stage: outlines
  when: >-
    system.data.exists(c, data.name in c.derived_from && c.stores.all(s, known(s.per)) &&
    c.writers.exists(o, o.can_be_called && known(o.requirements.on_partition) && o.requirements.on_partition == 'continue'))
  asks: What happens if {data.name} is changed in two places that cannot reach each other?
  options:
    offline-conflicts:
      title: Merge the offline changes
      test: [two locations that change the same row offline agree after they reconnect]
      summary: The server applies each change once, and never silently drops one that conflicts with another.
      page: crdt
      covers: [conflict-unresolved, invariant-not-mergeable, lww-lost-update]
      build:
        - {checklist: clocks-drift, if: appended, say: "Entries only accumulate, as a grow-only set. Each has the ID and the sequence number of its device or site, so no clock is needed."}
        - checklist: clocks-drift
          if: deltas
          say: >-
            Send each change as an amount with a unique ID, and never as a new total. The server applies each ID once. Amounts add
            up in any order, so they need no clock.
        - if: merged-set
          say: >-
            Use an observed-remove set with version vectors. Tag each addition with its location's ID and counter; a removal covers
            only the tags that it has seen.
        - if: merged-map
          say: >-
            Use an observed-remove map with a version vector for each field. If both sides changed a field, keep both values until a
            person chooses.
        - checklist: clocks-drift
          if: merged-counter
          say: Use a PN-counter. Each location counts its own additions and subtractions, and a merge keeps the larger counts, without a clock.
        - {checklist: clocks-drift, if: merged-sequence, say: "Use a library's sequence CRDT, whose logical clock orders the edits."}
        - {if: merged-graph, say: "Use a tree CRDT that applies moves in the order of their Lamport timestamps, and skips one that would form a cycle."}
        - if: merged-register
          say: Use a multi-value register with version vectors. If both sides changed a row, keep both values until a person chooses.
        - checklist: clocks-drift
          if: latest
          say: >-
            Use a last-writer-wins register for each field, with a hybrid logical clock that every download advances, and the
            location's ID to break ties. The server refuses a timestamp far in its future.
        - {if: rejected, say: "Send the version that each change is based on. The server rejects an outdated one, and the location shows that to its user."}
        - {if: resolved, say: "Detect concurrent changes with version vectors, and pass both to your merge function."}
        - {if: unmerged, say: "Detect concurrent changes with version vectors, and keep both until a rule combines them."}
      rules:
        - checklist: [clocks-drift, data-loss]
          if: latest
          say: An edit beats every edit that it has seen. Between concurrent offline edits, clock skew still decides, and one is lost silently.
        - if: escrow
          say: A location spends only its own share of $subject. To move a share, the sender subtracts it before the receiver adds it. Do not reassign the share of a lost location until you know what it has spent.
        - if: bounded
          say: >-
            No location can test the bound of $subject alone, so the server tests it when a change arrives.
        - if: contended
          say: >-
            No location can test the invariant of $subject alone. Show an offline change as provisional until the server has checked
            it, and undo it if the server refuses.
      decide:
        - if: latest
          say: "Whether that loss is acceptable. If not, set `conflict: merge`, and version vectors keep both values."
        - if: unmerged
          say: >-
            How two changes of one row combine: by merging, by a person's choice, or by refusing the second. Set `conflict` on
            $subject.
        - if: bounded
          say: "What happens to a change that exceeds the bound. Either undo it, or keep it and record the shortfall. To prevent it, give each location a share with `escrow: true`."
    owned-rows:
      title: One owner for each row
      test: [a write to a row at a location that does not own it is rejected]
      summary: Only the owner of a row writes it, and the other side keeps a read-only copy.
      page: local-copies
      excluded:
        - if: "!data.has_homes && (size(data.written_in) != 1 || known(data.conflict))"
          why: The rows have no owner.
      supported: [{if: "true", strength: strong, why: Changes from one writer cannot conflict.}]
      covers: [conflict-unresolved, lww-lost-update]
      build:
        - Store the owner in each row, and test it in the transaction of each write.
        - Apply the owner's changes to the copy in the order in which they were made. Do not validate or merge them again.
      rules: ["Hand a row over only while the link is up. The old owner stops writing before the new one starts."]
      decide: [Whether and when a row changes its owner.]
