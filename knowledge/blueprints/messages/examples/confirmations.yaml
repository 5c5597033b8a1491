dsdesign: 1
system: {name: Confirmations, stage: greenfield}
team: {engineers: 4, operators: 0}
requirements: {availability: 99.9%, data_loss: none, survive: zone}
topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
services:
  email: {external: true, idempotency_keys: false, latency: {p99: 1s}}
  other-email: {external: true, idempotency_keys: false, stands_in_for: email}
  pager: {external: true, idempotency_keys: true, idempotency_window: 24h}
  cards: {external: true, idempotency_keys: true, idempotency_window: 24h, status_lookup: true, latency: {p99: 2s}}
uses:
  tickets:
    {blueprint: booking, inventory: seats, rate: 50/s, per_day: 20000, hold: 10m, paid_through: cards, payment: direct, cancel_before: 24h}
  confirmations: {blueprint: messages, after: [tickets.confirmed, tickets.canceled], by: email, tolerates: duplicate, keep_for: 90d}
  alerts: {blueprint: messages, noun: alert, after: confirmations.failed, by: pager, tolerates: duplicate}
