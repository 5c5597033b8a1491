import Quantities
import SystemModel

/// Finds requirements that are incompatible in every design that the topology allows.
///
/// The lower bounds depend only on distance, so requirements that are infeasible here are
/// infeasible for any implementation. The candidate designs cover all cases: a read returns the
/// latest value only if its quorum intersects every write quorum (Gilbert & Lynch 2002), and a
/// quorum within one region fails when that region fails.
struct FeasibilityModel: Sendable {
  let regions: [(name: String, zones: Int)]
  /// The lower bound on the round trip between two regions, in milliseconds; `nil` if it is
  /// unknown.
  let floor: @Sendable (String, String) -> Double?
  /// The specified availability of each region.
  let shares: [String: Double]
  let lagMilliseconds: Double
  let priorities: PriorityOrder

  /// Returns a minimal set of conflicting requirements and its relaxations, or `nil` if there is no
  /// conflict. `ceiling` is the availability limit set by external services, and `options` is a
  /// cached result of `options(for:isRead:)`.
  func clash(_ demands: FeasibilityRequirements, ceiling: Double, options: [DesignOption]? = nil)
    -> (
      requirements: [FeasibilityRequirements.Kind], because: String, relaxations: [Relaxation],
      settled: Int?,
      settledBy: String?
    )?
  {
    guard !demands.clients.isEmpty, !regions.isEmpty else { return nil }
    var options = options ?? self.options(for: demands.clients, isRead: demands.isRead)
    if ceiling < 1 { for index in options.indices { options[index].ceiling *= ceiling } }
    let met = options.map { $0.met(demands) }
    let all = demands.mask
    func isPossible(_ mask: UInt8) -> Bool { met.contains { $0.allows(mask) } }
    if isPossible(all) { return nil }
    guard let clash = Self.smallest(of: all, where: { !isPossible($0) }).first else { return nil }
    func kinds(_ mask: UInt8) -> [FeasibilityRequirements.Kind] {
      FeasibilityRequirements.Kind.allCases.filter { $0.bit & mask != 0 }
    }
    var relaxations = Self.smallest(of: all) { isPossible(all & ~$0) }
      .compactMap { relaxation(giving: kinds($0), demands, options) }
    if let fewer = fewerClients(demands, options, kinds(clash)) { relaxations.append(fewer) }
    let (settled, by) = settle(relaxations, kinds(clash))
    return (kinds(clash), because(kinds(clash), demands, options), relaxations, settled, by)
  }

  /// Whether some design on this topology meets all the requirements.
  func isFeasible(_ demands: FeasibilityRequirements, ceiling: Double = 1) -> Bool {
    clash(demands, ceiling: ceiling) == nil
  }

  /// Returns the minimal subsets of the bit set `all` that satisfy the condition.
  private static func smallest(of all: UInt8, where condition: (UInt8) -> Bool) -> [UInt8] {
    var found: [UInt8] = []
    for size in 1...max(1, all.nonzeroBitCount) {
      var subset = all
      while subset > 0 {
        if subset.nonzeroBitCount == size, !found.contains(where: { $0 & subset == $0 }),
          condition(subset)
        {
          found.append(subset)
        }
        subset = (subset &- 1) & all
      }
    }
    return found.sorted { ($0.nonzeroBitCount, $0) < ($1.nonzeroBitCount, $1) }
  }

  // MARK: Designs

  private func roundTripFloor(_ a: String, _ b: String) -> Double { a == b ? 0 : floor(a, b) ?? 0 }

