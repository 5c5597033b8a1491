import Diagnostics
import Expressions
import Knowledge
import SystemModel
import Verification
import YAMLDocument

/// Runs the examples in rule files.
///
/// - A `caught` example must trigger its rule and no other rule in the same file.
/// - An `allowed` example must not trigger its rule.
/// - A `presumed` example must trigger its rule as a finding to verify.
/// - Applying the advice to a `caught` or `presumed` example must resolve the finding. This covers
///   each `edit`, and each `record` that has values.
/// - A decision example must produce the option that it names.
package struct ExampleRunner {
  private let knowledge: KnowledgeBase
  /// Checks a design's price. If `nil`, the examples of rules about `budget` are skipped.
  package var budgetCheck: BudgetCheck?

  /// Creates a runner for a knowledge base, which must have loaded without errors.
  package init(knowledge: KnowledgeBase) { self.knowledge = knowledge }

  package struct Outcome: Sendable {
    /// The number of examples that passed.
    package var passed = 0
    package var failures: [Diagnostic] = []
  }

  /// Runs the examples in the files whose path satisfies `isWanted`.
  package func run(only isWanted: (String) -> Bool = { _ in true }) -> Outcome {
    var outcome = Outcome()
    for file in knowledge.files where isWanted(file.path) {
      let ids = Set(file.ids)
      for rule in knowledge.findings
      where ids.contains(rule.id) && (budgetCheck != nil || rule.reports != [.budget]) {
        run(rule, ids, &outcome)
        runPresumed(rule, &outcome)
      }
      for rule in knowledge.requirements where ids.contains(rule.id) { run(rule, &outcome) }
    }
    return outcome
  }

  private func run(_ rule: FindingRule, _ neighbours: Set<String>, _ outcome: inout Outcome) {
    for (node, mustRaise) in rule.examples.caught.map({ ($0, true) })
      + rule.examples.allowed.map({ ($0, false) })
    {
      guard let analysis = analyze(node, rule.examples.file!, rule.id, &outcome) else { continue }
      let raised = raised(by: analysis, testing: rule, neighbours)
      if mustRaise { checkResolutions(of: rule, in: analysis, node, &outcome) }
      if mustRaise, raised != [rule.id] {
        let others = raised.subtracting([rule.id]).sorted()
        var what = raised.contains(rule.id) ? "" : "does not trigger '\(rule.id)'"
        if !others.isEmpty {
          what +=
            (what.isEmpty ? "also " : " but ") + "triggers "
            + others.map { "'\($0)'" }.joined(separator: ", ")
        }
        fail(
          "this example for '\(rule.id)' \(what)", node, rule.examples.file!, &outcome,
          unknownFactsHint(rule, analysis))
      } else if !mustRaise, raised.contains(rule.id) {
        fail("this example must not trigger '\(rule.id)'", node, rule.examples.file!, &outcome)
      } else {
        outcome.passed += 1
      }
    }
  }

  /// Returns the IDs of the rules that an example triggers, among those in its rule file. A model
  /// checker rule counts only if it is the rule under test, because one spec often has several
  /// counterexamples.
  private func raised(by analysis: Analysis, testing rule: FindingRule, _ neighbours: Set<String>)
    -> Set<String>
  {
    let stated = analysis.findings.filter { !$0.isPresumed }.map(\.rule)
    guard rule.isSearched else {
      return Set(stated.filter { !$0.isSearched }.map(\.id)).intersection(neighbours)
    }
    let violated = analysis.verification.violations.filter { $0.basis == .stated }.map(
      \.check.property.rawValue)
    return Set(stated.flatMap { [$0.id] + $0.formerly } + violated).intersection([rule.id])
  }

  private func checkResolutions(
    of rule: FindingRule, in analysis: Analysis, _ node: YAMLNode, _ outcome: inout Outcome
  ) {
    guard let finding = analysis.findings.first(where: { $0.rule.id == rule.id }) else { return }
    let check = ResolutionCheck(
      finding: finding, analysis: analysis, example: Self.addingRequiredKeys(node))
    for problem in check.problems {
      fail("in this example for '\(rule.id)', \(problem)", node, rule.examples.file!, &outcome)
    }
  }

  private func runPresumed(_ rule: FindingRule, _ outcome: inout Outcome) {
    for node in rule.examples.presumed {
      guard let analysis = analyze(node, rule.examples.file!, rule.id, &outcome) else { continue }
      checkResolutions(of: rule, in: analysis, node, &outcome)
      if analysis.findings.contains(where: {
        ([$0.rule.id] + $0.rule.formerly).contains(rule.id) && $0.isPresumed
      }) {
        outcome.passed += 1
      } else {
        fail(
          "this example does not trigger '\(rule.id)' as a presumed finding", node,
          rule.examples.file!, &outcome,
          unknownFactsHint(rule, analysis))
      }
    }
  }

  /// Lists the unknown facts that keep a rule from triggering, as a hint for its author.
  private func unknownFactsHint(_ rule: FindingRule, _ analysis: Analysis) -> String? {
    let open = analysis.questions.filter { $0.couldReveal.contains { $0.id == rule.id } }.flatMap(
      \.facts)
    return open.isEmpty
      ? nil
      : "the rule depends on facts that are not specified: " + open.sorted().joined(separator: ", ")
  }

  private func run(_ rule: RequirementRule, _ outcome: inout Outcome) {
    for (node, mustFire) in rule.examples.caught.map({ ($0, true) })
      + rule.examples.allowed.map({ ($0, false) })
    {
      guard let analysis = analyze(node, rule.examples.file!, rule.id, &outcome) else { continue }
      let needs = analysis.operations.map(\.needs) + analysis.dataNeeds
      let fired = needs.contains { $0.because.contains { $0.rule?.id == rule.id } }
      if fired == mustFire {
        outcome.passed += 1
      } else {
        fail(
          mustFire
            ? "this example does not trigger '\(rule.id)'"
            : "this example must not trigger '\(rule.id)'",
          node, rule.examples.file!, &outcome)
      }
    }
  }

  private func analyze(
    _ node: YAMLNode, _ file: SourceFile, _ id: String, _ outcome: inout Outcome
  ) -> Analysis? {
    let (description, diagnostics) = SystemDescription.decode(
      Self.addingRequiredKeys(node), in: file)
    guard let description else {
      outcome.failures += diagnostics
      return nil
    }
    var options = AnalysisOptions()
    options.remediesPerRule = 0
    options.budgetCheck = budgetCheck
    return Analyzer(knowledge: knowledge).analyze(description, in: file, options: options)
  }

  private func fail(
    _ message: String, _ node: YAMLNode, _ file: SourceFile, _ outcome: inout Outcome,
    _ help: String? = nil
  ) {
    outcome.failures.append(
      Diagnostic(.error, message, at: SourceLocation(file: file, span: node.span), help: help))
  }

  /// Adds the required top-level keys, so that examples can omit them.
  static func addingRequiredKeys(_ node: YAMLNode) -> YAMLNode {
    guard case .mapping(var pairs) = node.content else { return node }
    func add(_ key: String, _ value: YAMLNode.Content) {
      guard node[key] == nil else { return }
      pairs.append(
        YAMLPair(
          key: YAMLNode(content: .scalar(key, .plain), span: node.span),
          value: YAMLNode(content: value, span: node.span)))
    }
    func text(_ text: String) -> YAMLNode {
      YAMLNode(content: .scalar(text, .plain), span: node.span)
    }
    add("dsdesign", .scalar("1", .plain))
    add("system", .mapping([YAMLPair(key: text("name"), value: text("example"))]))
    add(
      "operations",
      .mapping([
        YAMLPair(key: text("idle"), value: YAMLNode(content: .mapping([]), span: node.span))
      ]))
    return YAMLNode(content: .mapping(pairs), span: node.span)
  }
}
