import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Splits a store without a product into shards, and says what that does to its transactions and reads.
struct Sharding {
  private let store: StoreNode
  private let items: [DataNode]
  /// The shard key of each item, and the items that take theirs from another item.
  private var keys: [String: String] = [:]
  private var companions: [DataNode] = []
  /// The items whose key comes from their queries, and those that are assumed to share one.
  private var listed: [DataNode] = []
  private var joined: [DataNode] = []
  private var synced: [DataNode] = []
  private var sequenced: [DataNode] = []
  private var count = 1
  private var fullest: (measure: LoadMeasure, load: Double, each: Double)?

  /// The measures that more shards relieve. Searches and scans call for another path instead.
  private static let measures: [LoadMeasure] = [
    .writes, .rowsWritten, .writeBytes, .reads, .freshReads, .size,
  ]

  /// Returns `nil` if one shard is enough after a year of growth, or if the data has no independent keys.
  init?(_ store: StoreNode, _ sketch: Sketch, _ workload: Workload) {
    self.store = store
    items = store.data.filter { $0.home === store && !store.isCache && !$0.isBlob }
    let capacity = StoreCapacity(
      store, in: workload.graph, workload.facts.budgets, workload.input.knowledge)
    let isOver = capacity.usages.contains {
      Self.measures.contains($0.measure) && isOverCapacity($0.factor * workload.growth)
    }
    let tables = workload.outlineTables.value.filter { $0.store == store.name }
    let isOneSequence =
      store.writers.contains { $0.plan.requirements.ordering?.value == .total }
      || items.contains { $0.invariants.contains(.sequentialID) && $0.value.key == nil }
    guard isOver, !isOneSequence, store.kind != nil,
      sketch.placement(of: store.name)?.archetype.kind != .device
    else { return nil }
    let split = Set(sketch.choices.filter { HotKeys.splitOptions.contains($0.id) }.map(\.subject))
    synced = items.filter { item in
      item.value.key == nil
        && workload.graph.data.contains {
          $0.value.derivedFrom.values.contains(item.name)
            && $0.home?.allRegions.contains(where: workload.input.offline.contains) == true
        }
    }
    assignKeys(split: split, workload)
    let loads = capacity.usagesOfShard(keyedBy: { [keys] in keys[$0.name] }).filter {
      Self.measures.contains($0.measure)
    }.map { usage in
      let added = usage.measure == .size ? tables.reduce(0) { $0 + $1.bytes } : 0
      return (
        measure: usage.measure, load: (usage.demand + added) * workload.growth, each: usage.limit
      )
    }
    guard let most = loads.max(by: { $0.load / $0.each < $1.load / $1.each }) else { return nil }
    count = min(max(2, whole(most.load / most.each)), StoreSizing.mostShards)
    fullest = most
  }

  /// An item has its stated key, or else the field by which it is listed, or else its own ID. A new row, or one part
  /// of a split amount, goes wherever its transaction already writes.
  private mutating func assignKeys(split: Set<String>, _ workload: Workload) {
    for item in items {
      let field =
        item.value.key == nil && item.invariants.isEmpty ? item.listingField(workload) : nil
      let isSequenced =
        item.value.key == nil && field == nil && item.isLog
        && item.writers.allSatisfy { $0.writes.count == 1 }
        && (item.readers + item.writers).contains { workload.needs(of: $0).ordering == "per-key" }
      if field != nil { listed.append(item) }
      if isSequenced { sequenced.append(item) }
      keys[item.name] =
        item.value.key?.value ?? field
        ?? (isSequenced
          ? "entity-id" : synced.contains(identical: item) ? "owner-id" : "\(item.name)-id")
    }
    let open = items.filter {
      $0.value.key == nil && !(listed + sequenced + synced).contains(identical: $0)
    }
    let movable = items.filter {
      split.contains($0.name)
        || open.contains(identical: $0) && $0.invariants.isEmpty && $0.onlyAccumulates
    }
    var fixed = items.filter { !movable.contains(identical: $0) }
    // Rows without an invariant can take the key of the rows that they are written with. Two contended items cannot.
    for item in open
    where fixed.contains(identical: item) && !item.isContended && !item.isBusinessRecord {
      guard let partner = item.writtenWith.first(where: fixed.contains(identical:))
      else { continue }
      keys[item.name] = keys[partner.name]
      fixed.removeAll { $0 === item }
      joined = unique(joined + [partner, item])
    }
    for item in movable {
      let partner = item.writtenWith.first(where: fixed.contains(identical:))
      guard let partner, keys[partner.name] != keys[item.name] else { continue }
      keys[item.name] = keys[partner.name]
      companions.append(item)
    }
  }

