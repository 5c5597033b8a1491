/// The kinds of violation, by their keys under `search` in `knowledge/findings/verification.yaml`.
package enum ViolationKind: String, CaseIterable, Sendable {
  case lostUpdate = "lost-update"
  case lostUpdateAcrossReplicas = "lost-update-across-replicas"
  case checkThenAct = "check-then-act"
  case writeSkew = "write-skew"
  case invariantAcrossReplicas = "invariant-across-replicas"
  case duplicateEffect = "duplicate-effect"
  case dualWrite = "dual-write"
  case incompleteSaga = "incomplete-saga"
  case rejectedStep = "rejected-step"
  case partialFailure = "partial-failure"
  case lostMessage = "lost-message"
  case swallowedError = "swallowed-error"
  case cursorGap = "cursor-gap"
  case ownWriteMissed = "own-write-missed"
  case staleReadInConsumer = "stale-read-in-consumer"
  case eventBeforeCommit = "event-before-commit"
  case outOfOrderUpdate = "out-of-order-update"
  case copyMissesChange = "copy-misses-change"
  case copySkipsRow = "copy-skips-row"
  case copyFromStaleRead = "copy-from-stale-read"
  case copyCountsTwice = "copy-counts-twice"
  case staleCacheEntry = "stale-cache-entry"
  case staleLockHolder = "stale-lock-holder"
  case lockDoesNotExclude = "lock-does-not-exclude"
  case deadlock

  init(_ witness: Witness, in design: Design) {
    let (group, trace) = (witness.group, witness.counterexample)
    let item = group.cells.first.map(design.item(of:))
    let hasReplicas = item?.hasConcurrentWriters == true
    switch group.property {
    case .noLostUpdate: self = hasReplicas ? .lostUpdateAcrossReplicas : .lostUpdate
    case .invariant where hasReplicas || item?.isCertified == true: self = .invariantAcrossReplicas
    case .invariant: self = group.constrainedCells > 1 ? .writeSkew : .checkThenAct
    case .atMostOnce: self = .duplicateEffect
    case .atomicity where trace.contains(.rejected): self = .rejectedStep
    case .atomicity where witness.isDualWrite: self = .dualWrite
    case .atomicity:
      self = design.operations[group.operations[0]].isSaga ? .incompleteSaga : .partialFailure
    case .noLostMessage where trace.contains(.rejected): self = .swallowedError
    case .noDeadlock: self = .deadlock
    case .noLostMessage: self = trace.contains(.skippedByCursor) ? .cursorGap : .lostMessage
    case .readYourWrites where witness.readsBeforeCommit: self = .eventBeforeCommit
    case .readYourWrites: self = group.subjectFollows ? .ownWriteMissed : .staleReadInConsumer
    case .convergence where trace.hasDoubled: self = .copyCountsTwice
    case .convergence where trace.contains(.skippedByCursor): self = .copySkipsRow
    case .convergence where witness.readsBeforeCommit: self = .copyMissesChange
    case .convergence where design.isCache(group.cells[1]): self = .staleCacheEntry
    case .convergence where trace.contains(.readStale): self = .copyFromStaleRead
    case .convergence:
      self =
        trace.contains(.crashed) || group.roots.count == 1 ? .copyMissesChange : .outOfOrderUpdate
    case .mutualExclusion:
      self = trace.contains(.leaseExpired) ? .staleLockHolder : .lockDoesNotExclude
    }
  }
}
