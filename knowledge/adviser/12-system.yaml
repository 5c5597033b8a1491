# The system as a whole: its context, a migration, a small scale and the team.

- subject: system
  traits:
    third_parties:
      means: The external services that it calls.
      type: services
      is: system.services.filter(s, s.external && size(s.operations) > 0)
    ruled_items:
      means: The items with an invariant.
      type: items
      is: system.items.filter(i, size(i.invariants) > 0)
    peak_rate:
      means: The highest rate of a request.
      type: number
      is: max_of(system.operations.filter(o, !o.background).map(o, o.rate))
    write_rate:
      means: The rows written per second.
      type: number
      is: sum(system.items.map(i, i.write_rate))
    merges:
      means: Some item has concurrent writers.
      is: system.items.exists(i, i.merges)
    has_sagas:
      means: Some operation is a saga, or part of one.
      is: system.operations.exists(o, o.transaction == 'saga' || size(o.compensated) > 0)
    uses_raft:
      means: Raft replicates some data.
      is: >-
        system.groups.exists(g, g.by_consensus) ||
        system.items.exists(i, i.authority == 'home' && i.operations.exists(o, o.recovery_time <= 30.0 || o.faults > 1.0))
    is_small:
      means: One database in one region holds everything, with room to spare.
      is:
        - size(system.groups.filter(g, g.scheme == 'leader')) == 1 && !system.has_owners && system.stated_bytes <= system.leader_bytes
        - system.groups.all(g, g.scheme in ['derived', 'file'] || g.replication in ['one-node', 'standby'] && !g.partitioned)
        - system.write_rate > 0.0 && system.write_rate <= 1000.0 && system.operations.all(o, o.background || o.rate > 0.0)

- note: context
  subject: system
  context:
    - if: system.has_topology
      say: The system runs in {system.regions}.
    - say: The spec names no data center, so one region is assumed.
    - if: size(system.edges) > 0
      also: Its sites and devices are {system.edges}.
    - if: size(system.third_parties) > 0
      also: It depends on {system.third_parties}, outside your control.
    - if: system.peak_rate > 0.0
      also: The highest request rate is {rate(system.peak_rate)}, in {system.operations.filter(o, !o.background && o.rate == system.peak_rate)}.
    - if: size(system.ruled_items) > 0
      also: Invariants apply to {system.ruled_items}.
    - if: size(system.ruled_items) == 0
      also: No invariant is stated.
    - if: system.items.exists(i, size(i.invariants) == 0 && (i.bounded || i.exclusive))
      also: For {system.items.filter(i, size(i.invariants) == 0 && (i.bounded || i.exclusive))}, an invariant is assumed from the `class`.
    - if: system.operations.exists(o, size(o.assumed_clients) > 1)
      also: Without `from`, clients are assumed in every region.
  why:
    - if: system.locks.all(l, l.election == 'unneeded')
      also: No work needs a single runner, so the application needs no election.
    - if: "!system.items.exists(i, i.merges || i.at_edge || i.shared || i.class in ['content', 'collaborative-document'] && i.type in ['log', 'sequence'])"
      also: Nothing is merged, so no CRDT is needed.
  leaves:
    - say: "Not covered: estimates of latency, availability and price; products, storage layout, caching and domain algorithms."
    - if: system.stated_bytes > system.leader_bytes && !system.items.exists(i, i.beyond_one_leader || i.large)
      also: The stated {volume(system.stated_bytes)} exceed one leader; give each item's `size` to see which to partition.
  admits:
    [availability-slo-missed, estimate-below-the-target, latency-slo-missed, slower-than-the-target,
     fan-out-amplifies-tail-latency, budget-exceeded, required-product-missing]

# An option of rank 0 about the system answers a failure only if no decision does.
- note: general-failures
  subject: system
  failures:
    partition: A client that cannot reach the system gets a timeout, and must treat the outcome as unknown.
    leader: No leader is replaced. A failed process restarts, and its requests fail meanwhile.
    lost-message: The caller times out without knowing the outcome. It may retry only what is safe to repeat.
    duplicate:
      - if: system.operations.exists(o, !o.designed)
        say: Each blueprint states which repeats it recognizes. Give any other write an idempotency key before you add a retry.
      - say: No operation is stated to be repeated. Give a write an idempotency key before you add a retry.
    slow-node: Give each call a timeout, so that a slow node cannot hold its callers.
    clock-drift: No decision orders anything by wall clocks. Measure each timeout on a monotonic clock.
    new-node: A new node copies the current state, and serves requests only once it has caught up.
    restart: Each store recovers what it had flushed to disk. Clients reconnect with backoff and jitter.

- note: nothing-to-decide
  subject: system
  for: system.operations.all(o, size(o.items) == 0 && size(o.calls) == 0)
  rank: 1
  lead: The spec states too little to decide anything.
  step: "**State what each operation reads, writes and calls.**"
  cost: No trade-off arises until an operation uses data or another service.
  test: Add `requirements` and a `topology`, and run this again.

- note: migration
  subject: system
  for: system.stage == 'legacy' || system.services.exists(s, s.legacy && !s.external && size(s.items) == 0)
  rank: 76
  lead: Migrate one operation at a time, with a single writer for each item throughout.
  step: >-
    **Migrate gradually.** Backfill the new store, follow the old one by change data capture, and compare shadow reads. Then, for one
    slice at a time, pause writes, drain the feed and switch the writer. Replicate back for a rollback, and never write both from the
    application. Data that the old system's users still change stays there, and the new one only copies it.
  test: Rehearse the switch and its rollback on one slice.
  sources: [{cite: fowler04}]

- note: system-of-record
  subject: service
  for: service.legacy && system.stage != 'legacy' && (service.external || size(service.items) > 0)
  step: "**Keep {subject} as the system of record,** behind one adapter, and move its callers over one operation at a time."
  sources: [{cite: fowler04}]

- note: small-scale
  subject: system
  for: system.is_small
  figures: [write_rate]
  cost: >-
    The writes total {system.write_rate < 1.0 ? 'less than 1/s' : rate(system.write_rate)}, so one database is enough, with any queue as a table. Revisit this near
    {rate(system.leader_rate)}, or to survive a region failure.

- note: skills
  subject: system
  for: size(system.weak_skills) > 0 || system.engineers > 0.0 && system.engineers <= 5.0
  cost:
    - if: size(system.weak_skills) > 0
      say: The team has little experience of {system.weak_skills}.
    - say: The team is small.
    - if: size(system.strong_skills) > 0
      also: Prefer what it knows ({system.strong_skills}).
    - also: Write no protocol yourself, and buy replication and failover as a managed service if you can.
    - if: system.groups.exists(g, g.across_regions || g.scheme in ['multi-leader', 'escrow'])
      also: One region with a standby is much simpler, if the targets can be relaxed.
    - if: size(system.weak_skills) > 0
      also: "`dsdesign explain` teaches each topic, with reading lists."
