import SystemGraph
import SystemModel

extension Lowering {
  static let item: [Trait<DataNode>] = [
    .list(.operation, "operations", "Its writers and readers.") {
      $1.operations($0.writers + $0.readers)
    },
    .list(.item, "items", "The item itself.") { $1.items([$0]) },
    .list(.operation, "writers", "The operations that write it.") { $1.operations($0.writers) },
    .list(.operation, "readers", "The operations that read it.") { $1.operations($0.readers) },
    .list(.write, "updates", "The writes to it.") { item, subjects in
      unique(item.writers).flatMap { subjects.parts(.write, of: $0) }.filter {
        $0.path == item.name
      }
    },
    .list(.service, "owners", "The service that owns it, if any.", from: "data.*.owner") {
      $1.named(.service, [$1.ownership.owner(of: $0)?.name].compactMap(\.self))
    },
    .names("stores", "Its declared stores.", from: "data.*.store", "data.*.stores") {
      $0.stores.map(\.name)
    },
    .flag("has_database", "One of those is no cache.") { $0.declaredDatabase != nil },
    .list(.name, "blueprints", "The use of a blueprint whose table it is, if any.") {
      item, subjects in
      item.tableOwner(in: subjects.graph.description).map { [subjects.name($0)] } ?? []
    },
    .word("class", "Its business meaning.", from: "data.*.class") { $0.value.dataClass?.value },
    .word("type", "Its data type.", from: "data.*.type") { $0.value.type?.value },
    .words("invariants", "What must always hold.", from: "data.*.invariants") {
      $0.value.invariants.values
    },
    .word("conflict", "The declared rule for concurrent writes.", from: "data.*.conflict") {
      $0.value.conflict?.value
    },
    .list(.region, "written_in", "The regions that accept its writes.", from: "data.*.written_in") {
      $1.named(.region, $0.value.writtenIn.values.map(\.region))
    },
    .flag("has_home", "Each item has a home.", from: "data.*.home") { $0.value.home != nil },
    .flag("has_escrow", "Each location has a share.", from: "data.*.escrow") {
      $0.value.escrow?.value == true
    },
    .flag("resident", "No copy may leave its region.", from: "data.*.resident") {
      $0.value.resident?.value == true
    },
    .flag("has_source", "It is derived from other data.", from: "data.*.derived_from") {
      !$0.value.derivedFrom.isEmpty
    },
    .list(.item, "sources", "The items that it is derived from.") {
      $1.named(.item, $0.value.derivedFrom.values)
    },
    .flag("has_parent", "It belongs to a row of another item.", from: "data.*.belongs_to.data") {
      $0.value.owner != nil
    },
    .flag("has_states", "Its rows have a status.", from: "data.*.states") {
      $0.value.states != nil
    },
    .flag("has_transient_states", "A row must leave some status.", from: "data.*.transient") {
      !$0.value.transient.isEmpty
    },
    .flag("states_data_loss", "It has its own RPO.", from: "data.*.data_loss") {
      $0.value.dataLoss != nil
    },
    .limit("data_loss", "Its own RPO.") { $0.value.dataLoss?.value.limit.duration },
    .limit("expiry", "When an item expires.", from: "data.*.expires_after") {
      $0.value.expiresAfter?.value
    },
    .time("retention", "How long an item must be kept.") { $0.value.keepFor?.value.duration },
    .count("count", "The number of items.", from: "data.*.items") { $0.value.items?.value },
    .number("item_bytes", "The size of one item.", from: "data.*.item_size") { item, _ in
      item.value.itemSize.map { Double($0.value.bytes) }
    },
    .number(
      "bytes", "The size of all items, stated or computed.", from: "data.*.size", "data.*.keep_for",
      "system.scale.average_load"
    ) { item, subjects in
      subjects.facts.budgets.items[item.name].map {
        max($0.bytes, $0.mostBytes * subjects.graph.description.averageShare)
      }
    },
    .flag("is_understated", "Its rates and its retention contradict its stated size.") {
      if case .string(let sum)? = $0.record["size_conflict"] { !sum.isEmpty } else { false }
    },
    .number("assumed_average", "The average load that the size assumes, if the spec gives none.") {
      item, subjects in
      let load = subjects.facts.budgets.items[item.name]
      return load?.bytes == load?.mostBytes ? nil : subjects.graph.description.averageShare
    },
    .number("write_rate", "The rows written per second.", from: "operations.*.writes.*.rows") {
      $1.facts.budgets.items[$0.name]?.rowsWritten
    },
    .number("hottest_share", "The share of its busiest key.", from: "data.*.hottest_key") {
      item, _ in item.value.hottestKey?.value.fraction
    },
    .names("keys", "Its stated partition key, if any.", from: "data.*.key") {
      [$0.value.key?.value].compactMap(\.self)
    },
    .names(
      "selectors", "The first field that a reader selects by, if any.",
      from: "operations.*.reads.*.by"
    ) { item in
      let reads = item.readers.lazy.flatMap(\.plan.reads).filter { $0.item === item }
      return Array(reads.compactMap(\.queryFields.first).prefix(1))
    },
  ]
}

extension DataNode {
  /// The first of its declared stores that is no cache.
  var declaredDatabase: StoreNode? { stores.first { !$0.isCache } }
}

/// An operation's write to one item.
struct Write {
  let operation: OperationNode
  let access: OperationPlan.ItemAccess

  var item: DataNode { access.item }

  /// The statuses that may precede the one that it sets.
  var priorStates: [String] {
    guard let lifecycle = item.value.states?.value,
      let new = access.newState.flatMap(lifecycle.states.firstIndex)
    else { return [] }
    return zip(lifecycle.states, lifecycle.successors).filter { $1.contains(new) }.map(\.0)
  }

  /// The first write to each item.
  static func all(of operation: OperationNode) -> [Write] {
    let accesses = operation.plan.writes
    return operation.writes.compactMap { item in
      accesses.first { $0.item === item }.map { Write(operation: operation, access: $0) }
    }
  }
}

extension Lowering {
  static let write: [Trait<Write>] = [
    .list(.operation, "operations", "The writer.") { $1.operations([$0.operation]) },
    .list(.item, "items", "The written item.") { $1.items([$0.item]) },
    .one(.operation, "operation", "The writer.") { $1[.operation, $0.operation.name] },
    .one(.item, "item", "The written item.") { $1[.item, $0.item.name] },
    .word(
      "update", "The declared kind of change.", from: "operations.*.update",
      "operations.*.writes.*.update"
    ) { $0.access.update.value },
    .flag("appends", "It adds a row.") { $0.operation.appends(to: $0.item) },
    .flag(
      "changes_state", "It tests or sets the row's status.", from: "operations.*.writes.*.from",
      "operations.*.writes.*.to"
    ) { $0.access.newState != nil || !$0.access.states.isEmpty },
    .names("prior_states", "The statuses that may precede the one that it sets.") {
      $0.priorStates
    },
    .word(
      "guard", "The declared concurrency control.", from: "operations.*.guard",
      "operations.*.writes.*.guard"
    ) { $0.access.guardKind.value },
  ]
}
