# Which invariants need coordination for each kind of write, according to invariant confluence (Bailis et
# al. 2015, table 2). The data class is only a hint; see classes.yaml.

- id: unique-value-needs-agreement
  for: operation
  let: {unique_values: "operation.writes.filter(d, 'unique' in d.invariants)"}
  when: operation.writes.exists(d, 'unique' in d.invariants)
  requires: {consistency: linearizable, scope: per-key}
  why: >-
    Two replicas that do not coordinate can accept the same value for {names(unique_values)}, and no merge can restore
    uniqueness. Agreement per value is enough; different values need no ordering. Generated IDs (random or
    node-prefixed) need no agreement at all, so omit the invariant for them.
  sources: [{cite: bailis15, at: "table 2"}, {cite: hw90, at: "§2"}]
  examples:
    caught:
      - data: {handle: {class: uniqueness, invariants: [unique]}}
        operations: {claim-handle: {writes: [handle]}}
      - data: {account: {class: identity, invariants: [unique, referential]}}
        operations: {sign-up: {steps: [{do: check, reads: [account]}, {do: insert, writes: [account]}]}}
    allowed:
      - data: {handle: {class: uniqueness, invariants: [unique]}}
        operations: {look-up-handle: {reads: [handle]}}
      - data: {post: {class: content, invariants: [referential]}}
        operations: {publish: {writes: [post]}}

- id: floor-needs-agreement
  for: operation
  let: {amounts: "operation.writes.filter(d, 'non-negative' in d.invariants && !d.only_grows)"}
  when: operation.writes.exists(d, 'non-negative' in d.invariants && !d.only_grows) && !operation.can_spend_shares
  requires: {consistency: linearizable, scope: per-key}
  why: >-
    Two replicas can each allow the last decrement of {names(amounts)}, making the merged value negative. One solution
    is to have a single site decide every decrement of a record. The other is escrow: each site spends from a
    preallocated share and coordinates only when the share runs out. Increments alone are safe.
  sources: [{cite: bailis15, at: "table 2"}, {cite: escrow86}, {cite: balegas15}]
  examples:
    caught:
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative]}}
        operations: {reserve-stock: {writes: [stock]}}
      - data: {balance: {class: money, invariants: [sum-preserved, non-negative]}}
        operations: {pay: {reads: [balance], writes: [balance]}}
    allowed:
      - data: {views: {class: counter, type: counter}}
        operations: {count-view: {writes: [views]}}
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative]}}
        operations: {show-stock: {reads: [stock]}}

- id: ceiling-needs-agreement
  for: operation
  let: {amounts: "operation.writes.filter(d, 'upper-bound' in d.invariants && !d.only_shrinks)"}
  when: operation.writes.exists(d, 'upper-bound' in d.invariants && !d.only_shrinks) && !operation.can_spend_shares
  requires: {consistency: linearizable, scope: per-key}
  why: >-
    Two replicas can each allocate the last slot under the limit on {names(amounts)}, and together exceed it.
    Preallocated shares (escrow) enforce the limit without coordinating on every request. Releasing a slot is safe on
    any replica.
  sources: [{cite: bailis15, at: "table 2"}, {cite: balegas15}]
  examples:
    caught:
      - data: {quota: {class: counter, type: counter, invariants: [upper-bound]}}
        operations: {use-quota: {writes: [quota]}}
      - data: {seats: {class: booking, type: set, invariants: [upper-bound]}}
        operations: {join-course: {reads: [seats], writes: [seats]}}
    allowed:
      - data: {quota: {class: counter, type: counter, invariants: [upper-bound]}}
        operations: {show-quota: {reads: [quota]}}
      - data: {tags: {class: content, type: set}}
        operations: {add-tag: {writes: [tags]}}

- id: shares-are-added-up
  for: operation
  let: {amounts: "operation.writes.filter(d, size(d.invariants) > 0)"}
  when: operation.can_spend_shares
  requires: {convergence: true}
  why: >-
    {operation.name} must stay available during a network partition. Each side of the partition can spend its
    preallocated share of {names(amounts)} without coordination. Afterward, the amounts spent on each side must be added
    together.
  sources: [{cite: escrow86}, {cite: balegas15}]
  examples:
    caught:
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative]}}
        operations: {take: {reads: [stock], writes: [stock], requirements: {on_partition: continue}}}
      - data: {quota: {class: counter, type: counter, invariants: [upper-bound]}}
        operations: {use-quota: {writes: [quota], requirements: {on_partition: continue}}}
    allowed:
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative]}}
        operations: {take: {reads: [stock], writes: [stock]}}
      - data: {stock: {class: inventory, type: counter, invariants: [non-negative, unique]}}
        operations: {take: {reads: [stock], writes: [stock], requirements: {on_partition: continue}}}

