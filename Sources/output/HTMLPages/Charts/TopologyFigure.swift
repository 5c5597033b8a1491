import DesignReview
import Expressions
import Knowledge
import Markup
import ReportModel
import SystemModel
import TextFormatting

/// The topology map of a spec, with equivalent tables.
struct TopologyFigure {
  let topology: TopologyLayout

  /// The maximum number of regions for which every link is drawn. With more regions, only the
  /// shortest links are drawn.
  private static let meshLimit = 4

  /// The figure, or `nil` if the spec has no regions.
  var figure: PageFigure? {
    let (regions, more) = topology.drawn
    guard !regions.isEmpty else { return nil }
    func layout(id: String, columns: Int) -> TopologyMap {
      TopologyMap(
        id: id, title: "Topology", summary: summary(regions),
        regions: regions, links: links(regions.map(\.name)),
        columns: columns)
    }
    // Draw a wide and a narrow map. The stylesheet shows the narrow one on a phone.
    let map = layout(id: "figure-topology", columns: 4)
    let narrow = layout(id: "figure-topology-narrow", columns: 1)

    return PageFigure(
      id: map.id, title: map.title,
      caption:
        "Stores are rounded, and lines show round-trip times. ⚠ gives the steps that concern a component, in the color of the most severe.\(more)",
      svg: map.svg + narrow.svg, isWide: true,
      tables: [placeTable, distanceTable],
      style: "chart topology")
  }

  // MARK: Distances

  private func links(_ names: [String]) -> [TopologyMap.Link] {
    var places: [String: Int] = [:]
    for (index, name) in names.enumerated() { places[name] = index }
    let links = topology.distances.compactMap { distance -> (TopologyMap.Link, Double)? in
      guard let first = places[distance.between.0], let second = places[distance.between.1],
        first != second
      else { return nil }
      let label = NumberText.milliseconds(distance.milliseconds)
      return (
        .init(first: min(first, second), second: max(first, second), label: label),
        distance.milliseconds
      )
    }
    guard names.count > Self.meshLimit else { return links.map(\.0) }
    // Keep a minimum spanning tree of the regions (Kruskal's algorithm).
    var group = Array(names.indices)
    return links.sorted { $0.1 < $1.1 }.compactMap { link in
      let (first, second) = (group[link.0.first], group[link.0.second])
      guard first != second else { return nil }
      for index in group.indices where group[index] == second { group[index] = first }
      return link.0
    }
  }

  // MARK: Text alternatives

  private func summary(_ regions: [TopologyLayout.Region]) -> String {
    let places = regions.map { region in
      let stores = Set(region.zones.flatMap(\.items).filter(\.isStore).map(\.name)).count
      let zones = region.zones.count { !["", TopologyLayout.Zone.unspecified].contains($0.name) }
      return
        "\(region.name) with \(Phrasing.count(zones, "zone")) and \(Phrasing.count(stores, "store"))"
    }
    return "A map of the regions and their zones: \(Phrasing.joined(places))."
  }

  private var placeTable: PageTable {
    func words(_ items: [TopologyLayout.Item], isStore: Bool) -> String {
      let names = items.filter { $0.isStore == isStore }.map(\.label)
      return names.isEmpty ? "–" : Phrasing.subjects(names, limit: 20) { $0 }
    }
    let rows = topology.regions.flatMap { region in
      region.zones.map { zone in
        [
          region.name, zone.name.isEmpty ? "–" : zone.name, words(zone.items, isStore: true),
          words(zone.items, isStore: false),
        ]
      }
    }
    return PageTable(
      caption: "Component placement", header: ["region", "zone", "stores", "services"], rows: rows)
  }

  private var distanceTable: PageTable {
    PageTable(
      caption: "Round-trip times between regions",
      header: ["between", "and", "round trip", "source"],
      rows: topology.distances.map {
        [$0.between.0, $0.between.1, NumberText.milliseconds($0.milliseconds), $0.origin]
      })
  }
}
