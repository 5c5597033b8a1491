- id: detection-shorter-than-an-outage
  title: "Spurious failover: a transient partition outlasts the timeout"
  category: failover-too-aggressive
  severity: high
  for: failure_detection
  let:
    outage: >-
      max_of(failure_detection.watched_stores.map(s, max_of(s.own_links.filter(l, known(l.outage)).map(l,
      seconds(l.outage)))))
  when:
    - failure_detection.on_suspect == 'failover'
    - >-
      failure_detection.watched_stores.exists(s, s.failover_does_harm && s.own_links.exists(l, l.outage >
      failure_detection.detection && (size(l.regions) == 1 || s.failover.cross_region == true)))
  message: >-
    {failure_detection.name} starts a failover of {failure_detection.watches} after {failure_detection.detection}, but a
    transient network partition between the nodes can last longer than that.
  why: >-
    Waiting for a partition to heal costs only time. Failing over during the partition loses unreplicated writes or
    causes split brain, and operators have to repair the result.
  instead:
    - if: >-
        failure_detection.watched_stores.exists(s, known(s.replication) && s.replication == 'semi-sync' &&
        known(s.loses_acknowledged) && s.loses_acknowledged == 'failover')
      say: >-
        Make commits wait for a second node for longer than it takes to detect a lost leader and fence it. After the
        current timeout, the leader acknowledges writes without a replica, and a failover discards them. With the longer
        wait, a short detection time is safe.
      remedy: waits-for-copies
      decision: how long commits may block while no replica responds
      record: stores.{failure_detection.watched_stores}.settings
    - if: >-
        failure_detection.watched_stores.exists(s, s.operations.exists(o, known(o.requirements.recovery_time) &&
        seconds(o.requirements.recovery_time) <= outage))
      say: >-
        Make the failover safe, with commits that wait for a second node, a majority of observers, and fencing. Waiting out
        the partition would miss the `recovery_time`.
      decision: which replicas each commit waits for
      record: stores.{failure_detection.watched_stores}.settings; .quorum_of_observers
    - say: >-
        Set the detection time above the longest partition you expect. Alternatively, make failover safe first, with
        commits that wait for a second node, a majority of observers, and fencing. A short detection time is then safe.
      decision: whether writes may stay down that long after a real crash
      record: ".timeout: {times(duration('1s'), outage * 2.0)}"
  points: [failure_detection.timeout, failure_detection.interval]
  sources: [{cite: chent02}, {cite: sre16}]
  counterexample: needless-failover
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b]}}, links: [{between: [r/a, r/b], rtt: 1ms, outage: 90s}]}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 5, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, links: [{between: [r/a, r/b], rtt: 1ms, outage: 60s}]}, stores: {orders: {product: mysql, replicas: [r/a, r/b, r/c], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 15s, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 60ms, outage: 10m}]}, stores: {orders: {product: mysql, settings: {rpl_semi_sync_source_enabled: "ON", rpl_semi_sync_source_timeout: 4294967295}, replicas: [east/a, east/b, west/a], failover: {mode: automatic, cross_region: true, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 30s, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a]}}, links: [{between: [east, west], rtt: 60ms, outage: 10m}]}, stores: {orders: {product: mysql, replicas: [east/a, east/b, west/a], failover: {mode: automatic, cross_region: false, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 30s, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, links: [{between: [r/a, r/b], rtt: 1ms, outage: 60s}]}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, timeout: 1s, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, links: [{between: [r/a, r/b], rtt: 1ms, outage: 60s}]}, stores: {orders: {product: mysql, settings: {rpl_semi_sync_source_enabled: "ON", rpl_semi_sync_source_timeout: 4294967295}, replicas: [r/a, r/b, r/c], failover: {mode: automatic, cross_region: false, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 15s, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - {topology: {regions: {r: {zones: [a, b]}}, links: [{between: [r/a, r/b], rtt: 1ms, outage: 90s}]}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: manual}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 5, on_suspect: alert}}}

# Gossip membership suspects a node before declaring it dead. A timeout shorter than the period applies to one probe.
# Suspicion then lasts several more periods, growing logarithmically with cluster size: 16 for 10,000 members.
- id: detection-shorter-than-a-pause
  title: "Spurious failover: a process pause is mistaken for a crash"
  category: failover-too-aggressive
  cause: detector-margins
  severity: medium
  for: failure_detection
  let:
    own: failure_detection.margins.filter(m, m.kind == 'pause')
    others: failure_detection.failing_margins.filter(m, m.kind != 'pause')
    counts_periods: >-
      known(failure_detection.method) && failure_detection.method in ['swim', 'gossip'] &&
      !(known(failure_detection.timeout) && known(failure_detection.interval) && failure_detection.timeout >=
      failure_detection.interval)
    is_replaced: >-
      size(failure_detection.watched_services) > 0 || failure_detection.watched_stores.exists(s, s.fails_over
      != 'majority')
    unfenced: >-
      failure_detection.watched_stores.filter(s, !(known(s.fails_over) && s.fails_over == 'majority') &&
      !(known(s.failover.fencing) && s.failover.fencing != 'none'))
  when:
    - failure_detection.replaces
    - any:
        - own.exists(m, m.violated)
        # Gossip, SWIM and phi accrual detectors have no fixed threshold, and so no margins.
        - - "!known(failure_detection.tolerated_pause)"
          - failure_detection.detection <= topology.pauses.max
          - is_replaced
          - "!counts_periods || topology.pauses.max >= times(failure_detection.interval, 20.0)"
  message:
    - if: size(own) > 0
      say: "{own[0].sum}"
    - if: counts_periods
      say: >-
        {failure_detection.name} declares {failure_detection.watches} dead once it has been suspected for several
        periods of {failure_detection.interval}. A healthy process can pause for {topology.pauses.max}.
    - say: >-
        {failure_detection.name} treats {failure_detection.watches} as failed after {failure_detection.detection}, but a
        healthy
        process can pause for {topology.pauses.max}.
    - {if: size(others) > 0, also: "{others[0].sum}"}
    - {if: size(others) > 1, also: "{others[1].sum}"}
  why: >-
    A garbage collection pause or a VM migration then triggers a failover. The extra load from the failover makes
    another pause more likely, and the old node resumes as if nothing had happened.
  instead:
    - if: size(own) > 0
      say: "{failure_detection.timer_advice}"
    - if: counts_periods
      say: Set the suspicion timeout above {topology.pauses.max}, or shorten the pauses.
      edit: ".timeout: {times(topology.pauses.max, 2.0)}"
    - say: Wait at least {times(topology.pauses.max, 2.0)} before suspecting a node, or shorten the pauses.
      edit: ".timeout: {times(topology.pauses.max, 2.0)}"
    - if: size(unfenced) > 0
      also: Fence the replaced node (`failover.fencing` of {names(unfenced)}), because it will resume.
    - if: size(failure_detection.watched_stores) == 0
      also: "Fence the replaced node (`fencing: token` on its lease under `coordination`), because it will resume."
  edit:
    - if: known(failure_detection.safe_limit) && failure_detection.counts_misses
      say: ".interval: {failure_detection.safe_interval}; .missed: {failure_detection.safe_misses}"
    - if: known(failure_detection.safe_limit)
      say: ".interval: {failure_detection.safe_interval}; .timeout: {failure_detection.safe_limit}"
  decision: how long a crash may go undetected
  record: .interval; .missed; .timeout
  points: [failure_detection.timeout, failure_detection.interval]
  sources: [{cite: chent02}, {cite: akka}, {cite: memberlist}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 2s}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, timeout: 1s, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 10s}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 5s}}, services: {workers: {runs_in: [r/a, r/b]}}, operations: {run: {service: workers}}, failure_detection: {watch: {watches: workers, method: heartbeat, timeout: 2s, on_suspect: evict}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 30s}}, services: {workers: {runs_in: [r/a, r/b]}}, operations: {run: {service: workers}}, failure_detection: {members: {watches: workers, method: swim, interval: 1s, timeout: 500ms, on_suspect: evict}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 5s}}, services: {workers: {runs_in: [r/a, r/b]}}, operations: {run: {service: workers}}, failure_detection: {members: {watches: workers, method: swim, interval: 1s, timeout: 4s, on_suspect: evict}}}
      - {topology: {pauses: {max: 5s}}, services: {workers: {}}, failure_detection: {watch: {watches: workers, method: heartbeat, interval: 2s, timeout: 6s, on_suspect: evict}}}
    presumed:
      - {services: {workers: {}}, failure_detection: {watch: {watches: workers, method: heartbeat, interval: 2s, timeout: 6s, on_suspect: evict}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 3s}}, services: {workers: {runs_in: [r/a, r/b]}}, operations: {run: {service: workers}}, failure_detection: {members: {watches: workers, method: swim, interval: 1s, timeout: 500ms, on_suspect: evict}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 500ms}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 10s}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: alert}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 500ms}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, timeout: 1s, on_suspect: failover}}}

