import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Checks the `tolerate_faults` and `byzantine` requirements.
extension RequirementCheck {
  /// The number of node failures that a component tolerates.
  struct Spares {
    let spares: Int
    let reason: String
    let fix: String
  }

  func faultTolerance(of node: OperationNode) -> Conclusion? {
    guard let faults = node.plan.requirements.tolerateFaults?.value else { return nil }
    let parts = components(of: node).filter { ($0 as? ServiceNode)?.isExternal != true }
    func conclusion(_ found: Spares, _ part: ComponentNode) -> Conclusion {
      (found.spares >= faults
        ? Conclusion.met(found.reason) : .notMet(found.reason, at: part, fix: found.fix))
        .with(ratio: 1 / (Double(max(found.spares, 0)) + 1))
    }
    let counted = parts.map { part -> Conclusion? in
      guard let store = part as? StoreNode else {
        if let service = part as? ServiceNode, service.minimumInstances != nil {
          return overload(of: service, without: faults)
        }
        return part.places.count > faults
          ? .met("\(part.label) runs in \(part.places.count) places")
          : .omitted("instances", of: part)
      }
      if store.isRegional {
        return faults == 1
          ? .met("the provider replicates \(store.label) across zones")
          : .notShown("the provider chooses the replicas of \(store.label)", at: store)
      }
      let users = path(of: node).filter { $0.configuredStores.contains(identical: store) }
      let counts =
        users.isEmpty
        ? [store.tolerance?.toleratedFailures] : users.map { toleratedFailures(of: store, by: $0) }
      guard !counts.contains(nil), let spares = counts.compactMap(\.self).min() else {
        return .omitted(store.isPlaced ? "failover" : "replicas", of: store)
      }
      let reason =
        "\(store.label) tolerates \(English.count(spares, "failed node")) of \(store.nodes.voters.count)"
      return conclusion(
        Spares(
          spares: spares, reason: reason,
          fix: "Add replicas to \(store.label), with automatic failover."), store)
    }
    let mayLie =
      graph.description.topology?.value.faultModel?.value == .byzantine
      || node.plan.requirements.byzantine?.value == true
    return worst(
      counted, parts.map { part in deploymentLimit(of: part).map { conclusion($0, part) } },
      [
        mayLie
          ? byzantineTolerance(of: node).map { exemptingCallees($0, .byzantine, of: node) } : nil,
        (node.reads + node.writes).first(where: \.stores.isEmpty).map { .omitted("store", of: $0) },
      ])
  }

  /// Returns `.notMet` if the instances left after `faults` failures cannot carry the peak load.
  private func overload(of service: ServiceNode, without faults: Int) -> Conclusion? {
    guard let count = service.value.instanceRange?.max ?? service.value.instances?.value,
      count > faults,
      let load = budgets(of: service).first(where: { $0.kind == .workers && $0.scenario == .peak }),
      case let needed = load.utilization * Double(count), needed > Double(count - faults) + 1e-9
    else { return nil }
    let least = NumberText.decimal(needed.rounded(.up))
    return .notMet(
      "\(service.label) needs \(least) of its \(count) instances for its peak load", at: service,
      fix:
        "Run \(NumberText.decimal(needed.rounded(.up) + Double(faults))) instances of \(service.label)."
    )
  }

  private func toleratedFailures(of store: StoreNode, by user: OperationNode) -> Int? {
    let (own, access) = (user.effectiveStore(store), user.access(to: store))
    let isRead = user.readStores.contains(identical: store)
    let isWritten = !isRead || user.writtenStores.contains(identical: store)
    func spares(_ quorum: Access.Quorum) -> Int? {
      own.copies.map { (quorum.inRegion ?? $0) - max(quorum.least, 1) }
    }
    guard store.isPlaced,
      own.scheme.tolerance == .quorum
        || !isWritten && access.read.partitionBehavior == .staysAvailable
    else {
      return own.tolerance?.toleratedFailures
    }
    return [
      isRead ? spares(access.read.quorum) : nil, isWritten ? spares(access.write.quorum) : nil,
    ].compactMap(\.self).min()
  }

  /// The fewest failures tolerated by a component's machines, instances, voters or failure
  /// detectors.
  func deploymentLimit(of part: ComponentNode) -> Spares? {
    let deployment = part.run.deployment?.value
    var all: [Spares] = []
    func add(_ count: Int?, _ noun: String, needsMajority: Bool = false) {
      guard let count else { return }
      all.append(
        Spares(
          spares: (count - 1) / (needsMajority ? 2 : 1),
          reason:
            "\(part.label) \(needsMajority ? "needs a majority of" : "has") \(English.count(count, noun))",
          fix: "Give \(part.label) more \(English.plural(noun))."))
    }
    add(part.isOnOneMachine ? 1 : nil, "machine")
    if let service = part as? ServiceNode {
      add(
        service.minimumInstances,
        service.value.instanceRange?.isAutoscaled == true ? "permanent instance" : "instance")
    }
    add(deployment?.voters?.value, "voter", needsMajority: true)
    let configured = (part as? StoreNode)?.limit(.metadataReplicas).flatMap {
      Int(exactly: $0.worst)
    }
    add(deployment?.metadataReplicas?.value ?? configured, "metadata replica")
    add(deployment?.replicates?.value == false && part is StoreNode ? 1 : nil, "replica")
    for detector in part.watchedBy where detector.value.onSuspect?.value == .failover {
      // Count one extra tolerated fault, because losing the failure detector is harmless until the
      // leader fails too.
      guard let count = detector.value.observers?.value else { continue }
      all.append(
        Spares(
          spares: detector.value.quorumOfObservers?.value != false ? (count + 1) / 2 : count,
          reason: "the failover of \(part.label) has \(English.count(count, "observer"))",
          fix: "Give \(detector.label) more observers."))
    }
    return all.min { $0.spares < $1.spares }
  }

