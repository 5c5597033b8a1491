product: dynamodb
name: Amazon DynamoDB
also: [aws-dynamodb]
kind: managed key-value store with one leader per partition
family: key-value
traits: [key-access-only]
managed: only
protocols: {paxos: Multi-Paxos}
platform: aws
failover_takes: managed
capabilities:
  leader: {has: false, sources: [{cite: ddb-rc}]}
  row_locks: {has: false, sources: [{cite: ddb-tx}]}
  unique_constraints: {has: false, sources: [{cite: ddb-gsi}]}
  conditional_writes: {called: a `ConditionExpression`, sources: [{cite: ddb-conditions}]}
  transactions:
    - {when: 'store.region_count > 1 && store.settings[''global_tables''] == ''MRSC''', sources: [{cite: ddb-mrsc}]}
    - {called: '`TransactWriteItems`', sources: [{cite: ddb-tx}]}
  outbox:
    - when: store.region_count > 1 && store.settings['global_tables'] == 'MRSC'
      has: false
      called: DynamoDB Streams
      sources: [{cite: ddb-mrsc}, {cite: ddb-streams}]
    - {has: true, called: an outbox item in the same `TransactWriteItems`, sources: [{cite: ddb-tx}]}
  strong_reads:
    - {when: "store.settings['index'] == 'GSI'", has: false, called: a read of the base table, sources: [{cite: ddb-rc}]}
    - {has: true, called: '`ConsistentRead=true`', sources: [{cite: ddb-rc}]}
pitfalls:
  - when: store.region_count > 1 && store.settings['global_tables'] == 'MREC' && store.settings['write_regions'] == 'all'
    say: >-
      Version conditions, ConsistentRead and transactions, the usual fixes for a race condition, apply only within one
      region. Send all writes for an item to one region, or use MRSC, which does not support transactions.
    sources: [{cite: ddb-gt}, {cite: ddb-mrsc}]
  - say: >-
      ConsistentRead does not make a read-modify-write safe, and global secondary indexes do not support it. Check the
      value that was read in the write's ConditionExpression.
    sources: [{cite: ddb-rc}, {cite: ddb-guide}]
  - say: >-
      An UpdateItem that increments a number can be applied twice if it is retried after a timeout. TransactWriteItems
      (at most 100 items and 4 MB) deduplicates by ClientRequestToken for only 10 minutes. For a longer window, write
      the request's key as an item in the same transaction, with attribute_not_exists.
    sources: [{cite: ddb-guide}, {cite: ddb-tx}]
  - say: >-
      A partition, and therefore a single item, is limited to 1,000 write units (1 KB each) and 3,000 read units per
      second, regardless of the table's capacity. A global secondary index that cannot keep up throttles writes to its
      table. The maximum item size is 400 KB.
    sources: [{cite: ddb-guide}]
  - say: >-
      TTL can take days to delete an expired item, and until then reads and conditions still see it. For locks,
      reservations and sessions, check the expiry time in the condition or filter.
    sources: [{cite: ddb-guide}]
  - when: store.write_rate > 1000.0
    say: BatchWriteItem is not a transaction and can partially succeed; the caller must retry its UnprocessedItems.
    sources: [{cite: aws-api}]
  - when: store.has_backup
    say: >-
      A restore creates a new table without the original's stream, TTL, auto scaling or CloudWatch alarms. Point-in-time
      recovery must be enabled, and covers at most 35 days.
    sources: [{cite: ddb-guide}]
  - when: store.settings['DeletionProtectionEnabled'] == 'false' && store.role == 'source-of-truth'
    say: Without DeletionProtectionEnabled, a single DeleteTable call deletes the table and all of its items.
    sources: [{cite: ddb-create-table}]