- id: one-missed-heartbeat-fails-over
  title: "False positive: one missed heartbeat marks a node dead"
  category: failover-too-aggressive
  cause: detector-margins
  severity: medium
  for: failure_detection
  let:
    own: failure_detection.margins.filter(m, m.kind == 'heartbeats')
    others: failure_detection.failing_margins.filter(m, m.kind != 'heartbeats')
    # A detector that is described by a timeout or a phi threshold does not count heartbeats.
    counts: known(failure_detection.missed) || !known(failure_detection.timeout) && !known(failure_detection.phi)
  when:
    - failure_detection.replaces
    - "size(own) > 0 ? own[0].violated : counts && failure_detection.missed == 1"
    # Covered by timeout-shorter-than-heartbeat-interval.
    - none: failure_detection.times_out_between_heartbeats
  message:
    - if: size(own) > 0
      say: "{own[0].sum}"
    - say: >-
        {failure_detection.name} declares {failure_detection.watches} dead after a single missed heartbeat (action:
        {failure_detection.on_suspect}).
    - {if: size(others) > 0, also: "{others[0].sum}"}
    - {if: size(others) > 1, also: "{others[1].sum}"}
  why: >-
    One lost packet is not a failure. With 0.1% packet loss and one heartbeat per second, a false positive occurs every
    17 minutes.
  instead:
    - if: size(own) > 0
      say: "{failure_detection.timer_advice}"
    - say: Tolerate three to five missed heartbeats. If detection must stay as fast, shorten the interval.
      edit: ".missed: 3"
  edit:
    - if: known(failure_detection.safe_limit) && failure_detection.counts_misses
      say: ".interval: {failure_detection.safe_interval}; .missed: {failure_detection.safe_misses}"
    - if: known(failure_detection.safe_limit)
      say: ".interval: {failure_detection.safe_interval}; .timeout: {failure_detection.safe_limit}"
  decision: how long a crash may go undetected
  record: .interval; .missed; .timeout
  points: [failure_detection.missed, failure_detection.timeout]
  sources: [{cite: chent02}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 1, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {workers: {runs_in: [r/a, r/b]}}, operations: {run: {service: workers}}, failure_detection: {watch: {watches: workers, method: heartbeat, interval: 5s, missed: 1, on_suspect: evict}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {workers: {runs_in: [r/a, r/b]}}, operations: {run: {service: workers}}, failure_detection: {watch: {watches: workers, method: heartbeat, interval: 5s, missed: 1, on_suspect: reroute}}}

- id: one-observer-promotes
  title: "Spurious failover: a single observer triggers promotion"
  category: failover-too-aggressive
  severity: medium
  for: failure_detection
  let:
    # The stores that leave a watched region on the detector's word.
    led_there: >-
      system.stores.filter(s, known(failure_detection.watches) && known(s.leader_region) && s.leader_region ==
      failure_detection.watches && known(s.failover.region_mode) && s.failover.region_mode == 'automatic')
    # A third site has an independent view of both.
    watches_from_elsewhere: >-
      size(failure_detection.runs_in) > 0 && (failure_detection.watched_stores + led_there).all(s,
      failure_detection.runs_in.all(p, !s.zones.exists(z, (z + '/').startsWith(p + '/') || (p + '/').startsWith(z + '/'))))
    in_two_places: failure_detection.watched_stores.exists(s, known(s.zone_count) && s.zone_count == 2)
  when:
    - failure_detection.on_suspect == 'failover'
    - >-
      failure_detection.watched_stores.exists(s, s.nodes > 1 && s.fails_over != 'majority') || size(led_there) > 0
    # A single observer is not a quorum.
    - failure_detection.observers == 1
  unless:
    - known(failure_detection.quorum_of_observers) && failure_detection.quorum_of_observers
    - watches_from_elsewhere
  message: >-
    A single observer decides that {failure_detection.watches} is dead. If the observer itself is partitioned,
    {failure_detection.name} replaces a healthy leader.
  why: A single observer cannot tell whether the monitored node or its own connection has failed.
  instead:
    - if: in_two_places
      say: >-
        Run {failure_detection.name} at a third site that can reach both replicas. A very small machine is enough. Until
        then, run it at the leader's site so that a link failure triggers no failover, and promote manually if that site
        is lost. Three observers that vote are even better.
      decision: which third site hosts an observer
      record: .runs_in; .observers; .quorum_of_observers
    - say: Run three observers in different failure domains, and act only when a majority agrees.
      edit:
        - if: size(failure_detection.runs_in) == 0 || size(failure_detection.runs_in) >= 3
          say: ".observers: 3; .quorum_of_observers: true"
      decision: which three failure domains host the observers
      record: .runs_in; .observers; .quorum_of_observers
  points: [failure_detection.observers, failure_detection.quorum_of_observers]
  sources: [{cite: ct96}, {cite: redis-sent}]
  counterexample: misled-observer
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 5, on_suspect: failover, observers: 1, quorum_of_observers: false}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b], guarantees: {replication: sync, fails_over: any-replica}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 20s, on_suspect: failover, observers: 1, quorum_of_observers: false}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {orders: {product: postgresql, replicas: [r/a, r/b, r/c], failover: automatic}}
        failure_detection: {watch: {watches: orders, timeout: 30s, on_suspect: failover, observers: 1}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 5, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 5, on_suspect: failover, observers: 1, quorum_of_observers: false}}}
      - {topology: {regions: {north: {}, south: {}, hill: {}}}, stores: {orders: {product: postgresql, replicas: [north, south], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, runs_in: [hill], method: health-check, timeout: 30s, on_suspect: failover, observers: 1}}}