  /// Accepts an untrusted object store if readers verify each object against a hash on a ledger.
  private func hashCommitment(of store: StoreNode, on path: [OperationNode]) -> Conclusion? {
    func isLedger(_ store: StoreNode) -> Bool { store.scheme.tolerance == .byzantine }
    let items = path.flatMap { $0.reads + $0.writes }.filter {
      $0.stores.contains(identical: store)
    }
    guard store.role == .blob, store.value.run.integrity?.value.checksums?.value == .endToEnd,
      let ledger = items.flatMap(\.writers).flatMap(\.writtenStores).first(where: isLedger),
      items.allSatisfy({
        !$0.writers.isEmpty && $0.writers.allSatisfy { $0.writtenStores.contains(where: isLedger) }
      })
    else { return nil }
    return .metIf("readers verify each object in \(store.label) against a hash in \(ledger.label)")
  }

  func byzantineTolerance(of node: OperationNode) -> Conclusion? {
    let required = node.plan.requirements
    let faults = max(required.tolerateFaults?.value ?? 1, 1)
    let path = path(of: node)
    let stores = unique(path.flatMap { $0.stores + [$0.neededLockStore].compactMap(\.self) }).filter
    { !$0.isLocal }
    return worst(
      stores.map { store in
        guard store.scheme.tolerance == .byzantine, !store.provided.has(.oneSigner) else {
          // Skip derived stores, because each organization can keep its own copy of the agreed
          // data.
          if !store.isSourceOfTruth,
            !node.states(.byzantine)
              || !path.contains(where: { $0.readStores.contains(identical: store) })
          {
            return nil
          }
          if let verified = hashCommitment(of: store, on: path) { return verified }
          guard store.product != nil || store.scheme.replication != nil else {
            return .omitted("guarantees.replication", of: store)
          }
          return .notMet(
            "one dishonest node of \(store.label) can forge its data", at: store,
            fix: store.role == .blob
              ? "Commit the hash of each object to a Byzantine fault tolerant store, verify it on each read, and set `integrity.checksums: end-to-end`."
              : "Keep that data in a Byzantine fault tolerant store.")
        }
        guard store.isPlaced else { return .omitted("replicas", of: store) }
        // With several organizations, a single-node read is safe, as each can read its own node.
        let hasParties = graph.description.topology?.value.trust?.value == .multiOrganization
        let trusting = path.first {
          !hasParties && !$0.states(.consistency) && $0.writes.isEmpty
            && $0.readStores.contains(identical: store)
            && store.product != nil
            && PathGuarantee.models(of: store, for: $0)?.implies(.sequential) == false
            && $0.plan.requirements.staleness?.value != .any
        }
        return worst([
          shares(in: store, faults: faults, surviving: required.survive?.value),
          trusting.map {
            .notShown(
              "\($0.label) trusts the response of one node of \(store.label); verify its reads in `settings`",
              at: $0)
          },
        ])
      },
      [(node.reads + node.writes).first(where: \.stores.isEmpty).map { .omitted("store", of: $0) }])
  }

  /// Checks that the faulty parties together hold less than a third of the validators. If a zone or
  /// region outage must be tolerated, each zone or region must also hold less than a third.
  private func shares(in store: StoreNode, faults: Int, surviving level: SystemModel.Loss?)
    -> Conclusion
  {
    let voters = store.nodes.voters
    let hasParties = graph.description.topology?.value.trust?.value == .multiOrganization
    let sizes = hasParties ? voters.groups(by: \.place.region).map(\.count) : voters.map { _ in 1 }
    let faulty = sizes.sorted(by: >).prefix(faults).reduce(0, +)
    let whole = "of the \(voters.count) validators of \(store.label)"
    let reason =
      hasParties
      ? "if each region is one party, \(faults == 1 ? "the largest holds" : "the \(faults) largest hold") \(faulty) \(whole)"
      : "\(faults) \(whole) may lie"
    if store.value.guarantees?.value.quorum?.value.write != nil,
      let quorum = store.count(.writeQuorum), 3 * faulty < voters.count,
      2 * quorum - voters.count <= faulty
    {
      return .notMet(
        "two quorums of \(quorum) \(whole) need not share an honest one", at: store,
        fix: "Raise the write quorum to \((voters.count + faulty) / 2 + 1).")
    }
    guard 3 * faulty < voters.count else {
      let least = NumberText.decimal(3 * Double(faults) + 1)
      return .notMet(
        "\(reason), which is not under a third", at: store,
        fix: hasParties
          ? "Give each of at least \(least) parties one validator."
          : "Run at least \(least) validators.")
    }
    if let level, [.zone, .region].contains(level),
      case let largest = store.nodes.largestGroup(by: {
        level == .zone ? $0.description : $0.region
      }), 3 * largest >= voters.count
    {
      return .notMet(
        "one \(level.rawValue) holds \(largest) \(whole), which is not under a third", at: store,
        fix: "Spread the validators evenly over at least four \(level.rawValue)s.")
    }
    return .met("\(reason), which is under a third").with(ratio: 1)
  }
}
