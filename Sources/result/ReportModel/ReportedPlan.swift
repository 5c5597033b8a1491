import Parallel

package struct ReportedPlan: Sendable {
  package var steps: [ReportedStep]
  /// Whether the steps leave out explanations and alternatives, because there are many.
  package var isBrief = false
  /// The number of steps that the report omits at this level of detail.
  package var omittedCount = 0
  /// The names of the omitted causes, if all of them are minor.
  package var omittedMinor: String?
  /// The definitions of the footnotes in the steps.
  package var footnotes: [String] = []
  /// The result of each requirement after the plan, by path; `nil` if all steps are minor.
  package var outcomes: Once<[[String]: String]>?

  package init(steps: [ReportedStep]) {
    self.steps = steps
  }
}
