# Replication, second part: how data that has a leader survives failures.

- groups:
    scheme: item.scheme
    # Only data that must lose nothing with a region pays for a commit across regions, and relaxed data waits for no standby.
    # Files that have a home need a store in each region.
    tier: "item.scheme == 'file' && item.homed ? 2.0 : item.relaxed ? -1.0 : item.scheme == 'leader' && item.loses_nothing_with_region ? 1.0 : 0.0"

- subject: group
  traits:
    scheme:
      means: The scheme of its items.
      type: word
      is: group.items[0].scheme
    survive:
      means: The largest failure that it must survive.
      type: word
      words: [region, zone, node, unknown]
      is: >-
        group.operations.exists(o, o.survive == 'region') ? 'region' : group.operations.exists(o, o.survive == 'zone') ? 'zone' :
        group.operations.exists(o, o.survive == 'node') ? 'node' : 'unknown'
    has_loss_limit:
      means: It has an RPO.
      is: group.items.exists(i, i.has_loss_limit)
    loss:
      means: Its RPO.
      type: number
      is: least(group.items.map(i, i.loss))
    recovery_time:
      means: Its RTO.
      type: number
      is: least(group.operations.map(o, o.recovery_time))
    availability:
      means: Its highest availability target.
      type: number
      is: max_of(group.operations.map(o, o.availability))
    faults:
      means: The node failures that it must tolerate.
      type: number
      is: max_of(group.operations.map(o, o.faults))
    voters:
      means: The members of a majority quorum system, 2f + 1.
      type: number
      is: 2.0 * max_of([1.0, group.faults]) + 1.0
    quorum:
      means: A majority of those.
      type: number
      is: ceil(group.voters / 2.0)
    regional:
      means: It must survive a region failure, and another region may hold it.
      is: group.survive == 'region' && size(group.standbys) > 0 && !(group.scheme == 'home' && group.items.exists(i, i.resident))
    strict:
      means: It has an invariant, or an operation requires strong consistency.
      is: group.items.exists(i, i.strict) || group.operations.exists(o, o.strong)
    partitioned:
      means: It needs several leaders.
      is: group.items.exists(i, i.beyond_one_leader)
    commits_locally:
      means: A commit across regions would break a latency target, and latency has priority.
      is: system.prefers_latency && size(group.slow_across_regions) > size(group.slow_operations)
    automatic:
      means: An operator is too slow for its failover.
      is: group.recovery_time <= 600.0 || !finite(group.recovery_time) && group.availability >= 0.9999
    restorable:
      means: Its targets allow for a restore from backup, and the spec has a place for the backup.
      is:
        - group.recovery_time >= 14400.0 && finite(group.recovery_time) && group.loss >= 300.0 && group.has_loss_limit
        - group.survive != 'region' || group.regional
    has_targets:
      means: It has a target for failures.
      is: group.survive != 'unknown' || group.has_loss_limit || finite(group.recovery_time) || group.availability > 0.0 || group.faults > 0.0
    busy:
      means: It has money, an unstated rate, or more than two requests a second.
      is: >-
        group.items.exists(i, i.class == 'money') || group.operations.exists(o, !o.background && o.rate == 0.0) ||
        sum(group.operations.map(o, o.rate)) > 2.0

