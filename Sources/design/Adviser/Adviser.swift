import Knowledge
import Analysis
import Diagnostics
import Expressions
import SystemModel

/// Answers the eight questions for a spec: it lowers the graph to traits, and runs the tables in order.
///
/// In each table, the first option that nothing rules out wins. There are no weights and no search.
package struct Adviser {
  /// The value of a table's trait for a subject that the table does not cover.
  static let undecided = "none"

  private let subjects: Subjects
  private var decisions: [Decision] = []
  private var setups: [SubjectType: [BenchmarkFigure: Program]] = [:]

  /// - Throws: If an expression of the tables has no value for this spec.
  package static func advise(_ facts: FactBase, by tables: Tables) throws(DiagnosticError)
    -> SystemAdvice
  {
    var adviser = Adviser(subjects: Subjects(facts, types: tables.types))
    for stage in tables.stages { try adviser.run(stage) }
    return SystemAdvice(
      decisions: adviser.decisions, subjects: adviser.subjects, setups: adviser.setups)
  }

  private mutating func run(_ stage: Stage) throws(DiagnosticError) {
    switch stage {
    case .trait(let type, let name, let program):
      for subject in subjects.all(type) { subject[name] = try value(program, of: subject) }
    case .terms(let type, let name, let terms):
      let info = subjects.graph.description.system.value
      let prose = [info.problem, info.summary].compactMap { $0?.value }.joined(separator: " ")
      for subject in subjects.all(type) {
        let text = type == .system ? prose : subject.path
        let found = terms.filter { (try? $0.pattern.matches(text)) == true }
        subject[name] = .strings(found.map(\.term))
      }
    case .groups(let scheme, let tier):
      var (schemes, tiers): ([String], [Double]) = ([], [])
      for item in subjects.all(.item) {
        if case .string(let word) = try value(scheme, of: item) { schemes.append(word) }
        if case .double(let number) = try value(tier, of: item) { tiers.append(number) }
      }
      subjects.add(Group.all(in: subjects, schemes: schemes, tiers: tiers))
    case .setup(let type, let figures): setups[type, default: [:]].merge(figures) { $1 }
    case .table(let table):
      for subject in subjects.all(table.subject) {
        let decision = try holds(table.condition, subject) ? decide(table, subject) : nil
        if !table.isNote { subject[table.id] = .string(decision?.option ?? Self.undecided) }
        guard let decision else { continue }
        subject["provided"] = .strings(subject.words("provided") + decision.choice.provides)
        decisions.append(decision)
      }
    }
  }

  private func decide(_ table: Table, _ subject: Traits) throws(DiagnosticError) -> Decision? {
    var objections: [(option: String, fact: TextTemplate)] = []
    options: for option in table.options {
      guard isProvided(option.needs, to: subject), try holds(option.condition, subject) else {
        continue
      }
      for objection in option.objections where try holds(objection.condition, subject) {
        objections.append((option.id, objection.fact))
        continue options
      }
      var affected = subject["operations"] ?? .list([])
      if let program = option.affected { affected = try value(program, of: subject) }
      let isForked = try holds(option.fork?.condition, subject)
      return Decision(
        table: table, choice: option, traits: subject, objections: objections,
        fork: isForked ? option.fork : nil,
        implements: try targets(of: option.implements, subject),
        givesUp: try targets(of: option.givesUp, subject),
        admittedRules: try targets(of: option.admitted, subject),
        affected: affected.subjects.map(\.path))
    }
    return nil
  }

  /// Whether one of the items that the subject commits to provides all that an option needs.
  private func isProvided(_ needs: [String], to subject: Traits) -> Bool {
    needs.isEmpty
      || subject.subjects(subject.type.name == SubjectType.operation.rawValue ? "writes" : "items")
        .contains { needs.allSatisfy($0.words("provided").contains) }
  }

  private func targets<Target>(of effects: [Option.Effect<Target>], _ subject: Traits)
    throws(DiagnosticError) -> [Target]
  {
    var targets: [Target] = []
    for effect in effects where try holds(effect.condition, subject) {
      targets.append(effect.target)
    }
    return targets
  }

  private func holds(_ condition: Program?, _ subject: Traits) throws(DiagnosticError) -> Bool {
    guard let condition else { return true }
    return try value(condition, of: subject).isTrue
  }

  private func value(_ program: Program, of subject: Traits) throws(DiagnosticError) -> Value {
    let value = program.evaluate([.string(""), .record(subjects.system), .record(subject)])
    if value.isKnown { return value }
    let error =
      value.evaluationError
      ?? EvaluationError(.noSuchField, "`\(program.source)` reads a trait before its definition")
    throw DiagnosticError([program.diagnostic(for: error)])
  }
}
