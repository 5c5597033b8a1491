import Analysis
import DSDesignKit
import StoreSchemas
import Testing

/// The text of the SQL. The lab checks that it works on real servers.
@Suite struct StoreSchemaTests {
  private static func analyze(_ body: String, on product: String) throws -> AnalysisResult {
    let text = "dsdesign: 1\nsystem: {name: Shop}\nstores: {db: \(product)}\n" + body
    return try Session().analyze([SourceFile(name: "system.yaml", text: text)])
  }

  /// The script for the spec as it is written, on one line.
  private static func script(_ body: String, on product: String = "postgresql") throws -> String {
    let result = try analyze(body, on: product)
    let graph = result.analysis.facts.graph
    return withExtendedLifetime(result) { StoreSchema(graph.stores[0], in: graph).text }
      .split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private static let queue = """
    services: {mail: {external: true, idempotency_keys: true}}
    data: {tasks: {store: db, states: {due: [sent, failed]}, transient: [due]}}
    operations:
      add: {writes: {tasks: {update: insert-if-absent}}}
      send:
        polls: {data: tasks, state: due, lease: 90s}
        retries: {attempts: 5}
        steps:
          - {do: call, calls: mail, idempotency_key: {name: task-id, per: tasks}}
          - {do: record, writes: {tasks: {from: due, to: sent}}}
          - {do: give-up, when: exhausted, writes: {tasks: {from: due, to: failed}}}
    """

  @Test(arguments: [
    (
      "postgresql",
      [
        #"ON "tasks" (due_at) WHERE status = 'due';"#, "ON CONFLICT DO NOTHING",
        "due_at = now() + interval '90 seconds', attempts = attempts + 1",
      ]
    ),
    (
      "{product: rds, settings: {engine: mariadb}}",
      ["ON `tasks` (status, due_at);", "COLLATE=utf8mb4_bin", "INTERVAL 90 SECOND"]
    ),
  ])
  func `a lease is claimed under a lock, and its attempt fences the result`(
    product: String, parts: [String]
  ) throws {
    let script = try Self.script(Self.queue, on: product)
    let shared = [
      "ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED;", "(attempts >= 5) IS TRUE",
      "COMMIT; -- step: call -- call: mail, with idempotency key :tasks_id",
      "WHERE id = :tasks_id AND status = 'due' AND attempts = :attempt;",
    ]
    for part in parts + shared { #expect(script.contains(part), "\(part)") }
  }

  @Test(arguments: [
    ("dynamodb", "attribute_not_exists(#id)", "#status = :due AND #attempts = :attempt"),
    ("cosmosdb", "partition key `/id`", "FROM c WHERE c.status = 'due'"),
    ("firestore", "document `tasks/<id>`", "write only if `status = 'due'"),
    ("bigtable", "row key `<id>`", "CheckAndMutateRow"),
    ("scylladb", "IF NOT EXISTS", "UPDATE ... IF status = 'due'"),
    ("mongodb", "error 11000", "{status: 'due', attempts: attempt}"),
    ("valkey", "hash `tasks:{<id>}`", "a script that writes only if"),
    ("azure-sql", "READPAST", "attempts = @attempt"),
    ("oracle", "lists neither for Oracle", "WHERE status = 'due' AND attempts = :attempt"),
    ("etcd", "No SQL, because", "is not a relational database"),
  ])
  func `another store gets its own terms, or the reason why it gets nothing`(
    product: String, first: String, second: String
  ) throws {
    let script = try Self.script(Self.queue, on: product)
    #expect(script.contains(first) && script.contains(second), "\(script)")
    #expect(!script.contains("CREATE TABLE"))
  }

  @Test func `a row stores what its sweeper gives back`() throws {
    let script = try Self.script(
      """
      data:
        stock: {store: db, invariants: [non-negative]}
        holds: {store: db, expires_after: 5m, states: {held: [bought, expired]}}
      operations:
        hold: {writes: {holds: {update: insert}, stock: {update: decrement}}}
        buy: {writes: {holds: {from: held, to: bought}}}
        expire:
          polls: {data: holds, state: held, older_than: 5m}
          writes: {holds: {from: held, to: expired}, stock: {update: increment}}
      """)
    #expect(script.contains("VALUES (:holds_id, 'held', :stock_id, :stock_amount)"))
    #expect(script.contains(#"SELECT id AS "holds_id", "stock_id", "stock_amount" FROM"#))
    #expect(
      script.contains("AND amount >= :stock_amount") && script.contains("CHECK (amount >= 0)"))
    #expect(!script.contains("prune-holds"))
  }

  @Test func `a list is paged with a tiebreaker`() throws {
    let script = try Self.script(
      "data: {posts: {store: db}}\noperations: {show: {reads: {posts: {query: list, by: [author, posted-at], rows: 20}}}}"
    )
    #expect(
      script.contains(/\("posted_at", id\) [<>] \(/)
        && script.contains(/ORDER BY "posted_at"( DESC)?, id/), "\(script)")
  }

  @Test func `a transfer names two rows`() throws {
    let script = try Self.script(
      """
      data: {wallets: {store: db, invariants: [non-negative, sum-preserved]}}
      operations: {transfer: {reads: [wallets], writes: {wallets: {rows: 2}}, guard: row-lock}}
      """)
    #expect(script.contains(":from_wallets_id") && script.contains(":to_wallets_id"), "\(script)")
  }

  @Test func `a unique index is a question if a state may free the value`() throws {
    func script(_ states: String) throws -> String {
      try Self.script(
        "data: {slots: {store: db, invariants: [unique]\(states)}}\noperations: {book: {writes: {slots: {update: insert}}}}"
      )
    }
    #expect(try script("").contains("UNIQUE") && !script("").contains("Missing:"))
    #expect(try script(", states: {booked: [canceled]}").contains("Missing:"))
  }

  @Test func `a saga publishes its event once nothing can be undone`() throws {
    let script = try Self.script(
      """
      services: {bank: {external: true, idempotency_keys: true}}
      data: {orders: {store: db}}
      operations:
        buy:
          progress: durable
          steps:
            - {do: create, writes: {orders: {update: insert}}, undo: cancel}
            - {do: charge, calls: bank, idempotency_key: order-id}
          publishes: {Bought: {to: db, via: outbox}}
      """)
    #expect(script.contains("buy.charge.insert_outbox") && script.contains("operation: resume-buy"))
    #expect(!script.contains("buy.create.insert_outbox"))
  }

  @Test(arguments: [
    ("row-lock", "WHERE id = :notes_id FOR UPDATE;"),
    ("compare-and-set", "WHERE id = :notes_id AND version = :notes_version;"),
    ("serializable", "BEGIN ISOLATION LEVEL SERIALIZABLE;"),
  ])
  func `a guard appears only if the spec has it`(kind: String, sql: String) throws {
    func script(_ kind: String) throws -> String {
      try Self.script(
        "data: {notes: {store: db}}\noperations: {edit: {reads: notes, writes: notes, guard: \(kind)}}"
      )
    }
    #expect(try script(kind).contains(sql))
    #expect(try !script("none").contains(sql))
  }

  @Test(arguments: ["postgresql", "mysql"])
  func `no name can end a string, a name or a comment`(product: String) throws {
    let script = try Self.script(
      """
      data: {"order\\"`; DROP": {store: db, states: ["it's */ due", done]}, outbox: {store: db}}
      operations:
        "add */ DROP":
          writes: {"order\\"`; DROP": {update: insert}}
          publishes: {"Added'; DROP": {to: db, via: outbox}}
      """, on: product)
    #expect(!script.contains("; DROP") && !script.contains("it's"))
    #expect(script.ranges(of: "/*").count == 1 && script.ranges(of: "*/").count == 1)
    #expect(script.contains("order____drop") && script.contains("outbox_2"))
  }

  @Test(arguments: [
    (
      "{line-items: {store: db}, Line_Items: {store: db}}", "[line-items, Line_Items]",
      "line_items"
    ),
    (
      "{posts: {store: db, key: user-id}}", "{posts: {query: list, by: [user_id, created-at]}}",
      "user_id"
    ),
  ])
  func `two names with one identifier are an error`(data: String, reads: String, identifier: String)
    throws
  {
    let design = try Self.analyze(
      "data: \(data)\noperations: {show: {reads: \(reads)}}", on: "postgresql"
    ).design()
    let error = #expect(throws: DiagnosticError.self) { try design.sql() }
    #expect(error?.diagnostics.first?.message.contains("both become '\(identifier)'") == true)
  }
}
