import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Sizes and prices one store, by the same method for every product.
///
/// Nodes fit the peak after a year of growth, and storage the data of that year. Requests and transfer
/// are priced at today's average load.
struct StoreBill {
  private let profile: StoreProfile
  private let cloud: String?
  private let prices: PriceList
  private let settings: [String: String]
  /// Whether the product has its own prices. Otherwise it costs as much as its machines.
  let isListed: Bool

  static let month = 730.0 * 3600
  /// The vCPUs of the smallest general-purpose machine. Servers, routers and coordinators run on it.
  static let smallestCores = 2.0
  /// The vCPUs that a primary and a shard need at their full planning capacity.
  private static let fullSize = (primary: 32.0, shard: 16.0)
  /// The memory of the smallest cache node, and that for each vCPU of a general-purpose machine, in GB.
  private static let memory = (smallest: 4.0, perCore: 4.0)
  /// The maximum bytes that a node stores per vCPU. The limit exists because rows and indexes need
  /// memory for caching.
  private static let bytesPerCore = (rows: 320e9, searchIndex: 64e9, columns: 1250e9)
  /// Disks and memory are provisioned for this multiple of the data, for indexes and maintenance.
  private static let headroom = 1.5
  /// The sizes in bytes, and the writes per second, that are assumed if the spec gives none.
  private static let assumed = (store: 20e9, cache: 4e9, item: 1000.0, rate: 3.0)
  /// The time for which a broker keeps messages, in seconds.
  private static let brokerRetention = 3 * 86400.0
  /// What a managed service costs relative to its machines. The services with prices range from 1.5 to 4.
  private static let serviceMarkup = 2.5
  /// The maximum utilization and data size at which a database runs on a burstable machine.
  private static let burstable = (load: 0.03, bytes: 100e9)

  /// The smallest burstable machine: its relative price, and its maximum request rate and data
  /// size.
  static let micro = (price: 0.25, rate: 25.0, bytes: 5e9)

  private var store: StoreNode { profile.store }

  init(_ profile: StoreProfile, in cloud: String?, _ prices: PriceList) {
    self.profile = profile
    self.cloud = cloud
    self.prices = prices
    isListed = profile.isManaged && prices.has(profile.store.product?.id)
    let stated = profile.store.value.settings?.value.entries.map { ($0.name, $0.text) } ?? []
    let spread =
      profile.store.value.per == nil && profile.regions.count > 1 ? [("regions", "several")] : []
    settings = Dictionary(profile.store.settings.map { ($0.name, $0.value) } + stated + spread) {
      $1
    }
  }

  var charges: [Charge] {
    let parts = profile.parts.reduce(0) { $0 + $1.nodes } * profile.deployments
    let beside =
      parts == 0
      ? nil
      : plain(.vcpu).charge(
        Double(parts) * Self.smallestCores, "\(parts) supporting nodes × 2 vCPUs")
    let base = listed(.base)?.charge(
      Double(profile.deployments), English.count(profile.deployments, "base fee"))
    let usage = (requests + transfer).compactMap(\.self).map { $0.following(.averageLoad) }
    let nodes = nodes.map {
      profile.usualShards == nil
        ? $0
        : Charge(
          text: "\($0.text), billed in full only for the peaks",
          dollars: $0.dollars * profile.billedTime)
    }
    let isSizedForData =
      cores > 2 * max(Self.smallestCores, Self.fullSize.primary * profile.utilization)
    return [base, nodes?.following(isSizedForData ? .size : nil), beside].compactMap(\.self)
      + storage.compactMap { $0?.following(.size) } + usage
  }

  private func listed(_ unit: ListPrice.Unit) -> ListPrice.Tiers? {
    isListed ? prices.entry(unit, of: store.product?.id, with: settings)?.tiers[unit] : nil
  }

  private func plain(_ unit: ListPrice.Unit) -> ListPrice.Tiers {
    let markup = profile.isManaged && !isListed ? Self.serviceMarkup : 1
    return prices.plain(unit, in: cloud).map { ($0.from, $0.dollars * markup) }
  }

