import Knowledge
import Testing

@testable import Analysis

/// Conflicts, accepted risks, and the plan.
@Suite struct ConflictResolutionTests {
  static let conflict = findingRule(
    "clash", when: "operation.is_write || true", severity: .high,
    more: """
        conflict:
          between: [operation.requirements.staleness, system.constraints]
          relaxations:
            - {to: "{operation.name} waits", favours: correctness}
            - {to: "{operation.name} continues", favours: availability}
      """)

  @Test(
    arguments: [
      ("[correctness, availability]", "pay waits", "correctness"),
      ("[availability, correctness]", "pay continues", "availability"),
      ("[cost, availability, correctness]", "pay continues", "availability"),
      // Correctness comes first unless the spec ranks it.
      ("[cost, simplicity, availability]", "pay waits", "correctness"), ("[]", "pay waits", nil),
    ] as [(String, String?, String?)])
  func `a conflict is resolved by the first priority that a relaxation favors`(
    _ priorities: String, _ way: String?, _ by: String?
  ) throws {
    let analysis = try analyze(
      "priorities: \(priorities)\noperations: {pay: {}}",
      with: minimalKnowledge(["findings/a.yaml": Self.conflict]))
    let conflict = try #require(analysis.conflicts.first)
    #expect(analysis.conflicts.count == 1)
    #expect(conflict.settled.map { conflict.relaxations[$0].text.text } == way)
    #expect(conflict.settledBy == by)
    #expect(
      conflict.requirements == ["operations.pay.requirements.staleness", "system.constraints"])
    #expect(analysis.findings[conflict.finding].rule.id == "clash")
  }

  @Test(arguments: [("false", "pay waits"), ("true", "pay continues")])
  func `the partition decision resolves a conflict regardless of its topic's ID`(
    _ isCommutative: String, _ way: String
  ) throws {
    let decision = """
      topic: cut
      decides: partition
      for: operation
      asks: What?
      options:
        cp:
          title: Wait
          summary: It waits.
          excluded: [{if: operation.commutative, why: Any order will do.}]
        ap: {title: Go on, summary: It continues.}
      """
    let rule = Self.conflict.replacing(
      "favours: correctness", with: "favours: correctness, stance: cp"
    )
    .replacing("favours: availability", with: "favours: availability, stance: ap")
    let analysis = try analyze(
      "operations: {pay: {commutative: \(isCommutative)}}",
      with: minimalKnowledge(["findings/a.yaml": rule, "approaches/a.yaml": decision]))
    let conflict = try #require(analysis.conflicts.first)
    #expect(conflict.settled.map { conflict.relaxations[$0].text.text } == way)
    #expect(conflict.settledBy == "cut")
  }

  struct Acceptance: Sendable {
    let risk: String
    var today: String?
    /// Maps each accepted finding's subject to whether the acceptance has expired.
    let accepted: [String: Bool]
  }

  @Test(arguments: [
    Acceptance(risk: "{rule: one}", accepted: ["a": false, "b": false]),
    Acceptance(risk: "{rule: one, subject: b}", accepted: ["b": false]),
    Acceptance(risk: "{rule: other, subject: b}", accepted: [:]),
    Acceptance(risk: "{rule: one, subject: c}", accepted: [:]),
    Acceptance(
      risk: "{rule: one, subject: a, until: 2025-06-30}", today: "2025-06-29",
      accepted: ["a": false]),
    Acceptance(
      risk: "{rule: one, subject: a, until: 2025-06-30}", today: "2025-06-30",
      accepted: ["a": false]),
    Acceptance(
      risk: "{rule: one, subject: a, until: 2025-06-30}", today: "2025-07-01",
      accepted: ["a": true]),
    Acceptance(risk: "{rule: one, subject: a, until: 2025-06-30}", accepted: ["a": false]),
  ])
  func `a risk is accepted for its rule and subject, until its date`(_ item: Acceptance) throws {
    let rule = findingRule("one", when: "true")
    let analysis = try analyze(
      "operations: {a: {}, b: {}}\naccepted_risks: [\(item.risk)]",
      with: minimalKnowledge(["findings/a.yaml": rule]), options: AnalysisOptions(today: item.today)
    )
    #expect(analysis.findings.count == 2, "an accepted finding is still reported")
    let accepted = analysis.findings.compactMap { finding in
      finding.accepted.map { (finding.subject.name, $0.isExpired) }
    }
    #expect(Dictionary(accepted) { $1 } == item.accepted)
  }

  @Test func `accepted findings are listed last`() throws {
    let rules = [
      findingRule("one", when: "true", severity: .medium),
      findingRule("two", when: "true", severity: .low),
    ].joined(separator: "\n")
    let analysis = try analyze(
      "operations: {a: {}, b: {}}\naccepted_risks: [{rule: one, subject: a}]",
      with: minimalKnowledge(["findings/a.yaml": rules]))
    #expect(
      analysis.findings.map { "\($0.rule.id) \($0.subject.name)" } == [
        "one b", "two a", "two b", "one a",
      ])
  }
}