- table: replication
  title: Replication with a leader
  question: replication
  subject: group
  for: group.scheme == 'leader' && size(group.operations) > 0
  figures: [voters, quorum, hop]
  options:
    - id: one-node
      title: One node with backups
      unless:
        - {if: "group.survive != 'unknown' && !group.restorable", fact: "`survive: {group.survive}`"}
        - {if: group.faults > 0.0, fact: "`tolerate_faults: {group.faults}`"}
        - {if: group.loss < 60.0, fact: "RPO {time(group.loss)}"}
        - {if: group.recovery_time < 1800.0, fact: "RTO {time(group.recovery_time)}"}
        - {if: group.availability >= 0.999, fact: "{percent(group.availability)} availability"}
        - if: "!group.has_targets && group.busy || !group.has_loss_limit && group.items.exists(i, i.class == 'money')"
          fact: "assumed: an acknowledged write must outlive a machine"
        - {if: group.partitioned, fact: the load exceeds one node}
      implements: [survive, data_loss, recovery_time]
      answer: One node, with backups
      because:
        - {if: group.has_targets, say: the targets allow a restore}
        - say: "a small load, and no target for failures"
      rank: 45
      lead: Keep {subject} on one database node with tested backups.
      why: No stated target needs a standby or consensus.
      step:
        - if: group.survive == 'region'
          say: "**Run one node for {subject},** and keep its backups in another region."
        - say: "**Run one node for {subject},** and keep its backups in another failure domain."
        - if: finite(group.loss)
          also: Archive its log more often than every {time(group.loss)}.
        - if: finite(group.recovery_time)
          also: Test regularly that a restore takes under {time(group.recovery_time / 2.0)}.
        - if: "!finite(group.recovery_time)"
          also: Test a restore regularly.
      cost: A dead machine means downtime for {subject} until the restore, and loses the writes since the last backup.
      failures:
        leader: Restart the node, or restore the backup.
      test: Restore a backup onto an empty machine, and time it.
      edits:
        - set:
            stores:
              "+{group.items[0]}-db":
                product: sql
                replicas: "{cycle(group.leader.places, 1.0)}"
                replication: none
                backups:
                  restore_tested: "true"
                  restore_takes: "{finite(group.recovery_time) ? notation(group.recovery_time / 2.0) : ''}"
                  at: "{group.regional ? [group.standbys[0].places[0]] : group.leader.places.filter(p, p != group.leader.places[0])}"
      admits:
        - exactly-once-not-met
        - invariant-not-met: group.items.exists(i, intersects(i.invariants, ['sequential-id', 'monotonic']))
          single-node-must-survive: group.restorable
          one-region-while-a-region-must-be-survived: group.restorable
      sources: [{cite: pg-archive}]

    - id: asynchronous-standby
      title: An asynchronous standby
      benchmark: {fault: leader-loss, rival: one-node, option: asynchronous, also: [synchronous]}
      only_if:
        - group.items.all(i, i.relaxed) || group.partitioned && group.items.all(i, i.has_loss_limit || i.relaxed) && group.loss > 0.0
        - group.writers.all(o, !o.exactly_once && o.atomicity != 'all-or-nothing')
        - "!group.strict && !group.regional && !group.items.exists(i, i.class == 'money')"
        - group.faults <= 1.0 && group.recovery_time > 30.0
      implements: [survive, data_loss, recovery_time, availability, tolerate_faults]
      answer: A leader with an asynchronous standby
      because:
        - {if: group.has_loss_limit, say: some loss is allowed}
        - say: "assumed: the last measurements may be lost"
      rank: 53
      lead:
        - if: group.partitioned
          say: Partition {group.items.filter(i, i.beyond_one_leader)}, and replicate each partition asynchronously.
      step:
        - say: "**Acknowledge writes to {subject} at the leader alone,** and copy them to a standby in another failure domain."
        - if: finite(group.loss)
          also: Slow the writers before the lag reaches {time(group.loss)}.
      cost: A failover loses the unreplicated writes to {subject}, even ones that a client has read.
      failures:
        leader: The standby of {subject} takes over without the unreplicated writes.
      test: Kill a leader of {subject} under load, and count the lost writes.
      edits:
        - set:
            stores:
              "+{group.items[0]}-db":
                product: sql
                replicas: "{cycle(group.leader.places, 2.0)}"
                replication: async
                failover: {mode: automatic, timeout: "{notation(group.suspect_after)}", fencing: lease}
      sources: [{cite: pg-ha}]

    - id: standby
      title: A synchronous standby in one region
      benchmark: {fault: leader-loss, rival: asynchronous, option: synchronous}
      unless:
        - {if: group.regional, fact: "`survive: region`"}
        - {if: group.recovery_time <= 30.0, fact: "RTO {time(group.recovery_time)}"}
        - {if: group.faults > 1.0, fact: "`tolerate_faults: {group.faults}`"}
        - {if: "group.has_targets && group.items.exists(i, i.class == 'coordination')", fact: other processes coordinate through it}
      implements: [survive, data_loss, recovery_time, availability, tolerate_faults]
      answer: A leader with a synchronous standby
      rank: 44
      lead:
        - {if: group.partitioned, say: "Partition {group.items.filter(i, i.beyond_one_leader)}, and give each partition a leader with a synchronous standby."}
        - {if: system.has_owners, say: "Give each owner of {subject} one database with a synchronous standby."}
        - say: Keep {subject} in one database with a synchronous standby.
      why: An asynchronous standby would lose acknowledged writes in a failover. Raft would fail over sooner, but no stated target needs that.
      step:
        - if: system.multi_region
          say: "**Lead {subject} in {group.leader},** and acknowledge a commit only once a standby has it."
        - say: "**Replicate {subject} synchronously:** acknowledge a commit only once a standby has it."
        - if: group.leader.zones > 2.0
          also: Run two standbys in other zones, either of which may acknowledge.
        - if: group.leader.zones == 2.0
          also: >-
            Put the standby in the other zone, and the vote that decides a failover in a third place. That vote must also allow one zone
            to run alone while the other is down.
        - if: group.leader.zones < 2.0
          also: Run two standbys on other machines, either of which may acknowledge.
        - also: Use failover tooling that fences the old leader, and promotes only a standby with every commit.
      fork:
        ask: Is it enough for {subject} to tolerate one failed replica?
        if_yes: [{operations: group.operations, set: {operations: {"{each}": {requirements: {tolerate_faults: "1"}}}}}]
        if_no: [{operations: group.operations, set: {operations: {"{each}": {requirements: {tolerate_faults: "2"}}}}}]
        if: group.faults == 0.0 && intersects(system.asked, ['quorum', 'leaderless', 'raft', 'paxos']) && group.items.all(i, i.class != 'coordination')
        key: tolerate_faults
        text: That tolerates one failed replica. If two may be down at once, use Raft with 5 voters, which commits and reads on 3.
        assumption: That tolerates one failed replica.
      cost:
        - if: system.multi_region
          say: Writes to {subject} stop while {group.leader} is unreachable, and clients elsewhere pay the round trip to it.
        - say: Writes to {subject} pause during a failover, and one that times out may still have committed.
      failures:
        leader: The standby of {subject} takes over with every acknowledged write. Writes pause meanwhile.
      test: Isolate the leader under load, check for lost writes, and time the recovery.
      edits:
        - set:
            stores:
              "+{group.items[0]}-db":
                product: sql
                replicas: "{cycle(group.leader.voting_places, 3.0)}"
                replication: sync
                failover: {mode: automatic, timeout: "{notation(group.suspect_after)}", fencing: lease}
      sources: [{cite: pg-ha}, {cite: patroni-rep}]

    - id: raft
      title: Raft in one region
      benchmark:
        - {if: "group.faults > 1.0 && group.faults <= 4.0", fault: replicas-down, rival: small-raft, option: raft}
        - {if: "group.suspect_after <= 15.0", fault: leader-loss, rival: synchronous, option: raft}
        - none: With a timeout as long as a standby's, no fault of one node tells the two apart.
      unless:
        - {if: group.regional, fact: "`survive: region`"}
      implements: [survive, data_loss, recovery_time, availability, tolerate_faults]
      answer: "Raft: {group.voters} voters, commit on {group.quorum}"
      rank: 50
      lead: "Replicate {subject} with Raft: {group.voters} voters, any {group.quorum} of which commit."
      why: A majority elects a new leader by itself within seconds. Paxos has the same quorums, and serves as well if your store uses it.
      step:
        - say: "**Keep {subject} in an existing Raft store** with {group.voters} voters in different failure domains."
        - if: system.multi_region
          also: Run them in {group.leader}.
        - if: group.leader.zones == 2.0
          also: Two zones cannot keep a majority after losing either, so put one voter in a third place.
        - also: The leader confirms its majority before a linearizable read.
      cost: Without {group.quorum} of the {group.voters} voters, writes and linearizable reads of {subject} stop.
      failures:
        leader: Any {group.quorum} voters of {subject} elect another, and no acknowledged write is lost.
        new-node: It catches up as a non-voter. Change one voter at a time.
      test: Isolate the leader under load, check for lost writes, and time the recovery.
      edits:
        - set:
            stores:
              "+{group.items[0]}-db":
                product: sql
                replicas: "{cycle(group.leader.voting_places, group.voters)}"
                replication: raft
                failover: {mode: automatic, timeout: "{notation(group.suspect_after)}"}
      sources: [{cite: raft14}, {cite: howard20}]

    - id: recovery-region
      title: An asynchronous standby in a second region
      benchmark: {fault: region-loss, rival: one-region, option: asynchronous, also: [synchronous]}
      unless:
        - {if: "group.loss == 0.0 && !group.commits_locally", fact: "`survive: region` with RPO 0"}
        - if: "!group.has_loss_limit && !group.commits_locally && size(group.standbys) > 1 && (group.strict || group.recovery_time <= 30.0)"
          fact: "`survive: region`, assuming RPO 0"
      implements: [survive, data_loss, recovery_time, availability, {tolerate_faults: group.faults <= 1.0}]
      answer: A leader in {group.leader}, and an asynchronous standby in {group.standbys[0]}
      because: [{if: finite(group.loss) && group.loss > 0.0, say: "`survive: region` with RPO {time(group.loss)}"}]
      rank: 55
      lead: Lead {subject} in {group.leader}, with an asynchronous standby in {group.standbys[0]}.
      why: A commit across regions would lose nothing, but every write would wait for it.
      step:
        - say: "**Lead {subject} in {group.leader},** with a synchronous standby there and an asynchronous one in {group.standbys[0]}."
        - if: finite(group.loss) && group.loss > 0.0
          also: The RPO holds only while the lag is under {time(group.loss)}, so alert at half of that.
        - if: group.automatic
          also: A majority of three sites decides the regional failover, and the old leader stops when its lease from them expires.
        - if: group.automatic && size(group.standbys) == 1
          also: That needs a witness in a third place.
        - if: "!group.automatic"
          also: An operator decides the regional failover, and fences the old leader first.
      fork:
        ask: May a region failure lose the last minute of writes to {subject}?
        if_yes: [{items: group.items, set: {data: {"{each}": {data_loss: 1m}}}}]
        if_no: [{items: group.items, set: {data: {"{each}": {data_loss: none}}}}]
        if: "!group.has_loss_limit"
        key: data_loss
        text: If a region failure may lose the last writes, that is enough. If not, every commit must wait for {group.standbys[0]}.
        assumption: This assumes that a region failure may lose the last writes.
      gap:
        - if: group.items.exists(i, i.strict)
          say: >-
            After a regional failover, acknowledged changes to {group.items.filter(i, i.strict)} can be missing, so the same thing can
            be granted twice. Keep the old leader's log, and reconcile it.
        - if: &sees_history group.operations.exists(o, o.strong || o.session || o.causal || o.exactly_once || o.model == 'sequential' || o.atomicity == 'all-or-nothing')
          also: A regional failover can undo writes to {subject} that clients have seen, so the other guarantees hold only between failovers.
        - if: group.writers.exists(o, size(o.calls) > 0)
          also: A regional failover can lose the record of a call that did happen, so reconcile with each callee before resuming.
      cost: Losing {group.leader} loses its unreplicated writes, and stops the others until the failover is done.
      failures:
        leader: The local standby of {subject} takes over. Losing {group.leader} loses what {group.standbys[0]} had not received.
      test: Rehearse the regional failover, and measure its time and the lost writes.
      edits:
        - set:
            stores:
              "+{group.items[0]}-db":
                product: sql
                replicas: ["{cycle(group.leader.places, 3.0)}", {place: "{group.standbys[0].places[0]}", role: standby}]
                replication: sync
                failover:
                  mode: automatic
                  timeout: "{notation(group.suspect_after)}"
                  fencing: lease
                  cross_region: "true"
                  region_mode: "{group.automatic ? 'automatic' : 'manual'}"
      admits:
        - outage-without-recovery-objective
        - required-model-not-provided: *sees_history
          exactly-once-not-met: *sees_history
          atomicity-not-met: *sees_history
          invariant-not-met: group.items.exists(i, i.strict)
      sources: [{cite: patroni-multi-dc}]

    - id: two-regions
      title: Synchronous replication in two regions
      benchmark: {fault: region-loss, rival: asynchronous, option: synchronous}
      only_if: size(group.standbys) == 1
      implements: [survive, data_loss, recovery_time, availability, {tolerate_faults: group.faults <= 1.0}]
      answer:
        - {if: group.automatic, say: "Synchronous in {group.leader} and {group.standbys[0]}, with a witness"}
        - say: Synchronous in {group.leader} and {group.standbys[0]}, with manual failover
      rank: 62
      lead:
        - if: group.automatic
          say: Commit {subject} in both {group.leader} and {group.standbys[0]}, and add a witness in a third place to decide the failover.
        - say: Commit {subject} in both {group.leader} and {group.standbys[0]}, and fail over manually.
      why: An asynchronous standby would lose acknowledged writes with a region, and promotion on a timeout alone would risk split brain.
      step:
        - say: >-
            **Lead {subject} in {group.leader}, and commit in {group.standbys[0]} too.** Two regions cannot tell a dead peer from a
            broken link.
        - if: group.automatic
          also: Add a witness in a third place, which stores no data. The region that gets its vote continues alone, and the other stops.
      gap:
        - if: "!group.automatic"
          say: Commits to {subject} block until an operator fences the unreachable region.
        - also: While one region runs alone, new writes to {subject} exist only there. Do not promote the other until it has caught up.
      cost: Every commit to {subject} waits for a round trip between the regions.
      failures:
        leader: "{group.standbys[0]} takes over {subject} with every acknowledged write. Writes stop until then."
      test: Cut only the link between the regions, and check that there is never a second leader.
      edits:
        - set:
            stores:
              "+{group.items[0]}-db":
                product: sql
                replicas: ["{group.leader.places[0]}", "{group.standbys[0].places[0]}"]
                replication: sync
                failover:
                  mode: "{group.automatic ? 'automatic' : 'manual'}"
                  timeout: "{notation(group.suspect_after)}"
                  fencing: lease
                  cross_region: "true"
      admits: [outage-without-recovery-objective, {failure-not-survived: "!group.automatic", too-few-spare-nodes: "!group.automatic"}]
      sources: [{cite: patroni-multi-dc}, {cite: gl12}]

    - id: raft-regions
      title: Raft across three regions
      benchmark: {fault: region-loss, rival: asynchronous, option: raft}
      implements: [survive, data_loss, recovery_time, availability, tolerate_faults]
      answer: "Raft across three regions: {group.voters} voters, commit on {group.quorum}"
      rank: 60
      lead: Replicate {subject} with Raft across three regions, so that a majority outlives any one of them.
      why: An asynchronous copy would lose acknowledged writes with a region, and two regions cannot tell a dead peer from a broken link.
      step:
        - say: >-
            **Keep {subject} in an existing Raft store,** with {group.voters} voters spread evenly over {group.leader},
            {group.standbys[0]} and {group.standbys[1]}. Prefer the leader in {group.leader}.
        - if: group.hop > 0.0
          also: A commit then waits {time(group.hop)} for {group.standbys[0]}, and longer while that region is down.
      cost: Every write to {subject} crosses regions, and fails in a region that is cut off from the majority.
      failures:
        leader: Any {group.quorum} voters of {subject} elect another, and no acknowledged write is lost.
        new-node: It catches up as a non-voter. Change one voter at a time.
      test: Isolate the leader's region under load, check for lost writes, and time the recovery.
      edits:
        - set:
            stores:
              "+{group.items[0]}-db":
                product: sql
                replicas: "{cycle([group.leader.places[0], group.standbys[0].places[0], group.standbys[1].places[0]], group.voters)}"
                replication: raft
                failover: {mode: automatic, timeout: "{notation(group.suspect_after)}"}
      sources: [{cite: raft14}, {cite: crdb-surv}]

