import Diagnostics
import Foundation
import JSONDocument
import Postgres
import Testing

@testable import ProtocolModel

func read(_ script: String, _ rest: String = "", schema: String = "CREATE TABLE t (n int)") throws
  -> ProtocolFile
{
  let body = script.split(separator: "\n").map { "    \($0)" }.joined(separator: "\n")
  let text =
    "schema: |\n  \(schema)\nservices: {bank: {idempotency_keys: true}}\nprocedures:\n  p: |\n\(body)\nrequests: [p]\n\(rest)"
  return try ProtocolFile(SourceFile(name: "protocol.yaml", text: text))
}

struct ProtocolFileTests {
  @Test(arguments: [
    ("SELECT :a, :a::int, :'b';", "SELECT $1, $2::int, $3"),
    (
      "SELECT ':a; it''s', \":a\", E'\\':a', $x$ :a; $x$ -- :a;\n;",
      "SELECT ':a; it''s', \":a\", E'\\':a', $x$ :a; $x$"
    ),
    ("SELECT a[1:n], a[i:j], 'r'||:id /* :no */", "SELECT a[1:n], a[i:j], 'r'||$1"),
    ("SELECT current_timestamp(3), CURRENT_DATE;", "SELECT world.now(), CAST(world.now() AS date)"),
  ])
  func `only variables become parameters`(script: String, sql: String) throws {
    #expect(try read(script).steps.map { $0.statement?.sql } == [sql])
  }

