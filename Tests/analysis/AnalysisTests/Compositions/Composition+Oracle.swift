/// The oracle judges the hops from theory. It reads no spec and shares no code with the analysis.
extension Composition {
  enum Label {
    case safe, unsafe
    /// The answer depends on an unstated figure, or on how one reads the manual.
    case disputed

    fileprivate init(unsafeIf isUnsafe: Bool, safeIf isSafe: Bool = true) {
      self = isUnsafe ? .unsafe : isSafe ? .safe : .disputed
    }
  }

  var label: Label {
    let lagging = hops.filter(\.edge.lags)
    let losesEvents = hops.have(.dualWrite, .earlyAck, .singleNodeBroker)
    // Background work runs again after a crash, and a scheduled copy sends everything again.
    let unrepeated = hops.prefix { $0.edge != .scheduledCopy }
    let losesForGood =
      lagging.prefix(1).have(.dualWrite) || unrepeated.have(.earlyAck, .singleNodeBroker)
    let isFlawless = hops.allSatisfy(\.flaws.isEmpty)
    let isStrongest = rung == 0
    // A write can just miss every run and every cache fill, so the waits add up.
    let waitSeconds = hops.map(\.waitSeconds).reduce(0, +)
    // Ten minutes for each hop is far above any ordinary lag.
    let ampleSeconds = waitSeconds + 600 * lagging.count

    switch family {
    case .staleness:
      return Label(
        unsafeIf: losesForGood || waitSeconds > boundSeconds,
        safeIf: !losesEvents && ampleSeconds <= boundSeconds)
    case .consistency:
      // A copy that misses the last update never converges.
      return Label(unsafeIf: isStrongest ? !lagging.isEmpty : losesForGood, safeIf: !losesEvents)
    case .session:
      guard let last = lagging.last else { return .safe }
      // The position of a write covers the replicas of its own store, and orders no two reads.
      return Label(
        unsafeIf: last.edge != .replicaRead || last.flaws.contains(.noSessionToken),
        safeIf: lagging.count == 1 && !isStrongest)
    case .ordering:
      // Each consumer commits before it publishes, so an earlier disorder may not matter to the last one.
      // A consumer's call can time out and take effect late.
      func isDisordered(_ hops: some Sequence<Hop>) -> Bool {
        hops.have(.noOrderingKey) || isStrongest && hops.have(.partitioned)
      }
      return Label(
        unsafeIf: isDisordered(lagging.suffix(1)),
        safeIf: !isDisordered(hops)
          && !hops.drop { !$0.edge.usesBroker }.contains { $0.edge == .call })
    case .atomicity:
      // Nothing resumes a request after a crash between two commits. Whether the effects of a
      // consumer belong to the request is disputed.
      let request = hops.prefix { !$0.edge.isBackground }
      return Label(
        unsafeIf: request.have(.separateCommit, .invokedTwice)
          || lagging.prefix(1).have(.dualWrite),
        safeIf: isFlawless && (lagging.isEmpty || !isStrongest))
    case .exactlyOnce:
      return Label(unsafeIf: losesEvents || hops.have(.noIdempotencyKey, .shortKeyWindow))
    case .dataLoss:
      // A single node loses up to a day, which is its backup interval. Other flaws lose less.
      return Label(
        unsafeIf: isStrongest ? !isFlawless : hops.have(.singleNodeStore), safeIf: !losesEvents)
    case .resident:
      return Label(unsafeIf: hops.have(.foreignStore, .foreignBackup, .foreignBroker))
    case .deadline:
      // The last background operation and its calls count. Whether earlier waits do is disputed.
      let run = hops[hops.lastIndex(where: \.edge.isBackground)!...]
      let workSeconds = run.have(.slowWork) ? run.map(\.invocations).reduce(Self.slowSeconds, *) : 0
      return Label(
        unsafeIf: workSeconds > boundSeconds, safeIf: ampleSeconds + workSeconds <= boundSeconds)
    }
  }

  private var boundSeconds: Int { Int(value.dropLast())! }
}

extension Sequence<Composition.Hop> {
  fileprivate func have(_ flaws: Composition.Flaw...) -> Bool {
    contains { !$0.flaws.isDisjoint(with: flaws) }
  }
}