- table: recovery
  title: Recovery of a home region
  question: replication
  subject: group
  for: group.scheme == 'home' && group.regional
  options:
    - id: asynchronous
      title: An asynchronous copy of each home
      benchmark: {fault: region-loss, rival: one-region, option: asynchronous, also: [synchronous]}
      unless:
        - {if: "group.loss == 0.0 && !group.commits_locally", fact: "`survive: region` with RPO 0"}
      implements: [survive, data_loss, recovery_time]
      answer: An asynchronous copy of each home in another region
      because: "`survive: region`"
      rank: 54
      step:
        - say: "**Copy each home of {subject} asynchronously to another region.**"
        - if: finite(group.loss) && group.loss > 0.0
          also: The RPO holds only while the lag is under {time(group.loss)}, so alert at half of that.
        - if: group.automatic
          also: A majority of three sites moves a lost home, and a home stops writing when its lease from them expires.
        - if: group.automatic && size(group.standbys) == 1
          also: That needs a witness in a third place.
        - if: "!group.automatic"
          also: An operator moves a lost home, and fences it first.
      gap:
        - say: Losing a region loses its unreplicated writes to {subject}.
        - if: &needs_history group.strict || group.operations.exists(o, o.session || o.causal || o.exactly_once || o.model == 'sequential' || o.atomicity == 'all-or-nothing' || o.on_partition == 'refuse')
          also: The promoted copy can lack what clients have seen, so the other guarantees hold only between failovers.
      test: Rehearse the loss of a region, and measure its time and the lost writes.
      admits:
        - multi-leader-loses-unsent-writes
        - required-model-not-provided: *needs_history
          stated-consistency-not-met: *needs_history
          stated-session-guarantee-missed: *needs_history
          current-read-from-unconfirmed-copy: *needs_history
          partition-behavior-not-met: group.operations.exists(o, o.on_partition == 'refuse')
          invariant-not-met: *needs_history
          invariant-needs-one-decision: *needs_history
          exactly-once-not-met: *needs_history
          atomicity-not-met: *needs_history
      sources: [{cite: patroni-multi-dc}]

    - id: synchronous
      title: A synchronous copy of each home
      benchmark: {fault: region-loss, rival: asynchronous, option: synchronous}
      implements: [survive, data_loss, recovery_time]
      answer: A synchronous copy of each home in another region
      rank: 54
      step:
        - say: >-
            **Commit each home of {subject} in a second region too.** A majority of three sites moves a lost home, so a region that is
            cut off from both others stops writing.
        - if: size(group.standbys) == 1
          also: That needs a witness in a third place.
      test: Rehearse the loss of a region, and check that no acknowledged write is lost.
      sources: [{cite: crdb-surv}]

