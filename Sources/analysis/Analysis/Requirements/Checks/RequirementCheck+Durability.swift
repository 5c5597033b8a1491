import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Checks the `data_loss` requirement (RPO).
extension RequirementCheck {
  /// The RPO results of an operation, with a separate one for each item that states its own RPO.
  func dataLossResults(of node: OperationNode, _ subject: Subject, isInferred: Bool)
    -> [RequirementResult]
  {
    var results = node.writes.compactMap { item -> RequirementResult? in
      guard let bound = item.value.dataLoss?.value.limit.duration, bound < .endless else {
        return nil
      }
      let caveats = configuration.conclusions(for: .dataLoss, on: [node])
      return dataLoss(of: node, within: bound.inSeconds, item: item).flatMap {
        worst([$0], caveats)
      }
      .map {
        .init(.dataLoss, of: subject, .stated(["data", item.name, "data_loss"]), $0)
      }
    }
    var (stated, origin) = (node.plan.requirements.dataLoss, origin(of: .dataLoss, for: node))
    if node.writes.contains(where: {
      $0.value.dataLoss != nil && $0.value.dataLoss?.span == stated?.span
    }) {
      (stated, origin) = (
        graph.description.requirements?.value.dataLoss, .stated(["requirements", "data_loss"])
      )
    }
    let isOpen =
      isInferred && results.isEmpty && node.plan.requirements.tiers(of: .dataLoss).isEmpty
    guard let bound = stated?.value.duration ?? (isOpen ? .zero : nil), bound < .endless,
      !node.isTier(stated?.span),
      let conclusion = completed(dataLoss(of: node, within: bound.inSeconds), .dataLoss, of: node)
    else { return results }
    results.append(
      .init(.dataLoss, of: subject, stated == nil ? .inferred : origin ?? .inferred, conclusion))
    return results
  }

