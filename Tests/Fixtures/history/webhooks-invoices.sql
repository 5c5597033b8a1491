-- example: webhooks/examples/invoices.yaml hooks
INSERT INTO endpoints (owner) SELECT 'customer-' || n FROM generate_series(1, 3000) AS n;
INSERT INTO deliveries (endpoint_id, key, event, subject, payload, status, attempts, next_at, expires_at, created_at)
  SELECT 1 + n % 3000, 'old-' || n, 'saved', n, jsonb_build_object('note', repeat('x', 300)), 'delivered', 1, t, t + interval '1 day', t
  FROM generate_series(1, current_setting('history.rows')::int) AS n, LATERAL (SELECT now() - n * interval '1 s' AS t) AS times;
-- One endpoint has a backlog, with ten events for each record.
INSERT INTO deliveries (endpoint_id, key, subject)
  SELECT 1, 'new-' || n, n / 10 FROM generate_series(1, 500) AS n;
