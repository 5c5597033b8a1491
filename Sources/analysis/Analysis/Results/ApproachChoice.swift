import Expressions
import Knowledge

/// How one subject answers the question of an approach topic.
package struct ApproachChoice: Sendable {
  package let topic: ApproachTopic
  package let subject: Subject
  /// The option that the spec describes; `nil` if it describes none.
  package let current: ApproachOption?
  private let bindings: [Value]

  /// Returns `nil` unless the topic is known to apply to the subject.
  package init?(_ topic: ApproachTopic, for subject: Subject, in facts: FactBase) {
    let bindings = facts.bindings(subject)
    guard topic.when?.evaluate(bindings).isTrue ?? true else { return nil }
    (self.topic, self.subject, self.bindings) = (topic, subject, bindings)
    let id = topic.current?.evaluate(bindings)
    current = topic.options.first { id == .string($0.id) }
  }

  /// The first fact that rules out an option.
  package func objection(to option: ApproachOption) -> ApproachOption.Objection? {
    option.objections.first { $0.when.evaluate(bindings).isTrue }
  }

  package func allows(_ option: ApproachOption) -> Bool {
    !option.isFlaw && objection(to: option) == nil
  }

  /// The current option, unless something rules it out.
  package var soundOption: ApproachOption? { current.flatMap { allows($0) ? $0 : nil } }

  /// The simplest option that nothing rules out.
  package var simplest: ApproachOption? { topic.options.first(where: allows) }

  /// The fact that rules out the nearest of the simpler options from which `option` is a step up.
  package func reason(for option: ApproachOption) -> ApproachOption.Objection? {
    sequence(first: option) { harder in topic.options.first { $0.id == harder.texts.simpler } }
      .prefix(topic.options.count).dropFirst().lazy.compactMap(objection).first
  }
}

extension FactBase {
  /// Whether an operation must be CP or can be AP; `nil` if a partition does not concern it.
  func stance(of subject: Subject, _ knowledge: KnowledgeBase) -> CAPChoice? {
    guard subject.kind == .operation, let topic = knowledge.topic(deciding: .partition) else {
      return nil
    }
    return ApproachChoice(topic, for: subject, in: self)?.simplest.flatMap {
      CAPChoice(rawValue: $0.id)
    }
  }
}