settings:
  ConsistentRead:
    meaning: Whether a read is served by the partition's leader.
    default: "false"
    values: ["true", "false"]
    cost: >-
      a strongly consistent read uses twice the capacity, and may fail when an eventually consistent read would succeed
    sources: [{cite: ddb-rc}]
  global_tables:
    how: {none: remove its replicas in other regions, MREC: add the replicas with eventual consistency, MRSC: add the replicas with `MultiRegionConsistency=STRONG`}
    also: [global_table, MultiRegionConsistency, consistency_mode]
    meaning: >-
      The consistency mode between regions: eventual (MREC) or strong (MRSC). It is chosen when a table becomes a global
      table, and cannot be changed while it is one.
    default: MREC
    fixed: "true"
    values: [MREC, MRSC, none]
    examples: [MREC, MRSC]
    cost: each write waits for a second region, which adds one cross-region round trip
    spellings: {EVENTUAL: MREC, STRONG: MRSC}
    sources: [{cite: ddb-gt}, {cite: ddb-mrsc}]
  write_regions:
    meaning: Whether clients of an eventually consistent global table write in all of its regions or only in the first.
    default: all
    values: [all, one]
    examples: [all]
    how: {all: send each write to the nearest region, one: send all writes and strongly consistent reads to one region}
    sources: [{cite: ddb-write-modes}]
  index:
    meaning: Whether a read uses a global (GSI) or local (LSI) secondary index.
    default: ""
    values: ["", GSI, LSI]
    cost: the index only serves reads that may be stale
    sources: [{cite: ddb-rc}]
  StreamViewType:
    also: [stream, StreamSpecification.StreamViewType]
    meaning: What the change stream's records contain; empty if there is no stream. Records are retained for 24 hours.
    default: ""
    values: ["", KEYS_ONLY, NEW_IMAGE, OLD_IMAGE, NEW_AND_OLD_IMAGES]
    no_effect: The stream's contents do not affect the table's guarantees.
    sources: [{cite: ddb-streams}]
  dax:
    meaning: >-
      Whether reads go through DynamoDB Accelerator (DAX), which serves all but strongly consistent reads from its
      cache.
    default: "false"
    values: ["true", "false"]
    how: {"true": read through the DAX client, "false": read with the DynamoDB client instead of the DAX client}
    sources: [{cite: ddb-dax}]
  record-ttl-millis:
    also: [query-ttl-millis]
    meaning: How long DAX caches an item it has read; 0 means no expiry.
    default: "300000"
    type: time
    sources: [{cite: ddb-dax}]
  TimeToLiveSpecification.Enabled:
    also: [ttl.enabled, ttl]
    meaning: Whether items are deleted at some point after their expiry time. Until then, reads still return them.
    default: "false"
    sources: [{cite: ddb-rc}]
  StreamEnabled:
    also: [StreamSpecification.StreamEnabled]
    meaning: Whether the table has a change stream. If it is not specified, a table that needs one is assumed to have it.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: reads from the stream are billed
    sources: [{cite: ddb-streams}]
  PointInTimeRecoveryEnabled:
    also: [PointInTimeRecoverySpecification.PointInTimeRecoveryEnabled, point_in_time_recovery.enabled, point_in_time_recovery]
    meaning: Whether the table is backed up continuously. If it is not specified, `backups` decides.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: continuous backups are billed by table size
    sources: [{cite: ddb-create-table}]
  DeletionProtectionEnabled:
    meaning: Whether DeleteTable is rejected.
    default: ""
    values: ["", "true", "false"]
    no_effect: It prevents one operator error, and backups decide whether the table can be restored.
    sources: [{cite: ddb-create-table}]
  BillingMode:
    meaning: Whether capacity is provisioned or on demand.
    default: ""
    values: ["", PROVISIONED, PAY_PER_REQUEST]
    examples: [PAY_PER_REQUEST]
    spellings: {on-demand: PAY_PER_REQUEST}
    cost: on-demand capacity costs more under steady load
    sources: [{cite: ddb-create-table}]
  WriteCapacityUnits:
    also: [ProvisionedThroughput.WriteCapacityUnits, write_capacity]
    meaning: The provisioned write units per second. With auto scaling, specify the maximum.
    default: ""
    type: count
    sources: [{cite: ddb-create-table}]
  MaxWriteRequestUnits:
    also: [OnDemandThroughput.MaxWriteRequestUnits]
    meaning: The maximum write units per second of an on-demand table; -1 means no maximum.
    default: "-1"
    sources: [{cite: ddb-create-table}]
  ReadCapacityUnits:
    also: [ProvisionedThroughput.ReadCapacityUnits, read_capacity]
    meaning: The provisioned read units per second. With auto scaling, specify the maximum.
    default: ""
    type: count
    sources: [{cite: ddb-create-table}]
  MaxReadRequestUnits:
    also: [OnDemandThroughput.MaxReadRequestUnits]
    meaning: The maximum read units per second of an on-demand table; -1 means no maximum.
    default: "-1"
    sources: [{cite: ddb-create-table}]
