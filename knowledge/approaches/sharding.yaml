topic: sharding
title: Sharding
for: store
let:
  is_split: known(store.shards) && store.shards > 1
  has_cells: known(store.cells) && store.cells > 1
when:
  - store.role == 'source-of-truth'
  - store.known_product
  - "!store.splits_itself"
  - "!store.part_leaders"
  - "!store.keeps_elsewhere"
  - "!is_split"
  - store.write_rate > 2000.0
asks: Should {store.name} be sharded, and if so, by what key?
current: "has_cells ? 'cells' : known(store.shards) || store.nodes > 0 ? 'one-whole' : ''"
options:
  one-whole:
    title: Single primary, scaled vertically
    summary: One primary with standbys holds all of {store.name}. Reads go to replicas, and old rows are archived.
    excluded:
      - if: store.write_rate > 50000.0 && store.flush == 'each-write'
        why: One node cannot sustain {store.write_rate} writes per second if each waits for a disk flush.
        sources: [{cite: openaipg}]
    costs:
      - Write throughput is limited to one node, and its failure affects every user.
    revisit:
      - >-
        Sustained writes exceed half the capacity of the largest node, the working set exceeds twice its memory, or
        growth will reach either point within 12 months.
    learn: []
  by-hash:
    title: Hash sharding
    summary: >-
      A hash of the item's key selects the shard. Load is evenly distributed, but a key range is spread across all
      shards.
    excluded:
      - if: store.write_rate < 500.0
        why: A rate of {store.write_rate} writes per second does not require sharding.
        sources: [{cite: openaipg}]
    learn: [migration]
  cells:
    title: Cell-based sharding by tenant
    summary: >-
      Each cell runs a complete {store.name} for a subset of tenants. A fault or bad change affects only one cell.
    costs:
      - It requires a thin routing layer that must not fail, and one deployment per cell.
      - The largest tenant must fit in one cell.
    revisit:
      - One tenant outgrows a cell.
    simpler: one-whole
    learn: [resilience]
