-- example: booking/examples/classes.yaml places
-- Three bookings in ten were canceled, and their seats sold again. The last 100 wait for a seat.
CREATE TEMP VIEW n AS
  SELECT g, 1 + (g - 1) % seats AS seat, CASE WHEN g > total - 100 THEN 'waiting' WHEN g > seats THEN 'canceled' ELSE 'fulfilled' END AS status
  FROM CAST(current_setting('history.rows') AS int) AS total, CAST(total * 0.7 AS int) AS seats, generate_series(1, total) AS g;
INSERT INTO resources (id, sale_id, capacity, taken) SELECT seat, seat / 20, 1, 1 FROM n WHERE status = 'fulfilled';
INSERT INTO bookings (id, owner, key, request_hash, sale_id, units, price, status) OVERRIDING SYSTEM VALUE
  SELECT g, 'user-' || g / 5, 'key-' || g, md5(CAST(g AS text)), seat / 20, 1, 0, status FROM n;
INSERT INTO booking_lines (booking_id, resource_id, quantity, is_active, is_waiting)
  SELECT g, seat, 1, status = 'fulfilled', status = 'waiting' FROM n;
DROP VIEW n;
