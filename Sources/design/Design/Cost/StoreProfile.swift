import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A store of any spec, with its entry in the catalog and its load after a year of growth.
struct StoreProfile {
  /// The billed traffic at today's average load, per second.
  struct Traffic {
    var writeUnits = 0.0
    var transactionUnits = 0.0
    var indexUnits = 0.0
    var readUnits = 0.0
    var servedBytes = 0.0
    var scannedBytes = 0.0
    /// The number of rows and messages of unknown size, and the total bytes of those of known size.
    var (unsizedWrites, writtenBytes) = (0.0, 0.0)
  }

  let store: StoreNode
  let archetype: Archetype?
  let offering: Archetype.Offering?
  /// The team's best skill with the product or its engine.
  let skill: Skill?
  private(set) var load: [LoadMeasure: Double]
  private(set) var traffic = Traffic()
  /// The rows and bytes that are written at peak, per second.
  private var peak = Traffic()
  /// The bytes of the objects that are old, or that no request reads.
  private(set) var coldBytes = 0.0
  /// The bytes of data that a new system accumulates only after its first year.
  private(set) var laterBytes = 0.0
  /// The fraction of time for which the store needs its peak node count.
  private let peakShare: Double
  let isOnClients: Bool
  let isAtSites: Bool
  /// The reads per second at today's peak, including the misses of caches.
  private var reads = 0.0
  /// The bytes per second that reads of rows return at today's peak.
  private var readBytes = 0.0
  private let growth: Double
  /// The regions that hold data.
  let regions: [String]
  /// The number of separate installations.
  let deployments: Int
  /// Whether each installation holds its own part of the data, instead of a full copy.
  let isPartitioned: Bool

  /// The age at which an object that is kept for a year or more moves to infrequent access, in seconds.
  static let coldAge = 90 * 86400.0
  /// The least memory that an entry of a cache takes, in bytes.
  private static let cacheEntry = 2000.0
  /// The TTL that is assumed for a cache that states none, in seconds.
  private static let assumedTimeToLive = 3600.0
  /// The minimum row size and the maximum size of a read unit, in bytes, for pricing reads.
  private static let billedRead = (row: 200.0, unit: 4096.0)
  /// The bytes per second that a node of full size is planned to return.
  private static let readBandwidth = 1e9
  /// The size up to which a search index fits in memory, and the relative cost of a search on it.
  private static let smallIndex = (bytes: 5e9, work: 0.25)
  /// A warehouse bills at least this many bytes for a query.
  private static let smallestScan = 10e6
  /// The number of replicas of each row that an unsharded cluster keeps in each region.
  private static let copiesPerRegion = 3.0
  /// The fully loaded partitions per broker node. A broker's planning capacity is per partition.
  private static let partitionsPerBroker = 32.0
  /// The smallest teams that can own a store. A demanding store is self-hosted across regions, built
  /// in-house or sharded by the application. A global one accepts or commits writes across regions.
  private static let teamSize = (demanding: 5, global: 4)

  init(
    _ store: StoreNode, in facts: FactBase, knowledge: KnowledgeBase,
    tables: [OutlineTable]
  ) {
    let spec = facts.graph.description
    let id = store.product?.id ?? ""
    self.store = store
    growth = spec.growth
    archetype = knowledge.archetypes.archetype(of: id)
    let engine = store.engineSetting
    let offerings = archetype?.products.filter { $0.id == id } ?? []
    offering = offerings.first { $0.skill?.hasPrefix(engine ?? "") == true } ?? offerings.first
    skill = offering.flatMap { spec.team?.value.skill(with: $0, knowledge) }
    regions = unique(
      store.value.replicas.values.filter { $0.role?.value != .witness }.map(\.place.value.region))
    let kinds = regions.map { spec.topology?.value.regions[$0]?.value.kind?.value }
    let isEmbedded = knowledge.archetypes.archetype(.device)?.products.first?.id == id
    isOnClients = kinds.contains(.device) || isEmbedded && store.value.per != nil
    isAtSites = kinds.contains(.site)
    load = facts.budgets.loads[store.name]?.measures ?? [:]
    deployments = store.deployments(in: spec)
    isPartitioned = store.data.allSatisfy {
      $0.source(in: facts.graph, where: { $0.value.home != nil }) != nil
    }
    peakShare = Servers.peakShare(of: unique(store.writers + store.readers), facts)
    measureWrites(facts)
    measureReads(facts)
    if !store.isCache { addBursts(facts.budgets) }
    for table in tables where table.store == store.name {
      add(table)
    }
    if store.isCache {
      // A cache holds at most the entries that cache misses load within one TTL.
      let policy = store.value.cache?.value
      let entries =
        (load[.reads] ?? 0) * (1 - facts.graph.defaults.hitRatio(of: store))
        * (policy?.timeToLive?.value.inSeconds ?? Self.assumedTimeToLive)
      let each =
        store.data.compactMap { $0.value.itemSize.map { Double($0.value.bytes) } }.max() ?? 0
      load[.size] = min(load[.size] ?? .infinity, entries * max(each, Self.cacheEntry))
    }
    load = load.mapValues { $0 * spec.growth }
    coldBytes *= spec.growth
    for item in store.data where item.home === store && !store.isCache {
      guard let first = facts.firstYearBytes(of: item) else { continue }
      laterBytes += ((facts.budgets.items[item.name]?.bytes ?? first) - first) * spec.growth
    }
  }