- id: sequence-needs-agreement
  for: operation
  let: {numbers: "operation.writes.filter(d, 'sequential-id' in d.invariants)"}
  when: operation.writes.exists(d, 'sequential-id' in d.invariants)
  requires: {consistency: linearizable, scope: per-key}
  why: >-
    The next number for {names(numbers)} depends on every earlier one, so all issuers must agree on each number. If gaps
    are allowed, preallocate blocks of numbers so that only each block needs agreement.
  sources: [{cite: bailis15, at: "table 2"}]
  examples:
    caught:
      - data: {invoice: {class: order, invariants: [sequential-id]}}
        operations: {issue-invoice: {writes: [invoice]}}
      - data: {journal: {class: audit-log, type: log, invariants: [sequential-id]}}
        operations: {append: {writes: [journal]}}
    allowed:
      - data: {invoice: {class: order, invariants: [sequential-id]}}
        operations: {show-invoice: {reads: [invoice]}}
      - data: {version: {class: configuration, invariants: [monotonic]}}
        operations: {publish: {writes: [version]}}

- id: exactly-one-needs-agreement
  for: operation
  let: {roles: "operation.writes.filter(d, 'exactly-one' in d.invariants)"}
  when: operation.writes.exists(d, 'exactly-one' in d.invariants && !(known(d.type) && d.type == 'graph'))
  requires: {consistency: linearizable, scope: per-key}
  why: >-
    The single holder of {names(roles)} must be decided once; otherwise the two sides of a partition could each choose
    their own. Even then, a holder that was paused may believe it still has the role, so every resource it changes must
    check a fencing token.
  sources: [{cite: bailis15, at: "table 2"}, {cite: klep16}]
  examples:
    caught:
      - data: {leader-name: {class: coordination, invariants: [exactly-one]}}
        operations: {claim: {writes: [leader-name]}}
      - data: {driver: {class: booking, invariants: [exactly-one]}}
        operations: {assign: {reads: [driver], writes: [driver]}}
    allowed:
      - data: {leader-name: {class: coordination, invariants: [exactly-one]}}
        operations: {who-leads: {reads: [leader-name]}}
      - data: {members: {class: coordination, type: set}}
        operations: {join: {writes: [members]}}
      - data: {folders: {class: content, type: graph, invariants: [exactly-one]}}
        operations: {move: {writes: [folders]}}