- id: observers-fall-with-a-copy
  title: "No independent witness: observers share a site with one replica"
  category: failover-too-aggressive
  severity: high
  for: failure_detection
  threatens: [survive]
  let:
    watched: failure_detection.watched_stores.filter(s, known(s.fails_over) && s.fails_over != 'majority' && s.zone_count > 1)
    # Replica sites that host all of the observers.
    beside: >-
      watched.map(s, s.data_zones.filter(z, failure_detection.runs_in.all(p, (p + '/').startsWith(z + '/'))))
    region: topology.regions.filter(r, r.name in watched[0].regions)[0]
    third_sites: >-
      watched[0].region_count > 1 ? topology.regions.filter(r, !known(r.kind) && !(r.name in watched[0].regions)).map(r,
      r.name) : region.zones.map(z, region.name + '/' + z).filter(z, !(z in watched[0].data_zones))
  when:
    - failure_detection.on_suspect == 'failover'
    - size(failure_detection.runs_in) > 0
    - size(watched) > 0 && size(beside[0]) == 1
  message:
    - if: beside[0][0] == watched[0].leader
      say: >-
        {failure_detection.name} runs in {beside[0][0]}, the same site as the {watched[0].name} leader. If that site is
        lost, nothing is left to promote the other replica.
    - say: >-
        {failure_detection.name} runs in {beside[0][0]}, the same site as a standby of {watched[0].name}. If only the
        link to the leader fails, it declares a healthy leader dead and replaces it.
  why: >-
    The observer that decides which of two sites has failed must be in neither. From inside either site, a link failure
    and the loss of the other site look the same.
  instead: >-
    Move {failure_detection.name} to a third site that can reach both replicas. A very small machine is enough. Until
    then, run it at the leader's site, and promote manually if that site is lost.
  edit:
    - if: size(third_sites) > 0
      say: ".runs_in: [{third_sites[0]}]"
  decision: which third site hosts {failure_detection.name}
  record: topology.regions; .runs_in
  points: [failure_detection.runs_in]
  sources: [{cite: paris86}, {cite: ct96}]
  counterexample: misled-observer
  examples:
    caught:
      - {topology: {regions: {north: {}, south: {}}}, stores: {orders: {product: postgresql, replicas: [north, south], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, runs_in: [south], method: health-check, timeout: 30s, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {orders: {product: mysql, replicas: [r/a, r/b], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, runs_in: [r/a], method: health-check, timeout: 30s, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {orders: {product: postgresql, replicas: [r/a, r/b, {place: r/c, role: witness}], failover: automatic}}
        failure_detection: {watch: {watches: orders, runs_in: [r/b], on_suspect: failover}}
    allowed:
      - {topology: {regions: {north: {}, south: {}, hill: {}}}, stores: {orders: {product: postgresql, replicas: [north, south], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, runs_in: [hill], method: health-check, timeout: 30s, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: mysql, replicas: [r/a, r/b], failover: {mode: automatic, fencing: stonith}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, runs_in: [r/a, r/b, r/c], method: health-check, timeout: 30s, on_suspect: failover, observers: 3, quorum_of_observers: true}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {orders: {product: postgresql, replicas: [r/a, r/b, {place: r/c, role: witness}], failover: automatic}}
        failure_detection: {watch: {watches: orders, runs_in: [r/c], on_suspect: failover}}

- id: members-decide-who-owns
  title: "Split brain: two members can own the same item"
  category: split-brain
  severity: high
  for: failure_detection
  let:
    has_single_writers: >-
      failure_detection.watched_services.exists(s, s.operations.exists(o, o.guard == 'single-writer'))
  when:
    - failure_detection.replaces
    - failure_detection.method in ['swim', 'gossip', 'heartbeat', 'phi-accrual']
    - has_single_writers
  unless: failure_detection.quorum_of_observers
  message: >-
    Each instance of {failure_detection.watches} uses its own membership view to decide which items it has exclusive
    write access to. During a network partition, two instances own the same item.
  why: >-
    Gossip-based membership is only eventually consistent. While views differ, two owners update the same item, and the
    store accepts writes from both.
  instead:
    - say: >-
        Move ownership only after a majority of the members agree that the owner has failed. Make every write conditional
        on the version that was read. Alternatively, have a coordination store assign owners with a fencing token that
        increases on every change, and have the data store reject stale tokens.
  edit: ".quorum_of_observers: true"
  points: [failure_detection.quorum_of_observers, failure_detection.method]
  sources: [{cite: swim02}, {cite: ct96}, {cite: klep16}]
  counterexample: two-owners
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {owners: {runs_in: [r/a, r/b, r/c], instances: 9}}, stores: {trips: {product: cassandra, replicas: [r/a, r/b, r/c]}}, data: {trip: {store: trips}}, operations: {move-trip: {service: owners, writes: [trip], guard: single-writer}}, failure_detection: {ring: {watches: owners, method: swim, on_suspect: evict, quorum_of_observers: false}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {rooms: {runs_in: [r/a, r/b], instances: 4}}, stores: {log: {product: postgresql, replicas: [r/a]}}, data: {room: {store: log}}, operations: {post: {service: rooms, writes: [room], guard: single-writer}}, failure_detection: {ring: {watches: rooms, method: gossip, interval: 1s, missed: 5, on_suspect: failover, quorum_of_observers: false}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {owners: {runs_in: [r/a, r/b, r/c], instances: 9}}, stores: {trips: {product: cassandra, replicas: [r/a, r/b, r/c]}}, data: {trip: {store: trips}}, operations: {move-trip: {service: owners, writes: [trip], guard: compare-and-set}}, failure_detection: {ring: {watches: owners, method: swim, on_suspect: evict, quorum_of_observers: false}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {owners: {runs_in: [r/a, r/b, r/c], instances: 9}}, stores: {trips: {product: cassandra, replicas: [r/a, r/b, r/c]}}, data: {trip: {store: trips}}, operations: {move-trip: {service: owners, writes: [trip], guard: single-writer}}, failure_detection: {ring: {watches: owners, method: lease, timeout: 10s, on_suspect: evict, quorum_of_observers: true}}}

- id: partial-partition-without-votes
  title: "Split brain: observers disagree during a partial partition"
  category: split-brain
  severity: medium
  for: failure_detection
  when:
    - topology.has_partial_links
    - failure_detection.on_suspect == 'failover'
    - failure_detection.watched_stores.exists(s, s.nodes > 2 && s.fails_over == 'any-replica')
  unless: failure_detection.quorum_of_observers
  message: >-
    Links can fail between only some nodes, and each observer in {failure_detection.name} acts on its own view. Two
    groups that can both reach a third node can each end up with their own {failure_detection.watches} leader.
  why: >-
    Partial partitions are rare but severe. When the views overlap, two leaders can each count the nodes they share as
    their own followers.
  instead: >-
    Elect the leader by majority, with one vote per voter per term. Make a leader step down when it loses its majority.
  edit: ".quorum_of_observers: true"
  points: [failure_detection.quorum_of_observers]
  sources: [{cite: alquraishi20}, {cite: jep-es}]
  counterexample: both-take-over
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, links: [{between: [r/a, r/b], rtt: 1ms, partial: true}]}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: sync, fails_over: any-replica}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover, quorum_of_observers: false}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, links: [{between: [r/a, r/c], rtt: 1ms, partial: true}]}, stores: {orders: {product: elasticsearch, version: "1.4", replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover, quorum_of_observers: false}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, links: [{between: [r/a, r/b], rtt: 1ms, partial: true}]}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: raft, fails_over: majority}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover, quorum_of_observers: false}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, links: [{between: [r/a, r/b], rtt: 1ms}]}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: sync, fails_over: any-replica}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: heartbeat, interval: 1s, missed: 3, on_suspect: failover, quorum_of_observers: false}}}

