# Answers to the failure-resilience checklist, maintained by 'dsdesign checklist'.
# You can edit this file: comments and unknown keys are preserved. dsdesign writes the
# 'rests_on' section, which records the facts at the time of each answer.
dsdesign_checklist: 1
answers:
  leader-fails:
    answer: yes
    answered: 2026-12-31
  message-lost:
    answer: no
    answered: 2026-12-31
  node-slow:
    answer: partly
    answered: 2026-12-31
rests_on:
  leader-fails:
    coordination.shipping-scheduler.fencing: none
    coordination.shipping-scheduler.finding.lease-shorter-than-a-pause: high
    coordination.shipping-scheduler.finding.lock-without-fencing: high
    coordination.shipping-scheduler.purpose: leader-election
    stores.carts-db.leader: ""
    stores.carts-db.nodes: 5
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
  message-lost:
    operations.add-to-cart.consumes: nothing
    operations.add-to-cart.is_write: true
    operations.add-to-cart.retries: not stated
    operations.add-to-cart.safe_to_repeat: not stated
    operations.add-to-cart.timeout: not stated
    operations.place-order.consumes: nothing
    operations.place-order.finding.event-beside-the-write: high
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
  node-slow:
    operations.add-to-cart.call_timeout: not stated
    operations.add-to-cart.circuit_breaker: not stated
    operations.add-to-cart.margins: nothing
    operations.add-to-cart.on_hang: waits
    operations.add-to-cart.stores: carts-db
    operations.add-to-cart.timeout: not stated
    operations.place-order.call_timeout: not stated
    operations.place-order.circuit_breaker: not stated
    operations.place-order.margins: nothing
    operations.place-order.on_hang: waits
    operations.place-order.stores: orders-db
    operations.place-order.timeout: not stated
    operations.return-goods.call_timeout: not stated
    operations.return-goods.circuit_breaker: not stated
    operations.return-goods.margins: nothing
    operations.return-goods.on_hang: waits
    operations.return-goods.stores: orders-db
    operations.return-goods.timeout: 5 s
    operations.ship-order.call_timeout: not stated
    operations.ship-order.circuit_breaker: not stated
    operations.ship-order.margins: nothing
    operations.ship-order.on_hang: waits
    operations.ship-order.stores: orders-db
    operations.ship-order.timeout: not stated
    operations.view-orders.call_timeout: not stated
    operations.view-orders.circuit_breaker: not stated
    operations.view-orders.margins: nothing
    operations.view-orders.on_hang: waits
    operations.view-orders.stores: orders-db
    operations.view-orders.timeout: not stated
