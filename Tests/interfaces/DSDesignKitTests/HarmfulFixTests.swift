import Analysis
import DSDesignKit
import Design
import ReportBuilder
import SystemModel
import Testing
import Verification

/// A fix that closes its finding is still rejected if it does other harm.
struct HarmfulFixTests {
  private func analyze(_ body: String) throws -> AnalysisResult {
    try Session().analyze([SourceFile(name: "spec", text: "dsdesign: 1\nsystem: Test\n\(body)\n")])
  }

  private func patches(_ result: AnalysisResult) -> [String] {
    let report = Report(result.analysis)
    return result.findings.compactMap(report.checkedFix).filter { $0.failure == nil }
      .flatMap { $0.fix.edits.map(\.text) }
  }

  @Test(arguments: [true, false])
  func `a store stays a managed service if the spec requires one`(isManagedOnly: Bool) throws {
    let result = try analyze(
      """
      constraints: {managed_only: \(isManagedOnly)}
      stores: {db: {product: rds-postgresql}}
      data: {plan: {store: db, class: configuration}}
      operations: {edit: {writes: {plan: {update: overwrite}}}}
      """)
    let edit = SpecEdit(["stores", "db", "product"], to: .text("postgresql"))
    #expect(FixChecker(result.analysis).isHarmless([edit]) != isManagedOnly)
  }

  @Test func `a product is not given a feature that it lacks`() throws {
    let result = try analyze(
      """
      requirements: {data_loss: none}
      stores: {db: {product: aurora-dsql, backups: {every: 1d}}}
      data: {cash: {store: db, class: money}}
      operations: {add: {writes: {cash: {update: increment}}}}
      """)
    #expect(result.findings.contains { $0.rule.id == "mistake-costs-more-than-allowed" })
    #expect(!patches(result).contains { $0.contains("point_in_time") })
  }

  @Test(arguments: [("1h", true), ("1m", false)])
  func `a longer lease must leave time for the deadline`(deadline: String, isOffered: Bool) throws {
    let result = try analyze(
      """
      requirements: {survive: node}
      topology: {regions: {eu: [a, b, c]}, pauses: {max: 40s}}
      services: {printer: {external: true, idempotency_keys: false}}
      stores: {db: {product: cockroachdb, replicas: [eu/a, eu/b, eu/c]}}
      data: {job: {store: db, states: [due, sent]}}
      operations:
        send:
          fires_on: loop
          call_timeout: 5s
          polls: {data: job, state: due, lease: 15s}
          steps: [{do: print, calls: printer}, {do: note, writes: {job: {from: due, to: sent}}}]
          requirements: {deadline: \(deadline)}
      """)
    #expect(result.findings.contains { $0.rule.id == "claim-shorter-than-its-work" })
    #expect(patches(result).contains { $0.contains("polls.lease") } == isOffered)
  }

  private func shop(_ operations: String) -> String {
    """
    services: {psp: {external: true, idempotency_keys: true}, mail: {external: true, idempotency_keys: false}}
    stores: {db: {product: postgresql}}
    data:
      order: {store: db, class: order, states: {open: [paid, void]}}
      stock: {store: db, class: inventory}
      payment: {store: db, class: money}
    operations:
    \(operations)
    """
  }

  @Test func `a fix does not remove the check for the duplicate that it would cause`() throws {
    let steps = """
      {do: load, reads: {order: {state: open}}}, {do: mark, guard: none, writes: {order: {to: paid}}}, \
      {do: take, writes: {stock: {update: decrement}}}, {do: tell, calls: mail}
      """
    let result = try analyze(
      shop(
        """
          pay: {steps: [{do: add, writes: {order: {update: insert}}}, {do: charge, calls: psp, idempotent: true}, \(steps)]}
          paid: {called_by: psp, steps: [\(steps)]}
        """))
    let edits = patches(result)
    #expect(!edits.contains { $0.hasSuffix("state: [open, paid]") })
    // The webhook could meet a void order, so its condition is a decision and not a patch.
    #expect(!edits.contains { $0.hasPrefix("operations.paid.steps.mark.writes.order.from") })
    #expect(try result.report().contains("requires the state `open`"))
  }

