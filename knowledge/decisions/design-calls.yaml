# Topics that only the designer decides: the limits of calls, and repeated requests. `man dsdesign-rules` describes the keys.

- topic: call-limits
  for: service
  stage: workers
  when: size(service.callers) > 0
  asks: How many calls to {service.name} can be in progress?
  options:
    limited-calls:
      title: Call limits
      decisive:
        - if: [urgent, bulk]
          harm: overload
          because: $bulk can take the whole quota of $subject, while $urgent must finish in $deadline.
          rules_out: one shared token bucket
          do: reserve a part of the $subject quota for $urgent
          price: $bulk takes longer
      test: [a callee that stops responding delays no other request]
      summary: The calls have their own pool, and stay within the callee's limits.
      rewrite: call-limits
      page: lanes
      build:
        - if: concurrent
          say: "Give the calls to $subject a pool of about $concurrent: $rate × an estimated mean of $mean, doubled so that a backlog drains."
          detail: A slow $subject then cannot block other work.
        - checklist: [retry-storm, metastable-failure, overload]
          if: quota
          say: Keep $callers below the quota of $quota at $subject, with a token bucket that all instances share.
        - if: [requests, background]
          say: Reserve the share of $requests, and give $background only the rest, so that a backlog cannot block requests.
        - checklist: [thundering-herd, overload]
          if: burst
          say: A burst of $burst from $bursting takes $drain at $share$workers.
        - checklist: [thundering-herd, overload]
          if: [burst, others]
          say: Run the burst on workers of its own, and let $others take the quota first.
        - checklist: overload
          if: cap
          say: >-
            $subject stands for $count destinations. Allow at most $cap calls in progress to each, and take work only for
            destinations with a free slot. Otherwise one slow or busy destination delays all the others.
        - if: each
          say: Keep the calls to each destination below $each.
        - checklist: [message-lost, message-duplicated]
          if: substitute
          say: >-
            Use $substitute only for work that $subject has rejected or never received, unless a duplicate is harmless.
            After a timeout, both could do the work. Store which provider has each call.
        - if: [urgent, bulk]
          say: Give $urgent a queue, workers and a share of that quota of its own, and $bulk only the rest.
        - if: copiers
          say: >-
            If $subject needs only the latest value, merge the pending changes of each row into one call of $copiers
            (coalescing). The results above do not count that saving.

- topic: call-timeouts
  for: operation
  stage: workers
  when: size(operation.calls) > 0
  asks: How long does {operation.name} wait for a call?
  options:
    call-timeout:
      title: Timeouts
      summary: Each call outlasts its callee's slowest response and the callee's own timeouts, within the latency target.
      rewrite: call-timeout
      build:
        - checklist: node-slow
          say: Time out calls to $callees after $timeout.
        - if: unknown
          detail: That is a usual default, because the spec gives no `latency` for $unknown.

- topic: repeated-requests
  for: operation
  stage: safeguards
  let:
    is_repeated: operation.needs.exactly_once || known(operation.repeated_by_users) && operation.repeated_by_users
    # `ordered-overwrites` gives such a write a version, which also rejects a duplicate.
    is_versioned:
      - known(operation.requirements.ordering) && operation.requirements.ordering == 'per-key' && size(operation.publishes) == 0
      - operation.writes.all(d, size(d.invariants) == 0 && !known(d.conflict) && !known(d.states))
      - size(operation.writes) == 1 && size(operation.reads) == 0 && known(operation.update) && operation.update == 'overwrite'
  when:
    - (operation.is_write || size(operation.publishes) > 0) && size(operation.effect_calls) == 0
    - size(operation.consumes) == 0 && !known(operation.polls) && !known(operation.idempotency_key)
    - "!(known(operation.idempotent) && operation.idempotent) && !('duplicate' in operation.tolerates)"
  asks: What detects a repeat of {operation.name}?
  options:
    no-key:
      title: No key
      summary: A repeat is rare or harmless.
    unasked-key:
      title: No key
      summary: The spec does not say whether clients repeat the request.
      supported:
        - if:
            - operation.can_be_called && known(operation.update) && operation.update in ['append', 'insert', 'increment', 'decrement']
            - "!system.operations.exists(o, operation.name in o.invokes)"
          strength: weak
          why: A repeat would add a second row or amount.
      confirm: ["A repeat of $subject may take effect twice. If that matters, set `repeated_by_users: true` on it."]
    event-key:
      title: Webhook deduplication
      summary: The sender's event ID is stored with the write.
      supported: [{if: size(operation.called_by) > 0, strength: strong, why: A sender repeats a webhook until it is acknowledged.}]
      edits: {idempotency_key: event-id}
      build: [{checklist: message-duplicated, say: "Verify the sender's signature, and store its event ID with the write, so that a repeat changes nothing."}]
    period-key:
      title: Idempotent job
      summary: Each run's effects are keyed by its period.
      supported:
        - if: known(operation.every) && !operation.is_large_batch && !(known(operation.update) && operation.update == 'delete')
          strength: strong
          why: A scheduler can start a run twice.
      edits: {idempotency_key: period}
      build:
        - checklist: message-duplicated
          say: >-
            Store the scheduled time of the run with each row that it changes or adds, in the same transaction, under a unique key of
            the record and that time. A second run then writes no record twice.
    chunk-key:
      title: Idempotent chunks
      summary: Each chunk's effects are keyed by its run and its position.
      supported: [{if: operation.is_large_batch, strength: strong, why: A scheduler can start a run twice.}]
      edits: {idempotency_key: run-and-chunk}
      build: [{checklist: message-duplicated, say: "Keep one checkpoint for each scheduled run, and advance it conditionally, so that a second instance repeats no chunk."}]
    request-key:
      title: Idempotency key
      summary: The client's request ID is stored with the write.
      supported:
        - if: is_repeated || known(operation.retries.attempts) && operation.retries.attempts > 1 && !is_versioned && !operation.retries_a_reading
          strength: moderate
          why: A client that gets no response sends the request again.
      edits: {idempotency_key: request-id}
      build:
        - checklist: message-duplicated
          say: >-
            Store the client's request ID with the write, under a unique key, and return the first result for a repeat. Delete an
            ID once no retry can bring it.