  func apply(to sketch: inout Sketch) -> Figures {
    sketch.stores[store.name].fill(["shards": .number(count)])
    for item in items { sketch.data[item.name]["key"] = keys[item.name].map(YAMLValue.text) }
    let crossing = store.family == .relational ? unique(store.writers).filter(crossesShards) : []
    for writer in crossing where writer.value.steps.isEmpty && writer.effects.isEmpty {
      sketch.operations[writer.name].fill([
        "coordinated_by": "two-phase-commit", "progress": "durable",
      ])
    }
    let unkeyed = items.filter {
      $0.value.key == nil
        && !(companions + listed + joined + sequenced + synced).contains(identical: $0)
    }
    let keyed = items.filter { !companions.contains(identical: $0) }.groups { keys[$0.name] }
    let own: Figures = [
      "keys": keyed.isEmpty
        ? nil : English.list(keyed.map { "\($0.labels) by \(code(keys[$0[0].name] ?? ""))" }),
      "companions": codes(companions.map(\.name)), "crossing": codes(crossing.map(\.name)),
      "scattered": codes(unique(store.readers).filter(readsEveryShard).map(\.name)),
      "identified": codes(unkeyed.map(\.name)), "listed": codes(listed.map(\.name)),
      "joined": codes(joined.map(\.name)), "synced": codes(synced.map(\.name)),
      "sequenced": codes(sequenced.map(\.name)),
      "polling": codes(
        unique(store.writers).filter {
          $0.consumes.contains { $0.store === store } && $0.calls.isEmpty
        }.map(\.name)),
      "unique": codes(items.filter { $0.invariants.contains(.unique) }.map(\.name)),
    ]
    return own.merging(Self.figures(count, fullest, of: store)) { $1 }
  }

  private func crossesShards(_ writer: OperationNode) -> Bool {
    writer.commits.contains { commit in
      let written = commit.filter(items.contains(identical:))
      return Set(written.map { keys[$0.name] }).count > 1
        || written.contains { !$0.invariants.isDisjoint(with: [.sumPreserved, .balanced]) }
    }
  }

  private func readsEveryShard(_ reader: OperationNode) -> Bool {
    reader.plan.reads.contains { read in
      guard let key = keys[read.item.name], read.cache.value == nil else { return false }
      let isByKey =
        read.queryFields.isEmpty
        ? [nil, .key].contains(read.query.value) : read.queryFields.contains(key)
      return !isByKey
        || companions.contains(identical: read.item)
          && !reader.writes.contains(identical: read.item)
    }
  }

  /// The number of shards, and the arithmetic behind it.
  static func figures(
    _ count: Int, _ fullest: (measure: LoadMeasure, load: Double, each: Double)?,
    of store: StoreNode
  ) -> Figures {
    let shards = "\(countText(Double(count))) \(store.role == .broker ? "partitions" : "shards")"
    guard let (measure, load, each) = fullest, load > each else { return ["shards": shards] }
    return [
      "shards": shards,
      "load":
        (load / each - (load / each).rounded(.down) < 0.001 && count > Int(load / each)
        ? "just over " : "") + measure.text(load), "each": measure.amount(rounded(each)),
      "primary": store.isSourceOfTruth ? "" : nil,
      "least": count > max(2, whole(load / each)) ? "" : nil,
    ]
  }
}

extension OperationNode {
  /// The items that each of its transactions writes.
  fileprivate var commits: [[DataNode]] {
    guard !value.steps.isEmpty else { return [writes] }
    return plan.steps.enumerated().groups { $1.transaction.value.map { "\($0)" } ?? "step \($0)" }
      .map { $0.flatMap(\.element.writes).map(\.item) }
  }
}

extension DataNode {
  /// The other items that a transaction writes together with this one.
  fileprivate var writtenWith: [DataNode] {
    writers.flatMap(\.commits).filter { $0.contains(identical: self) }.joined().filter {
      $0 !== self
    }
  }
  /// The first field of the busiest query that lists its rows.
  fileprivate func listingField(_ workload: Workload) -> String? {
    readers.sorted { workload.rate(of: $0) > workload.rate(of: $1) }.lazy.flatMap(\.plan.reads)
      .first { $0.item === self && $0.query.value == .list && !$0.queryFields.isEmpty }?.queryFields
      .first
  }
}
