import Budgets
import Knowledge
import Quantities
import SystemGraph
import SystemModel
import TextFormatting

/// Checks the `latency`, `availability` and `deadline` requirements against the estimates.
extension RequirementCheck {
  /// The factor by which an estimate of downtime can be wrong, because failure rates are assumed.
  private static let downtimeError = 4.0
  /// The cap on the quantile that is checked, because a latency estimate has no finite maximum.
  private static let highestQuantile = 0.9999

  /// The capacity limits that the path exceeds at peak load. Estimates ignore queueing, so they are
  /// valid only if there are none.
  func overloads(of node: OperationNode) -> [Conclusion?] {
    guard !facts.budgets.budgets.isEmpty else { return [] }
    let items: [Node] = path(of: node).flatMap(\.writes)
    return (components(of: node) + items + [node]).flatMap(budgets).filter {
      $0.scenario == .peak && $0.status == .over && $0.kind.growsWithLoad
    }.map { Conclusion(exceeding: $0).with(caveat: .overloaded) }
  }

  /// The called services that the spec does not describe by their operations.
  private func opaqueCallees(of node: OperationNode) -> [ServiceNode] {
    unique(path(of: node).flatMap(\.requiredCalls).map(\.service).filter(\.isExternal))
  }

  func latency(of node: OperationNode) -> Conclusion? {
    guard let targets = node.plan.requirements.latency?.value.entries, let last = targets.last
    else { return nil }
    let limit = last.duration.value.inSeconds
    let waits = budgets(of: node).filter {
      [.burstWait, .fanOutLatency].contains($0.kind) && $0.status == .over
    }
    let starts = components(of: node).compactMap { $0 as? ServiceNode }.filter {
      $0.minimumInstances == 0
    }.compactMap(\.coldStart)
    let cold =
      starts.seconds > limit
      ? Conclusion.notShown(
        "a request that starts an instance waits for \(starts.text); keep one running with `instances.min`"
      ) : nil
    return worst(
      targets.map {
        latency(
          of: node, $0.key, quantile: min($0.percent.fraction, Self.highestQuantile),
          within: $0.duration.value.inSeconds)
      },
      waits.map(Conclusion.init(exceeding:)), overloads(of: node),
      [
        cold, missingStore(of: node), busyRow(of: node), unknownSkew(of: node),
        slowTransfer(by: node, within: limit),
        node.value.pushes == nil
          ? nil : .notExamined(.notModeled, "the delivery to other clients is not estimated"),
      ],
      path(of: node).flatMap(\.requiredCalls).map { workerWait(for: $0, within: limit) },
      path(of: node).map { lockWait(of: $0, within: limit, share: 1 - last.percent.fraction) })
  }

  /// `.notMet` if the round trips exceed a target wherever the clients are, and otherwise `nil`.
  private func unavoidableDelay(of node: OperationNode, above limit: Double) -> Conclusion? {
    let floor = LatencyFloor(graph: graph)
    let regions = graph.description.topology?.value.regions.names ?? []
    guard regions.count <= Survival.regionLimit,
      let least = regions.map({ floor.floor(of: node, from: $0)?.inSeconds ?? 0 }).min(),
      least > limit
    else { return nil }
    return .notMet(
      "wherever its clients are, it waits at least \(durationText(least)) for another region",
      at: node,
      fix: "Wait only for the replicas in one region, or relax `latency`."
    ).with(ratio: least / limit)
  }

