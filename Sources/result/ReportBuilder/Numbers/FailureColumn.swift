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

  static func < (left: Self, right: Self) -> Bool {
    (left.key.kind, left.key.name) < (right.key.kind, right.key.name)
  }
}
