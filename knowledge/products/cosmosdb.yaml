product: cosmosdb
name: Azure Cosmos DB
also: [cosmos, cosmos-db, cosmos-db-for-nosql]
kind: managed document store with five consistency levels
family: document
managed: only
platform: azure
failover_takes: managed
capabilities:
  leader: {has: false, sources: [{cite: cosmos-ha}]}
  row_locks: {has: false, sources: [{cite: cosmos-occ}]}
  unique_constraints:
    has: true
    called: "a unique key policy, which applies within one logical partition and is set when the container is created"
    sources: [{cite: cosmos-unique}]
  conditional_writes: {called: '`If-Match` with the item''s `_etag`', sources: [{cite: cosmos-occ}]}
  transactions:
    called: "a transactional batch or a stored procedure, within one logical partition"
    sources: [{cite: cosmos-occ}, {cite: cosmos-outbox}]
  outbox:
    has: true
    called: "an event item in the same transactional batch, read from the change feed"
    sources: [{cite: cosmos-outbox}]
  strong_reads:
    has: true
    called: "the `Strong` consistency level, with a single write region"
    sources: [{cite: cosmos}, {cite: cosmos-ha}]
pitfalls:
  - say: >-
      Each partition key value is limited to 10,000 RU per second and 20 GB, regardless of the container's throughput.
      Once a key value holds 20 GB, writes to it fail. Hierarchical partition keys lift the size limit for their first
      levels.
    sources: [{cite: cosmos-limits}]
settings:
  consistency_level:
    also: [consistency, default_consistency, defaultConsistencyLevel]
    meaning: The read consistency level; individual requests can only relax it.
    default: Session
    values: [Strong, BoundedStaleness, Session, ConsistentPrefix, Eventual]
    cost: >-
      with Strong, each write waits for another region and is rejected if that region is down; for regions more than
      8,000 km apart, Strong is blocked until Azure support enables it
    sources: [{cite: cosmos}]
  enableMultipleWriteLocations:
    also: [multi_region_writes, multiple_write_locations]
    meaning: Whether every region accepts writes.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: cosmos-mw}]
  session_token:
    also: [session_token_passed]
    meaning: >-
      Whether clients pass a partition's session token from one request to the next. This is automatic within one client
      instance, but not between instances.
    default: "false"
    values: ["true", "false"]
    cost: each partition's session token must be passed along with the client
    how: {"true": pass each write's session token to subsequent reads, "false": leave session token handling to each client instance}
    sources: [{cite: cosmos}]
  enableAutomaticFailover:
    also: [automatic_failover_enabled]
    meaning: Whether the write region fails over automatically.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: cosmos}]
  MaxStalenessIntervalInSeconds:
    also: [maxIntervalInSeconds]
    meaning: Maximum lag of bounded-staleness reads, in seconds.
    default: "300"
    type: count
    sources: [{cite: cosmos}]
  MaxStalenessPrefix:
    meaning: Maximum lag of bounded-staleness reads, in versions of an item.
    default: "100000"
    type: count
    sources: [{cite: cosmos}]
  isZoneRedundant:
    also: [zone_redundant]
    meaning: Whether a region's replicas are spread across its zones.
    default: "true"
    assumed: Zone redundancy is configured per region, and it is not specified
    fixed: true
    values: ["true", "false"]
    sources: [{cite: cosmos}]
limits:
  key_writes:
    - value: 2000
      note: 10,000 request units per second for one partition, at about 5 units per 1 KB write
      sources: [{cite: cosmos-limits}, {cite: cosmos-cost}]
  key_reads:
    - value: 10000
      note: request units per second for one partition, at 1 unit per 1 KB read
      sources: [{cite: cosmos-limits}]
  item_size:
    - value: 2MiB
      note: the largest item
      sources: [{cite: cosmos-limits}]
  total_writes:
    - value: 200000
      up_to: unlimited
      note: 1,000,000 request units per container, at about 5 units per write
      sources: [{cite: cosmos-limits}, {cite: cosmos-cost}]
  total_reads:
    - value: 1000000
      up_to: unlimited
      note: request units per container, at 1 unit per read
      sources: [{cite: cosmos-limits}]
