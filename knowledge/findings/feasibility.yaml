# Requirements that this topology, or any topology, cannot meet, and requirements that conflict with each other.
# Each rule says what would have to be relaxed.

- id: latency-below-round-trips
  title: "Infeasible latency SLO: network round trips alone exceed it"
  category: latency-below-rtt-floor
  cause: service-far-from-clients
  severity: high
  for: operation
  let:
    target: operation.requirements.latency[operation.latency_percentile]
    far_logs: >-
      distinct(operation.publishes.filter(p, operation.client_regions.exists(r, !(r in p.to.regions))).map(p,
      p.to.name))
    far_regions: operation.client_regions.filter(r, !(r in operation.service.regions))
  when:
    - operation.floor > duration('0s')
    # Do not ask for a latency SLO when distances are short.
    - known(operation.requirements.latency) || operation.floor >= duration('100ms')
    - operation.floor > target
  message: >-
    {operation.name} must respond within {target} ({operation.latency_percentile}), but for its farthest clients, the
    network round trips alone take {operation.floor}.
  why:
    - say: >-
        This figure counts only the distance from {names(operation.client_regions)} to the service, and from there to
        the leader, replicas and services that must respond first.
    - if: operation.home_region != ''
      also: The leader is in {operation.home_region}.
    - if: size(far_logs) > 0
      also: The event must be acknowledged by {names(far_logs)}.
    - also: Faster machines do not reduce this delay, and it affects every request, not just the slowest 1%.
  instead:
    - if:
        - operation.is_write
        - known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue'
      say: >-
        Serve {operation.name} in the client's region, from a local service instance and replica. Reconcile with the
        other replicas afterward, if the invariants allow it.
      edit:
        - if: >-
            size(operation.service.regions) > 0 && size(far_regions) > 0 && !topology.regions.exists(r, r.name in
            far_regions && known(r.kind))
          say: "services.{operation.service.name}.runs_in: [{operation.service.runs_in}, {far_regions}]"
      decision: whether to serve distant clients locally or to relax their SLO
      record: ".requirements.latency.{operation.latency_percentile}: {times(operation.floor, 2.0)}"
    - if: operation.is_write
      say: >-
        Give each item or customer a home region near its users. Alternatively, accept the write on a service instance
        and replica in the client's region, and reconcile afterward if the invariants allow it.
    - if: size(far_logs) > 0
      say: >-
        Have distant clients publish to a log in their own region, and replicate the events from there. Alternatively,
        move the clients and the components they use into one region.
    - if: &needs_latest known(operation.requires_latest) && operation.requires_latest
      say: &leader_nearby >-
        Move the leader of each item to the region of the clients that use it. A nearby replica is not enough, because
        {operation.name} needs the latest value.
    - say: >-
        Serve distant clients from a nearby replica, through a nearby service. Alternatively, give each item or customer
        a home region near its users.
    - also: Otherwise, the SLO for distant clients must be above {operation.floor}.
  decision: whether to serve distant clients locally or to relax their SLO
  record: ".requirements.latency.{operation.latency_percentile}: {times(operation.floor, 2.0)}"
  points: [operation.requirements.latency]
  sources: [{cite: abadi12}, {cite: aw94}, {cite: bailis13}]
  examples:
    caught:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 76ms}]}
        services: {app: {runs_in: [us/a]}}
        stores: {db: {product: custom, replicas: [us/a], guarantees: {reads: linearizable, writes: linearizable, replication: none}}}
        data: {cart: {store: db, class: other}}
        operations: {add: {service: app, writes: [cart], from: [eu], requirements: {latency: {p99: 50ms}}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}, ap: {zones: [a]}}, links: [{between: [us, eu], rtt: 76ms}, {between: [us, ap], rtt: 160ms}, {between: [eu, ap], rtt: 180ms}]}
        services: {app: {runs_in: [us/a]}}
        stores: {db: {product: custom, replicas: [us/a, eu/a, ap/a], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {row: {store: db, class: other}}
        operations: {put: {service: app, writes: [row], from: [us], requirements: {latency: {p99: 40ms}}}}
    allowed:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 76ms}]}
        services: {app: {runs_in: [us/a]}}
        stores: {db: {product: custom, replicas: [us/a], guarantees: {reads: linearizable, writes: linearizable, replication: none}}}
        data: {cart: {store: db, class: other}}
        operations: {add: {service: app, writes: [cart], from: [eu], requirements: {latency: {p99: 200ms}}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 76ms}]}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: custom, replicas: [us/a, eu/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {page: {store: db, class: other}}
        operations: {view: {service: app, reads: [page], reads_from: nearest, from: [us, eu], requirements: {latency: {p99: 50ms}}}}

- id: callee-slower-than-the-target
  cause: waits-for-callee
  title: "Slow dependency: a call takes longer than the latency SLO"
  category: latency-below-rtt-floor
  severity: high
  for: operation
  let:
    target: operation.requirements.latency['p99']
    slow_calls: operation.tail_calls.filter(s, known(s.latency) && 'p99' in s.latency && s.latency['p99'] > target)
    slowest_call: slow_calls.filter(s, slow_calls.all(t, t.latency['p99'] <= s.latency['p99']))[0]
    call_times: operation.tail_calls.filter(s, known(s.latency) && 'p99' in s.latency).map(s, milliseconds(s.latency['p99']))
  when:
    - operation.awaited
    - operation.tail_calls.exists(s, 'p99' in s.latency && s.latency['p99'] > target)
    # The estimate knows whether the operation goes on without a call that has timed out.
    - "!known(operation.call_timeout) || !known(operation.latency_p99) || 'latency' in operation.gaps"
  unless:
    - known(operation.timeout) && operation.timeout <= target
    - known(operation.fallback) && operation.fallback
  message: >-
    {operation.name} must respond within {target} (p99), but it waits for {slowest_call.name}, whose p99 latency is
    {slowest_call.latency['p99']}.
  why: >-
    The operation cannot respond until the call returns, no matter how fast everything else is. A shorter timeout turns
    slow responses into unknown outcomes, not into fast responses.
  instead:
    - if: size(operation.reads) > 0 && size(operation.acts_at) == 0
      say: >-
        Wait at most {times(target, 0.5)} for {names(slow_calls)}, then continue without the response (set `timeout` and
        `fallback`). If {operation.name} cannot do without it, relax the SLO to well above {slowest_call.latency['p99']}.
    - say: >-
        Persist the {operation.name} request, return `pending`, make the call asynchronously, and provide a way to query
        the outcome. Alternatively, relax the {operation.name} SLO to well above {slowest_call.latency['p99']}.
  conflict:
    title: "{operation.name} cannot be faster than a service that it waits for"
    between: [operation.requirements.latency, operation.calls]
    relaxations:
      - if:
          - size(operation.acts_at) > 0 || operation.is_write
          - operation.writes.exists(d, known(d.class) && d.class in ['money', 'inventory'])
        to: Respond with `pending`, and make the call in the background.
        favours: latency
        how: >-
          Persist the {operation.name} request, return `pending`, call {slowest_call.name} from a worker, and let the client
          query the outcome.
        gives: []
        cost: Clients must handle a pending response.
        decision: how a client learns the outcome of a pending request
        record: .steps
        pattern: reserve-and-settle
      - if:
          - size(operation.acts_at) > 0 || operation.writes.exists(d, !d.stores.exists(s, s.in_process))
          - none: operation.writes.exists(d, known(d.class) && d.class in ['money', 'inventory'])
        to: Respond with `pending`, and make the call in the background.
        favours: latency
        how: >-
          Persist the {operation.name} request, return `pending`, call {slowest_call.name} from a worker, and let the client
          query the outcome.
        gives: []
        cost: Clients must handle a pending response.
        decision: how a client learns the outcome of a pending request
        record: .steps
        pattern: send-after-commit
      - to: Relax the SLO to well above {slowest_call.latency['p99']}.
        favours: simplicity
        gives: [latency]
        edit: ".requirements.latency.p99: {times(duration('1ms'), 2.0 * sum(call_times))}"
      - if: size(operation.acts_at) == 0
        to: Wait at most {times(target, 0.5)}, and continue without the response if it is optional (`call_timeout`, `fallback`).
        favours: latency
        gives: []
        cost: Some responses are partial.
        decision: what {operation.name} returns without {slowest_call.name}
        record: ".call_timeout: {times(target, 0.5)}; .fallback: a partial response"
  points: [operation.requirements.latency]
  sources: [{cite: dean13}, {cite: helland07}]
  examples:
    caught:
      - services: {bank: {external: true, latency: {p50: 200ms, p99: 3s}}}
        operations: {pay: {calls: [bank], requirements: {latency: {p99: 500ms}}}}
      - services: {shop: {}, stock: {latency: {p99: 400ms}}, rates: {latency: {p99: 50ms}}}
        operations: {show: {service: shop, calls: [rates, stock], timeout: 1s, requirements: {latency: {p99: 300ms}}}}
      - services: {maps: {external: true, latency: {p50: 400ms, p99: 2s}}}
        operations: {locate: {steps: [{do: ask, calls: maps, hit_ratio: 80%}], requirements: {latency: {p99: 200ms}}}}
    allowed:
      - services: {bank: {external: true, latency: {p50: 200ms, p99: 3s}}}
        operations: {pay: {calls: [bank], requirements: {latency: {p99: 4s}}}}
      # If the operation times out early enough, `gives-up-before-callee-answers` reports the cost.
      - services: {bank: {external: true, latency: {p50: 200ms, p99: 3s}}}
        operations: {pay: {calls: [bank], timeout: 400ms, requirements: {latency: {p99: 500ms}}}}
      - services: {stock: {latency: {p99: 400ms}}}
        operations: {show: {calls: [stock], fallback: the last known stock, requirements: {latency: {p99: 300ms}}}}
      - stores: {log: {product: kafka, role: broker}}
        services: {bank: {external: true, latency: {p50: 200ms, p99: 3s}}}
        operations: {pay: {calls: [bank], consumes: {Asked: {from: log}}, requirements: {latency: {p99: 500ms}}}}
      - services: {maps: {external: true, latency: {p50: 400ms, p99: 2s}}}
        operations: {locate: {steps: [{do: ask, calls: maps, hit_ratio: 99.9%}], requirements: {latency: {p99: 200ms}}}}

- id: blocks-further-apart-than-the-target
  title: "Infeasible latency SLO: the block interval exceeds it"
  category: latency-below-rtt-floor
  severity: high
  for: operation
  let:
    target: operation.requirements.latency[operation.latency_percentile]
    slow_chains: operation.written_stores.filter(s, s.block_interval > target)
  when: operation.written_stores.exists(s, s.block_interval > duration('0s') && s.block_interval > target)
  message: >-
    {operation.name} must respond within {target} ({operation.latency_percentile}), but {names(slow_chains)} waits
    {slow_chains[0].block_interval} after each block before starting the next. At least {int(100.0 - 100.0 *
    seconds(target) / seconds(slow_chains[0].block_interval))}% of requests miss the SLO.
  why: >-
    A transaction that just misses a block waits for the next one, however close together the validators are. Voting
    starts only after that wait.
  instead: >-
    Reduce the delay after each block (`timeout_commit`) to roughly the round-trip time to the slowest validator. Use
    the same value on every validator. Then measure how many votes still arrive in time. While a validator is down,
    every round in which it is the proposer still waits for the full `timeout_propose`. Alternatively, return `accepted`
    immediately, and notify the client when {operation.name} is final.
  edit:
    - if: slow_chains.all(s, 'timeout_commit' in s.settings) && system.largest_rtt > duration('0s')
      say: "stores.{slow_chains}.settings.timeout_commit: {system.largest_rtt}"
  test: the shortest block interval at which the votes arrive in time
  record:
    - if: slow_chains.all(s, 'timeout_commit' in s.settings)
      say: "stores.{slow_chains}.settings.timeout_commit: {times(target, 0.25)}"
    - say: stores.{slow_chains}.settings
  points: [operation.requirements.latency, operation.written_stores]
  sources: [{cite: comet}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c, d]}}}
        stores: {ledger: {product: cometbft, replicas: [r/a, r/b, r/c, r/d]}}
        data: {entry: {store: ledger}}
        operations: {settle: {writes: [entry], requirements: {latency: {p99: 800ms}}}}
      - topology: {regions: {r: {zones: [a, b, c, d]}}}
        stores: {ledger: {product: cometbft, settings: {timeout_commit: 5s}, replicas: [r/a, r/b, r/c, r/d]}}
        data: {entry: {store: ledger}}
        operations: {settle: {writes: [entry], requirements: {latency: {p99: 4s}}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c, d]}}}
        stores: {ledger: {product: cometbft, settings: {timeout_commit: 100ms}, replicas: [r/a, r/b, r/c, r/d]}}
        data: {entry: {store: ledger}}
        operations: {settle: {writes: [entry], requirements: {latency: {p99: 800ms}}}}
      - topology: {regions: {r: {zones: [a, b, c, d]}}}
        stores: {ledger: {product: cometbft, replicas: [r/a, r/b, r/c, r/d]}}
        data: {entry: {store: ledger}}
        operations: {look: {reads: [entry], requirements: {latency: {p99: 100ms}}}}

