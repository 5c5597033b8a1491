import Knowledge

/// The facts and assumptions that shape the design, for the Context Assessment section.
package struct ReportedContext: Sendable {
  /// Paragraphs on the system and its blueprints.
  package var summary: [String] = []
  /// The omitted values for which the analysis assumes the worse case.
  package var cautiousAssumptions: [String] = []
  /// A sentence on the assumed client locations; `nil` if they affect no result.
  package var clients: String?
  /// How other spellings were read, and what was left out.
  package var interpretation: [String] = []

  package init() {}
}

/// The decisions of the advice, or those that an existing system has made.
package struct ReportedApproach: Sendable {
  package struct Decision: Sendable {
    /// The question that it answers; `nil` for one of the user's own topics, a guard or a load sum.
    package let aspect: DesignTopic?
    /// The IDs of the topic and of the chosen option.
    package let topic: String
    package let option: String
    package let title: String
    package let subjects: [String]
    /// Whether it is advised, and so still to be built.
    package var isToImplement = false
    package var summary = ""
    /// The option's configuration for the spec's topology.
    package var parameters: [String] = []
    /// The reasons for the option, strongest first.
    package var reasons: [(kind: Reason, text: String)] = []
    package var alternative: String?
    package var costs: [String] = []
    /// The stated requirements that it meets.
    package var requirements: [String] = []
    /// The conditions for revisiting the decision.
    package var revisit: [String] = []
    /// The handbook page that explains the option.
    package var page: String?
    /// Its counts, rates per second and timers in seconds, by name.
    package var figures: [(name: String, value: Double)] = []
    /// The spec key that would settle an open choice.
    package var openKey: String?

    package init(
      aspect: DesignTopic?, topic: String, option: String, title: String, subjects: [String]
    ) {
      (self.aspect, self.topic, self.option) = (aspect, topic, option)
      (self.title, self.subjects) = (title, subjects)
    }
  }

  package enum Reason: String, Sendable { case argument, requirement }

  /// The decisions, starting with the most influential.
  package let decisions: [Decision]

  package init(decisions: [Decision]) { self.decisions = decisions }
}

/// The design decisions that the plan changes, and those that it keeps.
package struct ReportedRecommendation: Sendable {
  /// A row of the table of decisions.
  package struct Change: Sendable {
    /// The built-in topic; `nil` for a user-defined one.
    package let topic: DesignTopic?
    package let title: String
    package let today: String
    package let recommended: String
    package let why: String

    package init(
      topic: DesignTopic?, title: String, today: String, recommended: String, why: String
    ) {
      (self.topic, self.title, self.today, self.recommended) = (topic, title, today, recommended)
      self.why = why
    }
  }

  /// The main recommendation, as one or more Markdown blocks.
  package let summary: String?
  package let changes: [Change]
  /// The decisions that no step changes.
  package let kept: [ReportedApproach.Decision]
  /// Whether the report has a paragraph for each decision in `kept`. A short report omits these
  /// paragraphs if the system has serious problems.
  package let explainsDecisions: Bool
  /// Each operation's mechanisms and guarantees; `nil` if the plan changes an existing system.
  package let operations: OperationTable?
  package let dataFlow: FlowDiagram

  package init(
    summary: String?, changes: [Change], kept: [ReportedApproach.Decision], explainsDecisions: Bool,
    operations: OperationTable?, dataFlow: FlowDiagram
  ) {
    (self.summary, self.changes, self.kept) = (summary, changes, kept)
    (self.explainsDecisions, self.operations) = (explainsDecisions, operations)
    self.dataFlow = dataFlow
  }
}

package struct OperationTable: Sendable {
  /// A group of operations with the same mechanisms and guarantees.
  package struct Row: Sendable {
    package let operations: [String]
    package let mechanisms: [String]
    package let consistency: String?
    package let inPartition: String?

    package init(
      operations: [String], mechanisms: [String], consistency: String?, inPartition: String?
    ) {
      (self.operations, self.mechanisms, self.consistency) = (operations, mechanisms, consistency)
      self.inPartition = inPartition
    }
  }

  package let rows: [Row]
  /// The requested row limit, and the number of operations that it omits.
  package let limit: Int
  package let omitted: Int

  package init(rows: [Row], limit: Int, omitted: Int) {
    (self.rows, self.limit, self.omitted) = (rows, limit, omitted)
  }
}

/// The design that the spec should become.
package struct ReportedTarget: Sendable {
  /// The design in a sentence or two.
  package let summary: String
  /// Blocks of Markdown for each use of a blueprint.
  package var blueprints: [String] = []
  /// The stages of a migration. `migrationQuestion` says what the user must find out before it.
  package var migration: [String] = []
  package var migrationQuestion: String?

  package init(summary: String) {
    self.summary = summary
  }
}

/// The work that remains for the user after all of the report's steps are done.
package struct ReportedFollowUp: Sendable {
  /// The requirements that are still not verified after the plan.
  package struct Unverified: Sendable {
    package let names: [String]
    /// Explanations for the requirements that become unverified only after the plan's patches.
    package let reasons: [String]
    /// The ID under which the first requirement can be accepted as a risk.
    package let riskID: String

    package init(names: [String], reasons: [String], riskID: String) {
      (self.names, self.reasons, self.riskID) = (names, reasons, riskID)
    }
  }

  /// The maximum number of questions in the default report.
  package static let questionLimit = 3

  /// What the user must do if the spec is unfinished. No other property is then set.
  package var instruction: String?
  package var unsettled: Unverified?
  /// A clause for each thing that the analysis did not check.
  package var unchecked: [String] = []
  /// What the model checker has shown.
  package var coverage: String?
  package var questions: [String] = []
  /// The failure drills that test the first steps or the largest failure to survive, as clauses.
  package var drills: [String] = []
  /// How to get the patched or the proposed spec.
  package var command: String?

  package init() {}
}
