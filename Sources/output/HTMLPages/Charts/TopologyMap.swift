import DesignReview
import Knowledge
import Markup
import ReportModel

/// Draws regions, their zones, the components in each zone, and the latency between regions.
struct TopologyMap {
  typealias Region = TopologyLayout.Region
  typealias Zone = TopologyLayout.Zone

  /// A link between two regions, given by their indices; `first` is less than `second`.
  struct Link {
    let first: Int
    let second: Int
    let label: String
  }

  /// The prefix of the map's element IDs, which must be unique on the page.
  let id: String
  let title: String
  let summary: String
  let regions: [Region]
  let links: [Link]
  /// The maximum number of zones in a row. Additional zones wrap to the next row.
  var columns = 4

  private static let gap = 10.0
  private static let item = 26.0
  private static let laneWidth = 66.0

  /// The zone width that fits every label, including its plan step numbers.
  private var zoneWidth: Double {
    let zones = regions.flatMap(\.zones)
    let items = zones.flatMap(\.items).map { "\($0.label)  \($0.stepMark ?? "")" }
    return max(186, 26 + ChartText.width(of: items + zones.map(\.name) + regions.map(\.name)))
  }

  var svg: String {
    let columns = min(self.columns, max(1, regions.map(\.zones.count).max() ?? 1))
    let width = Double(columns) * (zoneWidth + Self.gap) + Self.gap
    var tops: [Double] = []
    var bottom = 1.0
    for region in regions {
      tops.append(bottom)
      bottom += height(of: region) + 16
    }
    let lanes = LinkLanes(links)
    let whole = width + 2 + (links.isEmpty ? 0 : 14 + Double(lanes.count) * Self.laneWidth)
    var markup = HTMLBuilder()
    markup.drawing(
      id: id, title: title, summary: summary,
      size: [
        "class": "map", "width": ChartText.number(whole), "height": ChartText.number(bottom),
        "viewBox": "0 0 \(ChartText.number(whole)) \(ChartText.number(bottom))",
      ]
    ) { markup in
      for (region, top) in zip(regions, tops) {
        draw(region, top: top, width: width, into: &markup)
      }
      for (index, link) in links.enumerated() {
        let ends = [link.first, link.second].map { region in
          tops[region] + lanes.share(of: index, in: region) * height(of: regions[region])
        }
        draw(
          link, x: width + 1, lane: Double(lanes.lane[index]), ends: (ends[0], ends[1]),
          into: &markup)
      }
    }
    return markup.text
  }

  // MARK: Regions

  private func lines(of region: Region) -> [ArraySlice<Zone>] {
    stride(from: 0, to: region.zones.count, by: columns).map {
      region.zones[$0..<min($0 + columns, region.zones.count)]
    }
  }

  private func height(of zone: Zone) -> Double {
    let rows = zone.items.count + (zone.more > 0 ? 1 : 0)
    return (zone.name.isEmpty ? 8 : 26) + Double(max(rows, 1)) * Self.item + 4
  }

  private func height(of region: Region) -> Double {
    lines(of: region).reduce(34.0) { sum, line in
      sum + (line.map(height).max() ?? 0) + Self.gap
    }
  }

  private func draw(_ region: Region, top: Double, width: Double, into markup: inout HTMLBuilder) {
    markup.element(
      "rect",
      box("region", x: 1, y: top, width: width, height: height(of: region), radius: 8), "")
    markup.label(region.name, x: "13", y: top + 22, class: "region-name")
    var y = top + 34
    for line in lines(of: region) {
      let height = line.map { self.height(of: $0) }.max() ?? 0
      for (column, zone) in line.enumerated() {
        let x = 1 + Self.gap + Double(column) * (zoneWidth + Self.gap)
        draw(zone, x: x, y: y, height: height, into: &markup)
      }
      y += height + Self.gap
    }
  }