- id: detection-below-round-trips
  title: "Spurious election: the detection timeout is too short for the WAN"
  category: lease-timing
  severity: medium
  for: failure_detection
  when:
    - failure_detection.replaces
    - >-
      failure_detection.watched_stores.exists(s, s.region_count > 1 && failure_detection.detection <
      times(s.commit_rtt, 10.0))
  message: >-
    {failure_detection.name} treats {failure_detection.watches} nodes as failed after {failure_detection.detection}.
    That is
    less than ten cross-region commit round trips.
  why: >-
    Over long distances, jitter and retransmissions can add several round trips. Each false positive starts an election,
    which blocks writes even though the leader is healthy.
  instead: >-
    Wait at least ten round trips. A commit round trip for {failure_detection.watched_stores[0].name} takes
    {failure_detection.watched_stores[0].commit_rtt}. Send a heartbeat about once per round trip.
  edit: ".timeout: {int(seconds(failure_detection.watched_stores[0].commit_rtt) * 10.0) + 1}s"
  points: [failure_detection.timeout, failure_detection.interval]
  sources: [{cite: etcd-tune}, {cite: ongaro14, at: ch. 9}]
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 150ms}, {between: [east, north], rtt: 140ms}, {between: [west, north], rtt: 200ms}]}, stores: {orders: {product: cockroachdb, replicas: [east/a, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {election: {watches: orders, method: heartbeat, timeout: 1s, on_suspect: failover}}}
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 90ms}, {between: [east, north], rtt: 80ms}, {between: [west, north], rtt: 100ms}]}, stores: {orders: {product: zookeeper, replicas: [east/a, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {election: {watches: orders, method: heartbeat, interval: 100ms, missed: 5, on_suspect: failover}}}
    allowed:
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 150ms}, {between: [east, north], rtt: 140ms}, {between: [west, north], rtt: 200ms}]}, stores: {orders: {product: cockroachdb, replicas: [east/a, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {election: {watches: orders, method: heartbeat, timeout: 3s, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {election: {watches: orders, method: heartbeat, timeout: 1s, on_suspect: failover}}}

- id: election-timeout-below-round-trips
  title: "Spurious election: the election timeout is too short for the WAN"
  category: lease-timing
  severity: medium
  for: store
  let:
    round_trip: int(milliseconds(store.commit_rtt)) + 1
  when:
    - store.region_count > 1
    - store.suspects_after < times(store.commit_rtt, 10.0)
  message: >-
    {store.name} replaces its leader after {store.suspects_after} without a heartbeat. A cross-region commit
    takes {store.commit_rtt}.
  why: >-
    With an election timeout of less than ten round trips, jitter can trigger elections. Each election blocks writes
    even though the leader is healthy.
  instead: >-
    On every member, set the election timeout to at least {int(milliseconds(store.commit_rtt) * 10.0)} ms and the
    heartbeat interval to about one round trip. A dead leader then takes longer to detect. Alternatively, keep the
    voters in regions close to each other.
  edit:
    - if: known(store.failover.timeout)
      say: ".failover.timeout: {round_trip * 10}ms"
    - if: "'election-timeout' in store.settings"
      say: ".settings.election-timeout: {round_trip * 10}; .settings.heartbeat-interval: {round_trip}"
  decision: how long a dead leader may go undetected
  record: ".failover.timeout: {round_trip * 10}ms"
  points: [store.failover.timeout, store.settings]
  sources: [{cite: etcd-tune}, {cite: ongaro14, at: ch. 9}]
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 150ms}, {between: [east, north], rtt: 140ms}, {between: [west, north], rtt: 200ms}]}, stores: {orders: {product: etcd, replicas: [east/a, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 80ms}, {between: [east, north], rtt: 70ms}, {between: [west, north], rtt: 90ms}]}, stores: {orders: {product: etcd, settings: {election-timeout: 500}, replicas: [east/a, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
    allowed:
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 150ms}, {between: [east, north], rtt: 140ms}, {between: [west, north], rtt: 200ms}]}, stores: {orders: {product: etcd, settings: {election-timeout: 3000, heartbeat-interval: 200}, replicas: [east/a, west/a, north/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}

- id: failover-timeout-too-short
  title: "Spurious failover: a pause or a transient partition outlasts the timeout"
  category: failover-too-aggressive
  severity: medium
  for: store
  let:
    # An election by majority costs little, and fences the old leader.
    pauses_longer: known(topology.pauses.max) && topology.pauses.max >= store.suspects_after && store.fails_over != 'majority'
    outages: >-
      store.own_links.filter(l, known(l.outage) && l.outage > store.suspects_after &&
      (size(l.regions) == 1 || known(store.failover.cross_region) && store.failover.cross_region))
    must_recover_soon: >-
      store.required_by.exists(o, known(o.requirements.availability) && o.requirements.availability >= 0.999 ||
      known(o.requirements.recovery_time) && outages.exists(l, 2.0 * seconds(l.outage) > seconds(o.requirements.recovery_time)))
  when:
    - store.nodes > 1 && store.suspects_after < duration('24h')
    - pauses_longer || size(outages) > 0 && store.failover_does_harm
    - store.automatic_failover
  unless_found: [failover-too-aggressive]
  message:
    - if: pauses_longer
      say: >-
        {store.name} replaces its leader after {store.suspects_after} without a response, but a healthy process can pause
        for {topology.pauses.max}.
    - say: >-
        {store.name} replaces its leader after {store.suspects_after} without a response, but a transient network
        partition between its nodes can last {outages[0].outage}.
  why: >-
    A timeout cannot tell a slow or unreachable leader from a dead one. Each needless failover interrupts writes, can lose
    those that were not replicated, and leaves an old leader that resumes.
  instead:
    - if: pauses_longer
      say: Wait at least {times(topology.pauses.max, 2.0)} before a failover of {store.name}, or shorten the pauses.
      edit: ".failover.timeout: {times(topology.pauses.max, 2.0)}"
    - if: must_recover_soon
      say: >-
        Keep the timeout of {store.name}, because one that outlasts the partition would miss your recovery or availability target.
        Make failover safe instead, with commits that wait for a second node, a majority of observers, and fencing.
      decision: how each commit reaches a second node, and who decides a failover
      record: .settings; .failover
    - say: >-
        Wait longer than {outages[0].outage} before a failover of {store.name}. Alternatively, make failover safe first,
        with commits that wait for a second node, a majority of observers, and fencing.
      decision: whether writes may stay down that long after a real crash
      record: ".failover.timeout: {times(duration('2s'), max_of(outages.map(l, seconds(l.outage))))}"
  points: [store.failover.timeout, store.settings]
  sources: [{cite: chent02}]
  examples:
    caught:
      - topology: &pausing {regions: {r: {zones: [a, b, c]}}, pauses: {max: 20s}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic, timeout: 2s}}}
        data: &kept {order: {store: db}}
        operations: &saving {save: {writes: [order]}}
      - topology: {regions: {r: {zones: [a, b]}}, links: [{between: [r/a, r/b], outage: 2m}]}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, timeout: 30s}}}
        data: *kept
        operations: *saving
    allowed:
      - topology: *pausing
        stores: {db: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic, timeout: 1m}}}
        data: *kept
        operations: *saving
      - {topology: *pausing, stores: {db: {product: etcd, replicas: [r/a, r/b, r/c]}}, data: *kept, operations: *saving}

