product: cloud-tasks
name: Google Cloud Tasks
kind: managed queue that dispatches HTTP requests
family: queue
managed: only
platform: gcp
recommend: false
failover_takes: managed
capabilities:
  leader: {has: false, sources: [{cite: cloud-tasks-api}]}
  row_locks: {has: false, sources: [{cite: cloud-tasks-api}]}
  unique_constraints: {has: false, sources: [{cite: cloud-tasks-api}]}
  transactions: {sources: [{cite: cloud-tasks-api}]}
  outbox: {has: false, sources: [{cite: cloud-tasks-api}]}
  redelivery: {has: true, called: the queue's `RetryConfig`, sources: [{cite: cloud-tasks-api}]}
settings:
  dispatch_deadline:
    meaning: How long an HTTP handler has to respond before the attempt fails; at most 30 minutes.
    default: "600s"
    type: time
    sources: [{cite: cloud-tasks}]
  max_dispatches_per_second:
    meaning: The rate at which one queue dispatches tasks; at most 500.
    default: "500"
    type: count
    sources: [{cite: cloud-tasks}]
  max_concurrent_dispatches:
    meaning: How many tasks of one queue can be in progress; at most 5,000.
    default: ""
    type: count
    sources: [{cite: cloud-tasks}]
tuning: [min_backoff, max_backoff, max_doublings]
limits:
  dispatch_rate:
    - value: "{store.settings['max_dispatches_per_second']}"
      note: "`max_dispatches_per_second`"
      sources: [{cite: cloud-tasks}]
  concurrent_dispatches:
    - when: store.settings['max_concurrent_dispatches'].matches('^[1-9][0-9]*$')
      value: "{store.settings['max_concurrent_dispatches']}"
      note: "`max_concurrent_dispatches`"
      sources: [{cite: cloud-tasks}]
  longest_lock:
    - {value: 30m, note: the longest `dispatch_deadline` of an HTTP task, sources: [{cite: cloud-tasks-api}]}
profiles:
  - set: {reads: eventual, writes: eventual, redelivers_each: "true", deletes_handled: "true", drops_failing: "true",
      redelivers_after: "{with_unit(store.settings['dispatch_deadline'], 's')}", keeps_for: 31d,
      isolation: none, transactions: "false",
      tokens: "false", compare_and_set: "false", clock_bound: "false", byzantine: "false"}
    why: A task is retried until its handler succeeds. It is deleted when its attempts are used up, or after 31 days.
    sources: [{cite: cloud-tasks}, {cite: cloud-tasks-quotas}]
  - set: {spans_zones: "true"}
    why: A queue is a regional resource, which the provider runs in several zones.
    sources: [{cite: cloud-tasks-api}, {cite: gcp-outages}]