- subject: group
  traits:
    by_consensus:
      means: Raft elects its leader.
      is: group.replication in ['raft', 'raft-regions'] || group.scheme in ['home', 'escrow'] && (group.recovery_time <= 30.0 || group.faults > 1.0)
    across_regions:
      means: Its commits wait for a second region.
      is: group.replication in ['two-regions', 'raft-regions'] || group.recovery == 'synchronous' || group.scheme == 'bft' && size(system.allowed_regions) > 1
    fails_over:
      means: A standby or a voter replaces its leader.
      is: "!(group.replication in ['none', 'one-node']) || group.scheme in ['home', 'escrow', 'multi-leader', 'bft']"
    shortest_timeout:
      means: The shortest timeout that normal delays do not trigger.
      type: number
      is: "max_of([0.2, group.across_regions ? 10.0 * group.hop : 0.0])"
    usual_timeout:
      means: A quarter of the RTO, and at most 10 s, or 3 s with Raft.
      type: number
      is: "timer(least([group.by_consensus ? 3.0 : 10.0, group.recovery_time / 4.0]))"
    suspect_after:
      means: The silence after which its leader is replaced. It outlasts a pause if half of the RTO allows that.
      type: number
      is: "max_of([group.shortest_timeout, group.usual_timeout, 3.0 * system.pause <= group.recovery_time ? 1.5 * system.pause : 0.0])"

