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
  let budgets: BudgetSheet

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
      name: "sustains_load", type: .bool,
      meaning:
        "False above `tested_load` or at three times a planning figure, and unknown between one and three times."
    ),
    RecordField(
      name: "oversized", type: .bool,
      meaning: "The store is a large cluster, and one primary would be almost idle under its load."),
  ]

  func fill() {
    for store in graph.stores {
      let capacity = StoreCapacity(store, in: graph, budgets, knowledge)
      let tightest = capacity.usages.first
      let values: [Value] = [
        .string(store.family?.rawValue ?? ""), .string(store.product?.platform ?? ""),
        .bool(store.product?.managed == Hosting.none),
        .bool(capacity.archetype?.hasSinglePrimary ?? false), .double(tightest?.factor ?? 0),
        .string(capacity.text), .string(tightest?.measure.rawValue ?? ""),
        .double(budgets.loads[store.name]?.statedRequests ?? 0), .bool(tightest?.isTested ?? false),
        capacity.isSufficient.map(Value.bool) ?? .unknown(UnknownFacts()),
        .bool(isOversized(store)),
      ]
      for (field, value) in zip(Self.fields, values) {
        store.record.values[store.record.type.index(of: field.name)!] = value
      }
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
