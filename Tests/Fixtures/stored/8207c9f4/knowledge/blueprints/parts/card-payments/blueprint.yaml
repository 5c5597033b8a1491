# One payment for each thing that is sold, with its refunds. It needs the part `worker`. The blueprint sets `sold` to its
# table and `attempt_time` to the time that a customer has to pay, and defines the view `payable (id, price)` and the procedure `on-paid`, which sets :accepted.
parameters:
  provider_delay:
    asks: "How long after a timeout can the provider still carry out a request, or its lookup still miss it?"
    type: time
    example: 2m
    with: paid_through
  page_lifetime:
    asks: "What is the shortest lifetime that the provider allows for a payment page?"
    type: time
    default: 30m
    with: payment=hosted-page
figures:
  work: "'refunds'"
  job: "'refund'"
  callees: "[with(paid_through, 'lookup', paid_through.lookup != false)]"
  direct_rate: payment_rate
  is_hosted: payment == 'hosted-page'
  # A charge is sent, or a page is payable, only until this long after the payment was created.
  open_for: >-
    time(is_hosted ? attempt_time + page_lifetime : !route.keys ? 0.0
      : route.lookup ? min(attempt_time, route.resend_for) : route.resend_for)
  closes_after: time(open_for + quiet)
  resends: route.keys && !is_hosted
  lookup_is_assumed: paid_through.lookup == null
  finds_lost_charge: route.lookup || route.keys
  handles_reversals: "false"
  past_closing: time(closes_after + 301.0)
  test_pause: pause
checks:
  - if: payment == 'hosted-page' && paid_through.lookup == false
    at: payment
    say: "a hosted page needs a provider with `status_lookup`, or a lost webhook leaves a payment unnoticed"
