import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Checks the `survive` and `recovery_time` requirements.
extension RequirementCheck {
  /// The maximum number of startup dependencies to follow in a cold start, to bound the recursion.
  private static let startLimit = 100
  private typealias Outcome = (loss: FailureCase, outcome: FailureOutcome)

  /// The seconds in which an operator can be paged, decide and fail over.
  private static let fastestOperator = 600.0
  /// The longest failover that a provider in the catalog documents, in seconds.
  private static let slowestManagedFailover = 600.0

  /// The outcomes of the failures up to a size, by default of a node. Site outages are excluded,
  /// because a site's clients fail with it.
  private func outcomes(of node: OperationNode, upTo level: SystemModel.Loss?) -> [Outcome] {
    numbers(of: node).losses(of: (level ?? .node).failureKinds).filter {
      $0.loss.kind != .region
        || graph.description.topology?.value.regions[$0.loss.name]?.value.kind == nil
    }
  }

  /// The condition under which a site on one machine does not count against the operation's uptime.
  func siteOutage(of node: OperationNode) -> Conclusion? {
    guard node.isRequest else { return nil }
    let sites = node.stores.flatMap(\.allRegions).filter(singleMachines.contains)
    return codes(unique(sites).filter { !graph.devices.contains($0) }).map {
      .metIf("\($0) may stop when its one machine fails")
    }
  }

  func missingStore(of node: OperationNode) -> Conclusion? {
    (node.reads + node.writes).first(where: \.stores.isEmpty).map { .omitted("store", of: $0) }
  }

  /// Returns `.notShown` if the spec omits where one of the operation's components or items is.
  func missingLocation(of node: OperationNode) -> Conclusion? {
    if let missing = missingStore(of: node) { return missing }
    let keys = components(of: node).compactMap { part -> String? in
      guard part.places.isEmpty else { return nil }
      guard let store = part as? StoreNode else {
        return (part as? ServiceNode)?.isExternal == true ? nil : "\(part.record.path).runs_in"
      }
      return store.product?.managed == .only ? nil : "\(part.record.path).replicas"
    }
    return codes(keys).map { .notShown("the spec omits \($0)") }
  }

  /// Returns `.notShown` for a broker or store that the failure model cannot take down, because the spec
  /// does not say where it runs or how it replicates.
  func unknownRedundancy(of node: OperationNode) -> Conclusion? {
    let spared = node.dispensableComponents
    for sent in node.publishes where [nil, .dualWrite].contains(sent.via.value) {
      guard let broker = sent.store else { return .omitted("publishes.\(sent.event).to", of: node) }
      if !broker.isPlaced, !broker.isLocal, broker.product?.managed != .only,
        !spared.contains(identical: broker)
      {
        return .omitted("replicas", of: broker)
      }
    }
    return components(of: node).compactMap { $0 as? StoreNode }.first {
      $0.product == nil && $0.scheme.replication == nil && $0.isSourceOfTruth && $0.copies ?? 1 > 1
    }.map { .omitted("guarantees.replication", of: $0) }
  }

  /// Returns `.notShown` if the effect of a failure is unknown.
  func uncertainty(
    of node: OperationNode, in outcomes: [(loss: FailureCase, outcome: FailureOutcome)]
  ) -> Conclusion? {
    if let missing = missingLocation(of: node) ?? unknownRedundancy(of: node) { return missing }
    let open = outcomes.first { $0.outcome.state == .unknown || $0.outcome.isIncomplete }
    guard open != nil || numbers(of: node).numbers.survival.single.isEmpty else { return nil }
    let stores = components(of: node).compactMap { $0 as? StoreNode }
    if let store = stores.first(where: { !$0.isPlaced }) { return .omitted("replicas", of: store) }
    guard let open else { return .omitted("service", of: node) }
    return stores.first { $0.scheme.isAutomatic == nil && $0.value.failover == nil }.map {
      .omitted("failover", of: $0)
    }
      ?? .notShown(
        "dsdesign cannot tell whether a failover succeeds without \(code(open.loss.name)); state `guarantees.fails_over`, and where each failure detector `runs_in`"
      )
  }

