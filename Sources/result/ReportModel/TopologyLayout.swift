import Knowledge
import Markup

/// Where each component runs today and in the target design. All names are plain text.
package struct TopologyLayout: Sendable {
  package struct Item: Sendable {
    package let name: String
    package let isStore: Bool
    package var isLeader = false
    /// Labels for the node's role, count and planned change, such as `leader`, `×3` or `to add`.
    package var notes: [String]
    /// The plan steps that concern the component, its operations or its data. They are set on only
    /// one of the component's nodes.
    package var steps: [(number: Int, severity: Severity)] = []

    package init(name: String, isStore: Bool, isLeader: Bool = false, notes: [String] = []) {
      (self.name, self.isStore, self.isLeader, self.notes) = (name, isStore, isLeader, notes)
    }

    package var label: String {
      notes.isEmpty ? name : "\(name) · \(notes.joined(separator: ", "))"
    }
  }

  package struct Zone: Sendable {
    /// The name of the group for a region's components that have no zone.
    package static let unspecified = "no zone specified"

    /// The zone's name; empty if the region has no zones.
    package let name: String
    package let items: [Item]
    /// The number of items that are left out.
    package let more: Int

    package init(name: String, items: [Item], more: Int = 0) {
      (self.name, self.items, self.more) = (name, items, more)
    }
  }

  package struct Region: Sendable {
    package let name: String
    package let zones: [Zone]

    package init(name: String, zones: [Zone]) {
      (self.name, self.zones) = (name, zones)
    }
  }

  /// The declared regions, followed by one for the components that have no location.
  package let regions: [Region]
  package let distances: [(between: (String, String), milliseconds: Double, origin: String)]
  /// For each component that the target changes, its name, today's layout and the new one, as Markdown.
  package let changes: [[String]]

  package init(
    regions: [Region],
    distances: [(between: (String, String), milliseconds: Double, origin: String)],
    changes: [[String]]
  ) {
    (self.regions, self.distances, self.changes) = (regions, distances, changes)
  }

  private static let limits = (regions: 8, zones: 12, items: 8)

  /// The regions, truncated to fit a diagram, and a note on the omitted regions.
  package var drawn: (regions: [Region], note: String) {
    let all = regions
    let shown = all.prefix(Self.limits.regions).map { region in
      Region(
        name: region.name,
        zones: region.zones.prefix(Self.limits.zones).map {
          Zone(
            name: $0.name, items: Array($0.items.prefix(Self.limits.items)),
            more: max(0, $0.items.count - Self.limits.items))
        })
    }
    return (
      shown,
      all.count > shown.count
        ? " \(Phrasing.count(all.count - shown.count, "more region")) omitted." : ""
    )
  }
}
