-- example: uploads/examples/videos.yaml videos
INSERT INTO files (owner, key, size, status, version, is_purged, completed_at, created_at)
SELECT 'owner-' || n % 5000, md5(n::text), 20000000000, CASE WHEN n % 7 = 0 THEN 'deleted' ELSE 'ready' END, 'v1', n % 7 = 0, at, at
FROM generate_series(1, current_setting('history.rows')::int) n, LATERAL (SELECT now() - n * interval '1 min' AS at) old;
INSERT INTO files (owner, key, size, status)
SELECT 'owner-' || n, status, 20000000000, status
FROM generate_series(1, 5) n, unnest(ARRAY['uploading', 'processing', 'rejected', 'deleted']) status;
INSERT INTO file_jobs (key, subject, status, attempts, due_at, next_at)
SELECT 'file-' || id, id, CASE status WHEN 'processing' THEN 'pending' ELSE 'done' END, 1, created_at, created_at
FROM files WHERE status <> 'uploading';
