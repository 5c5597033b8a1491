import Knowledge
import SystemGraph
import SystemModel

/// The load on a store, with the most favorable plausible inputs.
package struct StoreLoad: Sendable {
  package var measures: [LoadMeasure: Double] = [:]
  /// The number of shards that can share the load, given that a tenant cannot be split.
  package var usableShards = 1.0
  /// The requests per second of the writers and publishers that declare a `rate`.
  package var statedRequests = 0.0
  /// The throughput of one deployment of the store, in the units of the product's quotas.
  package var throughput: [LimitName: Double] = [:]
  /// The largest item or message, and the data item that gives its size.
  package var largest: (item: String, bytes: Double)?
}

/// The sizes of data items and the load on stores.
extension Worksheet {
  /// The factor by which a computed size must exceed the declared size to contradict it.
  private static let sizeTolerance = 2.0

  /// Returns the time for which a row of the item stays in a store.
  func lifetime(of item: DataNode, in store: StoreNode?) -> Estimate {
    let own = Estimate(item.value.deletedAfter, "expires_after")
    return (own ?? Estimate(item.value.keepFor, "keep_for") ?? .unlimited)
      .capped(at: store.flatMap { model.limit(.retention, of: $0)?.value } ?? .unlimited)
  }

  /// Adds the bytes that the item's writers append in a given time, at their average rates.
  func addAppends(to item: DataNode, for time: Estimate, compressed: Bool, _ sum: inout Sum) {
    guard let size = Estimate(item.value.itemSize, "item_size") else { return }
    let factor = compressed ? item.compression : .one
    for writer in item.writers where writer.appends(to: item) {
      let isAverage =
        writer.value.rate.map { $0.value.window > 3600 } ?? (writer.period != nil)
      let rows = model.rows(
        writer.plan.writes.first { $0.item === item }?.rows ?? .unknown, of: writer)
      let share =
        dailyShare(of: writer).map { Estimate.one * $0 } ?? (isAverage ? .one : averageShare)
      let rate = model.offeredRuns(of: writer) * rows * share
      sum.add(
        rate * size * time / factor,
        "\(Unit.perSecond.text(rate.low)) on average × \(Unit.bytes.text(size.low)) × "
          + Unit.seconds.text(time.low) + (factor.low > 1 ? " / \(Unit.number(factor.low))" : "")
          + " (\(code(writer.name)))")
    }
  }

  /// Returns the size that the item reaches within its retention period, or `nil` if it has no such
  /// period or rows are deleted earlier.
  private func retainedBytes(of item: DataNode) -> (total: Estimate, text: String)? {
    guard item.value.itemSize != nil, case let time = lifetime(of: item, in: item.home),
      time.high.isFinite,
      !item.writers.contains(where: { writer in
        !writer.countsRuns
          && writer.plan.writes.contains { $0.item === item && $0.update.value == .delete }
      }), item.drainer == nil
    else { return nil }
    var sum = Sum()
    addAppends(to: item, for: time, compressed: false, &sum)
    return sum.result(.bytes)
  }

  /// Returns the item's size before compression.
  func bytes(of item: DataNode) -> Estimate {
    item.declaredBytes ?? retainedBytes(of: item)?.total ?? .zero
  }

  /// Returns the calculation that contradicts the item's declared size, if there is one.
  func understatedSize(of item: DataNode) -> String? {
    guard let declared = item.declaredBytes?.low else { return nil }
    var computed = [retainedBytes(of: item)].compactMap(\.self)
    if let (count, each) = item.factors {
      computed.append(
        (count * each, "\(counted(count.low, "item")) × \(Unit.bytes.text(each.low))"))
    }
    return computed.first { $0.total.low > declared * Self.sizeTolerance }.map {
      "\($0.text) = \(Unit.bytes.text($0.total.low)), but the declared size is "
        + Unit.bytes.text(declared)
    }
  }

