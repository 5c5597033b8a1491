# The protocol of 'orders', from 'payment'. Run it with `dsdesign test`.
schema: |
  CREATE TABLE IF NOT EXISTS outbox (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    consumer text NOT NULL,
    event text NOT NULL,
    event_key text NOT NULL,
    payload text NOT NULL);
  CREATE INDEX ON outbox (consumer, id);
  CREATE TABLE outbox_subscriptions (event text NOT NULL, consumer text NOT NULL); -- The event '*' stands for all.
  CREATE FUNCTION publish(name text, subject bigint, owner text, at timestamptz DEFAULT NULL, amount bigint DEFAULT 0)
    RETURNS void LANGUAGE sql AS $$
      INSERT INTO outbox (consumer, event, event_key, payload)
      SELECT consumer, name, subject, json_build_object('owner', owner, 'at', at, 'amount', amount)
      FROM outbox_subscriptions WHERE event IN (name, '*') $$;
  CREATE TABLE refunds (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    key text NOT NULL UNIQUE,
    subject bigint NOT NULL,
    owner text,
    kind text,
    at timestamptz,
    amount bigint NOT NULL DEFAULT 0,
    payload jsonb,
    status text NOT NULL DEFAULT 'pending',
    attempts int NOT NULL DEFAULT 0,
    refusals int NOT NULL DEFAULT 0, -- Attempts that certainly had no effect.
    due_at timestamptz NOT NULL DEFAULT now(),
    next_at timestamptz NOT NULL DEFAULT now(),
    first_at timestamptz);
  CREATE INDEX ON refunds (next_at) WHERE status IN ('pending', 'accepted');
  CREATE INDEX ON refunds (subject, id);
  CREATE VIEW due_refunds AS
    SELECT id, next_at FROM refunds w WHERE status IN ('pending', 'accepted') AND next_at <= now();
  CREATE TABLE payments (
    key text PRIMARY KEY, -- redundant: it includes the subject, so the next constraint implies it
    subject bigint NOT NULL,
    UNIQUE (subject, key), -- redundant: the primary key implies it, and foreign keys need it
    amount bigint NOT NULL CHECK (amount > 0), -- redundant: it is copied from a checked price
    currency text NOT NULL,
    status text NOT NULL DEFAULT 'pending', -- Or paid, failed.
    provider_id text, -- The provider's ID for the charge.
    page_id text,
    created_at timestamptz NOT NULL DEFAULT now(),
    open_until timestamptz NOT NULL DEFAULT clock_timestamp(), -- No charge starts later.
    check_at timestamptz NOT NULL DEFAULT now() + interval '30 s');
  -- name: one_open_payment
  CREATE UNIQUE INDEX one_open_payment ON payments (subject) WHERE status IN ('pending', 'unknown');
  CREATE INDEX ON payments (check_at) WHERE status = 'pending';
  CREATE VIEW due_payments AS SELECT * FROM payments WHERE status = 'pending' AND check_at <= now();
  CREATE VIEW payments_without_page AS SELECT * FROM payments WHERE status = 'pending' AND page_id IS NULL;
  CREATE VIEW open_pages AS SELECT subject, page_id FROM payments WHERE status = 'pending' AND open_until > now();
  -- A refund's `kind` is the key of its payment, and its `payload` names the charge for the provider.
  CREATE VIEW paid_charges AS
    SELECT key, subject, amount, jsonb_build_object('charge', provider_id, 'currency', currency) AS payload
    FROM payments WHERE status = 'paid';
  ALTER TABLE refunds ADD FOREIGN KEY (subject, kind) REFERENCES payments (subject, key), -- redundant: both are copied from a payment
    ADD CHECK (amount > 0); -- redundant: each insert checks the amount
  CREATE TABLE orders (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    owner text NOT NULL,
    key text NOT NULL,
    price bigint NOT NULL CHECK (price BETWEEN 1 AND 1e12),
    currency text NOT NULL CHECK (currency ~ '^[A-Z]{3}$'), -- redundant: it rejects a request that the test does not make
    payment text,
    status text NOT NULL DEFAULT 'open', -- Or paid, canceled.
    created_at timestamptz NOT NULL DEFAULT now(),
    FOREIGN KEY (id, payment) REFERENCES payments (subject, key), -- redundant: only `on-paid` sets it
    UNIQUE (owner, key));
  ALTER TABLE payments ADD FOREIGN KEY (subject) REFERENCES orders; -- redundant: it is copied from an order
  CREATE VIEW payable AS SELECT id, price, currency FROM orders WHERE status = 'open';
  -- A rejected refund does not count.
  CREATE VIEW refundable AS SELECT o.id, payment, payload, price
      - (SELECT coalesce(sum(amount), 0) FROM refunds WHERE subject = o.id AND kind = o.payment AND status <> 'failed') AS amount
    FROM orders o JOIN paid_charges c ON c.key = o.payment;
  CREATE VIEW published AS SELECT id, event, event_key::bigint AS subject FROM outbox WHERE consumer = 'test';
  INSERT INTO outbox_subscriptions VALUES ('*', 'test');
  CREATE VIEW refunds_effects AS SELECT w.*, (SELECT count(*) FROM calls WHERE service LIKE 'refunds-%' AND ref = w.key) AS effects FROM refunds w;
  CREATE TABLE refunds_endings (id bigint, status text);
  CREATE FUNCTION note_refunds_ending() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN INSERT INTO refunds_endings VALUES (OLD.id, OLD.status); RETURN NULL; END $$;
  CREATE TRIGGER note_ending AFTER UPDATE OF status ON refunds FOR EACH ROW
    WHEN (OLD.status NOT IN ('pending', 'accepted', 'unknown')) EXECUTE FUNCTION note_refunds_ending();
  CREATE VIEW money AS SELECT s.id AS subject,
    (SELECT count(*) FROM calls JOIN payments p ON p.key = ref WHERE action = 'charge' AND p.subject = s.id) AS charges,
    (SELECT coalesce(sum(c.amount), 0) FROM calls c JOIN payments p ON p.key = ref WHERE action = 'charge' AND p.subject = s.id) AS charged,
    (SELECT coalesce(sum(amount), 0) FROM refunds r WHERE r.subject = s.id AND r.status <> 'failed') AS refunded,
    (SELECT coalesce(sum(amount), 0) FROM refunds r WHERE r.subject = s.id AND r.status = 'failed') AS rejected
    FROM orders s;
  CREATE TABLE provider_pages (id text, ref text, amount bigint, currency text, expires timestamptz,
    opened_at timestamptz DEFAULT now(), is_open boolean DEFAULT true);

