-- example: saga/examples/checkout.yaml orders
INSERT INTO sagas (key, subject, owner, amount, status, created_at)
  SELECT md5(n::text), n, 'customer-' || n % 5000, 100 + n % 9000, 'completed', now() - n * interval '1 s'
  FROM generate_series(1, current_setting('history.rows')::int / 4) AS n;
INSERT INTO saga_calls (key, subject, owner, kind, amount, status, attempts, due_at, next_at, first_at)
  SELECT key || ':' || name, id, owner, name, amount, 'done', 1, created_at, created_at, created_at
  FROM sagas, saga_steps ORDER BY id, position;
INSERT INTO sagas (key, subject, owner, amount) SELECT 'live-' || n, -n, 'customer-' || n, 100 FROM generate_series(1, 20) AS n;
INSERT INTO saga_calls (key, subject, owner, kind, amount)
  SELECT key || ':reserve', id, owner, 'reserve', amount FROM sagas WHERE status = 'running';
