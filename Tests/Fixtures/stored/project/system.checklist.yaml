# Answers to the failure-resilience checklist, maintained by 'dsdesign checklist'.
# You can edit this file: comments and unknown keys are preserved. dsdesign writes the
# 'rests_on' section, which records the facts at the time of each answer.
dsdesign_checklist: 1
answers:
  leader-fails:
    answer: partly
    answered: 2026-12-01
  network-splits:
    answer: partly
    answered: 2026-12-01
  message-lost:
    answer: partly
    answered: 2026-12-01
  message-duplicated:
    answer: partly
    answered: 2026-12-01
  node-slow:
    answer: partly
    answered: 2026-12-01
  clocks-drift:
    answer: partly
    answered: 2026-12-01
  node-joins:
    answer: partly
    answered: 2026-12-01
  all-restart:
    answer: partly
    answered: 2026-12-01
  retry-storm:
    answer: partly
    answered: 2026-12-01
  metastable-failure:
    answer: partly
    answered: 2026-12-01
  thundering-herd:
    answer: partly
    answered: 2026-12-01
  overload:
    answer: partly
    answered: 2026-12-01
  correlated-failure:
    answer: partly
    answered: 2026-12-01
  change-goes-wrong:
    answer: partly
    answered: 2026-12-01
  restore-drill:
    answer: partly
    answered: 2026-12-01
  poison-message:
    answer: partly
    answered: 2026-12-01
  something-expires:
    answer: partly
    answered: 2026-12-01
  disk-corrupts:
    answer: partly
    answered: 2026-12-01
  data-loss:
    answer: partly
    answered: 2026-12-01
  gray-failure:
    answer: partly
    answered: 2026-12-01
  control-plane-down:
    answer: partly
    answered: 2026-12-01
  hot-key:
    answer: partly
    answered: 2026-12-01
