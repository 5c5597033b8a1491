import Expressions
import Knowledge
import SystemGraph
import SystemModel

extension Product {
  /// Returns the store with replica zones replaced by regions, if the provider chooses the zones.
  func placing(_ entry: Named<Store>) -> Named<Store> {
    var store = entry.value
    guard store.per == nil, let span = store.replicas.span,
      store.replicas.values.contains(where: { $0.place.zone != nil }), hidesNodes
    else { return entry }
    let listed = store.replicas.items.groups(by: \.value.place.value.region)
    let hasLoneZone = listed.contains { region in
      region.allSatisfy { $0.value.place.zone != nil }
        && Set(region.map(\.value.place.value)).count == 1
    }
    // If the spec puts all of a region's replicas in one zone, only explicit settings can show that
    // the product is zone-redundant. Assumed settings cannot.
    guard spansZones(store, trustingAssumptions: !hasLoneZone) else { return entry }
    let regions = listed.map { region in
      var replica = region[0].value
      replica.place = Stated(Place(region: replica.place.region), at: replica.place.span)
      replica.count = nil
      return Stated(replica, at: region[0].span)
    }
    store.replicas = StatedList(regions, at: span, key: store.replicas.keySpan)
    return Named(entry.name, at: entry.nameSpan, store, at: entry.span)
  }

  /// Returns whether the store's settings alone make the product replicate across zones.
  private func spansZones(_ store: Store, trustingAssumptions: Bool) -> Bool {
    let stated = store.settings?.value
    let configuration = ProductConfiguration(
      self, at: Expressions.Record(type: FactTypes.store.type, path: ""), unknownGlobals,
      settings: stated, version: store.version?.value)
    let assumed = settings.filter { setting in
      !trustingAssumptions && setting.assumed != nil
        && setting.names.allSatisfy { stated?[$0] == nil }
    }
    let trials =
      [[:]] + assumed.flatMap { setting in setting.values.map { [setting.names[0]: $0] } }
    return trials.allSatisfy { configuration.settle(changing: $0).outcome.facts.has(.spansZones) }
  }
}
