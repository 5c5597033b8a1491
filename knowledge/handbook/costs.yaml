# Written by scripts/generate/handbook-costs.py; do not edit.
raft:
  note: "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart. Median is write latency from the first zone; pause is downtime after a leader crash. First row: `dsdesign simulate playground.yaml --operation near-3 --protocol raft --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "operation", "messages", "round trips", "median", "pause"]
  rows:
    - ["raft", "near-3", "4", "1", "4.6 ms", "1.2 s"]
    - ["raft", "near-5", "8", "1", "4.3 ms", "901 ms"]
    - ["raft", "far-3", "4", "1", "69 ms", "2.2 s"]
    - ["raft", "far-5", "8", "1", "68 ms", "1.6 s"]
paxos:
  note: "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart. Median is write latency from the first zone; pause is downtime after a leader crash. First row: `dsdesign simulate playground.yaml --operation near-3 --protocol multi-paxos --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "operation", "messages", "round trips", "median", "pause"]
  rows:
    - ["multi-paxos", "near-3", "4", "1", "4.3 ms", "1.2 s"]
    - ["multi-paxos", "near-5", "8", "1", "4.6 ms", "902 ms"]
    - ["multi-paxos", "far-3", "4", "1", "69 ms", "1.5 s"]
    - ["multi-paxos", "far-5", "8", "1", "67 ms", "1.3 s"]
pbft:
  note: "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart. Median is write latency from the first zone; pause is downtime after a leader crash. First row: `dsdesign simulate playground.yaml --operation near-4 --protocol pbft --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "operation", "messages", "round trips", "median", "pause"]
  rows:
    - ["pbft", "near-4", "24", "1.5", "11 ms", "1.0 s"]
    - ["pbft", "far-4", "24", "1.5", "79 ms", "1.6 s"]
quorum:
  note: "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart. Median is write latency from the first zone. First row: `dsdesign simulate playground.yaml --operation near-3 --protocol leaderless-quorum --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "operation", "messages", "round trips", "median"]
  rows:
    - ["leaderless-quorum", "near-3", "4", "1", "4.5 ms"]
    - ["leaderless-quorum", "far-3", "4", "1", "69 ms"]
primary:
  note: "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart. Median is write latency from the first zone, before the leader and its disk are lost. First row: `dsdesign simulate playground.yaml --operation near-3 --protocol primary-backup-async --fault leader-loss --seeds 1..3`"
  columns: ["protocol", "operation", "median", "pause", "writes lost"]
  rows:
    - ["primary-backup-async", "near-3", "3.4 ms", "1.4 s", "11 of 1536"]
    - ["primary-backup-async", "far-3", "3.3 ms", "2.2 s", "4 of 1550"]
    - ["primary-backup-sync", "near-3", "6.6 ms", "1.4 s", "0 of 1536"]
    - ["primary-backup-sync", "far-3", "71 ms", "2.2 s", "0 of 1543"]
schemes:
  note: "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart. Median is write latency from the first zone, before the leader and its disk are lost. First row: `dsdesign simulate playground.yaml --operation near-3 --protocol primary-backup-async --fault leader-loss --seeds 1..3`"
  columns: ["protocol", "operation", "median", "pause", "writes lost"]
  rows:
    - ["primary-backup-async", "near-3", "3.4 ms", "1.4 s", "11 of 1536"]
    - ["primary-backup-async", "far-3", "3.3 ms", "2.2 s", "4 of 1550"]
    - ["raft", "near-3", "4.6 ms", "1.2 s", "0 of 1819"]
    - ["raft", "far-3", "69 ms", "2.2 s", "0 of 1758"]
cut:
  note: "Simulated on three regions 65 to 120 ms apart. A network partition then isolates one. First row: `dsdesign simulate playground.yaml --operation everywhere --protocol raft --fault partition --seeds 1..3`"
  columns: ["protocol", "operation", "median", "answered in the isolated region", "stale reads"]
  rows:
    - ["raft", "everywhere", "68 ms", "0%", "0 of 1738"]
    - ["multi-leader", "everywhere", "3.4 ms", "100%", "985 of 2259"]
commit:
  note: "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart. Three steps on three stores, including the work of each step. First row: `dsdesign simulate playground.yaml --operation near-order --protocol 2pc --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "operation", "messages", "round trips", "flushes", "median"]
  rows:
    - ["2pc", "near-order", "18", "4", "7", "12 ms"]
    - ["2pc", "far-order", "18", "4", "7", "213 ms"]
    - ["saga-orchestration", "near-order", "6", "3", "8", "27 ms"]
    - ["saga-orchestration", "far-order", "6", "3", "8", "159 ms"]
outbox:
  note: "Simulated in one region. First row: `dsdesign simulate playground.yaml --operation publish --protocol outbox --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "operation", "messages", "flushes", "median"]
  rows:
    - ["outbox", "publish", "4.1", "3.7", "7.9 ms"]
    - ["dual-write", "publish", "4", "3", "8.0 ms"]
lease:
  note: "Simulated: the holder of a 15 s lease crashes. The lease is renewed every 4 s. First row: `dsdesign simulate playground.yaml --coordination lock --protocol lease-with-token --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "coordination", "pause"]
  rows:
    - ["lease-with-token", "lock", "15.0 s"]
detectors:
  note: "Simulated: one of five members crashes; the interval is 1 s. First row: `dsdesign simulate playground.yaml --failure-detection watch --protocol heartbeat --fault leader-crash --seeds 1..3`"
  columns: ["protocol", "failure-detection", "messages a second from each", "a majority notices after"]
  rows:
    - ["heartbeat", "watch", "4", "2.5 s"]
    - ["phi-accrual", "watch", "4", "4.9 s"]
    - ["swim", "watch", "2", "12.6 s"]
vector-clock:
  note: "Bytes of metadata: `dsdesign bench lamport-clock vector-clock version-vector --rounds 1 --sample-time 10us`"
  columns: ["nodes", "3", "10", "30", "100"]
  rows:
    - ["lamport-clock", "16", "16", "16", "16"]
    - ["vector-clock", "24", "80", "240", "800"]
    - ["version-vector", "48", "160", "480", "1,600"]
counters:
  note: "Bytes of metadata: `dsdesign bench grow-only-counter pn-counter bounded-counter --rounds 1 --sample-time 10us`"
  columns: ["replicas", "3", "10", "30", "100"]
  rows:
    - ["grow-only-counter", "48", "160", "480", "1,600"]
    - ["pn-counter", "96", "320", "960", "3,200"]
    - ["bounded-counter", "96", "880", "7,440", "80,800"]
sets:
  note: "Bytes of metadata: `dsdesign bench or-set --rounds 1 --sample-time 10us`"
  columns: ["elements", "10", "100", "1,000", "10,000"]
  rows:
    - ["or-set", "208", "1,648", "16,048", "160,048"]