  /// Checks the RPO in each store that an acknowledged request reaches.
  ///
  /// - Parameters:
  ///   - item: The item to check. If `nil`, checks all items without an RPO of their own.
  ///   - tier: The failure, if it is not the one that the operation must survive.
  func dataLoss(
    of node: OperationNode, within bound: Double, item: DataNode? = nil,
    after tier: SystemModel.Loss? = nil
  ) -> Conclusion? {
    let level = tier ?? node.plan.requirements.survive?.value
    let isOwn = node.states(.dataLoss) || node.states(.survive) && level == .powerLoss
    let buffer = budgets(of: node).first { $0.kind == .dataLoss }
    if let buffer, buffer.demand.low > bound { return Conclusion(exceeding: buffer) }
    let slack = bound - (buffer?.demand.low ?? 0)
    func isKept(_ write: OperationPlan.ItemAccess) -> Bool {
      if let item { return write.item === item }
      let isCopy =
        write.isCopy
        || !write.item.value.derivedFrom.isEmpty && write.primary?.isSourceOfTruth == false
      return write.item.value.dataLoss == nil && !isCopy
        && (isOwn || ![.cache, .derived, .searchIndex].contains(write.primary?.role))
    }
    let paths = flow.downstream(from: .operation(node)) { edge in
      switch edge {

      case .call(let caller, let call, _):
        item == nil && caller.requiredCalls.contains { $0.service === call.service }
      // If the sender writes nothing, its message is the only record and must be durable too.
      case .publish(let sender, _):
        item == nil && sender.writes.isEmpty && sender.value.polls == nil
      case .deliver(let consumer, _):
        isOwn && !consumer.overrides(.dataLoss) && !consumer.value.tolerates.values.contains(.loss)
      case .commit, .read, .poll, .copy: false
      }
    }
    let keepsInput =
      !node.value.tolerates.values.contains(.loss)
      && (node.writes.isEmpty || node.plan.writes.contains(where: isKept))
    let commits = ([node] + paths.operations).flatMap { writer in
      writer.plan.writes.filter(isKept).map { FlowEdge.commit(writer, $0) }
    }
    let edges = commits + paths.edges + (keepsInput ? node.inputs : [])
    let kept = edges.flatMap { edge -> [Conclusion?] in
      func keeping(_ stores: [StoreNode], _ user: OperationNode, event: String? = nil)
        -> [Conclusion?]
      {
        // For background work, skip on-device stores. Data that they lose counts against the RPO of
        // the client's request instead.
        stores.filter {
          user.isRequest || !$0.nodes.regions.contains(where: graph.devices.contains)
        }.map {
          event.map($0.isSwept) == true
            ? .met("a sweeper sends again what \($0.label) loses")
            : durability(in: $0, for: user, within: slack, surviving: level)
        }
      }
      switch edge {
      case .commit(let writer, let write):
        if write.item.stores.isEmpty { return [.omitted("store", of: write.item)] }
        if let job = write.item.drainer, bound > 0, buffer != nil || job === writer {
          return keeping(
            job.plan.writes.filter { $0.item !== write.item }.flatMap(\.authoritativeStores), job)
        }
        let isOnDevice = write.stores.contains {
          write.item.isEdgeReplica($0) && $0.allRegions.contains(where: graph.devices.contains)
        }
        let device = Conclusion.notShown(
          "a write to \(write.item.label) is only on its device until it synchronizes, and is lost with that device",
          at: writer)
        return keeping(write.authoritativeStores, writer)
          + (isOnDevice && (writer.isRequest || !writer.consumes.isEmpty) ? [device] : [])
      case .publish(let sender, let sent):
        return sent.store == nil
          ? [.omitted("publishes.\(sent.event).to", of: sender)]
          : keeping(edge.stores, sender, event: sent.event) + [missingLink(after: sent, by: sender)]
      case .deliver(_, let taken) where taken.store?.isRefilledByOutbox == true:
        return [.met("the outbox keeps \(code(taken.event))").with(ratio: -1)]
      case .deliver(let consumer, let taken):
        if taken.store == nil { return [.omitted("consumes.\(taken.event).from", of: consumer)] }
        let senders = flow.edges(into: edge.from).lazy.compactMap(\.from.operation).filter {
          $0.value.settings != nil
        }
        return keeping(edge.stores, senders.first ?? consumer, event: taken.event)
      case .call, .read, .poll, .copy: return []
      }
    }
    guard !kept.isEmpty else { return nil }
    // A crash drops only work in progress, so it violates only an RPO of zero.
    let dropped =
      bound > 0 ? [] : edges.map(\.loss) + ([node] + paths.operations).map(\.abandonment)
    let batches = ([node] + paths.operations).filter(\.isRequest).compactMap(\.deferral)
    let batched: Conclusion? =
      batches.seconds > bound && bound > 0
      ? .notMet(
        "an acknowledged write can stay only in memory for \(batches.text)", at: node,
        fix: "Shorten that wait, or respond after the commit.") : nil
    let brokers = item == nil ? unknownBrokers(of: node, within: slack, surviving: level) : []
    return worst(kept, dropped, edges.map(expiry), brokers, [batched, paths.truncation])
  }

  /// Doubts the events that accompany a write, if the spec does not show that their broker keeps them.
  /// A broker that is known to lose them has a finding.
  private func unknownBrokers(
    of node: OperationNode, within bound: Double, surviving level: SystemModel.Loss?
  ) -> [Conclusion?] {
    guard !node.writes.isEmpty, node.value.polls == nil,
      !node.value.tolerates.values.contains(.loss)
    else { return [] }
    return node.publishes.map { sent in
      guard let broker = sent.store else { return .omitted("publishes.\(sent.event).to", of: node) }
      guard !broker.isSwept(sent.event), !broker.isRefilledByOutbox else { return nil }
      let kept = durability(in: broker, for: node, within: bound, surviving: level)
      return kept.unexamined == nil ? nil : kept
    }
  }

  /// Doubts an event that nothing consumes, if a consumer that nothing feeds may be meant to get it.
  private func missingLink(after sent: OperationPlan.Publication, by sender: OperationNode)
    -> Conclusion?
  {
    guard
      let unfed = unlinkedEvents.value.first(where: {
        $0.sender === sender && $0.sent == sent.event
      })?.unfed
    else { return nil }
    return .notShown(
      "nothing consumes \(code(sent.event)), and nothing publishes \(code(unfed)); if they are one event, give it one name",
      at: sender)
  }