procedures:
  dispatch-refunds: |
    -- The rows of one batch run concurrently.
    -- name: claim
    \for UPDATE refunds SET attempts = attempts + 1, next_at = clock_timestamp() + interval '30 s', \
        first_at = coalesce(first_at, now()) \
      WHERE id = ANY (ARRAY(
        SELECT id FROM due_refunds ORDER BY next_at LIMIT 20
        FOR UPDATE SKIP LOCKED
      )) RETURNING *, attempts - refusals > 1 AS unsure, 'none' AS outcome
      \include attempt-refunds
    \endfor
  attempt-refunds: |
    \if :unsure -- redundant: a first attempt has nothing to look up
      \lookup refunds-callee run ref=:key
    \endif
    SELECT CASE
        WHEN :outcome <> 'none' THEN :outcome
        WHEN :unsure THEN 'send' -- Only the callee knows what became of the earlier attempt.
        WHEN true THEN 'send' END AS outcome;
    \if :outcome = 'send'
      \call refunds-callee run key='orders:' || :key ref=:key amount=:amount payload=:payload attempt=:attempts
    \endif
    \if :outcome IN ('timeout', 'refused')
      UPDATE refunds SET refusals = refusals + CAST(:outcome = 'refused' AS int),
          next_at = now() + least(interval '5 min', interval '5 s' * 2 ^ least(attempts, 20)) * (0.5 + random() / 2)
        WHERE id = :id AND attempts = :attempts; -- redundant: within the longest pause, no lease expires
    \else
      SELECT CASE :outcome WHEN 'ok' THEN 'done' WHEN 'rejected' THEN 'failed' ELSE :outcome END AS result;
      \include finish-refunds
    \endif
  # A success is true whichever attempt reports it. Any other result counts only from the latest attempt.
  finish-refunds: |
    BEGIN;
    SET LOCAL idle_in_transaction_session_timeout = '30 s'; -- Claims skip a locked row.
    UPDATE refunds SET status = :result
      WHERE id = :id AND status IN ('pending', 'accepted', 'unknown') -- redundant: within the longest pause, no lease expires
        AND (attempts = :attempts OR :result = 'done'); -- redundant: within the longest pause, no lease expires
    \if :found -- redundant: within the longest pause, no lease expires
      \include on-refunds-finished
    \endif
    COMMIT;
  pay: |
    BEGIN;
    SELECT concat('orders:', id, ':', :attempt) AS payment FROM orders WHERE id = :subject FOR NO KEY UPDATE;
    INSERT INTO payments (key, subject, amount, currency)
      SELECT :payment, id, price, currency FROM payable WHERE id = :subject
      ON CONFLICT DO NOTHING RETURNING amount, currency;
    COMMIT;
    \for SELECT key AS payment, amount, currency, now() + interval '40 min' AS expires FROM payments_without_page WHERE subject = :subject
      -- No idempotency key: a retry needs a new expiry, and must not get a stored error.
      \call payment-provider open-page ref=:payment amount=:amount currency=:currency expires=:expires
      \if :outcome <> 'ok' -- redundant: without a response, there is no page to store
        \fail try again
      \endif
      UPDATE payments SET page_id = :response, open_until = :expires WHERE key = :payment AND page_id IS NULL AND status = 'pending';
    \endfor
    SELECT coalesce((SELECT page_id FROM open_pages JOIN payable ON id = subject WHERE subject = :subject), 'no open page') AS result;
    \return :result
  payment-webhook: |
    \for SELECT key AS payment FROM payments WHERE (key, amount, currency) = (:ref, :amount, :currency)
      \include settle-payment
    \endfor
  settle-payment: |
    BEGIN;
    SELECT id AS subject FROM orders WHERE id = (SELECT subject FROM payments WHERE key = :payment) FOR NO KEY UPDATE;
    UPDATE payments SET status = 'paid', provider_id = :provider_id WHERE key = :payment AND status <> 'paid';
    \if :found
      \include on-paid
      \if NOT :accepted
        INSERT INTO refunds (key, subject, kind, amount, payload)
          SELECT 'refund:' || key, subject, key, amount, payload FROM paid_charges WHERE key = :payment ON CONFLICT (key) DO NOTHING;
      \endif
    \endif
    COMMIT;
  fail-payment: |
    UPDATE payments SET status = 'failed' WHERE key = :payment AND open_until = :open_until
      AND status IN ('pending', 'unknown'); -- redundant: it matters only if a charge comes later than assumed
  reconcile-payments: |
    -- The rows of one batch run concurrently. Repeat while a batch is full.
    \for UPDATE payments SET check_at = now() + least(greatest(now() - created_at, interval '30 s'), interval '5 min') \
      WHERE key = ANY (ARRAY(
        SELECT key FROM due_payments ORDER BY check_at LIMIT 100
        FOR NO KEY UPDATE SKIP LOCKED -- redundant: a second check of a payment is harmless
      )) RETURNING key AS payment, *, now() > open_until + interval '63 min' AS is_overdue, \
        EXISTS (SELECT FROM payable WHERE id = subject) AS is_wanted
      \lookup payment-provider charge ref=:payment
      \if :outcome = 'done'
        SELECT :response AS provider_id;
        \include settle-payment
      \elif :outcome = 'none' AND :is_overdue
        \include fail-payment
      \elif :outcome = 'none' AND NOT :is_wanted AND :page_id IS NOT NULL AND now() < :open_until
        \call payment-provider close-page page=:page_id
      \endif
    \endfor
  create-order: |
    INSERT INTO orders (owner, key, price, currency) VALUES (:owner, :key, :price, :currency) ON CONFLICT (owner, key) DO NOTHING;
    SELECT CASE WHEN (price, currency) = (:price, :currency) THEN CAST(id AS text) ELSE 'key reused' END AS result
      FROM orders WHERE (owner, key) = (:owner, :key);
    \return :result
  on-paid: |
    UPDATE orders SET status = 'paid', payment = :payment WHERE id = :subject AND status = 'open'
      RETURNING publish('orders.paid', id, owner, NULL, price);
    SELECT :found AS accepted;
  cancel-order: |
    UPDATE orders SET status = 'canceled' WHERE id = :subject AND status = 'open';
  request-refund: |
    BEGIN;
    SELECT concat('request:orders:', id, ':', :key) AS refund FROM orders WHERE id = :subject FOR NO KEY UPDATE;
    -- name: refund
    INSERT INTO refunds (key, subject, kind, amount, payload)
      SELECT :refund, id, payment, :amount, payload FROM refundable
      WHERE id = :subject AND :amount BETWEEN 1 AND amount
      ON CONFLICT (key) DO NOTHING;
    SELECT coalesce((SELECT CASE amount WHEN :amount THEN status ELSE 'key reused' END FROM refunds WHERE key = :refund), 'not refundable') AS result;
    COMMIT;
    \return :result
  on-refunds-finished: |
    SELECT publish('orders.' || CASE WHEN :result <> 'done' THEN 'refund-failed' WHEN payment = :kind THEN 'refunded' ELSE 'returned' END,
      id, owner, NULL, -CAST(:amount AS bigint)) FROM orders WHERE id = :subject;
  webhook: |
    SELECT :event AS provider_id;
    \include payment-webhook
  provider-opens-page: |
    INSERT INTO provider_pages VALUES (concat('page-', :run), :ref, :amount, :currency, :expires) RETURNING id;
    \return :id
  provider-closes-page: |
    UPDATE provider_pages SET is_open = false WHERE id = :page;
  # A page takes one payment.
  customer-pays: |
    \for UPDATE provider_pages SET is_open = false WHERE is_open AND expires > now() \
        AND id IN (SELECT page_id FROM payments WHERE subject = :subject) RETURNING ref, amount, currency
      \call payment-provider charge ref=:ref amount=:amount currency=:currency
    \endfor
  create-negative-order: |
    SELECT 'bob' AS owner, 'c' AS key, -5 AS price, 'EUR' AS currency;
    \include create-order

