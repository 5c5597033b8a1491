import Analysis
import Knowledge
import SystemModel
import Testing

@testable import Checklist

@Suite struct StateTests {
  private func answered(_ answer: ChecklistAnswer, _ item: String, in text: String = design)
    throws -> [String: GivenAnswer]
  {
    let entry = try #require(try state(text).entries.first { $0.id == item })
    let change = AnswerChange.answer(
      item: item, answer, on: nil, AnswerBasis(entry.dependencies))
    return [item: change.applied(to: nil)]
  }

  @Test func `the spec's answer is that of the worst component`()
    throws
  {
    let shown = try state().entries.map(\.prepared.answer)
    #expect(shown == [.no, nil, .notApplicable])
    let evidence = try state().entries[0].prepared.evidence
    #expect(evidence.map(\.text.text) == ["db has no fence.", "log has tokens."])
    #expect(evidence[0].location?.start.line == 5)
  }

  @Test(arguments: [
    ("fencing: none", "fencing: token", ChecklistAnswer?.some(.yes)),
    ("fencing: token", "fencing: none", .some(.no)),
    ("fencing: token", "mode: manual", .some(.no)), ("fencing: none", "mode: manual", nil),
  ])
  func `the answer follows the facts`(old: String, new: String, wanted: ChecklistAnswer?) throws {
    let text = design.replacing(old, with: new)
    #expect(try state(text).entries[0].prepared.answer == wanted)
  }

  @Test func `an exercise targets the subject with the worst answer`() throws {
    let exercise = try #require(try state().entries[0].prepared.exercises.first)
    #expect(exercise.verify.text == "Stop db.")
    #expect(exercise.others == ["log"])
    let turned = design.replacing("none", with: "stonith").replacing("token", with: "none")
    #expect(try state(turned).entries[0].prepared.exercises.first?.verify.text == "Stop log.")
  }

  @Test func `an unspecified fact becomes a question with its path`() throws {
    let unsaid = try state().entries[1].prepared.unsaid
    #expect(unsaid.map(\.paths) == [["stores.db.shards"]])
    let silent = try state(design + "\nservices: {shop: {}}").entries[2].prepared
    #expect(silent.answer == nil)
    #expect(silent.unsaid.map(\.asks) == ["Nobody knows shop."])
  }

  @Test func `an answer survives moved lines and unrelated edits`() throws {
    let given = try answered(.yes, "leader")
    let moved =
      "# a comment\n\n" + design.replacing("\n    log", with: "\n    # of the log\n    log")
    #expect(try state(moved, answers: given).entries[0].isStale == false)
    let unrelated = design.replacing("idle: {}", with: "idle: {timeout: 2s}")
    #expect(try state(unrelated, answers: given).entries[0].isStale == false)
  }

  @Test func `an answer is stale once a fact is changed, added or removed`() throws {
    let given = try answered(.yes, "leader")
    func changes(_ old: String, _ new: String) throws -> [FactChange] {
      try state(design.replacing(old, with: new), answers: given).entries[0].changes
    }
    #expect(
      try changes("fencing: none", "fencing: token") == [
        FactChange(path: "stores.db.failover.fencing", before: "none", now: "token")
      ])
    let renamed = try changes("log:", "logs:")
    #expect(renamed.contains(FactChange(path: "stores.log", before: "present", now: nil)))
    #expect(renamed.contains(FactChange(path: "stores.logs", before: nil, now: "present")))
    let log = "log: {failover: {fencing: token}}"
    #expect(try !changes(log, "").isEmpty)
    #expect(
      try changes("{failover: {fencing: none}}", "{}").contains {
        $0.before == "none" && $0.now != "none"
      })
  }

  @Test func `an answer to another version of an item is stale only if the system changed`() throws
  {
    var given = GivenAnswer()
    given.answer = .yes
    given.basis = .facts(
      ["db", "log"].map { FactValue(path: "stores.\($0).version", value: "not stated") })
    func changes(_ text: String) throws -> [String?] {
      try state(text, answers: ["shards": given]).entries[1].changes.map(\.path)
    }
    #expect(try changes(design) == [])
    #expect(
      try changes(design.replacing("db: {", with: "db: {product: custom, version: '2', ")) == [
        "stores.db.version"
      ])
    #expect(try !changes(design + "\n  cache: {}").isEmpty)
  }

  @Test func `a large set of facts is stored as a fingerprint`() {
    let facts = (0..<500).map { FactValue(path: "p\($0)", value: "\($0)") }
    for basis in [AnswerBasis(facts), .fingerprint(AnswerBasis.fingerprint(facts))] {
      #expect(basis.changes(to: facts).isEmpty)
      #expect(
        basis.changes(to: facts.dropLast() + [FactValue(path: "p499", value: "x")]).count == 1)
    }
    #expect(
      AnswerBasis(facts)
        == .dependencies([FactValue(path: "facts", value: AnswerBasis.fingerprint(facts))]))
  }

  @Test func `an inapplicable item is not open, but can still be answered`() throws {
    let entry = try state().entries[2]
    #expect(entry.isImplicitlyNotApplicable && !entry.isOpen)
    var given = GivenAnswer()
    given.answer = .no
    let answered = try state(answers: ["never": given]).entries[2]
    #expect(!answered.isImplicitlyNotApplicable && answered.isNegative)
  }

  @Test func `each gate matches only its own condition`() throws {
    var negative = GivenAnswer()
    negative.answer = .partly
    negative.due = CalendarDate("2026-01-01")
    var contradicted = GivenAnswer()
    contradicted.answer = .yes
    let all = design.replacing("token", with: "none")
    let gated = try state(
      all, answers: ["leader": contradicted, "never": negative], today: "2026-01-02")
    func held(_ gate: ChecklistGate) -> [String] {
      gate.entries(in: gated)
    }
    #expect(held(.unanswered) == ["shards"])
    #expect(held(.negative) == ["never"])
    #expect(held(.overdue) == ["never"])
    #expect(held(.contradicted) == ["leader"])
    #expect(held(.stale) == [])
    let onTheDay = try state(answers: ["never": negative], today: "2026-01-01")
    #expect(onTheDay.entries.allSatisfy { !onTheDay.isOverdue($0) })
  }
}
