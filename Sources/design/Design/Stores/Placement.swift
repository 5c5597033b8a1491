import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// A region that votes in a quorum, but serves no requests.
struct WitnessRegion: Sendable {
  let region: String
  /// The cloud region, if the spec does not declare it.
  var provider: String?
}

/// A product in a layout: one way to build a store.
struct Placement: Sendable {
  /// Identifies a placement, whatever its regions.
  struct ID: Hashable, Sendable {
    let archetype: String
    let variant: Variant
    let layout: String
    let isSharded: Bool
  }

  /// Identifies an offering within its archetype.
  enum Variant: Hashable, Sendable {
    case product(index: Int)
    case vendorFree(replication: String)
  }

  let archetype: Archetype
  let offering: Archetype.Offering
  let variant: Variant
  let layout: StoreLayout
  /// Whether the application spreads the keys over several primaries.
  var isSharded = false
  /// The store's regions, starting with the leader's.
  var regions: [String] = []
  var witness: WitnessRegion?

  /// The replication scheme that it implements; `nil` if the approach chooses none for its data.
  var scheme: Scheme?
  /// The kinds of store that suit its data, and the capabilities that the data needs.
  var demand: (kinds: [Archetype], needs: [String]) = ([], [])

  /// The replication scheme if it was chosen explicitly; `nil` if the kind of store implies it.
  var explainedScheme: Scheme? {
    scheme?.isImplied == false ? scheme : nil
  }

  var id: ID {
    ID(archetype: archetype.id, variant: variant, layout: layout.id, isSharded: isSharded)
  }
  /// The store's `product`: an ID of the catalog, or a kind of store.
  var product: String {
    (offering.isVendorFree ? archetype.storeKind?.rawValue : nil) ?? offering.id
  }
  var hasSinglePrimary: Bool { archetype.hasSinglePrimary }

  /// The ID of the layout whose settings and notes apply. A product without a `home-regions` layout
  /// uses its `one-region` layout in each home region.
  var model: String {
    offering.layouts[layout.id] == nil && layout.id == "home-regions" ? "one-region" : layout.id
  }
  /// The spec keys to set on the store; `nil` if the product does not support the layout.
  var keys: [YAMLValue.Entry]? { offering.layouts[model] }

  /// The product's own words for a mechanism.
  func term(_ mechanism: String) -> String? { offering.term(mechanism, in: model) }

  /// Whether several replicas accept writes to the same item.
  var merges: Bool { layout.has(.merges) || scheme?.merges == true && !layout.has(.separate) }

  /// Whether every region that holds data takes writes itself.
  var writesEverywhere: Bool { layout.has(.localWrites) || term("writes") == "everywhere" }

  /// The duration of a manual regional failover, in seconds; `nil` if there is none.
  var manualFailover: Double? {
    guard ProductLayout(offering, layout).isPromotedManually else {
      return nil
    }
    return term("failover_seconds").flatMap { Double($0) } ?? layout.failoverSeconds
  }

  /// Whether the product has point-in-time backups.
  var restoresToAnyTime: Bool { YAMLValue.map(offering.backups)["point_in_time"] != "false" }

  /// Whether transactions lock rows, and can skip those that are locked.
  var hasRowLocks: Bool { archetype.isSQL && term("locks") != "none" }

  func offers(_ capability: String) -> Bool {
    archetype.offers.contains(capability) || offering.offers.contains(capability)
  }
}

/// The products that the constraints, the cloud and the team permit.
extension DesignInput {
  func isNamed(_ offering: Archetype.Offering, in names: [String]) -> Bool {
    names.contains { knowledge.name($0, covers: offering) }
  }

  func isRequired(_ offering: Archetype.Offering) -> Bool {
    isNamed(offering, in: constraints.required.values)
  }

  /// Whether a product that can also be self-hosted is rented as a service. A cloud's own editions of
  /// the relational databases are separate products.
  func isRented(_ placement: Placement) -> Bool {
    // Self-host a multi-organization ledger, or one provider would operate everyone's validators.
    if placement.layout.hasValidators, topology.trust?.value == .multiOrganization,
      constraints.managedOnly?.value != true
    {
      return false
    }
    guard cloud != nil, let product = knowledge.product(id: placement.offering.id) else {
      return false
    }
    return product.managed == .offered && product.platform == nil
      && !placement.offering.has(.selfHosted)
      && ![.sql, .device].contains(placement.archetype.kind)
  }