  private func latency(
    of node: OperationNode, _ name: String, quantile: Double, within limit: Double
  ) -> Conclusion {
    let numbers = numbers(of: node)
    guard let estimate = numbers.numbers.worst else {
      return missingLocation(of: node) ?? unavoidableDelay(of: node, above: limit)
        ?? .omitted("from", of: node)
    }
    let seconds = estimate.milliseconds(atQuantile: quantile) / 1000
    // Round up a latency just above the limit, so that the two are not printed as the same value.
    let isNarrow = seconds > limit && durationText(seconds) == durationText(limit)
    let time = durationText(isNarrow ? rounded(seconds, .up) : seconds)
    let (attained, estimated) = ("\(name) \(time)", "the estimated \(name) is \(time)")
    let isTimed = node.value.duration != nil || node.fallbackAfterMilliseconds != nil
    let untimed =
      isTimed
      ? []
      : opaqueCallees(of: node).filter { service in
        service.value.latency == nil
          && !node.plan.steps.contains {
            $0.listed?.runTime != nil && $0.calls.contains { $0.service === service }
          }
      }
    let ratio = seconds / max(limit, 1e-9)
    if estimate.share(withinMilliseconds: limit * 1000) < quantile {
      let reason = "\(estimated), which is above \(Unit.seconds.text(limit))"
      if estimate.assumesDistance {
        // The median at a fifth of the distance is at least a fifth of the median.
        if untimed.isEmpty, estimate.milliseconds(atQuantile: 0.5) / 5000 > limit {
          return .notMet(
            "\(reason), even at a fifth of the round trip of \(durationText(assumed[.crossRegion])) that is assumed between regions",
            fix: nil
          ).with(ratio: ratio, attained: attained, basis: .estimate)
        }
        return .notShown(
          "it depends on a round trip that `topology.links` omits. With the assumed one, \(reason)"
        )
        .with(ratio: ratio, attained: attained, basis: .estimate, caveat: .assumedShortfall)
      }
      if let service = untimed.first, estimate.floorMilliseconds ?? 0 <= limit * 1000,
        seconds - Double(untimed.count) * assumed[.externalTail] <= limit
      {
        return .omitted("latency", of: service)
      }
      // If the median meets the limit, mark the failure as approximate: the tail's shape is
      // assumed.
      let isRough = estimate.milliseconds(atQuantile: 0.5) <= limit * 1000
      return .notMet(reason, fix: nil).with(
        ratio: ratio, attained: attained, basis: .estimate, caveat: isRough ? .rough : nil)
    }
    let spare = Unit.seconds.text(rounded(limit - seconds, .down))
    if numbers.isLatencyBound {
      let queries = path(of: node).flatMap(\.plan.reads).filter(\.isBulky)
      guard missingLocation(of: node) == nil, node.value.every == nil, !queries.isEmpty,
        queries.allSatisfy(\.isOnePage)
      else { return missingLocation(of: node) ?? .omitted("duration", of: node) }
      return .assuming(
        "the query of \(queries.map(\.item).labels) takes less than \(spare)",
        usual: graph.defaults.queryTime,
        breakEven: limit - seconds, remedy: "set the `duration` of \(node.label)")
    }
    guard untimed.isEmpty else {
      let usual = assumed[.externalTail]
      let most = rounded(min(limit, limit - seconds + usual), .down)
      return .assuming(
        "\(untimed.labels) responds within \(Unit.seconds.text(most))", usual: usual,
        breakEven: most, remedy: "state the `latency` of \(untimed.labels)")
    }
    let condition = homeCondition(of: node, spare: limit - seconds)
    return (condition.map(Conclusion.metIf) ?? .met(estimated)).with(
      ratio: ratio, attained: attained, basis: .estimate)
  }

  /// Returns `.notShown` if a hot row could be overloaded at a plausible lock hold time. A batched
  /// operation is not checked, because its batches take the row lock in turn.
  private func busyRow(of node: OperationNode) -> Conclusion {
    guard !facts.budgets.budgets.isEmpty, node.value.batch == nil else { return .satisfied }
    let row = path(of: node).flatMap(\.writes).flatMap(budgets).first {
      $0.bound == .rowLock && $0.scenario == .peak && $0.status == .question
    }
    return row.map {
      .notShown(
        "requests may queue for the busiest row of \($0.subject.label); set the `duration` of \(node.label)",
        at: $0.subject)
    } ?? .satisfied
  }

