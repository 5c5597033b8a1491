import Expressions

/// A capacity limit that a product can declare.
package enum LimitName: String, Sendable, CaseIterable {
  /// The number of client connections per node, excluding reserved connections.
  case connections
  /// Client and server connections of the platform's own pooler.
  case poolerClients = "pooler_clients"
  case poolerSize = "pooler_size"
  /// The number of capacity units per second for a single key.
  case keyWrites = "key_writes"
  case keyReads = "key_reads"
  /// The item size that consumes one capacity unit.
  case writeUnit = "write_unit"
  case readUnit = "read_unit"
  /// The factor by which a transaction multiplies the capacity units that a request consumes.
  case transactionCost = "transaction_cost"
  /// The per-second throughput limits of a single key or shard.
  case keyWriteBytes = "key_write_bytes"
  case shardWrites = "shard_writes"
  case shardWriteBytes = "shard_write_bytes"
  case shardReadBytes = "shard_read_bytes"
  /// Throughput of the whole store, per second.
  case totalWrites = "total_writes"
  case totalReads = "total_reads"
  case totalWriteBytes = "total_write_bytes"
  /// The number of shards or partitions.
  case shards
  /// The number of nodes in one region.
  case regionNodes = "region_nodes"
  /// The fewest voting nodes that the home region of a row needs.
  case homeVoters = "home_voters"
  /// How long a consumer has before its message is redelivered.
  case processingDeadline = "processing_deadline"
  /// The number of messages per poll, all of which share one processing deadline.
  case batchSize = "batch_size"
  /// How long an unread message is kept.
  case retention
  /// How much log a replication slot can retain.
  case slotLog = "slot_log"
  case queueLength = "queue_length"
  /// A queue's limits on deliveries per second and on concurrent deliveries, across all consumers.
  case dispatchRate = "dispatch_rate"
  case concurrentDispatches = "concurrent_dispatches"
  case storage
  case itemSize = "item_size"
  /// The maximum run time of a job or workflow.
  case runTime = "run_time"
  /// The most that a lease, lock or visibility timeout can be set to.
  case longestLock = "longest_lock"
  /// The session timeout after which an unresponsive consumer's partitions are reassigned.
  case consumerSession = "consumer_session"
  /// The time for which a broker holds back each new message.
  case deliveryDelay = "delivery_delay"
  /// The longest time until an acknowledged write is on disk.
  case flushInterval = "flush_interval"
  /// The longest time until a write is in the log archive.
  case archiveInterval = "archive_interval"
  /// The replication factor of internal state, such as consumer offsets.
  case metadataReplicas = "metadata_replicas"
  /// The number of messages per key that log compaction retains.
  case messagesPerKey = "messages_per_key"

  package enum Unit: String, Sendable { case count, bytes, seconds }

  package var unit: Unit {
    switch self {
    case .writeUnit, .readUnit, .keyWriteBytes, .shardWriteBytes, .shardReadBytes, .slotLog,
      .storage, .itemSize, .totalWriteBytes:
      .bytes
    case .processingDeadline, .retention, .runTime, .longestLock, .consumerSession, .deliveryDelay,
      .flushInterval, .archiveInterval:
      .seconds
    default: .count
    }
  }

  /// The product fact to fall back on if the product does not declare this limit.
  fileprivate var fact: ProvidedFact? {
    switch self {
    case .processingDeadline: .redeliversAfter
    case .retention: .keepsFor
    default: nil
    }
  }

  /// Formats an amount in the largest unit that divides it evenly, such as `400 KiB` or `5 min`.
  package func text(_ amount: Double) -> String {
    guard amount.isFinite else { return "unlimited" }
    let units: [(size: Double, symbol: String)] =
      switch unit {
      case .count: [(1, "")]
      case .seconds: [(86_400, " d"), (3600, " h"), (60, " min"), (1, " s"), (0.001, " ms")]
      case .bytes:
        [
          (0x1p40, " TiB"), (1e12, " TB"), (0x1p30, " GiB"), (1e9, " GB"), (0x1p20, " MiB"),
          (1e6, " MB"), (0x1p10, " KiB"), (1, " B"),
        ]
      }
    let (size, symbol) =
      units.first { amount.truncatingRemainder(dividingBy: $0.size) == 0 } ?? units[units.count - 1]
    return (Int(exactly: (amount / size).rounded()).map(String.init) ?? "\(amount / size)") + symbol
  }

  /// Parses `1600`, `400KiB`, `30s` or `unlimited`; `nil` if the text does not fit the unit.
  func amount(_ text: String) -> Double? {
    if text == "unlimited" { return .infinity }
    switch unit {
    case .count: return UInt64(text).map { Double($0) }
    case .seconds:
      // Product files write "never" as 100 years, so treat that duration or more as infinite.
      return SettingType.duration(text).map { $0 / .seconds(1) }
        .map { $0 >= 100 * 365 * 86_400 ? .infinity : $0 }
    case .bytes:
      let digits = text.prefix { $0.isASCII && $0.isNumber }
      let symbol = text.dropFirst(digits.count).lowercased().filter { $0 != " " }
      guard let number = Double(digits) else { return nil }
      if symbol == "b" { return number }
      for (power, prefix) in zip(1..., ["k", "m", "g", "t"]) {
        for (suffix, base) in [("b", 1000.0), ("ib", 1024.0)] where symbol == prefix + suffix {
          return repeatElement(base, count: power).reduce(number, *)
        }
      }
      return nil
    }
  }
}

