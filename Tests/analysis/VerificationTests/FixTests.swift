import Analysis
import Diagnostics
import Foundation
import SystemModel
import Testing
import Verification

struct FixTests {
  @Test(arguments: [
    "collaborative-editor", "iot-telemetry", "order-platform", "payments-ledger",
    "settlement-network", "social-feed",
  ])
  func `the model does not depend on estimates`(starter: String) throws {
    let path = URL(fileURLWithPath: #filePath)
      .appending(path: "../../../../templates/systems/\(starter).yaml").standardized
    let text = try String(contentsOf: path, encoding: .utf8)
    let file = SourceFile(name: "system.yaml", text: text)
    let description = try #require(SystemDescription.read(file).0)
    let facts = Analyzer(knowledge: knowledge).guarantees(of: description, in: file)
    let checks = Verifier(knowledge: knowledge).verify(description, facts: facts).checks
    func shown(_ check: Check) -> String { "\(check.id) \(Expected(check)) \(check.states)" }
    #expect(!checks.isEmpty)
    #expect(checks.map(shown) == (try verify(text).checks.map(shown)))
  }

  /// The first cause of a spec, and the spec with its fix applied.
  private func fixed(_ text: String) throws -> (cause: VerificationReport.Cause, text: String) {
    let report = try verify(text)
    let cause = try #require(report.causes(of: report.violations).first)
    let edits = try #require(cause.fix).edits
    let bytes = try #require(SpecEditor(SourceFile(name: "a", text: text)).applying(edits)).files[0]
      .bytes
    let edited = String(decoding: bytes, as: UTF8.self)
    let after = try verify(edited)
    #expect(
      try after.check(cause.violations[0].check.property, cause.violations[0].check.subject).result
        == .holds)
    #expect(Set(after.violations.map(\.key)).isSubset(of: report.violations.map(\.key)))
    return (cause, edited)
  }

  @Test(arguments: [("set", ["data.cart.conflict: merge"]), ("register", nil)])
  func `writers that must stay available are not told to coordinate`(type: String, edits: [String]?)
    throws
  {
    let report = try verify(
      spec(
        """
        topology: {regions: {us: {}, eu: {}}}
        stores: {db: {product: cassandra, replicas: [us, eu]}}
        data: {cart: {store: db, type: \(type), conflict: last-writer-wins, written_in: [us, eu]}}
        operations:
          add: {reads: cart, writes: cart, guard: none, requirements: {on_partition: continue}}
        """))
    let fix = try report.causes(of: report.check(.noLostUpdate, "cart").violations)[0].fix
    #expect(fix?.edits.map(\.text) == edits)
  }

  @Test func `a fix never needs a configuration that the product refuses`() throws {
    let (_, text) = try fixed(
      spec(
        """
        topology: {regions: {us: {}, eu: {}}}
        stores: {db: {product: dynamodb, replicas: [us, eu], settings: {global_tables: MREC}}}
        data: {page: {store: db, written_in: [us, eu]}}
        operations: {edit: {reads: page, writes: page, guard: compare-and-set}}
        """))
    #expect(!text.contains("MRSC"))
  }

  private func quorumReads(_ readerSettings: String) -> String {
    """
    topology: {regions: {eu: {zones: [a, b, c]}}}
    stores:
      db:
        product: cassandra
        replicas: [eu/a, eu/b, eu/c]
        settings: {read_consistency: ONE, write_consistency: ONE}
    data: {profile: {store: db}}
    operations:
      save: {writes: profile}
      show: {follows: save, reads: profile, settings: {\(readerSettings)}}
    """
  }