  /// Adds an outline's table. Each row is inserted and then closed, in two transactions.
  private mutating func add(_ table: OutlineTable) {
    load[.writes, default: 0] += table.rate
    load[.rowsWritten, default: 0] += 2 * table.rate
    traffic.transactionUnits += 2 * table.averageRate
    traffic.writtenBytes += 2 * table.averageRate * OutlineTable.rowSize
    // Add the table's size only to a known store size, because the default size already covers it.
    if load[.size] ?? 0 > 0 {
      load[.size]? += table.bytes
    }
  }

  /// Adds the rows that bursts write above the usual rate, in order to meet their deadlines.
  private mutating func addBursts(_ budgets: BudgetSheet) {
    for writer in unique(store.writers) {
      guard let rate = writer.burstRate else { continue }
      let items = unique(writer.writes).count { $0.home === store }
      load[.rowsWritten, default: 0] +=
        Double(items) * max(0, rate - (budgets.rates[writer.name]?.items ?? 0))
    }
  }

  private mutating func measureWrites(_ facts: FactBase) {
    let unit = store.limit(.writeUnit)?.best ?? .infinity
    /// Adds a write to the traffic totals, and returns its average billed write units per second.
    func write(_ rows: Double, of item: DataNode?, by operation: OperationNode) -> Double {
      let size = item?.value.itemSize.map { Double($0.value.bytes) }
      let share = facts.averageShare(of: operation)
      peak.writtenBytes += rows * (size ?? 0)
      peak.unsizedWrites += size == nil ? rows : 0
      traffic.writtenBytes += share * rows * (size ?? 0)
      traffic.unsizedWrites += size == nil ? share * rows : 0
      peak.writeUnits += rows * Double(whole((size ?? 0) / unit))
      return share * rows * Double(whole((size ?? 0) / unit))
    }
    var indexCounts: [String: Int] = [:]
    for operation in unique(store.writers) where !store.isCache {
      guard let rate = facts.budgets.rates[operation.name] else { continue }
      let writes = operation.plan.writes.filter { $0.stores.contains(identical: store) }
      // Count the extra rows that each run writes: its idempotency key and its outbox events.
      let own =
        store.isSourceOfTruth && store.provided.has(.transactions)
        ? (operation.plan.idempotencyKey.value == nil ? 0 : 1)
          + operation.publishes.count { $0.store === store } : 0
      var units = write(Double(own) * rate.runs, of: nil, by: operation)
      for access in writes {
        let rows = access.rows.value.map { Double($0) * rate.runs } ?? rate.items
        let written = write(rows, of: access.item, by: operation)
        let indexes = indexCounts[access.item.name] ?? TableLayout(access.item).indexes.count
        indexCounts[access.item.name] = indexes
        traffic.indexUnits += written * Double(indexes)
        // Bill a batch of rows as one write to an object store, because it becomes one object.
        let isOneObject = archetype?.kind == .objects && !access.item.isBlob && rows > rate.runs
        units += isOneObject ? written * rate.runs / rows : written
      }
      if writes.count + own > 1 {
        traffic.transactionUnits += units
      } else {
        traffic.writeUnits += units
      }
    }
    let payload = store.messaging.flatMap(\.writes).first { $0.value.itemSize != nil && !$0.isBlob }
    for operation in unique(store.messaging) where store.role == .broker {
      let rate =
        Double(operation.publishes.count { $0.store === store })
        * (facts.budgets.rates[operation.name]?.items ?? 0)
      traffic.writeUnits += write(rate, of: payload, by: operation)
      load[.writes] = peak.writeUnits
    }
    for item in store.data where item.isBlob && !store.isCache {
      let kept = item.lifetime ?? 0
      let share =
        !item.readers.contains(where: \.isRequest) && !item.writers.contains(where: \.isRequest)
        ? 1 : kept >= 4 * Self.coldAge ? 1 - Self.coldAge / kept : 0
      coldBytes += share * (facts.budgets.items[item.name]?.bytes ?? 0)
    }
  }

