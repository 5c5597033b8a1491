import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import Verification
import YAMLDocument

/// Checks the keys that describe a system and also ask something of it, such as `transient`.
///
/// In a new system, each of these keys has a result. In an existing one, a key has a result only if a
/// check applies to it. A serious finding on its hazard refutes it, and a less severe one keeps it
/// from being met.
struct KeyChecks {
  private let analysis: Analysis
  private let checks: ModelChecks
  /// The findings of medium or higher severity by their subject's path, also the suppressed ones.
  private let findings: [String: [Finding]]
  private let budgets: [ObjectIdentifier: [Budget]]

  /// The writes per second from which one key can overload a store, such as by holding a row lock for 2 ms.
  private static let busyKey = 500.0

  private var graph: Graph { analysis.graph }

  init(_ analysis: Analysis) {
    (self.analysis, checks) = (analysis, ModelChecks(analysis.verification))
    findings = Dictionary(
      grouping: (analysis.findings + analysis.suppressed).filter { $0.rule.severity >= .medium },
      by: \.subject.path)
    budgets = Dictionary(grouping: analysis.budgets.budgets) { ObjectIdentifier($0.subject) }
  }

  var results: [KeyResult] {
    let blueprints = graph.description.blueprints
    let all =
      graph.operations.flatMap(results) + graph.data.flatMap(results)
      + graph.services.flatMap(results)
    return all.compactMap(\.self).filter { blueprints.owner(of: $0.path[1], in: $0.path[0]) == nil }
  }

  private func results(of node: OperationNode) -> [KeyResult?] {
    let (value, path) = (node.value, ["operations", node.name])
    func repeats(_ key: String, _ stated: YAMLValue, _ property: Property) -> KeyResult? {
      let outline = analysis.outlines[node.record.path].first(where: \.decidesEffects)
      return result(
        path + [key], stated, outline?.conclusion ?? passed(property, by: node),
        unless: ["non-idempotent-retry", "state-tested-on-one-replica"], on: [node])
    }
    return [
      value.repeatedByUsers?.value == true
        ? repeats("repeated_by_users", "true", .atMostOnce) : nil,
      value.oncePer.flatMap { repeats("once_per", .text($0.value.text), .oncePerEntity) },
      value.follows.isEmpty
        ? nil
        : result(
          path + ["follows"], .texts(value.follows.values),
          unsynchronizedRead(by: node) ?? ownWrites(of: node) ?? session(of: node),
          unless: ["session-guarantee-missed", "stale-read"], on: [node]),
      value.notBefore.isEmpty
        ? nil : result(path + ["not_before"], "true", outline("waits", of: node)),
      value.pushes.flatMap {
        capacity(path + ["pushes"], .text("\($0.value)"), .pushes, of: [node.service ?? node])
      },
    ]
  }

  private func results(of item: DataNode) -> [KeyResult?] {
    let (value, path) = (item.value, ["data", item.name])
    let users: [Node] = [item] + item.writers
    func lifecycle(_ property: Property) -> Conclusion? {
      let outlines = users.flatMap { analysis.outlines[$0.record.path] }
      return outlines.first { $0.isWhole || $0.option.texts.covers.contains(property.rawValue) }?
        .conclusion
        ?? passed(property, by: item)
    }

    return [
      value.writtenIn.isEmpty
        ? nil
        : result(
          path + ["written_in"], .texts(value.writtenIn.values.map(\.description)),
          item.placement(in: graph)),
      value.home.flatMap {
        result(path + ["home"], .text($0.value.rawValue), item.placement(in: graph))
      },
      value.conflict.flatMap {
        // Last write wins promises only convergence, so a lost update does not refute it.
        let hazards =
          $0.value == .lastWriterWins
          ? [] : ["conflict-unresolved", "invariant-not-mergeable", "lww-lost-update"]
        return result(
          path + ["conflict"], .text($0.value.rawValue), convergence(of: item), unless: hazards,
          on: [item])
      },
      value.transient.isEmpty
        ? nil
        : result(
          path + ["transient"], .texts(value.transient.values), lifecycle(.noStuckState),
          unless: ["no-stuck-state", "reconciliation", "missing-error-transition"], on: users),
      value.owner.flatMap {
        result(
          path + ["belongs_to"], .text($0.value.data.value.text), lifecycle(.noOrphan),
          unless: ["no-orphan"], on: users)
      },
      value.expiresAfter.flatMap {
        result(
          path + ["expires_after"], duration($0.value),
          outline("expiration", of: item) ?? expiry(of: item, after: $0.value))
      },
      value.hottestKey.flatMap {
        let share = YAMLValue.text(NumberText.percent($0.value.fraction))
        return capacity(
          path + ["hottest_key"], share, .hotKey, of: users + item.readers + item.stores,
          otherwise: keyLoad(on: item, share: $0.value.fraction))
      },
    ]
  }

