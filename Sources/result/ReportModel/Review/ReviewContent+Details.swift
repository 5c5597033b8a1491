extension ReviewContent {
  /// The parts that only a custom template prints. Templates read the properties of their types by
  /// name (`docs/reference/templates.md`).
  package struct Details: Sendable {
    package let purpose: String?
    /// The open questions and unchecked parts that could change the verdict.
    package let caveats: String?
    /// Sentences about the SLOs that the estimates miss.
    package let missed: String?
    package let survival: Survival?
    /// The rules behind each of `ReportResult.problems`, in the same order, up to the row limit.
    package let reasoning: [[RuleText]]
    /// The total number of causes of open findings.
    package let problemCount: Int
    /// Whether a cause has several findings.
    package let areGrouped: Bool
    package let questions: Questions
    package let target: Target?
    /// The footnote definitions, each in the form `[^key]: …`.
    package let references: [String]

    package init(
      purpose: String?, caveats: String?, missed: String?, survival: Survival?,
      reasoning: [[RuleText]], problemCount: Int, areGrouped: Bool, questions: Questions,
      target: Target?, references: [String]
    ) {
      (self.purpose, self.caveats, self.missed, self.survival) = (
        purpose, caveats, missed, survival
      )
      (self.reasoning, self.problemCount, self.areGrouped) = (reasoning, problemCount, areGrouped)
      (self.questions, self.target, self.references) = (questions, target, references)
    }
  }

  /// The details of the target design that a review needs in addition to `ReportedTarget`.
  package struct Target: Sendable {
    package let dataFlow: FlowDiagram
    package let operations: OperationTable?
    /// How to get the target spec.
    package let command: String?

    package init(dataFlow: FlowDiagram, operations: OperationTable?, command: String?) {
      (self.dataFlow, self.operations, self.command) = (dataFlow, operations, command)
    }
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

  /// The effect of each failure on each operation.
  package struct Survival: Sendable {
    /// One column per failure.
    package let columns: [String]
    package let rows: [Row]
    /// Notes on what the table leaves out.
    package let notes: [Line]
    /// A note that says that some operations or failures are omitted, or `nil` if all are shown.
    package let furtherLosses: String?

    package init(columns: [String], rows: [Row], notes: [Line], furtherLosses: String?) {
      (self.columns, self.rows, self.notes) = (columns, rows, notes)
      self.furtherLosses = furtherLosses
    }

    /// A group of operations that every failure affects identically.
    package struct Row: Sendable {
      package let operations: String
      /// The outcome of each failure, in column order.
      package let cells: [String]

      package init(operations: String, cells: [String]) {
        (self.operations, self.cells) = (operations, cells)
      }
    }
  }
}