  /// The regions in which a product is available.
  func regions(for placement: Placement) -> [String] {
    guard let platform = knowledge.product(id: placement.offering.id)?.platform else {
      return regions
    }
    return regions.filter { provider(of: $0) ?? cloud == platform && !spec.isOwnHardware($0) }
  }

  /// The witness that a product offers for two regions. A declared region comes before a new one.
  func witness(of placement: Placement, for pair: [String]) -> WitnessRegion? {
    guard placement.layout.id == "quorum", placement.offering.has(.witness),
      let product = knowledge.product(id: placement.offering.id), let cloud = product.platform
    else { return nil }
    func code(_ region: String) -> String? {
      topology.regions[region]?.value.provider?.value.split(separator: ":").dropFirst().first.map(
        String.init)
    }
    let declared = regions(for: placement).filter { !pair.contains($0) }
      .sorted { roundTrip(pair[0], $0) < roundTrip(pair[0], $1) }
    guard case let codes = Set(pair.compactMap(code)), codes.count == 2 else {
      return declared.first.map { WitnessRegion(region: $0) }
    }
    let offered = product.regionChoices.flatMap { $0.witnesses(for: codes) }
    if let region = declared.first(where: { code($0).map(offered.contains) == true }) {
      return WitnessRegion(region: region)
    }
    // Add no new witness region under data residency limits, because a witness receives the log.
    guard constraints.residency.isEmpty, let first = offered.first else { return nil }
    return WitnessRegion(
      region: unusedName("witness") { topology.regions[$0] != nil }, provider: "\(cloud):\(first)")
  }

  /// Whether the spec has the regions that a placement needs.
  private func hasRegions(for placement: Placement) -> Bool {
    let available = regions(for: placement)
    guard placement.layout.id == "quorum", placement.offering.has(.witness) else {
      return available.count >= placement.layout.fewestRegions
    }
    return available.contains { one in
      available.contains { $0 != one && witness(of: placement, for: [one, $0]) != nil }
    }
  }

  func title(of placement: Placement) -> String {
    if placement.offering.isVendorFree, let kind = placement.archetype.phrase { return kind }
    let name = placement.offering.title ?? knowledge.product(id: placement.offering.id)?.name
    return (isRented(placement) && !placement.offering.has(.rented) ? "managed " : "")
      + (name ?? placement.offering.id)
  }

  /// The ways to build a kind of store in a layout. Required products come first, then those that
  /// need no operator, and then those that the team knows.
  ///
  /// - Parameter product: The product that the spec names for the store.
  func placements(of archetype: Archetype, in layout: StoreLayout, named product: String? = nil)
    -> [Placement]
  {
    // Build vendor-free stores from replication options. State machine engines and CDNs are exempt,
    // because their catalog entries already name no vendor.
    if isVendorFree, let id = archetype.replication, ![.engine, .cdn].contains(archetype.kind) {
      let options = (archetype.kind == .device ? ["backup-only", id] : [id])
      return options.compactMap(replicationOption).compactMap {
        reference(archetype, $0, in: layout)
      }
    }
    return knownPlacements.value(for: [archetype.id, layout.id, product]) {
      rankedPlacements(of: archetype, in: layout, named: product)
    }
  }

