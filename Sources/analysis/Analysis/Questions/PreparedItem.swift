import Diagnostics
import Knowledge

/// The answer to one checklist item, prefilled from the spec and its analysis.
public struct PreparedItem: Sendable {
  public let item: ChecklistItem
  /// The answer, or `nil` if the spec does not contain enough information.
  public let answer: ChecklistAnswer?
  /// The evidence for the answer, worst first, with similar subjects grouped.
  public let evidence: [PreparedEvidence]
  /// Unspecified facts that would decide the answer.
  public let unsaid: [UnspecifiedFact]
  /// The expected answer and a way to verify it, for each kind of subject involved. Each entry
  /// refers to the subject of that kind with the worst result.
  public let exercises: [PreparedExercise]
  /// Every fact that was read to derive the answer, sorted by path. Source locations are not included.
  public let basis: [FactValue]
  /// The facts on which a team's answer relies, sorted by path. Unlike `basis`, they include products
  /// and loads, and nothing about operations that only read.
  package let dependencies: [FactValue]
  /// Whether some evidence is the provider's promise, which the team must still confirm.
  package let restsOnProvider: Bool
  let facts: FactBase

  /// Whether the item applies to no part of the system.
  public var isNotApplicable: Bool { answer == .notApplicable }
}

/// Evidence for or against a checklist item.
public struct PreparedEvidence: Sendable {
  /// The answer that this evidence supports: yes, partly or no.
  public let answer: ChecklistAnswer
  /// The explanation, rendered for the first subject.
  public let text: BoundText
  /// The subjects that the evidence applies to, in spec order.
  public let subjects: [String]
  /// The source location for the first subject, or `nil` if there is none.
  public let location: SourceLocation?
  /// The rule, if the evidence is a finding.
  public let rule: FindingRule?
  /// Whether the finding is an accepted risk.
  public let isAccepted: Bool
  /// The fingerprints of the findings, if the evidence comes from a rule.
  package let findings: [String]
}

/// A fact that the spec omits or has no field for.
public struct UnspecifiedFact: Sendable {
  /// The paths of the fields that would specify the fact. The array is empty if there is no such
  /// field.
  public let paths: [String]
  /// The question, or a note about the missing information, rendered for the first subject. The
  /// value is `nil` if the knowledge base has no text for the fact.
  public let words: BoundText?
  /// A description of the fact, used when `words` is `nil`.
  public let meaning: String
  public let subjects: [String]

  /// The question as plain text. It is taken from `words` if that is set, and otherwise from
  /// `meaning`.
  public var asks: String { words?.text ?? meaning }
}

/// The expected answer for one subject and how to verify it.
public struct PreparedExercise: Sendable {
  /// The subject that the texts refer to.
  public let subject: Subject
  /// The other affected subjects of the same kind.
  public let others: [String]
  public let expects: BoundText
  public let verify: BoundText
}

/// A fact and its value, in a form that does not depend on line numbers.
public struct FactValue: Hashable, Sendable {
  /// The path of the fact, such as `stores.orders-db.failover.fencing`.
  public let path: String
  /// The value, formatted by `ValueText.plain`.
  public let value: String

  public init(path: String, value: String) {
    self.path = path
    self.value = value
  }
}
