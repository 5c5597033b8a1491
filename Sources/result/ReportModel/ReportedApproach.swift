import Knowledge

/// The facts that decide the design.
package struct ReportedContext: Sendable {
  /// Paragraphs on the system and its blueprints.
  package var summary: [String] = []
  /// What makes a new system hard to design.
  package var hardParts: [String] = []
  /// The sizes in the spec that contradict each other.
  package var implausibleSizes: [String] = []
  /// The omitted values for which the analysis assumes the worse case.
  package var cautiousAssumptions: [String] = []
  /// Where the clients are assumed to be, if that matters.
  package var clients: String?
  /// The open problems of a proposal, besides its requirements.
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
    /// Whether the spec lacks the steps of the pattern, so that nothing about it is checked.
    package let isToImplement: Bool
    package let summary: String
    /// The option's configuration for the spec's topology.
    package let parameters: [String]
    /// The strongest reason comes first.
    package let reasons: [(kind: Reason, text: String)]
    package let alternative: String?
    package let costs: [String]
    /// The conditions under which to decide again.
    package let revisit: [String]
    /// The handbook page that explains it.
    package let page: String?

    package init(
      aspect: DesignTopic, topic: String, option: String, title: String, subjects: [String],
      isToImplement: Bool, summary: String, parameters: [String],
      reasons: [(kind: Reason, text: String)], alternative: String?, costs: [String],
      revisit: [String], page: String?
    ) {
      (self.aspect, self.topic, self.option, self.title) = (aspect, topic, option, title)
      (self.subjects, self.isToImplement, self.summary) = (subjects, isToImplement, summary)
      (self.parameters, self.reasons, self.alternative) = (parameters, reasons, alternative)
      (self.costs, self.revisit, self.page) = (costs, revisit, page)
    }
  }

  package enum Reason: String, Sendable { case argument, requirement, simplest }

  /// A store that a proposal needs.
  package struct Store: Sendable {
    package let name: String
    package let mustProvide: [String]
    /// The products that satisfy `mustProvide`, as plain text. Only the first was checked.
    package let examples: [(product: String, isManaged: Bool)]
    /// The mechanisms that the application builds on the store.
    package let additions: [String]

    package init(
      name: String, mustProvide: [String], examples: [(product: String, isManaged: Bool)],
      additions: [String]
    ) {
      (self.name, self.mustProvide, self.examples) = (name, mustProvide, examples)
      self.additions = additions
    }
  }

  /// The decisions, starting with the most influential.
  package let decisions: [Decision]
  package var stores: [Store] = []
  /// Whether some product in the catalog implements the approach.
  package var hasProducts = true
  /// The mechanisms that a reader may expect, and that a proposal does without.
  package var unneeded: [String] = []

  package init(decisions: [Decision]) {
    self.decisions = decisions
  }
}

/// What the plan changes about the approach.
package struct ReportedRecommendation: Sendable {
  /// A row of the table of decisions.
  package struct Change: Sendable {
    /// The value is `nil` for a topic of the user's own.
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

  /// The main recommendation, which can have several blocks.
  package let summary: String?
  package let changes: [Change]
  /// The decisions that no step changes.
  package let kept: [ReportedApproach.Decision]
  /// Whether the kept decisions get paragraphs. With a serious problem, the changes matter more.
  package let explainsDecisions: Bool
  /// How the user's operations work, if the design that is described keeps them as they are.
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
  /// Operations that work alike.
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
  /// The stages of a migration, and what the user must find out first.
  package var migration: [String] = []
  package var migrationQuestion: String?
  package var skillGaps: [String] = []

  package init(summary: String, isImpossible: Bool) {
    (self.summary, self.isImpossible) = (summary, isImpossible)
  }
}

package struct ReportedTradeOffs: Sendable {
  /// What the design cannot guarantee, which designs lost, and when to design again.
  package var limits: [String] = []
  /// Blocks of Markdown for each blueprint.
  package var blueprints: [String] = []
  /// The chosen design and its alternatives: the design, its requirements, its price, its parts and the verdict.
  package var candidates: [[String]] = []
  /// The parts of the price: the part, its quantities and its price.
  package var costs: [[String]] = []
  package var costMethod = ""
  /// The products that the price is for, if the approach names none.
  package var exampleDeployment: String?
  package var hasStores = true

  package init() {}
}

/// What is left to the user once the steps are done.
package struct ReportedFollowUp: Sendable {
  /// The requirements that are still not verified after the plan.
  package struct Unverified: Sendable {
    package let names: [String]
    /// A sentence for each reason that only the patched spec has.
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
  /// The subjects whose outlines leave something to decide.
  package var outlined: [String] = []
  package var unsettled: Unverified?
  /// What the analysis leaves open, as clauses.
  package var unchecked: [String] = []
  /// What the model checker has shown.
  package var coverage: String?
  package var questions: [String] = []
  /// The exercises that test the first steps, or the largest failure, as clauses.
  package var drills: [String] = []
  /// How to get the patched or the proposed spec.
  package var command: String?

  package init() {}
}