  private func rankedPlacements(
    of archetype: Archetype, in layout: StoreLayout, named product: String?
  ) -> [Placement] {
    let ranked = archetype.products.indices.compactMap { position -> (Placement, [Int])? in
      let placement = Placement(
        archetype: archetype, offering: archetype.products[position],
        variant: .product(index: position),
        layout: layout)
      let offering = placement.offering
      // If the catalog has an entry for the product on this cloud, use it instead of the generic
      // one.
      let hasService =
        cloud != nil && archetype.products.contains { $0.id == offering.id && $0.platform == cloud }
      guard placement.keys != nil, offering.platform == (hasService ? cloud : nil),
        let entry = knowledge.product(id: offering.id),
        !isNamed(offering, in: constraints.forbidden.values),
        product.map({ isNamed(offering, in: [$0]) }) ?? true
      else { return nil }
      let skill = team.skill(with: offering, knowledge)
      let isAsked = product != nil || isRequired(offering)
      let isKnown = team.skills.contains { entry.isCalled($0.name) && $0.value != .unskilled }
      let isManaged = entry.managed == .only || entry.platform != nil || isRented(placement)
      // A service is available on its own cloud, or on any cloud if it belongs to none.
      let isAvailable =
        entry.platform != nil
        ? hasRegions(for: placement)
        : (entry.managed != .only || cloud != nil || isAsked || archetype.kind == .cdn)
          && (layout.id != "quorum" || hasRegions(for: placement))
      // Match only the product's own names, so `postgresql` does not select every service that runs
      // it.
      let isCalled = (constraints.required.values + [product ?? ""]).contains(where: entry.isCalled)
      let needsForbidden = offering.parts(in: placement.model, isSharded: false).contains { part in
        constraints.forbidden.values.contains {
          knowledge.product(named: $0)?.id == part.product ?? ""
        }
      }
      guard isAvailable, isManaged || !offering.has(.rented),
        isManaged || isCalled || !needsForbidden,
        isManaged || constraints.managedOnly?.value != true || archetype.kind == .device,
        !offering.has(.onRequest) || isCalled || isKnown
          || isAsked
            && !archetype.products.contains(where: {
              !$0.has(.onRequest) && $0.skill == offering.skill
            })
      else { return nil }
      let level = skill.map { $0 == .unskilled ? -1 : Skill.allCases.firstIndex(of: $0)! } ?? 0
      let needsOperator = !isManaged && (cloud != nil || !team.canSelfHost)
      let isExact = product.map(entry.isCalled) ?? false
      let isAway = entry.platform != nil && entry.platform != cloud
      return (
        placement,
        [isExact ? 0 : 1, isAsked ? 0 : 1, isAway ? 1 : 0, needsOperator ? 1 : 0, -level]
      )
    }
    return ranked.sorted { $0.1.lexicographicallyPrecedes($1.1) }.map(\.0)
  }

  /// The nodes of a placement, before it is sized for its load.
  func replicas(of placement: Placement, tolerating faults: Int) -> [YAMLValue] {
    guard placement.archetype.kind != .device else {
      return placement.regions.map(zones).flatMap { zones in
        (0..<(placement.offering.copies ?? 1)).map { .text(zones[$0 % zones.count]) }
      }
    }
    let places = ProductLayout(placement.offering, placement.layout).replicas(
      in: placement.regions, witness: placement.witness?.region, tolerating: faults, zones: zones)
    // A vendor-free store has no product to imply that all replicas accept writes, so give each
    // replica the `leader` role.
    return placement.offering.isVendorFree && placement.merges
      ? places.map { ["place": $0, "role": "leader"] } : places
  }
}

extension Sketch {
  /// Adds a store, or completes one that the spec declares. Returns its name.
  mutating func addStore(
    _ placement: Placement, named declared: String? = nil, ownedBy owner: String? = nil,
    role: String? = nil, _ workload: Workload
  ) -> String {
    let input = workload.input
    let offering = placement.offering
    let name =
      declared
      ?? addComponent(
        role == "cache" && placement.archetype.kind == .memory
          ? "cache" : (owner.map { "\($0)-" } ?? "") + placement.archetype.storeName,
        to: "stores", [:])
    let faults = workload.graph.operations.compactMap { $0.plan.requirements.tolerateFaults?.value }
    // Replace an engine name in the spec, such as `postgresql`, with the chosen product.
    if let named = stores[name]["product"]?.text,
      input.knowledge.product(named: named)?.id != offering.id,
      !offering.isVendorFree || StoreKind(named: named) == nil
    {
      stores[name]["product"] = .text(placement.product)
    }
    stores[name].fill([
      "product": .text(placement.product),
      "role": (role ?? placement.archetype.role).map(YAMLValue.text),
      "per": placement.layout.has(.separate) ? "region" : nil,
    ])
    // Within one region, only a store that needs no quorum serves both sides of a partition.
    if input.topology.regions.count < 2, !offering.availableSettings.isEmpty,
      workload.graph.operations.contains(where: {
        $0.plan.requirements.onPartition?.value == .continue
      })
    {
      stores[name].fill(["settings": .map(offering.availableSettings)])
    }
    // Fill in reverse, so that the layout's keys take precedence over the product's.
    for entry in (placement.keys ?? []).reversed() {
      stores[name].fill([entry.key: entry.value])
    }
    if role == "cache", declared == nil, let setting = placement.term("not_for_caches") {
      stores[name]["settings", setting] = nil
    }
    stores[name].fill([
      "replicas": .list(input.replicas(of: placement, tolerating: min(faults.max() ?? 1, 20))),
      "deployment": input.isRented(placement) ? ["platform": "managed"] : nil,
    ])
    if offering.isVendorFree { adaptReference(name, to: placement, input) }
    for part in offering.parts(in: placement.model, isSharded: false)
    where !input.isRented(placement) {
      guard let product = part.product else { continue }
      let regions = placement.regions
      let isSeparate = placement.regions.count > 1 && !placement.layout.has(.remoteCommit)
      let zones =
        isSeparate || regions.count == 1
        ? regions.map(input.zones) : [regions.map { input.zones(of: $0)[0] }]
      let coordinator = addComponent(
        "\(name)-\(product)", to: "stores",
        [
          "product": .text(product), "role": "coordination", "per": isSeparate ? "region" : nil,
          "replicas": .texts(
            zones.flatMap { zones in (0..<part.nodes).map { zones[$0 % zones.count] } }),
        ])
      stores[name].fill(["depends_on": .texts([coordinator])])
    }
    if let witness = placement.witness, let provider = witness.provider {
      tree.rest.fill(["topology": ["regions": [witness.region: ["provider": .text(provider)]]]])
    }
    placements.append((name, placement))
    return name
  }

