-- example: scheduler/examples/posts.yaml publishing
INSERT INTO schedules (subject, owner, at, starts_at, is_done, next_at)
  SELECT n, 'user-' || n % 5000, t, t, true, CASE WHEN n % 10 = 0 THEN t END
  FROM generate_series(1, current_setting('history.rows')::int) AS n, LATERAL (SELECT now() - n * interval '1 s' AS t) AS times;
INSERT INTO schedule_requests SELECT subject, subject || '.1', '[]' FROM schedules;
INSERT INTO runs (key, subject, owner, at, status, attempts, due_at, next_at)
  SELECT subject || ':1', subject, owner, at, 'done', 1, at, at FROM schedules;
INSERT INTO schedules (subject, starts_at, next_at, is_paused)
  SELECT -n, now() + (n - 20) * interval '1 min', now() + (n - 20) * interval '1 min', n % 10 = 0 FROM generate_series(1, 200) AS n;
INSERT INTO runs (key, subject) SELECT -n || ':1', -n FROM generate_series(1, 10) AS n;