  func survival(of node: OperationNode) -> Conclusion? {
    guard let level = node.plan.requirements.survive?.value else { return nil }
    if level == .powerLoss {
      return dataLoss(
        of: node, within: node.plan.requirements.dataLoss?.value.duration.inSeconds ?? 0)
    }
    let (outcomes, parts) = (outcomes(of: node, upTo: level), components(of: node))
    let own = parts.filter { ($0 as? ServiceNode)?.isExternal != true }
    let servers = own.filter {
      $0.places.isEmpty || !$0.places.allSatisfy { singleMachines.contains($0.region) }
    }
    let stopped = outcomes.filter { $0.outcome.state == .refuses }.map {
      loss, outcome -> Conclusion in
      (outcome.needsRestart ? nil : manualFailover(of: node, from: loss))
        ?? stop(of: node, by: (loss, outcome))
    }
    let overloads = (parts as [Node] + [node]).flatMap(budgets).filter {
      $0.scenario == .zoneLoss && $0.isReported
    }
    let pause = outcomes.map(\.outcome.pauseSeconds).max() ?? 0
    let failover = pause > 0 ? "; a failover takes about \(durationText(rounded(pause)))" : ""
    return worst(
      [
        .met(
          "\(own.labels) \(own.count == 1 ? "keeps" : "keep") enough nodes after the loss of a \(level.rawValue)\(failover)"
        ).with(ratio: pause / (pause + 1))
      ], stopped,
      [siteOutage(of: node), uncertainty(of: node, in: outcomes)],
      level == .region ? node.consumes.map { strandedRows(of: node, awaiting: $0) } : [],
      level == .node ? [] : own.map(unplacedDetector),
      servers.map { redundancy(of: $0, surviving: level) },
      own.map { capacity(of: $0, surviving: level, outcomes) },
      overloads.map(Conclusion.init(exceeding:)),
      path(of: node).map(abandonedLock))
  }

  /// Returns `.notShown` if the spec omits where the detector runs that would fail a store over.
  private func unplacedDetector(of part: ComponentNode) -> Conclusion? {
    (part as? StoreNode)?.watchedBy.first {
      $0.value.onSuspect?.value == .failover && $0.value.runsIn.isEmpty
    }.map { .omitted("runs_in", of: $0) }
  }

  /// How an operator makes the operation survive a failure; `nil` if that does not count.
  ///
  /// A manual region failover always counts, because many teams choose it deliberately. After a smaller
  /// failure, the operator must promote a standby within the `recovery_time`.
  private func manualFailover(of node: OperationNode, from loss: FailureCase) -> Conclusion? {
    guard let moved = failures.movedByOperator(for: node, from: loss) else { return nil }
    if loss.kind == .region {
      if let store = moved.lazy.compactMap({ $0 as? StoreNode }).first(where: { store in
        let failover = store.value.failover?.value
        return failover?.mode?.value == .automatic && failover?.crossesRegions == true
          && failover?.regionMode?.value != .manual
          && !StoreShape(store).hasDetectors(without: [Place(loss.name)])
      }) {
        return .notMet(
          "the observers that decide a failover of \(store.label) are lost with region \(code(loss.name))",
          at: store, fix: "Run the observers of \(store.label) in three regions.")
      }
      return .met("after the loss of a region, an operator moves \(moved.labels)").with(
        ratio: 1, caveat: .needsOperator)
    }
    guard
      let limit = node.plan.requirements.recoveryTime(after: loss.kind == .node ? .node : .zone)?
        .value.inSeconds,
      moved.allSatisfy({ ($0 as? StoreNode)?.hasStandby(outside: loss) == true }),
      let promotion = worst(moved.map { manualRecovery(of: $0, from: loss, within: limit) })
    else { return nil }
    return promotion.holds ? promotion.with(ratio: 1) : nil
  }

