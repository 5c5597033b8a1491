topic: failure-detection
title: Failure detection
for: failure_detection
let:
  method: failure_detection.method
  moves_a_region: >-
    failure_detection.on_suspect == 'reroute' && topology.regions.exists(r, r.name ==
    failure_detection.watches)
  promotes_without_election: >-
    failure_detection.on_suspect == 'failover' && failure_detection.watched_stores.exists(s,
    s.fails_over != 'majority')
  elects_by_majority: >-
    size(failure_detection.watched_stores) > 0 && failure_detection.watched_stores.all(s,
    s.fails_over == 'majority')
  observers_vote: >-
    known(failure_detection.quorum_of_observers) && failure_detection.quorum_of_observers
  observers_decide: >-
    failure_detection.quorum_of_observers && (method == 'health-check' || !elects_by_majority)
  rests_on_lease: >-
    known(method) && method == 'lease' && !observers_vote &&
    !failure_detection.watched_stores.exists(s, s.fails_over == 'majority')
asks: How does {failure_detection.name} decide that {failure_detection.watches} has failed?
current: >-
  rests_on_lease ? 'lease'
  : method == 'phi-accrual' ? 'phi-accrual'
  : method in ['swim', 'gossip'] ? 'swim'
  : method == 'none' ? ''
  : observers_decide ? 'quorum-of-observers'
  : method == 'health-check' ? 'platform-timeouts' : 'fixed-heartbeat'
today:
  - if: method == 'heartbeat' && !known(failure_detection.quorum_of_observers) && !elects_by_majority
    say:
      - if: failure_detection.observers == 1
        say: Heartbeats to a single observer
      - say: Heartbeats with a fixed timeout
