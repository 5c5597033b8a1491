import Analysis
import Budgets
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import TextFormatting

extension TargetDesign {
  /// A store that the design adds, completes or replaces.
  package struct NewStore: Sendable {
    package let name: String
    /// The product's display name.
    package let product: String
    /// The IDs of the store's archetype and layout in `knowledge/archetypes.yaml`.
    package let archetype: String
    package let layout: String
    /// The data items for which the store is the source of truth.
    package let items: [String]
    /// The product and its placement, as a noun phrase.
    package let summary: String
    /// What the store is for, such as `for orders` or `as a cache`.
    package let purpose: String
    /// The load that the store is planned for, as a sentence.
    package let reason: String
    /// Why the default store, a managed relational database, was ruled out; `nil` if it was not.
    package internal(set) var justification: String?
    /// The other parts that the product needs, and instructions for building it.
    package internal(set) var notes: [String]
    /// The product that the store had before.
    package let replaces: String?
    /// A short label for the product and its layout, without store or region names.
    package let title: String

    /// What any product for the store must provide, as noun phrases.
    package let mustProvide: [String]
    fileprivate let lazyExamples: Once<[ProductExample]>

    /// The products that work as this store does.
    ///
    /// - Complexity: The first call runs several analyses.
    package var examples: [ProductExample] { lazyExamples.value }

    package var kind: Archetype.Kind? { Archetype.Kind(rawValue: archetype) }
  }
}

extension TargetDesign.NewStore {
  /// The minimum rows per run at which a job counts as a bulk load.
  private static let bulkRows = 100_000
  /// The bytes per second from which reads are worth a note.
  private static let bulkBandwidth = 100e6

  static func all(of candidate: Candidate, _ input: DesignInput) -> [Self] {
    candidate.sketch.placements.compactMap { name, placement in
      candidate.analysis.facts.graph.store(name).map {
        Self($0, placement, candidate, input)
      }
    }
  }

  private init(
    _ store: StoreNode, _ placement: Placement, _ candidate: Candidate, _ input: DesignInput
  ) {
    let analysis = candidate.analysis
    let profile = StoreProfile(
      store, in: analysis.facts, knowledge: input.knowledge, tables: candidate.score.outlines.tables
    )
    let layout = placement.layout
    let growth = input.spec.growth
    name = store.name
    product = input.title(of: placement)
    archetype = placement.archetype.id
    let kind = placement.archetype.kind
    self.layout = layout.id
    items = store.data.filter { $0.home === store }.map(\.name)
    let purposes: [StoreRole: String] = [.cache: "as a cache", .broker: "for events"]
    purpose =
      kind == .cdn
      ? "for \(codes(store.data.map(\.name)) ?? "")"
      : items.count > 3 && items.count == analysis.facts.graph.data.count
        ? "for all data"
        : codes(items).map { "for \($0)" } ?? purposes[store.role] ?? "for offline work"
    let spread =
      layout.fewestRegions > 1 && kind != .cdn && kind != .device
      ? " \(layout.phrase)" : ""
    title = (placement.isSharded ? "sharded " : "") + product + spread
    let isDatabase = placement.offering.isVendorFree && placement.archetype.phrase == nil
    let described = isDatabase ? StoreDescription(store, in: analysis).primaryAndStandbys : nil
    summary =
      kind == .cdn ? product : "\(described ?? product) \(Self.location(of: profile, placement))"

    mustProvide = placement.mustProvide
    lazyExamples = Once { [name, load = profile.load] in
      candidate.examples(for: name, carrying: load, input)
    }
    var planned = profile.load
    // Report rows written, which users expect, because the write count treats a batch as one.
    planned[.writes] = max(planned[.writes] ?? 0, planned[.rowsWritten] ?? 0)
    if store.isCache { (planned[.size], planned[.writes]) = (nil, nil) }
    let isShared = placement.layout.has(.separate) && profile.deployments > 1
    if kind == .device { planned = [:] }
    let guessed = store.data.filter { input.guessesSize(of: $0.name, in: candidate.sketch) }
    if planned[.rowsRead] ?? 0 < Double(Self.bulkRows) { planned[.rowsRead] = nil }
    let load = [LoadMeasure.writes, .reads, .rowsRead, .searches, .size].compactMap {
      measure -> String? in
      guard let amount = planned[measure], amount >= 0.05 else { return nil }
      let isBatched =
        measure == .writes && amount > 2 * (profile.load[.writes] ?? 0) && amount >= 1000
      return (measure == .size && !guessed.isEmpty ? "an assumed " : "")
        + measure.text(rounded(amount)) + (isBatched ? " in batches" : "")
    }
    reason =
      load.isEmpty
      ? ""
      : "It is planned for \(English.list(load))\(isShared ? " in all regions together" : "")\(growth > 1 ? ", after a year of growth" : "")."
    let isSharded = profile.shards > 1
    let parts =
      profile.isManaged ? [] : placement.offering.parts(in: placement.model, isSharded: isSharded)
    let needed = parts.map { part in
      (part.title.hasPrefix("A ") || part.title.hasPrefix("An ")
        ? part.title.prefix(1).lowercased() + part.title.dropFirst() : part.title)
        + (part.nodes > 1 ? " (\(part.nodes) nodes)" : "")
    }
    notes =
      (needed.isEmpty ? [] : ["It also needs \(English.list(needed, lastSeparator: ", and "))."])
      + placement.offering.notes(in: placement.model, isSharded: isSharded)
      + Self.dataNotes(profile, placement)
      + [Self.trafficNote(store, analysis.facts.budgets)].compactMap(\.self)
    let inClouds = placement.regions.filter { input.provider(of: $0) != nil }
    if kind == .objects, layout.has(.separate), !profile.isManaged, !input.isVendorFree,
      let regions = codes(inClouds)
    {
      notes.append(
        "The deployments are independent, so you can use the cloud's own object store in \(regions)."
      )
    }
    let before = input.analysis.facts.graph.store(name)
    replaces =
      before?.isBare == false || input.spec.system.value.stage?.value != .greenfield
      ? before?.product?.name : nil
  }

