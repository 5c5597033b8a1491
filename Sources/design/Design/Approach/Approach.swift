import Analysis
import Knowledge
import SystemModel

/// An alias for the analysis's `Decision`, which `Approach.Decision` shadows.
typealias AnalyzedDecision = Decision

/// The decisions of a design on consistency, replication, transactions, clocks and failure detection,
/// without any product.
///
/// The topics of the knowledge base make the decisions. This value reads them from the analysis of a
/// complete spec, so it describes a proposal and an existing system alike.
package struct Approach: Sendable {
  /// An option of a topic, and the subjects that use it.
  package struct Decision: Sendable {
    package let aspect: DesignTopic
    package let topic: DecisionTopic
    package let option: DecisionOption
    package let subjects: [String]
    /// The option's name within a sentence; `nil` if a headline should not name it.
    package let phrase: String?
    /// Whether the pattern is only outlined: the spec lacks its steps, so it is not checked.
    package let isToImplement: Bool
    package let summary: BoundText
    /// The reasons for the option, strongest first.
    package var reasons: [Reason]
    /// The option's configuration for the spec's topology, as sentences.
    package let parameters: [String]
    package let alternative: String?
    package let steps: [String]
    /// The acceptance test for the decision's implementation, as a clause.
    package let test: String?
    package let costs: [BoundText]
    /// The conditions under which to reconsider the decision.
    package let revisit: [BoundText]
    /// Why a simpler option would not do; empty for a default.
    package let facts: [DecidingFact]
    /// For each line that has a detail, the part that the default report prints.
    package let abridged: [String: String]
  }

  package enum Reason: Sendable {
    /// An argument of the topic that holds for the subject.
    case argument(BoundText)
    /// A stated requirement that the option meets.
    case requirement(RequirementKind, text: String)
    /// The option is the simplest that meets the requirements.
    case simplest
  }

  /// The decisions, most significant first.
  package let decisions: [Decision]
  package let operations: [OperationBehavior]
  /// What rules out simpler options, here and in a proposal's patterns, worst consequence first.
  package let facts: [DecidingFact]

  package func decisions(on aspect: DesignTopic) -> [Decision] {
    decisions.filter { $0.aspect == aspect }
  }
}