jobs:
  - dispatch-refunds
  - reconcile-payments

stand_ins: [create-negative-order, webhook, provider-opens-page, provider-closes-page, customer-pays]

services:
  refunds-callee: {idempotency_keys: true, idempotency_window: 1 d, rejects: [run], refuses: true, in_flight: 2 min }
  payment-provider:
    idempotency_keys: true
    idempotency_window: 1 d
    in_flight: 2 min
    lookup_lag: 1 h
    webhooks: {charge: webhook}
    loses_webhooks: true
    handlers: {open-page: provider-opens-page, close-page: provider-closes-page}

seed: |
  INSERT INTO orders (owner, key, price, currency) VALUES ('ann', 'a', 100, 'EUR');

requests:
  - - pay: {subject: 1, attempt: a}
    - customer-pays: {subject: 1}
  - - pay: {subject: 1, attempt: b}
    - customer-pays: {subject: 1}
  - create-order: {owner: bob, key: b, price: 50, currency: EUR}
  - create-order: {owner: ann, key: a, price: 100, currency: USD}
  - create-negative-order
  - cancel-order: {subject: 1}
  - request-refund: {subject: 1, key: r1, amount: 60}
  - request-refund: {subject: 1, key: r2, amount: 60}
  - request-refund: {subject: 1, key: r3, amount: 10}
  - request-refund: {subject: 1, key: r3, amount: 20}