  /// Returns all candidate designs for clients in the given regions.
  func options(for clients: [String], isRead: Bool) -> [DesignOption] {
    var options: [DesignOption] = []
    let names = regions.map(\.name)
    func floors(_ time: (String) -> Double) -> [String: Double] {
      Dictionary(
        clients.map { ($0, time($0)) }, uniquingKeysWith: { first, _ in first })
    }
    func quorumFloors(among voters: [String]) -> [String: Double] {
      let waits = names.map { agreement(from: $0, among: voters) }
      return floors { client in zip(names, waits).map { roundTripFloor(client, $0) + $1 }.min() ?? 0
      }
    }
    let localFloors = floors(nearest)
    let isMany = names.count > 1
    for (leader, zones) in regions {
      let share = shares[leader] ?? 1
      options.append(
        DesignOption(
          shape: .regional(leader: leader), floors: floors { roundTripFloor($0, leader) },
          isLatest: true,
          isOrdered: true, staysAvailable: false, preventsDivergence: true, staleMilliseconds: 0,
          boundsStaleness: true,
          regionLossMilliseconds: isMany ? lagMilliseconds : .infinity,
          survivesZone: zones != 1, survivesRegion: isMany, ceiling: share))
      let others = names.filter { $0 != leader }
      if let near = others.map({ roundTripFloor(leader, $0) }).min() {
        options.append(
          DesignOption(
            shape: .spread(leader: leader),
            floors: floors { roundTripFloor($0, leader) + (isRead ? 0 : near) },
            isLatest: true, isOrdered: true, staysAvailable: false, preventsDivergence: true,
            staleMilliseconds: 0,
            boundsStaleness: true, regionLossMilliseconds: 0, survivesZone: true,
            survivesRegion: true, ceiling: 1))
      }
      if isRead {
        let age = others.map { roundTripFloor(leader, $0) / 2 }.max() ?? 0
        options.append(
          DesignOption(
            shape: .follower(leader: leader), floors: localFloors, isLatest: false,
            isOrdered: true, staysAvailable: true, preventsDivergence: true, staleMilliseconds: age,
            boundsStaleness: false, regionLossMilliseconds: 0, survivesZone: true,
            survivesRegion: isMany, ceiling: isMany ? 1 : share))
      }
    }
    if isRead, isMany {
      options.append(
        DesignOption(
          shape: .everywhere, floors: localFloors, isLatest: true, isOrdered: true,
          staysAvailable: false, preventsDivergence: true, staleMilliseconds: 0,
          boundsStaleness: true,
          regionLossMilliseconds: 0, survivesZone: true, survivesRegion: true,
          ceiling: 1))
    }
    let age = names.flatMap { a in names.map { roundTripFloor(a, $0) / 2 } }.max() ?? 0
    for voters in votingSets(names) {
      options.append(
        DesignOption(
          shape: .leaderless(among: voters), floors: quorumFloors(among: voters),
          isLatest: true, isOrdered: true, staysAvailable: false, preventsDivergence: true,
          staleMilliseconds: 0,
          boundsStaleness: true, regionLossMilliseconds: 0, survivesZone: true,
          survivesRegion: true, ceiling: 1))
    }
    if isMany, !isRead {
      options.append(
        DesignOption(
          shape: .copied, floors: quorumFloors(among: []),
          isLatest: false, isOrdered: false, staysAvailable: false, preventsDivergence: false,
          staleMilliseconds: age, boundsStaleness: false, regionLossMilliseconds: 0,
          survivesZone: true, survivesRegion: true, ceiling: 1))
    }
    options.append(
      DesignOption(
        shape: .local, floors: localFloors, isLatest: false, isOrdered: false,
        staysAvailable: true,
        preventsDivergence: false, staleMilliseconds: age, boundsStaleness: false,
        regionLossMilliseconds: isMany ? lagMilliseconds : .infinity, survivesZone: true,
        survivesRegion: isMany, ceiling: isMany ? 1 : shares[names[0]] ?? 1))
    return options
  }

  /// Returns the sets of regions that could form a voting group. With up to seven regions, these
  /// are all odd-sized sets of three or more. With more regions, a single empty set stands for the
  /// best possible group. This approximation can only lower the computed latency bound.
  private func votingSets(_ names: [String]) -> [[String]] {
    guard names.count > 2 else { return [] }
    guard names.count <= 7 else { return [[]] }
    return (1..<(1 << names.count)).filter {
      $0.nonzeroBitCount >= 3 && $0.nonzeroBitCount % 2 == 1
    }
    .map { set in names.indices.filter { set & (1 << $0) != 0 }.map { names[$0] } }
  }

  /// Returns the time until a majority of the voters has responded to `region`. If there are no
  /// voters, returns the time until any other region has responded.
  private func agreement(from region: String, among voters: [String]) -> Double {
    guard !voters.isEmpty else {
      return regions.map(\.name).filter { $0 != region }.map { roundTripFloor(region, $0) }.min()
        ?? 0
    }
    return voters.map { roundTripFloor(region, $0) }.sorted()[voters.count / 2]
  }

  private func nearest(_ client: String) -> Double {
    regions.map { roundTripFloor(client, $0.name) }.min() ?? 0
  }

  // MARK: Relaxations

