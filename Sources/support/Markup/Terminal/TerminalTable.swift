/// Lays out a table in columns without splitting any word.
struct TerminalTable {
  private let cells: [[StyledText]]
  private let widths: [Int]

  private static let gap = 2
  /// The minimum width of a column whose text wraps. Narrower columns are hard to read.
  private static let minimumWrappedWidth = 14
  /// The maximum number of lines in a row. Taller rows are easier to read as list entries.
  private static let maximumRowHeight = 6

  /// Lays out the table, or returns `nil` if it is not readable in `width` columns.
  init?(header: [[Inline]], rows: [[[Inline]]], width: Int) {
    let cells =
      [header.map { StyledText($0, style: .strong) }] + rows.map { $0.map { StyledText($0) } }
    let natural = header.indices.map { column in cells.map { $0[column].width }.max() ?? 0 }
    var widths = header.indices.map { column -> Int in
      let word = cells.map { $0[column].minimumWidth }.max() ?? 0
      let body = cells.dropFirst().map { $0[column].width }.max() ?? 0
      return max(word, min(body, Self.minimumWrappedWidth))
    }
    var spare = width - Self.gap * (header.count - 1) - widths.reduce(0, +)
    guard spare >= 0 else { return nil }
    // Widen the narrowest column that still wraps, until the space is used up.
    while spare > 0 {
      let wrapping = widths.indices.filter { widths[$0] < natural[$0] }
      guard let column = wrapping.min(by: { widths[$0] < widths[$1] }) else { break }
      widths[column] += 1
      spare -= 1
    }
    for row in cells {
      for (cell, width) in zip(row, widths)
      where cell.lines(width: width, isColoured: false).count > Self.maximumRowHeight {
        return nil
      }
    }
    self.cells = cells
    self.widths = widths
  }

  func lines(isColoured: Bool) -> [String] {
    var lines: [String] = []
    for (position, row) in cells.enumerated() {
      let columns = zip(row, widths).map { $0.lines(width: $1, isColoured: isColoured) }
      for line in 0..<(columns.map(\.count).max() ?? 0) {
        var text = ""
        for (column, width) in zip(columns, widths) {
          let part = line < column.count ? column[line] : ""
          text += part + .spaces(width - part.columns + Self.gap)
        }
        while text.last == " " { text.removeLast() }
        lines.append(text)
      }
      if position == 0 {
        let total = widths.reduce(0, +) + Self.gap * (widths.count - 1)
        lines.append(String(repeating: "─", count: max(1, total)))
      }
    }
    return lines
  }
}
