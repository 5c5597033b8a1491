import Analysis
import Knowledge
import SystemModel

/// The decisions that a spec with stores has made on consistency, replication, transactions, clocks and
/// failure detection.
package struct Approach: Sendable {
  /// An option of a topic, and the subjects that use it.
  package struct Decision: Sendable {
    package let aspect: DesignTopic
    package let topic: ApproachTopic
    package let option: ApproachOption
    package let subjects: [String]
    /// The option's name within a sentence; `nil` if a headline should not name it.
    package let phrase: String?
    package let summary: BoundText
    /// The fact that rules out the simpler option, and then the requirements that it meets.
    package let reasons: [Reason]
    /// The option's configuration for the spec's topology, as sentences.
    package let parameters: [String]
    package let alternative: String?
    /// The acceptance test for the decision's implementation, as a clause.
    package let test: String?
    package let costs: [BoundText]
    /// The conditions under which to reconsider the decision.
    package let revisit: [BoundText]
    /// What a simpler option would break, for each subject.
    package let avoided: [(subject: String, harm: AvoidedHarm)]
  }

  package enum Reason: Sendable {
    case argument(BoundText)
    case requirement(RequirementKind, text: String)
  }

  /// The decisions, most significant first.
  package let decisions: [Decision]
  package let operations: [OperationBehavior]

  package func decisions(on aspect: DesignTopic) -> [Decision] {
    decisions.filter { $0.aspect == aspect }
  }
}