- id: detection-slower-than-recovery-time
  title: "RTO violation: failure detection alone takes too long"
  category: recovery-time-infeasible
  severity: high
  for: failure_detection
  let:
    too_slow_for_a_store: >-
      failure_detection.watched_stores.exists(s, s.dependents.exists(o, known(o.requirements.recovery_time) &&
      o.requirements.recovery_time <= failure_detection.detection))
    too_slow_for_a_service: >-
      failure_detection.watched_services.exists(s, s.operations.exists(o, known(o.requirements.recovery_time)
      && o.requirements.recovery_time <= failure_detection.detection))
    affected: >-
      system.operations.filter(o, known(o.requirements.recovery_time) && (failure_detection.watched_stores.exists(s, o in
      s.dependents) || failure_detection.watched_services.exists(s, o in s.operations)))
    allowed: min_of(affected.map(o, seconds(o.requirements.recovery_time))) / 3.0
    interval: times(failure_detection.interval, allowed / seconds(failure_detection.detection))
  when: too_slow_for_a_store || too_slow_for_a_service
  message: >-
    {failure_detection.name} takes {failure_detection.detection} to detect a failure of {failure_detection.watches}.
    That alone uses up the RTO of an operation that depends on it.
  why: >-
    Recovery starts only once the failure is detected. Promotion, client switchover and cache warm-up add more time.
  instead: >-
    Detect failures within a third of the RTO, by shortening the interval rather than reducing the number of missed
    heartbeats. Alternatively, declare a longer RTO.
  edit:
    - if: allowed >= 1.0 && !known(failure_detection.timeout)
      say: ".interval: {interval}"
    - if: allowed >= 1.0 && known(failure_detection.interval)
      say: ".interval: {interval}; .timeout: {int(allowed)}s"
    - if: allowed >= 1.0
      say: ".timeout: {int(allowed)}s"
  decision: whether a longer RTO is acceptable
  record: operations.{affected}.requirements.recovery_time
  points: [failure_detection.timeout, failure_detection.interval]
  sources: [{cite: chent02}, {cite: sre16}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {recovery_time: 30s}}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 60s, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b]}}, operations: {browse: {service: shop, requirements: {recovery_time: 1m}}}, failure_detection: {watch: {watches: shop, method: heartbeat, interval: 30s, missed: 3, on_suspect: alert}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {recovery_time: 2m}}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 30s, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b]}}, operations: {browse: {service: shop}}, failure_detection: {watch: {watches: shop, method: heartbeat, interval: 30s, missed: 3, on_suspect: alert}}}

