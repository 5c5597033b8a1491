import SystemGraph

extension FailureOutcome {
  /// Converts a failure's effect on a store to its effect on an operation that uses the store, and
  /// estimates the duration of any failover.
  init(_ outcome: StoreOutcome, of shape: StoreShape, assumed: AssumedValues) {
    switch outcome.state {
    case .available: self.init(state: .goesOn)
    case .stale: self.init(state: .ageing)
    case .unknown: self.init(state: .unknown)
    case .unavailable: self.init(state: .refuses)
    case .pauses(let recovery):
      // The failover timeout covers only failure detection, so add the time to promote a replica.
      let promotion = shape.failoverSeconds.map { $0 + assumed[.takeover] }
      let seconds =
        switch recovery {
        case .standbyReplacement: shape.standbySeconds ?? 0
        case .election:
          shape.failoverSeconds ?? shape.electionSeconds ?? assumed[.consensusFailover]
        case .promotion: promotion ?? shape.electionSeconds ?? assumed[.automaticFailover]
        // Ignore the product's own failover time, which applies only inside a region.
        case .remotePromotion: shape.regionFailoverSeconds ?? promotion ?? assumed[.manualFailover]
        }
      self.init(state: .pauses, pauseSeconds: seconds)
    }
    refusedIn = outcome.refusedIn
    lacksMajority = outcome.lacksMajority
    lacksFollower = outcome.lacksFollower
  }
}

extension StoreUnderFailure {
  func dataLoss(in kind: FailureCase.Kind, writtenFrom regions: [String]) -> FailureOutcome
    .DataLoss?
  {
    let extent: Extent =
      switch kind {
      case .node, .zone: .zone
      case .region: .region
      case .link, .sharedFate: .other
      case .power: .power
      }
    return switch loses(by: extent, writtenFrom: regions) {
    case .unflushed?: .unflushed
    case .unreplicated?: .unreplicated
    case .everyCopy?: .everyCopy
    case nil: nil
    }
  }
}
