import Analysis
import Design
import Expressions
import Knowledge
import SystemModel
import Testing

@testable import ReportBuilder

/// What a plan patches, what it leaves to the user, and where it ends.
struct PlanTests {
  private func report(_ body: String, system: String = "stage: production") throws -> Report {
    try Sample.report("dsdesign: 1\nsystem: {name: Example, \(system)}\n\(body)\n")
  }

  private func edits(_ report: Report) -> [String] {
    report.plan().patches.flatMap(\.fix.edits).map(\.text)
  }

  @Test func `all advice of medium or higher severity says what closes its finding`() {
    func isClosed(_ advice: TextTemplate, inherited: Bool = false) -> Bool {
      let keys = advice.annotations
      let hasEdit = keys["edit"].map { $0.cases.last { !$0.isAddition }?.when == nil } == true
      let own = keys.isEmpty ? inherited : hasEdit || keys["record"] != nil
      return advice.cases.isEmpty
        ? own : advice.cases.allSatisfy { $0.isAddition || isClosed($0.text, inherited: own) }
    }
    for rule in Sample.knowledge.findings where rule.severity >= .medium {
      let advice = rule.conflict?.options.map { $0.how ?? $0.text } ?? [rule.instead]
      #expect(advice.allSatisfy { isClosed($0) }, "\(rule.id)")
    }
    for cause in Sample.knowledge.causes {
      #expect(
        (cause.conflict?.options ?? cause.options).allSatisfy { isClosed($0.how ?? $0.text) },
        "\(cause.findings)")
    }
  }

  @Test(arguments: [false, true])
  func `a patch never records a test`(hasBackups: Bool) throws {
    let report = try report(
      """
      stores: {db: {product: postgresql, backups: \(hasBackups ? "{every: 1d, restore_tested: false}" : "none")}}
      data: {invoices: {store: db, class: money}}
      operations: {add: {writes: {invoices: {update: insert-if-absent}}}}
      """)
    #expect(!edits(report).joined().contains("restore_tested"))
    let needs = FindingPresenter(report).all().flatMap(\.needs).joined()
    #expect(
      hasBackups
        ? needs.contains("`stores.db.backups.restore_tested: true`")
        : edits(report).joined().contains("backups"))
  }

  @Test func `only the user relaxes a requirement, which is then not called met`() throws {
    let report = try report(
      """
      topology: {regions: {eu: [a, b, c], us: [a, b, c], asia: [a, b, c]}}
      stores: {db: {product: cockroachdb, replicas: [eu/a, us/a, asia/a]}}
      data: {names: {store: db, class: uniqueness, invariants: [unique]}}
      operations:
        claim: {from: [eu, us], writes: {names: {update: insert}}, guard: unique-index, requirements: {on_partition: continue}}
      """)
    #expect(edits(report).contains("operations.claim.requirements.on_partition: refuse"))
    #expect(
      PlanText(report).outcomes[["operations", "claim", "requirements", "on_partition"]]
        == "relaxed (step 1)")
    #expect(
      report.target?.analysis.requirements.stated.contains { $0.text == "on_partition: continue" }
        == true)
  }

  @Test(arguments: [false, true])
  func `a guard accepts the state that a publisher of its event has set`(setsState: Bool) throws {
    let report = try report(
      """
      stores: {db: {product: postgresql}, queue: {product: sqs}}
      data:
        loan: {store: db, class: money, states: {open: [granted, denied]}}
        bonus: {store: db, class: money}
      operations:
        deny: {writes: {loan: {from: open, to: denied}}}
        review: {reads: {loan: {state: open}}, publishes: {Granted: queue}}
        override: {writes: {loan: {from: open, to: granted}}\(setsState ? ", publishes: {Granted: {to: queue, via: outbox}}" : "")}
        book: {consumes: {Granted: {from: queue, dead_letter: true}}, guard: none, writes: {loan: {to: granted}, bonus: {update: insert-if-absent}}}
      """)
    #expect(
      edits(report).contains(
        "operations.book.writes.loan.from: \(setsState ? "[open, granted]" : "open")"))
  }

  @Test(arguments: [(2, 1, true), (40_000, 60, false)])
  func `less is recommended only if less will do`(rate: Int, engineers: Int, isSimpler: Bool) throws
  {
    let report = try report(
      """
      team: {engineers: \(engineers)}
      topology: {regions: {eu: [a, b, c]}}
      stores:
        db: {product: cassandra, replicas: [eu/a, eu/b, eu/c]}
        bus: {product: kafka, replicas: [eu/a, eu/b, eu/c]}
        index: {product: elasticsearch, role: search-index, replicas: [eu/a, eu/b, eu/c]}
      data: {notes: {store: db, class: content}, words: {store: index, class: search, derived_from: [notes]}}
      operations:
        save: {writes: [notes], publishes: {Saved: {to: bus, via: dual-write}}}
        copy: {consumes: {Saved: bus}, writes: {words: {guard: version}}, idempotent: true}
        find: {reads: {words: {query: text}}}
      """, system: "stage: production, scale: {peak_rate: \(rate)/s, data_size: 1GB}")
    #expect(report.simplerDesign?.replaced == (isSimpler ? ["db", "bus"] : nil))
    #expect(report.target?.analysis.description.stores.names == ["db", "bus", "index"])
  }

  @Test(arguments: [false, true])
  func `reads that must be current move with the writes`(hasDestination: Bool) throws {
    let report = try report(
      """
      stores: {old: {product: mysql\(hasDestination ? ", legacy: true}, new: {product: postgresql" : "")}}
      data:
        rooms: {store: old, class: content}
        \(hasDestination ? "copy: {store: new, class: content, derived_from: [rooms]}" : "")
      operations:
        change: {reads: [rooms], writes: [rooms], guard: row-lock}
        browse: {reads: [rooms], requirements: {consistency: eventual}}
        confirm: {reads: [rooms], requirements: {consistency: linearizable}}
      """, system: "stage: legacy")
    let target = try #require(report.target)
    let phases = ["`browse`", "`confirm`", "`change`"].map { name in
      target.migration.phases.firstIndex { $0.contains(name) }
    }
    #expect(phases == [2, 3, 3])
    // The data changes its owner once, together with the writes.
    let owners = ["still `old`", "now \(hasDestination ? "`new`" : "the new store")"].map { owner in
      target.migration.phases.indices.filter {
        target.migration.phases[$0].contains("source of truth is \(owner)")
      }
    }
    #expect(owners == [[0], [3]])
    #expect((target.migration.question == nil) == hasDestination)
    #expect(
      target.migration.phases.allSatisfy {
        $0.contains("You are done when") && !$0.contains("$")
      })
  }
}
