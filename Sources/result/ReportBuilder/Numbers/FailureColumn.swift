import Analysis
import Markup

/// A column of the failure table. Columns sort in display order.
struct FailureColumn: Comparable {
  enum Kind: Comparable {
    case node, zone, region
    /// A network link for which the spec declares an outage. It sorts early because a wide table
    /// drops its last columns.
    case faultyLink
    case cutOff, link, sharedFate, power
  }

  struct Key: Hashable {
    let kind: Kind
    let name: String
  }

  let key: Key

  /// Creates the column for a failure. Node failures of the same component share a column.
  init(_ loss: FailureCase) {
    let kind: Kind =
      switch loss.kind {
      case .node: .node
      case .zone: .zone
      case .region: .region
      case .link: loss.isExpected ? .faultyLink : .link
      case .sharedFate: .sharedFate
      case .power: .power
      }
    key = Key(kind: kind, name: kind == .node ? loss.component ?? loss.name : loss.name)
  }

  init(cutOff region: String) { key = Key(kind: .cutOff, name: region) }

  /// Returns a shared heading for one or more columns of the same kind.
  static func heading(_ columns: [FailureColumn]) -> String {
    let names = columns.map(\.key.name)
    let plain = MarkdownText.cell(MarkdownText.inline(names[0]))
    // Join the names with "or", because the failures occur one at a time.
    let codes = names.map(MarkdownText.tableCode)
    let others = codes.dropLast().joined(separator: ", ")
    let listed = codes.count > 1 ? "\(others) or \(codes[codes.count - 1])" : codes[0]
    return switch columns[0].key.kind {
    case .node, .zone: listed
    case .faultyLink: "network partition \(listed)"
    case .link:
      names.count > 3
        ? "network partition \(MarkdownText.tableCode(names[0])) or one of \(names.count - 1) others"
        : "network partition \(listed)"
    case .region: "region \(listed)"
    case .cutOff:
      "\(names.count > 1 ? "one of " : "")\(Phrasing.subjects(names, limit: 4, style: MarkdownText.tableCode)) partitioned"
    case .sharedFate, .power: plain
    }
  }

  static func < (left: Self, right: Self) -> Bool {
    (left.key.kind, left.key.name) < (right.key.kind, right.key.name)
  }
}
