import Diagnostics
import YAMLDocument

/// The `replicas` of a store as they are written: a list, or only their number.
struct WrittenReplicas: FieldStorage {
  var list = StatedList<Replica>()
  var count: Stated<Int>?

  private static let limit = 1000

  static var syntax: Syntax { .either([StatedList<Replica>.syntax, .integer]) }
  static var type: FieldType { StatedList<Replica>.type }
  static var whenAbsent: FieldValue? { StatedList<Replica>.whenAbsent }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> WrittenReplicas? {
    guard pair.value.plainInteger != nil else {
      return StatedList.read(pair, by: &reader).map { WrittenReplicas(list: $0) }
    }
    guard let count = Stated<Int>.read(pair, by: &reader) else { return nil }
    guard (1...limit).contains(count.value) else {
      reader.report(
        "`replicas` must be from 1 to \(limit)", at: count.span,
        label: "the count includes the leader")
      return nil
    }
    return WrittenReplicas(count: count)
  }

  func reflect() -> Stated<FieldValue>? { list.reflect() }
  var magnitude: Double? { list.magnitude }
}

extension Syntax {
  /// The list, if the value is either a list or its length.
  var countedList: Syntax? {
    guard case .either(let choices) = self, case .integer? = choices.last, choices[0].isList else {
      return nil
    }
    return choices[0]
  }
}

extension SystemDescription {
  /// The region that is assumed if the spec has none.
  package static let defaultRegion = "main"

  /// Replaces each store's `replication` and count of `replicas` with their long forms.
  mutating func expandStores(reportingTo reader: inout DescriptionReader) {
    guard let span = stores.span,
      stores.contains(where: { $0.value.replication != nil || $0.value.replicaCount != nil })
    else { return }
    if topology?.value.regions.isEmpty != false,
      let count = stores.lazy.compactMap(\.value.replicaCount).first
    {
      var assumed = topology?.value ?? Topology()
      assumed.regions = NamedMap(
        [Named(Self.defaultRegion, at: count.span, Region(), at: count.span)], at: count.span)
      topology = Stated(assumed, at: topology?.span ?? count.span, key: topology?.keySpan)
    }
    let all = topology?.value.regions.entries ?? []
    let servers = all.filter { $0.value.kind == nil }
    let regions = (servers.isEmpty ? all : servers).map { region in
      let zones = region.value.zoneNames.map { Place(region: region.name, zone: $0) }
      return zones.isEmpty ? [Place(region: region.name)] : zones
    }
    stores = NamedMap(
      stores.entries.map { entry in
        var store = entry.value
        store.placeReplicas(in: regions)
        store.moveReplication(reportingTo: &reader)
        return Named(entry.name, at: entry.nameSpan, store, at: entry.span)
      }, at: span)
  }
}

extension Store {
  /// Spreads a count of replicas over the regions in turn, and within each over its zones. With
  /// `per`, each region or zone gets the whole count.
  fileprivate mutating func placeReplicas(in regions: [[Place]]) {
    guard let count = replicaCount else { return }
    let instances =
      switch per?.value {
      case .region?: regions.map { [$0] }
      case .zone?: regions.joined().map { [[$0]] }
      case nil: [regions]
      }
    let placed = instances.flatMap { regions -> [Stated<Replica>] in
      var (order, counts): ([Place], [Place: Int]) = ([], [:])
      for index in 0..<count.value {
        let zones = regions[index % regions.count]
        let place = zones[index / regions.count % zones.count]
        if counts[place] == nil { order.append(place) }
        counts[place, default: 0] += 1
      }
      return order.map { place in
        var replica = Replica()
        replica.place = Stated(place, at: count.span)
        replica.count = counts[place].flatMap { $0 > 1 ? Stated($0, at: count.span) : nil }
        return Stated(replica, at: count.span)
      }
    }
    replicas = StatedList(placed, at: count.span, key: count.keySpan)
  }

  fileprivate mutating func moveReplication(reportingTo reader: inout DescriptionReader) {
    guard let replication else { return }
    var value = guarantees?.value ?? Guarantees()
    if let other = value.replication, other.value != replication.value {
      reader.report(
        "`replication` is specified twice", at: replication.keySpan,
        label: "`guarantees.replication` is \(other.value.rawValue)", help: "keep one of them")
    }
    value.replication = replication
    guarantees = Stated(
      value, at: guarantees?.span ?? replication.span,
      key: guarantees?.keySpan ?? replication.keySpan)
  }
}
