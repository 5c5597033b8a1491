# Several uses of one blueprint, beside an item whose name a shared table could have.
dsdesign: 1
system: {name: Memberships, stage: greenfield}
requirements: {survive: zone}
topology: {regions: {eu: {zones: [a, b, c]}}}
services:
  billing: {external: true, idempotency_keys: true, rate_limit: 10/s, latency: {p99: 2s}}
  doors: {external: true, idempotency_keys: true, rate_limit: 20/s, latency: {p99: 1s}}
data:
  subscriptions: {class: order}
operations:
  join: {rate: 1/s, writes: {subscriptions: {update: insert}}}
  leave: {rate: 1/s, writes: [subscriptions]}
  activate: {consumes: [joining.completed], writes: [subscriptions]}
uses:
  joining:
    blueprint: saga
    after: [join]
    steps: [{do: charge, by: billing, undo: refund}, {do: grant, by: doors}]
  leaving:
    blueprint: saga
    after: [leave]
    steps: [{do: stop-billing, by: billing}, {do: revoke, by: doors}]
  welcome: {blueprint: handover, after: joining.completed, by: doors}
  farewell: {blueprint: handover, after: leaving.completed, by: doors}
