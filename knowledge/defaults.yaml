# Every value that the analysis may assume when a spec omits it, and the reference values that
# it compares timers with.
#
# Each key has a value (in the same units as a spec), a meaning, sources, and:
#   basis: measured     observed by the source
#          documented   given by the source as a default, target, limit or recommendation
#          derived      computed here; `formula` or the meaning explains how
#          planning     our own assumption, within the range of its sources, if any; replace it
#                       with your own measurement if a decision depends on it
#          format       defined by the spec format
#   field: the spec field that overrides the value. A value without one is a reference value,
#          or has no corresponding field.
# Values with no safe default are deliberately omitted and stay unknown: the maximum offset of
# unsynchronized clocks, an operation's rate, and a caller's timeouts.

# Distance ------------------------------------------------------------------------------------------

same-zone-rtt:
  value: 0.5ms
  meaning: Median round-trip time between two nodes in the same zone. Measured values range from 0.1 to 0.9 ms.
  basis: planning
  sources: [{cite: bailis13}, {cite: ibmlat}, {cite: painter}]
  field: topology.links[].rtt
cross-zone-rtt:
  value: 1.5ms
  meaning: Median round-trip time between two zones in the same region. Published averages range from 1.5 to 2.4 ms.
  basis: planning
  sources: [{cite: ibmlat}, {cite: painter}]
  field: topology.links[].rtt
cross-region-rtt:
  value: 140ms
  meaning: >-
    Median round-trip time between two regions whose provider and location are unknown. It is close to the median (142
    ms) of the 91 measured pairs in regions.yaml.
  basis: derived
  sources: [{cite: cloudping}]
  field: topology.links[].rtt
fibre-round-trip:
  value: 9.8ms
  meaning: Round-trip time per 1000 km of straight optical fiber (refractive index about 1.468).
  basis: derived
  formula: 2 * 1000 km * 4.9 us/km
  field: topology.regions.NAME.location
path-factor:
  value: 1.7
  meaning: >-
    Ratio of real round-trip time to that of straight fiber along the great circle. It is the median (1.66) of the 91
    measured pairs in regions.yaml, whose middle 80% ranges from 1.35 to 2.58. Shorter distances have larger factors.
  basis: derived
  sources: [{cite: cloudping}]
  field: topology.links[].rtt
same-zone-jitter:
  value: 0.1ms
  meaning: Standard deviation of round-trip time within a zone, excluding the rare stalls on shared hosts.
  basis: planning
  field: topology.links[].jitter
cross-zone-jitter:
  value: 0.3ms
  meaning: Standard deviation of round-trip time between zones in the same region.
  basis: planning
  field: topology.links[].jitter
cross-region-jitter:
  value: 3%
  meaning: Standard deviation of round-trip time between regions, as a fraction of the median.
  basis: planning
  field: topology.links[].jitter
link-loss:
  value: 0.01%
  meaning: Message loss rate on a healthy link.
  basis: planning
  field: topology.links[].loss

# Processing time -----------------------------------------------------------------------------------

flush-time:
  value: 2ms
  meaning: Median time to flush a write to stable storage of unknown type, such as a cloud network disk.
  basis: planning
  sources: [{cite: ongaro14}]
  field: stores.NAME.latency.flush
store-time:
  value: 0.5ms
  meaning: >-
    Median processing time in a store for one simple read or write, excluding flush and network time. An in-memory store,
    and a service that uses only memory, take a fifth of it.
  basis: planning
  field: stores.NAME.latency
object-store-time:
  value: 50ms
  meaning: >-
    Median processing time in an object store for a small object. (Amazon says to expect 100 to 200 ms; the median is
    below that range and the slowest 1% are above it.)
  basis: planning
  sources: [{cite: s3-perf}]
  field: stores.NAME.latency
service-time:
  value: 1ms
  meaning: Median time that a service spends on its own work per request.
  basis: planning
  field: services.NAME.latency
tail-factor:
  value: 5
  meaning: >-
    Ratio of p99 to median latency for a step with only a known median. (For Spanner's two-phase commit with one
    participant, the ratio of p99 to mean is 75.0 / 17.0 = 4.4.)
  basis: planning
  sources: [{cite: spanner, at: table 4}]
  field: stores.NAME.latency
external-service-time:
  value: 100ms
  meaning: Median latency of an external service.
  basis: planning
  field: services.NAME.latency
external-service-time-p99:
  value: 1s
  meaning: 99th percentile latency of an external service.
  basis: planning
  field: services.NAME.latency
query-time:
  value: 20ms
  meaning: Time of an indexed search that returns one page of rows.
  basis: planning
  field: operations.NAME.duration
message-time:
  value: 100ms
  meaning: Time to handle one message or row, excluding calls to external services.
  basis: planning
  field: operations.NAME.duration
log-archive-interval:
  value: 1m
  meaning: Age of the newest write that a point-in-time restore can recover.
  basis: planning
  field: stores.NAME.backups.every
cache-hit-ratio:
  value: 90%
  meaning: >-
    Share of reads that a warm cache serves. A budget is exceeded only if it is at 100% too, and is in question if it is
    with twice the misses.
  basis: planning
  field: stores.NAME.cache.hit_ratio
