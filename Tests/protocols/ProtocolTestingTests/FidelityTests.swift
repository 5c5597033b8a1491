import Foundation
import Postgres
import Testing

@testable import ProtocolTesting

/// The same statements, in the same order, have the same results in a protocol and in plain sessions.
@Suite(.enabled(if: hasPostgres), .serialized) struct FidelityTests {
  /// A session and its statement. Session 0 stands for a pause.
  typealias Turn = (session: Int, sql: String)

  private static let schema = """
    CREATE TABLE t (id int PRIMARY KEY, n int, at timestamptz DEFAULT CURRENT_TIMESTAMP); INSERT INTO t VALUES (1, 0), (2, 0)
    """
  private static let pause: Turn = (0, "")

  static let cases: [String: [Turn]] = [
    "the clock": [
      (1, "BEGIN"), pause, (1, "INSERT INTO t VALUES (3, 0)"), (2, "INSERT INTO t VALUES (4, 0)"),
      (
        1,
        "SELECT at = now() AS a, now() = transaction_timestamp() AS b, clock_timestamp() > now() AS c FROM t WHERE id = 3"
      ),
      (
        1,
        "SELECT at > now() AS later, at < statement_timestamp() + interval '1 ms' AS past FROM t WHERE id = 4"
      ), (1, "COMMIT"),
      (1, "SELECT now() > at AS later, CURRENT_TIMESTAMP = now() AS same FROM t WHERE id = 3"),
    ],
    "a wait keeps its start time and sees the new row": [
      (1, "BEGIN"), (1, "UPDATE t SET n = 1 WHERE id = 1"),
      (
        2,
        "UPDATE t SET n = n + 10 WHERE id = 1 RETURNING n, clock_timestamp() - now() > interval '50 ms' AS waited"
      ), pause, (1, "COMMIT"),
    ],
    "successive transactions have different times": [
      (1, "INSERT INTO t VALUES (3, 0)"), (2, "INSERT INTO t VALUES (4, 0)"),
      (1, "SELECT count(DISTINCT at), max(at) < now() AS past FROM t WHERE id > 2"),
    ],
    "a deadlock": [
      (1, "BEGIN"), (2, "BEGIN"), (1, "UPDATE t SET n = 1 WHERE id = 1"),
      (2, "UPDATE t SET n = 2 WHERE id = 2"),
      (2, "UPDATE t SET n = 2 WHERE id = 1"), (1, "UPDATE t SET n = 1 WHERE id = 2"), (1, "COMMIT"),
      (2, "COMMIT"), (1, "SELECT sum(n) FROM t"),
    ],
    "unique keys, snapshots and skipped locks": [
      (1, "BEGIN"), (1, "INSERT INTO t VALUES (3, 0)"), (2, "INSERT INTO t VALUES (3, 1)"),
      (1, "COMMIT"),
      (2, "BEGIN ISOLATION LEVEL REPEATABLE READ"), (2, "SELECT id FROM t WHERE id = 1 FOR UPDATE"),
      (1, "SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED"),
      (1, "SELECT id FROM t FOR UPDATE NOWAIT"),
      (1, "UPDATE t SET n = 1 WHERE id = 2"), (2, "UPDATE t SET n = 2 WHERE id = 2"),
    ],
  ]

  @Test(arguments: cases.keys.sorted()) func `a protocol behaves like plain sessions`(name: String)
    throws
  {
    let turns = try #require(Self.cases[name])
    let plain = try plainResults(of: turns)
    #expect(plain.joined().count >= turns.count { $0.session > 0 })
    #expect(try simulatedResults(of: turns) == plain)
  }

  private static let waiting = " → waits for a lock"

  /// The sessions have the real clock, are never suspended, and detect a deadlock only after a while.
  private func plainResults(of turns: [Turn]) throws -> [[String]] {
    let server = try TemporaryServer(programs: #require(programs), in: "/tmp") { false }
    defer { withExtendedLifetime(server) {} }
    let sessions = try (0..<2).map { _ in
      try server.connect(
        as: TemporaryServer.administrator, to: "postgres", settings: [("deadlock_timeout", "200ms")]
      )
    }
    try sessions[0].run(Self.schema).check()
    var results: [[String]] = [[], []]
    for turn in turns {
      guard turn.session > 0 else {
        usleep(100_000)
        continue
      }
      let own = turn.session - 1
      if results[own].last == Self.waiting {
        results[own].append(try sessions[own].finish().summary)
      }
      sessions[own].send(turn.sql, types: [], values: [])
      results[own].append(try sessions[own].receive()?.summary ?? Self.waiting)
    }
    for index in 0..<2 where results[index].last == Self.waiting {
      results[index].append(try sessions[index].finish().summary)
    }
    return results
  }

  private func simulatedResults(of turns: [Turn]) throws -> [[String]] {
    let scripts = (1...2).map { own in
      "  s\(own): |\n"
        + turns.filter { $0.session == own }.map { "    \\try \($0.sql);\n" }.joined()
    }
    let moves =
      ["run s1 for 0 steps", "run s2 for 0 steps"]
      + turns.map { $0.session == 0 ? "wait 1s" : "run s\($0.session)#1 for 1 step" }
    // The false expectation makes the report show the trace.
    let report = try test(
      """
      schema: "\(Self.schema)"
      procedures:
      \(scripts.joined())
      requests: [s1, s2]
      max_pause: 1m
      allow_deadlocks: true
      schedules: {all: [\(moves.joined(separator: ", ")), expect SELECT WHERE false]}
      """)
    let trace = try #require(report.scripts.first?.counterexample).trace
    return (1...2).map { own in
      trace.filter { $0.run?.procedure == "s\(own)" && $0.kind == .step }.map { event in
        event.text.firstRange(of: " → ").map { String(event.text[$0.lowerBound...]) }.flatMap {
          $0 == " → rolls back" ? nil : $0
        } ?? ""
      }
    }
  }
}
