import Budgets
import Expressions
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Facts on whether a store's product suits its data, its load and its location.
struct FitFacts {
  let graph: Graph
  let knowledge: KnowledgeBase
  let loads: [String: StoreLoad]

  /// A cluster with this many nodes is oversized if one primary would be almost idle.
  private static let largeCluster = 7

  static let fields = [
    RecordField(
      name: "family", type: .string,
      meaning: "The product's family, such as `relational` or `queue`; empty if it is unknown."),
    RecordField(
      name: "cloud", type: .string,
      meaning: "The only cloud provider that offers the product; empty if there is none."),
    RecordField(
      name: "self_hosted_only", type: .bool,
      meaning: "The catalog knows no managed service for the product."),
    RecordField(
      name: "single_primary", type: .bool,
      meaning: "One node of each shard holds all of its data and accepts all of its writes."),
    RecordField(
      name: "load_factor", type: .double,
      meaning:
        "The specified load divided by `tested_load` or else by the planning figure, for the tightest measure."
    ),
    RecordField(
      name: "load_text", type: .string,
      meaning: "The load and the capacity behind `load_factor`, as a phrase."),
    RecordField(
      name: "load_measure", type: .string, unit: nil,
      meaning: "The measure behind `load_factor`; empty if there is none.",
      words: [""] + LoadMeasure.allCases.map(\.rawValue)),
    RecordField(
      name: "request_rate", type: .double, unit: "per second",
      meaning: "Like `write_rate`, but a batch counts once."),
    RecordField(
      name: "load_is_tested", type: .bool, meaning: "`load_factor` is based on `tested_load`."),
    RecordField(
      name: "oversized", type: .bool,
      meaning: "The store is a large cluster, and one primary would be almost idle under its load."),
  ]

  func fill() {
    for store in graph.stores {
      let load = store.role == .cache || store.isLocal ? [:] : loads[store.name]?.measures ?? [:]
      let archetype =
        load.isEmpty ? nil : store.product.flatMap { knowledge.archetypes.archetype(of: $0.id) }
      let tightest = tightest(store, load, archetype)
      let values: [Value] = [
        .string(store.family?.rawValue ?? ""), .string(store.product?.platform ?? ""),
        .bool(store.product?.managed == Hosting.none),
        .bool(archetype.map(Self.hasSinglePrimary) ?? false), .double(tightest?.factor ?? 0),
        .string(tightest?.text ?? ""), .string(tightest?.measure.rawValue ?? ""),
        .double(loads[store.name]?.statedRequests ?? 0), .bool(tightest?.isTested ?? false),
        .bool(isOversized(store)),
      ]
      for (field, value) in zip(Self.fields, values) {
        store.record.values[store.record.type.index(of: field.name)!] = value
      }
    }
  }

  private static func hasSinglePrimary(_ archetype: Archetype) -> Bool {
    archetype.shard[.writes] == nil && archetype.envelope[.writes] != nil
  }

  private typealias Fit = (measure: LoadMeasure, factor: Double, text: String, isTested: Bool)

  private func tightest(_ store: StoreNode, _ load: [LoadMeasure: Double], _ archetype: Archetype?)
    -> Fit?
  {
    let stated = store.value.testedLoad?.value
    let tested: [LoadMeasure: Double?] = [
      .writes: stated?.writes?.value.perSecond, .reads: stated?.reads?.value.perSecond,
      .size: stated?.size.map { Double($0.value.bytes) },
    ]
    let measures = LoadMeasure.allCases.compactMap { measure -> Fit? in
      // If the spec gives a `tested_load`, skip finer measures such as rows written, because the
      // load test already ran the real queries and batches.
      guard var demand = load[measure],
        measure == measure.base || tested[measure.base] ?? nil == nil
      else { return nil }
      let tested = tested[measure] ?? nil
      guard let limit = tested ?? archetype.flatMap({ planned(measure, store, $0) }), limit > 0
      else { return nil }
      if measure == .rowsWritten, demand <= load[.writes] ?? 0 { return nil }
      // If the catalog has no separate limit on rows written, count every row as one write.
      if measure == .writes, tested == nil, archetype?.envelope[.rowsWritten] == nil {
        demand = load[.rowsWritten] ?? demand
      }
      let basis = tested == nil ? "a planning figure" : "a tested load"
      return (
        measure, demand / limit,
        "\(measure.text(demand)), against \(basis) of \(measure.amount(limit))", tested != nil
      )
    }.sorted { $0.factor > $1.factor }
    guard var worst = measures.first else { return nil }
    for other in measures.dropFirst() where other.factor > 1 { worst.text += ", and \(other.text)" }
    if let usable = loads[store.name]?.usableShards, !worst.isTested,
      usable < Double(store.value.shards?.value ?? 1)
    {
      worst.text += ", because one shard must hold the largest tenant"
    }
    return worst
  }

