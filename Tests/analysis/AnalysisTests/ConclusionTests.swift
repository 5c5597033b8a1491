import Knowledge
import Testing

@testable import Analysis

/// Conclusions from facts that are specified, assumed, computed or unknown.
@Suite struct ConclusionTests {
  static let immediate = "operation.retries.backoff == 'none'"

  struct Outcome: Sendable {
    let condition: String
    let operation: String
    let finds: Bool
    let asks: Bool
  }

  static let outcomes: [Outcome] = [
    Outcome(
      condition: immediate, operation: "{retries: {backoff: none}}", finds: true, asks: false),
    Outcome(
      condition: immediate, operation: "{retries: {backoff: constant}}", finds: false, asks: false),
    Outcome(condition: immediate, operation: "{}", finds: false, asks: true),
    Outcome(condition: immediate, operation: "{retries: {attempts: 3}}", finds: false, asks: true),
    // If the other operand decides the condition, the unknown fact raises no question.
    Outcome(
      condition: "operation.is_write && \(immediate)", operation: "{}", finds: false, asks: false),
    Outcome(
      condition: "\(immediate) && operation.is_write", operation: "{}", finds: false, asks: false),
    Outcome(
      condition: "!operation.is_write || \(immediate)", operation: "{}", finds: true, asks: false),
    Outcome(
      condition: "\(immediate) || !operation.is_write", operation: "{}", finds: true, asks: false),
    Outcome(
      condition: "!operation.is_write && \(immediate)", operation: "{}", finds: false, asks: true),
    // Omitted lists are empty.
    Outcome(condition: "size(operation.steps) == 0", operation: "{}", finds: true, asks: false),
  ]