tuning: [
  TableName, name, TableClass, KeyType, hash_key, range_key, "attribute.*", "AttributeDefinitions.*", AttributeName,
  AttributeType, TimeToLiveSpecification.AttributeName, ttl.attribute_name, IndexName, ProjectionType, NonKeyAttributes,
  "SSESpecification.*", "server_side_encryption.*", "ResourcePolicy*", "WarmThroughput.*", ReturnConsumedCapacity,
  ReturnValues, region, RegionName, "tags*"]
harmless:
  RecoveryPeriodInDays: 7..35
harmless_sources: [{cite: ddb-create-table}]
limits:
  key_writes:
    - value: 1000
      note: write units per second for one partition
      sources: [{cite: ddb-guide}]
  key_reads:
    - when: store.settings['ConsistentRead'] == 'true'
      value: 3000
      note: read units per second for one partition
      sources: [{cite: ddb-guide}]
    - when: store.settings['dax'] == 'false'
      value: 6000
      note: 3,000 read units per second for one partition, at half a unit per eventually consistent read
      sources: [{cite: ddb-guide}]
  write_unit:
    - value: 1KiB
      note: one write unit
      sources: [{cite: ddb-guide}]
  read_unit:
    - value: 4KiB
      note: one read unit
      sources: [{cite: ddb-guide}]
  transaction_cost:
    - value: 2
      note: a transaction reads or writes each item twice
      sources: [{cite: ddb-tx}]
  item_size:
    - value: 400KiB
      note: the largest item
      sources: [{cite: ddb-guide}]
  total_writes:
    - when: store.settings['WriteCapacityUnits'].matches('^[1-9][0-9]*$') && store.settings['BillingMode'] != 'PAY_PER_REQUEST'
      value: "{store.settings['WriteCapacityUnits']}"
      note: "`WriteCapacityUnits`"
      sources: [{cite: ddb-create-table}]
    - when: store.settings['MaxWriteRequestUnits'].matches('^[1-9][0-9]*$') && store.settings['BillingMode'] != 'PROVISIONED'
      value: "{store.settings['MaxWriteRequestUnits']}"
      note: "`MaxWriteRequestUnits`"
      sources: [{cite: ddb-create-table}]
    - value: 40000
      up_to: unlimited
      note: write units per table
      sources: [{cite: ddb-quotas}]
  total_reads:
    - when:
        - store.settings['ReadCapacityUnits'].matches('^[1-9][0-9]*$') && store.settings['BillingMode'] != 'PAY_PER_REQUEST'
        - store.settings['ConsistentRead'] == 'true' || store.settings['dax'] == 'false'
      value: "{int(store.settings['ReadCapacityUnits']) * (store.settings['ConsistentRead'] == 'true' ? 1 : 2)}"
      note: "`ReadCapacityUnits`, at half a unit per eventually consistent read"
      sources: [{cite: ddb-create-table}]
    - when:
        - store.settings['MaxReadRequestUnits'].matches('^[1-9][0-9]*$') && store.settings['BillingMode'] != 'PROVISIONED'
        - store.settings['ConsistentRead'] == 'true' || store.settings['dax'] == 'false'
      value: "{int(store.settings['MaxReadRequestUnits']) * (store.settings['ConsistentRead'] == 'true' ? 1 : 2)}"
      note: "`MaxReadRequestUnits`, at half a unit per eventually consistent read"
      sources: [{cite: ddb-create-table}]
    - when: store.settings['ConsistentRead'] == 'true'
      value: 40000
      up_to: unlimited
      note: read units per table
      sources: [{cite: ddb-quotas}]
    - when: store.settings['dax'] == 'false'
      value: 80000
      up_to: unlimited
      note: 40,000 read units per table, at half a unit per eventually consistent read
      sources: [{cite: ddb-quotas}]