  private func planned(_ measure: LoadMeasure, _ store: StoreNode, _ archetype: Archetype)
    -> Double?
  {
    guard measure != .reads, archetype.role == nil else { return nil }
    let value = store.value
    let nodes = value.replicas.values.reduce(0.0) { $0 + Double($1.count?.value ?? 1) }
    // If the store is deployed per edge site or device, its total capacity is unknown unless the
    // spec gives the `count` of sites or devices.
    let regions = store.allRegions.compactMap {
      graph.description.topology?.value.regions[$0]?.value
    }
    if value.per != nil, regions.contains(where: { $0.kind != nil && $0.count == nil }) {
      return nil
    }
    let deployments = Double(store.deployments(in: graph.description))
    let parts = (loads[store.name]?.usableShards ?? 1) * Double(value.run.cells?.value ?? 1)
    if Self.hasSinglePrimary(archetype) {
      // Replicas add capacity for row reads and searches, because these reads tolerate stale data
      // and need not go to the primary.
      let instances =
        [.rowsRead, .searches].contains(measure) ? max(nodes, deployments) : deployments
      return archetype.envelope[measure].map { $0 * parts * instances }
    }
    if archetype.shard[measure] == nil, let limit = archetype.envelope[measure] { return limit }
    // The capacity of a managed service is unknown, as it adds nodes that the spec does not list.
    guard nodes > 0, store.product?.managed != .only else { return nil }
    let offering = archetype.products.first { $0.id == store.product?.id }
    return (offering?.shard[measure] ?? archetype.shard[measure]).map {
      $0 * parts * max(nodes / 3, 1)
    }
  }

  private func isOversized(_ store: StoreNode) -> Bool {
    guard store.role == .sourceOfTruth, store.value.per == nil,
      !store.provided.has(.byzantine), let scale = graph.description.system.value.scale?.value,
      let rate = scale.peakRate?.value.perSecond, let size = scale.dataSize?.value.bytes,
      store.nodes.nodes.count >= Self.largeCluster,
      let primary = knowledge.archetypes.archetype("sql")?.envelope
    else { return false }
    let margin = 100 * max(scale.growth?.value.perYear ?? 1, 1)
    return rate * margin < primary[.writes] ?? 0 && Double(size) * margin < primary[.size] ?? 0
  }
}

extension DataItem {
  /// The total size in bytes: the stated size, or else the item count times the item size.
  package var statedBytes: Double? {
    if let size { return Double(size.value.bytes) }
    guard let items, let itemSize else { return nil }
    return Double(items.value) * Double(itemSize.value.bytes)
  }
}

extension LoadMeasure {
  /// The key of the spec's `tested_load` that this measure falls under: size, writes or reads.
  fileprivate var base: LoadMeasure {
    isSize ? .size : [.writes, .rowsWritten, .writeBytes].contains(self) ? .writes : .reads
  }

  package var isSize: Bool { [.size, .scannedSize, .searchedSize].contains(self) }

  /// A figure with its unit, such as `10,000/s` or `2 TB`.
  package func amount(_ value: Double) -> String {
    if self == .writeBytes { return "\(Self.size.amount(value))/s" }
    guard isSize else { return "\(Self.number(value))/s" }
    let units: [(Double, String)] = [(1e15, "PB"), (1e12, "TB"), (1e9, "GB"), (1e6, "MB")]
    let (scale, unit) = units.first { value >= $0.0 } ?? (1e3, "kB")
    return "\(Self.number(value / scale)) \(unit)"
  }

  /// A figure with what it measures, such as `400 writes/s` or `2 TB of data`.
  package func text(_ value: Double) -> String {
    switch self {
    case .writes where Self.number(value) == "1": "1 write/s"
    case .writes, .reads, .searches: "\(Self.number(value)) \(rawValue)/s"
    case .freshReads: "\(Self.number(value)) leader reads/s"
    case .rowsRead: "\(Self.number(value)) rows read per second"
    case .rowsWritten: "\(Self.number(value)) rows written per second"
    case .writeBytes: "\(amount(value)) of writes"
    case .size: "\(amount(value)) of data"
    case .scannedSize: "\(amount(value)) of analytics data"
    case .searchedSize: "\(amount(value)) of searchable data"
    }
  }

  private static func number(_ value: Double) -> String {
    if value > 0, value < 0.05 { return "under 0.1" }
    return value < 10
      ? NumberText.decimal((value * 10).rounded() / 10)
      : NumberText.grouped(Int64(min(value, 1e18).rounded()), from: 1000)
  }
}
