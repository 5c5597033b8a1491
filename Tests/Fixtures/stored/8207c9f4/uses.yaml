dsdesign: 1
system: {name: Invoices to the ERP, stage: greenfield}
team: {engineers: 4, operators: 0}
requirements: {availability: 99.9%, data_loss: none, survive: zone}
topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
services:
  erp: {external: true, idempotency_keys: false, status_lookup: false, rate_limit: 10/s, latency: {p50: 1s, p99: 20s}}
data: {invoices: {class: order}}
operations:
  approve: {writes: {invoices: {update: insert-if-absent}}, rate: 5/s, per_day: 40000}
uses:
  exports:
    {blueprint: handover, noun: export, after: approve, by: erp, in_order: true, recheck: true, give_up_after: 3d, burst: 5000,
     deadline: 1h, keep_for: 90d}
