-- example: scheduler/examples/syncs.yaml syncs
INSERT INTO schedules (subject, starts_at, period, is_paused, next_at)
  SELECT n, now() - interval '20 days', interval '15 min', n % 20 = 0, now() + (n - 10) * interval '1 s' FROM generate_series(1, 500) AS n;
INSERT INTO runs (key, subject, status, attempts, due_at, next_at)
  SELECT 'old-' || n, 1 + n % 500, 'done', 1, now() - n * interval '2 s', now() - n * interval '2 s'
  FROM generate_series(1, current_setting('history.rows')::int) AS n;
INSERT INTO runs (key, subject) SELECT 'new-' || n, n FROM generate_series(1, 20) AS n;