  /// Returns the best values that the relaxed requirements can have while all other requirements
  /// still hold.
  private func relaxation(
    giving kinds: [FeasibilityRequirements.Kind], _ demands: FeasibilityRequirements,
    _ options: [DesignOption]
  ) -> Relaxation? {
    let kept = demands.kinds.filter { !kinds.contains($0) }
    let rest = demands.only(kept)
    func worst(_ option: DesignOption) -> Double {
      demands.clients.map { option.floors[$0] ?? 0 }.max() ?? 0
    }
    var left = options.filter { $0.meets(rest) }
    let lowest = left.map(worst).min()
    // Without an estimate, a new target must allow for a leader, which is what most stores have.
    if demands.estimatedMilliseconds == 0, !left.allSatisfy(\.isLeaderlessQuorum) {
      left.removeAll(where: \.isLeaderlessQuorum)
    }
    let best = left.min {
      kinds.contains(.latency)
        ? worst($0) < worst($1) : $0.staleMilliseconds < $1.staleMilliseconds
    }
    guard let best else { return nil }
    var texts: [String] = []
    var value: Double?
    for kind in kinds {
      let (text, number) = words(kind, best, worst(best), demands)
      texts.append(text)
      if kinds.count == 1 { value = number }
    }
    let gained = demands.kinds.first { !kinds.contains($0) }?.priority ?? "correctness"
    // Append a description of the design, unless the relaxation merely allows more rejected
    // requests.
    let isAboutDesign = kinds != [.availability] && kinds != [.partition]
    return Relaxation(
      text: texts.joined(separator: ", and ") + (isAboutDesign ? design(best) : ""),
      gives: kinds.map(\.rawValue), favours: gained, value: kinds == [.latency] ? lowest : value,
      latencyTarget: kinds.contains(.latency)
        ? .milliseconds(Self.latencyTarget(above: worst(best), demands)) : nil)
  }

  private static let roundTargets = [10.0, 100, 1000].flatMap { scale in
    [1, 1.5, 2, 3, 5, 7.5].map { $0 * scale }
  }

  /// A realistic target in milliseconds. The floor is only the propagation delay, so it needs a margin.
  private static func latencyTarget(above floor: Double, _ demands: FeasibilityRequirements)
    -> Double
  {
    let needed = max(1.2 * floor * demands.routeFactor + 10, demands.estimatedMilliseconds)
    return roundTargets.first { $0 >= 1.2 * needed } ?? min(1.2 * needed, 1e12).rounded(.up)
  }

  private func words(
    _ kind: FeasibilityRequirements.Kind, _ option: DesignOption, _ floor: Double,
    _ demands: FeasibilityRequirements
  ) -> (String, Double?) {
    switch kind {
    case .latency:
      return (
        "raise the latency target to \(time(Self.latencyTarget(above: floor, demands)))", floor
      )
    case .consistency:
      let age = time(max(option.staleMilliseconds, 0))
      if case .follower = option.shape {
        return (
          "allow reads to lag behind the latest writes by at least \(age)",
          option.staleMilliseconds
        )
      }
      if !demands.isRead, !demands.divisibleItems.isEmpty {
        return (
          "give each region its own share of \(ValueText.joined(demands.divisibleItems)) (escrow), which keeps the bound but makes the total eventually consistent",
          option.staleMilliseconds
        )
      }
      return (
        demands.isRead
          ? "allow reads to lag behind writes in other regions by at least \(age)"
          : "accept writes without coordination, and repair any violations afterward",
        option.staleMilliseconds
      )
    case .partition:
      return demands.staysAvailable == true
        ? ("reject requests while the quorum is unreachable", nil)
        : ("keep both sides of a partition running, and merge afterward", nil)
    case .staleness:
      if !option.boundsStaleness, demands.staysAvailable == true, demands.partitionExceedsStaleness
      {
        return ("allow reads to exceed the staleness bound during a network partition", nil)
      }
      return (
        "raise the staleness bound to at least \(time(option.staleMilliseconds))",
        option.staleMilliseconds
      )
    case .dataLoss:
      let loss = option.regionLossMilliseconds
      return loss.isFinite
        ? ("allow a region outage to lose roughly the last \(time(loss)) of writes", loss)
        : ("allow a region outage to lose all writes since the last backup", nil)
    case .survive:
      return (
        demands.survivesRegion
          ? "survive only a zone outage"
          : "survive only a node failure", nil
      )
    case .availability:
      var unrated = ""
      if !demands.unratedCalls.isEmpty {
        let share = demands.assumedAvailability
        let lower = demands.unratedCalls.reduce(option.ceiling) { product, _ in product * share }
        unrated =
          " (\(ceilingText(lower)) with the \(percent(share)) assumed for \(ValueText.joined(demands.unratedCalls)))"
      }
      return (
        "lower the availability target of this operation to less than \(ceilingText(option.ceiling))\(unrated)",
        option.ceiling
      )
    case .clients: return ("", nil)
    }
  }

