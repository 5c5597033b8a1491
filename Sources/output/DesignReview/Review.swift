import Markup
import Parallel
import ReportModel

/// A design review: an analysis presented as a document for a review meeting.
///
/// Templates read its properties by name (`docs/reference/templates.md`), so renaming or removing
/// one requires a new `version`. Every string is single-line Markdown, unless its comment says
/// otherwise. A `Once` is computed only for a template that reads it.
package struct Review: Sendable {
  package typealias Line = ReviewContent.Line

  /// The version of the property names and meanings that templates rely on.
  package let version = 2
  /// Whether the reader asked for every section.
  package let isFull: Bool
  /// The system's name.
  package let name: String
  /// The spec's file name, as a code span.
  package let file: String
  /// The size of the system: `5 operations, 4 stores and 2 regions`.
  package let counts: String
  /// The date used to check whether accepted risks have expired; `nil` if none was given.
  package let date: String?
  /// The problem statement, non-goals and rationale from the spec; `nil` if it has none.
  package let author: AuthorStatement?
  /// The comparison with the alternatives; `nil` if the review is of one spec.
  package let options: Options?
  /// A half-page summary for decision makers.
  package let summary: Summary
  /// The target design; `nil` if the spec is too large for one.
  package let design: Once<TargetSummary?>
  /// Whether the review covers a generated design, because the spec has no architecture of its own.
  package let isProposal: Bool
  /// The main recommendation for an existing system, and the expected result of following the
  /// implementation plan.
  package let recommendation: String?
  /// The values for the partials that describe the target design.
  package let target: Once<TemplateValue?>
  /// The template values for the partials that render the report's sections.
  package let report: TemplateValue
  /// The values for the partials of a proposal; `nil` unless `isProposal`.
  package let proposal: Once<TemplateValue?>
  /// The report's table of decisions, as Markdown blocks.
  package let decisionTable: String?
  /// The values for the partial with the report's failure table.
  package let failures: TemplateValue?
  /// A diagram of where each component runs.
  package let topology: Diagram
  /// Whether there is a deployment to draw.
  package let hasTopology: Bool
  /// A table of the components that differ between the current design and the target design; `nil`
  /// if there are none.
  package let topologyChanges: String?
  /// The reads, writes, calls and events of each operation.
  package let dataFlow: Once<Diagram>
  /// The data flow, marked with the IDs of the findings.
  package let architecture: Once<Diagram>
  package let lifecycles: [StateDiagram]
  package let guarantees: ReviewContent.Guarantees
  package let decisions: Decisions
  /// The comparisons behind the design, as several Markdown blocks; `nil` if there are none.
  package let benchmarks: Once<String?>
  /// The effect of each failure on each operation; `nil` if no component has a location.
  package let survival: Once<ReviewContent.Survival?>
  /// The failure checklist with the answers so far; `nil` if there is none yet.
  package let checklist: Checklist?
  package let findings: Once<Findings>
  package let plan: Plan
  package let acceptedRisks: [AcceptedRisk]
  package let questions: Once<ReviewContent.Questions>
  package let signOff: [SignOff]
  /// The footnote definitions, each in the form `[^key]: …`.
  package let references: Once<[String]>
  /// Placeholders for the charts and controls of an HTML page; `nil` in Markdown.
  package let figure: [String: String]?

  /// The variables of version 1 that this version lacks. Mustache would print nothing for them.
  static let removedVariables: Set = [
    "context", "guarantees.gaps", "guarantees.excess", "failureModes", "mainBenchmark",
    "furtherBenchmarks", "summary.asks",
    "summary.furtherAsks", "decisions.proposals", "decisions.kept", "decisions.records",
    "decisions.settled", "decisions.furtherDecisions", "plan.milestones", "plan.sagas",
    "plan.migrations",
  ]

  package struct Decisions: Sendable {
    package let alternatives: [ReviewContent.Alternative]
  }

  /// The target design.
  package struct TargetSummary: Sendable {
    /// The design in a sentence or two.
    package let summary: String
    /// The requirements that the design gives up or puts at risk.
    package let relaxed: [Line]
    /// The rejected stores, and the conditions for revisiting the design.
    package let choices: [Line]
    /// The steps to implement the design: setting up new stores, building the other components of a
    /// proposed system, and migrating in stages.
    package let steps: [Line]
  }

  package struct Diagram: Sendable {
    /// Mermaid source, without the code fence.
    package let mermaid: String
    /// Explains the shapes and lines, and notes any omissions.
    package let legend: String
  }

  /// The lifecycle of a data item.
  package struct StateDiagram: Sendable {
    package let item: String
    package let mermaid: String
    package let legend = LifecycleDiagram.legend
    /// The placeholder for the chart of an HTML page; empty in Markdown.
    package let mark: String
  }

  /// One row of the sign-off table.
  package struct SignOff: Sendable {
    package let role: String
    /// What the signer agrees to.
    package let agrees: String
  }

  /// A finding that the team has accepted as a risk.
  package struct AcceptedRisk: Sendable {
    /// The short ID of the risk, such as `R1`.
    package let id: String
    /// The rule's title and ID, and the subject.
    package let risk: String
    package let severity: String
    package let owner: String
    /// The team's reason for accepting the risk.
    package let because: String
    /// The expiry date, marked `**expired**` if it has passed; `further notice` if there is none.
    package let until: String
  }
}

