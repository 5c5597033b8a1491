import Design
import SystemGraph
import SystemModel

/// The table of a data item, with what its statements need to know about the item.
struct ItemTable {
  let item: DataNode
  let layout: TableLayout
  private(set) var table: Table
  /// The operations that select its rows by state.
  let pollers: [OperationNode]
  /// The parameters that a row stores for the jobs that pick it up later.
  private(set) var carried: [String] = []

  var name: String { table.name }

  init(_ item: DataNode, names: inout Names) {
    self.item = item
    layout = TableLayout(item)
    pollers = unique(item.readers + item.writers).filter { $0.polledItem === item }
    table = Table(
      name: Names.identifier(item.name), key: unique(layout.key.map { Names.identifier($0) }))
    table.isForItem = true

    names.register(item.name, as: table.name, among: "data items")
    addConstrainedColumns(&names)
  }

  /// Adds the columns, indexes and notes that the item's operations need.
  mutating func complete(names: inout Names) {
    addColumns(&names)
    addIndexes()
    addNotes()
  }

  func has(_ column: Column) -> Bool { table[column.name] != nil }
  func has(_ invariant: Invariant) -> Bool { item.value.invariants.values.contains(invariant) }

  /// The name of the parameter for one of the row's values.
  func parameter(_ suffix: String) -> String { Names.identifier(name, suffix) }

  /// The parameter name for a column. Standard columns get the table's name as a prefix. Fields
  /// from the spec get no prefix, because a field name has the same meaning in every table.
  func parameter(for column: String) -> String {
    guard Column.standard[column] != nil else { return column }
    return table.key.contains(parameter(column)) ? parameter("row_\(column)") : parameter(column)
  }

  var key: [Binding] { table.key.map { Binding($0, .parameter(parameter(for: $0))) } }

  /// The columns that every insert must be given, apart from the key and the status.
  var required: [String] {
    table.columns.filter { $0.initial == nil && !$0.isOptional && !table.key.contains($0.name) }
      .map(\.name).filter { $0 != Column.status.name }
  }

  mutating func carry(_ parameter: String, as kind: Column.Kind) {
    table.add(Column(parameter, kind, isOptional: true))
    carried.append(parameter)
  }

  /// The time after which a housekeeping job deletes a row.
  var retention: Double? {
    item.value.pruned?.value == true ? item.value.deletedAfter?.value.inSeconds : nil
  }

  /// Whether the table's unique index cannot be generated, because the spec does not say in which
  /// row states the value must be unique.
  var lacksUniqueIndex: Bool { layout.hasUniqueField && !table.states.isEmpty }

  /// The column from which a row's age counts.
  var ageColumn: Column { has(.statusAt) ? .statusAt : has(.updatedAt) ? .updatedAt : .createdAt }

  /// Whether a write of an operation succeeds only if the row has not changed since it was read.
  func comparesVersion(_ write: OperationPlan.ItemAccess, by operation: OperationNode) -> Bool {
    [.compareAndSet, .version].contains(write.guardKind.value)
      && [.update, .transfer, .delete].contains(TableLayout.change(write, by: operation))
      && operation.plan.reads.contains { $0.item === item && $0.isByKey }
      && operation.polledItem !== item
      && (write.states.isEmpty || write.newState == nil || !write.fields.isEmpty)
  }

  /// Whether a write succeeds only if it brings a newer version than the stored one.
  func keepsNewest(_ write: OperationPlan.ItemAccess, by operation: OperationNode) -> Bool {
    write.guardKind.value == .version && !comparesVersion(write, by: operation)
      && write.states.isEmpty
      && [.update, .upsert].contains(TableLayout.change(write, by: operation))
  }

  private var writes: [(write: OperationPlan.ItemAccess, operation: OperationNode)] {
    unique(item.writers).flatMap { operation in
      operation.allWrites.filter { $0.item === item }.map { ($0, operation) }
    }
  }

  private func fields(indexedFor search: QueryKind?) -> [String] {
    layout.indexes.filter { $0.search == search }.flatMap(\.fields)
  }