- id: failover-far-from-the-service
  title: "Cross-region latency: failover moves the leader too far away"
  category: latency-below-rtt-floor
  severity: medium
  for: operation
  let:
    target: operation.requirements.latency[operation.latency_percentile]
    accesses: operation.steps.filter(t, size(t.reads) + size(t.writes) > 0)
    leaving_stores: operation.stores.filter(s, known(s.may_leave_its_region) && s.may_leave_its_region)
    round_trips: max_of([1.0, double(size(accesses))])
    service_regions: operation.service.regions
    links_out: topology.links.filter(l, l.between.exists(a, a in service_regions))
    asks_the_leader: operation.is_write || operation.reads_from == 'leader'
  when:
    - asks_the_leader
    - >-
      operation.stores.exists(s, s.may_leave_its_region && links_out.exists(l, l.between.exists(b, b in
      s.regions && !(b in service_regions)) && times(l.rtt, round_trips) > target))
  message: >-
    {names(leaving_stores)} can fail over to another region automatically. {operation.name} stays in
    {names(service_regions)} and can then no longer respond within {target}.
  why:
    - if: size(accesses) > 1
      say: "{operation.name} makes {size(accesses)} sequential round trips to the leader."
    - say: "{operation.name} needs a round trip to the leader."
    - also: That is negligible near the leader, but across regions it exceeds the entire latency budget.
  instead:
    - if: >-
        leaving_stores.exists(s, s.operations.exists(o, o.must_survive_region && o.requirements.recovery_time <
        duration('10m')))
      say: >-
        Run {operation.service.name} in every region that can host the leader of {names(leaving_stores)}. Manual promotion
        would be too slow for your `recovery_time`.
      edit: >-
        services.{operation.service.name}.runs_in: [{operation.service.runs_in}, {topology.regions.filter(r, !(r.name in
        service_regions) && leaving_stores.exists(s, r.name in s.regions))}]
    - say: >-
        Restrict automatic failover of {names(leaving_stores)} to its own region, and have operators move the store and the
        service to another region together. Alternatively, run the service in every region that can host the leader, or
        combine the accesses into one.
      edit: "stores.{leaving_stores}.failover.cross_region: false"
  points: [operation.steps, operation.requirements.latency]
  sources: [{cite: bailis13}, {cite: sre16}]
  examples:
    caught:
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 60ms}]}
        services: {app: {runs_in: [east/a]}}
        stores: {db: {product: custom, replicas: [east/a, east/a, west/a], failover: {mode: automatic, cross_region: true}, guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {x: {store: db, class: content}}
        operations:
          page:
            service: app
            from: [east]
            reads_from: leader
            steps: [{do: a, reads: [x]}, {do: b, reads: [x]}, {do: c, reads: [x]}, {do: d, reads: [x]}]
            requirements: {latency: {p99: 200ms}}
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 60ms}]}
        services: {app: {runs_in: [east/a]}}
        stores: {db: {product: custom, replicas: [east/a, west/a], failover: {mode: automatic, cross_region: true}, guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {x: {store: db, class: content}}
        operations: {save: {service: app, from: [east], writes: [x], requirements: {latency: {p99: 50ms}}}}
    allowed:
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 60ms}]}
        services: {app: {runs_in: [east/a]}}
        stores: {db: {product: custom, replicas: [east/a, east/a, west/a], failover: {mode: automatic, cross_region: false}, guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {x: {store: db, class: content}}
        operations: {save: {service: app, from: [east], writes: [x], requirements: {latency: {p99: 50ms}}}}
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 60ms}]}
        services: {app: {runs_in: [east/a, west/a]}}
        stores: {db: {product: custom, replicas: [east/a, west/a], failover: {mode: automatic, cross_region: true}, guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {x: {store: db, class: content}}
        operations: {save: {service: app, from: [east], writes: [x], requirements: {latency: {p99: 80ms}}}}
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 60ms}]}
        services: {app: {runs_in: [east/a]}}
        stores: {db: {product: custom, replicas: [east/a, west/a], failover: {mode: automatic, cross_region: true}, guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {x: {store: db, class: content}}
        operations: {save: {service: app, from: [east], writes: [x], requirements: {latency: {p99: 200ms}}}}

- id: more-available-than-its-region
  title: "Infeasible availability SLO: it depends on a less available region"
  category: availability-infeasible
  severity: high
  for: operation
  threatens: [availability]
  let:
    target: operation.requirements.availability
  when:
    - known(target)
    # Below 99.99%, do not ask for the region's availability.
    - >-
      operation.needed_regions.exists(r, (known(r.availability) || target >= 0.9999) && r.availability < target)
  message: >-
    {operation.name} must be available {percent(target)} of the time. It depends on a region that is available only
    {percent(min_of(operation.needed_regions.filter(r, known(r.availability)).map(r, r.availability)))} of the time.
  why: >-
    When a region is down, so is everything in it, including all its zones and replicas. Nothing can be more available
    than its dependencies.
  instead: >-
    Run {operation.name} in a second region as well, with its own replica of the data, and practice the failover.
    Alternatively, agree on an SLO below the region's availability, leaving a margin for the service's own downtime.
  points: [operation.requirements.availability]
  sources: [{cite: sre16}, {cite: awsstatic}]
  conflict:
    title: "{operation.name} cannot be more available than its only region"
    between: [operation.requirements.availability]
    relaxations:
      - to: Run {operation.name} in a second region, with its own replica of the data, and practice the failover.
        favours: availability
        cost: You run and pay for a second region.
        decision: which second region to use
        record:
          - if: known(operation.service)
            say: services.{operation.service.name}.runs_in; stores.{operation.stores}.replicas
          - say: stores.{operation.stores}.replicas
      - to: Agree on an SLO that one region can meet.
        favours: cost
        gives: [availability]
        decision: which availability to promise
        record: >-
          .requirements.availability: {percent(1.0 - 2.0 * sum(operation.needed_regions.filter(x,
          known(x.availability)).map(x, 1.0 - x.availability)))}
  examples:
    caught:
      - topology: {regions: {r1: {zones: [a, b, c], availability: 99.95%}}}
        stores: {db: {product: custom, replicas: [r1/a, r1/b, r1/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {event: {store: db, class: messages}}
        operations: {accept: {writes: [event], requirements: {availability: 99.99%}}}
      - topology: {regions: {r1: {zones: [a, b], availability: 99.9%}, r2: {zones: [a], availability: 99.9%}}}
        services: {api: {runs_in: [r1/a, r1/b]}}
        operations: {answer: {service: api, requirements: {availability: 99.95%}}}
    allowed:
      - topology: {regions: {r1: {zones: [a, b, c], availability: 99.99%}}}
        stores: {db: {product: custom, replicas: [r1/a, r1/b, r1/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {event: {store: db, class: messages}}
        operations: {accept: {writes: [event], requirements: {availability: 99.95%}}}
      - topology: {regions: {r1: {zones: [a], availability: 99.9%}, r2: {zones: [a], availability: 99.9%}, r3: {zones: [a], availability: 99.9%}}}
        services: {api: {runs_in: [r1/a, r2/a, r3/a]}}
        stores: {db: {product: custom, replicas: [r1/a, r2/a, r3/a], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {event: {store: db, class: messages}}
        operations: {accept: {service: api, writes: [event], requirements: {availability: 99.99%}}}

- id: more-available-than-its-callee
  cause: waits-for-callee
  title: "Infeasible availability SLO: a dependency is less available"
  category: availability-infeasible
  severity: high
  for: operation
  threatens: [availability]
  let:
    target: operation.requirements.availability
    weaker: operation.required_calls.filter(s, known(s.availability) && s.availability < target)
    weakest: weaker.filter(s, weaker.all(t, s.availability <= t.availability))[0]
  when:
    - known(target)
    # A message or a polled row can wait for the dependency to respond, and so can a daily job.
    - size(operation.consumes) == 0 && !known(operation.polls)
    - "!(known(operation.rate) && operation.rate < 0.02)"
    - operation.required_calls.exists(s, known(s.availability) && s.availability < target)
    # Only some requests make a cached call, which the estimate accounts for.
    - "!operation.steps.exists(s, known(s.hit_ratio) && s.calls.exists(c, c.name == weakest.name))"
  unless:
    - known(operation.retries_forever) && operation.retries_forever
  message: >-
    {operation.name} must succeed {percent(target)} of the time, but it depends on {weakest.name}, which is available
    only {percent(weakest.availability)} of the time.
  why: >-
    An operation that waits for a response fails when none arrives. Each additional dependency lowers its availability
    further.
  instead:
    - if: known(operation.requirements.on_partition) && operation.requirements.on_partition == 'refuse'
      say: >-
        Lower the SLO for {operation.name} below the combined availability of the services it calls. Alternatively, remove
        `on_partition: refuse`, and accept requests as "pending" while {weakest.name} is down.
    - if: known(operation.requirements.atomicity) && operation.requirements.atomicity == 'all-or-nothing'
      say: >-
        Record the {operation.name} request durably, return "pending", and complete it when {weakest.name} recovers.
    - say: >-
        If the result of {weakest.name} is optional, have {operation.name} continue without it when the call times out.
    - if: size(weaker) > 1
      also: >-
        While {operation.name} waits for {names(weaker)}, its availability is at most the product of their
        availabilities.
    - if: size(weaker) == 1
      also: While {operation.name} waits for that call, its availability is at most {percent(weakest.availability)}.
    - if: >-
        known(operation.requirements.on_partition) && operation.requirements.on_partition == 'refuse'
        && known(operation.availability_estimate)
      also: With all its dependencies, the estimate is {rough_percent(operation.availability_estimate)}.
  points: [operation.requirements.availability]
  sources: [{cite: sre16, at: "ch. 3"}, {cite: dean13}]
  conflict:
    title: "{operation.name} cannot be more available than a service that it waits for"
    between: [operation.requirements.availability]
    relaxations:
      - if:
          - size(operation.acts_at) > 0 || operation.is_write
          - "!(known(operation.requirements.on_partition) && operation.requirements.on_partition == 'refuse')"
          - operation.writes.exists(d, known(d.class) && d.class in ['money', 'inventory'])
        to: >-
          If a delay is acceptable, store the request durably and respond with `pending`. Complete it when {weakest.name}
          recovers.
        favours: availability
        gives: []
        cost: Clients must handle a pending response.
        decision: how a client learns the outcome of a pending request
        record: .steps
        pattern: reserve-and-settle
      - if:
          - size(operation.acts_at) > 0 || operation.writes.exists(d, !d.stores.exists(s, s.in_process))
          - "!(known(operation.requirements.on_partition) && operation.requirements.on_partition == 'refuse')"
          - none: operation.writes.exists(d, known(d.class) && d.class in ['money', 'inventory'])
        to: >-
          If a delay is acceptable, store the request durably and respond with `pending`. Complete it when {weakest.name}
          recovers.
        favours: availability
        gives: []
        cost: Clients must handle a pending response.
        decision: how a client learns the outcome of a pending request
        record: .steps
        pattern: send-after-commit
      - to: Agree on an SLO below the combined availability of {names(weaker)}.
        favours: cost
        gives: [availability]
        decision: which availability to promise
        record: >-
          .requirements.availability: {percent(1.0 - 2.0 * sum(operation.required_calls.filter(x,
          known(x.availability)).map(x, 1.0 - x.availability)))}
      - if: size(operation.acts_at) == 0
        to: Continue without {weakest.name}, if its result is optional (`fallback`).
        favours: availability
        gives: []
        cost: Some responses are partial.
        decision: what {operation.name} returns without {weakest.name}
        record: ".fallback: a partial response"
  examples:
    caught:
      - services: {api: {}, storage: {external: true, availability: 99.9%}}
        operations: {write: {service: api, calls: [storage], requirements: {availability: 99.99%}}}
      - services: {web: {}, rates: {external: true, availability: 99%}, mail: {availability: 99.5%}}
        operations: {quote: {service: web, calls: [rates, mail], requirements: {availability: 99.9%}}}
    allowed:
      - services: {api: {}, storage: {external: true, availability: 99.99%}}
        operations: {write: {service: api, calls: [storage], requirements: {availability: 99.9%}}}
      - services: {api: {}, storage: {external: true, availability: 99.9%}}
        operations: {read: {service: api, calls: [storage], fallback: the copy of yesterday, requirements: {availability: 99.99%}}}
      - stores: {log: {product: kafka, role: broker}}
        services: {api: {}, storage: {external: true, availability: 99.9%}}
        operations: {copy: {service: api, consumes: {Stored: {from: log}}, calls: [storage], requirements: {availability: 99.99%}}}
      - services: {api: {}, storage: {external: true, availability: 99.9%}}
        operations: {archive: {service: api, calls: [storage], rate: 1/d, requirements: {availability: 99.99%}}}

- id: estimate-below-the-target
  title: "Availability SLO at risk: the estimate is below the target"
  category: availability-infeasible
  severity: low
  for: operation
  threatens: [availability]
  let:
    target: operation.requirements.availability
    # Sites and links are reported elsewhere; these are single nodes and instances.
    single_nodes: operation.single_point_nodes
    estimate: operation.availability_estimate
  when:
    - known(target) && known(estimate)
    # No client waits for a consumer, whose events stay in their queue.
    - size(operation.consumes) == 0
    - 1.0 - estimate > 2.0 * (1.0 - target)
    - size(single_nodes) > 0
    - "!(known(operation.rate) && operation.rate < 0.02)"
    # people-too-slow-for-the-target and refusing-through-the-longest-cut explain these cases.
    - "!operation.crosses_regions"
    - "!(target >= 0.9999 && operation.stores.exists(s, known(s.fails_over_by_hand) && s.fails_over_by_hand))"
  message: >-
    The estimated availability of {operation.name} is {rough_percent(estimate)}, against an SLO of {percent(target)}. It
    is down during any outage of {names(single_nodes)}.
  why: >-
    The estimate uses typical figures for nodes, sites and failovers. The estimated downtime is more than twice what the
    SLO allows, a gap too large to be estimation error.
  instead:
    - say: >-
        Run {names(operation.single_point_components)} on enough nodes in different zones to tolerate the loss of one,
        or agree on a lower SLO.
    - if: operation.stores.exists(s, s.name in operation.single_point_components)
      also: >-
        A store also needs automatic failover.
    - if: operation.downtime_cause_kind == 'service' && known(operation.downtime_cause_assumed)
      also: >-
        The largest cause of downtime is {operation.downtime_cause}, whose availability is assumed to be
        {percent(operation.downtime_cause_assumed)}. Declare the real value.
    - if: operation.downtime_cause_kind in ['region', 'link', 'failover'] || operation.downtime_cause_kind == 'service' && !known(operation.downtime_cause_assumed)
      also: >-
        The largest cause of downtime is {operation.downtime_cause}, so address that too.
  decision: whether to add nodes or lower the SLO
  record: >-
    stores.{system.stores.filter(s, s.name in operation.single_point_components)}.replicas;
    services.{system.services.filter(s, s.name in operation.single_point_components)}.runs_in; .requirements.availability
  points: [operation.requirements.availability]
  sources: [{cite: sre16, at: "ch. 3"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        services: {app: {runs_in: [r/a, r/b], instances: 4}}
        stores: {db: {product: postgresql, replicas: [r/a]}}
        data: {order: {store: db, class: content}}
        operations: {show: {service: app, reads: [order], requirements: {availability: 99.95%}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        services: {app: {runs_in: [r/a], instances: 1}}
        operations: {show: {service: app, requirements: {availability: 99.95%}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        services: {app: {runs_in: [r/a, r/b], instances: 4}}
        stores: {db: {product: postgresql, replicas: [r/a]}}
        data: {order: {store: db, class: content}}
        operations: {show: {service: app, reads: [order], requirements: {availability: 99%}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        services: {app: {runs_in: [r/a], instances: 1}}
        operations: {show: {service: app}}

- id: slower-than-the-target
  title: "Latency SLO at risk: the estimate is above the target"
  category: latency-below-rtt-floor
  severity: low
  for: operation
  let:
    target: operation.requirements.latency['p99']
    estimate: operation.latency_p99
    waits_for_a_slow_call: >-
      operation.tail_calls.exists(s, known(s.latency) && 'p99' in s.latency && s.latency['p99'] > target)
  when:
    - operation.awaited || known(operation.rate) && operation.rate >= 1.0
    - size(operation.consumes) == 0
    - known(target) && known(estimate)
    - estimate > times(target, 2.0)
    - "!(known(operation.floor) && operation.floor > target) && !waits_for_a_slow_call"
  message: The estimated p99 latency of {operation.name} is {estimate}, but its SLO is {target}.
  why: >-
    The estimate sums the typical latencies of all the sequential calls that {operation.name} makes, and excludes
    queueing under load.
  instead:
    - if: operation.latency_cause != '' && operation.latency_cause_assumed
      say: >-
        Address the slowest part of {operation.name}, the wait for {operation.latency_cause}: its latency is assumed, so
        measure it and declare `latency`. If the estimate still misses the SLO, take it off the request path, move it
        closer or relax the SLO.
    - if: operation.latency_cause_kind == 'call'
      say: >-
        Address the slowest part of {operation.name}, the call to {operation.latency_cause}: make it asynchronous, or give
        it a deadline within the SLO and a fallback. Alternatively, relax the SLO.
    - if: operation.latency_cause_kind == 'store'
      say: >-
        Address the slowest part of {operation.name}, the wait for {operation.latency_cause}: make fewer or cheaper
        requests to it, or move it closer. Alternatively, relax the SLO.
    - if: operation.latency_cause_kind == 'network'
      say: >-
        Address the slowest part of {operation.name}, the round trip from its farthest clients: run the service closer to
        them. Alternatively, relax the SLO.
    - if: operation.latency_cause_assumed
      say: >-
        Address the slowest part of {operation.name}, its own processing: that time is assumed, so measure it and declare
        the service's `latency`.
    - say: >-
        Address the slowest part of {operation.name}, its own processing: shorten it, or move work off the request path.
        Alternatively, relax the SLO.
  decision: whether to speed up {operation.name} or relax its SLO
  record:
    - if: known(operation.requirements.latency['p99'])
      say: ".requirements.latency.p99: {int(seconds(estimate) * 120.0) * 10 + 10}ms"
    - say: .requirements.latency
  points: [operation.requirements.latency]
  sources: [{cite: dean13}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a]}}}
        services: {gateway: {runs_in: [r/a]}}
        stores: {plans: {product: mysql, replicas: [r/a]}}
        data: {plan: {store: plans, class: configuration}}
        operations: {check: {service: gateway, reads: [plan], rate: 30k/s, requirements: {latency: {p99: 1ms}}}}
      - topology: {regions: {r: {zones: [a]}}}
        services: {gateway: {runs_in: [r/a]}, rates: {external: true}}
        operations: {quote: {service: gateway, calls: [rates], rate: 10/s, requirements: {latency: {p99: 100ms}}}}
    allowed:
      - topology: {regions: {r: {zones: [a]}}}
        services: {gateway: {runs_in: [r/a]}}
        stores: {plans: {product: mysql, replicas: [r/a]}}
        data: {plan: {store: plans, class: configuration}}
        operations: {check: {service: gateway, reads: [plan], rate: 30k/s, requirements: {latency: {p99: 500ms}}}}
      - topology: {regions: {r: {zones: [a]}}}
        services: {gateway: {runs_in: [r/a]}}
        stores: {plans: {product: mysql, replicas: [r/a]}}
        data: {plan: {store: plans, class: configuration}}
        operations: {check: {service: gateway, reads: [plan], rate: 30k/s}}

- id: too-far-on-real-lines
  title: "WAN latency: the estimate exceeds the latency SLO"
  category: latency-below-rtt-floor
  severity: medium
  for: operation
  let:
    target: operation.requirements.latency[operation.latency_percentile]
  when:
    - known(operation.requirements.latency) && known(target) && known(operation.floor) && known(operation.latency_p99)
    - size(operation.consumes) == 0
    # Otherwise covered by latency-below-round-trips.
    - operation.floor <= target
    - operation.floor >= duration('20ms') && times(operation.floor, 2.0) > target
    - operation.latency_p99 > times(target, 1.25)
  message: >-
    {operation.name} must respond within {target}, but for its farthest clients the estimate is {operation.latency_p99}.
    The network round trips alone take at least {operation.floor}.
  why: Cables do not follow the shortest path, and every router adds delay. Faster machines do not help.
  instead:
    - if: operation.is_write
      say: Move the leader of each item to the region of the clients that write it, or make fewer round trips per request.
    - if: *needs_latest
      say: *leader_nearby
    - say: Serve distant clients of {operation.name} from a replica in their own region.
    - if: size(topology.links) == 0
      also: The round-trip time is an estimate, so first measure it, and declare it under `links`.
  decision: whether to serve distant clients locally or to relax their SLO
  record: ".requirements.latency.{operation.latency_percentile}: {times(operation.latency_p99, 1.25)}"
  points: [operation.requirements.latency]
  sources: [{cite: singla15}, {cite: cloudping}]
  examples:
    caught:
      - topology: {regions: {eu: {location: {lat: 50.1, lon: 8.7}}, far: {location: {lat: 1.3, lon: 103.8}}}}
        services: {api: {runs_in: [eu]}}
        stores: {db: {product: postgresql, replicas: [eu]}}
        data: {plan: {store: db}}
        operations: {ask: {service: api, from: [far], reads: [plan], requirements: {latency: {p99: 120ms}}}}
      - topology: {regions: {us: {location: {lat: 39.0, lon: -77.5}}, far: {location: {lat: 35.7, lon: 139.7}}}}
        services: {api: {runs_in: [us]}}
        stores: {db: {product: postgresql, replicas: [us]}}
        data: {plan: {store: db}}
        operations: {ask: {service: api, from: [far], reads: [plan], requirements: {latency: {p95: 115ms}}}}
    allowed:
      - topology: {regions: {eu: {location: {lat: 50.1, lon: 8.7}}, far: {location: {lat: 1.3, lon: 103.8}}}}
        services: {api: {runs_in: [eu]}}
        stores: {db: {product: postgresql, replicas: [eu]}}
        data: {plan: {store: db}}
        operations: {ask: {service: api, from: [far], reads: [plan], requirements: {latency: {p99: 400ms}}}}
      - topology: {regions: {eu: {}, far: {}}, links: [{between: [eu, far], rtt: 90ms}]}
        services: {api: {runs_in: [eu]}}
        stores: {db: {product: postgresql, replicas: [eu]}}
        data: {plan: {store: db}}
        operations: {ask: {service: api, from: [far], reads: [plan], requirements: {latency: {p99: 130ms}}}}

- id: people-too-slow-for-the-target
  title: "Infeasible availability SLO: manual failover is too slow for 99.99%"
  category: availability-infeasible
  severity: medium
  for: operation
  threatens: [availability]
  let:
    target: operation.requirements.availability
    stores_led_by_hand: operation.stores.filter(s, known(s.fails_over_by_hand) && s.fails_over_by_hand)
    stops_with_a_leader: stores_led_by_hand.exists(s, s.name in operation.single_point_leaders)
  when:
    - target >= 0.9999
    - any:
        - operation.written_stores.exists(s, s.fails_over_by_hand)
        - operation.reads_from == 'leader' && operation.stores.exists(s, s.fails_over_by_hand)
        - stops_with_a_leader
  message:
    - if: stores_led_by_hand.exists(s, known(s.failover.mode))
      say: >-
        {operation.name} must be available {percent(target)} of the time, but {names(stores_led_by_hand)}
        {pick(stores_led_by_hand, 'relies', 'rely')} on manual failover.
    - say: >-
        {operation.name} must be available {percent(target)} of the time, but failover is not specified for
        {names(stores_led_by_hand)}, and without it an operator must replace a failed leader manually.
  why: >-
    That SLO allows {(1.0 - target) * 43830.0} minutes of downtime per month. A single manual failover takes longer than
    that, including the time to page an operator and diagnose the problem.
  instead:
    - if: stores_led_by_hand.exists(s, s.is_service)
      say: Use automatic failover for {names(stores_led_by_hand)}, if the provider offers it for this topology.
      fact: whether the provider can fail over automatically
      record: "stores.{stores_led_by_hand}.failover.mode: automatic"
    - say: Fail over {names(stores_led_by_hand)} automatically by majority vote, and fence the old leader.
      edit:
        - if: stores_led_by_hand.all(s, s.nodes >= 3)
          say: >-
            stores.{stores_led_by_hand}.failover.mode: automatic; stores.{stores_led_by_hand.filter(s,
            !known(s.failover.fencing) || s.failover.fencing == 'none')}.failover.fencing: stonith
      decision: where the three nodes that vote on a failover run
      record: >-
        stores.{stores_led_by_hand}.failover.mode: automatic; stores.{stores_led_by_hand.filter(s,
        !known(s.failover.fencing) || s.failover.fencing == 'none')}.failover.fencing: stonith
      pattern: primary-backup
    - also: >-
        Alternatively, keep {operation.name} available without the leader, by reading from a replica or queueing
        requests, or lower the SLO to 99.9%.
  points: [operation.requirements.availability]
  sources: [{cite: sre16}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], failover: {mode: manual}, guarantees: {reads: linearizable, writes: linearizable, replication: sync}}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {availability: 99.99%}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], failover: {mode: none}, guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {order: {store: db, class: order}}
        operations: {show: {reads: [order], reads_from: leader, requirements: {availability: 99.995%}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
        data: {rule: {store: db, class: configuration}}
        operations: {check: {reads: [rule], requirements: {availability: 99.99%}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], failover: {mode: manual}, guarantees: {reads: linearizable, writes: linearizable, replication: sync}}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {availability: 99.9%}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], failover: {mode: manual}, guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {page: {store: db, class: content}}
        operations: {view: {reads: [page], reads_from: nearest, requirements: {availability: 99.99%}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {availability: 99.99%}}}

- id: refusing-through-the-longest-cut
  title: "Error budget exhaustion: one partition exceeds the annual budget"
  category: availability-infeasible
  severity: medium
  for: operation
  threatens: [availability]
  let:
    allowance: (1.0 - operation.requirements.availability) * 31557600.0
    links_to_deciders: >-
      topology.links.filter(l, l.regions.exists(d, d in operation.deciding_regions && l.regions.exists(r, r != d
      && r in operation.asking_regions && !topology.regions.exists(x, x.name == r && known(x.kind) && x.kind == 'device'))))
  when:
    - operation.crosses_regions
    - operation.needs.partition == 'refuse'
    - links_to_deciders.exists(l, seconds(l.outage) > allowance)
  message: >-
    {operation.name} rejects requests while it cannot reach the leader or a quorum. A single expected network partition
    lasts longer than the annual downtime that {percent(operation.requirements.availability)} allows.
  why: >-
    Clients on the far side of the partition cannot reach the leader or a quorum, and {operation.name} is not allowed to
    proceed without them. For those clients, the entire partition is downtime.
  instead:
    - say: >-
        Add a second network path between the regions, or give distant clients their own leader (a home region per
        item).
    - if: "!(known(operation.requirements.on_partition) && operation.requirements.on_partition == 'refuse')"
      also: You can also accept requests without coordination and confirm them later.
    - also: Otherwise, declare the availability that distant clients actually get.
  points: [operation.requirements.availability]
  sources: [{cite: gl02}, {cite: brewer12}]
  conflict:
    title: One partition exceeds the downtime that {operation.name} may have in a year
    between: [operation.requirements.availability, operation.requirements.on_partition]
    relaxations:
      - to: Add an independent network path between the regions.
        favours: availability
        cost: You pay for the second path.
        fact: the longest `outage` of both paths together
        record: topology.links
      - to: Lower the SLO for clients in other regions.
        favours: correctness
        gives: [availability]
        decision: which availability to promise
        record: .requirements.availability
      - to: Accept requests during a partition, and reconcile afterward.
        favours: availability
        stance: ap
        gives: [consistency, on_partition]
        decision: how to reconcile the requests that both sides accepted
        record: .requirements.on_partition; data.{operation.writes}.conflict
        pattern: crdt
  examples:
    caught:
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 2h}]}
        services: {app: {runs_in: [r1/a, r2/a]}}
        stores: {db: {product: custom, replicas: [r1/a, r1/a, r2/a], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {seat: {store: db, class: booking}}
        operations: {book: {service: app, writes: [seat], from: [r1, r2], requirements: {availability: 99.99%}}}
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 12h}]}
        services: {app: {runs_in: [r2/a]}}
        stores: {db: {product: custom, replicas: [r1/a], guarantees: {reads: linearizable, writes: linearizable, replication: none}}}
        data: {row: {store: db, class: content}}
        operations: {save: {service: app, writes: [row], from: [r2], requirements: {availability: 99.9%, on_partition: refuse}}}
    allowed:
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 43s}]}
        services: {app: {runs_in: [r1/a, r2/a]}}
        stores: {db: {product: custom, replicas: [r1/a, r1/a, r2/a], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {seat: {store: db, class: booking}}
        operations: {book: {service: app, writes: [seat], from: [r1, r2], requirements: {availability: 99.95%}}}
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 2h}]}
        services: {app: {runs_in: [r1/a]}}
        stores: {db: {product: custom, replicas: [r1/a], guarantees: {reads: linearizable, writes: linearizable, replication: none}}}
        data: {seat: {store: db, class: booking}}
        operations: {book: {service: app, writes: [seat], from: [r1], requirements: {availability: 99.99%}}}
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}, field: {zones: [a]}}, links: [{between: [r1, r2], rtt: 14ms, outage: 30m}, {between: [r1, field], rtt: 25ms, outage: 8h}]}
        services: {app: {runs_in: [r1/a]}}
        stores: {db: {product: custom, replicas: [r1/a], guarantees: {reads: linearizable, writes: linearizable, replication: none}}}
        data: {row: {store: db, class: content}}
        operations: {save: {service: app, writes: [row], from: [r1, r2], requirements: {availability: 99.95%, on_partition: refuse}}}

- id: latest-while-cut-off
  title: "CAP conflict: strong consistency and availability during a partition"
  category: requirements-conflict
  severity: high
  for: operation
  let:
    model: operation.requirements.consistency
    needs_the_latest: model in ['linearizable', 'strict-serializable', 'strong-snapshot-isolation']
    # A partitioned replica can provide these models for reads, which see a consistent but stale state.
    writes_in_one_order:
      - operation.is_write
      - >-
        model in ['sequential', 'serializable', 'strong-session-serializable', 'snapshot-isolation',
        'repeatable-read']
  when:
    - operation.must_go_on
    - operation.needs.coordination
    - any: [needs_the_latest, writes_in_one_order]
    - "!operation.is_safe_from_partitions"
  message: >-
    {operation.name} requires {model} consistency, and must stay available during a network partition between its
    replicas. No system can do both.
  why: >-
    A side that cannot reach the others cannot know which writes they accepted. If it responds anyway, the responses
    contradict each other. If it waits, it is unavailable. This is a theorem, not a product limitation.
  instead:
    - if: operation.is_write
      say: >-
        Reject {operation.name} requests on the isolated side of the partition. Reads there can continue if they are
        allowed to be stale and are marked as such.
    - say: Have {operation.name} return stale data on the isolated side of the partition, and report its age.
      remedy: age-told
    - also: >-
        Alternatively, use causal consistency with session guarantees, the strongest model that each side can provide
        independently.
  points: [operation.requirements.on_partition, operation.requirements.consistency]
  sources: [{cite: gl02, at: "theorem 1"}, {cite: hat, at: "table 3"}, {cite: gl12}]
  counterexample: cut-off-read
  conflict:
    title: "{operation.name} cannot be both consistent and available in a partition"
    between: [operation.requirements.consistency, operation.requirements.on_partition]
    relaxations:
      - to: "Reject requests on the side without a majority (CP, `on_partition: refuse`)."
        favours: correctness
        stance: cp
        gives: [on_partition]
        how: "Reject {operation.name} requests while the leader or quorum is unreachable, and set `on_partition: refuse`."
        cost: Clients on the other side get errors until the partition heals.
        edit: ".requirements.on_partition: refuse"
      - if: size(operation.bounded_writes) > 0
        to: Give each side a share of the limit in advance (escrow), and stay available within that share.
        favours: availability
        stance: ap
        gives: [consistency]
        cost: A side rejects requests when its share runs out, even if the other has some left.
        decision: how the sides divide the limit
        record: ".requirements.consistency: eventual; data.{operation.bounded_writes}.escrow: true"
        pattern: crdt-counters
      - if: size(operation.bounded_writes) > 0
        to: Give each item a home region, which alone stays available for it.
        favours: latency
        stance: cp
        gives: [on_partition]
        edit: ".requirements.on_partition: refuse; data.{operation.bounded_writes}.home: per-item"
      - if: "!operation.writes.exists(d, known(d.breaks_if_decided_apart) && d.breaks_if_decided_apart)"
        to: "Serve each side from its own replicas, with causal consistency (AP, `consistency: causal`)."
        favours: availability
        stance: ap
        gives: [consistency]
        how:
          - if: operation.is_write
            say: "Accept {operation.name} on each side, merge the changes afterward, and set `consistency: causal`."
          - say: "Have {operation.name} return stale data and its age on the isolated side, and set `consistency: causal`."
            remedy: age-told
        cost: The two sides give different answers during a partition.
        edit:
          - if: "!operation.is_write"
            say: ".requirements.consistency: causal"
        decision: how the changes of both sides merge without violating an invariant
        record: ".requirements.consistency: causal; data.{operation.writes}.conflict: merge"
        pattern: crdt
  examples:
    caught:
      - data: {row: {class: content}}
        operations: {update: {writes: [row], requirements: {consistency: linearizable, on_partition: continue}}}
      - data: {row: {class: content}}
        operations: {report: {reads: [row], requirements: {consistency: linearizable, on_partition: continue}}}
      - data: {row: {class: content}}
        operations: {update: {writes: [row], requirements: {consistency: snapshot-isolation, on_partition: continue}}}
      # Zones can be partitioned too.
      - topology: {regions: {r1: {zones: [a, b, c]}, r2: {zones: [a]}}}
        services: {app: {runs_in: [r1/a, r1/b, r1/c]}}
        stores: {db: {product: etcd, replicas: [r1/a, r1/b, r1/c]}}
        data: {row: {store: db, class: content}}
        operations: {update: {service: app, writes: [row], from: [r1], requirements: {consistency: linearizable, on_partition: continue}}}
    allowed:
      # A partitioned replica serves reads from its local state, which is consistent with the global order but stale.
      - data: {row: {class: content}}
        operations: {report: {reads: [row], requirements: {consistency: snapshot-isolation, on_partition: continue}}}
      - data: {row: {class: content}}
        operations: {update: {writes: [row], requirements: {consistency: linearizable, on_partition: refuse}}}
      - data: {row: {class: content}}
        operations: {update: {writes: [row], requirements: {consistency: causal, on_partition: continue}}}
      - data: {row: {class: content}}
        operations: {update: {writes: [row], requirements: {consistency: read-committed, on_partition: continue}}}
      - topology: {regions: {ship: {zones: [a]}, shore: {zones: [a]}}}
        services: {bridge: {runs_in: [ship/a]}}
        stores: {db: {product: postgresql, replicas: [ship/a]}}
        data: {log: {store: db, class: content}}
        operations: {note: {service: bridge, writes: [log], from: [ship], requirements: {consistency: linearizable, on_partition: continue}}}

- id: invariant-while-cut-off
  title: "CAP conflict: both sides of a partition can violate an invariant"
  category: requirements-conflict
  severity: medium
  for: operation
  let:
    contested: >-
      operation.writes.filter(d, !(d.invariants == ['non-negative'] && d.name in operation.incremented) &&
      !(d.invariants == ['upper-bound'] && d.name in operation.decremented) &&
      !(size(d.written_in) == 1 && d.written_in == operation.client_regions &&
      operation.writes.exists(x, size(x.written_in) > 1)))
    homed: operation.writes.filter(d, d.has_homes && intersects(d.invariants, ['unique', 'sequential-id']))
    at_risk: contested.filter(d, known(d.breaks_if_decided_apart) && d.breaks_if_decided_apart)
    apart: at_risk.filter(d, known(d.concurrent_writes) && d.concurrent_writes || d.stores.exists(s, known(s.per)))
    ownerless: apart.filter(d, d.has_limit || d.stores.exists(s, known(s.per) || !('serial_consistency' in s.settings)))
    local_stores: >-
      operation.written_stores.filter(s, s.data.exists(d, d in apart && !(d in ownerless)) && 'serial_consistency' in
      s.settings && s.settings['serial_consistency'] == 'LOCAL_SERIAL')
    unguarded: >-
      at_risk.map(d, d.writers.filter(o, known(o.guard) ? o.guard == 'none' : d in apart))
    # Rejecting requests is no option for a location that is meant to work offline.
    spends_offline: >-
      at_risk.all(d, size(d.stores) == 0 && d in operation.bounded_writes && !d.allows_only_one) &&
      topology.regions.exists(r, known(r.kind) && r.kind in ['device', 'site'] && r.name in operation.client_regions)
  when:
    - operation.must_go_on
    - operation.needs_agreement
    - contested.exists(d, d.breaks_if_decided_apart)
    - "!operation.is_safe_from_partitions"
  message:
    - say: >-
        {operation.name} must stay available during a network partition, but disconnected replicas must not update
        {names(operation.writes)} independently.
    - if: size(homed) > 0
      also: A home for each row of {names(homed)} is not enough, because two homes can issue the same value.
  why: >-
    Both sides of a partition can allocate the same name, the last unit or the same turn. Each allocation looks valid
    locally, but together they violate the invariant. No merge can decide whose commitment to revoke.
  instead:
    - if: size(operation.bounded_writes) > 0
      say: >-
        Give each side a share of the limit in advance (escrow), so that {operation.name} stays available within that
        share.
    - if: known(operation.needs.durability) && operation.needs.durability
      say: >-
        Reject {operation.name} requests when no majority is reachable, and set `on_partition: refuse` on the operation.
    - say: >-
        Assign each value to an owning side, derived from the value. {operation.name} then stays available on that side
        only.
    - also: Alternatively, accept requests provisionally, and confirm them when the partition heals.
  except: >-
    A rule that can be broken and repaired later (overbooking with an apology) is not an invariant. In that case, remove
    it.
  points: [operation.requirements.on_partition]
  sources: [{cite: bailis15, at: "table 2"}, {cite: balegas15}, {cite: brewer12}]
  conflict:
    title: "{operation.name} cannot keep an invariant on both sides of a partition"
    between: [operation.requirements.on_partition]
    explains: [invariant-not-mergeable, invariant-needs-one-decision, guard-of-one-copy-among-writers, invariant, no-lost-update]
    relaxations:
      - if: "!spends_offline"
        to: "Send all writes through one leader, and reject requests that cannot reach it (CP)."
        favours: correctness
        stance: cp
        gives: [on_partition]
        how: >-
          Have one leader or a majority quorum check each change to {names(at_risk)} as it is written. Reject
          {operation.name} requests while that is unreachable, and set `on_partition: refuse`.
        cost:
          - say: Clients that cannot reach the leader or a majority get errors until the partition heals.
          - if: apart.exists(d, d.stores.exists(s, s.region_count > 1))
            also: Requests also wait for round trips to another region.
        edit:
          - if: "!operation.written_stores.exists(s, s.accepts_every_write)"
            say: >-
              .requirements.on_partition: refuse; data.{ownerless}.home: per-item;
              stores.{local_stores}.settings.serial_consistency: SERIAL; operations.{unguarded}.guard: compare-and-set
        decision: which store with conditional writes holds {names(at_risk)}
        record: data.{at_risk}.store; .requirements.on_partition
      - if: operation.bounded_writes.exists(d, !(known(d.escrow) && d.escrow))
        to: "Divide the quantity among the regions in advance, so that each uses only its own share (escrow)."
        favours: availability
        stance: ap
        cost: A side rejects requests when its share runs out, even if others have some left.
        decision: how the sides divide the limit
        record: "data.{operation.bounded_writes}.escrow: true"
        pattern: crdt-counters
      - if: at_risk.all(d, d.invariants == ['unique'] && d.only_appended)
        to: >-
          If the system chooses the value, give each node a prefix that is never reused, or lease ranges of values to it in
          advance. That needs no check, so remove `unique` from the spec, and no requirement is relaxed.
        favours: availability
        stance: ap
        cost: Values are then unique without coordination, but users cannot choose them, and they are not in order.
        decision: whether the system chooses the value, in which case `unique` needs no check
        record: data.{at_risk}.invariants
      - if: spends_offline
        to: Accept every offline change, and record a shortfall if the total exceeds the bound.
        favours: simplicity
        stance: ap
        cost: The bound is no longer an invariant, and someone must resolve each shortfall.
        decision: who resolves a shortfall
        record: data.{at_risk}.invariants
      - if: homed.exists(d, 'unique' in d.invariants)
        to: Derive each row's home from its unique value, and declare `exactly-one` in place of `unique`.
        favours: availability
        stance: ap
        cost: Requests for the other side's values fail during a partition.
        decision: how a value determines its home
        record: data.{homed}.invariants
      - if: size(operation.bounded_writes) == 0 && size(homed) == 0
        to: "Give each item a home region, which keeps serving that item during a partition."
        favours: availability
        stance: ap
        cost:
          - say: Requests for the other side's values fail during a partition.
          - if: known(operation.must_outlive_region) && operation.must_outlive_region
            also: &lost_with_region What one side accepts alone is lost with its region, so this gives up `data_loss` too.
        decision: how a value determines its owner
        record:
          - if: at_risk.all(d, d.invariants == ['unique'])
            say: "data.{at_risk}.home; accepted_risks"
          - if: at_risk.exists(d, intersects(d.invariants, ['unique', 'sequential-id']))
            say: data.{at_risk}.home; data.{at_risk}.invariants
          - say: "data.{at_risk}.home: per-item"
      - to: Accept each request as `pending`, and confirm or reject it when the partition heals.
        favours: latency
        cost:
          - say: A pending request can be rejected later.
          - if: known(operation.must_outlive_region) && operation.must_outlive_region
            also: *lost_with_region
        stance: ap
        decision: how a client learns the outcome of a pending request
        record: .writes
        pattern: work-queue
  examples:
    caught:
      - data: {handle: {class: uniqueness, invariants: [unique]}}
        operations: {claim: {writes: [handle], requirements: {on_partition: continue}}}
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative]}}
        operations: {reserve: {reads: [stock], writes: [stock], requirements: {on_partition: continue}}}
      - topology: {regions: {shop: {zones: [a]}, centre: {zones: [a]}}}
        services: {till: {runs_in: [shop/a]}}
        stores: {head: {product: postgresql, replicas: [centre/a]}}
        data: {receipt: {store: head, invariants: [sequential-id]}}
        operations: {sell: {service: till, writes: [receipt], from: [shop], requirements: {on_partition: continue}}}
      - data: {handle: {class: uniqueness, invariants: [unique], home: per-item}}
        operations: {claim: {writes: handle, requirements: {on_partition: continue}}}
    allowed:
      - topology: {regions: {shop: {zones: [a]}, centre: {zones: [a]}}}
        services: {till: {runs_in: [shop/a]}}
        stores: {backroom: {product: postgresql, replicas: [shop/a]}}
        data: {receipt: {store: backroom, invariants: [sequential-id]}}
        operations: {sell: {service: till, writes: [receipt], from: [shop], requirements: {on_partition: continue}}}
      - data: {handle: {class: uniqueness, invariants: [unique]}}
        operations: {claim: {writes: [handle], requirements: {on_partition: refuse}}}
      - data: {handle: {class: uniqueness, invariants: [unique]}}
        operations: {look-up: {reads: [handle], requirements: {on_partition: continue}}}
      # Each side stays available for the items that it owns.
      - data: {seat: {class: booking, invariants: [exactly-one], home: per-item}}
        operations: {hold: {writes: [seat], requirements: {on_partition: continue}}}
      - data: {cart: {class: cart, type: set, conflict: merge}}
        operations: {add: {writes: [cart], requirements: {on_partition: continue}}}
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative], escrow: true}}
        operations: {change: {writes: stock, update: decrement, requirements: {on_partition: continue}}}
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative]}}
        operations: {change: {writes: stock, update: increment, requirements: {on_partition: continue}}}

