dsdesign: 1
system: {name: Couriers, stage: greenfield}
team: {engineers: 5, operators: 0}
requirements: {availability: 99.9%, data_loss: none, survive: zone}
topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
services:
  bank: {external: true, idempotency_keys: true, idempotency_window: 24h, latency: {p99: 2s}}
uses:
  wages: {blueprint: ledger, rate: 10/s, per_day: 50000, available_after: 2d, payouts_through: bank}
