import Diagnostics
import Expressions
import YAMLDocument

/// A checklist question about failure handling, which a team answers once for the whole system.
///
/// An answer is also inferred from the spec for each subject, such as a store or an operation, and
/// the worst of those answers is used.
public final class ChecklistItem: Sendable {
  /// The item's ID, which is also its key in answers files.
  public let id: String
  public let title: String
  /// The question.
  public let asks: String
  /// The IDs of the rules whose findings contradict a "yes" answer to the question.
  public let rules: [String]
  /// The categories in which a finding of any rule contradicts a positive answer.
  package let categories: [String]
  /// The parts of the system that the question is about.
  public let looksAt: [ChecklistCheck]
  /// The explanation of why the question does not apply, used if no subject matches.
  public let otherwise: String
  public let sources: [Source]
  /// Example specs with their expected answers.
  public let examples: [ChecklistExample]
  public let location: SourceLocation
  /// The questions about named parts, in order of preference.
  package let claims: [ChecklistClaim]
  /// Whether every walk through the checklist covers this failure.
  package let isAlwaysCovered: Bool
  /// Whether a much higher load makes an answer stale.
  package let dependsOnLoad: Bool

  init(
    id: String, title: String, asks: String, rules: [String], categories: [String],
    looksAt: [ChecklistCheck], otherwise: String, sources: [Source], examples: [ChecklistExample],
    location: SourceLocation, claims: [ChecklistClaim], isAlwaysCovered: Bool, dependsOnLoad: Bool
  ) {
    self.id = id
    self.title = title
    self.asks = asks
    self.rules = rules
    self.categories = categories
    self.looksAt = looksAt
    self.otherwise = otherwise
    self.sources = sources
    self.examples = examples
    self.location = location
    (self.claims, self.isAlwaysCovered, self.dependsOnLoad) = (
      claims, isAlwaysCovered, dependsOnLoad
    )
  }

  /// Whether a finding of this rule contradicts a positive answer.
  package func isContradicted(by rule: FindingRule) -> Bool {
    categories.contains(rule.category) || rules.contains(rule.id)
  }
}

/// An answer given by a team or inferred from a spec.
public enum ChecklistAnswer: String, Sendable, CaseIterable {
  case yes, partly, no
  case notApplicable = "not applicable"
}

/// How a checklist item applies to one kind of subject: what the spec shows, what is expected, and
/// how to verify it.
public struct ChecklistCheck: Sendable {
  public let subject: SubjectKind
  /// The condition that selects the subjects, or `nil` to select all subjects.
  public let when: Program?
  /// The possible answers. The first entry whose condition holds is used.
  public let answers: [ChecklistEvidence]
  /// The answer that replaces one of `answers` if the provider handles the failure. Its facts are not
  /// recorded, so that it does not change the fingerprint of a saved answer.
  package let byProvider: ChecklistEvidence?
  /// The part of the question that no spec field can answer; `nil` if the fields are sufficient.
  public let open: TextTemplate?
  /// The expected answer for the subject.
  public let expects: TextTemplate
  /// A drill, in production or a copy of it, that verifies the answer.
  public let verify: TextTemplate
}

/// An answer that follows from a condition on a subject's facts.
public struct ChecklistEvidence: Sendable {
  /// The answer, which is never `notApplicable`.
  public let answer: ChecklistAnswer
  public let when: Program
  /// An explanation of the evidence in the spec.
  public let says: TextTemplate
  /// The facts whose source locations are reported, such as `store.failover.fencing`.
  public let points: [String]
}

/// An example spec with its expected answer.
public struct ChecklistExample: Sendable {
  public let system: YAMLNode
  /// The file that contains the example.
  public let file: SourceFile
  /// The expected answer, or `nil` if the spec does not determine one.
  public let answer: ChecklistAnswer?
}
