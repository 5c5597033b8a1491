import Knowledge

/// The facts and assumptions that shape the design, for the Context Assessment section.
package struct ReportedContext: Sendable {
  /// Paragraphs on the system and its blueprints.
  package var summary: [String] = []
  /// What makes a new system hard to design.
  package var hardParts: [String] = []
  /// The sizes in the spec that contradict each other.
  package var implausibleSizes: [String] = []
  /// The omitted values for which the analysis assumes the worse case.
  package var cautiousAssumptions: [String] = []
  /// A sentence on the assumed client locations; `nil` if they affect no result.
  package var clients: String?
  /// How other spellings were read, and what was left out.
  package var interpretation: [String] = []
  /// The open problems of a proposal, other than unmet requirements.
  package var shortfalls: [String] = []

  package init() {}
}

/// The decisions of a proposal, or those that an existing system has made.
package struct ReportedApproach: Sendable {
  package struct Decision: Sendable {
    package let aspect: DesignTopic
    /// The IDs of the topic and of the chosen option.
    package let topic: String
    package let option: String
    package let title: String
    package let subjects: [String]
    /// Whether the pattern is only an outline: the spec does not list its steps, so it was not
    /// checked.
    package let isToImplement: Bool
    package let summary: String
    /// The option's configuration for the spec's topology.
    package let parameters: [String]
    /// The reasons for the option, strongest first.
    package let reasons: [(kind: Reason, text: String)]
    package let alternative: String?
    package let costs: [String]
    /// The conditions for revisiting the decision.
    package let revisit: [String]
    /// The handbook page that explains the option.
    package let page: String?
    /// The parameters that the default report of a proposal prints.
    package let abridged: [String]
    /// Whether a requirement or a figure rules out a simpler option.
    package let isDeciding: Bool

    package init(
      aspect: DesignTopic, topic: String, option: String, title: String, subjects: [String],
      isToImplement: Bool, summary: String, parameters: [String],
      reasons: [(kind: Reason, text: String)], alternative: String?, costs: [String],
      revisit: [String], page: String?, abridged: [String], isDeciding: Bool
    ) {
      (self.aspect, self.topic, self.option, self.title) = (aspect, topic, option, title)
      (self.subjects, self.isToImplement, self.summary) = (subjects, isToImplement, summary)
      (self.parameters, self.reasons, self.alternative) = (parameters, reasons, alternative)
      (self.costs, self.revisit, self.page) = (costs, revisit, page)
      (self.abridged, self.isDeciding) = (abridged, isDeciding)
    }
  }

  package enum Reason: String, Sendable { case argument, requirement, simplest }

  /// A store that a proposal needs.
  package struct Store: Sendable {
    package let name: String
    package let mustProvide: [String]
    /// The products that work as the store does and meet the same requirements, as plain text. `nodes`
    /// is a product's number of nodes, if that differs.
    package let examples: [(product: String, isManaged: Bool, nodes: Int?)]
    /// The mechanisms that the application builds on the store.
    package let additions: [String]

    package init(
      name: String, mustProvide: [String],
      examples: [(product: String, isManaged: Bool, nodes: Int?)],
      additions: [String]
    ) {
      (self.name, self.mustProvide, self.examples) = (name, mustProvide, examples)
      self.additions = additions
    }
  }

  /// The decisions, starting with the most influential.
  package let decisions: [Decision]
  package var stores: [Store] = []
  /// The stores for which the report names products as examples.
  package var storesWithExamples: [Store] = []
  /// The common mechanisms, such as consensus, that a proposal does not need.
  package var unneeded: [String] = []

  package init(decisions: [Decision]) {
    self.decisions = decisions
  }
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
  /// Whether the requirements of a new system rule out every design.
  package let isImpossible: Bool
  /// Blocks of Markdown for each use of a blueprint.
  package var blueprints: [String] = []
  /// One instruction for each new store.
  package var storeSteps: [String] = []
  /// The stages of a migration. `migrationQuestion` says what the user must find out before it.
  package var migration: [String] = []
  package var migrationQuestion: String?
  package var skillGaps: [String] = []

  package init(summary: String, isImpossible: Bool) {
    (self.summary, self.isImpossible) = (summary, isImpossible)
  }
}

package struct ReportedTradeOffs: Sendable {
  /// The design's limitations, the rejected designs, and the conditions for revisiting the design.
  package var limits: [String] = []
  /// Blocks of Markdown for each blueprint.
  package var blueprints: [String] = []
  /// The table rows for the chosen design and its alternatives. The columns are the name, the
  /// requirement status, the price, the component count and the verdict.
  package var candidates: [[String]] = []
  /// The rows of the cost breakdown. The columns are the component, its sizing and its price.
  package var costs: [[String]] = []
  package var costMethod = ""
  /// The example products on which the price of a vendor-free approach is based.
  package var exampleDeployment: String?
  package var hasStores = true

  package init() {}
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
  /// The subjects whose protocol is only outlined, so that the user must still decide its details.
  package var outlined: [String] = []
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
