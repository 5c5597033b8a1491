import Markup

/// The tables of guarantees, estimates, capacity and faults in a full report.
package struct ReportedFigures: Sendable {
  /// A table whose rows map column names to formatted values.
  package struct Table: Sendable {
    package let rows: [[String: String]]
    /// The number of rows that only the JSON report has.
    package let omitted: Int
    package let note: String?

    package init(rows: [[String: String]], omitted: Int, note: String?) {
      (self.rows, self.omitted, self.note) = (rows, omitted, note)
    }
  }

  /// The effect of a store or service that goes down, hangs or loses its leader.
  package struct Fault: Sendable {
    package struct Effect: Sendable, Equatable {
      package let text: String
      package let heat: HeatCell
      /// The severity of the effect, for sorting. A higher rank is worse.
      package let rank: Int
      /// The components through which the fault reaches the operation.
      package var path: [String]

      package init(text: String, heat: HeatCell, rank: Int, path: [String]) {
        (self.text, self.heat, self.rank, self.path) = (text, heat, rank, path)
      }
    }

    package let title: String
    package let effects: [(operation: String, effect: Effect)]

    package init(title: String, effects: [(operation: String, effect: Effect)]) {
      (self.title, self.effects) = (title, effects)
    }
  }

  package var guarantees: [OperationRow] = []
  package var omittedGuarantees = 0
  package var estimates: Table?
  /// The capacity table. Its note names the budgets that could not be checked.
  package var budgets: Table?
  package var bottleneck: String?
  package var assumptions: [String] = []
  package var faults: [Fault] = []
  /// The total number of faults, if some are omitted.
  package var faultCount: Int?
  /// The names of all operations, in the order of the spec.
  package var operations: [String] = []
  /// The rows of the timing margins table, one for each lease and failure detector.
  package var margins: [[String]] = []

  package init() {}
}

/// The guarantees of one operation. Every field except the name is safe in a table cell.
package struct OperationRow: Sendable {
  package let name: String
  package let needs: String
  package let because: String
  package let gets: String
  package let verdict: String

  package init(name: String, needs: String, because: String, gets: String, verdict: String) {
    (self.name, self.needs, self.because, self.gets) = (name, needs, because, gets)
    self.verdict = verdict
  }
}