- id: failover-blind-to-stalls
  title: "Gray failure: failover does not detect a stalled node"
  category: gray-failure-blind
  severity: medium
  for: store
  when:
    - store.role != 'cache'
    - store.nodes > 1
    - store.automatic_failover
  unless: store.health_check.depth in ['deep', 'end-to-end']
  message: >-
    {store.name} fails over when its health check fails. That check ({store.health_check.depth}) passes on a node that
    is up but stalled, slow or unable to write.
  why: >-
    In a gray failure, clients are affected but the detector sees nothing: the process responds while its disk hangs or
    its elections stall. Failover then never starts.
  instead: >-
    Check what clients depend on, with a small write and read through the normal path, from the clients' location.
    Evaluate latency as well, and act when several observers agree.
  edit: ".health_check.depth: end-to-end; .health_check.seen_from: clients"
  points: [store.health_check.depth]
  sources: [{cite: huang17}, {cite: gunawi18}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {replication: quorum, quorum: {read: 2, write: 2, replicas: 3}, fails_over: majority}, failover: {mode: automatic}, health_check: {depth: liveness, seen_from: peers}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, fencing: stonith}, health_check: {depth: shallow}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, fencing: stonith}, health_check: {depth: deep}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b], failover: {mode: manual}, health_check: {depth: liveness}}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}

- id: service-check-misses-half-failures
  title: "Gray failure: the health check misses partial failures"
  category: gray-failure-blind
  severity: medium
  for: service
  let:
    restarts: known(service.health_check.on_failure) && service.health_check.on_failure == 'restart'
    observer: "service.only_consumes ? 'peers' : 'clients'"
  when:
    - "!service.external"
    - "!service.judges_itself"
    - service.health_check.depth in ['none', 'liveness', 'shallow']
    - service.failover.mode == 'automatic' || topology.has_partial_links
  message: >-
    The {service.name} health check ({service.health_check.depth}) passes even on an instance that hangs or drops work,
    so that instance is never replaced.
  why:
    - say: >-
        Components rarely fail completely. One that still responds while dropping or delaying some of its work is not
        replaced.
    - if: "!service.only_consumes"
      also: Its callers wait, retry and fill up their own queues.
  instead:
    - &watch_progress
      if: service.only_consumes
      say: >-
        Alert on the consumer lag and the processing failures of {service.name}. If an instance keeps failing while its
        dependencies are healthy, reopen its connections or restart it.
    - say: >-
        Measure the health of {service.name} from real requests, using the success rate and latency that its callers
        see. Remove an instance from rotation if it performs worse than its peers. Give operators a single action to
        remove an instance that the check misses.
  edit:
    - if: "!restarts"
      say: ".health_check.depth: end-to-end; .health_check.seen_from: {observer}"
  decision: whether a failing instance is removed from rotation instead of restarted
  record: ".health_check.depth: end-to-end; .health_check.on_failure: remove"
  points: [service.health_check.depth]
  sources: [{cite: huang17}, {cite: alquraishi20}, {cite: gunawi16}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {switch: {runs_in: [r/a], instances: 2, failover: {mode: automatic}, health_check: {depth: liveness, seen_from: peers}}}}
      - {topology: {regions: {r: {zones: [a, b]}}, links: [{between: [r/a, r/b], rtt: 1ms, partial: true}]}, services: {switch: {runs_in: [r/a, r/b], health_check: {depth: shallow}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {switch: {runs_in: [r/a], instances: 2, failover: {mode: automatic}, health_check: {depth: end-to-end, seen_from: clients}}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {switch: {runs_in: [r/a], instances: 2, failover: {mode: manual}, health_check: {depth: liveness, seen_from: peers}}}}

- id: health-seen-from-itself
  title: "Gray failure: the service reports its own health"
  category: gray-failure-blind
  severity: medium
  for: service
  let:
    restarts: known(service.health_check.on_failure) && service.health_check.on_failure == 'restart'
    observer: "service.only_consumes ? 'peers' : 'clients'"
  when:
    - "!service.external"
    - service.health_check.seen_from == 'itself'
  unless: service.health_check.depth in ['deep', 'end-to-end']
  message: >-
    {service.name} reports its own health ({service.health_check.depth} check), so it appears healthy even when it is
    cut off by a network partition or stalled on a dependency.
  why: The service sees only that it is running, not whether its work gets done.
  instead:
    - *watch_progress
    - say: >-
        Measure the health of {service.name} from the client side, using the success rate and latency of real or
        synthetic requests. Remove an instance from rotation only while enough others remain.
  edit:
    - if: restarts
      say: ".health_check.seen_from: {observer}"
    - say: ".health_check.depth: end-to-end; .health_check.seen_from: {observer}"
  points: [service.health_check.seen_from, service.health_check.depth]
  sources: [{cite: huang17}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], health_check: {depth: liveness, seen_from: itself}}}, operations: {browse: {service: shop}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], health_check: {depth: shallow, seen_from: itself, interval: 5s}}}, operations: {browse: {service: shop}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], health_check: {depth: end-to-end, seen_from: clients}}}, operations: {browse: {service: shop}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], health_check: {depth: liveness, seen_from: clients}}}, operations: {browse: {service: shop}}}

