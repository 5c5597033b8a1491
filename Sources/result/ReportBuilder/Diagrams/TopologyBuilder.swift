import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel

/// Finds where each component runs today and in the target design.
struct TopologyBuilder {
  typealias Item = TopologyLayout.Item
  typealias Zone = TopologyLayout.Zone
  typealias Region = TopologyLayout.Region

  private let today: Analysis
  private let target: Analysis
  private let steps: [FindingSummary.Entry]

  init(_ report: Report, marking steps: [FindingSummary.Entry]) {
    today = report.analysis
    self.steps = steps
    target = report.target?.analysis ?? today
  }

  var layout: TopologyLayout {
    TopologyLayout(
      regions: regions,
      distances: target.numbers.distances.map { ($0.between, $0.milliseconds, $0.origin) },
      changes: changes)
  }

  private var regions: [Region] {
    let (before, after) = (Self.items(of: today), Self.items(of: target))
    var unmarked = stepsByComponent
    let led = Set(before.values.joined().filter(\.isLeader).map(\.name))
    // Shows a component's step numbers on its leader, or else on its first node.
    func rated(_ items: [Item]) -> [Item] {
      items.map { item in
        guard item.isLeader || !item.isStore || !led.contains(item.name) else { return item }
        var item = item
        item.steps =
          unmarked.removeValue(forKey: Component(name: item.name, isStore: item.isStore)) ?? []
        return item
      }
    }
    func items(at place: Place?) -> [Item] {
      let (old, new) = (rated(before[place] ?? []), after[place] ?? [])
      func marked(_ item: Item, _ note: String, unlessIn others: [Item]) -> Item? {
        var item = item
        item.notes.append(note)
        return others.contains { $0.name == item.name && $0.isStore == item.isStore } ? nil : item
      }
      return old.map { marked($0, place == nil ? "to place" : "to remove", unlessIn: new) ?? $0 }
        + new.compactMap { marked($0, "to add", unlessIn: old) }
    }
    let declared = (target.description.topology?.regions.entries ?? []).map { region in
      let zones = region.value.zoneNames.map {
        Zone(name: $0, items: items(at: Place(region: region.name, zone: $0)))
      }
      let whole = Zone(
        name: zones.isEmpty ? "" : Zone.unspecified, items: items(at: Place(region: region.name))
      )
      return Region(
        name: region.name, zones: whole.items.isEmpty && !zones.isEmpty ? zones : [whole] + zones)
    }
    let others = items(at: nil)
    return declared
      + (others.isEmpty || declared.isEmpty
        ? [] : [Region(name: "No region", zones: [Zone(name: "", items: others)])])
  }

  private static func items(of analysis: Analysis) -> [Place?: [Item]] {
    var items: [Place?: [Item]] = [:]
    for service in analysis.facts.graph.services {
      let places: [Place?] =
        service.value.runsIn.isEmpty ? [nil] : unique(service.value.runsIn.values)
      for place in places {
        items[place, default: []].append(
          Item(name: service.name, isStore: false, notes: service.isExternal ? ["external"] : []))
      }
    }
    for store in analysis.facts.graph.stores {
      let replicas = store.value.replicas.values
      if replicas.isEmpty { items[nil, default: []].append(Item(name: store.name, isStore: true)) }
      // Mark no leader for a broker, which has one per partition, or for a ledger, whose leader
      // rotates.
      let leader = store.role == .broker || store.isLedger ? nil : store.record.string("leader")
      for alike in replicas.groups(by: \.place.value) {
        let place = alike[0].place.value
        let roles = unique(alike.compactMap(\.role?.value)).filter {
          ![.leader, .follower, .voter].contains($0)
        }.map(\.rawValue)
        let (count, leads) = (
          alike.reduce(0) { $0 &+ ($1.count?.value ?? 1) }, leader == place.description
        )
        items[place, default: []].append(
          Item(
            name: store.name, isStore: true, isLeader: leads,
            notes: (leads ? ["leader"] : []) + roles + (count > 1 ? ["×\(count)"] : [])))
      }
    }
    return items
  }

  private var changes: [[String]] {
    func texts(_ analysis: Analysis) -> [(name: String, text: String)] {
      func places(_ all: [Place]) -> String {
        all.isEmpty
          ? "no location"
          : "in "
            + Phrasing.subjects(unique(all).map(\.description), limit: 8, style: MarkdownText.code)
      }
      let graph = analysis.facts.graph
      return graph.stores.map { store in
        let quorum =
          store.scheme.writeQuorum.map { "; a write waits for \(Phrasing.count($0, "node"))" } ?? ""
        return (
          store.name,
          "\(MarkdownText.inline(store.product?.name ?? "Store")), \(Phrasing.count(store.nodes.nodes.count, "node")), \(places(store.places))\(quorum)"
        )
      } + graph.services.map { ($0.name, "Service, \(places($0.places))") }
    }
    let (before, after) = (texts(today), texts(target))
    let rows = unique((before + after).map(\.name)).map { name in
      [MarkdownText.code(name)] + [before, after].map { $0.first { $0.name == name }?.text ?? "–" }
    }
    return rows.filter { $0[1] != $0[2] }
  }

  // MARK: Findings

  /// The steps that change each store and service.
  private var stepsByComponent: [Component: [(number: Int, severity: Severity)]] {
    var marks: [Component: [(number: Int, severity: Severity)]] = [:]
    for (number, step) in zip(1...ReportResult.rowLimit, steps) {
      for component in unique(step.rootCauses.compactMap { component(of: $0.subject) }) {
        marks[component, default: []].append((number, step.severity))
      }
    }
    return marks
  }

  private struct Component: Hashable {
    let name: String
    let isStore: Bool
  }

  /// Returns the component on which a subject is shown: the subject itself, the service that runs
  /// it, or the store that holds it.
  private func component(of subject: Subject) -> Component? {
    let (description, name) = (today.description, subject.name)
    let holder: String? =
      switch subject.kind {
      case .store, .service: name
      case .operation: description.operations[name]?.value.service?.value.text
      case .data: description.data[name]?.value.allStores.first?.value.text
      case .coordination: description.coordination[name]?.value.store?.value.text
      default: nil
      }
    let isStore = subject.kind != .service && subject.kind != .operation
    return holder.map { Component(name: $0, isStore: isStore) }
  }
}