- id: served-from-behind-the-cut
  title: "Unavailable during a partition: the service is in another region"
  category: availability-infeasible
  cause: service-far-from-clients
  severity: high
  for: operation
  let:
    far_regions: operation.client_regions.filter(r, !(r in operation.service.regions))
    stated_cuts: >-
      topology.links.filter(l, known(l.outage) && l.outage > duration('0s') && l.between.exists(r, r in
      far_regions) && l.between.exists(p, p in operation.service.regions))
  when:
    - operation.requirements.on_partition == 'continue'
    - "!operation.service.external"
    - size(operation.service.regions) > 0
    - size(far_regions) > 0
  unless:
    - known(operation.retries_forever) && operation.retries_forever
    - known(operation.fallback) && operation.fallback
  harm: During a network partition, users in {names(far_regions)} cannot use {operation.name}.
  message: >-
    {operation.name} must stay available, but {operation.service.name} runs only in
    {names(operation.service.regions)}. During a partition, clients in {names(far_regions)} cannot reach the service.
  why:
    - say: >-
        A request that cannot reach {operation.service.name} gets no response, no matter where the data is replicated.
        To stay available, the service must run on the client's side of the partition.
    - if: size(stated_cuts) > 0
      also: Expect partitions of up to {stated_cuts[0].outage}.
  instead: >-
    Deploy {operation.service.name} in {names(far_regions)} as well, with a local replica that can serve
    {operation.name}. Alternatively, if the response can wait, have clients queue each request on disk until it is
    acknowledged. Size the queue for the longest partition, and decide what to drop when it is full. After the partition,
    send the queued requests at a lower rate than new ones. Or state in the spec that requests from those clients are
    rejected.
  edit:
    - if: "!topology.regions.exists(r, r.name in far_regions && known(r.kind))"
      say: "services.{operation.service.name}.runs_in: [{operation.service.runs_in}, {far_regions}]"
  decision: what clients do while they cannot reach {operation.service.name}
  record:
    - if: operation.is_write
      say: ".fallback: requests are queued on disk"
    - say: ".fallback: the last response and its age"
  except: >-
    Not a problem if clients keep the requests they could not send. In that case, declare unlimited retries or set
    `fallback: true`.
  points: [operation.requirements.on_partition, operation.from]
  sources: [{cite: gl02}, {cite: helland09}]
  examples:
    caught:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a]}}
        operations: {add: {service: shop, from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {hall: {zones: [a]}, field: {zones: [a]}}, links: [{between: [field, hall], rtt: 100ms, outage: 6h}]}
        services: {gateway: {runs_in: [hall/a]}}
        operations: {report: {service: gateway, from: [field], requirements: {on_partition: continue}}}
    allowed:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        operations: {add: {service: shop, from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a]}}
        operations: {add: {service: shop, from: [us, eu], requirements: {on_partition: refuse}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a]}}
        operations: {add: {service: shop, from: [us], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, field: {zones: [a]}}}
        services: {gateway: {runs_in: [us/a]}}
        operations: {take: {service: gateway, from: [field], idempotent: true, retries: {attempts: unbounded, backoff: exponential}, requirements: {on_partition: continue}}}
      - topology: {regions: {hall: {zones: [a]}, field: {zones: [a]}}, links: [{between: [field, hall], rtt: 100ms, outage: 6h}]}
        services: {gateway: {runs_in: [hall/a]}}
        operations: {report: {service: gateway, from: [field], fallback: devices keep what was not acknowledged, requirements: {on_partition: continue}}}

