# Designs that violate the constraints in the spec.

- id: forbidden-product
  title: "Constraint violation: a forbidden product is used"
  category: constraint-violated
  severity: high
  for: store
  when: store.constrained_as.exists(p, p in system.constraints.forbidden)
  message: "{store.name} uses {store.product}, which the constraints forbid."
  why: The constraints forbid {names(system.constraints.forbidden)}.
  instead: >-
    Choose another product with the guarantees that {store.name} must provide. Alternatively, get the constraint waived
    and record who approved it.
  decision: which product replaces {store.product}
  record: .product
  points: [store.product]
  sources: [{cite: arc42}]
  examples:
    caught:
      - constraints: {forbidden: [redis]}
        stores: {locks: {product: redis}}
      - constraints: {forbidden: [mongodb, riak]}
        stores: {lists: {product: riak}}
      - constraints: {forbidden: [mysql]}
        stores: {db: {product: aurora, settings: {engine: aurora-mysql}}}
      - constraints: {forbidden: [postgres]}
        stores: {db: {product: patroni}}
      - constraints: {forbidden: [ourbase]}
        stores: {db: {product: ourbase}}
    allowed:
      - constraints: {forbidden: [rds-mysql]}
        stores: {db: {product: rds, settings: {engine: postgres}}}
      - constraints: {forbidden: [postgresql]}
        stores: {db: {product: cockroachdb}}
      - constraints: {forbidden: [redis]}
        stores: {locks: {product: valkey}}
      - constraints: {required: [redis]}
        stores: {locks: {product: redis}}

- id: data-outside-residency
  title: "Data residency violation: replicas outside the allowed regions"
  category: constraint-violated
  severity: high
  for: store
  threatens: [residency]
  let:
    allowed: system.constraints.residency
    abroad: store.data_regions.filter(r, !(r in allowed) && !topology.regions.exists(g, g.name == r && known(g.kind) && g.kind != 'clients'))
  when: size(allowed) > 0 && size(abroad) > 0
  message: "{store.name} has replicas in {names(abroad)}, but its data must stay in {names(allowed)}."
  why: >-
    Each replica is a full copy of the data it holds. A follower or cache outside the allowed regions violates the
    constraint just as a leader does.
  instead: >-
    Move these replicas to {names(allowed)}. Alternatively, split the data so that only data that is allowed to leave is
    stored elsewhere.
  decision: which zones of {names(allowed)} take the replicas from {names(abroad)}
  record: .replicas
  points: [store.replicas]
  sources: [{cite: spanner, at: "§1"}]
  examples:
    caught:
      - topology: {regions: {frankfurt: {zones: [a]}, virginia: {zones: [a]}}}
        constraints: {residency: [frankfurt]}
        stores: {db: {product: postgresql, replicas: [frankfurt/a, virginia/a]}}
      - topology: {regions: {frankfurt: {zones: [a]}, virginia: {zones: [a]}}}
        constraints: {residency: [frankfurt]}
        stores: {pages: {product: memcached, role: cache, replicas: [virginia/a]}}
      - topology: {regions: {frankfurt: {zones: [a]}, virginia: {zones: [a]}}}
        constraints: {residency: [frankfurt]}
        stores: {jobs: {product: sqs, per: region, replicas: [frankfurt, virginia]}}
      - topology: &three {regions: {frankfurt: {}, dublin: {}, virginia: {}}}
        constraints: {residency: [frankfurt, dublin]}
        stores: {db: {product: sql, replication: raft, replicas: [frankfurt, dublin, {place: virginia, role: learner}]}}
      - topology: *three
        constraints: {residency: [frankfurt, dublin]}
        stores: {db: {product: spanner, replicas: [frankfurt, dublin, {place: virginia, role: witness}]}}
    allowed:
      - topology: *three
        constraints: {residency: [frankfurt, dublin]}
        stores: {db: {product: sql, replication: raft, replicas: [frankfurt, dublin, {place: virginia, role: witness}]}}
      - topology: {regions: {frankfurt: {zones: [a, b]}, virginia: {zones: [a]}}}
        constraints: {residency: [frankfurt]}
        stores: {db: {product: postgresql, replicas: [frankfurt/a, frankfurt/b]}}
      - topology: {regions: {frankfurt: {zones: [a]}, virginia: {zones: [a]}}}
        stores: {db: {product: postgresql, replicas: [frankfurt/a, virginia/a]}}

