import Analysis
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import YAMLDocument

/// The designer's input: what the user's spec has decided, and what it leaves open.
struct DesignInput: Sendable {
  let analysis: Analysis
  /// The spec from which every candidate starts.
  private(set) var tree: SpecTree
  /// The declared stores that the design completes or replaces.
  private(set) var openStores: [String] = []
  /// The items whose store the design chooses or completes.
  private(set) var openItems: Set<String> = []
  /// The operations that are already implemented. The designer changes them only to fix findings.
  private(set) var builtOperations: Set<String> = []
  /// The regions that can hold servers and data.
  private(set) var regions: [String] = []
  /// The devices and sites, which can be disconnected for long periods.
  private(set) var offline: [String] = []
  /// The cloud whose services the design may use.
  private(set) var cloud: String?

  /// The `[option ID, subject]` pairs that the designer must not use, because the operations or
  /// items that the option added failed the analysis.
  var withheld: Set<[String]> = []
  /// Whether stores are specified only by their replication algorithms, without products. The
  /// designer chooses the approach in this mode.
  private(set) var isVendorFree = false
  /// The scheme that the approach gives each item, which its product must implement.
  var schemes: [String: Scheme] = [:]
  /// The regions that were added to resolve a conflict. They have no clients, and never lead.
  var addedRegions: [String] = []
  /// The approach's other choices, from which the search for products starts.
  private(set) var start: Selection = [:]
  /// Whether a report on the approach has asked for point-in-time backups.
  private(set) var prefersPointInTime = false
  /// The results of `placements`, which every candidate asks for.
  let knownPlacements = Memo<[String?], [Placement]>()
  private let regionClasses = Memo<String, Int>()

  /// A link outage, in seconds, that marks a location as a device or site.
  private static let offlineOutage = 3600.0
  /// The keys of a store that lose their meaning if its product changes.
  static let productKeys = [
    "product", "version", "settings", "replicas", "shards", "failover", "per", "replication",
  ]

  var spec: SystemDescription { analysis.description }
  var knowledge: KnowledgeBase { analysis.knowledge }
  var catalog: ArchetypeCatalog { knowledge.archetypes }
  var topology: Topology { spec.topology?.value ?? Topology() }
  var constraints: Constraints { spec.constraints?.value ?? Constraints() }
  var team: Team { spec.team?.value ?? Team() }

  /// Whether the system has no architecture yet.
  var isNew: Bool { analysis.facts.graph.isUnbuilt }

  /// The same spec, to be designed without products.
  var vendorFree: DesignInput {
    var input = self
    input.isVendorFree = true
    return input
  }

  /// The same spec with products, if it is vendor-free.
  var withProducts: DesignInput {
    var input = self
    input.isVendorFree = false
    return input
  }

  /// The input for the products that implement a vendor-free design.
  func implementing(_ approach: TargetDesign) -> DesignInput? {
    guard let sketch = approach.candidate?.sketch else { return nil }
    var input = self
    input.schemes = sketch.schemes.filter { spec.data[$0.key] != nil }
    input.start = sketch.selection.filter { !$0.key.isAboutStore }
    input.addedRegions = sketch.placements.compactMap(\.placement.witness?.region)
    input.prefersPointInTime = !spec.asksForPrice
    return input
  }

  /// The input for a variant of the spec, with the same approach.
  func rebased(on variant: Analysis) -> DesignInput? {
    guard var input = DesignInput(variant) else { return nil }
    (input.isVendorFree, input.schemes) = (isVendorFree, schemes)
    (input.prefersPointInTime, input.addedRegions) = (prefersPointInTime, addedRegions)
    return input
  }