profiles:
  - set:
      positions: "true"
      history: service
      splits_itself: "true"
      reads: eventual
      writes: linearizable
      isolation: snapshot-isolation
      replication: quorum
      flush: each-write
      fails_over: majority
      loses_acknowledged: "no"
      minority_writes: refuse
      minority_reads: stale
      multi_writer: "false"
      transactions: "false"
      tokens: "false"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: none
    why: >-
      A write is on three of the four replicas in the write region when it is acknowledged. At levels below Strong, a
      read without the session token may be stale. Transactions are limited to one logical partition.
    sources: [{cite: cosmos}]
  - set: {one_request_transactions: "true"}
    why: The operations in a transactional batch are sent together, so earlier reads are not part of the transaction.
    sources: [{cite: cosmos-batch}]
  - when: store.settings['consistency_level'] == 'Session' && store.settings['session_token'] == 'true'
    set: {reads: pram + writes-follow-reads + eventual}
    why: With its token, a session gets read-your-writes and monotonic reads.
    sources: [{cite: cosmos}, {cite: cosmos-sdk}]
  - when: store.settings['consistency_level'] in ['Eventual', 'ConsistentPrefix']
    set: {positions: "false"}
    why: A read at a level below Session does not wait for a session token.
    sources: [{cite: cosmos}]
  - when: store.settings['consistency_level'] == 'BoundedStaleness'
    set:
      reads: bounded-staleness
      read_lag:
        - if: store.region_count > 1
          say: "{store.settings['MaxStalenessIntervalInSeconds']}s"
        - say: 0s
    why: Reads lag by no more than the configured number of versions or time.
    sources: [{cite: cosmos}]
  - when:
      - store.settings['consistency_level'] == 'Strong'
      - store.settings['enableMultipleWriteLocations'] == 'false'
    set: {reads: linearizable, minority_reads: refuse, replication: sync, write_quorum: majority, fresh_copies: "true"}
    why: A write reaches a majority of the regions before it is acknowledged, and reads see it.
    sources: [{cite: cosmos}]
  - when: store.region_count > 1 && store.settings['consistency_level'] != 'Strong'
    set:
      replication: async
      leader_reads: "false"
      loses_acknowledged: failover
      write_quorum: "1"
    why: >-
      Other regions receive a write after it is acknowledged, and serve reads for clients that prefer them. Unreplicated
      writes are lost if the write region is lost.
    sources: [{cite: cosmos}]
  - when: store.region_count > 1
    set:
      fails_over:
        - if: store.settings['enableAutomaticFailover'] == 'false'
          say: manual
        - if: store.settings['consistency_level'] == 'Strong'
          say: majority
        - say: any-replica
    why: >-
      Another region takes over writes automatically only with service-managed failover. This is true at every
      consistency level, including Strong.
    sources: [{cite: cosmos}]
  - set:
      spans_zones: "{store.settings['isZoneRedundant']}"
      one_zone: "{string(store.settings['isZoneRedundant'] == 'false')}"
    why: A region's four replicas span several zones only if the region is zone redundant.
    sources: [{cite: cosmos}]
  - when: store.region_count > 1 && store.settings['enableMultipleWriteLocations'] == 'true'
    set: {writes: eventual, isolation: none, multi_writer: "true", compare_and_set: "false", minority_writes: accept, conflicts: last-writer-wins, fails_over: any-replica}
    why: >-
      Every region accepts writes. Among concurrent writes, the latest timestamp wins unless you provide a merge
      procedure. A precondition (If-Match) is enforced only within one region.
    sources: [{cite: cosmos-mw}]
refuses:
  - when:
      - store.settings['consistency_level'] == 'Strong'
      - store.settings['enableMultipleWriteLocations'] == 'true'
    what: Strong consistency is not available with multiple write regions
    instead: >-
      Set enableMultipleWriteLocations to false on {store.name}, so that one region accepts writes and the others pay a
      round trip to it. Alternatively, use a level weaker than Strong.
    sources: [{cite: cosmos}, {cite: cosmos-mw}]
  - when:
      - store.region_count > 1 && store.settings['consistency_level'] == 'BoundedStaleness'
      - int(store.settings['MaxStalenessIntervalInSeconds']) < 300 || int(store.settings['MaxStalenessPrefix']) < 100000
    what: with multiple regions, the staleness bounds must be at least 300 s and at least 100000 versions
    instead: >-
      Set consistency_level to Strong on {store.name}, which makes writes wait for another region, or accept the minimum
      bounds.
    sources: [{cite: cosmos}]
snippets:
  - settings: ["consistency_level: BoundedStaleness"]
    when: store.region_count > 1
    language: sh
    first: "# These are the lowest bounds for a multi-region account. Redeploy the clients afterward."
    code: |-
      az cosmosdb update --name "$ACCOUNT" --resource-group "$GROUP" --default-consistency-level VALUE \
        --max-interval 300 --max-staleness-prefix 100000
  - settings: [consistency_level]
    language: sh
    first: "# Redeploy the clients afterward."
    code: az cosmosdb update --name "$ACCOUNT" --resource-group "$GROUP" --default-consistency-level VALUE
