import TextFormatting
import Markup
import ReportModel

/// A table of each fault's effect on the operations. An HTML page shows it as a grid with one
/// column per group of operations.
struct FaultTable {
  private typealias Effect = ReportedFigures.Fault.Effect

  let rows: [ReportedFigures.Fault]
  let operations: [String]

  /// The maximum number of operation columns per table.
  private static let columnLimit = 8

  func lines(isForPage: Bool) -> [String] { (isForPage ? grid(rows) : nil) ?? list(rows) }

  private func pathText(_ effect: Effect) -> String {
    effect.path.map(MarkdownText.tableCode).joined(separator: " → ")
  }

  private func list(_ rows: [ReportedFigures.Fault]) -> [String] {
    ["| fault | effect | longest causal path |", "|---|---|---|"]
      + rows.map { row in
        var groups: [(key: String, members: [String])] = []
        for (operation, effect) in row.effects.sorted(by: { $0.effect.rank > $1.effect.rank }) {
          groups.add([operation], to: effect.text)
        }
        let effects = groups.prefix(4).map {
          "\(Phrasing.subjects($0.members, limit: 3, style: MarkdownText.tableCode)): \($0.key)"
        }
        let more = groups.count > effects.count ? "; …" : ""
        let longest = row.effects.map(\.effect).max { $0.path.count < $1.path.count }
        let path = longest.flatMap { $0.path.count > 2 ? pathText($0) : nil } ?? "direct"
        return "| \(row.title) | \(effects.joined(separator: "; "))\(more) | \(path) |"
      }
  }

  /// Renders a grid of faults by operations, or returns `nil` if it would be too wide.
  private func grid(_ rows: [ReportedFigures.Fault]) -> [String]? {
    var cells: [String: [Effect?]] = [:]
    for (index, row) in rows.enumerated() {
      for (operation, var effect) in row.effects {
        // Drop the last name in the fault's propagation path, so that operations with otherwise
        // identical effects share a column.
        effect.path.removeLast()
        cells[operation, default: Array(repeating: nil, count: rows.count)][index] = effect
      }
    }
    var columns: [(names: [String], cells: [Effect?])] = []
    for name in operations {
      guard let own = cells[name] else { continue }
      if let same = columns.firstIndex(where: { $0.cells == own }) {
        columns[same].names.append(name)
      } else {
        guard columns.count < Self.columnLimit * 4 else { return nil }
        columns.append(([name], own))
      }
    }
    // Wide grids are split into several tables.
    let tables = stride(from: 0, to: columns.count, by: Self.columnLimit).map { start in
      let part = columns[start...].prefix(Self.columnLimit)
      let names = part.map { Phrasing.subjects($0.names, limit: 2, style: MarkdownText.tableCode) }
      let lines = rows.indices.filter { index in part.contains { $0.cells[index] != nil } }.map {
        index in
        let texts = part.map { cell($0.cells[index]) }
        return "| \(rows[index].title) | \(texts.joined(separator: " | ")) |"
      }
      let rule = "|" + String(repeating: "---|", count: part.count + 1)
      return ["| fault | \(names.joined(separator: " | ")) |", rule] + lines
    }
    return Array(tables.joined(separator: [""]))
  }

  private func cell(_ effect: Effect?) -> String {
    guard let effect else { return "up" + HeatCell.good.mark }
    let path = effect.path.count > 1 ? ", via \(pathText(effect))" : ""
    return effect.text + path + effect.heat.mark
  }
}