- id: nothing-detects-failure
  title: "No failure detection: nothing triggers the failover"
  category: gray-failure-blind
  severity: medium
  for: failure_detection
  when:
    - failure_detection.method == 'none'
    - failure_detection.on_suspect in ['failover', 'evict', 'reroute']
  message: >-
    {failure_detection.name} is supposed to act ({failure_detection.on_suspect}) when {failure_detection.watches} fails,
    but it has no method of detecting the failure.
  why: Without detection, nothing happens until an operator notices the failure, which is slow.
  instead: Start with a client-side health check and three observers, and act when a majority of them agree.
  edit: ".method: health-check; .observers: 3; .quorum_of_observers: true"
  points: [failure_detection.method]
  sources: [{cite: sre16, at: ch. 6}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: none, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b]}}, operations: {browse: {service: shop}}, failure_detection: {watch: {watches: shop, method: none, on_suspect: reroute}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}, failure_detection: {watch: {watches: orders, method: health-check, timeout: 30s, on_suspect: failover}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b]}}, operations: {browse: {service: shop}}, failure_detection: {watch: {watches: shop, method: none, on_suspect: alert}}}

- id: health-check-outruns-failover
  title: "Cascading failure: a store failover fails every health check"
  formerly: shared-dependency-fails-every-check
  category: common-mode-standby
  severity: medium
  for: service
  let:
    kept: service.checked.filter(c, !(c in service.slow_checked_stores))
  when:
    - service.dependency_fails_every_check
    - size(service.outrun_stores) > 0
  harm: >-
    A routine failover of {service.outrun_stores[0].name} can take down every instance of {service.name} simultaneously.
  message: >-
    The {service.name} health check also queries {service.outrun_stores[0].name}, and it marks an instance unhealthy
    after {service.health_check.missed} failed probes, {service.health_check.interval} apart. A failover of that store
    takes {service.outrun_stores[0].failover.timeout} or more, so all {service.instances} instances are removed from
    rotation before it completes.
  why: >-
    Instances return to rotation only after they pass the check again or are replaced. A brief pause in one store
    becomes a longer outage of the entire service.
  instead: >-
    Remove {names(service.outrun_stores)} from the health check, and monitor it separately. Alternatively, have the load
    balancer remove an unhealthy instance only while most other instances are healthy. If every instance fails the
    check, keep them all serving (fail open).
  edit:
    - if: size(kept) > 0
      say: ".health_check.checks: [{kept}]"
    - say: ".health_check.checks: ~; .health_check.depth: shallow"
  except: Not a problem if the load balancer routes to all instances when none passes, and nothing replaces them.
  points: [service.health_check.depth]
  sources: [{cite: awshealth}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, timeout: 30s}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, depends_on: [db], health_check: {depth: deep, interval: 5s, missed: 3}}}, operations: {browse: {service: shop}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, timeout: 1m}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, depends_on: [db], health_check: {depth: deep, interval: 5s, missed: 3}}}, operations: {browse: {service: shop}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, timeout: 10s}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, depends_on: [db], health_check: {depth: deep, interval: 5s, missed: 3}}}, operations: {browse: {service: shop}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: automatic, timeout: 30s}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, depends_on: [db], health_check: {depth: end-to-end, interval: 5s, missed: 3}}}, operations: {browse: {service: shop}}}

- id: shared-dependency-fails-every-check
  title: "Cascading failure: one dependency fails every health check"
  category: common-mode-standby
  severity: low
  for: service
  when:
    - service.dependency_fails_every_check
    - size(service.outrun_stores) == 0
    # Covered by health-check-includes-optional-dependency.
    - none: service.margins.exists(m, m.kind == 'probe' && m.status == 'violated')
  message: >-
    The {service.name} health check also queries {names(service.checked)}. If {pick(service.checked, 'that
    dependency', 'one of them')} fails, all {service.instances} instances fail the check together. None is left to
    handle the requests that could still succeed.
  why: >-
    A deep health check detects a single instance that cannot reach a dependency. However, the check also fails when the
    dependency itself is down, and replacing instances does not help in that case.
  instead: >-
    Have the load balancer remove an unhealthy instance only while most other instances are healthy. If every instance
    fails the check, keep them all serving (fail open).
    Alternatively, remove shared dependencies from the health check, and monitor them separately.
  except: Not a problem if the load balancer routes to all instances when none passes.
  points: [service.health_check.depth]
  sources: [{cite: awshealth}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {db: {product: postgresql, replicas: [r/a, r/b]}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, depends_on: [db], health_check: {depth: deep, seen_from: peers}}}, operations: {browse: {service: shop}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {flags: {runs_in: [r/a, r/b]}, gate: {runs_in: [r/a, r/b], instances: 2, depends_on: [flags], health_check: {depth: deep, seen_from: clients}}}, operations: {enter: {service: gate}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b]}}}, stores: {db: {product: postgresql, replicas: [r/a, r/b]}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, depends_on: [db], health_check: {depth: end-to-end, seen_from: clients}}}, operations: {browse: {service: shop}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, health_check: {depth: deep, seen_from: peers}}}, operations: {browse: {service: shop}}}