  /// Returns `nil` if the spec leaves nothing to choose.
  init?(_ analysis: Analysis) {
    self.analysis = analysis
    let graph = analysis.facts.graph
    let stage = analysis.description.system.value.stage?.value
    let isNew = graph.stores.isEmpty || [nil, .greenfield].contains(stage) && graph.isUnbuilt
    let unfit = Self.unfitStores(analysis)
    openStores = graph.stores.filter {
      $0.value.legacy?.value != true && (isNew && $0.isBare || unfit.contains($0.name))
    }.map(\.name)
    // Choose no store for production data, which already has one even if the spec omits it.
    let unplaced = graph.data.filter { $0.stores.isEmpty && stage != .production }
    openItems = Set(
      (unplaced + graph.data.filter { [openStores] in openStores.contains($0.home?.name ?? "") })
        .map(\.name))
    guard !openItems.isEmpty, let tree = SpecTree(analysis.facts.file) else {
      return nil
    }
    self.tree = tree
    self.tree.listEntries(of: spec.blueprints)
    // Mark the generated spec as greenfield, so that it still counts as a new system once it has
    // stores.
    if graph.isUnbuilt { self.tree.rest.fill(["system": ["stage": "greenfield"]]) }
    for name in spec.assumedRemoteClients.sorted() {
      let regions = graph.operation(name)?.clientRegions ?? []
      self.tree["operations"][name]["from"] = .texts(regions)
      self.tree.rest["unconfirmed", "operations.\(name).from"] = .text(
        "[\(regions.joined(separator: ", "))]")
    }
    for name in openStores where unfit.contains(name) {
      for key in Self.productKeys { self.tree["stores"][name][key] = nil }
    }
    builtOperations = Set(
      graph.operations.filter {
        !isNew && !($0.reads + $0.writes).contains(where: \.stores.isEmpty)
      }
      .map(\.name))
    readRegions()
    cloud = chooseCloud()
    guard spec.declaresProduct, let workload = Workload(self.tree, self) else { return }
    for store in StoreChoice.storesWithoutLayout(in: self.tree, workload) {
      openStores.removeAll { $0 == store.name }
      openItems.subtract(store.data.filter { $0.home === store }.map(\.name))
    }
    if openItems.isEmpty { return nil }
  }

  /// Whether the sketch's size for one of the user's items is a guess, with no basis in the spec.
  func guessesSize(of item: String, in sketch: Sketch) -> Bool {
    guard let given = analysis.facts.graph.item(item), sketch.data[item]["size"] != nil else {
      return false
    }
    return given.value.statedBytes == nil && (given.value.itemSize == nil || given.lifetime == nil)
      && spec.system.value.scale?.value.dataSize == nil
  }

  /// The stores with a finding that only another product can close.
  private static func unfitStores(_ analysis: Analysis) -> Set<String> {
    let isGreenfield = analysis.description.system.value.stage?.value == .greenfield
    let names = analysis.findings.filter {
      !$0.isAccepted && !$0.isPresumed && $0.subject.kind == .store
        && (analysis.knowledge.archetypes.replacementRules.contains($0.rule.id)
          || isGreenfield && $0.rule.id == "oversized-cluster")
    }.map(\.subject.name)
    return Set(
      names.compactMap(analysis.facts.graph.store).filter { store in
        // Never replace a product that the user names for a new system. A queue that holds data but
        // carries no events can be replaced, because its broker role is only a default.
        !store.data.isEmpty && !(isGreenfield && store.isBare)
          && (store.isSourceOfTruth
            || store.role == .broker && store.value.role == nil && store.messaging.isEmpty)
      }.map(\.name))
  }

  private mutating func readRegions() {
    let all = topology.regions.entries
    let unreliable = topology.links.values.filter {
      $0.outage?.value.inSeconds ?? 0 >= Self.offlineOutage
    }.map { [$0.between.value.first.value.region, $0.between.value.second.value.region] }
      // Skip links to a declared device or site, so that their other end is not taken to be
      // offline.
      .filter { $0.allSatisfy { topology.regions[$0]?.value.kind == nil } }.joined()
    offline = all.filter { region in
      region.value.kind.map { $0.value != .clients }
        ?? (unreliable.contains(region.name) && region.value.zoneNames.count < 2
          && region.value.provider == nil)
    }.map(\.name)
    let hosts = all.filter { $0.value.kind == nil && !offline.contains($0.name) }.map(\.name)
    let residency = constraints.residency.values.map(\.text)
    let allowed = hosts.filter { residency.isEmpty || residency.contains($0) }
    let first = all.filter { $0.value.kind == nil }.prefix(1).map(\.name)
    regions =
      [allowed, residency, first, all.prefix(1).map(\.name)].first { !$0.isEmpty }
      ?? [SystemDescription.defaultRegion]
    offline.removeAll(where: regions.contains)
  }

