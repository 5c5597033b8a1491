import Knowledge
import Expressions
import SystemModel

/// The answer to one question about one subject. It has no text.
package struct Decision: Sendable {
  package let table: Table
  package let choice: Option
  let traits: Traits
  /// The simpler options that were meant for the subject, each with the fact that ruled it out.
  package let objections: [(option: String, fact: TextTemplate)]
  /// The fork, if an unknown fact could change the decision.
  package let fork: Option.Fork?
  package let implements: [RequirementKind]
  package let givesUp: [RequirementKind]
  /// The rules that report what its text says that it gives up or does not cover.
  let admittedRules: [String]
  /// The operations that give up the requirements in `givesUp`.
  package let affected: [String]

  /// The table and the subject, such as `transaction@checkout` or `outcome@checkout/payments`.
  package var id: String {
    let operation = [.write, .call].contains(table.subject) ? operations[0] + "/" : ""
    return "\(table.id)@\(operation)\(table.subject == .system ? "system" : traits.path)"
  }

  package var topic: String { table.id }
  package var question: DesignTopic? { table.question }
  package var option: String { choice.id }
  package var ruledOut: [String] { objections.map(\.option) }
  /// The spec key that would settle the fork, if there is one.
  package var openKey: String? { fork?.key }
  package var isConflict: Bool { choice.paragraphs[.conflict] != nil }
  /// The operations and the items that the decision covers.
  package var operations: [String] { traits.subjects("operations").map(\.path) }
  package var items: [String] { traits.subjects("items").map(\.path) }

  /// The decision's counts, rates per second and timers in seconds, by name.
  package var figures: [String: Double] {
    Dictionary(uniqueKeysWithValues: table.figures.map { ($0, traits.number($0)) })
  }

  package var isAboutSystem: Bool { table.subject == .system }
  /// The names of what the report calls the subject.
  package var subjects: [String] { isAboutSystem ? ["system"] : label.map(\.path) }

  /// What the report calls the subject.
  var label: [Traits] {
    switch table.subject {
    case .write, .call: traits.subjects("operations")
    case .group: traits.subjects("items")
    default: [traits]
    }
  }
}

/// What the adviser has decided about one spec.
package struct SystemAdvice: Sendable {
  package let decisions: [Decision]
  let subjects: Subjects
  let setups: [SubjectType: [BenchmarkFigure: Program]]

  /// The result of each stated requirement.
  package var requirements: [RequirementCoverage] { RequirementCoverage.all(in: self) }

  /// The stated keys that no trait is lowered from, such as `services.api.pools`.
  package var unaddressedKeys: [[String]] { StatedKeys.unaddressed(in: subjects.graph.description) }

  /// Renders one of a decision's texts as Markdown.
  package func text(_ template: TextTemplate, of decision: Decision, naming subject: String = "")
    -> String
  {
    template.render(bindings(of: decision, naming: subject), format: TableFunctions.text)
  }

  /// The benchmark of a decision against its rival; `nil` if it has none.
  package func benchmark(of decision: Decision) -> BenchmarkRequest? {
    let bindings = bindings(of: decision)
    let chosen = decision.choice.benchmarks.first {
      $0.condition?.evaluate(bindings).isTrue ?? true
    }
    guard let chosen, let fault = chosen.fault else { return nil }
    let programs = [setups[.system], setups[decision.table.subject], chosen.figures].compactMap(
      \.self
    )
    .reduce([:]) { $0.merging($1) { $1 } }
    let figures = programs.compactMapValues { program -> Double? in
      if case .double(let number) = program.evaluate(bindings) { number } else { nil }
    }
    return BenchmarkRequest(
      fault, options: chosen.rows, figures: figures, decision: decision.id,
      subjects: decision.isAboutSystem ? [] : decision.subjects)
  }

  func bindings(of decision: Decision, naming subject: String = "") -> [Value] {
    [.string(subject), .record(subjects.system), .record(decision.traits)]
  }
}