- note: leader-heartbeats
  question: detection
  subject: group
  for: group.fails_over
  figures: [suspect_after, recovery_time]
  rank: 15
  answer:
    - {if: "group.replication == 'two-regions' && !group.automatic", say: "Heartbeats; alert an operator after {time(group.suspect_after)}"}
    - {if: "group.scheme == 'bft'", say: "A view change after {time(group.suspect_after)} without progress"}
    - say: Heartbeats; replace the leader after {time(group.suspect_after)}
  because:
    - {if: system.pause > 0.0 && group.suspect_after == 1.5 * system.pause, say: "pauses of {time(system.pause)}"}
    - {if: finite(group.recovery_time), say: "RTO {time(group.recovery_time)}"}
    - say: a starting value
  failures:
    slow-node:
      - {if: "group.replication == 'two-regions' && !group.automatic", say: Commits block until an operator fences the stalled region.}
      - say: A leader of {subject} that stalls for {time(group.suspect_after)} is fenced and replaced.
    restart:
      - {if: "group.scheme != 'bft'", say: "Nodes replay their logs, and the most advanced one leads."}
  sources: [{cite: ct96}, {cite: raft14}]

- note: recovery-too-fast
  question: detection
  subject: group
  for: group.fails_over && 2.0 * group.suspect_after > group.recovery_time
  gives_up: [recovery_time]
  affected: group.operations.filter(o, o.recovery_time < 2.0 * group.suspect_after)
  rank: 84
  conflict: >-
    **RTO against failure detection.** A leader of {subject} can be suspected only after {time(group.suspect_after)}, and an election
    can take as long again. Allow at least {time(2.0 * group.suspect_after)}.
  sources: [{cite: raft14}]