  private func draw(
    _ zone: Zone, x: Double, y: Double, height: Double, into markup: inout HTMLBuilder
  ) {
    let zoneWidth = zoneWidth
    markup.element(
      "rect", box("zone", x: x, y: y, width: zoneWidth, height: height, radius: 5), "")
    var top = y + 6
    if !zone.name.isEmpty {
      markup.label(
        zone.name, x: ChartText.number(x + 8), y: y + 18, class: "zone-name")
      top = y + 26
    }
    for item in zone.items {
      let style =
        (item.isStore ? "store" : "service") + (item.isLeader ? " leads" : "")
        + (item.steps.map(\.severity).max().map { " found \($0.rawValue)" } ?? "")
      markup.element(
        "rect",
        box(
          style, x: x + 7, y: top, width: zoneWidth - 14, height: Self.item - 5,
          radius: item.isStore ? 10 : 1), "")
      markup.label(item.label, x: ChartText.number(x + 16), y: top + 15, class: "item")
      if let mark = item.stepMark {
        markup.label(
          mark, x: ChartText.number(x + zoneWidth - 13), y: top + 15,
          class: "item value")
      }
      top += Self.item
    }
    if zone.more > 0 || zone.items.isEmpty {
      let text = zone.items.isEmpty ? "none specified" : "and \(zone.more) more"
      markup.label(text, x: ChartText.number(x + 16), y: top + 15, class: "detail")
    }
  }

  private func box(
    _ style: String, x: Double, y: Double, width: Double, height: Double, radius: Double
  ) -> KeyValuePairs<String, String?> {
    [
      "class": style, "x": ChartText.number(x), "y": ChartText.number(y),
      "width": ChartText.number(width), "height": ChartText.number(height),
      "rx": ChartText.number(radius),
    ]
  }

  // MARK: Links

  private func draw(
    _ link: Link, x: Double, lane: Double, ends: (Double, Double), into markup: inout HTMLBuilder
  ) {
    let edge = ChartText.number(x)
    let turn = x + 14 + lane * Self.laneWidth
    let (first, second) = (ChartText.number(ends.0), ChartText.number(ends.1))
    markup.element(
      "path",
      [
        "class": "link",
        "d": "M\(edge) \(first) H\(ChartText.number(turn)) V\(second) H\(edge)",
      ], "")
    markup.label(
      link.label, x: ChartText.number(turn + 4), y: ends.0 + 15, class: "distance")
  }
}

extension TopologyLayout.Item {
  /// The numbers of the first plan steps that concern the component, such as `⚠ 2, 4`.
  fileprivate var stepMark: String? {
    let numbers = steps.prefix(6).map { "\($0.number)" }.joined(separator: ", ")
    return steps.isEmpty ? nil : "⚠ \(numbers)\(steps.count > 6 ? " +" : "")"
  }
}

/// Assigns links to vertical lanes next to the map, avoiding unnecessary crossings.
struct LinkLanes {
  /// The lane of each link. Lane 0 is closest to the map.
  let lane: [Int]
  /// The number of lanes.
  let count: Int
  /// The links attached to each region, from top to bottom.
  private let ends: [Int: [Int]]

  init(_ links: [TopologyMap.Link]) {
    func span(_ index: Int) -> Int { links[index].second - links[index].first }
    // Short links go closest to the map. Links that meet only at an endpoint share a lane.
    var lane = Array(repeating: 0, count: links.count)
    var taken: [[Range<Int>]] = []
    for index in links.indices.sorted(by: { (span($0), $0) < (span($1), $1) }) {
      let range = links[index].first..<links[index].second
      let free = taken.firstIndex { $0.allSatisfy { !$0.overlaps(range) } } ?? taken.count
      if free == taken.count { taken.append([]) }
      taken[free].append(range)
      lane[index] = free
    }
    self.lane = lane
    count = taken.count
    // To avoid crossings, attach a region's upward links above its downward links, and attach links
    // in outer lanes nearer the region's middle.
    var ends: [Int: [Int]] = [:]
    for region in Set(links.flatMap { [$0.first, $0.second] }) {
      let up = links.indices.filter { links[$0].second == region }
      let down = links.indices.filter { links[$0].first == region }
      ends[region] =
        up.sorted { (lane[$0], $0) < (lane[$1], $1) }
        + down.sorted { (lane[$0], $0) > (lane[$1], $1) }
    }
    self.ends = ends
  }

  /// The point where a link attaches to a region, as a fraction of the region's height.
  func share(of link: Int, in region: Int) -> Double {
    let all = ends[region] ?? []
    return Double((all.firstIndex(of: link) ?? 0) + 1) / Double(all.count + 1)
  }
}
