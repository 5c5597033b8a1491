# Load: sums against planning figures, and what they do to the answers. Nothing here designs for load.

- subject: item
  traits:
    hot_rate:
      means: The writes and the locking reads per second of its busiest key.
      type: number
      is: "(item.write_rate + sum(item.readers.filter(o, size(o.writes) > 0 && item in o.state_reads && !(item in o.writes)).map(o, o.run_rate))) * (item.hottest_share > 0.0 ? item.hottest_share : item.count == 1.0 || item.count > 0.0 && !item.updates.all(w, w.appends || w.update == 'append') ? 1.0 / item.count : 0.0)"
    key_limit:
      means: The updates per second that one row can take. Each holds its lock for a commit, which takes 150 ms at an unknown distance.
      type: number
      is: >-
        !item.group.across_regions ? (item.group.fails_over ? system.row_rate / 2.0 : system.row_rate) :
        least([system.row_rate / 2.0, 1.0 / (item.group.hop == 0.0 ? 0.15 : item.writers.exists(o, o.remote) ? system.longest_trip : item.group.hop)])

- note: partitioning
  subject: item
  for: item.beyond_one_leader && !(item.authority in ['file', 'generated']) && !(item.large && item.authority == 'derived')
  figures: [write_rate, bytes]
  rank: 51
  step:
    - if: item.authority == 'leaderless'
      say: "**Spread {subject} over the nodes by consistent hashing.**"
    - if: size(item.keys + item.selectors) > 0
      say: "**Partition {subject} by {(item.keys + item.selectors)[0]}.**"
    - say: "**Partition {subject} by the key that its operations use.**"
    - if: item.appended && item.write_rate >= system.leader_rate && size(item.keys) == 0 && size(item.selectors) > 0
      also: If that key grows with time, prefix a hash bucket, or the newest partition takes every write.
    - if: item.write_rate >= system.leader_rate
      also: The writes reach {rate(item.write_rate)}, against a planning figure of {rate(system.leader_rate)} for one node.
    - if: item.bytes > system.leader_bytes
      also: The size reaches {volume(item.bytes)}, against a planning figure of {volume(system.leader_bytes)} for one node.
    - if: item.bytes > system.leader_bytes && item.assumed_average > 0.0
      also: That assumes an average load of {percent(item.assumed_average)} of the peak (`average_load`).
    - if: item.bytes == 0.0 && item.count >= 1e10
      also: There are {item.count} items.
  gap:
    - if: item.authority in ['leader', 'home', 'multi-leader'] && !item.writers.exists(o, o.spans_partitions)
      say: >-
        For {subject}, each answer holds within one partition. Give rows that commit together, including idempotency keys and
        outbox records, one partition key, or the commit needs two phases.
    - if: "'unique' in item.invariants"
      also: >-
        A unique constraint also holds only within one partition. If the unique value does not determine the partition, claim it first in a
        table that is partitioned by that value.
  admits: [load-above-capacity, load-far-above-capacity, load-above-planning-figure, node-bandwidth-exceeded]
  sources: [{cite: helland07}]

- note: other-storage-load
  subject: item
  for:
    any:
      - item.authority == 'generated' && item.beyond_one_leader
      - "!item.beyond_one_leader && item.authority != 'file' && item.bytes > system.leader_bytes"
      - "!item.beyond_one_leader && item.authority == 'derived' && item.writers.exists(o, o.run_rate == 0.0) && sum(item.sources.map(s, s.write_rate)) >= system.leader_rate"
  leaves: Sizing is needed for storing {subject}.
  admits: [load-above-capacity, load-far-above-capacity, load-above-planning-figure]

- note: understated-size
  subject: item
  for: item.is_understated
  leaves: The rates and the retention of {subject} add up to more than twice the stated size.
  admits: [understated-data-size]

- note: hot-key
  subject: item
  for: item.hot_rate > item.key_limit
  figures: [hot_rate]
  rank: 74
  lead:
    - if: "!item.appended"
      say: One key of {subject} takes {rate(item.hot_rate)}, which is too much for one row.
  step:
    - say: "**One key of {subject} takes {rate(item.hot_rate)},** against a planning figure of {rate(item.key_limit)}."
    - if: item.bounded && !item.exclusive
      also: Split its quantity and its limit into shares. If no single share suffices, lock several in a fixed order before rejecting.
    - if: "!item.bounded && item.counted"
      also: Add up increments before writing them, or spread them over several rows.
    - if: item.bounded && item.exclusive || !item.bounded && !item.counted
      also: Partitioning by that key does not help, so commit its writes in batches.
  admits: [hot-key-overloaded, hot-row-near-lock-limit, retries-overload-key, load-above-capacity, deadline-not-met, staleness-bound-not-met]
  sources: [{cite: escrow86}]

