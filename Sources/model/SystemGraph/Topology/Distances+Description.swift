import Knowledge
import Quantities
import SystemModel

extension Distances {
  /// Builds the distances from the spec's links, published measurements between provider regions,
  /// and region coordinates.
  package init(_ description: SystemDescription, known: KnownRegions, defaults: Defaults) {
    let topology = description.topology?.value
    let entries = topology?.regions.entries ?? []
    let stated = (topology?.links.values ?? []).compactMap { link -> Link? in
      guard let median = link.roundTrip?.value.median?.value else { return nil }
      return Link(
        link.between.first.value, link.between.second.value, median, spread: Self.spread(link))
    }
    let named = entries.count < 2 ? [:] : Self.namedLocations(description, known: known)
    func provider(_ entry: (name: String, stated: String?)) -> String? {
      entry.stated ?? named[entry.name]?.provider
    }
    var published: [Link] = []
    for (index, a) in entries.enumerated() {
      for b in entries[(index + 1)...] {
        guard let first = provider((a.name, a.value.provider?.value)),
          let second = provider((b.name, b.value.provider?.value)),
          let milliseconds = known.roundTripMilliseconds(first, second)
        else { continue }
        published.append(
          Link(
            Place(region: a.name), Place(region: b.name), .milliseconds(milliseconds), .published))
      }
    }
    var locations: [String: GeoPoint] = [:]
    for entry in entries {
      if let own = entry.value.location?.value {
        locations[entry.name] = try? GeoPoint(
          latitudeDegrees: own.latitude.value, longitudeDegrees: own.longitude.value)
      } else if let place = entry.value.provider.flatMap({ known.locations[$0.value] })
        ?? named[entry.name]?.location
      {
        locations[entry.name] = try? GeoPoint(
          latitudeDegrees: place.latitude, longitudeDegrees: place.longitude)
      }
    }
    self.init(
      regions: entries.map { ($0.name, $0.value.zoneNames) }, links: stated + published,
      locations: locations, defaults: defaults)
  }

  /// The locations inferred from region names, for regions without a provider, a location or a
  /// stated round-trip time.
  package static func namedLocations(_ description: SystemDescription, known: KnownRegions)
    -> [String: (provider: String?, location: KnownRegions.Location)]
  {
    let topology = description.topology?.value
    let linked = (topology?.links.values ?? []).filter { $0.roundTrip != nil }
      .map { [$0.between.first.value.region, $0.between.second.value.region] }.filter {
        $0[0] != $0[1]
      }.joined()
    let open = (topology?.regions.entries ?? []).filter {
      $0.value.provider == nil && $0.value.location == nil && !linked.contains($0.name)
    }
    return Dictionary(
      open.compactMap { entry in known.location(named: entry.name).map { (entry.name, $0) } }
    ) { $1 }
  }

  /// The specified percentiles, or otherwise the jitter; `nil` if neither is specified.
  private static func spread(_ link: SystemModel.Link) -> Spread? {
    if case .percentiles(let percentiles)? = link.roundTrip?.value,
      percentiles.entries.count > 1,
      case .percentiles(let points)? = percentiles.delayModel
    {
      return .percentiles(points)
    }
    return link.jitter.map { .deviation($0.value.inMilliseconds) }
  }
}