# In a tree, "exactly one" refers to each node's position. Replicas can preserve that without coordination;
# when a single site decides, per-item checks do not preserve it.
- id: every-move-in-a-tree-counts
  for: data
  when: data.type == 'graph' && 'exactly-one' in data.invariants && data.concurrent_writes
  requires: {convergence: true}
  why: >-
    Each node in {data.name} has one position in the tree, and replicas accept moves without coordination. Replicas
    converge on the same tree if they replay all moves in the same order and skip any that would create a cycle.
  sources: [{cite: kleptree21}]
  examples:
    caught:
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {move: {writes: [folders]}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        stores: {db: {product: custom, replicas: [us/a, eu/a], guarantees: {reads: eventual, writes: eventual, replication: async}}}
        data: {outline: {store: db, class: other, type: graph, invariants: [exactly-one], written_in: [us, eu]}}
        operations: {indent: {writes: [outline]}}
    allowed:
      - stores: {db: {product: custom, guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {move: {writes: [folders]}}
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {driver: {store: db, class: booking, type: register, invariants: [exactly-one]}}
        operations: {assign: {writes: [driver]}}

- id: moves-are-all-kept
  for: operation
  let: {trees: "operation.writes.filter(d, known(d.type) && d.type == 'graph')"}
  when: operation.writes.exists(d, d.type == 'graph' && 'exactly-one' in d.invariants && d.concurrent_writes)
  requires: {convergence: true}
  why: >-
    {operation.name} changes {names(trees)} concurrently with other replicas. Every accepted move must reach all
    replicas, or their trees diverge.
  sources: [{cite: kleptree21}]
  examples:
    caught:
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {move: {reads: [folders], writes: [folders]}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        stores: {db: {product: custom, replicas: [us/a, eu/a], guarantees: {reads: eventual, writes: eventual, replication: async}}}
        data: {outline: {store: db, class: other, type: graph, invariants: [exactly-one], written_in: [us, eu]}}
        operations: {indent: {writes: [outline]}}
    allowed:
      - stores: {db: {product: custom, guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {move: {writes: [folders]}}
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {show: {reads: [folders]}}

- id: moves-in-a-tree-cross-items
  for: operation
  when: >-
    operation.read_then_write.exists(d, d.type == 'graph' && 'exactly-one' in d.invariants && !d.concurrent_writes)
  requires: {consistency: serializable, scope: store}
  why: >-
    {operation.name} validates a move against the positions of other tree nodes. Two concurrent moves, A under B and B
    under A, change different records. Each passes validation, but together they create a cycle.
  sources: [{cite: kleptree21}, {cite: berenson95, at: "A5B"}]
  examples:
    caught:
      - stores: {db: {product: custom, guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {move: {reads: [folders], writes: [folders]}}
      - stores: {db: {product: postgresql}}
        data: {parts: {store: db, class: other, type: graph, invariants: [exactly-one, referential]}}
        operations: {re-parent: {steps: [{do: check, reads: [parts]}, {do: move, writes: [parts]}]}}
    allowed:
      - stores: {db: {product: custom, guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {rename: {writes: [folders]}}
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {folders: {store: db, class: content, type: graph, invariants: [exactly-one]}}
        operations: {move: {reads: [folders], writes: [folders]}}

- id: condition-needs-one-latest
  for: operation
  when:
    - operation.guard == 'compare-and-set'
    - operation.read_then_write.exists(d, !(known(d.conflict) && d.conflict in ['merge', 'application']))
  requires: {consistency: linearizable, scope: per-key}
  why: >-
    {operation.name} writes {names(operation.read_then_write)} only if no other client has written since the read. This
    works only if all replicas agree on the latest version.
  sources: [{cite: bailis15}, {cite: casslwt}]
  examples:
    caught:
      - data: {cluster-state: {class: configuration}}
        operations: {deploy: {reads: [cluster-state], writes: [cluster-state], guard: compare-and-set}}
      - data: {page: {class: content}}
        operations: {edit: {reads: [page], writes: [page], guard: compare-and-set}}
    allowed:
      - data: {page: {class: content, conflict: merge}}
        operations: {edit: {reads: [page], writes: [page], guard: compare-and-set}}
      - data: {page: {class: content}}
        operations: {edit: {reads: [page], writes: [page], guard: none}}

- id: restricted-delete-needs-agreement
  for: operation
  let: {referenced_items: "operation.deleted.filter(d, 'referential' in d.invariants)"}
  when: size(referenced_items) > 0
  requires: {consistency: linearizable, scope: per-key}
  why: >-
    {operation.name} deletes from {names(referenced_items)} while another client may be inserting a reference to the
    deleted item. A single site must see both changes. At that site, a foreign key enforces the invariant at any
    isolation level.
  sources: [{cite: bailis15, at: "table 2"}]
  examples:
    caught:
      - data: {customer: {class: identity, invariants: [referential]}}
        operations: {erase-customer: {reads: [customer], writes: [customer], update: delete}}
      - data: {site: {class: content, invariants: [referential]}}
        operations: {clean-up: {steps: [{do: old-sites, writes: {site: {update: delete}}}]}}
    allowed:
      - data: {customer: {class: identity, invariants: [referential]}}
        operations: {add-customer: {writes: [customer]}}
      - data: {draft: {class: content}}
        operations: {delete-draft: {writes: [draft]}}

- id: sum-read-then-written-needs-one-snapshot
  for: operation
  let: {balances: "operation.read_then_write.filter(d, intersects(d.invariants, ['sum-preserved', 'balanced']))"}
  when:
    - size(balances) > 0
    - none: known(operation.guard) && operation.guard == 'row-lock'
  requires: {consistency: snapshot-isolation, scope: store, atomicity: true}
  why: >-
    {operation.name} reads several {names(balances)} records and writes values derived from them. If another transfer
    runs between the reads, they do not form a consistent snapshot and the total becomes wrong, even if each record is
    linearizable. Reading from one snapshot and rejecting writes over newer versions preserves the total. An atomic add
    and subtract, with a lower bound on each account, needs weaker guarantees.
  sources: [{cite: bailis15, at: "table 2"}, {cite: berenson95, at: "A5A"}]
  examples:
    caught:
      - data: {balance: {class: money, invariants: [sum-preserved]}}
        operations: {transfer: {reads: [balance], writes: [balance]}}
      - data: {posting: {class: money, type: log, invariants: [balanced]}}
        operations: {correct: {steps: [{do: find, reads: [posting]}, {do: book, writes: [posting]}]}}
    allowed:
      - data: {balance: {class: money, invariants: [sum-preserved]}}
        operations: {transfer-by-delta: {writes: [balance]}}
      - data: {balance: {class: money, invariants: [sum-preserved]}}
        operations: {total: {reads: [balance]}}
      - data: {balance: {class: money, invariants: [sum-preserved]}}
        operations: {transfer: {reads: [balance], writes: [balance], guard: row-lock}}

- id: sum-read-under-locks-needs-atomicity
  for: operation
  let: {balances: "operation.read_then_write.filter(d, intersects(d.invariants, ['sum-preserved', 'balanced']))"}
  when: size(balances) > 0 && known(operation.guard) && operation.guard == 'row-lock'
  requires: {consistency: read-committed, scope: store, atomicity: true}
  why: >-
    {operation.name} locks the {names(balances)} records that it reads, so no other transfer can change them before it
    commits. However, a partially applied change breaks the total.
  sources: [{cite: bailis15, at: "table 2"}, {cite: berenson95}]
  examples:
    caught:
      - data: {balance: {class: money, invariants: [sum-preserved]}}
        operations: {transfer: {reads: [balance], writes: [balance], guard: row-lock}}
    allowed:
      - data: {balance: {class: money, invariants: [sum-preserved]}}
        operations: {transfer: {reads: [balance], writes: [balance]}}

- id: one-serial-order-for-all-writers
  for: operation
  let:
    guarded_items: operation.writes.filter(d, intersects(d.invariants, ['sum-preserved', 'exactly-one']))
  when: >-
    guarded_items.exists(d, d.stores.exists(s, !implies(s.isolation, 'serializable')) &&
    d.writers.exists(w, w.name != operation.name && w.decides_serially))
  requires: {consistency: serializable, scope: store}
  why: >-
    Other operations enforce the invariants on {names(guarded_items)} with serializable isolation. That protects them
    only against transactions that are also serializable.
  sources: [{cite: pgdoc}, {cite: adya99}]
  examples:
    caught:
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db, class: money, invariants: [sum-preserved]}}
        operations:
          transfer: {reads: [balance], writes: [balance], isolation: serializable}
          pay-out: {writes: [balance]}
      - stores: {db: {product: postgresql}}
        data: {duty: {store: db, class: booking, invariants: [exactly-one]}}
        operations:
          swap: {reads: [duty], writes: [duty], guard: serializable}
          cancel: {writes: [duty]}
    allowed:
      - stores: {db: {product: postgresql}}
        data: {balance: {store: db, class: money, invariants: [sum-preserved]}}
        operations:
          transfer: {reads: [balance], writes: [balance], guard: row-lock}
          pay-out: {writes: [balance]}
      - stores: {db: {product: custom, guarantees: {reads: linearizable, writes: linearizable, isolation: serializable}}}
        data: {balance: {store: db, class: money, invariants: [sum-preserved]}}
        operations:
          transfer: {reads: [balance], writes: [balance], isolation: serializable}
          pay-out: {writes: [balance]}

- id: sum-written-blind-needs-atomicity
  for: operation
  let: {balances: "operation.writes.filter(d, intersects(d.invariants, ['sum-preserved', 'balanced']))"}
  when:
    - size(balances) > 0
    - "!operation.read_then_write.exists(d, intersects(d.invariants, ['sum-preserved', 'balanced']))"
  requires: {consistency: read-committed, scope: store, atomicity: true}
  why: >-
    {operation.name} adds to one {names(balances)} record and subtracts from another. These changes commute, so no
    agreement on order is needed. However, a partially applied change breaks the total.
  sources: [{cite: bailis15, at: "table 2"}, {cite: ha20}]
  examples:
    caught:
      - data: {balance: {class: money, type: counter, invariants: [sum-preserved]}}
        operations: {transfer-by-delta: {writes: [balance]}}
      - data: {posting: {class: money, type: log, invariants: [balanced]}}
        operations: {book: {writes: [posting]}}
    allowed:
      - data: {balance: {class: money, invariants: [sum-preserved]}}
        operations: {transfer: {reads: [balance], writes: [balance]}}
      - data: {points: {class: counter, type: counter}}
        operations: {give-points: {writes: [points]}}