- note: no-second-region
  question: replication
  subject: group
  for: group.survive == 'region' && !group.regional && !(system.multi_region && group.scheme == 'disposable')
  gives_up: [survive, recovery_time, data_loss]
  affected: group.operations.filter(o, o.survive == 'region')
  rank: 85
  lead: As specified, {subject} cannot survive a region failure.
  conflict:
    - if: system.multi_region
      say: >-
        **`survive: region` against residency.** Surviving needs a copy of {subject} in another region. This keeps residency; to have
        both, add a second region in each jurisdiction.
    - say: "**`survive: region` with one region.** Surviving needs a copy of {subject} elsewhere. Add a region, or require `zone`."
  admits: [requirements-contradict, outage-without-recovery-objective, data-loss-not-met, no-loss-while-cut-off]
  sources: [{cite: crdb-surv}]

- note: no-second-region-to-run-in
  question: replication
  subject: operation
  for: operation.survive == 'region' && size(system.allowed_regions) == 1 && operation.items.all(i, i.scheme == 'disposable') && !operation.offline
  gives_up: [survive, recovery_time]
  rank: 84
  conflict: "**`survive: region` for {subject}.** There is no second region to run in. Add one, or require `zone`."
  admits: [requirements-contradict, one-region-while-a-region-must-be-survived, all-copies-in-one-zone, data-loss-not-met]

