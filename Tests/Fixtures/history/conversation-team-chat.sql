-- example: conversation/examples/team-chat.yaml chat
-- A hundred channels of 20 members each, and their messages.
INSERT INTO channels (creator, client_id) SELECT 'user-' || n, 'channel-' || n FROM generate_series(1, 100) n;
INSERT INTO members (channel, member) SELECT id, 'user-' || id + n FROM channels, generate_series(0, 19) n;
INSERT INTO posts (channel, position, sender, client_id, body, sent_at)
  SELECT n % 100 + 1, n / 100 + 1, 'user-' || n % 100 + 1, 'message-' || n, 'Message number ' || n, now() - interval '1 year' + n * interval '1 s'
  FROM generate_series(0, current_setting('history.rows')::int - 1) n;
UPDATE channels SET last_position = (SELECT max(position) FROM posts WHERE channel = channels.id);
