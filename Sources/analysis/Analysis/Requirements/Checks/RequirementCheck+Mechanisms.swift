import Consistency
import SystemGraph
import SystemModel
import TextFormatting

/// Explains a consistency result by the mechanism of a store.
extension RequirementCheck {
  /// Why an operation's read of its only store can miss a write, as a clause; `nil` if no single cause
  /// is known.
  func staleReadCause(of user: OperationNode) -> String? {
    guard let store = user.readStores.first, user.stores.count == 1, store.isSourceOfTruth else {
      return nil
    }
    let (own, access) = (user.effectiveStore(store), user.access(to: store))
    let (read, write) = (access.read.quorum, access.write.quorum)
    if own.scheme.tolerance == .quorum, read.inRegion == nil, write.inRegion == nil,
      let copies = own.copies, case let sum = read.answers + write.answers, sum <= copies
    {
      return
        "a read of \(store.label) can miss a write, because R + W = \(sum) is not above N = \(copies)"
    }
    if own.scheme.isConsensus, access.read.method == .leaderRead, own.scheme.hasLeader,
      user.models(.writes, of: store)?.implies(.linearizable) == true,
      user.models(.reads, of: store)?.implies(.readYourWrites) == false
    {
      return
        "a deposed leader of \(store.label) can still answer a read during an election, although its other reads are current"
    }
    return store.refuted.first { $0.fact == .reads }.map { "in \(store.label), \($0.reason)" }
  }

  /// Checks the premise of a guarantee that is derived from a primary: a replaced primary stops
  /// serving. `histories` refutes it if the spec says otherwise.
  func fencing(of store: StoreNode, for user: OperationNode) -> Conclusion {
    let isRead = user.readStores.contains(identical: store)
    guard store.derives(isRead ? \.reads : \.writes), store.scheme.tolerance == .leaderBased,
      store.scheme.hasLeader, store.scheme.replication != "none", store.copies != 1,
      store.scheme.isAutomatic != false
    else { return .satisfied }
    guard store.scheme.isAutomatic != nil else { return .omitted("failover", of: store) }
    guard let fencing = store.value.failover?.value.fencing?.value else {
      return .omitted("failover.fencing", of: store)
    }
    return isRead && fencing == .token
      ? .notShown(
        "a fencing token stops the writes of a deposed primary of \(store.label), but not its reads; use `fencing: lease`",
        at: store) : .satisfied
  }
}