  private func results(of service: ServiceNode) -> [KeyResult?] {
    let (value, path) = (service.value, ["services", service.name])
    return [
      value.rateLimit.flatMap { limit in
        let quotas = limit.value.quotas.map {
          $0.value.description
        }
        return capacity(
          path + ["rate_limit"], quotas.count == 1 ? .text(quotas[0]) : .texts(quotas), .rateLimit,
          of: [service] + service.callers)
      },
      value.maxRunTime.flatMap {
        capacity(
          path + ["max_run_time"], duration($0.value), .runTime, of: service.operations,
          otherwise: isNew
            ? service.operations.first { $0.value.duration == nil }.map {
              .omitted("duration", of: $0)
            } : nil)
      },
    ]
  }

  // MARK: Evidence

  private var isNew: Bool { graph.description.isNew }

  private func duration(_ time: Duration) -> YAMLValue { .text(notation(of: time) ?? "forever") }

  private func passed(_ property: Property, by node: Node) -> Conclusion? {
    let conclusion = checks.conclusion(property, of: node)
    // The search has one copy of each item, so it misses what two devices decide apart.
    let written = (node as? OperationNode)?.writes ?? [node as? DataNode].compactMap(\.self)
    if conclusion?.holds != false, [.oncePerEntity, .noOrphan].contains(property),
      let item = written.first(where: \.isWrittenAtEdge)
    {
      return .notShown(
        "each copy of \(item.edgeReplicas.labels) checks only its own rows", at: node)
    }
    return conclusion?.holds == true || isNew ? conclusion : nil
  }

  /// Returns `.notMet` if the operation follows a write to a store other than the one that it reads,
  /// and only synchronization joins the two.
  private func unsynchronizedRead(by node: OperationNode) -> Conclusion? {
    guard !node.plan.overlaysOwnWrites else { return nil }
    let writes = node.value.follows.values.compactMap(analysis.facts.graph.operation).flatMap(
      \.plan.writes)
    return node.plan.reads.first { read in
      read.item.edge != nil
        && writes.contains {
          $0.item === read.item && !read.stores.allSatisfy($0.stores.contains(identical:))
        }
    }.map {
      .notMet(
        "\($0.stores.labels) lacks the write to \($0.item.label) until it synchronizes", at: node,
        fix:
          "Read the store that accepted the write, or show the client's own write (`session_by: overlay`)."
      )
    }
  }

  /// The result of the search for a missed write. It takes a read for current if its store is unknown.
  private func ownWrites(of node: OperationNode) -> Conclusion? {
    let searched = passed(.readYourWrites, by: node)
    let isKnown =
      !node.reads.contains(where: \.stores.isEmpty)
      && node.readStores.allSatisfy { PathGuarantee.models(of: $0, for: node) != nil }
    return isKnown || searched?.holds == false ? searched : nil
  }

  /// The result of the session guarantee that `follows` implies, if it holds.
  private func session(of node: OperationNode) -> Conclusion? {
    let results = analysis.requirements[node].filter { [.session, .consistency].contains($0.kind) }
    return results.allSatisfy(\.conclusion.holds) ? results.first?.conclusion : nil
  }

  /// Compares the writes to the hottest key of a new system with a planning figure.
  private func keyLoad(on item: DataNode, share: Double) -> Conclusion? {
    let rate =
      share * unique(item.writers).reduce(0) { $0 + (analysis.budgets.rates[$1.name]?.items ?? 0) }
    guard isNew, rate > 0 else { return nil }
    let load = "one key takes an estimated \(Unit.perSecond.text(rate)) of writes"
    // Inserts wait for no lock, so only the shard that holds the key limits them.
    let kind =
      item.writers.allSatisfy { $0.appends(to: item) }
      ? item.home?.archetype(in: analysis.knowledge.archetypes) : nil
    let limit = kind.flatMap { $0.shard[.writes] ?? $0.envelope[.writes] } ?? Self.busyKey
    return rate < limit
      ? .met("\(load), against a planning figure of \(Unit.perSecond.text(limit))")
      : .notShown("\(load), and no limit is known for \(item.stores.labels)")
  }

  /// What ends the expired rows of a new system.
  private func expiry(of item: DataNode, after lifetime: Duration) -> Conclusion? {
    guard isNew else { return nil }
    if item.value.pruned?.value == true { return .met("old rows are deleted (`pruned`)") }
    if !item.stores.isEmpty, item.stores.allSatisfy(\.isCache) {
      return .met("\(item.stores.labels) expires its entries")
    }
    let ages = item.writers.compactMap { job -> (job: OperationNode, age: Duration)? in
      guard case .poll(let polled, _) = job.plan.trigger, polled === item else { return nil }
      return job.value.polls?.value.olderThan.map { (job, $0.value) }
    }
    guard let (job, age) = ages.min(by: { $0.age < $1.age }) else {
      return .notShown("no job ends its rows; set `pruned: true` if the store deletes them")
    }
    let reason = "\(job.label) ends the rows that are older than \(durationText(age.inSeconds))"
    return age <= lifetime ? .met(reason) : .notShown(reason)
  }

