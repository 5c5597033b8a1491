import SystemModel

/// Finds pairs of failures that make a route unavailable although neither failure does so alone.
///
/// Two optimizations keep the search small. The search skips pairs of nodes from different
/// components, because their failures do not compound. If several pairs differ only in
/// interchangeable locations, it tests only one of them.
struct FailurePairSearch {
  private let model: SurvivalModel
  private let alike: FailureDomainClasses

  private let events: [SurvivalModel.Event]
  /// The indices of the failure events that do not cause an outage on their own.
  private let open: [Int]
  /// The events in `open`, divided into node failures (keyed by component), link failures (keyed by
  /// endpoint) and site outages.
  private var nodes: [Int: [Int]] = [:]
  private var links: [Place: [Int]] = [:]
  private var wide: [Int] = []
  /// For each failure event, the components that lose nodes. `sites` holds the IDs of each event's
  /// locations and of their regions.
  private let touched: [Set<Int>]
  private let sites: [[(place: Int, region: Int)]]
  private var baselines: [Int?: SurvivalModel.OutcomeBaseline] = [:]
  private var verdicts: [Key: Bool] = [:]

  /// A key that is equal for pairs of failures that have the same outcome.
  private struct Key: Hashable {
    let first: Int
    let second: Int
    /// A bit set that records, for each pair of locations in the two events, whether the locations
    /// are identical or in the same region.
    let overlap: Int
  }

  /// With more failure events than this, a link failure is paired only with failures of links that
  /// share an endpoint with it. Thirty regions already have hundreds of links.
  private static let linkLimit = 150

  init(_ model: SurvivalModel) {
    let alike = model.alike()
    let events = model.events(alike)
    let intact = model.baseline(of: nil, least: .refuses)
    var isFatal: [Int: Bool] = [:]
    open = events.indices.filter { index in
      let event = events[index]
      if isFatal[event.kind] == nil {
        isFatal[event.kind] =
          event.loss.kind == .power
          || model.stops([event], alike, against: event.component == nil ? nil : intact)
      }
      return isFatal[event.kind] == false
    }
    var numbers: [Place: Int] = [:]
    func number(_ place: Place) -> Int {
      if numbers[place] == nil { numbers[place] = numbers.count }
      return numbers[place] ?? 0
    }
    sites = events.map { $0.places.map { (number($0), number(Place(region: $0.region))) } }
    touched = events.map { Set($0.down.map { model.members[$0].component }) }
    self.model = model
    self.alike = alike
    self.events = events
    baselines[nil] = intact
    for index in open {
      if let component = events[index].component {
        nodes[component, default: []].append(index)
      } else if let (a, b) = events[index].cut {
        for end in [a, b] { links[end, default: []].append(index) }
      } else {
        wide.append(index)
      }
    }
  }

  /// Returns the pairs in event order, or `nil` if the search exceeds `Survival.stepLimit` steps or
  /// `Survival.pairLimit` pairs.
  mutating func find() -> [(first: FailureCase, second: FailureCase)]? {
    // First find the equivalence classes that can cause an outage. It is enough to test the pairs
    // that include the first event of a class, because every other pair is equivalent to one of
    // them.
    var kinds: Set<Int> = []
    var keys: Set<Key> = []
    var samples: [(Int, Int)] = []
    var steps = 0
    for index in open where kinds.insert(events[index].kind).inserted {
      for pair in partners(of: index).map({ (min(index, $0), max(index, $0)) })
      where keys.insert(key(pair)).inserted {
        samples.append(pair)
        steps += self.steps(pair)
      }
      if steps > Survival.stepLimit { return nil }
    }
    var involved: Set<Int> = []
    for pair in samples where stops(pair) {
      involved.formUnion([events[pair.0].kind, events[pair.1].kind])
    }
    var pairs: [(first: FailureCase, second: FailureCase)] = []
    for index in open where involved.contains(events[index].kind) {
      for other in partners(of: index) where other > index && stops((index, other)) {
        pairs.append((events[index].loss, events[other].loss))
      }
      if pairs.count > Survival.pairLimit { return nil }
    }
    return pairs
  }

  /// Returns, in order, the indices of the events to pair with the event at `index`.
  private func partners(of index: Int) -> [Int] {
    let event = events[index]
    if let twin = event.twin { return [twin] }
    let isLarge = events.count > Self.linkLimit
    var found: [Int]
    if !isLarge {
      found = open
    } else if let (a, b) = event.cut {
      found = (links[a] ?? []) + (links[b] ?? [])
    } else {
      let components = model.isRegional ? Array(nodes.keys) : Array(touched[index])
      found = components.flatMap { nodes[$0] ?? [] } + wide
    }
    found.removeAll { other in
      other == index || events[other].twin.map { $0 != index } ?? areIndependent(index, other)
    }
    return found.sorted()
  }

  /// Returns whether no component loses nodes in both events. In that case, each component
  /// experiences at most one of the events, and neither event causes an outage alone.
  private func areIndependent(_ first: Int, _ second: Int) -> Bool {
    guard !model.isRegional, events[first].cut == nil, events[second].cut == nil else {
      return false
    }
    return touched[first].count < touched[second].count
      ? !touched[first].contains(where: touched[second].contains)
      : !touched[second].contains(where: touched[first].contains)
  }

  private func key(_ pair: (Int, Int)) -> Key {
    var meeting = 0
    for a in sites[pair.0] {
      for b in sites[pair.1] {
        meeting = meeting << 2 | (a.place == b.place ? 2 : 0) | (a.region == b.region ? 1 : 0)
      }
    }
    return Key(first: events[pair.0].kind, second: events[pair.1].kind, overlap: meeting)
  }

  /// Returns the cost of testing a pair, which is the number of nodes examined plus a fixed
  /// overhead.
  private func steps(_ pair: (Int, Int)) -> Int {
    let changed = [events[pair.0].component, events[pair.1].component].compactMap(\.self)
    let nodes = changed.isEmpty ? model.members.count : changed.map(model.size).reduce(0, +)
    return (20 + nodes) * min(model.route.clients.count + 1, alike.regionClassCount + 4)
  }

  private mutating func stops(_ pair: (Int, Int)) -> Bool {
    let key = key(pair)
    if let known = verdicts[key] { return known }
    let (first, second) = (events[pair.0], events[pair.1])
    var baseline: SurvivalModel.OutcomeBaseline?
    if first.component != nil {
      let place = second.component == nil ? pair.1 : nil
      baseline = baselines[place] ?? model.baseline(of: second, least: .refuses)
      baselines[place] = baseline
    }
    let stops = model.stops([first, second], alike, against: baseline)
    verdicts[key] = stops
    return stops
  }
}
