# A new system with `payment`. Replace the example values, and uncomment the lines that apply. `dsdesign analyze` then
# proposes a design, and `dsdesign test` runs its protocol.
dsdesign: 1
system:
  # What is the system called?
  name: My system
  stage: greenfield
team:
  # How many engineers build it?
  engineers: 5
  # How many people can run database servers?
  operators: 0
requirements:
  # Which share of the requests must succeed?
  availability: 99.9%
  # What is the largest failure that it must survive: a node, a zone or a region?
  survive: zone
  # How much acknowledged data may that failure lose: none, or a time such as 1m?
  data_loss: none
topology:
  # In which cloud regions may it run? For your own hardware, write `own`.
  regions:
    us-east-1: {zones: [a, b, c], provider: "aws:us-east-1"}

# Correct these from each service's documentation, and add its `rate_limit` and `availability`.
services:
  payments: {external: true, idempotency_keys: true, idempotency_window: 24h, status_lookup: true, latency: {p99: 2s}}

uses:
  # Charge for an order once, directly or on a hosted page, and refund it.
  orders:
    blueprint: payment
    # How many payments start at the peak?
    rate: 20/s
    # How many are there on an average day?
    per_day: 50000
    # Which service takes the payment?
    paid_through: payments
    # Does your server make the charge (direct), or does the customer pay on the provider's page or form
    # (hosted-page)?
    payment: hosted-page
    # How long are payments kept?
    keep_for: 7y
    # What does a customer pay for?
    # noun: invoice
    # How long can an order be paid? Money that arrives after it has expired is refunded. Omit it if orders stay open.
    # pay_within: 1d
    # Must refunds and chargebacks that start at the provider be recorded?
    # reversals: true
    # How large is the content of one?
    # item_size: 1KB
    # How long after a timeout can the provider still carry out a request?
    # provider_delay: 2m
    # How long can the provider's lookup miss a charge, at worst? A search index lags, and a read by ID usually does
    # not. The default is 1h.
    # lookup_lag: 1h
    # What is the shortest lifetime that the provider allows for a payment page?
    # page_lifetime: 30m

# A proposal lists each of these example values as an assumption, until you change it above or delete it here.
unconfirmed:
  team.engineers: 5
  team.operators: 0
  requirements.availability: 99.9%
  requirements.survive: zone
  requirements.data_loss: none
  topology.regions.us-east-1.provider: "aws:us-east-1"
  uses.orders.rate: 20/s
  uses.orders.per_day: 50000
  uses.orders.paid_through: payments
  uses.orders.payment: hosted-page
  uses.orders.keep_for: 7y
  services.payments: "{external: true, idempotency_keys: true, idempotency_window: 24h, status_lookup: true, latency: {p99: 2s}}"
