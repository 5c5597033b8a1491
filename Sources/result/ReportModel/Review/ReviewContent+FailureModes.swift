import Markup

extension ReviewContent {
  /// Rated failure modes, taken from the failure table and the plan's steps, for custom templates.
  package struct FailureModes: Sendable {
    /// The failure modes, starting with the highest priority.
    package let rows: [Row]
    package let furtherModes: String?
    /// The failures that have no effect; `nil` if there are none.
    package let harmless: String?
    package let method: [Line] = [
      .init(
        "**S** (severity). 5: data is lost, or a result is wrong. 4: unavailable until a repair. 3: unavailable until a failover. 2: degraded."
      ),
      .init(
        "**L** (likelihood) depends only on the kind of failure, from 1 (a whole site) to 5 (routine operation)."
      ),
      .init("**D** (detection). 2: a failover acts on it. 4: not specified. 5: undetectable."),
    ]

    package init(rows: [Row], furtherModes: String?, harmless: String?) {
      (self.rows, self.furtherModes, self.harmless) = (rows, furtherModes, harmless)
    }

    package struct Row: Sendable {
      package typealias Rated = (words: String, rating: Int)

      package let component, failure, howOften, effect, detection, mitigation: String
      /// The ratings, from 1 to 5.
      package let severity, likelihood, detectability: Int
      /// The product of the three ratings.
      package let priority: Int

      package init(
        _ component: String, _ failure: String, often: Rated, effect: Rated, detection: Rated,
        mitigation: String
      ) {
        (self.component, self.failure, self.mitigation) = (
          component, MarkdownText.cell(failure), mitigation
        )
        (howOften, likelihood) = (MarkdownText.cell(often.words), often.rating)
        (self.effect, severity) = (MarkdownText.cell(effect.words), effect.rating)
        (self.detection, detectability) = (MarkdownText.cell(detection.words), detection.rating)
        priority = severity * likelihood * detectability
      }
    }
  }
}