  /// The condition that no key is too busy, if the spec does not say how the updates are spread.
  private func unknownSkew(of node: OperationNode) -> Conclusion {
    let budget = path(of: node).flatMap(\.writes).lazy.compactMap { [facts] in
      facts.budgets.unknownShares[$0.name]
    }.first
    return budget.map {
      .metIf(
        "no row of \($0.subject.label) gets more than \(Unit.perSecond.text(rounded($0.limit.low, .down))) of the updates"
      )
    } ?? .satisfied
  }

  /// Checks that large items cross slow links within `limit`. The estimate ignores transfer time.
  private func slowTransfer(by node: OperationNode, within limit: Double) -> Conclusion {
    let links = graph.description.topology?.value.links.values ?? []
    return worst(
      links.map { link in
        guard let bandwidth = link.bandwidth.map({ Double($0.value.perSecond.bytes) }),
          bandwidth > 0
        else { return .satisfied }
        let moved = path(of: node).flatMap { $0.plan.reads + $0.plan.writes }.filter {
          $0.fields.isEmpty && node.crosses(link, toReach: $0.stores.flatMap(\.places))
        }
        let bytes = moved.reduce(0.0) {
          $0 + Double($1.item.value.itemSize?.value.bytes ?? 0) * Double($1.rows.value ?? 1)
        }
        guard bytes / bandwidth > limit else { return .satisfied }
        return .notMet(
          "\(Unit.bytes.text(bytes)) of \(moved.map(\.item).labels) take \(durationText(bytes / bandwidth)) over the link between \(codes(link.regions) ?? "")",
          fix: "Keep a replica near the clients, send less, or raise the `bandwidth`.")
      }) ?? .satisfied
  }

  /// The estimate's assumption that each row is written from its home region, or `nil` if the
  /// result does not depend on that assumption.
  private func homeCondition(of node: OperationNode, spare: Double) -> String? {
    let homed = node.writes.filter { $0.value.home != nil }
    guard !homed.isEmpty else { return nil }
    let regions = node.clientRegions.map { Place(region: $0) }
    let trips = regions.flatMap { from in regions.compactMap { graph.distances.roundTrip(from, $0) }
    }
    guard let farthest = trips.max()?.inSeconds, farthest > spare else { return nil }
    return
      "each row of \(homed.labels) is written from its home region; from another, add up to \(durationText(farthest))"
  }

  /// If parallel calls outnumber the callee's workers, checks that the calls still finish within
  /// `limit` seconds.
  private func workerWait(for call: OperationPlan.Call, within limit: Double) -> Conclusion {
    let service = call.service.value
    guard let calls = call.fanOut.value, let each = service.concurrency?.value,
      let instances = service.instanceRange?.max,
      let time =
        (service.latency?.value ?? call.handlers.callee?.value.duration?.value.percentiles)?.entries
        .first?.duration.value.inSeconds
    else { return .satisfied }
    let workers = Double(each) * Double(instances) * Double(service.processes?.value ?? 1)
    let total = (Double(calls) / workers).rounded(.up) * time
    guard total > max(limit, time) else { return .satisfied }
    return .notMet(
      "its \(calls) calls take \(durationText(total)) on the \(NumberText.decimal(workers)) workers of \(call.service.label)",
      at: call.service,
      fix: "Add workers to \(call.service.label), or make fewer calls.")
  }

  /// Checks that waiting for a lock, held by others during slow work, does not break the latency
  /// SLO.
  private func lockWait(of node: OperationNode, within limit: Double, share: Double) -> Conclusion {
    guard let store = node.acquiredLockStore, let lock = node.plan.lock.value else {
      return .satisfied
    }
    for hold in holds[lock.name, default: []] {
      let (holder, time) = (hold.holder, hold.seconds)
      let rate = store.isLocal ? hold.rate / hold.instances : hold.rate
      guard rate * time >= 1 || rate * (time - limit) > share else { continue }
      let reason =
        "\(holder.label) holds \(lock.label) for \(durationText(time)) at \(Unit.perSecond.text(rate))"
      // A lock in a shared store may be per row, which the spec does not say, so this is unproven.
      guard store.isLocal else {
        return .notShown(
          "\(reason), which fits only with a lock for each row; give its items a `key`", at: lock)
      }
      return .notMet(
        "\(reason), so requests queue for it", at: lock,
        fix:
          "Release \(lock.label) before the slow work of \(holder.label), or lock each row separately."
      )
    }
    return .satisfied
  }

