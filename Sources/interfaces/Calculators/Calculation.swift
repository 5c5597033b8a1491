import Knowledge

/// A calculator's result. Text and JSON output are rendered from the same values.
package struct Calculation {
  /// One labeled value.
  package struct Row {
    let label: String
    /// The JSON key without its unit suffix. The suffix comes from `figure`.
    package let key: String
    let figure: CalculatedValue
    /// A short note shown after the value.
    var remark: String?

    package init(_ label: String, _ key: String, _ figure: CalculatedValue, _ remark: String? = nil)
    {
      self.label = label
      self.key = key
      self.figure = figure
      self.remark = remark
    }
  }

  package struct Table {
    package let heading: String
    package let key: String
    /// The displayed title, and the JSON key without its unit suffix.
    let columns: [(title: String, key: String)]
    /// Each row has one figure per column. All figures in a column have the same unit.
    package var rows: [[CalculatedValue]]
  }

  /// A formula and its sources.
  struct Formula {
    let text: String
    let sources: [Source]

    /// - Parameter sources: The sources to cite, or none if the formula follows from the
    ///   definitions.
    init(_ text: String, _ sources: Source...) {
      self.text = text
      self.sources = sources
    }
  }

  package var rows: [Row] = []
  package var tables: [Table] = []
  /// Caveats and advice shown below the numbers.
  package var notes: [String] = []
  var formulas: [Formula] = []
}