- id: backlog-after-a-long-cut
  title: "Slow backlog recovery: draining takes longer than the partition"
  category: scaling-limit
  severity: medium
  for: operation
  let:
    far_regions: operation.client_regions.filter(r, !(r in operation.service.regions))
    cuts: >-
      topology.links.filter(l, known(l.outage) && l.outage >= duration('1h') && l.between.exists(r, r in far_regions) &&
      l.between.exists(p, p in operation.service.regions))
  when:
    - known(operation.retries.attempts) && operation.retries_without_end
    - known(operation.service.capacity.headroom) && operation.service.capacity.headroom > 0.0
    - known(operation.rate) && operation.rate >= 100.0
    - size(cuts) > 0 && operation.service.capacity.headroom < 0.5
  pressing: operation.service.capacity.headroom < 0.25
  harm: >-
    After a long network partition, data sent by {operation.name} can arrive hours late or be dropped by the senders.
  message: >-
    After a partition of {cuts[0].outage}, {operation.service.name} needs about {int(seconds(cuts[0].outage) * (1.0 /
    operation.service.capacity.headroom - 1.0) / 3600.0)} hours to catch up. Senders accumulate up to
    {int(operation.rate * seconds(cuts[0].outage))} requests, and the service has only
    {percent(operation.service.capacity.headroom)} headroom.
  why: >-
    The backlog drains only as fast as the spare capacity at peak load allows, and new requests queue behind it. Senders
    that run out of space drop buffered requests.
  instead: >-
    Order requests by the sender's sequence numbers, then send new requests first and add capacity to drain the backlog.
    Rate-limit the backlog, and give each sender disk space for {cuts[0].outage} of requests.
  decision: how much spare capacity to keep for the backlog
  record: "services.{operation.service.name}.capacity.headroom: 50%"
  points: [operation.retries]
  sources: [{cite: awsbacklog}]
  examples:
    caught:
      - topology: {regions: {ships: {}, port: {}}, links: [{between: [ships, port], rtt: 600ms, outage: 12h}]}
        services: {hub: {runs_in: [port], capacity: {headroom: 20%}}}
        operations: {report: {service: hub, from: [ships], rate: 500/s, retries: {attempts: unbounded, backoff: exponential}}}
      - topology: {regions: {mine: {}, city: {}}, links: [{between: [mine, city], rtt: 40ms, outage: 2h}]}
        services: {hub: {runs_in: [city], capacity: {headroom: 40%}}}
        operations: {report: {service: hub, from: [mine], rate: 2k/s, retries: {attempts: unbounded, backoff: exponential}}}
    allowed:
      - topology: {regions: {ships: {}, port: {}}, links: [{between: [ships, port], rtt: 600ms, outage: 12h}]}
        services: {hub: {runs_in: [port], capacity: {headroom: 80%}}}
        operations: {report: {service: hub, from: [ships], rate: 500/s, retries: {attempts: unbounded, backoff: exponential}}}
      - topology: {regions: {mine: {}, city: {}}, links: [{between: [mine, city], rtt: 40ms, outage: 1m}]}
        services: {hub: {runs_in: [city], capacity: {headroom: 20%}}}
        operations: {report: {service: hub, from: [mine], rate: 2k/s, retries: {attempts: unbounded, backoff: exponential}}}

