import SystemModel

/// The field names of a key, ignoring case and punctuation. Empty if the spec declares no key.
struct KeyFields: Sendable {
  private var names: Set<String> = []
  /// Whether the spec says that there is no key.
  let isNone: Bool

  init(_ texts: [String] = []) {
    let fields = texts.flatMap { $0.lowercased().split { ",+/".contains($0) } }
    names = Set(fields.map { String($0.filter { $0.isLetter || $0.isNumber }) })
      .subtracting(["", "none", "no", "false"])
    isNone = names.isEmpty && !texts.isEmpty
  }

  func overlaps(_ other: KeyFields) -> Bool { !names.isDisjoint(with: other.names) }

  /// Whether both keys are declared, and have no field in common. A key that is just `id` never
  /// differs, because it can be another name for any field.
  func differs(from other: KeyFields) -> Bool {
    [names, other.names].allSatisfy { !$0.isEmpty && $0 != ["id"] } && !overlaps(other)
  }
}

/// Decides whether a safeguard on one item also protects another item.
extension AbstractDesign {
  /// Whether two requests that use the same row of one cell (an item in a store) might use
  /// different rows of the other cell. This is so if the items' declared keys differ and nothing
  /// links them.
  func areSeparate(_ first: Int, _ second: Int) -> Bool {
    item(of: first).key.differs(from: item(of: second).key) && !belongs(first, to: second)
      && !belongs(second, to: first)
  }

  private func belongs(_ child: Int, to parent: Int) -> Bool {
    let own = item(of: child)
    return own.owner?.cell == parent || own.invariants.contains(.referential)
      || cells[child].sources.contains(parent)
      || item(of: parent).reservations.contains(cells[child].item)
      || own.readers.contains { reader in
        operations[reader].steps.contains {
          $0.selectors[child]?.overlaps(item(of: parent).key) == true
        }
      }
  }

  /// Whether a consumer's events are ordered by a key that differs from the key of the item in
  /// `cell`.
  func isOrderedByOtherKey(_ consumer: Int, than cell: Int) -> Bool {
    operations[consumer].consumes.contains { consumption in
      consumption.ordering.value != .total
        && publishers[consumption.event, default: []].contains { publisher in
          operations[publisher].publishes.contains {
            $0.event == consumption.event && $0.key.differs(from: item(of: cell).key)
          }
        }
    }
  }

  /// Whether a read-modify-write is protected only by a lock or other guard on a different item,
  /// and the declared keys leave open whether concurrent requests use the same row of the guarded
  /// item.
  func reliesOnSharedRow(_ operation: Operation) -> Bool {
    let guarded = operation.guardedCells
    return operation.steps.flatMap(\.writes).contains { cell in
      !guarded.isEmpty && operation.reads(cell) && !guarded.contains(cell)
        && operation.steps.contains { $0.details(of: cell).guardKind == .unguarded }
        && !guarded.contains {
          areSeparate($0, cell) || belongs(cell, to: $0)
            || item(of: $0).key.overlaps(item(of: cell).key)
        }
    }
  }
}
