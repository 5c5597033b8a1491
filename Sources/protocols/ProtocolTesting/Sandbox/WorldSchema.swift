import Postgres
import ProtocolModel

/// The SQL that gives a protocol its simulated world: a clock, random values and the records of calls and responses.
enum WorldSchema {
  /// The unprivileged role that runs all of the user's SQL.
  static let role = "tester"
  static let database = "protocol"

  /// The settings of each connection. They take precedence over any defaults that the user's SQL sets.
  static let sessionSettings =
    [
      ("client_min_messages", "log"), ("statement_timeout", "0"),
      ("idle_in_transaction_session_timeout", "0"),
    ] + Fragment.inertSettings.map { ("world.\($0)", "") }

  /// The administrator runs this before any of the user's SQL. It lets the role restore rows without firing triggers.
  static let privileged = """
    CREATE SCHEMA privileged;
    GRANT USAGE ON SCHEMA privileged TO \(role);
    CREATE FUNCTION privileged.fire_triggers(bool) RETURNS text SECURITY DEFINER LANGUAGE sql AS $$
      SELECT pg_catalog.set_config('session_replication_role', CASE WHEN $1 THEN 'origin' ELSE 'replica' END, false) $$;
    """

  /// These functions hide the built-in ones, because `world` comes before `pg_catalog` in the search path.
  /// `world.began` is the time at which the session's transaction started, in microseconds.
  static let definition = """
    CREATE SCHEMA world;
    CREATE SEQUENCE world.clock MINVALUE 0 START 0;
    CREATE SEQUENCE world.draws;
    CREATE FUNCTION world.instant(bigint) RETURNS timestamptz STABLE LANGUAGE sql
      AS $$ SELECT timestamptz '2030-01-07 00:00Z' + $1 * interval '1 microsecond' $$;
    CREATE FUNCTION world.now() RETURNS timestamptz STABLE LANGUAGE sql
      AS $$ SELECT world.instant(current_setting('world.began')::bigint) $$;
    CREATE FUNCTION world.transaction_timestamp() RETURNS timestamptz STABLE LANGUAGE sql AS $$ SELECT world.now() $$;
    CREATE FUNCTION world.clock_timestamp() RETURNS timestamptz LANGUAGE sql
      AS $$ SELECT world.instant(last_value) FROM world.clock $$;
    CREATE FUNCTION world.statement_timestamp() RETURNS timestamptz STABLE LANGUAGE sql
      AS $$ SELECT world.instant(last_value) FROM world.clock $$;
    CREATE FUNCTION world.gen_random_uuid() RETURNS uuid LANGUAGE sql AS $$ SELECT md5(nextval('world.draws')::text)::uuid $$;
    CREATE FUNCTION world.random() RETURNS float8 LANGUAGE sql
      AS $$ SELECT ('x' || left(md5(nextval('world.draws')::text), 7))::bit(28)::int / 268435456::float8 $$;
    CREATE TABLE world.calls (
      id serial, service text, action text, key text, ref text, amount numeric, at timestamptz, parameters jsonb);
    CREATE TABLE world.responses (procedure text, args jsonb, result text, at timestamptz);
    """

  /// Copies the current rows and sequences, and defines `saved.restore(truncates)` to bring them back.
  static let snapshot = """
    DO $$
    DECLARE
      relation record;
      tables text[];
      deletes text := '';
      inserts text := '';
      columns text;
      copied bigint;
      state record;
    BEGIN
      CREATE SCHEMA saved;
      FOR relation IN
        SELECT c.oid, format('%I.%I', nspname, relname) AS name, relkind
        FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
        WHERE relkind IN ('r', 'S') AND relpersistence <> 't' AND relowner = current_user::text::regrole ORDER BY c.oid
      LOOP
        IF relation.relkind = 'S' THEN
          EXECUTE format('SELECT last_value, is_called FROM %s', relation.name) INTO state;
          inserts := inserts || format('PERFORM setval(%L, %s, %L);', relation.name, state.last_value, state.is_called);
          CONTINUE;
        END IF;
        tables := tables || ('ONLY ' || relation.name);
        deletes := deletes || format('DELETE FROM ONLY %s;', relation.name);
        SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) INTO columns FROM pg_attribute
          WHERE attrelid = relation.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = '';
        EXECUTE format('CREATE TABLE saved.t%s AS SELECT %s FROM ONLY %s', relation.oid, columns, relation.name);
        GET DIAGNOSTICS copied = ROW_COUNT;
        CONTINUE WHEN copied = 0 OR columns IS NULL;
        inserts := inserts || format(
          'INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT * FROM saved.t%s;', relation.name, columns, relation.oid);
      END LOOP;
      EXECUTE format('CREATE FUNCTION saved.restore(bool) RETURNS void LANGUAGE plpgsql AS %L', format(
        'BEGIN PERFORM privileged.fire_triggers(false); IF $1 THEN TRUNCATE %s CASCADE; ELSE %s END IF; %s
         PERFORM privileged.fire_triggers(true); END', array_to_string(tables, ', '), deletes, inserts));
    END $$
    """

  static let restore = "SELECT saved.restore($1)"
  static let setClock = "SELECT setval('world.clock', $1)"
  static let recordCall = """
    INSERT INTO world.calls (service, action, key, ref, amount, parameters, at)
    VALUES ($1, $2, $3, $4, $5::numeric, $6::jsonb, world.now()) RETURNING id
    """
  static let findCall = """
    SELECT id, at > world.now() - $4 * interval '1 millisecond' FROM world.calls
    WHERE service = $1 AND action = $2 AND ref = $3 ORDER BY id LIMIT 1
    """
  static let recordResponse = "INSERT INTO world.responses VALUES ($1, $2::jsonb, $3, world.now())"
  static let isBlocked = "SELECT cardinality(pg_blocking_pids($1)) > 0"
  /// Makes a session like a new one, but keeps its prepared statements.
  static let cleanSession =
    "RESET ALL; CLOSE ALL; DISCARD TEMP; UNLISTEN *; SELECT pg_advisory_unlock_all()"
}
