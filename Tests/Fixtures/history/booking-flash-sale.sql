-- example: booking/examples/flash-sale.yaml orders
-- 1,000 products. A tenth of the orders were canceled and refunded, and the last 100 are held.
CREATE TEMP VIEW n AS
  SELECT g, g % 1000 AS product, 'orders:' || g || ':a' AS payment, g > total - 100 AS is_live,
    CASE WHEN g > total - 100 THEN 'held' WHEN g % 10 = 0 THEN 'canceled' ELSE 'fulfilled' END AS status, now() - (total - g) * interval '4 s' AS at
  FROM CAST(current_setting('history.rows') AS int) AS total, generate_series(1, total) AS g;
INSERT INTO resources (id, sale_id, capacity, taken, price, currency)
  SELECT product, product, count(*), count(*) FILTER (WHERE status <> 'canceled'), 1000, 'USD' FROM n GROUP BY product;
WITH paid AS (
  INSERT INTO payments (key, subject, amount, currency, method, status, created_at, check_at)
    SELECT payment, g, 1000, 'USD', 'card-' || g, CASE WHEN is_live THEN 'pending' ELSE 'paid' END, at, at + interval '30 s' FROM n)
INSERT INTO bookings (id, owner, key, request_hash, sale_id, units, price, currency, payment, status, expires_at) OVERRIDING SYSTEM VALUE
  SELECT g, 'user-' || g / 5, 'key-' || g, md5(CAST(g AS text)), product, 1, 1000, 'USD', CASE WHEN NOT is_live THEN payment END,
    status, at + interval '5 min' FROM n;
INSERT INTO booking_lines (booking_id, resource_id, quantity, is_active) SELECT g, product, 1, status <> 'canceled' FROM n;
INSERT INTO refunds (key, subject, kind, amount, status, attempts, next_at)
  SELECT 'refund:' || payment, g, payment, 1000, CASE g WHEN 10 THEN 'pending' ELSE 'done' END, 1, at FROM n WHERE status = 'canceled';
DROP VIEW n;