  @Test func `a write setting on a reader does not make its reads fresh`() throws {
    #expect(
      try result(.readYourWrites, "show", in: quorumReads("write_consistency: ALL")) != .holds)
    #expect(try result(.readYourWrites, "show", in: quorumReads("read_consistency: ALL")) == .holds)
    let (cause, _) = try fixed(spec(quorumReads("read_consistency: ONE")))
    #expect(cause.fix?.edits.map(\.text) == ["operations.show.settings.read_consistency: THREE"])
  }

  private let stores = """
    stores: {db: {product: postgresql}, bus: {product: kafka}}
    data: {bill: {store: db, class: money}}
    """

  @Test(arguments: [
    ("{Issued: bus}", "{Issued: {to: bus, via: outbox}}"),
    ("{Issued: {to: bus, when: after-commit}}  # why", "{Issued: {to: bus, via: outbox}}  # why"),
    ("[Issued]", "{Issued: {via: outbox}}"),
    (
      "\n      Issued:\n        when: after-commit\n        to: bus  # the bus",
      "\n      Issued:\n        to: bus  # the bus\n        via: outbox"
    ),
  ])
  func `a fix keeps the style and the comments of the spec`(before: String, after: String) throws {
    func text(_ publishes: String) -> String {
      spec("\(stores)\noperations:\n  issue:\n    publishes: \(publishes)\n    writes: bill")
    }
    #expect(try fixed(text(before)).text == text(after))
  }

  @Test func `a fix of a JSON spec is JSON`() throws {
    func text(_ more: String) -> String {
      """
      {"dsdesign": 1, "system": {"name": "t"}, "stores": {"db": {"product": "mysql"}},
       "data": {"x": {"store": "db"}}, "operations": {"o": {"reads": "x", "writes": "x"\(more)}}}
      """
    }
    #expect(try fixed(text("")).text == text(#", "guard": "row-lock""#))
  }

  @Test func `a fix that causes another violation is completed`() throws {
    let consumer = "pay: {consumes: {Due: {from: bus, ack: before-processing}}, writes: bill}"
    let fix = try fixed(spec("\(stores)\noperations: {\(consumer)}")).cause.fix
    #expect(
      fix?.edits.map(\.text) == [
        "operations.pay.consumes.Due.ack: after-processing",
        "operations.pay.idempotency_key: message-id",
      ])
  }

  @Test func `violations that one edit removes have one cause`() throws {
    let (cause, _) = try fixed(
      spec(
        """
        \(stores)
        operations:
          issue: {writes: bill, publishes: {Issued: {to: bus, when: before-commit}}}
          show: {consumes: {Issued: bus}, reads: bill}
        """))
    #expect(cause.violations.map(\.check.property) == [.readYourWrites, .atomicity])
  }

  @Test func `moving a step behind those that can fail is described, and not patched`() throws {
    func text(_ steps: [String]) -> String {
      spec(
        """
        services: {mint: {external: true}, bank: {external: true}}
        operations:
          sell:
            progress: durable
            idempotent: true
            steps:
        \(steps.joined(separator: "\n"))
        """)
    }
    let engrave = "      - do: engrave\n        calls: mint"
    let charge = "      - do: charge\n        calls: bank\n        undo: refund"
    let report = try verify(text([engrave, charge]))
    let cause = try #require(report.causes(of: report.violations).first)
    #expect(cause.fix == nil && cause.advice?.hasSuffix("after `charge`.") == true)
  }

  @Test func `no fix is offered that the products do not support`() throws {
    let report = try verify(
      spec(
        """
        services: {fax: {external: true, idempotency_keys: false}}
        operations: {send: {calls: fax, consumes: [Queued], idempotent: false}}
        """))
    let causes = report.causes(of: report.violations)
    #expect(causes.map { $0.violations[0].check.property } == [.atMostOnce])
    #expect(causes[0].fix == nil)
  }

  @Test func `a fix breaks no check that held`() throws {
    let text = spec(
      """
      stores: {db: {product: postgresql}, files: {product: s3}, jobs: {product: sqs}}
      data: {note: {store: files}, task: {store: db, states: [open, busy, done], transient: busy}}
      operations:
        work:
          consumes: {Run: jobs}
          guard: none
          steps:
            - {do: start, reads: {task: {state: [open, busy]}}, writes: {task: {to: busy}}}
            - {do: end, writes: {task: {to: done}}}
            - {do: note, writes: note}
      """)
    let report = try verify(text)
    let fix = try #require(
      report.causes(of: report.check(.legalTransition, "task").violations).first?.fix)
    let edited = try #require(SpecEditor(SourceFile(name: "a", text: text)).applying(fix.edits))
    let after = try verify(String(decoding: edited.files[0].bytes, as: UTF8.self))
    #expect(try after.check(.noStuckState, "task").result == .holds)
  }

  @Test func `the only upsert is not replaced with an update`() throws {
    let report = try verify(
      spec(
        """
        stores: {db: {product: postgresql}}
        data: {cart: {store: db}}
        operations:
          add: {reads: cart, writes: {cart: {update: upsert, fields: all}}, guard: none}
          clear: {writes: {cart: {update: delete}}}
        """))
    let causes = try report.causes(of: report.check(.noResurrection, "cart").violations)
    #expect(causes.count == 1 && causes[0].fix == nil)
  }

  @Test(arguments: [("mongodb", "unique-index"), ("dynamodb", "compare-and-set")])
  func `a duplicate insert gets a unique index if the store has one`(product: String, kind: String)
    throws
  {
    let (cause, _) = try fixed(
      spec(
        """
        stores: {db: {product: \(product)}}
        data: {handle: {store: db, class: uniqueness, invariants: unique}}
        operations: {claim: {reads: handle, writes: handle, guard: none}}
        """))
    #expect(cause.fix?.edits.map(\.text) == ["operations.claim.guard: \(kind)"])
  }
}