/// The value of a limit for one store, in the limit's unit. Infinity means unbounded.
package struct StoreLimit: Sendable {
  /// The lowest plausible value.
  package let worst: Double
  /// The highest plausible value. It equals `worst` unless the limit depends on something that is
  /// not specified.
  package let best: Double
  /// A noun phrase that says where the value comes from.
  package let note: String
  /// The documented names of the settings that the value was computed from.
  package let settings: [String]
  package let sources: [Source]
}

/// The default configuration of a connection pooler.
package struct PoolerDefaults: Sendable {
  /// `session` or `transaction`.
  package let mode: String?
  /// The number of server connections.
  package let size: Int?
  package let maxClients: Int?
  /// The number of server connections, as a fraction of the database's connection limit.
  package let shareOfConnections: Double?
  package let sources: [Source]
}

/// One entry under `limits` in a product file.
struct ProductLimit: Sendable {
  enum Amount: Sendable {
    case value(TextTemplate, upTo: TextTemplate?)
    /// An amount that is looked up by the value of a setting. A pattern can contain `*`, and the
    /// first matching row is used.
    case table(setting: String, rows: [(pattern: String, worst: String, best: String)])
  }

  let name: LimitName
  let when: Program?
  let amount: Amount
  let note: TextTemplate
  let sources: [Source]

  /// The names of the settings that determine the amount.
  var inputs: [String] {
    switch amount {
    case .value(let value, _): SettingReaders.names(in: value.source) ?? []
    case .table(let setting, _): [setting]
    }
  }

  /// The names of all settings that the entry reads.
  var settingsRead: [String] { inputs + (SettingReaders.names(in: when?.source ?? "") ?? []) }

  /// Whether a value fits a pattern, ignoring case.
  static func matches(_ value: Substring, _ pattern: Substring) -> Bool {
    guard let star = pattern.firstIndex(of: "*") else {
      return value.lowercased() == pattern.lowercased()
    }
    let (head, tail) = (pattern[..<star], pattern[star...].dropFirst())
    guard value.lowercased().hasPrefix(head.lowercased()) else { return false }
    let rest = value.dropFirst(head.count)
    return (0...rest.count).contains { matches(rest.dropFirst($0), tail) }
  }
}

extension Product {
  /// The names of the settings that some limit reads.
  package var settingsReadByLimits: Set<String> { Set(parts.limits.flatMap(\.settingsRead)) }

  /// Whether the product can have the named limit under any configuration.
  package func mayLimit(_ name: LimitName) -> Bool {
    name.fact != nil || parts.limits.contains { $0.name == name }
  }

  /// The variable values for evaluating a condition on a store. All variables but `store` are
  /// unknown.
  func bindings(of store: Record, settings: [(name: String, value: String)]) -> [Value] {
    let record = Record(copying: store)
    record["settings"] = .map(ValueMap(texts: settings.map { ($0.name, .string($0.value)) }))
    return [.record(record)] + unknownGlobals
  }

  /// An unknown value for each variable other than `store`, for conditions that read only the
  /// store.
  package var unknownGlobals: [Value] {
    Array(repeating: .unknown(UnknownFacts()), count: parts.globalCount)
  }

  /// Evaluates a limit for a store; `nil` if the catalog does not know it.
  ///
  /// - Parameters:
  ///   - store: The store's facts.
  ///   - settings: The effective settings, by documented name.
  package func limit(
    _ name: LimitName, of store: Record, settings: [(name: String, value: String)]
  ) -> StoreLimit? {
    let bindings = bindings(of: store, settings: settings)
    func holds(_ when: Program?) -> Bool {
      guard let when else { return true }
      return if case .bool(true) = when.evaluate(bindings) { true } else { false }
    }
    func text(_ template: TextTemplate) -> String {
      template.render(bindings) { value in
        switch value {
        case .string(let text): text
        case .int(let number): "\(number)"
        default: ""
        }
      }
    }
    for limit in parts.limits where limit.name == name && holds(limit.when) {
      let range: (worst: String, best: String)
      switch limit.amount {
      case .value(let value, let upTo): range = (text(value), text(upTo ?? value))
      case .table(let setting, let rows):
        let key = settings.first { $0.name == setting }?.value ?? ""
        guard let row = rows.first(where: { ProductLimit.matches(key[...], $0.pattern[...]) })
        else { continue }
        range = (row.worst, row.best)
      }
      guard let worst = name.amount(range.worst), let best = name.amount(range.best) else {
        return nil
      }
      return StoreLimit(
        worst: worst, best: max(worst, best), note: text(limit.note), settings: limit.inputs,
        sources: limit.sources)
    }
    guard let fact = name.fact else { return nil }
    for profile in profiles.reversed() {
      guard let value = profile.set.last(where: { $0.fact == fact })?.value, holds(profile.when)
      else { continue }
      let inputs = Set(SettingReaders.names(in: value.source) ?? []).sorted()
      return name.amount(text(value)).map { amount in
        StoreLimit(
          worst: amount, best: amount,
          note: inputs.isEmpty
            ? "fixed by \(self.name)" : inputs.map { "`\($0)`" }.joined(separator: " or "),
          settings: inputs, sources: profile.sources)
      }
    }
    return nil
  }
}
