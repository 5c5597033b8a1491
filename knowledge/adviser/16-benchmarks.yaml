# The figures on which a decision's benchmark runs. Those of the system apply to every subject, and zero means unknown.

- subject: system
  setup:
    regions: double(size(system.allowed_regions))
    round_trip: max_of(system.groups.map(g, g.hop))
    clock_offset: system.clock_offset

- subject: item
  setup:
    rate: item.write_rate
    keys: "item.appended ? 0.0 : item.count"
    hottest_share: item.hottest_share
    replicas: "item.authority == 'leaderless' ? item.copies : double(size(item.group.regions))"
    round_trip: "item.at_edge ? 0.0 : item.group.hop"

- subject: group
  setup:
    rate: sum(group.items.map(i, i.write_rate))
    replicas: group.voters
    faults: group.faults
    round_trip: group.hop
    timeout: group.suspect_after
    manual: "group.automatic ? 0.0 : 1.0"

- subject: write
  setup:
    rate: write.item.write_rate
    keys: "write.item.appended ? 0.0 : write.item.count"
    hottest_share: write.item.hottest_share

- subject: operation
  setup:
    rate: operation.run_rate
    steps: "max_of([2.0, double(size(operation.steps)) + (size(operation.own_writes) > 0 ? 1.0 : 0.0)])"
    call_time: max_of(operation.steps.filter(c, !c.own).map(c, c.service.latency))

- subject: call
  setup:
    rate: call.operation.run_rate

- subject: lock
  setup:
    lease: lock.ttl
    renewal: lock.renewal

- subject: cluster
  setup:
    interval: cluster.interval
    timeout: cluster.timeout
    members: cluster.members
