chapter: Clocks
pages:
  - id: physical-clocks
    title: Physical clocks and clock skew
    words: [clocks, time, clock synchronization, clock sync, time synchronization, ntp, ptp, wall clock, leap second, clocks-and-ordering, time drift]
    linked: [clock skew, clock drift, monotonic clock]
    is: >-
      Every machine's clock runs slightly fast or slow, and is corrected over a network with unknown delay. Timestamps
      from two machines therefore cannot order events that are closer together than the clock error.
    how:
      - "A quartz clock drifts: 50 parts per million is 4 seconds per day."
      - NTP queries a server and assumes equal delay in both directions. It can be off by half the round-trip time.
      - The wall clock is then slowed down, sped up or stepped, possibly backward.
      - The monotonic clock never steps backward, but its value is meaningless on another machine.
    take:
      - Use the wall clock for human-readable dates, and the monotonic clock for timeouts and leases.
    avoid:
      - >-
        You need to order writes. Use a `lamport-clock` or a `hybrid-logical-clock`, a `vector-clock` to detect
        conflicts, or `truetime` for real-time order.
    traps:
      - >-
        The typical error is not a guarantee. It is under a millisecond on a good LAN, tens of milliseconds over the
        internet, and unbounded if synchronization fails unnoticed.
      - Servers that smear a leap second differ from those that do not by up to half a second.
      - >-
        A virtual machine can pause between reading the clock and using the value, and a monotonic clock might not count
        time spent suspended.
    costs: If you rely on clocks, you need an alert on clock offset, and nodes must stop when the offset is too large.
    measured: [clock-skew]
    used_by: >-
      Cassandra orders writes by wall-clock time. A CockroachDB node shuts down when its offset from half of the other
      nodes reaches 80% of the allowed maximum (500 ms by default).
    run:
      How many writes are misordered by clock skew: dsdesign calc clock --sync ntp --offset 20ms --rate 10/s
    see: [last-writer-wins, wall-clock-ordering]
    sources: [{cite: ntp}, {cite: clockbound}, {cite: gsmear}, {cite: crdb-clock}]

  - id: lamport-clock
    title: Lamport clocks
    words: [lamport, lamport timestamp, logical clock, logical time, happened before, happens before, logical timestamp, lamport clocks (logical)]
    linked: [Lamport clock]
    is: >-
      A Lamport clock is a counter that stays ahead of every counter value that its node has seen. If one event could
      have caused another, it has the smaller timestamp; the converse does not hold.
    how:
      - Increment the counter on each event.
      - Send the counter with each message.
      - On receiving a message, take the larger of the two counters and increment it.
      - Break ties by node ID to get a total order of events.
    drawing: |2
      A:  1 --- 2 ---.
      B:  1           '--> 3 --- 4       A's 2 and B's 1 are concurrent; the timestamps do not show it
    take:
      - All nodes must put events in the same order, and that order must respect causality.
    avoid:
      - >-
        You must detect concurrent writes (`vector-clock`), or query the state at a wall-clock time
        (`hybrid-logical-clock`).
    traps:
      - >-
        The order is known only after the fact, because a smaller timestamp may still be in flight. A Lamport clock
        therefore cannot grant a unique name immediately.
      - A Lamport clock does not track causality outside the system's messages.
      - The counter must not go backward after a restart.
    costs: One integer per message, regardless of the number of nodes.
    measured: [clock-skew]
    used_by: Operation IDs in Automerge.
    run:
      The cost of a timestamp: dsdesign bench lamport-clock --rounds 1
    see: [vector-clock, clocks-and-ordering/lamport]
    sources: [{cite: lamport78}]

  - id: vector-clock
    title: Vector clocks and version vectors
    words: [vector timestamp, dotted version vector, dvv, siblings, vclock, vector clocks (causality)]
    linked: [vector clock, version vector]
    is: >-
      A vector clock has one counter per node. Comparing two vectors shows exactly whether one event happened before the
      other or the two were concurrent.
    how:
      - A node increments its own counter on each event, and sends the whole vector with each message.
      - The receiver takes the element-wise maximum and increments its own counter.
      - One vector precedes another if none of its entries is larger and at least one is smaller.
      - If each vector has an entry that is larger than the other's, they are concurrent.
      - >-
        A version vector applies this to the versions of one item: older versions are replaced, and concurrent versions
        are kept as siblings.
    drawing: |2
      [1,1,0] is before [1,2,0]        [1,2,0] and [2,1,0] are concurrent
    take:
      - Several replicas accept writes to the same item, and no write may be silently dropped.
    avoid:
      - A single leader orders the writes, or there are many short-lived writers.
    traps:
      - A vector clock detects conflicts but does not resolve them. The siblings still have to be merged.
      - >-
        With one counter per client, vectors grow indefinitely. With one counter per server, writes from two clients
        through the same server appear ordered; dotted version vectors fix this.
      - Pruning entries makes comparisons inexact.
    costs: Size and time grow with the number of nodes, and in general no smaller structure can do the same job.
    measured: [clock-skew, reordered-replication]
    used_by: >-
      Riak (dotted version vectors since 2.0) and Amazon's Dynamo paper. DynamoDB and Cassandra do not use them.
    run:
      Time and size as nodes are added: dsdesign bench vector-clock --rounds 1
    see: [lamport-clock, causal-consistency, crdt]
    sources: [{cite: fidge88}, {cite: mattern89}, {cite: dvv10}, {cite: charron91}]

  - id: hybrid-logical-clock
    title: Hybrid logical clocks
    words: [hybrid clock, hybrid time]
    linked: [hybrid logical clock, HLC]
    is: >-
      A hybrid logical clock is a Lamport clock that stays close to wall-clock time. Its timestamps respect causality
      even when clocks disagree, and can still be read as times.
    how:
      - "A timestamp is a pair: the highest physical time seen so far, and a counter."
      - On each event, take the maximum of the previous timestamp's time, the wall clock, and the time in the message.
      - >-
        If only the wall clock has that maximum, reset the counter to zero. Otherwise, set it to one more than the
        highest counter seen with that time.
      - Compare by time, then by counter.
    take:
      - Versions need timestamps for snapshots, or a write must win over any write that it has seen.
    avoid:
      - You must detect concurrent writes, or you need the real-time order of events that are not linked by messages.
    traps:
      - One clock that is far ahead pulls all the others forward. Reject timestamps beyond a maximum offset.
      - Within the clock error, a write that happened later in real time can have the smaller timestamp.
    costs: Eight to twelve bytes per timestamp, and no waiting.
    measured: [clock-skew]
    used_by: CockroachDB, YugabyteDB, and MongoDB's cluster time.
    run:
      The cost of a timestamp: dsdesign bench hybrid-clock --rounds 1
    see: [lamport-clock, truetime, clocks-and-ordering/hlc]
    sources: [{cite: hlc14}, {cite: crdb20}]

  - id: truetime
    title: TrueTime and commit wait
    words: [google truetime, commit wait, clockbound, external consistency, clock uncertainty, atomic clocks, interval clock]
    linked: [TrueTime]
    is: >-
      TrueTime returns an interval that contains the true time. By waiting until a commit timestamp is definitely in the
      past, a database makes timestamp order match real-time order worldwide.
    how:
      - >-
        Time servers with GPS receivers and atomic clocks give each machine an error bound, which widens between
        synchronizations.
      - A transaction picks a timestamp no earlier than the interval's upper bound.
      - It keeps its result hidden until the interval's lower bound has passed that timestamp (commit wait).
      - Any transaction that starts afterward, anywhere, therefore gets a larger timestamp.
      - A read at a given timestamp needs no locks, and can use any replica that has caught up to that timestamp.
    take:
      - Cross-region transactions must be strictly serializable, and your platform provides a bound on clock error.
    avoid:
      - Your clock error is unbounded, or the round trip to a single leader or timestamp service is short enough.
    traps:
      - The guarantee is only as good as the bound. A clock that exceeds it silently violates the ordering.
      - When the uncertainty grows, every write slows down.
      - >-
        CockroachDB takes a different approach: hybrid logical clocks, a configured offset, and reads that restart when
        the order is uncertain.
    costs: >-
      The expected wait is at least twice the clock uncertainty, and overlaps with replication. Spanner's uncertainty
      was typically 1 to 7 ms in 2012.
    used_by: Spanner. Outside Google, AWS's ClockBound provides such intervals.
    run:
      The commit wait for a given uncertainty: dsdesign calc clock --sync truetime
      The cost of a timestamp: dsdesign bench interval-clock --rounds 1
    see: [hybrid-logical-clock, serializability]
    sources: [{cite: spanner, at: "§3, §4.1"}, {cite: clockbound}, {cite: crdb20}]