  private func amount(_ gigabytes: Double) -> String {
    "\(countText(max(1, rounded(gigabytes).rounded()))) GB"
  }

  // MARK: Nodes

  private var nodes: Charge? {
    let count = profile.nodes
    let deployments = profile.deployments
    if isListed, let entry = prices.entry(.unit, of: store.product?.id, with: settings) {
      let megabytes = profile.peakBytes(assuming: Self.assumed.item) / 1e6 / Double(deployments)
      let units = max(Int(entry.unit.least), whole(megabytes / entry.unit.megabytes)) * deployments
      return entry.tiers[.unit]?.charge(Double(units), English.count(units, "capacity unit"))
    }
    if let tiers = listed(.shard) {
      let shards =
        max(profile.shards, store.role == .broker ? 1 : whole(profile.demand)) * deployments
      return tiers.charge(Double(shards), English.count(shards, profile.term("shard") ?? "shard"))
    }
    if let tiers = listed(.node) {
      return tiers.charge(Double(count), English.count(count, "node"))
    }
    let machines = English.count(count, "node")
    if profile.archetype?.kind == .memory {
      let bytes = profile.bytes > 0 ? profile.bytes : Self.assumed.cache
      let each = powerOfTwo(
        max(Self.memory.smallest, Self.headroom * bytes * profile.shareOfNode / 1e9))
      let tiers =
        listed(.memoryGB) ?? plain(.vcpu).map { ($0.from, $0.dollars / Self.memory.perCore) }
      return tiers.charge(Double(count) * each, "\(machines) × \(countText(each)) GB of memory")
    }
    guard !isListed || listed(.vcpu) != nil else { return nil }
    // A nearly idle database gets a burstable machine, if the vendor sells one with high
    // availability.
    let isIdle =
      profile.hasSinglePrimary && store.role != .broker
      && profile.utilization <= Self.burstable.load
      && profile.bytes * profile.shareOfNode <= Self.burstable.bytes
    let burstable =
      isIdle && cores == Self.smallestCores
      ? isListed ? listed(.burstableVCPU) : plain(.burstableVCPU) : nil
    let license =
      isListed
      ? 0 : prices.entry(.licenseVCPU, of: store.product?.id)?.tiers[.licenseVCPU]?.cost(of: 1) ?? 0
    let tiers: ListPrice.Tiers = (burstable ?? listed(.vcpu) ?? plain(.vcpu)).map {
      ($0.from, $0.dollars + license)
    }
    let rate = (profile.load[.writes] ?? 0) + (profile.load[.reads] ?? 0)
    if burstable != nil, license == 0, rate <= Self.micro.rate, profile.bytes > 0,
      profile.bytes <= Self.micro.bytes
    {
      return tiers.charge(
        Double(count), "\(machines) with 1 GB of memory", factor: cores * Self.micro.price)
    }
    return tiers.charge(
      Double(count) * cores,
      "\(machines) × \(countText(cores)) \(burstable == nil ? "" : "burstable ")vCPUs")
  }

  /// The vCPUs of one node, sized for its request load or its data, whichever needs more.
  private var cores: Double {
    let full = profile.hasSinglePrimary ? Self.fullSize.primary : Self.fullSize.shard
    let perCore =
      switch profile.archetype?.kind {
      case .search: Self.bytesPerCore.searchIndex
      case .columns: Self.bytesPerCore.columns
      case .objects, .engine, .log, .queue: Double.infinity
      default: Self.bytesPerCore.rows
      }
    // Allow for a database's own search index, assumed to be half the size of the indexed rows.
    let index =
      store.role == .searchIndex
      ? 0 : (profile.load[.searchedSize] ?? 0) / 2 / Self.bytesPerCore.searchIndex
    let forData = max(profile.billedShare * profile.bytes / perCore, index) * profile.shareOfNode
    return powerOfTwo(min(max(Self.smallestCores, full * profile.utilization, forData), 2 * full))
  }

  // MARK: Storage

