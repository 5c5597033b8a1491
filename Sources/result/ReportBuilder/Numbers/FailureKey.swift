import Analysis

/// Identifies a row of the failure table. Keys sort in display order.
struct FailureKey: Hashable, Comparable {
  enum Kind: Comparable {
    case node, zone, region
    /// A network link for which the spec declares an outage.
    case faultyLink
    case cutOff, link, sharedFate, power
  }

  let kind: Kind
  let name: String

  static func < (left: Self, right: Self) -> Bool {
    (left.kind, left.name) < (right.kind, right.name)
  }
}

extension FailureKey {
  /// Creates the key of a failure. Node failures of the same component share a key.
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
    self.init(kind: kind, name: kind == .node ? loss.component ?? loss.name : loss.name)
  }

  init(cutOff region: String) { self.init(kind: .cutOff, name: region) }
}
