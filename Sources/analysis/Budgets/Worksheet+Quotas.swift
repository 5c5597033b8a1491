import Knowledge
import SystemGraph
import SystemModel

/// The load on a store, measured as its product's quotas and size limits measure it.
extension Worksheet {
  /// Returns the item whose size is a lower bound on the size of an operation's messages.
  ///
  /// That is an item that the broker holds. Otherwise, if the publisher writes nothing itself, it is
  /// an item that a consumer appends without consulting any other source.
  func payload(of publisher: OperationNode, in broker: StoreNode) -> DataNode? {
    var items = broker.data
    if items.isEmpty, publisher.writes.isEmpty {
      let events = publisher.publishes.filter { $0.store === broker }.map(\.event)
      for consumer in broker.messaging
      where consumer.reads.isEmpty && consumer.calls.isEmpty && consumer.consumes.count == 1
        && events.contains(consumer.consumes[0].event)
      {
        items += consumer.plan.writes.filter { write in
          write.item.value.dataClass?.value != .blob
            && (write.update.value == .insert || consumer.appends(to: write.item))
        }.map(\.item)
      }
    }
    return items.filter { $0.itemBytes > 0 }.min { $0.itemBytes < $1.itemBytes }
  }

  func addQuotaUse(of store: StoreNode, to load: inout StoreLoad) {
    // Count only items whose primary store this is. Copies can be smaller, and caches skip
    // oversized items.
    var sized = store.data.filter { $0.home === store }
    var (writes, reads, bytes) = (0.0, 0.0, 0.0)
    func units(_ bytes: Double, _ name: LimitName) -> Double {
      model.limit(name, of: store).map { max(1, roundedUp(bytes / $0.value.low)) } ?? 1
    }
    for operation in unique(store.writers + store.readers) {
      let runs = model.runs(of: operation, .peak).low
      let events = Double(operation.publishes.count { $0.store === store })
      let written = operation.plan.writes.filter { $0.stores.contains(identical: store) }
      for write in written {
        let rows = runs * model.rows(write.rows, of: operation).low
        writes += rows * units(write.item.itemBytes, .writeUnit)
        bytes += rows * write.item.itemBytes
      }
      // Count events only if the operation does not also write to this store. If it does, the
      // events are part of that write.
      if events > 0, written.isEmpty {
        let rate =
          (model.executions(of: operation, .peak) * model.events(perRunOf: operation)).low * events
        let item = payload(of: operation, in: store)
        writes += rate
        // Count each message as a write, unless the product's own quotas limit the messages.
        if store.value.testedLoad != nil || store.kind != nil {
          load.measures[.writes, default: 0] += rate
        }
        bytes += rate * (item?.itemBytes ?? 0)
        sized += [item].compactMap(\.self)
      }
      for read in operation.plan.reads where read.cache.value == nil && read.primary === store {
        reads += runs * units(read.item.itemBytes, .readUnit)
      }
    }
    let deployments = model.deployments(of: store)
    // Each region has its own read quota.
    let regions = Double(max(store.nodes.regions.count, 1))
    load.throughput = [
      .totalWrites: writes / deployments, .totalReads: reads / deployments / regions,
      .totalWriteBytes: bytes / deployments,
    ]
    load.measures[.writeBytes] = bytes
    load.largest = sized.max { $0.itemBytes < $1.itemBytes }.map { ($0.name, $0.itemBytes) }
  }
}

extension DataNode {
  /// The declared size of one item; 0 if it is unknown.
  fileprivate var itemBytes: Double { Double(value.itemSize?.value.bytes ?? 0) }
}
