/// The few operations and cells that one search covers.
///
/// Each check has its own groups, because one shared table would otherwise connect the whole system.
struct Group: Sendable {
  enum Role: Hashable, Sendable {
    case operation(Int, consumption: Int)
    /// The change stream that updates or invalidates a copy.
    case stream(copy: Int)
    /// An unknown writer, such as an external service, for source data that no operation writes.
    case owner(source: Int)
    /// Code outside the spec, assumed to set a state that no listed operation reaches.
    case transition(cell: Int, from: StateSet, to: UInt8)

    init(_ operation: Int) { self = .operation(operation, consumption: 0) }

    var operation: Int? { if case .operation(let index, _) = self { index } else { nil } }
  }

  var property: Property
  /// The participants in the search. Outside a workflow, a role can trigger only later roles.
  var roles: [Role]
  /// For each intent (a request, message or scheduled run), the operation that handles it first,
  /// as an index into `roles`.
  var roots = [0]
  /// The index of the role that the property applies to.
  var subject = 0
  var cells: [Int] = []
  var faultBudget = 0
  var faults: Faults = []
  /// Whether the checked operation is a follow-up request: the same user sends it after the first
  /// operation in `roles` has responded.
  var subjectFollows = false
  /// For the `invariant` property, the number of leading cells that the invariant spans.
  var constrainedCells = 0
  var inferences: [Inference] = []
  var concern: Concern?
  /// The cells (items in a store) that hold reservations against the checked amount, such as stock.
  /// The model merges them into the checked cell, `cells[0]`.
  var reservations: [Int] = []
  /// Whether the first role checks a bounded amount, such as stock, and a later message handler
  /// consumes it.
  var isApproval = false
  /// The items, other than the checked one, that the two requests lock or validate. Such an item
  /// serializes the requests only if both requests use the same row of it.
  var incidentalRows: [Protection] = []
  /// The cells in which the two requests use different rows.
  var separateRows: [Int] = []
  /// Whether a declared guard is on an item with a different key than the checked item.
  var hasSeparateGuard = false
  /// Whether the two messages can have different partition keys, and so can be reordered.
  var hasSeparateKeys = false
  /// Whether the group checks for write skew: each of the two roles writes an item that the other
  /// reads.
  var isSkew = false
  /// The maximum number of concurrent runs if the group is a workflow, and otherwise `nil`. In a
  /// workflow, row states are tracked for the first `entities` elements of `cells`.
  var concurrentRuns: Int?
  var entities = 0
  /// The operations whose upstream triggers were removed from the workflow. They may start at any
  /// time, or never.
  var inputs: [Int] = []
  /// Whether the rows exist from the start, even if the workflow can create them.
  var startsWithRow = false
  /// Whether to treat a read as current if only the product's default settings let it lag.
  var ignoresDefaultLag = false
  /// Whether a row may skip intermediate states of its lifecycle.
  var allowsSkippedStates = false
  /// Whether the workflow is reduced to the operations that the spec says precede, continue or
  /// repair the checked one. It is searched only if the check's other groups have no violation.
  var isLinkedOnly = false

  /// The operations that are allowed to run, or `nil` if the whole workflow runs. Faults are
  /// injected only into the first operation in the list.
  var active: [Int]?
  /// The number of states after which a search is undecided.
  var stateLimit = 0

  var isWorkflow: Bool { concurrentRuns != nil }

  /// Whether the checked operation reads back its own write within one run.
  var readsBack: Bool { property == .readYourWrites && roles.count == 1 }

  var operations: [Int] { roles.compactMap(\.operation) }
}

/// A check whose groups have been chosen but not yet searched.
struct PlannedCheck: Sendable {
  let id: Check.ID
  /// The index of the data item, operation or lock that is checked.
  let subject: Int
  var groups: [Group]
  /// Whether some groups were omitted because there were too many combinations of operations.
  var isTruncated = false

  /// The check without the workflows in which runs overlap.
  var sequential: PlannedCheck {
    let kept = groups.filter { $0.concurrentRuns != 2 }
    return PlannedCheck(
      id: id, subject: subject, groups: kept, isTruncated: isTruncated || kept.count < groups.count)
  }
}