extension Review {
  /// The summary for decision makers.
  package struct Summary: Sendable {
    /// The verdict, the conditions and the caveats as one paragraph.
    package let recommendation: Once<String>
    /// Whether to approve the design, and the number of findings.
    package let verdict: String
    /// What must happen before the design is approved.
    package let conditions: [Line]
    /// The open questions and unchecked parts that could change the verdict.
    package let caveats: Once<String?>
    /// The purpose of the system; `nil` if the spec gives none.
    package let purpose: Once<String?>
    /// A table of the requirements and their results; `nil` for a proposal, whose own sections
    /// contain that table.
    package let requirements: Once<String?>
    /// The top risks, most important first.
    package let risks: Once<[Line]>
    /// Sentences about the SLOs that the estimates miss; `nil` if all are met.
    package let missed: Once<String?>
    /// The size of the plan.
    package let work: String
  }

  /// The failure checklist with the answers so far.
  package struct Checklist: Sendable {
    /// The number of questions by answer.
    package let state: String
    /// The required and the answered questions, the riskiest first, and then the answers without a question.
    package let items: [Item]
    /// Those of `items` that have an answer.
    package let answered: [Item]
    /// The number of gaps that have no owner.
    package var unownedGaps = 0
    /// The number of questions that need an answer, including those whose answer is stale.
    package var unanswered = 0
    /// The number of answers that dismiss a failure, and that neither a note nor the spec supports.
    package var withoutEvidence = 0
    /// How many of those are "not applicable".
    package var dismissedWithoutReason = 0
    /// The answers that call for work.
    package var gaps: [Gap] = []

    package struct Gap: Sendable {
      /// The question with its answer, what is to be done, and who does it by when.
      package let answer, work, assignment: String
      /// Whether the gap has an owner and a due date that has not passed.
      package let isScheduled: Bool
      /// The three parts as one paragraph.
      package let text: String
      /// The fingerprints of the findings that already call for the work.
      package var findings: [String] = []
      /// Whether the answer shows that the safeguard of those findings is missing.
      package var confirmsFindings = false

      package init(answer: String, work: String, assignment: String, isScheduled: Bool) {
        (self.answer, self.work, self.assignment, self.isScheduled) = (
          answer, work, assignment, isScheduled
        )
        text = [answer, work, assignment].filter { !$0.isEmpty }.joined(separator: " ")
      }
    }

    package init(state: String, items: [Item], answered: [Item] = []) {
      (self.state, self.items, self.answered) = (state, items, answered)
    }

    package struct Item: Sendable {
      package let question: String
      /// The team's answer, or a dash.
      package let answer: String
      /// The answer that the spec gives, or a dash.
      package let shown: String
      /// The owner and due date, or a dash.
      package let owner: String
      package let note: String

      /// Every argument must be Markdown that is safe in a table cell.
      package init(
        question: String, answer: String, shown: String, owner: String, note: String
      ) {
        self.question = question
        self.answer = answer
        self.shown = shown
        self.owner = owner
        self.note = note
      }
    }
  }

  /// The open findings.
  package struct Findings: Sendable {
    /// The counts by severity; `nil` if there are no findings.
    package let counts: String?
    /// The findings, starting with the most important.
    package let items: [Item]
    /// The leading elements of `items`, which the document shows in detail.
    package let detailed: [Item]
    /// The elements of `items` that are not in `detailed`.
    package let others: [Item]
    /// A note that says that some findings are omitted, or `nil` if all are shown.
    package let furtherFindings: String?

    /// A group of findings that have the same cause. The findings can have different subjects.
    package struct Item: Sendable {
      /// The short ID of the finding, such as `F1`.
      package let id: String
      /// The severity: `critical`, `high`, `medium`, `low` or `note`.
      package let severity: String
      package let title: String
      /// The ID of the main rule.
      package let rule: String
      /// The subjects, with their line numbers in the spec.
      package let subjects: String
      package let message: String
      package let why: String
      package let fix: String
      /// The settings that would fix the finding; `nil` if there are none.
      package let settings: String?
      /// The conditions under which the finding does not apply.
      package let exception: String?
      /// The title without the `Verify:` prefix that marks an unconfirmed finding.
      package let heading: String
      /// A one-line summary that gives the title, the location and the fix.
      package let line: String
      /// The location, impact, evidence, fix and cost, as several Markdown blocks.
      package let body: String
      /// The anchor that identifies the finding on an HTML page; `nil` in Markdown.
      package let mark: String?
    }
  }

  /// The implementation plan.
  package struct Plan: Sendable {
    /// The steps that fix the findings, grouped by urgency. The array is empty if no changes are
    /// needed.
    package let phases: Once<[Phase]>
    /// The steps for the checklist's gaps. They are also the last phase.
    package let checklistSteps: [Step]

    package struct Phase: Sendable {
      package let number: Int
      package let title: String
      package let steps: [Step]
      /// The findings that the phase closes; `nil` if there are none.
      package let exit: String?
    }

    package struct Step: Sendable {
      /// The step's number. Numbering continues from one phase to the next.
      package let number: Int
      package let text: String
    }
  }
}
