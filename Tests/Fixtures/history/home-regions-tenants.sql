-- example: home-regions/examples/tenants.yaml logins
INSERT INTO account_names
SELECT (ARRAY['eu', 'us', 'au'])[1 + n % 3], md5('claim' || n), md5('name' || n),
  CASE WHEN n <= 5 THEN 'claiming' WHEN n <= 10 THEN 'releasing' WHEN n % 20 = 0 THEN 'refused'
    WHEN n % 20 = 1 THEN 'released' ELSE 'active' END
FROM generate_series(1, current_setting('history.rows')::int + 10) n;
INSERT INTO directory
SELECT home, claim, CASE WHEN status IN ('active', 'releasing') THEN name_hash END
FROM account_names WHERE status <> 'claiming';