  private var storage: [Charge?] {
    guard !store.isCache, store.role != .coordination, profile.archetype?.kind != .memory else {
      return []
    }
    let isBroker = store.role == .broker
    let retained = profile.averageBytes(assuming: Self.assumed.item) * Self.brokerRetention
    let gigabytes =
      max(
        isBroker ? retained : profile.billedShare * profile.bytes,
        profile.bytes > 0 ? 1e9 : Self.assumed.store) / 1e9
    let note =
      profile.billedShare < 1 ? " after a year" : profile.bytes > 0 || isBroker ? "" : " (assumed)"
    // Price an object store's backup as a second copy in cold storage, because nothing reads it.
    let backupTiers =
      store.role == .blob
      ? listed(.coldGB) ?? listed(.storedGB) ?? plain(.gb) : listed(.backupGB) ?? plain(.backupGB)
    let backups =
      store.value.backups == nil
      ? nil
      : backupTiers.charge(
        gigabytes, "\(amount(gigabytes)) \(store.role == .blob ? "in a second copy" : "of backups")"
      )
    if let stored = listed(.storedGB) {
      let copies = Double(profile.copiesOfRow)
      let cold =
        listed(.coldGB) == nil
        ? 0 : min(profile.billedShare * profile.coldBytes / 1e9, gigabytes) * copies
      let warm = gigabytes * copies - cold
      return [
        warm > 0 ? stored.charge(warm, "\(amount(warm)) stored\(note)") : nil,
        cold > 0 ? listed(.coldGB)?.charge(cold, "\(amount(cold)) in infrequent access") : nil,
        backups,
      ]
    }
    guard listed(.gb) != nil || !(isBroker && isListed) else { return [] }
    let each = rounded(Self.headroom * gigabytes * profile.shareOfNode, .up)
    let disks = (listed(.gb) ?? plain(.gb)).charge(
      Double(profile.nodes) * each, "\(profile.nodes) × \(amount(each)) of disk\(note)")
    return [disks, backups]
  }

  // MARK: Traffic

  private var requests: [Charge?] {
    var traffic = profile.traffic
    let isAssumed =
      traffic.writeUnits + traffic.transactionUnits + traffic.readUnits == 0 && !store.isCache
    if isAssumed { traffic.writeUnits = Self.assumed.rate }
    if listed(.millionTransactionWrites) == nil { traffic.writeUnits += traffic.transactionUnits }
    let copies = Double(store.value.per == nil ? profile.copiesOfRow : 1)
    let kinds: [(ListPrice.Unit, Double, String)] = [
      (
        .millionWrites, copies * traffic.writeUnits,
        store.role == .broker ? "messages" : isAssumed ? "writes (assumed)" : "writes"
      ),
      (.millionTransactionWrites, copies * traffic.transactionUnits, "writes in transactions"),
      (.millionIndexWrites, copies * traffic.indexUnits, "index writes"),
      (.millionReads, traffic.readUnits, store.isCache ? "requests" : "reads"),
    ]
    let scanned = traffic.scannedBytes * Self.month / 1e12
    return kinds.filter { $0.1 > 0 }.map { unit, rate, noun in
      let millions = rate * Self.month / 1e6
      return listed(unit)?.charge(millions, "\(countText(rounded(millions))) million \(noun)")
    } + [
      scanned > 0
        ? listed(.scannedTB)?.charge(scanned, "\(countText(rounded(scanned))) TB scanned") : nil
    ]
  }

  private var transfer: [Charge?] {
    let written =
      max(profile.averageBytes(assuming: Self.assumed.item), Self.assumed.rate * Self.assumed.item)
      * Self.month / 1e9
    let replicated = written * Double(profile.copiesOfRow - 1)
    let served = profile.traffic.servedBytes * Self.month / 1e9
    return [
      listed(.writtenGB)?.charge(written, "\(amount(written)) written"),
      replicated > 0
        ? prices.plain(.transferGB, in: cloud).charge(
          replicated, "\(amount(replicated)) between regions") : nil,
      served >= 1 && cloud != nil
        ? (listed(.egressGB) ?? prices.plain(.egressGB, in: cloud)).charge(
          served, "\(amount(served)) served") : nil,
    ]
  }
}

private func powerOfTwo(_ value: Double) -> Double {
  value == value.binade ? value : 2 * value.binade
}