- id: liveness-check-includes-dependencies
  title: "Restart loop: the liveness check includes dependencies"
  category: unsafe-automation
  severity: high
  for: service
  let:
    optional: >-
      service.checked.filter(c, !(c in service.depends_on) && service.operations.exists(o, c in o.optional) &&
      service.operations.all(o, c in o.optional || !o.stores.exists(s, s.name == c) && !o.calls.exists(s, s.name == c)))
  when:
    - >-
      known(service.health_check.on_failure) ? service.health_check.on_failure == 'restart' :
      service.automated_by.exists(a, known(a.does) && a.does == 'restart')
    - service.health_check.depth in ['deep', 'end-to-end']
    - "!service.external"
  harm: A brief outage of one dependency can take down every instance of {service.name} for much longer.
  message: >-
    An instance of {service.name} is restarted when its health check fails, and that check also queries its
    dependencies. If one of them is down, all instances restart repeatedly.
  why: >-
    A restart cannot repair a dependency. It drops requests in progress and warm caches, and restart backoff delays
    recovery after the dependency returns.
  instead:
    - if: size(optional) > 0
      say: >-
        Make the liveness check test only the process (`depth: liveness`), and keep {names(optional)} out of every health
        check, because requests succeed without {pick(optional, 'it', 'them')}. Check only required dependencies in a
        readiness check, which removes an instance from rotation without restarting it.
    - say: >-
        Make the liveness check test only the process (`depth: liveness`). Check only required dependencies in a readiness
        check, which removes an instance from rotation without restarting it.
  edit:
    - if: size(service.health_check.checks) > 0
      say: ".health_check.depth: liveness; .health_check.checks: ~"
    - say: ".health_check.depth: liveness"
  points: [service.health_check.on_failure]
  sources: [{cite: awshealth}]
  examples:
    caught:
      - {stores: {db: {product: postgresql}}, services: {shop: {instances: 4, depends_on: [db], health_check: {depth: deep, on_failure: restart}}}}
      - {services: {flags: {}, gate: {instances: 2, depends_on: [flags], health_check: {depth: end-to-end, on_failure: restart}}}}
      - services: {shop: {instances: 3, health_check: {checks: [db, hot], on_failure: restart}}}
        stores: {db: {product: postgresql}, hot: {product: memcached, role: cache}}
        data: {page: {stores: [db, hot]}}
        operations: {show: {service: shop, reads: [page], optional: [hot]}}
    allowed:
      - {stores: {db: {product: postgresql}}, services: {shop: {instances: 4, depends_on: [db], health_check: {depth: deep, on_failure: remove}}}}
      - {stores: {db: {product: postgresql}}, services: {shop: {instances: 4, depends_on: [db], health_check: {depth: liveness, on_failure: restart}}}}

- id: probe-restarts-a-slow-store
  title: "Restart loop: the liveness check restarts a store that is only slow"
  category: unsafe-automation
  severity: high
  for: store
  let:
    patience: times(store.health_check.interval, double(store.health_check.missed))
    grace: "known(store.health_check.startup_grace) ? store.health_check.startup_grace : duration('0s')"
    stalls: known(topology.pauses.max) && topology.pauses.max > patience
    starts_slowly: known(store.capacity.cold_start) && seconds(store.capacity.cold_start) > seconds(grace) + seconds(patience)
  when:
    - known(store.health_check.on_failure) && store.health_check.on_failure == 'restart'
    - known(patience) && (stalls || starts_slowly)
  harm: A stall of {store.name} can become a much longer outage.
  message:
    - say: "{store.name} is restarted after {patience} without a successful check."
    - if: stalls
      also: A pause can last {topology.pauses.max}, so a node that is only stalled is restarted.
    - if: starts_slowly
      also: It takes {store.capacity.cold_start} to start, so it is restarted again before it is ready.
  why: A restart does not end a stall. It discards the caches, and begins the same recovery again.
  instead: Remove a node of {store.name} that fails its check from traffic, and do not restart it.
  edit: ".health_check.on_failure: remove"
  points: [store.health_check.on_failure]
  sources: [{cite: awshealth}]
  examples:
    caught:
      - topology: {regions: {east: {}}, pauses: {max: 60s}}
        stores: {db: {product: postgresql, health_check: {interval: 10s, missed: 3, on_failure: restart}}}
      - stores: {db: {product: mysql, capacity: {cold_start: 5m}, health_check: {interval: 10s, missed: 3, on_failure: restart}}}
    allowed:
      - topology: {regions: {east: {}}, pauses: {max: 60s}}
        stores: {db: {product: postgresql, health_check: {interval: 10s, missed: 3, on_failure: remove}}}
      - stores: {db: {product: mysql, capacity: {cold_start: 5m}, health_check: {interval: 10s, missed: 3, on_failure: restart, startup_grace: 10m}}}

- id: partition-evicts-a-region
  title: "Spurious eviction: a partition hides a whole region from its observers"
  category: failover-too-aggressive
  severity: high
  for: failure_detection
  let:
    homes: topology.regions.filter(r, failure_detection.runs_in.exists(p, (p + '/').startsWith(r.name + '/'))).map(r, r.name)
    cuts: >-
      topology.links.filter(l, known(l.outage) && l.outage > failure_detection.detection && size(l.regions) == 2 &&
      homes[0] in l.regions && failure_detection.watched_services.exists(s, l.regions.exists(r, r != homes[0] && r in s.regions)))
  when:
    - failure_detection.on_suspect == 'evict'
    - size(homes) == 1 && size(cuts) > 0
  harm: One broken link can evict every healthy member of {failure_detection.watches} in a region.
  message: >-
    {failure_detection.name} runs only in {homes[0]}, and evicts after {failure_detection.detection}. The link between
    {names(cuts[0].regions)} can be down for {cuts[0].outage}.
  why: An observer cannot tell a broken link from the failure of every node behind it.
  instead: >-
    Run an observer in each region, and let it evict only the members there. Stop evicting if a large share of them
    falls silent at once.
  decision: which observer may evict the members in each region
  record: .runs_in
  points: [failure_detection.runs_in]
  sources: [{cite: chent02}]
  examples:
    caught:
      - topology: &flaky-pair {regions: {a: {}, b: {}}, links: [{between: [a, b], rtt: 10ms, outage: 30m}]}
        services: &both-sides {runners: {runs_in: [a, b], instances: 40}}
        failure_detection: {beat: {watches: runners, runs_in: [a], method: heartbeat, interval: 5s, missed: 10, on_suspect: evict}}
      - topology: *flaky-pair
        services: {runners: {runs_in: [b], instances: 40}}
        failure_detection: {beat: {watches: runners, runs_in: [a], method: heartbeat, interval: 5s, timeout: 5m, on_suspect: evict}}
    allowed:
      - topology: *flaky-pair
        services: *both-sides
        failure_detection: {beat: {watches: runners, runs_in: [a, b], method: heartbeat, interval: 5s, missed: 10, on_suspect: evict}}
      - topology: *flaky-pair
        services: *both-sides
        failure_detection: {beat: {watches: runners, runs_in: [a], method: heartbeat, interval: 5s, missed: 10, on_suspect: alert}}
