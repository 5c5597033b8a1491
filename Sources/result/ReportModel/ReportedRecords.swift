/// The decisions in the form that a folder of decision records needs.
package struct ReportedRecords {
  package struct Choice {
    package let topic: String
    package let option: String
    package let subjects: [String]
    /// Whether the decision deserves a record. Other decisions get a record only to supersede an
    /// existing record.
    package let isKey: Bool
    /// Whether it is the user's own guidance, which the design does not follow.
    package var isOptional = false
    /// The contents of a record for some of the subjects.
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

  /// The choices. Those with `isKey` are in the order of their records.
  package let choices: [Choice]
  /// The questions that still arise, whether or not one of the choices answers them.
  package let questions: [(topic: String, subject: String)]

  package init(choices: [Choice], questions: [(topic: String, subject: String)]) {
    (self.choices, self.questions) = (choices, questions)
  }
}
