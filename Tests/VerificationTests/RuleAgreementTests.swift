import Diagnostics
import Knowledge
import SystemModel
import Testing
import Verification
import YAMLDocument

@testable import Analysis

/// Runs the model checker on the examples of every rule that describes one of its violations.
///
/// An example to which no check applies is skipped. Most of those omit the other party: the writer
/// of a stale read, the source of a copy, the holder of a lock or the effect that is repeated.
struct RuleAgreementTests {
  /// Rules with a `caught` example in which the check holds, and why the search misses the problem.
  private static let widerThanTheModel: [String: String] = [
    "retried-without-idempotency":
      "The rule trusts `idempotent: false`, but the spec lists no effect that could be repeated.",
    "isolation-name-misleads":
      "The rule warns that a level is weaker than its name, even if no checked property needs it.",
    "guard-of-one-copy-among-writers":
      "Unless an item is a bounded set, it has one key, so certification aborts one of two writes. "
      + "Writes to different rows would both commit.",
    "state-not-shared": "No property relates a reader to a writer unless it `follows` the writer.",
    "cache-not-shared":
      "The search accepts a TTL within the default staleness. The rule does not if the spec "
      + "expects a write to be visible at once.",
    "done-again-after-a-break":
      "The rule assumes that interrupted work is run again. The model repeats a request only if "
      + "the spec names a reason, and reports the interruption under `atomicity`.",
    "retriable-step-not-idempotent":
      "In the model, a write to a store cannot time out, so the step is never retried.",
  ]

  /// Rules with an `allowed` example that the search reports, and the problem in that example.
  private static let withAnotherProblem: [String: String] = [
    "key-unknown-to-callee":
      "Without durable progress, nothing records the call, so a repeated request calls again. "
      + "A client that sends a key may repeat the request even without `retries`.",
    "invariant-needs-one-decision":
      "With `guard: none`, two requests still race within the home region.",
    "repeat-does-steps-again":
      "A durable workflow repeats a non-idempotent call if the call times out, or if the workflow "
      + "crashes before it records the result.",
    "slow-answer-repeats-the-effect":
      "`on_timeout: reconcile` covers a slow callee. Without durable progress, it does not cover "
      + "a client that repeats the whole request.",
    "snapshot-lets-write-skew":
      "The store provides only snapshot isolation, so `guard: serializable` has no effect.",
  ]

  /// For each rule, the properties whose violations it describes.
  private static let properties: [String: Set<String>] = knowledge.findings.reduce(into: [:]) {
    properties, property in
    for rule in property.searchKinds.flatMap(\.describedBy) {
      properties[rule, default: []].insert(property.id)
    }
  }

  private let verifier = Verifier(knowledge: knowledge)

  @Test(arguments: properties.keys.sorted())
  func `a rule and the search agree, or the difference is explained`(id: String) throws {
    let rule = try #require(knowledge.findings.first { $0.id == id })
    let file = try #require(rule.examples.file)
    let properties = Self.properties[id] ?? []
    func checks(_ spec: SystemDescription) -> [Check] {
      verifier.verify(spec, facts: Analyzer(knowledge: knowledge).facts(of: spec, in: file))
        .checks.filter { properties.contains($0.property.rawValue) }
    }
    func specs(_ examples: [YAMLNode]) -> [SystemDescription] {
      examples.compactMap {
        SystemDescription.decode(ExampleRunner.addingRequiredKeys($0), in: file).0
      }
    }

    let passing = specs(rule.examples.caught).map(checks).count { checks in
      !checks.isEmpty && checks.allSatisfy { $0.result == .holds }
    }
    #expect((passing > 0) == (Self.widerThanTheModel[id] != nil), "\(passing) examples pass")

    let reported = specs(rule.examples.allowed).count { spec in
      checks(spec).contains { $0.violation?.basis == .stated }
        && verifier.analyze(spec, in: file).analysis.findings.contains {
          properties.contains($0.rule.id) && !$0.isPresumed
        }
    }
    #expect((reported > 0) == (Self.withAnotherProblem[id] != nil), "\(reported) are reported")
  }
}
