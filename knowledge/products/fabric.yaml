product: fabric
name: Hyperledger Fabric
also: [hlf]
kind: permissioned ledger with an execute-order-validate architecture
family: ledger
managed: offered
protocols: {bft: SmartBFT}
oldest: "2.2"
voters: {least: "3", advised: "5, or 4 for the Byzantine orderer"}
failover_takes: 5 to 10 s
capabilities:
  leader:
    - {when: "store.settings['orderer'] == 'BFT'", has: true, called: SmartBFT leader, sources: [{cite: fabric-bft}]}
    - {has: true, called: leader, sources: [{cite: fabric-ord}]}
  row_locks: {has: false, sources: [{cite: fabric-rwset}, {cite: fabric-shim}]}
  unique_constraints: {has: false, sources: [{cite: fabric-shim}]}
  conditional_writes:
    called: "a check of `GetState` before `PutState` in the same transaction"
    sources: [{cite: fabric-rwset}, {cite: fabric-shim}]
  transactions: {called: one chaincode transaction, sources: [{cite: fabric-rwset}]}
  outbox:
    has: true
    called: "a chaincode event (`SetEvent`) that is consumed only if its transaction is valid"
    sources: [{cite: fabric-shim}]
settings:
  orderer:
    also: [orderer_type, OrdererType, ordering_service]
    meaning: >-
      The orderers' consensus protocol; Raft tolerates crash faults, and BFT (3.0 and later) also tolerates Byzantine
      faults.
    default: raft
    values: [raft, BFT]
    spellings: {etcdraft: raft, SmartBFT: BFT}
    cost: at least four orderers, and three message rounds per block
    how:
      raft: "set `OrdererType: etcdraft` in the channel configuration"
      BFT: "set `OrdererType: BFT` in the channel configuration"
    sources: [{cite: fabric-ord}, {cite: fabric-bft}]
  endorsement_policy:
    also: [Endorsement, signature-policy]
    meaning: >-
      Which organizations must endorse a transaction's result: majority, any, or a policy built from AND, OR and OutOf.
    default: majority
    examples: [majority]
    cost: peers from most organizations must be up and execute each transaction
    how: commit the chaincode definition with the endorsement policy `VALUE`
    sources: [{cite: fabric-endorse}]
  BatchTimeout:
    meaning: How long the orderer collects transactions for a block.
    default: 2s
    type: time
    sources: [{cite: fabric-ord}]
  MaxMessageCount:
    also: [BatchSize.MaxMessageCount]
    meaning: Number of transactions that fills a block before the batch timeout expires.
    default: "500"
    type: count
    sources: [{cite: fabric-ord}]
profiles:
  - set:
      history: itself
      offers_pbft: "true"
      block_interval: "{store.settings['BatchTimeout']}"
      reads: consistent-prefix
      writes: strict-serializable
      isolation: serializable
      replication: raft
      flush: each-write
      fails_over: majority
      loses_acknowledged: "no"
      minority_writes: refuse
      minority_reads: stale
      multi_writer: "false"
      transactions: "true"
      tokens: "true"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: reject
      write_quorum: majority
    why: >-
      Orderers use Raft, which trusts every orderer. At commit, peers check the versions of everything that a
      transaction read by key or range, and mark the transaction invalid if any has changed. Results of rich queries
      (GetQueryResult) are not rechecked. A transaction acknowledged after its commit is strictly serializable. A query
      to a single peer may be stale.
    sources: [{cite: fabric-ord}]
  - when: store.settings['orderer'] == 'BFT'
    set: {replication: bft, byzantine: "true", write_quorum: "{(store.nodes + (store.nodes - 1) / 3 + 2) / 2}"}
    why: >-
      Orderers use SmartBFT, a protocol in the PBFT family. Fewer than a third may be Byzantine, and any two quorums
      share an honest orderer.
    sources: [{cite: fabric-bft}, {cite: fabric-ord}]
  - when:
      any:
        - store.settings['endorsement_policy'].matches('(?i)^any')
        # A one-of-N policy whose first or last alternative is a single organization.
        - store.settings['endorsement_policy'].matches('(?i)^(or *[(]|outof *[(] *1 *,)[^(,]*[,)]')
        - store.settings['endorsement_policy'].matches('(?i)^(or *[(]|outof *[(] *1 *,).*,[^(),]*[)]$')
    set: {one_signer: "true"}
    why: >-
      Peers check who endorsed a result but do not re-execute the transaction. Under this policy, one organization's
      endorsement is enough.
    sources: [{cite: fabric-endorse}]
  - when: store.write_rate * seconds(duration(store.settings['BatchTimeout'])) > double(store.settings['MaxMessageCount'])
    set: {block_interval: "{int(1000.0 * double(store.settings['MaxMessageCount']) / store.write_rate)}ms"}
    why: At this write rate, a block fills before the batch timeout expires.
    sources: [{cite: fabric-ord}]
refuses:
  - when: store.settings['orderer'] == 'BFT' && !version_at_least(store.version, '3.0')
    what: the Byzantine orderer requires 3.0 or later
    instead: Upgrade {store.name} to 3.0 or later and run at least four orderers.
    sources: [{cite: fabric-bft}]
