import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// Adds the replicas that a store needs before commits can safely wait for more acknowledgments.
/// The rule's `caution` text asks for them with the label `add-standby` or `add-zone`.
extension Finding {
  private var cautionLabel: String? {
    rule.caution.flatMap { message.facts.bind($0, subject).remedy }
  }

  package var needsStandbyFirst: Bool { cautionLabel == "add-standby" }
  private var needsZoneFirst: Bool { cautionLabel == "add-zone" }

  /// Whether a standby or a zone must be added before the fix is applied.
  package var hasPrecondition: Bool { needsStandbyFirst || needsZoneFirst }

  /// The edits that add the required standby or zone.
  var preconditionEdits: [SpecEdit] {
    guard hasPrecondition, let store = subject.graph.store(subject.name),
      !store.value.replicas.isEmpty
    else { return [] }
    let places = needsZoneFirst ? thirdZones(of: store) : [standby(of: store)].compactMap(\.self)
    let declarations = (needsZoneFirst ? places : []).map { place in
      SpecEdit(
        ["topology", "regions", place.region, "zones"],
        to: .texts(zones(of: place.region) + [place.zone].compactMap(\.self)))
    }
    return declarations
      + places.enumerated().map { offset, place in
        SpecEdit(
          components: [
            .key("stores"), .key(store.name), .key("replicas"),
            .entry(store.value.replicas.count + offset, name: place.description),
          ], change: .set(.text(place.description)))
      }
  }

  private func zones(of region: String) -> [String] {
    subject.graph.description.topology?.value.regions[region]?.value.zoneNames ?? []
  }

  /// The location for a new standby: the leader's region, preferably in a zone without a replica.
  private func standby(of store: StoreNode) -> Place? {
    store.nodes.leader.map { leader in
      zones(of: leader.region).map { Place(region: leader.region, zone: $0) }.first { place in
        !store.nodes.nodes.contains { $0.place == place }
      } ?? leader
    }
  }

  /// An unused zone name for each region that the rule's `caution` text names.
  private func thirdZones(of store: StoreNode) -> [Place] {
    store.twoZoneRegions(in: subject.graph.description).map { region in
      Place(region: region, zone: ["c", "b", "a"].first { !zones(of: region).contains($0) })
    }
  }
}