  /// Checks that a store loses at most `bound` seconds of an operation's acknowledged writes.
  ///
  /// - Parameter level: The failure to survive; by default, the loss of a node.
  func durability(
    in store: StoreNode, for user: OperationNode, within bound: Double,
    surviving level: SystemModel.Loss?
  ) -> Conclusion {
    let own = user.effectiveStore(store)
    if own.provided.has(.evicts) || own.provided.has(.dropsWhenFull)
      || store.run.queue?.value.overflow?.value == .drop
    {
      return .notMet(
        "\(store.label) drops data when it is full", at: store,
        fix: "Make \(store.label) reject new writes when it is full.")
    }
    let level = level ?? .node
    let event = own.provided[.losesAcknowledged]
    let failure = level == .powerLoss ? "a power loss" : "the loss of a \(level.rawValue)"
    let loss = worstLoss(in: own, for: user, surviving: level)
    let isEphemeral = store.run.deployment?.value.storage?.value == .ephemeral
    let isAlone =
      store.isLocal || own.copies == 1 && !store.provided.has(.spansZones)
      || own.provided.has(.restartEmpties)
    let isVolatile = isEphemeral || event == "process-crash" && own.provided[.flush] == "none"
    if isVolatile, isAlone || level == .powerLoss {
      return restore(of: store, after: "a restart", within: bound, level, isCertain: true)
    }
    if loss == .everyCopy {
      return restore(of: store, after: failure, within: bound, level, isCertain: false)
    }
    // If the spec omits the replicas, do not trust the product's default replication factor.
    let isUnknown = !store.isPlaced && (own.copies == 1 || event == nil)
    let causes = [
      "process-crash": "a crash", "node-loss": "the loss of a node", "failover": "a failover",
    ]
    var cause = loss.map { _ in failure }
    if level == .powerLoss {
      guard let flush = own.provided[.flush] else { return .omitted("guarantees.flush", of: store) }
      if flush != "each-write" || event == "process-crash" { cause = failure }
    } else if event == "process-crash"
      || !isUnknown && own.scheme.home == nil && !(own.hasLeaderPerRegion && store.isRegional)
        && !(own.provided.has(.spansZones) && own.scheme.isAutomatic == false)
    {
      cause = causes[event ?? ""] ?? cause
    }
    if let cause {
      let isUnflushed = level == .powerLoss || isAlone
      let remedy =
        isUnflushed
        ? "flush each write to \(store.label) before it is acknowledged"
        : "make each commit in \(store.label) wait for a replica \(level == .node ? "on" : "in") another \(level.rawValue)"
      guard bound > 0 else {
        return .notMet(
          "\(cause) can lose the latest writes to \(store.label)", at: store, user,
          fix: English.capitalized(remedy) + ".")
      }
      if !store.isPlaced, !isUnflushed { return .omitted("replicas", of: store) }
      if isUnflushed, own.provided[.flush] == "interval",
        let interval = user.wait(for: .flushInterval, of: store)
      {
        let reason = "\(store.label) flushes every \([interval].text)"
        return [interval].seconds <= bound
          ? .met(reason) : .notMet(reason, at: store, fix: English.capitalized(remedy) + ".")
      }
      if isUnflushed, own.provided[.flush] == "none" {
        return .notShown(
          "nothing bounds the time until \(store.label) has a write on disk; \(remedy)", at: store)
      }
      if level == .region, store.isDeployedPerSite, store.role == .broker {
        return .assuming(
          "no message waits for longer than \(durationText(bound)) in \(store.label), which has no replica in another region",
          usual: assumed[.lagTail], breakEven: bound, remedy: "send each message to two regions"
        ).with(caveat: .unenforcedLag)
      }
      let isOnDevice =
        store.value.per != nil && store.allRegions.contains(where: graph.devices.contains)
      let lag: DataAge.Lag =
        isOnDevice
        ? .init(uploadFrom: store) : isUnflushed ? .init(flushOf: store) : .init(replicasOf: store)
      var conclusion = condition(
        on: [lag], within: bound, outlasting: level == .region, remedy: remedy)
      conclusion.causes = [store.name]
      return conclusion
    }
    if level == .powerLoss {
      return .met("\(store.label) flushes each write before it acknowledges")
    }
    let isHidden =
      store.product?.managed == .only && level != .region
      && (level == .node || store.provided.has(.spansZones))
    guard store.isPlaced || isHidden else { return .omitted("replicas", of: store) }
    guard event != nil else { return .omitted("guarantees.replication", of: store) }
    let kept = "an acknowledged write to \(store.label) outlasts \(failure)"
    return event == "power-loss"
      ? .met("\(kept), but not a power loss on all of its nodes").with(ratio: 0.01)
      : .met(kept)
  }