- id: no-copy-behind-the-cut
  title: "Unavailable during a partition: the data has no local replica"
  category: availability-infeasible
  severity: high
  for: operation
  let:
    missing_data: operation.data_without_copy
    far_stores: distinct(missing_data.map(d, d.stores[0].name))
    cut_regions: operation.regions_without_copy
  when:
    - operation.must_go_on
    - size(cut_regions) > 0
    - "!(operation.is_write && operation.needs_agreement)"
  unless:
    - known(operation.fallback) && operation.fallback
    - operation.is_write && known(operation.retries_forever) && operation.retries_forever
  harm: During a network partition, users in {names(cut_regions)} cannot use {operation.name}.
  message: >-
    {operation.name} must stay available during a network partition, but there is no replica of {names(missing_data)} in
    {names(cut_regions)}. Clients there get no response while they cannot reach {names(far_stores)}.
  why:
    - say: >-
        A service near its clients can respond only with data that it can reach. Data with no replica on that side of
        the partition is not merely stale, but unavailable.
    - if: known(topology.longest_outage) && topology.longest_outage > duration('0s')
      also: Expect partitions of up to {topology.longest_outage}.
  instead:
    - if: missing_data.exists(d, operation.writes.exists(w, w.name == d.name))
      say: >-
        Add a replica of {names(missing_data)} in {names(cut_regions)} that accepts writes independently, with a
        conflict resolution rule. Alternatively, queue {operation.name} requests on disk at its service, and forward
        them when the partition heals.
    - say: >-
        Add a replica of {names(missing_data)} in {names(cut_regions)}, fed by its change stream, and serve local reads
        from it.
    - if: known(operation.requirements.staleness)
      also: >-
        No replica can meet `staleness` in a longer partition, so decide whether it then rejects reads or marks them as
        outdated.
    - also: >-
        Alternatively, declare a `fallback` that responds without this data, or state in the spec that requests from
        those clients are rejected.
  decision: whether to keep a replica in {names(cut_regions)} or to respond without the data
  record: stores.{far_stores}.replicas; .fallback
  points: [operation.requirements.on_partition, operation.from]
  sources: [{cite: gl02}, {cite: brewer12}]
  examples:
    caught:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], reads_from: nearest, from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 80ms, outage: 15m}]}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores:
          near: {product: cassandra, settings: {write_consistency: LOCAL_ONE}, replicas: [us/a, eu/a]}
          far: {product: custom, replicas: [us/a], guarantees: {reads: linearizable, writes: linearizable, replication: none}}
        data: {cart: {store: near, class: cart, type: set, conflict: merge}, offer: {store: far, class: content}}
        operations: {add: {service: shop, reads: [offer], writes: [cart], from: [us, eu], requirements: {on_partition: continue}}}
    allowed:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a, eu/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], reads_from: nearest, from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], reads_from: nearest, from: [us], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {hot: {product: redis, role: cache, per: region, replicas: [us/a, eu/a]}}
        data: {price: {store: hot, class: content}}
        operations: {show: {service: shop, reads: [price], from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], from: [us, eu], fallback: the price list of the day, requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a]}}
        stores: {db: {product: postgresql, replicas: [us/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], from: [us, eu], requirements: {on_partition: continue}}}

