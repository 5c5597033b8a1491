-- example: rate-limit/examples/quota.yaml quota
-- The uses of 5,000 keys in the current window and the three before it.
INSERT INTO limits SELECT 'key-' || n, 50000 FROM generate_series(1, 100) n;
BEGIN;
INSERT INTO quota_uses (key, request, period, cost)
  SELECT 'key-' || n % 5000, 'request-' || n, floor(window_position()) - n / 5000 % 4, 1
  FROM generate_series(1, current_setting('history.rows')::int) n;
INSERT INTO quota_counts (key, period, used) SELECT key, period, sum(cost) FROM quota_uses GROUP BY key, period;
COMMIT;