  /// Returns the effective number of shards, given that a tenant cannot be split. For example, it
  /// is at most 4 if the largest tenant has 25% of the data.
  func usableShards(of store: StoreNode) -> Estimate {
    let shards = Estimate(store.value.shards, "shards") ?? .one
    guard shards.low > 1, !store.provided.has(.splitsItself) else { return shards }
    // Items are weighted by size, and count alike if no size is known.
    let sizes = store.data.map { ($0.declaredBytes?.low ?? 0) / $0.compression.low }
    let total = sizes.reduce(0, +)
    let share = zip(store.data, sizes).reduce(Estimate.zero) { share, entry in
      let weight = total > 0 ? entry.1 / total : 1 / Double(sizes.count)
      return share + (Estimate(entry.0.value.largestTenant, "largest_tenant") ?? .zero) * weight
    }
    return share.isZero ? shards : shards.capped(at: .one / share)
  }

  /// Returns the load on every store. Reads behind a cache do not count for its source.
  func storeLoads() -> [String: StoreLoad] {
    var loads: [String: StoreLoad] = [:]
    var searched: [String: Set<String>] = [:]
    var scanned: [String: Set<String>] = [:]
    for operation in graph.operations where !operation.stores.isEmpty {
      let runs = model.runs(of: operation, .peak).low
      func add(_ measure: LoadMeasure, _ count: Double, to store: StoreNode) {
        loads[store.name, default: StoreLoad()].measures[measure, default: 0] += runs * count
      }
      let (writes, reads) = (operation.plan.writes, operation.plan.reads)
      for store in operation.writtenStores {
        // The items that one request writes together count as one write.
        let rows = writes.filter { $0.stores.contains(identical: store) }
          .map { model.rows($0.rows, of: operation).low }
        add(.writes, 1, to: store)
        add(.rowsWritten, rows.max() ?? 1, to: store)
      }
      let direct = reads.filter { $0.cache.value == nil }
      for store in unique(direct.flatMap(\.stores)) {
        add(.reads, 1, to: store)
        let isFresh =
          operation.value.readsFrom?.value == .leader
          || store.kind != nil && !operation.readsFromNonLeader
        if isFresh { add(.freshReads, 1, to: store) }
      }
      for cache in unique(reads.compactMap(\.cache.value)) where cache.kind != nil {
        add(.reads, 1, to: cache)
      }
      for read in direct {
        let index = read.query.value == .key ? nil : read.stores.first(where: \.isProjection)
        guard let store = index ?? read.primary else { continue }
        if let rows = read.rows.value { add(.rowsRead, Double(rows), to: store) }
        if read.query.value?.isSearch == true {
          add(.searches, 1, to: store)
          searched[store.name, default: []].insert(read.item.name)
        } else if read.scansAll {
          scanned[store.name, default: []].insert(read.item.name)
          add(.rowsRead, Double(read.item.value.items?.value ?? 0), to: store)
        }
      }
    }
    for store in graph.stores {
      var load = loads[store.name] ?? StoreLoad()
      for item in store.data {
        let bytes = bytes(of: item) / item.compression
        load.measures[.size, default: 0] += bytes.low
        for (measure, items) in [(LoadMeasure.searchedSize, searched), (.scannedSize, scanned)]
        where items[store.name]?.contains(item.name) == true {
          load.measures[measure, default: 0] += bytes.low
        }
      }
      addQuotaUse(of: store, to: &load)
      load.measures = load.measures.filter { $0.value > 0 }
      load.usableShards = usableShards(of: store).low
      for writer in store.writers where writer.value.rate != nil {
        load.statedRequests += model.runs(of: writer, .peak).low
      }
      loads[store.name] = load
    }
    return loads
  }
}

extension DataNode {
  /// The number of items and the size of one, if the spec gives both.
  fileprivate var factors: (count: Estimate, each: Estimate)? {
    guard let count = Estimate(value.items, "items"),
      let each = Estimate(value.itemSize, "item_size")
    else { return nil }
    return (count, each)
  }

  /// The size before compression: the declared `size`, or else the item count times the item size.
  var declaredBytes: Estimate? {
    Estimate(value.size, "size") ?? factors.map { $0.count * $0.each }
  }

  var compression: Estimate { Estimate(value.compression, "compression") ?? .one }
}
