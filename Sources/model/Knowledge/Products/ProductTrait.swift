/// A property of a product that no setting or version changes.
package enum ProductTrait: String, Sendable, CaseIterable {
  /// The store is the memory of the process that uses it.
  case inProcess = "in-process"
  /// Every read and write is part of a transaction.
  case alwaysTransactional = "always-transactional"
  /// A worker fetches a delayed message at once, and holds it unacknowledged until it is due.
  case prefetchesDelayed = "prefetches-delayed-messages"
  /// A job that raises an error is enqueued again, even if it was already acknowledged.
  case retriesFailedJobs = "retries-failed-jobs"

  /// Items are found only by a key or a range of keys, so there is no text index.
  case keyAccessOnly = "key-access-only"

  /// A serializable transaction gets only snapshot isolation if another writer of its data uses a
  /// weaker level.
  case serializableSnapshots = "serializable-snapshots"
  /// The service can keep data in several regions although the spec names none.
  case maySpanRegions = "may-span-regions"
  /// Data can be restored only from a backup, not to an arbitrary point in time.
  case snapshotBackupsOnly = "snapshot-backups-only"
}

extension Product {
  /// Whether the product or its base declares the trait.
  package func has(_ trait: ProductTrait) -> Bool {
    links.traits.contains(trait) || base?.has(trait) == true
  }
}
