-- example: booking/examples/courts.yaml games
-- 500 calendars, with one game each hour. Three in ten were canceled, and the last 100 wait.
CREATE TEMP VIEW n AS
  SELECT g, g % 500 AS court, now() + (g - total) / 500 * interval '1 h' AS at,
    CASE WHEN g > total - 100 THEN 'waiting' WHEN g / 500 % 10 < 3 THEN 'canceled' ELSE 'fulfilled' END AS status
  FROM CAST(current_setting('history.rows') AS int) AS total, generate_series(1, total) AS g;
INSERT INTO resources (id, sale_id) SELECT g, g / 10 FROM generate_series(0, 499) AS g;
INSERT INTO bookings (id, owner, key, request_hash, sale_id, units, price, status, starts_at) OVERRIDING SYSTEM VALUE
  SELECT g, 'user-' || g / 5, 'key-' || g, md5(CAST(g AS text)), court / 10, 1, 0, status, at FROM n;
INSERT INTO booking_lines (booking_id, resource_id, quantity, during, is_active, is_waiting)
  SELECT g, court, 1, tstzrange(at, at + interval '1 h'), status = 'fulfilled', status = 'waiting' FROM n;
DROP VIEW n;