  func availability(of node: OperationNode) -> Conclusion? {
    guard let target = node.plan.requirements.availability?.value.fraction else { return nil }
    return worst(
      [
        estimatedAvailability(of: node, target), missingStore(of: node),
        unknownRedundancy(of: node),
      ], overloads(of: node),
      path(of: node).map(starvation),
      path(of: node).flatMap { failedCalls(by: $0, for: node, target) })
  }

  /// Returns `.notShown` if another operation's dependency can hang and exhaust the shared worker
  /// pool. The estimate does not model this.
  private func starvation(of node: OperationNode) -> Conclusion {
    guard let service = node.service,
      let limits = facts.faultMatrix.workerLimits[ObjectIdentifier(service)]
    else { return .satisfied }
    return limits.values.map(\.dependency).filter { other in
      !node.dependencies.contains { $0.node === other }
    }.min { $0.name < $1.name }.map {
      .notShown(
        "it is down while \($0.label) hangs, because other operations then hold all workers of \(service.label)",
        at: $0)
    } ?? .satisfied
  }

  /// Checks for calls that fail while every component is up, such as by timing out. The
  /// availability estimate ignores them.
  private func failedCalls(by caller: OperationNode, for node: OperationNode, _ target: Double)
    -> [Conclusion?]
  {
    guard !caller.calls.isEmpty else { return [] }
    // `retries` without `attempts` guarantees only one retry.
    let attempts = Double(
      [caller, node].map { $0.value.retries.map { $0.value.attempts?.value.count ?? 2 } ?? 1 }
        .max() ?? 1)
    let runs =
      flow.edges(outOf: .operation(node)).first { $0.to.operation === caller }?.multiplicity ?? 1
    let timeout =
      [
        caller.value.callTimeout?.value.duration, caller.value.timeout?.value,
        node.value.timeout?.value,
      ].compactMap(\.self).min() ?? .endless
    let spared = caller.dispensableComponents
    return caller.plan.calls.filter {
      !spared.contains(identical: $0.service) && $0.hitRatio == nil && $0.cache == nil
    }.map { call in
      let service = call.service
      if let slow = service.value.latency?.value.entries.first(where: {
        $0.duration.value > timeout
      }),
        Elementary.pow(1 - slow.percent.fraction, attempts) > 1 - target + 1e-12
      {
        return .notMet(
          "the \(slow.key) of \(service.label) is above the timeout of \(durationText(timeout.inSeconds))",
          at: caller,
          fix: "Raise the timeout or `retries.attempts`, or add a `fallback`.")
      }
      let count =
        Double(runs)
        * Double(call.fanOut.value ?? call.handlers.identified.map(call.count).max() ?? 1)
      guard count > 1, attempts == 1, let each = service.value.availability?.value.fraction,
        Elementary.pow(each, count) < target
      else { return nil }
      return .notShown(
        "it holds only if its \(NumberText.decimal(count)) calls to \(service.label) fail together, and not independently; add `retries`",
        at: caller)
    }
  }

