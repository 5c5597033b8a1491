import Diagnostics

/// Alternative spellings of keys and values. Unambiguous ones are accepted; the others are used for
/// suggestions.
enum Aliases {
  /// Normalizes `READ_COMMITTED`, `readCommitted` and `read committed` to `read-committed`.
  static func kebabCased(_ text: String) -> String {
    var spaced = ""
    for character in text {
      if character.isUppercase, spaced.last?.isLowercase == true { spaced.append("-") }
      spaced.append(character)
    }
    return spaced.lowercased().split { $0 == " " || $0 == "_" || $0 == "-" }.joined(separator: "-")
  }

  /// Returns the word for which `text` is an alias. Singular and plural forms are treated as equal.
  static func word(sameAs text: String, among words: [String]) -> String? {
    let word = kebabCased(text)
    let singular = word.hasSuffix("s") ? String(word.dropLast()) : word
    let forms = [word, text.lowercased(), singular, word + "s"]
    return (forms + (valueAliases[word] ?? valueAliases[singular] ?? [])).first(
      where: words.contains)
  }

  /// Returns the key for which `text` is an alias. The keys of sections that declare names, such as
  /// `stores`, have no aliases, because those keys are looked up verbatim.
  static func key(sameAs text: String, among keys: [String]) -> String? {
    let word = kebabCased(text)
    let joined = word.contains("-") ? [word.replacing("-", with: "_")] : []
    return (joined + (keyAliases[word] ?? [])).first(where: keys.contains)
  }

  /// Whether a string under this key is documentation that the parser ignores.
  static func isCommentKey(_ key: String) -> Bool { commentKeys.contains(key) }

  static let commentKeys = ["description", "summary", "note", "notes", "comment"]

  /// The aliases that stand for `key` in a record with these keys.
  static func aliases(ofKey key: String, among keys: [String]) -> [String] {
    keyAliases.keys.filter { self.key(sameAs: $0, among: keys) == key && !keys.contains($0) }
      .sorted()
  }

  /// The aliases that stand for any of the words.
  static func aliases(ofWords words: [String]) -> [String] {
    valueAliases.filter { $0.value.contains(where: words.contains) }.keys.sorted()
  }

  /// Returns the spec keys and values that a user who writes `text` is likely to mean.
  static func synonyms(of text: String) -> [String] {
    let word = kebabCased(text)
    return near[word] ?? near[String(word.dropLast(word.hasSuffix("s") ? 1 : 0))] ?? []
  }

  /// The candidate that `text` most likely refers to.
  static func closestMatch(by text: String, among candidates: [String]) -> String? {
    let word = kebabCased(text)
    if let usual = synonyms(of: text).first(where: candidates.contains) { return usual }
    if advice[word] != nil { return nil }
    if let near = Spelling.nearest(to: text, among: candidates) { return near }
    let longer = candidates.filter { word.count >= 4 && kebabCased($0).hasPrefix(word) }
    return longer.count == 1 ? longer[0] : nil
  }

  /// Returns advice on how to express the meaning of an unsupported key in the spec format.
  static func advice(for key: String) -> String? { advice[kebabCased(key)] }

  /// Inverts a table from a canonical term to its space-separated aliases.
  private static func table<Meant>(_ entries: KeyValuePairs<Meant, String>) -> [String: [Meant]] {
    entries.reduce(into: [:]) { table, entry in
      for word in entry.value.split(separator: " ") {
        table[String(word), default: []].append(entry.key)
      }
    }
  }

  private static let keyAliases: [String: [String]] = table([
    "summary": "description", "data_loss": "rpo", "recovery_time": "rto", "availability": "uptime",
    "staleness": "max-staleness", "depends_on": "dependencies", "shards": "partitions",
    "settings": "config configuration", "backups": "backup", "invariants": "invariant",
    "conflict": "conflicts conflict-resolution", "expires_after": "ttl expires expiry",
    "every": "schedule cron frequency interval", "publishes": "emits produces",
    "consumes": "subscribes", "dead_letter": "dlq dead-letter-queue", "retries": "retry",
    "attempts": "max-attempts", "undo": "compensation compensate", "because": "reason",
    "derived_from": "copy-of projection-of", "key": "partition-key ordering-key",
    "until": "expires", "point_in_time": "pitr", "residency": "data-residency",
    "surge": "max-surge", "delay": "eta countdown",
  ])

