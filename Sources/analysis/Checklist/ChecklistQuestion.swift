import Analysis
import Knowledge
import SystemModel

/// A yes-or-no question about named parts of one system. "Yes" is the safe answer. The texts are Markdown.
package struct ChecklistQuestion: Sendable {
  /// Where a question comes from, in order of precedence.
  package enum Origin: Comparable, Sendable {
    /// A finding to verify, the condition of a result, or a part of the advice.
    case report
    /// A safeguard that the spec does not mention.
    case safeguard
    case drill
    /// A saved answer to a question that the spec now answers.
    case settled
    /// A saved answer that has no question: its part or step is gone, or it is about a whole item.
    case gone
  }

  /// The spec lines that record an answer.
  package struct Declaration: Sendable {
    /// The keys, each with its value for "yes". If they have none, `example` is a typical value.
    package let keys: [SpecEdit]
    package let example: String?
    /// The value that records "no".
    package let denial: String?

    /// For an open choice, the keys that record "no".
    package let alternative: [SpecEdit]

    package init(
      keys: [SpecEdit], example: String? = nil, denial: String? = nil, alternative: [SpecEdit] = []
    ) {
      (self.keys, self.example, self.denial) = (keys, example, denial)
      self.alternative = alternative
    }
  }

  /// The key of the answer, such as `idempotent@operations.pay`. It consists of IDs from the knowledge
  /// and names from the spec, and never depends on wording.
  package let id: String
  package let origin: Origin
  package let severity: Severity
  package let title: String
  package let text: String
  /// What goes wrong if the answer is no.
  package let otherwise: String
  /// The ID of the checklist item that the question covers.
  package var item: String?
  /// The fingerprints of the findings that depend on the answer.
  package var findings: [String] = []
  package var declaration: Declaration?
  /// The game days for the question's part, or else those of its item.
  package var exercises: [PreparedExercise] = []
  /// The facts on which an answer relies.
  package var dependencies: [FactValue] = []
  /// The answer that the spec gives; `nil` if it gives none.
  package var shown: ChecklistAnswer?
  /// Whether "no" or "partly" calls for work. It does not once the spec shows that the gap is closed.
  package var canBeGap = true

  package init(
    id: String, origin: Origin, severity: Severity, title: String, text: String, otherwise: String
  ) {
    (self.id, self.origin, self.severity) = (id, origin, severity)
    (self.title, self.text, self.otherwise) = (title, text, otherwise)
  }

  /// Whether the question still arises, so that it can be answered.
  package var isAsked: Bool { origin < .settled }

  /// Whether a key of an answers file belongs to a question, and not to an item.
  package static func isID(_ key: String) -> Bool { key.contains("@") }
}
