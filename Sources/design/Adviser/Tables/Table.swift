import Expressions
import Knowledge
import SystemModel

/// One of the eight failures of the checklist.
package enum ChecklistFailure: String, CaseIterable, Sendable {
  case partition, leader
  case lostMessage = "lost-message"
  case duplicate
  case slowNode = "slow-node"
  case clockDrift = "clock-drift"
  case newNode = "new-node"
  case restart

  /// The ID of its item in the checklist.
  package var item: String {
    switch self {
    case .partition: "network-splits"
    case .leader: "leader-fails"
    case .lostMessage: "message-lost"
    case .duplicate: "message-duplicated"
    case .slowNode: "node-slow"
    case .clockDrift: "clocks-drift"
    case .newNode: "node-joins"
    case .restart: "all-restart"
    }
  }
}

/// The kinds of text that an option can have.
package enum Paragraph: String, CaseIterable, Sendable {
  /// The option's name, in the table of decisions and as the mechanism of a requirement.
  case answer
  /// The deciding fact, in place of the one that ruled out the previous option.
  case because
  case lead, context, assumption
  /// The response to a term in the user's `problem`.
  case reply
  case why, step, conflict, cost
  /// What the option does not cover.
  case gap
  case test
  /// Work that the adviser leaves to the user.
  case leaves
}

/// The options for one type of subject, the simplest first.
///
/// A note is a table with one option. It is no choice, and applies wherever its condition holds.
package struct Table: Sendable {
  package let id: String
  /// What the report calls a table that answers none of the eight questions.
  package let title: String
  /// Whether it comes from the user's own files.
  package let isCustom: Bool
  let subject: SubjectType
  package let question: DesignTopic?
  package let isNote: Bool
  /// Which subjects get a decision; `nil` for all.
  let condition: Program?
  /// The traits that a decision carries as its figures and timers.
  let figures: [String]
  package let options: [Option]

  /// Its ID in `explain` and in decision records. The prefix sets a built-in table apart from the topic
  /// of that name, which describes a built system.
  package var publicID: String { isCustom ? id : "advice-\(id)" }

  /// What a text calls the subject if there is no spec.
  package var subjectPhrase: String {
    switch subject {
    case .item, .group: "the data"
    case .write, .call: "the operation"
    default: "the \(subject.rawValue)"
    }
  }
}

package struct Option: Sendable {
  /// A fact that rules the option out.
  package struct Objection: Sendable {
    package let condition: Program
    package let fact: TextTemplate
  }

  /// An unknown fact that could change the decision.
  package struct Fork: Sendable {
    let condition: Program
    /// The spec key that settles it.
    package let key: String
    package let text: TextTemplate
    /// What the report says if it does not print the fork.
    package let assumption: TextTemplate
    /// The checklist's question, to which "yes" keeps the option, and the edits that record each answer.
    package let question: TextTemplate
    let yes: [Edit]
    let no: [Edit]
  }

  /// The fault that tells the option from its rival, or the reason that none can.
  package struct Benchmark: Sendable {
    package let condition: Program?
    package var fault: BenchmarkFault?
    /// The rival, the row that stands for the option, and any further rows.
    var rows: [BenchmarkOption] = []
    /// The figures that differ from those of the subject's `setup`.
    var figures: [BenchmarkFigure: Program] = [:]
    package var reason: String?
  }

  /// A requirement or a rule that the option affects, if the condition holds.
  struct Effect<Target: Sendable>: Sendable {
    let target: Target
    let condition: Program?
  }

  package let id: String
  /// Which subjects the option is meant for; `nil` for all.
  package let condition: Program?
  /// What a record calls the option if it is rejected.
  package let title: String
  package let objections: [Objection]
  /// What the option needs from the store of the subject's items, and what it provides to an item.
  let needs: [String]
  let provides: [String]
  let implements: [Effect<RequirementKind>]
  let givesUp: [Effect<RequirementKind>]
  /// The operations that give up those requirements, in place of all the subject's.
  let affected: Program?
  /// How much the decision matters to a reader, from 0 to 100.
  package let rank: Int
  package let paragraphs: [Paragraph: TextTemplate]
  package let failures: [ChecklistFailure: TextTemplate]
  let fork: Fork?
  /// The first of these whose condition holds measures it.
  package let benchmarks: [Benchmark]
  let edits: [Edit]
  /// The rules that report what the option's text says that it gives up or does not cover.
  let admitted: [Effect<String>]
  package let sources: [Source]
}

/// One step of the adviser. Each can read what the earlier ones have computed.
enum Stage: Sendable {
  case trait(SubjectType, name: String, Program)
  /// Sets a trait to the terms that occur in the user's `problem` and `summary`, or in a name.
  case terms(SubjectType, name: String, [(term: String, pattern: Pattern)])
  case groups(scheme: Program, tier: Program)
  case table(Table)
  /// The figures on which the benchmarks of a type of subject run.
  case setup(SubjectType, [BenchmarkFigure: Program])
}