  private mutating func measureReads(_ facts: FactBase) {
    let unit = min(store.limit(.readUnit)?.best ?? .infinity, Self.billedRead.unit)
    for operation in unique(store.readers) {
      for read in operation.plan.reads where read.stores.contains(identical: store) {
        let hits = read.cache.value.map(facts.graph.defaults.hitRatio(of:)) ?? 0
        let atPeak =
          (facts.budgets.rates[operation.name]?.runs ?? 0) * (store.isCache ? 1 : 1 - hits)
        let rate = atPeak * facts.averageShare(of: operation)
        let size = read.item.value.itemSize.map { Double($0.value.bytes) } ?? 0
        let rows = Double(read.rows.value ?? 1)
        reads += atPeak
        if !read.item.isBlob, read.query.value != .aggregate { readBytes += atPeak * rows * size }
        // Count one read unit per blob, because an object store bills per request, not by size.
        traffic.readUnits +=
          rate
          * (read.item.isBlob
            ? rows
            : archetype?.kind == .cdn
              ? 1 : Double(whole(rows * max(size, Self.billedRead.row) / unit)))
        if read.item.isBlob || archetype?.kind == .cdn, operation.isRequest,
          store.isCache || read.cache.value == nil
        {
          traffic.servedBytes += rate * rows * size
        }
        if read.query.value == .aggregate || store.product?.family == .analytics {
          let all = read.scansAll ? facts.budgets.items[read.item.name]?.bytes ?? 0 : rows * size
          traffic.scannedBytes += rate * max(all, Self.smallestScan)
        }
      }
    }
    if reads > 0 { load[.reads] = reads }
  }

  /// The bytes that are written per second, with a size for the rows that have none.
  func averageBytes(assuming size: Double) -> Double {
    traffic.writtenBytes + traffic.unsizedWrites * size
  }
  func peakBytes(assuming size: Double) -> Double { peak.writtenBytes + peak.unsizedWrites * size }

  /// The product's term for a mechanism, independent of the layout.
  func term(_ mechanism: String) -> String? { offering?.term(mechanism, in: "all") }

  /// The read load of a single-primary store, as a multiple of the planned capacity of the nodes
  /// that serve reads.
  var readLoad: (factor: Double, text: String)? {
    guard hasSinglePrimary, !store.isCache, store.value.testedLoad == nil,
      offering?.has(.serverless) != true,
      let primary = archetype?.envelope[.freshReads], let each = archetype?.shard[.reads]
    else { return nil }
    // A managed service's standby serves no reads.
    let readers = max(0, replicas - (offering?.copies ?? 1) * deployments)
    let limit = (primary * Double(deployments) + Double(readers) * each) * Double(shards)
    let bandwidth = Self.readBandwidth * Double((deployments + readers) * shards)
    if readBytes / bandwidth > reads / limit {
      return (
        readBytes / bandwidth,
        "reads of \(sizeText(rounded(readBytes)))/s, against a planning figure of \(sizeText(bandwidth))/s"
      )
    }
    return (
      reads / limit,
      "\(LoadMeasure.reads.text(reads)), against a planning figure of \(LoadMeasure.reads.amount(limit))"
    )
  }

  /// The load of a partitioned log, as a multiple of the planned capacity of its partitions.
  var partitionLoad: (factor: Double, text: String)? {
    guard archetype?.kind == .log, store.value.shards != nil, store.value.testedLoad == nil else {
      return nil
    }
    return (
      demand / Double(shards),
      "\(English.count(shards, "partition")) for a load that is planned with \(whole(demand))"
    )
  }

  /// The items for which the store is the source of truth.
  var ownItems: [DataNode] { store.data.filter { $0.home === store } }

  var bytes: Double { load[.size] ?? 0 }
  /// The share of the data that the first year's bill covers.
  var billedShare: Double { laterBytes > 0 && laterBytes < bytes ? 1 - laterBytes / bytes : 1 }
  var shards: Int { store.partitions?.count.value ?? 1 }
  var isManaged: Bool {
    store.isManaged
  }
  var hasSinglePrimary: Bool { archetype?.hasSinglePrimary ?? false }
  var isShardedByApplication: Bool { hasSinglePrimary && store.role != .broker && shards > 1 }
  /// The number of regions that hold each row.
  var copiesOfRow: Int {
    store.value.per == nil ? max(regions.count, 1) : isPartitioned ? 1 : deployments
  }
  var replicas: Int {
    max(
      store.value.replicas.values.filter { $0.role?.value != .witness }.reduce(0) {
        $0 + ($1.count?.value ?? 1)
      }, 1)
  }

  /// The number of machines. The partitions of a broker share its nodes.
  var nodes: Int { replicas * (store.role == .broker ? 1 : shards) }

