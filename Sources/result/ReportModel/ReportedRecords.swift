/// The data from which architecture decision records are written.
package struct ReportedRecords {
  package struct Choice {
    package let topic: String
    package let option: String
    package let subjects: [String]
    /// Whether the decision deserves a record. Other decisions get a record only to supersede an
    /// existing record.
    package let isKey: Bool
    /// Whether the option is advice from a user-defined topic, which the design does not apply.
    package var isOptional = false
    /// Returns the contents of a record for the given subset of `subjects`.
    package let content: ([String]) -> Content

    package init(
      topic: String, option: String, subjects: [String], isKey: Bool,
      content: @escaping ([String]) -> Content
    ) {
      (self.topic, self.option, self.subjects, self.isKey) = (topic, option, subjects, isKey)
      self.content = content
    }
  }

  package struct Content {
    package let decision: ReviewContent.Decision
    package let chosen: String
    /// The option in use, if it is not the chosen one.
    package var current: String?
    package var steps: [String] = []
    /// How to tell that the decision has been carried out.
    package var confirmation: [String] = []
    /// Indices into the benchmarks of the result.
    package let benchmarks: [Int]
    package let footnotes: [String]

    package init(
      decision: ReviewContent.Decision, chosen: String, benchmarks: [Int], footnotes: [String]
    ) {
      (self.decision, self.chosen, self.benchmarks) = (decision, chosen, benchmarks)
      self.footnotes = footnotes
    }
  }

  /// The decisions. Those with `isKey` are in the order in which their records are numbered.
  package let choices: [Choice]
  /// The pairs of decision topic and subject that still apply, whether or not the decision has been
  /// made. An existing decision record for such a pair is not marked as deprecated.
  package let questions: [(topic: String, subject: String)]

  /// The topics that this review decides. A record of any other topic is left alone.
  package let topics: Set<String>

  package init(
    choices: [Choice], questions: [(topic: String, subject: String)], topics: Set<String>
  ) {
    (self.choices, self.questions, self.topics) = (choices, questions, topics)
  }
}
