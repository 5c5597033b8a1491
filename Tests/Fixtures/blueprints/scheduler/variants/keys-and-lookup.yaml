# The service has both idempotency keys and a lookup, so retries are quick, but stopping a row must wait.
dsdesign: 1
system: {name: Shop, stage: greenfield}
topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
services:
  partner: {external: true, idempotency_keys: true, idempotency_window: 24h, status_lookup: true, latency: {p99: 2s}}
uses:
  posts:
    {blueprint: scheduler, rate: 1/s, per_day: 1000, schedule: once, after_pause: drop, by: partner, give_up_after: 6h}
