import Expressions

/// A statement about one part of a system that a team can confirm or deny. "Yes" is the safe answer.
package struct ChecklistClaim: Sendable {
  /// The claim's ID. With its subject, it is the key of the answer in an answers file.
  package let id: String
  /// The name of the problem, if it is not the title of the claim's checklist item.
  package let title: String?
  package let subject: SubjectKind
  /// The condition under which the claim is worth a question although no finding depends on it.
  package let when: Program?
  /// The claim is asked for each finding to verify that names one of these: the ID of a presumption,
  /// or the spec key that would rule out a violation.
  package let settles: [String]
  /// A question that starts with "Does" or "Do", or else the failure to test, as a noun phrase.
  package let text: TextTemplate
  package let isDrill: Bool
  /// What goes wrong if the claim is false, and how much that matters. A finding has its own.
  package let otherwise: TextTemplate
  package let severity: Severity
  /// The path of the spec key that records the answer.
  package let key: TextTemplate?
  /// The key's value for each answer.
  package let ifYes: String?
  package let ifNo: String?
  /// A typical value, if the user must supply the key's value for "yes".
  package let example: String?
}
