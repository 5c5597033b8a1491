import Testing

@testable import ProtocolTesting

/// Two autocommitted statements can each run before the other commits.
@Suite(.enabled(if: hasPostgres), .serialized) struct OverlapTests {
  /// Two doctors go off call, each only if another one stays.
  private func rota(_ statement: String) -> String {
    """
    schema: |
      CREATE TABLE doctors (id int PRIMARY KEY, on_call bool);
      CREATE TABLE leaves (id int UNIQUE DEFERRABLE INITIALLY DEFERRED);
      CREATE FUNCTION leave(int) RETURNS void LANGUAGE sql AS $$
        UPDATE doctors SET on_call = false WHERE id = $1 AND (SELECT count(*) FROM doctors WHERE on_call) > 1 $$;
    seed: INSERT INTO doctors VALUES (1, true), (2, true)
    procedures:
      leave: |
        \(statement)
    requests: [leave: {id: 1}, leave: {id: 2}]
    always:
      someone is on call: SELECT WHERE (SELECT count(*) FROM doctors WHERE on_call) = 0 OR (SELECT count(*) FROM leaves) > 1

    """
  }

  private static let update = "UPDATE doctors SET on_call = false WHERE id = :id AND"

  @Test(arguments: [
    "\(update) (SELECT count(*) FROM doctors WHERE on_call) > 1;",
    "DELETE FROM doctors WHERE id = :id AND EXISTS (SELECT FROM doctors WHERE id <> :id);",
    "INSERT INTO leaves SELECT :id WHERE NOT EXISTS (SELECT FROM leaves);",
    "SELECT leave(:id);",
  ])
  func `write skew between single statements is found, and its script repeats it`(statement: String)
    throws
  {
    let found = try #require(try test(rota(statement), schedules: 100).counterexample)
    let lines = try #require(found.script)
    #expect(lines.count { $0.hasPrefix("overlap ") } == 1)
    let saved = rota(statement) + "schedules:\n  saved: |\n" + lines.map { "    \($0)\n" }.joined()
    #expect(try test(saved).problems == ["saved: someone is on call"])
  }

  @Test(arguments: [
    "\(update) (SELECT count(*) FROM (SELECT FROM doctors WHERE on_call ORDER BY id FOR UPDATE) d) > 1;",
    // The second commit waits for the first, and then fails.
    "INSERT INTO leaves SELECT 0 WHERE NOT EXISTS (SELECT FROM leaves);",
  ])
  func `a statement that locks or has a constraint is safe`(statement: String) throws {
    #expect(try test(rota(statement), schedules: 100).passes)
  }

  @Test(arguments: ["wait 1s", "fault leave#1 crash", "run leave#1 for 0 steps"])
  func `no wait or fault falls before the commit, which is no step`(move: String) throws {
    let report = try test(
      rota("\(Self.update) (SELECT count(*) FROM doctors WHERE on_call) > 1; SELECT 1;") + """
        max_pause: 1m
        schedules:
          one: |
            run leave id=1 for 0 steps
            overlap leave#1
            expect SELECT FROM doctors WHERE id = 1 AND on_call
            \(move)
            expect SELECT FROM doctors WHERE id = 1 AND NOT on_call
        """)
    #expect(report.problems == [])
  }

  @Test(arguments: [
    "SET client_min_messages = error;", "SELECT set_config('client_min_messages', 'error', false);",
    "SET statement_timeout = 1;", "SET idle_in_transaction_session_timeout = '1ms';",
    "DEALLOCATE ALL;",
    "DISCARD ALL;",
  ])
  func `a session setting does not disturb the tester`(setting: String) throws {
    let report = try test(
      rota("\(setting) BEGIN; UPDATE doctors SET on_call = true; SELECT pg_sleep(0.002); COMMIT;"),
      schedules: 30)
    #expect(report.passes && report.coverage.schedules == 30)
  }
}
