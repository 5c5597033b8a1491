product: bigquery
name: Google BigQuery
kind: managed data warehouse
family: analytics
managed: only
traits: [may-span-regions]
platform: gcp
recommend: false
failover_takes: managed
profiles:
  - set: {replication: sync, fails_over: majority, minority_writes: refuse, flush: each-write, loses_acknowledged: "no",
      spans_zones: "true", isolation: snapshot-isolation, isolation_limit: snapshot-isolation, transactions: "true",
      splits_itself: "true", multi_writer: "false", clock_bound: "false", byzantine: "false"}
    why: Transactions run at snapshot isolation. Data is written synchronously to two zones.
    sources: [{cite: bigquery}, {cite: bigquery-zones}]
