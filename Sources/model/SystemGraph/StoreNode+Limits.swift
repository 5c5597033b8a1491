import Knowledge
import SystemModel

extension StoreNode {
  /// Whether each partition goes to one consumer, which processes its messages in order.
  package var isPartitionedLog: Bool { product?.family == .log && !provided.has(.redeliversEach) }

  /// The value of the setting that selects the database engine, if the product has one.
  package var engineSetting: String? { settings.first { $0.name == "engine" }?.value }

  /// The number of partitions or shards, and the key that gives it.
  package var partitions: (key: String, count: Stated<Int>)? {
    value.settings?.value.partitions ?? value.shards.map { ("shards", $0) }
  }

  /// The time in seconds for which a worker can hold a prefetched, delayed message before the
  /// broker redelivers it. It is `nil` if delayed messages stay on the broker until they are due,
  /// or if the time is unknown or infinite.
  package func delayedMessageDeadline(for operation: OperationNode? = nil) -> Double? {
    guard product?.has(.prefetchesDelayed) == true,
      let seconds = limit(.processingDeadline, for: operation)?.worst, seconds.isFinite
    else { return nil }
    return seconds
  }

  /// Returns a capacity limit under the store's effective settings, or `nil` if the catalog does
  /// not list the limit.
  ///
  /// - Parameter operation: An operation whose own settings override the store's settings.
  package func limit(_ name: LimitName, for operation: OperationNode? = nil) -> StoreLimit? {
    guard let product, product.mayLimit(name) else { return nil }
    var effective = settings
    if let own = operation?.value.settings?.value {
      for (index, entry) in settings.enumerated() {
        guard let setting = product.setting(named: entry.name),
          let stated = setting.names.lazy.compactMap({ own[$0] }).first
        else { continue }
        effective[index].value = setting.canonical(stated.text)
      }
    }
    return product.limit(name, of: record, settings: effective)
  }
}

extension Settings {
  /// The number of partitions or shards, and the setting that gives it.
  package var partitions: (key: String, count: Stated<Int>)? {
    let names = [
      "num.partitions", "partitions", "partitionCount", "partition_count", "ShardCount",
      "shard_count",
    ]
    for setting in names.compactMap({ self[$0] }) {
      guard let count = UInt32(setting.text), count > 0 else { continue }
      return (setting.name, Stated(Int(count), at: setting.span))
    }
    return nil
  }
}