  private func outline(_ topic: String, of node: Node) -> Conclusion? {
    analysis.outlines[node.record.path].first { $0.topic.id == topic }?.conclusion
  }

  private func convergence(of item: DataNode) -> Conclusion? {
    analysis.outlines[item.record.path].first(where: \.decidesConflicts)?.conclusion
      ?? passed(.convergence, by: item)
      ?? item.home.flatMap { isNew && $0.value.per == nil ? resolution(of: item, in: $0) : nil }
  }

  /// How the replicas of one store agree on an item's value.
  private func resolution(of item: DataNode, in store: StoreNode) -> Conclusion? {
    if store.scheme.hasLeader { return .met("the leader of \(store.label) orders all writes") }
    guard store.provided.has(.multiWriter) else { return nil }
    if item.value.conflict?.value == .lastWriterWins {
      return .met("each replica of \(store.label) keeps the write with the latest timestamp")
    }
    guard item.value.conflict?.value == .merge else { return nil }
    if item.value.type?.value == .register, !item.writers.isEmpty,
      item.writers.allSatisfy({ $0.value.orderingBy?.value == .vector })
    {
      return .met("version vectors keep concurrent values, for the reader to merge")
    }
    guard let type = item.value.type?.value,
      [.counter, .set, .map, .sequence, .log].contains(type),
      passed(.noLostUpdate, by: item)?.holds != false
    else { return passed(.noLostUpdate, by: item) }
    return .met("concurrent changes to a \(type.rawValue) merge in any order")
  }

  /// Compares demand with capacity at the peak, for the subject that is closest to its limit.
  private func capacity(
    _ path: [String], _ value: YAMLValue, _ kind: Budget.Kind, of nodes: [Node],
    otherwise: Conclusion? = nil
  )
    -> KeyResult?
  {
    let ofNodes = unique(nodes).flatMap { budgets[ObjectIdentifier($0)] ?? [] }
    let own = ofNodes.filter {
      $0.kind == kind && $0.bound != .expiry && (kind != .runTime || $0.bound == .platform)
    }
    let all = own.filter { $0.status != .question }
    guard
      let peak = all.filter({ $0.scenario == .peak }).max(by: { $0.utilization < $1.utilization })
    else {
      let guess = isNew ? own.lazy.flatMap(\.basis.guesses).first : nil
      return result(
        path, value,
        guess.map { .notShown("the spec omits \(code($0.path))") } ?? otherwise)
    }
    let sum =
      "\(peak.unit.text(peak.demand.low)), against a limit of \(peak.unit.text(peak.limit.high))"
    guard peak.status != .over else {
      let finding = findings[peak.subject.record.path]?.first {
        analysis.knowledge.category(of: $0.rule)?.flaw == .overloaded
      }
      return analysis.attributing(
        KeyResult(path, value, .notMet("it needs \(sum)", fix: nil)), to: finding)
    }
    // Another scenario can still exceed the limit, which a finding or an outline then addresses.
    if let over = all.first(where: { [.over, .absorbed].contains($0.status) }) {
      let need =
        "\(English.lowercasingFirst(over.condition)), it needs \(over.unit.text(over.demand.low))"
      let excess: Conclusion =
        over.status == .absorbed
        ? .met("\(need), and a queue holds the excess")
        : .notShown("\(need), against a limit of \(over.unit.text(over.limit.high))")
      let outlined = over.scenario == .coldCache ? outline("cold-misses", of: over.subject) : nil
      return result(path, value, outlined ?? (isNew ? excess : nil))
    }
    let estimate = peak.demand.missing.isEmpty ? "an estimated" : "at least"
    return KeyResult(path, value, .met("it needs \(estimate) \(sum)"))
  }

  /// The result of a check, unless one of `nodes` has a finding with a rule or category in `hazards`.
  private func result(
    _ path: [String], _ value: YAMLValue, _ checked: Conclusion?, unless hazards: [String] = [],
    on nodes: [Node] = []
  ) -> KeyResult? {
    let found = nodes.flatMap { findings[$0.record.path] ?? [] }.filter {
      hazards.contains($0.rule.category) || hazards.contains($0.rule.id)
    }
    let checked = checked ?? (isNew ? .notShown("no check covers it in this design") : nil)
    guard let first = found.first else { return checked.map { KeyResult(path, value, $0) } }
    if let serious = found.first(where: { $0.rule.severity >= .high && !$0.isPresumed }) {
      return analysis.attributing(KeyResult(path, value, serious.refutation), to: serious)
    }
    guard let checked, isNew || !checked.holds else { return nil }
    let doubt = Conclusion.notShown("it depends on the finding \"\(first.quotedTopic)\"")
    return analysis.attributing(
      KeyResult(path, value, checked.status < .toImplement ? doubt : checked), to: first)
  }

}