regions:
  - when: store.settings['global_tables'] == 'MRSC'
    sets:
      # Any three regions of the last set can be combined. The others make a nearby witness the first choice.
      - [us-east-1, us-east-2, us-west-2, ca-central-1]
      - [eu-west-1, eu-west-2, eu-west-3, eu-central-1, eu-north-1, eu-south-2]
      - [ap-northeast-1, ap-northeast-2, ap-northeast-3, ap-south-1, ap-southeast-1]
      - [us-east-1, us-east-2, us-west-2, ca-central-1, eu-west-1, eu-west-2, eu-west-3, eu-central-1, eu-north-1,
        eu-south-2, ap-northeast-1, ap-northeast-2, ap-northeast-3, ap-south-1, ap-southeast-1]
    what: multi-region strong consistency is available in only 15 regions
    instead: Use three of those regions, or use MREC and send all writes for an item to one region.
    sources: [{cite: ddb-mrsc-regions}]
profiles:
  - set:
      one_request_transactions: "true"
      history: service
      spans_zones: "true"
      lease_reads: "true"
      splits_itself: "true"
      reads: eventual
      writes: linearizable
      isolation: serializable
      replication: paxos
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
      conflicts: none
      write_quorum: majority
    why: >-
      A partition's leader accepts all of its writes, and a write is in a majority of three zones when it is
      acknowledged. Without ConsistentRead, a read may be served by a stale replica.
    sources: [{cite: ddb-rc}, {cite: ddb22}, {cite: ddb-tx}]
  - when: store.settings['ConsistentRead'] == 'true' && store.settings['index'] != 'GSI'
    set: {reads: linearizable, isolation: serializable, minority_reads: refuse}
    why: >-
      The partition's leader serves the read. Within one region, transactions are serializable with respect to each
      other and to single-item operations.
    sources: [{cite: ddb-rc}, {cite: ddb-tx}]
  - when: store.settings['dax'] == 'true' && store.settings['ConsistentRead'] == 'false'
    set:
      shows_after:
        - if: store.settings['record-ttl-millis'] == '0'
          say: 100y
        - say: "{with_unit(store.settings['record-ttl-millis'], 'ms')}"
    why: >-
      A write that bypasses DAX becomes visible in DAX when the cached item expires. Writes never refresh cached query
      results.
    sources: [{cite: ddb-dax}]
  - when: store.region_count > 1 && store.settings['global_tables'] == 'MREC' && store.settings['write_regions'] == 'one'
    set: {replication: sync, write_quorum: "1", votes_in_one_region: "true"}
    why: >-
      One region takes all writes, so conditions and transactions hold. The other regions replicate asynchronously, and
      moving the writes to one of them loses unreplicated writes.
    sources: [{cite: ddb-write-modes}]
  - when: store.region_count > 1 && store.settings['global_tables'] != 'MRSC' && store.settings['write_regions'] != 'one'
    set:
      reads: eventual
      writes: eventual
      isolation: none
      replication: async
      fails_over: any-replica
      loses_acknowledged: failover
      minority_writes: accept
      minority_reads: stale
      multi_writer: "true"
      tokens: "false"
      compare_and_set: "false"
      conflicts: last-writer-wins
      write_quorum: "1"
    why: >-
      Every region has a leader for each partition, accepts writes and replicates them asynchronously. Conflicts are
      resolved by last write wins on the whole item, and conditions are enforced only within one region. If a region is
      lost, its unreplicated writes are lost.
    sources: [{cite: ddb-mrsc}, {cite: ddb-gt}, {cite: ddb22}]
  - when:
      - store.region_count > 1
      - store.settings['global_tables'] == 'MREC'
      - store.settings['ConsistentRead'] == 'true'
      - store.settings['index'] != 'GSI'
    set: {region_reads: read-your-writes + monotonic-reads}
    why: The leader in the reader's region serves the read, and it has all writes made in that region.
    sources: [{cite: ddb-mrsc}]
  - when: store.region_count > 1 && store.settings['global_tables'] == 'MRSC'
    set:
      writes: linearizable
      conflicts: reject
      transactions: "false"
      isolation: none
      replication: quorum
      copies: "3"
      write_quorum: "2"
      read_quorum:
        - if: store.settings['ConsistentRead'] == 'true'
          say: "2"
        - say: "1"
    why: >-
      Any region accepts writes, and a write is in two of three regions when it is acknowledged. If two writes to an
      item are concurrent, one is rejected. Transactions are not supported.
    sources: [{cite: ddb-mrsc}]