  private func worstLoss(
    in store: StoreNode, for user: OperationNode, surviving level: SystemModel.Loss
  ) -> FailureOutcome.DataLoss? {
    let (numbers, kinds) = (numbers(of: user), level.failureKinds)
    if level != .powerLoss, store.isOnOneMachine { return .everyCopy }
    return numbers.numbers.survival.single.filter { kinds.contains($0.loss.kind) }.flatMap(
      \.outcome.storeLosses
    )
    .filter { ComponentPlaceholders.filled($0.store, numbers.names) == store.name }.map(\.loses)
    .max()
  }

  /// Checks whether backups meet the RPO after a store has lost every replica.
  ///
  /// - Parameter isCertain: Whether to treat omitted `backups` as absent instead of unknown.
  private func restore(
    of store: StoreNode, after failure: String, within bound: Double, _ level: SystemModel.Loss,
    isCertain: Bool
  ) -> Conclusion {
    let lost =
      isCertain
      ? "\(failure) erases the data in \(store.label)"
      : "\(failure) destroys every replica of \(store.copies ?? .max < store.nodes.holders.count ? "some data in " : "")\(store.label)"
    let place =
      level == .region || level == .zone ? "in another \(level.rawValue)" : "on another node"
    let fix =
      isCertain
      ? "Keep the data in a store with durable, replicated storage."
      : "Add a replica of \(store.label) \(place)."
    if bound > 0, store.value.backups == nil, !isCertain {
      return .notShown("\(lost), and the spec omits its `backups`", at: store)
    }
    guard bound > 0, let backups = store.value.backups?.value, backups.areTaken?.value != false
    else {
      return .notMet(lost, at: store, fix: fix)
    }
    switch store.hasBackups(outside: level) {
    case false?:
      return .notMet(
        "\(lost), including its backups", at: store,
        fix: "Keep a replica or the backups of \(store.label) \(place).")
    case nil: return .omitted("backups.at", of: store)
    case true?: break
    }
    if let every = backups.every?.value.inSeconds,
      every <= bound || backups.pointInTime?.value != true
    {
      let reason =
        "after \(failure), the last backup of \(store.label) is up to \(durationText(every)) old"
      let fix =
        "Back up \(store.label) every \(durationText(bound)), archive its log (`point_in_time: true`), or add a replica \(place)."
      return (every <= bound ? Conclusion.met(reason) : .notMet(reason, at: store, fix: fix)).with(
        ratio: min(every / bound, 1))
    }
    guard backups.pointInTime?.value == true else { return .omitted("backups.every", of: store) }
    if let interval = store.limit(.archiveInterval) {
      let reason =
        "after \(failure), the log archive of \(store.label) is up to \(durationText(interval.worst)) old"
      return interval.worst <= bound
        ? .met(reason)
        : .notMet(reason, at: store, fix: "Reduce \(interval.note), or add a replica \(place).")
    }
    return .assuming(
      "the log archive of \(store.label) lags by less than \(durationText(bound))",
      usual: graph.defaults.archiveInterval,
      breakEven: bound, remedy: "set `backups.every` to its interval, or add a replica"
    ).with(caveat: .unenforcedLag)
  }
}

extension StoreNode {
  /// Whether the store's backups survive a failure that destroys all of its replicas; `nil` if the
  /// spec does not say.
  func hasBackups(outside level: SystemModel.Loss) -> Bool? {
    let sites = value.backups?.value.at.values ?? []
    guard level == .region else {
      return level != .zone || sites.isEmpty
        || sites.contains { !places.contains($0) || $0.zone == nil }
    }
    if data.contains(where: {
      $0.value.resident?.value == true && ($0.value.home != nil || $0.homeRegions.count == 1)
    }) {
      return false
    }
    return sites.isEmpty
      ? nil : allRegions.allSatisfy { region in sites.contains { $0.region != region } }
  }
}

extension ComponentNode {
  var isOnOneMachine: Bool {
    run.deployment.map {
      $0.value.spread?.value == .sameMachine || $0.value.platform?.value == .singleHost
    } == true
  }
}