  @Test(arguments: outcomes)
  func `findings need known facts, and only relevant unknown facts raise questions`(
    _ outcome: Outcome
  ) throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule("rule", when: outcome.condition)
    ])
    let analysis = try analyze("operations: {pay: \(outcome.operation)}", with: knowledge)
    #expect(analysis.findings.map(\.rule.id) == (outcome.finds ? ["rule"] : []))
    #expect(analysis.questions.isEmpty == !outcome.asks)
    for question in analysis.questions {
      #expect(question.facts.allSatisfy { $0.hasPrefix("operations.pay.retries") })
      #expect(question.couldReveal.map(\.id) == ["rule"])
    }
  }

  @Test func `a transaction's reads get the ordering guarantee of its writes`() throws {
    let rule = findingRule(
      "weak", when: "!implies_all(operation.provided, 'strict-serializable')")
    let analysis = try analyze(
      """
      stores:
        ledger:
          product: custom
          guarantees: {reads: consistent-prefix, writes: strict-serializable, isolation: serializable}
      data: {balance: {store: ledger}}
      operations: {pay: {reads: [balance], writes: [balance]}, show: {reads: [balance]}}
      """, with: minimalKnowledge(["findings/a.yaml": rule]))
    #expect(analysis.findings.map(\.subject.name) == ["show"])
  }

  @Test func `a rule that exceeds the match limit gets a warning at its subject`() throws {
    let rule = findingRule("rule", when: "operation.name.matches('^(a+)+$')")
    let name = String(repeating: "a", count: 40) + "b"
    let analysis = try analyze(
      "operations:\n  aa: {}\n  \(name): {}", with: minimalKnowledge(["findings/a.yaml": rule]))
    #expect(analysis.findings.map(\.subject.name) == ["aa"])
    #expect(analysis.skippedRuleWarnings.map { $0.location?.start.line } == [3])
  }

  @Test func `subjects that omit the same fact share one question`() throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule("rule", when: "operation.idempotent"),
      "questions.yaml": "operation.idempotent: \"May {operation.name} be repeated?\"",
    ])
    let analysis = try analyze(
      "operations: {a: {}, b: {idempotent: false}, c: {}}", with: knowledge)
    #expect(analysis.questions.map(\.asks) == ["May a be repeated? Also answer for 1 more."])
    #expect(
      analysis.questions.map(\.facts) == [["operations.a.idempotent", "operations.c.idempotent"]])
  }

  @Test(
    arguments: [
      // A fact that only affects notes or low-severity findings raises no question.
      ("operation.idempotent", Severity.low, false), ("operation.idempotent", .medium, true),
      // No answer makes the condition true.
      ("operation.rate < 0.0", .high, false), ("operation.rate > 50.0", .high, true),
      ("operation.idempotent && !operation.is_write && operation.is_write", .high, false),
    ])
  func `a question is asked only if an answer can trigger a finding above low severity`(
    condition: String, severity: Severity, isAsked: Bool
  ) throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule("rule", when: condition, severity: severity)
    ])
    let analysis = try analyze("operations: {a: {}}", with: knowledge)
    #expect(analysis.questions.isEmpty == !isAsked)
  }

  @Test func `a question lists the effect of each answer`() throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule(
        "late", for: .coordination, when: "coordination.fencing == 'none'", severity: .high),
      "questions.yaml":
        "coordination.fencing: \"Is a stale holder of {coordination.name} stopped?\"",
    ])
    let analysis = try analyze(
      "stores: {db: {}}\ncoordination: {job: {store: db}}", with: knowledge)
    let question = try #require(analysis.questions.first)
    #expect(question.asks == "Is a stale holder of job stopped?")
    #expect(question.answers.map(\.values) == [["none"], ["token"]])
    #expect(question.answers.map { $0.reveals.map(\.id) } == [["late"], []])
  }

  @Test func `a question about a computed fact names the field that determines it`() throws {
    let rule = findingRule("late", for: .store, when: "store.automatic_failover", severity: .high)
    let words =
      "store.automatic_failover: {field: store.failover.mode, ask: \"Who replaces {store.name}?\"}"
    let description = "stores: {db: {product: custom, guarantees: {replication: async}}}"
    let asked = try analyze(
      description, with: minimalKnowledge(["findings/a.yaml": rule, "questions.yaml": words]))
    #expect(asked.questions.map(\.asks) == ["Who replaces db?"])
    #expect(asked.questions.map(\.facts) == [["stores.db.failover.mode"]])
  }

  @Test func `an answer is tested on all subjects that omit the fact`() throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule(
        "loss", for: .store, when: "store.operations.exists(o, o.requirements.survive == 'region')",
        severity: .high)
    ])
    let analysis = try analyze(
      "stores: {db: {}}\ndata: {x: {store: db}}\noperations: {a: {reads: [x]}, b: {reads: [x]}}",
      with: knowledge)
    let question = try #require(analysis.questions.first)
    #expect(question.answers.map { $0.reveals.map(\.id) } == [["loss"], []])
    #expect(question.answers.allSatisfy { $0.leavesOpen.isEmpty })
  }

  @Test func `a nested fact uses its own question text`() throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule(
        "loss", when: "operation.requirements.survive == 'region'", severity: .high),
      "questions.yaml":
        "operation.requirements.survive: \"What must {operation.name} survive?\"",
    ])
    let analysis = try analyze("operations: {pay: {}}", with: knowledge)
    #expect(analysis.questions.map(\.asks) == ["What must pay survive?"])
    #expect(analysis.questions.map(\.facts) == [["operations.pay.requirements.survive"]])
  }

  static let store =
    "stores:\n  db: {replicas: [r/a, r/b]%}\ntopology: {regions: {r: {zones: [a, b]}}}"

  @Test(arguments: [("", ["stores.db.role"]), (", role: source-of-truth", [])])
  func `a default that a finding depends on is an assumption, but a specified value is not`(
    _ role: String, _ assumed: [String]
  ) throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule("rule", for: .store, when: "store.role == 'source-of-truth'")
    ])
    let text = Self.store.replacing("%", with: role)
    let analysis = try analyze(text, with: knowledge)
    #expect(analysis.findings.map(\.rule.id) == ["rule"])
    #expect(analysis.assumptions.flatMap(\.facts) == assumed)
    for assumption in analysis.assumptions {
      #expect(assumption.value == "source-of-truth")
      #expect(assumption.usedBy == ["rule"])
    }
  }

  @Test func `an unused default is not listed as an assumption`() throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule("rule", for: .store, when: "store.role == 'cache'")
    ])
    #expect(try analyze(Self.store.replacing("%", with: ""), with: knowledge).assumptions.isEmpty)
  }

  @Test func `a premise is specified at a source location, assumed or computed`() throws {
    let when = "store.role == 'source-of-truth' && store.nodes == 2 && store.shards == 4"
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule("rule", for: .store, when: when)
    ])
    let analysis = try analyze(
      Self.store.replacing("%", with: ",\n    shards: 4"), with: knowledge)
    let finding = try #require(analysis.findings.first)
    let premises = finding.derivation.premises
    #expect(premises.map(\.path) == ["stores.db.role", "stores.db.nodes", "stores.db.shards"])
    #expect(premises.map(\.valueText) == ["source-of-truth", "2", "4"])
    #expect(premises.prefix(2).map(\.origin) == [.assumed, .computed])
    guard case .stated(let span) = premises[2].origin else {
      Issue.record("expected shards to be specified, got \(premises[2].origin)")
      return
    }
    let file = finding.location.file
    #expect(file.position(of: Int(span.start)).line == 3)
    #expect(finding.location.start.line == 3, "the first specified premise about the subject")
  }

  @Test(arguments: [
    ("{writes: [d],\n    timeout: 5s}", "points: [operation.timeout]", 2),
    ("{writes: [d],\n    timeout: 5s}", "points: [operation.rate, operation.timeout]", 2),
    ("{writes: [d],\n\n    rate: 5/s}", "points: [operation.timeout]", 1),
  ])
  func `a finding points to its first specified fact, or else to its subject`(
    _ operation: String, _ points: String, _ line: Int
  ) throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": findingRule(
        "rule", when: "size(operation.calls) == 0", more: "  \(points)")
    ])
    let analysis = try analyze(
      "operations: {pay: \(operation)}\ndata: {d: {store: s}}\nstores: {s: {}}", with: knowledge)
    #expect(analysis.findings.map(\.location.start.line) == [line])
  }

  @Test func `findings are sorted by severity, then location, then rule`() throws {
    let knowledge = try minimalKnowledge([
      "findings/a.yaml": [
        findingRule("low", when: "true", severity: .low),
        findingRule("high", when: "operation.name == 'b'", severity: .high),
        findingRule("also-low", when: "true", severity: .low),
        findingRule("note", for: .system, when: "true", severity: .note),
        findingRule("critical", when: "operation.name == 'c'", severity: .critical),
      ].joined(separator: "\n")
    ])
    let analysis = try analyze("operations:\n  a: {}\n  b: {}\n  c: {}", with: knowledge)
    #expect(
      analysis.findings.map { "\($0.rule.id) \($0.subject.name)" } == [
        "critical c", "high b", "low a", "also-low a", "low b", "also-low b", "low c",
        "also-low c", "note example",
      ])
  }
}