  private func estimatedAvailability(of node: OperationNode, _ target: Double) -> Conclusion {
    let numbers = numbers(of: node)
    let services = components(of: node).compactMap { $0 as? ServiceNode }
    let rated = services.filter { $0.value.availability != nil }
    let ceiling =
      numbers.availability?.statedCeiling
      ?? rated.reduce(1) { $0 * ($1.value.availability?.value.fraction ?? 1) }
    let estimate = numbers.availability?.availability ?? ceiling
    let ratio = (1 - estimate) / max(1 - target, 1e-12)
    // An estimate just below the target must not be rounded up to the target.
    let isNarrow = estimate < target && NumberText.percent(estimate) == NumberText.percent(target)
    let attained = NumberText.percent(isNarrow ? max(0, 1 - rounded(1 - estimate, .up)) : estimate)
    if ceiling < target - 1e-12 {
      let names = codes(numbers.factors.filter(\.isStated).map(\.name)) ?? rated.labels
      return .notMet(
        "the stated availability of \(names) allows at most \(NumberText.percent(ceiling))",
        fix: "Make \(names) more available, stop depending on it, or relax `availability`."
      ).with(ratio: ratio, attained: attained)
    }
    guard numbers.availability != nil else {
      return missingLocation(of: node) ?? uncertainty(of: node, in: [])
        ?? .notShown(
          numbers.isAvailabilityLeftOut
            ? "too many of its components share failure domains for an estimate"
            : "the spec omits the `replicas` of a store")
    }
    let unrated = services.filter { $0.isExternal && $0.value.availability == nil }
    let usual = 1 - unrated.reduce(1) { product, _ in product * assumed[.externalAvailability] }
    let own = estimate / (1 - usual)
    if AvailabilityEstimate.isClearShortfall(own, of: target) {
      return .notMet(
        "the estimate is \(attained), which is below \(NumberText.percent(target))", fix: nil
      )
      .with(
        ratio: ratio, attained: attained, basis: .estimate,
        caveat: ratio <= Self.downtimeError ? .rough : nil)
    }
    guard own >= target else {
      let assumption =
        unrated.isEmpty
        ? "" : "; an assumed availability of \(unrated.labels) lowers it to \(attained)"
      let shown = unrated.isEmpty ? attained : "\(NumberText.percent(own)) for its own parts"
      return .notShown(
        "the estimate of \(shown) is too close to the target to decide\(assumption); state the measured `availability` of each part"
      )
      .with(
        basis: .estimate)
    }
    if numbers.needsRestart {
      return .notShown("the time to restart a service that does not reconnect is unknown")
    }
    if numbers.isAvailabilityBound {
      return missingLocation(of: node) ?? .omitted("invokes", of: node)
    }
    guard unrated.isEmpty else {
      return .assuming(
        "calls to \(unrated.labels) succeed \(NumberText.percent(target / own)) of the time",
        usual: usual,
        breakEven: 1 - target / own,
        remedy: "state the `availability` of \(unrated.labels)"
      ).with(
        caveat: AvailabilityEstimate.isClearShortfall(estimate, of: target)
          ? .assumedShortfall : nil)
    }
    return .met("the estimate is \(attained)").with(
      ratio: ratio, attained: attained, basis: .estimate)
  }