  private func stop(of node: OperationNode, by failure: Outcome) -> Conclusion {
    let (loss, parts) = (failure.loss, components(of: node))
    if failure.outcome.needsRestart {
      let service = parts.first { ($0 as? ServiceNode)?.value.reconnects?.value == false }
      let reason = "\(service?.label ?? "its service") does not reconnect after a failover"
      return service?.run.healthCheck?.value.onFailure?.value == .restart
        ? .notShown("\(reason), unless its health check restarts it", at: service)
        : .notMet(
          reason, at: service,
          fix: "Reconnect to the new leader after a failover (`reconnects: true`).")
    }
    let stopping = failures.stopped(for: node, by: loss)
    let name =
      loss.component.map { "\(loss.kind == .node ? "a node" : "the zone") of \(code($0))" }
      ?? "\(loss.kind.rawValue) \(code(loss.name))"
    if let store = stopping.first as? StoreNode, loss.component == nil,
      !StoreShape(store).hasDetectors(without: [Place(loss.name)])
    {
      return .notMet(
        "the loss of \(name) also takes the detector that would fail \(store.label) over",
        at: store.watchedBy.first,
        fix: "Run the detector of \(store.label) in three \(loss.kind.rawValue)s.")
    }
    let names = stopping.isEmpty ? node.label : stopping.labels
    var conclusion = Conclusion.notMet(
      loss.component.map {
        "\(code($0)) goes down if it loses \(loss.kind == .node ? "a node" : "its zone")"
      } ?? "the loss of \(name) stops \(names)",
      fix:
        "Run \(names) so that a failover can replace any one \(loss.kind.rawValue), or relax the requirement."
    )
    conclusion.causes = (stopping + stopping.flatMap(\.neededBy)).map(\.name)
    return conclusion
  }

  /// Checks for single points of failure in a component's deployment and failover settings.
  private func redundancy(of part: ComponentNode, surviving level: SystemModel.Loss) -> Conclusion {
    let isReplaced = (part as? ServiceNode)?.isReplaced == true
    if let limit = deploymentLimit(of: part), limit.spares < 1, !isReplaced || part.isOnOneMachine {
      return .notMet(limit.reason, at: part, fix: limit.fix)
    }
    guard let failover = (part as? ServiceNode)?.value.failover?.value,
      failover.mode?.value == .never
        || level == .region && failover.crossesRegions == false
    else { return .satisfied }
    return .notMet(
      "no failover replaces the active instance of \(part.label) after the loss of its \(level.rawValue)",
      at: part,
      fix: "Make \(part.label) fail over to another \(level.rawValue).")
  }

  private func capacity(
    of part: ComponentNode, surviving level: SystemModel.Loss, _ outcomes: [Outcome]
  ) -> Conclusion {
    guard let capacity = part.run.capacity?.value,
      capacity.survivesLossOf != nil || capacity.headroom != nil
    else { return .satisfied }
    let covered = capacity.survivesLossOf.flatMap { SystemModel.Loss(rawValue: $0.value.rawValue) }?
      .failureKinds.count
    guard covered.map({ $0 < level.failureKinds.count }) ?? (part is ServiceNode),
      part is StoreNode || outcomes.contains(where: \.outcome.isShort)
    else { return .satisfied }
    return .notMet(
      "by its stated `capacity`, \(part.label) cannot carry its peak load after the loss of a \(level.rawValue)",
      at: part,
      fix:
        "Add capacity to \(part.label), and then set `capacity.survives_loss_of: \(level.rawValue)`."
    )
  }

  /// A lock that only saves work can be skipped while its store is down, but not while it is held.
  func abandonedLock(of node: OperationNode) -> Conclusion {
    guard let lock = node.plan.needsLock ? node.plan.lock.value : node.plan.lock.stated?.value,
      lock.value.expires?.value == false
    else { return .satisfied }
    return .notMet(
      "\(lock.label) stays locked if its holder fails", at: lock,
      fix: "Give \(lock.label) a `lease`.")
  }

  // MARK: Recovery time