- note: lock-throughput
  subject: lock
  for: lock.is_declared && lock.purpose != 'leader-election' && sum(lock.operations.map(o, o.run_rate * o.duration)) > 1.0
  step: >-
    **Take {subject} for each key, not globally.** The stated rates and durations mean
    {sum(lock.operations.map(o, o.run_rate * o.duration))} holders at once.
  sources: [{cite: littles-law}]

- subject: operation
  traits:
    fed_rate:
      means: Its runs per second; for a consumer of events that nothing is stated to publish, the changes to its sources.
      type: number
      is: >-
        operation.run_rate > 0.0 || operation.trigger != 'message' ? operation.run_rate :
        sum(merged(operation.writes.map(i, i.sources)).map(s, s.write_rate))

- subject: service
  traits:
    demand:
      means: The calls per second that it gets; on average if its quota is daily.
      type: number
      is: >-
        service.quota == 0.0 ? 0.0 : sum(service.operations.map(o, max_of([o.rate, o.run_rate]) * max_of([1.0, o.fan_out]) *
        (o.average_share > 0.0 && (service.has_daily_quota || o.background) ? o.average_share : 1.0)))

- note: quota-pacing
  subject: call
  for: call.queued && call.service.quota > 0.0 && call.service.destinations == 0.0
  step: "**Pace all calls to {call.service} together,** retries included, at {rate(call.service.quota)}. A throttled call is not a rejection."
  sources: [{cite: rfc6585}]

- note: quota-at-peak
  subject: service
  for:
    - service.quota > 0.0 && service.demand <= service.quota * max_of([1.0, service.destinations])
    - >-
      sum(service.operations.map(o, max_of([o.rate, o.fed_rate, o.trigger == 'schedule' && o.fan_out > 1.0 ? 1.0 : 0.0]) * max_of([1.0, o.fan_out]))) > service.quota * max_of([1.0, service.destinations])
  gap: At the peak, the calls to {subject} exceed its quota of {rate(service.quota)}, so they must wait, and can miss a deadline.
  admits: [rate-limit-exceeded, deadline-missed, backlog-without-deadline]

- note: quota-exceeded
  subject: service
  for: service.demand > service.quota * max_of([1.0, service.destinations])
  figures: [demand, quota]
  gives_up: [availability, deadline]
  rank: 87
  lead: The calls to {subject} exceed its quota.
  conflict: >-
    **The quota of {subject}.** It allows {rate(service.quota * max_of([1.0, service.destinations]))}, and gets {rate(service.demand)} from {service.operations}. Batch or reuse
    calls, or get the quota raised. A queue absorbs only a short peak.
  admits: [rate-limit-exceeded, cold-cache-overloads-service]

- subject: operation
  traits:
    run_time:
      means: The time of one run, stated or from its callees' latencies.
      type: number
      is: "operation.duration > 0.0 ? operation.duration : sum(operation.calls.map(c, c.service.latency))"
    due_at_once:
      means: The items that fall due together, here or in a producer.
      type: number
      is: >-
        operation.burst > 0.0 ? operation.burst :
        max_of([operation.trigger == 'schedule' ? operation.fan_out : 0.0] +
        operation.producers.filter(p, p.burst > 0.0 || p.trigger == 'schedule').map(p, max_of([1.0, p.burst]) * max_of([1.0, p.fan_out])))

- note: burst-against-quota
  subject: call
  for: call.service.quota > 0.0 && call.service.destinations == 0.0 && call.operation.due_at_once / call.service.quota > call.operation.deadline
  gives_up: [deadline]
  rank: 87
  lead: "{subject} cannot finish in {time(call.operation.deadline)} within the quota of {call.service}."
  conflict: >-
    **Deadline against quota.** {call.operation.due_at_once} calls to {call.service} at {rate(call.service.quota)} take
    {time(call.operation.due_at_once / call.service.quota)}, and the deadline of {subject} is {time(call.operation.deadline)}. More workers do not help:
    batch the calls, raise the quota, or extend the deadline.

- note: overlapping-runs
  subject: operation
  for: operation.period > 0.0 && operation.run_time > operation.period
  rank: 70
  gap: A run of {subject} takes {time(operation.run_time)}, so it cannot start every {time(operation.period)}. Split the work, or run it less often.
  admits: [run-outlasts-its-time-limit]

- note: run-against-deadline
  subject: operation
  for: operation.duration > operation.deadline
  gives_up: [deadline]
  rank: 80
  conflict: "**Deadline of {subject}.** One run takes {time(operation.duration)}, and {time(operation.deadline)} is allowed. Split the work, or extend the deadline."

