-- example: handover/examples/erp.yaml exports
-- A tenth of the finished exports belong to one invoice, so its order must not depend on reading them.
INSERT INTO jobs (key, subject, owner, kind, status, attempts, due_at, next_at, first_at)
  SELECT md5(n::text), CASE WHEN n % 10 = 0 THEN 1 ELSE n / 2 END, 'customer-' || n % 5000, 'saved',
    CASE WHEN n % 101 = 0 THEN 'failed' ELSE 'done' END, 1, t, t, t
  FROM generate_series(1, current_setting('history.rows')::int) AS n, LATERAL (SELECT now() - n * interval '2 s' AS t) AS past;
INSERT INTO jobs (key, subject, owner, kind) SELECT 'live-' || n, n, 'customer-' || n, 'saved' FROM generate_series(1, 20) AS n;