node-bandwidth:
  value: 3GB/s
  meaning: The most that one node of a store sends or receives, which is about what a 25 Gbit/s interface carries.
  basis: planning
  field: stores.NAME.limits
pause-max:
  value: 3s
  meaning: >-
    Longest process pause (garbage collection, machine migration) used in timing calculations. It is not a bound, so
    safety must not depend on it. Akka Cluster tolerates 3 s pauses by default, and Cassandra suspends failure detection
    after a 5 s local pause.
  basis: planning
  sources: [{cite: akka, at: acceptable-heartbeat-pause}, {cite: cass, at: FailureDetector}, {cite: klep16}]
  field: topology.pauses.max
reference-pause:
  value: 10s
  meaning: >-
    Pause that a failure detector should tolerate if it evicts or fails over. Most Azure maintenance that affects a VM
    pauses it for less than this, and some for up to 30 s.
  basis: documented
  sources: [{cite: azure-maintenance}]
  field: topology.pauses.max
reference-outage:
  value: 60s
  meaning: >-
    Transient outage that should not evict an instance with a longer cold start. OpenShift's leases are designed to
    tolerate this much API server disruption. It is a design target, not a measurement.
  basis: documented
  sources: [{cite: openshift-le}]
reference-skew:
  value: 30s
  meaning: >-
    Clock skew that an unfenced lease should tolerate if each node judges it by its own clock. It is the design target
    of OpenShift's leases, not a measurement.
  basis: documented
  sources: [{cite: openshift-le}]
  field: topology.clocks.max_offset

# Clocks --------------------------------------------------------------------------------------------

clock-offset-ntp:
  value: 100ms
  meaning: >-
    Maximum offset between nodes that synchronize with unknown NTP servers. Tens of milliseconds is typical over the
    public internet, 100 ms or more on asymmetric or congested routes, and under 1 ms on a good LAN. It is not a bound
    unless the error bound is tracked.
  basis: planning
  sources: [{cite: ntp}]
  field: topology.clocks.max_offset
clock-offset-chrony:
  value: 10ms
  meaning: >-
    Maximum offset between nodes that use chrony with nearby servers. Error bounds of 0.1 to 2 ms have been observed
    with a cloud provider's own time service.
  basis: planning
  sources: [{cite: clockbound}, {cite: ntp}]
  field: topology.clocks.max_offset
clock-offset-ptp:
  value: 100us
  meaning: >-
    Maximum offset between nodes that use PTP with hardware timestamps. Observed error bounds are about 40 us in clouds,
    and a few microseconds or less on LANs.
  basis: planning
  sources: [{cite: clockbound}, {cite: ieee1588}]
  field: topology.clocks.max_offset
clock-offset-clockbound:
  value: 2ms
  meaning: >-
    Error bound that ClockBound reports with a cloud time service; the high end of the observed range (0.5 to 2 ms).
  basis: measured
  sources: [{cite: clockbound}]
  field: topology.clocks.max_offset
clock-offset-truetime:
  value: 7ms
  meaning: Maximum TrueTime uncertainty, which follows a sawtooth from about 1 to 7 ms with a mean of 4 ms.
  basis: measured
  sources: [{cite: spanner, at: sec. 3}]
  field: topology.clocks.max_offset
clock-drift:
  value: 50ppm
  meaning: Clock drift rate between corrections. A lease must allow for it on both sides.
  basis: documented
  sources: [{cite: clockbound}]
  field: topology.clocks.drift
clock-drift-cautious:
  value: 200ppm
  meaning: Drift rate that Spanner assumes, which is 6 ms over its 30 s polling interval.
  basis: documented
  sources: [{cite: spanner, at: sec. 3}]
  field: topology.clocks.drift

# Failure rates -------------------------------------------------------------------------------------
# A lower failure rate for one component does not reduce correlated failures. Those are counted per
# zone, region and shared_fate group, and are never treated as independent.

node-availability:
  value: 99.9%
  meaning: Availability of a single node while its zone is up. Providers commit to 99.5% for a single virtual machine.
  basis: planning
  sources: [{cite: awscompute}]
zone-availability:
  value: 99.9%
  meaning: >-
    Availability of a single zone. This is a provider's published target for single-zone deployments, not a measurement.
  basis: documented
  sources: [{cite: gcp-reliability}]
region-availability:
  value: 99.99%
  meaning: >-
    Availability of a region with three zones. This is the target and the commitment that providers publish for
    multi-zone deployments, not a measurement.
  basis: documented
  sources: [{cite: gcp-reliability}, {cite: awscompute}]
  field: topology.regions.NAME.availability
link-availability:
  value: 99.99%
  meaning: Fraction of time that two regions can reach each other.
  basis: planning
link-time-between-cuts:
  value: 365d
  meaning: Mean time between partitions on a link, counting only those that last as long as its specified outage.
  basis: planning
external-service-availability:
  value: 99.9%
  meaning: Availability of an external service.
  basis: planning
  field: services.NAME.availability
