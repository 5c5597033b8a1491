product: cometbft
name: CometBFT
also: [tendermint]
kind: Byzantine fault-tolerant replicated state machine
family: ledger
managed: none
protocols: {bft: Tendermint}
oldest: "0.34"
voters: {least: "4", advised: "4 or more"}
failover_takes: one more round, with each round 500 ms longer
capabilities:
  leader: {has: false, sources: [{cite: comet-spec}]}
settings:
  timeout_propose:
    also: [consensus.timeout_propose]
    meaning: How long validators wait for a proposal in the first round.
    default: 3s
    cost: a round whose proposer is down takes longer to fail
    sources: [{cite: comet}]
  timeout_prevote:
    also: [consensus.timeout_prevote]
    meaning: >-
      How long a validator waits before precommitting, after receiving prevotes from two thirds that do not agree.
    default: 1s
    no_effect: It matters only in a failed round, and estimates assume successful rounds.
    sources: [{cite: comet}]
  timeout_precommit:
    also: [consensus.timeout_precommit]
    meaning: >-
      How long a validator waits before the next round, after receiving precommits from two thirds that do not agree.
    default: 1s
    no_effect: It matters only in a failed round, and estimates assume successful rounds.
    sources: [{cite: comet}]
  timeout_commit:
    also: [consensus.timeout_commit]
    meaning: How long a validator waits after committing a block before starting the next height.
    default: 1s
    sources: [{cite: comet}]
  verified_reads:
    also: [light_client]
    meaning: Whether clients verify a node's responses against two thirds of the validators.
    default: "false"
    values: ["true", "false"]
    how:
      "true": query through a light client, which verifies each response (`abci_query` with `prove=true`)
      "false": have clients trust a single node's response (`abci_query`)
    cost: a proof or several responses per read
    sources: [{cite: comet}]
  ordered_reads:
    meaning: >-
      Whether reads are submitted as transactions, whose results clients accept only from more than a third of the
      validators or with a proof.
    default: "false"
    values: ["true", "false"]
    how:
      "true": send each read as a transaction with a fresh nonce (`broadcast_tx_sync`), not as a query, and wait for its result in a block
      "false": send reads as queries (`abci_query`)
    cost: each read waits for a block and uses block space
    sources: [{cite: comet}]
  db_backend:
    meaning: The database for blocks and consensus state; memdb keeps them only in memory.
    default: {"1.0": pebbledb, before: goleveldb}
    values: [goleveldb, pebbledb, cleveldb, rocksdb, badgerdb, boltdb, memdb]
    fixed: true
    sources: [{cite: comet-config}]
  rpc.unsafe:
    meaning: Whether RPC clients can empty the mempool and make the node dial peers.
    default: "false"
    values: ["true", "false"]
    cost: peers can no longer be added through RPC
    sources: [{cite: comet-config}]
tuning: [
  # Node
  version, proxy_app, abci, moniker, db_dir, "log_*", genesis_file, "priv_validator_*", node_key_file, filter_peers,
  event_bus_buffer_capacity, "storage.*", "tx_index.*", "instrumentation.*", "statesync.*", blocksync.version,
  fastsync.version, block_sync, fast_sync,
  # RPC
  rpc.laddr, "rpc.cors_*", "rpc.grpc_*", "rpc.max_*", "rpc.experimental_*", rpc.timeout_broadcast_tx_commit,
  "rpc.tls_*", rpc.pprof_laddr, "grpc.*",
  # Peers
  p2p.laddr, p2p.external_address, p2p.seeds, "p2p.persistent_peers*", p2p.unconditional_peer_ids, p2p.private_peer_ids,
  "p2p.addr_book_*", "p2p.max_*", p2p.flush_throttle_timeout, p2p.send_rate, p2p.recv_rate, p2p.pex, p2p.upnp,
  p2p.allow_duplicate_ip, p2p.handshake_timeout, p2p.dial_timeout,
  # Mempool
  mempool.version, "mempool.recheck*", mempool.wal_dir, mempool.size, "mempool.max_*", mempool.cache_size,
  "mempool.ttl_*", mempool.keep-invalid-txs-in-cache, "mempool.experimental_*",
  # Consensus
  consensus.wal_file, "consensus.peer_*", "create_empty_blocks*", "consensus.create_empty_blocks*",
  double_sign_check_height, consensus.double_sign_check_height, skip_timeout_commit, consensus.skip_timeout_commit]
harmless:
  p2p.seed_mode: "false"
  mempool.type: flood
  mempool.broadcast: "true"
  # Timeouts must grow with each round, or a slow network can prevent every round from completing.
  timeout_propose_delta: &growth [100ms, 200ms, 250ms, 500ms, 1s]
  consensus.timeout_propose_delta: *growth
  timeout_prevote_delta: *growth
  consensus.timeout_prevote_delta: *growth
  timeout_precommit_delta: *growth
  consensus.timeout_precommit_delta: *growth
profiles:
  - set:
      history: itself
      block_interval: "{store.settings['timeout_commit']}"
      reads: consistent-prefix
      writes: strict-serializable
      isolation: serializable
      replication: bft
      flush: each-write
      fails_over: majority
      loses_acknowledged: "no"
      minority_writes: refuse
      minority_reads: stale
      multi_writer: "false"
      transactions: "true"
      tokens: "true"
      clock_bound: "false"
      byzantine: "true"
      compare_and_set: "true"
      conflicts: none
    why: >-
      A block is final once more than two thirds of the voting power has signed it. Less than a third may be Byzantine.
      All validators execute a block's transactions sequentially, so a transaction acknowledged after its block is
      strictly serializable. A single node's response to a query may be stale or false.
    sources: [{cite: comet}, {cite: jep-tm}]
  - when: store.settings['verified_reads'] == 'true'
    set: {reads: sequential}
    why: >-
      Proofs show that a response belongs to a block signed by two thirds of the validators. That block may still not be
      the latest.
    sources: [{cite: comet}]
  - when: store.settings['ordered_reads'] == 'true'
    set: {reads: linearizable, isolation: strict-serializable, minority_reads: refuse}
    why: >-
      A read submitted as a transaction is ordered with all other transactions, after every transaction that was final
      before the read was sent.
    sources: [{cite: comet}, {cite: jep-tm}]
hazards:
  - when: store.settings['db_backend'] == 'memdb' && !store.is_disposable
    what: the memdb backend keeps blocks only in memory, so the chain is lost if the nodes stop together
    instead: Set `db_backend` to an on-disk database on {store.name}, and resynchronize one node at a time.
    breaks: [data_loss]
    sources: [{cite: comet-config}]
  - when: store.settings['timeout_propose'] in ['0', '0s', '0ms']
    what: with a zero `timeout_propose`, validators prevote nil without waiting, so the first round of each block fails
    instead: Set `timeout_propose = "3s"` on {store.name}.
    sources: [{cite: comet-config}]
  - when: store.settings['rpc.unsafe'] == 'true'
    what: unsafe RPC endpoints are enabled, so any RPC client can discard a node's pending transactions
    instead: Set `unsafe = false` in the `[rpc]` section of config.toml on {store.name}.
    sources: [{cite: comet-config}]
