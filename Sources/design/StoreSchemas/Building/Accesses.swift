import Design
import SystemGraph
import SystemModel

/// Turns one operation's reads and writes of one item into statements.
struct Accesses {
  let rows: ItemTable
  let operation: OperationNode

  var item: DataNode { rows.item }
  private var ownWrites: [OperationPlan.ItemAccess] {
    operation.allWrites.filter { $0.item === item }
  }
  var polledStates: [String] {
    operation.polledItem === item ? known(operation.value.polls?.value.state.values ?? []) : []
  }
  var amount: Value { .column(Column.amount.name) }

  func known(_ states: [String]) -> [String] { states.filter(rows.table.states.contains) }
  func change(_ write: OperationPlan.ItemAccess) -> TableLayout.Change {
    TableLayout.change(write, by: operation)
  }

  /// The key of one row in a multi-row write, with `row` as the prefix of its parameter names.
  func key(of row: String) -> [Binding] {
    rows.table.key.map { Binding($0, .parameter(Names.identifier(row, rows.parameter(for: $0)))) }
  }

  var fromKey: [Binding] { key(of: "from") }
  var toKey: [Binding] { key(of: "to") }

  // MARK: Reads

  /// The query with which a worker polls for rows in given states.
  var poll: Statement {
    let polls = operation.value.polls?.value
    let isDue = operation.leasesRows || polls?.dueWithin != nil
    var conditions = Condition.status(polledStates)
    if isDue { conditions.append(Condition(.dueAt, .atMost, .now)) }
    if let age = polls?.olderThan {
      conditions.append(Condition(.statusAt, .atMost, .time(-age.value.inSeconds)))
    }
    return .next(
      in: rows.name, where: conditions, by: isDue ? .dueAt : .statusAt,
      outputs: rows.table.key.map { Binding(rows.parameter(for: $0), .column($0)) } + carriedOutputs
    ).with { query in
      guard operation.calls.contains(where: { $0.value.destinations != nil }) else { return }
      query.note =
        "Add a condition that skips the destinations without a free slot. The spec does not name their column."
    }
  }

  private var carriedOutputs: [Binding] { rows.carried.map { Binding($0, .column($0)) } }

  /// Locks the row and reads the parameters that an earlier step saved in it.
  func recall(_ parameters: [String]) -> Statement {
    Statement(.select, rows.name, key: rows.key, onNoRow: .stop).with {
      $0.outputs = carriedOutputs.filter { parameters.contains($0.name) }
      $0.lock = .wait
    }
  }

  /// The query that polls for the rows updated since a given time.
  var changes: Statement {
    Statement(.select, rows.name, onNoRow: .end).with {
      $0.conditions = [Condition(.updatedAt, .greater, .computed("since_at"))]
      $0.selectsAll = true
      $0.order = [Column.updatedAt.name]
      $0.note =
        "Rows can commit out of time order. Start before the last time seen, by more than the longest transaction."
    }
  }

  func read(_ read: OperationPlan.ItemAccess, in step: OperationPlan.Step) -> Procedure.Action {
    let fields = unique(TableLayout.fields(of: read).map { Names.identifier($0) })
    var query = Statement(.select, rows.name)
    query.selectsAll = true
    let isRange =
      read.query.value == .rank || fields.last.flatMap { rows.table[$0] }?.kind == .time
      || read.query.value == .list && fields.count > 1
    let equal = (isRange && !read.isByKey ? fields.dropLast() : fields).map {
      Binding($0, .parameter(rows.parameter(for: $0)))
    }
    switch read.query.value {
    case .vector, .location:
      return .elsewhere("Search \(rows.name) by \(read.query.value?.rawValue ?? "").")
    case .text:
      query.searched = fields
      query.limit = read.rows.value ?? 50
    case .list, .rank:
      query.key = equal
      query.limit = read.rows.value ?? 50
      // The rest of the key breaks ties, so that no row is skipped or repeated between two pages.
      let ordered = isRange ? Array(fields.suffix(1)) : []
      query.order = unique(ordered + rows.table.key.filter { !equal.map(\.name).contains($0) })
      query.isDescending = isRange && !read.isAscending
      if read.query.value == .list, !query.order.isEmpty {
        query.cursor = query.order.map {
          .computed(Names.identifier("last", rows.parameter(for: $0)))
        }
        query.note =
          "For the first page, leave out the last condition. For the opposite order, reverse it and the sort."
      }
    case .aggregate:
      return .missing("The query on \(rows.name). The spec does not say what it aggregates.")
    case .key, nil:
      query.key = fields.isEmpty ? rows.key : equal
      prepareWrites(&query)
    }
    if read.states.contains(Lifecycle.absent) {
      let others = known(read.states).map(Names.word).joined(separator: " or ")
      query.note =
        "Go on only if there is no row\(others.isEmpty ? "" : ", or if it is \(others)")."
    } else if !read.states.isEmpty {
      query.conditions.removeAll { $0.column == Column.status.name }
      query.conditions += Condition.status(known(read.states))
      query.onNoRow = Statement.NoRowAction(read.otherwise)
    }
    let isLocked = ([step.guardKind] + ownWrites.map(\.guardKind)).contains { $0.value == .rowLock }
    if isLocked, query.selectsAll, !ownWrites.isEmpty || step.listed?.guardKind != nil {
      query.lock = .wait
    }
    return .run(query)
  }

  /// Extends a read by key to return the values that the operation's writes of the row need.
  private func prepareWrites(_ query: inout Statement) {
    if let write = ownWrites.first(where: { rows.comparesVersion($0, by: operation) }) {
      query.outputs.append(Binding(rows.parameter("version"), .column(Column.version.name)))
      // Check the state in the read, or a write to a row in the wrong state would retry forever.
      query.conditions = Condition.status(known(write.states))
    }
    if ownWrites.contains(where: setsAmount) {
      query.outputs.append(Binding(rows.parameter("old_amount"), amount))
    }
    if ownWrites.contains(where: { [.update, .transfer].contains(change($0)) }) {
      query.onNoRow = .stop
    }
    if ownWrites.contains(where: { change($0) == .transfer }) {
      query.key = []
      query.order = rows.table.key
      query.alternatives = [fromKey, toKey]
      query.note = "Reading both rows in key order keeps their locks from deadlocking."
    }
  }
}

extension Statement.NoRowAction {
  init(_ handling: MismatchHandling) {
    switch handling {
    case .stop: self = .stop
    case .retry: self = .retry
    case .skip: self = .continue
    }
  }
}