  private static let valueAliases: [String: [String]] = table([
    "none": "false no off never", "unbounded": "unlimited infinite forever", "automatic": "auto",
    "async": "asynchronous", "sync": "synchronous", "semi-sync": "semi-synchronous",
    "leader": "primary master", "follower": "replica secondary read-replica", "witness": "arbiter",
    "source-of-truth": "primary system-of-record", "broker": "queue", "search-index": "search",
    "snapshot-isolation": "snapshot", "eventual": "eventually-consistent",
    "last-writer-wins": "lww last-write-wins", "merge": "crdt", "2pc": "two-phase-commit xa",
    "compare-and-set": "cas compare-and-swap optimistic optimistic-lock optimistic-locking",
    "row-lock": "select-for-update", "unique-index": "unique-constraint", "constant": "fixed",
    "mutual-exclusion": "lock mutex",
    "zone": "az", "money": "payment financial ledger balance", "inventory": "stock",
    "booking": "reservation", "telemetry": "metric", "blob": "media", "audit-log": "audit",
    "configuration": "config", "messages": "chat",
    "instance": "pod",
  ])

  private static let near: [String: [String]] = table([
    "stores": "database datastore storage", "data": "entities",
    "operations": "flow endpoint job", "product": "type kind engine technology image",
    "class": "kind", "settings": "option", "depends_on": "uses calls", "calls": "depends-on",
    "reads": "uses consistency", "place": "region zone", "runs_in": "region zone",
    "replicas": "node region zone",
    "from": "region", "instances": "replicas autoscale autoscaling", "zones": "azs",
    "requirements": "slo sla", "availability": "slo sla", "rate": "rps qps throughput load",
    "peak_rate": "rps qps throughput load", "rtt": "latency", "do": "name", "duration": "takes",
    "attempts": "max count max-retries", "engineers": "size", "expires_after": "retention",
    "staleness": "freshness", "users": "devices clients customers", "linearizable": "strong",
    "saga-orchestration": "saga", "row-lock": "lock pessimistic",
    "before-ack": "on-write write-through",
    "consumes": "trigger triggered-by listens-to", "every": "trigger",
    "derived_from": "source", "holds": "lock", "by": "field index order-by filter",
    "rows": "limit", "text": "search full-text", "location": "geo", "list": "range",
    "stream": "cdc event", "identity": "user pii profile account credential",
    "content": "catalog catalogue document post article", "telemetry": "log location event",
    "blob": "file image video", "money": "billing invoice wallet", "unique": "no-overlap",
  ])

  /// Help text for unsupported keys. A prefix such as `store.` limits an entry to that kind of
  /// record.
  private static let advice: [String: String] = table([
    "for offline use, set `requirements: {on_partition: continue}` on the operation and `conflict: merge` on its data":
      "offline offline-first works-offline",
    "set the key on the published event: `publishes: {EVENT: {to: BROKER, key: NAME}}`":
      "key partition-key partition-by partitioned-by shard-key shard-by sharded-by ordering-key",
    "each operation with `consumes` is its own consumer group, so describe each group as one operation":
      "group consumer-group",
    "declare locks in their own section: `coordination: {NAME: {purpose: mutual-exclusion, store: STORE, lease: 15s}}`":
      "lock locks leader-election",
    "set it for the whole system: `constraints: {residency: [REGION]}`":
      "residency data-residency",
    "for a broker, set it under `settings`, such as `retention.ms`; for rows, set `data.NAME.expires_after`":
      "retention",
    "the first entry of `replicas` is the leader, so list this location first there":
      "store.primary store.leader store.master store.writer",
    "count all replicas with the leader, as in `replicas: 3`, or list them: `replicas: [REGION/a, REGION/b, REGION/c]`":
      "store.replication-factor store.standby store.standbys store.read-replicas",
    "omit it to have the replicas proposed; a store that you already run lists its own: `replicas: [REGION/a, REGION/b]`":
      "topology.nodes topology.replicas topology.replication-factor",
    "to keep it as a note, start it with `x-`; only an entry of `accepted_risks` has an owner":
      "owner description.owner",
    "the version of the format is `dsdesign: 1`, so remove this key": "description.version",
    "to limit the wait for this service, set `call_timeout` on the operations that call it; for its failover, set `failover.timeout`":
      "service.timeout",
  ]).mapValues { $0[0] }
}
