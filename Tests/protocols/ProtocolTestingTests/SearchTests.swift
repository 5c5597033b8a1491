import JSONDocument
import ProtocolReports
import Testing

@testable import ProtocolTesting

@Suite(.enabled(if: hasPostgres), .serialized) struct SearchTests {
  /// Refunds a payment whose call has timed out.
  private func broken() throws -> String {
    try example().replacing("\\elif :outcome = 'rejected'", with: "\\elif :outcome <> 'ok'")
  }

  private static let counter = #"""
    schema: CREATE TABLE counter (id int PRIMARY KEY, n int CHECK (n >= 0)); INSERT INTO counter VALUES (1, 0)
    procedures:
      add: |
        BEGIN;
        SELECT n FROM counter FOR UPDATE;
        \if :n > 5 -- redundant: three requests cannot reach it
          \return full
        \endif
        UPDATE counter SET n = :n + 1;
        COMMIT;
    requests: [add, add, add]
    always:
      no lost update: SELECT n FROM counter WHERE n < (SELECT count(*) FROM responses)
    """#

  @Test func `the example passes, and every statement runs`() throws {
    let report = try test(example(), schedules: 300)
    #expect(report.passes && report.problems == [] && report.gaps.isEmpty)
    #expect(report.coverage.schedules == 300 && report.coverage.stalls > 0)
  }

  @Test func `a violation is shrunk, and its script repeats it`() throws {
    let found = try #require(try test(broken(), schedules: 1000).counterexample)
    #expect(found.violation.name == "money is conserved")
    #expect(found.trace.count { $0.kind == .fault } == 1 && found.trace.count < 25)
    let script = try #require(found.script).map { "    \($0)\n" }.joined()
    #expect(try test(broken() + "  saved: |\n" + script).problems == ["saved: money is conserved"])
    #expect(try test(example() + "  saved: |\n" + script).passes)
  }

  @Test func `the result does not depend on the number of servers`() throws {
    let reports = try [1, 4].map { servers in
      JSONWriter.text(
        TestJSON(try test(Self.counter, schedules: 250) { $0.servers = servers }).value)
    }
    #expect(reports[0] == reports[1])
  }

  @Test func `the clock moves past a lease that no wait names`() throws {
    let report = try test(
      #"""
      schema: CREATE TABLE task (done bool, lease timestamptz); INSERT INTO task VALUES (false, now())
      services: {mail: {}}
      procedures:
        work: |
          UPDATE task SET lease = now() + interval '45 seconds' WHERE NOT done AND lease <= now();
          \if :found
            UPDATE task SET done = true;
            \call mail send
          \endif
      jobs: [work]
      max_pause: 1m
      always:
        sent once: SELECT FROM calls HAVING count(*) > 1
      """#, schedules: 1000)
    #expect(report.counterexample?.script?.contains("wait 46s") == true)
  }

  @Test func `a pass lists what never ran and what never happened`() throws {
    let report = try test(
      Self.counter
        + "\nsometimes: {full: SELECT FROM counter WHERE n > 3, three: SELECT FROM counter WHERE n = 3}",
      schedules: 48)
    #expect(!report.passes && !report.isViolated && report.neverHappened.map(\.name) == ["full"])
    #expect(
      report.gaps.map { "\($0.kind.rawValue) \($0.step.text)" } == [
        "never-true \\if :n > 5", "never-ran \\return full",
      ])
    #expect(TestJUnit.text(of: [report]).contains(#"tests="3" failures="1""#))
  }

  @Test func `mutation lists the removals that no invariant notices`() throws {
    let report = try test(Self.counter, schedules: 200) { $0.mutates = true }
    let text = TestText(report, width: 200).text
    #expect(
      text.contains("Of 4 removals of a safeguard, 1 broke an invariant and 1 had a `redundant:`"),
      "\(text)")
    #expect(
      text.hasSuffix("  line 1: constraint: PRIMARY KEY\n  line 1: constraint: CHECK (n >= 0)\n"))
  }
}