  func recoveryTime(of node: OperationNode, within limit: Double, after level: SystemModel.Loss?)
    -> Conclusion?
  {
    let parts = components(of: node).filter { ($0 as? ServiceNode)?.isExternal != true }
    guard level != .powerLoss else {
      return worst(
        parts.map { part in
          guard let waits = start(of: part) else {
            return .cutShort(Self.startLimit, "components in `recovers_with`", of: part)
          }
          return worst([
            downtime(waits, "\(part.label) starts in", within: limit),
            waits.last?.owner == part.name ? nil : .omitted("capacity.cold_start", of: part),
          ])
        })
    }
    let outcomes = outcomes(of: node, upTo: level)
    let stopped = outcomes.filter { $0.outcome.state == .refuses }.flatMap {
      loss, outcome -> [Conclusion?] in
      if outcome.needsRestart, limit >= Self.fastestOperator {
        return [byOperator("restarts its service", nil, within: limit)]
      }
      guard !outcome.needsRestart, let moved = failures.movedByOperator(for: node, from: loss)
      else {
        return [stop(of: node, by: (loss, outcome))]
      }
      return moved.map { manualRecovery(of: $0, from: loss, within: limit) }
    }
    let pause = outcomes.max { $0.outcome.pauseSeconds < $1.outcome.pauseSeconds }.flatMap {
      failover($0, of: node, within: limit)
    }
    let blocking = coordinators.filter { $0.blockedWriters.contains(identical: node) }.compactMap(
      \.service
    ).map { service in
      var conclusion = takeover(by: service, within: limit, level)
      conclusion?.reason += ", and its prepared transactions keep their locks until then"
      return conclusion
    }
    let undocumented = parts.first {
      limit < Self.slowestManagedFailover && ($0 as? StoreNode)?.hasUndocumentedFailover == true
    }
    return worst(
      [.met("other nodes of \(parts.labels) serve immediately")],
      path(of: node).flatMap(\.claims).map {
        // The successor also needs time to start, so the wait must be shorter than the limit.
        downtime([$0], "the successor of a failed worker waits for up to", within: limit.nextDown)
      },
      parts.compactMap { $0 as? ServiceNode }.map { takeover(by: $0, within: limit, level) },
      stopped, blocking,
      [
        pause, uncertainty(of: node, in: outcomes),
        undocumented.map { .omitted("failover.timeout", of: $0) },
      ],
      path(of: node).map(abandonedLock))
  }

  /// The waits in a component's cold start, including its slowest chain of startup dependencies.
  ///
  /// - Returns: `nil` if the start involves more than `startLimit` components.
  private func start(of part: ComponentNode) -> [Wait]? {
    guard reach(from: part, limit: Self.startLimit + 1, \.recoversWith).count <= Self.startLimit
    else { return nil }
    var known: [ObjectIdentifier: [Wait]] = [:]
    func waits(for part: ComponentNode) -> [Wait] {
      let id = ObjectIdentifier(part)
      if let found = known[id] { return found }
      // Cache an empty result first, so that a dependency cycle cannot recurse forever.
      known[id] = []
      let earlier = part.recoversWith.map(waits).max { $0.seconds < $1.seconds } ?? []
      let own = Wait(part.run.capacity?.value.coldStart, "capacity.cold_start", of: part)
      let all = earlier + [own].compactMap(\.self)
      known[id] = all
      return all
    }
    return waits(for: part)
  }

  private func failover(_ failure: Outcome, of node: OperationNode, within limit: Double)
    -> Conclusion?
  {
    let seconds = failure.outcome.pauseSeconds
    guard seconds > 0 else { return nil }
    let part = components(of: node).first { $0.name == failure.loss.component }
    let reason =
      "\(part?.label ?? "without \(code(failure.loss.name)), it") fails over in about \(durationText(rounded(seconds)))"
    if let store = components(of: node).lazy.compactMap({ $0 as? StoreNode }).first(
      where: \.hasUndocumentedFailover), part == nil || part === store, seconds > limit,
      seconds <= 10 * limit
    {
      return .notShown(
        "the provider decides the failover time of \(store.label), for which \(durationText(rounded(seconds))) is only an estimate; measure it, and state it as `failover.timeout`",
        at: store
      ).with(ratio: seconds / max(limit, 0.001), basis: .estimate)
    }
    let fix =
      (part as? StoreNode)?.isService == true
      ? "Use a service with a faster failover, or relax `recovery_time`."
      : "Shorten the failover\(part.map { " of \($0.label)" } ?? ""), or relax `recovery_time`."
    var conclusion = seconds <= limit ? Conclusion.met(reason) : .notMet(reason, at: part, fix: fix)
    conclusion.causes += part?.watchedBy.map(\.name) ?? []
    let isCertain = part is StoreNode && part?.failoverTimeout?.inSeconds ?? 0 > limit
    return conclusion.with(
      ratio: seconds / max(limit, 0.001), attained: durationText(rounded(seconds)),
      basis: isCertain ? .mechanism : .estimate)
  }

