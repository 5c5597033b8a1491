/// The advice for a system that has no architecture yet, by section of the report.
package struct ReportedAdvice: Sendable {
  /// What one of the checklist's eight failures does to the advised design.
  package struct Failure: Sendable {
    /// The ID of its item in the checklist.
    package let item: String
    package let title: String
    package let answer: String
    /// Whether a decision answers it. Otherwise the answer holds for any design.
    package let isSpecific: Bool

    package init(item: String, title: String, answer: String, isSpecific: Bool) {
      (self.item, self.title, self.answer, self.isSpecific) = (item, title, answer, isSpecific)
    }
  }

  /// Paragraphs on the system and the assumptions.
  package var context: [String] = []
  /// The rows of the table of decisions: the question, the subjects, the answer and the deciding fact.
  package var decisions: [[String]] = []
  /// Paragraphs on the reasons, and on the products that cannot work as advised.
  package var reasons: [String] = []
  /// The rows of the table of requirements: their keys, their result and their mechanism.
  package var requirements: [[String]] = []
  package var steps: [String] = []
  package var tradeOffs: [String] = []
  package var failures: [Failure] = []
  package var nextSteps: [String] = []
  /// What the report leaves to the user.
  package var omissions = ""
  /// The sources of the decisions, for a full report.
  package var sources: [String] = []
  /// The steps and the trade-offs of the blueprints, as blocks of Markdown.
  package var blueprintSteps: [(title: String, body: String)] = []
  package var blueprintTradeOffs: [String] = []
  package var blueprintFailures: [ReportedFailure] = []

  package init() {}
}