options:
  platform-timeouts:
    title: Platform health checks
    phrase: health checks
    page: heartbeat
    parameters: &timers
      - {if: [interval, timeout], say: "$subject probes every $interval, and acts after $timeout without a response."}
      - {if: outlasted, say: That outlasts a pause of $outlasted.}
    alternative: ["Gossip needs no central observer, but pays off only with hundreds of members."]
    test: &detects ["a node that you stop is detected in time, and one that you pause briefly is not"]
    summary:
      - if: failure_detection.on_suspect == 'alert'
        say: >-
          A platform health checker probes {failure_detection.watches}, and pages an operator after a few failed probes.
      - say: >-
          The load balancer or scheduler probes instances, and removes an instance from service after a few failed
          probes.
    excluded:
      - if: >-
          failure_detection.on_suspect == 'failover' && failure_detection.watched_stores.exists(s,
          s.nodes > 1 && s.role != 'cache')
        why: >-
          Failing over {names(failure_detection.watched_stores)} must be decided by a majority of observers, not by a
          single health checker.
        sources: [{cite: ct96}]
    costs:
      - - if: failure_detection.on_suspect == 'alert'
          say: There is only one observer, and it may itself be partitioned.
        - say: There is only one observer, and it must be prevented from removing most instances simultaneously.
    revisit:
      - There are more than 100 instances, or a suspected failure triggers an irreversible action.
    learn: [failure-detection]
  fixed-heartbeat:
    title: Heartbeats with a fixed timeout
    phrase: heartbeats
    page: heartbeat
    parameters: *timers
    alternative: ["A phi accrual detector adapts to the delays, but pays off only if they vary widely."]
    test: *detects
    summary: A node is suspected after several missed heartbeats. The underlying protocol then decides by majority.
    costs:
      - All links share one timeout, which is too short for the worst link and too long for the rest.
    revisit:
      - There is more than one spurious failover a month, or detection takes more than a third of the RTO.
    simpler: platform-timeouts
    learn: [failure-detection]
  lease:
    title: Lease expiry
    summary: >-
      The lease holder acts for {failure_detection.watches}. A successor can take over only after the lease has expired.
    excluded:
      - if: "!rests_on_lease"
        why: Lease expiry alone does not trigger a failover of {failure_detection.watches}.
    costs:
      - A holder that pauses for longer than its lease loses the lease, and does not find out until it next checks.
    revisit:
      - The lease duration exceeds a third of the RTO, and a shorter lease would expire while its holder is healthy.
    learn: [failure-detection, leader-election-and-leases]
  quorum-of-observers:
    title: Health checks by a quorum of observers
    phrase: a quorum of observers
    page: heartbeat
    parameters: *timers
    alternative: ["A single observer cannot tell a failed node from its own isolation."]
    test: *detects
    summary: >-
      Three or more observers probe from different failure domains. A majority must agree before any action is taken.
    excluded:
      - if:
          - >-
            failure_detection.on_suspect in ['alert', 'reroute'] &&
            size(failure_detection.watched_stores) == 0
          - "!observers_vote && !moves_a_region"
        why: A suspected failure triggers no irreversible action here.
      - if: rests_on_lease
        why: >-
          A lease determines which instance acts for {failure_detection.watches}. Voting observers would be a second,
          competing authority.
        sources: [{cite: klep16}]
    costs:
      - You have to run three observers, each in a separate location.
    covers: [one-observer-promotes]
    revisit:
      - - if: size(failure_detection.watched_stores) > 0
          say: >-
            You replace {names(failure_detection.watched_stores)} with a product that has built-in majority election.
        - say: The observers have not disagreed for a year, which suggests that one is enough.
    simpler: fixed-heartbeat
    learn: [failure-detection]
  phi-accrual:
    title: Phi accrual failure detector
    phrase: a phi accrual failure detector
    page: phi-accrual
    parameters: [{if: [interval, phi], say: "$subject expects a heartbeat every $interval, and suspects a node at a phi of $phi."}]
    alternative: ["A fixed timeout is simpler, but must suit the slowest link."]
    test: *detects
    summary: >-
      The timeout adapts to the measured distribution of heartbeat intervals. The detector outputs a suspicion level
      rather than a yes or no.
    excluded:
      - if: promotes_without_election
        why: >-
          This option only improves the accuracy of a single observer. Failing over
          {names(failure_detection.watched_stores)} still requires several observers.
        sources: [{cite: phi04}]
    costs:
      - >-
        The threshold is meaningful only for the fitted distribution. With an exponential fit, phi 8 corresponds to 18
        mean intervals without a heartbeat.
    revisit:
      - The resulting detection time exceeds a third of the RTO.
    simpler: fixed-heartbeat
    learn: [failure-detection]
  swim:
    title: SWIM membership
    avoids:
      - {harm: overload}
    phrase: SWIM gossip
    page: gossip
    parameters:
      - if: [interval, timeout]
        say: >-
          The period is $interval. A member that answers no probe is first suspected, and declared dead only if it has not
          refuted the suspicion within $timeout.
      - {if: outlasted, say: That outlasts a pause of $outlasted.}
    alternative: ["All-to-all heartbeats are simpler, but their traffic grows with the square of the members."]
    test: *detects
    summary: >-
      In each period, every member probes one other member, and asks a few others to probe it if there is no response.
      Membership updates spread by gossip, with constant load per member.
    excluded:
      - if: failure_detection.on_suspect == 'failover'
        why: Members of a gossip group can temporarily disagree, so the leader must still be chosen by a vote.
        sources: [{cite: swim02}]
      - if: >-
          failure_detection.watched_services.exists(s, s.operations.exists(o, o.guard ==
          'single-writer'))
        why: >-
          Each instance is the single writer of the data it owns. Two different membership views would produce two
          owners.
        sources: [{cite: swim02}, {cite: klep16}]
    costs:
      - >-
        Members disagree for seconds at a time. A slow member suspects healthy ones, unless it accounts for its own
        slowness (Lifeguard).
    revisit:
      - There are fewer than 50 members, so a single health checker works just as well.
    simpler: platform-timeouts
    learn: [failure-detection]
