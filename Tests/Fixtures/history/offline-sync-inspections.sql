-- example: offline-sync/examples/inspections.yaml visits
-- 200 teams of 10 devices. Each record has two fields, and one device has downloaded its team's log.
INSERT INTO scopes (last_position)
SELECT current_setting('history.rows')::int / 200 + 1 FROM generate_series(1, 200);
INSERT INTO fields VALUES ('note', 0, 0), ('parts', 0, 1000000);
INSERT INTO changes (scope, position, key, device, record, field, value, amount, outcome, created_at)
SELECT 1 + n % 200, 1 + n / 200, md5(n::text)::uuid, 'device-' || n % 2000, 'record-' || n / 800,
  CASE n / 200 % 2 WHEN 0 THEN 'note' ELSE 'parts' END, md5(n::text), n / 200 % 2,
  CASE WHEN n % 101 = 0 THEN 'conflict' ELSE 'applied' END, now() - interval '2 years' + n * interval '1 min'
FROM generate_series(0, current_setting('history.rows')::int - 1) n;
INSERT INTO cells
SELECT scope, record, field, max(value), sum(amount) FROM changes WHERE outcome = 'applied' GROUP BY scope, record, field;
INSERT INTO device_state SELECT 'device-0', id, last_position FROM scopes WHERE id = 1;
INSERT INTO device_cells SELECT 'device-0', * FROM cells WHERE scope = 1;
INSERT INTO device_queue (device, scope, key, base, record, field, value, amount)
SELECT device, scope, gen_random_uuid(), cursor, 'record-' || n, 'note', 'new', 0 FROM device_state, generate_series(1, 10) n;
