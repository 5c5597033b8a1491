import Budgets
import Expressions
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Facts on whether a store's product can be deployed as the spec describes it.
struct DeployabilityFacts {
  let base: FactBase
  let graph: Graph
  let knowledge: KnowledgeBase

  static let fields = [
    RecordField(
      name: "constrained_as", type: .list(.string),
      meaning:
        "The names in `required` and `forbidden` that refer to the store's product, its base or its engine."
    ),
    RecordField(
      name: "over_limit", type: .map(key: .string, value: .string),
      meaning: "A clause for each fixed product limit that the store exceeds, by the limit's name."),
    RecordField(
      name: "over_default", type: .map(key: .string, value: .string),
      meaning: "Like `over_limit`, for default limits and quotas that can be raised far enough."),
    RecordField(
      name: "peak_throughput", type: .double, unit: "per second",
      meaning: "The items and messages that one deployment of the store reads and writes."),
    RecordField(
      name: "refused_regions", type: .string,
      meaning: "Why the product does not offer the store's regions; empty if it does."),
    RecordField(
      name: "refused_regions_instead", type: .string, meaning: "The fix for `refused_regions`."),
    RecordField(
      name: "paired_region", type: .string,
      meaning: "The provider region to which the product always copies the data; empty if none."),
    RecordField(
      name: "home_voters", type: .int,
      meaning: "The voters that the product needs in the home region of a row; 0 if it needs none."),
    RecordField(
      name: "underfilled_homes", type: .list(.string),
      meaning: "The home regions that have fewer voters than `home_voters`."),
    RecordField(
      name: "needed_parts", type: .list(.string),
      meaning: "The other components that the product needs in this configuration."),
    RecordField(
      name: "needed_parts_instead", type: .list(.string),
      meaning: "The instruction for each entry in `needed_parts`."),
  ]

  func fill() {
    for store in graph.stores {
      let bindings = [Value.record(store.record)] + base.globals
      let load = base.budgets.loads[store.name]
      let excesses = excesses(store, load)
      func clauses(isFixed: Bool) -> Value {
        .textMap(
          excesses.filter { $0.isFixed == isFixed }.map { ($0.name.rawValue, .string($0.text)) })
      }
      let choice = store.product?.regionChoices.first { $0.when?.evaluate(bindings).isTrue ?? true }
      let regions = providerRegions(store)
      let refusal = choice.flatMap { self.refusal(of: regions, by: $0) }
      let homeVoters = store.limit(.homeVoters).map { Int(min($0.worst, 1000)) } ?? 0
      let needs = store.product?.needs.filter { $0.when.evaluate(bindings).isTrue } ?? []
      func texts(_ text: KeyPath<ProductRemark, TextTemplate>) -> Value {
        .texts(needs.map { $0[keyPath: text].render(bindings, format: ValueText.plain) })
      }
      let throughput = [LimitName.totalWrites, .totalReads].compactMap { load?.throughput[$0] }
        .reduce(0, +)
      let pair = regions.first.flatMap { choice?.pairs[$0] } ?? ""
      let values: [Value] = [
        .texts(constrainedNames(store)), clauses(isFixed: true), clauses(isFixed: false),
        .double(throughput),
        .string(refusal?.what ?? ""), .string(refusal?.instead ?? ""),
        .string(pair.isEmpty ? "" : "\(store.product?.platform ?? ""):\(pair)"), .count(homeVoters),
        .texts(homes(of: store, withFewerVotersThan: homeVoters)), texts(\.what), texts(\.instead),
      ]
      for (field, value) in zip(Self.fields, values) {
        store.record.values[store.record.type.index(of: field.name)!] = value
      }
    }
  }

  private func constrainedNames(_ store: StoreNode) -> [String] {
    guard let constraints = graph.description.constraints?.value else { return [] }
    return (constraints.required.values + constraints.forbidden.values).filter { name in
      guard let product = store.product else { return name == store.value.product?.value }
      return knowledge.name(name, covers: product, engine: store.engineSetting)
    }
  }

  private func excesses(_ store: StoreNode, _ load: StoreLoad?)
    -> [(name: LimitName, isFixed: Bool, text: String)]
  {
    var demands = load?.throughput ?? [:]
    demands[.itemSize] = load?.largest?.bytes
    demands[.shards] = store.partitions.map { Double($0.count.value) }
    demands[.regionNodes] = store.nodes.nodes.groups(by: \.place.region).map { Double($0.count) }
      .max()
    return LimitName.allCases.compactMap { name in
      guard let demand = demands[name], demand > 0, let limit = store.limit(name),
        demand > limit.worst
      else { return nil }
      let count = NumberText.grouped(Int64(min(demand, 1e18).rounded()), from: 1000)
      let use =
        switch name {
        case .itemSize:
          "stores `\(load?.largest?.item ?? "")` items of \(LoadMeasure.size.amount(demand))"
        case .shards: "has \(count) shards"
        case .regionNodes: "has \(count) nodes in one region"
        case .totalWriteBytes: "receives \(LoadMeasure.writeBytes.text(demand))"
        default: "needs \(count) \(name == .totalReads ? "read" : "write") units per second"
        }
      let isFixed = demand > limit.best
      let bound = isFixed ? limit.best : limit.worst
      let amount =
        name.unit == .count
        ? NumberText.grouped(Int64(min(bound, 1e18)), from: 1000)
        : name.text(bound) + (name == .totalWriteBytes ? "/s" : "")
      return (
        name, isFixed,
        "\(use), but the \(isFixed ? "limit" : "default limit") is \(amount) (\(limit.note))"
      )
    }
  }

  /// Returns the cloud provider's names for the regions that have voters, with the leader's region
  /// first. The result is empty unless each of those regions has a `provider` value for the cloud
  /// that the product runs on.
  private func providerRegions(_ store: StoreNode) -> [String] {
    guard let product = store.product, !product.regionChoices.isEmpty, let cloud = product.platform
    else { return [] }
    // If the product replicates only between fixed region pairs, check non-voting replicas too.
    let isPaired = product.regionChoices.contains { !$0.pairs.isEmpty }
    let nodes = isPaired ? store.nodes.nodes : store.nodes.voters
    let regions = unique(
      [store.nodes.leader?.region].compactMap(\.self) + nodes.map(\.place.region))
    let names = regions.compactMap { region -> String? in
      let provider = graph.description.topology?.value.regions[region]?.value.provider?.value ?? ""
      return provider.hasPrefix(cloud + ":") ? String(provider.dropFirst(cloud.count + 1)) : nil
    }
    return names.count == regions.count ? unique(names) : []
  }

  private func refusal(of regions: [String], by choice: RegionChoice)
    -> (what: String, instead: String)?
  {
    guard !choice.allows(regions) else { return nil }
    let nearest = choice.nearest(to: regions).map {
      " The closest combination on offer is \(English.list($0))."
    }
    return ("is in \(English.list(regions)), but \(choice.what)", choice.instead + (nearest ?? ""))
  }

  private func homes(of store: StoreNode, withFewerVotersThan least: Int) -> [String] {
    guard least > 0, store.isPlaced else { return [] }
    let homes = store.data.filter { $0.value.home != nil }.flatMap { item in
      item.value.writtenIn.isEmpty ? store.nodes.regions : item.value.writtenIn.values.map(\.region)
    }
    return unique(homes).filter { region in
      let voters = store.nodes.voters.filter { $0.place.region == region }
      // Skip a region that is listed without a zone, because it may have any number of nodes.
      return voters.count < least && voters.allSatisfy { $0.place.zone != nil }
    }
  }
}
