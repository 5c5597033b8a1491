-- example: ledger/examples/sellers.yaml earnings
-- Old credits and their payouts, with one account for each ten. A few accounts are due, and a few payouts are pending.
INSERT INTO accounts (id, payout_period)
  SELECT 'seller-' || n, current_period() - CAST(n < 5 AS int) FROM generate_series(0, current_setting('history.rows')::int / 10) n;
INSERT INTO transfers (owner, key, source, target, amount, fee, is_accepted, is_forced, created_at)
  SELECT 'seller-' || n / 10, 'credit:order:' || n, 'outside', 'seller-' || n / 10, 100, 10, true, false, now() - interval '30 d' - n * interval '1 s'
  FROM generate_series(1, current_setting('history.rows')::int) n;
INSERT INTO entries (transfer_id, account, amount, available_at)
  SELECT id, line.* FROM transfers,
    LATERAL (VALUES (source, -amount, NULL), ('revenue', fee, NULL), (target, amount - fee, created_at + interval '14 d')) line;
INSERT INTO payouts (key, subject, owner, amount, status, attempts, due_at, next_at)
  SELECT 'payout-' || id, id, owner, 90, CASE WHEN id <= 5 THEN 'pending' ELSE 'done' END, 1, created_at, created_at FROM transfers;