  /// The bandwidth of the reads that no cache serves, if it matters for the network and the price.
  private static func trafficNote(_ store: StoreNode, _ budgets: BudgetSheet) -> String? {
    let bytes = unique(store.readers).reduce(0.0) { sum, reader in
      let reads = reader.plan.reads.filter {
        $0.item.home === store && $0.cache.value == nil && $0.query.value != .aggregate
          && $0.fields.isEmpty
      }
      return sum + reads.reduce(0) { $0 + ($1.item.valueSize ?? 0) * Double($1.rows.value ?? 1) }
        * (budgets.rates[reader.name]?.runs ?? 0)
    }
    return bytes < bulkBandwidth
      ? nil
      : "Its readers transfer about \(sizeText(rounded(bytes)))/s at peak, so plan the network and its cost for that."
  }

  private static func dataNotes(_ profile: StoreProfile, _ placement: Placement) -> [String] {
    let store = profile.store
    var notes: [String] = []
    let bulk = unique(store.writers + store.readers).filter { job in
      job.period != nil
        && (job.plan.writes + job.plan.reads).contains {
          $0.stores.contains(identical: store) && $0.rows.value ?? 0 >= bulkRows
        }
    }
    if let names = codes(bulk.map(\.name)) {
      notes.append(
        "Its size assumes that the work of \(names) is spread evenly over time, so throttle each run or add capacity for it."
      )
    }
    if placement.layout.has(.separate), placement.regions.count > 1,
      placement.archetype.kind != .device,
      let items = codes(store.data.filter { $0.home === store && !$0.isEscrowed }.map(\.name))
    {
      if profile.isPartitioned {
        notes.append(
          "Each region keeps only its own rows of \(items). Route each request to the home region of its rows, even if the user is traveling."
        )
      } else if store.data.allSatisfy({ !$0.value.derivedFrom.isEmpty }) {
        notes.append(
          "Each region keeps a full copy of \(items), so apply every change in each of them.")
      }
    }
    if placement.manualFailover != nil, !store.waitsForAnotherRegion,
      let items = codes(
        store.data.filter { $0.home === store && ($0.isContended || $0.isOf(.uniqueness)) }.map(
          \.name))
    {
      notes.append(
        "A remote replica can lack the latest writes, so a promotion can break the invariants of \(items). Decide now what happens after a region outage. Writes can wait for the old primary, however long that takes, or they can resume, and you repair the conflicts later."
      )
    }
    if placement.archetype.kind == .sql,
      let items = codes(store.data.filter { $0.value.compression?.value ?? 1 > 1 }.map(\.name))
    {
      notes.append(
        "**The size and the price assume the `compression` of \(items),** which a row store rarely achieves. Unless you have measured it, remove that key and design again."
      )
    }
    if let limit = placement.archetype.shard[.writes], placement.archetype.isGeneral,
      profile.load[.writes] ?? 0 > limit,
      let items = codes(
        store.data.filter { item in
          !item.writers.isEmpty
            && TableLayout(item).indexes.contains { $0.fields.first != item.value.key?.value }
        }.map(\.name))
    {
      notes.append(
        "An index of \(items) does not start with the key, so new rows can all reach one of its ranges. Prefix it with a hash bucket, and split it before a peak."
      )
    }
    if placement.archetype.kind == .columns,
      let names = codes(
        unique(store.writers).filter { $0.value.batch == nil && $0.period == nil }.map(\.name))
    {
      notes.append(
        "Collect the rows of \(names) into batches, because a column store is slow at single inserts."
      )
    }
    if placement.archetype.kind == .memory,
      let items = codes(
        profile.ownItems.filter {
          !$0.value.derivedFrom.isEmpty && $0.writers.contains { !$0.consumes.isEmpty }
        }.map(\.name))
    {
      notes.append(
        "A failover can lose updates of \(items) whose events were already acknowledged. After each failover, replay the recent events or rebuild the data from its source."
      )
    }
    if placement.hasSinglePrimary, profile.shards < 2,
      let limit = placement.archetype.envelope[.writes],
      case let writes = profile.load[.writes] ?? 0,
      (0.75 * limit...limit).contains(writes / Double(profile.deployments))
    {
      notes.append(
        "That is close to the \(rateText(limit)) transactions that one primary is planned for. Load-test it, and choose a shard key now."
      )
    }
    if let usual = profile.usualShards {
      notes.append(
        "Between peaks, it needs only \(English.count(usual, placement.term("shard") ?? "shard")). Add the others on a schedule, early enough for the data to spread."
      )
    }
    if profile.coldBytes > 0, profile.isManaged, placement.archetype.kind == .objects {
      let isArchive = profile.coldBytes >= profile.bytes
      notes.append(
        "Move objects to the infrequent-access class\(isArchive ? "" : " after \(timeText(StoreProfile.coldAge))")."
      )
    }
    return notes
  }