  /// The stated `provider`, or else the cloud that the products or the team's skills imply, or else
  /// the default cloud; `nil` if the system runs on the team's own hardware.
  private func chooseCloud() -> String? {
    if let stated = regions.lazy.compactMap(provider).first { return stated }
    if regions.allSatisfy(spec.isOwnHardware) { return nil }
    let names =
      constraints.required.values + spec.stores.compactMap { $0.value.product?.value }
      + team.skills.names
    // Under residency limits, self-host if the team can, because no cloud is known to comply.
    let staysOnSite =
      !constraints.residency.isEmpty && constraints.managedOnly?.value != true && team.canSelfHost
    return names.lazy.compactMap { knowledge.product(named: $0)?.platform }.first
      ?? (staysOnSite ? nil : PriceList.defaultCloud)
  }

  func provider(of region: String) -> String? { spec.provider(of: region) }

  func zones(of region: String) -> [String] {
    let names =
      topology.regions.isEmpty ? ["a", "b", "c"] : topology.regions[region]?.value.zoneNames ?? []
    return names.isEmpty ? [region] : names.map { "\(region)/\($0)" }
  }

  /// Identifies equivalent regions, which have the same zone count and the same round-trip times to
  /// the other regions. Returns the index of the first region in the class.
  func regionClass(_ region: String) -> Int {
    regionClasses.value(for: region) {
      regions.firstIndex { other in
        zones(of: other).count == zones(of: region).count
          && regions.allSatisfy {
            $0 == other || $0 == region || roundTrip($0, other) == roundTrip($0, region)
          }
      } ?? -1
    }
  }

  /// The round-trip time in seconds.
  func roundTrip(_ one: String, _ other: String) -> Double {
    guard one != other else { return 0 }
    return analysis.facts.graph.distances.expected(Place(region: one), Place(region: other))
      .milliseconds / 1000
  }

  /// The regions through which an operation's requests enter.
  func entries(of operation: OperationNode) -> [String] {
    unique(
      operation.value.from.values.map(\.region).compactMap { origin in
        regions.contains(origin)
          ? origin : regions.min { roundTrip(origin, $0) < roundTrip(origin, $1) }
      })
  }
}

extension SystemDescription {

  /// Whether the user has chosen a product, which a proposal then keeps even if it misses a requirement.
  package var namesProduct: Bool { constraints?.value.required.isEmpty == false || declaresProduct }

  /// Whether one of the user's own stores has a product.
  var declaresProduct: Bool {
    stores.entries.contains {
      $0.value.vendorProduct != nil && blueprints.owner(of: $0.name, in: "stores") == nil
    }
  }

  /// Whether the spec names a provider, a product or a budget, so that a report sizes and prices its stores.
  package var asksForPrice: Bool {
    namesProduct || constraints?.value.budget != nil
      || (topology?.value.regions.entries ?? []).contains { provider(of: $0.name) != nil }
  }

  /// The factor by which the load grows in a year.
  var growth: Double { max(1, system.value.scale?.value.growth?.value.perYear ?? 1) }

  /// The cloud of a region, such as `aws`.
  func provider(of region: String) -> String? {
    isOwnHardware(region)
      ? nil
      : topology?.value.regions[region]?.value.provider.map {
        String($0.value.prefix { $0 != ":" })
      }
  }

  func isOwnHardware(_ region: String) -> Bool {
    topology?.value.regions[region]?.value.provider?.value == "own"
  }
}

/// Returns the name, with a number appended if it is taken.
func unusedName(_ name: String, _ isTaken: (String) -> Bool) -> String {
  (1...).lazy.map { $0 == 1 ? name : "\(name)-\($0)" }.first { !isTaken($0) }!
}
