-- example: leader/examples/poller.yaml poller
-- The leases of partitions that no longer exist, and 16 live ones.
INSERT INTO leases
SELECT 'partition-' || n, 'worker-' || n % 8, 1 + n % 5,
  now() + CASE WHEN n <= 16 THEN interval '10 s' ELSE -n * interval '1 min' END, n
FROM generate_series(1, current_setting('history.rows')::int + 16) n;