  @Test func `a function body reads the simulated clock`() throws {
    let schema =
      "CREATE FUNCTION f() RETURNS text LANGUAGE sql AS $$ SELECT CURRENT_TIMESTAMP || 'CURRENT_DATE' $$"
    #expect(
      try read("SELECT 1", schema: schema).databases[0].definition.sql.contains(
        "world.now() || 'CURRENT_DATE'"))
  }

  @Test func `a command continues in parentheses and after a backslash`() throws {
    let file = try read(
      "\\if (:a\n  AND :b)\n\\call bank pay \\\n  key=:a || 'x' ref=f(a = 1)\n\\elif :c\n\\return can't -- why\n\\endif"
    )
    guard case .branch(let test, let then, let otherwise) = file.procedures["p"]?[0].kind,
      case .call(let call) = then[0].kind
    else { throw CancellationError() }
    #expect(test.text == "(:a AND :b)")
    #expect(
      call.arguments.map { "\($0.name) is \($0.value.text)" } == [
        "key is :a || 'x'", "ref is f(a = 1)",
      ])
    #expect(otherwise[0].children.map(\.text) == ["\\return can't"])
  }

  @Test(arguments: [
    ("SELECT 1\n\\return", "", "6:12 missing `;` before \\return"),
    ("\\if true\nSELECT 1;", "", "6:5 \\if has no matching \\endif"),
    ("SELECT 1;\n  \\endfor", "", "7:7 \\endfor has no matching \\for"),
    ("\\cal bank pay", "", "6:5 unknown command '\\cal' did you mean '\\call'?"),
    ("\\call bnak pay", "", "6:11 unknown service 'bnak' did you mean 'bank'?"),
    ("\\call bank pay :id", "", "6:20 expected an argument"),
    ("SELECT 'a;", "", "6:12 this string is not closed"),
    ("\\include p", "", "6:5 'p' includes itself"),
    ("SELECT 1", "finaly: {}", "8:1 unknown key 'finaly' did you mean 'finally'?"),
    ("SELECT 1", "waits: [soon]", "8:9 expected a duration"),
    ("SELECT 1", "always: {x: SELECT 1; SELECT 2}", "8:21 'x' must be one query"),
    ("SELECT 1", "jobs: [p: {every: 1s}]\nsettle: 1d", "9:9 `settle` spans over 1000 periods"),
    (
      "SELECT 1", "schedules: {s: [run p, fault p#1 crsh]}",
      "8:24 unknown fault 'crsh' did you mean 'crash'?"
    ),
  ])
  func `an error has its place and a hint`(script: String, rest: String, expected: String) throws {
    let error = try #require(throws: DiagnosticError.self) { try read(script, rest) }
    let found = error.diagnostics.map {
      "\($0.location?.start.line ?? 0):\($0.location?.start.column ?? 0) \($0.message) \($0.help ?? "")"
    }
    #expect(found.count == 1 && found[0].hasPrefix(expected), "\(found)")
  }

  @Test func `arguments keep their YAML types`() throws {
    let file = try read(
      "SELECT 1", "jobs: [p: {a: 1, b: '1', c: 1.5, d: true, e: null, every: 1m}]")
    #expect(
      file.jobs[0].invocation.arguments.map(\.value.literal) == ["1", "'1'", "1.5", "true", "NULL"])
    #expect(file.jobs[0].period == 60_000)
  }

  @Test func `the JSON Schema has exactly the keys of the format`() throws {
    let url = URL(fileURLWithPath: #filePath + "/../../../../templates/schema/protocol.schema.json")
      .standardized
    let schema = JSONReader.read(
      SourceFile(name: "schema", text: try String(contentsOf: url, encoding: .utf8))
    ).0
    func keys(_ value: JSONValue?) -> [String] {
      if case .object(let object)? = value?["properties"] { object.members.map(\.key) } else { [] }
    }
    #expect(keys(schema) == ProtocolFile.keys)
    #expect(keys(schema?["$defs"]?["service"]) == ProtocolFile.serviceKeys)
  }

  @Test func `each safeguard has a mutation that removes only it`() throws {
    let file = try read(
      """
      BEGIN ISOLATION LEVEL SERIALIZABLE;
      SELECT pg_advisory_xact_lock(f(1));
      SELECT n FROM t WHERE id = :id FOR UPDATE SKIP LOCKED LIMIT 1;
      UPDATE t SET n = 1 WHERE n BETWEEN 1 AND 2 AND s = 'a' RETURNING n;
      \\if NOT :found -- redundant: the key covers it
      \\return
      \\endif
      \\call bank pay key=:id
      """, "jobs: [p]",
      schema:
        "CREATE TABLE t (id int PRIMARY KEY, n int CHECK (n > 0) NOT NULL, UNIQUE (id, n)); CREATE UNIQUE INDEX ON t (n)"
    )
    let mutations = Mutation.all(of: file)
    #expect(
      mutations.map(\.text) == [
        "PRIMARY KEY", "CHECK (n > 0)", "UNIQUE (id, n)", "UNIQUE", "ISOLATION LEVEL SERIALIZABLE",
        "pg_advisory_xact_lock(f(1))",
        "FOR UPDATE SKIP LOCKED", "n BETWEEN 1 AND 2", "s = 'a'", "NOT :found", ":id", "p",
      ])
    #expect(
      try mutations[2].applied(to: file).databases[0].definition.text.contains(
        "NOT NULL, CHECK (true) )"))
    #expect(
      try mutations[8].applied(to: file).steps[3].text.hasSuffix("AND 2 AND true RETURNING n"))
    #expect(try mutations[11].applied(to: file).jobs.isEmpty)
    #expect(mutations.compactMap { $0.excuse(in: file) } == ["the key covers it"])
  }

  @Test func `no truncation of a protocol crashes the reader`() throws {
    let url = URL(fileURLWithPath: #filePath + "/../../../../templates/protocols/example.yaml")
      .standardized
    let bytes = Array(try Data(contentsOf: url))
    let readable = stride(from: 0, through: bytes.count, by: 7).count { end in
      (try? Mutation.all(
        of: ProtocolFile(SourceFile(name: "cut.yaml", bytes: Array(bytes[..<end]))))) != nil
    }
    #expect(readable > 0)
  }
}
