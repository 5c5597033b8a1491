import Diagnostics
import Testing

@testable import ProtocolTesting

/// The simulated services, clients and jobs do what the manual says. Each schedule states its own expectations.
@Suite(.enabled(if: hasPostgres), .serialized) struct WorldTests {
  @Test func `services have keys, faults, state and lagging lookups`() throws {
    let report = try test(
      #"""
      schema:
        app: CREATE TABLE seen (n serial, outcome text, response text); CREATE TABLE hooks (ref text)
        bank: CREATE TABLE account (balance int)
      seed: {bank: INSERT INTO account VALUES (10)}
      services:
        bank:
          {idempotency_keys: true, idempotency_window: 1h, rejects: [pay], refuses: true, lookup_lag: 5s,
           handlers: {pay: debit}, webhooks: {pay: hook}, loses_webhooks: true}
      procedures:
        debit: |
          \connect bank
          UPDATE account SET balance = balance - :amount WHERE balance >= :amount RETURNING balance;
          \if NOT :found
            \fail no funds
          \endif
          \return :balance
        pay: |
          \call bank pay key=:key ref='r' amount=4
          \include note
        ask: |
          \lookup bank pay ref='r'
          \include note
        note: INSERT INTO seen (outcome, response) VALUES (:outcome, :response)
        hook: INSERT INTO hooks VALUES (:ref)
      jobs: [pay: {key: a}, pay: {key: b}, pay: {key: c}, ask]
      max_outage: 2h
      settle: []
      schedules:
        a key returns the first response until it expires: |
          run pay key=a
          run pay key=a
          wait 1h
          run pay key=a
          run pay key=b
          expect SELECT FROM seen HAVING string_agg(outcome || ' ' || response, ', ' ORDER BY n) = 'ok 6, ok 6, ok 2, rejected no funds'
          expect SELECT FROM calls HAVING count(*) = 2
        only some timeouts take effect: |
          fault pay#1 timeout-before
          fault pay#2 refused
          fault pay#3 timeout-late
          fault pay#4 timeout-after
          run pay key=a
          run pay key=a
          run pay key=b
          run pay key=c
          expect SELECT FROM calls HAVING string_agg(key, '') = 'c'
          arrive pay#3
          expect SELECT FROM calls HAVING string_agg(key, '' ORDER BY id) = 'cb'
          expect SELECT FROM seen HAVING string_agg(outcome, ' ' ORDER BY n) = 'timeout refused timeout timeout'
        a lookup lags: |
          run pay key=a
          fault ask#1 stale-lookup
          run ask
          run ask
          expect SELECT FROM seen HAVING string_agg(outcome, ' ' ORDER BY n) = 'ok none done'
        a webhook is repeated or lost: |
          fault pay#1 lost-webhook
          run pay key=a
          run pay key=b
          fault hook#1 lost-response
          run hook
          run hook
          run hook
          expect SELECT FROM hooks HAVING count(*) = 2
      """#)
    #expect(
      report.problems == [
        "a webhook is repeated or lost: no such request, message or job is waiting"
      ])
  }

  @Test func `databases share no transaction, and a crash frees the locks of a session`() throws {
    let report = try test(
      #"""
      schema: {app: CREATE TABLE rows (n int), cache: CREATE TABLE entries (n int)}
      procedures:
        save: |
          SELECT pg_advisory_lock(1);
          BEGIN;
          INSERT INTO rows VALUES (1);
          \connect cache
          INSERT INTO entries VALUES (1);
          \connect app
          COMMIT;
      requests: [save, save]
      schedules:
        crash: |
          run save until COMMIT
          run save
          fault save#1 crash
          expect SELECT FROM entries WHERE NOT EXISTS (SELECT FROM rows)
          run save#2
          expect SELECT FROM rows HAVING count(*) = 1
      """#)
    #expect(report.problems == [])
  }

  @Test func `variables keep their types, and are never spliced into SQL`() throws {
    let report = try test(
      #"""
      schema: CREATE TABLE t (n int, note text)
      procedures:
        p: |
          SELECT 12345678901234567890.10 AS exact, ARRAY[1, 2] AS list, now() AS at, '7' AS digits;
          INSERT INTO t VALUES (:digits, concat(:note, :exact + 1, cardinality(:list), :at + interval '1 day' > now(), :nothing IS NULL));
      requests: [p: {note: "'); DROP TABLE t; --", nothing: null}]
      schedules:
        once: [run p, "expect SELECT FROM t WHERE n = 7 AND note = '''); DROP TABLE t; --12345678901234567891.102tt'"]
      """#)
    #expect(report.problems == [])
  }

  @Test(arguments: [("1m", true), ("10m", false)])
  func `the period of a job decides a deadline`(period: String, holds: Bool) throws {
    let report = try test(
      """
      schema: CREATE TABLE tasks (id int, at timestamptz DEFAULT now(), done timestamptz, arrival serial)
      procedures: {add: INSERT INTO tasks VALUES (:id), work: UPDATE tasks SET done = now() WHERE done IS NULL}
      requests: [[add: {id: 1}, add: {id: 2}]]
      jobs: [work: {every: \(period)}]
      max_outage: 0s
      settle: 20m
      always:
        in time: SELECT id FROM tasks WHERE coalesce(done, now()) > at + interval '5 minutes'
        in order: SELECT FROM tasks HAVING array_agg(id ORDER BY arrival) = '{2,1}'
      """, schedules: 48)
    #expect(report.counterexample?.violation.name == (holds ? nil : "in time"))
  }

  @Test(arguments: [
    ("SELECT pg_read_file('/etc/hostname')", "permission denied"),
    ("COPY t TO PROGRAM 'true'", "superuser|permission denied"),
    ("SET ROLE administrator", "permission denied"),
    ("SELECT repeat('x', 2000000)", "returned over 1 MB"),
    ("SELECT m FROM t", "column \"m\" does not exist"),
    ("SELECT :missing", ":missing has no value"),
    ("\\send p", "the work does not end"),
  ])
  func `a forbidden or endless procedure is an error at its line`(script: String, message: String)
    throws
  {
    let error = try #require(throws: DiagnosticError.self) {
      try test(
        "schema: CREATE TABLE t (n int)\nprocedures:\n  p: |\n    \(script)\nrequests: [p]",
        schedules: 1)
    }
    #expect(error.diagnostics[0].message.contains(try Regex(message)), "\(error)")
    #expect(error.diagnostics[0].location?.start.line == 4)
  }
}
