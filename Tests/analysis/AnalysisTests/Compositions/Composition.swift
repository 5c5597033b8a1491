/// One requirement on a path of one to four hops from a write to its reader or sink.
struct Composition {
  /// The requirement, named by its key.
  enum Family: String, CaseIterable {
    case staleness, consistency, session, ordering, atomicity, resident, deadline
    case exactlyOnce = "exactly_once"
    case dataLoss = "data_loss"
  }

  enum Edge: CaseIterable {
    /// The writer also writes another item in the same store.
    case commit
    /// The writer delegates its writes to another service.
    case call
    /// A background operation writes to another store. A derived copy follows a CDC stream.
    case event, derivedCopy, poll, scheduledCopy
    /// The next read does not go to the leader.
    case cache, replicaRead
    /// The reader delegates its read to another service.
    case readCall

    var usesBroker: Bool { self == .event || self == .derivedCopy }
    var isScheduled: Bool { self == .poll || self == .scheduledCopy }
    var isBackground: Bool { usesBroker || isScheduled }
    var lags: Bool { isBackground || self == .cache || self == .replicaRead }

    func canPrecede(_ next: Edge) -> Bool {
      switch self {
      case .cache, .replicaRead: next == .scheduledCopy || next == .readCall
      case .readCall: false
      default: true
      }
    }
  }

  /// A weakened safeguard.
  enum Flaw {
    case longInterval, slowWork, invokedTwice, separateCommit, noSessionToken
    case dualWrite, earlyAck, partitioned, noOrderingKey, noIdempotencyKey, shortKeyWindow
    case asyncStore, singleNodeStore, singleNodeBroker
    case foreignStore, foreignBackup, foreignBroker
  }

  struct Hop {
    let edge: Edge
    var flaws: Set<Flaw> = []

    /// The interval of a job, or the TTL of a cache.
    var waitSeconds: Int {
      guard edge.isScheduled || edge == .cache else { return 0 }
      return flaws.contains(.longInterval) ? 3600 : 60
    }

    var invocations: Int { flaws.contains(.invokedTwice) ? 2 : 1 }
  }

  /// The duration of an operation with `slowWork`.
  static let slowSeconds = 3

  let family: Family
  var hops: [Hop]
  /// The position of the required value in the family's ladder.
  var rung: Int

  var value: String { family.ladder[rung] }

  var withWeakerRequirement: Composition? {
    rung + 1 < family.ladder.count ? Composition(family: family, hops: hops, rung: rung + 1) : nil
  }

  /// The compositions with exactly one more flaw.
  var withWeakerSafeguard: [Composition] {
    hops.indices.flatMap { index in
      (family.flaws(of: hops[index].edge) ?? []).compactMap { flaw -> Composition? in
        var weaker = self
        return weaker.hops[index].flaws.insert(flaw).inserted ? weaker : nil
      }
    }
  }

  /// Draws compositions until the oracle gives one the label. Returns `nil` if it never does.
  static func random(
    _ family: Family, _ label: Label, using generator: inout some RandomNumberGenerator
  ) -> Composition? {
    let length = Int.random(in: 1...4, using: &generator)
    for _ in 0..<10_000 {
      var hops: [Hop] = []
      for _ in 0..<length {
        let edges = Edge.allCases.filter {
          family.flaws(of: $0) != nil && hops.last?.edge.canPrecede($0) != false
        }
        guard let edge = edges.randomElement(using: &generator) else { break }
        hops.append(Hop(edge: edge))
      }
      if hops.count < length { continue }
      let needsBackgroundWork = family == .ordering || family == .deadline
      if needsBackgroundWork, !hops.contains(where: \.edge.isBackground) { continue }
      let rung = Int.random(in: family.ladder.indices, using: &generator)
      var drawn = Composition(family: family, hops: hops, rung: rung)
      for _ in 0..<Int.random(in: 0...2, using: &generator) {
        drawn = drawn.withWeakerSafeguard.randomElement(using: &generator) ?? drawn
      }
      if drawn.label == label { return drawn }
    }
    return nil
  }
}

extension Composition.Family {
  /// The values to require, strongest first.
  var ladder: [String] {
    switch self {
    case .staleness: ["30s", "90s", "3000s", "5400s", "172800s"]
    case .deadline: ["2s", "5s", "3000s", "172800s"]
    case .consistency: ["linearizable", "eventual"]
    case .session: ["[read-your-writes, monotonic-reads]", "[read-your-writes]"]
    case .ordering: ["total", "per-key"]
    case .atomicity: ["all-or-nothing", "eventual"]
    case .dataLoss: ["none", "3600s"]
    case .exactlyOnce, .resident: ["true"]
    }
  }

  /// Whether the path carries copies of the first item to a reader.
  var hasReader: Bool { [.staleness, .consistency, .session, .resident].contains(self) }

  /// The flaws of an edge that bear on the requirement, or `nil` if the family omits the edge.
  func flaws(of edge: Composition.Edge) -> [Composition.Flaw]? {
    switch (self, edge) {
    case (.staleness, .poll), (.staleness, .scheduledCopy), (.staleness, .cache): [.longInterval]
    case (.staleness, .event), (.consistency, .event), (.atomicity, .event):
      [.dualWrite, .earlyAck]
    case (.session, .replicaRead): [.noSessionToken]
    case (.ordering, .event), (.ordering, .derivedCopy): [.partitioned, .noOrderingKey]
    case (.atomicity, .commit): [.separateCommit]
    case (.atomicity, .call): [.invokedTwice]
    case (.exactlyOnce, .call): [.noIdempotencyKey, .shortKeyWindow]
    case (.exactlyOnce, .event):
      [.noIdempotencyKey, .shortKeyWindow, .dualWrite, .earlyAck, .singleNodeBroker]
    case (.dataLoss, .commit): [.asyncStore, .singleNodeStore]
    case (.dataLoss, .call): [.asyncStore, .singleNodeStore, .earlyAck]
    case (.dataLoss, .event): [.asyncStore, .singleNodeStore, .earlyAck, .singleNodeBroker]
    case (.resident, .event), (.resident, .derivedCopy): [.foreignStore, .foreignBroker]
    case (.resident, .poll), (.resident, .scheduledCopy): [.foreignStore, .foreignBackup]
    case (.resident, .cache), (.resident, .replicaRead): [.foreignStore]
    case (.deadline, .call): [.slowWork, .invokedTwice]
    case (.deadline, .poll): [.slowWork, .longInterval]
    case (.deadline, .event), (.deadline, .scheduledCopy): [.slowWork]
    default: hasReader || edge == .commit || edge == .call ? [] : nil
    }
  }
}
