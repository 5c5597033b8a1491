import YAMLDocument

/// A product in one of its layouts. `design`, the fixes and the benchmarks all use this type to
/// place replicas.
package struct ProductLayout: Sendable {
  package let offering: Archetype.Offering
  package let shape: StoreLayout

  package init(_ offering: Archetype.Offering, _ shape: StoreLayout) {
    (self.offering, self.shape) = (offering, shape)
  }

  /// The vendor's name for the layout, as a noun phrase.
  package var name: String? { offering.names[shape.id] }

  /// Whether failover to another region requires an operator.
  package var isPromotedManually: Bool {
    ["remote-replicas", "remote-standby"].contains(shape.id)
      && offering.term("writes", in: shape.id) != "everywhere"
  }

  /// The spec keys to set on the store. The layout's keys override the product's general ones.
  package var keys: YAMLValue {
    var keys: YAMLValue = ["per": shape.has(.separate) ? "region" : nil]
    for entry in offering.layouts[shape.id, default: []].reversed() { keys.fill(.map([entry])) }
    if isPromotedManually { keys.fill(["failover": ["region_mode": "manual"]]) }
    return keys
  }

  /// Returns the store's `replicas` entries, before any nodes are added for load.
  ///
  /// `regions` lists the regions that hold data, starting with the leader's. `zones` returns a
  /// region's zones in order of preference.
  package func replicas(
    in regions: [String], witness: String?, tolerating faults: Int, zones: (String) -> [String]
  ) -> [YAMLValue] {
    func spread(_ region: String, _ count: Int, role: YAMLValue? = nil) -> [YAMLValue] {
      let zones = zones(region)
      return (0..<count).map { index in
        let place = YAMLValue.text(zones[index % zones.count])
        return role.map { ["place": place, "role": $0] } ?? place
      }
    }
    if offering.has(.serverless) {
      return regions.map(YAMLValue.text)
        + (witness.map { [["place": .text($0), "role": "witness"]] } ?? [])
    }
    switch shape.id {
    case "single-node": return spread(regions[0], 1)
    case "remote-standby": return spread(regions[0], 2) + spread(regions[1], 2)
    case "quorum" where offering.has(.threePerRegion), "homed-quorum":
      return regions.flatMap { spread($0, 3) }
    case "quorum" where witness != nil:
      return regions.flatMap { spread($0, 2) } + [["place": .text(witness!), "role": "witness"]]
    case "validators", "quorum":
      let isByzantine = shape.hasValidators
      let voting = isByzantine ? regions : Array(regions.prefix(3))
      let fewest = offering.isVendorFree ? 3 : 5
      let count =
        isByzantine ? max(3 * max(faults, 1) + 1, regions.count) : max(2 * faults + 1, fewest)
      return voting.enumerated().flatMap { index, region in
        spread(region, (count - index + voting.count - 1) / voting.count)
      } + regions.dropFirst(voting.count).flatMap { spread($0, 1, role: "learner") }
    default:
      var copies = offering.copies.map { $0 + max(0, faults - 1) } ?? max(3, 2 * faults + 1)
      // A second standby would share a zone with the primary, and could be lost with it.
      if offering.isVendorFree, offering.copies == 3, faults < 2, zones(regions[0]).count == 2 {
        copies = 2
      }
      let remote = shape.id == "remote-replicas" && offering.copies != nil ? 1 : copies
      return spread(regions[0], copies)
        + regions.dropFirst().flatMap {
          spread(
            $0, remote,
            role: offering.has(.remoteLearners) && !shape.has(.separate) ? "learner" : nil)
        }
    }
  }
}

extension ArchetypeCatalog {
  /// The product's multi-node layouts, simplest first.
  ///
  /// - Parameter settings: A store's effective settings. Only layouts with the same engine, hosting
  ///   service and creation-time settings are returned.
  package func layouts(of product: Product, settings: [(name: String, value: String)])
    -> [ProductLayout]
  {
    let hosted = archetypes.filter { $0.kind != .device }
    let upgrades = hosted.flatMap(\.upgrades).filter { $0.id == product.id }
    let products = hosted.flatMap(\.products).filter { $0.id == product.id }
    let fixed = product.settings.filter { setting in
      setting.isEngine
        || setting.isFixed
          && (upgrades + products).contains { $0.settings[setting.names[0]] != nil }
    }
    func isOwn(_ offering: Archetype.Offering) -> Bool {
      fixed.allSatisfy { setting in
        let current = settings.first { $0.name == setting.names[0] }?.value
        return
          (offering.settings[setting.names[0]]?.text.map(setting.canonical)
          ?? setting.defaultValue(in: nil)) == current
      }
    }
    return layouts.filter { !$0.isSingleNode && !$0.has(.homed) }.flatMap { shape in
      // Each upgrade is worth trying, because a later one can give stronger guarantees.
      let own = [upgrades, products].map { $0.filter { isOwn($0) && $0.layouts[shape.id] != nil } }
      return (own[0].isEmpty ? Array(own[1].prefix(1)) : own[0]).map { ProductLayout($0, shape) }
    }
  }
}
