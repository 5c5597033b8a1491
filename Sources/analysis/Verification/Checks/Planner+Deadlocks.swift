import Algorithms

/// The order in which a transaction locks two rows: it requests one lock while it holds the other.
struct LockOrder: Hashable, Sendable {
  let held: Int
  let wanted: Int
}

/// Builds the groups that check for deadlocks: two or three transactions whose lock orders form a cycle.
extension Planner {
  static func index(_ plans: [Plan]) -> [LockOrder: [Int]] {
    var index: [LockOrder: [Int]] = [:]
    for operation in plans.indices {
      for order in plans[operation].lockOrders where index[order, default: []].count < 2 {
        index[order, default: []].append(operation)
      }
    }
    return index
  }

  /// Returns the groups in which the operation might deadlock. Each pair of operations is checked
  /// once, as part of the later operation's check.
  func deadlockGroups(operation: Int) -> [Group] {
    plans[operation].lockOrders.flatMap { order -> [Group] in
      if isAppendOnly(order.held) || isAppendOnly(order.wanted) { return [] }
      let opposite = LockOrder(held: order.wanted, wanted: order.held)
      let rivals = (lockOrders[opposite] ?? []) + (lockOrders[order] ?? []).prefix(1)
      let pairs = rivals.filter { $0 < operation }.map { rival in
        var group = pair(.noDeadlock, operation, rival, cells: [order.held, order.wanted])
        group.faultBudget = 0
        return group
      }
      return lockOrders[opposite] == nil ? pairs + triangles(closedBy: operation, in: order) : pairs
    }
  }

  /// Whether the cell is a log whose rows are only inserted and never read under a lock, so that no
  /// two operations wait for the same row.
  private func isAppendOnly(_ cell: Int) -> Bool {
    design.item(of: cell).type == .log
      && plans.allSatisfy { plan in
        plan.actions.allSatisfy {
          $0.instruction.opcode != .lockRows || !$0.rows.contains(cell) || $0.keys.contains(cell)
        }
      }
  }

  /// Returns the three-way deadlocks in which two operations listed earlier complete a cycle with
  /// this lock order.
  private func triangles(closedBy operation: Int, in order: LockOrder) -> [Group] {
    (lockedAfter[order.wanted] ?? []).compactMap { between in
      guard let second = lockOrders[LockOrder(held: order.wanted, wanted: between)]?.first,
        let third = lockOrders[LockOrder(held: between, wanted: order.held)]?.first,
        second != third, max(second, third) < operation
      else { return nil }
      return Group(
        property: .noDeadlock, roles: [operation, second, third].map(Group.Role.init),
        roots: [0, 1, 2], cells: [order.held, order.wanted, between])
    }
  }
}

extension Plan {
  /// The orders in which the plan locks pairs of rows. The rows of one step count as locked
  /// together, because the spec does not order them.
  fileprivate var lockOrders: [LockOrder] {
    var held: [Int] = []
    var orders: [LockOrder] = []
    for position in actions.indices where fitsModel {
      if !held.isEmpty {
        for row in actions[position].rows where !held.contains(row) {
          orders += held.map { LockOrder(held: $0, wanted: row) }
        }
      }
      if actions[position].instruction.opcode == .lockRows {
        held = (held + actions[position].rows).uniqued(on: \.self)
      } else if actions[position].instruction.releasesRows {
        held = []
      }
    }
    return orders.uniqued(on: \.self)
  }
}
