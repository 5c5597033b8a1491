import Blueprints
import Design
import SystemGraph
import SystemModel

/// The tables of one store and the procedures that use them, in no particular dialect.
struct StoreModel {
  let store: StoreNode
  private(set) var items: [String: ItemTable] = [:]
  private(set) var tables: [Table] = []
  private(set) var procedures: [Procedure] = []
  /// A message for each collision in which different names map to the same identifier.
  private(set) var conflicts: [String] = []
  /// For each event, the operations that consume it from this store.
  private(set) var consumers: [String: [String]] = [:]
  /// The operations whose unfinished work another operation completes.
  let repaired: Set<String>
  let uses: [BlueprintInstance]
  private var itemTables: Set<String> = []

  var outbox: Outbox { Outbox(name: unusedTableName("outbox")) }
  var keys: IdempotencyKeys { IdempotencyKeys(name: unusedTableName("idempotency_keys")) }

  init(_ store: StoreNode, in graph: Graph) {
    self.store = store
    repaired = Set(graph.operations.flatMap(\.value.repairs.values))
    uses = graph.description.instances
    var names = Names()
    // Skip the spec entries that blueprints generate, because blueprints have their own SQL.
    let blueprints = graph.description.blueprints
    let data = unique(store.data).filter { blueprints.owner(of: $0.name, in: "data") == nil }
    for item in data { items[item.name] = ItemTable(item, names: &names) }
    for item in data { items[item.name]?.complete(names: &names) }
    itemTables = Set(items.values.map(\.name))
    let users = Set(
      (store.readers + store.writers + store.messaging + data.flatMap { $0.readers + $0.writers })
        .map(\.name))
    let operations = graph.operations.filter {
      users.contains($0.name) && blueprints.owner(of: $0.name, in: "operations") == nil
    }
    for operation in operations {
      names.register(operation.name, as: Names.word(operation.name), among: "operations")
      for event in operation.consumes where event.store === store {
        consumers[event.event, default: []].append(operation.name)
      }
    }
    conflicts = names.conflicts
    // Add columns for the parameters that pollers need. Repeat until nothing changes, because a
    // poller that inserts rows must then supply the new columns too.
    while carryInputs(of: operations) {}
    let built = operations.map { ProcedureBuilder(operation: $0, model: self).build() }
    procedures = built.flatMap(\.procedures).filter(\.isRelevant)
    tables = data.compactMap { items[$0.name]?.table } + built.compactMap(\.progress)
    addHousekeeping(for: data, operations)
  }

  func unusedTableName(_ name: String) -> String { Names.unused(name, itemTables.contains) }

  func table(_ name: String) -> Table? { tables.first { $0.name == name } }

  /// A column for each parameter that the steps use but do not obtain from their own queries.
  func inputs(of steps: [Procedure.Step]) -> [Column] {
    var known: Set<String> = []
    var columns: [Column] = []
    for action in steps.flatMap(\.actions) {
      for name in action.call?.subject ?? [] where known.insert(name).inserted {
        columns.append(Column(name, .key))
      }
      guard let statement = action.statement else { continue }
      let table = items.values.first { $0.name == statement.table }?.table
      for (name, column) in statement.inputs where known.insert(name).inserted {
        columns.append(Column(name, table?[column]?.kind ?? .key))
      }
      known.formUnion(statement.outputs.map(\.name))
      for case .computed(let name) in statement.key.map(\.value) { known.insert(name) }
    }
    return columns
  }

  /// Adds a column for each parameter that a table's pollers need. Returns whether it added any.
  private mutating func carryInputs(of operations: [OperationNode]) -> Bool {
    var isChanged = false
    for operation in operations {
      guard let item = operation.polledItem, item.home === store, !operation.lacksProtocol else {
        continue
      }
      let steps = ProcedureBuilder(operation: operation, model: self).build().procedures[0].steps
      for column in inputs(of: steps) where items[item.name]?.carried.contains(column.name) == false
      {
        items[item.name]?.carry(column.name, as: column.kind)
        isChanged = true
      }
    }
    return isChanged
  }

  private mutating func addHousekeeping(for data: [DataNode], _ operations: [OperationNode]) {
    let statements = procedures.flatMap(\.statements)
    var jobs: [Procedure] = []
    if statements.contains(where: { $0.table == outbox.name }) {
      tables.append(outbox.table)
      let events = operations.flatMap(\.publishes)
      let brokers: [String] = events.map { $0.store?.name ?? "broker" }
      jobs += unique(brokers).filter { broker in
        statements.contains { $0.assignments.first?.value == .text(Outbox.relayName(to: broker)) }
      }.map(outbox.relay)
    }
    let records = statements.filter { $0.table == keys.name }
    if !records.isEmpty {
      tables.append(keys.table)
      if records.contains(where: { $0.assignments.count > 1 }) { jobs.append(keys.lookup) }
      jobs.append(.pruning(keys.name, where: [Condition(.expiresAt, .atMost, .now)]))
    }
    for (index, item) in data.enumerated() {
      guard let rows = items[item.name], let retention = rows.retention
      else { continue }
      // Add no pruning job for archived rows, because the export job must delete them after
      // copying.
      if item.readers.contains(where: { !$0.isRequest && $0.writes.contains(where: \.isBlob) }) {
        tables[index].notes.append(
          "Delete a row after \(timeText(retention)), once it has been exported.")
        continue
      }
      let waiting =
        item.value.transient.values
        + rows.pollers.flatMap { $0.value.polls?.value.state.values ?? [] }
      let final = rows.table.states.filter { !waiting.contains($0) }
      guard final.isEmpty == rows.table.states.isEmpty else { continue }
      tables[index].indexes.append(
        .init(columns: [rows.ageColumn.name], states: final, isForPruning: true))
      jobs.append(
        .pruning(
          rows.name,
          where: Condition.status(final) + [Condition(rows.ageColumn, .atMost, .time(-retention))]))
    }
    procedures += jobs
  }
}
