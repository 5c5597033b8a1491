-- example: ledger/examples/credits.yaml credits
-- Captured holds and their transfers, with one account for each ten, and a few open holds.
INSERT INTO accounts (id) SELECT 'customer-' || n FROM generate_series(0, current_setting('history.rows')::int / 10) n;
INSERT INTO holds (account, key, amount, cost, is_open, expires_at)
  SELECT 'customer-' || n / 10, 'run-' || n, 100, CASE WHEN n > 5 THEN 60 END, n <= 5, now() - n * interval '1 s'
  FROM generate_series(1, current_setting('history.rows')::int) n;
INSERT INTO transfers (owner, key, source, target, amount, is_accepted, is_forced, created_at)
  SELECT account, 'capture:' || key, account, 'revenue', cost, true, true, expires_at FROM holds WHERE NOT is_open;
INSERT INTO entries (transfer_id, account, amount)
  SELECT id, line.* FROM transfers, LATERAL (VALUES (source, -amount), (target, amount)) line;