  func deadline(of node: OperationNode) -> Conclusion? {
    guard let limit = node.plan.requirements.deadline?.value.inSeconds else { return nil }
    guard !node.isQueued || flow.routes(to: node, over: \.passesWork) != nil else {
      return .cutShort(DataFlow.edgeLimit, "paths", of: node)
    }
    let own = budgets(of: node).filter {
      [.deadline, .burstWait].contains($0.kind) && $0.scenario != .retries
    }
    let over = own.filter { $0.status == .over && $0.demand.low > limit }.map(
      Conclusion.init(exceeding:))
    if let late = worst(over) { return late }
    if let link = budgets(of: node).first(where: { $0.kind == .bandwidth && $0.status == .over }) {
      return Conclusion(exceeding: link).with(caveat: .overloaded)
    }
    if let callee = node.awaitedOperations.first(where: {
      $0 !== node && $0.value.batch?.value.wait?.value.inSeconds ?? 0 > limit
    }) {
      return .notMet(
        "\(callee.label) can wait longer than the deadline for its batch to fill", at: callee,
        fix: "Set the `batch.wait` of \(callee.label) well below \(durationText(limit)).")
    }
    let budget = own.first { $0.kind == .deadline && $0.scenario == .peak }
    let known = budget?.demand.low ?? 0
    if let row = node.writes.flatMap(budgets).first(where: {
      $0.kind == .hotKey && $0.scenario == .peak && $0.status == .over
    }) {
      return Conclusion(exceeding: row).with(caveat: .overloaded)
    }
    // An upstream consumer that never catches up adds an unbounded delay.
    let relays = flow.upstream(from: .operation(node)) {
      $0.passesWork && $0.from.operation?.states(.deadline) != true
    }
    if let relay = relays.operations.flatMap(budgets).first(where: {
      $0.kind == .consumerThroughput && $0.scenario == .peak && $0.status == .over
    }) {
      return Conclusion(exceeding: relay).with(caveat: .overloaded)
    }
    // A month's downtime of a callee can come in one piece.
    let unreliable = opaqueCallees(of: node).filter {
      (1 - ($0.value.availability?.value.fraction ?? 1)) * 30 * 86400 > limit
    }
    let outage =
      unreliable.isEmpty
      ? nil
      : "no outage of \(unreliable.labels) lasts longer than \(Unit.seconds.text(rounded(max(0, limit - known), .down)))"
    if let budget, budget.demand.high > limit {
      // The builders of a new system choose the number of its workers.
      if graph.description.isNew, known < limit,
        budget.demand.guesses.contains(where: { $0.path.hasSuffix(".concurrency") })
      {
        return .metIf(
          "enough workers run to keep up with the peak" + (outage.map { ", and \($0)" } ?? ""))
      }
      return .notShown(
        "it depends on missing or incomplete values for \(codes(unique(budget.demand.guesses.map(\.path))) ?? "the capacity of its workers")"
      )
    }
    // Require a `duration` if a run handles an unknown number of items.
    let isTimed =
      node.duration != nil || budget?.demand.missing.contains { $0.hasSuffix(".duration") } == false
    let isOneItem =
      node.value.every == nil || node.value.polls != nil || node.stores.isEmpty
      || !node.value.invokes.isEmpty
    guard node.duration != nil || (node.value.burst == nil ? isOneItem : isTimed) else {
      return .omitted("duration", of: node)
    }
    let isSized =
      budget?.demand.missing.isEmpty == true
      && (node.value.polls == nil || node.value.burst != nil || node.value.rate != nil)
    guard isTimed, isSized || node.consumes.isEmpty && node.value.polls == nil else {
      let untimed = isTimed ? 0 : opaqueCallees(of: node).count { $0.value.latency == nil }
      return .assuming(
        "the \(isTimed ? "queueing" : "queueing and processing") time of \(node.label) stays under \(Unit.seconds.text(limit - known))",
        usual: graph.defaults.messageTime + Double(untimed) * assumed[.externalTail],
        breakEven: limit - known,
        remedy: "set its `duration` and `rate`")
    }
    if let outage { return .metIf(outage).with(ratio: known / limit, basis: .estimate) }
    return .met("queueing and processing take an estimated \(Unit.seconds.text(known))").with(
      ratio: known / limit, basis: .estimate)
  }
}

/// How long and how often an operation holds a lock.
struct LockHold: Sendable {
  let lock: String
  let holder: OperationNode
  let seconds: Double
  let rate: Double
  let instances: Double

  /// Returns `nil` if the operation has no lock, locks per row, or has no known rate or duration.
  init?(_ holder: OperationNode, _ facts: FactBase) {
    guard let lock = holder.plan.lock.stated?.value else { return nil }
    let isPerRow = lock.store?.isLocal != true && holder.writes.contains { $0.value.key != nil }
    let calls = holder.calls.compactMap {
      $0.value.latency?.value.entries.first?.duration.value.inSeconds
    }
    (self.lock, self.holder) = (lock.name, holder)
    seconds =
      holder.value.duration?.value.percentiles.entries.first?.duration.value.inSeconds
      ?? calls.reduce(0, +)
    rate = facts.budgets.rates[holder.name]?.runs ?? 0
    instances = Double(holder.service?.value.instances?.value ?? 1)
    guard !isPerRow, rate * seconds > 0 else { return nil }
  }
}

extension OperationPlan.ItemAccess {
  /// Whether the read fetches one page of rows by index, so that the default query time applies.
  fileprivate var isOnePage: Bool {
    query.value?.isSearch == true
      ? rows.value ?? 1 <= 100
      : query.value == .list && !queryFields.isEmpty && rows.value ?? 1 <= 1000
  }
}