  private func takeover(by service: ServiceNode, within limit: Double, _ level: SystemModel.Loss?)
    -> Conclusion?
  {
    let failover = service.value.failover?.value
    if failover?.mode?.value == .manual
      || level == .region && failover?.regionMode?.value == .manual
    {
      return byOperator(
        "fails \(service.label) over", service, within: limit, acrossRegions: level == .region)
    }
    let waits =
      service.takeover.isEmpty
      ? [service.detection, service.coldStart].compactMap(\.self) : service.takeover
    return waits.isEmpty
      ? nil
      : downtime(waits, "a failed instance of \(service.label) is replaced after", within: limit)
  }

  private func manualRecovery(of part: ComponentNode, from loss: FailureCase, within limit: Double)
    -> Conclusion?
  {
    guard let store = part as? StoreNode else {
      guard let service = part as? ServiceNode, loss.kind == .node, service.isReplaced else {
        let standIn = loss.kind == .region ? failures.standIn(for: part, outside: loss.name) : nil
        let isTimed = (standIn?.regionFailoverTimeout ?? standIn?.failoverTimeout) != nil
        return byOperator(
          "replaces \(part.label)", isTimed ? standIn : part, within: limit,
          acrossRegions: loss.kind == .region)
      }
      return service.takeover.isEmpty && service.coldStart == nil
        ? .omitted("capacity.cold_start", of: part) : nil
    }
    if store.hasStandby(outside: loss) {
      return byOperator(
        "promotes a replica of \(store.label)", store, within: limit,
        acrossRegions: loss.kind == .region)
    }
    guard store.value.backups?.value.areTaken?.value != false else {
      return .notMet(
        "\(store.label) has neither a standby nor backups", at: store,
        fix: "Add a replica of \(store.label).")
    }
    let restore = Wait(store.value.backups?.value.restoreTakes, "backups.restore_takes", of: store)
    return
      (restore.map { downtime([$0], "\(store.label) is restored in", within: limit) }
      ?? .notShown(
        "a lost \(store.label) must be restored in that time; rehearse it, and set `backups.restore_takes`",
        at: store))
      .with(caveat: .needsOperator)
  }

  private func byOperator(
    _ action: String, _ part: ComponentNode?, within limit: Double, acrossRegions: Bool = false
  ) -> Conclusion {
    let stated =
      ((acrossRegions ? part?.regionFailoverTimeout : nil) ?? part?.failoverTimeout)?.inSeconds ?? 0
    guard limit >= max(Self.fastestOperator, stated) else {
      return .notMet(
        "the outage lasts until an operator \(action)", at: part,
        fix: "Make that recovery automatic, or relax `recovery_time`.")
    }
    guard stated > 0 else {
      return .assuming(
        "an operator \(action) within \(durationText(limit))", usual: assumed[.manualFailover],
        breakEven: limit,
        remedy:
          "rehearse the recovery, and set `failover.\(acrossRegions ? "region_timeout" : "timeout")` to how long it took",
        at: part
      ).with(caveat: .needsOperator)
    }
    let time = max(stated, Self.fastestOperator)
    return .met("an operator \(action), in an estimated \(durationText(time))").with(
      ratio: time / limit, basis: .estimate, caveat: .needsOperator)
  }

  private func downtime(_ waits: [Wait], _ clause: String, within limit: Double) -> Conclusion {
    let longest =
      waits.max { $0.time.value < $1.time.value }.map { code("\($0.owner).\($0.key)") } ?? ""
    var conclusion =
      waits.seconds <= limit
      ? Conclusion.met("\(clause) \(waits.text)")
      : .notMet(
        "\(clause) \(waits.text)", fix: "Reduce the time in \(longest), or relax `recovery_time`.")
    conclusion.causes = waits.map(\.owner)
    return conclusion.with(ratio: waits.seconds / max(limit, 0.001))
  }
}

extension ServiceNode {
  /// Whether the platform automatically replaces a failed instance of this service.
  fileprivate var isReplaced: Bool {
    value.failover?.value.mode?.value == .automatic || run.deployment?.value.restarts?.value == true
      || run.healthCheck?.value.onFailure?.value == .restart
      || value.instanceRange?.isAutoscaled == true
  }
}
