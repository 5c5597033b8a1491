import Markup
import SystemModel

/// What a review has in addition to the report. Templates read the properties of the nested types by name
/// (`docs/reference/templates.md`), so none may be renamed or removed.
package struct ReviewContent: Sendable {
  /// The maximum number of decisions of each kind that the summary asks the team to make.
  package static let askLimit = 3

  /// Returns a note such as `12 more rules in the JSON report.`, or `nil` if nothing is omitted.
  package static func omissionNote(_ all: Int, shown: Int, _ noun: String) -> String? {
    all > shown ? "\(Phrasing.count(all - shown, "more \(noun)")) in the JSON report." : nil
  }

  /// The size of the system: `5 operations, 4 stores and 2 regions`.
  package let size: String
  package let purpose: String?
  package let author: AuthorStatement
  /// The conditions for approving the design, other than those about risks and checklist items.
  package let conditions: [String]
  /// The open questions and unchecked parts that could change the verdict.
  package let caveats: String?
  /// Sentences about the SLOs that the estimates miss.
  package let missed: String?
  /// The most important decisions to make, and the total number of decisions.
  package let asks: [Proposal]
  package let askCount: Int
  package let context: Context
  /// A sentence on the availability estimates that are only just below their SLO.
  package let borderline: String?
  package let guarantees: Guarantees
  package let decisions: Decisions
  package let survival: Survival?
  package let failureModes: FailureModes
  /// The reasoning for each of `ReportResult.problems`, in the same order, up to the row limit.
  package let reasoning: [Reasoning]
  /// The total number of causes of open findings. `areGrouped` is true if a cause has several
  /// findings.
  package let problemCount: Int
  package let areGrouped: Bool
  package let sagas: [Saga]
  package let migrations: [Migration]
  package let questions: Questions
  package let target: Target?
  /// The footnote definitions, each in the form `[^key]: …`.
  package let references: [String]

  package init(
    size: String, purpose: String?, author: AuthorStatement, conditions: [String], caveats: String?,
    missed: String?,
    asks: [Proposal], askCount: Int, context: Context, borderline: String?, guarantees: Guarantees,
    decisions: Decisions, survival: Survival?, failureModes: FailureModes, reasoning: [Reasoning],
    problemCount: Int, areGrouped: Bool, sagas: [Saga], migrations: [Migration],
    questions: Questions, target: Target?, references: [String]
  ) {
    (self.size, self.purpose, self.conditions, self.caveats) = (size, purpose, conditions, caveats)
    (self.missed, self.asks, self.askCount, self.context) = (missed, asks, askCount, context)
    (self.borderline, self.guarantees, self.decisions) = (borderline, guarantees, decisions)
    (self.survival, self.failureModes, self.reasoning) = (survival, failureModes, reasoning)
    (self.problemCount, self.areGrouped, self.sagas) = (problemCount, areGrouped, sagas)
    (self.migrations, self.questions, self.target) = (migrations, questions, target)
    (self.references, self.author) = (references, author)
  }

  package struct Reasoning: Sendable {
    package let rules: [RuleText]
    /// The proposed decisions that address the problem.
    package let decisions: [(id: String, title: String)]

    package init(rules: [RuleText], decisions: [(id: String, title: String)]) {
      (self.rules, self.decisions) = (rules, decisions)
    }
  }

  /// The details of the target design that a review needs in addition to `ReportedTarget`.
  package struct Target: Sendable {
    package let dataFlow: FlowDiagram
    package let operations: OperationTable?
    /// The requirements that the target relaxes, and those that it puts at risk.
    package let relaxations: [String]
    package let atRisk: [String]
    /// The rejected designs, and the conditions for designing again.
    package let alternatives: [String]
    /// What to build for a proposal, besides its stores.
    package let instructions: [String]
    /// A sentence with the command that prints the target spec.
    package let command: String?

    package init(
      dataFlow: FlowDiagram, operations: OperationTable?, relaxations: [String], atRisk: [String],
      alternatives: [String], instructions: [String], command: String?
    ) {
      (self.dataFlow, self.operations, self.relaxations) = (dataFlow, operations, relaxations)
      (self.atRisk, self.alternatives, self.instructions) = (atRisk, alternatives, instructions)
      self.command = command
    }
  }

  /// One item of a list.
  package struct Line: Sendable {
    package let text: String

    package init(_ text: String) { self.text = text }
  }

  /// The open questions.
  package struct Questions: Sendable {
    /// The questions, starting with the most consequential.
    package let items: [Item]
    /// The top questions, each with only the most severe finding that its answer could reveal.
    package let key: [Item]
    /// A note that says that some questions are omitted, or `nil` if all are shown.
    package let further: String?

    package init(items: [Item], key: [Item], further: String?) {
      (self.items, self.key, self.further) = (items, key, further)
    }

    package struct Item: Sendable {
      /// The short ID of the question, such as `Q1`.
      package let id: String
      /// The question, the fact that answers it, and the consequence of each answer.
      package let text: String

      package init(id: String, text: String) {
        (self.id, self.text) = (id, text)
      }
    }
  }

  /// The saga of one operation.
  package struct Saga: Sendable {
    package let title: String
    /// The saga's steps, in execution order.
    package let steps: [SagaStepText]
    /// Notes on the saga's problems, and on the countermeasures that keep concurrent requests
    /// from misreading partial state.
    package let notes: [Line]

    package init(title: String, steps: [SagaStepText], notes: [Line]) {
      (self.title, self.steps, self.notes) = (title, steps, notes)
    }
  }

  package struct Migration: Sendable {
    /// Names the current option, the proposed option and the subjects.
    package let title: String
    /// The migration's steps, ordered so that each step is safe on its own.
    package let steps: [Line]
    /// The rollback procedure.
    package let back: String

    package init(title: String, steps: [Line], back: String) {
      (self.title, self.steps, self.back) = (title, steps, back)
    }
  }
}

package struct SagaStepText: Sendable {
  /// The step's number, its name and its participants.
  package let number, step, at: String
  /// The step's role in the saga, what to do if it is rejected, and what to do if there is no
  /// response.
  package let role, refused, silent: String

  package init(
    number: String, step: String, at: String, role: String, refused: String, silent: String
  ) {
    (self.number, self.step, self.at, self.role, self.refused) = (number, step, at, role, refused)
    self.silent = silent
  }
}