- subject: operation
  traits:
    serial_share:
      means: The largest share of its events that one worker must process in order.
      type: number
      is: "operation.ordering == 'total' ? 1.0 : max_of(merged([operation.items] + operation.producers.map(p, p.items) + operation.writes.map(i, i.sources)).map(i, i.hottest_share))"
    message_rate:
      means: The events and the queued calls that it sends per second.
      type: number
      is: >-
        operation.rate * max_of([1.0, operation.fan_out]) * double(size(operation.events) +
        size(operation.calls.filter(c, c.purpose in ['delivery', 'command'])) + (operation.responds_early ? 1 : 0) + size(operation.other_writes) +
        (size(operation.events) == 0 && system.items.exists(i, i.sources.exists(s, s in operation.writes) && i.writers.exists(o, o.trigger == 'message')) ? 1 : 0))
    read_rate:
      means: The rows that it reads per second.
      type: number
      is: operation.run_rate * max_of([1.0, operation.rows_read])

- note: read-load
  subject: operation
  for: size(operation.reads) > 0 && (size(operation.writes) == 0 && operation.rate >= 5000.0 || operation.read_rate >= 1e5)
  figures: [read_rate]
  leaves: Sizing is needed for {subject} ({rate(operation.read_rate)} of rows read).
  admits: [load-above-capacity, load-far-above-capacity, load-above-planning-figure]

- note: search-load
  subject: operation
  for: operation.searches
  leaves: The search in {subject} needs an index, and its sizing.
  admits: [load-above-capacity, load-far-above-capacity, load-above-planning-figure]

- note: ordered-load
  subject: operation
  for:
    - operation.trigger == 'message'
    - operation.fed_rate * operation.run_time * operation.serial_share > 1.0
  gives_up: [deadline]
  rank: 80
  conflict: >-
    **Order against load in {subject}.** {rate(operation.fed_rate * operation.serial_share)} of events must be processed one at a time, and
    each takes {time(operation.run_time)}, so the backlog grows. Use a finer key, or process them in batches.
  admits: [consumer-falls-behind]

- note: fan-out-load
  subject: operation
  for:
    - operation.trigger == 'message' && operation.rows_read > 1.0 && operation.read_rate >= system.leader_rate
    - operation.writes.exists(i, i.authority == 'derived' && i.write_rate < operation.read_rate)
  step: >-
    **Partition {operation.writes} if {subject} must write once for each row read.** That is {rate(operation.run_rate)} ×
    {operation.rows_read} = {rate(operation.read_rate)} of writes, and more for the largest keys.
  admits: [load-above-capacity, load-far-above-capacity, load-above-planning-figure]

- note: message-fan-out
  subject: operation
  for:
    - operation.trigger == 'message' && size(operation.calls) == 0 && size(operation.events) == 0
    - operation.rate * operation.fan_out >= system.leader_rate && operation.writes.exists(i, !i.beyond_one_leader)
  step: >-
    **Partition {operation.writes}.** The fan-out of {subject} is {rate(operation.rate)} × {operation.fan_out} =
    {rate(operation.rate * operation.fan_out)} of writes.
  admits: [load-above-capacity, load-far-above-capacity, load-above-planning-figure]

- note: event-load
  subject: operation
  for: operation.message_rate > 0.0 && sum(system.operations.map(o, o.message_rate)) >= system.leader_rate
  leaves: The messages of {subject} need a partitioned log, for {rate(sum(system.operations.map(o, o.message_rate)))} in all.
  admits: [load-above-capacity, load-far-above-capacity, load-above-planning-figure]

- note: push-load
  subject: operation
  for: operation.pushes > 0.0 && operation.rate * operation.pushes >= 1e4
  leaves: "Fan-out needs a design for {subject}: {rate(operation.rate)} × {operation.pushes} clients is {rate(operation.rate * operation.pushes)} of deliveries."

- note: burst-load
  subject: operation
  for: operation.due_at_once >= 1000.0
  leaves:
    - if: finite(operation.deadline)
      say: >-
        Finishing {operation.due_at_once} items of {subject} in {time(operation.deadline)} takes
        {rate(operation.due_at_once / operation.deadline)}.
    - say: Sizing is needed for bursts of {operation.due_at_once} in {subject}.
  admits: [backlog-without-deadline, deadline-missed]

- note: worker-load
  subject: operation
  for: operation.background && operation.run_rate * operation.duration >= 50.0
  leaves: Sizing is needed for {operation.run_rate * operation.duration} concurrent runs of {subject}.