  /// Fits the keys of a vendor-free store to its kind and its regions.
  private mutating func adaptReference(
    _ name: String, to placement: Placement, _ input: DesignInput
  ) {
    let isStrict = input.analysis.facts.graph.operations.contains {
      $0.plan.requirements.consistency?.value == .strictSerializable
    }
    if placement.offers("transactions"), !placement.merges, isStrict || placement.product != "sql" {
      stores[name].fill([
        "guarantees": ["isolation": isStrict ? "strict-serializable" : "serializable"]
      ])
    }
    // Neither node of a pair can tell a failure from a partition, so a witness must decide the failover.
    if stores[name]["replication"] == "sync",
      stores[name]["replicas"]?.items.count == 2
        * (placement.layout.has(.separate) ? placement.regions.count : 1)
    {
      stores[name].fill(["guarantees": ["fails_over": "majority"]])
    }
    let isHosted = !placement.regions.allSatisfy(input.spec.isOwnHardware)
    if input.constraints.managedOnly?.value == true || placement.layout.isSingleNode && isHosted {
      stores[name].fill(["deployment": ["platform": "managed"]])
    }
    guard placement.layout.has(.remoteCommit), stores[name]["failover", "timeout"] == "1s",
      let trip = placement.regions.map({ input.roundTrip(placement.regions[0], $0) }).max()
    else { return }
    // An election timeout must be an order of magnitude above the round trip between the voters.
    stores[name]["failover", "timeout"] = .time(max(1, (10 * trip).rounded(.up)))
  }

  /// Returns the name of a cache or broker, and adds the store if the design lacks it. It defaults
  /// to the first of `kinds` with an available product, and the search tries the others.
  mutating func supportingStore(
    _ kinds: [String], role: String, in regions: [String], _ workload: Workload
  ) -> String? {
    if let known = placements.first(where: {
      kinds.contains($0.placement.archetype.id) && stores[$0.name]["role"] == .text(role)
        && (kinds == ["cdn"] || Set($0.placement.regions) == Set(regions) || !hasResidentData)
    }) {
      return known.name
    }
    let input = workload.input
    let declared = input.openStores.compactMap(workload.graph.store).first {
      $0.role.rawValue == role && placement(of: $0.name) == nil
    }
    let isSpread = regions.count > 1 || kinds == ["cdn"]
    guard let layout = input.catalog.layout(isSpread ? "independent" : "one-region") else {
      return nil
    }
    let options = kinds.compactMap(input.catalog.archetype(_:)).flatMap {
      input.placements(of: $0, in: layout, named: declared?.value.product?.value).prefix(2)
    }
    guard !options.isEmpty else { return nil }
    let required = options.filter { input.isRequired($0.offering) }
    let permitted = required.isEmpty ? options : required
    var chosen = permitted[choose(.product(kinds: kinds), among: permitted.map { .product($0.id) })]
    let available = input.regions(for: chosen)
    chosen.regions =
      kinds == ["cdn"] || regions.allSatisfy(available.contains)
      ? regions : Array(available.prefix(regions.count))
    return addStore(chosen, named: declared?.name, role: role, workload)
  }
}

extension Team {
  /// Whether the team can self-host, which takes two operators so that one can be away.
  var canSelfHost: Bool { operators?.value ?? 0 >= 2 }
}
