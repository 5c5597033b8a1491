/// A bit set of node IDs from 0 to 63.
package struct NodeGroup: Sendable, Hashable, ExpressibleByArrayLiteral, CustomStringConvertible {
  /// The bit mask, in which bit i is set if node i is a member.
  package var bits: UInt64

  @inlinable package init(bits: UInt64 = 0) { self.bits = bits }

  /// Creates a group from `nodes`, ignoring IDs that are out of range.
  package init(_ nodes: some Sequence<NodeID>) {
    bits = 0
    for node in nodes where (0..<64).contains(node) { bits |= 1 << UInt64(node) }
  }

  package init(arrayLiteral nodes: NodeID...) { self.init(nodes) }

  @inlinable package var count: Int { bits.nonzeroBitCount }
  @inlinable package var isEmpty: Bool { bits == 0 }

  @inlinable package func contains(_ node: NodeID) -> Bool {
    (0..<64).contains(node) && bits & 1 << UInt64(node) != 0
  }

  @inlinable package mutating func insert(_ node: NodeID) {
    if (0..<64).contains(node) { bits |= 1 << UInt64(node) }
  }

  @inlinable package func union(_ other: NodeGroup) -> NodeGroup {
    NodeGroup(bits: bits | other.bits)
  }
  @inlinable package func intersection(_ other: NodeGroup) -> NodeGroup {
    NodeGroup(bits: bits & other.bits)
  }
  package func symmetricDifference(_ other: NodeGroup) -> NodeGroup {
    NodeGroup(bits: bits ^ other.bits)
  }

  /// The nodes in ascending order.
  package var nodes: [NodeID] {
    var nodes: [NodeID] = []
    nodes.reserveCapacity(count)
    var rest = bits
    while rest != 0 {
      nodes.append(rest.trailingZeroBitCount)
      rest &= rest - 1
    }
    return nodes
  }

  package var description: String { "\(nodes)" }
}