retried:
  - pay
  - create-order
  - request-refund

max_pause: 30s

waits:
  - 31 s
  - 301 s
  - 31s
  - 6481 s

settle:
  - 301 s
  - 302 s
  - 301 s
  - 302 s
  - 6481 s
  - 1 s

always:
  An order is paid exactly if one charge was accepted for it.: >
    SELECT id FROM orders JOIN money ON subject = id
    WHERE status = 'paid' AND charged <> price OR (status = 'paid') <> (id IN (SELECT subject FROM published WHERE event = 'orders.paid'))
  Refunds never add up to more than the price, and a repeated request refunds once.: >
    SELECT id FROM orders JOIN money ON subject = id WHERE status = 'paid' AND refunded > price
    OR EXISTS (SELECT FROM refunds r WHERE r.subject = orders.id GROUP BY key HAVING count(*) > 1)
  No order is charged twice, whatever is retried or paid in two tabs.: SELECT subject FROM money WHERE charges > 1
  every charge has its payment: SELECT id FROM calls WHERE action = 'charge' AND NOT EXISTS (SELECT FROM payments WHERE key = ref)
  no more is refunded than was charged: SELECT subject FROM money WHERE refunded > charged
  a payment is paid only if it was charged: >
    SELECT key FROM payments WHERE status = 'paid' AND key NOT IN (SELECT ref FROM calls WHERE action = 'charge')
  a payment that failed was not charged: >
    SELECT key FROM payments WHERE status = 'failed' AND key IN (SELECT ref FROM calls WHERE action = 'charge')
  a refund names its charge by the provider's ID: >
    SELECT key FROM refunds r WHERE NOT EXISTS (SELECT FROM calls c WHERE action = 'charge' AND ref = r.kind
      AND r.payload = jsonb_build_object('charge', CAST(c.id AS text), 'currency', c.parameters ->> 'currency'))
  a page expires within the provider's limits: >
    SELECT id FROM provider_pages WHERE expires - opened_at NOT BETWEEN interval '30 min' AND interval '24 h'
  No refund takes effect twice.: SELECT key FROM refunds_effects WHERE effects > 1
  a refund that was given up had no effect: >
    SELECT key FROM refunds_effects WHERE effects > 0 AND status IN ('failed', 'skipped', 'expired')
  a refund that is done took effect: SELECT key FROM refunds_effects WHERE effects = 0 AND status IN ('done', 'accepted')
  a refund ends only once: SELECT id FROM refunds_endings

