import Analysis
import Diagnostics
import Expressions
import Knowledge
import ReportBuilder
import DataFormats

extension FuzzTarget {
  static let expression = FuzzTarget(name: "expression", share: 1500) { dice in
    let type = dice.pick(ExpressionGenerator.forms.keys.sorted())
    let text = ExpressionGenerator.make(type, &dice)
    return Input("system.stores.map(store, \(text))").mutated(oneIn: 3, &dice)
  } check: { input, _, trial in
    let query = FactTypes.query(FuzzFixtures.platform.facts, FuzzFixtures.knowledge.definitions)
    guard let program = trial.read({ Program.compile(input.text, in: query.environment) }) else {
      return
    }
    _ = trial.timed { program.evaluate(query.bindings, budget: 100_000) }
  }

  static let rules = FuzzTarget(name: "rules", share: 68) { dice in
    func condition() -> String { Tree.text(ExpressionGenerator.make("B", &dice)).flow }
    let (when, unless, choice) = (condition(), condition(), condition())
    let shown = ExpressionGenerator.make(dice.pick(["I", "D", "S", "T"]), &dice)
    return Input(
      """
      - id: made-up
        category: spof
        severity: \(dice.pick(["note", "high", "critical"]))
        for: store
        let: {shown: \(Tree.text(shown).flow)}
        when: [\(when)]
        unless: \(unless)
        title: Made up
        message: "{store.name} has {shown}."
        why: It was generated.
        instead: [{if: \(choice), say: "One {shown}."}, {say: Another.}]
        sources: []
        examples: {caught: [{stores: {db: {}}}], allowed: [{stores: {db: {}}}]}

      """
    ).mutated(oneIn: 3, &dice)
  } check: { input, dice, trial in
    let knowledge = trial.read {
      let source = KnowledgeSource(path: "findings/own.yaml", file: input.file)
      return KnowledgeBase.load([
        FuzzFixtures.files, KnowledgeFiles([source], schema: FuzzFixtures.schema),
      ])
    }
    guard let knowledge, dice.oneIn(4) else { return }
    let platform = FuzzFixtures.platform
    let analysis = Analyzer(knowledge: knowledge).analyze(
      platform.description, in: platform.facts.file)
    trial.output(
      "annotations",
      GitHubAnnotations(Report(analysis).result(triage: Triage(analysis.findings))).text())
  }
}

/// Generates well-typed expressions over a store. Evaluating them may still fail.
enum ExpressionGenerator {
  /// Grammar productions by type: bool, int, double, string, duration and list. `$B` is a
  /// placeholder for a bool expression. The first four productions of each type are terminals.
  static let forms: [String: [String]] = [
    "B": [
      "true", "false", "store.known_product", "store.backups.restore_tested", "!($B)", "($B && $B)",
      "($B || $B)", "($I < $I)", "($D >= $D)", "($S == $S)", "($T > $T)", "($I in $L)",
      "$L.all(x, $B)",
      "$L.exists(x, x > $I)", "($S).contains($S)", "($S).matches($S)", "known(store.shards)",
    ],
    "I": [
      "0", "9223372036854775807", "(-9223372036854775807 - 1)", "store.nodes", "($I + $I)",
      "($I - $I)",
      "($I * $I)", "($I / $I)", "($I % $I)", "(-($I))", "size($S)", "size($L)", "int($D)",
      "int($S)",
      "$L[$I]", "($B ? $I : $I)", "3", "(-1)",
    ],
    "D": [
      "0.0", "1e308", "(-2.5)", "1e-320", "($D * $D)", "($D / $D)", "($D - $D)", "double($I)",
      "double($S)",
      "seconds($T)",
    ],
    "S": [
      "''", "'12'", "'(a*)*é😀'", "store.name", "($S + $S)", "string($I)", "string($D)",
      "string($T)",
      "($S).lowerAscii()", "($B ? $S : $S)",
    ],
    "T": [
      "duration('0s')", "duration('-1ns')", "duration('2562047h')", "store.failover.timeout",
      "($T + $T)",
      "($T - $T)", "times($T, $D)", "duration(string($T))",
    ],
    "L": [
      "[0]", "[1, 2, 3]", "[store.nodes]", "[-1]", "[$I, $I]", "($L + $L)", "$L.map(x, x * $I)",
      "$L.filter(x, $B)",
    ],
  ]

  static func make(_ type: String, _ dice: inout FuzzRandom, depth: Int = 4) -> String {
    let all = forms[type] ?? []
    let parts = dice.pick(depth == 0 ? Array(all.prefix(4)) : all).split(
      separator: "$", omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(String(parts[0])) { text, part in
      text + make(String(part.prefix(1)), &dice, depth: depth - 1) + part.dropFirst()
    }
  }
}
