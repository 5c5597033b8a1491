import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import Verification
import YAMLDocument

/// Checks the keys that describe a system and also ask something of it, such as `transient`.
///
/// A key has no result unless a check applies to it. A serious finding on its hazard refutes it,
/// and a less severe one keeps it from being met.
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
        path + [key], stated, outline?.conclusion ?? passed(property, by: node) ?? unchecked,
        unless: ["non-idempotent-retry"], on: [node])
    }
    return [
      value.repeatedByUsers?.value == true
        ? repeats("repeated_by_users", "true", .atMostOnce) : nil,
      value.oncePer.flatMap { repeats("once_per", .text($0.value.text), .oncePerEntity) },
      value.follows.isEmpty
        ? nil
        : result(
          path + ["follows"], .texts(value.follows.values),
          passed(.readYourWrites, by: node) ?? session(of: node) ?? unchecked,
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
      return outlines.first { $0.isWhole || $0.option.recipe.covers.contains(property.rawValue) }?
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
        result(
          path + ["conflict"], .text($0.value.rawValue), convergence(of: item),
          unless: ["conflict-unresolved", "invariant-not-mergeable", "lww-lost-update"], on: [item])
      }.flatMap {
        // Last write wins promises only convergence, so its findings do not refute it.
        value.conflict?.value == .lastWriterWins && $0.finding != nil ? nil : $0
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
        result(path + ["expires_after"], duration($0.value), outline("expiration", of: item))
      },
      value.hottestKey.flatMap {
        let share = YAMLValue.text(NumberText.percent($0.value.fraction))
        return capacity(
          path + ["hottest_key"], share, .hotKey, of: users + item.readers + item.stores)
          ?? result(path + ["hottest_key"], share, unknownLimit(on: item, share: $0.value.fraction))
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
        capacity(path + ["max_run_time"], duration($0.value), .runTime, of: service.operations)
      },
    ]
  }

  // MARK: Evidence

  /// The result without evidence. Only a system that is still to be built has to show any.
  private var unchecked: Conclusion? {
    graph.description.isNew ? .notShown("no check covers it for this operation") : nil
  }

  private func duration(_ time: Duration) -> YAMLValue { .text(notation(of: time) ?? "forever") }

  private func passed(_ property: Property, by node: Node) -> Conclusion? {
    checks.conclusion(property, of: node).flatMap { $0.holds || graph.description.isNew ? $0 : nil }
  }

  /// The result of the session guarantee that `follows` implies, if it holds.
  private func session(of node: OperationNode) -> Conclusion? {
    let results = analysis.requirements[node].filter { [.session, .consistency].contains($0.kind) }
    return results.allSatisfy(\.conclusion.holds) ? results.first?.conclusion : nil
  }

  /// Why the load on the hottest key of a new system is unchecked; `nil` if that load is small.
  private func unknownLimit(on item: DataNode, share: Double) -> Conclusion? {
    guard graph.description.isNew else { return nil }
    if budgets[ObjectIdentifier(item)]?.contains(where: {
      $0.kind == .hotKey && $0.status == .question
    }) == true {
      return .notShown(
        "it depends on how long a write locks the row; set the `duration` of \(item.writers.labels)"
      )
    }
    let rate = item.writers.compactMap(\.value.rate?.value.perSecond).reduce(0, +)
    return share * rate < Self.busyKey
      ? nil : .notShown("no limit is known for the load on one key of \(item.stores.labels)")
  }

  private func outline(_ topic: String, of node: Node) -> Conclusion? {
    analysis.outlines[node.record.path].first { $0.topic.id == topic }?.conclusion
  }

  private func convergence(of item: DataNode) -> Conclusion? {
    analysis.outlines[item.record.path].first(where: \.decidesConflicts)?.conclusion
      ?? passed(.convergence, by: item)
  }

  /// Compares demand with capacity at the peak, for the subject that is closest to its limit.
  private func capacity(_ path: [String], _ value: YAMLValue, _ kind: Budget.Kind, of nodes: [Node])
    -> KeyResult?
  {
    let all = unique(nodes).flatMap { budgets[ObjectIdentifier($0)] ?? [] }.filter {
      $0.kind == kind && $0.status != .question && $0.bound != .expiry
    }
    guard
      let peak = all.filter({ $0.scenario == .peak }).max(by: { $0.utilization < $1.utilization })
    else { return nil }
    let sum =
      "\(peak.unit.text(peak.demand.low)), against a limit of \(peak.unit.text(peak.limit.high))"
    guard peak.status != .over else {
      let finding = findings[peak.subject.record.path]?.first {
        analysis.knowledge.category(of: $0.rule)?.flaw == .overloaded
      }
      return attributing(KeyResult(path, value, .notMet("it needs \(sum)", fix: nil)), to: finding)
    }
    // Another scenario can still exceed the limit, which a finding or an outline then addresses.
    if let over = all.first(where: { [.over, .absorbed].contains($0.status) }) {
      return result(
        path, value, over.scenario == .coldCache ? outline("cold-misses", of: over.subject) : nil)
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
    guard !found.isEmpty else { return checked.map { KeyResult(path, value, $0) } }
    if let serious = found.first(where: { $0.rule.severity >= .high && !$0.isPresumed }) {
      return attributing(KeyResult(path, value, serious.refutation), to: serious)
    }
    return checked.flatMap {
      $0.holds ? nil : attributing(KeyResult(path, value, $0), to: found[0])
    }
  }

  private func attributing(_ result: KeyResult, to finding: Finding?) -> KeyResult {
    var result = result
    result.finding = finding
    result.isAccepted =
      finding.map { $0.isAccepted || analysis.suppressed.contains(identical: $0) } == true
    return result
  }
}