  /// Returns a relaxation that applies the latency target only to the clients for which all
  /// requirements are feasible, or `nil` if there are no such clients.
  private func fewerClients(
    _ demands: FeasibilityRequirements, _ options: [DesignOption],
    _ clash: [FeasibilityRequirements.Kind]
  ) -> Relaxation? {
    guard clash.contains(.latency), demands.clients.count > 1 else { return nil }
    let others = demands.only(demands.kinds.filter { $0 != .latency })
    var best: (clients: [String], option: DesignOption)?
    for option in options where option.meets(others) {
      let near = demands.clients.filter {
        (option.floors[$0] ?? 0) <= demands.latencyMilliseconds ?? .infinity
      }
      if !near.isEmpty, near.count > best?.clients.count ?? 0 { best = (near, option) }
    }
    guard let best else { return nil }
    return Relaxation(
      text:
        "apply the latency target only to clients in \(ValueText.joined(best.clients))\(design(best.option))",
      gives: [FeasibilityRequirements.Kind.clients.rawValue], favours: "latency", value: nil)
  }

  private func design(_ option: DesignOption) -> String {
    switch option.shape {
    case .regional(let leader): ", with the leader and its quorum in \(leader)"
    case .spread(let leader): ", with the leader in \(leader) and a quorum across regions"
    case .leaderless(let voters):
      ", with a leaderless majority of \(voters.isEmpty ? "the regions" : ValueText.joined(voters))"
    case .copied: ", with writes in each region that wait for a second region"
    case .everywhere: ", with writes that wait for all regions"
    case .follower(let leader): ", with follower reads and the leader in \(leader)"
    case .local: ", with independent writes in each region"
    }
  }

  // MARK: Explanations

  private func because(
    _ clash: [FeasibilityRequirements.Kind], _ demands: FeasibilityRequirements,
    _ options: [DesignOption]
  ) -> String {
    let parts = clash.map { kind -> String in
      switch kind {
      case .latency: "a response within \(time(demands.latencyMilliseconds ?? 0))"
      case .consistency: "\(demands.model)"
      case .partition:
        demands.staysAvailable == true
          ? "availability on both sides of a network partition"
          : "no divergence during a network partition"
      case .staleness: "staleness of at most \(time(demands.stalenessMilliseconds ?? 0))"
      case .dataLoss:
        demands.lossMilliseconds == 0
          ? "zero data loss (RPO 0)"
          : "an RPO of \(time(demands.lossMilliseconds ?? 0))"
      case .survive:
        demands.survivesRegion ? "tolerance of a region outage" : "tolerance of a zone outage"
      case .availability: "\(percent(demands.availability ?? 0)) availability"
      case .clients: ""
      }
    }
    var text =
      "No design on this topology can provide \(ValueText.joined(parts))\(parts.count > 1 ? " at the same time" : "")"
    if clash.contains(.latency), clash.contains(.consistency), demands.clients.count > 1 {
      text += ", unless each item is used from one region and has its home there"
    }
    if clash.contains(.availability), !demands.ceilingParts.isEmpty {
      text += " while the operation waits for \(ValueText.joined(demands.ceilingParts))"
    }
    if clash.contains(.latency) {
      let others = demands.only(clash.filter { $0 != .latency })
      let least = options.filter { $0.meets(others) }.map { option in
        demands.clients.map { option.floors[$0] ?? 0 }.max() ?? 0
      }.min()
      if let least {
        text +=
          ". For clients in \(ValueText.joined(demands.clients)), the round trips alone take at least \(time(least))"
      }
    }
    return text
  }

  private func time(_ milliseconds: Double) -> String {
    ValueText.time(.microseconds(Int64((min(milliseconds, 1e12) * 1000).rounded())))
  }

  private func percent(_ share: Double) -> String {
    "\((share * 1e6).rounded() / 1e4)%"
  }

  /// Formats an availability ceiling, rounded down to two decimals unless it exceeds 99.99%.
  private func ceilingText(_ share: Double) -> String {
    let scale: Double = share > 0.9999 ? 1e6 : 1e4
    return percent((share * scale + 1e-6).rounded(.down) / scale)
  }

  /// Chooses the relaxation that keeps the most important goal.
  private func settle(_ relaxations: [Relaxation], _ clash: [FeasibilityRequirements.Kind]) -> (
    Int?, String?
  ) {
    let goals = Set(clash.map(\.priority))
    let choice = priorities.choose(
      keeping: relaxations.map { relaxation in
        let given = relaxation.gives.compactMap { FeasibilityRequirements.Kind(rawValue: $0) }
        return goals.subtracting(given.map(\.priority)).compactMap(Priority.init)
      })
    return (choice?.index, choice?.by.rawValue)
  }
}
