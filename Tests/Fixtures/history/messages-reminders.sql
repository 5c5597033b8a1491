-- example: messages/examples/reminders.yaml reminders
INSERT INTO recipients (id, awake_from, awake_until, is_suppressed)
  SELECT 'customer-' || n, '08:00', '21:00', n % 20 = 0 FROM generate_series(0, current_setting('history.rows')::int / 5) AS n;
INSERT INTO messages (key, subject, owner, kind, at, status, attempts, due_at, next_at, first_at)
  SELECT md5(n::text), n, 'customer-' || n / 5, 'visits.confirmed', t + interval '1 d',
    CASE WHEN n % 11 = 0 THEN 'skipped' ELSE 'done' END, 1, t, t, t
  FROM generate_series(1, current_setting('history.rows')::int) AS n, LATERAL (SELECT now() - n * interval '1 s' AS t) AS past;
INSERT INTO message_receipts SELECT key, 'delivered' FROM messages WHERE status = 'done';
INSERT INTO messages (key, subject, owner, kind, at)
  SELECT 'live-' || n, n, 'customer-' || n, 'visits.confirmed', now() + interval '1 d' FROM generate_series(1, 20) AS n;
