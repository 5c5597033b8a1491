import Foundation
import Testing

/// Values and files as people type and save them, from reading to the last output.
@Suite struct TypedInputTests {
  private func spec(_ lines: String...) -> String {
    (["dsdesign: 1", "system: {name: K, stage: greenfield}", "data: {posts: {class: content}}"]
      + lines).joined(separator: "\n") + "\n"
  }

  @Test(arguments: ["burst", "batch"], ["20,000", "'20k'"])
  func `a count keeps its value when design rewrites the spec`(key: String, count: String)
    throws
  {
    func value(_ count: String) throws -> String {
      let text = spec(
        "operations:", "  post:", "    writes: [posts]", "    rate: 100/s", "    \(key): \(count)")
      let target = try Tool.run("design", "-", input: text).output
      try #require(target.contains("product: "))
      let fact = "system.operations[0].\(key == "batch" ? "batch.size" : key)"
      return try Tool.run("query", "-", fact, input: target).output
    }
    #expect(try value(count) == "20000\n")
  }

  private func budget(_ text: String) throws -> Tool.Outcome {
    let text = spec("constraints:", "  budget: \(text)", "operations: {post: {writes: posts}}")
    return try Tool.run("query", "-", "int(system.constraints.budget)", input: text)
  }

  @Test(arguments: [
    "$1,500", "1500 dollars", "18k/year", "1200 EUR at 1.25", "€1,200/month at $1.25",
  ])
  func `a budget is converted to dollars a month`(text: String) throws {
    let outcome = try budget(text)
    #expect(outcome.output == "1500\n" && outcome.errors == "")
  }

  @Test(arguments: [
    ("1.200", "thousands separator"), ("1.200,50", "'.' for decimals"), ("1200 EUR", "EUR at 1.1"),
    ("1200 at 1.25", "EUR at 1.1"),
  ])
  func `an ambiguous budget gets a message`(text: String, help: String) throws {
    let text = spec("constraints:", "  budget: \(text)", "operations: {post: {writes: posts}}")
    #expect(try Tool.run("validate", "-", input: text).errors.contains(help))
  }

  @Test(arguments: [
    ("[author-id, created-at desc]", "DESC"), ("'author-id, created-at'", "DESC"),
    ("[author-id, created-at ASC]", ""),
  ])
  func `the fields of a query can have commas and a direction`(fields: String, order: String) throws
  {
    let text = spec(
      "constraints: {required: [postgresql]}", "operations:", "  post: {writes: posts, rate: 10/s}",
      "  latest: {reads: {posts: {query: list, by: \(fields)}}}")
    let sql = try Tool.run("design", "-", "--format", "sql", input: text).output
    #expect(sql.contains(#""posts" ("author_id", created_at)"#))
    #expect(sql.contains("ORDER BY created_at" + (order.isEmpty ? "," : " \(order),")))
  }

  @Test func `a file that ends in .sql gets SQL, with readable states`() throws {
    let folder = try TemporaryFolder()
    let file = folder.url.appending(path: "schema.sql")
    let text = spec("operations: {post: {writes: {posts: {to: 'n/a'}}}}")
      .replacing("class: content", with: "states: [new, 'n/a']")
    #expect(try Tool.run("design", "-", "-o", file.path, input: text).code == 0)
    let sql = try String(contentsOf: file, encoding: .utf8)
    #expect(sql.contains("CREATE TABLE") && sql.contains("'n/a'"))
  }

  @Test(arguments: ["\n", "\r\n", "\r"])
  func `a patch has one line, whatever ends the lines`(end: String) throws {
    let text = [
      "dsdesign: 1", "system: Shop", "stores: {db: {product: postgresql}}",
      "data: {stock: {store: db, class: inventory}}",
      "operations: {buy: {reads: stock, writes: stock, guard: none}}", "",
    ].joined(separator: end)
    let report = try Tool.run("analyze", "-", "--evidence", "none", input: text).output
    #expect(report.contains(":5 @@") && !report.contains("-dsdesign: 1"))
  }
}