  @Test func `the record of a payment is not rolled back with a later step`() throws {
    let result = try analyze(
      shop(
        """
          cancel: {writes: {order: {from: open, to: void}}}
          paid:
            called_by: psp
            steps:
              - {do: record, writes: {payment: {update: insert}}}
              - {do: mark, writes: {order: {from: open, to: paid}}}
        """))
    #expect(result.findings.contains { $0.violation?.property == "atomicity" })
    #expect(!patches(result).contains { $0.contains("local-transaction") })
    let report = try result.report()
    #expect(report.contains("**Decide**") && !report.contains("undo the write to `payment`"))
  }

  @Test func `a retry after a conflict does not repeat a call without a key`() throws {
    let result = try analyze(
      shop(
        """
          refund:
            steps:
              - {do: load, transaction: t, guard: none, reads: payment}
              - {do: send, transaction: t, calls: psp, idempotent: false}
              - {do: save, transaction: t, guard: none, writes: payment}
        """))
    #expect(result.findings.contains { $0.violation?.property == "no-lost-update" })
    #expect(!patches(result).contains { $0.hasSuffix("serializable") || $0.hasSuffix("and-set") })
  }

  @Test func `a state test that guards other writes is not widened`() throws {
    let result = try analyze(
      shop(
        """
          place: {writes: {order: {update: insert}}}
          bill:
            retries: {attempts: 3}
            steps:
              - {do: load, transaction: t, guard: row-lock, reads: {order: {state: open}}}
              - {do: mark, transaction: t, writes: {order: {to: paid}, payment: {update: insert}}}
              - {do: tell, calls: mail}
        """))
    #expect(result.findings.contains { $0.violation?.property == "atomicity" })
    #expect(!patches(result).contains { $0.hasSuffix("state: [open, paid]") })
  }

  @Test(arguments: [("from: open, ", false), ("", true)])
  func `a conditional update keeps a callback and a request apart`(from: String, isRace: Bool)
    throws
  {
    let mark = "{do: mark, writes: {order: {\(from)to: paid}, payment: {update: insert}}}"
    let result = try analyze(
      shop(
        """
          pay: {steps: [{do: charge, calls: psp}, \(mark), {do: tell, calls: mail}]}
          paid: {called_by: psp, steps: [\(mark), {do: tell, calls: mail}]}
        """))
    #expect(result.findings.contains { $0.rule.id == "finished-from-two-sides" } == isRace)
  }

  @Test func `pollers on every instance are not replaced by one`() throws {
    let result = try analyze(
      shop(
        """
          remind:
            every: 1s
            fires_on: loop
            polls: {data: order, state: open}
            guard: none
            writes: {stock: {update: decrement}, order: {update: delete}}
        """))
    #expect(result.findings.contains { $0.violation?.property == "at-most-once" })
    #expect(!patches(result).contains { $0.contains("fires_on") })
  }

  @Test(arguments: [("", true), ("latency: {p99: 40ms}", false)])
  func `verify shows only the fixes that keep the requirements`(need: String, isOffered: Bool)
    throws
  {
    let text = """
      dsdesign: 1
      system: Test
      topology: {regions: {east: [a], west: [a]}, links: [{between: [east, west], rtt: 70ms}]}
      services: {app: {runs_in: [east, west]}}
      stores: {db: {product: postgresql, replicas: [east/a, west/a]}}
      data: {note: {store: db, class: order}}
      operations:
        save: {service: app, from: east, writes: note}
        show: {service: app, from: west, follows: save, reads: note, reads_from: nearest, requirements: {\(need)}}

      """
    let report = try Session().verify([SourceFile(name: "spec", text: text)]).report
    let violations = report.violations.filter { $0.check.property == .readYourWrites }
    #expect(report.causes(of: violations)[0].fix != nil)
    #expect((report.checkedCauses(of: violations)[0].fix != nil) == isOffered)
  }
}