  /// The column for a field of the spec, which gives no types.
  private func column(_ field: String, _ names: inout Names) -> Column {
    let name = Names.identifier(field)
    if let standard = Column.standard[name], standard.kind != .text { return standard }
    names.register(field, as: name, among: "fields of '\(item.name)' named")
    let isRanked = item.readers.lazy.flatMap(\.plan.reads).contains { [item] in
      $0.item === item && $0.query.value == .rank && TableLayout.fields(of: $0).last == field
    }
    let isIndexed = layout.key.contains(field) || fields(indexedFor: nil).contains(field)
    return Column(
      name, isRanked ? .integer : isIndexed ? .key : .text,
      isOptional: !isIndexed && !fields(indexedFor: .text).contains(field))
  }

  var uniqueColumns: [String] {
    table.key.prefix(item.value.key == nil ? 0 : 1) + [Column.uniqueKey.name]
  }

  private mutating func addConstrainedColumns(_ names: inout Names) {
    for field in layout.key { table.add(column(field, &names)) }
    if layout.hasUniqueField {
      table.add(.uniqueKey)
      if item.value.states == nil { table.unique = uniqueColumns }
    }
    table.states = item.value.states?.value.states ?? []
    if !table.states.isEmpty { for column in [Column.status, .statusAt] { table.add(column) } }
    if layout.hasAmount {
      table.add(.amount)
      if has(.nonNegative) { table.bounds.append(Condition(.amount, .atLeast, .number(0))) }
      if has(.upperBound) {
        table.add(.capacity)
        table.bounds.append(Condition(.amount, .atMost, .column(Column.capacity.name)))
      }
    }
  }

  private mutating func addColumns(_ names: inout Names) {
    if writes.contains(where: { comparesVersion($0, by: $1) || keepsNewest($0, by: $1) }) {
      table.add(.version)
    }
    if pollers.contains(where: \.leasesRows) {
      for column in [Column.dueAt, .attempts] { table.add(column) }
    }
    if pollers.contains(where: { Lease(polling: $0)?.timesFirstAttempt == true }) {
      table.add(.firstAttemptAt)
    }
    let written = writes.flatMap(\.write.fields).filter { $0 != "all" }
    for field in fields(indexedFor: nil) + fields(indexedFor: .text) + written {
      table.add(column(field, &names))
    }
    table.add(.createdAt)
    let isRewritten = writes.contains {
      [.update, .upsert].contains(TableLayout.change($0, by: $1)) && $0.newState == nil
    }
    if isRewritten { table.add(.updatedAt) }
  }

  private mutating func addIndexes() {
    for index in layout.indexes {
      if let search = index.search, search != .text {
        if search == .location { table.isSearchedByLocation = true }
        table.notes.append(
          "Add a column and an index for the \(search.rawValue) search. Their types depend on the extension."
        )
      } else {
        table.indexes.append(
          .init(
            columns: unique(index.fields.map { Names.identifier($0) }),
            states: index.states.filter(table.states.contains), isFullText: index.search != nil))
      }
    }
  }

  private mutating func addNotes() {
    let enforced: [Invariant] =
      [.unique, .exactlyOne] + (layout.hasAmount ? [.nonNegative, .upperBound] : [])
    let open = item.value.invariants.values.filter { !enforced.contains($0) }.map(\.rawValue)
    if !open.isEmpty {
      table.notes.append(
        "No constraint enforces these invariants: \(open.joined(separator: ", ")).")
    }
    if lacksUniqueIndex {
      table.notes.append(
        "Missing: the unique index on (\(uniqueColumns.joined(separator: ", "))). Which states free the value, so that it can be used again? The spec does not say. Until you create the index for the rows in the other states, nothing refuses a second row."
      )
    }
    let creates = writes.contains {
      let change = TableLayout.change($0, by: $1)
      return [.insert, .insertIfAbsent, .upsert, .unknown].contains(change)
        || change == .increment && table.bounds.isEmpty
    }
    if !creates { table.notes.append("No operation of the spec inserts these rows.") }
  }
}

extension OperationPlan.ItemAccess {
  var isByKey: Bool { [nil, .key].contains(query.value) }
}
