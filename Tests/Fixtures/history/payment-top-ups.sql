-- example: payment/examples/top-ups.yaml purchases
-- The last 100 orders are open. Of the others, a tenth expired, a twentieth has a refund, and a hundredth a chargeback.
CREATE TEMP VIEW n AS
  SELECT g, 'purchases:' || g || ':a' AS payment, g > total - 100 AS is_live, g % 10 = 1 AS is_lost, now() - (total - g) * interval '4 s' AS at
  FROM CAST(current_setting('history.rows') AS int) AS total, generate_series(1, total) AS g;
WITH paid AS (
  INSERT INTO payments (key, subject, amount, currency, status, provider_id, page_id, created_at, open_until, check_at)
    SELECT payment, g, 1000, 'EUR', CASE WHEN is_live THEN 'pending' WHEN is_lost THEN 'failed' ELSE 'paid' END,
      CASE WHEN NOT (is_live OR is_lost) THEN 'charge-' || g END, 'page-' || g, at, at + interval '40 min', at + interval '30 s' FROM n)
INSERT INTO orders (id, owner, key, price, currency, payment, status, created_at) OVERRIDING SYSTEM VALUE
  SELECT g, 'user-' || g / 5, 'key-' || g, 1000, 'EUR', CASE WHEN NOT (is_live OR is_lost) THEN payment END,
    CASE WHEN is_live THEN 'open' WHEN is_lost THEN 'canceled' ELSE 'paid' END, at FROM n;
INSERT INTO refunds (key, subject, kind, amount, status, attempts, next_at)
  SELECT 'request:' || payment, g, payment, 500, CASE g WHEN 20 THEN 'pending' ELSE 'done' END, 1, at FROM n WHERE g % 20 = 0 AND NOT is_live;
INSERT INTO reversals SELECT 'dispute-' || g, payment, 1000 FROM n WHERE g % 100 = 2 AND NOT is_live;
DROP VIEW n;