- id: fallback-serves-a-whole-region
  title: "Degraded during a partition: a whole region gets the fallback"
  category: availability-infeasible
  severity: low
  for: operation
  let:
    missing_data: operation.data_without_copy
    far_stores: distinct(missing_data.map(d, d.stores[0].name))
    cut_regions: operation.regions_without_copy
  when:
    - operation.must_go_on
    - operation.fallback
    - size(cut_regions) > 0
    - "!(operation.is_write && operation.needs_agreement)"
  harm: During a network partition, all users in {names(cut_regions)} get degraded responses from {operation.name}.
  message: >-
    There is no replica of {names(missing_data)} in {names(cut_regions)}. While {names(far_stores)} cannot be reached,
    every client there gets the {operation.name} fallback.
  why:
    - say: >-
        A fallback is designed for occasional failed requests. Here, it serves all of a region's requests for the
        duration of the partition.
    - if: known(topology.longest_outage) && topology.longest_outage > duration('0s')
      also: Expect partitions of up to {topology.longest_outage}.
  instead: >-
    Add a replica of {names(missing_data)} in {names(cut_regions)}, fed by its change stream. Alternatively, make sure
    that the fallback has the quality and capacity to serve all of these clients.
  decision: whether {names(cut_regions)} may depend on the fallback during a partition
  record: stores.{far_stores}.replicas
  points: [operation.fallback, operation.requirements.on_partition]
  sources: [{cite: brewer12}, {cite: sre16, at: "ch. 22"}]
  examples:
    caught:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], from: [us, eu], fallback: the price list of the day, requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 80ms, outage: 15m}]}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: mysql, replicas: [eu/a]}}
        data: {advice: {store: db, class: content}}
        operations: {advise: {service: shop, reads: [advice], from: [us], fallback: true, requirements: {on_partition: continue}}}
    allowed:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a, eu/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], reads_from: nearest, from: [us, eu], fallback: the price list of the day, requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        services: {shop: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a]}}
        data: {price: {store: db, class: content}}
        operations: {show: {service: shop, reads: [price], from: [us, eu], fallback: the price list of the day, requirements: {on_partition: refuse}}}

