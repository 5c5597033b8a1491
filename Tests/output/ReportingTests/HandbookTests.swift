import Testing

@testable import HandbookPages
@testable import ReportBuilder

@Suite struct HandbookTests {
  private let handbook = Sample.handbook

  @Test func `every ID has a page`() {
    for id in handbook.ids {
      let page = handbook.page(id)
      #expect(page?.hasPrefix("# ") == true, "\(id)")
      #expect(page.map { $0.contains("Optional(") } == false, "\(id)")
    }
  }

  @Test(
    arguments: [
      (
        "lock-without-fencing",
        ["## Why it matters", "## Condition", "## Fix", "## Example", "## Sources", "## See also"]
      ),
      (
        "floor-needs-agreement",
        ["## Required guarantees", "## Example", "## Sources", "## See also"]
      ),
      ("transaction-pattern", ["(`saga-orchestration`)", "**Ruled out**", "**Costs.**"]),
      (
        "replication/consensus",
        ["**Ruled out**", "**Costs.**", "## Sources"]
      ),
      ("linearizable", ["**Implies**", "## Anomalies it prevents", "## Rules that require it"]),
      ("write-skew", ["**In the literature.**", "**Prevented by**"]),
      ("fencing-token", ["## Sources", "## See also"]),
      ("semantic-lock", ["# Saga countermeasures"]),
      ("postgresql", ["## Guarantees"]), ("ack-write-loss", ["## Rules"]),
      ("transactions", ["# Learn"]),
    ])
  func `each kind of page has its expected sections`(id: String, parts: [String]) throws {
    let page = try #require(handbook.page(id))
    for part in parts { #expect(page.contains(part), "\(id): \(part)") }
  }

  @Test(
    arguments: [
      ("{store.name} has {store.voters} voters.", "*The store* has *n* voters."),
      (
        "If {store.data.filter(d, d.class == 'audit-log')[0].name} is lost.",
        "If *its data* is lost."
      ),
      (
        "Over: {store.overloads.filter(b, b.kind == 'hot-key')[0].sum}.", "Over: *the calculation*."
      ),
      ("Use {{a}} in {\"b}\"}.", "Use {a} in b}."),
      ("If the {store.name} leader fails.", "If the *store* leader fails."),
      ("Start a new {store.name} node.", "Start a new *store* node."),
      (
        "A {operation.name} request locks each {data.name} item.",
        "An *operation* request locks each *item*."
      ),
      ("Ask {bft ? 'two thirds' : 'a majority'}.", "Ask a majority."),
      ("It ages{known(x.y) ? ' by ' + words(x.y) : ''}.", "It ages."),
      ("Each {operation.is_write ? 'write' : 'read'} waits.", "Each write or read waits."),
      (
        "{operation.is_write ? 'Merge it.' : 'Show its age.'} Then stop.",
        "For a write: Merge it. For a read: Show its age. Then stop."
      ),
      (
        "{names(operation.calls)} {pick(operation.calls, 'is', 'are')} slow",
        "*The services that it calls* are slow"
      ),
      (
        "all {store.n == 2 ? 'both' : string(store.n) + ' of ' + string(store.m)}", "all *n* of *m*"
      ),
    ])
  func `without a spec, a template renders its default case`(template: String, text: String) {
    #expect(HandbookText { $0 == "voters" }.words(template) == text)
  }

  @Test func `no page has a fallback placeholder`() {
    for id in handbook.ids {
      let page = handbook.page(id) ?? ""
      for hole in ["*…*", "*those concerned*", "*an unnamed value*"] {
        #expect(!page.contains(hole), "\(id): \(hole)")
      }
    }
  }

  @Test func `an unknown ID has no page`() {
    #expect(handbook.page("no-such-thing") == nil)
    #expect(handbook.page("transaction-pattern/no-such-thing") == nil)
  }
}
