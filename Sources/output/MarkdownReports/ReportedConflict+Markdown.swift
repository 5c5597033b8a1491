import Markup
import ReportModel

extension ReportedConflict {
  /// The table of options, and what the rest of the report assumes about them.
  ///
  /// - Parameter hasFix: Whether the fix for the recommended option follows the table.
  func optionBlocks(hasFix: Bool) -> [String] {
    let hasChanges = options.contains { $0.change != nil }
    let rows = options.enumerated().map { index, option in
      let change = option.change ?? (index == 0 && hasFix ? "See below" : "–")
      return [
        index == 0 ? "**\(firstLabel):** \(option.action)" : option.action, option.cost ?? "–",
      ]
        + (hasChanges ? [change] : [])
    }
    let header = ["option", "cost"] + (hasChanges ? ["change in the spec"] : [])
    let table = MarkdownText.table(header, rows.map { $0.map(MarkdownText.cell) })
    let reason = justification ?? "The spec gives no reason to prefer one; `priorities` can."
    return [table, "\(reason) \(assumption)"].compactMap(\.self)
  }

  private var assumption: String {
    switch treatment {
    case .followed: "The rest of this report assumes the first option."
    case .followedWithNewFlow:
      "Analyze again after you choose, because some later steps may become unnecessary."
    case .taken: "This design assumes the first option."
    case .open:
      "This design takes none of these options, and the results show what it misses. To take one, change the spec."
    }
  }
}