- id: refuses-where-it-must-go-on
  title: "Unavailable during a partition: the isolated side rejects requests"
  category: availability-infeasible
  severity: high
  for: operation
  let:
    spread_stores: operation.asked_stores.filter(s, s.region_count > 1)
    refused_regions: >-
      operation.client_regions.filter(r, (!known(operation.service) || r in operation.service.regions) &&
      r != operation.home_region && !(operation.is_write && operation.writes.all(d, r in d.written_in)))
    refuses: known(operation.cut_off) && operation.cut_off == 'refuses'
    decided_elsewhere:
      any:
        - operation.home_region != '' && size(spread_stores) > 0
        - >-
          operation.is_write && spread_stores.exists(s, s.largest_region_voters < s.majority &&
          s.minority_writes in ['refuse', 'block'])
        - >-
          !operation.is_write && spread_stores.exists(s, s.largest_region_voters < s.majority &&
          s.minority_reads == 'refuse')
    must_refuse:
      any:
        - operation.needs_agreement
        - operation.is_write && operation.needs.ordering == 'total'
        - >-
          operation.is_write && operation.needs.durability && known(operation.requirements.survive) &&
          operation.requirements.survive == 'region'
        - >-
          known(operation.requirements.staleness) && known(topology.longest_outage) && topology.longest_outage >
          operation.requirements.staleness
  when:
    - operation.must_go_on
    - refuses
    - decided_elsewhere
    - size(refused_regions) > 0
    - "!known(operation.service) || size(operation.regions_without_copy) == 0"
    - "!must_refuse"
  unless:
    - size(operation.consumes) > 0
    - known(operation.fallback) && operation.fallback
    - operation.is_write && known(operation.retries_forever) && operation.retries_forever
  harm: During a network partition, users in {names(refused_regions)} can be unable to use {operation.name}.
  message:
    - if: operation.home_region != ''
      say: >-
        {operation.name} must stay available during a network partition, but it needs the leader in
        {operation.home_region}. Requests from {names(refused_regions)} are rejected while the client's region is
        partitioned.
    - say: >-
        {operation.name} must stay available during a network partition, but it needs a majority of the replicas of
        {names(spread_stores)}. Requests from {names(refused_regions)} are rejected while the client's region is
        partitioned.
  why: >-
    {names(spread_stores)} {pick(spread_stores, 'has', 'have')} replicas on both sides of a partition, but only one side
    is allowed to serve requests. No requirement of {operation.name} calls for that restriction.
  instead:
    - if: operation.is_write
      say: >-
        Queue {operation.name} requests on disk at its service while they cannot be forwarded, and forward them when the
        partition heals. Alternatively, keep {names(operation.writes)} in a store where every region accepts writes,
        with a conflict resolution rule.
      decision: whether a request may take effect after the partition heals
      record: ".fallback: requests are queued on disk"
    - if: operation.reads_at_replicas && spread_stores.exists(s, known(s.minority_reads) && s.minority_reads == 'refuse')
      say: >-
        Cache the last good response on disk at the service that runs {operation.name}, and serve it with its age during
        a partition, because an isolated replica of {names(spread_stores)} stops responding. Alternatively, configure
        that replica to serve read-only requests, if it supports this.
      decision: whether a response may be as old as the partition
      record: ".fallback: the last response and its age"
    - say: >-
        Have {operation.name} read from the replica in its own region, at least while the others are unreachable, and
        show how stale the response is.
      edit:
        - if: "!spread_stores.exists(s, known(s.minority_reads) && s.minority_reads == 'refuse')"
          say: ".reads_from: nearest"
      decision: which read level lets an isolated replica respond
      record: .settings; .reads_from
    - also: Alternatively, state in the spec that requests from those clients are rejected.
  points: [operation.requirements.on_partition, operation.reads_from]
  sources: [{cite: gl02}, {cite: brewer12}]
  examples:
    caught:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}, ap: {zones: [a]}}}
        services: {app: {runs_in: [us/a, eu/a, ap/a]}}
        stores: {conf: {product: etcd, role: source-of-truth, replicas: [us/a, eu/a, ap/a]}}
        data: {theme: {store: conf, class: preferences}}
        operations: {choose: {service: app, writes: [theme], from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}}}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a, us/b, eu/a]}}
        data: {page: {store: db, class: content}}
        operations: {show: {service: app, reads: [page], reads_from: leader, from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: cassandra, settings: {replication_factor: 3, write_consistency: EACH_QUORUM}, replicas: [us/a, us/b, us/c, eu/a, eu/b, eu/c]}}
        data: {note: {store: db, class: content}}
        operations: {jot: {service: app, writes: [note], from: [us, eu], requirements: {on_partition: continue}}}
    allowed:
      - topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}}}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a, us/b, eu/a]}}
        data: {page: {store: db, class: content}}
        operations: {show: {service: app, reads: [page], reads_from: nearest, from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}}}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: postgresql, replicas: [us/a, us/b, eu/a]}}
        data: {page: {store: db, class: content}}
        operations: {show: {service: app, reads: [page], reads_from: leader, from: [us], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}, ap: {zones: [a]}}}
        services: {app: {runs_in: [us/a, eu/a, ap/a]}}
        stores: {conf: {product: etcd, role: source-of-truth, replicas: [us/a, eu/a, ap/a]}}
        data: {handle: {store: conf, class: uniqueness, invariants: [unique]}}
        operations: {claim: {service: app, writes: [handle], from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a, b, c]}}}
        services: {app: {runs_in: [us/a, us/b, us/c]}}
        stores: {conf: {product: etcd, role: source-of-truth, replicas: [us/a, us/b, us/c]}}
        data: {theme: {store: conf, class: preferences}}
        operations: {choose: {service: app, writes: [theme], from: [us], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores:
          db: {product: cassandra, settings: {replication_factor: 3, write_consistency: LOCAL_QUORUM}, replicas: [us/a, us/b, us/c, eu/a, eu/b, eu/c]}
          near: {product: redis, role: cache, per: region, replicas: [us/a, us/b, eu/a, eu/b]}
        data: {place: {store: db, class: telemetry}, free: {store: near, class: other}}
        operations: {report: {service: app, writes: [place, free], from: [us, eu], requirements: {on_partition: continue}}}
      - topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: cassandra, settings: {write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}, replicas: [us/a, us/b, us/c, eu/a, eu/b, eu/c]}}
        data: {page: {store: db, class: content}}
        operations: {show: {service: app, reads: [page], reads_from: quorum, from: [us, eu], requirements: {on_partition: continue}}}

- id: fresh-while-cut-off
  title: "CAP conflict: a partition can outlast the staleness bound"
  category: requirements-conflict
  severity: medium
  threatens: [staleness]
  for: operation
  let:
    max_age: operation.requirements.staleness
  when:
    - operation.must_go_on
    - size(operation.reads) > 0
    - operation.read_stores.exists(s, s.zone_count > 1)
    - topology.longest_outage > max_age
  message:
    - say: >-
        {operation.name} has a staleness bound of {max_age} and must stay available during a network partition, but a
        partition can last {topology.longest_outage}.
    - if: operation.reads.exists(d, known(d.class) && d.class == 'identity')
      also: If it continues, someone whose access was revoked keeps it for that long.
  why: >-
    After {max_age} without contact, a partitioned replica cannot know whether it is fresh enough. Either it must stop
    responding, or all writers must stop until it reconnects.
  instead: >-
    Apply the staleness bound of {operation.name} to normal operation, and specify what happens during a partition:
    either respond and show the data's age, or reject the request.
  points: [operation.requirements.staleness, operation.requirements.on_partition]
  sources: [{cite: hat, at: "§5.2"}, {cite: terry13}, {cite: gl02, at: "§4"}]
  conflict:
    title: A partition can outlast the staleness bound of {operation.name}
    between: [operation.requirements.staleness, operation.requirements.on_partition]
    explains: [staleness-bound-not-met]
    relaxations:
      - to: Reject {operation.name} requests once the replica is more than {max_age} stale.
        favours: correctness
        gives: [on_partition]
        stance: cp
        edit: ".requirements.on_partition: refuse"
      - to: Serve {operation.name} during a partition however stale the data is, and show its age.
        favours: availability
        gives: [staleness]
        stance: ap
        edit: ".requirements.staleness: any"
  examples:
    caught:
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 5m}]}
        stores: {db: {product: custom, replicas: [r1/a, r2/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {order: {store: db, class: order}}
        operations: {view: {reads: [order], reads_from: follower, requirements: {staleness: 30s, on_partition: continue}}}
      - topology: {regions: {r1: {zones: [a, b]}}, links: [{between: [r1/a, r1/b], rtt: 1ms, outage: 1m}]}
        stores: {db: {product: custom, replicas: [r1/a, r1/b], guarantees: {reads: eventual, writes: eventual, replication: async}}}
        data: {price: {store: db, class: content}}
        operations: {show: {reads: [price], requirements: {staleness: 5s, on_partition: continue}}}
    allowed:
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 5m}]}
        stores: {db: {product: custom, replicas: [r1/a, r2/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {order: {store: db, class: order}}
        operations: {view: {reads: [order], reads_from: follower, requirements: {staleness: any, on_partition: continue}}}
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 5m}]}
        stores: {db: {product: custom, replicas: [r1/a, r2/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {order: {store: db, class: order}}
        operations: {view: {reads: [order], reads_from: follower, requirements: {staleness: 30s, on_partition: refuse}}}
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}, links: [{between: [r1, r2], rtt: 60ms, outage: 20s}]}
        stores: {db: {product: custom, replicas: [r1/a, r2/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {order: {store: db, class: order}}
        operations: {view: {reads: [order], reads_from: follower, requirements: {staleness: 30s, on_partition: continue}}}

- id: region-loss-without-loss-too-fast
  title: "RPO and latency conflict: the second region is too far away"
  category: requirements-conflict
  severity: high
  failure: region
  for: operation
  let:
    target: operation.requirements.latency[operation.latency_percentile]
    may_lose_nothing: operation.requirements.data_loss == duration('0s')
  when:
    - operation.is_write
    - operation.needs.durability
    - may_lose_nothing
    - operation.requirements.survive == 'region'
    - known(operation.next_region) && operation.next_region > target
  message: >-
    {operation.name} must lose no data if a region is lost, and must respond within {target}. The nearest other region
    is {operation.next_region} away.
  why: >-
    To survive the loss of a region, a write must reach another region before it is acknowledged. That adds a round trip
    to the nearest other region to every write.
  instead: >-
    Relax the {operation.name} SLO to allow for the round trip, or place the second replica in a closer region.
    Alternatively, accept that losing a region loses in-flight writes, and set `data_loss` to about the replication lag.
  points: [operation.requirements.data_loss, operation.requirements.survive, operation.requirements.latency]
  sources: [{cite: abadi12}, {cite: spanner}]
  conflict:
    title: "{operation.name} cannot wait for a second region within its latency SLO"
    between: [operation.requirements.data_loss, operation.requirements.latency]
    relaxations:
      - to: Make {operation.name} wait for the other region, and relax its SLO.
        favours: durability
        gives: [latency]
        edit: ".requirements.latency.{operation.latency_percentile}: {target + times(system.largest_rtt, 3.0)}"
      - to: Replicate asynchronously, and accept losing the most recent writes if a region is lost.
        favours: latency
        gives: [data_loss]
        decision: how much recent data a region outage may lose
        record: ".requirements.data_loss: 1m"
      - to: Move the second replica to a region within {target}.
        favours: cost
        cost: Nearby regions share more disasters.
        decision: which nearby region to use
        record: topology.regions; stores.{operation.written_stores}.replicas
  examples:
    caught:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 76ms}]}
        data: {order: {class: order}}
        operations: {place: {writes: [order], requirements: {data_loss: none, survive: region, latency: {p99: 50ms}}}}
      - topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}, ap: {zones: [a]}}, links: [{between: [us/a, us/b], rtt: 1ms}, {between: [us, eu], rtt: 76ms}, {between: [us, ap], rtt: 160ms}]}
        data: {order: {class: order}}
        operations: {place: {writes: [order], requirements: {data_loss: none, survive: region, latency: {p99: 60ms}}}}
      - topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}, de: {zones: [a]}}, links: [{between: [eu, de], rtt: 12ms}, {between: [us, eu], rtt: 76ms}, {between: [us, de], rtt: 88ms}]}
        stores: {db: {product: postgresql, replicas: [us/a, us/b]}}
        data: {order: {store: db, class: order}}
        operations: {place: {writes: [order], requirements: {data_loss: none, survive: region, latency: {p99: 60ms}}}}
    allowed:
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 76ms}]}
        data: {order: {class: order}}
        operations: {place: {writes: [order], requirements: {data_loss: none, survive: region, latency: {p99: 200ms}}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 76ms}]}
        data: {order: {class: order}}
        operations: {place: {writes: [order], requirements: {data_loss: 10s, survive: region, latency: {p99: 50ms}}}}
      - topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}}, links: [{between: [us/a, us/b], rtt: 1ms}, {between: [us, eu], rtt: 76ms}]}
        data: {order: {class: order}}
        operations: {place: {writes: [order], requirements: {data_loss: none, survive: zone, latency: {p99: 50ms}}}}