rests_on:
  leader-fails:
    coordination.shipping-scheduler.fencing: none
    coordination.shipping-scheduler.finding.lease-shorter-than-a-pause: high
    coordination.shipping-scheduler.finding.lock-store-forgets-grants: high
    coordination.shipping-scheduler.finding.lock-without-fencing: high
    coordination.shipping-scheduler.purpose: leader-election
    stores.carts-db.leader: ""
    stores.events.automatic_failover: true
    stores.events.finding.async-failover-loses-writes: critical
    stores.events.is_consensus: false
    stores.events.leader: us-east/a
    stores.events.loses_acknowledged: failover
    stores.events.nodes: 3
    stores.events.role: broker
    stores.locks.automatic_failover: false
    stores.locks.is_consensus: false
    stores.locks.leader: us-east/a
    stores.locks.nodes: 2
    stores.locks.role: coordination
    stores.orders-db.automatic_failover: true
    stores.orders-db.finding.async-failover-loses-writes: critical
    stores.orders-db.finding.unfenced-automatic-failover: high
    stores.orders-db.is_consensus: false
    stores.orders-db.leader: us-east/a
    stores.orders-db.loses_acknowledged: failover
    stores.orders-db.nodes: 3
    stores.orders-db.role: source-of-truth
  network-splits:
    data.cart.finding.last-writer-drops-members: high
    operations.add-to-cart.finding.served-from-behind-the-cut: high
    operations.add-to-cart.is_write: true
    operations.add-to-cart.needs.partition: continue
    operations.add-to-cart.stores: carts-db
    operations.add-to-cart.written_stores: carts-db
    operations.place-order.needs.partition: refuse
    operations.place-order.stores: orders-db
    operations.place-order.written_stores: orders-db
    operations.return-goods.needs.partition: refuse
    operations.return-goods.stores: orders-db
    operations.return-goods.written_stores: orders-db
    operations.ship-order.needs.partition: either
    operations.ship-order.stores: orders-db
    operations.view-orders.is_write: false
    operations.view-orders.needs.partition: continue
    operations.view-orders.read_stores: orders-db
    operations.view-orders.stores: orders-db
    operations.view-orders.written_stores: nothing
    stores.carts-db.conflicts: last-writer-wins
    stores.carts-db.minority_writes: accept
    stores.orders-db.minority_reads: stale
    stores.orders-db.minority_writes: accept
  message-lost:
    operations.add-to-cart.consumes: nothing
    operations.add-to-cart.is_write: true
    operations.add-to-cart.retries: not stated
    operations.add-to-cart.safe_to_repeat: not stated
    operations.add-to-cart.timeout: not stated
    operations.place-order.consumes: nothing
    operations.place-order.finding.event-beside-the-write: critical
    operations.place-order.finding.half-done-operation-forgotten: high
    operations.place-order.is_write: true
    operations.place-order.retries.attempts: 5
    operations.place-order.retries.backoff: none
    operations.place-order.safe_to_repeat: not stated
    operations.return-goods.is_write: true
    operations.return-goods.retries.attempts: 6
    operations.return-goods.retries.backoff: exponential
    operations.return-goods.retries.jitter: true
    operations.return-goods.safe_to_repeat: true
    operations.return-goods.timeout: 5 s
    operations.ship-order.is_write: true
    operations.ship-order.retries: not stated
    operations.ship-order.safe_to_repeat: false
    operations.view-orders.calls: nothing
    operations.view-orders.is_write: false
  message-duplicated:
    operations.add-to-cart.is_write: true
    operations.add-to-cart.may_repeat: not stated
    operations.add-to-cart.safe_to_repeat: not stated
    operations.place-order.is_write: true
    operations.place-order.may_repeat: true
    operations.place-order.safe_to_repeat: not stated
    operations.return-goods.is_write: true
    operations.return-goods.safe_to_repeat: true
    operations.ship-order.finding.redelivery-repeats-the-effect: high
    operations.ship-order.is_write: true
    operations.ship-order.may_repeat: true
    operations.ship-order.safe_to_repeat: false
    operations.view-orders.external_calls: nothing
    operations.view-orders.is_write: false
  node-slow:
    operations.add-to-cart.calls: nothing
    operations.add-to-cart.circuit_breaker: not stated
    operations.add-to-cart.fallback: not stated
    operations.add-to-cart.stores: carts-db
    operations.add-to-cart.timeout: not stated
    operations.place-order.calls: card-processor
    operations.place-order.circuit_breaker: not stated
    operations.place-order.fallback: not stated
    operations.place-order.stores: orders-db
    operations.place-order.timeout: not stated
    operations.return-goods.calls: card-processor
    operations.return-goods.circuit_breaker: not stated
    operations.return-goods.fallback: not stated
    operations.return-goods.stores: orders-db
    operations.return-goods.timeout: 5 s
    operations.ship-order.calls: nothing
    operations.ship-order.circuit_breaker: not stated
    operations.ship-order.fallback: not stated
    operations.ship-order.stores: orders-db
    operations.ship-order.timeout: not stated
    operations.view-orders.calls: nothing
    operations.view-orders.circuit_breaker: not stated
    operations.view-orders.fallback: not stated
    operations.view-orders.stores: orders-db
    operations.view-orders.timeout: not stated
  clocks-drift:
    coordination.shipping-scheduler.fencing: none
    coordination.shipping-scheduler.finding.lease-shorter-than-a-pause: high
    coordination.shipping-scheduler.finding.lock-without-fencing: high
    coordination.shipping-scheduler.lease.ttl: 1 s
    coordination.shipping-scheduler.purpose: leader-election
    data.cart.class: cart
    data.cart.concurrent_writes: true
    data.cart.conflict: last-writer-wins
    data.cart.timestamps: not stated
    data.cart.writers: add-to-cart
    data.order.conflict: not stated
    data.order.writers: "place-order, ship-order and return-goods"
    data.stock.conflict: not stated
    data.stock.writers: place-order and return-goods
    operations.add-to-cart.ordering_by: not stated
    operations.place-order.ordering_by: not stated
    operations.return-goods.ordering_by: not stated
    operations.ship-order.ordering_by: not stated
    operations.view-orders.ordering_by: not stated
    stores.carts-db.clock_bound: false
    stores.events.clock_bound: false
    stores.locks.clock_bound: false
    stores.orders-db.clock_bound: false
  node-joins:
    stores.carts-db.nodes: 5
    stores.carts-db.role: source-of-truth
    stores.events.nodes: 3
    stores.events.role: broker
    stores.locks.nodes: 2
    stores.locks.role: coordination
    stores.orders-db.nodes: 3
    stores.orders-db.role: source-of-truth
  all-restart:
    stores.carts-db.flush: interval
    stores.carts-db.role: source-of-truth
    stores.carts-db.zone_count: 5
    stores.events.flush: none
    stores.events.role: broker
    stores.events.zone_count: 3
    stores.locks.flush: none
    stores.locks.role: coordination
    stores.locks.zone_count: 2
    stores.orders-db.flush: each-write
    stores.orders-db.full_restart_tested: not stated
    stores.orders-db.loses_acknowledged: failover
    stores.orders-db.role: source-of-truth
  retry-storm:
    operations.add-to-cart.retries: not stated
    operations.add-to-cart.stores: carts-db
    operations.place-order.retries.attempts: 5
    operations.place-order.retries.backoff: none
    operations.place-order.stores: orders-db
    operations.return-goods.retries.attempts: 6
    operations.return-goods.retries.backoff: exponential
    operations.return-goods.retries.budget: 0.1
    operations.return-goods.retries.jitter: true
    operations.return-goods.stores: orders-db
    operations.ship-order.retries: not stated
    operations.ship-order.stores: orders-db
    operations.view-orders.retries: not stated
    operations.view-orders.stores: orders-db
  metastable-failure:
    operations.add-to-cart.load_shedding: not stated
    operations.place-order.load_shedding: not stated
    operations.return-goods.load_shedding: not stated
    operations.ship-order.load_shedding: not stated
    operations.view-orders.load_shedding: not stated
    services.card-processor.external: true
    services.checkout.capacity.survives_loss_of: zone
    services.checkout.external: false
    services.checkout.operations: "add-to-cart, place-order and return-goods"
    services.shipping.capacity: not stated
    services.shipping.external: false
    services.shipping.operations: ship-order
    services.storefront.capacity: not stated
    services.storefront.external: false
    services.storefront.operations: view-orders
  thundering-herd:
    operations.add-to-cart.retries: not stated
    operations.place-order.retries.attempts: 5
    operations.place-order.retries.jitter: not stated
    operations.return-goods.retries.attempts: 6
    operations.return-goods.retries.jitter: true
    operations.ship-order.retries: not stated
    operations.view-orders.retries: not stated
    stores.carts-db.role: source-of-truth
    stores.events.role: broker
    stores.locks.role: coordination
    stores.orders-db.role: source-of-truth
  overload:
    operations.add-to-cart.load_shedding: not stated
    operations.place-order.load_shedding: not stated
    operations.return-goods.load_shedding: not stated
    operations.ship-order.load_shedding: not stated
    operations.view-orders.load_shedding: not stated
    services.card-processor.external: true
    services.checkout.capacity.headroom: 0.4
    services.checkout.external: false
    services.checkout.operations: "add-to-cart, place-order and return-goods"
    services.checkout.queue: not stated
    services.shipping.capacity: not stated
    services.shipping.external: false
    services.shipping.operations: ship-order
    services.shipping.queue: not stated
    services.storefront.capacity: not stated
    services.storefront.external: false
    services.storefront.operations: view-orders
    services.storefront.queue: not stated
  correlated-failure:
    services.card-processor.external: true
    services.checkout.capacity.survives_loss_of: zone
    services.checkout.external: false
    services.checkout.zone_count: 3
    services.checkout.zones: "us-east/a, us-east/b and us-east/c"
    services.shipping.capacity: not stated
    services.shipping.external: false
    services.shipping.zone_count: 2
    services.shipping.zones: us-east/a and us-east/b
    services.storefront.capacity: not stated
    services.storefront.external: false
    services.storefront.zone_count: 4
    services.storefront.zones: "us-east/a, us-east/b, eu-west/a and eu-west/b"
    stores.carts-db.automatic_failover: true
    stores.carts-db.nodes: 5
    stores.carts-db.role: source-of-truth
    stores.carts-db.shared_fate_stops: nothing
    stores.carts-db.zone_count: 5
    stores.carts-db.zone_loss_stops: false
    stores.events.automatic_failover: true
    stores.events.nodes: 3
    stores.events.role: broker
    stores.events.shared_fate_stops: nothing
    stores.events.zone_count: 3
    stores.events.zone_loss_stops: false
    stores.locks.nodes: 2
    stores.locks.role: coordination
    stores.locks.zone_count: 2
    stores.locks.zone_loss_stops: true
    stores.orders-db.automatic_failover: true
    stores.orders-db.nodes: 3
    stores.orders-db.role: source-of-truth
    stores.orders-db.shared_fate_stops: nothing
    stores.orders-db.zone_count: 3
    stores.orders-db.zone_loss_stops: false
  change-goes-wrong:
    changes: releases
    changes.releases.mixed_versions: not stated
    changes.releases.rollback: true
    changes.releases.scope: canary
    changes.releases.validated: true
  restore-drill:
    stores.carts-db.backups: not stated
    stores.carts-db.data: cart
    stores.carts-db.role: source-of-truth
    stores.events.role: broker
    stores.locks.role: coordination
    stores.orders-db.backups.isolated: true
    stores.orders-db.backups.monitored: true
    stores.orders-db.backups.point_in_time: true
    stores.orders-db.backups.restore_tested: true
    stores.orders-db.backups.taken: true
    stores.orders-db.data: order and stock
    stores.orders-db.role: source-of-truth
  poison-message:
    operations.add-to-cart.consumes: nothing
    operations.place-order.consumes: nothing
    operations.return-goods.consumes: nothing
    operations.ship-order.consumes: ship-order.consumes.OrderPlaced
    operations.ship-order.consumes.OrderPlaced.dead_letter: not stated
    operations.view-orders.consumes: nothing
  something-expires: {}
  disk-corrupts:
    stores.carts-db.integrity: not stated
    stores.carts-db.nodes: 5
    stores.carts-db.role: source-of-truth
    stores.carts-db.verifies_before_leading: not stated
    stores.events.integrity: not stated
    stores.events.nodes: 3
    stores.events.role: broker
    stores.events.verifies_before_leading: not stated
    stores.locks.integrity: not stated
    stores.locks.nodes: 2
    stores.locks.role: coordination
    stores.locks.verifies_before_leading: not stated
    stores.orders-db.integrity: not stated
    stores.orders-db.nodes: 3
    stores.orders-db.role: source-of-truth
    stores.orders-db.verifies_before_leading: not stated
  data-loss:
    stores.carts-db.finding.one-replica-acknowledges: high
    stores.carts-db.loses_acknowledged: node-loss
    stores.carts-db.role: source-of-truth
    stores.carts-db.writers: add-to-cart
    stores.events.finding.async-failover-loses-writes: critical
    stores.events.loses_acknowledged: failover
    stores.events.role: broker
    stores.events.writers: place-order and return-goods
    stores.locks.writers: nothing
    stores.orders-db.finding.async-failover-loses-writes: critical
    stores.orders-db.loses_acknowledged: failover
    stores.orders-db.role: source-of-truth
    stores.orders-db.writers: "place-order, ship-order and return-goods"
  gray-failure:
    services.card-processor.external: true
    services.checkout.external: false
    services.checkout.health_check.seen_from: peers
    services.checkout.zones: "us-east/a, us-east/b and us-east/c"
    services.shipping.external: false
    services.shipping.health_check: not stated
    services.shipping.zones: us-east/a and us-east/b
    services.storefront.external: false
    services.storefront.health_check: not stated
    services.storefront.zones: "us-east/a, us-east/b, eu-west/a and eu-west/b"
    stores.carts-db.health_check: not stated
    stores.carts-db.nodes: 5
    stores.carts-db.role: source-of-truth
    stores.events.health_check: not stated
    stores.events.nodes: 3
    stores.events.role: broker
    stores.locks.health_check: not stated
    stores.locks.nodes: 2
    stores.locks.role: coordination
    stores.orders-db.health_check: not stated
    stores.orders-db.nodes: 3
    stores.orders-db.role: source-of-truth
  control-plane-down:
    services.card-processor.external: true
    services.checkout.circular: nothing
    services.checkout.external: false
    services.checkout.recovers_with: nothing
    services.shipping.circular: nothing
    services.shipping.external: false
    services.shipping.recovers_with: nothing
    services.storefront.circular: nothing
    services.storefront.external: false
    services.storefront.recovers_with: nothing
  hot-key:
    stores.carts-db.nodes: 5
    stores.carts-db.replication: quorum
    stores.events.replication: async
    stores.events.shards: not stated
    stores.locks.replication: async
    stores.locks.shards: not stated
    stores.orders-db.replication: async
    stores.orders-db.shards: not stated