  private static func location(of profile: StoreProfile, _ placement: Placement) -> String {
    let regions = placement.regions
    let layout = placement.layout
    let offering = placement.offering
    let isPerRegion = regions.count > 1 && (layout.has(.separate) || layout.has(.merges))
    var details: [String] = []
    let isBroker = profile.store.role == .broker
    let isAlone = offering.isVendorFree && offering.copies == 1 && profile.replicas <= regions.count
    if !isAlone, !offering.has(.serverless),
      placement.archetype.kind != .device || offering.copies != nil
    {
      let count = profile.replicas / (isPerRegion ? regions.count : 1)
      let nodes = English.count(count, layout.hasValidators ? "validator" : "node")
      details.append(
        profile.shards < 2
          ? nodes
          : isBroker
            ? "\(nodes), \(profile.shards) partitions" : "\(profile.shards) shards of \(nodes)")
    } else if profile.shards > 1 {
      details.append(English.count(profile.shards, placement.term("shard") ?? "shard"))
    }
    if regions.count > 1, !placement.writesEverywhere, !layout.hasValidators {
      details.append(
        "writing in \(code(regions[0]))\(layout.id == "remote-replicas" ? ", and copied asynchronously from there" : "")"
      )
    }
    if let witness = placement.witness {
      details.append("with a witness in \(code(witness.provider ?? witness.region))")
    }
    return "in \(isPerRegion ? "each of " : "")\(codes(regions) ?? "")"
      + (details.isEmpty ? "" : " (\(details.joined(separator: ", ")))")
  }
}