- id: no-loss-while-cut-off
  title: "RPO and availability conflict: a partitioned region risks data loss"
  category: requirements-conflict
  severity: medium
  for: operation
  let:
    is_outlasted: >-
      known(operation.requirements.survive) && known(operation.requirements.data_loss) &&
      operation.requirements.survive == 'region' && operation.requirements.data_loss > duration('0s') &&
      topology.links.exists(l, known(l.outage) &&
      l.outage > operation.requirements.data_loss && size(distinct(l.regions)) > 1 && l.regions.all(r, r in operation.client_regions))
  when:
    - operation.is_write
    - operation.must_go_on
    - operation.needs.durability && operation.must_outlive_region || is_outlasted
  message:
    - if: operation.must_outlive_region
      say: >-
        {operation.name} must stay available in a partitioned region, and lose no data if that region is lost. No system
        can do both.
    - say: >-
        {operation.name} must stay available in a partition of up to {topology.longest_outage}, and lose at most
        {operation.requirements.data_loss} of data if the isolated region is lost. No system can do both.
  why: >-
    Writes that a region accepts during a partition exist nowhere else until the partition heals. If the region never
    recovers, those writes are lost even though they were acknowledged.
  instead: >-
    Either accept {operation.name} requests provisionally, and have the sender keep its copy until another region has
    one, or reject them while they cannot be replicated. Alternatively, declare how much data loss is acceptable if a
    region is partitioned and then lost.
  points: [operation.requirements.on_partition, operation.requirements.data_loss]
  sources: [{cite: gl02}, {cite: abadi12}]
  conflict:
    title: "{operation.name} cannot continue in an isolated region without risking its writes"
    between: [operation.requirements.data_loss, operation.requirements.on_partition]
    relaxations:
      - to: Reject {operation.name} requests in a region that has been isolated for {operation.requirements.data_loss}.
        if: is_outlasted
        favours: durability
        stance: cp
        gives: [on_partition]
        decision: whether a long partition may stop the writes
        record: .requirements.on_partition
      - to: Reject {operation.name} requests while no other region is reachable.
        if: "!is_outlasted"
        favours: durability
        stance: cp
        gives: [on_partition]
        edit: ".requirements.on_partition: refuse"
      - to: Accept that writes made during a partition are lost if the region is lost before it heals.
        favours: availability
        stance: ap
        gives: [data_loss]
        edit:
          - if: topology.longest_outage > duration('0s')
            say: ".requirements.data_loss: {topology.longest_outage}"
        decision: how much recent data a region outage may lose
        record: ".requirements.data_loss: 1h"
  examples:
    caught:
      - data: {cart: {class: cart}}
        operations: {add: {writes: [cart], requirements: {on_partition: continue, survive: region, data_loss: none}}}
      - requirements: {data_loss: none, survive: region}
        data: {note: {class: content}}
        operations: {save: {writes: [note], requirements: {on_partition: continue}}}
      - topology: {regions: [a, b], links: [{between: [a, b], rtt: 80ms, outage: 2h}]}
        data: {cart: {class: cart}}
        operations: {add: {from: [a, b], writes: [cart], requirements: {on_partition: continue, survive: region, data_loss: 1m}}}
    allowed:
      - data: {cart: {class: cart}}
        operations: {add: {writes: [cart], requirements: {on_partition: continue, survive: zone, data_loss: none}}}
      - data: {cart: {class: cart}}
        operations: {add: {writes: [cart], requirements: {on_partition: continue, survive: region, data_loss: 1m}}}

- id: total-order-while-cut-off
  title: "CAP conflict: total order and availability during a partition"
  category: requirements-conflict
  severity: high
  for: operation
  when:
    - operation.is_write
    - operation.must_go_on
    - operation.needs.ordering == 'total'
    - operation.requirements.ordering == 'total'
  message: >-
    {operation.name} requires a total order over its writes and must accept them on both sides of a network partition.
    No system can do both.
  why: >-
    Placing a write in a total order requires knowing every write before it. Two sides that cannot communicate can only
    maintain separate orders.
  instead: >-
    Keep the total order, and reject {operation.name} requests on the side without a majority. Alternatively, use
    per-key or causal order, which each side can maintain independently.
  points: [operation.requirements.ordering, operation.requirements.on_partition]
  sources: [{cite: gl02}, {cite: ct96}, {cite: mad11}]
  conflict:
    title: "{operation.name} cannot keep a total order on both sides of a partition"
    between: [operation.requirements.ordering, operation.requirements.on_partition]
    relaxations:
      - to: Reject {operation.name} requests on the side without a majority.
        favours: correctness
        stance: cp
        gives: [on_partition]
        edit: ".requirements.on_partition: refuse"
      - to: Require causal order instead of total order for {operation.name}.
        favours: availability
        gives: [ordering]
        edit: ".requirements.ordering: causal"
  examples:
    caught:
      - data: {entry: {class: audit-log, type: log}}
        operations: {append: {writes: [entry], requirements: {ordering: total, on_partition: continue}}}
      - requirements: {on_partition: continue}
        data: {command: {class: messages, type: log}}
        operations: {append: {writes: [command], requirements: {ordering: total}}}
    allowed:
      - data: {entry: {class: audit-log, type: log}}
        operations: {append: {writes: [entry], requirements: {ordering: total, on_partition: refuse}}}
      - data: {entry: {class: audit-log, type: log}}
        operations: {append: {writes: [entry], requirements: {ordering: causal, on_partition: continue}}}
      - data: {entry: {class: audit-log, type: log}}
        operations: {read: {reads: [entry], requirements: {ordering: total, on_partition: continue}}}

- id: fresher-than-light
  title: "PACELC conflict: staleness bound and latency SLO cannot both be met"
  category: requirements-conflict
  severity: medium
  for: operation
  let:
    home_region: operation.home_region
    max_age: operation.requirements.staleness
    target: operation.requirements.latency[operation.latency_percentile]
    links_to_home: >-
      topology.links.filter(l, home_region in l.between && l.between.exists(c, c != home_region && c in
      operation.client_regions))
    longest_rtt: links_to_home.filter(l, links_to_home.all(k, k.rtt <= l.rtt))[0].rtt
  when:
    - "!operation.is_write"
    - size(operation.reads) > 0
    - home_region != ''
    - links_to_home.exists(l, times(l.rtt, 0.5) > max_age && l.rtt > target)
  message: >-
    {operation.name} has a staleness bound of {max_age} and must respond within {target}. Some of its clients are too
    far from {home_region} to meet both.
  why: >-
    A replica near the client lags {home_region} by at least the one-way delay, which is more than {max_age}. Reading
    from {home_region} takes a round trip, which is more than {target}.
  instead: >-
    Relax the staleness bound to at least the one-way delay plus the replication interval, or relax the SLO to allow for
    the round trip. Alternatively, move the leader to where the {operation.name} reads come from.
  points: [operation.requirements.staleness, operation.requirements.latency]
  sources: [{cite: ls88}, {cite: aw94}, {cite: abadi12}]
  conflict:
    title: "{operation.name} cannot meet both `staleness` and `latency` far from the leader"
    between: [operation.requirements.staleness, operation.requirements.latency]
    relaxations:
      - to: Have {operation.name} read from {home_region}, and take longer than {target}.
        favours: correctness
        gives: [latency]
        edit: ".reads_from: leader; .requirements.latency.{operation.latency_percentile}: {target + longest_rtt}"
      - to: Have {operation.name} read from a nearby replica that is more than {max_age} stale.
        favours: latency
        gives: [staleness]
        decision: how stale a response may be
        record: ".reads_from: nearest; .requirements.staleness: 5s"
  examples:
    caught:
      - topology: {regions: {us: {zones: [a]}, ap: {zones: [a]}}, links: [{between: [us, ap], rtt: 200ms}]}
        services: {app: {runs_in: [us/a, ap/a]}}
        stores: {db: {product: custom, replicas: [us/a, ap/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {quote: {store: db, class: content}}
        operations: {show: {service: app, reads: [quote], reads_from: nearest, from: [us, ap], requirements: {staleness: 50ms, latency: {p99: 100ms}}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}, links: [{between: [us, eu], rtt: 80ms}]}
        services: {app: {runs_in: [us/a, eu/a]}}
        stores: {db: {product: custom, replicas: [us/a, eu/a], guarantees: {reads: linearizable, writes: linearizable, replication: sync}}}
        data: {seat: {store: db, class: content}}
        operations: {map: {service: app, reads: [seat], reads_from: follower, from: [eu], requirements: {staleness: 10ms, latency: {p99: 50ms}}}}
    allowed:
      - topology: {regions: {us: {zones: [a]}, ap: {zones: [a]}}, links: [{between: [us, ap], rtt: 200ms}]}
        services: {app: {runs_in: [us/a, ap/a]}}
        stores: {db: {product: custom, replicas: [us/a, ap/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {quote: {store: db, class: content}}
        operations: {show: {service: app, reads: [quote], reads_from: nearest, from: [us, ap], requirements: {staleness: 1s, latency: {p99: 100ms}}}}
      - topology: {regions: {us: {zones: [a]}, ap: {zones: [a]}}, links: [{between: [us, ap], rtt: 200ms}]}
        services: {app: {runs_in: [us/a]}}
        stores: {db: {product: custom, replicas: [us/a, ap/a], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {quote: {store: db, class: content}}
        operations: {show: {service: app, reads: [quote], reads_from: leader, from: [us], requirements: {staleness: 50ms, latency: {p99: 100ms}}}}

- id: link-faster-than-light
  title: "Impossible latency: a declared round trip is faster than light"
  category: latency-below-rtt-floor
  severity: medium
  for: system
  when: size(topology.impossible_links) > 0
  message: "The spec declares a round trip that no signal can achieve: {names(topology.impossible_links)}."
  why: >-
    No network is faster than light in a vacuum along the great circle, and fiber takes 50% longer. Every latency in
    this report that involves such a link is too low.
  instead: Measure the round-trip times again between hosts in the two regions, or correct the regions' locations.
  test: the `rtt` of each such link
  record: topology.links
  sources: [{cite: bailis13}]
  examples:
    caught:
      - topology: {regions: {va: {location: {lat: 39, lon: -77}}, au: {location: {lat: -34, lon: 151}}}, links: [{between: [va, au], rtt: 20ms}]}
        operations: {go: {from: [va]}}
      - topology: {regions: {ie: {zones: [a], location: {lat: 53, lon: -6}}, jp: {zones: [a], location: {lat: 36, lon: 140}}}, links: [{between: [ie/a, jp/a], rtt: 60ms}]}
        operations: {go: {from: [ie]}}
    allowed:
      - topology: {regions: {va: {location: {lat: 39, lon: -77}}, au: {location: {lat: -34, lon: 151}}}, links: [{between: [va, au], rtt: 202ms}]}
        operations: {go: {from: [va]}}
      - topology: {regions: {va: {}, au: {}}, links: [{between: [va, au], rtt: 20ms}]}
        operations: {go: {from: [va]}}