node-time-between-failures:
  value: 90d
  meaning: Mean time between failures of a single node. A server typically runs for months between failures.
  basis: planning
  sources: [{cite: raft14, at: sec. 5.6}]

# Detection and failover ----------------------------------------------------------------------------

heartbeat-interval:
  value: 1s
  meaning: Heartbeat interval of a failure detector that does not specify one.
  basis: planning
  sources: [{cite: akka}, {cite: memberlist}]
  field: failure_detection.NAME.interval
heartbeat-missed:
  value: 3
  meaning: Number of consecutive missed heartbeats before a node is suspected.
  basis: planning
  field: failure_detection.NAME.missed
phi-threshold:
  value: 8
  meaning: >-
    Suspicion level at which a phi accrual detector marks a node as failed; the default in Cassandra and Akka Cluster.
    The equivalent in seconds depends on the fitted distribution.
  basis: documented
  sources: [{cite: cass}, {cite: akka}]
  field: failure_detection.NAME.phi
false-failovers:
  value: 0.033/d
  meaning: Acceptable rate of spurious failovers, about one per month.
  basis: planning
election-heartbeat:
  value: 100ms
  meaning: Heartbeat interval of a consensus leader.
  basis: documented
  sources: [{cite: etcd, at: tuning}]
  field: stores.NAME.settings
election-timeout:
  value: 1s
  meaning: Time without a heartbeat after which a consensus follower starts an election.
  basis: documented
  sources: [{cite: etcd, at: tuning}]
  field: stores.NAME.settings
failover-time-consensus:
  value: 3s
  meaning: >-
    Time without a leader after a consensus leader crashes; etcd takes 1 to 3 s. The product's own default takes
    precedence.
  basis: planning
  sources: [{cite: etcd, at: tuning}]
  field: stores.NAME.failover.timeout
failover-time-automatic:
  value: 30s
  meaning: >-
    Time without a leader when an external failover manager promotes a replica. Patroni takes 30 to 45 s by default, and
    Redis Sentinel just over 30 s.
  basis: planning
  sources: [{cite: patroni-dyn}, {cite: redis-conf}]
  field: stores.NAME.failover.timeout
failover-time-manual:
  value: 30m
  meaning: Time for an operator to respond to a page, diagnose the problem and promote a replica.
  basis: planning
  field: stores.NAME.failover.timeout
takeover-recovery:
  value: 2s
  meaning: Time that a new leader needs to replay its log and warm up before it serves requests.
  basis: planning
lease-ttl:
  value: 15s
  meaning: TTL of a leader lease; the default in Kubernetes leader election.
  basis: documented
  sources: [{cite: k8sle}]
  field: coordination.NAME.lease.ttl
lease-renewal-share:
  value: 33%
  meaning: >-
    Fraction of a lease's TTL after which it should be renewed, to survive one lost renewal. To survive two, renew
    slightly earlier, every (T (1 - 2 rho) - RTT) / 3, where T is the TTL and rho is the clock drift rate.
  basis: derived
  formula: (j + 1) r + RTT <= T (1 - 2 rho)
  sources: [{cite: gray89}]
  field: coordination.NAME.lease.renew_every

# Staleness -----------------------------------------------------------------------------------------

replication-lag:
  value: 100ms
  meaning: Median lag of an asynchronous replica, in addition to network delay.
  basis: planning
replication-lag-p99:
  value: 1s
  meaning: >-
    99th percentile lag of an asynchronous replica under load. DynamoDB global tables usually stay within 1 s, with no
    guarantee. Lag is unbounded during partitions and under heavy load.
  basis: planning
  sources: [{cite: ddb-gt}]

# Retries, load, messages ---------------------------------------------------------------------------

retry-budget:
  value: 10%
  meaning: Maximum fraction of requests that may be retries.
  basis: documented
  sources: [{cite: sre16, at: ch. 21}, {cite: awsjit}]
  field: operations.NAME.retries.budget
retry-base:
  value: 100ms
  meaning: Base delay for exponential backoff. Each delay is chosen at random from 0 to min(cap, base * 2^attempt).
  basis: planning
  sources: [{cite: awsjit}]
  field: operations.NAME.retries.backoff
retry-cap:
  value: 10s
  meaning: Maximum delay for exponential backoff.
  basis: planning
  sources: [{cite: awsjit}]
  field: operations.NAME.retries.backoff

# Operations ----------------------------------------------------------------------------------------

restore-drill:
  value: 90d
  meaning: Maximum time between restore tests. Replication is not a backup.
  basis: planning
  sources: [{cite: sre16, at: ch. 26}]
  field: stores.NAME.backups.restore_tested

# Failure assumptions and priorities ----------------------------------------------------------------

survive:
  value: zone
  meaning: The failure that every operation is evaluated against.
  basis: planning
  field: requirements.survive
fault-model:
  value: crash
  meaning: How nodes fail.
  basis: format
  field: topology.fault_model
trust:
  value: single-organization
  meaning: Who operates the nodes.
  basis: format
  field: topology.trust
priorities:
  value: [durability, correctness, availability, latency, cost, simplicity, maintainability, time-to-market]
  meaning: Which requirement takes priority when two conflict.
  basis: planning
  field: priorities
