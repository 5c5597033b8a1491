/// A cache of the values of defined fields and `let` names while many conditions are evaluated with
/// the same bindings.
///
/// The cache is direct-mapped. A collision only causes an expression to be evaluated again.
struct ResultCache {
  private struct Entry {
    var node: ObjectIdentifier?
    var value = Value.null
    /// The amount of budget that the evaluation used. A cache hit is charged the same amount, so
    /// caching cannot change a result.
    var cost = 0
  }

  private static let capacity = 251
  private let entries: UnsafeMutablePointer<Entry>

  /// Creates an empty cache. The caller must call `deallocate` to free it.
  init() {
    entries = .allocate(capacity: Self.capacity)
    entries.initialize(repeating: Entry(), count: Self.capacity)
  }

  func deallocate() {
    entries.deinitialize(count: Self.capacity)
    entries.deallocate()
  }

  /// - Parameter node: The node, which must not depend on the variables of an enclosing macro.
  @inline(__always)
  func value(of node: Node, _ frame: inout Frame) -> Value {
    let identity = ObjectIdentifier(node)
    let entry = entries + Int(UInt(bitPattern: identity) / 16 % UInt(Self.capacity))
    if entry.pointee.node == identity {
      frame.budget -= entry.pointee.cost
      return entry.pointee.value
    }
    let budget = frame.budget
    let value = node.evaluate(&frame)
    if frame.budget >= 0 {
      entry.pointee = Entry(node: identity, value: value, cost: budget - frame.budget)
    }
    return value
  }
}