- note: no-second-zone
  question: replication
  subject: group
  for: group.survive == 'zone' && group.leader.zones == 1.0 && group.scheme != 'disposable' && !(group.scheme == 'bft' && size(system.allowed_regions) > 1)
  gives_up: [survive, recovery_time, data_loss]
  affected: group.operations.filter(o, o.survive == 'zone')
  rank: 85
  conflict: "**`survive: zone` with one zone.** The replicas of {subject} fail together. Add two zones to {group.leader}."
  admits: [requirements-contradict]
  sources: [{cite: crdb-surv}]

- note: no-second-zone-to-run-in
  question: replication
  subject: operation
  for:
    - operation.survive == 'zone' && !operation.offline && operation.items.all(i, i.scheme == 'disposable')
    - system.allowed_regions.all(r, r.zones == 1.0)
  gives_up: [survive, recovery_time]
  rank: 84
  conflict: "**`survive: zone` for {subject}.** Its region has one zone. Add two more."
  admits: [requirements-contradict, stopped-by-a-loss-to-be-survived, all-copies-in-one-zone]

- note: service-in-one-place
  question: replication
  subject: operation
  for: >-
    !operation.offline && operation.services.exists(s, !s.external && (
    operation.survive == 'region' && system.multi_region && size(s.regions) == 1 ||
    operation.survive in ['zone', 'region'] && s.has_one_zone))
  gives_up: [survive, recovery_time]
  rank: 83
  conflict: >-
    **`survive: {operation.survive}` for {subject}.** {operation.services} runs in one {operation.survive}, and stops with it. Run it in a
    second one too.
  admits: [requirements-contradict, service-in-the-region-to-be-survived]

- note: service-instances
  question: replication
  subject: service
  for: "!service.external && service.regions.exists(r, r in system.regions) && !service.has_one_zone && !service.states_instances && system.operations.exists(o, service in o.services && o.must_stay_up)"
  step: "**Run several instances of {subject},** in different failure domains."
  edits:
    - set: {services: {"{service}": {instances: "{system.voters * double(size(service.regions))}"}}}

- note: few-replicas
  question: replication
  subject: group
  for: group.faults > 1.0 && (group.replication in ['two-regions', 'recovery-region'] || group.scheme == 'multi-leader' || group.recovery == 'asynchronous')
  gap:
    - if: group.scheme == 'home'
      say: To tolerate {group.faults} failed nodes after a home moves, the copy of {subject} needs {group.voters} voters too.
    - say: One standby of {subject} does not tolerate {group.faults} failed nodes. For that, run a Raft group of {group.voters} in each region.
  admits: [too-few-spare-nodes, fewer-acks-than-faults]

- note: local-commits-lose-writes
  question: replication
  subject: group
  benchmark: {fault: region-loss, rival: synchronous, option: asynchronous}
  for: group.regional && group.loss == 0.0 && !group.across_regions && group.scheme in ['leader', 'home', 'escrow', 'multi-leader']
  gives_up: [data_loss]
  affected: group.writers.filter(o, o.data_loss == 0.0)
  rank: 88
  lead: Local commits to {subject} cannot also have RPO 0 when a region fails.
  conflict: >-
    **Local commits against `data_loss: none`.** A write to {subject} that is acknowledged before another region has it is lost with
    its region. This keeps local commits. To lose nothing, wait for a second region, and reject writes when none is reachable.
  admits: [requirements-contradict, no-loss-while-cut-off, region-loss-without-loss-too-fast]
  sources: [{cite: abadi12}]

