import SystemModel
import SystemGraph

/// Enumerates the possible failures.
extension SurvivalModel {
  struct Event {
    var loss: FailureCase
    /// The indices in `members` of the nodes that fail in this event.
    var down: [Int] = []
    var cut: (Place, Place)?
    /// If this event fails a second, equivalent node in one location, the index of the event that
    /// fails the first node. This event is then evaluated only in a pair with that one.
    var twin: Int?
    /// The node's component, if a single node fails.
    var component: Int?
    /// The affected locations, which are used to group equivalent events. An event with no
    /// locations forms its own group.
    var places: [Place] = []
    /// The event's equivalence class. Events that differ only in interchangeable locations have the
    /// same class.
    var kind = 0
  }

  /// Returns all failure events. Node failures come first, ordered by component, and total power
  /// loss comes last.
  func events(_ alike: FailureDomainClasses) -> [Event] {
    struct Kind: Hashable {
      let kind: FailureCase.Kind
      let role: String?
      let numbers: [Int?]
    }
    guard !members.isEmpty else { return [] }
    var events = nodeEvents() + placeEvents() + linkEvents(alike)
    for group in sharedFate {
      let down = members.indices.filter { index in
        group.places.contains { $0.contains(members[index].place) }
      }
      if !down.isEmpty {
        events.append(Event(loss: FailureCase(kind: .sharedFate, name: group.of), down: down))
      }
    }
    events.append(
      Event(loss: FailureCase(kind: .power, name: "all power"), down: Array(members.indices)))
    var kinds: [Kind: Int] = [:]
    for (index, event) in events.enumerated() {
      let own = event.places.isEmpty ? [index] : event.places.flatMap(alike.kinds)
      let kind = Kind(
        kind: event.loss.kind, role: event.component.map { _ in role(members[event.down[0]]) },
        numbers: [event.component, event.twin == nil ? 0 : 1] + own.map(\.self))
      events[index].kind = kinds[kind] ?? kinds.count
      kinds[kind] = events[index].kind
    }
    return events
  }

  /// Returns one failure event for each group of equivalent nodes, plus a second event if the group
  /// has more than one node.
  private func nodeEvents() -> [Event] {
    struct Group: Hashable {
      let component: Int
      let place: Place
      let role: String
    }
    var events: [Event] = []
    var firsts: [Group: Int] = [:]
    for (index, member) in members.enumerated() where !singleMachines.contains(member.place.region)
    {
      let shape = stores[member.component]?.shape
      if shape?.nodes[member.node].spansZones == true { continue }
      let group = Group(component: member.component, place: member.place, role: role(member))
      let twin = firsts[group]
      let loss: FailureCase
      if let twin {
        events[twin].loss.alike += 1
        guard events[twin].loss.alike == 1 else { continue }
        loss = events[twin].loss
      } else {
        firsts[group] = events.count
        let name = "\(names[member.component]) at \(member.place)"
        // If all of the store's replicas are in one zone that the spec does not name, this node
        // stands for all of them, so report its loss as a zone outage.
        let isZone = shape?.isInOneZone == true && member.place.zone == nil
        loss =
          isZone
          ? FailureCase(
            kind: .zone, name: "the zone of \(name)", component: names[member.component])
          : FailureCase(
            kind: .node, name: group.role.isEmpty ? name : "\(name) (\(group.role))",
            component: names[member.component], isLeader: group.role == "leader")
      }
      events.append(
        Event(
          loss: loss, down: [index], twin: twin, component: member.component, places: [member.place]
        ))
    }
    return events
  }

  private func role(_ member: Member) -> String {
    guard let store = stores[member.component] else { return "" }
    let node = store.shape.nodes[member.node]
    if node.leads { return store.shape.hasOneLeader ? "leader" : "" }
    return !node.votes ? "learner" : !node.holdsData ? "witness" : ""
  }

  private func placeEvents() -> [Event] {
    let byPlace = Dictionary(grouping: members.indices) { members[$0].place }
    let byRegion = Dictionary(grouping: members.indices) { members[$0].place.region }
    let places = places.filter { !devices.contains($0.region) }
    let zones = places.filter { $0.zone != nil }.map {
      Event(
        loss: FailureCase(kind: .zone, name: $0.description), down: byPlace[$0] ?? [], places: [$0])
    }
    let regions = unique(places.map(\.region)).map {
      Event(
        loss: FailureCase(kind: .region, name: $0), down: byRegion[$0] ?? [],
        places: [Place(region: $0)])
    }
    return zones + regions
  }

  private func linkEvents(_ alike: FailureDomainClasses) -> [Event] {
    let own = Set(places.map(\.region))
    let stated = Set(faulty.map { [$0.0.region, $0.1.region].sorted() })
    var events: [Event] = []
    for (index, a) in regions.enumerated() {
      for b in regions[(index + 1)...] {
        let isExpected = !stated.isEmpty && stated.contains([a, b])
        guard isExpected || !areLinksLeftOut, own.contains(a) || own.contains(b) else { continue }
        let ends = [Place(region: a), Place(region: b)]
        events.append(
          Event(
            loss: FailureCase(kind: .link, name: "\(a)–\(b)", isExpected: isExpected),
            cut: (ends[0], ends[1]),
            places: alike.kind(ofRegion: a) <= alike.kind(ofRegion: b) ? ends : ends.reversed()))
      }
    }
    for (a, b) in faulty
    where a.region == b.region && a != b && places.contains(where: a.contains)
      && places.contains(where: b.contains)
    {
      events.append(
        Event(loss: FailureCase(kind: .link, name: "\(a)–\(b)", isExpected: true), cut: (a, b)))
    }
    return events
  }

  /// Whether only the link failures that the spec declares are evaluated.
  var areLinksLeftOut: Bool { regions.count > Survival.regionLimit }
}

extension Graph {
  /// The regions of kind `device`.
  var devices: Set<String> {
    let regions = description.topology?.value.regions.entries ?? []
    return Set(regions.filter { $0.value.kind?.value == .device }.map(\.name))
  }

  /// The locations that fail together with their clients: the devices, and the sites without zones
  /// that keep their rows in embedded stores. `survive: node` says that a site is not one machine.
  var singleMachines: Set<String> {
    let regions = description.topology?.value.regions.entries ?? []
    let sites = regions.filter { $0.value.kind?.value == .site && $0.value.zoneNames.isEmpty }
    return devices.union(
      sites.map(\.name).filter { site in
        let local = stores.filter { $0.allRegions.contains(site) }
        return !local.isEmpty
          && local.allSatisfy { store in
            store.value.per != nil && (store.product == nil || store.provided.has(.embedded))
              && store.allPlaces.count { $0.region == site } == 1
              && (store.readers + store.writers).allSatisfy {
                $0.plan.requirements.survive?.value != .node
              }
          }
      })
  }
}
