import Algorithms
import TextFormatting

/// A table in a benchmark report.
package struct BenchmarkTable: Sendable, Hashable {
  package struct Column: Sendable, Hashable {
    package var title: String
    /// Whether the cells are right-aligned.
    package var isNumber: Bool
    /// Whether the column may be dropped to fit the width. Bars are optional because they repeat
    /// the numbers.
    package var isOptional: Bool

    package init(_ title: String, isNumber: Bool = true, isOptional: Bool = false) {
      self.title = title
      self.isNumber = isNumber
      self.isOptional = isOptional
    }
  }

  package var title: String
  /// A sentence shown below the title, or an empty string if there is none.
  package var remark: String
  package var columns: [Column]
  /// Each row has a cell for every column.
  package var rows: [[String]]
  /// Sentences below the table.
  package var notes: [String]

  package init(
    _ title: String, remark: String = "", columns: [Column], rows: [[String]], notes: [String] = []
  ) {
    self.title = title
    self.remark = remark
    self.columns = columns
    self.rows = rows
    self.notes = notes
  }

  /// Renders the table as text. If it is wider than `width`, it drops the optional columns, and then
  /// wraps the headings and the text cells.
  package func text(width: Int) -> String {
    let full = columns.indices.map { $0 }
    let needed = full.filter { !columns[$0].isOptional }
    let shown = Self.width(of: lines(full)) <= width ? full : needed
    let head = title.wrapped(to: width) + (remark.isEmpty ? [] : remark.wrapped(to: width))
    let footer = notes.flatMap { ("  " + $0).wrapped(to: width, indent: 2) }
    return (head + lines(shown, within: width) + footer).joined(separator: "\n") + "\n"
  }

  private func lines(_ shown: [Int], within limit: Int = .max) -> [String] {
    let all = [columns.map(\.title)] + rows
    var widths = shown.map { column in Self.width(of: all.map { $0[column] }) }
    // A cell that starts with a digit is a figure, and stays on one line.
    let least = shown.map { column -> Int in
      let parts = rows.map { $0[column] }.flatMap { cell -> [String] in
        columns[column].isNumber || cell.first?.isNumber == true
          ? [cell] : cell.split(separator: " ").map(String.init)
      }
      return Self.width(of: parts + columns[column].title.split(separator: " ").map(String.init))
    }
    // A heading is cheaper to wrap than the cells below it.
    let cells = shown.map { column in Self.width(of: rows.map { $0[column] }) }
    func slack(_ index: Int) -> Int { widths[index] * (widths[index] > cells[index] ? 2 : 1) }
    while widths.reduce(0, +) + 2 * widths.count > limit,
      let widest = widths.indices.filter({ widths[$0] > least[$0] }).max(by: {
        slack($0) < slack($1)
      })
    {
      widths[widest] -= 1
    }
    return all.flatMap { cells in
      let wrapped = zip(shown, widths).map {
        cells[$0].unicodeScalars.count <= $1 ? [cells[$0]] : cells[$0].wrapped(to: $1)
      }
      return (0..<wrapped.map(\.count).max()!).map { line in
        let padded = shown.indices.map { index in
          let cell = wrapped[index].dropFirst(line).first ?? ""
          let space = String(
            repeating: " ", count: max(0, widths[index] - cell.unicodeScalars.count))
          return columns[shown[index]].isNumber ? space + cell : cell + space
        }
        return String(("  " + padded.joined(separator: "  ")).trimmingSuffix { $0 == " " })
      }
    }
  }

  private static func width(of lines: [String]) -> Int {
    lines.map(\.unicodeScalars.count).max() ?? 0
  }
}