refuses:
  - when: store.settings['global_tables'] == 'MRSC' && store.region_count > 1 && store.region_count != 3
    what: multi-region strong consistency requires exactly three regions, but the spec lists {store.region_count}
    instead: >-
      Deploy {store.name} in three supported regions (one may be a witness), or use MREC and give each item
      a single home region.
    sources: [{cite: ddb-mrsc}]
  - when: store.settings['ConsistentRead'] == 'true' && store.settings['index'] == 'GSI'
    what: global secondary indexes do not support strongly consistent reads
    instead: >-
      Read the base table of {store.name} with ConsistentRead, which costs a second lookup after the index query.
    sources: [{cite: ddb-rc}]
  - when: store.settings['global_tables'] == 'none' && store.region_count > 1
    what: without a global table, the tables in the {store.region_count} regions are independent of each other
    instead: "Make {store.name} a global table, or set `per: region` if each region has its own data."
    sources: [{cite: ddb-gt}]
  - when:
      - store.settings['global_tables'] == 'MRSC' && store.region_count > 1
      - none: store.settings['TimeToLiveSpecification.Enabled'].matches('(?i)^(false|no|off|0|disabled)?$')
    what: multi-region strong consistency does not support TTL
    instead: Disable TTL on {store.name}, and delete expired items from a scheduled job.
    sources: [{cite: ddb-mrsc}]
  - when: store.settings['global_tables'] == 'MRSC' && store.region_count > 1 && store.settings['index'] == 'LSI'
    what: multi-region strong consistency does not support local secondary indexes
    instead: Read the base table of {store.name}, or use a global secondary index for reads that may be stale.
    sources: [{cite: ddb-mrsc}]
hazards:
  - when:
      - store.settings['PointInTimeRecoveryEnabled'] == 'false'
      - store.backups.point_in_time || !known(store.has_backup) && store.needs_backup
    what: point-in-time recovery is disabled, so items that are deleted or overwritten by mistake cannot be restored
    instead: Set `PointInTimeRecoveryEnabled=true` on {store.name}, or declare the `backups` that it has.
    sources: [{cite: ddb-create-table}]
  - when: store.settings['StreamEnabled'] == 'false'
    operations: store.writers.filter(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: StreamEnabled is false, so change data capture has no stream to read
    instead: Set `StreamEnabled=true` on {store.name}.
    breaks: [atomicity]
    for: writers
    sources: [{cite: ddb-streams}]
  - when: store.transactions
    operations: >-
      store.writers.filter(o, (known(o.coordinated_by) ? o.uses_a_transaction : known(o.requirements.atomicity) &&
      o.requirements.atomicity == 'all-or-nothing') && (known(o.batch.size) ? o.batch.size : 1) *
      (size(o.writes.filter(d, d.stores.exists(s, s.name == store.name))) +
      size(o.publishes.filter(p, known(p.via) && p.via == 'outbox'))) > 100)
    what: a transaction writes more than the 100 items that TransactWriteItems accepts, so it is rejected or must be split
    instead: >-
      Reduce `batch` so that one transaction writes at most 100 items to {store.name}, including outbox items. If more
      must take effect together, write them as pending, and then commit them with one marker item.
    breaks: [atomicity]
    sources: [{cite: ddb-tx}]
snippets:
  - settings: ["ConsistentRead: true"]
    language: sh
    code: aws dynamodb get-item --table-name "$TABLE" --key "$KEY" --consistent-read
  - implements: ["guard: compare-and-set", "guard: version"]
    language: sh
    code: |-
      # The version that was read is 7, so $ITEM must have version 8.
      # ConditionalCheckFailedException: another writer came first, so read again and retry.
      aws dynamodb put-item --table-name "$TABLE" --item "$ITEM" \
        --condition-expression 'version = :read' --expression-attribute-values '{":read": {"N": "7"}}'