- id: backup-outside-residency
  title: "Data residency violation: backups outside the allowed regions"
  category: constraint-violated
  severity: high
  for: store
  threatens: [residency]
  let: {allowed: system.constraints.residency}
  when:
    - size(allowed) > 0
    - store.backups.at.exists(p, !allowed.exists(r, p == r || p.startsWith(r + '/')))
  message: >-
    Backups of {store.name} are kept in {names(store.backups.at)}, but its data must stay in {names(allowed)}.
  why: A backup is a full copy of the data, and often the least protected one.
  instead: Keep the backups at another site within {names(allowed)}.
  decision: which allowed site holds the backups
  record: ".backups.at: [{(allowed.filter(r, !(r in store.all_regions)) + allowed)[0]}]"
  points: [store.backups]
  sources: [{cite: spanner, at: "§1"}]
  examples:
    caught:
      - topology: {regions: {frankfurt: {zones: [a, b]}, virginia: {zones: [a]}}}
        constraints: {residency: [frankfurt]}
        stores: {db: {product: postgresql, replicas: [frankfurt/a], backups: {every: 24h, at: [virginia/a]}}}
      - topology: {regions: {frankfurt: {zones: [a, b]}, frankfurt-two: {zones: [a]}}}
        constraints: {residency: [frankfurt]}
        stores: {db: {product: postgresql, replicas: [frankfurt/a], backups: {every: 24h, at: [frankfurt/b, frankfurt-two]}}}
    allowed:
      - topology: {regions: {frankfurt: {zones: [a, b]}, virginia: {zones: [a]}}}
        constraints: {residency: [frankfurt]}
        stores: {db: {product: postgresql, replicas: [frankfurt/a], backups: {every: 24h, at: [frankfurt/b]}}}
      - topology: {regions: {frankfurt: {zones: [a, b]}, virginia: {zones: [a]}}}
        stores: {db: {product: postgresql, replicas: [frankfurt/a], backups: {every: 24h, at: [virginia]}}}

- id: required-product-missing
  title: "Constraint violation: a required product is not used"
  category: constraint-violated
  severity: medium
  for: system
  let: {missing: "system.constraints.required.filter(p, !system.stores.exists(s, p in s.constrained_as))"}
  when: size(missing) > 0
  message: >-
    The constraints require {names(missing)}, but no store of {system.name} uses {pick(missing, 'it',
    'them')}.
  why: The spec lists these products as mandatory, so the design does not meet its own constraints.
  instead: Use the product where it fits. Alternatively, get the constraint waived and record who approved it.
  decision: which data belongs in {names(missing)}
  record: stores
  points: [system.constraints.required]
  sources: [{cite: arc42}]
  examples:
    caught:
      - constraints: {required: [postgresql]}
        stores: {db: {product: mysql}}
      - constraints: {required: [postgresql, kafka]}
        stores: {db: {product: postgresql}}
      - constraints: {required: [mysql]}
        stores: {db: {product: rds, settings: {engine: postgres}}}
      - constraints: {required: [azure-sql]}
        stores: {db: {product: sqlserver}}
    allowed:
      - constraints: {required: [postgresql]}
        stores: {db: {product: postgresql}}
      - constraints: {forbidden: [postgresql]}
        stores: {db: {product: mysql}}
      - constraints: {required: [mysql]}
        stores: {db: {product: rds, settings: {engine: mysql}}}
      - constraints: {required: [mysql]}
        stores: {db: {product: vitess}}
      - constraints: {required: [sql server, azure-sql]}
        stores: {db: {product: azure-sql}}
      - constraints: {required: [postgres, Amazon RDS for MySQL]}
        stores: {db: {product: patroni}, shop: {product: rds-mysql}}

- id: self-run-where-managed-only
  title: "Constraint violation: custom coordination is not a managed service"
  category: constraint-violated
  severity: medium
  for: coordination
  when: coordination.mechanism == 'home-made' && system.constraints.managed_only
  message: "{coordination.name} is a custom mechanism, but the constraints allow only managed services."
  why: A team that builds a mechanism must also operate, repair and verify it. The constraint rules that out.
  instead: >-
    Use a lease or lock from a managed database or coordination service, with a fencing token that the protected
    resource checks.
  decision: which managed `store` holds {coordination.name}
  record: ".mechanism: database-row; .fencing: token"
  points: [coordination.mechanism]
  sources: [{cite: klep16}]
  examples:
    caught:
      - constraints: {managed_only: true}
        coordination: {leader: {purpose: leader-election, mechanism: home-made}}
      - constraints: {managed_only: true}
        coordination: {lock: {purpose: mutual-exclusion, mechanism: home-made, fencing: token}}
    allowed:
      - constraints: {managed_only: true}
        coordination: {leader: {purpose: leader-election, mechanism: kubernetes-lease}}
      - constraints: {managed_only: false}
        coordination: {leader: {purpose: leader-election, mechanism: home-made}}