- note: lag-beyond-rpo
  question: replication
  subject: group
  for: group.regional && !group.across_regions && group.scheme in ['leader', 'home'] && group.loss > 0.0 && group.loss < max_of([system.outage, system.pause])
  rank: 70
  gap: >-
    A partition or a pause of {time(max_of([system.outage, system.pause]))} outlasts the {time(group.loss)} RPO of {subject}. Reject writes once the lag reaches the RPO, or
    accept a larger loss.
  admits: [data-loss-not-met]
  sources: [{cite: abadi12}]

- note: shared-commit
  question: replication
  subject: group
  for:
    - group.regional && !group.across_regions && group.scheme in ['leader', 'home'] && group.loss > 0.0
    - group.writers.exists(o, o.data_loss == 0.0 && (size(o.events) + size(o.calls) > 0 || o.writes.exists(i, i.group != group)))
  gap: "Events and references that commit with {subject} replicate asynchronously too, so a region failure can lose them despite `data_loss: none`."
  admits: [acknowledged-inside-one-region, data-loss-not-met]

- note: deadline-during-failover
  question: detection
  subject: group
  for: group.fails_over && group.operations.exists(o, o.background && o.deadline < 2.0 * group.suspect_after + 15.0)
  gap: A failover of {subject} can outlast the deadline of {group.operations.filter(o, o.background && o.deadline < 2.0 * group.suspect_after + 15.0)}.
  admits: [deadline-shorter-than-failover]

- note: one-zone
  question: replication
  subject: group
  for: system.multi_region && group.leader.zones == 1.0 && group.scheme in ['leader', 'derived', 'file'] && !group.across_regions && group.replication != 'one-node'
  gap: "{group.leader} has one zone, so writes to {subject} stop with that zone{group.regional ? ' until the regional failover' : ''}."
  admits: [voters-in-two-domains, acknowledging-copies-in-one-zone, {failure-not-survived: group.regional && !group.automatic}]

- note: shared-fate
  question: replication
  subject: system
  for: system.shares_fate
  gap: The layouts ignore `shared_fate`. Count places that fail together as one failure domain.
  admits: [zones-share-a-fate]

- note: backups
  question: replication
  subject: system
  for: system.items.exists(i, i.primary || i.authority == 'file')
  step: "**Keep isolated, monitored daily backups** with point-in-time recovery."
  sources: [{cite: pg-archive}]

- note: power-loss
  question: replication
  subject: system
  for: system.operations.exists(o, o.survive == 'power-loss')
  step: "**Flush each commit to disk before acknowledging it.** Replication alone does not survive a power failure on all nodes."
  sources: [{cite: pg-conf}]

- subject: system
  traits:
    services_abroad:
      means: The team's services that run in a data center in which data may not be stored.
      type: services
      is: system.services.filter(s, !s.external && s.regions.exists(r, r in system.regions && !r.allowed))

- note: service-against-residency
  question: replication
  subject: system
  for: size(system.services_abroad) > 0
  gap: Data read by {system.services_abroad} can leave the allowed regions. Run every service only inside them.
  admits: [constraint-not-met]

- note: residency
  question: replication
  subject: item
  for: (system.has_residency || item.resident) && !item.at_edge && item.scheme in ['leader', 'derived', 'file', 'disposable', 'leaderless']
  implements: [{residency: size(system.services_abroad) == 0}]
  answer: Every copy and backup stays in the allowed regions

- note: resident-copies
  question: replication
  subject: item
  for:
    - item.resident && size(system.regions + system.edges) > 1 && item.authority != 'bft'
    - item.writers.exists(o, size(o.events) + size(o.calls) > 0 || size(o.writes) > 1) || system.items.exists(i, item in i.sources) || item.at_edge
  gap: Events, derived data and offline copies can take {subject} out of its region. Send only IDs, or run their stores in each region.
  admits: [copy-outside-residency]

- note: expiry-against-retention
  question: replication
  subject: item
  for: item.expiry < item.retention && !item.has_transient_states
  gives_up: [keep_for]
  rank: 80
  conflict: >-
    **`expires_after` against `keep_for` for {subject}.** An item expires after {time(item.expiry)}, but must be kept for
    {time(item.retention)}. Expire only a status (`transient`), or change either time.