  /// The fraction of one installation's data and requests that one node handles.
  private var shareOfInstallation: Double {
    let isRing = offering?.has(.ring) == true || store.role == .broker
    return isRing
      ? min(1, Self.copiesPerRegion * Double(max(regions.count, 1)) / Double(replicas))
      : 1 / Double(shards)
  }

  /// The share of all data that one node holds.
  var shareOfNode: Double { shareOfInstallation / Double(isPartitioned ? deployments : 1) }

  /// The ratio of one installation's load to the planning capacity, for each measure.
  private var demands: [LoadMeasure: Double] {
    guard let archetype else { return [:] }
    var figures = hasSinglePrimary ? archetype.envelope : archetype.shard
    figures.merge(offering?.shard ?? [:]) { $1 }
    if hasSinglePrimary { figures[.reads] = figures[.freshReads] }
    var load = load
    if let limit = figures[.reads] {
      load[.reads] = max(load[.reads] ?? 0, limit * growth * readBytes / Self.readBandwidth)
    }
    if figures[.rowsWritten] == nil {
      load[.writes] = max(load[.writes] ?? 0, load[.rowsWritten] ?? 0)
    }
    // Full copies of derived data do not share the write load, because each applies every write.
    let isCopy = !isPartitioned && store.data.allSatisfy { !$0.value.derivedFrom.isEmpty }
    return Dictionary(
      uniqueKeysWithValues: figures.map { measure, limit in
        let isWhole =
          measure.isSize ? !isPartitioned : isCopy && [.writes, .rowsWritten].contains(measure)
        let sharing =
          measure == .reads ? max(readingRegions, deployments) : isWhole ? 1 : deployments
        return (measure, (load[measure] ?? 0) / limit / Double(sharing))
      })
  }

  /// The number of regions over which the read load is spread.
  private var readingRegions: Int {
    store.scheme.hasLeader && !store.readers.contains(where: \.readsFromNonLeader)
      ? 1 : max(regions.count, 1)
  }

  /// The number of shards, or of nodes in each zone, that the load needs at planning capacity.
  var demand: Double { demands.values.max() ?? 0 }

  /// The load that decides `demand`, and the amount of it that each shard is planned for.
  var fullest: (measure: LoadMeasure, load: Double, each: Double)? {
    let demands = demands
    return LoadMeasure.allCases.first { demands[$0] == demand && demand > 0 }.flatMap { measure in
      load[measure].map { (measure, $0, $0 / demand) }
    }
  }

  /// The off-peak shard count; `nil` if the store cannot scale down. Only a managed service that
  /// rebalances its own data can add shards on a schedule.
  var usualShards: Int? {
    guard peakShare < 1, isManaged, !hasSinglePrimary, archetype?.isGeneral == true else {
      return nil
    }
    let usual = whole(demands.map { $1 * ($0.isSize ? 1 : peakShare) }.max() ?? 0)
    return usual < shards ? usual : nil
  }

  /// The share of the month for which the average node is billed.
  var billedTime: Double {
    usualShards.map { peakShare + (1 - peakShare) * Double($0) / Double(shards) } ?? 1
  }

  /// The request load of one node as a fraction of its planning capacity.
  var utilization: Double {
    var demands = demands
    if archetype?.kind == .search, bytes > 0, bytes <= Self.smallIndex.bytes {
      demands[.searches]? *= Self.smallIndex.work
    }
    return (demands.filter { !$0.key.isSize }.values.max() ?? 0) * shareOfInstallation
      / (store.role == .broker ? Self.partitionsPerBroker : 1)
  }

  /// The routers and coordinators that the team must run beside the store.
  var parts: [Archetype.Offering.Part] {
    guard !isManaged, replicas > 1 else { return [] }
    // Omit a component that the spec declares as a store, because it is priced separately.
    return offering?.parts(in: "one-region", isSharded: shards > 1)
      .filter { $0.product == nil || store.dependsOn.isEmpty } ?? []
  }

  var engineers: Int {
    let isGlobal =
      store.value.per == nil && regions.count > 1
      && (store.scheme.isConsensus || store.provided.has(.multiWriter))
    let isDemanding =
      !isManaged && (store.value.per == nil && regions.count > 1 || archetype?.kind == .engine)
      || isShardedByApplication
    if isDemanding { return Self.teamSize.demanding }
    return isGlobal && offering?.has(.serverless) != true ? Self.teamSize.global : 0
  }
}

extension Team {
  /// The team's best skill with a product or its engine.
  func skill(with offering: Archetype.Offering, _ knowledge: KnowledgeBase) -> Skill? {
    let levels = skills.filter { knowledge.name($0.name, covers: offering) }.map(\.value)
    return Skill.allCases.last(where: levels.contains)
  }
}
