import Diagnostics
import Expressions
import Knowledge
import SystemModel
import Verification

extension FactBase: SpecFacts {
  package func record(_ kind: SubjectKind, at index: Int) -> Expressions.Record {
    all(kind)[index].record
  }

  package func facts(
    of edited: SystemDescription, in file: SourceFile, knowledge: KnowledgeBase,
    withRequirements: Bool
  ) -> any SpecFacts {
    var analyzer = Analyzer(knowledge: knowledge)
    analyzer.simulations = simulations
    return withRequirements
      ? analyzer.facts(of: edited, in: file) : analyzer.guarantees(of: edited, in: file)
  }

  package func canBuild(_ edit: SpecEdit, knowledge: KnowledgeBase) -> Bool {
    let (keys, kinds) = (
      edit.keys,
      ["operations": SubjectKind.operation, "data": .data, "coordination": .coordination]
    )
    guard keys.count > 2, let value = edit.value, let kind = kinds[keys[0]],
      let condition = knowledge.precondition(of: "\(edit.key): \(value)", on: kind),
      let subject = checkedSubject(kind, named: keys[1])
    else { return true }
    return condition.evaluate(bindings(subject)).isTrue
  }

  /// Returns the operation, data item or lock that the model checker refers to by name.
  func checkedSubject(_ kind: SubjectKind, named name: String) -> Subject? {
    let position =
      switch kind {
      case .operation: graph.description.operations.position(of: name)
      case .data: graph.description.data.position(of: name)
      case .coordination: graph.description.coordination.position(of: name)
      default: Int?.none
      }
    return position.map { all(kind)[$0] }
  }
}