finally:
  Money for a canceled order is refunded, unless the provider rejects the refund.: >
    SELECT id FROM orders JOIN money m ON subject = id WHERE status <> 'paid' AND charged <> m.refunded + rejected
    AND id NOT IN (SELECT subject FROM payments WHERE status = 'unknown')
  no payment is left open: SELECT key FROM payments WHERE status = 'pending'
  Every refund ends with a recorded result, also after a crash or a timeout.: >
    SELECT key FROM refunds w WHERE status IN ('pending', 'accepted')

schedules:
  a refund is leased to one worker: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1
    run dispatch-refunds until \call
    run dispatch-refunds
    expect SELECT FROM refunds HAVING max(attempts) = 1
  two claims of a refund overlap: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1
    run dispatch-refunds until SET attempts = attempts + 1
    run dispatch-refunds until SET attempts = attempts + 1
    overlap dispatch-refunds#1
    run dispatch-refunds#2
    run dispatch-refunds#1
    expect SELECT FROM refunds HAVING max(attempts) = 1
  a worker crashes after the call for a refund: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1
    run dispatch-refunds until \call
    run dispatch-refunds#1 for 1 step
    fault dispatch-refunds#1 crash
    wait 31 s
    run dispatch-refunds
    expect SELECT FROM refunds WHERE attempts = 2 AND status <> 'pending'
  the call for a refund arrives late: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1
    fault dispatch-refunds#1 timeout-late
    run dispatch-refunds
    wait 11s
    run dispatch-refunds
  the call for a refund is refused and then rejected: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1
    fault dispatch-refunds#1 refused
    run dispatch-refunds
    wait 31 s
    fault dispatch-refunds#2 rejected
    run dispatch-refunds
    expect SELECT FROM refunds WHERE status IN ('failed', 'expired')
  the callee forgets the key of a refund: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1
    fault dispatch-refunds#1 timeout-after
    run dispatch-refunds
    wait 86701 s
    run dispatch-refunds
  the webhook is lost: |
    run pay attempt=a
    fault customer-pays#1 lost-webhook
    run customer-pays
    wait 31s
    run reconcile-payments
    expect SELECT FROM payments WHERE status = 'paid'
  the lookup lags behind a charge whose webhook is lost: |
    run pay attempt=a
    wait 39 min
    fault customer-pays#1 lost-webhook
    run customer-pays
    wait 241 s
    fault reconcile-payments#1 stale-lookup
    run reconcile-payments
    run pay attempt=b
    expect SELECT FROM payments HAVING count(*) = 1
  the webhook comes twice: |
    run pay attempt=a
    run customer-pays
    fault webhook#1 lost-response
    run webhook
    run webhook
    expect SELECT FROM money WHERE subject = 1 AND charges = 1 AND refunded = 0
  a second attempt starts while the first is settled: |
    run pay attempt=a
    run customer-pays
    run webhook until COMMIT
    run pay attempt=b
    run webhook#1
    run pay#2
    expect SELECT FROM payments HAVING count(*) = 1
  a second attempt starts while the first is open: |
    run pay attempt=a until \call
    run pay attempt=b
    expect SELECT FROM payments HAVING count(*) = 1
  a second attempt meets the start of the settlement: |
    run pay attempt=a
    run customer-pays
    run webhook until SET status = 'paid'
    run webhook#1 for 1 step
    run pay attempt=b
    run webhook#1
  an open page stays payable while its order is wanted: |
    run pay attempt=a
    wait 31s
    run reconcile-payments
    expect SELECT FROM provider_pages WHERE is_open = EXISTS (SELECT FROM payable WHERE id = 1)
  the call that opens the page times out, and the retry gets a new expiry: |
    fault pay#1 timeout-after
    run pay attempt=a
    wait 1s
    run pay attempt=a
    expect SELECT FROM payments JOIN provider_pages ON id = page_id WHERE open_until = expires AND expires > created_at + interval '40 min' + interval '1 s'
  two tabs open a page each: |
    run pay attempt=a until SET page_id
    run pay attempt=b
    fault customer-pays#1 lost-webhook
    run customer-pays
    run pay#1
    run customer-pays
    expect SELECT FROM provider_pages WHERE is_open
  a page is opened while its payment is failed: |
    fault pay#1 timeout-before
    run pay attempt=a
    wait 3781 s
    run pay attempt=a until SET page_id
    run reconcile-payments
    run pay#2
    run customer-pays
    expect SELECT FROM payments WHERE status = 'failed' AND page_id IS NULL
  a payment is about to be failed when its page is opened: |
    fault pay#1 timeout-before
    run pay attempt=a
    wait 3781 s
    run reconcile-payments until SET status = 'failed'
    run pay attempt=a
    run reconcile-payments#1
    run customer-pays
    expect SELECT FROM money WHERE subject = 1 AND charges = 1
  an unpaid page is closed after a cancellation: |
    run pay attempt=a
    run cancel-order
    wait 31s
    run reconcile-payments
    expect SELECT FROM provider_pages WHERE NOT is_open
    wait 6481 s
    run reconcile-payments
    expect SELECT FROM payments WHERE status = 'failed'
  a payment arrives after a cancellation: |
    run pay attempt=a
    fault customer-pays#1 lost-webhook
    run customer-pays
    run cancel-order
    wait 31s
    run reconcile-payments
    expect SELECT FROM orders WHERE id = 1 AND status = 'canceled'
  two refunds would exceed the price: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1 until COMMIT
    run request-refund key=r2
    run request-refund#1
  a refund is requested twice: |
    run pay attempt=a
    run customer-pays
    run webhook
    fault request-refund#1 lost-response
    run request-refund key=r3 amount=10
    run request-refund key=r3 amount=10
    run request-refund key=r3 amount=20
    expect SELECT FROM money WHERE subject = 1 AND refunded = 10
    expect SELECT FROM responses WHERE procedure = 'request-refund' AND result = 'key reused'
  a rejected refund can be requested again: |
    run pay attempt=a
    run customer-pays
    run webhook
    run request-refund key=r1
    fault dispatch-refunds#1 rejected
    run dispatch-refunds
    run request-refund key=r2
    expect SELECT FROM money WHERE subject = 1 AND refunded = 60 AND rejected = 60
  an order is invalid, or reuses a key: |
    run create-negative-order
    run create-order owner=ann
    expect SELECT FROM responses WHERE result = 'key reused'
    expect SELECT FROM orders HAVING count(*) = 1
  a refund is requested before the payment: |
    run request-refund key=r1
    run cancel-order

max_outage: 86701 s
