-- example: uploads/examples/attachments.yaml attachments
INSERT INTO files (owner, key, size, status, version, attached_to, is_purged, completed_at, next_at, created_at)
SELECT 'owner-' || n % 5000, md5(n::text), 2000000, status, 'v1', CASE status WHEN 'ready' THEN 'record-' || n END,
  status <> 'ready', at, at, at
FROM generate_series(1, current_setting('history.rows')::int) n,
  LATERAL (SELECT CASE WHEN n % 7 = 0 THEN 'deleted' ELSE 'ready' END AS status, now() - interval '1 d' - n * interval '1 min' AS at) old;
INSERT INTO files (owner, key, size, status, completed_at, trashed_at)
SELECT 'owner-' || n, status, 2000000, status, CASE WHEN status <> 'uploading' THEN now() END, CASE status WHEN 'trashed' THEN now() END
FROM generate_series(1, 5) n, unnest(ARRAY['uploading', 'checking', 'ready', 'trashed', 'rejected', 'deleted']) status;
